//! A chapter's page: its passages with their stills, the live figure, and the links that lead on.

use base::xml::escape;
use diagram::still::{SceneStills, Still, sentence_html};
use i18n::t;
use protocol::{PredictionRole, SCENE, SCENE_CLUSTER, SceneAddress};
use scenario::Scene;

use super::html::{blocks, listing};
use super::{Document, Entry, Guide, exercises, onward, picture, root_from};

/// The text for one stage.
struct Passage<'a> {
    address: SceneAddress,
    html: String,
    still: &'a Still,
}

/// Returns the path and the HTML of the chapter at this position in the guide.
pub(super) fn page(guide: &Guide<'_>, position: usize, stills: &SceneStills) -> (String, String) {
    let entry = &guide.entries[position];
    let chapter = &entry.scene.chapter;
    let folder = format!("{}{}/", guide.folder, entry.name);
    let root = root_from(&folder);
    let passages = passages(entry.scene, stills);

    let mut text = blocks(&chapter.intro);
    for passage in &passages {
        text += &passage.render("passage");
    }
    text += &blocks(&chapter.outro);
    if let Some(task) = task(entry.scene, stills) {
        text += &task.render("passage exercise");
    }

    // The figure comes before the text, so that it appears while the other stills are downloading.
    let body = format!(
        r#"<header class="masthead"><b>{guide_title}</b><a href="../">{contents}</a>{links}</header>
<main class="{class}">
<header>{place}<h1>{title}</h1></header>
{figure}
<div class="reading">{text}{answers}{onward}</div>
</main>"#,
        guide_title = escape(&guide.title),
        contents = t!("course-guide-contents"),
        links = playground_link(entry, &root, &passages[0]),
        class = if entry.address.is_some() { "chapter has-cluster" } else { "chapter" },
        place = onward::position_line(guide, position, &root),
        title = escape(&chapter.title),
        figure = scene_figure(entry, &passages[0]),
        answers = exercises::printed_answers(entry.scene),
        onward = onward::navigation(
            guide,
            position,
            &root,
            &scene_links(entry, &root, &passages[passages.len() - 1])
        ),
    );
    let title = format!("{} · {}", chapter.title, guide.title);
    Document { folder: &folder, title: &title, description: &entry.summary(), body: &body }.finish()
}

/// Returns the stages that have a text, of which there is at least one.
fn passages<'a>(scene: &Scene, stills: &'a SceneStills) -> Vec<Passage<'a>> {
    let mut passages = Vec::new();
    let stages = scene.stages(0).zip(&stills.stages);
    for (((address, _), still), html) in stages.zip(stage_texts(scene)) {
        passages.extend(html.map(|html| Passage { address, html, still }));
    }
    passages
}

/// Renders the text of each stage that has a passage, a listing or the prediction. If none has a
/// passage, every stage has its sentence instead.
pub(super) fn stage_texts(scene: &Scene) -> Vec<Option<String>> {
    let has_passages = scene.steps.iter().any(|step| !step.passage.is_empty());
    let mut prediction = exercises::prediction(&scene.outline);
    let mut texts = Vec::new();

    for (index, (_, stage)) in scene.stages(0).enumerate() {
        let step = &scene.steps[index];
        let asks = stage.prediction == Some(PredictionRole::Ask);
        let mut html = if has_passages || asks {
            blocks(&scene.passage(index))
        } else {
            format!("<p>{}</p>", sentence_html(stage))
        };
        html.extend(step.listing.as_ref().map(listing));
        if asks {
            html += &std::mem::take(&mut prediction);
        }

        let has_text = asks || !step.passage.is_empty() || !html.is_empty();
        texts.push(has_text.then_some(html));
    }

    // A question that no stage asks comes last.
    if let Some(last) = texts.iter_mut().flatten().last() {
        *last += &prediction;
    }
    texts
}

/// Returns the step and the stage as an address has them, such as `2/3`.
pub(super) fn stage_name(address: SceneAddress) -> String {
    format!("{}/{}", address.step + 1, address.stage + 1)
}

/// Renders a still's picture above its command.
pub(super) fn plate(picture: &str, still: &Still) -> String {
    format!(r#"<figure class="plate">{picture}{}</figure>"#, still.command_html())
}

fn task<'a>(scene: &Scene, stills: &'a SceneStills) -> Option<Passage<'a>> {
    let task = scene.chapter.task.as_ref()?;
    let (address, _) = scene.stages(0).nth(task.stage)?;
    let still = stills.task.as_ref().unwrap_or(&stills.stages[task.stage]);
    Some(Passage { address, html: exercises::task(scene, task), still })
}

impl Passage<'_> {
    fn stage(&self) -> String {
        stage_name(self.address)
    }

    fn plate(&self) -> String {
        plate(&picture(self.still), self.still)
    }

    fn render(&self, class: &str) -> String {
        format!(
            "<section class=\"{class}\" data-stage=\"{}\"><div>{}</div>{}</section>\n",
            self.stage(),
            self.html,
            self.plate(),
        )
    }
}

/// Renders the masthead's link that opens the figure's cluster in the playground.
fn playground_link(entry: &Entry<'_>, root: &str, first: &Passage<'_>) -> String {
    let Some(address) = entry.address.as_deref().map(escape) else { return String::new() };

    format!(
        r#"<nav aria-label="{label}"><a class="to-playground" href="{root}{SCENE_CLUSTER}{address}/{stage}"><span class="long-label">{long}</span><span class="short-label">{short}</span></a></nav>"#,
        label = t!("course-guide-scene"),
        stage = first.stage(),
        long = t!("course-guide-playground"),
        short = t!("course-guide-playground-short"),
    )
}

/// Renders the closing links that open the scene's cluster in the playground, and the scene in Present mode.
fn scene_links(entry: &Entry<'_>, root: &str, last: &Passage<'_>) -> String {
    let Some(address) = entry.address.as_deref().map(escape) else { return String::new() };

    // On a phone, scrolling up to the masthead's link would return the figure to the first passage.
    format!(
        r#"<a class="to-playground" href="{root}{SCENE_CLUSTER}{address}/{stage}">{playground}</a><a href="{root}{SCENE}{address}">{present}</a>"#,
        stage = last.stage(),
        playground = t!("course-guide-playground"),
        present = t!("course-guide-present"),
    )
}

fn scene_figure(entry: &Entry<'_>, first: &Passage<'_>) -> String {
    let Some(address) = entry.address.as_deref().map(escape) else { return String::new() };
    live_figure(&format!(r#"scene="{address}" stage="{}""#, first.stage()), &first.plate())
}

/// Renders the figure that stays in view, with its controls and the messages that the script shows
/// in it. `attributes` are those of the element that plays the scene.
pub(super) fn live_figure(attributes: &str, plate: &str) -> String {
    format!(
        r#"<section id="figure" tabindex="-1" aria-label="{label}"><orrery-cluster bare {attributes}>{plate}</orrery-cluster>
<div class="figure-bar"><p id="figure-status" role="status" data-loading="{loading}" data-failed="{failed}" data-paused="{paused}" data-solved="{solved}"></p>
<button type="button" id="pause" data-pause="{pause}" data-play="{play}"><span>{pause}</span></button><button type="button" id="replay"><span>{replay}</span></button></div>
<progress aria-label="{loading}" value="0"></progress><button type="button" id="to-text" class="skip-link">{back}</button></section>"#,
        label = t!("course-guide-figure"),
        loading = t!("course-guide-loading"),
        failed = t!("course-guide-failed"),
        paused = t!("course-guide-paused"),
        solved = t!("course-guide-solved"),
        pause = t!("course-guide-pause"),
        play = t!("course-guide-play"),
        replay = t!("course-guide-replay"),
        back = t!("course-guide-to-text"),
    )
}
