//! Line icons for the page's controls, as SVG paths in a 24 by 24 box.

use yew::prelude::*;

pub const APPLICATION: &str = "M2 9h6v6H2zM16 3h6v6h-6zM16 15h6v6h-6zM8 12h4M16 6h-4v12h4";
pub const BARS: &str = "M3 5h18v5H3zM3 14h18v5H3zM14 5v5M9 14v5";
pub const BOLT: &str = "M13 2 5 14h6l-1 8 9-12h-6z";
pub const CLOCK: &str = "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM12 7v5l3 2";
pub const CLOSE: &str = "M6 6l12 12M18 6 6 18";
pub const COMPONENT: &str = "M2 5h20v14H2zM6 10h6M6 14h9M18 9v.1";
pub const DAEMON_SET: &str = "M2 4h20v4H2zM5 8v7M12 8v7M19 8v7M2 15h20v5H2zM8.5 15v5M15.5 15v5";
pub const DEPLOYMENT: &str = "M2 7h8l2 3h10v11H2zM7 3h7l2 3h6M6 15.5h4M14 15.5h4";
pub const EXTERNAL: &str = "M9 6h9v9M18 6 6 18";
pub const FAST_FORWARD: &str = "M3 6l9 6-9 6zM13 6l9 6-9 6z";
pub const FENCE: &str =
    "M3 21V6l2-3 2 3v15zM10 21V6l2-3 2 3v15zM17 21V6l2-3 2 3v15zM7 12h3M14 12h3";
pub const FILE: &str = "M4 2h11l5 5v15H4zM8 10h8M8 14h8M8 18h5";
pub const FOLDER: &str = "M3 5h7l2 3h9v11H3z";
pub const GAUGE: &str = "M2 18a10 10 0 0 1 20 0zM12 18l5-7";
pub const GRID: &str = "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z";
pub const IMAGE: &str = "M3 4h18v16H3zM3 17l6-6 5 5 2-2 5 5M16 9v.1";
pub const INGRESS: &str = "M2 21v-9a10 10 0 0 1 20 0v9h-5v-9a5 5 0 0 0-10 0v9z";
pub const JOB: &str = "M2 5h14l6 7-6 7H2zM6 12l3 3 5-6";
pub const KEY: &str = "M12 12a5 5 0 1 0-10 0 5 5 0 0 0 10 0h10v4M18 12v4M7 12v.1";
pub const LEFT: &str = "M14 7l-5 5 5 5";
pub const LINK: &str =
    "M10 14a4 4 0 0 0 6 0l4-4a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6 0l-4 4a4 4 0 0 0 6 6l1-1";
pub const LOCK: &str = "M4 10h16v11H4zM8 10V7a4 4 0 0 1 8 0v3M12 14v3";
pub const MAXIMIZE: &str = "M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6";
pub const MORE: &str = "M4 11h2v2H4zM11 11h2v2h-2zM18 11h2v2h-2z";
pub const NAMESPACE: &str = "M3 8V3h5M16 3h5v5M21 16v5h-5M8 21H3v-5M7 8h5";
pub const NODE: &str = "M4 4v11M20 4v11M2 15h20v5H2z";
pub const PENCIL: &str = "M4 20l1-5L16 4l4 4L9 19zM13 7l4 4";
pub const PLAY: &str = "M7 4v16l13-8z";
pub const PLUS: &str = "M5 12h14M12 5v14";
pub const POD: &str = "M7 6h10a5 6 0 0 1 0 12H7A5 6 0 0 1 7 6zM8 10v4M12 10v4M16 10v4";
pub const PROMPT: &str = "M4 7l6 5-6 5M12 18h8";
pub const QR_CODE: &str = "M3 3h7v7H3zM14 3h7v7h-7zM3 14h7v7H3zM14 14h3v3h-3zM21 14v.1M21 21h-4";
pub const RESTORE: &str = "M20 10h-6V4M20 4l-6 6M4 14h6v6M4 20l6-6";
pub const RIGHT: &str = "M10 7l5 5-5 5";
pub const SERVICE: &str = "M1 5h22M3 5v15h3v-9h12v9h3V5M3 8h18";
pub const SHIELD: &str = "M12 2l8 3v6c0 5-3 9-8 11-5-2-8-6-8-11V5zM8 12l3 3 5-6";
pub const SLIDERS: &str = "M3 7h10M19 7h2M3 17h2M11 17h10M16 4a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM8 14a3 3 0 1 0 0 6 3 3 0 0 0 0-6z";
pub const SPLIT: &str = "M3 4h18v16H3zM12 4v16";
pub const STATEFUL_SET: &str = "M2 5h8l2 3h10v13H2zM7 17v-1M12 17v-3M17 17v-5";
pub const TABLE: &str = "M3 4h18v16H3zM3 10h18M3 15h18M9 4v16";
pub const TAG: &str = "M3 4h9l9 9-8 8-10-9zM8 8v.1";
pub const TIMELINE: &str = "M3 6h9M8 12h10M14 18h7";
pub const UP: &str = "M7 14l5-5 5 5";
pub const VOLUME: &str = "M3 6c0-4 18-4 18 0S3 10 3 6v12c0 4 18 4 18 0V6";

/// Renders a decorative icon in the current text color.
pub fn icon(path: &'static str) -> Html {
    html! { <svg class="glyph" viewBox="0 0 24 24" width="16" height="16" aria-hidden="true"><path d={path} /></svg> }
}
