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

fn first_problem_began(page: &Page) -> Duration {
    Duration::micros(page.problems.problems[0].since as i64)
}

/// What a user does to the address or to the server.
#[derive(Clone, Copy, Debug)]
enum Step {
    Correct,
    Break,
    RestartPod,
    Reload,
    RestartContainer,
}

impl Step {
    const ALL: [Step; 5] =
        [Step::Correct, Step::Break, Step::RestartPod, Step::Reload, Step::RestartContainer];

    fn command(self) -> String {
        match self {
            Step::Correct => configure(RIGHT),
            Step::Break => configure(WRONG),
            Step::RestartPod => "kubectl rollout restart deployment edge".into(),
            Step::Reload => "kubectl exec deploy/edge -- nginx -s reload".into(),
            Step::RestartContainer => "kubectl exec deploy/edge -- kill 1".into(),
        }
    }
}

#[test]
fn the_map_and_the_problems_agree_with_a_request_after_any_edits_and_restarts() {
    // These leave the server with the wrong address, and then with the right one.
    let first_steps = [Step::Correct, Step::RestartPod, Step::Break];

    for delivery in [FILE, SUB_PATH, TEMPLATE_FILE, VARIABLE, IMPORTED_VARIABLE] {
        let mut rng = Rng::stream(1, delivery);
        let mut page = library_with_nginx(delivery, WRONG);
        let random =
            std::iter::repeat_with(|| Step::ALL[rng.below(Step::ALL.len() as u64) as usize]);

        let mut history = Vec::new();
        let mut last_worked = None;
        for step in first_steps.into_iter().chain(random.take(8)) {
            history.push(step);
            page.run(&step.command()).unwrap();
            page.until(
                page.at + if history.len() % 2 == 0 { Duration::secs(50) } else { SYNCS_IN },
            );

            let context = format!("with {delivery} after {history:?}: {}", listed(&page));
            let is_working = works(&page);
            let want = if is_working { "" } else { "edge>loans=WrongPort" };
            assert_eq!(calls(&page, CallStatus::is_failing), want, "{context}");
            assert_eq!(listed(&page).is_empty(), is_working, "{context}");

            // A problem is never older than the last request that worked.
            if is_working {
                last_worked = Some(page.at);
            } else if let Some(at) = last_worked {
                // The timestamps of objects have whole seconds.
                assert!(first_problem_began(&page) + Duration::secs(1) >= at, "{context}");
            }
        }
    }
}

#[test]
fn a_problem_that_a_reload_caused_dates_from_the_reload() {
    let mut page = library_with_nginx(FILE, RIGHT);
    page.run(&Step::Break.command()).unwrap();
    page.until(page.at + SYNCS_IN);

    let before = page.at;
    page.run(&Step::Reload.command()).unwrap();
    page.until(page.at + Duration::secs(5));
    assert!(first_problem_began(&page) >= before);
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

/// Runs an image with the address of a Service that doesn't exist, until the simulator has
/// guessed a call to it.
fn library_with_front(image: &str, variable: &str) -> Page {
    let mut page = library();
    let lines = [
        format!("kubectl run front --image={image} --port=8080 --env={variable}=assistant:80"),
        "kubectl expose pod front".into(),
    ];
    for line in lines {
        page.run(&line).unwrap();
    }
    page.until(page.at + Duration::mins(3));

    let cluster = page.host.run().unwrap().cluster();
    assert!(cluster.failed_requests().any(|it| it.host == "assistant" && it.trace.is_guess));
    page
}

#[test]
fn a_guessed_call_to_a_missing_service_is_no_problem() {
    for image in ["microservices-demo/frontend", "example.com/team/front:1"] {
        for variable in ["ASSISTANT_ADDR", "ASSISTANT"] {
            let page = library_with_front(image, variable);
            let unusual = calls(&page, |status| status != CallStatus::Ok);
            assert_eq!(unusual, "front>assistant=Unresolved", "{variable} of {image}");
            assert_eq!(listed(&page), "", "{variable} of {image}");
        }
    }
}

#[test]
fn a_call_that_an_images_description_declares_is_no_guess() {
    let mut page = library_with_front("microservices-demo/frontend", "CURRENCY_SERVICE_ADDR");
    page.run("kubectl exec deploy/catalog -- curl -s front:8080").unwrap();

    // A guessed request follows in that time, and must not hide the real one.
    page.until(page.at + Duration::secs(40));
    assert!(calls(&page, CallStatus::is_failing).contains("front>assistant=MissingService"));
    assert!(listed(&page).contains("from CURRENCY_SERVICE_ADDR."), "{}", listed(&page));
}

#[test]
fn a_port_in_a_variable_of_its_own_counts_before_any_request() {
    let mut page = library();
    let configure = |port: u16| {
        let data = format!("{{LOANS_HOST: loans, LOANS_PORT: \"{port}\"}}");
        apply(&format!(
            "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: env}}, data: {data}}}"
        ))
    };
    page.run(&configure(81)).unwrap();
    page.run("kubectl create deployment front --image=example.com/team/front:1").unwrap();
    page.run("kubectl set env deployment/front --from=configmap/env").unwrap();
    page.until(page.at + Duration::secs(15));
    assert_eq!(calls(&page, CallStatus::is_failing), "front>loans=WrongPort");
    assert!(listed(&page).contains("loans:81, from LOANS_HOST:LOANS_PORT."), "{}", listed(&page));

    let notes = page.problems.assumptions.iter().filter(|it| it.text.contains("doesn't run"));
    assert_eq!(notes.filter(|it| it.object == "Deployment front").count(), 1);

    page.run(&configure(80)).unwrap();
    page.until(page.at + Duration::secs(2));
    assert!(listed(&page).contains("so restart the Pod."), "{}", listed(&page));

    page.run("kubectl rollout restart deployment front").unwrap();
    page.until(page.at + Duration::secs(15));
    assert_eq!(listed(&page), "");
}

#[test]
fn a_host_isnt_combined_with_the_port_of_another_pod() {
    let mut page = library();
    let configure = |host: &str, port: u16| {
        let data = format!("{{API_HOST: {host}, API_PORT: \"{port}\"}}");
        apply(&format!(
            "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: env}}, data: {data}}}"
        ))
    };
    page.run("kubectl create deployment lending --image=nginx").unwrap();
    page.run("kubectl expose deployment lending --port=81 --target-port=80").unwrap();
    page.run(&configure("loans", 80)).unwrap();
    page.run("kubectl create deployment front --image=busybox -- sleep infinity").unwrap();
    page.run("kubectl set env deployment/front --from=configmap/env").unwrap();
    page.until(page.at + Duration::secs(60));

    page.run(&configure("lending", 81)).unwrap();
    page.run("kubectl scale deployment front --replicas=2").unwrap();
    page.until(page.at + Duration::secs(15));

    let all = calls(&page, |_| true);
    assert!(all.contains("front>lending") && all.contains("front>loans"), "{all}");
    assert!(!all.contains("=WrongPort"), "{all}");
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
fn an_edit_that_leaves_the_wrong_address_doesnt_ask_for_a_restart() {
    let mut page = library_with_nginx(FILE, WRONG);
    page.run(&configure(&format!("{WRONG}/v2"))).unwrap();
    page.until(page.at + SYNCS_IN);
    assert!(listed(&page).contains("Service loans has no such port. |"), "{}", listed(&page));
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
