//! Renders a scene as a standalone SVG file, for exports and for the placeholders of embedded
//! diagrams.

use std::fmt::Write as _;

use protocol::{Answer, Effect, StatusIcon};

use crate::area::{Area, Point};
use crate::diagrams::MARGIN;
use crate::marks::{DEFS, mark_name};
use crate::painter::{Run, Shape, n};
use crate::scene::{Part, Scene};
use crate::shapes::Knob;
use crate::style::T20;

/// The style sheets that a diagram needs outside the page.
pub const STYLE: &str = concat!(
    include_str!("../../../../web/styles/tokens.css"),
    include_str!("../../../../web/styles/stage.css"),
    include_str!("../../../../web/styles/shapes.css"),
    include_str!("../../../../web/styles/inside.css"),
    include_str!("../../../../web/styles/map.css")
);

/// Renders a scene with its summary as the headline. `style` is the CSS for its classes. User text
/// is escaped.
pub fn svg(scene: &Scene, answer: &Answer, style: &str) -> String {
    const LINE: f64 = 25.0;
    const LINES_MAX: usize = 4;
    const FIRST_BASELINE: f64 = 34.0;
    const ICON_Y: f64 = 17.0;
    /// The left edge of a headline that follows a status icon.
    const AFTER_ICON_X: f64 = 54.0;

    let name = mark_name(answer.mark);
    let has_icon = answer.mark != StatusIcon::Plain;
    let left = if has_icon { AFTER_ICON_X } else { MARGIN };
    let lines = crate::text::lines(&answer.text, scene.w - left - MARGIN, T20.bold(), LINES_MAX);

    // A layout reserves one headline line. Further lines extend the image upward.
    let top = LINE * (1.0 - lines.len() as f64);
    let w = scene.w;
    let h = scene.h - top;

    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" viewBox=\"0 {top} {w} {h}\" \
         width=\"{w}\" height=\"{h}\" role=\"img\" aria-label=\"{}\"><style>{}</style>\
         <defs>{DEFS}</defs><rect class=\"floor\" y=\"{top}\" width=\"{w}\" height=\"{h}\"/>",
        escaped(&answer.text),
        escaped(style),
    );

    if has_icon {
        let y = top + ICON_Y;
        write(
            &mut out,
            format_args!(
                "<use href=\"#m-{name}\" x=\"{MARGIN}\" y=\"{y}\" width=\"20\" height=\"20\"/>"
            ),
        );
    }
    for (i, line) in lines.iter().enumerate() {
        let y = top + FIRST_BASELINE + i as f64 * LINE;
        let text = escaped(line);
        write(&mut out, format_args!("<text x=\"{left}\" y=\"{y}\" class=\"t20 b\">{text}</text>"));
    }

    put_parts(&mut out, &scene.parts);
    out + "</svg>"
}

/// Returns all text that [`svg`] shows, without escapes. Each label starts a line.
pub fn svg_text(scene: &Scene, answer: &Answer) -> String {
    let shapes = scene.parts.iter().flat_map(|part| match part {
        Part::Loose(shapes) => shapes.iter(),
        Part::Figure(figure) => figure.shapes.iter(),
    });

    let mut lines = vec![answer.text.as_str()];
    for shape in shapes {
        // There is no catch-all, because the review of an exported picture relies on this text.
        match shape {
            Shape::Text { runs, .. } => lines.extend(runs.iter().map(|run| run.text.as_str())),
            Shape::Rect { .. }
            | Shape::Circle { .. }
            | Shape::Path { .. }
            | Shape::Glyph { .. }
            | Shape::Knob(_) => {}
        }
    }
    lines.join("\n")
}

/// Appends the elements of a scene's parts.
pub(crate) fn put_parts(out: &mut String, parts: &[Part]) {
    for part in parts {
        match part {
            Part::Loose(shapes) => put_all(out, shapes),
            Part::Figure(figure) => {
                let x = n(figure.x);
                let y = n(figure.y);
                let class = escaped(&figure.class);
                write(out, format_args!("<g class=\"{class}\" transform=\"translate({x} {y})\">"));
                put_all(out, &figure.shapes);
                out.push_str("</g>");
            }
        }
    }
}

/// Renders shapes as SVG elements, for a document that already contains the symbols. `title` is the
/// tooltip.
pub fn markup(title: &str, shapes: &[Shape]) -> String {
    let mut out = String::new();
    if !title.is_empty() {
        write(&mut out, format_args!("<title>{}</title>", escaped(title)));
    }
    put_all(&mut out, shapes);
    out
}

fn write(out: &mut String, what: std::fmt::Arguments<'_>) {
    out.write_fmt(what).expect("writing to a String cannot fail");
}

fn put_text(out: &mut String, (x, y): Point, class: &str, runs: &[Run]) {
    let y = y - runs.first().map_or(0.0, Run::spread);
    write(out, format_args!("<text x=\"{}\" y=\"{}\" class=\"", n(x), n(y)));
    let class = escaped(class);
    if let [Run { text, style, .. }] = runs {
        let space = if class.is_empty() { "" } else { " " };
        let mut lines = text.split('\n').map(escaped);
        write(out, format_args!("{style}{space}{class}\">{}", lines.next().unwrap_or_default()));
        for line in lines {
            let x = n(x);
            let pitch = n(crate::text::name_pitch(*style));
            write(out, format_args!("<tspan x=\"{x}\" dy=\"{pitch}\">{line}</tspan>"));
        }
    } else {
        write(out, format_args!("{class}\">"));
        for Run { text, style, gap, .. } in runs {
            let gap = n(*gap);
            let text = escaped(text);
            write(out, format_args!("<tspan class=\"{style}\" dx=\"{gap}\">{text}</tspan>"));
        }
    }
    out.push_str("</text>");
}

fn put_all(out: &mut String, shapes: &[Shape]) {
    for shape in shapes {
        put(out, shape);
    }
}

fn put(out: &mut String, shape: &Shape) {
    match shape {
        Shape::Rect { x, y, w, h, r, class } => write(
            out,
            format_args!(
                "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\" class=\"{}\"/>",
                n(*x),
                n(*y),
                n(*w),
                n(*h),
                n(*r),
                escaped(class)
            ),
        ),
        Shape::Circle { x, y, r, class } => write(
            out,
            format_args!(
                "<circle cx=\"{}\" cy=\"{}\" r=\"{}\" class=\"{}\"/>",
                n(*x),
                n(*y),
                n(*r),
                escaped(class)
            ),
        ),
        Shape::Path { d, class } => {
            // The style sheet moves a traveler by a share of its path's length.
            let unit = if class.starts_with("traveler") { " pathLength=\"1\"" } else { "" };
            write(
                out,
                format_args!("<path d=\"{}\" class=\"{}\"{unit}/>", escaped(d), escaped(class)),
            );
        }
        Shape::Text { x, y, class, runs } => put_text(out, (*x, *y), class, runs),
        Shape::Glyph { name, x, y, w, h, class } => write(
            out,
            format_args!(
                "<use href=\"#{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" class=\"{}\"/>",
                escaped(name),
                n(*x),
                n(*y),
                n(*w),
                n(*h),
                escaped(class)
            ),
        ),
        Shape::Knob(knob) => put_knob(out, knob),
    }
}

fn put_knob(out: &mut String, knob: &Knob) {
    let (class, icon_class) = match knob.handle.effect {
        Effect::Disabled(_) => ("knob disabled", "line-icon quiet"),
        _ => ("knob", "line-icon accent"),
    };
    let visibility = if knob.is_on_demand { " on-demand" } else { "" };
    let class = format!("{class}{visibility}");
    let icon_class = format!("{icon_class}{visibility}");
    let x = knob.area.center_x();
    let y = knob.area.center_y();
    let r = knob.area.w / 2.0;
    put(out, &Shape::Circle { x, y, r: (r - 0.8).max(0.0), class: class.into() });

    let Area { x, y, w, h } = knob.area.centered(r * 1.15, r * 1.15);
    put(out, &Shape::Glyph { name: knob.icon.into(), x, y, w, h, class: icon_class.into() });
}

/// Escapes text for an element or an attribute.
pub(crate) fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            // XML cannot represent these characters.
            '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            c if c.is_control() && !matches!(c, '\t' | '\n' | '\r') => out.push('\u{fffd}'),
            c => base::xml::push_escaped(&mut out, c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::style::T13;
    use protocol::StatusIcon;

    #[test]
    fn a_sentence_too_long_for_the_drawing_takes_more_lines() {
        let check = |w: f64, top: &str| {
            let mut scene = Scene::default();
            scene.close(Size { w, h: 400.0 });
            let text = "The scheduler is unplugged: 1 pod waits.";
            let file = svg(&scene, &Answer { text: text.into(), ..Answer::default() }, "");
            assert!(file.contains(&format!("viewBox=\"0 {top} {w} ")), "{file}");
            assert!(!file.contains('…'));
        };
        check(900.0, "0");
        check(340.0, "-25");
    }

    #[test]
    fn the_style_sheet_is_not_read_as_markup() {
        let file = svg(&Scene::default(), &Answer::default(), STYLE);
        let (_, rest) = file.split_once("<style>").unwrap();
        let (style, _) = rest.split_once("</style>").unwrap();
        assert!(STYLE.contains('<') && !style.contains('<'));
    }

    #[test]
    fn user_text_is_escaped() {
        let mut scene = Scene::default();
        scene.painter().text(10.0, 20.0, "<script>alert(1)</script>\u{1}", T13);
        scene.close(Size { w: 900.0, h: 400.0 });
        let answer =
            Answer { mark: StatusIcon::Failed, text: "a \"b\" & <c>".into(), ..Answer::default() };
        let text = svg(&scene, &answer, "text{fill:red}");
        assert!(!text.contains("<script") && !text.contains('\u{1}'));
        assert!(text.contains("aria-label=\"a &quot;b&quot; &amp; &lt;c&gt;\""));
        assert!(text.contains("&lt;script&gt;alert(1)&lt;/script&gt;\u{fffd}"));
        assert_eq!(svg_text(&scene, &answer), "a \"b\" & <c>\n<script>alert(1)</script>\u{1}");
        assert_eq!(escaped("\u{fffe}\u{ffff}"), "\u{fffd}\u{fffd}");
        assert_eq!(markup("</title><script>", &[]), "<title>&lt;/title&gt;&lt;script&gt;</title>");
    }
}
