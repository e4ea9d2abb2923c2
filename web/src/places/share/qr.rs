//! QR codes of links.

use i18n::t;
use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use super::LocalAddress;
use crate::gate::Cleared;
use crate::gate::save::save_text;

/// The longest link that gets a QR code. Cameras can't read denser codes.
const QR_LENGTH_MAX: usize = 1_300;

/// Renders a link's QR code with a button to download it, or the reason that it has none.
pub(super) fn qr_section(link: &Cleared) -> Html {
    if let Some(address) = LocalAddress::of(link) {
        return address.explanation();
    }
    if link.len() > QR_LENGTH_MAX {
        return html! { <p>{ t!("web-share-qr-too-long") }</p> };
    }

    let saved = link.clone();
    let save = move |_| {
        if let Some(code) = QrPath::of(&saved) {
            // The browser reports a blocked download itself.
            let _ = save_text("orrery-link.svg", "image/svg+xml", &saved.wrap(|_| code.file()));
        }
    };
    html! {
        <div class="scans">
            { qr_code(link, t!("web-share-scan")) }
            <button type="button" class="button outlined" onclick={save}>{ t!("web-share-save-qr") }</button>
        </div>
    }
}

/// A QR code as an SVG path.
pub struct QrPath {
    /// The number of modules per side.
    pub size: i32,
    d: String,
}

impl QrPath {
    /// Encodes a link. Returns `None` if it's too long to scan.
    pub fn of(link: &Cleared) -> Option<QrPath> {
        if link.len() > QR_LENGTH_MAX {
            return None;
        }

        let code = QrCode::encode_text(link, QrCodeEcc::Low).ok()?;
        let size = code.size();
        let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
        let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
        Some(QrPath { size, d: dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect() })
    }

    /// Returns the `viewBox`, including the quiet zone that scanners need.
    fn view_box(&self) -> String {
        format!("-2 -2 {0} {0}", self.size + 4)
    }

    /// Renders the code.
    pub fn svg(self) -> Html {
        html! {
            <svg viewBox={self.view_box()} shape-rendering="crispEdges" role="img" aria-label={t!("web-share-qr")}>
                <path d={self.d} />
            </svg>
        }
    }

    /// Returns a standalone SVG file with a white background.
    fn file(&self) -> String {
        let (side, view_box) = (self.size + 4, self.view_box());
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{view_box}\" width=\"{0}\" height=\"{0}\" \
             shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M-2 -2h{side}v{side}h-{side}z\"/><path d=\"{1}\"/></svg>\n",
            side * 8,
            self.d
        )
    }
}

/// Renders a link's QR code with a caption, or nothing if the link is too long to scan. A link
/// that no other device can open gets a hint instead.
pub fn qr_code(link: &Cleared, words: &str) -> Html {
    if let Some(address) = LocalAddress::of(link) {
        return address.hint();
    }

    let Some(code) = QrPath::of(link) else { return Html::default() };
    html! {
        <figure class="scan">
            { code.svg() }
            <figcaption class="note quiet">{ words.to_owned() }</figcaption>
        </figure>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_short_links_get_a_qr_code() {
        let code = QrPath::of(&Cleared::without_run("https://orrery.example/#lesson/labels"))
            .expect("it is short");
        let file = code.file();
        assert!(file.starts_with("<svg ") && file.contains("M0 0h1v1h-1z"), "{file}");
        assert!(QrPath::of(&Cleared::without_run("x".repeat(QR_LENGTH_MAX + 1))).is_none());
    }
}
