//! Skips ahead to a later lesson step by running the solutions of the earlier ones.

use std::rc::Rc;

use base::Instant;
use cluster::Entry;

use super::learner::{Learner, Speed};
use crate::file::Scenario;

/// The commands that lead to a step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Way {
    /// The commands from the solutions of the earlier steps.
    pub log: Vec<Entry>,
    /// The time at which the step opens.
    pub at: Instant,
}

/// Runs the solutions of all steps before index `step`. Returns `None` if there are none, or if a
/// solution doesn't work.
pub fn way_to(lesson: &Rc<Scenario>, step: usize) -> Option<Way> {
    let before = lesson.steps.get(..step).filter(|before| !before.is_empty())?;
    let mut learner = Learner::start(lesson, Speed::SKIP).ok()?;
    for step in before {
        learner.solve(step);
        if !learner.session.is_step_done() {
            return None;
        }
        learner.next();
    }
    Some(Way { log: learner.cluster().log().to_vec(), at: learner.cluster().now() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;

    #[test]
    fn skipping_runs_the_earlier_solutions() {
        let lesson = Rc::new(catalog::lesson("self-heal").unwrap());
        assert_eq!(way_to(&lesson, 0), None);
        let way = way_to(&lesson, 2).unwrap();
        let did: Vec<String> = way.log.iter().map(|entry| entry.command.words()).collect();
        let solutions = lesson.steps[..2].iter().flat_map(|step| &step.solution);
        assert_eq!(did, solutions.map(|what| what.words()).collect::<Vec<_>>());
        assert!(way.log.iter().all(|entry| entry.at < way.at));
    }

    #[test]
    fn every_prediction_offers_its_answer_among_others() {
        guest_native::install();
        for name in sweep::sample(catalog::names()) {
            let lesson = Rc::new(catalog::lesson(name).unwrap());
            let Some(last) = lesson.steps.iter().rposition(|step| step.predict.is_some()) else {
                continue;
            };

            let mut learner = Learner::start(&lesson, Speed::SKIP).unwrap();
            let prediction_of = |learner: &Learner| {
                learner.session.state(learner.cluster().now()).steps.pop().unwrap().predict
            };

            for step in &lesson.steps[..=last] {
                learner.rest(base::Duration::secs(1));
                let choices = prediction_of(&learner).map(|predict| predict.choices);
                let is_right = |key: &&String| {
                    let mut learner = learner.clone();
                    assert!(learner.session.predict(key), "{name}: {key}");
                    if !learner.session.has_outcome() {
                        learner.solve(step);
                    }
                    prediction_of(&learner).unwrap().right
                };
                if let Some(choices) = choices {
                    let right = choices.iter().filter(is_right).count();
                    assert!(right == 1 && choices.len() > 1, "{name}: {right} of {choices:?}");
                }

                learner.solve(step);
                learner.next();
            }
        }
    }

    #[test]
    fn every_step_of_the_course_can_be_reached() {
        guest_native::install();
        for name in sweep::sample(catalog::lesson_names()) {
            let lesson = Rc::new(catalog::lesson(name).unwrap());
            let last = lesson.steps.len() - 1;
            assert!(last == 0 || way_to(&lesson, last).is_some(), "{name}");
        }
    }
}
