//! Who asks: tokens, what a host says of its client, and acting for others.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::{HttpAnswer, HttpRequest};
use base::{Duration, Instant};

use crate::http::NOW;

const REVIEWS: &str = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
const ACCOUNTS: &str = "/api/v1/namespaces/default/serviceaccounts";

fn ask(server: &mut ApiServer, now: Instant, request: &HttpRequest) -> (u16, Json) {
    match server.http(now, request) {
        HttpAnswer::Response(response) => {
            (response.code, Json::parse(&response.body).unwrap_or_default())
        }
        other => panic!("{other:?}"),
    }
}

fn post(server: &mut ApiServer, path: &str, body: &str) -> Json {
    let (code, json) = ask(server, NOW, &HttpRequest::new("POST", path).body(body));
    assert_eq!(code, 201, "{json}");
    json
}

/// With the account `bot`, which may act for the user `jane`, the group `dev` and her team `a`.
fn server() -> ApiServer {
    let mut server = crate::http::server();
    post(&mut server, ACCOUNTS, r#"{"metadata":{"name":"bot"}}"#);
    let rule = |group: &str, resource: &str, name: &str| {
        format!(
            r#"{{"apiGroups":["{group}"],"resources":["{resource}"],"resourceNames":["{name}"],"verbs":["impersonate"]}}"#
        )
    };
    let extra = rule("authentication.k8s.io", "userextras/team", "a");
    let rules = [rule("", "users", "jane"), rule("", "groups", "dev"), extra].join(",");
    let rbac = "/apis/rbac.authorization.k8s.io/v1";
    let role = format!(r#"{{"metadata":{{"name":"act"}},"rules":[{rules}]}}"#);
    post(&mut server, &format!("{rbac}/clusterroles"), &role);
    post(
        &mut server,
        &format!("{rbac}/clusterrolebindings"),
        r#"{"metadata":{"name":"act"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"act"},
        "subjects":[{"kind":"ServiceAccount","namespace":"default","name":"bot"}]}"#,
    );
    server
}

fn token(server: &mut ApiServer) -> String {
    let made = post(server, &format!("{ACCOUNTS}/bot/token"), r#"{"spec":{}}"#);
    made.at(&["status", "token"]).and_then(Json::as_str).expect("a token").to_string()
}

/// Who the API server takes somebody for: the name and the groups, or the code of the refusal.
fn who(server: &mut ApiServer, now: Instant, headers: &[(&str, &str)]) -> String {
    let request = HttpRequest::new("POST", REVIEWS).body("{}");
    let request =
        headers.iter().fold(request, |request, (name, value)| request.header(name, value));
    let (code, json) = ask(server, now, &request);
    let Some(user) = json.at(&["status", "userInfo"]) else { return code.to_string() };
    let groups = user.get("groups").map_or(&[][..], Json::items).iter().filter_map(Json::as_str);
    let name = user.get("username").and_then(Json::as_str).unwrap_or_default();
    format!("{name} {}", groups.collect::<Vec<_>>().join(","))
}

fn check(headers: &[(&str, &str)], expected: &str) {
    assert_eq!(who(&mut server(), NOW, headers), expected, "{headers:?}");
}

#[test]
fn a_token_is_its_account_until_it_ends() {
    let mut server = server();
    let bearer = format!("Bearer {}", token(&mut server));
    let account = "system:serviceaccount:default:bot \
        system:serviceaccounts,system:serviceaccounts:default,system:authenticated";
    let shown = [("authorization", bearer.as_str())];
    assert_eq!(who(&mut server, NOW, &shown), account);
    assert_eq!(who(&mut server, NOW + Duration::mins(61), &shown), "401");
    ask(&mut server, NOW, &HttpRequest::new("DELETE", &format!("{ACCOUNTS}/bot")));
    assert_eq!(who(&mut server, NOW, &shown), "401");
}

#[test]
fn no_other_token_is_anybody() {
    check(&[("authorization", "Bearer garbage")], "401");
    check(&[("authorization", "bearer a.eyJzdWIiOiJyb290In0.c")], "401");
    check(&[], "kubernetes-admin system:masters,system:authenticated");
}

#[test]
fn a_host_can_say_who_asks() {
    let groups = ["dev", "system:authenticated"].map(|group| ("x-remote-group", group));
    check(&[("x-remote-user", "kim"), groups[0], groups[1]], "kim dev,system:authenticated");
}

#[test]
fn each_thing_that_is_claimed_of_another_is_authorized() {
    let mut server = server();
    let bearer = format!("Bearer {}", token(&mut server));
    let mut check = |claims: &[(&str, &str)], expected: &str| {
        let headers = [&[("authorization", bearer.as_str())], claims].concat();
        assert_eq!(who(&mut server, NOW, &headers), expected, "{claims:?}");
    };
    let jane = ("impersonate-user", "jane");
    check(&[jane], "jane system:authenticated");
    check(&[jane, ("impersonate-group", "dev")], "jane dev,system:authenticated");
    check(&[jane, ("impersonate-group", "system:masters")], "403");
    check(&[jane, ("Impersonate-Extra-Team", "a")], "jane system:authenticated");
    check(&[jane, ("impersonate-extra-team", "b")], "403");
    check(&[jane, ("impersonate-uid", "7")], "403");
    check(&[("impersonate-user", "joe")], "403");
    check(&[("impersonate-user", "system:serviceaccount:default:bot")], "403");
    check(&[("impersonate-group", "dev")], "500");
}

#[test]
fn a_log_can_repeat_who_asked() {
    let request = HttpRequest::new("GET", "/")
        .header("User-Agent", "kubectl/v1.36.2 (linux/amd64)")
        .header("Accept", "*/*")
        .header("Impersonate-User", "jane");
    let identity = request.identity();
    assert_eq!(identity, "user-agent: kubectl\nimpersonate-user: jane\n");
    assert_eq!(HttpRequest::new("GET", "/").identified(&identity).identity(), identity);
}

#[test]
fn a_request_for_a_certificate_says_who_made_it() {
    let mut server = server();
    let pem = pki::to_pem(b"0", "CERTIFICATE REQUEST");
    let body = format!(
        r#"{{"metadata":{{"name":"r"}},"spec":{{"request":"{}","signerName":"example.com/a","usages":["client auth"]}}}}"#,
        base64::Engine::encode(&base64::engine::general_purpose::STANDARD, pem)
    );
    let path = "/apis/certificates.k8s.io/v1/certificatesigningrequests?dryRun=All";
    let request = HttpRequest::new("POST", path).body(body).header("x-remote-user", "jo");
    let request = request.header("x-remote-group", "system:masters");
    let (_, made) = ask(&mut server, NOW, &request);
    assert_eq!(made.at(&["spec", "username"]).and_then(Json::as_str), Some("jo"), "{made}");
}
