//! Simulates Docker Engine with BuildKit, and the `docker` and `podman` commands.
//!
//! Known deviations:
//! - Both commands share one engine, and print Docker's output.
//! - A build takes effect at once, and prints its progress when its virtual time has passed.
//! - A base image is one layer. IDs and digests aren't SHA-256 sums of the contents.
//! - `HEALTHCHECK` and `STOPSIGNAL` appear only in the history, and all images are `linux/amd64`.
//! - Every registry exists, accepts any login, and is reachable from the nodes.
//! - All containers share one network, in which they find each other by name. A network of the user's
//!   only takes up its name and its subnet.
//! - A volume without a name belongs to its container, and isn't listed.
//! - A bind mount is a copy, and a container's stderr is merged into its stdout.
//! - Ctrl-C kills the container of `run` or the process of `exec`, instead of sending SIGINT.

mod base_image;
mod build;
mod cli;
mod containers;
mod dockerfile;
mod error;
mod launch;
mod old_paths;
mod sessions;
mod store;

use std::sync::Arc;

use base::{BTreeMap, Instant, Str};
use runtime::registry::pushed::Pushed;
use runtime::{Image, ImageRegistry};
use shell::{Ask, Files};

pub use cli::{NodeContainer, PodContainer};
pub use containers::{Containers, GATEWAY};
pub use error::Error;
use error::Result;
pub use old_paths::*;
pub use sessions::Output;

/// The container engine on the user's machine, and the registries that it pushes to.
#[derive(Clone)]
pub struct Engine {
    store: store::Store,
    /// The containers of `docker run`.
    pub containers: Containers,
}

/// A `docker` or `podman` command and its surroundings.
pub struct DockerCall<'a, 'f> {
    /// The arguments, without the program's name.
    pub words: &'a [String],
    /// The shell's request.
    pub ask: &'a Ask<'a>,
    /// The shell's files.
    pub files: &'a mut Files<'f>,
    /// The current virtual time.
    pub now: Instant,
    /// The simulated internet, for downloads during a build.
    pub internet: &'a network::Outside,
    /// The cluster's nodes, if they are containers of this engine.
    pub nodes: Vec<NodeContainer>,
    /// The node whose daemon the command is for, or `None` for the user's machine.
    pub daemon: Option<Str>,
    /// The containers of that node's Pods, newest first.
    pub pods: Vec<PodContainer<'a>>,
    /// Whether a build without a Dockerfile is assumed to give a working image.
    pub may_assume_build: bool,
    /// Whether every build is only assumed, as in the releases without a builder.
    pub assumes_every_build: bool,
    /// Whether a push reaches every registry, even `localhost`, as before release 7.
    pub reaches_every_registry: bool,
}

impl Engine {
    /// Creates an engine without images, which can pull those of `registry`.
    pub fn new(registry: Arc<ImageRegistry>, seed: u64) -> Engine {
        Engine {
            store: store::Store::new(ImageRegistry::clone(&registry)),
            containers: Containers::new(registry, seed),
        }
    }

    /// Returns the local images by full name.
    pub fn tags(&self) -> &BTreeMap<Str, Arc<Image>> {
        &self.store.tags
    }

    /// Returns the full names that commands have assigned since the last call.
    pub fn take_tagged(&mut self) -> Vec<Str> {
        std::mem::take(&mut self.store.tagged)
    }

    /// Returns the local image with a name or ID.
    pub fn image(&self, name: &str) -> Option<Arc<Image>> {
        self.store.find(name).ok()
    }

    /// Returns what the registries have.
    pub fn pushed(&self) -> &Arc<Pushed> {
        &self.store.registry.pushed
    }

    /// Notes that a node has pulled an image which the user didn't push, so that it keeps existing.
    pub fn note_published(&mut self, name: &Str) {
        self.store.pushed_mut().earlier_tags.insert(name.clone());
    }
}
