//! `ssh` and `scp`. A session on a node is a shell whose root directory is the node's filesystem.
//!
//! Known deviations:
//! - Every node accepts root without a key, and has all of the terminal's tools and its kubeconfig.
//! - A session outlives its node's power, although the node's own tools then fail.

use super::*;
use crate::traffic::HOSTS_FILE;

/// The number of nodes that shells can use at once. The process table is full before that.
const SLOTS: usize = 40;
/// The directories of the control plane node that the terminal itself has, as in an exam.
const SHARED: [&str; 3] = ["/etc/kubernetes", "/var/lib/etcd", "/var/lib/kubelet"];
/// The `ssh` options that take a value. None of them matters in the simulator.
const WITH_VALUE: [&str; 4] = ["-o", "-i", "-l", "-F"];

/// The node filesystems that shells use, by their index in [`Files::volumes`]. The first is always
/// the control plane node's.
#[derive(Clone, Default)]
pub(crate) struct NodeMounts {
    slots: BTreeMap<usize, Slot>,
    last: usize,
}

#[derive(Clone)]
struct Slot {
    node: Str,
    /// The files as they were handed to the shells.
    files: Arc<Tree>,
    /// Whether a process was using the slot when the shells last blocked.
    is_held: bool,
}

impl NodeMounts {
    /// Frees the slots that no process uses.
    pub(super) fn release(&mut self, processes: &Processes) {
        let roots = || processes.all().filter_map(|process| process.root.as_ref());
        self.slots.retain(|at, slot| {
            slot.is_held = roots().any(|root| root.mount.volume == *at);
            slot.is_held
        });
    }
}

fn mount(path: &str, volume: usize) -> Mount {
    let sub_path = path.trim_start_matches('/').into();
    Mount { path: path.into(), volume, sub_path, read_only: false, memory: false, capacity: None }
}

impl Cluster {
    /// Returns the terminal's mounts, and the volumes with the current files of the nodes in use.
    pub(super) fn node_volumes(&mut self) -> (Vec<Mount>, Vec<Arc<Tree>>) {
        let mut volumes = vec![Arc::default(); SLOTS];
        let node = self.control_plane().clone();
        let is_shared =
            self.config.control_plane_node && self.nodes.contains(&node) && self.has_power(&node);
        if is_shared {
            let slot = Slot { node, files: Arc::default(), is_held: false };
            self.node_mounts.slots.insert(0, slot);
        }
        self.load_node_files(&mut volumes);
        (SHARED.iter().filter(|_| is_shared).map(|path| mount(path, 0)).collect(), volumes)
    }

    fn load_node_files(&mut self, volumes: &mut [Arc<Tree>]) {
        let mut slots = std::mem::take(&mut self.node_mounts.slots);
        for (at, slot) in &mut slots {
            if let Some(kubelet) = self.kubelet(&slot.node) {
                slot.files = kubelet.host_files();
            }
            volumes[*at] = slot.files.clone();
        }
        self.node_mounts.slots = slots;
    }

    /// Gives the nodes the files that shells changed.
    pub(super) fn store_node_files(&mut self, volumes: &[Arc<Tree>]) {
        let mut changed = Vec::new();
        for (at, slot) in &mut self.node_mounts.slots {
            if !Arc::ptr_eq(&slot.files, &volumes[*at]) {
                slot.files = volumes[*at].clone();
                changed.push((slot.node.clone(), slot.files.clone()));
            }
        }
        for (node, files) in changed {
            self.change_kubelet(&node, |kubelet| kubelet.set_host_files(files));
        }
    }

    /// Calls `act` while the nodes have the shells' latest files, and picks up what it changed.
    pub(super) fn with_stored_files<R>(
        &mut self,
        files: &mut Files<'_>,
        act: impl FnOnce(&mut Cluster) -> R,
    ) -> R {
        self.store_node_files(files.volumes);
        let result = act(self);
        self.load_node_files(files.volumes);
        result
    }

    /// Connects to `[USER@]HOST` and returns the node's root directory, or the error of `ssh`.
    pub(super) fn connect_ssh(
        &mut self,
        destination: &str,
        files: &mut Files<'_>,
    ) -> Result<Arc<Root>, String> {
        let host = destination.rsplit('@').next().unwrap_or_default();
        let hosts_file = files.read(HOSTS_FILE).unwrap_or_default();
        let ip = host.parse().ok().or_else(|| self.look_up_host(host, &hosts_file));
        let ip = ip.map(|ip| self.fabric.private_ip(ip).unwrap_or(ip));
        let has_address = |node: &&Str| ip.and_then(|ip| self.fabric.node_at(ip)) == Some(*node);
        let Some(node) = self.nodes.names().find(has_address).cloned() else {
            return Err(format!(
                "ssh: Could not resolve hostname {host}: Name or service not known\n"
            ));
        };
        if !self.has_power(&node)
            || self.processes[self.nodes.pid(&node).expect("the node exists")].link.is_partitioned()
        {
            return Err(format!("ssh: connect to host {host} port 22: No route to host\n"));
        }
        let at = self.with_stored_files(files, |cluster| {
            let NodeMounts { slots, last } = &mut cluster.node_mounts;
            let known = slots.iter().find(|(_, slot)| slot.node == node).map(|(at, _)| *at);
            known.or_else(|| {
                let mut candidates = (*last + 1..SLOTS).chain(1..=*last);
                *last = candidates.find(|at| slots.get(at).is_none_or(|slot| !slot.is_held))?;
                let slot = Slot { node: node.clone(), files: Arc::default(), is_held: false };
                slots.insert(*last, slot);
                Some(*last)
            })
        });
        let at = at.ok_or("ssh: too many open connections\n")?;
        Ok(Arc::new(Root { mount: mount("", at), hostname: node, is_login: true }))
    }

    /// Runs `ssh`.
    pub(super) fn ssh(
        &mut self,
        args: &[String],
        files: &mut Files<'_>,
    ) -> Result<ProgramAction, ProgramAction> {
        let (_, args) = options("ssh", "qtTnAC46", args)?;
        let Some((destination, rest)) = args.split_first() else {
            return Err(failed("usage: ssh [USER@]NODE [COMMAND]\n".into(), 255));
        };
        let (_, command) = options("ssh", "qtTnAC46", rest)?;
        let root = self.connect_ssh(destination, files).map_err(|why| failed(why, 255))?;
        let mut words = vec!["bash".to_string()];
        if !command.is_empty() {
            words.extend(["-c".into(), command.join(" ")]);
        }
        Ok(ProgramAction::Enters(root, words))
    }

    /// Runs `scp`.
    pub(super) fn scp(
        &mut self,
        ask: &Ask<'_>,
        files: &mut Files<'_>,
    ) -> Result<ProgramAction, ProgramAction> {
        let (letters, operands) = options("scp", "rpqC346", &ask.words[1..])?;
        let Some((target, sources @ [_, ..])) = operands.split_last() else {
            return Err(failed("usage: scp [-r] [NODE:]SOURCE... [NODE:]TARGET\n".into(), 1));
        };
        let here = files.root.clone();
        let mut locate = |operand: &str, files: &mut Files<'_>| match operand
            .split_once(':')
            .filter(|(host, _)| !host.contains('/'))
        {
            Some((host, path)) => {
                let root = self.connect_ssh(host, files).map_err(|why| failed(why, 255))?;
                Ok((
                    Some(root),
                    join(HOME, path.strip_prefix("~/").unwrap_or(path.trim_start_matches('~'))),
                ))
            }
            None => Ok((here.clone(), join(&ask.process.cwd, operand))),
        };
        let (to_root, to) = locate(target, files)?;
        let sources: Vec<Place> = sources
            .iter()
            .map(|source| locate(source, files))
            .collect::<Result<_, ProgramAction>>()?;
        files.root.clone_from(&to_root);
        let into_directory = files.is_dir(&to);
        let mut errors = String::new();
        for source in &sources {
            let name = source.1.rsplit('/').next().unwrap_or_default();
            let copied = match into_directory {
                false if sources.len() > 1 || target.ends_with('/') => {
                    Err(format!("{to}: {}", shell::files::MISSING))
                }
                _ => {
                    let path = if into_directory { join(&to, name) } else { to.clone() };
                    copy(files, source, &(to_root.clone(), path), letters.contains('r'))
                }
            };
            errors.extend(copied.err().map(|why| format!("scp: {why}\n")));
        }
        files.root = here;
        let status = i32::from(!errors.is_empty());
        Ok(failed(errors, status))
    }
}

/// A path and the root directory that it is in, or `None` for the terminal's.
type Place = (Option<Arc<Root>>, String);

/// Copies a file, or with `recursive` a directory.
fn copy(files: &mut Files<'_>, from: &Place, to: &Place, recursive: bool) -> Result<(), String> {
    files.root.clone_from(&from.0);
    // List everything first, in case the target is inside the source.
    let (mut entries, mut pending) = (Vec::new(), vec![String::new()]);
    while let Some(rest) = pending.pop() {
        let path = format!("{}{rest}", from.1);
        let node = if rest.is_empty() { files.node(&path) } else { files.link(&path) };
        let node = node.ok_or_else(|| format!("{path}: {}", shell::files::MISSING))?;
        files.open(&node).map_err(|why| format!("{path}: {why}"))?;
        if node.is_dir() && !recursive {
            return Err(format!("{path}: not a regular file"));
        } else if node.is_dir() {
            pending.extend(files.list(&path).iter().map(|name| format!("{rest}/{name}")));
        }
        entries.push((format!("{}{rest}", to.1), node));
    }
    files.root.clone_from(&to.0);
    for (path, node) in entries {
        let written = match node.kind {
            Kind::File(text, more) => files
                .write_more(&path, &text, more, false)
                .and_then(|()| files.change(&path, |copy| copy.mode = node.mode)),
            Kind::Dir if files.is_dir(&path) => Ok(()),
            kind => files.make(&path, kind, node.mode),
        };
        written.map_err(|why| format!("{path}: {why}"))?;
    }
    Ok(())
}

/// Splits off the leading options. Returns the letters of the switches and the other arguments.
fn options<'a>(
    tool: &str,
    switches: &str,
    mut args: &'a [String],
) -> Result<(String, &'a [String]), ProgramAction> {
    let mut letters = String::new();
    while let [option, rest @ ..] = args
        && option.starts_with('-')
    {
        args = rest;
        if option == "--" {
            break;
        } else if WITH_VALUE.iter().any(|name| option.starts_with(name)) {
            args = rest.get(usize::from(option.len() == 2)..).unwrap_or_default();
        } else if option[1..].chars().all(|letter| switches.contains(letter)) {
            letters.push_str(&option[1..]);
        } else {
            return Err(failed(
                format!("{tool}: option {option} is unknown or not simulated\n"),
                255,
            ));
        }
    }
    Ok((letters, args))
}
