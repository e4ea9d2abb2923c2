//! The preview of a scene file that is being edited: a picture of each stage, and the file's mistakes.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::Problem;

/// A request to play a scene file. It blocks its worker, and needs no cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewRequest {
    /// The file.
    pub text: String,
    /// The width of the pictures, in pixels.
    pub width: u32,
    /// Their height.
    pub height: u32,
}

/// An answer to a [`PreviewRequest`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PreviewMessage {
    /// The next stage has ended.
    Stage(Box<StagePicture>),
    /// The mistakes that `orrery lesson check` reports, in the order of their lines. Nothing follows.
    /// For a file that can't be parsed, this is the only message.
    Checked(Vec<Problem>),
}

/// The end of a stage. All text in its markup is escaped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StagePicture {
    /// The lines of the file that belong to the stage, counted from 1.
    pub lines: Range<u32>,
    /// The stage's step and number, for a heading.
    pub title: String,
    /// The sentence, as HTML.
    pub sentence: String,
    /// The diagram, as HTML. Each shape's `data-part` is the part that a scene file calls it.
    pub drawing: String,
    /// The step's last command, as HTML.
    pub command: String,
}
