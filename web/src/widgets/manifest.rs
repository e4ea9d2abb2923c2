//! The manifest: the YAML of an object, linked to the diagram's shapes in both directions.
//!
//! It's a section of Details. An embedded figure has no Details, and shows it beside the diagram.
//! All of it is [deferred], so it brings its own style sheet and interface text.

i18n::catalog!("..", "web-manifest");

/// Like [`i18n::t`], for this module's catalog.
macro_rules! t {
    ($id:literal $(, $name:ident)*) => {
        i18n::Message::new(&$crate::widgets::manifest::CATALOG, $id)
            .format(&[$((stringify!($name), &$name)),*])
    };
}

mod detached;
mod document;
mod highlights;
mod note;
mod pointing;
mod scrolling;

use std::rc::Rc;

use diagram::{Area, Scene};
use protocol::{Command, Field, Key, Manifest, ManifestQuery};
use web_sys::Element;
use yew::prelude::*;

use crate::kit::icon::{self, icon};
use crate::kit::svg::{position, to_pixels};
use crate::page::{Action, Bus, LayoutAction, ManifestPlace, ShownManifest};
use crate::platform::deferred;
use crate::platform::dom::{found, scroll_into_view};
use crate::platform::focus::{DETAILS, EDITOR};
use detached::AnnounceDiagram;
pub use detached::DetachedManifest;
use document::Document;
use highlights::{FieldShape, Highlights, NAME, Origin};
use pointing::use_pointing;
use scrolling::{Diff, LINKED};

/// The ID of the field's sentence, which describes the focused line.
const TIP_ID: &str = "field-tip";
/// The space that scrolling leaves around a line, for the heading above it.
const LINE_MARGIN: f64 = 56.0;
/// The space that scrolling leaves around a shape, for its ring.
const SHAPE_MARGIN: f64 = 12.0;
/// The corner radius of a shape that is only a part of its figure.
const CONTROL_RADIUS: f64 = 8.0;

/// The diagram whose shapes a manifest is linked to.
#[derive(Clone, Default, PartialEq)]
pub struct DrawnDiagram {
    /// The layout.
    pub scene: Rc<Scene>,
    /// Its display scale.
    pub zoom: f64,
    /// The element that it scrolls in, unless the table view replaces it.
    pub canvas: Option<NodeRef>,
}

/// Renders the canvas's part of an open manifest: the pane beside it, or its link to Details.
pub fn link(state: &ShownManifest, diagram: DrawnDiagram, selected: Option<Key>) -> Html {
    if state.place == ManifestPlace::BesideDiagram {
        html! { <ManifestPane state={state.clone()} {diagram} {selected} /> }
    } else {
        html! { <AnnounceDiagram {diagram} /> }
    }
}

/// Returns whether Details has been scrolled to the manifest, which then covers its middle.
pub fn is_reading_manifest() -> bool {
    let (Some(page), Some(lines)) = (found(DETAILS), found(".manifest-section")) else {
        return false;
    };

    let page = page.get_bounding_client_rect();
    let lines = lines.get_bounding_client_rect();
    (lines.top()..lines.bottom()).contains(&(page.top() + page.height() / 2.0))
}

fn add_style() {
    static STYLE: std::sync::Once = std::sync::Once::new();
    STYLE.call_once(|| deferred::add_style(include_str!("../../styles/manifest.css")));
}

/// Renders the button that opens and closes a figure's manifest.
pub fn manifest_button(state: Option<&ShownManifest>, bus: &Bus) -> Html {
    add_style();

    let Some(state) = state else { return Html::default() };
    let onclick = bus.act.reform(|_| Action::Layout(LayoutAction::ToggleManifest));
    html! {
        <button type="button" class="button manifest-button" aria-expanded={state.is_open.to_string()}
            aria-label={t!("web-manifest")} title={t!("web-manifest-hint")} {onclick}>
            { icon(icon::FILE) }<span>{ t!("web-manifest") }</span>
        </button>
    }
}

/// Properties of [`ManifestPane`].
#[derive(PartialEq, Properties)]
pub struct ManifestPaneProps {
    /// The page's part of the state.
    pub state: ShownManifest,
    /// The diagram.
    pub diagram: DrawnDiagram,
    /// The selected object.
    pub selected: Option<Key>,
}

/// Renders the pane, the rings around the highlighted shapes, and the field's sentence.
#[component]
pub fn ManifestPane(props: &ManifestPaneProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    add_style();
    let (state, DrawnDiagram { scene, zoom, canvas }) = (&props.state, &props.diagram);
    let place = state.place;
    let manifest = state.content.clone().unwrap_or_default();

    let shows_defaults = use_state_eq(|| false);
    let revealed = use_state_eq(|| None::<Key>);
    let subject = manifest.documents.first().map(|document| document.key.clone());
    let set_revealed = revealed.setter();
    use_effect_with(subject.clone(), move |_| {
        set_revealed.set(None);
        if let Some(pane) = found(".manifest-pane") {
            pane.set_scroll_top(0);
        }
    });

    let is_editing = use_state_eq(|| false);
    let set_editing = is_editing.setter();
    use_effect_with((state.has_editor, subject), move |&(had_editor, _)| {
        // Editing ends when the editor closes, or when another object becomes the subject.
        move || {
            if had_editor {
                set_editing.set(false);
            }
        }
    });

    let query = ManifestQuery {
        selected: props.selected.clone(),
        preview: state.preview.as_deref().map(str::to_owned),
        shows_defaults: *shows_defaults,
        revealed: (*revealed).clone(),
        hides_causes: bus.diagnosis.is_off(),
        has_editor: state.has_editor,
    };
    use_query(query, &bus);

    let shapes = use_memo((scene.clone(), *zoom), |(scene, zoom)| shapes(scene, *zoom));
    let selected = props.selected.as_deref().and_then(|key| scene.figure(key));
    let area = selected.map(|figure| to_pixels(figure.area(), *zoom));
    let pointed =
        use_pointing(&manifest, &shapes, shapes.iter().find(|shape| Some(shape.area) == area));
    let highlights = Highlights::of(&manifest, &shapes, pointed.as_ref());
    use_editor_marks(highlights.editor_marks(&manifest));
    use_editor_cursor(&manifest, *is_editing);

    use_effect_with((pointed.clone(), state.content.is_some()), move |(pointed, _)| {
        let Some((origin, _)) = pointed else { return };
        // When the pointer leaves a field, the held one returns. That must not scroll what is under it.
        if *origin != Origin::Pane && found(".manifest-pane:hover, .field-note:hover").is_none() {
            reveal_lines(place, LINKED);
        }
        if *origin != Origin::Diagram {
            // If not all shapes fit, the line's own one stays in view.
            for ring in [".field-ring.linked:last-child", ".field-ring.linked"] {
                reveal(".stage > .canvas:not(:hover)", ring, SHAPE_MARGIN);
            }
        }
    });

    let last_diff = use_mut_ref(|| None);
    let origin = pointed.as_ref().map(|(origin, _)| *origin);
    use_effect_with(state.content.as_deref().map(Diff::of), move |diff| {
        let Some(diff) = diff else { return };

        // Details opens at the start of the object, and not at a change from before.
        let first =
            || if place == ManifestPlace::BesideDiagram { Diff::default() } else { diff.clone() };
        if let Some(selector) =
            diff.scroll_target(last_diff.borrow_mut().get_or_insert_with(first), origin)
        {
            reveal_lines(place, selector);
        }
    });

    let documents = manifest.documents.iter().enumerate().map(|(index, document)| {
        html! {
            <Document key={document.key.as_str()} manifest={manifest.clone()} {index} linked={highlights.paths_in(&document.key)}
                set_defaults={shows_defaults.setter()} set_revealed={revealed.setter()}
                set_editing={state.can_edit.then(|| is_editing.setter())} can_ask={note::can_ask(place, &bus)} />
        }
    });
    let canvas = canvas.as_ref().and_then(NodeRef::cast::<Element>);
    let more = manifest.more;

    html! {
        <>
            <section class="manifest-pane" aria-label={t!("web-manifest")}>
                <div>{ for documents }</div>
                if state.content.is_none() {
                    <p>{ i18n::t!("web-loading") }</p>
                } else if manifest.documents.is_empty() {
                    <p>{ t!("web-manifest-empty") }</p>
                } else if more > 0 {
                    <p>{ t!("web-manifest-more", more) }</p>
                }
                <div class="preview-error" role="status">{ &manifest.preview_error }</div>
            </section>
            { note::note(&highlights, pointed.as_ref(), place, &bus) }
            if let Some(canvas) = canvas {
                { create_portal(rings(&highlights), canvas) }
            }
        </>
    }
}

/// Keeps the worker answering `query` until the pane closes.
#[hook]
fn use_query(query: ManifestQuery, bus: &Bus) {
    let send = bus.send.reform(Command::Manifest);
    let close = send.clone();
    use_effect_with(query, move |query| send.emit(Some(query.clone())));
    use_effect_with((), move |()| move || close.emit(None));
}

/// Passes the classes of the editor's lines to `web/editor/fields.js`, which may not have loaded yet.
#[hook]
fn use_editor_marks(marks: String) {
    fn set(marks: &str) {
        if let Some(editor) = found(EDITOR) {
            // Fails only for an invalid attribute name.
            let _ = editor.set_attribute("data-marks", marks);
        }
    }

    use_effect_with(marks, |marks| {
        set(marks);
        || set("")
    });
}

/// Moves the editor's cursor to the subject after Edit, because its file can have other objects too.
#[hook]
fn use_editor_cursor(manifest: &Manifest, is_editing: bool) {
    let subject = manifest.documents.first().map(|document| document.edited_key());
    let is_subject = |field: &Option<Field>| field.as_ref().map(|field| &field.object) == subject;
    let line = manifest.editor_fields.iter().position(is_subject);

    let has_moved = use_memo(is_editing, |_| std::cell::Cell::new(false));
    use_effect_with((is_editing, line), move |_| {
        if is_editing
            && let Some(line) = line
            && let Some(editor) = found(EDITOR)
            && !has_moved.replace(true)
        {
            // Fails only for an invalid attribute name.
            let _ = editor.set_attribute("data-go-to", &line.to_string());
        }
    });
}

/// Returns the shapes that show a field, in pixels of the canvas. An object's figure stands for its name.
fn shapes(scene: &Scene, zoom: f64) -> Vec<FieldShape> {
    let shape = |field: Field, area: Area, radius: f64| FieldShape {
        field,
        area: to_pixels(area, zoom),
        radius: radius * zoom,
    };

    let mut shapes = Vec::new();
    for shown in scene.fields() {
        let filled = scene.figures().find(|figure| figure.area() == shown.area);
        let radius = filled.map_or(CONTROL_RADIUS, |figure| figure.r);
        shapes.push(shape(shown.field.clone(), shown.area, radius));
    }
    for figure in scene.figures() {
        if let Some(key) = figure.key().filter(|key| !key.contains('#')) {
            shapes.push(shape(Field::new(key, NAME), figure.area(), figure.r));
        }
    }
    shapes
}

/// Scrolls to the first line that matches a selector, unless the user reads another part of Details.
fn reveal_lines(place: ManifestPlace, selector: &str) {
    if place == ManifestPlace::BesideDiagram {
        reveal(".manifest-pane", selector, LINE_MARGIN);
    } else if is_reading_manifest() {
        reveal(DETAILS, selector, LINE_MARGIN);
    }
}

/// Scrolls a container to the first of its elements that matches a selector.
fn reveal(container: &str, selector: &str, margin: f64) {
    if let Some(container) = found(container)
        && let Ok(Some(element)) = container.query_selector(selector)
    {
        scroll_into_view(&container, &element, margin);
    }
}

fn rings(highlights: &Highlights<'_>) -> Html {
    let ring = |shape: &FieldShape, class: Classes| {
        let style = format!("{}; border-radius: {:.0}px", position(shape.area), shape.radius);
        html! { <div class={classes!("field-ring", class)} {style} /> }
    };
    let mismatched = &highlights.mismatched_shapes;

    html! {
        <div class="field-rings">
            { for mismatched.iter().map(|shape| ring(shape, classes!("mismatched"))) }
            { for highlights.shapes.iter().map(|shape| {
                ring(shape, classes!("linked", mismatched.contains(shape).then_some("mismatched")))
            }) }
        </div>
    }
}
