//! The helpers with which the unit tests drive the headless page.

mod headless;

use std::panic::{AssertUnwindSafe, catch_unwind};

pub(crate) use headless::Page;
use protocol::{Command, Kind, ReplayedEntry, Start, Subscription, TerminalCommand, View};

use crate::{CrashRecord, Host};

/// The version that hosts report in tests.
pub(crate) const VERSION: &str = "1.0.0+test";

impl Page {
    pub(crate) fn open(start: Start) -> Page {
        Page::open_on(Host::new(VERSION), start)
    }

    pub(crate) fn open_on(host: Host, start: Start) -> Page {
        let mut page = Page { host, ..Page::default() };
        page.send(Command::Boot { start });
        page.look_at(View::Deployment);
        page
    }

    pub(crate) fn look_at(&mut self, view: View) {
        let views = [View::Cluster, view].map(|view| Subscription::new(view, None));
        self.send(Command::Subscribe(views.to_vec()));
    }

    fn on_refusal(&mut self, reason: String) {
        self.refused = reason;
    }

    /// Advances the wall clock by `ms` milliseconds, running time slices.
    pub(crate) fn pass(&mut self, ms: f64) {
        let end = self.wall.get() + ms;
        while self.wall.get() < end {
            self.tick(10.0);
        }
    }

    /// Runs one time slice on a slow machine, where each read of the clock takes 10 ms.
    pub(crate) fn run_slow_slice(&mut self) {
        let slow = || self.wall.replace(self.wall.get() + 10.0);
        self.host.slice(&slow);
        self.receive();
    }

    /// Runs slow time slices until the seek finishes, and returns their number.
    pub(crate) fn finish_seek_slowly(&mut self) -> u32 {
        let mut pieces = 0;
        while self.is_seeking() {
            self.run_slow_slice();
            pieces += 1;
        }
        pieces
    }

    /// Advances time until `holds` is true. Panics after a minute on the fake clock.
    pub(crate) fn until(&mut self, what: &str, holds: impl Fn(&Page) -> bool) {
        for _ in 0..600 {
            if holds(self) {
                return;
            }
            self.pass(100.0);
        }
        let items: Vec<String> = self
            .items
            .get(&View::Cluster)
            .map(|items| items.values().map(|i| format!("{} {:?}", i.key, i.state)).collect())
            .unwrap_or_default();
        for item in self.items.get(&View::Service).into_iter().flat_map(|items| items.values()) {
            println!("{:?} {} {:?}", item.kind, item.key, item.state);
        }
        panic!("timed out waiting for: {what}\n{}\n{}", items.join("\n"), self.terminal);
    }

    pub(crate) fn words(&self, kind: Kind, prefix: &str) -> Vec<String> {
        let all = self.items.get(&View::Cluster).into_iter().flat_map(|items| items.values());
        all.filter(|item| item.kind == kind && item.name.starts_with(prefix))
            .map(|item| item.state.word.clone())
            .collect()
    }

    pub(crate) fn is_seeking(&self) -> bool {
        self.host.run().is_some_and(|run| self.host.state.timeline.is_seeking(run))
    }

    pub(crate) fn pods(&self) -> Vec<String> {
        let all = self.items.get(&View::Cluster).into_iter().flat_map(|items| items.values());
        all.filter(|item| item.kind == Kind::Pod).map(|item| item.key.clone()).collect()
    }

    pub(crate) fn alive(&self) -> bool {
        self.words(Kind::Node, "node-") == ["Ready"; 3]
            && self.words(Kind::Pod, "web-") == ["Running"; 3]
    }

    pub(crate) fn run(&mut self, line: &str) {
        self.terminal.clear();
        self.code = None;
        self.send(Command::Terminal(TerminalCommand::Run { id: 1, line: line.into() }));
    }

    /// Returns the transcript that the run opened with, as text.
    pub(crate) fn transcript(&self) -> String {
        let text = |entry: &ReplayedEntry| match entry {
            ReplayedEntry::Command(command) => format!("$ {}\n{}", command.line, command.text),
            ReplayedEntry::Note(note) => format!("# {note}\n"),
        };
        self.replayed.iter().map(text).collect()
    }

    /// Runs a terminal command until it exits.
    pub(crate) fn finish(&mut self, line: &str) {
        self.run(line);
        self.until(line, |page| page.code.is_some());
    }
}

pub(crate) fn running() -> Page {
    let mut page = Page::open(Start::Default);
    page.until("a running cluster", Page::alive);
    page
}

/// Crashes the host and returns the crash report.
pub(crate) fn crash(page: &mut Page) -> String {
    let command = Command::Terminal(TerminalCommand::Run { id: 9, line: "orrery crash".into() });
    page.record.before(&page.host, &command);
    let host = &mut page.host;
    let crashed = catch_unwind(AssertUnwindSafe(|| host.handle(command, &|| 0.0, &|| 0.0)));
    let panic_message =
        crashed.expect_err("the simulator panics").downcast::<String>().expect("a sentence");
    page.record.report(VERSION, &panic_message).write()
}
