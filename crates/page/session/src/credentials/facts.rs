//! Collects what the simulator knows about a run's credentials, from the clusters that ran it.
//!
//! A value only counts if the export has it, so whatever the simulator has generated or downloaded
//! drops out by itself.

use api::Kind as _;
use api::core::v1::ConfigMap;
use api::json::text_at;
use api::wire::WatchSpec;
use base::{HashSet, Str};
use cluster::{Cluster, Command as Input, Invocation};
use kubectl::secrets::{SecretEntry, decoded};
use protocol::shell_word;
use scenario::credentials::{in_object, in_secret_entry, in_text};

use super::typed_input::{parsed_words, password_operand, printed, reads_password, secret_entries};

/// A shorter value appears in any text by chance.
const VALUE_BYTES_MIN: usize = 4;
/// The shortest part of a value that is searched for by itself.
const PART_BYTES_MIN: usize = 8;

/// A value that was used as a credential.
pub(super) struct UsedValue {
    /// The object that got it, such as `Secret db`, if there is one with a name.
    pub object: Option<String>,
    pub value: String,
    /// The value and those of its parts that may have been typed separately.
    pub spellings: Vec<String>,
}

/// What is known about the commands of an export.
#[derive(Default)]
pub(super) struct Facts {
    pub values: Vec<UsedValue>,
    /// The typed texts that have run, so that `values` has everything that they put in a Secret.
    ran: HashSet<Str>,
    /// The taints, labels and flags that only look like credentials.
    parsed: HashSet<String>,
}

impl Facts {
    /// Adds the values that a cluster has recorded for its Secrets and its commands.
    pub fn add_values(&mut self, cluster: &Cluster) {
        for entry in cluster.secret_writes().entries() {
            self.add_entry(entry);
        }

        let mut previous = None;
        for record in cluster.invocations().all() {
            self.add_invocation(&record.invocation, previous);
            previous = Some(&record.invocation);
        }
    }

    /// Like [`Facts::add_values`], for a cluster that has run the export's commands.
    pub fn add_records(&mut self, cluster: &Cluster) {
        self.add_values(cluster);
        if !cluster.secret_writes().is_complete() {
            return;
        }

        for (_, _, input) in cluster.commands().filter(|(_, at, _)| *at <= cluster.now()) {
            if let Input::Terminal(text) | Input::Input { text, .. } | Input::Feed { text, .. } =
                input
            {
                self.ran.insert(text.trim().into());
            }
        }
    }

    /// Adds the values that a cluster's ConfigMaps have under names such as `password`.
    pub fn add_config_maps(&mut self, cluster: &Cluster) {
        let list = cluster.server().list(&WatchSpec::all(ConfigMap::INFO)).unwrap_or_default();
        for object in list.items.iter().map(|object| object.to_json()) {
            let name = format!("ConfigMap {}", text_at(&object, &["metadata", "name"]));
            // The lines of a file are judged by themselves, whatever its key is.
            for value in in_object(&object).into_iter().filter(|value| !value.contains('\n')) {
                self.add(Some(name.clone()), &value, vec![value.clone()]);
            }
        }
    }

    fn add_entry(&mut self, SecretEntry { secret, key, value }: &SecretEntry) {
        let value = value.trim();
        let mut spellings = in_secret_entry(key.trim_end_matches(".txt"), value);

        // A command may have put the value together, or encoded it once too often.
        let counts_whole = spellings.iter().any(|spelling| spelling == value);
        let words = value.split(|c: char| !c.is_ascii_alphanumeric());
        let words = words.filter(|word| is_random(word) && (counts_whole || has_both_cases(word)));
        spellings.extend(words.map(str::to_owned));
        if counts_whole {
            spellings.extend(in_text(value));
            spellings.extend(decoded(value));
        }

        let object = (!secret.is_empty()).then(|| format!("Secret {secret}"));
        self.add(object, value, spellings);
    }

    /// Adds the credentials in a command's expanded arguments, and those that `previous` has piped to it.
    fn add_invocation(&mut self, invocation: &Invocation, previous: Option<&Invocation>) {
        self.add_parsed(invocation);
        if invocation.is_read_only() && !invocation.is_api_client() {
            return;
        }

        // kubectl may have rejected the command before it put the Secret together.
        for entry in secret_entries(invocation) {
            self.add_entry(&entry);
        }

        let words: Vec<String> = invocation.words.iter().map(|word| shell_word(word)).collect();
        let mut values = self.in_typed(&words.join(" "));
        values.extend(password_operand(invocation));
        if reads_password(invocation) {
            values.extend(previous.into_iter().flat_map(printed));
        }
        for value in values {
            self.add(None, &value, vec![value.clone()]);
        }
    }

    fn add(&mut self, object: Option<String>, value: &str, spellings: Vec<String>) {
        // A manifest indents the lines of a value, so its longest line stands for it.
        let lines = spellings
            .iter()
            .filter_map(|spelling| spelling.lines().map(str::trim).max_by_key(|line| line.len()));
        let spellings: Vec<String> =
            lines.filter(|line| line.len() >= VALUE_BYTES_MIN).map(str::to_owned).collect();
        if !spellings.is_empty() {
            self.values.push(UsedValue { object, value: value.to_owned(), spellings });
        }
    }

    /// Notes the words of a command that the simulator has parsed as something other than a credential.
    pub fn add_parsed(&mut self, invocation: &Invocation) {
        self.parsed.extend(parsed_words(invocation));
    }

    /// Returns whether a typed text has run in one of the clusters.
    pub fn has_run(&self, text: &str) -> bool {
        self.ran.contains(text.trim())
    }

    /// Returns the likely credentials in commands or their output, without taints, labels and flags.
    pub fn in_typed(&self, text: &str) -> Vec<String> {
        let is_separator = |c: char| c.is_whitespace() || ";|&()".contains(c);

        let mut rest = String::new();
        for piece in text.split_inclusive(is_separator) {
            let word = piece.trim_end_matches(is_separator);
            if self.parsed.contains(&word.replace(['"', '\''], "")) {
                // The quotes stay, because they may belong to a longer string.
                rest.extend(word.chars().map(|c| if matches!(c, '"' | '\'') { c } else { '-' }));
                rest += &piece[word.len()..];
            } else {
                rest += piece;
            }
        }
        in_text(&rest)
    }
}

/// Returns whether a text is unlikely to be an ordinary word or number.
pub(super) fn is_random(text: &str) -> bool {
    text.len() >= PART_BYTES_MIN
        && text.contains(char::is_numeric)
        && text.contains(char::is_alphabetic)
}

fn has_both_cases(word: &str) -> bool {
    word.contains(char::is_lowercase) && word.contains(char::is_uppercase)
}
