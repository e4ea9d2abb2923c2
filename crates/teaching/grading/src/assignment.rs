//! Resolves a class link to the lessons that it assigns, and puts a student's runs in one code.

use std::rc::Rc;

use base::{Duration, Instant, Str};
use i18n::t;
use protocol::{Assigned, AssignmentOutline, ClassLink, FROM, LessonCard, Locks};
use scenario::{
    Fragment, InputKind, LessonProgress, LinkError, Origin, Scenario, Share, catalog, classify,
    parse_course, parse_fragment,
};

use crate::identity::name_in;
use crate::replay::Replay;
use crate::submission::CODE_CHARS_MAX;
use crate::{Submission, saved_run, seat, submitted_link};

/// Maximum number of lessons in an assignment, as in a course file.
pub(crate) const PARTS_MAX: usize = 500;
/// How long the commands in a class link get to complete its open step.
const INHERITED_WAIT: Duration = Duration::secs(420);

/// The work that a class link assigns.
#[derive(Clone, Debug, Default)]
pub struct Assignment {
    title: String,
    pub(crate) locks: Locks,
    pub(crate) parts: Vec<Part>,
    /// Whether the link opens a list, rather than its only lesson.
    is_list: bool,
}

/// One assigned lesson or task.
#[derive(Clone, Debug)]
pub(crate) struct Part {
    /// Identifies the part in URLs. Reordering or correcting a course doesn't change it.
    key: String,
    /// The lesson's `metadata.name`.
    pub name: Str,
    title: String,
    pub start: Share,
}

/// Why an assignment isn't at hand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unavailable {
    /// A download is in progress.
    Pending,
    /// The link or one of its files can't be opened, for this reason.
    Failed(String),
}

impl From<String> for Unavailable {
    fn from(reason: String) -> Unavailable {
        Unavailable::Failed(reason)
    }
}

/// Returns the bytes at a URL.
type Fetch<'a> = &'a mut dyn FnMut(&str) -> Result<Vec<u8>, Unavailable>;

impl Assignment {
    /// Resolves a class link, given as a URL or a fragment. A link to a lesson works too.
    pub fn resolve(link: &str, fetch: Fetch<'_>) -> Result<Assignment, Unavailable> {
        // An assigned address can have a fragment of its own.
        let is_fragment = link.starts_with("from/") || link.starts_with("part/");
        let url = link.split_once('#').filter(|_| !is_fragment);
        let fragment = url.map_or(link, |(_, fragment)| fragment).trim();
        let link = ClassLink::parse(fragment)
            .unwrap_or_else(|| ClassLink { locks: Locks::default(), lesson: fragment.into() });

        let assignment = match link.assigned() {
            Assigned::Lesson(link) => Assignment::single(Part::of_link(link)?),
            Assigned::Course => Assignment::of_track(None),
            Assigned::Track(track) => Assignment::of_track(Some(track)),
            Assigned::Exam { tasks, .. } => Assignment::of_tasks(&tasks)?,
            Assigned::Address(url) => Assignment::download(url, fetch)?,
        };
        if assignment.parts.is_empty() {
            return Err(t!("assignment-empty").to_owned().into());
        }
        Ok(Assignment { locks: link.locks, ..assignment })
    }

    fn single(part: Part) -> Assignment {
        Assignment { parts: vec![part], ..Assignment::default() }
    }

    fn list(parts: Vec<Part>) -> Assignment {
        let mut list = Assignment { is_list: true, ..Assignment::default() };
        for part in parts {
            if list.parts.iter().all(|other| other.key != part.key) {
                list.parts.push(part);
            }
        }
        list
    }

    fn of_track(track: Option<&str>) -> Assignment {
        let is_assigned =
            |card: &&LessonCard| !card.incident && track.is_none_or(|track| card.track == track);
        let cards = catalog::cards();
        Assignment::list(
            cards
                .iter()
                .filter(is_assigned)
                .map(|card| Part::built_in(&card.name, &card.title))
                .collect(),
        )
    }

    fn of_tasks(tasks: &[&str]) -> Result<Assignment, String> {
        if tasks.len() > PARTS_MAX {
            return Err(t!("assignment-too-many-tasks", max = PARTS_MAX));
        }
        if let Some(name) = tasks.iter().find(|address| catalog::task(&name_in(address)).is_none())
        {
            return Err(t!("assignment-unknown-task", name));
        }
        Ok(Assignment::list(tasks.iter().map(|address| Part::built_in(address, "")).collect()))
    }

    fn download(url: &str, fetch: Fetch<'_>) -> Result<Assignment, Unavailable> {
        let text = fetch_text(url, fetch)?;
        let course = match classify(&text) {
            InputKind::Lesson => return Ok(Assignment::single(Part::of_file(url, &text)?)),
            InputKind::Course => {
                parse_course(&text, url).map_err(|why| t!("assignment-invalid-file", url, why))?
            }
            _ => return Err(t!("assignment-not-a-lesson", url).into()),
        };

        let mut parts = Vec::new();
        let mut is_pending = false;
        for card in &course.lessons {
            let Some(url) = card.name.strip_prefix(FROM) else {
                parts.push(Part::built_in(&card.name, &card.title));
                continue;
            };
            // A course can also list tutorials and scenarios, which have nothing to grade.
            if cluster::download::is_folder_address(url) {
                continue;
            }
            match fetch_text(url, fetch) {
                Ok(text) if is_ungraded(&text) => {}
                Ok(text) => parts.push(Part::of_file(url, &text)?),
                // Go on, so that the lessons download in parallel.
                Err(Unavailable::Pending) => is_pending = true,
                Err(failure) => return Err(failure),
            }
        }

        match is_pending {
            true => Err(Unavailable::Pending),
            false => Ok(Assignment { title: course.title, ..Assignment::list(parts) }),
        }
    }

    /// Returns the list that a student chooses from.
    pub fn outline(&self) -> AssignmentOutline {
        let parts = self.parts.iter().filter(|_| self.is_list);
        AssignmentOutline {
            title: self.title.clone(),
            parts: parts.map(|part| (part.key.clone(), part.title.clone())).collect(),
        }
    }

    /// Returns the run that a student starts with, or `None` if they have yet to choose a lesson.
    pub fn start(&self, key: Option<&str>, student: &str) -> Result<Option<Share>, String> {
        let part = match key {
            None if self.is_list => return Ok(None),
            None => self.parts.first(),
            Some(key) => self.parts.iter().find(|part| part.key == key),
        };
        part.ok_or(t!("assignment-unknown-part"))?.start_for(student).map(Some)
    }

    /// Returns the submission code for the saved `runs`, which are listed by the keys of their parts.
    /// A part without a run is submitted as not started.
    pub fn submit(
        &self,
        name: &str,
        version: &str,
        runs: &[(String, String)],
    ) -> Result<String, String> {
        let mut links = Vec::new();
        for part in &self.parts {
            let share = match runs.iter().find(|(key, run)| *key == part.key && !run.is_empty()) {
                Some((_, run)) => saved_run(run)?,
                None => Share::new(part.start.origin.clone()),
            };
            links.push(submitted_link(share, &part.name)?);
        }

        let mut links = links.into_iter();
        let submission = Submission {
            name: name.into(),
            locks: self.locks,
            build: version.into(),
            link: links.next().unwrap_or_default(),
            other_links: links.collect(),
            ..Submission::default()
        };
        let code = submission.to_code();
        match code.len() <= CODE_CHARS_MAX {
            true => Ok(code),
            false => Err(t!("submission-too-long", max = CODE_CHARS_MAX)),
        }
    }
}

impl Part {
    fn built_in(address: &str, title: &str) -> Part {
        let name = name_in(address);
        Part {
            key: name.to_string(),
            name,
            title: title.into(),
            start: Share::new(Origin::Lesson(address.into())),
        }
    }

    fn of_file(url: &str, text: &str) -> Result<Part, String> {
        let lesson =
            Scenario::parse(text).map_err(|why| t!("assignment-invalid-file", url, why))?;
        Ok(Part {
            key: format!("{:x}", base::fnv::fnv64a(url.as_bytes())),
            name: lesson.name,
            title: lesson.title.to_string(),
            start: Share::new(Origin::File(text.into())),
        })
    }

    fn of_link(link: &str) -> Result<Part, String> {
        match parse_fragment(link).map_err(invalid_link)? {
            Fragment::Nothing => Err(t!("assignment-empty").into()),
            Fragment::Lesson { address, .. } => Ok(Part::built_in(&address, "")),
            Fragment::Share(share) => {
                let name = share.scenario().map_err(invalid_link)?.name;
                Ok(Part { key: String::new(), name, title: String::new(), start: *share })
            }
        }
    }

    /// Returns the run that a student starts with: step 1 of their variant.
    ///
    /// Earlier releases put the teacher's commands in class links. Such a link keeps them and their
    /// variant, and the steps that they solve are marked as inherited.
    pub fn start_for(&self, student: &str) -> Result<Share, String> {
        let lesson = Rc::new(self.start.scenario().map_err(invalid_link)?);
        if self.start.log.is_empty() {
            return Ok(Share::new(seat(&self.start.origin, &lesson, student)));
        }

        let mut start = self.start.clone();
        let step = start.step.unwrap_or(1).saturating_sub(1) as usize;
        let inherited = step + usize::from(solves_open_step(&start, &lesson, step));
        let progress = start.progress_or_insert(LessonProgress {
            begun: lesson.opens,
            ..LessonProgress::default()
        });
        progress.inherited = inherited;
        Ok(start)
    }
}

/// Returns whether a run's commands complete its open step, given time.
fn solves_open_step(share: &Share, lesson: &Rc<Scenario>, step: usize) -> bool {
    let opened = Instant::START + share.opened.unwrap_or_default();
    let has_commands = share.run().is_ok_and(|(log, _)| log.iter().any(|entry| entry.at >= opened));
    let has_checks = lesson.steps.get(step).is_some_and(|step| !step.checks.is_empty());
    if !has_commands || !has_checks {
        return false;
    }

    let Ok(mut replay) = Replay::of(share, lesson.clone()) else { return false };
    replay.extend(INHERITED_WAIT);
    while replay.steps_checked() <= step && replay.work() == Ok(true) {}
    replay.steps_checked() > step
}

fn is_ungraded(text: &str) -> bool {
    !matches!(classify(text), InputKind::Lesson | InputKind::Unknown)
}

fn fetch_text(url: &str, fetch: Fetch<'_>) -> Result<String, Unavailable> {
    manifest::read_text(&fetch(url)?).map_err(|_| t!("assignment-not-a-lesson", url).into())
}

fn invalid_link(error: LinkError) -> String {
    t!("assignment-invalid-link", error)
}
