//! Asks for a reload once the site no longer has a file that this tab needs, as after a deployment.
//! `web/loader/deployment.js` finds that out.

use i18n::t;
use wasm_bindgen::prelude::wasm_bindgen;
use yew::prelude::*;

use crate::runs::saving_state::SavingState;

#[wasm_bindgen]
extern "C" {
    /// Loads the site's current build with the same run.
    #[wasm_bindgen(js_name = orreryReload)]
    fn reload();
}

/// Renders the notice for a simulator that still runs.
pub fn notice(saving: &SavingState, ondismiss: Callback<MouseEvent>) -> Html {
    html! {
        <aside class="news" aria-label={t!("web-outdated-title")}>
            <p role="alert">{ explanation(saving) }</p>
            <button type="button" class="button" onclick={ondismiss}>{ t!("web-outdated-later") }</button>
            { reload_button() }
        </aside>
    }
}

/// Renders what replaces the page if the simulator can't continue without the file.
pub fn window(saving: &SavingState) -> Html {
    html! {
        <main><section class="window crash" role="alertdialog" aria-labelledby="crash-title">
            <h1 id="crash-title">{ t!("web-outdated-title") }</h1>
            <p>{ explanation(saving) }{ " " }{ t!("web-outdated-repeat") }</p>
            <p>{ reload_button() }</p>
        </section></main>
    }
}

fn explanation(saving: &SavingState) -> String {
    let outcome =
        if saving.is_working() { t!("web-outdated-keeps") } else { t!("web-outdated-may-lose") };
    format!("{} {outcome}", t!("web-outdated-explanation"))
}

fn reload_button() -> Html {
    html! {
        <button type="button" class="button primary" onclick={|_| reload()}>{ t!("web-outdated-reload") }</button>
    }
}
