//! The terminal's `~/.kube/config`, and the cluster CA in `~/.minikube`.

use kubectl::kubeconfig::{DEFAULT_PATH, Source};
use shell::process::Value;

use super::*;

// Paths in the home directory.
const NAME: &str = ".kube/config";
const CA_CERTIFICATE: &str = ".minikube/ca.crt";
const CA_KEY: &str = ".minikube/ca.key";

/// The files that come with the cluster.
pub(super) const PROVIDED: [&str; 3] = [NAME, CA_CERTIFICATE, CA_KEY];

impl Cluster {
    /// Gives the terminal a kubeconfig for the cluster, and makes its commands read it.
    pub(crate) fn provide_kubeconfig(&mut self) {
        let text = self.config.platform.access.add_to("", true).expect("an empty file is valid");
        let source = Source::new(Some(DEFAULT_PATH.as_str()), None);
        self.terminals.home.load(source, |_| Some(text.clone()));
        self.put_file(&lit!(".kube/"), &Str::new());
        self.files.insert(NAME.into(), text.into());
    }

    /// On minikube, gives the terminal the cluster CA, with which users' certificates are signed.
    pub(crate) fn provide_authority(&mut self) {
        if !self.config.platform.is("minikube") {
            return;
        }

        let authority = kubectl::kubeconfig::authority();
        self.put_file(&lit!(".minikube/"), &Str::new());
        self.files.insert(CA_CERTIFICATE.into(), authority.certificate.into());
        self.files.insert(CA_KEY.into(), authority.key.into());
    }

    /// Makes kubectl fail for the contexts of the clusters that have been replaced.
    pub(crate) fn note_stopped_clusters(&mut self) {
        let running = &self.config.platform.access.cluster;
        let replaced = self.replaced.iter().map(|config| config.platform.access.cluster.clone());
        self.terminals.home.stopped_clusters = replaced.filter(|name| name != running).collect();
    }

    /// Returns the state that a command at the prompt would start with.
    pub(super) fn prompt_home(&self) -> Home {
        let variable = self.terminals.state.as_ref().and_then(|state| state.vars.get("KUBECONFIG"));
        let paths = variable.filter(|variable| variable.exported).and_then(|variable| {
            if let Value::Text(paths) = &variable.value { Some(paths.as_str()) } else { None }
        });

        let mut home = self.terminals.home.clone();
        let read = |path: &str| Some(self.read_file(&self.terminal_path(path))?.to_string());
        home.load(Source::new(None, paths), read);
        home
    }
}
