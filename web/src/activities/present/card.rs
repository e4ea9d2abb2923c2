//! The card beside a presented or embedded diagram, with a stage's manifest or a command's output.

use std::rc::Rc;

use diagram::{Area, Card, CardLayout, FigureAreas, Size};
use i18n::t;
use protocol::{CardSpace, FIRST_OWN_SCENE};
use web_sys::Element;
use yew::prelude::*;

use super::on_click;
use crate::page::terminal::entry::{Entry, one_line};
use crate::page::{Bus, Page, PresentAction};
use crate::places::terminal::commands_elsewhere;
use crate::platform::dom::use_size;
use crate::platform::query;

/// The longest command and output that fit on one line together, in characters.
const LINE_CHARS_MAX: usize = 104;

/// Renders the card's area. It must be a sibling of the diagram, which then keeps clear of it.
///
/// `pane` is the size that the figure is laid out for, if that isn't its size on the screen.
pub fn card_area(page: &Page, bus: &Bus, pane: Option<Size>) -> Html {
    let entry = output_for_card(page);
    let can_close = page.has_opened_card() || improvised_output(page).is_some();
    let output = entry.map(output_of).unwrap_or_default();
    let mut card = match page.open_stage() {
        Some(stage) if entry.is_none() || page.stage_command().is_some() => {
            Card::of_stage(stage, &output)
        }
        _ => Card::of_output(&output),
    };
    if card.is_none() && page.has_opened_card() {
        card = Some(Card::awaiting_output());
    }

    html! {
        <CardArea space={card_space(page)} {pane} card={card.map(Rc::new)}
            has_failed={entry.is_some_and(Entry::has_failed)} shows_end={entry.is_some_and(|entry| entry.code != Some(0))}
            onclose={can_close.then(|| on_click(bus, PresentAction::CloseOutput))} />
    }
}

/// Returns the places of the diagram and the card in a figure of this size.
pub fn figure_areas(page: &Page, figure: Size) -> FigureAreas {
    FigureAreas::new(figure, card_space(page))
}

/// Returns the size to lay the diagram out for, as long as the figure has a still's shape.
pub fn diagram_pane(page: &Page) -> Option<Size> {
    Some(figure_areas(page, page.still_pane()?).diagram_size())
}

/// Returns the step's space for a card. A cluster that has no steps makes room when output needs it.
fn card_space(page: &Page) -> Option<CardSpace> {
    if page.lecture().is_some() {
        return page.step_card_space();
    }

    // An article's figure is so narrow that the usual share would break words.
    let space = if query::is_figure() { CardSpace::Half } else { CardSpace::IMPROVISED };
    output_for_card(page).and(Some(space))
}

/// Returns the ID of the command whose output the card shows.
pub fn shown_id(page: &Page) -> Option<u32> {
    card_space(page).and(output_for_card(page)).map(|entry| entry.id)
}

/// Returns whether some output needs a card, in a step that has no space for one.
pub(super) fn has_hidden_output(page: &Page) -> bool {
    card_space(page).is_none() && output_for_card(page).is_some()
}

fn output_for_card(page: &Page) -> Option<&Entry> {
    improvised_output(page).or_else(|| page.stage_command()).or_else(|| scene_error(page))
}

/// Returns the user's last command, if they have opened the card, or once one of their commands has
/// printed more than fits beside it. The following ones use the card too.
fn improvised_output(page: &Page) -> Option<&Entry> {
    // A story's own card stays, unless it has none for a command that the user could type.
    if page.is_story() && (query::is_bare() || page.stage_command().is_some()) {
        return None;
    }

    let first_id = page.present.first_improvised?;
    let entries = &page.terminal.tab().entries;
    let improvised = &entries[entries.iter().rposition(|entry| entry.id == first_id)?..];

    let last = improvised.iter().rfind(|entry| !entry.echo)?;
    let is_users = page.scene_command().is_none_or(|command| command.id != last.id);
    // A question's choices cover the command line.
    let has_choices = page.emphasized_stage().is_some_and(|stage| stage.prediction.is_some());
    let needs_card = page.has_opened_card()
        || has_choices
        || improvised.iter().any(|entry| inline_output(entry).is_none());
    (is_users && needs_card && commands_elsewhere(page) == 0).then_some(last)
}

/// Returns the failed command of a user's scene, unless its error fits beside it. The last line of
/// an error rarely has the cause.
fn scene_error(page: &Page) -> Option<&Entry> {
    let is_own = page.activity.scene()?.address.scene >= FIRST_OWN_SCENE;
    let has_own_card = page.open_stage()?.card.is_some();
    let command = page.scene_command()?;
    let needs_card = command.has_failed() && inline_output(command).is_none();
    (is_own && !has_own_card && needs_card).then_some(command)
}

/// Returns a command's output, if that fits beside it.
pub(super) fn inline_output(entry: &Entry) -> Option<String> {
    // The command's type is larger.
    let used = entry.line.chars().count() * 6 / 5;
    one_line(entry).filter(|it| it.is_empty() || used + it.chars().count() <= LINE_CHARS_MAX)
}

fn output_of(entry: &Entry) -> String {
    if entry.dropped == 0 {
        return entry.text();
    }
    format!("{}\n{}", t!("web-terminal-dropped", rows = entry.dropped), entry.text())
}

#[derive(PartialEq, Properties)]
struct CardAreaProps {
    space: Option<CardSpace>,
    pane: Option<Size>,
    card: Option<Rc<Card>>,
    has_failed: bool,
    /// Whether long output starts at its end, which has a prompt, the latest line or the error.
    shows_end: bool,
    onclose: Option<Callback<MouseEvent>>,
}

#[component]
fn CardArea(props: &CardAreaProps) -> Html {
    let node = use_node_ref();
    let size = *use_size(node.clone(), false);
    let figure = props.pane.unwrap_or(size);
    let areas = FigureAreas::new(figure, props.space);

    // A figure that has a still's shape is scaled, and centered like that still.
    let zoom = (size.w / figure.w).min(size.h / figure.h);
    let on_screen = |area: Area| Area {
        x: (size.w - figure.w * zoom) / 2.0 + area.x * zoom,
        y: (size.h - figure.h * zoom) / 2.0 + area.y * zoom,
        w: area.w * zoom,
        h: area.h * zoom,
    };
    let is_used = props.space.is_some() && size.w > 0.0 && size.h > 0.0;
    use_diagram_margin(node.clone(), is_used.then(|| margin(on_screen(areas.diagram), size)));

    let card = if is_used { props.card.as_ref() } else { None };
    let layout = card.map(|card| card.layout(areas.card)).map(|layout| CardLayout {
        area: on_screen(layout.area),
        font_size: layout.font_size * zoom,
        scale: layout.scale * zoom,
        ..layout
    });
    let has_named_row = |layout: &&CardLayout| layout.rows.iter().any(|row| row.color.is_some());
    use_named_row_in_view(node.clone(), layout.as_ref().filter(has_named_row).cloned());

    html! {
        <div class="card-area" ref={node}>{ for layout.map(|layout| card_html(&layout, props)) }</div>
    }
}

/// Returns the CSS margin that leaves `area` of a box.
fn margin(area: Area, outer: Size) -> String {
    let (right, bottom) = (outer.w - area.right(), outer.h - area.bottom());
    format!("{:.0}px {right:.0}px {bottom:.0}px {:.0}px", area.y, area.x)
}

/// Scrolls a card that overflows just far enough to show the first line that the stage names.
#[hook]
fn use_named_row_in_view(node: NodeRef, layout: Option<CardLayout>) {
    use_effect_with(layout, move |_| {
        let find = |selector| node.cast::<Element>()?.query_selector(selector).ok()?;
        if let (Some(text), Some(row)) = (find(".scrolls > pre"), find(".is-named")) {
            // `scrollIntoView` would also scroll an article that embeds the figure.
            let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
            let hidden = (bottom(&row) - bottom(&text)).max(0.0);
            text.scroll_by_with_x_and_y(0.0, hidden.ceil());
        }
    });
}

/// Passes a margin to the diagram, through the element that contains both it and `node`.
#[hook]
fn use_diagram_margin(node: NodeRef, margin: Option<String>) {
    use_effect_with(margin, move |margin| {
        let parent = node.cast::<Element>().and_then(|area| area.parent_element());
        // Neither call can fail with a valid attribute name.
        if let (Some(parent), Some(margin)) = (&parent, margin) {
            let _ = parent.set_attribute("style", &format!("--diagram-margin: {margin}"));
        }
        move || {
            if let Some(parent) = parent {
                let _ = parent.remove_attribute("style");
            }
        }
    });
}

fn card_html(layout: &CardLayout, props: &CardAreaProps) -> Html {
    let Area { x, y, w, h } = layout.area;
    let style = format!(
        "left: {x}px; top: {y}px; width: {w}px; height: {h}px; font-size: {}px; --card-unit: {}px",
        layout.font_size, layout.scale,
    );
    let class = classes!(
        "stage-card",
        props.has_failed.then_some("failed"),
        layout.overflows.then_some("scrolls"),
        (layout.overflows && props.shows_end).then_some("shows-end"),
    );

    // Long output has thousands of rows, but they look alike.
    let blocks = layout.rows.chunk_by(|a, b| a.class() == b.class()).map(|rows| {
        let text = String::from_iter(rows.iter().flat_map(|row| [row.text.as_str(), "\n"]));
        html! { <span class={rows[0].class()}>{ text }</span> }
    });
    // A new element starts at its top, so other output doesn't inherit a scroll position.
    let key = layout.rows.first().map(|row| row.text.clone()).unwrap_or_default();

    html! {
        <div {class} {style}>
            <header>
                <span>{ &layout.title }</span>
                if let Some(onclick) = props.onclose.clone() {
                    <button type="button" id="close-output" class="button" {onclick}>{ t!("web-close") }</button>
                }
            </header>
            <pre {key} tabindex={layout.overflows.then_some("0")} role="region" aria-label={layout.title.clone()}>
                <span>{ for blocks }</span>
            </pre>
        </div>
    }
}
