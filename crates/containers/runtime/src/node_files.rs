//! The files that a node starts with, from `content/node/`, and how its programs check them.

mod credentials;

use base::Rng;
use pki::Certificate;
use shell::files::{Kind, Node, Tree};

use credentials::{ETCD_CA, key_of};
pub use credentials::{NodeIdentity, add_credentials};

/// The API server's URL in the kubeconfig files on a node.
pub const SERVER: &str = "https://172.18.0.2:6443";
/// The container runtime's socket.
pub const SOCKET: &str = "/run/containerd/containerd.sock";

/// Executables and sockets, which only have to exist.
const EMPTY_FILES: [&str; 4] =
    ["usr/bin/kubelet", "usr/bin/containerd", "usr/bin/crictl", "run/containerd/containerd.sock"];

/// Adds kubeadm's files to a node's filesystem, apart from those of [`add_credentials`]. `values`
/// replaces the placeholders in their text.
pub fn add(tree: &mut Tree, values: &[(&str, &str)]) {
    let mut put = |path: &str, text: &str, mode| {
        tree.insert(path.into(), Node::new(Kind::File(text.into(), 0), mode));
    };

    for path in EMPTY_FILES {
        put(path, "", 0o755);
    }

    for (path, template) in assets::folder("node") {
        let Some(path) = path.strip_prefix("all/") else { continue };

        let mut text = template.to_owned();
        for (name, value) in values {
            text = text.replace(&["{{", name, "}}"].concat(), value);
        }
        put(path, &text, 0o644);
    }
}

/// Returns the runtime's ID of the sandbox of the Pod with this UID.
pub fn sandbox_id(uid: &str) -> String {
    let mut rng = Rng::stream(0, uid);
    (0..4).map(|_| format!("{:016x}", rng.next_u64())).collect()
}

/// Checks the TLS handshake of an etcd client with these PEM files, and returns Go's error.
pub fn etcd_handshake(ca: Option<&str>, client: Option<(&str, &str)>) -> Result<(), &'static str> {
    let read = |text: &str| Certificate::of_pem(text.as_bytes());
    let client = client.map(|(certificate, key)| (read(certificate), key));
    match &client {
        Some((None, _)) => return Err("tls: failed to find any PEM data in certificate input"),
        Some((Some(certificate), text)) if key_of(&certificate.subject) != *text => {
            return Err("tls: private key does not match public key");
        }
        _ => {}
    }
    if ca.and_then(read).is_none_or(|ca| ca.subject.common_name() != ETCD_CA) {
        return Err(
            "tls: failed to verify certificate: x509: certificate signed by unknown authority",
        );
    }
    match client {
        Some((Some(certificate), _)) if certificate.issuer.common_name() == ETCD_CA => Ok(()),
        Some(_) => Err("remote error: tls: unknown certificate authority"),
        None => Err("remote error: tls: certificate required"),
    }
}

/// Returns the error of a client that connects to the API server at `url`, if the URL is wrong.
pub fn unreachable(url: &str) -> Option<String> {
    let address = url.strip_prefix("https://").unwrap_or(url).trim_end_matches('/');
    let is_right = url.trim_end_matches('/') == SERVER || address == "control-plane:6443";
    (!is_right).then(|| format!("dial tcp {address}: connect: connection refused"))
}

/// Returns the `server` of the first cluster in a kubeconfig.
pub fn server_of(kubeconfig: &str) -> Option<&str> {
    let value = kubeconfig.lines().find_map(|line| line.trim().strip_prefix("server:"))?;
    Some(value.trim().trim_matches(['"', '\'']))
}

/// Returns the error of a CRI client whose socket has no container runtime.
pub fn no_runtime(socket: &str) -> String {
    format!(
        "validate service connection: validate CRI v1 runtime API for endpoint \"unix://{socket}\": \
         rpc error: code = Unavailable desc = dial unix {socket}: connect: no such file or directory"
    )
}
