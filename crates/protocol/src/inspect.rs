//! The inspector: one object from all sides.

use i18n::t;
use serde::{Deserialize, Serialize};

use crate::{Answer, Fault, Key, Kind, Micros, State};

/// A name and a value, both in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fact {
    /// What it is.
    pub name: String,
    /// Its value.
    pub value: String,
    /// The object the value names.
    pub link: Option<Key>,
}

impl Fact {
    /// Returns the label of a row in a [`Section`], in the interface language. The row's `name` is a fixed
    /// key, which the page sends back as [`Value::Named`](crate::Value::Named).
    pub fn label(&self) -> &str {
        match self.name.as_str() {
            "Owner" => t!("summary-owner"),
            "Created" => t!("summary-created"),
            "Deletion" => "deletionTimestamp",
            "Revision" => "resourceVersion",
            "Class" => t!("summary-qos-class"),
            "Power" => t!("summary-power"),
            "Link" => t!("summary-network"),
            "Desired" => t!("summary-desired"),
            "Current" => t!("summary-current"),
            "Up to date" => t!("summary-up-to-date"),
            "Strategy" => t!("summary-strategy"),
            "Type" => t!("summary-type"),
            "Address" => "Cluster IP",
            name => name,
        }
    }
}

/// A group of facts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// The heading.
    pub title: String,
    /// The facts.
    pub facts: Vec<Fact>,
}

/// A recorded event of the object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventRow {
    /// A `Warning`, not `Normal`.
    pub warning: bool,
    /// `Scheduled`, `Pulled`, `BackOff`.
    pub reason: String,
    /// When it was seen last.
    pub at: Micros,
    /// Who recorded it.
    pub from: String,
    /// The sentence.
    pub message: String,
    /// How often it was seen.
    pub count: u32,
}

/// Something that led to the state of an object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// When.
    pub at: Micros,
    /// What happened: `ReplicaSet web-7d4b9 made it from its template`.
    pub text: String,
    /// What was printed or typed, word for word; or nothing.
    pub said: String,
    /// An object that the text names.
    pub about: Option<Key>,
}

/// The end of a container's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Log {
    /// The container.
    pub container: String,
    /// Its last lines, or why there are none.
    pub text: String,
}

/// What the scheduler says of one node or of many alike.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The node, or how many.
    pub node: String,
    /// The plugin that refused.
    pub plugin: String,
    /// Its reason.
    pub reason: String,
}

/// How something is done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// A command line that the terminal runs.
    Run(String),
    /// A fault, or the end of one.
    Fault(Fault),
}

/// Something that can be done to the object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Action {
    /// The words of the button.
    pub label: String,
    /// What it does.
    pub deed: UserAction,
    /// It breaks something, and this is what one will see; empty for what is harmless.
    pub expect: String,
    /// What puts it right again; none where nothing does, or where the cluster does it by itself.
    pub undo: Option<UserAction>,
}

/// An object from all sides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inspection {
    /// Which object.
    pub key: Key,
    /// What it is.
    pub kind: Kind,
    /// What it is and where: `Pod on node-1`, `Service in shop`.
    pub place: String,
    /// Its name as a card has it: `web ·abcde`.
    pub title: String,
    /// Why it is as it is, and what would help.
    pub answer: Answer,
    /// Its status.
    pub state: State,
    /// It does not exist any more; the rest is what was known last.
    pub gone: bool,
    /// The summary.
    pub summary: Vec<Section>,
    /// The object as YAML, or nothing for a part that is no object.
    pub yaml: String,
    /// Who manages which of its fields, as YAML: kubectl leaves that out, too, until it is asked.
    pub managed: String,
    /// Its events, newest first.
    pub events: Vec<EventRow>,
    /// What led to its state, newest first; at most five.
    pub causes: Vec<Cause>,
    /// Why it has no node, node by node.
    pub verdicts: Vec<Verdict>,
    /// The last lines of its containers.
    pub logs: Vec<Log>,
    /// What can be done.
    pub actions: Vec<Action>,
    /// The change that its state goes back to, where that can be followed.
    pub change: Option<u32>,
}

/// The objects that fit what somebody looks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    /// What was typed.
    pub text: String,
    /// The best ones, the best first.
    pub hits: Vec<Hit>,
    /// How many more there are.
    pub more: u32,
}

/// An object that was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hit {
    /// Which one.
    pub key: Key,
    /// Its name.
    pub name: String,
    /// What it is and where: `Pod in shop`.
    pub place: String,
    /// Its status.
    pub state: State,
}
