//! Divides an area between the matching Pods and the others, and chooses each group's level of
//! detail: Pods with chips, then only Pods, then dots.

use protocol::Model;

use super::Selected;
use super::chips::{ChipStyle, Chips};
use crate::area::Area;
use crate::diagrams::pods::{Placement, PodGrid};
use crate::shapes::{STATUS_PILL_H, pill_width};

/// The space to the left of each Pod, for its wire.
pub const GUTTER: f64 = 24.0;
/// The gap between the groups.
const GAP: f64 = 10.0;
/// The shares of the area that the matching Pods can get, in percent. A crowded diagram is costly
/// to arrange, so it tries fewer.
const SHARES: [u8; 13] = [20, 25, 30, 35, 40, 45, 50, 55, 60, 65, 70, 75, 80];
const CROWDED_SHARES: [u8; 3] = [35, 50, 65];
const CROWDED_FROM: usize = 48;
/// The smallest group.
const GROUP_W_MIN: f64 = 150.0;
const GROUP_H_MIN: f64 = 58.0;
/// What it costs to give a group more than its Pods' share of the area.
const UNFAIR_SHARE_COST: f64 = 0.3;
/// The share of its quality that a group must keep when it's made to look like the other.
const MATCHED_QUALITY_MIN: f64 = 0.6;
/// From this height, a group has a larger caption. From this width, its wires get wider margins.
const ROOMY_FROM_H: f64 = 200.0;
const ROOMY_FROM_W: f64 = 300.0;
/// The space above a group's Pods, and the height of the caption below them.
const UNCAPTIONED_TOP: f64 = 4.0;
const TOP: f64 = 10.0;
const ROOMY_TOP: f64 = 14.0;
const CAPTION_H: f64 = 22.0;
const ROOMY_CAPTION_H: f64 = 30.0;

const ROOMY_MARGIN: f64 = 12.0;
const MARGIN: f64 = 8.0;

/// Where the Pods that don't match are.
#[derive(Clone, Copy, PartialEq)]
pub enum Split {
    /// To the right of the region.
    Beside,
    /// Below the region.
    Below,
}

/// The positions of both groups.
pub struct Plan<'a> {
    pub matching: Group<'a>,
    pub others: Option<Group<'a>>,
}

/// The positions of the Pods in one group.
pub struct Group<'a> {
    /// The whole space of the group.
    pub area: Area,
    pub caption: Area,
    pub placement: Placement<'a>,
    pub chips: Chips,
    /// Whether each Pod has a gutter for its wire.
    pub has_gutters: bool,
    /// How much of the Pods can be seen. Greater than 0.
    quality: f64,
}

/// A group's Pods, and the ways to draw them.
struct Candidate<'a> {
    grid: PodGrid<'a>,
    /// The chips to try, best first.
    chips: Vec<Chips>,
    has_caption: bool,
    wants_gutters: bool,
}

impl<'a> Plan<'a> {
    /// The height below which the groups can't be stacked.
    pub const STACKED_H_MIN: f64 = 2.0 * GROUP_H_MIN + GAP + 4.0;

    /// Returns the arrangement that shows the most.
    pub fn of(selected: &Selected<'a>, area: Area) -> Plan<'a> {
        let matching = Candidate::new(selected, selected.matching(), true);
        let others =
            Candidate::new(selected, selected.others(), !selected.others_caption.is_empty());
        if others.grid.slots.iter().all(Option::is_none) {
            return Plan { matching: matching.best(area), others: None };
        }

        let all = matching.count() + others.count();
        let fair_share = matching.count().max(1) as f64 / (all + 1) as f64;
        let shares: &[u8] = if all < CROWDED_FROM { &SHARES } else { &CROWDED_SHARES };
        let attempts = shares.iter().map(|percent| {
            let share = f64::from(*percent) / 100.0;
            let (first, second) = divide(area, selected.split, share);
            let groups = (matching.best(first), others.best(second));

            // Among equals, each Pod gets the same space.
            (
                joint_quality(&groups.0, &groups.1)
                    - UNFAIR_SHARE_COST * (share - fair_share).abs(),
                groups,
            )
        });
        let best = attempts.max_by(|a, b| a.0.total_cmp(&b.0));
        let (_, (first, second)) = best.expect("there are shares to try");

        // Pods on both sides look alike if they can.
        let pill_h = |group: &Group<'_>| group.placement.pills.first().map(|(_, pill)| pill.h);
        let are_labeled = first.chips.style.count() > 0 && second.chips.style.count() > 0;
        let (Some(first_h), Some(second_h), true) = (pill_h(&first), pill_h(&second), are_labeled)
        else {
            return Plan { matching: first, others: Some(second) };
        };
        let position = |group: &Group<'_>| {
            selected.chip_styles.iter().position(|style| *style == group.chips.style).unwrap_or(0)
        };
        let style = position(&first).max(position(&second));
        Plan {
            matching: matching.limited(first, style, first_h.min(second_h)),
            others: Some(others.limited(second, style, first_h.min(second_h))),
        }
    }
}

/// Rates two groups. The matching Pods matter more, but groups that both have chips end up looking
/// like the smaller one.
fn joint_quality(matching: &Group<'_>, others: &Group<'_>) -> f64 {
    const UNLABELED_PENALTY: f64 = 0.6;
    const MATCHING_WEIGHT: f64 = 1.5;
    /// The weights of the worse group, and of both groups as they are.
    const WORSE_WEIGHT: f64 = 0.95;
    const SEPARATE_WEIGHT: f64 = 0.05;

    let separate = MATCHING_WEIGHT * matching.quality.ln() + others.quality.ln();
    if matching.chips.style.count() == 0 || others.chips.style.count() == 0 {
        return separate - UNLABELED_PENALTY;
    }

    let worse = matching.quality.min(others.quality).ln();
    WORSE_WEIGHT * (MATCHING_WEIGHT + 1.0) * worse + SEPARATE_WEIGHT * separate
}

fn divide(area: Area, split: Split, share: f64) -> (Area, Area) {
    let within = |length: f64, least: f64| (length * share).min(length - GAP - least).max(least);
    match split {
        Split::Beside => area.split_left(within(area.w, GROUP_W_MIN).round(), GAP),
        Split::Below => area.split_top(within(area.h, GROUP_H_MIN).round(), GAP / 2.0),
    }
}

impl<'a> Candidate<'a> {
    fn new(selected: &Selected<'a>, grid: PodGrid<'a>, has_caption: bool) -> Candidate<'a> {
        let measure = |style: &ChipStyle| Chips::of(*style, selected.board, &grid.slots);
        let chips = selected.chip_styles.iter().map(measure).filter(|chips| chips.width > 0.0);
        let chips = chips.collect();
        Candidate { grid, chips, has_caption, wants_gutters: selected.details_endpoints }
    }

    fn count(&self) -> usize {
        self.grid.slots.len() + self.grid.unsent.hidden as usize
    }

    /// Returns the best way to draw the Pods in an area.
    fn best(&self, area: Area) -> Group<'a> {
        let mut best = self.place(area, Chips::default(), false, None);
        if best.placement.is_folded() || best.placement.pills.is_empty() {
            return best;
        }

        let bare = self.wants_gutters.then(Chips::default);
        for chips in self.chips.iter().copied().chain(bare) {
            let group = self.place(area, chips, self.wants_gutters, None);
            if group.quality > best.quality {
                best = group;
            }
        }
        best
    }

    /// Returns the group with another style and lower pills, unless that loses its chips.
    fn limited(&self, group: Group<'a>, style: usize, pill_h: f64) -> Group<'a> {
        let place = |chips: Chips| self.place(group.area, chips, group.has_gutters, Some(pill_h));
        let attempts = [self.chips.get(style).copied().unwrap_or(group.chips), group.chips];
        let fitting = attempts
            .into_iter()
            .map(place)
            .find(|other| other.quality > MATCHED_QUALITY_MIN * group.quality);
        fitting.unwrap_or(group)
    }

    fn place(
        &self,
        area: Area,
        chips: Chips,
        has_gutters: bool,
        pill_h_max: Option<f64>,
    ) -> Group<'a> {
        let (top, caption_h) = if !self.has_caption {
            (UNCAPTIONED_TOP, 0.0)
        } else if area.h >= ROOMY_FROM_H {
            (ROOMY_TOP, ROOMY_CAPTION_H)
        } else {
            (TOP, CAPTION_H)
        };
        let side = if has_gutters && area.w >= ROOMY_FROM_W { ROOMY_MARGIN } else { MARGIN };
        let (caption, rest) = area.inset(side).split_bottom(caption_h, 2.0);
        let pods = rest.below(rest.y + top);

        // A Pod's gutter is the space to the right of the previous one.
        let gutter = if has_gutters { GUTTER } else { 0.0 };
        let grid = PodGrid {
            below_h: chips.below_h(),
            beside_w: chips.beside_w() + gutter,
            pill_h_max,
            ..self.grid.clone()
        };
        let placement = grid.place(pods.moved(gutter, 0.0));

        let quality = self.quality(&placement, chips, has_gutters);
        Group { area, caption, placement, chips, has_gutters, quality }
    }

    /// Rates a placement: names count most, then wires, chips and the size of the pills.
    fn quality(&self, placement: &Placement<'_>, chips: Chips, has_gutters: bool) -> f64 {
        /// The rating of a placement that must lose to any other.
        const UNUSABLE: f64 = 0.1;
        /// The points for a folded grid, and the most that its visible and its named Pods each add.
        const FOLDED: f64 = 4.0;
        const FOLDED_PODS: f64 = 8.0;
        /// The points for a grid in which every Pod has a pill, and what each pixel of their height
        /// adds.
        const NAMED: f64 = 20.0;
        const PER_PILL_H: f64 = 0.6;
        const WIRES: f64 = 30.0;
        /// The points for a status and a knob. In a Service, those matter more than a chip.
        const STATUS: f64 = 10.0;
        const ENDPOINT_STATUS: f64 = 36.0;
        /// The points for each style of chips, and for each chip below a Pod.
        const CHIPS_BELOW: f64 = 34.0;
        const PER_CHIP: f64 = 5.0;
        const SMALL_CHIPS_BELOW: f64 = 28.0;
        const PER_SMALL_CHIP: f64 = 4.0;
        const CHIP_BESIDE: f64 = 35.0;
        const SMALL_CHIP_BESIDE: f64 = 30.0;
        /// The limits of the factor for a pill that is too narrow for its name.
        const CUT_FACTOR_MIN: f64 = 0.05;
        const CUT_FACTOR_MAX: f64 = 0.86;
        /// A name that needs a wider pill than this may be shortened at no cost.
        const NAMED_W_MAX: f64 = 200.0;

        let existing =
            self.grid.slots.iter().flatten().filter(|pod| pod.model != Model::DeletedPod);
        let count = existing.count() + self.grid.unsent.hidden as usize;
        let named = placement.pills.len();
        if count == 0 && named == 0 {
            return 1.0;
        }

        let first = if placement.is_folded() { None } else { placement.pills.first() };
        let Some((_, pill)) = first else {
            let share = |part: usize| part as f64 / count.max(1) as f64;
            let is_plain = chips.style == ChipStyle::None && !has_gutters;
            let seen =
                FOLDED_PODS * share(named + placement.dots.len()) + FOLDED_PODS * share(named);
            return if is_plain { FOLDED + seen } else { UNUSABLE };
        };

        let details = match chips.style {
            ChipStyle::None => 0.0,
            ChipStyle::Below(count) => CHIPS_BELOW + PER_CHIP * count as f64,
            ChipStyle::SmallBelow(count) => SMALL_CHIPS_BELOW + PER_SMALL_CHIP * count as f64,
            ChipStyle::Beside => CHIP_BESIDE,
            ChipStyle::SmallBeside => SMALL_CHIP_BESIDE,
        };
        // A chip is never larger than its Pod.
        if pill.h + 2.0 < chips.style.chip_h() {
            return UNUSABLE;
        }

        let widths =
            placement.pills.iter().map(|(pod, _)| pill_width(pod, pill.h.min(STATUS_PILL_H)));
        let chips_w = if chips.below_h() > 0.0 { chips.width } else { 0.0 };
        let needed_w = widths.fold(0.0, f64::max).min(NAMED_W_MAX).max(chips_w);
        // Even one lost letter costs about as much as the chips.
        let whole = if pill.w >= needed_w {
            1.0
        } else {
            (pill.w / needed_w).clamp(CUT_FACTOR_MIN, CUT_FACTOR_MAX)
        };

        let status = if pill.h < STATUS_PILL_H {
            0.0
        } else if self.wants_gutters {
            ENDPOINT_STATUS
        } else {
            STATUS
        };
        let wires = if has_gutters { WIRES } else { 0.0 };
        (NAMED + PER_PILL_H * pill.h + status + details + wires) * whole.powi(4)
    }
}
