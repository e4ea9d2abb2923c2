//! A story's page: its passages with their goals, and the live figure in which the reader does them.
//!
//! Without a script, it's an article about the run in which the stills were made.

#[cfg(test)]
mod tests;

use base::Duration;
use base::xml::escape;
use diagram::still::{STORY_NARROW, STORY_WIDE, SceneStills, Still};
use i18n::t;
use protocol::{GoalStatus, SCENE, SCENES, STORY};
use scenario::{Scene, SceneGoal};

use super::chapter::{live_figure, plate, stage_name, stage_texts};
use super::goal::{replies, reply};
use super::html::{blocks, link};
use super::{Document, Entry, Guide, exercises, onward, picture_in_panes, root_from};

/// The file beside a story's page that has the story's address. That contains the whole scene file,
/// so it would delay the first picture if it were in the page.
pub(super) struct LinkFile {
    /// The file's name. Its hash keeps a cached page from playing another version of its story.
    pub name: String,
    /// What follows `#scene/`.
    pub address: String,
}

impl LinkFile {
    /// Returns `None` for a scene that is no story, or is too large for a link.
    pub fn of(scene: &Scene) -> Option<LinkFile> {
        if !scene.outline.is_story {
            return None;
        }
        let address = scene.link()?.trim_start_matches('#').to_owned();
        let hash = base::fnv::fnv32a(address.as_bytes());
        Some(LinkFile { name: format!("link.{hash:08x}.txt"), address })
    }
}

/// Returns the path and the HTML of the story at this position in the guide.
pub(super) fn page(guide: &Guide<'_>, position: usize, stills: &SceneStills) -> (String, String) {
    let entry = &guide.entries[position];
    let scene = entry.scene;
    let folder = format!("{}{}/", guide.folder, entry.name);
    let root = root_from(&folder);
    let is_built_in = guide.folder == protocol::GUIDE_FOLDER;

    let mut class = "chapter story";
    let mut figure = String::new();
    if let Some(file) = LinkFile::of(scene) {
        class = "chapter story has-cluster";
        let attributes = format!(r#"data-link="{}""#, file.name);
        figure = live_figure(&attributes, &story_plate(&stills.stages[0]));
    }

    let heading = format!("<h1>{}</h1>", escape(&scene.chapter.title));
    let place = onward::position_line(guide, position, &root);
    let mut header = format!("{place}{heading}");
    if is_built_in && entry.name == STORY {
        header += &format!(r#"<p class="subtitle">{}</p>"#, escape(&entry.summary()));
    }

    // The figure comes before the text, so that it appears while the other stills are downloading.
    let body = format!(
        r#"<header class="masthead"><b><a href="../">Orrery</a></b><nav aria-label="{site}"><a href="{root}#learn">{learn}</a><a href="{root}">{playground}</a></nav></header>
<main class="{class}">
<header>{header}</header>
{figure}
<div class="reading"><div id="doing" role="status" data-showing="{showing}" data-catching-up="{catching_up}"><p></p></div>
<p class="one-run"><b id="story-failed" hidden>{failed} </b>{one_run}</p>{intro}{passages}<div class="ending"><div class="outro">{outro}</div>{answers}{onward}</div></div>
<template id="goal-failed" data-role="failure"><p>{goal_failed}</p></template>
</main>"#,
        site = t!("course-guide-site"),
        learn = t!("course-guide-learn"),
        playground = t!("course-guide-playground-short"),
        showing = t!("course-guide-showing"),
        catching_up = t!("course-guide-catching-up"),
        failed = t!("course-guide-story-failed"),
        one_run = t!("course-guide-one-run"),
        intro = blocks(&scene.chapter.intro),
        passages = passages(scene, stills),
        outro = blocks(&scene.chapter.outro),
        answers = exercises::printed_answers(scene),
        onward =
            onward::navigation(guide, position, &root, &scene_links(entry, &root, is_built_in)),
        goal_failed = t!("course-guide-goal-failed"),
    );
    let title = format!("{} · {}", scene.chapter.title, guide.title);
    Document { folder: &folder, title: &title, description: &entry.summary(), body: &body }.finish()
}

/// Renders a section for each stage, even for one that has nothing to say.
fn passages(scene: &Scene, stills: &SceneStills) -> String {
    let last_goal = scene.steps.iter().rposition(|step| step.goal.is_some());
    let mut previous_still = None;
    let mut html = String::new();

    for (index, ((address, _), text)) in scene.stages(0).zip(stage_texts(scene)).enumerate() {
        let step = &scene.steps[index];
        let mut content = text.map(|text| format!(r#"<div class="words">{text}</div>"#));
        let content = content.get_or_insert_default();

        let still = &stills.stages[index];
        if previous_still.is_none_or(|previous| !repeats(still, previous)) {
            *content += &story_plate(still);
            previous_still = Some(still);
        }

        if let Some(goal) = &step.goal {
            *content += &stage_goal(scene, index, goal, stills.goals[index].as_ref());
        }
        if last_goal == Some(index) && step.duration > Duration::ZERO {
            *content += &score_actions();
        }

        let stage = stage_name(address);
        html += &format!("<section class=\"passage\" data-stage=\"{stage}\">{content}</section>\n");
    }
    html
}

/// Returns whether a still shows the same objects in the same states as another, and the same card.
/// The requests that were counted in the meantime make no difference.
fn repeats(still: &Still, previous: &Still) -> bool {
    let summary = |still: &Still| {
        let board = still.shown_board();
        let objects = board.items().map(|item| (item.key.clone(), item.state.word.clone()));
        let card = still.emphasis.as_ref().and_then(diagram::Emphasis::card);
        (still.view, Vec::from_iter(objects), card.map(|card| card.text()), still.command.clone())
    };
    summary(still) == summary(previous)
}

fn story_plate(still: &Still) -> String {
    plate(&picture_in_panes(still, STORY_WIDE, STORY_NARROW), still)
}

/// Renders the goal of the stage with this index. `recorded` is how it ended in the stills' run.
fn stage_goal(
    scene: &Scene,
    index: usize,
    goal: &SceneGoal,
    recorded: Option<&GoalStatus>,
) -> String {
    let mut buttons = String::new();
    for button in &goal.buttons {
        buttons += &format!(r#"<button type="button">{}</button>"#, escape(&button.text));
    }

    let recorded = recorded.and_then(|status| {
        Some(reply(scene, index, goal.replies.get(status.reply?)?, &status.values))
    });

    format!(
        r#"<div class="goal"><div class="goal-line" tabindex="-1"><i class="goal-mark" role="img" aria-label="{done}"></i><div class="goal-text">{text}</div><button type="button" class="skip-link to-figure">{to_figure}</button><button type="button" class="show-me">{show_me}</button><div class="goal-buttons">{buttons}</div></div>
<div role="status">{replies}</div></div><p class="scroll-cue">{cue}</p><div class="recorded-reply">{recorded}</div>"#,
        done = t!("course-guide-goal-done"),
        text = blocks(&scene.markdown(index, &goal.text)),
        to_figure = t!("course-guide-to-figure"),
        show_me = t!("course-guide-show-me"),
        replies = replies(scene, index, goal),
        cue = t!("course-guide-scroll-on"),
        recorded = recorded.unwrap_or_default(),
    )
}

/// Renders what the reader can do after a last goal that is played against the clock.
fn score_actions() -> String {
    format!(
        r#"<div class="score-actions"><button type="button" id="try-again">{again}</button><button type="button" id="copy-replay">{copy}</button><input id="replay-link" aria-label="{label}" readonly hidden><p id="copy-status" role="status" data-copied="{copied}"></p></div>"#,
        again = t!("course-guide-try-again"),
        copy = t!("course-guide-copy-replay"),
        label = t!("course-guide-replay-link"),
        copied = t!("course-guide-copied"),
    )
}

/// Renders the closing links to the playground and to Present mode. The script completes those that
/// need the story's address. The lecture has a scene of its own for most of the guide's topics.
fn scene_links(entry: &Entry<'_>, root: &str, is_built_in: bool) -> String {
    let label = t!("course-guide-present");
    let present = if is_built_in && SCENES.contains(&entry.name.as_str()) {
        link(&format!("{root}{SCENE}{}", entry.name), label)
    } else {
        format!(r#"<a class="to-present" href="{root}" hidden>{label}</a>"#)
    };
    let playground = t!("course-guide-playground");
    format!(r#"<a class="to-playground" href="{root}" hidden>{playground}</a>{present}"#)
}
