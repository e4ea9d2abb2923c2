//! Fetches and caches the ConfigMaps, Secrets, PVCs and other objects that Pods refer to.
//!
//! Upstream: `pkg/kubelet/util/manager/watch_based_manager.go`.
//!
//! Known deviations:
//! - Upstream watches each referenced object. Here it is fetched again for each new Pod, for the
//!   variables of a container that restarts, and on use once the cached copy is a minute old.

use api::core::v1::{ConfigMap, PersistentVolume, PersistentVolumeClaim, Secret, Service};
use api::evidence::{Detail, Input};
use api::object::{Key, Kind, Object};
use api::storage::v1::CSIDriver;
use api::wire::{Answer, ListOptions, Reply, Request, Verb};
use base::{BTreeSet, Duration, HashMap, Instant, Str};

use crate::kubelet::{Kubelet, PendingRequest, get};

/// Identifies an object that a Pod refers to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Name {
    ConfigMap(Key),
    Secret(Key),
    Claim(Key),
    Volume(Str),
    Driver(Str),
    /// All Services of a namespace.
    Services(Str),
}

impl Name {
    fn is_configuration(&self) -> bool {
        matches!(self, Name::ConfigMap(_) | Name::Secret(_))
    }

    /// Refers to a field of a ConfigMap, Secret or PVC, for evidence.
    pub fn input(&self, field: &str) -> Option<Input> {
        Some(match self {
            Name::ConfigMap(key) => Input::named::<ConfigMap>(&key.namespace, &key.name, field),
            Name::Secret(key) => Input::named::<Secret>(&key.namespace, &key.name, field),
            Name::Claim(key) => {
                Input::named::<PersistentVolumeClaim>(&key.namespace, &key.name, field)
            }
            _ => return None,
        })
    }

    /// Returns the detail for this object's absence, or for that of its `key`.
    pub fn missing(&self, key: Option<&Str>) -> Detail {
        self.input("").map_or(Detail::None, |object| Detail::Missing { object, key: key.cloned() })
    }

    /// Returns the error message for a missing object, such as `configmap "web" not found`.
    pub fn not_found(&self) -> String {
        match self {
            Name::ConfigMap(key) => format!("configmap \"{}\" not found", key.name),
            Name::Secret(key) => format!("secret \"{}\" not found", key.name),
            Name::Claim(key) => format!("persistentvolumeclaim \"{}\" not found", key.name),
            Name::Volume(name) => format!("persistentvolume \"{name}\" not found"),
            Name::Driver(name) => format!("csidriver \"{name}\" not found"),
            Name::Services(_) => "services not found".to_string(),
        }
    }
}

/// The cached result of a fetch.
#[derive(Clone, Debug)]
pub(crate) enum Known {
    /// The object, or all Services in a namespace.
    Found(Vec<Object>),
    /// The object doesn't exist.
    Missing,
    /// The request failed with this message.
    Failed(Str),
}

/// The cache of objects that the node's Pods refer to.
#[derive(Clone, Debug, Default)]
pub(crate) struct References {
    known: HashMap<Name, (Known, Instant)>,
    waiting: HashMap<Name, BTreeSet<Str>>,
}

/// The time to live of a cache entry.
const FRESH: Duration = Duration::secs(60);

impl References {
    /// Returns the cached result, even if it is stale.
    pub fn get(&self, name: &Name) -> Option<&Known> {
        self.known.get(name).map(|(known, _)| known)
    }

    /// Stores the objects of a name, which is missing if there are none.
    pub fn insert(&mut self, name: Name, objects: Vec<Object>) {
        let known = if objects.is_empty() { Known::Missing } else { Known::Found(objects) };
        self.known.insert(name, (known, Instant::START));
    }

    /// Returns the cached object as kind `K`, if it was found.
    pub fn object<K: Kind>(&self, name: &Name) -> Option<&K> {
        match self.get(name)? {
            Known::Found(objects) => objects.first()?.get(),
            Known::Missing | Known::Failed(_) => None,
        }
    }

    /// Returns whether an object has been fetched at or after a time.
    pub fn is_newer(&self, name: &Name, time: Instant) -> bool {
        self.known.get(name).is_some_and(|(_, fetched_at)| *fetched_at >= time)
    }

    /// Returns whether any PersistentVolume has been fetched.
    pub fn has_volumes(&self) -> bool {
        self.known.keys().any(|name| matches!(name, Name::Volume(_)))
    }

    /// Marks the ConfigMaps and Secrets among `names` as stale.
    pub fn expire_configuration(&mut self, names: &BTreeSet<Name>) {
        for name in names.iter().filter(|name| name.is_configuration()) {
            if let Some((_, fetched_at)) = self.known.get_mut(name) {
                *fetched_at = Instant(0);
            }
        }
    }

    /// Returns whether the cache entry is fresh for a Pod that started at `since`.
    fn fresh(&self, name: &Name, since: Instant, now: Instant) -> bool {
        self.known.get(name).is_some_and(|(known, fetched_at)| {
            // An object may have been recreated under the same name, so each new Pod fetches it
            // again. The exception is the root CA that all Pods mount.
            let is_per_pod = match name {
                Name::ConfigMap(key) => key.name != "kube-root-ca.crt",
                Name::Secret(_) | Name::Claim(_) | Name::Volume(_) | Name::Driver(_) => true,
                Name::Services(_) => false,
            };
            if is_per_pod && *fetched_at < since {
                return false;
            }

            // A Pod may be waiting for a missing object or an unbound PVC, so those expire at once.
            let settled = matches!(known, Known::Found(_))
                && !self.object(name).is_some_and(crate::volumes::is_unbound);
            let time_to_live = if settled { FRESH } else { Duration::millis(1) };
            now.since(*fetched_at) < time_to_live
        })
    }
}

impl Kubelet {
    /// Fetches the missing or stale objects. Returns `true` if all of them were already cached.
    pub(crate) fn fetch(&mut self, uid: &Str, names: BTreeSet<Name>) -> bool {
        let mut complete = true;
        let since = self.agent.workers.get(uid).map_or(Instant::START, |worker| worker.start_time);

        for name in names {
            if self.agent.refs.fresh(&name, since, self.now) {
                continue;
            }
            complete = false;

            // Pods that need the same object share one request.
            let waiting = self.agent.refs.waiting.entry(name.clone()).or_default();
            let is_in_flight = !waiting.is_empty();
            waiting.insert(uid.clone());
            if is_in_flight {
                continue;
            }

            let request = match &name {
                Name::ConfigMap(key) => get(ConfigMap::INFO, key),
                Name::Secret(key) => get(Secret::INFO, key),
                Name::Claim(key) => get(PersistentVolumeClaim::INFO, key),
                Name::Volume(name) => get(PersistentVolume::INFO, &Key::new("", name.clone())),
                Name::Driver(name) => get(CSIDriver::INFO, &Key::new("", name.clone())),
                Name::Services(namespace) => {
                    let key = Key::new(namespace.clone(), "");
                    Request::new(Service::INFO, &key, Verb::List(ListOptions::default()))
                }
            };
            self.send_request(PendingRequest::Reference(name), request);
        }
        complete
    }

    pub(crate) fn reference_answered(&mut self, name: Name, reply: Reply) {
        let known = match reply {
            Ok(Answer::Object(object, _)) => Known::Found(vec![object]),
            Ok(Answer::List(list)) => Known::Found(list.items),
            Ok(Answer::Status(_)) => Known::Missing,
            Err(status) if status.reason == "NotFound" => Known::Missing,
            Err(status) => match self.agent.refs.get(&name) {
                // A watch's cache outlasts an outage of the API server.
                Some(cached @ Known::Found(_)) if name.is_configuration() => cached.clone(),
                _ => Known::Failed(status.message.clone()),
            },
        };

        let waiting = self.agent.refs.waiting.remove(&name).unwrap_or_default();
        self.agent.refs.known.insert(name, (known, self.now));
        for uid in waiting {
            let is_still_waiting = self.agent.refs.waiting.values().any(|uids| uids.contains(&uid));
            if !is_still_waiting {
                self.fetched(&uid);
            }
        }
        self.begin_waiting();
    }
}
