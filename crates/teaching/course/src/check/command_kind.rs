//! Tells from a command's words what kind it is: one that starts a cluster, installs a tool or needs a
//! cloud account.

use crate::commands;
use crate::files::is_among;

pub(crate) const NETWORK_CLIENTS: &str = "curl wget nc nslookup dig ping telnet http";
/// Programs of the student's desktop, which show something and change nothing.
const DESKTOP_PROGRAMS: &str =
    "open xdg-open start explorer firefox chrome pbcopy xclip clear history man tree bat k9s su";
const PACKAGE_MANAGERS: &str = "apt apt-get apt-key yum dnf brew snap choco winget scoop asdf";
const INSTALLING_PROGRAMS: &str = "curl wget chmod mv cp install tar rm sha256sum";
/// Tools that a course tells the student to install, and that the terminal has already.
const BUILT_IN_TOOLS: &str =
    "kubectl helm get-helm-3 minikube kind k3d kustomize kubectx docker jq";
const CLOUD_TOOLS: &str = "aws eksctl gcloud gsutil az doctl ibmcloud oci linode-cli kops";

/// Returns whether a command creates or starts a local cluster.
pub(super) fn starts_cluster(command: &str) -> bool {
    matches!(
        commands::words(command)[..],
        ["minikube", "start", ..]
            | ["kind", "create", "cluster", ..]
            | ["k3d", "cluster", "create", ..]
    )
}

/// Returns whether a command needs a cloud account for more than the cluster's kubeconfig.
pub(crate) fn needs_cloud(command: &str) -> bool {
    let words = commands::words(command);
    matches!(words[..], [program, _, ..] if is_among(program, CLOUD_TOOLS))
        && !has_word(&words, "get-credentials update-kubeconfig")
}

/// Returns whether a student can skip a command, such as one that installs kubectl.
pub(crate) fn is_dispensable(words: &[&str]) -> bool {
    let program = words.first().copied().unwrap_or_default();
    let names_tool = |word: &&str| {
        let is_tool = |part: &str| {
            is_among(part, BUILT_IN_TOOLS)
                || is_among(part.split('-').next().unwrap_or(part), "helm minikube")
        };
        !word.contains(".yaml") && word.split(['/', '.', '_', '"']).any(is_tool)
    };

    // A program that is really missing shows when a command uses it.
    is_among(program, DESKTOP_PROGRAMS)
        || is_among(program, PACKAGE_MANAGERS)
        || is_among(program, "-i -s ./get_helm.sh complete")
        || is_among(program, INSTALLING_PROGRAMS)
            && !has_word(words, "apply create")
            && words.iter().any(names_tool)
        || words
            .iter()
            .any(|word| ["shrc", "_profile", "/etc/hosts"].iter().any(|it| word.ends_with(it)))
}

/// Returns whether a command has one of the words in a space-separated list.
pub(crate) fn has_word(words: &[&str], list: &str) -> bool {
    words.iter().any(|word| is_among(word, list))
}
