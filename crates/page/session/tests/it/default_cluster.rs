//! Checks the cluster that the playground starts with, and that earlier runs keep the one they had.

use protocol::{Command, Start};

use crate::page::Page;

fn boot(start: Start) -> Page {
    let mut page = Page::default();
    page.send(Command::Boot { start });
    page.pass(5_000);
    page
}

#[test]
fn the_client_pod_reaches_web_with_curl_and_wget() {
    let mut page = boot(Start::Default);

    for tool in ["curl -sS", "wget -qO-"] {
        let (code, output) = page.run(&format!("kubectl exec deploy/client -- {tool} web"));
        assert!(code == 0 && output.contains("Welcome to nginx!"), "{tool}: {output}");
    }
}

fn fixture(path: &str) -> String {
    std::fs::read_to_string(format!("../../../tests/compat/{path}")).expect(path)
}

/// Checks that a run of the default cluster still has the client that it was started with.
fn check_keeps_busybox(start: Start) {
    let mut page = boot(start);
    let has_replayed = (0..600).any(|_| {
        page.pass(500);
        page.repeated.is_some()
    });
    assert!(has_replayed);
    assert_eq!(page.differences, [""; 0]);

    let (_, image) = page.run("kubectl get deployment client -o jsonpath={..image}");
    assert_eq!(image.trim(), "busybox:1.36");
}

#[test]
fn an_earlier_run_file_keeps_its_client() {
    check_keeps_busybox(Start::File(fixture("d3f79be5/branches-run.txt")));
}

#[test]
fn an_earlier_link_keeps_its_client() {
    let links = fixture("d3f79be5/links.txt");
    let link = links.lines().find_map(|line| line.strip_prefix("hidden-input ")).unwrap();
    check_keeps_busybox(Start::Share(link.into()));
}
