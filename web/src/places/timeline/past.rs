//! What the timeline says while the page shows the past or another branch.

use i18n::t;
use protocol::{Command, Look, Micros, TimeCommand};
use yew::prelude::*;

use crate::kit::display::{SECOND, span};
use crate::page::{Bus, Track};
use crate::platform::focus::focus_now;

/// Renders where the displayed time `at` is, and the button that returns to the present.
pub fn past(look: &Look, at: Micros, track: &Track, bus: &Bus) -> Html {
    let other_branch = track.branch(look.branch).filter(|branch| branch.id != track.running_branch);
    let place = match (other_branch, look.now.saturating_sub(at)) {
        (Some(branch), _) => branch.name.clone(),
        (None, ..SECOND) => t!("web-time-moment-ago").into(),
        (None, ago) => span(ago),
    };
    let onclick = bus.send.reform(|_: MouseEvent| {
        // The button disappears with the past.
        focus_now(".timeline [role=slider]");
        Command::Time(TimeCommand::Now)
    });

    html! {
        <div class="bygone" role="group" aria-label={t!("web-history-label")} title={t!("web-history-read-only")}>
            if let Some(progress) = look.progress {
                <p>
                    <progress aria-label={t!("web-history-progress")} value={format!("{progress:.2}")}></progress>
                    { for look.seconds_left.map(|seconds| t!("web-history-time-left", seconds)) }
                </p>
            } else {
                <p>{ place }</p>
            }
            <button type="button" class="button" {onclick}>{ t!("web-history-now") }</button>
        </div>
    }
}
