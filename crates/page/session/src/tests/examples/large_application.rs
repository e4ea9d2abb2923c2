//! Checks that diagrams tell the truth about an application that is too large to draw in full.

use base::Duration;
use diagram::{Size, layout};
use protocol::{Item, Kind, StatusIcon};

use super::{Page, SIZES, fits, layout_errors};

/// The workloads of a library's website, in alphabetical order. Each has a Service.
const WORKLOADS: [&str; 14] = [
    "accounts", "billing", "catalog", "covers", "events", "fines", "holds", "loans", "mail",
    "portal", "reviews", "search", "shelves", "vault",
];
const CLUSTER: &str = "{diagram: cluster}";
const NAMESPACE: &str = "{diagram: namespace, focus: namespace/default}";
const HEALTHY: &str = "The cluster matches the desired state.";

/// Starts the application, and waits until it is ready.
fn open(view: &str) -> Page {
    let apps = WORKLOADS.map(|name| super::summaries::app(name, 80)).concat();
    let manifests = apps.replace("replicas: 2", "replicas: 1");
    let manifests = manifests.trim_end().trim_end_matches("---").trim_end().replace('\n', "\n  ");
    let mut page = Page::open(&format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: library, title: Library}}\n\
         cluster: {{nodes: 3}}\nseed: 1\nview: {view}\nmanifests: |\n  {manifests}\n"
    ));
    page.until(Duration::secs(30));
    page
}

/// Runs a command, and waits for the summary `want`.
fn expect(page: &mut Page, line: &str, want: &str) {
    page.run(line).unwrap();
    page.until(page.at + Duration::secs(3));
    let has_matched = page.waits(Duration::secs(40), |page| fits(&page.answer().text, want));
    assert!(has_matched, "says {:?}, not {want:?}", page.answer().text);
    assert_eq!(layout_errors("", page.view, &page.board), [""; 0]);
}

/// Asserts at every size that `key` is drawn, and that the drawn items of `kind` and their
/// counts add up to `total`.
fn assert_drawn(page: &Page, key: &str, kind: Kind, total: usize) {
    for size in SIZES {
        let scene = layout(page.view, &page.board, size);
        let drawn: Vec<&Item> =
            scene.items().map(|item| &**item).filter(|item| item.kind == kind).collect();
        assert!(drawn.iter().any(|item| item.key == key), "{key} isn't drawn at {}", size.w);
        let name = format!("{kind:?}");
        let counts = |more: &&protocol::Overflow| {
            page.view == protocol::View::NetworkPolicies || more.listing.kind == name
        };
        let hidden: u32 = scene.counts().filter(counts).map(|more| more.hidden).sum();
        assert_eq!(drawn.len() + hidden as usize, total, "at {}", size.w);
    }
}

#[test]
fn the_policy_verdict_covers_all_workloads() {
    let mut page = open("{diagram: reach, focus: namespace/default}");
    let policy = r#"echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"vault-in"},"spec":{"podSelector":{"matchLabels":{"app":"vault"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"search"}}}]}]}}' | kubectl apply -f -"#;
    // Each of the 14 workloads connects to the 13 others, to DNS and to an external host.
    expect(&mut page, policy, "12 of 210 connections are denied by vault-in.");
    assert_drawn(&page, "deployment/default/vault", Kind::Pod, 14);
    assert_drawn(&page, "deployment/default/search", Kind::Pod, 14);
}

#[test]
fn the_namespace_diagram_shows_failing_objects_and_counts_the_rest() {
    let mut page = open(NAMESPACE);
    let image = "kubectl set image deployment/vault vault=ngnix:1.27";
    let failing = "A Pod of Deployment vault can't pull its image: ImagePullBackOff.";
    expect(&mut page, image, failing);
    assert_drawn(&page, "deployment/default/vault", Kind::Deployment, 14);
    expect(&mut page, "kubectl set selector service shelves app=none", failing);
    assert_drawn(&page, "service/default/shelves", Kind::Service, 15);
}

#[test]
fn the_namespace_diagram_shows_every_workload_with_its_service() {
    let page = open(NAMESPACE);
    let scene = layout(page.view, &page.board, Size { w: 918.0, h: 590.0 });
    for name in WORKLOADS {
        let area = |kind: &str| {
            let key = format!("{kind}/default/{name}");
            let figure = scene.figures().find(|figure| figure.key() == Some(&key));
            figure.map(|figure| figure.area()).expect(&key)
        };
        let (workload, service) = (area("deployment"), area("service"));
        assert!((workload.center_x() - service.center_x()).abs() < 1.0, "{name}");
        assert!((0.0..=24.0).contains(&(workload.y - service.bottom())), "{name}");
    }
}

#[test]
fn small_requests_are_listed_with_their_pods() {
    let mut page = open("{diagram: shelf, focus: node/node-1}");
    page.run("kubectl set resources deployment --all --requests=cpu=100m").unwrap();
    page.until(Duration::secs(70));
    let scene = layout(page.view, &page.board, Size { w: 918.0, h: 590.0 });
    let pods = page.board.items().filter(|item| item.namespace == "default");
    let entries: Vec<String> = pods
        .map(|pod| {
            let entry = diagram::markup("", &scene.figure(&pod.key).unwrap().shapes);
            assert!(entry.contains(pod.label.split(' ').next().unwrap()), "{entry}");
            entry
        })
        .collect();
    assert!(
        entries.len() >= 4 && entries.iter().all(|entry| entry.contains(">0.1 CPU<")),
        "{entries:?}"
    );
}

#[test]
fn the_cluster_diagram_shows_broken_services_and_counts_the_rest() {
    let mut page = open(CLUSTER);
    page.run("kubectl get services -A --no-headers").unwrap();
    let total = page.printed.lines().count();
    let target = |port: u16| {
        format!(
            r#"kubectl patch service vault -p '{{"spec":{{"ports":[{{"port":80,"targetPort":{port}}}]}}}}'"#
        )
    };
    let closed = "Service vault has targetPort 5005, but its Pods don't listen there.";
    expect(&mut page, &target(5005), closed);
    assert_drawn(&page, "service/default/vault", Kind::Service, total);
    expect(&mut page, &target(80), HEALTHY);
    let selector = "kubectl set selector service shelves app=none";
    expect(&mut page, selector, "Service shelves has no ready endpoints.");
    assert_drawn(&page, "service/default/shelves", Kind::Service, total);
}

#[test]
fn services_without_managed_endpoints_are_healthy_and_unready_pods_are_not() {
    let mut page = open(CLUSTER);
    expect(&mut page, "kubectl create service externalname a --external-name=a.example", HEALTHY);
    let manual = r#"echo '{"apiVersion":"v1","kind":"Service","metadata":{"name":"a2"},"spec":{"ports":[{"port":80}]}}' | kubectl apply -f -"#;
    expect(&mut page, manual, HEALTHY);
    for key in ["service/default/a", "service/default/a2"] {
        assert_eq!(page.board.item(key).unwrap().state.mark, StatusIcon::Plain);
    }
    let probe = r#"kubectl patch deployment vault -p '{"spec":{"template":{"spec":{"containers":[{"name":"vault","readinessProbe":{"tcpSocket":{"port":81}}}]}}}}'"#;
    expect(&mut page, probe, "1 Pod is running but not ready.");
    let counts = &page.answer().counts;
    assert!(counts.iter().any(|count| (count.number, count.word.as_str()) == (1, "not ready")));
    assert_eq!(counts.iter().filter(|count| count.word == "Running").count(), 1);
}

#[test]
fn the_namespace_diagram_counts_the_nodes_that_the_cluster_diagram_draws() {
    let drawn = open(CLUSTER).board.children(None, Kind::Node).count();
    let page = open(NAMESPACE);
    let namespace = page.board.item(page.board.focus.as_ref().unwrap()).unwrap();
    assert!(namespace.facts.iter().any(|fact| fact.value == format!("{drawn} worker nodes")));
}

#[test]
fn images_are_shortened_to_name_and_tag() {
    let mut page = open("{diagram: deployment, focus: deployment/default/vault}");
    let image = "kubectl set image deployment/vault vault=docker.io/library/nginx:1.28";
    expect(&mut page, image, "… nginx:1.28…");
    let facts = page.board.items().flat_map(|item| &item.facts);
    let mut images: Vec<&str> =
        facts.filter(|fact| fact.name == "image").map(|fact| fact.value.as_str()).collect();
    images.sort_unstable();
    assert_eq!(images, ["nginx:1.27", "nginx:1.28"]);
}

#[test]
fn the_event_log_is_sorted_by_time() {
    let mut page = open(CLUSTER);
    page.run("kubectl scale deployment --all --replicas=2").unwrap();
    page.repair("restore node/node-1").unwrap();
    page.until(Duration::secs(40));
    assert!(page.log.iter().any(|line| line.about.is_none()), "user actions are logged");
    let unsorted = page.log.windows(2).find(|pair| pair[0].at > pair[1].at);
    assert!(unsorted.is_none(), "{unsorted:?}");
}
