//! Turns the author's input log into a solution that works in any run of the lesson.
//!
//! Edited files become here-documents, `kubectl edit` becomes a patch, and generated names become
//! label lookups. Commands that failed or only looked around are left out.

use api::KindInfo;
use api::json::{Json, text_at};
use api::patch::merge;
use base::words::shell_quote;
use base::{Duration, Instant};
use cluster::{Cluster, Command, CommandOutcome, Entry, Invocation, InvocationLog};
use course::commands::{Interaction, interaction};
use course::here_document::{quote_path, write_file};
use scenario::TimelineEvent;

use crate::commands::{self, is_test, quote, with_stdin};
use crate::is_among;

/// The longest pause that a solution repeats before a command that needs a running Pod.
const PAUSE_MAX: Duration = Duration::secs(15);

/// Returns the solution for the log's entries from index `from`. `before(n)` must return the cluster
/// as it was just before the entry with index `n`. The entries with the `provided` indices wrote
/// files that the lesson starts with.
pub fn record(
    cluster: &Cluster,
    from: usize,
    provided: &[usize],
    before: &dyn Fn(usize) -> Option<Cluster>,
) -> Vec<TimelineEvent> {
    let mut recorder = Recorder {
        log: cluster.log(),
        outcomes: cluster.outcomes(),
        invocations: cluster.invocations(),
        before,
        solution: Vec::new(),
        unwritten: Vec::new(),
        last_write: None,
        last_read: None,
    };
    for (index, entry) in cluster.log().iter().enumerate().skip(from) {
        if !provided.contains(&index) && !entry.command.is_name_only() {
            recorder.add(index);
        }
    }
    recorder.write_files();

    if recorder.solution.is_empty()
        && let Some((index, line)) = recorder.last_read
    {
        recorder.run(index, line);
    }
    recorder.solution
}

struct Recorder<'a> {
    log: &'a [Entry],
    outcomes: Vec<CommandOutcome>,
    invocations: &'a InvocationLog,
    before: &'a dyn Fn(usize) -> Option<Cluster>,
    solution: Vec<TimelineEvent>,
    /// The name and latest text of each file that was edited since the solution's last command.
    unwritten: Vec<(&'a str, &'a str)>,
    /// When a command last changed an object, unless the solution has waited since.
    last_write: Option<Instant>,
    /// The last command that only looked, which is the solution if there is no other.
    last_read: Option<(usize, &'a str)>,
}

impl<'a> Recorder<'a> {
    fn add(&mut self, index: usize) {
        let entry = &self.log[index];
        let has_written = self.outcomes[index].objects > 0;

        match &entry.command {
            Command::File { name, .. } if is_kubectl_edit(name) => {}
            Command::File { name, text } => {
                self.unwritten.retain(|(other, _)| *other != name.as_str());
                self.unwritten.push((name, text));
            }
            Command::Terminal(line) => self.add_line(index, line.trim()),
            Command::Apply(manifests) if has_written => {
                let file = self.unwritten.iter().find(|(_, text)| *text == manifests.as_str());
                match file.map(|(name, _)| quote_path(&path(name, self.invocations))) {
                    Some(path) => self.run(index, &format!("kubectl apply -f {path}")),
                    None => self.solution.push(TimelineEvent::Apply(manifests.clone())),
                }
            }
            Command::Input { text, .. } if has_written && text == cluster::EDITOR_CLOSED => {
                self.add_edit(index);
            }
            Command::Request { from, url } => self.run(index, &request_command(from, url)),
            Command::Fault(_) => self.solution.extend(TimelineEvent::of(&entry.command)),
            _ => {}
        }

        if has_written {
            self.last_write = Some(entry.at);
        }
    }

    fn add_line(&mut self, index: usize, line: &'a str) {
        let CommandOutcome { status, objects } = self.outcomes[index];
        let has_failed = status.is_some_and(|status| status != 0);

        match interaction(line) {
            Some(Interaction::Editor) => {
                if let Some((_, rest)) = line.split_once("&&").or(line.split_once(';')) {
                    // The file is logged after the line that waits for its editor.
                    for later in self.until_next_line(index) {
                        if let Command::File { name, text } = &later.command
                            && !later.command.is_name_only()
                        {
                            self.unwritten.push((name, text));
                        }
                    }
                    self.run(index, rest.trim());
                }
            }
            Some(Interaction::Shell) if !line.contains('\n') => self.add_shell(index, line),
            _ if self.has_asked(index) && !has_failed => self.add_with_answers(index, line),
            _ if objects > 0 => self.run(index, line),
            Some(Interaction::Watch) => self.last_read = Some((index, line)),
            _ if is_test(line) => self.run(index, line),
            _ if has_failed || line.is_empty() => {}
            _ if self.only_reads(index, line) => self.last_read = Some((index, line)),
            _ => self.run(index, line),
        }
    }

    /// Returns whether a line only looked around, so that a solution doesn't need it.
    fn only_reads(&self, index: usize, line: &str) -> bool {
        let typed = Invocation::first_in(line);
        let ran: Vec<&Invocation> = self.invocations.of_command(index as u32 + 1).collect();
        let has_effect = line.contains(['>', ';', '&', '\n'])
            || typed.program.is_empty()
            || is_among(&typed.program, "export declare readonly")
            || ran.iter().any(|command| command.program == "tee" || awaits_rollout(command));

        // What ran tells what an alias, a function or a variable stands for.
        let reads = |it: &Invocation| it.is_read_only() || it.has("dry-run") || it.has("help");
        !has_effect && (reads(&typed) || !ran.is_empty() && ran.into_iter().all(reads))
    }

    fn until_next_line(&self, index: usize) -> &'a [Entry] {
        let later = &self.log[index + 1..];
        let end = later.iter().position(|entry| matches!(entry.command, Command::Terminal(_)));
        &later[..end.unwrap_or(later.len())]
    }

    /// Adds an interactive shell, with what was typed into it as its standard input.
    fn add_shell(&mut self, index: usize, line: &str) {
        let script = self.typed_after(index);
        if !script.trim().is_empty() {
            self.run(index, &with_stdin(&without_tty(line), &script));
        }
    }

    /// Returns whether a line ran `read`, and the author answered.
    fn has_asked(&self, index: usize) -> bool {
        let mut ran = self.invocations.of_command(index as u32 + 1);
        ran.any(|command| command.program == "read") && !self.typed_after(index).is_empty()
    }

    /// Adds a line that runs `read`, with the answers as its standard input.
    fn add_with_answers(&mut self, index: usize, line: &str) {
        let answers = self.typed_after(index);
        self.run(index, &with_stdin(&format!("{{ {line}\n}}"), &answers));
    }

    /// Returns the lines that were typed into the command at `index`. Students can read a solution, so
    /// a made-up password replaces a hidden one.
    fn typed_after(&self, index: usize) -> String {
        let mut lines = String::new();
        for entry in self.until_next_line(index) {
            match &entry.command {
                Command::Input { text, .. }
                    if text == "\n" || !text.starts_with(char::is_control) =>
                {
                    lines += &format!("{}\n", text.trim_end());
                }
                Command::HiddenInput { .. } => lines += "change-me\n",
                _ => {}
            }
        }
        lines
    }

    /// Adds the patches of the `kubectl edit` whose editor closed at `index`.
    fn add_edit(&mut self, index: usize) -> Option<()> {
        let cluster = (self.before)(index)?;
        for line in edit_patches(&self.log[..index], &cluster)? {
            self.run(index, &line);
        }
        Some(())
    }

    fn run(&mut self, index: usize, line: &str) {
        self.write_files();
        self.make_scripts_executable(index, line);

        let command = Invocation::first_in(line);
        let verb = command.kubectl_verb();
        let waits = verb == "wait" || Invocation::all_in(line).iter().any(awaits_rollout);
        let line = self.without_generated_names(index, line);
        let needs_pod = is_among(verb, "exec logs cp debug get") || line.contains("$(kubectl");
        if (needs_pod && !is_test(&line) || waits)
            && let Some(written) = self.last_write.take()
            && needs_pod
        {
            let seconds = self.log[index].at.since(written).min(PAUSE_MAX).as_micros() / 1_000_000;
            self.solution.push(TimelineEvent::Run(format!("sleep {}", seconds + 1).into()));
        }

        // Authors repeat a test until it passes.
        let action = TimelineEvent::Run(line.as_str().into());
        if is_test(&line) {
            self.solution.retain(|earlier| *earlier != action);
        }
        self.solution.push(action);
    }

    /// Adds `chmod` for the author's scripts that a line names, because a lesson's files have no modes.
    fn make_scripts_executable(&mut self, index: usize, line: &str) {
        for entry in &self.log[..index] {
            if let Command::File { name, text } = &entry.command
                && cluster::is_executable_placeholder(text)
                && line.contains(&format!("/{}", base::path::base_name(name)))
            {
                let action = TimelineEvent::Run(format!("chmod +x ~/{}", quote(name)).into());
                if !self.solution.contains(&action) {
                    self.solution.push(action);
                }
            }
        }
    }

    fn write_files(&mut self) {
        for (name, text) in std::mem::take(&mut self.unwritten) {
            let command = write_command(name, text, self.invocations);
            self.solution.push(TimelineEvent::Run(command.into()));
        }
    }

    fn without_generated_names(&self, index: usize, line: &str) -> String {
        let names = scenario::generated_names(line);
        let cluster = names.first().and_then(|_| (self.before)(index));
        let Some(cluster) = cluster else { return line.into() };

        let mut portable = line.to_owned();
        let mut queries = Vec::new();
        for name in names {
            let Some(query) = query_for(&cluster, name) else { continue };
            let position = queries.iter().filter(|earlier| **earlier == query).count();
            let lookup = format!("$({query} -o jsonpath='{{.items[{position}].metadata.name}}')");
            portable = portable.replace(name, &lookup);
            queries.push(query);
        }
        portable
    }
}

/// Returns the command that writes a file from a here-document.
pub(crate) fn write_command(name: &str, text: &str, invocations: &InvocationLog) -> String {
    if let Some((node, path)) = name.split_once(":/") {
        return with_stdin(&format!("ssh {node} sudo tee /{}", quote(path)), text);
    }

    write_file(&path(name, invocations), text)
}

/// Returns the path of a file, whose name is absolute or relative to the home directory.
fn path(name: &str, invocations: &InvocationLog) -> String {
    let has_left_home = invocations.all().any(|record| record.invocation.program == "cd");
    let home = if has_left_home && !name.starts_with('/') { "~/" } else { "" };
    format!("{home}{name}")
}

/// Returns the command that stands for a [`Command::Request`].
pub(crate) fn request_command(from: &str, url: &str) -> String {
    let client = match from.split_once('/') {
        Some((namespace, pod)) => {
            format!("kubectl exec{} {pod} -- wget -qO- -T 3", namespace_flag(namespace))
        }
        None => "curl -s".into(),
    };
    format!("{client} {}", quote(url))
}

/// Makes an interactive command read its standard input instead of a terminal.
pub(crate) fn without_tty(line: &str) -> String {
    line.replace(" -it", " -i").replace(" -ti", " -i").replace(" --tty", "")
}

/// Returns the patches of the `kubectl edit` whose editor closes after `log`.
pub(crate) fn edit_patches(log: &[Entry], cluster: &Cluster) -> Option<Vec<String>> {
    // Files that the rest of the line reads may come between the edit and its end.
    let earlier = log.iter().rev().map(|entry| &entry.command);
    let edited =
        earlier.take_while(|command| !is_editor_opening(command)).find_map(
            |command| match command {
                Command::File { name, text } if is_kubectl_edit(name) => Some(text),
                _ => None,
            },
        )?;
    let edited = manifest::parse(edited).ok()?.pop()?.value;

    let objects = edited.get("items").map_or(std::slice::from_ref(&edited), Json::items);
    Some(objects.iter().filter_map(|object| patch_command(cluster, object)).collect())
}

pub(crate) fn is_kubectl_edit(path: &str) -> bool {
    path.contains("/tmp/kubectl-edit-")
}

fn is_editor_opening(command: &Command) -> bool {
    matches!(command, Command::Input { text, .. } if text == cluster::EDITOR_OPENED)
}

fn awaits_rollout(command: &Invocation) -> bool {
    command.kubectl_verb() == "rollout" && command.operand(0) == "status"
}

fn namespace_flag(namespace: &str) -> String {
    if matches!(namespace, "" | "default") { String::new() } else { format!(" -n {namespace}") }
}

/// Returns the command that lists a controller's object together with its replicas.
fn query_for(cluster: &Cluster, name: &str) -> Option<String> {
    let mut writes = cluster.server().writes();
    let write = writes.find(|write| write.key.name == *name && write.kind.kind != "Event")?;
    let object = cluster.server().get(write.kind, &write.key.namespace, name)?.to_json();
    object.at(&["metadata", "ownerReferences"])?;

    let labels = commands::selector(object.at(&["metadata", "labels"]));
    let namespace = namespace_flag(&write.key.namespace);
    (!labels.is_empty())
        .then(|| format!("kubectl get {}{namespace} -l {labels}", write.kind.plural))
}

/// Returns the `kubectl patch` that changes an object of the cluster to `edited`.
fn patch_command(cluster: &Cluster, edited: &Json) -> Option<String> {
    let kind_name = text_at(edited, &["kind"]);
    let built_in = KindInfo::find(text_at(edited, &["apiVersion"]), kind_name);
    let custom = || cluster.server().custom_kinds().into_iter().find(|kind| kind.kind == kind_name);
    let kind = built_in.or_else(custom)?;

    let name = text_at(edited, &["metadata", "name"]);
    let namespace = text_at(edited, &["metadata", "namespace"]);
    let stored = cluster.server().get(kind, namespace, name)?.to_json();
    let [original, edited] = [stored, edited.clone()].map(|mut object| {
        object.remove("status");
        let metadata = object.entry("metadata").fields_mut();
        metadata.retain(|(key, _)| is_among(key, "labels annotations finalizers"));
        object
    });

    let (mut patch, flag) = match built_in {
        Some(kind) => (api::patch::two_way(original, edited, kind.schema).ok()?, ""),
        None => (merge::diff(&original, &edited), " --type=merge"),
    };
    remove_order_directives(&mut patch);
    patch.fields().first()?;

    let target = format!("{} {name}{}", kind.singular, namespace_flag(namespace));
    Some(format!("kubectl patch {target}{flag} -p {}", shell_quote(&patch.to_string())))
}

fn remove_order_directives(patch: &mut Json) {
    match patch {
        Json::Object(fields) => {
            fields.retain(|(key, _)| !key.starts_with("$setElementOrder"));
            for (_, value) in fields.iter_mut() {
                remove_order_directives(value);
            }
        }
        Json::Array(items) => items.iter_mut().for_each(remove_order_directives),
        _ => {}
    }
}
