//! The form that creates a class link.

mod link;
mod tasks;

use std::rc::Rc;

use i18n::t;
use protocol::{EXAM_PRESETS, FROM, LessonCard, Locks};
use yew::prelude::*;

use super::card_title;
use crate::activities::author::LinkValidation;
use crate::activities::learn::exam::LIMITS_MINUTES;
use crate::gate::use_gate;
use crate::kit::icon;
use crate::kit::select::Select;
use crate::page::{Bus, ShareState};
use crate::places::share::qr_code;
use crate::platform::dom::{input_value, scroll_to_first};
use crate::runs::location;
use crate::widgets::buttons::CopyButton;
use link::{Target, invite_url};
use tasks::{Task, TaskRequest, use_tasks};

/// Properties of [`ClassLinkForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct ClassLinkFormProps {
    /// The built-in lessons.
    pub lessons: Rc<Vec<LessonCard>>,
    /// The lesson or cluster that the teacher came from.
    pub share: ShareState,
    /// Called with the link once the teacher has chosen what to assign.
    pub onassign: Callback<String>,
}

/// What kind of work is assigned.
#[derive(Clone, Copy, Default, PartialEq)]
enum Kind {
    #[default]
    Lesson,
    Track,
    Exam,
    Task,
    Address,
}

impl Kind {
    const ALL: [Kind; 5] = [Kind::Lesson, Kind::Track, Kind::Exam, Kind::Task, Kind::Address];

    fn label(self) -> &'static str {
        match self {
            Kind::Lesson => t!("web-assign-lesson"),
            Kind::Track => t!("web-assign-track"),
            Kind::Exam => t!("web-assignment-exam"),
            Kind::Task => t!("web-assign-task"),
            Kind::Address => t!("web-assign-address"),
        }
    }
}

/// The teacher's choices.
#[derive(Clone, Default, PartialEq)]
struct InviteForm {
    kind: Kind,
    /// The value of the chosen option, or the address. Empty for the first option.
    choice: String,
    /// The index of the time limit.
    limit: usize,
    locks: Locks,
    is_touched: bool,
}

/// The value and label of each option of a list.
type Options = Vec<(AttrValue, AttrValue)>;

/// Renders the choice of work and help, and the resulting link.
#[component]
pub fn ClassLinkForm(props: &ClassLinkFormProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let state = use_state(InviteForm::default);
    let form = &*state;
    let tasks = use_tasks(TaskRequest::for_form(form));
    let loaded_tasks = tasks.as_deref().unwrap_or_default();

    let options = options(form.kind, props, loaded_tasks);
    let value = match options.first() {
        Some((first, _)) if form.choice.is_empty() => first.to_string(),
        _ => form.choice.clone(),
    };

    let target = Target::classify(form.kind, &value, &props.share);
    let gate = use_gate(&bus.send, target.export(&value));
    let link = target
        .cleared(&value, gate.cleared)
        .and_then(|cleared| invite_url(target, &cleared, form, loaded_tasks));

    let is_assigned =
        target != Target::Cluster && (form.is_touched || props.share.lesson.is_some());
    let onassign = props.onassign.clone();
    let assigned_link = if is_assigned { link.clone() } else { None };
    use_effect_with(assigned_link, move |link| {
        if let Some(link) = link {
            onassign.emit(link.to_string());
        }
    });

    // The link arrives after the form has taken the focus, and would appear below the screen's edge.
    use_effect_with(props.share.has_assignment() && link.is_some(), |is_awaited| {
        if *is_awaited {
            scroll_to_first(".invite");
        }
    });

    // A lesson that comes from the editor has no running cluster, and is known to be valid.
    let unvalidated = match target {
        Target::OwnLesson | Target::LessonByAddress if props.share.fragment.is_some() => {
            props.share.lesson.as_ref()
        }
        _ => None,
    };

    let note = match form.kind {
        Kind::Lesson if target == Target::Cluster => t!("web-teach-invite-cluster"),
        Kind::Lesson => t!("web-teach-invite-lesson"),
        Kind::Track => t!("web-assign-track-note"),
        Kind::Exam | Kind::Task => t!("web-assign-exam-note"),
        Kind::Address => t!("web-assign-address-note"),
    };

    html! {
        <section class="invite" tabindex="-1">
            <div>
                { card_title(icon::LINK, t!("web-teach-invite"), t!("web-teach-invite-note")) }
                { controls(&state, options, value, target) }
                <p>{ note }</p>
                if let Some(lesson) = unvalidated {
                    <LinkValidation link={lesson.fragment.clone()} />
                }
                if let Err(reason) = tasks {
                    <p class="problem" role="alert">{ reason }</p>
                }
                if let Some(link) = &link {
                    <div class="linkrow">
                        <input id="class-link" class="field" aria-label={t!("web-class-link")} readonly=true value={link.value()} />
                        <CopyButton text={link.clone()} label={t!("web-copy")} />
                    </div>
                }
                { gate.view }
            </div>
            { link.map(|link| qr_code(&link, t!("web-share-scan"))).unwrap_or_default() }
        </section>
    }
}

fn controls(
    state: &UseStateHandle<InviteForm>,
    options: Options,
    value: String,
    target: Target,
) -> Html {
    let form = &**state;
    let onchoose = edit(state, |form, value| form.choice = value);
    let label = if form.kind == Kind::Lesson { t!("web-teach-lesson") } else { form.kind.label() };

    html! {
        <>
            <p class="choice" role="group" aria-label={t!("web-assign-kind")}>{ for Kind::ALL.map(|kind| kind_button(kind, state)) }</p>
            <p class="row">
                if form.kind == Kind::Address {
                    <input type="text" class="field" inputmode="url" aria-label={label} placeholder="https://github.com/…/course.yaml"
                        {value} oninput={onchoose.reform(|event: InputEvent| input_value(&event))} />
                } else {
                    <Select {label} {options} {value} {onchoose} />
                }
                if matches!(form.kind, Kind::Exam | Kind::Task) {
                    { limit_select(state) }
                    { lock_checkbox(t!("web-assign-results"), state, |locks| &mut locks.solution) }
                } else if target != Target::Cluster {
                    { lock_checkbox(t!("web-teach-hints"), state, |locks| &mut locks.hints) }
                    { lock_checkbox(t!("web-teach-solutions"), state, |locks| &mut locks.solution) }
                }
            </p>
        </>
    }
}

/// Returns a callback that changes the form with the value that it gets.
fn edit<T>(
    state: &UseStateHandle<InviteForm>,
    change: impl Fn(&mut InviteForm, T) + 'static,
) -> Callback<T> {
    let state = state.clone();
    Callback::from(move |value| {
        let mut form = InviteForm { is_touched: true, ..(*state).clone() };
        change(&mut form, value);
        state.set(form);
    })
}

fn kind_button(kind: Kind, state: &UseStateHandle<InviteForm>) -> Html {
    let is_open = kind == state.kind;
    let onclick = edit(state, move |form, _: MouseEvent| {
        form.kind = kind;
        form.choice.clear();
    });
    html! { <button type="button" class={classes!(is_open.then_some("open"))} aria-pressed={is_open.to_string()} {onclick}>{ kind.label() }</button> }
}

fn limit_select(state: &UseStateHandle<InviteForm>) -> Html {
    let mut options = Options::new();
    for (index, count) in LIMITS_MINUTES.into_iter().enumerate() {
        options.push((index.to_string().into(), t!("web-course-minutes", count).into()));
    }

    let onchoose = edit(state, |form, index: String| form.limit = index.parse().unwrap_or(0));
    html! { <Select label={t!("web-exam-limit")} {options} value={state.limit.to_string()} {onchoose} /> }
}

/// Renders a checkbox for one kind of help, which is checked unless that is locked.
fn lock_checkbox(
    label: &str,
    state: &UseStateHandle<InviteForm>,
    lock: fn(&mut Locks) -> &mut bool,
) -> Html {
    let mut locks = state.locks;
    let is_locked = *lock(&mut locks);
    let onchange = edit(state, move |form, _: Event| *lock(&mut form.locks) = !is_locked);
    html! { <label class="check"><input type="checkbox" checked={!is_locked} {onchange} />{ label }</label> }
}

fn options(kind: Kind, props: &ClassLinkFormProps, tasks: &[Task]) -> Options {
    let mut options = Options::new();
    let mut add =
        |value: &str, label: &str| options.push((value.to_owned().into(), label.to_owned().into()));

    match kind {
        Kind::Lesson => {
            match (&props.share.lesson, &props.share.fragment) {
                (Some(lesson), running) => {
                    // An address lets the teacher correct the lesson without sending a new link.
                    if running.is_some() && location::hash().starts_with(FROM) {
                        add(&location::hash(), t!("web-assign-by-address"));
                    }
                    add(&lesson.fragment, t!("web-teach-lesson-start"));
                }
                (None, Some(fragment)) if props.share.from_start => {
                    add(fragment, t!("web-teach-cluster-start"))
                }
                (None, Some(fragment)) => add(fragment, t!("web-teach-cluster-now")),
                (None, None) => {}
            }
            for card in props.lessons.iter() {
                add(&format!("lesson/{}", card.name), &card.title);
            }
        }
        Kind::Track => {
            let mut tracks = Vec::new();
            for card in props.lessons.iter().filter(|card| !card.incident) {
                if !tracks.contains(&&card.track) {
                    tracks.push(&card.track);
                }
            }
            for track in tracks {
                add(&format!("track/{track}"), &t!("web-course-track", track));
            }
            add("course", t!("web-assign-course"));
        }
        Kind::Exam => {
            for (name, _) in EXAM_PRESETS {
                add(name, name);
            }
        }
        Kind::Task => {
            for task in tasks {
                add(&task.name, task.title.as_deref().unwrap_or_default());
            }
        }
        Kind::Address => {}
    }
    options
}
