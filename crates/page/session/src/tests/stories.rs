//! Plays the guide's stories as readers do: by their goals, by **Show me** alone, and at random.
//!
//! `STORY=NAME` chooses one story, and `STORY_SEEDS=0..20` the random readers. A failure prints the
//! reader's commands and the replies.

use std::env;
use std::ops::Range;

use base::{Duration, Rng};
use cluster::Command;
use diagram::Board;
use diagram::still::{STORY_NARROW, STORY_WIDE, figure_layout};
use protocol::{Effect, GoalState, Handle, HandleKind, Step, Subject, View};
use scenario::{Scene, StoryRehearsal};
use viewmodel::Views;

use crate::observe::feed::{ClusterFacts, Feed};
use crate::run::subscription_of;
use crate::still::scene_check::check_scene;

const SHOP: &str = "story";
/// The most words of the story with all of its replies.
const WORDS_MAX: usize = 2_500;

fn stories() -> Vec<(String, Scene)> {
    let wanted = env::var("STORY").ok();
    let files = lessons::stories().into_iter();
    let files = files.filter(|(name, _)| wanted.as_ref().is_none_or(|wanted| wanted == name));
    let parse = |(name, text): (String, String)| {
        let scene = Scene::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        (name, scene)
    };
    files.map(parse).collect()
}

fn shop() -> Scene {
    let (_, text) = lessons::stories().into_iter().find(|(name, _)| name == SHOP).unwrap();
    Scene::parse(&text).unwrap()
}

/// Someone who has only what the page offers.
struct Reader<'a> {
    scene: &'a Scene,
    rehearsal: StoryRehearsal<'a>,
}

impl<'a> Reader<'a> {
    fn new(scene: &'a Scene) -> Reader<'a> {
        Reader { scene, rehearsal: StoryRehearsal::start(scene).unwrap() }
    }

    fn stage(&self) -> usize {
        self.rehearsal.story().stage()
    }

    /// Returns the current stage's diagram, as the page has it.
    fn figure(&self) -> (View, Board) {
        let mut shown = subscription_of(self.scene.view_of(self.stage()).unwrap()).unwrap();
        shown.subject = Subject::object(shown.focus.clone());

        let mut cluster = self.rehearsal.cluster().clone();
        let mut feed = Feed::open(&mut cluster);
        feed.skips_trials = true;
        let mut views = Views::default();
        views.subscribe(std::slice::from_ref(&shown));
        feed.drain(&mut cluster, &mut views, &mut Default::default());

        let mut board = Board::default();
        let (frames, _) = views.frame(&ClusterFacts { feed: &feed, cluster: &cluster });
        frames.iter().filter(|frame| frame.view == shown.view).for_each(|frame| board.apply(frame));
        let (_, outline) = self.scene.stages(0).nth(self.stage()).unwrap();
        (shown.view, board.for_stage(outline))
    }

    /// Returns the handles that a press is enough for, each with the key of its item.
    fn handles(&self) -> Vec<(String, Handle)> {
        let (_, board) = self.figure();
        let handles = board.handles().map(|(item, handle)| (item.key.clone(), handle));
        handles.filter(|(_, it)| matches!(it.effect, Effect::Run | Effect::Fault(_))).collect()
    }

    fn press_handle(&mut self, handle: &Handle) {
        self.rehearsal.enter(match &handle.effect {
            Effect::Fault(fault) => Command::Fault(crate::cluster_fault(fault).unwrap()),
            _ => Command::Terminal(handle.command("", "default").unwrap().into()),
        });
    }

    fn wait(&mut self, duration: Duration) {
        self.rehearsal.wait_for(duration, |_| false);
    }

    /// Describes each false sentence and each goal that its solution hasn't passed.
    fn complaints(&self) -> Option<String> {
        let map = self.scene.source_map();
        let mistakes = self.rehearsal.mistakes.iter();
        let lines =
            mistakes.map(|it| format!("line {}: {}", map.position(it.place).line, it.message));
        let lines = Vec::from_iter(lines).join("\n");
        (!lines.is_empty()).then(|| format!("{}\n{lines}", self.rehearsal.transcript))
    }
}

/// One press.
#[derive(Clone, Copy, Debug)]
enum Move {
    /// The first handle of this kind whose item's key starts with this text.
    Handle(HandleKind, &'static str),
    /// The goal's button with this text.
    Button(&'static str),
}

/// What each goal of the story asks for.
const INTENDED: &[&[Move]] = {
    use HandleKind::{Delete, Plug, Power, Replicas, StartPod, Unplug};
    use Move::{Button, Handle};
    const MORE: Move = Handle(Replicas(Step::Up), "deployment/");
    &[
        &[Handle(Power, "node/node-1")],
        &[Handle(StartPod, "node/node-2")],
        &[Button("Invent an address")],
        &[Handle(StartPod, "node/node-3")],
        &[Handle(StartPod, "node/node-1")],
        &[Handle(Delete, "pod/default/shop-4")],
        &[Handle(StartPod, "node/node-2")],
        &[Button("Write down \"three\"")],
        &[Handle(Delete, "pod/default/shop-")],
        &[Handle(Power, "node/node-2")],
        &[Button("Release version 2")],
        &[Button("Go back to version 1")],
        &[Button("Add a health check")],
        &[Button("Release version 2 again")],
        &[Button("Open the doors")],
        &[MORE, MORE, MORE, MORE],
        &[Button("A latte"), Button("A cocoa")],
        &[Handle(Delete, "pod/default/orders-")],
        &[Button("Add a volume"), Button("A cocoa")],
        &[Handle(Delete, "pod/default/orders-")],
        &[Handle(Unplug, "part/kube-controller-manager")],
        &[Handle(Delete, "pod/default/shop-")],
        &[Handle(Plug, "part/kube-controller-manager")],
        &[Button("Delete the shop"), Button("Apply the file")],
        &[Button("Start the minute")],
        &[MORE],
    ]
};

#[test]
fn the_story_can_be_played_by_its_goals_on_a_laptop_and_on_a_phone() {
    let scene = shop();
    let goals =
        scene.steps.iter().enumerate().filter_map(|(at, step)| Some((at, step.goal.as_ref()?)));
    assert_eq!(goals.clone().count(), INTENDED.len());

    let mut reader = Reader::new(&scene);
    for ((stage, goal), moves) in goals.zip(INTENDED) {
        reader.rehearsal.reach(stage);
        for next in *moves {
            reader.wait(Duration::secs(8));
            match *next {
                Move::Handle(kind, key) => reader.press_handle(&drawn_handle(&reader, kind, key)),
                Move::Button(text) => {
                    let button = goal.buttons.iter().position(|button| button.text == text);
                    reader.rehearsal.press(button.unwrap());
                }
            }
        }

        let is_done =
            reader.rehearsal.wait_for(Duration::secs(420), scenario::Story::is_stage_done);
        assert!(is_done, "{}\n{:?} stays open", reader.rehearsal.transcript, goal.text);
    }

    assert_eq!(reader.complaints(), None);
    assert!(reader.rehearsal.statuses.iter().all(|status| !status.was_shown));
}

/// Returns a handle that both of the figure's layouts draw.
fn drawn_handle(reader: &Reader<'_>, kind: HandleKind, key: &str) -> Handle {
    let is_wanted =
        |(item, handle): &(String, Handle)| handle.kind == kind && item.starts_with(key);
    let found = reader.handles().into_iter().find(is_wanted);
    let (_, handle) =
        found.unwrap_or_else(|| panic!("stage {} lacks {kind:?} on {key}", reader.stage()));

    let (view, board) = reader.figure();
    for pane in [STORY_WIDE, STORY_NARROW] {
        let (drawn, _) = figure_layout(view, &board, pane);
        let is_drawn = drawn.knobs().iter().any(|placed| placed.knob.handle.label == handle.label);
        assert!(is_drawn, "stage {} doesn't draw {:?} in {pane:?}", reader.stage(), handle.label);
    }
    handle
}

#[test]
fn each_story_plays_with_show_me_alone_and_answers_its_wrong_moves() {
    let check = |(name, scene): (String, Scene)| {
        let check = check_scene(&scene.text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let findings = check.validation.findings.into_iter().chain(check.warnings);
        Vec::from_iter(
            findings.map(|finding| format!("{name}, {}: {}", finding.step, finding.what)),
        )
    };
    let findings = sweep::in_parallel(stories(), check).concat();
    assert!(findings.is_empty(), "{}", findings.join("\n"));
}

#[test]
fn no_reader_is_locked_out_or_told_something_false() {
    let stories = stories();
    let readers = stories.iter().flat_map(|story| seeds(&story.0).map(move |seed| (story, seed)));
    let failures = sweep::in_parallel(readers, |((name, scene), seed)| {
        let complaints = read_at_random(scene, seed).complaints()?;
        Some(format!("== STORY={name} STORY_SEEDS={seed}..{}\n{complaints}", seed + 1))
    });

    let failures = Vec::from_iter(failures.into_iter().flatten());
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

fn seeds(story: &str) -> Range<u64> {
    if let Ok(range) = env::var("STORY_SEEDS") {
        let (start, end) = range.split_once("..").expect("STORY_SEEDS is a range such as 0..20");
        return start.parse().unwrap()..end.parse().unwrap();
    }
    match (env::var_os("ORRERY_FULL"), story) {
        (Some(_), SHOP) => 0..200,
        (Some(_), _) => 0..25,
        (None, _) => 0..2,
    }
}

/// Presses whatever is offered, also after a goal has passed, and then asks for help or scrolls on.
fn read_at_random(scene: &Scene, seed: u64) -> Reader<'_> {
    let mut rng = Rng::stream(seed, "reader");
    let mut reader = Reader::new(scene);
    let last = scene.steps.len() - 1;

    loop {
        make_moves(&mut reader, &mut rng, 5);
        if rng.below(2) == 0 {
            reader.rehearsal.show();
            make_moves(&mut reader, &mut rng, 2);
        }
        if reader.stage() == last {
            break;
        }

        // Scrolling back sends nothing, so it needs no move of its own.
        let distance = if rng.below(8) == 0 { 2 + rng.below(3) as usize } else { 1 };
        reader.rehearsal.reach((reader.stage() + distance).min(last));
    }
    reader.rehearsal.show();

    let has_passed = |status: &&protocol::GoalStatus| status.state == GoalState::Passed;
    let passed = reader.rehearsal.statuses.iter().filter(has_passed).map(|status| status.stage);
    let mut passed = Vec::from_iter(passed);
    passed.dedup();
    let goals = scene.steps.iter().filter(|step| step.goal.is_some()).count();
    assert!(passed.len() == goals || reader.complaints().is_some(), "seed {seed} skips a goal");
    reader
}

fn make_moves(reader: &mut Reader<'_>, rng: &mut Rng, most: u64) {
    let goal = reader.scene.steps[reader.stage()].goal.as_ref();
    let button_count = goal.map_or(0, |goal| goal.buttons.len());

    for _ in 0..rng.below(most + 1) {
        let handles = reader.handles();
        if handles.len() + button_count == 0 {
            return;
        }
        let choice = rng.below((handles.len() + button_count) as u64) as usize;
        match handles.get(choice) {
            Some((_, handle)) => reader.press_handle(handle),
            None => reader.rehearsal.press(choice - handles.len()),
        }

        // Now and then, the reader is away for long enough that a node counts as lost.
        reader.wait(match rng.below(100) {
            0 => Duration::secs(400),
            1..5 => Duration::secs(70),
            _ => Duration::millis(rng.between(200, 5_000)),
        });
    }
}

#[test]
fn the_story_is_short() {
    let scene = shop();
    let mut words = 0;
    for (index, step) in scene.steps.iter().enumerate() {
        let mut texts = vec![&step.passage];
        if let Some(goal) = &step.goal {
            texts.push(&goal.text);
            texts.extend(goal.buttons.iter().map(|button| &button.text));
            texts.extend(goal.replies.iter().map(|reply| &reply.text));
        }
        let count = |text: &String| scene.markdown(index, text).split_whitespace().count();
        words += texts.into_iter().map(count).sum::<usize>();
    }
    assert!(words <= WORDS_MAX, "{words} words");
}
