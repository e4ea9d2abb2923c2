//! Tests `orrery run --allow-downloads` against a server on loopback.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::Command;

const CONFIG_MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: lab}}";

/// Serves `/lab.yaml` and `/large`, and returns the server's URL.
fn serve() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let (status, body) = match head[0].split(' ').nth(1) {
                Some("/lab.yaml") => (200, CONFIG_MAP.into()),
                Some("/large") => (200, "#".repeat(4_000_000)),
                _ => (404, String::new()),
            };

            // The client hangs up on a response that is too large.
            let _ = write!(stream, "HTTP/1.0 {status} X\r\n\r\n{body}");
        }
    });
    url
}

#[test]
fn a_script_downloads_only_with_the_flag() {
    let url = serve();
    let lines =
        ["lab.yaml", "large", "none"].map(|name| format!("$ kubectl apply -f {url}/{name}\n"));
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("download.md");
    std::fs::write(&path, format!("```console\n{}```\n", lines.concat())).unwrap();
    let run = |flags: &[&str]| {
        let mut orrery = Command::new(env!("CARGO_BIN_EXE_orrery"));
        let output = orrery.arg("run").arg(&path).args(flags).env("no_proxy", "127.0.0.1").output();
        String::from_utf8(output.unwrap().stdout).unwrap()
    };

    assert_eq!(run(&[]).matches("add --allow-downloads").count(), 3);
    let output = run(&["--allow-downloads"]);
    for expected in ["configmap/lab created", "limit of 3 MB", "status 404"] {
        assert!(output.contains(expected), "{output}");
    }
}
