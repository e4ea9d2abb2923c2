//! The scenes that a worker can play: the built-in ones, followed by the user's.

use base::Str;
use i18n::t;
use protocol::{FIRST_OWN_SCENE, SCENES, SceneAddress, SceneOutline, StageOutline, StepOutline};
use scenario::{Scene, SceneTimer};

use crate::run::StartError;

/// All scenes, by the index in their addresses.
#[derive(Default)]
pub(crate) struct Library {
    /// Empty until they are needed, because they have to be downloaded.
    built_in: Vec<SceneFile>,
    pub(super) own: Vec<SceneFile>,
}

/// A file, and as many of its times as have been measured.
pub(super) struct SceneFile {
    text: Str,
    scene: Result<Scene, StartError>,
    timer: SceneTimer,
}

impl Library {
    /// Returns a scene whose times are known up to the end of the stage at `address`.
    pub(super) fn scene_at(&mut self, address: SceneAddress) -> Result<&Scene, StartError> {
        self.file(address.scene)?.scene_at(address)
    }

    /// Returns the contents of a scene's file, even if it's invalid.
    pub(crate) fn text(&mut self, index: usize) -> Result<Str, StartError> {
        Ok(self.file(index)?.text.clone())
    }

    /// Returns the text of all scenes.
    pub(super) fn outlines(&mut self) -> Result<Vec<SceneOutline>, StartError> {
        self.load_built_in()?;
        Ok(self.built_in.iter().chain(&self.own).map(SceneFile::outline).collect())
    }

    /// Replaces the user's scenes. A file that is still among them keeps its measured times.
    pub(super) fn set_own(&mut self, texts: &[String]) {
        let mut earlier = std::mem::take(&mut self.own);
        for text in texts {
            self.own.push(match earlier.iter().position(|file| file.text.as_str() == text) {
                Some(index) => earlier.swap_remove(index),
                None => SceneFile::parse(text),
            });
        }
    }

    fn file(&mut self, index: usize) -> Result<&mut SceneFile, StartError> {
        let file = match index.checked_sub(FIRST_OWN_SCENE) {
            Some(own) => self.own.get_mut(own),
            None => {
                self.load_built_in()?;
                self.built_in.get_mut(index)
            }
        };
        file.ok_or_else(|| t!("open-unknown-scene", count = SCENES.len()))
    }

    fn load_built_in(&mut self) -> Result<(), StartError> {
        if self.built_in.is_empty() {
            for scene in Scene::lecture().ok_or(t!("open-lecture-download"))? {
                let text = scene.text.clone();
                self.built_in.push(SceneFile {
                    text,
                    scene: Ok(scene),
                    timer: SceneTimer::default(),
                });
            }
        }
        Ok(())
    }
}

impl SceneFile {
    /// Parses one of the user's files.
    pub(super) fn parse(text: &str) -> SceneFile {
        let mut scene = Scene::parse(text).map_err(|error| t!("open-file-error", error));
        if let Ok(scene) = &mut scene {
            scene.outline.link = scene.link().unwrap_or_default();
        }
        SceneFile { text: text.into(), scene, timer: SceneTimer::default() }
    }

    /// Returns the scene, with its times known up to the end of the stage at `address`.
    pub(super) fn scene_at(&mut self, address: SceneAddress) -> Result<&Scene, StartError> {
        let scene = self.scene.as_mut().map_err(|error| error.clone())?;
        let (_, index) = scene.locate(address);
        self.timer.measure(scene, index).map_err(|error| t!("open-file-error", error))?;
        Ok(scene)
    }

    fn outline(&self) -> SceneOutline {
        match &self.scene {
            Ok(scene) => scene.outline.clone(),
            Err(error) => {
                let step =
                    StepOutline { stages: vec![StageOutline::default()], ..StepOutline::default() };
                SceneOutline { error: error.clone(), steps: vec![step], ..SceneOutline::default() }
            }
        }
    }
}
