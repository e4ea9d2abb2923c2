//! Reads the files of a kustomization, within the simulator's limits.

use api::Json;
use shell::files::clean;

use super::LoadRestriction;
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail, missing_file, not_simulated};
use crate::load;

const FILES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The maximum number of files that one command reads.
const READS_MAX: usize = 1_000;
const DEPTH_MAX: usize = 20;

/// The limits of one build, and how much of them it has used.
pub(super) struct Limits {
    restriction: LoadRestriction,
    reads: usize,
    copied_bytes: usize,
}

impl Limits {
    pub fn new(restriction: LoadRestriction) -> Limits {
        Limits { restriction, reads: 0, copied_bytes: 0 }
    }

    /// Accounts for a value that a replacement or variable copies. Copies of copies would otherwise
    /// grow exponentially.
    pub fn count_copy(&mut self, value: &Json) -> Result<()> {
        let text = value.to_string();
        self.copied_bytes += text.len();

        // The parser rejects a value that is nested too deeply to process.
        if self.copied_bytes > manifest::TEXT_BYTES_MAX || Json::parse(text.as_bytes()).is_err() {
            return not_simulated("the kustomization copies more data than the simulator allows");
        }
        Ok(())
    }
}

/// The directory of a kustomization.
pub(super) struct Folder<'a, 'b> {
    pub cx: &'a mut Cx<'b>,
    path: String,
    /// How deeply this kustomization is nested in others.
    depth: usize,
    pub limits: &'a mut Limits,
}

impl<'a, 'b> Folder<'a, 'b> {
    pub fn root(cx: &'a mut Cx<'b>, path: &str, limits: &'a mut Limits) -> Result<Folder<'a, 'b>> {
        if is_remote(path) && cx.server.folder(path).is_empty() {
            return refuse_remote(cx, path);
        }
        Ok(Folder { cx, path: path.into(), depth: 0, limits })
    }

    /// Returns the changes that apply to the run's latest command.
    pub fn compat(&self) -> compat::Compat {
        self.cx.server.compat()
    }

    /// Opens the directory of a base or component.
    pub fn enter(&mut self, entry: &str) -> Result<Folder<'_, 'b>> {
        if self.depth == DEPTH_MAX {
            return fail(format!("accumulating resources: cycle detected at '{entry}'"));
        }
        if is_remote(entry) && !self.is_directory(entry) {
            return refuse_remote(self.cx, entry);
        }

        let path = self.resolve(entry);
        Ok(Folder { cx: self.cx, path, depth: self.depth + 1, limits: self.limits })
    }

    pub fn is_directory(&mut self, entry: &str) -> bool {
        let path = self.resolve(entry);
        !self.cx.server.folder(&path).is_empty()
    }

    /// Parses the directory's kustomization file.
    pub fn kustomization(&mut self) -> Result<Json> {
        let exists = |name: &&str| self.cx.server.file(&format!("{}/{name}", self.path)).is_some();
        let names: Vec<&str> = FILES.into_iter().filter(exists).collect();

        match names[..] {
            [] => fail(format!(
                "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in \
                 directory '{}'",
                self.path
            )),
            [name] => match self.documents(name)?.into_iter().next() {
                Some(kustomization) if kustomization.is_object() => Ok(kustomization),
                Some(_) => fail("invalid Kustomization: expected a mapping of fields"),
                None => fail("kustomization.yaml is empty"),
            },
            _ => fail(format!("Found multiple kustomization files under: {}", self.path)),
        }
    }

    /// Fails because of a problem in the kustomization file.
    pub fn invalid<T>(&self, problem: &str) -> Result<T> {
        fail(format!("Failed to read kustomization file under {}:\n{problem}", self.path))
    }

    /// Reads a file that the kustomization refers to.
    pub fn text(&mut self, name: &str) -> Result<String> {
        self.limits.reads += 1;
        if self.limits.reads > READS_MAX {
            return not_simulated(format!(
                "the simulator limits a kustomization to {READS_MAX} files"
            ));
        }

        let path = self.resolve(name);
        let Some(text) = self.cx.server.file(&path) else { return remote_text(self.cx, name) };
        let is_restricted = self.limits.restriction == LoadRestriction::RootOnly
            && self.compat().has(compat::Change::StrictKustomize);
        if is_restricted && self.is_outside(name) {
            return fail(format!("security; file '{name}' is not in or below '{}'", self.path));
        }
        Ok(text)
    }

    pub fn documents(&mut self, name: &str) -> Result<Vec<Json>> {
        parse(&self.text(name)?, name)
    }

    fn resolve(&self, name: &str) -> String {
        if name.starts_with('/') { clean(name) } else { format!("{}/{name}", self.path) }
    }

    /// Returns whether a relative path certainly leaves the directory.
    fn is_outside(&self, name: &str) -> bool {
        // The working directory isn't known, so `../NAME/file` may lead back into it.
        let root = clean(&format!("/{}", self.path));
        let levels = root.split('/').filter(|part| !part.is_empty()).count();
        let ascents = name.split('/').filter(|part| *part == "..").count();
        if ascents == 0 || name.starts_with('/') {
            return false;
        }
        if ascents > levels {
            let mut entries = name.split('/').filter(|part| !matches!(*part, "" | "." | ".."));
            return levels > 0 || entries.nth(1).is_none();
        }
        !clean(&format!("{root}/{name}")).starts_with(&format!("{root}/"))
    }
}

/// Returns the manifests at a URL, or explains why a path that isn't a file can't be read.
fn remote_text(cx: &mut Cx<'_>, name: &str) -> Result<String> {
    if !is_remote(name) {
        return missing_file(
            name,
            format!("accumulating resources from '{name}': no such file or directory"),
        );
    }

    // Any other address is a directory of a git repository.
    let path = name.split('?').next().unwrap_or(name);
    let is_file = [".yaml", ".yml", ".json"].iter().any(|extension| path.ends_with(extension));
    if name.contains("://") && is_file {
        return load::read_url(cx, name);
    }
    if let Some(text) = load::example_kustomization(name).or_else(|| load::example(name)) {
        return Ok(text.into());
    }
    refuse_remote(cx, name)
}

/// Returns whether Kustomize takes a path for an address: a URL, `USER@HOST:PATH`, or one on GitHub.
fn is_remote(path: &str) -> bool {
    let Some((host, _)) = path.split_once(['/', ':']) else { return false };
    path.contains("://") || host.contains('@') || host.eq_ignore_ascii_case("github.com")
}

/// Fails on a directory of a Git repository, which the real Kustomize clones.
fn refuse_remote<T>(cx: &mut Cx<'_>, address: &str) -> Result<T> {
    let advice = "get the repository with git clone, and use the directory's local path instead";
    cx.report_download_note(advice);
    not_simulated(format!(
        "the remote kustomization '{address}' is not supported in the simulator, whose Kustomize \
         doesn't clone repositories; {advice}"
    ))
}

/// Parses the documents in YAML text. `source` names the text in errors.
pub(super) fn parse(text: &str, source: &str) -> Result<Vec<Json>> {
    let documents = manifest::parse(text).map_err(|error| {
        Failure::Plain(format!("error parsing {source}: {}", error.explained(text)))
    })?;
    Ok(documents.into_iter().map(|document| document.value).collect())
}
