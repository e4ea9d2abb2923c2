//! Confirms fixes by running a class's drills again on the patched files.

use std::sync::Arc;

use crate::application::{Application, Manifest};
use crate::job::{Setup, pause};
use crate::remedy::{self, Edit};
use crate::{Class, drills};

/// A fix must not trade its problem for one of these.
const BLOCKING: [Class; 4] =
    [Class::NeverReady, Class::RolloutDeadlock, Class::VolumeBlocksRollout, Class::DrainBlocked];

/// One candidate fix for each workload that has a problem of one class.
pub(crate) struct Trial {
    pub class: Class,
    /// The workloads to fix, with their edits.
    pub fixes: Vec<(usize, Vec<Edit>)>,
    /// The problems that the application had before.
    pub known: Vec<(Class, usize)>,
    /// The objects that the cluster doesn't accept.
    pub rejected: Vec<Manifest>,
}

impl Trial {
    /// Returns the workloads whose fix didn't work with this seed.
    pub async fn run(&self, mut setup: Setup, seed: u32) -> Vec<usize> {
        let old = setup.app.clone();
        let (mut sources, mut unfixed) = (old.sources.clone(), Vec::new());
        for (workload, edits) in &self.fixes {
            pause().await;
            match remedy::apply(&old, sources.clone(), edits) {
                Some(patched) => sources = patched,
                None => unfixed.push(*workload),
            }
        }
        let all: Vec<usize> = self.fixes.iter().map(|(workload, _)| *workload).collect();
        let Ok(mut app) = Application::parse(sources, &setup.options.images) else { return all };
        app.objects.retain(|object| self.rejected.iter().all(|other| other.id() != object.id()));
        (setup.app, setup.options.classes) = (Arc::new(app), vec![self.class]);
        let Ok((fork, started)) = drills::start(&setup, seed).await else { return all };
        // Added objects shift the indexes, so workloads are matched by name.
        let original = |new: usize| {
            all.iter().copied().find(|at| old.objects[*at].id() == setup.app.objects[new].id())
        };
        let mut observations = started.observations;
        for drill in drills::plan(&fork, &setup.options) {
            if drill.workload().is_none_or(|workload| original(workload).is_some()) {
                observations
                    .extend(drill.run(fork.clone(), setup.options.clone()).await.observations);
            }
        }
        for found in observations {
            let Some(workload) = original(found.workload) else { continue };
            let is_new =
                BLOCKING.contains(&found.class) && !self.known.contains(&(found.class, workload));
            unfixed.extend((found.class == self.class || is_new).then_some(workload));
        }
        unfixed
    }
}
