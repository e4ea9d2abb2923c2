//! What is known about the programs of a built-in image: where they are, and which others it may have.
//!
//! The catalog lists only the programs that it describes. Unless an entry states `complete: true`,
//! another name isn't known to be missing, so it runs as an unknown program.

use base::path::base_name;
use base::words::{edit_distance, is_among};
use shell::files::Mount;
use shell::{Env, Files};
use software::database::client::Client;

use super::context::ImageContext;
use super::{USERLAND, is_userland, unknown};
use crate::registry::catalog::catalog;
use crate::rootfs;

/// The programs of BusyBox that the shell doesn't implement, besides those in [`super::tools`].
const BUSYBOX: &str = "arp arping bzcat cal expand factor fdisk fuser hostid iostat ipcalc ipcs link mkswap \
    mpstat ntpd passwd pmap pstree pwdx sha512sum shred sum syslogd traceroute tree unlink unshare unxz vi who \
    whois xzcat";
/// The same for Debian.
const DEBIAN: &str = "apt-cache chrt dpkg expand factor findmnt fmt hostid ipcs join ldd link locale lsblk \
    mkswap numfmt passwd perl prlimit runuser sha512sum shred sum tsort unlink unshare who";
/// The programs that users expect from their own machine, and that images leave out.
const LEFT_OUT: &str = "docker helm kubectl nano sudo systemctl vim";
/// The length from which a name that is one edit away from a known one counts as a typo.
const TYPO_CHARS_MIN: usize = 4;

impl ImageContext {
    /// Returns where the image has the program that a name or a path stands for, if that is known.
    pub fn program_path(&self, executable: &str) -> Option<String> {
        if self.is_open {
            return None;
        }

        let name = base_name(executable);
        let path = match self.image.program_paths.iter().find(|path| base_name(path) == name) {
            Some(path) => path.to_string(),
            None if self.has_tool(name) && (name == "sh" || self.image.name == "busybox") => {
                format!("/bin/{name}")
            }
            None => return None,
        };
        (executable == name || executable == path).then_some(path)
    }

    /// Returns the path of a program of the image and the mount above it, if the container has no
    /// other file that replaces the program.
    pub fn covered_program<'f>(
        &self,
        executable: &str,
        env: &Env,
        files: &'f Files<'_>,
    ) -> Option<(String, &'f Mount)> {
        let path = self.program_path(executable)?;
        let (mount, _) = files.mounted(&path)?;
        let is_found = files.node(&path).is_some() || is_in_path(executable, env, files);
        (!is_found).then_some((path, mount))
    }

    /// Returns whether the image may have a program that its description doesn't mention.
    pub fn may_have(&self, executable: &str) -> bool {
        let image = &self.image;
        let is_stock =
            image.known_inputs.is_some() && image.built.is_none() && self.description.is_none();
        is_stock && image.shell && !self.has(executable) && self.is_plausible(executable)
    }

    #[cold]
    fn is_plausible(&self, executable: &str) -> bool {
        let name = base_name(executable);

        // A script, or a file outside the directories for programs, is the user's own.
        let directory = executable.strip_suffix(name).unwrap_or(executable);
        let is_installed =
            directory.is_empty() || directory.starts_with('/') && directory.ends_with("bin/");
        let is_name = name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
        let system = rootfs::system_of(self);
        if !is_installed || !is_name || is_simulated(name) || rootfs::at(system).lacks(self, name) {
            return false;
        }

        if is_among(name, if images::bases::NAMES[system] == "debian" { DEBIAN } else { BUSYBOX }) {
            return true;
        }

        let is_of_other_server =
            catalog().official(name).any(|image| !image.language && image.main() == name);
        !(self.image.is_exhaustive
            || is_among(name, LEFT_OUT)
            || is_of_other_server
            || self.is_typo(name))
    }

    fn is_typo(&self, name: &str) -> bool {
        let own = self
            .image
            .programs
            .iter()
            .flat_map(|program| &program.names)
            .chain(&self.image.clients);
        let mut known = own.map(|known| known.as_str()).chain(USERLAND.iter().copied());

        // Short names are all close to each other, but `sh` starts too many commands to leave out.
        let is_near_sh = name.len() == "sh".len() && edit_distance("sh", name) == 1;
        images::names::list("missing").any(|part| name.contains(part))
            || is_near_sh
            || name.len() >= TYPO_CHARS_MIN && known.any(|known| edit_distance(known, name) == 1)
    }

    /// Returns the assumption that the image has a program, if a shell has to make it.
    pub(crate) fn assumption_of_program(
        &self,
        executable: &str,
        env: &Env,
        files: &Files<'_>,
    ) -> Option<String> {
        let is_assumed = self.may_have(executable)
            && files.root.is_none()
            && files.mounted(executable).is_none()
            && !is_in_path(executable, env, files);
        is_assumed.then(|| {
            format!(
                "The simulator doesn't know every program in the image of container {}, and assumes that it has \
                 {executable}.",
                self.container
            )
        })
    }
}

/// Returns whether a directory in `$PATH` has a file with this name.
fn is_in_path(name: &str, env: &Env, files: &Files<'_>) -> bool {
    let mut directories = env.get("PATH").into_iter().flat_map(|path| path.split(':'));
    directories.any(|directory| files.node(&shell::files::join(directory, name)).is_some())
}

/// Returns whether the simulator implements a program, and so knows which images have it.
fn is_simulated(name: &str) -> bool {
    is_userland(name)
        || shell::commands::knows(name)
        || software::net::knows(name)
        || nodejs::knows(name)
        || Client::find(name).is_some()
        || catalog().has_word("wrappers", name)
        || name == unknown::SERVER
}
