//! Handles: the controls in a diagram that preview a kubectl command and run it in the terminal.
//!
//! A handle holds its command as separate words. [`Handle::command`] is the only place that joins
//! and quotes them, so names and values always stay text.

use base::words::shell_quote;
use i18n::t;
use serde::{Deserialize, Serialize};

use crate::Fault;

/// A control that runs one command, or injects a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handle {
    /// What the handle changes.
    pub kind: HandleKind,
    /// Tells apart an item's handles of one kind: a label, a key or a container's name.
    pub target: String,
    /// The accessible name: `Add a replica to web`.
    pub label: String,
    /// The namespace of the object. Empty for cluster-scoped objects.
    pub namespace: String,
    /// The program to run.
    pub program: Program,
    /// The program's arguments, unquoted. [`Handle::INPUT`] marks where a field's text goes.
    pub words: Vec<String>,
    /// What activating the handle does.
    pub effect: Effect,
}

/// The program that a handle runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Program {
    /// kubectl.
    Kubectl,
    /// kubectl, with this text on its standard input. It can contain [`Handle::INPUT`].
    KubectlReading(String),
    /// curl, from outside the cluster.
    Curl,
}

/// What a handle changes. A stepper has one handle for each direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum HandleKind {
    Delete,
    Restart,
    AddLabel,
    RemoveLabel,
    Selector,
    TargetPort,
    Replicas(Step),
    Image,
    Pause,
    RollBack,
    Probe,
    MinReplicas(Step),
    MaxReplicas(Step),
    Parallelism(Step),
    Schedule,
    Suspend,
    RunNow,
    Path,
    Backend,
    AddPeer,
    RemovePeer,
    Value,
    Write,
    Size(Step),
    Retain,
    PodQuota(Step),
    AddBinding,
    RemoveBinding,
    Cordon,
    /// Runs another unmanaged Pod on a node.
    StartPod,
    /// Stops a component, or cuts a connection.
    Unplug,
    Plug,
    /// A switch that powers a node or an etcd member.
    Power,
    Crash,
    Send,
    User,
    Url,
    ServiceType,
    /// A slider.
    Amount,
}

/// Derives the name of each kind and the list of all names from one table.
macro_rules! kind_names {
    ($($kind:pat => $name:literal,)*) => {
        impl HandleKind {
            /// Every result of [`HandleKind::name`].
            pub const NAMES: &[&str] = &[$($name),*];

            /// Returns the kind's name in a scene file, which both handles of a stepper share.
            pub fn name(self) -> &'static str {
                use HandleKind::*;
                match self {
                    $($kind => $name,)*
                }
            }
        }
    };
}

kind_names! {
    Delete => "delete",
    Restart => "restart",
    AddLabel => "addLabel",
    RemoveLabel => "removeLabel",
    Selector => "selector",
    TargetPort => "targetPort",
    Replicas(_) => "replicas",
    Image => "image",
    Pause => "pause",
    RollBack => "rollBack",
    Probe => "probe",
    MinReplicas(_) => "minReplicas",
    MaxReplicas(_) => "maxReplicas",
    Parallelism(_) => "parallelism",
    Schedule => "schedule",
    Suspend => "suspend",
    RunNow => "runNow",
    Path => "path",
    Backend => "backend",
    AddPeer => "addPeer",
    RemovePeer => "removePeer",
    Value => "value",
    Write => "write",
    Size(_) => "size",
    Retain => "retain",
    PodQuota(_) => "podQuota",
    AddBinding => "addBinding",
    RemoveBinding => "removeBinding",
    Cordon => "cordon",
    StartPod => "startPod",
    Unplug => "unplug",
    Plug => "plug",
    Power => "power",
    Crash => "crash",
    Send => "send",
    User => "user",
    Url => "url",
    ServiceType => "serviceType",
    Amount => "amount",
}

/// The direction of a stepper's handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Step {
    Down,
    Up,
}

/// What activating a handle does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Runs the command.
    Run,
    /// Opens a text field, whose text becomes part of the command.
    Edit {
        /// The initial text.
        value: String,
        /// What the text may be, and how it's written into the command.
        syntax: Syntax,
    },
    /// Is a slider, whose position becomes part of the command. Dragging it previews the result.
    Slide {
        /// The positions, from left to right.
        notches: Vec<Notch>,
        /// The index of the current position.
        at: usize,
    },
    /// Injects or repairs a fault, instead of running a command.
    Fault(Fault),
    /// Does nothing, and says why.
    Disabled(String),
}

/// One position of a slider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notch {
    /// The text that replaces [`Handle::INPUT`]: `1500m`.
    pub value: String,
    /// The text for a screen reader: `1.5 CPU`.
    pub label: String,
}

/// The syntax of a handle's text field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Syntax {
    /// One word, such as an image.
    Word,
    /// Any text, written as a JSON string.
    JsonString,
    /// A port, written as a JSON number, or as a JSON string if it's a name.
    JsonPort,
    /// At least one `key=value` pair, separated by commas.
    Labels,
    /// Any number of `key=value` pairs, written as a JSON object.
    JsonLabels,
}

impl Handle {
    /// Marks the position of a field's text in a word. No name contains it, and JSON escapes it.
    pub const INPUT: &str = "\0";

    /// Creates a handle that runs kubectl with these arguments.
    pub fn new(kind: HandleKind, label: String, namespace: &str, words: &[&str]) -> Handle {
        Handle {
            kind,
            target: String::new(),
            label,
            namespace: namespace.into(),
            program: Program::Kubectl,
            words: words.iter().map(|word| (*word).to_owned()).collect(),
            effect: Effect::Run,
        }
    }

    /// Creates a handle that injects or repairs a fault. Its preview is its label.
    pub fn fault(kind: HandleKind, label: String, fault: Fault) -> Handle {
        Handle { effect: Effect::Fault(fault), ..Handle::new(kind, label, "", &[]) }
    }

    /// Makes the handle run another program, or feed kubectl a manifest.
    pub fn running(self, program: Program) -> Handle {
        Handle { program, ..self }
    }

    /// Makes the handle a slider that is at the notch with this index.
    pub fn sliding(self, notches: Vec<Notch>, at: usize) -> Handle {
        Handle { effect: Effect::Slide { notches, at }, ..self }
    }

    /// Sets the label, key or container that the handle is about.
    pub fn on(self, target: &str) -> Handle {
        Handle { target: target.into(), ..self }
    }

    /// Makes the handle open a text field that starts with `value`.
    pub fn editing(self, value: &str, syntax: Syntax) -> Handle {
        Handle { effect: Effect::Edit { value: value.into(), syntax }, ..self }
    }

    /// Disables the handle if there is a reason why it can't work.
    pub fn unless(self, reason: Option<&str>) -> Handle {
        match reason {
            Some(reason) => Handle { effect: Effect::Disabled(reason.into()), ..self },
            None => self,
        }
    }

    /// Returns the command line, or a message that says why there is none.
    ///
    /// `input` is the text of the handle's field, or the value of a notch. `context_namespace` is the terminal's default
    /// namespace: the command names the object's namespace only if it's another.
    pub fn command(&self, input: &str, context_namespace: &str) -> Result<String, String> {
        let input = match &self.effect {
            Effect::Run => String::new(),
            Effect::Edit { syntax, .. } => syntax.encode(input)?,
            Effect::Slide { .. } => word(input)?.to_owned(),
            Effect::Fault(_) => return Err(self.label.clone()),
            Effect::Disabled(reason) => return Err(reason.clone()),
        };

        let fill = |word: &String| shell_word(&word.replace(Handle::INPUT, &input));
        let mut words: Vec<String> = self.words.iter().map(fill).collect();

        if !self.namespace.is_empty() && self.namespace != context_namespace {
            // kubectl reads no flags after `--`.
            let end = self.words.iter().position(|word| word == "--").unwrap_or(words.len());
            words.insert(end, format!("-n {}", shell_word(&self.namespace)));
        }

        let arguments = words.join(" ");
        Ok(match &self.program {
            Program::Kubectl => format!("kubectl {arguments}"),
            Program::KubectlReading(text) => format!("echo {} | kubectl {arguments}", fill(text)),
            Program::Curl => format!("curl {arguments}"),
        })
    }
}

impl Syntax {
    /// Converts a field's text to its form in the command.
    fn encode(self, text: &str) -> Result<String, String> {
        let trimmed = text.trim();
        match self {
            Syntax::JsonString => Ok(json_string(text)),
            Syntax::Word => word(trimmed).map(str::to_owned),
            Syntax::JsonPort => match word(trimmed)?.parse::<u32>() {
                Ok(number) => Ok(number.to_string()),
                Err(_) => Ok(json_string(trimmed)),
            },
            Syntax::Labels => {
                let pairs = label_pairs(trimmed)?;
                if pairs.is_empty() {
                    return Err(t!("handle-needs-labels").into());
                }
                let pairs: Vec<String> =
                    pairs.iter().map(|(key, value)| format!("{key}={value}")).collect();
                Ok(pairs.join(","))
            }
            Syntax::JsonLabels => {
                let member = |(key, value)| format!("{}:{}", json_string(key), json_string(value));
                let members: Vec<String> = label_pairs(trimmed)?.into_iter().map(member).collect();
                Ok(format!("{{{}}}", members.join(",")))
            }
        }
    }
}

/// Accepts one word that kubectl won't read as a flag.
fn word(text: &str) -> Result<&str, String> {
    if text.is_empty() || text.starts_with('-') || text.contains(char::is_whitespace) {
        return Err(t!("handle-needs-word").into());
    }
    Ok(text)
}

/// Splits `app=web, tier=front` into pairs. The API server validates the keys and values.
fn label_pairs(text: &str) -> Result<Vec<(&str, &str)>, String> {
    let mut pairs = Vec::new();
    for pair in text.split(',').filter(|pair| !pair.trim().is_empty()) {
        match pair.split_once('=') {
            Some((key, value)) if word(key.trim()).is_ok() => {
                pairs.push((key.trim(), value.trim()))
            }
            _ => return Err(t!("handle-needs-labels").into()),
        }
    }
    Ok(pairs)
}

/// Quotes a word for the shell, unless it has only characters that need no quotes.
pub fn shell_word(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,@+".contains(c);
    if !word.is_empty() && word.chars().all(is_plain) { word.into() } else { shell_quote(word) }
}

/// Writes text as a JSON string, for the body of a patch.
pub fn json_string(text: &str) -> String {
    let mut json = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => json.extend(['\\', c]),
            '\n' => json.push_str("\\n"),
            c if c.is_control() => json.push_str(&format!("\\u{:04x}", u32::from(c))),
            c => json.push(c),
        }
    }
    json + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    fn handle(namespace: &str, words: &[&str]) -> Handle {
        Handle::new(HandleKind::Value, String::new(), namespace, words)
    }

    /// Checks the word that a field's text becomes. `None` means that the text is rejected.
    fn check(syntax: Syntax, input: &str, want: Option<&str>) {
        let command = handle("", &[Handle::INPUT]).editing("", syntax).command(input, "default");
        assert_eq!(command.ok(), want.map(|word| format!("kubectl {word}")), "{input:?}");
    }

    #[test]
    fn the_namespace_is_named_unless_it_is_the_terminals() {
        let delete = handle("default", &["delete", "pod", "web"]);
        assert_eq!(delete.command("", "default").unwrap(), "kubectl delete pod web");
        assert_eq!(delete.command("", "shop").unwrap(), "kubectl delete pod web -n default");

        let exec = handle("shop", &["exec", "web", "--", "sh", "-c", "kill 1"]);
        assert_eq!(
            exec.command("", "default").unwrap(),
            "kubectl exec web -n shop -- sh -c 'kill 1'"
        );
    }

    #[test]
    fn typed_text_stays_one_word() {
        check(Syntax::Word, " nginx:1.28 ", Some("nginx:1.28"));
        check(Syntax::Word, "$(reboot);x", Some("'$(reboot);x'"));
        check(Syntax::JsonString, "it's \"5\"\n\\\0", Some(r#"'"it'\''s \"5\"\n\\\u0000"'"#));
    }

    #[test]
    fn text_that_would_change_the_command_is_rejected() {
        for input in ["", "two words", "--all"] {
            check(Syntax::Word, input, None);
        }
        for input in ["", "app", "app-", "--all=true", "=web"] {
            check(Syntax::Labels, input, None);
        }
    }

    #[test]
    fn ports_and_labels_are_written_as_the_api_expects() {
        check(Syntax::JsonPort, "080", Some("80"));
        check(Syntax::JsonPort, "http", Some(r#"'"http"'"#));
        check(Syntax::Labels, "app = web, tier=front,", Some("app=web,tier=front"));
        check(Syntax::JsonLabels, "logs=on", Some(r#"'{"logs":"on"}'"#));
        check(Syntax::JsonLabels, " ", Some("'{}'"));
    }

    #[test]
    fn a_disabled_handle_gives_its_reason() {
        let restart = handle("", &["exec"]).unless(Some("No shell."));
        assert_eq!(restart.command("", "default"), Err("No shell.".into()));
    }
}
