//! The handles of the CronJob diagram.

use protocol::{HandleKind, View};

use super::Demo;

const JOBS: &str = ".items[*].metadata.name";

fn backup(schedule: &str) -> Demo {
    let create =
        format!("kubectl create cronjob backup --image=busybox --schedule='{schedule}' -- date");
    Demo::new(&[&create], View::CronJob, Some("cronjob/default/backup"))
}

#[test]
fn run_now_finds_an_unused_name() {
    let mut demo = backup("0 3 * * *");
    let command = demo.press(HandleKind::RunNow, "", "");
    assert_eq!(command, "kubectl create job backup-manual --from=cronjob/backup");

    demo.press(HandleKind::RunNow, "", "");
    assert_eq!(demo.get("jobs", JOBS), "backup-manual backup-manual-2");
    assert_eq!(demo.drawn_text().matches("00:00 manual").count(), 2, "{}", demo.drawn_text());
}

#[test]
fn a_new_schedule_is_described_only_if_it_is_simple() {
    let mut demo = backup("0 3 * * *");
    let command = demo.press(HandleKind::Schedule, "", "*/5 * * * *");
    assert_eq!(command, r#"kubectl patch cronjob backup -p '{"spec":{"schedule":"*/5 * * * *"}}'"#);
    assert_eq!(demo.get("cronjob backup", ".spec.schedule"), "*/5 * * * *");
    assert!(demo.drawn_text().contains("Every 5 minutes"));

    demo.press(HandleKind::Schedule, "", "*/7 * * * *");
    assert!(!demo.drawn_text().contains("Every"));
}

#[test]
fn a_suspended_cronjob_creates_no_job_until_it_is_resumed() {
    let mut demo = backup("* * * * *");
    let command = demo.press(HandleKind::Suspend, "Suspend", "");
    assert_eq!(command, r#"kubectl patch cronjob backup -p '{"spec":{"suspend":true}}'"#);

    demo.page.pass(40_000);
    assert_eq!(demo.get("jobs", JOBS), "");
    assert!(demo.drawn_text().contains("Skipped") && !demo.drawn_text().contains("Next Job"));

    demo.press(HandleKind::Suspend, "Resume", "");
    assert!(demo.get("jobs", JOBS).starts_with("backup-"));
}
