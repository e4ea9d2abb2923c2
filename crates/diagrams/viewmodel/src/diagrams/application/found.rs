//! Collects the addresses of a Pod's containers, and completes a variable such as `DB_HOST` with the
//! port in `DB_PORT`.

use api::core::v1::Container;
use base::Str;
use diagnosis::addresses::{self, Address, Setting};

/// The addresses and ports that have been found in one Pod.
#[derive(Clone, Default)]
pub struct FoundAddresses {
    /// Each address with the name of its container.
    addresses: Vec<(Str, Address)>,
    ports: Vec<PortVariable>,
}

/// An environment variable that has a port, and whose name ends with `PORT`.
#[derive(Clone)]
struct PortVariable {
    container: Str,
    name: Str,
    port: u16,
    setting: Option<Setting>,
}

impl FoundAddresses {
    /// Adds what a container's literal variables and its command line contain.
    pub fn add_container(&mut self, container: &Container) {
        let mut found = Vec::new();
        for variable in &container.env {
            addresses::find(&variable.name, &variable.value, &variable.name, &mut found);
            self.add_port(&container.name, &variable.name, &variable.value, None);
        }

        let words = container.command.iter().chain(&container.args).map(Str::as_str);
        let line = words.collect::<Vec<_>>().join(" ");
        addresses::find("", &line, &base::lit!("command"), &mut found);

        for address in found {
            self.add_address(&container.name, address);
        }
    }

    pub fn add_address(&mut self, container: &Str, address: Address) {
        self.addresses.push((container.clone(), address));
    }

    /// Adds an environment variable, if it has a port.
    pub fn add_port(&mut self, container: &Str, name: &str, text: &str, setting: Option<Setting>) {
        if name.ends_with("PORT")
            && let Ok(port) = text.parse()
        {
            let container = container.clone();
            self.ports.push(PortVariable { container, name: name.into(), port, setting });
        }
    }

    /// Returns the addresses, with the ports that belong to them.
    pub fn into_addresses(self) -> Vec<Address> {
        let completed = self.addresses.into_iter().map(|(container, address)| {
            let mut ports = self.ports.iter().filter(|it| it.container == container);
            ports.find_map(|variable| variable.complete(&address)).unwrap_or(address)
        });
        completed.collect()
    }
}

impl PortVariable {
    /// Adds this port to an address. Returns `None` unless the address is from the matching `HOST` variable.
    fn complete(&self, host: &Address) -> Option<Address> {
        if host.port.is_some() || base::url::port_variable(&host.source)? != self.name.as_str() {
            return None;
        }

        // Prefer an outdated setting, because it explains why the Pod needs a restart.
        let settings = [&host.setting, &self.setting].into_iter().flatten();
        let setting = settings.min_by_key(|it| !it.is_outdated).cloned();
        let source = format!("{}:{}", host.source, self.name).into();
        Some(Address { port: Some(self.port), source, setting, ..host.clone() })
    }
}
