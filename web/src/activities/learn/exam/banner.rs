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
    /// Whether the page shows a copy of a task, which isn't graded.
    pub is_copy: bool,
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
    html! {
        <section class="exam-banner" aria-label={t!("web-exam-running")}>
            if props.is_copy {
                <b role="alert">{ t!("web-exam-copy") }</b>
            } else {
                <b>{ t!("web-exam-running") }</b>
            }
            <span>{ time_left(&exam) }</span>
            <a {href}>{ t!("web-exam-return") }</a>
        </section>
    }
}
