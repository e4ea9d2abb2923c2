//! Answers to the editor: what is wrong with a text, what could stand at a place, and where the cluster differs.
//!
//! Everything is worked out from the API's own tables and rules without a request, so that typing neither changes a
//! run nor waits for one. What only a request could tell (quotas, a name that is taken) is told when it is applied.

mod check;
mod clean;
mod compare;
mod drafts;
mod fields;
mod hints;
mod place;

use protocol::{Ask, EditorCommand, EditorReply, Message, Problem, Template};

use crate::Host;

pub(crate) use drafts::Drafts;
pub use place::levels;

/// So many remarks are told of one text.
const REMARKS_MAX: usize = 100;
/// A longer text is looked at when it is applied, not while it is typed.
const TEXT_MAX: usize = 512 * 1024;

impl Host {
    /// Answers the editor.
    pub fn answer(&mut self, command: EditorCommand) -> Message {
        let cluster = self.run.as_ref().map(|run| &run.cluster);
        let answer = match command.ask {
            Ask::Check { text } if text.len() > TEXT_MAX => EditorReply::Remarks(Vec::new()),
            Ask::Check { text } => EditorReply::Remarks(check::problems(&text)),
            Ask::Look { text, line, column } => {
                hints::look(&text, line as usize, column as usize, cluster)
            }
            Ask::Compare { text } => EditorReply::Remarks(
                cluster.map_or_else(Vec::new, |own| compare::remarks(&text, own)),
            ),
            Ask::Clean { text } => EditorReply::Text(clean::clean(&text)),
            Ask::Files(files) => {
                self.drafts.set(files);
                EditorReply::Remarks(Vec::new())
            }
            Ask::Templates => EditorReply::Templates(templates()),
        };
        Message::Editor(protocol::EditorMessage { number: command.number, answer })
    }
}

/// A remark at a place of a document.
fn remark(document: &manifest::Document, path: &str, message: String) -> Problem {
    let at = document.locate(path).map(|found| found.mark());
    let (line, column) = at.map_or((document.line(), 1), |at| (at.line, at.column));
    Problem { line: line as u32, column: column as u32, message }
}

/// The manifests of `templates.yaml`: each begins with a comment that says what the kind is for.
fn templates() -> Vec<Template> {
    let texts = assets::text("templates.yaml").split("\n---\n");
    let read = |text: &str| {
        let (about, text) = text.trim().strip_prefix("# ")?.split_once('\n')?;
        let kind = text.lines().find_map(|line| line.strip_prefix("kind: "))?;
        Some(Template { kind: kind.into(), about: about.into(), text: format!("{text}\n") })
    };
    texts.filter_map(read).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Nobody writes these by hand: the cluster does, or they are questions and not objects.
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
    fn every_kind_that_people_write_has_a_template() {
        let templates = templates();
        let written = api::KINDS.iter().map(|info| info.kind).filter(|kind| {
            !kind.ends_with("Review") && *kind != "TokenRequest" && !NOT_WRITTEN.contains(kind)
        });
        let missing: Vec<_> =
            written.filter(|kind| !templates.iter().any(|one| one.kind == *kind)).collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn nothing_is_wrong_with_a_template() {
        for template in templates() {
            assert_eq!(check::problems(&template.text), [], "{}", template.kind);
        }
    }
}
