//! Which time the page shows.

use protocol::Message;

use super::Host;
use crate::follow::Following;
use crate::history_view::{HistoryView, SeekTask};

/// The displayed time. Unless it's the present, the live cluster is paused.
#[derive(Default)]
pub(crate) enum Displayed {
    #[default]
    Live,
    /// An earlier time, or another branch.
    Past(Box<HistoryView>),
    /// A hop of a change or request.
    Following(Box<Following>),
}

impl Displayed {
    pub fn past(&self) -> Option<&HistoryView> {
        if let Displayed::Past(view) = self { Some(view) } else { None }
    }

    pub fn past_mut(&mut self) -> Option<&mut HistoryView> {
        if let Displayed::Past(view) = self { Some(view) } else { None }
    }

    /// Returns the seek in progress.
    pub fn seek(&self) -> Option<&SeekTask> {
        self.past()?.task.as_ref()
    }

    pub fn following(&self) -> Option<&Following> {
        if let Displayed::Following(following) = self { Some(following) } else { None }
    }
}

impl Host {
    /// Leaves the displayed time for `next`, which starts from the live cluster.
    pub(crate) fn display(&mut self, next: Displayed, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let playback = &mut self.state.playback;

        match std::mem::take(&mut self.state.displayed) {
            Displayed::Live => {}
            Displayed::Past(view) => {
                run.back();
                playback.play(view.played || playback.playing(), wall, run.cluster.now());
                // Another branch has no present to compare with.
                if run.beside.comparison().is_some() {
                    self.close_beside();
                }
                self.send_history_view();
                self.request_refresh();
            }
            Displayed::Following(following) => {
                following.end(run);
                playback.play(playback.playing(), wall, run.cluster.now());
                self.out.push(Message::Follow(None));
                self.request_refresh();
            }
        }
        self.state.displayed = next;
    }

    /// Returns to the present, and restarts the clock if it was running.
    pub(crate) fn return_to_present(&mut self, wall: f64) {
        self.display(Displayed::Live, wall);
    }

    /// Stops following, but stays in the past.
    pub(crate) fn end_follow(&mut self, wall: f64) {
        if self.state.displayed.following().is_some() {
            self.return_to_present(wall);
        }
    }
}
