//! The large claim, volume and disk of the Storage diagram.

use std::rc::Rc;

use i18n::t;
use protocol::model::storage::{Chain, DiskFile, LeftBehind};
use protocol::{HandleKind, Item, Model, StatusIcon};

use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::model;
use crate::diagrams::containers::CHEVRON_W;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{
    CONTROL_H, Control, FILE_STYLES, File, Heading, KNOB_RADIUS, Look, PANEL_RADIUS, REGION_RADIUS,
};
use crate::style::{Ink, T12, T13, T14, T15, T20, T24};
use crate::text::{fitting_style, width_of};

const PADDING: f64 = 8.0;
const LINE_H: f64 = 19.0;
/// The heights of a heading: with a small name, with a large one, and with an icon too.
const HEADING_H_MIN: f64 = 40.0;
const HEADING_H_NAME: f64 = 56.0;
const HEADING_H_MAX: f64 = 104.0;
/// A heading with an icon that is lower than this has its text level with the Delete knob.
const BESIDE_KNOB_BELOW_H: f64 = HEADING_H_NAME + 20.0;
/// The distance of that knob's center from the right edge, and the width that text leaves to it.
const KNOB_INSET: f64 = 19.0;
const KNOB_W: f64 = 2.0 * KNOB_RADIUS + 4.0;
/// The length of a name that stays clear of the knob in any card.
const SHORT_NAME_MAX: usize = 16;
/// The height of a line that says what was lost.
const LOSS_H: f64 = 32.0;
const FILE_H_MIN: f64 = 24.0;
const FILE_H_MAX: f64 = 40.0;
const FILE_GAP: f64 = 6.0;
/// The share of a disk's height that its base takes, and its limits.
const BASE_SHARE: f64 = 0.22;
const BASE_H_MIN: f64 = 28.0;
const BASE_H_MAX: f64 = 50.0;
/// The share of the height that the disk on another node takes.
const LEFT_BEHIND_SHARE: f64 = 0.38;
const FILE_ICON_FROM_W: f64 = 124.0;
/// The space beside the text of a claim or a volume.
const MARGIN: f64 = 4.0;
/// The gap between the Retain switch and its label, and that label's height above it.
const RETAIN_GAP: f64 = 8.0;
const RETAIN_LABEL_H: f64 = 16.0;
/// The space around the parts of a disk that is lost or left behind.
const DISK_GAP: f64 = 6.0;
/// From this size, a disk has more space around its files.
const ROOMY_DISK_W: f64 = 150.0;
const ROOMY_DISK_H: f64 = 170.0;
const ROOMY_DISK_PADDING: f64 = 13.0;

const VOLUME_KNOB_Y: f64 = 17.0;
const NOTE_PADDING_SHARE: f64 = 0.08;
const NOTE_PADDING_MAX: f64 = 14.0;

/// The contents of a claim or a volume, from top to bottom.
struct Contents<'a> {
    glyph: &'static str,
    /// The kind, and its abbreviation.
    kinds: [&'a str; 2],
    name: &'a str,
    /// What the object does. It's the first to be left out.
    purpose: &'a str,
    /// The status and other details, most important first. Those that fit share a line.
    details: Vec<String>,
    /// The paths of the fields among the details.
    detail_paths: &'a [&'a str],
    look: Look,
    control_h: f64,
    /// Whether a chevron follows the name.
    has_choices: bool,
}

impl Contents<'_> {
    /// Draws the text, and returns the space for the control.
    fn draw(&self, painter: &mut Painter, area: Area) -> Area {
        /// The spare height that the heading gets before there is a purpose, and before there are
        /// gaps.
        const SPARE_BEFORE_PURPOSE: f64 = 36.0;
        const SPARE_BEFORE_GAPS: f64 = 50.0;
        const GAP_MAX: f64 = 10.0;

        let spare_h = area.h - self.control_h - HEADING_H_MIN;
        let has_details = spare_h >= LINE_H;
        let has_purpose =
            !self.purpose.is_empty() && spare_h >= 2.0 * LINE_H + SPARE_BEFORE_PURPOSE;
        let lines_h = (f64::from(has_details) + f64::from(has_purpose)) * LINE_H;
        let gap = ((spare_h - lines_h - SPARE_BEFORE_GAPS) / 3.0).clamp(0.0, GAP_MAX);

        let heading_h = if self.glyph.is_empty() { HEADING_H_NAME } else { HEADING_H_MAX };
        let all = area.centered(area.w, heading_h + lines_h + self.control_h + 2.0 * gap);
        let (control, rest) = all.split_bottom(self.control_h, gap);
        let (lines, heading) = rest.split_bottom(lines_h, gap);
        painter.stacked_heading(self.name_space(heading), self.heading(heading));

        let x = area.center_x();
        if has_purpose {
            let at = (x, lines.y + LINE_H / 2.0);
            painter.label_if_fits(at, area.w, self.purpose, T13.quiet().centered());
        }
        if has_details {
            for path in self.detail_paths {
                painter.shows(lines.split_bottom(LINE_H, 0.0).0, path);
            }
            let style = T12.centered().ink(self.look.ink());
            let at = (x, lines.bottom() - LINE_H / 2.0);
            for count in (1..=self.details.len()).rev() {
                if painter.label_if_fits(at, area.w, &self.details[..count].join(" · "), style) {
                    break;
                }
            }
        }
        control
    }

    /// Returns the part of the heading's area that leaves space for a chevron after the name, or
    /// for the knob if the heading is so low that the name is level with it.
    fn name_space(&self, area: Area) -> Area {
        if !self.glyph.is_empty()
            && area.h < BESIDE_KNOB_BELOW_H
            && self.name.len() > SHORT_NAME_MAX
        {
            return area.inset(KNOB_W);
        }

        let needs_margin =
            self.has_choices && width_of(self.name, T24.bold()) + 2.0 * CHEVRON_W > area.w;
        if needs_margin { area.inset(CHEVRON_W - 6.0) } else { area }
    }

    /// Returns the heading, with the kind abbreviated if it's too wide or would touch the knob.
    fn heading(&self, area: Area) -> Heading<'_> {
        let [kind, abbreviation] = self.kinds;
        let is_beside_knob = !self.glyph.is_empty() && area.h < BESIDE_KNOB_BELOW_H;
        let knobs_w = if is_beside_knob { 2.0 * KNOB_W } else { 0.0 };
        let fits = width_of(kind, T13) + knobs_w <= self.name_space(area).w;
        Heading {
            glyph: self.glyph,
            caption: if fits { kind } else { abbreviation },
            name: self.name,
        }
    }
}

fn known<const N: usize>(details: [String; N]) -> Vec<String> {
    details.into_iter().filter(|detail| !detail.is_empty()).collect()
}

/// Draws the claim, or a dashed card if there is none.
pub fn draw_claim(
    scene: &mut Scene,
    board: &Board,
    claim: Option<&Rc<Item>>,
    chain: &Chain,
    area: Area,
) {
    let Some(claim) = claim else {
        scene.painter().panel(area, Look::Absent);
        return draw_note(scene.painter(), area, t!("storage-label-no-claim"), "", Look::Absent);
    };

    let exists = claim.model != Model::Absent;
    // The reason why a claim is Pending is drawn in place of its volume.
    let phase = match claim.state.mark {
        StatusIcon::Plain if board.hides_causes => "",
        StatusIcon::Pending | StatusIcon::Creating | StatusIcon::Failed
            if claim.state.word != "Lost" =>
        {
            "Pending"
        }
        _ => &claim.state.word,
    };
    let is_wanted = !exists && chain.pod.is_some();
    let contents = Contents {
        glyph: "k-claim",
        detail_paths: &["spec.accessModes", "spec.storageClassName"],
        kinds: ["PersistentVolumeClaim", "PVC"],
        name: &claim.label,
        purpose: if exists { t!("storage-label-claim-purpose") } else { "" },
        details: known([phase.into(), model!(claim, Claim).modes, chain.class.clone()]),
        look: if is_wanted { Look::Failed } else { Look::of_problem(claim.state.mark) },
        control_h: if exists { CONTROL_H } else { 0.0 },
        has_choices: board.choices.len() > 1,
    };

    scene.object(claim, area, PANEL_RADIUS, &mut |painter, local| {
        let is_leaving = !exists || claim.state.mark == StatusIcon::Terminating;
        painter.panel(local, if is_leaving { Look::Absent } else { contents.look });
        let knob = (local.right() - KNOB_INSET, KNOB_INSET);
        painter.knob(knob, KNOB_RADIUS - 1.0, claim.delete_handle().as_ref());

        let control = contents.draw(painter, local.padded(MARGIN, PADDING));
        if exists {
            let size = Control::stepper(claim, HandleKind::Size, chain.size.clone());
            let stepper = control.centered(size.width(), CONTROL_H);
            painter.control(stepper, &size);
            painter.shows(stepper, "spec.resources.requests[storage]");
        }
    });
    scene.offer_choices(board, claim, &claim.label);
}

/// Draws the volume, or in its place the reason why the claim has none.
pub fn draw_volume(
    scene: &mut Scene,
    board: &Board,
    volume: Option<&Rc<Item>>,
    claim: Option<&Rc<Item>>,
    chain: &Chain,
    area: Area,
) {
    let claim = claim.filter(|claim| claim.model != Model::Absent);
    let Some(volume) = volume else {
        let side = scene.painter().cylinder(area, Look::Absent);
        return match claim.map(|claim| &claim.state) {
            Some(state) => draw_note(
                scene.painter(),
                side,
                &state.word,
                &state.note,
                Look::of_problem(state.mark),
            ),
            None => {
                draw_note(scene.painter(), side, t!("storage-label-no-volume"), "", Look::Absent)
            }
        };
    };

    let model = model!(volume, Volume);
    let node = if model.node.is_empty() {
        String::new()
    } else {
        t!("storage-label-on-node", node = model.node)
    };
    let size = match model.stored.as_str() {
        "" => model.size.clone(),
        stored => t!("storage-label-stored", stored, size = model.size),
    };
    let retain =
        Control::Switch { is_on: chain.is_retained, handle: volume.handle(HandleKind::Retain) };
    let label_w = width_of("Retain", T13.bold()) + RETAIN_GAP;
    let is_inline = label_w + retain.width() + PADDING <= area.w;

    let name = volume.label.as_str();
    let is_kept = model.released && chain.is_retained;
    let contents = Contents {
        glyph: "",
        kinds: ["PersistentVolume", "PV"],
        detail_paths: &["spec.capacity"],
        name,
        purpose: if is_kept {
            t!("storage-label-keeps-files")
        } else {
            t!("storage-label-volume-purpose")
        },
        details: known([volume.state.word.clone(), size, node]),
        look: if is_kept { Look::Warning } else { Look::of_problem(volume.state.mark) },
        control_h: CONTROL_H + if is_inline { 0.0 } else { RETAIN_LABEL_H },
        has_choices: chain.claim.is_none() && board.choices.len() > 1,
    };

    scene.object(volume, area, PANEL_RADIUS, &mut |painter, local| {
        let side = painter.cylinder(local, contents.look);
        let control = contents.draw(painter, Area { h: side.h - 3.0, ..side.inset(MARGIN) });

        let row =
            control.centered(retain.width() + if is_inline { label_w } else { 0.0 }, control.h);
        let (switch, _) = row.split_right(retain.width(), 0.0);
        if is_inline {
            painter.label(row.left_center(), label_w, "Retain", T13.bold())
        } else {
            painter.label((row.center_x(), row.y + 7.0), row.w, "Retain", T12.bold().centered())
        }
        let (switch, _) = switch.split_bottom(CONTROL_H, 0.0);
        painter.control(switch, &retain);
        painter.shows(switch, "spec.persistentVolumeReclaimPolicy");

        // Deleting a volume that is bound would only leave it Terminating.
        let delete = if claim.is_none() { volume.delete_handle() } else { None };
        painter.knob(
            (local.right() - KNOB_INSET, VOLUME_KNOB_Y),
            KNOB_RADIUS - 1.0,
            delete.as_ref(),
        );
    });
    if chain.claim.is_none() {
        scene.offer_choices(board, volume, name);
    }
}

/// Draws the outline of a volume that was deleted with its claim.
pub fn draw_reclaimed_volume(scene: &mut Scene, volume: &Rc<Item>, area: Area) {
    let name = volume.label.as_str();
    scene.object(volume, area, PANEL_RADIUS, &mut |painter, local| {
        let side = painter.cylinder(local, Look::Lost).inset(MARGIN);
        let (status, heading) =
            side.centered(side.w, HEADING_H_NAME + LOSS_H).split_bottom(LOSS_H, 0.0);

        let kind = "PersistentVolume";
        let caption = if width_of(kind, T13) <= heading.w { kind } else { "PV" };
        painter.stacked_heading(heading, Heading { glyph: "", caption, name });
        draw_loss(painter, status, &volume.state.word);
    });
}

/// Draws the outline of a disk that was deleted with its volume.
pub fn draw_lost_disk(painter: &mut Painter, area: Area) {
    const ICON: f64 = 34.0;
    painter.region(area, Look::Lost);

    let (icon, text) =
        area.inset(DISK_GAP).centered(area.w, ICON + DISK_GAP + LOSS_H).split_top(ICON, DISK_GAP);
    painter.mark(StatusIcon::Failed, icon.center_x() - ICON / 2.0, icon.y, ICON);
    draw_loss(painter, text, t!("storage-label-files-lost"));
}

/// Draws a line in the failure color, as large as it fits.
fn draw_loss(painter: &mut Painter, area: Area, text: &str) {
    let size = fitting_style(text, area.w, &[T24.bold(), T20.bold(), T15.bold(), T12.bold()]);
    let at = area.center();
    painter.label(at, area.w, text, size.centered().ink(Ink::Failed));
}

/// Draws a title, and below it an explanation if that fits.
fn draw_note(painter: &mut Painter, area: Area, title: &str, detail: &str, look: Look) {
    const PITCH: f64 = 17.0;
    const TITLE_H: f64 = 24.0;

    let area = area.inset((area.w * NOTE_PADDING_SHARE).min(NOTE_PADDING_MAX));
    let lines = crate::text::lines(detail, area.w, T12, usize::MAX);
    let is_whole = !detail.is_empty() && lines.iter().all(|line| !line.contains('…'));
    let detail_h = lines.len() as f64 * PITCH;
    let detail_h = if is_whole && detail_h + TITLE_H <= area.h { detail_h } else { 0.0 };

    let (top, below) = area.centered(area.w, TITLE_H + detail_h).split_top(TITLE_H, 0.0);
    let size = fitting_style(title, area.w, &[T15.bold(), T13.bold(), T12.bold()]);
    let style = size.centered().ink(look.ink());
    painter.label(top.center(), area.w, title, style);
    if detail_h > 0.0 {
        painter.paragraph(below, detail, T12.quiet());
    }
}

/// Returns what the files have outlived, or an empty string. `is_kept` is whether the volume has
/// been retained after its claim's deletion.
pub fn disk_note(chain: &Chain, is_kept: bool) -> &'static str {
    if is_kept {
        t!("storage-label-retained")
    } else if chain.files.iter().flatten().any(|file| file.has_outlived_pod) {
        t!("storage-label-outlived")
    } else {
        ""
    }
}

/// Draws the disk with its files and a note about them, or a dashed one if there is no volume.
pub fn draw_disk(
    scene: &mut Scene,
    disk: Option<&Rc<Item>>,
    chain: &Chain,
    note: &str,
    area: Area,
) {
    let Some(disk) = disk else {
        scene.painter().region(area, Look::Absent);
        return draw_note(scene.painter(), area, t!("storage-label-no-disk"), "", Look::Absent);
    };

    let area = match &chain.left_behind {
        Some(left) => draw_left_behind(scene.painter(), left, area),
        None => area,
    };
    scene.object(disk, area, REGION_RADIUS, &mut |painter, local| {
        let base_h = (local.h * BASE_SHARE).clamp(BASE_H_MIN, BASE_H_MAX);
        painter.region_with_base(local, base_h, Look::Normal);
        let (base, above) = local.split_bottom(base_h, 0.0);
        draw_disk_base(painter, base, base_h, &disk.label);

        let padding_x = if local.w < ROOMY_DISK_W { 6.0 } else { ROOMY_DISK_PADDING };
        let padding_y = if local.h < ROOMY_DISK_H { 7.0 } else { ROOMY_DISK_PADDING };
        let space = above.padded(padding_x, padding_y);
        match chain.files.as_deref() {
            None => painter.paragraph(space, t!("storage-label-files-unknown"), T12.quiet()),
            Some([]) => painter.paragraph(space, t!("storage-label-no-files"), T13.quiet()),
            Some(files) => draw_files(painter, space, files, chain.file_count as usize, note),
        }
    });
}

/// Draws a disk's name on its base, and the slits of its case if there is space.
fn draw_disk_base(painter: &mut Painter, base: Area, base_h: f64, name: &str) {
    const LARGE_FROM_H: f64 = 40.0;
    const SLITS: u8 = 4;
    const SLIT_PITCH: f64 = 11.0;
    /// The width that the slits need beside the name, with all margins.
    const SLITS_W: f64 = 80.0;

    let style = if base_h >= LARGE_FROM_H { T20.bold() } else { T15.bold() };
    painter.name((14.0, base.center_y()), base.w - 20.0, name, style);
    if base.w < width_of(name, style) + SLITS_W {
        return;
    }

    let top = base.y + base_h * 0.32;
    let bottom = base.y + base_h * 0.68;
    for slit in 0..SLITS {
        let x = base.right() - 16.0 - f64::from(slit) * SLIT_PITCH;
        painter.wire(&[(x, top), (x, bottom)], Look::Normal);
    }
}

/// Draws another node's disk with the files that stayed there, and returns the area above it.
fn draw_left_behind(painter: &mut Painter, left: &LeftBehind, area: Area) -> Area {
    // The volume's arrow ends halfway down, and must reach the Pod's disk.
    let (disk, above) = area.split_bottom(area.h * LEFT_BEHIND_SHARE, DISK_GAP);
    painter.region(disk, Look::Failed);

    let (title, space) = disk.padded(DISK_GAP, 4.0).split_top(LINE_H, 0.0);
    let text = t!("storage-label-left-on", node = left.node);
    let style =
        fitting_style(&text, title.w, &[T14.bold(), T12.bold()]).centered().ink(Ink::Failed);
    painter.name(title.center(), title.w, &text, style);

    if space.h >= FILE_H_MIN + LINE_H {
        draw_files(painter, space, &left.files, left.file_count as usize, "");
    } else {
        let count = t!("storage-label-files", count = left.file_count);
        painter.label(space.center(), space.w, &count, T12.centered());
    }
    above
}

/// Draws the newest of `total` files in the order of their names, and counts the others.
fn draw_files(painter: &mut Painter, area: Area, files: &[DiskFile], total: usize, note: &str) {
    let has_note = !note.is_empty() && area.h >= FILE_H_MIN + 2.0 * LINE_H;
    let (note_area, area) = area.split_bottom(if has_note { LINE_H } else { 0.0 }, 0.0);
    if has_note {
        let size = fitting_style(note, area.w, &[T14.bold(), T12.bold()]);
        let at = (area.center_x(), note_area.center_y() + 4.0);
        painter.label_if_fits(at, area.w + 8.0, note, size.centered().ink(Ink::Ready));
    }

    let capacity = |h: f64| count_fitting(h, FILE_H_MIN, FILE_GAP).min(files.len());
    let count_h = if total > capacity(area.h) { LINE_H } else { 0.0 };
    let mut shown: Vec<&DiskFile> = files.iter().take(capacity(area.h - count_h)).collect();
    base::sort::by_key(&mut shown, |file| file.name.clone());

    let file_h =
        ((area.h - count_h + FILE_GAP) / shown.len().max(1) as f64 - FILE_GAP).min(FILE_H_MAX);
    let mut rest = area;
    for file in &shown {
        let row;
        (row, rest) = rest.split_top(file_h, FILE_GAP);
        let shape = File {
            name: &file.name,
            styles: &FILE_STYLES,
            has_icon: row.w >= FILE_ICON_FROM_W,
            is_highlighted: file.has_outlived_pod,
        };
        painter.file(row, shape);
    }

    if total > shown.len() {
        let text = t!("shared-label-more", count = total - shown.len());
        painter.label((area.center_x(), rest.y + 6.0), area.w, &text, T12.quiet().centered());
    }
}
