//! Tests `orrery run --replay` with crash reports as the page shows them.

use std::path::PathBuf;
use std::process::{Command, Output};

const REPORT: &str = "\
# Orrery stopped.
# build dev
# seed 5
# said boo
#| apiVersion: orrery.dev/v1
#| kind: Scenario
#| metadata: {name: shared}
#| cluster: {nodes: 2}
#| seed: 5
#| manifests: |
#|   apiVersion: v1
#|   kind: ConfigMap
#|   metadata: {name: at-the-start}
10000000 terminal \"kubectl create configmap by-hand --from-literal=a=b\"
";

fn run(name: &str, report: &str, flags: &[&str]) -> Output {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}.log"));
    std::fs::write(&path, report).expect("failed to write a test file");
    let mut orrery = Command::new(env!("CARGO_BIN_EXE_orrery"));
    orrery.args(["run", "--replay"]).arg(path).args(flags).output().expect("orrery starts")
}

fn errors(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_report_replays_without_a_scenario_file() {
    let output = run("whole", REPORT, &["--until", "20s"]);
    let end = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{}", errors(&output));
    assert!(end.contains("name: at-the-start") && end.contains("name: by-hand"), "{end}");
}

#[test]
fn detects_a_diverging_replay() {
    let first = errors(&run("first", REPORT, &["--until", "20s"]));
    let trace = first.split_whitespace().nth(1).expect("the trace is printed").to_owned();
    let check = |trace: &str, outcomes: &str| {
        let headers = format!("# seen 20000000 {trace} 1\n# outcomes {outcomes}\n# said");
        errors(&run("seen", &REPORT.replace("# said", &headers), &["--until", "20s"]))
    };

    assert!(check(&trace, "0:1").contains("as reported"));
    assert_eq!(check("a1", "0:1"), first.repeat(2), "another hash alone is no difference");

    let current_headers = format!("# build {}\n# seen 20000000 a1 1", version::VERSION);
    let output = run("own", &REPORT.replace("# build dev", &current_headers), &["--until", "1s"]);
    assert!(
        errors(&output).contains("differs from the report"),
        "within a version, the hash counts"
    );

    let diverged = check("a1", "1:0");
    assert!(diverged.contains("differs from the report\nCommand 1 (kubectl create"), "{diverged}");
}

#[test]
fn a_generated_name_means_the_pod_at_the_same_position() {
    let commands = r#"11000000 terminal "kubectl create deployment web --image=nginx"
13000000 terminal "kubectl scale deployment web --replicas=2"
15000000 terminal "kubectl label pod web-bcdfg2456-zzzzz chosen=yes"
16000000 terminal "kubectl get pods --sort-by=.metadata.creationTimestamp --show-labels | tail -1 | grep chosen"
"#;
    let headers = "# seen 20000000 a1 5\n# places 2\n# outcomes 0:1 0:1 0:1 0:1 0:0\n# said";
    let file = REPORT.replace("# said", headers) + commands;
    let link = scenario::Report::parse(&file).unwrap().to_share().to_fragment();

    for text in [file, link] {
        let output = run("names", &text, &["--until", "20s"]);
        assert!(String::from_utf8_lossy(&output.stdout).contains("chosen:"), "{}", errors(&output));
        assert!(!errors(&output).contains("differs"), "{}", errors(&output));
    }
}

#[test]
fn a_truncated_run_file_is_an_error() {
    let saved = include_str!("../../../../tests/compat/6a373d20/run.txt");
    let lines: Vec<&str> = saved.lines().collect();

    let output = run("truncated", &lines[..lines.len() - 3].join("\n"), &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(errors(&output).contains("the run file is truncated"), "{}", errors(&output));
}

#[test]
fn a_replay_reproduces_the_crash() {
    let output = run("crash", &format!("{REPORT}12000000 panic \"boo\"\n"), &[]);
    assert_eq!(output.status.code(), Some(101));
    assert!(errors(&output).contains("boo"), "{}", errors(&output));
}

#[test]
fn a_log_without_its_scenario_asks_for_the_file() {
    let output = run("bare", "5 interrupt \"0\"\n", &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(errors(&output).contains("pass the scenario file"), "{}", errors(&output));
}

#[test]
fn an_empty_replay_file_is_called_empty() {
    let output = run("empty", "\n", &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(errors(&output).contains("the replay file is empty"), "{}", errors(&output));
}

#[test]
fn a_run_of_400_days_needs_an_end() {
    let report = format!("{REPORT}34560000000000 terminal \"true\"\n");
    let output = run("400-days", &report, &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(errors(&output).contains("limit of 366 days"), "{}", errors(&output));
    assert!(run("400-days", &report, &["--until", "20s"]).status.success());
}

/// Returns a run file in which a student creates a ConfigMap.
fn run_file(origin: scenario::Origin) -> String {
    let log = "30000000 terminal \"kubectl create configmap by-hand\"\n".into();
    let share = scenario::Share { log, ..scenario::Share::new(origin) };
    let opens = base::Duration::secs(30);
    scenario::Report::with_start(&share, "dev", 1, opens).unwrap().write()
}

#[test]
fn a_run_file_that_names_a_lesson_replays_like_one_that_quotes_it() {
    for address in ["exam-fix-dns~1", "exam-fix-dns@1~2"] {
        let named = scenario::Origin::Lesson(address.into());
        let quoted = scenario::Origin::File(named.file().into());
        let [named, quoted] =
            [named, quoted].map(|origin| run("named", &run_file(origin), &["--until", "35s"]));

        assert!(named.status.success(), "{}", errors(&named));
        assert!(String::from_utf8_lossy(&named.stdout).contains("name: by-hand"));
        assert_eq!(named.stdout, quoted.stdout);
    }
}

#[test]
fn a_run_without_its_locked_lesson_replays_with_that_file() {
    let lesson = "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: quiz}\n\
        variants: {map: [alpha, beta]}\ncluster: {nodes: 1}\nsteps: [{name: look, text: Look.}]\n\
        timeline: [{at: 12s, run: 'kubectl create configmap {map}'}]\n";
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("locked-lesson.yaml");
    std::fs::write(&path, lesson).expect("failed to write a test file");

    for variant in 0..2 {
        let whole = scenario::Origin::File(format!("variant: {variant}\n{lesson}").into());
        let file = run_file(whole.withheld("quiz"));

        let alone = run("locked", &file, &[]);
        assert_eq!(alone.status.code(), Some(2));
        assert!(errors(&alone).contains("pass the lesson file too"), "{}", errors(&alone));

        let output = run("locked", &file, &["--until", "35s", path.to_str().unwrap()]);
        assert!(output.status.success(), "{}", errors(&output));
        assert_eq!(output.stdout, run("locked", &run_file(whole), &["--until", "35s"]).stdout);
    }
}
