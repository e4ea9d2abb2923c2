//! Finds out from a step's text what it asks the learner to do, and whether it says how.

use protocol::{StepTask, TextElement, TextNode, UserAction};

use crate::file::{Scenario, Step};
use crate::{actions, catalog, markdown};

/// The verbs that set a goal, in the languages of the built-in lessons.
const GOAL_VERBS: &str = "add allow bring build change complete configure correct create delete \
    deploy describe edit expose find finish fix get give grant make mount move put release remove \
    repair replace restore return roll scale send set shorten suspend switch take update upgrade write \
    ändere baue behebe beschreibe bring entferne ergänze ersetze erstelle finde füge gib korrigiere \
    lege lösche rolle schreibe setze sorge stelle";
/// The verbs that set a goal only in a step that has none of the above.
const GENERAL_VERBS: &str = "apply open read run start use work beginne lies öffne starte wende";
/// The other verbs with which an instruction starts.
const OTHER_VERBS: &str = "ask call check click compare guess label list look note save see stop \
    swap try watch beende beobachte klicke liste merke prüfe rate rufe sende sieh skaliere \
    vergleiche";
/// The words that can come before a verb.
const CONNECTIVES: [&str; 5] = ["and", "now", "then", "first", "next"];
/// The words with which an instruction refers to the sentence before it.
const PRONOUNS: [&str; 9] = ["it", "its", "one", "that", "them", "einen", "es", "ihn", "sie"];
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
fn is_guided(step: &Step, blocks: &[TextNode]) -> bool {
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

/// A paragraph with the list that follows it, or only one of the two.
struct Passage<'a> {
    /// The index of the first block.
    start: usize,
    sentences: Vec<Vec<TextNode>>,
    list: Option<&'a TextNode>,
}

/// Returns what a step asks for: its main instruction, after the earlier ones that lead up to it.
///
/// In a guided step, the main instruction starts the solution. Otherwise it's the last goal.
pub(super) fn find(step: &Step, blocks: &[TextNode]) -> Option<StepTask> {
    if step.checks.is_empty() {
        return None;
    }

    let passages = passages(blocks);
    let solution: Vec<_> = step.solution.iter().filter_map(|it| actions::remedy(it).deed).collect();
    let is_guided = is_guided(step, blocks);

    let main = match (is_guided, solution.first()) {
        (false, _) => last_goal(&passages),
        (true, Some(first)) => passages.iter().find(|passage| passage.performs(first)),
        (true, None) => None,
    };
    let main = main.or_else(|| passages.iter().find(|passage| passage.has_button()))?;

    let is_needed = |passage: &&Passage<'_>| {
        let is_asked_for = match is_guided {
            true => passage.has_button() && passage.instruction(false).is_some(),
            false => passage.has_verb(GOAL_VERBS),
        };
        is_asked_for || solution.iter().any(|action| passage.performs(action))
    };
    let earlier = passages.iter().filter(|passage| passage.start < main.start).filter(is_needed);
    let mut summary: Vec<TextNode> = earlier.flat_map(Passage::in_brief).collect();
    summary.extend(main.in_full(is_guided));

    // The commands are what a guided step has to keep in sight.
    let is_list = is_guided && main.list.is_some() && !main.sentences.is_empty();
    Some(task(main.start + usize::from(is_list), summary))
}

fn passages(blocks: &[TextNode]) -> Vec<Passage<'_>> {
    let mut passages: Vec<Passage<'_>> = Vec::new();
    for (start, block) in blocks.iter().enumerate() {
        let is_list = block.list_items().is_some();
        let is_table = matches!(block, TextNode::Element(TextElement::Table, _));

        match (block, passages.last_mut()) {
            (TextNode::Element(TextElement::Paragraph, spans), _) => {
                passages.push(Passage { start, sentences: sentences(spans), list: None });
            }
            (_, Some(last)) if is_list && last.start + 1 == start && last.list.is_none() => {
                last.list = Some(block);
            }
            _ if is_list || is_table => {
                passages.push(Passage { start, sentences: Vec::new(), list: Some(block) });
            }
            _ => {}
        }
    }
    passages
}

fn last_goal<'a, 'b>(passages: &'a [Passage<'b>]) -> Option<&'a Passage<'b>> {
    let paragraphs = passages.iter().filter(|passage| !passage.sentences.is_empty());
    paragraphs.max_by_key(|passage| {
        // A paragraph that leads to commands usually only prepares or tests the task.
        let leads_to_commands = passage.list.is_some_and(|list| has_button(&spans_of(list)));
        let has_goal = passage.has_verb(GOAL_VERBS);
        (has_goal, !leads_to_commands, !has_goal && passage.has_verb(GENERAL_VERBS))
    })
}

impl Passage<'_> {
    fn spans(&self) -> Vec<TextNode> {
        [self.sentences.concat(), self.list.map(spans_of).unwrap_or_default()].concat()
    }

    fn has_button(&self) -> bool {
        has_button(&self.spans())
    }

    fn performs(&self, action: &UserAction) -> bool {
        self.spans().iter().filter_map(action_of).any(|button| performs(&button, action))
    }

    fn has_verb(&self, verbs: &str) -> bool {
        self.sentences.iter().any(|sentence| is_imperative(sentence, verbs))
    }

    /// Returns the sentences from the first instruction on. A short introduction stays if
    /// `wants_lead_in`, or if the instruction refers to it.
    fn instruction(&self, wants_lead_in: bool) -> Option<&[Vec<TextNode>]> {
        let is_start = |sentence: &Vec<TextNode>| is_instruction(sentence) || has_button(sentence);
        let start = self.sentences.iter().position(is_start)?;

        let is_short = plain_text(&self.sentences[..start].concat()).len() <= LEAD_IN_MAX;
        let has_lead_in = is_short && (wants_lead_in || refers_back(&self.sentences[start]));
        Some(&self.sentences[if has_lead_in { 0 } else { start }..])
    }

    fn last_sentence(&self) -> &[Vec<TextNode>] {
        &self.sentences[self.sentences.len().saturating_sub(1)..]
    }

    /// Returns the instruction with its list.
    fn in_full(&self, is_guided: bool) -> Vec<TextNode> {
        let fallback = if is_guided { self.last_sentence() } else { &self.sentences };
        with_items(self.instruction(!is_guided).unwrap_or(fallback).concat(), self.list)
    }

    /// Returns the instruction as sentences that others can follow. Its commands are left out if
    /// it has words of its own, so that the main instruction stays in sight.
    fn in_brief(&self) -> Vec<TextNode> {
        let mut spans = match self.instruction(false) {
            Some(sentences) if self.list.is_none_or(|list| has_button(&spans_of(list))) => {
                sentences.concat()
            }
            other => with_items(other.unwrap_or(self.last_sentence()).concat(), self.list),
        };

        let mut ending = ". ";
        if let Some(TextNode::Text(text)) = spans.last_mut() {
            text.truncate(text.trim_end_matches([' ', ':', '.']).len());
            ending = if text.ends_with('?') { " " } else { ending };
        }
        spans.push(TextNode::Text(ending.into()));
        spans
    }
}

/// Appends the items of a list to `summary`.
fn with_items(mut summary: Vec<TextNode>, list: Option<&TextNode>) -> Vec<TextNode> {
    if let Some(items) = list.and_then(TextNode::list_items) {
        for (position, item) in items.iter().enumerate() {
            summary.push(TextNode::Text(if position == 0 { " " } else { "; " }.into()));
            summary.extend_from_slice(item.children());
        }
    }
    summary
}

fn has_button(spans: &[TextNode]) -> bool {
    spans.iter().any(|span| action_of(span).is_some())
}

fn is_instruction(sentence: &[TextNode]) -> bool {
    let text = plain_text(sentence).to_lowercase();
    let lists = [GOAL_VERBS, GENERAL_VERBS, OTHER_VERBS];
    text.split([',', ':']).any(|clause| lists.iter().any(|verbs| starts_with(clause, verbs)))
}

/// Returns whether the sentence is an instruction with one of the space-separated `verbs`.
fn is_imperative(sentence: &[TextNode], verbs: &str) -> bool {
    let text = plain_text(sentence).to_lowercase().replace(" und ", " and ");
    let mut clauses = text.split([',', ':']).flat_map(|clause| clause.split(" and "));
    is_instruction(sentence) && clauses.any(|clause| starts_with(clause, verbs))
}

fn starts_with(clause: &str, verbs: &str) -> bool {
    let verb = clause.split_whitespace().find(|word| !CONNECTIVES.contains(word));
    verbs.split(' ').any(|known| Some(known) == verb)
}

/// Returns whether a pronoun follows the sentence's verb, as in "Apply it".
fn refers_back(sentence: &[TextNode]) -> bool {
    let text = plain_text(sentence).to_lowercase();
    let words = text.split([' ', ',']).filter(|word| !CONNECTIVES.contains(word));
    words.skip(1).take(2).any(|word| PRONOUNS.contains(&word))
}

/// Returns the running text, with a placeholder for each term, command or link.
fn plain_text(spans: &[TextNode]) -> String {
    spans.iter().map(|span| if let TextNode::Text(text) = span { text } else { "_" }).collect()
}

/// Splits a paragraph after each period or question mark that a space follows.
fn sentences(spans: &[TextNode]) -> Vec<Vec<TextNode>> {
    let mut sentences = Vec::new();
    let mut current = Vec::new();
    for span in spans {
        let TextNode::Text(text) = span else {
            current.push(span.clone());
            continue;
        };

        let mut rest = text.as_str();
        while let Some(end) = [". ", "? "].iter().filter_map(|stop| rest.find(stop)).min() {
            let (sentence, following) = rest.split_at(end + 2);
            current.push(TextNode::Text(sentence.into()));
            sentences.push(std::mem::take(&mut current));
            rest = following;
        }
        current.extend((!rest.is_empty()).then(|| TextNode::Text(rest.into())));
    }

    sentences.extend((!current.is_empty()).then_some(current));
    sentences
}

/// Builds a task whose summary has nothing to click, because the page shows it in a button.
fn task(block: usize, summary: Vec<TextNode>) -> StepTask {
    let plain = |span| match span {
        TextNode::Action(text, _) | TextNode::Copy(text) => TextNode::Code(text),
        TextNode::Term { text, .. } | TextNode::Image(_, text) => TextNode::Text(text),
        TextNode::Link(_, label) => TextNode::Text(TextNode::plain_text(&label)),
        span => span,
    };
    StepTask { block: block as u32, summary: summary.into_iter().map(plain).collect() }
}

fn spans_of(block: &TextNode) -> Vec<TextNode> {
    markdown::runs_of(block).concat()
}

fn action_of(span: &TextNode) -> Option<UserAction> {
    match span {
        TextNode::Action(_, action) => Some(action.clone()),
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
            TextNode::Text(text) | TextNode::Code(text) => text,
            TextNode::Element(TextElement::Strong | TextElement::Emphasis, text) => {
                TextNode::plain_text(&text)
            }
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
            "A shell has a directory. Get its name. Then run it again: pwd",
        );
        check_task(
            "Try `date`{run}\n\nTheory. Look:\n\n- `ls`{run}\n- `pwd`{run}",
            "Try date. Look: ls; pwd",
        );
        check_task("Theory. Try `pwd`{run} now.\n\nFix it.", "Try pwd now.");
    }

    #[test]
    fn an_unaided_task_is_the_last_goal() {
        check_task(
            "Fix a.\n\nIt's odd. Then fix `b`.\n\nThat takes time.",
            "Fix a. It's odd. Then fix b.",
        );
        check_task(&format!("{}At last, fix it.", "Theory. ".repeat(20)), "At last, fix it.");
        check_task(
            "Write one that:\n\n- is\n- does\n\nRun it:\n\n- `ls`{run}",
            "Write one that: is; does",
        );
        check_task("Théorie.\n\nTrouvez le dossier.", "Trouvez le dossier.");
    }

    #[test]
    fn a_task_starts_with_the_first_thing_to_do() {
        for (lesson, step, start) in [
            ("first-manifest", 4, "Open the file with nano web.yaml and change it"),
            ("first-manifest", 6, "Start a new file with nano cache.yaml"),
            ("pods", 4, "There are two Pods in this namespace. Check which"),
            ("deployment", 7, "Deploy version 1.0. Open the Browser tab"),
            ("service", 1, "The stock namespace has a working Service named api. Note its"),
            ("service", 5, "First, restore the storefront selector. Find the cause"),
            ("configmap", 2, "Compare the two in a running Pod. Changing a ConfigMap"),
            ("namespace", 1, "Check your current namespace"),
        ] {
            let summary = summary(&catalog::lesson(lesson).unwrap().steps[step - 1]).unwrap();
            assert!(summary.starts_with(start), "{lesson} {step}: {summary}");
        }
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
