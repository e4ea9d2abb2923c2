//! Orrery's releases, and the changes between them that an old run must not get.
//!
//! A run records the [`Releases`] in which its commands were entered. Before each command, the
//! cluster gives its components the [`Compat`] of that command's release, and they ask it whether
//! a [`Change`] applies.

mod change;
mod release;

pub use change::Change;
pub use release::{Release, Releases};

/// The changes that apply. The default has all of them.
///
/// This value is never saved. Runs record their [`Releases`], and it's derived from those.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Compat {
    release: Release,
    /// The bits of the changes that apply whatever the release is.
    added: u64,
    /// The bits of the changes that don't apply, unless they're also `added`.
    removed: u64,
}

impl Compat {
    /// The rules of this build.
    pub const CURRENT: Compat = Compat { release: Release::CURRENT, added: 0, removed: 0 };

    /// Returns whether a change applies.
    pub fn has(self, change: Change) -> bool {
        let is_removed = self.removed & change.bit() != 0;
        self.added & change.bit() != 0 || (change.release() <= self.release && !is_removed)
    }

    /// Switches to the rules of a release, apart from the changes that were added or removed.
    pub fn in_release(self, release: Release) -> Compat {
        Compat { release, ..self }
    }

    /// Applies a change in every release, which shows what an old run would lose by it.
    pub fn with(self, change: Change) -> Compat {
        Compat { added: self.added | change.bit(), ..self }
    }

    /// Leaves out a change, for a run that may be older than it.
    pub fn without(self, change: Change) -> Compat {
        Compat { removed: self.removed | change.bit(), ..self }
    }

    /// Returns whether these are the rules of release 5 or an earlier one.
    #[deprecated = "ask `Compat::has` about one `Change`"]
    pub fn early_shell(self) -> bool {
        self.release <= Release::R5
    }
}
