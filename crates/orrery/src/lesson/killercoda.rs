//! `orrery lesson import`: converts a Killercoda scenario (an `index.json`, Markdown files and
//! verify scripts) to a lesson.
//!
//! Scripts run unchanged in the simulated terminal. Unsupported features are reported: assets,
//! per-step setup scripts, non-Kubernetes backends and commands that the terminal lacks.

mod markdown;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, bail};
use api::Json;
use base::{Duration, Instant};
use cluster::{Cluster, Command};
use scenario::Scenario;

/// When setup scripts run: as soon as the nodes exist.
const SETUP: &str = "5s";
/// When the lesson opens, leaving time for the setup scripts to finish.
const OPENS: &str = "40s";
/// How long each verify script runs when looking for unsupported commands.
const TRY: Duration = Duration::secs(60);
/// The terminal's error messages for an unsupported command.
const UNKNOWN: [&str; 2] = [": command not found", " is not available in this terminal"];

/// Imports the scenario in `dir`, and writes the lesson to `output` or stdout.
pub fn main(dir: &Path, output: Option<&Path>) -> Result<ExitCode> {
    let read = |name: &str| {
        // The index may only refer to files inside its own directory.
        let inside = Path::new(name)
            .components()
            .all(|part| matches!(part, std::path::Component::Normal(_)));
        inside.then(|| crate::files::read(&dir.join(name)).ok()).flatten()
    };
    let Imported { lesson, mut skipped } = import(&read)?;
    skipped.extend(unknown_programs(&lesson)?);
    match output {
        Some(path) => {
            std::fs::write(path, &lesson).with_context(|| format!("writing {}", path.display()))?
        }
        None => print!("{lesson}"),
    }
    for what in &skipped {
        eprintln!("not imported: {what}");
    }
    Ok(ExitCode::SUCCESS)
}

/// The generated lesson file, and a list of what couldn't be imported.
#[derive(Debug)]
struct Imported {
    lesson: String,
    skipped: Vec<String>,
}

/// Converts a scenario. `read` returns the contents of one of its files by name.
fn import(read: &dyn Fn(&str) -> Option<String>) -> Result<Imported> {
    let index = read("index.json").ok_or_else(|| anyhow!("index.json is missing or unreadable"))?;
    let index = Json::parse(index.as_bytes()).map_err(|error| anyhow!("index.json: {error}"))?;
    let details = index.get("details").ok_or_else(|| anyhow!("index.json has no \"details\""))?;
    let mut maker = Importer { read, skipped: Vec::new() };
    let title = text_at(&index, &["title"]).unwrap_or("A lesson");
    let intro = maker.prose(details, &["intro", "text"]).unwrap_or_default();
    let mut steps = Vec::new();
    for (at, step) in details.get("steps").map(Json::items).unwrap_or_default().iter().enumerate() {
        let before = if at == 0 { intro.text.as_str() } else { "" };
        steps.push(maker.step(at, step, before));
    }
    if steps.is_empty() {
        bail!("index.json has no steps");
    }
    let image = text_at(&index, &["backend", "imageid"]).unwrap_or_default();
    if !image.starts_with("kubernetes") {
        maker
            .skipped
            .push(format!("backend image {image:?}: Orrery simulates a cluster, not a Linux VM"));
    }
    if details.get("assets").is_some() {
        maker.skipped.push("assets: files that are copied to the VM".into());
    }
    let scripts = ["background", "foreground"].map(|kind| maker.script(details, &["intro", kind]));
    let setup: Vec<Json> = scripts.into_iter().flatten().map(|text| setup(&text)).collect();
    let next = maker.prose(details, &["finish", "text"]).unwrap_or_default().text;
    let mut lesson = object([
        ("apiVersion", "orrery.dev/v1".into()),
        ("kind", "Lesson".into()),
        ("metadata", object([("name", name_of(title).into()), ("title", title.into())])),
        ("cluster", object([("nodes", Json::Int(if image.contains("2node") { 2 } else { 1 }))])),
    ]);
    if !setup.is_empty() {
        lesson.set("opens", OPENS);
        lesson.set("timeline", setup);
    }
    lesson.set("steps", steps);
    lesson.set("next", next);
    let lesson = manifest::to_yaml(&lesson);
    Scenario::parse(&lesson).map_err(|error| anyhow!("the imported lesson is invalid: {error}"))?;
    Ok(Imported { lesson, skipped: maker.skipped })
}

struct Importer<'a> {
    read: &'a dyn Fn(&str) -> Option<String>,
    skipped: Vec<String>,
}

impl Importer<'_> {
    fn step(&mut self, at: usize, step: &Json, before: &str) -> Json {
        let number = at + 1;
        for kind in ["background", "foreground"] {
            if step.get(kind).is_some() {
                self.skipped.push(format!("step {number}: its {kind} script"));
            }
        }
        let prose = self.prose(step, &["text"]).unwrap_or_default();
        let heading =
            text_at(step, &["title"]).map(|title| format!("# {title}\n\n")).unwrap_or_default();
        let mut made = object([
            ("name", format!("step-{number}").into()),
            ("text", format!("{before}{heading}{}", prose.text).into()),
        ]);
        match self.script(step, &["verify"]) {
            Some(script) => made.set(
                "checks",
                vec![object([
                    ("script", script.into()),
                    ("text", "The verify script succeeds".into()),
                ])],
            ),
            None => {
                self.skipped.push(format!("step {number}: no verify script; add checks by hand"))
            }
        }
        let hints = prose.hints.iter().enumerate().map(|(at, hint)| {
            object([
                ("after", format!("{}s", 60 * (at + 1)).into()),
                ("text", hint.as_str().into()),
            ])
        });
        let hints: Vec<Json> = hints.collect();
        if !hints.is_empty() {
            made.set("hints", hints);
        }
        if prose.solution.is_empty() {
            self.skipped.push(format!(
                "step {number}: no solution; add one so that `orrery lesson check` can validate it"
            ));
        } else {
            made.set("solution", prose.solution.into_iter().map(Json::from).collect::<Vec<_>>());
        }
        made
    }

    fn prose(&mut self, json: &Json, path: &[&str]) -> Option<markdown::Prose> {
        let text = self.file(json, path)?;
        let prose = markdown::read(&text);
        let name = text_at(json, path).unwrap_or_default();
        self.skipped.extend(prose.skipped.iter().map(|what| format!("{name}: {what}")));
        Some(prose)
    }

    fn script(&mut self, json: &Json, path: &[&str]) -> Option<String> {
        self.file(json, path)
    }

    fn file(&mut self, json: &Json, path: &[&str]) -> Option<String> {
        let name = text_at(json, path)?;
        let text = (self.read)(name);
        if text.is_none() {
            self.skipped.push(format!("{name}: the file is missing or unreadable"));
        }
        text
    }
}

/// Runs a lesson's scripts once, and returns the errors about unsupported commands.
fn unknown_programs(lesson: &str) -> Result<Vec<String>> {
    let lesson = Scenario::parse(lesson).map_err(|error| anyhow!("{error}"))?;
    let mut cluster = Cluster::new(lesson.config());
    cluster.run_until(Instant::START + lesson.opens);
    for check in lesson.steps.iter().flat_map(|step| &step.checks) {
        if let scenario::Goal::Script { text } = &check.goal {
            cluster.command(Command::Terminal(text.clone()));
            cluster.run_for(TRY);
        }
    }
    let printed: String = cluster.take_printed().into_iter().map(|output| output.text).collect();
    let is_unknown = |line: &&str| UNKNOWN.iter().any(|words| line.contains(words));
    let mut unknown: Vec<String> = printed.lines().filter(is_unknown).map(str::to_owned).collect();
    unknown.sort();
    unknown.dedup();
    Ok(unknown)
}

fn setup(script: &str) -> Json {
    object([("at", SETUP.into()), ("run", script.into())])
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    Json::Object(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())
}

fn text_at<'j>(json: &'j Json, path: &[&str]) -> Option<&'j str> {
    json.at(path).and_then(Json::as_str)
}

/// Derives a lesson name from a title.
fn name_of(title: &str) -> String {
    let letters = title.to_lowercase();
    let words = letters.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name: String = words.collect::<Vec<_>>().join("-").chars().take(60).collect();
    if name.is_empty() { "lesson".into() } else { name.trim_end_matches('-').into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INDEX: &str = r#"{
      "title": "Scale a Deployment!", "backend": {"imageid": "kubernetes-kubeadm-1node"},
      "details": {
        "intro": {"text": "intro.md", "background": "setup.sh"},
        "steps": [
          {"title": "Scale", "text": "one.md", "verify": "one.sh"},
          {"title": "Look", "text": "two.md", "foreground": "x.sh"}
        ],
        "finish": {"text": "finish.md"}, "assets": {"host01": []}
      }
    }"#;

    fn read(name: &str) -> Option<String> {
        let text = match name {
            "index.json" => INDEX,
            "intro.md" => "Welcome.\n",
            "setup.sh" => "kubectl create deployment web --image=nginx\n",
            "one.md" => {
                "Three of them, please.\n<details><summary>Solution</summary>\n\n```plain\nkubectl scale deploy web --replicas=3\n```{{exec}}\n</details>\n"
            }
            "one.sh" => {
                "[ \"$(kubectl get deploy web -o jsonpath='{.status.readyReplicas}')\" = 3 ]\n"
            }
            "two.md" => "Look at `kubectl get pods`{{exec}}\n",
            "finish.md" => "Well done.\n",
            _ => return None,
        };
        Some(text.to_owned())
    }

    #[test]
    fn imports_supported_content_and_lists_the_rest() {
        let Imported { lesson, skipped } = import(&read).unwrap();
        let read = Scenario::parse(&lesson).unwrap();
        assert_eq!(
            (&*read.name, read.steps.len(), &*read.next),
            ("scale-a-deployment", 2, "Well done.\n")
        );
        assert_eq!(read.steps[0].text, "Welcome.\n# Scale\n\nThree of them, please.\n");
        assert_eq!(read.steps[1].text, "# Look\n\nLook at `kubectl get pods`{run}\n");
        assert_eq!(
            skipped,
            [
                "step 2: its foreground script",
                "step 2: no verify script; add checks by hand",
                "step 2: no solution; add one so that `orrery lesson check` can validate it",
                "assets: files that are copied to the VM",
            ]
        );
    }

    #[test]
    fn an_imported_step_with_a_solution_is_valid() {
        let (first, rest) = INDEX.split_once(",\n          {\"title\": \"Look\"").unwrap();
        let index = format!("{first}]{}", rest.split_once(']').unwrap().1);
        let one = |name: &str| if name == "index.json" { Some(index.clone()) } else { read(name) };
        let validation = scenario::validate(&import(&one).unwrap().lesson).unwrap();
        assert_eq!((validation.steps, &validation.findings[..]), (1, &[][..]));
    }

    #[test]
    fn programs_that_the_terminal_does_not_have_are_listed() {
        let scripts = |name: &str| match name {
            "setup.sh" => Some("docker ps\n".to_owned()),
            "one.sh" => Some("frobnicate || kubectl get pods\n".to_owned()),
            name => read(name),
        };
        let unknown = unknown_programs(&import(&scripts).unwrap().lesson).unwrap();
        assert_eq!(unknown.len(), 2, "{unknown:?}");
        assert!(unknown[0].contains("frobnicate: command not found"), "{unknown:?}");
        assert!(unknown[1].starts_with("docker is not available in this terminal"), "{unknown:?}");
    }

    #[test]
    fn a_folder_without_a_scenario_is_refused() {
        let no = |index: &'static str| {
            import(&move |_: &str| Some(index.to_owned())).unwrap_err().to_string()
        };
        assert_eq!(
            import(&|_: &str| None).unwrap_err().to_string(),
            "index.json is missing or unreadable"
        );
        assert!(no("{").starts_with("index.json: "));
        assert_eq!(no("{}"), "index.json has no \"details\"");
        assert_eq!(no("{\"details\": {}}"), "index.json has no steps");
    }
}
