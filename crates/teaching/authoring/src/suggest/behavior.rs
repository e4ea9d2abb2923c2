//! Suggests checks for what a solution does besides writing objects: tests, faults and files.

use api::json::{Json, text_at};
use base::path::base_name;
use cluster::Invocation;
use cluster::invocation::{kind_named, outline};
use i18n::t;
use scenario::{Ask, CheckContext, Fault, History, TimelineEvent, World as _};

use super::effects::neighbors;
use super::{Offer, Suggester, Suggestion};
use crate::commands;
use crate::run_specific::{has_run_specific, is_run_specific};
use crate::{is_among, nested, object};

/// The longest output or file that a check compares.
const OUTPUT_BYTES_MAX: usize = 200;
/// The flags of curl and wget that take a separate value.
const CLIENT_FLAGS: &str =
    "-o -O -qO -T -m -w -t --max-time --connect-timeout --timeout -H --header Host:";

pub(super) fn suggest(action: &TimelineEvent, suggester: &mut Suggester<'_>) {
    suggester.source = t!("suggest-source-diagram").into();
    match action {
        TimelineEvent::Fail(fault) => suggest_fault(fault, false, suggester),
        TimelineEvent::Fix(fault) => suggest_fault(fault, true, suggester),
        TimelineEvent::Run(line) => {
            suggester.source = commands::label(line);
            let command = Invocation::first_in(line);
            let verb = command.kubectl_verb();
            let program = command.container_command.first().map_or("", String::as_str);
            let logs_in = |it: &Invocation| it.words.iter().any(|word| is_among(word, "ssh scp"));
            if verb == "auth" || verb == "exec" && is_among(program, "cat printenv") {
                suggest_output(line, suggester);
            } else if commands::is_test(line) {
                suggest_request(&commands::with_script(line), suggester);
            } else if Invocation::all_in(line).iter().any(logs_in) {
                suggest_node_work(suggester);
            }
        }
        TimelineEvent::Apply(_) => {}
    }
}

/// Suggests the results of work on a node, which writes no objects itself: repairs and static Pods.
fn suggest_node_work(suggester: &mut Suggester<'_>) {
    for component in ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
        suggest_fault(&Fault::ComponentKind(component.into(), "".into()), true, suggester);
    }
    for node in neighbors(&Json::Null, "Node", suggester) {
        suggest_fault(&Fault::Node(text_at(&node, &["metadata", "name"]).into()), true, suggester);
    }

    for pod in neighbors(&Json::Null, "Pod", suggester) {
        if pod.at(&["metadata", "annotations", "kubernetes.io/config.mirror"]).is_some() {
            let identity =
                ["name", "namespace"].map(|key| (key, text_at(&pod, &["metadata", key]).into()));
            let pattern = object(&[("kind", "Pod".into()), ("metadata", object(&identity))]);
            suggester.offer(nested(&["expect"], pattern), Offer::Required);
        }
    }
}

fn suggest_fault(fault: &Fault, is_fixed: bool, suggester: &mut Suggester<'_>) {
    let check = match fault {
        Fault::ComponentKind(name, node) => {
            let state = if is_fixed { "running" } else { "stopped" };
            let mut component = object(&[("name", name.clone().into()), ("is", state.into())]);
            if !node.is_empty() {
                component.set("node", node.clone());
            }
            nested(&["component"], component)
        }
        Fault::Node(node) | Fault::Link(node) | Fault::Machine(node) => {
            let name = format!("Node {node}");
            let (status, text) = if is_fixed {
                ("True", t!("suggest-ready", name))
            } else {
                ("Unknown", t!("suggest-unreachable", name))
            };
            let condition = object(&[("type", "Ready".into()), ("status", status.into())]);
            let pattern = object(&[
                ("kind", "Node".into()),
                ("metadata", nested(&["name"], node.clone().into())),
                ("status", nested(&["conditions"], vec![condition].into())),
            ]);
            object(&[("expect", pattern), ("text", text.into())])
        }
        _ => return,
    };
    suggester.offer(check, Offer::Required);
}

/// Suggests that a command prints the same again, if that is short and the same in every run.
fn suggest_output(line: &str, suggester: &mut Suggester<'_>) {
    let script = format!("{line} 2>/dev/null || true");
    let output = super::run(&mut suggester.after.clone(), &script);
    if is_comparable(&output) {
        let text = t!("suggest-output", command = line, output = output.trim());
        let fields =
            [("script", script.into()), ("output", output.trim().into()), ("text", text.into())];
        suggester.offer(object(&fields), Offer::Invariant);
    }
}

/// Turns off the check of a variable in a manifest if another one prints it in that workload. The
/// value may then come from anywhere.
pub(super) fn turn_off_printed_variables(found: &mut [Suggestion]) {
    let goals = found.iter().filter(|found| found.check.get("keep").is_none());
    let scripts: Vec<String> =
        goals.map(|found| text_at(&found.check, &["script"]).into()).collect();

    for suggestion in found {
        let Some(variable) = suggestion.check.get("expect").and_then(variable_in) else { continue };
        let workload = text_at(&suggestion.check, &["expect", "metadata", "name"]);
        let is_printed = scripts.iter().any(|script| {
            let command = Invocation::first_in(script);
            command.operands.last().is_some_and(|target| target == workload)
                && command.container_command == ["printenv", variable]
                && command.flag("namespace").unwrap_or("default") == namespace_of(&suggestion.check)
        });
        suggestion.is_on &= !is_printed;
    }
}

fn namespace_of(check: &Json) -> &str {
    check.at(&["expect", "metadata", "namespace"]).and_then(Json::as_str).unwrap_or("default")
}

/// Returns the environment variable whose value a pattern requires.
fn variable_in(pattern: &Json) -> Option<&str> {
    if let Some([variable]) = pattern.get("env").map(Json::items) {
        return variable.get("value").and(variable.get("name"))?.as_str();
    }
    pattern.fields().iter().map(|(_, value)| value).chain(pattern.items()).find_map(variable_in)
}

fn is_comparable(text: &str) -> bool {
    text.trim().lines().count() == 1 && text.len() <= OUTPUT_BYTES_MAX && !has_run_specific(text)
}

/// Suggests that a GET request with curl or wget gets the same status.
fn suggest_request(command: &Invocation, suggester: &mut Suggester<'_>) -> Option<()> {
    // A quoted header can be inside a quoted script.
    let words = Invocation::parse(&command.flat_words()).flat_words();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let client = words.iter().rposition(|word| is_among(word, "curl wget"))?;
    let is_get = !Invocation::parse(&words[client..])
        .flags
        .iter()
        .any(|(name, _)| is_among(name, "X d data post-data"));
    let address = words[client..].windows(2).find_map(|pair| {
        let is_url = !pair[1].starts_with('-') && !is_among(pair[0], CLIENT_FLAGS);
        is_url.then_some(pair[1])
    });

    // IP addresses and node ports are allocated, and a forwarded port is the author's own.
    let address = address.filter(|address| is_get && !has_run_specific(address))?;
    let (scheme, rest) = address.split_once("://").unwrap_or(("http", address));
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let port = authority.split_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
    if port.is_some_and(|port| port >= 30_000 || authority.starts_with("localhost")) {
        return None;
    }

    let url = format!("{scheme}://{authority}/{path}");
    let host = words.iter().copied().skip_while(|word| *word != "Host:").nth(1).unwrap_or_default();
    let from = sender(command, suggester)?;
    let world = CheckContext { cluster: suggester.after, history: &History::default() };
    let status = world.requests(Ask { from: &from, url: &url, host }, 1).pop()?.status?;

    let mut request = object(&[("get", url.into()), ("from", from.into()), ("host", host.into())]);
    request.fields_mut().retain(|(_, value)| value.as_str() != Some(""));
    request.set("status", i64::from(status));

    suggester.source = words[client].into();
    let offer = if status < 400 { Offer::Invariant } else { Offer::Optional };
    suggester.offer(nested(&["request"], request), offer).then_some(())
}

/// Returns the `from` of a request check for the place where a command runs.
fn sender(command: &Invocation, suggester: &Suggester<'_>) -> Option<String> {
    let (kind, name) = match (command.kubectl_verb(), &command.operands[..]) {
        ("exec", [kind, name, ..]) => (kind.as_str(), name),
        ("exec", [name]) => ("pod", name),
        ("run", _) => return Some(String::new()),
        _ => return Some("outside".into()),
    };
    if name.contains("$(") {
        return Invocation::all_in(name)
            .iter()
            .find_map(|it| it.flag("selector"))
            .map(str::to_owned);
    }

    let namespace = command.flag("namespace").unwrap_or("default");
    let stored = suggester.after.server().get(kind_named(kind)?, namespace, name)?;
    Some(match stored.to_json().at(&["spec", "selector", "matchLabels"]) {
        None => format!("{namespace}/{name}"),
        labels => commands::selector(labels),
    })
}

/// Suggests the files that are results. One that a command reads is only a way to get there.
pub(super) fn suggest_files(solution: &[TimelineEvent], suggester: &mut Suggester<'_>) {
    let lines: Vec<String> = solution.iter().map(TimelineEvent::words).collect();
    let has_other_checks = !suggester.found.is_empty();

    for line in &lines {
        let Some(word) = output_file(line) else { continue };
        let path = suggester.after.terminal_path(&word);
        let Some(contents) = suggester.after.read_file(&path) else { continue };

        let name = base_name(&path);
        let is_input = commands::stdin(line).is_some()
            || contents.contains("kind:")
            || lines.iter().map(|line| line.matches(name).count()).sum::<usize>() > 1;
        if is_input && has_other_checks {
            continue;
        }

        suggester.source = name.into();
        let quoted = commands::quote(&path);
        let check = if is_comparable(&contents) {
            object(&[
                ("script", format!("cat {quoted}").into()),
                ("output", contents.trim().into()),
                ("text", t!("suggest-file-contents", name = word).into()),
            ])
        } else {
            object(&[
                ("script", format!("test -s {quoted}").into()),
                ("text", t!("suggest-file", name = word).into()),
            ])
        };
        suggester.offer(check, Offer::Required);
    }
}

/// Returns the first file to which a line redirects or copies its output.
fn output_file(line: &str) -> Option<String> {
    outline::commands(line).into_iter().find_map(|source| {
        let command = Invocation::of(&source);
        if command.program == "tee" {
            return command.operands.into_iter().next();
        }
        let outputs =
            source.redirects.into_iter().filter(|(operator, _)| is_among(operator, "> >>"));
        outputs.map(|(_, target)| target.text).find(|path| path != "/dev/null")
    })
}

/// Suggests that the solution's last command was run.
pub(super) fn suggest_command(solution: &[TimelineEvent], suggester: &mut Suggester<'_>) {
    let Some(TimelineEvent::Run(line)) = solution.last() else { return };
    let command = Invocation::first_in(line);

    // A student may choose another Pod.
    let count = if is_among(command.kubectl_verb(), "exec logs run") { 2 } else { 3 };
    let words = [&command.program, &command.verb].into_iter().chain(&command.operands);
    let words =
        words.map(|word| word.split('/').next().unwrap_or(word)).filter(|word| !word.is_empty());
    let is_plain =
        |word: &&str| !word.contains(['$', '<', ':', ' ', '\n']) && !is_run_specific(word);
    let pattern = words.take_while(is_plain).take(count).collect::<Vec<_>>().join(" ");
    if pattern.is_empty() {
        return;
    }

    let mut check = nested(&["ran"], pattern.as_str().into());
    check.set("text", t!("suggest-ran", command = pattern));
    suggester.source = commands::label(line);
    suggester.add(check, true);
}
