//! Reads what a command line spells out: its files, its passwords and the Secrets that it writes.
//!
//! An export has its lines whether or not they ran, and a stored run has no cluster that could say
//! what they did.

use base::path::base_name;
use base::words::is_among;
use cluster::Invocation;
use cluster::invocation::kind_named;
use cluster::invocation::outline::{self, SourceCommand};
use kubectl::secrets::{SecretEntry, in_body};
use scenario::credentials::in_text;

/// The flags of kubectl and Helm that take any data, besides those for a token or a password.
const DATA_FLAGS: &str = "annotation annotations auth-provider-arg env exec-arg exec-env \
    from-literal overrides patch raw set set-json set-literal set-string";
/// How deeply scripts such as that of `sh -c` are read inside one another.
const DEPTH_MAX: usize = 4;

/// What a command line says by itself.
#[derive(Default)]
pub(super) struct TypedLine {
    /// Its commands, with those of substitutions and of `sh -c`.
    pub invocations: Vec<Invocation>,
    /// Its here-documents, each with the file that it's written to.
    pub documents: Vec<(Option<String>, String)>,
    /// The files that it writes with `echo` and the like, each with a text.
    pub writes: Vec<(String, String)>,
    /// What it gives to programs as a password, other than in a flag.
    pub passwords: Vec<String>,
    /// What it puts in Secrets literally.
    pub entries: Vec<SecretEntry>,
    /// The names of the files and directories that it makes Secrets from.
    pub secret_files: Vec<String>,
    /// Whether it may put other values in a Secret, which only running it shows.
    pub has_unknown_values: bool,
}

impl TypedLine {
    pub fn read(line: &str) -> TypedLine {
        let mut typed = TypedLine::default();
        typed.add_script(line, 0);
        typed
    }

    fn add_script(&mut self, script: &str, depth: usize) {
        let commands = outline::all_commands(script);
        let invocations: Vec<Invocation> = commands.iter().map(Invocation::of).collect();
        let pairs: Vec<_> = commands.iter().zip(&invocations).collect();

        for pipeline in pairs.chunk_by(|_, (next, _)| next.reads_pipe) {
            self.add_pipeline(pipeline);
        }
        for (previous, next) in pairs.iter().zip(invocations.iter().skip(1)) {
            // The previous command may also pass the password in a file or a variable.
            if reads_password(next) {
                self.passwords.extend(spelled_out(previous));
            }
        }

        for (command, invocation) in pairs {
            self.passwords.extend(password_operand(invocation));
            self.add_secret(invocation);

            // As in an alias, or in a manifest that is printed or typed line by line.
            let words: Vec<&str> = command.words.iter().map(|word| word.text.as_str()).collect();
            self.has_unknown_values |= has_secret_kind(&words.join(" "))
                || words.iter().any(|word| has_secret_command(word));

            for pair in command.words.windows(2) {
                if pair[0].text == "-c" && depth < DEPTH_MAX {
                    self.add_script(&pair[1].text, depth + 1);
                }
            }
        }
        self.invocations.extend(invocations);
    }

    fn add_pipeline(&mut self, pipeline: &[Command<'_>]) {
        let texts: Vec<String> = pipeline.iter().flat_map(spelled_out).collect();
        let paths: Vec<String> = pipeline.iter().flat_map(output_files).collect();

        // What another program makes of its input isn't that file.
        let is_copied =
            pipeline.iter().all(|(_, invocation)| is_among(&invocation.program, "cat tee"));
        let path = if is_copied { paths.first() } else { None };
        for (command, _) in pipeline {
            for document in &command.here_documents {
                self.documents.push((path.cloned(), document.clone()));
            }
        }

        for path in paths {
            self.writes.extend(texts.iter().map(|text| (path.clone(), text.clone())));
        }
        if pipeline.iter().any(|(_, invocation)| reads_password(invocation)) {
            self.passwords.extend(texts);
        }
    }

    /// Adds what a command puts in a Secret, if it writes one.
    fn add_secret(&mut self, invocation: &Invocation) {
        let is_kind = |word: &str| kind_named(word).is_some_and(|kind| kind.kind == "Secret");
        let is_secret = is_kind(invocation.operand(0));
        let has_expansion = invocation.words.iter().any(|word| word.contains('$'));

        self.has_unknown_values |= match (invocation.kubectl_verb(), invocation.flag("patch")) {
            ("create", _) if is_secret => {
                self.add_generated_secret(invocation);
                has_expansion
            }
            ("patch", Some(patch)) if is_secret => {
                self.entries.extend(in_body(invocation.operand(1), patch));
                has_expansion
            }
            ("patch" | "edit", _) if is_secret => true,
            _ if invocation.is_read_only() => false,
            // An alias, a function or a variable may stand for kubectl and its verb.
            ("", _) if invocation.operands.iter().any(|word| word == "secret") => true,
            _ => {
                let is_path =
                    |word: &String| word.contains("/api/v1/") && word.contains("/secrets");
                invocation.words.iter().any(is_path)
                    || has_secret_command(&invocation.container_command.join(" "))
            }
        };
    }

    /// Adds the arguments of `kubectl create secret`.
    fn add_generated_secret(&mut self, invocation: &Invocation) {
        let name = invocation.operand(2);
        self.entries.push(SecretEntry::new(name, "", ""));

        for (flag, argument) in &invocation.flags {
            let (key, value) = argument.split_once('=').unwrap_or(("", argument));
            match flag.as_str() {
                "from-literal" => self.entries.push(SecretEntry::new(name, key, value)),
                "from-file" | "from-env-file" | "key" => {
                    self.secret_files.push(base_name(value.trim_end_matches('/')).to_owned());
                }
                _ => {}
            }
        }

        // A literal whose flag is missing or misspelled is rejected, but stays in the log.
        let mut literals: Vec<&str> = invocation.operands.iter().map(String::as_str).collect();
        if invocation.has_unknown_flag {
            let flags =
                invocation.words.iter().filter_map(|word| word.strip_prefix("--")?.split_once('='));
            literals.extend(flags.map(|(_, value)| value));
        }
        for literal in literals {
            if let Some((key, value)) = literal.split_once('=') {
                self.entries.push(SecretEntry::new(name, key, value));
            }
        }
    }
}

/// A command, as it was written and as it's parsed.
type Command<'a> = (&'a SourceCommand, &'a Invocation);

/// Returns what a command's arguments put in a Secret, also if it's to run in a container.
pub(super) fn secret_entries(invocation: &Invocation) -> Vec<SecretEntry> {
    let mut typed = TypedLine::default();
    typed.add_secret(invocation);
    typed.add_secret(&Invocation::parse(&invocation.container_command));
    typed.entries
}

/// Returns whether a text, which needn't be valid YAML or JSON, has `kind: Secret`.
pub(super) fn has_secret_kind(text: &str) -> bool {
    text.split("kind").skip(1).any(|rest| {
        let value = rest.trim_start_matches(['"', '\'', '\\', ':', ' ']);
        value.strip_prefix("Secret").is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    })
}

/// Returns whether a script or a kustomization has an instruction that writes a Secret.
pub(super) fn has_secret_command(text: &str) -> bool {
    ["create secret", "patch secret", "secretGenerator"].iter().any(|words| text.contains(words))
}

/// Returns the words that look like they assign a credential, but that kubectl or Helm has parsed as a
/// taint, a label or a flag with another meaning. A flag stands for a value in the next word.
pub(super) fn parsed_words(invocation: &Invocation) -> Vec<String> {
    if !invocation.is_api_client() {
        return Vec::new();
    }

    let mut words = Vec::new();
    if is_among(invocation.kubectl_verb(), "taint label") {
        words.extend(invocation.operands.iter().filter(|word| word.contains('=')).cloned());
    }
    for (name, value) in &invocation.flags {
        let takes_data =
            is_among(name, DATA_FLAGS) || name.ends_with("token") || name.ends_with("password");
        // A URL can have a password.
        if takes_data || value.contains("://") {
            continue;
        }

        let assignment = format!("--{name}={value}");
        if !in_text(value).is_empty() {
            let with_value = invocation.words.iter().filter(|word| word.ends_with(value.as_str()));
            words.extend(with_value.cloned());
        } else if !in_text(&assignment).is_empty() {
            words.extend([assignment, format!("--{name}")]);
        }
    }
    words
}

/// Returns whether a command reads a password from its standard input.
pub(super) fn reads_password(invocation: &Invocation) -> bool {
    invocation.has("password-stdin") || (is_openssl_passwd(invocation) && invocation.has("stdin"))
}

/// Returns the password that a command hashes. A Secret gets only the hash.
pub(super) fn password_operand(invocation: &Invocation) -> Option<String> {
    let has_password = if invocation.program == "htpasswd" {
        invocation.flags.iter().any(|(flags, _)| flags.contains('b'))
    } else {
        is_openssl_passwd(invocation) && !invocation.has("stdin")
    };
    match &invocation.operands[..] {
        [_, .., last] if has_password && !last.starts_with('$') => Some(last.clone()),
        _ => None,
    }
}

fn is_openssl_passwd(invocation: &Invocation) -> bool {
    invocation.program == "openssl" && invocation.operand(0) == "passwd"
}

/// Returns the values that a command prints, if it's `echo` or `printf`.
pub(super) fn printed(invocation: &Invocation) -> Vec<String> {
    match (invocation.program.as_str(), &invocation.operands[..]) {
        // With further operands, the first is only a format.
        ("printf", [_, values @ ..]) if !values.is_empty() => values.to_vec(),
        ("echo" | "printf", values) => values.to_vec(),
        _ => Vec::new(),
    }
}

/// Returns a command's here-documents and here-strings, and what it prints.
fn spelled_out((command, invocation): &Command<'_>) -> Vec<String> {
    let inputs = command.redirects.iter().filter(|(operator, _)| operator.starts_with("<<"));
    inputs.map(|(_, word)| word.text.trim().to_owned()).chain(printed(invocation)).collect()
}

fn output_files((command, invocation): &Command<'_>) -> Vec<String> {
    let is_output = |operator: &str| operator.contains('>') && !operator.ends_with('&');
    let outputs = command.redirects.iter().filter(|(operator, _)| is_output(operator));
    let mut paths: Vec<&str> = outputs.map(|(_, word)| word.text.as_str()).collect();

    if invocation.program == "tee" {
        paths.extend(invocation.operands.iter().map(String::as_str));
    }
    paths.retain(|path| !path.starts_with("/dev/"));
    paths.iter().map(|path| path.trim_start_matches("~/").to_owned()).collect()
}
