//! Starts the next scene's cluster in the background, so that it opens at once.

use protocol::{FIRST_OWN_SCENE, LECTURES, SceneAddress};

use super::{Lecture, SceneRun};
use crate::outbox::Outbox;

impl Lecture {
    /// Takes the run of a stage, if it has been started.
    pub(super) fn take_preloaded(&mut self, address: SceneAddress) -> Option<SceneRun> {
        self.preloaded.take_if(|next| next.player.address == address)
    }

    /// Works on the scene that follows `open`, for one time slice. Returns whether work remains.
    pub(crate) fn preload_after(
        &mut self,
        open: SceneAddress,
        clock: &dyn Fn() -> f64,
        out: &mut Outbox,
    ) -> bool {
        let next = SceneAddress::start_of(open.scene + 1);
        if open.scene >= FIRST_OWN_SCENE || LECTURES.iter().any(|lecture| lecture.end == next.scene)
        {
            return false;
        }

        // A student or a figure opens one scene, and shouldn't download another.
        if !self.is_preload_wanted && self.library.downloaded_count() < 2 {
            return false;
        }

        let Some(SceneRun { run, .. }) =
            self.preloaded.as_mut().filter(|it| it.player.address == next)
        else {
            // A download that has failed would block every time slice.
            if self.last_preloaded.replace(next.scene) == Some(next.scene) {
                return false;
            }
            self.preloaded = self.run_at(next).ok();
            return self.preloaded.is_some();
        };
        if run.now() >= run.preload_end() {
            // Otherwise, the page would have to read the text of all scenes before it draws the next.
            if !self.library.is_outline_sent {
                self.send_outline(out);
            }
            return false;
        }

        if !run.preload(clock) {
            let end = run.preload_end();
            run.cluster_mut().run_until(end);
        }
        run.drain();
        run.skip_frame();
        run.take_checkpoint();
        true
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Command, Message, SceneCommand, SceneMessage, Start, Subscription, View};

    use super::*;
    use crate::{Host, Next};

    /// Handles a command and all the work that follows. Returns how many outlines that has sent.
    fn send(host: &mut Host, command: Command) -> usize {
        host.handle(command, &|| 0.0, &|| 0.0);
        while host.slice(&|| 0.0) == Next::Now {}

        let is_outline = |it: &Message| matches!(it, Message::Scene(SceneMessage::Outline(_)));
        host.take().into_iter().filter(is_outline).count()
    }

    #[test]
    fn a_lecturer_has_the_second_scene_and_its_text_before_asking_for_it() {
        let mut host = Host::default();
        send(&mut host, Command::Boot { start: Start::Share("#scene/1".into()) });
        assert!(host.lecture.preloaded.is_none());

        assert_eq!(send(&mut host, Command::Scene(SceneCommand::Preload)), 1);
        let run = &host.lecture.preloaded.as_ref().unwrap().run;
        assert_eq!(run.now(), run.preload_end());

        let next = SceneCommand::Play(SceneAddress::start_of(1));
        host.handle(Command::Scene(next), &|| 0.0, &|| 0.0);
        assert!(host.lecture.preloaded.is_none());
        assert!(matches!(host.take()[0], Message::Ready { .. }));
    }

    /// Opens the first scene for a lecturer, and returns once its first frame has been sent.
    fn host_with_first_frame() -> Host {
        let mut host = Host::default();
        for command in [
            Command::Boot { start: Start::Share("#scene/1".into()) },
            Command::Subscribe(vec![Subscription::new(View::Cluster, None)]),
            Command::Scene(SceneCommand::Preload),
        ] {
            host.handle(command, &|| 0.0, &|| 0.0);
        }
        while host.slice(&|| 0.0) == Next::Now {}

        assert!(host.take().iter().any(|message| matches!(message, Message::Frame(_))));
        host
    }

    #[test]
    fn a_scenes_first_frame_doesnt_wait_for_the_next_scene() {
        let mut host = host_with_first_frame();
        assert_eq!(host.lecture.library.downloaded_count(), 1);
        assert_ne!(host.slice(&|| 0.0), Next::Never);
    }

    #[test]
    fn a_page_that_acknowledges_no_frame_still_gets_the_next_scene() {
        let mut host = host_with_first_frame();
        host.slice(&|| 1_000.0);
        assert!(host.lecture.preloaded.is_some());
    }
}
