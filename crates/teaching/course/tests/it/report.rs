//! The list of what failed or wasn't played.

use course::Check;
use protocol::ChapterReport;

use crate::files;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: tea}\n\
                   spec: {containers: [{name: tea, image: nginx, resources: {requests: {cpu: 0.1}}}]}\n";

fn play(entries: &[(&str, &str)]) -> ChapterReport {
    let mut check = Check::new(&files(entries)).unwrap();
    while check.step() {}
    check.reports()[0].clone()
}

/// Checks the entries of a chapter, written as `LINE KIND CODE`. The course also has `pod.yaml`.
#[track_caller]
fn check(text: &str, expected: &[&str]) {
    let report = play(&[("lab.md", text), ("pod.yaml", POD), ("part.txt", "kubectl get pod a")]);
    let entries = report.entries.iter().map(|entry| {
        let line = entry.line.map_or("?".into(), |line| line.to_string());
        format!("{line} {} {}", entry.kind.name(), entry.first_line())
    });
    assert_eq!(entries.collect::<Vec<_>>(), expected, "{report:#?}");
}

#[track_caller]
fn check_message(command: &str, expected: &str) {
    let report = play(&[("lab.md", &format!("```sh\n{command}\n```"))]);
    assert!(report.entries[0].message.ends_with(expected), "{report:#?}");
}

#[test]
fn the_text_has_each_entry_with_its_line_and_message() {
    let report = play(&[("a.md", "# Tea\n```\nkubectl get ns\nkubectl get pod tea\nvi a\n```")]);
    assert_eq!(
        course::report::chapter(&report),
        "Tea (a.md): 1 ran, 1 failed, 1 not played\n  \
         a.md:4: failed: kubectl get pod tea\n    \
         Error from server (NotFound): pods \"tea\" not found\n  \
         a.md:5: not played: vi a\n    \
         The command opens an editor.\n"
    );
}

#[test]
fn a_command_has_its_own_line_among_others_like_it() {
    check(
        "---\ntitle: Tea\n---\nUse `kubectl get pod a`.\n<!--\n```\nkubectl get pod a\n```\n-->\n\
         ```\n# kubectl get pod a\nkubectl get pod a\nkubectl get pod a\n```\n\n`kubectl get pod a`",
        &[
            "12 failed kubectl get pod a",
            "13 failed kubectl get pod a",
            "16 failed kubectl get pod a",
        ],
    );
}

#[test]
fn lines_are_found_behind_prompts_and_margins() {
    check(
        "1. Step\r\n\r\n   > ```console\r\n   > $ kubectl get \\\r\n   >   pod a\r\n   > NAME\r\n   > $ vi a\r\n   > ```\r\n\
         \r\n<pre>kubectl get pod b</pre>",
        &["4 failed kubectl get \\ …", "7 notPlayed vi a", "10 failed kubectl get pod b"],
    );
}

#[test]
fn color_codes_hide_no_command() {
    let text = "Title \x1b]0;tea\n```sh\n\x1b[32mkubectl get pod a\x1b[0m\n```";
    check(text, &["3 failed kubectl get pod a"]);
}

#[test]
fn a_note_names_an_empty_file_and_a_missing_import() {
    assert_eq!(play(&[("lab.md", "\n")]).assumptions, ["The file lab.md is empty."]);

    let deck = "---\ntheme: default\nmdc: true\n---\n# Tea\n\n---\nsrc: ./pages/pods.md\n---\n";
    let report = play(&[("slides.md", deck)]);
    assert!(report.assumptions[0].contains("./pages/pods.md"), "{report:#?}");
}

#[test]
fn included_code_has_no_line() {
    check(
        "```sh\n{{#include part.txt}}\n```\n`vi a`",
        &["4 notPlayed vi a", "? failed kubectl get pod a"],
    );
}

#[test]
fn a_manifest_that_no_command_applies_is_listed() {
    let shown = format!("Save this as tea.yaml and apply it:\n```yaml\n{POD}```\n");
    check(&format!("{shown}`kubectl get nodes`"), &["3 notPlayed Pod tea"]);
    check(
        &format!("{shown}`kubectl apply -f tea.yaml --dry-run=client`"),
        &["3 notPlayed Pod tea"],
    );
    check(&format!("{shown}```\nkubectl create -f tea.yaml\nkubectl delete pod tea\n```"), &[]);
}

#[test]
fn a_manifest_may_be_applied_from_a_file_of_the_course() {
    let shown = format!("\n```yaml\n{POD}```\n");
    check(&format!("`kubectl apply -n kube-public -f pod.yaml`\n{shown}"), &[]);
    check(&format!("`kubectl apply -f pod.yaml > /dev/null`\n{shown}"), &[]);

    let changed = shown.replace("nginx", "httpd");
    check(&format!("`kubectl apply -f pod.yaml`\n{changed}"), &["4 notPlayed Pod tea"]);
}

#[test]
fn an_incomplete_manifest_is_listed_but_an_excerpt_is_not() {
    check("```yaml\nkind: Pod\nmetadata:\n  name:\n```", &["2 notPlayed kind: Pod …"]);
    check("```yaml\nspec:\n  replicas: 2\n```", &[]);
}

#[test]
fn a_sentence_is_listed_if_its_command_would_change_the_cluster() {
    let sentence = "Use `kubectl create`, `kubectl get pods -A` and\n`kubectl create ns tea` now.";
    check(sentence, &["2 notPlayed kubectl create ns tea"]);
    check(
        "Use `kubectl\u{a0}create\u{a0}ns\u{a0}tea`.",
        &["1 notPlayed kubectl\u{a0}create\u{a0}ns\u{a0}tea"],
    );
    check(&format!("{sentence}\n```\nkubectl create ns tea\n```"), &[]);
}

#[test]
fn commands_without_a_button_are_listed() {
    check("Then:\n\nkubectl create ns tea", &["3 notPlayed kubectl create ns tea"]);
    check("```make\nall:\n\tkubectl get pods\n```", &["3 notPlayed kubectl get pods"]);

    let tab = |name: &str| {
        format!("<TabItem label=\"{name}\">\n\n```sh\necho {name}\n```\n\n</TabItem>\n")
    };
    check(&format!("<Tabs>\n{}{}</Tabs>", tab("macOS"), tab("Linux")), &["5 notPlayed echo macOS"]);
}

#[test]
fn a_stuck_pod_is_listed_at_the_command_that_started_it() {
    check(
        "`kubectl run job --image=busybox -- false`\n\n`kubectl get pods`",
        &["1 stuckPod Pod job"],
    );
}

#[test]
fn the_message_is_the_commands_own() {
    check_message("kubectl get pods --imag", "See 'kubectl get --help' for usage.");
    check_message("echo tea; false", "The command exited with code 1, after this line: tea");
}

#[test]
fn no_download_is_promised() {
    check_message(
        "curl -LO https://raw.githubusercontent.com/example/tea/main/tea.tgz",
        "the course check makes no downloads",
    );

    let asset = "curl -LO https://github.com/example/tea/releases/download/v1/tea.tgz";
    let report = play(&[("lab.md", &format!("`{asset}`"))]);
    assert!(report.reason.contains("download the file yourself"), "{report:#?}");
}
