//! Common mistakes for each kind, as pairs of commands that make and revert them.

use api::apps::v1::StatefulSet;
use api::core::v1::{Node, PersistentVolume, PersistentVolumeClaim, ResourceQuota};
use api::object::Key;
use api::selector::Selector;
use api::{Json, Kind as _, Object};
use diagnosis::commands::{quoted, within};
use i18n::t;
use protocol::{Action, UserAction};

use super::{destructive, nonexistent};
use crate::inspect::Source;

/// The maximum number of nodes cordoned to make one volume unreachable.
const NODES_MAX: usize = 20;
const IMAGE: &str = "/spec/template/spec/containers/0/image";

/// The command that makes a mistake, and the one that reverts it.
struct Commands {
    make: String,
    undo: String,
}

/// The object to break, with its JSON for lookups by JSON Pointer.
struct Target<'a> {
    object: &'a Object,
    json: Json,
}

/// Returns the mistakes that apply to an object.
pub fn of(object: &Object, source: &dyn Source) -> Vec<Action> {
    if object.meta().deletion_timestamp.is_some() {
        return Vec::new();
    }

    let target = Target::new(object);
    let mistakes = [of_workload(&target), of_config(&target, source), of_access(&target)].concat();
    mistakes.into_iter().flatten().collect()
}

/// Returns the action for a mistake, or `None` if it has no commands because it doesn't apply.
fn mistake(label: &str, effect: &str, commands: Option<Commands>) -> Option<Action> {
    let Commands { make, undo } = commands?;
    Some(destructive(label, UserAction::Run(make), effect, Some(UserAction::Run(undo))))
}

fn of_workload(target: &Target<'_>) -> Vec<Option<Action>> {
    let suspend = || target.set("/spec/suspend", Json::Bool(true));

    match target.object.info().kind {
        "StatefulSet" => vec![mistake(
            t!("object-action-bad-image"),
            t!("object-action-statefulset-bad-image-effect"),
            target
                .break_image()
                .and_then(|commands| with_pod_deletion(target.object.get()?, commands)),
        )],
        "DaemonSet" => vec![
            mistake(
                t!("object-action-bad-image"),
                t!("object-action-daemonset-bad-image-effect"),
                target.break_image(),
            ),
            mistake(
                t!("object-action-bad-node-selector"),
                t!("object-action-bad-node-selector-effect"),
                target.set("/spec/template/spec/nodeSelector", pair("nowhere", "true".into())),
            ),
        ],
        "Job" => vec![mistake(
            t!("object-action-suspend"),
            t!("object-action-suspend-job-effect"),
            target.at("/status/active").and_then(|_| suspend()),
        )],
        "CronJob" => vec![mistake(
            t!("object-action-suspend"),
            t!("object-action-suspend-cronjob-effect"),
            suspend(),
        )],
        "HorizontalPodAutoscaler" => vec![mistake(
            t!("object-action-bad-scale-target"),
            t!("object-action-bad-scale-target-effect"),
            target.misspell("/spec/scaleTargetRef/name"),
        )],
        _ => Vec::new(),
    }
}

fn of_config(target: &Target<'_>, source: &dyn Source) -> Vec<Option<Action>> {
    // The controller of the root certificate would revert a change immediately.
    let is_immutable = target.at("/immutable") == Some(&Json::Bool(true));
    if is_immutable || target.object.name() == "kube-root-ca.crt" {
        return Vec::new();
    }

    match (target.object.info().kind, target.text("/type")) {
        ("ConfigMap", _) | ("Secret", Some("Opaque")) => vec![mistake(
            t!("object-action-bad-key"),
            t!("object-action-bad-key-effect"),
            target.misspell_key(),
        )],
        ("Secret", Some("kubernetes.io/tls")) => {
            // The temporary key is `~`, escaped for a JSON Pointer. No Secret can have that key.
            let swap =
                target.rename(&[("tls.crt", "~0"), ("tls.key", "tls.crt"), ("~0", "tls.key")]);
            vec![mistake(
                t!("object-action-swap-tls"),
                t!("object-action-swap-tls-effect"),
                Some(Commands { make: swap.clone(), undo: swap }),
            )]
        }
        ("PersistentVolumeClaim", _) => vec![mistake(
            t!("object-action-cordon-volume-nodes"),
            t!("object-action-cordon-volume-nodes-effect"),
            target.object.get().and_then(|claim| cordon_volume_nodes(claim, source)),
        )],
        ("Namespace", _) => {
            let key = Key::new(target.object.name().clone(), "no-pods");
            let is_unused = source.object(ResourceQuota::INFO, &key).is_none();
            let quota = format!("quota no-pods -n {}", target.object.name());
            vec![mistake(
                t!("object-action-zero-quota"),
                t!("object-action-zero-quota-effect"),
                is_unused.then(|| Commands {
                    make: format!("kubectl create {quota} --hard=pods=0"),
                    undo: format!("kubectl delete {quota}"),
                }),
            )]
        }
        _ => Vec::new(),
    }
}

fn of_access(target: &Target<'_>) -> Vec<Option<Action>> {
    let clear = |rules| target.at(rules).and_then(|_| target.set(rules, Json::Array(Vec::new())));
    match target.object.info().kind {
        "Ingress" => vec![
            mistake(
                t!("object-action-bad-backend"),
                t!("object-action-bad-backend-effect"),
                target.misspell("/spec/rules/0/http/paths/0/backend/service/name"),
            ),
            mistake(
                t!("object-action-bad-ingress-class"),
                t!("object-action-bad-ingress-class-effect"),
                target.set("/spec/ingressClassName", "nonexistent".into()),
            ),
        ],
        "RoleBinding" | "ClusterRoleBinding" if !is_bootstrap_binding(target.object) => {
            vec![mistake(
                t!("object-action-bad-subject"),
                t!("object-action-bad-subject-effect"),
                target.misspell("/subjects/0/name"),
            )]
        }
        "NetworkPolicy" => vec![
            mistake(
                t!("object-action-no-ingress-rules"),
                t!("object-action-no-ingress-rules-effect"),
                clear("/spec/ingress"),
            ),
            mistake(
                t!("object-action-no-egress-rules"),
                t!("object-action-no-egress-rules-effect"),
                clear("/spec/egress"),
            ),
            mistake(
                t!("object-action-bad-pod-selector"),
                t!("object-action-bad-pod-selector-effect"),
                target.set("/spec/podSelector", pair("matchLabels", pair("nobody", "true".into()))),
            ),
        ],
        _ => Vec::new(),
    }
}

/// Returns whether a binding comes with the cluster. The API server restores those at startup, and the
/// undo may depend on them.
fn is_bootstrap_binding(binding: &Object) -> bool {
    binding.meta().labels.get("kubernetes.io/bootstrapping").is_some()
        || binding.name().starts_with("kubeadm:")
}

/// Extends the undo to delete the broken Pod, which a StatefulSet keeps waiting for even after its
/// template is fixed.
fn with_pod_deletion(set: &StatefulSet, commands: Commands) -> Option<Commands> {
    let first = set.spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start);
    let last = first.checked_add(set.spec.replicas.filter(|pods| *pods > 0)? - 1)?;
    let pod = format!("{}-{last}{}", set.metadata.name, within(&set.metadata.namespace));
    let undo =
        format!("{} && kubectl delete pod {pod} --ignore-not-found --wait=false", commands.undo);
    Some(Commands { undo, ..commands })
}

/// Returns commands that cordon and uncordon the schedulable nodes in the node affinity of a PVC's
/// volume.
fn cordon_volume_nodes(claim: &PersistentVolumeClaim, source: &dyn Source) -> Option<Commands> {
    let key = Key::new("", claim.spec.volume_name.clone());
    let volume = source.object(PersistentVolume::INFO, &key)?;
    let volume = Target::new(&volume);

    let term = volume.at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0")?;
    let label = term.get("key")?.as_str()?;
    let operator = term.get("operator")?.as_str()?.to_lowercase();
    let values: Vec<&str> = term.get("values")?.items().iter().filter_map(Json::as_str).collect();
    let selector = Selector::parse(&format!("{label} {operator} ({})", values.join(","))).ok()?;

    let nodes = source.select(Node::INFO, "", &selector);
    let schedulable =
        nodes.iter().filter_map(Object::get::<Node>).filter(|node| !node.spec.unschedulable);
    let names: Vec<&str> = schedulable.map(|node| node.metadata.name.as_str()).collect();
    if names.is_empty() || names.len() > NODES_MAX {
        return None;
    }

    let names = names.join(" ");
    Some(Commands {
        make: format!("kubectl cordon {names}"),
        undo: format!("kubectl uncordon {names}"),
    })
}

fn pair(name: &str, value: Json) -> Json {
    let mut json = Json::object();
    json.set(name, value);
    json
}

impl Target<'_> {
    fn new(object: &Object) -> Target<'_> {
        Target { object, json: object.to_json() }
    }

    fn at(&self, pointer: &str) -> Option<&Json> {
        pointer.split('/').skip(1).try_fold(&self.json, |value, step| match step.parse::<usize>() {
            Ok(at) => value.items().get(at),
            Err(_) => value.get(step),
        })
    }

    fn text(&self, pointer: &str) -> Option<&str> {
        self.at(pointer)?.as_str()
    }

    fn patch(&self, steps: &str) -> String {
        let kind = self.object.info().singular;
        let name = quoted(self.object.name());
        let namespace_flag = within(self.object.namespace());
        let steps = quoted(&format!("[{steps}]"));
        format!("kubectl patch {kind} {name}{namespace_flag} --type=json -p {steps}")
    }

    /// Returns commands that set and restore a field, or `None` if it already has the value.
    fn set(&self, pointer: &str, value: Json) -> Option<Commands> {
        let add = |value: &Json| format!(r#"{{"op":"add","path":"{pointer}","value":{value}}}"#);
        let undo = match self.at(pointer) {
            Some(current) if *current == value => return None,
            Some(current) => add(current),
            None => format!(r#"{{"op":"remove","path":"{pointer}"}}"#),
        };
        Some(Commands { make: self.patch(&add(&value)), undo: self.patch(&undo) })
    }

    /// Sets an image that doesn't exist, if that starts a rollout.
    fn break_image(&self) -> Option<Commands> {
        if self.text("/spec/updateStrategy/type") != Some("RollingUpdate") {
            return None;
        }
        self.set(IMAGE, Json::str(nonexistent(self.text(IMAGE)?)))
    }

    fn misspell(&self, pointer: &str) -> Option<Commands> {
        self.set(pointer, Json::str(format!("{}x", self.text(pointer)?)))
    }

    fn misspell_key(&self) -> Option<Commands> {
        let data = self.at("/data")?;
        let mut keys = data.fields().iter().map(|(key, _)| (key, format!("{key}x")));
        let (key, wrong) = keys.find(|(_, wrong)| data.get(wrong).is_none())?;
        Some(Commands { make: self.rename(&[(key, &wrong)]), undo: self.rename(&[(&wrong, key)]) })
    }

    /// Returns a command that moves values between keys, so that no Secret value appears in it.
    fn rename(&self, keys: &[(&str, &str)]) -> String {
        let step = |(from, to): &(&str, &str)| {
            format!(r#"{{"op":"move","from":"/data/{from}","path":"/data/{to}"}}"#)
        };
        self.patch(&keys.iter().map(step).collect::<Vec<_>>().join(","))
    }
}
