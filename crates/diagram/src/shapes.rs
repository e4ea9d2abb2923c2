//! The shapes of Kubernetes objects. Each has fixed corners and stretches in the middle.

mod boxes;
mod cards;
mod controls;
mod labels;
mod pods;
mod time;
mod wires;

use protocol::{Item, StatusIcon};

pub use boxes::{Look, PANEL_RADIUS, REGION_RADIUS};
pub use cards::Card;
pub use controls::{CONTROL_H, ChipFill, Control, KNOB_RADIUS, Knob};
pub use labels::Heading;
pub use pods::{PillStyle, is_muted, pill_width, pod_status, short_status};

use crate::marks::mark_name;
use crate::painter::{Painter, n};
use crate::text::{begin, fit, width_of};

/// The size of a chip, the status dot that stands for a Pod when there is no space for its name.
pub const CHIP: (f64, f64) = (14.0, 14.0);
/// The height of a card's header band.
pub const BAND: f64 = 26.0;

/// Options for drawing a Pod.
#[derive(Clone, Copy, Debug, Default)]
pub struct PodStyle<'a> {
    /// An optional second line of text.
    pub word: Option<&'a str>,
    /// Whether the second line reports an error.
    pub bad: bool,
    /// Whether to show only the name suffix, because the workload is named elsewhere.
    pub tail: bool,
    /// Whether to show only the workload, even if the full name fits.
    pub short: bool,
    /// Whether the Pod belongs to the diagram's subject. If so, it is highlighted when ready.
    pub own: bool,
}

/// Returns the CSS class that marks a problem, with a leading space.
fn tone(mark: StatusIcon) -> &'static str {
    match mark {
        StatusIcon::CrashLoop | StatusIcon::Failed => " bad",
        StatusIcon::NotReady | StatusIcon::Pending => " warn",
        _ => "",
    }
}

impl Painter {
    /// Draws a Pod as a capsule with its status icon and name.
    pub fn pod(&mut self, x: f64, y: f64, w: f64, h: f64, item: &Item, look: PodStyle<'_>) {
        let mark = item.state.mark;
        let selected = if look.own && mark == StatusIcon::Ready { " highlighted" } else { "" };
        self.rect(x, y, w, h, h / 2.0, format!("pod p-{}{selected}", mark_name(mark)));
        // Use less padding in small capsules, to leave space for the name.
        let [pad, size, gap, end] = match w {
            140.0.. if h >= 30.0 => [11.0, 14.0, 6.0, 10.0],
            _ => [7.0, 14.0, 4.0, 7.0],
        };
        self.mark(mark, x + pad, y + (h - size) / 2.0, size);
        let tx = x + pad + size + gap;
        let room = x + w - tx - end;
        let two = look.word.is_some() && h >= 34.0;
        let base = if two { y + h / 2.0 - 2.5 } else { y + h / 2.0 + 4.5 };
        match item.label.split_once(" ·").filter(|_| look.short) {
            Some((name, _)) => self.text(tx, base, begin(name, room, "t12 b"), "t12 b"),
            None => self.pod_name(tx, base, room, &item.label, look.tail),
        }
        if let Some(word) = look.word.filter(|_| two) {
            let class = match mark {
                StatusIcon::NotReady => "t12 text-warning",
                _ if look.bad => "t12 text-failed",
                _ => "t12 q",
            };
            self.text(tx, y + h / 2.0 + 11.5, fit(word, room, "t12"), class);
        }
    }

    /// Draws a Pod name such as `web ·x5tc4`, with the workload bold and the suffix muted. If both
    /// don't fit, the workload is shortened. The suffix is dropped if too little of it would remain.
    pub fn pod_name(&mut self, x: f64, y: f64, room: f64, label: &str, tail: bool) {
        /// The width of about twelve characters.
        const NAME_MIN: f64 = 84.0;
        let Some((name, id)) = label.split_once('·') else {
            return self.fitted(x, y, room, label, "t12 b");
        };
        let (name, id) = (name.trim_end(), format!("·{id}"));
        let left = room - 3.0 - width_of(&id, "t12");
        if tail {
            self.fitted(x, y, room, &id, "t12 b");
        } else if left >= width_of(name, "t12 b").min(NAME_MIN) {
            self.words(x, y, 3.0, &[(&begin(name, left, "t12 b"), "t12 b"), (&id, "t12 q")]);
        } else {
            self.text(x, y, begin(name, room, "t12 b"), "t12 b");
        }
    }

    /// Draws a white card with a header band `band` high, or none if that is 0. A problem in `mark`
    /// colors the border and the band.
    pub fn card(&mut self, [x, y, w, h]: [f64; 4], band: f64, mark: StatusIcon) {
        self.rect(x, y + 1.5, w, h, 8.0, "shade");
        self.rect(x, y, w, h, 8.0, format!("card{}", tone(mark)));
        if band > 0.0 {
            self.band([x, y, w, band], mark);
        }
    }

    /// Draws the header band of a card, inside the card's border.
    pub fn band(&mut self, [x, y, w, h]: [f64; 4], mark: StatusIcon) {
        let (left, low, side, across) = (n(x + 0.7), n(y + h), n(h - 8.0), n(w - 16.0));
        let d = format!(
            "M{left} {low}v-{side}a7.3 7.3 0 0 1 7.3 -7.3h{across}a7.3 7.3 0 0 1 7.3 7.3v{side}z"
        );
        self.path(d, format!("card-band{}", tone(mark)));
    }

    /// Draws a title such as "Service **web**" after a 16 px icon, with its baseline at `y`. The
    /// kind is dropped if the name needs the space. Returns the width used.
    pub fn title(
        &mut self,
        [x, y, w]: [f64; 3],
        glyph: &'static str,
        kind: &str,
        name: &str,
    ) -> f64 {
        const ICON: f64 = 22.0;
        self.glyph(glyph, x, y - 12.5, 16.0);
        let both = ICON + width_of(kind, "t12") + 5.0 + width_of(name, "t13 b");
        if !kind.is_empty() && both <= w {
            self.words(x + ICON, y, 5.0, &[(kind, "t12 q"), (name, "t13 b")]);
            return both;
        }
        self.fitted(x + ICON, y, w - ICON, name, "t13 b");
        w.min(ICON + width_of(name, "t13 b"))
    }

    /// Draws a panel, the rounded background of a group of objects.
    pub fn group(&mut self, [x, y, w, h]: [f64; 4]) {
        self.rect(x, y, w, h, 12.0, "tray");
    }

    /// Draws a status icon.
    pub fn mark(&mut self, mark: StatusIcon, x: f64, y: f64, size: f64) {
        if mark != StatusIcon::Plain {
            self.glyph(format!("m-{}", mark_name(mark)), x, y, size);
        }
    }

    /// Draws an empty Pod slot with optional text.
    pub fn slot(&mut self, x: f64, y: f64, w: f64, h: f64, text: &str) {
        self.rect(x, y, w, h, h / 2.0, "slot");
        if !text.is_empty() {
            self.text(x + w / 2.0, y + h / 2.0 + 4.5, fit(text, w - 20.0, "t12"), "t12 q m");
        }
    }

    /// Draws a Pod as a chip.
    pub fn chip(&mut self, x: f64, y: f64, mark: StatusIcon) {
        self.glyph(crate::marks::dot_of(mark), x, y, CHIP.0);
    }

    /// Draws a bar filled to the fraction `share`.
    pub fn gauge(&mut self, x: f64, y: f64, w: f64, h: f64, share: f64) {
        self.rect(x, y, w, h, 3.0, "well");
        self.rect(x, y, w * share.clamp(0.0, 1.0), h, 3.0, "fill");
    }

    /// Draws a volume as a cylinder. `class` may add `old` or `ghost`.
    pub fn drum(&mut self, x: f64, y: f64, w: f64, h: f64, lid: f64, class: &str) {
        let (l, r, rx) = (n(x), n(x + w), n(w / 2.0));
        let (top, low, lid) = (n(y + lid), n(y + h - lid), n(lid));
        self.path(
            format!("M{l} {top}V{low}A{rx} {lid} 0 0 0 {r} {low}V{top}"),
            format!("drum {class}"),
        );
        self.path(
            format!("M{l} {top}A{rx} {lid} 0 0 1 {r} {top}A{rx} {lid} 0 0 1 {l} {top}Z"),
            format!("drum-top {class}"),
        );
    }

    /// Draws a cross, which marks a failed request or a missing object.
    pub fn cross(&mut self, x: f64, y: f64, size: f64) {
        self.crosses([(x, y)], size);
    }

    /// Draws any number of equally sized crosses as one path.
    pub fn crosses(&mut self, places: impl IntoIterator<Item = (f64, f64)>, size: f64) {
        let mut d = String::new();
        for (x, y) in places {
            let (l, r, t, b) = (n(x - size), n(x + size), n(y - size), n(y + size));
            d.push_str(&format!("M{l} {t}L{r} {b}M{r} {t}L{l} {b}"));
        }
        if !d.is_empty() {
            self.path(d, "lost");
        }
    }
}
