//! Crash recovery. The simulator rewinds to just before a crash automatically, and asks the user if
//! the same crash repeats.

mod outdated;

use std::rc::Rc;

use i18n::t;
use protocol::Export;
use yew::prelude::*;

use crate::gate::{self, use_gate};
use crate::page::{Bus, CrashLog, Phase, REPORTS_MAX, use_language, use_saving_state};
use crate::platform::deferred;
use crate::platform::window_events::use_window_event;
use crate::widgets::buttons::CopyButton;
use crate::worker::handle::WorkerHandle;

/// Properties of [`Crash`].
#[derive(Clone, PartialEq, Properties)]
pub struct CrashProps {
    /// The state of the worker.
    pub phase: Phase,
    /// Reports of earlier crashes.
    pub reports: Vec<Rc<CrashLog>>,
}

/// Restarts a crashed simulator, or replaces the page with an error if it can't recover.
#[component]
pub fn Crash(props: &CrashProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let restart_with = |report: Option<String>| {
        let restart = bus.restart.clone();
        Callback::from(move |_: MouseEvent| restart.emit(report.clone()))
    };

    let is_new = |report: &CrashLog| {
        props.reports.len() < REPORTS_MAX
            && props.reports.iter().all(|old| old.message != report.message)
    };
    let automatic_replay = match &props.phase {
        Phase::Crashed(report) if is_new(report) => Some(report.log.clone()),
        _ => None,
    };
    let restart = bus.restart.clone();
    use_effect_with(automatic_replay.clone(), move |log| {
        if log.is_some() {
            restart.emit(log.clone());
        }
    });

    let is_outdated = use_state_eq(|| false);
    let set_outdated = is_outdated.setter();
    use_window_event("orrery-outdated", move |_| set_outdated.set(true));

    // These windows hide the page with its toasts, and no worker is there to make a file.
    let saving = use_saving_state();
    let warning = saving.warning().map(|(text, _)| html! { <p class="problem">{ text }</p> });

    match &props.phase {
        Phase::Starting | Phase::Running if *is_outdated => {
            outdated::notice(&saving, Callback::from(move |_| is_outdated.set(false)))
        }
        Phase::Starting | Phase::Running => Html::default(),
        Phase::Lost(_) if *is_outdated => outdated::window(&saving),
        Phase::Lost(why) => html! {
            <main><section class="window crash" role="alertdialog" aria-labelledby="crash-title">
                <h1 id="crash-title">{ t!("web-crash-unavailable") }</h1>
                <p>{ why }</p>
                { for warning }
                <p><button type="button" class="button primary" onclick={restart_with(None)}>{ t!("web-crash-retry") }</button></p>
            </section></main>
        },
        Phase::Crashed(_) if automatic_replay.is_some() => Html::default(),
        Phase::Crashed(report) => html! {
            <main><section class="window crash" role="alertdialog" aria-labelledby="crash-title">
                <h1 id="crash-title">{ t!("web-crash-again") }</h1>
                { for warning }
                { deferred::panel(|| html! { <CrashReport report={report.clone()} /> }) }
                <p class="end">
                    <button type="button" class="button" onclick={restart_with(None)}>{ t!("web-crash-restart") }</button>
                    <button type="button" class="button primary" onclick={restart_with(Some(report.log.clone()))}>
                        { t!("web-crash-rewind") }
                    </button>
                </p>
            </section></main>
        },
    }
}

/// Properties of [`CrashReport`].
#[derive(Clone, PartialEq, Properties)]
pub struct CrashReportProps {
    /// The crash.
    pub report: Rc<CrashLog>,
}

/// Renders the panic message and the copyable report.
#[component]
pub fn CrashReport(props: &CrashReportProps) -> Html {
    use_language();
    let CrashLog { message, seed, log } = &*props.report;

    // The page's own worker may be the one that crashed.
    let worker = use_memo((), |()| WorkerHandle::start(Callback::noop(), Callback::noop(), true));
    let send = Callback::from(move |command| match &*worker {
        Ok(worker) => worker.send(command),
        Err(_) => gate::fail_all(),
    });
    let gate = use_gate(&send, Some(Export::RunFile(log.clone())));

    html! {
        <>
            <p>{ t!("web-crash-explanation") }</p>
            <pre class="said">{ message }</pre>
            <p>{ t!("web-crash-seed") }{ " " }<code>{ seed }</code>{ ". " }
                { t!("web-crash-replay") }{ " " }<code>{ "orrery run --replay FILE" }</code></p>
            { gate.view }
            if let Some(log) = gate.cleared {
                <label class="crashlog">{ t!("web-crash-report") }
                    <textarea readonly=true rows="10" wrap="off" value={log.value()} />
                </label>
                <p><CopyButton text={log} label={t!("web-crash-copy")} /></p>
            }
        </>
    }
}
