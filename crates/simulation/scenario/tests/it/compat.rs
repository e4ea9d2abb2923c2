//! Backward compatibility: files, logs, crash reports and share links written by earlier releases
//! must still open. Fixtures in `tests/compat` are never rewritten. A new format gets new fixtures.

use api::Kind as _;
use api::apps::v1::Deployment;
use base::{Duration, Instant, lit};
use cluster::{Cluster, Provider, read_log, write_log};
use scenario::{Fragment, Origin, Report, Scenario, Share, ViewSpec, catalog, parse_fragment};

const SCENARIO: &str = include_str!("../../../../../tests/compat/scenario.yaml");
const LESSON: &str = include_str!("../../../../../tests/compat/lesson.yaml");
const LOG: &str = include_str!("../../../../../tests/compat/log.txt");
/// Three links: one from a cluster with manifests, one from a file and one from a lesson.
const LINKS: &str = include_str!("../../../../../tests/compat/links.txt");

const MANIFESTS: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

fn links() -> Vec<Share> {
    let share = |text| match parse_fragment(text) {
        Ok(Fragment::Share(share)) => *share,
        other => panic!("{text}: {other:?}"),
    };
    LINKS.lines().map(share).collect()
}

#[test]
fn a_scenario_file_keeps_all_that_it_says() {
    let scenario = Scenario::parse(SCENARIO).unwrap_or_else(|why| panic!("{why}"));
    let cluster = &scenario.cluster;
    assert_eq!(
        (cluster.nodes, cluster.provider, cluster.autoscale),
        (2, Provider::Aws, Some((1, 5)))
    );
    assert_eq!((cluster.pods, cluster.zones.len(), cluster.groups.len()), (Some(30), 2, 1));
    assert_eq!((cluster.control_plane_replicas, cluster.control_plane_node), (2, false));
    assert_eq!((scenario.seed, scenario.images.len(), scenario.timeline.len()), (7, 1, 6));
    assert_eq!((scenario.checks.len(), &*scenario.manifests), (3, MANIFESTS));
    let view = ViewSpec { diagram: lit!("deployment"), focus: Some(lit!("deployment/web")) };
    assert_eq!(scenario.view, Some(view));
}

#[test]
fn a_lesson_file_keeps_its_steps() {
    let lesson = Scenario::parse(LESSON).unwrap_or_else(|why| panic!("{why}"));
    assert!(lesson.steps.len() > 1 && lesson.steps.iter().all(|step| !step.checks.is_empty()));
}

#[test]
fn a_published_lesson_starts_the_cluster_that_links_to_it_were_made_with() {
    let then = Scenario::parse(LESSON).unwrap_or_else(|why| panic!("{why}"));
    let now = catalog::lesson("self-heal").expect("a built-in lesson");
    assert_eq!((now.cluster, now.seed, now.opens), (then.cluster, then.seed, then.opens));
    assert_eq!(
        (now.manifests, now.timeline, now.images),
        (then.manifests, then.timeline, then.images)
    );
}

#[test]
fn a_log_and_a_crash_report_keep_every_line() {
    let log = read_log(LOG).unwrap_or_else(|why| panic!("{why}"));
    assert_eq!(log.len(), LOG.lines().filter(|line| !line.starts_with('#')).count());
    assert_eq!(read_log(&write_log(&log)).as_ref(), Ok(&log));
    let report = format!("# build x\n# seen 1500000 00000000000000a1 3\n#| kind: Scenario\n{LOG}");
    let Report { scenario, seen, .. } = Report::parse(&report).expect("the report is valid");
    assert_eq!(scenario, "kind: Scenario\n");
    assert_eq!(seen.map(|seen| (seen.trace, seen.done)), Some((0xa1, 3)));
    assert_eq!(read_log(&report), Ok(log));
}

#[test]
fn links_keep_where_they_start_and_what_was_done() {
    let all = links();
    let [bare, file, lesson] = &all[..] else { panic!("{} links", all.len()) };
    let spec = Scenario::parse(SCENARIO).unwrap_or_else(|why| panic!("{why}")).cluster;
    let origin = Origin::Bare { cluster: spec, seed: 7, manifests: MANIFESTS.into() };
    assert_eq!(bare.origin, origin);
    assert_eq!(file.origin, Origin::File(SCENARIO.into()));
    assert_eq!((&lesson.origin, lesson.step), (&Origin::Lesson(lit!("self-heal@0")), Some(1)));
    assert_eq!(lesson.origin.file(), LESSON);
    for share in &all {
        assert_eq!((share.moment, share.trace), (Some(Duration::secs(30)), Some(0xa1)));
        assert!(share.log.contains("kubectl create deployment web"), "{}", share.log);
    }
}

#[test]
fn links_run_up_to_their_moment() {
    for share in links() {
        let scenario = share.scenario().unwrap_or_else(|why| panic!("{why}"));
        let mut cluster = Cluster::new(scenario.config());
        cluster.apply_start(&scenario.manifests).unwrap_or_else(|why| panic!("{why}"));
        for entry in read_log(&share.log).unwrap_or_else(|why| panic!("{why}")) {
            cluster.run_until(entry.at);
            cluster.command(entry.command);
        }
        cluster.run_until(Instant::START + share.moment.unwrap_or_default());
        let web = cluster.server().get(Deployment::INFO, "default", "web");
        assert!(web.is_some(), "{}", share.log);
    }
}

/// A link to each lesson, mostly from the first release with editions, and a hash of the lesson's
/// starting state.
const LESSONS: &str = include_str!("../../../../../tests/compat/lessons.txt");

const HOW_TO_REPAIR: &str =
    "Only `cargo xtask archive` may change content/archive, so restore that folder.";

/// Hashes everything in a lesson that a run depends on.
fn start_of(text: &str) -> String {
    let fields = ["cluster", "seed", "variants", "images", "outside", "manifests", "timeline"];
    let document = manifest::parse(text).unwrap_or_else(|why| panic!("{why}")).remove(0);
    let values = fields.map(|field| document.value.get(field).cloned().map(|value| value.sorted()));
    hash(&values.map(|value| value.map_or_else(String::new, |value| value.to_string())).concat())
}

/// FNV-1a, in hexadecimal.
fn hash(text: &str) -> String {
    let hash = base::fnv::fnv64a(text.as_bytes());
    format!("{hash:016x}")
}

#[test]
fn a_link_to_a_lesson_finds_the_start_that_it_was_made_with() {
    for line in LESSONS.lines() {
        let (link, start) = line.split_once(' ').unwrap_or_else(|| panic!("{line}"));
        let Ok(Fragment::Share(share)) = parse_fragment(link) else { panic!("{link}") };
        let Origin::Lesson(address) = &share.origin else { panic!("{link}") };
        assert_eq!(
            start_of(&share.origin.file()),
            start,
            "{address} starts another cluster now, so links to it would replay differently. {HOW_TO_REPAIR}"
        );
    }
}

/// A hash of every released edition of each lesson and exam task, keyed by the address in links.
/// `cargo xtask archive` adds the lines.
const TEXTS: &str = include_str!("../../../../../tests/compat/texts.txt");
/// The same for the exam tasks that were published before tasks had editions.
const TASKS: &str = include_str!("../../../../../tests/compat/8ddf9770/tasks.txt");

/// Resolves an address from a link, and hashes the lesson's text in the address's language.
fn opened_hash(address: &str) -> String {
    let link = Share::new(Origin::Lesson(address.into())).to_fragment();
    let Ok(Fragment::Share(share)) = parse_fragment(&link) else { panic!("{address}: {link}") };
    let Origin::Lesson(opens) = &share.origin else { panic!("{address}: {link}") };
    let lesson_texts = catalog::texts(opens).unwrap_or_default();
    hash(&(share.origin.file() + &lesson_texts))
}

#[test]
fn a_link_to_a_lesson_opens_the_text_that_it_was_made_for() {
    for line in TEXTS.lines().chain(TASKS.lines()) {
        let (address, released) = line.split_once(' ').unwrap_or_else(|| panic!("{line}"));
        let opened = opened_hash(address);
        assert_eq!(opened, released, "{address} differs from the released text. {HOW_TO_REPAIR}");
    }
}

#[test]
fn every_archived_edition_expands_to_its_published_text() {
    let hashes: Vec<_> = TEXTS.lines().chain(TASKS.lines()).collect();
    for (name, text) in lessons::all().iter().filter(|(name, _)| name.contains('@')) {
        // The hash of a translation also covers its lesson.
        let lesson = name.split_once('.').and_then(|(lesson, _)| lessons::lesson(lesson));
        let line = format!("{name} {}", hash(&(lesson.unwrap_or_default() + text)));
        assert!(hashes.contains(&&*line), "{name} was never released like this. {HOW_TO_REPAIR}");
    }
}

#[test]
fn a_lesson_without_a_number_opens_the_cluster_that_it_always_opened() {
    let seen = |address: &str| {
        let lesson = catalog::lesson(address).unwrap_or_else(|| panic!("{address}"));
        let mut cluster = Cluster::new(lesson.config());
        cluster.apply_start(&lesson.manifests).unwrap_or_else(|why| panic!("{address}: {why}"));
        cluster.run_until(Instant::START + lesson.opens);
        (lesson.steps.len(), cluster.trace_hash())
    };
    for name in catalog::names() {
        let link = catalog::for_link(name);
        let edition = link.split_once('@').and_then(|(_, edition)| edition.parse::<u32>().ok());
        let Some(before) = edition.filter(|edition| *edition > 1) else { continue };
        let (steps, trace) = seen(&format!("{name}@{}", before - 1));
        let (steps_now, trace_now) = seen(name);
        assert_eq!(trace_now, trace, "{name}");
        assert!(steps_now >= steps, "#lesson/{name}/{steps} leads nowhere");
    }
}

/// Links with a question and with an answer, and one whose log names Pods that now have different
/// names.
const QUESTIONS: &str = include_str!("../../../../../tests/compat/talks.txt");
/// A saved run file.
const RUN: &str = include_str!("../../../../../tests/compat/run.txt");

#[test]
fn questions_and_answers_keep_what_was_said_and_done() {
    let share = |line| match parse_fragment(line) {
        Ok(Fragment::Share(share)) => *share,
        other => panic!("{line}: {other:?}"),
    };
    let all: Vec<Share> = QUESTIONS.lines().map(share).collect();
    let [question, answer, names] = &all[..] else { panic!("{} links", all.len()) };
    let asked = question.talk.as_ref().expect("it asks");
    assert_eq!((&*asked.asks, asked.says.as_deref()), ("Why does nobody answer?", None));
    let answered = answer.talk.as_ref().expect("it answers");
    assert_eq!((answered.says.as_deref(), &*answer.by), (Some("A typo in the selector."), "Ada"));
    let log = read_log(&answer.log).unwrap_or_else(|why| panic!("{why}"));
    assert_eq!(answer.done_since(&log).len(), 1);
    assert_eq!(names.places, [2]);
}

#[test]
fn a_saved_run_keeps_its_moment() {
    assert!(Report::is_saved(RUN));
    let Report { scenario, seen, .. } = Report::parse(RUN).expect("the file is whole");
    let scenario = Scenario::parse(&scenario).unwrap_or_else(|why| panic!("{why}"));
    let seen = seen.expect("the value exists");
    let log = read_log(RUN).unwrap_or_else(|why| panic!("{why}"));
    assert_eq!((scenario.steps.len(), log.len(), seen.done), (3, 1, 1));
}

/// Browser storage contents: a lesson with its first step complete, and a recording with one step.
const LEFT: &str = include_str!("../../../../../tests/compat/left.txt");

#[test]
fn a_stored_run_keeps_its_answer_and_recording() {
    let share = |line| match parse_fragment(line) {
        Ok(Fragment::Share(share)) => *share,
        other => panic!("{line}: {other:?}"),
    };
    let all: Vec<Share> = LEFT.lines().map(share).collect();
    let [lesson, records] = &all[..] else { panic!("{} links", all.len()) };
    let progress = lesson.standing.as_ref().expect("it is a lesson");
    assert_eq!((progress.checked, progress.answer), (true, Some(1)));
    assert!(records.recording.contains("kubectl create configmap a"));
}
