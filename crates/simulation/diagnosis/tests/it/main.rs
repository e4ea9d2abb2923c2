//! Breaks a running application, and checks the explanation, the deciding field and the offered fix.

mod built_images;
mod containers;
mod fixes;
mod intent;
mod network;
mod nodes;
mod objects;
mod origins;
mod references;
mod risks;
mod secrets;

use base::Duration;
use cluster::{Cluster, Command, Config, Provider};
use diagnosis::FieldRef;
use diagnosis::fixes::Trials;
use diagnosis::problems::{self, Watchlist};

/// A cluster with two nodes, on which commands have run.
struct Case(Cluster);

/// Runs the commands ten seconds apart, and waits for their effects. A line that isn't a kubectl
/// or Helm command is a manifest.
fn after(lines: &[&str]) -> Case {
    after_on(Provider::None, lines)
}

/// Like [`after`], with a cloud provider.
fn after_on(provider: Provider, lines: &[&str]) -> Case {
    let mut config = Config { nodes: 2, provider, ..Config::default() };
    config.parts.metrics = true;
    let mut cluster = Cluster::new(config);

    for line in lines {
        cluster.run_for(Duration::secs(10));
        cluster.command(match line.starts_with("kubectl") || line.starts_with("helm") {
            true => Command::Terminal((*line).into()),
            false => Command::Apply(format!("---\n{line}").into()),
        });
    }
    cluster.run_for(Duration::secs(70));
    Case(cluster)
}

/// Returns the manifest of a Service.
fn service(name: &str, spec: &str) -> String {
    format!("{{apiVersion: v1, kind: Service, metadata: {{name: {name}}}, spec: {{{spec}}}}}")
}

/// Returns the manifest of a Deployment with one container, `main`.
fn deployment(name: &str, container: &str, spec: &str) -> String {
    format!(
        "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}}}, spec: {{selector: {{matchLabels: {{app: {name}}}}}, \
         template: {{metadata: {{labels: {{app: {name}, part-of: shop}}}}, spec: {{containers: [{{name: main, {container}}}], {spec}}}}}}}}}"
    )
}

impl Case {
    /// Checks that the explanation contains `text`, that the first deciding input ends with `field`,
    /// and that the first offered command contains `fix`. An empty `fix` means that none is offered.
    #[track_caller]
    fn check(&self, object: &str, text: &str, field: &str, fix: &str) -> &Case {
        let cluster = &self.0;
        let place = FieldRef::read(cluster, object, "").unwrap();
        let chain = diagnosis::findings_and_risks(cluster, &place);

        let sentences =
            diagnosis::explain(cluster, &chain).map(|it| it.sentences()).unwrap_or_default();
        assert!(
            sentences.contains(text) && text.is_empty() == sentences.is_empty(),
            "says {sentences:?}"
        );

        let input = chain
            .last()
            .and_then(|it| it.inputs.first())
            .map(ToString::to_string)
            .unwrap_or_default();
        assert!(input.ends_with(field) && field.is_empty() == input.is_empty(), "blames {input:?}");

        let fixes = Trials::default().fixes(cluster, &place.get(cluster).unwrap());
        let line = fixes.first().map_or("", |it| it.line.as_str());
        assert!(line.contains(fix) && fix.is_empty() == line.is_empty(), "offers {fixes:?}");
        self
    }

    /// Checks the titles of all problems.
    #[track_caller]
    fn lists(&self, titles: &[&str]) {
        let report = problems::scan(&self.0, &Watchlist::of(&self.0));
        assert_eq!(report.problems.iter().map(|it| it.title.as_str()).collect::<Vec<_>>(), titles);
    }
}
