//! `--request-timeout`. Requests take no time, so it only ends the commands that watch or follow.

use base::{Duration, Instant};

use super::{Follow, Outcome, Pause};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::session::POLL_INTERVAL;
use crate::text::human::parse_duration;

/// Returns the timeout, or `None` if there is no limit.
pub(super) fn of(args: &Args) -> Result<Option<Duration>> {
    let Some(text) = args.text("request-timeout") else { return Ok(None) };
    match parse_duration(text).or_else(|| parse_duration(&format!("{text}s"))) {
        Some(span) => Ok((span > Duration::ZERO).then_some(span)),
        None => fail(
            "Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a \
             corresponding time unit (e.g. 1s | 2m | 3h)",
        ),
    }
}

/// Makes a command that keeps one request open end at `deadline`.
pub(super) fn limit(outcome: Outcome, deadline: Instant) -> Outcome {
    match outcome {
        Outcome::Follow(inner) => Outcome::Follow(Box::new(Limited { inner, deadline })),
        Outcome::Done => Outcome::Done,
    }
}

#[derive(Clone, Debug)]
struct Limited {
    inner: Box<dyn Follow>,
    deadline: Instant,
}

impl Follow for Limited {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        Ok(match self.inner.step(cx)? {
            Pause::Until(at) if cx.now < self.deadline => Pause::Until(at.min(self.deadline)),
            Pause::Events if cx.now < self.deadline => Pause::Until(cx.now + POLL_INTERVAL),
            _ => Pause::Over,
        })
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        self.inner.close(cx);
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
