//! The editor's language service: diagnostics, completions and differences from the live cluster.
//!
//! It uses the API schemas and validation directly instead of sending requests, so typing neither
//! changes the run nor waits for it. Errors that need a request, such as an exceeded quota or a
//! name conflict, appear on apply.

mod check;
mod clean;
mod compare;
mod completion;
mod fields;
mod folder;
mod structure;

use protocol::{Ask, EditorCommand, EditorReply, Message, Problem, Template};

use crate::Host;

pub(crate) use check::problems;
pub(crate) use clean::clean;
pub(crate) use compare::immutable_pod_field;
pub(crate) use folder::{Folder, Reach};
pub use structure::levels;

/// Maximum number of diagnostics per file.
const DIAGNOSTICS_MAX: usize = 100;
/// Files with more bytes than this are validated only on apply, not while typing.
const TEXT_MAX: usize = 512 * 1024;

impl Host {
    /// Handles a request from the editor and returns the reply.
    pub fn answer(&mut self, command: EditorCommand) -> Message {
        let cluster = self.run.as_ref().map(|run| &run.cluster);
        let files = || self.run.as_ref().map(|run| self.workspace.files(run)).unwrap_or_default();
        let answer = match command.ask {
            Ask::Check { text } if text.len() > TEXT_MAX => EditorReply::Remarks(Vec::new()),
            Ask::Check { text } => EditorReply::Remarks(check::problems(&text)),
            Ask::Look { text, line, column } => {
                completion::look(&text, line as usize, column as usize, cluster)
            }
            // The notes would point at the lines that a faulty release changes.
            Ask::Compare { .. } if self.is_diagnosing() => EditorReply::Remarks(Vec::new()),
            Ask::Compare { text } => EditorReply::Remarks(
                cluster.map_or_else(Vec::new, |cluster| compare::diagnostics(&text, cluster)),
            ),
            Ask::Clean { text } => EditorReply::Text(clean::clean(&text)),
            Ask::Paths => EditorReply::Paths(files().keys().map(ToString::to_string).collect()),
            Ask::RenderFolder { path } => match self.workspace.folder_of(&path) {
                Some(folder) => {
                    folder.as_in(&files()).render(folder.relative(&path).unwrap_or_default())
                }
                None => Folder::default().render(""),
            },
            Ask::Templates => EditorReply::Templates(templates()),
        };
        Message::Editor(protocol::EditorMessage { number: command.number, answer })
    }

    fn is_diagnosing(&self) -> bool {
        let step = self.lesson.as_ref().and_then(|lesson| lesson.steps.last());
        step.is_some_and(|step| step.hide_diagnosis)
    }
}

/// Creates a diagnostic at field `path` of a document.
fn diagnostic(document: &manifest::Document, path: &str, message: String) -> Problem {
    let at = document.locate(path).map(|found| found.mark());
    let (line, column) = at.map_or((document.line(), 1), |at| (at.line, at.column));
    Problem { line: line as u32, column: column as u32, message, advice: String::new() }
}

/// Returns the manifests in `templates.yaml`. Each starts with a comment that describes its kind.
/// The demo application comes last.
fn templates() -> Vec<Template> {
    let texts = assets::text("templates.yaml").split("\n---\n");
    let read = |text: &str| {
        let (about, text) = text.trim().strip_prefix("# ")?.split_once('\n')?;
        let kind = text.lines().find_map(|line| line.strip_prefix("kind: "))?;
        Some(Template { kind: kind.into(), about: about.into(), text: format!("{text}\n") })
    };
    let demo = Template {
        kind: "Orbit Café".into(),
        about: "A demo application with a frontend, an API and a database.".into(),
        text: assets::text("orbit-cafe.yaml").into(),
    };
    texts.filter_map(read).chain([demo]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Kinds that need no template: the cluster creates them, or they are requests rather than
    /// stored objects.
    const NOT_WRITTEN: &[&str] = &[
        "Binding",
        "CertificateSigningRequest",
        "ComponentStatus",
        "ControllerRevision",
        "EndpointSlice",
        "Endpoints",
        "Event",
        "Eviction",
        "IPAddress",
        "Lease",
        "PodTemplate",
        "ResourceSlice",
        "Scale",
        "VolumeAttachment",
        "CSINode",
        "CSIStorageCapacity",
        "APIService",
    ];

    #[test]
    fn every_user_created_kind_has_a_template() {
        let templates = templates();
        let written = api::KINDS.iter().map(|info| info.kind).filter(|kind| {
            !kind.ends_with("Review") && *kind != "TokenRequest" && !NOT_WRITTEN.contains(kind)
        });
        let missing: Vec<_> = written
            .filter(|kind| !templates.iter().any(|template| template.kind == *kind))
            .collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn templates_are_valid() {
        for template in templates() {
            assert_eq!(check::problems(&template.text), [], "{}", template.kind);
        }
    }
}
