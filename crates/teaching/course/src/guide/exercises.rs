//! A chapter's prediction and task. Answers are in `<details>`, which open without a script.

use base::xml::escape;
use i18n::t;
use protocol::{SceneChoice, SceneOutline, TextNode, UserAction};
use scenario::{Reply, ReplyRole, Scene, SceneTask};

use super::goal::{replies, reply};
use super::html::{blocks, code_block, html, sentence};

/// Renders the scene's question, if it has one. Each choice opens its explanation.
pub(super) fn prediction(outline: &SceneOutline) -> String {
    if outline.question.is_empty() {
        return String::new();
    }

    let mut choices = String::new();
    for choice in &outline.choices {
        choices += &format!(
            r#"<details class="{}"><summary>{}</summary><p>{}</p></details>"#,
            if choice.is_right { "right-choice" } else { "wrong-choice" },
            sentence(&choice.text),
            explanation(choice),
        );
    }
    if choices.is_empty() {
        choices = folded(t!("course-guide-answer"), &blocks(&outline.answer));
    }

    format!(
        r#"<div class="predict"><h2 class="eyebrow">{}</h2><p>{}</p>{choices}</div>"#,
        t!("course-guide-predict"),
        sentence(&outline.question),
    )
}

fn explanation(choice: &SceneChoice) -> String {
    let verdict = if choice.is_right { t!("course-guide-right") } else { t!("course-guide-wrong") };
    format!("<b>{verdict}</b> {}", sentence(&choice.why))
}

/// Renders a task. The script shows its result.
pub(super) fn task(scene: &Scene, task: &SceneTask) -> String {
    format!(
        r#"<h2 class="eyebrow">{heading}</h2>{text}<button type="button" class="skip-link to-figure">{to_figure}</button>
<div id="result" role="status"><p class="unsolved">{unsolved}</p><p class="solved-earlier">{solved_earlier}</p>
<p class="solved">{solved}</p>{replies}</div>
{hint}{solution}<button type="button" id="reset">{reset}</button>"#,
        heading = t!("course-guide-task"),
        text = goal(task),
        to_figure = t!("course-guide-to-figure"),
        unsolved = t!("course-guide-unsolved"),
        solved_earlier = t!("course-guide-solved-earlier"),
        solved = t!("course-guide-solved"),
        replies = replies(scene, task.stage, &task.goal),
        hint = folded(t!("course-guide-hint"), &blocks(&task.hint)),
        solution = folded(t!("course-guide-solution"), &solution(task)),
        reset = t!("course-guide-reset"),
    )
}

/// Renders the task's text, whose commands let the reader see what the diagram doesn't show.
fn goal(task: &SceneTask) -> String {
    let render = |node: TextNode| match node {
        TextNode::CodeBlock(code) if code.starts_with("kubectl ") => runnable(&code),
        other => html(&[other]),
    };
    scenario::guide_blocks(&task.goal.text).into_iter().map(render).collect()
}

/// Renders a command with a button, because the figure has no terminal.
fn runnable(command: &str) -> String {
    format!(
        r#"<div class="runnable">{}<button type="button">{}</button></div>"#,
        code_block(command),
        t!("course-guide-run"),
    )
}

/// Renders the solution's actions.
fn solution(task: &SceneTask) -> String {
    let mut actions = String::new();
    for remedy in task.goal.solution.iter().map(scenario::remedy) {
        actions += &match &remedy.deed {
            Some(UserAction::Run(line)) => runnable(line),
            _ => format!("<p>{}</p>", escape(&remedy.text)),
        };
    }
    actions
}

/// Renders the answers for the end of a handout, where nothing can be opened.
pub(super) fn printed_answers(scene: &Scene) -> String {
    let mut answers = String::new();
    for choice in &scene.outline.choices {
        answers += &format!("<p><i>{}:</i> {}</p>", sentence(&choice.text), explanation(choice));
    }
    if answers.is_empty() {
        answers = blocks(&scene.outline.answer);
    }

    if let Some(task) = &scene.chapter.task {
        let heading = t!("course-guide-solution");
        answers += &format!("<h3>{heading}</h3>{}{}", solution(task), success(scene, task));
    }
    if answers.is_empty() {
        return answers;
    }
    format!(
        r#"<section class="answer-key"><h2>{}</h2>{answers}</section>"#,
        t!("course-guide-answers")
    )
}

/// Renders the success text that has no condition, unless it needs the values of a run.
fn success(scene: &Scene, task: &SceneTask) -> String {
    let is_plain = |it: &&Reply| {
        it.role == ReplyRole::Success
            && it.when.is_none()
            && scene.values.placeholders(&it.text).is_empty()
    };
    let success = task.goal.replies.iter().find(is_plain);
    success.map(|success| reply(scene, task.stage, success, &[])).unwrap_or_default()
}

fn folded(summary: &str, html: &str) -> String {
    if html.is_empty() {
        return String::new();
    }
    format!(r#"<details class="aid"><summary>{summary}</summary>{html}</details>"#)
}
