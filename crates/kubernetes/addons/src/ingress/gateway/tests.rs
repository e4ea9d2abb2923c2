//! Tests of Gateway API routing and route attachment.

use api::meta::v1::ObjectMeta;

use super::table::{ObjectView, Table};
use super::*;

fn json(text: &str) -> Json {
    Json::parse(text.as_bytes()).unwrap()
}

fn meta(namespace: &str, name: &str) -> ObjectMeta {
    ObjectMeta { namespace: namespace.into(), name: name.into(), ..ObjectMeta::default() }
}

const GATEWAY_SPEC: &str = r#"{"gatewayClassName": "nginx", "listeners": [
    {"name": "http", "port": 80, "protocol": "HTTP", "hostname": "*.example.com"},
    {"name": "https", "port": 443, "protocol": "HTTPS", "hostname": "shop.example.com",
     "tls": {"certificateRefs": [{"name": "cert"}]}},
    {"name": "odd", "port": 8080, "protocol": "HTTP"}]}"#;

/// The table of that Gateway, in `edge`, and of routes in `edge`; every Service has port 80 but `none`.
fn table(routes: &[&str]) -> Table {
    let fixture = meta("edge", "front");
    let spec = json(GATEWAY_SPEC);
    let routes: Vec<(ObjectMeta, Json)> = routes
        .iter()
        .enumerate()
        .map(|(at, route)| {
            let text = format!(r#"{{"parentRefs": [{{"name": "front"}}], {route}}}"#);
            (meta("edge", &format!("route-{at}")), json(&text))
        })
        .collect();
    let routes: Vec<ObjectView<'_>> =
        routes.iter().map(|(meta, spec)| ObjectView { meta, spec }).collect();
    let has_port = |key: &Key, port: u16| key.name != "none" && port == 80;
    Table::new(
        &[ObjectView { meta: &fixture, spec: &spec }],
        &routes,
        References {
            has_port: &has_port,
            has_secret: Some(&|_| true),
            namespaces: &BTreeMap::new(),
            grants: &[],
        },
    )
}

fn backend(name: &str, weight: usize) -> String {
    format!(r#"{{"name": "{name}", "port": 80, "weight": {weight}}}"#)
}

/// A rule to a backend; `how` is its match.
fn rule(name: &str, how: &str) -> String {
    format!(r#"{{"matches": [{how}], "backendRefs": [{}]}}"#, backend(name, 1))
}

fn request(url: &str) -> HttpRequest {
    let (scheme, rest) = url.split_once("://").unwrap();
    let (host, path) = rest.split_at(rest.find('/').unwrap());
    HttpRequest { tls: scheme == "https", ..HttpRequest::get(host, path) }
}

/// Returns the Service that a request reaches, `500` for an unresolved backend, or `-` if no rule
/// matches.
fn reached(table: &Table, request: &HttpRequest) -> String {
    let Some((rule, _)) = table.find(request) else { return "-".into() };
    let backend = rule.choose(0).and_then(|target| target.backend.as_ref());
    backend.map_or("500".into(), |backend| backend.service.name.to_string())
}

#[test]
fn most_specific_match_wins() {
    let rules = [
        rule("all", "{}"),
        rule("cart", r#"{"path": {"type": "PathPrefix", "value": "/cart"}}"#),
        rule("exact", r#"{"path": {"type": "Exact", "value": "/cart/1"}}"#),
        rule("post", r#"{"path": {"type": "PathPrefix", "value": "/cart"}, "method": "POST"}"#),
        rule("beta", r#"{"headers": [{"name": "X-Env", "value": "beta"}]}"#),
        rule("asked", r#"{"queryParams": [{"name": "v", "value": "2"}]}"#),
    ];
    let table = table(&[&format!(r#""rules": [{}]"#, rules.join(","))]);
    let check = |url: &str, want: &str| assert_eq!(reached(&table, &request(url)), want, "{url}");
    check("http://a.example.com/", "all");
    check("http://a.example.com/cart/", "cart");
    check("http://a.example.com/cartoon", "all");
    check("http://a.example.com/cart/1", "exact");
    check("http://a.example.com/x?v=2", "asked");
    check("http://other.org/", "-");
    check("https://shop.example.com/cart", "cart");
    check("https://a.example.com/cart", "-");
    let mut fixture = request("http://a.example.com/");
    fixture.headers.push((lit!("x-env"), lit!("beta")));
    assert_eq!(reached(&table, &fixture), "beta");
    let post = HttpRequest { method: lit!("POST"), ..request("http://a.example.com/cart") };
    assert_eq!(reached(&table, &post), "post");
}

#[test]
fn traffic_is_split_by_weight() {
    let both = format!("{}, {}", backend("old", 90), backend("new", 10));
    let table = table(&[&format!(r#""rules": [{{"backendRefs": [{both}]}}]"#)]);
    let (rule, _) = table.find(&request("http://a.example.com/")).unwrap();
    let is_new =
        |turn: &usize| rule.choose(*turn).unwrap().backend.as_ref().unwrap().service.name == "new";
    assert_eq!((0..100).filter(is_new).count(), 10);
    assert!((0..20).any(|turn| is_new(&turn)), "the new one waits for its turn too long");
}

#[test]
fn route_status_reports_rejection_reason() {
    let check = |route: &str, want: [Option<&str>; 2]| {
        let table = table(&[route]);
        let [verdict] = table.verdicts(&Key::new("edge", "route-0")) else { panic!("{route}") };
        let reason = |problem: &Option<table::Problem>| problem.as_ref().map(|(reason, _)| *reason);
        assert_eq!([reason(&verdict.refused), reason(&verdict.unresolved)], want, "{route}");
    };
    let rules = |name: &str| format!(r#""rules": [{}]"#, rule(name, "{}"));
    check(&rules("a"), [None, None]);
    check(&rules("none"), [None, Some("BackendNotFound")]);
    let other = format!(r#""hostnames": ["other.org"], {}"#, rules("a"));
    // The listener on port 8080 would match any host, but that port isn't served.
    check(&other, [None, None]);
    check(
        &format!(r#""parentRefs": [{{"name": "front", "sectionName": "http"}}], {other}"#),
        [Some("NoMatchingListenerHostname"), None],
    );
    check(
        &format!(
            r#""parentRefs": [{{"name": "front", "sectionName": "nothing"}}], {}"#,
            rules("a")
        ),
        [Some("NoMatchingParent"), None],
    );
}

#[test]
fn filters_redirect_and_rewrite_requests() {
    let prefix = r#""matches": [{"path": {"type": "PathPrefix", "value": "/old"}}]"#;
    let filters = |filter: &str| {
        let table = table(&[&format!(r#""rules": [{{{prefix}, "filters": [{filter}]}}]"#)]);
        let request = request("http://a.example.com/old/1?x=y");
        let (rule, prefix) = table.find(&request).unwrap();
        let away = filter::redirect(&rule.filters, &request, prefix);
        let next = filter::changed(&rule.filters, &request, prefix);
        let headers: Vec<String> =
            next.headers.iter().map(|(name, value)| format!(" {name}={value}")).collect();
        match away {
            Some((status, to)) => format!("{status} {to}"),
            None => format!("{}{}{}", next.host, next.path, headers.concat()),
        }
    };
    let check = |filter: &str, want: &str| assert_eq!(filters(filter), want, "{filter}");
    check(
        r#"{"type": "RequestRedirect", "requestRedirect": {"scheme": "https", "statusCode": 301}}"#,
        "301 https://a.example.com/old/1?x=y",
    );
    check(
        r#"{"type": "URLRewrite", "urlRewrite": {"hostname": "in", "path": {"type": "ReplacePrefixMatch", "replacePrefixMatch": "/new"}}}"#,
        "in/new/1?x=y",
    );
    check(
        r#"{"type": "RequestHeaderModifier", "requestHeaderModifier": {"add": [{"name": "a", "value": "b"}]}}"#,
        "a.example.com/old/1?x=y a=b",
    );
}

#[test]
fn listener_presents_its_certificate() {
    let table = table(&[]);
    assert_eq!(table.secret("shop.example.com"), Some(&Key::new("edge", "cert")));
    assert_eq!(table.secret("a.example.com"), None);
}
