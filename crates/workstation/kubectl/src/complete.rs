//! Tab completion for commands, kinds, object names, flags, flag values and field paths.

use api::schema::{Schema, Ty};
use base::Instant;

use crate::commands::{self, COMMANDS, Command};
use crate::cx::{Cx, Out, Scope, TABLE};
use crate::flags::{Flag, GLOBAL, Takes};
use crate::home::Home;
use crate::json_ext::{JsonExt, scalar};
use crate::resource::{self, Kind};
use crate::server::Server;

/// The completions for the last word of a command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    /// The byte offset at which the word starts.
    pub from: usize,
    /// The candidates, each with a short description.
    pub choices: Vec<(String, String)>,
}

/// The maximum number of candidates.
const CHOICES_MAX: usize = 200;
/// The maximum number of list pages to read when completing names.
const PAGES_MAX: usize = 12;

/// The positional arguments that a command expects.
#[derive(Clone, Copy, PartialEq)]
enum Expects {
    /// `TYPE NAME…` or `TYPE/NAME`
    Objects,
    /// `POD` or `TYPE/NAME`
    Pods,
    Nodes,
    Fields,
    Nothing,
}

/// What each group of commands expects.
const EXPECTED_ARGUMENTS: &[(&str, Expects)] = &[
    (
        "get describe delete edit label annotate patch wait scale autoscale expose events",
        Expects::Objects,
    ),
    ("logs exec attach port-forward cp debug", Expects::Pods),
    ("cordon uncordon drain", Expects::Nodes),
    ("explain", Expects::Fields),
];

/// The subcommands of each command that has any.
pub(crate) const SUBCOMMANDS: &[(&str, &str)] = &[
    (
        "create",
        "clusterrole clusterrolebinding configmap cronjob deployment ingress job namespace poddisruptionbudget \
         priorityclass quota role rolebinding secret service serviceaccount token",
    ),
    ("rollout", "history pause restart resume status undo"),
    ("set", "env image resources selector serviceaccount subject"),
    ("top", "node pod"),
    ("auth", "can-i whoami"),
    ("apply", "set-last-applied view-last-applied"),
    (
        "config",
        "current-context delete-context get-clusters get-contexts get-users rename-context set set-context \
         set-credentials unset use-context view",
    ),
    ("taint", "nodes"),
    ("create secret", "docker-registry generic tls"),
    ("create service", "clusterip externalname loadbalancer nodeport"),
];

/// The allowed values of some flags.
const VALUES: &[(&str, &str)] = &[
    ("output", "yaml json wide name jsonpath= custom-columns="),
    ("dry-run", "client server none"),
    ("cascade", "background foreground orphan"),
    ("restart", "Always OnFailure Never"),
    ("type", "ClusterIP NodePort LoadBalancer ExternalName"),
    ("sort-by", ".metadata.creationTimestamp .metadata.name .lastTimestamp .status.startTime"),
    ("for", "condition=Ready condition=Available delete jsonpath="),
    ("image", "nginx busybox redis httpd"),
];

/// Returns the completions for the last word of `line`.
///
/// `other_programs` gets the earlier words first, and returns the candidates if it knows them.
pub fn complete(
    line: &str,
    now: Instant,
    server: &mut dyn Server,
    home: &Home,
    other_programs: fn(&[&str]) -> Option<Choices>,
) -> Completion {
    let (mut home, mut out) = (home.clone(), Out::default());
    let place = Scope { namespace: home.namespace(), ..Scope::default() };
    let mut cx = Cx::new(now, server, &mut out, &mut home, place);

    let start = command_start(line);
    let words: Vec<&str> = line[start..].split_whitespace().collect();
    let is_open = !line[start..].is_empty() && !line.ends_with(char::is_whitespace);
    let (last, before) = match words.split_last() {
        Some((last, before)) if is_open => (*last, before),
        _ => ("", words.as_slice()),
    };

    let (skip, mut choices) = match other_programs(before) {
        _ if before.is_empty() && last.contains('/') => (0, files(&mut cx, last)),
        Some(choices) => (0, choices),
        None => choices(&mut cx, before, last),
    };

    let typed = &last[skip..];
    choices.retain(|(text, _)| text.starts_with(typed) && text != typed);
    base::sort::by(&mut choices, |a, b| a.0.cmp(&b.0));
    choices.dedup_by(|a, b| a.0 == b.0);
    choices.truncate(CHOICES_MAX);
    Completion { from: line.len() - typed.len(), choices }
}

/// Returns where a line's last command starts: after the last unquoted `|`, `;`, `&&` or `$(`.
pub fn command_start(line: &str) -> usize {
    let (mut start, mut quote) = (0, None);
    for (at, c) in line.char_indices() {
        match (quote, c) {
            (Some(open), c) if c == open => quote = None,
            (Some('"'), '(') | (None, '|' | ';' | '&' | '(' | '\n') => start = at + 1,
            (None, '\'' | '"') => quote = Some(c),
            _ => {}
        }
    }
    start
}

/// Candidates for a word, each with a short description.
pub type Choices = Vec<(String, String)>;

fn plain(words: &str) -> Choices {
    words.split_whitespace().map(|word| (word.to_string(), String::new())).collect()
}

/// Returns the length of the last word's prefix to keep, and the candidates for the rest.
fn choices(cx: &mut Cx<'_>, before: &[&str], last: &str) -> (usize, Choices) {
    let Some((program, words)) = before.split_first() else {
        return (0, plain("kubectl"));
    };
    match *program {
        "kubectl" | "k" => kubectl_choices(cx, words, last),
        "ssh" if words.is_empty() => (0, names(cx, resource::known("nodes"), "")),
        "watch" | "xargs" | "sudo" | "time" => {
            match words.iter().position(|word| matches!(*word, "kubectl" | "k")) {
                Some(at) => kubectl_choices(cx, &words[at + 1..], last),
                None if words.iter().any(|word| word.starts_with(char::is_alphabetic)) => {
                    (0, files(cx, last))
                }
                None => (0, plain("kubectl")),
            }
        }
        _ => (0, files(cx, last)),
    }
}

/// Like [`choices`], for the words that follow `kubectl`.
fn kubectl_choices(cx: &mut Cx<'_>, words: &[&str], last: &str) -> (usize, Choices) {
    let Some(line) = PartialLine::parse(words) else { return (0, Choices::new()) };
    if let Some(namespace) = line.namespace {
        cx.place.namespace = namespace.into();
    }

    if let Some(flag) = line.open_flag {
        return (0, values(cx, flag.long, &line.arguments, last));
    }
    if let Some((name, typed)) = last.split_once('=').filter(|_| last.starts_with("--")) {
        let flag = flag(line.command, name);
        let values = flag.map(|flag| values(cx, flag.long, &line.arguments, typed));
        return (name.len() + 1, values.unwrap_or_default());
    }
    if last.starts_with('-') {
        return (0, flag_names(line.command));
    }

    match line.command {
        Some(command) => named(cx, command, &line.arguments, last),
        None => {
            let choice = |command: &&Command| (command.name.to_string(), command.brief.to_string());
            (0, COMMANDS.iter().map(choice).collect())
        }
    }
}

/// The finished words of a kubectl command line.
#[derive(Default)]
struct PartialLine<'a> {
    command: Option<&'static Command>,
    /// The positional arguments after the subcommand.
    arguments: Vec<&'a str>,
    /// The last value of `--namespace`.
    namespace: Option<&'a str>,
    /// The flag at the end of the line, if its value comes next.
    open_flag: Option<&'static Flag>,
}

impl<'a> PartialLine<'a> {
    /// Returns `None` after `--`, where a container's command begins.
    fn parse(words: &[&'a str]) -> Option<PartialLine<'a>> {
        let mut line = PartialLine::default();
        for &word in words {
            if let Some(flag) = line.open_flag.take() {
                line.set(flag, word);
            } else if word == "--" {
                return None;
            } else if word.starts_with('-') {
                // Flags may also come before the subcommand.
                let (name, value) = word.split_once('=').unwrap_or((word, ""));
                match flag(line.command, name) {
                    Some(flag) if flag.takes == Takes::Text && value.is_empty() => {
                        line.open_flag = Some(flag);
                    }
                    Some(flag) => line.set(flag, value),
                    None => {}
                }
            } else if line.command.is_none() {
                line.command = commands::find(word);
            } else {
                line.arguments.push(word);
            }
        }
        Some(line)
    }

    fn set(&mut self, flag: &Flag, value: &'a str) {
        if flag.long == "namespace" {
            self.namespace = Some(value);
        }
    }
}

/// Returns the long flags of a command, each described by its one-letter form.
fn flag_names(command: Option<&Command>) -> Choices {
    let command_flags = command.map_or(&[][..], |command| command.flags);
    let choices = command_flags.iter().chain(GLOBAL).map(|flag| {
        let equals = if flag.takes == Takes::Text { "=" } else { "" };
        let short = flag.short.map_or(String::new(), |letter| format!("-{letter}"));
        (format!("--{}{equals}", flag.long), short)
    });
    choices.collect()
}

fn flag(command: Option<&'static Command>, word: &str) -> Option<&'static Flag> {
    let command_flags = command.map_or(&[][..], |command| command.flags);
    let name = word.trim_start_matches('-');
    let letter = word.chars().nth(1).filter(|_| !word.starts_with("--"));
    command_flags.iter().chain(GLOBAL).find(|flag| match letter {
        Some(_) => flag.short == letter && name.len() == 1,
        None => flag.long == name,
    })
}

/// Completes a command's next positional argument.
fn named(cx: &mut Cx<'_>, command: &Command, words: &[&str], last: &str) -> (usize, Choices) {
    let so_far = [&[command.name], words].concat().join(" ");
    if let Some((_, subcommands)) = SUBCOMMANDS.iter().find(|(name, _)| *name == so_far) {
        return (0, plain(subcommands));
    }

    let expected = EXPECTED_ARGUMENTS
        .iter()
        .find(|(names, _)| names.split(' ').any(|name| name == command.name));
    let (expected, words) = match (expected, words) {
        (Some((_, expected)), words) => (*expected, words),
        // Skip the subcommand, as in `rollout undo deployment/web` or `set image deployment/web`.
        (None, [_, rest @ ..]) if matches!(command.name, "rollout" | "set" | "taint" | "apply") => {
            (Expects::Objects, rest)
        }
        (None, ["use-context" | "delete-context" | "rename-context"]) => {
            return (0, values(cx, "context", &[], last));
        }
        (None, ["node"]) if command.name == "top" => (Expects::Nodes, &[][..]),
        (None, ["pod"]) if command.name == "top" => (Expects::Pods, &[][..]),
        _ => (Expects::Nothing, words),
    };

    if expected == Expects::Fields {
        return fields(cx, last);
    }
    if let Some((kind, name)) = last.split_once('/') {
        let names = resource::kind_of(cx, kind).map(|kind| names(cx, kind, name));
        return (kind.len() + 1, names.unwrap_or_default());
    }

    let choices = match (expected, words.first()) {
        (Expects::Pods, None) => {
            let mut choices = names(cx, resource::known("pods"), last);
            choices.extend(plain("deployment/ service/ statefulset/ daemonset/ job/"));
            choices
        }
        (Expects::Pods, Some(pod)) if command.name == "logs" => containers(cx, pod),
        (Expects::Nodes, None) => names(cx, resource::known("nodes"), last),
        (Expects::Objects, None) => kinds(cx),
        (Expects::Objects, Some(kind)) if !kind.contains('/') => {
            let kind = kind.rsplit(',').next().unwrap_or(kind);
            resource::kind_of(cx, kind).map(|kind| names(cx, kind, last)).unwrap_or_default()
        }
        _ => Choices::new(),
    };
    (0, choices)
}

fn kinds(cx: &mut Cx<'_>) -> Choices {
    let custom = cx.customs().to_vec();
    let row = |kind: Kind| (kind.0.plural.to_string(), kind.short.join(" "));
    let mut all: Choices = resource::kinds().chain(custom).map(row).collect();
    all.push(("all".into(), String::new()));
    all
}

/// Returns the names of a kind's objects that start with `begin`.
fn names(cx: &mut Cx<'_>, kind: Kind, begin: &str) -> Choices {
    let path = resource::collection(&kind, &cx.place.namespace.clone());
    let path = resource::with_query(&path, &[("includeObject", "None"), ("limit", "500")]);
    let (mut all, mut token) = (Choices::new(), String::new());
    for _ in 0..PAGES_MAX {
        let page = resource::with_query(&path, &[("continue", &token)]);
        let Ok(table) = cx.request("GET", &page, None, TABLE) else { break };
        for row in table.list("rows") {
            let cells = row.list("cells");
            let name = cells.first().map(scalar).unwrap_or_default();
            if name.starts_with(begin) {
                // For Pods, the third column is the status.
                let hint = if kind.kind == "Pod" { cells.get(2).map(scalar) } else { None };
                all.push((name, hint.unwrap_or_default()));
            }
        }
        token = table.text("metadata.continue").to_string();
        if token.is_empty() || all.len() >= CHOICES_MAX {
            break;
        }
    }
    all
}

fn containers(cx: &mut Cx<'_>, pod: &str) -> Choices {
    let namespace = cx.place.namespace.clone();
    let name = pod.rsplit('/').next().unwrap_or(pod);
    let pod = cx.object(&resource::known("pods"), &namespace, name).unwrap_or_default();
    let lists = ["containers", "initContainers", "ephemeralContainers"];
    let all = lists.iter().flat_map(|list| pod.look("spec").list(list));
    all.map(|c| (c.text("name").to_string(), c.text("image").to_string())).collect()
}

/// Completes a path within the directory that `typed` ends in.
fn files(cx: &mut Cx<'_>, typed: &str) -> Choices {
    let (directory, start) = typed.split_at(typed.rfind('/').map_or(0, |at| at + 1));
    let expanded = match directory.strip_prefix("~/") {
        Some(rest) => format!("{}/{rest}", crate::kubeconfig::HOME),
        None => directory.into(),
    };
    let mut names = cx.server.folder(&format!("{expanded}."));
    names.retain(|name| name.starts_with(start));

    let paths = names.into_iter().map(|name| {
        let path = format!("{directory}{name}");
        let is_directory = !cx.server.folder(&format!("{expanded}{name}")).is_empty();
        (if is_directory { path + "/" } else { path }, String::new())
    });
    paths.collect()
}

/// Completes a flag's value, of which the user has entered `typed`.
fn values(cx: &mut Cx<'_>, flag: &str, words: &[&str], typed: &str) -> Choices {
    match flag {
        "namespace" => names(cx, resource::known("namespaces"), ""),
        "container" | "target" => {
            words.first().map_or_else(Choices::new, |pod| containers(cx, pod))
        }
        "filename"
        | "from-file"
        | "from-env-file"
        | "patch-file"
        | "kustomize"
        | "kubeconfig"
        | "cert"
        | "key"
        | "client-certificate"
        | "client-key"
        | "certificate-authority" => files(cx, typed),
        "context" => {
            let contexts = cx.home.config.list("contexts").iter();
            contexts.map(|entry| (entry.text("name").to_string(), String::new())).collect()
        }
        "as" => {
            let namespace = cx.place.namespace.clone();
            let accounts = names(cx, resource::known("serviceaccounts"), "").into_iter();
            accounts
                .map(|(name, _)| {
                    (format!("system:serviceaccount:{namespace}:{name}"), String::new())
                })
                .collect()
        }
        "selector" => labels(cx),
        flag => VALUES
            .iter()
            .find(|(name, _)| *name == flag)
            .map_or_else(Choices::new, |(_, all)| plain(all)),
    }
}

/// Returns the labels of the namespace's Pods.
fn labels(cx: &mut Cx<'_>) -> Choices {
    let path = resource::collection(&resource::known("pods"), &cx.place.namespace.clone());
    let path = resource::with_query(&path, &[("limit", "100")]);
    let pods = cx.get(&path).unwrap_or_default();
    let labels = pods.list("items").iter().flat_map(|pod| pod.map("metadata.labels"));
    labels.map(|(key, value)| (format!("{key}={}", scalar(value)), String::new())).collect()
}

/// Completes a field path, as in `explain pod.spec.con`.
fn fields(cx: &mut Cx<'_>, last: &str) -> (usize, Choices) {
    let Some((path, _)) = last.rsplit_once('.') else { return (0, kinds(cx)) };
    let mut parts = path.split('.');
    let Ok(kind) = resource::kind_of(cx, parts.next().unwrap_or("")) else {
        return (0, Choices::new());
    };
    let mut schema: Option<&'static Schema> = Some(kind.schema);
    for part in parts {
        schema = schema.and_then(|schema| schema.field(part)).and_then(|field| inner(&field.ty));
    }
    let fields = schema.map_or(&[][..], |schema| schema.fields).iter();
    let fields = fields.filter(|field| !field.name.is_empty());
    (path.len() + 1, fields.map(|field| (field.name.to_string(), String::new())).collect())
}

/// Returns the struct schema of a type, looking through lists and maps.
pub(crate) fn inner(ty: &Ty) -> Option<&'static Schema> {
    match ty {
        Ty::Struct(schema) => Some(schema),
        Ty::List(item) | Ty::Map(item) => inner(item),
        _ => None,
    }
}
