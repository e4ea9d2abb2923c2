//! The certificates, keys and kubeconfig files that kubeadm leaves on a node.
//!
//! Upstream: `cmd/kubeadm/app/phases/certs/certlist.go` and `cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go`.
//!
//! Known deviations:
//! - Certificates date from the start of the run, and are never rotated.
//! - There are no `sa.key` and `sa.pub`, because ServiceAccount tokens have keyless signatures.
//! - A key follows from its certificate's subject, so the name in etcd's peer certificate ends with `-peer`.
//! - Components don't authenticate with these files, except to etcd.

use base::{Duration, Instant};
use network::IpAddr;
use pki::generate::{self, Pair};
use pki::{AlternativeName, Name, Terms};
use shell::files::{Kind, Node, Tree};
use software::net::encoded;

use super::SERVER;

/// The common name of the CA that etcd trusts.
pub(super) const ETCD_CA: &str = "etcd-ca";

const PKI: &str = "etc/kubernetes/pki";
const KUBELET_PKI: &str = "var/lib/kubelet/pki";
const YEAR: Duration = Duration::secs(365 * 86_400);

const AUTHORITY: &[&str] = &["digital signature", "key encipherment", "cert sign"];
const CLIENT: &[&str] = &["digital signature", "key encipherment", "client auth"];
const SERVING: &[&str] = &["digital signature", "key encipherment", "server auth"];
const PEER: &[&str] = &["digital signature", "key encipherment", "server auth", "client auth"];

/// The kubeconfig files of a control plane node, with the user and the group of each.
const CONTROL_PLANE_USERS: [(&str, &str, Option<&str>); 4] = [
    ("admin", "kubernetes-admin", Some("kubeadm:cluster-admins")),
    ("super-admin", "kubernetes-super-admin", Some("system:masters")),
    ("controller-manager", "system:kube-controller-manager", None),
    ("scheduler", "system:kube-scheduler", None),
];

/// What a node's certificates say about it.
pub struct NodeIdentity<'a> {
    /// The node's name.
    pub name: &'a str,
    /// The node's internal IP address.
    pub ip: IpAddr,
    /// The IP address of the `kubernetes` Service.
    pub service_ip: IpAddr,
    /// Whether the node has the control plane's credentials too.
    pub is_control_plane: bool,
}

/// Adds the credentials to a node's filesystem.
pub fn add_credentials(tree: &mut Tree, node: &NodeIdentity<'_>) {
    let der = pki::authority(Instant::START, Instant::START + YEAR * 10);
    let authority = pki::to_pem(&der, pki::CERTIFICATE);
    put(tree, &format!("{PKI}/ca.crt"), &authority, 0o644);

    add_kubelet(tree, node.name, &authority);
    if !node.is_control_plane {
        return;
    }

    put(tree, &format!("{PKI}/ca.key"), &pki::authority_key(), 0o600);
    add_api_server(tree, node, &authority);
    add_etcd(tree, node);
    for (file, user, group) in CONTROL_PLANE_USERS {
        let Pair { certificate, key } = cluster_client(user, group);
        let credentials = [
            ("client-certificate-data", encoded(&certificate)),
            ("client-key-data", encoded(&key)),
        ];
        let text = kubeconfig(&authority, user, &credentials);
        put(tree, &format!("etc/kubernetes/{file}.conf"), &text, 0o600);
    }
}

/// Returns the private key of the certificate with this subject.
pub(super) fn key_of(subject: &Name) -> String {
    generate::private_key(subject.to_string().as_bytes())
}

fn add_kubelet(tree: &mut Tree, node: &str, authority: &str) {
    let user = format!("system:node:{node}");
    let client = cluster_client(&user, Some("system:nodes"));
    let issued = shell::commands::date(Instant::START, "%Y-%m-%d-%H-%M-%S");
    let file = format!("{KUBELET_PKI}/kubelet-client-{issued}.pem");
    put(tree, &file, &(client.certificate + &client.key), 0o600);

    let link = format!("{KUBELET_PKI}/kubelet-client-current.pem");
    tree.insert(link.as_str().into(), Node::new(Kind::Link(format!("/{file}").into()), 0o777));
    let credentials = ["client-certificate", "client-key"].map(|field| (field, format!("/{link}")));
    put(tree, "etc/kubernetes/kubelet.conf", &kubeconfig(authority, &user, &credentials), 0o600);

    // Without `serverTLSBootstrap`, the kubelet signs its serving certificate with a CA of its own.
    let seconds = Instant::START.unix_seconds();
    let own_ca = issue(&format!("{node}-ca@{seconds}"), &[], AUTHORITY, None);
    let serving = issue(&format!("{node}@{seconds}"), &[node], SERVING, Some(&own_ca.certificate));
    let chain = Pair { certificate: serving.certificate + &own_ca.certificate, key: serving.key };
    put_pair(tree, &format!("{KUBELET_PKI}/kubelet"), &chain);
}

fn add_api_server(tree: &mut Tree, node: &NodeIdentity<'_>, authority: &str) {
    let service_ip = node.service_ip.to_string();
    let node_ip = node.ip.to_string();
    let names = [
        "kubernetes",
        "kubernetes.default",
        "kubernetes.default.svc",
        "kubernetes.default.svc.cluster.local",
        node.name,
        &service_ip,
        &node_ip,
    ];
    let serving = issue("kube-apiserver", &names, SERVING, Some(authority));
    put_pair(tree, &format!("{PKI}/apiserver"), &serving);

    let kubelet_client = cluster_client("kube-apiserver-kubelet-client", None);
    put_pair(tree, &format!("{PKI}/apiserver-kubelet-client"), &kubelet_client);

    let proxy_ca = issue("front-proxy-ca", &[], AUTHORITY, None);
    let proxy_client = issue("front-proxy-client", &[], CLIENT, Some(&proxy_ca.certificate));
    put_pair(tree, &format!("{PKI}/front-proxy-ca"), &proxy_ca);
    put_pair(tree, &format!("{PKI}/front-proxy-client"), &proxy_client);
}

fn add_etcd(tree: &mut Tree, node: &NodeIdentity<'_>) {
    let authority = issue(ETCD_CA, &[], AUTHORITY, None);
    put_pair(tree, &format!("{PKI}/etcd/ca"), &authority);
    let issuer = Some(authority.certificate.as_str());

    let node_ip = node.ip.to_string();
    let hosts = ["localhost", node.name, &node_ip, "127.0.0.1"];
    let peer_name = format!("{}-peer", node.name);
    put_pair(tree, &format!("{PKI}/etcd/server"), &issue(node.name, &hosts, PEER, issuer));
    put_pair(tree, &format!("{PKI}/etcd/peer"), &issue(&peer_name, &hosts, PEER, issuer));

    for (path, user) in [
        ("etcd/healthcheck-client", "kube-etcd-healthcheck-client"),
        ("apiserver-etcd-client", "kube-apiserver-etcd-client"),
    ] {
        put_pair(tree, &format!("{PKI}/{path}"), &issue(user, &[], CLIENT, issuer));
    }
}

/// Issues a certificate for some hostnames and IP addresses. Without an issuer, it signs itself.
fn issue(common_name: &str, hosts: &[&str], usages: &[&str], issuer: Option<&str>) -> Pair {
    let name_of = |host: &&str| match host.parse() {
        Ok(ip) => AlternativeName::Ip(ip),
        Err(_) => AlternativeName::Dns(host.to_string()),
    };
    let names = hosts.iter().map(name_of).collect();
    let key = key_of(&Name(vec![("CN", common_name.into())]));
    generate::certificate(common_name, names, key, &terms(usages), issuer)
        .expect("the key and the issuer were generated")
}

/// Issues a certificate with which the API server authenticates a user.
fn cluster_client(user: &str, group: Option<&str>) -> Pair {
    let group = group.map(|group| ("O", group.to_owned()));
    let subject = Name(group.into_iter().chain([("CN", user.to_owned())]).collect());
    generate::cluster_client(subject, &terms(CLIENT))
}

fn terms<'a>(usages: &'a [&'a str]) -> Terms<'a> {
    let validity = if usages == AUTHORITY { YEAR * 10 } else { YEAR };
    Terms { serial: &[1], not_before: Instant::START, not_after: Instant::START + validity, usages }
}

fn kubeconfig(authority: &str, user: &str, credentials: &[(&str, String)]) -> String {
    let authority = encoded(authority);
    let mut text = format!(
        "apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: {authority}
    server: {SERVER}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: {user}
  name: {user}@kubernetes
current-context: {user}@kubernetes
kind: Config
users:
- name: {user}
  user:
"
    );
    for (field, value) in credentials {
        text += &format!("    {field}: {value}\n");
    }
    text
}

fn put_pair(tree: &mut Tree, stem: &str, pair: &Pair) {
    put(tree, &format!("{stem}.crt"), &pair.certificate, 0o644);
    put(tree, &format!("{stem}.key"), &pair.key, 0o600);
}

fn put(tree: &mut Tree, key: &str, text: &str, mode: u16) {
    tree.insert(key.into(), Node::new(Kind::File(text.into(), 0), mode));
}
