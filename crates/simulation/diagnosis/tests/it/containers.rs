//! Pods that aren't admitted, scheduled or started.

use base::Duration;
use cluster::{Command, Fault};
use diagnosis::FieldRef;

use crate::{after, deployment};

fn check(setup: &[&str], container: &str, spec: &str, [text, field, fix]: [&str; 3]) {
    let web = deployment("web", container, spec);
    after(&[setup, &[web.as_str()]].concat()).check("deployment/web", text, field, fix);
}

const SETTINGS: &str = r##"{apiVersion: v1, kind: ConfigMap, metadata: {name: settings},
    data: {level: "1", run.sh: "#!/bin/sh\nsleep 999\n"}}"##;
const VOLUME: &str = "volumes: [{name: v, configMap: {name: settings}}]";

#[test]
fn a_healthy_workload_has_no_finding() {
    check(&[], "image: nginx", "", ["", "", ""]);
}

#[test]
fn root_without_capabilities() {
    for (fields, added, text) in [
        ("image: nginx", "SETGID", "drops: CHOWN, SETUID."),
        ("image: nginx, readinessProbe: {httpGet: {port: 80}}", "CHOWN", "without SETGID, SETUID"),
        ("image: busybox, command: [chown, '7', /tmp]", "KILL", "without CHOWN"),
    ] {
        let container =
            format!("{fields}, securityContext: {{capabilities: {{drop: [ALL], add: [{added}]}}}}");
        check(&[], &container, "", [text, "securityContext.capabilities", ""]);
    }
}

#[test]
fn a_volume_over_the_entrypoint() {
    let container = "image: redis, volumeMounts: [{name: v, mountPath: /usr/local/bin}]";
    check(&[SETTINGS], container, VOLUME, ["hides the image's file", "mountPath", ""]);
}

#[test]
fn a_request_that_fits_no_node() {
    let container = "image: nginx, resources: {requests: {memory: 900Gi}}";
    let text = "The Pod fits no node: insufficient memory (all 2 nodes).";
    check(&[], container, "", [text, "requests.memory", "-c main --requests=memory="]);
}

#[test]
fn fewer_domains_than_min_domains() {
    let spread = "topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, topologyKey: kubernetes.io/hostname, \
        whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]";
    let web = deployment("web", "image: nginx", spread);
    let text = "minDomains is 3, but the nodes have only 2 values for kubernetes.io/hostname.";

    let case = after(&[web.as_str(), "kubectl scale deployment web --replicas=3"]);
    case.check("deployment/web", text, "topologySpreadConstraints", "--replicas=2");
}

#[test]
fn several_reasons_of_the_scheduler() {
    let taint = "kubectl taint node node-1 only=gpu:NoSchedule";
    let text = "insufficient CPU (1 node)";
    check(
        &[taint],
        "image: nginx, resources: {requests: {cpu: 90}}",
        "",
        [text, "requests.cpu", "--requests=cpu="],
    );
}

#[test]
fn a_taint() {
    let taint = "kubectl taint nodes --all only=gpu:NoSchedule";
    check(
        &[taint],
        "image: nginx",
        "",
        ["untolerated taint (all 2 nodes)", "spec.taints[only]", "node-1 only=gpu:NoSchedule-"],
    );
}

#[test]
fn a_node_gets_a_label_unless_that_states_a_fact_about_it() {
    let text = "nodeSelector or affinity mismatch";
    check(
        &[],
        "image: nginx",
        "nodeSelector: {disk: ssd}",
        [text, "nodeSelector", "label nodes node-1 disk=ssd"],
    );
    check(
        &[],
        "image: nginx",
        "nodeSelector: {kubernetes.io/arch: s390x}",
        [text, "nodeSelector", ""],
    );
}

#[test]
fn an_image_keeps_its_major_version() {
    check(
        &[],
        "image: 'nginx:1.277'",
        "",
        ["The registry has no such tag.", "image", "main=nginx:1.27"],
    );
    check(
        &[],
        "image: 'ngnix:1.27'",
        "",
        ["ngnix:1.27 can't be pulled.", "image", "main=nginx:1.27"],
    );
}

#[test]
fn a_missing_config_map_or_key() {
    let from = |name, key| {
        format!(
            "image: nginx, env: [{{name: L, valueFrom: {{configMapKeyRef: {{name: {name}, key: {key}}}}}}}]"
        )
    };
    check(
        &[],
        &from("conf", "level"),
        "",
        ["ConfigMap conf doesn't exist.", ".name", "create configmap conf --from-literal=level="],
    );
    check(
        &[SETTINGS],
        &from("settings", "mode"),
        "",
        ["has no key mode.", ".key", r#"{"data":{"mode":"#],
    );
    check(
        &[SETTINGS],
        &from("settings", "levl"),
        "",
        ["has no key levl.", ".key", r#""value":"level""#],
    );
}

#[test]
fn a_memory_limit_is_raised_until_it_is_enough() {
    let container = "image: 'rabbitmq:4', resources: {limits: {memory: 16Mi}}";
    check(
        &[],
        container,
        "",
        ["exceeded its memory limit of 16Mi.", "limits.memory", "--limits=memory="],
    );
}

#[test]
fn a_required_variable() {
    let text = "MYSQL_ROOT_PASSWORD isn't set.";
    check(
        &[],
        "image: 'mysql:8'",
        "",
        [text, "env[MYSQL_ROOT_PASSWORD]", "MYSQL_ROOT_PASSWORD=change-me"],
    );
}

#[test]
fn a_script_that_exits_gets_no_fix() {
    let container = "image: busybox, command: [sh, -c, 'echo DB_URL is not set; exit 1']";
    check(&[], container, "", ["exits with code 1 each time it starts.", "command", ""]);
}

#[test]
fn a_killed_container_is_not_said_to_exit_by_itself() {
    let mut case = after(&["kubectl run web --image=nginx"]);
    for _ in 0..2 {
        let (namespace, pod) = ("default".into(), "web".into());
        let fault = Fault::Crash { namespace, pod, container: "".into(), code: 137 };
        case.0.command(Command::Fault(fault));
        case.0.run_for(Duration::secs(4));
    }

    case.check("pod/web", "exited with code 137. An injected fault killed its process.", "", "");

    case.0.run_for(Duration::mins(2));
    case.check("pod/web", "", "", "");
}

#[test]
fn a_killed_container_is_not_explained_by_an_earlier_exit() {
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {
        containers: [{name: web, image: busybox, volumeMounts: [{name: v, mountPath: /v}],
            command: [sh, -c, 'if test -e /v/ran; then sleep 9999; fi; touch /v/ran; exit 1']}],
        volumes: [{name: v, emptyDir: {}}]}}";
    let mut case = after(&[pod]);

    let (namespace, pod) = ("default".into(), "web".into());
    let fault = Fault::Crash { namespace, pod, container: "web".into(), code: 137 };
    case.0.command(Command::Fault(fault));
    case.0.run_for(Duration::secs(4));

    let killed = "exited with code 137. An injected fault killed its process.";
    case.check("pod/web", killed, "", "");

    case.0.run_for(Duration::mins(2));
    let place = FieldRef::read(&case.0, "pod/web", "status.containerStatuses[web].restartCount");
    let chain = diagnosis::findings_and_risks(&case.0, &place.unwrap());
    let sentences = diagnosis::explain(&case.0, &chain).unwrap().sentences();
    assert!(sentences.contains(killed), "{sentences}");
}

#[test]
fn a_script_without_an_execute_bit() {
    let container = "image: debian, command: [/s/run.sh], volumeMounts: [{name: v, mountPath: /s}]";
    check(
        &[SETTINGS],
        container,
        VOLUME,
        ["the file isn't executable.", "configMap.defaultMode", "defaultMode"],
    );
}

#[test]
fn a_sub_path_without_a_key() {
    let container = "image: busybox, command: [sh, -c, 'cat /a.ini && sleep 999'], volumeMounts: [{name: v, mountPath: /a.ini, subPath: a.ini}]";
    check(
        &[SETTINGS],
        container,
        VOLUME,
        ["the path is a directory.", "volumeMounts[v].subPath", ""],
    );
}

#[test]
fn a_probe_is_moved_only_to_a_port_that_is_open() {
    let probe = |declared| {
        format!(
            "image: nginx, ports: [{{containerPort: {declared}}}], readinessProbe: {{tcpSocket: {{port: 81}}}}"
        )
    };
    check(
        &[],
        &probe(80),
        "",
        ["container main listens on 80.", "readinessProbe", r#""value":80"#],
    );
    check(
        &[],
        &probe(8080),
        "",
        ["container main listens on 80.", "readinessProbe", r#""value":80"#],
    );
}

#[test]
fn a_fix_that_leaves_the_workload_broken_is_not_offered() {
    let container = "image: 'nginx:1.277', readinessProbe: {tcpSocket: {port: 81}}";
    check(&[], container, "", ["can't be pulled.", "image", ""]);
}

#[test]
fn a_repaired_mistake_is_not_explained() {
    let web =
        deployment("web", "image: 'nginx:1.277', readinessProbe: {tcpSocket: {port: 81}}", "");
    let case = after(&[&web, "kubectl set image deployment/web main=nginx:1.27"]);
    case.check("deployment/web", "readiness probe fails", "readinessProbe", r#""value":80"#)
        .lists(&["Readiness probe failing"]);
}

/// Repairs the image of a StatefulSet with one more setting, and checks that its Pod has to be deleted.
fn check_kept(setting: &str, field: &str) {
    let web = deployment("web", "image: 'nginx:1.277'", "")
        .replace("Deployment", "StatefulSet")
        .replace("spec: {selector", &format!("spec: {{{setting}selector"));
    let case = after(&[&web, "kubectl set image statefulset/web main=nginx:1.27"]);
    case.check("statefulset/web", "until you delete that Pod.", field, "delete pod/web-0");
}

#[test]
fn a_stateful_set_waits_for_the_pod_of_a_repaired_revision() {
    check_kept("", "podManagementPolicy");
}

#[test]
fn on_delete_keeps_the_pod_of_a_repaired_revision() {
    let setting = "podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}, ";
    check_kept(setting, "updateStrategy.type");
}

/// Checks the field that a Pod waits for before any of its probes has failed.
fn check_awaited(containers: &str, field: &str) {
    let pod =
        format!("{{apiVersion: v1, kind: Pod, metadata: {{name: web}}, spec: {{{containers}}}}}");
    let cluster = &after(&[&pod]).0;
    let chain = diagnosis::findings(cluster, &FieldRef::read(cluster, "pod/web", "").unwrap());
    assert_eq!(chain.last().unwrap().inputs[0].path.to_string(), field);
}

#[test]
fn a_pod_waits_for_the_probe_that_the_kubelet_runs_next() {
    let probe = "{tcpSocket: {port: 80}, initialDelaySeconds: 600}";
    let main = format!("containers: [{{name: main, image: nginx, readinessProbe: {probe}");
    check_awaited(&format!("{main}}}]"), "spec.containers[main].readinessProbe");
    check_awaited(
        &format!("{main}, startupProbe: {probe}}}]"),
        "spec.containers[main].startupProbe",
    );
}

#[test]
fn a_pod_waits_for_the_readiness_probe_of_its_sidecar() {
    let containers = "containers: [{name: main, image: redis}], initContainers: [{name: proxy, \
        image: nginx, restartPolicy: Always, \
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 600}}]";
    check_awaited(containers, "spec.initContainers[proxy].readinessProbe");
}

#[test]
fn a_quota_is_raised_for_all_missing_pods() {
    let case = after(&[
        "kubectl create quota few --hard=pods=3",
        "kubectl create deployment web --image=nginx --replicas=5",
    ]);
    case.check(
        "deployment/web",
        "they would exceed ResourceQuota few.",
        "spec.hard.pods",
        r#"{"hard":{"pods":"5"}}"#,
    );
}

#[test]
fn pod_security_is_never_relaxed() {
    let enforce = "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted";
    check(&[enforce], "image: nginx", "", ["violate the Pod Security level", "enforce]", ""]);
}

#[test]
fn a_command_line_that_needs_a_shell() {
    let check_line = |fields: &str, text, field| {
        check(&[], &format!("image: busybox, {fields}"), "", [text, field, ""]);
    };

    check_line("command: [date, '&', sleep, '999']", "& is only an argument", "command");
    check_line("command: [sh], args: [sleep 999]", "Put -c before", "args");
    check_line("command: [--verbose]", "Put flags in args.", "command");
    check_line("command: ['sleep 999']", "name of its executable", "command");
    check_line("command: [sh, -c], args: [date, sleep 999]", "ignores “sleep 999”", "args");
    check_line(
        "command: [sleep, $TIME], env: [{name: TIME, value: '999'}]",
        "Write $(TIME)",
        "command",
    );
    check_line("command: [sh, -c, 'sleep $0', '999']", "", "");
}

#[test]
fn a_quantity_with_the_wrong_unit() {
    let memory = "image: nginx, resources: {limits: {memory: 200m}}";
    check(&[], memory, "", ["For mebibytes, write Mi.", "limits.memory", "--limits=memory="]);
    let cpu = "image: nginx, resources: {requests: {cpu: 500}}";
    check(&[], cpu, "", ["write 500m", "requests.cpu", "--requests=cpu="]);
}

#[test]
fn a_toleration_that_nearly_matches() {
    let taint = "kubectl taint nodes --all only=gpu:NoSchedule";
    let spec = "tolerations: [{key: only, value: gpu, effect: NoExecute}]";
    check(&[taint], "image: nginx", spec, ["its effect differs", "spec.tolerations", ""]);
}

#[test]
fn an_image_that_may_be_built_locally() {
    check(&[], "image: 'storefront:v1'", "", ["If you built storefront:v1 locally", "image", ""]);
}

#[test]
fn only_an_unknown_image_is_unchecked() {
    let case = after(&[
        &deployment("web", "image: nginx", ""),
        &deployment("api", "image: example.com/api:1", ""),
    ]);
    let unchecked = |object| {
        let place = diagnosis::FieldRef::read(&case.0, object, "").unwrap();
        diagnosis::unchecked(&case.0, &place.get(&case.0).unwrap())
    };

    assert_eq!(unchecked("deployment/web"), None);
    assert!(unchecked("deployment/api").unwrap().contains("example.com/api:1"));
}

#[test]
fn a_failed_job_whose_command_cannot_start() {
    let case = after(&["{apiVersion: batch/v1, kind: Job, metadata: {name: count}, \
        spec: {backoffLimit: 1, template: {spec: {restartPolicy: OnFailure, \
        containers: [{name: main, image: busybox, command: [missing]}]}}}}"]);
    case.check("job/count", "missing", "command", "");
}

#[test]
fn an_uncaught_error_is_named_with_its_line() {
    guest_native::install();
    let code = r#"{apiVersion: v1, kind: ConfigMap, metadata: {name: code}, data: {app.js: "\nthrow new RangeError('no stock')"}}"#;
    let container = "image: 'node:22', command: [node, /app/app.js], volumeMounts: [{name: code, mountPath: /app}]";
    let app = deployment("shop", container, "volumes: [{name: code, configMap: {name: code}}]");

    after(&[code, &app]).check(
        "deployment/shop",
        "uncaught error at /app/app.js:2: RangeError: no stock",
        "",
        "",
    );
}
