//! The reminder that an exam's timer is running, on every screen that doesn't show its tasks.

use gloo_timers::callback::Interval;
use i18n::t;
use yew::prelude::*;

use super::{TICK_MS, announce_end, time_left};
use crate::operations::saved_exam;
use crate::page::Bus;

/// Properties of [`ExamBanner`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExamBannerProps {
    /// The page's address. Starting an exam changes it, which renders the banner again.
    pub address: protocol::Address,
    /// The cluster on screen.
    pub cluster: ShownCluster,
}

/// How the cluster on screen relates to the running exam.
#[derive(Clone, Copy, PartialEq)]
pub enum ShownCluster {
    /// It belongs to a task, so a change to it affects the score.
    Graded,
    /// It's a copy of a task, which isn't graded.
    Copy,
    /// No task's cluster is on screen.
    Other,
}

/// Renders the remaining time and the way back, while an exam is running.
#[component]
pub fn ExamBanner(props: &ExamBannerProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let running = saved_exam::running();

    let render = use_force_update();
    use_effect_with(running.is_some(), move |is_running| {
        let tick = move || {
            if saved_exam::running().is_none() {
                announce_end(&bus);
            }
            render.force_update();
        };
        let ticks = is_running.then(|| Interval::new(TICK_MS, tick));
        move || drop(ticks)
    });

    let Some((exam, href)) = running else { return Html::default() };
    let heading = match props.cluster {
        ShownCluster::Graded => html! { <b>{ t!("web-exam-graded-cluster") }</b> },
        ShownCluster::Copy => html! { <b role="alert">{ t!("web-exam-copy") }</b> },
        ShownCluster::Other => html! { <b>{ t!("web-exam-running") }</b> },
    };

    html! {
        <section class="exam-banner" aria-label={t!("web-exam-running")}>
            { heading }
            <span>{ time_left(&exam) }</span>
            <a {href}>{ t!("web-exam-return") }</a>
        </section>
    }
}
