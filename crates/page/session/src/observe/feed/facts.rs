//! Answers the view model's questions about a cluster.

use std::ops::Range;

use api::coordination::v1::Lease;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::evidence::Topic;
use api::object::Key;
use api::{Kind as _, KindInfo};
use base::{BTreeMap, Instant};
use cluster::{Body, Cluster, ComponentKind};
use diagnosis::verdict::Connectivity;
use diagnosis::{inside, problems};
use protocol::Answer;
use viewmodel::{Facts, Source, Usage, Write};

use super::{Feed, kind_named, request_counts, write};
use crate::observe::source::{ClusterSource, LOOK_BACK};

/// Gives the view model access to component state that isn't stored in API objects.
pub struct ClusterFacts<'a> {
    pub feed: &'a Feed,
    pub cluster: &'a Cluster,
}

impl Facts for ClusterFacts<'_> {
    fn verdicts(&self, pod: &Key) -> Vec<protocol::Verdict> {
        ClusterSource(self.cluster).verdicts(pod)
    }

    fn why(&self, kind: &'static KindInfo, key: &Key) -> Option<Answer> {
        let source = ClusterSource(self.cluster);
        let object = source.object(kind, key)?;
        Some(viewmodel::explain(&source, &object))
    }

    fn unbound_reason(&self, claim: &Key) -> Option<String> {
        let claim = ClusterSource(self.cluster).object(PersistentVolumeClaim::INFO, claim)?;
        let record = diagnosis::lookup::latest(self.cluster, &claim, Topic::Status, "")?;
        Some(record.evidence.message.to_string())
    }

    fn fixes(&self, kind: &'static KindInfo, key: &Key) -> Vec<protocol::Help> {
        let ClusterFacts { feed, cluster } = self;
        #[cfg(test)]
        if feed.skips_trials {
            return Vec::new();
        }
        let object = cluster.server().get(kind, &key.namespace, &key.name);
        object.map(|object| feed.trials.borrow_mut().fixes(cluster, &object)).unwrap_or_default()
    }

    fn try_repair(&self, repair: diagnosis::fixes::Repair) -> Option<String> {
        let ClusterFacts { feed, cluster } = self;
        #[cfg(test)]
        if feed.skips_trials {
            return None;
        }
        feed.trials.borrow_mut().command(cluster, repair)
    }

    fn problems(&self, watchlist: &problems::Watchlist) -> problems::Report {
        problems::scan(self.cluster, watchlist)
    }

    fn cause_of(&self, problem: &problems::Problem) -> Option<String> {
        problem.explain(self.cluster)
    }

    fn missing_object(&self, problem: &problems::Problem) -> Option<diagnosis::FieldRef> {
        problem.missing_object(self.cluster)
    }

    fn assumptions(&self) -> Vec<viewmodel::Assumption> {
        let all = self.cluster.server().assumptions().into_iter().cloned();
        all.map(|assumption| viewmodel::Assumption {
            kind: assumption.kind,
            key: assumption.key,
            message: assumption.message,
        })
        .collect()
    }

    fn tries(&self, calls: &[network::Call], egress: bool) -> Vec<network::Trace> {
        self.cluster.try_requests(calls, egress)
    }

    fn has_unrepaired_failure(&self, pod: &Key, at: Instant) -> bool {
        diagnosis::has_unrepaired_failure(self.cluster, pod, at)
    }

    fn connectivity(&self, service: &api::core::v1::Service, clients: &[Key]) -> Connectivity {
        Connectivity::of(self.cluster, service, clients)
    }

    fn request_counts(&self) -> protocol::Requests {
        request_counts(self.cluster)
    }

    fn latest_requests(&self) -> Vec<&cluster::RequestOutcome> {
        self.cluster.latest_requests().collect()
    }

    fn routed_to(
        &self,
        node: &str,
        client: network::IpAddr,
        service: network::SocketAddr,
    ) -> Vec<network::SocketAddr> {
        diagnosis::verdict::routed_to(self.cluster, node, client, service).unwrap_or_default()
    }

    fn is_allowed(
        &self,
        subject: &api::rbac::v1::Subject,
        request: api::authorization::v1::ResourceAttributes,
    ) -> Option<bool> {
        diagnosis::is_allowed(self.cluster, subject, request)
    }

    fn endpoint_removed_at(
        &self,
        node: &str,
        to: network::SocketAddr,
        pod: network::IpAddr,
    ) -> Option<Instant> {
        match &self.cluster.process(ComponentKind::KubeProxy, "")?.body {
            Body::Proxy(proxy) => proxy.endpoint_removed_at(node, to, pod),
            _ => None,
        }
    }

    fn write(&self, revision: i64) -> Option<Write> {
        self.cluster.server().cause_of(revision).map(write)
    }

    fn writes(&self, within: &Range<Instant>, most: usize) -> Vec<Write> {
        let records = self.cluster.server().writes().take(LOOK_BACK);
        let records = records.take_while(|record| record.time >= within.start).filter(|record| {
            record.time < within.end && !matches!(record.kind.kind, "Event" | "Lease")
        });
        records.take(most).map(write).collect()
    }

    fn objects_of(&self, kind: &str) -> Vec<api::Object> {
        let Some(kind) = kind_named(kind) else { return Vec::new() };
        ClusterSource(self.cluster).select(kind, "", &Default::default())
    }

    fn custom_objects(&self) -> Vec<api::Object> {
        let kinds = self.cluster.server().custom_kinds();
        let source = ClusterSource(self.cluster);
        kinds.into_iter().flat_map(|kind| source.select(kind, "", &Default::default())).collect()
    }

    fn certificate(&self, secret: &Key) -> Option<network::Certificate> {
        self.cluster.certificate_in(secret)
    }

    fn rules(&self, service: &Key) -> &[String] {
        match &self.feed.rules_key {
            Some((rendered, _)) if rendered == service => &self.feed.rules,
            _ => &[],
        }
    }

    fn stored(&self, volume: &str) -> Option<u64> {
        self.cluster.stored_on(volume)
    }

    fn container(&self, pod: &Pod, name: &str) -> Option<inside::RunningContainer<'_>> {
        inside::RunningContainer::find(self.cluster, pod, name)
    }

    fn files_on(&self, volume: &PersistentVolume, node: &str) -> Option<Vec<inside::DiskEntry>> {
        inside::files_on(self.cluster, volume, node)
    }

    fn text_on(&self, volume: &PersistentVolume, node: &str, path: &str) -> Option<&base::Str> {
        inside::text_on(self.cluster, volume, node, path)
    }

    fn files_left_behind(&self, volume: &PersistentVolume) -> Option<inside::LeftBehind> {
        inside::files_left_behind(self.cluster, volume)
    }

    fn lease_renewed(&self, node: &str) -> Option<Instant> {
        let lease = self.cluster.server().get(Lease::INFO, "kube-node-lease", node)?;
        Some(lease.get::<Lease>()?.spec.renew_time?.instant())
    }

    fn written_by_user(&self, object: &api::Object) -> Option<Instant> {
        let key = Key::of(object.meta());
        let write = crate::observe::actions::writes(self.cluster)
            .find(|write| write.kind == object.info() && write.key == key);
        write.map(|write| write.time)
    }

    fn last_action(&self) -> Option<Instant> {
        let number = self.cluster.effects().keys().next_back()?;
        Some(self.cluster.log().get(*number as usize - 1)?.at)
    }

    fn is_closed(&self, pod: &Pod, port: u16) -> bool {
        diagnosis::lookup::is_closed(self.cluster, pod, port)
    }

    fn usage(&self, node: &str) -> BTreeMap<Key, Usage> {
        let mut pods: BTreeMap<Key, Usage> = BTreeMap::new();
        if self.cluster.has_power(node)
            && let Some(process) = self.cluster.process(ComponentKind::Kubelet, node)
            && let Body::Kubelet(kubelet) = &process.body
        {
            for stats in kubelet.stats(self.cluster.now()) {
                let pod = pods.entry(Key::new(stats.namespace, stats.pod)).or_default();
                pod.cpu += stats.rate.max(0) as u64;
                pod.memory += stats.memory.max(0) as u64;
            }
        }
        pods
    }
}
