//! What is past a limit is either read or named.

use course::{Check, MemoryFiles};
use protocol::ChapterReport;
use protocol::CommandResult::{Failed, NotRun, Ran};

use crate::{files, render};

const FAILING: &str = "\n\n```sh\nkubectl get pod missing\n```\n";

fn play(course: &MemoryFiles) -> Vec<ChapterReport> {
    let mut check = Check::new(course).unwrap();
    while check.step() {}
    check.reports().to_vec()
}

#[track_caller]
fn check_omission(course: &MemoryFiles, expected: &str) {
    let reports = play(course);
    let omissions: Vec<_> = reports.iter().flat_map(|report| &report.omissions).collect();
    assert!(matches!(omissions[..], [only] if only.starts_with(expected)), "{omissions:?}");
}

#[test]
fn a_scene_that_cannot_be_played_is_named() {
    for (name, expected) in [
        ("volumez", "README.md, line 2: There is no scene named \"volumez\"."),
        ("deployment/9", "README.md, line 2: \"9\" doesn't select steps"),
        ("gone.yaml", "README.md, line 2: The scene file \"gone.yaml\" wasn't opened"),
    ] {
        let text = format!("# Storage\n<!-- scene: {name} -->\n\nText.\n");
        check_omission(&files(&[("README.md", text.as_str())]), expected);
    }
}

#[test]
fn inline_images_do_not_count_as_text() {
    let url = format!("data:image/png;base64,{}", "A".repeat(600_000));
    for image in [
        "![plan](URL)",
        "![plan](<URL> 'a')",
        "<img alt='plan' src=\"URL\">",
        "![plan][1]\n\n[1]: URL",
    ] {
        let text = image.replace("URL", &url) + FAILING;
        let course = files(&[("a.md", &text), ("b.md", "--8<-- \"a.md\"")]);
        for path in ["a.md", "b.md"] {
            let rendered = render(&course::chapter(path, &course).nodes);
            assert_eq!(rendered, "Paragraph(plan)Run(kubectl get pod missing)", "{image}");
        }
    }
}

#[test]
fn code_keeps_its_inline_images() {
    let code = "src=\"data:image/png;base64,AAAA\"";
    let course = files(&[("a.md", &format!("Use `{code}`\n\n```html\n{code}\n```"))]);
    assert_eq!(render(&course::chapter("a.md", &course).nodes).matches(code).count(), 2);
}

#[test]
fn a_long_chapter_is_named() {
    let text = "word ".repeat(110_000) + FAILING;
    check_omission(
        &files(&[("a.md", &text)]),
        "a.md is too long, so the text after its first 512 KiB",
    );
}

#[test]
fn chapters_past_the_limit_are_named() {
    let chapter = |number| (format!("{number:03}.md"), "Text".to_owned());
    let course: MemoryFiles = (1..=301).map(chapter).collect();
    check_omission(
        &course,
        "The course has 301 chapters and the limit is 300, so those from 301.md on",
    );
    assert_eq!(course::outline(&(1..=300).map(chapter).collect::<MemoryFiles>()).omission, None);
}

#[test]
fn includes_past_a_limit_are_named() {
    let settings = ("orrery.yaml", "course: {chapters: [a.md]}");
    let many = "{{#include b.txt}}\n".repeat(201);
    check_omission(
        &files(&[settings, ("a.md", &many), ("b.txt", "b")]),
        "a.md includes more than 200 files",
    );

    let nested = [
        settings,
        ("a.md", "{{#include b.md}}"),
        ("b.md", "{{#include c.md}}"),
        ("c.md", "{{#include d.md}}"),
        ("d.md", "{{#include e.md}}"),
        ("e.md", FAILING),
    ];
    check_omission(
        &files(&nested),
        "e.md was left out, because includes can be nested only 3 deep",
    );
}

#[test]
fn an_unread_chapter_or_include_is_named() {
    for (text, path) in [("Text", "b.md"), ("{{#include b.yaml}}", "b.yaml")] {
        let mut course = files(&[("a.md", text)]);
        course.add(path, Err("Too large.".into()));
        check_omission(&course, &format!("{path} wasn't read. Too large."));
    }
}

#[test]
fn unread_settings_are_an_error() {
    let mut course = files(&[("a.md", "Text")]);
    course.add("orrery.yaml", Err("Too large.".into()));
    assert_eq!(Check::new(&course).err().unwrap(), "orrery.yaml wasn't read. Too large.");
}

#[test]
fn an_unread_file_counts_only_if_a_command_needs_it() {
    let commands = [
        ("ls k8s", Ran),
        ("wc -c k8s/big.yaml", NotRun),
        ("kubectl apply -f k8s/", NotRun),
        ("cat k8s/*.yaml 2> /dev/null || true", NotRun),
        ("echo a > k8s/big.yaml", Ran),
        ("grep b k8s/big.yaml", Failed),
    ];
    let text: String = commands.iter().map(|(line, _)| format!("```sh\n{line}\n```\n")).collect();
    let mut course = files(&[("a.md", &text)]);
    course.add("k8s/big.yaml", Err("Too large.".into()));
    course.add("unused.tar", Err("Too large.".into()));

    let report = play(&course).remove(0);
    let results: Vec<_> =
        report.commands.iter().map(|it| (it.command.as_str(), it.result)).collect();
    assert_eq!(results, commands);
    assert_eq!(report.omissions, ["k8s/big.yaml wasn't read. Too large."]);
}

#[test]
fn what_the_check_does_without_is_an_assumption() {
    let text = "{% include banner.html %}\n\n```sh\nwc -c logo.png\n```";
    let course =
        files(&[("a.md", text), ("logo.png", "a"), ("orrery.yaml", ""), ("orrery.yml", "")]);

    let report = play(&course).remove(0);
    let assumptions = report.assumptions.join("\n");
    for expected in
        ["includes banner.html", "logo.png is an empty file", "only orrery.yaml is read"]
    {
        assert!(assumptions.contains(expected), "{assumptions}");
    }
    assert_eq!(report.omissions, [""; 0]);
}
