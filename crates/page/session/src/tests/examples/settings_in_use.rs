//! Checks that the page follows the settings that a process has, which an edit of their ConfigMap
//! doesn't change.

use base::{Duration, Rng};
use protocol::model::application::CallStatus;
use protocol::{Command, Subscription, View};

use super::Page;
use super::application_map::{calls, library};
use super::problems::{apply, listed};

const RIGHT: &str = "loans:80";
const WRONG: &str = "loans:81";
/// The time in which the kubelet updates a mounted file.
const SYNCS_IN: Duration = Duration::secs(100);

/// The ways in which nginx gets the address of its upstream: the fields of its container.
const FILE: &str = "volumeMounts: [{name: direct, mountPath: /etc/nginx/conf.d}]";
const SUB_PATH: &str = "volumeMounts: [{name: direct, subPath: default.conf, \
    mountPath: /etc/nginx/conf.d/default.conf}]";
const TEMPLATE_FILE: &str = "volumeMounts: [{name: direct-template, \
    mountPath: /etc/nginx/templates}]";
const VARIABLE: &str = "volumeMounts: [{name: template, mountPath: /etc/nginx/templates}], \
    env: [{name: API_URL, valueFrom: {configMapKeyRef: {name: edge, key: URL}}}]";
const IMPORTED_VARIABLE: &str = "volumeMounts: [{name: template, \
    mountPath: /etc/nginx/templates}], envFrom: [{prefix: API_, configMapRef: {name: address}}]";

/// Returns a command that sets the address in all ConfigMaps.
fn configure(address: &str) -> String {
    let file = |url: &str| format!("server {{ listen 80; location / {{ proxy_pass {url}; }} }}");
    let (direct, template) = (file(&format!("http://{address}")), file("${API_URL}"));
    apply(&format!(
        "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: edge}}, data: \
         {{URL: \"http://{address}\", direct: \"{direct}\", template: \"{template}\"}}}}\n---\n\
         {{apiVersion: v1, kind: ConfigMap, metadata: {{name: address}}, data: \
         {{URL: \"http://{address}\"}}}}"
    ))
}

/// Adds the Deployment `edge`, whose nginx forwards the requests to node port 30080 to `address`.
fn library_with_nginx(delivery: &str, address: &str) -> Page {
    let volume = |name: &str, key: &str, path: &str| {
        format!(
            "{{name: {name}, configMap: {{name: edge, items: [{{key: {key}, path: {path}}}]}}}}"
        )
    };
    let volumes = [
        volume("direct", "direct", "default.conf"),
        volume("direct-template", "direct", "default.conf.template"),
        volume("template", "template", "default.conf.template"),
    ];
    let deployment = format!(
        "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: edge}}, spec: \
         {{selector: {{matchLabels: {{app: edge}}}}, template: {{metadata: {{labels: {{app: edge}}}}, \
         spec: {{volumes: [{}], containers: [{{name: nginx, image: nginx, {delivery}}}]}}}}}}}}",
        volumes.join(", ")
    );

    let mut page = library();
    page.run(&configure(address)).unwrap();
    page.run(&apply(&deployment)).unwrap();
    page.run("kubectl create service nodeport edge --tcp=80 --node-port=30080").unwrap();
    page.until(page.at + Duration::secs(20));
    page
}

/// Returns whether a request through nginx succeeds. The map doesn't see this dry run.
fn works(page: &Page) -> bool {
    let cluster = page.host.run().unwrap().cluster();
    cluster.preview_response("", "http://node-1:30080", 0).unwrap().succeeded()
}

#[test]
fn the_map_and_the_problems_agree_with_a_request_after_any_edits_and_restarts() {
    let steps = [
        configure(RIGHT),
        configure(WRONG),
        "kubectl rollout restart deployment edge".into(),
        "kubectl exec deploy/edge -- nginx -s reload".into(),
        "kubectl exec deploy/edge -- kill 1".into(),
    ];

    for delivery in [FILE, SUB_PATH, TEMPLATE_FILE, VARIABLE, IMPORTED_VARIABLE] {
        let mut rng = Rng::stream(1, delivery);
        let mut page = library_with_nginx(delivery, WRONG);

        // The first steps leave the server with the wrong address, and then with the right one.
        let random = std::iter::repeat_with(|| rng.below(steps.len() as u64) as usize).take(8);
        let mut history = Vec::new();
        for step in [0, 2, 1].into_iter().chain(random) {
            history.push(step);
            page.run(&steps[step]).unwrap();
            page.until(
                page.at + if history.len() % 2 == 0 { Duration::secs(50) } else { SYNCS_IN },
            );

            let failing = calls(&page, CallStatus::is_failing);
            let want = if works(&page) { "" } else { "edge>loans=WrongPort" };
            assert_eq!(failing, want, "with {delivery} after the steps {history:?}");
            assert_eq!(listed(&page).is_empty(), want.is_empty(), "{}", listed(&page));
        }
    }
}

#[test]
fn failed_requests_are_no_problem_after_their_repair() {
    for repair in ["rollout restart deploy/edge", "exec deploy/edge -- nginx -s reload"] {
        for is_sent_again in [false, true] {
            let mut page = library_with_nginx(FILE, WRONG);
            let request = "kubectl exec deploy/catalog -- curl -s edge";
            page.run(request).unwrap();
            page.run(&configure(RIGHT)).unwrap();
            page.until(page.at + SYNCS_IN);
            page.run(request).unwrap();

            page.run(&format!("kubectl {repair}")).unwrap();
            page.until(page.at + Duration::secs(15));
            if is_sent_again {
                page.run(request).unwrap();
                let cluster = page.host.run().unwrap().cluster();
                let mut failures = cluster.failed_requests().filter(|it| it.host == "edge");
                assert!(failures.next().unwrap().is_over);
            }
            assert!(page.problems.is_all_clear(), "after {repair}: {:?}", page.problems);
        }
    }
}

#[test]
fn nginx_keeps_serving_if_the_upstream_of_a_reload_doesnt_resolve() {
    let mut page = library_with_nginx(FILE, RIGHT);
    page.run(&configure("nowhere")).unwrap();
    page.until(page.at + SYNCS_IN);

    let error = page.run("kubectl exec deploy/edge -- nginx -s reload").unwrap_err();
    assert!(error.contains("host not found in upstream \"nowhere\""), "{error}");
    assert!(works(&page));
}

#[test]
fn an_address_without_a_service_is_a_problem_once_a_real_program_fails_to_reach_it() {
    let mut page = library();
    page.run("kubectl run front --image=busybox --env=API_URL=http://stock -- sleep infinity")
        .unwrap();
    page.until(page.at + Duration::secs(30));
    assert_eq!(calls(&page, |status| status != CallStatus::Ok), "front>stock=Unresolved");

    page.run("kubectl exec front -- sh -c 'wget -qO- $API_URL'").unwrap_err();
    page.until(page.at + Duration::secs(20));
    assert_eq!(calls(&page, CallStatus::is_failing), "front>stock=MissingService");
    assert!(listed(&page).contains("Its Pods call stock, from API_URL."), "{}", listed(&page));
}

#[test]
fn an_optional_address_of_a_known_server_never_becomes_a_problem() {
    let mut page = library();
    page.run(
        "kubectl run front --image=microservices-demo/frontend --env=ASSISTANT_ADDR=assistant:80",
    )
    .unwrap();
    page.until(page.at + Duration::mins(3));

    let cluster = page.host.run().unwrap().cluster();
    assert!(cluster.failed_requests().any(|failure| failure.host == "assistant"));
    assert_eq!(calls(&page, |status| status != CallStatus::Ok), "front>assistant=Unresolved");
    assert_eq!(listed(&page), "");
}

#[track_caller]
fn check_cause(delivery: &str, want: &str) {
    let mut page = library_with_nginx(delivery, WRONG);
    assert!(listed(&page).contains("Service loans has no such port. |"), "{}", listed(&page));

    page.run(&configure(RIGHT)).unwrap();
    page.until(page.at + Duration::secs(2));
    assert!(listed(&page).contains(want), "{}", listed(&page));
}

#[test]
fn a_problem_that_outlasts_its_correction_asks_for_a_restart() {
    check_cause(FILE, "ConfigMap edge has changed since the server read /etc/nginx/conf.d/");
    check_cause(SUB_PATH, "is mounted with subPath, which gets no updates. Restart the Pod");
    check_cause(VARIABLE, "Variables are set only at the start, so restart the Pod.");
}

#[test]
fn a_file_that_its_server_hasnt_reloaded_is_old_in_the_config_diagram() {
    let mut page = library_with_nginx(FILE, WRONG);
    page.view = View::ConfigMap;
    page.board = Default::default();
    let focus = Some("configmap/default/edge".to_owned());
    page.send(Command::Subscribe(vec![Subscription::new(View::ConfigMap, focus)]));

    page.run(&configure(RIGHT)).unwrap();
    page.until(page.at + SYNCS_IN);
    assert_eq!(page.answer().text, "edge changed: 1 Pod keeps old values until restarted.");

    page.run("kubectl exec deploy/edge -- nginx -s reload").unwrap();
    page.until(page.at + Duration::secs(2));
    assert_eq!(page.answer().text, "1 Pod uses the current values of edge.");
}
