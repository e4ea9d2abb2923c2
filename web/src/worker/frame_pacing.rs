//! Throttles frame requests to keep input responsive and idle CPU usage low.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use diagram::BATCH_FROM;
use gloo_timers::callback::Timeout;
use protocol::{Frame, Speed};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use crate::platform::dom::now_ms;

/// The threshold for a slow frame. After one, the page pauses for five times its duration, and for
/// at least 20 display refreshes, so that at most one refresh in 20 is late. Animations keep
/// running during the pause.
const SLOW_FRAME_MS: f64 = 30.0;
const PAUSE_FACTOR: f64 = 5.0;
const PAUSE_MIN_MS: f64 = 350.0;
/// Pause multiplier for large diagrams, where a slow frame delays two refreshes: one for layout and
/// one for painting.
const LARGE_DIAGRAM_FACTOR: f64 = 2.0;
const PAUSE_MAX_MS: f64 = 1_500.0;
/// The minimum interval between frames while the user is typing.
const TYPING_MS: f64 = 160.0;
/// How long after a key press the user still counts as typing.
const TYPING_TIMEOUT_MS: f64 = 600.0;
/// The pause after a frame that only advanced the clock, at real-time speed or slower. These frames
/// are most of an idle page's CPU usage.
const IDLE_MS: f64 = 315.0;
/// The pause after a frame that only advanced the clock, at higher speeds.
const IDLE_FAST_MS: f64 = 85.0;

/// Decides when to ask the worker for the next frame.
#[derive(Clone)]
pub struct FramePacer(Rc<PacerState>);

struct PacerState {
    /// Acknowledges a frame, which allows the worker to send the next one.
    acknowledge: Box<dyn Fn(u32)>,
    /// The frame that was drawn but not yet acknowledged, and the timer that will acknowledge it.
    waiting: RefCell<Option<(u32, Timeout)>>,
    /// How long the last frame took from arrival to paint.
    took_ms: Cell<f64>,
    /// When the user last pressed a key.
    typed_at_ms: Cell<f64>,
    /// Whether the diagram has had a large batch of changes since it was opened.
    is_large: Cell<bool>,
}

impl FramePacer {
    /// Creates a pacer that acknowledges frames by calling `acknowledge` with their sequence number.
    pub fn new(acknowledge: impl Fn(u32) + 'static) -> FramePacer {
        FramePacer(Rc::new(PacerState {
            acknowledge: Box::new(acknowledge),
            waiting: RefCell::default(),
            took_ms: Cell::new(0.0),
            typed_at_ms: Cell::new(f64::NEG_INFINITY),
            is_large: Cell::default(),
        }))
    }

    /// Records a key press.
    pub fn typed(&self) {
        self.0.typed_at_ms.set(now_ms());
    }

    /// Ends the current pause, so that the result of a user action appears immediately.
    pub fn wake(&self) {
        let waiting = self.0.waiting.take();
        if let Some((seq, timer)) = waiting {
            timer.cancel();
            (self.0.acknowledge)(seq);
        }
    }

    /// Schedules the acknowledgment of a frame that is about to be drawn. A hidden tab gets no
    /// animation frames, so it requests no more.
    pub fn drawing(&self, frame: &Frame) {
        let Some(window) = web_sys::window() else { return };
        let seq = frame.seq;
        let arrived_ms = now_ms();
        let is_idle = frame.views.is_empty() && frame.log.is_empty() && frame.clock.playing;
        let idle = if is_idle { idle_ms(frame.clock.speed) } else { 0.0 };

        for view in &frame.views {
            let stays_large = self.0.is_large.get() && view.reset.is_none();
            self.0.is_large.set(stays_large || view.ops.len() >= BATCH_FROM);
        }

        let pacer = self.clone();
        let on_draw = Closure::once_into_js(move || {
            let state = pacer.0.clone();
            // The paint time isn't known yet, so use the previous frame's duration as an estimate.
            state.took_ms.set(state.took_ms.get().max(now_ms() - arrived_ms));
            Timeout::new(0, move || state.took_ms.set(now_ms() - arrived_ms)).forget();
            pacer.pause(seq, idle);
        });

        // Requesting an animation frame can't fail.
        let _ = window.request_animation_frame(on_draw.unchecked_ref());
    }

    fn pause(&self, seq: u32, idle: f64) {
        let is_typing = now_ms() - self.0.typed_at_ms.get() < TYPING_TIMEOUT_MS;
        let ms = pause_ms(self.0.took_ms.get(), is_typing, idle, self.0.is_large.get());
        if ms == 0.0 {
            return (self.0.acknowledge)(seq);
        }

        let pacer = self.clone();
        let timer = Timeout::new(ms as u32, move || {
            if let Some((seq, _)) = pacer.0.waiting.take() {
                (pacer.0.acknowledge)(seq);
            }
        });
        *self.0.waiting.borrow_mut() = Some((seq, timer));
    }
}

/// Returns the pause after a frame that only advanced the clock.
fn idle_ms(speed: Speed) -> f64 {
    if matches!(speed, Speed::Times(times) if times <= 1.0) { IDLE_MS } else { IDLE_FAST_MS }
}

/// Returns the pause after a frame that took `took` milliseconds. The result is at least `idle`.
fn pause_ms(took: f64, is_typing: bool, idle: f64, is_large: bool) -> f64 {
    let size_factor = if is_large { LARGE_DIAGRAM_FACTOR } else { 1.0 };
    let after_slow_frame =
        ((PAUSE_FACTOR * took).max(PAUSE_MIN_MS) * size_factor).min(PAUSE_MAX_MS);

    let busy = if took <= SLOW_FRAME_MS { 0.0 } else { after_slow_frame };
    let while_typing = if is_typing && took > SLOW_FRAME_MS / 2.0 { TYPING_MS } else { 0.0 };
    busy.max(while_typing).max(idle)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(took: f64, is_typing: bool, idle: f64, want: f64) {
        assert_eq!(pause_ms(took, is_typing, idle, false), want);
    }

    #[test]
    fn fast_frames_need_no_pause() {
        check(16.0, false, 0.0, 0.0);
        check(8.0, true, 0.0, 0.0);
    }
    #[test]
    fn slow_frames_pause_longer_than_they_took() {
        check(31.0, false, 0.0, PAUSE_MIN_MS);
        check(80.0, false, 0.0, 400.0);
        check(2_000.0, false, 0.0, PAUSE_MAX_MS);
    }
    #[test]
    fn large_diagrams_pause_twice_as_long() {
        let pauses = [16.0, 31.0, 2_000.0].map(|took| pause_ms(took, false, 0.0, true));
        assert_eq!(pauses, [0.0, 2.0 * PAUSE_MIN_MS, PAUSE_MAX_MS]);
    }
    #[test]
    fn typing_slows_frames_down() {
        check(16.0, true, 0.0, TYPING_MS);
        check(60.0, true, 0.0, PAUSE_MIN_MS);
    }
    #[test]
    fn idle_clock_updates_a_few_times_per_second() {
        check(10.0, false, idle_ms(Speed::Times(1.0)), IDLE_MS);
        check(10.0, false, idle_ms(Speed::Times(64.0)), IDLE_FAST_MS);
        check(10.0, false, idle_ms(Speed::Max), IDLE_FAST_MS);
    }
}
