//! Tests the host through the page's protocol, with a fake wall clock.

mod workload;

use std::panic::catch_unwind;

use base::Duration;
use protocol::{
    Clock, Command, Fault, Kind, Message, Outcome, Speed, Start, TerminalCommand, TimeCommand,
    TimeMessage, UserAction, View,
};
use scenario::{Fragment, Report, Share, parse_fragment};

use crate::tests::page::{Page, VERSION, crash, running};
use crate::{Host, Next};

#[test]
fn autosave_during_a_link_replay_keeps_the_whole_log() {
    let mut page = Page::open(Start::Default);
    page.run("kubectl create deployment own --image=nginx");
    page.send(Command::Share { from_start: false });
    let log = |fragment: &str| {
        let (link, _) = crate::run::Attachments::split(fragment).unwrap();
        match parse_fragment(&link) {
            Ok(Fragment::Share(share)) => share.log,
            _ => panic!("no link: {fragment}"),
        }
    };
    let mut host = Host::default();
    let start = Start::Share(page.fragment.clone());
    host.handle(Command::Boot { start }, &|| 0.0, &|| 0.0);
    host.take();
    host.handle(Command::Time(TimeCommand::Keep), &|| 0.0, &|| 0.0);
    let kept = host.take().into_iter().find_map(|message| match message {
        Message::Time(TimeMessage::Kept { fragment, .. }) => Some(fragment),
        _ => None,
    });
    assert!(log(&page.fragment).contains("create deployment own"));
    assert_eq!(log(&kept.unwrap()), log(&page.fragment));
}

#[test]
fn a_preloaded_cluster_is_identical() {
    let opened = |expects: bool| {
        let mut host = Host::default();
        if expects {
            host.expect();
            while host.slice(&|| 0.0) == Next::Now {}
        }
        host.handle(Command::Boot { start: Start::Default }, &|| 0.0, &|| 0.0);
        while host.slice(&|| 0.0) == Next::Now {}
        let run = host.run().unwrap();
        assert!(!run.is_fast_forwarding());
        (run.now(), run.cluster().trace_hash())
    };
    assert_eq!(opened(true), opened(false));
}

#[test]
fn the_default_cluster_runs_within_a_second() {
    let mut page = Page::open(Start::Default);
    page.pass(1_000.0);
    assert!(page.alive(), "{:?}", page.words(Kind::Pod, ""));
}

#[test]
fn the_control_plane_node_joins_the_other_nodes_only_while_it_runs_other_pods() {
    let mut page = running();
    let is_apart = |page: &Page| page.items[&View::Cluster]["node/control-plane"].parent.is_some();
    assert_eq!(page.words(Kind::Node, ""), ["Ready"; 4]);
    assert!(is_apart(&page));
    let is_part = |key: &String| key.contains("kube-proxy") || key.contains("control-plane");
    assert!(!page.pods().iter().any(is_part), "{:?}", page.pods());
    let there = r#"{"spec":{"nodeName":"control-plane"}}"#;
    page.run(&format!("kubectl run guest --image=nginx --overrides='{there}'"));
    page.until("the guest is on its node", |page| {
        page.words(Kind::Pod, "guest") == ["Running"] && !is_apart(page)
    });
    page.run("kubectl delete pod guest --wait=false");
    page.until("the node stands for the control plane again", is_apart);
}

#[test]
fn frames_show_a_deleted_pod_being_replaced() {
    let mut page = running();
    let before = page.pods();
    page.run("kubectl delete pod -l app=web --wait=false");
    page.until("three new pods", |page| {
        page.alive() && !page.pods().iter().any(|pod| pod.contains("/web-") && before.contains(pod))
    });
    assert!(page.pulses > 0, "no write was animated");
    let deployment = page.items[&View::Deployment].values();
    let existing = deployment.filter(|item| item.model != protocol::Model::DeletedPod);
    assert_eq!(existing.filter(|item| item.kind == Kind::Pod).count(), 3);
}

#[test]
fn pause_stops_the_clock_and_step_advances_it() {
    let mut page = running();
    page.send(Command::Clock(Clock::Pause));
    page.pass(50.0);
    let held = page.at;
    page.pass(500.0);
    assert_eq!(page.at, held);
    page.send(Command::Clock(Clock::Step));
    page.pass(50.0);
    assert!(page.at > held);
    assert_eq!(page.host.slice(&|| page.wall.get()), Next::Never);
}

#[test]
fn the_clock_runs_at_the_selected_speed() {
    let mut page = running();
    page.send(Command::Clock(Clock::Speed(Speed::Times(8.0))));
    let from = page.at;
    page.pass(1_000.0);
    let passed = (page.at - from) as f64 / 1e6;
    assert!((7.0..9.0).contains(&passed), "{passed} s at 8×");
}

#[test]
fn the_terminal_answers_and_a_watch_is_interrupted() {
    let mut page = running();
    page.run("kubectl get nodes");
    page.until("an answer", |page| page.code.is_some());
    assert!(page.terminal.contains("node-2"), "{}", page.terminal);
    page.run("kubectl get pods -w");
    page.pass(200.0);
    assert_eq!(page.code, None);
    page.send(Command::Terminal(TerminalCommand::Interrupt { id: 1 }));
    assert_eq!(page.code, Some(130));
}

#[test]
fn the_editor_applies_manifests_and_locates_errors() {
    let mut page = running();
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: v\n";
    page.send(Command::Apply { yaml: map.into() });
    page.until("an answer", |page| !page.applied.0.is_empty());
    assert_eq!(page.applied.0, ["configmap/a created"]);
    page.send(Command::Apply { yaml: map.replace("\ndata:", "\ndato:") });
    page.until("a refusal", |page| !page.applied.1.is_empty());
    assert_eq!((page.applied.1[0].line, page.applied.1[0].column), (5, 1), "{:?}", page.applied.1);
    page.send(Command::Apply { yaml: "a: b\n  c: d\n".into() });
    page.pass(50.0);
    assert!(page.applied.1[0].line > 0);
}

#[test]
fn an_unplugged_scheduler_leaves_a_pod_waiting() {
    let mut page = running();
    page.send(Command::Fault(Fault::Unplug("part/kube-scheduler".into())));
    page.run("kubectl scale deployment web --replicas=4");
    page.until("a pod without a node", |page| {
        page.words(Kind::Pod, "web-").iter().any(|word| word == "Pending")
    });
    assert_eq!(page.words(Kind::Scheduler, ""), ["off"]);
    page.send(Command::Fault(Fault::Plug("part/kube-scheduler".into())));
    page.until("four running pods", |page| page.words(Kind::Pod, "web-") == ["Running"; 4]);
}

#[test]
fn a_powered_off_node_is_not_ready_after_the_grace_period() {
    let mut page = running();
    page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    page.send(Command::Clock(Clock::Speed(Speed::Times(16.0))));
    page.until("node-2 NotReady", |page| page.words(Kind::Node, "node-2") == ["NotReady"]);
    page.send(Command::Fault(Fault::NodeOn("node/node-2".into())));
    page.until("node-2 Ready", |page| page.words(Kind::Node, "node-2") == ["Ready"]);
}

#[test]
fn the_inspector_leads_from_a_pod_back_to_its_deployment() {
    let mut page = running();
    let pod = page.pods().into_iter().find(|pod| pod.contains("/web-")).unwrap();
    page.send(Command::Inspect(Some(pod)));
    page.until("an inspection", |page| page.inspection.is_some());
    let seen = page.inspection.clone().unwrap();
    assert!(seen.yaml.contains("kind: Pod") && !seen.yaml.contains("managedFields"));
    assert!(!seen.events.is_empty() && !seen.actions.is_empty());
    let causes: Vec<&str> = seen.causes.iter().map(|cause| cause.text.as_str()).collect();
    let all = causes.join("\n");
    for part in ["The scheduler picked node-", "created it from its template", "cluster was set up"]
    {
        assert!(all.contains(part), "{part} is not in\n{all}");
    }
}

#[test]
fn the_inspector_leads_from_a_restored_object_to_the_restore() {
    let mut page = running();
    page.send(Command::Clock(Clock::Speed(Speed::Times(16.0))));
    page.run(
        "kubectl create deployment old --image=nginx --replicas=0; etcdctl snapshot save a.db; \
        kubectl delete deployment old; etcdutl snapshot restore a.db --data-dir /var/lib/new; \
        sed -i s,/var/lib/etcd,/var/lib/new, /etc/kubernetes/manifests/etcd.yaml",
    );

    page.send(Command::Inspect(Some("deployment/default/old".into())));
    page.until("the restore is a cause", |page| {
        let mut causes = page.inspection.iter().flat_map(|inspection| &inspection.causes);
        causes.any(|cause| cause.text.starts_with("A restore of etcd's data brought back"))
    });
}

#[test]
fn requests_travel_and_one_is_followed_to_its_pod() {
    let mut page = running();
    page.look_at(View::Service);
    page.until("the Service with its endpoints", |page| {
        let items = page.items.get(&View::Service);
        let count = |kind| items.map_or(0, |all| all.values().filter(|i| i.kind == kind).count());
        count(Kind::Endpoint) == 3 && count(Kind::Client) == 1 && count(Kind::Rule) > 3
    });
    let before = page.pulses;
    page.pass(3_000.0);
    assert!(page.pulses > before, "no request was animated");
    let from = page.pods().into_iter().find(|pod| pod.contains("/client-")).unwrap();
    page.send(Command::Request { from, url: "http://web/".into() });
    let trace = page.trace.clone().unwrap();
    assert!(trace.ok && trace.result.contains("from web-"), "{trace:?}");
    assert!(trace.hops.iter().any(|hop| hop.outcome == Outcome::Chosen && !hop.rules.is_empty()));
}

#[test]
fn a_link_opens_the_same_cluster_at_the_same_moment() {
    let mut page = running();
    page.run("kubectl create deployment shared --image=nginx:1.27 --replicas=2");
    page.until("five pods", |page| page.words(Kind::Pod, "shared-") == ["Running"; 2]);
    page.send(Command::Clock(Clock::Pause));
    page.pass(50.0);
    page.send(Command::Share { from_start: false });
    assert!(page.fragment.starts_with("#1") && page.fragment.len() < 1_900, "{}", page.fragment);
    let mut copy = Page::open(Start::Share(page.fragment.clone()));
    copy.send(Command::Clock(Clock::Pause));
    copy.until("the same moment", |copy| copy.at >= page.at);
    assert_eq!((copy.refused.as_str(), copy.at), ("", page.at));
    assert_eq!(copy.pods(), page.pods());
    let moment = page.moment.clone().expect("the link is about a moment");
    assert_eq!(copy.repeated, Some((moment, Some(true))));
}

#[test]
fn a_link_made_between_two_events_of_an_instant_opens_the_same() {
    let mut page = running();
    page.run("kubectl scale deployment web --replicas=5");
    page.send(Command::Clock(Clock::Pause));
    for step in 0..12 {
        page.send(Command::Clock(Clock::Step));
        page.pass(20.0);
        if step == 6 {
            page.run("kubectl create configmap a --from-literal=b=c");
        }
        page.send(Command::Share { from_start: false });
        let mut copy = Page::open(Start::Share(page.fragment.clone()));
        copy.until("the link to replay", |copy| copy.repeated.is_some());
        assert_eq!(
            copy.repeated,
            page.moment.clone().map(|moment| (moment, Some(true))),
            "step {step}"
        );
    }
}

#[test]
fn an_interrupt_is_replayed() {
    let mut page = running();
    page.run("kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data");
    page.pass(20.0);
    page.send(Command::Terminal(TerminalCommand::Interrupt { id: 1 }));
    page.pass(5_000.0);
    page.send(Command::Share { from_start: false });
    let mut copy = Page::open(Start::Share(page.fragment.clone()));
    copy.until("the link to replay", |copy| copy.repeated.is_some());
    assert_eq!(copy.repeated, page.moment.clone().map(|moment| (moment, Some(true))));
}

#[test]
fn another_trace_hash_alone_is_neither_a_match_nor_a_difference() {
    let mut page = running();
    page.send(Command::Share { from_start: false });
    let Ok(Fragment::Share(share)) = parse_fragment(&page.fragment) else { panic!("a link") };
    let other = Share { trace: share.trace.map(|trace| trace ^ 1), ..*share };
    let mut copy = Page::open(Start::Share(other.to_fragment()));
    copy.until("the link to replay", |copy| copy.repeated.is_some());
    assert_eq!(copy.repeated.unwrap().1, None);
}

fn check_report(mut page: Page) {
    let report = crash(&mut page);
    let parsed = Report::parse(&report).unwrap();
    let (scenario, seen) = (parsed.to_share().scenario().unwrap(), parsed.seen.unwrap());
    let log = cluster::read_log(&report).unwrap();
    assert_eq!(log.len(), seen.done + 1, "the last line is what crashed\n{report}");
    let outcome = scenario::run(&scenario, &log[..seen.done], seen.at).unwrap();
    assert_eq!(outcome.trace, seen.trace, "{report}");
    let again = catch_unwind(|| scenario::run(&scenario, &log, seen.at + Duration::secs(1)));
    let panic_message = again.expect_err("it crashes again").downcast::<String>().unwrap();
    assert!(report.contains(&format!("# said {panic_message}")), "{panic_message}\n{report}");
}

#[test]
fn a_crash_report_replays_natively() {
    let mut page = running();
    page.run("kubectl create deployment more --image=nginx:1.27 --replicas=2");
    page.pass(3_000.0);
    page.send(Command::Fault(Fault::NodeOff("node/node-3".into())));
    let from = page.pods().into_iter().find(|pod| pod.contains("/client-")).unwrap();
    page.send(Command::Request { from, url: "http://web/".into() });
    page.pass(3_000.0);
    check_report(page);
}

#[test]
fn recovery_restores_the_state_before_the_crash() {
    let mut page = running();
    page.run("kubectl create deployment more --image=nginx:1.27 --replicas=2");
    page.pass(3_000.0);
    let (report, at) = (crash(&mut page), page.at);
    let mut again = Page::open(Start::Report(report));
    assert!(again.notice.contains("crashed at \"asked for with"), "{}", again.notice);
    again.until("the moment of the crash", |again| again.at >= at);
    again.run("kubectl get deployment more");
    assert!(again.terminal.contains("2/2"), "{}", again.terminal);
    let stands = again.at;
    again.pass(2_000.0);
    assert_eq!(again.at, stands, "time is paused");
}

#[test]
fn crash_reports_from_lessons_and_links_replay_natively() {
    let mut page = Page::open(Start::Lesson("self-heal".into()));
    page.until("a running cluster", Page::alive);
    page.run("kubectl delete pod -l app=web --wait=false");
    page.pass(2_000.0);
    page.send(Command::Share { from_start: false });
    let fragment = page.fragment.clone();
    check_report(page);
    let mut copy = Page::open(Start::Share(fragment));
    copy.until("the link to replay", |copy| copy.repeated.is_some());
    check_report(copy);
}

#[test]
fn a_lesson_detects_an_etcd_partition_without_a_write() {
    let mut page = Page::open(Start::Share("#lesson/etcd-members/5".into()));
    page.until("the step", |page| page.lesson.as_ref().is_some_and(|lesson| lesson.at == 4));
    page.send(Command::Clock(Clock::Play));
    for member in ["node/etcd-2", "node/etcd-3"] {
        page.send(Command::Fault(Fault::CutLink("part/kube-apiserver".into(), member.into())));
    }
    let done = |page: &Page| page.lesson.as_ref().unwrap().steps[4].checks[0].done;
    assert!(!done(&page));
    page.pass(10_000.0);
    assert!(done(&page));
}

#[test]
fn a_link_that_would_crash_the_simulator_is_rejected() {
    let mut page = running();
    page.send(Command::Share { from_start: false });
    let Ok(Fragment::Share(share)) = parse_fragment(&page.fragment) else { panic!("a link") };
    let log = "21000000 panic \"boo\"\n";
    let page = Page::open(Start::Share(Share { log: log.into(), ..*share }.to_fragment()));
    assert!(page.refused.contains("deliberately crashes"), "{}", page.refused);
}

#[test]
fn a_damaged_link_is_refused_with_a_reason_and_the_default_cluster_runs() {
    let mut author = running();
    author.send(Command::Share { from_start: false });
    let link = author.fragment;
    let length = link.len() - "#".len();
    let typo = if link[40..].starts_with('A') { 'B' } else { 'A' };

    check_refused(
        &link[..link.len() - 30],
        &format!("truncated ({} of {length} characters)", length - 30),
    );
    check_refused(
        &format!("{}{typo}{}", &link[..40], &link[41..]),
        "corrupted (checksum mismatch)",
    );
    check_refused("#112.abcdefghijkl.AAAAAA", "corrupted");
    check_refused("#lesson/self-heel", "did you mean self-heal");
    check_refused("#1junk", "isn't an Orrery link");
}

fn check_refused(link: &str, reason: &str) {
    let mut page = Page::open(Start::Share(link.into()));
    assert!(page.refused.contains(reason), "{}", page.refused);
    page.until("the default cluster", Page::alive);
}

#[test]
fn incidents_are_solved_by_the_action_that_their_solution_offers() {
    for name in ["nobody-answers", "nothing-new-starts", "does-not-start", "vanished"] {
        let mut page = Page::open(Start::Share(format!("#lesson/{name}")));
        page.pass(100.0);
        let lesson = page.lesson.clone().unwrap();
        assert_eq!(lesson.card.title, *scenario::catalog::lesson(name).unwrap().title);
        assert!(!lesson.done, "{name} is solved from the start");

        match &lesson.steps[0].solution[0].deed {
            Some(UserAction::Run(command)) => page.run(command),
            Some(UserAction::Fault(fault)) => page.send(Command::Fault(fault.clone())),
            action => panic!("{name} offers {action:?}"),
        }
        page.until(name, |page| page.lesson.as_ref().unwrap().done);
    }
}

#[test]
fn the_first_step_of_the_lesson_is_solved_by_its_solution() {
    let mut page = Page::open(Start::Lesson("self-heal".into()));
    page.until("a running cluster", Page::alive);
    let step = |page: &Page| page.lesson.as_ref().unwrap().steps.last().cloned().unwrap();
    assert!(!step(&page).done && page.lesson.as_ref().unwrap().at == 0);
    let solution = step(&page).solution[0].text.clone();
    page.run(&solution);
    page.send(Command::Lesson(protocol::LessonCommand::Answer(1)));
    page.until("a done step", |page| step(page).done);
    page.send(Command::Lesson(protocol::LessonCommand::Next));
    assert_eq!(page.lesson.as_ref().unwrap().at, 1);
}

#[test]
fn applying_a_lesson_file_opens_it_or_reports_its_errors() {
    let mut page = running();
    let text = include_str!("../../../../../content/lessons/self-heal.yaml");
    page.send(Command::Apply { yaml: text.replace("seed: 7", "seed: x") });
    let positions: Vec<_> =
        page.applied.1.iter().map(|problem| (problem.line, problem.column)).collect();
    assert!(page.lesson.is_none() && positions == [(9, 1)], "{:?}", page.applied);
    page.send(Command::Apply { yaml: text.into() });
    assert_eq!(page.lesson.as_ref().map(|lesson| &*lesson.card.name), Some("self-heal"));
}

#[test]
fn an_exam_from_an_earlier_release_keeps_its_solved_incidents() {
    let mut exam = protocol::Exam::parse("1000 1200 1 1 60 vanished dark-node").unwrap();
    exam.end(1_100);

    let results = crate::tests::classroom::exams::results(&exam.to_string(), &[]);
    assert_eq!((results.percent, results.tasks.len()), (50, 1));
}

#[test]
fn restarting_a_step_restores_its_initial_state() {
    let mut page = Page::open(Start::Lesson("self-heal".into()));
    page.until("a running cluster", Page::alive);
    page.run("kubectl delete deployment web");
    page.until("no pods", |page| !page.alive());
    page.send(Command::Lesson(protocol::LessonCommand::Again));
    page.until("a running cluster", Page::alive);
    assert!(page.repeated.is_none() && page.lesson.as_ref().is_some_and(|lesson| lesson.at == 0));
}

#[test]
fn switching_the_language_resends_text_and_is_not_logged() {
    let german = include_str!("../../../../../content/locales/de/session-timeline.ftl").to_owned()
        + include_str!("../../../../../content/locales/de/session-actions.ftl");
    let mut page = Page::open(Start::Lesson("self-heal".into()));
    page.until("a running cluster", Page::alive);
    page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    page.send(Command::Inspect(Some("node/node-1".into())));
    page.send(Command::Clock(Clock::Pause));
    page.pass(500.0);
    let recorded = |page: &mut Page| {
        page.send(Command::Share { from_start: false });
        (page.fragment.clone(), page.record.report(VERSION, "").write())
    };
    let (before, pods) = (recorded(&mut page), page.pods());
    for (catalogs, branch, action) in [
        (german, "Ursprünglicher Lauf", "node-2 hat keinen Strom mehr"),
        (String::new(), "Original run", "node-2 lost power"),
    ] {
        page.items.clear();
        (page.inspection, page.lesson) = (None, None);
        page.send(Command::Translation(catalogs));
        page.pass(50.0);
        assert_eq!((&*page.branches.1[0].name, page.undo[0].as_deref()), (branch, Some(action)));
        assert_eq!(page.pods(), pods);
        assert!(page.inspection.is_some() && page.lesson.is_some());
        assert_eq!(recorded(&mut page), before);
    }
}
