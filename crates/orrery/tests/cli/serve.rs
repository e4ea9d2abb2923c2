//! Tests the flags of `orrery serve`, its request size limit, and its connection upgrades.

use crate::server;

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::process::Command;
use std::time::{Duration, Instant};

use server::Server;

const WEBSOCKET: &str = "connection: Upgrade\r\nupgrade: websocket\r\nsec-websocket-version: 13\r\n\
    sec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\nsec-websocket-protocol: v5.channel.k8s.io\r\n";

fn has(server: &Server, path: &str, fragments: &[&str]) {
    let answer = server.ask("GET", path, b"").expect("an answer");
    for fragment in fragments {
        assert!(answer.contains(fragment), "{path} has no {fragment}: {answer}");
    }
}

#[test]
fn addresses_come_from_the_blocks_that_were_named_and_plugins_can_be_left_out() {
    let flags = [
        "--service-cidr=10.50.0.0/16",
        "--cluster-cidr=10.60.0.0/16",
        "--disable-admission=ServiceAccount,Priority",
        "--only=apiserver,controller-manager,kubelet",
        "--nodes=1",
    ];
    let server = Server::start("flags", &flags);
    has(
        &server,
        "/api/v1/namespaces/default/services/kubernetes",
        &["\"clusterIP\":\"10.50.0.1\""],
    );
    has(&server, "/apis/networking.k8s.io/v1/servicecidrs/kubernetes", &["\"10.50.0.0/16\""]);
    let pod = br#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},
        "spec":{"serviceAccountName":"nobody","containers":[{"name":"c","image":"i"}]}}"#;
    let pods = "/api/v1/namespaces/default/pods?dryRun=All";
    let made = server.ask("POST", pods, pod).expect("an answer");
    assert!(made.starts_with("HTTP/1.1 201"), "{made}");
    assert!(!made.contains("kube-api-access-") && !made.contains("\"priority\""), "{made}");
    server.wait_for("/api/v1/nodes", "\"podCIDR\"");
    has(&server, "/api/v1/nodes", &["\"podCIDR\":\"10.60."]);
}

#[test]
fn by_itself_the_api_server_allows_everything() {
    let review = br#"{"apiVersion":"authorization.k8s.io/v1","kind":"SubjectAccessReview","spec":{
        "user":"bob","resourceAttributes":{"verb":"create","resource":"pods"}}}"#;
    let path = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    let bare = Server::start("bare", &["--only=apiserver"]);
    let answer = bare.ask("POST", path, review).expect("an answer");
    assert!(answer.contains("\"allowed\":true"), "{answer}");
    let strict = Server::start("strict", &["--only=apiserver", "--authorization-mode=RBAC"]);
    let answer = strict.ask("POST", path, review).expect("an answer");
    assert!(answer.contains("\"allowed\":false"), "{answer}");
}

#[test]
fn more_than_three_megabytes_are_not_read() {
    let server = Server::start("large", &["--only=apiserver"]);
    let body = vec![b' '; 4 << 20];
    let path = "/api/v1/namespaces/default/configmaps";
    // The response may arrive before the whole body is sent.
    for media in ["application/json", "application/vnd.kubernetes.protobuf"] {
        let answer = server.ask_in("POST", path, media, &body[..(3 << 20) + 1]).expect("an answer");
        assert!(answer.starts_with("HTTP/1.1 413"), "{answer}");
        assert!(answer.contains("Request entity too large: limit is 3145728"), "{answer}");
    }
}

#[test]
fn flags_that_make_no_sense_are_refused() {
    for (flag, text) in [
        ("--disable-admission=Nonsense", "unknown plugin \"Nonsense\""),
        ("--service-cidr=10.0.0.0/30", "--service-cidr must be"),
        ("--cluster-cidr=10.0.0.0/26", "--cluster-cidr must be"),
        ("--authorization-mode=Never", "unknown mode \"Never\""),
    ] {
        let mut serve = Command::new(env!("CARGO_BIN_EXE_orrery"));
        let out = serve.args(["serve", "--port=0", flag]).output().expect("the command finishes");
        assert_eq!(out.status.code(), Some(2));
        let stderr = String::from_utf8_lossy(&out.stderr);
        assert!(stderr.contains(text), "{stderr}");
    }
}

#[test]
fn unusable_credentials_are_rejected_on_upgrades_and_orrery_routes() {
    const EXEC: &str = "/api/v1/namespaces/default/pods/a/exec?command=ls&stdout=true";
    const FORWARD: &str = "/api/v1/namespaces/default/pods/a/portforward";
    const SPDY: &str = "connection: Upgrade\r\nupgrade: SPDY/3.1\r\n\
        x-stream-protocol-version: v4.channel.k8s.io\r\nx-stream-protocol-version: portforward.k8s.io\r\n";
    let server = Server::start("credentials", &["--authorization-mode", "RBAC"]);
    let status = |method: &str, path: &str, headers: &str| {
        let mut stream = TcpStream::connect(&server.address).unwrap();
        write!(stream, "{method} {path} HTTP/1.1\r\nhost: {}\r\n{headers}\r\n", server.address)
            .unwrap();
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line).unwrap();
        line.split(' ').nth(1).unwrap_or_default().to_owned()
    };
    // The last column is what the administrator gets: the Pod does not exist, and the queries are empty.
    for (method, path, upgrade, as_admin) in [
        ("GET", "/api/v1/secrets", "", "200"),
        ("GET", "/orrery/why", "", "400"),
        ("POST", "/orrery/trace", "", "400"),
        ("GET", EXEC, WEBSOCKET, "404"),
        ("POST", EXEC, SPDY, "404"),
        ("POST", FORWARD, SPDY, "404"),
    ] {
        for (credentials, expected) in [
            ("", as_admin),
            ("authorization: Bearer \r\n", "403"),
            ("authorization: Basic YTpi\r\n", "403"),
            ("authorization: Bearer x\r\n", "401"),
            ("impersonate-user: jane\r\n", "403"),
        ] {
            let actual = status(method, path, &format!("{upgrade}{credentials}"));
            assert_eq!(actual, expected, "{method} {path} {credentials}");
        }
    }
}

/// kubectl 1.32 discards a message that arrives together with the upgrade, and can still exit with 0.
#[test]
fn a_websocket_client_has_time_to_set_up_before_the_first_output() {
    const PODS: &str = "/api/v1/namespaces/default/pods";
    let server = Server::start("setup", &["--nodes=1"]);
    let pod = br#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},
        "spec":{"containers":[{"name":"c","image":"nginx:1.27"}]}}"#;
    server.ask("POST", PODS, pod).expect("an answer");
    server.wait_for(PODS, "\"phase\":\"Running\"");

    let mut stream = TcpStream::connect(&server.address).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
    let exec = format!("{PODS}/a/exec?command=echo&command=hello&stdout=true");
    let asked = Instant::now();
    write!(stream, "GET {exec} HTTP/1.1\r\nhost: {}\r\n{WEBSOCKET}\r\n", server.address).unwrap();

    let mut lines = BufReader::new(stream).split(b'\n').map(Result::unwrap);
    assert!(lines.any(|line| line.ends_with(b"\x01hello")), "no output on stdout");
    // A slow machine only makes this longer.
    assert!(asked.elapsed() >= Duration::from_millis(50));
}
