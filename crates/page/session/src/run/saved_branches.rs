//! Saves a run's branches as logs, and restores them. A branch is replayed only when it's needed.

use base::{Instant, Str};
use cluster::{Cluster, CommandOutcome, Entry, Releases, read_log, write_log};
use history::BranchId;
use protocol::Micros;
use scenario::{LessonProgress, Origin, Share};
use serde::{Deserialize, Serialize};

use super::{BranchState, LoadingBranch, Run, StartError};
use crate::observe::actions::UserAction;
use crate::observe::feed::{instant, micros};
use crate::outbox::Outbox;

/// How many branches keep their clusters in memory.
const LOADED_MAX: usize = 16;
/// Larger IDs and times come from a damaged file, and could overflow.
const ID_MAX: u32 = 1 << 30;
const TIME_MAX: Micros = 1 << 53;

/// The branches of a run. Saved runs have the field names of this type and those below.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedBranches {
    live: u32,
    /// Sorted by ID.
    all: Vec<SavedBranch>,
    /// The redo stack.
    undone: Vec<u32>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct SavedBranch {
    id: u32,
    name: String,
    /// The parent and the time of the fork.
    from: Option<(u32, Micros)>,
    /// `None` for the live branch, which is the link or run file itself.
    log: Option<BranchLog>,
}

/// What it takes to replay a branch, and to verify the result. See [`Share`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct BranchLog {
    /// How many lines of the live branch's log come before `lines`. They can hold large files.
    shared: usize,
    lines: String,
    end: Micros,
    trace: u64,
    places: Vec<u32>,
    outcomes: Vec<(Option<i32>, u32)>,
    /// The releases of the commands, as text. Release 6 has `typed_commands` instead.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    releases: String,
    /// The number of leading commands from before release 6.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    typed_commands: Option<usize>,
    /// The 1-based positions of the user's actions in the log.
    actions: Vec<u32>,
    lesson: Option<SavedLesson>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct SavedLesson {
    step: u32,
    opened: Micros,
    progress: String,
}

impl Run {
    /// Returns the branches, without what they share with `live_log`. `None` if it has never forked.
    pub(crate) fn saved_branches(&self, live_log: &str) -> Option<SavedBranches> {
        // The other of two futures follows from the live branch.
        let running = self.beside.futures().map(|futures| futures.other.branch);
        let mut all = Vec::new();
        for (id, branch) in self.past.branches().filter(|(id, _)| Some(*id) != running) {
            all.push(SavedBranch {
                id: id.0,
                name: branch.name().to_string(),
                from: branch.from().map(|(parent, at)| (parent.0, micros(at))),
                log: self.branch_log(id).map(|log| log.without_shared(live_log)),
            });
        }

        let undone = self.undone.iter().map(|id| id.0).collect();
        let has_forked = all.iter().any(|branch| branch.id > 0);
        has_forked.then(|| SavedBranches { live: self.past.live().0, all, undone })
    }

    /// Gives a run that is about to replay its saved branches, all unloaded.
    pub(super) fn restore_branches(&mut self, saved: SavedBranches) {
        let outlines = saved.all.iter().map(|branch| {
            let from = branch.from.map(|(parent, at)| (BranchId(parent), instant(at)));
            (BranchId(branch.id), Str::from(branch.name.as_str()), from)
        });
        self.past.restore(BranchId(saved.live), outlines);
        self.undone = saved.undone.into_iter().map(BranchId).collect();

        let live_log = write_log(self.replay.make_contiguous());
        for branch in saved.all {
            if let Some(log) = branch.log {
                let state = BranchState::unloaded(log.with_shared(&live_log));
                self.others.insert(BranchId(branch.id), state);
            }
        }
    }

    /// Returns the whole log of a branch that isn't live.
    pub fn branch_log(&self, id: BranchId) -> Option<&BranchLog> {
        let state = self.others.get(&id)?;
        match self.newest(id) {
            Some(cluster) => Some(state.log.get_or_init(|| BranchLog::of(cluster, state))),
            None => state.log.get(),
        }
    }

    /// Returns the input of every branch, whether or not it's loaded.
    pub(crate) fn entries_of_all_branches(&self) -> Vec<Entry> {
        let others =
            self.others.keys().filter_map(|id| read_log(&self.branch_log(*id)?.lines).ok());
        others.flatten().chain(self.live().log().iter().cloned()).collect()
    }

    /// Returns the latest time of a branch, whether or not it's loaded.
    pub(crate) fn end_of(&self, id: BranchId) -> Option<Instant> {
        self.newest(id).map(Cluster::now).or_else(|| Some(instant(self.branch_log(id)?.end)))
    }

    /// Starts to replay a branch, unless it's loaded. Returns whether that was necessary.
    pub fn start_loading(&mut self, id: BranchId) -> Result<bool, StartError> {
        if self.newest(id).is_some() {
            return Ok(false);
        }
        let Some(log) = self.branch_log(id) else { return Ok(false) };

        let share = log.to_share(self.origin.clone());
        self.loading = Some(Box::new(LoadingBranch::new(id, &share)?));
        Ok(true)
    }

    pub fn is_loading(&self) -> bool {
        self.loading.is_some()
    }

    /// Loads a branch for one time slice.
    pub fn advance_loading(&mut self, clock: &dyn Fn() -> f64, out: &mut Outbox) {
        if let Some(loaded) = self.loading.take_if(|loading| !loading.advance(clock)) {
            loaded.finish(self, out);
        }
    }

    /// Reduces the oldest branches to their logs. Only the live one may be in use.
    pub fn unload_surplus_branches(&mut self) {
        let loaded = self.others.keys().rev().filter(|id| self.newest(**id).is_some());
        let surplus: Vec<BranchId> = loaded.skip(LOADED_MAX - 1).copied().collect();
        for id in surplus {
            if let Some(log) = self.branch_log(id).cloned() {
                self.others.insert(id, BranchState::unloaded(log));
                self.past.unload(id);
            }
        }
    }
}

impl SavedBranches {
    /// Notes that the live branch is rewritten from `at` on, so that no fork is later than that.
    pub(crate) fn part_at(&mut self, at: Instant) {
        for branch in &mut self.all {
            if let Some((parent, forked)) = &mut branch.from
                && [*parent, branch.id].contains(&self.live)
            {
                *forked = micros(at).min(*forked);
            }
        }
        self.undone.clear();
    }

    /// Returns whether the branches form a tree, in which only the live one lacks a log.
    pub(super) fn is_valid(&self) -> bool {
        let is_valid = |branch: &SavedBranch| {
            branch.id < ID_MAX
                && branch.from.is_none_or(|(parent, at)| parent < branch.id && at < TIME_MAX)
                && branch.log.is_none() == (branch.id == self.live)
                && branch.log.as_ref().is_none_or(|log| log.end < TIME_MAX)
        };
        self.all.iter().all(is_valid)
            && self.all.is_sorted_by(|earlier, later| earlier.id < later.id)
            && self.all.iter().any(|branch| branch.id == self.live)
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = Entry> {
        let logs = self.all.iter().filter_map(|branch| branch.log.as_ref());
        logs.flat_map(|log| read_log(&log.lines).unwrap_or_default())
    }
}

impl BranchLog {
    fn of(cluster: &Cluster, state: &BranchState) -> BranchLog {
        let mut cluster = cluster.clone();
        cluster.finish_instant();

        let session = state.session.as_ref().or_else(|| state.lesson(cluster.now()));
        BranchLog {
            shared: 0,
            lines: write_log(cluster.log()),
            end: micros(cluster.now()),
            trace: cluster.trace_hash(),
            places: scenario::places(cluster.log(), &cluster),
            outcomes: cluster
                .outcomes()
                .iter()
                .map(|outcome| (outcome.status, outcome.objects))
                .collect(),
            releases: cluster.releases().to_string(),
            typed_commands: None,
            actions: state.actions.iter().map(|action| action.number).collect(),
            lesson: session.map(|session| SavedLesson {
                step: session.at() as u32 + 1,
                opened: micros(session.opened()),
                progress: session.progress().in_cluster(&cluster).to_string(),
            }),
        }
    }

    pub fn to_share(&self, origin: Origin) -> Share {
        let lesson = self.lesson.as_ref();
        let outcomes =
            self.outcomes.iter().map(|&(status, objects)| CommandOutcome { status, objects });
        Share {
            log: self.lines.as_str().into(),
            moment: Some(instant(self.end) - Instant::START),
            trace: Some(self.trace),
            places: self.places.clone(),
            outcomes: outcomes.collect(),
            step: lesson.map(|lesson| lesson.step),
            opened: lesson.map(|lesson| instant(lesson.opened.min(self.end)) - Instant::START),
            standing: match lesson {
                Some(lesson) => LessonProgress::parse(&lesson.progress),
                None => Some(LessonProgress::of_releases(self.releases())),
            },
            ..Share::new(origin)
        }
    }

    fn releases(&self) -> Releases {
        let counted = || scenario::legacy::of_release_6(self.typed_commands.unwrap_or(0));
        Releases::parse(&self.releases).unwrap_or_else(counted)
    }

    /// Returns the user's actions, for the timeline. Loading the branch reports a damaged log.
    pub(crate) fn actions(&self) -> Vec<UserAction> {
        let log = read_log(&self.lines).unwrap_or_default();
        log.iter()
            .zip(1..)
            .filter(|(_, number)| self.actions.binary_search(number).is_ok())
            .map(|(entry, number)| UserAction::of(entry, number))
            .collect()
    }

    fn without_shared(&self, live_log: &str) -> BranchLog {
        let shared =
            self.lines.lines().zip(live_log.lines()).take_while(|(own, live)| own == live).count();
        let lines = self.lines.split_inclusive('\n').skip(shared).collect();
        BranchLog { shared, lines, ..self.clone() }
    }

    fn with_shared(self, live_log: &str) -> BranchLog {
        let shared = live_log.split_inclusive('\n').take(self.shared);
        BranchLog { shared: 0, lines: shared.chain([self.lines.as_str()]).collect(), ..self }
    }
}
