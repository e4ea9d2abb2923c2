//! The addresses and numbers of the user's own scenes, whose indexes mean nothing outside this page.

use protocol::{FIRST_OWN_SCENE, SceneAddress};

use super::LectureState;

impl LectureState {
    /// Returns whether the slide with this index is a scene file that was opened alone.
    pub fn is_scene_file(&self, slide: usize) -> bool {
        !self.is_from_notes && slide >= FIRST_OWN_SCENE
    }

    /// Returns the number that the audience sees for the slide with this index.
    pub fn number_of(&self, slide: usize) -> usize {
        if self.is_scene_file(slide) { 1 } else { slide + 1 }
    }

    /// Returns the share link of the scene with this index, unless that is built in. The link is
    /// empty if the scene is too long for one.
    pub fn own_link(&self, scene: usize) -> Option<&str> {
        let link = self.scenes.get(scene).map_or("", |scene| scene.link.as_str());
        (scene >= FIRST_OWN_SCENE).then_some(link)
    }

    /// Returns the URL fragment that opens a stage in any browser.
    pub fn fragment_of(&self, address: SceneAddress) -> String {
        address.to_fragment(self.own_link(address.scene).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Address, SceneMessage, SceneOutline, StepOutline};

    use super::*;
    use crate::page::{Move, NavigationAction, Page, PresentAction, Request, Screen};

    const LINK: &str = "#13.abc.x";
    const ADDRESS: &str = "#scene/13.abc.x";

    /// Returns a page that has followed a scene's share link from the run `#own/1`.
    fn opened() -> Page {
        let mut page = Page::default();
        page.apply_navigation(NavigationAction::Arrived(Address::of_run("#own/1")));
        page.apply_navigation(NavigationAction::Opened { is_latest: true });
        page.open_run(None, None);

        page.apply_navigation(NavigationAction::Arrived(Address::of_run(LINK)));
        page.apply_navigation(NavigationAction::Arrived(Address::of_run(ADDRESS)));
        page.apply_navigation(NavigationAction::Redirected {
            from: LINK.into(),
            to: ADDRESS.into(),
        });

        let mut scenes = vec![SceneOutline::default(); FIRST_OWN_SCENE];
        let steps = vec![StepOutline::default(); 2];
        scenes.push(SceneOutline { link: LINK.into(), steps, ..SceneOutline::default() });
        page.scene_changed(SceneMessage::Outline(scenes));
        page.apply_navigation(NavigationAction::Opened { is_latest: true });
        page.open_run(None, Some(SceneAddress::start_of(FIRST_OWN_SCENE)));
        page
    }

    #[test]
    fn a_scene_file_is_a_lecture_of_its_own() {
        let mut page = opened();
        assert_eq!(page.present.lecture.target(Move::Previous), None);

        page.apply_present(PresentAction::Move(Move::Next));
        assert_eq!(page.navigation.address.run, format!("{ADDRESS}/2"));
        assert_eq!(page.present.lecture.target(Move::Next), None);
    }

    #[test]
    fn exit_returns_to_the_run_before_the_link() {
        let mut page = opened();
        page.switch_screen(Screen::Play);
        assert_eq!(page.navigation.requests, [Request::Push(Address::of_run("#own/1"))]);
    }
}
