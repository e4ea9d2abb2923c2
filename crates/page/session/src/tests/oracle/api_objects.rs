//! A cluster's objects as the API server returns them, with the columns that kubectl prints.
//!
//! These definitions repeat those of `api` and `diagnosis` on purpose, because they check them.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Pod, PodSpec, PodTemplateSpec, Service};
use api::discovery::v1::{Endpoint, EndpointSlice};
use api::wire::WatchSpec;
use api::{Kind, KindInfo, Object};
use base::Instant;
use cluster::Cluster;

/// The objects of one cluster, by item key, such as `pod/default/web` or `node/node-1`.
pub struct Api {
    objects: BTreeMap<String, ApiObject>,
    revision: i64,
    /// The network requests so far, oldest first.
    pub requests: Vec<cluster::RequestRecord>,
    /// What the container runtimes have reported so far, oldest first.
    pub pod_events: Vec<kubelet::PodEvent>,
}

/// One object.
pub struct ApiObject {
    pub key: String,
    /// The kind in lowercase, such as `statefulset`.
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
    pub object: Object,
    /// The key of its controlling owner.
    controller: Option<String>,
    /// When the oracle read its last write.
    pub read_at: Instant,
    status: OnceCell<String>,
}

/// Returns an object's item key. The namespace of a cluster-scoped object is empty.
pub fn key_of(kind: &str, namespace: &str, name: &str) -> String {
    match namespace {
        "" => format!("{kind}/{name}"),
        _ => format!("{kind}/{namespace}/{name}"),
    }
}

/// Returns the version in which a kind is read: the newest one, or `v1` for an Event.
fn preferred(kind: &'static KindInfo) -> &'static KindInfo {
    let is_same = |info: &&KindInfo| info.kind == kind.kind && info.group != "events.k8s.io";
    api::KINDS.iter().copied().rfind(is_same).unwrap_or(kind)
}

impl Api {
    pub fn read(cluster: &Cluster) -> Api {
        let server = cluster.server();
        let mut objects = BTreeMap::new();
        let built_in = api::KINDS.iter().copied().filter(|kind| preferred(kind) == *kind);
        for kind in built_in.chain(server.custom_kinds()) {
            // Reviews and other kinds that aren't stored can't be listed.
            let Ok(list) = server.list(&WatchSpec::all(kind)) else { continue };
            for object in list.items {
                let object = ApiObject::new(object, cluster.now());
                objects.insert(object.key.clone(), object);
            }
        }
        Api { objects, revision: server.revision(), requests: Vec::new(), pod_events: Vec::new() }
    }

    /// Keeps the records that the page is about to take from the cluster.
    pub fn keep_records(&mut self, cluster: &Cluster) {
        let mut copy = cluster.clone();
        self.requests.extend(copy.take_request_records());
        self.pod_events.extend(copy.take_pod_events());
    }

    /// Reads the objects that were written since. Returns whether any is neither an Event nor a Lease.
    pub fn update(&mut self, cluster: &Cluster) -> bool {
        let server = cluster.server();
        let since = std::mem::replace(&mut self.revision, server.revision());

        let mut has_changed = false;
        for write in server.writes().take_while(|write| write.revision > since) {
            let kind = preferred(write.kind);
            let key = key_of(kind.singular, &write.key.namespace, &write.key.name);
            match server.get(kind, &write.key.namespace, &write.key.name) {
                Some(object) => self.objects.insert(key, ApiObject::new(object, cluster.now())),
                None => self.objects.remove(&key),
            };
            has_changed |= !matches!(kind.kind, "Event" | "Lease");
        }
        has_changed
    }

    pub fn get(&self, key: &str) -> Option<&ApiObject> {
        self.objects.get(protocol::object_of(key))
    }

    pub fn all(&self, kind: &str) -> impl Iterator<Item = &ApiObject> {
        let range = self.objects.range(format!("{kind}/")..format!("{kind}0"));
        range.map(|(_, object)| object)
    }

    /// Returns the objects of a kind that `owner` controls, directly or through another object.
    pub fn owned(&self, owner: &ApiObject, kind: &str) -> Vec<&ApiObject> {
        let is_owned = |object: &&ApiObject| {
            let owners = std::iter::successors(self.controller(object), |it| self.controller(it));
            owners.take(2).any(|found| found.key == owner.key)
        };
        self.all(kind).filter(is_owned).collect()
    }

    /// Returns the Pods that belong to a workload, Service, node or namespace.
    pub fn pods_of(&self, owner: &ApiObject) -> Vec<&ApiObject> {
        let pods = self.all("pod");
        match owner.kind {
            "namespace" => pods.filter(|pod| pod.namespace == owner.name).collect(),
            "node" => pods.filter(|pod| pod.typed::<Pod>().spec.node_name == *owner.name).collect(),
            "service" => {
                let selector = &owner.typed::<Service>().spec.selector;
                let is_selected = |pod: &&ApiObject| {
                    pod.namespace == owner.namespace
                        && selector.iter().all(|(key, value)| pod.label(key) == Some(value))
                };
                pods.filter(is_selected).filter(|_| !selector.is_empty()).collect()
            }
            _ => self.owned(owner, "pod"),
        }
    }

    /// Returns a Service's EndpointSlices.
    pub fn slices(&self, service: &ApiObject) -> Vec<&ApiObject> {
        let slices = self.all("endpointslice").filter(|slice| {
            slice.namespace == service.namespace
                && slice.label("kubernetes.io/service-name") == Some(&service.name)
        });
        slices.collect()
    }

    /// Returns the endpoints in a Service's EndpointSlices.
    pub fn endpoints(&self, service: &ApiObject) -> Vec<&Endpoint> {
        let slices = self.slices(service).into_iter();
        slices.flat_map(|slice| slice.typed::<EndpointSlice>().endpoints.iter()).collect()
    }

    /// Counts the endpoints of a Service that are ready.
    pub fn ready_endpoints(&self, service: &ApiObject) -> usize {
        let endpoints = self.endpoints(service);
        endpoints.iter().filter(|endpoint| endpoint.conditions.ready != Some(false)).count()
    }

    /// Returns the topmost controller of an object, or else the object.
    pub fn workload_of<'a>(&'a self, object: &'a ApiObject) -> &'a ApiObject {
        self.controller(object).map_or(object, |owner| self.workload_of(owner))
    }

    /// Returns an object's controlling owner, if that exists.
    pub fn controller(&self, object: &ApiObject) -> Option<&ApiObject> {
        self.objects.get(object.controller.as_ref()?)
    }
}

impl ApiObject {
    fn new(object: Object, read_at: Instant) -> ApiObject {
        let kind = object.info().singular;
        let namespace = object.meta().namespace.to_string();
        let name = object.meta().name.to_string();

        let mut owners = object.meta().owner_references.iter();
        let owner = owners.find(|owner| owner.controller == Some(true));
        let controller = owner.map(|it| key_of(&it.kind.to_lowercase(), &namespace, &it.name));

        let key = key_of(kind, &namespace, &name);
        ApiObject {
            key,
            kind,
            namespace,
            name,
            object,
            controller,
            read_at,
            status: OnceCell::new(),
        }
    }

    pub fn typed<K: Kind>(&self) -> &K {
        self.object.get().unwrap()
    }

    /// Returns a column of `kubectl get`, such as `Status`.
    pub fn column(&self, name: &str) -> String {
        let columns = apiserver::table_columns(self.object.info());
        let index = columns.iter().position(|column| column.name == name);
        let index = index.unwrap_or_else(|| panic!("a {} has no column {name}", self.kind));
        apiserver::table_cells(self.read_at, &self.object)[index].to_string()
    }

    /// Returns the STATUS column.
    pub fn status(&self) -> &str {
        self.status.get_or_init(|| self.column("Status"))
    }

    /// Returns a workload's desired number of Pods. Only its controller knows that of a DaemonSet.
    pub fn desired(&self) -> Option<usize> {
        let replicas = match self.kind {
            "deployment" => self.typed::<Deployment>().spec.replicas,
            "replicaset" => self.typed::<ReplicaSet>().spec.replicas,
            "statefulset" => self.typed::<StatefulSet>().spec.replicas,
            _ => None,
        };
        replicas.map(|count| count as usize)
    }

    /// Returns the spec of a Pod, or of a workload's template.
    pub fn pod_spec(&self) -> Option<&PodSpec> {
        match self.kind {
            "pod" => Some(&self.typed::<Pod>().spec),
            _ => self.template().map(|template| &template.spec),
        }
    }

    /// Returns a workload's Pod template.
    pub fn template(&self) -> Option<&PodTemplateSpec> {
        Some(match self.kind {
            "deployment" => &self.typed::<Deployment>().spec.template,
            "replicaset" => &self.typed::<ReplicaSet>().spec.template,
            "statefulset" => &self.typed::<StatefulSet>().spec.template,
            "daemonset" => &self.typed::<DaemonSet>().spec.template,
            "job" => &self.typed::<Job>().spec.template,
            "cronjob" => &self.typed::<CronJob>().spec.job_template.spec.template,
            _ => return None,
        })
    }

    pub fn label(&self, key: &str) -> Option<&str> {
        self.object.meta().labels.text(key)
    }

    /// Returns whether the object is part of the cluster itself, or of an add-on.
    pub fn is_system(&self) -> bool {
        let namespace = if self.kind == "namespace" { &self.name } else { &self.namespace };
        namespace.starts_with("kube-")
            || matches!(namespace.as_str(), "ingress-nginx" | "local-path-storage")
            || matches!(self.name.as_str(), "kubernetes" | "kube-root-ca.crt")
            || self.label("node-role.kubernetes.io/control-plane").is_some()
    }

    pub fn is_terminating(&self) -> bool {
        self.object.meta().deletion_timestamp.is_some()
    }

    /// Returns whether a Pod has neither finished nor been deleted.
    pub fn is_active(&self) -> bool {
        !self.is_terminating() && !self.has_finished()
    }

    pub fn has_finished(&self) -> bool {
        matches!(self.typed::<Pod>().status.phase.as_str(), "Succeeded" | "Failed")
    }

    /// Returns whether an active Pod has the Ready condition. On a lost node it doesn't, although
    /// kubectl still counts its containers as ready.
    pub fn is_ready(&self) -> bool {
        let mut conditions = self.typed::<Pod>().status.conditions.iter();
        self.is_active() && conditions.any(|it| it.type_ == "Ready" && it.status == "True")
    }
}
