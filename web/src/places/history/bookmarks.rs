//! The list of bookmarks, Present mode's menu for them, and navigation between them.

use std::rc::Rc;

use i18n::t;
use protocol::{Command, FileCommand, TimeCommand};
use yew::prelude::*;

use crate::gate::{self, clipboard};
use crate::kit::display::minutes;
use crate::kit::field::Field;
use crate::page::{Action, Bus, Notice, PresentAction, Screen, Track};
use crate::runs::location;
use crate::runs::presentation::{self, Bookmark, Presentation};

/// Goes to the bookmark with index `at`, or to the present for `None`.
pub fn go(bus: &Bus, presentation: &Presentation, at: Option<usize>) {
    let bookmark = at.and_then(|at| presentation.bookmarks.get(at));
    let command = bookmark.map_or(TimeCommand::Now, |bookmark| TimeCommand::Go {
        branch: Some(bookmark.branch),
        at: bookmark.at,
    });
    bus.send.emit(Command::Time(command));
    bus.act.emit(Action::Present(PresentAction::Visit(at)));
}

/// Returns a click handler that bookmarks the displayed time.
pub fn on_add(bus: &Bus) -> Callback<MouseEvent> {
    bus.act.reform(|_| Action::Present(PresentAction::Bookmark))
}

/// Renders each bookmark with its buttons.
pub fn list(presentation: &Rc<Presentation>, bus: &Bus) -> Html {
    let row = |at: usize| {
        let bookmark = &presentation.bookmarks[at];
        let typed = {
            let presentation = presentation.clone();
            bus.callback(move |bus, name: String| {
                let mut presentation = (*presentation).clone();
                presentation.bookmarks[at].name = name;
                bus.act.emit(Action::Present(PresentAction::Presentation(presentation)));
            })
        };
        let show = {
            let presentation = presentation.clone();
            bus.callback(move |bus, _: MouseEvent| go(bus, &presentation, Some(at)))
        };
        let mut without = Presentation { at: None, ..(**presentation).clone() };
        without.bookmarks.remove(at);
        let remove = Action::Present(PresentAction::Presentation(without));
        html! {
            <li key={format!("{} {}", bookmark.branch, bookmark.at)}>
                <Field value={bookmark.name.clone()} {typed} maxlength="80" label={t!("web-bookmark-name", time = minutes(bookmark.at))} />
                <span class="quiet">{ minutes(bookmark.at) }</span>
                <button type="button" class="button" onclick={show}>{ t!("web-bookmark-show") }</button>
                <button type="button" class="button" onclick={bus.act.reform(move |_| remove.clone())}>{ t!("web-bookmark-remove") }</button>
            </li>
        }
    };

    html! { <ul>{ for (0..presentation.bookmarks.len()).map(row) }</ul> }
}

/// Properties of [`BookmarksMenu`].
#[derive(Clone, PartialEq, Properties)]
pub struct BookmarksMenuProps {
    /// The presentation's bookmarks.
    pub presentation: Rc<Presentation>,
    /// The run's branches.
    pub track: Rc<Track>,
    /// The run's share link.
    pub link: Option<Rc<str>>,
}

/// Renders the bookmarks menu.
#[component]
pub fn BookmarksMenu(props: &BookmarksMenuProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let BookmarksMenuProps { presentation, track, .. } = props;
    let copy = use_link_copying(props, &bus);
    let record = {
        let presentation = presentation.clone();
        bus.callback(move |bus, _: MouseEvent| {
            go(bus, &presentation, None);
            bus.act.emit(Action::Screen(Screen::Play));
            bus.send.emit(Command::Files(FileCommand::RecordScene(presentation.bookmarks.clone())));
        })
    };
    let left_out =
        presentation.bookmarks.iter().filter(|bookmark| !is_in_link(bookmark, track)).count();

    html! {
        <details class="menu branches" id="moments">
            <summary class="button">{ t!("web-bookmark-menu") }</summary>
            <div class="popup up">
                if presentation.bookmarks.is_empty() {
                    <p>{ t!("web-bookmark-empty") }</p>
                }
                { list(presentation, &bus) }
                <p class="row">
                    <button type="button" id="add-bookmark" class="button" onclick={on_add(&bus)}>{ t!("web-bookmark-add") }</button>
                    <button type="button" class="button" onclick={bus.act.reform(|_| Action::Present(PresentAction::BookmarkAll))}>{ t!("web-bookmark-add-all") }</button>
                </p>
                if !presentation.bookmarks.is_empty() {
                    <p class="row">
                        <button type="button" class="button" onclick={copy}>{ t!("web-bookmark-copy") }</button>
                        <button type="button" class="button" onclick={record}>{ t!("web-bookmark-record") }</button>
                    </p>
                }
                if left_out > 0 {
                    <p class="quiet">{ t!("web-bookmark-left-out", count = left_out) }</p>
                }
            </div>
        </details>
    }
}

/// Returns a click handler that asks for the run's link, and copies it with the bookmarks.
#[hook]
fn use_link_copying(props: &BookmarksMenuProps, bus: &Bus) -> Callback<MouseEvent> {
    let is_waiting = use_mut_ref(|| false);

    {
        let props = props.clone();
        let bus = bus.clone();
        let is_waiting = is_waiting.clone();
        use_effect_with(props.link.clone(), move |link| {
            if let Some(link) = link
                && is_waiting.take()
            {
                let bookmarks =
                    props.presentation.write(|bookmark| is_in_link(bookmark, &props.track));
                copy_link(link, bookmarks, &bus);
            }
        });
    }

    let presentation = props.presentation.clone();
    bus.callback(move |bus, _| {
        is_waiting.replace(true);
        // A link ends at the displayed time, and later bookmarks need the whole run.
        go(bus, &presentation, None);
        bus.act.emit(Action::Present(PresentAction::ForgetLink));
        bus.send.emit(Command::Share { from_start: false });
    })
}

/// Returns whether a bookmark is in the history of the running branch, which is all that a link has.
fn is_in_link(bookmark: &Bookmark, track: &Track) -> bool {
    track.is_on(track.running_branch, bookmark.branch, bookmark.at)
}

fn copy_link(fragment: &str, bookmarks: String, bus: &Bus) {
    let notify = bus.act.reform(Action::toast);
    if fragment.is_empty() {
        return notify.emit(Notice::bad(t!("web-notice-too-long")));
    }

    gate::pass(&bus.send, protocol::Export::Link(fragment.into()), move |run| {
        let link = location::url(&run.wrap(|run| presentation::join(&bookmarks, run)));
        notify.emit(if clipboard::copy(&link) {
            Notice::of(t!("web-bookmark-copied"))
        } else {
            Notice::bad(t!("web-bookmark-copy-failed"))
        });
    });
}
