//! The state of the user's machine, and what the cluster calls to run it.

mod commands;
pub(crate) mod containers;
mod context;
mod disk;
mod downloads;
pub(crate) mod editors;
mod invocation_log;
pub mod journal;
mod kubeconfig;
mod local_programs;
pub(crate) mod node_mounts;
pub(crate) mod output;
mod prompt;
mod questions;
mod sessions;
pub(crate) mod shells;
mod trial;

use base::{BTreeMap, Instant, Shared, Str};

pub use containers::{restart_container_timer, resume_containers, run_containers, wake_containers};
pub use disk::{executable_placeholder, is_executable_placeholder, put_file, read_file};
pub use downloads::Checkout;
pub use editors::{EDITOR_CLOSED, EDITOR_OPENED, EditRequest};
pub use invocation_log::{InvocationLog, InvocationRecord};
pub use kubeconfig::{note_stopped_clusters, prompt_home, provide_authority, provide_kubeconfig};
pub use local_programs::{LocalPrograms, deliver_to_programs};
pub use output::{Asked, ProblemsFormat, TerminalOutput};
pub use prompt::{complete, complete_input};
pub use questions::StreamQuestions;
pub use sessions::{
    RunningSession, advance_sessions, apply, interrupt, open_session, resume_command,
    resume_sessions, resume_waiting_commands, type_into,
};
pub use trial::{DownloadTrial, FileTrial, FileUse, FileWatch, PrivateFileTrial, TrialScope};

use editors::Pagers;
use node_mounts::NodeMounts;
use sessions::Sessions;

/// The user's machine. A clone shares unchanged data.
#[derive(Clone, Default)]
pub struct Workstation {
    /// Empty while the shells run, because they are moved out for that time.
    sessions: Sessions,
    /// The lower layer of the home directory: the files from the host application, by name.
    provided_files: BTreeMap<Str, Str>,
    node_mounts: NodeMounts,
    pagers: Pagers,
    questions: questions::Questions,
    /// The output that the host application hasn't taken yet.
    pub printed: Vec<TerminalOutput>,
    /// The commands that have run.
    pub invocations: InvocationLog,
    /// The programs of the packages that couldn't be installed.
    pub(crate) refused_programs: base::BTreeSet<Str>,
    /// The container engine, once a command has used it.
    pub docker: Option<Shared<docker::Engine>>,
    docker_wake: Option<(Instant, sim::Ticket)>,
    /// The terminal's Node.js processes, once it has had any.
    pub local_programs: Option<Box<LocalPrograms>>,
}
