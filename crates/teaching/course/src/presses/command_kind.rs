//! Tells from a command's words whether it belongs in a lecture: whether it uses the cluster, installs a
//! tool or needs a cloud account.

use cluster::Invocation;

use crate::commands::{self, has_word};
use crate::files::is_among;

/// Programs that work with the cluster or its images.
const CLUSTER_TOOLS: &str =
    "kubectl helm kustomize kubens minikube kind k3d docker podman crictl etcdctl ssh watch";
/// Programs whose effect a later slide may need.
const PREPARATIONS: &str = "cd mkdir cp mv sed export alias source openssl tee";
const NETWORK_CLIENTS: &str = "curl wget nc nslookup dig ping telnet http";
/// Programs of the student's desktop, which show something and change nothing.
const DESKTOP_PROGRAMS: &str =
    "open xdg-open start explorer firefox chrome pbcopy xclip clear history man tree bat k9s su";
const PACKAGE_MANAGERS: &str = "apt apt-get apt-key yum dnf brew snap choco winget scoop asdf";
const INSTALLING_PROGRAMS: &str = "curl wget chmod mv cp install tar rm sha256sum";
/// Tools that a course tells the student to install, and that the terminal has already.
const BUILT_IN_TOOLS: &str =
    "kubectl helm get-helm-3 minikube kind k3d kustomize kubectx docker jq";
const CLOUD_TOOLS: &str = "aws eksctl gcloud gsutil az doctl ibmcloud oci linode-cli kops";

/// Returns whether a command sets up a computer, or needs a cloud account.
pub(super) fn is_installation(command: &str) -> bool {
    let words = commands::words(command);
    match words[..] {
        ["kubectl" | "k", ..] => false,
        ["git", "clone", ..] => true,
        _ => is_dispensable(&words) || needs_cloud(command),
    }
}

/// Returns whether a command uses the cluster, or prepares a variable or a file for one that does.
pub(super) fn concerns_cluster(command: &str) -> bool {
    let words = commands::words(command);
    let is_concerned = |call: &Invocation| {
        let lists = [CLUSTER_TOOLS, NETWORK_CLIENTS, PREPARATIONS];
        lists.iter().any(|list| is_among(&call.program, list))
    };

    let is_assignment = words.is_empty();
    is_assignment
        || command.starts_with("./")
        || command.contains("<<")
        || has_word(&words, "> >>")
        || commands::invocations(command).iter().any(is_concerned)
}

/// Returns whether a command needs a cloud account for more than the cluster's kubeconfig.
fn needs_cloud(command: &str) -> bool {
    let words = commands::words(command);
    matches!(words[..], [program, _, ..] if is_among(program, CLOUD_TOOLS))
        && !has_word(&words, "get-credentials update-kubeconfig")
}

/// Returns whether a lecturer can skip a command, such as one that installs kubectl.
fn is_dispensable(words: &[&str]) -> bool {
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
