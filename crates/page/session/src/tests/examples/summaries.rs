//! Checks that a diagram's summary names the right cause, using clusters that differ in one detail.

use base::Duration;
use diagram::layout;

use super::{Page, SENTENCE_MAX, SIZES, fits};

/// Opens a cluster on diagram `view`, runs it for a while and checks the summary. If `want` has
/// more than one sentence, the rest is the cause.
pub(super) fn check(view: &str, cluster: &str, manifests: &str, after: i64, want: &str) {
    let text = format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: one, title: One}}\n\
         cluster: {cluster}\nseed: 1\nview: {view}\nmanifests: |\n  {}\n",
        manifests.trim().replace('\n', "\n  ")
    );
    let mut page = Page::open(&text);
    page.until(Duration::secs(after));
    let summary = &page.answer().text;
    let with_cause = format!("{summary} {}", page.answer().why);
    assert!(fits(summary, want) || fits(&with_cause, want), "says {with_cause:?}, not {want:?}");
    assert!(summary.chars().count() <= SENTENCE_MAX, "{summary:?} is too long");
    for size in SIZES {
        assert_eq!(layout(page.view, &page.board, size).faults(), [""; 0], "{want}");
    }
}

/// Returns the manifests of a Deployment and its Service.
pub(super) fn app(name: &str, port: u16) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: 2
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers: [{{name: {name}, image: \"nginx:1.27\"}}]
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{selector: {{app: {name}}}, ports: [{{port: 80, targetPort: {port}}}]}}
---
"
    )
}

mod ingress {
    use super::app;

    const ON: &str = "{nodes: 2, addons: [dns, ingress]}";

    fn shop(spec: &str, path: &str, service: &str, port: u16) -> String {
        format!(
            "apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {{name: shop}}
spec:
  {spec}
  rules:
  - host: shop.example
    http:
      paths:
      - {{path: {path}, pathType: Prefix, backend: {{service: {{name: {service}, port: {{number: {port}}}}}}}}}
"
        )
    }

    fn check(cluster: &str, manifests: &str, want: &str) {
        let view = "{diagram: ingress, focus: ingress/shop}";
        super::check(view, cluster, manifests, 40, want);
    }

    #[test]
    fn a_broken_ingress_path_is_explained() {
        let web = app("web", 80);
        let of = |spec: &str, path: &str, service: &str, port: u16| {
            format!("{web}{}", shop(spec, path, service, port))
        };
        check(
            ON,
            &of("", "/", "wep", 80),
            "Ingress shop routes to a backend that doesn't exist. …wep doesn't exist.…",
        );
        check(
            ON,
            &of("", "/", "web", 8080),
            "Ingress shop routes to a port that its backend Service doesn't have. …web has no port 8080.…",
        );
        let deaf = app("web", 8080) + &shop("", "/", "web", 80);
        check(ON, &deaf, "Service web has targetPort 8080, but its Pods don't listen there.");
        let fence = "apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nobody}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
---
";
        let fenced = format!("{fence}{}", of("", "/", "web", 80));
        check(ON, &fenced, "NetworkPolicy nobody blocks traffic that the application needs.");
    }

    #[test]
    fn a_missing_ingress_controller_is_reported() {
        let text = app("web", 80) + &shop("", "/", "web", 80);
        check(
            "{nodes: 2}",
            &text,
            "Ingress shop isn't working: No Ingress controller. …ingressClassName…",
        );
        let text = app("web", 80) + &shop("ingressClassName: nginx", "/", "web", 80);
        check(
            "{nodes: 2}",
            &text,
            "Ingress shop isn't working: No Ingress controller. IngressClass nginx doesn't exist…",
        );
    }

    #[test]
    fn a_secret_that_is_missing_or_empty_is_named() {
        let web = app("web", 80);
        let tls = "tls: [{hosts: [shop.example], secretName: shop-tls}]";
        let shop = shop(tls, "/", "web", 80);
        let want = "Ingress shop has no valid TLS certificate. …shop-tls doesn't exist.…";
        check(ON, &format!("{web}{shop}"), want);
        let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: shop-tls}\ntype: kubernetes.io/tls\n\
                      stringData: {tls.crt: nothing, tls.key: nothing}\n---\n";
        let want =
            "Ingress shop has no valid TLS certificate. …shop-tls has no valid certificate.…";
        check(ON, &format!("{web}{secret}{shop}"), want);
    }
}

mod reach {
    use super::app;

    fn policy(name: &str, pods: &str, spec: &str) -> String {
        format!(
            "apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{name: {name}}}
spec: {{podSelector: {pods}, {spec}}}
---
"
        )
    }

    fn check(policies: &str, want: &str) {
        let text = app("web", 80) + &app("db", 80) + policies;
        let view = "{diagram: reach, focus: namespace/default}";
        super::check(
            view,
            "{nodes: 2}",
            text.trim_end().trim_end_matches("---").trim_end(),
            40,
            want,
        );
    }

    #[test]
    fn each_policy_is_described_by_what_it_denies() {
        check("", "All traffic is allowed: there is no NetworkPolicy.");
        let deny = policy("deny", "{}", "policyTypes: [Ingress]");
        check(&deny, "4 of 8 connections are denied by deny.");
        let none = policy("none", "{}", "policyTypes: [Egress]");
        check(&none, "db can't resolve names: …DNS. none denies all egress.");
        let out = policy(
            "out",
            "{matchLabels: {app: web}}",
            "egress: [{ports: [{port: 80}]}], policyTypes: [Egress]",
        );
        check(&out, "web can't resolve names: a NetworkPolicy blocks egress to DNS.");
        check(&format!("{out}{none}"), "db can't resolve names: …DNS. none denies all egress.");
        let names =
            "egress: [{ports: [{port: 50, endPort: 60, protocol: UDP}]}], policyTypes: [Egress]";
        let names = policy("names", "{matchLabels: {app: web}}", names);
        check(&names, "3 of 8 connections are denied by names.");
        let other = "ingress: [{from: [{namespaceSelector: {matchLabels: {team: a}}}]}]";
        check(
            &policy("team", "{matchLabels: {app: db}}", other),
            "2 of 8 connections are denied by team.",
        );
        let open = policy("open", "{}", "ingress: [{}]");
        check(&open, "No NetworkPolicy denies any of the 8 connections checked.");
    }
}

#[test]
fn failure_markers_match_the_clients_counts() {
    let file = super::root().join("content/examples/race.yaml");
    let text = std::fs::read_to_string(file).unwrap();
    for seed in 1..=2 {
        let mut page = Page::open(&text.replace("seed: 1", &format!("seed: {seed}")));
        page.until(Duration::secs(45));
        let head = page.board.root(protocol::Kind::Service).expect("the Service is drawn");
        let spans = head.item.spans.iter();
        let failure_markers =
            spans.filter(|span| span.mark == protocol::StatusIcon::Failed).count();
        page.run("kubectl logs -l app=client --tail=-1 --since=16s").unwrap();
        let counted = page.printed.lines().filter(|line| *line == "lost").count();
        assert!(failure_markers > 0);
        assert_eq!(failure_markers, counted, "seed {seed}: {}", page.answer().text);
        assert!(page.answer().text.starts_with(&format!("{failure_markers} request")));
    }
}

#[test]
fn crash_loop_backoff_doubles() {
    let file = super::root().join("content/examples/pod.yaml");
    let mut page = Page::open(&std::fs::read_to_string(file).unwrap());
    page.until(Duration::secs(120));
    let words = page.board.items().flat_map(|item| &item.spans).map(|span| span.word.as_str());
    let waits: Vec<&str> = words.filter(|word| word.starts_with("Back-off")).collect();
    assert_eq!(waits, ["Back-off 10 s", "Back-off 20 s", "Back-off 40 s"]);
}

#[test]
fn a_ready_pod_in_which_nothing_listens_is_named() {
    let idle = "{apiVersion: v1, kind: Pod, metadata: {name: idle, labels: {app: web}}, \
        spec: {containers: [{name: idle, image: busybox, command: [sleep, infinity]}]}}";
    let want = "Service web sends some requests to Pods that don't listen. …idle…";
    check("{diagram: service}", "{nodes: 2}", &(app("web", 80) + idle), 40, want);
}

#[test]
fn a_long_name_is_cut() {
    let pod = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {}}}, spec: {{containers: [{{name: c, image: ngnix}}]}}}}",
        "long".repeat(60)
    );
    let want = format!("Pod {}…longlong can't pull its image: ImagePullBackOff.", "long".repeat(4));
    check("{diagram: cluster}", "{nodes: 2}", &pod, 40, &want);
}

#[test]
fn initial_nodes_are_ordered_and_look_healthy() {
    let text = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: one, title: One}\n\
                cluster: {nodes: 12}\nseed: 1\nview: {diagram: cluster}\n";
    let mut page = Page::open(text);
    for tenth in 1..150 {
        page.until(Duration::millis(100 * tenth));
        for seat in page.board.children(None, protocol::Kind::Node) {
            assert_eq!(seat.item.name, format!("node-{}", seat.slot + 1));
            assert_ne!(seat.item.state.mark, protocol::StatusIcon::Failed, "{}", seat.item.name);
        }
    }
    assert_eq!(page.board.children(None, protocol::Kind::Node).count(), 12);
}

#[test]
fn an_unschedulable_pod_is_in_the_deployment_and_node_summaries() {
    let huge = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {\
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
        spec: {containers: [{name: web, image: nginx, resources: {requests: {cpu: 64}}}]}}}}";
    let want = "A Pod of Deployment web can't be scheduled. …insufficient CPU…";
    for view in ["{diagram: deployment}", "{diagram: dense}", "{diagram: shelf}"] {
        check(view, "{nodes: 2}", huge, 30, want);
    }
}

#[test]
fn a_failing_pod_is_the_summary_of_its_stateful_set() {
    let set = |replicas: u32| {
        format!(
            "{{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: db}}, spec: {{\
            replicas: {replicas}, selector: {{matchLabels: {{app: db}}}}, template: {{\
            metadata: {{labels: {{app: db}}}}, spec: {{containers: [{{name: db, image: rdeis}}]}}}}}}}}"
        )
    };
    let want = "A Pod of StatefulSet db can't pull its image: ImagePullBackOff. …rdeis…";
    check("{diagram: statefulset}", "{nodes: 1}", &set(2), 30, want);
}
