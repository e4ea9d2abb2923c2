//! Hashes all writes of a run, so that two runs can be compared.

use apiserver::ApiServer;
use apiserver::ledger::WriteRecord;

/// A running hash of the revision, time, verb and object of every write.
#[derive(Clone, Default)]
pub(crate) struct TraceHash {
    hash: u64,
    /// The last revision that the hash covers.
    revision: i64,
}

impl TraceHash {
    pub fn value(&self) -> u64 {
        self.hash
    }

    pub fn revision(&self) -> i64 {
        self.revision
    }

    /// Returns the writes that the hash doesn't cover yet, newest first.
    pub fn new_writes<'a>(
        &self,
        server: &'a ApiServer,
    ) -> impl Iterator<Item = &'a WriteRecord> + use<'a> {
        let hashed = self.revision;
        server.writes().take_while(move |record| record.revision > hashed)
    }

    /// Adds the new writes, oldest first. `inspect` sees each of them, newest first.
    pub fn catch_up(&mut self, server: &ApiServer, mut inspect: impl FnMut(&WriteRecord)) {
        let mut writes = self.new_writes(server).inspect(|record| inspect(record));
        if let Some(newest) = writes.next() {
            // Most requests write once, and then this allocates nothing.
            let earlier: Vec<u64> = writes.map(fingerprint).collect();
            let fingerprints = earlier.into_iter().rev().chain([fingerprint(newest)]);
            self.hash = fingerprints.fold(self.hash, base::fnv::mix);
        }
        self.revision = server.revision();
    }

    /// Adds a write that the API server hasn't recorded yet.
    pub fn add(&mut self, record: &WriteRecord) {
        self.hash = base::fnv::mix(self.hash, fingerprint(record));
        self.revision = record.revision;
    }
}

fn fingerprint(record: &WriteRecord) -> u64 {
    let mut hash = base::fnv::OFFSET_64;
    let mut add = |bytes: &[u8]| hash = base::fnv::extend(hash, bytes);
    add(&record.revision.to_le_bytes());
    add(&record.time.0.to_le_bytes());
    add(record.kind.kind.as_bytes());
    add(record.key.namespace.as_bytes());
    add(record.key.name.as_bytes());
    add(record.verb.as_bytes());
    hash
}
