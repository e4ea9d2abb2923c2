//! Groups nodes or Pods into grid blocks and assigns their shades.
//!
//! The number of cells is limited so that each stays visible and clickable. Beyond the limit, a
//! cell represents several objects and shows the strongest shade, so that one failing Pod among
//! 150,000 is still visible.

use api::Kind;
use api::core::v1::{Node, Pod};
use api::object::Key;
use base::{BTreeMap, Instant};
use diagnosis::verdict::PodState;
use i18n::t;
use protocol::{ColorBy, Count, Grid, GridBlock, GridOptions, Grouping, StatusIcon};

use super::census::PodStats;
use crate::diagrams::DiagramContext;
use crate::diagrams::node_resources::{bytes, milli};
use crate::item::key_of;
use crate::order::counted;
use crate::status::{is_down, node_state};

const ZONE: &str = "topology.kubernetes.io/zone";
/// The number of cells per block.
const BLOCK_CELLS: usize = 100;
/// The maximum number of cells. Beyond it, a cell represents several objects.
const CELLS_MAX: usize = 6_000;
/// The number of largest groups that get their own blocks.
const GROUPS_MAX: usize = 40;
/// The icons of the four status shades.
const MARKS: [StatusIcon; 4] =
    [StatusIcon::Ready, StatusIcon::Creating, StatusIcon::NotReady, StatusIcon::Failed];
/// The indexes of those shades.
const READY: usize = 0;
const CHANGING: usize = 1;
const NOT_READY: usize = 2;
const FAILED: usize = 3;

/// The thresholds between the shades for age, in seconds.
const AGES: [u64; 3] = [60, 600, 3_600];
/// The thresholds for the percentage of a node that is requested.
const SHARES: [u64; 3] = [25, 50, 80];
/// The thresholds for a Pod's requests, in millicores and bytes.
const CPU_REQUESTS: [u64; 3] = [1, 250, 1_000];
const MEMORY_REQUESTS: [u64; 3] = [1, 256 << 20, 1 << 30];

/// A node or Pod in the grid.
#[derive(Clone)]
struct Entry<'a> {
    key: &'a Key,
    shade: usize,
}

/// The objects of each group, with the group's name.
type Groups<'a> = Vec<(String, Vec<Entry<'a>>)>;

/// Builds the grid with the selected options.
pub fn grid(cx: &DiagramContext<'_>, census: &PodStats) -> Grid {
    let (info, groups) = match cx.grid_options.group {
        Grouping::Zone => (Node::INFO, nodes(cx, census)),
        Grouping::Owner | Grouping::Namespace => (Pod::INFO, pods(cx, census)),
    };
    let all: usize = groups.iter().map(|(_, entries)| entries.len()).sum();
    let per_cell = all.div_ceil(CELLS_MAX).max(1);
    let note = match cx.grid_options.group {
        Grouping::Zone => t!("grid-cell-nodes", each = per_cell),
        _ => t!("grid-cell-pods", each = per_cell),
    };

    let mut grid = Grid { blocks: Vec::new(), shades: shades(cx.grid_options), note };
    for (group, entries) in largest(groups) {
        for entry in entries.iter() {
            grid.shades[entry.shade].number += 1;
        }
        for (number, block) in (1..).zip(entries.chunks(BLOCK_CELLS * per_cell)) {
            let name = if entries.len() == block.len() {
                group.clone()
            } else if group.is_empty() {
                t!("grid-block", number)
            } else {
                format!("{group} · {number}")
            };
            let cells = block
                .chunks(per_cell)
                .filter_map(|cell| cell.iter().max_by_key(|member| member.shade));
            let (shades, keys) =
                cells.map(|member| (member.shade as u32, key_of(info, member.key))).unzip();
            grid.blocks.push(GridBlock { name, shades, keys });
        }
    }
    grid
}

/// Groups the nodes by zone, with those that have none last.
fn nodes<'a>(cx: &DiagramContext<'a>, census: &PodStats) -> Groups<'a> {
    let mut zones: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
    for (key, node) in cx.world.all::<Node>() {
        let load = census.load(&key.name);
        let allocatable = &node.status.allocatable;
        let down = is_down(&node_state(node, cx.world.infra.machine(&key.name).powered));
        let request_shade = |requested: i128, capacity: u64| {
            shade_of((100 * requested / i128::from(capacity.max(1))).min(100) as u64, SHARES)
        };

        let shade = match cx.grid_options.colour {
            ColorBy::Status if down => FAILED,
            ColorBy::Status if load.failing > 0 => NOT_READY,
            ColorBy::Status if load.changing > 0 => CHANGING,
            ColorBy::Status => READY,
            ColorBy::Age => {
                age_shade(cx.now, node.metadata.creation_timestamp.map(|at| at.instant()))
            }
            ColorBy::Cpu => request_shade(load.cpu, allocatable.get("cpu").map_or(0, milli)),
            ColorBy::Memory => {
                request_shade(load.memory, allocatable.get("memory").map_or(0, bytes))
            }
        };

        let zone = node.metadata.labels.get(ZONE).map_or("", |zone| zone.as_str());
        zones.entry(zone).or_default().push(Entry { key, shade });
    }

    let named = |(zone, mut nodes): (&str, Vec<Entry<'a>>)| {
        base::sort::by(&mut nodes, |a, b| counted(&a.key.name, &b.key.name));
        (if zone.is_empty() { String::new() } else { t!("grid-zone", zone) }, nodes)
    };
    let mut groups: Groups = zones.into_iter().map(named).collect();
    if groups.len() > 1 && groups[0].0.is_empty() {
        groups[0].0 = t!("grid-no-zone").into();
        groups.rotate_left(1);
    }
    groups
}

/// Groups the Pods by namespace or by owner.
fn pods<'a>(cx: &DiagramContext<'_>, census: &'a PodStats) -> Groups<'a> {
    let mut groups: BTreeMap<(&str, &str), Vec<Entry>> = BTreeMap::new();
    for (key, pod) in &census.pods {
        let status_shade = match pod.state {
            PodState::Ready | PodState::Succeeded => READY,
            PodState::Creating | PodState::Terminating => CHANGING,
            PodState::NotObserved | PodState::Unschedulable | PodState::NotReady => NOT_READY,
            PodState::Failing | PodState::Failed | PodState::Unknown => FAILED,
        };
        let shade = match cx.grid_options.colour {
            ColorBy::Status => status_shade,
            ColorBy::Age => age_shade(cx.now, pod.created),
            ColorBy::Cpu => shade_of(pod.cpu, CPU_REQUESTS),
            ColorBy::Memory => shade_of(pod.memory, MEMORY_REQUESTS),
        };
        let owner = if cx.grid_options.group == Grouping::Owner { pod.owner.as_str() } else { "" };
        groups.entry((&key.namespace, owner)).or_default().push(Entry { key, shade });
    }

    // An owner's namespace is only named if another has an owner with the same name.
    let mut namesakes: BTreeMap<&str, usize> = BTreeMap::new();
    for (_, owner) in groups.keys() {
        *namesakes.entry(owner).or_default() += 1;
    }
    let name = |(namespace, owner): (&str, &str)| match owner {
        "" => namespace.to_owned(),
        _ if namesakes.get(&owner) == Some(&1) => owner.to_owned(),
        _ => format!("{namespace}/{owner}"),
    };
    groups.into_iter().map(|(group, pods)| (name(group), pods)).collect()
}

fn shade_of(amount: u64, thresholds: [u64; 3]) -> usize {
    thresholds.partition_point(|threshold| *threshold <= amount)
}

/// Returns the shade for an object's age. Newer objects get stronger shades.
fn age_shade(now: Instant, created: Option<Instant>) -> usize {
    created
        .map_or(0, |created| AGES.len() - shade_of(now.since(created).as_secs_f64() as u64, AGES))
}

/// Returns the legend, with all counts at 0.
fn shades(GridOptions { colour, group }: GridOptions) -> Vec<Count> {
    let words = match (colour, group == Grouping::Zone) {
        (ColorBy::Status, true) => [
            t!("grid-ready"),
            t!("grid-with-changing-pods"),
            t!("grid-with-failing-pods"),
            t!("grid-down"),
        ],
        (ColorBy::Status, false) => [
            t!("grid-ready-or-completed"),
            t!("grid-changing"),
            t!("grid-not-ready"),
            t!("grid-failing"),
        ],
        (ColorBy::Age, _) => [
            t!("grid-older"),
            t!("grid-under-hour"),
            t!("grid-under-ten-minutes"),
            t!("grid-under-minute"),
        ],
        (_, true) => [
            t!("grid-least-requested"),
            t!("grid-under-half"),
            t!("grid-under-most"),
            t!("grid-most-requested"),
        ],
        (ColorBy::Cpu, false) => [
            t!("grid-no-request"),
            t!("grid-cpu-small"),
            t!("grid-cpu-medium"),
            t!("grid-cpu-large"),
        ],
        (ColorBy::Memory, false) => [
            t!("grid-no-request"),
            t!("grid-memory-small"),
            t!("grid-memory-medium"),
            t!("grid-memory-large"),
        ],
    };

    let marks = if colour == ColorBy::Status { MARKS } else { [StatusIcon::Plain; 4] };
    words
        .into_iter()
        .zip(marks)
        .map(|(word, mark)| Count { mark, word: word.into(), number: 0 })
        .collect()
}

/// Keeps the largest groups and merges the rest into one.
fn largest(mut groups: Groups) -> Groups {
    if groups.len() > GROUPS_MAX {
        base::sort::by_key(&mut groups, |(_, entries)| std::cmp::Reverse(entries.len()));
        let others = groups.drain(GROUPS_MAX..).flat_map(|(_, entries)| entries).collect();
        base::sort::by(&mut groups, |a, b| a.0.cmp(&b.0));
        groups.push((t!("grid-others").into(), others));
    }
    groups
}
