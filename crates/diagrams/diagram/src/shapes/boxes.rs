//! The boxes that objects are drawn as: panels, regions, cylinders and placeholders.

use protocol::StatusIcon;

use crate::area::Area;
use crate::painter::{Painter, n};
use crate::style::{Ink, T12, T13};

/// The corner radius of a panel.
pub const PANEL_RADIUS: f64 = 11.0;
/// The corner radius of a region.
pub const REGION_RADIUS: f64 = 14.0;
/// The corner radius of a box inside a Pod or a panel.
pub const INNER_RADIUS: f64 = 9.0;
const SHADOW_OFFSET: f64 = 2.0;
/// Half the height of a cylinder's lid, as a share of its shorter side, and its limits.
const LID_SHARE: f64 = 0.12;
const LID_MIN: f64 = 5.0;
const LID_MAX: f64 = 24.0;
/// From this height, a placeholder has a larger caption.
const LARGE_PLACEHOLDER_H: f64 = 50.0;
const PLACEHOLDER_MARGINS: f64 = 16.0;

/// The emphasis of a box, a wire or a bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Look {
    /// Gray.
    #[default]
    Normal,
    /// Indigo: where something is happening now.
    Active,
    /// Indigo with a tinted background: what a selector matches, or what has just changed.
    Selected,
    /// Green: working or up to date.
    Ready,
    /// Amber: waiting or out of date.
    Warning,
    /// Orange: failing.
    Failed,
    /// Dashed: deleted, finished or not there yet.
    Absent,
    /// Dashed and orange: destroyed.
    Lost,
}

impl Look {
    /// Returns the look that draws attention to a problem, and `Normal` for any other status.
    pub fn of_problem(mark: StatusIcon) -> Look {
        match mark {
            StatusIcon::CrashLoop | StatusIcon::Failed => Look::Failed,
            StatusIcon::NotReady | StatusIcon::Pending => Look::Warning,
            _ => Look::Normal,
        }
    }

    /// Returns the CSS class of a shape.
    pub fn class(self) -> &'static str {
        match self {
            Look::Normal => "",
            Look::Active => "is-active",
            Look::Selected => "is-selected",
            Look::Ready => "is-ready",
            Look::Warning => "is-warning",
            Look::Failed => "is-failed",
            Look::Absent => "is-absent",
            Look::Lost => "is-absent is-lost",
        }
    }

    /// Returns the color of a caption about the shape.
    pub fn ink(self) -> Ink {
        match self {
            Look::Normal | Look::Absent => Ink::Quiet,
            Look::Active | Look::Selected => Ink::Accent,
            Look::Ready => Ink::Ready,
            Look::Warning => Ink::Warning,
            Look::Failed | Look::Lost => Ink::Failed,
        }
    }
}

impl Painter {
    /// Draws a rounded rectangle with these classes.
    pub fn rounded(&mut self, area: Area, radius: f64, class: &str) {
        self.rect(area.x, area.y, area.w, area.h, radius, class.to_owned());
    }

    /// Draws a white panel: an object.
    pub fn panel(&mut self, area: Area, look: Look) {
        self.raised(area, PANEL_RADIUS, look);
    }

    /// Draws a white box with a shadow and any corner radius.
    pub fn raised(&mut self, area: Area, radius: f64, look: Look) {
        if !matches!(look, Look::Absent | Look::Lost) {
            self.rounded(area.moved(0.0, SHADOW_OFFSET), radius, "shade");
        }
        self.rounded(area, radius, &format!("shape-panel {}", look.class()));
    }

    /// Draws a gray region: a group of objects, such as a ReplicaSet's Pods.
    pub fn region(&mut self, area: Area, look: Look) {
        self.rounded(area, REGION_RADIUS, &format!("shape-region {}", look.class()));
    }

    /// Draws a region with a darker base, `base_h` high, for the name of a node or a disk.
    pub fn region_with_base(&mut self, area: Area, base_h: f64, look: Look) {
        self.region(area, look);

        // The base stays inside the region's outline.
        let (base, _) = area.padded(0.5, 0.5).split_bottom(base_h, 0.0);
        let radius = REGION_RADIUS - 0.5;
        let corner = format!("a{radius} {radius} 0 0 0 {radius}");
        let side = n(base.h - radius);
        let across = n(base.w - 2.0 * radius);
        let (x, y) = (n(base.x), n(base.y));
        self.path(
            format!("M{x} {y}v{side}{corner} {radius}h{across}{corner} -{radius}v-{side}z"),
            "tray-footer",
        );
    }

    /// Draws a box inside a Pod or a panel: a container, a file or a variable.
    pub fn inner_box(&mut self, area: Area, look: Look) {
        self.rounded(area, INNER_RADIUS, &format!("shape-inner {}", look.class()));
    }

    /// Draws a volume as a cylinder. Returns the area of its side, for text.
    pub fn cylinder(&mut self, area: Area, look: Look) -> Area {
        let lid = (area.h * LID_SHARE).min(area.w * LID_SHARE).clamp(LID_MIN, LID_MAX);
        let left = n(area.x);
        let right = n(area.right());
        let top = n(area.y + lid);
        let low = n(area.bottom() - lid);
        let arc = format!("A{} {} 0 0", n(area.w / 2.0), n(lid));

        let class = format!("shape-cylinder {}", look.class());
        self.path(format!("M{left} {top}V{low}{arc} 0 {right} {low}V{top}"), class.clone());
        self.path(
            format!("M{left} {top}{arc} 1 {right} {top}{arc} 1 {left} {top}Z"),
            format!("{class} lid"),
        );
        Area { y: area.y + 2.0 * lid, h: area.h - 2.5 * lid, ..area }
    }

    /// Draws a dashed pill where a Pod will be, with a caption if that fits.
    pub fn placeholder(&mut self, area: Area, caption: &str) {
        self.rounded(area, area.h / 2.0, "shape-panel is-absent");

        let style = if area.h >= LARGE_PLACEHOLDER_H {
            T13.quiet().centered()
        } else {
            T12.quiet().centered()
        };
        self.label_if_fits(area.center(), area.w - PLACEHOLDER_MARGINS, caption, style);
    }

    /// Draws a row of `total` segments, of which the first `filled` are green. Many segments merge
    /// into one bar.
    pub fn progress(&mut self, area: Area, filled: u32, total: u32) {
        const GAP: f64 = 6.0;
        let radius = area.h / 2.0;

        if total == 0 || f64::from(total) * (area.h + GAP) > area.w {
            self.rounded(area, radius, "fill-tray");
            if filled > 0 {
                let share = (f64::from(filled) / f64::from(total.max(1))).min(1.0);
                self.rounded(Area { w: area.w * share, ..area }, radius, "fill-ready");
            }
            return;
        }

        for (segment, index) in area.columns(&vec![1.0; total as usize], GAP).into_iter().zip(0..) {
            self.rounded(segment, radius, if index < filled { "fill-ready" } else { "fill-tray" });
        }
    }
}
