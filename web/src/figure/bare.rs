//! A scene without its sentence and controls, for an article that supplies both.

use diagram::still::{NARROW, STORY_NARROW, STORY_WIDE, WIDE};
use protocol::Stop;
use yew::prelude::*;

use crate::activities::present::card;
use crate::activities::present::command::{self, CommandLine, SceneLine};
use crate::page::terminal::screen::TerminalAction;
use crate::page::{Action, Bus, Page, Picture};
use crate::places::diagram::canvas::Canvas;
use crate::places::diagram::compare;
use crate::platform::deferred;
use crate::platform::dom::use_size;
use crate::platform::js::property;
use crate::platform::window_events::use_window_event;
use crate::widgets::toast::toasts;

/// The width from which the wide layout is used. A chapter chooses its still by the same rule.
const WIDE_FROM: f64 = 560.0;

/// The element that holds a bare scene, and whether it's narrow.
pub struct Container {
    /// The element.
    pub node: NodeRef,
    is_narrow: bool,
}

/// Tracks the width of the element that gets [`Container::node`].
#[hook]
pub fn use_container() -> Container {
    let node = use_node_ref();
    let size = use_size(node.clone(), false);
    Container { node, is_narrow: size.w < WIDE_FROM }
}

/// Shows the commands that the article runs, which `web/embed/frame.js` itself sends to the worker.
#[hook]
pub fn use_article_commands(bus: &Bus) {
    let act = bus.act.clone();
    use_window_event("orrery-run", move |event| {
        let command = property(&event, "detail");
        let id = property(&command, "id").as_f64().unwrap_or_default() as u32;
        let line = property(&command, "line").as_string().unwrap_or_default();
        act.emit(Action::Terminal(TerminalAction::Run { id, line }));
    });
}

/// Renders the diagram as its still has it, above the last command.
pub fn scene(page: &Page, bus: &Bus, container: &Container) -> Html {
    let Picture { view, board, emphasis } = page.picture();
    let (wide, narrow) = if page.is_story() { (STORY_WIDE, STORY_NARROW) } else { (WIDE, NARROW) };
    let figure = if container.is_narrow { narrow } else { wide };
    let areas = card::figure_areas(page, figure);
    let pane = Some(areas.diagram_size());
    let scrolls = areas.is_stacked() && !page.is_story();
    let line = command::scene_line(page, bus).map(SceneLine::without_controls);

    html! {
        <div class="scene-stage bare">
            if page.run.time.is_split() {
                { deferred::panel_in(deferred::FUTURES, || compare::side_by_side(page, bus, pane)) }
            } else {
                <Canvas {view} {board} {emphasis} {pane} is_scene={scrolls} selected={page.run.details.selected.clone()} playing={page.run.time.clock.playing} speed={page.run.time.clock.speed}
                    stop={None::<Stop>} is_bare_story={page.is_story()} presenting=false spotlight=false whole=true namespace={page.terminal.place.1.clone()} />
            }
            { card::card_area(page, bus, Some(figure)) }
            { toasts(page, bus) }
            <CommandLine terminal={page.terminal.clone()} scene={line} on_card={card::shown_id(page)}>{ command::status(page, bus) }</CommandLine>
        </div>
    }
}
