//! Records what commands and clients put in Secrets, whether or not the write succeeds.
//!
//! A value is recorded where it enters, because a request can fail before it reaches the API server:
//! by kubectl, Helm and the terminal's HTTP clients, for a request over the cluster network, and for an
//! external one. kubectl and Helm also add what they only build or read. What the cluster's components
//! write isn't recorded.
//!
//! The simulation never reads the record, and it's never saved or displayed. It outlives the Secrets,
//! and the cluster that had them.

use base::BTreeSet;
use kubectl::secrets::{SecretEntry, in_request};

/// The size at which recording stops. A loop could add values forever.
const BYTES_MAX: usize = 16 << 20;

/// The distinct entries of all writes so far.
#[derive(Clone, Default)]
pub struct SecretWrites {
    entries: BTreeSet<SecretEntry>,
    bytes: usize,
}

impl SecretWrites {
    /// Iterates over the entries, sorted by the Secret's name.
    pub fn entries(&self) -> impl Iterator<Item = &SecretEntry> {
        self.entries.iter()
    }

    /// Returns whether the record has stayed within its limit, and so has every write.
    pub fn is_complete(&self) -> bool {
        self.bytes <= BYTES_MAX
    }

    pub(crate) fn add_request(&mut self, method: &str, target: &str, body: &[u8]) {
        self.add(in_request(method, target, body));
    }

    pub(crate) fn add(&mut self, entries: Vec<SecretEntry>) {
        for entry in entries {
            if self.is_complete() && !self.entries.contains(&entry) {
                let SecretEntry { secret, key, value } = &entry;
                self.bytes += size_of::<SecretEntry>() + secret.len() + key.len() + value.len();
                self.entries.insert(entry);
            }
        }
    }
}
