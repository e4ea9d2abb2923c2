//! Stores the current exam, and the runs that its tasks had when it ended.
//!
//! The current exam is the student's on a class link. Otherwise, it's the retry of the missed tasks
//! if there is one, or else the practice exam.

use protocol::{Assigned, ClassLink, Exam, ExamTask};

use crate::operations::open_run;
use crate::page::Bus;
use crate::platform::storage;
use crate::runs::{location, run_address};

const PRACTICE_KEY: &str = "exam";
const RETRY_KEY: &str = "exam-retry";
/// Holds the address of the task that was open last, and on a second line its exam's key.
const OPEN_TASK_KEY: &str = "exam-open-task";
/// Stands for the final runs from the end of an exam until they are copied.
const NOT_COPIED: &str = "-";
/// Separates the final runs. Links and run files contain no control characters but line breaks.
const RUN_SEPARATOR: &str = "\u{1e}";

/// Returns the open class link if it assigns an exam.
pub fn class_link() -> Option<ClassLink> {
    location::class_link()
        .filter(|link| matches!(link.assigned(), Assigned::Exam { .. }))
        .map(|link| link.whole())
}

/// Returns whether the missed tasks of the practice exam are being retried.
pub fn is_retry() -> bool {
    storage::get(RETRY_KEY).is_some_and(|text| !text.is_empty())
}

fn key() -> String {
    match class_link() {
        Some(link) => format!("{PRACTICE_KEY} {}", run_address::key_at(link.to_string())),
        None if is_retry() => RETRY_KEY.into(),
        None => PRACTICE_KEY.into(),
    }
}

fn runs_key() -> String {
    format!("runs-of-{}", key())
}

fn load() -> Option<Exam> {
    Exam::parse(&storage::get(&key())?)
}

/// Replaces the current exam.
pub fn save(exam: &Exam) {
    storage::set(&key(), &exam.to_string());
}

/// Applies a change to the current exam, unless it has ended.
pub fn update(change: impl FnOnce(&mut Exam)) {
    if let Some(mut exam) = unfinished() {
        change(&mut exam);
        save(&exam);
    }
}

/// Returns the current exam if it hasn't been ended. Its time may be up.
pub fn unfinished() -> Option<Exam> {
    load().filter(|exam| !exam.has_ended())
}

/// Returns the current exam if it has been ended.
pub fn finished() -> Option<Exam> {
    load().filter(Exam::has_ended)
}

/// Returns whether the page's address is that of a task of the current exam, which has been ended.
pub fn is_at_finished_task() -> bool {
    finished().is_some_and(|exam| exam.tasks.iter().any(|task| url(task) == location::hash()))
}

/// Returns whether an exam is running.
pub fn is_running() -> bool {
    load().is_some_and(|exam| exam.seconds_left(unix_seconds()) > 0)
}

/// Remembers which task of the current exam is open, for [`running`].
pub fn note_open_task(index: usize) {
    if let Some(task) = unfinished().as_ref().and_then(|exam| exam.tasks.get(index)) {
        storage::set(OPEN_TASK_KEY, &format!("{}\n{}", url(task), key()));
    }
}

/// Returns the exam whose timer is running and the address of a task of it, from any address.
pub fn running() -> Option<(Exam, String)> {
    let last_opened = storage::get(OPEN_TASK_KEY).and_then(|text| {
        let (address, key) = text.split_once('\n')?;
        Some((Exam::parse(&storage::get(key)?)?, address.to_owned()))
    });
    let current = load().and_then(|exam| {
        let address = url(exam.tasks.first()?);
        Some((exam, address))
    });

    last_opened.into_iter().chain(current).find(|(exam, _)| exam.seconds_left(unix_seconds()) > 0)
}

/// Returns whether a task has been opened in this browser. Unlike [`running`], this needs little code.
pub fn may_be_running() -> bool {
    storage::get(OPEN_TASK_KEY).is_some()
}

/// Returns the index of the task that the open lesson `name` is in the unfinished exam.
pub fn task_index(name: &str) -> Option<usize> {
    position(&unfinished()?, class_link().as_ref(), name, &location::hash())
}

fn position(exam: &Exam, link: Option<&ClassLink>, name: &str, hash: &str) -> Option<usize> {
    // An incident in an exam of an earlier release has no variant, and may be open at any URL.
    let is_open = |task: &ExamTask| task.address == name || url_in(link, task) == hash;
    exam.tasks.iter().position(|task| task.name() == name && is_open(task))
}

/// Returns the URL fragment of a task of the current exam.
pub fn url(task: &ExamTask) -> String {
    url_in(class_link().as_ref(), task)
}

fn url_in(link: Option<&ClassLink>, task: &ExamTask) -> String {
    match link {
        Some(link) => link.with_part(task.name()).to_string(),
        None => format!("{}{}", location::LESSON, task.address),
    }
}

/// Replaces the practice exam with one that the worker drew, and opens its first task.
pub fn begin(text: &str) {
    close_retry();

    // A task without a variant shares its address with the user's own run of that lesson, which stays.
    let previous = load().unwrap_or_default();
    for task in previous.tasks.iter().filter(|task| task.address != task.name()) {
        run_address::forget_at(&url(task));
    }

    storage::set(PRACTICE_KEY, text);
    if let Some(task) = load().unwrap_or_default().tasks.first() {
        location::go(&url(task));
    }
}

/// Starts the exam of the open class link.
pub fn begin_assigned(bus: &Bus) {
    if let Some(Assigned::Exam { minutes, tasks }) = class_link().as_ref().map(ClassLink::assigned)
    {
        begin_afresh(&key(), &tasks, minutes.saturating_mul(60), bus);
    }
}

/// Starts a second exam with some of the tasks. The first one and its score stay as they are.
pub fn begin_retry(exam: &Exam, indexes: &[usize], bus: &Bus) {
    let addresses: Vec<&str> =
        indexes.iter().map(|index| exam.tasks[*index].address.as_str()).collect();

    // The retry gets the same share of the time as of the tasks.
    let minutes = (exam.limit / 60 * indexes.len() as u32).div_ceil(exam.tasks.len().max(1) as u32);
    begin_afresh(RETRY_KEY, &addresses, minutes * 60, bus);
}

/// Returns from a retry to the practice exam.
pub fn close_retry() {
    storage::set(RETRY_KEY, "");
}

fn begin_afresh(key: &str, addresses: &[&str], limit: u32, bus: &Bus) {
    let task = |address: &&str| ExamTask { address: address.to_string(), ..ExamTask::default() };
    let exam = Exam {
        began: unix_seconds(),
        limit,
        tasks: addresses.iter().map(task).collect(),
        ..Exam::default()
    };
    storage::set(key, &exam.to_string());

    for task in &exam.tasks {
        run_address::forget_at(&run_address::key_at(url(task)));
    }
    if let Some(task) = exam.tasks.first() {
        open_afresh(&url(task), bus);
    }
}

/// Opens a task on a new cluster, outside any exam.
pub fn practice(task: &ExamTask, bus: &Bus) {
    open_afresh(&url_in(None, task), bus);
}

fn open_afresh(url: &str, bus: &Bus) {
    run_address::forget_at(url);
    if location::hash() == url {
        location::push(&protocol::Address::of_run(url));
        open_run::open_url_anew(bus);
    } else {
        location::go(url);
    }
}

/// Ends the current exam.
pub fn end() {
    update(|exam| {
        exam.end(unix_seconds());
        storage::set(&runs_key(), NOT_COPIED);
        // Earlier releases marked checks during the exam. Those marks count only if the run is lost.
        for task in exam.tasks.iter_mut().filter(|task| saved_run(task).is_some()) {
            task.passed.clear();
        }
    });
}

/// Returns the run of each task of the finished exam, or an empty string for a task without one.
/// The first call copies them, so that later work on a task changes nothing.
pub fn final_runs(exam: &Exam) -> Vec<String> {
    let stored = storage::get(&runs_key()).unwrap_or_default();
    if stored != NOT_COPIED {
        return stored.split(RUN_SEPARATOR).map(str::to_owned).collect();
    }

    let runs: Vec<String> =
        exam.tasks.iter().map(|task| saved_run(task).unwrap_or_default()).collect();
    storage::set(&runs_key(), &runs.join(RUN_SEPARATOR));
    runs
}

fn saved_run(task: &ExamTask) -> Option<String> {
    run_address::find(&run_address::key_at(url(task)))
}

/// Returns the wall-clock time in Unix seconds.
pub fn unix_seconds() -> u32 {
    (js_sys::Date::now() / 1e3) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAVED: &str = "v2 1000 900 0 0 0 exam-pod~7:10:flag exam-job~8::";

    fn saved() -> Exam {
        Exam::parse(SAVED).unwrap()
    }

    #[test]
    fn saves_flags_checks_and_the_end() {
        let mut exam = saved();
        assert_eq!(exam.to_string(), SAVED);
        assert_eq!((exam.tasks[0].is_flagged, exam.tasks[1].is_flagged), (true, false));
        assert_eq!((exam.seconds_left(1_100), exam.seconds_left(5_000)), (800, 0));
        exam.end(5_000);
        assert_eq!((exam.took, exam.seconds_left(1_100)), (900, 0));
        assert_eq!(Exam::parse(&exam.to_string()), Some(exam));
    }

    #[test]
    fn only_the_drawn_variant_counts() {
        assert_eq!(position(&saved(), None, "exam-job", "#lesson/exam-job~8"), Some(1));
        assert_eq!(position(&saved(), None, "exam-job", "#lesson/exam-job~9"), None);
        assert_eq!(position(&saved(), None, "exam-pod", "#lesson/exam-job~8"), None);
    }

    #[test]
    fn continues_a_running_exam_of_the_previous_release() {
        let exam = Exam::parse("1000 1200 1 1 60 vanished dark-node no-backup").unwrap();
        assert_eq!((exam.seconds_left(1_100), exam.earlier_solved), (1_100, 1));
        assert_eq!(position(&exam, None, "dark-node", "#own/2"), Some(0));
        assert_eq!(exam.to_string(), "v2 1000 1200 1 1 0 dark-node:: no-backup::");
    }

    #[test]
    fn keeps_a_finished_exam_of_the_previous_release() {
        let exam = Exam::parse("1000 1200 1 2 300 vanished dark-node").unwrap();
        assert!(exam.has_ended());
        assert_eq!(exam.to_string(), "v2 1000 1200 1 2 300");
    }

    #[test]
    fn rejects_a_damaged_exam() {
        for text in ["", "v2", "v2 1 2 x 4 5", "1 2 3 9 4 a"] {
            assert_eq!(Exam::parse(text), None, "{text}");
        }
    }
}
