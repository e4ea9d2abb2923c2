//! A property test of all diagrams on generated applications: nothing overlaps or is cut off, and every
//! object is drawn or counted. The oracle in `src/tests` checks the summaries.
//!
//! `DIAGRAM_SEEDS=0..100` runs other seeds. `DRAWINGS=DIR` also writes every diagram to DIR.

mod application;
mod cluster_checks;
mod workload_checks;

pub use application::Application;
use diagram::{Board, Scene, Size, diagrams::TOP, layout};
use protocol::{ROWS, Subscription, View};

use crate::page::{Object, Page};
use crate::panes::{invalid_sizes, shared_labels};

/// The width and height of the canvas: on a phone, beside the editor, and in two window sizes.
const SIZES: [(f64, f64); 4] = [(358.0, 420.0), (440.0, 370.0), (764.0, 468.0), (1424.0, 900.0)];
/// The time in which the Pods start and the control plane notices failed nodes.
const SETTLE_MS: u64 = 100_000;
/// The number of objects that each diagram focuses on.
const SUBJECTS: usize = 3;

/// The cluster according to kubectl.
struct Truth {
    app: Application,
    /// The columns are READY, STATUS, RESTARTS, AGE, IP, NODE, two unused ones and LABELS.
    pods: Vec<Object>,
    nodes: Vec<Object>,
    /// A Service is failing if it has a selector but no ready Pod.
    services: Vec<Object>,
}

impl Truth {
    fn read(app: Application, page: &mut Page) -> Truth {
        let pods = page.list("pod", "-o wide --show-labels", |columns| {
            let (ready, all) = columns[0].split_once('/').unwrap();
            ready != all && !matches!(columns[1].as_str(), "Completed" | "ContainerCreating")
        });
        let nodes = page.list("node", "", |columns| columns[0] != "Ready");
        // kubectl still shows the containers of a Pod on a failed node as ready.
        let is_lost = |pod: &Object| {
            pod.columns[1] == "Running"
                && nodes.iter().any(|node| node.failing && node.name == pod.columns[5])
        };
        let pods: Vec<Object> = pods
            .into_iter()
            .map(|pod| Object { failing: pod.failing || is_lost(&pod), ..pod })
            .collect();
        let mut services = page.list("service", "-o wide", |_| false);
        for service in services.iter_mut().filter(|service| service.columns[5] != "<none>") {
            let mut selected = pods.iter().filter(|pod| selects(service, pod));
            service.failing = !selected.any(|pod| !pod.failing && pod.columns[1] == "Running");
        }
        Truth { app, pods, nodes, services }
    }

    /// Returns the Pods that satisfy a condition.
    fn pods(&self, condition: impl Fn(&Object) -> bool) -> Vec<Object> {
        self.pods.iter().filter(|pod| condition(pod)).cloned().collect()
    }
}

/// Returns whether a Pod has a label, given as `key=value`.
fn has_label(pod: &Object, label: &str) -> bool {
    pod.columns.last().unwrap().split(',').any(|pair| pair == label)
}

fn selects(service: &Object, pod: &Object) -> bool {
    service.namespace == pod.namespace
        && service.columns[5].split(',').all(|label| has_label(pod, label))
}

/// One diagram with one subject, at all sizes, and the errors found in it.
struct Case {
    board: Board,
    scenes: Vec<Scene>,
    errors: Vec<String>,
}

impl Case {
    fn of(view: View, board: &Board) -> Case {
        let scenes = SIZES.map(|(w, h)| layout(view, board, Size { w, h: h + TOP }));
        Case { board: board.clone(), scenes: scenes.into(), errors: Vec::new() }
    }

    /// Returns the namespace and name of the object that the diagram focuses on.
    fn subject(&self) -> Option<(String, String)> {
        let (_, rest) = self.board.focus.as_deref()?.split_once('/')?;
        let (namespace, name) = rest.split_once('/').unwrap_or(("", rest));
        Some((namespace.into(), name.into()))
    }

    /// Checks that texts and figures neither overlap nor leave the canvas, and that labels differ.
    fn is_tidy(&mut self, view: View) {
        for (scene, (w, _)) in self.scenes.iter().zip(SIZES) {
            let mut errors = scene.faults();
            let is_too_wide = scene.w > w + 0.5;
            errors.extend(is_too_wide.then(|| format!("is {} wide", scene.w)));
            errors.extend(scene.overlaps());
            errors.extend(shared_labels(view, scene));
            for figure in scene.figures() {
                if figure.x < 0.0 || figure.y < TOP || figure.w <= 0.0 || figure.h <= 0.0 {
                    errors.push(format!("{:?} is cut off", figure.key()));
                }
            }
            self.errors.extend(errors.iter().take(3).map(|error| format!("at {w}: {error}")));
        }
    }

    /// Checks that each of these objects of a kind is either drawn or counted by a "+N more" button,
    /// and that the buttons count the failing ones as such.
    fn accounts_for(&mut self, kind: &str, objects: &[Object]) {
        for (scene, (w, _)) in self.scenes.iter().zip(SIZES) {
            let is_drawn = |object: &&Object| {
                scene.items().any(|item| protocol::object_of(&item.key) == object.key)
            };
            let hidden: Vec<&Object> = objects.iter().filter(|object| !is_drawn(object)).collect();
            let want = (hidden.len(), hidden.iter().filter(|object| object.failing).count());
            let buttons = scene.counts().filter(|more| more.listing.kind == kind);
            let got = buttons.fold((0, 0), |sum, more| {
                (sum.0 + more.hidden as usize, sum.1 + more.failing as usize)
            });
            if got != want {
                self.errors.push(format!(
                    "at {w}: {kind}: (hidden, failing) is {want:?}, but the buttons say {got:?}"
                ));
            }
        }
    }

    fn expect(&mut self, holds: bool, what: &str) {
        if !holds {
            self.errors.push(format!("expected {what}"));
        }
    }

    fn draw(&self, dir: &std::path::Path, name: &str) {
        std::fs::create_dir_all(dir).unwrap();
        for (scene, (w, _)) in self.scenes.iter().zip(SIZES) {
            let svg = diagram::svg(scene, &self.board.answer, diagram::STYLE);
            std::fs::write(dir.join(format!("{name}-{w}.svg")), svg).unwrap();
        }
    }
}

/// Returns the errors in all diagrams of one application.
fn check(seed: u64) -> Vec<String> {
    let app = Application::generate(seed);
    let mut page = Page::open(app.scenario());
    page.pass(SETTLE_MS);
    let truth = Truth::read(app, &mut page);

    let (mut rng, mut cases) = (base::Rng::new(seed), Vec::new());
    for round in 0..SUBJECTS {
        // The first round shows the objects that the page chooses by default.
        let views = ROWS.iter().filter_map(|row| {
            let choices =
                page.boards.get(&row.view).map(|board| &board.choices).filter(|_| round > 0);
            let choice =
                choices.and_then(|all| all.get(rng.below(all.len().max(1) as u64) as usize));
            (round == 0 || choice.is_some()).then(|| {
                Subscription::new(row.view, choice.map(|choice_item| choice_item.key.clone()))
            })
        });
        let views: Vec<Subscription> = views.collect();
        page.show(views.clone());
        cases.extend(
            views
                .iter()
                .map(|shown| (shown.view, round, Case::of(shown.view, &page.boards[&shown.view]))),
        );
    }

    let mut errors = Vec::new();
    for (view, round, mut case) in cases {
        case.is_tidy(view);
        case.errors.extend(invalid_sizes(view, &case.board, &mut rng));
        cluster_checks::check(view, &mut case, &truth, &mut page);
        workload_checks::check(view, &mut case, &truth, &mut page);
        let name = format!("{seed}-{}-{round}", view.row().name);
        std::env::var_os("DRAWINGS").inspect(|dir| case.draw(dir.as_ref(), &name));
        errors.extend(case.errors.iter().map(|error| format!("{name} {error}")));
    }
    errors
}

#[test]
fn every_diagram_holds_any_application() {
    let default_seeds = if std::env::var_os("ORRERY_FULL").is_some() { "0..12" } else { "0..3" };
    let seeds = std::env::var("DIAGRAM_SEEDS").unwrap_or_else(|_| default_seeds.into());
    let (from, to) = seeds.split_once("..").expect("DIAGRAM_SEEDS is a range, such as 0..100");
    let errors: Vec<String> =
        (from.parse().unwrap()..to.parse().unwrap()).flat_map(check).collect();
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}
