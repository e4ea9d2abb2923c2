//! Compares two branches: their names and legend, and the table of differences.

mod pair;

use std::rc::Rc;

use i18n::t;
use protocol::{Command, Compared, Differs, Key, TimeCommand};
use yew::prelude::*;

use crate::kit::display::moment;
use crate::page::{Action, Bus, Page};
pub use pair::{SideContent, side_by_side};

/// Describes the branch at position `index`. The displayed one is on the left.
fn side(page: &Page, index: usize) -> SideContent {
    let is_own = index == 0;
    let controls = html! {
        if !is_own {
            <div class="diff-legend">
                <span><i class="diff-removed">{ "−" }</i>{ t!("web-compare-removed") }</span>
                <span><i class="diff-added">{ "+" }</i>{ t!("web-compare-added") }</span>
                <span><i class="diff-changed">{ "~" }</i>{ t!("web-compare-changed") }</span>
            </div>
        }
    };

    let label = if is_own { t!("web-compare-shown") } else { t!("web-compare-other") };
    SideContent {
        is_own,
        label,
        title: page.branch_names()[index].clone(),
        controls,
        ..SideContent::default()
    }
}

/// Properties of [`Differences`].
#[derive(Clone, PartialEq, Properties)]
pub struct DifferencesProps {
    /// The result of the comparison.
    pub compared: Rc<Compared>,
    /// The names of the shown branch and the compared branch.
    pub names: [AttrValue; 2],
}

/// Renders both branches' failed request counts, their first difference and all current
/// differences.
#[component]
pub fn Differences(props: &DifferencesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let Compared { parted, first, differs, count, requests, .. } = &*props.compared;

    let go = |at| bus.send.reform(move |_| Command::Time(TimeCommand::Go { branch: None, at }));
    let select = |key: &Key| {
        let key = key.clone();
        bus.act.reform(move |_| Action::Select(Some(key.clone())))
    };
    let row = |difference: &Differs| {
        html! {
            <tr>
                <th scope="row">
                    <button type="button" class="link" onclick={select(&difference.about)}>{ &difference.title }</button>{ " " }{ &difference.field }
                </th>
                { for difference.sides.iter().map(|side| html! { <td>{ side }</td> }) }
            </tr>
        }
    };

    html! {
        <div class="scroll differs" tabindex="0" role="region" aria-label={t!("web-differences")}>
            <table>
                <thead><tr>
                    <th scope="col">{ t!("web-compare-since", time = moment(*parted)) }</th>
                    { for props.names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }
                </tr></thead>
                <tbody>
                    <tr class="big">
                        <th scope="row">{ t!("web-compare-failed") }</th>
                        { for requests.iter().map(|side| html! {
                            <td><b>{ side.lost }</b><span class="quiet">{ " " }{ t!("web-compare-total", total = side.all) }</span></td>
                        }) }
                    </tr>
                    if let Some((at, about, sides)) = first {
                        <tr>
                            <th scope="row">{ t!("web-compare-first") }{ " " }
                                <button type="button" class="link when" onclick={go(*at)}>{ moment(*at) }</button></th>
                            { for sides.iter().map(|side| html! {
                                <td>
                                    if !side.is_empty() {
                                        <button type="button" class="link" onclick={select(about)}>{ side }</button>
                                    }
                                </td>
                            }) }
                        </tr>
                    }
                    { for differs.iter().map(row) }
                </tbody>
            </table>
            if *count == 0 {
                <p class="quiet">{ t!("web-compare-same") }</p>
            }
        </div>
    }
}
