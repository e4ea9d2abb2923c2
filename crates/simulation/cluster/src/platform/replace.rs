//! Replaces the running cluster with another, for `kind create cluster` and the like.
//!
//! The simulation keeps its clock, its input log, the terminal, and the API server's revisions and
//! watches. All objects, nodes and components are new.

use base::Instant;
use sim::Queue;
use terminal::workstation;

use super::{Platform, Preset};
use crate::cloud::CloudProvider;
use crate::engine::Event;
use crate::quorum::Quorum;
use crate::{Cluster, Components, Config};

impl Config {
    /// Returns the configuration of a new cluster in the same run, without a platform.
    pub(crate) fn for_next_cluster(&self) -> Config {
        Config {
            seed: self.seed,
            start: self.start,
            api_server: self.api_server,
            outside: self.outside.clone(),
            wildcard_domain: self.wildcard_domain.clone(),
            images: self.images.clone(),
            pull: self.pull,
            timeline: self.timeline.clone(),
            files: self.files.clone(),
            ..Config::default()
        }
    }

    /// Returns the configuration of a preset's default cluster in the same run.
    pub(crate) fn for_preset(&self, preset: &'static Preset, name: &str) -> Config {
        let parts = Components {
            dns: preset.has_addon("dns"),
            ingress: preset.has_addon("ingress"),
            gateway: preset.has_addon("gateway"),
            metrics: preset.has_addon("metrics"),
            storage: preset.has_addon("storage"),
            ..Components::ALL
        };
        Config {
            platform: Platform { is_from_tool: true, ..preset.platform(name) },
            nodes: preset.workers(),
            control_plane_node: preset.has_static_pods(),
            parts,
            ..self.for_next_cluster()
        }
    }
}

impl Cluster {
    /// Discards the cluster and starts an empty one. No terminal command may be in the middle of a step.
    pub(crate) fn replace_cluster(&mut self, config: Config) {
        (0..self.processes.len()).for_each(|pid| self.stop(pid));
        self.drop_events();
        let releases = self.config.releases.clone();
        self.config = Config { compat: self.config.compat, releases, ..config };
        workstation::note_stopped_clusters(self);
        self.reset_state();
        workstation::provide_authority(self);
        self.server.reset(self.now);
        self.pump();

        // The add-ons are applied silently and by no command, as at startup.
        let printed = std::mem::take(&mut self.workstation.printed);
        let commands = std::mem::take(&mut self.inputs.current);
        let first_session = self.sessions();
        workstation::resume_sessions(self);
        self.start_components();
        let mut resumed = std::mem::replace(&mut self.workstation.printed, printed);
        resumed.retain(|output| output.session < first_session);
        self.workstation.printed.extend(resumed);
        self.inputs.current = commands;
    }

    /// Drops the scheduled events, which refer to the old processes, except for the timeline's.
    fn drop_events(&mut self) {
        let mut events = std::mem::replace(&mut self.queue, Queue::new());
        while let Some((at, event)) = events.pop_until(Instant(i64::MAX)) {
            if matches!(event, Event::Timeline(_) | Event::Replace(_)) {
                self.queue.schedule(at, event);
            }
        }

        self.server_timer.clear();
        workstation::restart_container_timer(self);
    }

    fn reset_state(&mut self) {
        self.server_running = true;
        self.quorum = Quorum::of(&self.config).map(Box::new);
        self.cloud = CloudProvider::of(&self.config).map(Box::new);
        self.streams.disconnect();
        self.drop_exchanges();
        self.traffic.reset();
        self.parked.drop_waiting();

        self.processes = Default::default();
        self.quota.release(self.quota.usage());
        self.nodes = Default::default();
        self.services.clear();
        self.component_pods = Default::default();
        self.metrics_server.stop();
        self.disks.clear();

        self.user_keys = Default::default();
        self.fabric = Default::default();
        crate::local_engine::connect(&mut self.workstation, &mut self.fabric);
    }
}
