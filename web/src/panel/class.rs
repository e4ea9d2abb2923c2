//! A lesson that a class link opens: the page asks who it is, shows what the link leaves open, and makes the code to
//! hand in.

use std::rc::Rc;

use i18n::t;
use protocol::{ClassLink, Command, LessonCommand, Start};
use wasm_bindgen::JsCast;
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use crate::page::{Act, Bus};
use crate::panel::dialogs::Copy;
use crate::panel::terminal::{self, TerminalAct};
use crate::stage::focus;
use crate::{lms, session, student};

/// The class link that the address holds, if it is one.
pub fn link() -> Option<ClassLink> {
    ClassLink::parse(&session::hash())
}

/// The lesson that a class link opens. Until there is a name, it is the one that all have.
pub fn start(link: ClassLink) -> Start {
    match student::name() {
        Some(name) => Start::Pupil { lesson: link.lesson, name },
        None => Start::Share(link.lesson),
    }
}

/// Starts the lesson for the student called `name`, or resumes the run saved under that name.
fn sign_in(bus: &Bus, link: &ClassLink, name: &str) {
    let previous = session::key();
    student::set_name(name);
    // The same student sees the form again only if their run no longer has a lesson.
    let switched = session::key() != previous;
    let saved = session::left().filter(|_| switched);
    if saved.is_some() {
        bus.act.emit(Act::Resumed(Some(terminal::left().unwrap_or_default())));
    } else if switched {
        bus.act.emit(Act::Terminal(TerminalAct::Clear));
    }
    let start = saved.map_or_else(|| start(link.clone()), Start::Share);
    bus.send.emit(Command::Boot { start });
}

/// Properties of [`Door`].
#[derive(Clone, PartialEq, Properties)]
pub struct DoorProps {
    /// What the class link says.
    pub link: ClassLink,
    /// It is seen.
    pub open: bool,
    /// The lesson begins.
    pub onbegin: Callback<()>,
}

/// Asks for a name. The lesson begins with it.
#[component]
pub fn Door(props: &DoorProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    use_effect_with(props.open, |_| focus("#pupil"));
    let onsubmit = {
        let props = props.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let form = event.target_dyn_into::<HtmlFormElement>();
            let field = form.and_then(|form| form.query_selector("input").ok().flatten());
            let name = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
            let name = name.map(|field| field.value().trim().to_owned()).unwrap_or_default();
            if !name.is_empty() {
                sign_in(&bus, &props.link, &name);
                props.onbegin.emit(());
            }
        })
    };
    html! {
        <form class="body" {onsubmit}>
            <h2>{ t!("web-class-title") }</h2>
            <p>{ t!("web-class-name-note") }</p>
            <label>{ t!("web-name") }<input type="text" id="pupil" maxlength="60" autocomplete="off" required=true /></label>
            <p class="end"><button type="submit" class="button primary">{ t!("web-class-start") }</button></p>
        </form>
    }
}

/// Properties of [`Pupil`].
#[derive(Clone, PartialEq, Properties)]
pub struct PupilProps {
    /// Who it is.
    pub name: AttrValue,
    /// Somebody else sits here.
    pub onleave: Callback<()>,
}

/// The name above the lesson.
#[component]
pub fn Pupil(props: &PupilProps) -> Html {
    crate::language::use_language();
    let onleave = props.onleave.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        student::set_name("");
        onleave.emit(());
    });
    html! {
        <p class="row pupil"><strong>{ &props.name }</strong>
            if lms::student().is_none() {
                <button type="button" class="button" {onclick}>{ t!("web-class-switch") }</button>
            }
        </p>
    }
}

/// Asks the worker for the code of a hand-in.
pub fn hand_in(bus: &Bus, link: &ClassLink) -> Callback<MouseEvent> {
    let (send, locks) = (bus.send.clone(), link.locks);
    Callback::from(move |_| {
        let name = student::name().unwrap_or_default();
        send.emit(Command::Lesson(LessonCommand::HandIn { name, locks }));
    })
}

/// Properties of [`HandedIn`].
#[derive(Clone, PartialEq, Properties)]
pub struct HandedInProps {
    /// The code.
    pub code: Rc<str>,
}

/// The code, to be sent by whatever way there is.
#[component]
pub fn HandedIn(props: &HandedInProps) -> Html {
    crate::language::use_language();
    let code = AttrValue::from(props.code.clone());
    use_effect_with(code.clone(), |_| focus("#hand-in"));
    html! {
        <section class="handed" aria-labelledby="handed">
            <h3 id="handed">{ t!("web-class-send") }</h3>
            <textarea id="hand-in" class="field" readonly=true rows="4" aria-labelledby="handed" value={code.clone()} />
            <p class="row"><Copy text={code} label={t!("web-copy-code")} primary=true /></p>
            <p class="quiet">{ t!("web-class-code-note") }</p>
        </section>
    }
}
