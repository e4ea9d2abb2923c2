//! Stills: the stages of a scene as markup, for pages that show them without the simulator.
//!
//! A [`Viewer`] plays the scene and keeps what a page would have at the end of each stage. A
//! [`Still`] draws that for any pane. The markup has no IDs, scripts or colors of its own, so a page
//! can have many stills in any theme. It needs [`TOKENS`], [`style`] and [`symbols`] once.

mod article;
mod card;
mod drawing;
mod futures;
mod part_targets;
mod viewer;

use base::shell_lines::joined_lines;
use i18n::t;
use protocol::{Answer, FutureSide, GoalStatus, StageCard, StageOutline, StatusIcon, View};

use crate::diagrams::{TOP, application};
use crate::svg::escaped;
use crate::{
    Board, CardLayout, DEFS, Emphasis, Emphasized, FigureAreas, STYLE, Scene, Size, at_scale,
    fill_stage, layout, stage_size, svg, whole,
};
pub use article::for_article;
pub use futures::future_pane;
pub use viewer::{Simulator, Viewer};

/// The pane of a figure beside the guide's text.
pub const WIDE: Size = Size { w: 880.0, h: 480.0 };
/// The pane of a figure above the guide's text, on a phone. In a lower one, diagrams leave out
/// parts that the scenes name.
pub const NARROW: Size = Size { w: 390.0, h: 436.0 };
/// The pane of a story's figure beside its text. With the command line, the figure is 540 high.
pub const STORY_WIDE: Size = Size { w: 800.0, h: 500.0 };
/// The pane of a story's figure on a phone. With the command line, the figure is 330 high.
pub const STORY_NARROW: Size = Size { w: 390.0, h: 290.0 };
/// The canvas of Present mode in a 1366x650 window.
pub const PROJECTOR: Size = Size { w: 1366.0, h: 437.0 };
/// The canvas of Present mode in a 390x664 window.
pub const PHONE: Size = Size { w: 390.0, h: 500.0 };

/// The style sheet that defines the colors of each theme.
pub const TOKENS: &str = include_str!("../../../../web/styles/tokens.css");

/// The stills of one scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SceneStills {
    /// The end of each stage, in order. In a story, the moment at which its goal opens.
    pub stages: Vec<Still>,
    /// For each stage, how its goal has ended when it was done for the reader.
    pub goals: Vec<Option<GoalStatus>>,
    /// For each stage, the moment at which its goal has ended.
    pub goal_ends: Vec<Option<Still>>,
    /// The start of its chapter's task.
    pub task: Option<Still>,
}

/// What a page shows at one moment of a scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Still {
    /// The diagram.
    pub view: View,
    /// Its items, including those that the stage omits.
    pub board: Board,
    /// What the stage changes about it. A task has none.
    pub emphasis: Option<Emphasis>,
    /// The two futures that take the diagram's place, from left to right. Usually empty.
    pub futures: Vec<(FutureSide, Board)>,
    /// The step's last command, unless the stage hides it.
    pub command: Option<LastCommand>,
}

/// How a still shows a diagram that is taller than its box.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fitting {
    /// It scrolls to the stage's parts, as in Present mode.
    Lecture,
    /// It shrinks, because in a chapter a swipe scrolls the text. Above a card, it scrolls instead,
    /// unless it's a story's, whose reader needs all of its handles.
    Chapter,
    /// It always shrinks.
    Whole,
}

/// A still, laid out for one pane.
#[derive(Clone, Debug, PartialEq)]
pub struct StillLayout {
    /// The places of the diagram and the card.
    pub areas: FigureAreas,
    /// The diagram without the stage's emphasis.
    pub plain: Scene,
    /// The diagram with it.
    pub emphasized: Emphasized,
    /// The diagram's scale.
    pub scale: f64,
    /// The card, if the stage has one.
    pub card: Option<CardLayout>,
}

/// A command that a scene has run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LastCommand {
    /// The command, or a comment that describes a fault.
    pub line: String,
    /// What it has printed.
    pub output: String,
    /// Whether it has exited with an error.
    pub has_failed: bool,
}

impl Still {
    /// Returns an `<svg>` element for an HTML page, laid out as the live diagram is in this pane.
    ///
    /// Each handle is an element whose `data-handle` is the label of the live handle's button.
    pub fn html(&self, pane: Size) -> String {
        self.element(pane, Fitting::Chapter)
    }

    /// Like [`Still::html`], for Present mode.
    pub fn lecture_html(&self, pane: Size) -> String {
        self.element(pane, Fitting::Lecture)
    }

    /// Returns the items and handles that are laid out.
    pub fn shown_board(&self) -> Board {
        match &self.emphasis {
            Some(emphasis) => self.board.for_stage(&emphasis.stage),
            None => self.board.clone(),
        }
    }

    /// Divides a pane between the diagram and the card, and lays out both.
    pub fn layout(&self, pane: Size, fitting: Fitting) -> StillLayout {
        let emphasis = self.emphasis.as_ref();
        let areas = FigureAreas::new(pane, emphasis.and_then(|it| it.stage.card_space));
        let size = areas.diagram_size();
        let board = self.shown_board();
        let scrolls = areas.is_stacked() && !emphasis.is_some_and(|it| it.stage.is_in_story);

        let (plain, scale) = match fitting {
            Fitting::Chapter if !scrolls => figure_layout(self.view, &board, size),
            Fitting::Chapter | Fitting::Lecture => stage_layout(self.view, &board, size),
            Fitting::Whole => whole(self.view, &board, size),
        };
        let emphasized = match emphasis {
            Some(emphasis) => plain.emphasize(emphasis, size.h / scale),
            None => Emphasized { scene: plain.clone(), ..Emphasized::default() },
        };
        let card = emphasis.and_then(Emphasis::card).map(|card| card.layout(areas.card));
        StillLayout { areas, plain, emphasized, scale, card }
    }

    fn element(&self, pane: Size, fitting: Fitting) -> String {
        format!(
            "<svg class=\"drawing still-drawing\" viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"{}\" data-arrangement=\"{}\">{}</svg>",
            pane.w,
            pane.h,
            escaped(&self.description()),
            escaped(&self.arrangement()),
            self.draw(pane, fitting),
        )
    }

    /// Returns the order of the objects, which the live diagrams take over with [`Board::arrange`].
    fn arrangement(&self) -> String {
        match &self.futures[..] {
            [(_, left), (_, right)] => format!("{};{}", left.arrangement(), right.arrangement()),
            _ => self.board.arrangement(),
        }
    }

    /// Returns an SVG file that shows the stage's sentence above the whole diagram.
    pub fn image(&self, pane: Size) -> String {
        let mut background = Scene::default();
        background.w = pane.w;
        background.h = pane.h + TOP;
        let headline =
            Answer { mark: StatusIcon::Plain, text: self.sentence(), ..Answer::default() };
        let file = svg(&background, &headline, &format!("{TOKENS}{}", style()));

        let diagram = self.draw(pane, Fitting::Whole);
        let start = file.trim_end_matches("</svg>");
        format!("{start}<g transform=\"translate(0 {TOP})\">{diagram}</g></svg>")
    }

    /// Returns the stage's sentence as plain text, or else the diagram's summary.
    pub fn sentence(&self) -> String {
        match &self.emphasis {
            Some(emphasis) => emphasis.stage.text(),
            None => self.board.answer.text.clone(),
        }
    }

    /// Returns the text alternative: the diagram's title and summary, and the text of its card.
    pub fn description(&self) -> String {
        let mut parts = vec![t!("still-diagram", title = self.view.row().title.text())];
        if self.futures.is_empty() {
            parts.push(self.board.answer.text.clone());
        }
        parts.extend(self.futures.iter().map(|(side, _)| futures::description(side)));
        parts.extend(self.emphasis.as_ref().and_then(Emphasis::card).map(|card| card.text()));
        parts.join(" ")
    }

    /// Returns the row below the diagram: the last command, and the last line of its output.
    pub fn command_html(&self) -> String {
        let Some(command) = &self.command else { return "<p class=\"still-command\"></p>".into() };

        let code = match command.line.strip_prefix("# ") {
            Some(comment) => format!("<code class=\"comment\">{}</code>", escaped(comment)),
            None => format!("<code>{}</code>", escaped(&joined_lines(&command.line))),
        };
        let card = self.emphasis.as_ref().and_then(|emphasis| emphasis.stage.card.as_ref());
        let output = if card == Some(&StageCard::Output) { "" } else { command.output.trim_end() };
        let last_line = output.trim_end_matches("^C").trim_end().lines().next_back();
        let last_line = escaped(last_line.unwrap_or_default());

        let class = if command.has_failed { " class=\"failed\"" } else { "" };
        format!("<p class=\"still-command\">{code} <samp{class}>{last_line}</samp></p>")
    }

    fn draw(&self, pane: Size, fitting: Fitting) -> String {
        if !self.futures.is_empty() {
            return futures::draw(self.view, &self.futures, pane);
        }

        let StillLayout { areas, emphasized, scale, card, .. } = self.layout(pane, fitting);
        let content = drawing::parts(&emphasized.scene) + &drawing::handles(&emphasized.scene);
        let mut elements =
            drawing::viewport(areas.diagram, scale, TOP + emphasized.scroll_top, &content);
        elements.extend(card.as_ref().map(card::draw));
        elements
    }
}

/// Lays out a stage's diagram as Present mode does. Returns the scene and its scale.
pub fn stage_layout(view: View, board: &Board, pane: Size) -> (Scene, f64) {
    filled_layout(view, board, stage_size(view, pane))
}

fn filled_layout(view: View, board: &Board, pane: Size) -> (Scene, f64) {
    let lay_out = |size| layout(view, board, size);
    if view != View::Application {
        return fill_stage(board, pane, &lay_out);
    }

    let scale = application::detailed_scale(board, pane).unwrap_or(1.0);
    (at_scale(pane, scale, &lay_out), scale)
}

/// Like [`stage_layout`], but shrinks a diagram that doesn't fit, as a chapter's figure does.
pub fn figure_layout(view: View, board: &Board, pane: Size) -> (Scene, f64) {
    let (scene, scale) = filled_layout(view, board, pane);
    if scene.fits(pane, scale) { (scene, scale) } else { whole(view, board, pane) }
}

/// Returns a stage's sentence as HTML. Words that name a part have that part's class.
pub fn sentence_html(stage: &StageOutline) -> String {
    let phrases = stage.colored_phrases().map(|(phrase, color)| match color {
        Some(color) => format!("<b class=\"part-{color}\">{}</b>", escaped(&phrase.text)),
        None => escaped(&phrase.text),
    });
    phrases.collect()
}

/// Returns the style sheet for stills, without [`TOKENS`].
pub fn style() -> String {
    let diagrams = STYLE.strip_prefix(TOKENS).unwrap_or(STYLE);
    [diagrams, include_str!("../../../../web/styles/stage-still.css")].concat()
}

/// Returns an invisible element with the symbols that the stills in `html` refer to.
pub fn symbols(html: &str) -> String {
    let definitions = definitions(html);
    format!(
        "<svg class=\"still-symbols\" width=\"0\" height=\"0\" aria-hidden=\"true\"><defs>{definitions}</defs></svg>"
    )
}

/// Returns those of [`DEFS`] that some markup needs.
fn definitions(html: &str) -> String {
    let references = html.split("href=\"#").filter_map(|rest| rest.split('"').next());
    let used: base::BTreeSet<&str> = references.collect();

    // Each definition is a line that starts with its ID. The style sheet refers to the patterns.
    let definitions = DEFS.lines().filter(|line| {
        line.starts_with("<pattern") || line.split('"').nth(1).is_some_and(|id| used.contains(id))
    });
    definitions.collect()
}
