//! Wraps a namespace's graph that is too wide into bands, like the lines of a text. Each band is a
//! graph of its own, and calls between bands end in pills.

use base::BTreeMap;

use super::cards::CardView;
use super::graph::{Body, Calls, Graph, Scope};
use super::plan::Plan;
use crate::scene::Size;

/// The space between two bands.
pub const BAND_GAP: f64 = 25.0;

/// The graphs of one namespace, from top to bottom.
pub type Bands<'a> = Vec<Graph<'a>>;

/// The band of each card, and the positions within each band.
#[derive(Clone)]
pub struct BandPlans {
    /// The row of panels that the namespace is in.
    pub row: usize,
    pub plans: Vec<Plan>,
    band_of: BTreeMap<String, usize>,
}

/// Splits a graph between its columns, so that no band is wider than the scope's room.
pub fn wrap<'a>(whole: Graph<'a>, scope: &Scope<'a>) -> Bands<'a> {
    let fits = |graph: &Graph| graph.size().w <= scope.room.w;
    if fits(&whole) {
        return vec![whole];
    }

    let mut columns = vec![Vec::new(); whole.columns.len()];
    for node in &whole.nodes {
        if let Body::Card(view) = node.body {
            columns[node.column].push(view);
        }
    }
    columns.retain(|column| !column.is_empty());

    let mut bands = Vec::new();
    let mut rest = &columns[..];
    while !rest.is_empty() {
        let band_of = |count: usize, calls: Calls| {
            let mut cards = rest[..count].concat();
            // Later frames list the cards in this order, which decides where a cycle is cut.
            base::sort::by_key(&mut cards, |view| &view.item.name);
            (count, Graph::new(&cards, scope, calls, None))
        };

        let candidates = (1..=rest.len()).map(|count| band_of(count, Calls::Edges));
        let longest = candidates.take_while(|(_, band)| fits(band)).last();
        let (count, band) = longest.unwrap_or_else(|| band_of(1, Calls::Stubs));
        bands.push(band);
        rest = &rest[count..];
    }
    bands
}

/// Returns the least size of a namespace's bands.
pub fn size(bands: &[Graph<'_>]) -> Size {
    let empty = Size { w: 0.0, h: -BAND_GAP };
    let sizes = bands.iter().map(Graph::size);
    sizes.fold(empty, |sum, band| Size { w: sum.w.max(band.w), h: sum.h + BAND_GAP + band.h })
}

impl BandPlans {
    /// Positions the bands in `area`. They share its spare height equally.
    pub fn new(bands: &mut [Graph<'_>], area: Size, row: usize) -> BandPlans {
        let spare_h = ((area.h - size(bands).h) / bands.len() as f64).floor();
        let mut plans = Vec::new();
        let mut band_of = BTreeMap::new();

        for (index, band) in bands.iter_mut().enumerate() {
            let area = Size { w: area.w, h: band.size().h + spare_h };
            plans.push(Plan::new(band, area));
            for node in band.nodes.iter().filter(|node| matches!(node.body, Body::Card(_))) {
                band_of.insert(node.id.clone(), index);
            }
        }
        BandPlans { row, plans, band_of }
    }

    /// Builds the graphs with each card in the band that it had. A new card joins a caller or a
    /// target. Returns `None` if a band has lost all of its cards.
    pub fn graphs<'a>(
        &mut self,
        cards: &'a [CardView<'a>],
        scope: &Scope<'a>,
    ) -> Option<Bands<'a>> {
        let mut members = vec![Vec::new(); self.plans.len()];
        for view in cards {
            let key = &view.item.key;
            if !self.band_of.contains_key(key) {
                let neighbors = cards.iter().filter(|other| other.calls(key));
                let neighbors = neighbors.map(|caller| &caller.item.key);
                let mut neighbors = neighbors.chain(view.card.calls.iter().map(|call| &call.to));
                let band = neighbors.find_map(|neighbor| self.band_of.get(neighbor).copied());
                self.band_of.insert(key.clone(), band.unwrap_or(self.plans.len() - 1));
            }
            members[self.band_of[key]].push(view);
        }

        let bands = members.iter().zip(&self.plans).map(|(cards, plan)| {
            (!cards.is_empty()).then(|| Graph::new(cards, scope, plan.calls, Some(plan)))
        });
        bands.collect()
    }
}
