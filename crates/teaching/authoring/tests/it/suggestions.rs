//! Records lessons, and grades right and wrong answers with the suggested checks.

use authoring::{Draft, record};
use base::Duration;
use cluster::{Cluster, Command, ComponentKind, Fault};
use protocol::{DraftEdit, DraftField};
use scenario::{CheckContext, HistoryRecorder, Scenario, Verdict};

const START: &str =
    "apiVersion: orrery.dev/v1\nkind: Scenario\ncluster: {nodes: 2, addons: [dns, storage]}\n";
const SHOP: &str = "kubectl create deployment shop --image=nginx:1.27 --replicas=2";
const EXPOSE: &str = "kubectl expose deployment shop --port=80";
const CLIENT: &str = "kubectl run client --image=busybox:1.36 -- sleep 9999";

fn is_full_run() -> bool {
    std::env::var_os("ORRERY_FULL").is_some()
}

/// Runs lines. `NAME := TEXT` saves a file in the editor, `{…}` is a manifest to apply from it, and
/// `POD` stands for the name of a `shop` Pod. Returns the cluster before each.
fn perform(cluster: &mut Cluster, lines: &[&str]) -> Vec<Cluster> {
    let mut snapshots = Vec::new();
    for line in lines {
        let pod = cluster
            .server()
            .writes()
            .find(|write| write.kind.kind == "Pod" && write.key.name.starts_with("shop-"));
        let line = line.replace("POD", pod.map_or("", |pod| &pod.key.name));

        snapshots.push(cluster.clone());
        cluster.command(match line.split_once(" := ") {
            Some((name, text)) => Command::File { name: name.into(), text: text.into() },
            None if line == "unplug" => {
                Command::Fault(Fault::Unplug(ComponentKind::Scheduler, "".into()))
            }
            None if line.starts_with('{') => Command::Apply(line.into()),
            None => Command::Terminal(line.into()),
        });
        cluster.run_for(Duration::secs(45));
    }
    snapshots
}

/// Records `lines` as a step, in a lesson that starts with the result of `setup`.
fn recorded(setup: &[&str], lines: &[&str]) -> Draft {
    let mut draft = Draft::new(START);
    let mut cluster = draft.cluster_at(0).unwrap();
    perform(&mut cluster, setup);
    draft.start_from(&cluster);

    let mut cluster = draft.cluster_at(0).unwrap();
    let mut snapshots = perform(&mut cluster, lines);
    draft.insert_step(0);
    draft.set_solution(0, &record(&cluster, 0, &[], &|index| snapshots.get(index).cloned()));
    draft.suggest_checks(0, &mut snapshots[0]).unwrap();
    draft
}

/// Returns the checks that fail after an answer.
fn failures(draft: &Draft, answer: &str) -> Vec<String> {
    let lesson = Scenario::parse(&draft.to_yaml()).unwrap();
    let mut cluster = draft.cluster_at(0).unwrap();
    let mut recorder = HistoryRecorder::new(&mut cluster);
    let opened = cluster.now();
    perform(&mut cluster, &[answer]);
    recorder.follow(&mut cluster);

    let world = CheckContext { cluster: &cluster, history: &recorder.history };
    let failed = lesson.steps[0]
        .checks
        .iter()
        .filter(|check| check.verdict(&world, opened) != Verdict::True);
    failed.map(|check| check.describe()).collect()
}

/// Checks that a recording is a valid lesson which accepts the `right` answers and no `wrong` one.
/// Returns the YAML of its steps.
fn check(setup: &[&str], lines: &[&str], right: &[&str], wrong: &[&str]) -> String {
    let draft = recorded(setup, lines);
    let file = draft.to_yaml();
    let steps = file.split_once("\nsteps:").unwrap().1;
    for check in draft.view(Some(0)).checks {
        println!("[{}] {} ({})", if check.is_on { 'x' } else { ' ' }, check.text, check.source);
    }

    let validate =
        if is_full_run() { scenario::validate } else { scenario::validate_first_variant };
    assert_eq!(validate(&file).unwrap().findings, [], "{steps}");
    for answer in right {
        assert_eq!(failures(&draft, answer), [""; 0], "{answer}{steps}");
    }
    for answer in wrong {
        assert_ne!(failures(&draft, answer), [""; 0], "{answer}{steps}");
    }
    for allocated in [
        "IPAddress",
        "10.",
        "2026-",
        "uid",
        "kube-api-access",
        "terminationMessage",
        "pod-template-hash",
    ] {
        assert!(!steps.contains(allocated), "{allocated}{steps}");
    }
    steps.into()
}

fn manifest(api_version: &str, kind: &str, fields: &str) -> String {
    format!("{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: shop}}, {fields}}}")
}

fn deployment(container: &str) -> String {
    let template = format!(
        "{{metadata: {{labels: {{run: shop}}}}, spec: {{containers: [{{name: main, {container}}}]}}}}"
    );
    manifest(
        "apps/v1",
        "Deployment",
        &format!(
            "spec: {{replicas: 2, selector: {{matchLabels: {{run: shop}}}}, template: {template}}}"
        ),
    )
}

#[test]
fn a_command_and_a_manifest_accept_each_other() {
    let written = deployment("image: 'nginx:1.27'");
    let wrong = [SHOP.replace("1.27", "1.25"), SHOP.replace("=2", "=3")];
    check(&[], &[SHOP], &[&written], &[&wrong[0], &wrong[1]]);
    check(&[], &[&written], &[SHOP], &[&wrong[0], &wrong[1]]);
}

#[test]
fn a_service_from_a_file() {
    let service =
        manifest("v1", "Service", "spec: {selector: {app: shop}, ports: [{name: http, port: 80}]}");
    let lines = [
        "nano svc.yaml",
        "svc.yaml := oops",
        "kubectl apply -f svc.yaml",
        &format!("svc.yaml := {service}"),
        "kubectl apply -f svc.yaml",
        "kubectl get svc",
    ];
    let after_typo = format!("{EXPOSE} --name=shpo; kubectl delete svc shpo; {EXPOSE}");
    let other_labels = format!(
        "kubectl delete deploy shop; echo \"{}\" | kubectl apply -f -; {EXPOSE}",
        deployment("image: nginx")
    );
    let wrong = [
        EXPOSE.replace("80", "9999"),
        format!("{EXPOSE} --target-port=81"),
        format!("{EXPOSE} --selector=run=client"),
    ];

    let steps = check(
        &[SHOP, CLIENT],
        &lines,
        &[&after_typo, &other_labels],
        &[&wrong[0], &wrong[1], &wrong[2]],
    );
    assert!(
        steps.contains("cat > svc.yaml") && !steps.contains("oops") && !steps.contains("get svc"),
        "{steps}"
    );
}

#[test]
fn a_tested_request() {
    let steps = check(
        &[SHOP, CLIENT],
        &[EXPOSE, "kubectl exec client -- wget -qO- shop"],
        &["kubectl create service clusterip shop --tcp=80"],
        &[],
    );
    assert!(steps.contains("get: 'http://shop/'"), "{steps}");
}

#[test]
fn a_node_port_counts_only_if_it_was_typed() {
    let allocated = format!("{EXPOSE} --type=NodePort");
    let typed = "kubectl create service nodeport shop --tcp=80 --node-port=30080";
    check(&[SHOP], &[&allocated], &[typed], &[EXPOSE]);
    check(&[SHOP], &[typed], &[], &[&allocated]);
}

#[test]
fn changes_to_a_deployment() {
    let image = "kubectl set image deploy/shop '*=nginx:1.28'";
    check(&[SHOP], &[image], &[], &[&image.replace("28", "26")]);
    check(
        &[SHOP],
        &["kubectl scale deploy shop --replicas=1"],
        &[],
        &["kubectl scale deploy shop --replicas=0"],
    );
    check(
        &[SHOP],
        &["kubectl rollout restart deploy shop"],
        &["k rollout restart deployment/shop"],
        &["kubectl rollout restart deploy x"],
    );

    let limits = "kubectl set resources deploy shop --limits=cpu=0.5,memory=1Gi";
    check(&[SHOP], &[limits], &[&limits.replace("1Gi", "1024Mi")], &[&limits.replace("0.5", "1")]);

    let env = "kubectl set env deploy/shop MODE=fast DEBUG-";
    check(
        &[SHOP, "kubectl set env deploy/shop DEBUG=1"],
        &[env],
        &[],
        &[&env.replace("fast", "slow"), &env.replace(" DEBUG-", "")],
    );
}

#[test]
fn configuration() {
    let map = "kubectl create configmap shop --from-literal=color=blue";
    check(
        &[],
        &[map],
        &[&manifest("v1", "ConfigMap", "data: {color: blue}")],
        &[&map.replace("blue", "red")],
    );
    check(&[map], &["kubectl delete cm shop"], &[], &["kubectl label cm shop a=b"]);

    let secret = "kubectl create secret generic shop --from-literal=token=abc";
    let written = manifest("v1", "Secret", "data: {token: YWJj}");
    check(&[], &[secret], &[&written], &[&secret.replace("abc", "abd")]);
    check(&[], &[&written], &[secret], &[&secret.replace("abc", "abd")]);
}

#[test]
fn a_pod_with_a_volume_and_a_probe() {
    let pod = manifest(
        "v1",
        "Pod",
        "spec: {volumes: [{name: cache, emptyDir: {}}], containers: [{name: main, image: nginx, volumeMounts: [{name: cache, mountPath: /data}], readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}}]}",
    );
    let wrong = [
        pod.replace("/data", "/tmp"),
        pod.replace("emptyDir: {}", "hostPath: {path: /tmp}"),
        pod.replace(": 3", ": 4"),
    ];
    check(
        &[],
        &[&pod],
        &[&pod.replace("cache", "v").replace("main", "c")],
        &[&wrong[0], &wrong[1], &wrong[2]],
    );
}

#[test]
fn a_pod_in_a_namespace_with_a_quota() {
    let setup = ["kubectl create ns lab", "kubectl create quota q -n lab --hard=pods=5"];
    let run = "kubectl run box -n lab --image=busybox:1.36 -l tier=db -- sleep 9999";
    let wrong =
        [run.replace("-n lab", ""), run.replace("=db", "=web"), run.replace("9999", "8888")];
    let steps = check(
        &setup,
        &[run],
        &[&run.replace("-- ", "--command -- ")],
        &[&wrong[0], &wrong[1], &wrong[2]],
    );
    assert!(
        !steps.contains("ResourceQuota")
            && !steps.contains("nodeName")
            && !steps.contains("tolerations"),
        "{steps}"
    );
}

#[test]
fn permissions() {
    let role = "kubectl create role shop --verb=get,list --resource=po";
    let split = manifest(
        "rbac.authorization.k8s.io/v1",
        "Role",
        "rules: [{apiGroups: [''], resources: [pods], verbs: [list]}, {apiGroups: [''], resources: [pods], verbs: [get]}]",
    );
    check(&[], &[role], &[&split], &[&role.replace("list", "list,delete")]);

    let binding = "kubectl create rolebinding shop --role=shop --serviceaccount=default:bot";
    let test = "kubectl auth can-i delete pods --as=system:serviceaccount:default:bot";
    let steps = check(
        &[role],
        &[binding, test],
        &[],
        &[&binding.replace("bot", "other"), &format!("{binding} --user=kim")],
    );
    assert!(steps.contains("output: 'no'"), "{steps}");
}

#[test]
fn a_subjects_permissions_count_and_not_the_names_of_its_roles() {
    let grant = |name: &str, verbs: &str| {
        format!(
            "kubectl -n lab create role {name} --verb={verbs} --resource=pods; \
             kubectl -n lab create rolebinding {name}s --role={name} --serviceaccount=lab:bot"
        )
    };
    let split = format!("{}; {}", grant("one", "get"), grant("other", "list"));
    let cluster_wide = "kubectl create clusterrole r --verb=get,list --resource=pods; \
                        kubectl create clusterrolebinding r --clusterrole=r --serviceaccount=lab:bot";
    check(
        &["kubectl create ns lab"],
        &[&grant("reader", "get,list")],
        &[&grant("mine", "list,get"), &split],
        &[&grant("reader", "get"), &grant("reader", "get,list,delete"), cluster_wide],
    );

    let view = "kubectl create rolebinding a --clusterrole=view --user=kim";
    check(&[], &[view], &[&view.replace(" a ", " b ")], &[&view.replace("view", "edit")]);
}

#[test]
fn a_variable_may_come_from_env_or_env_from() {
    let setup = [SHOP, "kubectl create configmap settings --from-literal=COLOR=blue"];
    let by_key = "kubectl set env deploy/shop --from=configmap/settings";
    let whole = r#"kubectl patch deploy shop --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/envFrom", "value": [{"configMapRef": {"name": "settings"}}]}]'"#;
    let literal = "kubectl set env deploy/shop COLOR=blue";
    let test = "kubectl exec deploy/shop -- printenv COLOR";

    let steps = check(&setup, &[by_key, test], &[whole], &[literal]);
    assert!(
        steps.contains("shop gets COLOR in its environment from ConfigMap settings"),
        "{steps}"
    );
    check(&setup, &[whole], &[by_key], &[literal]);
    check(&setup, &[literal, test], &[whole], &[&literal.replace("blue", "red")]);
}

#[test]
fn suggested_checks_read_as_sentences() {
    let container = "image: nginx, env: [{name: MODE, value: fast}], resources: {requests: {cpu: 100m}}, readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}";
    let checks = recorded(&[], &[&deployment(container)]).view(Some(0)).checks;
    let texts: Vec<String> = checks.into_iter().map(|check| check.text).collect();

    for expected in [
        "has 2 replicas",
        "uses the image nginx",
        "sets the environment variable MODE to fast",
        "requests 100m of cpu",
        "configures readinessProbe.httpGet with path /, port 80",
        "sets readinessProbe.periodSeconds to 3",
    ] {
        assert!(texts.contains(&format!("Deployment shop {expected}")), "{expected}: {texts:#?}");
    }
}

#[test]
fn a_name_that_the_text_lacks_is_a_warning() {
    let mut draft = recorded(&[], &["kubectl create configmap settings --from-literal=color=blue"]);
    let mut warnings = |text: &str| -> Vec<String> {
        draft.edit(Some(0), &DraftEdit::Set(DraftField::Text, text.into())).unwrap();
        let problems = draft.view(Some(0)).problems.into_iter();
        problems.filter(|problem| problem.is_warning).map(|problem| problem.text).collect()
    };

    let found = warnings("Store `color=blue` in a ConfigMap.");
    assert!(found.len() == 1 && found[0].contains("doesn't mention settings,"), "{found:?}");
    assert_eq!(warnings("Store `color=blue` in the ConfigMap `settings`."), [""; 0]);
}

#[test]
fn a_port_that_the_text_lacks_is_a_warning() {
    let warnings = |text: &str| {
        let check = "{kind: Service, spec: {ports: [{port: 8080}]}}";
        let file = format!(
            "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {{name: x}}\n\
             steps: [{{name: s, text: {text}, checks: [{{expect: {check}}}], \
             solution: [kubectl expose deploy shop --port=8080]}}]"
        );
        authoring::unstated_requirements(&Scenario::parse(&file).unwrap())
    };

    let found = warnings("Expose shop.");
    assert!(found.len() == 1 && found[0].1.contains("doesn't mention 8080,"), "{found:?}");
    assert_eq!(warnings("Expose shop on port 8080."), []);
}

#[test]
fn a_spelling_that_the_text_lacks_is_a_warning() {
    let warnings = |text: &str| {
        let check = "{kind: Pod, spec: {containers: [{envFrom: [{configMapRef: {name: a}}]}]}}";
        let file = format!(
            "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {{name: x}}\n\
             steps: [{{name: s, text: {text}, checks: [{{expect: {check}}}]}}]"
        );
        authoring::unstated_requirements(&Scenario::parse(&file).unwrap())
    };

    let found = warnings("Give a Pod the keys of a as variables.");
    assert!(found.len() == 1 && found[0].1.contains("doesn't mention envFrom,"), "{found:?}");
    assert_eq!(warnings("Give a Pod the keys of a with envFrom."), []);
}

#[test]
fn a_network_policy() {
    let policy = manifest(
        "networking.k8s.io/v1",
        "NetworkPolicy",
        "spec: {podSelector: {matchLabels: {app: shop}}, ingress: [{from: [{podSelector: {matchLabels: {run: client}}}], ports: [{port: 80}]}]}",
    );
    let right = policy.replace(
        "matchLabels: {run: client}",
        "matchExpressions: [{key: run, operator: In, values: [client]}]",
    );
    check(
        &[],
        &[&policy],
        &[&right],
        &[
            &policy.replace("80}", "80}, {port: 81}"),
            &policy.replace("matchLabels: {app: shop}", ""),
        ],
    );
}

#[test]
fn objects_from_generators() {
    let cases = [
        (
            "kubectl create cronjob tick --image=busybox:1.36 --schedule='0 3 * * *' -- date",
            "0 3",
            "0 4",
        ),
        ("kubectl create job once --image=busybox:1.36 -- echo hello", "hello", "bye"),
        ("kubectl create ingress shop --rule='shop.example/cart*=shop:80'", "cart", "cars"),
        ("kubectl autoscale deploy shop --min=2 --max=5 --cpu=60%", "60", "70"),
        ("kubectl create pdb shop --selector=app=shop --min-available=1", "=1", "=2"),
        ("kubectl create priorityclass high --value=1000", "1000", "100"),
        ("kubectl annotate deploy shop owner=kim", "kim", "lee"),
    ];
    for (line, right, wrong) in cases {
        check(&[SHOP], &[line], &[], &[&line.replace(right, wrong)]);
    }
}

#[test]
fn a_custom_resource() {
    let definition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: teas.a.example}, spec: {group: a.example, scope: Namespaced, names: {kind: Tea, plural: teas}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}";
    let tea = manifest("a.example/v1", "Tea", "spec: {cups: 2}");
    check(&[], &[definition], &[], &[&definition.replace("Namespaced", "Cluster")]);
    check(&[definition], &[&tea], &[], &[&tea.replace('2', "3")]);
}

#[test]
fn a_claim_omits_its_volume() {
    let claim = manifest(
        "v1",
        "PersistentVolumeClaim",
        "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}",
    );
    let steps =
        check(&[], &[&claim], &[], &[&claim.replace("1Gi", "2Gi"), &claim.replace("Once", "Many")]);
    assert!(!steps.contains("storageClassName") && !steps.contains("volumeName"), "{steps}");
}

#[test]
fn nodes_and_faults() {
    let taint = "kubectl taint node node-1 slow=yes:NoSchedule";
    check(&[], &[taint], &[], &[&taint.replace("NoS", "PreferNoS")]);
    check(&[taint], &["kubectl taint node node-1 slow-"], &[], &[]);
    check(&["kubectl cordon node-1"], &["kubectl uncordon node-1"], &[], &[]);
    check(&[SHOP], &["kubectl drain node-2 --ignore-daemonsets"], &[], &["kubectl cordon node-2"]);
    check(&[], &["unplug"], &[], &[]);
}

#[test]
fn pods_with_generated_names() {
    check(
        &[SHOP, CLIENT],
        &["kubectl delete pod POD"],
        &["kubectl delete pod -l app=shop"],
        &["kubectl delete pod client"],
    );
    check(
        &[SHOP, CLIENT],
        &["kubectl label pod POD seen=yes"],
        &[],
        &["kubectl label pod client seen=yes"],
    );
}

#[test]
fn steps_that_only_look() {
    check(&[], &["kubectl get services -o wide"], &["k get svc"], &["kubectl get pods"]);
    check(
        &[],
        &["k --sort-by .metadata.name get svc"],
        &["kubectl get service"],
        &["echo k get svc"],
    );
    check(
        &[],
        &["kubectl get nodes -o name | head -1 > node.txt"],
        &["echo node/node-1 > node.txt"],
        &["echo x > node.txt"],
    );
}

#[test]
fn a_helm_release() {
    let install = "helm install shop ./app --set replicaCount=2";
    let steps = check(&["helm create app"], &[install], &[], &[&install.replace('2', "3")]);
    assert!(!steps.contains("Secret"), "{steps}");
}

#[test]
fn a_check_that_is_off_stays_off_and_accepts_other_values() {
    let mut draft = recorded(&[], &[SHOP]);
    let index = draft
        .view(Some(0))
        .checks
        .iter()
        .position(|check| check.text.contains("nginx:1.27"))
        .unwrap();
    draft.edit(Some(0), &DraftEdit::ToggleCheck(index)).unwrap();
    draft.suggest_checks(0, &mut draft.cluster_at(0).unwrap()).unwrap();
    assert_eq!(failures(&draft, &SHOP.replace("1.27", "1.25")), [""; 0]);

    draft
        .edit(Some(0), &DraftEdit::Set(DraftField::Text, "Run `nginx:1.27` as shop.".into()))
        .unwrap();
    let problems = draft.view(Some(0)).problems;
    assert_eq!(
        problems.iter().map(|problem| (problem.is_warning, problem.check)).collect::<Vec<_>>(),
        [(true, Some(index))]
    );
}

/// The exam's solutions cover many kinds and tools. Its alternatives are only reported, because
/// some reach the task's goal with other values.
#[test]
fn the_solutions_of_exam_tasks_get_valid_checks() {
    let stride = if is_full_run() { 1 } else { 20 };
    let mut errors = Vec::new();

    for name in scenario::catalog::task_names().step_by(stride) {
        let mut lesson =
            Draft::open(&scenario::catalog::text(name).unwrap()).unwrap().as_json().clone();
        scenario::Variant::draw(&lesson, None).fill(&mut lesson);
        lesson.fields_mut().retain(|(key, _)| !["variants", "metadata"].contains(&key.as_str()));
        let step = &mut lesson.entry("steps").as_array_mut().unwrap()[0];
        step.fields_mut().retain(|(key, _)| ["solution", "alternatives"].contains(&key.as_str()));

        let mut draft = Draft::from_json(lesson);
        draft.suggest_checks(0, &mut draft.cluster_at(0).unwrap()).unwrap();
        let checks = draft.view(Some(0)).checks.into_iter().filter(|check| check.is_on);
        println!("{name}: {}", checks.map(|check| check.text).collect::<Vec<_>>().join(" | "));

        for finding in scenario::validate_first_variant(&draft.to_yaml()).unwrap().findings {
            match finding.what.starts_with("alternative") {
                true => println!("  {}", finding.what.lines().next().unwrap()),
                false => errors.push(format!("{name}: {finding}")),
            }
        }
    }
    assert_eq!(errors, [""; 0]);
}
