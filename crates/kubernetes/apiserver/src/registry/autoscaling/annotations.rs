//! Round-trips `autoscaling/v2` fields through annotations on a `v1` HorizontalPodAutoscaler, so
//! that `v1` clients lose nothing.
//!
//! Follows the `autoscaling/v1` conversion. Metrics use the original alpha format, and behavior
//! uses Go field names.

use std::sync::Arc;

use api::autoscaling::v2;
use api::codec::Decode;
use api::{Json, Value};
use base::{List, Str, lit};

const METRICS: Str = lit!("autoscaling.alpha.kubernetes.io/metrics");
const CURRENT: Str = lit!("autoscaling.alpha.kubernetes.io/current-metrics");
const BEHAVIOR: Str = lit!("autoscaling.alpha.kubernetes.io/behavior");
const CONDITIONS: Str = lit!("autoscaling.alpha.kubernetes.io/conditions");

/// Maps a metric source's alpha fields to their `v2` paths. `~` stands for `target` in a spec and
/// `current` in a status.
type Source = (&'static str, &'static [(&'static str, &'static [&'static str])]);

const SOURCES: &[Source] = &[
    (
        "object",
        &[
            ("target", &["describedObject"]),
            ("metricName", &["metric", "name"]),
            ("~Value", &["~", "value"]),
            ("selector", &["metric", "selector"]),
            ("averageValue", &["~", "averageValue"]),
        ],
    ),
    (
        "pods",
        &[
            ("metricName", &["metric", "name"]),
            ("~AverageValue", &["~", "averageValue"]),
            ("selector", &["metric", "selector"]),
        ],
    ),
    (
        "resource",
        &[
            ("name", &["name"]),
            ("~AverageUtilization", &["~", "averageUtilization"]),
            ("~AverageValue", &["~", "averageValue"]),
        ],
    ),
    (
        "containerResource",
        &[
            ("name", &["name"]),
            ("~AverageUtilization", &["~", "averageUtilization"]),
            ("~AverageValue", &["~", "averageValue"]),
            ("container", &["container"]),
        ],
    ),
    (
        "external",
        &[
            ("metricName", &["metric", "name"]),
            ("metricSelector", &["metric", "selector"]),
            ("~Value", &["~", "value"]),
            ("~AverageValue", &["~", "averageValue"]),
        ],
    ),
];

/// The Go names of behavior fields that are not simply the capitalized `v2` names.
const RULES: [(&str, &str); 4] = [
    ("StabilizationWindowSeconds", "stabilizationWindowSeconds"),
    ("SelectPolicy", "selectPolicy"),
    ("Policies", "policies"),
    ("Tolerance", "tolerance"),
];
const POLICY: [(&str, &str); 3] =
    [("Type", "type"), ("Value", "value"), ("PeriodSeconds", "periodSeconds")];

/// Adds annotations for the fields that `v1` lacks. `is_plain` identifies metrics that `v1` can
/// represent.
pub(super) fn add(
    hpa: &v2::HorizontalPodAutoscaler,
    meta: &mut api::meta::v1::ObjectMeta,
    is_plain: impl Fn(&v2::MetricSpec) -> bool,
) {
    let (spec, status) = (&hpa.spec, &hpa.status);
    let mut note = |key: &Str, json: Json| {
        meta.annotations.insert(key.clone(), Str::from(json.to_string()));
    };
    let others = spec.metrics.iter().filter(|metric| !is_plain(metric));
    let others: Vec<Json> = others.map(|m| to_alpha(&m.to_json(), "target")).collect();
    if !others.is_empty() {
        note(&METRICS, Json::Array(others));
    }
    if !status.current_metrics.is_empty() {
        let all = status.current_metrics.iter().map(|m| to_alpha(&m.to_json(), "current"));
        note(&CURRENT, Json::Array(all.collect()));
    }
    if let Some(behavior) = &spec.behavior {
        note(&BEHAVIOR, to_go(&behavior.to_json()));
    }
    if !status.conditions.is_empty() {
        note(&CONDITIONS, status.conditions.to_json());
    }
}

/// Moves the annotations back into `v2` fields. Malformed annotations are dropped, as upstream.
pub(super) fn take(hpa: &mut v2::HorizontalPodAutoscaler) {
    let meta = Arc::make_mut(&mut hpa.metadata);
    let mut noted = |key: &Str| {
        let text = meta.annotations.remove(key)?;
        Json::parse(text.as_bytes()).ok()
    };
    let (metrics, current) = (noted(&METRICS), noted(&CURRENT));
    let (behavior, conditions) = (noted(&BEHAVIOR), noted(&CONDITIONS));
    let spec = Arc::make_mut(&mut hpa.spec);
    if let Some(mut others) = metrics.and_then(|list| read::<v2::MetricSpec>(&list, "target")) {
        others.extend(std::mem::take(&mut spec.metrics));
        spec.metrics = others;
    }
    if let Some(behavior) = behavior.and_then(|json| decoded(from_go(&json))) {
        spec.behavior = Some(Box::new(behavior));
    }
    let status = Arc::make_mut(&mut hpa.status);
    if let Some(current) = current.and_then(|list| read(&list, "current")) {
        status.current_metrics = current;
    }
    if let Some(conditions) = conditions.and_then(decoded) {
        status.conditions = conditions;
    }
}

fn decoded<T: Value + Default>(json: Json) -> Option<T> {
    let (mut value, mut cx) = (T::default(), Decode::new());
    value.take(json, &mut cx);
    cx.error.is_none().then_some(value)
}

fn read<T: Value + Default>(list: &Json, what: &str) -> Option<List<T>> {
    list.items().iter().map(|metric| decoded(from_alpha(metric, what))).collect()
}

fn is_zero(json: Option<&Json>) -> bool {
    json.and_then(Json::as_str) == Some("0")
}

fn to_alpha(metric: &Json, what: &str) -> Json {
    let mut out = Json::object();
    out.set("type", metric.get("type").cloned().unwrap_or_default());
    for (part, fields) in SOURCES {
        let Some(source) = metric.get(part).filter(|source| source.is_object()) else { continue };
        let mut alpha = Json::object();
        for (name, path) in *fields {
            let path: Vec<&str> =
                path.iter().map(|step| if *step == "~" { what } else { *step }).collect();
            match source.at(&path).filter(|value| !value.is_null()) {
                Some(value) if *name == "target" => alpha.set(*name, reference(value)),
                Some(value) => alpha.set(name.replace('~', what), value.clone()),
                // The alpha format required a value for object metrics.
                None if *part == "object" && *name == "~Value" => {
                    alpha.set(name.replace('~', what), "0");
                }
                None => {}
            }
        }
        out.set(*part, alpha);
    }
    out
}

/// Returns an object reference with its fields in Go's order.
fn reference(json: &Json) -> Json {
    let mut out = Json::object();
    for name in ["kind", "name", "apiVersion"] {
        if let Some(value) = json.get(name) {
            out.set(name, value.clone());
        }
    }
    out
}

fn from_alpha(metric: &Json, what: &str) -> Json {
    let mut out = Json::object();
    out.set("type", metric.get("type").cloned().unwrap_or_default());
    for (part, fields) in SOURCES {
        let Some(alpha) = metric.get(part).filter(|source| source.is_object()) else { continue };
        let mut source = Json::object();
        for (name, path) in *fields {
            let Some(value) = alpha.get(&name.replace('~', what)) else { continue };
            let by_average = *part == "object" && alpha.get("averageValue").is_some();
            if by_average && *name == "~Value" && is_zero(Some(value)) {
                continue;
            }
            match path {
                [key] => source.set(*key, value.clone()),
                [first, second] => {
                    let first = if *first == "~" { what } else { first };
                    source.entry(first).set(*second, value.clone());
                }
                _ => {}
            }
        }
        if what == "target" {
            let target = source.entry("target");
            let kind = match () {
                () if target.get("averageUtilization").is_some() => "Utilization",
                () if target.get("averageValue").is_some() => "AverageValue",
                () => "Value",
            };
            target.set("type", kind);
        }
        out.set(*part, source);
    }
    out
}

fn to_go(behavior: &Json) -> Json {
    let named = |json: &Json, names: &[(&str, &str)]| {
        let mut out = Json::object();
        for (go, name) in names {
            out.set(*go, json.get(name).cloned().unwrap_or_default());
        }
        out
    };
    let mut out = Json::object();
    for (go, name) in [("ScaleUp", "scaleUp"), ("ScaleDown", "scaleDown")] {
        let rules = behavior.get(name).filter(|rules| rules.is_object()).map(|rules| {
            let mut rules = named(rules, &RULES);
            let policies = rules.get("Policies").map_or(&[][..], Json::items);
            let policies = policies.iter().map(|policy| named(policy, &POLICY)).collect();
            rules.set("Policies", Json::Array(policies));
            rules
        });
        out.set(go, rules.unwrap_or_default());
    }
    out
}

/// Converts Go field names to `v2` names. Go ignores case when it decodes them.
fn from_go(json: &Json) -> Json {
    match json {
        Json::Object(fields) => {
            let small = |name: &str| {
                let mut letters = name.chars();
                let first = letters.next().map(|letter| letter.to_ascii_lowercase());
                first.into_iter().chain(letters).collect::<String>()
            };
            let mut out = Json::object();
            fields.iter().for_each(|(name, value)| out.set(small(name), from_go(value)));
            out
        }
        Json::Array(items) => Json::Array(items.iter().map(from_go).collect()),
        plain => plain.clone(),
    }
}
