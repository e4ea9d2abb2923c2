//! Tests of the rules that recent feature gates added, and of what an update may keep.

use api::wire::Subresource;
use compat::{Change, Compat};

use super::{CX, from_yaml, told};
use crate::validation::{self, Ctx};

/// Checks the errors of a new object, which an earlier release must still accept.
fn check(manifest: &str, expected: &[&str]) {
    let object = from_yaml(manifest);
    assert_eq!(told(&validation::create(&object, &CX)), expected.join("\n"));

    let earlier = Ctx { compat: Compat::CURRENT.without(Change::StrictValidation), ..CX };
    assert_eq!(told(&validation::create(&object, &earlier)), "");
}

fn check_write(subresource: Subresource, old: &str, new: &str, expected: &[&str]) {
    let errors = validation::update(&from_yaml(new), &from_yaml(old), &Ctx { subresource, ..CX });
    assert_eq!(told(&errors), expected.join("\n"));
}

fn check_update(old: &str, new: &str, expected: &[&str]) {
    check_write(Subresource::None, old, new, expected);
}

fn object(kind: &str, fields: &str) -> String {
    format!("{{kind: {kind}, metadata: {{name: a}}, {fields}}}")
}

fn pod(fields: &str) -> String {
    object("Pod", &format!("spec: {{containers: [{{name: c, image: i}}], {fields}}}"))
}

fn policy(block: &str) -> String {
    object("NetworkPolicy", &format!("spec: {{ingress: [{{from: [{{ipBlock: {{{block}}}}}]}}]}}"))
}

fn service(fields: &str) -> String {
    object("Service", &format!("spec: {{type: LoadBalancer, ports: [{{port: 80}}], {fields}}}"))
}

#[test]
fn every_address_field_refuses_ambiguous_values() {
    let fields = [
        (pod("hostAliases: [{ip: VALUE}]"), "spec.hostAliases[0].ip"),
        (pod("dnsConfig: {nameservers: [VALUE]}"), "spec.dnsConfig.nameservers[0]"),
        (service("externalIPs: [VALUE]"), "spec.externalIPs[0]"),
        (service("clusterIP: VALUE"), "spec.clusterIPs[0]"),
        (object("Endpoints", "subsets: [{addresses: [{ip: VALUE}]}]"), "subsets[0].addresses[0].ip"),
        (
            object("EndpointSlice", "addressType: IPv4, endpoints: [{addresses: [VALUE]}]"),
            "endpoints[0].addresses[0]",
        ),
        (
            "{kind: IPAddress, metadata: {name: VALUE}, spec: {parentRef: {resource: services, name: a}}}".into(),
            "metadata.name",
        ),
    ];
    let values = [
        (r#""192.0.2.07""#, "must not have leading 0s"),
        (r#""::ffff:192.0.2.7""#, "must not be an IPv4-mapped IPv6 address"),
    ];

    for (manifest, field) in fields {
        check(&manifest.replace("VALUE", "192.0.2.7"), &[]);
        for (value, why) in values {
            let error = format!("{field}: Invalid value: {value}: {why}");
            check(&manifest.replace("VALUE", value), &[&error]);
        }
    }
}

#[test]
fn every_cidr_field_refuses_ambiguous_values() {
    let annotation = "service.beta.kubernetes.io/load-balancer-source-ranges";
    let annotated =
        service("").replace("name: a", &format!("name: a, annotations: {{{annotation}: VALUE}}"));
    let fields = [
        (policy("cidr: VALUE"), "spec.ingress[0].from[0].ipBlock.cidr"),
        (policy("cidr: 0.0.0.0/0, except: [VALUE]"), "spec.ingress[0].from[0].ipBlock.except[0]"),
        (service("loadBalancerSourceRanges: [VALUE]"), "spec.LoadBalancerSourceRanges[0]"),
        (annotated, &format!("metadata.annotations[{annotation}]")),
        (object("Node", "spec: {podCIDRs: [VALUE]}"), "spec.podCIDRs[0]"),
        (object("ServiceCIDR", "spec: {cidrs: [VALUE]}"), "spec.cidrs[0]"),
    ];
    let values = [
        (r#""192.0.2.5/24""#, "must not have bits set beyond the prefix length"),
        (r#""192.0.02.0/24""#, "must not have leading 0s in IP or prefix length"),
        (r#""192.0.2.0/024""#, "must not have leading 0s in IP or prefix length"),
        (r#""::ffff:192.0.2.0/120""#, "must not have an IPv4-mapped IPv6 address"),
    ];

    for (manifest, field) in fields {
        check(&manifest.replace("VALUE", "192.0.2.0/24"), &[]);
        for (value, why) in values {
            let error = format!("{field}: Invalid value: {value}: {why}");
            check(&manifest.replace("VALUE", value), &[&error]);
        }
    }
}

#[test]
fn only_newer_fields_require_the_canonical_spelling() {
    check(&policy("cidr: '2001:DB8::/32'"), &[]);
    check(
        &object("ServiceCIDR", "spec: {cidrs: ['2001:DB8::/32']}"),
        &[
            r#"spec.cidrs[0]: Invalid value: "2001:DB8::/32": must be in canonical form ("2001:db8::/32")"#,
        ],
    );
}

#[test]
fn an_update_may_keep_an_ambiguous_value_but_not_add_one() {
    let stored = policy("cidr: 192.0.2.5/24");
    check_update(&stored, &policy("cidr: 192.0.2.5/24, except: [192.0.2.8/29]"), &[]);
    check_update(
        &stored,
        &policy("cidr: 192.0.2.6/24"),
        &["spec.ingress[0].from[0].ipBlock.cidr: Invalid value: \"192.0.2.6/24\": must not have \
           bits set beyond the prefix length"],
    );

    let ranges = "loadBalancerSourceRanges: [192.0.2.5/24]";
    check_update(
        &service(&format!("{ranges}, externalIPs: [192.0.2.07]")),
        &service(&format!("{ranges}, externalIPs: [192.0.2.07, 192.0.2.08]")),
        &[r#"spec.externalIPs[1]: Invalid value: "192.0.2.08": must not have leading 0s"#],
    );

    let slice = |fields: &str| {
        object(
            "EndpointSlice",
            &format!("addressType: IPv4, endpoints: [{{addresses: [192.0.2.07]}}], {fields}"),
        )
    };
    check_update(&slice(""), &slice("ports: [{port: 80}]"), &[]);
}

#[test]
fn a_status_may_keep_an_ambiguous_address_but_not_add_one() {
    let ingress = |addresses: &str| {
        object("Ingress", &format!("status: {{loadBalancer: {{ingress: [{addresses}]}}}}"))
    };
    check_write(
        Subresource::Status,
        &ingress("{ip: 192.0.2.07}"),
        &ingress("{ip: 192.0.2.07}, {hostname: a.example}, {ip: 192.0.2.08}"),
        &[
            r#"status.loadBalancer.ingress[2].ip: Invalid value: "192.0.2.08": must not have leading 0s"#,
        ],
    );
    check_write(
        Subresource::Status,
        &object("Pod", ""),
        &object("Pod", "status: {podIPs: [{ip: 10.0.0.01}]}"),
        &[r#"status.podIPs[0]: Invalid value: "10.0.0.01": must not have leading 0s"#],
    );
}

#[test]
fn a_bound_pod_gets_no_nominated_node() {
    let write = |spec: &str, expected: &[&str]| {
        let nominated = object("Pod", &format!("{spec}, status: {{nominatedNodeName: b}}"));
        check_write(Subresource::Status, &object("Pod", spec), &nominated, expected);
    };
    write("spec: {}", &[]);
    write(
        "spec: {nodeName: a}",
        &[
            "status.nominatedNodeName: Forbidden: may not be set on pods that are already bound to a node",
        ],
    );
}

#[test]
fn terminating_replicas_are_not_negative() {
    for kind in ["Deployment", "ReplicaSet"] {
        check_write(
            Subresource::Status,
            &object(kind, ""),
            &object(kind, "status: {terminatingReplicas: -1}"),
            &["status.terminatingReplicas: Invalid value: -1: must be greater than or equal to 0"],
        );
    }
}

#[test]
fn declared_features_are_sorted_and_unique() {
    check(&object("Node", "status: {declaredFeatures: [A, B/c]}"), &[]);
    check(
        &object("Node", "status: {declaredFeatures: [B, B, A]}"),
        &[
            r#"status.declaredFeatures[1]: Duplicate value: "B""#,
            r#"status.declaredFeatures[2]: Invalid value: "A": list must be sorted alphabetically"#,
        ],
    );
}

#[test]
fn only_a_sidecar_is_restarted_for_a_resize() {
    let init = |fields: &str| {
        pod(&format!(
            "initContainers: [{{name: d, resizePolicy: [{{resourceName: cpu, restartPolicy: RestartContainer}}], {fields}}}]"
        ))
    };
    check(&init("image: i, restartPolicy: Always"), &[]);
    check(
        &init("image: i"),
        &["spec.initContainers[0].resizePolicy[0].restartPolicy: Invalid value: \
           \"RestartContainer\": must not be set to 'RestartContainer' for non-sidecar initContainers"],
    );

    check_update(&init("image: 'i:1'"), &init("image: 'i:2'"), &[]);
    check_write(
        Subresource::Resize,
        &init("image: i, resources: {requests: {cpu: 100m}}"),
        &init("image: i, resources: {requests: {cpu: 200m}}"),
        &[
            "spec.initContainers[0]: Forbidden: non-sidecar init containers with a resize policy of \
           RestartContainer cannot be resized",
        ],
    );
}

#[test]
fn a_pod_resizes_only_cpu_and_memory() {
    let sized = |limits: &str| pod(&format!("resources: {{limits: {{memory: 1Gi, {limits}}}}}"));
    let stored = sized("cpu: '1', hugepages-2Mi: 2Mi");
    check_write(Subresource::Resize, &stored, &sized("cpu: '2', hugepages-2Mi: 2Mi"), &[]);
    check_write(
        Subresource::Resize,
        &stored,
        &sized("cpu: '1', hugepages-2Mi: 4Mi"),
        &["spec: Forbidden: only cpu and memory resources are mutable at pod-level"],
    );
}

#[test]
fn an_ephemeral_container_has_no_restart_policy() {
    check_write(
        Subresource::EphemeralContainers,
        &pod(""),
        &pod("ephemeralContainers: [{name: d, image: i, restartPolicy: Always}]"),
        &[
            "spec.ephemeralContainers[0].restartPolicy: Forbidden: cannot be set for an Ephemeral Container",
        ],
    );
}

#[test]
fn only_a_pod_needs_the_reference_of_an_image_volume() {
    let volumes = "volumes: [{name: v, image: {}}]";
    let template =
        format!("template: {{spec: {{containers: [{{name: c, image: i}}], {volumes}}}}}");
    check(&object("PodTemplate", &template), &[]);

    let errors = validation::create(&from_yaml(&pod(volumes)), &CX);
    assert_eq!(told(&errors), "spec.volumes[0].image.reference: Required value");
}

#[test]
fn a_suspended_job_may_change_its_node_affinity_but_not_its_pod_affinity() {
    let job = |affinity: &str| {
        from_yaml(&object(
            "Job",
            &format!(
                "spec: {{suspend: true, manualSelector: true, selector: {{matchLabels: {{a: b}}}},
                 template: {{metadata: {{labels: {{a: b}}}},
                   spec: {{restartPolicy: Never, containers: [{{name: c, image: i}}], affinity: {{{affinity}}}}}}}}}"
            ),
        ))
    };
    let refused_fields = |affinity: &str| -> Vec<String> {
        let errors = validation::update(&job(affinity), &job(""), &CX);
        errors.iter().map(|error| error.field.to_string()).collect()
    };
    let required = "requiredDuringSchedulingIgnoredDuringExecution";

    let nodes = "nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]";
    assert_eq!(refused_fields(&format!("nodeAffinity: {{{required}: {{{nodes}}}}}")), [""; 0]);
    assert_eq!(
        refused_fields(&format!("podAffinity: {{{required}: [{{topologyKey: a}}]}}")),
        ["spec.template.spec"]
    );
}

#[test]
fn a_tolerance_is_not_negative() {
    check(
        &object(
            "HorizontalPodAutoscaler",
            "apiVersion: autoscaling/v2, spec: {maxReplicas: 3, behavior: {scaleUp: {tolerance: -100m}},
             scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}",
        ),
        &[r#"spec.behavior.scaleUp.tolerance: Invalid value: "-100m": must be greater than or equal to 0"#],
    );
}

#[test]
fn recent_fields_of_a_csi_driver() {
    check(
        &object(
            "CSIDriver",
            "spec: {nodeAllocatableUpdatePeriodSeconds: 9, serviceAccountTokenInSecrets: true}",
        ),
        &[
            "spec.nodeAllocatableUpdatePeriodSeconds: Invalid value: 9: must be greater than or \
             equal to 10 seconds",
            "spec.serviceAccountTokenInSecrets: Invalid value: true: serviceAccountTokenInSecrets \
             is set but no tokenRequests are specified",
        ],
    );
}

fn device(fields: &str) -> String {
    let pool = "driver: d.example, pool: {name: p, resourceSliceCount: 1}, allNodes: true";
    object("ResourceSlice", &format!("spec: {{{pool}, devices: [{{name: d, {fields}}}]}}"))
}

#[test]
fn binding_conditions_come_with_other_failure_conditions() {
    check(&device("bindingConditions: [Ready], bindingFailureConditions: [Failed]"), &[]);
    check(
        &device("bindingConditions: [Ready]"),
        &[
            "spec.devices[0].bindingFailureConditions: Invalid value: null: bindingFailureConditions \
           are required to use bindingConditions",
        ],
    );
    check(
        &device("bindingConditions: [Ready], bindingFailureConditions: [Ready]"),
        &["spec.devices[0].bindingFailureConditions[0]: Invalid value: \"Ready\": \
           bindingFailureConditions must not overlap with bindingConditions"],
    );
}

#[test]
fn a_request_policy_fits_its_capacity() {
    let check_policy = |policy: &str, expected: &[&str]| {
        let capacity = format!("capacity: {{memory: {{value: 8Gi, requestPolicy: {{{policy}}}}}}}");
        let at = "spec.devices[0].capacity[memory].requestPolicy";
        let errors: Vec<String> = expected.iter().map(|error| format!("{at}.{error}")).collect();
        let errors: Vec<&str> = errors.iter().map(String::as_str).collect();
        check(&device(&format!("allowMultipleAllocations: true, {capacity}")), &errors);
    };

    check_policy("default: 2Gi, validRange: {min: 1Gi, max: 4Gi, step: 1Gi}", &[]);
    check_policy(
        "validValues: [1Gi]",
        &["default: Required value: required when validValues is defined"],
    );
    check_policy(
        "default: 1Gi, validValues: [1Gi, 9Gi]",
        &[r#"validValues[1]: Invalid value: "9Gi": option is larger than capacity value: 8Gi"#],
    );
    check_policy(
        "default: 2Gi, validRange: {min: 1Gi, step: 2Gi}",
        &[
            r#"validRange.step: Invalid value: "2Gi": value is not a multiple of a given step (2Gi) from (1Gi)"#,
        ],
    );
}

/// Returns a CertificateSigningRequest with conditions such as `Approved=True Ready=False`.
fn signing_request(conditions: &str) -> String {
    let pairs = conditions.split(' ').filter_map(|condition| condition.split_once('='));
    let items: Vec<String> =
        pairs.map(|(type_, status)| format!("{{type: '{type_}', status: '{status}'}}")).collect();
    object("CertificateSigningRequest", &format!("status: {{conditions: [{}]}}", items.join(", ")))
}

fn check_conditions(subresource: Subresource, old: &str, new: &str, expected: &str) {
    let (old, new) = (signing_request(old), signing_request(new));
    check_write(subresource, &old, &new, &[expected]);

    let compat = Compat::CURRENT.without(Change::StrictValidation);
    let earlier = Ctx { subresource, compat, ..CX };
    assert_eq!(told(&validation::update(&from_yaml(&new), &from_yaml(&old), &earlier)), "");
}

#[test]
fn a_signing_request_has_one_decision() {
    let check = |old, new, expected| check_conditions(Subresource::Approval, old, new, expected);
    check("", "Approved=True Ready=Unknown", "");
    check(
        "Approved=True",
        "Approved=True Denied=True",
        r#"status.conditions: Invalid value: "Denied": Approved and Denied conditions are mutually exclusive"#,
    );
    check(
        "Denied=True",
        "Approved=True",
        r#"status.conditions: Forbidden: updates may not remove a condition of type "Denied""#,
    );
    check("Approved=True Denied=True", "Approved=True Denied=True Ready=True", "");
}

#[test]
fn a_signing_request_has_well_formed_conditions() {
    let check = |new, expected| check_conditions(Subresource::Approval, "", new, expected);
    check("=True", "status.conditions[0].type: Required value");
    check("Ready=", "status.conditions[0].status: Required value");
    check("Ready=True Ready=False", r#"status.conditions[1].type: Duplicate value: "Ready""#);
    check(
        "Approved=False",
        r#"status.conditions[0].status: Unsupported value: "False": supported values: "True""#,
    );
}

#[test]
fn only_the_approval_subresource_decides_a_signing_request() {
    check_conditions(Subresource::Status, "Approved=True", "Approved=True Failed=True", "");
    check_conditions(
        Subresource::Status,
        "",
        "Approved=True",
        r#"status.conditions: Forbidden: updates may not add a condition of type "Approved""#,
    );
}
