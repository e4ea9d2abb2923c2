//! The placeholder for a diagram whose object doesn't exist.

mod orphans;

use api::Key;
use api::core::v1::Namespace;
use i18n::t;
use protocol::{Answer, Item, Kind, Model, StatusIcon};

use crate::canvas::Canvas;
use crate::diagrams::{Subject, says};
use crate::item::{key_of_subject, plain, state};
use crate::world::World;

/// Why the object in focus can't be drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    /// The diagram hasn't seen it exist.
    Missing,
    /// It existed while the diagram was open.
    Deleted,
}

impl Absence {
    /// Puts the placeholder and the object's orphans on the canvas, and returns the summary.
    pub fn draw(self, world: &World, subject: &Subject, canvas: &mut Canvas) -> Answer {
        let object = format!("{} {}", subject.kind, subject.key.name);
        let (status, summary) = match self {
            Absence::Missing => (t!("absent-missing"), t!("summary-absent-missing", object)),
            Absence::Deleted => (t!("absent-deleted"), t!("summary-absent-deleted", object)),
        };

        let key = key_of_subject(subject).unwrap_or_default();
        let mut items = vec![Item {
            state: state(StatusIcon::Plain, status),
            spoken: summary.clone(),
            model: Model::Absent,
            ..plain(&key, Kind::Object, &object)
        }];
        items.extend(orphans::items(world, subject, &key));
        canvas.replace(items);

        let why = absent_namespace(world, &subject.key.namespace).unwrap_or_default();
        Answer { why, ..says(summary) }
    }
}

/// Says that an absent object's namespace is gone too, or is about to be.
fn absent_namespace(world: &World, namespace: &str) -> Option<String> {
    let key = Key::new("", namespace);
    let state = match world.get::<Namespace>(&key) {
        Some(namespace) if namespace.metadata.deletion_timestamp.is_some() => "deleting",
        None if world.memory.deleted_at("Namespace", &key).is_some() => "deleted",
        None if !namespace.is_empty() => "missing",
        _ => return None,
    };
    Some(t!("summary-absent-namespace", namespace, state))
}
