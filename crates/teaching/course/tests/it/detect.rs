//! Whether a file is Markdown, and whether a folder is a course.

use course::{TextKind, is_course, outline, text_kind};

use crate::files;

const NOTES: &str = "# Pods\n\nA Pod runs containers.\n";
const POD: &str = "# A Pod\n## Edit the image.\napiVersion: v1\nkind: Pod\n";
const SCENARIO: &str = "# My demo\napiVersion: orrery.dev/v1\nkind: Scenario\n";

#[track_caller]
fn check(text: &str, expected: TextKind) {
    for name in ["notes.txt", "NOTES.TXT", "notes", "Week 1.2", ""] {
        assert_eq!(text_kind(name, text), expected, "{name}");
    }
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(text_kind("notes.txt", &windows), expected);
}

#[test]
fn notes_are_markdown_whatever_their_fences_hold() {
    check(NOTES, TextKind::Markdown);
    check("# Lab\n\n.lab[\n\n- Create a Pod\n\n]\n", TextKind::Markdown);
    check("Pods\n====\n\nポッドはコンテナを実行します。\n", TextKind::Markdown);
    check(&format!("# Lab\n\n```yaml\n---\n{POD}```\n"), TextKind::Markdown);
    check(&format!("# Lab\n\n```orrery\n{SCENARIO}```\n"), TextKind::Markdown);
}

#[test]
fn a_deck_is_markdown_although_it_is_valid_yaml() {
    check("---\nmarp: true\n---\n# Week 1\n---\n# Pods\n- small\n- mortal\n", TextKind::Markdown);
    check("class: center\n# Week 1\n---\nlayout: true\n# Pods\n", TextKind::Markdown);
}

#[test]
fn comments_are_not_headings() {
    check(POD, TextKind::Other);
    check(&format!("{POD}hints:\n- Look at it.\n- Try again.\n"), TextKind::Other);
    check(&format!("---\n{POD}---\n{POD}"), TextKind::Other);
    check(&format!("{POD}data:\n  a: |\n    ```\n    Read **this**.\n"), TextKind::Other);
    check("## Size\nreplicas: 2\n\n## Ports\nports:\n- 80\n", TextKind::Other);
    check("#!/bin/sh\n# Greets\necho Hello there.\n", TextKind::Other);
}

#[test]
fn what_could_be_either_is_unclear() {
    check("# Fruit\n- apple\n- pear\n", TextKind::Unclear);
    check("Remember the exam.\n", TextKind::Unclear);
    check(&format!("```yaml\n{POD}```\n"), TextKind::Unclear);
}

#[test]
fn a_name_that_gives_the_format_counts_unless_the_file_is_only_objects() {
    for name in ["a.py", "Dockerfile", ".gitignore", "shop/templates/NOTES.txt"] {
        assert_eq!(text_kind(name, NOTES), TextKind::Other, "{name}");
    }
    assert_eq!(text_kind("a.md", "word"), TextKind::Markdown);
    assert_eq!(text_kind("a.md", SCENARIO), TextKind::Other);
}

#[test]
fn a_small_course_has_more_to_read_than_an_application() {
    let (readme, pod) = (("README.md", NOTES), ("pod.yaml", POD));
    assert!(is_course(&files(&[readme, ("lab.md", NOTES), pod])));
    assert!(is_course(&files(&[("lab.txt", NOTES), pod])));
    assert!(is_course(&files(&[readme, ("demo.yaml", SCENARIO)])));
    assert!(is_course(&files(&[readme, ("LICENSE", NOTES), (".DS_Store", "")])));

    assert!(!is_course(&files(&[readme, pod])));
    assert!(!is_course(&files(&[("README", NOTES), pod])));
    assert!(!is_course(&files(&[("CHANGELOG.md", NOTES), pod])));
    assert!(!is_course(&files(&[readme, ("a/README.md", NOTES), ("a/Chart.yaml", "")])));
}

#[track_caller]
fn check_chapters(entries: &[(&str, &str)], expected: &[&str]) {
    let chapters = outline(&files(entries)).chapters;
    assert_eq!(chapters.iter().map(|entry| entry.path.as_str()).collect::<Vec<_>>(), expected);
}

#[test]
fn text_files_with_markdown_are_chapters() {
    let entries = [("1.md", NOTES), ("2.txt", NOTES), ("3.txt", POD), ("README.txt", NOTES)];
    check_chapters(&entries, &["README.txt", "1.md", "2.txt"]);
}

#[test]
fn a_sidebar_in_json_names_pages_by_path_or_id() {
    let sidebar =
        r#"{"a": ["c", {"label": "It's b", "items": ["x/two"]}, {"label": "d"}, "a", "d"]}"#;
    let entries = [
        ("website/sidebars.json", sidebar),
        ("docs/a.md", NOTES),
        ("docs/x/b.md", "---\nid: two\n---\n# B\n"),
        ("docs/c.md", NOTES),
        ("docs/d.md", NOTES),
    ];
    check_chapters(&entries, &["docs/c.md", "docs/x/b.md", "docs/a.md", "docs/d.md"]);
}
