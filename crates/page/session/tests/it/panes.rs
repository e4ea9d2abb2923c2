//! The panes in which the page shows a diagram, and what must hold of a drawing in each.

use diagram::{Board, DrawnName, Scene, Shape, Size, fill, layout};
use protocol::model::inside::etcd::Part;
use protocol::{Item, Model, View};

/// The size of the canvas in one of the page's layouts.
#[derive(Clone, Copy)]
pub struct Pane {
    pub name: &'static str,
    pub size: Size,
}

/// The playground's right column in a 1366x650 window.
pub const PLAY: Pane = Pane { name: "play", size: Size { w: 764.0, h: 466.0 } };

/// A diagram that has the whole of a 1920x970 window.
pub const WINDOW: Pane = Pane { name: "window", size: Size { w: 1736.0, h: 794.0 } };

/// The playground in a 390x664 window.
pub const PHONE: Pane = Pane { name: "phone", size: Size { w: 390.0, h: 420.0 } };

/// The playground, a lesson without and with the editor, the playground in a 1920x970 window, a
/// diagram that has the whole window, and a usual and a tall phone.
pub const PANES: [Pane; 7] = [
    PLAY,
    Pane { name: "lesson", size: Size { w: 986.0, h: 300.0 } },
    Pane { name: "editor", size: Size { w: 606.0, h: 300.0 } },
    Pane { name: "large", size: Size { w: 805.0, h: 786.0 } },
    WINDOW,
    PHONE,
    Pane { name: "tall phone", size: Size { w: 390.0, h: 560.0 } },
];

/// The diagrams whose parts, one above the other, need more than the height of [`PHONE`].
const TALLER_THAN_PHONE: [View; 5] =
    [View::AllNodes, View::Ingress, View::Controllers, View::Cloud, View::KubeProxy];

/// The number of etcd's keys that fit below its members in that pane.
const PHONE_KEYS_MAX: usize = 3;

/// How many times as high as that pane they may be, so that one swipe reaches their end.
const PHONE_HEIGHTS_MAX: f64 = 1.5;

/// The share of a pane's width and height that a drawing must span.
const SPAN_MIN: (f64, f64) = (0.8, 0.7);

impl Pane {
    /// Lays out a diagram as the page does. Returns the scene and its scale.
    pub fn draw(self, view: View, board: &Board) -> (Scene, f64) {
        match view {
            View::Application => {
                let scale =
                    diagram::diagrams::application::detailed_scale(board, self.size).unwrap_or(1.0);
                (diagram::at_scale(self.size, scale, &|size| layout(view, board, size)), scale)
            }
            _ => fill(board, self.size, 1.0, &|size| layout(view, board, size)),
        }
    }

    /// Describes where a drawing overlaps itself, is too small, needs scrolling or has cut text.
    pub fn errors(self, view: View, board: &Board) -> Vec<String> {
        let (scene, scale) = self.draw(view, board);
        let mut errors = [scene.faults(), scene.overlaps(), shared_labels(view, &scene)].concat();

        let names = scene.names();
        for (text, _) in scene.texts().iter().filter(|(text, _)| is_cut(text, board)) {
            if !names.iter().any(|name| name.shown == *text && may_shorten(view, name)) {
                errors.push(format!("{text:?} is cut"));
            }
        }
        let smallest = scene.smallest_text() * scale;
        errors.extend((smallest < 12.0).then(|| format!("has text of {smallest} px")));

        // The map chooses a level of detail instead of stretching its cards, and it pans.
        if view != View::Application {
            let extent = scene.extent().unwrap_or_default();
            // The summary's cause and buttons fill the pane too.
            let h = extent.h + Scene::footer_h(&board.answer, extent.w);
            let span = (extent.w * scale / self.size.w, h * scale / self.size.h);
            errors.extend(
                (span.0 < SPAN_MIN.0 || span.1 < SPAN_MIN.1)
                    .then(|| format!("spans only {span:.2?}")),
            );

            let mut space = self.size;
            if self.size == PHONE.size && is_taller_than_phone(view, board) {
                space.h *= PHONE_HEIGHTS_MAX;
            }
            if !scene.fits(space, scale) {
                errors.push(format!("needs scrolling beyond {}x{}", space.w, space.h));
            }
        }
        errors.iter().map(|error| format!("in the {} pane: {error}", self.name)).collect()
    }
}

fn is_taller_than_phone(view: View, board: &Board) -> bool {
    let is_key =
        |item: &Item| matches!(&item.model, Model::Etcd(part) if matches!(**part, Part::Key(_)));
    let keys = board.items().filter(|item| is_key(item)).count();
    TALLER_THAN_PHONE.contains(&view) || keys > PHONE_KEYS_MAX
}

/// Describes the objects that a reader can't tell apart. Objects that really have the same name may
/// show it if they are of different kinds, or drawn inside their namespaces.
pub fn shared_labels(view: View, scene: &Scene) -> Vec<String> {
    let names = scene.names();
    let mut labels: Vec<_> =
        names.iter().filter_map(|name| Some((&name.shown, name.item.as_ref()?))).collect();

    // This also finds a name that a layout has cut by itself.
    for figure in scene.figures() {
        for shape in &figure.shapes {
            let (Some(item), Shape::Text { runs, .. }) = (&figure.item, shape) else { continue };
            let cut = runs.iter().map(|run| &run.text).filter(|text| text.contains('…'));
            let own = cut.filter(|text| text.split('…').all(|part| item.name.contains(part)));
            let own = own.filter(|text| names.iter().all(|name| name.shown != **text));
            labels.extend(own.map(|text| (text, item)));
        }
    }
    labels.sort_by_key(|(text, item)| (*text, item.kind, &item.key));

    let shows_namespaces = matches!(view, View::Application | View::Namespace);
    let mut errors = Vec::new();
    for ((text, a), (other_text, b)) in labels.iter().zip(labels.iter().skip(1)) {
        let is_elsewhere = a.kind == b.kind && a.namespace != b.namespace && !shows_namespaces;
        // The parts of objects, such as the paths of an Ingress, have labels that aren't names.
        let has_other_name = a.name != b.name && (a.label != b.label || a.label.contains('…'));
        // A rule repeats the name of its Service.
        let is_reference = a.kind != b.kind && [a.kind, b.kind].contains(&protocol::Kind::Rule);
        if text == other_text && !is_reference && (has_other_name || is_elsewhere) {
            errors.push(format!("{} and {} are both {text:?}", a.key, b.key));
        }
    }
    errors
}

/// Lays out a diagram in a random pane, most often a tiny one, and describes the sizes that a browser
/// would reject.
pub fn invalid_sizes(view: View, board: &Board, rng: &mut base::Rng) -> Vec<String> {
    let mut length = || {
        let most = [1, 60, 200, 600, 2400][rng.below(5) as usize];
        rng.below(most) as f64
    };
    let size = Size { w: length(), h: length() };
    let scene = diagram::at_scale(size, 1.0, &|size| layout(view, board, size));

    let svg = diagram::svg(&scene, &Default::default(), "");
    let invalid = [" r=\"-", " rx=\"-", " width=\"-", " height=\"-", "NaN", "inf\""];
    let mut errors: Vec<&str> = invalid.into_iter().filter(|text| svg.contains(text)).collect();
    for figure in scene.figures().filter(|it| !(it.w >= 0.0 && it.h >= 0.0 && it.r >= 0.0)) {
        errors.push(figure.key().unwrap_or("a button"));
    }
    errors.iter().map(|error| format!("has an invalid size in {size:?}: {error}")).collect()
}

/// Returns whether a diagram isn't expected to have room for a name.
fn may_shorten(view: View, name: &DrawnName) -> bool {
    let is_long = name.whole.chars().count() > 16;
    let is_pod = name.item.as_ref().is_some_and(|item| item.kind == protocol::Kind::Pod);
    match view {
        View::KubeProxy | View::RequestPath => is_long || is_pod,
        View::Etcd | View::Cloud => is_long,
        _ => false,
    }
}

/// Returns whether a text ends in an ellipsis or has lost its middle. The generated part of a name
/// may be left out: `web-…kk9jr`, `…kk9jr`, `pvc-81d2…`.
fn is_cut(text: &str, board: &Board) -> bool {
    let is_short_name = |word: &str| {
        let word = word.trim_end_matches([',', '.', ':']);
        word.contains("-…")
            || word.starts_with("pvc-")
            || board.items().any(|item| item.label.ends_with(word))
    };
    text.split(' ').any(|word| word.contains('…') && !is_short_name(word))
}
