//! The supported kube-apiserver flags.

use core::net::{IpAddr, Ipv4Addr};

use api::names;

use crate::admission::Plugins;

/// The values of kube-apiserver's flags.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// Disabled admission plugins (`--disable-admission-plugins`).
    pub disabled: Plugins,
    /// The range of cluster IPs (`--service-cluster-ip-range`).
    pub service_range: ServiceRange,
    /// The authorizer (`--authorization-mode`).
    pub authorization: Authorization,
}

/// The authorization mode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Authorization {
    /// Role-based access control.
    #[default]
    Rbac,
    /// Allows every request. This is kube-apiserver's default.
    AlwaysAllow,
}

/// The IPv4 CIDR from which Services get cluster IPs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceRange {
    first: u32,
    prefix: u32,
}

impl Default for ServiceRange {
    fn default() -> ServiceRange {
        ServiceRange { first: u32::from_be_bytes([10, 96, 0, 0]), prefix: 12 }
    }
}

/// The longest prefix that still includes the API server's and the DNS Service's addresses.
const PREFIX_MAX: u32 = 28;

impl ServiceRange {
    /// Parses a CIDR such as `10.96.0.0/12`. Returns `None` unless it is IPv4 with at least 16
    /// addresses.
    pub fn parse(text: &str) -> Option<ServiceRange> {
        let block = names::parse_cidr(text)?;
        let IpAddr::V4(address) = block.network() else { return None };
        let prefix = u32::from(block.prefix);
        let sound = (1..=PREFIX_MAX).contains(&prefix);
        sound.then_some(ServiceRange { first: u32::from(address), prefix })
    }

    /// Returns the network address.
    pub fn first(self) -> u32 {
        self.first
    }

    /// Returns the number of addresses, including the first and last, which are never allocated.
    pub fn size(self) -> u32 {
        1 << (32 - self.prefix)
    }

    /// Returns the address at offset `number`.
    pub fn nth(self, number: u32) -> Ipv4Addr {
        Ipv4Addr::from(self.first + number)
    }

    /// Returns the size of the low band reserved for Services that request a specific cluster IP.
    pub fn static_band(self) -> u32 {
        if self.size() <= 16 { 0 } else { (self.size() / 16).clamp(16, 256) }
    }

    /// Returns the cluster IP of the `kubernetes` Service.
    pub fn api_server(self) -> Ipv4Addr {
        self.nth(1)
    }

    /// Returns the cluster IP of the DNS Service.
    pub fn dns(self) -> Ipv4Addr {
        self.nth(10)
    }
}

impl std::fmt::Display for ServiceRange {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", self.nth(0), self.prefix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_must_be_an_ipv4_cidr_that_fits_the_dns_address() {
        let shown = |text: &str| ServiceRange::parse(text).map(|range| range.to_string());
        assert_eq!(shown("10.96.0.0/12").as_deref(), Some("10.96.0.0/12"));
        assert_eq!(shown("192.168.7.9/28").as_deref(), Some("192.168.7.0/28"));
        for bad in ["10.0.0.0/29", "fd00::/64", "10.0.0.0", "x", "0.0.0.0/0"] {
            assert_eq!(shown(bad), None, "{bad}");
        }
    }

    #[test]
    fn a_sixteenth_is_reserved_for_static_addresses() {
        let band = |text: &str| ServiceRange::parse(text).map(ServiceRange::static_band);
        assert_eq!(band("10.96.0.0/12"), Some(256));
        assert_eq!(band("10.0.0.0/24"), Some(16));
        assert_eq!(band("10.0.0.0/22"), Some(64));
        assert_eq!(band("10.0.0.0/28"), Some(0));
    }
}
