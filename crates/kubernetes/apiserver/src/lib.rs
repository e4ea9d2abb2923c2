//! Simulates kube-apiserver: decoding, defaulting, admission, validation, patching and storage,
//! plus tables, discovery, OpenAPI and watches.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/server/genericapiserver.go`.
//!
//! [`ApiServer`] is a single value that holds etcd, the open watches and the Service allocators.
//! Cluster components send it typed requests ([`ApiServer::handle`]); users and real clients use
//! HTTP ([`ApiServer::http`]). Both go through the same [`registry`].
//!
//! Known deviations:
//! - Aggregated API servers (except metrics) are stored but never called.

pub mod access;
pub mod admission;
mod age;
pub mod alloc;
mod assumptions;
mod base64;
pub mod bootstrap;
mod components;
mod custom;
pub mod defaults;
pub mod errors;
mod evidence;
mod expiry;
pub mod field_support;
pub mod http;
mod http_request;
pub mod ledger;
mod limits;
mod managed;
mod names;
mod needs;
mod object_fields;
mod options;
pub mod registry;
mod renewals;
mod reset;
pub mod select;
pub mod stages;
mod storage;
mod subresource;
mod table;
pub mod validation;
mod verbs;
mod version_priority;
pub mod watch;

use std::sync::Arc;

use api::authentication::v1::UserInfo;
use api::object::Object;
use api::selector::quote as go_quoted;
use api::wire::{
    Answer, Cause, Change, ListOptions, ObjectList, Reply, Request, Subresource, Trigger, Verb,
    WatchEvent, WatchSpec,
};
use base::{BTreeMap, BTreeSet, Instant, Rng, Str};
use etcd::{Etcd, Retention};

pub use admission::dynamic::{WebhookCall, WebhookCalls, WebhookResult};
pub use assumptions::Assumption;
pub use components::Probed;
use errors::Refusal;
use ledger::{Ledger, WriteRecord};
pub use needs::Needs;
pub use options::{Authorization, Options, ServiceRange};
use registry::Row;
pub use table::pod::pod_status_column;
pub use table::printer::{TableColumn, table_cells, table_columns};
pub use verbs::FieldOrder;
use watch::Hub;
pub use watch::WatchId;

/// The API server with its etcd. A clone shares all objects with the original.
#[derive(Clone, Debug)]
pub struct ApiServer {
    pub(crate) etcd: Etcd<Object>,
    pub(crate) hub: Hub,
    pub(crate) ledger: Ledger,
    pub(crate) refusals: evidence::Refusals,
    pub(crate) reporter: stages::Reporter,
    pub(crate) usage: limits::Usage,
    pub(crate) rng: Rng,
    /// The RNG that picks cluster IPs and node ports.
    pub(crate) service_rng: Rng,
    pub(crate) names: names::Names,
    pub(crate) pods: admission::SpecMemo,
    /// The admission policies and webhooks.
    pub(crate) dynamic: admission::dynamic::Config,
    pub(crate) webhook_calls: WebhookCalls,
    /// The RNG for the UIDs of AdmissionReviews.
    pub(crate) review_rng: Rng,
    pub(crate) assumptions: assumptions::Assumptions,
    pub(crate) services: Arc<alloc::Pools>,
    pub(crate) options: Options,
    /// The changes that apply to the run's latest command.
    pub(crate) compat: compat::Compat,
    /// The CustomResourceDefinitions, by name.
    pub(crate) definitions: BTreeMap<Str, custom::Defined>,
    pub(crate) definition_changes: u64,
    /// The watches whose events pass through a conversion webhook.
    pub(crate) converted_watches: BTreeMap<WatchId, custom::ConvertedWatch>,
    /// The declaration order of Go struct fields, if the host provides it.
    pub(crate) field_order: Option<FieldOrder>,
    /// The components that respond to health probes.
    pub(crate) healthy_components: BTreeSet<Probed>,
    /// The latest measurements from metrics-server.
    pub(crate) measured: Option<Arc<api::usage::Measurements>>,
    /// Timers for Event expiry and compaction.
    pub(crate) expiry: expiry::Expiry,
    /// An index of Pod keys by node, for lists that select on `spec.nodeName`.
    pub(crate) by_node: BTreeMap<Str, BTreeSet<Str>>,
    /// The number of Running Pods in each namespace that has any.
    pub(crate) running_pods: BTreeMap<Str, usize>,
}

/// The context of a write request while it is processed.
#[derive(Clone, Debug)]
pub(crate) struct Write {
    pub now: Instant,
    pub verb: &'static str,
    pub subresource: Subresource,
    pub dry_run: bool,
    pub manager: Str,
    pub cause: Cause,
    /// Messages for the response's `Warning` headers.
    pub warnings: Vec<String>,
    /// Whether the request came over HTTP, in which case `managedFields` are tracked.
    pub is_http: bool,
    /// Whether storage is going to refuse the new object, which therefore uses no quota.
    pub is_unstorable: bool,
    /// How unknown and duplicate fields in patches are handled.
    pub strictness: Strictness,
    /// The API version of the request, if it differs from the storage version.
    pub version: Option<Str>,
    /// The subresource recorded in `managedFields`.
    pub managed_as: Subresource,
    /// Whether server-side apply has already updated `managedFields`.
    pub applied: bool,
    /// Whether the client sent no labels, so that any labels come from defaulting.
    pub labels_defaulted: bool,
    /// The authenticated user.
    pub user: Arc<UserInfo>,
    /// Whether the name was generated and is known to be unused.
    pub generated: bool,
    /// Whether a client asked for this write. The API server's own writes skip dynamic admission.
    pub is_request: bool,
    /// The kind that the client asked for, if it isn't the storage version.
    pub served: Option<&'static api::KindInfo>,
    /// Whether the kind has a conversion webhook, so that the request is handled in its own version.
    pub is_converted: bool,
}

/// The `fieldValidation` mode: how unknown and duplicate fields are handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strictness {
    Ignore,
    Warn,
    Strict,
}

impl Write {
    /// Creates the context for a write that the API server makes itself.
    pub(crate) fn internal(now: Instant, verb: &'static str, actor: Str) -> Write {
        static NO_USER: std::sync::OnceLock<Arc<UserInfo>> = std::sync::OnceLock::new();
        Write {
            now,
            verb,
            subresource: Subresource::None,
            dry_run: false,
            manager: actor.clone(),
            cause: Cause { actor, trigger: Trigger::Timer },
            warnings: Vec::new(),
            is_http: false,
            is_unstorable: false,
            strictness: Strictness::Ignore,
            version: None,
            managed_as: Subresource::None,
            applied: false,
            labels_defaulted: false,
            user: NO_USER.get_or_init(Arc::default).clone(),
            generated: false,
            is_request: false,
            served: None,
            is_converted: false,
        }
    }

    pub(crate) fn cx(&self) -> registry::Cx<'_> {
        registry::Cx {
            now: self.now,
            user: &self.user,
            subresource: self.subresource,
            labels_defaulted: self.labels_defaulted,
        }
    }

    /// Returns whether a taken name or an outdated resourceVersion is refused ahead of admission.
    /// Components run into those all the time, so they take that shortcut.
    pub(crate) fn refuses_conflicts_early(&self) -> bool {
        !self.is_http || !self.is_request
    }

    pub(crate) fn validation(&self) -> validation::Ctx {
        let new_events = self.version.as_deref() == Some("events.k8s.io/v1");
        validation::Ctx {
            now: self.now,
            subresource: self.subresource,
            new_events,
            compat: compat::Compat::CURRENT,
        }
    }
}

/// Converts the objects in a response to the served version.
fn presented(answer: Answer, row: &Row, served: &Row) -> Answer {
    match answer {
        Answer::Object(object, created) => {
            Answer::Object(row.present(&object, served.info), created)
        }
        Answer::List(mut list) => {
            list.items.iter_mut().for_each(|item| *item = row.present(item, served.info));
            Answer::List(list)
        }
        other => other,
    }
}

impl ApiServer {
    /// Creates an API server with an empty etcd. The same seed produces the same names and UIDs.
    pub fn new(seed: u64) -> ApiServer {
        let retention = Retention { entries: Some(50_000), ..Retention::default() };
        ApiServer::with_retention(seed, retention)
    }

    /// Like [`ApiServer::new`], with a limit on the history available to watches and paginated
    /// lists.
    pub fn with_retention(seed: u64, retention: Retention) -> ApiServer {
        let options = Options::default();
        ApiServer {
            options,
            etcd: storage::store(retention),
            hub: Hub::default(),
            ledger: Ledger::default(),
            refusals: evidence::Refusals::default(),
            reporter: stages::Reporter::default(),
            compat: compat::Compat::CURRENT,
            usage: limits::Usage::default(),
            rng: Rng::stream(seed, "kube-apiserver"),
            service_rng: Rng::stream(seed, "kube-apiserver/services"),
            names: names::Names::new(seed),
            pods: admission::SpecMemo::default(),
            services: Arc::new(alloc::Pools::new(options.service_range)),
            dynamic: admission::dynamic::Config::default(),
            webhook_calls: WebhookCalls::default(),
            review_rng: Rng::stream(seed, "kube-apiserver/reviews"),
            assumptions: Default::default(),
            definitions: BTreeMap::new(),
            definition_changes: 0,
            converted_watches: BTreeMap::new(),
            field_order: None,
            healthy_components: BTreeSet::from([Probed::Etcd]),
            measured: None,
            expiry: expiry::Expiry::default(),
            by_node: BTreeMap::new(),
            running_pods: BTreeMap::new(),
        }
    }

    /// Sets the field order used when error messages print a whole object.
    pub fn set_field_order(&mut self, order: FieldOrder) {
        self.field_order = Some(order);
    }

    /// Applies kube-apiserver flags. Must be called before anything is stored.
    pub fn with_options(self, options: Options) -> ApiServer {
        let services = Arc::new(alloc::Pools::new(options.service_range));
        ApiServer { options, services, ..self }
    }

    /// Returns the flags that the server was started with.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Handles a typed request from a cluster component.
    pub fn handle(&mut self, now: Instant, request: Request) -> Reply {
        let mut write = Write {
            subresource: request.subresource,
            managed_as: request.subresource,
            dry_run: request.dry_run,
            cause: request.cause.clone(),
            ..Write::internal(now, verbs::name(&request), request.manager.clone())
        };

        if let Verb::Create(object) = &request.verb
            && let Some(event) = object.get::<api::core::v1::Event>()
            && event.reason == assumptions::REASON
        {
            self.assume_reported(&write, event);
            return Ok(Answer::Object(object.clone(), true));
        }

        self.begin_typed_report(&request);
        let reply = self.answer(&mut write, request);
        self.end_typed_report(&reply);
        reply
    }

    fn answer_in_any_version(&mut self, write: &mut Write, request: Request) -> Reply {
        let Some(served) = registry::of(request.kind) else {
            return Err(errors::unknown_resource());
        };

        write.is_request = true;
        if served.custom.is_some()
            && let Some(defined) = self.converting_definition(served.info)
        {
            // A component may still know the kind from an earlier state of its CRD.
            let row = defined.row_of(served.info.version).ok_or_else(errors::unknown_resource)?;
            write.is_converted = true;
            return verbs::answer(self, write, row, request);
        }

        let Some(stored) = &served.stored else {
            let answer = verbs::answer(self, write, served, request)?;
            // The schema of a custom kind may have changed since the object was stored.
            return Ok(if served.custom.is_some() {
                presented(answer, served, served)
            } else {
                answer
            });
        };

        // The request uses a version other than the storage version: convert in both directions.
        let row = registry::of(stored.info).expect("stored kinds are registered");
        let mut request = request;
        request.kind = stored.info;
        write.version = Some(served.info.api_version().into());
        write.served = Some(served.info);

        match &mut request.verb {
            Verb::Create(object) | Verb::Update(object) if object.info() == served.info => {
                defaults::apply(object);
                *object = (stored.to)(object, stored.info);
            }
            Verb::Patch(_) => return verbs::patch_as(self, write, served, row, request),
            _ => {}
        }

        let answer = verbs::answer(self, write, row, request)?;
        Ok(presented(answer, row, served))
    }

    /// Opens a watch. With a revision, it first replays the changes since then. Without one, or
    /// with revision 0, it first sends the current objects as `ADDED`.
    ///
    /// Fails with 410 if the revision is compacted.
    pub fn watch(
        &mut self,
        interest: WatchSpec,
        from_revision: Option<i64>,
    ) -> Result<WatchId, Refusal> {
        let (row, row_index) = self.row_of(&interest)?;

        match from_revision.filter(|revision| *revision > 0) {
            Some(revision) => {
                if revision > self.revision() {
                    return Err(errors::too_large_resource_version(revision, self.revision()));
                }

                let changes = self.changes_since(row, revision)?;
                let id = self.hub.open(row_index, interest.clone());
                for (old, new, revision) in changes {
                    let event = watch::seen(row, &interest, old.as_ref(), new.as_ref(), revision);
                    if let Some(event) = event {
                        self.hub.push(id, event);
                    }
                }
                Ok(id)
            }
            None => {
                let id = self.hub.open(row_index, interest.clone());
                let options = ListOptions {
                    labels: interest.labels.clone(),
                    fields: interest.fields.clone(),
                    ..ListOptions::default()
                };

                for object in self.select(row, &interest.namespace, &options) {
                    let revision = object.meta().resource_version.parse().unwrap_or(0);
                    let object = row.present(&object, interest.kind);
                    self.hub.push(id, WatchEvent { change: Change::Added, object, revision });
                }
                Ok(id)
            }
        }
    }

    /// Lists the matching objects and opens a watch from that revision.
    pub fn list_and_watch(
        &mut self,
        interest: WatchSpec,
    ) -> Result<(WatchId, ObjectList), Refusal> {
        let list = self.list(&interest)?;
        let (_, row_index) = self.row_of(&interest)?;
        Ok((self.hub.open(row_index, interest), list))
    }

    /// Lists the objects that currently match `interest`.
    pub fn list(&self, interest: &WatchSpec) -> Result<ObjectList, Refusal> {
        let (row, _) = self.row_of(interest)?;
        let options = ListOptions {
            labels: interest.labels.clone(),
            fields: interest.fields.clone(),
            ..ListOptions::default()
        };
        let mut items = self.select(row, &interest.namespace, &options);
        if row.custom.is_some() || row.info != interest.kind {
            items.iter_mut().for_each(|item| *item = row.present(item, interest.kind));
        }
        Ok(ObjectList { items, revision: self.revision(), ..ObjectList::default() })
    }

    /// Returns the current state of an object.
    pub fn get(&self, kind: &'static api::KindInfo, namespace: &str, name: &str) -> Option<Object> {
        let row = stored_row(kind)?;
        self.stored(row, namespace, name).map(|object| row.present(object, kind))
    }

    /// Returns an object as of a revision. Fails if that revision is compacted or in the future.
    pub fn get_at(
        &self,
        kind: &'static api::KindInfo,
        namespace: &str,
        name: &str,
        revision: i64,
    ) -> Result<Option<Object>, etcd::Error> {
        let Some(row) = stored_row(kind).filter(|_| revision > 0) else { return Ok(None) };
        let range = etcd::Range::key(row.key(namespace, name));
        let request = etcd::RangeRequest::new(range);
        let request = etcd::RangeRequest { revision: Some(revision), ..request };
        let found = self.etcd.range(&request)?.kvs;
        Ok(found.first().map(|kv| row.present(&kv.value, kind)))
    }

    fn row_of(&self, interest: &WatchSpec) -> Result<(&'static Row, usize), Refusal> {
        let served = registry::of(interest.kind).ok_or_else(errors::unknown_resource)?;
        let info = served.stored.as_ref().map_or(served.info, |stored| stored.info);
        let row_index = registry::index_of(info).expect("stored kinds are registered");
        Ok((registry::of(info).expect("found above"), row_index))
    }

    /// Closes a watch.
    pub fn unwatch(&mut self, id: WatchId) {
        self.hub.close(id);
        self.converted_watches.remove(&id);
    }

    /// Drains the pending events of all watches, in order.
    pub fn take_events(&mut self) -> Vec<(WatchId, WatchEvent)> {
        self.hub.take()
    }

    /// Returns the pending events of all watches, in order.
    pub fn pending_events(&self) -> &[(WatchId, WatchEvent)] {
        self.hub.pending()
    }

    /// Returns whether any watch events are pending.
    pub fn has_events(&self) -> bool {
        self.hub.has_events()
    }

    /// Returns the number of Running Pods in a namespace.
    pub fn pods_running(&self, namespace: &str) -> usize {
        self.running_pods.get(namespace).copied().unwrap_or(0)
    }

    /// Returns the number of open watches.
    pub fn watch_count(&self) -> usize {
        self.hub.open_count() + self.converted_watches.len()
    }

    /// Returns the write that created `revision`, with its cause, or `None` if it is no longer
    /// retained.
    pub fn cause_of(&self, revision: i64) -> Option<&WriteRecord> {
        self.ledger.at(revision)
    }

    /// Iterates over recent writes, newest first.
    pub fn writes(&self) -> impl Iterator<Item = &WriteRecord> {
        self.ledger.newest()
    }

    /// Returns the etcd store, for inspection and fault injection.
    pub fn etcd(&self) -> &Etcd<Object> {
        &self.etcd
    }
}

/// Returns the registry entry of a kind's storage version.
fn stored_row(kind: &'static api::KindInfo) -> Option<&'static Row> {
    let served = registry::of(kind)?;
    served.stored.as_ref().map_or(Some(served), |stored| registry::of(stored.info))
}
