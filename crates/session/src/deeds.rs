//! What was done to a cluster from outside, as far as it changed something.

use api::wire::Trigger;
use base::{BTreeSet, Instant};
use cluster::{Cluster, Command, Entry};
use viewmodel::reference;

use crate::source::LOOK_BACK;

/// Writes to an object that are looked through for the deed behind it.
const WRITES_MAX: usize = 12;

/// Something that was done.
#[derive(Clone, Debug)]
pub struct UserAction {
    /// Its place in the log, from 1.
    pub number: u32,
    /// When.
    pub at: Instant,
    /// In the words of who did it.
    pub text: String,
    /// Something broke, or was put right; else something was written.
    pub fault: bool,
}

impl UserAction {
    /// An entry of the log, if it changed something; `wrote` knows the commands that wrote.
    fn of(entry: &Entry, number: u32, mut wrote: impl FnMut(u32) -> bool) -> Option<UserAction> {
        let fault = matches!(entry.command, Command::Fault(_));
        let deed = || UserAction { number, at: entry.at, text: entry.command.words(), fault };
        (fault || wrote(number)).then(deed)
    }
}

/// Everything that was done to a cluster, as far as its ledger goes back.
pub fn all(cluster: &Cluster) -> Vec<UserAction> {
    let command =
        |trigger| if let Trigger::Command(number) = trigger { Some(number) } else { None };
    let wrote: BTreeSet<u32> =
        cluster.server().writes().filter_map(|write| command(write.cause.trigger)).collect();
    let log = cluster.log().iter().zip(1..);
    log.filter_map(|(entry, number)| UserAction::of(entry, number, |n| wrote.contains(&n)))
        .collect()
}

/// What the last command did, if it changed anything since a revision.
pub fn last(cluster: &Cluster, revision: i64) -> Option<UserAction> {
    let (entry, number) = (cluster.log().last()?, cluster.log().len() as u32);
    let mut fresh = cluster.server().writes().take_while(|write| write.revision > revision);
    UserAction::of(entry, number, |n| fresh.any(|write| write.cause.trigger == Trigger::Command(n)))
}

/// The command that the state of an object goes back to, by its place in the log.
pub fn behind(cluster: &Cluster, key: &str) -> Option<u32> {
    let (kind, key) = reference(key).filter(|_| !cluster.log().is_empty())?;
    let records = cluster.server().writes().take(LOOK_BACK);
    let own = records.filter(|record| record.kind == kind && record.key == key);
    let number = |revision| match cluster.chain_of_causes(revision).last()?.cause.trigger {
        Trigger::Command(number) if number > 0 => Some(number),
        _ => None,
    };
    own.take(WRITES_MAX).find_map(|record| number(record.revision))
}
