//! Plays the scenes of the built-in lectures, and the user's own.
//!
//! The clock stops at the end of each stage, and the next stage continues the same run. After a jump
//! or an improvisation, a new run replays the earlier commands. So a stage starts in the same state
//! however it's reached. In a [live] scene, those commands include the improvised ones. A [story]
//! is one run, whose clock keeps going.

#[cfg(test)]
mod file_tests;
mod library;
mod link;
mod live;
mod player;
mod preload;
pub(crate) mod recording;
mod story;
mod task;
#[cfg(test)]
mod tests;

use base::{Instant, Str};
use i18n::t;
use protocol::{
    FIRST_OWN_SCENE, Message, SCENES, SceneAddress, SceneCommand, SceneMessage, Speed, Start,
};
use scenario::{Fragment, Origin, Scene};

use super::NextRun;
use crate::outbox::Outbox;
use crate::run::{Run, StartError, subscription_of};
use library::{Library, SceneFile};
pub(crate) use link::{link_or_problems, redirect};
pub(crate) use player::{Cue, ScenePlayer};

/// What the host keeps of the lecture from one step to the next.
#[derive(Default)]
pub(crate) struct Lecture {
    library: Library,
    /// Whether the page has sent [`SceneCommand::Preload`].
    is_preload_wanted: bool,
    /// The run of the next scene.
    preloaded: Option<SceneRun>,
    /// The task that the user had begun before going to a stage.
    left_task: Option<task::LeftTask>,
    /// The scene that was preloaded last, or failed to load.
    last_preloaded: Option<usize>,
}

/// A run that plays a scene.
pub(crate) struct SceneRun {
    run: Run,
    player: ScenePlayer,
}

/// How a command for the lecture goes on.
pub(crate) enum SceneChange {
    None,
    /// The current run plays another stage, at this speed. Without one, it skips to the end of its stage.
    Continued(Option<Speed>),
    /// A story has something to do, so its clock has to run.
    Resumed,
    NewRun(Box<SceneRun>),
    /// The command has to be handled again, once the live cluster has skipped to this time.
    After(Instant),
}

impl SceneRun {
    /// Creates a run that opens at the start of a stage, whose times must be known.
    fn new(scene: &Scene, address: SceneAddress) -> Result<SceneRun, StartError> {
        if scene.outline.is_story {
            return SceneRun::of_story(scene, address);
        }
        let (address, index) = scene.locate(address);

        let mut run = Run::of(&scene.scenario, Origin::File(scene.scenario_text.clone()))?;
        // The player performs the step's own commands, so that the page gets their output.
        run.open_after(scene.log_before(index - address.stage), scene.start_of(index));
        run.set_first_diagram(scene.view_of(index).map(subscription_of).transpose()?);
        run.set_plays_scene(true);
        Ok(SceneRun { run, player: ScenePlayer::new(scene, address) })
    }
}

impl From<SceneRun> for NextRun {
    fn from(SceneRun { run, player }: SceneRun) -> NextRun {
        NextRun { run, scene: Some(player), editor: None }
    }
}

/// Returns the text of the built-in scenes, or `None` if they can't be downloaded.
pub(crate) fn outlines() -> Option<Vec<protocol::SceneOutline>> {
    Some(Scene::lecture()?.into_iter().map(|scene| scene.outline).collect())
}

/// Returns the file in a link to the start of a run.
fn linked_file(fragment: &str) -> Option<Str> {
    let Ok(Fragment::Share(share)) = scenario::parse_fragment(fragment) else { return None };
    match &share.origin {
        Origin::File(text) if share.log.is_empty() && share.moment.is_none() => Some(text.clone()),
        _ => None,
    }
}

impl Lecture {
    /// Handles a command for the lecture. `open` is the current run and its player, if it plays a scene.
    pub fn handle(
        &mut self,
        command: SceneCommand,
        mut open: Option<(&mut Run, &mut ScenePlayer)>,
        is_at_present: bool,
        out: &mut Outbox,
    ) -> Result<SceneChange, StartError> {
        if let Some((run, player)) = &mut open {
            self.remember_task(run, player);
            if let Some(change) = self.handle_story(command, run, player, out) {
                return change;
            }
        }
        if let (Some((run, player)), Some(_)) = (&mut open, command.address())
            && self.has_changes_to_keep(run, player)
        {
            // A recording must have all of the stage's own commands.
            if run.live().now() < player.end || run.is_fast_forwarding() {
                return Ok(SceneChange::After(player.end));
            }
            self.keep_changes(run, player);
        }

        match command {
            SceneCommand::Outline(scene) => self.send_outline_with(scene, out),
            SceneCommand::File(scene) => {
                self.send_file(scene, open.as_ref().map(|(_, player)| player.address), out);
            }
            // Only a story has these.
            SceneCommand::ShowMe(_) | SceneCommand::Press(..) | SceneCommand::ReplayLink(_) => {}
            SceneCommand::Preload => self.is_preload_wanted = true,
            SceneCommand::Task(scene) | SceneCommand::ResumeTask(scene) => {
                if matches!(command, SceneCommand::Task(_)) {
                    self.left_task = None;
                }
                return Ok(SceneChange::NewRun(Box::new(self.task_run(scene)?)));
            }
            SceneCommand::Reset(address) => {
                self.discard_recordings(address);
                return Ok(SceneChange::NewRun(Box::new(self.run_at(address)?)));
            }
            SceneCommand::Play(address) | SceneCommand::Restore(address) => {
                let opens_at_end = matches!(command, SceneCommand::Restore(_));
                if is_at_present
                    && let Some((run, player)) = &mut open
                    && let Ok(scene) = self.library.scene_at(address)
                    && let Some(change) = player.continue_to(scene, address, opens_at_end, run, out)
                {
                    return Ok(change);
                }

                let mut next =
                    self.take_preloaded(address).map_or_else(|| self.run_at(address), Ok)?;
                if opens_at_end {
                    next.run.fast_forward_to(next.player.end);
                }
                return Ok(SceneChange::NewRun(Box::new(next)));
            }
        }
        Ok(SceneChange::None)
    }

    /// Updates the lecture's state for a run that is about to replace the current one.
    pub fn enter(&mut self, player: Option<&ScenePlayer>, out: &mut Outbox) {
        self.last_preloaded = None;
        let Some(player) = player else {
            self.preloaded = None;
            return;
        };

        if !self.library.is_outline_sent {
            self.send_outline(out);
        }
        player.send_times(out);
    }

    /// Returns a scene whose times are known up to the end of the stage at `address`.
    pub fn scene_at(&mut self, address: SceneAddress) -> Result<&Scene, StartError> {
        self.library.scene_at(address)
    }

    /// Creates the run for a scene's address, file or link. Returns `None` for anything else.
    pub(crate) fn open(&mut self, start: &Start) -> Option<Result<NextRun, StartError>> {
        let text = match start {
            Start::Share(fragment) if fragment.starts_with(protocol::SCENE) => {
                return Some(self.open_address(fragment).map(NextRun::from));
            }
            Start::Share(fragment) if fragment.starts_with(protocol::SCENE_CLUSTER) => {
                return Some(
                    self.open_cluster(&fragment[protocol::SCENE_CLUSTER.len()..])
                        .map(NextRun::from),
                );
            }
            Start::Share(fragment) => linked_file(fragment)?,
            Start::File(text) => text.as_str().into(),
            _ => return None,
        };
        scenario::is_scene(&text)
            .then(|| self.open_file(&text, SceneAddress::default()).map(NextRun::from))
    }

    /// Creates the run for a URL fragment that starts with [`protocol::SCENE`].
    fn open_address(&mut self, fragment: &str) -> Result<SceneRun, StartError> {
        if let Some((address, link)) = SceneAddress::parse_own(fragment) {
            return self.open_link(link, address);
        }
        if fragment.starts_with(&SceneAddress::start_of(FIRST_OWN_SCENE).to_fragment("")) {
            return Err(t!("open-scene-without-link").into());
        }

        let address = SceneAddress::parse(fragment);
        self.run_at(address.ok_or_else(|| t!("open-unknown-scene", count = SCENES.len()))?)
    }

    /// Creates the run for a stage of a file, which replaces the user's scenes if it opens.
    pub(crate) fn open_file(
        &mut self,
        text: &str,
        address: SceneAddress,
    ) -> Result<SceneRun, StartError> {
        let address = SceneAddress { scene: FIRST_OWN_SCENE, ..address };
        let mut file = SceneFile::parse(text);
        let run = SceneRun::new(file.scene_at(address)?, address)?;

        self.library.own = vec![file];
        self.library.is_outline_sent = false;
        Ok(run)
    }

    /// Replaces the user's scenes, and sends the text of all.
    pub(crate) fn use_scenes(&mut self, texts: &[String], out: &mut Outbox) {
        self.library.set_own(texts);
        self.send_outline(out);
    }

    fn run_at(&mut self, address: SceneAddress) -> Result<SceneRun, StartError> {
        SceneRun::new(self.library.scene_at(address)?, address)
    }

    fn send_outline(&mut self, out: &mut Outbox) {
        out.push(Message::Scene(SceneMessage::Outline(self.library.outlines())));
        self.library.is_outline_sent = true;
    }

    fn send_outline_with(&mut self, scene: usize, out: &mut Outbox) {
        if let Err(text) = self.library.text(scene) {
            out.notice(text);
        }
        self.send_outline(out);
    }

    fn send_file(&mut self, scene: usize, open: Option<SceneAddress>, out: &mut Outbox) {
        let stage = open.filter(|address| address.scene == scene);
        let line = stage.and_then(|address| self.library.line_of(address));
        out.push(match self.library.text(scene) {
            Ok(text) => Message::Scene(SceneMessage::File { scene, text: text.to_string(), line }),
            Err(text) => Message::Notice { text },
        });
    }
}
