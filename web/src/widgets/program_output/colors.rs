//! Turns the style of output into CSS that is legible in every theme.
//!
//! A program can't know the theme, and may ask for any color on any other. So a background is shown
//! as it is, and text is made lighter or darker until it has enough contrast.

use protocol::output::{Color, Style};

type Rgb = [u8; 3];

const BLACK: Rgb = [0; 3];
const GRAY: Rgb = [128; 3];
const WHITE: Rgb = [255; 3];

/// Black, red, green, yellow, blue, magenta, cyan and white, and then their bright forms.
const ANSI_COLORS: [u32; 16] = [
    0x000000, 0xcd3131, 0x0dbc59, 0xe5b510, 0x2468d8, 0xbc3fbc, 0x11b0c0, 0xe5e5e5, 0x666666,
    0xf14c4c, 0x23e17b, 0xf5e543, 0x3b8eff, 0xe670e6, 0x29d8eb, 0xffffff,
];

/// The dock's terminal, which is the lightest dark surface that shows output.
const DARK_SURFACE: Rgb = [0x1f, 0x28, 0x33];
/// The contrast that the projector theme promises. It leaves a margin for the other themes' shades.
const SURFACE_CONTRAST: f32 = 7.0;
/// WCAG's minimum for text, which black or white reaches on any background.
const BACKGROUND_CONTRAST: f32 = 4.55;

/// Returns the value of a `style` attribute.
pub fn css(style: Style) -> String {
    let mut css = colors(style);
    if style.has(Style::BOLD) {
        css += "font-weight:bold;";
    }
    if style.has(Style::ITALIC) {
        css += "font-style:italic;";
    }

    let decorations = [(Style::UNDERLINE, "underline"), (Style::STRIKE, "line-through")];
    let used = decorations.into_iter().filter(|(attribute, _)| style.has(*attribute));
    let lines: Vec<&str> = used.map(|(_, line)| line).collect();
    if !lines.is_empty() {
        css += &format!("text-decoration:{};", lines.join(" "));
    }
    css
}

fn colors(style: Style) -> String {
    let is_reverse = style.has(Style::REVERSE);
    let mut text = style.foreground.map(rgb);
    let mut background = style.background.map(rgb);
    if is_reverse {
        std::mem::swap(&mut text, &mut background);
    }
    if style.has(Style::DIM) {
        text = text.map(|text| mix(text, GRAY, 50));
    }

    match (text, background) {
        (text, Some(background)) => {
            let text = text.unwrap_or_else(|| opposite(background));
            let text = legible(text, background, BACKGROUND_CONTRAST);
            format!("color:{};background:{};", hex(text), hex(background))
        }
        (Some(text), None) => {
            let on_light = hex(legible(text, WHITE, SURFACE_CONTRAST));
            let on_dark = hex(legible(text, DARK_SURFACE, SURFACE_CONTRAST));
            if is_reverse {
                // The first color is for browsers that lack `light-dark()`.
                format!(
                    "color:var(--panel);color:light-dark({on_dark},{on_light});background:var(--ink);"
                )
            } else {
                format!("color:light-dark({on_light},{on_dark});")
            }
        }
        (None, None) if is_reverse => "color:var(--panel);background:var(--ink);".into(),
        (None, None) if style.has(Style::DIM) => "color:var(--quiet);".into(),
        (None, None) => String::new(),
    }
}

/// Looks a color up in xterm's palette: 16 ANSI colors, a cube of 6×6×6, and 24 grays.
fn rgb(color: Color) -> Rgb {
    const CUBE_LEVELS: [u8; 6] = [0, 95, 135, 175, 215, 255];

    match color {
        Color::Rgb(rgb) => rgb,
        Color::Indexed(index @ 0..16) => {
            let [_, rgb @ ..] = ANSI_COLORS[usize::from(index)].to_be_bytes();
            rgb
        }
        Color::Indexed(index @ 16..232) => {
            [36, 6, 1].map(|step| CUBE_LEVELS[usize::from((index - 16) / step % 6)])
        }
        Color::Indexed(gray) => [8 + (gray - 232) * 10; 3],
    }
}

/// Moves `text` toward black or white, as far as the contrast requires.
fn legible(text: Rgb, background: Rgb, contrast_min: f32) -> Rgb {
    let extreme = opposite(background);
    let mut shades = (0..100).step_by(5).map(|percent| mix(text, extreme, percent));
    shades.find(|shade| contrast(*shade, background) >= contrast_min).unwrap_or(extreme)
}

fn opposite(background: Rgb) -> Rgb {
    if contrast(BLACK, background) > contrast(WHITE, background) { BLACK } else { WHITE }
}

fn mix(from: Rgb, to: Rgb, percent: u16) -> Rgb {
    std::array::from_fn(|at| {
        ((u16::from(from[at]) * (100 - percent) + u16::from(to[at]) * percent) / 100) as u8
    })
}

/// Returns the contrast ratio as WCAG 2 defines it.
fn contrast(first: Rgb, second: Rgb) -> f32 {
    let ratio = (luminance(first) + 0.05) / (luminance(second) + 0.05);
    ratio.max(ratio.recip())
}

/// Returns the relative luminance as WCAG 2 defines it.
fn luminance(color: Rgb) -> f32 {
    let [red, green, blue] = color.map(|channel| match f32::from(channel) / 255.0 {
        level @ ..=0.04045 => level / 12.92,
        level => ((level + 0.055) / 1.055).powf(2.4),
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn hex([red, green, blue]: Rgb) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the colors that follow `prefix` in CSS.
    fn colors_after(prefix: &str, css: &str) -> Vec<Rgb> {
        let parse =
            |hex: &str| [0, 2, 4].map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap());
        css.split(prefix).skip(1).map(parse).collect()
    }

    fn palette() -> impl Iterator<Item = Option<Color>> {
        (0..=255).map(|index| Some(Color::Indexed(index)))
    }

    #[test]
    fn the_palette_is_that_of_xterm() {
        let colors = [16, 208, 231, 244].map(|index| hex(rgb(Color::Indexed(index))));
        assert_eq!(colors, ["#000000", "#ff8700", "#ffffff", "#808080"]);
    }

    #[test]
    fn any_color_is_legible_on_any_other() {
        for background in palette() {
            for foreground in palette().chain([None]) {
                let css = css(Style { foreground, background, attributes: 0 });
                let colors = colors_after("#", &css);
                assert!(contrast(colors[0], colors[1]) >= 4.5, "{css}");
            }
        }
    }

    #[test]
    fn any_color_is_legible_on_the_surfaces_of_every_theme() {
        let tokens = include_str!("../../../styles/tokens.css");
        let names = ["--panel: #", "--floor: #", "--card: #", "--ink: #"];
        let surfaces = names.map(|name| colors_after(name, tokens)).concat();
        assert!(surfaces.contains(&DARK_SURFACE));

        for foreground in palette() {
            let colors = colors_after("#", &css(Style { foreground, ..Style::default() }));
            for &surface in &surfaces {
                let text = colors[usize::from(opposite(surface) == WHITE)];
                assert!(contrast(text, surface) >= 4.5, "{text:?} on {surface:?}");
            }
        }
    }
}
