//! Two diagrams side by side, for two branches or two futures.

use std::rc::Rc;

use diagram::Size;
use diagram::still::future_pane;
use i18n::t;
use protocol::{Command, FuturesCommand, TimeCommand};
use yew::prelude::*;

use crate::page::{Action, Bus, Column, LayoutAction, Page, Screen, Tab};
use crate::places::diagram::canvas::{Canvas, CanvasProps};
use crate::places::diagram::futures;
use crate::platform::focus::{PROMPT, focus};

/// Renders both sides in place of the diagram. With `pane`, they are laid out as in a still of that size.
pub fn side_by_side(page: &Page, bus: &Bus, pane: Option<Size>) -> Html {
    let state = page.run.time.futures();
    let sides = [0, 1].map(|index| {
        let content = match state {
            Some(state) => futures::side(state, index, bus),
            None => super::side(page, index),
        };
        let canvas =
            CanvasProps { pane: pane.map(future_pane), ..canvas_props(page, &content, index) };
        html! { <Side {index} {content} {canvas} /> }
    });
    let label = if state.is_some() { t!("futures-title") } else { t!("web-compare-title") };

    html! {
        <section class="futures" aria-label={label}>
            // Present mode has this in its own frame.
            if page.screen() != Screen::Present {
                { header(page, bus) }
            }
            <div class="future-pair">{ for sides }</div>
        </section>
    }
}

/// Renders the row above both sides: what they are, and the way back to one diagram.
fn header(page: &Page, bus: &Bus) -> Html {
    let (sentence, stop) = match page.run.time.futures() {
        Some(state) => (futures::sentence(state), TimeCommand::Futures(FuturesCommand::Close)),
        None => (t!("web-compare-sentence").into(), TimeCommand::Compare(None)),
    };
    let onclick = bus.send.reform(move |_: MouseEvent| {
        focus(".tab-bar .tab.open");
        Command::Time(stop.clone())
    });
    let show_terminal = bus.act.reform(|_: MouseEvent| {
        focus(PROMPT);
        Action::Layout(LayoutAction::Reveal(Tab::Terminal))
    });

    html! {
        <header>
            <p role="status" title={sentence.clone()}>{ sentence }</p>
            if page.run.time.futures().is_some() && page.expanded() == Some(Column::Diagram) {
                <button type="button" class="button" onclick={show_terminal}>{ t!("futures-terminal") }</button>
            }
            <button type="button" id="end-futures" class="button primary" {onclick}>{ t!("web-history-stop-comparing") }</button>
        </header>
    }
}

/// What surrounds the diagram of one side.
#[derive(Clone, Default, PartialEq)]
pub struct SideContent {
    /// Whether it shows the cluster that the terminal and Details do.
    pub is_own: bool,
    /// Whether it's one of two futures, which both take commands.
    pub is_future: bool,
    /// Whether the diagram may leave out details.
    pub is_brief: bool,
    /// Whether it's still on its way to the displayed time.
    pub is_replaying: bool,
    /// Its name for screen readers.
    pub label: &'static str,
    /// Its heading.
    pub title: AttrValue,
    /// What follows the heading.
    pub controls: Html,
    /// What follows the diagram.
    pub footer: Html,
}

fn canvas_props(page: &Page, content: &SideContent, index: usize) -> CanvasProps {
    let board = if content.is_own {
        page.board(page.view)
    } else if content.is_future {
        page.board_beside()
    } else {
        // A handle would act on the displayed branch.
        Rc::new(page.board_beside().without_handles())
    };

    yew::props!(CanvasProps {
        view: page.view,
        board,
        selected: page.run.details.selected.clone(),
        playing: page.run.time.clock.playing,
        speed: page.run.time.clock.speed,
        stop: None,
        presenting: page.screen() == Screen::Present,
        spotlight: false,
        hide_diagnosis: page.allowed().diagnosis.is_off(),
        waiting: page.waiting_text(),
        whole: true,
        half: Some(index),
        is_brief: content.is_brief,
        namespace: page.terminal.place.1.clone(),
    })
}

#[derive(Clone, PartialEq, Properties)]
struct SideProps {
    /// The position: 0 is on the left.
    index: usize,
    content: SideContent,
    canvas: CanvasProps,
}

#[component]
fn Side(SideProps { index, content, canvas }: &SideProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let future = content.is_future.then_some((*index, content.is_own));
    let bus = use_memo((bus, future), |(bus, future)| match *future {
        Some((index, is_own)) => futures::bus_of_side(bus, index, is_own),
        None => bus.clone(),
    });
    let class = classes!(
        "future",
        (!content.is_own).then_some("twin"),
        content.is_brief.then_some("brief"),
        content.is_replaying.then_some("replays")
    );

    html! {
        <div {class} role="group" aria-label={content.label}>
            <header>
                <h2 title={&content.title}>{ &content.title }</h2>
                { content.controls.clone() }
            </header>
            <ContextProvider<Bus> context={(*bus).clone()}>
                <Canvas ..canvas.clone() />
            </ContextProvider<Bus>>
            { content.footer.clone() }
        </div>
    }
}
