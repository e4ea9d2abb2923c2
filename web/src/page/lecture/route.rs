//! The route through a lecture, and the number of presses that it takes.

use std::ops::Range;

use protocol::{LECTURES, ONE_HOUR_SCENES};

use super::LectureState;

/// The scenes of the first lecture that are presented. Other lectures and decks are always whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Route {
    /// All scenes.
    #[default]
    Whole,
    /// Only [`ONE_HOUR_SCENES`].
    OneHour,
}

impl LectureState {
    /// Returns whether a route includes the slide with this index.
    pub fn is_on(&self, route: Route, slide: usize) -> bool {
        let can_be_skipped = !self.is_from_notes && LECTURES[0].contains(&slide);
        route == Route::Whole || !can_be_skipped || ONE_HOUR_SCENES.contains(&slide)
    }

    /// Returns those of `slides` that a route includes.
    pub fn slides_on(&self, route: Route, slides: Range<usize>) -> Vec<usize> {
        slides.filter(|slide| self.is_on(route, *slide)).collect()
    }

    /// Returns the slide that follows one on the chosen route, within the current lecture.
    pub fn slide_after(&self, slide: usize) -> Option<usize> {
        (slide + 1..self.slide_range().end).find(|later| self.is_on(self.route, *later))
    }

    /// Returns the slide that precedes one on the chosen route, within the current lecture.
    pub(super) fn slide_before(&self, slide: usize) -> Option<usize> {
        (self.slide_range().start..slide).rfind(|earlier| self.is_on(self.route, *earlier))
    }

    /// Returns the current slide's number and that of the last one, counted along the chosen route. A
    /// slide that the route skips is counted within the whole lecture.
    pub fn slide_number_and_count(&self) -> (usize, usize) {
        let range = self.slide_range();
        let slides = self.slides_on(self.route, range.clone());
        match slides.iter().position(|slide| *slide == self.position.slide) {
            // The second lecture continues the numbers of the first.
            Some(index) => (range.start + index + 1, range.start + slides.len()),
            None => (self.position.slide + 1, range.end),
        }
    }

    /// Returns how many presses these slides of a built-in lecture take.
    pub fn press_count(&self, slides: &[usize]) -> usize {
        let scenes = slides.iter().filter_map(|slide| self.scene_of(*slide));
        scenes.map(|scene| scene.stage_count()).sum()
    }

    /// Returns how many stages of a built-in lecture are left on its route, including the current one.
    pub fn presses_left(&self) -> usize {
        let position = self.position;
        let Some(scene) = self.scene_of(position.slide) else { return 0 };

        let steps_left = scene.steps.iter().skip(position.step);
        let stage_count: usize = steps_left.map(|step| step.stages.len()).sum();
        let later_slides = self.slides_on(self.route, position.slide + 1..self.slide_range().end);
        stage_count.saturating_sub(position.stage) + self.press_count(&later_slides)
    }
}

#[cfg(test)]
mod tests {
    use protocol::{SceneOutline, StageOutline, StepOutline};

    use super::super::{Move, Position};
    use super::*;

    /// Returns the built-in lectures at the start of a slide. Each scene has two steps of two stages.
    fn lecture_at(route: Route, slide: usize) -> LectureState {
        let step = StepOutline { stages: vec![StageOutline::default(); 2], ..Default::default() };
        let scene = SceneOutline { steps: vec![step; 2], ..SceneOutline::default() };

        let mut lecture = LectureState { route, ..LectureState::default() };
        lecture.set_scenes(vec![scene; protocol::SCENES.len()]);
        lecture.go(Move::To(Position::start_of(slide)));
        lecture
    }

    #[track_caller]
    fn check(route: Route, slide: usize, movement: Move, expected: Option<usize>) {
        let target = lecture_at(route, slide).target(movement);
        assert_eq!(target.map(|position| position.slide), expected);
    }

    #[test]
    fn the_short_route_skips_scenes_in_both_directions() {
        check(Route::Whole, 3, Move::NextSlide, Some(4));
        check(Route::OneHour, 3, Move::NextSlide, Some(8));
        check(Route::OneHour, 8, Move::Previous, Some(3));
        check(Route::OneHour, 16, Move::NextSlide, None);
    }

    #[test]
    fn a_skipped_scene_leads_back_to_the_route() {
        check(Route::OneHour, 5, Move::NextSlide, Some(8));
        check(Route::OneHour, 5, Move::PreviousSlide, Some(3));
    }

    #[test]
    fn the_second_lecture_stays_whole() {
        check(Route::OneHour, 20, Move::NextSlide, Some(21));
    }

    #[test]
    fn slides_are_counted_along_the_route() {
        let numbers = |route, slide| lecture_at(route, slide).slide_number_and_count();
        assert_eq!(numbers(Route::Whole, 8), (9, 20));
        assert_eq!(numbers(Route::OneHour, 8), (5, 9));
        assert_eq!(numbers(Route::OneHour, 5), (6, 20));
        assert_eq!(numbers(Route::OneHour, 20), (21, 28));
    }

    #[test]
    fn each_press_leaves_one_less() {
        let mut lecture = lecture_at(Route::OneHour, 0);
        for presses_left in (1..=4 * ONE_HOUR_SCENES.len()).rev() {
            assert_eq!(lecture.presses_left(), presses_left);
            lecture.go(Move::Next);
        }
        assert_eq!(lecture.target(Move::Next), None);
    }
}
