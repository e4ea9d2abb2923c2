//! Commands that the page sends to the worker.

use serde::{Deserialize, Serialize};

use crate::{
    BrowserCommand, EditorCommand, FollowCommand, GridOptions, Key, LessonCommand, LinkCommand,
    Speed, TerminalCommand, TimeCommand, View,
};

/// The source of a new cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Start {
    /// The default cluster: three nodes, a Deployment with three replicas, a Service and a client.
    Default,
    /// The default objects, on the cluster that this scenario file describes.
    Sample(String),
    /// The built-in scenario with 5,000 nodes and 150,000 Pods.
    Largest,
    /// The fragment of a share link, with or without its `#`, or the address of a scene.
    Share(String),
    /// A built-in lesson, by name.
    Lesson(String),
    /// A class lesson for one student. The student's name selects the lesson variant.
    #[serde(rename = "Pupil")]
    Student {
        /// See [`ClassLink::lesson`](crate::ClassLink::lesson).
        lesson: String,
        /// The student's name.
        name: String,
    },
    /// The contents of a file: a scenario, a lesson, a saved run, or `kubectl get -o yaml` output
    /// from a real cluster.
    File(String),
    /// A crash report. The run is replayed up to just before the crash, then paused.
    Report(String),
    /// An empty cluster for a benchmark to fill.
    Bench {
        /// The number of nodes.
        nodes: u32,
        /// The number of Pods.
        pods: u32,
    },
}

/// What the user is working on. The latest step, selection or command sets it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subject {
    /// The object, which need not exist. For a request, it's the object that has the address.
    pub key: Option<Key>,
    /// Whether the subject is the user's latest network request.
    pub is_request: bool,
}

impl Subject {
    /// Creates the subject for an object, or for nothing.
    pub fn object(key: Option<Key>) -> Subject {
        Subject { key, is_request: false }
    }
}

/// A diagram that the page wants updates for, and the object that it focuses on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subscription {
    /// The diagram.
    pub view: View,
    /// The object to show unless the subject leads to another. With `None`, the worker chooses one.
    pub focus: Option<Key>,
    /// The page's subject, which is the same for all diagrams.
    #[serde(default)]
    pub subject: Subject,
    /// Grid options, for diagrams that have a grid.
    pub grid_options: GridOptions,
}

impl Subscription {
    /// Creates a subscription without a subject, and with the default grid options.
    pub fn new(view: View, focus: Option<Key>) -> Subscription {
        Subscription {
            view,
            focus,
            subject: Subject::default(),
            grid_options: GridOptions::default(),
        }
    }
}

/// A playback command for the simulated clock.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Clock {
    /// Starts the clock.
    Play,
    /// Pauses the clock.
    Pause,
    /// Runs one event, then pauses.
    Step,
    /// Sets the playback speed.
    Speed(Speed),
    /// Runs the clock at a speed for this much virtual time, then returns to the previous speed.
    SpeedFor(Speed, crate::Micros),
}

/// A fault to inject or repair.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// Powers a node off.
    NodeOff(Key),
    /// Powers a node back on.
    NodeOn(Key),
    /// Kills a Pod's processes immediately, bypassing the API server.
    KillPod(Key),
    /// Stops a control plane or node component.
    Unplug(Key),
    /// Restarts a stopped component.
    Plug(Key),
    /// Partitions the network between two items.
    CutLink(Key, Key),
    /// Reconnects two partitioned items.
    HealLink(Key, Key),
    /// Like [`Fault::KillPod`], for a particular container or another exit code.
    EndProcess {
        /// The Pod.
        pod: Key,
        /// The container's name, or empty for the first container.
        container: String,
        /// The exit code.
        exit_code: i32,
    },
}

/// A command from the page to the worker. The worker handles commands in order.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Command {
    /// Creates a cluster, replacing any existing one. Must come before commands that need a
    /// cluster.
    Boot {
        /// The source of the cluster.
        start: Start,
    },
    /// Opens a file that the page has downloaded. Anything but a course replaces the cluster.
    Open(crate::RemoteFile),
    /// Answers a [`Message::Fetch`](crate::Message::Fetch).
    Fetched(crate::FetchResult),
    /// Opens a file that was dropped or chosen, or text that was pasted.
    Import {
        /// The file name. Empty for pasted text, which is ignored unless Orrery can open it.
        name: String,
        /// The contents, in any encoding.
        #[serde(with = "serde_bytes")]
        bytes: Vec<u8>,
    },
    /// Sets the diagrams to send. The next frame contains them in full.
    Subscribe(Vec<Subscription>),
    /// Acknowledges that a frame was drawn, so that the worker may send the next one.
    Ack {
        /// The frame's sequence number.
        seq: u32,
    },
    /// Controls the clock.
    Clock(Clock),
    /// Applies the manifests in the editor.
    Apply {
        /// One or more YAML documents.
        yaml: String,
    },
    /// A request from the editor.
    Editor(EditorCommand),
    /// Opens or changes files.
    Files(crate::FileCommand),
    /// Terminal input.
    Terminal(TerminalCommand),
    /// Injects or repairs a fault.
    Fault(Fault),
    /// Selects the object that the inspector shows. `None` closes the inspector.
    Inspect(Option<Key>),
    /// Searches for objects by name, kind, label or status.
    Find(String),
    /// Selects the rows of the Resources table to send. `None` closes the table.
    Resources(Option<crate::ResourceQuery>),
    /// Says what the Manifest pane shows. `None` closes it.
    Manifest(Option<crate::ManifestQuery>),
    /// Acts on the resilience test.
    Resilience(crate::ResilienceCommand),
    /// Acts on the tutorial.
    Tutorial(crate::TutorialCommand),
    /// Sends one network request and traces it.
    Request {
        /// The sender: a client or a Pod.
        from: Key,
        /// The URL to request.
        url: String,
    },
    /// Loads a page in the Browser tab.
    Browser(BrowserCommand),
    /// Controls Follow, which steps through the effects of a change or request.
    Follow(FollowCommand),
    /// Steps through the decisions of the open component.
    Decision(crate::DecisionCommand),
    /// Navigates the run's history and branches.
    Time(TimeCommand),
    /// Creates a share link for the cluster.
    Share {
        /// Whether the link opens at the start of the run instead of the current time.
        from_start: bool,
    },
    /// Creates a question or answer link, or saves the run as a file.
    Link(LinkCommand),
    /// Controls the current lesson.
    Lesson(LessonCommand),
    /// Opens a step of the lecture.
    Scene(crate::SceneCommand),
    /// Replaces the user's scenes with these files. The answer is
    /// [`SceneMessage::Outline`](crate::SceneMessage::Outline).
    UseScenes(Vec<String>),
    /// Draws the tasks of a practice exam.
    DrawExam {
        /// The relative share of each of [`EXAM_DOMAINS`](crate::EXAM_DOMAINS).
        mix: Vec<u32>,
        /// The time limit.
        minutes: u32,
        /// The start time in Unix seconds, which is also the seed.
        began: u32,
    },
    /// Acts on an assignment or an exam.
    Class(crate::ClassCommand),
    /// Controls the lesson editor.
    Author(crate::AuthorCommand),
    /// Plays the scene file in the editor. The page sends this to a worker of its own.
    PreviewScene(crate::PreviewRequest),
    /// Switches the interface language. Holds the language's concatenated Fluent catalogs, or is
    /// empty for English. The worker resends everything that contains text. Never logged or
    /// replayed.
    Translation(String),
}
