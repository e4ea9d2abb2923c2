//! Practice exams: a timed series of incidents. The state is saved, so reloading doesn't reset the
//! timer.

use gloo_timers::callback::Interval;
use i18n::t;
use protocol::{Command, LessonCard, LessonCommand};
use yew::prelude::*;

use crate::page::Bus;
use crate::storage;

const STORAGE_KEY: &str = "exam";

/// A running or finished exam.
#[derive(Clone, Debug, PartialEq)]
pub struct Exam {
    /// The start time in Unix seconds. `most` is the time limit in seconds.
    began: u64,
    most: u64,
    /// The number of incidents solved. `at` is the index of the current one.
    pub solved: usize,
    at: usize,
    /// The names of the incidents, in order.
    pub names: Vec<String>,
    /// The seconds from the start until the last incident was finished or skipped.
    pub took: u64,
}

impl Exam {
    /// Creates an exam of `count` random incidents. `number` is both the start time and the random
    /// seed.
    pub fn draw(lessons: &[LessonCard], count: usize, number: u64) -> Exam {
        let mut left: Vec<&LessonCard> = lessons.iter().filter(|card| card.incident).collect();
        let mut rng = number;
        let mut exam =
            Exam { began: number, most: 0, solved: 0, at: 0, names: Vec::new(), took: 0 };
        while exam.names.len() < count && !left.is_empty() {
            rng =
                rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            let card = left.swap_remove((rng >> 33) as usize % left.len());
            exam.names.push(card.name.clone());
            exam.most += u64::from(card.minutes) * 60;
        }
        exam
    }

    /// Loads the saved exam.
    pub fn load() -> Option<Exam> {
        Exam::read(&storage::get(STORAGE_KEY)?)
    }

    pub fn save(&self) {
        let Exam { began, most, solved, at, names, took } = self;
        storage::set(
            STORAGE_KEY,
            &format!("{began} {most} {solved} {at} {took} {}", names.join(" ")),
        );
    }

    fn read(text: &str) -> Option<Exam> {
        let mut words = text.split(' ');
        let mut number = || words.next()?.parse::<u64>().ok();
        let (began, most, solved) = (number()?, number()?, number()? as usize);
        let (at, took) = (number()? as usize, number()?);
        let names: Vec<String> = words.map(str::to_owned).collect();
        (at <= names.len()).then_some(Exam { began, most, solved, at, names, took })
    }

    /// Returns the current incident, or `None` if the exam is over.
    pub fn now(&self) -> Option<&str> {
        self.names.get(self.at).map(String::as_str)
    }

    /// Advances to the next incident, or ends the exam if time is up.
    fn go_on(&mut self, solved: bool, now: u64) {
        self.solved += usize::from(solved);
        self.took = now.saturating_sub(self.began);
        self.at = if self.took < self.most { self.at + 1 } else { self.names.len() };
    }
}

/// Returns the wall-clock time in Unix seconds.
pub fn seconds() -> u64 {
    (js_sys::Date::now() / 1e3) as u64
}

/// Formats seconds as `m:ss`.
pub fn span(seconds: u64) -> String {
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Properties of [`ExamFooter`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExamFooterProps {
    /// The running exam.
    pub exam: Exam,
    /// Whether the current incident is solved.
    pub solved: bool,
}

/// Renders the exam footer: the remaining time and the button to continue.
#[component]
pub fn ExamFooter(props: &ExamFooterProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let now = use_state(seconds);
    {
        let now = now.setter();
        use_effect_with((), move |()| {
            let ticks = Interval::new(1_000, move || now.set(seconds()));
            move || drop(ticks)
        });
    }
    let exam = &props.exam;
    let left = exam.most.saturating_sub(now.saturating_sub(exam.began));
    let onclick = {
        let (send, exam, solved) = (bus.send.clone(), exam.clone(), props.solved && left > 0);
        Callback::from(move |_: MouseEvent| {
            let mut exam = exam.clone();
            exam.go_on(solved, seconds());
            exam.save();
            let next = exam.now().map(|name| LessonCommand::Start(name.to_owned()));
            send.emit(Command::Lesson(next.unwrap_or(LessonCommand::Leave)));
        })
    };
    let words = match (left, exam.at + 1 == exam.names.len(), props.solved) {
        (0, ..) | (_, true, _) => t!("web-exam-end"),
        (_, _, true) => t!("web-exam-next"),
        _ => t!("web-exam-skip"),
    };
    html! {
        <>
            <button type="button" class={classes!("button", (props.solved || left == 0).then_some("primary"))}
                {onclick}>{ words }</button>
            <span class="space"></span>
            <span role="timer">{ t!("web-exam-status", number = exam.at + 1, total = exam.names.len(), time = span(left)) }</span>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn exam(number: u64) -> Exam {
        let card = |at: u32| LessonCard {
            name: format!("i{at}"),
            title: String::new(),
            minutes: 4,
            concepts: Vec::new(),
            incident: at > 4,
            track: String::new(),
            number: at,
            languages: Vec::new(),
        };
        Exam::draw(&(0..30).map(card).collect::<Vec<_>>(), 5, number)
    }

    #[test]
    fn an_exam_has_different_incidents_and_time_for_each() {
        let mut names = exam(1_000).names;
        names.sort();
        names.dedup();
        assert_eq!((names.len(), exam(1_000).most), (5, 1_200));
        assert_ne!(exam(1_000).names, exam(1_001).names);
    }

    #[test]
    fn exam_advances_until_time_is_up() {
        let mut exam = exam(1_000);
        exam.go_on(true, 1_060);
        assert_eq!((exam.solved, exam.took, exam.now()), (1, 60, Some(&*exam.names[1])));
        let text = format!("1000 1200 1 1 60 {}", exam.names.join(" "));
        assert_eq!(Exam::read(&text), Some(exam.clone()));
        exam.go_on(false, 2_200);
        assert_eq!((exam.solved, exam.now()), (1, None));
        assert_eq!(Exam::read("1 2 3 9 4 a"), None);
    }
}
