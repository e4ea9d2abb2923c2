//! Creates a draft from a cluster, a lesson, a tutorial's chapter or a file.

use authoring::Draft;
use i18n::t;
use protocol::{DraftSource, Start};

use super::{LessonEditor, Position, Recording, files};
use crate::Host;
use crate::run::{Run, StartError};

impl Run {
    /// Starts the cluster in which a draft's first step opens.
    pub(super) fn for_draft(draft: &Draft) -> Result<Run, StartError> {
        Run::new(&Start::File(draft.start_file()))
    }
}

impl Host {
    pub(super) fn open_draft(&mut self, source: DraftSource, wall: f64) -> Result<(), String> {
        let Some(run) = &self.run else { return Ok(()) };
        let mut left_out = Vec::new();
        let draft = match &source {
            DraftSource::Cluster => {
                let mut draft = Draft::new(&run.scenario_text());
                left_out = draft.start_from(run.live());
                files::remove_credentials(&mut draft, &self.state.workspace);
                draft.insert_step(0);
                draft
            }
            DraftSource::Lesson => Draft::open(&run.scenario_text())?,
            DraftSource::File(bytes) => {
                let text =
                    manifest::read_text(bytes).map_err(|error| t!("open-file-error", error))?;
                Draft::open(&text).map_err(|error| t!("open-file-error", error))?
            }
            DraftSource::Chapter => {
                match self.state.tutorial.chapter_as_draft(&mut self.state.workspace, run) {
                    Some(converted) => {
                        let draft;
                        (draft, left_out) = converted?;
                        draft
                    }
                    None => return Ok(()),
                }
            }
        };

        // If the lesson's cluster doesn't start, the editor is the place to fix that.
        let started = Run::for_draft(&draft).ok();
        let mut editor = LessonEditor::new(draft);
        if started.is_some() {
            editor.position =
                Some(Position { fingerprint: editor.draft.fingerprint(0), log_length: 0 });
            editor.recording = (source == DraftSource::Cluster).then(Recording::default);
        }

        let mut run = started.unwrap_or_else(Run::default_cluster);
        run.editor = Some(editor);
        self.replace_run(run, wall);
        self.out.extend(files::left_out_notice(&left_out));
        Ok(())
    }
}
