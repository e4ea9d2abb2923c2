//! Packs the desired endpoints into EndpointSlices with as few writes as possible.
//!
//! Upstream: `staging/src/k8s.io/endpointslice/reconciler.go`.

use std::collections::VecDeque;
use std::sync::Arc;

use api::core::v1::Service;
use api::discovery::v1::{Endpoint, EndpointPort, EndpointSlice};
use api::meta::v1::ObjectMeta;
use api::time::Time;
use api::wire::Request;
use base::{BTreeMap, HashMap, Str, list};
use client::owner::controller_reference;
use client::{Plan, Write};

use super::{
    ENDPOINTS_MAX, Family, Groups, MANAGED_BY, Ports, SERVICE_NAME, SLICE_CONTROLLER, ports_of,
};
use crate::services::{HEADLESS, TRIGGER_TIME, is_headless};

/// The pending changes to one Service's slices.
pub(super) struct Work<'a> {
    service: &'a Service,
    changed_at: Option<Time>,
    updates: Vec<EndpointSlice>,
    creates: Vec<EndpointSlice>,
    deletes: Vec<&'a EndpointSlice>,
}

impl<'a> Work<'a> {
    pub fn new(service: &'a Service, changed_at: Option<Time>) -> Work<'a> {
        Work { service, changed_at, updates: vec![], creates: vec![], deletes: vec![] }
    }

    /// Reconciles the existing slices of an address family with the desired endpoints.
    pub fn reconcile(&mut self, family: Family, existing: Vec<&'a EndpointSlice>, groups: Groups) {
        let mut by_ports: BTreeMap<Ports, Vec<&'a EndpointSlice>> = BTreeMap::new();
        for slice in existing {
            by_ports.entry(ports_of(slice)).or_default().push(slice);
        }

        let mut kept = 0;
        let creates_before = self.creates.len();
        for (ports, desired) in groups {
            let slices = by_ports.remove(&ports).unwrap_or_default();
            kept += self.fill(family, &ports, slices, desired);
        }

        let stale: Vec<&EndpointSlice> = by_ports.into_values().flatten().collect();
        if kept == 0 && self.creates.len() == creates_before {
            // A Service without endpoints keeps one empty placeholder slice.
            let empty =
                stale.iter().position(|slice| slice.endpoints.is_empty() && slice.ports.is_empty());
            match empty {
                Some(index) => {
                    let slice = stale[index];
                    self.deletes.extend(stale.iter().filter(|other| !std::ptr::eq(**other, slice)));
                    return self.sync_labels(slice);
                }
                None => self.creates.push(self.new_slice(family, &Ports::new(), Vec::new())),
            }
        }
        self.deletes.extend(stale);
    }

    /// Reconciles the slices for one set of ports. Returns how many remain.
    fn fill(
        &mut self,
        family: Family,
        ports: &Ports,
        slices: Vec<&'a EndpointSlice>,
        desired: Vec<Endpoint>,
    ) -> usize {
        let mut positions: HashMap<Str, usize> = HashMap::default();
        positions.reserve(desired.len());
        for (index, endpoint) in desired.iter().enumerate() {
            positions.insert(pod_uid(endpoint), index);
        }
        let mut unplaced: Vec<Option<Endpoint>> = desired.into_iter().map(Some).collect();

        // An endpoint stays in the slice that it is in, because moving it would cost two writes.
        let mut changed = Vec::new();
        let mut unchanged = Vec::new();
        for slice in slices {
            let mut retained = Vec::with_capacity(slice.endpoints.len());
            for endpoint in &slice.endpoints {
                let position = positions.get(&pod_uid(endpoint));
                retained.extend(position.and_then(|index| unplaced[*index].take()));
            }

            if retained.is_empty() {
                self.deletes.push(slice);
            } else if retained.len() == slice.endpoints.len()
                && retained.iter().eq(&slice.endpoints)
            {
                unchanged.push(slice);
            } else {
                changed.push((slice, retained));
            }
        }

        // Every node watches every slice, so first fill those that have to be written anyway.
        let mut pending: VecDeque<Endpoint> = unplaced.into_iter().flatten().collect();
        base::sort::by_key(&mut changed, |(_, endpoints)| std::cmp::Reverse(endpoints.len()));
        for (_, endpoints) in &mut changed {
            let count = ENDPOINTS_MAX.saturating_sub(endpoints.len()).min(pending.len());
            endpoints.extend(pending.drain(..count));
        }

        // Use an unchanged slice only if all of the rest fits: one new slice is cheaper than
        // several updates.
        if !pending.is_empty()
            && pending.len() < ENDPOINTS_MAX
            && let Some(index) = tightest_fit(&unchanged, pending.len())
        {
            let slice = unchanged.remove(index);
            let endpoints = slice.endpoints.iter().cloned().chain(pending.drain(..)).collect();
            changed.push((slice, endpoints));
        }

        let kept = changed.len() + unchanged.len();
        for (slice, endpoints) in changed {
            let mut new = slice.clone();
            new.endpoints = endpoints.into_iter().collect();
            new.metadata = self.metadata(Some(slice), true);
            self.updates.push(new);
        }
        for slice in unchanged {
            self.sync_labels(slice);
        }

        while !pending.is_empty() {
            let size = pending.len().min(ENDPOINTS_MAX);
            let endpoints = pending.drain(..size).collect();
            self.creates.push(self.new_slice(family, ports, endpoints));
        }
        kept
    }

    /// Keeps a slice, updating only the labels copied from the Service.
    fn sync_labels(&mut self, slice: &EndpointSlice) {
        let metadata = self.metadata(Some(slice), false);
        if metadata.labels != slice.metadata.labels {
            let metadata = self.metadata(Some(slice), true);
            self.updates.push(EndpointSlice { metadata, ..slice.clone() });
        }
    }

    fn new_slice(&self, family: Family, ports: &Ports, endpoints: Vec<Endpoint>) -> EndpointSlice {
        let port =
            |(name, protocol, number, app): &(Str, Str, Option<i32>, Option<Str>)| EndpointPort {
                name: Some(name.clone()),
                protocol: Some(protocol.clone()),
                port: *number,
                app_protocol: app.clone(),
            };
        EndpointSlice {
            address_type: family.name().into(),
            endpoints: endpoints.into_iter().collect(),
            metadata: self.metadata(None, true),
            ports: ports.iter().map(port).collect(),
        }
    }

    fn metadata(&self, existing: Option<&EndpointSlice>, changed: bool) -> Arc<ObjectMeta> {
        let service = &self.service.metadata;
        let mut meta = match existing {
            Some(slice) => (*slice.metadata).clone(),
            None => ObjectMeta {
                generate_name: format!("{}-", service.name).into(),
                namespace: service.namespace.clone(),
                owner_references: list![controller_reference(self.service)],
                ..ObjectMeta::default()
            },
        };

        meta.labels = service.labels.clone();
        meta.labels.remove(HEADLESS);
        if is_headless(self.service) {
            meta.labels.insert(HEADLESS, Str::new());
        }
        meta.labels.insert(SERVICE_NAME, service.name.clone());
        meta.labels.insert(MANAGED_BY, SLICE_CONTROLLER.into());

        if changed {
            match self.changed_at {
                Some(at) => drop(meta.annotations.insert(TRIGGER_TIME, at.to_string().into())),
                None => drop(meta.annotations.remove(TRIGGER_TIME)),
            }
        }
        Arc::new(meta)
    }

    /// Plans the writes, reusing obsolete slices instead of creating new ones. `strays` are
    /// deleted in any case.
    pub fn finish(mut self, strays: Vec<&'a EndpointSlice>, plan: &mut Plan) {
        let mut creates = Vec::new();
        for mut new in std::mem::take(&mut self.creates) {
            let reusable = self.deletes.iter().position(|old| old.address_type == new.address_type);
            match reusable {
                Some(index) => {
                    let old = self.deletes.remove(index);
                    new.metadata = self.metadata(Some(old), true);
                    self.updates.push(new);
                }
                None => creates.push(new),
            }
        }
        self.deletes.extend(strays);

        // The garbage collector may be deleting the slices of a terminating Service.
        if self.service.metadata.deletion_timestamp.is_some() {
            creates.clear();
        }

        let mut writes: Vec<Write> = creates.into_iter().map(Write::create).collect();
        let updates = self.updates.into_iter();
        writes.extend(updates.map(|slice| Write::new(Request::update(slice.into()))));
        writes.extend(self.deletes.iter().map(|slice| Write::delete(*slice, Default::default())));
        plan.batch(writes);
    }
}

/// Returns the index of the fullest slice that can take `count` more endpoints.
fn tightest_fit(slices: &[&EndpointSlice], count: usize) -> Option<usize> {
    let candidates = slices.iter().enumerate().filter_map(|(index, slice)| {
        let spare = ENDPOINTS_MAX.checked_sub(slice.endpoints.len() + count)?;
        Some((spare, index))
    });
    candidates.min().map(|(_, index)| index)
}

fn pod_uid(endpoint: &Endpoint) -> Str {
    endpoint.target_ref.as_ref().map(|target| target.uid.clone()).unwrap_or_default()
}
