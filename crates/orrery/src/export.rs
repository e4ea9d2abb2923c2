//! `orrery export`: writes a scenario or lesson as files for a real cluster.
//!
//! The commands of a scene, a script or a recorded run join the timeline. Faults, and checks that need
//! the simulator's internals, can't be exported. They become manual steps.

mod checks;
mod log;
mod pattern;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use api::Json;
use manifest::Document;
use scenario::{Addon, Scenario, TimelineEvent, format_span};

use crate::start::{Options, Start};

const KUSTOMIZATION: &str = "\
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- manifests.yaml
";

/// Arguments of `orrery export`.
#[derive(clap::Args)]
pub struct Args {
    /// Any file, folder or link that `orrery run` accepts.
    file: PathBuf,
    /// Output directory. It's created if needed and must be empty.
    dir: PathBuf,
}

/// Writes the exported files and prints their paths.
pub fn main(args: &Args) -> Result<ExitCode> {
    let start = Start::open(&args.file, Options::default())?;
    let mut scenario = start.scenario.clone();
    scenario.timeline.extend(log::timeline(&start)?);
    let files = files(&scenario).context(start.name)?;

    let dir = args.dir.display();
    std::fs::create_dir_all(&args.dir).with_context(|| format!("creating {dir}"))?;
    ensure!(std::fs::read_dir(&args.dir)?.next().is_none(), "{dir} is not empty");
    let files = files.into_iter().map(|(name, text)| (name.to_owned(), text));
    for (name, text) in files.chain(starter_files(&scenario)) {
        let path = args.dir.join(&name);
        write(&path, &text)?;
        println!("{}", path.display());
    }
    Ok(ExitCode::SUCCESS)
}

fn write(path: &Path, text: &str) -> Result<()> {
    if let Some(dir) = path.parent() {
        std::fs::create_dir_all(dir).with_context(|| format!("creating {}", dir.display()))?;
    }
    std::fs::write(path, text).with_context(|| format!("writing {}", path.display()))
}

type Files = Vec<(&'static str, String)>;

/// Returns the name and contents of each exported file.
fn files(scenario: &Scenario) -> Result<Files> {
    let documents =
        manifest::parse(&scenario.manifests).map_err(|error| anyhow!("{}", error.reason()))?;
    accepted(&documents)?;
    ensure!(
        !documents.is_empty() || !scenario.steps.is_empty() || !scenario.timeline.is_empty(),
        "it has no manifests, commands or steps, so there is nothing to export"
    );

    let mut files =
        vec![("README.md", readme(scenario, &documents)), ("kind.yaml", nodes(scenario))];
    if !documents.is_empty() {
        files.push(("kustomization.yaml", KUSTOMIZATION.into()));
        files.push(("manifests.yaml", scenario.manifests.to_string()));
    }
    if !scenario.timeline.is_empty() {
        files.push(("timeline.sh", timeline(scenario)));
    }
    if !scenario.steps.is_empty() {
        files.push(("check.sh", checks::script(scenario)));
    }
    Ok(files)
}

/// Returns the lesson's starter files. They go in a separate directory to avoid name conflicts with
/// generated files.
fn starter_files(scenario: &Scenario) -> Vec<(String, String)> {
    scenario.files.iter().map(|(name, text)| (format!("files/{name}"), text.to_string())).collect()
}

/// Fails if kustomize would reject the manifests.
fn accepted(documents: &[Document]) -> Result<()> {
    let mut names: Vec<String> = Vec::new();
    for document in documents {
        let text =
            |path: &[&str]| document.value.at(path).and_then(Json::as_str).unwrap_or_default();
        let (kind, name) = (text(&["kind"]), text(&["metadata", "name"]));
        if name.is_empty() && !kind.ends_with("List") {
            bail!("kustomize needs a name for each object, and a {kind} has none");
        }
        let id =
            format!("{} {kind} {}/{name}", text(&["apiVersion"]), text(&["metadata", "namespace"]));
        ensure!(
            name.is_empty() || !names.contains(&id),
            "kustomize rejects duplicate objects: {id}"
        );
        names.push(id);
    }
    Ok(())
}

/// Returns a kind configuration with the same node names and zones as the simulated cluster.
fn nodes(scenario: &Scenario) -> String {
    let named = |config: &str, name: &str| {
        format!(
            "  kubeadmConfigPatches:\n  - |\n    kind: {config}\n    nodeRegistration:\n      name: {name}\n"
        )
    };
    let mut text = String::from(
        "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: control-plane\n",
    );
    let cluster = &scenario.cluster;
    if cluster.control_plane_node {
        text.push_str(&named("InitConfiguration", "control-plane"));
    }
    let more: usize = cluster.groups.iter().map(|group| group.nodes).sum();
    for at in 0..cluster.nodes as usize + more {
        text.push_str("- role: worker\n");
        if let Some(zone) = cluster.zones.get(at % cluster.zones.len().max(1)) {
            text.push_str(&format!("  labels: {{topology.kubernetes.io/zone: {zone:?}}}\n"));
        }
        text.push_str(&named("JoinConfiguration", &format!("node-{}", at + 1)));
    }
    text
}

/// Converts the timeline into a shell script.
fn timeline(scenario: &Scenario) -> String {
    let mut text = String::from("#!/bin/sh\n# Replays the scenario's timeline.\n");
    let mut now = 0;
    let mut events: Vec<_> = scenario.timeline.iter().collect();
    events.sort_by_key(|event| event.at);
    for event in events {
        let at = event.at.as_secs();
        if at > now {
            text.push_str(&format!("sleep {}\n", at - now));
            now = at;
        }
        match &event.what {
            TimelineEvent::Run(line) => text.push_str(&format!("{line}\n")),
            TimelineEvent::Apply(yaml) => {
                text.push_str(&format!("kubectl apply -f - <<'END'\n{}\nEND\n", yaml.trim_end()));
            }
            TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => {
                text.push_str(&format!(
                    "echo {}\n",
                    base::words::shell_quote(&format!("Manual step: {}", event.what.words()))
                ));
            }
        }
    }
    text
}

fn readme(scenario: &Scenario, documents: &[Document]) -> String {
    let mut text = format!("# {}\n\n", scenario.title);
    // Writing to a `String` can't fail.
    let _ = writeln!(
        text,
        "To run this on a real cluster with [kind](https://kind.sigs.k8s.io):\n\n```sh\nkind create cluster --config kind.yaml"
    );
    for addon in &scenario.cluster.addons {
        text.push_str(match addon {
            Addon::Ingress => {
                "kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/kind/deploy.yaml\n\
                 kubectl rollout status -n ingress-nginx deployment/ingress-nginx-controller\n"
            }
            Addon::Metrics => {
                "kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml\n"
            }
            Addon::Gateway => "# install a Gateway API controller with a GatewayClass named nginx\n",
            Addon::Dns | Addon::Storage => "",
        });
    }
    if !documents.is_empty() {
        text.push_str("kubectl apply -k .\n");
    }
    let up = if scenario.files.is_empty() { "" } else { "../" };
    if !scenario.files.is_empty() {
        text.push_str("cd files             # the starter files\n");
    }
    if !scenario.timeline.is_empty() {
        let _ = writeln!(text, "sh {up}timeline.sh");
    }
    if !scenario.steps.is_empty() {
        let _ = writeln!(text, "sh {up}check.sh          # waits for each step; needs jq");
    }
    text.push_str("```\n\nThe nodes have the same names as in Orrery. In Docker, node-1 is the container kind-worker, node-2 is kind-worker2, and so on.\n");
    if !scenario.images.is_empty() {
        let names: Vec<&str> = scenario.images.iter().map(|image| &*image.name).collect();
        let _ = writeln!(text, "\nThese images exist only in Orrery: {}.", names.join(", "));
    }
    for secret in without_key(documents) {
        let _ = writeln!(
            text,
            "\nThe Secret {secret} has no private key, because Orrery doesn't need one. For HTTPS on a real cluster, create a key and a \
             certificate with `openssl req -x509 -newkey rsa:2048 -nodes` and add both to the Secret."
        );
    }
    for (number, step) in scenario.steps.iter().enumerate() {
        let _ = write!(text, "\n## {}. {}\n\n{}", number + 1, step.name, plain(&step.text));
        for line in checks::by_hand(step) {
            let _ = writeln!(text, "\nCheck manually: {line}");
        }
    }
    let _ = writeln!(
        text,
        "\nGenerated by `orrery export`. In Orrery, the cluster runs for {} before the lesson opens.",
        format_span(scenario.opens)
    );
    text
}

/// Returns the names of the Secrets whose `tls.key` is a placeholder rather than a private key.
fn without_key(documents: &[Document]) -> Vec<String> {
    let name = |object: &Json| {
        let key = object.at(&["stringData", "tls.key"])?.as_str()?;
        let name = object.at(&["metadata", "name"])?.as_str()?;
        (!key.contains("PRIVATE KEY-----")).then(|| name.to_owned())
    };
    documents.iter().filter_map(|document| name(&document.value)).collect()
}

/// Converts lesson text to plain Markdown by removing the `{run}`, `{copy}` and `{do}` suffixes.
fn plain(text: &str) -> String {
    let text = ["{run}", "{copy}", "{do}"]
        .iter()
        .fold(text.to_owned(), |text, mark| text.replace(&format!("`{mark}"), "`"));
    // Nest the text's headings below the step's heading.
    text.lines()
        .map(|line| if line.starts_with('#') { format!("##{line}\n") } else { format!("{line}\n") })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn readme_of(scenario: &Scenario) -> String {
        readme(scenario, &manifest::parse(&scenario.manifests).unwrap())
    }

    fn lesson(name: &str) -> Scenario {
        scenario::catalog::lesson(name).expect("a built-in lesson")
    }

    #[test]
    fn a_lesson_becomes_a_folder_that_kustomize_and_kind_read() {
        let scenario = lesson("self-heal");
        let files = files(&scenario).unwrap();
        let names: Vec<&str> = files.iter().map(|(name, _)| *name).collect();
        assert_eq!(
            names,
            ["README.md", "kind.yaml", "kustomization.yaml", "manifests.yaml", "check.sh"]
        );
        for (name, text) in files.iter().filter(|(name, _)| name.ends_with(".yaml")) {
            assert!(manifest::parse(text).is_ok(), "{name}");
        }
        assert_eq!(files[1].1.matches("role: worker").count(), 3);
        assert_eq!(files[3].1, *scenario.manifests);
        assert!(
            files[0].1.contains("- `kubectl delete pod -l app=web --wait=false`\n"),
            "{}",
            files[0].1
        );
    }

    #[test]
    fn kind_nodes_have_the_simulated_names() {
        let mut with_control_plane = lesson("self-heal");
        with_control_plane.cluster.control_plane_node = true;
        let all = scenario::catalog::names().map(lesson);
        for scenario in all.chain([with_control_plane]) {
            let config = manifest::parse(&nodes(&scenario)).unwrap().remove(0).value;
            let name = |node: &Json| {
                let patch = node.get("kubeadmConfigPatches")?.items()[0].as_str()?;
                let patch = manifest::parse(patch).unwrap().remove(0).value;
                let joins = node.get("role") == Some(&"worker".into());
                assert_eq!(patch.get("kind") == Some(&"JoinConfiguration".into()), joins);
                patch.at(&["nodeRegistration", "name"]).cloned()
            };
            let named: Vec<Json> =
                config.get("nodes").unwrap().items().iter().filter_map(name).collect();
            let bare = Scenario::bare(scenario.cluster.clone(), 1, "".into());
            let objects = scenario::run(&bare, &[], base::Duration::secs(5)).unwrap().objects;
            let simulated =
                objects.iter().filter(|object| object.get("kind") == Some(&"Node".into()));
            let simulated: Vec<Json> =
                simulated.filter_map(|node| node.at(&["metadata", "name"]).cloned()).collect();
            assert_eq!(named, simulated, "{}", scenario.name);
        }
    }

    #[test]
    fn starter_files_get_their_own_directory() {
        let mut scenario = lesson("self-heal");
        scenario.files = vec![("kustomization.yaml".into(), "resources: []".into())];
        let expected = ("files/kustomization.yaml".to_owned(), "resources: []".to_owned());
        assert_eq!(starter_files(&scenario), [expected]);
        let readme = readme_of(&scenario);
        assert!(readme.contains("\ncd files ") && readme.contains("\nsh ../check.sh "), "{readme}");
    }

    #[test]
    fn exports_the_timeline_as_a_script() {
        let files = files(&lesson("one-too-many")).unwrap();
        let script = &files.iter().find(|(name, _)| *name == "timeline.sh").unwrap().1;
        assert!(script.contains("\nsleep 25\nkubectl label "), "{script}");
    }

    #[test]
    fn exports_a_lesson_that_starts_with_an_empty_cluster() {
        let empty = Scenario { manifests: "".into(), ..lesson("self-heal") };
        let files = files(&empty).unwrap();

        let names: Vec<_> = files.iter().map(|(name, _)| *name).collect();
        assert_eq!(names, ["README.md", "kind.yaml", "check.sh"]);
        assert!(!readme_of(&empty).contains("apply -k"));
    }

    #[test]
    fn the_readme_mentions_a_missing_private_key() {
        let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: shop-tls}\n\
                      stringData: {tls.key: placeholder}\n";
        let without_key = Scenario::bare(Default::default(), 1, secret.into());
        let note = "The Secret shop-tls has no private key";

        assert!(readme_of(&without_key).contains(note));
        assert!(!readme_of(&lesson("ingress")).contains(note));
    }

    #[test]
    fn rejects_manifests_that_kustomize_would_reject() {
        let twice = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n".repeat(2);
        let scenario = Scenario::bare(Default::default(), 1, twice.into());
        assert_eq!(
            files(&scenario).unwrap_err().to_string(),
            "kustomize rejects duplicate objects: v1 ConfigMap /a"
        );
        let none = Scenario::bare(Default::default(), 1, "".into());
        assert!(files(&none).unwrap_err().to_string().contains("nothing to export"));
    }
}
