//! Tests of Pod streams and proxy requests: authorization, target resolution and forwarding.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::{HttpAnswer, HttpRequest};

use crate::http::{NOW, get};

const SPACE: &str = "/api/v1/namespaces/default";

/// Sends a write that must succeed.
fn write(server: &mut ApiServer, method: &str, path: &str, body: &str) {
    let kind = if method == "PATCH" { "application/merge-patch+json" } else { "application/json" };
    let request = HttpRequest::local(method, path).header("content-type", kind).body(body);
    match server.http(NOW, &request) {
        HttpAnswer::Response(response) if response.code < 300 => {}
        HttpAnswer::Response(response) => {
            panic!("{method} {path}: {}", String::from_utf8_lossy(&response.body))
        }
        other => panic!("{method} {path}: {other:?}"),
    }
}

/// `web` on node-1 with one container, `pair` there with two and an init container, `late` on no node.
fn server() -> ApiServer {
    let mut server = crate::http::server();
    let mut make = |what: &str, rest: &str| {
        write(&mut server, "POST", &format!("{SPACE}/{what}"), &format!("{{{rest}}}"));
    };
    make("serviceaccounts", r#""metadata":{"name":"default"}"#);
    let port = r#""ports":[{"containerPort":8080}]"#;
    let container = format!(r#"{{"name":"c","image":"nginx",{port}}}"#);
    let two = r#"{"name":"a","image":"x"},{"name":"b","image":"x"}"#;
    let first = r#""initContainers":[{"name":"i","image":"x"}],"#;
    make(
        "pods",
        &format!(
            r#""metadata":{{"name":"web"}},"spec":{{"nodeName":"node-1","containers":[{container}]}}"#
        ),
    );
    make(
        "pods",
        &format!(
            r#""metadata":{{"name":"pair"}},"spec":{{"nodeName":"node-1",{first}"containers":[{two}]}}"#
        ),
    );
    make("pods", &format!(r#""metadata":{{"name":"late"}},"spec":{{"containers":[{container}]}}"#));
    let ports = r#"[{"name":"main","port":80},{"name":"other","port":81}]"#;
    make("services", &format!(r#""metadata":{{"name":"web"}},"spec":{{"ports":{ports}}}"#));
    make("services", r#""metadata":{"name":"idle"},"spec":{"ports":[{"port":80}]}"#);
    make(
        "endpoints",
        r#""metadata":{"name":"web"},"subsets":[{"addresses":[{"ip":"10.244.1.7"}],"ports":[{"name":"main","port":8080}]}]"#,
    );
    let address = r#"{"status":{"podIP":"10.244.1.7","podIPs":[{"ip":"10.244.1.7"}]}}"#;
    write(&mut server, "PATCH", &format!("{SPACE}/pods/web/status"), address);
    server
}

/// Returns a request's forwarding target, or its status code and message.
fn told(server: &mut ApiServer, request: &HttpRequest) -> String {
    match server.http(NOW, request) {
        HttpAnswer::Kubelet(forward) => {
            let query = forward.query.iter().map(|(key, value)| format!(" {key}={value}"));
            format!("{} {}{}", forward.node, forward.what, query.collect::<String>())
        }
        HttpAnswer::Response(response) => {
            let json = Json::parse(&response.body).unwrap_or_default();
            let message = json.get("message").and_then(Json::as_str).map(str::to_string);
            let place = response.headers.iter().find(|(name, _)| name == "Location");
            let text = message.or(place.map(|(_, place)| place.to_string()));
            format!("{} {}", response.code, text.unwrap_or_default())
        }
        HttpAnswer::Watch(_) => "a watch".into(),
    }
}

fn check(path: &str, expected: &str) {
    let request = HttpRequest::local("GET", &format!("{SPACE}/{path}"));
    assert_eq!(told(&mut server(), &request), expected, "{path}");
}

#[test]
fn a_stream_goes_to_the_kubelet_of_the_pod() {
    check("pods/web/exec?command=ls&stdout=1", "node-1 exec command=ls stdout=1 container=c");
    check("pods/web/attach?container=c", "node-1 attach container=c");
    check("pods/web/portforward?port=80", "node-1 portforward port=80");
    check("pods/pair/exec?container=i&command=ls", "node-1 exec command=ls container=i");
}

#[test]
fn stream_errors_match_upstream() {
    check("pods/none/exec", "404 pods \"none\" not found");
    check("pods/late/exec", "400 pod late does not have a host assigned");
    check("pods/late/portforward", "400 pod late does not have a host assigned");
    check("pods/web/exec?container=x", "400 container x is not valid for pod web");
    let text = "400 a container name must be specified for pod pair, choose one of: [i a b]";
    check("pods/pair/attach", text);
    check("pods/pair/log", text);
    check("services/web/exec", "404 the server could not find the requested resource");
}

#[test]
fn proxy_requests_resolve_to_an_address() {
    let pod = "proxy url=http://10.244.1.7";
    check("pods/web/proxy/a%20b/?c=d&e", &format!("node-1 {pod}:8080/a%20b/?c=d&e"));
    check("pods/web:81/proxy/", &format!("node-1 {pod}:81/"));
    check("services/web:main/proxy/x", &format!(" {pod}:8080/x"));
    check("services/http:web:80/proxy/x", &format!(" {pod}:8080/x"));
    check("services/https:web:80/proxy/x", " proxy url=https://10.244.1.7:8080/x");
    check("services/web/proxy?a=b", "503 no endpoints available for service \"web\"");
    check("services/web:80/proxy?a=b", &format!("301 {SPACE}/services/web:80/proxy/?a=b"));
}

#[test]
fn proxy_requests_fail_without_an_address() {
    check("pods/late/proxy/", "400 address not allowed");
    check("pods/a:b:c:d/proxy/", "400 invalid pod request \"a:b:c:d\"");
    check("services/ftp:web:80/proxy/", "400 invalid service request \"ftp:web:80\"");
    check("services/none/proxy/", "404 services \"none\" not found");
    check("services/web:82/proxy/", "503 no service port 82 found for service \"web\"");
    check("services/idle/proxy/", "503 no endpoints available for service \"idle\"");
}

#[test]
fn read_only_users_cannot_open_streams() {
    let mut server = server();
    let rules = r#"{"metadata":{"name":"look"},"rules":[{"apiGroups":[""],"resources":["pods/exec"],"verbs":["VERB"]}]}"#;
    let roles = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles";
    write(&mut server, "POST", roles, &rules.replace("VERB", "get"));
    let binding = r#"{"metadata":{"name":"look"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role",
        "name":"look"},"subjects":[{"kind":"User","apiGroup":"rbac.authorization.k8s.io","name":"eve"}]}"#;
    write(&mut server, "POST", &roles.replace("roles", "rolebindings"), binding);
    let path = format!("{SPACE}/pods/web/exec?command=ls");
    let ask = |method: &str| HttpRequest::local(method, &path).header("impersonate-user", "eve");
    let refused = "403 pods \"web\" is forbidden: User \"eve\" cannot create resource \"pods/exec\" in API group \
        \"\" in the namespace \"default\"";
    assert_eq!(told(&mut server, &ask("GET")), refused);
    assert_eq!(told(&mut server, &ask("POST")), refused);
    assert!(server.allows_stream(NOW, &ask("GET")).is_err());
    write(&mut server, "PUT", &format!("{roles}/look"), &rules.replace("VERB", "create"));
    assert_eq!(told(&mut server, &ask("POST")), "node-1 exec command=ls container=c");
    assert!(server.allows_stream(NOW, &ask("POST")).is_ok());
}

#[test]
fn discovery_lists_pod_subresources() {
    let (_, json) = get(&mut server(), "/api/v1");
    let resources = json.get("resources").map_or(&[][..], Json::items);
    let names = resources.iter().filter_map(|entry| entry.get("name")?.as_str());
    let pods: Vec<&str> = names.filter_map(|name| name.strip_prefix("pods/")).collect();
    let expected =
        "attach binding ephemeralcontainers eviction exec log portforward proxy resize status";
    assert_eq!(pods.join(" "), expected);
}
