//! Lays a target over each shape of a still that a scene file can name, for the file's author to click.

use protocol::object_of;

use super::{Fitting, Still, StillLayout, drawing};
use crate::diagrams::TOP;
use crate::painter::n;
use crate::svg::escaped;
use crate::{Area, Scene, Size};

/// The characters that have a meaning of their own in a part, or in the sentence or YAML around it.
const RESERVED: [char; 9] = ['\'', '"', '\\', '|', '@', '(', ')', ' ', ','];

impl Still {
    /// Returns an `<svg>` element to lay over [`Still::html`]. It has a transparent target for each
    /// item and field, whose `data-part` is the part as a scene file has it. Two futures have none.
    pub fn part_targets(&self, pane: Size) -> String {
        if !self.futures.is_empty() {
            return String::new();
        }

        let StillLayout { areas, emphasized, scale, .. } = self.layout(pane, Fitting::Chapter);
        let top = TOP + emphasized.scroll_top;
        let targets = drawing::viewport(areas.diagram, scale, top, &targets(&emphasized.scene));

        let Size { w, h } = pane;
        format!(
            "<svg class=\"still-drawing\" viewBox=\"0 0 {w} {h}\" aria-hidden=\"true\">{targets}</svg>"
        )
    }
}

fn targets(scene: &Scene) -> String {
    let mut targets: Vec<(Area, String)> = Vec::new();
    for shown in scene.fields() {
        let field = &shown.field;
        if !field.path.is_empty() && !field.path.contains(RESERVED) {
            let object = key_pattern(object_of(&field.object));
            targets.push((shown.area, format!("{object}@{}", field.path)));
        }
    }
    for figure in scene.figures() {
        targets.extend(figure.key().map(|key| (figure.area(), key_pattern(key))));
    }

    // The smallest target is on top. The sort is stable, so an item covers a field of its own size.
    base::sort::by_key(&mut targets, |(area, _)| -(area.w * area.h) as i64);
    targets.iter().map(|(area, part)| target(*area, part)).collect()
}

/// Returns a pattern that matches a key, with a wildcard for each character that can't be written.
fn key_pattern(key: &str) -> String {
    key.replace(RESERVED, "*")
}

fn target(Area { x, y, w, h }: Area, part: &str) -> String {
    let [x, y, w, h] = [x, y, w, h].map(n);
    let part = escaped(part);
    format!(
        "<rect class=\"still-part\" x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" data-part=\"{part}\"><title>{part}</title></rect>"
    )
}
