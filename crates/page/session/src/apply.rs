//! Maps the output of `kubectl apply` back to positions in the editor's text.

use cluster::Cluster;
use i18n::t;
use manifest::Document;
use protocol::{AppliedLine, Problem};

/// Maximum length of an error message. Longer ones keep their end, which holds the cause.
const MESSAGE_MAX: usize = 400;
/// The most errors that get a position. Finding one parses the documents again.
const LOCATED_MAX: usize = 100;

/// Splits the output of `kubectl apply` into result lines and errors with their positions in
/// `text`.
pub fn outcome(text: &str, printed: &str, cluster: &Cluster) -> (Vec<AppliedLine>, Vec<Problem>) {
    let documents = manifest::parse(text).unwrap_or_default();
    let (mut lines, mut wrong) = (Vec::new(), Vec::<String>::new());
    for line in printed.lines().filter(|line| !line.trim().is_empty()) {
        match parse_result(line) {
            Some(_) => lines.push(AppliedLine { text: line.into(), key: key(line, &documents) }),
            None if line.starts_with("Warning") => {
                lines.push(AppliedLine { text: line.into(), key: None });
            }
            None => match wrong.last_mut() {
                // An error message can span several lines.
                Some(before) if !starts_error(line) => {
                    before.push(' ');
                    before.push_str(line.trim());
                }
                _ => wrong.push(line.into()),
            },
        }
    }
    let searched = |at| if at < LOCATED_MAX { documents.as_slice() } else { &[] };

    // The editor's own check finds the same mistakes, and knows their lines and how to fix them.
    let mut known = if wrong.is_empty() { Vec::new() } else { editor::problems(text) };
    let explain = |(at, line): (usize, &String)| {
        if let Some(problem) = pod_update_problem(line, searched(at), cluster) {
            return problem;
        }

        let problem = problem(line, searched(at));
        let same_error = known.iter().position(|known| is_same_error(line, &known.message));
        match same_error
            .or_else(|| known.iter().position(|known| scenario::advice::explains(known, line)))
        {
            Some(index) => Problem { message: problem.message, ..known.remove(index) },
            None => problem,
        }
    };
    (lines, wrong.iter().enumerate().map(explain).collect())
}

/// Explains the rejected update of a Pod. Its message names only the fields that may change, so the
/// line comes from a comparison with the live Pod.
fn pod_update_problem(printed: &str, documents: &[Document], cluster: &Cluster) -> Option<Problem> {
    if !printed.contains("pod updates may not") {
        return None;
    }
    let name = printed.split_once("Pod \"")?.1.split('"').next()?;
    let document = documents.iter().find(|document| {
        let text = |path: &[&str]| document.value.at(path).and_then(api::Json::as_str);
        text(&["kind"]) == Some("Pod") && text(&["metadata", "name"]) == Some(name)
    })?;

    // A field that was removed has no line of its own.
    let path = editor::immutable_pod_field(document, cluster);
    let at = document.locate(path.as_deref().unwrap_or("spec"))?.mark();
    let namespace = document.value.at(&["metadata", "namespace"]).and_then(api::Json::as_str);
    let flag = namespace.map(|namespace| format!(" -n {namespace}")).unwrap_or_default();
    Some(Problem {
        line: at.line as u32,
        column: at.column as u32,
        message: shortened(printed.trim()),
        advice: t!("advice-pod-immutable", command = format!("kubectl delete pod {name}{flag}")),
    })
}

/// Returns whether kubectl's `printed` error reports what the editor's check calls `message`.
fn is_same_error(printed: &str, message: &str) -> bool {
    // For an existing object, a value of the wrong type fails in the patch, with other words.
    let is_type_error = |text: &str| {
        ["cannot unmarshal", "cannot restore", "unrecognized type", "cannot convert"]
            .iter()
            .any(|words| text.contains(words))
    };
    printed.contains(message) || is_type_error(printed) && is_type_error(message)
}

/// Counts the workload controllers that kubectl's output reports as created.
pub fn created_workloads(printed: &str) -> usize {
    const RESOURCES: [&str; 6] = [
        "deployment.apps",
        "statefulset.apps",
        "daemonset.apps",
        "replicaset.apps",
        "job.batch",
        "cronjob.batch",
    ];
    let created = printed.lines().filter(|line| line.ends_with(" created"));
    created.filter_map(parse_result).filter(|(resource, _)| RESOURCES.contains(resource)).count()
}

/// Returns whether `line` starts a new error message.
fn starts_error(line: &str) -> bool {
    ["error", "Error", "The ", "unable"].iter().any(|word| line.starts_with(word))
}

/// Extracts the resource and name from a line such as `deployment.apps/web created`.
fn parse_result(line: &str) -> Option<(&str, &str)> {
    let (object, verb) = line.split_once(' ')?;
    let known = ["created", "configured", "unchanged", "serverside-applied", "deleted"];
    known.iter().any(|word| verb.starts_with(word)).then(|| object.split_once('/')).flatten()
}

/// Returns the diagram key of the object that a result line names.
fn key(line: &str, documents: &[Document]) -> Option<String> {
    let (resource, name) = parse_result(line)?;
    let singular = resource.split('.').next()?;
    let info = api::KINDS.iter().copied().find(|info| info.singular == singular)?;
    let of = |document: &Document, path: &str| {
        let metadata = document.value.get("metadata")?;
        metadata.get(path)?.as_str().map(str::to_owned)
    };
    let document = documents.iter().find(|document| {
        document.value.get("kind").and_then(|kind| kind.as_str()) == Some(info.kind)
            && of(document, "name").as_deref() == Some(name)
    });
    let namespace = match document.and_then(|document| of(document, "namespace")) {
        Some(namespace) => namespace,
        None if info.namespaced => "default".into(),
        None => String::new(),
    };
    Some(viewmodel::key_of(info, &api::Key::new(namespace, name)))
}

/// Converts an error line into a problem positioned at the field that it mentions.
fn problem(line: &str, documents: &[Document]) -> Problem {
    let message = shortened(line.trim().trim_start_matches("error: "));
    let place = paths(line).find_map(|path| {
        documents.iter().find_map(|document| document.locate(path).filter(|found| found.exact))
    });
    let nearest = || {
        paths(line).find_map(|path| documents.first().and_then(|document| document.locate(path)))
    };
    match place.or_else(nearest) {
        Some(found) => {
            let at = found.mark();
            Problem {
                line: at.line as u32,
                column: at.column as u32,
                message,
                advice: String::new(),
            }
        }
        None => Problem { line: 0, column: 0, message, advice: String::new() },
    }
}

/// Trims a message to its strict decoding error, or else to its last `MESSAGE_MAX` characters.
fn shortened(message: &str) -> String {
    if let Some(at) = message.rfind("strict decoding error") {
        return message[at..].to_owned();
    }
    let count = message.chars().count();
    if count <= MESSAGE_MAX {
        return message.to_owned();
    }
    let end: String = message.chars().skip(count - MESSAGE_MAX).collect();
    format!("… {end}")
}

/// Returns the field paths in an error message: reported unknown fields first, then words that look
/// like paths.
fn paths(line: &str) -> impl Iterator<Item = &str> {
    let unknown = line.split("unknown field \"").skip(1).filter_map(|rest| rest.split('"').next());
    let inside = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '.' | '[' | ']' | '-' | '_'));
    let looks = line.split(inside).map(|word| word.trim_end_matches('.')).filter(|word| {
        let root = word.split(['.', '[']).next().unwrap_or_default();
        let known = matches!(root, "spec" | "metadata" | "data" | "status" | "rules" | "subjects");
        known && word.len() > root.len()
    });
    unknown.chain(looks)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replica: 3\n";

    fn check(printed: &str, want: &str) {
        let (lines, problems) = outcome(TEXT, printed, &Cluster::new(Default::default()));
        let lines = lines
            .iter()
            .map(|line| format!("{} {}", line.text, line.key.as_deref().unwrap_or("-")));
        let problems = problems.iter().map(|p| format!("{}:{} {}", p.line, p.column, p.message));
        assert_eq!(lines.chain(problems).collect::<Vec<_>>().join("\n"), want);
    }

    #[test]
    fn a_result_line_links_to_its_object() {
        check(
            "deployment.apps/web created\n",
            "deployment.apps/web created deployment/default/web",
        );
    }
    #[test]
    fn an_error_about_a_field_gets_a_position() {
        check(
            "Error from server (BadRequest): strict decoding error: unknown field \"spec.replica\"\n",
            "6:3 strict decoding error: unknown field \"spec.replica\"",
        );
    }
    #[test]
    fn an_error_without_a_field_has_no_position() {
        check("error: no objects passed to apply\n", "0:0 no objects passed to apply");
    }
}
