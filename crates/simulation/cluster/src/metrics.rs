//! Simulates metrics-server, which periodically scrapes all kubelets and feeds the metrics API. It
//! runs while a Pod with its image has an IP address.
//!
//! `Kubelet::stats` is the only source of resource usage. The samples go to the API server and to the
//! autoscalers.
//!
//! Known deviations:
//! - The scrape interval is always 15 seconds. All reachable kubelets respond at the same instant.
//! - NetworkPolicies are evaluated at each scrape, even for connections that would still be open.
//! - metrics-server works without access to the API server, and trusts every kubelet's certificate.
//!   Both are recorded as assumptions.
//! - A node's usage is the sum of its running containers plus a constant system overhead.

use std::sync::Arc;

use api::object::Key;
use api::usage::{Measured, Measurements, Usage};
use apiserver::ApiServer;
use base::{Duration, HashMap, Instant, Str, lit};
use kubelet::{ContainerStats, Kubelet};
use sim::Queue;

use crate::engine::Event;
use crate::nodes::Nodes;
use crate::process::{Body, Processes};

/// The delay between the Pod getting an IP address and the first scrape.
const FIRST_SCRAPE_DELAY: Duration = Duration::secs(5);
/// The scrape interval.
const SCRAPE_INTERVAL: Duration = Duration::secs(15);
/// The minimum age of a container to be reported on its first scrape.
const MIN_AGE: Duration = Duration::secs(10);

/// The state that all metrics-server Pods share.
#[derive(Clone, Debug, Default)]
pub(crate) struct MetricsServer {
    /// `None` while metrics-server isn't running.
    scraper: Option<Scraper>,
}

impl MetricsServer {
    /// Schedules the first scrape, unless metrics-server is already running.
    pub fn start(&mut self, now: Instant, queue: &mut Queue<Event>) {
        if self.scraper.is_none() {
            self.scraper = Some(Scraper::default());
            queue.schedule(now + FIRST_SCRAPE_DELAY, Event::Measure);
        }
    }

    pub fn stop(&mut self) {
        self.scraper = None;
    }

    /// Scrapes all kubelets but those of `denied_nodes`, which is sorted, and schedules the next scrape.
    /// If stopped, clears the metrics API instead.
    pub fn tick(
        &mut self,
        now: Instant,
        nodes: &Nodes,
        denied_nodes: &[Str],
        processes: &mut Processes,
        server: &mut ApiServer,
        queue: &mut Queue<Event>,
    ) {
        match &mut self.scraper {
            Some(scraper) => {
                let is_first = scraper.points.is_empty();
                let measurements = scraper.scrape(now, nodes, denied_nodes, processes);
                if !is_first {
                    server.set_measured(Some(Arc::new(measurements)));
                }
                queue.schedule(now + SCRAPE_INTERVAL, Event::Measure);
            }
            None => server.set_measured(None),
        }

        // The HorizontalPodAutoscaler reads the metrics API.
        for process in processes.iter_mut() {
            if let Body::ControllerManager(runner) = &mut process.body {
                runner.set_measured(server.measured().cloned());
            }
        }
    }
}

/// The samples from the last scrape.
#[derive(Clone, Debug, Default)]
struct Scraper {
    points: HashMap<(Key, Str), Point>,
}

/// A sample of a container's cumulative CPU time.
#[derive(Clone, Copy, Debug)]
struct Point {
    started: Instant,
    at: Instant,
    cpu: Duration,
}

impl Scraper {
    /// Measures all reachable nodes and their Pods.
    fn scrape(
        &mut self,
        now: Instant,
        nodes: &Nodes,
        denied_nodes: &[Str],
        processes: &Processes,
    ) -> Measurements {
        let mut measurements = Measurements::default();
        let mut seen = Scraper::default();

        for (node, pid) in nodes.iter() {
            let process = &processes[pid];
            if let Body::Kubelet(kubelet) = &process.body
                && process.is_reachable()
                && denied_nodes.binary_search(node).is_err()
            {
                let total = self.scrape_node(now, kubelet, &mut measurements, &mut seen);
                let parts = vec![(lit!(""), total)];
                measurements
                    .nodes
                    .insert(node.clone(), Measured { at: now, window: SCRAPE_INTERVAL, parts });
            }
        }

        // This drops the samples of containers that are gone.
        *self = seen;
        measurements
    }

    /// Measures a node's Pods and copies their samples to `seen`. Returns the node's total usage.
    fn scrape_node(
        &mut self,
        now: Instant,
        kubelet: &Kubelet,
        measurements: &mut Measurements,
        seen: &mut Scraper,
    ) -> Usage {
        let mut total = kubelet.system_use();
        let stats = kubelet.stats(now);

        // The containers of a Pod are adjacent in the list.
        for containers in stats.chunk_by(|a, b| a.pod == b.pod && a.namespace == b.namespace) {
            let key = Key::new(containers[0].namespace.clone(), containers[0].pod.clone());
            let mut pod_usage = Measured { at: now, window: Duration::ZERO, parts: Vec::new() };
            for stats in containers {
                let usage = self.usage(now, &key, stats);
                let container_key = (key.clone(), stats.container.clone());
                seen.points
                    .extend(self.points.get(&container_key).map(|point| (container_key, *point)));

                let Some((usage, window)) = usage else { continue };
                total = total.plus(usage);
                pod_usage.window = pod_usage.window.max(window);
                pod_usage.parts.push((stats.container.clone(), usage));
            }

            // Report a Pod only when all of its containers have samples.
            if pod_usage.parts.len() == containers.len() {
                measurements.pods.insert(key, pod_usage);
            }
        }
        total
    }

    /// Returns a container's usage and the measurement window: since the last scrape, or since its
    /// start if it is new.
    fn usage(
        &mut self,
        now: Instant,
        key: &Key,
        stats: &ContainerStats,
    ) -> Option<(Usage, Duration)> {
        let container_key = (key.clone(), stats.container.clone());
        let new = Point { started: stats.started, at: now, cpu: stats.cpu };
        let last =
            self.points.insert(container_key, new).filter(|last| last.started == new.started);
        let age = now.since(stats.started);
        let at_start = Point { started: new.started, at: new.started, cpu: Duration::ZERO };
        let last = last.or((MIN_AGE..SCRAPE_INTERVAL).contains(&age).then_some(at_start))?;

        // Kubelets report cumulative CPU time, so a rate takes two samples.
        let window = now.since(last.at);
        let busy = (new.cpu - last.cpu).0.max(0);
        let cpu = (i128::from(busy) * 1_000_000_000 / i128::from(window.0.max(1))) as i64;
        // Constant load, requests and scripts together cannot exceed the CPU limit.
        let cpu = cpu.min(stats.limit.saturating_mul(1_000_000));
        Some((Usage { cpu, memory: stats.memory }, window))
    }
}
