//! bash's keyword `time`, which measures a whole pipeline.
//!
//! Known deviations:
//! - User and system time are always zero.

use base::Instant;

use crate::process::Process;

const DEFAULT_FORMAT: &str = "\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS";
const POSIX_FORMAT: &str = "real %2R\nuser %2U\nsys %2S";

impl Process {
    /// Returns whether `time` is a keyword. Otherwise it's a program, as in BusyBox.
    pub(super) fn has_time_keyword(&self) -> bool {
        self.flags.bash
    }

    /// Formats the time since the one in `slot`, as `TIMEFORMAT` says.
    #[cold]
    pub(super) fn time_report(&self, slot: usize, is_posix: bool, now: Instant) -> String {
        let started = self.slots[slot].parse().map_or(now, Instant);
        let custom = self.get("TIMEFORMAT");
        let mut rest =
            if is_posix { POSIX_FORMAT } else { custom.as_deref().unwrap_or(DEFAULT_FORMAT) };
        if rest.is_empty() {
            return String::new();
        }

        let mut report = String::new();
        while let Some((text, field)) = rest.split_once('%')
            && let Some(end) = field.find(['R', 'U', 'S', 'P', '%'])
        {
            report += text;
            report += &match &field[end..=end] {
                "%" => "%".to_owned(),
                "R" => seconds(now.since(started).as_millis(), &field[..end]),
                _ => seconds(0, &field[..end]),
            };
            rest = &field[end + 1..];
        }
        report + rest + "\n"
    }
}

/// Formats a duration. The `modifiers` are a number of decimals, and `l` to show minutes.
fn seconds(millis: i64, modifiers: &str) -> String {
    let decimals = modifiers.trim_end_matches('l').parse::<usize>().unwrap_or(3);
    let mut fraction = format!(".{:03}", millis % 1_000);
    fraction.truncate(if decimals == 0 { 0 } else { decimals.min(3) + 1 });

    let whole = millis / 1_000;
    if modifiers.ends_with('l') {
        format!("{}m{}{fraction}s", whole / 60, whole % 60)
    } else {
        format!("{whole}{fraction}")
    }
}
