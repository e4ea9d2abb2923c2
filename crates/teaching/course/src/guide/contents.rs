//! The guide's contents page: the whole learning path, or the chapters of a course's own guide.

use base::xml::escape;
use diagram::still::{STORY_NARROW, STORY_WIDE, SceneStills};
use i18n::t;
use protocol::{Address, ExamStop, LessonCard, Mode, PathSection, PathStop, PathUnit, STORY};
use scenario::catalog;

use super::{Document, Entry, Guide, picture, picture_in_panes, root_from};

/// Returns the page's path and HTML.
pub(super) fn page(guide: &Guide<'_>, cover: Option<&SceneStills>) -> (String, String) {
    let root = root_from(guide.folder);
    let is_built_in = guide.folder == protocol::GUIDE_FOLDER;

    let (first, call, sections) = if is_built_in {
        let call = format!(
            r#"<a class="call" href="{STORY}/" data-continue="{}">{}</a>"#,
            t!("course-guide-continue"),
            t!("course-guide-start-story"),
        );
        (STORY, call, path(guide, &root))
    } else {
        let first = guide.entries[0].name.as_str();
        let call = format!(r#"<a class="call" href="{first}/">{}</a>"#, t!("course-guide-start"));
        (first, call, own_chapters(guide))
    };

    // A press on the picture opens the page on which its handles work.
    let cover = cover.and_then(|stills| stills.stages.first()).map(|still| {
        let (class, picture) = if is_built_in {
            ("story-cover", picture_in_panes(still, STORY_WIDE, STORY_NARROW))
        } else {
            ("", picture(still))
        };
        let plate = format!(r#"<figure class="plate">{picture}</figure>"#);
        format!(
            r#"<a class="{class}" href="{first}/" tabindex="-1" aria-hidden="true">{plate}</a>"#
        )
    });

    let body = format!(
        r#"<header class="masthead"><b>Orrery</b><nav><a href="{root}">{home}</a></nav></header>
<main class="contents">
<header class="cover"><div><h1>{title}</h1><p>{description}</p><p>{usage}</p>{call}</div>{cover}</header>
{sections}</main>"#,
        home = if is_built_in { t!("course-guide-home") } else { t!("course-guide-course") },
        title = escape(&guide.title),
        description = escape(&guide.description),
        usage = if is_built_in { t!("course-guide-path-usage") } else { t!("course-guide-usage") },
        cover = cover.unwrap_or_default(),
    );
    let Guide { folder, title, description, .. } = guide;
    Document { folder, title, description, body: &body }.finish()
}

/// Renders the path's sections, and the exam after them.
fn path(guide: &Guide<'_>, root: &str) -> String {
    let cards = catalog::cards();
    let mut html = String::new();

    for section in &catalog::path().sections {
        let units: String =
            section.units.iter().map(|each| unit(guide, section, each, &cards, root)).collect();
        html += &path_section(&section.title(), &section.summary(), &units);
    }

    // The exam is never completed, so the cover's button leads here once everything else is.
    let exam = format!(
        r#"<li><a class="call" data-stop href="{root}{}">{}</a></li>"#,
        Address::default().with_mode(Some(Mode::Lessons)),
        ExamStop::label(),
    );
    html + &path_section(ExamStop::heading(), ExamStop::summary(), &exam)
}

fn path_section(title: &str, summary: &str, items: &str) -> String {
    format!(
        "<section><header><h2>{}</h2><p>{}</p></header><ul class=\"units\">{items}</ul></section>\n",
        escape(title),
        escape(summary),
    )
}

fn unit(
    guide: &Guide<'_>,
    section: &PathSection,
    unit: &PathUnit,
    cards: &[LessonCard],
    root: &str,
) -> String {
    let mut summary = String::new();
    let mut rows = String::new();

    for stop in &unit.stops {
        if stop.is_chapter() {
            if let Some(entry) = guide.entries.iter().find(|entry| entry.name == stop.name) {
                summary = format!("<p>{}</p>", escape(&entry.summary()));
            }
            rows += &row(stop, &format!("{}/", stop.name), &unit.chapter_title());
        } else if let Some(card) = cards.iter().find(|card| card.name == stop.name) {
            rows += &row(stop, &format!("{root}{}", stop.address()), &card.title);
        }
    }

    let number = section.number_of(unit).map(|number| format!("<i>{number}</i> "));
    format!(
        "<li><h3>{}{}</h3>{summary}<ol>{rows}</ol></li>",
        number.unwrap_or_default(),
        escape(&unit.title()),
    )
}

fn row(stop: &PathStop, address: &str, title: &str) -> String {
    format!(
        r#"<li><a data-stop="{}" href="{address}"><small>{}</small> <span>{} <em>{}</em></span></a></li>"#,
        stop.key(),
        stop.kind.verb(),
        escape(title),
        t!("course-guide-done"),
    )
}

/// Renders the chapters of a course's guide, under the headings of their scenes' groups.
fn own_chapters(guide: &Guide<'_>) -> String {
    let mut sections = String::new();
    let mut number = 1;
    for entries in guide.entries.chunk_by(|left, right| left.section == right.section) {
        sections += &own_section(entries, number);
        number += entries.len();
    }
    sections
}

fn own_section(entries: &[Entry<'_>], first_number: usize) -> String {
    let heading = match entries[0].section {
        "" => t!("course-guide-chapters"),
        heading => heading,
    };

    let mut items = String::new();
    for (number, entry) in (first_number..).zip(entries) {
        items += &format!(
            r#"<li><a data-stop href="{}/"><i>{number}</i> <b>{}</b> <span>{} <em>{solved}</em></span></a></li>"#,
            entry.name,
            escape(&entry.scene.chapter.title),
            escape(&entry.summary()),
            solved = t!("course-guide-solved"),
        );
    }
    format!("<section><h2>{}</h2><ul class=\"chapters\">{items}</ul></section>\n", escape(heading))
}
