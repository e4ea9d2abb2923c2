//! A folder that was dropped on the page: a Helm chart, a kustomization or plain manifests.

mod ignored;
#[cfg(test)]
mod ignored_tests;
mod manifests;
mod operands;
mod reach;

use base::path::is_archive;
use base::{BTreeSet, Str};
use cluster::{Cluster, Command as Input};
use helm::{Chart, Files, Options, Values, archive};
use i18n::t;
use protocol::{EditorReply, FolderFiles};

use super::list_paths;
use crate::credentials::unnamed::SOURCE;
use ignored::{Ignored, kustomization_inputs};
pub(crate) use reach::Reach;

const KUSTOMIZATIONS: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The longest name of a folder, which is also that of its Helm release.
const NAME_BYTES_MAX: usize = 40;

/// Which revision of a release a chart is rendered for.
#[derive(Clone, Copy)]
pub(crate) enum Revision {
    First,
    Next,
}

/// A folder as it was opened.
#[derive(Clone, Default)]
pub(crate) struct Folder {
    /// Its name in the terminal's home directory.
    pub name: String,
    /// Its files, by their paths in it.
    pub files: Files,
    ignored: Ignored,
}

/// What Apply sends for a folder.
struct Rendering {
    yaml: String,
    count: usize,
    /// The command that does the same in the terminal.
    command: String,
    /// The YAML files, charts and kustomizations that aren't among the plain manifests.
    left_out: Vec<String>,
}

impl Rendering {
    /// Describes the output of Helm or Kustomize, which was made from the files `sources`.
    fn generated(mut yaml: String, command: String, sources: Vec<String>) -> Rendering {
        let count = yaml.lines().filter(|line| line.starts_with("kind:")).count();
        if !yaml.is_empty() {
            for path in sources {
                yaml += &format!("{SOURCE}{path}\n");
            }
        }
        Rendering { yaml, count, command, left_out: Vec::new() }
    }

    fn status(&self) -> String {
        let summary: String = match self.count {
            0 => t!("folder-no-objects").into(),
            count => t!("folder-rendered", count, command = self.command.as_str()),
        };
        if self.left_out.is_empty() {
            return summary;
        }
        t!("folder-left-out", paths = list_paths(&self.left_out)) + " " + &summary
    }
}

impl From<FolderFiles> for Folder {
    fn from(FolderFiles { name, files }: FolderFiles) -> Folder {
        let mut folder = Folder { name, ..Folder::default() };
        folder
            .set_files(files.into_iter().map(|(path, text)| (path.into(), text.into())).collect());
        folder
    }
}

/// Splits a path into its folder, with the trailing slash, and its file name.
fn split(path: &str) -> (&str, &str) {
    path.split_at(path.rfind('/').map_or(0, |at| at + 1))
}

/// Returns the paths of a chart's files whose contents can be in its manifests.
fn chart_inputs(files: &Files) -> Vec<&str> {
    const ALWAYS_READ: [&str; 5] = ["Chart.yaml", "values.yaml", "templates", "crds", "charts"];
    let reads_others = files.values().any(|text| text.contains("Files"));

    let mut paths: Vec<&str> = files.keys().map(Str::as_str).collect();
    paths.retain(|path| {
        reads_others || ALWAYS_READ.contains(&path.split('/').next().unwrap_or_default())
    });
    paths
}

/// Makes the path in a chart's error relative to the folder. `root` is the chart's path there.
fn below_root(mut error: helm::Error, root: &str) -> helm::Error {
    if !error.file.is_empty() {
        error.file = format!("{root}{}", error.file).into();
    }
    error
}

/// Converts a file's bytes to text, whatever its encoding.
fn decode(contents: &str) -> String {
    manifest::decode(&base::bytes::bytes(contents))
}

/// Returns whether a path in a chart looks like values that override the defaults.
fn is_extra_values_file(path: &str) -> bool {
    let is_values =
        split(path).0 == "ci/" || (path.contains("values") && !path.starts_with("charts/"));
    is_values && is_yaml(path) && path != "values.yaml" && !path.starts_with("templates/")
}

fn is_yaml(path: &str) -> bool {
    path.ends_with(".yaml") || path.ends_with(".yml")
}

impl Folder {
    /// Unpacks what was dropped if it is one archive, and chooses the file to show first.
    pub fn open(dropped: FolderFiles) -> Result<(Folder, String), String> {
        let mut folder = Folder::from(dropped);
        let archive = folder
            .files
            .first_key_value()
            .filter(|(path, _)| folder.files.len() == 1 && is_archive(path));
        if let Some((path, packed)) = archive {
            match archive::unpack_as_folder(&base::bytes::bytes(packed)) {
                Ok(files) => {
                    let stem = path.split('.').next().unwrap_or_default().into();
                    folder.name = Chart::load(&files).map_or(stem, |chart| chart.name().into());
                    folder.set_files(files);
                }
                Err(error) => {
                    let reason = error.to_string();
                    return Err(t!("folder-unreadable", name = path.as_str(), reason));
                }
            }
        }

        // The name is also the release's, and the folder's in the terminal.
        let name = folder.name.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "-");
        let name = name[..name.len().min(NAME_BYTES_MAX)].trim_matches('-');

        let Some(first) = folder.first_file() else {
            return Err(t!("folder-empty").into());
        };

        folder.name = if name.is_empty() { "app" } else { name }.into();
        Ok((folder, first))
    }

    /// Returns the file that the editor shows first, which decides what is rendered.
    pub fn first_file(&self) -> Option<String> {
        // Opening a file counts as naming it, so an ignored one comes last.
        let allowed = self.unignored_files();
        let depth = |path: &str| path.matches('/').count();
        let rank = |path: &&Str| {
            let mut entry_points = ["values.yaml", "Chart.yaml"].iter().chain(&KUSTOMIZATIONS);
            let position = entry_points.position(|name| split(path).1 == *name);
            (
                !allowed.contains_key(*path),
                position.is_none(),
                !is_yaml(path),
                depth(path),
                position,
            )
        };
        let first = self.files.keys().min_by_key(rank)?.as_str();

        // A chart below plain manifests is only a part of the application.
        let manifest = self.first_manifest(&allowed);
        let is_package = self.package_of(first).is_some();
        let manifest = manifest.filter(|path| !is_package || depth(path) < depth(first));
        Some(manifest.unwrap_or(first).to_owned())
    }

    /// Returns the folder in the form that the browser stores.
    pub fn contents(&self) -> FolderFiles {
        let files = self.files.iter().map(|(path, text)| (path.to_string(), text.to_string()));
        FolderFiles { name: self.name.clone(), files: files.collect() }
    }

    /// Returns the folder with the files that it has now in the home directory.
    pub(super) fn as_in(&self, home: &Files) -> Folder {
        let mut current = self.clone();
        current.set_files(archive::below(home, &self.in_home("")));
        current
    }

    /// Converts a path in the home directory to one in this folder, if it's inside.
    pub fn relative<'a>(&self, path: &'a str) -> Option<&'a str> {
        path.strip_prefix(&self.name)?.strip_prefix('/')
    }

    fn in_home(&self, path: &str) -> Str {
        format!("{}/{path}", self.name).into()
    }

    fn set_files(&mut self, files: Files) {
        // Matching every path against every rule is too slow to repeat on each keystroke.
        let mut ignore_files = files.iter().filter(|(path, _)| path.ends_with("ignore"));
        let has_same_rules = ignore_files.all(|(path, text)| self.files.get(path) == Some(text));
        if !has_same_rules || !files.keys().eq(self.files.keys()) {
            self.ignored = Ignored::new(&files);
        }

        self.files = files;
    }

    /// Renders the chart or kustomization that a file belongs to, or else the plain manifests.
    pub(super) fn render(&self, path: &str, revision: Revision) -> EditorReply {
        let text = self.files.get(path).map(|contents| decode(contents)).unwrap_or_default();
        if scenario::is_scenario(&text) && course::text_kind(path, &text) == course::TextKind::Other
        {
            let status = t!("folder-scenario").into();
            return EditorReply::Rendered {
                yaml: Some(text),
                status,
                file: String::new(),
                line: 0,
            };
        }

        // Apply puts the result into the run, so it leaves out ignored files like a command that
        // names the open file and its chart.
        let chart = self.chart_of(path).unwrap_or_default().trim_end_matches('/');
        let files = self.ignored.allowed(&self.files, &[path.into(), chart.into()]);

        let rendered = if let Some(root) = self.chart_of(path) {
            let rendered = self.render_chart(&files, root, &path[root.len()..], revision);
            rendered.map_err(|error| below_root(error, root))
        } else if let Some(root) = self.kustomization_of(path) {
            self.render_kustomization(root)
        } else {
            self.join_manifests(&files, split(path).0)
        };
        match rendered {
            Ok(rendering) => {
                let status = rendering.status();
                EditorReply::Rendered {
                    yaml: Some(rendering.yaml),
                    status,
                    file: String::new(),
                    line: 0,
                }
            }
            Err(helm::Error { message, file, line, .. }) => {
                EditorReply::Rendered { yaml: None, status: message, file: file.to_string(), line }
            }
        }
    }

    fn render_kustomization(&self, root: &str) -> Result<Rendering, helm::Error> {
        let yaml = kubectl::kustomize(&self.files, &format!("./{root}"))?;
        let command = format!("kubectl apply -k {}", self.in_terminal(root));
        Ok(Rendering::generated(yaml, command, kustomization_inputs(&self.files, root)))
    }

    /// Returns a path in this folder as a word of a command in the home directory.
    fn in_terminal(&self, root: &str) -> String {
        let path = format!("./{}/{root}", self.name);
        protocol::shell_word(path.trim_end_matches('/'))
    }

    /// Returns the folders around a file that contain one of these files, outermost first.
    fn roots_with<'a>(&self, path: &'a str, markers: &[&str]) -> Vec<&'a str> {
        let folders = manifests::folders(path);
        let has =
            |folder: &str, marker| self.files.contains_key(format!("{folder}{marker}").as_str());
        folders.filter(|folder| markers.iter().any(|marker| has(folder, marker))).collect()
    }

    /// Returns the folder of the chart or kustomization that a file is in.
    fn package_of<'a>(&self, path: &'a str) -> Option<&'a str> {
        self.chart_of(path).or_else(|| self.kustomization_of(path))
    }

    fn chart_of<'a>(&self, path: &'a str) -> Option<&'a str> {
        self.roots_with(path, &["Chart.yaml"]).first().copied()
    }

    fn kustomization_of<'a>(&self, path: &'a str) -> Option<&'a str> {
        self.roots_with(path, &KUSTOMIZATIONS).pop()
    }

    /// Returns the manifests and the command that installs them. If the open file is another values
    /// file, such as `values-prod.yaml` or one in `ci/`, it overrides the defaults.
    fn render_chart(
        &self,
        files: &Files,
        root: &str,
        open: &str,
        revision: Revision,
    ) -> Result<Rendering, helm::Error> {
        let files = archive::below(files, root);
        let mut values = Values::default();
        let loaded = helm::Ignore::apply(&files);
        let chart = Chart::load(&loaded)?;
        let mut sources = chart_inputs(&loaded);
        let name = &self.name;
        let folder = self.in_terminal(root);
        let mut command = format!("helm upgrade --install {name} {folder}");
        if is_extra_values_file(open) {
            values.merge_file(open, files.get(open).map_or("", |text| text))?;
            command += &format!(" -f {folder}/{open}");
            sources.push(open);
        }

        let options = match revision {
            Revision::First => Options::new(name),
            Revision::Next => Options::new(name).next_revision(),
        };
        let mut rendered = helm::render(&chart, &values, &options)?;
        // Applying a test, or a hook for deletion, would run it at the wrong time.
        rendered.hooks.retain(|hook| hook.runs_at("pre-install") || hook.runs_at("post-install"));
        let sources = sources.iter().map(|path| format!("{root}{path}")).collect();
        Ok(Rendering::generated(rendered.template_output(true), command, sources))
    }

    /// Returns the files that `line` doesn't get, because they're ignored and it doesn't name them.
    /// Like those of `home`, which has the current files, the paths are in the home directory.
    pub fn ignored(&self, home: &Files, line: &str, cluster: &Cluster) -> Vec<Str> {
        let current = self.as_in(home);
        let mut allowed = current.allowed_for(line, cluster);

        // Deleting or moving `.gitignore` must not publish what it hid.
        let mut ignore_files = self.files.keys().filter(|path| path.ends_with("ignore"));
        if ignore_files.any(|path| !current.files.contains_key(path)) {
            let originally = self.allowed_for(line, cluster);
            allowed
                .retain(|path, _| originally.contains_key(path) || !self.files.contains_key(path));
        }

        let ignored = current.files.keys().filter(|path| !allowed.contains_key(*path));
        ignored.map(|path| self.in_home(path)).collect()
    }

    /// Returns the files that no ignore file lists.
    pub fn unignored_files(&self) -> Files {
        self.ignored.allowed(&self.files, &[])
    }

    /// Returns the files whose contents the terminal never got, by their paths in the home directory.
    pub fn unused_files(&self, cluster: &Cluster) -> Files {
        let written = self.written(cluster);
        let unused = self.files.iter().filter(|(path, _)| self.is_unused(path, &written, cluster));
        unused.map(|(path, text)| (self.in_home(path), text.clone())).collect()
    }

    /// Returns one of the [`Folder::unused_files`].
    pub fn unused(&self, path: &str, cluster: &Cluster) -> Option<Str> {
        let path = self.relative(path)?;
        let text = self.files.get(path)?;
        self.is_unused(path, &self.written(cluster), cluster).then(|| text.clone())
    }

    fn is_unused(&self, path: &str, written: &BTreeSet<&str>, cluster: &Cluster) -> bool {
        let name = self.in_home(path);
        cluster.has_placeholder(&name) || (!written.contains(path) && !cluster.has_had_file(&name))
    }

    /// Says which files `line` doesn't get, if any.
    pub(crate) fn ignored_notice(&self, line: &str, cluster: &Cluster) -> Option<String> {
        let allowed = self.allowed_for(line, cluster);
        let left_out = self.files.keys().filter(|path| !allowed.contains_key(*path));
        let mut paths: Vec<Str> =
            left_out.map(|path| self.in_home(self.ignored.outermost(path))).collect();
        paths.dedup();

        (!paths.is_empty()).then(|| t!("folder-ignored", paths = list_paths(&paths)))
    }

    /// Returns whether a command has read or listed anything inside the folder.
    pub fn is_used(&self, cluster: &Cluster) -> bool {
        self.written(cluster).iter().any(|path| !path.is_empty())
    }

    /// Returns the paths that the run has got, at least as placeholders. The empty one is the folder itself.
    fn written<'a>(&self, cluster: &'a Cluster) -> BTreeSet<&'a str> {
        let paths = cluster.log().iter().filter_map(|entry| match &entry.command {
            Input::File { name, .. } => self.relative(name),
            _ => None,
        });
        paths.collect()
    }

    /// Returns the files that aren't ignored, and those that `line` names.
    fn allowed_for(&self, line: &str, cluster: &Cluster) -> Files {
        let root = cluster.terminal_path(&format!("~/{}", self.name)) + "/";
        let mut named = Vec::new();
        for operand in operands::operands(line, cluster) {
            let absolute = operand.path + "/";
            let Some(path) = absolute.strip_prefix(&root) else { continue };

            if operand.is_kustomized {
                named.extend(kustomization_inputs(&self.files, path));
            } else {
                named.push(path.trim_end_matches('/').to_owned());
            }
        }
        self.ignored.allowed(&self.files, &named)
    }
}

/// Returns a folder with one Markdown file, whose name gets the extension `.md` if it lacks one.
pub(crate) fn notes_folder(name: &str, text: String) -> FolderFiles {
    let stem = match name.rsplit_once('.') {
        Some((stem, ending)) if ending.chars().all(|c| c.is_ascii_alphabetic()) => stem,
        _ if name.is_empty() => "notes",
        _ => name,
    };
    let path = if course::is_markdown(name) { name.to_owned() } else { format!("{stem}.md") };
    FolderFiles { name: stem.into(), files: vec![(path, text)] }
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) const CHART: (&str, &str) = ("Chart.yaml", "name: shop\nversion: 1.0.0");
    pub(super) const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

    pub(super) fn dropped(files: &[(&str, &str)]) -> FolderFiles {
        let files = files.iter().map(|(path, text)| (path.to_string(), text.to_string()));
        FolderFiles { name: "shop".into(), files: files.collect() }
    }

    #[track_caller]
    fn check(files: &[(&str, &str)], open: &str, expected: &str) {
        let EditorReply::Rendered { yaml, status, file, line } =
            Folder::from(dropped(files)).render(open, Revision::First)
        else {
            panic!("not rendered")
        };
        let shown = yaml.unwrap_or(format!("{file}:{line} {status}"));
        assert!(shown.contains(expected), "{shown}");
    }

    #[test]
    fn a_chart_is_rendered_with_the_values_file_that_is_open() {
        let template = ("templates/a.yaml", "size: {{ .Values.size }}");
        let files = [CHART, template, ("values.yaml", "size: 1"), ("values-prod.yaml", "size: 9")];
        check(&files, "values.yaml", "size: 1");
        check(&files, "values-prod.yaml", "size: 9");
    }

    #[test]
    fn errors_name_their_file_and_missing_dependencies() {
        check(
            &[("x/Chart.yaml", CHART.1), ("x/templates/a.yaml", "\n{{ end }}")],
            "x/Chart.yaml",
            "x/templates/a.yaml:2",
        );
        let chart = format!("{}\ndependencies: [{{name: redis}}]", CHART.1);
        check(&[("Chart.yaml", &chart)], "Chart.yaml", "missing in charts/ directory: redis");
    }

    #[test]
    fn the_nearest_kustomization_or_the_plain_manifests_are_rendered() {
        let files = [
            ("base/a.yaml", CONFIG_MAP),
            ("base/kustomization.yaml", "resources: [a.yaml]"),
            ("prod/kustomization.yaml", "resources: [../base]\nnamePrefix: prod-"),
            ("plain.yaml", CONFIG_MAP),
        ];
        check(&files, "prod/kustomization.yaml", "name: prod-a");
        check(&files, "base/a.yaml", "name: a");
        check(&files, "plain.yaml", "# Source: plain.yaml");
    }

    #[test]
    fn an_archive_opens_at_its_values() {
        let files = Folder::from(dropped(&[CHART, ("values.yaml", "")])).files;
        let packed = base::bytes::text(&archive::pack("x", &files));
        let (folder, first) = Folder::open(dropped(&[("x-1.0.0.tgz", &packed)])).unwrap();
        assert_eq!(
            (folder.name.as_str(), folder.files.len(), first.as_str()),
            ("shop", 2, "values.yaml")
        );
    }
}
