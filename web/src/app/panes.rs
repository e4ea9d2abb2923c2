//! Passes the page's state to the components, with one function for each pane.

use std::rc::Rc;

use i18n::t;
use protocol::View;
use yew::prelude::*;

use super::dialogs::Dialogs;
use super::header::Header;
use super::visit;
use crate::activities::author::{Author, ScenePreview};
use crate::activities::learn::Learn;
use crate::activities::learn::exam::{ExamBanner, ShownCluster};
use crate::activities::present;
use crate::activities::teach::{Teach, TeachProps};
use crate::activities::tutorial::{ScenePane, Tutorial};
use crate::operations::saved_exam;
use crate::page::{
    Action, Activity, Arrangement, Bus, Dialog, LayoutAction, Page, Phase, Picture, Screen, Tab,
};
use crate::places::diagram::bar::{DiagramBar, DiagramBarProps};
use crate::places::diagram::canvas::Canvas;
use crate::places::diagram::compare::{Differences, side_by_side};
use crate::places::diagram::object_tree::ObjectTree;
use crate::places::diagram::picker::{Navigation, Rail};
use crate::places::diagram::resilience::Resilience;
use crate::places::diagram::resources::Resources;
use crate::places::more::find::{self, Scope};
use crate::places::timeline::Timeline;
use crate::platform::deferred;
use crate::widgets::faults::FaultGroup;

/// Renders a pane that a scene hides. A visit that starts with a scene has no code for it until it's needed.
pub fn in_playground(page: &Page, render: impl FnOnce() -> Html) -> Html {
    if needs_playground(page) {
        deferred::html_in(deferred::PLAYGROUND, render)
    } else {
        Html::default()
    }
}

fn needs_playground(page: &Page) -> bool {
    let awaits_scene = page.simulator.phase != Phase::Running
        && page.navigation.address.run.starts_with(protocol::SCENE);

    deferred::has(deferred::PLAYGROUND)
        || (page.screen() != Screen::Present && !awaits_scene)
        || page.present.shows_editor
        || page.activity.lesson().is_some()
}

/// Renders the reminder of a running exam, unless the exam's own timer is on screen.
pub fn exam_banner(page: &Page) -> Html {
    let is_task = matches!(page.activity, Activity::Exam(_));
    let is_copy = is_task && !page.run.lesson_rules.is_graded && !page.navigation.is_opening();
    if is_task && !is_copy && page.screen() == Screen::Learn {
        return Html::default();
    }
    if !deferred::has(deferred::REST) && !saved_exam::may_be_running() {
        return Html::default();
    }

    let cluster = if is_copy {
        ShownCluster::Copy
    } else if is_task && page.run.lesson_rules.is_graded && !page.screen().covers_cluster() {
        ShownCluster::Graded
    } else {
        ShownCluster::Other
    };
    deferred::html(|| html! { <ExamBanner address={page.navigation.address.clone()} {cluster} /> })
}

/// Renders the header.
pub fn header(page: &Page) -> Html {
    let screen = page.screen();
    let lesson = if screen == Screen::Learn { page.activity.lesson() } else { None };

    html! {
        <Header {screen} lesson={lesson.map(|lesson| lesson.card.clone())} can_leave={page.allowed().other_lessons}
            path={page.learn.path.clone()} course={page.learn.course.clone()}
            tutorial={page.shown_tutorial().cloned()} author={page.shown_author().cloned()}
            is_viewing={page.visit.is_some()} />
    }
}

/// Renders the row above the main area: a presentation's title or a visit's bar.
pub fn top_row(page: &Page, bus: &Bus) -> Html {
    if page.screen() == Screen::Present {
        // The row keeps its place while the heading's code loads.
        deferred::SCENE.run(|| present::heading(page, bus)).unwrap_or_else(|| html! { <div></div> })
    } else if let Some(visit) = &page.visit {
        deferred::html(|| visit::bar(&visit.guest, bus))
    } else {
        Html::default()
    }
}

/// Renders the activity's text, or the lesson list.
pub fn text(page: &Page, bus: &Bus) -> Html {
    let is_shown = match page.screen() {
        Screen::Play | Screen::Teach => false,
        Screen::Lessons | Screen::Learn => true,
        Screen::Present => page.present.shows_lesson_text && page.activity.lesson().is_some(),
    };

    // On a phone, buttons such as Hint are below every pane, but their result is in the text.
    let onclick = (!page.shows(Tab::Text))
        .then(|| bus.act.reform(|_: MouseEvent| Action::Layout(LayoutAction::Reveal(Tab::Text))));

    let activity =
        if page.screen() == Screen::Lessons { &Activity::Playground } else { &page.activity };
    let content = deferred::panel(|| match activity {
        Activity::Authoring(state) => html! { <Author state={state.clone()} /> },
        Activity::Tutorial(state) => {
            html! { <Tutorial state={state.clone()} activity={page.terminal.tab().activity()} /> }
        }
        _ => html! {
            <Learn address={page.navigation.address.clone()} allowed={page.allowed()}
                course={page.learn.course.clone()} class={page.learn.class.clone()}
                lessons={page.learn.lessons.clone()} path={page.learn.path.clone()} lesson={activity.lesson().cloned()}
                selected={page.run.details.selected.clone()} editor_file={page.editor_file()} solution={page.run.solution.clone()}
                submission={page.run.submission.clone()} is_viewing={page.visit.is_some()} />
        },
    });

    html! {
        <section class="lesson" aria-label={t!("web-header-learn")} hidden={!is_shown} {onclick}>{ content }</section>
    }
}

/// Renders the Teach page. It stays mounted, so that its results outlast a visit to a student's cluster.
pub fn teach(page: &Page) -> Html {
    let is_open = page.screen() == Screen::Teach;
    if !deferred::is_mounted(is_open) {
        return Html::default();
    }

    let content = deferred::panel(|| html! { <Teach ..TeachProps::of(page) /> });
    html! { <section class="teach" aria-label={t!("web-header-teach")} hidden={!is_open}>{ content }</section> }
}

/// Renders the diagram area, with the controls that choose what it shows.
pub fn stage(page: &Page, faults: Rc<Vec<FaultGroup>>, bus: &Bus) -> Html {
    if let Some(file) = page.edited_scene() {
        let text = file.text.clone();
        let state = page.editor.scene.clone();
        return deferred::html(
            || html! { <ScenePreview key={file.path.as_str()} {text} {state} /> },
        );
    }

    let time = &page.run.time;
    let selected = &page.run.details.selected;
    let scene = page.tutorial_scene();

    html! {
        <>
            { in_playground(page, || html! {
                <>
                    if page.arrangement() == Arrangement::Columns {
                        <Rail ..Navigation::of(page) />
                    }
                    <DiagramBar ..DiagramBarProps::of(page, faults) />
                    <ObjectTree board={page.board(View::Cluster)} selected={selected.clone()} open={page.layout.shows_object_tree} />
                </>
            }) }
            if let Some(state) = page.activity.tutorial() {
                { deferred::html(|| html! { <ScenePane {scene} state={state.clone()} /> }) }
            }
            // A scene has the page's only diagram, so that shortcuts and IDs lead to it.
            if scene.is_none() {
                { view(page, bus) }
            }
            if let Some(compared) = time.compared().cloned() {
                { deferred::html(|| html! { <Differences {compared} names={page.branch_names()} /> }) }
            }
            if page.screen() == Screen::Present {
                { deferred::html_in(deferred::SCENE, || present::text_slide(page)) }
                { deferred::html_in(deferred::SCENE, || present::card::card_area(page, bus, page.still_pane())) }
            }
        </>
    }
}

/// Renders the diagram, or what takes its place.
fn view(page: &Page, bus: &Bus) -> Html {
    let area = &page.run.diagram_area;
    let selected = page.run.details.selected.clone();

    if let Some(listing) = area.listing().cloned() {
        return deferred::panel(
            || html! { <Resources {listing} table={area.table.clone()} {selected} /> },
        );
    }

    let diagnosis = page.allowed().diagnosis;
    if area.shows_resilience() && diagnosis.is_off() {
        return html! {
            <section class="stage" aria-label={t!("web-resilience")}>
                <div class="canvas"><p class="waiting" role="status">{ diagnosis.off_text() }</p></div>
            </section>
        };
    }
    if area.shows_resilience() {
        return deferred::panel(|| html! { <Resilience parts={area.resilience.clone()} /> });
    }
    if page.run.time.is_split() {
        return deferred::panel_in(deferred::FUTURES, || side_by_side(page, bus, None));
    }

    let stop = page.run.time.story().map(|story| story.stops[story.at as usize].clone());
    let Picture { view, board, emphasis } = page.picture();
    let pane = page
        .still_pane()
        .and_then(|_| deferred::SCENE.run(|| present::card::diagram_pane(page))?);
    html! {
        <Canvas {view} {board} {emphasis} {pane} is_scene={page.activity.scene().is_some()} {selected} {stop}
            expanded={page.expanded()} hide_diagnosis={diagnosis.is_off()}
            playing={page.run.time.clock.playing} speed={page.run.time.clock.speed} presenting={page.screen() == Screen::Present}
            namespace={page.terminal.place.1.clone()} spotlight={page.present.spotlight}
            grid_options={page.grid_options} manifest={page.manifest()} waiting={page.waiting_text()} />
    }
}

/// Renders the timeline, or a presentation's controls.
pub fn footer(page: &Page, faults: Rc<Vec<FaultGroup>>, bus: &Bus) -> Html {
    let time = &page.run.time;

    html! {
        if page.screen() == Screen::Present {
            { deferred::html_in(deferred::SCENE, || present::footer(page, faults, bus)) }
        } else if page.tutorial_scene().is_none() {
            { in_playground(page, || html! { <Timeline at={time.at} clock={time.clock} look={page.run.time.look().cloned()} track={time.track.clone()}
                filter={page.filter} selected={page.run.details.selected.clone()}
                enabled={page.simulator.phase == Phase::Running} story={page.run.time.story().cloned()} /> }) }
        }
    }
}

/// Renders the open dialog.
pub fn dialogs(page: &Page) -> Html {
    let dialogs = &page.dialogs;
    let about = page.run.details.selected.as_deref().and_then(|key| page.item(key));
    let scope = if dialogs.open == Some(Dialog::Find) { Scope::of(page) } else { Scope::default() };

    html! {
        <Dialogs dialog={dialogs.open} address={dialogs.address.clone()} share={dialogs.share.clone()}
            found={dialogs.found.clone()} {about} {scope}
            is_covered={page.screen().covers_cluster()} offers_tour={find::offers_tour(page)}
            view={page.view} has_lesson={page.activity.lesson().is_some()}
            version={page.simulator.version.clone()} report={page.simulator.reports.last().cloned()} />
    }
}
