//! Who wrote a value, in plain words: every link of the chain that [`history::Past::why`] finds is a line.

use api::json::Json;
use history::{Act, Link, Place, Step};
use protocol::{Cause, Key, Message, TimeMessage, Value, Written};
use scenario::short;
use viewmodel::{key_of, who};

use crate::Host;
use crate::feed::micros;
use crate::values;

/// Letters of a value.
const VALUE_MAX: usize = 48;
/// Those of what an event says.
const WARNING_MAX: usize = 160;

impl Host {
    /// Tells who wrote a value of an object at the moment that is shown.
    pub(crate) fn who_wrote(&mut self, key: Key, value: &Value) {
        let Some(run) = &self.run else { return };
        // What follows a `#` tells rows of one object apart.
        let mut of = key.split('#').next().unwrap_or_default().to_owned();
        let object =
            Place::read(&run.cluster, &of, "").ok().and_then(|Place { kind, key, .. }| {
                run.cluster.server().get(kind, &key.namespace, &key.name)
            });
        let field = match value {
            Value::Field(field) => values::settled(object.as_ref(), field),
            Value::Line(line) => {
                let yaml = self.inspection.as_ref().map_or("", |seen| seen.yaml.as_str());
                values::of_line(yaml, *line as usize)
            }
            Value::Named(name) => {
                let found = object.and_then(|object| values::named(&run.cluster, &object, name));
                let Some((holder, field)) = found else {
                    return self.notice("Nobody wrote this: it is worked out from what is there.");
                };
                of = key_of(holder.info(), &api::Key::of(holder.meta()));
                field
            }
        };
        let links = Place::read(&run.cluster, &of, &field)
            .map(|place| run.past.why(&run.cluster, self.shown_branch(), &place));
        let links = match links {
            Ok(links) => links,
            Err(why) => return self.notice(&format!("{why}.")),
        };
        let Some(first) = links.first() else {
            return self.notice("Nobody remembers who wrote this.");
        };
        let value = match &first.after {
            None if field.is_empty() => format!("{} is gone", first.place.key.name),
            Some(after) if is_whole(after) => format!("{} as a whole", field_of(first)),
            after => format!("{} is {}", field_of(first), shown(after.as_ref())),
        };
        let causes = links.iter().map(line).collect();
        let written = Written { key, value, causes };
        self.out.push(Message::Time(TimeMessage::Written(written)));
    }
}

/// A link as a line: what was written, and at the end of the chain what that goes back to.
fn line(link: &Link) -> Cause {
    let place = &link.place;
    let object = format!("{} {}", place.kind.kind, place.key.name);
    // "kubectl set" would read as a command.
    let by = if link.who.starts_with("kubectl") { "A command".into() } else { who(&link.who) };
    let field = field_of(link);
    let did = match (&link.before, &link.after) {
        // Nobody knows an event by its name, and what matters in it stands at the end.
        (_, Some(Json::Str(text))) if place.kind.kind == "Event" && field == "message" => {
            format!("{by} warned: {}", short(&Json::Str(text.clone()), WARNING_MAX))
        }
        _ if field.is_empty() => format!("{by} {} {object}", past_of(link.verb)),
        (None, Some(after)) if link.verb == "create" && is_whole(after) => {
            format!("{by} made {object} with its {field}")
        }
        (None, Some(after)) if link.verb == "create" => {
            format!("{by} made {object} with {field} {}", shown(Some(after)))
        }
        (Some(_), None) => format!("{by} removed {field} of {object}"),
        (_, Some(after)) if is_whole(after) => format!("{by} wrote {field} of {object}"),
        (None, None) => format!("{by} wrote {object}, and {field} has no value"),
        (before, after) => {
            let was = before.as_ref().map(|before| format!(", which was {}", shown(Some(before))));
            format!(
                "{by} set {field} of {object} to {}{}",
                shown(after.as_ref()),
                was.unwrap_or_default()
            )
        }
    };
    let (at, text, said) = match &link.end {
        None => (link.at, did, String::new()),
        Some(end) => match end.act {
            Act::Command(_) => (end.at, format!("{did}. You did this:"), end.said.clone()),
            Act::Fault(_) => (end.at, format!("{did}. This came before:"), end.said.clone()),
            Act::Timer => (end.at, format!("{did}, when its time had come"), String::new()),
            Act::Start => (end.at, format!("{did}: the cluster was set up so"), String::new()),
        },
    };
    Cause { at: micros(at), text, said, about: Some(key_of(place.kind, &place.key)) }
}

/// Whether a value holds others: nobody reads those in one line.
fn is_whole(value: &Json) -> bool {
    matches!(value, Json::Array(_) | Json::Object(_))
}

/// The field as one speaks of it: `Ready` for a condition, `replicas`, `containers[web].image`.
fn field_of(link: &Link) -> String {
    let steps = link.place.path.steps();
    if let [_, conditions, condition, ..] = steps
        && conditions.name() == "conditions"
    {
        return condition.name().to_string();
    }
    let outer = matches!(steps.first(), Some(Step::Field(name)) if steps.len() > 1 && matches!(name.as_str(), "spec" | "status" | "metadata"));
    let path = link.place.path.to_string();
    match path.split_once('.') {
        Some((_, inner)) if outer => inner.to_owned(),
        _ => path,
    }
}

/// `created`, `deleted`, else `changed`.
fn past_of(verb: &str) -> &'static str {
    match verb {
        "create" => "made",
        "delete" => "deleted",
        _ => "changed",
    }
}

/// A value in a few letters.
pub fn shown(value: Option<&Json>) -> String {
    value.map_or_else(|| "nothing".into(), |value| short(value, VALUE_MAX))
}
