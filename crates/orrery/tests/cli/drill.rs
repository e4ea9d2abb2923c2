//! Tests the inputs, reports and exit codes of `orrery drill`.

use std::path::{Path, PathBuf};
use std::process::Command;

/// A Pod whose image doesn't exist, unless it is replaced.
const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: ngnix}]}\n";

/// One replica behind a Service, as a template.
const SHOP: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: {{ .Values.web.replicaCount }}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: app, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
";

/// A database whose one switch adds both a claim and its mount.
const STORE: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  selector: {matchLabels: {app: store}}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  {{- end }}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
      - name: app
        image: redis
        volumeMounts:
        {{- if .Values.persistence.enabled }}
        - {name: data, mountPath: /data}
        {{- end }}
        {{- range .Values.extraVolumeMounts }}
        - {{ toJson . }}
        {{- end }}
";

#[test]
fn reads_every_kind_of_input_and_reports_through_the_exit_code() {
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("drill");
    for (name, text) in [
        ("base/pod.yaml", POD),
        ("base/kustomization.yaml", "resources: [pod.yaml]\n"),
        (
            "prod/kustomization.yaml",
            "resources: [../base]\nimages: [{name: ngnix, newName: nginx}]\n",
        ),
        ("chart/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n"),
        ("chart/values.yaml", "image: ngnix\n"),
        ("chart/templates/pod.yaml", &POD.replace("ngnix", "{{ .Values.image }}")),
        ("bad.yaml", "a: ["),
        ("shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
        ("shop/values.yaml", "jobs: {replicas: 1}\nweb: {replicaCount: 1}\n"),
        ("shop/templates/shop.yaml", SHOP),
        ("store/Chart.yaml", "apiVersion: v2\nname: store\nversion: 1.0.0\n"),
        ("store/values.yaml", "persistence: {enabled: false}\nextraVolumeMounts: []\n"),
        ("store/templates/store.yaml", STORE),
    ] {
        std::fs::create_dir_all(dir.join(name).parent().unwrap()).unwrap();
        std::fs::write(dir.join(name), text).unwrap();
    }
    let drill = |line: &str, code| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
        command.current_dir(&dir).args(["drill", "--seeds=1"]).args(line.split(' '));
        let output = command.output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{line}: {output:?}");
        output.stdout
    };
    drill("base", 1);
    drill("prod", 0);
    drill("chart", 1);
    drill("chart --set image=nginx", 0);
    drill("base/pod.yaml --ignore never-ready", 2);
    drill("shop --only drain-outage --fail-on medium", 1);
    let text = String::from_utf8(drill("shop --only drain-outage --fail-on high", 0)).unwrap();
    assert!(text.contains("web.replicaCount=2") && !text.contains("jobs"), "{text}");
    let text = String::from_utf8(drill("store --only data-loss", 1)).unwrap();
    assert!(text.contains("persistence.enabled=true") && !text.contains("extraVolume"), "{text}");

    let json = serde_json::from_slice::<serde_json::Value>(&drill("bad.yaml --json", 2)).unwrap();
    assert!(json["errors"][0].as_str().unwrap().starts_with("bad.yaml:"));
    drill("base --only nonsense", 2);

    let json = drill("base/pod.yaml --json --junit out.xml", 1);
    let finding = &serde_json::from_slice::<serde_json::Value>(&json).unwrap()["findings"][0];
    assert_eq!(finding["class"], "never-ready");
    assert_eq!(finding["object"], "Pod/web");
    assert_eq!(finding["cause"]["line"], 4);
    let xml = std::fs::read_to_string(dir.join("out.xml")).unwrap();
    let xml = roxmltree::Document::parse(&xml).unwrap();
    assert_eq!(xml.root_element().attribute("failures"), Some("1"));
}

/// Writes a chart whose Deployment reads a ConfigMap and has these annotations. Returns its folder.
fn config_chart(name: &str, annotations: &str) -> PathBuf {
    let template = format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{name: options}}
data: {{MODE: '{{{{ .Values.mode }}}}'}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: shop}}
spec:
  selector: {{matchLabels: {{app: shop}}}}
  template:
    metadata:
      labels: {{app: shop}}
      annotations:
        team: sales
        {annotations}
    spec: {{containers: [{{name: app, image: nginx, envFrom: [{{configMapRef: {{name: options}}}}]}}]}}
"
    );
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("drill-config").join(name);
    std::fs::create_dir_all(dir.join("templates")).unwrap();
    std::fs::write(dir.join("Chart.yaml"), "apiVersion: v2\nname: shop\nversion: 1.0.0\n").unwrap();
    std::fs::write(dir.join("values.yaml"), "mode: fast\npodAnnotations: {}\n").unwrap();
    std::fs::write(dir.join("templates/shop.yaml"), template).unwrap();
    dir
}

fn stale_config_report(dir: &Path) -> serde_json::Value {
    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    command.args(["drill", "--seeds=1", "--only=stale-config", "--json"]).arg(dir);
    serde_json::from_slice(&command.output().unwrap().stdout).unwrap()
}

#[test]
fn a_chart_that_rolls_its_pods_with_every_upgrade_has_no_stale_config() {
    for (name, value) in
        [("time", "now"), ("random", "randAlphaNum 5"), ("revision", ".Release.Revision")]
    {
        let chart = config_chart(name, &format!("roll: {{{{ {value} | quote }}}}"));
        let report = stale_config_report(&chart);
        assert_eq!(report["results"][0]["status"], "passed", "{name}: {report}");
    }
}

#[test]
fn the_fix_for_a_charts_stale_config_is_a_computed_checksum() {
    let chart = config_chart("fixed", "{{ with .Values.podAnnotations }}{{ toYaml . }}{{ end }}");
    let report = stale_config_report(&chart);
    let fix = &report["findings"][0]["fix"];

    let patch = fix["patch"].as_str().unwrap();
    assert!(patch.contains("checksum/config") && !patch.contains("immutable"), "{patch}");
    assert!(!fix["values"].to_string().contains("--set"), "{fix}");
}

#[test]
fn the_upgrades_of_a_chart_inside_a_folder_count_too() {
    let chart = config_chart("outer/inner", "roll: {{ now | quote }}");
    let report = stale_config_report(chart.parent().unwrap());
    assert_eq!(report["results"][0]["status"], "passed", "{report}");
}

#[test]
fn a_chart_that_fails_at_its_next_revision_is_tested_as_far_as_possible() {
    let result = |name: &str, annotation: &str, later: &str| {
        let text = format!("{annotation}{{{{ if gt .Release.Revision 1 }}}}{later}{{{{ end }}}}");
        let report = stale_config_report(&config_chart(name, &text));

        assert_eq!(report["errors"], serde_json::json!([]), "{name}");
        assert_eq!(report["findings"], serde_json::json!([]), "{name}");
        report["results"][0].clone()
    };
    let failure = r#"{{ fail "install only" }}"#;

    for (name, later) in [("fails", failure), ("invalid", "a: [")] {
        let untested = result(name, "", later);
        assert_eq!(untested["status"], "not-tested", "{name}");
        assert!(untested["reason"].as_str().unwrap().contains("revision 2"), "{untested}");
    }

    assert_eq!(result("checksum", "checksum/config: abc", failure)["status"], "passed");
}
