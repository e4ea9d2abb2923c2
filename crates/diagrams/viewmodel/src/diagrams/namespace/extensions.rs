//! The objects that extend or restrict the API: custom resources, their definitions, LimitRanges
//! and admission policies. They are listed on demand, because no diagram watches them.

use api::KindInfo;
use api::object::Key;
use base::BTreeMap;
use protocol::model::namespace::EXTENSION_KINDS;
use protocol::{Item, Kind, Overflow};

use super::{EACH_MAX, tile};
use crate::diagrams::DiagramContext;
use crate::diagrams::bounded::{keep_items, none_of};
use crate::item::of_object;

/// Returns whether a write to an object of this kind may change the items.
pub fn is_extension(kind: &KindInfo) -> bool {
    EXTENSION_KINDS.contains(&kind.kind) || api::KINDS.iter().all(|info| info.group != kind.group)
}

/// Returns the namespace's objects as children of `parent`, and the cluster-scoped ones without a
/// parent. Counts those that aren't sent.
pub fn items(cx: &DiagramContext<'_>, parent: &str, omitted: &mut Vec<Overflow>) -> Vec<Item> {
    // The Gateway API is a set of CRDs too, but it comes with an add-on and has its own diagram.
    let is_gateway_api = |name: &str| name.ends_with("gateway.networking.k8s.io");
    let built_in = EXTENSION_KINDS.into_iter().flat_map(|kind| cx.facts.objects_of(kind));

    let mut by_kind: BTreeMap<&str, Vec<Item>> = BTreeMap::new();
    for object in built_in.chain(cx.facts.custom_objects()) {
        let info = object.info();
        let key = Key::of(object.meta());
        let is_elsewhere = info.namespaced && key.namespace != cx.about.key.name;
        if is_elsewhere || is_gateway_api(info.group) || is_gateway_api(key.name.as_str()) {
            continue;
        }

        // A custom kind that is named like a built-in one would share its item keys.
        if object.custom().is_some()
            && api::KINDS.iter().any(|other| other.singular == info.singular)
        {
            continue;
        }

        let item = Item {
            kind: Kind::Object,
            parent: info.namespaced.then(|| parent.to_owned()),
            ..of_object(object.resource(), &key)
        };
        let item = tile(item, info.kind, "kind", info.kind.into());
        by_kind.entry(info.kind).or_default().push(item);
    }

    let mut items = Vec::new();
    for (kind, mut of_kind) in by_kind {
        let mut overflow = none_of(kind, &of_kind[0].namespace);
        keep_items(cx.world, &mut of_kind, EACH_MAX, &mut overflow);
        omitted.push(overflow);
        items.extend(of_kind);
    }
    items
}
