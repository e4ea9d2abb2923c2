//! Tests of kustomizations.

use api::Json;
use manifest::jsonpath::Template;

use super::standalone::kustomize;

const WEB: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {tier: front}}
spec:
  replicas: 1
  template:
    spec:
      containers:
      - {name: proxy, image: 'registry:5000/envoy:1'}
      - {name: web, image: 'nginx:1.27', args: ['--host=$(HOST)'], envFrom: [{configMapRef: {name: settings}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}
";

/// Builds a kustomization whose first resource is [`WEB`], and evaluates a JSONPath template on the
/// list of its objects. A failure must start with `expected`.
#[track_caller]
fn check(fields: &str, files: &[(&str, &str)], template: &str, expected: &str) {
    let kustomization = match fields.strip_prefix("- ") {
        Some(_) => format!("resources:\n- web.yaml\n{fields}"),
        None => format!("resources: [web.yaml]\n{fields}"),
    };
    let all = [("web.yaml", WEB), ("kustomization.yaml", &kustomization)];
    let all = all.iter().chain(files).map(|(path, text)| ((*path).into(), (*text).into()));

    match kustomize(&all.collect(), ".") {
        Ok(yaml) => {
            let objects: Json = super::folder::parse(&yaml, "").unwrap().into_iter().collect();
            let list = crate::json_ext::object([("items", objects)]);
            let mut template = Template::parse(template).unwrap();
            template.allow_missing = true;
            assert_eq!(template.print(&list).unwrap(), expected);
        }
        Err(message) => assert!(template.is_empty() && message.starts_with(expected), "{message}"),
    }
}

#[track_caller]
fn check_error(fields: &str, expected: &str) {
    check(fields, &[("part/kustomization.yaml", "namePrefix: a-")], "", expected);
}

#[test]
fn a_component_changes_the_objects_of_its_parent() {
    let component = "
kind: Component
configMapGenerator: [{name: settings, behavior: merge, literals: [b=2]}]
replicas: [{name: web, count: 3}]";
    check(
        "components: [ha]\nnamePrefix: p-\nconfigMapGenerator: [{name: settings, literals: [a=1]}]",
        &[("ha/kustomization.yaml", component)],
        "{..replicas} {..data} {..configMapRef.name}",
        r#"3 {"a":"1","b":"2"} p-settings-7gdc49gk6d"#,
    );
}

#[test]
fn a_component_must_have_its_kind() {
    check_error("components: [part]", "accumulating components: expected kind 'Component'");
}

#[test]
fn replacements_keep_the_type_of_their_target() {
    let fields = "
replacements:
- source: {kind: Service, fieldPath: spec.ports.0.port}
  targets:
  - select: {kind: Deployment}
    fieldPaths: [spec.replicas, metadata.labels.tier]
  - select: {name: web}
    reject: [{kind: Service}]
    fieldPaths: ['spec.template.spec.containers.[name=web].image']
    options: {delimiter: ':', index: 1}";
    check(
        fields,
        &[],
        "{..replicas} {..labels} {..containers[1].image}",
        r#"80 {"tier":"80"} nginx:80"#,
    );
}

#[test]
fn replacements_from_a_file_create_fields_with_final_names() {
    let replacement = "
source: {kind: Service, name: web}
targets:
- select: {labelSelector: tier in (front)}
  fieldPaths: ['spec.template.spec.containers.*.env.[name=HOST].value', 'metadata.annotations.[a.io/b]']
  options: {create: true}";
    check(
        "nameSuffix: -2\nreplacements: [{path: host.yaml}]",
        &[("host.yaml", replacement)],
        "{..env[0].value} {..annotations}",
        r#"web-2 web-2 {"a.io/b":"web-2"}"#,
    );
}

#[test]
fn replacements_report_what_they_cannot_find() {
    let fields = |source: &str, path: &str| {
        format!(
            "replacements: [{{source: {source}, targets: [{{select: {{}}, fieldPaths: [{path}]}}]}}]"
        )
    };
    check_error(&fields("{kind: Job}", "a"), "nothing selected by Job.[noVer].[noGrp]/[noName]");
    check_error(&fields("{name: web}", "a"), "multiple matches for selector");
    check_error(&fields("{kind: Service}", "spec.a"), "unable to find field \"spec.a\"");
}

#[test]
fn replacements_cannot_grow_without_bound() {
    let doubling = "- {source: {kind: Service, fieldPath: spec}, targets: [{select: {kind: Service}, \
                    fieldPaths: [spec.a, spec.b], options: {create: true}}]}\n";
    check_error(
        &format!("replacements:\n{}", doubling.repeat(40)),
        "the kustomization copies more",
    );
}

#[test]
fn vars_see_the_final_name() {
    let fields =
        "namePrefix: p-\nvars: [{name: HOST, objref: {apiVersion: v1, kind: Service, name: web}}]";
    check(fields, &[], "{..args[0]}", "--host=p-web");
}

#[test]
fn a_patch_selects_by_pattern_and_moves_its_items_first() {
    let fields = "
patches:
- target: {name: 'w.*', labelSelector: tier}
  patch: '{kind: Any, metadata: {name: any}, spec: {template: {spec: {containers: [{name: web, tty: true}]}}}}'";
    check(
        fields,
        &[],
        "{..containers[*].name} {..tty} {..metadata.name}",
        "web proxy true web web",
    );
}

#[test]
fn a_json_patch_replaces_a_missing_field() {
    let fields = "patches: [{target: {kind: Service}, patch: '[{op: replace, path: /spec/type, value: NodePort}]'}]";
    check(fields, &[], "{..type}", "NodePort");
}

#[test]
fn a_patch_deletes_an_object() {
    let fields = "patches: [{patch: '{apiVersion: v1, kind: Service, metadata: {name: web}, $patch: delete}'}]";
    check(fields, &[], "{.items[*].kind}", "Deployment");
}

#[test]
fn images_match_patterns_and_registries_with_ports() {
    let fields =
        "images: [{name: 'registry:5000/envoy', newTag: '2'}, {name: 'ng.*', newName: caddy}]";
    check(fields, &[], "{..image}", "registry:5000/envoy:2 caddy:1.27");
}

#[test]
fn configurations_extend_references_to_custom_resources() {
    let route = "{apiVersion: a.io/v1, kind: Route, metadata: {name: r}, spec: {to: web}}";
    let references = "nameReference: [{kind: Service, fieldSpecs: [{kind: Route, path: spec/to}]}]";
    check(
        "- route.yaml\nnamePrefix: p-\nconfigurations: [references.yaml]",
        &[("route.yaml", route), ("references.yaml", references)],
        "{..to}",
        "p-web",
    );
}

#[test]
fn a_namespace_moves_only_the_subjects_that_it_contains() {
    let rbac = "
{apiVersion: v1, kind: ServiceAccount, metadata: {name: bot}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: bots}
subjects: [{kind: ServiceAccount, name: bot}, {kind: ServiceAccount, name: bot, namespace: other}]";
    check(
        "- rbac.yaml\nnamespace: shop",
        &[("rbac.yaml", rbac)],
        "{..subjects[*].namespace}",
        "shop other",
    );
}

#[test]
fn built_in_transformers_change_only_their_fields() {
    let transformer = "
apiVersion: builtin
kind: LabelTransformer
metadata: {name: team}
labels: {team: a}
fieldSpecs: [{kind: Service, path: metadata/labels, create: true}]";
    check("transformers: [team.yaml]", &[("team.yaml", transformer)], "{..team}", "a");
}

#[test]
fn local_configuration_is_dropped_and_fifo_keeps_the_order() {
    let fields = "
sortOptions: {order: fifo}
configMapGenerator: [{name: values, options: {annotations: {config.kubernetes.io/local-config: 'true'}}}]";
    check(fields, &[], "{.items[*].kind}", "Deployment Service");
}

#[test]
fn tells_unsupported_features_from_mistakes() {
    check_error(
        "helmCharts: [{name: a}]",
        "the kustomization field \"helmCharts\" is not supported",
    );
    check_error("- github.com/a/b//c", "the remote kustomization 'github.com/a/b//c' is not");
    check_error("resource: []", "invalid Kustomization: json: unknown field \"resource\"");
    check_error(
        "- web.yaml",
        "accumulating resources: may not add resource with an already registered",
    );
}
