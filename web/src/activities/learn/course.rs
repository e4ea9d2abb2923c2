//! The lesson list: the course, the incidents, practice exams and the user's progress.

mod transfer;

use std::cell::Cell;
use std::rc::Rc;

use i18n::t;
use protocol::{Exam, ExamResults, LECTURES, LessonCard, SCENES, SceneAddress};
use yew::prelude::*;

use super::exam::{self, ExamSetup, Results, TaskBar};
use super::progress;
use super::started::{self, Started};
use super::tracks::LessonList;
use crate::operations::saved_exam;
use crate::page::Bus;
use crate::platform::language;
use crate::widgets::{buttons, guide_links};
use transfer::ProgressTransfer;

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

    let cards = TabCards::new(props);
    let open = resolve_tab(&cards);

    // While another cluster is being viewed, the user's own worker is paused and has no results.
    if open == CourseTab::Results
        && !props.is_viewing
        && let Some(exam) = saved_exam::finished()
    {
        return results_view(exam, props, &render);
    }

    let featured = if open == CourseTab::Own { &cards.own } else { &cards.built_in };
    let started = if props.is_viewing { Vec::new() } else { started::all() };
    let list = LessonList {
        bus: &bus,
        done: &done,
        started: &started,
        next: next_lesson(featured, &done, &started),
        is_viewing: props.is_viewing,
    };

    let tab_bar = TabBar { open, list: &list, render: &render };
    let content = match open {
        CourseTab::Own => {
            list.tracks(&cards.own, props.own.as_ref().map_or(&[], |own| &own.summaries))
        }
        CourseTab::Lessons => list.tracks(&cards.built_in, &[]),
        CourseTab::Incidents => incident_lists(&list, &cards.incidents),
        CourseTab::Exam | CourseTab::Results => exam_section(&render),
    };

    html! {
        <div class="body course">
            if !props.is_viewing {
                { guide_banner() }
            }
            { list.banner(featured) }
            <div class="course-bar">
                { tab_bar.view(props.own.as_deref(), &cards) }
                <Languages lessons={props.lessons.clone()} />
            </div>
            <div class="course-grid">{ content }</div>
            <div class="course-grid">
                <ProgressTransfer lessons={props.lessons.clone()} done={done.clone()} />
            </div>
        </div>
    }
}

/// The lessons of each tab.
struct TabCards<'a> {
    own: Vec<&'a LessonCard>,
    built_in: Vec<&'a LessonCard>,
    incidents: Vec<&'a LessonCard>,
}

impl<'a> TabCards<'a> {
    fn new(props: &'a CourseProps) -> Self {
        let own = props.own.iter().flat_map(|own| &own.lessons).collect();
        let (incidents, built_in) = props.lessons.iter().partition(|card| card.incident);
        TabCards { own, built_in, incidents }
    }
}

/// Returns the tab to show: the chosen one, or its fallback if it has no content.
fn resolve_tab(cards: &TabCards<'_>) -> CourseTab {
    match TAB.get() {
        CourseTab::Own if cards.own.is_empty() => CourseTab::Lessons,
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

/// Returns the unfinished lesson that the user left last, or else the first unfinished one.
fn next_lesson<'a>(
    cards: &[&'a LessonCard],
    done: &[String],
    started: &[Started],
) -> Option<&'a LessonCard> {
    let mut unfinished = cards.iter().copied().filter(|card| !done.contains(&card.name));
    let resumable =
        started.iter().find_map(|lesson| unfinished.clone().find(|card| card.name == lesson.name));
    resumable.or_else(|| unfinished.next())
}

/// The buttons that switch tabs.
struct TabBar<'a> {
    open: CourseTab,
    list: &'a LessonList<'a>,
    render: &'a UseForceUpdateHandle,
}

impl TabBar<'_> {
    fn view(&self, own: Option<&protocol::Course>, cards: &TabCards<'_>) -> Html {
        html! {
            <div class="tabs" role="group" aria-label={t!("web-course-title")}>
                if let Some(own) = own {
                    { self.button(CourseTab::Own, &own.title, &cards.own) }
                }
                { self.button(CourseTab::Lessons, t!("web-course-tab-lessons"), &cards.built_in) }
                { self.button(CourseTab::Incidents, t!("web-course-tab-incidents"), &cards.incidents) }
                { self.button(CourseTab::Exam, t!("web-course-exam"), &[]) }
            </div>
        }
    }

    fn button(&self, tab: CourseTab, title: &str, cards: &[&LessonCard]) -> Html {
        let is_open = self.open == tab;

        // The Exam tab opens on the last results, if there are any.
        let target = if tab == CourseTab::Exam { CourseTab::Results } else { tab };
        let onclick = show_tab(target, self.render).reform(|_: MouseEvent| ());

        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()} {onclick}>
                { title }
                if !cards.is_empty() {
                    <small>{ format!(" {}/{}", self.list.count_done(cards), cards.len()) }</small>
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
