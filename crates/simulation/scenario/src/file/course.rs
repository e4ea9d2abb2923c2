//! Parses course files, which list an author's own and built-in lessons in tracks.

use protocol::{Course, FROM, LessonCard};

use super::single;
use crate::catalog;
use crate::read::{Fields, Invalid, Reader};

/// Maximum number of lessons in a course.
const LESSONS_MAX: usize = 500;

/// Parses the course file that was downloaded from `url`. The error lists every problem.
pub fn parse_course(text: &str, url: &str) -> Result<Course, Invalid> {
    let document = single(text, "a course file")?;
    let reader = Reader::new(&document);
    let course = course(reader.root(), url);
    reader.finish(course)
}

fn course(root: Fields<'_>, url: &str) -> Option<Course> {
    root.required_word("apiVersion", &[("orrery.dev/v1", ())]);
    root.required_word("kind", &[("Course", ())]);
    let title = root.required_object("metadata").and_then(|metadata| {
        let title = metadata.required_text("title");
        // Accepted for symmetry with the other kinds.
        metadata.text("name");
        metadata.finish();
        title
    });

    let tracks = root.objects("tracks");
    if tracks.is_empty() {
        root.report_error("tracks", "a course needs at least one track in \"tracks\"");
    }

    let built_in = catalog::cards();
    let mut lessons: Vec<LessonCard> = Vec::new();
    let mut summaries = Vec::new();
    for track in tracks {
        let title = track.required_text("title").unwrap_or_default().to_string();
        if lessons.last().is_some_and(|previous| previous.track == title) {
            track.report_error("title", format!("the previous track is also titled {title:?}"));
        }
        summaries.push(track.text("summary").unwrap_or_default().to_string());

        let entries = track.objects("lessons");
        if entries.is_empty() {
            track.report_error("lessons", "a track needs at least one lesson in \"lessons\"");
        }
        let cards = entries.into_iter().filter_map(|entry| card(entry, url, &built_in));
        lessons.extend(cards.map(|card| LessonCard { track: title.clone(), ..card }));
        track.finish();
    }

    if lessons.len() > LESSONS_MAX {
        root.report_error("tracks", format!("a course can have at most {LESSONS_MAX} lessons"));
    }
    root.finish();
    Some(Course { title: title?.to_string(), lessons, summaries })
}

fn card(entry: Fields<'_>, base: &str, built_in: &[LessonCard]) -> Option<LessonCard> {
    let card = match (entry.text("builtin"), entry.text("url")) {
        (Some(name), None) => {
            let card = built_in.iter().find(|card| card.name == *name).cloned();
            if card.is_none() {
                entry.report_error("builtin", format!("there is no built-in lesson {:?}", &*name));
            }
            card
        }
        (None, Some(url)) => Some(LessonCard {
            name: format!("{FROM}{}", resolve(base, &url)),
            title: entry.required_text("title").unwrap_or_default().to_string(),
            minutes: entry.integer("minutes", 1, 600).unwrap_or(5) as u32,
            concepts: entry.texts("concepts").iter().map(ToString::to_string).collect(),
            incident: false,
            track: String::new(),
            level: 0,
            number: 0,
            languages: Vec::new(),
        }),
        _ => {
            entry.report_error("", "expected exactly one of url, builtin");
            return None;
        }
    };
    entry.finish();
    card
}

/// Resolves `address` against the URL `base`, and percent-encodes what a browser would in a URL
/// fragment. The browser removes `..` segments when it downloads the file.
fn resolve(base: &str, address: &str) -> String {
    let base = base.split(['?', '#']).next().unwrap_or_default();
    let host_end = base.match_indices('/').nth(2).map_or(base.len(), |(at, _)| at);
    let prefix = match address {
        _ if address.contains("://") => "",
        _ if address.starts_with('/') => &base[..host_end],
        _ => &base[..base.rfind('/').map_or(0, |at| at + 1)],
    };
    let encode = |byte: u8| match byte.is_ascii_graphic() && !b"\"<>`".contains(&byte) {
        true => char::from(byte).to_string(),
        false => format!("%{byte:02X}"),
    };
    prefix.bytes().chain(address.bytes()).map(encode).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const URL: &str = "https://a.example/k8s/course.yaml?v=1/2";

    fn parse(tracks: &str) -> Result<Course, Invalid> {
        let head = "apiVersion: orrery.dev/v1\nkind: Course\nmetadata: {title: Ours}\ntracks:";
        assert_eq!(crate::classify(head), crate::InputKind::Course);
        parse_course(&format!("{head}\n{tracks}"), URL)
    }

    fn check_error(tracks: &str, want: &str) {
        let error = parse(tracks).unwrap_err().to_string();
        assert!(error.contains(want), "{error}");
    }

    #[test]
    fn lists_own_and_built_in_lessons_in_tracks() {
        let course = parse(
            "- {title: One, summary: Start here., lessons: [{builtin: self-heal}]}\n\
             - {title: Two, lessons: [{url: lessons/a.yaml, title: A, minutes: 9}]}",
        );
        let Course { lessons, summaries, .. } = course.unwrap();
        let cards: Vec<_> = lessons.iter().map(|card| (&*card.track, &*card.name)).collect();
        let own_link = "#from/https://a.example/k8s/lessons/a.yaml";
        assert_eq!(cards, [("One", "self-heal"), ("Two", own_link)]);
        assert_eq!((lessons[1].minutes, summaries), (9, vec!["Start here.".into(), String::new()]));
    }

    #[test]
    fn resolves_addresses_against_the_course() {
        assert_eq!(resolve(URL, "/b ü.yaml"), "https://a.example/b%20%C3%BC.yaml");
        assert_eq!(resolve(URL, "https://b.example/c.yaml"), "https://b.example/c.yaml");
    }

    #[test]
    fn reports_mistakes_with_their_position() {
        check_error("", "at least one track");
        check_error("- {title: A}", "at least one lesson");
        check_error(
            "- title: A\n  lessons: [{builtin: nope}]",
            "6:14: there is no built-in lesson",
        );
        check_error("- {title: A, lessons: [{url: a.yaml}]}", "title\" is missing");
        check_error("- {title: A, lessons: [{title: B}]}", "exactly one of url, builtin");
        check_error(&"- {title: A, lessons: [{builtin: pods}]}\n".repeat(2), "also titled");
    }
}
