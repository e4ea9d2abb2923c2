//! Finds out from a step's text what it asks the learner to do, and whether it says how.

use protocol::{Block, Span, StepTask, UserAction};

use crate::file::{Scenario, Step};
use crate::{actions, catalog, markdown};

/// The verbs that set a goal, in the languages of the built-in lessons.
const GOAL_VERBS: &str = "add allow bring build change complete configure correct create delete \
    edit expose find finish fix get give grant make mount move put release remove repair replace \
    restore return roll scale send set suspend switch take update upgrade write \
    ändere behebe bring entferne erstelle finde füge gib korrigiere lege lösche schreibe setze sorge";
/// The verbs that set a goal only in a step that has none of the above.
const GENERAL_VERBS: &str = "apply open read run start use work lies öffne";
/// The words that can come before a verb.
const CONNECTIVES: [&str; 5] = ["and", "now", "then", "first", "next"];
/// The most characters of a paragraph that a summary includes from before its goal.
const LEAD_IN_MAX: usize = 90;
/// The commands with which a solution only waits.
const WAITS: [&str; 4] = ["sleep ", "until ", "kubectl wait ", "kubectl rollout status "];

/// Returns whether the diagrams offer handles during a step.
///
/// By default they don't if the learner has to work out a command or write a manifest, because a
/// handle would do that for them.
pub(super) fn has_handles(lesson: &Scenario, step: &Step) -> bool {
    if catalog::task(&lesson.name).is_some() {
        return false;
    }
    let by_default = || step.checks.is_empty() || is_guided(step, &markdown::blocks(&step.text));
    step.handles.or(lesson.handles).unwrap_or_else(by_default)
}

/// Returns whether the text has a button for every action of the solution.
fn is_guided(step: &Step, blocks: &[Block]) -> bool {
    let spans: Vec<_> = blocks.iter().flat_map(spans_of).collect();
    let buttons: Vec<_> = spans.iter().filter_map(action_of).collect();
    let is_given = |action: Option<UserAction>| match action {
        Some(UserAction::Run(line)) if WAITS.iter().any(|wait| line.starts_with(wait)) => true,
        Some(action) => buttons.iter().any(|button| performs(button, &action)),
        None => false,
    };

    !buttons.is_empty() && step.solution.iter().all(|action| is_given(actions::remedy(action).deed))
}

/// Returns whether a button performs `action`, possibly among other commands.
fn performs(button: &UserAction, action: &UserAction) -> bool {
    match (button, action) {
        (UserAction::Run(script), UserAction::Run(line)) => script.contains(line.trim()),
        _ => button == action,
    }
}

/// Returns the passage of `blocks` that the learner acts on: in a guided step the one that starts
/// the solution, or else the last goal that the text sets.
pub(super) fn find(step: &Step, blocks: &[Block]) -> Option<StepTask> {
    if step.checks.is_empty() {
        return None;
    }

    let any_button = || with_button(blocks, &|_| true);
    if !is_guided(step, blocks) {
        return last_goal(blocks).or_else(any_button);
    }
    let first = step.solution.first().and_then(|action| actions::remedy(action).deed);
    first.and_then(|first| with_button(blocks, &|it| performs(it, &first))).or_else(any_button)
}

/// Returns the first passage with a button that `is_wanted`.
fn with_button(blocks: &[Block], is_wanted: &dyn Fn(&UserAction) -> bool) -> Option<StepTask> {
    let has_button = |spans: &[Span]| spans.iter().filter_map(action_of).any(|it| is_wanted(&it));
    let index = blocks.iter().position(|block| has_button(&spans_of(block)))?;

    let summary = match (&blocks[index], blocks[..index].last()) {
        (Block::Paragraph(spans), _) => {
            sentences(spans).into_iter().skip_while(|it| !has_button(it)).flatten().collect()
        }
        (list, Some(Block::Paragraph(introduction))) => {
            // The last sentence alone may continue an instruction: "Then run it again".
            let sentences = sentences(introduction);
            let goal = sentences.iter().position(|sentence| is_goal(sentence));
            let start = goal.unwrap_or(sentences.len().saturating_sub(1));
            with_items(sentences[start..].concat(), list)
        }
        (list, _) => with_items(Vec::new(), list),
    };
    Some(task(index, summary))
}

fn last_goal(blocks: &[Block]) -> Option<StepTask> {
    // A paragraph that leads to commands usually only prepares or tests the task.
    let leads_to_commands = |index: usize| {
        let list = blocks.get(index + 1).filter(|block| matches!(block, Block::List(_)));
        list.is_some_and(|list| spans_of(list).iter().any(|span| action_of(span).is_some()))
    };
    let paragraphs = blocks.iter().enumerate().filter_map(|(index, block)| match block {
        Block::Paragraph(spans) => Some((index, sentences(spans))),
        _ => None,
    });
    let (index, sentences) = paragraphs.max_by_key(|(index, sentences)| {
        let has = |verbs| sentences.iter().any(|sentence| is_imperative(sentence, verbs));
        (has(GOAL_VERBS), !leads_to_commands(*index), has(GENERAL_VERBS))
    })?;

    let goal = sentences.iter().position(|sentence| is_goal(sentence)).unwrap_or(0);
    let start = if plain_text(&sentences[..goal].concat()).len() > LEAD_IN_MAX { goal } else { 0 };

    let summary = sentences[start..].concat();
    match blocks.get(index + 1) {
        Some(list) => Some(task(index, with_items(summary, list))),
        None => Some(task(index, summary)),
    }
}

/// Appends the items of `block` to `summary`, if it's a list.
fn with_items(mut summary: Vec<Span>, block: &Block) -> Vec<Span> {
    if let Block::List(items) | Block::Numbered(_, items) = block {
        for (position, item) in items.iter().enumerate() {
            summary.push(Span::Text(if position == 0 { " " } else { "; " }.into()));
            summary.extend(item.iter().cloned());
        }
    }
    summary
}

fn is_goal(sentence: &[Span]) -> bool {
    is_imperative(sentence, GOAL_VERBS) || is_imperative(sentence, GENERAL_VERBS)
}

/// Returns whether a clause of the sentence starts with one of the space-separated `verbs`.
fn is_imperative(sentence: &[Span], verbs: &str) -> bool {
    plain_text(sentence).to_lowercase().split([',', ':']).any(|clause| {
        let verb = clause.split_whitespace().find(|word| !CONNECTIVES.contains(word));
        verbs.split(' ').any(|known| Some(known) == verb)
    })
}

/// Returns the running text, with a placeholder for each term, command or link.
fn plain_text(spans: &[Span]) -> String {
    spans.iter().map(|span| if let Span::Text(text) = span { text } else { "_" }).collect()
}

/// Splits a paragraph after each period or question mark that a space follows.
fn sentences(spans: &[Span]) -> Vec<Vec<Span>> {
    let mut sentences = Vec::new();
    let mut current = Vec::new();
    for span in spans {
        let Span::Text(text) = span else {
            current.push(span.clone());
            continue;
        };

        let mut rest = text.as_str();
        while let Some(end) = [". ", "? "].iter().filter_map(|stop| rest.find(stop)).min() {
            let (sentence, following) = rest.split_at(end + 2);
            current.push(Span::Text(sentence.into()));
            sentences.push(std::mem::take(&mut current));
            rest = following;
        }
        current.extend((!rest.is_empty()).then(|| Span::Text(rest.into())));
    }

    sentences.extend((!current.is_empty()).then_some(current));
    sentences
}

/// Builds a task whose summary has nothing to click, because the page shows it in a button.
fn task(block: usize, summary: Vec<Span>) -> StepTask {
    let plain = |span| match span {
        Span::Run(text) | Span::Copy(text) | Span::Do(text, _) => Span::Code(text),
        Span::Term(text, _) | Span::Link(text, _) | Span::Image(text, _) => Span::Text(text),
        span => span,
    };
    StepTask { block: block as u32, summary: summary.into_iter().map(plain).collect() }
}

fn spans_of(block: &Block) -> Vec<Span> {
    match block {
        Block::Paragraph(spans) => spans.clone(),
        Block::List(items) | Block::Numbered(_, items) => items.concat(),
        Block::Table(rows) => rows.concat().concat(),
        Block::Heading(_) | Block::Code(_) | Block::Yaml(..) => Vec::new(),
    }
}

fn action_of(span: &Span) -> Option<UserAction> {
    match span {
        Span::Run(line) => Some(UserAction::Run(line.clone())),
        Span::Do(_, fault) => Some(UserAction::Fault(fault.clone())),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GUIDED: &str = "text: 'Run `pwd`{run}', checks: [{ran: pwd}], solution: [pwd, sleep 5]";
    const UNAIDED: &str = "text: 'Run `ls`{run}', checks: [{ran: pwd}], solution: [pwd]";

    fn lesson(lesson_fields: &str, step_fields: &str) -> Result<Scenario, crate::Invalid> {
        Scenario::parse(&format!(
            "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {{name: x}}\n{lesson_fields}\n\
             steps: [{{name: a, {step_fields}}}]"
        ))
    }

    #[track_caller]
    fn check_handles(lesson_fields: &str, step_fields: &str, expected: bool) {
        let lesson = lesson(lesson_fields, step_fields).unwrap();
        assert_eq!(has_handles(&lesson, &lesson.steps[0]), expected);
    }

    /// Returns the summary of a step's task as plain text.
    fn summary(step: &Step) -> Option<String> {
        let text = |span| match span {
            Span::Text(text) | Span::Code(text) | Span::Strong(text) | Span::Emphasis(text) => text,
            span => panic!("{span:?} can be clicked"),
        };
        let task = find(step, &markdown::blocks(&step.text))?;
        Some(task.summary.into_iter().map(text).collect())
    }

    #[track_caller]
    fn check_task(text: &str, expected: &str) {
        let fields = format!("text: {text:?}, checks: [{{ran: pwd}}], solution: [pwd]");
        assert_eq!(summary(&lesson("", &fields).unwrap().steps[0]).unwrap(), expected);
    }

    #[test]
    fn handles_are_off_where_the_text_does_not_give_the_solution() {
        check_handles("", GUIDED, true);
        check_handles("", "text: Look around., unchecked: true", true);
        check_handles("", UNAIDED, false);
        check_handles("", "text: Find the directory., checks: [{ran: pwd}]", false);
    }

    #[test]
    fn a_step_overrides_the_lesson_which_overrides_the_default() {
        check_handles("handles: false", GUIDED, false);
        check_handles("handles: true", UNAIDED, true);
        check_handles("", &format!("{GUIDED}, handles: false"), false);
        check_handles("handles: false", &format!("{UNAIDED}, handles: true"), true);

        let error = lesson("handles: never", GUIDED).unwrap_err();
        assert!(error.to_string().contains("true or false"), "{error}");
    }

    #[test]
    fn an_exam_task_never_has_handles() {
        for name in catalog::task_names() {
            let task = Scenario { handles: Some(true), ..catalog::lesson(name).unwrap() };
            assert!(!has_handles(&task, &task.steps[0]), "{name}");
        }
    }

    #[test]
    fn a_guided_task_is_the_passage_that_starts_the_solution() {
        check_task(
            "A shell has a directory. Get its name. Then run it again:\n\n- `pwd`{run}",
            "Get its name. Then run it again: pwd",
        );
        check_task(
            "Try `date`{run}\n\nTheory. Look:\n\n- `ls`{run}\n- `pwd`{run}",
            "Look: ls; pwd",
        );
        check_task("Theory. Try `pwd`{run} now.\n\nFix it.", "Try pwd now.");
    }

    #[test]
    fn an_unaided_task_is_the_last_goal() {
        check_task(
            "Fix a.\n\nIt's odd. Then fix `b`.\n\nThat takes time.",
            "It's odd. Then fix b.",
        );
        check_task(&format!("{}At last, fix it.", "Theory. ".repeat(20)), "At last, fix it.");
        check_task(
            "Write one that:\n\n- is\n- does\n\nRun it:\n\n- `ls`{run}",
            "Write one that: is; does",
        );
        check_task("Théorie.\n\nTrouvez le dossier.", "Trouvez le dossier.");
    }

    #[test]
    fn every_built_in_step_with_checks_has_a_task() {
        for name in catalog::lesson_names() {
            let lesson = catalog::lesson(name).unwrap();
            for step in lesson.steps.iter().filter(|step| !step.checks.is_empty()) {
                let summary = summary(step).unwrap_or_default();
                println!("{name}/{} {}: {summary}", step.name, has_handles(&lesson, step));
                assert!(!summary.is_empty(), "{name}/{}", step.name);
            }
        }
    }
}
