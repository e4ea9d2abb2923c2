//! Common mistakes for each kind, as pairs of commands that make and revert them.

use api::apps::v1::StatefulSet;
use api::core::v1::{Node, PersistentVolume, PersistentVolumeClaim, ResourceQuota};
use api::object::Key;
use api::selector::Selector;
use api::{Json, Kind as _, Object};
use i18n::t;
use protocol::{Action, UserAction};

use super::{destructive, nonexistent};
use crate::inspect::Source;
use diagnosis::commands::{quoted, within};

/// The maximum number of nodes cordoned to make one volume unreachable.
const NODES_MAX: usize = 20;
const IMAGE: &str = "/spec/template/spec/containers/0/image";

/// The command that makes a mistake and the one that reverts it. `None` if it does not apply to the
/// object.
type Commands = Option<(String, String)>;
/// A mistake's label, expected effect and commands.
type Mistake = (&'static str, &'static str, Commands);

/// The object to break, with its JSON for lookups by JSON Pointer.
struct Target<'a>(&'a Object, Json);

/// Returns the mistakes that apply to an object.
pub fn of(object: &Object, source: &dyn Source) -> Vec<Action> {
    let target = Target(object, object.to_json());
    let all = of_workload(&target)
        .into_iter()
        .chain(of_config(&target, source))
        .chain(of_access(&target));
    let action = |(label, expect, lines): Mistake| {
        lines.map(|(deed, undo)| {
            destructive(label, UserAction::Run(deed), expect, Some(UserAction::Run(undo)))
        })
    };
    all.filter(|_| object.meta().deletion_timestamp.is_none()).filter_map(action).collect()
}

fn of_workload(target: &Target<'_>) -> Vec<Mistake> {
    let is_rolling = target.text("/spec/updateStrategy/type") == Some("RollingUpdate");
    let image =
        || target.set(IMAGE, Json::str(nonexistent(target.text(IMAGE).filter(|_| is_rolling)?)));
    let suspend = || target.set("/spec/suspend", Json::Bool(true));

    match target.0.info().kind {
        "StatefulSet" => vec![(
            t!("object-action-bad-image"),
            t!("object-action-statefulset-bad-image-effect"),
            image().and_then(|lines| with_pod_deletion(target.0.get()?, lines)),
        )],
        "DaemonSet" => vec![
            (
                t!("object-action-bad-image"),
                t!("object-action-daemonset-bad-image-effect"),
                image(),
            ),
            (
                t!("object-action-bad-node-selector"),
                t!("object-action-bad-node-selector-effect"),
                target.set("/spec/template/spec/nodeSelector", pair("nowhere", "true".into())),
            ),
        ],
        "Job" => vec![(
            t!("object-action-suspend"),
            t!("object-action-suspend-job-effect"),
            target.at("/status/active").and_then(|_| suspend()),
        )],
        "CronJob" => vec![(
            t!("object-action-suspend"),
            t!("object-action-suspend-cronjob-effect"),
            suspend(),
        )],
        "HorizontalPodAutoscaler" => vec![(
            t!("object-action-bad-scale-target"),
            t!("object-action-bad-scale-target-effect"),
            target.misspell("/spec/scaleTargetRef/name"),
        )],
        _ => Vec::new(),
    }
}

fn of_config(target: &Target<'_>, source: &dyn Source) -> Vec<Mistake> {
    match (target.0.info().kind, target.text("/type")) {
        _ if target.at("/immutable") == Some(&Json::Bool(true)) => Vec::new(),
        // Its controller would revert the change immediately.
        _ if target.0.name() == "kube-root-ca.crt" => Vec::new(),
        ("ConfigMap", _) | ("Secret", Some("Opaque")) => vec![(
            t!("object-action-bad-key"),
            t!("object-action-bad-key-effect"),
            target.misspell_key(),
        )],
        ("Secret", Some("kubernetes.io/tls")) => {
            let swap =
                target.rename(&[("tls.crt", "~0"), ("tls.key", "tls.crt"), ("~0", "tls.key")]);
            vec![(
                t!("object-action-swap-tls"),
                t!("object-action-swap-tls-effect"),
                Some((swap.clone(), swap)),
            )]
        }
        ("PersistentVolumeClaim", _) => vec![(
            t!("object-action-cordon-volume-nodes"),
            t!("object-action-cordon-volume-nodes-effect"),
            target.0.get().and_then(|claim| cordon_volume_nodes(claim, source)),
        )],
        ("Namespace", _) => {
            let key = Key::new(target.0.name().clone(), "no-pods");
            let is_unused = source.object(ResourceQuota::INFO, &key).is_none();
            let quota = format!("quota no-pods -n {}", target.0.name());
            vec![(
                t!("object-action-zero-quota"),
                t!("object-action-zero-quota-effect"),
                is_unused.then(|| {
                    (
                        format!("kubectl create {quota} --hard=pods=0"),
                        format!("kubectl delete {quota}"),
                    )
                }),
            )]
        }
        _ => Vec::new(),
    }
}

fn of_access(target: &Target<'_>) -> Vec<Mistake> {
    let clear = |rules| target.at(rules).and_then(|_| target.set(rules, Json::Array(Vec::new())));
    match target.0.info().kind {
        "Ingress" => vec![
            (
                t!("object-action-bad-backend"),
                t!("object-action-bad-backend-effect"),
                target.misspell("/spec/rules/0/http/paths/0/backend/service/name"),
            ),
            (
                t!("object-action-bad-ingress-class"),
                t!("object-action-bad-ingress-class-effect"),
                target.set("/spec/ingressClassName", "nonexistent".into()),
            ),
        ],
        "RoleBinding" | "ClusterRoleBinding" => vec![(
            t!("object-action-bad-subject"),
            t!("object-action-bad-subject-effect"),
            // Skip bootstrap bindings: the API server restores them at startup, and the undo may
            // depend on them.
            target.misspell("/subjects/0/name").filter(|_| {
                target.0.meta().labels.get("kubernetes.io/bootstrapping").is_none()
                    && !target.0.name().starts_with("kubeadm:")
            }),
        )],
        "NetworkPolicy" => vec![
            (
                t!("object-action-no-ingress-rules"),
                t!("object-action-no-ingress-rules-effect"),
                clear("/spec/ingress"),
            ),
            (
                t!("object-action-no-egress-rules"),
                t!("object-action-no-egress-rules-effect"),
                clear("/spec/egress"),
            ),
            (
                t!("object-action-bad-pod-selector"),
                t!("object-action-bad-pod-selector-effect"),
                target.set("/spec/podSelector", pair("matchLabels", pair("nobody", "true".into()))),
            ),
        ],
        _ => Vec::new(),
    }
}

/// Extends the undo to delete the broken Pod, which a StatefulSet keeps waiting for even after its
/// template is fixed.
fn with_pod_deletion(set: &StatefulSet, (deed, undo): (String, String)) -> Commands {
    let first = set.spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start);
    let last = first.checked_add(set.spec.replicas.filter(|pods| *pods > 0)? - 1)?;
    let pod = format!("{}-{last}{}", set.metadata.name, within(&set.metadata.namespace));
    Some((deed, format!("{undo} && kubectl delete pod {pod} --ignore-not-found --wait=false")))
}

/// Returns commands that cordon and uncordon the schedulable nodes in the node affinity of a PVC's
/// volume.
fn cordon_volume_nodes(claim: &PersistentVolumeClaim, source: &dyn Source) -> Commands {
    let key = Key::new("", claim.spec.volume_name.clone());
    let volume = source.object(PersistentVolume::INFO, &key)?;
    let volume = Target(&volume, volume.to_json());
    let tie = volume.at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0")?;
    let values: Vec<&str> = tie.get("values")?.items().iter().filter_map(Json::as_str).collect();
    let (label, how) = (tie.get("key")?.as_str()?, tie.get("operator")?.as_str()?.to_lowercase());
    let selector = Selector::parse(&format!("{label} {how} ({})", values.join(","))).ok()?;
    let nodes = source.select(Node::INFO, "", &selector);
    let open = nodes.iter().filter_map(Object::get::<Node>).filter(|node| !node.spec.unschedulable);
    let names: Vec<&str> = open.map(|node| node.metadata.name.as_str()).collect();
    let names = (1..=NODES_MAX).contains(&names.len()).then(|| names.join(" "))?;
    Some((format!("kubectl cordon {names}"), format!("kubectl uncordon {names}")))
}

fn pair(name: &str, value: Json) -> Json {
    let mut json = Json::object();
    json.set(name, value);
    json
}

impl Target<'_> {
    fn at(&self, pointer: &str) -> Option<&Json> {
        pointer.split('/').skip(1).try_fold(&self.1, |value, step| match step.parse::<usize>() {
            Ok(at) => value.items().get(at),
            Err(_) => value.get(step),
        })
    }

    fn text(&self, pointer: &str) -> Option<&str> {
        self.at(pointer)?.as_str()
    }

    fn patch(&self, steps: &str) -> String {
        let (kind, on) = (self.0.info().singular, within(self.0.namespace()));
        let (name, steps) = (quoted(self.0.name()), quoted(&format!("[{steps}]")));
        format!("kubectl patch {kind} {name}{on} --type=json -p {steps}")
    }

    /// Returns commands that set and restore a field, or `None` if it already has the value.
    fn set(&self, pointer: &str, value: Json) -> Commands {
        let add = |value: &Json| format!(r#"{{"op":"add","path":"{pointer}","value":{value}}}"#);
        let was = self.at(pointer);
        let undo = was.map_or_else(|| format!(r#"{{"op":"remove","path":"{pointer}"}}"#), add);
        (was != Some(&value)).then(|| (self.patch(&add(&value)), self.patch(&undo)))
    }

    fn misspell(&self, pointer: &str) -> Commands {
        self.set(pointer, Json::str(format!("{}x", self.text(pointer)?)))
    }

    fn misspell_key(&self) -> Commands {
        let data = self.at("/data")?;
        let mut keys = data.fields().iter().map(|(key, _)| (key, format!("{key}x")));
        let (key, wrong) = keys.find(|(_, wrong)| data.get(wrong).is_none())?;
        Some((self.rename(&[(key, &wrong)]), self.rename(&[(&wrong, key)])))
    }

    /// Returns a command that moves values between keys, so that no Secret value appears in it.
    fn rename(&self, keys: &[(&str, &str)]) -> String {
        let step = |(from, to): &(&str, &str)| {
            format!(r#"{{"op":"move","from":"/data/{from}","path":"/data/{to}"}}"#)
        };
        self.patch(&keys.iter().map(step).collect::<Vec<_>>().join(","))
    }
}
