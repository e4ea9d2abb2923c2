//! Checks the length of question and answer links for each built-in incident.

use std::rc::Rc;

use base::{Duration, Instant, lit};
use cluster::write_log;
use scenario::{LinkSize, Origin, Question, Share, ViewSpec, catalog, way_to};

/// A page URL of typical length.
const ADDRESS: &str = "https://orrery.example/play/";
const QUESTION: &str = "I have looked at the pods and the Service. Why does nobody get an answer?";

/// Returns the lengths of two links: a question at the start of an incident, and an answer with its
/// solution.
fn links(name: &'static str) -> (usize, usize) {
    let lesson = Rc::new(catalog::lesson(name).expect("a built-in lesson"));
    let way = way_to(&lesson, 1).unwrap_or_else(|| panic!("{name} cannot be repaired"));
    let view = lesson.view.clone();
    let moment = lesson.opens + Duration::millis(12_345);
    let asked = Question { asks: QUESTION.into(), ..Question::default() };
    let about = view.as_ref().and_then(|view: &ViewSpec| view.focus.clone());
    let question = Share {
        moment: Some(moment),
        view,
        step: Some(1),
        opened: Some(lesson.opens),
        trace: Some(u64::MAX - 1),
        talk: Some(Question { about, ..asked.clone() }),
        ..Share::new(Origin::Lesson(name.into()))
    };
    let answer = Share {
        log: write_log(&way.log).into(),
        moment: Some(way.at - Instant::START),
        talk: Some(Question { asked: Some((moment, 0)), says: Some(QUESTION.into()), ..asked }),
        by: lit!("Ada Lovelace"),
        ..question.clone()
    };
    let length = |share: Share| ADDRESS.len() + share.to_fragment().len();
    (length(question), length(answer))
}

#[test]
fn question_and_answer_links_stay_short() {
    let all: Vec<_> = catalog::incident_names().map(|name| (name, links(name))).collect();
    for (name, (question, answer)) in &all {
        println!("{name}: question {question}, answer {answer} characters");
    }
    let green = all.iter().filter(|(_, (question, _))| LinkSize::of(*question) == LinkSize::Green);
    let long = all.iter().filter(|(_, (_, answer))| *answer > 1_900);
    assert!(green.count() >= 20 && long.count() == 0, "{all:#?}");
}
