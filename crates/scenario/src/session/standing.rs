//! What somebody has reached in a lesson that the log of the cluster does not tell.

use std::fmt;

use base::{Duration, Str};

/// Where somebody stands in the open step, to go on there after a reload.
///
/// Nothing of it is proven: whoever checks a hand-in works it out from the commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The step at which they began, counted from 0.
    pub first: usize,
    /// When, since the start.
    pub begun: Duration,
    /// The checks of the open step were passed.
    pub checked: bool,
    /// The answer to its question, counted from 0.
    pub answer: Option<usize>,
    /// What was foretold: the key of an item of the stage.
    pub picked: Option<Str>,
    /// What came, by its name.
    pub came: Option<Str>,
}

/// Stands for what there is not.
const NONE: &str = "-";

impl LessonProgress {
    /// The same when the open step began.
    pub fn at_start(self) -> LessonProgress {
        LessonProgress { first: self.first, begun: self.begun, ..LessonProgress::default() }
    }

    /// Reads what [`fmt::Display`] writes: one line of words, of which later versions may have more.
    pub fn parse(text: &str) -> Option<LessonProgress> {
        let mut words = text.split(' ').map(|word| Some(word).filter(|word| *word != NONE));
        let mut next = || words.next();
        Some(LessonProgress {
            first: next()??.parse().ok()?,
            // More than a lifetime of any run, and less than overflows.
            begun: Duration::micros(next()??.parse().ok().filter(|at| (0..1 << 53).contains(at))?),
            checked: next()?.is_some(),
            answer: next()?.and_then(|answer| answer.parse().ok()),
            picked: next()?.map(Str::from),
            came: next()?.map(Str::from),
        })
    }
}

impl fmt::Display for LessonProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let answer = self.answer.map(|answer| answer.to_string());
        write!(f, "{} {}", self.first, self.begun.as_micros())?;
        [
            self.checked.then_some("1"),
            answer.as_deref(),
            self.picked.as_deref(),
            self.came.as_deref(),
        ]
        .into_iter()
        .try_for_each(|word| write!(f, " {}", word.unwrap_or(NONE)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_read_as_it_was_written() {
        let (picked, came) = (Some("pod/default/a".into()), Some("b".into()));
        let begun = Duration::secs(20);
        let far = LessonProgress { first: 1, begun, checked: true, answer: Some(0), picked, came };
        assert_eq!(LessonProgress::parse("1 20000000 1 0 pod/default/a b"), Some(far.clone()));
        for standing in [far, LessonProgress::default()] {
            assert_eq!(LessonProgress::parse(&standing.to_string()), Some(standing));
        }
        assert_eq!(["", "1 2", "0 -5 - - - -"].map(LessonProgress::parse), [None, None, None]);
    }
}
