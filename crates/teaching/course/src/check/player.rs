//! Types commands into a cluster's terminal, and waits as a student would.

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::WatchSpec;
use base::path::base_name;
use base::words::shell_quote;
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};
use cluster::report::{ErrorReport, Report};
use cluster::{Cluster, Command, FileUse};
use i18n::t;
use scenario::Scenario;
use shell::files::placeholder;

use super::{MEDIA_EXTENSIONS, output};
use crate::commands::{self, Interaction};
use crate::files::{Files, describe_failure, has_extension, is_among};

/// How long a command may take. This is longer than the default timeouts of Helm and kubectl.
pub(super) const COMMAND_MAX: Duration = Duration::secs(330);
/// How long a watch runs before it's interrupted.
const WATCH_TIME: Duration = Duration::secs(20);
/// How long a silent program may have the keyboard before it counts as interactive. With `kubectl exec
/// -it`, so does a request that takes half a minute to time out.
const PROMPT_TIME: Duration = Duration::secs(45);
/// The time between two commands.
const READING_TIME: Duration = Duration::secs(3);
/// How long to wait for a Pod to become ready or to terminate.
const SETTLE_MAX: Duration = Duration::secs(75);
/// How long a Pod may fail to start before it counts as stuck.
const STUCK_TIME: Duration = Duration::secs(60);
const OUTPUT_BYTES_MAX: usize = 256 << 10;
/// Prints the last exit code after [`STATUS_MARKER`]. The quotes keep an echo of the input from matching.
const STATUS_COMMAND: &str = "echo orrery-'status'=$?";
const STATUS_MARKER: &str = "orrery-status=";

/// What a command did.
pub(super) struct Outcome {
    pub end: End,
    pub output: String,
    /// The errors and notes that its programs reported, including those that it discards.
    pub errors: Vec<ErrorReport>,
    /// The latest errors of all containers, and the notes about the API server's limits.
    pub cluster_errors: Vec<ErrorReport>,
}

impl Outcome {
    fn silent(end: End) -> Outcome {
        Outcome { end, output: String::new(), errors: Vec::new(), cluster_errors: Vec::new() }
    }
}

/// How a command ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Exited(i32),
    /// It kept running, as a watch, a tunnel or a shell should.
    Continued,
    TimedOut,
    WaitedForInput,
    /// It belongs in a shell that an earlier command didn't open.
    HadNoShell,
}

/// Where the text expects its next command to be typed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Terminal,
    /// A shell in a container or on a node, by its terminal session.
    Shell(usize),
    MissingShell,
}

/// A cluster, and the state of its terminal between two commands.
#[derive(Clone)]
pub(super) struct Player {
    cluster: Cluster,
    /// The cluster before the first chapter, or after the last command that started one.
    fresh_cluster: Cluster,
    /// The kubeconfig context of that cluster.
    context: String,
    /// The course's directory in the terminal.
    directory: String,
    /// The course's files that couldn't be read: each one's name in the home directory, and why.
    unread_files: Vec<(Str, String)>,
    /// The names of the course's images and other media, which are empty files here.
    media_names: BTreeSet<String>,
    place: Place,
    /// How many shells were started inside the open one, as by `chroot /host`.
    inner_shells: usize,
    /// What was done in the student's place since the caller last emptied this list.
    pub notes: Vec<String>,
    chapter_start: Instant,
    /// The status of each of the chapter's Pods that got stuck and never became ready, even if it's deleted.
    pub stuck_pods: BTreeMap<Str, Str>,
    /// The session of the open tunnel.
    tunnel: Option<usize>,
    /// When each Pod was first seen starting or terminating, by its UID and whether it's terminating.
    unsettled_since: BTreeMap<(Str, bool), Instant>,
    reported_assumptions: BTreeSet<String>,
    /// The image of every container so far, with the ports that its containers declare.
    pub images: BTreeMap<Str, BTreeSet<i32>>,
}

impl Player {
    /// Starts a cluster whose terminal has the course's files.
    pub fn start(scenario: &Scenario, files: &dyn Files) -> Result<Player, String> {
        let mut cluster = scenario.start()?;
        cluster.run_until(Instant::START + scenario.opens);

        let name = crate::home_folder(files).unwrap_or("course".into());
        let mut unread_files = Vec::new();
        for path in files.paths() {
            let name = Str::from(format!("{name}/{path}"));
            let text = files.read(path).unwrap_or_else(|| placeholder(""));
            unread_files
                .extend(describe_failure(files, path).map(|message| (name.clone(), message)));
            cluster.command(Command::File { name, text: text.into() });
        }

        let media = files.paths().iter().filter(|path| has_extension(path, &MEDIA_EXTENSIONS));
        let mut player = Player {
            directory: cluster.terminal_path(&format!("~/{name}")),
            fresh_cluster: cluster.clone(),
            context: String::new(),
            inner_shells: 0,
            notes: Vec::new(),
            chapter_start: cluster.now(),
            stuck_pods: BTreeMap::new(),
            cluster,
            unread_files,
            media_names: media.map(|path| base_name(path).to_owned()).collect(),
            place: Place::Terminal,
            tunnel: None,
            unsettled_since: BTreeMap::new(),
            reported_assumptions: BTreeSet::new(),
            images: BTreeMap::new(),
        };

        // The images of the cluster's own Pods aren't the course's.
        player.settle();
        player.images.clear();
        player.take_assumptions();
        player.remember_cluster();
        Ok(player)
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Stops what the last chapter left running, and prepares to run `commands` in a folder of the course.
    pub fn begin_chapter<'a>(&mut self, folder: &str, mut commands: impl Iterator<Item = &'a str>) {
        self.leave_shell();
        self.close_tunnel();

        let first_use = commands.find(|line| starts_cluster(line) || line.contains("kubectl "));
        if first_use.is_some_and(|line| !starts_cluster(line)) && !self.is_reachable() {
            self.restore_cluster();
        }
        self.chapter_start = self.cluster.now();
        self.stuck_pods.clear();

        let directory = shell_quote(&format!("{}/{folder}", self.directory));
        self.execute(&format!("cd {directory}"), READING_TIME);
    }

    fn remember_cluster(&mut self) {
        let (_, outcome) = self.execute("kubectl config current-context", READING_TIME);
        self.context = outcome.output.trim().to_owned();
        self.fresh_cluster = self.cluster.clone();
    }

    /// Recovers from a chapter that switched to a context that doesn't work, or deleted the cluster.
    fn restore_cluster(&mut self) {
        let command = format!("kubectl config use-context {}", shell_quote(&self.context));
        self.execute(&command, READING_TIME);
        if self.is_reachable() {
            self.notes.push(t!("course-check-context-restored", name = self.context.as_str()));
            return;
        }

        self.cluster = self.fresh_cluster.clone();
        self.unsettled_since.clear();
        self.notes.push(t!("course-check-cluster-restored").into());

        // What the discarded cluster assumed is new again.
        self.reported_assumptions.clear();
        self.take_assumptions();
    }

    fn is_reachable(&self) -> bool {
        self.would_succeed("kubectl get namespace default")
    }

    /// Tries a command in the terminal of a copy of the cluster.
    pub fn would_succeed(&self, command: &str) -> bool {
        self.clone().execute(command, WATCH_TIME).1.end == End::Exited(0)
    }

    /// Writes a file, relative to the working directory.
    pub fn save(&mut self, name: &str, text: &str) {
        let name = crate::saved_path(&self.cluster, name).into();
        self.cluster.command(Command::File { name, text: text.into() });
    }

    /// Runs a script that only writes files, without waiting for the cluster.
    pub fn prepare(&mut self, script: &str) {
        self.execute(script, WATCH_TIME);
    }

    pub fn read_file(&self, name: &str) -> Option<Str> {
        self.cluster.read_file(&self.cluster.terminal_path(name))
    }

    /// Returns the names of the course's images and other media that a command has.
    pub fn media_inputs<'a>(&self, command: &'a str) -> Vec<&'a str> {
        let words = command.split(|c: char| c.is_whitespace() || "='\"<@".contains(c));
        words.map(base_name).filter(|name| self.media_names.contains(*name)).collect()
    }

    /// Returns the messages about the unread files whose contents a command needs.
    pub fn unread_inputs(&self, command: &str) -> Vec<String> {
        // A file that a command has replaced is readable.
        let is_unread = |(name, _): &&(Str, String)| self.cluster.read_file(name).is_none();
        let unread: Vec<_> = self.unread_files.iter().filter(is_unread).collect();
        if unread.is_empty() {
            return Vec::new();
        }

        // The trial tells files apart by their contents, and YAML readers skip a comment.
        let stand_ins: Vec<(Str, Str)> =
            unread.iter().map(|(name, _)| (name.clone(), format!("# {name}\n").into())).collect();
        let uses = self.cluster.try_files(Some(Command::Terminal(command.into())), &stand_ins).uses;
        let read = unread.into_iter().zip(uses).filter(|(_, usage)| *usage == FileUse::Read);
        read.map(|((_, message), _)| message.clone()).collect()
    }

    /// Takes note of a command that isn't run, because the next ones may be meant for its shell.
    pub fn skip(&mut self, command: &str) {
        if is_local(command) {
            self.leave_shell();
        }
        if self.place == Place::Terminal && commands::opens_shell(command) {
            self.place = Place::MissingShell;
        }
    }

    /// Notes a new section of the text, which doesn't continue in a shell that never opened.
    pub fn begin_section(&mut self) {
        if self.place == Place::MissingShell {
            self.place = Place::Terminal;
        }
    }

    /// Runs a command, and waits for the cluster to settle.
    pub fn run(&mut self, command: &str, interaction: Option<Interaction>) -> Outcome {
        if is_local(command) {
            if matches!(self.place, Place::Shell(_)) {
                let command = command.lines().next().unwrap_or_default();
                self.notes.push(t!("course-check-left-shell", command));
            }
            self.leave_shell();
        }

        let program = commands::words(command).first().copied().unwrap_or_default();
        let is_endless = matches!(interaction, Some(Interaction::Watch | Interaction::Tunnel));
        let limit = if is_endless { WATCH_TIME } else { COMMAND_MAX };
        let is_exit = is_among(program, "exit logout");

        let mut outcome = match self.place {
            Place::Shell(session) if is_exit && self.inner_shells > 0 => {
                self.inner_shells -= 1;
                self.send(session, "exit\n");
                if !self.is_shell(session) {
                    self.leave_shell();
                }
                return Outcome::silent(End::Exited(0));
            }
            Place::Terminal | Place::Shell(_) if is_exit => Outcome::silent(End::Exited(0)),
            Place::Terminal => self.run_in_terminal(command, interaction, limit),
            Place::Shell(session) if starts_inner_shell(command) => {
                self.start_inner_shell(session, command)
            }
            Place::Shell(_) if commands::opens_client(command) => {
                // The next commands are statements for the client.
                self.leave_shell();
                self.place = Place::MissingShell;
                Outcome::silent(End::WaitedForInput)
            }
            Place::Shell(session) => self.run_in_shell(session, command, limit),
            Place::MissingShell => Outcome::silent(End::HadNoShell),
        };
        if is_exit {
            self.leave_shell();
        }
        if is_endless && matches!(outcome.end, End::TimedOut | End::WaitedForInput) {
            outcome.end = End::Continued;
        }
        outcome.cluster_errors = self.cluster.container_errors();
        let refusals = self.cluster.limit_refusals();
        outcome.cluster_errors.extend(refusals.iter().map(|reason| ErrorReport::gap_note(reason)));

        self.settle();
        if outcome.end == End::Exited(0) && starts_cluster(command) {
            self.remember_cluster();
        }
        outcome
    }

    /// Returns the assumptions that are new since the last call.
    pub fn take_assumptions(&mut self) -> Vec<String> {
        let mut assumptions = scenario::assumptions(&self.cluster);
        assumptions.retain(|assumption| self.reported_assumptions.insert(assumption.clone()));
        assumptions
    }

    fn run_in_terminal(
        &mut self,
        command: &str,
        interaction: Option<Interaction>,
        limit: Duration,
    ) -> Outcome {
        let is_tunnel = interaction == Some(Interaction::Tunnel);
        if is_tunnel {
            self.close_tunnel();
        }

        let (session, mut outcome) = self.execute(command, limit);
        if command.ends_with('&') {
            // The shell reports success at once, so only later output shows a failure.
            let later = self.follow(session, READING_TIME);
            outcome.output += &later.output;
            outcome.errors.extend(later.errors);
        }

        // Testing for a shell would answer the question.
        let has_asked = self.cluster.question(session).is_some();
        match outcome.end {
            End::WaitedForInput if !has_asked && self.is_shell(session) => {
                self.place = Place::Shell(session);
                outcome.end = End::Continued;
                return outcome;
            }
            _ if is_tunnel => self.tunnel = Some(session),
            End::Exited(_) => {}
            _ => self.stop(session),
        }

        let is_interactive =
            outcome.end == End::WaitedForInput && interaction.is_none() && !has_asked;
        if is_interactive || interaction == Some(Interaction::Shell) {
            self.place = Place::MissingShell;
        }
        outcome
    }

    fn is_shell(&mut self, session: usize) -> bool {
        self.send(session, &format!("{STATUS_COMMAND}\n"));
        self.follow(session, PROMPT_TIME).output.contains(STATUS_MARKER)
    }

    fn start_inner_shell(&mut self, session: usize, command: &str) -> Outcome {
        self.send(session, &format!("{command}\n"));
        let mut outcome = self.follow(session, READING_TIME);

        let has_failed = outcome.output.lines().any(output::is_error);
        self.inner_shells += usize::from(!has_failed);
        outcome.end = if has_failed { End::Exited(1) } else { End::Continued };
        outcome
    }

    fn run_in_shell(&mut self, session: usize, command: &str, limit: Duration) -> Outcome {
        // In one line, so that a program that reads its input can't take the second command for it.
        self.send(session, &format!("eval {}; {STATUS_COMMAND}\n", shell_quote(command)));
        let Outcome { end, output, errors, .. } = self.follow(session, limit);

        // The shell echoes its input.
        let echo_end = output.rfind(STATUS_COMMAND).map_or(0, |start| start + STATUS_COMMAND.len());
        let output = output[echo_end..].trim_start_matches('\n').to_owned();

        if let Some((printed, status)) = output.split_once(STATUS_MARKER) {
            let code = status.split_whitespace().next().and_then(|code| code.parse().ok());
            let end = End::Exited(code.unwrap_or(1));
            return Outcome { output: printed.to_owned(), errors, ..Outcome::silent(end) };
        }

        self.send(session, "\x03");
        if !self.is_shell(session) {
            self.stop(session);
            self.place = Place::MissingShell;
            self.inner_shells = 0;
        }

        let end = match end {
            End::Exited(0) => End::HadNoShell,
            End::TimedOut if output.trim_end().ends_with(['#', '$', '>']) => End::WaitedForInput,
            end => end,
        };
        Outcome { output, errors, ..Outcome::silent(end) }
    }

    fn leave_shell(&mut self) {
        if let Place::Shell(session) = std::mem::replace(&mut self.place, Place::Terminal) {
            // `kubectl run --rm` deletes its Pod only after a regular exit.
            for _ in 0..std::mem::take(&mut self.inner_shells) {
                self.send(session, "exit\n");
                self.follow(session, READING_TIME);
            }
            self.send(session, "exit\n");
            if !matches!(self.follow(session, SETTLE_MAX).end, End::Exited(_)) {
                self.stop(session);
            }
        }
    }

    fn close_tunnel(&mut self) {
        if let Some(session) = self.tunnel.take() {
            self.stop(session);
        }
    }

    fn send(&mut self, session: usize, text: &str) {
        self.cluster.command(Command::Input { session, text: text.into() });
    }

    fn stop(&mut self, session: usize) {
        // The first interrupt may end only the program that a shell is running.
        self.cluster.command(Command::Interrupt(session));
        self.cluster.command(Command::Interrupt(session));
    }

    /// Starts a command line, and returns its session and its outcome.
    fn execute(&mut self, command: &str, limit: Duration) -> (usize, Outcome) {
        let session = self.cluster.sessions();
        self.cluster.command(Command::Terminal(command.into()));
        (session, self.follow(session, limit))
    }

    /// Collects a session's output until it ends, prints a status or waits for input.
    fn follow(&mut self, session: usize, limit: Duration) -> Outcome {
        let deadline = self.cluster.now() + limit;
        let mut prompt_deadline = None;
        let mut output = String::new();
        let mut errors = Vec::new();
        let mut is_cut = false;

        let end = loop {
            let mut end = None;
            let printed = self.cluster.take_printed();
            for printed in printed.iter().filter(|printed| printed.session == session) {
                errors.extend(printed.reports.iter().filter_map(Report::error_or_note).cloned());

                let has_status = printed.text.contains(STATUS_MARKER);
                if output.len() < OUTPUT_BYTES_MAX || has_status {
                    output.push_str(&printed.text);
                } else if !printed.text.is_empty() && !std::mem::replace(&mut is_cut, true) {
                    let note = t!("course-check-output-cut", max = OUTPUT_BYTES_MAX >> 10);
                    output.extend(["\n", &note, "\n"]);
                }

                end =
                    printed.done.map(End::Exited).or(end).or(has_status.then_some(End::Continued));

                // A shell reads input while it runs a command too, so only a question counts there.
                let is_waiting =
                    printed.question.is_some() || printed.reads && self.place == Place::Terminal;
                prompt_deadline = is_waiting.then(|| self.cluster.now() + PROMPT_TIME);
            }
            if let Some(end) = end {
                break end;
            }

            if !self.cluster.take_edits().is_empty() {
                break End::WaitedForInput;
            }

            if !self.cluster.step_before(prompt_deadline.unwrap_or(deadline).min(deadline)) {
                break if prompt_deadline.is_some() { End::WaitedForInput } else { End::TimedOut };
            }
        };
        Outcome { output, errors, ..Outcome::silent(end) }
    }

    /// Runs the cluster until every Pod is ready, has finished or has had its time.
    fn settle(&mut self) {
        let deadline = self.cluster.now() + SETTLE_MAX;
        loop {
            self.cluster.run_for(READING_TIME);
            if !self.observe_pods() || self.cluster.now() >= deadline {
                return;
            }
        }
    }

    /// Records the Pods' images, and returns whether one is still worth waiting for.
    fn observe_pods(&mut self) -> bool {
        let now = self.cluster.now();
        let list = self.cluster.server().list(&WatchSpec::all(Pod::INFO));
        let objects = list.map(|list| list.items).unwrap_or_default();

        let mut is_worth_waiting = false;
        for pod in objects.iter().filter_map(|object| object.get::<Pod>()) {
            if pod.metadata.namespace != "kube-system" {
                for container in pod.spec.containers.iter().chain(pod.spec.init_containers.iter()) {
                    let ports = self.images.entry(container.image.clone()).or_default();
                    ports.extend(container.ports.iter().map(|port| port.container_port));
                }
            }

            let is_terminating = pod.metadata.deletion_timestamp.is_some();
            let has_finished = pod.has_finished();
            let is_ready = pod.status.phase == "Running"
                && pod.status.container_statuses.iter().all(|status| status.ready);
            if is_ready || has_finished {
                self.stuck_pods.remove(&pod.metadata.name);
            }
            if !is_terminating && (is_ready || has_finished) {
                continue;
            }

            let key = (pod.metadata.uid.clone(), is_terminating);
            let since = *self.unsettled_since.entry(key).or_insert(now);
            is_worth_waiting |= now < since + SETTLE_MAX;

            let is_overdue =
                !is_terminating && since > self.chapter_start && now >= since + STUCK_TIME;
            if is_overdue && let Some(status) = stuck_status(pod) {
                self.stuck_pods.insert(pod.metadata.name.clone(), status);
            }
        }
        is_worth_waiting
    }
}

/// Returns why a Pod doesn't run, unless it's only slow or not ready.
fn stuck_status(pod: &Pod) -> Option<Str> {
    if pod.spec.node_name.is_empty() {
        return Some("Pending".into());
    }

    let mut reasons =
        pod.statuses().filter_map(|status| Some(&status.state.waiting.as_ref()?.reason));
    reasons.find(|reason| !is_among(reason, "ContainerCreating PodInitializing")).cloned()
}

/// Returns whether a command creates or starts a local cluster.
fn starts_cluster(command: &str) -> bool {
    matches!(
        commands::words(command)[..],
        ["minikube", "start", ..]
            | ["kind", "create", "cluster", ..]
            | ["k3d", "cluster", "create", ..]
    )
}

/// Returns whether a command in a shell starts another one, which reads the following commands.
fn starts_inner_shell(command: &str) -> bool {
    let is_shell = |program: &str| is_among(base_name(program), "sh bash ash zsh");
    match commands::words(command)[..] {
        ["chroot", _] | ["su"] | ["su", _] | ["su", "-", _] | ["-i" | "-s"] => true,
        [program] | ["chroot" | "nsenter", .., program] => is_shell(program),
        _ => false,
    }
}

fn is_local(command: &str) -> bool {
    let mut words = command.split(|c: char| c.is_whitespace() || "(|".contains(c));
    words.any(terminal::programs::is_local_only)
}
