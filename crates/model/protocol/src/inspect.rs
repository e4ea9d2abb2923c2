//! The data shown by the inspector and by object search.

use i18n::t;
use serde::{Deserialize, Serialize};

use crate::{Answer, Fault, Key, Kind, Listing, Micros, State};

/// A name-value pair for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fact {
    /// The name.
    pub name: String,
    /// The formatted value.
    pub value: String,
    /// The object that the value links to, if any.
    pub link: Option<Key>,
}

impl Fact {
    /// Returns the label of a row in a [`Section`], in the interface language. The row's `name` is a fixed
    /// key, which the page sends back as [`Value::Named`](crate::Value::Named).
    pub fn label(&self) -> &str {
        match self.name.as_str() {
            "Owner" => t!("property-owner"),
            "Created" => t!("property-created"),
            "Deletion" => "deletionTimestamp",
            "Revision" => "resourceVersion",
            "Class" => t!("property-qos-class"),
            "Power" => t!("property-power"),
            "Link" => t!("property-network"),
            "Desired" => t!("property-desired"),
            "Current" => t!("property-current"),
            "Up to date" => t!("property-up-to-date"),
            "Strategy" => t!("property-strategy"),
            "Type" => t!("property-type"),
            "Address" => "Cluster IP",
            name => name,
        }
    }
}

/// A section of the inspector's summary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// The heading.
    pub title: String,
    /// The rows.
    pub facts: Vec<Fact>,
}

/// A Kubernetes Event about the object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventRow {
    /// Whether the type is `Warning` rather than `Normal`.
    pub warning: bool,
    /// The reason, such as `Scheduled`, `Pulled` or `BackOff`.
    pub reason: String,
    /// The time of the last occurrence.
    pub at: Micros,
    /// The reporting component.
    pub from: String,
    /// The event's message.
    pub message: String,
    /// The number of occurrences.
    pub count: u32,
}

/// One step in the history that led to an object's state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// The virtual time of the step.
    pub at: Micros,
    /// The description: `ReplicaSet web-7d4b9 created it from its template`.
    pub text: String,
    /// A verbatim command, log line or event message. May be empty.
    pub said: String,
    /// An object that the description mentions.
    pub about: Option<Key>,
    /// The decision that the step describes, if a component's diagram can show it.
    pub decision: Option<crate::DecisionId>,
}

/// The tail of a container's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Log {
    /// The container name.
    pub container: String,
    /// The last lines, or the reason that there are none.
    pub text: String,
}

/// The scheduler's reason for rejecting a node, or a group of nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The node name, or the number of nodes.
    pub node: String,
    /// The scheduler plugin that rejected the node.
    pub plugin: String,
    /// The plugin's reason.
    pub reason: String,
}

/// An action that the page can perform for the user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Runs a command in the terminal.
    Run(String),
    /// Injects or repairs a fault.
    Fault(Fault),
    /// Opens a URL in the Browser tab.
    Open(String),
}

/// An action that the inspector offers for an object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Action {
    /// The button label.
    pub label: String,
    /// The action to perform.
    pub deed: UserAction,
    /// The expected effect of a destructive action. Empty for harmless actions.
    pub expect: String,
    /// The action that reverts this one. `None` if it is irreversible or the cluster recovers by
    /// itself.
    pub undo: Option<UserAction>,
    /// Whether it's a command that changes nothing, so that it's useless without a terminal.
    pub only_prints: bool,
}

/// Everything that the inspector shows about one object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inspection {
    /// The object's key.
    pub key: Key,
    /// The object's kind.
    pub kind: Kind,
    /// The kind and location: `Pod on node-1`, `Service in shop`.
    pub place: String,
    /// The short display name: `web-…abcde`.
    pub title: String,
    /// The explanation of the object's state, with suggested fixes.
    pub answer: Answer,
    /// How many of the answer's commands, from the first, have repaired the object on a fork.
    pub repair_count: u32,
    /// The fields that decided the object's failure, with their values. Each `name` is a path, and
    /// `link` is the object that has it.
    pub inputs: Vec<Fact>,
    /// The status.
    pub state: State,
    /// Whether the object has been deleted. The other fields then hold what is still known.
    pub gone: bool,
    /// The summary sections.
    pub summary: Vec<Section>,
    /// The object as YAML. Empty for a component that is not an API object.
    pub yaml: String,
    /// For a Secret, what to show instead of `yaml` until the user asks. It's never edited or applied.
    pub masked_yaml: Option<String>,
    /// The object's `managedFields` as YAML. Kept separate because kubectl also hides them by
    /// default.
    pub managed: String,
    /// The object's Events, newest first.
    pub events: Vec<EventRow>,
    /// The history that led to the current state, newest first. At most five entries.
    pub causes: Vec<Cause>,
    /// For an unscheduled Pod, the reason that each node was rejected.
    pub verdicts: Vec<Verdict>,
    /// What the simulator guessed or ignored about the object or its Pods.
    pub assumptions: Vec<String>,
    /// The description of its images, if it has one or could use one.
    pub image_description: Option<crate::ImageDescription>,
    /// The log tail of each container.
    pub logs: Vec<Log>,
    /// The available actions.
    pub actions: Vec<Action>,
    /// The number of the command that caused the current state, if Follow can step through it.
    pub change: Option<u32>,
}

/// The results of an object search.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    /// The query.
    pub text: String,
    /// The top matches, best first.
    pub hits: Vec<Hit>,
    /// The number of further matches.
    pub more: u32,
    /// The table that lists the matches of the kind that has the most.
    pub listing: Listing,
}

/// One search result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hit {
    /// The object's key.
    pub key: Key,
    /// The object's name.
    pub name: String,
    /// The kind and namespace: `Pod in shop`.
    pub place: String,
    /// The status.
    pub state: State,
}
