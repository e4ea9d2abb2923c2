//! Looks through an export's texts for credentials, once all of them and all facts are known.

use base::{BTreeMap, BTreeSet, HashMap, HashSet};
use i18n::t;
use kubectl::secrets::decoded;
use scenario::credentials::{Occurrence, counts_by_name, first_in_text};

use super::{Inventory, is_certificate, is_public};
use crate::credentials::facts::is_random;
use crate::credentials::finder::{Finder, Match, ValueId};
use crate::credentials::messages::without_messages;
use crate::observe::apply_messages::without_middle;

/// The most characters that are quoted of each end of a line, to name it.
const QUOTED_CHARS_MAX: usize = 30;
/// How much of a credential identifies it in a picture, which may cut it short.
const SHOWN_CHARS_MAX: usize = 12;

/// A part of an export.
pub(super) struct Text {
    pub place: Place,
    pub text: String,
}

/// What a [`Text`] is called if it has a credential.
pub(super) enum Place {
    /// A version of the file with this path.
    File(String),
    /// An object, or another text with this name.
    Named(String),
    /// A typed line, which is named by its beginning. Has the credentials that its commands spell out.
    Line(Vec<String>),
    /// The terminal's output.
    Output,
}

/// A line that may write a Secret.
pub(super) struct Writer {
    pub line: String,
    /// See [`TypedLine`](crate::credentials::typed_input::TypedLine).
    pub secret_files: Vec<String>,
    pub has_unknown_values: bool,
}

/// The values that the run has used as credentials.
struct UsedValues {
    finder: Finder,
    spellings: HashMap<ValueId, String>,
    /// The objects that got each value.
    objects: HashMap<ValueId, BTreeSet<String>>,
}

impl Inventory {
    /// Adds the credentials of all texts.
    pub(super) fn search(&mut self) {
        for (place, value) in self.of_unrecorded_writers() {
            self.add_credentials(&place, vec![value]);
        }

        // A value should be reported once. First note those that an object or a text's own
        // credentials account for.
        let used = self.used_values();
        let mut findings = Vec::new();
        let mut named: HashSet<ValueId> = used.objects.keys().copied().collect();
        for Text { place, text } in std::mem::take(&mut self.texts) {
            let mut values = self.spelled_in(&place, &text);
            values.retain(|value| !is_public(value, &self.known));

            // A certificate shares its public key with the private key.
            let mut matches =
                if is_certificate(&text) { Vec::new() } else { used.finder.find(&text) };
            if matches!(place, Place::Output) {
                values.retain(|value| !self.is_unprinted(value));
                matches.retain(|found| !self.is_unprinted(&used.spellings[&found.id]));
            }
            if !values.is_empty() {
                named.extend(matches.iter().map(|found| found.id));
            }
            findings.push((place, text, values, matches));
        }

        // Any other value is reported with the first text that has it.
        let mut found = BTreeSet::new();
        for (place, text, mut values, matches) in findings {
            for id in matches.iter().map(|found| found.id).collect::<BTreeSet<ValueId>>() {
                found.insert(id);
                let spelling = &used.spellings[&id];

                // A file can be taken out of a link, so it's worth naming in any case.
                let is_file = matches!(place, Place::File(_));
                let lacks_name = named.insert(id);
                if lacks_name || (is_file && (is_random(spelling) || text.trim() == spelling)) {
                    values.push(spelling.clone());
                }
            }

            if !values.is_empty() {
                let name = match place {
                    Place::File(name) | Place::Named(name) => name,
                    Place::Line(_) => name_of_line(&text, &values, &matches),
                    Place::Output => t!("export-terminal-output").to_owned(),
                };
                self.add_credentials(&name, values);
            }
        }

        // An object is named only if the export has one of its values.
        for id in found {
            for object in used.objects.get(&id).into_iter().flatten() {
                self.add_credentials(object, vec![used.spellings[&id].clone()]);
            }
        }
    }

    /// Returns whether a value, plain or in base64, comes from a file that the recipient lacks.
    fn is_unprinted(&self, value: &str) -> bool {
        let is_in_file =
            |value: &str| self.unprinted.iter().any(|text| text.contains(value.trim()));
        is_in_file(value) || decoded(value).is_some_and(|plain| is_in_file(&plain))
    }

    /// Returns the credentials of a line or of output that their names and syntax give away.
    fn spelled_in(&self, place: &Place, text: &str) -> Vec<String> {
        match place {
            Place::File(_) | Place::Named(_) => Vec::new(),
            Place::Line(values) => [values.clone(), self.facts.in_typed(text)].concat(),
            Place::Output => {
                // `kubectl describe` prints these in place of a value.
                let mut values = self.facts.in_typed(&without_messages(text));
                values.retain(|value| !value.starts_with('<') && !value.ends_with(" bytes"));
                values
            }
        }
    }

    fn used_values(&self) -> UsedValues {
        let mut used = UsedValues {
            finder: Finder::new(),
            spellings: HashMap::default(),
            objects: HashMap::default(),
        };
        for value in self.facts.values.iter().filter(|used| !is_public(&used.value, &self.known)) {
            for spelling in value.spellings.iter().filter(|text| !is_public(text, &self.known)) {
                let id = used.finder.add(spelling);
                used.spellings.entry(id).or_insert_with(|| spelling.clone());
                if let Some(object) = &value.object {
                    used.objects.entry(id).or_default().insert(object.clone());
                }
            }
        }
        used
    }

    /// Returns the places and values that count for the lines that no cluster has a record of. Those
    /// are the files that a line makes a Secret from, and the line itself if values may come from elsewhere.
    fn of_unrecorded_writers(&self) -> Vec<(String, String)> {
        let mut writers: Vec<&Writer> = self.writers.iter().collect();
        writers.retain(|writer| {
            !self.facts.has_run(&writer.line) && !self.known.contains(&writer.line)
        });

        // The working directory is unknown, so any file or directory with the name counts.
        let mut files = BTreeMap::<&str, Vec<(&String, &String)>>::new();
        for (path, text) in &self.files {
            for name in path.rsplit('/').take(2) {
                files.entry(name).or_default().push((path, text));
            }
        }

        let mut credentials = Vec::new();
        let mut names = BTreeSet::new();
        for Writer { line, secret_files, has_unknown_values } in writers {
            let lacks_file = secret_files.iter().any(|name| !files.contains_key(name.as_str()));
            if *has_unknown_values || lacks_file || self.has_secret_template {
                credentials.push((t!("export-unknown-secret-values").to_owned(), line.clone()));
            }
            names.extend(secret_files.iter().map(String::as_str));
        }
        for (path, text) in names.iter().filter_map(|name| files.get(*name)).flatten() {
            credentials.push((path.to_string(), text.trim().to_owned()));
        }
        credentials
    }

    /// Keeps only the credentials that a text shows.
    pub fn shown_in(mut self, text: &str) -> Inventory {
        // The text can also show a value that a command has computed, which no input has.
        let used = self.used_values();
        let computed: BTreeSet<ValueId> =
            used.finder.find(text).iter().map(|found| found.id).collect();
        self.search();

        let mut finder = Finder::new();
        let mut places = Vec::new();
        for (place, values) in std::mem::take(&mut self.credentials) {
            let values = values.iter().filter(|value| value.contains(char::is_alphanumeric));
            let ids: Vec<ValueId> = values.map(|value| finder.add(shown_part(value))).collect();
            places.push((place, ids));
        }

        let shown: HashSet<ValueId> = finder.find(text).iter().map(|found| found.id).collect();
        places.retain(|(_, ids)| ids.iter().any(|id| shown.contains(id)));
        let objects = computed.iter().filter(|id| is_random(&used.spellings[*id]));
        let objects = objects.filter_map(|id| used.objects.get(id)).flatten().cloned();
        let places = places.into_iter().map(|(place, _)| place).chain(objects);

        self.facts.values.clear();
        Inventory {
            credentials: places.map(|place| (place, BTreeSet::new())).collect(),
            facts: self.facts,
            ..Inventory::default()
        }
    }

    /// Describes where the latest version of a file has its first credential, if the text shows that.
    /// Otherwise, says whether the file's name makes it count.
    pub(super) fn position_in(&self, path: &str) -> Option<String> {
        let text = self.files.get(path)?;
        let values = self.credentials.get(path)?;
        match first_in_text(text, &|value| values.contains(value)) {
            Some(Occurrence { line, name: Some(name) }) => {
                Some(t!("export-line-and-name", line, name))
            }
            Some(Occurrence { line, name: None }) => Some(t!("export-line", line)),
            None if counts_by_name(path, text) => Some(t!("export-because-of-name").into()),
            None => {
                let mut finder = Finder::new();
                for value in values {
                    finder.add(value);
                }
                let start = finder.find(text).iter().map(|found| found.start).min()?;
                Some(t!("export-line", line = text[..start].matches('\n').count() + 1))
            }
        }
    }
}

/// Names a line by what comes before its first credential. Its start has the command, and its end the flag.
fn name_of_line(line: &str, values: &[String], matches: &[Match]) -> String {
    let mut finder = Finder::new();
    let ids: Vec<ValueId> = values.iter().map(|value| finder.add(value)).collect();
    let own_matches = finder.find(line);
    let mut first = matches.iter().chain(&own_matches).map(|found| found.start).min().unwrap_or(0);

    // A value that is spelled differently in the line could be anywhere after the program.
    let located: HashSet<ValueId> = own_matches.iter().map(|found| found.id).collect();
    if ids.iter().any(|id| !located.contains(id)) {
        first = first.min(line.find([' ', '=']).map_or(0, |at| at + 1));
    }

    match line[..first].rsplit('\n').next().unwrap_or_default() {
        "" => t!("export-applied-text").to_owned(),
        before => format!("{}…", without_middle(before, QUOTED_CHARS_MAX)),
    }
}

fn shown_part(value: &str) -> &str {
    value.char_indices().nth(SHOWN_CHARS_MAX).map_or(value, |(end, _)| &value[..end])
}
