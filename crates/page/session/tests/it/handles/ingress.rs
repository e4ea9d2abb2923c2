//! The handles of the Ingress diagram, and the status codes that it shows.

use protocol::{HandleKind, Kind, View};

use super::Demo;
use crate::page::Page;
use crate::panes::PLAY;

fn example(name: &str) -> Demo {
    Demo { page: Page::example(name), view: View::Ingress }
}

/// Checks that the diagram shows the status that curl gets for a path of `shop.example`.
#[track_caller]
fn check_status(demo: &mut Demo, path: &str, want: &str) {
    let curl = format!("curl -s -o /dev/null -w '%{{http_code}}' http://shop.example{path}");
    assert_eq!(demo.run(&curl), want);

    let (scene, _) = PLAY.draw(View::Ingress, &demo.page.boards[&View::Ingress]);
    let rule = scene.items().find(|item| item.kind == Kind::Rule && item.label == path).unwrap();
    assert_eq!(rule.state.word, want);
    assert!(scene.texts().iter().any(|(text, _)| text == want));
}

#[test]
fn the_path_and_backend_of_one_rule_change() {
    const PATHS: &str = ".spec.rules[0].http.paths[*]";
    let mut demo = example("ingress-path");

    let command = demo.press(HandleKind::Path, "/api", "/v2");
    let patch = r#"[{"op":"replace","path":"/spec/rules/0/http/paths/1/path","value":"/v2"}]"#;
    assert_eq!(command, format!("kubectl patch ingress shop --type=json -p '{patch}'"));
    assert_eq!(demo.get("ingress shop", &format!("{PATHS}.path")), "/ /v2");

    demo.press(HandleKind::Backend, "/v2", "gone");
    assert_eq!(demo.get("ingress shop", &format!("{PATHS}.backend.service.name")), "web gone");
    check_status(&mut demo, "/", "200");
    check_status(&mut demo, "/v2", "503");
}

#[test]
fn the_handles_of_a_gateway_patch_its_route() {
    let mut demo = example("gateway");
    for (kind, input) in [(HandleKind::Path, "/moved"), (HandleKind::Backend, "other")] {
        let command = demo.press(kind, "", input);
        assert!(command.starts_with("kubectl patch httproute "), "{command}");
        assert!(demo.get("httproutes -A", ".items[*].spec.rules").contains(input));
    }
}

#[test]
fn an_ingress_without_a_controller_shows_what_a_request_gets() {
    check_status(&mut example("ingress-class"), "/", "404");
}

#[test]
fn the_client_names_a_host_only_if_there_is_no_other() {
    let mut demo = example("ingress-path");
    assert!(demo.drawn_text().contains("shop.example Client"), "{}", demo.drawn_text());

    let backend = r#"{"service":{"name":"web","port":{"number":80}}}"#;
    let paths = format!(r#"[{{"path":"/","pathType":"Prefix","backend":{backend}}}]"#);
    let rule = format!(r#"{{"host":"blog.example","http":{{"paths":{paths}}}}}"#);
    let patch = format!(r#"[{{"op":"add","path":"/spec/rules/-","value":{rule}}}]"#);
    demo.run(&format!("kubectl patch ingress shop --type=json -p '{patch}'"));
    demo.page.pass(3_000);

    let text = demo.drawn_text();
    assert!(text.contains("Client") && !text.contains(".example Client"), "{text}");
}

#[test]
fn requests_pass_through_the_controllers_pod_and_stop_without_it() {
    let mut demo = example("ingress");
    let board = &demo.page.boards[&View::Ingress];
    assert!(!board.pulses.is_empty());
    for pulse in board.pulses.iter() {
        assert!(pulse.path[1].starts_with("pod/ingress-nginx/"), "{:?}", pulse.path);
        assert!(pulse.path[2].starts_with("service/"), "{:?}", pulse.path);
    }
    let text = demo.drawn_text();
    for part in ["Cluster", "HTTPS", "Ingress controller", "TLS Secret shop"] {
        assert_eq!(text.matches(part).count(), 1, "{part} in {text}");
    }

    demo.run("kubectl delete deployment ingress-nginx-controller -n ingress-nginx");
    demo.page.pass(40_000);
    let beat = demo.page.boards[&View::Ingress].beat;
    demo.page.pass(3_000);
    assert_eq!(demo.page.boards[&View::Ingress].beat, beat);
    let text = demo.drawn_text();
    assert!(text.contains("No controller") && !text.contains("Ingress controller"), "{text}");
}

#[test]
fn other_paths_get_404_only_if_no_rule_matches_them_all() {
    let mut demo = example("ingress-path");
    assert!(demo.drawn_text().contains("any other host 404"), "{}", demo.drawn_text());

    demo.press(HandleKind::Path, "", "/cart");
    assert!(demo.drawn_text().contains("any other host or path 404"), "{}", demo.drawn_text());
}

#[test]
fn a_split_route_on_the_http_listener_shows_each_backend() {
    let mut demo = example("gateway");
    demo.run("openssl req -x509 -nodes -newkey rsa:2048 -keyout k -out c -subj /CN=shop.example");
    demo.run("kubectl create secret tls cert --cert=c --key=k");
    let https = r#"{"name":"https","port":443,"protocol":"HTTPS","tls":{"certificateRefs":[{"name":"cert"}]}}"#;
    let patch = format!(r#"[{{"op":"add","path":"/spec/listeners/-","value":{https}}}]"#);
    demo.run(&format!("kubectl patch gateway front --type=json -p '{patch}'"));

    let parents = r#""parentRefs":[{"name":"front","sectionName":"http"}]"#;
    let rules = r#""rules":[{"backendRefs":[{"name":"web","port":80,"weight":4},{"name":"api","port":80}]}]"#;
    demo.run(&format!(
        r#"kubectl patch httproute shop --type=merge -p '{{"spec":{{{parents},{rules}}}}}'"#
    ));
    demo.page.pass(3_000);

    check_status(&mut demo, "/", "200");
    let text = demo.drawn_text();
    assert!(text.contains("Service · 80% web") && text.contains("Service · 20% api"), "{text}");
    assert!(text.contains("TLS Secret") && !text.contains("HTTPS"), "{text}");
}
