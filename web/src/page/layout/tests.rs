//! Which panes each arrangement shows, and what may change that.

use protocol::{Futures, ProblemList, TimeMessage};

use super::Tab::{Browser, Details, Diagram, Files, History, Terminal, Text};
use super::*;
use crate::page::terminal::screen::TerminalAction;
use crate::page::testing;

const TABS: [Tab; 7] = [Text, Diagram, Files, Browser, Details, History, Terminal];
const WINDOWS: [WindowSize; 3] = [WindowSize::Wide, WindowSize::Medium, WindowSize::Phone];

fn playground() -> Activity {
    Activity::Playground
}

fn lesson() -> Activity {
    Activity::Lesson(testing::lesson("job").into())
}

fn exam() -> Activity {
    Activity::Exam(testing::lesson("job").into())
}

fn page(activity: Activity, window: WindowSize) -> Page {
    Page { activity, layout: LayoutState::new(Sizes::default(), window), ..Page::default() }
}

fn shown(page: &Page) -> Vec<Tab> {
    TABS.into_iter().filter(|tab| page.shows(*tab)).collect()
}

/// Returns a page for every activity, window, open tab and expanded column.
fn every_layout() -> Vec<Page> {
    let mut pages = Vec::new();
    for activity in [playground, lesson, exam] {
        for window in WINDOWS {
            for tab in TABS {
                for column in [None, Some(Column::Tools), Some(Column::Diagram)] {
                    let mut page = page(activity(), window);
                    page.open_tab(tab);
                    page.expand(column);
                    pages.push(page);
                }
            }
        }
    }
    pages
}

fn show_futures(page: &mut Page) {
    let sides = Default::default();
    let futures = Futures { forked: 0, change: None, is_scripted: false, own_side: 0, sides };
    page.time_changed(TimeMessage::Futures(Some(futures.into())));
}

/// Opens tabs, and checks which panes are on screen afterward.
#[track_caller]
fn check(activity: Activity, window: WindowSize, opened: &[Tab], expected: &[Tab]) {
    let mut page = page(activity, window);
    for tab in opened {
        page.open_tab(*tab);
    }
    assert_eq!(shown(&page), expected);
}

#[test]
fn the_playground_opens_one_tab_above_the_terminal() {
    check(playground(), WindowSize::Wide, &[], &[Diagram, Terminal]);
    check(playground(), WindowSize::Wide, &[Files, Browser], &[Diagram, Browser, Terminal]);
    check(playground(), WindowSize::Wide, &[Files, Terminal], &[Diagram, Terminal]);
}

#[test]
fn a_lesson_has_no_editor_until_one_is_opened() {
    check(lesson(), WindowSize::Wide, &[], &[Text, Diagram, Terminal]);
    check(lesson(), WindowSize::Wide, &[Files], &[Text, Diagram, Files, Terminal]);
    check(lesson(), WindowSize::Wide, &[Details], &[Text, Diagram, Details, Terminal]);
}

#[test]
fn beside_a_lesson_a_medium_window_shows_one_pane_above_the_terminal() {
    check(lesson(), WindowSize::Medium, &[Files], &[Text, Files, Terminal]);
    check(lesson(), WindowSize::Medium, &[Files, Browser], &[Text, Browser, Terminal]);
}

#[test]
fn an_exam_has_the_diagram_in_a_tab() {
    check(exam(), WindowSize::Wide, &[], &[Text, Terminal]);
    check(exam(), WindowSize::Wide, &[Diagram], &[Text, Diagram, Terminal]);
}

#[test]
fn a_phone_shows_one_pane() {
    for tab in TABS {
        check(lesson(), WindowSize::Phone, &[tab], &[tab]);
    }
    check(playground(), WindowSize::Phone, &[], &[Terminal]);
}

#[test]
fn a_revealed_pane_is_on_screen_in_every_layout() {
    for before in every_layout() {
        for tab in [Diagram, Files, Browser, Details, History, Terminal] {
            let mut page = before.clone();
            page.reveal(tab);
            assert!(page.shows(tab), "{tab:?} in {:?} {:?}", before.arrangement(), before.layout);
        }
    }
}

#[test]
fn a_selection_opens_details_and_leaves_the_diagram_alone() {
    for before in every_layout() {
        let mut page = before.clone();
        page.select(Some("pod/default/web".into()));

        let context = format!("{:?} {:?}", before.arrangement(), before.layout);
        assert!(page.shows(Details), "{context}");
        assert!(page.shows(Diagram) || !before.shows(Diagram), "{context}");
        assert_eq!(page.expanded(), before.expanded(), "{context}");
        assert_eq!(page.is_writing(), before.is_writing(), "{context}");
    }
}

#[test]
fn a_new_problem_opens_nothing() {
    for before in every_layout() {
        let mut page = before.clone();
        page.run.details.set_problems(ProblemList { total: 1, ..ProblemList::default() });
        assert_eq!(shown(&page), shown(&before));
    }
}

#[test]
fn a_command_closes_no_tab_beside_the_terminal() {
    for before in every_layout().into_iter().filter(|page| page.shows(Terminal)) {
        let mut page = before.clone();
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl get pods".into() });
        assert_eq!(page.layout, before.layout);
    }
}

#[test]
fn clearing_the_selection_returns_to_the_previous_tab() {
    let mut page = page(playground(), WindowSize::Wide);
    page.open_tab(Files);
    page.select(Some("pod/default/web".into()));
    page.select(Some("service/default/web".into()));
    page.select(None);
    assert_eq!(shown(&page), [Diagram, Files, Terminal]);
}

#[test]
fn two_futures_take_the_window_until_they_end() {
    let mut page = page(playground(), WindowSize::Wide);
    page.open_tab(History);

    show_futures(&mut page);
    assert_eq!(shown(&page), [Diagram]);

    page.time_changed(TimeMessage::Futures(None));
    assert_eq!(shown(&page), [Diagram, History, Terminal]);
}

#[test]
fn a_terminal_that_is_opened_beside_two_futures_stays_open() {
    let mut page = page(playground(), WindowSize::Wide);
    show_futures(&mut page);
    page.reveal(Terminal);

    show_futures(&mut page);
    assert_eq!(shown(&page), [Diagram, Terminal]);
}
