//! Asks the component that refused a request for the inputs behind that decision.

use api::core::v1::{Pod, Service};
use api::evidence::{Input, Origin};
use api::networking::v1::{Ingress, NetworkPolicy};
use api::{Kind as _, Object};
use network::trace::NoAddress;
use network::{HopKind, Outcome, Trace};

use crate::Cluster;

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
