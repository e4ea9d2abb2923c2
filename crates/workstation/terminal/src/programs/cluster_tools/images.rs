//! Loads the user's images into the nodes. One that wasn't built in the run is assumed to exist.

use std::sync::Arc;

use base::Str;
use kubectl::failure::{Result, fail};
use runtime::{Image, Reference};

use super::ClusterToolCall;
use crate::workstation::containers::take_engine;

impl ClusterToolCall<'_, '_> {
    /// Puts images, or the archives of `docker save`, on these nodes.
    pub(super) fn load_images(&mut self, names: &[String], nodes: &[Str]) -> Result<()> {
        for name in require_some(names)? {
            if [".tar", ".tar.gz", ".tgz"].iter().any(|suffix| name.ends_with(suffix)) {
                self.load_archive(name, nodes)?;
                continue;
            }

            let image = self.cluster.workstation().local_image(name);
            if image.is_none() {
                self.note(&format!("{name} wasn't built in this terminal, so Orrery assumes that it exists and works"));
            }
            self.load_image(&parse(name)?, image.as_ref(), nodes);
        }
        Ok(())
    }

    fn load_archive(&mut self, path: &str, nodes: &[Str]) -> Result<()> {
        let contents = self.files.load(&shell::files::join(&self.ask.process.cwd, path));
        let contents = contents.or_else(|why| fail(format!("open {path}: {why}")))?;

        let engine = take_engine(self.cluster);
        let engine = self.cluster.workstation_mut().docker.insert(engine);
        for (image, names) in
            engine.read_archive(&contents).or_else(|error| fail(error.to_string()))?
        {
            names.iter().for_each(|name| self.load_image(name, Some(&image), nodes));
        }
        Ok(())
    }

    pub(super) fn load_image(
        &mut self,
        name: &Reference,
        image: Option<&Arc<Image>>,
        nodes: &[Str],
    ) {
        for node in nodes {
            self.cluster.load_image(node, name, image);
        }
    }

    /// Removes images from all nodes.
    pub(super) fn remove_images(&mut self, names: &[String]) -> Result<()> {
        for name in require_some(names)? {
            let reference = parse(name)?;
            for node in self.nodes() {
                self.cluster.remove_image(&node, &reference);
            }
        }
        Ok(())
    }
}

fn require_some(names: &[String]) -> Result<&[String]> {
    if names.is_empty() { fail("specify an image, such as my-app:1.0") } else { Ok(names) }
}

fn parse(name: &str) -> Result<Reference> {
    Reference::parse(name).or_else(|why| fail(format!("invalid image \"{name}\": {why}")))
}
