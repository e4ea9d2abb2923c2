//! Records the values of Secrets and of hidden input, so that quoted text can be shown without them,
//! and an export can be checked for them.

mod index;
mod writes;

use api::core::v1::Secret;
use api::wire::WatchSpec;
use api::{Kind as _, Object};
use apiserver::ApiServer;
use apiserver::ledger::WriteRecord;

use crate::Cluster;
pub use index::{ValueIndex, is_word_part};
pub use writes::SecretWrites;

/// How much the index may grow before it forgets the values that no Secret has any more.
const GROWTH_BYTES_MAX: usize = 16 << 20;

/// The values to hide. A log outlives the Secret that it quotes, so they include earlier ones.
/// Nothing in the simulation reads this.
#[derive(Clone, Default)]
pub(crate) struct SecretValues {
    stored: ValueIndex,
    /// The size of `stored` when it last had only current values.
    current_bytes: usize,
    /// What the user has typed at hidden prompts.
    typed: ValueIndex,
    pub writes: SecretWrites,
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
    /// Returns the values that Secrets have had.
    pub fn secret_values(&self) -> &ValueIndex {
        &self.secret_values.stored
    }

    /// Returns what commands and clients have put in Secrets, or have tried to.
    pub fn secret_writes(&self) -> &SecretWrites {
        &self.secret_values.writes
    }

    /// Returns what the user has typed at hidden prompts.
    pub fn hidden_input(&self) -> &ValueIndex {
        &self.secret_values.typed
    }
}
