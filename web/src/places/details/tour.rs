//! The tour for a first visit: delete a Pod, scale, power off a node, take a lesson. Each task is
//! offered once, and plays at a speed at which its effects can be watched.

use diagram::Board;
use i18n::t;
use protocol::{
    Clock, Command, Fault, FollowCommand, Item, Kind, Speed, StatusIcon, UserAction, View,
};
use yew::prelude::*;

use crate::kit::display::SECOND;
use crate::operations::lessons;
use crate::page::{Action, Bus, DetailsAction, Page, TOUR_SETTING, TOUR_TASKS, TourState};
use crate::platform::storage;
use crate::widgets::follow;
use crate::widgets::prose::command;

/// New Pods are ready within about 3 seconds, which this stretches to 12.
const SLOW: Clock = Clock::SpeedFor(Speed::Times(0.25), 3 * SECOND);
/// A lost node's Pods are replaced after 6 minutes, which this shortens to about 23 seconds.
const FAST: Clock = Clock::SpeedFor(Speed::Times(16.0), 370 * SECOND);

/// The Deployment grows by this many replicas, from at least as many.
const ADDED_REPLICAS: usize = 3;

/// A task, with the objects that it acts on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Task {
    /// Runs this command, which deletes a Pod.
    Delete(String),
    /// Runs this command, which scales a Deployment up.
    Scale(String),
    /// Powers off the node with this key.
    PowerOff(String),
    /// Opens the lessons.
    Learn,
}

/// Returns the task after the first `done`. Without a Deployment to act on, that is the last one.
fn task(done: u8, board: &Board) -> Option<Task> {
    // The run is still opening.
    if board.is_empty() {
        return None;
    }

    let ready = || {
        let pods = board.items().filter(|pod| pod.state.mark == StatusIcon::Ready);
        pods.filter_map(|pod| Some((pod, deployment(pod)?)))
    };

    // Prefer any other Pod to one that generates traffic.
    let first = ready().min_by_key(|(pod, name)| (*name == "client", pod.parent.clone()));

    Some(match (done, first) {
        (TOUR_TASKS.., _) => return None,
        (0, Some((pod, _))) => {
            Task::Delete(format!("kubectl delete pod {} --wait=false", pod.name))
        }
        (1, Some((_, name))) => {
            let replicas = ready().filter(|(_, other)| *other == name).count().max(ADDED_REPLICAS)
                + ADDED_REPLICAS;
            Task::Scale(format!("kubectl scale deployment {name} --replicas={replicas}"))
        }
        (2, Some((pod, _))) => Task::PowerOff(pod.parent.clone()?),
        _ => Task::Learn,
    })
}

/// Returns the Deployment of a Pod in the default namespace, going by the Pod's generated name.
fn deployment(pod: &Item) -> Option<&str> {
    if pod.kind != Kind::Pod || pod.namespace != "default" {
        return None;
    }

    // Such a name ends with the hash of the Pod template and a random suffix.
    let (replica_set, suffix) = pod.name.rsplit_once('-')?;
    let (deployment, hash) = replica_set.rsplit_once('-')?;
    (suffix.len() == 5 && (8..=10).contains(&hash.len())).then_some(deployment)
}

/// Properties of [`Tour`].
#[derive(Clone, PartialEq, Properties)]
pub struct TourProps {
    /// The next task.
    task: Task,
    /// The user's progress.
    progress: TourState,
    /// Whether Follow is on.
    is_following: bool,
}

impl TourProps {
    /// Collects the state of the tour, while it's open.
    pub fn of(page: &Page) -> Option<TourProps> {
        if !page.tour.is_open {
            return None;
        }

        let task = task(page.tour.done, &page.board(View::Cluster))?;
        Some(TourProps { task, progress: page.tour, is_following: page.run.time.story().is_some() })
    }
}

/// Renders what to watch after the previous task, and the next task.
#[component]
pub fn Tour(props: &TourProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let TourState { done, is_active, .. } = props.progress;
    let perform = {
        let props = props.clone();
        bus.callback(move |bus, _: MouseEvent| perform(&props, bus))
    };

    let button = |label: String| {
        html! { <button type="button" class="button primary" onclick={&perform}>{ label }</button> }
    };
    let run = |line: &String| {
        html! { <button type="button" class="run" title={t!("web-run-hint")} onclick={&perform}>{ command(line) }</button> }
    };
    let (number, text, action) = match &props.task {
        Task::Delete(line) => (1, t!("guide-delete"), run(line)),
        Task::Scale(line) => (2, t!("guide-scale"), run(line)),
        Task::PowerOff(key) => {
            let name = key.trim_start_matches("node/");
            (3, t!("guide-power-off"), button(t!("web-faults-power-off", name)))
        }
        Task::Learn => (TOUR_TASKS, t!("guide-learn"), button(t!("guide-open-lessons").into())),
    };

    let is_busy = is_active && props.is_following;
    let watch = match done {
        _ if !is_active => "",
        _ if is_busy => t!("guide-following"),
        1 => t!("guide-deleted"),
        2 => t!("guide-scaled"),
        _ => t!("guide-powered-off"),
    };

    html! {
        <div class="tour">
            <p class="tour-watch" role="status">{ watch }</p>
            if !is_busy {
                <p class="tour-position">
                    <span>{ t!("guide-position", number, count = TOUR_TASKS) }</span>
                    <button type="button" class="button plain" onclick={move |_: MouseEvent| advance(TOUR_TASKS, &bus)}>{ t!("guide-skip") }</button>
                </p>
                <p class="lead">{ text }</p>
                { action }
            }
        </div>
    }
}

fn perform(props: &TourProps, bus: &Bus) {
    match &props.task {
        Task::Delete(line) => {
            bus.run.emit(line.clone());
            follow::ask(bus, FollowCommand::Change(None));
        }
        Task::Scale(line) => {
            bus.run.emit(line.clone());
            bus.send.emit(Command::Clock(SLOW));
        }
        Task::PowerOff(key) => {
            bus.perform(&UserAction::Fault(Fault::NodeOff(key.clone())));
            bus.send.emit(Command::Clock(FAST));
        }
        Task::Learn => {
            advance(TOUR_TASKS, bus);
            return lessons::open_first_lesson(bus);
        }
    }
    advance(props.progress.done + 1, bus);
}

fn advance(done: u8, bus: &Bus) {
    storage::set(TOUR_SETTING, &done.to_string());

    let is_open = done < TOUR_TASKS;
    let progress = TourState { done, is_open, is_active: is_open };
    bus.act.emit(Action::Details(DetailsAction::Tour(progress)));
}

#[cfg(test)]
mod tests {
    use diagram::sample::{board, item};
    use protocol::{Op, State};

    use super::*;

    fn check(pods: &[&str], done: u8, want: Option<Task>) {
        let pod = |name: &&str| {
            Op::Upsert(Box::new(Item {
                name: (*name).into(),
                namespace: "default".into(),
                state: State { mark: StatusIcon::Ready, ..State::default() },
                ..item(&format!("pod/default/{name}"), Kind::Pod, Some("node/n1"))
            }))
        };
        assert_eq!(task(done, &board(pods.iter().map(pod).collect())), want);
    }

    #[test]
    fn each_task_is_offered_once() {
        let pods = ["client-7d4b9c6f5-aaaaa", "my-web-7d4b9c6f5-bbbbb"];
        let delete = "kubectl delete pod my-web-7d4b9c6f5-bbbbb --wait=false";
        check(&pods, 0, Some(Task::Delete(delete.into())));
        check(&pods, 1, Some(Task::Scale("kubectl scale deployment my-web --replicas=6".into())));
        check(&pods, 2, Some(Task::PowerOff("node/n1".into())));
        check(&pods, 3, Some(Task::Learn));
        check(&pods, 4, None);
    }

    #[test]
    fn without_a_deployment_only_the_lessons_are_offered() {
        check(&["db-0", "agent-x5tc4"], 0, Some(Task::Learn));
    }
}
