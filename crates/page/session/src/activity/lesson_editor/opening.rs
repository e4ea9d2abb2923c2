//! Creates a draft from a cluster, a lesson, a tutorial's chapter or a file.

use authoring::Draft;
use i18n::t;
use protocol::{DraftSource, Message, Start};

use super::{LessonEditor, Position, Recording, files};
use crate::activity::NextRun;
use crate::activity::tutorial::Tutorial;
use crate::run::{Run, StartError};
use crate::workspace::Workspace;

/// Returns the run in which a new draft is written, and a notice about what the draft lacks. Returns
/// `None` while a chapter's files are being downloaded.
pub(crate) fn open(
    source: &DraftSource,
    run: &Run,
    workspace: &mut Workspace,
    tutorial: &mut Tutorial,
) -> Result<Option<(NextRun, Option<Message>)>, String> {
    let (draft, left_out) = match source {
        DraftSource::Cluster => {
            let mut draft = Draft::new(&run.origin().file());
            let left_out = draft.start_from(run.live());
            files::remove_credentials(&mut draft, workspace);
            draft.insert_step(0);
            (draft, left_out)
        }
        DraftSource::Lesson => (Draft::open(&run.origin().file())?, Vec::new()),
        DraftSource::File(bytes) => {
            let text = manifest::read_text(bytes).map_err(|error| t!("open-file-error", error))?;
            (Draft::open(&text).map_err(|error| t!("open-file-error", error))?, Vec::new())
        }
        DraftSource::Chapter => match tutorial.chapter_as_draft(workspace, run) {
            Some(converted) => converted?,
            None => return Ok(None),
        },
    };

    let mut editor = LessonEditor::new(draft);
    let run = match first_run(&editor.draft) {
        Ok(run) => {
            editor.position =
                Some(Position { fingerprint: editor.draft.fingerprint(0), log_length: 0 });
            if *source == DraftSource::Cluster {
                editor.recording = Some(Recording::default());
            }
            run
        }
        // If the lesson's cluster doesn't start, the editor is the place to fix that.
        Err(_) => Run::default_cluster(),
    };

    let next = NextRun { run, scene: None, editor: Some(editor) };
    Ok(Some((next, files::left_out_notice(&left_out))))
}

/// Starts the cluster in which a draft's first step opens.
pub(super) fn first_run(draft: &Draft) -> Result<Run, StartError> {
    Run::new(&Start::File(draft.start_file()))
}
