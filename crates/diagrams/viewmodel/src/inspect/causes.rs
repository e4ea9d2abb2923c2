//! The history behind an object's state, newest first, traced back to a user or a timer.

use api::Object;
use api::core::v1::{Event, Pod};
use api::object::{Key as ObjectKey, KindInfo};
use api::wire::Trigger;
use base::{BTreeSet, Duration, Instant};
use i18n::t;
use kubelet::last_message;
use protocol::{Cause, Key};

use super::{Source, Write, last_seen, reporter};
use crate::changes::micros;
use crate::item::{key_of, title};
use crate::messages;

/// The maximum number of causes listed.
const CAUSES_MAX: usize = 5;
/// The maximum number of Warning Events among them.
const WARNINGS_MAX: usize = 2;
/// The maximum number of writes followed along a causal chain.
const CHAIN_MAX: usize = 20;

/// Returns the history of an existing object.
pub fn of(object: &Object, source: &dyn Source) -> Vec<Cause> {
    let key = ObjectKey::of(object.meta());
    let writes = source.writes_to(object.info(), &key);

    let mut causes = Vec::new();
    if let Some(pod) = object.get::<Pod>() {
        causes.extend(failed_containers(pod, &key, source));
    }
    causes.extend(warnings(object, source, !causes.is_empty()));
    causes.extend(last_action(object, &writes, source));
    if let Some(binding) = writes.iter().find(|write| write.verb.starts_with("bind")) {
        let node = object.get::<Pod>().map(|pod| pod.spec.node_name.clone()).unwrap_or_default();
        causes.push(cause(binding.at, t!("history-scheduled", node), Some(format!("node/{node}"))));
    }
    base::sort::by_key(&mut causes, |cause| std::cmp::Reverse(cause.at));

    // The creation is always explained, and so is at least one later event.
    let creation = chain(writes.last(), object, source);
    causes.truncate(CAUSES_MAX.saturating_sub(creation.len()).max(1));
    causes.extend(creation);
    causes
}

/// Returns the history of a deleted object: who deleted it, and what replaced it.
pub fn of_gone(info: &'static KindInfo, key: &ObjectKey, source: &dyn Source) -> Vec<Cause> {
    let writes = source.writes_to(info, key);
    let later_writes: Vec<&Write> =
        writes.iter().take_while(|write| write.verb != "create").collect();

    let mut causes = Vec::new();
    let mut effects = later_writes.iter().flat_map(|write| source.caused_by(write.revision));
    if let Some(next) = effects.find(|write| write.verb == "create" && write.kind == info) {
        let text = t!("history-replaced", actor = who(&next.actor), name = next.key.name);
        causes.push(cause(next.at, text, Some(key_of(info, &next.key))));
    }

    if let Some(deletion) = later_writes.iter().rfind(|write| write.verb.starts_with("delete")) {
        if let Trigger::Command(number) = deletion.trigger {
            causes.extend(source.command(number).map(|line| ran(deletion.at, line)));
        } else {
            let text = t!("history-deleted", actor = who(&deletion.actor));
            causes.push(cause(deletion.at, text, None));
        }
    }
    causes
}

fn cause(at: Instant, text: String, about: Option<Key>) -> Cause {
    Cause { at: micros(at), text, said: String::new(), about, decision: None }
}

fn ran(at: Instant, line: String) -> Cause {
    Cause { said: line, ..cause(at, t!("history-command").into(), None) }
}

/// Returns entries for failed containers: the exit code, the last log message and the restart
/// back-off.
fn failed_containers(pod: &Pod, key: &ObjectKey, source: &dyn Source) -> Vec<Cause> {
    let mut causes = Vec::new();
    for status in pod.statuses() {
        let ended = status.state.terminated.as_deref().or(status.last_state.terminated.as_deref());
        let Some(ended) = ended.filter(|ended| ended.exit_code != 0) else { continue };
        let at = ended.finished_at.map_or(Instant::START, |time| time.instant());

        // The back-off is dated just after the exit, so that it's sorted first.
        let waiting =
            status.state.waiting.as_deref().filter(|waiting| waiting.reason == "CrashLoopBackOff");
        let span = waiting.and_then(|waiting| messages::back_off_text(&waiting.message));
        if let Some(span) = span {
            let text = t!("history-back-off", span, container = status.name);
            causes.push(cause(at + Duration::millis(1), text, None));
        }

        let log = source.log_tail(key, &status.name).unwrap_or_default();
        let last_line = last_message(&source.hide_secrets(&log, key)).to_owned();
        let container = &status.name;
        let code = ended.exit_code;
        let text = if last_line.is_empty() {
            t!("history-exited", container, code)
        } else {
            t!("history-exited-with-log", container, code)
        };
        causes.push(Cause { said: last_line, ..cause(at, text, None) });
    }
    causes
}

/// Returns the newest Warning for each of the latest reasons. If a failed container is listed, BackOff
/// events are skipped as redundant.
fn warnings(object: &Object, source: &dyn Source, has_failed_container: bool) -> Vec<Cause> {
    let mut events = source.events(object);
    events.retain(|event| {
        event.type_ == "Warning" && !(has_failed_container && event.reason == "BackOff")
    });
    events.retain(|event| !messages::repeats_waiting_state(&event.message));
    base::sort::by(&mut events, |a, b| last_seen(b).cmp(&last_seen(a)));
    let mut reasons = BTreeSet::new();
    events.retain(|event| reasons.insert(event.reason.clone()));

    let event_cause = |event: &Event| {
        let text = t!("history-warning", actor = who(reporter(event)));

        // The Event of a failed probe or hook quotes its output.
        let said = source.hide_secrets(&event.message, &ObjectKey::of(object.meta()));
        Cause { said, ..cause(last_seen(event), text, None) }
    };
    events.iter().take(WARNINGS_MAX).map(event_cause).collect()
}

/// Returns the injected fault behind the object's state. Without one, returns the latest change that a
/// user made to the object after its creation.
fn last_action(object: &Object, writes: &[Write], source: &dyn Source) -> Option<Cause> {
    if let Some((at, number)) = source.fault(object) {
        return source.command(number).map(|line| ran(at, line));
    }

    let write = writes.iter().find(|write| write.by_hand && write.verb != "create")?;
    // A server-side apply creates an object too, and the chain ends with that command already.
    if write.trigger == writes.last()?.trigger {
        return None;
    }
    let Trigger::Command(number) = write.trigger else { return None };
    source.command(number).map(|line| ran(write.at, line))
}

/// Returns entries for the object's creator and the root cause of its creation.
fn chain(first: Option<&Write>, object: &Object, source: &dyn Source) -> Vec<Cause> {
    let Some(first) = first else { return Vec::new() };
    let mut causes = Vec::new();
    let owner = object.meta().controller();
    if let Some(owner) = owner {
        let info = api::KINDS.iter().find(|info| info.kind == owner.kind);
        let about = info.map(|info| {
            key_of(info, &ObjectKey::new(object.namespace().clone(), owner.name.clone()))
        });
        causes.push(cause(
            first.at,
            t!("history-created-from-template", kind = owner.kind, name = owner.name),
            about,
        ));
    }

    let mut write = first.clone();
    let mut has_followed_template = false;
    for _ in 0..CHAIN_MAX {
        if write.is_restore {
            let text = t!("history-restored", object = title(write.kind, &write.key));
            causes.push(cause(write.at, text, Some(key_of(write.kind, &write.key))));
            return causes;
        }

        match write.trigger {
            Trigger::Revision(revision) if revision < write.revision => {
                let Some(earlier) = source.write_at(revision) else { break };
                write = earlier;
            }
            Trigger::Command(number) => {
                // The initial manifests are applied without a user command.
                causes.push(match source.command(number) {
                    Some(line) => ran(write.at, line),
                    None => cause(write.at, t!("history-initial-state").into(), None),
                });
                return causes;
            }
            Trigger::Start => {
                causes.push(cause(write.at, t!("history-initial-state").into(), None));
                return causes;
            }
            // The kubelet only finishes terminating a Pod that a user has deleted or evicted.
            Trigger::Timer
                if write.kind.kind == "Pod"
                    && let Some(request) = source.deletion_request(&write) =>
            {
                write = request;
            }
            // A rollout goes on when another Pod changes, but it's the template that explains this one.
            // In a StatefulSet, that other Pod can have the same name.
            Trigger::Timer
                if write.kind.kind == "Pod"
                    && write.revision != first.revision
                    && owner.is_some() =>
            {
                if has_followed_template {
                    break;
                }
                let Some(origin) = template_write(object, first.revision, source) else { break };
                has_followed_template = true;
                write = origin;
            }
            Trigger::Timer if write.revision != first.revision => {
                let text = t!(
                    "history-timer",
                    actor = who(&write.actor),
                    object = title(write.kind, &write.key)
                );
                causes.push(cause(write.at, text, Some(key_of(write.kind, &write.key))));
                return causes;
            }
            Trigger::Revision(_) | Trigger::Timer => break,
        }
    }

    if causes.is_empty() {
        causes.push(cause(first.at, t!("history-created", actor = who(&first.actor)), None));
    }
    causes
}

/// Returns a user's last change to an object's controller before `revision`, or else its creation.
fn template_write(object: &Object, revision: i64, source: &dyn Source) -> Option<Write> {
    let (kind, key) = diagnosis::lookup::controller(object.meta())?;
    let mut writes = source.writes_to(kind, &key).into_iter();
    writes.find(|write| write.revision < revision && (write.by_hand || write.verb == "create"))
}

/// Returns an actor's name as the subject of a sentence, such as `The scheduler`.
pub fn who(actor: &str) -> String {
    match actor {
        "default-scheduler" | "kube-scheduler" => t!("actor-scheduler").into(),
        "kubelet" => t!("actor-kubelet").into(),
        "generic-garbage-collector" => t!("actor-garbage-collector").into(),
        _ if let Some(name) = crate::write_markers::pod_name(actor) => format!("Pod {name}"),
        _ if is_kubectl(actor) => "kubectl".into(),
        _ => match actor.strip_suffix("-controller") {
            Some(name) => t!("actor-controller", kind = plain_kind(name)),
            None => actor.into(),
        },
    }
}

/// Returns whether the actor of a write is one of kubectl's field managers, such as `kubectl-edit`.
pub fn is_kubectl(actor: &str) -> bool {
    actor.starts_with("kubectl")
}

/// Returns the kind for a singular name (`ReplicaSet` for `replicaset`), or else the name with
/// spaces for hyphens.
pub(crate) fn plain_kind(name: &str) -> String {
    let kind = api::KINDS.iter().find(|info| info.singular == name);
    kind.map_or_else(|| name.replace('-', " "), |info| info.kind.to_string())
}
