//! Checks that each component's diagram agrees with what the component did.
//!
//! `INSIDE_SEEDS=0..100` tries more random clusters.

mod api_server;
mod cloud;
mod controllers;
mod etcd;
mod kube_proxy;
mod kubelet;
mod request_path;
mod scheduler;
mod sizes;
mod stepping;

use std::ops::Range;

use diagram::Board;
use protocol::model::inside::{FRAME, Frame};
use protocol::{Clock, Command, DecisionCommand, Model, Subscription, TimeCommand, View};

use crate::page::Page;
use crate::panes::PANES;
use crate::random_apps::Application;

/// The time in which a generated application starts, and its faults show.
const SETTLE_MS: u64 = 45_000;

/// Returns the seeds of the random clusters.
pub fn seeds() -> Range<u64> {
    let default = if std::env::var_os("ORRERY_FULL").is_some() { "0..12" } else { "0..2" };
    let seeds = std::env::var("INSIDE_SEEDS").unwrap_or_else(|_| default.into());
    let (from, to) = seeds.split_once("..").expect("INSIDE_SEEDS is a range, such as 0..100");
    from.parse().unwrap()..to.parse().unwrap()
}

/// Starts a generated application with faults on a generated cluster.
pub fn random_cluster(seed: u64) -> Page {
    let mut page = Page::open(Application::generate(seed).scenario());
    page.send(Command::Subscribe(vec![Subscription::new(View::Cluster, None)]));
    page.pass(SETTLE_MS);
    page
}

/// Returns the frame of a component's diagram.
pub fn frame_of(board: &Board) -> &Frame {
    match board.item(FRAME).map(|item| &item.model) {
        Some(Model::Frame(frame)) => frame,
        _ => panic!("the diagram has no frame"),
    }
}

/// Opens a component, and returns its diagram for up to `count` decisions, stepping back from the one
/// that it opens with. The page then runs in the present again.
pub fn recent_decisions(page: &mut Page, shown: Subscription, count: usize) -> Vec<Board> {
    let view = shown.view;
    page.show(vec![shown]);

    let mut boards: Vec<Board> = Vec::new();
    while boards.len() < count {
        let board = &page.boards[&view];
        let decision = frame_of(board).decision;
        if decision.is_none()
            || boards.last().is_some_and(|last| frame_of(last).decision == decision)
        {
            break;
        }
        boards.push(board.clone());

        page.send(Command::Decision(DecisionCommand::Previous));
        page.pass(1);
    }

    page.send(Command::Time(TimeCommand::Now));
    page.send(Command::Clock(Clock::Play));
    page.pass(1);
    boards
}

/// Fails if a diagram overlaps itself, needs scrolling or has cut text in any pane.
#[track_caller]
pub fn assert_fits(view: View, board: &Board) {
    let errors: Vec<String> = PANES.iter().flat_map(|pane| pane.errors(view, board)).collect();
    assert!(errors.is_empty(), "{}\n{}", board.answer.text, errors.join("\n"));
}
