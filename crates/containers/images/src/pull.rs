//! Decides whether a registry serves an image, with containerd's error if it doesn't.

use api::evidence::PullError;

use crate::address::is_loopback;
use crate::names;
use crate::reference::Reference;
use crate::tags::Tags;

/// What is known about the repository of an image.
#[derive(Clone, Copy, Debug)]
pub enum Repository<'a> {
    /// Nothing. Its name decides.
    Unknown,
    /// It matches the catalog entry with this name, possibly as a mirror.
    BuiltIn(&'a str, &'a Tags),
    /// The user builds its images.
    Own {
        /// Whether the tag or digest was pushed.
        has_tag: bool,
        /// Whether a pull needs credentials.
        is_private: bool,
    },
    /// A scenario describes it.
    Described {
        /// The tags that exist.
        tags: &'a Tags,
        /// Whether a pull needs credentials.
        is_private: bool,
    },
}

/// Returns the error and containerd's message if the image can't be pulled.
///
/// `text` is the reference as written. `secrets` says whether the Pod has credentials for the
/// registry, and is `None` if it has no `imagePullSecrets`.
pub fn refusal(
    text: &str,
    reference: &Reference,
    repository: Repository<'_>,
    secrets: Option<bool>,
) -> Option<(PullError, String)> {
    let short = reference.short();
    let is_hub = reference.registry == "docker.io";
    let is_official = is_hub && !short.contains('/');
    let sounds_missing = || names::list("missing").any(|part| text.contains(part));
    let is_missing = || sounds_missing() || is_unpublished_component(reference);
    let is_not_in_library = || is_official && !names::has("official", short);

    let (is_denied, has_tag) = match repository {
        Repository::Own { has_tag, is_private } => (is_private && secrets != Some(true), has_tag),
        Repository::Described { tags, is_private } => {
            (is_private && secrets != Some(true), tags.has(&reference.tag))
        }
        Repository::BuiltIn(name, tags) => {
            // A mirror may have additional tags.
            let is_canonical = is_hub && short == name || name.contains('/');
            (is_not_in_library(), !is_missing() && (!is_canonical || tags.has(&reference.tag)))
        }
        Repository::Unknown => {
            // The image is assumed to be private if the Pod lists a pull secret or its name has the
            // word "private". `privatebin` is a public image.
            let sounds_private = short.split(['/', '-', '_', '.']).any(|word| word == "private");
            let is_locked = !is_official && !secrets.unwrap_or(!sounds_private);
            (is_locked || is_not_in_library() || is_hub && sounds_missing(), !is_missing())
        }
    };

    match (is_denied, has_tag) {
        (true, _) => Some((PullError::Denied, denial(reference))),
        (false, true) => None,
        (false, false) => {
            let (failure, full) = (failure(reference), reference.full());
            let message = format!("rpc error: code = NotFound desc = {failure}: {full}: not found");
            Some((PullError::NoSuchTag, message))
        }
    }
}

/// Returns why a request to the registry of an image fails, if its name says that nothing is there.
///
/// For a registry on `localhost`, that holds until the user has pushed to it.
pub fn connection_error(reference: &Reference) -> Option<String> {
    let Reference { registry, repository, tag, digest, .. } = reference;
    let port = port_of(registry);
    let (scheme, why) = if is_loopback(registry) {
        let scheme = if port.is_some() { "http" } else { "https" };
        let port = port.unwrap_or(443);
        (scheme, format!("dial tcp 127.0.0.1:{port}: connect: connection refused"))
    } else if !registry.contains(['.', ':']) || registry.split('.').any(|label| label == "invalid")
    {
        ("https", format!("dial tcp: lookup {registry}: no such host"))
    } else {
        return None;
    };

    let manifest = if digest.is_empty() { tag } else { digest };
    Some(format!("Head \"{scheme}://{registry}/v2/{repository}/manifests/{manifest}\": {why}"))
}

/// Returns whether a registry is one that users run on their own machine, such as `localhost:5000`.
/// Without a port, `localhost` is only Podman's prefix for an image that is in no registry.
pub fn is_local_registry(registry: &str) -> bool {
    is_loopback(registry) && port_of(registry).is_some()
}

fn port_of(registry: &str) -> Option<u16> {
    registry.rsplit_once(':')?.1.parse().ok()
}

/// Returns containerd's message for a [`connection_error`].
pub fn unreachable(reference: &Reference, error: &str) -> String {
    format!("{}: failed to do request: {error}", failure(reference))
}

/// Returns the start of containerd's messages.
fn failure(reference: &Reference) -> String {
    let full = reference.full();
    format!("failed to pull and unpack image \"{full}\": failed to resolve reference \"{full}\"")
}

/// Returns containerd's message for a pull without access.
pub fn denial(reference: &Reference) -> String {
    let failure = failure(reference);
    let Reference { registry, repository, tag, .. } = reference;
    match registry.as_str() {
        "docker.io" => format!(
            "{failure}: pull access denied, repository does not exist or may require \
             authorization: server message: insufficient_scope: authorization failed"
        ),
        _ => format!(
            "{failure}: unexpected status from HEAD request to \
             https://{registry}/v2/{repository}/manifests/{tag}: 401 Unauthorized"
        ),
    }
}

/// Returns whether `registry.k8s.io` lacks an image that looks like a control plane component's.
fn is_unpublished_component(reference: &Reference) -> bool {
    let Reference { registry, repository, tag, .. } = reference;
    if registry != "registry.k8s.io" || tag.is_empty() {
        return false;
    }

    let name = repository.trim_end_matches("-amd64").trim_end_matches("-arm64");
    let numbers = |text: &str| -> Option<Vec<u32>> {
        text.split('-').next()?.split('.').map(|number| number.parse().ok()).collect()
    };
    match name {
        "etcd" => {
            !matches!(numbers(tag.trim_start_matches('v')).as_deref(), Some([2 | 3, 0..=7, 0..=40]))
        }
        "kube-apiserver" | "kube-controller-manager" | "kube-scheduler" => {
            !matches!(tag.strip_prefix('v').and_then(numbers).as_deref(), Some([1, 0..=36, 0..=20]))
        }
        _ => ["etc", "kube-api", "kube-con", "kube-sch", "kube-she"].iter().any(|start| {
            name.starts_with(start) && !name.starts_with("etcd-") && !name.contains('/')
        }),
    }
}
