//! The scenes that a worker can play: the built-in ones, followed by the user's.

use base::Str;
use i18n::t;
use protocol::{FIRST_OWN_SCENE, SCENES, SceneAddress, SceneOutline, StageOutline, StepOutline};
use scenario::{Scene, SceneField, ScenePlace, SceneTimer};

use crate::run::StartError;

/// All scenes, by the index in their addresses.
#[derive(Default)]
pub(crate) struct Library {
    /// Each is downloaded when it's first needed.
    built_in: [Option<Box<SceneFile>>; FIRST_OWN_SCENE],
    pub(super) own: Vec<SceneFile>,
    /// Whether the page has the text of all of these.
    pub(super) is_outline_sent: bool,
}

/// A file, and as many of its times as have been measured.
pub(super) struct SceneFile {
    text: Str,
    scene: Result<Scene, StartError>,
    /// A built-in scene needs none. Its file states all times, and a test checks its limits.
    timer: Option<SceneTimer>,
}

impl Library {
    /// Returns a scene whose times are known up to the end of the stage at `address`.
    pub(super) fn scene_at(&mut self, address: SceneAddress) -> Result<&Scene, StartError> {
        self.file(address.scene)?.scene_at(address)
    }

    /// Returns the scene with this index and its timer, if it's a live one.
    pub(super) fn live_scene(&mut self, index: usize) -> Option<(&mut Scene, &mut SceneTimer)> {
        let file = self.own.get_mut(index.checked_sub(FIRST_OWN_SCENE)?)?;
        file.scene.as_mut().ok().filter(|scene| scene.outline.is_live).zip(file.timer.as_mut())
    }

    /// Returns the contents of a scene's file, even if it's invalid.
    pub(crate) fn text(&mut self, index: usize) -> Result<Str, StartError> {
        Ok(self.file(index)?.text.clone())
    }

    /// Returns the 1-based line at which a stage is written, if its file is valid.
    pub(super) fn line_of(&mut self, address: SceneAddress) -> Option<u32> {
        let scene = self.file(address.scene).ok()?.scene.as_ref().ok()?;
        let (_, index) = scene.locate(address);
        Some(scene.source_map().position(ScenePlace::Stage(index, SceneField::Whole)).line as u32)
    }

    /// Returns the outlines of all scenes, which are blank for those that haven't been needed.
    pub(super) fn outlines(&self) -> Vec<SceneOutline> {
        let mut outlines = Scene::blank_outlines();
        for (outline, file) in outlines.iter_mut().zip(&self.built_in) {
            if let Some(file) = file {
                *outline = file.outline();
            }
        }
        outlines.extend(self.own.iter().map(SceneFile::outline));
        outlines
    }

    /// Returns how many of the built-in scenes have been downloaded.
    pub(super) fn downloaded_count(&self) -> usize {
        self.built_in.iter().flatten().count()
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
                self.download(index)?;
                self.built_in[index].as_deref_mut()
            }
        };
        file.ok_or_else(|| t!("open-unknown-scene", count = SCENES.len()))
    }

    fn download(&mut self, index: usize) -> Result<(), StartError> {
        if self.built_in[index].is_none() {
            let scene = Scene::built_in(index).ok_or(t!("open-lecture-download"))?;
            let file = SceneFile { text: scene.text.clone(), scene: Ok(scene), timer: None };
            self.built_in[index] = Some(Box::new(file));
            self.is_outline_sent = false;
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
        SceneFile { text: text.into(), scene, timer: Some(SceneTimer::default()) }
    }

    /// Returns the scene, with its times known up to the end of the stage at `address`.
    pub(super) fn scene_at(&mut self, address: SceneAddress) -> Result<&Scene, StartError> {
        let scene = self.scene.as_mut().map_err(|error| error.clone())?;
        let (_, index) = scene.locate(address);
        if let Some(timer) = &mut self.timer {
            timer.measure(scene, index).map_err(|error| t!("open-stage-error", error))?;
        }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_blank_outline_has_the_title_and_the_stages_of_its_file() {
        let summary = |scene: &SceneOutline| {
            let stage_counts = Vec::from_iter(scene.steps.iter().map(|step| step.stages.len()));
            format!("{}, {}, {stage_counts:?}", scene.title, scene.group)
        };

        let outlines = Library::default().outlines();
        assert_eq!(outlines.len(), SCENES.len());
        for (blank, scene) in outlines.iter().zip(Scene::lecture().unwrap()) {
            assert_eq!(summary(blank), summary(&scene.outline));
        }
    }

    #[test]
    fn a_stage_has_the_line_that_the_preview_shows_it_for() {
        let mut library = Library::default();
        let scene = Scene::built_in(8).unwrap();
        for (index, (address, _)) in scene.stages(8).enumerate() {
            let line = library.line_of(address).unwrap() as usize;
            assert!(line > 1 && scene.source_map().lines_of(index).contains(&line), "{address}");
        }
    }

    #[test]
    fn only_the_scene_that_opens_is_downloaded() {
        let mut lecture = crate::activity::scene::Lecture::default();
        let address = SceneAddress::start_of(8);
        lecture.library.scene_at(address).unwrap();
        assert!(!lecture.preload_after(address, &|| 0.0, &mut Default::default()));

        for (index, outline) in lecture.library.outlines().iter().enumerate() {
            assert_eq!(outline.is_blank(), index != address.scene);
        }
    }
}
