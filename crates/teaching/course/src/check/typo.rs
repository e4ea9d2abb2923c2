//! Tells a misspelled name from that of a program, plugin or custom resource that Orrery lacks.

use base::words::edit_distance;
use cluster::report::ErrorKind;

use crate::commands::{is_program, resembles_kubectl};
use crate::files::is_among;

const PROGRAMS: &str = "kubectl kubeadm minikube docker helm";
/// `kubectl` is here because authors repeat it by mistake.
const KUBECTL_COMMANDS: &str = "kubectl get describe create apply delete edit expose scale rollout \
    logs exec label annotate config explain patch replace port-forward cluster-info version";

const MINIKUBE_COMMANDS: &str = "addons dashboard service tunnel status profile delete start";
/// A longer word is data, such as Base64, and not the name of a program.
const PROGRAM_CHARS_MAX: usize = 40;

/// The subcommands that tools are known to have, whether or not Orrery simulates them.
const SUBCOMMANDS: [(&str, &str); 6] = [
    ("minikube addons", "configure disable enable images list open"),
    (
        "minikube",
        "addons cache completion config cp dashboard delete docker-env image ip kubectl license logs \
         mount node options pause podman-env profile service ssh ssh-host ssh-key start status stop \
         tunnel unpause update-check update-context version",
    ),
    ("kind", "build completion create delete export get load version"),
    ("k3d", "cluster completion config image kubeconfig node registry version"),
    ("docker", DOCKER_COMMANDS),
    ("podman", DOCKER_COMMANDS),
];
const DOCKER_COMMANDS: &str = "attach build builder buildx commit compose config container context cp \
    create diff events exec export history image images import info init inspect kill load login logout \
    logs machine manifest network node pause plugin pod port ps pull push rename restart rm rmi run save \
    scout search secret service stack start stats stop swarm system tag top unpause update version volume wait";
const KUBECTL_PLUGINS: &str = "argo cert-manager cnpg convert ctx krew neat ns tree who-can";
/// Custom resources of widely used add-ons, in the singular.
const ADD_ON_RESOURCES: &str = "application certificate clusterissuer destinationrule externalsecret \
    helmrelease issuer kservice ksvc rollout scaledobject sealedsecret servicemonitor virtualservice vpa";

/// Returns whether a command was refused for a word that isn't known to exist anywhere. That may be a
/// slip, a line of output or a rare tool.
pub(super) fn has_unknown_word(words: &[&str], error: &ErrorKind) -> bool {
    match error {
        ErrorKind::UnknownProgram(name) => !is_program(name),
        ErrorKind::UnknownCommand(name) => !is_among(name, KUBECTL_PLUGINS),
        ErrorKind::UnknownResourceType(name) => {
            !name.contains('.')
                && !is_among(name.to_lowercase().trim_end_matches('s'), ADD_ON_RESOURCES)
        }
        _ => SUBCOMMANDS.iter().any(|(tool, known)| {
            let mut rest = words.iter().copied();
            tool.split(' ').all(|word| rest.next() == Some(word))
                && rest.next().is_some_and(|word| !word.starts_with('-') && !is_among(word, known))
        }),
    }
}

/// Returns whether a command misspells a subcommand of minikube, whose error doesn't tell.
pub(super) fn misspells_subcommand(words: &[&str]) -> bool {
    let ["minikube", name, ..] = words else { return false };
    MINIKUBE_COMMANDS.split(' ').any(|known| known != *name && is_similar(name, known))
}

/// Returns whether an error is about a name that a real cluster would reject too.
pub(super) fn is_typo(error: &ErrorKind) -> bool {
    let is_in = |name: &str, list: &str| list.split(' ').any(|known| is_similar(name, known));

    match error {
        ErrorKind::UnknownProgram(name) => {
            is_in(name, PROGRAMS) || resembles_kubectl(name) || name.len() > PROGRAM_CHARS_MAX
        }
        ErrorKind::UnknownCommand(name) => is_in(name, KUBECTL_COMMANDS),
        ErrorKind::UnknownResourceType(name) => api::KINDS
            .iter()
            .any(|info| is_similar(name, info.plural) || is_similar(name, info.singular)),
        // This includes a removed version of a built-in kind.
        ErrorKind::UnknownKind { kind, .. } => {
            api::KINDS.iter().any(|info| is_similar(kind, info.kind))
        }
        _ => false,
    }
}

/// Returns whether an error is in the command itself, whatever the commands before it did.
pub(super) fn is_usage_error(error: &ErrorKind) -> bool {
    let is_known = |name: &str| {
        let name = name.to_lowercase();
        api::KINDS.iter().any(|info| name == info.plural || name == info.singular)
    };

    match error {
        ErrorKind::UnknownFlag(_) => true,
        // An earlier command may have failed to install a kind that is spelled correctly.
        ErrorKind::UnknownKind { .. } => false,
        ErrorKind::UnknownResourceType(name) => !is_known(name) && is_typo(error),
        _ => is_typo(error),
    }
}

/// Another first letter tends to be a different thing, such as Knative's `kservice`.
fn is_similar(name: &str, known: &str) -> bool {
    let name = name.to_lowercase();
    let known = known.to_lowercase();
    name.chars().next() == known.chars().next() && edit_distance(&name, &known) <= 1
}
