//! Reads `content/course.yaml`, which lists the built-in lessons by track, and the incidents.

use std::sync::OnceLock;

use api::json::Json;

/// A built-in lesson or incident.
#[derive(Debug)]
pub(crate) struct Entry {
    /// The file name, without the extension.
    pub name: String,
    /// The ID of the track. For an incident, the track that it builds on.
    pub track: String,
    /// An incident's difficulty, from 1 to 3. For a lesson, 0.
    pub level: u8,
    /// Whether this is an incident.
    pub incident: bool,
    /// The bit that stands for it in progress codes: even for lessons and odd for incidents.
    pub number: u32,
}

/// Returns the lessons in course order, then the incidents.
pub(super) fn entries() -> &'static [Entry] {
    static ENTRIES: OnceLock<Vec<Entry>> = OnceLock::new();
    ENTRIES.get_or_init(|| parse(lessons::course()).expect("content/course.yaml is valid"))
}

/// Parses the course file. Returns `None` if it is malformed.
fn parse(text: &str) -> Option<Vec<Entry>> {
    let course = manifest::parse(text).ok()?.pop()?.value;
    let entry = |name: &str, id: &Json, track: &Json, level: u8| {
        let incident = level > 0;
        let number = u32::from(u16::try_from(id.as_i64()?).ok()?) * 2 + u32::from(incident);
        Some(Entry { name: name.into(), track: track.as_str()?.into(), level, incident, number })
    };

    let mut entries = Vec::new();
    for track in course.get("tracks")?.items() {
        for (name, id) in track.get("lessons")?.as_object()? {
            entries.push(entry(name, id, track.get("track")?, 0)?);
        }
    }
    for (name, incident) in course.get("incidents")?.as_object()? {
        let level = incident.get("level")?.as_i64().filter(|level| (1..=3).contains(level))?;
        entries.push(entry(name, incident.get("id")?, incident.get("track")?, level as u8)?);
    }
    Some(entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn published_ids_never_change() {
        let check = |names_by_id: &str, incident: bool| {
            for (id, name) in (0..).zip(names_by_id.split(' ')) {
                let number = crate::catalog::entry(name).map(|entry| entry.number);
                assert_eq!(number, Some(id * 2 + u32::from(incident)), "{name}");
            }
        };
        check(
            "self-heal cluster api-server etcd controller-manager scheduler \
             cloud-controller-manager kubelet kube-proxy labels pods deployment daemonset \
             statefulset job cronjob service ingress configmap secret storage namespace \
             etcd-members digitalocean",
            false,
        );
        check(
            "training-waits crashes-again nothing-new-starts error-page one-too-many \
             uploads-waits connection-refused old-greeting no-such-host forbidden-in-prod \
             half-rolled-out nobody-answers vanished killed-again moved-client never-done \
             created-but-empty dark-node does-not-scale no-backup runs-without-visitors \
             fourth-pod where-is-the-data does-not-start will-not-go never-the-same",
            true,
        );
    }

    #[test]
    fn no_name_is_listed_twice() {
        for entry in entries() {
            let count = entries().iter().filter(|other| other.name == entry.name).count();
            assert_eq!(count, 1, "{}", entry.name);
        }
    }

    #[test]
    fn every_track_has_a_title_and_a_summary() {
        let english = include_str!("../../../../../content/locales/en/web-learn.ftl");
        let german = include_str!("../../../../../content/locales/de/web-learn.ftl");
        for entry in entries().iter().filter(|entry| !entry.incident) {
            let variant = format!("[{}]", entry.track);
            let counts = [english, german].map(|catalog| catalog.matches(&variant).count());
            assert_eq!(counts, [2, 2], "{variant} in web-learn.ftl");
        }
    }

    #[test]
    fn incidents_are_sorted_by_track_and_level() {
        let position = |incident: &Entry| {
            let track =
                entries().iter().position(|entry| !entry.incident && entry.track == incident.track);
            (track.expect("an incident's track has lessons"), incident.level)
        };
        assert!(entries().iter().filter(|entry| entry.incident).map(position).is_sorted());
    }

    #[test]
    fn rejects_a_malformed_course() {
        let course =
            |lessons| format!("tracks: [{{track: a, lessons: {lessons}}}]\nincidents: {{}}\n");
        assert!(parse(&course("{b: 1}")).is_some());
        for lessons in ["[b]", "{b: one}", "{b: -1}"] {
            assert!(parse(&course(lessons)).is_none(), "{lessons}");
        }
    }
}
