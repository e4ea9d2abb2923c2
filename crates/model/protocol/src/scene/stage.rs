//! What one stage of a scene says, and which parts of its diagram it draws attention to.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{CardSpace, GoalOutline, HandleKind, Micros, StageCard};

/// What the audience sees after one press.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageOutline {
    /// The sentence shown above the diagram.
    pub sentence: Vec<Phrase>,
    /// Whether the room sees the diagram's summary instead, and only the notes have the sentence.
    pub shows_summary: bool,
    /// The parts that keep their color, besides those that the sentence names.
    pub show: Vec<PartSelector>,
    /// The parts that aren't drawn.
    pub hide: Vec<PartSelector>,
    /// The keys of the items that are taken out before the layout. `*` stands for any text.
    pub omit: Vec<String>,
    /// The only handles to offer, or `None` for all of the diagram's.
    pub handles: Option<Vec<HandleSelector>>,
    /// Whether the stage is part of a [story](crate::SceneOutline::is_story).
    pub is_in_story: bool,
    /// What the stage of a story asks the reader to do.
    pub goal: Option<GoalOutline>,
    /// The text that is enlarged in its place once the stage has ended. The first match counts.
    pub point: Vec<PartSelector>,
    /// The last step of a component's decision that is drawn, from 0 to 9.
    pub decision: Option<u8>,
    /// The text that the stage shows beside the diagram.
    pub card: Option<StageCard>,
    /// The manifest of an earlier stage of the step, which stays until another card replaces it.
    pub earlier_card: Option<StageCard>,
    /// The space for the step's cards, if it has any.
    pub card_space: Option<CardSpace>,
    /// Whether the stage asks or answers the scene's question.
    pub prediction: Option<PredictionRole>,
    /// Whether the stage runs nothing and turns to a question or a manifest, so that an earlier
    /// stage's command isn't shown with it.
    pub hides_command: bool,
    /// The commands that only prepare files for the stage's last one. The room doesn't see them.
    pub setup: Vec<String>,
    /// The time at which the stage starts.
    pub start: Micros,
    /// The time at which it ends, and the clock stops.
    pub end: Micros,
}

/// Some words of a sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Phrase {
    /// The words, with the spaces around them.
    pub text: String,
    /// The parts of the diagram that they name, if any.
    pub parts: Vec<PartSelector>,
}

/// Selects parts of any diagram. In a key, `*` stands for any text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PartSelector {
    /// The whole diagram.
    All,
    /// The items with this key.
    Item(String),
    /// The areas that show a field of the objects with this key.
    Field(crate::Field),
    /// The lines of text that contain some words.
    Text {
        /// The key of the items to look in. Empty for the whole diagram and the card.
        within: String,
        /// The words.
        words: String,
    },
    /// The smallest box around each line of text that contains these words.
    BoxAround(String),
}

impl PartSelector {
    /// Returns the words of a text that may be anywhere, including on the card.
    pub fn free_words(&self) -> Option<&str> {
        match self {
            PartSelector::Text { within, words } if within.is_empty() => Some(words),
            _ => None,
        }
    }
}

/// Selects the handles of one kind on some items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandleSelector {
    /// The [name](HandleKind::name) of their kind.
    pub kind: String,
    /// The key of the items, in which `*` stands for any text.
    pub key: String,
}

impl HandleSelector {
    /// Parses `KIND KEY`.
    pub fn parse(text: &str) -> Option<HandleSelector> {
        let (kind, key) = text.trim().split_once(' ')?;
        let is_known = HandleKind::NAMES.contains(&kind);
        is_known.then(|| HandleSelector { kind: kind.into(), key: key.trim().into() })
    }

    /// Returns whether it selects the handles of a kind on the item with this key.
    pub fn matches(&self, kind: HandleKind, key: &str) -> bool {
        self.kind == kind.name() && base::glob::matches(&self.key, key)
    }
}

impl fmt::Display for HandleSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind, self.key)
    }
}

/// The role of a stage in the scene's question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PredictionRole {
    /// It offers the choices.
    Ask,
    /// It marks the right choice.
    Answer,
}

/// One possible answer to a scene's question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SceneChoice {
    /// The answer, in a few words.
    pub text: String,
    /// Why it's right or wrong.
    pub why: String,
    /// Whether it's right.
    pub is_right: bool,
}

impl StageOutline {
    /// The number of colors for the parts that a sentence names.
    pub const COLOR_COUNT: usize = 3;
    /// The longest sentence that fits on one line above the diagram, in characters.
    pub const LINE_CHARS_MAX: usize = 88;

    /// Returns the sentence as plain text.
    pub fn text(&self) -> String {
        self.sentence.iter().map(|phrase| phrase.text.as_str()).collect()
    }

    /// Returns whether the stage offers the handles of a kind on the item with this key.
    pub fn offers(&self, kind: HandleKind, key: &str) -> bool {
        self.handles.as_ref().is_none_or(|offered| offered.iter().any(|it| it.matches(kind, key)))
    }

    /// Returns the parts that the sentence, `show` and `point` name.
    pub fn named_parts(&self) -> impl Iterator<Item = &PartSelector> {
        let mentioned = self.sentence.iter().flat_map(|phrase| &phrase.parts);
        mentioned.chain(&self.show).chain(&self.point)
    }

    /// Returns the words of those parts that can select lines of the card.
    pub fn named_words(&self) -> Vec<&str> {
        self.named_parts().filter_map(PartSelector::free_words).collect()
    }

    /// Returns the phrases, each with the number of its color if it names a part. Colors count from 1.
    pub fn colored_phrases(&self) -> impl Iterator<Item = (&Phrase, Option<usize>)> {
        let mut colors = (1..=Self::COLOR_COUNT).cycle();
        self.sentence
            .iter()
            .map(move |phrase| (phrase, if phrase.parts.is_empty() { None } else { colors.next() }))
    }
}
