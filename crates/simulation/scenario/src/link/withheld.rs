//! Runs that name their lesson file without containing it, because its solutions are locked.
//!
//! The file of such a run has only the student's variant and the line `withheld: NAME`. The run opens
//! where the lesson is at hand. Only the name has to match, so a teacher can correct the lesson
//! without losing the students' work, and the replay says if something turns out differently.

use super::{Origin, Scenario};
use crate::catalog::split_variant;
use crate::file::is_name;

/// Links and run files contain this.
const WITHHELD: &str = "withheld: ";

impl Origin {
    /// Returns the start of the same run without the file of its lesson, which is called `name`.
    pub fn withheld(&self, name: &str) -> Origin {
        let (variant, _) = split_variant(&self.file());
        with_variant(variant, &format!("{WITHHELD}{name}\n"))
    }

    /// Returns the lesson's name if its file is [withheld](Origin::withheld).
    pub fn withheld_lesson(&self) -> Option<&str> {
        let Origin::File(file) = self else { return None };
        let (_, file) = split_variant(file);
        Some(file.strip_prefix(WITHHELD)?.trim_end()).filter(|name| is_name(name))
    }

    /// Reverses [`Origin::withheld`]. Returns `None` unless `lesson` is a variant of the lesson that
    /// this origin lacks.
    pub fn restored(&self, lesson: &Origin) -> Option<Origin> {
        let name = self.withheld_lesson()?;
        let file = lesson.file();
        if Scenario::parse(&file).ok()?.name != name {
            return None;
        }

        let (variant, _) = split_variant(&self.file());
        Some(with_variant(variant, split_variant(&file).1))
    }
}

fn with_variant(variant: Option<u64>, file: &str) -> Origin {
    match variant {
        Some(number) => Origin::File(format!("variant: {number}\n{file}").into()),
        None => Origin::File(file.into()),
    }
}
