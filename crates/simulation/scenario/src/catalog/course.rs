//! Reads `content/course.yaml`, which puts the chapters, lessons and incidents on the learning path.

use std::sync::OnceLock;

use api::json::Json;
use protocol::{LearningPath, PathSection, PathStop, PathUnit, StopKind};

/// The fields of a unit that list its stops, in the order in which a learner takes them.
const STOP_FIELDS: [(&str, StopKind); 3] = [
    ("chapter", StopKind::Chapter),
    ("lessons", StopKind::Lesson),
    ("incidents", StopKind::Incident),
];

/// The content of the file.
#[derive(Default)]
struct Course {
    path: LearningPath,
    entries: Vec<Entry>,
}

/// A built-in lesson or incident.
#[derive(Debug)]
pub(crate) struct Entry {
    /// The file name, without the extension.
    pub name: String,
    /// The ID of the track that a class link assigns it with. For an incident, that of its section.
    pub track: String,
    /// An incident's difficulty, from 1 to 3. For a lesson, 0.
    pub level: u8,
    /// Whether this is an incident.
    pub incident: bool,
    /// The bit that stands for it in progress codes: even for lessons and odd for incidents.
    pub number: u32,
}

/// Returns the learning path.
pub fn path() -> &'static LearningPath {
    &course().path
}

/// Returns the lessons and then the incidents, each in the order of the path.
pub(super) fn entries() -> &'static [Entry] {
    &course().entries
}

fn course() -> &'static Course {
    static COURSE: OnceLock<Course> = OnceLock::new();
    COURSE.get_or_init(|| parse(lessons::course()).expect("content/course.yaml is valid"))
}

/// Parses the course file. Returns `None` if it is malformed.
fn parse(text: &str) -> Option<Course> {
    let file = manifest::parse(text).ok()?.pop()?.value;
    let mut course = Course::default();

    for section in file.get("sections")?.items() {
        let track = section.get("track")?.as_str()?;
        let mut units = Vec::new();
        for unit in section.get("units")?.items() {
            units.push(parse_unit(unit, track, &mut course.entries)?);
        }
        let name = section.get("section")?.as_str()?.into();
        course.path.sections.push(PathSection { name, units });
    }

    base::sort::by_key(&mut course.entries, |entry| entry.incident);
    Some(course)
}

/// Parses a unit, and adds its lessons and incidents to `entries`.
fn parse_unit(unit: &Json, section_track: &str, entries: &mut Vec<Entry>) -> Option<PathUnit> {
    let mut stops = Vec::new();
    for (field, kind) in STOP_FIELDS {
        let Some(listed) = unit.get(field) else { continue };
        for (name, details) in listed.as_object()? {
            let name = name.to_string();
            let incident = kind == StopKind::Incident;
            let id = u16::try_from(details.get("id").unwrap_or(details).as_i64()?).ok()?;
            let number = u32::from(id) * 2 + u32::from(incident);
            stops.push(PathStop { kind, name: name.clone(), number });

            let level = match kind {
                StopKind::Chapter => continue,
                StopKind::Lesson => 0,
                StopKind::Incident => {
                    details.get("level")?.as_i64().filter(|level| (1..=3).contains(level))? as u8
                }
            };
            let track = details.get("track").and_then(Json::as_str).unwrap_or(section_track);
            entries.push(Entry { name, track: track.into(), level, incident, number });
        }
    }
    Some(PathUnit { name: unit.get("unit")?.as_str()?.into(), stops })
}

#[cfg(test)]
mod tests;
