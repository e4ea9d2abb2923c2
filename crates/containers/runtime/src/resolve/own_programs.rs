//! Finds which of an image's own programs a command line starts.

use base::path::base_name;
use base::words::is_among;
use shell::commands::{is_shell, knows};
use shell::files::join;
use software::behavior::Behavior;
use software::invocation::{Line, ProcessEnv, Tree};

use super::context::ImageContext;
use super::{is_userland, unknown};
use crate::registry::Image;
use crate::registry::catalog::catalog;

/// The built-in image with tools that courses run from images of their own.
const STRESS: &str = "polinux/stress";
/// The directories in which the programs of a base system are.
const SYSTEM_DIRECTORIES: [&str; 5] = ["/bin", "/sbin", "/usr/bin", "/usr/sbin", "/busybox"];

impl ImageContext {
    /// Returns the definition of the program `name`, preferring one for this very command line.
    pub(super) fn behavior(&self, name: &str, line: &Line<'_>) -> Option<&Behavior> {
        let own = self.find(&self.image, name, line);
        // Scripts such as `healthcheck.sh` have the same name in unrelated images.
        if own.is_some() || !self.is_open || name.ends_with(".sh") {
            return own;
        }

        // Some catalog servers start as `node`, which says nothing about another image's program.
        if nodejs::knows(name) && self.compat.has(compat::Change::RealPrograms) {
            return None;
        }

        // An image that is named after a tool has it as its entrypoint.
        let is_entrypoint =
            self.image.is_unknown() && self.description.is_none() && name == self.image.main();
        let tool = if is_entrypoint { self.name.as_str() } else { name };
        if matches!(tool, "stress" | "stress-ng") {
            return find(catalog().find(STRESS)?, tool, line);
        }

        let mut servers = catalog().official(name).filter(|image| !is_userland(image.main()));
        servers.find_map(|image| self.find(image, name, line))
    }

    /// Like [`find`], but gives an earlier release's run the stand-in that a program had then.
    fn find<'a>(&self, image: &'a Image, name: &str, line: &Line<'_>) -> Option<&'a Behavior> {
        if !self.compat.has(compat::Change::StrictSql)
            && is_among(name, "createdb createuser dropdb")
            && let Some(assumed) = find(image, "pg_skipped", line)
        {
            return Some(assumed);
        }
        find(image, name, line)
    }

    /// Returns whether a path such as `/app/whoami` is a program of the image that only shares its
    /// name with a standard tool. `folder` is the working directory.
    pub fn shadows_tool(&self, path: &str, folder: &str) -> bool {
        let name = base_name(path);
        if name == path || is_shell(name) || name == "busybox" {
            return false;
        }

        let path = join(folder, path);
        let directory = path.rsplit_once('/').map_or("", |(directory, _)| directory);
        if SYSTEM_DIRECTORIES.contains(&directory) || !is_standard_tool(name) {
            return false;
        }

        let executable = self.image.entrypoint.iter().chain(&self.image.cmd).next();
        let is_stated =
            executable.is_some_and(|executable| join(&self.image.working_dir, executable) == path);
        // An unknown image may keep more tools in a directory such as `/opt/tools/bin`.
        is_stated || self.is_open && !directory.ends_with("bin")
    }

    /// Returns whether a path was mounted, written or described as a script, so that its file counts.
    pub(crate) fn is_provided_by_user(&self, path: &str, files: &dyn Tree) -> bool {
        let path = join(&self.folder, path);
        let is_script = self.files().iter().any(|(known, text)| *known == path && !text.is_empty());
        is_script || !files.is_from_image(&path)
    }

    /// Returns whether a command line starts the image's described server, as its entrypoint does.
    pub(super) fn is_described_server(&self, words: &[String]) -> bool {
        let listens =
            self.description.as_ref().is_some_and(|description| description.listens.is_some());
        listens && self.image.command_line(&[], &[]) == words
    }

    /// Returns whether a name or a path is a standard tool that the image is only assumed to have.
    pub(crate) fn is_assumed_tool(&self, executable: &str) -> bool {
        self.image.is_unknown()
            && self.description.is_none()
            && is_standard_tool(base_name(executable))
            && !self.shadows_tool(executable, &self.folder)
    }

    /// Notes the guess that an unknown image has the standard tool that its container starts.
    pub(super) fn assume_tool(&self, words: &[String], process_env: &ProcessEnv<'_>) {
        // The kubelet has its own assumption for the shell of `kubectl run -it`.
        if self.image.is_unknown() && self.description.is_none() && words != ["bash"] {
            process_env.assume(unknown::assumption_of_tool(&self.container, &words[0]));
        }
    }
}

fn is_standard_tool(name: &str) -> bool {
    is_userland(name) || knows(name) || software::net::knows(name)
}

fn find<'a>(image: &'a Image, name: &str, line: &Line<'_>) -> Option<&'a Behavior> {
    let fits = |behavior: &&Behavior| {
        behavior.fits(name, line.words.get(1), line.tag) && line.meets(&behavior.when)
    };
    let is_special = |behavior: &&Behavior| !behavior.first.is_empty() || !behavior.when.is_empty();

    let mut candidates = image.programs.iter().filter(fits);
    candidates.clone().find(is_special).or_else(|| candidates.next())
}
