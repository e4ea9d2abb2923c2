//! Finds what a command of the user is about, which becomes the page's subject.

use api::wire::Trigger;
use cluster::report::Report;
use cluster::{Cluster, Invocation, TerminalOutput};
use protocol::{Key, Message, Subject};
use viewmodel::Views;

use super::TerminalContext;
use crate::observe::conceal::hides_causes;
use crate::observe::source::LOOK_BACK;
use crate::run::Run;

/// The programs that send a request to one of their arguments.
const CLIENTS: [&str; 5] = ["curl", "wget", "nc", "nslookup", "dig"];
/// The kinds that stand for a manifest or a chart, the best first.
const MAIN_KINDS: &[&str] = &[
    "deployment",
    "statefulset",
    "daemonset",
    "cronjob",
    "job",
    "pod",
    "ingress",
    "httproute",
    "gateway",
    "service",
    "horizontalpodautoscaler",
    "networkpolicy",
    "persistentvolumeclaim",
    "rolebinding",
    "clusterrolebinding",
    "configmap",
];

/// The user's latest input for a shell. Only that sets the subject, so an earlier watch or loop can't.
pub(super) struct LatestInput {
    session: usize,
    /// The number of its log entry.
    number: u32,
    /// The subjects that it has set, and doesn't set again.
    reported: Vec<Subject>,
}

impl LatestInput {
    /// Returns whether the page knows this already. That an object got a request is news of its own.
    fn has_reported(&self, subject: &Subject) -> bool {
        self.reported.iter().any(|earlier| {
            earlier.key == subject.key && (earlier.is_request || !subject.is_request)
        })
    }
}

impl TerminalContext<'_> {
    /// Lets the input that a session has just received set the subject.
    pub(super) fn expect_subject(&mut self, session: usize) {
        let number = self.run.cluster().log().len() as u32;
        self.terminals.latest_input = Some(LatestInput { session, number, reported: Vec::new() });
    }

    /// Tells the page what the latest input is about, if this is its output.
    pub(super) fn report_subject(&mut self, output: &TerminalOutput) {
        let run = &*self.run;
        let input = self.terminals.latest_input.as_mut();
        let Some(input) = input.filter(|input| input.session == output.session) else { return };

        if let Some(subject) = subject_of(run, input.number, &output.reports)
            && !input.has_reported(&subject)
        {
            input.reported.push(subject.clone());
            self.out.push(Message::Subject(subject));
        }

        // Any later output is that of background jobs.
        if output.done.is_some() {
            self.terminals.latest_input = None;
        }
    }
}

/// Returns what the log entry with this `number` is about, as far as its commands have run.
fn subject_of(run: &Run, number: u32, reports: &[Report]) -> Option<Subject> {
    let written = written_by(run.cluster(), number);
    let mut subject = named_by(run.cluster(), run.views(), number, &written);

    // Where a manifest's objects end up can be the very cause that the learner has to find.
    if subject.is_none()
        && let Some(main) = main_object(written, reports)
        && !run.lesson().is_some_and(|lesson| hides_causes(&lesson.state(run.now())))
    {
        subject = Some(main);
    }

    // The commands of a shell in a container aren't recorded, but their requests are.
    if run.has_new_request() {
        return Some(Subject { key: subject.and_then(|subject| subject.key), is_request: true });
    }
    subject
}

/// Returns what a log entry's commands have named last, unless a later one has changed other objects.
fn named_by(cluster: &Cluster, views: &Views, number: u32, written: &[Key]) -> Option<Subject> {
    let (_, context_namespace) = cluster.terminal_context();

    let commands: Vec<&Invocation> = cluster.invocations().of_command(number).collect();
    for command in commands.into_iter().rev().filter(|command| !command.has("dry-run")) {
        let namespace = command.flag("namespace").unwrap_or(&context_namespace);
        if let Some(arguments) = client_arguments(command) {
            return Some(Subject { key: views.addressed(&arguments, namespace), is_request: true });
        }

        if command.is_kubectl()
            && let Some(key) = scenario::object_named_by(command, namespace)
            && (written.contains(&key) || exists(cluster, &key))
        {
            return Some(Subject::object(Some(key)));
        }
        if command.is_api_client() && !command.is_read_only() && !written.is_empty() {
            break;
        }
    }
    None
}

/// Returns the most important of the objects that a log entry has changed, or else applied.
fn main_object(written: Vec<Key>, reports: &[Report]) -> Option<Subject> {
    let objects = if written.is_empty() { applied(reports) } else { written };
    let main = objects.into_iter().min_by_key(|key| {
        let kind = key.split('/').next().unwrap_or_default();
        MAIN_KINDS.iter().position(|main| *main == kind).unwrap_or(MAIN_KINDS.len())
    });
    main.map(|key| Subject::object(Some(key)))
}

fn exists(cluster: &Cluster, key: &str) -> bool {
    let Ok(place) = diagnosis::FieldRef::read(cluster, key, "") else { return false };
    cluster.server().get(place.kind, &place.key.namespace, &place.key.name).is_some()
}

/// Returns the words after a program that sends a request, here or in a container.
fn client_arguments(command: &Invocation) -> Option<Vec<String>> {
    let words = match command.program.as_str() {
        "kubectl" if matches!(command.verb.as_str(), "exec" | "run" | "debug") => {
            Invocation::parse(&command.container_command).flat_words()
        }
        program if CLIENTS.contains(&program) => command.flat_words(),
        _ => return None,
    };
    let client = words.iter().position(|word| CLIENTS.contains(&base::path::base_name(word)))?;
    Some(words[client + 1..].to_vec())
}

/// Returns the objects that a log entry's commands have written, oldest first.
fn written_by(cluster: &Cluster, number: u32) -> Vec<Key> {
    let Some(entry) = cluster.log().get(number as usize - 1) else { return Vec::new() };
    let since =
        cluster.server().writes().take(LOOK_BACK).take_while(|write| write.time >= entry.at);

    // Helm's record of a release is a Secret that the user didn't ask for.
    let own = since.filter(|write| {
        write.cause.trigger == Trigger::Command(number)
            && !write.key.name.starts_with("sh.helm.release.")
    });

    let mut keys: Vec<Key> = own.map(|write| viewmodel::key_of(write.kind, &write.key)).collect();
    keys.reverse();
    keys
}

/// Returns the objects of the manifests that were applied, even without a change.
fn applied(reports: &[Report]) -> Vec<Key> {
    let key = |report: &Report| match report {
        Report::Object(object) if !object.is_dry_run => {
            let key = api::Key::new(object.namespace.clone(), object.name.clone());
            Some(format!("{}/{key}", object.kind.to_ascii_lowercase()))
        }
        _ => None,
    };
    reports.iter().filter_map(key).collect()
}
