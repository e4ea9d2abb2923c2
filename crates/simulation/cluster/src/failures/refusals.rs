//! Asks the component that refused a request for the inputs behind that decision.

use api::apps::v1::{ReplicaSet, StatefulSet};
use api::core::v1::{Namespace, Pod, Service};
use api::evidence::{Input, Origin, Topic};
use api::networking::v1::{Ingress, NetworkPolicy};
use api::{Key, Kind as _, Object};
use network::trace::NoAddress;
use network::{HopKind, IpAddr, Outcome, Trace};

use crate::{Cluster, EvidenceRecord};

impl Cluster {
    /// Returns why DNS, a kubelet, a policy or the ingress controller refused a request, if it says.
    /// `client` is the Pod that sent it.
    pub fn refusal_origin(&self, trace: &Trace, client: Option<&Object>) -> Option<Origin> {
        match &trace.outcome {
            Outcome::Unresolved { name, why: NoAddress::NoSuchHost, .. } => {
                let home = client.map(|pod| pod.namespace().as_str());
                self.pod_name_origin(name, home).or_else(|| self.subdomain_origin(name, home))
            }
            Outcome::Refused(to) if to.ip().is_loopback() => {
                kubelet::start_order(client?.get()?, to.port())
            }
            _ => trace.hops.iter().find_map(|hop| self.refusal_at(&hop.what)),
        }
    }

    /// Returns the Service with this cluster IP.
    pub fn service_with_ip(&self, ip: IpAddr) -> Option<Object> {
        let ip = ip.to_string();
        let mut services = self.objects_in(Service::INFO, "").into_iter();
        services.find(|object| object.get::<Service>().is_some_and(|it| it.spec.cluster_ip == ip))
    }

    /// Returns the target of an ExternalName Service, if `name` is a short or the full name of it.
    pub fn alias_target<'a>(service: &'a Service, name: &str) -> Option<&'a str> {
        let Service { metadata, spec, .. } = service;
        let full = format!("{}.{}.svc.cluster.local.", metadata.name, metadata.namespace);
        let is_named = full == name || full.starts_with(&format!("{name}."));
        (spec.type_ == "ExternalName" && is_named).then_some(spec.external_name.as_str())
    }

    /// Returns a failure that still holds, and that `object` has a part in although its own status
    /// doesn't show it.
    pub fn failure_involving(&self, object: &Object) -> Option<EvidenceRecord> {
        let recorded = self.rejected_pod(object).or_else(|| self.unbound_claim(object));
        recorded.cloned().or_else(|| self.unroutable_webhook(object))
    }

    /// Returns the rejection of a Pod that its controller still lacks, if `object` decided that, as a
    /// ResourceQuota can, or is the Pod's Namespace.
    fn rejected_pod(&self, object: &Object) -> Option<&EvidenceRecord> {
        let key = Key::of(object.meta());
        let is_object = |input: &Input| input.kind == object.info() && input.key == key;

        let mut rejections = self.evidence().filter(|it| it.evidence.topic == Topic::Admission);
        rejections.find(|record| {
            let pod = &record.evidence.subject;
            let is_inside = object.info() == Namespace::INFO && pod.namespace == key.name;
            let mut owners = pod.owner_references.iter();
            (is_inside || record.evidence.inputs.iter().any(is_object))
                && owners.any(|owner| self.lacks_pods(&owner.kind, &pod.namespace, &owner.name))
        })
    }

    /// Returns whether a ReplicaSet or a StatefulSet has fewer Pods than its spec asks for.
    fn lacks_pods(&self, kind: &str, namespace: &str, name: &str) -> bool {
        let kind = [ReplicaSet::INFO, StatefulSet::INFO].into_iter().find(|it| it.kind == kind);
        kind.and_then(|kind| self.server.get(kind, namespace, name)).is_some_and(|controller| {
            let document = controller.to_json();
            let replicas = |part| document.at(&[part, "replicas"]).and_then(api::Json::as_i64);
            replicas("status").unwrap_or(0) < replicas("spec").unwrap_or(0)
        })
    }

    /// Explains `POD[.NAMESPACE]`, for a client in the namespace `home`.
    fn pod_name_origin(&self, name: &str, home: Option<&str>) -> Option<Origin> {
        let mut labels = name.split('.').filter(|label| !label.is_empty());
        let name = labels.next()?;
        let namespace = labels.next().or(home)?;
        if self.server.get(Service::INFO, namespace, name).is_some() {
            return None;
        }
        addons::dns::pod_without_record(self.server.get(Pod::INFO, namespace, name)?.get()?)
    }

    /// Explains `HOSTNAME.SUBDOMAIN[.NAMESPACE]`, for a client in the namespace `home`.
    fn subdomain_origin(&self, name: &str, home: Option<&str>) -> Option<Origin> {
        let mut labels = name.split('.').filter(|label| !label.is_empty());
        let hostname = labels.next()?;
        let subdomain = labels.next()?;
        let namespace = labels.next().or(home)?;
        if self.server.get(Service::INFO, namespace, subdomain).is_some() {
            return None;
        }

        let pods = self.objects_in(Pod::INFO, namespace);
        pods.iter()
            .find_map(|pod| addons::dns::subdomain_without_service(pod.get()?, hostname, subdomain))
    }

    fn refusal_at(&self, hop: &HopKind) -> Option<Origin> {
        match hop {
            HopKind::Arrive { routing: Some(routing), .. } => {
                let (rule, refusal) = routing.rule.as_ref().zip(routing.refusal.as_ref())?;
                let input = Input::named::<Ingress>(&rule.namespace, &rule.name, &refusal.field);
                Some(Origin::new(refusal.message.into(), vec![input]))
            }
            HopKind::Denied { by, place } => {
                let (namespace, _) = network::trace::policies(by).next()?.split_once('/')?;
                let policies = self.objects_in(NetworkPolicy::INFO, namespace);
                let pods = self.objects_in(Pod::INFO, namespace);
                let is_egress = by.starts_with("egress");
                addons::policy::origin::idle_policy(&policies, &pods, is_egress, place.at.port())
            }
            _ => None,
        }
    }
}
