//! What the page says about saving. All of it follows from the [`SavingState`].

use std::rc::Rc;

use i18n::t;
use yew::prelude::*;

use super::notice::NoticeTopic;
use super::notice_action::NoticeAction;
use super::{Notice, Page, Phase};
use crate::runs::saving_state::{SavingState, WriteStatus};

/// Returns the notice about a run that the user has just left.
pub(super) fn notice_of_left_run(saving: &SavingState, id: String) -> Notice {
    let text = match saving.status_of(&id) {
        None => t!("web-notice-previous-saved"),
        Some(WriteStatus::Pending) => t!("web-notice-previous-saving"),
        Some(WriteStatus::Stalled | WriteStatus::Failed) => t!("web-notice-previous-unsaved"),
    };
    Notice { topic: NoticeTopic::LeftRun, ..Notice::of(text).with(NoticeAction::Return(id)) }
}

impl Page {
    /// Returns the warning that stays until each run is stored or downloaded.
    pub fn saving_warning(&self) -> Option<Notice> {
        let (text, run) = self.saving.warning()?;
        let is_in_worker = run.is_open
            && self.allowed().saving
            && self.simulator.phase == Phase::Running
            && !self.navigation.is_opening();
        Some(Notice::bad(text).with(NoticeAction::SaveFile { id: run.id.clone(), is_in_worker }))
    }

    pub(super) fn set_saving(&mut self, saving: SavingState) {
        self.saving = Rc::new(saving);

        if let Some(notice) = &mut self.toasts.notice
            && notice.topic == NoticeTopic::LeftRun
            && let Some(NoticeAction::Return(id)) = notice.button.clone()
        {
            *notice = notice_of_left_run(&self.saving, id);
        }
    }
}

/// Returns which runs have unsaved changes. A figure has none, because it saves nothing.
#[hook]
pub fn use_saving_state() -> Rc<SavingState> {
    use_context().unwrap_or_default()
}
