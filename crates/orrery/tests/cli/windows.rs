//! Tests that files with Windows encodings and line endings give the same results as plain UTF-8.

use std::path::{Path, PathBuf};
use std::process::Command;

const LESSON: &str = "\
kind: Lesson
apiVersion: orrery.dev/v1
metadata: {name: menu, title: Grüße}
cluster: {nodes: 1, addons: []}
manifests: |
  {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: Klöße}}
steps:
- name: look
  text: Sieh ins Menü.
  checks: [{ran: kubectl get}]
  solution: [kubectl get configmap menu]
";
const APP: &str = "\
{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx}]}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: menu
data: {soup: Klöße}
";
const INDEX: &str = r#"{"title": "Grüße", "backend": {"imageid": "kubernetes-kubeadm-1node"},
  "details": {"steps": [{"text": "one.md", "verify": "one.sh"}]}}"#;

/// Encodes text as the bytes of a file.
type Save = fn(&str) -> Vec<u8>;

const WAYS: [(&str, Save); 4] = [
    ("mac", |text| text.replace('\n', "\r").into_bytes()),
    ("mark", |text| format!("\u{feff}{}", crlf(text)).into_bytes()),
    ("wide", |text| {
        format!("\u{feff}{}", crlf(text)).encode_utf16().flat_map(u16::to_le_bytes).collect()
    }),
    ("ansi", |text| crlf(text).chars().map(|c| c as u8).collect()),
];

fn crlf(text: &str) -> String {
    text.replace('\n', "\r\n")
}

fn folder(name: &str, files: &[(&str, &str)], save: Save) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("windows").join(name);
    std::fs::create_dir_all(&folder).expect("failed to write a test file");
    for (name, text) in files {
        std::fs::write(folder.join(name), save(text)).expect("failed to write a test file");
    }
    folder
}

/// Runs `orrery` in `folder` and returns its exit code and output.
fn orrery(folder: &Path, line: &str) -> (Option<i32>, String) {
    let mut orrery = Command::new(env!("CARGO_BIN_EXE_orrery"));
    let output = orrery.current_dir(folder).args(line.split(' ')).output().expect("orrery starts");
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

#[test]
fn every_command_reads_windows_encodings() {
    let (_, code) = orrery(Path::new("."), "lesson pupils --pupils 1 --during 30s --codes");
    let mail = format!("Grüße\n{code}");
    let files = [
        ("menu.yaml", LESSON),
        ("app.yaml", APP),
        ("index.json", INDEX),
        ("one.md", "Sieh ins Menü.\n"),
        ("one.sh", "kubectl get configmap menu\n"),
        ("mail.txt", &mail),
        (
            "log.txt",
            "# Grüße\n1000000 terminal \"kubectl create configmap a --from-literal=a=ä\"\n",
        ),
    ];
    let clean = folder("clean", &files, |text| text.into());
    let others = WAYS.map(|(name, save)| folder(name, &files, save));
    for line in [
        "lesson check . --json",
        "link menu.yaml",
        "link app.yaml",
        "why app.yaml configmap/default/menu data.soup --after 1s",
        "lesson grade mail.txt",
        "lesson import .",
        "run menu.yaml --until 5s --replay log.txt",
    ] {
        let expected = orrery(&clean, line);
        assert_eq!(expected.0, Some(0), "{line}: {}", expected.1);
        for other in &others {
            assert_eq!(orrery(other, line), expected, "{line} in {}", other.display());
        }
    }
}

#[test]
fn one_bad_file_leaves_the_others_of_a_folder_checked() {
    let files = [
        ("a.yaml", "kind: Lesson\nbase: lost.yaml\n"),
        ("b.yaml", "kind: Scenario\nbase: lost.yaml\n"),
        ("menu.yaml", LESSON),
    ];
    let (code, printed) = orrery(&folder("bad", &files, |text| text.into()), "lesson check .");
    assert_eq!(code, Some(1), "{printed}");
    for expected in ["a.yaml: reading ", "menu.yaml: valid", "2 lessons, 1 valid"] {
        assert!(printed.contains(expected), "{printed}");
    }
}

#[test]
fn every_command_explains_yaml_mistakes() {
    let mistakes = [
        (format!("```yaml\n{APP}```\n"), "Markdown code fence"),
        (APP.replace("  name", "\tname"), "indented with a tab"),
        (APP.replace("kind: Config", "kind:\u{a0}Config"), "no-break space"),
        (APP.replace("kind: Config", "kind:Config").replace('\n', "\r"), "space after the colon"),
    ];
    for (text, cause) in mistakes {
        let files = [
            ("app.yaml", &*text),
            ("valid.yaml", APP),
            ("kustomization.yaml", "resources: [app.yaml]\n"),
        ];
        let folder = folder("mistakes", &files, |text| text.into());

        for line in [
            "run app.yaml",
            "link app.yaml",
            "lesson check app.yaml",
            "drill app.yaml",
            "drill .",
            "drill valid.yaml --cluster app.yaml",
        ] {
            let (code, printed) = orrery(&folder, line);
            assert!(code != Some(0) && printed.contains(cause), "{line}: {printed}");
        }
    }
}

#[test]
fn a_misspelled_kind_is_named_without_unrelated_output() {
    let lesson = LESSON.replace("kind: Lesson", "kind: Leson");
    let object = "{apiVersion: v1, kind: Leson, metadata: {name: a}}";
    let folder = folder("kind", &[("a.yaml", &*lesson), ("b.yaml", object)], |text| text.into());

    for line in ["run a.yaml", "lesson check a.yaml", "lesson check .", "run b.yaml"] {
        let (code, printed) = orrery(&folder, line);
        assert!(code != Some(0) && printed.contains("\"Leson\""), "{line}: {printed}");
        assert!(!printed.contains("coredns"), "{line}: {printed}");
    }
}

#[test]
fn run_explains_schema_mistakes() {
    let mistakes = [
        (APP.replace("kind: ConfigMap", "kind: configmap"), "app.yaml:4: Kinds are case-sensitive"),
        (
            APP.replace("[{name: a, image: nginx}]", "{name: a, image: nginx}"),
            "app.yaml:1: `containers` is a list",
        ),
    ];
    for (text, advice) in mistakes {
        let folder = folder("schema", &[("app.yaml", &*text)], |text| text.into());
        let (code, printed) = orrery(&folder, "run app.yaml");

        assert_eq!(code, Some(2), "{printed}");
        assert!(printed.starts_with("error: app.yaml: ") && printed.contains(advice), "{printed}");
        for noise in ["STDIN", ": error: ", " created", "CRDs"] {
            assert!(!printed.contains(noise), "{printed}");
        }
    }
}

#[test]
fn indentation_with_no_break_spaces_is_named_although_it_parses() {
    let app = APP.replace("  name", "\u{a0}\u{a0}name");
    let only_config_map = app.split_once("---\n").unwrap().1;
    let files = [
        ("app.yaml", only_config_map),
        ("valid.yaml", APP),
        ("cluster.yaml", "kind: Scenario\n\ncluster:\n\u{a0}\u{a0}nodes: 5\n"),
    ];
    let folder = folder("no-break", &files, |text| text.into());

    for line in ["run app.yaml", "drill app.yaml", "drill valid.yaml --cluster cluster.yaml"] {
        let (code, printed) = orrery(&folder, line);
        assert_eq!(code, Some(2), "{line}: {printed}");
        assert!(printed.contains("4: This line has a no-break space"), "{line}: {printed}");
    }
}

#[test]
fn every_command_says_that_a_file_is_empty() {
    let folder = folder("empty", &[("app.yaml", "\n")], |text| text.into());

    for (command, expected) in [("run", 2), ("link", 2), ("drill", 2), ("lesson check", 1)] {
        let (code, printed) = orrery(&folder, &format!("{command} app.yaml"));
        assert_eq!(code, Some(expected), "{command}: {printed}");
        assert!(printed.contains("app.yaml: the file is empty"), "{command}: {printed}");
    }
}
