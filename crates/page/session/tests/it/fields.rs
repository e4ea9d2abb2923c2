//! Checks that the fields which the shapes of a diagram claim to show are real.

use std::collections::{BTreeMap, BTreeSet};

use api::schema::Ty;
use protocol::{Field, View};
use serde_json::Value;

use crate::page::Page;
use crate::panes::PANES;

/// Follows a path through an object and its schema. Returns whether the field is set, or `None` if the
/// schema has no such field, or a list has no such item.
fn is_set(mut ty: Ty, mut value: &Value, path: &str) -> Option<bool> {
    for step in Field::steps(path) {
        (ty, value) = match (ty, value) {
            (Ty::Struct(schema), _) => (schema.field(step)?.ty, &value[step]),
            (Ty::List(item), Value::Array(items)) => {
                match step.replace('*', "0").parse::<usize>() {
                    Ok(index) => (*item, items.get(index)?),
                    Err(_) => (*item, items.iter().find(|item| item["name"] == step)?),
                }
            }
            (Ty::Map(item), _) => (*item, &value[step]),
            _ => return None,
        };
    }
    Some(!value.is_null())
}

/// Checks every field of a diagram's example in every pane. `wanted` must be among those that are set.
fn check(name: &str, wanted: &[&str]) {
    let mut page = Page::example(name);
    let view = View::named(name).unwrap();

    let mut paths = BTreeMap::<String, BTreeSet<String>>::new();
    for pane in PANES {
        for shown in pane.draw(view, &page.boards[&view]).0.fields() {
            assert!(shown.area.w > 0.0 && shown.area.h > 0.0, "{shown:?} in {}", pane.name);
            let object = protocol::object_of(&shown.field.object);
            paths.entry(object.into()).or_default().insert(shown.field.path.clone());
        }
    }

    let mut set = Vec::new();
    for (key, paths) in paths {
        let (kind, rest) = key.split_once('/').unwrap();
        let (namespace, name) = rest.split_once('/').unwrap_or(("default", rest));
        let versions = api::KINDS.iter().filter(|info| info.singular == kind);
        let info = versions.max_by_key(|info| info.version).expect(&key);
        // A diagram also draws what is missing.
        let (_, json) = page.run(&format!("kubectl get {kind} {name} -n {namespace} -o json"));
        let object = serde_json::from_str(&json).unwrap_or_default();

        for path in paths {
            let found = is_set(Ty::Struct(info.schema), &object, &path);
            if found.unwrap_or_else(|| panic!("{key} has no field {path}")) {
                set.push(path);
            }
        }
    }
    for path in wanted {
        assert!(set.iter().any(|it| Field::path_contains(path, it)), "{path} isn't among {set:?}");
    }
}

#[test]
fn workloads() {
    check("pod", &["spec.containers[*]", "spec.volumes[*]"]);
    check("deployment", &["spec.replicas", "spec.template.spec.containers[0].image"]);
    check("statefulset", &["spec.replicas", "spec.volumeClaimTemplates"]);
    check("daemonset", &["spec.taints"]);
    check("job", &["spec.parallelism", "spec.completions", "spec.backoffLimit"]);
    check("cronjob", &["spec.schedule", "spec.jobTemplate"]);
    check("autoscaler", &["spec.maxReplicas", "spec.metrics", "spec.scaleTargetRef"]);
}

#[test]
fn networking() {
    check("service", &["spec.selector", "spec.ports[0].targetPort"]);
    check("labels", &["spec.selector", "metadata.labels[*]"]);
    check("ingress", &["spec.rules[*]"]);
    check("reach", &["spec"]);
}

#[test]
fn configuration_storage_and_access() {
    check("configmap", &["data[*]", "spec.containers[*].volumeMounts[*]"]);
    check("secret", &["data[*]", "spec.containers[*]"]);
    check("storage", &["spec.resources.requests[storage]"]);
    check("namespace", &["spec"]);
    check("rights", &["subjects[0]", "roleRef", "rules"]);
}
