//! The terminal's `~/.kube/config`, and the cluster CA in `~/.minikube`.

use base::{Str, lit};
use kubectl::Home;
use kubectl::kubeconfig::{DEFAULT_PATH, Source};
use shell::process::Value;

use super::disk::{put_file, read_file};
use crate::ClusterAccess;

// Paths in the home directory.
const NAME: &str = ".kube/config";
const CA_CERTIFICATE: &str = ".minikube/ca.crt";
const CA_KEY: &str = ".minikube/ca.key";

/// The files that come with the cluster.
pub(super) const PROVIDED: [&str; 3] = [NAME, CA_CERTIFICATE, CA_KEY];

/// Gives the terminal a kubeconfig for the cluster, and makes its commands read it.
pub fn provide_kubeconfig(cluster: &mut dyn ClusterAccess) {
    let text = cluster.current_cluster().access.add_to("", true).expect("an empty file is valid");
    let source = Source::new(Some(DEFAULT_PATH.as_str()), None);
    cluster.workstation_mut().sessions.home.load(source, |_| Some(text.clone()));

    put_file(cluster, &lit!(".kube/"), &Str::new());
    cluster.workstation_mut().provided_files.insert(NAME.into(), text.into());
}

/// On minikube, gives the terminal the cluster CA, with which users' certificates are signed.
pub fn provide_authority(cluster: &mut dyn ClusterAccess) {
    if !cluster.current_cluster().is("minikube") {
        return;
    }

    let authority = kubectl::kubeconfig::authority();
    put_file(cluster, &lit!(".minikube/"), &Str::new());
    let files = &mut cluster.workstation_mut().provided_files;
    files.insert(CA_CERTIFICATE.into(), authority.certificate.into());
    files.insert(CA_KEY.into(), authority.key.into());
}

/// Makes kubectl fail for the contexts of the clusters that have been replaced.
pub fn note_stopped_clusters(cluster: &mut dyn ClusterAccess) {
    let running = cluster.current_cluster().access.cluster;
    let replaced = cluster.replaced_clusters().into_iter().map(|replaced| replaced.access.cluster);
    cluster.workstation_mut().sessions.home.stopped_clusters =
        replaced.filter(|name| *name != running).collect();
}

/// Returns the state that a command at the prompt would start with.
pub fn prompt_home(cluster: &dyn ClusterAccess) -> Home {
    let workstation = cluster.workstation();
    let state = workstation.sessions.state.as_ref();
    let variable = state.and_then(|state| state.vars.get("KUBECONFIG"));
    let paths = variable.filter(|variable| variable.exported).and_then(|variable| {
        if let Value::Text(paths) = &variable.value { Some(paths.as_str()) } else { None }
    });

    let mut home = workstation.sessions.home.clone();
    let read = |path: &str| Some(read_file(cluster, &workstation.absolute_path(path))?.to_string());
    home.load(Source::new(None, paths), read);
    home
}
