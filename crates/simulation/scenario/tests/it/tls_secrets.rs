//! Requires the TLS Secrets of the built-in material to be ones that the API server doesn't warn about.

use std::fs;

use base::Duration;
use cluster::Command;
use scenario::{Scenario, catalog};

const CONTENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content");
const TLS: &str = "type: kubernetes.io/tls";

#[test]
fn changing_a_built_in_tls_secret_prints_no_warning() {
    let names = catalog::names().chain(catalog::task_names());
    let mut scenarios: Vec<Scenario> =
        names.map(|name| catalog::lesson(name).expect(name)).collect();
    for folder in ["examples", "lecture"] {
        for entry in fs::read_dir(format!("{CONTENT}/{folder}")).unwrap() {
            let text = fs::read_to_string(entry.unwrap().path()).unwrap_or_default();
            if text.contains(TLS) {
                scenarios.push(Scenario::parse(&text).unwrap());
            }
        }
    }
    scenarios.retain(|scenario| scenario.manifests.contains(TLS));
    assert!(!scenarios.is_empty());

    let mut warned = Vec::new();
    for scenario in scenarios {
        let mut cluster = scenario.start().unwrap();
        cluster.take_printed();
        cluster.command(Command::Terminal("kubectl label secrets --all seen=yes".into()));
        cluster.run_for(Duration::secs(1));

        let text: String = cluster.take_printed().iter().map(|output| &*output.text).collect();
        assert!(text.contains(" labeled"), "{}: {text}", scenario.name);
        if text.contains("Warning") {
            warned.push(format!("{}: {text}", scenario.name));
        }
    }
    assert!(warned.is_empty(), "{}", warned.join("\n"));
}
