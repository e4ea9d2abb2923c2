//! The table of the terminal's programs, and how a command line finds its way to one.
//!
//! To add a program, write its module and add a row to `PROGRAMS`. The shell's own tools, such as
//! `grep`, are in the `shell` crate.
//!
//! A new program also needs a class in `cluster`'s test `node_shell`, which says what it does on a
//! node. The hints for programs that the terminal lacks are in `content/data/elsewhere.txt`.

mod builtins;
mod cluster_tools;
mod crictl;
mod editor;
mod etcdctl;
mod git;
pub(crate) mod helm;
mod http;
mod interfaces;
mod journalctl;
mod kernel_tools;
mod network_tools;
mod node_js;
mod node_tools;
mod packages;
mod problems;
mod ps;
mod signals;
mod sockets;
mod ssh;
mod systemctl;
#[cfg(test)]
mod tests;
mod unavailable;
mod usage;
mod watch;
mod yq;

use base::{Duration, Instant, Str};
use kubectl::commands::{self, Outcome};
use kubectl::cx::Cx;
use kubectl::failure::Failure;
use kubectl::{Call, Choices, Completion, Home, Server, Session};
use runtime::node_tools::programs as node_programs;
use runtime::node_tools::{ToolCall, ToolOutput};
use shell::{Ask, Files, ProgramAction};

pub use etcdctl::UserKeys;

use crate::ClusterAccess;
use crate::workstation::node_mounts::login_node;
use crate::workstation::shells::ShellRequests;
use cluster_tools::{docker, k3d, kind, minikube};
use node_tools::ToolResult;

/// Every program. `help` lists them in this order.
const PROGRAMS: &[Program] = &[
    Program::session(&["kubectl", "k"], commands::run)
        .help("kubectl COMMAND", "manage the cluster (alias: `k`)")
        .local_only(),
    Program::session(&["helm"], helm::run)
        .help("helm COMMAND", "install and manage Helm charts")
        .subcommands(helm::subcommands)
        .local_only(),
    Program::session(&["curl", "wget"], http::run).reads_input(http::reads_input).help(
        "curl URL",
        "send an HTTP request from outside the cluster, or from a Pod for cluster-internal hosts",
    ),
    Program::session(&["git"], git::run)
        .help("git clone URL", "get the files of a GitHub repository or an archive")
        .local_only(),
    Program::action(&["node", "nodejs", "npm", "yarn"], node_js::run)
        .help("node FILE", "run a Node.js program (also `npm` and `yarn`)"),
    Program::action(&["docker", "podman"], docker::run)
        .help("docker COMMAND", "build, push and run images (also `podman`)")
        .local_only(),
    Program::action(&["minikube"], minikube::run)
        .help("minikube COMMAND", "create and use a local cluster (also `kind` and `k3d`)")
        .lookup(Lookup::WithPlatform)
        .local_only(),
    Program::action(&["kind"], kind::run).lookup(Lookup::WithPlatform).local_only(),
    Program::action(&["k3d"], k3d::run).lookup(Lookup::WithPlatform).local_only(),
    Program::action(&["problems"], problems::run)
        .help("problems", "list what is failing in the cluster, and why")
        .subcommands(|| vec![("--json".into(), "print the list as JSON".into())])
        .lookup(Lookup::Since(compat::Change::ProblemsCommand)),
    Program::session(&["clear", "cls"], builtins::clear).help("clear", "clear the screen"),
    Program::session(&["help"], builtins::help),
    Program::session(&["yq"], yq::run).reads_input(yq::reads_input),
    Program::action(&["watch"], watch::run),
    Program::action(&["vi", "vim", "nvim", "view"], editor::run_vim),
    Program::action(&["nano", "pico", "emacs", "code", "notepad"], editor::run),
    Program::action(&["less", "more"], editor::run_pager),
    Program::action(&["openssl", "nc", "netcat", "telnet"], network_tools::run)
        .lookup(Lookup::AfterShell),
    Program::action(&runtime::packages::MANAGERS, packages::run),
    Program::action(&["ssh"], ssh::run),
    Program::action(&["scp"], ssh::run_scp),
    Program::action(&["su"], ssh::run_su).lookup(Lookup::OnNode),
    Program::action(&["dig", "getent", "host", "ncat", "nslookup", "ping"], network_tools::run)
        .lookup(Lookup::OnNode),
    Program::node_tool(&software::net::ip::NAMES, interfaces::run),
    Program::node_tool(&["systemctl"], systemctl::run).subcommands(systemctl::subcommands),
    Program::node_tool(&["service"], systemctl::run_service),
    Program::node_tool(&["journalctl"], journalctl::run),
    Program::node_tool(&["iptables-save"], kernel_tools::run_iptables_save),
    Program::node_tool(&["lsmod"], kernel_tools::run_lsmod),
    Program::node_tool(&["modprobe"], kernel_tools::run_modprobe),
    Program::node_tool(&["crictl"], crictl::run),
    Program::node_tool(&["etcdctl", "etcdutl"], etcdctl::run),
    Program::node_tool(&["kill"], signals::run_kill).lookup(Lookup::ForNode),
    Program::node_tool(&["killall", "pgrep", "pidof", "pkill"], signals::run_by_name)
        .lookup(Lookup::ForNode),
    Program::node_tool(&["ps"], ps::run).lookup(Lookup::ForNode),
    Program::node_tool(&["top"], ps::run_top).lookup(Lookup::ForNode),
    Program::node_tool(&["df"], usage::run_df).lookup(Lookup::ForNode),
    Program::node_tool(&["free"], usage::run_free).lookup(Lookup::ForNode),
    Program::node_tool(&["nproc"], usage::run_nproc).lookup(Lookup::ForNode),
    Program::node_tool(&["uptime"], usage::run_uptime).lookup(Lookup::ForNode),
    Program::node_tool(&node_programs::SOCKET_TOOLS, sockets::run).lookup(Lookup::ForNode),
];

/// The shell's tools that are completed like programs.
const COMPLETED_SHELL_TOOLS: [&str; 4] = ["cat", "grep", "jq", "ls"];

/// A row of [`PROGRAMS`].
#[derive(Clone, Copy)]
struct Program {
    /// Its name, and any others that run the same entry point.
    names: &'static [&'static str],
    entry: Entry,
    lookup: Lookup,
    help: Option<HelpLine>,
    /// Returns the completions for its first argument. Without it, those are kubectl's or filenames.
    subcommands: Option<fn() -> Choices>,
    /// For [`Entry::Session`], returns whether a command needs the whole of stdin before it starts.
    reads_input: fn(&[String]) -> bool,
    /// Whether a course means it for the user's machine, even while a shell in a container is open.
    is_local_only: bool,
}

/// How a program runs.
#[derive(Clone, Copy)]
enum Entry {
    /// In steps, as a [`Session`] that reaches the cluster and files through [`Server`].
    Session(SessionEntry),
    /// At once, with the shell's files and the whole of [`ClusterAccess`].
    Action(ActionEntry),
    /// At once, for a shell or a container, on the given node or with `None` in the terminal.
    NodeTool(NodeToolEntry),
}

type SessionEntry = fn(&mut Cx<'_>, &Call) -> Result<Outcome, Failure>;
/// Returns `None` if the program isn't available to this shell.
type ActionEntry = fn(&mut Launch<'_, '_>) -> Option<ProgramAction>;
type NodeToolEntry = fn(&mut dyn ClusterAccess, Option<&Str>, &ToolCall) -> ToolResult;

/// When the shell finds a program.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lookup {
    /// Always, and before any of its own tools.
    First,
    /// Likewise, except in a lesson without a platform, whose cluster the program could discard.
    WithPlatform,
    /// Only if it has no tool of that name.
    AfterShell,
    /// Likewise, and only while it's logged in to a node.
    OnNode,
    /// In place of its own tool, while it's logged in to a node or the terminal is on one.
    ForNode,
    /// Only if it has no tool of that name, and the run has the change that added the program.
    Since(compat::Change),
}

/// A program's line in `help`.
#[derive(Clone, Copy)]
struct HelpLine {
    usage: &'static str,
    summary: &'static str,
}

/// A shell command that is about to start.
pub(crate) struct Launch<'a, 'f> {
    /// The program's name, without a directory.
    pub name: &'a str,
    pub ask: &'a Ask<'a>,
    pub files: &'a mut Files<'f>,
    pub cluster: &'a mut dyn ClusterAccess,
    pub requests: &'a mut ShellRequests,
}

impl Program {
    const fn new(names: &'static [&'static str], entry: Entry) -> Program {
        Program {
            names,
            entry,
            lookup: Lookup::First,
            help: None,
            subcommands: None,
            reads_input: commands::reads_input,
            is_local_only: false,
        }
    }

    const fn session(names: &'static [&'static str], run: SessionEntry) -> Program {
        Program::new(names, Entry::Session(run))
    }

    const fn action(names: &'static [&'static str], run: ActionEntry) -> Program {
        Program::new(names, Entry::Action(run))
    }

    const fn node_tool(names: &'static [&'static str], run: NodeToolEntry) -> Program {
        Program::new(names, Entry::NodeTool(run))
    }

    const fn lookup(self, lookup: Lookup) -> Program {
        Program { lookup, ..self }
    }

    const fn help(self, usage: &'static str, summary: &'static str) -> Program {
        Program { help: Some(HelpLine { usage, summary }), ..self }
    }

    const fn subcommands(self, subcommands: fn() -> Choices) -> Program {
        Program { subcommands: Some(subcommands), ..self }
    }

    const fn reads_input(self, reads_input: fn(&[String]) -> bool) -> Program {
        Program { reads_input, ..self }
    }

    const fn local_only(self) -> Program {
        Program { is_local_only: true, ..self }
    }
}

impl Launch<'_, '_> {
    /// Returns whether the command names its program with a directory, as in `./watch`.
    fn has_directory(&self) -> bool {
        self.ask.words[0] != self.name
    }

    /// Returns whether a directory in `PATH` has a file with the command's name.
    fn is_on_path(&self) -> bool {
        let environment = self.ask.process.environment();
        let Some(path) = environment.get("PATH") else { return false };
        let mut places = path.split(':').map(|directory| format!("{directory}/{}", self.name));
        places.any(|place| self.files.read(&place).is_some_and(|text| !text.is_empty()))
    }
}

fn find(name: &str) -> Option<&'static Program> {
    PROGRAMS.iter().find(|program| program.names.contains(&name))
}

fn find_session(name: &str) -> Option<&'static Program> {
    find(name).filter(|program| matches!(program.entry, Entry::Session(_)))
}

/// Returns whether a name is that of a program here, or of one of the shell's tools.
pub(crate) fn exists(name: &str) -> bool {
    find(name).is_some() || shell::commands::knows(name)
}

/// Returns the names of all programs.
pub fn names() -> Vec<String> {
    PROGRAMS.iter().flat_map(|program| program.names).map(|name| name.to_string()).collect()
}

/// Returns whether a name runs a kubectl subcommand, as `get` does without a leading `kubectl`.
pub(crate) fn implies_kubectl(name: &str) -> bool {
    let is_builtin = matches!(name, "exec" | "set" | "wait");
    commands::exists(name) && !is_builtin && !exists(name)
}

/// Returns whether a program is meant for the user's machine, even while a shell in a container is open.
pub fn is_local_only(name: &str) -> bool {
    find(name).is_some_and(|program| program.is_local_only)
}

/// Returns whether a name is that of an [`Entry::Session`], or of a missing program that has a hint.
pub(crate) fn is_recognized(name: &str) -> bool {
    find_session(name).is_some() || unavailable::knows(name)
}

/// Returns whether a program takes the place of any shell tool of that name.
pub(crate) fn overrides_shell(name: &str, cluster: &dyn ClusterAccess) -> bool {
    find(name).is_some_and(|program| match program.lookup {
        Lookup::First => true,
        Lookup::WithPlatform => has_platform_tools(cluster),
        Lookup::AfterShell | Lookup::OnNode | Lookup::ForNode | Lookup::Since(_) => false,
    })
}

/// Returns whether a command line is answered for the node that the shell is on, or refused there.
pub(crate) fn answers_for_node(
    words: &[String],
    cluster: &dyn ClusterAccess,
    files: &Files<'_>,
) -> bool {
    node_programs::describes_node(words) && is_on_node(cluster, files)
        || login_node(files).is_some() && node_programs::refusal(words).is_some()
}

/// Returns whether a shell is logged in to a node, or in a terminal that is on a running one.
fn is_on_node(cluster: &dyn ClusterAccess, files: &Files<'_>) -> bool {
    login_node(files).is_some()
        || cluster.is_terminal_on_node()
            && cluster.has_static_control_plane()
            && cluster.has_power(cluster.control_plane_host())
}

fn has_platform_tools(cluster: &dyn ClusterAccess) -> bool {
    !cluster.is_cluster_fixed() || cluster.current_cluster().preset.is_some()
}

/// Returns the program of this name that a shell with these files has.
fn find_installed(
    name: &str,
    cluster: &dyn ClusterAccess,
    files: &Files<'_>,
) -> Option<&'static Program> {
    find(name).filter(|program| match program.lookup {
        Lookup::First | Lookup::AfterShell => true,
        Lookup::WithPlatform => has_platform_tools(cluster),
        Lookup::OnNode => files.root.is_some(),
        Lookup::ForNode => is_on_node(cluster, files),
        Lookup::Since(change) => cluster.compat().has(change),
    })
}

/// Returns whether [`launch`] would find a program, which `which`, `type` and `command -v` ask.
pub(crate) fn is_installed(name: &str, cluster: &dyn ClusterAccess, files: &Files<'_>) -> bool {
    find_installed(name, cluster, files).is_some()
}

/// Returns the name of the program at a path that `which` may have printed.
pub(crate) fn name_at(path: &str) -> Option<&str> {
    let (directory, name) = path.rsplit_once('/')?;
    (matches!(directory, "/bin" | "/usr/bin") && find(name).is_some()).then_some(name)
}

/// Starts a shell command. Returns `None` if there is no such program, and no hint for it.
pub(crate) fn launch(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    let program = find_installed(launch.name, launch.cluster, launch.files);

    // The hint for a missing program says more than the refusal.
    let has_hint = program.is_none() && unavailable::knows(launch.name);
    if login_node(launch.files).is_some()
        && !has_hint
        && let Some(refusal) = node_programs::refusal(launch.ask.words)
    {
        return Some(refusal);
    }

    let action = match program.map(|program| program.entry) {
        Some(Entry::Session(_)) => return launch_session(launch),
        Some(Entry::Action(run)) => run(launch),
        Some(Entry::NodeTool(_)) => Some(node_tools::run_in_shell(launch)),
        None => None,
    };
    action
        .or_else(|| node_js::reject_package_program(launch))
        .or_else(|| launch_session(launch))
        .or_else(|| packages::reject_refused_program(launch))
        .or_else(|| unavailable::reject_standard_tool(launch))
}

/// Starts a command as a [`Session`], which also handles a bare `get` and the hints for missing programs.
fn launch_session(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    let ask = launch.ask;
    let name = ask.words[0].as_str();
    if !is_recognized(name) && !commands::exists(name) {
        return None;
    }

    if ask.stdin.is_none() && ask.piped && reads_input(ask.words) {
        return Some(ProgramAction::Reads);
    }
    launch.requests.start(ask, launch.files)
}

fn reads_input(words: &[String]) -> bool {
    match find_session(&words[0]) {
        Some(program) => (program.reads_input)(words),
        None => commands::reads_input(words),
    }
}

/// Creates the session for a command. It doesn't run until [`Session::advance`].
pub fn start(call: Call) -> Session {
    Session::start_program(run_session, call)
}

fn run_session(cx: &mut Cx<'_>, call: &Call) -> Result<Outcome, Failure> {
    let Some(name) = call.words.first() else { return Ok(Outcome::Done) };
    match find(name).map(|program| program.entry) {
        Some(Entry::Session(run)) => run(cx, call),
        // Accept a kubectl subcommand without the leading `kubectl`.
        _ if commands::exists(name) => commands::run(cx, call),
        _ => unavailable::run(cx, name),
    }
}

/// Runs one of a node's tools on that node, or with `None` in the terminal.
pub fn run_node_tool(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolOutput {
    let Some(Entry::NodeTool(run)) = find(&call.name).map(|program| program.entry) else {
        unreachable!("{} is not a node tool", call.name);
    };
    if let Ok(node) = node_tools::running_node(cluster, node, call) {
        cluster.catch_up_containers(&node);
    }
    run(cluster, node, call).unwrap_or_else(|failure| failure)
}

/// Returns the completions for the last word of `line`.
pub(crate) fn complete(
    line: &str,
    now: Instant,
    server: &mut dyn Server,
    home: &Home,
) -> Completion {
    kubectl::complete(line, now, server, home, choices)
}

/// Returns the candidates for the word after `words`, if the table has them.
fn choices(words: &[&str]) -> Option<Choices> {
    match words {
        [] => {
            let programs = PROGRAMS
                .iter()
                .filter(|program| !matches!(program.lookup, Lookup::OnNode | Lookup::ForNode));
            let names = programs.flat_map(|program| program.names).chain(&COMPLETED_SHELL_TOOLS);
            Some(names.map(|name| (name.to_string(), String::new())).collect())
        }
        [name] => find(name)?.subcommands.map(|subcommands| subcommands()),
        ["sudo", command @ ..] => choices(command),
        ["ssh", _, command @ ..] if !command.is_empty() => choices(command),
        ["systemctl", .., verb] => systemctl::units_for(verb),
        _ => None,
    }
}

/// Ends a command at once with a message on stderr.
fn failed(message: String, status: i32) -> ProgramAction {
    ProgramAction::failure(Duration::ZERO, message, status)
}
