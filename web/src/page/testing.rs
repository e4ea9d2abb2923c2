//! Fixtures for the reducer's tests.

use protocol::{LessonCard, LessonState};

/// Returns a lesson without steps, whose title is its name.
pub fn lesson(name: &str) -> Box<LessonState> {
    let card = LessonCard {
        name: name.into(),
        title: name.into(),
        minutes: 5,
        concepts: Vec::new(),
        incident: false,
        track: String::new(),
        level: 1,
        number: 1,
        languages: Vec::new(),
    };

    Box::new(LessonState {
        card,
        at: 0,
        steps: Vec::new(),
        count: 1,
        next: Vec::new(),
        done: false,
        aims: Vec::new(),
        effort: (0, 0),
        show: None,
        file: None,
        has_handles: true,
        wait: None,
    })
}
