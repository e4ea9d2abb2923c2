//! Decides what to do with a file or folder that the user has dropped, pasted, chosen or downloaded.

#[cfg(test)]
mod tests;

use cluster::download::is_folder_address;
use course::{TextKind, is_course, text_kind};
use i18n::t;
use manifest::DecodeError;
use protocol::{Course, FolderFiles, RemoteFile, Start};
use scenario::{InputKind, Origin, Report, Scenario, classify, parse_course};

use crate::run::{DEFAULT, Run};
use crate::workspace::folder::notes_folder;
use crate::workspace::{CourseFiles, Folder, Workspace};

/// What a file turns out to be.
pub(crate) enum Import {
    Nothing,
    /// A link, which the page opens as its address.
    Link(String),
    /// A run, a scenario or an exported cluster.
    Cluster(Start),
    /// A lesson from the user's disk, which is a new activity.
    Lesson(Start),
    /// A file for the editor.
    Text {
        name: String,
        text: String,
        has_workloads: bool,
    },
    /// An archive or notes from the user's disk.
    Folder(FolderFiles),
    /// A folder that has yet to be downloaded.
    FolderAddress(String),
    /// Downloaded notes, which get a cluster of their own.
    RemoteNotes(FolderFiles),
    /// Downloaded manifests, which are applied to an empty cluster.
    RemoteManifests {
        name: String,
        text: String,
    },
    /// A list of lessons. A site's own is loaded without the user asking for it.
    Course {
        course: Box<Course>,
        is_requested: bool,
    },
}

/// The cluster in which a folder opens.
pub(crate) enum FolderCluster {
    Current,
    /// The current one, restarted without its sample workloads if the user hasn't worked in it.
    WithoutSample,
    /// A new one that keeps the user's files.
    Restarted(Start),
    /// A new one, as a new activity. The user's own run stays saved.
    New(Start),
}

/// Reads a local file, or pasted text if `name` is empty. The error is a message for the user.
pub(crate) fn local(name: String, bytes: &[u8]) -> Result<Import, String> {
    if base::path::is_archive(&name) {
        let files = vec![(name, base::bytes::text(bytes))];
        return Ok(Import::Folder(FolderFiles { name: String::new(), files }));
    }

    let text = decode(bytes)?;
    if text.trim().is_empty() && !name.is_empty() {
        return Err(t!("open-file-empty", name));
    }
    Ok(match classify(&text) {
        kind if is_notes(&name, &text, kind) => Import::Folder(notes_folder(&name, text)),
        InputKind::Link(fragment) => Import::Link(fragment.into()),
        InputKind::Course => return Err(t!("open-local-course").into()),
        InputKind::Unknown if name.is_empty() => Import::Nothing,
        InputKind::Unknown => Import::Text { name, text, has_workloads: false },
        InputKind::Manifests => {
            Import::Text { has_workloads: scenario::has_workloads(&text), name, text }
        }
        InputKind::Lesson => Import::Lesson(Start::File(text)),
        InputKind::Run | InputKind::Scenario | InputKind::Export => {
            Import::Cluster(Start::File(text))
        }
    })
}

/// Reads a downloaded file. Its address stands for a run, so manifests get a new cluster.
pub(crate) fn remote(file: &RemoteFile) -> Result<Import, String> {
    let is_requested = !file.address.is_empty();
    if is_requested && is_folder_address(&file.url) {
        return Ok(Import::FolderAddress(file.url.clone()));
    }

    let text = decode(&file.bytes)?;
    let name = file_name(&file.url);
    Ok(match classify(&text) {
        kind if is_requested && is_notes(&name, &text, kind) => {
            Import::RemoteNotes(notes_folder(&name, text))
        }
        InputKind::Course => {
            let course =
                parse_course(&text, &file.url).map_err(|error| t!("open-file-error", error))?;
            Import::Course { course: Box::new(course), is_requested }
        }
        // A site without a course may answer with anything.
        _ if !is_requested => Import::Nothing,
        InputKind::Link(_) | InputKind::Unknown => return Err(t!("open-remote-unknown").into()),
        InputKind::Manifests => {
            let path = file.url.split('?').next().unwrap_or_default();
            let name = path.rsplit('/').next().filter(|name| name.contains('.'));
            Import::RemoteManifests { name: name.unwrap_or("manifests.yaml").into(), text }
        }
        InputKind::Run | InputKind::Scenario | InputKind::Lesson | InputKind::Export => {
            Import::Cluster(Start::File(text))
        }
    })
}

/// Converts the bytes of an uploaded file to text, whatever its encoding.
pub(crate) fn decode_upload(contents: &str) -> Result<String, String> {
    manifest::read_text(&base::bytes::bytes(contents)).map_err(|error| match error {
        DecodeError::Binary => t!("file-binary").into(),
        DecodeError::Truncated => t!("file-truncated").into(),
    })
}

/// Prepares an uploaded file for the editor. Returns its text and whether it has workloads, or why it
/// can't be edited.
pub(crate) fn for_editor(text: String) -> Result<(String, bool), String> {
    if Report::has_title(&text) {
        return Err(t!("file-run-among-others").into());
    }
    if text.len() > manifest::TEXT_BYTES_MAX {
        return Err(t!("file-too-large").into());
    }
    if !matches!(classify(&text), InputKind::Manifests | InputKind::Export) {
        return Ok((text, false));
    }

    let text = editor::clean(&text);
    let has_workloads = scenario::has_workloads(&text);
    Ok((text, has_workloads))
}

/// Returns several files as a folder, if they are notes and the files that go with them.
pub(crate) fn as_course(files: &[(String, String)]) -> Option<FolderFiles> {
    let together = FolderFiles { name: String::new(), files: files.to_vec() };
    is_course(&CourseFiles::of_map(&Folder::from(together.clone()).files)).then_some(together)
}

/// Reads a dropped folder, and returns it with the file to open first. A course may expect a name.
pub(crate) fn folder(dropped: FolderFiles) -> Result<(Folder, String), String> {
    let (mut folder, first) = Folder::open(dropped)?;
    let expected_name = course::home_folder(&CourseFiles::of_map(&folder.files));
    folder.name = expected_name.unwrap_or(folder.name);
    Ok((folder, first))
}

/// Returns the cluster that a folder's settings and notes ask for.
pub(crate) fn course_cluster(folder: &Folder) -> Result<Start, String> {
    let scenario = course::scenario(&CourseFiles::of_map(&folder.files));
    scenario.map(Start::File).map_err(|error| t!("open-file-error", error))
}

/// Chooses the cluster for a dropped folder, and a notice about that. A course gets a new one, unless
/// it's a new version of an open folder, or a lesson is being taken or written.
pub(crate) fn cluster_for(
    folder: &Folder,
    run: &Run,
    workspace: &Workspace,
    is_tutorial_open: bool,
) -> (FolderCluster, Option<String>) {
    let has_settings = course::SETTINGS_FILES.iter().any(|name| folder.files.contains_key(*name));
    if !has_settings && !is_course(&CourseFiles::of_map(&folder.files)) {
        return (FolderCluster::WithoutSample, None);
    }

    let is_open = workspace.folder_names().contains(&folder.name);
    let is_unused = run.is_untouched() && !run.plays_scene() && run.last_lesson().is_none();
    let stays = is_open || run.lesson().is_some() || run.draft().is_some();
    if stays && !(is_unused && has_settings) {
        return (FolderCluster::Current, has_settings.then(|| t!("folder-cluster-in-use").into()));
    }

    // The user may have created this cluster for the course.
    let is_chosen = is_unused && !is_untouched_sample(run) && !has_settings && !is_tutorial_open;
    let start =
        if is_chosen { Ok(Start::File(run.origin().file())) } else { course_cluster(folder) };
    let notice = start.as_ref().err().cloned();
    let start = start.unwrap_or_else(|_| empty_cluster());
    (if is_open { FolderCluster::Restarted(start) } else { FolderCluster::New(start) }, notice)
}

/// Returns the default cluster without its sample workloads.
pub(crate) fn empty_cluster() -> Start {
    Start::File(DEFAULT.split("\nmanifests:").next().unwrap_or_default().into())
}

/// Returns whether a run is the default cluster, and the user hasn't worked in it.
pub(crate) fn is_untouched_sample(run: &Run) -> bool {
    let Origin::Bare { manifests, .. } = run.origin() else { return false };
    run.is_untouched()
        && Scenario::parse(DEFAULT).is_ok_and(|sample| sample.manifests == *manifests)
}

/// Returns the text of a file, or why it can't be read.
fn decode(bytes: &[u8]) -> Result<String, String> {
    let reason = match manifest::read_text(bytes) {
        // A run file holds every file that its commands used, so it has no limit of its own.
        Ok(text) if text.len() <= manifest::TEXT_BYTES_MAX || Report::has_title(&text) => {
            return Ok(text);
        }
        Ok(_) => t!("open-file-too-large"),
        Err(DecodeError::Binary) => t!("open-file-binary"),
        Err(DecodeError::Truncated) => t!("open-file-truncated"),
    };
    Err(reason.into())
}

/// Returns whether a text opens as a tutorial. The manifests and scenes inside it don't change that.
fn is_notes(name: &str, text: &str, kind: InputKind<'_>) -> bool {
    !matches!(kind, InputKind::Link(_) | InputKind::Run)
        && text_kind(name, text) == TextKind::Markdown
}

fn file_name(url: &str) -> String {
    let path = base::url::percent_decode(base::Url::parse(url).path, false);
    path.rsplit('/').next().unwrap_or_default().replace(char::is_control, "")
}
