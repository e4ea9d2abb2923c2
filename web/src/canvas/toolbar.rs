//! The toolbar above the diagram: the tabs, the object chooser, the summary and the grid's options.

use std::rc::Rc;

use diagram::Board;
use i18n::{Message, msg, t};
use protocol::{Choice, ColorBy, GridOptions, Grouping, StatusIcon, View};
use yew::prelude::*;

use super::focus;
use crate::icon::{self, icon};
use crate::page::{Action, Bus, SideAction, StageAction};
use crate::panel::sidebar::{Navigation, ViewTabs};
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

/// Properties of [`Toolbar`].
#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    /// The current diagram.
    pub view: View,
    /// The diagram's items.
    pub board: Rc<Board>,
    /// The grouping and coloring of the grid view.
    pub grid_options: GridOptions,
    /// The state of the tabs, where there are any.
    pub navigation: Option<Navigation>,
    /// Whether to offer the list of objects, because the diagram has no name that opens Find.
    pub has_chooser: bool,
    /// Whether to hide the summary, because it would give away the answer to a lesson step.
    pub hide_diagnosis: bool,
    /// The number of problems in the whole cluster.
    pub problems: u32,
    /// The diagram's options.
    pub children: Html,
}

/// Renders the toolbar.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let answer = &props.board.answer;
    let show_problems = bus.act.reform(|_: MouseEvent| {
        focus("#inspector");
        Action::Side(SideAction::Problems)
    });

    // The button beside the summary does the same, for keyboards.
    let names_problem =
        props.problems > 0 && !matches!(answer.mark, StatusIcon::Plain | StatusIcon::Ready);
    let on_summary = names_problem.then(|| show_problems.clone());

    html! {
        <div class="says toolbar">
            <h2 class="unseen">{ props.view.row().title.text() }</h2>
            if let Some(navigation) = props.navigation.clone() {
                <ViewTabs ..navigation />
            }
            if props.has_chooser {
                { chooser(props.view, &props.board.choices, props.board.focus.as_deref(), &bus) }
            }
            <p onclick={on_summary}>
                if props.hide_diagnosis {
                    <span class="quiet">{ t!("web-lesson-diagnosis-hidden") }</span>
                } else if !answer.text.is_empty() {
                    if !matches!(answer.mark, StatusIcon::Plain | StatusIcon::Ready) {
                        <Symbol mark={answer.mark} />
                    }
                    <span title={answer.text.clone()}>{ &answer.text }</span>
                }
            </p>
            if props.view == View::AllNodes {
                { grid_options(props.grid_options, &bus) }
            }
            if props.problems > 0 {
                <button type="button" class="to-problems" onclick={show_problems}>{ t!("web-problems-count", total = props.problems) }</button>
            } else if props.view == View::Cluster {
                <span class="knob-hint">{ icon(icon::MAXIMIZE) }{ t!("web-canvas-open-hint") }</span>
            } else if !props.view.is_inside() {
                <span class="knob-hint">{ icon(icon::PLUS) }{ t!("web-canvas-knob-hint") }</span>
            }
            { props.children.clone() }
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

/// Renders a labeled list of options.
pub fn one_of<T: Copy + PartialEq>(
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
    let focus = focus.unwrap_or_default();
    if choices.iter().all(|choice| choice.key == focus) {
        return Html::default();
    }

    let onchoose = bus.act.reform(move |key: String| Action::Stage(StageAction::Focus(view, key)));
    html! {
        <Select class="pick" label={t!("web-canvas-choose", title = view.row().title.text())}
            options={chooser_options(choices, focus)} value={focus.to_owned()} {onchoose} />
    }
}

/// Returns the key and label of each choice. A focus that isn't among them, such as a deleted object,
/// comes first, because the list would otherwise be blank.
fn chooser_options(choices: &[Choice], focus: &str) -> Vec<(AttrValue, AttrValue)> {
    let mut options: Vec<(AttrValue, AttrValue)> = choices
        .iter()
        .map(|choice| (choice.key.clone().into(), choice.label.clone().into()))
        .collect();

    if choices.iter().all(|choice| choice.key != focus) {
        let label = focus.split_once('/').map_or("<none>", |(_kind, object)| object);
        options.insert(0, (focus.to_owned().into(), label.to_owned().into()));
    }
    options
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(focus: &str, labels: &[&str]) {
        let choices = [Choice { key: "deployment/shop/api".into(), label: "shop/api".into() }];
        let options = chooser_options(&choices, focus);
        assert_eq!(Vec::from_iter(options.iter().map(|(_, label)| label.as_str())), labels);
        assert_eq!(options[0].0.as_str(), focus);
    }

    #[test]
    fn the_chooser_always_has_an_option_for_the_focus() {
        check("deployment/shop/api", &["shop/api"]);
        check("deployment/shop/web", &["shop/web", "shop/api"]);
        check("", &["<none>", "shop/api"]);
    }
}
