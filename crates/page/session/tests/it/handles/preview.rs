//! Compares the diff that a handle previews with what its command does.

use api::Json;
use protocol::{Field, LineChange, Manifest, ManifestDocument, ManifestLine, ManifestQuery};

use super::Demo;

impl Demo {
    /// Previews a command and runs it.
    pub(super) fn run_previewed(&mut self, command: &str) {
        let hash = self.page.trace_hash();
        let query = ManifestQuery { preview: Some(command.into()), ..ManifestQuery::default() };
        let preview = self.page.manifest(query);
        assert_eq!(self.page.trace_hash(), hash, "the preview of {command} changed the run");
        assert_eq!(preview.preview_error, "");

        let previewed = changed(&preview);
        let writes = !command.starts_with("kubectl exec") && !command.starts_with("curl");
        assert_eq!(!previewed.is_empty(), writes, "{command}");

        previewed.iter().for_each(|document| self.check_side(document, LineChange::Removed));
        self.run(command);
        previewed.iter().for_each(|document| self.check_side(document, LineChange::Added));

        // The diff stays for the objects that were neither created nor deleted.
        let mut modified = previewed;
        modified.retain(|document| diff(document).all(|line| line.path != "kind"));
        let result = self.page.manifest(ManifestQuery::default());
        if writes {
            assert_eq!(summary(&changed(&result)), summary(&modified), "{command}");
        }
    }

    /// Checks that kubectl prints the values of one side of a diff.
    fn check_side(&mut self, document: &ManifestDocument, side: LineChange) {
        let get = match document.key.split('/').collect::<Vec<_>>()[..] {
            [kind, namespace, name] => format!("kubectl get {kind} {name} -n {namespace} -o json"),
            _ => format!("kubectl get {} -o json", document.key),
        };
        let object = Json::parse(self.page.run(&get).1.as_bytes()).unwrap_or_default();

        for line in diff(document).filter(|line| line.change == Some(side)) {
            let value = Field::steps(&line.path).try_fold(&object, |value, step| match value {
                Json::Array(items) => items.get(step.split('=').next()?.parse::<usize>().ok()?),
                _ => value.get(step),
            });
            let value = value.unwrap_or_else(|| panic!("{} has no {}", document.key, line.path));
            if value.fields().is_empty() && value.items().is_empty() && !document.has_hidden_values
            {
                let text = line.text();
                let shown =
                    text.split_once(": ").map_or(text.trim_start_matches([' ', '-']), |it| it.1);
                assert!(manifest::to_yaml(value).contains(shown), "{text} isn't {value}");
            }
        }
    }
}

fn diff(document: &ManifestDocument) -> impl Iterator<Item = &ManifestLine> {
    document.lines.iter().filter(|line| line.change.is_some())
}

fn changed(manifest: &Manifest) -> Vec<&ManifestDocument> {
    manifest.documents.iter().filter(|document| diff(document).next().is_some()).collect()
}

fn summary(documents: &[&ManifestDocument]) -> Vec<String> {
    let lines = documents.iter().flat_map(|it| diff(it).map(|line| (&it.key, line)));
    lines
        .map(|(key, line)| format!("{key} {:?} {} {}", line.change, line.path, line.text().trim()))
        .collect()
}
