//! The objects that diagrams are made of, indexed by what they are asked for.

use api::object::Key;
use api::wire::{Change, WatchEvent};
use api::{Kind, Object};
use base::{BTreeMap, BTreeSet, HashMap, Instant, Str};

use crate::diagrams::Subject;
use crate::infra::Infra;
use crate::memory::Memory;

/// The label that names a slice's Service.
const SERVICE_NAME: &str = "kubernetes.io/service-name";

/// The newest state of everything that is drawn.
#[derive(Clone, Default)]
pub struct World {
    /// Machines and parts.
    pub infra: Infra,
    /// What objects said before.
    pub memory: Memory,
    objects: BTreeMap<&'static str, BTreeMap<Key, Object>>,
    /// What a controller owns, by the kind and the key of the owner.
    owned: HashMap<(&'static str, Key), BTreeSet<(&'static str, Key)>>,
    slices: HashMap<Key, BTreeSet<Key>>,
}

/// Which object a change was about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Touched {
    /// Its kind.
    pub kind: &'static str,
    /// Its name.
    pub key: Key,
}

impl World {
    /// Takes in a change. Returns what it was about, and how the object was before.
    pub fn apply(&mut self, now: Instant, event: &WatchEvent) -> Option<(Touched, Option<Object>)> {
        let gone = match event.change {
            Change::Bookmark => return None,
            Change::Deleted => true,
            Change::Added | Change::Modified => false,
        };
        let kind = event.object.info().kind;
        let key = Key::of(event.object.meta());
        let objects = self.objects.entry(kind).or_default();
        let before = if gone {
            objects.remove(&key)
        } else {
            objects.insert(key.clone(), event.object.clone())
        };
        if !gone {
            self.memory.note(now, &key, before.as_ref(), &event.object);
        }
        let (was, is) = (before.as_ref().and_then(holder), holder(&event.object));
        if let Some(was) = was
            && (gone || is.as_ref() != Some(&was))
        {
            self.disown(&was, &(kind, key.clone()));
        }
        if let Some(is) = is.filter(|_| !gone) {
            self.owned.entry(is).or_default().insert((kind, key.clone()));
        }
        if kind == "EndpointSlice"
            && let Some(service) = event.object.meta().labels.get(SERVICE_NAME)
        {
            let service = Key::new(key.namespace.clone(), service.clone());
            let slices = self.slices.entry(service.clone()).or_default();
            if !gone {
                slices.insert(key.clone());
            } else if slices.remove(&key) && slices.is_empty() {
                self.slices.remove(&service);
            }
        }
        Some((Touched { kind, key }, before))
    }

    fn disown(&mut self, owner: &(&'static str, Key), child: &(&'static str, Key)) {
        if let Some(children) = self.owned.get_mut(owner) {
            children.remove(child);
            if children.is_empty() {
                self.owned.remove(owner);
            }
        }
    }

    /// An object of any kind.
    pub fn object(&self, kind: &str, key: &Key) -> Option<&Object> {
        self.objects.get(kind)?.get(key)
    }

    /// An object.
    pub fn get<K: Kind>(&self, key: &Key) -> Option<&K> {
        self.object(K::INFO.kind, key)?.get()
    }

    /// The kinds of which there were objects.
    pub fn kinds(&self) -> impl Iterator<Item = &'static str> {
        self.objects.keys().copied()
    }

    /// The names of all objects of a kind, in order.
    pub fn keys(&self, kind: &str) -> impl Iterator<Item = &Key> {
        self.objects.get(kind).into_iter().flat_map(|objects| objects.keys())
    }

    /// The same of custom kinds, which have no type of their own.
    pub fn all_of(&self, kind: &str) -> impl Iterator<Item = (&Key, &Object)> {
        self.objects.get(kind).into_iter().flatten()
    }

    /// All objects of a kind, by namespace and name.
    pub fn all<K: Kind>(&self) -> impl Iterator<Item = (&Key, &K)> {
        let objects = self.objects.get(K::INFO.kind).into_iter().flatten();
        objects.filter_map(|(key, object)| Some((key, object.get()?)))
    }

    /// The objects of a kind in a namespace, by name.
    pub fn within<K: Kind>(&self, namespace: &str) -> impl Iterator<Item = (&Key, &K)> {
        let objects = self.objects.get(K::INFO.kind);
        let namespace = Str::from(namespace);
        let from = objects.map(|objects| objects.range(Key::new(namespace.clone(), "")..));
        let here =
            from.into_iter().flatten().take_while(move |(key, _)| key.namespace == namespace);
        here.filter_map(|(key, object)| Some((key, object.get()?)))
    }

    /// The objects of kind `K` whose controller is an object of kind `O`, by name.
    pub fn owned<O: Kind, K: Kind>(&self, owner: &Key) -> impl Iterator<Item = (&Key, &K)> {
        let children = self.owned.get(&(O::INFO.kind, owner.clone())).into_iter().flatten();
        let ours = children.filter(|(kind, _)| *kind == K::INFO.kind);
        ours.filter_map(|(_, key)| Some((key, self.get::<K>(key)?)))
    }

    /// The controller of an object.
    pub fn controller(&self, of: &Subject) -> Option<Subject> {
        let (kind, key) = holder(self.object(of.kind, &of.key)?)?;
        Some(Subject { kind, key })
    }

    /// The slices of a Service, by name.
    pub fn slices_of(
        &self,
        service: &Key,
    ) -> impl Iterator<Item = &api::discovery::v1::EndpointSlice> {
        self.slices.get(service).into_iter().flatten().filter_map(|key| self.get(key))
    }
}

/// The kind and name of an object's controller.
fn holder(object: &Object) -> Option<(&'static str, Key)> {
    let meta = object.meta();
    let owner = meta.owner_references.iter().find(|owner| owner.controller == Some(true))?;
    let kind = api::KINDS.iter().find(|info| owner.kind == info.kind)?.kind;
    Some((kind, Key::new(meta.namespace.clone(), owner.name.clone())))
}
