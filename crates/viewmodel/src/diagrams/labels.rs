//! Labels: a selector, and which pods it picks.

use api::apps::v1::Deployment;
use api::core::v1::{Pod, Service};
use api::object::Key;
use api::selector::Selector;
use base::Str;
use i18n::t;
use protocol::{Edge, Fit, Item, StatusIcon, Tag};

use super::{DiagramContext, Picture, Subject, help, in_namespace, marked};
use crate::item::{fact, of_object, of_pod, state};

/// Pods that are drawn.
const PODS_MAX: usize = 200;
/// Pods that are looked through.
const LOOKED_AT_MAX: usize = 5_000;
/// The label by which a ReplicaSet tells its pods from those of other revisions.
const HASH: &str = "pod-template-hash";

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let (world, about) = (look.world, look.about);
    let service = world.get::<Service>(&about.key).filter(|_| about.kind == "Service");
    let deployment = world.get::<Deployment>(&about.key).filter(|_| about.kind == "Deployment");
    let (mut head, wants, selector): (Item, Vec<(Str, Str)>, Selector) = match (service, deployment)
    {
        (Some(service), _) => {
            let wants = service.spec.selector.iter().map(|(k, v)| (k.clone(), v.clone()));
            let selector = Selector::from_labels(service.spec.selector.iter());
            (of_object(service, &about.key), wants.collect(), selector)
        }
        (_, Some(deployment)) => {
            let labels = &deployment.spec.selector;
            let wants = labels.match_labels.iter().map(|(k, v)| (k.clone(), v.clone()));
            let selector = Selector::of(labels).unwrap_or_else(|_| Selector::nothing());
            (of_object(deployment, &about.key), wants.collect(), selector)
        }
        _ => return Picture::default(),
    };
    let text = selector.to_string();
    head.facts.push(fact("selector", text.as_str()));
    let (name, labels) = (&about.key.name, wants.len());
    let says = match deployment {
        Some(deployment) if service.is_none() => {
            let pods = deployment.spec.replicas.unwrap_or(1).max(0) as usize;
            t!("labels-view-deployment", name, pods, labels)
        }
        _ => t!("labels-view-service", name, labels),
    };
    head.facts.push(fact("summary", says));
    let (mut items, mut picked, mut all, mut left) = (Vec::new(), 0, 0, None);
    for (key, pod) in world.within::<Pod>(&about.key.namespace).take(LOOKED_AT_MAX) {
        let labels = &pod.metadata.labels;
        let fits = selector.matches(|key| labels.get(key).map(|value| value.as_str()));
        all += 1;
        picked += usize::from(fits);
        if items.len() >= PODS_MAX {
            continue;
        }
        // A pod of a workload that nobody owns any more was given other labels.
        let subject = Subject { kind: "Pod", key: key.clone() };
        let gone = !fits && labels.get(HASH).is_some() && world.controller(&subject).is_none();
        let shown = labels.iter().filter(|(key, _)| key.as_str() != HASH);
        let tags = shown.map(|(key, value)| {
            let wanted = wants.iter().find(|(own, _)| own == key);
            let fit = match wanted {
                Some((_, wanted)) if wanted == value => Fit::Fits,
                Some(_) if gone => Fit::Differs,
                Some(_) => Fit::Plain,
                None => Fit::Plain,
            };
            Tag { key: key.to_string(), value: value.to_string(), fit }
        });
        let mut item = Item { tags: tags.collect(), ..of_pod(pod) };
        base::sort::by_key(&mut item.tags, |tag| tag.fit == Fit::Plain);
        item.ties = if fits {
            vec![Edge { to: head.key.clone(), word: String::new(), live: true }]
        } else {
            Vec::new()
        };
        if gone {
            item.state.note = t!("labels-view-orphaned").into();
            left = left.or(item
                .tags
                .iter()
                .find(|tag| tag.fit == Fit::Differs)
                .cloned()
                .map(|tag| (pod, tag)));
        }
        items.push(item);
    }
    let mark = if picked == 0 { StatusIcon::NotReady } else { StatusIcon::Plain };
    head.state = state(mark, t!("shared-view-pods", count = picked));
    let mut answer =
        marked(mark, t!("labels-view-matches", selector = text, count = picked, total = all));
    if text.is_empty() {
        answer.text = t!("labels-view-no-selector", name);
    }
    if let Some((pod, tag)) = left {
        let wanted = wants.iter().find(|(key, _)| *key == tag.key).map_or("", |(_, value)| value);
        answer.text = t!("labels-view-relabeled", selector = text, count = picked, total = all);
        let gone_since = pod.metadata.creation_timestamp;
        let made = |item: &&mut Item| {
            let key = Key::new(item.namespace.as_str(), item.name.as_str());
            let own = world.get::<Pod>(&key).and_then(|own| own.metadata.creation_timestamp);
            !item.ties.is_empty() && own > gone_since
        };
        if let Some(new) = items.iter_mut().find(made) {
            new.state.note = t!("labels-view-replacement").into();
        }
        let place = in_namespace(&about.key.namespace);
        let line = format!(
            "kubectl label pod {} {}={wanted} --overwrite{place}",
            pod.metadata.name, tag.key
        );
        answer.help.push(help(t!("labels-view-restore"), line));
    }
    // Those that are picked stand first, then those that left.
    let stays = |item: &Item| item.tags.iter().all(|tag| tag.fit != Fit::Differs);
    base::sort::by_key(&mut items, |item| (item.ties.is_empty(), stays(item)));
    items.insert(0, head);
    Picture { items, answer, ..Picture::default() }
}
