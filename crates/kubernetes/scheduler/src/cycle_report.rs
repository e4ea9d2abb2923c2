//! Reports a scheduling cycle from the results that it decided with.

use base::Str;
use client::decision::{Decided, EvaluatedNode, NodeReport, SchedulingCycle};

use crate::cycle::{Filters, name_of};
use crate::decision::Diagnosis;
use crate::plugins::Incoming;
use crate::scheduler::Scheduler;

/// The number of waiting Pods that a report names.
const NEXT_MAX: usize = 3;

impl Scheduler {
    /// Starts the report of a cycle. The Pod must not have been placed yet.
    pub(crate) fn report_cycle(
        &self,
        incoming: &Incoming,
        filters: &Filters,
        nodes: &[NodeReport],
    ) -> Box<SchedulingCycle> {
        let profile = self.config.profile(&incoming.pod.spec.scheduler_name);
        let slots = filters.local.iter().chain(&filters.wide);
        let names = slots.filter_map(|slot| Some(profile?.slots[*slot].plugin.name()));

        let evaluated = nodes.iter().filter_map(|report| {
            let node = &self.cache.nodes[*self.cache.by_name.get(&report.node)? as usize];
            Some(EvaluatedNode {
                report: report.clone(),
                allocatable: node.allocatable.clone(),
                requested: node.requested.clone(),
            })
        });

        let (active, in_backoff, unschedulable) = self.queue.lengths();
        Box::new(SchedulingCycle {
            pod: incoming.pod.clone(),
            requests: incoming.needs.requests.clone(),
            next: self.queue.active().take(NEXT_MAX).cloned().collect(),
            waiting: active + in_backoff + unschedulable,
            nodes_total: self.cache.order.len(),
            filters: names.collect(),
            rejected: None,
            narrowed_by: filters.narrowed_by.clone(),
            nodes: evaluated.collect(),
            chosen: None,
            preemption: None,
            message: Str::new(),
        })
    }

    /// Like [`Scheduler::report_cycle`], for a cycle that found no node. Replicas share one
    /// diagnosis, which may be from before reporting began.
    pub(crate) fn report_failed_cycle(
        &self,
        incoming: &Incoming,
        filters: &Filters,
        diagnosis: &Diagnosis,
    ) -> Box<SchedulingCycle> {
        let rejection = |(node, index): &(_, u16)| {
            let (plugin, verdict) = &diagnosis.rejections[usize::from(*index)];
            NodeReport {
                node: name_of(&self.cache, *node).clone(),
                rejected: Some((*plugin, verdict.reasons().to_vec())),
                ..NodeReport::default()
            }
        };
        let nodes: Vec<NodeReport> = diagnosis.nodes.iter().map(rejection).collect();

        let mut cycle = self.report_cycle(incoming, filters, &nodes);
        let before_filtering = diagnosis.before_filtering.as_ref();
        cycle.rejected =
            before_filtering.map(|(plugin, verdict)| (*plugin, verdict.reasons().to_vec()));
        cycle
    }
}

/// Completes a cycle's report, if there is one, with the chosen node and the Event's message.
pub(crate) fn decided(
    incoming: &Incoming,
    mut cycle: Option<Box<SchedulingCycle>>,
    chosen: Option<&Str>,
    message: &Str,
) -> Decided {
    if let Some(cycle) = &mut cycle {
        cycle.chosen = chosen.cloned();
        cycle.message = message.clone();
    }
    let namespace = incoming.key.namespace.clone();
    Decided::Scheduled { namespace, is_feasible: chosen.is_some(), cycle }
}
