//! The learning path: the one order of the guide's chapters, the lessons and the incidents.
//!
//! `content/course.yaml` defines it. The guide's static pages and the Learn page both read it, so
//! their Next buttons and their progress agree.

use i18n::t;
use serde::{Deserialize, Serialize};

use crate::GUIDE_FOLDER;

/// The name of the first unit and of its chapter, which has no number.
pub const STORY: &str = "story";
/// The name of the first section, whose units build on each other.
const CORE: &str = "core";

/// The sections in order. The practice exam follows the last one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LearningPath {
    /// The core, and then the groups by interest.
    pub sections: Vec<PathSection>,
}

/// A group of units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PathSection {
    /// The name that selects its title and summary.
    pub name: String,
    /// Its units, in order.
    pub units: Vec<PathUnit>,
}

/// A topic: a chapter to read, lessons to practice in and incidents to repair.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PathUnit {
    /// The name that selects its title.
    pub name: String,
    /// What the learner does, in order.
    pub stops: Vec<PathStop>,
}

/// A chapter, a lesson or an incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PathStop {
    /// Which of those it is.
    pub kind: StopKind,
    /// The name in its address. A chapter and a lesson can have the same one.
    pub name: String,
    /// The bit that stands for it in progress codes.
    pub number: u32,
}

/// What the learner does at a [`PathStop`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StopKind {
    /// Reads a page of the guide.
    Chapter,
    /// Practices in a lesson.
    Lesson,
    /// Repairs a broken cluster.
    Incident,
}

/// A stop with the unit and the section that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place<'a> {
    /// The section.
    pub section: &'a PathSection,
    /// The unit.
    pub unit: &'a PathUnit,
    /// The stop.
    pub stop: &'a PathStop,
}

impl LearningPath {
    /// Returns every stop, in order.
    pub fn places(&self) -> impl Iterator<Item = Place<'_>> {
        self.sections.iter().flat_map(PathSection::places)
    }

    /// Finds a chapter of the guide.
    pub fn chapter(&self, name: &str) -> Option<Place<'_>> {
        self.places().find(|place| place.stop.is_chapter() && place.stop.name == name)
    }

    /// Finds a lesson or an incident.
    pub fn lesson(&self, name: &str) -> Option<Place<'_>> {
        self.places().find(|place| !place.stop.is_chapter() && place.stop.name == name)
    }

    /// Returns the stops after this one, in order.
    pub fn after<'a>(&'a self, stop: &'a PathStop) -> impl Iterator<Item = Place<'a>> {
        self.places().skip_while(move |place| place.stop != stop).skip(1)
    }
}

impl PathSection {
    /// Returns its stops, in order.
    pub fn places(&self) -> impl Iterator<Item = Place<'_>> {
        self.units.iter().flat_map(move |unit| {
            unit.stops.iter().map(move |stop| Place { section: self, unit, stop })
        })
    }

    /// Returns whether this is the core.
    pub fn is_core(&self) -> bool {
        self.name == CORE
    }

    /// Returns the title.
    pub fn title(&self) -> String {
        t!("path-section", section = &self.name)
    }

    /// Returns a sentence about its units.
    pub fn summary(&self) -> String {
        t!("path-section-summary", section = &self.name)
    }

    /// Returns the number of one of its units, from 1. The story has none.
    pub fn number_of(&self, unit: &PathUnit) -> Option<usize> {
        self.numbered_units().position(|other| other.name == unit.name).map(|index| index + 1)
    }

    fn numbered_units(&self) -> impl Iterator<Item = &PathUnit> {
        self.units.iter().filter(|unit| unit.name != STORY)
    }
}

impl PathUnit {
    /// Returns the title.
    pub fn title(&self) -> String {
        t!("path-unit", unit = &self.name)
    }

    /// Returns what a list of its stops calls its chapter.
    pub fn chapter_title(&self) -> String {
        if self.name == STORY {
            t!("path-story").into()
        } else {
            t!("path-chapter", title = self.title())
        }
    }
}

impl PathStop {
    /// Returns whether it's a page of the guide.
    pub fn is_chapter(&self) -> bool {
        self.kind == StopKind::Chapter
    }

    /// Returns its address, relative to the site's root.
    pub fn address(&self) -> String {
        if self.is_chapter() {
            format!("{GUIDE_FOLDER}{}/", self.name)
        } else {
            format!("#lesson/{}", self.name)
        }
    }

    /// Returns the word that stands for it in the stored record of progress.
    pub fn key(&self) -> String {
        if self.is_chapter() { self.address() } else { self.name.clone() }
    }
}

impl StopKind {
    /// Returns "Read", "Practice" or "Repair".
    pub fn verb(self) -> &'static str {
        match self {
            StopKind::Chapter => t!("path-read"),
            StopKind::Lesson => t!("path-practice"),
            StopKind::Incident => t!("path-repair"),
        }
    }
}

impl<'a> Place<'a> {
    /// Says which unit this is, such as "Unit 3 of 8 · Deployments".
    pub fn label(&self) -> String {
        let count = self.section.numbered_units().count();
        let title = self.unit.title();
        match self.section.number_of(self.unit) {
            None => t!("path-story-place", count),
            Some(number) if self.section.is_core() => t!("path-core-place", number, count, title),
            Some(number) => t!("path-place", name = self.section.title(), number, count, title),
        }
    }

    /// Returns one stop of each kind that the unit has: this one for its own kind, and otherwise
    /// the first. The story has none, because it's the whole of its unit.
    pub fn phases(&self) -> Vec<&'a PathStop> {
        if self.unit.name == STORY {
            return Vec::new();
        }

        let kinds = self.unit.stops.chunk_by(|left, right| left.kind == right.kind);
        kinds.map(|stops| if stops.contains(self.stop) { self.stop } else { &stops[0] }).collect()
    }

    /// Returns the sentence that closes the core, if this is its last stop.
    pub fn closing_note(&self) -> Option<&'static str> {
        let is_last = self.section.places().last().is_some_and(|last| last.stop == self.stop);
        (is_last && self.section.is_core()).then(|| t!("path-core-end"))
    }
}

/// The words for the end of the path.
pub struct ExamStop;

impl ExamStop {
    /// Returns the heading.
    pub fn heading() -> &'static str {
        t!("path-exam")
    }

    /// Returns a sentence about it.
    pub fn summary() -> &'static str {
        t!("path-exam-summary")
    }

    /// Returns the label of the control that opens it.
    pub fn label() -> &'static str {
        t!("path-exam-start")
    }
}
