//! Compares the scheduler's plugins with recorded filter results and scores.

use std::sync::Arc;

use api::Json;
use api::core::v1::{Namespace, Node, Pod, Service};
use api::selector::Selector;
use base::BTreeMap;
use scheduler::cache::{Cache, NodeId};
use scheduler::plugins::resources_fit::NodeResourcesFit;
use scheduler::plugins::{Incoming, Plugin, Prepared, State, Verdict};
use scheduler::profile::{Profile, configured};

use crate::case::{items, object, objects, strings, text};

/// The cluster of a case, its plugin and its Pod.
struct Fixture {
    cache: Cache,
    plugin: Arc<dyn Plugin>,
    pod: Incoming,
}

fn scene(case: &Json) -> Fixture {
    let mut cache = Cache::default();
    for namespace in objects::<Namespace>(case, "namespaces") {
        cache.set_namespace(&namespace);
    }
    let (services, others): (Vec<&Json>, Vec<&Json>) = items(case, "objects")
        .iter()
        .partition(|manifest| manifest.at(&["spec", "selector"]).is_some());
    for namespace in others.into_iter().map(object::<Namespace>) {
        cache.set_namespace(&namespace);
    }
    for node in objects::<Node>(case, "nodes") {
        cache.set_node(node);
    }
    for pod in objects::<Pod>(case, "existingPods") {
        let pod = with_namespace(pod);
        cache.place(&pod, &pod.spec.node_name);
    }
    cache.refresh();
    let mut pod = with_namespace(object(case.get("pod").expect("a pod")));
    if disables_comparison_operators(case) {
        // Without the gate, the API server rejects these operators, so the scheduler has no switch.
        let spec = Arc::make_mut(&mut pod).spec.edit();
        spec.tolerations.retain(|toleration| !matches!(toleration.operator.as_str(), "Gt" | "Lt"));
    }
    let spread = services.into_iter().map(object::<Service>).find(|service| {
        let mut pairs = service.spec.selector.iter();
        pairs.all(|(key, value)| pod.metadata.labels.text(key) == Some(value))
    });
    let spread =
        spread.map(|service| Arc::new(Selector::from_labels(service.spec.selector.iter())));
    let pod = Incoming::new(&mut cache, &pod, spread.filter(|_| spreads_by_default(&pod)));
    Fixture { cache, plugin: plugin(case), pod }
}

/// Whether a case turns off the `Gt` and `Lt` tolerations. The recording lists the enabled gates only
/// for the tests that vary them, and omits an empty list.
fn disables_comparison_operators(case: &Json) -> bool {
    let varies_gates =
        case.get("featureGates").is_some() || text(case, "source").ends_with("WithFeatureGate");
    varies_gates
        && !strings(case, "featureGates").any(|gate| gate == "TaintTolerationComparisonOperators")
}

/// Whether the default topology spread constraints apply to the Pod.
fn spreads_by_default(pod: &Pod) -> bool {
    pod.spec.topology_spread_constraints.is_empty()
}

/// The recording moved Pods from the empty namespace to `default`, so do the same in their affinity
/// terms.
fn with_namespace(mut pod: Arc<Pod>) -> Arc<Pod> {
    let namespace = pod.metadata.namespace.clone();
    let spec = Arc::make_mut(&mut pod).spec.edit();
    let Some(affinity) = &mut spec.affinity else { return pod };
    let near = affinity
        .pod_affinity
        .iter_mut()
        .flat_map(|near| near.required_during_scheduling_ignored_during_execution.iter_mut());
    let away = affinity
        .pod_anti_affinity
        .iter_mut()
        .flat_map(|away| away.required_during_scheduling_ignored_during_execution.iter_mut());
    for term in near.chain(away) {
        for name in term.namespaces.iter_mut().filter(|name| name.is_empty()) {
            *name = namespace.clone();
        }
    }
    pod
}

/// Creates the case's plugin, converting its arguments to the configuration format.
fn plugin(case: &Json) -> Arc<dyn Plugin> {
    let name = text(case, "plugin");
    let mut args = Json::object();
    if let Some(plugin_args) = case.get("pluginArgs") {
        for (key, value) in plugin_args.fields() {
            args.set(key.clone(), value.clone());
        }
        let mut resources = Vec::new();
        for resource in plugin_args.get("resources").map(Json::items).unwrap_or_default() {
            let mut row = Json::object();
            row.set("name", Json::str(text(resource, "Name")));
            row.set("weight", resource.get("Weight").and_then(Json::as_i64).unwrap_or(1));
            resources.push(row);
        }
        let mut strategy = Json::object();
        strategy.set("type", Json::str(text(plugin_args, "strategy")));
        strategy.set("resources", Json::Array(resources.clone()));
        args.set("resources", Json::Array(resources));
        args.set("scoringStrategy", strategy);
    }
    if name == "NodeResourcesFit"
        && case.get("pluginArgs").is_some_and(|plugin_args| {
            plugin_args.get("strategy").is_some() && plugin_args.get("resources").is_none()
        })
    {
        // A configuration would fill in the default resources.
        return Arc::new(NodeResourcesFit { resources: Vec::new(), ..NodeResourcesFit::default() });
    }
    if let Some(plugin) = configured(name, &args).expect("valid arguments") {
        return plugin;
    }
    let standard = Profile::standard("default-scheduler".into());
    let slot = standard.slots.iter().find(|slot| slot.plugin.name() == name);
    slot.expect("a default plugin").plugin.clone()
}

pub fn filter(case: &Json) -> Result<(), String> {
    let Fixture { mut cache, plugin, pod } = scene(case);
    cache.refresh();
    let mut state = State::default();
    let prepared = plugin.pre_filter(&pod, &cache, &mut state);
    let skips = matches!(prepared, Prepared::Skip);
    if text(case, "prefilter") == "Skip" && !skips {
        return Err("it should have nothing to say".into());
    }
    for (name, expect) in case.get("expect").expect("verdicts").fields() {
        let id = cache.by_name[name.as_str()];
        let verdict = match &prepared {
            Prepared::Skip => Verdict::Pass,
            Prepared::Run | Prepared::Only(_) => plugin.filter(&pod, &cache, id, &state),
            // Upstream's test of this plugin records the filter's verdict even after a rejection.
            Prepared::Reject(_) if plugin.name() == "NodeAffinity" => {
                plugin.filter(&pod, &cache, id, &state)
            }
            Prepared::Reject(verdict) => verdict.clone(),
        };
        let code = match &verdict {
            Verdict::Pass => "Success",
            Verdict::Unschedulable(_) => "Unschedulable",
            Verdict::Unresolvable(_) => "UnschedulableAndUnresolvable",
        };
        let reasons: Vec<&str> = verdict.reasons().iter().map(|r| r.as_str()).collect();
        let wanted: Vec<&str> = expect
            .get("reasons")
            .map(Json::items)
            .unwrap_or_default()
            .iter()
            .filter_map(Json::as_str)
            .collect();
        if code != text(expect, "code") || reasons != wanted {
            let want = text(expect, "code");
            return Err(format!("{name}: want {want} {wanted:?}, got {code} {reasons:?}"));
        }
    }
    Ok(())
}

pub fn score(case: &Json) -> Result<(), String> {
    let Fixture { cache, plugin, pod } = scene(case);
    let mut state = State::default();
    let names = objects::<Node>(case, "nodes");
    let scored = case.at(&["pluginArgs", "scoredNodes"]).and_then(Json::as_i64);
    let nodes: Vec<NodeId> = names
        .iter()
        .take(scored.map_or(usize::MAX, |n| n as usize))
        .map(|node| cache.by_name[&node.metadata.name])
        .collect();
    plugin.pre_filter(&pod, &cache, &mut state);
    let mut scores = vec![0; nodes.len()];
    if plugin.pre_score(&pod, &cache, &nodes, &mut state) {
        scores = nodes.iter().map(|id| plugin.score(&pod, &cache, *id, &state)).collect();
        plugin.normalize(&nodes, &mut scores, &state);
    }
    let name = |id: &NodeId| cache.nodes[*id as usize].name.to_string();
    let got: BTreeMap<String, i64> = nodes.iter().map(name).zip(scores).collect();
    let scores = case.get("scores").expect("scores").fields();
    let want: BTreeMap<String, i64> = scores
        .iter()
        .map(|(name, score)| (name.to_string(), score.as_i64().unwrap_or(-1)))
        .collect();
    if got == want { Ok(()) } else { Err(format!("want {want:?}, got {got:?}")) }
}
