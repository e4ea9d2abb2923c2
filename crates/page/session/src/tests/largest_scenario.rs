//! Tests the largest scenario at a small fraction of its size: progress, and the reach of rewinding.

use base::{Duration, Instant};
use history::Limits;
use protocol::{Clock, Command, Start, TimeCommand};
use scenario::Scenario;

use crate::tests::page::{Page, running};

const LARGEST: &str = include_str!("../../../../../content/data/largest.yaml");

/// Opens the scenario with 10 nodes and one team, whose ten Deployments have `replicas` Pods each.
fn open(replicas: u32) -> Page {
    let file = LARGEST.replace("nodes: 5000", "nodes: 10").replace("seq 30", "seq 1");
    Page::open(Start::File(file.replace("--replicas=500", &format!("--replicas={replicas}"))))
}

fn seek(page: &mut Page, seconds: u64) {
    page.send(Command::Time(TimeCommand::Go { branch: None, at: seconds * 1_000_000 }));
}

#[test]
fn the_scenario_has_the_stated_size() {
    assert_eq!(Scenario::parse(LARGEST).unwrap().cluster.nodes, 5_000);
    assert!(LARGEST.contains("$(seq 30)") && LARGEST.contains("--replicas=500"));
    let mut page = open(2);
    page.pass(15_000.0);
    page.finish("kubectl get pods -n team-1 --no-headers | grep -c Running");
    assert_eq!((page.terminal.trim(), &page.progress), ("20", &None));
}

#[test]
fn a_large_scale_up_shows_its_progress() {
    let mut page = open(0);
    page.pass(2_000.0);
    // The quota stalls the scale-up, and keeps this test small.
    page.finish("kubectl create quota few -n team-1 --hard=pods=5");
    page.finish("kubectl scale deployment web -n team-1 --replicas=3000");
    page.until("progress", |page| page.progress.as_ref().is_some_and(|it| it.done == 5.0 / 3e3));
    assert_eq!(page.progress.as_ref().unwrap().text, "Starting Pods: 5 of 3000 are ready.");
    page.until("the end of a stalled scale-up's progress", |page| page.progress.is_none());
}

#[test]
fn a_seek_out_of_reach_goes_to_the_earliest_time_in_reach() {
    let mut page = open(3);
    let limits = Limits { checkpoint_bytes: 0, replayed_objects: 200 };
    page.host.run.as_mut().unwrap().past_mut().set_limits(limits);
    page.pass(10_000.0);
    page.finish("kubectl scale deployment web -n team-1 --replicas=60");
    page.pass(20_000.0);
    page.send(Command::Clock(Clock::Pause));

    seek(&mut page, 8);
    page.pass(100.0);
    assert!(page.notice.contains("too large to rewind that far"), "{}", page.notice);
    let earliest = page.look.clone().expect("an earlier time is shown");
    assert!((10_000_000..30_000_000).contains(&earliest.at) && earliest.progress.is_none());

    page.notice.clear();
    seek(&mut page, earliest.at / 1_000_000 + 1);
    page.pass(100.0);
    assert_eq!((page.at / 1_000_000, page.notice.as_str()), (earliest.at / 1_000_000 + 1, ""));

    page.send(Command::Time(TimeCommand::Undo));
    assert_eq!(page.notice, "This cluster is too large to rewind to that action.");
    assert_eq!(page.branches.1.len(), 1);
}

#[test]
fn a_slow_undo_estimates_its_time_and_can_be_canceled() {
    let mut page = running();
    // No further checkpoint is due, so the undo replays the whole run.
    let run = page.host.run.as_mut().unwrap();
    run.past_mut().set_limits(Limits { checkpoint_bytes: 0, ..Limits::default() });
    run.cluster_mut().run_until(Instant::START + Duration::mins(10));
    page.finish("kubectl scale deployment web --replicas=4");
    page.send(Command::Time(TimeCommand::Undo));
    (0..25).for_each(|_| page.run_slow_slice());
    assert!(page.look.as_ref().is_some_and(|look| look.seconds_left.is_some()), "{:?}", page.look);
    page.send(Command::Time(TimeCommand::Now));
    assert_eq!((&page.look, page.branches.1.len()), (&None, 1));
}
