//! Explains whether a Service routes to its Pods, and why not.

use api::Kind as _;
use api::core::v1::{Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::object::Key;
use api::selector::Selector;
use base::Str;
use i18n::t;
use protocol::{Answer, Help, Kind, StatusIcon};

use super::pod::patch;
use super::suggest::nearest;
use super::{help, listed, pod, says};
use crate::inspect::Source;
use crate::item::short_name;
use crate::status::pod_state;

/// Explains a Service's state.
pub fn of(service: &Service, source: &dyn Source) -> Answer {
    let (meta, spec) = (&service.metadata, &service.spec);
    if spec.type_ == "ExternalName" {
        return says(StatusIcon::Plain, t!("why-service-external-name", name = spec.external_name));
    }
    let label = Str::from("kubernetes.io/service-name");
    let slices = source.select(
        EndpointSlice::INFO,
        &meta.namespace,
        &Selector::from_labels([(&label, &meta.name)]),
    );
    let slices = slices.iter().filter_map(|slice| slice.get::<EndpointSlice>());
    let ready: usize = slices
        .filter(|slice| !slice.ports.is_empty() || spec.ports.is_empty())
        .flat_map(|slice| slice.endpoints.iter())
        .filter(|endpoint| endpoint.conditions.ready != Some(false))
        .count();
    if spec.selector.is_empty() {
        return match ready {
            0 => says(StatusIcon::NotReady, t!("why-service-no-selector")),
            _ => says(StatusIcon::Ready, t!("why-service-manual-endpoints", ready)),
        };
    }
    let pods =
        source.select(Pod::INFO, &meta.namespace, &Selector::from_labels(spec.selector.iter()));
    let pods: Vec<&Pod> = pods.iter().filter_map(|pod| pod.get()).collect();
    if pods.is_empty() {
        return no_matching_pods(service, source);
    }
    if ready == 0 {
        let Some(worst) = pods.iter().find(|pod| pod_state(pod).mark != StatusIcon::Ready) else {
            return unnamed_port(service, pods[0])
                .unwrap_or_else(|| says(StatusIcon::Creating, t!("why-service-syncing")));
        };
        let explanation = pod::of(worst, source);
        let text = t!("why-service-none-ready", pods = pods.len());
        let why = format!("{}: {}", short_name(worst), explanation.text);
        return Answer { why, help: explanation.help, ..says(StatusIcon::NotReady, text) };
    }
    if let Some(answer) = wrong_port(service, pods[0]) {
        return answer;
    }
    let text = match (ready, pods.len()) {
        (ready, all) if ready >= all => t!("why-service-all-ready", all),
        (ready, all) => t!("why-service-some-ready", ready, all),
    };
    let mark = if ready < pods.len() { StatusIcon::NotReady } else { StatusIcon::Ready };
    let outside = spec.type_ == "LoadBalancer" && service.status.load_balancer.ingress.is_empty();
    let why = if outside && !source.infra().runs(Kind::Provider) {
        t!("why-service-no-load-balancer").into()
    } else {
        String::new()
    };
    Answer { why, ..says(mark, text) }
}

/// Explains a selector that matches no Pod, and names the Pod that comes closest.
fn no_matching_pods(service: &Service, source: &dyn Source) -> Answer {
    let (meta, selector) = (&service.metadata, &service.spec.selector);
    let wanted: Vec<Str> =
        selector.iter().map(|(key, value)| format!("{key}={value}").into()).collect();
    let text = t!("why-service-no-match", selector = listed(&wanted));
    let all = source.select(Pod::INFO, &meta.namespace, &Selector::default());
    let pods = all.iter().filter_map(|pod| pod.get::<Pod>());
    let same = |pod: &&Pod| {
        selector
            .iter()
            .filter(|(key, value)| pod.metadata.labels.get(key.as_str()) == Some(*value))
            .count()
    };
    let alike = |pod: &&Pod| {
        let near = selector.iter().filter(|(key, value)| {
            let has = pod.metadata.labels.get(key.as_str());
            has.is_some_and(|has| nearest(value, std::iter::once(has.as_str())).is_some())
        });
        near.count()
    };
    let named = |pod: &&Pod| pod.metadata.name.starts_with(meta.name.as_str());
    let closest =
        pods.map(|pod| ((same(&pod) + alike(&pod), named(&pod)), pod)).max_by_key(|(fit, _)| *fit);
    let Some((_, pod)) = closest.filter(|((alike, named), _)| *alike > 0 || *named) else {
        return says(StatusIcon::NotReady, text);
    };
    let labels = &pod.metadata.labels;
    let differ = selector.iter().filter(|(key, value)| labels.get(key.as_str()) != Some(*value));
    let mut has = Vec::new();
    let mut pairs = Vec::new();
    for (key, _) in differ {
        match labels.get(key.as_str()) {
            Some(value) => {
                has.push(Str::from(format!("{key}={value}")));
                pairs.push(format!(r#""{key}":"{value}""#));
            }
            None => {
                has.push(Str::from(t!("why-service-no-label", key)));
                pairs.push(format!(r#""{key}":null"#));
            }
        }
    }
    let left = selector.iter().filter(|(key, _)| labels.get(key.as_str()).is_some()).count();
    let why = t!("why-service-closest-pod", pod = short_name(pod), labels = listed(&has));
    let fix = (left > 0).then(|| {
        let body = format!(r#"{{"spec":{{"selector":{{{}}}}}}}"#, pairs.join(","));
        help(t!("why-service-fix-selector"), patch("service", &meta.name, &meta.namespace, &body))
    });
    Answer { why, help: fix.into_iter().collect(), ..says(StatusIcon::NotReady, text) }
}

/// Explains a named `targetPort` that no container defines.
fn unnamed_port(service: &Service, pod: &Pod) -> Option<Answer> {
    let ports = || pod.spec.containers.iter().flat_map(|container| container.ports.iter());
    let targets = service.spec.ports.iter().enumerate();
    let mut named =
        targets.filter_map(|(at, port)| Some((at, port.target_port.as_ref()?.as_str()?)));
    let (at, name) = named.find(|(_, name)| !ports().any(|port| port.name == *name))?;
    let text = t!("why-service-no-named-port", name);
    Some(Answer {
        help: ports()
            .next()
            .map(|port| set_target_port(service, at, port.container_port))
            .into_iter()
            .collect(),
        ..says(StatusIcon::NotReady, text)
    })
}

/// Explains a numeric `targetPort` that no container declares.
fn wrong_port(service: &Service, pod: &Pod) -> Option<Answer> {
    let ports: Vec<i32> = pod
        .spec
        .containers
        .iter()
        .flat_map(|c| c.ports.iter())
        .map(|port| port.container_port)
        .collect();
    let first = *ports.first()?;
    let (at, port) = service.spec.ports.iter().enumerate().find_map(|(at, port)| {
        let target = match &port.target_port {
            Some(target) if target.as_str().is_some() => return None,
            Some(target) if target.int() != 0 => target.int(),
            _ => port.port,
        };
        (!ports.contains(&target)).then_some((at, target))
    })?;
    let text = t!("why-service-wrong-port", port, actual = first);
    Some(Answer {
        help: vec![set_target_port(service, at, first)],
        ..says(StatusIcon::NotReady, text)
    })
}

fn set_target_port(service: &Service, at: usize, port: i32) -> Help {
    let key = Key::of(&service.metadata);
    let line = format!(
        "kubectl patch service {}{} --type=json -p '[{{\"op\":\"replace\",\"path\":\"/spec/ports/{at}/targetPort\",\
         \"value\":{port}}}]'",
        key.name,
        super::within(&key.namespace)
    );
    help(t!("why-service-fix-port", port), line)
}
