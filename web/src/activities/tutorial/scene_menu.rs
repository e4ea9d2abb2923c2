//! The menu that chooses the scene of the current section, and the scenes' names and icons.

use i18n::t;
use protocol::{ChapterScene, FIRST_OWN_SCENE, SCENES, SceneAddress};
use yew::prelude::*;

use crate::kit::icon;
use crate::kit::select::Select;
use crate::page::{Action, Bus, TutorialAction};

/// The value of the option that shows no scene.
const OWN_CLUSTER: &str = "own";

/// Renders the menu. `current` is the scene on screen, `own_scenes` are the chapter's, and `bus` is that
/// of the tutorial's page.
pub fn scene_menu(current: Option<usize>, own_scenes: &[ChapterScene], bus: &Bus) -> Html {
    let value_of = |scene: usize| match SCENES.get(scene) {
        Some(name) => AttrValue::from(*name),
        None => AttrValue::from(scene.to_string()),
    };
    let title_of = |scene: usize| match scene.checked_sub(FIRST_OWN_SCENE) {
        Some(index) => own_scenes.get(index).map(|it| it.title.clone()).unwrap_or_default(),
        None => t!("web-notes-topic", name = SCENES[scene]),
    };

    let scenes = (FIRST_OWN_SCENE..FIRST_OWN_SCENE + own_scenes.len()).chain(0..FIRST_OWN_SCENE);
    let scenes = scenes.map(|scene| (value_of(scene), AttrValue::from(title_of(scene))));
    let own = (OWN_CLUSTER.into(), t!("web-notes-own-cluster").into());
    let options: Vec<(AttrValue, AttrValue)> = std::iter::once(own).chain(scenes).collect();
    let value = current.map_or(AttrValue::from(OWN_CLUSTER), value_of);

    let onchoose = bus.act.reform(|value: String| {
        let scene = value.parse::<usize>().ok().or_else(|| SceneAddress::find(&value));
        Action::Tutorial(TutorialAction::ChooseScene(scene))
    });
    let label = match current {
        Some(scene) => t!("web-notes-scene", title = title_of(scene)),
        None => t!("web-notes-show-scene").into(),
    };

    html! {
        <span class="scene-menu">
            <span class="more" aria-hidden="true"><span>{ label }</span></span>
            <Select label={t!("web-notes-scene-menu")} {options} {value} {onchoose} />
        </span>
    }
}

/// Returns the icon of a scene.
pub fn icon_of(scene: usize) -> &'static str {
    let Some(&name) = SCENES.get(scene) else { return icon::PLAY };
    match name {
        "cluster" => icon::NODE,
        "labels" => icon::TAG,
        "pod" | "probes" => icon::POD,
        "deployment" => icon::DEPLOYMENT,
        "daemonset" => icon::DAEMON_SET,
        "statefulset" => icon::STATEFUL_SET,
        "job" => icon::JOB,
        "service" | "service-types" => icon::SERVICE,
        "ingress" => icon::INGRESS,
        "configmap" | "manifests" => icon::FILE,
        "secret" => icon::LOCK,
        "storage" => icon::VOLUME,
        "namespace" => icon::NAMESPACE,
        "containers" => icon::IMAGE,
        "resources" => icon::BARS,
        "autoscaling" => icon::GAUGE,
        "network-policy" => icon::FENCE,
        "rbac" => icon::KEY,
        _ => icon::COMPONENT,
    }
}
