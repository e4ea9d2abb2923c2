//! Simulates metrics-server, which periodically scrapes all kubelets and feeds the metrics API. It
//! runs while a Pod with its image has an IP address.
//!
//! Known deviations:
//! - The scrape interval is always 15 seconds. All reachable kubelets respond at the same instant.
//! - A node's usage is the sum of its running containers plus a constant system overhead.

use std::sync::Arc;

use api::object::Key;
use api::usage::{Measured, Measurements, Usage};
use base::{Duration, HashMap, Instant, Str, lit};
use kubelet::ContainerStats;

use crate::engine::Event;
use crate::traffic::SystemPod;
use crate::{Body, Cluster};

/// The delay between the Pod getting an IP address and the first scrape.
const FIRST: Duration = Duration::secs(5);
/// The scrape interval.
const EVERY: Duration = Duration::secs(15);
/// The minimum age of a container to be reported on its first scrape.
const MIN_AGE: Duration = Duration::secs(10);

/// The samples from the last scrape.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scraper {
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
        let last = last.or((MIN_AGE..EVERY).contains(&age).then_some(at_start))?;

        // Kubelets report cumulative CPU time, so a rate takes two samples.
        let window = now.since(last.at);
        let busy = (new.cpu - last.cpu).0.max(0);
        let cpu = (i128::from(busy) * 1_000_000_000 / i128::from(window.0.max(1))) as i64;
        // Constant load, requests and scripts together cannot exceed the CPU limit.
        let cpu = cpu.min(stats.limit.saturating_mul(1_000_000));
        Some((Usage { cpu, memory: stats.memory }, window))
    }
}

impl Cluster {
    /// Starts scraping when a metrics-server Pod appears.
    pub(crate) fn start_metrics(&mut self) {
        if self.scraper.is_none() {
            self.scraper = Some(Scraper::default());
            self.queue.schedule(self.now + FIRST, Event::Measure);
        }
    }

    /// Scrapes all kubelets and schedules the next scrape, until no metrics-server Pod is left.
    pub(crate) fn measure(&mut self) {
        let is_running =
            self.system_pods.values().any(|system_pod| *system_pod == SystemPod::Metrics);
        let Some(mut scraper) = self.scraper.take().filter(|_| is_running) else {
            self.server.set_measured(None);
            return self.publish_metrics();
        };

        let is_first = scraper.points.is_empty();
        let measurements = self.scrape(&mut scraper);
        self.scraper = Some(scraper);
        if !is_first {
            self.server.set_measured(Some(Arc::new(measurements)));
        }
        self.publish_metrics();
        self.queue.schedule(self.now + EVERY, Event::Measure);
    }

    fn scrape(&mut self, scraper: &mut Scraper) -> Measurements {
        let now = self.now;
        let mut measurements = Measurements::default();
        let mut seen = Scraper::default();

        for (node, pid) in &self.nodes {
            let process = &self.processes[*pid];
            let Body::Kubelet(kubelet) = &process.body else { continue };
            if !process.running || process.link.is_partitioned() {
                continue;
            }

            let mut total = kubelet.system_use();
            let stats = kubelet.stats(now);
            // The containers of a Pod are adjacent in the list.
            for containers in stats.chunk_by(|a, b| a.pod == b.pod && a.namespace == b.namespace) {
                let key = Key::new(containers[0].namespace.clone(), containers[0].pod.clone());
                let mut pod_usage = Measured { at: now, window: Duration::ZERO, parts: Vec::new() };
                for stats in containers {
                    let usage = scraper.usage(now, &key, stats);
                    let container_key = (key.clone(), stats.container.clone());
                    seen.points.extend(
                        scraper.points.get(&container_key).map(|point| (container_key, *point)),
                    );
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

            let parts = vec![(lit!(""), total)];
            measurements.nodes.insert(node.clone(), Measured { at: now, window: EVERY, parts });
        }

        // This drops the samples of containers that are gone.
        *scraper = seen;
        measurements
    }

    /// Passes the metrics API's current data to the controller manager, for the
    /// HorizontalPodAutoscaler.
    fn publish_metrics(&mut self) {
        let measured = self.server.measured().cloned();
        for process in &mut self.processes {
            if let Body::ControllerManager(runner) = &mut process.body {
                runner.set_measured(measured.clone());
            }
        }
    }
}
