//! The keyboard shortcuts that work while the canvas has the focus.

use diagram::diagrams::application;
use diagram::{Figure, LinkTarget, Scene};
use protocol::{FollowCommand, View};
use yew::prelude::*;

use super::zoom::Zoom;
use super::{CanvasProps, links, map};
use crate::operations::speed;
use crate::page::{
    Action, Bus, DiagramAreaAction, Dialog, DialogAction, LayoutAction, PresentAction, Screen, Tab,
    diagram_for_digit,
};
use crate::platform::deferred;
use crate::platform::dom::press;
use crate::platform::focus::{DETAILS, OBJECT_TREE, focus};
use crate::platform::keys::{Direction, Shortcut, shortcut_for};
use crate::widgets::follow;

/// Carries out the shortcut of a key press, if it has one.
pub fn on_key(event: &KeyboardEvent, bus: &Bus, scene: &Scene, props: &CanvasProps, zoom: &Zoom) {
    let Some(shortcut) = shortcut_for(event) else { return };
    if let Some(target) = link_for(shortcut, props) {
        event.prevent_default();
        deferred::SCENE.run(|| links::follow(&target, bus));
        return;
    }

    // Leave Escape to the global handler, which returns to the bookmark or exits Present mode.
    if shortcut == Shortcut::Close && (props.presenting || props.selected.is_none()) {
        return;
    }
    event.prevent_default();

    let selected = props.selected.as_deref();
    match shortcut {
        Shortcut::Go(direction) => select(neighbor(scene, direction, props), bus),
        Shortcut::Parent => select(parent(scene, props).and_then(Figure::key), bus),
        Shortcut::Child => select(first_child(scene, selected).and_then(Figure::key), bus),
        Shortcut::Close => bus.act.emit(Action::Select(None)),
        Shortcut::Inspect => inspect(selected, bus),

        Shortcut::OpenDiagram => {
            let action = match selected {
                Some(key) if props.view == View::Application && map::is_tray(key) => {
                    DiagramAreaAction::Focus(props.view, key.into())
                }
                _ => DiagramAreaAction::OpenDiagram,
            };
            bus.act.emit(Action::DiagramArea(action));
        }
        Shortcut::Diagram(digit) => {
            if let Some(view) = diagram_for_digit(digit, props.view) {
                bus.act.emit(Action::DiagramArea(DiagramAreaAction::Show(view)));
            }
        }
        Shortcut::Zoom(by) => zoom.step(by),

        Shortcut::FaultMenu => focus("#faults > summary"),
        Shortcut::ObjectTree => focus(OBJECT_TREE),
        Shortcut::AddressBar => {
            bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Browser)));
            focus(".browser-address input");
        }
        Shortcut::Present => bus.act.emit(Action::Screen(Screen::Present)),
        Shortcut::Help => bus.act.emit(Action::Dialog(DialogAction::Open(Dialog::Help))),

        Shortcut::Follow if props.stop.is_some() => press("#next-hop"),
        Shortcut::Follow => follow::ask(bus, FollowCommand::Change(None)),
        Shortcut::Bookmark => bus.act.emit(Action::Present(PresentAction::Bookmark)),
        Shortcut::Time(playback) => bus.send.emit(playback.command(props.playing)),
        Shortcut::Speed(by) => speed::nudge_speed(props.speed, by, &bus.send),
    }
}

/// Keeps the canvas from reading Enter and Space on one of its buttons as its own shortcuts.
pub fn keep_activation_keys(event: KeyboardEvent) {
    if matches!(event.key().as_str(), "Enter" | " ") {
        event.stop_propagation();
    }
}

/// Returns the link that a key follows in a component's diagram, while nothing in it is selected.
fn link_for(shortcut: Shortcut, props: &CanvasProps) -> Option<LinkTarget> {
    if !props.view.is_inside() || props.selected.is_some() || props.stop.is_some() {
        return None;
    }
    match shortcut {
        Shortcut::Go(Direction::Left) => Some(LinkTarget::Previous),
        Shortcut::Go(Direction::Right) => Some(LinkTarget::Next),
        Shortcut::Close => Some(LinkTarget::Diagram(View::Cluster, None)),
        _ => None,
    }
}

/// Selects an item. Without one, the selection stays.
fn select(key: Option<&str>, bus: &Bus) {
    if let Some(key) = key {
        bus.act.emit(Action::Select(Some(key.into())));
    }
}

/// Returns the key of the grid cell or the figure beside the selected one.
fn neighbor<'a>(scene: &'a Scene, direction: Direction, props: &CanvasProps) -> Option<&'a str> {
    let selected = props.selected.as_deref();
    let (dx, dy) = match direction {
        Direction::Left => (-1.0, 0.0),
        Direction::Right => (1.0, 0.0),
        Direction::Up => (0.0, -1.0),
        Direction::Down => (0.0, 1.0),
    };

    if let Some(cell) = scene.cells.as_ref().and_then(|cells| cells.neighbour(selected, dx, dy)) {
        return Some(cell.key);
    }
    let figure = match props.view {
        View::Application => application::neighbor(scene, selected, dx, dy),
        _ => scene.neighbour(selected, dx, dy),
    };
    figure?.key()
}

fn parent<'a>(scene: &'a Scene, props: &CanvasProps) -> Option<&'a Figure> {
    let item = props.board.item(props.selected.as_deref()?)?;
    scene.figure(item.parent.as_deref()?).map(|figure| &**figure)
}

fn first_child<'a>(scene: &'a Scene, selected: Option<&str>) -> Option<&'a Figure> {
    let key = selected?;
    let mut figures = scene.figures().map(|figure| &**figure);
    figures
        .find(|figure| figure.item.as_ref().is_some_and(|item| item.parent.as_deref() == Some(key)))
}

/// Opens a selected component's diagram, or else moves the focus to Details.
fn inspect(selected: Option<&str>, bus: &Bus) {
    if let Some(key) = selected {
        if View::opening(key).is_some() {
            return bus.act.emit(Action::DiagramArea(DiagramAreaAction::Click(key.into())));
        }
        bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Details)));
    }
    focus(DETAILS);
}
