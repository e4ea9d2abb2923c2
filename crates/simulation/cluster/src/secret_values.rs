//! Hides the values of Secrets in text that quotes a program, such as a log line or an error.
//!
//! A program can print anything that it was given, so values are recognized by their text. Hiding an
//! ordinary word would garble the message and give the value away, so those are left alone.

mod index;

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::{Pod, Secret, Service};
use api::evidence::{DerivedValue, Detail};
use api::wire::WatchSpec;
use api::{Key, Kind as _, KindInfo, Object};
use apiserver::ApiServer;
use apiserver::ledger::WriteRecord;

use crate::Cluster;
use index::{ValueIndex, is_word_part};

/// What stands in for a value.
const HIDDEN: &str = "<redacted>";
/// How much the index may grow before it forgets the values that no Secret has any more.
const GROWTH_BYTES_MAX: usize = 16 << 20;
/// Values that are also common in messages.
const ORDINARY_WORDS: &str = "true false none null default error info debug warn warning password \
    secret token user username admin root test example data database server client service local \
    localhost http https file config";

/// The values to hide. A log outlives the Secret that it quotes, so they include earlier ones.
/// Nothing in the simulation reads this.
#[derive(Clone, Default)]
pub(crate) struct SecretValues {
    stored: ValueIndex,
    /// The size of `stored` when it last had only current values.
    current_bytes: usize,
    /// What the user has typed at hidden prompts.
    typed: ValueIndex,
}

impl SecretValues {
    /// Adds the values of the object that has just been written, if it's a Secret.
    pub fn note_write(&mut self, write: &WriteRecord, server: &ApiServer) {
        if write.kind != Secret::INFO {
            return;
        }
        if let Some(secret) = server.get(write.kind, &write.key.namespace, &write.key.name) {
            self.add(&secret);
        }

        if self.stored.bytes() > self.current_bytes + GROWTH_BYTES_MAX
            && let Ok(secrets) = server.list(&WatchSpec::all(Secret::INFO))
        {
            self.stored = ValueIndex::default();
            for secret in &secrets.items {
                self.add(secret);
            }
            self.current_bytes = self.stored.bytes();
        }
    }

    pub fn note_hidden_input(&mut self, text: &str) {
        self.typed.add(text.trim_end_matches(char::is_control));
    }

    fn add(&mut self, object: &Object) {
        // No container reads Helm's records, and they are large.
        let secret = object.get::<Secret>().filter(|secret| !secret.type_.starts_with("helm.sh/"));
        let Some(secret) = secret else { return };

        for (_, value) in secret.data.iter() {
            self.stored.add(std::str::from_utf8(&value.0).unwrap_or_default());
        }
    }
}

impl Cluster {
    /// Replaces hidden input and the values of Secrets in a text, even of changed or deleted ones. If
    /// `about` is a Pod, that includes the variables that it builds from them.
    pub fn hide_secrets(&self, text: &str, about: &Key) -> String {
        let SecretValues { stored, typed, .. } = &self.secret_values;
        if text.is_empty() || stored.bytes() + typed.bytes() == 0 {
            return text.into();
        }

        let lowercase = text.to_ascii_lowercase();
        let indexes = [stored, typed, &self.composed_values(about)];
        let mut matches: Vec<_> = indexes.iter().flat_map(|index| index.find(&lowercase)).collect();
        base::sort::by_key(&mut matches, |found| found.start);

        let mut hidden = String::new();
        let mut copied = 0;
        for found in matches {
            if found.end <= copied {
                continue;
            }

            let word_start = text[..found.start].trim_end_matches(is_word_part).len();
            let word_end = text.len() - text[found.end..].trim_start_matches(is_word_part).len();
            let word = &lowercase[word_start..word_end];
            let value = &lowercase[found.clone()];
            if self.is_public(value) || word != value && self.is_public(word) {
                continue;
            }

            // Values that overlap share one replacement.
            if found.start >= copied {
                hidden += &text[copied..found.start];
                hidden += HIDDEN;
            }
            copied = found.end;
        }
        hidden + &text[copied..]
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

    /// Returns the variables of the Pod `about` that include a Secret's value through `$(NAME)`.
    fn composed_values(&self, about: &Key) -> ValueIndex {
        let mut values = ValueIndex::default();
        let object = self.server.get(Pod::INFO, &about.namespace, &about.name);
        let Some(pod) = object.as_ref().and_then(Object::get::<Pod>) else { return values };

        for container in pod.spec.init_containers.iter().chain(&pod.spec.containers) {
            if !container.env.iter().any(|variable| variable.value.contains("$(")) {
                continue;
            }
            for value in self.derived_values(pod, &container.name, &Detail::None) {
                if value.origin.inputs.iter().any(|input| input.kind == Secret::INFO) {
                    values.add(&value.text);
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
        let named_kinds = [Service::INFO, Deployment::INFO, StatefulSet::INFO, DaemonSet::INFO];
        ORDINARY_WORDS.split(' ').any(|word| word == value)
            || named_kinds.iter().any(|kind| self.objects_in(kind, "").iter().any(is_named))
            || pods.iter().any(is_named)
            || pods.iter().filter_map(Object::get::<Pod>).any(runs_it)
    }

    /// Lists the objects of a kind in a namespace, or in the cluster if that is empty.
    pub(crate) fn objects_in(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
        let interest = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
        self.server.list(&interest).map(|list| list.items).unwrap_or_default()
    }
}
