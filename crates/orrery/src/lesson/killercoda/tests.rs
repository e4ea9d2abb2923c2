//! Imports small scenarios and validates the resulting lessons.

use super::*;

const INDEX: &str = r#"{
  "title": "Scale a Deployment!", "time": "10-15 minutes", "difficulty": "Beginner",
  "backend": {"imageid": "kubernetes-kubeadm-2nodes"},
  "details": {
    "intro": {"text": "intro.md", "courseData": "setup.sh"},
    "steps": [
      {"title": "Scale", "text": "one.md", "verify": "one.sh"},
      {"title": "Look", "text": "two.md", "foreground": "two.sh"},
      {"text": "three.md", "verify": "three.sh"}
    ],
    "finish": {"text": "finish.md"},
    "assets": {"host01": [{"file": "**/*.txt", "target": "/opt/my data"}], "host02": []}
  }
}"#;

const FILES: [(&str, &str); 10] = [
    ("index.json", INDEX),
    ("intro.md", "Welcome."),
    (
        "setup.sh",
        "set -e\nsleep 50\nkubectl create deployment web --image=$(cat '/opt/my data/a/image.txt')\nexit 0\n",
    ),
    ("assets/a/image.txt", "nginx\n"),
    (
        "one.md",
        "Three, please.\n<details><summary>Solution</summary>\n\n```plain\nkubectl scale deploy web --replicas=3\n```{{exec}}\n</details>\n",
    ),
    ("one.sh", "[ \"$(kubectl get deploy web -o jsonpath='{.status.readyReplicas}')\" = 3 ]\n"),
    ("two.md", "Label it: `kubectl label node node01 disk=$DISK`{{exec}}\n"),
    ("two.sh", "DISK=ssd\n"),
    (
        "three.md",
        "<details><summary>Answer</summary>\n\n```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n```\n</details>\n",
    ),
    ("three.sh", "kubectl get configmap c && kubectl get nodes -l disk=ssd | grep node01\n"),
];

/// [`FILES`], with some of them replaced.
struct Files<'a>(&'a [(&'a str, &'a str)]);

impl Source for Files<'_> {
    fn read(&self, name: &str) -> Option<String> {
        self.0.iter().chain(&FILES).find(|(file, _)| *file == name).map(|(_, text)| (*text).into())
    }

    fn files_in(&self, dir: &str) -> Vec<String> {
        let inside = FILES.iter().filter_map(|(name, _)| name.strip_prefix(dir)?.strip_prefix('/'));
        inside.map(str::to_owned).collect()
    }
}

#[test]
fn imports_a_valid_lesson_and_lists_the_rest() {
    let Imported { lesson, skipped } = import(&Files(&[])).unwrap();
    let parsed = Scenario::parse(&lesson).unwrap();
    assert_eq!(&*parsed.name, "scale-a-deployment");
    assert_eq!(parsed.steps[0].text, "Welcome.\n\n# Scale\n\nThree, please.\n");
    assert_eq!(
        parsed.steps[1].text,
        "# Look\n\nPrepare this step: `source ~/.setup/step-2-foreground.sh`{run}\n\n\
         Label it: `kubectl label node node-1 disk=$DISK`{run}\n"
    );
    assert_eq!(
        skipped,
        [
            "difficulty in index.json",
            "the assets for host02: the terminal has one file system",
            "one.md: the prose of \"Solution\"; a solution has only commands",
            "three.md: the prose of \"Answer\"; a solution has only commands",
            "finish.md: the file is missing or unreadable",
        ]
    );
    let validation = scenario::validate(&lesson).unwrap();
    assert_eq!((validation.steps, &validation.findings[..]), (3, &[][..]));
}

#[test]
fn a_failed_setup_and_missing_programs_are_listed() {
    let files = [("setup.sh", "set -e\nnerdctl ps\n"), ("one.sh", "frobnicate || true\n")];
    let skipped = import(&Files(&files)).unwrap().skipped.join("\n");
    assert!(skipped.contains("the rest of the setup, which exits with"), "{skipped}");
    assert!(skipped.contains("frobnicate: command not found"), "{skipped}");
    assert!(skipped.contains("\nnerdctl is not available in this terminal"), "{skipped}");
}

#[test]
fn a_folder_without_a_scenario_is_refused() {
    let error = |index| import(&Files(&[("index.json", index)])).unwrap_err().to_string();
    assert!(error("{").starts_with("index.json: "));
    assert_eq!(error("{}"), "index.json has no \"details\"");
    assert_eq!(error("{\"details\": {}}"), "index.json has no steps");
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    assert_eq!(
        import(&source.as_path()).unwrap_err().to_string(),
        "index.json is missing or unreadable"
    );
    assert!(source.as_path().read("main.rs").is_some());
    assert_eq!(source.as_path().read("../Cargo.toml"), None);
}
