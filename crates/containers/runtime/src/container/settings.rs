//! The configuration that the kubelet creates a container with.

use std::sync::Arc;

use base::Str;
use base::path::base_name;
use shell::Env;
use shell::files::{Mount, User};
use software::stand_in::PublicConfig;

use super::PidNamespace;
use crate::guesses::is_strict;
use crate::resolve::ImageContext;

/// The memory that a shell uses, in bytes.
const SHELL_MEMORY: i64 = 12 << 20;
/// The smallest memory limit that a repackaged server is assumed to adapt to, in bytes.
const RESIZED_MEMORY_MIN: i64 = 128 << 20;

/// The configuration of a container. Identical replicas on a node share one value.
#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    /// The container's name in its Pod. Empty outside Kubernetes.
    pub name: Str,
    /// The image and the container's role in the Pod.
    pub image_context: ImageContext,
    /// The index of the image's base OS in [`crate::rootfs`].
    pub system: usize,
    /// The environment variables.
    pub env: Arc<Env>,
    /// The volume mounts.
    pub mounts: Vec<Mount>,
    /// The user and groups that processes run as.
    pub user: User,
    /// The node's user ID for the container's root, as `/proc` shows it. Zero without a user namespace.
    pub host_uid: u32,
    /// The Linux capabilities, as a bit mask.
    pub capabilities: u64,
    /// Whether the container is privileged.
    pub is_privileged: bool,
    /// Whether `no_new_privs` is set, so that a setuid program gains no privileges.
    pub no_new_privileges: bool,
    /// Whether `/proc` shows a seccomp filter. No system call is filtered.
    pub has_seccomp_filter: bool,
    /// What a stand-in shows of the configuration. `None` for a known image.
    pub public_config: Option<Box<PublicConfig>>,
    /// The mount paths of volumes that another container's program may write to, which isn't run.
    pub unknown_mounts: Vec<Str>,
    /// The mount paths of volumes that cover programs of the image, and whose own files are all known.
    pub hiding_mounts: Vec<Str>,
    /// Whether the root filesystem is read-only.
    pub read_only: bool,
    /// The working directory.
    pub folder: Str,
    /// The command line.
    pub title: Str,
    /// The container's `terminationMessagePath`.
    pub message_path: Str,
    /// Whether the container keeps stdin open (`stdin` in the spec).
    pub stdin: bool,
    /// Whether stdin is closed after the first client detaches (`stdinOnce` in the spec).
    pub stdin_once: bool,
    /// Whether the container has a TTY.
    pub tty: bool,
    /// The memory limit in bytes.
    pub memory: i64,
    /// The CPU limit in millicores.
    pub cpu: i64,
    /// The weight when containers compete for CPU: the CPU request in millicores, or at least 2.
    pub cpu_weight: i64,
    /// The adjustment of the processes' OOM score, from -1000 to 1000.
    pub oom_score_adj: i16,
    /// The node's CPU capacity in millicores and memory capacity in bytes.
    pub node: (i64, i64),
    /// The data directories, as this container sees them, that other containers have locked.
    pub locked: Vec<Str>,
    /// The PID namespace that the container joins.
    pub pid_namespace: PidNamespace,
    /// The PID of the main process.
    pub first_pid: u32,
}

impl Settings {
    /// Returns the memory that the image's main program uses, in bytes.
    ///
    /// The scripts of a repackaged image size the program for its limit.
    pub fn program_memory(&self) -> i64 {
        let usual = self.image_context.image.memory;
        let is_resized = self.image_context.is_repackaged() && self.memory >= RESIZED_MEMORY_MIN;
        if is_resized && usual > self.memory { self.memory / 4 * 3 } else { usual }
    }

    /// Returns the memory that the main script uses until it starts a server, in bytes.
    pub fn script_memory(&self) -> i64 {
        let usual = self.image_context.image.memory;
        if is_strict(&self.image_context) { usual } else { usual.min(SHELL_MEMORY) }
    }

    /// Returns [`crate::Image::script_without_signals`], unless the container runs another command.
    pub fn script_without_signals(&self) -> Option<&Str> {
        let script = self.image_context.image.script_without_signals()?;
        self.title.split_once("sh -c ")?.1.starts_with(script.as_str()).then_some(script)
    }

    /// Returns whether the command line starts with a program that isn't known.
    pub fn names_unknown_program(&self) -> bool {
        let program = self.title.split(' ').next().unwrap_or_default();
        self.image_context.is_unknown_program(base_name(program))
            || self.image_context.is_open && self.image_context.shadows_tool(program, &self.folder)
    }
}
