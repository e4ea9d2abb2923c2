//! Tests of the warnings for new and updated objects.

use api::wire::Subresource;

use crate::validation::tests::from_yaml;

fn check(manifest: &str, expected: &[&str]) {
    assert_eq!(super::of_write(&from_yaml(manifest), None, Subresource::None), expected);
}

fn check_update(old: &str, new: &str, expected: &[&str]) {
    let old = from_yaml(old);
    assert_eq!(super::of_write(&from_yaml(new), Some(&old), Subresource::None), expected);
}

fn pod(spec: &str) -> String {
    format!("{{kind: Pod, metadata: {{name: a}}, spec: {{{spec}}}}}")
}

fn service(spec: &str) -> String {
    format!("{{kind: Service, metadata: {{name: a}}, spec: {{{spec}}}}}")
}

#[test]
fn external_ips_are_deprecated_unless_they_are_ignored() {
    check(
        &service("externalIPs: [192.0.2.7]"),
        &["spec.externalIPs is deprecated and may no longer be implemented in some clusters"],
    );
    check(
        &service("externalIPs: [192.0.2.7], clusterIP: None"),
        &["spec.externalIPs is ignored for headless services"],
    );
    check(
        &service("externalIPs: [192.0.2.7], type: ExternalName, externalName: a.example"),
        &[r#"spec.externalIPs is ignored when spec.type is "ExternalName""#],
    );
}

#[test]
fn old_ways_to_keep_traffic_close() {
    check(
        "{kind: Service, spec: {trafficDistribution: PreferClose},
          metadata: {name: a, annotations: {service.kubernetes.io/topology-aware-hints: auto}}}",
        &[
            "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use \
             service.kubernetes.io/topology-mode instead",
            r#"spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone""#,
        ],
    );
    check(&service("trafficDistribution: PreferSameZone"), &[]);
}

#[test]
fn addresses_that_are_not_canonical() {
    check(
        &service("loadBalancerIP: 192.0.2.007, loadBalancerSourceRanges: [192.0.2.5/24]"),
        &[
            r#"spec.loadBalancerIP: non-standard IP address "192.0.2.007" is invalid: use "192.0.2.7""#,
            "spec.loadBalancerSourceRanges[0]: CIDR value \"192.0.2.5/24\" is ambiguous in this \
             context (should be \"192.0.2.0/24\" or \"192.0.2.5/32\"?)",
        ],
    );
    check(
        "{kind: NetworkPolicy, metadata: {name: a},
          spec: {egress: [{to: [{ipBlock: {cidr: '2001:DB8::/32', except: ['::ffff:10.0.0.0/104']}}]}]}}",
        &[
            "spec.egress[0].to[0].ipBlock.cidr: IPv6 CIDR value \"2001:DB8::/32\" should be in RFC \
             5952 canonical format (\"2001:db8::/32\")",
            "spec.egress[0].to[0].ipBlock.except[0]: non-standard CIDR value \
             \"::ffff:10.0.0.0/104\" is invalid: use \"10.0.0.0/8\"",
        ],
    );
    check(
        "{kind: Endpoints, metadata: {name: a}, subsets: [{addresses: [{ip: '2001:db8:0::1'}]}]}",
        &["subsets[0].addresses[0].ip: IPv6 address \"2001:db8:0::1\" should be in RFC 5952 \
           canonical format (\"2001:db8::1\")"],
    );
}

#[test]
fn a_write_to_the_status_warns_only_about_the_status() {
    let service = from_yaml(
        "{kind: Service, metadata: {name: a}, spec: {externalIPs: [192.0.2.7]},
          status: {loadBalancer: {ingress: [{ip: '2001:DB8::1'}]}}}",
    );
    assert_eq!(
        super::of_write(&service, Some(&service), Subresource::Status),
        ["status.loadBalancer.ingress[0]: IPv6 address \"2001:DB8::1\" should be in RFC 5952 \
          canonical format (\"2001:db8::1\")"]
    );
}

#[test]
fn some_warnings_are_only_for_new_objects() {
    let cases = [
        (
            "{kind: Ingress, metadata: {name: a, annotations: {kubernetes.io/ingress.class: nginx}}}",
            "annotation \"kubernetes.io/ingress.class\" is deprecated, please use \
             'spec.ingressClassName' instead",
        ),
        (
            "{kind: EndpointSlice, metadata: {name: a}, addressType: FQDN}",
            "spec.addressType: FQDN endpoints are deprecated",
        ),
        (
            "{kind: ResourceQuota, metadata: {name: a}, spec: {hard: {cpu: '2', limits.cpu: '1'}}}",
            "ResourceQuota cpu (2) should be less than limits.cpu (1)",
        ),
        (
            "{kind: ServiceAccount,
              metadata: {name: a, annotations: {kubernetes.io/enforce-mountable-secrets: 'false'}}}",
            "metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; \
             prefer separate namespaces to isolate access to mounted secrets",
        ),
        (
            "{kind: CSIDriver, metadata: {name: a}, spec: {tokenRequests: [{audience: vault}]}}",
            "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to \
             true to prevent possible logging of tokens in volume attributes",
        ),
        (
            "{kind: Pod, metadata: {name: a}, spec: {nodeSelector: {node-role.kubernetes.io/master: ''}}}",
            "spec.nodeSelector[node-role.kubernetes.io/master]: use \
             \"node-role.kubernetes.io/control-plane\" instead",
        ),
        (
            "{kind: CustomResourceDefinition, metadata: {name: a}, spec: {versions: [{schema: {openAPIV3Schema:
              {type: object, properties: {at: {type: string, format: date-time}, size: {type: integer, format: int32},
               links: {type: array, items: {type: string, format: url}}}}}}]}}",
            "unrecognized format \"url\"",
        ),
    ];
    for (manifest, warning) in cases {
        check(manifest, &[warning]);
        check_update(manifest, manifest, &[]);
    }
}

#[test]
fn a_template_is_checked_again_only_when_the_generation_changes() {
    let deployment = |generation: u32| {
        format!(
            "{{kind: Deployment, metadata: {{name: a, generation: {generation}}},
               spec: {{template: {{spec: {{imagePullSecrets: [{{}}]}}}}}}}}"
        )
    };
    let warning = r#"spec.template.spec.imagePullSecrets[0].name: invalid empty name """#;
    check_update(&deployment(1), &deployment(1), &[]);
    check_update(&deployment(1), &deployment(2), &[warning]);
}

#[test]
fn a_variable_may_extend_its_previous_value() {
    let env = |second: &str| {
        pod(&format!(
            "containers: [{{name: c, env: [{{name: A, value: x}}, {{name: A, value: '{second}'}}]}}]"
        ))
    };
    let warning = "spec.containers[0].env[1]: hides previous definition of \"A\", which may be \
                   dropped when using apply";
    check(&env("$(A):y"), &[]);
    check(&env("$(A)"), &[warning]);
    check(&env("y"), &[warning]);
}

#[test]
fn ports_are_compared_across_containers() {
    let ports = |first: &str, second: &str| {
        pod(&format!(
            "initContainers: [{{name: c, ports: [{{{first}}}]}}], containers: [{{name: d, ports: [{{{second}}}]}}]"
        ))
    };
    let clash = |kind: &str| {
        format!(
            "spec.containers[0].ports[0]: {kind} port definition with spec.initContainers[0].ports[0]"
        )
    };
    let published = "containerPort: 80, hostPort: 8080";

    check(&ports("containerPort: 80", "containerPort: 80"), &[&clash("duplicate")]);
    check(&ports("containerPort: 80", "containerPort: 80, protocol: UDP"), &[]);
    check(&ports("containerPort: 80", published), &[&clash("overlapping")]);
    check(
        &ports(published, &format!("{published}, hostIP: 10.0.0.1")),
        &[&clash("dangerously ambiguous")],
    );
    check(
        &ports("containerPort: 81", "containerPort: 80, hostIP: 10.0.0.1"),
        &["spec.containers[0].ports[0]: hostIP set without hostPort: {Name: HostPort:0 \
           ContainerPort:80 Protocol:TCP HostIP:10.0.0.1}"],
    );
    check(
        &ports("containerPort: 1, name: a", "containerPort: 2, name: a"),
        &["spec.containers[0].ports[0]: duplicate port name \"a\" with \
           spec.initContainers[0].ports[0], services and probes that select ports by name will use \
           spec.initContainers[0].ports[0]"],
    );
}

#[test]
fn files_of_a_volume_that_overlap() {
    check(
        &pod(
            "volumes: [{name: v, configMap: {name: m, items: [{path: a}, {path: ab}, {path: a/b}]}}]",
        ),
        &[r#"volume "v" (ConfigMap "m"): overlapping paths: "a/b" with "a""#],
    );
    check(
        &pod("volumes: [{name: v, projected: {sources: [
               {serviceAccountToken: {path: token}}, {}, {secret: {name: s, items: [{path: token}]}}]}}]"),
        &[
            r#"volume "v" (Projected) has no sources provided"#,
            r#"volume "v" (Projected): overlapping paths: "token" (Secret "s") with "token" (ServiceAccountToken)"#,
        ],
    );
}

#[test]
fn an_affinity_term_without_a_selector() {
    check(
        &pod(
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}",
        ),
        &["spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].\
           labelSelector: a null labelSelector results in matching no pod"],
    );
}

#[test]
fn an_apparmor_annotation_is_fine_beside_its_field() {
    let count = |spec: &str| {
        let pod = from_yaml(&format!(
            "{{kind: Pod, spec: {{{spec}}},
               metadata: {{name: a, annotations: {{container.apparmor.security.beta.kubernetes.io/c: unconfined}}}}}}"
        ));
        super::apparmor_annotations(&pod).len()
    };
    let field =
        |profile: &str| format!("securityContext: {{appArmorProfile: {{type: {profile}}}}}");

    assert_eq!(count("containers: [{name: c}]"), 1);
    assert_eq!(count(&format!("containers: [{{name: c, {}}}]", field("Unconfined"))), 0);
    assert_eq!(count(&format!("containers: [{{name: c}}], {}", field("Unconfined"))), 0);
    assert_eq!(count(&format!("containers: [{{name: c}}], {}", field("RuntimeDefault"))), 1);
}

#[test]
fn a_stateful_set_with_a_fraction_of_a_byte_and_endless_history() {
    check(
        "{kind: StatefulSet, metadata: {name: a}, spec: {revisionHistoryLimit: -1,
          volumeClaimTemplates: [{spec: {resources: {requests: {storage: 100m}}}}]}}",
        &[
            "spec.volumeClaimTemplates[0].resources.requests[storage]: fractional byte value \
             \"100m\" is invalid, must be an integer",
            "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value \
             >= 0 is recommended",
        ],
    );
}

#[test]
fn deprecated_node_labels_outside_pods() {
    let zone = "failure-domain.beta.kubernetes.io/zone";
    let advice = r#"deprecated since v1.17; use "topology.kubernetes.io/zone" instead"#;
    check(
        &format!(
            "{{kind: StorageClass, metadata: {{name: a}}, allowedTopologies: [{{matchLabelExpressions: [{{key: {zone}}}]}}]}}"
        ),
        &[&format!("allowedTopologies[0].matchLabelExpressions[0].key: {advice}")],
    );
    check(
        &format!(
            "{{kind: RuntimeClass, metadata: {{name: a}}, scheduling: {{nodeSelector: {{{zone}: a}}}}}}"
        ),
        &[&format!("scheduling.nodeSelector: {advice}")],
    );
    check(
        &format!(
            "{{kind: PersistentVolume, metadata: {{name: a}},
               spec: {{nodeAffinity: {{required: {{nodeSelectorTerms: [{{matchExpressions: [{{key: {zone}}}]}}]}}}}}}}}"
        ),
        &[&format!("spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key: {zone} is {advice}")],
    );
}

#[test]
fn a_tls_secret_needs_a_certificate_and_a_key() {
    let block = |label: &str| pki::to_pem(b"bytes", label);
    let secret = |certificate: &str, key: &str| {
        format!(
            "{{kind: Secret, metadata: {{name: a}}, type: kubernetes.io/tls,
               stringData: {{tls.crt: {certificate:?}, tls.key: {key:?}}}}}"
        )
    };
    let (certificate, key) = (block("CERTIFICATE"), block("EC PRIVATE KEY"));

    check(&secret(&certificate, &key), &[]);
    check(&secret("", &key), &["tls: failed to find any PEM data in certificate input"]);
    check(&secret(&certificate, "text"), &["tls: failed to find any PEM data in key input"]);
    check(
        &secret(&key, &certificate),
        &["tls: failed to find certificate PEM data in certificate input, but did find a private \
           key; PEM inputs may have been switched"],
    );
}

#[test]
fn names_that_are_reserved_or_not_lowercase() {
    check(
        "{kind: ValidatingAdmissionPolicy, metadata: {name: a.static.k8s.io}}",
        &["metadata.name: names ending with \".static.k8s.io\" are reserved for static \
           manifest-based configurations and cannot be managed via the API"],
    );
    check(
        "{kind: ResourceSlice, metadata: {name: a}, spec: {driver: GPU.example}}",
        &[
            r#"spec.driver: driver names should be lowercase; "GPU.example" contains uppercase characters"#,
        ],
    );
}
