//! The welcome panel, shown in the inspector while nothing is selected.

use i18n::t;
use protocol::{Kind, StatusIcon};
use yew::prelude::*;

use super::why::Run;
use crate::autosave;
use crate::board::Board;
use crate::canvas::focus;
use crate::page::{Action, BottomTab, Bus, Screen};

/// The incident that the welcome panel suggests.
const FIRST_INCIDENT: &str = "does-not-start";

/// Properties of [`Welcome`].
#[derive(Clone, PartialEq, Properties)]
pub struct WelcomeProps {
    /// The Pod to suggest deleting.
    pub suggested_pod: Option<AttrValue>,
}

/// Renders the introduction and the suggested first steps.
#[component]
pub fn Welcome(props: &WelcomeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let to = |label: &'static str, act: Action, then: Option<&'static str>| {
        let bus = bus.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            bus.act.emit(act.clone());
            then.into_iter().for_each(focus);
        });
        html! { <li><button type="button" class="button" {onclick}>{ label }</button></li> }
    };
    let broken = Callback::from(|_: MouseEvent| {
        autosave::go(&format!("{}{FIRST_INCIDENT}", autosave::LESSON))
    });
    html! {
        <div class="body hello">
            <h2>{ t!("web-welcome-title") }</h2>
            if let Some(pod) = &props.suggested_pod {
                <p class="lead">{ t!("web-welcome-delete") }</p>
                <Run line={format!("kubectl delete pod {pod} --wait=false")} run={bus.run.clone()} />
            }
            <dl class="key">
                <dt><i class="yours"></i></dt>
                <dd><b>{ t!("web-welcome-pods") }</b>{ " " }{ t!("web-welcome-pods-note") }</dd>
                <dt><i class="steel"></i></dt>
                <dd><b>{ t!("web-welcome-components") }</b>{ " " }{ t!("web-welcome-components-note") }</dd>
                <dt><i class="tray"></i></dt>
                <dd><b>{ t!("web-welcome-nodes") }</b>{ " " }{ t!("web-welcome-nodes-note") }</dd>
            </dl>
            <section class="try">
                <h3>{ t!("web-welcome-start") }</h3>
                <ul class="links">
                    { to(t!("web-welcome-lesson"), Action::Screen(Screen::Learn), None) }
                    <li><button type="button" class="button" onclick={broken}>{ t!("web-welcome-broken") }</button></li>
                    { to(t!("web-welcome-yaml"), Action::BottomTab(BottomTab::Editor), Some("#dock-editor textarea, #dock-editor [contenteditable]")) }
                </ul>
            </section>
        </div>
    }
}

/// Returns the name of a ready Pod in the default namespace that a controller would replace.
pub fn deletable(board: &Board) -> Option<AttrValue> {
    let pods = board
        .children(None, Kind::Node)
        .flat_map(|node| board.children(Some(&node.item.key), Kind::Pod));
    let good = |item: &protocol::Item| {
        item.namespace == "default"
            && item.state.mark == StatusIcon::Ready
            && item.label.contains(" ·")
    };
    pods.map(|seat| &seat.item)
        .filter(|item| good(item))
        // Prefer any other Pod to one that generates traffic.
        .min_by_key(|item| item.label.starts_with("client"))
        .map(|item| item.name.clone().into())
}
