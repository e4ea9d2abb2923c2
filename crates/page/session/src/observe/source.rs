//! The inspector's read-only access to the cluster.

use api::Kind as _;
use api::Object;
use api::core::v1::Event;
use api::evidence::{Detail, Rejection, Topic};
use api::object::{Key, KindInfo};
use api::selector::Selector;
use api::wire::{Trigger, WatchSpec};
use apiserver::ledger::WriteRecord;
use base::Instant;
use cluster::{Body, Cluster, ComponentKind};
use protocol::Verdict;
use viewmodel::{Infra, Source, Write};

use crate::observe::actions::quote;
use crate::observe::feed::{infra, write};

/// Maximum number of recent API writes to search.
pub const LOOK_BACK: usize = 50_000;
/// Maximum number of container log lines shown.
const LINES_MAX: usize = 20;
/// Maximum number of nodes whose scheduling rejection is shown for a Pod.
const VERDICTS_MAX: usize = 100;

/// Implements [`Source`] for a borrowed cluster.
pub struct ClusterSource<'a>(pub &'a Cluster);

impl Source for ClusterSource<'_> {
    fn objects(&self) -> &dyn diagnosis::verdict::Objects {
        self.0
    }

    fn now(&self) -> Instant {
        self.0.now()
    }

    fn object(&self, kind: &'static KindInfo, key: &Key) -> Option<Object> {
        self.0.server().get(kind, &key.namespace, &key.name)
    }

    fn events(&self, object: &Object) -> Vec<Event> {
        let mut namespace = object.namespace().clone();
        if namespace.is_empty() {
            namespace = base::lit!("default");
        }
        let spec = WatchSpec { namespace, ..WatchSpec::all(Event::INFO) };
        let list = self.0.server().list(&spec).map(|list| list.items).unwrap_or_default();

        // In Kubernetes, a kubelet's Events have the node's name in place of its UID.
        let kind = object.info().kind;
        list.iter()
            .filter_map(|item| item.get::<Event>())
            .filter(|event| {
                let about = &event.involved_object;
                about.kind == kind
                    && about.name == *object.name()
                    && (about.uid.is_empty() || about.uid == object.meta().uid || kind == "Node")
            })
            .cloned()
            .collect()
    }

    fn write_at(&self, revision: i64) -> Option<Write> {
        self.0.server().cause_of(revision).map(write)
    }

    fn writes_to(&self, kind: &'static KindInfo, key: &Key) -> Vec<Write> {
        let records = self.0.server().writes().take(LOOK_BACK);
        let mut found: Vec<Write> =
            records.filter(|record| record.kind == kind && record.key == *key).map(write).collect();
        // Ignore writes to an earlier object with the same name.
        if let Some(first) = found.iter().position(|write| write.verb == "create") {
            found.truncate(first + 1);
        }
        found
    }

    fn command(&self, number: u32) -> Option<String> {
        quote(self.0, number, false)
    }

    fn infra(&self) -> Infra {
        infra(self.0)
    }

    fn hide_secrets(&self, text: &str, about: &Key) -> String {
        diagnosis::hide_secrets(self.0, &protocol::output::strip_sequences(text), about)
    }

    fn diagnose(&self, object: &Object) -> Option<diagnosis::Explanation> {
        diagnosis::explain(self.0, &diagnosis::findings_of(self.0, object))
    }

    fn assess_risks(&self, object: &Object) -> Option<diagnosis::Explanation> {
        let place = diagnosis::FieldRef::of(object, "");
        diagnosis::explain(self.0, &diagnosis::diagnose(self.0, &place))
    }

    fn rejections(&self, pod: &Object) -> Vec<Rejection> {
        let record = diagnosis::lookup::latest(self.0, pod, Topic::Scheduling, "");
        match record.map(|record| &record.evidence.detail) {
            Some(Detail::Unschedulable { rejections, .. }) => rejections.clone(),
            _ => Vec::new(),
        }
    }

    fn defined(&self, singular: &str) -> Option<&'static KindInfo> {
        self.0.server().custom_kinds().into_iter().find(|info| info.singular == singular)
    }

    fn select(&self, kind: &'static KindInfo, namespace: &str, labels: &Selector) -> Vec<Object> {
        let spec = WatchSpec {
            namespace: namespace.into(),
            labels: labels.clone(),
            ..WatchSpec::all(kind)
        };
        self.0.server().list(&spec).map(|list| list.items).unwrap_or_default()
    }

    fn caused_by(&self, revision: i64) -> Vec<Write> {
        let later = self.0.server().writes().take_while(|record| record.revision > revision);
        let reacted = |record: &&WriteRecord| record.cause.trigger == Trigger::Revision(revision);
        later.take(LOOK_BACK).filter(reacted).map(write).collect()
    }

    fn deletion_request(&self, later: &Write) -> Option<Write> {
        let records = self.0.server().writes().take(LOOK_BACK).filter(|record| {
            record.revision < later.revision && record.kind == later.kind && record.key == later.key
        });
        let mut since_creation = records.take_while(|record| record.verb != "create").map(write);
        since_creation.find(|write| {
            write.by_hand && matches!(write.verb, "delete" | "deletecollection" | "evict")
        })
    }

    fn fault(&self, object: &Object) -> Option<(Instant, u32)> {
        let chain = diagnosis::findings_of(self.0, object);
        let (number, at) = chain.iter().find_map(|finding| finding.faults.first())?;
        Some((*at, *number))
    }

    fn verdicts(&self, pod: &Key) -> Vec<Verdict> {
        let scheduler = self.0.process(ComponentKind::Scheduler, "").map(|process| &process.body);
        let Some(Body::Scheduler(scheduler)) = scheduler else { return Vec::new() };

        let decision = scheduler.decision(&pod.namespace, &pod.name);
        let reports = decision.iter().flat_map(|decision| &decision.nodes);
        let rejections = reports.filter_map(|report| {
            let (plugin, reasons) = report.rejected.as_ref()?;
            let reasons: Vec<&str> = reasons.iter().map(|reason| reason.as_str()).collect();
            Some(Verdict {
                node: report.node.to_string(),
                plugin: plugin.to_string(),
                reason: reasons.join(", "),
            })
        });
        rejections.take(VERDICTS_MAX).collect()
    }

    fn assumptions(&self, object: &Object) -> Vec<String> {
        self.0
            .server()
            .assumptions_of(object)
            .iter()
            .map(|assumption| assumption.message.to_string())
            .collect()
    }

    fn log_tail(&self, pod: &Key, container: &str) -> Option<String> {
        self.0.log_tail(pod, container, LINES_MAX)
    }
}
