//! Checks the workload, networking and storage diagrams against kubectl and real requests, with
//! more objects than fit: each one is drawn or counted, and so is each failing one.
//!
//! `DRAWINGS=DIR` writes each checked diagram to `DIR/WIDTH/NAME.svg`.

use base::Duration;
use diagram::diagrams::TOP;
use diagram::{Board, Figure, Scene, Size, layout, svg};
use protocol::{Command, Kind, Model, StatusIcon, Subscription, View};

use super::summaries::app;
use super::{Page, fits};

/// The canvas beside the editor in a lesson, on a phone, at 1366x768 and at 1920x1080.
const PANES: [(f64, f64); 4] = [(440.0, 370.0), (358.0, 520.0), (918.0, 590.0), (1424.0, 900.0)];

fn open(cluster: &str, manifests: &str, seconds: i64) -> Page {
    let manifests = manifests.trim().trim_end_matches("---").trim_end().replace('\n', "\n  ");
    let mut page = Page::open(&format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: one}}\ncluster: {cluster}\n\
         seed: 1\nview: {{diagram: job}}\nmanifests: |\n  {manifests}\n"
    ));
    page.until(Duration::secs(seconds));
    page
}

/// Returns a manifest from its `apiVersion`, kind, name and spec in YAML's flow style.
fn object(version: &str, kind: &str, name: &str, spec: &str) -> String {
    format!(
        "{{apiVersion: {version}, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}\n---\n"
    )
}

/// Returns the selector and Pod template of a workload.
fn template(name: &str, image: &str) -> String {
    format!(
        "selector: {{matchLabels: {{app: {name}}}}}, template: {{metadata: {{labels: {{app: {name}}}}}, \
         spec: {{containers: [{{name: c, image: '{image}'}}]}}}}"
    )
}

fn client(name: &str, script: &str) -> String {
    let spec =
        format!("containers: [{{name: c, image: 'busybox:1.36', command: [sh, -c, '{script}']}}]");
    object("v1", "Pod", name, &spec)
}

fn is_failing(figure: &Figure) -> bool {
    use StatusIcon::{CrashLoop, Failed, NotReady, Pending};
    figure
        .item
        .as_ref()
        .is_some_and(|it| matches!(it.state.mark, CrashLoop | Failed | NotReady | Pending))
}

fn of_kind(scene: &Scene, kind: Kind) -> impl Iterator<Item = &Figure> {
    scene
        .figures()
        .map(|it| &**it)
        .filter(move |it| it.item.as_ref().is_some_and(|item| item.kind == kind))
}

/// Returns the number of objects of a kind that are drawn with their names.
fn named(scene: &Scene, kind: Kind) -> usize {
    of_kind(scene, kind)
        .filter(|it| it.shapes.iter().any(|shape| shape.text_box().is_some()))
        .count()
}

impl Page {
    pub(super) fn show(&mut self, view: View, focus: &str) {
        (self.view, self.board) = (view, Board::default());
        self.send(Command::Subscribe(Vec::new()));
        self.send(Command::Subscribe(vec![Subscription::new(view, Some(focus.into()))]));
        self.until(self.at + Duration::secs(2));
    }

    /// Runs a command and lets its effects settle.
    pub(super) fn change(&mut self, line: &str, seconds: i64) {
        self.run(line).unwrap();
        self.until(self.at + Duration::secs(seconds));
    }

    /// Returns the number of rows that `kubectl get` prints, and how many lack `healthy`.
    fn count(&mut self, what: &str, healthy: &str) -> (usize, usize) {
        self.run(&format!("kubectl get {what} --no-headers")).unwrap();
        let rows = self.printed.lines().filter(|line| !line.starts_with("No resources"));
        (rows.clone().count(), rows.filter(|row| !row.contains(healthy)).count())
    }

    /// Checks the summary, and that the diagram fits each pane without overlap. Returns the scenes.
    #[track_caller]
    fn scenes(&self, name: &str, summary: &str) -> [Scene; 4] {
        let scenes = PANES.map(|(w, h)| layout(self.view, &self.board, Size { w, h: h + TOP }));
        for ((w, _), scene) in PANES.iter().zip(&scenes) {
            if let Some(dir) = std::env::var_os("DRAWINGS") {
                let dir = std::path::Path::new(&dir).join(w.to_string());
                std::fs::create_dir_all(&dir).unwrap();
                std::fs::write(
                    dir.join(format!("{name}.svg")),
                    svg(scene, self.answer(), diagram::STYLE),
                )
                .unwrap();
            }
        }
        for ((w, h), scene) in PANES.into_iter().zip(&scenes) {
            assert_eq!(scene.faults(), [""; 0], "{name} at {w}");
            assert!(
                scene.w <= w && scene.h <= h + TOP,
                "{name} at {w} needs {} x {}",
                scene.w,
                scene.h - TOP
            );
        }
        assert!(fits(&self.answer().text, summary), "{name} says {:?}", self.answer().text);
        scenes
    }
}

/// Checks that the drawn objects and the "+N more" buttons add up to all and to the failing ones.
#[track_caller]
fn assert_counted(scenes: &[Scene], (kind, name): (Kind, &str), want: (usize, usize)) {
    for scene in scenes {
        let drawn = of_kind(scene, kind);
        let drawn =
            drawn.fold((0, 0), |(all, bad), it| (all + 1, bad + usize::from(is_failing(it))));
        let buttons = scene
            .figures()
            .filter_map(|it| it.overflow.as_ref())
            .filter(|it| it.listing.kind == name);
        let sum = buttons
            .fold(drawn, |(all, bad), it| (all + it.hidden as usize, bad + it.failing as usize));
        assert_eq!(sum, want, "{name} at {}", scene.w);
    }
}

/// A default StorageClass.
const CLASS: &str = "apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
---
";
const PODS: (Kind, &str) = (Kind::Pod, "Pod");
const CLAIMS: (Kind, &str) = (Kind::Claim, "PersistentVolumeClaim");

#[test]
fn a_service_names_and_connects_its_pods_while_they_fit() {
    let load = client("client", "while true; do wget -qO /dev/null http://web; sleep 1; done");
    let mut page =
        open("{nodes: 3}", &(app("web", 80).replace("replicas: 2", "replicas: 7") + &load), 40);
    page.show(View::Service, "service/default/web");
    for scene in page.scenes("service-7", "web routes to all 7 Pods.") {
        assert_eq!(named(&scene, Kind::Pod), 7);
        assert_eq!(scene.ways.iter().filter(|way| way.to.starts_with("pod/")).count(), 7);
    }
    let backends = page.board.items().filter_map(|item| match &item.model {
        Model::Backend(backend) => Some((backend.requests, u32::from(backend.latest))),
        _ => None,
    });
    let (requests, latest) =
        backends.fold((0, 0), |sum, counts| (sum.0 + counts.0, sum.1 + counts.1));
    assert!((20..=30).contains(&requests) && latest == 1, "{requests} requests, {latest} latest");

    page.change("kubectl scale deployment web --replicas=60", 25);
    page.scenes("service-60", "web routes to all 60 Pods.");
    page.change("kubectl run odd --image=ngnix --labels=app=web", 10);
    let scenes = page.scenes("service-61", "Pod odd can't pull its image…");
    assert_counted(&scenes, PODS, page.count("pods -l app=web", "1/1"));
    assert_eq!([&scenes[0], &scenes[3]].map(|scene| named(scene, Kind::Pod)), [1, 61]);
    assert!(scenes.iter().all(|scene| scene.figure("pod/default/odd").unwrap().w > 100.0));
}

#[test]
fn unusual_services_are_described_truthfully() {
    let ports: Vec<String> =
        (1..=9).map(|n| format!("{{name: p{n}, port: {n}, targetPort: 80}}")).collect();
    let stuck = template("stuck", "nginx:1.27")
        .replace("spec: {", "spec: {nodeSelector: {no: node}, ")
        .replace("no:", "disk:");
    let manifests = [
        app("app-1", 80) + &app("app-2", 80),
        object("apps/v1", "Deployment", "stuck", &stuck),
        object("v1", "Service", "stuck", "selector: {app: stuck}, ports: [{port: 80}]"),
        object(
            "v1",
            "Service",
            "ports",
            &format!("type: NodePort, selector: {{app: app-1}}, ports: [{}]", ports.join(", ")),
        ),
        object("v1", "Service", "none", "selector: {tier: none}, ports: [{port: 80}]"),
        object("v1", "Service", "alias", "type: ExternalName, externalName: shop.example"),
    ];

    let mut page = open("{nodes: 2}", &manifests.concat(), 30);
    for (name, summary, pods) in [
        ("app-1", "app-1 routes to both Pods.", (2, 0)),
        ("ports", "ports routes to both Pods.", (2, 0)),
        ("stuck", "A Pod of Deployment stuck can't be scheduled.", (1, 1)),
        ("none", "Service none has no ready endpoints.", (0, 0)),
        ("alias", "alias is a DNS alias (CNAME) for shop.example.", (0, 0)),
    ] {
        page.show(View::Service, &format!("service/default/{name}"));
        assert_counted(&page.scenes(&format!("service-{name}"), summary), PODS, pods);
    }

    assert!(
        !svg(&page.scenes("service-alias", "alias…")[0], page.answer(), "")
            .contains("EndpointSlice")
    );
}

#[test]
fn an_endpoint_without_a_pod_is_not_called_a_pod() {
    let mut page = open("{nodes: 1}", &app("web", 80), 20);
    page.show(View::Service, "service/default/kubernetes");
    assert_eq!(page.answer().text, "kubernetes routes to 1 ready endpoint.");
}

#[test]
fn a_service_shows_the_label_that_tells_its_pods_from_the_others() {
    let pod = |role: &str| {
        object("v1", "Pod", role, "containers: [{name: c, image: nginx}]").replace(
            &format!("name: {role}"),
            &format!("name: {role}, labels: {{app: shop, role: {role}}}"),
        )
    };
    let service =
        object("v1", "Service", "shop", "selector: {app: shop, role: green}, ports: [{port: 80}]");
    let mut page = open("{nodes: 1}", &[pod("blue"), pod("green"), service].concat(), 30);
    page.show(View::Service, "service/default/shop");

    let scene = layout(View::Service, &page.board, Size { w: 700.0, h: 380.0 });
    let picture = svg(&scene, page.answer(), "");
    assert!(picture.contains(">role=green +1<") && picture.contains(">role=green<"), "{picture}");
}

#[test]
fn a_deployment_keeps_names_as_it_grows_and_shows_limits_only_in_a_rollout() {
    let mut page = open("{nodes: 3}", &app("web", 80).replace("replicas: 2", "replicas: 5"), 20);
    page.show(View::Deployment, "deployment/default/web");
    for n in 0..12 {
        page.change(&format!("kubectl set env deployment/web N={n}"), 12);
    }
    let scenes = page.scenes("deployment-5", "All 5 Pods are running nginx:1.27.");
    assert_counted(&scenes, (Kind::ReplicaSet, "ReplicaSet"), (page.count("rs", "").0, 0));
    for scene in &scenes {
        let picture = svg(scene, page.answer(), "");
        assert_eq!(named(scene, Kind::Pod), 5);
        assert!(picture.contains("5 of 5 ready") && !picture.contains("Rollout minimum"));
    }
    assert!(svg(&scenes[2], page.answer(), "").contains("changed env"));

    page.change("kubectl scale deployment web --replicas=60", 25);
    page.change("kubectl set image deployment/web web=ngnix:1.27", 25);
    let scenes = page.scenes("deployment-60", "A Pod of Deployment web can't pull its image…");
    assert_counted(&scenes, PODS, page.count("pods", "1/1"));
    assert_eq!(named(&scenes[3], Kind::Pod), 75);
    assert!(svg(&scenes[3], page.answer(), "").contains("Rollout minimum: 45"));

    page.change(
        "kubectl rollout undo deployment/web && kubectl scale deployment web --replicas=0",
        15,
    );
    assert_counted(&page.scenes("deployment-0", "web is scaled to 0 replicas."), PODS, (0, 0));
}

#[test]
fn a_daemonset_names_its_nodes_and_reports_a_failing_pod() {
    for nodes in [10, 30] {
        let set = object("apps/v1", "DaemonSet", "logs", &template("logs", "nginx:1.27"));
        let mut page = open(&format!("{{nodes: {nodes}}}"), &set, 25);
        page.show(View::DaemonSet, "daemonset/default/logs");
        page.change("kubectl taint node node-9 gpu=yes:NoExecute", 8);
        page.change("kubectl set image daemonset/logs c=ngnix:1.27", 15);
        let summary = "A Pod of DaemonSet logs can't pull its image…";
        let scenes = page.scenes(&format!("daemonset-{nodes}"), summary);
        assert_counted(&scenes, (Kind::Node, "Node"), (nodes, 0));
        assert_counted(&scenes, PODS, page.count("pods", "1/1"));
        for scene in &scenes[if nodes == 10 { 0 } else { 2 }..] {
            assert_eq!((named(scene, Kind::Node), named(scene, Kind::Pod)), (nodes, nodes - 1));
        }
        assert!(of_kind(&scenes[0], Kind::Pod).any(|pod| is_failing(pod) && pod.w > 50.0));
    }
}

#[test]
fn the_summary_counts_all_pods_that_start_in_parallel() {
    let probe = "readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 600}";
    let spec = format!(
        "replicas: 3, podManagementPolicy: Parallel, selector: {{matchLabels: {{app: db}}}}, \
         template: {{metadata: {{labels: {{app: db}}}}, \
         spec: {{containers: [{{name: db, image: nginx, {probe}}}]}}}}"
    );
    let mut page = open("{nodes: 3}", &object("apps/v1", "StatefulSet", "db", &spec), 30);

    page.show(View::StatefulSet, "statefulset/default/db");
    assert_eq!(page.answer().text, "0 of 3 Pods are ready.");
}

#[test]
fn every_claim_is_drawn_or_counted() {
    let request = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";
    let claims =
        ["data", "logs"].map(|name| format!("{{metadata: {{name: {name}}}, spec: {{{request}}}}}"));
    let spec = format!(
        "replicas: 3, serviceName: db, podManagementPolicy: Parallel, {}, volumeClaimTemplates: [{}]",
        template("db", "nginx:1.27"),
        claims.join(", ")
    );
    let lost = object(
        "v1",
        "PersistentVolumeClaim",
        &"z".repeat(253),
        &format!("storageClassName: none, {request}"),
    );
    let mut page = open(
        "{nodes: 3, provider: none}",
        &(object("apps/v1", "StatefulSet", "db", &spec) + CLASS + &lost),
        5,
    );

    for replicas in [3, 12, 60] {
        page.change(&format!("kubectl scale statefulset db --replicas={replicas}"), 40);
        page.show(View::StatefulSet, "statefulset/default/db");
        let scenes = page
            .scenes(&format!("statefulset-{replicas}"), &format!("Each of the {replicas} Pods…"));
        assert_counted(&scenes, PODS, page.count("pods", "1/1"));
        assert_counted(&scenes, CLAIMS, page.count("pvc -l app=db", "Bound"));

        page.show(View::Storage, "namespace/default");
        let (all, unbound) = page.count("pvc", "Bound");
        let scenes = page
            .scenes(&format!("storage-{replicas}"), "PersistentVolumeClaim zzz… has no volume…");
        assert_counted(&scenes, CLAIMS, (all, unbound));
        assert_counted(&scenes, (Kind::Volume, "PersistentVolume"), page.count("pv", "Bound"));
        assert!(scenes.iter().all(|it| of_kind(it, Kind::Claim).any(|claim| is_failing(claim) && claim.w > 50.0)));
    }
}

#[test]
fn the_last_of_sixty_ingress_paths_is_shown_if_it_fails() {
    let rule = |n: usize| {
        let backend = format!(
            "{{service: {{name: {}, port: {{number: 80}}}}}}",
            if n == 59 { "gone" } else { "web" }
        );
        format!(
            "{{host: h{n}.example, http: {{paths: [{{path: /, pathType: Prefix, backend: {backend}}}]}}}}"
        )
    };
    let rules: Vec<String> = (0..60).map(rule).collect();
    let ingress = object(
        "networking.k8s.io/v1",
        "Ingress",
        "shop",
        &format!("rules: [{}]", rules.join(", ")),
    );
    let mut page = open("{nodes: 2, addons: [dns, ingress]}", &(app("web", 80) + &ingress), 40);
    page.show(View::Ingress, "ingress/default/shop");
    let scenes = page.scenes("ingress-60", "Ingress shop routes to a backend that doesn't exist.");
    assert_counted(&scenes, (Kind::Rule, "Ingress"), (60, 1));
    assert!(scenes.iter().all(|scene| of_kind(scene, Kind::Rule).any(is_failing)));
    assert!(
        scenes.windows(2).all(|pair| named(&pair[0], Kind::Rule) < named(&pair[1], Kind::Rule))
    );
}

#[test]
fn every_pod_of_a_job_and_every_job_of_a_cronjob_is_drawn_or_counted() {
    let pods = |script: &str| {
        format!(
            "template: {{spec: {{restartPolicy: Never, containers: [{{name: c, image: 'busybox:1.36', command: [sh, -c, '{script}']}}]}}}}"
        )
    };
    let indexed = pods("test $JOB_COMPLETION_INDEX != 59");
    let job = format!(
        "completions: 60, parallelism: 30, completionMode: Indexed, backoffLimit: 2, {indexed}"
    );
    let cron = format!(
        "schedule: '* * * * *', failedJobsHistoryLimit: 20, jobTemplate: {{spec: {{backoffLimit: 0, {}}}}}",
        pods("exit 3")
    );
    let manifests =
        object("batch/v1", "Job", "split", &job) + &object("batch/v1", "CronJob", "report", &cron);
    let mut page = open("{nodes: 2}", &manifests, 630);
    page.show(View::Job, "job/default/split");
    let scenes = page.scenes("job-60", "Job split has failed: BackoffLimitExceeded.");
    assert_counted(&scenes, PODS, page.count("pods -l job-name=split", "Completed"));
    page.show(View::CronJob, "cronjob/default/report");
    let scenes = page.scenes("cronjob-10", "CronJob report has failed: BackoffLimitExceeded.");
    let jobs = page.count("jobs", "").0 - 1;
    assert_counted(&scenes, (Kind::Job, "Job"), (jobs, jobs));
}

#[test]
fn the_policy_matrix_agrees_with_real_connections() {
    let names: Vec<String> = (1..=30).map(|n| format!("workload-{n}")).collect();
    let apps: String =
        names.iter().map(|name| app(name, 80).replace("replicas: 2", "replicas: 1")).collect();
    let policy = |n: usize| {
        let from = format!("{{podSelector: {{matchLabels: {{app: workload-{}}}}}}}", n - 1);
        let spec = format!(
            "podSelector: {{matchLabels: {{app: workload-{n}}}}}, ingress: [{{from: [{from}]}}]"
        );
        object("networking.k8s.io/v1", "NetworkPolicy", &format!("in-{n}"), &spec)
    };
    let mut page = open("{nodes: 3}", &(apps + &(22..=30).map(policy).collect::<String>()), 30);
    page.show(View::NetworkPolicies, "namespace/default");
    // Each of the 9 protected workloads denies 28 others. Each of the 30 has 31 destinations.
    let scenes = page.scenes("reach-30", "252 of 930 connections are denied by 9 …");
    assert_counted(&scenes, PODS, (30, 0));
    assert_counted(&scenes, (Kind::Object, "NetworkPolicy"), (9, 0));
    let cell = |from: usize, to: usize| {
        format!("way/deployment/default/workload-{from}>deployment/default/workload-{to}")
    };
    for (from, to) in [(29, 30), (28, 30), (30, 22), (22, 23), (30, 1)] {
        page.show(View::NetworkPolicies, "namespace/default");
        let is_allowed = page.board.item(&cell(from, to)).unwrap().edges[0].live;
        let line = format!("kubectl exec deployment/workload-{from} -- curl -s -m 2 workload-{to}");
        assert_eq!(page.run(&line).is_ok(), is_allowed, "{line}");
    }
    page.scenes(
        "reach-denied",
        "A NetworkPolicy keeps workload-28 from reaching workload-30 on port 80.",
    );
}
