//! Compares what diagrams draw with the API objects: names, status words, counts and completeness.
//!
//! The tests that play the examples and the lessons call this for each state. It reads only a
//! scene's text, figures and item keys, and takes the facts from the API server, never from the view
//! model. `TRUE_PICTURES=1` prints the ratios that no rule covers. Summaries are left to the
//! [oracle](super::oracle).

mod counts;
mod coverage;
mod objects;
mod tests;

use std::collections::BTreeSet;
use std::rc::Rc;

use cluster::Cluster;
use diagram::{Board, Figure, Scene, Size, layout};
use protocol::{ROWS, Subscription, View};
use scenario::History;
use viewmodel::Views;

use crate::observe::decisions::{Decisions, DisplayedBranch};
use crate::observe::feed::Feed;
use crate::tests::oracle::api_objects::Api;

/// A large pane, which has the most text.
const LARGE: Size = Size { w: 1200.0, h: 560.0 };
/// A lesson's pane, in which the most is folded.
const SMALL: Size = Size { w: 582.0, h: 330.0 };

/// The result of checking any number of diagrams.
#[derive(Default)]
pub(crate) struct Tally {
    states: usize,
    scenes: usize,
    checks: usize,
    errors: BTreeSet<String>,
    /// The texts with a ratio that no rule covers.
    unchecked: BTreeSet<String>,
}

impl Tally {
    /// Adds the result for one state of a cluster.
    pub fn add(&mut self, state: &str, other: Tally) {
        let errors = other.errors.iter().map(|error| format!("{state}: {error}")).collect();
        self.merge(Tally { states: 1, errors, ..other });
    }

    /// Adds the result for another diagram of the same state.
    pub fn merge(&mut self, other: Tally) {
        self.states += other.states;
        self.scenes += other.scenes;
        self.checks += other.checks;
        self.errors.extend(other.errors);
        self.unchecked.extend(other.unchecked);
    }

    /// Returns what was false.
    pub fn errors(&self) -> Vec<String> {
        self.errors.iter().cloned().collect()
    }

    pub fn print_totals(&self) {
        let Tally { states, scenes, checks, .. } = self;
        println!("{checks} checks of {scenes} drawings in {states} states");
        if std::env::var_os("TRUE_PICTURES").is_some() {
            self.unchecked.iter().for_each(|text| println!("unchecked: {text}"));
        }
    }

    /// Prints the totals, and fails if a picture was false.
    #[track_caller]
    pub fn assert_true(&self) {
        self.print_totals();
        assert!(self.errors.is_empty(), "false pictures:\n{}", self.errors().join("\n"));
    }
}

/// Checks every diagram of a cluster. `shown` chooses the focus of one of them.
pub(crate) fn check_all(cluster: &Cluster, shown: &Subscription) -> Tally {
    let subscribe = |view| match view == shown.view {
        true => shown.clone(),
        false => Subscription::new(view, None),
    };
    // A component's diagram shows a past decision, which `tests/it/inside` compares with its outcome.
    let views = ROWS.iter().map(|row| row.view).filter(|view| !view.is_inside());
    let subscriptions: Vec<Subscription> = views.map(subscribe).collect();

    let api = Api::read(cluster);
    let mut tally = Tally::default();
    for (view, board) in boards(cluster, &subscriptions) {
        let sizes: &[Size] = if view == shown.view { &[LARGE, SMALL] } else { &[LARGE] };
        check_sizes(&api, view, &board, sizes, &mut tally);
    }
    tally
}

/// Checks one diagram of a cluster.
pub(crate) fn check_board(cluster: &Cluster, view: View, board: &Board) -> Tally {
    let mut tally = Tally::default();
    if !view.is_inside() {
        check_sizes(&Api::read(cluster), view, board, &[LARGE, SMALL], &mut tally);
    }
    tally
}

/// Returns the diagrams that a page would get on opening the cluster.
pub(crate) fn boards(cluster: &Cluster, subscriptions: &[Subscription]) -> Vec<(View, Board)> {
    boards_since(cluster, cluster, subscriptions)
}

/// Like [`boards`]. A component's diagram also finds the decisions since the state `earlier`.
pub(crate) fn boards_since(
    earlier: &Cluster,
    cluster: &Cluster,
    subscriptions: &[Subscription],
) -> Vec<(View, Board)> {
    let mut cluster = cluster.clone();
    let mut feed = Feed::open(&mut cluster);
    let mut views = Views::default();
    views.subscribe(subscriptions);
    feed.drain(&mut cluster, &mut views, &mut History::default());

    let past = history::RunHistory::new(earlier, "main");
    let displayed =
        DisplayedBranch { cluster: &mut cluster, feed: &feed, past: &past, branch: past.live() };
    let (frames, _) = Decisions::default().frame(&mut views, displayed);
    let board_of = |frame| {
        let mut board = Board::default();
        board.apply(&frame);
        (frame.view, board)
    };
    frames.into_iter().map(board_of).collect()
}

fn check_sizes(api: &Api, view: View, board: &Board, sizes: &[Size], tally: &mut Tally) {
    for size in sizes {
        let scene = layout(view, board, *size);
        let mut picture = Picture { api, view, board, texts: texts_of(&scene), scene, tally };
        picture.tally.scenes += 1;

        objects::check(&mut picture);
        counts::check(&mut picture);
        coverage::check(&mut picture);
    }
}

/// One drawing, and the objects that it should agree with.
struct Picture<'a> {
    api: &'a Api,
    view: View,
    board: &'a Board,
    scene: Scene,
    texts: Vec<Text>,
    tally: &'a mut Tally,
}

/// A line of a drawing.
#[derive(Clone)]
struct Text {
    words: String,
    /// The keys of the items that it's drawn on, innermost first.
    within: Vec<String>,
}

impl Picture<'_> {
    fn expect(&mut self, holds: bool, error: impl FnOnce() -> String) {
        self.tally.checks += 1;
        if !holds {
            self.tally.errors.insert(format!("{:?}: {}", self.view, error()));
        }
    }

    /// Returns the lines that are drawn on an item, but not on an item inside it.
    fn texts_on(&self, key: &str) -> Vec<String> {
        let is_own = |text: &&Text| text.within.first().is_some_and(|first| first == key);
        self.texts.iter().filter(is_own).map(|text| text.words.clone()).collect()
    }
}

fn texts_of(scene: &Scene) -> Vec<Text> {
    let mut figures: Vec<&Rc<Figure>> = scene.figures().collect();
    figures.sort_by(|a, b| (a.w * a.h).total_cmp(&(b.w * b.h)));

    let locate = |(words, area): (String, diagram::Area)| {
        let (x, y) = (area.x + area.w / 2.0, area.y + area.h / 2.0);
        let around = figures.iter().filter(|figure| {
            (figure.x..figure.x + figure.w).contains(&x)
                && (figure.y..figure.y + figure.h).contains(&y)
        });
        let within = around.map(|figure| figure.key().unwrap_or("button").to_owned()).collect();
        Text { words, within }
    };
    scene.texts().into_iter().map(locate).collect()
}
