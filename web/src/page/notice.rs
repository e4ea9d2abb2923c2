//! Notices, and how long they are shown.

use i18n::t;
use protocol::{Download, UserAction};

use super::notice_action::NoticeAction;

const LIFETIME_MS: u32 = 6_000;
/// An error gives a problem, its cause and a fix, which take longer to read.
const ERROR_LIFETIME_MS: u32 = 20_000;
/// A longer text is a report, such as a list of commands, which stays for as long as it takes to read.
const SHORT_LENGTH_MAX: usize = 200;
const READING_MS_PER_BYTE: u32 = 100;

/// The toasts on screen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ToastState {
    /// The current toast, such as the reason why a link was rejected.
    pub notice: Option<Notice>,
    /// The warnings about a run's limits. Each stays until the user closes it or it no longer applies.
    /// The one about failed saves is [derived](crate::page::Page::saving_warning) instead.
    pub warnings: Vec<Notice>,
}

/// An action that shows or dismisses a toast.
#[derive(Clone, Debug)]
pub enum ToastAction {
    /// Shows a notice.
    Show(Notice),
    /// Dismisses the notice.
    Dismiss,
    /// Dismisses a warning.
    DismissWarning(Notice),
}

impl ToastState {
    pub(super) fn apply(&mut self, action: ToastAction) {
        match action {
            ToastAction::Show(notice) => self.show(notice),
            ToastAction::Dismiss => self.notice = None,
            ToastAction::DismissWarning(warning) => self.warnings.retain(|shown| *shown != warning),
        }
    }

    /// Replaces the current notice. A warning about unsaved work gets its own place.
    pub(super) fn show(&mut self, notice: Notice) {
        if notice.topic == NoticeTopic::UnsavedWork {
            self.notice = None;
            self.warn(notice);
        } else {
            self.notice = Some(notice);
        }
    }

    /// Adds a warning, unless it's shown already.
    pub(super) fn warn(&mut self, warning: Notice) {
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    /// Shows a notice with the current one's navigation button, unless it has its own.
    pub(super) fn show_with_navigation(&mut self, notice: Notice) {
        let inherited = self.notice.take().and_then(|current| current.button);
        let button = notice.button.clone().or(inherited.filter(NoticeAction::is_navigation));
        self.show(Notice { button, ..notice });
    }

    /// Makes the Try again button open `run`, even after the page has left its address.
    pub(super) fn retry_at(&mut self, run: &str) {
        if let Some(Notice { button: Some(NoticeAction::Retry(target)), .. }) = &mut self.notice {
            target.get_or_insert_with(|| run.to_owned());
        }
    }

    pub(super) fn dismiss_undo(&mut self) {
        self.notice.take_if(|notice| notice.undo.is_some());
    }

    /// Keeps an unanswered offer of old output when its run is replaced, because it has the only copy.
    pub(super) fn keep_output_offer(&mut self) {
        for warning in &mut self.warnings {
            if let Some(NoticeAction::SaveOutput(text)) = &warning.button {
                let download = NoticeAction::SaveEarlierOutput(text.clone());
                *warning = Notice::of(t!("web-notice-output-earlier")).with(download);
            }
        }
    }

    /// Dismisses the toasts of a run that is being replaced.
    pub(super) fn leave_run(&mut self) {
        self.warnings
            .retain(|warning| matches!(warning.button, Some(NoticeAction::SaveEarlierOutput(_))));
        // Keep a notice that leads to a saved run when two clusters open in quick succession.
        self.notice.take_if(|notice| {
            !matches!(notice.button, Some(NoticeAction::Return(_) | NoticeAction::Unclaimed(_)))
        });
    }
}

/// A toast message.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Whether it reports an error.
    pub is_error: bool,
    /// What it's about, if the page treats that specially.
    pub topic: NoticeTopic,
    /// The message text.
    pub text: String,
    /// The action behind the Undo button, if there is one.
    pub undo: Option<UserAction>,
    /// The button shown when there is no Undo button.
    pub button: Option<NoticeAction>,
}

/// The topics of notices that the page places, updates or replaces specially.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeTopic {
    /// Work isn't saved.
    UnsavedWork,
    /// How far the run that the user has left is saved, and nothing else.
    LeftRun,
    /// The saved run is back, and nothing else.
    Resumed,
    /// Anything else.
    Other,
}

impl Notice {
    /// Creates an error notice.
    pub fn bad(text: impl Into<String>) -> Notice {
        Notice { is_error: true, ..Notice::of(text) }
    }

    /// Creates an informational notice.
    pub fn of(text: impl Into<String>) -> Notice {
        Notice {
            is_error: false,
            topic: NoticeTopic::Other,
            text: text.into(),
            undo: None,
            button: None,
        }
    }

    /// Creates the notice about a download of the simulator's later modules.
    pub(super) fn of_download(state: Download) -> Notice {
        match state {
            Download::Failed => {
                Notice::bad(t!("web-notice-download-failed")).with(NoticeAction::Retry(None))
            }
            Download::Retrying => Notice::bad(t!("web-notice-download-retrying")),
            Download::Done => Notice::of(t!("web-notice-download-done")),
        }
    }

    /// Adds a button.
    pub fn with(self, action: NoticeAction) -> Notice {
        Notice { button: Some(action), ..self }
    }

    /// Creates a warning that work isn't saved. It stays until it's closed.
    pub fn unsaved(text: impl Into<String>) -> Notice {
        Notice { topic: NoticeTopic::UnsavedWork, ..Notice::bad(text) }
    }

    /// Returns how long the notice is shown. It stays if its button is the only way to go on.
    pub fn lifetime_ms(&self) -> Option<u32> {
        if matches!(self.button, Some(NoticeAction::Retry(_) | NoticeAction::Unclaimed(_))) {
            return None;
        }
        if self.text.len() > SHORT_LENGTH_MAX {
            return Some((self.text.len() as u32).saturating_mul(READING_MS_PER_BYTE));
        }

        // This notice appears while the page is still loading.
        let is_early = matches!(self.button, Some(NoticeAction::Latest(_)));
        Some(if self.is_error || is_early { ERROR_LIFETIME_MS } else { LIFETIME_MS })
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use yew::Reducible;

    use super::*;
    use crate::page::{Action, Page, PresentAction};

    #[test]
    fn a_long_notice_expires_once_it_can_have_been_read() {
        assert_eq!(Notice::of("x".repeat(300)).lifetime_ms(), Some(30_000));
    }

    #[test]
    fn a_warning_about_unsaved_work_outlasts_other_notices() {
        let warning = Notice::unsaved("Too long for a link.");
        let actions = [
            Action::toast(warning.clone()),
            Action::toast(Notice::bad("No such lesson.")),
            Action::Present(PresentAction::Moved),
            Action::Toast(ToastAction::Dismiss),
        ];
        let page = actions.into_iter().fold(Rc::new(Page::default()), Page::reduce);

        let dismiss = Action::Toast(ToastAction::DismissWarning(warning.clone()));
        assert_eq!(page.toasts, ToastState { notice: None, warnings: vec![warning] });
        assert_eq!(page.reduce(dismiss).toasts.warnings, []);
    }
}
