//! Reads the `scene` section of a file: its steps, and what each stage does.

use api::Json;
use base::Duration;
use base::shell_lines::joined_lines;
use protocol::{Phrase, SceneOutline, StageCard, StageOutline, StepOutline};

use super::{
    Chapter, Listing, Scene, SceneGoal, SceneStep, ScriptValues, Skip, Timing, chapter, commands,
    futures, goal, stage,
};
use crate::Share;
use crate::file::{self, Event, TimelineEvent, ViewSpec};
use crate::read::Fields;

/// The contents of the section. They are incomplete if an error was reported.
pub(crate) struct Section {
    pub(super) outline: SceneOutline,
    pub(super) steps: Vec<SceneStep>,
    pub(super) chapter: Chapter,
    pub(super) values: ScriptValues,
}

/// What a step gives to each of its stages.
#[derive(Default)]
struct StepDefaults {
    view: Option<ViewSpec>,
    is_failure: bool,
    /// Has the step's sentence, and what its diagram leaves out.
    outline: StageOutline,
}

impl Section {
    /// Reads the section, and reports its errors.
    pub(crate) fn read(fields: Fields<'_>) -> Section {
        let text = |key| fields.text(key).map(|text| text.trim().to_owned()).unwrap_or_default();
        let outline = SceneOutline {
            group: text("group"),
            notes: text("notes"),
            question: text("question"),
            answer: text("answer"),
            choices: stage::read_choices(&fields),
            is_live: fields.flag("live"),
            is_story: written_stages(fields.file()).any(|stage| stage.get("goal").is_some()),
            docs: fields
                .typed("docs", "an address that starts with https:// or http://", web_address)
                .unwrap_or_default(),
            ..SceneOutline::default()
        };
        if outline.is_story && outline.is_live {
            fields.report_error("live", "a scene whose stages have goals can't be \"live\"");
        }
        let values = goal::read_values(&fields);
        let mut section =
            Section { outline, steps: Vec::new(), chapter: Chapter::default(), values };

        let steps = fields.objects("steps");
        let count = written_stages(fields.file()).count();
        if steps.is_empty() {
            fields.report_error("steps", "a scene needs at least one step");
        } else if count > Scene::STAGES_MAX {
            let most = Scene::STAGES_MAX;
            fields.report_error(
                "steps",
                format!("a scene can have at most {most} stages, not {count}"),
            );
        } else {
            for step in steps {
                section.read_step(step);
            }
        }

        let length = section.steps.iter().fold(Duration::ZERO, |sum, step| sum + step.duration);
        if length > Share::RUN_MAX {
            fields.report_error("steps", "the stages together must last at most 24h");
        }
        if let Some(fields) = fields.object("chapter") {
            section.chapter = chapter::read(fields, &section.outline);
        }
        fields.finish();
        section
    }

    fn read_step(&mut self, fields: Fields<'_>) {
        let number = self.outline.steps.len() + 1;
        let name = fields.text("name").map_or_else(|| number.to_string(), |name| name.to_string());
        let is_failure = fields.flag("failure");
        let mut defaults = StepDefaults { is_failure, ..StepDefaults::default() };
        if self.outline.is_story {
            defaults.outline.is_in_story = true;
            defaults.outline.handles = Some(Vec::new());
        }

        let mut stages = Vec::new();
        let own_stages = fields.objects("stages");
        if own_stages.is_empty() {
            stages.push(self.read_stage(fields, &defaults));
        } else {
            defaults.view = file::step_view(&fields);
            defaults.outline = stage::read_inherited(&fields, &defaults.outline);
            defaults.outline.sentence =
                stage::read_sentence(&fields, &fields.text("text").unwrap_or_default());
            fields.finish();
            stages.extend(own_stages.into_iter().map(|stage| self.read_stage(stage, &defaults)));
        }

        stage::share_card_space(&mut stages);

        let summary =
            if defaults.outline.sentence.is_empty() { &stages[0] } else { &defaults.outline };
        let text = summary.text();
        self.outline.steps.push(StepOutline { name, text, is_failure, stages });
    }

    /// Adds what a stage does to `steps`, and returns what it shows.
    fn read_stage(&mut self, fields: Fields<'_>, defaults: &StepDefaults) -> StageOutline {
        let mut step = read_actions(&fields, defaults);
        if self.outline.is_live && (step.follows || step.futures.is_some()) {
            let key = if step.follows { "follow" } else { "futures" };
            fields.report_error(key, format!("a live scene can't have {key:?}"));
        }

        if self.outline.is_story {
            for key in
                ["follow", "futures", "pause", "skip"].into_iter().filter(|it| fields.has(it))
            {
                fields.report_error(
                    key,
                    format!("a scene whose stages have goals can't have {key:?}"),
                );
            }
        }

        // The room gets the diagram's summary, so the command only names the stage in the notes.
        let shows_summary = self.outline.is_live && !fields.has("text");
        let mut inherited = defaults.outline.clone();
        if shows_summary
            && let Some(TimelineEvent::Run(line)) = step.timeline.last().map(|it| &it.what)
        {
            let text = joined_lines(line).lines().next().unwrap_or_default().to_owned();
            inherited.sentence = vec![Phrase { text, parts: Vec::new() }];
        }
        let mut outline =
            StageOutline { shows_summary, ..stage::read(&fields, &self.outline, &inherited) };
        outline.goal = step.goal.as_ref().map(SceneGoal::outline);

        if self.outline.is_live {
            outline.setup = setup_commands(&step);
            step.setup_count = outline.setup.len();
        }

        let has_room = outline.card.is_none() && step.futures.is_none();
        if has_room
            && !self.outline.is_story
            && fields.has("run")
            && !fields.has("output")
            && let Some(Event { what: TimelineEvent::Run(line), .. }) = step.timeline.last()
            && (step.may_fail || commands::is_query(line))
        {
            outline.card = Some(StageCard::Output);
        }

        fields.finish();
        self.steps.push(step);
        outline
    }
}

/// Returns the commands at the start of a stage that only prepare files for its last action.
fn setup_commands(step: &SceneStep) -> Vec<String> {
    let Some((_, earlier)) = step.timeline.split_last() else { return Vec::new() };
    let setup = earlier.iter().map_while(|event| match &event.what {
        TimelineEvent::Run(line) if commands::only_prepares_files(line) => Some(line.to_string()),
        _ => None,
    });
    setup.collect()
}

/// Returns a file's stages without reading them. A step without `stages` is its own stage.
fn written_stages(root: &Json) -> impl Iterator<Item = &Json> {
    let steps = root.at(&[super::SECTION, "steps"]).map(Json::items).unwrap_or_default();
    steps.iter().flat_map(|step| match step.get("stages").map(Json::items) {
        Some(stages) if !stages.is_empty() => stages,
        _ => std::slice::from_ref(step),
    })
}

/// Accepts only addresses that are safe as the target of a link.
fn web_address(value: &Json) -> Option<String> {
    let address = value.as_str()?.trim();
    let is_web = address.starts_with("https://") || address.starts_with("http://");
    (is_web && !address.contains(char::is_whitespace)).then(|| address.to_owned())
}

fn read_actions(fields: &Fields<'_>, defaults: &StepDefaults) -> SceneStep {
    let mut timeline: Vec<Event> =
        fields.objects("timeline").into_iter().filter_map(file::event).collect();
    let sequence = read_run(fields, "run");
    let duration = fields.span("duration");
    if duration.is_some_and(|duration| duration > Scene::DURATION_MAX) {
        fields.report_error("duration", "\"duration\" must be at most 1h");
    }

    let timing = if !sequence.is_empty() {
        timeline = sequence.into_iter().map(|what| Event { at: Duration::ZERO, what }).collect();
        Timing::Sequence { last: duration }
    } else if duration.is_none() && !timeline.is_empty() {
        Timing::OpenEnded
    } else {
        Timing::Fixed
    };

    let step = SceneStep {
        view: file::step_view(fields).or_else(|| defaults.view.clone()),
        timeline,
        timing,
        interrupts: Vec::new(),
        skips: fields.objects("skip").into_iter().filter_map(read_skip).collect(),
        duration: duration.unwrap_or_default().min(Scene::DURATION_MAX),
        follows: fields.flag("follow"),
        pauses: fields.flag("pause"),
        may_fail: fields.flag("fails") || defaults.is_failure,
        setup_count: 0,
        futures: fields.object("futures").and_then(futures::read),
        checks: fields.objects("checks").into_iter().filter_map(file::check).collect(),
        passage: chapter::read_prose(fields, "passage"),
        listing: read_listing(fields),
        goal: fields.object("goal").map(|goal| read_goal(goal, duration.is_some())),
        recording: None,
    };
    check_actions(fields, &step);
    check_times(fields, &step, duration);
    step
}

fn read_goal(fields: Fields<'_>, has_duration: bool) -> SceneGoal {
    let goal = goal::read(&fields);
    let message = "only a task can have \"failed\"; give a hint, and let the solution repair it";
    fields.reject("failed", message);

    // A goal with a duration ends by itself.
    if !has_duration {
        goal::require_checks(&fields, "a goal");
        if goal.solution.is_empty() {
            fields.report_error("", "\"solution\" is missing: write what \"Show me\" does");
        }
    }
    fields.finish();
    goal
}

fn read_listing(fields: &Fields<'_>) -> Option<Listing> {
    let files = fields.file().get("files");
    fields.typed("listing", "the name of one of the \"files\"", |name| {
        let name = name.as_str()?;
        Some(Listing { name: name.into(), text: files?.get(name)?.as_str()?.into() })
    })
}

/// Reads a command, or a list of actions.
pub(super) fn read_run(fields: &Fields<'_>, key: &'static str) -> Vec<TimelineEvent> {
    if fields.has_list(key) {
        return file::solution_actions(fields.entries(key));
    }
    let line = fields.typed(key, "a command or a list of commands", Json::as_str);
    Vec::from_iter(line.map(|line| TimelineEvent::Run(line.trim_end().into())))
}

fn read_skip(fields: Fields<'_>) -> Option<Skip> {
    let from = fields.required_span("from");
    let to = fields.required_span("to");
    fields.finish();
    Some(Skip { from: from?, to: to? })
}

fn check_actions(fields: &Fields<'_>, step: &SceneStep) {
    if fields.has("run") && fields.has("timeline") {
        fields.report_error("run", "use either \"run\" or \"timeline\", not both");
    }

    let key = fields.spelling("timeline", "run");
    if step.timeline.len() > Scene::ACTIONS_MAX {
        fields
            .report_error(key, format!("a stage can have at most {} actions", Scene::ACTIONS_MAX));
    }
    if let Some(event) = step.timeline.iter().find(|event| event.what.command().is_none()) {
        fields.report_error(key, format!("the cluster has no action {:?}", event.what.words()));
    }

    // The counts of two futures hold only at the step's end, and Follow shows one cluster.
    if step.futures.is_some() && (step.timeline.is_empty() || !step.pauses || step.follows) {
        let message =
            "a step with \"futures\" needs an action and \"pause: true\", and no \"follow\"";
        fields.report_error("futures", message);
    }

    // Follow moves the clock on, so a later action would run late.
    if step.follows && step.timeline.len() != 1 {
        fields.report_error("follow", "a step with \"follow: true\" needs exactly one action");
    }
}

fn check_times(fields: &Fields<'_>, step: &SceneStep, duration: Option<Duration>) {
    let end = duration.unwrap_or(Scene::DURATION_MAX);
    let is_inside = step.timeline.iter().all(|event| event.at < end);
    if !is_inside || !step.timeline.is_sorted_by_key(|event| event.at) {
        let limit = if duration.is_some() { "\"duration\"" } else { "1h" };
        let message = format!("the actions must be in order, and within {limit}");
        fields.report_error(fields.spelling("timeline", "run"), message);
    }

    let edges = step.skips.iter().flat_map(|skip| [skip.from, skip.to]);
    if !edges.chain([end]).is_sorted() {
        fields.report_error("skip", "the waits must be in order, and within the step");
    }

    for key in ["skip", "futures"] {
        if fields.has(key) && !fields.has("duration") {
            fields.report_error(key, format!("a stage with {key:?} needs a \"duration\""));
        }
    }
}
