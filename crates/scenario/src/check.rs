//! What a step asks for, and whether the cluster is there yet.

mod describe;
mod lack;
mod look;
mod pattern;

use i18n::t;
use api::json::Json;
use base::{Duration, Instant, Str};

pub use lack::Lack;

use crate::span::format_span;
use crate::world::{ChangeKind, World};

/// Something that must come true.
#[derive(Clone, Debug, PartialEq)]
pub struct Check {
    /// What.
    pub goal: Goal,
    /// How long it must stay true.
    pub hold: Duration,
    /// It is true from the start and has to be so in the end, too.
    pub keep: bool,
    /// What to say while it is not, with `{field}` in place of values.
    pub why: Option<Str>,
    /// What is looked for, in words.
    pub text: Option<Str>,
}

/// What a check looks at.
#[derive(Clone, Debug, PartialEq)]
pub enum Goal {
    /// Objects that have all fields of a pattern.
    Expect {
        /// The pattern, with `apiVersion` and `kind`.
        object: Json,
        /// So many of them at least.
        at_least: u32,
        /// And so many at most.
        at_most: Option<u32>,
    },
    /// Something that happened since the step was opened.
    History {
        /// What happened.
        event: ChangeKind,
        /// To which kind of object.
        kind: Str,
        /// With which labels; empty for any.
        selector: Str,
        /// In which namespace.
        namespace: Str,
        /// Under which name.
        name: Option<Str>,
        /// How often.
        at_least: u32,
    },
    /// Requests that are answered.
    Request {
        /// Where to.
        url: Str,
        /// From whom, see [`Ask::from`](crate::Ask::from).
        from: Str,
        /// For which site, if the URL leads elsewhere; empty for its own.
        host: Str,
        /// How many.
        times: u32,
        /// Each with this status.
        status: u16,
        /// By at least so many pods.
        distinct_pods: u32,
    },
    /// A command line that was run since the step was opened.
    Ran {
        /// What its words begin with, in this order; others may stand between them.
        words: Str,
    },
    /// A shell script that ends well. It runs on a copy of the cluster.
    Script {
        /// Its lines.
        text: Str,
    },
    /// A process of the cluster itself.
    Component {
        /// Its name, such as `kube-scheduler`.
        name: Str,
        /// On which node; empty for any.
        node: Str,
        /// Whether it has to run, or to be off.
        runs: bool,
    },
}

/// What a look at the cluster showed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It is so.
    True,
    /// It is not, and why.
    False(String),
}

/// How far one check is.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress {
    true_since: Option<Instant>,
    /// It is true, and has been for as long as it has to.
    pub done: bool,
    /// Why it is not done.
    pub why: String,
}

impl Progress {
    /// Looks at the cluster. To be called on every settled instant, and when a hold ends.
    pub fn look(&mut self, check: &Check, world: &dyn World, opened: Instant) {
        match check.verdict(world, opened) {
            Verdict::False(why) => *self = Progress { true_since: None, done: false, why },
            Verdict::True => {
                let now = world.now();
                let held = now.since(*self.true_since.get_or_insert(now));
                self.done = held >= check.hold;
                self.why = match self.done {
                    true => String::new(),
                    false => {
                        // Whoever waits counts in seconds.
                        let held = Duration::millis(held.as_micros() / 100_000 * 100);
                        let (held, hold) = (format_span(held), format_span(check.hold));
                        t!("check-holding", held, hold)
                    }
                };
            }
        }
    }

    /// Whether it is true, for however short a time.
    pub fn is_true(&self) -> bool {
        self.true_since.is_some()
    }
}

impl Check {
    /// What is looked for, in words.
    pub fn describe(&self) -> String {
        match &self.text {
            Some(text) => text.to_string(),
            None => self.goal.describe(),
        }
    }

    /// Looks at the cluster once, whatever was before.
    pub fn verdict(&self, world: &dyn World, opened: Instant) -> Verdict {
        let outcome = self.goal.look(world, opened);
        if outcome.holds {
            return Verdict::True;
        }
        Verdict::False(match &self.why {
            Some(why) => outcome.fill(why),
            None => outcome.words,
        })
    }
}

#[cfg(test)]
pub(crate) mod tests;
