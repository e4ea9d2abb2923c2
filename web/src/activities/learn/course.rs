//! The lesson list: the learning path, an author's course, practice exams and the user's progress.

mod transfer;

use std::cell::Cell;
use std::rc::Rc;

use i18n::t;
use protocol::{Exam, ExamResults, LECTURES, LearningPath, LessonCard, SceneAddress};
use yew::prelude::*;

use super::exam::{self, ExamSetup, Results, TaskBar};
use super::path::{PathList, offered_keys};
use super::progress;
use super::started::{self, Started};
use super::tracks::{LessonList, names};
use crate::operations::saved_exam;
use crate::page::Bus;
use crate::platform::language;
use crate::platform::window_events::use_window_event;
use crate::widgets::{buttons, guide_links};
use transfer::ProgressTransfer;

/// Properties of [`Course`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseProps {
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// Their order among the chapters of the guide.
    pub path: Rc<LearningPath>,
    /// An author's course, which comes first.
    pub own: Option<Rc<protocol::Course>>,
    /// The results of the last exam.
    pub exam_results: Option<Rc<ExamResults>>,
    /// Whether another user's cluster is being viewed, in which case nothing is saved.
    #[prop_or_default]
    pub is_viewing: bool,
}

/// A tab of the lesson list.
#[derive(Clone, Copy, PartialEq)]
enum CourseTab {
    /// An author's course. Without one, this tab shows the path.
    Own,
    Path,
    Exam,
    /// The results of the last exam, which replace the whole list.
    Results,
}

thread_local! {
    /// The open tab. It outlives the component, so that leaving a lesson or an exam returns to its tab.
    static TAB: Cell<CourseTab> = Cell::new(first_tab());
}

/// Returns the tab to show after the page has loaded. An exam ends at the address of one of its tasks.
fn first_tab() -> CourseTab {
    if saved_exam::unfinished().is_some() {
        CourseTab::Exam
    } else if saved_exam::is_at_finished_task() {
        CourseTab::Results
    } else {
        CourseTab::Own
    }
}

/// Makes the lesson list open on the results of the exam, once that has ended.
pub fn open_exam_tab() {
    TAB.set(CourseTab::Results);
}

/// Makes the lesson list open on the form for a new exam.
pub fn open_exam_setup() {
    TAB.set(CourseTab::Exam);
}

/// Renders the lesson list.
#[component]
pub fn Course(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let render = use_force_update();
    let onchange = {
        let render = render.clone();
        Callback::from(move |()| render.force_update())
    };
    // The guide adds to the progress in another tab, or before Back restores this page from the cache.
    let (onstorage, onshow) = (onchange.clone(), onchange.clone());
    use_window_event("storage", move |_| onstorage.emit(()));
    use_window_event("pageshow", move |_| onshow.emit(()));

    let open = resolve_tab(props.own.is_some());

    // While another cluster is being viewed, the user's own worker is paused and has no results.
    if open == CourseTab::Results
        && !props.is_viewing
        && let Some(exam) = saved_exam::finished()
    {
        return results_view(exam, props, &render);
    }

    let own = props.own.as_deref().filter(|_| open == CourseTab::Own);
    let done = progress::done(&props.path);
    let started = if props.is_viewing { Vec::new() } else { started::all() };
    let path_keys = offered_keys(props.path.places());
    let next = match own {
        Some(own) => next_lesson(own, &done, &started),
        None => path_keys.iter().find(|key| !done.contains(key)).cloned(),
    };

    let list = LessonList {
        bus: &bus,
        done: &done,
        started: &started,
        next,
        is_viewing: props.is_viewing,
    };
    let onexam = show_tab(CourseTab::Exam, &render).reform(|_| ());
    let path = PathList { path: &props.path, cards: &props.lessons, list: &list, onexam };
    let tab_bar = TabBar { open, list: &list, render: &render };
    let content = match own {
        Some(own) => list.course_tracks(own),
        None if open == CourseTab::Path => path.sections(),
        None => exam_section(&render),
    };

    html! {
        <div class="body course">
            if !props.is_viewing && !guide_links::is_available() {
                { lecture_banner() }
            }
            { own.map_or_else(|| path.banner(), |own| list.course_banner(own)) }
            <div class="course-bar">
                { tab_bar.view(props.own.as_deref(), &path_keys) }
                <Languages lessons={props.lessons.clone()} />
            </div>
            <div class="course-grid">{ content }</div>
            <div class="course-grid">
                <ProgressTransfer path={props.path.clone()} done={done.clone()} onimport={onchange} />
            </div>
        </div>
    }
}

/// Returns the tab to show: the chosen one, or its fallback if it has no content.
fn resolve_tab(has_own: bool) -> CourseTab {
    match TAB.get() {
        CourseTab::Own if !has_own => CourseTab::Path,
        CourseTab::Results if saved_exam::finished().is_none() => {
            // This fallback is stored, so that results that appear later don't replace the list.
            TAB.set(CourseTab::Exam);
            CourseTab::Exam
        }
        tab => tab,
    }
}

/// Returns a callback that opens `tab`.
fn show_tab(tab: CourseTab, render: &UseForceUpdateHandle) -> Callback<()> {
    let render = render.clone();
    Callback::from(move |()| {
        TAB.set(tab);
        render.force_update();
    })
}

/// Returns the name of the unfinished lesson of an author's course that the user left last, or else of
/// the first unfinished one.
fn next_lesson(course: &protocol::Course, done: &[String], started: &[Started]) -> Option<String> {
    let mut unfinished = course.lessons.iter().filter(|card| !done.contains(&card.name));
    let resumable =
        started.iter().find_map(|lesson| unfinished.clone().find(|card| card.name == lesson.name));
    resumable.or_else(|| unfinished.next()).map(|card| card.name.clone())
}

/// The buttons that switch tabs.
struct TabBar<'a> {
    open: CourseTab,
    list: &'a LessonList<'a>,
    render: &'a UseForceUpdateHandle,
}

impl TabBar<'_> {
    fn view(&self, own: Option<&protocol::Course>, path_keys: &[String]) -> Html {
        html! {
            <div class="tabs" role="group" aria-label={t!("web-course-title")}>
                if let Some(own) = own {
                    { self.button(CourseTab::Own, &own.title, &names(&own.lessons)) }
                }
                { self.button(CourseTab::Path, t!("web-course-tab-path"), path_keys) }
                { self.button(CourseTab::Exam, t!("web-course-exam"), &[]) }
            </div>
        }
    }

    fn button(&self, tab: CourseTab, title: &str, keys: &[String]) -> Html {
        let is_open = self.open == tab;

        // The Exam tab opens on the last results, if there are any.
        let target = if tab == CourseTab::Exam { CourseTab::Results } else { tab };
        let onclick = show_tab(target, self.render).reform(|_: MouseEvent| ());

        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()} {onclick}>
                { title }
                if !keys.is_empty() {
                    <small>{ format!(" {}/{}", self.list.count_done(keys), keys.len()) }</small>
                }
            </button>
        }
    }
}

/// Renders the results of a finished exam, which replace the whole list.
fn results_view(exam: Exam, props: &CourseProps, render: &UseForceUpdateHandle) -> Html {
    let navigation = exam::TaskNavigation {
        learn: show_tab(CourseTab::Own, render),
        setup: show_tab(CourseTab::Exam, render),
        results: show_tab(CourseTab::Results, render),
    };

    html! {
        <div class="body course">
            <Results {exam} results={props.exam_results.clone()} {navigation} />
        </div>
    }
}

/// Renders the tasks of the unfinished exam, or else the form for a new one.
fn exam_section(render: &UseForceUpdateHandle) -> Html {
    html! {
        <section class="course-wide">
            if saved_exam::unfinished().is_some() {
                <TaskBar at={None::<usize>} onend={show_tab(CourseTab::Results, render)} />
            } else {
                <ExamSetup onresults={saved_exam::finished().map(|_| show_tab(CourseTab::Results, render))} />
            }
        </section>
    }
}

/// Renders the banner that leads to the lecture, for a page that has no guide beside it.
fn lecture_banner() -> Html {
    html! {
        <div class="lecture-banner">
            <p><b>{ t!("lecture-title") }</b>{ " " }<span>{ t!("lecture-summary", count = LECTURES[0].len()) }</span></p>
            <a class="button outlined" href={SceneAddress::start_of(0).to_string()}>{ t!("lecture-open") }</a>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct LanguagesProps {
    lessons: Rc<Vec<LessonCard>>,
}

/// Renders a button for each language that any lesson is translated into. Untranslated lessons stay
/// in English.
#[component]
fn Languages(props: &LanguagesProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let mut codes = vec![String::new()];
    for (language, _) in props.lessons.iter().flat_map(|card| &card.languages) {
        if !codes.contains(language) {
            codes.push(language.clone());
        }
    }
    if codes.len() == 1 {
        return Html::default();
    }

    let choice = |code: String| buttons::language_button(&code, language::tag(&code), &bus);
    html! {
        <p class="row">{ t!("web-course-language") }<span class="choice">{ for codes.into_iter().map(choice) }</span></p>
    }
}
