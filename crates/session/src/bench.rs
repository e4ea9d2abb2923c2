//! The in-browser benchmark: the equivalent of `orrery bench`, run in the worker.

use base::{Duration, Instant};
use cluster::bench::{Scale, Traffic, fill};

/// How long the idle speed is measured, in wall-clock milliseconds.
const IDLE_MS: f64 = 500.0;
/// Number of cluster clones to average over.
const COPIES: usize = 10;
/// Number of Pods in the request benchmark, and the seconds that each measurement takes.
const ASKED: usize = 10;
const SPAN: f64 = 1.0;

/// Fills a cluster with Pods and returns the measurements as JSON. `clock` returns wall-clock
/// milliseconds.
pub fn run(nodes: u32, pods: u32, clock: &dyn Fn() -> f64, memory: &dyn Fn() -> f64) -> String {
    let begun = clock();
    let mut scale = Scale::new(nodes as usize, pods as usize, 1);
    let built = clock();
    let result = fill(&mut scale);
    let wall_s = (clock() - built) / 1e3;
    let passed = (scale.cluster.now() - Instant::START).as_secs_f64();
    let outcome = match result {
        Ok(span) => format!(
            "\"virtual_s\":{:.3},\"pods_per_s\":{:.1},\"idle_speed\":{:.0},\"copy_ms\":{:.1}{}",
            span.as_secs_f64(),
            f64::from(pods) / wall_s.max(1e-9),
            idle_speed(&mut scale, clock),
            copy_ms(&scale, clock),
            requests(clock),
        ),
        Err(why) => format!("\"error\":{}", quoted(&why)),
    };
    format!(
        "{{\"nodes\":{nodes},\"pods\":{pods},\"build_s\":{:.3},\"wall_s\":{wall_s:.3},\
         \"cluster_s\":{passed:.3},\"running\":{},\"events\":{},\"memory_bytes\":{:.0},{outcome}}}",
        (built - begun) / 1e3,
        scale.running(),
        scale.cluster.events_done(),
        memory(),
    )
}

/// Measures virtual seconds per wall-clock second for an idle cluster.
fn idle_speed(scale: &mut Scale, clock: &dyn Fn() -> f64) -> f64 {
    let (begun, mut span) = (clock(), Duration::ZERO);
    loop {
        scale.cluster.run_for(Duration::secs(10));
        span = span + Duration::secs(10);
        let passed = clock() - begun;
        if passed >= IDLE_MS {
            return span.as_secs_f64() / (passed / 1e3);
        }
    }
}

/// Measures the milliseconds to clone the cluster, which is the cost of one history checkpoint.
fn copy_ms(scale: &Scale, clock: &dyn Fn() -> f64) -> f64 {
    let begun = clock();
    let copies: Vec<_> = (0..COPIES).map(|_| scale.cluster.clone()).collect();
    (clock() - begun) / copies.len() as f64
}

/// Measures requests per second through a ClusterIP, and returns the result as additional JSON
/// fields.
fn requests(clock: &dyn Fn() -> f64) -> String {
    let rates = Traffic::new(ASKED, 1).and_then(|mut all| all.rates(SPAN, &|| clock() / 1e3));
    rates.map_or_else(
        |why| format!(",\"error\":{}", quoted(&why)),
        |(plain, traced)| format!(",\"requests_per_s\":{plain:.0},\"traced_per_s\":{traced:.0}"),
    )
}

fn quoted(text: &str) -> String {
    let safe: String =
        text.chars().filter(|c| !c.is_control() && *c != '"' && *c != '\\').collect();
    format!("\"{safe}\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_measurements_for_a_small_cluster() {
        let wall = std::cell::Cell::new(0.0);
        let clock = || {
            wall.set(wall.get() + 500.0);
            wall.get()
        };
        let json = run(3, 30, &clock, &|| 0.0);
        assert!(json.contains("\"running\":30"), "{json}");
        assert!(json.contains("\"pods_per_s\":60.0"), "{json}");
        assert!(json.contains("\"idle_speed\":20"), "{json}");
        assert!(json.contains("\"requests_per_s\":40000,\"traced_per_s\":200}"), "{json}");
    }
}
