//! Renders a scene as SVG.
//!
//! The shapes aren't Yew components, because a busy cluster has hundreds per frame and few of them
//! change. Only the changed ones are written to the DOM, so the browser doesn't repaint the rest.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::{CHIPS, DEFS, Figure, Part, Scene, Shape, markup};
use gloo_timers::callback::Timeout;
use protocol::{Item, Key};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::display::status;
use crate::page::{Action, Bus, DiagramAreaAction};
use crate::platform::dom::scroll_into_view;

const SVG: Option<&str> = Some("http://www.w3.org/2000/svg");

/// How long an object fades out, as `--move` in tokens.css.
const LEAVE_MS: u32 = 240;
/// If more objects than this leave at once, they disappear without fading.
const LEAVING_MAX: usize = 24;

/// The space between an item and its outline.
pub const RING_GAP: f64 = 3.5;

/// Properties of [`Drawing`].
#[derive(Clone, PartialEq, Properties)]
pub struct DrawingProps {
    /// The scene to render.
    pub scene: Rc<Scene>,
    /// The selected object.
    pub selected: Option<Key>,
    /// Called when an item is clicked.
    pub select: Callback<Key>,
    /// Called with a button's command when it's clicked.
    pub run: Callback<String>,
    /// Called when an item is double-clicked.
    #[prop_or_default]
    pub open: Option<Callback<()>>,
}

/// Renders a scene, with outlines around the selected item and those connected to it.
#[component]
pub fn Drawing(props: &DrawingProps) -> Html {
    let scene = &props.scene;
    let layer = use_node_ref();
    let dom = use_mut_ref(SceneDom::default);

    {
        let layer = layer.clone();
        let dom = dom.clone();
        use_effect_with(scene.clone(), move |scene| {
            if let Some(layer) = layer.cast::<Element>() {
                // If a DOM call fails, the diagram goes stale, but the object tree stays current.
                let _ = dom.borrow_mut().draw(&layer, &scene.merged());
            }
        });
    }

    let onpointerover = {
        let scene = scene.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(element) = target_figure(&event) else { return };
            let figure =
                element.get_attribute("data-key").and_then(|key| scene.figure(&key).cloned());
            if let Some(item) = figure.and_then(|figure| figure.item.clone()) {
                // A failure only means that there is no tooltip.
                let _ = set_tooltip(&element, &tooltip(&item));
            }
        })
    };

    let bus = use_context::<Bus>();
    let onclick = {
        let select = props.select.clone();
        let run = props.run.clone();
        let scene = scene.clone();
        let open = props.open.clone();
        Callback::from(move |event: MouseEvent| {
            let activate = |key: Key| {
                select.emit(key);
                if event.detail() == 2
                    && let Some(open) = &open
                {
                    open.emit(());
                }
            };
            if let Some((key, _)) = batched_item_at(&scene, &event) {
                return activate(key);
            }

            let Some(element) = target_figure(&event) else { return };
            event.stop_propagation();
            let listing = dom.borrow().listing_of(&element);
            if let Some(bus) = &bus
                && listing.is_some()
            {
                return bus.act.emit(Action::DiagramArea(DiagramAreaAction::Resources(listing)));
            }
            match (element.get_attribute("data-run"), element.get_attribute("data-key")) {
                (Some(line), _) => run.emit(line),
                (None, Some(key)) => activate(key),
                (None, None) => {}
            }
        })
    };
    use_scroll_into_view(layer.clone(), props.selected.clone());
    let onpointermove = batched_tooltip(scene.clone());

    let selected = props.selected.as_deref();
    let chosen = selected.and_then(|key| scene.figure(key));
    let edges = scene.figures().filter(|figure| is_connected(scene, selected, figure));
    html! {
        <>
            <g ref={layer} {onclick} {onpointerover} {onpointermove}></g>
            // Objects fade out in this group.
            <g></g>
            // The outlines have their own group, so that Yew never recreates the layer above, whose
            // content it doesn't manage.
            <g>
                { selected.and_then(|key| ring_of_cell(scene, key)).unwrap_or_default() }
                { for edges.map(|figure| ring(figure, "ring-related")) }
                { chosen.map(|figure| ring(figure, "ring")).unwrap_or_default() }
            </g>
        </>
    }
}

/// Scrolls the selected item into view within the canvas, without scrolling the page.
#[hook]
fn use_scroll_into_view(layer: NodeRef, selected: Option<Key>) {
    use_effect_with(selected, move |selected| {
        let frame =
            selected.as_ref().and_then(|_| layer.cast::<Element>()?.closest(".canvas").ok()?);
        let Some(frame) = frame else { return };
        let Ok(Some(ring)) = frame.query_selector(".ring") else { return };
        scroll_into_view(&frame, &ring, 0.0);
    });
}

/// Hit-tests items that have no DOM element, such as grid cells and small items merged into one
/// path. Returns the item's key and tooltip.
fn batched_item_at(scene: &Scene, event: &MouseEvent) -> Option<(Key, String)> {
    let target = event.target_dyn_into::<Element>()?;
    let point = || {
        let bounds = target.closest("svg").ok()??.get_bounding_client_rect();
        let x = f64::from(event.client_x()) - bounds.left();
        let y = f64::from(event.client_y()) - bounds.top();
        let scale = scene.w / bounds.width();
        Some((x * scale, y * scale + TOP))
    };
    if target.get_attribute("class").is_some_and(|class| class.starts_with(CHIPS)) {
        let (x, y) = point()?;
        let item = scene.chip_at(x, y)?.item.as_ref()?;
        return Some((item.key.clone(), tooltip(item)));
    }

    let cells = scene.cells.as_ref()?;
    let (x, y) = point()?;
    cells.at(x, y).map(|cell| (cell.key.into(), cell.name().into()))
}

/// Returns a pointer handler that sets the tooltip for items that have no DOM element.
fn batched_tooltip(scene: Rc<Scene>) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        if let Some((_, text)) = batched_item_at(&scene, &event) {
            // A failure only means that there is no tooltip.
            let _ = set_tooltip(&event.target_unchecked_into(), &text);
        }
    })
}

fn ring_of_cell(scene: &Scene, key: &str) -> Option<Html> {
    let cells = scene.cells.as_ref()?;
    let cell = cells.of(key)?;
    let side = svg_length(cells.pitch + 3.0);

    Some(html! {
        <rect class="ring" x={svg_length(cell.x - 2.0)} y={svg_length(cell.y - 2.0)} width={&side} height={&side} rx="2" />
    })
}

/// Returns the element of the item or button under the pointer.
fn target_figure(event: &Event) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(".figure").ok()?
}

/// Sets an element's `<title>` tooltip. Called only on hover, because tooltips change more often
/// than the diagram.
fn set_tooltip(element: &Element, text: &str) -> Result<(), JsValue> {
    let title = match element.query_selector(":scope > title")? {
        Some(title) => title,
        None => {
            let document = element.owner_document().ok_or("no document")?;
            let title = document.create_element_ns(SVG, "title")?;
            element.prepend_with_node_1(&title)?;
            title
        }
    };
    if title.text_content().as_deref() != Some(text) {
        title.set_text_content(Some(text));
    }
    Ok(())
}

/// The scene parts currently in the DOM, from back to front.
#[derive(Default)]
struct SceneDom {
    drawn: Vec<RenderedPart>,
}

/// A scene part, its element and the markup last written to it.
struct RenderedPart {
    part: Part,
    element: Element,
    content: Option<String>,
}

impl SceneDom {
    /// Returns the table that an element opens, if it's a "+N more" button.
    fn listing_of(&self, element: &Element) -> Option<protocol::Listing> {
        match &self.drawn.iter().find(|drawn| drawn.element == *element)?.part {
            Part::Figure(figure) => Some(figure.overflow.as_ref()?.listing.clone()),
            _ => None,
        }
    }

    /// Updates the layer to show `parts`.
    fn draw(&mut self, layer: &Element, parts: &[Part]) -> Result<(), JsValue> {
        let is_rearranged =
            !self.drawn.iter().map(|drawn| identity(&drawn.part)).eq(parts.iter().map(identity));
        if is_rearranged {
            self.arrange(layer, parts)?;
        }

        let has_moved =
            self.drawn.iter().zip(parts).any(|(drawn, part)| match (&drawn.part, part) {
                (Part::Figure(old), Part::Figure(new)) => (old.x, old.y) != (new.x, new.y),
                _ => false,
            });
        let is_sliding = has_moved && layer.closest(".slides:not(.batched)")?.is_some();
        if is_sliding && is_rearranged {
            // An element that changed its place in the DOM slides only from a computed position.
            layer.get_bounding_client_rect();
        }

        self.drawn.iter_mut().zip(parts).try_for_each(|(drawn, part)| drawn.show(part, is_sliding))
    }

    /// Adds, removes and reorders elements until there is exactly one per scene part.
    fn arrange(&mut self, layer: &Element, parts: &[Part]) -> Result<(), JsValue> {
        let mut loose = VecDeque::new();
        let mut figures = BTreeMap::new();
        for drawn in self.drawn.drain(..) {
            let Some(name) = identity(&drawn.part).map(str::to_owned) else {
                loose.push_back(drawn);
                continue;
            };
            if let Some(duplicate) = figures.insert(name, drawn) {
                duplicate.element.remove();
            }
        }

        for part in parts {
            let kept = match identity(part) {
                Some(name) => figures.remove(name),
                None => loose.pop_front(),
            };
            let drawn = kept.map_or_else(|| RenderedPart::new(layer, part), Ok)?;
            self.drawn.push(drawn);
        }

        for gone in loose {
            gone.element.remove();
        }
        let fades =
            figures.len() <= LEAVING_MAX && layer.closest(".slides:not(.batched)")?.is_some();
        for gone in figures.into_values() {
            if fades && let Some(leaving) = layer.next_element_sibling() {
                fade_out(gone.element, &leaving)?;
            } else {
                gone.element.remove();
            }
        }

        let mut next = layer.first_element_child();
        for RenderedPart { element, .. } in &self.drawn {
            if next.as_ref() == Some(element) {
                next = element.next_element_sibling();
            } else {
                layer.insert_before(element, next.as_deref())?;
            }
        }
        Ok(())
    }
}

/// Moves a removed object's element to the group `leaving`, and removes it once it has faded.
fn fade_out(element: Element, leaving: &Element) -> Result<(), JsValue> {
    element.remove_attribute("data-key")?;
    element.set_attribute("class", "leaving")?;
    leaving.append_child(&element)?;

    Timeout::new(LEAVE_MS, move || element.remove()).forget();
    Ok(())
}

/// Returns the key that identifies a part across frames, or `None` for decoration.
fn identity(part: &Part) -> Option<&str> {
    match part {
        Part::Loose(_) => None,
        Part::Figure(figure) => figure.key().or(figure.run.as_deref()).or(Some("")),
    }
}

impl RenderedPart {
    /// Creates an empty, positioned element for a part.
    fn new(layer: &Element, part: &Part) -> Result<RenderedPart, JsValue> {
        let document = layer.owner_document().ok_or("no document")?;
        let element = document.create_element_ns(SVG, "g")?;
        if let Part::Figure(figure) = part {
            for (name, value) in [("data-key", figure.key()), ("data-run", figure.run.as_deref())] {
                if let Some(value) = value {
                    element.set_attribute(name, value)?;
                }
            }
            place(&element, figure)?;
        }
        Ok(RenderedPart { part: part.clone(), element, content: None })
    }

    /// Updates the element if the part has changed. While cards slide, changed lines are marked, so
    /// that they appear once the cards have arrived.
    fn show(&mut self, part: &Part, is_sliding: bool) -> Result<(), JsValue> {
        if self.content.is_some() && self.part == *part {
            return Ok(());
        }
        if let (Part::Figure(old), Part::Figure(new)) = (&self.part, part)
            && (old.x, old.y, &old.class) != (new.x, new.y, &new.class)
        {
            place(&self.element, new)?;
        }

        let content_now = match (&self.part, part) {
            (Part::Loose(old), Part::Loose(new)) if is_sliding => rerouted_markup(old, new),
            _ => content(part),
        };
        if self.content.as_ref() != Some(&content_now) {
            self.element.set_inner_html(&content_now);
            self.content = Some(content_now);
        }
        self.part = part.clone();
        Ok(())
    }
}

fn place(element: &Element, figure: &Figure) -> Result<(), JsValue> {
    element.set_attribute("class", &format!("figure new {}", figure.class))?;
    element.set_attribute(
        "transform",
        &format!("translate({} {})", svg_length(figure.x), svg_length(figure.y)),
    )
}

/// Returns a part's SVG markup.
fn content(part: &Part) -> String {
    match part {
        Part::Loose(shapes) => markup("", shapes),
        Part::Figure(figure) => markup(figure.run.as_deref().unwrap_or_default(), &figure.shapes),
    }
}

/// Returns the markup of lines and other decoration, with a class on each shape that is new.
fn rerouted_markup(old: &[Shape], new: &[Shape]) -> String {
    let mut groups = String::new();
    for shape in new {
        groups += if old.contains(shape) { "<g>" } else { "<g class=rerouted>" };
        groups += &markup("", std::slice::from_ref(shape));
        groups += "</g>";
    }
    groups
}

/// Returns whether an edge connects `figure` to the selected item.
fn is_connected(scene: &Scene, selected: Option<&str>, figure: &Figure) -> bool {
    let (Some(key), Some(item)) = (selected, &figure.item) else { return false };
    if item.key == key {
        return false;
    }

    let has_edge = |from: &Item, to: &str| from.edges.iter().any(|edge| edge.to == to);
    let selected_item = || scene.figure(key)?.item.as_ref();
    has_edge(item, key) || selected_item().is_some_and(|selected| has_edge(selected, &item.key))
}

/// Renders an outline around an item that matches its corner radius.
fn ring(figure: &Figure, class: &'static str) -> Html {
    html! {
        <rect key={format!("{class} {}", figure.key().unwrap_or_default())} {class}
            x={svg_length(figure.x - RING_GAP)} y={svg_length(figure.y - RING_GAP)} width={svg_length(figure.w + 2.0 * RING_GAP)}
            height={svg_length(figure.h + 2.0 * RING_GAP)} rx={svg_length(figure.r + RING_GAP)} />
    }
}

/// Formats a length with at most one decimal.
fn svg_length(length: f64) -> AttrValue {
    format!("{}", (length * 10.0).round() / 10.0).into()
}

fn tooltip(item: &Item) -> String {
    let mut text = item.spoken.clone();
    if !status(&item.state).is_empty() {
        text.push_str(", ");
        text.push_str(&status(&item.state));
    }
    for fact in &item.facts {
        text.push_str(&format!("\n{}: {}", fact.name, fact.value));
    }
    text
}

/// Renders the shared SVG `<defs>`. The document needs them only once.
#[component]
pub fn SvgDefs() -> Html {
    let svg = format!(
        "<svg width=\"0\" height=\"0\" style=\"position:absolute\" aria-hidden=\"true\"><defs>{DEFS}</defs></svg>"
    );
    Html::from_html_unchecked(svg.into())
}
