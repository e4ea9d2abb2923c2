//! The welcome panel, shown in the inspector while nothing is selected. It guides a first visit, or
//! lists the steps of a shared link.

mod guide;
mod link_steps;

use std::rc::Rc;

use i18n::t;
use protocol::{Milestone, View};
use yew::prelude::*;

use crate::canvas::focus;
use crate::navigation;
use crate::page::{Action, Bus, LayoutAction, Page, Tab};
use crate::panel::guide_links;
use crate::run_address;
pub use guide::GuideState;
use guide::{Guide, Task};
use link_steps::LinkSteps;
pub use link_steps::ReplayButton;

/// The incident that the welcome panel suggests.
const FIRST_INCIDENT: &str = "does-not-start";

/// The part of the page state that the welcome panel shows.
#[derive(Clone, Default, PartialEq)]
pub struct Intro {
    /// The guide's next task, or `None` once it has ended.
    task: Option<Task>,
    progress: GuideState,
    is_following: bool,
    link_steps: Rc<Vec<Milestone>>,
}

impl Intro {
    /// Collects the panel's state. It's empty while an object is selected.
    pub fn of(page: &Page) -> Intro {
        if page.run.side.selected.is_some() {
            return Intro::default();
        }
        Intro {
            task: guide::task(page.guide.done, &page.board(View::Cluster)),
            progress: page.guide,
            is_following: page.run.time.story().is_some(),
            link_steps: page.run.link_steps.clone(),
        }
    }

    /// Returns whether the panel should stay open, instead of giving way to the list of problems.
    pub fn is_in_progress(&self) -> bool {
        !self.link_steps.is_empty() || (self.progress.is_active && self.task.is_some())
    }
}

/// Properties of [`Welcome`].
#[derive(Clone, PartialEq, Properties)]
pub struct WelcomeProps {
    /// The panel's state.
    pub intro: Intro,
    /// The simulated time being shown, in seconds.
    pub now_s: u64,
}

/// Renders the introduction and the suggested first steps.
#[component]
pub fn Welcome(props: &WelcomeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let intro = &props.intro;
    if !intro.link_steps.is_empty() {
        return html! { <LinkSteps steps={intro.link_steps.clone()} now_s={props.now_s} /> };
    }
    let link = |label: &'static str, onclick: Callback<MouseEvent>| {
        html! { <li><button type="button" class="button" {onclick}>{ label }</button></li> }
    };
    let incident = Callback::from(|_: MouseEvent| {
        navigation::go(&format!("{}{FIRST_INCIDENT}", run_address::LESSON))
    });
    let edit = bus.act.reform(|_| {
        focus(".editor .rich");
        Action::Layout(LayoutAction::Reveal(Tab::Files))
    });
    html! {
        <div class="body hello">
            if !intro.progress.is_active {
                <h2>{ t!("web-welcome-title") }</h2>
            }
            if let Some(task) = intro.task.clone() {
                <Guide {task} progress={intro.progress} is_following={intro.is_following} />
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
                    if let Some(contents) = guide_links::contents("button") {
                        <li>{ contents }</li>
                    }
                    { link(t!("web-welcome-lesson"), first_lesson(&bus)) }
                    { link(t!("web-welcome-broken"), incident) }
                    { link(t!("web-welcome-yaml"), edit) }
                </ul>
            </section>
        </div>
    }
}

fn first_lesson(bus: &Bus) -> Callback<MouseEvent> {
    let bus = bus.clone();
    Callback::from(move |_| crate::panel::learn::open_first_lesson(&bus))
}
