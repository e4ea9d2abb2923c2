//! Tests that a solution changes the learner's files, and still solves its step.

use std::rc::Rc;

use base::Duration;
use protocol::{Command, FileCommand, LessonCommand, Start, StoredFiles};
use scenario::{Rehearsal, catalog};

use super::*;
use crate::tests::page::Page;

fn open(address: &str) -> Page {
    let start = Start::Share(format!("#lesson/{address}"));
    let mut page = Page::with_files(start, StoredFiles::default());
    page.until("the step opens", |page| page.lesson.is_some() && page.files.file.is_some());
    page
}

/// Returns each command of the solution, and the name and changed lines of each diff.
fn show(page: &mut Page) -> Vec<String> {
    page.file(FileCommand::ShowSolution);
    page.host.state.workspace.solution.iter().map(summary).collect()
}

fn summary(action: &Action) -> String {
    match action.to_view() {
        SolutionAction::Perform(remedy) => remedy.text,
        SolutionAction::Change { name, diff } => {
            let changed = diff.lines().filter(|line| line.starts_with(['+', '-']));
            let words: Vec<_> = changed.flat_map(str::split_whitespace).collect();
            format!("{name}: {}", words.join(" "))
        }
    }
}

#[test]
fn a_manifest_becomes_a_change_to_the_steps_file() {
    let mut page = open("scheduler/2");
    let expected = [r#"report.yaml: - cpu: "3" + cpu: "1""#, "kubectl apply -f report.yaml"];
    assert_eq!(show(&mut page), expected);
    assert!(page.front().text.contains(r#"cpu: "3""#));

    page.file(FileCommand::MakeChange(0));
    assert!(page.prints("cd /tmp; cat ~/report.yaml").contains(r#"cpu: "1""#));
    assert_eq!(show(&mut page), ["report.yaml: ", "kubectl apply -f ~/report.yaml"]);
}

#[test]
fn a_new_or_renamed_object_goes_into_the_file_that_the_step_names() {
    assert_eq!(show(&mut open("storage/3"))[1..], ["kubectl apply -f uploads.yaml"]);
    assert_eq!(show(&mut open("api-server/3"))[1..], ["kubectl apply -f menu.yaml"]);
}

#[test]
fn a_change_never_replaces_text_that_its_diff_did_not_show() {
    let mut page = open("scheduler/2");
    show(&mut page);
    page.writes("report.yaml", "my: [notes\n");
    page.file(FileCommand::MakeChange(0));
    assert_eq!(page.front().text, "my: [notes\n");
    assert!(page.notice.contains("report.yaml"), "{}", page.notice);

    assert!(summary(&page.host.state.workspace.solution[0]).contains("-my: [notes"));
    page.file(FileCommand::MakeChange(0));
    assert!(page.front().text.contains(r#"cpu: "1""#));
}

#[test]
fn skip_updates_a_file_unless_the_learner_has_edited_it() {
    for (draft, expected) in [(None, r#"cpu: "1""#), (Some("# mine"), "# mine")] {
        let mut page = open("scheduler/2");
        draft.into_iter().for_each(|text| page.writes("report.yaml", text));
        page.send(Command::Lesson(LessonCommand::Skip));
        page.until("step 3", |page| page.lesson.as_ref().is_some_and(|lesson| lesson.at == 2));
        page.pass(500.0);
        assert!(page.shows("report.yaml").contains(expected), "{draft:?}");
    }
}

#[test]
fn a_command_that_appends_is_not_repeated() {
    let mut page = open("kustomize/5");
    assert_eq!(show(&mut page)[1], "prod/kustomization.yaml: +patches: +- path: resources.yaml");
    page.file(FileCommand::MakeChange(1));
    assert_eq!(show(&mut page)[1], "prod/kustomization.yaml: ");
}

/// Follows the solution of a step that teaches `kubectl edit`, whose diff has to end with `change`.
#[track_caller]
fn check_kubectl_edit(address: &str, change: &str) {
    let mut page = open(address);
    let actions = show(&mut page);
    assert!(actions[0].starts_with("kubectl edit ") && actions[1].ends_with(change), "{actions:?}");

    page.file(FileCommand::MakeChange(1));
    assert!(page.notice.contains("kubectl edit"), "{}", page.notice);

    page.run(&actions[0]);
    page.until("the editor opens", |page| is_kubectl_edit(&page.front().path));
    page.file(FileCommand::MakeChange(1));
    page.file(FileCommand::Save(page.front().path));
    page.file(FileCommand::Exit(page.front().path));
    page.until("the first check passes", |page| {
        page.lesson.as_ref().unwrap().steps.last().unwrap().checks[0].done
    });
}

#[test]
fn a_pipeline_becomes_kubectl_edit_where_the_step_teaches_that() {
    check_kubectl_edit(
        "storage/5",
        ": - persistentVolumeReclaimPolicy: Delete + persistentVolumeReclaimPolicy: Retain",
    );
}

#[test]
fn a_manifest_becomes_kubectl_edit_where_the_step_teaches_that() {
    check_kubectl_edit("configmap/6", ": +immutable: true");
}

/// Returns a command with the effect of an action, since a rehearsal has no editor.
fn without_editor(action: &Action) -> Option<TimelineEvent> {
    let line = match action {
        Action::Perform(event) => {
            return (!event.words().starts_with("kubectl edit")).then(|| event.clone());
        }
        Action::EditFile(FileEdit { path, after, .. }) => match path.split_once(':') {
            Some((node, path)) => format!("ssh {node} tee {path} <<'END'\n{after}END"),
            None => format!("cat > ~/{path} <<'END'\n{after}END"),
        },
        Action::EditObject { name, patch, .. } => {
            format!("kubectl patch {name} --type=merge -p '{}'", patch.pretty())
        }
        Action::FinishEdit => return None,
    };
    Some(TimelineEvent::Run(line.into()))
}

#[test]
fn the_shown_solutions_complete_every_lesson() {
    guest_native::install();
    let mut failures = Vec::new();
    'lessons: for name in sweep::sample(catalog::names()) {
        let lesson = Rc::new(catalog::lesson(name).unwrap());
        let mut state = Rehearsal::from_solutions(&lesson, 0).unwrap();
        for step in &lesson.steps {
            let actions = plan::actions(state.session(), state.cluster().clone());
            if actions.iter().any(|action| !matches!(action, Action::Perform(_))) {
                let shown: Vec<_> = actions.iter().map(summary).collect();
                println!("{name}/{}: {shown:?}", step.name);
                state.perform(&actions.iter().filter_map(without_editor).collect::<Vec<_>>());

                let start = state.cluster().now();
                while !state.advance(start) {
                    if state.cluster().now().since(start) > Duration::secs(900) {
                        failures.push(format!("{name}/{}: {shown:?}", step.name));
                        continue 'lessons;
                    }
                }
            }
            state = state.into_next_step().unwrap_or_else(|| panic!("{name}/{}", step.name));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}
