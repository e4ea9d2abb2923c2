//! Tests of comparing by value, operators and derived values.

use super::*;

/// The objects that named ports and selectors refer to.
const NEIGHBORS: [&str; 2] = [
    "{kind: Pod, metadata: {name: web-1, namespace: default, labels: {app: web}}, spec: {containers: [{ports: [{name: http, containerPort: 80}]}]}}",
    "{kind: Service, metadata: {name: web, namespace: default}, spec: {ports: [{name: public, port: 8080}]}}",
];

fn failure(kind: &str, wanted: &str, actual: &str, literal: bool) -> Option<Failure> {
    let object =
        |fields| format!("{{kind: {kind}, metadata: {{name: x, namespace: default}}, {fields}}}");
    let objects = NEIGHBORS.into_iter().map(json).chain([json(&object(actual))]).collect();
    let check = a_check(&format!("expect: {}\nliteral: {literal}", object(wanted)));
    check.failure(&Fake { objects, ..Fake::default() }, Instant::START)
}

/// Puts each value in place of the `@` in `fields`. `wanted` must match `same`, but only by value,
/// and must not match `other`.
fn by_value(kind: &str, fields: &str, [wanted, same, other]: [&str; 3]) {
    let [wanted, same, other] = [wanted, same, other].map(|value| fields.replace('@', value));
    assert_eq!(failure(kind, &wanted, &same, false), None, "{same}");
    assert!(failure(kind, &wanted, &same, true).is_some(), "{same} matches literally");
    assert!(failure(kind, &wanted, &other, false).is_some(), "{other} matches");
}

fn in_container(fields: &str, values: [&str; 3]) {
    let container = format!("image: nginx, ports: [{{name: http, containerPort: 80}}], {fields}");
    by_value("Pod", &format!("spec: {{containers: [{{{container}}}]}}"), values);
}

/// Asserts that the spec `wanted` matches `good`, and fails for `bad` with this message.
fn operator(wanted: &str, good: &str, bad: &str, message: &str) {
    let [wanted, good, bad] = [wanted, good, bad].map(|spec| format!("spec: {{{spec}}}"));
    assert_eq!(failure("Pod", &wanted, &good, false), None, "{good}");
    assert_eq!(failure("Pod", &wanted, &bad, false).expect(&bad).message, message);
}

#[test]
fn quantities() {
    in_container("resources: {limits: {cpu: @}}", ["0.5", "500m", "'500'"]);
    in_container("resources: {limits: {memory: @}}", ["1Gi", "'1073741824'", "1G"]);
    in_container(
        "resources: {@}",
        ["requests: {cpu: '1'}", "limits: {cpu: '1'}", "limits: {cpu: '1'}, requests: {cpu: 1m}"],
    );
    by_value(
        "ResourceQuota",
        "spec: {hard: {@}}",
        ["requests.cpu: 2", "cpu: 2000m", "limits.cpu: '2'"],
    );
}

#[test]
fn named_ports() {
    in_container("livenessProbe: {tcpSocket: {port: @}}", ["80", "http", "https"]);
    by_value(
        "Service",
        "spec: {selector: {app: web}, ports: [{targetPort: @}]}",
        ["80", "http", "web"],
    );
    by_value(
        "NetworkPolicy",
        "spec: {podSelector: {}, ingress: [{ports: [{port: @}]}]}",
        ["80", "http", "web"],
    );
    by_value(
        "Ingress",
        "spec: {defaultBackend: {service: {name: web, port: {@}}}}",
        ["number: 8080", "name: public", "name: http"],
    );
}

#[test]
fn percentages_round_as_their_controller_does() {
    by_value(
        "Deployment",
        "spec: {replicas: 3, strategy: {rollingUpdate: {maxUnavailable: @}}}",
        ["0", "25%", "34%"],
    );
    by_value(
        "Deployment",
        "spec: {replicas: 3, strategy: {rollingUpdate: {maxSurge: @}}}",
        ["1", "25%", "34%"],
    );
    by_value("PodDisruptionBudget", "spec: {selector: {}, minAvailable: @}", ["1", "50%", "0%"]);
}

#[test]
fn paths() {
    in_container("volumeMounts: [{mountPath: @}]", ["/data", "/data/", "/data/db"]);
    let exact = "paths: [{path: /a/, pathType: Exact}]";
    by_value(
        "Ingress",
        "@",
        ["paths: [{path: /a}]", "paths: [{path: /a/, pathType: Prefix}]", exact],
    );
}

#[test]
fn defaults() {
    in_container(
        "@",
        ["livenessProbe: {initialDelaySeconds: 0}", "livenessProbe: {}", "name: no-probe"],
    );
    by_value("Deployment", "status: {@}", ["readyReplicas: 0", "", "readyReplicas: 1"]);
    for unset in ["allowPrivilegeEscalation: false", "runAsUser: 0", "data: {optional: false}"] {
        assert!(failure("Pod", unset, "data: {}", false).is_some(), "{unset}");
    }
}

#[test]
fn images() {
    by_value(
        "Pod",
        "spec: {containers: [{image: '@'}]}",
        ["nginx", "docker.io/library/nginx:latest", "quay.io/nginx"],
    );
    assert!(
        failure("ConfigMap", "data: {image: nginx}", "data: {image: 'nginx:latest'}", false)
            .is_some()
    );
}

#[test]
fn commands() {
    in_container(
        "@",
        ["command: [sleep, '9']", "command: [sleep], args: ['9']", "command: [sleep 9]"],
    );
    in_container(
        "@",
        ["command: [sh, -c, sleep 9]", "args: [/bin/sleep, '9']", "command: [sh, -c, sleep, '9']"],
    );
    assert!(failure("Pod", "args: [-text=a]", "command: [-text=a]", false).is_some());
    operator(
        "$command: date",
        "args: [sh, -c, date]",
        "command: [echo, date]",
        "Expected command date, but found command echo date.",
    );
}

#[test]
fn selectors() {
    let [one, two] = ["a", "a, b"].map(|values| {
        format!("matchExpressions: [{{key: app, operator: In, values: [{values}]}}]")
    });
    by_value("Deployment", "spec: {selector: {@}}", ["matchLabels: {app: a}", &one, &two]);
    by_value(
        "Deployment",
        "spec: {selector: {@}}",
        [&one, "matchLabels: {app: a}", "matchLabels: {app: b}"],
    );
    assert!(
        failure(
            "Pod",
            "selector: {$not: {matchLabels: {app: a}}}",
            &format!("selector: {{{one}}}"),
            false
        )
        .is_some()
    );
}

#[test]
fn schedules() {
    let check = |schedules| by_value("CronJob", "spec: {schedule: '@'}", schedules);
    check(["0 0 * * *", "@daily", "@hourly"]);
    check(["*/30 2 * * *", "0,30 02 * 1-12 sun-sat", "*/30 2 * 1-11 *"]);
    // A restricted day of the week is an alternative to the day of the month.
    check(["0 0 1 * *", "0 0 1 * ?", "0 0 1 * 0-6"]);
}

#[test]
fn secrets() {
    by_value("Secret", "@", ["stringData: {a: b}", "data: {a: Yg==}", "data: {a: Ygo=}"]);
}

#[test]
fn exactly_these() {
    operator(
        "ports: {$exactly: [{port: 80}]}",
        "ports: [{port: 80, name: a}]",
        "ports: [{port: 80}, {port: 81}]",
        "Expected port 80 and nothing else, but found port 80; port 81.",
    );
    operator(
        "selector: {$exactly: {a: b}}",
        "selector: {a: b}",
        "selector: {a: b, c: d}",
        "Expected selector a=b and nothing else, but found selector (a=b, c=d).",
    );
}

#[test]
fn alternatives_and_ranges() {
    operator(
        "type: {$anyOf: [A, B]}",
        "type: B",
        "type: C",
        "Expected type A or B, but found type C.",
    );
    operator(
        "replicas: {$atLeast: 2}",
        "replicas: 2",
        "replicas: 1",
        "Expected at least 2 replicas, but found 1 replica.",
    );
    operator(
        "containers: {$every: {image: a}}",
        "containers: [{image: a}]",
        "containers: [{image: a}, {image: b}]",
        "Expected image a, but found image b.",
    );
}

#[test]
fn alternatives_that_read_the_same_are_named_once() {
    operator(
        "size: {$anyOf: [3, '3']}",
        "size: '3'",
        "size: 2",
        "Expected size 3, but found size 2.",
    );
    operator(
        "size: {$anyOf: [3, 1, '3']}",
        "size: 1",
        "size: 2",
        "Expected size 3 or 1, but found size 2.",
    );
}

#[test]
fn a_mount_leads_to_its_volume() {
    let mounting = |name| {
        format!(
            "volumes: [{{name: a, emptyDir: {{}}}}, {{name: b, nfs: {{}}}}], containers: [{{volumeMounts: [{{name: {name}}}]}}]"
        )
    };
    let wanted = "containers: [{volumeMounts: [{$volume: {emptyDir: {}}}]}]";
    operator(
        wanted,
        &mounting("a"),
        &mounting("b"),
        "Expected volumeMounts volume emptyDir, but found volumeMounts volume without emptyDir.",
    );
}

#[test]
fn a_failure_names_the_nearest_element() {
    let message = "Expected environment variable TZ=UTC, but found environment variable TZ=CET.";
    let wanted = "env: [{name: TZ, value: UTC}]";
    operator(wanted, wanted, "env: [{name: A, value: UTC}, {name: TZ, value: CET}]", message);
}

#[test]
fn mistakes_in_a_check_are_reported() {
    for (check, message) in [
        ("expect: {kind: Pod, spec: {$exact: {}}}", "unknown operator \"$exact\""),
        ("expect: {kind: Pod, a: [{$matches: '('}]}", "must be a regular expression"),
        ("{ran: ls, output: a}", "\"output\" needs a \"script\""),
        ("all: []", "needs at least one check"),
        ("any: [{ran: ls, keep: true}]", "not within it"),
        ("access: {user: kim}", "needs \"can\""),
        ("access: {user: kim, can: [{verbs: [get]}]}", "expected either"),
        ("connections: {to: {}, allowed: [{ports: [80/HTTP]}]}", "a list of ports"),
    ] {
        let error = Check::from_json(&json(check)).expect_err(check).to_string();
        assert!(error.contains(message), "{error}");
    }
}
