//! Tests whether a condition survives the replacement of Pods, on a copy of the cluster.

use api::json::{Json, items_at, text_at};
use api::selector::Selector;
use base::{Duration, Str};
use cluster::Command;
use i18n::t;

use super::derived::{existed_at, has_labels};
use super::pattern::Matcher;
use super::{Failure, Goal};
use crate::world::Query;
use crate::{CheckContext, History};

/// The seconds to wait before each evaluation. The new Pods get three minutes in all.
const WAITS_SECS: [i64; 5] = [15, 15, 30, 60, 60];

/// The Pods to delete before a check is evaluated again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replacement {
    /// The namespace of the Pods.
    pub namespace: Str,
    /// A label selector. Empty matches every Pod.
    pub selector: Str,
}

impl Replacement {
    /// Returns why `goal` doesn't hold again after the Pods were deleted, or `None` if it does.
    pub(super) fn failure(&self, goal: &Goal, matcher: Matcher<'_>) -> Option<Failure> {
        let Some(cluster) = matcher.world.cluster() else { return Some(Failure::no_cluster()) };
        let pods = matcher.world.objects(&Query::new("Pod", &self.namespace, ""));
        let selector = Selector::parse(&self.selector).unwrap_or_default();
        let replaced =
            pods.iter().filter(|pod| has_labels(pod, &selector) && is_replaced(pod, matcher));
        let names: Vec<&str> = replaced.map(|pod| text_at(pod, &["metadata", "name"])).collect();
        if names.is_empty() {
            return None;
        }

        let mut copy = cluster.copy_for_check();
        let line = format!(
            "kubectl delete pod --now --wait=false -n {} {}",
            self.namespace,
            names.join(" ")
        );
        copy.command(Command::Terminal(line.into()));

        let history = History::default();
        let mut last = None;
        for seconds in WAITS_SECS {
            copy.run_for(Duration::secs(seconds));
            let world = CheckContext { cluster: &copy, history: &history };
            last = Some(goal.look(Matcher { world: &world, ..matcher }).failure?);
        }
        last.map(|last| {
            Failure::new(last.expected, t!("check-after-replacing", what = last.actual))
        })
    }
}

/// Returns whether a Pod has or had a controller, or is the learner's own. The lesson's unmanaged
/// Pods, such as a client, stay, and so do static Pods.
fn is_replaced(pod: &Json, matcher: Matcher<'_>) -> bool {
    match items_at(pod, &["metadata", "ownerReferences"]).first() {
        Some(owner) => text_at(owner, &["kind"]) != "Node",
        None => pod.at(&["metadata", "generateName"]).is_some() || !existed_at(pod, matcher.opened),
    }
}
