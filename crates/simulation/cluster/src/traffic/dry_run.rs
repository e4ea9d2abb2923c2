//! Dry-run requests, which take the same path as real ones but have no side effects.
//!
//! They run against copies of the servers, iptables state and API server, so logs, counters and the
//! random number generator are unaffected. They connect to guest code, but don't run it.

use addons::Addon;
use api::core::v1::Secret;
use api::{Key, Kind as _};
use base::{BTreeMap, Rng};
use kube_proxy::ConntrackState;
use network::journey::Step;
use network::{Call, Certificate, Journey, Trace, Transfer, World};

use super::hosts::{Hosts, Kubelets};
use super::{Client, Powered};
use crate::Cluster;
use crate::process::Body;

/// The random seed for dry runs.
const SEED: u64 = 1;

impl Cluster {
    /// Returns the trace that each request would have if it were sent now.
    ///
    /// If `egress` is `false`, egress NetworkPolicies are ignored, so that the result shows only
    /// the destination's behavior.
    pub fn try_requests(&self, calls: &[Call], egress: bool) -> Vec<Trace> {
        self.dry_run(calls, Some(egress), 0)
    }

    /// Like [`Cluster::try_requests`], but ignores all NetworkPolicies. Each `attempt` makes its
    /// own load balancing choices.
    pub fn sample_requests(&self, calls: &[Call], attempt: u32) -> Vec<Trace> {
        self.dry_run(calls, None, attempt)
    }

    /// Returns the trace that [`Cluster::curl`] could have now, or `None` if the sender or URL is
    /// invalid. Each `attempt` makes its own load balancing choices, as successive requests would.
    pub fn preview(&self, from: &str, url: &str, attempt: u32) -> Option<Trace> {
        let call = self.call_from(from, super::call_of(url)?)?;
        self.dry_run(&[call], Some(true), attempt).pop()
    }

    /// Like [`Cluster::preview`], but runs a fork if the response has to come from guest code.
    pub fn preview_response(&self, from: &str, url: &str, attempt: u32) -> Option<Trace> {
        let trace = self.preview(from, url, attempt)?;
        if trace.transfer != Transfer::NotAwaited {
            return Some(trace);
        }

        let mut fork = self.clone();
        fork.with_hosts(|hosts, _, rng| {
            *rng = Rng::new(SEED + u64::from(attempt));
            if let Some(controller) = &mut hosts.ingress {
                controller.skip_turns(attempt as usize);
            }
        });
        fork.curl(from, url).ok()
    }

    /// With `egress` set to `None`, no NetworkPolicy applies.
    fn dry_run(&self, calls: &[Call], egress: Option<bool>, attempt: u32) -> Vec<Trace> {
        let (control, kubelets) = self.processes.split_at(self.processes.first_kubelet());
        let mut proxy = None;
        let mut dns = None;
        let mut policies = None;
        let mut ingress = None;
        for process in control {
            let is_running = process.running;
            match &process.body {
                Body::Proxy(component) => proxy = Some(&**component),
                Body::Dns(component) if is_running => dns = Some(component.clone()),
                Body::Addon(component) => match &**component {
                    Addon::Policies(component) => {
                        policies = egress.map(|on| component.for_dry_run(on))
                    }
                    Addon::Ingress(component) if is_running => ingress = Some(component.clone()),
                    Addon::Ingress(_) => {}
                },
                _ => {}
            }
        }
        if let Some(controller) = &mut ingress {
            controller.skip_turns(attempt as usize);
        }
        let Some(proxy) = proxy else { return Vec::new() };

        // The calls run against copies, so they leave no trace in the cluster.
        let mut all_hosts = Hosts {
            view: self.view(control.len()),
            kubelets: Kubelets::Copies(kubelets, BTreeMap::new()),
            proxy,
            dns: dns.as_deref_mut(),
            policies: policies.as_mut(),
            ingress: ingress.as_deref_mut(),
            disks: self.disks.clone(),
            quota: self.quota.clone(),
            local_programs: self.workstation.local_programs.clone(),
            docker: self.workstation.docker.clone(),
            rescheduled: Vec::new(),
            assumed: Vec::new(),
        };
        let mut conntrack = ConntrackState::default();
        let tables = conntrack.with_proxy(proxy, self.now);
        let mut tables = Powered { tables, nodes: &self.nodes, fabric: &self.fabric };
        let mut world = World {
            fabric: &self.fabric,
            site: &mut all_hosts,
            tables: &mut tables,
            now: self.now,
            rng: &mut Rng::new(SEED + u64::from(attempt)),
        };

        calls.iter().map(|call| self.try_request(&mut world, call)).collect()
    }

    /// Returns the certificate in a Secret, as the ingress controller parses it.
    pub fn certificate_in(&self, secret: &Key) -> Option<Certificate> {
        let object = self.server.get(Secret::INFO, &secret.namespace, &secret.name)?;
        addons::ingress::certificate::of_secret(object.get()?)
    }

    fn try_request(&self, world: &mut World<'_>, call: &Call) -> Trace {
        let mut journey = Journey::new(call.clone(), self.now);
        loop {
            match journey.go(world) {
                Step::Arrives(_) => {}
                Step::Asks(request) => {
                    let response = self.clone().ask_api(Client::Immediate, &mut journey, &request);
                    assert!(response.is_ready(), "this client never waits");
                }
                Step::Waits { .. } => journey.skip(),
                Step::Ends(trace) => return *trace,
            }
        }
    }
}
