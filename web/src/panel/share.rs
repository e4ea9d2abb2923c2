//! The Share dialog: the link and its length, QR code, embed code, and question and answer forms.

mod local_address;

use std::rc::Rc;

use i18n::{Message, msg, t};
use protocol::{Command, Export, Item, LinkCommand, Moment, Question, View};
use qrcodegen::{QrCode, QrCodeEcc};
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

pub use self::local_address::LocalAddress;
use crate::board::Board;
use crate::canvas::save_text;
use crate::clipboard::copy;
use crate::display::{kind_and_name, moment};
use crate::page::{Action, Bus, Dialog, DialogAction, ShareState};
use crate::panel::dialogs::Copy;
use crate::panel::embed_code::{EmbedCode, EmbedOptions};
use crate::panel::gate::{Cleared, Decisions, use_gate};
use crate::panel::learn::remedy;

/// The link lengths up to which a note says where such a link fits.
const LENGTHS: [(usize, Message); 3] = [
    (300, msg!("web-share-fits-anywhere")),
    (1_900, msg!("web-share-fits-mail")),
    (usize::MAX, msg!("web-share-truncated")),
];
/// Most apps truncate a longer link.
const USABLE_LENGTH_MAX: usize = 8_000;
/// The longest link that gets a QR code. Cameras can't read denser codes.
const QR_LENGTH_MAX: usize = 1_300;

/// Properties of [`ShareForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct ShareProps {
    /// The state of the requested share link.
    pub share: ShareState,
    /// The selected item.
    pub about: Option<Rc<Item>>,
    /// The current diagram.
    pub view: View,
    /// Whether the run has a lesson.
    pub has_lesson: bool,
}

/// Renders the content of the Share dialog.
#[component]
pub fn ShareForm(props: &ShareProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let share = &props.share;
    let choice = |from_start: bool, words: String| {
        let bus = bus.clone();
        let onclick = Callback::from(move |_: MouseEvent| ask(&bus, from_start));
        let open = share.from_start == from_start;
        html! {
            <button type="button" class={classes!(open.then_some("open"))} aria-pressed={open.to_string()} {onclick}>
                { words }
            </button>
        }
    };
    let here = share
        .moment
        .as_ref()
        .map_or(t!("web-share-at-now").into(), |at| t!("web-share-at", time = moment(at.at)));
    html! {
        <>
            <p>{ if share.from_start { t!("web-share-intro-start") } else { t!("web-share-intro") } }</p>
            <p class="choice" role="group" aria-label={t!("web-share-start")}>
                { choice(false, here) }{ choice(true, t!("web-share-from-start").into()) }
            </p>
            <LinkDetails share={share.clone()} view={props.view} has_lesson={props.has_lesson} />
            <QuestionForm about={props.about.clone()} />
        </>
    }
}

/// Opens the Share dialog and requests a link from the worker.
pub fn ask(bus: &Bus, from_start: bool) {
    bus.act.emit(Action::Dialog(DialogAction::Share { from_start }));
    bus.send.emit(Command::Share { from_start });
}

/// Opens the answer dialog and requests a link that contains the answer.
pub fn answer(bus: &Bus, says: String, by: String) {
    bus.act.emit(Action::Dialog(DialogAction::ShareAndCopy(Dialog::Answer)));
    bus.send.emit(Command::Link(LinkCommand::Answer { says, by }));
}

#[derive(Clone, PartialEq, Properties)]
struct QuestionFormProps {
    about: Option<Rc<Item>>,
}

/// Renders the form that adds a question to the link.
#[component]
fn QuestionForm(props: &QuestionFormProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let about = props.about.clone();
    let onsubmit = {
        let about = about.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(form) = event.target_dyn_into::<HtmlFormElement>() else { return };
            let asks = field(&form, "asks");
            if asks.is_empty() {
                return;
            }
            bus.act.emit(Action::Dialog(DialogAction::ShareAndCopy(Dialog::Share)));
            let about = about.as_ref().map(|item| item.key.clone());
            bus.send.emit(Command::Link(LinkCommand::Ask { asks, about }));
        })
    };
    let about = about.map_or_else(
        || t!("web-share-select").to_owned(),
        |item| t!("web-share-about", subject = kind_and_name(&item)),
    );
    html! {
        <form class="talkform" {onsubmit}>
            <label for="asks">{ t!("web-share-question") }</label>
            <div class="linkrow">
                <input id="asks" name="asks" type="text" maxlength="400" autocomplete="off" placeholder={t!("web-share-question-example")} />
                <button type="submit" class="button soft">{ t!("web-share-ask") }</button>
            </div>
            <p class="note quiet">{ about }{ " " }{ t!("web-share-ask-note") }</p>
        </form>
    }
}

/// Properties of [`AnswerForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnswerProps {
    /// The state of the requested share link.
    pub share: ShareState,
    /// The question and the actions taken since it was asked.
    pub question: Option<Rc<Question>>,
}

/// Renders the answer dialog: the actions taken since the question, a comment form and the link.
#[component]
pub fn AnswerForm(props: &AnswerProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let done = props.question.iter().flat_map(|question| &question.done);
    let onsubmit = {
        let bus = bus.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(form) = event.target_dyn_into::<HtmlFormElement>() {
                answer(&bus, field(&form, "says"), field(&form, "by"));
            }
        })
    };
    html! {
        <>
            <p>{ t!("web-share-answer-intro") }</p>
            <ol class="did" aria-label={t!("web-your-actions")}>{ for done.map(|done| html! { <li>{ remedy(done) }</li> }) }</ol>
            <form class="talkform" {onsubmit}>
                <div class="linkrow">
                    <input name="says" type="text" maxlength="400" autocomplete="off" aria-label={t!("web-share-comment")}
                        placeholder={t!("web-share-comment")} />
                    <input name="by" type="text" maxlength="60" size="12" autocomplete="name" aria-label={t!("web-share-name")}
                        placeholder={t!("web-share-name")} />
                    <button type="submit" class="button soft">{ t!("web-share-add") }</button>
                </div>
            </form>
            <LinkDetails share={props.share.clone()} />
        </>
    }
}

/// Returns the trimmed value of a form's input.
fn field(form: &HtmlFormElement, name: &str) -> String {
    let found = form.query_selector(&format!("[name={name}]")).ok().flatten();
    let input =
        found.and_then(|found| wasm_bindgen::JsCast::dyn_into::<HtmlInputElement>(found).ok());
    input.map(|input| input.value().trim().to_owned()).unwrap_or_default()
}

#[derive(Clone, PartialEq, Properties)]
struct LinkDetailsProps {
    share: ShareState,
    /// The diagram for the embed code. `None` for an answer, which is meant for one person.
    #[prop_or_default]
    view: Option<View>,
    #[prop_or_default]
    has_lesson: bool,
}

/// Renders the link with its length meter, its QR code and the other sharing options.
#[component]
fn LinkDetails(props: &LinkDetailsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let ShareState { fragment, file, moment, copies, .. } = &props.share;
    // The options are kept here, because the components below disappear while another link is created.
    let embed = use_state(|| None);
    let is_too_long = fragment.as_deref() == Some("");
    let export = if is_too_long {
        file.as_deref().map(|file| Export::SharedFile(file.into()))
    } else {
        fragment.as_deref().map(|fragment| Export::Link(fragment.into()))
    };
    let gate = use_gate(&bus.send, export);
    let link = if is_too_long { None } else { gate.cleared.as_ref().map(url) };
    let save = file.clone().map(|file| save_button(file, gate.decisions, is_too_long, &bus));
    use_effect_with((link.clone(), *copies), |(link, copies)| {
        if let Some(link) = link.as_ref().filter(|_| *copies) {
            copy(link);
        }
    });
    if is_too_long {
        return html! {
            <>
                <p role="status">{ t!("web-notice-too-long") }</p>
                { gate.view }
                <p>{ save.unwrap_or_default() }</p>
            </>
        };
    }
    if fragment.is_none() {
        return html! { <p role="status">{ t!("web-share-creating") }</p> };
    }

    // The checksum is that of the link before the user's changes.
    let moment =
        if gate.cleared.as_deref() == fragment.as_deref() { moment.as_ref() } else { None };
    let board = (!props.share.from_start).then(|| props.share.board.clone());
    // A figure or a class link has to open on its own.
    let view = if gate.lacks_lesson { None } else { props.view };
    html! {
        <div class="made">
            { link.as_ref().map(|link| link_field(link, *copies)).unwrap_or_default() }
            { gate.view }
            if let Some(link) = link.clone() {
                <QrCodePanel {link} />
            }
            <ShareOptions {link} {view} {board} has_lesson={props.has_lesson} {embed} {save} />
            if *copies && gate.is_asking {
                <p role="status">{ t!("web-share-awaits-consent") }</p>
            }
            if let Some(Moment { trace, .. }) = moment {
                <p class="note quiet">{ t!("web-share-checksum") }{ " " }
                    <code id="share-trace">{ trace }</code></p>
            }
        </div>
    }
}

/// Renders a link with its Copy button and its length meter.
fn link_field(link: &Cleared, copied: bool) -> Html {
    let length = link.len();
    let level = LENGTHS.iter().position(|(most, _)| length <= *most).unwrap_or_default();
    html! {
        <>
            <div class="linkrow">
                <input id="share-link" class="field" aria-label={t!("web-share-link")} readonly=true value={link.value()} />
                <Copy text={link.clone()} label={t!("web-copy")} primary=true {copied} />
            </div>
            <div class={format!("meter level-{level}")} role="group" aria-label={t!("web-share-length")}>
                { for LENGTHS.iter().enumerate().map(|(at, (most, words))| html! {
                    <div class={classes!((at <= level).then_some("on"))}>
                        <i></i>
                        if at == level {
                            <b>{ length }</b>{ " " }{ t!("web-share-characters", note = words.text()) }
                        } else if *most < usize::MAX {
                            { t!("web-share-limit", limit = most, note = words.text()) }
                        } else {
                            { t!("web-share-longer", note = words.text()) }
                        }
                    </div>
                }) }
            </div>
            if length > USABLE_LENGTH_MAX {
                <p>{ t!("web-share-too-long") }</p>
            } else if level == LENGTHS.len() - 1 {
                <p>{ t!("web-share-long") }</p>
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct QrCodePanelProps {
    link: Cleared,
}

/// Renders the link's QR code with a button to download it.
#[component]
fn QrCodePanel(props: &QrCodePanelProps) -> Html {
    crate::language::use_language();
    if let Some(address) = LocalAddress::of(&props.link) {
        return address.hint();
    }

    let picture = {
        let link = props.link.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(code) = QrPath::of(&link) {
                // The browser reports a blocked download itself.
                let _ = save_text("orrery-link.svg", "image/svg+xml", &link.wrap(|_| code.file()));
            }
        })
    };
    let code = qr_code(&props.link, t!("web-share-scan"));
    if code == Html::default() {
        return code;
    }
    html! {
        <div class="scans">
            { code }
            <button type="button" class="button" onclick={picture}>{ t!("web-share-save-qr") }</button>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ShareOptionsProps {
    link: Option<Cleared>,
    view: Option<View>,
    board: Option<Rc<Board>>,
    has_lesson: bool,
    /// The options of the embed code, while it's open.
    embed: UseStateHandle<Option<EmbedOptions>>,
    /// The button that saves the file.
    save: Option<Html>,
}

/// Renders the button that saves the link's file, with what the user has decided in the dialog.
fn save_button(file: Rc<str>, decisions: Option<Decisions>, is_primary: bool, bus: &Bus) -> Html {
    let (send, disabled) = (bus.send.clone(), decisions.is_none());
    let onclick = move |_| {
        let Some(decisions) = decisions.clone() else { return };
        // The browser reports a blocked download itself.
        let save = |text: Cleared| drop(save_text("orrery-shared-run.txt", "text/plain", &text));
        decisions.pass(&send, Export::SharedFile(file.to_string()), save.into());
    };
    html! {
        <button type="button" class={classes!("button", is_primary.then_some("primary"))} {disabled} {onclick}>
            { t!("web-share-save") }
        </button>
    }
}

/// Renders the other sharing options: embed code, class link and file.
#[component]
fn ShareOptions(props: &ShareOptionsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let teach = Callback::from(move |_: MouseEvent| {
        bus.act.emit(Action::Dialog(DialogAction::AssignShared));
    });
    let embed = {
        let embed = props.embed.clone();
        let toggled = embed.is_none().then(|| EmbedOptions::new(props.has_lesson));
        Callback::from(move |_: MouseEvent| embed.set(toggled))
    };
    html! {
        <>
            <ul class="ways" aria-label={t!("web-share-other")}>
                if props.view.is_some() {
                    <li><button type="button" class="button" onclick={embed} disabled={props.link.is_none()} aria-expanded={props.embed.is_some().to_string()}>{ t!("web-share-embed") }</button></li>
                    <li><button type="button" class="button" onclick={teach}>{ t!("web-class-link") }</button></li>
                }
                if let Some(save) = props.save.clone() {
                    <li>{ save }</li>
                }
            </ul>
            if let (Some(view), Some(link), Some(options)) = (props.view, props.link.clone(), *props.embed) {
                <EmbedCode {link} {view} board={props.board.clone()} has_lesson={props.has_lesson} {options}
                    onchange={let embed = props.embed.setter(); move |options| embed.set(Some(options))} />
            }
        </>
    }
}

/// A QR code as an SVG path.
pub struct QrPath {
    /// The number of modules per side.
    pub size: i32,
    d: String,
}

impl QrPath {
    /// Encodes a link. Returns `None` if it's too long to scan.
    pub fn of(link: &Cleared) -> Option<QrPath> {
        let code = QrCode::encode_text(link, QrCodeEcc::Low)
            .ok()
            .filter(|_| link.len() <= QR_LENGTH_MAX)?;
        let size = code.size();
        let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
        let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
        Some(QrPath { size, d: dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect() })
    }

    /// Returns the `viewBox`, including the quiet zone that scanners need.
    fn view_box(&self) -> String {
        format!("-2 -2 {0} {0}", self.size + 4)
    }

    /// Renders the code.
    pub fn svg(self) -> Html {
        html! {
            <svg viewBox={self.view_box()} shape-rendering="crispEdges" role="img" aria-label={t!("web-share-qr")}>
                <path d={self.d} />
            </svg>
        }
    }

    /// Returns a standalone SVG file with a white background.
    fn file(&self) -> String {
        let (side, view_box) = (self.size + 4, self.view_box());
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{view_box}\" width=\"{0}\" height=\"{0}\" \
             shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M-2 -2h{side}v{side}h-{side}z\"/><path d=\"{1}\"/></svg>\n",
            side * 8,
            self.d
        )
    }
}

/// Renders a link's QR code with a caption, or nothing if the link is too long to scan. A link
/// that no other device can open gets a hint instead.
pub fn qr_code(link: &Cleared, words: &str) -> Html {
    if let Some(address) = LocalAddress::of(link) {
        return address.hint();
    }

    let Some(code) = QrPath::of(link) else { return Html::default() };
    html! {
        <figure class="scan">
            { code.svg() }
            <figcaption class="note quiet">{ words.to_owned() }</figcaption>
        </figure>
    }
}

/// Returns the link that opens a fragment on this page.
pub fn url(fragment: &Cleared) -> Cleared {
    fragment.wrap(|fragment| format!("{}{fragment}", here()))
}

/// Returns the page's URL without its query and fragment.
pub fn here() -> String {
    let Some(window) = web_sys::window() else { return String::new() };
    let location = window.location();
    let origin = location.origin().unwrap_or_default();
    format!("{origin}{}", location.pathname().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_short_links_get_a_qr_code() {
        let code = QrPath::of(&Cleared::without_run("https://orrery.example/#lesson/labels"))
            .expect("it is short");
        let file = code.file();
        assert!(file.starts_with("<svg ") && file.contains("M0 0h1v1h-1z"), "{file}");
        assert!(QrPath::of(&Cleared::without_run("x".repeat(QR_LENGTH_MAX + 1))).is_none());
    }
}
