//! Tests what a script's output can't show about pending replies, controllers and webhooks: forks,
//! dry runs, lesson checks, external clients and the causes of writes.

use api::wire::Trigger;
use apiserver::http::HttpRequest;
use base::Duration;
use cluster::{Cluster, Command, HttpAnswer};
use network::Transfer;
use scenario::{Ask, CheckContext, History, RunningCommand, Script, World as _};

const REPLIES: &str = include_str!("../../../../../tests/scenarios/slow-replies.md");
const CONTROLLERS: &str = include_str!("../../../../../tests/scenarios/own-controllers.md");
const WEBHOOKS: &str = include_str!("../../../../../tests/scenarios/own-webhooks.md");

/// Plays a script up to the first command that starts with `stop`.
fn played(script: &str, stop: &str) -> Cluster {
    guest_native::install();
    let (start, _) = script.split_once(&format!("$ {stop}")).unwrap();
    Script::parse("test", &format!("{start}```\n")).unwrap().play().unwrap().cluster
}

/// Runs a command line to its end, and returns its output.
fn run(cluster: &mut Cluster, line: &str) -> String {
    let deadline = cluster.now() + Duration::mins(1);
    let mut command = RunningCommand::start(cluster, Command::Terminal(line.into()));
    while command.poll(cluster).is_none() {
        assert!(cluster.step_before(deadline), "{line} never ended");
    }
    command.text
}

/// Returns the status code and body that an external client gets.
fn send(cluster: &mut Cluster, request: HttpRequest) -> (u16, String) {
    let HttpAnswer::Response(response) = cluster.http(request) else { panic!("a watch") };
    (response.code, String::from_utf8(response.body).unwrap())
}

#[test]
fn dry_runs_and_checks_leave_a_handler_untouched() {
    let mut cluster = played(REPLIES, "kubectl exec");
    let url = "http://slow.example/wait/900";
    let before = cluster.now();

    let connected = cluster.preview("", url, 0).unwrap();
    assert!(connected.succeeded() && connected.transfer == Transfer::NotAwaited);
    let page = cluster.preview_response("", url, 0).unwrap();
    assert_eq!(page.http().unwrap().body, "reply 1\n");

    let world = CheckContext { cluster: &cluster, history: &History::default() };
    let statuses = |url| -> Vec<_> {
        let answers = world.requests(Ask { from: "client", url, host: "" }, 2);
        answers.iter().map(|answer| answer.status).collect()
    };
    assert_eq!(statuses("http://slow/wait/900"), [Some(200); 2]);
    assert_eq!(statuses("http://slow/wait/31000"), [None; 2]);

    // Only a logged request counts, and its reply is known before the clock moves.
    assert_eq!(cluster.ask("", url).unwrap().http().unwrap().body, "reply 1\n");
    assert_eq!(cluster.now(), before);
    let proxy =
        HttpRequest::local("GET", "/api/v1/namespaces/default/pods/slow:8080/proxy/wait/50");
    assert_eq!(send(&mut cluster, proxy), (200, "reply 2\n".into()));

    let address = run(&mut cluster, "kubectl get service slow -o jsonpath={.spec.clusterIP}");
    let call = cluster.call_for("client", address.trim()).unwrap();
    assert_eq!(cluster.request_many(&call, 5).answered, 5);
    assert_eq!(run(&mut cluster, "curl slow.example"), "reply 8\n");
}

#[test]
fn forks_and_replays_of_parked_requests_are_exact() {
    for cluster_fields in ["nodes: 2", "nodes: 2, etcd: 3"] {
        let mut cluster =
            played(&WEBHOOKS.replace("nodes: 2", cluster_fields), "kubectl apply -f maps");
        let mut replayed = cluster.clone();

        let request = HttpRequest::local("POST", "/api/v1/namespaces/default/configmaps")
            .header("content-type", "application/json")
            .body(r#"{"metadata":{"name":"external"}}"#);
        let (code, body) = send(&mut cluster, request);
        assert!(code == 201 && body.contains(r#""stamp":"yes""#), "{body}");

        cluster.command(Command::Terminal("kubectl create -f maps.yaml".into()));
        replayed.replay(&cluster.log()[replayed.log().len()..]);
        let mut copies = vec![replayed];
        for _ in 0..4 {
            cluster.run_for(Duration::millis(90));
            copies.push(cluster.clone());
        }

        let end = cluster.now() + Duration::secs(2);
        let finish = |mut cluster: Cluster| {
            cluster.run_until(end);
            (cluster.trace_hash(), run(&mut cluster, "kubectl logs hook --timestamps"))
        };
        let original = finish(cluster);
        assert_eq!(original.1.matches("CREATE ConfigMap").count(), 6, "{}", original.1);
        for copy in copies {
            assert_eq!(finish(copy), original);
        }
    }
}

#[test]
fn a_write_by_guest_code_names_its_pod_and_its_trigger() {
    let mut cluster = played(CONTROLLERS, "greet first");
    let overrides = r#"'{"spec":{"schedulerName":"last"}}'"#;
    let line = format!(
        "for name in a b; do kubectl run $name --image=nginx --overrides={overrides}; done; greet c Ada"
    );
    run(&mut cluster, &line);
    let command = Trigger::Command(cluster.log().len() as u32);

    let writes = cluster
        .server()
        .writes()
        .filter(|write| viewmodel::who(&write.cause.actor) == "Pod extensions");
    let mut causes = Vec::new();
    for write in writes {
        let trigger = cluster.chain_of_causes(write.revision)[1];
        assert_eq!(trigger.cause.trigger, command);
        causes.push(format!(
            "{} {} from {} {}",
            write.kind.kind, write.key.name, trigger.kind.kind, trigger.key.name
        ));
    }

    causes.sort();
    assert_eq!(causes, ["ConfigMap c from Greeting c", "Pod a from Pod a", "Pod b from Pod b"]);
}
