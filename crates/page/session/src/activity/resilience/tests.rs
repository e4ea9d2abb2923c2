//! Tests the Resilience test view through the page's protocol.

use std::cell::Cell;

use protocol::{
    Command, Export, FileCommand, FolderFiles, Message, ResilienceCommand, ResilienceMessage,
};

use crate::Host;
use crate::tests::page::{Page, running};

fn press(host: &mut Host, action: &str) -> Vec<Message> {
    let fields = vec![("seeds".into(), "1".into())];
    let command = ResilienceCommand { action: action.into(), fields };
    host.handle(Command::Resilience(command), &|| 0.0, &|| 0.0);
    host.take()
}

fn html(messages: &[Message]) -> String {
    let view = messages.iter().rev().find_map(|message| match message {
        Message::Resilience(ResilienceMessage::View(parts)) => Some(parts.concat()),
        _ => None,
    });
    view.unwrap_or_default()
}

/// Runs the test to its end, and returns the number of time slices.
fn finish(host: &mut Host) -> u32 {
    let (wall, mut slices) = (Cell::new(0.0), 1);
    while host.resilience.advance(&|| wall.replace(wall.get() + 1.0), &mut host.out) {
        slices += 1;
    }
    slices
}

#[test]
fn tests_the_running_cluster_in_slices_without_changing_it() {
    let mut page = running();
    let host = &mut page.host;
    let trace = |host: &Host| host.run().unwrap().cluster().trace_hash();
    let before = trace(host);
    assert!(html(&press(host, "test-cluster")).contains("<progress"));
    assert!(finish(host) > 1);
    let view = html(&host.take());
    assert!(view.contains("Requests fail during a rollout") && !view.contains("checks:"));
    assert!(view.contains("Requests also failed in: "), "{view}");
    assert_eq!(trace(host), before);
    let is_fix = |message: &Message| {
        let Message::Resilience(ResilienceMessage::Edit { text, line, .. }) = message else {
            return false;
        };
        text.lines().skip(*line as usize - 1).take(2).any(|line| line.contains("preStop"))
    };
    assert!(press(host, "open-fix").iter().any(is_fix));
}

#[test]
fn run_again_tests_the_fix_of_a_test_of_the_cluster() {
    let mut page = running();
    press(&mut page.host, "test-cluster");
    finish(&mut page.host);
    let fix = press(&mut page.host, "open-fix").into_iter().find_map(|message| match message {
        Message::Resilience(ResilienceMessage::Edit { name, text, .. }) => Some((name, text)),
        _ => None,
    });
    let (name, text) = fix.unwrap();
    page.send(Command::Files(FileCommand::Add { name, text: text.clone() }));

    press(&mut page.host, "again");
    assert_eq!(page.host.resilience.source.as_ref().unwrap().text, text);
}

/// Runs a test to its end, and returns the places that the review of its report names.
fn credentials_in_report(page: &mut Page, action: &str) -> Vec<String> {
    press(&mut page.host, action);
    finish(&mut page.host);
    let export = press(&mut page.host, "download").into_iter().find_map(|message| match message {
        Message::Resilience(ResilienceMessage::Download(export)) => Some(export),
        _ => None,
    });
    let Some(Export::ResilienceReport { html, links, fixes }) = &export else {
        panic!("no report")
    };

    // The review gets every link and diff that the web page has.
    assert!(!links.is_empty() && links.iter().all(|link| html.contains(link)), "{html}");
    assert_eq!(html.matches("<code>#").count(), links.len());
    assert_eq!(html.matches("<pre ").count(), fixes.len());

    page.review(export.unwrap()).contents.unwrap().credentials
}

#[test]
fn the_review_of_a_report_names_no_file_of_the_run() {
    let mut page = running();
    let (name, text) = ("values.yaml".into(), "password: Deployment\n".into());
    page.send(Command::Files(FileCommand::Add { name, text }));
    assert!(page.prints("cat values.yaml").contains("password"));

    assert!(credentials_in_report(&mut page, "test-cluster").is_empty());
}

#[test]
fn the_review_of_a_report_finds_a_password_in_a_diff() {
    // Only the objects are redacted, and a diff quotes their file.
    let text = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec:\n  \
        replicas: 1 # DB_PASS=abc\n  selector: {matchLabels: {app: shop}}\n  \
        template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: a, image: nginx}]}}\n\
        ---\napiVersion: v1\nkind: Service\nmetadata: {name: shop}\n\
        spec: {selector: {app: shop}, ports: [{port: 80}]}\n";
    let mut page = running();
    page.send(Command::Files(FileCommand::Add { name: "shop.yaml".into(), text: text.into() }));

    assert_eq!(credentials_in_report(&mut page, "test-file"), ["The diff of a suggested fix"]);
}

#[test]
fn cancel_stops_the_test() {
    let host = &mut running().host;
    press(host, "test-cluster");
    assert!(html(&press(host, "cancel")).contains("canceled"));
    assert_eq!(finish(host), 1);
}

#[test]
fn invalid_yaml_gets_a_message() {
    let mut page = running();
    page.send(Command::Files(FileCommand::Add {
        name: "manifests.yaml".into(),
        text: "a: [<b>".into(),
    }));

    let view = html(&press(&mut page.host, "test-file"));
    assert!(view.contains("manifests.yaml:") && !view.contains("<b>"), "{view}");
}

/// Opens a chart with these values and one template, tests it, and returns the view.
fn test_chart(values: &str, template: &str) -> String {
    let files = [
        ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
        ("values.yaml", values),
        ("templates/pod.yaml", template),
    ];
    let files = files.iter().map(|(path, text)| (path.to_string(), text.to_string())).collect();
    let mut page = running();
    page.send(Command::Files(FileCommand::OpenFolder(FolderFiles { name: "shop".into(), files })));

    press(&mut page.host, "test-file");
    finish(&mut page.host);
    html(&page.host.take())
}

#[test]
fn an_open_chart_is_rendered_and_tested() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\n\
        spec: {containers: [{name: app, image: {{ .Values.image }} }]}\n";

    let view = test_chart("image: ngnix\n", pod);
    assert!(view.contains("Pod/shop") && view.contains("1 finding"), "{view}");
}

#[test]
fn stale_config_is_not_tested_if_the_next_revision_fails() {
    let template = r#"{{ if gt .Release.Revision 1 }}{{ fail "install only" }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: {name: options}
data: {MODE: {{ .Values.mode }} }
---
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec: {containers: [{name: app, image: nginx, envFrom: [{configMapRef: {name: options}}]}]}
"#;

    let view = test_chart("mode: fast\n", template);
    assert!(view.contains("at revision 2") && !view.contains("1 finding"), "{view}");
}
