//! Simulates the kubelet's HTTPS server, reached on port 10250 or through `nodes/NAME/proxy/…`.
//!
//! Upstream: `pkg/kubelet/server/server.go`.
//!
//! Known deviations:
//! - It serves only `/healthz`, `/pods`, `/configz`, `/logs`, `/stats/summary` and
//!   `/metrics/resource`.
//! - The summary covers CPU, memory and the node's disk. `usageNanoCores` is the average since the
//!   container started.

use api::Json;
use api::codec::record_to_json;
use api::core::v1::Pod;
use api::time::Civil;
use base::{BTreeSet, Instant, Str, lit};
use network::HttpResponse;
use runtime::machine::NodeUsage;
use shell::files::{Kind, below, clean};

use crate::kubelet::Kubelet;
use crate::stats::ContainerStats;

/// Resource usage: cumulative CPU in nanoseconds, CPU rate in nanocores, and memory in bytes.
#[derive(Clone, Copy, Default)]
struct ResourceUsage {
    nanos: i64,
    rate: i64,
    memory: i64,
}

impl Kubelet {
    /// Handles a GET request. `path` must not include a query.
    pub fn handle_http_get(&self, now: Instant, path: &str) -> HttpResponse {
        let text = lit!("text/plain; charset=utf-8");
        let json = lit!("application/json");

        let (status, content_type, body) = match path.trim_end_matches('/') {
            "/healthz" | "/healthz/ping" | "/healthz/syncloop" => (200, text, "ok".into()),
            "/pods" => (200, json, format!("{}\n", self.pod_list())),
            "/configz" => {
                (200, json, object([("kubeletconfig", self.configuration())]).to_string())
            }
            "/stats/summary" => (200, json, self.summary(now).pretty()),
            "/metrics/resource" => (200, text, self.series(now)),
            path if let Some((content_type, body)) = self.node_log(now, path) => {
                (200, content_type, body)
            }
            _ => (404, text, "404 page not found\n".into()),
        };
        HttpResponse {
            status,
            headers: vec![(lit!("content-type"), content_type)],
            body: body.into(),
        }
    }

    /// Returns the content type and text for a path under `/logs`, which serves the node's `/var/log`.
    fn node_log(&self, now: Instant, path: &str) -> Option<(Str, String)> {
        let rest =
            path.strip_prefix("/logs").filter(|rest| rest.is_empty() || rest.starts_with('/'))?;
        let path = format!("var/log{}", clean(&format!("/{rest}")).trim_end_matches('/'));
        let mut files = std::sync::Arc::unwrap_or_clone(self.host_files());
        files.extend(self.machine.log_files(now));

        let mut node = files.get(path.as_str());
        if let Some(Kind::Link(target)) = node.map(|node| &node.kind) {
            node = files.get(target.trim_start_matches('/'));
        }
        if let Some(text) = node.and_then(|node| node.text()) {
            return Some((lit!("text/plain; charset=utf-8"), text.to_string()));
        }

        let mut names = BTreeSet::new();
        for (rest, entry) in below(&files, &format!("{path}/")) {
            let name = rest.split('/').next().unwrap_or_default();
            let slash = if name != rest || entry.is_dir() { "/" } else { "" };
            let name = base::xml::escape(name);
            names.insert(Str::from(name + slash));
        }
        if node.is_none() && names.is_empty() {
            return None;
        }

        let mut page = String::from("<!doctype html>\n<pre>\n");
        for name in names {
            page += &format!("<a href=\"{name}\">{name}</a>\n");
        }
        Some((lit!("text/html; charset=utf-8"), page + "</pre>\n"))
    }

    fn pod_list(&self) -> Json {
        let items = self.agent.workers.values().map(|worker| {
            record_to_json(&Pod { status: worker.status.clone(), ..Pod::clone(&worker.pod) })
        });
        let kind = ("kind", "PodList".into());
        let version = ("apiVersion", "v1".into());
        object([kind, version, ("metadata", Json::object()), ("items", items.collect())])
    }

    fn configuration(&self) -> Json {
        let config = &self.config;
        let hard = [("memory.available", "100Mi".into()), ("nodefs.available", "10%".into())];
        object([
            ("staticPodPath", "/etc/kubernetes/manifests".into()),
            ("syncFrequency", "1m0s".into()),
            ("port", 10_250.into()),
            ("clusterDomain", config.cluster_domain.clone().into()),
            ("clusterDNS", config.cluster_dns.iter().map(|ip| Json::str(ip.to_string())).collect()),
            ("nodeStatusUpdateFrequency", "10s".into()),
            ("nodeLeaseDurationSeconds", 40.into()),
            ("imageGCHighThresholdPercent", 85.into()),
            ("imageGCLowThresholdPercent", 80.into()),
            ("cgroupDriver", "systemd".into()),
            ("maxPods", config.pods.into()),
            ("cpuCFSQuota", true.into()),
            ("cpuCFSQuotaPeriod", "100ms".into()),
            ("serializeImagePulls", true.into()),
            ("evictionHard", object(hard)),
            ("evictionPressureTransitionPeriod", "5m0s".into()),
            ("containerLogMaxSize", "10Mi".into()),
            ("containerLogMaxFiles", 5.into()),
        ])
    }

    /// Returns the node's usage: system overhead plus all running containers.
    fn node_usage(&self, now: Instant, stats: &[ContainerStats]) -> ResourceUsage {
        let system = self.system_use();
        let nanos = now.since(self.agent.started).as_secs() * system.cpu;
        ResourceUsage { nanos, rate: system.cpu, memory: system.memory }.with(now, stats)
    }

    fn summary(&self, now: Instant) -> Json {
        let stats = self.stats(now);
        let name = ("nodeName", self.config.name.clone().into());
        let usage = self.node_usage(now, &stats);
        let mut node = usage.json(name, self.agent.started, now);
        node.entry("memory").set("availableBytes", self.config.memory.value() - usage.memory);

        let NodeUsage { disk_bytes: capacity, disk_bytes_free: free, .. } = self.usage(now);
        let disk =
            [("availableBytes", free), ("capacityBytes", capacity), ("usedBytes", capacity - free)];
        node.set("fs", object(disk.map(|(name, bytes)| (name, bytes.into()))));

        let container = |container_stats: &[ContainerStats]| {
            let name = ("name", container_stats[0].container.clone().into());
            ResourceUsage::default().with(now, container_stats).json(
                name,
                container_stats[0].started,
                now,
            )
        };
        let pods = stats.chunk_by(|a, b| (&a.pod, &a.namespace) == (&b.pod, &b.namespace));
        let pods = pods.filter_map(|pod_stats| {
            let key = api::Key::new(pod_stats[0].namespace.clone(), pod_stats[0].pod.clone());
            let uid = self.agent.uids.get(&key)?;
            let names = [("name", key.name), ("namespace", key.namespace), ("uid", uid.clone())];
            let name = ("podRef", object(names.map(|(name, text)| (name, text.into()))));
            let started = self.agent.workers.get(uid)?.start_time;
            let mut pod = ResourceUsage::default().with(now, pod_stats).json(name, started, now);
            pod.set("containers", pod_stats.chunks(1).map(container).collect::<Json>());
            Some(pod)
        });

        object([("node", node), ("pods", pods.collect())])
    }

    /// Renders resource usage in the Prometheus text format.
    fn series(&self, now: Instant) -> String {
        let stats = self.stats(now);
        let containers = stats.chunks(1).map(|container_stats| {
            let ContainerStats { container, namespace, pod, .. } = &container_stats[0];
            let labels =
                format!(r#"{{container="{container}",namespace="{namespace}",pod="{pod}"}}"#);
            (labels, ResourceUsage::default().with(now, container_stats))
        });
        let node = vec![(String::new(), self.node_usage(now, &stats))];

        let mut out = String::new();
        let millis = now.unix_seconds() * 1_000;
        for (scope, rows) in [("container", containers.collect()), ("node", node)] {
            out += &format!("# TYPE {scope}_cpu_usage_seconds_total counter\n");
            for (labels, usage) in &rows {
                let seconds = usage.nanos as f64 / 1e9;
                out += &format!("{scope}_cpu_usage_seconds_total{labels} {seconds} {millis}\n");
            }

            out += &format!("# TYPE {scope}_memory_working_set_bytes gauge\n");
            for (labels, ResourceUsage { memory, .. }) in &rows {
                out += &format!("{scope}_memory_working_set_bytes{labels} {memory} {millis}\n");
            }
        }
        out
    }
}

impl ResourceUsage {
    fn with(mut self, now: Instant, containers: &[ContainerStats]) -> ResourceUsage {
        for container in containers {
            let nanos = container.cpu.0.saturating_mul(1_000);
            let age = now.since(container.started);
            self.nanos = self.nanos.saturating_add(nanos);
            self.rate += nanos / age.as_millis().max(1) * 1_000;
            self.memory += container.memory;
        }
        self
    }

    fn json(self, name: (&str, Json), started: Instant, now: Instant) -> Json {
        let time = |at: Instant| Json::str(format!("{}Z", Civil::from(at)));
        let cpu = object([
            ("time", time(now)),
            ("usageNanoCores", self.rate.into()),
            ("usageCoreNanoSeconds", self.nanos.into()),
        ]);
        let bytes = |name| (name, self.memory.into());
        let memory = object([("time", time(now)), bytes("usageBytes"), bytes("workingSetBytes")]);
        object([name, ("startTime", time(started)), ("cpu", cpu), ("memory", memory)])
    }
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    fields.into_iter().map(|(name, value)| (Str::from(name), value)).collect()
}
