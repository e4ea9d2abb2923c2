//! The toolbar above the diagram: title, object chooser, summary, display options and zoom.

use std::rc::Rc;

use diagram::Board;
use diagram::diagrams::application::Level;
use i18n::{Message, msg, t};
use protocol::{Choice, ColorBy, GridOptions, Grouping, View};
use yew::prelude::*;

use super::zoom::Zoom;
use crate::page::{Action, Bus, StageAction};
use crate::select::Select;
use crate::status_icon::Symbol;

const COLORS: [(ColorBy, Message); 4] = [
    (ColorBy::Status, msg!("web-canvas-color-status")),
    (ColorBy::Age, msg!("web-canvas-color-age")),
    (ColorBy::Cpu, msg!("web-canvas-color-cpu")),
    (ColorBy::Memory, msg!("web-canvas-color-memory")),
];
const GROUPS: [(Grouping, Message); 3] = [
    (Grouping::Zone, msg!("web-canvas-group-zone")),
    (Grouping::Owner, msg!("web-canvas-group-owner")),
    (Grouping::Namespace, msg!("web-canvas-group-namespace")),
];
const LEVELS: [(Option<Level>, Message); 5] = [
    (None, msg!("web-canvas-cards-auto")),
    (Some(Level::Detailed), msg!("web-canvas-cards-detailed")),
    (Some(Level::Standard), msg!("web-canvas-cards-standard")),
    (Some(Level::Compact), msg!("web-canvas-cards-compact")),
    (Some(Level::Tiles), msg!("web-canvas-cards-tiles")),
];

/// Properties of [`Toolbar`].
#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    /// The current diagram.
    pub view: View,
    /// The diagram's items.
    pub board: Rc<Board>,
    /// The grouping and coloring of the grid view.
    pub grid_options: GridOptions,
    /// The chosen level of the Application map's cards, while the map is shown.
    pub level: Option<UseStateHandle<Option<Level>>>,
    /// The diagram's zoom state.
    pub zoom: Zoom,
    /// Called to fit the whole diagram into the canvas.
    pub fit: Callback<MouseEvent>,
    /// Whether to hide the summary, because it would give away the answer to a lesson step.
    pub hide_diagnosis: bool,
}

/// Renders the toolbar.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let answer = &props.board.answer;
    let level = props.level.clone().map(|level| {
        let (now, take) = (*level, Callback::from(move |new| level.set(new)));
        html! { <div class="levels">{ one_of(t!("web-canvas-cards"), &LEVELS, now, take) }</div> }
    });
    html! {
        <div class="says toolbar">
            <h2>{ props.view.row().title.text() }</h2>
            { chooser(props.view, &props.board.choices, props.board.focus.as_deref(), &bus) }
            <p>
                if props.hide_diagnosis {
                    <span class="quiet">{ t!("web-lesson-diagnosis-hidden") }</span>
                } else if !answer.text.is_empty() {
                    <Symbol mark={answer.mark} /><span title={answer.text.clone()}>{ &answer.text }</span>
                }
            </p>
            if props.view == View::AllNodes {
                { grid_options(props.grid_options, &bus) }
            }
            { level.unwrap_or_default() }
            { props.zoom.buttons(props.fit.clone()) }
        </div>
    }
}

/// Renders the grid view's grouping and coloring options.
fn grid_options(grid_options: GridOptions, bus: &Bus) -> Html {
    html! {
        <>
            { one_of(t!("web-canvas-group"), &GROUPS, grid_options.group, bus.act.reform(move |group| Action::Stage(StageAction::GridOptions(GridOptions { group, ..grid_options })))) }
            { one_of(t!("web-canvas-color"), &COLORS, grid_options.colour, bus.act.reform(move |colour| Action::Stage(StageAction::GridOptions(GridOptions { colour, ..grid_options })))) }
        </>
    }
}

fn one_of<T: Copy + PartialEq>(
    label: &'static str,
    all: &'static [(T, Message)],
    now: T,
    take: Callback<T>,
) -> Html {
    let options: Vec<(AttrValue, AttrValue)> = all
        .iter()
        .enumerate()
        .map(|(index, (_, label))| (index.to_string().into(), label.text().into()))
        .collect();
    let value = all.iter().position(|(option, _)| *option == now).unwrap_or_default().to_string();
    let onchoose = Callback::from(move |index: String| {
        if let Some((option, _)) = index.parse().ok().and_then(|index: usize| all.get(index)) {
            take.emit(*option);
        }
    });
    html! { <label class="sight">{ label }<Select {label} {options} {value} {onchoose} /></label> }
}

/// Renders the list that chooses which object the diagram focuses on.
pub fn chooser(view: View, choices: &[Choice], focus: Option<&str>, bus: &Bus) -> Html {
    if choices.iter().all(|choice| choice.key == focus.unwrap_or_default()) {
        return Html::default();
    }

    let onchoose = bus.act.reform(move |key: String| Action::Stage(StageAction::Focus(view, key)));
    let options: Vec<(AttrValue, AttrValue)> = choices
        .iter()
        .map(|choice| (choice.key.clone().into(), choice.label.clone().into()))
        .collect();
    html! {
        <Select class="pick" label={t!("web-canvas-choose", title = view.row().title.text())}
            {options} value={focus.unwrap_or_default().to_owned()} {onchoose} />
    }
}
