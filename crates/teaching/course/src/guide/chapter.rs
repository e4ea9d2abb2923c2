//! A chapter's page: its passages with their stills, the live figure, and the links that lead on.

use base::xml::escape;
use diagram::still::{SceneStills, Still, sentence_html};
use i18n::t;
use protocol::{PredictionRole, SCENE, SCENE_CLUSTER, SceneAddress};
use scenario::Scene;

use super::html::{blocks, link};
use super::{Document, Entry, Guide, exercises, picture, root_from};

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
<header><p class="eyebrow">{place}</p><h1>{title}</h1></header>
{figure}
<div class="reading">{text}{answers}{onward}</div>
</main>"#,
        guide_title = escape(&guide.title),
        contents = t!("course-guide-contents"),
        links = scene_links(entry, &root, &passages[0]),
        class = if entry.address.is_some() { "chapter has-cluster" } else { "chapter" },
        place = t!("course-guide-position", number = position + 1, count = guide.entries.len()),
        title = escape(&chapter.title),
        figure = live_figure(entry, &passages[0]),
        answers = exercises::printed_answers(entry.scene),
        onward = onward(guide, position, &root, &passages[passages.len() - 1]),
    );
    let title = format!("{} · {}", chapter.title, guide.title);
    Document { folder: &folder, title: &title, description: &entry.summary(), body: &body }.finish()
}

/// Returns the stages that have a passage or the prediction. If none has a passage, returns every
/// stage with its sentence, so there is always at least one.
fn passages<'a>(scene: &Scene, stills: &'a SceneStills) -> Vec<Passage<'a>> {
    let has_passages = scene.steps.iter().any(|step| !step.passage.is_empty());
    let mut prediction = exercises::prediction(&scene.outline);
    let mut passages = Vec::new();

    for (index, (address, stage)) in scene.stages(0).enumerate() {
        let asks = stage.prediction == Some(PredictionRole::Ask);
        let mut html = if has_passages || asks {
            blocks(&scene.passage(index))
        } else {
            format!("<p>{}</p>", sentence_html(stage))
        };
        if asks {
            html += &std::mem::take(&mut prediction);
        }

        if asks || !has_passages || !scene.steps[index].passage.is_empty() {
            passages.push(Passage { address, html, still: &stills.stages[index] });
        }
    }

    // A question that no stage asks comes last.
    if let Some(last) = passages.last_mut() {
        last.html += &prediction;
    }
    passages
}

fn task<'a>(scene: &Scene, stills: &'a SceneStills) -> Option<Passage<'a>> {
    let task = scene.chapter.task.as_ref()?;
    let (address, _) = scene.stages(0).nth(task.stage)?;
    let still = stills.task.as_ref().unwrap_or(&stills.stages[task.stage]);
    Some(Passage { address, html: exercises::task(task), still })
}

impl Passage<'_> {
    /// Returns the step and the stage as an address has them, such as `2/3`.
    fn stage(&self) -> String {
        format!("{}/{}", self.address.step + 1, self.address.stage + 1)
    }

    fn plate(&self) -> String {
        let command = self.still.command_html();
        format!(r#"<figure class="plate">{}{command}</figure>"#, picture(self.still))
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

/// Renders the links that open the scene in Present mode, and its cluster in the playground.
fn scene_links(entry: &Entry<'_>, root: &str, first: &Passage<'_>) -> String {
    let Some(address) = entry.address.as_deref().map(escape) else { return String::new() };

    format!(
        r#"<nav aria-label="{label}"><a href="{root}{SCENE}{address}">{present}</a><a class="to-playground" href="{root}{SCENE_CLUSTER}{address}/{stage}"><span class="long-label">{long}</span><span class="short-label">{short}</span></a></nav>"#,
        label = t!("course-guide-scene"),
        present = t!("course-guide-present"),
        stage = first.stage(),
        long = t!("course-guide-playground"),
        short = t!("course-guide-playground-short"),
    )
}

/// Renders the figure that stays in view, with the messages that the script shows in it.
fn live_figure(entry: &Entry<'_>, first: &Passage<'_>) -> String {
    let Some(address) = entry.address.as_deref().map(escape) else { return String::new() };

    format!(
        r#"<section id="figure" tabindex="-1" aria-label="{label}"><orrery-cluster bare scene="{address}" stage="{stage}">{plate}</orrery-cluster>
<p id="figure-status" role="status" data-loading="{loading}" data-failed="{failed}" data-solved="{solved}"></p><progress aria-label="{loading}" value="0"></progress><button type="button" id="to-text" class="skip-link">{back}</button></section>"#,
        label = t!("course-guide-figure"),
        stage = first.stage(),
        plate = first.plate(),
        loading = t!("course-guide-loading"),
        failed = t!("course-guide-failed"),
        solved = t!("course-guide-solved"),
        back = t!("course-guide-to-text"),
    )
}

/// Renders the links to the lesson, the playground, the documentation and the neighboring chapters.
fn onward(guide: &Guide<'_>, position: usize, root: &str, last: &Passage<'_>) -> String {
    let entry = &guide.entries[position];
    let mut links = String::new();
    if let Some(lesson) = entry.lesson {
        links += &link(&format!("{root}#lesson/{lesson}"), t!("course-guide-lesson"));
    }
    // On a phone, scrolling up to the masthead's link would return the figure to the first passage.
    if let Some(address) = entry.address.as_deref().map(escape) {
        links += &format!(
            r#"<a class="to-playground" href="{root}{SCENE_CLUSTER}{address}/{}">{}</a>"#,
            last.stage(),
            t!("course-guide-playground"),
        );
    }
    if !entry.scene.outline.docs.is_empty() {
        links += &link(&entry.scene.outline.docs, t!("course-guide-docs"));
    }

    let mut neighbors = String::new();
    if let Some(previous) = guide.entries[..position].last() {
        neighbors += &neighbor(previous, "prev", t!("course-guide-previous"));
    }
    neighbors += &match guide.entries.get(position + 1) {
        Some(next) => neighbor(next, "next", t!("course-guide-next")),
        None => {
            let end = t!("course-guide-end");
            link("../", &format!("<small>{end}</small> {}", t!("course-guide-contents")))
        }
    };

    format!(
        r#"<nav class="onward" aria-label="{}"><p>{links}</p><div>{neighbors}</div></nav>"#,
        t!("course-guide-onward"),
    )
}

fn neighbor(entry: &Entry<'_>, relation: &str, label: &str) -> String {
    let title = escape(&entry.scene.chapter.title);
    format!(r#"<a rel="{relation}" href="../{}/"><small>{label}</small> {title}</a>"#, entry.name)
}
