//! The picker, which chooses the diagram and its object. It opens from the diagram's bar, and a wide
//! window also has its pictures as a rail.

mod gallery;

use std::rc::Rc;

use i18n::t;
use protocol::{Choice, Key, StatusIcon, View};
use yew::prelude::*;

use crate::kit::icon::icon;
use crate::kit::select::Select;
use crate::kit::status_icon::Symbol;
use crate::page::{Action, Bus, Destination, DiagramAreaAction, Page};
use crate::platform::deferred;
use crate::platform::dom::{found, matches_media};
use crate::platform::focus::focus;
use crate::platform::menus::track_open;
use crate::platform::window_events::use_window_event;
use gallery::gallery;

/// The windows that have room for the rail.
const RAIL_MEDIA_QUERY: &str = "(min-width: 1700px)";

/// The current view, and the state of the others.
#[derive(Clone, PartialEq, Properties)]
pub struct Navigation {
    /// The current view.
    pub current: Destination,
    /// The diagrams that show a problem.
    failing: Vec<View>,
    /// The diagrams of the kinds that the cluster lacks.
    views_without_objects: Vec<View>,
}

impl Navigation {
    /// Collects the navigation's state.
    pub fn of(page: &Page) -> Navigation {
        Navigation {
            current: Destination::of(page),
            failing: page.shown_problems().by_view.iter().map(|(view, _)| *view).collect(),
            views_without_objects: page.run.diagram_area.views_without_objects.clone(),
        }
    }

    /// Returns the action that opens a destination. A marked one opens on the object with the problem.
    pub fn action(&self, destination: Destination) -> Action {
        match destination.view() {
            Some(view) if self.is_failing(destination) => {
                Action::DiagramArea(DiagramAreaAction::ShowProblem(view))
            }
            _ => destination.action(),
        }
    }

    /// Renders the mark of a destination that shows a problem.
    pub fn mark(&self, destination: Destination) -> Html {
        html! {
            if self.is_failing(destination) {
                <Symbol mark={StatusIcon::CrashLoop} />
            }
        }
    }

    /// Says what a destination's mark or pale picture means.
    pub fn status(&self, destination: Destination) -> Option<&'static str> {
        if self.is_failing(destination) {
            Some(t!("web-picker-failing"))
        } else if self.is_lacking(destination) {
            Some(t!("web-picker-lacking"))
        } else {
            None
        }
    }

    fn is_failing(&self, destination: Destination) -> bool {
        destination.view().is_some_and(|view| self.failing.contains(&view))
    }

    fn is_lacking(&self, destination: Destination) -> bool {
        destination.view().is_some_and(|view| self.views_without_objects.contains(&view))
    }
}

/// Properties of [`Picker`].
#[derive(Clone, PartialEq, Properties)]
pub struct PickerProps {
    /// The current view, and the state of the others.
    pub navigation: Navigation,
    /// The object that the diagram is about.
    pub subject: Option<Key>,
    /// The objects that it can be about.
    pub choices: Rc<Vec<Choice>>,
}

/// Renders the button that names the diagram and its object, and the menu that it opens.
#[component]
pub fn Picker(props: &PickerProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let is_open = use_state_eq(|| false);
    let ontoggle = track_open(&is_open);

    let current = props.navigation.current;
    let subject = props.subject.as_deref();
    let label = match subject {
        Some(key) => format!("{} {}", current.title(), object_name(key)),
        None => current.title().to_owned(),
    };

    html! {
        <details class="menu" id="diagrams" {ontoggle}>
            <summary class="button outlined more" title={t!("web-picker-choose")}>
                { icon(current.icon()) }<span>{ label }</span>
            </summary>
            if *is_open {
                <div class="popup">
                    if let Some(view) = current.view() {
                        { chooser(view, &props.choices, subject, &bus) }
                    }
                    { deferred::panel_in(deferred::SCENE, || gallery(&props.navigation, &bus)) }
                </div>
            }
        </details>
    }
}

/// Renders the pictures beside the diagram, if the window has room for them.
#[component]
pub fn Rail(navigation: &Navigation) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let has_room = use_state_eq(has_room_for_rail);
    let set_has_room = has_room.setter();
    use_window_event("resize", move |_| set_has_room.set(has_room_for_rail()));

    html! {
        if *has_room {
            <nav class="rail" aria-label={t!("web-diagrams")}>
                { deferred::html_in(deferred::SCENE, || gallery(navigation, &bus)) }
            </nav>
        }
    }
}

fn has_room_for_rail() -> bool {
    matches_media(RAIL_MEDIA_QUERY)
}

/// Opens the picker at its list of objects. Returns whether the page shows a picker.
pub fn choose_object() -> bool {
    let Some(menu) = found("#diagrams").filter(|menu| menu.offset_width() > 0) else {
        return false;
    };

    // Fails only for an invalid attribute name.
    let _ = menu.set_attribute("open", "");
    focus("#diagrams :is(select, .gallery .open)");
    true
}

/// Returns an object's name, after its namespace unless that is `default`.
fn object_name(key: &str) -> &str {
    let name = key.split_once('/').map_or(key, |(_kind, name)| name);
    name.strip_prefix("default/").unwrap_or(name)
}

/// Renders the list that chooses the diagram's object, unless there is no other one.
pub fn chooser(view: View, choices: &[Choice], subject: Option<&str>, bus: &Bus) -> Html {
    let subject = subject.unwrap_or_default();
    if choices.iter().all(|choice| choice.key == subject) {
        return Html::default();
    }

    let onchoose =
        bus.act.reform(move |key: String| Action::DiagramArea(DiagramAreaAction::Focus(view, key)));
    html! {
        <label>
            { t!("present-object") }
            <Select label={t!("web-canvas-choose", title = view.row().title.text())} options={chooser_options(choices, subject)} value={subject.to_owned()} {onchoose} />
        </label>
    }
}

/// Returns the key and label of each choice. A subject that isn't among them, such as a deleted object,
/// comes first, because the list would otherwise be blank.
fn chooser_options(choices: &[Choice], subject: &str) -> Vec<(AttrValue, AttrValue)> {
    let mut options: Vec<(AttrValue, AttrValue)> = choices
        .iter()
        .map(|choice| (choice.key.clone().into(), choice.label.clone().into()))
        .collect();

    if choices.iter().all(|choice| choice.key != subject) {
        let label = subject.split_once('/').map_or("<none>", |(_kind, object)| object);
        options.insert(0, (subject.to_owned().into(), label.to_owned().into()));
    }
    options
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(subject: &str, labels: &[&str]) {
        let choices = [Choice { key: "deployment/shop/api".into(), label: "shop/api".into() }];
        let options = chooser_options(&choices, subject);
        assert_eq!(Vec::from_iter(options.iter().map(|(_, label)| label.as_str())), labels);
        assert_eq!(options[0].0.as_str(), subject);
    }

    #[test]
    fn the_chooser_always_has_an_option_for_the_subject() {
        check("deployment/shop/api", &["shop/api"]);
        check("deployment/shop/web", &["shop/web", "shop/api"]);
        check("", &["<none>", "shop/api"]);
    }

    #[test]
    fn the_button_names_any_namespace_but_default() {
        assert_eq!(object_name("service/default/api"), "api");
        assert_eq!(object_name("service/shop/api"), "shop/api");
        assert_eq!(object_name("namespace/default"), "default");
    }
}
