//! Changes to the store that no request can make, for a cluster that is being set up or replaced.

use api::object::{Key, Object};
use api::wire::{Cause, Request};
use base::{Instant, Rng, lit};

use crate::registry::Row;
use crate::{ApiServer, Write};

impl ApiServer {
    /// Removes every object regardless of finalizers and admission, and bootstraps again.
    ///
    /// Revisions keep counting and watches see each deletion, so clients needn't start over.
    pub fn reset(&mut self, now: Instant) {
        let write = Write::internal(now, "delete", lit!("kube-apiserver"));
        let rows: Vec<&'static Row> = self.all_rows().filter(|row| row.stored.is_none()).collect();

        // In reverse, custom objects go before their definitions.
        for row in rows.into_iter().rev() {
            let objects: Vec<Object> = self.objects(row, "").cloned().collect();
            for object in objects {
                if let Err(status) = self.remove(&write, row, &object) {
                    panic!("reset of {}: {}", Key::of(object.meta()), status.message);
                }
            }
        }

        self.definitions.clear();
        self.measured = None;
        self.bootstrap(now);
    }

    /// Creates objects that a platform provides, without changing the UIDs and generated names of
    /// later ones.
    ///
    /// # Panics
    /// Panics if an object is invalid.
    pub fn preinstall(&mut self, now: Instant, objects: impl Iterator<Item = Object>) {
        let rng = std::mem::replace(&mut self.rng, Rng::stream(0, "preinstalled"));
        for object in objects {
            let key = Key::of(object.meta());
            let cause = Cause { actor: lit!("kube-apiserver"), ..Cause::default() };
            let request = Request::create(object).by("kube-apiserver", cause);
            if let Err(status) = self.handle(now, request) {
                panic!("preinstalling {key}: {}", status.message);
            }
        }
        self.rng = rng;
    }
}
