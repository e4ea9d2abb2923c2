//! The small pictures of the picker and of a lecture's overview. They are symbols of the topics, and
//! show no cluster's state.

use Shape::{Card, Path, Pod, Rect, Volume};
use protocol::SCENES;
use yew::prelude::*;

use crate::kit::icon;

/// An element of a picture that is 152 by 124 units. A string before its geometry is a CSS class.
#[derive(Clone, Copy)]
enum Shape {
    /// A rectangle's x, y, width, height and corner radius.
    Rect(&'static str, [u8; 5]),
    /// An SVG path.
    Path(&'static str, &'static str),
    /// A ready Pod's x, y and width.
    Pod([u8; 3]),
    /// A white box's x, y, width and height, with an icon in its center.
    Card(&'static str, [u8; 4]),
    /// A volume's x, y and height.
    Volume([u8; 3]),
}

/// Renders the picture of the scene with this index, or of a slide that has only text. The user's
/// own scenes get the picture of a cluster.
pub fn thumbnail(scene: Option<usize>) -> Html {
    match scene {
        Some(index) => picture(SCENES.get(index).copied().unwrap_or("cluster")),
        None => svg(vec![Path("text", "M28 36h96M28 54h96M28 72h96M28 90h56")]),
    }
}

/// Renders the picture of a scene, or of a view that no scene is about.
pub fn picture(name: &str) -> Html {
    let shapes = of_resource(name).or_else(|| of_application(name)).or_else(|| of_view(name));
    svg(shapes.map_or_else(|| of_component(name), <[Shape]>::to_vec))
}

fn svg(shapes: Vec<Shape>) -> Html {
    html! { <svg class="thumbnail" viewBox="0 0 152 124" aria-hidden="true">{ for shapes.into_iter().map(draw) }</svg> }
}

/// Returns the cluster, with one component highlighted.
fn of_component(scene: &str) -> Vec<Shape> {
    const COMPONENTS: [(&str, [u8; 5]); 9] = [
        ("controller-manager", [10, 10, 30, 22, 4]),
        ("scheduler", [44, 10, 30, 22, 4]),
        ("cloud-controller-manager", [78, 10, 30, 22, 4]),
        ("etcd", [112, 10, 30, 22, 4]),
        ("api-server", [10, 41, 132, 17, 4]),
        ("kubelet", [14, 71, 26, 16, 4]),
        ("kube-proxy", [44, 71, 26, 16, 4]),
        ("kubelet", [82, 71, 26, 16, 4]),
        ("kube-proxy", [112, 71, 26, 16, 4]),
    ];

    let class = |name| match scene {
        "cluster" => "steel",
        _ if name == scene => "accent",
        _ => "muted",
    };

    let mut shapes = vec![
        Rect("tray", [10, 66, 64, 49, 6]),
        Rect("tray", [78, 66, 64, 49, 6]),
        Path("line", "M26 32v40M58 32v40M94 32v40M126 32v40"),
        Pod([20, 92, 44]),
        Pod([88, 92, 44]),
    ];
    shapes.extend(COMPONENTS.map(|(name, area)| Rect(class(name), area)));
    shapes
}

fn of_resource(scene: &str) -> Option<&'static [Shape]> {
    Some(match scene {
        "labels" => &[
            Rect("selected", [6, 58, 96, 58, 8]),
            Path("request", "M56 38v12H30v16M76 38v28"),
            Card(icon::SERVICE, [40, 10, 72, 28]),
            Pod([11, 66, 38]),
            Pod([57, 66, 38]),
            Pod([107, 66, 38]),
            Rect("accent", [15, 92, 30, 13, 3]),
            Rect("accent", [61, 92, 30, 13, 3]),
            Path("accent", "m116 96 29 6-3 13-29-6z"),
        ],
        "pod" => &[
            Rect("card", [10, 12, 132, 100, 24]),
            Rect("muted", [26, 28, 26, 18, 5]),
            Rect("ready", [54, 53, 74, 18, 5]),
            Rect("ready", [70, 78, 58, 18, 5]),
        ],
        "deployment" => &[
            Path("line", "M60 38v12H41v8M92 38v12h19v8"),
            Card(icon::DEPLOYMENT, [40, 10, 72, 28]),
            Rect("tray", [10, 58, 62, 56, 6]),
            Rect("selected", [80, 58, 62, 56, 6]),
            Pod([17, 65, 48]),
            Rect("empty", [17, 89, 48, 18, 9]),
            Pod([87, 65, 48]),
            Pod([87, 89, 48]),
        ],
        "daemonset" => &[
            Rect("tray", [10, 56, 42, 58, 6]),
            Rect("tray", [55, 56, 42, 58, 6]),
            Rect("tray", [100, 56, 42, 58, 6]),
            Path("line", "M31 38v30M76 38v30M121 38v30"),
            Card(icon::DAEMON_SET, [10, 10, 132, 28]),
            Pod([13, 68, 36]),
            Pod([58, 68, 36]),
            Pod([103, 68, 36]),
            Rect("muted", [10, 100, 42, 14, 5]),
            Rect("muted", [55, 100, 42, 14, 5]),
            Rect("muted", [100, 100, 42, 14, 5]),
        ],
        "statefulset" => &[
            Path("line", "M30 38v44M76 38v44M122 38v44"),
            Card(icon::STATEFUL_SET, [10, 10, 132, 28]),
            Pod([11, 50, 38]),
            Pod([57, 50, 38]),
            Pod([103, 50, 38]),
            Volume([14, 84, 24]),
            Volume([60, 84, 24]),
            Volume([106, 84, 24]),
        ],
        "job" => &[
            Path("line", "M30 38v14M76 38v14M122 38v14"),
            Card(icon::JOB, [10, 10, 132, 28]),
            Rect("current", [10, 52, 40, 40, 8]),
            Rect("current", [56, 52, 40, 40, 8]),
            Rect("card", [102, 52, 40, 40, 8]),
            Path("done", "m23 72 5 5 9-10M69 72l5 5 9-10"),
            Rect("ready", [115, 65, 14, 14, 7]),
            Rect("tray", [10, 102, 132, 10, 5]),
            Rect("ready", [10, 102, 86, 10, 5]),
        ],
        "service" => &[
            Path("request", "M56 62h38M74 62V22h20M74 62v40h20"),
            Card(icon::SERVICE, [10, 40, 46, 44]),
            Pod([94, 13, 48]),
            Pod([94, 53, 48]),
            Pod([94, 93, 48]),
        ],
        "ingress" => &[
            Path("request", "M42 62h11M108 32H53v60h55"),
            Card(icon::INGRESS, [8, 42, 34, 40]),
            Card(icon::SERVICE, [64, 17, 32, 30]),
            Card(icon::SERVICE, [64, 77, 32, 30]),
            Pod([108, 23, 36]),
            Pod([108, 83, 36]),
        ],
        "configmap" => &[
            Rect("card", [66, 14, 76, 96, 18]),
            Path("line", "M48 44h28M48 80h28"),
            Card(icon::FILE, [8, 28, 40, 68]),
            Rect("current", [76, 30, 58, 28, 5]),
            Rect("stale", [76, 66, 58, 28, 5]),
            Path("text", "M90 44h30M90 80h22"),
        ],
        "secret" => &[
            Rect("card", [66, 14, 76, 96, 18]),
            Path("line", "M48 44h28M48 80h28"),
            Card(icon::LOCK, [8, 28, 40, 68]),
            Rect("current", [76, 30, 58, 28, 5]),
            Rect("stale", [76, 66, 58, 28, 5]),
            Path(
                "text",
                "M92 44h.1M101 44h.1M110 44h.1M119 44h.1M92 80h.1M101 80h.1M110 80h.1M119 80h.1",
            ),
        ],
        "storage" => &[
            Path("request", "M48 82h12M92 62h16"),
            Rect("empty", [8, 33, 40, 18, 9]),
            Pod([8, 73, 40]),
            Card(icon::VOLUME, [60, 28, 32, 68]),
            Volume([108, 34, 56]),
        ],
        "namespace" => &[
            Rect("tray", [9, 10, 64, 104, 6]),
            Rect("tray", [79, 10, 64, 104, 6]),
            Path("line", "M41 60v26M111 60v26"),
            Card(icon::SERVICE, [19, 28, 44, 32]),
            Card(icon::SERVICE, [89, 28, 44, 32]),
            Pod([19, 84, 44]),
            Pod([89, 84, 44]),
        ],
        _ => return None,
    })
}

/// Returns a picture for the lecture "Running an application".
fn of_application(scene: &str) -> Option<&'static [Shape]> {
    Some(match scene {
        "containers" => &[
            Path("line", "M56 62h38M74 62V22h20M74 62v40h20"),
            Rect("accent", [10, 36, 46, 15, 3]),
            Rect("steel", [10, 54, 46, 15, 3]),
            Rect("steel", [10, 72, 46, 15, 3]),
            Pod([94, 13, 48]),
            Pod([94, 53, 48]),
            Pod([94, 93, 48]),
        ],
        "manifests" => &[
            Path("line", "M74 62h24M86 62V32h12M86 62v30h12"),
            Rect("card", [10, 14, 64, 96, 5]),
            Rect("selected", [16, 62, 52, 18, 3]),
            Path("text", "M22 31h38M22 50h24M30 71h28M30 93h20"),
            Pod([98, 23, 44]),
            Pod([98, 53, 44]),
            Pod([98, 83, 44]),
        ],
        "probes" => &[
            Rect("card", [10, 12, 132, 100, 24]),
            Path("done", "M26 48h28l8-20 14 38 9-18h41"),
            Rect("current", [26, 78, 46, 18, 5]),
            Rect("stale", [80, 78, 46, 18, 5]),
        ],
        "resources" => &[
            Rect("tray", [14, 10, 56, 104, 6]),
            Rect("tray", [82, 10, 56, 104, 6]),
            Rect("current", [20, 72, 44, 36, 5]),
            Rect("current", [20, 44, 44, 23, 5]),
            Rect("empty", [20, 16, 44, 23, 5]),
            Rect("stale", [88, 32, 44, 76, 5]),
            Path("schedule", "M82 32h56"),
        ],
        "service-types" => &[
            Rect("tray", [44, 10, 100, 104, 6]),
            Path("request", "M8 62h54M77 46V31h23M77 78v15h23"),
            Rect("accent", [37, 53, 14, 18, 3]),
            Card(icon::SERVICE, [60, 46, 34, 32]),
            Pod([100, 22, 38]),
            Pod([100, 84, 38]),
        ],
        "autoscaling" => &[
            Path("request", "M12 76C60 76 70 22 140 18"),
            Card(icon::GAUGE, [11, 10, 38, 32]),
            Pod([11, 96, 38]),
            Pod([57, 96, 38]),
            Pod([57, 73, 38]),
            Pod([103, 96, 38]),
            Pod([103, 73, 38]),
            Pod([103, 50, 38]),
        ],
        "network-policy" => &[
            Rect("selected", [84, 14, 60, 96, 8]),
            Path("request", "M48 39h46"),
            Path("line", "M48 85h18"),
            Path("symbol", "m66 79 12 12m0-12-12 12"),
            Pod([8, 30, 40]),
            Pod([8, 76, 40]),
            Pod([94, 30, 40]),
            Card(icon::FENCE, [94, 68, 40, 32]),
        ],
        "rbac" => &[
            Path("line", "M48 62h18"),
            Card(icon::KEY, [8, 42, 40, 40]),
            Rect("card", [66, 14, 76, 96, 5]),
            Path("text", "M78 34h22M78 62h22M78 90h26"),
            Path("done", "m116 34 5 5 9-10M116 62l5 5 9-10"),
            Path("symbol", "m117 84 12 12m0-12-12 12"),
        ],
        _ => return None,
    })
}

/// Returns the picture of a view that no scene is about.
fn of_view(name: &str) -> Option<&'static [Shape]> {
    Some(match name {
        "cronjob" => &[
            Path("line", "M30 36v12M76 36v12M122 36v12"),
            Rect("steel", [10, 10, 132, 26, 5]),
            Path("schedule", "M18 23h116M30 20v6M76 20v6M122 20v6"),
            Rect("card", [10, 48, 40, 66, 5]),
            Rect("card", [56, 48, 40, 66, 5]),
            Rect("card", [102, 48, 40, 66, 5]),
            Path(
                "done",
                "m23 69 5 5 9-10M23 95l5 5 9-10M69 69l5 5 9-10M69 95l5 5 9-10M115 69l5 5 9-10",
            ),
            Rect("ready", [115, 88, 14, 14, 7]),
        ],
        "application" => &[
            Path("request", "M44 62h12M96 62h6V32h6M102 62v30h6"),
            Card(icon::INGRESS, [8, 44, 36, 36]),
            Card(icon::DEPLOYMENT, [56, 44, 40, 36]),
            Card(icon::DEPLOYMENT, [108, 14, 36, 36]),
            Card(icon::VOLUME, [108, 74, 36, 36]),
        ],
        "all-nodes" => &[
            Rect("tray", [10, 10, 132, 104, 6]),
            Path("cells", "M28 28h110M28 51h110M28 74h60M124 74h10M28 97h110"),
            Rect("stale", [93, 67, 14, 14, 7]),
        ],
        "pod-timeline" => &[
            Path("line", "M14 12v100h126"),
            Rect("steel", [22, 16, 30, 16, 4]),
            Rect("accent", [46, 39, 36, 16, 4]),
            Rect("muted", [70, 62, 40, 16, 4]),
            Rect("ready", [102, 85, 38, 16, 4]),
        ],
        "request-path" => &[
            Path("request", "M52 28h72v34H28v34h70"),
            Pod([10, 19, 42]),
            Rect("steel", [78, 17, 30, 22, 4]),
            Card(icon::SERVICE, [56, 47, 40, 30]),
            Rect("steel", [44, 85, 30, 22, 4]),
            Pod([98, 87, 44]),
        ],
        "table" => &[
            Rect("card", [10, 12, 132, 100, 6]),
            Rect("steel", [10, 12, 132, 22, 6]),
            Path(
                "text",
                "M24 52h40M84 52h16M118 52h10M24 73h30M84 73h16M118 73h10M24 94h36M84 94h16M118 94h10",
            ),
        ],
        "resilience" => &[
            Card(icon::SHIELD, [8, 42, 40, 40]),
            Rect("current", [58, 14, 86, 28, 5]),
            Rect("stale", [58, 48, 86, 28, 5]),
            Rect("current", [58, 82, 86, 28, 5]),
            Path("done", "m68 28 5 5 9-10M68 96l5 5 9-10"),
            Path("symbol", "m69 56 12 12m0-12-12 12"),
        ],
        "tree" => &[
            Path("line", "M26 32v69h22M26 49h22M26 75h22"),
            Rect("steel", [14, 12, 70, 20, 4]),
            Pod([48, 40, 88]),
            Pod([48, 66, 72]),
            Pod([48, 92, 80]),
        ],
        _ => return None,
    })
}

fn draw(shape: Shape) -> Html {
    match shape {
        Rect(class, area) => {
            let [x, y, width, height, rx] = area.map(|length| length.to_string());
            html! { <rect {class} {x} {y} {width} {height} {rx} /> }
        }
        Path(class, d) => html! { <path {class} {d} /> },
        Pod([x, y, width]) => {
            let parts =
                [Rect("card", [x, y, width, 18, 9]), Rect("ready", [x + 6, y + 5, 8, 8, 4])];
            parts.into_iter().map(draw).collect()
        }
        Card(d, [x, y, width, height]) => {
            let transform =
                format!("translate({} {}) scale(.75)", x + width / 2 - 9, y + height / 2 - 9);
            html! { <>{ draw(Rect("card", [x, y, width, height, 5])) }<path class="symbol" {d} {transform} /></> }
        }
        Volume([x, y, height]) => {
            let d = format!(
                "M{x} {y}a16 6 0 0 1 32 0v{height}a16 6 0 0 1-32 0zM{x} {y}a16 6 0 0 0 32 0"
            );
            html! { <path class="card" {d} /> }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_scene_after_the_components_has_its_own_picture() {
        for name in &SCENES[protocol::COMPONENT_SCENES.end..] {
            assert!(of_resource(name).or_else(|| of_application(name)).is_some(), "{name}");
        }
    }
}
