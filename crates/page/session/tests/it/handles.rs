//! Checks the command and the effect of every handle, by using the knobs that the page would draw.

mod autoscaler;
mod config;
mod cronjob;
mod daemonset;
mod deployment;
mod ingress;
mod job;
mod labels;
mod namespace;
mod network_policy;
mod nodes;
mod pod;
mod preview;
mod rbac;
mod service;
mod shop;
mod statefulset;
mod storage;

use protocol::{Command, Effect, Handle, HandleKind, Subscription, View};

use crate::page::Page;
use crate::panes::{PLAY, Pane};

/// The time in which Pods start and controllers react.
const SETTLE_MS: u64 = 15_000;

/// A cluster of three nodes that shows one diagram.
pub struct Demo {
    pub page: Page,
    view: View,
}

impl Demo {
    /// Runs commands on an empty cluster, and shows the diagram of the object with the key `focus`.
    pub fn new(commands: &[&str], view: View, focus: Option<&str>) -> Demo {
        let scenario = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: handles}\ncluster: {nodes: 3}\n";
        let mut demo = Demo { page: Page::open(scenario.into()), view };
        for command in commands {
            demo.run(command);
        }

        demo.page.pass(SETTLE_MS);
        demo.page.show(vec![Subscription::new(view, focus.map(Into::into))]);
        demo
    }

    /// Runs a command that must succeed, and returns its output.
    pub fn run(&mut self, command: &str) -> String {
        let (code, output) = self.page.run(command);
        assert_eq!(code, 0, "{command}\n{output}");
        output.trim().to_owned()
    }

    /// Returns a field of an object, such as `get("deployment web", ".spec.replicas")`.
    pub fn get(&mut self, object: &str, path: &str) -> String {
        self.run(&format!("kubectl get {object} -o jsonpath='{{{path}}}'"))
    }

    /// Returns the diagram's summary.
    pub fn summary(&self) -> &protocol::Answer {
        &self.page.boards[&self.view].answer
    }

    /// Returns the diagram's text, with a space between its lines.
    pub fn drawn_text(&self) -> String {
        self.text_in(PLAY)
    }

    /// Like [`Demo::drawn_text`], in another pane. A wide one has longer captions.
    pub fn text_in(&self, pane: Pane) -> String {
        let (scene, _) = pane.draw(self.view, &self.page.boards[&self.view]);
        scene.texts().into_iter().map(|(text, _)| text).collect::<Vec<_>>().join(" ")
    }

    /// Returns where the objects of a kind are drawn, by name.
    pub fn places(&self, kind: protocol::Kind) -> base::BTreeMap<String, diagram::Area> {
        let (scene, _) = PLAY.draw(self.view, &self.page.boards[&self.view]);
        let items = scene.items().filter(|item| item.kind == kind);
        items.map(|item| (item.name.clone(), scene.figure(&item.key).unwrap().area())).collect()
    }

    /// Returns the first drawn handle of a kind whose accessible name contains `label`.
    pub fn handle(&self, kind: HandleKind, label: &str) -> Handle {
        let (scene, _) = PLAY.draw(self.view, &self.page.boards[&self.view]);
        let handles: Vec<_> = scene.knobs().into_iter().map(|placed| placed.knob.handle).collect();

        let found =
            handles.iter().find(|handle| handle.kind == kind && handle.label.contains(label));
        Handle::clone(found.unwrap_or_else(|| panic!("no {kind:?} with {label:?} in {handles:#?}")))
    }

    /// Uses a handle with `input` typed into its field, and lets the cluster react. Returns the
    /// command.
    pub fn press(&mut self, kind: HandleKind, label: &str, input: &str) -> String {
        let command = self.handle(kind, label).command(input, "default").unwrap();
        if self.view.is_inside() || matches!(self.view, View::Cluster | View::AllNodes) {
            self.run(&command);
        } else {
            self.run_previewed(&command);
        }
        self.page.pass(SETTLE_MS);
        command
    }

    /// Uses a handle that injects or repairs a fault, and lets the cluster react.
    pub fn inject(&mut self, kind: HandleKind, label: &str) {
        let Effect::Fault(fault) = self.handle(kind, label).effect else {
            panic!("{label} is no fault")
        };
        self.page.send(Command::Fault(fault));
        self.page.pass(SETTLE_MS);
    }

    /// Shows a diagram of a cluster that the test has set up itself.
    pub fn of(mut page: Page, view: View, focus: Option<&str>) -> Demo {
        page.show(vec![Subscription::new(view, focus.map(Into::into))]);
        Demo { page, view }
    }
}
