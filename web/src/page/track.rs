//! The timeline's data: the run's branches, their events, event filters and the time scale.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use i18n::{Message, msg};
use protocol::{Branch, LogLine, Micros, Milestone};

use crate::kit::display::SECOND;
use crate::kit::object_key::resource_of;

/// The maximum number of events stored per branch.
const LINES_MAX: usize = 2_000;
/// The maximum number of tick intervals on the scale.
const INTERVALS_MAX: u64 = 7;
/// The allowed tick intervals, in seconds.
const INTERVALS_S: [u64; 18] = [
    1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 14_400, 28_800, 43_200,
    86_400,
];
/// The smallest tick interval when the whole run is shown, in seconds.
const WHOLE_INTERVAL_MIN_S: u64 = 20;
/// How much of the whole run's scale the run may fill, in percent.
const FILL_PERCENT_MAX: u64 = 90;
/// The minimum distance between milestone labels, as a fraction of the timeline's width. Of two
/// closer labels, only the later one is shown.
const LABEL_SHARE: f64 = 0.14;

/// The kinds that the Workloads filter matches. The next two lists are for Network and Data.
const WORKLOADS: [&str; 7] = [
    "deployment",
    "replicaset",
    "statefulset",
    "daemonset",
    "job",
    "cronjob",
    "horizontalpodautoscaler",
];
const NETWORK: [&str; 3] = ["service", "ingress", "networkpolicy"];
const DATA: [&str; 4] = ["configmap", "secret", "persistentvolumeclaim", "persistentvolume"];

/// A filter for the event log and the timeline markers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Filter {
    /// All events.
    #[default]
    Everything,
    /// Warnings only.
    Warnings,
    /// User actions and injected faults.
    Actions,
    /// Events about Pods.
    Pods,
    /// Events about workload objects, such as Deployments and Jobs.
    Workloads,
    /// Events about Services, Ingresses and NetworkPolicies.
    Network,
    /// Events about ConfigMaps, Secrets, PersistentVolumes and PersistentVolumeClaims.
    Data,
    /// Events about nodes.
    Nodes,
    /// Events about the selected object.
    Selected,
}

impl Filter {
    /// The filters that need no selection, with their labels.
    pub const CHOICES: [(Filter, Message); 8] = [
        (Filter::Everything, msg!("web-events-all")),
        (Filter::Warnings, msg!("web-events-warnings")),
        (Filter::Actions, msg!("web-events-actions")),
        (Filter::Pods, msg!("web-events-pods")),
        (Filter::Workloads, msg!("web-events-workloads")),
        (Filter::Network, msg!("web-events-network")),
        (Filter::Data, msg!("web-events-storage")),
        (Filter::Nodes, msg!("web-nodes")),
    ];

    /// Returns whether an event passes this filter.
    pub fn matches(self, line: &LogLine, selected: Option<&str>) -> bool {
        let about = line.about.as_deref();
        let kind = about.map(resource_of);
        let is_about = |kinds: &[&str]| kind.is_some_and(|kind| kinds.contains(&kind));
        match self {
            Filter::Everything => true,
            Filter::Warnings => line.warning,
            Filter::Actions => about.is_none(),
            Filter::Pods => is_about(&["pod"]),
            Filter::Workloads => is_about(&WORKLOADS),
            Filter::Network => is_about(&NETWORK),
            Filter::Data => is_about(&DATA),
            Filter::Nodes => is_about(&["node"]),
            Filter::Selected => about.is_some() && about == selected,
        }
    }
}

/// The run's branches and the events on each.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Track {
    /// The ID of the running branch.
    pub running_branch: u32,
    /// All branches, oldest first.
    pub branches: Vec<Branch>,
    /// Descriptions of the action to undo and the action to redo.
    pub undo: [Option<String>; 2],
    lines: BTreeMap<u32, VecDeque<Rc<LogLine>>>,
}

impl Track {
    /// Adds an event to the running branch, in order of time. An event can arrive a frame after a
    /// later one.
    pub fn add_event(&mut self, line: &LogLine) {
        let lines = self.lines.entry(self.running_branch).or_default();
        lines.insert(lines.partition_point(|other| other.at <= line.at), Rc::new(line.clone()));
        if lines.len() > LINES_MAX {
            lines.pop_front();
        }
    }

    /// Updates the branches. A new branch inherits its parent's events up to the fork.
    pub fn set(&mut self, running_branch: u32, all: Vec<Branch>) {
        for branch in &all {
            if !self.lines.contains_key(&branch.id)
                && let Some((parent, at)) = branch.from
            {
                let shared = self.lines(parent).filter(|line| line.at <= at).cloned().collect();
                self.lines.insert(branch.id, shared);
            }
        }
        self.running_branch = running_branch;
        self.branches = all;
    }

    /// Returns a branch's events, oldest first.
    pub fn lines(&self, branch: u32) -> impl DoubleEndedIterator<Item = &Rc<LogLine>> {
        self.lines.get(&branch).into_iter().flatten()
    }

    /// Looks up a branch by ID.
    pub fn branch(&self, id: u32) -> Option<&Branch> {
        self.branches.iter().find(|branch| branch.id == id)
    }

    /// Returns whether time `at` on branch `origin` is part of the history of `branch`.
    pub fn is_on(&self, branch: u32, origin: u32, at: Micros) -> bool {
        branch == origin || at <= self.parted(branch, origin)
    }

    /// Like [`Track::is_on`], for a command that was entered on branch `origin`. The one that started that
    /// branch has the time of the fork, but no older branch has it.
    pub fn has_command(&self, branch: u32, origin: u32, at: Micros) -> bool {
        let fork = self.branch(origin).and_then(|origin| origin.from);
        let has_started_newer = branch < origin && fork.is_some_and(|(_, forked)| forked == at);
        self.is_on(branch, origin, at) && !has_started_newer
    }

    /// Returns the time at which two branches diverged.
    pub fn parted(&self, branch_id: u32, other: u32) -> Micros {
        protocol::parted(|id| self.branch(id)?.from, branch_id, other)
    }
}

/// The time range that the timeline shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale {
    /// The start of the range.
    pub from: Micros,
    /// The end of the range.
    pub to: Micros,
}

impl Scale {
    /// Returns a scale from the start of the run to somewhat past `now`.
    pub fn whole(now: Micros) -> Scale {
        // How much of the run fits on the scale for each second of its interval.
        const CAPACITY: Micros = INTERVALS_MAX * SECOND * FILL_PERCENT_MAX / 100;
        const DAY_S: u64 = 86_400;

        let fits =
            |interval: &u64| *interval >= WHOLE_INTERVAL_MIN_S && now <= *interval * CAPACITY;
        // Beyond about a week, the interval is a whole number of days.
        let days = now / CAPACITY / DAY_S + 1;
        let interval = INTERVALS_S.into_iter().find(fits).unwrap_or(days * DAY_S);
        Scale { from: 0, to: interval * INTERVALS_MAX * SECOND }
    }

    /// Returns a range from just before a scene's first action. It doubles whenever `now` outgrows it.
    pub fn of_scene(first_action: Option<Micros>, now: Micros) -> Scale {
        const LEAD: Micros = 3 * SECOND;
        const LENGTH_MIN: Micros = 20 * SECOND;

        let from = first_action.map_or(0, |at| at.saturating_sub(LEAD));
        let lengths = now.saturating_sub(from) / LENGTH_MIN + 1;
        Scale { from, to: from + LENGTH_MIN * lengths.next_power_of_two() }
    }

    /// Returns the position of a time: from 0 to 1 if it's within the range.
    pub fn share(self, at: Micros) -> f64 {
        (at as f64 - self.from as f64) / (self.to - self.from).max(1) as f64
    }

    /// Returns the time at a position from 0 to 1.
    pub fn at(self, share: f64) -> Micros {
        let span = (self.to - self.from) as f64;
        self.from + (span * share.clamp(0.0, 1.0)) as Micros
    }

    /// Returns the time of each tick.
    pub fn ticks(self) -> impl Iterator<Item = Micros> {
        let span = self.to - self.from;
        let mut intervals = INTERVALS_S.into_iter().map(|seconds| seconds * SECOND);
        let fitting = intervals.find(|interval| span <= interval * INTERVALS_MAX);
        let interval = fitting.unwrap_or(span / INTERVALS_MAX).max(1);

        (self.from.div_ceil(interval)..=self.to / interval).map(move |tick| tick * interval)
    }

    /// Returns the width that each milestone's label may take, as a share of the scale, or `None` if
    /// the label doesn't fit. Among close milestones, the latest wins.
    pub fn label_widths(self, milestones: &[Milestone]) -> Vec<Option<f64>> {
        let mut next = f64::INFINITY;
        let mut widths = Vec::with_capacity(milestones.len());
        for milestone in milestones.iter().rev() {
            let at = self.share(milestone.at);
            let fits = next - at >= LABEL_SHARE;
            widths.push(fits.then(|| (next.min(1.0) - at).max(LABEL_SHARE)));
            if fits {
                next = at;
            }
        }
        widths.reverse();
        widths
    }
}

#[cfg(test)]
mod tests {
    use protocol::Sort;

    use super::*;

    fn branch(id: u32, from: Option<(u32, Micros)>) -> Branch {
        Branch { id, name: id.to_string(), from, end: 100, milestones: Vec::new() }
    }

    fn line(at: Micros, about: &str, warning: bool) -> LogLine {
        LogLine { at, text: String::new(), about: Some(about.into()), warning }
    }

    #[test]
    fn scale_uses_round_intervals() {
        let seconds = |at: u64| Scale::whole(at * 1_000_000).to / 1_000_000;
        assert_eq!([5, 126, 127, 900].map(seconds), [140, 140, 210, 2_100]);
        assert!(seconds(40 * 86_400) > 40 * 86_400);
        let times = |from: u64, to: u64| {
            let scale = Scale { from: from * 1_000_000, to: to * 1_000_000 };
            scale.ticks().map(|at| at / 1_000_000).collect::<Vec<_>>()
        };
        assert_eq!(times(0, 140), [0, 20, 40, 60, 80, 100, 120, 140]);
        assert_eq!(times(33, 45), [34, 36, 38, 40, 42, 44]);
    }

    #[test]
    fn latest_of_overlapping_labels_wins() {
        let milestone = |at| Milestone { at, text: "a".into(), sort: Sort::UserAction };
        let all = [0, 50, 55, 90].map(milestone);
        let widths = Scale { from: 0, to: 100 }.label_widths(&all);
        let percent = widths.iter().map(|width| width.map(|width| (width * 100.0).round()));
        assert_eq!(percent.collect::<Vec<_>>(), [Some(55.0), None, Some(35.0), Some(14.0)]);
    }

    #[test]
    fn branch_inherits_events_up_to_the_fork() {
        let mut track = Track::default();
        track.set(0, vec![branch(0, None)]);
        for at in [10, 30] {
            track.add_event(&line(at, "pod/a", false));
        }
        let all = vec![branch(0, None), branch(1, Some((0, 20))), branch(2, Some((1, 15)))];
        track.set(1, all);
        track.add_event(&line(25, "pod/b", false));
        let times = |id| track.lines(id).map(|line| line.at).collect::<Vec<_>>();
        assert_eq!((times(0), times(1)), (vec![10, 30], vec![10, 25]));
        assert_eq!(track.parted(0, 2), 15);
        assert_eq!(
            [(2, 15), (2, 16), (0, 90)].map(|(origin, at)| track.is_on(0, origin, at)),
            [true, false, true]
        );
    }

    #[test]
    fn events_stay_sorted_by_time() {
        let mut track = Track::default();
        for at in [10, 0, 30, 20] {
            track.add_event(&line(at, "pod/a", false));
        }
        assert_eq!(track.lines(0).map(|line| line.at).collect::<Vec<_>>(), [0, 10, 20, 30]);
    }

    #[test]
    fn the_range_of_a_scene_starts_before_its_first_action_and_doubles() {
        let seconds = |now: Micros| {
            let Scale { from, to } = Scale::of_scene(Some(23_000_000), now * 1_000_000);
            (from / 1_000_000, to / 1_000_000)
        };
        assert_eq!([25, 41, 380].map(seconds), [(20, 40), (20, 60), (20, 660)]);
    }
    #[test]
    fn filters_match_their_labels() {
        let taken = |line: &LogLine| {
            let all = Filter::CHOICES
                .into_iter()
                .filter(|(filter, _)| filter.matches(line, Some("pod/a")));
            all.map(|(_, words)| words.text()).collect::<Vec<_>>().join(", ")
        };
        assert_eq!(taken(&line(0, "pod/a", false)), "Everything, Pods");
        assert!(Filter::Selected.matches(&line(0, "pod/a", false), Some("pod/a")));
        assert_eq!(taken(&line(0, "node/a", true)), "Everything, Warnings, Nodes");
        assert_eq!(taken(&line(0, "cronjob/a/b", false)), "Everything, Workloads");
        let done = LogLine { about: None, ..line(0, "", true) };
        assert_eq!(taken(&done), "Everything, Warnings, User actions");
    }
}
