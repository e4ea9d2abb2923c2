//! Tests of content negotiation and response formats.

use api::Json;
use apiserver::http::HttpRequest;

use crate::http::{MAPS, ask, get, make, post, server, text};

#[test]
fn objects_are_shown_as_yaml_as_tables_and_as_metadata_only() {
    let mut server = server();
    make(&mut server, "a", "x");
    let path = format!("{MAPS}/a");
    let with = |accept: &str| HttpRequest::local("GET", &path).header("Accept", accept);
    let (_, _, yaml) = ask(&mut server, with("application/yaml"));
    assert!(String::from_utf8_lossy(&yaml.body).contains("kind: ConfigMap\n"));
    let (_, table, _) =
        ask(&mut server, with("application/json;as=Table;v=v1;g=meta.k8s.io,application/json"));
    assert_eq!(text(&table, &["kind"]), "Table");
    let row = &table.get("rows").expect("rows").items()[0];
    assert_eq!(row.get("cells").expect("cells").to_string(), r#"["a",0,"0s"]"#);
    assert_eq!(text(row, &["object", "kind"]), "PartialObjectMetadata");
    let (_, meta, _) =
        ask(&mut server, with("application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io"));
    assert_eq!(text(&meta, &["kind"]), "PartialObjectMetadata");
    let (code, _, _) = ask(&mut server, with("application/xml"));
    assert_eq!(code, 406);
    let body = HttpRequest::local("POST", MAPS).header("Content-Type", "text/plain").body("x");
    assert_eq!(ask(&mut server, body).0, 415);
}

/// kubernetes/kubernetes#134422 marks the default IngressClass like the default StorageClass.
#[test]
fn a_default_class_is_marked_in_its_table() {
    let mut server = server();
    let mut check = |path: &str, mark: &str, body: &str, expected: &str| {
        for (name, value) in [("plain", "false"), ("usual", "true")] {
            let meta = format!(r#"{{"name":"{name}","annotations":{{"{mark}":"{value}"}}}}"#);
            let made = post(&mut server, path, &format!(r#"{{"metadata":{meta},{body}}}"#));
            assert_eq!(made.0, 201, "{}", made.1);
        }
        let request = HttpRequest::local("GET", path);
        let (_, table, _) = ask(
            &mut server,
            request.header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io"),
        );
        let rows = table.get("rows").expect("rows").items().iter();
        let names = rows.filter_map(|row| row.get("cells")?.items().first()?.as_str());
        assert_eq!(names.collect::<Vec<_>>().join(", "), expected);
    };
    let (ingress, storage) = ("/apis/networking.k8s.io/v1", "/apis/storage.k8s.io/v1");
    check(
        &format!("{ingress}/ingressclasses"),
        "ingressclass.kubernetes.io/is-default-class",
        r#""spec":{"controller":"example.com/door"}"#,
        "plain, usual (default)",
    );
    check(
        &format!("{storage}/storageclasses"),
        "storageclass.kubernetes.io/is-default-class",
        r#""provisioner":"example.com/disk""#,
        "plain, usual (default)",
    );
}

#[test]
fn direct_and_tree_serialization_agree() {
    let mut server = server();
    make(&mut server, "a", "1");
    make(&mut server, "b", "2");
    for path in [MAPS, &format!("{MAPS}/a"), "/api/v1/namespaces", "/api/v1/services"] {
        let (_, mut at_once) = get(&mut server, path);
        let (_, mut tree) = get(&mut server, &format!("{path}?pretty=true"));
        for name in ["kind", "apiVersion"] {
            assert_eq!(text(&at_once, &[name]), text(&tree, &[name]), "{path}");
            at_once.remove(name);
            tree.remove(name);
        }
        assert_eq!(at_once, tree, "{path}");
        let items = at_once.get("items").map_or(&[][..], Json::items);
        assert!(items.iter().all(|item| item.get("kind").is_none()), "{path}");
    }
}

#[test]
fn discovery_names_every_resource_once_in_both_forms() {
    let mut server = server();
    let (_, list) = get(&mut server, "/api/v1");
    let pods = list.get("resources").expect("resources").items().iter();
    let named: Vec<&str> =
        pods.map(|r| text(r, &["name"])).filter(|n| n.starts_with("pods")).collect();
    assert_eq!(
        named,
        [
            "pods",
            "pods/attach",
            "pods/binding",
            "pods/ephemeralcontainers",
            "pods/eviction",
            "pods/exec",
            "pods/log",
            "pods/portforward",
            "pods/proxy",
            "pods/resize",
            "pods/status"
        ]
    );
    let accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    let (_, groups, _) =
        ask(&mut server, HttpRequest::local("GET", "/apis").header("Accept", accept));
    assert_eq!(text(&groups, &["kind"]), "APIGroupDiscoveryList");
    let (_, plain) = get(&mut server, "/apis");
    assert_eq!(
        groups.get("items").expect("items").items().len(),
        plain.get("groups").expect("groups").items().len()
    );
    let (_, version) = get(&mut server, "/version");
    assert_eq!(text(&version, &["gitVersion"]), "v1.36.2");
}

#[test]
fn openapi_describes_the_kinds_of_a_group() {
    let mut server = server();
    let (_, index) = get(&mut server, "/openapi/v3");
    let path = text(&index, &["paths", "apis/apps/v1", "serverRelativeURL"]).to_string();
    let (code, document) = get(&mut server, &path);
    assert_eq!(code, 200);
    let spec = ["components", "schemas", "io.k8s.api.apps.v1.DeploymentSpec", "properties"];
    let replicas = document.at(&spec).and_then(|p| p.get("replicas")).expect("replicas");
    assert_eq!((text(replicas, &["type"]), text(replicas, &["format"])), ("integer", "int32"));
}

#[test]
fn an_autoscaler_is_one_object_in_two_versions() {
    let mut server = server();
    let body = r#"{"apiVersion":"autoscaling/v1","kind":"HorizontalPodAutoscaler","metadata":{"name":"a"},
        "spec":{"maxReplicas":3,"targetCPUUtilizationPercentage":60,
        "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}}}"#;
    let path = |version: &str| {
        format!("/apis/autoscaling/{version}/namespaces/default/horizontalpodautoscalers")
    };
    let (code, made, _) = ask(&mut server, HttpRequest::local("POST", &path("v1")).body(body));
    assert_eq!((code, text(&made, &["apiVersion"])), (201, "autoscaling/v1"));
    let (_, shown) = get(&mut server, &format!("{}/a", path("v2")));
    let metric = &shown.at(&["spec", "metrics"]).expect("metrics").items()[0];
    assert_eq!(metric.at(&["resource", "target", "averageUtilization"]), Some(&Json::Int(60)));
    assert_eq!(text(&shown, &["metadata", "uid"]), text(&made, &["metadata", "uid"]));
}

#[test]
fn documents_that_have_not_changed_are_not_sent_again() {
    let mut server = server();
    let (code, _, response) = ask(&mut server, HttpRequest::local("GET", "/openapi/v3"));
    let tag = response.headers.iter().find(|(name, _)| name == "Etag").expect("a tag").1.clone();
    assert_eq!(code, 200);
    let again = HttpRequest::local("GET", "/openapi/v3").header("If-None-Match", &tag);
    let (code, _, response) = ask(&mut server, again);
    assert_eq!((code, response.body.len()), (304, 0));
}

#[test]
fn reviews_have_no_table() {
    let review = r#"{"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview",
        "spec":{"nonResourceAttributes":{"path":"/","verb":"get"}}}"#;
    let path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    let check = |accept: &str, expected: u16| {
        let request = HttpRequest::local("POST", path).header("Accept", accept).body(review);
        assert_eq!(ask(&mut server(), request).0, expected, "{accept}");
    };
    check("application/json", 201);
    check("application/json;as=Table;v=v1;g=meta.k8s.io", 406);
}

#[test]
fn an_autoscaler_that_is_written_back_through_v1_keeps_what_v1_has_no_fields_for() {
    const SPEC: &str = r#"{"scaleTargetRef":{"kind":"Deployment","name":"web","apiVersion":"apps/v1"},"minReplicas":1,
        "maxReplicas":9,"metrics":[
        {"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":50}}},
        {"type":"Pods","pods":{"metric":{"name":"rps"},"target":{"type":"AverageValue","averageValue":"10"}}},
        {"type":"Object","object":{"describedObject":{"kind":"Service","name":"s","apiVersion":"v1"},
            "metric":{"name":"hits"},"target":{"type":"AverageValue","averageValue":"3"}}},
        {"type":"External","external":{"metric":{"name":"queue","selector":{"matchLabels":{"a":"b"}}},
            "target":{"type":"Value","value":"30"}}}],
        "behavior":{"scaleDown":{"policies":[{"type":"Pods","value":2,"periodSeconds":60}]}}}"#;
    let mut server = server();
    let of = |version: &str| {
        format!("/apis/autoscaling/{version}/namespaces/default/horizontalpodautoscalers")
    };
    let body = format!(
        r#"{{"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler","metadata":{{"name":"h"}},"spec":{SPEC}}}"#
    );
    let (code, made, _) = ask(&mut server, HttpRequest::local("POST", &of("v2")).body(body));
    assert_eq!(code, 201, "{made}");
    let (_, shown) = get(&mut server, &format!("{}/h", of("v1")));
    let note = |what: &str| {
        let key = format!("autoscaling.alpha.kubernetes.io/{what}");
        text(&shown, &["metadata", "annotations", &key]).to_string()
    };
    assert_eq!(shown.at(&["spec", "targetCPUUtilizationPercentage"]), Some(&Json::Int(50)));
    assert_eq!(
        note("metrics"),
        r#"[{"type":"Pods","pods":{"metricName":"rps","targetAverageValue":"10"}},{"type":"Object","object":{"target":{"kind":"Service","name":"s","apiVersion":"v1"},"metricName":"hits","targetValue":"0","averageValue":"3"}},{"type":"External","external":{"metricName":"queue","metricSelector":{"matchLabels":{"a":"b"}},"targetValue":"30"}}]"#
    );
    assert!(
        note("behavior").contains(r#""Policies":[{"Type":"Pods","Value":2,"PeriodSeconds":60}]"#)
    );
    let put = HttpRequest::local("PUT", &format!("{}/h", of("v1"))).body(shown.to_string());
    let (code, answer, _) = ask(&mut server, put);
    assert_eq!(code, 200, "{answer}");
    let (_, after) = get(&mut server, &format!("{}/h", of("v2")));
    assert!(after.at(&["metadata", "annotations"]).is_none(), "{after}");
    for part in ["behavior", "minReplicas", "maxReplicas", "scaleTargetRef"] {
        assert_eq!(after.at(&["spec", part]), made.at(&["spec", part]), "{part}");
    }
    let kinds = |hpa: &Json| {
        let mut metrics: Vec<String> = hpa
            .at(&["spec", "metrics"])
            .expect("metrics")
            .items()
            .iter()
            .map(Json::to_string)
            .collect();
        metrics.sort();
        metrics
    };
    assert_eq!(kinds(&after), kinds(&made));
}
