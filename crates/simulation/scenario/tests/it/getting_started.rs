//! Runs the commands of the getting-started page on the cluster that a first visit opens.

use scenario::{Scenario, Script};

const PAGE: &str = include_str!("../../../../../docs/guide/getting-started.md");
const FIRST_CLUSTER: &str = include_str!("../../../../page/session/src/default.yaml");

#[test]
fn every_command_prints_what_the_page_shows() {
    assert!(PAGE.contains("```console\n$ kubectl"));

    // A visitor finds the cluster already running, and takes a moment to enter each command.
    let page = PAGE.replace("\n$ ", "\n$ run 2s\n$ ");
    let text = format!("```console\n$ run 20s\n```\n{page}");
    let mut script = Script::parse("getting-started", &text).unwrap();
    script.scenario = Scenario::parse(FIRST_CLUSTER).unwrap();

    assert_eq!(script.play().unwrap().text, text);
}
