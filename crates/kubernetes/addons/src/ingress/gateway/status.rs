//! Builds the statuses of GatewayClasses, Gateways and HTTPRoutes.

use api::Key;
use api::json::Json;
use api::time::Time;
use base::{Instant, Str};

use super::table::{Listener, Problem, Table, Verdict};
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

/// A condition to report.
struct Condition<'a> {
    /// Also the reason while the condition is true.
    type_: &'static str,
    /// The message while the condition is true.
    message: &'static str,
    /// What makes the condition false, if anything.
    problem: Option<&'a Problem>,
}

impl<'a> Condition<'a> {
    fn new(type_: &'static str, message: &'static str, problem: Option<&'a Problem>) -> Self {
        Condition { type_, message, problem }
    }
}

impl StatusContext<'_> {
    /// Builds the `conditions` of the status, listener or parent whose last version is `old`.
    fn conditions(&self, old: Option<&Json>, conditions: &[Condition<'_>]) -> Json {
        let previous = old.map_or(&[][..], |old| items(old, "conditions"));
        Json::Array(
            conditions.iter().map(|condition| self.condition(previous, condition)).collect(),
        )
    }

    /// Builds one condition. If it is unchanged, it keeps its transition time.
    fn condition(&self, previous: &[Json], condition: &Condition<'_>) -> Json {
        let (status, reason, message) = match condition.problem {
            None => ("True", condition.type_, condition.message),
            Some((reason, message)) => ("False", *reason, message.as_str()),
        };

        let unchanged = previous
            .iter()
            .find(|old| text(old, "type") == condition.type_ && text(old, "status") == status);
        let since = match unchanged {
            Some(old) => text(old, "lastTransitionTime"),
            None => Time::from(self.now).to_string().into(),
        };
        object([
            ("lastTransitionTime", since.into()),
            ("message", message.into()),
            ("observedGeneration", self.generation.into()),
            ("reason", reason.into()),
            ("status", status.into()),
            ("type", condition.type_.into()),
        ])
    }
}

/// The status of a GatewayClass of this controller.
pub fn of_class(context: &StatusContext<'_>) -> Json {
    let accepted = Condition::new("Accepted", "The GatewayClass is accepted", None);
    object([("conditions", context.conditions(Some(context.old), &[accepted]))])
}

/// The status of a Gateway of this controller.
pub fn of_gateway(
    context: &StatusContext<'_>,
    table: &Table,
    key: &Key,
    addresses: &Addresses,
) -> Json {
    let listeners = table.listeners(key);
    let no_address =
        ("AddressNotAssigned", "No address has been assigned to the Gateway".to_owned());
    let no_address = addresses.is_empty().then_some(&no_address);
    let invalid = ("ListenersNotValid", "A listener of the Gateway is not valid".to_owned());
    let invalid = listeners.iter().all(|listener| listener.problem.is_some()).then_some(&invalid);
    let conditions = [
        Condition::new("Accepted", "The Gateway is accepted", invalid),
        Condition::new("Programmed", "The Gateway is programmed", invalid.or(no_address)),
    ];

    let addresses = addresses.iter().map(|(is_ip, value)| {
        let type_ = if *is_ip { "IPAddress" } else { "Hostname" };
        object([("type", type_.into()), ("value", value.clone().into())])
    });
    let listeners = listeners.iter().map(|listener| of_listener(context, listener));
    object([
        ("addresses", Json::Array(addresses.collect())),
        ("conditions", context.conditions(Some(context.old), &conditions)),
        ("listeners", Json::Array(listeners.collect())),
    ])
}

fn of_listener(context: &StatusContext<'_>, listener: &Listener) -> Json {
    // A listener with an unresolved reference is accepted, but not programmed.
    let problem = listener.problem.as_ref();
    let unresolved = problem
        .filter(|(reason, _)| matches!(*reason, "RefNotPermitted" | "InvalidCertificateRef"));
    let rejection = problem.filter(|_| unresolved.is_none());
    let conditions = [
        Condition::new("Accepted", "The listener is accepted", rejection),
        Condition::new("Programmed", "The listener is programmed", problem),
        Condition::new("ResolvedRefs", "All references are resolved", unresolved),
    ];

    let old = items(context.old, "listeners").iter().find(|old| text(old, "name") == listener.name);
    let kind = object([("group", GROUP.into()), ("kind", ROUTE.into())]);
    object([
        ("attachedRoutes", (listener.routes as i64).into()),
        ("conditions", context.conditions(old, &conditions)),
        ("name", listener.name.clone().into()),
        ("supportedKinds", vec![kind].into()),
    ])
}

/// The status of an HTTPRoute; none if it names no Gateway of this controller and never did.
pub fn of_route(context: &StatusContext<'_>, table: &Table, key: &Key) -> Option<Json> {
    let old_parents = items(context.old, "parents");
    let verdicts = table.verdicts(key);
    if verdicts.is_empty() && !old_parents.iter().any(is_ours) {
        return None;
    }

    // The entries of other controllers stay as they are.
    let others = old_parents.iter().filter(|parent| !is_ours(parent)).cloned();
    let ours = verdicts.iter().map(|verdict| of_parent(context, verdict));
    Some(object([("parents", Json::Array(others.chain(ours).collect()))]))
}

fn of_parent(context: &StatusContext<'_>, verdict: &Verdict) -> Json {
    let conditions = [
        Condition::new("Accepted", "The route is accepted", verdict.refused.as_ref()),
        Condition::new("ResolvedRefs", "All references are resolved", verdict.unresolved.as_ref()),
    ];

    let mut old_parents = items(context.old, "parents").iter();
    let old = old_parents.find(|old| is_ours(old) && old.get("parentRef") == Some(&verdict.parent));
    object([
        ("conditions", context.conditions(old, &conditions)),
        ("controllerName", CONTROLLER.into()),
        ("parentRef", verdict.parent.clone()),
    ])
}

/// Whether this controller wrote an entry of a route's `status.parents`.
fn is_ours(parent_status: &Json) -> bool {
    text(parent_status, "controllerName") == CONTROLLER
}

fn items<'a>(object: &'a Json, name: &str) -> &'a [Json] {
    object.get(name).map(Json::items).unwrap_or_default()
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    let mut out = Json::object();
    fields.into_iter().for_each(|(name, value)| out.set(name, value));
    out
}
