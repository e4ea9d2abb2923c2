//! Builds a kustomization from files in memory, without a terminal or a cluster.

use base::{BTreeMap, Instant, Str};
use shell::files::clean;

use crate::cx::{Cx, Out, Scope};
use crate::home::Home;
use crate::server::{Headers, Response, Server};

/// Returns the YAML that `kubectl kustomize FOLDER` prints, given files by their relative paths.
pub fn kustomize(files: &BTreeMap<Str, Str>, folder: &str) -> Result<String, String> {
    let (mut server, mut out, mut home) = (Offline(files), Out::default(), Home::default());
    let mut cx = Cx::new(Instant::START, &mut server, &mut out, &mut home, Scope::default());

    // The caller chose the files, and has no flag to lift the restriction.
    let objects = super::build(&mut cx, folder, super::LoadRestriction::None);
    objects.map(|objects| super::to_yaml(&objects)).map_err(|failure| failure.message())
}

/// A host that has files but no network.
struct Offline<'a>(&'a BTreeMap<Str, Str>);

impl Server for Offline<'_> {
    fn http(&mut self, _: &str, _: &str, _: Headers<'_>, _: &[u8]) -> Response {
        Response::default()
    }

    fn watch(&mut self, _: &str, _: Headers<'_>) -> Result<u64, Response> {
        Err(Response::default())
    }

    fn poll_watch(&mut self, _: u64) -> Vec<Vec<u8>> {
        Vec::new()
    }

    fn close_watch(&mut self, _: u64) {}

    fn file(&mut self, path: &str) -> Option<String> {
        self.0.get(&clean(&format!("/{path}"))[1..]).map(Str::to_string)
    }

    fn folder(&mut self, path: &str) -> Vec<String> {
        let prefix = format!("{}/", clean(&format!("/{path}")));
        let below =
            self.0.keys().filter_map(|name| name.strip_prefix(prefix.trim_start_matches('/')));
        let mut names: Vec<String> =
            below.filter_map(|rest| rest.split('/').next()).map(Into::into).collect();
        names.dedup();
        names
    }
}
