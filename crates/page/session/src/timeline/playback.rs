//! Maps wall-clock time to virtual time.

use base::{Duration, Instant};
use protocol::{ClockState, Speed};

/// The playback state: paused or playing, the requested speed and the measured speed.
#[derive(Clone, Debug)]
pub struct Playback {
    playing: bool,
    speed: Speed,
    /// When a temporary speed ends, and the speed to return to.
    restore: Option<(Instant, Speed)>,
    /// The wall-clock and virtual times from which the clock counts.
    wall: f64,
    at: Instant,
    /// The measured speed.
    rate: f64,
    /// The wall-clock and virtual times at which the current measurement began.
    rate_wall: f64,
    rate_at: Instant,
}

const MS_PER_SECOND: f64 = 1_000.0;
const MICROS_PER_MS: f64 = 1_000.0;
/// The range of supported speeds.
const SPEED_MIN: f64 = 0.01;
const SPEED_MAX: f64 = 10_000.0;
/// The window for measuring the actual speed, in milliseconds.
const RATE_MS: f64 = 1_000.0;
/// How far the simulation may lag behind the clock, in wall-clock milliseconds. Without a backlog,
/// a simulation that is too slow would seem to catch up in its next time slice, and then sleep.
const BACKLOG_MS_MAX: f64 = 100.0;

impl Default for Playback {
    fn default() -> Playback {
        Playback::new(0.0, Instant::START)
    }
}

impl Playback {
    /// Starts playing at 1×. `wall` is the wall-clock time in milliseconds.
    pub fn new(wall: f64, at: Instant) -> Playback {
        let speed = Speed::Times(1.0);
        Playback {
            playing: true,
            speed,
            restore: None,
            wall,
            at,
            rate: 0.0,
            rate_wall: wall,
            rate_at: at,
        }
    }

    /// Returns whether the clock is running.
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// Returns the virtual time that is due at `wall`. At maximum speed, that is the end of that
    /// speed, or `None` if it has no end.
    pub fn due(&self, wall: f64) -> Option<Instant> {
        match self.speed {
            Speed::Max => self.restore.map(|(until, _)| until),
            Speed::Times(times) => {
                let passed = (wall - self.wall).max(0.0) * times * MICROS_PER_MS;
                Some(self.at + Duration::micros(passed as i64))
            }
        }
    }

    /// Returns the wall-clock milliseconds until virtual time `at` is due, or 0 if it already is.
    pub fn until(&self, at: Instant, wall: f64) -> f64 {
        match self.speed {
            Speed::Max => 0.0,
            Speed::Times(times) => {
                let whole = (at - self.at).as_secs_f64() * MS_PER_SECOND / times;
                (whole - (wall - self.wall)).max(0.0)
            }
        }
    }

    /// Resets the reference point after a pause, a speed change or a jump in time.
    pub fn anchor(&mut self, wall: f64, at: Instant) {
        self.wall = wall;
        self.at = at;
    }

    /// Notes that the simulation has only reached `at`, and drops any backlog beyond
    /// [`BACKLOG_MS_MAX`].
    pub fn fall_behind(&mut self, wall: f64, at: Instant) {
        let backlog = match (self.speed, self.due(wall)) {
            (Speed::Times(times), Some(due)) => (due - at).as_secs_f64() * MS_PER_SECOND / times,
            _ => 0.0,
        };
        self.anchor(wall - backlog.clamp(0.0, BACKLOG_MS_MAX), at);
    }

    /// Starts or pauses the clock.
    pub fn play(&mut self, playing: bool, wall: f64, at: Instant) {
        self.playing = playing;
        self.anchor(wall, at);
        self.rate_wall = wall;
        self.rate_at = at;
    }

    /// Sets the speed, clamped to the supported range. A non-finite value means 1×.
    pub fn set_speed(&mut self, speed: Speed, wall: f64, at: Instant) {
        self.speed = match speed {
            Speed::Times(times) if times.is_finite() => {
                Speed::Times(times.clamp(SPEED_MIN, SPEED_MAX))
            }
            Speed::Times(_) => Speed::Times(1.0),
            Speed::Max => Speed::Max,
        };
        self.restore = None;
        self.anchor(wall, at);
    }

    /// Plays at `speed` for `span` virtual microseconds, unless another speed is set meanwhile.
    pub fn set_speed_for(&mut self, speed: Speed, span: u64, wall: f64, at: Instant) {
        let before = self.restore.map_or(self.speed, |(_, speed)| speed);
        self.set_speed(speed, wall, at);
        self.play(true, wall, at);
        self.restore = Some((Instant(at.0.saturating_add_unsigned(span)), before));
    }

    /// Updates the measured speed, and ends a temporary speed that has expired.
    pub fn measure(&mut self, wall: f64, at: Instant) {
        if let Some((until, speed)) = self.restore
            && at >= until
        {
            self.set_speed(speed, wall, at);
        }

        let passed = wall - self.rate_wall;
        if passed >= RATE_MS {
            self.rate = at.since(self.rate_at).as_secs_f64() * MS_PER_SECOND / passed;
            self.rate_wall = wall;
            self.rate_at = at;
        }
    }

    /// Returns the state that the playback controls show.
    pub fn state(&self) -> ClockState {
        ClockState { playing: self.playing, speed: self.speed, rate: self.rate }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(speed: Speed, wall_ms: f64, want_ms: Option<i64>) {
        let mut playback = Playback::new(1_000.0, Instant::START);
        playback.set_speed(speed, 1_000.0, Instant::START);
        let due = playback.due(1_000.0 + wall_ms).map(|at| (at - Instant::START).0 / 1000);
        assert_eq!(due, want_ms);
    }

    #[test]
    fn virtual_time_is_wall_time_scaled_by_speed() {
        check(Speed::Times(1.0), 16.0, Some(16));
        check(Speed::Times(0.25), 100.0, Some(25));
        check(Speed::Times(64.0), 100.0, Some(6_400));
        check(Speed::Max, 100.0, None);
    }
    #[test]
    fn a_temporary_maximum_speed_does_not_overshoot() {
        let mut playback = Playback::new(0.0, Instant::START);
        playback.set_speed_for(Speed::Max, 2_000_000, 0.0, Instant::START);
        assert_eq!(playback.due(1.0), Some(Instant::START + Duration::secs(2)));
    }
    #[test]
    fn computes_the_wall_time_until_an_instant() {
        let mut playback = Playback::new(1_000.0, Instant::START);
        let at = Instant::START + Duration::secs(2);
        assert_eq!(playback.until(at, 1_500.0), 1_500.0);
        playback.set_speed(Speed::Times(4.0), 1_000.0, Instant::START);
        assert_eq!(playback.until(at, 1_100.0), 400.0);
        assert_eq!(playback.until(at, 9_000.0), 0.0);
    }
    #[test]
    fn a_temporary_speed_ends_unless_the_user_chose_another() {
        let after = |chosen: Option<f64>| {
            let mut playback = Playback::new(0.0, Instant::START);
            playback.set_speed_for(Speed::Times(0.25), 1_000_000, 0.0, Instant::START);
            chosen
                .into_iter()
                .for_each(|x| playback.set_speed(Speed::Times(x), 0.0, Instant::START));
            playback.measure(4_000.0, Instant::START + Duration::secs(1));
            playback.state().speed
        };
        assert_eq!([after(None), after(Some(8.0))], [Speed::Times(1.0), Speed::Times(8.0)]);
    }
    #[test]
    fn a_slow_simulation_keeps_a_limited_backlog() {
        let due_ms = |wall: f64| {
            let mut playback = Playback::new(0.0, Instant::START);
            playback.set_speed(Speed::Times(2.0), 0.0, Instant::START);
            playback.fall_behind(wall, Instant::START);
            playback.due(wall).map(|at| (at - Instant::START).0 / 1000)
        };
        assert_eq!([due_ms(30.0), due_ms(5_000.0)], [Some(60), Some(200)]);
    }
    #[test]
    fn a_nan_speed_means_real_time() {
        check(Speed::Times(f64::NAN), 16.0, Some(16));
    }
    #[test]
    fn the_rate_is_measured_over_one_second() {
        let mut playback = Playback::new(0.0, Instant::START);
        playback.measure(500.0, Instant::START + Duration::secs(20));
        assert_eq!(playback.state().rate, 0.0);
        playback.measure(1_000.0, Instant::START + Duration::secs(40));
        assert_eq!(playback.state().rate, 40.0);
    }
}
