//! Status icons. Each status has its own shape, so that color isn't needed to tell them apart.

use protocol::StatusIcon;
use yew::prelude::*;

/// Returns the CSS class that colors a status icon and its container.
pub fn class(mark: StatusIcon) -> &'static str {
    match mark {
        StatusIcon::Ready => "is-ready",
        StatusIcon::NotReady => "is-notready",
        StatusIcon::Pending => "is-pending",
        StatusIcon::Creating => "is-creating",
        StatusIcon::CrashLoop => "is-crash",
        StatusIcon::Terminating => "is-terminating",
        StatusIcon::Succeeded => "is-succeeded",
        StatusIcon::Failed => "is-failed",
        StatusIcon::Unknown => "is-unknown",
        StatusIcon::Off => "is-off",
        StatusIcon::Plain => "is-plain",
    }
}

/// Renders an icon of radius 6 centered on (0, 0). It's a single path, so a status change only
/// updates two attributes.
pub fn shape(mark: StatusIcon) -> Html {
    if mark == StatusIcon::Plain {
        return Html::default();
    }
    html! { <path class={classes!("mark", class(mark))} d={outline(mark)} /> }
}

/// Returns an icon's SVG path. Filled icons use the even-odd rule; the others are stroked.
fn outline(mark: StatusIcon) -> &'static str {
    match mark {
        StatusIcon::Ready => "M-5.5 0A5.5 5.5 0 1 0 5.5 0 5.5 5.5 0 1 0-5.5 0Z",
        StatusIcon::NotReady => {
            "M-5.8 0A5.8 5.8 0 1 0 5.8 0 5.8 5.8 0 1 0-5.8 0ZM-4.2 0A4.2 4.2 0 1 0 4.2 0 4.2 4.2 0 1 0-4.2 0Z\
             M0-4.2A4.2 4.2 0 0 1 0 4.2Z"
        }
        StatusIcon::Creating => {
            "M-5.8 0A5.8 5.8 0 1 0 5.8 0 5.8 5.8 0 1 0-5.8 0ZM-4.2 0A4.2 4.2 0 1 0 4.2 0 4.2 4.2 0 1 0-4.2 0Z\
             M0 0V-4.2A4.2 4.2 0 0 1 4.2 0Z"
        }
        StatusIcon::Pending => "M-5 0A5 5 0 1 0 5 0 5 5 0 1 0-5 0Z",
        StatusIcon::CrashLoop => "M0-6 6.2 5H-6.2Z",
        StatusIcon::Terminating => "M-5 0A5 5 0 1 0 5 0 5 5 0 1 0-5 0ZM-4 2 2-4M-2.5 4.3 4.3-2.5",
        StatusIcon::Succeeded => "M-5-5H5V5H-5Z",
        StatusIcon::Failed => {
            "M-5.5-3.5-3.5-5.5 0-2 3.5-5.5 5.5-3.5 2 0 5.5 3.5 3.5 5.5 0 2-3.5 5.5-5.5 3.5-2 0Z"
        }
        StatusIcon::Unknown => "M-3-2.5C-3-6.5 3-6.5 3-2.5 3 0 0 0 0 2.6M0 5.2V5.3",
        StatusIcon::Off => "M-5 0A5 5 0 1 0 5 0 5 5 0 1 0-5 0ZM-3.5 3.5 3.5-3.5",
        StatusIcon::Plain => "",
    }
}

/// Properties of [`Symbol`].
#[derive(Clone, PartialEq, Properties)]
pub struct SymbolProps {
    /// The status to show.
    pub mark: StatusIcon,
}

/// Renders a status icon inline with text.
#[component]
pub fn Symbol(props: &SymbolProps) -> Html {
    if props.mark == StatusIcon::Plain {
        return Html::default();
    }
    html! {
        <svg class="symbol" viewBox="-7 -7 14 14" width="14" height="14" aria-hidden="true">
            { shape(props.mark) }
        </svg>
    }
}
