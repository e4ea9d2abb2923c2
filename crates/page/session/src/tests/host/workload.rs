//! Follows a workload from a manifest in the editor to running Pods, and through failures.

use base::Duration;
use protocol::{Clock, Command, Fault, Item, Kind, Outcome, Speed, UserAction, View};

use super::{Page, running};

/// How long a Pod tolerates an unreachable node by default.
const TOLERATION: Duration = Duration::secs(300);
/// A node is NotReady 50 seconds after its last heartbeat, which is up to 10 seconds old.
const NOT_READY_DELAY_MIN: Duration = Duration::secs(40);

const DEPLOYMENT: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 5
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        ports:
        - containerPort: 80
";

const SERVICE: &str = "\
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
  - port: 80
";

/// Applies the Deployment and its Service, and waits for their Pods.
fn with_shop() -> Page {
    let mut page = running();
    page.send(Command::Apply { yaml: format!("{DEPLOYMENT}---\n{SERVICE}") });
    page.until("five running Pods", is_shop_running);

    // The Deployment's status and the iptables rules lag behind the Pods.
    page.pass(2_000.0);
    page
}

fn is_shop_running(page: &Page) -> bool {
    page.words(Kind::Pod, "shop-") == ["Running"; 5]
}

fn shop_pods(page: &Page) -> impl Iterator<Item = &Item> {
    page.items[&View::Cluster].values().filter(|item| item.key.starts_with("pod/default/shop-"))
}

#[test]
fn a_manifest_creates_pods_that_kubectl_reports() {
    let mut page = with_shop();
    assert_eq!(page.applied.0, ["deployment.apps/shop created", "service/shop created"]);

    page.finish("kubectl get deployment shop --no-headers");
    let columns: Vec<&str> = page.terminal.split_whitespace().take(4).collect();
    assert_eq!(columns, ["shop", "5/5", "5", "5"]);
}

#[test]
fn the_delete_action_replaces_exactly_one_pod() {
    let mut page = with_shop();
    let old_pods = page.pods();
    let deleted = shop_pods(&page).next().unwrap().key.clone();

    page.send(Command::Inspect(Some(deleted.clone())));
    page.until("an inspection", |page| page.inspection.is_some());
    let actions = page.inspection.take().unwrap().actions;
    let delete = actions.into_iter().find(|action| action.label == "Delete").unwrap();
    let UserAction::Run(command) = delete.deed else { panic!("Delete isn't a command") };
    page.run(&command);

    page.until("a replacement", |page| is_shop_running(page) && !page.pods().contains(&deleted));
    assert_eq!(shop_pods(&page).filter(|pod| !old_pods.contains(&pod.key)).count(), 1);
}

#[test]
fn a_request_is_traced_through_dns_and_the_service_to_a_pod() {
    let mut page = with_shop();
    let from = page.pods().into_iter().find(|pod| pod.contains("/client-")).unwrap();
    page.send(Command::Request { from, url: "http://shop/".into() });

    let trace = page.trace.take().unwrap();
    let server = trace.result.strip_prefix("200 OK from ");
    assert!(shop_pods(&page).any(|pod| server == Some(&pod.name)), "{trace:?}");

    let hops = &trace.hops;
    assert!(hops.iter().any(|hop| hop.place == "DNS"), "{hops:?}");
    assert!(hops.iter().any(|hop| hop.rules.concat().contains("KUBE-SERVICES")), "{hops:?}");
    assert!(hops.iter().any(|hop| hop.outcome == Outcome::Chosen), "{hops:?}");
    assert!(hops.iter().flat_map(|hop| &hop.rules).any(|rule| rule.contains("KUBE-SVC-")));
}

#[test]
fn pods_on_a_powered_off_node_are_replaced_only_after_their_toleration() {
    let mut page = with_shop();
    let node = shop_pods(&page).find_map(|pod| pod.parent.clone()).unwrap();
    let is_on_node = |pod: &Item| pod.parent.as_ref() == Some(&node);
    let lost_pods: Vec<String> =
        shop_pods(&page).filter(|pod| is_on_node(pod)).map(|pod| pod.key.clone()).collect();

    let powered_off_at = page.at;
    page.send(Command::Fault(Fault::NodeOff(node.clone())));
    page.send(Command::Clock(Clock::Speed(Speed::Times(64.0))));
    page.until("NotReady", |page| page.items[&View::Cluster][&node].state.word == "NotReady");
    page.until("five running Pods on other nodes", |page| {
        shop_pods(page).filter(|pod| !is_on_node(pod) && pod.state.word == "Running").count() == 5
    });

    let elapsed = Duration::micros((page.at - powered_off_at) as i64);
    assert!(elapsed >= NOT_READY_DELAY_MIN + TOLERATION, "replaced after {elapsed:?}");
    for pod in shop_pods(&page).filter(|pod| !is_on_node(pod)) {
        assert!(!lost_pods.contains(&pod.key), "{} moved instead of being replaced", pod.key);
    }
}

#[test]
fn the_inspector_explains_a_missing_image_and_its_command_fixes_it() {
    let is_explained = |page: &Page, text: &str| {
        let answer = page.inspection.as_ref().map(|inspection| &inspection.answer);
        answer.is_some_and(|answer| answer.text.contains(text) || answer.why.contains(text))
    };
    let mut page = running();
    page.finish("kubectl create deployment shop --image=nginx:nonexistent --replicas=2");
    page.send(Command::Inspect(Some("deployment/default/shop".into())));
    page.until("the cause", |page| is_explained(page, "can't be pulled"));

    let answer = page.inspection.take().unwrap().answer;
    page.finish(&answer.help[0].line);
    page.until("two running Pods", |page| page.words(Kind::Pod, "shop-") == ["Running"; 2]);
    page.until("the new state", |page| is_explained(page, "Both desired Pods are ready."));
}

/// Checks that `yaml` is rejected for `reason`, at `line` if given, and creates nothing.
fn check_rejected(yaml: &str, reason: &str, line: Option<u32>) {
    let mut page = running();
    page.send(Command::Apply { yaml: yaml.into() });
    page.until("an error", |page| !page.applied.1.is_empty());

    let problem = &page.applied.1[0];
    assert!(problem.message.contains(reason), "{problem:?}");
    assert!(line.is_none_or(|line| problem.line == line), "{problem:?}");

    page.finish("kubectl get deployments,configmaps");
    assert!(page.terminal.contains("deployment.apps/web"), "{}", page.terminal);
    assert!(!page.terminal.contains("/shop"), "{}", page.terminal);
}

#[test]
fn rejects_an_unknown_kind() {
    check_rejected(
        "apiVersion: v1\nkind: ConfigMop\nmetadata:\n  name: shop\ndata:\n  a: b\n",
        r#"no matches for kind "ConfigMop" in version "v1""#,
        None,
    );
}

#[test]
fn rejects_an_unknown_field() {
    check_rejected(
        &DEPLOYMENT.replace("replicas:", "replica:"),
        r#"unknown field "spec.replica""#,
        Some(6),
    );
}

#[test]
fn rejects_a_duplicate_field() {
    check_rejected(
        &DEPLOYMENT.replace("replicas: 5", "replicas: 5\n  replicas: 3"),
        r#"strict decoding error: yaml: unmarshal errors: line 7: key "replicas" already set in map"#,
        Some(7),
    );
}

#[test]
fn rejects_a_wrong_type() {
    check_rejected(
        &DEPLOYMENT.replace("replicas: 5", "replicas: two"),
        "cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32",
        None,
    );
}

#[test]
fn rejects_an_invalid_value() {
    check_rejected(
        &DEPLOYMENT.replace("replicas: 5", "replicas: -1"),
        "spec.replicas: Invalid value: -1: must be greater than or equal to 0",
        Some(6),
    );
}
