//! Translates a step's solution into edits, by trying its commands on a copy of the cluster.
//!
//! An action that can't be translated, or that the step's text gives word for word, stays as it is.

use api::json::Json;
use base::Duration;
use cluster::{Cluster, Command as Input, Invocation};
use scenario::{LessonSession, RunningCommand, TimelineEvent};

use super::{Action, FileEdit, manifests};

/// The programs with which a solution stands in for an editor.
const EDITING_PROGRAMS: [&str; 4] = ["sed", "echo", "printf", "cat"];
/// The verbs with which a solution stands in for `kubectl edit`.
const EDITING_VERBS: [&str; 2] = ["replace", "patch"];
/// A command that only edits ends well within this time.
const TRIAL_MAX: Duration = Duration::secs(5);
const POLL_INTERVAL: Duration = Duration::millis(100);

/// Returns the actions that solve the current step. `cluster` is a copy with all of the learner's files.
pub(super) fn actions(lesson: &LessonSession, mut cluster: Cluster) -> Vec<Action> {
    let step = &lesson.scenario().steps[lesson.at()];
    let step_file = lesson.state(cluster.now()).file;
    let teaches_kubectl_edit = step.text.contains("`kubectl edit");

    let mut actions = Vec::new();
    for event in &step.solution {
        let is_given =
            matches!(event, TimelineEvent::Run(line) if step.text.contains(line.trim_end()));
        if teaches_kubectl_edit
            && !is_given
            && let Some(edit) = kubectl_edit(event, &cluster)
        {
            actions.extend(edit);
            continue;
        }

        let edits = match event {
            TimelineEvent::Apply(manifest) => {
                let starters = &lesson.scenario().files;
                manifests::merge(manifest, &cluster.home_files(), starters, step_file.as_deref())
            }
            TimelineEvent::Run(line) if !is_given => edits_of_command(line, &cluster),
            _ => None,
        };
        let Some(edits) = edits else {
            actions.push(Action::Perform(event.clone()));
            continue;
        };

        for edit in edits {
            write(&mut cluster, &edit.path, &edit.after);
            let path = edit.path.clone();
            actions.push(Action::EditFile(edit));
            if matches!(event, TimelineEvent::Apply(_)) {
                actions.push(apply_command(&path, &cluster));
            }
        }
    }
    actions
}

/// Puts a file on the disk of a copy of the cluster.
pub(super) fn write(cluster: &mut Cluster, path: &str, text: &str) {
    cluster.command(Input::File { name: path.into(), text: text.into() });
}

fn command(line: String) -> Action {
    Action::Perform(TimelineEvent::Run(line.into()))
}

fn apply_command(path: &str, cluster: &Cluster) -> Action {
    let is_at_home = course::saved_path(cluster, path) == path;
    command(format!("kubectl apply -f {}{path}", if is_at_home { "" } else { "~/" }))
}

/// Returns what a command changes, if it does nothing but edit files, here or on a node.
fn edits_of_command(line: &str, cluster: &Cluster) -> Option<Vec<FileEdit>> {
    let mut paths = Vec::new();
    for invocation in Invocation::all_in(line) {
        let program = match &invocation.flat_words()[..] {
            [ssh, node, program, .., path] if ssh == "ssh" => {
                paths.push(format!("{node}:{path}"));
                program.clone()
            }
            _ => invocation.program,
        };
        if !EDITING_PROGRAMS.contains(&program.as_str()) {
            return None;
        }
    }

    let mut edited = cluster.clone();
    output_of(line, &mut edited)?;
    paths.extend(edited.home_files().keys().map(ToString::to_string));

    let mut edits = Vec::new();
    for path in paths {
        let [before, after] = [cluster, &edited]
            .map(|cluster| cluster.read_file(&path).unwrap_or_default().to_string());
        if before != after {
            let after = if repeats_lines(&before, &after) { before.clone() } else { after };
            edits.push(FileEdit { path, before, after });
        }
    }
    (!edits.is_empty()).then_some(edits)
}

/// Returns whether a change only doubles some lines, as an insertion does when it runs a second time.
fn repeats_lines(before: &str, after: &str) -> bool {
    let [before, after] = [before, after].map(|text| text.lines().collect::<Vec<_>>());
    let added = after.len().saturating_sub(before.len());
    let same = before.iter().zip(&after).take_while(|(old, new)| old == new).count();
    (1..=same).contains(&added) && before[same - added..] == after[same..]
}

/// Returns the steps of `kubectl edit` with the effect of `event`, if that updates one object.
fn kubectl_edit(event: &TimelineEvent, cluster: &Cluster) -> Option<[Action; 3]> {
    let line = match event {
        TimelineEvent::Apply(manifest) => {
            format!("kubectl apply -o json -f - <<'EOF'\n{}\nEOF", manifest.trim_end())
        }
        TimelineEvent::Run(line) => {
            let last = Invocation::all_in(line).pop()?;
            if !EDITING_VERBS.contains(&last.kubectl_verb()) {
                return None;
            }
            format!("{} -o json", line.trim_end())
        }
        _ => return None,
    };
    let after = printed_object(&line, cluster)?;

    let metadata = |field| after.at(&["metadata", field]).and_then(Json::as_str);
    let name = format!("{}/{}", after.get("kind")?.as_str()?.to_lowercase(), metadata("name")?);
    let (_, current_namespace) = cluster.terminal_context();
    let target = match metadata("namespace") {
        Some(namespace) if namespace != current_namespace.as_str() => {
            format!("{name} -n {namespace}")
        }
        _ => name.clone(),
    };

    let before = printed_object(&format!("kubectl get {target} -o json"), cluster)?;
    let patch = api::patch::merge::diff(&editable_fields(&before), &editable_fields(&after));
    Some([
        command(format!("kubectl edit {target}")),
        Action::EditObject { name, before, patch },
        Action::FinishEdit,
    ])
}

/// Returns an object without the fields that kubectl and the API server update by themselves.
fn editable_fields(object: &Json) -> Json {
    let mut object = object.clone();
    object.remove("status");

    let metadata = object.entry("metadata");
    metadata.remove("resourceVersion");
    metadata.remove("generation");
    let annotations = metadata.entry("annotations").fields_mut();
    annotations.retain(|(key, _)| key != "kubectl.kubernetes.io/last-applied-configuration");
    object
}

fn printed_object(line: &str, cluster: &Cluster) -> Option<Json> {
    let without_warnings = format!("{{ {line}\n}} 2>/dev/null");
    Json::parse(output_of(&without_warnings, &mut cluster.clone())?.as_bytes()).ok()
}

/// Runs a command, and returns its output if it succeeds.
fn output_of(line: &str, cluster: &mut Cluster) -> Option<String> {
    let deadline = cluster.now() + TRIAL_MAX;
    let mut running = RunningCommand::start(cluster, Input::Terminal(line.into()));
    while cluster.now() < deadline {
        cluster.run_until(cluster.now() + POLL_INTERVAL);
        if let Some(code) = running.poll(cluster) {
            return (code == 0).then_some(running.own_text);
        }
    }
    None
}
