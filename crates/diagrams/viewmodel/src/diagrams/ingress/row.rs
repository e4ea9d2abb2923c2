//! One row of the Ingress diagram: a rule, its Service and that Service's Pods, with their handles.

use api::core::v1::{Pod, Service};
use api::object::Key;
use api::selector::Selector;
use diagnosis::verdict::{RouteState, RouteVerdict, backend_arrival};
use i18n::t;
use protocol::model::ingress::{Hop, Route};
use protocol::{
    Edge, Gauge, Handle, HandleKind, Item, Kind, Model, Pulse, StatusIcon, Syntax, Tone,
};

use super::probe::Probe;
use super::routing::PathRule;
use super::wording;
use crate::diagrams::bounded::{dropped_item, listing, truncate_pods};
use crate::diagrams::service_key;
use crate::external::VISITORS;
use crate::handles::Target;
use crate::item::{fact, of_object, of_pod, plain, state};
use crate::world::World;

/// A rule, and what a request for it gets.
pub struct Row<'a> {
    /// The key of the item for the Ingress or Gateway.
    pub head: &'a str,
    pub rule: &'a PathRule,
    pub probe: &'a Probe,
    /// The key of the Pod that serves the Ingress or Gateway.
    pub controller: Option<&'a str>,
}

impl Row<'_> {
    /// Returns the items for the rule, its Services and about `pods_max` of their Pods at most.
    pub fn items(&self, world: &World, pods_max: usize) -> Vec<Item> {
        let mut rule = self.rule_item(world);
        rule.handles.extend(self.rule.service.as_ref().map(|name| self.backend_handle(name)));

        let mut items = Vec::new();
        let backends = self.rule.backends();
        for (backend, verdict) in backends.iter().zip(&self.probe.verdicts) {
            let row = Row { rule: backend, ..*self };
            items.extend(row.backend_items(
                world,
                &mut rule,
                verdict,
                pods_max.div_ceil(backends.len()),
            ));
        }
        items.insert(0, rule);
        items
    }

    /// Returns the items for the Service and its Pods, and connects `rule` to them.
    fn backend_items(
        &self,
        world: &World,
        rule: &mut Item,
        verdict: &RouteVerdict,
        pods_max: usize,
    ) -> Vec<Item> {
        let Some(key) = self.backend() else { return Vec::new() };
        let model = Model::Route(Box::new(self.model(world, verdict)));
        let service = Item {
            parent: Some(rule.key.clone()),
            model,
            ..self.service_item(world, &key, verdict)
        };
        let live = verdict.state == RouteState::Reached;
        rule.edges.push(Edge { to: service.key.clone(), word: String::new(), live });

        let endpoints = world.slices_of(&key).flat_map(|slice| &slice.endpoints);
        let targets = endpoints.filter_map(|endpoint| endpoint.target_ref.as_ref());
        let mut pods: Vec<&Pod> = targets
            .filter_map(|pod| world.get(&Key::new(key.namespace.clone(), pod.name.clone())))
            .collect();
        // A Pod with two IP addresses is in two EndpointSlices.
        base::sort::by(&mut pods, |a, b| a.metadata.name.cmp(&b.metadata.name));
        pods.dedup_by_key(|pod| pod.metadata.name.clone());
        let dropped = truncate_pods(world, &mut pods, pods_max);

        let parent = service.key.clone();
        let mut items = vec![service];
        items.extend(pods.into_iter().map(of_pod).map(|pod| Item {
            key: self.key_in_row(&pod.key),
            parent: Some(parent.clone()),
            ..pod
        }));
        items.extend(dropped_item(Some(&parent), dropped, listing("Pod", &key.namespace, "")));
        items
    }

    /// Returns the animation of a request, as far along the row's `items` as it gets. Nothing
    /// flows without a controller.
    pub fn pulse(&self, items: &[Item]) -> Option<Pulse> {
        let trace = self.probe.trace()?;
        let state = &self.probe.verdict().state;
        let fails_at = wording::fails_at(state);

        let mut path = vec![VISITORS.to_owned(), self.controller?.to_owned()];
        if fails_at == Some(Hop::Pods) || *state == RouteState::Reached {
            let of_kind = |kind| items.iter().filter(move |item| item.kind == kind);
            let reached = backend_arrival(trace).and_then(|(place, _)| place.pod.as_ref());
            let pod = reached
                .and_then(|(_, name)| of_kind(Kind::Pod).find(|pod| *name == pod.name.as_str()));
            if let Some(pod) = pod {
                path.extend(pod.parent.iter().chain([&pod.key]).cloned());
            } else if self.rule.shares.is_empty() {
                path.extend(of_kind(Kind::Service).map(|service| service.key.clone()));
            }
        }

        Some(Pulse {
            path,
            tone: if fails_at.is_some() { Tone::Failed } else { Tone::Request },
            caption: t!("ingress-view-client-caption", outcome = trace.outcome),
            word: String::new(),
            took: trace.latency.0.max(0) as u64,
            count: 1,
        })
    }

    fn backend(&self) -> Option<Key> {
        Some(Key::new(self.rule.namespace.clone(), self.rule.service.clone()?))
    }

    /// Returns the key of an object's item in this row. Several rows can show the same object.
    fn key_in_row(&self, object: &str) -> String {
        let rule = self.rule;
        let mut key = format!("{object}#{}{} {}", rule.host, rule.path, rule.kind);
        if rule.field.kind == "httproute" {
            key.push_str(&format!(" {}{}", rule.field.object.name, rule.field.pointer));
        }
        for (name, value) in &rule.headers {
            key.push_str(&format!(" {name}={value}"));
        }
        key
    }

    fn rule_item(&self, world: &World) -> Item {
        let rule = self.rule;
        let mut item = Item {
            parent: Some(self.head.to_owned()),
            name: rule.host.to_string(),
            spoken: t!("ingress-view-path-spoken", path = rule.name(false)),
            facts: vec![fact("pathType", rule.kind.as_str())],
            model: Model::Route(Box::new(self.model(world, self.probe.verdict()))),
            state: wording::badge(rule, self.probe),
            handles: vec![self.path_handle()],
            ..plain(&self.key_in_row(self.head), Kind::Rule, &rule.path)
        };

        item.facts.extend(rule.headers.iter().map(|(name, value)| fact(name, value.as_str())));
        if !rule.split.is_empty() {
            item.facts.push(fact("backendRefs", rule.split.as_str()));
        }
        item
    }

    fn model(&self, world: &World, verdict: &RouteVerdict) -> Route {
        let rule = self.rule;
        let service = self.backend().and_then(|key| world.get::<Service>(&key));
        let headers: Vec<String> =
            rule.headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        let selector = service.map(|service| Selector::from_labels(service.spec.selector.iter()));
        Route {
            object: format!(
                "{}/{}/{}",
                rule.field.kind, rule.field.object.namespace, rule.field.object.name
            ),
            condition_fields: condition_fields(rule),
            backend_field: field_path(&rule.field.pointer),
            is_tls: self.probe.is_tls(),
            headers: headers.join(", "),
            split: rule.split.clone(),
            endpoints: verdict.endpoints.map(|endpoints| (endpoints.ready, endpoints.live())),
            port: rule.port.to_string(),
            selector: selector.map(|selector| selector.to_string()).unwrap_or_default(),
            fails_at: wording::fails_at(&verdict.state),
        }
    }

    fn service_item(&self, world: &World, key: &Key, verdict: &RouteVerdict) -> Item {
        let item = match world.get::<Service>(key) {
            Some(service) => {
                let endpoints = verdict.endpoints.unwrap_or_default();
                let ready = endpoints.ready;
                let all = endpoints.live();
                let text = t!("ingress-view-ready-pods", ready, all);
                let gauge =
                    Gauge { name: "ready".into(), value: ready.into(), max: all.into(), text };
                Item { gauges: vec![gauge], ..of_object(service, key) }
            }
            None => Item {
                state: state(StatusIcon::Failed, t!("ingress-view-not-found")),
                ..plain("", Kind::Service, &key.name)
            },
        };
        Item { key: self.key_in_row(&service_key(key)), ..item }
    }

    fn backend_handle(&self, service: &str) -> Handle {
        let label = t!("handle-backend", rule = self.rule.name(false));
        let pointer = format!("{}/name", self.rule.field.pointer);
        self.replace(HandleKind::Backend, label, &pointer, service)
    }

    fn path_handle(&self) -> Handle {
        let rule = self.rule;
        let label = t!("handle-path", rule = rule.name(false));
        let pointer = rule.path_pointer.as_deref();

        self.replace(HandleKind::Path, label, pointer.unwrap_or_default(), &rule.path)
            .unless(pointer.is_none().then_some(t!("handle-no-path")))
    }

    /// Returns a handle that replaces one string in the Ingress or HTTPRoute.
    fn replace(&self, kind: HandleKind, label: String, pointer: &str, value: &str) -> Handle {
        let target = Target { resource: self.rule.field.kind, key: &self.rule.field.object };
        let body = format!(r#"[{{"op":"replace","path":"{pointer}","value":{}}}]"#, Handle::INPUT);
        target.json_patch(kind, label, &body).editing(value, Syntax::JsonString)
    }
}

/// Returns the fields with a rule's host and path.
fn condition_fields(rule: &PathRule) -> Vec<String> {
    let host = match rule.field.pointer.split_once("/http/") {
        Some((ingress_rule, _)) => format!("{ingress_rule}/host"),
        None => "/spec/hostnames".into(),
    };
    rule.path_pointer.iter().chain([&host]).map(|pointer| field_path(pointer)).collect()
}

/// Converts a JSON Pointer without map keys to the path of a [`protocol::Field`].
fn field_path(pointer: &str) -> String {
    let steps = pointer.split('/').skip(1).map(|step| match step.parse::<usize>() {
        Ok(index) => format!("[{index}]"),
        Err(_) => format!(".{step}"),
    });
    steps.collect::<String>().trim_start_matches('.').into()
}
