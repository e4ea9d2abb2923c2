//! Each kind of pair, matching and not.

use protocol::{Field, Fit, ManifestQuery, View};

use super::{WEB, apply, open};
use crate::handles::Demo;

const APP: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      tolerations:
      - {key: team, value: shop}
      containers:
      - name: app
        image: nginx
        env:
        - name: MODE
          valueFrom:
            configMapKeyRef: {name: settings, key: mode}
        - name: TOKEN
          valueFrom:
            secretKeyRef: {name: login, key: token}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
";

/// Checks the lines of a pair, each given as its document's title and a part of its text. A pair has only
/// one line if the other object is missing.
#[track_caller]
fn check(demo: &mut Demo, fit: Fit, ends: &[(&str, &str)]) {
    demo.page.pass(2_000);
    let manifest = open(&mut demo.page);
    let printed: String = manifest.documents.iter().map(|it| super::print(&it.lines)).collect();

    let mut found = Vec::new();
    for (title, text) in ends {
        let document = manifest.documents.iter().find(|it| it.title == *title).expect(&printed);
        let line = document.lines.iter().rfind(|it| it.text().contains(text)).expect(&printed);
        assert_eq!(line.fit, fit, "{text} in {printed}");
        found.push((Field::new(&document.key, &line.path), &line.partners));
    }
    if let [first, second] = &found[..] {
        for ((field, _), (_, partners)) in [(first, second), (second, first)] {
            assert!(
                partners.iter().any(|it| it.contains(field) || field.contains(it)),
                "{found:?}"
            );
        }
    }

    let hidden =
        demo.page.manifest(ManifestQuery { hides_causes: true, ..ManifestQuery::default() });
    for line in hidden.documents.iter().flat_map(|document| &document.lines) {
        assert_eq!((line.fit, line.change), (Fit::Plain, None));
        assert!(!line.about.contains("No ") && !line.about.contains("n't "), "{}", line.about);
    }
}

fn app(view: View, focus: &str) -> Demo {
    let commands = [
        "kubectl create configmap settings --from-literal=mode=fast",
        "kubectl create secret generic login --from-literal=token=1234",
        "kubectl taint node node-1 team=shop:NoSchedule",
        &apply("app.yaml", APP),
    ];
    Demo::new(&commands, view, Some(focus))
}

#[test]
fn a_selector_and_labels() {
    let mut demo = Demo::new(&WEB, View::Service, Some("service/default/web"));
    check(&mut demo, Fit::Fits, &[("Service web", "app: web"), ("Deployment web", "app: web")]);

    demo.run("kubectl set selector service web app=wbe");
    check(&mut demo, Fit::Differs, &[("Service web", "app: wbe"), ("Deployment web", "app: web")]);

    demo.run("kubectl set selector service web app=web,tier=front");
    check(&mut demo, Fit::Differs, &[("Service web", "tier"), ("Deployment web", "labels:")]);
}

#[test]
fn a_policys_selector_and_labels() {
    let policy = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: in}\n\
        spec:\n  podSelector: {matchLabels: {app: web}}\n";
    let mut demo = Demo::new(&[WEB[0], &apply("in.yaml", policy)], View::NetworkPolicies, None);
    let ends = [("NetworkPolicy in", "app:"), ("Deployment web", "app: web")];
    check(&mut demo, Fit::Fits, &ends);

    demo.run(&apply("in.yaml", &policy.replace("web", "webb")));
    check(&mut demo, Fit::Differs, &ends);
}

#[test]
fn a_target_port_and_a_container_port() {
    let mut demo = Demo::new(&WEB, View::Service, Some("service/default/web"));
    for (port, fit) in [("80", Fit::Fits), ("8080", Fit::Differs), ("\"http\"", Fit::Differs)] {
        let patch = format!(r#"{{"spec":{{"ports":[{{"port":80,"targetPort":{port}}}]}}}}"#);
        demo.run(&format!("kubectl patch service web -p '{patch}'"));
        check(
            &mut demo,
            fit,
            &[("Service web", "targetPort"), ("Deployment web", "containerPort")],
        );
    }
}

#[test]
fn a_backend_and_its_service() {
    let ingress = "kubectl create ingress shop --rule=/=web:80";
    let mut demo = Demo::new(&[WEB[1], ingress], View::Ingress, Some("ingress/default/shop"));
    let ports = [("Ingress shop", "number: 80"), ("Service web", "port:")];
    check(&mut demo, Fit::Fits, &[("Ingress shop", "name: web"), ("Service web", "name: web")]);
    check(&mut demo, Fit::Fits, &ports);

    demo.run("kubectl delete service web");
    check(&mut demo, Fit::Differs, &[("Ingress shop", "name: web")]);

    demo.run("kubectl create service clusterip web --tcp=81");
    check(&mut demo, Fit::Differs, &ports);
}

#[test]
fn a_mount_its_volume_and_its_claim() {
    let mut demo = app(View::Storage, "persistentvolumeclaim/default/data");
    let claim = ("StatefulSet app", "claimName");
    check(&mut demo, Fit::Fits, &[claim, ("PersistentVolumeClaim data", "name: data")]);
    check(
        &mut demo,
        Fit::Fits,
        &[("StatefulSet app", "mountPath"), ("StatefulSet app", "- name: data")],
    );

    let mut demo = Demo::of(demo.page, View::StatefulSet, Some("statefulset/default/app"));
    demo.run(&apply("app.yaml", &APP.replace("claimName: data", "claimName: date")));
    check(&mut demo, Fit::Differs, &[claim]);
}

#[test]
fn a_reference_and_its_key() {
    for (view, focus, title, key) in [
        (View::ConfigMap, "configmap/default/settings", "ConfigMap settings", "mode"),
        (View::Secret, "secret/default/login", "Secret login", "token"),
    ] {
        let mut demo = app(view, focus);
        let ends = [("StatefulSet app", key), (title, key)];
        check(&mut demo, Fit::Fits, &ends);

        demo.run(&apply("app.yaml", &APP.replace(key, &format!("{key}s"))));
        check(&mut demo, Fit::Differs, &ends);
    }
}

#[test]
fn a_toleration_and_a_taint() {
    let mut demo = app(View::StatefulSet, "statefulset/default/app");
    let ends = [("StatefulSet app", "key: team"), ("Node node-1", "key: team")];
    check(&mut demo, Fit::Fits, &ends);

    demo.run("kubectl taint node node-1 team=bank:NoSchedule --overwrite");
    check(&mut demo, Fit::Differs, &ends);
}

#[test]
fn a_binding_and_its_role() {
    let mut demo =
        Demo::new(&["kubectl create rolebinding ann --role=reader --user=ann"], View::Rbac, None);
    check(&mut demo, Fit::Differs, &[("RoleBinding ann", "name: reader")]);

    demo.run("kubectl create role reader --verb=list --resource=pods");
    check(
        &mut demo,
        Fit::Fits,
        &[("RoleBinding ann", "name: reader"), ("Role reader", "name: reader")],
    );
}

#[test]
fn hidden_causes_leave_out_what_was_probably_meant() {
    let mut demo = app(View::StatefulSet, "statefulset/default/app");
    demo.run(&apply("app.yaml", &APP.replace("mode", "modes").replace("shop", "bank")));
    demo.run("kubectl create service clusterip app --tcp=80");
    demo.run("kubectl set selector service app app=ap");

    for hides_causes in [false, true] {
        let manifest =
            demo.page.manifest(ManifestQuery { hides_causes, ..ManifestQuery::default() });
        let lines = &manifest.documents[0].lines;
        for meant in [
            Field::new("service/default/app", ""),
            Field::new("node/node-1", ""),
            Field::new("configmap/default/settings", "data.mode"),
        ] {
            let is_linked =
                lines.iter().flat_map(|line| &line.partners).any(|it| meant.contains(it));
            assert_eq!(is_linked, !hides_causes, "{meant:?}");
        }
        assert_eq!(manifest.documents.iter().any(|it| it.key == "node/node-1"), !hides_causes);
    }
}
