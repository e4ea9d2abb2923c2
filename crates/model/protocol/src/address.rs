//! The page's address: the run that is open, and how it's shown.

use std::fmt;

/// A URL fragment, such as `#lesson/job` or `#present/lesson/job`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The fragment that names the run, including `#`. It's empty for the default cluster.
    pub run: String,
    /// How the run is shown, unless that is the usual way for its activity.
    pub mode: Option<Mode>,
}

/// A way to show a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// With all panels, and without a lesson's text.
    Play,
    /// Behind the lesson list.
    Lessons,
    /// Behind the Teach page.
    Teach,
    /// Enlarged for a projector.
    Present,
    /// Behind the slide with this index, which is made from the run's notes.
    Slide(usize),
    /// Behind another cluster, such as a student's. The history entry holds that cluster's link.
    Visit,
}

impl Address {
    /// Returns the address that shows a run in the usual way.
    pub fn of_run(run: impl Into<String>) -> Address {
        Address { run: run.into(), mode: None }
    }

    /// Parses a URL fragment, with or without its `#`.
    pub fn parse(fragment: &str) -> Address {
        let (mode, run) = Mode::split(fragment.strip_prefix('#').unwrap_or(fragment));
        Address { run: if run.is_empty() { String::new() } else { format!("#{run}") }, mode }
    }

    /// Returns the address of the same run in another mode.
    #[must_use]
    pub fn with_mode(&self, mode: Option<Mode>) -> Address {
        Address { run: self.run.clone(), mode }
    }
}

impl Mode {
    /// Splits a fragment without its `#` into the mode and the rest.
    pub fn split(path: &str) -> (Option<Mode>, &str) {
        let (first, rest) = path.split_once('/').unwrap_or((path, ""));
        let slide = || first.strip_prefix("slide-")?.parse::<usize>().ok()?.checked_sub(1);

        let mode = match first {
            "play" => Some(Mode::Play),
            "learn" => Some(Mode::Lessons),
            "teach" => Some(Mode::Teach),
            "present" => Some(Mode::Present),
            "visit" => Some(Mode::Visit),
            _ => slide().map(Mode::Slide),
        };
        (mode, if mode.is_some() { rest } else { path })
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.mode {
            None => return f.write_str(&self.run),
            Some(Mode::Play) => f.write_str("#play")?,
            Some(Mode::Lessons) => f.write_str("#learn")?,
            Some(Mode::Teach) => f.write_str("#teach")?,
            Some(Mode::Present) => f.write_str("#present")?,
            Some(Mode::Slide(index)) => write!(f, "#slide-{}", index + 1)?,
            Some(Mode::Visit) => f.write_str("#visit")?,
        }
        match self.run.strip_prefix('#') {
            Some(run) => write!(f, "/{run}"),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(fragment: &str, mode: Option<Mode>, run: &str) {
        let address = Address::parse(fragment);
        assert_eq!(address, Address { run: run.into(), mode });
        assert_eq!(address.to_string(), fragment);
    }

    #[test]
    fn a_mode_comes_before_the_run() {
        check("#learn", Some(Mode::Lessons), "");
        check("#teach/own/1", Some(Mode::Teach), "#own/1");
        check("#present/lesson/job/2", Some(Mode::Present), "#lesson/job/2");
        check("#slide-3/own/1", Some(Mode::Slide(2)), "#own/1");
    }

    #[test]
    fn any_other_fragment_names_a_run() {
        for run in ["", "#13.abc.x", "#scene/9/2", "#from/https://a.example/learn", "#slide-0"] {
            check(run, None, run);
        }
    }
}
