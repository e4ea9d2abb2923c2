//! Answers the editor's requests, from its language service and the run's files.

use protocol::{Ask, EditorReply, LessonState};

use super::Workspace;
use crate::observe::conceal::hides_diagnosis;
use crate::run::Run;
use crate::workspace::folder::{Folder, Revision};

/// Files with more bytes than this are validated only on apply, not while typing.
const TEXT_MAX: usize = 512 * 1024;

impl Workspace {
    /// Returns the reply to a request from the editor.
    pub fn answer(&self, ask: Ask, run: Option<&Run>, lesson: Option<&LessonState>) -> EditorReply {
        let cluster = run.map(|run| run.cluster());

        match ask {
            Ask::Check { text } if text.len() > TEXT_MAX => EditorReply::Remarks(Vec::new()),
            Ask::Check { text } => EditorReply::Remarks(editor::problems(&text)),
            Ask::Look { text, line, column } => {
                editor::complete(&text, line as usize, column as usize, cluster)
            }
            // The notes would point at the lines that a faulty release changes.
            Ask::Compare { .. } if lesson.is_some_and(hides_diagnosis) => {
                EditorReply::Remarks(Vec::new())
            }
            Ask::Compare { text } => {
                let mut notes = cluster
                    .map_or_else(Vec::new, |cluster| editor::live_differences(&text, cluster));
                notes.extend(editor::assumed_fields(&text));
                EditorReply::Remarks(notes)
            }
            Ask::Clean { text } => EditorReply::Text(editor::clean(&text)),
            Ask::InsertPart { text, line, columns, part } => {
                let columns = columns.start as usize..columns.end as usize;
                editor::insert_part(&text, line as usize, columns, &part)
            }
            Ask::Paths => {
                let files = run.map(|run| self.files(run)).unwrap_or_default();
                EditorReply::Paths(files.keys().map(ToString::to_string).collect())
            }
            Ask::RenderFolder { path } => self.render_folder(&path, Revision::First, run),
            Ask::Templates => EditorReply::Templates(editor::templates()),
        }
    }

    /// Renders the opened folder that contains a file. The reply is always
    /// [`EditorReply::Rendered`].
    pub fn render_folder(&self, path: &str, revision: Revision, run: Option<&Run>) -> EditorReply {
        let Some(folder) = self.folder_of(path) else {
            return Folder::default().render("", revision);
        };
        let files = run.map(|run| self.files(run)).unwrap_or_default();
        folder.as_in(&files).render(folder.relative(path).unwrap_or_default(), revision)
    }
}
