//! Collects the files, Secrets and likely credentials of an export.

use api::Json;
use api::json::text_at;
use api::wire::WatchSpec;
use base::path::{base_name, is_archive};
use base::{BTreeMap, BTreeSet, Str};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::download::{Downloaded, Resource};
use cluster::{Cluster, Command as Input, Entry, Invocation};
use i18n::t;
use protocol::{LinkContents, Review};
use scenario::credentials::{
    Occurrence, first_in_text, in_object, in_secret_entry, in_text, is_credential_file,
};
use scenario::{Origin, Scenario, TimelineEvent, catalog};

use super::typed_input::{Write, piped_passwords, writes};
use super::unnamed::{Presence, Unnamed};
use super::{REMOVED, notes};

/// Types of the Secrets that Helm and the cluster create for themselves.
const GENERATED_TYPES: [&str; 2] = ["helm.sh/release.v1", "kubernetes.io/service-account-token"];
/// The passwords of the built-in examples, scenes and templates.
const MADE_UP: [&str; 7] = [
    "change-me",
    "double-espresso",
    "example",
    "n3w-pass",
    "not-a-real-one",
    "s3cret",
    "the model looks at the certificate alone",
];
/// The most characters that are quoted of a line, to name it.
const QUOTE_CHARS_MAX: usize = 60;
/// How much of a credential identifies it in a picture, which may cut it short.
const SHOWN_CHARS_MAX: usize = 12;
/// A shorter credential is likely to be part of an unrelated word.
const DISTINCT_BYTES_MIN: usize = 6;

/// What has been found so far.
#[derive(Default)]
pub(super) struct Inventory {
    /// The likely credentials, by the name of the place that holds them.
    credentials: BTreeMap<String, BTreeSet<String>>,
    /// The latest contents of each file. Empty if the export has only an address, or a text that was made from the file.
    files: BTreeMap<String, String>,
    /// The files that have a placeholder in the log.
    listed: BTreeSet<String>,
    unnamed: Unnamed,
    secrets: BTreeSet<String>,
    input_count: usize,
    /// The credentials that the recipient has anyway, both as written and decoded.
    known: BTreeSet<String>,
    /// The user's files and typed lines.
    written: String,
}

impl Inventory {
    pub fn finish(mut self) -> LinkContents {
        let listed_count = self.listed.iter().filter(|path| !self.has_file(path)).count();
        let positions = self
            .credentials
            .keys()
            .filter_map(|path| Some((path.clone(), self.position_in(path)?)));
        let positions = positions.collect();

        // The user's own credentials are most likely in a file that didn't come with a chart.
        let mut credentials: Vec<String> = self.credentials.keys().cloned().collect();
        base::sort::by_key(&mut credentials, |place| {
            let is_file = self.has_file(place);
            let is_of_chart =
                is_file && (place.contains("/templates/") || place.contains("/charts/"));
            (is_of_chart, !is_file)
        });

        self.files.retain(|path, _| !self.credentials.contains_key(path));
        LinkContents {
            credentials,
            positions,
            files: self.files.into_keys().collect(),
            listed_count,
            input_count: self.input_count,
            secrets: self.secrets.into_iter().collect(),
        }
    }

    /// Describes where the latest version of a file has its first credential, if the text shows that.
    /// Otherwise, says whether the file's name makes it count.
    fn position_in(&self, path: &str) -> Option<String> {
        let (text, values) = (self.files.get(path)?, self.credentials.get(path)?);
        match first_in_text(text, &|value| values.contains(value)) {
            Some(Occurrence { line, name: Some(name) }) => {
                Some(t!("export-line-and-name", line, name))
            }
            Some(Occurrence { line, name: None }) => Some(t!("export-line", line)),
            None => counts_by_name(path, text).then(|| t!("export-because-of-name").into()),
        }
    }

    /// Keeps only the credentials that a text shows.
    pub fn shown_in(mut self, text: &str) -> Inventory {
        self.credentials.retain(|_, values| values.iter().any(|value| shows(text, value)));
        Inventory { credentials: self.credentials, ..Inventory::default() }
    }

    fn has_file(&self, path: &str) -> bool {
        self.files.contains_key(path)
    }

    /// Adds those of the user's files that the export has without their names, and lists the others
    /// in `review`.
    pub fn add_own_files(&mut self, files: &[(Str, Str)], review: &mut Review) {
        let found = self.unnamed.search(files);
        let mut left_out = Vec::new();
        for (path, text) in files {
            match found.files.get(path.as_str()) {
                _ if self.has_file(path) => {}
                Some(Presence::Whole) => self.add_file(path, text),
                Some(Presence::Derived) => self.add_name(path),
                None => left_out.push(path.to_string()),
            }
        }

        review.left_out = left_out;
        review.has_untraced_text = found.has_untraced_text;
    }

    fn add_name(&mut self, name: &str) {
        self.files.insert(name.to_owned(), String::new());
    }

    /// Declares that the recipient has a lesson, so that its passwords are no news from here on.
    pub fn add_known(&mut self, lesson: &str) {
        let mut of_lesson = Inventory::default();
        of_lesson.add_variant(lesson);

        for value in of_lesson.credentials.into_values().flatten() {
            self.known.extend(decode_base64(&value));
            self.known.insert(value);
        }
    }

    pub fn add_origin(&mut self, origin: &Origin) {
        self.unnamed.add_origin(&origin.file());
        match origin {
            Origin::Bare { manifests, .. } => self.add_manifests(manifests),
            Origin::File(text) if !is_built_in(text) => self.add_scenario(text),
            Origin::File(_) | Origin::Lesson(_) => self.add_known(&origin.file()),
        }
    }

    /// Adds a scenario, a lesson or a draft of one. An invalid lesson can be exported too.
    pub fn add_scenario(&mut self, text: &str) {
        if let Ok(documents) = manifest::parse(text) {
            for document in documents {
                self.add_scenario_field("", &document.value);
            }
            return;
        }

        // A lesson with variants may be YAML only once they are filled in.
        self.add_variant(text);
    }

    /// Adds a scenario or a lesson as it runs, with the values of its variant.
    fn add_variant(&mut self, text: &str) {
        let Ok(scenario) = Scenario::parse(text) else { return self.add_manifests(text) };
        self.add_manifests(&scenario.manifests);
        for (name, text) in &scenario.files {
            self.add_file(name, text);
        }
        let solutions = scenario.steps.iter().flat_map(|step| &step.solution);
        for event in scenario.timeline.iter().map(|event| &event.what).chain(solutions) {
            match event {
                TimelineEvent::Apply(text) => self.add_manifests(text),
                TimelineEvent::Run(line) => self.add_command(line),
                TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => {}
            }
        }
    }

    /// Adds what a recording can put in a lesson. Its prose is written for the recipient.
    fn add_scenario_field(&mut self, field: &str, value: &Json) {
        match (field, value) {
            (_, Json::Array(items)) => {
                items.iter().for_each(|item| self.add_scenario_field(field, item))
            }
            ("manifests" | "apply", Json::Str(text)) => self.add_manifests(text),
            ("solution" | "run" | "script" | "output", Json::Str(line)) => self.add_command(line),
            ("manifests" | "apply" | "expect", Json::Object(_)) => self.add_object(value, None),
            ("files", Json::Object(_)) => {
                for (name, text) in value.fields() {
                    self.add_file(name, text.as_str().unwrap_or_default());
                }
            }
            _ => {
                for (field, value) in value.fields() {
                    self.add_scenario_field(field, value);
                }
            }
        }
    }

    /// Adds a log, which also has what was rejected, overwritten or deleted since.
    pub fn add_log(&mut self, log: &[Entry]) {
        for entry in log {
            self.add_input(&entry.command);
        }
    }

    pub fn add_input(&mut self, input: &Input) {
        self.unnamed.add_input(input);

        // There is no catch-all, so that a new kind of input can't go unreviewed.
        match input {
            Input::File { name, .. } if name.ends_with('/') || name == notes::POINTER => {}
            Input::File { name, .. } if input.is_name_only() => {
                self.listed.insert(name.to_string());
            }
            Input::File { name, text } => self.add_file(name, text),
            Input::Download { resource, result } => {
                // Anyone can download the contents, unless the address has a token.
                let url = Resource::parse(resource).url().to_string();
                self.add_typed(&url);
                if matches!(result, Downloaded::Bytes(_)) && in_text(&url).is_empty() {
                    self.add_name(&url);
                }
            }
            Input::Terminal(line) => self.add_command(line),
            Input::Apply(text) => self.add_manifests(text),
            Input::Input { text, .. } if text == cluster::EDITOR_CLOSED => {}
            Input::Input { text, .. } | Input::Feed { text, .. } => {
                self.input_count +=
                    text.lines().filter(|line| line.contains(char::is_alphanumeric)).count();
                // `kubectl edit` gets its manifest this way.
                if text.contains("apiVersion") {
                    self.add_manifests(text);
                } else {
                    self.add_command(text);
                }
            }
            Input::HiddenInput { text, .. } if text.trim().is_empty() => {}
            // The user can't see what was typed, so it counts even if it's a well-known password.
            Input::HiddenInput { text, .. } => {
                let place = t!("export-hidden-input").to_owned();
                self.credentials.entry(place).or_default().insert(text.trim().to_owned());
            }
            Input::Http { body, who, .. } => {
                self.add_manifests(body);
                self.add_typed(who);
            }
            Input::Request { url: text, .. } | Input::Open { who: text, .. } => {
                self.add_typed(text)
            }
            Input::Interrupt(_) | Input::Fault(_) | Input::Close(_) | Input::Panic(_) => {}
        }
    }

    pub fn add_file(&mut self, path: &str, text: &str) {
        if text == REMOVED {
            return;
        }
        self.files.insert(path.to_owned(), text.to_owned());
        self.add_contents(path, text, path);

        if is_archive(path) {
            let members = helm::archive::unpack_as_folder(&base::bytes::bytes(text));
            for (name, text) in members.unwrap_or_default().iter() {
                self.add_contents(name, text, path);
            }
        }
    }

    fn add_contents(&mut self, name: &str, text: &str, place: &str) {
        self.add_documents(text, Some(place));

        if counts_by_name(name, text) {
            self.add_credentials(place, vec![text.trim().to_owned()]);
        }
    }

    fn add_manifests(&mut self, text: &str) {
        self.add_documents(text, None);
    }

    /// Adds a text that may be manifests. Without a `file`, its objects name the credentials.
    fn add_documents(&mut self, text: &str, file: Option<&str>) {
        self.written.push_str(text);

        // Documents are parsed separately, so that an invalid one doesn't hide the others.
        for text in text.split("\n---") {
            let place = file.unwrap_or(t!("export-applied-text"));
            let documents = if text.contains("kind") {
                manifest::parse(text).unwrap_or_default()
            } else {
                Vec::new()
            };
            let Some(document) = documents.iter().find(|document| is_object(&document.value))
            else {
                self.add_text(place, text);
                continue;
            };

            self.add_object(&document.value, file);
            for (_, comment) in text.lines().filter_map(|line| line.split_once('#')) {
                self.add_text(place, comment);
            }
        }
    }

    fn add_object(&mut self, object: &Json, file: Option<&str>) {
        if let Some(items) = object.get("items") {
            return items.items().iter().for_each(|item| self.add_object(item, file));
        }

        if text_at(object, &["kind"]) == "Secret" {
            self.add_secret(text_at(object, &["metadata", "name"]));
        }
        self.add_credentials(file.unwrap_or(&name_of(object)), in_object(object));
    }

    /// Adds a command with its here-document, and the Secret that it tries to create.
    fn add_command(&mut self, command: &str) {
        let stdin = authoring::stdin(command).unwrap_or_default();
        match authoring::written_file(command) {
            Some(path) => self.add_file(path, stdin),
            None => self.add_manifests(stdin),
        }

        for Write { path, text } in writes(command) {
            if counts_by_name(&path, &text) {
                self.add_credentials(&path, vec![text]);
            }
        }

        let line = command.replacen(stdin, "", 1);
        let mut values = in_text(&line);
        values.extend(piped_passwords(command));
        for invocation in Invocation::all_in(command) {
            if invocation.kubectl_verb() != "create" || invocation.operand(0) != "secret" {
                continue;
            }

            self.add_secret(invocation.operand(2));
            for (flag, argument) in &invocation.flags {
                let (key, value) = argument.split_once('=').unwrap_or(("", argument));
                match flag.as_str() {
                    "from-literal" => values.extend(in_secret_entry(key, value)),
                    "from-file" | "from-env-file" => self.add_secret_files(value),
                    _ => {}
                }
            }
        }
        self.add_line(&line, values);
    }

    /// Counts the file or directory that a Secret is made from as a credential. The command's working
    /// directory is unknown, so any with that name counts.
    fn add_secret_files(&mut self, source: &str) {
        let name = base_name(source.trim_end_matches('/'));
        let named =
            self.files.iter().filter(|(path, _)| path.rsplit('/').take(2).any(|part| part == name));
        let named: Vec<_> =
            named.map(|(path, text)| (path.clone(), text.trim().to_owned())).collect();
        for (path, text) in named {
            self.add_credentials(&path, vec![text]);
        }
    }

    /// Adds a short text that has no name but its own beginning.
    pub fn add_typed(&mut self, text: &str) {
        self.add_line(text, in_text(text));
    }

    /// Adds a line's credentials, and names it by what comes before the first.
    fn add_line(&mut self, line: &str, values: Vec<String>) {
        self.written.push_str(line);

        // A literal with quotes or escapes inside is spelled differently in the line.
        let starts = values.iter().map(|value| line.find(value).or(line.find('=')).unwrap_or(0));
        let Some(first) = starts.min() else { return };
        let before = line[..first].rsplit('\n').next().unwrap_or_default();
        self.add_credentials(&format!("{}…", without_middle(before)), values);
    }

    /// Adds the terminal's output, without what `kubectl describe` prints in place of a value.
    pub fn add_output(&mut self, output: &str) {
        let mut values = in_text(output);
        values.retain(|value| !value.starts_with('<') && !value.ends_with(" bytes"));
        self.add_credentials(t!("export-terminal-output"), values);
    }

    pub fn add_text(&mut self, place: &str, text: &str) {
        self.add_credentials(place, in_text(text));
    }

    /// Adds what only running the commands shows: the Secrets of a chart, or that a file with an
    /// ordinary name has become a password. Call it after the log has been added.
    pub fn add_cluster(&mut self, cluster: &Cluster) {
        for kind in
            api::KINDS.iter().copied().filter(|info| matches!(info.kind, "Secret" | "ConfigMap"))
        {
            let objects = cluster.server().list(&WatchSpec::all(kind)).map(|list| list.items);
            for object in objects.unwrap_or_default().iter().map(|object| object.to_json()) {
                if GENERATED_TYPES.contains(&text_at(&object, &["type"])) {
                    continue;
                }
                if kind.kind == "Secret" {
                    self.add_secret(text_at(&object, &["metadata", "name"]));
                }

                // A key or password that the simulator has generated protects nothing.
                let mut values = in_object(&object);
                values.retain(|value| self.written.contains(value));
                self.add_credentials(&name_of(&object), values);
            }
        }

        // Rewinding shows deleted Secrets too.
        for write in cluster.server().writes() {
            if write.kind.kind == "Secret"
                && write.verb == "delete"
                && !write.key.name.starts_with("sh.helm.")
            {
                self.add_secret(&write.key.name);
            }
        }
    }

    /// Adds a name, unless it's a flag or has a variable or template action in it.
    fn add_secret(&mut self, name: &str) {
        let is_literal = name.chars().all(|c| c.is_alphanumeric() || "-._".contains(c));
        if is_literal && name.starts_with(char::is_alphanumeric) {
            self.secrets.insert(name.to_owned());
        }
    }

    fn add_credentials(&mut self, place: &str, values: Vec<String>) {
        for value in values {
            let decoded = decode_base64(&value);
            if !self.is_public(&value) && !decoded.is_some_and(|plain| self.is_public(&plain)) {
                self.credentials.entry(place.to_owned()).or_default().insert(value);
            }
        }
    }

    fn is_public(&self, value: &str) -> bool {
        if value.starts_with("-----BEGIN CERTIFICATE-----") && !value.contains("PRIVATE KEY") {
            return true;
        }

        value.trim().is_empty() || MADE_UP.contains(&value) || self.known.contains(value)
    }
}

/// Returns whether a file's name makes all of its text a likely credential.
fn counts_by_name(path: &str, text: &str) -> bool {
    // Of a manifest such as `secret.yaml`, the values say more than the name.
    is_credential_file(path) && !text.contains("kind: Secret")
}

/// Returns whether a text has a credential, other than by chance.
fn shows(text: &str, value: &str) -> bool {
    if value.len() >= DISTINCT_BYTES_MIN {
        return text.contains(start_of(value, SHOWN_CHARS_MAX));
    }

    let is_whole_word = |start: usize| {
        !text[..start].ends_with(char::is_alphanumeric)
            && !text[start + value.len()..].starts_with(char::is_alphanumeric)
    };
    value.contains(char::is_alphanumeric)
        && text.match_indices(value).any(|(start, _)| is_whole_word(start))
}

fn decode_base64(value: &str) -> Option<String> {
    String::from_utf8(STANDARD.decode(value).ok()?).ok()
}

/// Returns whether a text is a built-in lesson, which a run file has in full.
fn is_built_in(text: &str) -> bool {
    let built_in = Scenario::parse(text).ok().and_then(|lesson| catalog::text(&lesson.name));
    let variant = text.strip_prefix("variant: ").and_then(|rest| rest.split_once('\n'));
    built_in
        .is_some_and(|built_in| built_in.trim() == variant.map_or(text, |(_, rest)| rest).trim())
}

fn is_object(value: &Json) -> bool {
    value.get("kind").is_some()
        && ["metadata", "items"].iter().any(|field| value.get(field).is_some())
}

fn name_of(object: &Json) -> String {
    format!("{} {}", text_at(object, &["kind"]), text_at(object, &["metadata", "name"]))
}

/// Shortens what precedes a credential. Its start names the command, and its end the flag.
fn without_middle(text: &str) -> String {
    let count = text.chars().count();
    if count <= QUOTE_CHARS_MAX {
        return text.to_owned();
    }

    let end: String = text.chars().skip(count - QUOTE_CHARS_MAX / 2).collect();
    format!("{}…{end}", start_of(text, QUOTE_CHARS_MAX / 2))
}

fn start_of(text: &str, chars_max: usize) -> &str {
    text.char_indices().nth(chars_max).map_or(text, |(end, _)| &text[..end])
}
