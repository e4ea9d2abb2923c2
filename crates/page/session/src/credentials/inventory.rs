//! Collects the files, Secrets and likely credentials of an export.
//!
//! A credential is a value that the run [has used as one](super::facts), or that looks like one by its
//! name or syntax.

mod search;

use api::Json;
use api::json::text_at;
use base::path::is_archive;
use base::words::is_among;
use base::{BTreeMap, BTreeSet, Str};
use cluster::download::{Downloaded, Resource};
use cluster::{Cluster, Command as Input, Entry, Invocation};
use i18n::t;
use kubectl::secrets::decoded;
use protocol::{LinkContents, Review};
use scenario::credentials::{counts_by_name, in_object, in_secret_entry, in_text, is_object};
use scenario::{Origin, Scenario, TimelineEvent, catalog};

use super::facts::Facts;
use super::typed_input::{TypedLine, has_secret_command, has_secret_kind};
use super::unnamed::{Presence, Unnamed};
use super::{NOTES_POINTER, REMOVED};
use search::{Place, Text, Writer};

/// The private key of the built-in TLS Secrets, in base64.
const DEMO_KEY: &str = "MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgD/tVgNIvhJb8dvMf\
    GdGljFrG6LXK3OGedrBJm9uMramhRANCAAR1kciyRIkZ07fn6rs02+8tUi6dTZrI\
    m5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyPSsXs";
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

/// What has been found so far.
#[derive(Default)]
pub(crate) struct Inventory {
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
    /// Everything that the export has, which is searched at the end.
    texts: Vec<Text>,
    /// The contents of the files that the recipient lacks, so that their replay can't print them.
    unprinted: Vec<String>,
    facts: Facts,
    /// The lines that do more than show something.
    writers: Vec<Writer>,
    /// Whether a script or a template could write a Secret with values that it doesn't spell out.
    has_secret_template: bool,
}

impl Inventory {
    pub fn finish(mut self) -> LinkContents {
        self.search();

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
        of_lesson.search();

        for value in of_lesson.credentials.into_values().flatten() {
            self.known.extend(decoded(&value));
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
                for item in items {
                    self.add_scenario_field(field, item);
                }
            }
            ("manifests" | "apply", Json::Str(text)) => self.add_manifests(text),
            ("solution" | "run" | "script" | "output", Json::Str(line)) => self.add_command(line),
            ("manifests" | "apply" | "expect", Json::Object(_)) => {
                self.add_object(value, None);
                self.add_searched(Place::Named(name_of(value)), &value.to_string());
            }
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
            Input::File { name, .. } if name.ends_with('/') || name == NOTES_POINTER => {}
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
                self.add_searched(Place::Named(place.clone()), text);
                self.credentials.entry(place).or_default().insert(text.trim().to_owned());
            }
            Input::Http { method, path, body, who, .. } => {
                // A patch doesn't say which kind it's for.
                for entry in kubectl::secrets::in_request(method, path, body.as_bytes()) {
                    self.add_secret(&entry.secret);
                    let values = in_secret_entry(&entry.key, &entry.value);
                    self.add_credentials(&format!("Secret {}", entry.secret), values);
                }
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
        if let Some(path) = file {
            self.add_searched(Place::File(path.to_owned()), text);
        }
        let is_prose = file.is_some_and(course::is_markdown);

        // Documents are parsed separately, so that an invalid one doesn't hide the others.
        for text in text.split("\n---") {
            let place = file.unwrap_or(t!("export-applied-text"));
            let documents = if text.contains("kind") {
                manifest::parse(text).unwrap_or_default()
            } else {
                Vec::new()
            };
            let object =
                documents.iter().map(|document| &document.value).find(|value| is_object(value));

            let is_template = object.is_none() || text.contains('$') || text.contains("{{");
            if !is_prose && ((is_template && has_secret_kind(text)) || has_secret_command(text)) {
                self.has_secret_template = true;
            }
            if file.is_none() {
                self.add_searched(Place::Named(object.map_or(place.to_owned(), name_of)), text);
            }

            let Some(object) = object else {
                self.add_credentials(place, in_text(text));
                continue;
            };
            self.add_object(object, file);
            for (_, comment) in text.lines().filter_map(|line| line.split_once('#')) {
                self.add_credentials(place, in_text(comment));
            }
        }
    }

    fn add_object(&mut self, object: &Json, file: Option<&str>) {
        if let Some(items) = object.get("items") {
            for item in items.items() {
                self.add_object(item, file);
            }
            return;
        }

        if text_at(object, &["kind"]) == "Secret" {
            self.add_secret(text_at(object, &["metadata", "name"]));
        }
        self.add_credentials(file.unwrap_or(&name_of(object)), in_object(object));
    }

    /// Adds a command line with its here-documents, and the Secrets that it tries to write.
    fn add_command(&mut self, command: &str) {
        let typed = TypedLine::read(command);

        let mut line = command.to_owned();
        for (path, text) in &typed.documents {
            line = line.replacen(text, "", 1);
            match path {
                Some(path) => self.add_file(path, text),
                None => self.add_manifests(text),
            }
        }
        for (path, text) in typed.writes {
            if counts_by_name(&path, &text) {
                self.add_credentials(&path, vec![text]);
            }
        }

        let mut values = typed.passwords;
        for entry in &typed.entries {
            self.add_secret(&entry.secret);
            values.extend(in_secret_entry(&entry.key, &entry.value));
        }
        for invocation in &typed.invocations {
            self.facts.add_parsed(invocation);
        }

        // Unlike the other commands that only show something, these can render a Secret.
        let may_write = |invocation: &Invocation| {
            !invocation.is_read_only() || is_among(&invocation.verb, "template diff")
        };
        if typed.has_unknown_values || typed.invocations.iter().any(may_write) {
            self.writers.push(Writer {
                line: command.to_owned(),
                secret_files: typed.secret_files,
                has_unknown_values: typed.has_unknown_values,
            });
        }
        self.add_searched(Place::Line(values), &line);
    }

    /// Adds a short text that has no name but its own beginning.
    pub fn add_typed(&mut self, text: &str) {
        self.add_searched(Place::Line(Vec::new()), text);
    }

    /// Adds the terminal's output.
    pub fn add_output(&mut self, output: &str) {
        self.add_searched(Place::Output, output);
    }

    /// Declares that the recipient's output has nothing of a file's contents, although the sender's had.
    pub fn exclude_from_output(&mut self, contents: &str) {
        self.unprinted.push(contents.to_owned());
    }

    pub fn add_text(&mut self, place: &str, text: &str) {
        self.add_searched(Place::Named(place.to_owned()), text);
        self.add_credentials(place, in_text(text));
    }

    fn add_searched(&mut self, place: Place, text: &str) {
        self.texts.push(Text { place, text: text.to_owned() });
    }

    /// Adds what only running the commands shows: which Secrets they write, and with which values.
    pub fn add_cluster(&mut self, cluster: &Cluster) {
        self.facts.add_records(cluster);
        self.facts.add_config_maps(cluster);
        for entry in cluster.secret_writes().entries() {
            self.add_secret(&entry.secret);
        }
    }

    /// Adds the values to look for from a cluster that may not have run the export's commands.
    pub fn add_values(&mut self, cluster: &Cluster) {
        self.facts.add_values(cluster);
    }

    /// Adds what another branch, or the present, knows about the values in the export.
    pub fn add_records(&mut self, cluster: &Cluster) {
        self.facts.add_records(cluster);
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
            if !is_public(&value, &self.known) {
                self.credentials.entry(place.to_owned()).or_default().insert(value);
            }
        }
    }
}

/// Returns whether a value, or what it encodes in base64, is no news to the recipient.
fn is_public(value: &str, known: &BTreeSet<String>) -> bool {
    let is_plain_public = |value: &str| {
        is_certificate(value)
            || is_demo_key(value)
            || value.trim().is_empty()
            || MADE_UP.contains(&value)
            || known.contains(value)
    };
    is_plain_public(value) || decoded(value).is_some_and(|plain| is_plain_public(&plain))
}

/// Returns whether a text is the built-in private key, with or without its PEM markers.
fn is_demo_key(text: &str) -> bool {
    let text = text.trim().trim_start_matches("-----BEGIN PRIVATE KEY-----");
    let body = text.trim_end_matches("-----END PRIVATE KEY-----");
    body.chars().filter(|c| !c.is_whitespace()).eq(DEMO_KEY.chars())
}

/// Returns whether a text has nothing but certificates.
fn is_certificate(text: &str) -> bool {
    let starts_one = |block: &str| block.trim_start().starts_with("-----BEGIN CERTIFICATE-----");
    let mut blocks = text.trim_end().split_inclusive("-----END CERTIFICATE-----");
    starts_one(text) && blocks.all(starts_one) && !text.contains("PRIVATE KEY")
}

/// Returns whether a text is a built-in lesson, which a run file has in full.
fn is_built_in(text: &str) -> bool {
    let Ok(lesson) = Scenario::parse(text) else { return false };

    // The first line of a student's copy selects its variant.
    let variant = text.strip_prefix("variant: ").and_then(|rest| rest.split_once('\n'));
    let text = variant.map_or(text, |(_, rest)| rest);
    catalog::text(&lesson.name).is_some_and(|built_in| built_in.trim() == text.trim())
}

fn name_of(object: &Json) -> String {
    format!("{} {}", text_at(object, &["kind"]), text_at(object, &["metadata", "name"]))
}
