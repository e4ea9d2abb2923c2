//! The look of handles: round knobs, alone or in a stepper, a chip, a switch or a button.
//!
//! A control without its handle still shows its value, so a layout needs no second version for
//! when handles are turned off.

use std::rc::Rc;

use i18n::t;
use protocol::{Effect, Handle, HandleKind, Item, Step};

use crate::area::{Area, Point};
use crate::painter::{Painter, Shape};
use crate::style::{Ink, T12, T13, T14, T15, T18, TextStyle};
use crate::text::width_of;

/// The height of every control.
pub const CONTROL_H: f64 = 36.0;
/// The usual radius of a knob.
pub const KNOB_RADIUS: f64 = 14.0;
/// The class of a figure that shows the controls of [`Painter::on_demand`].
pub const ASKED: &str = "asked";

/// The width that a knob takes at the end of a control.
const KNOB_W: f64 = CONTROL_H;
/// The gap between a control's text and its knob.
const KNOB_GAP: f64 = 2.0;
/// The space around a control's text.
const PADDING: f64 = 11.0;
const RADIUS: f64 = 8.0;
const SMALL_RADIUS: f64 = RADIUS - 1.0;
/// The space before a small button's label, and around its knob.
const SMALL_PADDING: f64 = 9.0;
const SMALL_KNOB_MARGIN: f64 = 3.0;
/// The width that a stepper keeps for its number, so that it doesn't resize with each step.
const VALUE_W_MIN: f64 = 26.0;
/// The thickness of a slider's track.
const TRACK_H: f64 = 5.0;

const VALUE: TextStyle = T18.bold().centered();
const CHIP: TextStyle = T14.mono();
const BUTTON: TextStyle = T14.bold().ink(Ink::Accent);
const SMALL_BUTTON: TextStyle = T12.bold().ink(Ink::Accent);
const CAPTION: TextStyle = T15.bold();
const SWITCH: TextStyle = T14.bold().centered();

/// A drawn handle. The page puts a button over it.
#[derive(Clone, Debug, PartialEq)]
pub struct Knob {
    /// The square that the circle fills.
    pub area: Area,
    /// The name of the icon's symbol.
    pub icon: &'static str,
    /// The handle.
    pub handle: Rc<Handle>,
    /// The button or switch that the knob is in. A click anywhere on it activates the handle.
    pub body: Option<Area>,
    /// The chip that the knob removes, with its text. Dragging it off activates the handle.
    pub chip: Option<(Area, String)>,
    /// Whether it's visible only while its object is pointed at, focused or selected.
    pub is_on_demand: bool,
}

/// A value with the handles that change it.
#[derive(Clone, Debug)]
#[allow(missing_docs)]
pub enum Control<'a> {
    /// A number between a minus and a plus.
    Stepper { value: String, down: Option<&'a Handle>, up: Option<&'a Handle> },
    /// A label, a selector or another value, with a pencil, a cross or a plus.
    Chip { text: String, fill: ChipFill, handle: Option<&'a Handle> },
    /// On or off.
    Switch { is_on: bool, handle: Option<&'a Handle> },
    /// An action. Without its handle, nothing is drawn.
    Button { label: &'a str, handle: Option<&'a Handle> },
    /// Text that explains the control before it.
    Caption(&'a str),
}

/// The background of a chip.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChipFill {
    /// White.
    Plain,
    /// Indigo: the chip matches a selector, or has just changed.
    Solid,
    /// Dashed: the value isn't set, and the handle adds it.
    Empty,
    /// Orange: the value causes a fault.
    Failed,
}

impl ChipFill {
    /// Returns the CSS classes of the background, and the style of the text.
    fn classes(self) -> (&'static str, TextStyle) {
        match self {
            ChipFill::Plain => ("control", T13),
            ChipFill::Solid => ("control solid", T13.bold().ink(Ink::OnAccent)),
            ChipFill::Empty => ("control unset", T13.quiet()),
            ChipFill::Failed => ("control wrong", T13.bold().ink(Ink::Failed)),
        }
    }
}

impl<'a> Control<'a> {
    /// Creates a stepper with an item's two handles of a kind, such as `HandleKind::Replicas`.
    pub fn stepper(item: &'a Item, kind: fn(Step) -> HandleKind, value: String) -> Control<'a> {
        Control::Stepper {
            value,
            down: item.handle(kind(Step::Down)),
            up: item.handle(kind(Step::Up)),
        }
    }

    /// Creates a white chip.
    pub fn chip(text: &str, handle: Option<&'a Handle>) -> Control<'a> {
        Control::Chip { text: text.into(), fill: ChipFill::Plain, handle }
    }

    /// Returns the width that shows the whole value.
    pub fn width(&self) -> f64 {
        let knob_w =
            |handle: &Option<&Handle>| if handle.is_some() { KNOB_W + KNOB_GAP } else { PADDING };
        match self {
            Control::Stepper { value, down, up } => {
                knob_w(down) + width_of(value, VALUE).max(VALUE_W_MIN) + 6.0 + knob_w(up)
            }
            Control::Chip { text, handle, .. } => {
                PADDING + width_of(text, CHIP) + knob_w(handle) + 2.0
            }
            Control::Switch { .. } => {
                let word_w =
                    width_of(t!("control-on"), SWITCH).max(width_of(t!("control-off"), SWITCH));
                KNOB_W + word_w + 16.0
            }
            Control::Caption(text) => width_of(text, CAPTION),
            Control::Button { handle: None, .. } => 0.0,
            Control::Button { label: "", .. } => KNOB_W,
            Control::Button { label, .. } => usual_button_width(label),
        }
    }
}

impl Painter {
    /// Draws controls that are visible only while their figure has the class `ASKED`.
    pub fn on_demand(&mut self, draw: impl FnOnce(&mut Painter)) {
        let first = self.shapes.len();
        draw(self);

        for shape in &mut self.shapes[first..] {
            if let Shape::Knob(knob) = shape {
                knob.is_on_demand = true;
            } else if let Some(class) = shape.class_mut() {
                *class = format!("{class} on-demand").trim_start().to_owned().into();
            }
        }
    }

    /// Draws a knob by itself, if there is a handle.
    pub fn knob(&mut self, center: Point, radius: f64, handle: Option<&Handle>) {
        self.shapes
            .extend(handle.map(|handle| Shape::Knob(Box::new(knob(center, radius, handle)))));
    }

    /// Draws a control across the width of an area and centered in its height. If the area is too
    /// narrow, a chip shortens its text and a button keeps only its knob.
    pub fn control(&mut self, area: Area, control: &Control<'_>) {
        let area = Area { y: area.center_y() - CONTROL_H / 2.0, h: CONTROL_H, ..area };
        match control {
            Control::Stepper { value, down, up } => {
                self.rounded(area, RADIUS, "control");
                self.knob(left_knob(area), KNOB_RADIUS, *down);
                self.label(area.center(), area.w, value, VALUE);
                self.knob(right_knob(area), KNOB_RADIUS, *up);
            }
            Control::Chip { text, fill, handle } => self.chip_control(area, text, *fill, *handle),
            Control::Switch { is_on, handle } => self.switch(area, *is_on, *handle),
            Control::Button { label, handle: Some(handle) } => self.button(area, label, handle),
            Control::Button { handle: None, .. } => {}
            Control::Caption(text) => self.label(area.left_center(), area.w, text, CAPTION),
        }
    }

    fn chip_control(&mut self, area: Area, text: &str, fill: ChipFill, handle: Option<&Handle>) {
        let (body_class, text_style) = fill.classes();
        self.rounded(area, RADIUS, body_class);

        let text_w = area.w - PADDING - if handle.is_some() { KNOB_W + KNOB_GAP } else { PADDING };
        let font = if width_of(text, CHIP) <= text_w { CHIP } else { T12.mono() };
        self.name((area.x + PADDING, area.center_y()), text_w, text, text_style.sized(font).mono());

        self.chip_knob(
            area,
            text,
            handle.map(|handle| knob(right_knob(area), KNOB_RADIUS, handle)),
        );
    }

    /// Draws a slider across an area, with a knob as high as the area. Draws nothing without a
    /// handle.
    pub fn slider(&mut self, area: Area, handle: Option<&Handle>) {
        let Some(handle @ Handle { effect: Effect::Slide { notches, at }, .. }) = handle else {
            return;
        };
        let radius = area.h / 2.0;
        let track = area.inset(radius).centered(area.w, TRACK_H);
        let filled_w = track.w * *at as f64 / (notches.len().max(2) - 1) as f64;
        self.rounded(track, TRACK_H / 2.0, "slider-track");
        self.rounded(Area { w: filled_w, ..track }, TRACK_H / 2.0, "control solid");

        let center = (track.x + filled_w, area.center_y());
        let knob = Knob { body: Some(area), ..knob(center, radius, handle) };
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }

    /// Draws a switch without a word that fills a small area.
    pub fn small_switch(&mut self, area: Area, is_on: bool, handle: Option<&Handle>) {
        let radius = area.h / 2.0;
        self.rounded(area, radius, if is_on { "control solid" } else { "control" });

        let x = if is_on { area.right() - radius } else { area.x + radius };
        let Some(handle) = handle else {
            return self.circle(x, area.center_y(), radius - 4.0, "knob disabled");
        };
        let icon = if is_on { "h-on" } else { "h-off" };
        let knob =
            Knob { icon, body: Some(area), ..knob((x, area.center_y()), radius - 2.0, handle) };
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }

    /// Draws a button that fills an area lower than a control. If its label doesn't fit, only its
    /// knob is drawn. Draws nothing without a handle.
    pub fn small_button(&mut self, area: Area, label: &str, handle: Option<&Handle>) {
        let Some(handle) = handle else { return };
        let (knob_area, rest) = area.split_right(area.h, 0.0);
        let mut knob =
            knob((knob_area.center_x(), area.center_y()), area.h / 2.0 - SMALL_KNOB_MARGIN, handle);

        if small_button_width(label, area.h) <= area.w + 0.01 {
            self.rounded(area, SMALL_RADIUS, "control");
            self.label((area.x + SMALL_PADDING, area.center_y()), rest.w, label, SMALL_BUTTON);
            knob.body = Some(area);
        }
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }

    /// Draws a chip that fills an area lower than a control, with small text and a small knob.
    pub fn small_chip(&mut self, area: Area, text: &str, fill: ChipFill, handle: Option<&Handle>) {
        const PADDING: f64 = 7.0;
        let (body_class, text_style) = fill.classes();
        self.rounded(area, SMALL_RADIUS, body_class);

        let (knob_area, rest) = area.split_right(handle.map_or(PADDING, |_| area.h), 0.0);
        let style = text_style.sized(T12).mono();
        self.name((area.x + PADDING, area.center_y()), rest.w - PADDING, text, style);

        let center = (knob_area.center_x(), area.center_y());
        self.chip_knob(
            area,
            text,
            handle.map(|handle| knob(center, area.h / 2.0 - SMALL_KNOB_MARGIN, handle)),
        );
    }

    /// Adds a chip's knob. A cross can be dragged off with the chip, and any other knob is pressed.
    fn chip_knob(&mut self, chip: Area, text: &str, knob: Option<Knob>) {
        let Some(mut knob) = knob else { return };
        if knob.icon == "h-remove" {
            knob.chip = Some((chip, text.into()));
        } else {
            knob.body = Some(chip);
        }
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }

    fn switch(&mut self, area: Area, is_on: bool, handle: Option<&Handle>) {
        self.rounded(area, area.h / 2.0, if is_on { "control solid" } else { "control" });

        // The word takes the side that the knob has left.
        let knob_w = if handle.is_some() { KNOB_W - 6.0 } else { 0.0 };
        let (center, word_area, word, color) = if is_on {
            (right_knob(area), area.split_right(knob_w, 0.0).1, t!("control-on"), Ink::OnAccent)
        } else {
            (left_knob(area), area.split_left(knob_w, 0.0).1, t!("control-off"), Ink::Quiet)
        };
        self.label((word_area.center_x(), area.center_y()), area.w, word, SWITCH.ink(color));

        let Some(handle) = handle else { return };
        let icon = if is_on { "h-on" } else { "h-off" };
        let knob = Knob { icon, body: Some(area), ..knob(center, KNOB_RADIUS, handle) };
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }

    fn button(&mut self, area: Area, label: &str, handle: &Handle) {
        let mut knob = knob(right_knob(area), KNOB_RADIUS, handle);

        let label_w = area.w - PADDING - KNOB_W - KNOB_GAP;
        if width_of(label, BUTTON) <= label_w {
            let is_disabled = matches!(handle.effect, Effect::Disabled(_));
            let (body_class, style) = if is_disabled {
                ("control disabled", T14.bold().quiet())
            } else {
                ("control", BUTTON)
            };
            self.rounded(area, RADIUS, body_class);
            self.label((area.x + PADDING, area.center_y()), label_w, label, style);
            knob.body = Some(area);
        }
        self.shapes.push(Shape::Knob(Box::new(knob)));
    }
}

/// Returns the width that a [`Control::Button`] needs for its label.
pub fn usual_button_width(label: &str) -> f64 {
    PADDING + width_of(label, BUTTON) + (KNOB_W + KNOB_GAP) + 2.0
}

/// Returns the width that [`Painter::small_button`] needs for its label at a height.
pub fn small_button_width(label: &str, height: f64) -> f64 {
    SMALL_PADDING + width_of(label, SMALL_BUTTON) + KNOB_GAP + height
}

fn knob((x, y): Point, radius: f64, handle: &Handle) -> Knob {
    let radius = radius.max(0.0);
    let area = Area { x: x - radius, y: y - radius, w: 2.0 * radius, h: 2.0 * radius };
    Knob {
        area,
        icon: icon_of(handle.kind),
        handle: Rc::new(handle.clone()),
        body: None,
        chip: None,
        is_on_demand: false,
    }
}

fn left_knob(control: Area) -> Point {
    (control.x + KNOB_W / 2.0, control.center_y())
}

fn right_knob(control: Area) -> Point {
    (control.right() - KNOB_W / 2.0, control.center_y())
}

fn icon_of(kind: HandleKind) -> &'static str {
    use HandleKind::*;
    match kind {
        Delete => "h-delete",
        Restart => "h-restart",
        RollBack => "h-undo",
        RunNow | Send => "h-run",
        Unplug | Crash => "h-bolt",
        Plug => "h-plug",
        Amount => "h-slide",
        AddLabel | AddPeer | AddBinding | Write | StartPod => "h-plus",
        RemoveLabel | RemovePeer | RemoveBinding => "h-remove",
        Selector | TargetPort | Image | Schedule | Path | Backend | Value | User | Url
        | ServiceType => "h-edit",
        Pause | Probe | Suspend | Retain => "h-off",
        Power => "h-power",
        Cordon => "h-lock",
        Replicas(step) | MinReplicas(step) | MaxReplicas(step) | Parallelism(step) | Size(step)
        | PodQuota(step) => match step {
            Step::Down => "h-minus",
            Step::Up => "h-plus",
        },
    }
}
