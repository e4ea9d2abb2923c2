//! Tests what sets the page's subject, and what the diagrams show for it.

use protocol::{Command, Start, Subject, Subscription, View};

use super::page::{Page, running};

const SHOP: &str = "
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {A: b}}
---
{apiVersion: v1, kind: Service, metadata: {name: zfront}, spec: {selector: {app: z}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: zshop}
spec:
  replicas: 2
  selector: {matchLabels: {app: z}}
  template:
    metadata: {labels: {app: z}}
    spec: {containers: [{name: a, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]}
";

/// Returns the default cluster with a second application, which no diagram would show by itself.
fn with_shop() -> Page {
    let mut page = running();
    page.finish(&format!("echo '{SHOP}' > shop.yaml; kubectl apply -f shop.yaml"));
    page.finish("kubectl rollout status deployment zshop");
    page.pass(2_000.0);
    page
}

/// Opens a diagram with the page's subject, and returns the object that it shows.
fn show(page: &mut Page, view: View, focus: Option<&str>) -> String {
    let subscription = Subscription::new(view, focus.map(Into::into));
    page.send(Command::Subscribe(vec![Subscription {
        subject: page.subject.clone(),
        ..subscription
    }]));
    page.pass(300.0);
    page.host.run().unwrap().views().shown(view).unwrap_or_default()
}

#[test]
fn a_command_sets_the_subject_if_it_names_or_changes_an_object() {
    let mut page = with_shop();
    for (line, key, is_request) in [
        ("kubectl describe svc zfront", "service/default/zfront", false),
        ("kubectl apply -f shop.yaml", "deployment/default/zshop", false),
        ("sed 's/A: b/A: c/' shop.yaml | kubectl apply -f -", "configmap/default/settings", false),
        ("kubectl cordon node-1", "node/node-1", false),
        ("kubectl exec deploy/web -- curl -s zfront", "service/default/zfront", true),
        ("curl http://nowhere.example", "", true),
        ("helm create blog; helm install blog ./blog", "deployment/default/blog", false),
        ("kubectl get pods", "", false),
        ("kubectl get pod misspelled", "", false),
        ("kubectl delete svc zfront --dry-run=client", "", false),
        ("kubectl config set-context --current --namespace=kube-system", "", false),
        ("kubectl get deploy coredns", "deployment/kube-system/coredns", false),
    ] {
        page.finish(line);
        let subject = std::mem::take(&mut page.subject);
        assert_eq!(
            (&*subject.key.unwrap_or_default(), subject.is_request),
            (key, is_request),
            "{line}"
        );
    }
}

#[test]
fn a_diagnosis_doesnt_show_where_a_manifest_has_put_its_objects() {
    let mut page = Page::open(Start::Share("#lesson/namespace/7".into()));
    page.finish("kubectl apply -f cart.yaml");
    assert_eq!((page.code, &page.subject.key), (Some(0), &None));

    page.finish("kubectl get deploy web -n shop-dev");
    assert_eq!(page.subject.key.as_deref(), Some("deployment/shop-dev/web"));
}

#[test]
fn a_lesson_with_one_step_hides_causes_only_as_an_incident_or_exam_task() {
    const LESSON: &str = "apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: one-map, title: One map}
cluster: {nodes: 1, provider: none, addons: []}
steps:
- name: first
  text: Create the ConfigMap a.
  checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
  hints: [{after: 5m, text: Use kubectl create.}]
  solution: [kubectl create configmap a]
";
    const MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: default}}";

    for (start, subject) in [
        (Start::File(LESSON.into()), Some("configmap/default/b")),
        (Start::Lesson("connection-refused".into()), None),
        (Start::Lesson("exam-deployment".into()), None),
    ] {
        let mut page = Page::open(start);
        page.until("the lesson", |page| page.lesson.is_some());
        page.pass(1_000.0);

        page.finish(&format!("echo '{MAP}' | kubectl apply -f -"));
        assert_eq!((page.code, page.subject.key.as_deref()), (Some(0), subject));
    }
}

#[test]
fn a_loop_sets_the_subject_only_once() {
    let mut page = running();
    page.run("while true; do kubectl get deploy web; sleep 1; done");
    page.pass(500.0);
    assert!(page.subject.key.take().is_some());

    page.pass(3_000.0);
    assert_eq!(page.subject, Subject::default());
}

#[test]
fn every_diagram_shows_the_nearest_relative() {
    let mut page = with_shop();
    for name in ["another", "more"] {
        page.finish(&format!("kubectl create ingress {name} --rule={name}.example/=web:80"));
    }
    page.finish("kubectl create ingress outer --rule=shop.example/=zfront:80");

    let relatives = [
        (View::Deployment, "deployment/default/zshop"),
        (View::Service, "service/default/zfront"),
        (View::ConfigMap, "configmap/default/settings"),
        (View::Ingress, "ingress/default/outer"),
    ];
    for (_, subject) in relatives {
        page.subject = Subject::object(Some(subject.into()));
        for (view, relative) in relatives {
            assert_eq!(show(&mut page, view, None), relative, "{subject}");
        }

        let pod = show(&mut page, View::Pod, None);
        assert!(pod.starts_with("pod/default/zshop-"), "{subject}: {pod}");
        assert_eq!(show(&mut page, View::PodTimeline, Some(&pod)), pod);
    }
}

#[test]
fn a_diagram_keeps_its_object_for_an_unrelated_subject() {
    let mut page = with_shop();
    let focus = Some("deployment/default/web");
    assert_eq!(show(&mut page, View::Deployment, focus), "deployment/default/zshop");

    page.finish("kubectl describe node node-1");
    assert_eq!(show(&mut page, View::Deployment, focus), "deployment/default/zshop");
}

#[test]
fn requests_to_another_service_never_replace_the_subject() {
    let mut page = with_shop();
    let has_service = |page: &mut Page| {
        show(page, View::RequestPath, None);
        page.items[&View::RequestPath].keys().any(|key| key.starts_with("service/default/zfront"))
    };
    page.finish(
        "kubectl run load --image=busybox -- sh -c 'while sleep 2; do wget -qO- web; done'",
    );
    page.pass(10_000.0);

    page.finish("kubectl get service zfront");
    assert!(has_service(&mut page));

    page.finish("kubectl exec deploy/web -- curl -s zfront");
    page.pass(70_000.0);
    assert!(has_service(&mut page));
}

#[test]
fn the_subject_is_never_folded_away() {
    let mut page = running();
    page.finish("for i in $(seq 10 39); do kubectl create deploy app$i --image=nginx; kubectl expose deploy app$i --port=80; done");
    page.finish("for i in $(seq 10 59); do kubectl create rolebinding app$i --clusterrole=view --user=u$i; done");
    page.pass(15_000.0);

    let mut folded = Vec::new();
    for (view, key) in [
        (View::Cluster, "service/default/app39"),
        (View::Application, "deployment/default/app39"),
        (View::Namespace, "deployment/default/app39"),
        (View::Namespace, "service/default/app39"),
        (View::NetworkPolicies, "deployment/default/app39"),
        (View::Rbac, "rolebinding/default/app59"),
    ] {
        let subject = Subject::object(Some(key.into()));
        let shown = [Subscription { subject, ..Subscription::new(view, None) }];
        let (_, board) =
            super::true_pictures::boards(page.host.run().unwrap().cluster(), &shown).remove(0);
        let scene = diagram::layout(view, &board, diagram::Size { w: 606.0, h: 352.0 });
        if !scene.items().any(|item| protocol::object_of(&item.key) == key) {
            folded.push((view, key));
        }
    }
    assert_eq!(folded, []);
}

/// Opens a diagram of the default namespace, and returns whether the worker sends an object.
fn is_sent(page: &mut Page, view: View, key: &str) -> bool {
    show(page, view, Some("namespace/default"));
    page.host.run().unwrap().views().drawn(view).any(|item| item.key == key)
}

#[test]
fn the_subject_is_sent_beyond_a_limit() {
    let mut page = running();
    for number in 10..52 {
        page.finish(&format!("kubectl expose deployment web --port=80 --name=s{number}"));
        page.finish(&format!("kubectl create configmap c{number}"));
    }

    for (view, key) in
        [(View::Cluster, "service/default/s51"), (View::Namespace, "configmap/default/c51")]
    {
        page.subject = Subject::default();
        assert!(!is_sent(&mut page, view, key), "{key}");
        page.subject = Subject::object(Some(key.into()));
        assert!(is_sent(&mut page, view, key), "{key}");
    }
}

#[test]
fn old_versions_of_a_config_map_give_way_to_other_ones() {
    let mut page = running();
    for name in ["code-a", "code-b", "code-c", "code-d", "code-e", "sale"] {
        page.finish(&format!("kubectl create configmap {name}"));
    }
    page.finish(&format!("echo '{}' | kubectl apply -f -", SHOP.replace("settings", "code-f")));
    page.pass(2_000.0);

    page.subject = Subject::default();
    assert!(is_sent(&mut page, View::Namespace, "configmap/default/sale"));
}

#[test]
fn the_matrix_ranks_the_peers_that_a_policy_allows_after_the_pods_that_it_selects() {
    let mut page = running();
    let policy = |name: &str, spec: &str| {
        format!(
            "echo '{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: {name}}}, \
             spec: {{{spec}}}}}' | kubectl apply -f -"
        )
    };
    page.finish("for name in api billing client db; do kubectl run $name --image=nginx; done");
    page.pass(20_000.0);
    page.finish(&policy("deny", "podSelector: {}"));
    page.finish(&policy(
        "allow",
        "podSelector: {matchLabels: {run: db}}, ingress: [{from: [{podSelector: {matchLabels: {run: client}}}]}]",
    ));
    page.pass(2_000.0);
    show(&mut page, View::NetworkPolicies, None);

    let items = page.host.run().unwrap().views().drawn(View::NetworkPolicies);
    let mut groups: Vec<_> = items.filter(|item| item.kind == protocol::Kind::Pod).collect();
    groups.sort_by_key(|group| -group.rank);
    assert_eq!([&*groups[0].label, &*groups[1].label], ["db", "client"]);
}
