//! Runs each scenario in `content/examples`, checks its diagram, and then fixes its problem.
//!
//! A file's header comments hold the expectations. In a summary, `…` matches anything.
//!
//! ```text
//! # after: 40s            when to check, measured from the start
//! # says: SUMMARY         the diagram's summary at that time
//! # symptom: OBJECT FIELD a field that shows the problem; see `symptoms`, also for `# act:` and `# gap:`
//! # cause: WHAT           the command or timeline entry that causes it
//! # repair: COMMAND       a command that fixes it, or `restore KEY…` to restart those nodes or components
//! # then: SUMMARY         the summary soon after the fix
//! ```
//!
//! A file that names an unknown diagram is only parsed.
//!
//! `EXAMPLES=WORD,…` runs only the files whose names contain one of the words. `DRAWINGS=DIR` skips
//! the fixes, and writes each diagram to `DIR/NAME.svg` and, at phone width, to
//! `DIR/narrow/NAME.svg`.

mod aftermath;
mod application_map;
mod large_application;
mod layout_stability;
mod network_verdicts;
mod offers;
mod problem_causes;
mod problem_summaries;
mod problems;
mod resources;
mod settings_in_use;
mod summaries;
mod symptoms;
mod time_ranges;
mod workloads;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use base::Duration;
use diagram::sample::reworded;
use diagram::{Board, Size, layout, svg};
use protocol::{
    Answer, Command, Fault, Message, Start, Subscription, TerminalCommand, TerminalMessage, View,
};

use crate::Host;
use crate::tests::true_pictures::{self, Tally};

/// Diagram sizes: with panels open, with panels collapsed, on a large screen, on a phone and on a
/// tablet.
const SIZES: [Size; 5] = [
    Size { w: 860.0, h: 460.0 },
    Size { w: 994.0, h: 580.0 },
    Size { w: 1290.0, h: 576.0 },
    NARROW,
    Size { w: 428.0, h: 790.0 },
];
/// The diagram size on a phone.
const NARROW: Size = Size { w: 390.0, h: 340.0 };
/// Maximum characters in a summary that fits above the diagram.
const SENTENCE_MAX: usize = 80;
/// A fix must take effect within this much virtual time.
const REPAIRED_WITHIN: Duration = Duration::secs(360);
const STEP: Duration = Duration::millis(500);

/// The `# key: value` lines at the top of an example file.
struct Header<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Header<'a> {
    fn of(text: &'a str) -> Header<'a> {
        let lines = text.lines().map_while(|line| line.strip_prefix("# "));
        Header(lines.filter_map(|line| line.split_once(": ")).collect())
    }

    fn get(&self, name: &str) -> &'a str {
        self.0.get(name).unwrap_or_else(|| panic!("the header has no {name:?}"))
    }
}

/// A headless page that shows one diagram.
struct Page {
    host: Host,
    wall: f64,
    at: Duration,
    view: View,
    board: Board,
    printed: String,
    log: Vec<protocol::LogLine>,
    code: Option<i32>,
    problems: protocol::ProblemList,
    table: protocol::ResourceTable,
}

impl Page {
    fn open(text: &str) -> Page {
        let mut page = Page {
            host: Host::default(),
            wall: 0.0,
            at: Duration::ZERO,
            view: View::Cluster,
            board: Board::default(),
            printed: String::new(),
            log: Vec::new(),
            code: None,
            problems: Default::default(),
            table: Default::default(),
        };
        page.host.handle(Command::Boot { start: Start::File(text.into()) }, &|| 0.0, &|| 0.0);
        let mut shown = None;
        for message in page.host.take() {
            match message {
                Message::Ready { show, .. } => shown = show,
                Message::Refused { reason: why } | Message::Notice { text: why } => panic!("{why}"),
                _ => {}
            }
        }
        let shown: Subscription = shown.expect("the file has a view");
        page.view = shown.view;
        page.send(Command::Subscribe(vec![shown]));
        page
    }

    fn send(&mut self, command: Command) {
        let wall = self.wall;
        self.host.handle(command, &|| wall, &|| 0.0);
        self.receive();
    }

    fn receive(&mut self) {
        for message in self.host.take() {
            match message {
                Message::Frame(frame) => {
                    self.at = Duration::micros(frame.at as i64);
                    self.log.extend(frame.log.iter().cloned());
                    for view in frame.views.iter().filter(|view| view.view == self.view) {
                        self.board.apply(view);
                    }
                    let wall = self.wall;
                    self.host.handle(Command::Ack { seq: frame.seq }, &|| wall, &|| 0.0);
                }
                Message::Terminal(TerminalMessage::Printed { text, code, .. }) => {
                    self.printed.push_str(&text);
                    self.code = code;
                }
                Message::Problems(problems) => self.problems = problems,
                Message::Resources(table) => self.table = *table,
                Message::Crashed { message, .. } => panic!("the simulator crashed: {message}"),
                _ => {}
            }
        }
    }

    /// Advances virtual time to `at`, in steps.
    fn until(&mut self, at: Duration) {
        loop {
            let wall = self.wall;
            self.host.slice(&|| wall);
            self.receive();
            let left = at.0 - self.at.0;
            if left <= 0 {
                return;
            }
            self.wall += left.min(STEP.0) as f64 / 1e3;
        }
    }

    /// Advances time until `holds` is true. Returns false if that takes longer than `most`.
    fn waits(&mut self, most: Duration, holds: impl Fn(&Page) -> bool) -> bool {
        let end = self.at + most;
        while !holds(self) {
            if self.at >= end {
                return false;
            }
            self.until(self.at + STEP);
        }
        true
    }

    /// Runs a terminal command until it exits. Fails on a nonzero exit code.
    fn run(&mut self, line: &str) -> Result<(), String> {
        (self.printed, self.code) = (String::new(), None);
        self.send(Command::Terminal(TerminalCommand::Run { id: 1, line: line.into() }));
        self.waits(Duration::secs(60), |page| page.code.is_some());
        match self.code {
            Some(0) => Ok(()),
            code => Err(format!("{line}\n  ended with {code:?}: {}", self.printed.trim())),
        }
    }

    /// Applies the fix from a `# repair:` line.
    fn repair(&mut self, how: &str) -> Result<(), String> {
        let Some(keys) = how.strip_prefix("restore ") else { return self.run(how) };
        for key in keys.split(' ') {
            let key = key.to_owned();
            let on = if key.starts_with("node/") { Fault::NodeOn(key) } else { Fault::Plug(key) };
            self.send(Command::Fault(on));
        }
        Ok(())
    }

    /// Writes the diagram to `dir` as SVG, at desktop and phone width.
    fn draw(&self, dir: &Path, name: &str) {
        for (size, dir) in [(Size { w: 900.0, h: 480.0 }, dir), (NARROW, &dir.join("narrow"))] {
            let scene = layout(self.view, &self.board, size);
            let text = svg(&scene.still(&self.board.pulses), self.answer(), diagram::STYLE);
            std::fs::create_dir_all(dir).unwrap();
            std::fs::write(dir.join(format!("{name}.svg")), text).unwrap();
        }
    }

    /// Compares all diagrams with the API objects. The page's own also shows recent history.
    fn check_pictures(&self, state: &str, tally: &Mutex<Tally>) -> Vec<String> {
        let cluster = self.host.run().unwrap().cluster();
        let shown = Subscription::new(self.view, self.board.focus.clone());
        let mut found = true_pictures::check_all(cluster, &shown);
        found.merge(true_pictures::check_board(cluster, self.view, &self.board));

        let errors = found.errors();
        tally.lock().unwrap().add(state, found);
        errors
    }

    fn answer(&self) -> &Answer {
        &self.board.answer
    }
}

/// Returns unusual names that stress text layout, each with a description.
fn unusual_names() -> [(&'static str, String); 6] {
    [
        ("with names of 253 characters, ", "w".repeat(253)),
        ("with names of 253 narrow characters, ", "i.".repeat(126)),
        ("with names of one character, ", "a".into()),
        ("with many words, ", "the quick brown fox ".repeat(40)),
        ("in Chinese, ", "名前がとても長いサービス".repeat(9)),
        ("from right to left, ", "خدمة الويب الطويلة ".repeat(9)),
    ]
}

/// Returns the labels that overlap or overflow, at each size.
fn layout_errors(what: &str, view: View, board: &Board) -> Vec<String> {
    let at = |size: Size| {
        let faults = layout(view, board, size).faults();
        faults.into_iter().map(move |fault| format!("{what}at {}x{}: {fault}", size.w, size.h))
    };
    SIZES.into_iter().flat_map(at).collect()
}

/// Returns whether `text` matches `wanted`, in which `…` matches anything.
fn fits(text: &str, wanted: &str) -> bool {
    let mut parts = wanted.split('…');
    let Some(mut rest) = text.strip_prefix(parts.next().unwrap_or_default()) else { return false };
    let mut last = "";
    for part in parts {
        let Some(at) = rest.find(part) else { return false };
        (rest, last) = (&rest[at + part.len()..], part);
    }
    rest.is_empty() || wanted.ends_with('…') || (!last.is_empty() && text.ends_with(last))
}

/// Returns whether `line` is a read-only kubectl command.
fn asks(line: &str) -> bool {
    let verb = line.split(' ').nth(1).unwrap_or_default();
    line.starts_with("kubectl ") && matches!(verb, "logs" | "describe" | "get" | "events" | "auth")
}

/// Runs an example and returns all failed expectations.
fn play(name: &str, text: &str, drawings: Option<&Path>, tally: &Mutex<Tally>) -> Vec<String> {
    let head = Header::of(text);
    let scenario = scenario::Scenario::parse(text).unwrap_or_else(|error| panic!("{error}"));
    let shown = scenario.view.expect("the file has a view");
    if View::named(&shown.diagram).is_none() {
        return Vec::new();
    }
    let after = scenario::parse_span(head.get("after")).expect("`after` is a length of time");
    let (says, repair) = (head.get("says"), head.get("repair"));
    head.get("cause");

    let mut wrong = Vec::new();
    let mut page = Page::open(text);
    page.until(after);
    let answer = page.answer().clone();
    if !fits(&answer.text, says) {
        wrong.push(format!("says {:?}, not {says:?}", answer.text));
    }
    if answer.text.chars().count() > SENTENCE_MAX {
        wrong.push(format!("{:?} is too long", answer.text));
    }
    wrong.extend(layout_errors("", page.view, &page.board));
    if let Some(dir) = drawings {
        page.draw(dir, name);
        return wrong;
    }

    wrong.extend(page.check_pictures(name, tally));
    wrong.extend(layout_stability::stability_errors(page.view, &page.board));
    for (what, words) in unusual_names() {
        wrong.extend(layout_errors(what, page.view, &reworded(&page.board, &words)));
    }

    let scene = layout(page.view, &page.board, SIZES[0]);
    let links = scene.figures().filter_map(|figure| figure.run.as_deref());
    let is_help = |line: &&str| answer.help.iter().any(|help| help.line == **line);
    for line in links.filter(|line| asks(line) && !is_help(line)) {
        wrong.extend(page.run(line).err());
        if page.printed.trim().is_empty() {
            wrong.push(format!("{line} prints nothing"));
        }
    }

    for help in &answer.help {
        if asks(&help.line) {
            match page.run(&help.line) {
                Ok(()) if page.printed.trim().is_empty() => {
                    wrong.push(format!("{} prints nothing", help.line));
                }
                result => wrong.extend(result.err()),
            }
        } else if help.line != repair {
            let mut other = Page::open(text);
            other.until(after);
            wrong.extend(other.run(&help.line).err());
            if !other.waits(REPAIRED_WITHIN, |page| !page.answer().help.contains(help)) {
                wrong.push(format!("{} does not help", help.line));
            }
        }
    }

    wrong.extend(page.repair(repair).err());
    let then = head.get("then");
    if !page.waits(REPAIRED_WITHIN, |page| fits(&page.answer().text, then)) {
        wrong.push(format!("then says {:?}, not {then:?}", page.answer().text));
    }
    wrong.extend(page.check_pictures(name, tally));
    wrong
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

#[test]
fn every_example_shows_its_problem_and_can_be_fixed() {
    let drawings = std::env::var_os("DRAWINGS").map(PathBuf::from);
    let tally = Mutex::default();
    each(|name, text| play(name, text, drawings.as_deref(), &tally));
    tally.into_inner().unwrap().assert_true();
}

/// Calls `play` on every example in parallel, and asserts that it reports no problems.
fn each(play: impl Fn(&str, &str) -> Vec<String> + Sync) {
    let only = std::env::var("EXAMPLES").unwrap_or_default();
    let files = std::fs::read_dir(root().join("content/examples")).unwrap();
    let mut files: Vec<PathBuf> = files.map(|entry| entry.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|end| end == "yaml"));
    files.sort();

    let name_of = |path: &Path| path.file_stem().unwrap().to_string_lossy().into_owned();
    files.retain(|path| only.split(',').any(|word| name_of(path).contains(word)));

    let wrong = sweep::in_parallel(sweep::sample(files), |path| {
        let name = name_of(&path);
        let text = std::fs::read_to_string(&path).unwrap();
        let played = catch_unwind(AssertUnwindSafe(|| play(&name, &text)));
        let found = played.unwrap_or_else(|_| vec!["panicked, see above".into()]);
        found.iter().map(|what| format!("{name}: {what}")).collect::<Vec<_>>()
    });

    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn an_ellipsis_matches_anything() {
    assert!(fits("It starts again in 6 s.", "It starts again in … s."));
    assert!(fits("It starts again in 6 s.", "It starts…"));
    assert!(!fits("It starts again in 6 s.", "It starts"));
    assert!(!fits("It starts again in 6 s.", "It stops…"));
}
