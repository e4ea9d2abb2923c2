//! Tests projected ServiceAccount tokens.

use api::json::Json;
use api::object::Key;

use super::bench::{Bench, pod, sh};
use crate::LogOptions;

const VOLUME: &str = r#","serviceAccountName":"robot","volumes":[{"name":"t","projected":{"sources":
    [{"serviceAccountToken":{"path":"token","expirationSeconds":3600}}]}}]"#;

fn reader(script: &str) -> String {
    sh("c", script).replace(
        r#""command""#,
        r#""volumeMounts":[{"name":"t","mountPath":"/t","readOnly":true}],"command""#,
    )
}

#[test]
fn a_pod_reads_a_token_of_its_own_that_is_renewed() {
    let mut bench = Bench::new();
    bench.kubelet.set_account_uid(Key::new("default", "robot"), "u-robot".into());
    let script = "cat /t/token; echo; sleep 3000; cat /t/token; echo; sleep 9999";
    for name in ["a", "b"] {
        bench.put(&pod(name, &reader(script), VOLUME));
    }
    bench.run(3_100.0);
    let mut seen = Vec::new();
    for name in ["a", "b"] {
        let log = bench.kubelet.logs("default", name, "c", &LogOptions::default()).unwrap();
        for token in log.lines() {
            let claims = pki::token::claims(token).expect("it is a token");
            let claims = Json::parse(&claims).expect("it holds JSON");
            let text = |path: &[&str]| claims.at(path).and_then(Json::as_str).unwrap_or_default();
            assert_eq!(text(&["sub"]), "system:serviceaccount:default:robot");
            assert_eq!(text(&["kubernetes.io", "serviceaccount", "uid"]), "u-robot");
            assert_eq!(text(&["kubernetes.io", "pod", "name"]), name);
            assert_eq!(text(&["kubernetes.io", "node", "name"]), "node-1");
            let number = |key: &str| claims.get(key).and_then(Json::as_i64).unwrap_or_default();
            assert_eq!(number("exp") - number("iat"), 3_600);
            seen.push(token.to_string());
        }
    }
    seen.sort_unstable();
    seen.dedup();
    assert_eq!(seen.len(), 4, "each pod has two of its own");
}
