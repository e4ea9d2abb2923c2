//! Tests of the health endpoints.

use api::Json;
use apiserver::ApiServer;
use apiserver::http::HttpRequest;

use crate::http::{ask, get, names, server, text};

#[test]
fn health_is_reported_overall_and_per_check() {
    let mut server = server();
    let body = |server: &mut ApiServer, path: &str| {
        let (code, _, response) = ask(server, HttpRequest::local("GET", path));
        (code, String::from_utf8_lossy(&response.body).into_owned())
    };
    assert_eq!(body(&mut server, "/healthz"), (200, "ok".into()));
    assert_eq!(body(&mut server, "/livez/ping"), (200, "ok".into()));
    let (_, text) = body(&mut server, "/readyz?verbose");
    assert!(text.starts_with("[+]ping ok\n") && text.ends_with("readyz check passed\n"), "{text}");
    server.set_answering(apiserver::Probed::Etcd, false);
    let (code, text) = body(&mut server, "/livez");
    assert!(code == 500 && text.contains("[-]etcd failed: reason withheld\n"), "{text}");
    assert!(text.ends_with("livez check failed\n"), "{text}");
    assert_eq!(body(&mut server, "/livez?exclude=etcd"), (200, "ok".into()));
    assert_eq!(body(&mut server, "/livez/etcd").0, 500);
}

#[test]
fn control_plane_components_are_probed_on_every_read() {
    let mut server = server();
    let path = "/api/v1/componentstatuses";
    let read_statuses = |server: &mut ApiServer| {
        let (code, list) = get(server, path);
        assert_eq!((code, text(&list, &["kind"])), (200, "ComponentStatusList"));
        assert_eq!(list.get("metadata"), Some(&Json::object()), "nothing is stored");
        let items = list.get("items").expect("items").items().iter();
        let summaries = items.map(|item| {
            let condition = &item.get("conditions").expect("conditions").items()[0];
            assert_eq!(text(condition, &["type"]), "Healthy");
            let name = text(item, &["metadata", "name"]);
            format!("{name} {} {}", text(condition, &["status"]), text(condition, &["message"]))
        });
        summaries.collect::<Vec<_>>()
    };
    let dead = |name: &str, port: u16| {
        format!(
            "{name} False Get \"https://127.0.0.1:{port}/healthz\": dial tcp 127.0.0.1:{port}: \
             connect: connection refused"
        )
    };
    let (manager, scheduler) = (dead("controller-manager", 10257), dead("scheduler", 10259));
    assert_eq!(read_statuses(&mut server), [manager, "etcd-0 True ok".into(), scheduler.clone()]);
    server.set_answering(apiserver::Probed::ControllerManager, true);
    let manager = "controller-manager True ok".into();
    assert_eq!(read_statuses(&mut server), [manager, "etcd-0 True ok".into(), scheduler]);
    let (code, etcd_status) = get(&mut server, &format!("{path}/etcd-0"));
    assert_eq!((code, text(&etcd_status, &["metadata", "name"])), (200, "etcd-0"));
    let (_, some) = get(&mut server, &format!("{path}?fieldSelector=metadata.name%3Dscheduler"));
    assert_eq!(names(&some), ["scheduler"]);
    let (code, none) = get(&mut server, &format!("{path}/kubelet"));
    assert_eq!((code, text(&none, &["message"])), (500, "Component not found: kubelet"));
}
