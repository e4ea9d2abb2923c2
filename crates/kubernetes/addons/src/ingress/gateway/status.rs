//! Builds the statuses of GatewayClasses, Gateways and HTTPRoutes.

use api::Key;
use api::json::Json;
use api::time::Time;
use base::{Instant, Str};

use super::table::{Problem, Table};
use super::{CONTROLLER, GROUP, ROUTE, text};

/// The addresses of a Gateway: whether it is an IP address, and the address.
pub type Addresses = Vec<(bool, Str)>;

/// The context for building a status.
#[derive(Debug)]
pub struct StatusContext<'a> {
    /// The object's current status.
    pub old: &'a Json,
    /// The observed generation.
    pub generation: i64,
    /// The current virtual time.
    pub now: Instant,
}

/// A condition: its type, its problem if any, and the reason and message to use otherwise.
type ConditionSpec<'a> = (&'static str, Option<&'a Problem>, &'static str, &'static str);

impl StatusContext<'_> {
    /// Builds a condition list. An unchanged condition keeps its transition time.
    fn conditions(&self, old: Option<&Json>, specs: &[ConditionSpec<'_>]) -> Json {
        let condition = |(type_, problem, reason, words): &ConditionSpec<'_>| {
            let status = if problem.is_none() { "True" } else { "False" };
            let (reason, words) =
                problem.map_or((*reason, *words), |(reason, words)| (*reason, words));
            let before = old.into_iter().flat_map(Json::items).find(|previous| {
                text(previous, "type") == *type_ && text(previous, "status") == status
            });
            let since = before.map(|previous| text(previous, "lastTransitionTime"));
            let since = since.unwrap_or_else(|| Time::from(self.now).to_string().into());
            object([
                ("lastTransitionTime", since.into()),
                ("message", words.into()),
                ("observedGeneration", self.generation.into()),
                ("reason", reason.into()),
                ("status", status.into()),
                ("type", (*type_).into()),
            ])
        };
        Json::Array(specs.iter().map(condition).collect())
    }
}

/// The status of a GatewayClass of this controller.
pub fn of_class(from: &StatusContext<'_>) -> Json {
    let specs = ("Accepted", None, "Accepted", "The GatewayClass is accepted");
    object([("conditions", from.conditions(from.old.get("conditions"), &[specs]))])
}

/// The status of a Gateway of this controller.
pub fn of_gateway(
    from: &StatusContext<'_>,
    table: &Table,
    key: &Key,
    addresses: &Addresses,
) -> Json {
    let listeners = table.listeners(key);
    let nowhere = ("AddressNotAssigned", "No address has been assigned to the Gateway".to_owned());
    let broken = ("ListenersNotValid", "A listener of the Gateway is not valid".to_owned());
    let broken = listeners.iter().all(|listener| listener.problem.is_some()).then_some(&broken);
    let nowhere = addresses.is_empty().then_some(&nowhere);
    let conditions = from.conditions(
        from.old.get("conditions"),
        &[
            ("Accepted", broken, "Accepted", "The Gateway is accepted"),
            ("Programmed", broken.or(nowhere), "Programmed", "The Gateway is programmed"),
        ],
    );
    let addresses = addresses.iter().map(|(is_ip, value)| {
        let type_ = if *is_ip { "IPAddress" } else { "Hostname" };
        object([("type", type_.into()), ("value", value.clone().into())])
    });
    let listeners = listeners.iter().map(|listener| {
        let old = from.old.get("listeners").into_iter().flat_map(Json::items);
        let old =
            old.into_iter().find(|listener_status| text(listener_status, "name") == listener.name);
        let problem = listener.problem.as_ref();
        let refs = problem.filter(|(reason, _)| *reason == "RefNotPermitted");
        let specs = [
            (
                "Accepted",
                problem.filter(|_| refs.is_none()),
                "Accepted",
                "The listener is accepted",
            ),
            ("Programmed", problem, "Programmed", "The listener is programmed"),
            ("ResolvedRefs", refs, "ResolvedRefs", "All references are resolved"),
        ];
        let conditions = from.conditions(old.and_then(|old| old.get("conditions")), &specs);
        let kind = object([("group", GROUP.into()), ("kind", ROUTE.into())]);
        object([
            ("attachedRoutes", (listener.routes as i64).into()),
            ("conditions", conditions),
            ("name", listener.name.clone().into()),
            ("supportedKinds", vec![kind].into()),
        ])
    });
    object([
        ("addresses", Json::Array(addresses.collect())),
        ("conditions", conditions),
        ("listeners", Json::Array(listeners.collect())),
    ])
}

/// The status of an HTTPRoute; none if it names no Gateway of this controller and never did.
pub fn of_route(from: &StatusContext<'_>, table: &Table, key: &Key) -> Option<Json> {
    let old = || from.old.get("parents").into_iter().flat_map(Json::items);
    let ours = |parent_status: &&Json| text(parent_status, "controllerName") == CONTROLLER;
    let verdicts = table.verdicts(key);
    if verdicts.is_empty() && !old().any(|parent_status| ours(&parent_status)) {
        return None;
    }
    let specs = verdicts.iter().map(|verdict| {
        let before = old()
            .filter(ours)
            .find(|parent_status| parent_status.get("parentRef") == Some(&verdict.parent));
        let refused = verdict.refused.as_ref();
        let specs = [
            ("Accepted", refused, "Accepted", "The route is accepted"),
            (
                "ResolvedRefs",
                verdict.unresolved.as_ref(),
                "ResolvedRefs",
                "All references are resolved",
            ),
        ];
        let conditions = from
            .conditions(before.and_then(|parent_status| parent_status.get("conditions")), &specs);
        object([
            ("conditions", conditions),
            ("controllerName", CONTROLLER.into()),
            ("parentRef", verdict.parent.clone()),
        ])
    });
    let others = old().filter(|parent_status| !ours(parent_status)).cloned();
    Some(object([("parents", Json::Array(others.chain(specs).collect()))]))
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    let mut out = Json::object();
    fields.into_iter().for_each(|(name, value)| out.set(name, value));
    out
}
