//! Tests of member failures, partitions and recovery.

use super::*;

/// A cluster under test and the results of its script.
struct Story {
    members: Members,
    now: Instant,
}

/// Runs a script such as `stop3 write start3 run10` and checks each write's result: `ok` or the
/// error.
fn check(count: Id, script: &str, answers: &str) -> Story {
    let mut story = Story { members: Members::new(count, 1), now: Instant::START };
    let mut outcomes = Vec::new();
    for word in script.split_whitespace() {
        let (verb, number) =
            word.split_at(word.find(|c: char| c.is_ascii_digit()).unwrap_or(word.len()));
        let number: Id = number.parse().unwrap_or(1);
        let (members, now) = (&mut story.members, story.now);
        match verb {
            "stop" => members.stop(now, number),
            "start" => members.start(now, number, 1),
            "cut" => members.set_cut(now, number, true),
            "mend" => members.set_cut(now, number, false),
            "write" => (0..number).for_each(|_| assert!(members.write(now) > 0)),
            "read" => assert!(members.read(now) > 0),
            "shut" => members.shut_down(now, number),
            "run" => story.run(Duration::secs(number.into())),
            _ => panic!("{verb} means nothing"),
        }
        for (_, answer) in story.members.take_done() {
            outcomes.push(match answer {
                Ok(()) => "ok",
                Err(NoAnswer::TimedOut) => "late",
                Err(NoAnswer::LeaderFailed) => "lost",
                Err(NoAnswer::Stopped) => "stopped",
            });
        }
    }
    assert_eq!(outcomes.join(" "), answers, "{script}");
    story
}

impl Story {
    fn run(&mut self, span: Duration) {
        let until = self.now + span;
        while let Some(at) = self.members.next_wake().filter(|at| *at <= until) {
            self.members.advance(at);
        }
        self.now = until;
    }

    fn leaders(&self) -> Vec<Id> {
        self.members.states().filter(|member| member.leads).map(|member| member.id).collect()
    }
}

#[test]
fn the_first_member_leads_at_the_start() {
    assert_eq!(check(3, "", "").leaders(), [1]);
    assert_eq!(check(1, "write run1", "ok").leaders(), [1]);
}

#[test]
fn writes_wait_for_a_quorum() {
    let mut members = Members::new(5, 1);
    let number = members.write(Instant::START);
    assert_eq!(members.take_done(), []);
    let mut now = Instant::START;
    while members.waiting.contains_key(&number) {
        now = members.next_wake().expect("an answer is under way");
        members.advance(now);
    }
    assert_eq!(members.take_done(), [(number, Ok(()))]);
    let took = now - Instant::START;
    assert!(took >= DELAY.0 + DELAY.0 && took <= DELAY.1 + DELAY.1, "{took:?}");
}

#[test]
fn three_members_tolerate_one_failure() {
    check(3, "stop3 write run1", "ok");
    check(3, "stop1 run3 write run1", "ok");
    check(3, "stop2 stop3 run3 write run6 run2", "late");
    check(3, "stop2 stop3 run3 write run1 start3 run3", "ok");
}

#[test]
fn an_even_member_count_adds_no_fault_tolerance() {
    check(4, "stop4 write run1", "ok");
    check(4, "stop3 stop4 run3 write run8", "late");
    check(5, "stop4 stop5 run3 write run1", "ok");
}

#[test]
fn uncommitted_writes_are_lost_with_the_leader() {
    check(3, "write stop1 run8", "stopped");
    check(3, "write cut1 run8", "lost");
}

#[test]
fn graceful_shutdown_transfers_leadership() {
    let mut story = check(3, "shut1", "");
    story.run(Duration::millis(50));
    assert!(matches!(story.leaders()[..], [2]), "{:?}", story.leaders());
    assert!(!story.members.states().next().expect("etcd-1").running);
    check(3, "stop2 stop3 shut1 run2 start2 start3 run4 write run1", "ok");
}

#[test]
fn a_read_waits_for_a_leader() {
    check(3, "read", "ok");
    check(3, "stop1 read run3", "ok");
    check(3, "stop1 stop2 run3 read run59 run2", "late");
}

#[test]
fn only_the_majority_side_has_a_leader() {
    let story = check(3, "cut2 cut3 run5", "");
    assert!(matches!(story.leaders()[..], [2 | 3]), "{:?}", story.leaders());
    assert!(!story.members.answers(), "nobody on the side of the API server");
    let story = check(3, "cut3 run5 write run1", "ok");
    assert_eq!(story.leaders(), [1]);
}

#[test]
fn a_returning_member_catches_up_from_a_snapshot() {
    let writes = "write250 run1 ".repeat(8);
    let answers = vec!["ok"; 2_000].join(" ");
    let story = check(3, &format!("stop3 {writes} start3 run2"), &answers);
    let applied: Vec<u64> = story.members.states().map(|member| member.applied).collect();
    assert!(applied[0] > 2_000 && applied.iter().all(|count| *count == applied[0]), "{applied:?}");
}

#[test]
fn an_idle_cluster_schedules_no_work() {
    for script in
        ["write run1", "stop3 run5", "stop2 stop3 run5", "cut2 cut3 run9", "cut1 run9 mend1 run3"]
    {
        let answers = if script.starts_with("write") { "ok" } else { "" };
        let story = check(3, script, answers);
        assert_eq!(story.members.next_wake(), None, "{script}");
    }
}
