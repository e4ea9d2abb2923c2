//! Catches panics and hangs, and saves the inputs that cause them in `target/fuzz/`.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{Seek, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{LazyLock, Mutex};
use std::time::{Duration, Instant};

use anyhow::Result;

/// The CPU time after which one input counts as a hang.
const HANG_SECONDS: f64 = 10.0;

static INPUTS: AtomicU64 = AtomicU64::new(0);
static CPU_MS: AtomicU64 = AtomicU64::new(0);
/// The place and the message of the last panic.
static PANIC: Mutex<(String, String)> = Mutex::new((String::new(), String::new()));

/// Returns the CPU time of this process, or the elapsed time where `/proc` doesn't exist.
pub fn cpu_seconds() -> f64 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    let elapsed = START.elapsed().as_secs_f64();
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
    // User and system time are the 12th and 13th fields after the name, in hundredths of a second.
    let ticks = |(_, fields): (_, &str)| {
        fields.split(' ').skip(11).take(2).map(|n| n.parse::<f64>().ok()).sum()
    };
    stat.rsplit_once(") ").and_then(ticks).map_or(elapsed, |ticks: f64| ticks / 100.0)
}

/// Supervises the inputs of one target.
pub struct Watchdog {
    /// The file with the current input, which survives an abort.
    path: PathBuf,
    file: File,
    /// The places in the source code that have panicked.
    places: BTreeSet<String>,
}

impl Watchdog {
    pub fn start(target: &str) -> Result<Watchdog> {
        let directory = crate::corpus::root().join("target/fuzz");
        std::fs::create_dir_all(&directory)?;
        let path = directory.join(format!("{target}.last"));
        std::panic::set_hook(Box::new(|info| {
            let place = info.location().map(ToString::to_string).unwrap_or_default();
            let message = info.payload_as_str().unwrap_or_default().chars().take(300).collect();
            *PANIC.lock().expect("the hook doesn't panic") = (place, message);
        }));
        let shown = path.display().to_string();
        std::thread::spawn(move || watch(&shown));
        Ok(Watchdog { file: File::create(&path)?, path, places: BTreeSet::new() })
    }

    /// Records the input that is about to run.
    pub fn begin(&mut self, input: &[u8]) -> Result<()> {
        INPUTS.fetch_add(1, Relaxed);
        self.file.rewind()?;
        self.file.write_all(input)?;
        Ok(self.file.set_len(input.len() as u64)?)
    }

    /// Runs the code under test, and returns whether it didn't panic. Each place is reported once.
    pub fn catch(&mut self, run: impl FnOnce()) -> Result<bool> {
        if catch_unwind(AssertUnwindSafe(run)).is_ok() {
            return Ok(true);
        }
        let (place, message) = PANIC.lock().expect("the hook doesn't panic").clone();
        if self.places.insert(place.clone()) {
            let saved = self.path.with_extension(format!("panic-{}", self.places.len()));
            std::fs::copy(&self.path, &saved)?;
            println!("panic at {place}: {message}\n  input: {}", saved.display());
        }
        Ok(false)
    }

    pub fn panics(&self) -> usize {
        self.places.len()
    }

    /// Returns the CPU time so far, without a system call.
    pub fn seconds(&self) -> f64 {
        CPU_MS.load(Relaxed) as f64 / 1e3
    }
}

/// Ends the process if one input takes too long.
fn watch(path: &str) {
    let (mut input, mut since) = (0, cpu_seconds());
    loop {
        std::thread::sleep(Duration::from_millis(200));
        let (current, now) = (INPUTS.load(Relaxed), cpu_seconds());
        CPU_MS.store((now * 1e3) as u64, Relaxed);
        if current != input {
            (input, since) = (current, now);
        } else if now - since > HANG_SECONDS {
            println!("hang: input {input} took over {HANG_SECONDS} CPU seconds\n  input: {path}");
            std::process::exit(1);
        }
    }
}
