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

/// One line of the live region.
#[derive(Clone)]
struct Announcement {
    /// The number of events up to it, which serves as its key.
    id: u32,
    text: String,
}

/// Past announcements and the events waiting to be announced.
#[derive(Default)]
struct Announcements {
    lines: Vec<Announcement>,
    /// The number of events announced so far.
    announced_count: u32,
    /// When the last announcement was rendered.
    rendered_at_ms: f64,
    newest: Option<AnnounceProps>,
    /// Set only while an announcement is pending.
    timer: Option<Timeout>,
}

impl Announcements {
    /// Returns how long the next announcement has to wait.
    fn pause_ms(&self) -> f64 {
        if self.rendered_at_ms == 0.0 {
            return 0.0;
        }
        (self.rendered_at_ms + PAUSE_MS - now_ms()).max(0.0)
    }

    /// Combines all new events into one announcement. Returns the live region's new content, or
    /// `None` if nothing is new.
    fn next(&mut self) -> Option<Vec<Announcement>> {
        self.timer = None;
        let newest = self.newest.take()?;

        // A new worker restarts the count at zero.
        let new_count = newest.logged.checked_sub(self.announced_count).unwrap_or(newest.logged);
        self.announced_count = newest.logged;
        let text = message(&newest.log, new_count)?;

        self.lines.push(Announcement { id: newest.logged, text });
        if self.lines.len() > LINES_MAX {
            self.lines.remove(0);
        }

        // A provisional time, updated once the announcement is rendered.
        self.rendered_at_ms = now_ms();
        Some(self.lines.clone())
    }
}

/// Renders the live region.
#[component]
pub fn Announce(props: &AnnounceProps) -> Html {
    let spoken_lines = use_state(Vec::<Announcement>::new);
    use_language();
    let announcements = use_mut_ref(Announcements::default);

    {
        // Measure the interval from the render, which can be much later on a busy page.
        let announcements = announcements.clone();
        let newest = spoken_lines.last().map(|line| line.id);
        use_effect_with(newest, move |newest| {
            if newest.is_some() {
                announcements.borrow_mut().rendered_at_ms = now_ms();
            }
        });
    }

    {
        let spoken_lines = spoken_lines.setter();
        use_effect_with(props.clone(), move |props| {
            let mut state = announcements.borrow_mut();
            state.newest = Some(props.clone());
            if state.timer.is_some() || props.logged == state.announced_count {
                return;
            }

            let pause = state.pause_ms();
            let announcements = announcements.clone();
            state.timer = Some(Timeout::new(pause as u32, move || {
                let next = announcements.borrow_mut().next();
                if let Some(lines) = next {
                    spoken_lines.set(lines);
                }
            }));
        });
    }

    html! {
        <div class="unseen" role="log" aria-live="polite" aria-label={t!("web-announce-label")}>
            { for spoken_lines.iter().map(|line| html! { <p key={line.id}>{ &line.text }</p> }) }
        </div>
    }
}

/// Summarizes the last `new_count` events: the latest warning or else the latest event, plus a count of
/// the rest.
fn message(log: &VecDeque<LogLine>, new_count: u32) -> Option<String> {
    if new_count == 0 {
        return None;
    }
    let new_lines = || log.iter().rev().take(new_count as usize);
    let line = new_lines().find(|line| line.warning).or_else(|| new_lines().next())?;
    if new_count == 1 {
        return Some(line.text.clone());
    }

    // An Event's message may have no period, and a screen reader would run on into the count.
    let period = if line.text.ends_with(['.', '!', '?']) { "" } else { "." };
    Some(t!("web-announce-more", text = format!("{}{period}", line.text), count = new_count - 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(lines: &[&str], new_count: u32, want: Option<&str>) {
        let log = lines.iter().map(|text| LogLine {
            at: 0,
            text: text.trim_start_matches('!').into(),
            about: None,
            warning: text.starts_with('!'),
        });
        assert_eq!(message(&log.collect(), new_count).as_deref(), want);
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
