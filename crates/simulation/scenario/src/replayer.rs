//! Replays recorded commands, and finds those that now behave differently.
//!
//! Links, run files, crash reports, stored runs and submissions all become a [`Share`], and every
//! host runs a share's commands through a [`Replayer`].
//!
//! Trace hashes are comparable only within a version. Grading alone may change a log's times: it
//! shortens the pauses of a run that lasts more than a day, and a retry adds pauses.

use std::borrow::Cow;

use base::{BTreeMap, Duration, Str};
use cluster::{ApplyError, Cluster, Command, CommandOutcome, Entry, Releases};
use i18n::t;

use crate::names::Names;
use crate::{Scenario, Share, legacy};

/// How much later than the recorded run a command may finish without counting as different.
const SETTLE_MAX: Duration = Duration::secs(10);
/// The exit code after Ctrl-C. Whether a command finishes first is a matter of timing.
const INTERRUPTED: i32 = 130;

/// The state of one replay. The default one runs commands exactly as they are written.
#[derive(Clone, Debug, Default)]
pub struct Replayer {
    names: Option<Names>,
    outcomes: Vec<CommandOutcome>,
    trace: Option<u64>,
    /// The releases of the commands, which the cluster needs from its start.
    pub(crate) releases: Releases,
    /// The recorded names that fit several objects, by index in the log.
    guesses: BTreeMap<usize, Str>,
}

/// How a replay compares with the recorded run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Verification {
    /// Whether both made the same writes at the same times, if the trace hash was recorded. This
    /// is usually false for another version, and then means nothing to the user.
    pub same_trace: Option<bool>,
    /// Whether the outcomes of the commands were recorded. Early releases didn't record them.
    pub has_outcomes: bool,
    /// The commands that behave differently. Without outcomes, those that may.
    pub differences: Vec<Difference>,
}

/// A command that doesn't do what it did in the recorded run.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The command's position in the log, starting at 1.
    pub number: usize,
    /// The command, with the generated names of this run.
    pub command: Command,
    change: String,
}

impl Replayer {
    /// Prepares to replay the commands of `share`.
    pub fn new(share: &Share) -> Replayer {
        Replayer {
            names: Some(Names::new(&share.log, &share.places)),
            outcomes: share.outcomes.clone(),
            trace: share.trace.filter(|_| share.moment.is_some()),
            releases: legacy::releases(share),
            guesses: BTreeMap::new(),
        }
    }

    /// Starts the cluster for the commands. Fails if the scenario's manifests are rejected.
    pub fn start(&self, scenario: &Scenario) -> Result<Cluster, ApplyError> {
        scenario.start_in(self.releases.clone())
    }

    /// Runs the cluster up to the next recorded command, and then that command.
    pub fn issue(&mut self, mut entry: Entry, cluster: &mut Cluster) {
        // Other events at this instant run first, as they did in the recorded run.
        cluster.run_until(entry.at.max(cluster.now()));

        if let Some(guess) = self.names.as_mut().and_then(|names| names.put(&mut entry, cluster)) {
            self.guesses.insert(cluster.log().len(), guess);
        }

        legacy::migrate(&mut entry.command, self.trace, &self.outcomes);
        cluster.command(entry.command);
    }

    /// Returns whether the cluster has the recorded trace hash, or `None` if there is none.
    pub fn matches_trace(&self, cluster: &Cluster) -> Option<bool> {
        self.trace.map(|trace| trace == cluster.trace_hash())
    }

    /// Compares a cluster that has reached the recorded time with the recorded run.
    pub fn verify(&self, cluster: &Cluster) -> Verification {
        let same_trace = self.matches_trace(cluster);
        let has_outcomes = self.outcomes.len() == cluster.log().len();
        let outcomes = self.settled(cluster).outcomes();

        let mut differences = Vec::new();
        for (index, (entry, outcome)) in cluster.log().iter().zip(outcomes).enumerate() {
            let guess = self.guesses.get(&index).filter(|_| same_trace != Some(true));
            let change = if let Some(name) = guess {
                Some(t!("replay-name-guessed", name))
            } else if has_outcomes
                && legacy::is_missing_history(&entry.command, self.outcomes[index])
            {
                None
            } else if has_outcomes {
                change_between(self.outcomes[index], outcome)
            } else if same_trace == Some(false) {
                failure(outcome).map(|status| t!("replay-fails-unrecorded", status))
            } else {
                None
            };
            if let Some(change) = change {
                differences.push(Difference {
                    number: index + 1,
                    command: entry.command.clone(),
                    change,
                });
            }
        }
        Verification { same_trace, has_outcomes, differences }
    }

    /// Gives commands that had finished in the recorded run some more time, on a copy.
    fn settled<'a>(&self, cluster: &'a Cluster) -> Cow<'a, Cluster> {
        let mut pairs = self.outcomes.iter().zip(cluster.outcomes());
        let mut cluster = Cow::Borrowed(cluster);
        if pairs.any(|(before, now)| before.status.is_some() && now.status.is_none()) {
            cluster.to_mut().run_for(SETTLE_MAX);
        }
        cluster
    }
}

impl Difference {
    /// Returns a sentence about the difference. `words` describes the command.
    pub fn describe(&self, words: fn(&Command) -> String) -> String {
        t!(
            "replay-difference",
            number = self.number,
            command = words(&self.command),
            change = &self.change
        )
    }

    /// Like [`Difference::describe`], for a reader who doesn't see the log, which also counts files.
    pub fn describe_unnumbered(&self, words: fn(&Command) -> String) -> String {
        t!("replay-difference-unnumbered", command = words(&self.command), change = &self.change)
    }
}

fn failure(outcome: CommandOutcome) -> Option<i32> {
    outcome.status.filter(|status| ![0, INTERRUPTED].contains(status))
}

fn change_between(before: CommandOutcome, now: CommandOutcome) -> Option<String> {
    if let Some(status) = failure(now).filter(|_| before.status != now.status) {
        return Some(t!("replay-now-fails", status));
    }

    match (before.status?, now.status) {
        (_, None) => Some(t!("replay-now-hangs").into()),
        (INTERRUPTED, _) | (_, Some(INTERRUPTED)) => None,
        (status, Some(0)) if status != 0 => Some(t!("replay-now-succeeds").into()),
        _ if before.objects == now.objects => None,
        _ => Some(t!("replay-other-objects", before = before.objects, now = now.objects)),
    }
}

/// Formats outcomes as `STATUS:OBJECTS` words. A command that is still running has no status.
pub(crate) fn write_outcomes(outcomes: &[CommandOutcome]) -> String {
    let word = |outcome: &CommandOutcome| {
        let status = outcome.status.map(|status| status.to_string()).unwrap_or_default();
        format!("{status}:{}", outcome.objects)
    };
    outcomes.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Parses the format of [`write_outcomes`].
pub(crate) fn read_outcomes(text: &str) -> Option<Vec<CommandOutcome>> {
    let outcome = |word: &str| {
        let (status, objects) = word.split_once(':')?;
        let status = if status.is_empty() { None } else { Some(status.parse().ok()?) };
        Some(CommandOutcome { status, objects: objects.parse().ok()? })
    };
    text.split_whitespace().map(outcome).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(before_and_now: &str, expected: &str) {
        let outcomes = read_outcomes(before_and_now).unwrap();
        assert_eq!(write_outcomes(&outcomes), before_and_now);
        assert_eq!(change_between(outcomes[0], outcomes[1]).unwrap_or_default(), expected);
    }

    #[test]
    fn names_each_kind_of_change() {
        check("0:1 1:0", "now fails with status 1");
        check(":0 1:0", "now fails with status 1");
        check("1:0 0:1", "failed originally and now succeeds");
        check("0:0 :0", "finished originally and now keeps running");
        check("0:3 0:2", "now changes 2 objects instead of 3");
    }

    #[test]
    fn timing_and_old_failures_are_no_change() {
        for outcomes in ["1:0 1:0", ":1 0:3", ":1 :2", "130:1 0:2"] {
            check(outcomes, "");
        }
    }
}
