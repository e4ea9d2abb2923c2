//! The picture before the first request: a URL to try.

use api::Key;
use api::networking::v1::Ingress;
use cluster::decisions::Query;
use i18n::t;
use protocol::model::inside::request_path::{Link, Part, Path, Role, Stop};
use protocol::{HandleKind, Item, Kind, Model};

use crate::diagrams::inside::requests::items;
use crate::diagrams::inside::requests::send::{Sender, Sending, TEMPORARY_POD, is_http, main_port};
use crate::diagrams::inside::requests::{SCANNED_MAX, endpoints, is_ready, user_services};
use crate::diagrams::inside::{Inside, Picture};
use crate::diagrams::says;
use crate::item::plain;
use crate::world::World;

/// Returns a client with a URL, and placeholders for the hops.
pub fn picture(inside: &Inside<'_>, steps: Query) -> Picture {
    let suggested = through_ingress(inside.cx.world).or_else(|| to_service(inside));
    let text = match (inside.cluster.last_decided(&steps), &suggested) {
        (Some(_), _) => t!("path-summary-out-of-reach"),
        (None, Some(_)) => t!("path-summary-none"),
        (None, None) => t!("path-summary-none-unknown"),
    };

    let is_known = suggested.is_some();
    let sending = suggested.unwrap_or_else(|| Sending::new(Sender::Terminal, "http://".into()));
    let mut handles = super::handles(inside, &sending);
    handles.retain(|handle| is_known || handle.kind == HandleKind::Url);

    let (client, titles) = match &sending.sender {
        Sender::Terminal => (
            items::external_client(t!("request-client-terminal")),
            vec![t!("path-stop-node"), "Pod"],
        ),
        Sender::Pod(pod) => {
            (items::pod(inside, &Key::of(&pod.metadata)), vec![t!("path-stop-cluster-ip"), "Pod"])
        }
        Sender::Temporary { .. } => (
            plain("hop/client", Kind::Client, TEMPORARY_POD),
            vec![t!("path-stop-cluster-ip"), "Pod"],
        ),
    };
    let placeholder = |(index, title)| plain(&format!("hop/{index}"), Kind::Object, title);
    let mut items: Vec<Item> = titles.into_iter().enumerate().map(placeholder).collect();

    let stop = |item: &Item| Stop {
        key: item.key.clone(),
        role: Role::Absent,
        short_label: String::new(),
        address: String::new(),
        node: None,
        link: Link::Unlabeled,
    };
    let path = Path {
        urls: super::url_forms(&sending.url),
        stops: items.iter().map(stop).collect(),
        ..Path::default()
    };
    let model = Model::RequestPath(Box::new(Part::Request(path)));
    items.insert(0, Item { handles, model, ..client });
    Picture { items, ..Picture::new(says(text), steps) }
}

/// Returns a request for a path of an Ingress that has an address and a ready backend.
fn through_ingress<'a>(world: &World) -> Option<Sending<'a>> {
    let ingresses = world.all::<Ingress>().take(SCANNED_MAX);
    let mut served = ingresses.filter(|(_, it)| !it.status.load_balancer.ingress.is_empty());

    served.find_map(|(key, ingress)| {
        let mut named = ingress
            .spec
            .rules
            .iter()
            .filter(|rule| !rule.host.is_empty() && !rule.host.starts_with('*'));
        named.find_map(|rule| {
            let path = rule.http.iter().flat_map(|http| &http.paths).find(|path| {
                let service = path.backend.service.as_ref();
                let service = service.map(|it| Key::new(key.namespace.clone(), it.name.clone()));
                !path.path.contains(['(', '*'])
                    && service.is_some_and(|it| has_endpoint(world, &it))
            })?;

            let has_tls = ingress.spec.tls.iter().any(|tls| tls.hosts.contains(&rule.host));
            let scheme = if has_tls { "https" } else { "http" };
            Some(Sending::new(Sender::Terminal, format!("{scheme}://{}{}", rule.host, path.path)))
        })
    })
}

/// Returns a request for a Service with a ready endpoint, preferring one that serves HTTP.
fn to_service<'a>(inside: &Inside<'a>) -> Option<Sending<'a>> {
    let ready = || user_services(inside).filter(|(key, _)| has_endpoint(inside.cx.world, key));
    let http = ready().find(|(_, service)| main_port(service).is_some_and(is_http));

    let (_, service) = http.or_else(|| ready().next())?;
    Sending::to_service(inside, service, None)
}

fn has_endpoint(world: &World, service: &Key) -> bool {
    endpoints(world, service).any(is_ready)
}
