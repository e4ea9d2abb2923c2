//! Answers the editor's requests, from its language service and the run's files.

use protocol::{Ask, EditorCommand, EditorReply, Message};

use crate::Host;
use crate::folder::Folder;

/// Files with more bytes than this are validated only on apply, not while typing.
const TEXT_MAX: usize = 512 * 1024;

impl Host {
    /// Handles a request from the editor and returns the reply.
    pub fn answer(&mut self, command: EditorCommand) -> Message {
        let cluster = self.run.as_ref().map(|run| &run.cluster);
        let files = || self.run.as_ref().map(|run| self.workspace.files(run)).unwrap_or_default();
        let answer = match command.ask {
            Ask::Check { text } if text.len() > TEXT_MAX => EditorReply::Remarks(Vec::new()),
            Ask::Check { text } => EditorReply::Remarks(editor::problems(&text)),
            Ask::Look { text, line, column } => {
                editor::complete(&text, line as usize, column as usize, cluster)
            }
            // The notes would point at the lines that a faulty release changes.
            Ask::Compare { .. } if self.is_diagnosing() => EditorReply::Remarks(Vec::new()),
            Ask::Compare { text } => EditorReply::Remarks(
                cluster.map_or_else(Vec::new, |cluster| editor::live_differences(&text, cluster)),
            ),
            Ask::Clean { text } => EditorReply::Text(editor::clean(&text)),
            Ask::Paths => EditorReply::Paths(files().keys().map(ToString::to_string).collect()),
            Ask::RenderFolder { path } => match self.workspace.folder_of(&path) {
                Some(folder) => {
                    folder.as_in(&files()).render(folder.relative(&path).unwrap_or_default())
                }
                None => Folder::default().render(""),
            },
            Ask::Templates => EditorReply::Templates(editor::templates()),
        };
        Message::Editor(protocol::EditorMessage { number: command.number, answer })
    }

    fn is_diagnosing(&self) -> bool {
        let step = self.lesson.as_ref().and_then(|lesson| lesson.steps.last());
        step.is_some_and(|step| step.hide_diagnosis)
    }
}
