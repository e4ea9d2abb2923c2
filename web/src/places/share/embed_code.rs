//! The HTML for embedding a cluster or a scene. See docs/teaching/embedding.md.

use std::rc::Rc;

use diagram::Board;
use diagram::still::{Still, for_article};
use diagram::{STYLE, Size, svg, svg_text, whole};
use i18n::t;
use protocol::{Export, SCENES, SceneOutline, View};
use yew::prelude::*;

use crate::gate::clipboard::copy;
use crate::gate::{Cleared, use_gate};
use crate::kit::svg::svg_url;
use crate::page::{Action, Bus, Notice, Picture};
use crate::runs::location::here;
use crate::widgets::buttons::CopyButton;

/// The widths of the preview image in an article's column and on a phone. A code fence has the same.
const IMAGE_WIDTHS: [f64; 2] = [720.0, 358.0];
/// The height of a figure's summary and its bar, which the diagram can't use.
const FRAME_HEIGHT: u32 = 96;
/// The height of a figure with a scene.
const SCENE_HEIGHT: u32 = 480;
/// What runs in place of a script that didn't load. The browser doesn't tell a page the reason.
const ON_SCRIPT_ERROR: &str = "for (const figure of document.querySelectorAll('orrery-cluster:not(:defined)')) \
     figure.textContent = `Can't load ${this.src}. Check that address and your connection.`";

/// Properties of [`EmbedCode`].
#[derive(Clone, PartialEq, Properties)]
pub struct EmbedCodeProps {
    /// The share link.
    pub link: Cleared,
    /// The current diagram.
    pub view: View,
    /// The diagram's contents, for the text alternative and the preview image. `None` if the link
    /// opens at another time.
    pub board: Option<Rc<Board>>,
    /// Whether the link opens a lesson.
    pub has_lesson: bool,
    /// What the user has chosen.
    pub options: EmbedOptions,
    /// Called when the user changes an option.
    pub onchange: Callback<EmbedOptions>,
}

/// What the figure has in addition to its diagram.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct EmbedOptions {
    terminal: bool,
    timeline: bool,
    lesson: bool,
    image: bool,
}

impl EmbedOptions {
    /// Returns the options that are chosen at first.
    pub fn new(has_lesson: bool) -> EmbedOptions {
        EmbedOptions { lesson: has_lesson, ..EmbedOptions::default() }
    }

    /// Returns the figure's height in pixels.
    fn height(self) -> u32 {
        match self {
            EmbedOptions { terminal: true, .. } | EmbedOptions { lesson: true, .. } => 640,
            EmbedOptions { timeline: true, .. } => 480,
            _ => 420,
        }
    }
}

/// Renders the code with its options.
#[component]
pub fn EmbedCode(props: &EmbedCodeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let options = props.options;
    let checkbox = |label: &'static str, field: fn(&mut EmbedOptions) -> &mut bool| {
        let mut toggled = options;
        let checked = *field(&mut toggled);
        *field(&mut toggled) = !checked;

        let onchange = props.onchange.reform(move |_: Event| toggled);
        html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
    };

    // The summary and the picture can show a value of a file that was taken out of the link.
    let preview = props.board.as_ref().map(|board| preview(props.view, board, options));
    let gate = use_gate(&bus.send, preview);
    let content = content(props.view, gate.cleared.as_ref());
    let code = props.link.wrap(|link| embed_code(link, props.view, options, &content));

    html! {
        <div class="embed">
            <label for="embed-code">{ t!("web-share-embed-note") }</label>
            <div class="linkrow">
                <textarea id="embed-code" class="field" readonly=true rows="4" spellcheck="false" value={code.value()} />
                <CopyButton text={code} label={t!("web-copy-code")} />
            </div>
            <div class="ways">
                if props.has_lesson {
                    { checkbox(t!("web-share-embed-lesson"), |options| &mut options.lesson) }
                }
                if !options.lesson {
                    { checkbox(t!("web-share-embed-terminal"), |options| &mut options.terminal) }
                    { checkbox(t!("web-share-embed-timeline"), |options| &mut options.timeline) }
                }
                if props.board.is_some() {
                    { checkbox(t!("web-share-embed-image"), |options| &mut options.image) }
                }
            </div>
            { gate.view }
        </div>
    }
}

/// Returns the HTML for the diagram's summary and, if the options ask for them, its wide and its
/// narrow image. The images leave out the board's pulses, which may have ended long ago.
fn preview(view: View, board: &Board, options: EmbedOptions) -> Export {
    let summary = base::xml::escape(&board.answer.text);
    if !options.image {
        return Export::Rendering { markup: summary, text: board.answer.text.clone() };
    }

    let h = f64::from(options.height() - FRAME_HEIGHT);
    let scenes = IMAGE_WIDTHS.map(|w| whole(view, board, Size { w, h }).0);
    let text = scenes.each_ref().map(|scene| svg_text(scene, &board.answer)).join("\n");
    let files = scenes.map(|scene| svg(&scene, &board.answer, STYLE));
    Export::Rendering { markup: format!("{summary}\n{}", picture_element(files)), text }
}

/// Returns the HTML for the wide and the narrow image of a scene's stage, with its sentence.
pub fn scene_preview(Picture { view, board, emphasis }: &Picture) -> Export {
    let still = Still {
        view: *view,
        board: Board::clone(board),
        emphasis: emphasis.as_deref().cloned(),
        futures: Vec::new(),
        command: None,
    };
    let sizes = IMAGE_WIDTHS.map(|w| Size { w, h: f64::from(SCENE_HEIGHT - FRAME_HEIGHT) });

    let mut texts = vec![still.sentence(), still.description()];
    texts.extend(sizes.map(|size| svg_text(&whole(*view, board, size).0, &board.answer)));
    let markup = picture_element(sizes.map(|size| still.image(size)));
    Export::Rendering { markup, text: texts.join("\n") }
}

/// Returns a `<picture>` element that contains an SVG file for each of [`IMAGE_WIDTHS`].
fn picture_element(files: [String; 2]) -> String {
    let [wide, narrow] = files.map(|file| svg_url(&for_article(&file)));
    format!(
        "<picture><source media=\"(max-width: 600px)\" srcset=\"{narrow}\">\
         <img alt=\"\" src=\"{wide}\" style=\"width: 100%; height: 100%; object-fit: contain\"></picture>"
    )
}

/// Returns the HTML that the element shows until it's live. Without a [`preview`], that only names
/// the diagram.
fn content(view: View, preview: Option<&Cleared>) -> String {
    let title = t!("web-share-embed-alternative", title = view.row().title.text());
    match preview {
        Some(preview) => format!("{title} {}", &**preview),
        None => title,
    }
}

/// Returns a click handler that copies the code for the built-in scene with this index.
pub fn copy_for_scene(scene: usize, bus: &Bus) -> Callback<MouseEvent> {
    bus.act.reform(move |_| {
        // The element has its own picture and text for a built-in scene.
        let code = scene_code(&here(), &format!("scene=\"{}\"", SCENES[scene]), "");
        let notice = if copy(&Cleared::without_run(code)) {
            Notice::of(t!("present-embed-copied"))
        } else {
            Notice::bad(t!("present-embed-failed", name = SCENES[scene]))
        };
        Action::toast(notice)
    })
}

/// Returns the code for the user's scene at `address`. `preview` is the HTML of its picture.
pub fn own_scene_code(page: &str, address: &str, scene: &SceneOutline, preview: &str) -> String {
    // A slide tool counts its clicks before the figure has opened the file.
    let counts = Vec::from_iter(scene.steps.iter().map(|step| step.stages.len().to_string()));
    let attributes = format!("stages=\"{}\" src=\"{address}\"", counts.join(" "));
    scene_code(page, &attributes, &format!("{}{preview}", base::xml::escape(&scene.title)))
}

fn scene_code(page: &str, attributes: &str, content: &str) -> String {
    format!(
        "{}\n<orrery-cluster style=\"display: block; height: {SCENE_HEIGHT}px\" {attributes}>{content}</orrery-cluster>",
        script_tag(page),
    )
}

/// Returns the tag that loads the element from the site of `page`.
fn script_tag(page: &str) -> String {
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    format!(
        "<script defer src=\"{folder}/embed/element.js\" onerror=\"{ON_SCRIPT_ERROR}\"></script>"
    )
}

fn embed_code(link: &str, view: View, options: EmbedOptions, content: &str) -> String {
    let (page, fragment) = link.split_once('#').unwrap_or((link, ""));
    let script = script_tag(page);

    let height = options.height();
    let attributes = if options.lesson {
        "lesson".to_owned()
    } else {
        let terminal = if options.terminal { " terminal" } else { "" };
        let timeline = if options.timeline { " timeline" } else { "" };
        format!("show=\"{}\"{terminal}{timeline}", view.row().name)
    };

    format!(
        "{script}\n\
         <orrery-cluster style=\"display: block; height: {height}px\" {attributes} src=\"#{fragment}\">\
         {content}</orrery-cluster>"
    )
}

#[cfg(test)]
mod tests {
    use protocol::StepOutline;

    use super::*;

    fn check(options: EmbedOptions, expected: &str) {
        let link = "https://orrery.example/sub/index.html#13.abc.x";
        let code = embed_code(link, View::Service, options, "");

        assert!(code.contains(" src=\"https://orrery.example/sub/embed/element.js\""), "{code}");
        assert!(code.contains(&format!("{expected} src=\"#13.abc.x\">")), "{code}");
        assert_eq!(code.lines().count(), 2);
    }

    #[test]
    fn the_code_has_the_link_the_diagram_and_the_chosen_panels() {
        let plain = EmbedOptions::default();
        check(plain, "420px\" show=\"service\"");
        check(EmbedOptions { timeline: true, ..plain }, "480px\" show=\"service\" timeline");
        check(EmbedOptions { terminal: true, ..plain }, "640px\" show=\"service\" terminal");
        check(EmbedOptions { lesson: true, terminal: true, ..plain }, "640px\" lesson");
    }

    #[test]
    fn a_scene_has_its_stages_its_picture_and_its_title_as_text() {
        let step =
            |count| StepOutline { stages: vec![Default::default(); count], ..Default::default() };
        let scene = SceneOutline {
            title: "<Pods> & more".into(),
            steps: vec![step(3), step(1)],
            ..Default::default()
        };

        let code = own_scene_code("https://orrery.example/", "#scene/1.a", &scene, "<img>");
        let end = "stages=\"3 1\" src=\"#scene/1.a\">&lt;Pods&gt; &amp; more<img></orrery-cluster>";
        assert!(code.ends_with(end), "{code}");
    }

    #[test]
    fn the_text_alternative_has_the_summary_as_text() {
        let mut board = Board::default();
        Rc::make_mut(&mut board.answer).text = "<none> & more".into();
        let export = preview(View::Service, &board, EmbedOptions::default());
        assert!(matches!(&export, Export::Rendering { text, .. } if *text == board.answer.text));

        let summary = Cleared::without_run(export.into_payload());
        let title = "Service diagram.";
        assert_eq!(content(View::Service, None), title);
        assert_eq!(
            content(View::Service, Some(&summary)),
            format!("{title} &lt;none&gt; &amp; more")
        );
    }
}
