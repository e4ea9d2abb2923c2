//! Reads, merges and writes kubeconfig files.
//!
//! Upstream: `staging/src/k8s.io/client-go/tools/clientcmd/{loader,config}.go`.
//!
//! Known deviations:
//! - Paths of certificates are relative to the working directory, not to the kubeconfig.
//! - `exec` credential plugins don't run.

use std::sync::{Arc, LazyLock};

use api::Json;
use base::{Duration, Instant, Str};

use crate::commands::encoded;
use crate::failure::{Failure, Result, missing_file};
use crate::home::{Home, SERVER};
use crate::json_ext::{JsonExt, object};
use crate::server::Server;
use crate::session::Call;

/// The terminal's home directory, which holds the scenario's files.
pub const HOME: &str = "/root";
/// The path of the terminal's default kubeconfig.
pub static DEFAULT_PATH: LazyLock<String> = LazyLock::new(|| format!("{HOME}/.kube/config"));
/// The lists of named entries.
const LISTS: [&str; 3] = ["clusters", "contexts", "users"];
const YEAR: Duration = Duration::secs(365 * 86_400);

/// The files that a command takes its kubeconfig from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// The paths, of which earlier ones take precedence. Never empty.
    paths: Vec<String>,
    /// Whether `--kubeconfig` named the file, which then has to exist.
    is_explicit: bool,
}

impl Source {
    /// Chooses the files from `--kubeconfig`, or else `KUBECONFIG`, or else the default.
    pub fn new(flag: Option<&str>, variable: Option<&str>) -> Source {
        let flag = flag.filter(|path| !path.is_empty());
        let listed = variable.unwrap_or_default().split(':').filter(|path| !path.is_empty());
        let paths: Vec<&str> = flag.map_or_else(|| listed.collect(), |path| vec![path]);

        // The shell leaves a tilde after `=` or `:` alone.
        let expand = |path: &str| match path.strip_prefix("~/") {
            Some(rest) => format!("{HOME}/{rest}"),
            None => path.to_owned(),
        };
        let mut paths: Vec<String> = paths.into_iter().map(expand).collect();
        if paths.is_empty() {
            paths.push(DEFAULT_PATH.clone());
        }
        Source { paths, is_explicit: flag.is_some() }
    }

    /// Chooses the files for a command line.
    pub(crate) fn of(call: &Call) -> Source {
        let words = call.words.split(|word| word == "--").next().unwrap_or_default();
        let flag = words.iter().enumerate().rev().find_map(|(index, word)| {
            match word.strip_prefix("--kubeconfig")? {
                "" => words.get(index + 1).map(String::as_str),
                rest => rest.strip_prefix('='),
            }
        });
        let variable = call.env.iter().rfind(|(name, _)| name == "KUBECONFIG");
        Source::new(flag, variable.map(|(_, value)| value.as_str()))
    }

    /// Returns the path of the file that takes precedence.
    pub fn first(&self) -> &str {
        &self.paths[0]
    }
}

/// The kubeconfig files that were loaded for the current command.
#[derive(Clone, Debug)]
pub(crate) struct Loaded {
    source: Source,
    /// The text of each of the source's paths, or `None` if the file is missing.
    texts: Vec<Option<Str>>,
    /// The path and contents of each file that exists.
    files: Vec<(String, Json)>,
    /// Why a file couldn't be parsed.
    error: Option<String>,
}

impl Home {
    /// Loads the kubeconfig from files. From then on, every command does so when it starts.
    pub fn load(&mut self, source: Source, mut read: impl FnMut(&str) -> Option<String>) {
        let texts: Vec<_> = source.paths.iter().map(|path| read(path).map(Str::from)).collect();

        // Every command loads the files, and they rarely change.
        if let Some(loaded) = &self.loaded
            && loaded.source == source
            && loaded.texts == texts
        {
            self.config = merge(&loaded.files);
            return;
        }

        let mut files = Vec::new();
        let mut error = None;
        for (path, text) in source.paths.iter().zip(&texts) {
            match text.as_deref().map(parse) {
                Some(Ok(config)) => files.push((path.clone(), config)),
                Some(Err(why)) => {
                    error = Some(format!("error loading config file \"{path}\": {why}"));
                }
                None => {}
            }
        }

        self.config = merge(&files);
        self.loaded = Some(Arc::new(Loaded { source, texts, files, error }));
    }

    /// Fails if a file is malformed, or if the one that `--kubeconfig` names is missing and the
    /// command doesn't create it.
    pub(crate) fn check_files(&self, may_create: bool) -> Result<()> {
        let Some(Loaded { source, files, error, .. }) = self.loaded.as_deref() else {
            return Ok(());
        };
        if let Some(error) = error {
            return Err(Failure::Plain(error.clone()));
        }
        if source.is_explicit && files.is_empty() && !may_create {
            let path = source.first();
            return missing_file(path, format!("stat {path}: no such file or directory"));
        }
        Ok(())
    }

    /// Returns the kubeconfig's path, for messages.
    pub(crate) fn path(&self) -> &str {
        self.loaded.as_ref().map_or(DEFAULT_PATH.as_str(), |loaded| loaded.source.first())
    }

    /// Writes the changes since [`Home::load`]. An entry stays in its file, and anything new goes to
    /// the first file that exists.
    pub(crate) fn save(&self, server: &mut dyn Server) -> Result<()> {
        let Some(Loaded { source, files, .. }) = self.loaded.as_deref() else { return Ok(()) };
        let before = merge(files);
        if before == self.config {
            return Ok(());
        }

        let updated = match &files[..] {
            [] => vec![(source.paths[source.paths.len() - 1].clone(), self.config.clone())],
            [(path, _)] => vec![(path.clone(), self.config.clone())],
            _ => distribute(files, &before, &self.config),
        };
        for (path, config) in updated.iter().filter(|file| !files.contains(file)) {
            if let Some((directory, _)) = path.rsplit_once('/') {
                server.make_folder(directory);
            }
            let written = server.write(path, &manifest::to_yaml(config));
            written.map_err(|why| Failure::Plain(format!("open {path}: {why}")))?;
        }
        Ok(())
    }
}

/// The kubeconfig entries that give the administrator access to a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Access {
    /// The context's name.
    pub context: Str,
    /// The name of the cluster entry.
    pub cluster: Str,
    /// The API server's URL.
    pub server: Str,
    /// The name of the user entry.
    pub user: Str,
    /// The common name of the client certificate. Empty for the default user, who needs none.
    pub username: Str,
}

impl Default for Access {
    fn default() -> Access {
        let context = Str::from(crate::home::CONTEXT);
        let user = crate::home::USER.into();
        Access {
            cluster: context.clone(),
            server: SERVER.into(),
            context,
            user,
            username: Str::new(),
        }
    }
}

impl Access {
    /// Returns a kubeconfig's text with these entries. `selects` makes the context the current one.
    pub fn add_to(&self, kubeconfig: &str, selects: bool) -> std::result::Result<String, String> {
        let mut config = merge(&[(String::new(), parse(kubeconfig)?)]);
        let mut cluster = object([("server", self.server.as_str().into())]);
        let mut user = Json::object();
        if !self.username.is_empty() {
            let pair = self.credentials();
            cluster.set("certificate-authority-data", authority_data());
            user.set("client-certificate-data", encoded(&pair.certificate));
            user.set("client-key-data", encoded(&pair.key));
        }
        let context = object([
            ("cluster", self.cluster.as_str().into()),
            ("user", self.user.as_str().into()),
        ]);

        for (list, key, name, value) in [
            ("clusters", "cluster", &self.cluster, cluster),
            ("contexts", "context", &self.context, context),
            ("users", "user", &self.user, user),
        ] {
            let entry = object([(key, value), ("name", name.as_str().into())]);
            set_entry(&mut config, list, name, Some(&entry));
        }
        if selects {
            config.set("current-context", self.context.as_str());
        }
        Ok(manifest::to_yaml(&config))
    }

    /// Returns a kubeconfig's text without these entries.
    pub fn remove_from(&self, kubeconfig: &str) -> std::result::Result<String, String> {
        let mut config = merge(&[(String::new(), parse(kubeconfig)?)]);
        for (list, name) in LISTS.into_iter().zip([&self.cluster, &self.context, &self.user]) {
            set_entry(&mut config, list, name, None);
        }
        if self.context == config.text("current-context") {
            config.set("current-context", "");
        }
        Ok(manifest::to_yaml(&config))
    }

    fn credentials(&self) -> pki::generate::Pair {
        let common_name = format!("CN={}", self.username);
        let subject = pki::Name::parse(["O=kubeadm:cluster-admins", &common_name].into_iter());
        let terms = pki::Terms {
            serial: &[2],
            not_before: Instant::START,
            not_after: Instant::START + YEAR,
            usages: &["digital signature", "client auth"],
        };
        pki::generate::cluster_client(subject, &terms)
    }
}

/// Returns the cluster CA's certificate, as `certificate-authority-data` holds it.
pub fn authority_data() -> Json {
    encoded(&authority().certificate)
}

/// Returns the cluster CA's certificate and key.
pub fn authority() -> pki::generate::Pair {
    let der = pki::authority(Instant::START, Instant::START + YEAR * 10);
    pki::generate::Pair {
        certificate: pki::to_pem(&der, pki::CERTIFICATE),
        key: pki::authority_key(),
    }
}

fn parse(text: &str) -> std::result::Result<Json, String> {
    let documents = manifest::parse(text).map_err(|error| error.to_string())?;
    match documents.into_iter().next().map(|document| document.value) {
        None | Some(Json::Null) => Ok(Json::object()),
        Some(config) if config.is_object() && matches!(config.text("kind"), "" | "Config") => {
            Ok(config)
        }
        Some(_) => Err("the file is not a kubeconfig".into()),
    }
}

/// Merges kubeconfigs. The first file that has an entry or sets a field wins.
fn merge(files: &[(String, Json)]) -> Json {
    let mut merged = object([
        ("apiVersion", "v1".into()),
        ("clusters", Json::Array(Vec::new())),
        ("contexts", Json::Array(Vec::new())),
        ("current-context", "".into()),
        ("kind", "Config".into()),
        ("preferences", Json::object()),
        ("users", Json::Array(Vec::new())),
    ]);

    for (key, value) in files.iter().flat_map(|(_, config)| config.fields()) {
        if LISTS.contains(&key.as_str()) {
            for entry in value.items() {
                if find_entry(&merged, key, entry.text("name")).is_none() {
                    set_entry(&mut merged, key, entry.text("name"), Some(entry));
                }
            }
        } else if merged.get(key).is_none_or(|known| known.as_str() == Some("")) {
            merged.set(key.clone(), value.clone());
        }
    }
    merged
}

/// Applies the difference between two merged kubeconfigs to the files behind them.
fn distribute(files: &[(String, Json)], before: &Json, after: &Json) -> Vec<(String, Json)> {
    let mut files = files.to_vec();
    for (key, value) in after.fields().iter().filter(|(key, value)| before.get(key) != Some(value))
    {
        if !LISTS.contains(&key.as_str()) {
            files[0].1.set(key.clone(), value.clone());
            continue;
        }

        for name in before.list(key).iter().chain(value.items()).map(|entry| entry.text("name")) {
            let entry = find_entry(after, key, name);
            let owner = files.iter().position(|(_, file)| find_entry(file, key, name).is_some());
            set_entry(&mut files[owner.unwrap_or(0)].1, key, name, entry);
        }
    }
    files
}

fn find_entry<'a>(config: &'a Json, list: &str, name: &str) -> Option<&'a Json> {
    config.list(list).iter().find(|entry| entry.text("name") == name)
}

/// Replaces or adds a named entry, or with `None` removes it.
fn set_entry(config: &mut Json, list: &str, name: &str, entry: Option<&Json>) {
    let mut entries = config.list(list).to_vec();
    let index = entries.iter().position(|known| known.text("name") == name);
    match (index, entry) {
        (Some(index), Some(entry)) => entries[index] = entry.clone(),
        (Some(index), None) => drop(entries.remove(index)),
        (None, Some(entry)) => entries.push(entry.clone()),
        (None, None) => return,
    }
    config.set(list, Json::Array(entries));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loading_notices_another_text_or_path() {
        let mut home = Home::default();
        for (path, context) in [("/a", "dev"), ("/a", "dev"), ("/a", "prod"), ("/b", "prod")] {
            home.config.set("current-context", "unsaved");
            home.load(Source::new(Some(path), None), |_| {
                Some(format!("current-context: {context}"))
            });
            assert_eq!((home.path(), home.config.text("current-context")), (path, context));
        }
    }
}
