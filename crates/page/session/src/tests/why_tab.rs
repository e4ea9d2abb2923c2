//! Checks the headings of the inspector's Why? tab, and what it quotes from programs.

use protocol::{Command, TimeCommand, Value};

use crate::tests::page::{Page, running};

const PASSWORD: &str = "hunter2Secret9";

/// Returns the heading that Find root cause shows.
fn heading(page: &mut Page, key: &str) -> String {
    page.send(Command::Time(TimeCommand::Who {
        key: key.into(),
        value: Value::Field(String::new()),
    }));
    page.written.take().unwrap_or_else(|| panic!("{key}: {}", page.notice)).value
}

/// Runs a Pod whose container has the password, and checks that only its log shows that.
fn check_hidden(container: &str, quote: &str) {
    let mut page = running();
    page.finish(&format!("kubectl create secret generic db --from-literal=PW={PASSWORD}"));
    page.finish(&format!(
        "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: leak}}, spec: {{containers: [{{name: app, \
         image: busybox, envFrom: [{{secretRef: {{name: db}}}}], {container}}}]}}}}' | kubectl apply -f -"
    ));
    page.pass(30_000.0);
    page.send(Command::Inspect(Some("pod/default/leak".into())));
    page.pass(300.0);

    let inspection = page.inspection.clone().expect("the Pod exists");
    let shown = format!("{:?} {:?} {:?}", inspection.answer, inspection.causes, page.problems);
    assert!(inspection.causes.iter().any(|cause| cause.said.contains(quote)), "{shown}");
    assert!(!shown.contains(PASSWORD), "{shown}");
    assert!(inspection.logs[0].text.contains(PASSWORD));
}

#[test]
fn hides_a_secret_in_the_last_log_line() {
    check_hidden(r#"command: [sh, -c, "echo cannot use $PW; exit 1"]"#, "cannot use <redacted>");
}

#[test]
fn hides_a_secret_in_the_output_of_a_probe() {
    check_hidden(
        r#"command: [sh, -c, "echo $PW; sleep 3600"], readinessProbe: {exec: {command: [sh, -c, "echo cannot use $PW; exit 1"]}}"#,
        "cannot use <redacted>",
    );
}

#[test]
fn the_root_cause_has_the_explanation_that_the_tab_then_leaves_out() {
    let key = "pod/default/typo";
    let mut page = running();
    page.finish("kubectl run typo --image=ngnix");
    page.send(Command::Inspect(Some(key.into())));
    page.pass(10_000.0);
    let value = Value::Field(String::new());
    page.send(Command::Time(TimeCommand::Who { key: key.into(), value }));

    let answer = page.inspection.expect("the Pod exists").answer;
    let written = page.written.expect("it has a cause");
    assert!(written.says(&answer.text) && written.says(&answer.why), "{answer:?} {written:?}");
    assert!(!answer.why.is_empty() && !written.says("The Pod is ready."));
}

#[test]
fn only_a_deleted_object_is_called_deleted() {
    let mut page = running();
    page.finish("kubectl create service externalname ext --external-name db.example");
    page.finish("kubectl create configmap settings");
    page.pass(2_000.0);
    assert_eq!(heading(&mut page, "service/default/ext"), "What led to the state of ext");
    assert_eq!(
        heading(&mut page, "configmap/default/settings"),
        "What led to the state of settings"
    );

    page.finish("kubectl delete service ext");
    assert_eq!(heading(&mut page, "service/default/ext"), "ext was deleted");
}

#[test]
fn only_the_yaml_to_edit_has_a_secrets_values() {
    let key = "secret/default/db";
    let manifest = "{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {pin: Wlpa}}";
    for line in [
        "kubectl create secret generic db --from-literal=pin=ZZZ".to_owned(),
        "printf ZZZ > pin; kubectl create secret generic db --from-file pin".to_owned(),
        format!("echo '{manifest}' | kubectl apply -f -"),
    ] {
        let mut page = running();
        page.finish(&line);
        page.send(Command::Inspect(Some(key.into())));
        page.pass(300.0);
        let value = Value::Field("data.pin".into());
        page.send(Command::Time(TimeCommand::Who { key: key.into(), value }));

        let mut inspection = page.inspection.clone().expect("the Secret exists");
        let yaml = std::mem::take(&mut inspection.yaml);
        assert!(yaml.contains("pin: Wlpa") && !yaml.contains(editor::MASK), "{yaml}");
        assert!(inspection.masked_yaml.as_ref().is_some_and(|it| it.contains(editor::MASK)));

        let shown = format!("{inspection:?} {:?}", page.written.take().expect("it has a cause"));
        assert!(!shown.contains("ZZZ") && !shown.contains("Wlpa"), "{shown}");
    }
}

#[test]
fn a_write_to_a_secret_is_masked_after_its_record_is_gone() {
    // A dry run leaves no record, like a write that is too old to be found.
    let mut page = running();
    page.finish("kubectl create secret generic db --from-literal=pin=ZZZ --dry-run=client");
    let cluster = &page.host.run.as_ref().expect("a run is open").cluster();

    let quoted = crate::observe::actions::quote(cluster, cluster.log().len() as u32, true);
    let expected = format!("kubectl create secret generic db --from-literal={}", editor::MASK);
    assert_eq!(quoted, Some(expected));
}

#[test]
fn a_quoted_command_that_is_cut_ends_in_an_ellipsis() {
    let mut page = running();
    let mut quoted = |line: &str| {
        page.finish(line);
        let cluster = &page.host.run.as_ref().expect("a run is open").cluster();
        crate::observe::actions::quote(cluster, cluster.log().len() as u32, false).expect("it ran")
    };

    let short = "kubectl create configmap short";
    assert_eq!(quoted(short), short);
    let long = format!("kubectl create configmap long --from-literal=a={}", "x".repeat(200));
    assert_eq!(quoted(&long), format!("{}…", &long[..200]));
    assert_eq!(quoted("kubectl create \\\n  configmap lines"), "kubectl create \\ …");
}

#[test]
fn a_pending_pod_is_not_said_to_have_a_config_maps_values() {
    let mut page = running();
    page.finish("kubectl create configmap settings --from-literal=A=1");
    page.finish(
        "echo '{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {nodeSelector: {disk: fast}, \
         containers: [{name: app, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]}}' | kubectl apply -f -",
    );
    page.send(Command::Inspect(Some("configmap/default/settings".into())));
    page.pass(2_000.0);

    assert_eq!(
        page.inspection.expect("the ConfigMap exists").answer.text,
        "Pod app refers to this data, but its containers haven't all started."
    );
}

#[test]
fn the_command_that_created_an_object_is_listed_once() {
    let mut page = running();
    page.finish(
        "kubectl create configmap a --dry-run=client -o yaml | kubectl apply --server-side -f -",
    );
    page.send(Command::Inspect(Some("configmap/default/a".into())));
    page.pass(300.0);

    let causes = page.inspection.expect("the ConfigMap exists").causes;
    assert_eq!(causes.len(), 1, "{causes:?}");
}
