//! Tests of streams into containers, including replay of the client's input.

use apiserver::http::HttpRequest;
use base::Duration;
use cluster::{Cluster, Command, Config, StreamId};

const AT: &str = "/api/v1/namespaces/default/pods/box/exec";

fn start() -> Cluster {
    let mut cluster = Cluster::new(Config { seed: 3, ..Config::default() });
    cluster.run_for(Duration::secs(20));
    let run = "kubectl run box --image=busybox -- sleep 1d";
    cluster.command(Command::Terminal(run.into()));
    cluster.run_for(Duration::secs(20));
    cluster
}

fn open(cluster: &mut Cluster, query: &str) -> Result<StreamId, u16> {
    let request = HttpRequest {
        method: "POST".into(),
        path: AT.into(),
        query: query.into(),
        transport: apiserver::access::Transport::Local,
        ..HttpRequest::default()
    };
    cluster.open_stream(&request).map_err(|response| response.code)
}

/// Returns a stream's output over the next second.
fn said(cluster: &mut Cluster, id: StreamId) -> String {
    cluster.run_for(Duration::secs(1));
    let parts = cluster.take_stream(id);
    parts
        .iter()
        .map(|(channel, bytes)| format!("{channel}:{}", String::from_utf8_lossy(bytes)))
        .collect()
}

#[test]
fn container_input_is_replayed() {
    let mut cluster = start();
    let id = open(&mut cluster, "command=sh&stdin=true&stdout=true&stderr=true").expect("it opens");
    cluster.feed_stream(id, 0, b"echo one > /tmp/f; cat /tmp/f\n");
    assert_eq!(said(&mut cluster, id), "1:one\n");
    cluster.feed_stream(id, 0, b"exit 3\n");
    assert!(said(&mut cluster, id).contains("command terminated with non-zero exit code"));
    let mut again = Cluster::new(cluster.config().clone());
    again.replay(cluster.log());
    again.run_for(cluster.now().since(again.now()));
    assert_eq!(again.trace_hash(), cluster.trace_hash());
}

#[test]
fn a_container_that_is_not_there_has_no_stream() {
    let mut cluster = start();
    assert_eq!(open(&mut cluster, "command=sh&container=other&stdout=true"), Err(400));
}
