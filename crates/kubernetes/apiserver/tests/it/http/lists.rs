//! Tests of paginated lists and watches.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::{HttpAnswer, HttpRequest, Stream};
use base::Duration;

use crate::http::{MAPS, NOW, ask, get, make, names, server, text};

fn open(server: &mut ApiServer, path: &str) -> Stream {
    match server.http(NOW, &HttpRequest::local("GET", path)) {
        HttpAnswer::Watch(stream) => stream,
        other => panic!("{other:?}"),
    }
}

fn lines(bytes: &[u8]) -> Vec<Json> {
    let text = String::from_utf8_lossy(bytes);
    text.lines().map(|line| Json::parse(line.as_bytes()).expect("a line of JSON")).collect()
}

#[test]
fn pages_of_a_list_stay_at_one_revision() {
    let mut server = server();
    for name in ["a", "b", "c"] {
        make(&mut server, name, "x");
    }
    let (_, first) = get(&mut server, &format!("{MAPS}?limit=2"));
    assert_eq!(names(&first), ["a", "b"]);
    assert_eq!(first.at(&["metadata", "remainingItemCount"]), Some(&Json::Int(1)));
    let token = text(&first, &["metadata", "continue"]).to_string();
    make(&mut server, "d", "x");
    let (_, second) = get(&mut server, &format!("{MAPS}?limit=2&continue={token}"));
    assert_eq!(names(&second), ["c"]);
    assert_eq!(
        text(&second, &["metadata", "resourceVersion"]),
        text(&first, &["metadata", "resourceVersion"])
    );
}

#[test]
fn a_watch_resumes_after_a_list_and_applies_its_selector() {
    let mut server = server();
    make(&mut server, "a", "x");
    let (_, list) = get(&mut server, &format!("{MAPS}?labelSelector=l%3Dx"));
    let version = text(&list, &["metadata", "resourceVersion"]).to_string();
    make(&mut server, "b", "x");
    make(&mut server, "c", "y");
    let stream =
        open(&mut server, &format!("{MAPS}?watch=1&labelSelector=l%3Dx&resourceVersion={version}"));
    let patch = HttpRequest::local("PATCH", &format!("{MAPS}/b"))
        .header("Content-Type", "application/merge-patch+json")
        .body(r#"{"metadata":{"labels":{"l":"y"}}}"#);
    assert_eq!(ask(&mut server, patch).0, 200);
    assert_eq!(ask(&mut server, HttpRequest::local("DELETE", &format!("{MAPS}/a"))).0, 200);
    let events = server.take_events();
    let seen: Vec<String> = events
        .iter()
        .map(|(id, event)| {
            assert_eq!(*id, stream.id);
            let line = lines(&server.frame(NOW, &stream, event)).remove(0);
            format!("{} {}", text(&line, &["type"]), text(&line, &["object", "metadata", "name"]))
        })
        .collect();
    assert_eq!(seen, ["ADDED b", "DELETED b", "DELETED a"]);
}

#[test]
fn initial_events_end_with_an_annotated_bookmark() {
    let mut server = server();
    make(&mut server, "a", "x");
    let path = format!(
        "{MAPS}?watch=1&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan"
    );
    let stream = open(&mut server, &path);
    let lines = lines(&stream.first);
    let kinds: Vec<&str> = lines.iter().map(|line| text(line, &["type"])).collect();
    assert_eq!(kinds, ["ADDED", "BOOKMARK"]);
    let note = ["object", "metadata", "annotations", "k8s.io/initial-events-end"];
    assert_eq!(text(&lines[1], &note), "true");
}

#[test]
fn a_quiet_watch_gets_a_bookmark_every_minute_and_one_before_its_end() {
    let mut server = server();
    let mut marks = |query: &str| {
        let mut stream = open(&mut server, &format!("{MAPS}?watch=1{query}"));
        let mut seconds = Vec::new();
        for second in 1..=150 {
            let now = NOW + Duration::secs(second);
            if let Some(line) = server.bookmark(now, &mut stream) {
                let mark = lines(&line).remove(0);
                assert_eq!(text(&mark, &["type"]), "BOOKMARK");
                let version = text(&mark, &["object", "metadata", "resourceVersion"]);
                assert_eq!(version, server.revision().to_string());
                seconds.push(second);
            }
        }
        seconds
    };
    assert_eq!(marks("&allowWatchBookmarks=true"), [60, 120]);
    assert_eq!(marks("&allowWatchBookmarks=true&timeoutSeconds=100"), [60, 98]);
    assert!(marks("").is_empty());
}

#[test]
fn a_watch_from_a_compacted_revision_ends_with_410() {
    let retention = etcd::Retention { entries: Some(16), ..Default::default() };
    let mut server = ApiServer::with_retention(1, retention);
    server.bootstrap(NOW);
    for i in 0..64 {
        make(&mut server, &format!("m{i}"), "x");
    }
    let stream = open(&mut server, &format!("{MAPS}?watch=1&resourceVersion=2"));
    let event = lines(&stream.first).remove(0);
    assert_eq!(text(&event, &["type"]), "ERROR");
    assert_eq!(event.at(&["object", "code"]), Some(&Json::Int(410)));
    assert_eq!(text(&event, &["object", "reason"]), "Expired");
}

#[test]
fn pagination_can_resume_after_compaction() {
    let mut server = server();
    for name in ["a", "b", "c", "d"] {
        make(&mut server, name, "x");
    }
    let (_, page) = get(&mut server, &format!("{MAPS}?limit=2"));
    let token = text(&page, &["metadata", "continue"]).to_string();
    // History is kept for five to ten minutes.
    for minutes in [5, 10] {
        make(&mut server, &format!("later-{minutes}"), "x");
        server.tick(NOW + base::Duration::mins(minutes));
    }
    let (code, expired) = get(&mut server, &format!("{MAPS}?limit=2&continue={token}"));
    assert_eq!((code, text(&expired, &["reason"])), (410, "Expired"));
    let token = text(&expired, &["metadata", "continue"]).to_string();
    let (code, rest) = get(&mut server, &format!("{MAPS}?limit=9&continue={token}"));
    assert_eq!(
        (code, names(&rest)),
        (200, ["c", "d", "later-10", "later-5"].map(String::from).into())
    );
}
