//! Estimates text widths, accurately enough to shorten text before it overflows.

use crate::style::{T12, TextStyle};

/// The widths of the characters from space to `~` in Inter, in thousandths of the font size. The
/// fallback fonts are narrower, except for `1`, which has its width in Helvetica here.
const WIDTHS: [u16; 95] = [
    281, 288, 466, 633, 642, 982, 644, 300, 365, 365, 501, 662, 288, 460, 288, 360, 631, 556, 610,
    618, 646, 593, 620, 566, 619, 620, 288, 302, 662, 662, 662, 511, 966, 690, 654, 730, 722, 601,
    590, 746, 743, 269, 571, 672, 565, 903, 753, 765, 639, 765, 644, 642, 646, 744, 690, 985, 682,
    679, 629, 365, 360, 365, 471, 456, 323, 562, 612, 571, 612, 583, 370, 613, 591, 242, 242, 549,
    242, 876, 591, 600, 612, 612, 376, 528, 327, 591, 562, 818, 546, 562, 552, 426, 333, 426, 662,
];
/// The `letter-spacing` of diagram text in stage.css, as a fraction of the font size.
const TRACKING: f64 = -0.015;
/// The width factor for bold text.
const BOLD: f64 = 1.045;
/// The width of a monospace character, as a fraction of the font size.
const MONO: f64 = 0.602;
/// Added to a width, so that a rounding error doesn't cut a text that fits exactly.
pub const ROUNDING: f64 = 0.01;

/// Returns a conservative estimate of a text's width.
pub fn width_of(text: &str, style: TextStyle) -> f64 {
    let size = style.size();
    if style.is_mono() {
        return text.chars().map(|c| if c.is_ascii() { MONO } else { 1.0 }).sum::<f64>() * size;
    }
    let units: f64 = text.chars().map(|c| units_of(c) + TRACKING).sum();
    units * size * if style.is_bold() { BOLD } else { 1.0 }
}

fn units_of(c: char) -> f64 {
    let ascii = (c as usize).checked_sub(32).and_then(|at| WIDTHS.get(at));
    match (ascii, c) {
        (Some(&width), _) => f64::from(width) / 1000.0,
        (None, '·') => 0.3,
        // Other Latin, Greek and Cyrillic letters. All remaining characters count as one em.
        (None, '\u{a0}'..='\u{5ff}') => 0.68,
        _ => 1.0,
    }
}

/// Returns the first style in which a text fits on one line, or else the last.
pub fn fitting_style(text: &str, width: f64, styles: &[TextStyle]) -> TextStyle {
    let fitting = styles.iter().find(|style| width_of(text, **style) <= width);
    fitting.or(styles.last()).copied().unwrap_or(T12)
}

/// Shortens a text in the middle to fit `width`. Draw a name with `Painter::name` instead.
pub fn fit(text: &str, width: f64, style: TextStyle) -> String {
    if width_of(text, style) <= width {
        return text.into();
    }
    // An image's name and tag say more than its registry.
    if let Some((_, image)) = text.rsplit_once('/').filter(|(_, image)| image.contains(':')) {
        let short = format!("…/{image}");
        if !text.contains([' ', '=']) && width_of(&short, style) <= width {
            return short;
        }
    }

    // The end is as long as the random suffix of a generated name.
    const END_LEN: usize = 5;
    let chars: Vec<char> = text.chars().collect();
    let tail = chars.len().saturating_sub(END_LEN);
    let end: String = chars[tail..].iter().collect();
    let room = width - width_of("…", style) - width_of(&end, style);
    let mut start = String::new();
    let mut used = 0.0;
    for &c in &chars[..tail] {
        used += width_of(c.encode_utf8(&mut [0; 4]), style);
        // A name that already has an ellipsis doesn't get a second one.
        if used > room || c == '…' {
            break;
        }
        start.push(c);
    }
    if start.is_empty() { first_of(text, width, style) } else { format!("{start}…{end}") }
}

/// Truncates a text at the end to fit `width`.
pub fn begin(text: &str, width: f64, style: TextStyle) -> String {
    if width_of(text, style) <= width { text.into() } else { first_of(text, width, style) }
}

/// Returns the longest prefix that fits `width` together with an ellipsis.
fn first_of(text: &str, width: f64, style: TextStyle) -> String {
    let mut out = String::new();
    let mut used = width_of("…", style);
    for c in text.chars() {
        used += width_of(c.encode_utf8(&mut [0; 4]), style);
        if used > width {
            break;
        }
        out.push(c);
    }
    if out.is_empty() || out.ends_with('…') { out } else { out + "…" }
}

/// Wraps a text into at most `most` lines of `width`, shortening the last one if needed.
pub fn lines(text: &str, width: f64, style: TextStyle, most: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let last = lines.last_mut().expect("lines is never empty");
        let longer = if last.is_empty() { word.to_owned() } else { format!("{last} {word}") };
        if last.is_empty() || width_of(&longer, style) <= width || lines.len() == most {
            *lines.last_mut().expect("lines is never empty") = longer;
        } else {
            lines.push(word.into());
        }
    }
    lines.iter().map(|line| fit(line, width, style)).collect()
}

/// Breaks a text into at most `lines_max` lines: between words, or else between the parts of a
/// name.
pub fn break_lines(text: &str, width: f64, style: TextStyle, lines_max: usize) -> Vec<String> {
    let fits = |text: &str| width_of(text.trim_end(), style) <= width + ROUNDING;
    let words = text.split_inclusive(' ');
    let pieces = words.flat_map(|word| if fits(word) { vec![word] } else { parts_of(word) });

    let mut lines: Vec<String> = Vec::new();
    for piece in pieces {
        let is_last = lines.len() >= lines_max;
        match lines.last_mut() {
            Some(line) if is_last || fits(&format!("{line}{piece}")) => line.push_str(piece),
            _ => lines.push(piece.into()),
        }
    }
    lines
}

/// Splits a name after its punctuation and before its capitals.
fn parts_of(name: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (before, (index, next)) in name.chars().zip(name.char_indices().skip(1)) {
        let follows_punctuation = "-/:.".contains(before) && next != '…' && next != ' ';
        if follows_punctuation || (before.is_lowercase() && next.is_uppercase()) {
            parts.push(&name[start..index]);
            start = index;
        }
    }
    parts.push(&name[start..]);
    parts
}

/// Returns the distance between the lines of a name that wraps.
pub fn name_pitch(style: TextStyle) -> f64 {
    style.size() * 1.1
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, width: f64, want: &str) {
        assert_eq!(fit(text, width, T12), want);
        assert!(width_of(want, T12) <= width);
    }

    #[test]
    fn a_text_that_fits_stays() {
        check("web-…x7k2p", 90.0, "web-…x7k2p");
    }
    #[test]
    fn the_end_of_a_pod_stays() {
        check("storefront-…x7k2p", 78.0, "storef…x7k2p");
    }
    #[test]
    fn the_end_of_a_name_stays() {
        check("gke-cluster-default-pool-node-12", 94.0, "gke-clus…de-12");
    }
    #[test]
    fn an_image_loses_its_registry() {
        check("registry.example/shop/checkout:1.4", 110.0, "…/checkout:1.4");
    }
    #[test]
    fn the_beginning_of_a_workload_stays() {
        assert_eq!(begin("metrics-server", 90.0, T12), "metrics-server");
        assert_eq!(begin("ingress-nginx-controller", 94.0, T12), "ingress-nginx-…");
    }
    #[test]
    fn a_tiny_width_keeps_what_fits() {
        check("node-1", 20.0, "n…");
        check("名前名前名前", 30.0, "名…");
        check("node-1", 5.0, "");
    }
    #[test]
    fn sentences_break_between_words() {
        let all = lines("the disk is made where the pod will run", 104.0, T12, 3);
        assert_eq!(all, ["the disk is made", "where the pod will", "run"]);
        assert_eq!(lines("one two three four five six", 40.0, T12, 1).len(), 1);
    }
}
