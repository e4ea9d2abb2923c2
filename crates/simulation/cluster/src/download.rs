//! Gets what a command line needs from the real network, before it runs.
//!
//! The cluster never waits for a download. A [`Preparation`] tries the line on copies of the cluster
//! until it needs nothing new, and the results enter the log as [`Command::Download`]. So a replay
//! has the same bytes, and makes no request.

use base::{BTreeMap, Str};
pub use terminal::download::*;

use crate::{Cluster, Command};

/// The most trial runs for one line. Each finds one URL, or one level of a kustomization's files.
const TRIALS_MAX: usize = 60;
/// The most downloads for one line, which a recursive `grep` can exceed.
const DOWNLOADS_MAX: usize = 300;

/// Returns a [`Resource`] by name, or `None` while it's on its way.
pub type Fetch<'a> = dyn FnMut(&str) -> Option<Result<Str, DownloadError>> + 'a;

/// The downloads for one command line.
#[derive(Default)]
pub struct Preparation {
    results: BTreeMap<Str, Downloaded>,
    /// What the last trial has asked for, and hasn't arrived.
    wanted: Vec<Str>,
    trials: usize,
}

impl Preparation {
    /// Gets as far as `fetch` allows. Returns whether the line can run. `files` are the inputs that
    /// will precede it.
    pub fn advance(
        &mut self,
        cluster: &Cluster,
        line: &str,
        files: &[Command],
        fetch: &mut Fetch<'_>,
    ) -> bool {
        loop {
            self.wanted.retain(|name| {
                let Some(result) = fetch(name) else { return true };
                self.results.insert(name.clone(), result.into());
                false
            });
            if !self.wanted.is_empty() {
                return false;
            }
            if self.trials == TRIALS_MAX {
                return true;
            }

            self.trials += 1;
            let inputs = [&self.inputs(cluster), files].concat();
            self.want(cluster.resources_used(line, inputs));
            if self.wanted.is_empty() {
                return true;
            }
        }
    }

    fn want(&mut self, names: Vec<Str>) {
        for name in names {
            if self.results.contains_key(&name) || self.wanted.contains(&name) {
                continue;
            }
            if self.results.len() + self.wanted.len() == DOWNLOADS_MAX {
                break;
            }

            // What a line does after a missing download is a guess, and mustn't contact a host.
            let is_file = matches!(Resource::parse(&name), Resource::File { .. });
            if is_file || self.wanted.is_empty() {
                self.wanted.push(name);
            }
            if !is_file {
                break;
            }
        }
    }

    /// Returns the commands to log before the line. Without a connection, earlier bytes stay valid.
    pub fn inputs(&self, cluster: &Cluster) -> Vec<Command> {
        let is_new = |(name, result): &(&Str, &Downloaded)| match (cluster.downloaded(name), result)
        {
            (Ok(earlier), Downloaded::Bytes(bytes)) => earlier != *bytes,
            (Ok(_), Downloaded::Failed(error)) => matches!(error, DownloadError::Status(404)),
            _ => true,
        };
        let input = |(name, result): (&Str, &Downloaded)| Command::Download {
            resource: name.clone(),
            result: result.clone(),
        };
        self.results.iter().filter(is_new).map(input).collect()
    }

    /// Returns the first file of a repository that failed. A command that reads it can't say why.
    pub fn failed_file(&self) -> Option<(&str, DownloadError)> {
        self.results.iter().find_map(|(name, result)| match (Resource::parse(name), result) {
            (Resource::File { .. }, Downloaded::Failed(error)) => Some((name.as_str(), *error)),
            _ => None,
        })
    }
}
