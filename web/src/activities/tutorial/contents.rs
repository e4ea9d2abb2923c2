//! The tutorial's sidebar, with its chapters and files. Where it doesn't fit, it's a menu.

use i18n::t;
use protocol::{ChapterEntry, FROM, TutorialCommand};
use web_sys::Element;
use yew::prelude::*;

use super::file_tree::FileTree;
use super::outline::outline;
use super::{ChapterLink, send};
use crate::gate::Cleared;
use crate::page::{Action, Bus, LayoutAction, Tab, TutorialState};
use crate::platform::dom::found;
use crate::runs::location::here;
use crate::widgets::buttons::CopyButton;
use crate::widgets::guide_links;

/// Properties of [`Contents`].
#[derive(Clone, PartialEq, Properties)]
pub struct ContentsProps {
    /// The open tutorial.
    pub state: TutorialState,
    /// Whether the menu is open.
    pub is_open: bool,
    /// Called when a chapter or section is chosen.
    pub onnavigate: Callback<ChapterLink>,
    /// Called when the menu should close.
    pub onclose: Callback<()>,
}

/// Renders the sidebar.
#[component]
pub fn Contents(props: &ContentsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let TutorialState { contents, text, anchor, .. } = &props.state;
    let shows_limit = use_state(|| false);
    let shows_files = use_state_eq(|| false);

    use_effect_with((text.path.clone(), anchor.clone(), props.is_open), |_| {
        let section = found("#contents [aria-current=location]");
        if let Some(entry) = section.or_else(|| found("#contents [aria-current=page]")) {
            reveal(&entry);
        }
    });
    let tab = |is_files: bool, label: Html| {
        let is_open = *shows_files == is_files;
        let shows_files = shows_files.setter();
        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()}
                onclick={move |_| shows_files.set(is_files)}>{ label }</button>
        }
    };
    let onkeydown =
        props.onclose.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(()));
    let start_check = {
        let (start, onclose) = (send(&bus, TutorialCommand::StartCheck), props.onclose.clone());
        move |event| {
            start.emit(event);
            onclose.emit(());
        }
    };
    let open_in_editor = {
        let (open, bus) = (send(&bus, TutorialCommand::OpenInEditor), bus.clone());
        move |event| {
            open.emit(event);
            // The command below the manifests starts from the home directory.
            bus.run.emit("cd ~".to_owned());
            bus.act.emit(Action::Layout(LayoutAction::Reveal(Tab::Files)));
        }
    };
    let has_yaml =
        contents.files.iter().any(|path| path.ends_with(".yaml") || path.ends_with(".yml"));
    let site = here();
    let show_limit = {
        let shows_limit = shows_limit.clone();
        let is_on_github = contents.address.starts_with("https://github.com/");
        move |_: MouseEvent| shows_limit.set(is_on_github)
    };

    html! {
        <nav id="contents" class={classes!(props.is_open.then_some("open"))} aria-label={t!("web-tutorial-contents")}
            onkeydown={move |event| { onkeydown.emit(event); }}>
            <div class="tabs">
                { tab(false, html! { t!("web-tutorial-chapters") }) }
                { tab(true, html! { <>{ t!("web-tutorial-files") }<small>{ contents.files.len() }</small></> }) }
            </div>
            <div class="list">
                if *shows_files {
                    <FileTree contents={contents.clone()} directory={text.directory.clone()}
                        onnavigate={props.onnavigate.clone()} onopen={props.onclose.clone()} />
                } else {
                    <ol>{ for contents.chapters.iter().enumerate().map(|(index, entry)| chapter(index, entry, props)) }</ol>
                }
            </div>
            <div class="about">
                <p aria-live="polite">{ if *shows_limit { t!("web-tutorial-link-limit") } else { t!("web-tutorial-third-party") } }</p>
                <p>
                    { for guide_links::course_contents(&contents.address) }
                    <button type="button" class="button" title={t!("web-tutorial-check-hint")} onclick={start_check}>{ t!("web-tutorial-check") }</button>
                    if contents.address.is_empty() && has_yaml {
                        <button type="button" class="button" onclick={open_in_editor}>{ t!("web-tutorial-as-manifests") }</button>
                    }
                    if !contents.address.is_empty() && site.starts_with("http") {
                        <span onclick={show_limit}>
                            <CopyButton text={Cleared::without_run(format!("{site}{FROM}{}", contents.address))} label={t!("web-tutorial-copy-link")} />
                        </span>
                    }
                </p>
            </div>
        </nav>
    }
}

fn chapter(index: usize, entry: &ChapterEntry, props: &ContentsProps) -> Html {
    let progress = &props.state.contents.progress;
    let is_current = entry.path == progress.chapter;
    let place = (entry.path.clone(), String::new());

    html! {
        <li>
            <button type="button" class="chapter" aria-current={is_current.then_some("page")} title={entry.path.clone()} onclick={props.onnavigate.reform(move |_| place.clone())}>
                if progress.finished.contains(&entry.path) {
                    <i class="finished" role="img" aria-label={t!("web-tutorial-chapter-finished")}></i>
                } else {
                    <i aria-hidden="true">{ index + 1 }</i>
                }
                <span>{ &entry.title }</span>
            </button>
            if is_current && props.state.text.path == entry.path {
                { outline(&props.state, &props.onnavigate) }
            }
        </li>
    }
}

fn reveal(entry: &Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    entry.scroll_into_view_with_scroll_into_view_options(&options);
}
