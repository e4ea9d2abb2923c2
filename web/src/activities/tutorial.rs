//! The Tutorial panel: a Markdown course's chapters and files, the current chapter's text, and the
//! scenes of its sections.

mod check;
mod contents;
mod file_tree;
mod image_consent;
mod outline;
mod runner;
mod scene_menu;
mod scene_pane;
mod scroll;
mod slides;
mod text;

use i18n::t;
use protocol::{Command, FileCommand, TutorialCommand, TutorialContents};
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::operations::lessons;
use crate::page::terminal::screen::TerminalActivity;
use crate::page::{Action, Bus, LayoutAction, Tab, TutorialAction, TutorialState};
use crate::places::files::edit_file;
use contents::Contents;
use image_consent::ImageConsent;
use outline::Side;
pub use scene_pane::ScenePane;
pub use slides::{present, present_button};
use text::Text;

/// Properties of [`Tutorial`].
#[derive(Clone, PartialEq, Properties)]
pub struct TutorialProps {
    /// The open tutorial.
    pub state: TutorialState,
    /// What the terminal is doing.
    pub activity: TerminalActivity,
}

/// A chapter and the anchor of one of its headings, which is empty for the top.
type ChapterLink = (String, String);

/// Renders the panel.
#[component]
pub fn Tutorial(props: &TutorialProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let TutorialState { contents, text, check, .. } = &props.state;
    let body = use_node_ref();
    let is_menu_open = use_state_eq(|| false);
    // Numbered, so that the same link scrolls again. After Present, the text returns to its section.
    let target = use_state(|| (0_u32, (text.path.clone(), props.state.anchor.to_string())));
    let onrun = runner::use_runner(props.activity, &props.state.text, &bus);
    use_directory_changes(&props.state, props.activity, &bus);
    use_saved_section(&props.state, &bus);

    let onscroll = scroll::use_scroll(&body, &target, &props.state, &bus);
    let onnavigate = {
        let (send, is_menu_open) = (bus.send.clone(), is_menu_open.setter());
        let (current, has_check) = (text.path.clone(), check.is_some());
        Callback::from(move |place: ChapterLink| {
            if has_check {
                send.emit(Command::Tutorial(TutorialCommand::CloseCheck));
            }
            if place.0 != current {
                send.emit(Command::Tutorial(TutorialCommand::Show(place.0.clone())));
            }
            is_menu_open.set(false);
            target.set((target.0 + 1, place));
        })
    };
    let set_menu = {
        let is_menu_open = is_menu_open.setter();
        Callback::from(move |is_open: bool| is_menu_open.set(is_open))
    };
    let is_open = *is_menu_open;

    let index = contents.chapters.iter().position(|entry| entry.path == contents.progress.chapter);
    let position = match index {
        _ if check.is_some() => t!("web-tutorial-check-title").into(),
        Some(_) if contents.chapters.len() == 1 && props.state.has_scenes() => group(&props.state),
        Some(index) => {
            t!("web-tutorial-position", number = index + 1, count = contents.chapters.len())
        }
        None => t!("web-tutorial-other-page").into(),
    };

    html! {
        <>
            <Contents state={props.state.clone()} {is_open}
                onnavigate={onnavigate.clone()} onclose={set_menu.reform(|()| false)} />
            <div class="head">
                <b class="position"><span>{ &position }</span></b>
                <button type="button" class="more position" aria-expanded={is_open.to_string()} aria-controls="contents"
                    onclick={set_menu.reform(move |_| !is_open)}><span>{ &position }</span></button>
                if check.is_none() {
                    <button type="button" class="quiet path" title={t!("web-notes-edit-file", path = &text.path)}
                        onclick={edit_file(&bus, FileCommand::Open(format!("{}/{}", contents.progress.folder, text.path)))}>{ &text.path }</button>
                    if props.state.section().is_some_and(|section| props.state.scene_of(section).is_none()) {
                        { scene_menu::scene_menu(None, &text.scenes, &bus) }
                    }
                }
            </div>
            <div class="body prose" ref={body} tabindex="0" role="region" aria-label={t!("web-workspace-text")} {onscroll}>
                if let Some(check) = check {
                    { check::report(check, &contents.progress.folder, &onnavigate, &bus) }
                } else {
                    <ImageConsent key="consent" state={props.state.clone()} />
                    <Text key={text.path.clone()} state={props.state.clone()} {onrun} onnavigate={onnavigate.clone()} />
                }
            </div>
            <div class="actions">
                if check.is_some() {
                    <button type="button" class="button outlined" onclick={send(&bus, TutorialCommand::CloseCheck)}>{ icon(icon::LEFT) }{ t!("web-tutorial-check-close") }</button>
                } else {
                    { navigation(&props.state, index, &onnavigate, &bus) }
                }
            </div>
        </>
    }
}

/// Returns the heading above the section being read, or else the course's title.
fn group(state: &TutorialState) -> String {
    let parent = state.section().and_then(|section| section.parent);
    parent.map_or(&state.contents.title, |index| &state.text.sections[index].title).clone()
}

/// Renders the header's path from the lesson list to a tutorial.
pub fn breadcrumb(contents: &TutorialContents, bus: &Bus) -> Html {
    html! {
        <nav class="breadcrumb" aria-label={t!("web-header-breadcrumb")}>
            <button type="button" onclick={lessons::show_list(bus)}>{ t!("web-header-learn") }</button>
            <h2 aria-current="page" title={contents.title.clone()}>{ &contents.title }</h2>
            <span class="quiet wide source">{ &contents.source }</span>
        </nav>
    }
}

/// Returns a click handler that sends a tutorial command.
pub fn send(bus: &Bus, command: TutorialCommand) -> Callback<MouseEvent> {
    bus.send.reform(move |_| Command::Tutorial(command.clone()))
}

/// Renders Previous and Next. `index` is the current chapter's, if the contents list it.
fn navigation(
    state: &TutorialState,
    index: Option<usize>,
    onnavigate: &Callback<ChapterLink>,
    bus: &Bus,
) -> Html {
    let contents = &*state.contents;
    let TutorialContents { chapters, progress, .. } = contents;
    let show = |path: &String| {
        let place = (path.clone(), String::new());
        onnavigate.reform(move |_: MouseEvent| place.clone())
    };

    let Some(index) = index else {
        let unfinished = chapters.iter().find(|entry| !progress.finished.contains(&entry.path));
        let Some(entry) = unfinished.or(chapters.first()) else { return Html::default() };
        return html! {
            <button type="button" class="button outlined" onclick={show(&entry.path)}>{ icon(icon::LEFT) }<span>{ &entry.title }</span></button>
        };
    };
    let previous = index.checked_sub(1).map(|index| &chapters[index].path);
    let finish = send(bus, TutorialCommand::Finish);

    html! {
        <>
            if let Some(button) = outline::neighbor(state, Side::Before, onnavigate) {
                { button }
            } else {
                <button type="button" class="button outlined" disabled={previous.is_none()} onclick={previous.map(show)}>
                    { icon(icon::LEFT) }{ t!("web-lesson-previous") }
                </button>
            }
            <span class="space"></span>
            if let Some(button) = outline::neighbor(state, Side::After, onnavigate) {
                { button }
            } else if let Some(next) = chapters.get(index + 1) {
                <button type="button" class="button primary" onclick={finish}>
                    <span>{ t!("web-tutorial-next", title = &next.title) }</span>{ icon(icon::RIGHT) }
                </button>
            } else if progress.finished.contains(&progress.chapter) {
                <span role="status">{ t!("web-tutorial-finished", done = finished_count(contents), count = chapters.len()) }</span>
            } else {
                <button type="button" class="button primary" onclick={finish}>{ t!("web-tutorial-finish") }</button>
            }
        </>
    }
}

fn finished_count(contents: &TutorialContents) -> usize {
    let finished = &contents.progress.finished;
    contents.chapters.iter().filter(|entry| finished.contains(&entry.path)).count()
}

/// Reports the section being read to the worker, which saves it with the run.
#[hook]
fn use_saved_section(state: &TutorialState, bus: &Bus) {
    let send = bus.send.clone();
    let place = (state.text.path.clone(), state.anchor.to_string());
    use_effect_with(place, move |place| {
        let (chapter, anchor) = place.clone();
        send.emit(Command::Tutorial(TutorialCommand::Read { chapter, anchor }));
    });
}

/// Runs the `cd` with which the terminal follows the student to a chapter.
///
/// An earlier chapter's shell has to end first, because its end restores the directory it started in.
#[hook]
fn use_directory_changes(state: &TutorialState, activity: TerminalActivity, bus: &Bus) {
    let bus = bus.clone();
    let earlier_shell = runner::use_earlier_shell(activity, &state.text.path);
    let is_in_shell = earlier_shell == Some(activity);
    use_effect_with((state.change_directory.clone(), is_in_shell), move |(request, _)| {
        let Some(line) = request else { return };
        if is_in_shell {
            runner::enter("exit", activity, &bus);
            return;
        }

        bus.act.emit(Action::Tutorial(TutorialAction::DirectoryChanged));
        bus.run.emit(line.to_string());
        // On a phone, running a command switches to the terminal.
        bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Text)));
    });
}
