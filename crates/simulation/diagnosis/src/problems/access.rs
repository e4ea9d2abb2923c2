//! Finds running Pods whose own requests to the API server are forbidden.

use api::Kind as _;
use api::core::v1::{Pod, ServiceAccount};
use base::Duration;
use i18n::t;
use protocol::StatusIcon;

use super::scan::Scan;
use super::{Problem, Symptom};
use crate::failures::dependents::{denials, has_logged, is_still_denied};
use crate::lookup::{is_addon, list, top_controller};
use crate::rules::requests;

/// The longest pause of a client that still counts as retrying.
const PAUSE_MAX: Duration = Duration::secs(90);
/// The number of a ServiceAccount's Pods whose logs are read.
const LOGS_MAX: usize = 8;

/// Reports the workloads that RBAC denies, unless they already have a problem, such as a crash.
pub fn scan(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    for denial in denials(cluster, PAUSE_MAX) {
        let account = &denial.evidence.subject;
        if denial.evidence.kind != ServiceAccount::INFO
            || is_addon(&account.namespace)
            || !is_still_denied(cluster, denial)
        {
            continue;
        }

        let pods = list(cluster, Pod::INFO, &account.namespace);
        scan.visits += pods.len();
        let users = pods.iter().filter(|pod| {
            pod.get::<Pod>()
                .is_some_and(|pod| pod.is_active() && pod.spec.service_account_name == account.name)
        });

        for pod in users.take(LOGS_MAX).filter(|pod| has_logged(cluster, pod, denial)) {
            let workload = top_controller(cluster, pod.clone());
            if scan.cause_of(&workload).is_some() {
                continue;
            }
            let title = t!("problem-forbidden");
            let problem = Problem::new(&workload, Symptom::RequestsFail, title, denial.at);
            let finding = requests::of_record(cluster, denial, Some(pod));
            scan.report(problem.marked(StatusIcon::NotReady).shown_by(pod).found(cluster, finding));
        }
    }
}
