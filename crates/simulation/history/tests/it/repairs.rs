//! Injects one to three faults, repairs some and adds unrelated changes. Why? must name a fault that
//! is still there, never confirm another cause, and agree with the list of problems.
//!
//! `REPAIRS=N` runs that many seeds.

mod outages;

use api::Json;
use diagnosis::Severity;
use diagnosis::problems::{self, Watchlist};
use history::{CauseKind, FieldRef, Replay};

use crate::application::{APPLICATION, Run};
use crate::injection_kinds::{Injection, KINDS, Kind};

/// A mistake in the server's Pod spec.
struct Mistake {
    kind: &'static Kind,
    path: &'static str,
    value: &'static str,
    /// The number of the command that made it.
    command: u32,
}

/// The judgment of one answer.
struct Outcome {
    is_right: bool,
    confirms_wrong_cause: bool,
    views_agree: bool,
    description: String,
}

/// Returns the number of seeds to run, given the size of a small sample.
fn runs(sample: u64) -> u64 {
    let default_runs = if std::env::var_os("ORRERY_FULL").is_some() { 500 } else { sample };
    std::env::var("REPAIRS").map_or(default_runs, |it| it.parse().expect("a number"))
}

#[test]
fn why_names_a_fault_that_is_still_there() {
    let runs = runs(25);
    let outcomes: Vec<Outcome> = (1..=runs).map(play).collect();
    for outcome in &outcomes {
        if !outcome.is_right || outcome.confirms_wrong_cause || !outcome.views_agree {
            println!("{}", outcome.description);
        }
    }

    let count = |holds: fn(&Outcome) -> bool| outcomes.iter().filter(|it| holds(it)).count() as u64;
    let right = count(|outcome| outcome.is_right);
    let wrong = count(|outcome| outcome.confirms_wrong_cause);
    let disagreeing = count(|outcome| !outcome.views_agree);
    let figures =
        format!("{runs} runs: {right} right, {wrong} wrongly confirmed, {disagreeing} disagree");
    println!("{figures}");
    assert!(right * 100 >= runs * 95 && wrong == 0 && disagreeing == 0, "{figures}");
}

#[test]
fn the_views_agree_when_two_revisions_of_a_stateful_set_fail() {
    // Seed 132 has an outdated Pod with a scheduling gate, and 479 has two different crashes.
    for outcome in [132, 479].map(play) {
        assert!(outcome.views_agree, "{}", outcome.description);
    }
}

#[test]
fn a_command_that_always_fails_is_blamed_beside_an_unrelated_variable() {
    let outcome = play(266);
    assert!(outcome.is_right, "{}", outcome.description);
}

fn play(seed: u64) -> Outcome {
    let mut run = Run::new(&KINDS[0], seed);
    run.wait(5);
    run.enter(APPLICATION);

    // The mistakes are either all in the first manifest, or break a working application one by one.
    let mut mistakes = choose(&mut run);
    if run.rng.below(2) == 0 {
        let changes: Vec<_> = mistakes.iter().map(|it| (it.path, it.value)).collect();
        let command = run.enter(&run.server(&changes));
        mistakes.iter_mut().for_each(|mistake| mistake.command = command);
    } else {
        run.enter(&run.server(&[]));
        run.wait(30);
        assert!(listed(&run).is_empty(), "seed {seed} has a problem without a fault");
        for mistake in &mut mistakes {
            mistake.command = run.inject(mistake.kind.injection);
            run.wait(10);
        }
    }
    run.wait(20);
    run.decoys();

    let mut repaired = Vec::new();
    for _ in 0..run.rng.below(mistakes.len() as u64) {
        let mistake = mistakes.remove(run.rng.below(mistakes.len() as u64) as usize);
        repair(&mut run, &mistake);
        repaired.push(mistake.kind.name);
    }
    run.decoys();
    run.wait(70);

    let remaining: Vec<_> = mistakes.iter().map(|mistake| mistake.kind.name).collect();
    let outcome = judge(&run, &mistakes);
    let kind = run.fill("$KIND");
    let description = format!(
        "seed {seed}, {kind} with {remaining:?} after {repaired:?}:{}",
        outcome.description
    );
    Outcome { description, ..outcome }
}

/// Chooses one to three mistakes in fields that don't contain each other.
fn choose(run: &mut Run) -> Vec<Mistake> {
    let count = 1 + run.rng.below(3) as usize;
    let mut mistakes: Vec<Mistake> = Vec::new();
    while mistakes.len() < count {
        let kind = &KINDS[run.rng.below(KINDS.len() as u64) as usize];
        let Injection::Spec(path, value) = kind.injection else { continue };

        let overlaps =
            |other: &Mistake| other.path.starts_with(path) || path.starts_with(other.path);
        if path != "containers" && !mistakes.iter().any(overlaps) {
            mistakes.push(Mistake { kind, path, value, command: 0 });
        }
    }
    mistakes
}

/// Restores a field's original value, as a learner would.
fn repair(run: &mut Run, mistake: &Mistake) {
    let server = Json::parse(run.server(&[]).as_bytes()).expect("valid JSON");
    let pointer = format!("/spec/template/spec/{}", mistake.path);
    let original =
        pointer.split('/').skip(1).try_fold(&server, |json, step| match step.parse::<usize>() {
            Ok(index) => json.items().get(index),
            Err(_) => json.get(step),
        });

    let patch = match original {
        Some(value) => format!(r#"[{{"op": "add", "path": "{pointer}", "value": {value}}}]"#),
        None => format!(r#"[{{"op": "remove", "path": "{pointer}"}}]"#),
    };
    run.enter(&format!("kubectl -n $NS patch $KIND $APP --type=json -p '{patch}'"));
    run.wait(15);
}

fn listed(run: &Run) -> Vec<problems::Problem> {
    problems::scan(&run.cluster, &Watchlist::of(&run.cluster)).problems
}

fn judge(run: &Run, remaining: &[Mistake]) -> Outcome {
    let cluster = &run.cluster;
    let place =
        FieldRef::read(cluster, &run.fill("$KIND/$NS/$APP"), "").expect("a valid reference");
    let links = run.past.why(cluster, run.past.live(), &place);
    let last = links.last().expect("the workload exists");
    let act = last.end.as_ref().map(|end| end.act);
    assert_ne!(act, Some(CauseKind::Healthy), "a mistake remains: {links:?}");

    // A StatefulSet that waits for a Pod of a repaired revision has that fault first.
    let chain = diagnosis::findings(cluster, &place);
    let root = diagnosis::root_failure(&chain);
    let waits_for_old_pod =
        root.is_some_and(|it| matches!(it.cause, diagnosis::Cause::OutdatedPod(_)));
    let names = |mistake: &Mistake| {
        let (_, field) = mistake.kind.cause.split_once(' ').expect("an object and a field");
        last.place.is_of(place.kind, &place.key) && last.place.path.to_string().contains(field)
    };
    let is_right = remaining.iter().any(names)
        || waits_for_old_pod && last.place.path.has("podManagementPolicy");

    let is_confirmed = last.end.as_ref().is_some_and(|end| end.replay == Replay::Confirmed);
    let is_culprit = remaining.iter().any(|mistake| last.command() == Some(mistake.command));

    // A scheduling gate holds a Pod back on purpose, so it isn't listed.
    let is_held = root.is_none() && chain.iter().any(|it| it.cause.severity() == Severity::Hold);
    let explanation = diagnosis::explain(cluster, &chain).map(|it| it.sentences());
    let causes: Vec<Option<String>> = listed(run).iter().map(|it| it.explain(cluster)).collect();
    let views_agree = is_held || explanation.is_some() && causes.contains(&explanation);

    let links = links.iter().map(|link| format!("\n    {} {:?}", link.place, link.end));
    let description = format!("{}\n    {explanation:?}\n    {causes:?}", links.collect::<String>());
    Outcome {
        is_right,
        confirms_wrong_cause: is_confirmed && !is_culprit,
        views_agree,
        description,
    }
}
