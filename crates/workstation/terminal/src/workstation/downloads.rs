//! The terminal's downloads, and the files of cloned repositories that haven't arrived yet.

use std::sync::Arc;

use api::Kind as _;
use api::core::v1::Service;
use base::{BTreeMap, Str};
use kubectl::kubeconfig::HOME;
use network::{Outcome, resolver::in_hosts_file};
use shell::files::{Kind, Node, REMOTE, join};

use super::context::KubectlContext;
use super::trial::ResourceRecorder;
use crate::Workstation;
use crate::access::HOSTS_FILE;
use crate::download::{DownloadError, Downloaded, Listing};

/// What the log has brought in from the real network.
#[derive(Clone, Default)]
pub(super) struct Downloads {
    /// The latest result for each resource.
    results: BTreeMap<Str, Downloaded>,
    checkouts: Vec<Checkout>,
    /// Set only in a trial run.
    pub recorder: Option<Arc<ResourceRecorder>>,
}

/// A repository that `git clone` has put in the home directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkout {
    /// Its path, relative to the home directory.
    pub directory: String,
    /// Its files.
    pub listing: Arc<Listing>,
}

impl Workstation {
    /// Returns the contents of a resource that the log has.
    pub fn downloaded(&self, resource: &str) -> Result<Str, DownloadError> {
        match self.sessions.downloads.results.get(resource) {
            Some(result) => contents(result),
            None => Err(DownloadError::not_requested(resource)),
        }
    }

    /// Returns the cloned repositories, oldest first.
    pub fn checkouts(&self) -> &[Checkout] {
        &self.sessions.downloads.checkouts
    }

    /// Stores a download, and fills in the files that stand for it, wherever they have moved.
    pub fn put_download(&mut self, resource: &Str, result: &Downloaded) {
        self.sessions.downloads.results.insert(resource.clone(), result.clone());
        let Downloaded::Bytes(text) = result else { return };

        let tree = &mut self.sessions.tree;
        let waiting = tree.iter().filter(|(_, node)| node.remote() == Some(resource));
        for path in waiting.map(|(path, _)| path.clone()).collect::<Vec<_>>() {
            if let Some(node) = tree.get_mut(&path) {
                node.kind = Kind::File(text.clone(), 0);
            }
        }
    }

    /// Returns whether a line is worth a trial run for its downloads, which costs as much as the line.
    pub fn may_download(&self, line: &str) -> bool {
        // Variables, scripts and kustomizations can hide a URL.
        const WORDS: [&str; 10] =
            ["curl", "wget", "git", "helm", "kustomize", "-k", "sh", "bash", "source", "."];

        let mut words = line.split(|c: char| c.is_whitespace() || ";|&(`".contains(c));
        !self.checkouts().is_empty()
            || line.contains("://")
            || line.contains('$')
            || words.any(|word| {
                WORDS.contains(&word) || word.starts_with("./") || word.ends_with(".sh")
            })
    }

    /// Records what a line names, because it runs for longer than its trial.
    pub(super) fn record_operands(&self, line: &str, recorder: &ResourceRecorder) {
        let mut previous = "";
        for word in line.split(|c: char| c.is_whitespace() || ";|&<=\"'".contains(c)) {
            if word.is_empty() {
                continue;
            }

            let is_manifests = matches!(previous, "-f" | "--filename");
            if is_manifests && word.starts_with("https://") && kubectl::example(word).is_none() {
                recorder.record(word);
            }

            let path = self.absolute_path(word);
            for (rest, node) in shell::files::below(&self.sessions.tree, &path[1..]) {
                let is_named = rest.is_empty() || is_manifests && rest.rfind('/') == Some(0);
                if is_named && let Some(name) = node.remote() {
                    recorder.record(name);
                }
            }
            previous = word;
        }
    }
}

fn contents(result: &Downloaded) -> Result<Str, DownloadError> {
    match result {
        Downloaded::Bytes(text) => Ok(text.clone()),
        Downloaded::Failed(error) => Err(*error),
        Downloaded::Omitted { .. } => Err(DownloadError::NoNetwork),
    }
}

impl KubectlContext<'_, '_> {
    pub(super) fn use_download(&self, resource: &str) -> Result<Str, DownloadError> {
        self.downloads.recorder.iter().for_each(|recorder| recorder.record(resource));
        let result = self.downloads.results.get(resource);
        result.map_or_else(|| Err(DownloadError::not_requested(resource)), contents)
    }

    /// Creates the files of a listing. Those that the log doesn't have yet are placeholders.
    pub(super) fn create_checkout(&mut self, resource: &str, path: &str) -> Result<(), String> {
        if self.files.root.is_some() {
            return Err("clone it in the terminal, and copy its files to the node with scp".into());
        }
        let listing = self.use_download(resource).and_then(|text| Listing::parse(&text));
        let listing = listing.map_err(|error| error.to_string())?;

        kubectl::Server::make_folder(self, path);
        let root = self.files.real_path(&join(self.folder, path));
        let time = self.cluster.now();
        for (path, size) in &listing.files {
            for (end, _) in path.match_indices('/') {
                let directory = Node { time, ..Node::new(Kind::Dir, 0o755) };
                self.files.put(&join(&root, &path[..end]), directory)?;
            }

            let name = listing.resource(path).unwrap_or_default();
            let kind = match self.downloads.results.get(name.as_str()) {
                Some(Downloaded::Bytes(text)) => Kind::File(text.clone(), 0),
                _ => Kind::File(format!("{REMOTE}{name}").into(), *size),
            };
            let mode = if may_be_script(path) { 0o755 } else { 0o644 };
            self.files.put(&join(&root, path), Node { time, ..Node::new(kind, mode) })?;
        }

        if let Some(directory) = root.strip_prefix(&format!("{HOME}/")) {
            let checkouts = &mut self.downloads.checkouts;
            checkouts.retain(|checkout| checkout.directory != directory);
            checkouts.push(Checkout { directory: directory.into(), listing: Arc::new(listing) });
        }
        Ok(())
    }

    /// Returns whether a call would reach only the stand-in that every public name has.
    pub(super) fn reaches_stand_in(&self, call: &network::Call) -> bool {
        let network::To::Name(name) = &call.to else { return false };
        let outside = self.cluster.internet();
        let stand_in = outside.resolve(name).filter(|_| outside.defined(name).is_none());
        let Some(stand_in) = stand_in else { return false };

        // A name such as `web.dev` may be that of a Service.
        let mut labels = name.split('.');
        let service = labels.next().unwrap_or_default();
        let namespace = labels.next().unwrap_or_default();
        let hosts_file = self.files.read(HOSTS_FILE).unwrap_or_default();
        if self.cluster.get_object(Service::INFO, namespace, service).is_some()
            || network::wildcard_dns::embedded_address(name).is_some()
            || !in_hosts_file(&hosts_file, name).is_empty()
        {
            return false;
        }

        let Some(call) = self.cluster.address_call("", call.clone()) else { return false };
        self.cluster.preview_call(call).is_some_and(|trace| match trace.outcome {
            Outcome::Refused(at) | Outcome::ConnectTimeout(at) => at.ip() == stand_in,
            _ => trace.place.as_ref().is_some_and(|place| place.at.ip() == stand_in),
        })
    }
}

fn may_be_script(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.ends_with(".sh") || !name.contains('.')
}
