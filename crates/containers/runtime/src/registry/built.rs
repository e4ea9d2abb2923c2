//! What `docker build` adds to a base image: files, metadata and a history.
//!
//! A built image is a copy of its base's [`Image`], so it has the base's programs. Its own files
//! are the initial contents of a container's writable layer.

use base::{BTreeMap, Instant, Str};
use images::hex;
use shell::files::Tree;
use software::behavior::{Behavior, ProgramKind};

use super::Image;

/// The part of an image that comes from the user's machine.
#[derive(Clone, Debug, Default)]
pub struct Built {
    /// The image ID, as 64 hexadecimal digits.
    pub id: Str,
    /// The last path segment of the base image's name. Empty if its contents are unknown or empty.
    pub base_name: Str,
    /// The base image's tag, which selects the versions of its programs.
    pub base_tag: Str,
    /// The files that differ from the base image, with whiteouts for the removed ones.
    pub files: Tree,
    /// Whether a build step wasn't really run, so that the real image may have more files.
    pub has_assumed_files: bool,
    /// The `USER` as written, such as `node` or `1000:1000`.
    pub user: Str,
    /// The user's primary group ID.
    pub group: u32,
    /// Whether the user is a name that `/etc/passwd` lacks, so that no container can start.
    pub lacks_user: bool,
    /// The exposed ports, such as `80/tcp`.
    pub exposed_ports: Vec<Str>,
    /// The labels.
    pub labels: BTreeMap<Str, Str>,
    /// The paths of `VOLUME` instructions.
    pub volumes: Vec<Str>,
    /// The words that precede a command in shell form. Empty for the default.
    pub shell: Vec<Str>,
    /// The `ONBUILD` instructions.
    pub triggers: Vec<Str>,
    /// The base image and the instructions, oldest first.
    pub history: Vec<Layer>,
}

/// One entry in an image's history.
#[derive(Clone, Debug)]
pub struct Layer {
    /// The ID of the image that ends with this entry.
    pub id: Str,
    /// The time of its creation.
    pub created: Instant,
    /// The instruction.
    pub created_by: Str,
    /// The size of the files that it adds or changes, in bytes.
    pub bytes: u64,
}

impl Built {
    /// Returns the digest of the image's manifest, with `sha256:`.
    pub fn digest(&self) -> String {
        format!("sha256:{}", hex(&self.id))
    }

    /// Returns the numbers of the exposed TCP ports.
    pub fn tcp_ports(&self) -> impl Iterator<Item = u16> {
        self.exposed_ports.iter().filter_map(|port| port.strip_suffix("/tcp")?.parse().ok())
    }

    /// Returns the user's name, unless `USER` is absent or a number.
    pub fn user_name(&self) -> Option<&str> {
        self.user.split(':').next().filter(|name| !name.bytes().all(|byte| byte.is_ascii_digit()))
    }
}

impl Image {
    /// Returns the empty image of `FROM scratch`.
    pub fn scratch() -> Image {
        Image { entrypoint: Vec::new(), shell: false, open: false, size: 0, ..Image::open() }
    }

    /// Returns the initial contents of a container's writable layer.
    pub fn built_files(&self) -> Tree {
        self.built.as_ref().map(|built| built.files.clone()).unwrap_or_default()
    }

    /// Returns whether the image was built with a step whose output is unknown.
    pub fn has_assumed_files(&self) -> bool {
        self.built.as_ref().is_some_and(|built| built.has_assumed_files)
    }

    /// Adds a program that is a shell script.
    pub fn add_script(&mut self, name: &str, script: Str) {
        let does = ProgramKind::Script(script);
        let mut programs = self.programs.to_vec();
        programs.push(Behavior { names: vec![name.into()], does, ..Behavior::default() });
        self.programs = programs.into();
    }

    /// Returns the script of a built image whose command is in shell form, if the shell stays PID 1
    /// and so keeps SIGTERM from the program.
    ///
    /// Debian's `/bin/sh` does that. BusyBox's and bash replace themselves with the last command.
    pub fn script_without_signals(&self) -> Option<&Str> {
        self.built.as_ref()?;
        let words = self.entrypoint.iter().chain(&self.cmd);
        let mut words = words.skip_while(|word| word.contains("docker-entrypoint"));
        let (shell, option, script) = (words.next()?, words.next()?, words.next()?);

        let is_debian = !self.open && images::bases::NAMES[self.base?] == "debian";
        let is_shell_form = matches!(shell.as_str(), "/bin/sh" | "sh") && option == "-c";
        let mut commands = script.split([' ', '\t', '\n', ';', '&']);
        let handles_signals = commands.any(|word| matches!(word, "exec" | "trap"));
        (is_debian && is_shell_form && !handles_signals).then_some(script)
    }
}
