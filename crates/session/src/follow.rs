//! Follow this change: the clock holds at each hop of what a command or a request did.
//!
//! To follow a command, the cluster is brought back as it was just before. One copy of that goes ahead to find the hops,
//! and another one stands on the stage and goes from hop to hop. The cluster itself waits, and goes on where the copy has
//! come to: runs repeat, so nothing of them differs.

use std::collections::VecDeque;

use base::Duration;
use cluster::{Cluster, Entry};
use history::step;
use i18n::t;
use protocol::{FollowCommand, Message, Stop, Story};
use viewmodel::{Thread, Write};

use crate::Host;
use crate::feed::{instant, write};
use crate::source::Reading;

/// After so long without a hop the story has ended, and it is never longer than the second.
const QUIET: Duration = Duration::secs(60);
const LENGTH_MAX: Duration = Duration::secs(600);
/// Events that are looked through for it.
const EVENTS_MAX: u32 = 200_000;

/// What is followed just now.
pub struct Following {
    story: Story,
    /// The cluster just before the command, with the command and all that was done after it; none for a request, which
    /// changes nothing.
    before: Option<(Cluster, VecDeque<Entry>)>,
}

impl Following {
    /// The hop at which the clock holds.
    pub fn at(&self) -> u32 {
        self.story.at
    }
}

/// The hops of a command: a copy goes ahead until nothing more comes of it.
fn hops(number: u32, before: &Cluster, log: &VecDeque<Entry>) -> Vec<Stop> {
    let mut thread = Thread::new(number, &Reading(before));
    let (mut cluster, mut left) = (before.clone(), log.clone());
    let (begun, mut seen) = (cluster.now(), cluster.server().revision());
    let mut until = begun + QUIET;
    for _ in 0..EVENTS_MAX {
        if !step(&mut cluster, &mut left, until) {
            break;
        }
        let writes = cluster.server().writes().take_while(|write| write.revision > seen);
        let fresh: Vec<Write> = writes.map(write).collect();
        for write in fresh.iter().rev() {
            if thread.hear(write, &Reading(&cluster)) {
                until = (cluster.now() + QUIET).min(begun + LENGTH_MAX);
            }
        }
        seen = cluster.server().revision();
    }
    // What came of it is said of the moment at which the last of it was done.
    let (mut cluster, mut left) = (before.clone(), log.clone());
    while step(&mut cluster, &mut left, thread.ended()) {}
    cluster.run_until(thread.ended());
    thread.close(cluster.now(), &Reading(&cluster))
}

impl Host {
    /// Begins to follow something, goes to another hop, or lets the clock go on.
    pub(crate) fn follow(&mut self, command: FollowCommand, wall: f64) {
        match command {
            FollowCommand::Change(number) => {
                self.end_follow(wall);
                self.follow_change(number, wall);
            }
            FollowCommand::Request(id) => {
                self.end_follow(wall);
                let story = self.requests.find(id).cloned();
                self.following = story.map(|story| Following { story, before: None });
                self.hold(0);
            }
            FollowCommand::Go(at) => {
                let stops = self.following.as_ref().map_or(0, |now| now.story.stops.len());
                if at as usize >= stops { self.end_follow(wall) } else { self.hold(at as usize) }
            }
            FollowCommand::End => self.end_follow(wall),
        }
    }

    fn follow_change(&mut self, number: Option<u32>, wall: f64) {
        self.present(wall);
        let Some(run) = &mut self.run else { return };
        run.drain();
        let deed = run
            .own
            .deeds
            .iter()
            .rfind(|deed| !deed.is_fault() && number.is_none_or(|n| n == deed.number));
        let before = deed.and_then(|deed| {
            let then = run.way_before(deed.number)?.arrived();
            let mut before = run.just_before(deed.number, then);
            // What else happens at that instant comes before the command.
            before.run_until(deed.at);
            Some((deed, before))
        });
        let Some((deed, before)) = before else {
            return self.notice(t!("notice-nothing-to-follow"));
        };
        let (title, number) = (deed.text(), deed.number);
        let log: VecDeque<Entry> =
            run.cluster.log()[number as usize - 1..].iter().cloned().collect();
        let stops = hops(number, &before, &log);
        if !stops.is_empty() {
            let before = Some((before, log));
            self.following = Some(Following { story: Story { title, stops, at: 0 }, before });
            self.hold(0);
        }
    }

    /// Holds the clock at a hop. The first one is before the command.
    fn hold(&mut self, at: usize) {
        let (Some(run), Some(following)) = (&mut self.run, &mut self.following) else { return };
        if let Some((before, log)) = &following.before {
            let until = instant(following.story.stops[at].at);
            if at == 0 || until < run.cluster.now() {
                run.show(before.clone(), log.clone(), until);
            }
            if at > 0 {
                run.come(until);
            }
        }
        following.story.at = at as u32;
        self.out.push(Message::Follow(Some(Box::new(following.story.clone()))));
        self.show_anew();
    }

    /// The clock goes on from where the copy has come to, or from where it was if that is later.
    pub(crate) fn end_follow(&mut self, wall: f64) {
        let (Some(run), Some(following)) = (&mut self.run, self.following.take()) else { return };
        if following.before.is_some() {
            let at = run.cluster.now();
            run.back();
            run.cluster.run_until(at.max(run.cluster.now()));
        }
        self.pace.play(self.pace.playing(), wall, run.cluster.now());
        self.out.push(Message::Follow(None));
        self.show_anew();
    }
}
