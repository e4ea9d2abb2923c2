//! Tests how the CronJob diagram shows scheduled runs whose Jobs start late.

use protocol::{Start, View};

use crate::tests::page::Page;

/// A CronJob that is due every minute, forbids concurrency and takes 90 seconds per run.
const FILE: &str = "\
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: late}
cluster: {nodes: 1, addons: []}
opens: OPENS
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: report}
  spec:
    schedule: '* * * * *'
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{name: report, image: 'busybox:1.36', command: [sleep, '90']}]
";

/// Checks which scheduled runs have no Job at time `at`.
fn check(at: &str, want: &str) {
    let mut page = Page::open(Start::File(FILE.replace("OPENS", at)));
    page.look_at(View::CronJob);
    page.pass(500.0);
    let firings =
        page.items[&View::CronJob].values().filter(|item| item.key.starts_with("firing/"));
    let mut actual: Vec<String> =
        firings.map(|item| format!("{} {}", item.name, item.state.word)).collect();
    actual.sort();
    assert_eq!(actual.join(", "), want, "at {at}");
}

#[test]
fn a_late_run_is_skipped_only_when_a_later_one_replaces_it() {
    check("2m20s", "00:02 Waiting, 00:03 Next");
    check("2m50s", "00:03 Next");
    check("3m20s", "00:03 Waiting, 00:04 Next");
    check("4m30s", "00:03 Skipped, 00:05 Next");
}
