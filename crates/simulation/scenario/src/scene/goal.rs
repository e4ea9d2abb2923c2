//! Goals: what a scene asks its reader to do, and its replies to what they did.
//!
//! A chapter's task is one goal, and a [story](super::story) has one in several of its stages.

mod attempt;
mod placeholders;

use base::{Duration, Str};
use protocol::GoalOutline;

use super::chapter::{read_prose, read_text};
use super::{Scene, section, stage};
use crate::check::Check;
use crate::file::{self, TimelineEvent};
use crate::read::Fields;
pub use attempt::GoalAttempt;
pub use placeholders::ScriptValues;

/// The most entries in each of a goal's lists, whose checks are evaluated all the time.
const ENTRIES_MAX: usize = 20;
const BUTTON_CHARS_MAX: usize = 60;
const SPEED_MAX: i64 = 100;

/// A line that asks the reader to do something. Its texts are Markdown.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneGoal {
    /// What to do.
    pub text: String,
    /// The actions that are offered besides the diagram's handles.
    pub buttons: Vec<GoalButton>,
    /// The checks, which must all pass at the same time.
    pub checks: Vec<Check>,
    /// The hints, the failures and the success texts. Of each role, the first that applies is shown.
    pub replies: Vec<Reply>,
    /// The actions that solve it, in order.
    pub solution: Vec<TimelineEvent>,
    /// Tempting mistakes. Only [`Scene::verify`] makes them.
    pub wrong: Vec<WrongMove>,
}

/// A button that performs some actions.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalButton {
    /// The label, as plain text.
    pub text: String,
    /// The actions, in order.
    pub actions: Vec<TimelineEvent>,
}

/// What a goal says about the reader's actions.
#[derive(Clone, Debug, PartialEq)]
pub struct Reply {
    /// What it means for the goal.
    pub role: ReplyRole,
    /// The condition under which it applies. Without one, it always does.
    pub when: Option<Check>,
    /// How long the goal must have been open.
    pub after: Duration,
    /// The text, which can have placeholders.
    pub text: String,
    /// How many times as fast as real time the clock of a story runs while this is shown.
    pub speed: u32,
    /// What the text claims beyond its condition. Only [`Scene::verify`] and tests evaluate these.
    pub claims: Vec<Check>,
}

/// What a reply means for its goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyRole {
    /// The goal is still open.
    Hint,
    /// It can no longer be completed.
    Failure,
    /// It has passed.
    Success,
}

/// A mistake that a reader is likely to make.
#[derive(Clone, Debug, PartialEq)]
pub struct WrongMove {
    /// The actions, in order.
    pub actions: Vec<TimelineEvent>,
    /// The index of the reply that must appear. Unless that is a success, the goal must not pass.
    pub reply: usize,
}

impl SceneGoal {
    /// Returns its words without their markup.
    pub(super) fn outline(&self) -> GoalOutline {
        GoalOutline {
            text: without_markup(&self.text),
            buttons: self.buttons.iter().map(|button| button.text.clone()).collect(),
            replies: self.replies.iter().map(|reply| without_markup(&reply.text)).collect(),
        }
    }
}

/// Returns prose as one line, without its named parts and its marks for bold type and code. The
/// Markdown parser would do that too, but a story's first visit would then have to download it.
fn without_markup(text: &str) -> String {
    let words = match stage::parse_sentence(text) {
        Some(phrases) => phrases.into_iter().map(|phrase| phrase.text).collect(),
        None => text.to_owned(),
    };
    let words = words.replace("**", "").replace('`', "");
    Vec::from_iter(words.split_whitespace()).join(" ")
}

/// Reads the fields that a stage's goal and a task have in common. The caller finishes `fields`.
pub(super) fn read(fields: &Fields<'_>) -> SceneGoal {
    let mut replies = read_replies(fields, "hints", ReplyRole::Hint);
    replies.extend(read_replies(fields, "failed", ReplyRole::Failure));
    replies.extend(read_successes(fields));

    let buttons: Vec<_> = entries(fields, "buttons").into_iter().map(read_button).collect();
    let solution = match &buttons[..] {
        [button] if !fields.has("solution") => button.actions.clone(),
        _ => read_actions(fields, "solution"),
    };
    let wrong = entries(fields, "wrong").into_iter();
    let wrong = wrong.filter_map(|entry| read_wrong_move(entry, &replies)).collect();

    if !fields.has("text") {
        fields.report_error("", "\"text\" is missing: write what the reader should do");
    }
    let checks = read_checks(fields);
    SceneGoal { text: read_prose(fields, "text"), buttons, checks, replies, solution, wrong }
}

/// Reports an error unless a goal has a check.
pub(super) fn require_checks(fields: &Fields<'_>, owner: &str) {
    if fields.any("checks").is_none_or(|checks| checks.items().is_empty()) {
        fields.report_error("checks", format!("{owner} needs 1 to {ENTRIES_MAX} \"checks\""));
    }
}

/// Reads the scripts whose output a scene's placeholders stand for.
pub(super) fn read_values(scene: &Fields<'_>) -> ScriptValues {
    let scripts: Vec<(Str, Str)> = scene.text_map("values");
    if scripts.len() > ENTRIES_MAX {
        scene.report_error("values", format!("\"values\" can have at most {ENTRIES_MAX} entries"));
    }
    for (name, _) in scripts.iter().filter(|(name, _)| placeholders::is_built_in(name)) {
        scene.report_error("values", format!("{{{name}}} is built in; choose another name"));
    }
    ScriptValues::new(scripts)
}

fn entries<'r>(fields: &Fields<'r>, key: &'static str) -> Vec<Fields<'r>> {
    let entries = fields.objects(key);
    if entries.len() > ENTRIES_MAX {
        fields.report_error(key, format!("{key:?} can have at most {ENTRIES_MAX} entries"));
    }
    entries
}

fn read_checks(fields: &Fields<'_>) -> Vec<Check> {
    entries(fields, "checks").into_iter().filter_map(file::check).collect()
}

fn read_actions(fields: &Fields<'_>, key: &'static str) -> Vec<TimelineEvent> {
    let actions = section::read_run(fields, key);
    if actions.len() > Scene::ACTIONS_MAX {
        let most = Scene::ACTIONS_MAX;
        fields.report_error(key, format!("{key:?} can have at most {most} actions"));
    }
    if let Some(action) = actions.iter().find(|action| action.command().is_none()) {
        fields.report_error(key, format!("the cluster has no action {:?}", action.words()));
    }
    actions
}

fn read_button(fields: Fields<'_>) -> GoalButton {
    if !fields.has("text") || !fields.has("run") {
        fields.report_error("", "a button needs a \"text\" and a \"run\"");
    }
    let text = read_text(&fields, "text", BUTTON_CHARS_MAX);
    let actions = read_actions(&fields, "run");
    fields.finish();
    GoalButton { text, actions }
}

/// Reads `success`, which is one text or a list of replies.
fn read_successes(fields: &Fields<'_>) -> Vec<Reply> {
    if fields.has_list("success") {
        return read_replies(fields, "success", ReplyRole::Success);
    }

    let text = read_prose(fields, "success");
    if text.is_empty() {
        return Vec::new();
    }
    let role = ReplyRole::Success;
    vec![Reply { role, when: None, after: Duration::ZERO, text, speed: 1, claims: Vec::new() }]
}

fn read_replies(fields: &Fields<'_>, key: &'static str, role: ReplyRole) -> Vec<Reply> {
    entries(fields, key).into_iter().map(|entry| read_reply(entry, role)).collect()
}

fn read_reply(fields: Fields<'_>, role: ReplyRole) -> Reply {
    let mut reply = Reply {
        role,
        when: fields.object("when").and_then(file::check),
        after: Duration::ZERO,
        text: read_prose(&fields, "text"),
        speed: 1,
        claims: read_checks(&fields),
    };
    if role == ReplyRole::Hint {
        reply.after = fields.span("after").unwrap_or_default();
        reply.speed = fields.integer("speed", 1, SPEED_MAX).map_or(1, |speed| speed as u32);
    }

    if !fields.has("text") {
        fields.report_error("", "\"text\" is missing: write what the reader is told");
    }
    match role {
        ReplyRole::Hint if !fields.has("when") && !fields.has("after") => {
            fields.report_error("", "a hint needs \"after\", a duration, or \"when\", a check");
        }
        ReplyRole::Failure if !fields.has("when") => {
            fields.report_error("", "a failure needs \"when\", a check");
        }
        _ => {}
    }
    fields.finish();
    reply
}

fn read_wrong_move(fields: Fields<'_>, replies: &[Reply]) -> Option<WrongMove> {
    if !fields.has("run") {
        fields.report_error("", "\"run\" is missing: write what the reader does");
    }
    let actions = read_actions(&fields, "run");

    let reply = fields.required_text("reply").and_then(|start| {
        let matches = |index: &usize| replies[*index].text.starts_with(start.as_str());
        let indexes: Vec<usize> = (0..replies.len()).filter(matches).collect();
        if let [index] = indexes[..] {
            return Some(index);
        }
        let message = format!("{} of the replies begin with {:?}", indexes.len(), start.as_str());
        fields.report_error("reply", message);
        None
    });
    fields.finish();
    Some(WrongMove { actions, reply: reply? })
}
