//! Selects the plain manifests of a folder and its subfolders, and writes the command that applies them.

use api::json::{Json, text_at};
use base::{BTreeSet, Str};
use helm::Files;

use super::ignored::kustomization_inputs;
use super::{Folder, KUSTOMIZATIONS, Rendering, SOURCE, decode, is_yaml, split};

/// The API groups of files that a tool reads, and no API server.
const TOOL_GROUPS: [&str; 9] = [
    "orrery.dev",
    "skaffold",
    "kind.x-k8s.io",
    "k3d.io",
    "eksctl.io",
    "kubeadm.k8s.io",
    "audit.k8s.io",
    "backstage.io",
    "kuttl.dev",
];

/// A file of Kubernetes objects.
struct Manifest<'a> {
    path: &'a str,
    text: String,
    /// The kind, namespace and name of each object.
    objects: Vec<[String; 3]>,
}

impl<'a> Manifest<'a> {
    /// Returns `None` for any other file, such as a scene or a CI workflow.
    fn read(path: &'a str, contents: &str) -> Result<Option<Manifest<'a>>, helm::Error> {
        let text = decode(contents);
        if !text.contains("apiVersion") || scenario::is_scenario(&text) {
            return Ok(None);
        }
        let documents = manifest::parse(&text).map_err(|error| helm::Error {
            message: error.in_file(path),
            file: path.into(),
            line: error.position().map_or(0, |at| at.line as u32),
            is_gap: false,
        })?;

        let mut objects = Vec::new();
        for value in documents.iter().map(|document| &document.value) {
            let Some(version) = value.get("apiVersion").and_then(Json::as_str) else {
                continue;
            };
            let group = version.split('/').next().unwrap_or_default();
            let is_kubeconfig = value.get("clusters").is_some();
            if is_kubeconfig || TOOL_GROUPS.contains(&group) || group.ends_with(".config.k8s.io") {
                return Ok(None);
            }

            for object in value.get("items").map_or(std::slice::from_ref(value), Json::items) {
                let field = |path: &[&str]| text_at(object, path).to_owned();
                let namespace = field(&["metadata", "namespace"]);
                objects.push([field(&["kind"]), namespace, field(&["metadata", "name"])]);
            }
        }
        Ok((!objects.is_empty()).then_some(Manifest { path, text, objects }))
    }

    /// Returns whether other objects may need one of these to exist first.
    fn is_prerequisite(&self) -> bool {
        self.objects
            .iter()
            .any(|[kind, ..]| kind == "Namespace" || kind == "CustomResourceDefinition")
    }
}

impl Folder {
    /// Returns the least nested plain manifest.
    pub(super) fn first_manifest<'a>(&self, files: &'a Files) -> Option<&'a str> {
        let mut candidates = self.candidates(files, None);
        base::sort::by_key(&mut candidates, |(path, _)| path.matches('/').count());
        candidates.into_iter().find_map(|(path, text)| Some(Manifest::read(path, text).ok()??.path))
    }

    /// Joins the manifests of the widest folder around `directory` that defines no object twice, as
    /// one with `dev` and `prod` does. Without such a folder, it joins those of `directory` itself.
    pub(super) fn join_manifests(
        &self,
        files: &Files,
        directory: &str,
    ) -> Result<Rendering, helm::Error> {
        let candidates = self.candidates(files, Some(directory));
        // This runs after each edit, so it doesn't parse all of a large repository.
        let size: usize = candidates.iter().map(|(_, text)| text.len()).sum();

        let mut manifests = Vec::new();
        for (path, text) in candidates {
            if split(path).0 == directory {
                manifests.extend(Manifest::read(path, text)?);
            } else if size <= manifest::TEXT_BYTES_MAX {
                manifests.extend(Manifest::read(path, text).ok().flatten());
            }
        }
        match folders(directory).find(|root| !has_duplicates(&manifests, root)) {
            Some(root) => manifests.retain(|manifest| manifest.path.starts_with(root)),
            None => manifests.retain(|manifest| split(manifest.path).0 == directory),
        }

        let included: BTreeSet<&str> = manifests.iter().map(|manifest| manifest.path).collect();
        let mut excluded: Vec<&str> = files.keys().map(Str::as_str).collect();
        excluded.retain(|path| is_read_by_kubectl(path) && !included.contains(path));
        let command = self.apply_command(&manifests, &excluded);

        base::sort::by_key(&mut manifests, |manifest| (!manifest.is_prerequisite(), manifest.path));
        let mut yaml = String::new();
        for Manifest { path, text, .. } in &manifests {
            let text = text.trim_end().trim_start_matches("---\n");
            yaml += &format!("---\n{SOURCE}{path}\n{text}\n");
        }

        let mut left_out = Vec::new();
        for path in excluded.into_iter().filter(|path| is_yaml(path) && !is_hidden(path)) {
            left_out.push(self.package_of(path).unwrap_or(path).to_owned());
        }
        left_out.dedup();

        let count = manifests.iter().map(|manifest| manifest.objects.len()).sum();
        Ok(Rendering { yaml, count, command, left_out })
    }

    /// Returns the files of the `open` directory, and the visible ones that no chart or kustomization uses.
    fn candidates<'a>(&self, files: &'a Files, open: Option<&str>) -> Vec<(&'a str, &'a str)> {
        let mut kustomized: BTreeSet<String> = BTreeSet::new();
        for path in files.keys().filter(|path| KUSTOMIZATIONS.contains(&split(path).1)) {
            kustomized.extend(kustomization_inputs(files, split(path).0));
        }

        let is_plain = |path: &str| {
            !is_hidden(path) && !kustomized.contains(path) && self.package_of(path).is_none()
        };
        let is_candidate = |path: &str| {
            is_read_by_kubectl(path) && (open == Some(split(path).0) || is_plain(path))
        };
        let entries = files.iter().map(|(path, text)| (path.as_str(), text.as_str()));
        entries.filter(|(path, _)| is_candidate(path)).collect()
    }

    /// Returns the command that applies `manifests` and none of the `excluded` files.
    fn apply_command(&self, manifests: &[Manifest<'_>], excluded: &[&str]) -> String {
        let directories: BTreeSet<&str> =
            manifests.iter().map(|manifest| split(manifest.path).0).collect();
        let is_recursive = directories.len() > 1;

        // A folder with an excluded file can't be an operand.
        let mut mixed: BTreeSet<&str> = excluded.iter().map(|path| split(path).0).collect();
        if is_recursive {
            mixed.extend(excluded.iter().copied().flat_map(folders));
        }

        // kubectl goes by name, so it could reach a Namespace after the objects in it.
        let late = manifests.iter().skip_while(|manifest| manifest.is_prerequisite());
        let late = late.filter(|manifest| manifest.is_prerequisite());
        let mut operands: Vec<&str> = late.map(|manifest| manifest.path).collect();
        for path in manifests.iter().map(|manifest| manifest.path) {
            let mut around =
                folders(path).filter(|folder| is_recursive || *folder == split(path).0);
            let operand = around.find(|folder| !mixed.contains(folder)).unwrap_or(path);
            if !operands.contains(&operand) {
                operands.push(operand);
            }
        }

        let mut command =
            String::from(if is_recursive { "kubectl apply -R" } else { "kubectl apply" });
        for operand in operands {
            command += &format!(" -f {}", self.in_terminal(operand));
        }
        command
    }
}

/// Returns whether two directories below `root` define the same object.
fn has_duplicates(manifests: &[Manifest<'_>], root: &str) -> bool {
    let mut directories = base::BTreeMap::new();
    for manifest in manifests.iter().filter(|manifest| manifest.path.starts_with(root)) {
        let directory = split(manifest.path).0;
        // The components of one application often repeat its Namespace.
        for object in manifest.objects.iter().filter(|[kind, ..]| kind != "Namespace") {
            if directories.insert(object, directory).is_some_and(|other| other != directory) {
                return true;
            }
        }
    }
    false
}

/// Returns the folders around a path, outermost first, with their trailing slashes.
pub(super) fn folders(path: &str) -> impl Iterator<Item = &str> {
    [""].into_iter().chain(path.match_indices('/').map(move |(at, _)| &path[..=at]))
}

fn is_read_by_kubectl(path: &str) -> bool {
    is_yaml(path) || path.ends_with(".json")
}

fn is_hidden(path: &str) -> bool {
    path.starts_with('.') || path.contains("/.")
}

#[cfg(test)]
mod tests {
    use protocol::EditorReply;

    use crate::workspace::folder::tests::{CHART, dropped};
    use crate::workspace::folder::{Folder, Revision};

    const A: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";
    const B: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}";
    const SCENARIO: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\n";

    /// Checks the start and the end of the status that a dropped folder opens with.
    #[track_caller]
    fn check(files: &[(&str, &str)], start: &str, end: &str) {
        let (folder, first) = Folder::open(dropped(files)).unwrap();
        let EditorReply::Rendered { status, .. } = folder.render(&first, Revision::First) else {
            panic!("not rendered")
        };
        assert!(status.starts_with(start) && status.ends_with(end), "{status}");
    }

    #[test]
    fn subfolders_count() {
        check(&[("a.yaml", A), ("b.yaml", B)], "2 objects", "apply -f ./shop");
        check(&[("a.yaml", A), ("x/y/b.json", B)], "2 objects", "apply -R -f ./shop");
        check(&[("x/a.yaml", A), ("y/b.yaml", B)], "2 objects", "apply -R -f ./shop");
    }

    #[test]
    fn the_files_of_other_tools_are_left_out() {
        let files = [
            (".github/workflows/ci.yml", "on: push"),
            ("a.yaml", A),
            ("base/a.yaml", A),
            ("chart/Chart.yaml", CHART.1),
            ("chart/templates/a.yaml", A),
            ("demo.yaml", SCENARIO),
            ("my app/b.yaml", B),
            ("prod/kustomization.yaml", "resources: [../base/a.yaml]"),
        ];
        let start = "Not included: base/a.yaml, chart/, demo.yaml, prod/. 2 objects";
        check(&files, start, "apply -R -f ./shop/a.yaml -f './shop/my app'");
    }

    #[test]
    fn alternatives_are_not_applied_together() {
        let files = [("dev/a.yaml", A), ("prod/a.yaml", A)];
        check(&files, "Not included: prod/a.yaml. 1 object", "apply -f ./shop/dev");
    }

    #[test]
    fn a_namespace_comes_first() {
        let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}";
        check(&[("a/a.yaml", A), ("ns.yaml", namespace)], "2", "-R -f ./shop/ns.yaml -f ./shop");
    }

    #[test]
    fn a_scenario_opens_alone() {
        check(&[("a.yaml", SCENARIO), ("b.yaml", SCENARIO)], "This file", "");
    }
}
