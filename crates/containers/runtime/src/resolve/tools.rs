//! Programs that an image has although the simulator doesn't run them.

use shell::Files;

use crate::packages::MANAGERS;

/// Tools that BusyBox, Debian or most server images have, and that the shell doesn't implement.
const UNSIMULATED: &[&str] = &[
    "addgroup",
    "adduser",
    "bc",
    "blkid",
    "blockdev",
    "bunzip2",
    "bzip2",
    "chattr",
    "chpasswd",
    "cksum",
    "cpio",
    "crond",
    "crontab",
    "dmesg",
    "dos2unix",
    "flock",
    "getconf",
    "getopt",
    "gosu",
    "groupadd",
    "groupmod",
    "install",
    "ionice",
    "ldconfig",
    "logger",
    "lsmod",
    "lsof",
    "mkfifo",
    "mknod",
    "modprobe",
    "mountpoint",
    "nsenter",
    "patch",
    "renice",
    "run-parts",
    "setpriv",
    "split",
    "stty",
    "su",
    "su-exec",
    "taskset",
    "tput",
    "umount",
    "unzip",
    "update-ca-certificates",
    "useradd",
    "usermod",
    "xz",
];

/// Returns whether a name is that of a common tool that the shell doesn't implement.
pub fn is_unsimulated(name: &str) -> bool {
    UNSIMULATED.contains(&name) && !shell::commands::knows(name)
}

/// Returns whether a name is that of a shell tool, a network tool or a package manager that the simulator has.
pub fn is_simulated_tool(name: &str) -> bool {
    shell::commands::knows(name) || software::net::knows(name) || MANAGERS.contains(&name)
}

/// Returns whether a package manager has installed something that may provide a program.
///
/// The programs of a package are known only if the shell implements them.
pub fn may_be_installed(name: &str, files: &Files<'_>) -> bool {
    let mut programs = shell::files::below(files.own, "usr/bin/");
    !is_simulated_tool(name)
        && programs.any(|(program, node)| {
            let is_placeholder = node.text().is_some_and(|text| text == shell::commands::INSTALLED);
            is_placeholder && !is_simulated_tool(program)
        })
}
