//! Tests of NetworkPolicy enforcement.

use super::*;
use api::{Decode, Json};

fn object(info: &'static api::KindInfo, text: &str) -> Object {
    let json = Json::parse(text.as_bytes()).unwrap_or_else(|error| panic!("{error:?} in {text}"));
    Object::decode(info, json, &mut Decode::new())
}

/// A Pod written as `namespace/name key=value …`; its address depends on its name. An address stands for itself.
fn end(text: &str) -> (IpAddr, Option<Object>) {
    if let Ok(ip) = text.parse() {
        return (ip, None);
    }
    let mut words = text.split(' ');
    let (namespace, name) = words.next().unwrap().split_once('/').unwrap();
    let labels: Vec<String> = words
        .map(|word| word.split_once('=').unwrap())
        .map(|(key, value)| format!("\"{key}\":\"{value}\""))
        .collect();
    let pod = object(
        Pod::INFO,
        &format!(
            r#"{{"metadata":{{"namespace":"{namespace}","name":"{name}","labels":{{{}}}}},
            "spec":{{"containers":[{{"name":"c","ports":[{{"name":"web","containerPort":8080}}]}}]}}}}"#,
            labels.join(",")
        ),
    );
    (IpAddr::from([10, 244, 1, name.bytes().fold(0, u8::wrapping_add)]), Some(pod))
}

/// Asks the policies of namespace `shop`, given as name and spec, about a connection to `to`, written as `END:PORT`.
fn check(policies: &[(&str, &str)], from: &str, to: &str, want: &str) {
    let policy = |(name, spec): &(&str, &str)| {
        let meta = format!(r#"{{"namespace":"shop","name":"{name}"}}"#);
        object(NetworkPolicy::INFO, &format!(r#"{{"metadata":{meta},"spec":{spec}}}"#))
    };
    let namespace = |name: &str| {
        let meta = format!(r#"{{"name":"{name}","labels":{{"team":"{name}s"}}}}"#);
        object(Namespace::INFO, &format!(r#"{{"metadata":{meta}}}"#))
    };

    let mut agents = Policies::default();
    let lists = [policies.iter().map(policy).collect(), ["shop", "lab"].map(namespace).to_vec()];
    for (watch, objects) in lists.into_iter().enumerate() {
        let listed = Input::Listed { watch, objects, revision: 1 };
        agents.handle(Instant::START, listed, &mut Outbox::default());
    }

    let (to, port) = to.rsplit_once(':').unwrap();
    let ((source, sender), (target, receiver)) = (end(from), end(to));
    let (sender, receiver) = (sender.as_ref(), receiver.as_ref());
    let from_end = End { ip: source, pod: sender.and_then(|object| object.get()) };
    let connection = Connection {
        from: from_end,
        seen: from_end,
        to: End { ip: target, pod: receiver.and_then(|object| object.get()) },
        port: port.parse().unwrap(),
        protocol: Protocol::Tcp,
    };

    for turn in ["first", "second"] {
        let got = match agents.admits(&connection) {
            Ok(by) => by.map_or("free".into(), |by| format!("by {by}")),
            Err(by) => format!("not by {by}"),
        };
        assert_eq!(got, want, "{from} to {to}:{port}, asked for the {turn} time");
    }
}

const FRIENDS: (&str, &str) = (
    "friends",
    r#"{"podSelector":{"matchLabels":{"app":"web"}},"policyTypes":["Ingress"],
    "ingress":[{"from":[{"podSelector":{"matchLabels":{"friend":"yes"}}}]}]}"#,
);

#[test]
fn unselected_pods_are_not_isolated() {
    check(&[FRIENDS], "shop/a x=y", "shop/db app=db:80", "free");
    check(&[FRIENDS], "shop/a x=y", "lab/web app=web:80", "free");
}

#[test]
fn selected_pod_accepts_only_allowed_traffic() {
    check(&[FRIENDS], "shop/a friend=yes", "shop/web app=web:80", "by ingress policy shop/friends");
    check(&[FRIENDS], "shop/a x=y", "shop/web app=web:80", "not by ingress policy shop/friends");
    check(
        &[FRIENDS],
        "lab/a friend=yes",
        "shop/web app=web:80",
        "not by ingress policy shop/friends",
    );
    check(&[FRIENDS], "203.0.113.7", "shop/web app=web:80", "not by ingress policy shop/friends");
}

#[test]
fn policies_add_up() {
    let deny = ("deny", r#"{"podSelector":{},"policyTypes":["Ingress"]}"#);
    let both = [deny, FRIENDS];
    check(&both, "shop/a friend=yes", "shop/web app=web:80", "by ingress policy shop/friends");
    let want = "not by ingress policies shop/deny, shop/friends";
    check(&both, "shop/a x=y", "shop/web app=web:80", want);
    check(&both, "shop/a friend=yes", "shop/db app=db:80", "not by ingress policy shop/deny");
}

#[test]
fn selectors_in_one_item_are_and_in_two_are_or() {
    let namespace = r#""namespaceSelector":{"matchLabels":{"team":"labs"}}"#;
    let pod = r#""podSelector":{"matchLabels":{"role":"client"}}"#;
    let spec = |from: String| {
        format!(
            r#"{{"podSelector":{{}},"policyTypes":["Ingress"],"ingress":[{{"from":[{from}]}}]}}"#
        )
    };
    let (and, or) =
        (spec(format!("{{{namespace},{pod}}}")), spec(format!("{{{namespace}}},{{{pod}}}")));
    let ask = |spec: &str, from: &str, passes: bool| {
        let want = if passes { "by ingress policy shop/p" } else { "not by ingress policy shop/p" };
        check(&[("p", spec)], from, "shop/web app=web:80", want);
    };
    ask(&and, "lab/a role=client", true);
    ask(&and, "lab/a role=other", false);
    ask(&and, "shop/a role=client", false);
    ask(&or, "lab/a role=other", true);
    ask(&or, "shop/a role=client", true);
    ask(&or, "shop/a role=other", false);
}

#[test]
fn egress_policy_denies_unlisted_traffic() {
    let none =
        [("stay", r#"{"podSelector":{"matchLabels":{"app":"a"}},"policyTypes":["Egress"]}"#)];
    check(&none, "shop/a app=a", "lab/web app=web:80", "not by egress policy shop/stay");
    check(&none, "shop/a app=a", "8.8.8.8:53", "not by egress policy shop/stay");
    check(&none, "shop/b app=b", "shop/a app=a:80", "free");
}

#[test]
fn supports_ip_block_exceptions_and_ports() {
    let policy = [(
        "out",
        r#"{"podSelector":{},"policyTypes":["Egress"],"egress":[{
        "to":[{"ipBlock":{"cidr":"0.0.0.0/0","except":["10.0.0.0/8"]}}],
        "ports":[{"protocol":"TCP","port":8000,"endPort":8010},{"port":443}]}]}"#,
    )];
    let (passes, stops) = ("by egress policy shop/out", "not by egress policy shop/out");
    check(&policy, "shop/a x=y", "198.18.0.1:443", passes);
    check(&policy, "shop/a x=y", "198.18.0.1:8010", passes);
    check(&policy, "shop/a x=y", "198.18.0.1:8011", stops);
    check(&policy, "shop/a x=y", "10.1.2.3:443", stops);
}

#[test]
fn named_port_resolves_on_destination_pod() {
    let policy = [(
        "web",
        r#"{"podSelector":{},"policyTypes":["Ingress"],"ingress":[{"ports":[{"port":"web"}]}]}"#,
    )];
    check(&policy, "lab/a x=y", "shop/web app=web:8080", "by ingress policy shop/web");
    check(&policy, "lab/a x=y", "shop/web app=web:80", "not by ingress policy shop/web");
}

#[test]
fn both_ingress_and_egress_must_allow() {
    let out = (
        "out",
        r#"{"podSelector":{"matchLabels":{"friend":"yes"}},"policyTypes":["Egress"],"egress":[{}]}"#,
    );
    let want = "by egress policy shop/out and ingress policy shop/friends";
    check(&[out, FRIENDS], "shop/a friend=yes", "shop/web app=web:80", want);
}
