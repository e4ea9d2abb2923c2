//! Creates a run from a scenario, a lesson, a link or a saved file.

use std::collections::VecDeque;
use std::rc::Rc;

use base::{BTreeMap, Duration, Instant, Str};
use cluster::{Entry, Releases, read_log};
use grading::{Assignment, Unavailable};
use history::RunHistory;
use i18n::t;
use protocol::{ClassLink, Locks, Start, Subscription, View};
use scenario::{
    Fragment, InputKind, LinkError, Origin, Replayer, Report, Scenario, Share, SkipRecord,
    ViewSpec, Way, catalog, classify, copy, parse_fragment, way_to,
};
use viewmodel::Views;

use super::{Beside, BranchState, Opening, QuestionThread, Run};
use crate::observe::actions;
use crate::observe::decisions::Decisions;
use crate::observe::feed::Feed;

/// The scenario that the page opens by default.
pub(crate) const DEFAULT: &str = include_str!("../default.yaml");
/// The first branch has no name until the user gives it one, so that its label follows the language.
const FIRST_BRANCH_NAME: &str = "";

/// A message that explains why a run can't start.
pub type StartError = String;

/// A link whose log has been parsed.
pub(crate) struct ParsedLink {
    pub share: Share,
    pub log: Vec<Entry>,
    /// The time at which the run ends.
    end: Instant,
}

impl ParsedLink {
    /// Returns `None` unless `start` is a valid link to a run. Booting reports what is wrong with one.
    pub fn of(start: &Start) -> Option<ParsedLink> {
        let Start::Share(fragment) = start else { return None };
        let Ok(Fragment::Share(share)) = parse_fragment(fragment) else { return None };
        let (log, end) = share.run().ok()?;
        Some(ParsedLink { share: *share, log, end })
    }
}

impl Run {
    /// Creates the run that `start` describes. Of a scene file, this opens only the cluster.
    pub fn new(start: &Start) -> Result<Run, StartError> {
        match start {
            Start::Default | Start::Bench { .. } => Ok(Run::default_cluster()),
            Start::Sample(file) => {
                let manifests = DEFAULT.find("\nmanifests:").map_or("", |at| &DEFAULT[at..]);
                Run::from_file(&format!("{}{manifests}", file.trim_end()))
            }
            Start::Largest => Run::from_file(assets::text("largest.yaml")),
            Start::Lesson(name) => Run::from_lesson(name, 1),
            Start::Student { lesson, name } => {
                // Only a host can download.
                let assignment = Assignment::resolve(lesson, &mut |_| Err(Unavailable::Pending));
                Run::for_student(assignment, lesson, name)
            }
            Start::File(text) => Run::from_file(text),
            Start::Report(text) => Run::from_saved(text),
            Start::Share(text) if Report::is_saved(text) => Run::from_saved(text),
            Start::Share(fragment) => match parse_fragment(fragment) {
                Ok(Fragment::Nothing) => Ok(Run::default_cluster()),
                Ok(Fragment::Lesson { address, step }) => Run::from_lesson(&address, step),
                Ok(Fragment::Share(share)) => Run::from_share(&share),
                Err(error) => Err(t!("open-link-error", error)),
            },
        }
    }

    /// Like [`Run::new`], but continues this default run, which hasn't opened yet, if `start` begins
    /// the same way.
    pub(crate) fn reuse_for(self, start: &Start) -> Result<Run, StartError> {
        match start {
            Start::Default => Ok(self),
            Start::Share(fragment) => match parse_fragment(fragment) {
                Ok(Fragment::Share(share)) => {
                    Run::from_share_within(&share, Share::RUN_MAX, Some(self))
                }
                _ => Run::new(start),
            },
            _ => Run::new(start),
        }
    }

    /// Creates the default run.
    pub fn default_cluster() -> Run {
        let scenario = Scenario::parse(DEFAULT).expect("the default scenario is valid");
        let origin = Origin::Bare {
            cluster: scenario.cluster.clone(),
            seed: scenario.seed,
            manifests: scenario.manifests.clone(),
        };
        Run::of(&scenario, origin).expect("the default manifests are valid")
    }

    /// Opens an assigned lesson in the variant that the student's name selects. Until the student
    /// chooses one of several lessons, the default cluster runs.
    pub(crate) fn for_student(
        assignment: Result<Assignment, Unavailable>,
        lesson: &str,
        name: &str,
    ) -> Result<Run, StartError> {
        let assignment = assignment.map_err(|unavailable| match unavailable {
            Unavailable::Failed(reason) => reason,
            Unavailable::Pending => t!("download-canceled").into(),
        })?;

        let link = ClassLink { locks: Locks::default(), lesson: lesson.into() };
        match assignment.start(link.part(), name)? {
            Some(start) => Run::from_share(&start),
            None => Ok(Run::default_cluster()),
        }
    }

    /// Opens the built-in lesson at address `name`, at `step` (1-based).
    fn from_lesson(name: &str, step: usize) -> Result<Run, StartError> {
        let lesson = catalog::lesson(name).ok_or_else(|| {
            if catalog::exists(name) {
                t!("open-link-error", error = LinkError::Download(name.into()))
            } else {
                t!("open-unknown-lesson", name)
            }
        })?;
        let mut run = Run::of(&lesson, Origin::Lesson(name.into()))?;
        run.open_step(lesson, step.saturating_sub(1));
        Ok(run)
    }

    /// Opens `step` (0-based), replaying the solutions of the earlier steps first.
    fn open_step(&mut self, lesson: Scenario, step: usize) {
        if let Some(Way { log, at }) = way_to(&Rc::new(lesson.clone()), step) {
            self.replay = log.into();
            self.fast_forward_to = at;
            self.opening.notice = Some(t!("open-steps-completed", count = step));
        }
        self.begin_lesson(lesson, step, self.fast_forward_to);
    }

    fn from_file(text: &str) -> Result<Run, StartError> {
        match classify(text) {
            InputKind::Run => Run::from_saved(text),
            InputKind::Scenario | InputKind::Lesson => Run::from_scenario(text),
            _ => Run::from_import(text),
        }
    }

    fn from_scenario(text: &str) -> Result<Run, StartError> {
        let scenario = Scenario::parse(text).map_err(|error| t!("open-file-error", error))?;
        let mut run = Run::of(&scenario, Origin::File(text.into()))?;
        run.begin_lesson(scenario, 0, run.fast_forward_to);
        Ok(run)
    }

    /// Opens a run file, or replays a crash report up to, but not including, whatever crashed.
    fn from_saved(text: &str) -> Result<Run, StartError> {
        let report = Report::parse(text).map_err(|error| t!("open-file-error", error))?;
        let has_crashed = !Report::is_saved(text);
        let seen = report.seen.ok_or(if has_crashed {
            t!("recovery-nothing-to-restore")
        } else {
            t!("open-file-incomplete")
        })?;

        let mut run = Run::from_long_share(&report.to_share())?;
        if has_crashed {
            run.opening.reports_replay = false;
            run.opening.pauses = true;
            run.opening.notice =
                Some(match read_log(&report.log).unwrap_or_default().get(seen.done) {
                    Some(entry) => {
                        t!("recovery-after-command", command = actions::describe(&entry.command))
                    }
                    None => t!("recovery-after-internal-error").into(),
                });
        } else if seen.at > Share::RUN_MAX {
            let hours = seen.at.as_secs() / Duration::mins(60).as_secs();
            run.opening.notice = Some(t!("open-long-run", hours));
        }
        Ok(run)
    }

    /// Imports objects exported from a real cluster.
    fn from_import(text: &str) -> Result<Run, StartError> {
        let copied = copy(text).map_err(|error| t!("open-import-error", error))?;
        let scenario =
            Scenario::parse(&copied.file).map_err(|error| t!("open-import-error", error))?;
        let mut run = Run::of(&scenario, Origin::File(copied.file.into()))?;
        let count = copied.objects;
        run.opening.notice = Some(match &copied.left_out[..] {
            [] => t!("open-imported", count),
            skipped => t!("open-imported-with-skips", count, skipped = skipped.join(", ")),
        });
        Ok(run)
    }

    fn from_share(share: &Share) -> Result<Run, StartError> {
        Run::from_share_within(share, Share::RUN_MAX, None)
    }

    /// Like [`Run::from_share`], for a run that may be too long for a link.
    pub(super) fn from_long_share(share: &Share) -> Result<Run, StartError> {
        Run::from_share_within(share, Report::RUN_MAX, None)
    }

    fn from_share_within(
        share: &Share,
        max: Duration,
        preloaded: Option<Run>,
    ) -> Result<Run, StartError> {
        let scenario = share.scenario().map_err(|error| t!("open-link-error", error))?;
        let (log, end) = share.run_within(max).map_err(|error| t!("open-link-error", error))?;
        Run::replaying(ParsedLink { share: share.clone(), log, end }, scenario, preloaded)
    }

    /// Opens a link. See [`Run::reuse_for`] for `preloaded`.
    pub(crate) fn from_link(link: ParsedLink, preloaded: Option<Run>) -> Result<Run, StartError> {
        let scenario = link.share.scenario().map_err(|error| t!("open-link-error", error))?;
        Run::replaying(link, scenario, preloaded)
    }

    /// Creates the run that replays a link, which starts from `scenario`.
    fn replaying(
        link: ParsedLink,
        scenario: Scenario,
        preloaded: Option<Run>,
    ) -> Result<Run, StartError> {
        let ParsedLink { share, log, end } = link;
        let first_stop = log.first().map_or(end, |entry| entry.at.min(end));
        let releases = scenario::legacy::releases(&share);
        let mut run = match preloaded {
            Some(mut run) if run.origin == share.origin && run.cluster.now() < first_stop => {
                run.cluster.set_releases(releases);
                Run { title: scenario.title.clone(), ..run }
            }
            _ => Run::with_releases(&scenario, share.origin.clone(), releases)?,
        };

        run.opening.link = Some(Box::new(share.clone()));
        if let Some(progress) = &share.standing {
            run.help.clone_from(&progress.help);
            run.skip_record.clone_from(&progress.skip_record);
        }

        // A link to a lesson with no recorded actions opens it from scratch.
        let is_fresh = share.moment.is_none() && log.is_empty() && !scenario.steps.is_empty();
        let step = share.step.unwrap_or(1).saturating_sub(1) as usize;
        if is_fresh {
            match &share.origin {
                Origin::Lesson(_) => run.open_step(scenario, step),
                // An external lesson's solutions may never finish, so don't replay them.
                _ => run.begin_lesson(scenario, step, run.fast_forward_to),
            }
            return Ok(run);
        }

        run.fast_forward_to = end;
        run.question = QuestionThread::of(&share, &log);
        run.replay = log.into();
        run.opening.replayer = Some(Replayer::new(&share));
        run.opening.reports_replay = share.moment.is_some();
        if let Some(Ok(shown)) = share.view.as_ref().map(subscription_of) {
            run.first_diagram = Some(shown);
        }

        if scenario.steps.is_empty() {
            run.opening.playback_start = share.opened.map(|opened| Instant::START + opened);
        }

        run.begin_lesson(scenario, step, Instant::START + share.opened.unwrap_or_default());
        run.expect_progress(share.progress().cloned());
        run.draft = share.recording.clone();
        Ok(run)
    }

    pub(crate) fn of(scenario: &Scenario, origin: Origin) -> Result<Run, StartError> {
        Run::with_releases(scenario, origin, Releases::default())
    }

    fn with_releases(
        scenario: &Scenario,
        origin: Origin,
        releases: Releases,
    ) -> Result<Run, StartError> {
        let mut cluster =
            scenario.start_in(releases).map_err(|error| t!("open-manifests-error", error))?;

        let feed = Feed::open(&mut cluster);
        let past = RunHistory::new(&cluster, FIRST_BRANCH_NAME);
        let begun = cluster.now();
        let (first_diagram, notice) = match scenario.view.as_ref().map(subscription_of) {
            Some(Ok(shown)) => (Some(shown), None),
            Some(Err(notice)) => (None, Some(notice)),
            None => (None, None),
        };

        Ok(Run {
            origin,
            seed: scenario.seed,
            title: scenario.title.clone(),

            cluster,
            suspended: None,
            replay: VecDeque::new(),
            fast_forward_to: Instant::START + scenario.opens,
            // A finding's link shows the moment of the failure.
            opening: Opening {
                notice,
                pauses: scenario.name == drill::SCENARIO_NAME,
                ..Opening::default()
            },

            past,
            begun,
            branch_state: BranchState::default(),
            others: BTreeMap::new(),
            undone: Vec::new(),
            loading: None,
            branch_change: None,
            branches_revision: 0,

            feed,
            views: Views::default(),
            decisions: Decisions::default(),
            unsent_log: Vec::new(),
            first_diagram,
            visible_diagram: None,
            beside: Beside::None,

            help: Vec::new(),
            skip_record: SkipRecord::default(),
            locked_lesson: None,
            question: None,
            script: None,
            draft: Str::default(),
        })
    }
}

/// Converts a scenario's initial view to a subscription. Fails with a notice if the diagram doesn't
/// exist.
pub(crate) fn subscription_of(spec: &ViewSpec) -> Result<Subscription, String> {
    let view = View::named(&spec.diagram)
        .ok_or_else(|| t!("open-unknown-diagram", name = spec.diagram))?;
    let focus = spec.focus.as_ref().and_then(|focus| {
        let key = match focus.split('/').count() {
            // A key without a namespace refers to `default`.
            2 => focus.replacen('/', "/default/", 1),
            _ => focus.to_string(),
        };
        [key, focus.to_string()].into_iter().find(|key| viewmodel::subject_of(key).is_some())
    });
    Ok(Subscription::new(view, focus))
}
