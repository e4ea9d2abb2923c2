//! Links a manifest in Details to the diagram, although neither component contains the other.
//!
//! The diagram's layout can change with every frame. Passing it through the page's state would render
//! the whole page twice, so the canvas announces it here.

use std::cell::RefCell;

use protocol::Key;
use yew::prelude::*;

use super::{DrawnDiagram, ManifestPane};
use crate::page::ShownManifest;

thread_local! {
    static DIAGRAM: RefCell<Option<DrawnDiagram>> = const { RefCell::new(None) };
    static LISTENER: RefCell<Option<UseForceUpdateHandle>> = const { RefCell::new(None) };
}

/// Properties of [`AnnounceDiagram`].
#[derive(PartialEq, Properties)]
pub struct AnnounceDiagramProps {
    /// The diagram on screen.
    pub diagram: DrawnDiagram,
}

/// Offers a diagram to the [`DetachedManifest`], for as long as it's mounted.
#[component]
pub fn AnnounceDiagram(props: &AnnounceDiagramProps) -> Html {
    use_effect_with(props.diagram.clone(), |diagram| {
        announce(Some(diagram.clone()));
        || announce(None)
    });
    Html::default()
}

fn announce(diagram: Option<DrawnDiagram>) {
    DIAGRAM.set(diagram);
    if let Some(listener) = LISTENER.with_borrow(Clone::clone) {
        listener.force_update();
    }
}

/// Properties of [`DetachedManifest`].
#[derive(PartialEq, Properties)]
pub struct DetachedManifestProps {
    /// The page's part of the state.
    pub state: ShownManifest,
    /// The selected object.
    pub selected: Option<Key>,
}

/// Renders a manifest outside the canvas. It works without a diagram too.
#[component]
pub fn DetachedManifest(props: &DetachedManifestProps) -> Html {
    let listener = use_force_update();
    use_effect_with((), move |()| {
        // The diagram may have been announced since this component was rendered.
        listener.force_update();
        LISTENER.set(Some(listener));
        || LISTENER.set(None)
    });

    let diagram = DIAGRAM.with_borrow(Clone::clone).unwrap_or_default();
    html! { <ManifestPane state={props.state.clone()} {diagram} selected={props.selected.clone()} /> }
}
