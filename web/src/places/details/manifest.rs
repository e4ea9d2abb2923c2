//! The Manifest section: the YAML of the selected object, or else of the diagram's subject.

use std::rc::Rc;

use i18n::t;
use protocol::Inspection;
use yew::prelude::*;

use super::sections::Section;
use crate::page::{Action, Bus, ShownManifest};
use crate::widgets::manifest::DetachedManifest;

/// Properties of [`ManifestSection`].
#[derive(PartialEq, Properties)]
pub struct ManifestSectionProps {
    /// The live manifest, if there is one.
    pub state: Option<ShownManifest>,
    /// The selected object.
    pub inspection: Option<Rc<Inspection>>,
    /// Whether the user has unfolded the section.
    pub is_open: bool,
}

/// Renders the section while it's unfolded.
#[component]
pub fn ManifestSection(props: &ManifestSectionProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let inspection = props.inspection.as_deref();

    let lines = match (inspection, props.state.clone()) {
        _ if !props.is_open => return Html::default(),
        (Some(inspection), _) if inspection.gone && !inspection.yaml.is_empty() => {
            last_known(inspection, &bus)
        }
        (_, Some(state)) if state.is_open => {
            html! { <DetachedManifest {state} selected={inspection.map(|inspection| inspection.key.clone())} /> }
        }
        _ => return Html::default(),
    };
    let managed_fields = inspection.map_or("", |inspection| &inspection.managed);

    html! {
        <div class="manifest-section">
            { Section::Manifest.heading(Html::default()) }
            { lines }
            if !managed_fields.is_empty() {
                <details class="manifest-end"><summary class="more">{ "managedFields" }</summary><pre class="said">{ managed_fields }</pre></details>
            }
        </div>
    }
}

/// Renders the YAML that a deleted object had. The values of a Secret stay masked.
fn last_known(inspection: &Inspection, bus: &Bus) -> Html {
    if let Some(masked) = &inspection.masked_yaml {
        return html! { <pre class="said">{ masked }</pre> };
    }

    let text = inspection.yaml.clone();
    let onclick = bus.act.reform(move |_| Action::Edit(text.clone()));
    html! {
        <>
            <button type="button" class="button soft" {onclick}>{ t!("web-details-edit") }</button>
            <pre class="said">{ &inspection.yaml }</pre>
        </>
    }
}
