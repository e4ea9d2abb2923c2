//! `orrery serve`: serves the simulated cluster's API over HTTP and HTTPS on loopback, paced by the
//! wall clock.

mod certificates;
mod host;
mod http;
mod identity;
#[cfg(test)]
mod real_kubectl;
mod spdy;
mod streams;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::SystemTime;

use anyhow::{Context as _, Result};
use api::time::Time;
use base::{Duration, Instant};
use cluster::Cluster;
use tokio::net::TcpListener;

use crate::protobuf;
use certificates::Certificates;
use host::Host;

/// Arguments of `orrery serve`.
#[derive(clap::Args)]
pub struct Args {
    /// Port to listen on at 127.0.0.1. Use 0 for any free port.
    #[arg(long, default_value_t = 6443)]
    port: u16,
    /// Initial number of nodes.
    #[arg(long, default_value_t = 3)]
    nodes: usize,
    /// Simulated seconds per real second.
    #[arg(long, default_value_t = 1.0)]
    speed: f64,
    /// Initial time in the cluster, such as 2026-01-01T00:00:00Z [default: the current time].
    #[arg(long, value_name = "TIME", value_parser = moment)]
    start_time: Option<Instant>,
    /// Random seed.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Cloud provider: none, aws or digitalocean.
    #[arg(long)]
    provider: Option<String>,
    /// Additional node group in scenario file syntax, such as '{name: memory, type: r5.xlarge, max:
    /// 3, labels: {disk: ssd}}'. Can be repeated.
    #[arg(long, value_name = "GROUP")]
    node_group: Vec<String>,
    /// Scenario file to start from.
    #[arg(long)]
    scenario: Option<PathBuf>,
    /// KubeSchedulerConfiguration file in YAML or JSON.
    #[arg(long)]
    scheduler_config: Option<PathBuf>,
    /// Number of kube-controller-manager and kube-scheduler replicas, with leader election.
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=7))]
    control_plane_replicas: Option<u8>,
    /// Number of etcd members.
    #[arg(long, value_name = "MEMBERS", value_parser = clap::value_parser!(u8).range(1..=i64::from(cluster::MEMBERS_MAX)))]
    etcd: Option<u8>,
    /// Run only these components, such as `apiserver` or `apiserver,kube-scheduler`.
    #[arg(long, value_delimiter = ',')]
    only: Vec<String>,
    /// Fixed image pull time in simulated milliseconds, regardless of image size.
    #[arg(long)]
    pull_ms: Option<u32>,
    /// Admission plugins to disable, such as `ServiceAccount,LimitRanger`.
    #[arg(long, alias = "disable-admission-plugins", value_name = "NAME", value_delimiter = ',')]
    disable_admission: Vec<String>,
    /// IP range for Service ClusterIPs [default: 10.96.0.0/12].
    #[arg(long, alias = "service-cluster-ip-range", value_name = "CIDR")]
    service_cidr: Option<String>,
    /// IP range for Pods [default: 10.244.0.0/16 for up to 256 nodes].
    #[arg(long, value_name = "CIDR")]
    cluster_cidr: Option<String>,
    /// Authorization mode [default: RBAC, or AlwaysAllow with `--only apiserver`].
    #[arg(long, value_name = "RBAC|AlwaysAllow")]
    authorization_mode: Option<String>,
    /// Write a kubeconfig for this server to the given file.
    #[arg(long)]
    kubeconfig_out: Option<PathBuf>,
}

/// Serves until interrupted.
pub fn main(args: Args) -> Result<ExitCode> {
    anyhow::ensure!(
        args.speed.is_finite() && args.speed > 0.0,
        "--speed must be a positive number, not {}",
        args.speed
    );
    let config = config_of(&args)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let local = tokio::task::LocalSet::new();
    local.block_on(&runtime, serve(args, config))
}

fn config_of(args: &Args) -> Result<cluster::Config> {
    let mut config = match &args.scenario {
        Some(path) => crate::files::read_scenario(path)?.config(),
        None => cluster::Config { nodes: args.nodes, ..cluster::Config::default() },
    };
    config.seed = if args.scenario.is_some() && args.seed == 1 { config.seed } else { args.seed };
    if let Some(path) = &args.scheduler_config {
        config.scheduler = scheduler_config(path)?;
    }
    if let Some(name) = &args.provider {
        let known: Vec<&str> = cluster::Provider::ALL.iter().map(|(name, _)| *name).collect();
        config.provider = cluster::Provider::parse(name).with_context(|| {
            format!("--provider: unknown provider {name:?}; use {}", known.join(", "))
        })?;
    }
    for text in &args.node_group {
        let group = node_group(text, config.provider)
            .map_err(|why| anyhow::anyhow!("--node-group {text:?}: {why}"))?;
        anyhow::ensure!(
            config.groups.iter().all(|known| known.name != group.name),
            "--node-group: duplicate node group {:?}",
            group.name
        );
        config.groups.push(group);
    }
    if let Some(replicas) = args.control_plane_replicas {
        config.control_plane_replicas = replicas.into();
    }
    if let Some(members) = args.etcd {
        anyhow::ensure!(
            members == 1 || !config.control_plane_node,
            "--etcd: a control plane node runs a single etcd member, as a static Pod"
        );
        config.etcd_members = members;
    }
    config.pull = args.pull_ms.map(|ms| Duration::millis(ms.into()));
    if !args.only.is_empty() {
        config.restrict_to(&args.only).map_err(|unknown| {
            anyhow::anyhow!(
                "--only: unknown component {unknown:?}; use {}",
                cluster::Config::PART_NAMES
            )
        })?;
    }
    config.start = args.start_time.unwrap_or_else(now);
    config.api_server = api_server_options(args)?;
    if let Some(text) = &args.cluster_cidr {
        config.cluster_range = Some(cluster_range(text, config.nodes)?);
    }
    Ok(config)
}

/// Returns the system time, in whole seconds.
fn now() -> Instant {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Time::from_unix(since.as_secs() as i64).instant()
}

fn moment(text: &str) -> Result<Instant, String> {
    let wrong = |_| format!("{text:?} is not a time such as 2026-01-01T00:00:00Z");
    Time::parse(text).map(Time::instant).map_err(wrong)
}

fn node_group(text: &str, provider: cluster::Provider) -> Result<cluster::NodeGroup, String> {
    let documents = manifest::parse(text).map_err(|why| why.to_string())?;
    match &documents[..] {
        [document] => cluster::NodeGroup::from_json(&document.value, provider),
        _ => Err("expected exactly one node group".to_owned()),
    }
}

fn scheduler_config(path: &std::path::Path) -> Result<cluster::SchedulerConfig> {
    let name = path.display();
    let text = crate::files::read(path)?;
    let documents = manifest::parse(&text)
        .map_err(|error| anyhow::anyhow!("{name}: {}", error.explained(&text)))?;
    anyhow::ensure!(
        documents.len() == 1,
        "{name}: expected one YAML document, found {}",
        documents.len()
    );
    cluster::SchedulerConfig::from_json(&documents[0].value)
        .map_err(|why| anyhow::anyhow!("{name}: {why}"))
}

fn api_server_options(args: &Args) -> Result<apiserver::Options> {
    let disabled = apiserver::admission::Plugins::named(&args.disable_admission)
        .map_err(|name| anyhow::anyhow!("--disable-admission: unknown plugin {name:?}"))?;
    let service_range = match args.service_cidr.as_deref() {
        None => apiserver::ServiceRange::default(),
        Some(text) => apiserver::ServiceRange::parse(text).with_context(|| {
            format!("--service-cidr must be a CIDR with at least 16 IPv4 addresses, not {text:?}")
        })?,
    };
    let is_bare = args.only.iter().all(|name| name.ends_with("apiserver")) && !args.only.is_empty();
    let authorization = match args.authorization_mode.as_deref() {
        Some("RBAC" | "Node,RBAC") => apiserver::Authorization::Rbac,
        Some("AlwaysAllow") => apiserver::Authorization::AlwaysAllow,
        Some(other) => {
            anyhow::bail!("--authorization-mode: unknown mode {other:?}; use RBAC or AlwaysAllow")
        }
        None if is_bare => apiserver::Authorization::AlwaysAllow,
        None => apiserver::Authorization::Rbac,
    };
    Ok(apiserver::Options { disabled, service_range, authorization })
}

/// Parses `--cluster-cidr`, which must be large enough to give each node a /24.
fn cluster_range(text: &str, nodes: usize) -> Result<network::Cidr> {
    let block: Option<network::Cidr> = text.parse().ok();
    let room = |block: &network::Cidr| match block.family() {
        network::Family::V4 if block.bits() <= 24 => 1 << (24 - block.bits()),
        _ => 0,
    };
    block.filter(|block| room(block) >= nodes.max(1)).with_context(|| {
        format!(
            "--cluster-cidr must be an IPv4 CIDR with a /24 for each of {nodes} nodes, not {text:?}"
        )
    })
}

async fn serve(args: Args, config: cluster::Config) -> Result<ExitCode> {
    let listener = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, args.port)))
        .await
        .with_context(|| format!("listening on 127.0.0.1:{}", args.port))?;
    let address = listener.local_addr()?;
    let mut cluster = Cluster::new(config);
    cluster.set_field_order(protobuf::order::declared);
    if let Some(path) = &args.scenario {
        let (scenario, origin) = crate::files::read_start(path)?;
        if scenario::is_scene(&origin.file()) {
            eprintln!(
                "note: the server starts with the scene's cluster, and doesn't play its steps"
            );
        }
        cluster.apply_start(&scenario.manifests).map_err(|why| anyhow::anyhow!(why))?;
    }
    let certificates = Certificates::make().context("generating certificates")?;
    if let Some(path) = &args.kubeconfig_out {
        std::fs::write(path, certificates.kubeconfig(address))
            .with_context(|| format!("writing {}", path.display()))?;
    }
    println!("serving the Kubernetes API on http://{address}");
    let host = Host::new(cluster, args.speed);
    let pace = tokio::task::spawn_local(host::pace(host.clone()));
    loop {
        tokio::select! {
            accepted = listener.accept() => {
                let (stream, _) = accepted?;
                let _ = stream.set_nodelay(true);
                tokio::task::spawn_local(http::connection(
                    host.clone(),
                    certificates.clone(),
                    stream,
                ));
            }
            _ = tokio::signal::ctrl_c() => break,
        }
    }
    pace.abort();
    Ok(ExitCode::SUCCESS)
}
