//! Throttles frame requests to keep input responsive and idle CPU usage low.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use diagram::CROWD_FROM;
use gloo_timers::callback::Timeout;
use protocol::{Frame, Speed};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// A frame that takes longer than this is slow. It's followed by a pause of five times its
/// duration, and of at least 20 display refreshes, so that 19 of 20 refreshes are on time on any
/// machine. Animations keep running during the pause.
const QUICK_MS: f64 = 30.0;
const REST_MIN_MS: f64 = 350.0;
/// Pause multiplier for large diagrams, where a slow frame delays two refreshes: one for layout and
/// one for painting.
const CROWD_RESTS: f64 = 2.0;
const REST_MAX_MS: f64 = 1_500.0;
/// The minimum interval between frames while the user is typing.
const TYPING_MS: f64 = 160.0;
/// How long after a key press the user still counts as typing.
const TYPED_MS: f64 = 600.0;
/// The pause after a frame that only advanced the clock, at real-time speed or slower. These frames
/// are most of an idle page's CPU usage.
const CALM_MS: f64 = 315.0;
/// The pause after a frame that only advanced the clock, at higher speeds.
const STILL_MS: f64 = 85.0;

/// Decides when to ask the worker for the next frame.
#[derive(Clone)]
pub struct FramePacer(Rc<State>);

struct State {
    /// Acknowledges a frame, which allows the worker to send the next one.
    ask: Box<dyn Fn(u32)>,
    /// The frame that was drawn but not yet acknowledged, and the timer that will acknowledge it.
    waiting: RefCell<Option<(u32, Timeout)>>,
    /// How long the last frame took from arrival to paint, in milliseconds.
    took: Cell<f64>,
    typed: Cell<f64>,
    /// Whether the diagram has had a large batch of changes since it was opened.
    crowd: Cell<bool>,
}

impl FramePacer {
    /// Creates a pacer that acknowledges frames by calling `ask` with their sequence number.
    pub fn new(ask: impl Fn(u32) + 'static) -> FramePacer {
        let ask = Box::new(ask);
        let (took, typed) = (Cell::new(0.0), Cell::new(f64::NEG_INFINITY));
        FramePacer(Rc::new(State {
            ask,
            waiting: RefCell::default(),
            took,
            typed,
            crowd: Cell::default(),
        }))
    }

    /// Records a key press.
    pub fn typed(&self) {
        self.0.typed.set(now_ms());
    }

    /// Ends the current pause, so that the result of a user action appears immediately.
    pub fn wake(&self) {
        let waiting = self.0.waiting.take();
        if let Some((seq, timer)) = waiting {
            timer.cancel();
            (self.0.ask)(seq);
        }
    }

    /// Schedules the acknowledgment of a frame that is about to be drawn. A hidden tab gets no
    /// animation frames, so it requests no more.
    pub fn drawing(&self, frame: &Frame) {
        let Some(window) = web_sys::window() else { return };
        let (seq, begun) = (frame.seq, now_ms());
        let still = frame.views.is_empty() && frame.log.is_empty() && frame.clock.playing;
        let idle = if still { idle_ms(frame.clock.speed) } else { 0.0 };
        for view in &frame.views {
            let stays = self.0.crowd.get() && view.reset.is_none();
            self.0.crowd.set(stays || view.ops.len() >= CROWD_FROM);
        }
        let breath = self.clone();
        let drawn = Closure::once_into_js(move || {
            let state = breath.0.clone();
            // The paint time isn't known yet, so use the previous frame's duration as an estimate.
            state.took.set(state.took.get().max(now_ms() - begun));
            Timeout::new(0, move || state.took.set(now_ms() - begun)).forget();
            breath.rest(seq, idle);
        });
        // Requesting an animation frame can't fail.
        let _ = window.request_animation_frame(drawn.unchecked_ref());
    }

    fn rest(&self, seq: u32, idle: f64) {
        let typing = now_ms() - self.0.typed.get() < TYPED_MS;
        let ms = rest_ms(self.0.took.get(), typing, idle, self.0.crowd.get());
        if ms == 0.0 {
            return (self.0.ask)(seq);
        }
        let breath = self.clone();
        let timer = Timeout::new(ms as u32, move || {
            if let Some((seq, _)) = breath.0.waiting.take() {
                (breath.0.ask)(seq);
            }
        });
        *self.0.waiting.borrow_mut() = Some((seq, timer));
    }
}

/// Returns the pause after a frame that only advanced the clock.
fn idle_ms(speed: Speed) -> f64 {
    if matches!(speed, Speed::Times(times) if times <= 1.0) { CALM_MS } else { STILL_MS }
}

/// Returns the pause after a frame that took `took` milliseconds. The result is at least `idle`.
fn rest_ms(took: f64, typing: bool, idle: f64, crowd: bool) -> f64 {
    let rest = (5.0 * took).max(REST_MIN_MS) * if crowd { CROWD_RESTS } else { 1.0 };
    let busy = if took <= QUICK_MS { 0.0 } else { rest.min(REST_MAX_MS) };
    let hands = if typing && took > QUICK_MS / 2.0 { TYPING_MS } else { 0.0 };
    busy.max(hands).max(idle)
}

/// Returns `performance.now()`, in milliseconds.
pub fn now_ms() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.map_or(0.0, |performance| performance.now())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(took: f64, typing: bool, idle: f64, want: f64) {
        assert_eq!(rest_ms(took, typing, idle, false), want);
    }

    #[test]
    fn quick_frames_follow_each_other() {
        check(16.0, false, 0.0, 0.0);
        check(8.0, true, 0.0, 0.0);
    }
    #[test]
    fn slow_ones_leave_the_page_to_itself_for_longer_than_they_took() {
        check(31.0, false, 0.0, REST_MIN_MS);
        check(80.0, false, 0.0, 400.0);
        check(2_000.0, false, 0.0, REST_MAX_MS);
    }
    #[test]
    fn those_of_a_crowd_for_twice_as_long() {
        let rests = [16.0, 31.0, 2_000.0].map(|took| rest_ms(took, false, 0.0, true));
        assert_eq!(rests, [0.0, 2.0 * REST_MIN_MS, REST_MAX_MS]);
    }
    #[test]
    fn hands_on_the_keyboard_come_first() {
        check(16.0, true, 0.0, TYPING_MS);
        check(60.0, true, 0.0, REST_MIN_MS);
    }
    #[test]
    fn a_clock_that_moves_alone_does_so_a_few_times_a_second() {
        check(10.0, false, idle_ms(Speed::Times(1.0)), CALM_MS);
        check(10.0, false, idle_ms(Speed::Times(64.0)), STILL_MS);
        check(10.0, false, idle_ms(Speed::Max), STILL_MS);
    }
}
