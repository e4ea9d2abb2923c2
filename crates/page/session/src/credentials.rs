//! Finds the likely credentials in files, logs and output.
//!
//! The search can miss a credential:
//! - A value that never reaches a Secret is recognized only by its name or syntax.
//! - A value that a command changes on its way to a Secret is recognized only in base64, or if it's
//!   long and only has text added around it.
//! - A run or a branch that isn't open has no cluster, so only its text is read. That misses what a
//!   program or a downloaded chart writes to a Secret.
//! - Only the recent output of commands is searched, and the prose of a lesson isn't.

mod facts;
pub(crate) mod finder;
mod inventory;
mod messages;
pub(crate) mod published;
mod typed_input;
pub(crate) mod unnamed;

use base::BTreeSet;
use cluster::{Cluster, Command as Input, Entry};
use protocol::LinkContents;

pub(crate) use inventory::Inventory;

/// The contents of a file that the user took out of a link. Most formats read this as a comment.
pub(crate) const REMOVED: &str = "# The sender left this file's contents out of the link.\n";
/// The file that holds the path of a link's notes. Links contain this name.
pub(crate) const NOTES_POINTER: &str = ".orrery/notes";

/// Lists what a lesson file reveals. `cluster` is the open one, in which it may have been recorded.
pub(crate) fn lesson_contents(file: &str, cluster: Option<&Cluster>) -> LinkContents {
    let mut inventory = Inventory::default();
    if let Some(cluster) = cluster {
        inventory.add_values(cluster);
    }
    inventory.add_scenario(file);
    inventory.finish()
}

/// Returns whether the review of an export with this file would name it for its likely credentials.
pub(crate) fn has_credentials(path: &str, text: &str) -> bool {
    let mut inventory = Inventory::default();
    inventory.add_file(path, text);
    !inventory.finish().credentials.is_empty()
}

/// Returns the paths of the files that the sender of a log took out of it, sorted.
pub(crate) fn removed_files(log: &[Entry]) -> Vec<String> {
    let paths = log.iter().filter_map(|entry| match &entry.command {
        Input::File { name, text } if text == REMOVED => Some(name.to_string()),
        _ => None,
    });
    paths.collect::<BTreeSet<String>>().into_iter().collect()
}
