//! The course check plays a deck as it's presented.

use course::Check;
use protocol::ChapterVerdict::{CantTell, Works};
use protocol::{ChapterReport, CommandResult};

use crate::files;

const SCENARIO: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: mine}\n";
const MAP: &str = "```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: tea}\n```";
const GET_MAP: &str = "```sh\nkubectl get configmap tea\n```";
const POD: &str = "```yaml\napiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: shop}\n\
    spec: {containers: [{name: web, image: nginx}]}\n```";

/// One slide for each rule that gives a press or withholds one.
const SLIDES: [&str; 10] = [
    MAP,
    POD,
    GET_MAP,
    "```sh\nkubectl apply -f shown.yaml\n```",
    "```sh\nbrew install kubectl\nkubectl logs <pod>\nvi a\nkubectl get nodes\n```",
    "```sh\nkubectl get ns\nkubectl exec -it web -- sh\nkubectl get ns\n```",
    "<details><summary>Solution</summary>\n\n```sh\nkubectl get ns\n```\n\n</details>",
    "<!-- scene: none -->\n```sh\nkubectl get ns\n```",
    "<!-- scene: pod -->\n```sh\nkubectl get pods\n```",
    "```sh\nls\n```",
];

fn deck(slides: &[&str]) -> String {
    format!("---\nmarp: true\n---\n{}", slides.join("\n\n---\n"))
}

fn play(entries: &[(&str, &str)]) -> Vec<ChapterReport> {
    let mut check = Check::new(&files(entries)).unwrap();
    while check.step() {}
    check.reports().to_vec()
}

/// Returns the command of each stage in a deck's scene file.
fn presented_commands(text: &str) -> Vec<String> {
    let files = files(&[("a.md", text)]);
    let file = course::command_scene(&course::chapter("a.md", &files), &files, SCENARIO).text;
    let scene = manifest::parse(&file).unwrap().remove(0).value;

    let steps = scene.at(&["scene", "steps"]).unwrap().items();
    let stages = steps.iter().flat_map(|step| step.get("stages").unwrap().items());
    let commands = stages.filter_map(|stage| stage.get("run")?.items().last()?.as_str());
    commands.map(String::from).collect()
}

#[test]
fn the_check_and_the_presented_deck_run_the_same_commands() {
    let decks: Vec<String> =
        SLIDES.iter().flat_map(|first| SLIDES.map(|second| deck(&[first, second]))).collect();
    let paths: Vec<String> = (0..decks.len()).map(|number| format!("{number}.md")).collect();
    let entries: Vec<(&str, &str)> =
        paths.iter().map(String::as_str).zip(decks.iter().map(String::as_str)).collect();

    let reports = play(&entries);
    assert_eq!(reports.len(), decks.len());
    for (report, text) in reports.iter().zip(&decks) {
        let run = report.commands.iter().filter(|command| command.result != CommandResult::NotRun);
        let checked = Vec::from_iter(run.map(|command| command.command.clone()));
        assert_eq!(checked, presented_commands(text), "{text}");
    }
}

#[track_caller]
fn check_works(slides: &[&str]) -> ChapterReport {
    let report = play(&[("a.md", &deck(slides))]).remove(0);
    assert_eq!(report.verdict, Some(Works), "{report:#?}");
    report
}

#[test]
fn a_command_finds_what_an_earlier_slide_has_shown() {
    let report = check_works(&[MAP, GET_MAP]);
    assert_eq!(Vec::from_iter(report.commands.iter().map(|it| it.line)), [Some(5), Some(12)]);

    check_works(&[POD, POD, "```sh\nkubectl exec -n shop web -- hostname\n```"]);
    check_works(&[MAP, "```sh\nkubectl apply -f tea.yaml\n```", GET_MAP]);
}

#[test]
fn a_command_with_no_break_spaces_gets_its_press() {
    check_works(&["```sh\nkubectl\u{a0}get\u{a0}nodes\n```"]);
}

#[test]
fn a_command_without_a_press_is_listed_with_the_reason() {
    let report = play(&[("a.md", &deck(&SLIDES[4..8]))]).remove(0);
    let reasons =
        ["own computer", "placeholder", "editor", "shell", "shell", "collapsed", "scene: none"];

    assert_eq!(report.entries.len(), reasons.len(), "{report:#?}");
    for (entry, reason) in report.entries.iter().zip(reasons) {
        assert!(entry.message.contains(reason), "{entry:?}");
    }
}

#[test]
fn a_lab_gets_nothing_from_a_deck_and_keeps_its_own_cluster() {
    let reports = play(&[
        ("1.md", "`kubectl create namespace shop`"),
        ("2.md", &deck(&[MAP, POD])),
        ("3.md", "`kubectl get namespace shop`"),
        ("4.md", &format!("{MAP}\n`kubectl get nodes`")),
    ]);
    let verdicts = Vec::from_iter(reports.iter().filter_map(|report| report.verdict));
    assert_eq!(verdicts, [Works, Works, Works, CantTell], "{reports:#?}");
}
