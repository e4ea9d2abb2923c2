//! Announces cluster events to screen readers in a polite live region, at most once every 1.5
//! seconds.

use std::collections::VecDeque;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use i18n::t;
use protocol::LogLine;
use yew::prelude::*;

use crate::page::use_language;
use crate::platform::dom::now_ms;

/// The minimum interval between announcements.
const PAUSE_MS: f64 = 1_550.0;
const LINES_MAX: usize = 20;

/// Properties of [`Announce`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnnounceProps {
    /// Recent events, oldest first.
    pub log: Rc<VecDeque<LogLine>>,
    /// The total number of events received.
    pub logged: u32,
}

/// Past announcements and the events waiting to be announced.
#[derive(Default)]
struct Announcements {
    lines: Vec<(u32, String)>,
    /// The number of events announced so far.
    upto: u32,
    /// When the last announcement was rendered, in page milliseconds.
    at: f64,
    newest: Option<AnnounceProps>,
    /// Set only while an announcement is pending.
    timer: Option<Timeout>,
}

impl Announcements {
    /// Combines all new events into one announcement. Returns the live region's new content, or
    /// `None` if nothing is new.
    fn next(&mut self) -> Option<Vec<(u32, String)>> {
        self.timer = None;
        let newest = self.newest.take()?;
        // A new worker restarts the count at zero.
        let new = newest.logged.checked_sub(self.upto).unwrap_or(newest.logged);
        self.upto = newest.logged;
        let text = message(&newest.log, new)?;
        self.lines.push((newest.logged, text));
        if self.lines.len() > LINES_MAX {
            self.lines.remove(0);
        }
        // A provisional time, updated once the announcement is rendered.
        self.at = now_ms();
        Some(self.lines.clone())
    }
}

/// Renders the live region.
#[component]
pub fn Announce(props: &AnnounceProps) -> Html {
    let spoken_lines = use_state(Vec::<(u32, String)>::new);
    use_language();
    let announcements = use_mut_ref(Announcements::default);
    {
        // Measure the interval from the render, which can be much later on a busy page.
        let announcements = announcements.clone();
        let newest = spoken_lines.last().map(|(id, _)| *id);
        use_effect_with(newest, move |newest| {
            if newest.is_some() {
                announcements.borrow_mut().at = now_ms();
            }
        });
    }
    {
        let spoken_lines = spoken_lines.setter();
        use_effect_with(props.clone(), move |props| {
            let mut now = announcements.borrow_mut();
            now.newest = Some(props.clone());
            if now.timer.is_some() || props.logged == now.upto {
                return;
            }
            let pause = if now.at == 0.0 { 0.0 } else { (now.at + PAUSE_MS - now_ms()).max(0.0) };
            let announcements = announcements.clone();
            now.timer = Some(Timeout::new(pause as u32, move || {
                let next = announcements.borrow_mut().next();
                if let Some(lines) = next {
                    spoken_lines.set(lines);
                }
            }));
        });
    }
    html! {
        <div class="unseen" role="log" aria-live="polite" aria-label={t!("web-announce-label")}>
            { for spoken_lines.iter().map(|(id, text)| html! { <p key={*id}>{ text }</p> }) }
        </div>
    }
}

/// Summarizes the last `new` events: the latest warning or else the latest event, plus a count of
/// the rest.
fn message(log: &VecDeque<LogLine>, new: u32) -> Option<String> {
    if new == 0 {
        return None;
    }
    let fresh = || log.iter().rev().take(new as usize);
    let line = fresh().find(|line| line.warning).or_else(|| fresh().next())?;
    if new == 1 {
        return Some(line.text.clone());
    }

    // An Event's message may have no period, and a screen reader would run on into the count.
    let period = if line.text.ends_with(['.', '!', '?']) { "" } else { "." };
    Some(t!("web-announce-more", text = format!("{}{period}", line.text), count = new - 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(lines: &[&str], new: u32, want: Option<&str>) {
        let log = lines.iter().map(|text| LogLine {
            at: 0,
            text: text.trim_start_matches('!').into(),
            about: None,
            warning: text.starts_with('!'),
        });
        assert_eq!(message(&log.collect(), new).as_deref(), want);
    }

    #[test]
    fn announces_nothing_without_new_events() {
        check(&["a"], 0, None);
    }
    #[test]
    fn many_lines_become_one_message() {
        check(&["a", "b", "c"], 2, Some("c. One more change."));
        check(&["a", "b", "c."], 2, Some("c. One more change."));
    }
    #[test]
    fn a_warning_goes_first() {
        check(&["a", "!b", "c"], 3, Some("b. 2 more changes."));
    }
}
