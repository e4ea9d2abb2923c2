//! Tutorials: a course in plain Markdown, read from an opened folder.
//!
//! Paths are relative to the course's folder.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::TextNode;

/// A heading of a chapter, and the text up to the next heading of any level. In a deck, it's one slide.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterSection {
    /// The heading's text.
    pub title: String,
    /// The heading's anchor. Empty for the text before the first heading.
    pub anchor: String,
    /// The heading's level, or 0 for the text before the first heading.
    pub level: u8,
    /// The index of the section that it's a subsection of.
    pub parent: Option<usize>,
    /// The indexes of its text among the chapter's nodes, without the heading.
    pub text: Range<usize>,
    /// Whether that text has commands to run.
    pub has_commands: bool,
    /// Whether it's a slide of a deck. Its title is then its first heading, if any, and its text
    /// includes all of its headings.
    pub is_slide: bool,
    /// A slide's speaker notes, which aren't among the chapter's nodes.
    pub notes: Vec<TextNode>,
    /// The index of the scene about its topic: a built-in one, or one of the chapter's own.
    pub scene: Option<usize>,
    /// The indexes of the steps of that scene that belong to it.
    pub steps: Vec<usize>,
    /// Whether its slide plays those steps. A lecture repeats a step only if the author asks for it.
    pub plays_scene: bool,
    /// The index of its step in the scene that runs the chapter's commands.
    pub command_step: Option<usize>,
    /// Whether its text is speaker notes, as in a copy of a built-in lecture.
    pub is_text_private: bool,
}

/// A scene file that a chapter names or contains.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterScene {
    /// The title.
    pub title: String,
    /// The file's contents.
    pub text: String,
}

impl ChapterSection {
    /// Returns the scene to show beside the text. Commands need the student's own cluster instead.
    pub fn live_scene(&self) -> Option<usize> {
        self.scene.filter(|_| !self.has_commands)
    }

    /// Returns whether it's a slide, or more than a heading.
    pub fn has_content(&self) -> bool {
        self.is_slide || !self.text.is_empty() || self.scene.is_some()
    }
}

/// A chapter's entry in a course's table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterEntry {
    /// The Markdown file.
    pub path: String,
    /// The title in the table of contents, or else the file's own. That comes from the path until the file
    /// has been downloaded.
    pub title: String,
}
