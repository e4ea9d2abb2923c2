//! `docker network create` and `rm`.

use network::Cidr;

use super::{Args, Command, volumes};
use crate::containers::{GATEWAY, Network, SUBNET_BITS};
use crate::{Error, Result};

/// The networks that every daemon has.
const PREDEFINED: [&str; 3] = ["bridge", "host", "none"];

pub fn create(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let name = args.operands[0].as_str();
    let others = all(command);
    if PREDEFINED.contains(&name) || others.iter().any(|other| other.name == name) {
        return Err(daemon_error(&format!("network with name {name} already exists")));
    }

    let shared = Cidr::new(GATEWAY, SUBNET_BITS);
    let mut subnets = Vec::new();
    for text in args.all("subnet").into_iter().flat_map(|list| list.split(',')) {
        let subnet = text.parse::<Cidr>().map_err(|why| why.to_string())?;
        let mut taken = others.iter().flat_map(|other| &other.subnets).chain([&shared]);
        if taken.any(|other| other.contains(subnet.base()) || subnet.contains(other.base())) {
            return Err(daemon_error(
                "invalid pool request: Pool overlaps with other one on this address space",
            ));
        }
        subnets.push(subnet);
    }

    command
        .note(&format!("In Orrery, all containers share one network, with addresses in {shared}."));
    let id = volumes::unique_id(command);
    command.print(&id);
    let node = command.call.daemon.clone();
    command.containers.networks.push(Network { id, name: name.into(), node, subnets });
    Ok(())
}

pub fn remove(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.for_each(args, &|command, name| {
        match all(command).into_iter().find(|network| is_named(network, name)) {
            Some(network) if is_in_use(command, &network) => {
                return Err(daemon_error(&format!(
                    "error while removing network: network {} has active endpoints",
                    network.name
                )));
            }
            Some(network) => command.containers.networks.retain(|other| other.id != network.id),
            None if PREDEFINED.contains(&name) => {
                let problem = format!("{name} is a pre-defined network and cannot be removed");
                return Err(daemon_error(&problem));
            }
            None if is_of_cluster(command, name) => {
                return Err(Error::not_simulated(
                    "docker: the network of a cluster's nodes is not simulated; use the cluster's tool",
                ));
            }
            None if args.is("force") => return Ok(()),
            None => {
                let message = format!("Error response from daemon: network {name} not found");
                return Err(Error::missing_object(message));
            }
        }
        command.print(name);
        Ok(())
    })
}

/// Removes the networks that no running container is in.
pub fn prune(command: &mut Command<'_, '_>) {
    for network in all(command) {
        if !is_in_use(command, &network) {
            command.containers.networks.retain(|other| other.id != network.id);
        }
    }
}

/// Returns the networks of the command's daemon.
fn all(command: &Command<'_, '_>) -> Vec<Network> {
    let networks = command.containers.networks.iter();
    networks.filter(|network| network.node == command.call.daemon).cloned().collect()
}

fn is_named(network: &Network, name: &str) -> bool {
    network.name == name || name.len() > 2 && network.id.starts_with(name)
}

fn is_in_use(command: &Command<'_, '_>, network: &Network) -> bool {
    command.containers.visible().any(|container| {
        command.containers.is_running(&container.id)
            && container.network.as_ref().is_some_and(|name| is_named(network, name))
    })
}

/// Returns whether a cluster's tool would have created this network. minikube and k3d name it like
/// the start of their nodes.
fn is_of_cluster(command: &Command<'_, '_>, name: &str) -> bool {
    command.call.nodes.iter().any(|node| name == "kind" || node.name.starts_with(name))
}

fn daemon_error(problem: &str) -> Error {
    format!("Error response from daemon: {problem}").into()
}
