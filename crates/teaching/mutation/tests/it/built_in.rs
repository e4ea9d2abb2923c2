//! Mutates the built-in lessons, incidents and exam tasks: a sample by default, and all of them with
//! `ORRERY_FULL=1`.

use mutation::{Scope, Variants, mutate};
use scenario::catalog;

fn check(all: impl Iterator<Item = &'static str>, sample: &'static str) {
    guest_native::install();

    let is_full = std::env::var_os("ORRERY_FULL").is_some();
    let names = if is_full { all.collect() } else { vec![sample] };

    let mut changes = 0;
    let mut respellings = 0;
    let mut accepted = 0;
    let mut findings = Vec::new();
    for name in names {
        let report = mutate(
            &catalog::text(name).expect("a built-in lesson"),
            Scope::Stated,
            Variants::Covering,
        )
        .unwrap();
        changes += report.changes;
        respellings += report.respellings;
        accepted += report.accepted;
        findings.extend(report.findings.iter().map(|finding| format!("{name}: {finding}")));
    }

    println!("changes: {changes}, respellings: {respellings}, accepted: {accepted}");
    assert!(changes > 0);
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

#[test]
fn odd_lessons() {
    check(catalog::lesson_names().step_by(2), "rbac");
}

#[test]
fn even_lessons() {
    check(catalog::lesson_names().skip(1).step_by(2), "first-manifest");
}

#[test]
fn incidents() {
    check(catalog::incident_names(), "nobody-answers");
}

#[test]
fn odd_exam_tasks() {
    check(catalog::task_names().step_by(2), "exam-role");
}

#[test]
fn even_exam_tasks() {
    check(catalog::task_names().skip(1).step_by(2), "exam-probes");
}
