//! Checks the rule that a diagram's summary is the problem of whatever it shows, and what the overview
//! diagrams say while there is none.

use base::Duration;
use protocol::{Command, Fault, Subscription, View};
use viewmodel::Views;

use super::problems::{apply, open};
use super::{Page, fits};
use crate::observe::feed::{ClusterFacts, Feed};

fn running() -> Page {
    let mut page = open("");
    page.until(Duration::secs(20));
    page
}

#[track_caller]
fn check(page: &mut Page, view: View, focus: &str, want: &str) {
    page.show(view, focus);
    let text = &page.answer().text;
    assert!(fits(text, want), "{view:?} says {text:?}, not {want:?}");
}

#[test]
fn every_diagram_that_draws_a_failing_pod_has_its_cause_and_a_fix() {
    let mut page = running();
    page.change("kubectl set image deployment/web web=ngnix:1.27", 20);

    for view in [View::Deployment, View::Service, View::Labels, View::Namespace, View::AllNodes] {
        let want = "A Pod of Deployment web can't pull its image: ImagePullBackOff.";
        check(&mut page, view, "deployment/default/web", want);
        assert_eq!(page.answer().why, page.problems.problems[0].cause);
        assert!(page.answer().help.iter().any(|fix| fix.line.contains("web=nginx")), "{view:?}");
    }
    check(&mut page, View::Namespace, "namespace/kube-public", "The namespace kube-public has…");
}

#[test]
fn the_subjects_own_problem_comes_first_even_if_the_list_has_no_room_for_it() {
    let mut page = running();
    page.change("for n in $(seq 10 69); do kubectl run p$n --image=ngnix:$n; done", 30);
    assert!(page.problems.problems.iter().all(|problem| problem.object != "Pod p69"));

    check(&mut page, View::Pod, "pod/default/p69", "Pod p69 can't pull its image…");
    assert!(page.answer().why.contains("ngnix:69"), "{}", page.answer().why);
}

#[test]
fn no_diagram_gives_away_a_problem_that_a_lesson_withholds() {
    // A lesson withholds only the faults that it has planted itself.
    let mut page = open(
        "{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: wbe}, ports: [{port: 80}]}}",
    );
    page.until(Duration::secs(30));
    let mut cluster = page.host.run().unwrap().cluster().clone();
    let (mut feed, mut views) = (Feed::open(&mut cluster), Views::default());
    let shown = [View::Cluster, View::Application, View::Namespace];
    views.subscribe(&shown.map(|view| Subscription::new(view, None)));
    feed.drain(&mut cluster, &mut views, &mut Default::default());

    let mut count_mentions = |withheld: &[String]| {
        views.withhold_problems(withheld);
        let answers = views.frame(&ClusterFacts { feed: &feed, cluster: &cluster }).0.into_iter();
        let answers = answers.filter_map(|frame| frame.answer);
        answers.filter(|it| it.text.contains("Service shop") || it.why.contains("wbe")).count()
    };
    assert_eq!(count_mentions(&["service/default/shop".into()]), 0);
    assert_eq!(count_mentions(&[]), shown.len());
}

#[test]
fn a_node_that_is_off_or_cordoned_offers_no_capacity() {
    let mut page = running();
    page.change("kubectl cordon node-1", 2);
    check(&mut page, View::NodeResources, "node/node-1", "node-1 is cordoned…");

    page.send(Command::Fault(Fault::NodeOff("node/node-1".into())));
    check(&mut page, View::NodeResources, "node/node-1", "node-1 has no power…");
    check(&mut page, View::Deployment, "deployment/default/web", "node-1 has no power…");
}

#[test]
fn half_a_rollout_is_not_the_desired_state() {
    let mut page = running();
    page.change("kubectl set env deploy/web A=1; kubectl rollout pause deploy/web", 30);
    let want = "Deployment web is paused with 3 Pods (2 desired): 1 up to date, 3 available.";
    assert_eq!(page.answer().text, want);
}

#[test]
fn a_stuck_pod_does_not_make_its_workload_stuck() {
    let mut page = running();
    let finalizer = r#"kubectl patch $pod -p '{"metadata":{"finalizers":["example.com/hold"]}}'"#;
    let pod = "pod=$(kubectl get pods -o name | head -n 1)";
    page.change(&format!("{pod}; {finalizer}; kubectl delete $pod --wait=false"), 40);
    assert_eq!(page.answer().text, "A Pod of Deployment web is stuck in Terminating.");
}

#[test]
fn the_map_and_the_namespace_count_unready_pods_alike() {
    let mut page = running();
    let slow =
        r#"{"spec":{"initContainers":[{"name":"i","image":"busybox","command":["sleep","99"]}]}}"#;
    page.change(&format!("kubectl run slow --image=nginx --overrides='{slow}'"), 10);

    let namespace = "namespace/default";
    check(&mut page, View::Namespace, namespace, "2 of 3 Pods in the namespace default are ready.");
    check(&mut page, View::Application, namespace, "2 workloads · 2 of 3 Pods ready");
}

#[test]
fn the_map_counts_the_pods_that_no_controller_has_created() {
    let mut page = running();
    page.send(Command::Fault(Fault::Unplug("part/kube-controller-manager".into())));
    let namespace = "namespace/default";

    page.change("kubectl create deployment new --image=nginx --replicas=3", 2);
    check(&mut page, View::Application, namespace, "2 workloads · 2 of 5 Pods ready");

    page.change("kubectl create job once --image=busybox", 2);
    check(&mut page, View::Application, namespace, "3 workloads · 2 of 6 Pods ready");

    let template = "{metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}";
    let spec = format!("{{selector: {{matchLabels: {{a: b}}}}, template: {template}}}");
    let set =
        format!("{{apiVersion: apps/v1, kind: DaemonSet, metadata: {{name: d}}, spec: {spec}}}");
    page.change(&apply(&set), 2);
    check(&mut page, View::Application, namespace, "4 workloads · 2 of 8 Pods ready");
}

#[test]
fn an_empty_diagram_names_the_missing_object_of_its_kind() {
    let pod = |spec: &str| {
        apply(&format!("{{apiVersion: v1, kind: Pod, metadata: {{name: p}}, spec: {spec}}}"))
    };
    let variables =
        pod("{containers: [{name: c, image: nginx, envFrom: [{secretRef: {name: db}}]}]}");
    let volume =
        pod("{containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], \
        volumes: [{name: v, configMap: {name: db}}]}");
    let deleted = "kubectl create secret generic db --from-literal=A=b && \
        kubectl set env deployment/web --from=secret/db && sleep 20 && kubectl delete secret db";
    let autoscaler = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h}, \
        spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}";

    for (line, view, want) in [
        (variables, View::Secret, "Pod p needs Secret db"),
        (volume, View::ConfigMap, "Pod p needs ConfigMap db"),
        (deleted.into(), View::Secret, "Deployment web needs Secret db"),
        (apply(autoscaler), View::StatefulSet, "HorizontalPodAutoscaler h needs StatefulSet db"),
    ] {
        let mut page = running();
        page.change(&line, 30);

        check(&mut page, view, "node/node-1", &format!("{want}, which doesn't exist."));
        assert!(page.board.is_empty(), "{view:?}");
        check(&mut page, View::CronJob, "node/node-1", "");
    }
}
