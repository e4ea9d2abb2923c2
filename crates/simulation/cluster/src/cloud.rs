//! Connects the cluster to the simulated cloud provider: sends API requests, and applies VM and
//! load balancer changes.

use base::{Duration, Instant, Str};
use client::{CloudError, CloudRequest};
use cloud_controller_manager::cloud::Probe;
use cloud_controller_manager::{Change, Machine};
use network::{Call, HttpRequest, IpAddr, Origin, Payload, To};
use sim::Queue;

use crate::engine::Event;
use crate::process::Pid;
use crate::timer::Timer;
use crate::{Cloud, Cluster, Config, Fault, boot};

/// The timeout of a load balancer health check.
const CHECK_TIMEOUT: Duration = Duration::secs(5);

/// The simulated cloud, with the timer that advances it.
#[derive(Clone)]
pub(crate) struct CloudProvider {
    pub cloud: Cloud,
    timer: Timer,
}

impl CloudProvider {
    /// Creates the provider for a configuration, or returns `None` if it has none.
    pub fn of(config: &Config) -> Option<CloudProvider> {
        boot::cloud_of(config).map(|cloud| CloudProvider { cloud, timer: Timer::default() })
    }

    fn tick(&mut self, now: Instant) {
        self.timer.clear();
        self.cloud.advance(now);
    }

    /// Applies a VM action, as from the provider's console, or an API outage.
    fn apply_fault(&mut self, now: Instant, fault: &Fault) {
        match fault {
            Fault::StopMachine(node) => self.cloud.stop(now, node),
            Fault::StartMachine(node) | Fault::NodeOn(node) => self.cloud.start(now, node),
            Fault::TerminateMachine(node) => self.cloud.end(now, node),
            Fault::CutCloud => self.cloud.set_reachable(false),
            Fault::MendCloud => self.cloud.set_reachable(true),
            _ => {}
        }
    }

    fn set_timer(&mut self, now: Instant, queue: &mut Queue<Event>) {
        let wake_time = self.cloud.next_wake().map(|at| at.max(now));
        self.timer.set(queue, wake_time, Event::CloudTick);
    }
}

impl Cluster {
    /// Handles a cloud API request and schedules its response.
    pub(crate) fn ask_cloud(&mut self, from: Pid, epoch: u32, id: u64, request: CloudRequest) {
        let (after, reply) = match &mut self.cloud {
            Some(provider) => provider.cloud.handle(self.now, request),
            None => (Duration::ZERO, Err(CloudError::new("there is no cloud provider"))),
        };
        let reply = Box::new(reply);
        self.queue.schedule(self.now + after, Event::CloudReply { to: from, epoch, id, reply });
        self.follow_cloud();
    }

    pub(crate) fn tick_cloud(&mut self) {
        if let Some(provider) = &mut self.cloud {
            provider.tick(self.now);
        }
        self.follow_cloud();
    }

    /// Applies a cloud fault and its effects on the cluster.
    pub(crate) fn change_cloud(&mut self, fault: &Fault) {
        if let Some(provider) = &mut self.cloud {
            provider.apply_fault(self.now, fault);
        }
        self.follow_cloud();
    }

    /// Applies pending cloud changes to the cluster.
    pub(crate) fn follow_cloud(&mut self) {
        while let Some(provider) = &mut self.cloud {
            let changes = provider.cloud.take_changes();
            if changes.is_empty() {
                return provider.set_timer(self.now, &mut self.queue);
            }
            changes.into_iter().for_each(|change| self.apply_cloud_change(change));
        }
    }

    fn apply_cloud_change(&mut self, change: Change) {
        self.pause_skipping();
        match change {
            Change::Up(machine) => self.machine_up(*machine),
            Change::Down(node) => self.power_off(&node),
            Change::Gone(node) => self.machine_gone(&node),
            Change::Balancer(ip, Some(site)) => self.fabric.set_balancer(ip, site),
            Change::Balancer(ip, None) => self.fabric.remove_balancer(ip),
            Change::Check { balancer, probes } => {
                let results: Vec<(Str, bool)> = probes
                    .iter()
                    .map(|probe| (probe.node.clone(), self.passes_health_check(probe)))
                    .collect();
                if let Some(provider) = &mut self.cloud {
                    provider.cloud.checked(&balancer, &results);
                }
            }
        }
    }

    fn machine_up(&mut self, machine: Machine) {
        let Machine { number, name, zone, .. } = machine;
        match self.nodes.contains(&name) {
            true => self.power_on(&name),
            false => self.start_node(number, name, zone),
        }
    }

    /// Removes a node's machine. Its Node object stays.
    pub(crate) fn machine_gone(&mut self, node: &Str) {
        self.power_off(node);
        self.fabric.remove_node(node);
        self.traffic.conntrack.remove_node(node);
        if let Some(pid) = self.nodes.remove(node) {
            self.processes[pid].node = Str::new();
        }
    }

    /// Runs a load balancer health check against a node.
    fn passes_health_check(&mut self, probe: &Probe) -> bool {
        let site = self.fabric.node(&probe.node);
        let Some(ip) = site.and_then(|site| site.ips.first()).copied() else { return false };
        let payload = match &probe.path {
            Some(path) => Payload::Http(HttpRequest::get(ip.to_string(), path.clone())),
            None => Payload::Connect,
        };

        let origin = Origin::Outside(IpAddr::V4(network::Ipv4Addr::UNSPECIFIED));
        let call = Call {
            timeout: CHECK_TIMEOUT,
            detail: false,
            ..Call::new(origin, To::Ip(ip), probe.port, payload)
        };
        let trace = self.request(&call);
        match probe.path {
            Some(_) if trace.transfer == network::Transfer::NotAwaited => true,
            Some(_) => trace.http().is_some_and(|answer| answer.status == 200),
            None => trace.connected(),
        }
    }
}
