//! The cloud providers. Each has a module that implements [`Model`].
//!
//! Add a new one to `Provider::ALL` and `Provider::model`.

pub mod aws;
pub mod digitalocean;
pub mod none;

use api::Map;
use api::core::v1::NodeAddress;
use base::{Duration, Rng, Str};
use client::cloud::{BalancerSpec, CloudError};

use crate::cloud::Machine;

/// The cloud provider that hosts the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Provider {
    /// No provider, so no load balancers or node groups.
    #[default]
    None,
    /// Amazon Web Services.
    Aws,
    /// DigitalOcean.
    DigitalOcean,
}

impl Provider {
    /// Every provider with its name in files and on command lines.
    pub const ALL: &'static [(&'static str, Provider)] = &[
        ("none", Provider::None),
        ("aws", Provider::Aws),
        ("digitalocean", Provider::DigitalOcean),
    ];

    /// The provider with this name.
    pub fn parse(name: &str) -> Option<Provider> {
        Self::ALL.iter().find(|(known, _)| *known == name).map(|(_, provider)| *provider)
    }

    /// Returns the provider's name.
    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, known)| *known == self).map_or("", |(name, _)| name)
    }

    /// Returns the provider-specific behavior.
    pub fn model(self) -> &'static dyn Model {
        match self {
            Provider::None => &none::None,
            Provider::Aws => &aws::Aws,
            Provider::DigitalOcean => &digitalocean::DigitalOcean,
        }
    }
}

/// A range of durations: minimum and maximum.
pub type Span = (Duration, Duration);

/// Provider-specific data and behavior.
pub trait Model: Sync + std::fmt::Debug {
    /// Returns the region of all resources.
    fn region(&self) -> &'static str;

    /// Returns the region's zones, which are empty if the provider has none.
    fn zones(&self) -> &'static [&'static str];

    /// Returns the instance types, ordered by price.
    fn types(&self) -> &'static [MachineType];

    /// Returns the latencies of cloud operations.
    fn times(&self) -> &'static Times;

    /// Returns the name of the default node group.
    fn group(&self) -> &'static str;

    /// Returns the API endpoint.
    fn endpoint(&self) -> &'static str;

    /// Generates a VM ID.
    fn machine_id(&self, rng: &mut Rng) -> String;

    /// `spec.providerID` of a machine's node.
    fn provider_id(&self, machine: &Machine) -> String;

    /// The addresses and names of a machine, in the provider's order.
    fn addresses(&self, machine: &Machine) -> Vec<NodeAddress>;

    /// Returns the provider-specific labels of a VM's node.
    fn labels(&self, _machine: &Machine) -> Map<Str> {
        Map::new()
    }

    /// Whether Pod traffic needs routes in the provider's network.
    fn has_routes(&self) -> bool;

    /// Validates a load balancer request and returns the load balancer's behavior.
    fn balancer(&self, spec: &BalancerSpec, rng: &mut Rng) -> Result<BalancerBehavior, CloudError>;

    /// Returns whether the real provider acts on a Service's annotation, but this model doesn't.
    fn ignores_annotation(&self, name: &str, value: &str) -> bool {
        let _ = (name, value);
        false
    }

    /// Returns the disk types and limits.
    fn disks(&self) -> &'static Disks;

    /// The CSI driver for its disks and the StorageClass that clusters start with, as a manifest.
    fn storage(&self) -> &'static str {
        ""
    }

    /// Returns the StorageClasses that clusters have besides the default one, as a manifest.
    fn other_classes(&self) -> &'static str {
        ""
    }

    /// Generates a disk ID.
    fn disk_id(&self, rng: &mut Rng) -> String;

    /// Returns the device path of a VM's `nth` disk.
    fn device(&self, disk_name: &str, nth: usize) -> String;
}

/// An instance type.
#[derive(Debug, PartialEq, Eq)]
pub struct MachineType {
    /// The name, such as `c5.xlarge`.
    pub name: &'static str,
    /// CPU in millicores.
    pub cpu_milli: i64,
    /// Memory in bytes.
    pub memory: i64,
    /// The hourly price, in millionths of a dollar.
    pub price_micros: i64,
}

impl MachineType {
    pub(crate) const fn new(
        name: &'static str,
        cpu: i64,
        memory_gib: i64,
        price_micros: i64,
    ) -> MachineType {
        MachineType { name, cpu_milli: cpu * 1_000, memory: memory_gib << 30, price_micros }
    }
}

/// Returns the cheapest type with enough CPU and memory, or else the largest.
pub fn type_for(model: &dyn Model, cpu_milli: i64, memory: i64) -> &'static MachineType {
    let types = model.types();
    let fits = |t: &&MachineType| t.cpu_milli >= cpu_milli && t.memory >= memory;
    let cheapest = types.iter().filter(fits).min_by_key(|t| t.price_micros);
    cheapest.or(types.last()).unwrap_or(&none::ANY)
}

/// The latencies of cloud operations.
#[derive(Debug)]
pub struct Times {
    /// A request to the API.
    pub call: Span,
    /// The time from requesting a VM until its kubelet starts.
    pub boot: Span,
    /// The time from a stop or terminate request until the VM is down.
    pub halt: Span,
    /// Creating a disk.
    pub disk: Span,
    /// Attaching a disk, or detaching it.
    pub attach: Span,
}

/// The provider-specific behavior of a load balancer.
#[derive(Clone, Debug, PartialEq)]
pub struct BalancerBehavior {
    /// The hostname, if the provider publishes one instead of an IP address.
    pub hostname: Option<Str>,
    /// The `ipMode` in the Service status.
    pub ip_mode: Option<Str>,
    /// If set, requests fail with this retry delay until the load balancer is active.
    pub waits: Option<Duration>,
    /// Whether nodes see the load balancer's address as the source instead of the client's.
    pub hides_client: bool,
    /// Whether traffic goes to all nodes when none is healthy.
    pub fails_open: bool,
    /// The time from the first request until the load balancer is active.
    pub provisioning: Span,
    /// The health check interval.
    pub check_every: Duration,
    /// The number of consecutive successes that marks a node healthy.
    pub passes: u32,
    /// The number of consecutive failures that marks a node unhealthy.
    pub fails: u32,
}

/// The limits of a provider's disks.
#[derive(Debug)]
pub struct Disks {
    /// The disk types with their minimum and maximum sizes in GiB. The first is the default.
    pub kinds: &'static [(&'static str, i64, i64)],
    /// The maximum number of disks per VM.
    pub per_machine: usize,
    /// Whether a disk can be attached only to VMs in its zone.
    pub zonal: bool,
    /// The minimum interval between expansions of a disk.
    pub grow_pause: Duration,
}

/// Generates `digits` random hexadecimal digits.
pub(crate) fn hex(rng: &mut Rng, digits: usize) -> String {
    let (high, low) = (rng.next_u64(), rng.next_u64());
    format!("{high:016x}{low:016x}")[..digits].to_owned()
}

/// Node addresses from types and values.
pub(crate) fn address_list<const N: usize>(list: [(&'static str, String); N]) -> Vec<NodeAddress> {
    let address = |(type_, address): (&'static str, String)| NodeAddress {
        address: address.into(),
        type_: type_.into(),
    };
    list.into_iter().map(address).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_machine_is_of_the_cheapest_type_that_is_large_enough() {
        let check = |provider: Provider, cpu: i64, gib: i64, expect: &str| {
            assert_eq!(type_for(provider.model(), cpu * 1_000, gib << 30).name, expect);
        };
        check(Provider::Aws, 4, 8, "c5.xlarge");
        check(Provider::Aws, 4, 16, "m5.xlarge");
        check(Provider::DigitalOcean, 4, 8, "s-4vcpu-8gb");
        check(Provider::Aws, 999, 8, "m5.16xlarge");
    }

    #[test]
    fn every_provider_is_found_by_its_name() {
        for (name, provider) in Provider::ALL {
            assert_eq!(Provider::parse(name), Some(*provider));
            assert_eq!(provider.name(), *name);
        }
        assert_eq!(Provider::parse("gcp"), None);
    }

    #[test]
    fn types_are_listed_by_price() {
        for (_, provider) in Provider::ALL {
            assert!(provider.model().types().is_sorted_by_key(|t| t.price_micros));
        }
    }
}
