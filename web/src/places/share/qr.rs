//! QR codes of links.

use i18n::t;
use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use super::LocalAddress;
use crate::gate::Cleared;
use crate::gate::save::save_text;

/// The longest link that gets a QR code. Cameras can't read denser codes.
const QR_LENGTH_MAX: usize = 1_300;
/// The width of the empty border that scanners need, in modules.
const QUIET_ZONE: i32 = 2;
/// The size of a module in a saved file, in pixels.
const MODULE_PX: i32 = 8;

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
    path_data: String,
}

impl QrPath {
    /// Encodes a link. Returns `None` if it's too long to scan.
    pub fn of(link: &Cleared) -> Option<QrPath> {
        if link.len() > QR_LENGTH_MAX {
            return None;
        }

        let code = QrCode::encode_text(link, QrCodeEcc::Low).ok()?;
        let size = code.size();
        let mut path_data = String::new();
        for y in 0..size {
            for x in (0..size).filter(|x| code.get_module(*x, y)) {
                path_data += &format!("M{x} {y}h1v1h-1z");
            }
        }
        Some(QrPath { size, path_data })
    }

    /// Returns the number of modules per side, including the quiet zone.
    fn side(&self) -> i32 {
        self.size + 2 * QUIET_ZONE
    }

    fn view_box(&self) -> String {
        format!("-{QUIET_ZONE} -{QUIET_ZONE} {0} {0}", self.side())
    }

    /// Renders the code.
    pub fn svg(self) -> Html {
        html! {
            <svg viewBox={self.view_box()} shape-rendering="crispEdges" role="img" aria-label={t!("web-share-qr")}>
                <path d={self.path_data} />
            </svg>
        }
    }

    /// Returns a standalone SVG file with a white background.
    fn file(&self) -> String {
        let side = self.side();
        let view_box = self.view_box();
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{view_box}\" width=\"{0}\" height=\"{0}\" \
             shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M-{QUIET_ZONE} -{QUIET_ZONE}h{side}v{side}h-{side}z\"/><path d=\"{1}\"/></svg>\n",
            side * MODULE_PX,
            self.path_data
        )
    }
}

/// Renders a link's QR code with a caption, or nothing if the link is too long to scan. A link
/// that no other device can open gets a hint instead.
pub fn qr_code(link: &Cleared, caption: &str) -> Html {
    if let Some(address) = LocalAddress::of(link) {
        return address.hint();
    }

    let Some(code) = QrPath::of(link) else { return Html::default() };
    html! {
        <figure class="scan">
            { code.svg() }
            <figcaption class="note quiet">{ caption.to_owned() }</figcaption>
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
