//! Where a chapter is, and the links that lead on from it: along the learning path in the built-in
//! guide, and to the neighboring chapters in a course's own.

use base::xml::escape;
use i18n::t;
use protocol::{Place, StopKind};
use scenario::catalog;

use super::html::link;
use super::{Entry, Guide};

/// Renders the line above the title of the chapter at this position in the guide.
pub(super) fn position_line(guide: &Guide<'_>, position: usize, root: &str) -> String {
    match place(guide, position) {
        Some(place) => place_line(place, root),
        None => {
            let count = guide.entries.len();
            let text = t!("course-guide-position", number = position + 1, count);
            format!(r#"<p class="eyebrow">{text}</p>"#)
        }
    }
}

/// Renders the end of a chapter. `scene_links` is the HTML of the links that open its cluster elsewhere.
pub(super) fn navigation(
    guide: &Guide<'_>,
    position: usize,
    root: &str,
    scene_links: &str,
) -> String {
    let (lesson, ways) = match place(guide, position) {
        Some(place) => (String::new(), next_stop(place, root)),
        None => (lesson_link(&guide.entries[position], root), neighbors(guide, position)),
    };
    let docs = match guide.entries[position].scene.outline.docs.as_str() {
        "" => String::new(),
        address => link(address, t!("course-guide-docs")),
    };

    format!(
        r#"<nav class="onward" aria-label="{}"><p>{lesson}{scene_links}{docs}</p><div>{ways}</div></nav>"#,
        t!("course-guide-onward"),
    )
}

/// Returns a chapter's place on the path. A course's chapter can have the name of a built-in one.
fn place(guide: &Guide<'_>, position: usize) -> Option<Place<'static>> {
    if guide.folder != protocol::GUIDE_FOLDER {
        return None;
    }
    catalog::path().chapter(&guide.entries[position].name)
}

/// Renders the unit's name and its phases. `web/guide/progress.js` records the chapter by its key.
fn place_line(place: Place<'_>, root: &str) -> String {
    let mut phases = String::new();
    for stop in place.phases() {
        phases += &format!(
            r#"<li><a data-stop="{}" href="{root}{}"{}>{} <em>{}</em></a></li>"#,
            stop.key(),
            stop.address(),
            if stop == place.stop { r#" aria-current="step""# } else { "" },
            stop.kind.verb(),
            t!("course-guide-done"),
        );
    }
    if !phases.is_empty() {
        phases = format!("<ol>{phases}</ol>");
    }

    format!(
        r#"<div class="eyebrow place" data-chapter="{}"><span>{}</span>{phases}</div>"#,
        place.stop.key(),
        escape(&place.label()),
    )
}

fn next_stop(place: Place<'_>, root: &str) -> String {
    let next = catalog::path().after(place.stop).next().expect("the path ends with a lesson");
    let title = match next.stop.kind {
        StopKind::Chapter => next.label(),
        StopKind::Lesson | StopKind::Incident => {
            let card = catalog::cards().into_iter().find(|card| card.name == next.stop.name);
            let title = card.map(|card| card.title).unwrap_or_default();
            t!("course-guide-stop", verb = next.stop.kind.verb(), title)
        }
    };

    format!(
        r#"<a rel="next" href="{root}{}"><small>{}</small> {}</a>"#,
        next.stop.address(),
        t!("course-guide-next-stop"),
        escape(&title),
    )
}

fn lesson_link(entry: &Entry<'_>, root: &str) -> String {
    let Some(lesson) = entry.lesson else { return String::new() };
    link(&format!("{root}#lesson/{lesson}"), t!("course-guide-lesson"))
}

fn neighbors(guide: &Guide<'_>, position: usize) -> String {
    let mut links = String::new();
    if let Some(previous) = guide.entries[..position].last() {
        links += &neighbor(previous, "prev", t!("course-guide-previous"));
    }
    links += &match guide.entries.get(position + 1) {
        Some(next) => neighbor(next, "next", t!("course-guide-next")),
        None => {
            let end = t!("course-guide-end");
            link("../", &format!("<small>{end}</small> {}", t!("course-guide-contents")))
        }
    };
    links
}

fn neighbor(entry: &Entry<'_>, relation: &str, label: &str) -> String {
    let title = escape(&entry.scene.chapter.title);
    format!(r#"<a rel="{relation}" href="../{}/"><small>{label}</small> {title}</a>"#, entry.name)
}
