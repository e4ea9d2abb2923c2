//! Hides the values of Secrets in text that quotes a program, such as a log line or an error.
//!
//! A program can print anything that it was given, so values are recognized by their text. Hiding an
//! ordinary word would garble the message and give the value away, so those are left alone.

use api::core::v1::{Pod, Secret, Service};
use api::evidence::{DerivedValue, Detail};
use api::wire::WatchSpec;
use api::{Key, Kind as _, KindInfo, Object};

use crate::Cluster;

/// What stands in for a value.
const HIDDEN: &str = "<redacted>";
/// A shorter value, or a shorter number, appears in a message by coincidence.
const VALUE_MIN: usize = 4;
const NUMBER_MIN: usize = 6;
/// The shortest part of a value, such as a file's line or a URL's password, that is hidden by itself.
const PART_MIN: usize = 8;
/// A value of this length is recognized within a longer word, or where the text is cut off.
const UNIQUE_MIN: usize = 12;
/// Values that are also common in messages.
const ORDINARY_WORDS: &str = "true false none null default error info debug warn warning password \
    secret token user username admin root test example data database server client service local \
    localhost http https file config";

impl Cluster {
    /// Replaces the values of Secrets in a text. If `about` is a Pod, that includes the values that
    /// its containers got before a Secret changed.
    pub fn hide_secrets(&self, text: &str, about: &Key) -> String {
        let mut text = text.to_owned();
        if text.is_empty() {
            return text;
        }

        // Whole values come before their parts.
        let values = self.secret_values(about);
        let wholes = values.iter().map(|value| value.trim());
        for value in wholes.chain(values.iter().flat_map(|value| parts(value))) {
            let hidden = hide(&text, value).filter(|_| !self.is_public(value));
            text = hidden.unwrap_or(text);
        }
        text
    }

    /// Lists the variables and mounted files of a container's latest run, with their origins.
    /// `failure` is what has gone wrong with it, if anything has.
    pub fn derived_values(
        &self,
        pod: &Pod,
        container: &str,
        failure: &Detail,
    ) -> Vec<DerivedValue> {
        let Some(kubelet) = self.kubelet(&pod.spec.node_name) else { return Vec::new() };

        let objects = |kind: &'static KindInfo, key: &Key| match key.name.is_empty() {
            true => self.objects_in(kind, &key.namespace),
            false => Vec::from_iter(self.server.get(kind, &key.namespace, &key.name)),
        };
        kubelet.derived_values(&pod.metadata.uid, container, failure, &objects).unwrap_or_default()
    }

    /// Lists the values of all Secrets, and those that the Pod `about` still has, in lowercase.
    fn secret_values(&self, about: &Key) -> Vec<String> {
        let mut values = Vec::new();
        for secret in self.objects_in(Secret::INFO, "").iter().filter_map(Object::get::<Secret>) {
            // No container reads Helm's records, and they are large.
            if !secret.type_.starts_with("helm.sh/") {
                let texts =
                    secret.data.iter().filter_map(|(_, it)| std::str::from_utf8(&it.0).ok());
                values.extend(texts.map(str::to_ascii_lowercase));
            }
        }

        if values.is_empty() {
            return values;
        }

        let object = self.server.get(Pod::INFO, &about.namespace, &about.name);
        let Some(pod) = object.as_ref().and_then(Object::get::<Pod>) else { return values };
        for container in pod.spec.init_containers.iter().chain(&pod.spec.containers) {
            for value in self.derived_values(pod, &container.name, &Detail::None) {
                if value.origin.inputs.iter().any(|input| input.kind == Secret::INFO) {
                    values.push(value.text.to_ascii_lowercase());
                }
            }
        }
        values
    }

    /// Returns whether a value is an ordinary word, or a name that anyone can see in the cluster.
    fn is_public(&self, value: &str) -> bool {
        let is_named = |object: &Object| object.name() == value || object.namespace() == value;
        let runs_it = |pod: &Pod| {
            pod.metadata.labels.iter().any(|(_, label)| label == value)
                || pod.spec.containers.iter().any(|container| {
                    let mut image_words = container.image.split(['/', ':']);
                    container.name == value || image_words.any(|word| word == value)
                })
        };

        let pods = self.objects_in(Pod::INFO, "");
        ORDINARY_WORDS.split(' ').any(|word| word == value)
            || self.objects_in(Service::INFO, "").iter().chain(&pods).any(is_named)
            || pods.iter().filter_map(Object::get::<Pod>).any(runs_it)
    }

    /// Lists the objects of a kind in a namespace, or in the cluster if that is empty.
    pub(crate) fn objects_in(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
        let interest = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
        self.server.list(&interest).map(|list| list.items).unwrap_or_default()
    }
}

/// Lists the parts of a value that a program may print by themselves: its lines, and its words that
/// mix letters and digits.
fn parts(value: &str) -> impl Iterator<Item = &str> {
    let words = value.split(|c: char| c.is_whitespace() || "\"'=:@/,;".contains(c));
    let mixed = words.filter(|word| {
        word.contains(|c: char| c.is_ascii_digit()) && word.contains(char::is_alphabetic)
    });
    value.lines().map(str::trim).chain(mixed).filter(|part| part.len() >= PART_MIN)
}

/// Replaces a lowercase value in a text, in any case. Returns `None` if the text doesn't have it.
fn hide(text: &str, value: &str) -> Option<String> {
    let is_number = value.bytes().all(|byte| byte.is_ascii_digit());
    if value.len() < if is_number { NUMBER_MIN } else { VALUE_MIN } {
        return None;
    }

    let lowercase = text.to_ascii_lowercase();
    let is_word_part = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let start_len = value.char_indices().nth(UNIQUE_MIN).map_or(value.len(), |(at, _)| at);
    let mut hidden = String::new();
    let mut copied = 0;
    for (start, _) in lowercase.match_indices(&value[..start_len]) {
        let shared = lowercase[start..].chars().zip(value.chars()).take_while(|(a, b)| a == b);
        let end = start + shared.map(|(c, _)| c.len_utf8()).sum::<usize>();
        let rest = &text[end..];

        let is_value = if end - start < value.len() {
            rest.is_empty() || rest.starts_with('…')
        } else {
            value.len() >= UNIQUE_MIN
                || !text[..start].ends_with(is_word_part) && !rest.starts_with(is_word_part)
        };
        if is_value && start >= copied {
            hidden += &text[copied..start];
            hidden += HIDDEN;
            copied = end;
        }
    }
    (copied > 0).then(|| hidden + &text[copied..])
}
