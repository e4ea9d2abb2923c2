//! The one look of a Pod: a white pill with its status icon, name, status and Delete knob, or a dot
//! where there is no space for that.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Model, StatusIcon};

use super::labels::name_lines;
use super::{DOT_SIZE, Look};
use crate::area::{Area, Point};
use crate::painter::Painter;
use crate::scene::{Folding, Scene};
use crate::style::{Ink, T12, T13, T14, T15, T18, TextStyle};
use crate::text::width_of;

/// From this height, a pill has a status line and a knob.
pub const STATUS_PILL_H: f64 = 36.0;
/// How far each of a pill's two lines is from its middle, as a share of the other's font size.
const NAME_RISE_SHARE: f64 = 0.64;
const STATUS_DROP_SHARE: f64 = 0.6;

/// What a pill shows besides the Pod's name and icon.
#[derive(Clone, Copy, Debug, Default)]
pub struct PillStyle<'a> {
    /// Replaces the outline, which otherwise follows the status, and the color of `detail`.
    pub look: Option<Look>,
    /// Replaces the status on the second line, if it fits.
    pub detail: Option<&'a str>,
    /// Whether the Pod is only context for the diagram's subject. It then has no knob.
    pub is_background: bool,
    /// Whether a small pill has a small knob, where that leaves space for its name.
    pub keeps_knob: bool,
}

/// The sizes inside a pill that is at least `height` high.
struct PillSize {
    height: f64,
    /// The space before the icon.
    padding: f64,
    icon: f64,
    name: TextStyle,
    /// The style of the second line, if there is one.
    status: Option<TextStyle>,
    knob_radius: f64,
}

/// The sizes of pills, largest first.
const SIZES: [PillSize; 4] = [
    PillSize {
        height: 68.0,
        padding: 17.0,
        icon: 24.0,
        name: T18.bold(),
        status: Some(T14),
        knob_radius: 16.0,
    },
    PillSize {
        height: 48.0,
        padding: 13.0,
        icon: 21.0,
        name: T15.bold(),
        status: Some(T12),
        knob_radius: 14.0,
    },
    PillSize {
        height: STATUS_PILL_H,
        padding: 9.0,
        icon: 16.0,
        name: T13.bold(),
        status: Some(T12),
        knob_radius: 12.0,
    },
    PillSize {
        height: 0.0,
        padding: 6.0,
        icon: 14.0,
        name: T12.bold(),
        status: None,
        knob_radius: 0.0,
    },
];
/// The sizes of pills that are too small for the usual knob but keep one, largest first.
const COMPACT_SIZES: [PillSize; 2] = [
    PillSize { height: STATUS_PILL_H, status: Some(T12), knob_radius: 10.0, ..SIZES[3] },
    PillSize { knob_radius: 9.0, ..SIZES[3] },
];
/// The gap on each side of the text.
const TEXT_GAP: f64 = 6.0;
/// A narrower pill has no knob, so that its name stays readable.
const KNOB_FROM_W: f64 = 132.0;
/// The space after the text or the knob, as a share of that before the icon.
const END_PADDING_SHARE: f64 = 0.7;
/// The size of the icon in a round pill, as a share of its height.
const MARK_SHARE: f64 = 0.42;

impl PillSize {
    /// Returns the width of a pill apart from its text.
    fn frame_w(&self, has_knob: bool) -> f64 {
        let knob_w = if has_knob { 2.0 * self.knob_radius } else { 0.0 };
        self.padding + self.icon + 2.0 * TEXT_GAP + knob_w + self.padding * END_PADDING_SHARE
    }
}

/// Returns the width at which a pill of this height shows the Pod's whole name and its knob.
pub fn pill_width(pod: &Item, height: f64) -> f64 {
    let size = SIZES.iter().find(|size| size.height <= height).unwrap_or(&SIZES[3]);
    // The knob counts even while the Pod has none, so that a status change resizes nothing.
    size.frame_w(!is_muted(pod)) + width_of(&pod.label, size.name)
}

/// Returns a Pod's status for its pill: `Ready`, `Running, not ready`, or what kubectl prints.
pub fn pod_status(pod: &Item) -> &str {
    match (pod.state.mark, pod.state.word.as_str()) {
        (StatusIcon::Ready, "Running") => t!("drawing-pod-ready"),
        (StatusIcon::NotReady, "Running") => t!("drawing-pod-running-not-ready"),
        (StatusIcon::Off, "Running") => t!("drawing-pod-last-report"),
        (_, word) => word,
    }
}

/// Returns a shorter form of [`pod_status`], for a narrow pill.
pub fn short_status(pod: &Item) -> &str {
    match pod.state.word.as_str() {
        "ContainerCreating" | "PodInitializing" => t!("drawing-pod-starting"),
        "CrashLoopBackOff" => "CrashLoop",
        "ImagePullBackOff" => "ImagePull",
        "CreateContainerConfigError" => "ConfigError",
        "Running" if pod.state.mark == StatusIcon::NotReady => t!("drawing-pod-not-ready"),
        "Running" if pod.state.mark == StatusIcon::Off => t!("drawing-pod-no-power"),
        _ => pod_status(pod),
    }
}

/// Returns whether a Pod or a Service belongs to Kubernetes or an add-on.
pub fn is_system(item: &Item) -> bool {
    match &item.model {
        Model::PlacedPod(model) => model.system,
        Model::PodResources(model) => model.system,
        Model::ClusterService(model) => model.system,
        _ => false,
    }
}

/// Returns whether a Pod or a Service belongs to the system and needs no attention. Such a Pod is
/// pale, and has no knob.
pub fn is_muted(item: &Item) -> bool {
    is_system(item)
        && item.state.mark != StatusIcon::Off
        && Look::of_problem(item.state.mark) == Look::Normal
}

fn is_leaving(pod: &Item) -> bool {
    pod.model == Model::DeletedPod || pod.state.mark == StatusIcon::Terminating
}

impl Scene {
    /// Draws a Pod as a pill that fills an area. From 36 pixels of height, it has a status line and
    /// a knob.
    pub fn pod(&mut self, pod: &Rc<Item>, area: Area, style: PillStyle<'_>) {
        self.open_pod(pod, area, area.h, style);
    }

    /// Draws a Pod with its name in a row `head_h` high. Returns the area below that row, for its
    /// containers.
    pub fn open_pod(
        &mut self,
        pod: &Rc<Item>,
        area: Area,
        head_h: f64,
        style: PillStyle<'_>,
    ) -> Area {
        let look = match (style.look, Look::of_problem(pod.state.mark)) {
            _ if is_leaving(pod) => Look::Absent,
            (Some(look), _) => look,
            (None, Look::Failed) => Look::Failed,
            (None, _) => Look::Normal,
        };

        let radius = head_h / 2.0;
        let class = if is_muted(pod) { "capsule dimmed" } else { "capsule" };
        let style = PillStyle { is_background: style.is_background || is_muted(pod), ..style };
        self.item(pod, [area.x, area.y, area.w, area.h, radius], class, |painter| {
            painter.raised(area.local(), radius, look);
            painter.pod_head(Area { h: head_h, ..area.local() }, pod, style);
        });
        area.below(area.y + head_h)
    }

    /// Draws a Pod as a round pill with only its status icon: a failure that has been retried.
    pub fn pod_mark(&mut self, pod: &Rc<Item>, area: Area) {
        let look = if is_leaving(pod) { Look::Absent } else { Look::Normal };
        let mark = if pod.model == Model::DeletedPod { StatusIcon::Off } else { pod.state.mark };
        let size = (area.h * MARK_SHARE).max(DOT_SIZE);
        let icon = area.local().centered(size, size);

        let radius = area.h / 2.0;
        self.item(pod, [area.x, area.y, area.w, area.h, radius], "capsule", |painter| {
            painter.raised(area.local(), radius, look);
            painter.mark(mark, icon.x, icon.y, icon.w);
        });
    }

    /// Draws a Pod as a status dot that is `size` wide, centered on a point.
    pub fn pod_dot(&mut self, pod: &Rc<Item>, (x, y): Point, size: f64) {
        // A system Pod's name is no reason to draw everything else smaller.
        if !is_muted(pod) {
            self.folding = self.folding.max(Folding::Dots);
        }

        let at = [x - size / 2.0, y - size / 2.0, size, size, size / 2.0];
        let symbol = match pod.state.mark {
            StatusIcon::Ready if is_muted(pod) => "c-system".into(),
            mark => crate::marks::dot_of(mark),
        };
        self.item(pod, at, "capsule", |painter| painter.glyph(symbol, 0.0, 0.0, size));
    }
}

/// The place and style of the text between a pill's icon and its knob.
struct PillText {
    /// The middle of the text's left edge.
    at: Point,
    width: f64,
    size: &'static PillSize,
    name_style: TextStyle,
}

impl Painter {
    fn pod_head(&mut self, area: Area, pod: &Item, style: PillStyle<'_>) {
        let (size, can_have_knob) = size_and_knob(pod, area, style);
        let handle = if can_have_knob { pod.delete_handle() } else { None };
        let y = area.center_y();

        let mark = if pod.model == Model::DeletedPod { StatusIcon::Off } else { pod.state.mark };
        self.mark(mark, area.x + size.padding, y - size.icon / 2.0, size.icon);
        let knob_x = area.right() - size.padding * END_PADDING_SHARE - size.knob_radius;
        self.knob((knob_x, y), size.knob_radius, handle.as_ref());

        let x = area.x + size.padding + size.icon + TEXT_GAP;
        let text_w = area.w - size.frame_w(handle.is_some());
        let name_style = size.name.ink(if is_leaving(pod) { Ink::Quiet } else { Ink::Normal });
        let text = PillText { at: (x, y), width: text_w, size, name_style };
        match size.status {
            Some(status_style) => self.pod_two_lines(area, pod, style, text, status_style),
            None => self.pod_one_line(pod, text),
        }
    }

    /// Draws a Pod's name and, if it's failing, its status at the end of the same line.
    fn pod_one_line(&mut self, pod: &Item, text: PillText) {
        let PillText { at: (x, y), width: text_w, size, name_style } = text;

        // The rounded end needs more space than a name leaves free.
        let width = text_w - 2.0;
        let Some(status) = failure_status(pod, width, size.name) else {
            return self.name((x, y), text_w, &pod.label, name_style);
        };

        let text_style = T12.right().ink(Ink::Failed);
        self.name((x, y), width - TEXT_GAP - width_of(status, T12), &pod.label, name_style);
        self.label((x + width, y), width_of(status, T12), status, text_style);
    }

    /// Draws a Pod's name above its status, or above the style's detail if that fits.
    fn pod_two_lines(
        &mut self,
        area: Area,
        pod: &Item,
        style: PillStyle<'_>,
        text: PillText,
        status_style: TextStyle,
    ) {
        let PillText { at: (x, y), width: text_w, size, name_style } = text;

        let text_area = Area { w: text_w, ..area.padded(0.0, 2.0) };
        let (lines, shift) = name_lines(&pod.label, text_area, name_style);
        let name_y = y - status_style.size() * NAME_RISE_SHARE;
        self.wrapped_name((x, name_y), text_w, lines, &pod.label, name_style);

        let detail_look = style.detail.and(style.look);
        let color = match (detail_look, pod.state.mark) {
            (Some(look @ (Look::Failed | Look::Warning)), _) => look.ink(),
            (_, StatusIcon::Creating) => Ink::Creating,
            (_, mark) => Look::of_problem(mark).ink(),
        };
        let text_style = status_style.ink(color);
        let mut statuses = style.detail.into_iter().chain([pod_status(pod)]);
        let status = statuses.find(|status| width_of(status, text_style) <= text_w);
        let at = (x, y + size.name.size() * STATUS_DROP_SHARE + shift);
        self.label(at, text_w, status.unwrap_or_else(|| short_status(pod)), text_style);
    }
}

/// Returns the status of a failing Pod, in a form that leaves room for its name on the same line.
fn failure_status(pod: &Item, width: f64, name_style: TextStyle) -> Option<&str> {
    if Look::of_problem(pod.state.mark) != Look::Failed || pod.state.word.is_empty() {
        return None;
    }

    let free_w = width - width_of(name_suffix(pod), name_style) - TEXT_GAP;
    [pod_status(pod), short_status(pod)].into_iter().find(|status| width_of(status, T12) <= free_w)
}

/// Returns the suffix of a generated name, which is enough to tell Pods apart, or else the name.
fn name_suffix(pod: &Item) -> &str {
    &pod.label[pod.label.find('…').unwrap_or(0)..]
}

/// Returns the sizes inside a pill, and whether it has space for a knob.
fn size_and_knob(pod: &Item, area: Area, style: PillStyle<'_>) -> (&'static PillSize, bool) {
    let has_usual_knob = !style.is_background && area.w >= KNOB_FROM_W && area.h >= STATUS_PILL_H;
    let usual = size_for(pod, area, has_usual_knob);
    if !style.keeps_knob || style.is_background {
        return (usual, has_usual_knob);
    }

    // A pill that keeps its knob becomes compact, unless the usual knob fits beside the whole name.
    if has_usual_knob && usual.frame_w(true) + width_of(&pod.label, usual.name) <= area.w {
        return (usual, true);
    }
    let compact = compact_size(area);
    (compact, has_compact_knob(pod, area, compact))
}

/// Returns the largest compact size that the height allows.
fn compact_size(area: Area) -> &'static PillSize {
    let [two_lines, one_line] = &COMPACT_SIZES;
    if area.h >= two_lines.height { two_lines } else { one_line }
}

/// Returns whether a compact pill has space for a knob beside the Pod's whole name and status.
fn has_compact_knob(pod: &Item, area: Area, size: &PillSize) -> bool {
    // A failing Pod's status matters more than its knob.
    if Look::of_problem(pod.state.mark) == Look::Failed {
        return false;
    }

    let status_w = size.status.map_or(0.0, |status| width_of(short_status(pod), status));
    let text_w = width_of(&pod.label, size.name).max(status_w);
    size.frame_w(true) + text_w <= area.w
}

/// Returns the largest size that the height allows and at which the whole name fits.
fn size_for(pod: &Item, area: Area, has_knob: bool) -> &'static PillSize {
    let [two_lines @ .., one_line] = &SIZES;
    let mut sizes = two_lines.iter().filter(|size| size.height <= area.h);
    let smallest = sizes.clone().next_back().unwrap_or(one_line);

    let fits =
        |size: &&PillSize| size.frame_w(has_knob) + width_of(&pod.label, size.name) <= area.w;
    sizes.find(fits).unwrap_or(smallest)
}

#[cfg(test)]
mod tests {
    use protocol::Kind;

    use super::*;
    use crate::sample::item;

    #[test]
    fn a_failing_pod_keeps_its_status_in_a_pill_of_one_line() {
        let mut pod = Item { label: "web-…4rzjf".into(), ..item("pod/web", Kind::Pod, None) };
        pod.state.word = "ImagePullBackOff".into();
        pod.state.mark = StatusIcon::Failed;
        let line = |width: f64| {
            let area =
                Area { w: width + 2.0 + SIZES[3].frame_w(false), h: 24.0, ..Area::default() };
            let sibling = Item { label: "web-…x7k2p".into(), ..pod.clone() };
            let mut scene = Scene::default();
            scene.pod(&Rc::new(pod.clone()), area, PillStyle::default());
            scene.pod(&Rc::new(sibling), area.moved(0.0, area.h), PillStyle::default());
            scene.fit_names(&crate::Board::default());

            let status = failure_status(&pod, width, T12.bold())?;
            Some(format!("{} {status}", scene.names()[0].shown))
        };

        assert_eq!(line(200.0).unwrap(), "web-…4rzjf ImagePullBackOff");
        assert_eq!(line(160.0).unwrap(), "…4rzjf ImagePullBackOff");
        assert_eq!(line(112.0).unwrap(), "…4rzjf ImagePull");
        assert_eq!(line(70.0), None);
    }
}
