//! Tests of rejected writes and their messages.

use apiserver::http::HttpRequest;

use crate::http::{MAPS, ask, get, make, server, text};

fn check_status(path: &str, code: u16, message: &str) {
    let mut server = server();
    let (got, json) = get(&mut server, path);
    assert_eq!((got, text(&json, &["message"])), (code, message), "{path}");
}

#[test]
fn not_found_errors_match_upstream() {
    check_status("/api/v1/namespaces/default/pods/nope", 404, "pods \"nope\" not found");
    let unknown = "the server could not find the requested resource";
    check_status("/api/v1/namespaces/default/foos", 404, unknown);
    check_status(
        "/api/v1/pods?fieldSelector=spec.foo%3D1",
        400,
        "field label not supported: spec.foo",
    );
    let mut server = server();
    let (code, _, response) = ask(&mut server, HttpRequest::local("GET", "/apis/nope/v1/foos"));
    assert_eq!((code, response.body.as_slice()), (404, &b"404 page not found\n"[..]));
    let (_, _, response) = ask(&mut server, HttpRequest::local("GET", &format!("{MAPS}/nope")));
    let expected = r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"configmaps \"nope\" not found",
        "reason":"NotFound","details":{"name":"nope","kind":"configmaps"},"code":404}"#;
    assert_eq!(
        String::from_utf8_lossy(&response.body).trim_end(),
        expected.replace("\n        ", "")
    );
}

#[test]
fn unknown_fields_are_refused_warned_of_or_ignored_as_asked() {
    let body = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"bogus":1,"data":{"x":"1"},"data":{"y":"2"}}"#;
    let check = |validation: &str, code: u16, warnings: usize, message: &str| {
        let path = format!("{MAPS}?dryRun=All&fieldValidation={validation}");
        let (got, json, response) =
            ask(&mut server(), HttpRequest::local("POST", &path).body(body));
        let warned = response.headers.iter().filter(|(name, _)| name == "Warning").count();
        assert_eq!((got, warned), (code, warnings), "{validation}: {json}");
        assert_eq!(text(&json, &["message"]), message);
    };
    let strict = "ConfigMap in version \"v1\" cannot be handled as a ConfigMap: strict decoding \
        error: unknown field \"bogus\", duplicate field \"data\"";
    check("Strict", 400, 0, strict);
    check("Warn", 201, 2, "");
    check("Ignore", 201, 0, "");
}

#[test]
fn conflicting_options_are_reported_together() {
    let mut server = server();
    let mut refused = |query: &str| {
        let (code, status) = get(&mut server, &format!("{MAPS}?{query}"));
        assert_eq!(code, 422, "{query}: {status}");
        text(&status, &["message"]).to_string()
    };
    let of_list = |list: &str| format!("ListOptions.meta.k8s.io \"\" is invalid: {list}");
    assert_eq!(
        refused("resourceVersionMatch=Foo&resourceVersion=1"),
        of_list(
            "resourceVersionMatch: Unsupported value: \"Foo\": supported values: \"Exact\", \"NotOlderThan\""
        )
    );
    assert_eq!(
        refused("sendInitialEvents=true"),
        of_list("sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list")
    );
    assert_eq!(
        refused("watch=1&sendInitialEvents=true&resourceVersionMatch=Exact"),
        of_list(
            "[resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to \
             NotOlderThan, resourceVersionMatch: Unsupported value: \"Exact\": supported values: \"NotOlderThan\"]"
        )
    );
}

#[test]
fn an_option_of_a_write_is_named_after_the_verb() {
    let mut server = server();
    make(&mut server, "a", "x");
    let path = format!("{MAPS}/a?dryRun=Foo");
    for (method, kind) in [("PUT", "UpdateOptions"), ("PATCH", "PatchOptions")] {
        let request = HttpRequest::local(method, &path)
            .header(
                "Content-Type",
                if method == "PUT" { "application/json" } else { "application/merge-patch+json" },
            )
            .body(r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}"#);
        let (code, status, _) = ask(&mut server, request);
        assert_eq!((code, text(&status, &["details", "kind"])), (422, kind), "{status}");
    }
    let odd = HttpRequest::local("POST", &format!("{MAPS}?fieldManager=a%00b"))
        .body(r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"b"}}"#);
    let (code, status, _) = ask(&mut server, odd);
    assert_eq!(code, 422);
    assert!(text(&status, &["message"]).ends_with("should only contain printable characters"));
}

#[test]
fn duplicate_yaml_keys_are_reported_with_line_numbers() {
    let yaml = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  x: one\n  x: two\n";
    let check = |method: &str, path: &str, kind: &str, message: &str| {
        let request = HttpRequest::local(method, path).header("Content-Type", kind).body(yaml);
        let (code, json, _) = ask(&mut server(), request);
        assert_eq!((code, text(&json, &["message"])), (400, message));
    };
    check(
        "POST",
        &format!("{MAPS}?fieldValidation=Strict"),
        "application/yaml",
        "ConfigMap in version \"v1\" cannot be handled as a ConfigMap: strict decoding error: \
         yaml: unmarshal errors:\n  line 7: key \"x\" already set in map",
    );
    check(
        "PATCH",
        &format!("{MAPS}/a?fieldValidation=Strict&fieldManager=me"),
        "application/apply-patch+yaml",
        "error strict decoding YAML: error converting YAML to JSON: \
         yaml: unmarshal errors:\n  line 7: key \"x\" already set in map",
    );
}

#[test]
fn strategic_patch_errors_show_the_patch_not_the_object() {
    let mut server = server();
    let path = "/apis/apps/v1/namespaces/default/deployments";
    let body = r#"{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{
        "selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
        "spec":{"containers":[{"name":"c","image":"i"}]}}}}"#;
    assert_eq!(ask(&mut server, HttpRequest::local("POST", path).body(body)).0, 201);
    let mut check = |patch: &str, shown: &str, why: &str| {
        let request = HttpRequest::local("PATCH", &format!("{path}/d?fieldValidation=Strict"))
            .header("Content-Type", "application/strategic-merge-patch+json")
            .body(patch);
        let (code, json, _) = ask(&mut server, request);
        let message = format!(" \"\" is invalid: patch: Invalid value: {shown:?}: {why}");
        assert_eq!((code, text(&json, &["message"])), (422, &*message));
        let cause = &json.at(&["details", "causes"]).expect("causes").items()[0];
        assert_eq!(text(cause, &["field"]), "patch");
    };
    let replicas = |value: &str| format!(r#"{{"spec":{{"replicas":{value}}}}}"#);
    check(&replicas(r#""x""#), "map[spec:map[replicas:x]]", "unrecognized type: int32");
    check(&replicas("1.5"), "map[spec:map[replicas:1.5]]", "cannot convert float64 to int32");
    check(&replicas("true"), "map[spec:map[replicas:true]]", "unrecognized type: int32");
    check(
        r#"{"metadata":{"labels":{"a":1}}}"#,
        "map[metadata:map[labels:map[a:1]]]",
        "cannot convert int64 to string",
    );
    check(
        r#"{"spec":{"template":{"spec":{"restartPolicy":1}}}}"#,
        "map[spec:map[template:map[spec:map[restartPolicy:1]]]]",
        "cannot convert int64 to v1.RestartPolicy",
    );
    check(
        r#"{"spec":{"selector":"a"}}"#,
        "map[spec:map[selector:a]]",
        "cannot restore struct from: string",
    );
    check(
        r#"{"spec":{"b":1,"a":2}}"#,
        "map[spec:map[a:2 b:1]]",
        "strict decoding error: unknown field \"spec.a\", unknown field \"spec.b\"",
    );
    check(
        r#"{"spec":{"strategy":{"rollingUpdate":{"maxSurge":true}}}}"#,
        "map[spec:map[strategy:map[rollingUpdate:map[maxSurge:true]]]]",
        "json: cannot unmarshal bool into Go value of type int32",
    );
}

#[test]
fn a_configuration_that_does_not_fit_the_schema_is_not_applied() {
    let mut server = server();
    let mut refused = |body: &str| {
        let path = "/api/v1/namespaces/default/pods/p?fieldManager=me";
        let request = HttpRequest::local("PATCH", path)
            .header("Content-Type", "application/apply-patch+yaml")
            .body(format!("{{\"apiVersion\":\"v1\",{body}}}"));
        let (code, status, _) = ask(&mut server, request);
        (code, text(&status, &["message"]).to_string())
    };
    let pod = |container: &str| {
        format!(r#""kind":"Pod","spec":{{"containers":[{{"name":"c","image":"x",{container}}}]}}"#)
    };
    let untyped = |list: &str| {
        (500, format!("failed to create typed patch object (default/p; /v1, Kind=Pod): {list}"))
    };
    assert_eq!(
        refused(&pod(r#""env":[{"name":"A","value":"1"},{"name":"A","value":"2"}]"#)),
        untyped(r#".spec.containers[name="c"].env: duplicate entries for key [name="A"]"#)
    );
    assert_eq!(
        refused(&pod(r#""env":[{"name":"A","value":1}],"tty":"yes""#)),
        untyped(
            "errors:\n  .spec.containers[name=\"c\"].env[name=\"A\"].value: expected string, got \
             &value.valueUnstructured{Value:1}\n  .spec.containers[name=\"c\"].tty: expected boolean, got &{yes}"
        )
    );
    assert_eq!(
        refused(&pod(r#""ports":[{"containerPort":80},{"name":"x"}]"#)),
        untyped(
            ".spec.containers[name=\"c\"].ports: element 1: associative list with keys has an element that omits \
             key field \"containerPort\" (and doesn't have default value)"
        )
    );
    assert_eq!(
        refused(r#""kind":"Pod","spec":{"activeDeadlineSeconds":"3"}"#),
        untyped(".spec.activeDeadlineSeconds: expected numeric (int or float), got string")
    );
    assert_eq!(
        refused(r#""kind":"Secret""#),
        (400, "invalid object type: /v1, Kind=Secret".to_string())
    );
}

#[test]
fn a_rejected_service_update_releases_no_port() {
    let mut server = server();
    const SERVICES: &str = "/api/v1/namespaces/default/services";
    let service = |name: &str, port: u16, protocol: &str| {
        format!(
            r#"{{"apiVersion":"v1","kind":"Service","metadata":{{"name":"{name}"}},"spec":{{"type":"NodePort","ports":[{{"port":80,"nodePort":{port},"protocol":"{protocol}"}}]}}}}"#
        )
    };
    let mut write = |method: &str, path: &str, body: String| {
        let (code, json, _) = ask(&mut server, HttpRequest::local(method, path).body(body));
        (code, json)
    };
    let (code, made) = write("POST", SERVICES, service("a", 30_100, "TCP"));
    assert_eq!(code, 201, "{made}");
    let (code, _) = write("PUT", &format!("{SERVICES}/a"), service("a", 30_101, "nonsense"));
    assert_eq!(code, 422);
    let (code, other) = write("POST", SERVICES, service("b", 30_100, "TCP"));
    assert_eq!(code, 422, "{other}");
    assert!(text(&other, &["message"]).contains("provided port is already allocated"), "{other}");
    assert_eq!(write("POST", SERVICES, service("c", 30_101, "TCP")).0, 201);
    // Neither does a new Service whose type does not allow a node port.
    let inside = service("d", 30_100, "TCP").replace("NodePort\"", "ClusterIP\"");
    assert_eq!(write("POST", SERVICES, inside).0, 422);
    assert_eq!(write("POST", SERVICES, service("e", 30_100, "TCP")).0, 422);
}
