//! When the next frame may come: a page that is busy drawing still answers its keyboard, and one on which nothing
//! happens rests.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use diagram::CROWD_FROM;
use gloo_timers::callback::Timeout;
use protocol::{Frame, Speed};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// A frame that took longer is felt. It is followed by a rest of five times its length, and by at least twenty pictures, so
/// that nineteen of twenty are in time however slow the machine is: what travels goes on travelling meanwhile.
const QUICK_MS: f64 = 30.0;
const REST_MIN_MS: f64 = 350.0;
/// A slow frame of a crowd makes two pictures late, one while it is laid out and one while it is painted. Nobody follows
/// each of so many changes, so the page rests for both.
const CROWD_RESTS: f64 = 2.0;
const REST_MAX_MS: f64 = 1_500.0;
/// While somebody types, frames come no faster than this.
const TYPING_MS: f64 = 160.0;
/// Somebody types who pressed a key so long ago.
const TYPED_MS: f64 = 600.0;
/// A frame that only moved the clock is followed by the next after so long, at the speed of a real cluster. That is most of
/// what a page costs on which nothing happens.
const CALM_MS: f64 = 315.0;
/// The same while time passes faster, and the hand of the timeline with it.
const STILL_MS: f64 = 85.0;

/// Decides when to ask the worker for the next frame.
#[derive(Clone)]
pub struct FramePacer(Rc<State>);

struct State {
    /// Tells the worker that a frame was drawn.
    ask: Box<dyn Fn(u32)>,
    /// The frame that was drawn and not yet told of.
    waiting: RefCell<Option<(u32, Timeout)>>,
    /// How long the last frame took, from its arrival to its sight.
    took: Cell<f64>,
    typed: Cell<f64>,
    /// The diagram has shown a crowd since it was opened.
    crowd: Cell<bool>,
}

impl FramePacer {
    /// Asks through this function.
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

    /// Somebody pressed a key.
    pub fn typed(&self) {
        self.0.typed.set(now_ms());
    }

    /// Somebody did something and wants to see it: the rest ends.
    pub fn wake(&self) {
        let waiting = self.0.waiting.take();
        if let Some((seq, timer)) = waiting {
            timer.cancel();
            (self.0.ask)(seq);
        }
    }

    /// A frame arrived and is about to be drawn. A hidden tab draws nothing and asks for nothing.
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
            // How long it takes to paint is known later; until then the frame before tells.
            state.took.set(state.took.get().max(now_ms() - begun));
            Timeout::new(0, move || state.took.set(now_ms() - begun)).forget();
            breath.rest(seq, idle);
        });
        // A window always gives animation frames.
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

/// How long the clock may stand still that moves alone.
fn idle_ms(speed: Speed) -> f64 {
    if matches!(speed, Speed::Times(times) if times <= 1.0) { CALM_MS } else { STILL_MS }
}

/// How long to rest after a frame: at least `idle`.
fn rest_ms(took: f64, typing: bool, idle: f64, crowd: bool) -> f64 {
    let rest = (5.0 * took).max(REST_MIN_MS) * if crowd { CROWD_RESTS } else { 1.0 };
    let busy = if took <= QUICK_MS { 0.0 } else { rest.min(REST_MAX_MS) };
    let hands = if typing && took > QUICK_MS / 2.0 { TYPING_MS } else { 0.0 };
    busy.max(hands).max(idle)
}

/// The time of the page, in milliseconds.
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
