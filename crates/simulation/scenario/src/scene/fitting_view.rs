//! Chooses the diagram for a stage of a live scene, from what its commands have done.

use api::wire::Trigger;
use base::Instant;
use cluster::invocation::kind_named;
use cluster::{Cluster, Invocation};
use protocol::View;

use crate::file::ViewSpec;
use crate::session::display::own_diagram;
use crate::session::mentions::{Mention, in_kubectl};

/// The kinds whose diagram has something to draw as soon as one object exists. Of a manifest's
/// objects, the kind that comes first is shown.
const DRAWN_KINDS: [&str; 18] = [
    "deployment",
    "statefulset",
    "daemonset",
    "cronjob",
    "job",
    "pod",
    "ingress",
    "service",
    "horizontalpodautoscaler",
    "networkpolicy",
    "persistentvolumeclaim",
    "persistentvolume",
    "rolebinding",
    "clusterrolebinding",
    "resourcequota",
    "configmap",
    "secret",
    "namespace",
];
/// How many of the latest writes are searched for a command's objects.
const WRITES_MAX: usize = 2_000;

/// Returns the diagram of the object that the latest input after `start` is about.
///
/// If no input is about the cluster, as with `export` or `curl`, the `previous` diagram stays. The
/// Cluster diagram stands in for an object that doesn't exist, because it's never empty.
pub(super) fn fitting_view(
    cluster: &Cluster,
    start: Instant,
    previous: Option<&ViewSpec>,
) -> ViewSpec {
    let log = cluster.log();
    let earlier_count = log.partition_point(|entry| entry.at <= start);
    let mut numbers = (earlier_count as u32 + 1..=log.len() as u32).rev();

    let objects = numbers.find_map(|number| objects_of(cluster, number)).unwrap_or_else(|| {
        Vec::from_iter(previous.and_then(|view| Mention::from_key(view.focus.as_deref()?)))
    });
    let rank = |object: &Mention| DRAWN_KINDS.iter().position(|kind| *kind == object.kind);
    let drawn = objects.iter().filter(|object| rank(object).is_some() && exists(cluster, object));

    match drawn.min_by_key(|object| rank(object)).and_then(own_diagram) {
        Some(diagram) => ViewSpec {
            diagram: diagram.view.row().name.into(),
            focus: diagram.focus.map(Into::into),
        },
        None => ViewSpec { diagram: View::Cluster.row().name.into(), focus: None },
    }
}

/// Returns the objects that the log entry with this number has named, listed or written, or `None`
/// if it hasn't used the API.
fn objects_of(cluster: &Cluster, number: u32) -> Option<Vec<Mention>> {
    let commands: Vec<&Invocation> = cluster.invocations().of_command(number).collect();
    let (_, context_namespace) = cluster.terminal_context();
    let kubectl_commands = commands.iter().filter(|command| command.is_kubectl());
    let named = kubectl_commands.rev().find_map(|command| in_kubectl(command, &context_namespace));

    let objects = match named {
        Some(object) if !object.name.is_empty() => vec![object],
        // The Cluster diagram has all Pods.
        Some(list) if list.kind == "pod" => Vec::new(),
        Some(list) => {
            let mut objects = written(cluster, |_| true);
            objects.retain(|object| object.kind == list.kind && object.namespace == list.namespace);
            objects
        }
        None => written(cluster, |writer| writer == number),
    };
    let has_used_api = !objects.is_empty() || commands.iter().any(|it| it.is_api_client());
    has_used_api.then_some(objects)
}

/// Returns the objects that some log entries have written, the latest first.
fn written(cluster: &Cluster, has_number: impl Fn(u32) -> bool) -> Vec<Mention> {
    let mut objects = Vec::new();
    for write in cluster.server().writes().take(WRITES_MAX) {
        let is_helm_record = write.key.name.starts_with("sh.helm.release.");
        if let Trigger::Command(number) = write.cause.trigger
            && has_number(number)
            && !is_helm_record
        {
            objects.push(Mention::new(write.kind.kind, &write.key.namespace, &write.key.name));
        }
    }
    objects
}

fn exists(cluster: &Cluster, object: &Mention) -> bool {
    kind_named(&object.kind)
        .is_some_and(|kind| cluster.server().get(kind, &object.namespace, &object.name).is_some())
}

#[cfg(test)]
mod tests {
    use api::Json;

    use crate::Scene;

    const WEB: &str = "kubectl create deployment web --image=nginx";

    /// Checks the diagram and the focus of the last of these stages.
    #[track_caller]
    fn check(commands: &[&str], expected: &str) {
        let steps = commands.iter().map(|command| format!("{{run: {}}}", Json::from(*command)));
        let file = format!(
            "{{apiVersion: orrery.dev/v1, kind: Scenario, metadata: {{name: a}}, \
             cluster: {{nodes: 1, addons: []}}, scene: {{live: true, steps: [{}]}}}}",
            Vec::from_iter(steps).join(", ")
        );

        let scene = Scene::parse(&file).unwrap().timed().unwrap();
        let view = scene.view_of(commands.len() - 1).unwrap();
        let shown = format!("{} {}", view.diagram, view.focus.as_deref().unwrap_or_default());
        assert_eq!(shown.trim_end(), expected);
    }

    #[test]
    fn nodes_and_pods_are_listed_beside_the_cluster() {
        check(&[WEB, "kubectl get nodes -o wide"], "cluster");
        check(&[WEB, "kubectl get pods"], "cluster");
    }

    #[test]
    fn a_named_object_gets_its_diagram() {
        check(&[WEB, "kubectl expose deployment web --port=80"], "service service/default/web");
    }

    #[test]
    fn a_list_shows_the_latest_object_of_its_kind() {
        let commands = [WEB, "kubectl create configmap a", "kubectl get deploy"];
        check(&commands, "deployment deployment/default/web");
    }

    #[test]
    fn a_manifest_shows_its_workload() {
        let apply = format!(
            "(kubectl create configmap a --dry-run=client -o yaml; echo ---; \
             {WEB} --dry-run=client -o yaml) | kubectl apply -f -"
        );
        check(&[&apply], "deployment deployment/default/web");
    }

    #[test]
    fn another_program_keeps_the_diagram() {
        check(&[WEB, "export A=b"], "deployment deployment/default/web");
    }

    #[test]
    fn a_missing_object_gets_no_empty_diagram() {
        check(&["kubectl get services"], "cluster");
        check(&["kubectl scale deployment web --replicas=2"], "cluster");
        check(&[WEB, "kubectl delete deployment web"], "cluster");
        check(&[WEB, "kind create cluster"], "cluster");
    }
}
