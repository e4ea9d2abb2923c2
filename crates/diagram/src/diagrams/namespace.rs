//! Lays out the namespace diagram: the selected namespace with its Ingresses, Services, workloads
//! and quota, and the other namespaces beside it.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::{MARGIN, TOP, fact, omitted, places_by_severity, severity};
use crate::board::{Board, Slot};
use crate::marks::glyph_of;
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP_PITCH, PodStyle};
use crate::text::{fit, width_of};

/// The minimum height of a workload's box, and the vertical spacing of the boxes.
const FOLDER: (f64, f64) = (128.0, 140.0);
/// The maximum number of workloads drawn.
const FOLDERS_MAX: usize = 4;

/// Lays out the namespace diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let focus = board.focus.as_deref().and_then(|key| board.item(key));
    let Some(namespace) =
        focus.or_else(|| board.root(Kind::Namespace).map(|seat| &seat.item)).cloned()
    else {
        return scene;
    };
    let side = 224.0;
    let w = size.w - 2.0 * MARGIN - side - 24.0;
    let of = |kind: Kind| -> Vec<&Slot> { board.children(Some(&namespace.key), kind).collect() };
    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
    let (workloads, hidden) = places_by_severity(board, Some(&namespace.key), &kinds, FOLDERS_MAX);
    let rows = workloads.len().div_ceil(2).max(1) as f64;
    let needed = rows * FOLDER.1 + 260.0;
    let h = needed.max(size.h - TOP - 28.0);
    scene.item(&namespace, [MARGIN, TOP + 12.0, w, h, 4.0], "plotitem", |painter| {
        painter.plot(0.0, 0.0, w, h);
        painter.glyph("k-namespace", 14.0, 10.0, 22.0);
        painter.fitted(46.0, 28.0, w * 0.5, &namespace.label, "t20 b");
    });
    // Distribute spare height between the rows and inside the workload boxes.
    let extra = h - needed;
    let (above, more) = ((extra * 0.2).floor(), (extra * 0.3 / rows).floor());
    let hidden_services =
        services_and_ingresses(&mut scene, &namespace, &of, (&workloads, w, above));
    let left_out = left_out(board, hidden.len(), hidden_services);
    let top = TOP + 178.0 + above;
    let half = (w - 44.0) / 2.0;
    for item in hidden {
        scene.stand_in(&item.key, &namespace.key);
        for pod in board.children(Some(&item.key), Kind::Pod) {
            scene.stand_in(&pod.item.key, &namespace.key);
        }
    }
    for (i, item) in workloads.iter().enumerate() {
        let Some(item) = item else { continue };
        let x = MARGIN + 16.0 + (i % 2) as f64 * (half + 12.0);
        let y = top + (i / 2) as f64 * (FOLDER.1 + more);
        folder(&mut scene, board, item, [x, y, half, FOLDER.0 + more]);
    }
    if workloads.iter().all(Option::is_none) {
        scene.painter().text(MARGIN + w / 2.0, top + 60.0, t!("namespace-label-empty"), "t15 q m");
    }
    let foot = TOP + 12.0 + h;
    if !left_out.is_empty() {
        scene.painter().fitted(MARGIN + 16.0, foot - 90.0, w - 32.0, &left_out, "t13 b");
    }
    quota_bars(&mut scene, &of(Kind::Quota), (MARGIN + 16.0, foot - 84.0, w - 32.0));
    let answer = &board.answer;
    let room = w - 40.0 - answer.help.len() as f64 * 150.0;
    scene.painter().text(MARGIN + 16.0, foot - 18.0, fit(&answer.why, room, "t13"), "t13");
    scene.help(answer, MARGIN + w - 16.0, foot - 10.0);
    let others: Vec<&Slot> = board
        .children(None, Kind::Namespace)
        .filter(|seat| seat.item.key != namespace.key)
        .collect();
    other_namespaces(
        &mut scene,
        board,
        &namespace,
        &others,
        (MARGIN + w + 24.0, side, TOP + 12.0, foot),
    );
    scene.h = foot + 16.0;
    scene
}

/// Returns the counts of the workloads and Services that aren't drawn, given how many of the
/// board's items had no space. Empty if all are drawn.
pub fn left_out(board: &Board, workloads: usize, services: usize) -> String {
    let workloads = workloads + omitted(board, "workloads");
    let services = services + omitted(board, "services");
    let mut counts = Vec::new();
    if workloads > 0 {
        counts.push(t!("shared-label-more-workloads", count = workloads));
    }
    if services > 0 {
        counts.push(t!("shared-label-more-services", count = services));
    }
    counts.join(" · ")
}

/// Draws Ingresses and Services above the workloads that they route to, and a count for each other
/// kind. Returns the number of Services that had no space.
fn services_and_ingresses<'a>(
    scene: &mut Scene,
    namespace: &Item,
    of: &dyn Fn(Kind) -> Vec<&'a Slot>,
    (workloads, w, extra): (&[Option<&Rc<Item>>], f64, f64),
) -> usize {
    let top = TOP + extra;
    const GATE: (f64, f64) = (116.0, 132.0);
    let half = (w - 44.0) / 2.0;
    // The number of Services that fit above each of the two workload columns.
    let each = ((half + GATE.1 - GATE.0) / GATE.1).floor().max(1.0) as usize;
    let left = |spot: usize| {
        MARGIN + 24.0 + (spot / each) as f64 * (half + 12.0) + (spot % each) as f64 * GATE.1
    };
    let mut spots: Vec<Option<&str>> = vec![None; 2 * each];
    let mut services = of(Kind::Service);
    if services.len() > spots.len() {
        // Keep the broken Services, and those of the workloads that are drawn.
        let place = |item: &Item| {
            let leads = |to: &Rc<Item>| item.edges.iter().any(|tie| tie.to == to.key);
            workloads.iter().position(|place| place.is_some_and(leads)).unwrap_or(FOLDERS_MAX)
        };
        base::sort::by_key(&mut services, |seat| (severity(&seat.item) == 0, place(&seat.item)));
    }
    for seat in &services {
        let item = &seat.item;
        let leads = |to: &Rc<Item>| item.edges.iter().any(|tie| tie.to == to.key);
        let home = workloads.iter().take(2).position(|place| place.is_some_and(leads));
        let near = home.map_or(0..2 * each, |column| column * each..(column + 1) * each);
        let Some(spot) = near.into_iter().find(|spot| spots[*spot].is_none()) else {
            scene.stand_in(&item.key, &namespace.key);
            continue;
        };
        spots[spot] = Some(&item.key);
        let x = left(spot);
        if home.is_some() {
            scene.painter().down(x + GATE.0 / 2.0, top + 148.0, top + 178.0, "edge");
        }
        scene.item(item, [x, top + 116.0, GATE.0, 40.0, 4.0], "service", |painter| {
            painter.gate(0.0, 0.0, GATE.0, 32.0, 12.0, 8.0);
            let class = if severity(item) > 0 { "t13 b m badt" } else { "t13 b m" };
            painter.text(58.0, 24.5, named("Service", &item.label, 104.0), class);
        });
    }
    let mut arches = vec![false; spots.len()];
    for seat in of(Kind::Ingress) {
        let item = &seat.item;
        let leads = |spot: &Option<&str>| {
            spot.is_some_and(|service| item.edges.iter().any(|tie| tie.to == service))
        };
        let Some(spot) = spots.iter().position(leads).filter(|spot| !arches[*spot]) else {
            scene.stand_in(&item.key, &namespace.key);
            continue;
        };
        arches[spot] = true;
        let x = left(spot);
        scene.painter().down(x + GATE.0 / 2.0, top + 98.0, top + 116.0, "edge");
        scene.item(item, [x, top + 58.0, GATE.0, 40.0, 20.0], "service", |painter| {
            painter.arch(0.0, 0.0, GATE.0, 40.0, 28.0);
            painter.text(58.0, 28.0, named("Ingress", &item.label, 92.0), "t13 b m");
        });
    }
    let object_counts: Vec<&Slot> =
        [Kind::ConfigMap, Kind::Secret, Kind::CronJob].into_iter().flat_map(of).collect();
    // Put the counts beside the Ingresses, or above them if they don't fit.
    let free = arches.iter().rposition(|taken| *taken).map_or(0, |last| last + 1);
    let (needed, right) = (140.0 * object_counts.len() as f64, MARGIN + w - 14.0);
    let beside = free < spots.len() && left(free) + needed <= right;
    let (first, y) =
        if beside { (left(free) + 8.0, top + 66.0) } else { (right - needed, top + 24.0) };
    for (i, seat) in object_counts.iter().enumerate() {
        let (item, x) = (&seat.item, first + 140.0 * i as f64);
        scene.item(item, [x, y, 132.0, 28.0, 4.0], "part", |painter| {
            painter.rect(0.0, 0.0, 132.0, 28.0, 4.0, "hit");
            painter.glyph(glyph_of(item.kind), 0.0, 1.0, 26.0);
            painter.text(32.0, 18.0, fit(&item.label, 98.0, "t13"), "t13");
        });
    }
    services.len() - spots.iter().flatten().count()
}

/// Returns `KIND NAME` if that fits in `room`, otherwise only the name.
fn named(kind: &str, name: &str, room: f64) -> String {
    let both = format!("{kind} {name}");
    if width_of(&both, "t13 b") <= room { both } else { fit(name, room, "t13 b") }
}

/// Returns the number of a workload's Pods that the API server rejected.
pub fn rejected_pods(workload: &Item) -> usize {
    fact(workload, "rejected").parse().unwrap_or(0)
}

fn folder(scene: &mut Scene, board: &Board, item: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    scene.item(item, [x, y, w, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, (w * 0.6).min(190.0), "folder clear");
        painter.glyph(glyph_of(item.kind), 9.0, 4.0, 20.0);
        let kind = match item.kind {
            Kind::StatefulSet => "StatefulSet",
            Kind::DaemonSet => "DaemonSet",
            _ => "Deployment",
        };
        let room = (w * 0.6).min(190.0) - 44.0;
        painter.text(35.0, 19.0, named(kind, &item.label, room), "t13 b");
    });
    let rejected_pods = rejected_pods(item);
    let slots = board.capacity(Some(&item.key), Kind::Pod);
    let pods = board.children(Some(&item.key), Kind::Pod);
    let cell = (w - 32.0) / 2.0;
    // Divide the box into two rows of Pods.
    let pitch = (h - 40.0) / 2.0;
    let pod_h = (pitch - 6.0).min(36.0);
    let chips = slots + rejected_pods > 4;
    for seat in pods {
        let pod = &seat.item;
        if chips {
            let per_row = ((w - 20.0) / CHIP_PITCH.0).floor().max(1.0) as usize;
            let at = (
                x + 12.0 + (seat.slot % per_row) as f64 * CHIP_PITCH.0,
                y + 38.0 + (seat.slot / per_row) as f64 * CHIP_PITCH.1,
            );
            scene.item(pod, [at.0, at.1, 22.0, 14.0, 7.0], "capsule", |painter| {
                painter.chip(0.0, 0.0, pod.state.mark)
            });
        } else {
            let at = [
                x + 12.0 + (seat.slot % 2) as f64 * (cell + 8.0),
                y + 34.0 + (seat.slot / 2) as f64 * pitch,
                cell,
                pod_h,
                pod_h / 2.0,
            ];
            scene.item(pod, at, "capsule", |painter| {
                painter.pod(0.0, 0.0, cell, pod_h, pod, PodStyle::default())
            });
        }
    }
    let claims: Vec<&Slot> = board.children(Some(&item.key), Kind::Claim).collect();
    for (i, seat) in claims.into_iter().enumerate() {
        if i == 0 && slots == 1 && rejected_pods == 0 {
            disk(scene, &seat.item, (x + 12.0 + cell, y + 34.0 + pod_h / 2.0));
        } else {
            scene.stand_in(&seat.item.key, &item.key);
        }
    }
    if rejected_pods > 0 && !chips {
        let (px, py) =
            (x + 12.0 + (slots % 2) as f64 * (cell + 8.0), y + 34.0 + (slots / 2) as f64 * pitch);
        scene.painter().rect(px, py, cell, pod_h, pod_h / 2.0, "bads");
        scene.painter().rect(px, py, cell, pod_h, pod_h / 2.0, "nope");
        scene.painter().text(
            px + cell / 2.0,
            py + pod_h / 2.0 + 4.5,
            t!("namespace-label-rejected"),
            "t13 badt b m",
        );
    }
}

/// Draws the PVC of a single-Pod workload next to the Pod.
fn disk(scene: &mut Scene, claim: &Rc<Item>, (x, y): (f64, f64)) {
    const W: f64 = 64.0;
    scene.painter().across(x, x + 28.0, y, "edge");
    scene.item(claim, [x + 28.0, y - 16.0, W, 74.0, 4.0], "claim", |painter| {
        painter.socket(0.0, 0.0, W, 12.0, 10.0, "");
        painter.drum(11.0, 15.0, W - 22.0, 59.0, 6.0, "");
        let size = claim.facts.first().map_or("", |fact| fact.value.as_str());
        painter.text(W / 2.0, 50.0, fit(size, W - 26.0, "t12 b"), "t12 b m");
    });
}

/// Draws usage bars for the first ResourceQuota, or a note if there is none.
pub fn quota_bars(scene: &mut Scene, quotas: &[&Slot], (x, y, w): (f64, f64, f64)) {
    const SHOWN: usize = 3;
    let Some((first, others)) = quotas.split_first() else {
        return scene.painter().text(x, y + 16.0, t!("namespace-label-no-quota"), "t13 q");
    };
    for other in others {
        scene.stand_in(&other.item.key, &first.item.key);
    }
    let item = &first.item;
    // On a narrow canvas, put the amount below the bar.
    let below = w < 420.0;
    let (gap, amount): (f64, f64) = if below { (14.0, 52.0) } else { (28.0, 14.0) };
    let h = amount.max(36.0) + 4.0;
    let each = (w - gap * (SHOWN as f64 - 1.0)) / SHOWN as f64;
    scene.item(item, [x, y, w, h, 4.0], "part", |painter| {
        painter.rect(0.0, 0.0, w, h, 4.0, "hit");
        for (i, gauge) in item.gauges.iter().take(SHOWN).enumerate() {
            let left = i as f64 * (each + gap);
            let full = gauge.max > 0 && gauge.value >= gauge.max;
            let share = if gauge.max == 0 { 0.0 } else { gauge.value as f64 / gauge.max as f64 };
            let text = fit(&gauge.text, if below { each } else { each * 0.6 }, "t13");
            let room = if below { each } else { each - width_of(&text, "t13 b") - 8.0 };
            painter.text(left, 14.0, fit(&gauge.name, room, "t13 b"), "t13 b");
            painter.text(left + each, amount, text, if full { "t13 e badt b" } else { "t13 e q" });
            painter.rect(left, 22.0, each, 16.0, 4.0, "card");
            painter.rect(
                left,
                22.0,
                each * share.min(1.0),
                16.0,
                4.0,
                if full { "badf" } else { "machf" },
            );
        }
    });
}

/// Draws the other namespaces with their first few Pods, then the counts of cluster-scoped objects.
/// Returns the bottom y.
pub fn other_namespaces(
    scene: &mut Scene,
    board: &Board,
    namespace: &Item,
    others: &[&Slot],
    (x, w, top, foot): (f64, f64, f64, f64),
) -> f64 {
    const H: f64 = 92.0;
    /// The extra height for showing a Service with the same name.
    const SAME_NAME_H: f64 = 40.0;
    const CLUSTER_SCOPED_H: f64 = 126.0;
    let (mut y, mut hidden) = (top, omitted(board, "namespaces"));
    // Namespaces without Pods are only counted.
    let empty = |seat: &&&Slot| board.children(Some(&seat.item.key), Kind::Pod).next().is_none();
    let (empty, full): (Vec<&&Slot>, Vec<&&Slot>) = others.iter().partition(empty);
    for seat in &empty {
        hidden += 1;
        scene.stand_in(&seat.item.key, &namespace.key);
    }
    let mut no_room = false;
    for seat in full {
        let item = &seat.item;
        let pods = board.children(Some(&item.key), Kind::Pod);
        let same_name = fact(item, "same-name Service");
        let aside = if same_name.is_empty() { 0.0 } else { SAME_NAME_H };
        let h = H + aside;
        no_room |= y + h > foot - CLUSTER_SCOPED_H - 20.0;
        if no_room {
            hidden += 1;
            scene.stand_in(&item.key, &namespace.key);
            pods.for_each(|pod| scene.stand_in(&pod.item.key, &namespace.key));
            continue;
        }
        scene.item(item, [x, y, w, h, 4.0], "plotitem", |painter| {
            painter.plot(0.0, 0.0, w, h);
            painter.fitted(16.0, 28.0, w - 32.0, &item.label, "t15 b");
            painter.text(16.0, h - 14.0, fact(item, "pods"), "t12 q");
            if !same_name.is_empty() {
                painter.gate(20.0, 40.0, 84.0, 28.0, 10.0, 7.0);
                painter.text(62.0, 61.5, fit(same_name, 62.0, "t13 b"), "t13 b m");
                painter.fitted(118.0, 61.5, w - 132.0, t!("namespace-label-same-name"), "t12 q");
            }
        });
        for pod in pods {
            let left = x + 16.0 + pod.slot as f64 * CHIP_PITCH.0;
            let at = [left, y + 44.0 + aside, 22.0, 14.0, 7.0];
            if pod.slot < 7 {
                scene.item(&pod.item, at, "capsule", |painter| {
                    painter.chip(0.0, 0.0, pod.item.state.mark)
                });
            } else {
                scene.stand_in(&pod.item.key, &item.key);
            }
        }
        y += h + 12.0;
    }
    let painter = scene.painter();
    if hidden > 0 {
        painter.text(x, y + 6.0, t!("namespace-label-more", count = hidden), "t12 q");
        y += 22.0;
    }
    let top = y + 16.0;
    painter.text(x, top, t!("namespace-label-cluster-scoped"), "t12 b q");
    let kinds =
        [("k-node", "nodes"), ("k-volume", "volumes"), ("k-class", "classes"), ("k-role", "roles")];
    for (i, (glyph, word)) in kinds.into_iter().enumerate() {
        let (gx, gy) = (x, top + 10.0 + i as f64 * 24.0);
        painter.glyph(glyph, gx, gy, 20.0);
        let all = namespace.facts.iter().find(|fact| fact.name == word);
        let text = all.map_or(word, |fact| fact.value.as_str());
        painter.fitted(gx + 28.0, gy + 14.5, w - 28.0, text, "t13");
    }
    top + 106.0
}
