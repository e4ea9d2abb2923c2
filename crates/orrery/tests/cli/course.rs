//! Tests of `orrery course`.

use std::path::{Path, PathBuf};
use std::process::Command;

const PAGE: &str = "<head><script type=\"module\" src=\"./a.js\"></script></head>";

/// Creates a fresh directory with a built page and a course.
fn directory(test: &str) -> PathBuf {
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("course").join(test);
    let _ = std::fs::remove_dir_all(&dir);
    for (name, text) in [
        ("dist/index.html", PAGE),
        ("shop/.gitignore", "*.key"),
        ("shop/.git/config", ""),
        ("shop/tls.key", ""),
        ("shop/1.md", "# Namespaces\n```\nkubectl get ns default -o name\n```"),
        ("shop/labs/2.md", "# Pods\n```\nkubectl get pod web\n```"),
    ] {
        write(&dir, name, text);
    }
    dir
}

fn write(dir: &Path, name: &str, text: &str) {
    std::fs::create_dir_all(dir.join(name).parent().unwrap()).unwrap();
    std::fs::write(dir.join(name), text).unwrap();
}

/// Runs `orrery`, and checks its exit code and a part of what it prints.
#[track_caller]
fn check(dir: &Path, line: &str, code: i32, expected: &str) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    let output = command.args(line.split(' ')).current_dir(dir).output().unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(printed.contains(expected), "{printed}");
    assert_eq!(output.status.code(), Some(code), "{printed}");
}

#[test]
fn check_reports_by_chapter() {
    let dir = directory("check");
    check(
        &dir,
        "course check shop",
        1,
        "Pods (labs/2.md): 1 failed\n  labs/2.md:3: failed: kubectl get pod web\n",
    );
    check(&dir, "course check shop", 1, "\nTotal: 1 ran, 1 failed\n");
    check(&dir, "course check shop --json", 1, "\"verdict\": \"fails\"");
    check(&dir, "course check shop --chapter 1 --json", 0, "\"result\": \"ran\"");
    check(&dir, "course check shop/1.md --transcript", 0, "-o name\nnamespace/default\n");
    check(&dir, "course check shop --starter", 0, "  - labs/2.md\n");
}

#[test]
fn the_exit_code_can_follow_the_verdicts() {
    let dir = directory("verdicts");
    check(&dir, "course check shop --verdicts", 1, "don't pass with --verdicts: labs/2.md\n");

    write(&dir, "shop/labs/2.md", "This will fail:\n```\nkubectl get pod web\n```");
    check(&dir, "course check shop", 1, "Total: 1 ran, 1 failed\n");
    check(&dir, "course check shop --verdicts", 0, "Total: 1 ran, 1 failed\n");
}

#[test]
fn check_reads_an_archive() {
    let dir = directory("archive");
    let files = [("a.md".into(), "`kubectl get ns`".into())].into_iter().collect();
    std::fs::write(dir.join("a.tgz"), helm::archive::pack("shop", &files)).unwrap();
    check(&dir, "course check a.tgz", 0, "A (a.md): 1 ran");
}

#[test]
fn invalid_input_is_explained() {
    let dir = directory("invalid");
    check(&dir, "course check shop --chapter 3", 2, "a number from 1 to 2");
    check(&dir, "course check dist", 2, "no Markdown files");
    check(&dir, "course check dist/index.html", 2, "a Markdown file or an archive");
    check(&dir, "course build shop --out site --page shop", 2, "doesn't contain a built page");
    check(&dir, "lesson import shop", 2, "`orrery course check shop`");
}

#[test]
fn build_publishes_the_course_and_replaces_an_earlier_build() {
    let dir = directory("build");
    let read = |name: &str| std::fs::read_to_string(dir.join("shop/site").join(name));
    check(&dir, "course build shop --out shop/site", 0, "3 course files");
    std::fs::remove_file(dir.join("shop/1.md")).unwrap();
    check(&dir, "course build shop --out shop/site", 0, "2 course files");

    assert!(read("index.html").unwrap().starts_with("<head><script src=\"./open-course.js\">"));
    assert!(
        read("course/orrery-files.json").unwrap().contains("{\"path\":\"labs/2.md\",\"size\":34}")
    );
    assert!(read("course/labs/2.md").is_ok());
    assert!(read("course/1.md").is_err() && read("course/tls.key").is_err());
}

#[test]
fn build_writes_a_chapter_for_each_scene() {
    let dir = directory("guide");
    let read = |name: &str| std::fs::read_to_string(dir.join("site/guide/course").join(name));
    let head = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: demo, title: A <demo>}";
    for (file, scene) in [
        ("shop/a.yaml", "{question: Why <q>, steps: [{text: One <s>}, {text: Two}]}"),
        (
            "shop/b.yaml",
            "{chapter: {lesson: job}, steps: [{text: One}, {text: Two, passage: Own}]}",
        ),
    ] {
        write(&dir, file, &format!("{head}\nscene: {scene}\n"));
    }
    check(&dir, "course build shop --out site", 0, "guide/course/");
    assert!(read("../../open-course.js").unwrap().contains("orreryCourseWithGuide"));

    let plain = read("demo/index.html").unwrap();
    for part in ["<h1>A &lt;demo&gt;", "<p>One &lt;s&gt;", "Why &lt;q&gt;", "href=\"../demo-2/\""] {
        assert!(plain.contains(part), "{part}");
    }
    let written = read("demo-2/index.html").unwrap();
    assert_eq!(written.matches("class=\"passage\"").count(), 1);
    assert!(written.contains("<p>Own</p>") && written.contains("\"../../../#lesson/job\""));

    write(&dir, "shop/b.yaml", &format!("{head}\nscene: {{}}\n"));
    check(&dir, "course build shop --out site", 0, "leaves out a scene in b.yaml");
    assert!(read("index.html").is_ok() && read("demo-2/index.html").is_err());
}

#[test]
fn link_and_build_warn_about_credentials_without_showing_them() {
    let dir = directory("credentials");
    let scene = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: demo}\nscene:\n  steps:\n  \
        - {text: One, run: 'P=Vq7xLm92Tz; kubectl create secret generic db --from-literal=login=$P'}\n";
    write(&dir, "shop/scene.yaml", scene);
    write(
        &dir,
        "shop/db.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: Vq7xLm92Tz}",
    );
    write(
        &dir,
        "shop/secret-reader.yaml",
        "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a}",
    );

    let warnings = |line: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
        let output = command.args(line.split(' ')).current_dir(&dir).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        assert!(!String::from_utf8(output.stdout).unwrap().contains("warning"));
        String::from_utf8(output.stderr).unwrap()
    };
    let of_scene =
        "scene.yaml has likely credentials, which every recipient can read:\n  Secret db\n";
    assert_eq!(warnings("link shop/scene.yaml"), format!("warning: shop/{of_scene}"));
    assert_eq!(warnings("link shop/secret-reader.yaml"), "");

    let of_site = warnings("course build shop --out site");
    assert!(of_site.contains(of_scene) && of_site.contains("warning: db.yaml has"), "{of_site}");
    assert!(!of_site.contains("secret-reader") && !of_site.contains("Vq7x"), "{of_site}");
}

#[test]
fn build_deletes_nothing_that_it_did_not_write() {
    let dir = directory("keep");
    std::fs::create_dir_all(dir.join("site/course")).unwrap();
    check(&dir, "course build shop --out site", 2, "isn't from an earlier build");
    check(&dir, "course build shop --out .", 2, "contains the course");
}

#[test]
fn check_does_not_pass_what_it_did_not_read() {
    let dir = directory("limits");
    write(&dir, "big/a.md", "```sh\nwc -c big.yaml\n```");
    write(&dir, "big/big.yaml", &"# comment\n".repeat(440_000));
    let message = "big.yaml wasn't read. The file is larger than the limit of 4 MiB.";
    check(&dir, "course check big", 1, &format!("  not checked: {message}\n"));
    check(&dir, "course check big --json", 1, "\"omissions\": [\n");

    write(&dir, "long/a.md", &"word ".repeat(1_000_000));
    check(&dir, "course check long", 1, "not checked: a.md is too long");

    let image = format!("![](data:image/png;base64,{})", "A".repeat(5_000_000));
    write(&dir, "image/a.md", &format!("{image}\n\n```sh\nkubectl get ns\n```"));
    check(&dir, "course check image", 0, "Total: 1 ran");
}

#[test]
fn check_runs_a_script_with_a_byte_order_mark() {
    let dir = directory("mark");
    write(&dir, "lab/a.md", "```sh\nbash s.sh\n```");
    write(&dir, "lab/s.sh", "\u{feff}#!/bin/bash\r\necho from the script\r\n");
    check(&dir, "course check lab --transcript", 0, "$ bash s.sh\nfrom the script\n");
}

#[test]
fn build_applies_the_ignore_files_up_to_the_repositorys_root() {
    let dir = directory("repository");
    for (name, text) in [
        (".gitignore", "a.md"),
        ("main/.git/info/exclude", "notes.txt"),
        ("main/.git/worktrees/tree/commondir", "../..\n"),
        ("tree/.git", "gitdir: ../main/.git/worktrees/tree\n"),
        ("tree/.gitignore", ".env\n*.log\n/a.md"),
        ("tree/docs/.gitignore", "!kept.log\n/course/answers"),
    ] {
        write(&dir, name, text);
    }
    for name in [".env", ".npmrc", "a.md", "answers/1.md", "kept.log", "notes.txt", "run.log"] {
        write(&dir, &format!("tree/docs/course/{name}"), "text");
    }

    let line = "course build tree/docs/course --out site";
    check(&dir, line, 0, "left out (ignored): .env, answers/, notes.txt, run.log\n");
    check(&dir, line, 0, "warning: .npmrc is published");

    let entries = std::fs::read_dir(dir.join("site/course")).unwrap();
    let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name()).collect();
    names.sort();
    assert_eq!(names, [".npmrc", "a.md", "dot-.npmrc", "kept.log", "orrery-files.json"]);
}

#[test]
fn a_new_course_passes_its_checks_and_builds() {
    let dir = directory("new");
    check(&dir, "course new fresh", 0, "a deck, a scene and a lab");
    check(&dir, "course check fresh --verdicts", 0, "Total: 6 ran\n");
    check(&dir, "lesson check fresh", 0, "self-healing.yaml: valid");

    check(&dir, "course build fresh --out fresh/site", 0, "left out (ignored): .github/");
    assert!(dir.join("fresh/site/course/scenes/self-healing.yaml").is_file());

    write(&dir, "fresh/site/broken.yaml", "apiVersion: orrery.dev/v1\nkind: Lesson");
    check(&dir, "lesson check fresh", 0, "1 valid");
}

#[test]
fn new_writes_nothing_if_one_of_its_files_exists() {
    let dir = directory("new-taken");
    check(&dir, "course new shop", 2, "shop already has .gitignore");
    assert_eq!(std::fs::read_to_string(dir.join("shop/.gitignore")).unwrap(), "*.key");
    assert!(!dir.join("shop/README.md").exists());
}
