//! Tells a misspelled name from that of a program, plugin or custom resource that Orrery lacks.

use base::words::edit_distance;

const PROGRAMS: &str = "kubectl kubeadm minikube docker helm";
/// `kubectl` is here because authors repeat it by mistake.
const KUBECTL_COMMANDS: &str = "kubectl get describe create apply delete edit expose scale rollout \
    logs exec label annotate config explain patch replace port-forward cluster-info version";

/// Returns whether an error is about a name that a real cluster would reject too.
pub(super) fn is_typo(error: &str) -> bool {
    let quoted_after = |prefix: &str| error.split_once(prefix)?.1.split('"').next();
    let is_in = |name: &str, list: &str| list.split(' ').any(|known| is_similar(name, known));

    if let Some((start, _)) = error.split_once(": command not found") {
        is_in(start.rsplit(' ').next().unwrap_or_default(), PROGRAMS)
    } else if let Some(name) = quoted_after("unknown command \"") {
        is_in(name, KUBECTL_COMMANDS)
    } else if let Some(name) = quoted_after("resource type \"") {
        api::KINDS
            .iter()
            .any(|info| is_similar(name, info.plural) || is_similar(name, info.singular))
    } else if let Some(name) = quoted_after("no matches for kind \"") {
        // This includes a removed version of a built-in kind.
        api::KINDS.iter().any(|info| is_similar(name, info.kind))
    } else {
        false
    }
}

/// Another first letter tends to be a different thing, such as Knative's `kservice`.
fn is_similar(name: &str, known: &str) -> bool {
    let name = name.to_lowercase();
    let known = known.to_lowercase();
    name.chars().next() == known.chars().next() && edit_distance(&name, &known) <= 1
}
