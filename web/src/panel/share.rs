//! The link: from where it opens, how far it gets, as a picture to scan, and what one says with it.

use std::rc::Rc;

use protocol::{Command, Item, LinkCommand, Moment, Talk, View};
use qrcodegen::{QrCode, QrCodeEcc};
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use crate::board::Board;
use crate::page::{Act, Bus, Dialog, Shared};
use crate::panel::dialogs::{Copy, copy};
use crate::panel::learn::remedy;
use crate::stage::{save_text, still};
use crate::words::{kind, moment};

/// How long a link may be: to fit anywhere, into mail and chat, and at all.
const LENGTHS: [(usize, &str); 3] =
    [(300, "anywhere"), (1_900, "mail and chat"), (8_000, "may be cut")];
/// Cameras do not read finer pictures.
const SCANNED_MAX: usize = 1_300;

/// Properties of [`ShareForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct ShareProps {
    /// The link, as far as it is made.
    pub share: Shared,
    /// What is selected on the stage.
    pub about: Option<Rc<Item>>,
    /// The diagram there.
    pub view: View,
}

/// The body of the dialog.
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
    let here =
        share.moment.as_ref().map_or("At this moment".into(), |at| format!("At {}", moment(at.at)));
    html! {
        <>
            <p>{ "Whoever opens the link repeats what you did. Nothing is sent to a server." }</p>
            <p class="choice" role="group" aria-label="It opens">
                { choice(false, here) }{ choice(true, "From the start".into()) }
            </p>
            <Made share={share.clone()} view={props.view} />
            <Question about={props.about.clone()} />
        </>
    }
}

/// Opens the dialog and asks for a link.
pub fn ask(bus: &Bus, from_start: bool) {
    bus.act.emit(Act::Share { from_start });
    bus.send.emit(Command::Share { from_start });
}

/// Opens the dialog and asks for a link with an answer.
pub fn answer(bus: &Bus, says: String, by: String) {
    bus.act.emit(Act::Say(Dialog::Answer));
    bus.send.emit(Command::Link(LinkCommand::Answer { says, by }));
}

#[derive(Clone, PartialEq, Properties)]
struct QuestionProps {
    about: Option<Rc<Item>>,
}

/// A question about this moment, which goes into the link.
#[component]
fn Question(props: &QuestionProps) -> Html {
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
            bus.act.emit(Act::Say(Dialog::Share));
            let about = about.as_ref().map(|item| item.key.clone());
            bus.send.emit(Command::Link(LinkCommand::Ask { asks, about }));
        })
    };
    let about = about.map_or_else(
        || "Select something on the stage first to point at it.".to_owned(),
        |item| format!("It points at {} {}.", kind(item.kind), item.label),
    );
    html! {
        <form class="talkform" {onsubmit}>
            <label for="asks">{ "Or ask somebody about this moment" }</label>
            <div class="linkrow">
                <input id="asks" name="asks" type="text" maxlength="400" autocomplete="off" placeholder="Why does nobody answer?" />
                <button type="submit" class="button soft">{ "Ask" }</button>
            </div>
            <p class="note quiet">{ about }{ " Ask copies a link; whoever opens it can send back what they did." }</p>
        </form>
    }
}

/// Properties of [`AnswerForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct AnswerProps {
    /// The link, as far as it is made.
    pub share: Shared,
    /// The question, and what was done since.
    pub talk: Option<Rc<Talk>>,
}

/// The link with what was done since a question.
#[component]
pub fn AnswerForm(props: &AnswerProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let done = props.talk.iter().flat_map(|talk| &talk.done);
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
            <p>{ "Send the link to whoever asked. They see what you did, and the cluster with it and without it." }</p>
            <ol class="did" aria-label="What you did">{ for done.map(|done| html! { <li>{ remedy(done) }</li> }) }</ol>
            <form class="talkform" {onsubmit}>
                <div class="linkrow">
                    <input name="says" type="text" maxlength="400" autocomplete="off" aria-label="Say something with it"
                        placeholder="Say something with it" />
                    <input name="by" type="text" maxlength="60" size="12" autocomplete="name" aria-label="Your name"
                        placeholder="Your name" />
                    <button type="submit" class="button soft">{ "Add" }</button>
                </div>
            </form>
            <Made share={props.share.clone()} />
        </>
    }
}

/// What was typed into a field of a form.
fn field(form: &HtmlFormElement, name: &str) -> String {
    let found = form.query_selector(&format!("[name={name}]")).ok().flatten();
    let input =
        found.and_then(|found| wasm_bindgen::JsCast::dyn_into::<HtmlInputElement>(found).ok());
    input.map(|input| input.value().trim().to_owned()).unwrap_or_default()
}

#[derive(Clone, PartialEq, Properties)]
struct MadeProps {
    share: Shared,
    /// The diagram that an article would show. An answer is for one person alone.
    #[prop_or_default]
    view: Option<View>,
}

/// The link with its length, as a picture, and the other ways to hand the cluster on.
#[component]
fn Made(props: &MadeProps) -> Html {
    let Shared { fragment, moment, copies, .. } = &props.share;
    let link = fragment.as_ref().map(|fragment| AttrValue::from(format!("{}{fragment}", here())));
    use_effect_with((link.clone(), *copies), |(link, copies)| {
        link.iter().filter(|_| *copies).for_each(|link| copy(link));
    });
    let Some(link) = link else { return html! { <p role="status">{ "Making the link…" }</p> } };
    let length = link.len();
    let level = LENGTHS.iter().position(|(most, _)| length <= *most).unwrap_or(LENGTHS.len());
    html! {
        <div class="made">
            <div class="linkrow">
                <input id="share-link" class="field" aria-label="Link" readonly=true value={link.clone()} />
                <Copy text={link.clone()} label="Copy" primary=true copied={*copies} />
            </div>
            <div class={format!("meter level-{level}")} role="group" aria-label="How far it gets">
                { for LENGTHS.iter().enumerate().map(|(at, (most, words))| html! {
                    <div class={classes!((at <= level.min(2)).then_some("on"))}>
                        <i></i>
                        if at == level.min(2) {
                            <b>{ format!("{length}") }</b>{ format!(" of {most}: {words}") }
                        } else {
                            { format!("{most}: {words}") }
                        }
                    </div>
                }) }
            </div>
            if level == LENGTHS.len() {
                <p>{ "Most programs cut a link of this length. Save the run as a file, and send that." }</p>
            }
            <Scan link={link.clone()} />
            <Ways link={link.clone()} view={props.view} board={props.share.board.clone()} />
            if let Some(Moment { trace, .. }) = moment {
                <p class="note quiet">{ "Whoever opens it is told whether their cluster is in the same state as yours: " }
                    <code id="share-trace">{ trace }</code></p>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ScanProps {
    link: AttrValue,
}

/// The link for a camera, and for slides and paper.
#[component]
fn Scan(props: &ScanProps) -> Html {
    let picture = {
        let link = props.link.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(code) = Code::of(&link) {
                // A browser that allows no downloads has said so itself.
                let _ = save_text("orrery-link.svg", "image/svg+xml", &code.file());
            }
        })
    };
    let code = scanned(&props.link, "Scan to open");
    if code == Html::default() {
        return code;
    }
    html! {
        <div class="scans">
            { code }
            <button type="button" class="button" onclick={picture}>{ "Save the code as SVG" }</button>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WaysProps {
    link: AttrValue,
    view: Option<View>,
    board: Rc<Board>,
}

/// Other ways to hand the cluster on than to copy its link.
#[component]
fn Ways(props: &WaysProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let embeds = use_state(|| false);
    let file = {
        let send = bus.send.clone();
        Callback::from(move |_: MouseEvent| send.emit(Command::Link(LinkCommand::Save)))
    };
    let teach = Callback::from(move |_: MouseEvent| {
        bus.act.emit(Act::Dialog(Some(Dialog::Teach)));
    });
    let embed = {
        let embeds = embeds.clone();
        Callback::from(move |_: MouseEvent| embeds.set(!*embeds))
    };
    let code = props
        .view
        .filter(|_| *embeds)
        .map(|view| AttrValue::from(element(&props.link, view, &still(view, &props.board))));
    html! {
        <>
            <ul class="ways" aria-label="Other ways">
                if props.view.is_some() {
                    <li><button type="button" class="button" onclick={embed} aria-expanded={embeds.to_string()}>{ "Embed code" }</button></li>
                    <li><button type="button" class="button" onclick={teach}>{ "Class link" }</button></li>
                }
                <li><button type="button" class="button" onclick={file}>{ "Save as a file" }</button></li>
            </ul>
            if let Some(code) = code {
                <div class="embed">
                    <label for="embed-code">{ "Put this into your page. It becomes a live figure of the diagram that is open." }</label>
                    <div class="linkrow">
                        <textarea id="embed-code" class="field" readonly=true rows="4" spellcheck="false" value={code.clone()} />
                        <Copy text={code} label="Copy the code" />
                    </div>
                </div>
            }
        </>
    }
}

/// What an article needs for a live figure of a link's cluster: see docs/embedding.md.
fn element(link: &str, view: View, still: &str) -> String {
    let (page, fragment) = link.split_once('#').unwrap_or((link, ""));
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    let (show, asks) = (view.row().name, view.row().asks.text());
    format!(
        "<script type=\"module\" src=\"{folder}/embed/orrery.js\"></script>\n\
         <orrery-cluster style=\"display: block; height: 420px\" show=\"{show}\" src=\"#{fragment}\">{asks}\n\
         <img alt=\"\" src=\"{still}\"></orrery-cluster>"
    )
}

/// Properties of [`Wall`].
#[derive(Clone, PartialEq, Properties)]
pub struct WallProps {
    /// The fragment of the link.
    pub link: Rc<str>,
}

/// The link for those who sit before a wall; a click makes it as large as the wall.
#[component]
pub fn Wall(props: &WallProps) -> Html {
    let large = use_state(|| false);
    let onclick = {
        let large = large.clone();
        Callback::from(move |_: MouseEvent| large.set(!*large))
    };
    let code = scanned(&format!("{}{}", here(), props.link), "Open it on your screen");
    if code == Html::default() {
        return code;
    }
    html! {
        <button type="button" class={classes!("wall", large.then_some("large"))} {onclick} aria-pressed={large.to_string()}
            aria-label="Open it on your screen: the code, large">{ code }</button>
    }
}

/// A link as a picture for cameras.
struct Code {
    size: i32,
    d: String,
}

impl Code {
    /// None where no camera would read it.
    fn of(link: &str) -> Option<Code> {
        let code =
            QrCode::encode_text(link, QrCodeEcc::Low).ok().filter(|_| link.len() <= SCANNED_MAX)?;
        let size = code.size();
        let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
        let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
        Some(Code { size, d: dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect() })
    }

    /// With the margin that cameras need.
    fn view_box(&self) -> String {
        format!("-2 -2 {0} {0}", self.size + 4)
    }

    /// As a file, with a ground of its own.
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

/// The link for a camera; nothing where no camera would read it.
pub fn scanned(link: &str, words: &str) -> Html {
    let Some(code) = Code::of(link) else { return Html::default() };
    html! {
        <figure class="scan">
            <svg viewBox={code.view_box()} shape-rendering="crispEdges" role="img" aria-label="QR code">
                <path d={code.d} />
            </svg>
            <figcaption class="note quiet">{ words.to_owned() }</figcaption>
        </figure>
    }
}

/// The address of the page without its fragment and its query.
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
    fn an_article_gets_the_element_with_the_link_and_the_open_diagram() {
        let code = element("https://orrery.example/sub/index.html#13.abc.x", View::Service, "");
        assert!(code.contains(" src=\"https://orrery.example/sub/embed/orrery.js\""), "{code}");
        assert!(code.contains(" show=\"service\" src=\"#13.abc.x\">"), "{code}");
    }

    #[test]
    fn a_short_link_has_a_code_and_a_long_one_has_none() {
        let code = Code::of("https://orrery.example/#lesson/labels").expect("it is short");
        let file = code.file();
        assert!(file.starts_with("<svg ") && file.contains("M0 0h1v1h-1z"), "{file}");
        assert!(Code::of(&"x".repeat(SCANNED_MAX + 1)).is_none());
    }
}
