//! Maps the reports of `kubectl apply` back to positions in the editor's text.

use api::KindInfo;
use cluster::Cluster;
use cluster::report::{
    Change, ErrorKind, ErrorReport, FieldCause, ObjectReport, Rejection, Report,
};
use i18n::t;
use manifest::Document;
use protocol::{AppliedLine, Problem};
use scenario::advice;

use crate::observe::apply_messages::{field_paths, is_field_path, is_type_error, shortened};

/// The most errors that get a position. Finding one parses the documents again.
const LOCATED_MAX: usize = 100;

/// Converts the reports of `kubectl apply` to result lines, and to errors with their positions in
/// `text`.
pub fn outcome(
    text: &str,
    reports: &[Report],
    cluster: &Cluster,
) -> (Vec<AppliedLine>, Vec<Problem>) {
    let mut lines = Vec::new();
    let mut errors = Vec::new();
    for report in reports {
        match report {
            Report::Object(object) => {
                lines.push(AppliedLine { text: object.text.trim_end().into(), key: key(object) });
            }
            Report::Warning(text) => lines.push(AppliedLine { text: single_line(text), key: None }),
            Report::Error(error) => errors.extend(split_by_field(error)),
            Report::Note(_) | Report::EditReopened => {}
        }
    }

    let problems = if errors.is_empty() { Vec::new() } else { explain(text, &errors, cluster) };
    (lines, problems)
}

/// Splits the rejection of an invalid object into one error for each field, so that each gets its
/// own line. They have the text that kubectl prints when only one field is invalid.
fn split_by_field(error: &ErrorReport) -> Vec<ErrorReport> {
    let ErrorKind::Rejected(rejection) = &error.kind else { return vec![error.clone()] };
    if rejection.reason != "Invalid" || rejection.causes.len() < 2 {
        return vec![error.clone()];
    }

    let Rejection { reason, kind, name, causes } = rejection;
    let error_of = |cause: &FieldCause| ErrorReport {
        text: format!("The {kind} \"{name}\" is invalid: {}: {}", cause.field, cause.message),
        kind: ErrorKind::Rejected(Rejection {
            reason: reason.clone(),
            kind: kind.clone(),
            name: name.clone(),
            causes: vec![cause.clone()],
        }),
    };
    causes.iter().map(error_of).collect()
}

/// Finds the position and the advice for each error.
fn explain(text: &str, errors: &[ErrorReport], cluster: &Cluster) -> Vec<Problem> {
    let documents = manifest::parse(text).unwrap_or_default();

    // The editor's own check finds the same mistakes, and knows their lines and how to fix them.
    let mut findings = advice::findings(text);
    findings.truncate(LOCATED_MAX);

    let mut problems = Vec::new();
    for (index, error) in errors.iter().enumerate() {
        let searched = if index < LOCATED_MAX { documents.as_slice() } else { &[] };
        if let Some(problem) = forbidden_update_problem(error, searched, cluster) {
            problems.push(problem);
            continue;
        }

        let line = single_line(&error.text);
        let problem = problem(error, &line, searched);

        // For an existing object, a value of the wrong type fails in the patch, with other words.
        let matching = findings
            .iter()
            .position(|finding| {
                finding.is_same_error(error) || (finding.is_wrong_type() && is_type_error(&line))
            })
            .or_else(|| findings.iter().position(|finding| finding.explains(error)));
        problems.push(match matching {
            Some(index) => Problem { message: problem.message, ..findings.remove(index).problem },
            None => problem,
        });
    }

    // Problems without a line come last.
    base::sort::by_key(&mut problems, |problem| (problem.line == 0, problem.line));
    problems
}

/// Joins the lines of a message.
fn single_line(text: &str) -> String {
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let mut joined = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        joined.push(' ');
        joined.push_str(line.trim());
    }
    joined
}

/// Explains the rejected update of a Pod or a StatefulSet. Its message names only the fields that may
/// change, so the line comes from a comparison with the live object.
fn forbidden_update_problem(
    error: &ErrorReport,
    documents: &[Document],
    cluster: &Cluster,
) -> Option<Problem> {
    let ErrorKind::Rejected(rejection) = &error.kind else { return None };
    let kind = rejection.kind.as_str();
    let name = rejection.name.as_str();
    if !matches!(kind, "Pod" | "StatefulSet") || !rejection.causes.iter().any(forbids_update) {
        return None;
    }

    let document = rejected_document(error, documents)?;

    // A field that was removed has no line of its own.
    let path = editor::immutable_field(document, cluster);
    let at = document.locate(path.as_deref().unwrap_or("spec"))?.mark();
    let namespace = document.value.at(&["metadata", "namespace"]).and_then(api::Json::as_str);
    let flag = namespace.map(|namespace| format!(" -n {namespace}")).unwrap_or_default();
    let command = format!("kubectl delete {} {name}{flag}", kind.to_ascii_lowercase());
    Some(Problem {
        line: at.line as u32,
        column: at.column as u32,
        message: shortened(single_line(&error.text).trim()),
        advice: t!("advice-immutable", kind, command),
    })
}

/// Finds the document of the object that an error calls invalid.
fn rejected_document<'a>(error: &ErrorReport, documents: &'a [Document]) -> Option<&'a Document> {
    let ErrorKind::Rejected(Rejection { kind, name, .. }) = &error.kind else { return None };
    documents.iter().find(|document| {
        let text = |path: &[&str]| document.value.at(path).and_then(api::Json::as_str);
        text(&["kind"]) == Some(kind) && text(&["metadata", "name"]) == Some(name)
    })
}

/// Returns whether a cause rejects a change to a spec's immutable fields, or to a list of containers.
fn forbids_update(cause: &FieldCause) -> bool {
    cause.reason == "FieldValueForbidden"
        && matches!(cause.field.as_str(), "spec" | "spec.containers" | "spec.initContainers")
}

/// Counts the workload controllers that a command created.
pub fn created_workloads(reports: &[Report]) -> usize {
    let is_created_workload = |report: &&Report| {
        let Report::Object(object) = report else { return false };
        let is_workload = matches!(
            (object.api_version.as_str(), object.kind.as_str()),
            ("apps/v1", "Deployment" | "StatefulSet" | "DaemonSet" | "ReplicaSet")
                | ("batch/v1", "Job" | "CronJob")
        );
        is_workload && object.change == Change::Created && !object.is_dry_run
    };
    reports.iter().filter(is_created_workload).count()
}

/// Returns the diagram key of an object, if its kind is built in.
fn key(object: &ObjectReport) -> Option<String> {
    let info = KindInfo::find(&object.api_version, &object.kind)?;
    Some(viewmodel::key_of(info, &api::Key::new(object.namespace.clone(), object.name.clone())))
}

/// Converts an error, whose text is `line`, into a problem positioned at the field that it's about.
fn problem(error: &ErrorReport, line: &str, documents: &[Document]) -> Problem {
    let message = shortened(line.trim().trim_start_matches("error: "));

    let mut paths: Vec<&str> = match &error.kind {
        ErrorKind::Rejected(rejection) => {
            rejection.causes.iter().map(|cause| cause.field.as_str()).collect()
        }
        _ => Vec::new(),
    };
    paths.retain(|path| is_field_path(path));
    if paths.is_empty() {
        paths.extend(field_paths(line));
    }
    // The API server validates a Service's `clusterIP` as the first of its `clusterIPs`.
    if paths.iter().any(|path| path.starts_with("spec.clusterIPs")) {
        paths.push("spec.clusterIP");
    }

    // Other objects in the file may have the same field.
    let documents = rejected_document(error, documents).map_or(documents, std::slice::from_ref);
    let exact = paths.iter().find_map(|path| {
        documents.iter().find_map(|document| document.locate(path).filter(|found| found.exact))
    });
    let located = exact.or_else(|| paths.iter().find_map(|path| documents.first()?.locate(path)));

    let (line, column) =
        located.map(|found| found.mark()).map_or((0, 0), |at| (at.line, at.column));
    Problem { line: line as u32, column: column as u32, message, advice: String::new() }
}

#[cfg(test)]
mod tests {
    use cluster::Command;
    use scenario::RunningCommand;

    use super::*;

    const TEXT: &str =
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replica: 3\n";

    fn apply(cluster: &mut Cluster, text: &str) -> (Vec<AppliedLine>, Vec<Problem>) {
        let mut command = RunningCommand::start(cluster, Command::Apply(text.into()));
        assert!(command.poll(cluster).is_some());
        outcome(text, &command.reports, cluster)
    }

    /// Applies `texts` to a new cluster in turn, and returns the errors of the last one.
    fn last_problems(texts: &[&str]) -> Vec<Problem> {
        let mut cluster = Cluster::new(Default::default());
        texts.iter().fold(Vec::new(), |_, text| apply(&mut cluster, text).1)
    }

    /// Applies `text` to a new cluster.
    fn check(text: &str, want: &str) {
        let (lines, problems) = apply(&mut Cluster::new(Default::default()), text);
        let lines = lines
            .iter()
            .map(|line| format!("{} {}", line.text, line.key.as_deref().unwrap_or("-")));
        let problems = problems.iter().map(|p| format!("{}:{} {}", p.line, p.column, p.message));
        assert_eq!(lines.chain(problems).collect::<Vec<_>>().join("\n"), want);
    }

    #[test]
    fn a_result_line_links_to_its_object() {
        check(
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {\
             selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
             spec: {containers: [{name: web, image: nginx}]}}}}",
            "deployment.apps/web created deployment/default/web",
        );
    }
    #[test]
    fn an_error_about_a_field_gets_a_position() {
        check(TEXT, "6:3 strict decoding error: unknown field \"spec.replica\"");
    }
    #[test]
    fn each_invalid_field_gets_its_own_position() {
        check(
            "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  ports:\n  - port: 70000\n    \
             targetPort: 80000\n",
            "6:5 The Service \"web\" is invalid: spec.ports[0].port: Invalid value: 70000: \
             must be between 1 and 65535, inclusive\n\
             7:5 The Service \"web\" is invalid: spec.ports[0].targetPort: Invalid value: 80000: \
             must be between 1 and 65535, inclusive",
        );
    }
    #[test]
    fn an_error_is_placed_in_the_rejected_object() {
        let service = |name| {
            format!(
                "apiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec:\n  type: NodePort\n  \
                 ports:\n  - port: 80\n    nodePort: 30007\n"
            )
        };
        check(
            &["a", "b"].map(service).join("---\n"),
            "service/a created service/default/a\n\
             17:5 The Service \"b\" is invalid: spec.ports[0].nodePort: Invalid value: 30007: \
             provided port is already allocated",
        );
    }
    #[test]
    fn errors_are_in_the_order_of_their_lines() {
        let service = "apiVersion: v1\nkind: Service\nspec:\n  ports: [{port: 70000}]\n\
                       metadata: {name: Web}\n";
        let lines: Vec<_> = last_problems(&[service]).iter().map(|problem| problem.line).collect();
        assert!(lines.is_sorted() && lines.starts_with(&[4]) && lines.ends_with(&[5]), "{lines:?}");
    }
    #[test]
    fn a_changed_cluster_ip_is_placed_at_its_field() {
        let service = |ip| {
            format!(
                "apiVersion: v1\nkind: Service\nmetadata: {{name: web}}\nspec:\n  \
                 ports: [{{port: 80}}]\n  clusterIP: {ip}\n"
            )
        };
        assert_eq!(last_problems(&[&service("10.96.5.5"), &service("10.96.5.6")])[0].line, 6);
    }
    #[test]
    fn a_stateful_sets_immutable_field_gets_its_line_and_advice() {
        let set = |replicas, policy| {
            format!(
                "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: db}}\nspec:\n  \
                 replicas: {replicas}\n  podManagementPolicy: {policy}\n  \
                 selector: {{matchLabels: {{app: db}}}}\n  template:\n    \
                 metadata: {{labels: {{app: db}}}}\n    \
                 spec: {{containers: [{{name: db, image: nginx}}]}}\n"
            )
        };
        let problem = last_problems(&[&set(1, "Parallel"), &set(2, "OrderedReady")]).remove(0);
        assert_eq!(problem.line, 6);
        assert!(problem.advice.contains("`kubectl delete statefulset db`"), "{}", problem.advice);
    }
    #[test]
    fn an_error_without_a_field_has_no_position() {
        check("", "0:0 no objects passed to apply");
    }
}
