//! Passes the page's state to the panes that the tabs open.

use protocol::UserAction;
use yew::prelude::*;

use crate::activities::author;
use crate::page::{Arrangement, Bus, Column, Page, Tab};
use crate::places::browser::{self, Browser};
use crate::places::details::{Details, DetailsProps};
use crate::places::files::Editor;
use crate::places::history::{HistoryTab, HistoryTabProps};
use crate::places::terminal::question::QuestionCard;
use crate::places::terminal::{self, Terminal};
use crate::platform::deferred;
use crate::widgets::guide_links::BackToChapter;
use crate::widgets::tab_bar::{expand_button, title};

/// Renders the panes. Hidden ones stay mounted, so that their text isn't lost.
pub fn panes(page: &Page, bus: &Bus) -> Html {
    let pane = |tab: Tab, id: &'static str, content: Html| {
        html! {
            <section {id} class="pane" aria-label={title(tab)} hidden={!page.shows(tab)}>{ content }</section>
        }
    };

    html! {
        <>
            { pane(Tab::Files, "dock-editor", files(page)) }
            { pane(Tab::Browser, "dock-browser", browser(page)) }
            { pane(Tab::Details, "details", details(page)) }
            { pane(Tab::History, "history", history(page)) }
            { pane(Tab::Terminal, "dock-terminal", terminal(page, bus)) }
        </>
    }
}

/// Renders a pane's content with code in the last module, which a hidden pane doesn't request.
fn when_needed(page: &Page, tab: Tab, render: impl FnOnce() -> Html) -> Html {
    if deferred::is_mounted(page.shows(tab)) { deferred::panel(render) } else { Html::default() }
}

fn terminal(page: &Page, bus: &Bus) -> Html {
    html! {
        <>
            // Beside a lesson's text, the terminal has no tab, and so it has a bar of its own.
            if page.arrangement() == Arrangement::Lesson {
                <div class="bar">
                    <h2>{ title(Tab::Terminal) }</h2>
                    { for page.activity.author().map(|state| deferred::html(|| author::recording_mark(state, bus))) }
                    { expand_button(Column::Tools, page.expanded(), bus) }
                </div>
            }
            { link_card(page) }
            <Terminal screen={page.terminal.clone()} elsewhere={terminal::elsewhere(page)} has_welcome={page.shows_welcome()}
                is_opening={page.is_playground_opening()} />
        </>
    }
}

/// Renders a link's question, or the way back to the chapter of the guide that the link is from.
fn link_card(page: &Page) -> Html {
    let time = &page.run.time;
    let Some(question) = page.question.clone() else {
        return html! { <BackToChapter run={time.run_number} /> };
    };

    deferred::html(|| {
        html! {
            <QuestionCard {question} look={time.look().cloned()} track={time.track.clone()} is_comparing={time.compared().is_some()} />
        }
    })
}

fn files(page: &Page) -> Html {
    let run = &page.run;
    let editor = &page.editor;

    when_needed(page, Tab::Files, || {
        html! {
            <Editor files={editor.files.clone()} run={editor.files_run} applied={run.applied.clone()} change={run.edited}
                cursor={editor.cursor_request()} scene={page.edited_scene().map(|_| editor.scene.clone())} />
        }
    })
}

fn browser(page: &Page) -> Html {
    let traffic = page.shown_traffic();
    let step = page.activity.lesson().and_then(|lesson| lesson.steps.last());

    when_needed(page, Tab::Browser, || {
        // Without a diagnosis, a request has no hops that say what it came to.
        let details = &page.run.details;
        let subject = details.selected.clone().filter(|key| {
            (key.starts_with("service/") || key.starts_with("pod/"))
                && !page.allowed().diagnosis.is_off()
        });
        let mut actions = details.inspection.iter().flat_map(|inspection| &inspection.actions);
        let subject_url = actions.find_map(|action| match &action.deed {
            UserAction::Open(url) => Some(AttrValue::from(url.clone())),
            _ => None,
        });

        html! {
            <Browser state={traffic.browser.clone()} open={page.shows(Tab::Browser)}
                lesson_url={step.and_then(|step| browser::url_in(&step.text))}
                traces={page.shown_traces()} requests={traffic.requests} {subject} {subject_url} />
        }
    })
}

fn details(page: &Page) -> Html {
    when_needed(page, Tab::Details, || html! { <Details ..DetailsProps::of(page) /> })
}

fn history(page: &Page) -> Html {
    let Some(history) = HistoryTabProps::of(page) else { return Html::default() };
    deferred::panel(|| html! { <HistoryTab ..history /> })
}
