//! The lesson list: the course, the incidents, practice exams and the user's progress.

use std::cell::Cell;
use std::rc::Rc;

use i18n::t;
use protocol::{ExamResults, LECTURES, LessonCard, SCENES, SceneAddress};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::exam::{self, ExamSetup, Results, TaskBar};
use super::tracks::LessonList;
use super::{progress, started};
use crate::gate::Cleared;
use crate::operations::saved_exam;
use crate::page::{Bus, use_language};
use crate::platform::language;
use crate::widgets::buttons::{self, CopyButton};
use crate::widgets::guide_links;

/// Properties of [`Course`].
#[derive(Clone, PartialEq, Properties)]
pub struct CourseProps {
    /// The available lessons.
    pub lessons: Rc<Vec<LessonCard>>,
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
    /// An author's course. Without one, this tab shows the built-in lessons.
    Own,
    Lessons,
    Incidents,
    Exam,
    /// The results of the last exam, which replace the whole list.
    Results,
}

thread_local! {
    /// The open tab. It outlives the component, so that leaving an incident or exam returns to its tab.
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

/// Renders the lesson list.
#[component]
pub fn Course(props: &CourseProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let done = use_state(progress::done);
    let render = use_force_update();
    let show = |tab: CourseTab| {
        let render = render.clone();
        Callback::from(move |()| {
            TAB.set(tab);
            render.force_update();
        })
    };

    if TAB.get() == CourseTab::Results {
        match saved_exam::finished() {
            // The results belong to the user's own worker, which is paused.
            Some(_) if props.is_viewing => {}
            Some(exam) => {
                return html! {
                    <div class="body course">
                        <Results {exam} results={props.exam_results.clone()}
                            navigation={exam::TaskNavigation { learn: show(CourseTab::Own), setup: show(CourseTab::Exam), results: show(CourseTab::Results) }} />
                    </div>
                };
            }
            None => TAB.set(CourseTab::Exam),
        }
    }

    let (incidents, course): (Vec<_>, Vec<_>) =
        props.lessons.iter().partition(|card| card.incident);
    let custom_lessons: Vec<_> = props.own.iter().flat_map(|custom| &custom.lessons).collect();
    let open = if TAB.get() == CourseTab::Own && custom_lessons.is_empty() {
        CourseTab::Lessons
    } else {
        TAB.get()
    };
    let featured = if open == CourseTab::Own { &custom_lessons } else { &course };

    // The banner suggests the lesson that the user left last, or else the first unfinished one.
    let started = if props.is_viewing { Vec::new() } else { started::all() };
    let unfinished = || featured.iter().copied().filter(|card| !done.contains(&card.name));
    let resumable =
        started.iter().find_map(|lesson| unfinished().find(|card| card.name == lesson.name));
    let next = resumable.or_else(|| unfinished().next());
    let list = LessonList {
        bus: &bus,
        done: &done,
        started: &started,
        next,
        is_viewing: props.is_viewing,
    };

    let tab = |tab: CourseTab, title: &str, cards: &[&LessonCard]| {
        let is_open = open == tab;
        // The Exam tab opens on the last results, if there are any.
        let target = if tab == CourseTab::Exam { CourseTab::Results } else { tab };
        let onclick = show(target).reform(|_: MouseEvent| ());
        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()} {onclick}>
                { title }
                if !cards.is_empty() {
                    <small>{ format!(" {}/{}", list.count_done(cards), cards.len()) }</small>
                }
            </button>
        }
    };

    let content = match open {
        CourseTab::Own => {
            list.tracks(&custom_lessons, props.own.as_ref().map_or(&[], |custom| &custom.summaries))
        }
        CourseTab::Lessons => list.tracks(&course, &[]),
        CourseTab::Incidents => incident_lists(&list, &incidents),
        CourseTab::Exam | CourseTab::Results => html! {
            <section class="course-wide">
                if saved_exam::unfinished().is_some() {
                    <TaskBar at={None::<usize>} onend={show(CourseTab::Results)} />
                } else {
                    <ExamSetup onresults={saved_exam::finished().map(|_| show(CourseTab::Results))} />
                }
            </section>
        },
    };

    html! {
        <div class="body course">
            if !props.is_viewing {
                { guide_banner() }
            }
            { list.banner(featured) }
            <div class="course-bar">
                <div class="tabs" role="group" aria-label={t!("web-course-title")}>
                    if let Some(course) = &props.own {
                        { tab(CourseTab::Own, &course.title, &custom_lessons) }
                    }
                    { tab(CourseTab::Lessons, t!("web-course-tab-lessons"), &course) }
                    { tab(CourseTab::Incidents, t!("web-course-tab-incidents"), &incidents) }
                    { tab(CourseTab::Exam, t!("web-course-exam"), &[]) }
                </div>
                <Languages lessons={props.lessons.clone()} />
            </div>
            <div class="course-grid">{ content }</div>
            <div class="course-grid">
                <ProgressTransfer lessons={props.lessons.clone()} done={done.clone()} />
            </div>
        </div>
    }
}

/// Renders the banner that leads to the guide. Where there is none, it leads to the guide's scenes.
fn guide_banner() -> Html {
    let (summary, link) = match guide_links::contents("button outlined") {
        Some(link) => (t!("guide-summary", count = SCENES.len()), link),
        None => (
            t!("lecture-summary", count = LECTURES[0].len()),
            html! { <a class="button outlined" href={SceneAddress::start_of(0).to_string()}>{ t!("lecture-open") }</a> },
        ),
    };

    html! {
        <div class="lecture-banner">
            <p><b>{ t!("lecture-title") }</b>{ " " }<span>{ summary }</span></p>
            { link }
        </div>
    }
}

/// Renders the incident of the day and all incidents by topic and level.
fn incident_lists(list: &LessonList<'_>, incidents: &[&LessonCard]) -> Html {
    let daily = incidents.get(today() % incidents.len().max(1));
    html! {
        <>
            <section class="course-wide">
                <h2>{ t!("web-course-daily") }</h2>
                { list.rows(daily.copied().as_slice()) }
            </section>
            { list.tracks(incidents, &[]) }
        </>
    }
}

/// Returns the number of days since 1970 in the user's time zone.
fn today() -> usize {
    const MS_PER_MINUTE: f64 = 60_000.0;
    const MINUTES_PER_DAY: f64 = 24.0 * 60.0;

    let now = js_sys::Date::new_0();
    let local_minutes = now.get_time() / MS_PER_MINUTE - now.get_timezone_offset();
    (local_minutes / MINUTES_PER_DAY) as usize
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

#[derive(Clone, PartialEq, Properties)]
struct ProgressTransferProps {
    lessons: Rc<Vec<LessonCard>>,
    done: UseStateHandle<Vec<String>>,
}

/// Renders the progress code, and the field for importing one from another computer.
#[component]
fn ProgressTransfer(props: &ProgressTransferProps) -> Html {
    use_language();
    let is_invalid = use_state(|| false);
    let onchange = {
        let props = props.clone();
        let is_invalid = is_invalid.setter();
        Callback::from(move |event: Event| {
            let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let names = progress::read(&props.lessons, &field.value());
            is_invalid.set(names.is_none());
            if let Some(names) = names {
                progress::add(names);
                props.done.set(progress::done());
                field.set_value("");
            }
        })
    };

    let code = progress::code(&props.lessons, &props.done);
    html! {
        <section>
            <h2>{ t!("web-course-transfer") }</h2>
            <p class="row"><code>{ code.clone() }</code><CopyButton text={Cleared::without_run(code)} label={t!("web-course-copy")} /></p>
            <label>{ t!("web-course-enter") }<input type="text" autocomplete="off" {onchange} aria-invalid={is_invalid.to_string()} /></label>
            <p class="problem" role="status">{ if *is_invalid { t!("web-course-invalid") } else { "" } }</p>
        </section>
    }
}
