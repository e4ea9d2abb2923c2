//! Runs command lines in a cluster's terminal, for the tests of platforms and their tools.

use base::Duration;
use cluster::{Cluster, Command, Components, Config, Platform, Preset};

/// Starts nginx behind a LoadBalancer Service with the port 8090 and the node port 30080.
const WEB: &str = "kubectl run web --image=nginx:1.27 -l app=web && \
    kubectl create service loadbalancer web --tcp=8090:80 && \
    kubectl patch service web -p '{\"spec\":{\"ports\":[{\"port\":8090,\"nodePort\":30080}]}}' && \
    kubectl wait --for=condition=Ready pod/web --timeout=2m && sleep 3";

pub struct Terminal {
    pub cluster: Cluster,
}

impl Terminal {
    pub fn new(config: Config) -> Terminal {
        let mut cluster = Cluster::new(config);
        cluster.run_for(Duration::secs(15));
        Terminal { cluster }
    }

    /// Starts a preset's cluster with DNS and storage.
    pub fn on(platform: &str, nodes: usize) -> Terminal {
        let preset = Preset::named(platform).expect("the preset exists");
        Terminal::new(Config {
            platform: Platform::of(preset),
            nodes,
            provider: preset.provider(),
            control_plane_node: preset.has_static_pods(),
            parts: Components { storage: true, ..Components::ALL },
            ..Config::default()
        })
    }

    /// Returns a line's exit code and output.
    pub fn run(&mut self, line: &str) -> (i32, String) {
        let session = self.cluster.sessions();
        let deadline = self.cluster.now() + Duration::mins(5);
        self.cluster.take_printed();
        self.cluster.command(Command::Terminal(line.into()));

        let mut text = String::new();
        loop {
            let printed = self.cluster.take_printed();
            for output in printed.iter().filter(|output| output.session == session) {
                text.push_str(&output.text);
                if let Some(status) = output.done {
                    return (status, text);
                }
            }
            assert!(self.cluster.step_before(deadline), "{line} never ended:\n{text}");
        }
    }

    /// Checks that a line succeeds and prints exactly these words.
    #[track_caller]
    pub fn prints(&mut self, line: &str, expected: &str) {
        let (status, text) = self.run(line);
        let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!((status, words.as_str()), (0, expected), "{line}");
    }

    /// Checks that a line succeeds, and that its output contains `expected`.
    #[track_caller]
    pub fn succeeds(&mut self, line: &str, expected: &str) {
        let (status, text) = self.run(line);
        assert!(status == 0 && text.contains(expected), "{line}: exit {status}\n{text}");
    }

    /// Checks that a line fails, and that its output contains `expected`.
    #[track_caller]
    pub fn fails(&mut self, line: &str, expected: &str) {
        let (status, text) = self.run(line);
        assert!(status != 0 && text.contains(expected), "{line}: exit {status}\n{text}");
    }

    #[track_caller]
    pub fn has_nodes(&mut self, expected: &str) {
        self.prints("kubectl get nodes -o name | cut -d/ -f2", expected);
    }

    #[track_caller]
    pub fn start_web(&mut self) {
        self.succeeds(WEB, "condition met");
    }

    /// Checks that both curl and the Browser tab's client reach nginx at an address.
    #[track_caller]
    pub fn reaches(&mut self, address: &str) {
        let (_, text) = self.run(&format!("curl -sS {address}"));
        assert!(text.starts_with("<!DOCTYPE html>"), "{address}: {text}");

        let trace = self.cluster.preview("", address, 0).expect("the address is valid");
        assert_eq!(trace.http().map(|response| response.status), Some(200), "{address}");
    }

    /// Checks that both curl and the Browser tab's client are refused at an address.
    #[track_caller]
    pub fn is_refused(&mut self, address: &str) {
        self.fails(&format!("curl -sS {address}"), "curl: (7)");

        let trace = self.cluster.preview("", address, 0).expect("the address is valid");
        assert!(matches!(trace.outcome, network::Outcome::Refused(_)), "{address}");
    }
}
