//! Resolves the hostnames of Ingresses, Gateways and HTTPRoutes for external clients, as if the
//! user had added them to `/etc/hosts`.

use addons::ingress::gateway::GROUP;
use api::networking::v1::Ingress;
use api::wire::WatchSpec;
use api::{Json, Kind as _};
use network::IpAddr;

use super::hosts::Hosts;

/// Returns whether an Ingress, Gateway or HTTPRoute names a host, which is in lowercase.
pub(super) fn is_ingress_host(server: &apiserver::ApiServer, name: &str) -> bool {
    routing_objects(server).iter().flat_map(hosts).any(|host| covers(host, name))
}

impl Hosts<'_> {
    /// Returns the ingress controller's address if an Ingress, Gateway or HTTPRoute names the host.
    /// The object needn't be valid: the controller then responds with 404, as a real one would.
    pub(super) fn ingress_host(&self, name: &str) -> Option<Vec<IpAddr>> {
        let name = name.trim_end_matches('.').to_ascii_lowercase();
        let objects = routing_objects(self.server);
        let named = objects.iter().find(|object| hosts(object).any(|host| covers(host, &name)))?;

        let published = self.ingress.iter().flat_map(|controller| controller.published());
        let published = published.map(|at| if at.ip.is_empty() { at.hostname } else { at.ip });
        let in_status = |object| addresses(object).map(Into::into);

        // An Ingress that the controller no longer serves keeps its last address, which may be stale.
        let mut candidates =
            published.chain(in_status(named)).chain(objects.iter().flat_map(in_status));
        candidates.find_map(|address| match address.parse() {
            Ok(ip) => Some(vec![ip]),
            Err(_) => self.cloud?.resolve(&address),
        })
    }
}

/// Returns all Ingresses and Gateway API objects.
fn routing_objects(server: &apiserver::ApiServer) -> Vec<Json> {
    let mut kinds = server.custom_kinds();
    kinds.retain(|kind| kind.group == GROUP);
    kinds.push(Ingress::INFO);
    let lists = kinds.into_iter().filter_map(|kind| server.list(&WatchSpec::all(kind)).ok());
    lists.flat_map(|list| list.items).map(|object| object.to_json()).collect()
}

fn items<'a>(object: &'a Json, path: &[&str]) -> impl Iterator<Item = &'a Json> + use<'a> {
    object.at(path).map(Json::items).unwrap_or_default().iter()
}

fn hosts(object: &Json) -> impl Iterator<Item = &str> {
    let rules = items(object, &["spec", "rules"]).filter_map(|rule| rule.get("host"));
    let listeners =
        items(object, &["spec", "listeners"]).filter_map(|listener| listener.get("hostname"));
    rules.chain(listeners).chain(items(object, &["spec", "hostnames"])).filter_map(Json::as_str)
}

fn addresses(object: &Json) -> impl Iterator<Item = &str> {
    let entries = items(object, &["status", "loadBalancer", "ingress"]);
    let entries = entries.chain(items(object, &["status", "addresses"]));
    entries
        .filter_map(|entry| ["ip", "hostname", "value"].iter().find_map(|f| entry.get(f)?.as_str()))
}

/// Returns whether a host, which may start with `*.`, matches a name.
fn covers(host: &str, name: &str) -> bool {
    host.strip_prefix('*').map_or(host == name, |suffix| name.ends_with(suffix))
}
