//! Lesson progress that can't be derived from the command log.

use std::fmt;

use base::{Duration, Str};
use cluster::Cluster;
use compat::Releases;
use protocol::HelpUsed;

use super::SkipRecord;
use crate::legacy;

/// A learner's progress in the current step, saved so that it survives a page reload.
///
/// Grading doesn't trust it, and derives progress from the commands instead. It only decides
/// whether a submission from another version gets more time or its own rules, and which steps earn
/// nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The index of the step at which the learner started.
    pub first: usize,
    /// The virtual time at which the learner started.
    pub begun: Duration,
    /// Whether the current step's checks have passed.
    pub checked: bool,
    /// The index of the chosen quiz option.
    pub answer: Option<usize>,
    /// The diagram key that the learner predicted.
    pub picked: Option<Str>,
    /// The name of the prediction's correct answer, once it is known.
    pub came: Option<Str>,
    /// The indexes of the skipped steps.
    pub skipped: Vec<usize>,
    /// The number of leading steps whose commands Reset step or Skip replaced with the solutions.
    pub rebuilt: usize,
    /// The number of leading steps that were already solved in the class link.
    pub inherited: usize,
    /// The help used in each step, up to the last one that had any.
    pub help: Vec<HelpUsed>,
    /// What Skip ran and replaced. Submissions have it, but share links don't.
    pub skip_record: SkipRecord,
    /// The releases in which the run's commands were entered. They're here even outside a lesson, because
    /// `Share` can't gain a field without breaking the programs that build one.
    pub releases: Releases,
    /// Whether the other fields are absent, as in a playground's run or a link for other people.
    pub has_only_releases: bool,
}

/// The serialized form of an absent value.
const NONE: &str = "-";

impl LessonProgress {
    /// Returns the record of a run that saves no progress.
    pub fn of_releases(releases: Releases) -> LessonProgress {
        LessonProgress { releases, has_only_releases: true, ..LessonProgress::default() }
    }

    /// Adds the releases of a cluster's commands, which a lesson's session doesn't know.
    pub fn in_cluster(self, cluster: &Cluster) -> LessonProgress {
        LessonProgress { releases: cluster.config().releases.clone(), ..self }
    }

    /// Returns the progress as it was when the current step opened.
    pub fn at_start(self) -> LessonProgress {
        LessonProgress {
            first: self.first,
            begun: self.begun,
            skipped: self.skipped,
            rebuilt: self.rebuilt,
            inherited: self.inherited,
            help: self.help,
            skip_record: self.skip_record,
            releases: self.releases,
            ..LessonProgress::default()
        }
    }

    /// Parses the [`fmt::Display`] format: one line of space-separated fields, or only the releases.
    /// Extra fields from later versions are ignored.
    pub fn parse(text: &str) -> Option<LessonProgress> {
        if let Some(releases) = text.split(' ').next().and_then(Releases::parse) {
            return Some(LessonProgress::of_releases(releases));
        }

        let mut words = text.split(' ').map(|word| Some(word).filter(|word| *word != NONE));
        let mut next = || words.next();
        Some(LessonProgress {
            first: next()??.parse().ok()?,
            // The limit is longer than any run, and small enough to prevent overflow.
            begun: Duration::micros(next()??.parse().ok().filter(|at| (0..1 << 53).contains(at))?),
            checked: next()?.is_some(),
            answer: next()?.and_then(|answer| answer.parse().ok()),
            picked: next()?.map(Str::from),
            came: next()?.map(Str::from),
            skipped: next().flatten().map_or_else(Vec::new, |list| {
                list.split(',').filter_map(|index| index.parse().ok()).collect()
            }),
            rebuilt: next().flatten().and_then(|count| count.parse().ok()).unwrap_or(0),
            inherited: next().flatten().and_then(|count| count.parse().ok()).unwrap_or(0),
            help: next()
                .flatten()
                .map_or_else(Vec::new, |list| list.split(',').map(parse_help).collect()),
            skip_record: next().flatten().map(SkipRecord::parse).unwrap_or_default(),
            releases: legacy::read_releases(next().flatten()),
            has_only_releases: false,
        })
    }
}

/// Parses `HINTS:SOLUTION:QUIZ_ATTEMPTS`.
fn parse_help(text: &str) -> HelpUsed {
    let mut counts = text.split(':');
    let mut next = || counts.next().and_then(|count| count.parse::<u16>().ok()).unwrap_or(0);
    HelpUsed { hints: next(), solution: next() > 0, quiz_attempts: next() }
}

impl fmt::Display for LessonProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.has_only_releases {
            return self.releases.fmt(f);
        }

        let answer = self.answer.map(|answer| answer.to_string());
        write!(f, "{} {}", self.first, self.begun.as_micros())?;
        [
            self.checked.then_some("1"),
            answer.as_deref(),
            self.picked.as_deref(),
            self.came.as_deref(),
        ]
        .into_iter()
        .try_for_each(|word| write!(f, " {}", word.unwrap_or(NONE)))?;

        let help = self.help.iter().map(|help| {
            format!("{}:{}:{}", help.hints, u8::from(help.solution), help.quiz_attempts)
        });
        let skipped = write_list(self.skipped.iter().map(usize::to_string));
        write!(f, " {skipped} {} {} {}", self.rebuilt, self.inherited, write_list(help))?;

        let has_record = self.skip_record != SkipRecord::default();
        let record: &dyn fmt::Display = if has_record { &self.skip_record } else { &NONE };
        write!(f, " {record} {}", self.releases)
    }
}

fn write_list(items: impl Iterator<Item = String>) -> String {
    let text = items.collect::<Vec<_>>().join(",");
    if text.is_empty() { NONE.into() } else { text }
}

#[cfg(test)]
mod tests {
    use compat::Release;

    use super::*;

    #[test]
    fn progress_round_trips() {
        let (picked, came) = (Some("pod/default/a".into()), Some("b".into()));
        let begun = Duration::secs(20);
        let far = LessonProgress {
            first: 1,
            begun,
            checked: true,
            answer: Some(0),
            picked,
            came,
            releases: Releases::only(Release::R5),
            ..LessonProgress::default()
        };
        assert_eq!(LessonProgress::parse("1 20000000 1 0 pod/default/a b"), Some(far.clone()));
        let skipping = LessonProgress { skipped: vec![0, 2], ..far.clone() };
        let rebuilt = LessonProgress { rebuilt: 2, ..far.clone() };
        let both = LessonProgress { rebuilt: 3, ..skipping.clone() };
        let inherited = LessonProgress { inherited: 2, ..far.clone() };
        let help =
            vec![HelpUsed::default(), HelpUsed { hints: 2, solution: true, quiz_attempts: 3 }];
        let helped = LessonProgress { help, ..far.clone() };
        let recorded = LessonProgress { skip_record: SkipRecord::parse("0@5,"), ..far.clone() };
        let releases = Releases::parse("r5:3,6:9,7").unwrap();
        let continued = LessonProgress { releases: releases.clone(), ..recorded.clone() };
        for progress in [
            far,
            continued,
            LessonProgress::of_releases(releases),
            recorded,
            inherited,
            helped,
            skipping,
            rebuilt,
            both,
            LessonProgress::default(),
        ] {
            assert_eq!(LessonProgress::parse(&progress.to_string()), Some(progress));
        }
        assert_eq!(["", "1 2", "0 -5 - - - -"].map(LessonProgress::parse), [None, None, None]);
    }
}
