//! The one gate for the page's exports.
//!
//! The clipboard, downloads and QR codes accept only a [`Cleared`] text. [`use_gate`] and [`pass`]
//! return one after the worker has reviewed the export and, if it has likely credentials, the user
//! has agreed. The constructors of [`Cleared`] are the only exemptions.
//!
//! A file that the user takes out of one link stays out of every later link and shared file. Other
//! exports can't do without it, so they ask.
//!
//! Three things don't pass the gate: the open file that the editor's script downloads, an embedded
//! figure's `link()`, and a SCORM package's saved progress.
//!
//! A new format needs a variant of [`Export`]. `session` then doesn't compile until its review, its
//! lock and the test of locked exports handle that variant.

pub mod clipboard;
mod dialog;
pub mod link_contents;
mod reviews;
pub mod save;

use std::cell::{Cell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

use i18n::t;
use protocol::{Command, Export, LinkChoices, LinkContents, Review};
use yew::prelude::*;

use crate::platform::deferred;
use link_contents::{link_choices, review_contents};
pub use reviews::{fail_all, receive};

thread_local! {
    /// The paths of the files that the user has taken out of links since the page loaded.
    static REMOVED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
    static IS_LESSON_LOCKED: Cell<bool> = const { Cell::new(false) };
}

/// Tells the gate whether the open lesson is locked.
pub fn set_lesson_locked(is_locked: bool) {
    IS_LESSON_LOCKED.set(is_locked);
}

/// Returns whether an export may still have a locked lesson's file, because its review has failed.
/// The user's consent doesn't let such an export leave.
fn may_have_locked_file(export: &Export, review: &Review) -> bool {
    let is_run = matches!(export, Export::Link(_) | Export::SharedFile(_) | Export::RunFile(_));
    IS_LESSON_LOCKED.get() && is_run && review.contents.is_none() && review.changed_link.is_none()
}

/// A text that may leave the browser.
#[derive(Clone, PartialEq)]
pub struct Cleared(AttrValue);

impl Cleared {
    /// Exempts a text that has nothing of a run, such as the address of a lesson.
    pub fn without_run(text: impl Into<AttrValue>) -> Cleared {
        Cleared(text.into())
    }

    /// Exempts plain text that the user is looking at, and could select and copy just as well.
    pub fn on_screen(text: impl Into<AttrValue>) -> Cleared {
        Cleared(text.into())
    }

    /// Puts the text in another form, such as a URL or embed code, which adds nothing of the run.
    pub fn wrap(&self, form: impl FnOnce(&str) -> String) -> Cleared {
        Cleared(form(self).into())
    }

    /// Returns the text, for a field that shows it.
    pub fn value(&self) -> AttrValue {
        self.0.clone()
    }
}

impl Deref for Cleared {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

/// What the user has decided about an export.
#[derive(Clone, PartialEq)]
pub struct Decisions {
    choices: LinkChoices,
    /// The contents that they have agreed to.
    agreed: Option<LinkContents>,
}

impl Decisions {
    /// Like [`pass`], for another form of the export that these decisions are about.
    pub fn pass(self, send: &Callback<Command>, export: Export, deliver: Callback<Cleared>) {
        let Decisions { choices, agreed } = self;
        let original = export.clone();
        let removed = choices.removed.clone();
        let onreview = Callback::from(move |review: Review| {
            // The page reports the failure of the worker itself.
            if may_have_locked_file(&original, &review) {
                return;
            }

            let text = review.changed_link.clone();
            let cleared = Cleared(text.unwrap_or_else(|| original.clone().into_payload()).into());
            let has_agreed = agreed.is_some() && agreed == review.contents;
            match question(&review, &removed) {
                Some(question) if !has_agreed => {
                    dialog::ask(review, question, deliver.reform(move |()| cleared.clone()))
                }
                _ => deliver.emit(cleared),
            }
        });
        reviews::request(send, export, choices, onreview);
    }
}

/// Calls `deliver` once an export may leave. If that needs the user's consent, a dialog asks for it.
pub fn pass(send: &Callback<Command>, export: Export, deliver: impl Fn(Cleared) + 'static) {
    Decisions { choices: standing_choices(), agreed: None }.pass(send, export, deliver.into());
}

fn standing_choices() -> LinkChoices {
    LinkChoices { removed: REMOVED.with_borrow(Vec::clone), has_notes: false }
}

/// Downloads an export as a file, once it may leave.
pub fn download(send: &Callback<Command>, export: Export, name: String, media_type: &'static str) {
    // Exports come from deferred panels and messages, so that code has loaded. The browser reports a
    // blocked download itself.
    deferred::SCENE
        .run(|| pass(send, export, move |text| drop(save::save_text(&name, media_type, &text))));
}

/// Downloads plain text of a run that is no longer open, if the user agrees. The worker knows only
/// the open run's credentials, so the dialog says that the text wasn't checked.
pub fn download_unchecked(text: &Rc<str>, name: &'static str) {
    deferred::SCENE.run(|| {
        let text = Cleared(text.clone().into());
        let save = move |()| drop(save::save_text(name, "text/plain", &text));
        dialog::ask(Review::default(), t!("web-gate-unchecked").into(), save.into());
    });
}

/// The state of an export that a component displays.
#[derive(Clone, Default, PartialEq)]
pub struct Gate {
    /// The export, once it may leave.
    pub cleared: Option<Cleared>,
    /// What it contains and lacks, with the user's choices and any question. Render this at least
    /// while `cleared` is `None`.
    pub view: Html,
    /// Whether the view waits for the user's consent.
    pub is_asking: bool,
    /// Whether the view has a question, a warning or an offer, so that it must not stay folded.
    pub needs_attention: bool,
    /// Whether the export opens only where its locked lesson is open.
    pub lacks_lesson: bool,
    /// What the user has decided in the view, once it shows a review.
    pub decisions: Option<Decisions>,
}

/// A review, with the request that it answers.
struct Answer {
    export: Export,
    choices: LinkChoices,
    review: Review,
}

/// Reviews an export whenever it changes, with the worker that `send` leads to.
#[hook]
pub fn use_gate(send: &Callback<Command>, export: Option<Export>) -> Gate {
    let choices = use_state(standing_choices);
    let answer = use_state(|| None::<Rc<Answer>>);
    let agreed = use_state(|| None::<Rc<Answer>>);

    let send = send.clone();
    let set_answer = answer.setter();
    use_effect_with((export.clone(), (*choices).clone()), move |request| {
        let (Some(export), choices) = request.clone() else { return };
        if matches!(export, Export::Link(_) | Export::SharedFile(_)) {
            REMOVED.set(choices.removed.clone());
        }

        let onreview = {
            let export = export.clone();
            let choices = choices.clone();
            Callback::from(move |review| {
                let answer = Answer { export: export.clone(), choices: choices.clone(), review };
                set_answer.set(Some(Rc::new(answer)));
            })
        };
        reviews::request(&send, export, choices, onreview);
    });

    let Some(export) = export else { return Gate::default() };
    let Some(answer) = answer.as_ref() else {
        return Gate {
            view: html! { <p class="quiet">{ t!("web-gate-checking") }</p> },
            ..Gate::default()
        };
    };

    // The previous export's view stays until the next answer, so that nothing jumps while the user types.
    let is_current = answer.export == export;
    let review = &answer.review;
    if may_have_locked_file(&answer.export, review) {
        let view = html! { <p class="problem" role="alert">{ t!("web-gate-locked") }</p> };
        return Gate { view, needs_attention: true, ..Gate::default() };
    }

    let has_agreed =
        agreed.as_ref().is_some_and(|earlier| earlier.review.contents == review.contents);
    let question = if has_agreed { None } else { question(review, &answer.choices.removed) };
    let is_asking = question.is_some();
    let text = review.changed_link.clone().unwrap_or_else(|| export.into_payload());
    let may_leave = is_current && !is_asking && answer.choices == *choices;
    let cleared = may_leave.then(|| Cleared(text.into()));

    // Notes count as chosen only while their checkbox is shown.
    let has_notes = choices.has_notes && review.notes.is_some();
    let decisions = Some(Decisions {
        choices: LinkChoices { has_notes, removed: choices.removed.clone() },
        agreed: agreed.as_ref().and_then(|earlier| earlier.review.contents.clone()),
    });

    let current = answer.clone();
    let agree = move |_| agreed.set(Some(current.clone()));
    let view = html! {
        <div class="gate">
            if !is_current {
                <p class="unseen">{ t!("web-gate-checking") }</p>
            }
            { review_contents(review) }
            { link_choices(review, &choices) }
            if let Some(question) = question {
                <p class="consent" role="alert">
                    { question }
                    <button type="button" class="button outlined" onclick={agree}>{ t!("web-gate-agree") }</button>
                </p>
            }
        </div>
    };
    let needs_attention = is_asking || review.lacks_lesson || review.notes.is_some();
    Gate { cleared, view, is_asking, needs_attention, lacks_lesson: review.lacks_lesson, decisions }
}

/// Returns what the user has to agree to before an export leaves, if anything. `removed` are the
/// files that they took out of links.
fn question(review: &Review, removed: &[String]) -> Option<String> {
    let Some(contents) = &review.contents else { return Some(t!("web-gate-unchecked").into()) };
    let places = contents.files.iter().chain(&contents.credentials);
    let included: Vec<&str> =
        places.filter(|place| removed.contains(place)).map(String::as_str).collect();

    let mut sentences = Vec::new();
    if !included.is_empty() {
        sentences.push(t!("web-gate-included-anyway", paths = included.join(", ")));
    }
    if review.needs_consent() {
        sentences.push(t!("web-gate-question").into());
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_of_a_locked_lesson_does_not_leave_without_a_review() {
        let (link, failed) = (Export::Link("#1".into()), Review::default());
        assert!(!may_have_locked_file(&link, &failed));

        set_lesson_locked(true);
        assert!(may_have_locked_file(&link, &failed));
        assert!(!may_have_locked_file(&Export::Submission("code".into()), &failed));
        let reviewed = Review { contents: Some(LinkContents::default()), ..failed };
        assert!(!may_have_locked_file(&link, &reviewed));
    }

    #[test]
    fn an_export_asks_if_it_has_a_file_that_was_taken_out_of_links() {
        let contents = LinkContents { files: vec!["plan.txt".into()], ..LinkContents::default() };
        let review = Review { contents: Some(contents), ..Review::default() };

        assert_eq!(question(&review, &["other.txt".into()]), None);
        assert!(question(&review, &["plan.txt".into()]).unwrap().contains("plan.txt"));
    }
}
