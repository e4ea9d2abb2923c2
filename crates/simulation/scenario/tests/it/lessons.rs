//! Validates every built-in lesson, incident and exam task: the solutions work, and no step passes without
//! action. `LESSON=WORD` limits this to lessons with that word in their name. That or `ORRERY_FULL=1`
//! adds the other variants and clock speeds.

use scenario::{Step, TimelineEvent, catalog, validate, validate_first_variant};

#[test]
fn every_lesson_and_incident_is_valid() {
    guest_native::install();
    let only = std::env::var("LESSON").unwrap_or_default();
    let is_full = !only.is_empty() || std::env::var_os("ORRERY_FULL").is_some();
    let validate = if is_full { validate } else { validate_first_variant };

    let names = catalog::names().chain(catalog::task_names()).filter(|name| name.contains(&only));
    let findings = sweep::in_parallel(sweep::sample(names), |name| {
        let text = catalog::text(name).expect("every name has a file");
        let validation = validate(&text).unwrap_or_else(|error| panic!("{name}:\n{error}"));
        validation.findings.iter().map(|flaw| format!("{name}: {flaw}")).collect::<Vec<_>>()
    });

    let findings = findings.concat();
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

#[test]
fn every_lesson_of_the_course_has_all_that_a_lesson_needs() {
    let (cards, mut lacks) = (catalog::cards(), Vec::new());
    for name in catalog::lesson_names() {
        let lesson = catalog::lesson(name).expect("a built-in lesson");
        let card = cards.iter().find(|card| card.name == name).expect("it has a card");
        let steps = || lesson.steps.iter();
        let diagram = lesson.view.as_ref().and_then(|view| protocol::View::named(&view.diagram));
        let needs = [
            ("4 to 20 minutes", (4..=20).contains(&card.minutes)),
            ("3 to 9 steps", (3..=9).contains(&steps().len())),
            ("a diagram", diagram.is_some()),
            ("checks in each step", steps().all(|step| !step.checks.is_empty())),
            ("words for each check", steps().flat_map(|s| &s.checks).all(|c| c.text.is_some())),
            ("a hint in each step", steps().all(|step| !step.hints.is_empty())),
            ("a solution of each step", steps().all(|step| !step.solution.is_empty())),
            ("a hint with `when`", steps().flat_map(|s| &s.hints).any(|hint| hint.when.is_some())),
            // In the first lesson, a learner could only guess.
            ("a prediction", *card == cards[0] || steps().any(|step| step.predict.is_some())),
            ("a quiz", steps().any(|step| step.quiz.is_some())),
            ("what to try next", !lesson.next.is_empty()),
        ];
        let missing = needs.into_iter().filter(|(_, has)| !has);
        lacks.extend(missing.map(|(what, _)| format!("{name} needs {what}")));
    }
    assert!(lacks.is_empty(), "\n{}", lacks.join("\n"));
}

/// Returns whether solving the step takes a manifest or a command that its text doesn't give.
fn is_unaided(step: &Step) -> bool {
    step.solution.iter().any(|action| match action {
        TimelineEvent::Apply(_) => true,
        TimelineEvent::Run(line) => !step.text.contains(line.trim()),
        TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => false,
    })
}

#[test]
fn every_unaided_task_has_an_alternative_and_a_wrong_solution() {
    let mut lacks = Vec::new();
    for name in catalog::lesson_names() {
        let lesson = catalog::lesson(name).expect("a built-in lesson");
        assert!(lesson.steps.iter().any(is_unaided), "{name} has no unaided task");
        for step in lesson.steps.iter().filter(|step| is_unaided(step)) {
            if step.alternatives.is_empty() {
                lacks.push(format!("{name}, step {} needs `alternatives`", step.name));
            }
            if step.wrong.is_empty() {
                lacks.push(format!("{name}, step {} needs `wrong`", step.name));
            }
        }
    }
    assert!(lacks.is_empty(), "\n{}", lacks.join("\n"));
}

#[test]
fn every_exam_cluster_has_dns() {
    for name in catalog::task_names() {
        let task = catalog::lesson(name).expect("a built-in task");
        assert!(task.config().parts.dns, "{name} needs the dns add-on");
    }
}

#[test]
fn the_pods_of_the_statefulset_task_have_dns_names() {
    let lookup = "  checks:
  - script: kubectl run dns --image=busybox:1.36 -i --restart=Never -- nslookup {app}-0.{app}.{ns}.svc.cluster.local\n";
    let text = catalog::text("exam-statefulset").expect("a built-in task");
    let validation =
        validate_first_variant(&text.replace("  checks:\n", lookup)).expect("a valid file");
    assert_eq!(validation.findings, []);
}
