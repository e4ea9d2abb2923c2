//! The catalog of built-in lessons. To add one, put its file in `content/lessons/` and list it in
//! `content/course.yaml`.
//!
//! A lesson is identified by an address: `quota` is the lesson, `quota~17` a variant, `quota.de` a
//! translation (if there is a file for it), and `quota~17.de` both.
//!
//! A share link must replay against the lesson it was created with. So the editions that
//! releases have shipped are archived: `quota@1` is the first edition and `quota@1.de` its
//! German translation. `quota@0` predates edition numbers, and is what links from the first release
//! refer to.

mod course;
mod tasks;

use std::sync::LazyLock;

use api::json::Json;
use base::Str;
use protocol::LessonCard;

use crate::file::{Scenario, is_name};
pub use course::path;
pub use tasks::{Task, task, tasks};

/// Returns the names of all built-in lessons and incidents.
pub fn names() -> impl Iterator<Item = &'static str> {
    course::entries().iter().map(|entry| entry.name.as_str())
}

/// Returns the names of the course's lessons, in order.
pub fn lesson_names() -> impl Iterator<Item = &'static str> {
    course::entries().iter().filter(|entry| !entry.incident).map(|entry| entry.name.as_str())
}

/// Returns the names of the incidents (troubleshooting exercises), in order.
pub fn incident_names() -> impl Iterator<Item = &'static str> {
    course::entries().iter().filter(|entry| entry.incident).map(|entry| entry.name.as_str())
}

/// Returns the names of the exam tasks. They load like lessons, but aren't among [`names`].
pub fn task_names() -> impl Iterator<Item = &'static str> {
    tasks().iter().map(|task| task.name.as_str())
}

/// Returns whether a lesson is an exam task.
pub fn is_exam_task(name: &str) -> bool {
    task_names().any(|task| task == name)
}

/// Returns whether a lesson is an incident or an exam task, where the learner has to find the cause.
pub fn is_unguided(name: &str) -> bool {
    entry(name).is_some_and(|entry| entry.incident) || is_exam_task(name)
}

/// Returns the course's entry for a lesson, or `None` if it isn't built in.
pub(crate) fn entry(name: &str) -> Option<&'static course::Entry> {
    course::entries().iter().find(|entry| entry.name == name)
}

/// A parsed lesson address.
struct Address<'a> {
    name: &'a str,
    /// The number of an archived edition, or `None` for the current one.
    edition: Option<u32>,
    variant: Option<u64>,
    language: Option<&'a str>,
}

impl<'a> Address<'a> {
    /// Parses an address, or returns `None` if it is malformed. The lesson need not exist.
    fn parse(text: &'a str) -> Option<Address<'a>> {
        let (rest, language) = text.split_once('.').map_or((text, None), |(r, l)| (r, Some(l)));
        let (name, variant) = rest.split_once('~').map_or((rest, None), |(n, v)| (n, Some(v)));
        let variant = match variant {
            Some(number) => Some(number.parse().ok()?),
            None => None,
        };
        let (name, edition) = name.split_once('@').map_or((name, None), |(n, e)| (n, Some(e)));
        let edition = match edition {
            Some(number) => Some(number.parse().ok()?),
            None => None,
        };
        // The current edition has a number too, but its file is named without it.
        let edition = edition.filter(|number| Some(*number) != editions(name).map(|last| last + 1));
        let fine = is_name(name) && language.is_none_or(is_name);
        fine.then_some(Address { name, edition, variant, language })
    }
}

/// Returns whether `text` is a well-formed address. The lesson need not exist.
pub(crate) fn is_address(text: &str) -> bool {
    Address::parse(text).is_some()
}

/// Returns the file names of earlier editions, without the extension.
fn archived() -> impl Iterator<Item = &'static str> {
    lessons::cards().lines().filter_map(|line| line.strip_prefix(lessons::EDITION))
}

/// Returns the number of the edition before the current one, or `None` if there is none.
fn editions(name: &str) -> Option<u32> {
    let numbers =
        archived().filter_map(|file| file.strip_prefix(name)?.strip_prefix('@')?.parse().ok());
    numbers.max()
}

/// Pins an address to the current edition, so that a link still opens the same lesson after it
/// changes.
pub fn for_link(address: &str) -> String {
    let name = Address::parse(address).map_or("", |address| address.name);
    pin_edition(address, name, editions(name))
}

/// Resolves an address stored in a link. `first` marks links from the first release, which had no
/// editions.
pub fn from_link(address: &str, first: bool) -> String {
    let name = Address::parse(address).map_or("", |address| address.name);
    let oldest = format!("{name}@0");
    match address.strip_prefix(name) {
        Some(rest) if first && !rest.starts_with('@') && archived().any(|file| file == oldest) => {
            oldest + rest
        }
        _ => resolve_edition(address, name, editions(name)),
    }
}

/// Adds the current edition's number to an address, unless there is only one edition.
fn pin_edition(address: &str, name: &str, former: Option<u32>) -> String {
    match (address.strip_prefix(name), former) {
        (Some(rest), Some(former)) if !rest.starts_with('@') => {
            format!("{name}@{}{rest}", former + 1)
        }
        _ => address.to_owned(),
    }
}

/// The inverse of [`pin_edition`]. An address without a number refers to the first edition.
fn resolve_edition(address: &str, name: &str, former: Option<u32>) -> String {
    let former = former.unwrap_or_default();
    match address.strip_prefix(name) {
        Some(rest) if former > 0 && !rest.starts_with('@') => format!("{name}@1{rest}"),
        _ => address.replacen(&format!("{name}@{}", former + 1), name, 1),
    }
}

/// Adds a variant number to an address, unless it already has one.
pub fn with_variant(text: &str, number: u64) -> Str {
    match Address::parse(text) {
        Some(Address { variant: None, .. }) => {
            let (name, language) = text.split_at(text.find('.').unwrap_or(text.len()));
            Str::from(format!("{name}~{number}{language}"))
        }
        _ => Str::from(text),
    }
}

/// Loads the built-in lesson at `address`, with its translation applied.
pub fn lesson(address: &str) -> Option<Scenario> {
    let mut lesson = Scenario::parse(&text(address)?).ok()?;
    match texts(address) {
        // An archived edition stays untranslated if the current translation doesn't match it.
        Some(texts) => lesson.say(&texts).unwrap_or_default(),
        None if is_translated(address) => return None,
        None => {}
    }
    Some(lesson)
}

/// Returns whether `address` names a built-in lesson. If so, only a failed download keeps it from
/// loading.
pub fn exists(address: &str) -> bool {
    let Some(Address { name, edition, .. }) = Address::parse(address) else { return false };
    let is_archived = |edition| archived().any(|file| file == format!("{name}@{edition}"));
    names().chain(task_names()).any(|known| known == name) && edition.is_none_or(is_archived)
}

fn is_translated(address: &str) -> bool {
    let Some(Address { name, language: Some(language), .. }) = Address::parse(address) else {
        return false;
    };
    let card = cards().into_iter().find(|card| card.name == name);
    card.is_some_and(|card| card.languages.iter().any(|(code, _)| code == language))
}

/// Returns the translation file for the language in `address`, or `None` if there is none.
pub fn texts(address: &str) -> Option<String> {
    let Address { name, edition, language, .. } = Address::parse(address)?;
    let language = language?;
    let then = edition.map(|edition| format!("{name}@{edition}.{language}"));
    let then = then.filter(|then| archived().any(|file| file == then));
    lessons::lesson(&then.unwrap_or_else(|| format!("{name}.{language}")))
}

/// Returns the lesson file for `address`, with the variant number prepended if it has one.
pub fn text(address: &str) -> Option<String> {
    let address = Address::parse(address)?;
    let name = names().chain(task_names()).find(|name| *name == address.name)?;
    let text = match address.edition {
        Some(edition) => lessons::lesson(&format!("{name}@{edition}"))?,
        None => lessons::lesson(name)?,
    };
    Some(match address.variant {
        Some(number) => format!("variant: {number}\n{text}"),
        None => text,
    })
}

/// The inverse of [`text`]: returns the address of `file` if it's an edition of the lesson `name`.
pub fn address_of(name: &str, file: &str) -> Option<Str> {
    let (variant, file) = split_variant(file);
    let prefix = format!("{name}@");
    let earlier = archived().filter(|other| other.starts_with(&prefix) && !other.contains('.'));

    // A run file doesn't keep the line endings.
    let is_same = |text: String| text.trim().lines().eq(file.trim().lines());
    let mut editions = std::iter::once(name).chain(earlier.map(|other| -> &str { other }));
    let edition = editions.find(|edition| text(edition).is_some_and(is_same))?;
    Some(variant.map_or_else(|| edition.into(), |number| with_variant(edition, number)))
}

/// Returns the variant that a file's first line selects, and the file without that line.
pub(crate) fn split_variant(file: &str) -> (Option<u64>, &str) {
    let line = file.strip_prefix("variant: ").and_then(|rest| rest.split_once('\n'));
    match line.and_then(|(number, rest)| Some((number.trim().parse().ok()?, rest))) {
        Some((number, rest)) => (Some(number), rest),
        None => (None, file),
    }
}

/// Returns the summary cards of all lessons: the course first, then the incidents.
pub fn cards() -> Vec<LessonCard> {
    static CARDS: LazyLock<Vec<LessonCard>> = LazyLock::new(read_cards);
    CARDS.clone()
}

fn read_cards() -> Vec<LessonCard> {
    let heads = manifest::parse(lessons::cards()).unwrap_or_default();
    let heads: Vec<&Json> = heads.iter().filter_map(|head| head.value.get("metadata")).collect();
    course::entries().iter().filter_map(|entry| card(entry, &heads)).collect()
}

/// Builds a lesson's card from the metadata of the lesson and its translations.
fn card(entry: &course::Entry, heads: &[&Json]) -> Option<LessonCard> {
    let name = entry.name.as_str();
    let text = |head: &Json, field: &str| head.get(field).and_then(Json::as_str).map(str::to_owned);
    let matching = heads.iter().filter(|head| text(head, "name").as_deref() == Some(name));
    let (others, matching): (Vec<&Json>, Vec<&Json>) =
        matching.partition(|head| head.get("language").is_some());
    let head = matching.first()?;
    let title = |head: &Json| text(head, "title").unwrap_or_else(|| name.to_owned());
    let concepts = head.get("concepts").map(Json::items).unwrap_or_default();
    Some(LessonCard {
        name: name.to_owned(),
        title: title(head),
        minutes: head.get("minutes").and_then(Json::as_i64).unwrap_or(5) as u32,
        concepts: concepts.iter().filter_map(Json::as_str).map(str::to_owned).collect(),
        incident: entry.incident,
        track: entry.track.clone(),
        level: entry.level,
        number: entry.number,
        languages: others
            .iter()
            .filter_map(|head| Some((text(head, "language")?, title(head))))
            .collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::file::Kind;
    use crate::session;

    #[test]
    fn every_lesson_can_be_read_and_has_its_card() {
        let cards = cards();
        assert_eq!(cards.len(), names().count());
        for (name, card) in names().zip(&cards) {
            let text = text(name).unwrap_or_else(|| panic!("there is no file {name}.yaml"));
            let lesson = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}:\n{error}"));
            assert_eq!((&*lesson.name, lesson.kind), (name, Kind::Lesson));
            assert_eq!(
                LessonCard { languages: Vec::new(), ..card.clone() },
                session::card(&lesson)
            );
            assert!(!lesson.title.is_empty() && !lesson.concepts.is_empty(), "{name}");
        }
    }

    #[test]
    fn every_lesson_file_is_listed_and_its_translation_matches() {
        for (file, texts) in lessons::all() {
            let (name, language) = file.split_once('.').unwrap_or((file, ""));
            let known = name.split('@').next();
            assert!(
                names().chain(task_names()).any(|name| Some(name) == known),
                "{file}.yaml isn't in content/course.yaml or content/exam.yaml"
            );
            let mut lesson = lesson(name).unwrap_or_else(|| panic!("{file} cannot be read"));
            if !language.is_empty() {
                lesson.say(texts).unwrap_or_else(|error| panic!("{file}:\n{error}"));
            }
        }
    }

    #[test]
    fn a_lesson_loads_its_translation() {
        let german = lesson("self-heal.de").expect("a German translation");
        assert_eq!(cards()[0].languages, [("de".to_owned(), german.title.to_string())]);
        assert_eq!(german.manifests, lesson("self-heal").expect("a built-in lesson").manifests);
    }

    #[test]
    fn step_names_are_unique() {
        for name in names() {
            let lesson = lesson(name).expect("a built-in lesson");
            let mut names: Vec<_> = lesson.steps.iter().map(|step| &step.name).collect();
            names.sort();
            names.dedup();
            assert_eq!(names.len(), lesson.steps.len(), "{name}: duplicate step name");
        }
    }

    #[test]
    fn a_link_keeps_the_edition_that_it_was_made_with() {
        let check = |today_is: &str, former: Option<u32>, link: &str| {
            assert_eq!(pin_edition(today_is, "quota", former), link);
            assert_eq!(resolve_edition(link, "quota", former), today_is);
        };
        check("quota", None, "quota");
        check("quota~17.de", None, "quota~17.de");
        check("quota", Some(0), "quota@1");
        check("quota", Some(2), "quota@3");
        check("quota~17.de", Some(2), "quota@3~17.de");
        check("quota@1", Some(2), "quota@1");
        // A link created before editions existed refers to the first edition.
        assert_eq!(resolve_edition("quota~17", "quota", Some(1)), "quota@1~17");
        assert_eq!(from_link("self-heal.de", true), "self-heal@0.de");
        assert!(is_address("quota@1~17.de") && !is_address("quota@x"));
        assert_eq!(text("self-heal@70"), None);
        assert_eq!(text(&for_link("exam-pod~3")), text("exam-pod~3"));
    }

    #[test]
    fn an_address_names_a_variant_and_a_language() {
        assert!(is_address("self-heal~17.de"));
        assert!(text("self-heal~17").is_some_and(|text| text.starts_with("variant: 17\n")));
        assert_eq!(lesson("self-heal~17").map(|lesson| lesson.name), Some("self-heal".into()));
        for wrong in ["Self Heal", "", "a~", "a~x", "a~1~2", "a..de", "../a"] {
            assert!(!is_address(wrong), "{wrong}");
        }
    }
}
