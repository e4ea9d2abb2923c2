//! Flow control for frames: the page acknowledges each one before it gets the next.

use protocol::{Frame, Message};

/// After an update of a running large cluster, the next one waits this many times as long as that
/// took, but at most `THROTTLE_MS_MAX`.
const THROTTLE_FACTOR: f64 = 12.0;
const THROTTLE_MS_MAX: f64 = 1_500.0;

/// Decides when the next frame may be sent. All times are in wall-clock milliseconds.
#[derive(Default)]
pub(super) struct Frames {
    /// The sequence number of the last frame.
    seq: u32,
    is_in_flight: bool,
    sent_ms: f64,
    /// The time before which a running large cluster sends no update.
    throttled_until_ms: f64,
}

impl Frames {
    /// Returns whether the page has yet to acknowledge the last frame.
    pub(super) fn is_in_flight(&self) -> bool {
        self.is_in_flight
    }

    pub(super) fn acknowledge(&mut self, seq: u32) {
        if seq == self.seq {
            self.is_in_flight = false;
        }
    }

    pub(super) fn ms_since_sent(&self, wall: f64) -> f64 {
        wall - self.sent_ms
    }

    /// Delays the next update, after one that took from `begun` to `ended`.
    pub(super) fn throttle(&mut self, begun: f64, ended: f64) {
        self.throttled_until_ms = ended + (THROTTLE_FACTOR * (ended - begun)).min(THROTTLE_MS_MAX);
    }

    /// Returns whether an update has to wait.
    pub(super) fn is_throttled(&self, wall: f64) -> bool {
        wall < self.throttled_until_ms
    }

    pub(super) fn next_seq(&self) -> u32 {
        self.seq.wrapping_add(1)
    }

    /// Notes that a frame is being sent, and returns its message.
    pub(super) fn send(&mut self, frame: Frame, wall: f64) -> Message {
        self.sent_ms = wall;
        self.seq = frame.seq;
        self.is_in_flight = true;
        Message::Frame(Box::new(frame))
    }
}
