//! Keeps the file of a locked lesson in the worker. It has the solutions, and the commands that broke
//! the cluster.
//!
//! The page says which lesson is locked. Commands that copy the file are then refused, and the
//! [review](super::export_review) takes it out of whatever is about to leave the browser. Stored runs and
//! the crash record keep it, because they have to open without the lesson at hand. They have the lock
//! among their [`Attachments`], so it covers them whichever run is open.
//!
//! A built-in lesson is replaced by its address, and a teacher's file is [withheld](Origin::withheld).
//! Only a submission keeps such a file, because it can be graded without the assignment.

use base::Str;
use grading::Submission;
use protocol::{Command, Export, Start};
use scenario::{Fragment, Origin, Report, Scenario, Share, catalog, parse_fragment};

use crate::run::{Attachments, Run, run_file};

/// Returns another origin for a run, or `None` to leave the run as it is.
type Replace<'a> = &'a dyn Fn(&Origin) -> Option<Origin>;

/// Returns an export without the locked lesson's file, or `None` if it can leave as it is.
pub(crate) fn conceal(export: &Export, run: Option<&Run>) -> Option<Export> {
    let locked = run.and_then(Run::locked_lesson);
    let hide = |origin: &Origin| without_file(origin, locked);

    match export {
        Export::Link(link) => replace_in_link(link, &hide).map(Export::Link),
        Export::SharedFile(file) => replace_in_file(file, &hide).map(Export::SharedFile),
        Export::RunFile(file) => conceal_in_file(file, locked).map(Export::RunFile),
        Export::Submission(code) => {
            replace_in_code(code, &|origin| without_file(origin, None)).map(Export::Submission)
        }
        // The lesson editor can't open a locked lesson, and the others are made from the cluster.
        Export::Lesson(_)
        | Export::Rendering { .. }
        | Export::ResilienceReport { .. }
        | Export::Transcript(_) => None,
    }
}

/// Like [`conceal`], for a run file. Its own lock counts before that of the open run.
pub(crate) fn conceal_in_file(file: &str, locked_now: Option<&str>) -> Option<String> {
    let (_, attachments) = Attachments::split(file).ok()?;
    let locked = attachments.locked_lesson.as_deref().or(locked_now);
    replace_in_file(file, &|origin| without_file(origin, locked))
}

/// Returns whether a command opens a run that was stored while its lesson was locked.
pub(crate) fn opens_locked_run(command: &Command) -> bool {
    let Command::Boot { start: Start::Share(text) | Start::Report(text) } = command else {
        return false;
    };
    Attachments::split(text).is_ok_and(|(_, attachments)| attachments.locked_lesson.is_some())
}

/// Gives a link or a run file the lesson that it lacks, if that is the lesson of the `open` run.
pub(crate) fn restore(start: &mut Start, open: &Run) {
    let (Start::Share(text) | Start::File(text) | Start::Report(text)) = start else { return };
    let restored = |origin: &Origin| origin.restored(open.origin());
    let replace = if Report::has_title(text) { replace_in_file } else { replace_in_link };
    if let Some(whole) = replace(text, &restored) {
        *text = whole;
    }
}

/// Returns what replaces a lesson file, given the name of the `locked` lesson.
///
/// An exam's task is named even without a lock, because a student can export the stored run of one
/// task from anywhere. Earlier releases stored a long run with the task's file.
fn without_file(origin: &Origin, locked: Option<&str>) -> Option<Origin> {
    let Origin::File(file) = origin else { return None };
    let name = lesson_name(file)?;
    if locked != Some(name.as_str()) && !catalog::is_exam_task(&name) {
        return None;
    }

    match catalog::address_of(&name, file) {
        Some(address) => Some(Origin::Lesson(address)),
        None if locked.is_some() => Some(origin.withheld(&name)),
        None => None,
    }
}

fn lesson_name(file: &str) -> Option<Str> {
    // Parsing a large scenario is slow.
    if !file.contains("Lesson") {
        return None;
    }
    Some(Scenario::parse(file).ok()?.name)
}

fn replace_in_link(link: &str, replace: Replace<'_>) -> Option<String> {
    let share = replace_in_share(link, replace)?;
    // With its lesson, a run may be too long for a link.
    share.to_link().or_else(|| run_file(&share, "unknown").ok())
}

fn replace_in_share(link: &str, replace: Replace<'_>) -> Option<Share> {
    let Fragment::Share(share) = parse_fragment(link).ok()? else { return None };
    Some(Share { origin: replace(&share.origin)?, ..*share })
}

fn replace_in_file(file: &str, replace: Replace<'_>) -> Option<String> {
    let (file, attachments) = Attachments::split(file).ok()?;
    let report = Report::parse(&file).ok()?;
    let origin = replace(&report.origin()?)?;
    Some(attachments.join(&report.with_origin(&origin).write()))
}

fn replace_in_code(code: &str, replace: Replace<'_>) -> Option<String> {
    let mut submission = Submission::read_all(code).pop()?.ok()?;
    let mut has_changed = false;
    for link in std::iter::once(&mut submission.link).chain(&mut submission.other_links) {
        if let Some(share) = replace_in_share(link, replace) {
            *link = share.to_fragment();
            has_changed = true;
        }
    }
    has_changed.then(|| submission.to_code())
}
