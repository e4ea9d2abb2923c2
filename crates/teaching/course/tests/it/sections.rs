//! The sections of a chapter, and the scenes that their headings select.

use protocol::SCENES;

use crate::{files, render};

fn chapter(text: &str) -> course::Chapter {
    course::chapter("notes.md", &files(&[("notes.md", text)]))
}

/// Returns the scene beside each section, or `-`.
fn scenes(text: &str) -> Vec<&'static str> {
    let name =
        |section: &protocol::ChapterSection| section.live_scene().map_or("-", |it| SCENES[it]);
    chapter(text).sections.iter().map(name).collect()
}

/// Checks the last heading of each path, such as `Docker > Volumes`.
#[track_caller]
fn check(expected: &str, paths: &[&str]) {
    for path in paths {
        let heading = |(depth, title)| format!("{} {title}\n", "#".repeat(depth + 1));
        let text: String = path.split(" > ").enumerate().map(heading).collect();
        assert_eq!(scenes(&text).last(), Some(&expected), "{path}");
    }
}

#[test]
fn spelling_and_decoration_do_not_matter() {
    check("pod", &["Pods", "POD", "What is a Pod?", "2.1. Pods", "📦 **Pods**", "b) `Pod`"]);
    check("api-server", &["kube-apiserver", "The API Server", "1️⃣ Kube API-server"]);
    check("configmap", &["ConfigMaps", "Config Map", ":memo: config-maps"]);
    check("ingress", &["Ingress", "Ingresses", "Ingress Controllers"]);
    check("job", &["Jobs", "CronJobs", "Jobs & Cron Jobs"]);
    check("storage", &["Volumes", "PersistentVolume and PersistentVolumeClaim", "PVs/PVCs"]);
    check("storage", &["emptyDir volumes", "StorageClasses"]);
    check("cluster", &["Master Components", "Kubernetes Architecture", "Worker nodes"]);
}

#[test]
fn the_longest_name_decides() {
    check("cloud-controller-manager", &["Cloud Controller Manager", "cloud-controller-manager"]);
    check("controller-manager", &["Controller Manager", "kube-controller-manager"]);
    check("controller-manager", &["The Deployment controller"]);
    check("scheduler", &["Kubernetes Architecture - Scheduler"]);
    check("scheduler", &["Pod scheduling"]);
}

#[test]
fn a_label_or_a_description_may_accompany_the_topic() {
    check("service", &["Lab 3: Services", "Services: exposing Pods", "Service (headless)"]);
    check("etcd", &["etcd – the cluster's memory", "Control plane: etcd"]);
    check("pod", &["Pods are ephemeral"]);
    check("-", &["Protocols: on the nodes", "Node – Pod affinity"]);
    check("kubelet", &["How the kubelet starts Pods"]);
}

#[test]
fn another_subject_selects_nothing() {
    check("-", &["Service Accounts", "Service Mesh", "Managed Services", "Cluster services"]);
    check("-", &["Pod Security", "Pod Disruption Budgets", "Vertical Pod Autoscaler"]);
    check("-", &["Deployment options", "Create a cluster", "Installing etcd", "Sealed Secrets"]);
    check("-", &["Docker volumes", "Linux namespaces", "Node affinity", "Pod running"]);
}

#[test]
fn two_topics_select_nothing() {
    check("-", &["Pods vs. Deployments", "ConfigMaps and Secrets", "kubelet, kube-proxy"]);
    check("-", &["etcd vs. Consul", "Kubernetes architecture: Pods"]);
}

#[test]
fn a_comparison_within_a_topic_selects_it() {
    check("storage", &["PV vs PVC"]);
    check("cluster", &["Control plane vs. data plane"]);
}

#[test]
fn parents_disambiguate() {
    check("-", &["Docker > Volumes", "Network Policies > Ingress", "Installation > Deployment"]);
    check("-", &["Bookshop > Architecture", "Helm > Components", "Secrets > Volumes"]);
    check("storage", &["Docker > Kubernetes > Volumes", "Docker and Kubernetes > Volumes"]);
    check("controller-manager", &["Controller Manager > Replication controller"]);
    check("cluster", &["Introduction to Kubernetes > Components"]);
    assert_eq!(scenes("# Training\n## Components\n### etcd"), ["-", "cluster", "etcd"]);
}

#[test]
fn only_a_subheading_that_continues_its_parent_shares_its_scene() {
    check("service", &["Services > How it works", "Services > Endpoints"]);
    check("-", &["Services > Homework", "Services > Further reading", "How it works"]);
}

#[test]
fn a_section_with_its_own_commands_has_no_scene() {
    let text = "# Pods\n\nText\n\n## Create a Pod\n\n```sh\nkubectl get pods\n```\n\n## Services";
    assert_eq!(scenes(text), ["pod", "-", "service"]);
}

#[test]
fn an_author_can_name_a_scene_or_none() {
    let text = "# Agents\n<!-- scene: DaemonSet -->\nText\n# Pods\n\n<!--scene:none-->\n\
        # Memory <!-- scene: 6 -->\n# Jobs\n```\n<!-- scene: none -->\n```";
    assert_eq!(scenes(text), ["daemonset", "-", "etcd", "job"]);
    assert!(render(&chapter(text).nodes).starts_with("H1#agents(Agents)Paragraph(Text)H1"));
}

#[test]
fn a_comment_or_a_heading_selects_a_scene_of_the_second_lecture() {
    let text = "# Health\n<!-- scene: probes -->\nText\n## Architecture\nText\n# RBAC\nText";
    assert_eq!(scenes(text), ["probes", "probes", "rbac"]);
}

#[test]
fn the_scene_of_a_section_with_commands_is_only_presented() {
    for heading in ["# Lab\n<!-- scene: cluster -->", "# Kubernetes architecture"] {
        let chapter = chapter(&format!("{heading}\n```sh\nkubectl get pods\n```"));
        assert_eq!((chapter.sections[0].scene, chapter.sections[0].live_scene()), (Some(0), None));
    }
}

#[test]
fn an_unknown_scene_is_reported_in_its_section() {
    let chapter = chapter("# Pods\n<!-- scene: pdo -->\n# Jobs");
    let section = &chapter.sections[0];

    assert_eq!(section.scene, None);
    assert!(render(&chapter.nodes[section.text.clone()]).contains("no scene named \"pdo\""));
}

#[test]
fn text_without_a_heading_is_a_section_named_after_its_file() {
    let chapter = course::chapter("03-pods.md", &files(&[("03-pods.md", "Text")]));
    assert_eq!(chapter.sections[0].scene.map(|index| SCENES[index]), Some("pod"));
}

#[test]
fn headings_select_the_scenes_of_the_second_lecture() {
    check("containers", &["Containers", "What is a container?", "Containers vs. VMs"]);
    check("manifests", &["Day Two - Kubernetes Manifests", "Writing YAML manifests"]);
    check("probes", &["Probes and Self Healing", "Pod health checks", "Pods > Liveness probes"]);
    check("resources", &["Resource requests and limits", "Requests & Limits", "CPU limits"]);
    check("service-types", &["Service types", "Service (ClusterIP)", "Services > LoadBalancer"]);
    check("autoscaling", &["Horizontal Pod Autoscaler", "HPA", "Autoscaling"]);
    check("network-policy", &["Network Policies", "Security: NetworkPolicy"]);
    check("rbac", &["RBAC", "RBAC authorization", "Roles and RoleBindings"]);

    check("-", &["Resources", "Kubernetes Resources", "Container runtimes", "Cluster Autoscaler"]);
    check("-", &["Azure RBAC", "Docker > Health checks", "Production readiness", "Rate limits"]);
    check("pod", &["Pods and containers", "Pods > Containers", "Pod manifests"]);
}

#[test]
fn more_of_something_is_not_more_about_it() {
    check("-", &["Creating more pods", "Running more Pods"]);
    check("pod", &["More about Pods", "More on Pods", "Pods in more detail"]);
}

#[test]
fn a_purpose_a_subtopic_or_another_language_selects_a_scene() {
    check("deployment", &["Running Pods: Deployments", "ReplicaSet"]);
    check("cluster", &["Kubernetes Processes", "Arquitectura básica de Kubernetes"]);
    check("storage", &["Volúmenes en Kubernetes"]);
    check("service", &["Exposing Pods: Services", "Los servicios"]);
}

/// Checks what each section's slide plays: a scene with its step numbers, `run` or `-`.
#[track_caller]
fn check_played(text: &str, expected: &str) {
    let describe = |section: &protocol::ChapterSection| match section.scene {
        Some(scene) if section.plays_scene => {
            let steps: String = section.steps.iter().map(|step| (step + 1).to_string()).collect();
            format!("{}/{steps}", SCENES.get(scene).unwrap_or(&"own"))
        }
        _ if section.command_step.is_some() => "run".to_owned(),
        _ => "-".to_owned(),
    };
    assert_eq!(Vec::from_iter(chapter(text).sections.iter().map(describe)).join(" "), expected);
}

#[test]
fn a_step_plays_once_unless_a_comment_asks_again() {
    check_played("# Pods\n# What is a Pod?\n# Again\n<!-- scene: pod -->", "pod/1234 - pod/1234");
    check_played("# Job\n# CronJob", "job/14 job/23");
    check_played("# Jobs and CronJobs", "job/1234");
    check_played("# A\n<!-- scene: 11/3 -->\n# Deployments", "deployment/3 deployment/124");
    check_played("# A\n<!-- scene: deployment/2-3 -->", "deployment/23");
}

#[test]
fn a_section_without_a_topic_inherits_a_scene_but_does_not_repeat_it() {
    let text = "# etcd\nText\n## Odds and ends\nText\n## Homework\nText\n# Next\nText";
    assert_eq!(scenes(text), ["etcd", "etcd", "-", "-"]);
    check_played(text, "etcd/1234 - - -");
}

#[test]
fn commands_replace_only_a_guessed_scene() {
    let block = "```sh\nkubectl get pods\n```";
    check_played(&format!("# Pods\n{block}"), "run");
    check_played(&format!("# Pods\n<!-- scene: pod/1 -->\n{block}"), "pod/1");
    check_played(&format!("# Pods\n<!-- scene: none -->\n{block}"), "-");
}

#[test]
fn a_slide_does_not_run_what_sets_up_a_computer() {
    for script in
        ["sudo apt install kubectl", "git clone a.git\ncd a", "gcloud init", "terraform apply"]
    {
        check_played(&format!("# A\n```sh\n{script}\n```"), "-");
    }
    for script in ["export NAME=web", "kubectl exec a -- cat /etc/hosts"] {
        check_played(&format!("# A\n```sh\n{script}\n```"), "run");
    }
}

#[test]
fn the_text_of_a_lecture_copy_is_private() {
    let text = include_str!("../../../../../tests/compat/f14bd5c7/lecture.md");
    for text in [text, &text.replace("speaker notes", "")] {
        assert_eq!(chapter(text).sections.iter().filter(|it| it.is_text_private).count(), 20);
    }
    assert!(!chapter("# A\n<!-- scene: pod -->\nText").sections[0].is_text_private);
}

const SCENARIO: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: mine}\n";
const STEPS: &str = "scene:\n  steps:\n  - text: One\n  - text: Two\n";

#[test]
fn a_file_or_a_fence_is_an_own_scene() {
    let scene = format!("{SCENARIO}{STEPS}");
    check_played(&format!("# Pods\n```orrery\n{scene}```"), "own/12");
    check_played(&format!("```orrery\n{scene}```"), "own/12");

    let text = "# A\n<!-- scene: s/hpa.yaml/1 -->\n# B\n<!-- scene: s/hpa.yaml/2 -->";
    let chapter = course::chapter("a/b.md", &files(&[("a/b.md", text), ("a/s/hpa.yaml", &scene)]));
    assert_eq!(chapter.scenes.len(), 1);
    assert_eq!(chapter.sections[1].scene, Some(protocol::FIRST_OWN_SCENE));
    assert_eq!(chapter.sections[1].steps, [1]);
}

#[test]
fn a_mistake_names_its_line() {
    let fence = format!("```orrery\n{SCENARIO}{STEPS}    rnu: x\n```");
    for (request, line) in
        [("<!-- scene: 11/9 -->", 3), ("<!-- scene: a.yaml -->", 3), (&fence, 11)]
    {
        let shown = render(&chapter(&format!("# A\n\n{request}")).nodes);
        assert!(shown.contains(&format!("notes.md, line {line}: ")), "{shown}");
    }
}

#[test]
fn the_commands_of_all_slides_are_one_scene_with_their_files() {
    let text = "# A\n```sh\nkubectl apply -f web.yaml\nkubectl logs <pod>\nkubectl get pods\n```\n\
        # B\n```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: shown}\n```\n\
        # C\n```sh\nkubectl apply -f shown.yaml\n```";
    let files = files(&[("day 1/a.md", text), ("day 1/web.yaml", "a: b"), ("day 1/b.yaml", "")]);
    let file = course::command_scene(&course::chapter("day 1/a.md", &files), &files, SCENARIO).text;

    let scene = scenario::Scene::parse(&file).unwrap();
    assert_eq!(Vec::from_iter(scene.outline.steps.iter().map(|it| it.stages.len())), [1, 2, 1]);
    assert_eq!(Vec::from_iter(scene.scenario.files.iter().map(|(name, _)| &**name)), ["web.yaml"]);
    assert!(file.contains("{name: shown}"), "{file}");
}

#[test]
fn a_stage_says_that_its_command_uses_a_file_from_another_folder() {
    let text = "# A\n```sh\nkubectl apply -f web.yaml\nkubectl get pods\n```";
    let files = files(&[("a.md", text), ("other/web.yaml", "a: b")]);
    let file = course::command_scene(&course::chapter("a.md", &files), &files, SCENARIO).text;

    let scene = scenario::Scene::parse(&file).unwrap();
    let stages = &scene.outline.steps[1].stages;
    let note = "This command uses other/web.yaml, because web.yaml isn't in its folder.";
    assert_eq!([stages[0].text(), stages[1].text()], [note, "kubectl get pods"]);
}

#[test]
fn a_step_is_named_after_its_first_command() {
    let text = "# A\n```sh\nkubectl get pods web\nkubectl get nodes\n```\n\
        # B\n```sh\nkubectl apply -f web.yaml\n```\n\
        # C\n```sh\n./setup.sh\n```";
    let files = files(&[("a.md", text)]);
    let file = course::command_scene(&course::chapter("a.md", &files), &files, SCENARIO).text;

    let scene = scenario::Scene::parse(&file).unwrap();
    let names = Vec::from_iter(scene.outline.steps.iter().map(|step| step.name.as_str()));
    assert_eq!(names, ["Start", "kubectl get pods", "kubectl apply", "Commands"]);
}

const POD: &str = "```yaml\napiVersion: v1\nkind: Pod\nmetadata: {name: web}\n\
    spec: {containers: [{name: web, image: nginx}]}\n```";

fn scene_of_slides(slides: &[&str]) -> scenario::Scene {
    let text = format!("---\nmarp: true\n---\n{}", slides.join("\n\n---\n"));
    let files = files(&[("a.md", text.as_str())]);
    let file = course::command_scene(&course::chapter("a.md", &files), &files, SCENARIO).text;
    scenario::Scene::parse(&file).unwrap()
}

/// Checks the sentence of each press, which is its command unless the slide has a better one.
#[track_caller]
fn check_presses(slides: &[&str], expected: &[&str]) {
    let scene = scene_of_slides(slides);
    assert_eq!(Vec::from_iter(scene.stages(0).skip(1).map(|(_, stage)| stage.text())), expected);
}

#[test]
fn a_new_label_does_not_recreate_a_pod() {
    let labeled = POD.replace("{name: web}\n", "{name: web, labels: {app: web}}\n");
    check_presses(&[POD, &labeled], &["kubectl apply -f pod-web.yaml"; 2]);
}

#[test]
fn the_files_that_the_speaker_notes_name_can_be_used_by_hand() {
    let text = "---\nmarp: true\n---\n```sh\nkubectl get pods\n```\n\n\
        <!--\n```shell\nkubectl apply -f ./snippets/web.yaml\n```\n-->";
    let files = files(&[("a.md", text), ("snippets/web.yaml", "a: b"), ("snippets/b.yaml", "")]);
    let file = course::command_scene(&course::chapter("a.md", &files), &files, SCENARIO).text;

    let scene = scenario::Scene::parse(&file).unwrap();
    let names = Vec::from_iter(scene.scenario.files.iter().map(|(name, _)| &**name));
    assert_eq!(names, ["snippets/web.yaml"]);
}

/// Checks the presses, and that they all succeed.
#[track_caller]
fn check_working_presses(slides: &[&str], expected: &[&str]) {
    check_presses(slides, expected);

    let reports = scene_of_slides(slides).verify().unwrap();
    assert!(reports.iter().all(|report| report.problems.is_empty()), "{reports:?}");
}

/// Puts an object before the manifest in a code block.
fn preceded_by(kind: &str, name: &str, block: &str) -> String {
    let start = format!("```yaml\napiVersion: v1\nkind: {kind}\nmetadata: {{name: {name}}}\n---\n");
    block.replace("```yaml\n", &start)
}

#[test]
fn a_slides_own_manifest_is_applied_and_a_second_version_replaces_it() {
    let changed = POD.replace("nginx}", "nginx, workingDir: /tmp}");
    let presses = ["kubectl apply -f pod-web.yaml", "kubectl replace --force -f pod-web.yaml"];
    check_working_presses(&[POD, &changed], &presses);
}

#[test]
fn a_changed_pod_is_replaced_wherever_it_is_in_its_block() {
    let first = preceded_by("ConfigMap", "site", POD);
    let changed = first.replace("nginx}", "nginx, workingDir: /tmp}");
    let replace = "kubectl replace --force -f configmap-site.yaml";

    check_working_presses(&[&first, &changed], &["kubectl apply -f configmap-site.yaml", replace]);
    check_working_presses(&[POD, &changed], &["kubectl apply -f pod-web.yaml", replace]);
}

#[test]
fn a_stateful_set_is_replaced_only_if_an_immutable_field_changes() {
    let first = "```yaml\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  \
        serviceName: db\n  selector: {matchLabels: {app: db}}\n  template:\n    \
        metadata: {labels: {app: db}}\n    spec: {containers: [{name: db, image: redis}]}\n```";
    let scaled = first.replace("serviceName: db", "serviceName: db\n  replicas: 2");
    let renamed = first.replace("serviceName: db", "serviceName: redis");

    let apply = "kubectl apply -f statefulset-db.yaml";
    let replace = "kubectl replace --force -f statefulset-db.yaml";
    check_working_presses(&[first, &scaled, &renamed], &[apply, apply, replace]);
}

#[test]
fn every_object_in_a_block_gets_its_namespace() {
    let pod = POD.replace("{name: web}\n", "{name: web, namespace: shop}\n");
    check_working_presses(
        &[&preceded_by("ConfigMap", "site", &pod)],
        &["kubectl create namespace shop", "kubectl apply -f configmap-site.yaml"],
    );
    check_working_presses(
        &[&preceded_by("Namespace", "shop", &pod), &pod],
        &["kubectl apply -f namespace-shop.yaml", "kubectl apply -f pod-web.yaml"],
    );
}

#[test]
fn a_manifest_that_a_slide_builds_up_is_applied_once_it_is_complete() {
    let (start, _) = POD.split_once("spec:").unwrap();
    let slide = format!("{start}```\n\n{POD}");
    check_presses(&[&slide], &["kubectl apply -f pod-web.yaml"]);
    assert!(scene_of_slides(&[&slide]).text.contains("image: nginx"));
}

#[test]
fn a_manifest_gets_its_namespace_unless_the_deck_creates_it() {
    let pod = POD.replace("{name: web}", "{name: web, namespace: shop}");
    let apply = "kubectl apply -f pod-web.yaml";
    check_presses(&[&pod], &["kubectl create namespace shop", apply]);
    check_presses(
        &["```sh\nkubectl create ns shop\n```", &pod],
        &["kubectl create ns shop", apply],
    );
}

#[test]
fn a_manifest_is_left_to_the_commands_that_create_its_objects() {
    for command in ["kubectl create -f pod.yaml", "kubectl run web --image=nginx"] {
        check_presses(&[POD, "Text", &format!("```sh\n{command}\n```")], &[command]);
    }
}

#[test]
fn a_manifest_is_applied_although_another_kind_gets_its_name() {
    for command in ["kubectl expose pod web --port=80", "kubectl create configmap web"] {
        let slide = format!("```sh\n{command}\n```");
        check_presses(&[POD, &slide], &["kubectl apply -f pod-web.yaml", command]);
    }
}

#[test]
fn a_manifest_that_cannot_work_or_whose_slide_names_a_scene_is_not_applied() {
    check_presses(&[&POD.replace("Pod", "Certificate")], &[]);
    check_presses(&[&POD.replace("nginx", "'<your-image>'")], &[]);
    check_presses(&[&format!("<!-- scene: pod -->\n{POD}")], &[]);
}

#[test]
fn a_comment_above_a_command_is_its_sentence() {
    let block =
        "```sh\n# List the Pods\nkubectl get pods\n# kubectl top nodes\nkubectl get nodes\n```";
    check_presses(&[block], &["List the Pods", "kubectl get nodes"]);
    check_presses(&["```sh\n# watch the Pods\nkubectl get pods\n```"], &["watch the Pods"]);
}

#[test]
fn a_program_that_only_mentions_a_cluster_tool_gets_no_press() {
    check_presses(&["```sh\nworkshop exercise docker\n```"], &[]);
}

/// Checks the names of the nodes after a slide that creates a cluster.
#[track_caller]
fn check_nodes(slide: &str, expected: &[&str]) {
    let scene = scene_of_slides(&[slide, "```sh\nkubectl get nodes -o name\n```"]);
    let reports = scene.verify().unwrap();
    let lines = reports.last().unwrap().transcript.lines();
    assert_eq!(Vec::from_iter(lines.filter_map(|line| line.strip_prefix("node/"))), expected);
}

#[test]
fn a_slide_that_creates_a_cluster_gets_its_name_and_its_nodes() {
    let k3d = "```sh\nk3d cluster create demo --servers 1 --agents 2\n```";
    check_nodes(k3d, &["k3d-demo-agent-0", "k3d-demo-agent-1", "k3d-demo-server-0"]);
    check_nodes("```sh\nminikube start -p lab --nodes 2\n```", &["lab", "lab-m02"]);

    let kind = "```yaml\nkind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n\
        nodes: [{role: control-plane}, {role: worker}]\n```\n\
        ```sh\nkind create cluster --name lab --config=lab.yaml\n```";
    check_nodes(kind, &["lab-control-plane", "lab-worker"]);
}

#[test]
fn a_title_slide_says_whose_architecture_a_deck_means() {
    let deck = |title: &str| format!("---\nmarp: true\n---\n\n# {title}\n\n---\n\n# Architecture");
    check_played(&deck("Bookshop"), "- -");
    check_played(&deck("Kubernetes basics"), "- cluster/1234");
}

#[test]
fn scene_paths_are_those_of_the_expanded_text() {
    let text = "## A\n\n<!-- scene: shown.yaml -->\n\n\
        {% comment %}\n\n## B\n\n<!-- scene: hidden.yaml -->\n\n{% endcomment %}\n";
    assert_eq!(course::scene_paths("talks/a.md", text), ["talks/shown.yaml", "shown.yaml"]);
}
