//! Node groups: sets of identical VMs that the cluster autoscaler can scale.

use api::Map;
use api::core::v1::Taint;
use api::json::Json;
use base::{List, Str};

use crate::provider::{MachineType, Provider, type_for};

/// An additional node group, besides the default one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeGroup {
    /// The group's name.
    pub name: Str,
    /// The provider's instance type. Empty uses the default group's.
    pub machine_type: Str,
    /// The zones to spread VMs over. Empty uses the cluster's zones.
    pub zones: Vec<Str>,
    /// The initial size.
    pub nodes: usize,
    /// The minimum size.
    pub min: usize,
    /// The maximum size.
    pub max: usize,
    /// Labels with which its nodes register.
    pub labels: Map<Str>,
    /// Taints with which its nodes register.
    pub taints: List<Taint>,
}

/// The upper limit on a group's size.
const MACHINES_MAX: i64 = 5_000;
const FIELDS: [&str; 8] = ["name", "type", "zones", "nodes", "min", "max", "labels", "taints"];
const EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

impl NodeGroup {
    /// Parses a group from a file or command line, such as `{"name": "memory", "type": "r5.xlarge",
    /// "max": 3, "labels": {"disk": "ssd"}}`.
    ///
    /// The error describes the invalid field.
    pub fn from_json(spec: &Json, provider: Provider) -> Result<NodeGroup, String> {
        if let Some((key, _)) = spec.fields().iter().find(|(key, _)| !FIELDS.contains(&&**key)) {
            return Err(format!("unknown field {key:?}; valid fields are {}", FIELDS.join(", ")));
        }

        let name = text(spec, "name")?;
        if name.is_empty() {
            return Err("a node group needs a name".to_owned());
        }
        if provider == Provider::None {
            return Err("without a provider there are no machines to add".to_owned());
        }
        if name == provider.model().group() {
            return Err(format!("{name:?} is the name of the default node group"));
        }

        let machine_type = text(spec, "type")?;
        if !machine_type.is_empty() && named(provider, &machine_type).is_none() {
            let types = provider.model().types().iter().map(|known| known.name);
            let known = types.collect::<Vec<_>>().join(", ");
            return Err(format!("unknown machine type {machine_type:?}; use {known}"));
        }

        let zones = spec.get("zones").map_or(&[][..], Json::items);
        let zones: Option<Vec<Str>> =
            zones.iter().map(|zone| zone.as_str().map(Str::from)).collect();
        let min = size(spec, "min")?.unwrap_or(0);
        let nodes = size(spec, "nodes")?.unwrap_or(min);
        let max = size(spec, "max")?.unwrap_or(nodes.max(min));
        if max < min || nodes < min || nodes > max {
            return Err(format!(
                "min is {min}, nodes is {nodes}, max is {max}: nodes must be between min and max"
            ));
        }

        let labels = spec.get("labels").map_or(&[][..], Json::fields);
        let label = |(key, value): &(Str, Json)| Some((key.clone(), Str::from(value.as_str()?)));
        let labels: Option<Map<Str>> = labels.iter().map(label).collect();
        let taints = spec.get("taints").map_or(&[][..], Json::items);
        Ok(NodeGroup {
            name,
            machine_type,
            zones: zones.ok_or("\"zones\" must be a list of strings")?,
            nodes,
            min,
            max,
            labels: labels.ok_or("\"labels\" must have string values")?,
            taints: taints.iter().map(taint).collect::<Result<_, _>>()?,
        })
    }

    /// The group as [`NodeGroup::from_json`] reads it.
    pub fn to_json(&self) -> Json {
        let list = |items: Vec<Json>| (!items.is_empty()).then_some(Json::Array(items));
        let count = |n: usize| Some(Json::Int(n as i64));
        let labels = self.labels.iter().map(|(key, value)| (key.clone(), Json::str(value.clone())));
        let labels: Vec<_> = labels.collect();
        let fields = [
            Some(Json::str(self.name.clone())),
            (!self.machine_type.is_empty()).then(|| Json::str(self.machine_type.clone())),
            list(self.zones.iter().map(|zone| Json::str(zone.clone())).collect()),
            count(self.nodes),
            count(self.min),
            count(self.max),
            (!labels.is_empty()).then_some(Json::Object(labels)),
            list(self.taints.iter().map(written).collect()),
        ];
        let mut out = Json::object();
        for (key, value) in FIELDS.into_iter().zip(fields) {
            if let Some(value) = value {
                out.set(key, value);
            }
        }
        out
    }

    /// Returns the group's instance type, given the CPU and memory of the default group's nodes.
    pub(crate) fn type_of(
        &self,
        provider: Provider,
        cpu_milli: i64,
        memory: i64,
    ) -> &'static MachineType {
        let named = named(provider, &self.machine_type);
        named.unwrap_or_else(|| type_for(provider.model(), cpu_milli, memory))
    }
}

fn named(provider: Provider, name: &str) -> Option<&'static MachineType> {
    provider.model().types().iter().find(|known| known.name == name)
}

fn text(spec: &Json, key: &str) -> Result<Str, String> {
    match spec.get(key) {
        None | Some(Json::Null) => Ok(Str::new()),
        Some(value) => value
            .as_str()
            .map(Str::from)
            .ok_or_else(|| format!("{key:?} must be a string, not {value}")),
    }
}

fn size(spec: &Json, key: &str) -> Result<Option<usize>, String> {
    let Some(value) = spec.get(key).filter(|value| !value.is_null()) else { return Ok(None) };
    let number = value.as_i64().filter(|number| (0..=MACHINES_MAX).contains(number));
    let number = number.ok_or_else(|| {
        format!("{key:?} must be an integer from 0 to {MACHINES_MAX}, not {value}")
    })?;
    Ok(Some(number as usize))
}

fn taint(spec: &Json) -> Result<Taint, String> {
    let key = text(spec, "key")?;
    let effect = text(spec, "effect")?;
    if key.is_empty() || !EFFECTS.contains(&&*effect) {
        return Err(format!("a taint needs a key and one of the effects {}", EFFECTS.join(", ")));
    }
    Ok(Taint { key, value: text(spec, "value")?, effect, time_added: None })
}

fn written(taint: &Taint) -> Json {
    let mut out = Json::object();
    for (key, value) in [("key", &taint.key), ("value", &taint.value), ("effect", &taint.effect)] {
        if !value.is_empty() {
            out.set(key, Json::str(value.clone()));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a group and compares its fields or the error.
    fn check(spec: &str, expect: &str) {
        let spec = Json::parse(spec.as_bytes()).expect("valid JSON");
        let found = match NodeGroup::from_json(&spec, Provider::Aws) {
            Ok(group) => group.to_json().to_string(),
            Err(why) => why,
        };
        assert_eq!(found, expect);
    }

    #[test]
    fn group_starts_at_minimum_size() {
        check(r#"{"name": "a"}"#, r#"{"name":"a","nodes":0,"min":0,"max":0}"#);
        check(r#"{"name":"a","min":2,"max":5}"#, r#"{"name":"a","nodes":2,"min":2,"max":5}"#);
    }

    #[test]
    fn json_round_trips() {
        let whole = r#"{"name":"a","type":"r5.large","zones":["us-east-1b"],"nodes":1,"min":0,"max":3,"labels":{"disk":"ssd"},"taints":[{"key":"only","value":"big","effect":"NoSchedule"}]}"#;
        check(whole, whole);
    }

    #[test]
    fn reports_invalid_groups() {
        check("{}", "a node group needs a name");
        check(
            r#"{"name": "a", "size": 3}"#,
            "unknown field \"size\"; valid fields are name, type, zones, nodes, min, max, labels, taints",
        );
        check(
            r#"{"name": "eks-workers"}"#,
            "\"eks-workers\" is the name of the default node group",
        );
        check(
            r#"{"name": "a", "min": 3, "max": 1}"#,
            "min is 3, nodes is 3, max is 1: nodes must be between min and max",
        );
        check(r#"{"name": "a", "max": -1}"#, "\"max\" must be an integer from 0 to 5000, not -1");
        check(r#"{"name": "a", "labels": {"x": 1}}"#, "\"labels\" must have string values");
        check(
            r#"{"name": "a", "taints": [{"key": "x", "effect": "No"}]}"#,
            "a taint needs a key and one of the effects NoSchedule, PreferNoSchedule, NoExecute",
        );
        let spec = Json::parse(br#"{"name": "a", "type": "m1.small"}"#).expect("valid JSON");
        let why = NodeGroup::from_json(&spec, Provider::DigitalOcean).expect_err("there is none");
        assert!(why.starts_with("unknown machine type \"m1.small\"; use s-"), "{why}");
        let why = NodeGroup::from_json(&spec, Provider::None).expect_err("there is none");
        assert_eq!(why, "without a provider there are no machines to add");
    }
}
