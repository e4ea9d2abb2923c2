//! Decides which commands a node answers itself, and which say that they aren't simulated there.
//!
//! The shell's own tools describe a container. On a node, those that report on the machine are replaced.
//! `cluster`'s test `node_shell` requires a class for every program, so a new one can't be overlooked.

use base::path::base_name;
use shell::ProgramAction;

/// The tools that list or signal processes.
pub const PROCESS_TOOLS: [&str; 7] = ["kill", "killall", "pgrep", "pidof", "pkill", "ps", "top"];
/// The tools that report capacity and usage.
pub const USAGE_TOOLS: [&str; 4] = ["df", "free", "nproc", "uptime"];
/// The tools that list the sockets of a network namespace.
pub const SOCKET_TOOLS: [&str; 2] = ["netstat", "ss"];

/// The programs that an administrator may expect on a node, and that have no simulation there.
pub const NOT_SIMULATED: &str = "apk arp blkid bridge conntrack containerd ctr dmesg ethtool fdisk \
    findmnt fuser hostnamectl htop iostat ip6tables ip6tables-save ipset iptables-restore ipvsadm k3d \
    kind kubeadm kubelet last lsblk lsns lsof minikube mpstat nerdctl nft nsenter poweroff pstree \
    reboot resolvectl runc shutdown strace swapoff swapon systemd-cgls tcpdump timedatectl tracepath \
    traceroute ufw umount vmstat w who";
/// The programs that only a login has, because they are the terminal's.
pub const LOGIN_ONLY: &str = "helm kubectl nano scp ssh vi vim";

/// The exit code of a program that isn't there.
const MISSING: i32 = 127;

/// Returns whether a node's own tool answers a command line, in place of the shell's.
pub fn describes_node(words: &[String]) -> bool {
    let name = base_name(&words[0]);
    PROCESS_TOOLS.contains(&name) || USAGE_TOOLS.contains(&name) || lists_sockets(words)
}

/// Returns whether the node answers a command line of this user in a Pod with `hostPID`. Only root
/// may signal the node's processes.
pub(crate) fn may_see_node(words: &[String], uid: u32) -> bool {
    let name = base_name(&words[0]);
    PROCESS_TOOLS.contains(&name) && (uid == 0 || !name.contains("kill"))
}

/// Returns whether a command line lists sockets. `netstat -r` runs `route` instead.
pub fn lists_sockets(words: &[String]) -> bool {
    let name = base_name(&words[0]);
    let asks_for_routes = |word: &String| !word.starts_with("--") && word.contains('r');
    SOCKET_TOOLS.contains(&name) && !(name == "netstat" && words[1..].iter().any(asks_for_routes))
}

/// Returns the failure of a command line that isn't simulated on a node.
pub fn refusal(words: &[String]) -> Option<ProgramAction> {
    let name = base_name(&words[0]);
    let args: Vec<&str> = words[1..].iter().map(String::as_str).collect();

    let (what, status) = match (name, args.as_slice()) {
        ("mount", [] | ["-l"] | ["-t" | "--types", _] | ["-l", "-t", _]) => return None,
        ("mount", _) => ("mounting a filesystem", 1),
        ("hostname", [.., last]) if !last.starts_with('-') => ("changing the hostname", 1),
        ("date", [first, ..]) if first.starts_with("-s") || first.starts_with("--set") => {
            ("setting the clock", 1)
        }
        _ if NOT_SIMULATED.split(' ').any(|known| known == name) => ("this program", MISSING),
        _ => return None,
    };
    Some(ProgramAction::not_simulated(
        format!("{name}: {what} isn't simulated on a node\n"),
        status,
    ))
}

/// Like [`refusal`], for a container's process after `chroot` into the node's filesystem.
pub(crate) fn refusal_after_chroot(words: &[String]) -> Option<ProgramAction> {
    let name = base_name(&words[0]);
    if !LOGIN_ONLY.split(' ').any(|known| known == name) {
        return refusal(words);
    }

    let message =
        format!("{name}: this program isn't simulated on a node after chroot; use `ssh NODE`\n");
    Some(ProgramAction::not_simulated(message, MISSING))
}
