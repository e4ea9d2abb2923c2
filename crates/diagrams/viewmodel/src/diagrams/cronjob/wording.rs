//! Formats a CronJob's schedule, times and durations.

use api::time::Time;
use base::{Duration, Instant};
use i18n::t;

const MINUTE: i64 = 60;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;

/// Describes a simple cron schedule in words. Returns `None` for any other schedule.
pub fn describe_schedule(schedule: &str, time_zone: Option<&str>) -> Option<String> {
    let number = |text: &str| text.parse::<u8>().ok();
    // A step that doesn't divide its field leaves one shorter interval.
    let even_step = |text: &str, period: u8| {
        number(text.strip_prefix("*/")?).filter(|step| *step > 1 && period.is_multiple_of(*step))
    };
    let daily = |hour: u8, minute: u8| {
        let time = format!("{hour:02}:{minute:02} {}", time_zone.unwrap_or_default());
        t!("cronjob-view-daily", time = time.trim_end())
    };

    let fields: Vec<&str> = schedule.split_whitespace().collect();
    match fields.as_slice() {
        ["*" | "*/1", "*", "*", "*", "*"] => Some(t!("cronjob-view-every-minute").into()),
        ["@hourly"] | ["0", "*", "*", "*", "*"] => Some(t!("cronjob-view-hourly").into()),
        ["@daily" | "@midnight"] => Some(daily(0, 0)),
        [minutes, "*", "*", "*", "*"] => {
            Some(t!("cronjob-view-every-minutes", step = even_step(minutes, 60)?))
        }
        [minute, hour, "*", "*", "*"] => Some(daily(number(hour)?, number(minute)?)),
        _ => None,
    }
}

/// Formats the time that is left: `4:20`, or with units from an hour on.
pub fn countdown(left: Duration) -> String {
    match left.as_secs_f64().ceil() as i64 {
        seconds @ ..HOUR => format!("{}:{:02}", seconds / MINUTE, seconds % MINUTE),
        _ => format_duration(left),
    }
}

/// Formats a duration with a unit, so that it can't be mistaken for a time of day.
pub fn format_duration(time: Duration) -> String {
    // Each unit is used from two of it on, and rounded to the nearest.
    let seconds = time.as_secs_f64().max(0.0) as i64;
    if seconds < 2 * MINUTE {
        format!("{seconds} s")
    } else if seconds < 2 * HOUR {
        format!("{} min", (seconds + MINUTE / 2) / MINUTE)
    } else {
        format!("{} h", (seconds + HOUR / 2) / HOUR)
    }
}

/// Formats the time of day as `HH:MM`.
pub fn clock(at: Instant) -> String {
    let day = at.unix_seconds().rem_euclid(DAY);
    format!("{:02}:{:02}", day / HOUR, day % HOUR / MINUTE)
}

/// Formats a time for the axis. On another day than `now`, it starts with the date: `01-02 03:00`.
pub fn time_label(at: Instant, now: Instant) -> String {
    if at.unix_seconds().div_euclid(DAY) == now.unix_seconds().div_euclid(DAY) {
        return clock(at);
    }

    let timestamp = Time::from(at).to_string();
    // The timestamp starts with `YYYY-MM-DD`.
    let month_and_day = timestamp.get(5..10).unwrap_or_default();
    format!("{month_and_day} {}", clock(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(schedule: &str, want: Option<&str>) {
        assert_eq!(describe_schedule(schedule, None).as_deref(), want);
    }

    #[test]
    fn describes_simple_schedules() {
        check("*/5 * * * *", Some("Every 5 minutes"));
        check("0 * * * *", Some("Every hour"));
        check("30 7 * * *", Some("Every day at 07:30"));
    }

    #[test]
    fn a_time_of_day_names_its_time_zone() {
        let description = describe_schedule("@daily", Some("Europe/Berlin"));
        assert_eq!(description.as_deref(), Some("Every day at 00:00 Europe/Berlin"));
    }

    #[test]
    fn does_not_describe_complex_schedules() {
        check("*/7 * * * *", None);
        check("0 7 * * 1-5", None);
        check("0,30 7 * * *", None);
        check("", None);
    }
}
