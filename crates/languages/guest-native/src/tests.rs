//! Tests of the guest's limits and snapshots, without the Node.js API.

use guest::{Budget, Process, Stop, System, Turn};

/// Evaluates each event, and passes its value or exception to the host.
const SCRIPT: &str = r#"
    globalThis.__dispatch = (code) => {
        try { __host(String(__evaluate(code, "event.js", false))); }
        catch (error) { __host(String(error)); }
    };
    globalThis.__settle = () => false;
    globalThis.__rejection = (promise, reason, isHandled) => __host(`${reason} ${isHandled}`);
    globalThis.__resolveModule = (parent, specifier) => `/${specifier}`;
    globalThis.__loadModule = (name) => `export default "${name}"`;
"#;

const BUDGET: Budget = Budget { fuel: 5_000_000, memory_bytes: 12 << 20 };

#[derive(Default)]
struct Recorder(Vec<String>);

impl System for Recorder {
    fn call(&mut self, request: &str, _: u64) -> Option<String> {
        self.0.push(request.to_owned());
        (request != "exit").then(|| request.to_uppercase())
    }

    fn now_ns(&mut self, _: u64) -> u64 {
        86_400_000_000_000
    }
}

fn start() -> Process {
    crate::install();
    Process::from_script(SCRIPT.as_bytes()).unwrap()
}

fn run(process: &mut Process, code: &str) -> (String, Turn) {
    let mut recorder = Recorder::default();
    let turn = process.dispatch(code, BUDGET, &mut recorder);
    (recorder.0.join("|"), turn)
}

#[track_caller]
fn check(code: &str, expected_calls: &str, expected_stop: Option<Stop>) {
    let (calls, turn) = run(&mut start(), code);
    assert_eq!((calls.as_str(), turn.stop), (expected_calls, expected_stop), "{code}");
}

#[test]
fn the_guest_calls_its_system() {
    check("__host('ä')", "ä|Ä", None);
    check("new Date().toISOString()", "1970-01-02T00:00:00.000Z", None);
    check("try { __host('exit') } finally { __host('later') }", "exit", Some(Stop::Halted));
}

#[test]
fn promises_and_modules_finish_within_the_event() {
    check("import('a').then((module) => __host(module.default)); 1", "1|/a", None);
    check("Promise.reject('no').catch(() => {}); 1", "no false|no true|1", None);
}

#[test]
fn text_converts_as_in_nodejs() {
    check(r"new Uint8Array(__encode('é\ud800'))", "195,169,239,191,189", None);
    check("__decode(new Uint8Array([97, 255]).buffer) + __decode(__encode(''))", "a\u{fffd}", None);
}

#[test]
fn only_our_bundles_load() {
    check("__bundle('../index.html')", "Error: Orrery doesn't include ../index.html", None);
}

#[test]
fn endless_work_runs_out_of_fuel() {
    check("for (;;) {}", "", Some(Stop::OutOfFuel));
    check("for (;;) Date.now()", "", Some(Stop::OutOfFuel));
    check("/(a+)+b/.test('a'.repeat(60))", "", Some(Stop::OutOfFuel));
    check("(function again() { Promise.resolve().then(again) })(); 1", "1", Some(Stop::OutOfFuel));
    check("const bytes = new Uint8Array(4e6); for (;;) bytes.fill(1)", "", Some(Stop::OutOfFuel));
}

#[test]
fn endless_allocation_runs_out_of_memory() {
    check("for (const all = []; ; ) all.push(new Uint8Array(1e6))", "", Some(Stop::OutOfMemory));
}

#[test]
fn endless_recursion_never_overflows_the_host_stack() {
    let overflow = "RangeError: Maximum call stack size exceeded";
    check("(function again() { again() })()", overflow, None);
    check("(function again() { [1].forEach(again) })()", overflow, None);
    check("JSON.parse('['.repeat(1e5))", overflow, None);
    check("(function sum(n) { return n && n + sum(n - 1) })(250)", "31375", None);

    let through_host = "function again() { __evaluate('again()', 'a', false) } again()";
    check(through_host, "", Some(Stop::StackOverflow));
}

#[test]
fn clones_are_independent_and_exact_after_eviction() {
    let grow = "items.push(new Uint8Array(3e5).fill(items.length)); items.map((item) => item[9])";
    let mut original = start();
    run(&mut original, "var items = []");

    // There are more clones than instances, and one instance has trapped with a larger memory.
    let mut clones = vec![original.clone(); 40];
    run(&mut original.clone(), "for (;;) items.push(new Uint8Array(1e6).fill(7))");

    for expected_items in ["0", "0,1", "0,1,2"] {
        let expected = run(&mut original, grow);
        assert_eq!(expected.0, expected_items);

        for clone in &mut clones {
            assert_eq!(run(clone, grow), expected);
            assert_eq!(clone.memory_bytes(), original.memory_bytes());
        }
    }
    assert!((900_000..1_000_000).contains(&original.heap_growth_bytes()));
}

#[test]
fn the_nodejs_api_loads() {
    crate::install();
    assert_eq!(Process::start(&[]).unwrap().heap_growth_bytes(), 0);
}
