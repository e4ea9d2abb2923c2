//! Takes over from the still of a scene that `web/loader/scene-preview.js` shows while the page loads.
//!
//! The loader describes its still in the global `orreryStill`, and keeps it on top until the page
//! sets `isDrawn` there. The reader can go to other stills meanwhile.
//!
//! The loader then passes on the order of the still's objects, removes the still and presses the queued
//! handle. The diagram keeps the still's layout until the next step or resize. Where that would make
//! its text smaller than 12 pixels and no tap is queued, the still fades into the screen's own layout.

use diagram::Size;
use i18n::t;
use js_sys::Reflect;
use protocol::SceneAddress;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::page::{Action, Bus, Notice, Page, PresentAction, Still};
use crate::platform::js::{global, property};
use crate::platform::window_events::use_window_event_while;

/// Opens the end of the still's stage, and tells the loader when that is drawn.
#[hook]
pub fn use_handover(page: &Page, bus: &Bus) {
    let description = global("orreryStill");
    let still = read_still(&description);
    let update = use_force_update();
    use_window_event_while(still.is_some(), "orrery-still", move |_| update.force_update());

    let is_open = page.activity.scene().is_some();
    let act = bus.act.clone();
    use_effect_with((still, is_open), move |_| {
        if is_open && still.is_some() {
            act.emit(Action::Present(PresentAction::Still(still)));
        }
    });

    if let Some(still) = still {
        // The loader reads this in its next animation frame. A plain object accepts any property.
        let _ = Reflect::set(&description, &"isDrawn".into(), &page.has_drawn(still).into());
    }

    // A still's scene was played and this one is restored, so their Pods may be in another order.
    let act = bus.act.clone();
    use_window_event_while(is_open, "orrery-arrange", move |event| {
        if let Some(arrangement) = property(&event, "detail").as_string() {
            act.emit(Action::Present(PresentAction::Arrange(arrangement)));
        }
    });

    let act = bus.act.clone();
    use_window_event_while(still.is_some(), "orrery-tap-failed", move |_| {
        act.emit(Action::toast(Notice::bad(t!("present-tap-failed"))));
    });

    // In a window of another size, such as a full screen, the diagram gets its own layout.
    let act = bus.act.clone();
    use_window_event_while(page.present.still.is_some(), "resize", move |_| {
        if global("orreryStill").is_undefined() {
            act.emit(Action::Present(PresentAction::Still(None)));
        }
    });
}

fn read_still(description: &JsValue) -> Option<Still> {
    if description.is_undefined() {
        return None;
    }

    let number = |name: &str| property(description, name).as_f64();
    let index = |name: &str| number(name).map(|number| number as usize);
    Some(Still {
        address: SceneAddress {
            scene: index("scene")?,
            step: index("step")?,
            stage: index("stage")?,
        },
        pane: number("width").zip(number("height")).map(|(w, h)| Size { w, h }),
        pick: index("pick"),
    })
}
