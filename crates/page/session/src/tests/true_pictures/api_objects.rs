//! A cluster's objects as the API server returns them, with the columns that kubectl prints.

use std::collections::BTreeMap;

use api::core::v1::{Pod, Service};
use api::wire::WatchSpec;
use api::{Kind, Object};
use base::Instant;
use cluster::Cluster;

/// The objects of one cluster, by item key.
pub struct Api(BTreeMap<String, ApiObject>);

/// One object.
pub struct ApiObject {
    pub key: String,
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
    object: Object,
    now: Instant,
}

impl Api {
    pub fn read(cluster: &Cluster) -> Api {
        let mut objects = BTreeMap::new();
        for info in viewmodel::drawn_kinds() {
            let kind = info.singular;
            for object in cluster.server().list(&WatchSpec::all(info)).ok().unwrap().items {
                let namespace = object.meta().namespace.to_string();
                let name = object.meta().name.to_string();
                let key = format!("{kind}/{namespace}/{name}").replace("//", "/");
                let now = cluster.now();
                objects.insert(key.clone(), ApiObject { key, kind, namespace, name, object, now });
            }
        }
        Api(objects)
    }

    /// Returns whether an item key has the form of an object's.
    pub fn is_object_key(key: &str) -> bool {
        let parts: Vec<&str> = protocol::object_of(key).split('/').collect();
        let has_parts = |info: &&api::KindInfo| {
            info.singular == parts[0] && parts.len() == if info.namespaced { 3 } else { 2 }
        };
        viewmodel::drawn_kinds().iter().any(has_parts)
    }

    pub fn get(&self, key: &str) -> Option<&ApiObject> {
        self.0.get(protocol::object_of(key))
    }

    pub fn all(&self, kind: &str) -> impl Iterator<Item = &ApiObject> {
        let range = self.0.range(format!("{kind}/")..format!("{kind}0"));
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

    fn controller(&self, object: &ApiObject) -> Option<&ApiObject> {
        let mut owners = object.object.meta().owner_references.iter();
        let owner = owners.find(|owner| owner.controller == Some(true))?;
        self.get(&format!("{}/{}/{}", owner.kind.to_lowercase(), object.namespace, owner.name))
    }
}

impl ApiObject {
    pub fn typed<K: Kind>(&self) -> &K {
        self.object.get().unwrap()
    }

    /// Returns a column of `kubectl get`, such as `Status`.
    pub fn column(&self, name: &str) -> String {
        let columns = apiserver::table_columns(self.object.info());
        let index = columns.iter().position(|column| column.name == name);
        let index = index.unwrap_or_else(|| panic!("a {} has no column {name}", self.kind));
        apiserver::table_cells(self.now, &self.object)[index].to_string()
    }

    pub fn label(&self, key: &str) -> Option<&str> {
        self.object.meta().labels.text(key)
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
