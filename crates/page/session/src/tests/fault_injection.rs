//! Checks that each fault that the inspector offers has the described effect and can be undone.

use protocol::{Clock, Command, Speed, Start, UserAction};

use crate::tests::page::Page;
use crate::tests::values::example;

/// Opens a cluster with the `web` Deployment and Service, and runs `line`.
fn after(line: &str) -> Page {
    let mut page = Page::open(Start::Lesson("ingress".into()));
    page.pass(500.0);
    page.send(Command::Clock(Clock::Speed(Speed::Times(8.0))));
    succeed(&mut page, line);
    page
}

#[track_caller]
fn succeed(page: &mut Page, line: &str) {
    page.finish(line);
    assert_eq!(page.code, Some(0), "{line}: {}", page.terminal);
}

/// Repeats command `ask` until its output contains `words`.
#[track_caller]
fn see(page: &mut Page, ask: &str, words: &str) {
    for _ in 0..40 {
        page.finish(ask);
        if page.terminal.split_whitespace().collect::<Vec<_>>().join(" ").contains(words) {
            return;
        }
        page.pass(400.0);
    }
    panic!("{ask} never says {words:?} but {}", page.terminal);
}

/// Checks that `ask` prints `well` before the fault, `ill` after it, and `well` again after the
/// undo.
#[track_caller]
fn check(page: &mut Page, key: &str, label: &str, ask: &str, [well, ill]: [&str; 2]) {
    see(page, ask, well);
    page.send(Command::Inspect(Some(key.into())));
    page.pass(300.0);
    let actions = page.inspection.clone().expect("it is there").actions;
    let action = actions.iter().find(|action| action.label.contains(label)).expect(label);
    let (UserAction::Run(deed), Some(UserAction::Run(undo))) = (&action.deed, &action.undo) else {
        panic!("{action:?}")
    };
    succeed(page, deed);
    see(page, ask, ill);
    succeed(page, undo);
    see(page, ask, well);
}

#[test]
fn a_stateful_set_and_its_claim() {
    let mut page = example("statefulset", 70);
    let ask = "kubectl get pods db-0 db-1 db-2 --no-headers | awk '{print $3}'";
    let says = ["Running Running Running", "Running Running ImagePullBackOff"];
    check(&mut page, "statefulset/default/db", "image", ask, says);
    let ask = "kubectl delete pod db-0; sleep 30; kubectl get pod db-0";
    let claim = "persistentvolumeclaim/default/data-db-0";
    check(&mut page, claim, "Cordon", ask, ["Running", "Pending"]);
}

#[test]
fn a_daemon_set() {
    let (mut page, key) = (example("daemonset", 40), "daemonset/default/fluent-bit");
    let ask = "sleep 20; kubectl get daemonset fluent-bit";
    check(&mut page, key, "image", ask, ["3 3 3 3 3", "3 3 2 1 2"]);
    check(&mut page, key, "nodeSelector", ask, ["3 3 3 3 3", "0 0 0 0 0"]);
}

#[test]
fn a_job_and_a_cron_job() {
    let mut page = after("kubectl create job long --image=nginx");
    let ask = "kubectl get pods -l job-name=long";
    check(&mut page, "job/default/long", "Suspend", ask, ["Running", "No resources"]);
    succeed(
        &mut page,
        "kubectl create cronjob often --image=busybox --schedule='* * * * *' -- true",
    );
    let ask = "kubectl delete jobs --all > /dev/null; sleep 65; kubectl get jobs";
    check(&mut page, "cronjob/default/often", "Suspend", ask, ["often-", "No resources"]);
}

#[test]
fn an_ingress_and_its_certificate() {
    let mut page =
        after(r#"kubectl patch ingress shop -p '{"spec":{"ingressClassName":"nginx"}}'"#);
    let (key, ask) = ("ingress/default/shop", "curl -si http://shop.example/ | head -n 1");
    check(&mut page, key, "Service", ask, ["200", "503"]);
    check(&mut page, key, "IngressClass", ask, ["200", "404"]);
    let tls = r#"{"spec":{"tls":[{"hosts":["shop.example"],"secretName":"shop-tls"}]}}"#;
    succeed(&mut page, &format!("kubectl patch ingress shop -p '{tls}'"));
    let ask = "curl https://shop.example/";
    check(&mut page, "secret/default/shop-tls", "Swap", ask, ["issuer", "self-signed"]);
}

#[test]
fn a_config_map_and_a_secret() {
    for (kind, how) in [("configmap", ""), ("secret", "generic")] {
        let mut page = after(&format!(
            "kubectl create {kind} {how} app --from-literal=A=b && \
             kubectl set env deployment/web --from={kind}/app"
        ));
        let ask = "sleep 20; kubectl delete pods -l app=web; sleep 10; kubectl get pods -l app=web";
        let says = ["Running", "CreateContainerConfigError"];
        check(&mut page, &format!("{kind}/default/app"), "key", ask, says);
    }
}

#[test]
fn a_namespace() {
    let ask = "kubectl run new --image=nginx && kubectl delete pod new";
    check(&mut after("true"), "namespace/default", "quota", ask, ["created", "exceeded quota"]);
}

#[test]
fn an_autoscaler() {
    let (key, ask) = ("horizontalpodautoscaler/default/web", "kubectl describe hpa web");
    let says = ["AbleToScale True", "AbleToScale False"];
    check(&mut example("autoscaler", 30), key, "Misspell", ask, says);
}

#[test]
fn a_binding() {
    for key in ["rolebinding/default/ann", "clusterrolebinding/ann"] {
        let kind = key.split('/').next().unwrap();
        let mut page = after(&format!("kubectl create {kind} ann --clusterrole=view --user=ann"));
        check(&mut page, key, "Misspell", "kubectl get pods --as=ann", ["Running", "Forbidden"]);
    }
}

#[test]
fn a_network_policy() {
    let mut page = after(
        "kubectl run friend --image=busybox -- sleep 9999; kubectl run other --image=busybox -- sleep 9999; \
         echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {}, \
         egress: [{}], ingress: [{from: [{podSelector: {matchLabels: {run: friend}}}]}]}}' | kubectl apply -f -",
    );
    let key = "networkpolicy/default/p";
    let ask = |pod| format!("kubectl exec {pod} -- wget -q -T 1 -O - http://web/");
    check(&mut page, key, "ingress rules", &ask("friend"), ["Welcome", "timed out"]);
    check(&mut page, key, "egress rules", &ask("friend"), ["Welcome", "exit code 1"]);
    check(&mut page, key, "no Pod", &ask("other"), ["timed out", "Welcome"]);
}
