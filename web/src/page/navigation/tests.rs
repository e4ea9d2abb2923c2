//! Drives the reducer as the browser and the worker do.

mod work;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use base::Rng;
use protocol::{
    AuthorMessage, Message, SceneCommand, SceneMessage, SceneOutline, StepOutline, TutorialMessage,
};
use yew::Reducible;

use super::*;
use crate::page::testing::lesson;
use crate::page::{
    Action, Allowed, Arrangement, Diagnosis, DialogAction, LessonRules, Move, PresentAction,
    SimulatorAction,
};
use work::Work;

const OWN: &str = "#own/1";
const TUTORIAL: &str = "#own/2";
const DRAFT: &str = "#own/lesson-1";
const JOB: &str = "#lesson/job";
const EXAM: &str = "#lesson/exam-pod~1";
const LECTURE: &str = "#scene/2";
/// An address that the worker refuses.
const MISSING: &str = "#lesson/missing";
const RUNS: [&str; 8] = ["", OWN, TUTORIAL, DRAFT, JOB, EXAM, LECTURE, "#scene/3/2"];
const SCREENS: [Screen; 5] =
    [Screen::Play, Screen::Lessons, Screen::Learn, Screen::Teach, Screen::Present];

/// A browser tab, whose worker answers in order, but only when it's told to.
#[derive(Default)]
struct Tab {
    page: Rc<Page>,
    history: Vec<Address>,
    index: usize,
    /// The runs that the worker has yet to open.
    booting: VecDeque<String>,
    /// The run that it has.
    open_run: Option<String>,
    work: Work,
}

impl Tab {
    fn at(fragment: &str) -> Tab {
        let mut tab = Tab { history: vec![Address::parse(fragment)], ..Tab::default() };
        tab.reload();
        tab.settle();
        tab
    }

    fn address(&self) -> Address {
        self.history[self.index].clone()
    }

    fn reload(&mut self) {
        self.open_run = None;
        self.work.reload();
        self.page = Rc::new(Page::default().loaded_at(self.address()));
        self.booting = [self.address().run].into();
    }

    fn crash(&mut self) {
        self.open_run = None;
        self.act(Action::Simulator(SimulatorAction::Restarted));
        self.booting = [self.address().run].into();
    }

    fn go(&mut self, address: Address) {
        if address != self.address() {
            self.history.truncate(self.index + 1);
            self.history.push(address);
            return self.traverse(1);
        }
        self.traverse(0);
    }

    fn replace(&mut self, address: Address) {
        self.history[self.index] = address;
        self.traverse(0);
    }

    fn traverse(&mut self, distance: isize) {
        let previous = self.address();
        self.index = self.index.saturating_add_signed(distance).min(self.history.len() - 1);

        self.act(Action::Navigation(NavigationAction::Arrived(self.address())));
        if previous.run != self.address().run {
            self.booting.push_back(self.address().run);
        }
    }

    fn act(&mut self, action: Action) {
        let step = self.page.present.lecture.request;
        self.page = self.page.clone().reduce(action);

        let request = self.page.present.lecture.request;
        if request != step
            && let Some(SceneCommand::Play(step) | SceneCommand::Restore(step)) = request
        {
            self.booting.push_back(step.to_string());
        }
        for request in self.page.navigation.requests.clone() {
            match request {
                Request::Push(address) => self.go(address),
                Request::Replace(address) => self.replace(address),
                Request::Send(command) => {
                    panic!("{command:?} ends an activity that has its own run")
                }
            }
        }
    }

    fn receive(&mut self, message: Message) {
        self.act(Action::Worker(Box::new(message)));
    }

    /// Has the worker open or refuse the next run.
    fn answer(&mut self) {
        match self.booting.pop_front() {
            Some(run) if run == MISSING => self.refuse(),
            Some(run) => self.open(&run),
            None => {}
        }
    }

    fn refuse(&mut self) {
        if self.open_run.is_none() {
            self.open("#own/0");
        }
        if self.booting.is_empty() {
            self.act(Action::Navigation(NavigationAction::Refused(self.open_run.clone())));
        }
        self.receive(Message::Refused { reason: "No such lesson.".into() });
    }

    /// Sends the messages with which the worker opens a run.
    fn open(&mut self, run: &str) {
        let previous = self.open_run.replace(run.into());
        self.report_left_run(previous);
        let outline = |number: u32| SceneOutline {
            title: format!("Scene {number}"),
            steps: vec![StepOutline::default(); 2],
            ..SceneOutline::default()
        };

        self.receive(Message::Scene(SceneMessage::Outline((1..=4).map(outline).collect())));
        self.act(Action::Navigation(NavigationAction::Opened {
            is_latest: self.booting.is_empty(),
        }));
        self.receive(Message::Ready {
            version: String::new(),
            seed: String::new(),
            lessons: Vec::new(),
            path: Default::default(),
            show: None,
            scene: SceneAddress::parse(run),
        });
        self.act(Action::LessonRules(LessonRules { is_exam: run == EXAM, ..Default::default() }));
        self.receive(Message::Lesson(run.strip_prefix(LESSON).map(lesson)));
        self.restore_terminal(run);
        self.receive(Message::Author(AuthorMessage::Draft((run == DRAFT).then(Box::default))));
        if run == TUTORIAL {
            self.receive(Message::Tutorial(TutorialMessage::Contents(Some(Box::default()))));
        }
    }

    fn settle(&mut self) {
        while !self.booting.is_empty() {
            self.answer();
        }
    }

    /// Returns what the user sees.
    fn shown(&self) -> (Screen, String, Activity, Allowed) {
        (self.page.screen(), self.page.title(), self.page.activity.clone(), self.page.allowed())
    }
}

fn pick<T: Copy>(choices: &[T], rng: &mut Rng) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

#[test]
fn after_any_sequence_the_page_shows_its_address_its_unsaved_work_and_its_commands() {
    const MOVES: [Move; 4] = [Move::Next, Move::Previous, Move::NextSlide, Move::Reset];

    let mut opened = BTreeMap::new();
    for seed in 0..500 {
        let mut rng = Rng::new(seed);
        let mut tab = Tab::at(pick(&RUNS, &mut rng));
        // The test's output is shown only if it fails.
        println!("seed {seed}");

        for step in 0..60 {
            match rng.below(23) {
                0 | 1 => tab.go(Address::of_run(pick(&RUNS, &mut rng))),
                2..=4 => tab.act(Action::Screen(pick(&SCREENS, &mut rng))),
                5 | 6 => tab.act(Action::Present(PresentAction::Move(pick(&MOVES, &mut rng)))),
                7 | 8 => tab.traverse(pick(&[-2, -1, 1], &mut rng)),
                9 => pick::<fn(&mut Tab)>(&[Tab::reload, Tab::crash], &mut rng)(&mut tab),
                10 | 11 => tab.answer(),
                12 => tab.go(Address::of_run(MISSING)),
                13..=15 => tab.start_command(rng.below(2) == 0),
                16 => tab.fill_or_free_storage(),
                17 | 18 => tab.finish_writes(),
                19 => pick::<fn(&mut Tab)>(&[Tab::download, Tab::visit], &mut rng)(&mut tab),
                _ => tab.settle(),
            }

            let address = tab.address();
            assert_eq!(tab.page.navigation.address, address, "seed {seed}, step {step}");
            tab.check_saving();
            if tab.booting.is_empty() {
                tab.check_commands();
                let expected = opened
                    .entry(address.to_string())
                    .or_insert_with_key(|fragment| Tab::at(fragment).shown());
                assert_eq!(tab.shown(), *expected, "seed {seed}, step {step}, at {address}");
            }
        }
    }
}

/// Goes from the user's cluster to `run`, chooses the screens, and checks where that leads.
#[track_caller]
fn check(run: &str, screens: &[Screen], address: &str, title: &str) {
    let mut tab = Tab::at(OWN);
    tab.go(Address::of_run(run));
    tab.settle();

    for screen in screens {
        tab.act(Action::Screen(*screen));
        tab.settle();
    }
    assert_eq!((&*tab.address().to_string(), &*tab.page.title()), (address, title));
}

#[test]
fn each_screen_has_an_address_and_a_title() {
    check("", &[Screen::Learn], "#learn", "Learn · Orrery");
    check(OWN, &[Screen::Teach], "#teach/own/1", "Teach · Orrery");
    check(DRAFT, &[Screen::Teach, Screen::Learn], "#learn/own/lesson-1", "Learn · Orrery");
    check(LECTURE, &[Screen::Teach], "#teach/own/1", "Teach · Orrery");
    check(OWN, &[Screen::Present], "#present/own/1", "Present · Orrery");
    check(JOB, &[Screen::Play], "#play/lesson/job", "job · Playground · Orrery");
    check(JOB, &[Screen::Play, Screen::Learn], JOB, "job · Orrery");
    check(EXAM, &[], EXAM, "Exam: exam-pod~1 · Orrery");
    check(LECTURE, &[], LECTURE, "Scene 2 · Present · Orrery");
}

#[test]
fn leaving_an_activity_returns_to_the_users_cluster() {
    let title = "Orrery: a Kubernetes simulator";
    check(JOB, &[Screen::Lessons, Screen::Play], OWN, title);
    check(TUTORIAL, &[Screen::Lessons, Screen::Play], OWN, title);
    check(DRAFT, &[Screen::Teach, Screen::Play], OWN, title);
    check(LECTURE, &[Screen::Play], OWN, title);
}

#[test]
fn the_teach_page_is_no_way_out_of_an_exam() {
    check(
        EXAM,
        &[Screen::Teach, Screen::Play],
        "#play/lesson/exam-pod~1",
        "Exam: exam-pod~1 · Playground · Orrery",
    );
}

#[test]
fn the_teach_page_offers_a_draft_until_the_user_leaves_it() {
    let mut tab = Tab::at(DRAFT);
    tab.act(Action::Dialog(DialogAction::Assign("#13.abc.x".into())));
    tab.act(Action::Dialog(DialogAction::Close));
    assert_eq!(tab.page.screen(), Screen::Teach);
    assert!(tab.page.dialogs.share.lesson.is_some());

    tab.traverse(-1);
    assert_eq!(tab.page.dialogs.share, ShareState::default());
}

#[test]
fn a_page_covers_the_cluster_from_the_start() {
    for address in ["#learn", "#learn/own/1", "#learn/lesson/job", "#teach", "#teach/lesson/job"] {
        assert_eq!(Tab::at(address).page.arrangement(), Arrangement::Covered, "{address}");
    }
    assert_eq!(Tab::at(OWN).page.arrangement(), Arrangement::Columns);
}

#[test]
fn a_refused_address_returns_to_the_previous_one() {
    for previous in
        ["", "#learn/own/1", "#teach/own/1", "#present/own/1", JOB, "#play/lesson/job", LECTURE]
    {
        let mut tab = Tab::at(previous);
        tab.go(Address::of_run(MISSING));
        tab.settle();
        assert_eq!(tab.address().to_string(), previous);
    }
}

#[test]
fn an_exam_restricts_no_other_activity() {
    let check = |run: &str, expected: Allowed| {
        let mut tab = Tab::at(EXAM);
        tab.go(Address::of_run(run));
        tab.settle();
        assert_eq!(tab.page.allowed(), expected, "{run}");
    };
    let all = Allowed {
        diagnosis: Diagnosis::Shown,
        handles: true,
        hints: true,
        examples: true,
        other_lessons: true,
        saving: true,
    };
    let guided = Allowed { examples: false, ..all };

    check(OWN, all);
    check(DRAFT, all);
    check(JOB, guided);
    check(TUTORIAL, guided);
    check(LECTURE, Allowed { saving: false, ..guided });

    let unaided = Allowed { handles: false, hints: false, other_lessons: false, ..guided };
    check(EXAM, Allowed { diagnosis: Diagnosis::Exam, ..unaided });
}

#[test]
fn a_tutorial_does_not_unlock_an_exam() {
    let mut tab = Tab::at(EXAM);
    tab.receive(Message::Tutorial(TutorialMessage::Contents(Some(Box::default()))));
    assert_eq!(tab.page.allowed().diagnosis, Diagnosis::Exam);
}
