//! The contents of the Manifest pane.

mod pairs;

use protocol::{
    Command, Fit, LineChange, Manifest, ManifestLine, ManifestQuery, TimeCommand, View,
};

use crate::handles::Demo;
use crate::page::Page;

const WEB: [&str; 2] = [
    "kubectl create deployment web --image=nginx --port=80 --replicas=3",
    "kubectl create service clusterip web --tcp=80:80",
];
const FILE: &str = "# The shop.
kind: Service
apiVersion: v1
metadata: {name: shop}
spec:
    ports:
      - port: 80 # HTTP
        targetPort: 80
";

/// Formats lines after a column for their diff, or `!` for a mismatch.
fn print(lines: &[ManifestLine]) -> String {
    let mark = |line: &ManifestLine| match (line.change, line.fit) {
        (Some(LineChange::Removed), _) => '-',
        (Some(LineChange::Added), _) => '+',
        (None, Fit::Differs) => '!',
        (None, _) => ' ',
    };
    lines.iter().map(|line| format!("\n{}{}", mark(line), line.text())).collect()
}

fn open(page: &mut Page) -> Manifest {
    page.manifest(ManifestQuery::default())
}

fn preview(page: &mut Page, line: &str) -> Manifest {
    page.manifest(ManifestQuery { preview: Some(line.into()), ..ManifestQuery::default() })
}

fn apply(file: &str, yaml: &str) -> String {
    format!("printf %s {} > {file}; kubectl apply -f {file}", base::words::shell_quote(yaml))
}

#[test]
fn the_subject_has_no_defaults_and_a_related_object_only_the_connecting_lines() {
    let mut demo = Demo::new(&WEB, View::Service, Some("service/default/web"));
    assert_eq!(demo.page.sent_manifest, None);

    let query = ManifestQuery { shows_defaults: true, ..ManifestQuery::default() };
    let [service, deployment] = &demo.page.manifest(query).documents[..] else { panic!() };
    let want = "
 apiVersion: v1
 kind: Service
 metadata:
   name: web
   labels:
     app: web
 spec:
   selector:
     app: web
   ports:
   - name: 80-80
     port: 80
     targetPort: 80";
    assert_eq!(print(&service.lines), want);

    let want = "
 spec:
   template:
     metadata:
       labels:
         app: web
     spec:
       containers:
       - name: nginx
         ports:
         - containerPort: 80";
    assert_eq!(print(&deployment.lines), want);
    assert_eq!(deployment.lines[4].copies.len(), 3);

    let selector = &service.lines[8];
    assert_eq!(selector.name, "spec.selector");
    assert_eq!(selector.about, "The labels of the Pods that get the traffic. 3 Pods match.");
    assert_eq!(selector.partners.len(), 4);

    let defaults = print(&service.defaults);
    assert!(["clusterIP:", "protocol: TCP", "status:"].iter().all(|it| defaults.contains(it)));
    assert!(!defaults.contains("selector"), "{defaults}");
}

#[test]
fn the_users_file_is_shown_while_it_matches() {
    let setup = apply("shop.yaml", &format!("---\n{FILE}"));
    let mut demo = Demo::new(&[&setup], View::Service, Some("service/default/shop"));
    let shop = &open(&mut demo.page).documents[0];
    assert_eq!((shop.file.as_deref(), shop.text.as_deref()), (Some("shop.yaml"), Some(FILE)));

    let patch =
        r#"kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#;
    let lines = print(&preview(&mut demo.page, patch).documents[0].lines);
    assert!(lines.ends_with("# HTTP\n-        targetPort: 80\n+        targetPort: 81"), "{lines}");

    demo.run(patch);
    assert_eq!(open(&mut demo.page).documents[0].file, None);

    demo.run("kubectl apply -f shop.yaml");
    let lines = print(&open(&mut demo.page).documents[0].lines);
    assert!(lines.ends_with("# HTTP\n-        targetPort: 81\n+        targetPort: 80"), "{lines}");

    demo.run("kubectl label service shop tier=front");
    assert_eq!(open(&mut demo.page).documents[0].file, None);
}

#[test]
fn a_typed_change_stays_and_the_past_is_without_it() {
    let mut demo = Demo::new(&WEB, View::Deployment, Some("deployment/default/web"));
    let before = print(&open(&mut demo.page).documents[0].lines);
    let at = demo.page.at;
    let sent = |page: &Page| print(&page.sent_manifest.as_ref().unwrap().documents[0].lines);

    // The new tag has another default for `imagePullPolicy`, but that field doesn't change.
    demo.page.pass(1_000);
    demo.run("kubectl set image deployment/web nginx=nginx:1.28");
    demo.run("kubectl get pods");
    demo.page.pass(20_000);
    let lines = sent(&demo.page);
    let diff: Vec<&str> = lines.lines().filter(|line| line.starts_with(['-', '+'])).collect();
    assert_eq!(diff, ["-        image: nginx", "+        image: nginx:1.28"]);

    demo.page.send(Command::Time(TimeCommand::Go { branch: None, at }));
    demo.page.pass(2_000);
    assert_eq!(sent(&demo.page), before);

    let error = preview(&mut demo.page, "kubectl scale deployment db --replicas=1").preview_error;
    assert!(error.contains("not found"), "{error}");
}

#[test]
fn a_secrets_values_are_hidden_until_asked_for() {
    let key = "secret/default/db";
    let file = "# hunter2\napiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n  annotations: {copy: hunter2}\n\
        stringData: {password: hunter2}\n";
    let mut demo = Demo::new(&[&apply("db.yaml", file)], View::Secret, Some(key));

    let patch = r#"kubectl patch secret db -p '{"stringData":{"password":"hunter3"}}'"#;
    for preview in [None, Some(patch.to_owned())] {
        let query = ManifestQuery { preview, shows_defaults: true, ..ManifestQuery::default() };
        let sent = format!("{:?}", demo.page.manifest(query.clone()).documents);
        assert!(!sent.contains("hunter") && !sent.contains("aHVudGVy"), "{sent}");
        assert_eq!(sent.contains("(new value)"), query.preview.is_some());
    }

    let query = ManifestQuery { revealed: Some(key.into()), ..ManifestQuery::default() };
    assert_eq!(demo.page.manifest(query).documents[0].text.as_deref(), Some(file));
}

#[test]
fn a_pod_is_edited_through_its_workload() {
    let key = "deployment/default/web";
    let mut demo = Demo::new(&WEB, View::Deployment, Some(key));
    assert_eq!(open(&mut demo.page).documents[0].workload, None);

    let items = demo.page.boards.values().flat_map(|board| board.items());
    let selected = items.map(|item| item.key.clone()).find(|it| it.starts_with("pod/default/web"));
    let manifest = demo.page.manifest(ManifestQuery { selected, ..ManifestQuery::default() });
    assert_eq!(manifest.documents[0].workload, Some((key.into(), "Deployment web".into())));
}

#[test]
fn the_cluster_diagram_starts_with_the_object_that_its_summary_names() {
    let create = "kubectl create deployment web --image=ngnix:1.27";
    let mut demo = Demo::new(&[create], View::Cluster, None);

    assert!(demo.summary().text.contains("Deployment web"), "{}", demo.summary().text);
    assert_eq!(open(&mut demo.page).documents[0].title, "Deployment web");
}

/// `MANIFESTS=1` with `--nocapture` prints each example's pane.
#[test]
fn a_copied_manifest_applies_unchanged() {
    let examples = [
        ("shelf", "Node"),
        ("pod", "Pod"),
        ("labels", "Deployment"),
        ("deployment", "Deployment"),
        ("daemonset", "DaemonSet"),
        ("statefulset", "StatefulSet"),
        ("autoscaler", "HorizontalPodAutoscaler"),
        ("service", "Service"),
        ("ingress", "Ingress"),
        ("gateway", "Gateway"),
        ("storage", "PersistentVolumeClaim"),
        ("configmap", "ConfigMap"),
        ("secret", "Secret"),
        ("job", "Job"),
        ("cronjob", "CronJob"),
        ("namespace", "Namespace"),
        ("reach", "NetworkPolicy web-out"),
        ("rights", "RoleBinding ann-edits"),
    ];

    for (example, title) in examples {
        let mut page = Page::example(example);
        let documents = open(&mut page).documents;
        if std::env::var_os("MANIFESTS").is_some() {
            documents
                .iter()
                .for_each(|it| println!("== {example}: {}{}", it.title, print(&it.lines)));
        }
        assert!(documents[0].title.starts_with(title), "{example}: {}", documents[0].title);
        check_copy(&mut page, &documents[0].key);

        // Unlike the subject, a Pod has usually not been applied.
        let items = page.boards.values().flat_map(|board| board.items());
        let pod = items.map(|item| item.key.clone()).find(|key| key.starts_with("pod/"));
        let is_quota_full = example == "namespace";
        if let Some(pod) = pod
            && !is_quota_full
        {
            check_copy(&mut page, &pod);
        }
    }
}

/// Checks that a manifest leaves its object as it is, and that it can create another.
fn check_copy(page: &mut Page, key: &str) {
    let namespace =
        key.split('/').nth(1).filter(|_| key.matches('/').count() == 2).unwrap_or("default");
    let key = Some(key.to_owned());
    let query = ManifestQuery { selected: key.clone(), revealed: key, ..ManifestQuery::default() };
    let text = page.manifest(query).documents[0].text.clone().unwrap();
    assert!(!text.contains("deprecated.") && !text.contains("rollingUpdate: {}"), "{text}");

    let mut run = |text: &str, verb: &str| {
        let line = format!(
            "printf %s {} | kubectl {verb} -n {namespace} -f - -o json",
            base::words::shell_quote(text)
        );
        let (code, output) = page.run(&line);
        assert_eq!(code, 0, "{line}\n{output}");
        api::Json::parse(&output.as_bytes()[output.find("{\n").unwrap()..]).unwrap()
    };

    let before = run(&text, "get");
    let after = run(&text, "apply");
    for path in [&["spec"][..], &["data"], &["subjects"], &["metadata", "labels"]] {
        assert_eq!(before.at(path), after.at(path), "{text}");
    }

    // Two Ingresses can't have the same host and path.
    let text = text.replace("host: ", "host: copy.");
    let mut copy = manifest::parse(&text).unwrap().remove(0).value;
    copy.entry("metadata").set("name", "copy");
    run(&copy.to_string(), "create --dry-run=server");
}
