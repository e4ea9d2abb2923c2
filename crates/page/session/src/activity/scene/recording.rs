//! Saves the bookmarks of the live branch as a scene file, and opens that in the editor.

#[cfg(test)]
mod tests;

use authoring::{Moment, RecordedScene, SceneSource};
use history::BranchId;
use i18n::t;
use protocol::{Message, SceneBookmark, TerminalMessage};
use scenario::ViewSpec;

use crate::observe::feed::instant;
use crate::outbox::Outbox;
use crate::run::Run;

const FILE_NAME: &str = "my-scene.yaml";

/// Opens a scene with a step for each bookmark. Its first lines say what it lacks.
pub(crate) fn open_in_editor(run: &Run, bookmarks: &[SceneBookmark], out: &mut Outbox) {
    let RecordedScene { text, notes } = match record(run, bookmarks) {
        Ok(scene) => scene,
        Err(reason) => return out.notice(reason),
    };

    let mut file = String::new();
    for note in &notes {
        file.extend(["# ", note.replace(char::is_control, " ").as_str(), "\n"]);
    }
    file.push_str(&text);

    let edit = TerminalMessage::Edit { name: FILE_NAME.into(), text: file, program: None };
    out.push(Message::Terminal(edit));
    if !notes.is_empty() {
        out.notice(t!("export-scene-incomplete"));
    }
}

fn record(run: &Run, bookmarks: &[SceneBookmark]) -> Result<RecordedScene, String> {
    let mut moments: Vec<Moment> = bookmarks.iter().filter_map(|it| locate(run, it)).collect();
    base::sort::by_key(&mut moments, |moment| (moment.at, moment.log_length));

    let mut scene = authoring::record_scene(&SceneSource {
        file: &run.origin().file(),
        cluster: run.live(),
        moments: &moments,
        examples_url: viewmodel::EXAMPLES_URL,
    })?;

    let count = bookmarks.len() - moments.len();
    if count > 0 {
        scene.notes.push(t!("export-scene-other-branch", count));
    }
    Ok(scene)
}

/// Finds a bookmark in the live branch. Returns `None` if that never had the bookmark's state.
fn locate(run: &Run, bookmark: &SceneBookmark) -> Option<Moment> {
    let (branch, at) = (BranchId(bookmark.branch), instant(bookmark.at));
    let fork = (branch != run.past().live()).then(|| run.parted(run.past().live(), branch));
    let live = run.live().log();

    // Both branches can have inputs at the very time of their fork.
    let inputs = match run.newest(branch).map(|cluster| cluster.log()) {
        Some(log) => &log[..log.partition_point(|entry| entry.at <= at)],
        None => &live[..live.partition_point(|entry| entry.at <= at && Some(entry.at) != fork)],
    };
    if fork.is_some_and(|fork| at > fork) || !live.starts_with(inputs) {
        return None;
    }

    let focus = bookmark.focus.as_deref().map(Into::into);
    let view = ViewSpec { diagram: bookmark.view.row().name.into(), focus };
    Some(Moment { at, log_length: inputs.len(), name: bookmark.name.clone(), view })
}
