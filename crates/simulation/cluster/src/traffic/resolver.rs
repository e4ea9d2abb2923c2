//! Decides where an address leads from the user's machine, for the terminal and the Browser tab.
//!
//! A name is looked up in `/etc/hosts` and among the nodes before DNS. `localhost` leads to a
//! forwarded port, or to a node if the platform publishes the port.

use std::ops::RangeInclusive;

use api::Kind as _;
use api::core::v1::Service;
use api::wire::WatchSpec;
use base::{Str, lit};
use cloud_controller_manager::LocalBalancer;
use network::wildcard_dns::embedded_address;
use network::{Call, IpAddr, Ipv4Addr, Origin, To};
use shell::Files;
use terminal::access::{EXTERNAL_CLIENT_IP, HOSTS_FILE, NodeAccess};

use super::ingress_hosts::is_ingress_host;
use crate::{Cluster, Preset};

const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
const NODE_PORTS: RangeInclusive<u16> = 30_000..=32_767;
const INGRESS_PORTS: [u16; 2] = [80, 443];

impl Cluster {
    /// Returns the address of a host that the user's machine knows without DNS.
    pub fn known_host(&self, name: &str) -> Option<IpAddr> {
        self.look_up_host(name, &self.hosts_file())
    }

    /// Returns the terminal's `/etc/hosts`. A running command has to read its own.
    pub(super) fn hosts_file(&self) -> Str {
        self.read_file(HOSTS_FILE).unwrap_or_default()
    }

    /// Like [`Cluster::known_host`], with the given contents of `/etc/hosts`.
    pub(crate) fn look_up_host(&self, name: &str, hosts_file: &str) -> Option<IpAddr> {
        let name = name.trim_end_matches('.').to_ascii_lowercase();
        if let Some(ip) = find_in_hosts_file(hosts_file, &name) {
            return Some(ip);
        }

        // Docker Desktop publishes the ingress controller on localhost, so its hosts lead there.
        let has_local_ingress = self.config.platform.balancer == Some(LocalBalancer::Localhost);
        let is_local = name == "localhost"
            || name.ends_with(".localhost")
            || has_local_ingress && is_ingress_host(&self.server, &name);
        if is_local {
            return Some(LOOPBACK);
        }
        let machine = self.node_address(&name).or_else(|| self.cloud()?.resolve_machine(&name));
        machine.or_else(|| self.wildcard_address(&name))
    }

    /// Returns the address in a name such as `web.172.18.0.2.nip.io`.
    fn wildcard_address(&self, name: &str) -> Option<IpAddr> {
        let ip = embedded_address(name).filter(|_| self.config.outside.defined(name).is_none())?;

        // A course's Ingress may have the address of its author's cluster, and still leads to the controller.
        let is_here = ip.is_loopback() || self.fabric.node_at(ip).is_some();
        (is_here || !is_ingress_host(&self.server, name)).then_some(ip)
    }

    /// Returns a node's internal IP address.
    pub(crate) fn node_address(&self, node: &str) -> Option<IpAddr> {
        let site = self.fabric.node(node).filter(|_| self.nodes.contains(node))?;
        site.ips.first().copied()
    }

    /// Addresses a call of the shell that has these files, which may be logged in to a node.
    pub(crate) fn call_from_shell(&self, call: Call, files: &Files<'_>) -> Call {
        let hosts_file = files.read(HOSTS_FILE).unwrap_or_default();
        let node = files.root.as_ref().map(|root| &root.hostname);
        let Some((node, node_ip)) = node.and_then(|node| Some((node, self.node_address(node)?)))
        else {
            return self.call_from_terminal(call, &hosts_file);
        };

        let call = Call { from: Origin::Node(node.clone()), ..call };
        match self.known_destination(&call, &hosts_file) {
            Some(ip) if ip.is_loopback() && !self.is_loopback_port(node, call.port) => {
                self.call_to_address(call, node_ip)
            }
            Some(ip) => self.call_to_address(call, ip),
            None => call,
        }
    }

    /// Addresses a call from the user's machine.
    pub(super) fn call_from_terminal(&self, call: Call, hosts_file: &str) -> Call {
        let call = Call { from: Origin::Outside(EXTERNAL_CLIENT_IP), host_pod: None, ..call };
        let Some(ip) = self.known_destination(&call, hosts_file) else { return call };
        let is_for_node = || {
            self.has_terminal_on_node() && self.is_loopback_port(self.control_plane(), call.port)
        };
        if ip.is_loopback() && !is_for_node() {
            return self.call_to_localhost(call);
        }

        // From a node, Pod and Service addresses are reachable too.
        if self.has_terminal_on_node() && self.fabric.node_at(ip).is_none() {
            return redirect(Call { from: Origin::Node(self.control_plane().clone()), ..call }, ip);
        }
        self.call_to_address(call, ip)
    }

    /// Sends a call to an IP address, or to the container that Docker publishes at a node's.
    fn call_to_address(&self, call: Call, ip: IpAddr) -> Call {
        if let Some(engine) = &self.workstation.docker
            && let Some(node) = NodeAccess::node_with_ip(self, ip)
            && self.has_power(&node)
            && let Some((ip, port)) = engine.containers.published_on(Some(&node), call.port)
        {
            return redirect(Call { from: Origin::Pod(docker::GATEWAY), port, ..call }, ip);
        }
        redirect(call, ip)
    }

    fn known_destination(&self, call: &Call, hosts_file: &str) -> Option<IpAddr> {
        match &call.to {
            To::Ip(ip) => Some(*ip),
            To::Name(name) => name.parse().ok().or_else(|| self.look_up_host(name, hosts_file)),
            To::Resolver => None,
        }
    }

    fn call_to_localhost(&self, call: Call) -> Call {
        if self.has_local_server(call.port) {
            return redirect(call, LOOPBACK);
        }

        let forwarded = self.forwarded_port(call.port).and_then(|(pod, port)| {
            let inside = Call { to: To::Name(lit!("localhost")), port, ..call.clone() };
            self.call_from(&pod.to_string(), inside)
        });
        if let Some(forwarded) = forwarded {
            return forwarded;
        }

        if let Some(engine) = &self.workstation.docker
            && let Some((ip, port)) = engine.containers.published(call.port)
        {
            return redirect(Call { from: Origin::Pod(docker::GATEWAY), port, ..call }, ip);
        }
        if let Some((ip, port)) = self.published_port(call.port) {
            return self.call_to_address(Call { port, ..call }, ip);
        }

        // Without a platform, an Ingress host leads to the controller even if it's mapped to localhost.
        let is_to_ingress =
            matches!(&call.to, To::Name(name) if is_ingress_host(&self.server, name));
        if self.config.platform.preset.is_none() && is_to_ingress {
            return call;
        }
        redirect(call, LOOPBACK)
    }

    /// Returns the node address and port that a port of `localhost` is published from.
    fn published_port(&self, local: u16) -> Option<(IpAddr, u16)> {
        let platform = &self.config.platform;
        let on_any_node = |port: u16| Some((self.entry_node(port)?, port));

        for mapping in &platform.ports {
            match (mapping.target(local), mapping.node) {
                (Some(port), Some(node)) => {
                    return Some((self.node_address(&self.config.node_name(node))?, port));
                }
                (Some(port), None) => return on_any_node(port),
                (None, _) => {}
            }
        }

        if matches!(platform.balancer, Some(LocalBalancer::Localhost | LocalBalancer::Tunnel)) {
            let port = self.balanced_node_port(local);
            if let Some(port) = port.or(INGRESS_PORTS.contains(&local).then_some(local)) {
                return on_any_node(port);
            }
        }

        let is_bare = platform.preset.is_none() && self.cloud.is_none();
        if is_bare && self.nodes.len() == 1 {
            return on_any_node(local);
        }
        if self.has_terminal_on_node() || is_bare && NODE_PORTS.contains(&local) {
            return Some((self.node_address(self.control_plane())?, local));
        }
        None
    }

    /// Returns the node port of the LoadBalancer Service that has been given this port.
    fn balanced_node_port(&self, port: u16) -> Option<u16> {
        let list = self.server.list(&WatchSpec::all(Service::INFO)).ok()?;
        let services = list.items.iter().filter_map(|object| object.get::<Service>());
        let published = services.filter(|service| !service.status.load_balancer.ingress.is_empty());
        let mut ports = published.flat_map(|service| service.spec.ports.iter());
        let found = ports.find(|candidate| candidate.port == i32::from(port))?;
        u16::try_from(found.node_port).ok()
    }

    /// Returns the address of a running node, preferably one on which a Pod has this host port.
    fn entry_node(&self, port: u16) -> Option<IpAddr> {
        let running = || self.nodes.names().filter(|node| self.has_power(node));
        let has_port =
            |node: &&Str| self.fabric.host_ports(node).iter().any(|open| open.port == port);
        self.node_address(running().find(has_port).or_else(|| running().next())?)
    }

    pub(crate) fn has_terminal_on_node(&self) -> bool {
        self.config.platform.preset.is_some_and(Preset::has_terminal_on_node)
            && self.config.has_control_plane_node()
    }
}

/// Sends a call to an IP address. TLS still asks for the original name.
fn redirect(mut call: Call, ip: IpAddr) -> Call {
    if let To::Name(name) = std::mem::replace(&mut call.to, To::Ip(ip)) {
        call.server_name.get_or_insert(name);
    }
    call
}

/// Returns a name's first IPv4 address in a hosts(5) file, or else its first IPv6 address.
fn find_in_hosts_file(text: &str, name: &str) -> Option<IpAddr> {
    network::resolver::in_hosts_file(text, name).into_iter().min_by_key(IpAddr::is_ipv6)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hosts_file_has_aliases_comments_and_two_families() {
        let text = "# 10.0.0.1 web\n::1 web\nnonsense web\n10.0.0.2\tshop WEB # old\n10.0.0.3 web";
        assert_eq!(find_in_hosts_file(text, "web"), "10.0.0.2".parse().ok());
        assert_eq!(find_in_hosts_file(text, "old"), None);
    }
}
