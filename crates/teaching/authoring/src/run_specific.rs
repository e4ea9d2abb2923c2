//! Detects values that are specific to one run: timestamps, UIDs, allocated values and generated
//! names. A recorded check must not depend on them.

use api::time::Time;

/// The lengths of a UID's dash-separated groups.
const UID: [usize; 5] = [8, 4, 4, 4, 12];
/// The name of a Job created by a CronJob ends with the minutes since the Unix epoch.
const MINUTES_DIGITS: usize = 8;

/// Returns whether `text` is a timestamp, contains a UID, or is a generated name.
pub(crate) fn is_run_specific(text: &str) -> bool {
    let parts: Vec<&str> = text.split('-').collect();
    let is_hex = |(part, length): (&&str, usize)| {
        part.len() == length && part.bytes().all(|byte| byte.is_ascii_hexdigit())
    };
    let has_uid = parts.windows(UID.len()).any(|parts| parts.iter().zip(UID).all(is_hex));
    let is_minutes = |part: &&str| part.len() == MINUTES_DIGITS && part.parse::<u32>().is_ok();
    has_uid
        || parts[1..].iter().any(is_minutes)
        || !scenario::generated_names(text).is_empty()
        || Time::parse(text).is_ok()
}

/// Returns whether any word of `text` is run-specific or an IP address.
pub(crate) fn has_run_specific(text: &str) -> bool {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != '.');
    numbers.any(|number| number.matches('.').count() == 3)
        || text.split_whitespace().any(is_run_specific)
}
