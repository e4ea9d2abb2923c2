//! Plants a cause in the worker's messages, and looks for it in what components get.

use protocol::{
    Hop, LessonState, Message, Outcome, ROWS, Subscription, Trace, Value, WebPage, Written,
};

use super::*;
use crate::page::Activity;
use crate::page::testing::lesson;

const CAUSE: &str = "the selector is misspelled";
const SYMPTOM: &str = "connection refused";

fn exam(view: View) -> Activity {
    let show = Some(Subscription::new(view, None));
    Activity::Exam(Rc::new(LessonState { show, ..*lesson("task") }))
}

/// Returns what `read` finds during an exam, and checks that the cause appears only afterwards.
#[track_caller]
fn check(plant: impl FnOnce(&mut Page), read: impl Fn(&Page) -> String) -> String {
    let mut page = Page { activity: exam(View::Cluster), ..Page::default() };
    plant(&mut page);
    page.prepare_boards();
    page.prepare_traffic();
    let concealed = read(&page);
    assert!(!concealed.contains(CAUSE), "{concealed}");

    page.activity = Activity::Playground;
    assert!(read(&page).contains(CAUSE));
    concealed
}

#[test]
fn no_diagram_has_a_summary_on_either_side() {
    let mut board = Board::default();
    Rc::make_mut(&mut board.answer).text = CAUSE.into();
    let board = Rc::new(board);

    for row in &ROWS {
        let plant = |page: &mut Page| {
            page.view = row.view;
            page.run.diagram_area.boards.insert(row.view, board.clone());
            page.run.diagram_area.compared_board = board.clone();
        };
        check(plant, |page| format!("{:?}", [page.board(row.view), page.board_beside()]));
    }
}

#[test]
fn a_request_has_only_its_result() {
    let hop = Hop {
        after: 0,
        place: "node-1".into(),
        key: None,
        text: CAUSE.into(),
        outcome: Outcome::Dropped,
        rules: Vec::new(),
    };
    let trace = Trace {
        id: 1,
        branch: 0,
        at: 0,
        from: "pod/default/client".into(),
        url: "http://web/".into(),
        ok: false,
        result: SYMPTOM.into(),
        body: String::new(),
        took: 0,
        hops: vec![hop],
        services: vec![CAUSE.into()],
    };
    let web_page = WebPage { status: SYMPTOM.into(), cause: CAUSE.into(), ..WebPage::default() };

    for message in [Message::Trace(Box::new(trace)), Message::WebPage(Box::new(web_page))] {
        let shown =
            check(|page| page.receive(message), |page| format!("{:?}", page.shown_traffic()));
        assert!(shown.contains(SYMPTOM));
    }
}

#[test]
fn traffic_that_has_not_changed_is_not_copied_again() {
    let mut page = Page { activity: exam(View::Cluster), ..Page::default() };
    page.prepare_traffic();

    let [first, second] = [page.shown_traffic(), page.shown_traffic()];
    assert!(Rc::ptr_eq(&first.browser, &second.browser));
    assert!(Rc::ptr_eq(&first.traces, &second.traces));
}

#[test]
fn a_value_has_no_origin() {
    let written = Written {
        key: "service/default/web".into(),
        value: String::new(),
        causes: Vec::new(),
        replay: CAUSE.into(),
    };
    check(
        |page| page.run.details.written = Some(Rc::new(written)),
        |page| format!("{:?}", page.shown_details()),
    );
}

#[test]
fn a_task_keeps_only_its_own_explaining_diagram() {
    let page = Page { activity: exam(View::Scheduler), ..Page::default() };
    let views = [View::Scheduler, View::Service, View::RequestPath, View::Labels];
    assert_eq!(views.map(|view| page.withholds(view)), [false, false, true, true]);
}

#[test]
fn requests_for_explanations_are_refused() {
    let who = TimeCommand::Who { key: "node/node-1".into(), value: Value::Field(String::new()) };
    for command in [
        Command::Follow(FollowCommand::Change(None)),
        Command::Time(who),
        Command::Resilience(Default::default()),
    ] {
        assert!(Diagnosis::Exam.refuses(&command) && Diagnosis::Hidden.refuses(&command));
        assert!(!Diagnosis::OnRequest.refuses(&command));
    }
    assert!(!Diagnosis::Hidden.refuses(&Command::Follow(FollowCommand::End)));
}
