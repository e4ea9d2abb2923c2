//! The read-only root filesystem of a container: the base OS, the image's files and `/proc`.

pub(crate) mod process_files;

use std::cell::Cell;
use std::sync::OnceLock;

use api::evidence::Detail;
use base::{Duration, Instant, Str};
use images::bases::{self, Base};
use images::os_release;
use shell::files::{Below, Kind, Node, ProcessRoot, Tree, below};
use software::server::{DefaultResponse, Server};

use super::container::Settings;
use crate::cgroup::Cgroup;
use crate::container::neighbors::Neighbor;
use crate::kernel::{self, Kernel};
use crate::registry::{Image, Reference};
use crate::resolve::ImageContext;

/// The contents of `/proc/version`.
pub(crate) const KERNEL_VERSION: &str =
    "Linux version 6.1.0-generic (gcc 12.2.0) #1 SMP PREEMPT_DYNAMIC\n";

/// The base OS of an image.
#[derive(Debug, PartialEq)]
pub struct System {
    base: &'static Base,
    files: Tree,
    /// The prompt of `sh`.
    pub prompt: &'static str,
    /// The prompt of bash. Defaults to the prompt of `sh`.
    pub bash: &'static str,
}

/// Returns all base operating systems. The last one is the fallback.
fn systems() -> &'static [System] {
    static SYSTEMS: OnceLock<Vec<System>> = OnceLock::new();
    SYSTEMS.get_or_init(|| bases::all().iter().map(System::new).collect())
}

/// Returns the index of an image's base OS, for use with [`at`].
pub fn system_of(image_context: &ImageContext) -> usize {
    base_of(&image_context.image, &image_context.name, &image_context.tag)
}

fn base_of(image: &Image, name: &str, tag: &str) -> usize {
    image.base.or_else(|| bases::of_name(name)).unwrap_or_else(|| bases::of_tag(tag))
}

/// Returns the known files of an image, without those that a running container generates.
pub fn image_files(image: &Image, reference: &Reference) -> Tree {
    let mut tree = Tree::new();
    let has_base = image.shell && !image.open;
    let (name, tag) = match &image.built {
        Some(built) => (built.base_name.as_str(), built.base_tag.as_str()),
        None => (base::path::base_name(reference.short()), &*reference.tag),
    };
    if has_base {
        tree = at(base_of(image, name, tag)).files.clone();
    }

    for path in image.directories.iter().map(|path| &path[1..]).chain([""]) {
        tree.insert(path.into(), Node::new(Kind::Dir, 0o755));
    }
    let server = image.programs.first().and_then(|program| program.server.as_deref());
    if let Some((path, text)) = server.and_then(welcome_page).filter(|(_, text)| !text.is_empty()) {
        tree.insert(path.trim_start_matches('/').into(), Node::file(text));
    }
    for (path, text) in image.files.iter() {
        tree.insert(path.trim_start_matches('/').into(), Node::file(text.clone()));
    }
    for path in os_release::PATHS {
        if has_base && let Some(text) = os_release::file(name, tag, path) {
            tree.insert(path[1..].into(), Node::file(text));
        }
    }

    tree.extend(image.built_files());
    tree.retain(|_, node| node.kind != Kind::Gone);
    tree
}

/// Returns the base OS with the given index.
pub fn at(number: usize) -> &'static System {
    &systems()[number]
}

/// Returns an image's `/etc/passwd` or `/etc/group`, if that is known.
pub fn account_file(image_context: &ImageContext, path: &str) -> Option<Str> {
    let image = &image_context.image;
    if let Some(node) = image.built.as_ref().and_then(|built| built.files.get(&path[1..])) {
        return node.text().cloned();
    }
    if let Some((_, text)) = image_context.files().iter().find(|(file, _)| file == path) {
        return Some(text.clone());
    }

    if image_context.is_open || !image.shell {
        return None;
    }
    at(system_of(image_context)).files.get(&path[1..])?.text().cloned()
}

/// Returns the host filesystem of a node with the given machine ID.
pub fn node_files(machine: &str) -> Tree {
    let mut tree = at(systems().len() - 1).files.clone();
    tree.insert("etc/machine-id".into(), Node::file(format!("{machine}\n")));
    for path in
        ["etc/kubernetes/manifests", "var/lib/kubelet", "var/log/containers", "var/log/pods", ""]
    {
        tree.insert(path.into(), Node::new(Kind::Dir, 0o755));
    }
    kernel::add_defaults(&mut tree);
    tree
}

impl System {
    fn new(base: &'static Base) -> System {
        let mut files = Tree::new();
        for path in &base.directories {
            let mode = match path.as_str() {
                "/tmp" | "/var/tmp" | "/dev/shm" => 0o1777,
                "/root" => 0o700,
                _ => 0o755,
            };
            files.insert(path[1..].into(), Node::new(Kind::Dir, mode));
        }
        for (path, text) in &base.files {
            files.insert(path[1..].into(), Node::file(text.clone()));
        }

        let bash = base.bash_prompt.as_ref().unwrap_or(&base.prompt);
        System { base, files, prompt: &base.prompt, bash }
    }

    /// Returns whether an image that is based on this OS lacks the named tool.
    pub fn lacks(&self, image_context: &ImageContext, name: &str) -> bool {
        match image_context.image.tools.iter().find(|(tool, _)| tool == name) {
            Some((_, is_present)) => !is_present,
            None => self.base.lacks(&image_context.name, name),
        }
    }
}

/// The read-only layers below a container's writable layer.
pub struct RootFs<'a> {
    set: &'a Settings,
    system: &'static System,
    hostname: &'a str,
    now: Instant,
    listening: &'a str,
    /// The container's memory usage in bytes.
    used: i64,
    /// Whether a server is accessing the files. Servers create missing directories on demand.
    serves: bool,
    /// The path and content of the server's default `index.html`.
    page: Option<(String, Str)>,
    /// The command line of the main process.
    title: Str,
    /// The other containers in the PID namespace.
    neighbors: &'a [Neighbor<'a>],
    kernel: Kernel,
    last_failure: Cell<Option<Detail>>,
    /// Whether a file was invented at all, and since the shell last asked.
    has_invented: Cell<bool>,
    has_new_invention: Cell<bool>,
}

impl<'a> RootFs<'a> {
    /// Creates the root filesystem of a container. `listening` lists the ports that `netstat`
    /// shows.
    pub fn new(set: &'a Settings, hostname: &'a str, now: Instant, listening: &'a str) -> Self {
        let (system, used) = (at(set.system), set.image_context.image.memory);
        let last_failure = Cell::new(None);
        RootFs {
            set,
            system,
            hostname,
            now,
            listening,
            used,
            serves: false,
            page: None,
            title: set.title.clone(),
            neighbors: &[],
            kernel: Kernel::default(),
            last_failure,
            has_invented: Cell::new(false),
            has_new_invention: Cell::new(false),
        }
    }

    /// Returns whether a file has been invented.
    pub fn has_invented(&self) -> bool {
        self.has_invented.get()
    }

    /// Sets the reported memory usage in bytes.
    pub fn using(self, used: i64) -> Self {
        RootFs { used, ..self }
    }

    /// Sets what `/proc` shows of the main server, the other containers and the kernel.
    pub(crate) fn with_proc(
        mut self,
        server: Option<&Server>,
        neighbors: &'a [Neighbor<'a>],
        kernel: Kernel,
    ) -> Self {
        if let Some(titles) = server.and_then(|server| server.processes.as_ref()) {
            self.title = titles.master.clone();
        }
        RootFs { neighbors, kernel, ..self }
    }

    /// Marks the filesystem as accessed by a server.
    pub fn for_server(self) -> Self {
        RootFs { serves: true, ..self }
    }

    /// Adds the welcome page of the running server. If there is none, the image still has its own.
    pub fn with_page(self, server: Option<&Server>) -> Self {
        let image_page = || self.image_page().filter(|(_, text)| !text.is_empty());
        RootFs { page: server.and_then(welcome_page).or_else(image_page), ..self }
    }

    /// Adds the welcome page of the image's own server.
    pub fn with_image_page(self) -> Self {
        RootFs { page: self.image_page(), ..self }
    }

    fn image_page(&self) -> Option<(String, Str)> {
        welcome_page(self.set.image_context.image.programs.first()?.server.as_deref()?)
    }

    /// Returns a file or directory that the image is known to contain.
    pub fn shipped(&self, path: &str) -> Option<Node> {
        let is_placeholder =
            self.page.as_ref().is_some_and(|(page, text)| page == path && text.is_empty());
        if is_placeholder || is_generated(path) || path == self.set.message_path {
            return None;
        }

        let files = self.set.image_context.files().iter().map(|(file, _)| file.as_str());
        let mut files = files.chain(self.page.iter().map(|(page, _)| page.as_str()));
        let is_inside =
            |file: &str| file.strip_prefix(path).is_some_and(|rest| rest.starts_with('/'));
        self.node(path).or_else(|| files.any(is_inside).then(|| Node::new(Kind::Dir, 0o755)))
    }

    /// Returns a file of the base OS. In its user and group lists, ID 999 gets the name that the image gives it.
    fn with_own_user(&self, path: &str, node: &Node) -> Node {
        const USERS: [(&str, &str); 7] = [
            ("cassandra", "cassandra"),
            ("mariadb", "mysql"),
            ("mongo", "mongodb"),
            ("mysql", "mysql"),
            ("rabbitmq", "rabbitmq"),
            ("redis", "redis"),
            ("valkey", "valkey"),
        ];

        if matches!(path, "/etc/passwd" | "/etc/group")
            && let Some((_, user)) =
                USERS.iter().find(|(image, _)| self.set.image_context.name == *image)
            && let Some(text) = node.text()
        {
            return Node::file(text.replace("postgresql", user).replace("postgres", user));
        }
        node.clone()
    }

    /// Returns a file that names the OS, if the image's tag decides it.
    fn release_file(&self, path: &str) -> Option<Node> {
        let context = &self.set.image_context;
        if !os_release::PATHS.contains(&path)
            || !context.image.shell
            || context.description.is_some()
        {
            return None;
        }
        if let Some(text) = os_release::file(&context.name, &context.tag, path) {
            return Some(Node::file(text));
        }

        // The catalog's `os` is that of the default variant, so it doesn't apply to `redis:alpine`.
        let of_tag = bases::of_tag(&context.tag);
        let is_variant = of_tag != bases::of_tag("") && of_tag == self.set.system;
        if is_variant { self.system.files.get(&path[1..]).cloned() } else { None }
    }

    /// Returns the directories that the image adds to its base OS.
    fn dirs(&self) -> impl Iterator<Item = &str> {
        self.set.image_context.image.directories.iter().map(|path| &path[1..])
    }

    /// Generates a virtual file, such as those under `/proc` and `/sys`.
    fn generated(&self, path: &str) -> Option<Node> {
        match self.system_text(path) {
            Some(text) => Some(Node::new(Kind::File(text.into(), 0), 0o444)),
            None => self.kernel.file(&path[1..]).or_else(|| self.process_node(path)),
        }
    }

    /// Generates the content of a virtual file that describes the node or the container's cgroup.
    fn system_text(&self, path: &str) -> Option<String> {
        // As on Linux, files outside the cgroup directory describe the node, not the container.
        let (cpu, memory) = self.set.node;
        let uptime = self.now.since(Instant::START - Duration::mins(90)).as_secs();

        Some(match path {
            "/etc/hostname" | "/proc/sys/kernel/hostname" => format!("{}\n", self.hostname),
            "/proc/cpuinfo" => cpu_info(cpu),
            "/proc/meminfo" => memory_info(memory),
            "/proc/uptime" => format!("{uptime}.00 {uptime}.00\n"),
            "/proc/loadavg" => "0.08 0.03 0.01 1/210 12\n".into(),
            "/proc/version" => KERNEL_VERSION.into(),
            "/proc/mounts" | "/etc/mtab" => self.mount_table(),
            "/proc/net/listening" => self.listening.into(),
            _ => {
                let name = path.strip_prefix("/sys/fs/cgroup/")?;
                Cgroup::of_container(self.set, self.used).file(name)?
            }
        })
    }

    /// Generates `/proc/mounts`.
    fn mount_table(&self) -> String {
        let access = if self.set.is_privileged { "rw" } else { "ro" };
        let mut table = format!(
            "overlay / overlay rw,relatime 0 0\nproc /proc proc rw 0 0\n\
             cgroup /sys/fs/cgroup cgroup2 {access},nosuid,nodev,noexec,relatime 0 0\n"
        );
        for mount in &self.set.mounts {
            let flags = if mount.read_only { "ro" } else { "rw" };
            let Some((device, kind)) = mount.file_system() else { continue };
            table += &format!("{device} {} {kind} {flags},relatime 0 0\n", mount.path);
        }
        table
    }
}

/// Generates `/proc/cpuinfo` for a node with this many millicores.
pub(crate) fn cpu_info(millicores: i64) -> String {
    let count = (millicores + 999) / 1_000;
    let processor = |index| {
        format!("processor\t: {index}\nmodel name\t: Virtual CPU\ncpu MHz\t\t: 2400.000\n\n")
    };
    (0..count.clamp(1, 64)).map(processor).collect()
}

/// Generates `/proc/meminfo` for a node with this many bytes.
fn memory_info(bytes: i64) -> String {
    let kib = bytes / 1_024;
    format!(
        "MemTotal:       {kib:>8} kB\nMemFree:        {:>8} kB\nMemAvailable:   {:>8} kB\nCached:         {:>8} kB\n\
         SwapTotal:             0 kB\nSwapFree:              0 kB\n",
        kib * 6 / 10,
        kib * 8 / 10,
        kib / 5
    )
}

/// Returns the path and content of a server's default `index.html`.
fn welcome_page(server: &Server) -> Option<(String, Str)> {
    let DefaultResponse::Files(root, welcome, _) = &server.says else { return None };
    Some((format!("{root}/index.html"), welcome.clone()))
}

/// Returns whether a file at this path would be generated from the container's state.
pub(crate) fn is_generated(path: &str) -> bool {
    path.starts_with("/proc/")
        || path.starts_with("/sys/")
        || matches!(path, "/etc/hostname" | "/etc/mtab")
}

/// The generated files that directories list, apart from those of processes and kernel parameters.
const PROC: &str = "/etc/hostname /proc/cpuinfo /proc/loadavg /proc/meminfo /proc/modules /proc/mounts \
                    /proc/uptime /proc/version /sys/fs/cgroup/cgroup.controllers /sys/fs/cgroup/cpu.max \
                    /sys/fs/cgroup/cpu.weight /sys/fs/cgroup/memory.current /sys/fs/cgroup/memory.max";

/// Returns whether a base OS file describes the same OS as the image's version of it, comparing
/// `ID=` lines.
fn describes_same_os(node: &Node, image_file: &str) -> bool {
    let id = image_file.lines().find(|line| line.starts_with("ID="));
    id.is_some_and(|id| node.text().is_some_and(|text| text.lines().any(|line| line == id)))
}

impl Below for RootFs<'_> {
    fn node(&self, path: &str) -> Option<Node> {
        if is_generated(path)
            && let Some(node) = self.generated(path)
        {
            return Some(node);
        }
        if let Some((_, text)) = self.page.as_ref().filter(|(candidate, _)| candidate == path) {
            return Some(Node::file(text.clone()));
        }
        // The kubelet mounts a world-writable file at the termination message path.
        if path == self.set.message_path {
            return Some(Node::new(Kind::File(Str::new(), 0), 0o666));
        }
        if let Some(node) = self.release_file(path) {
            return Some(node);
        }
        let image_file =
            self.set.image_context.files().iter().find(|(candidate, _)| candidate == path);
        // The image's file wins, unless the base file describes the same OS in more detail.
        if self.set.image_context.image.shell
            && let Some(node) = self.system.files.get(&path[1..])
            && image_file.is_none_or(|(_, text)| describes_same_os(node, text))
        {
            return Some(self.with_own_user(path, node));
        }
        // Real images make these directories writable for the server's user.
        if self.dirs().any(|dir| dir == &path[1..]) {
            return Some(Node::new(Kind::Dir, 0o777));
        }
        let text = image_file?.1.clone();
        let runs = path.contains("/bin/") || text.starts_with("#!");
        Some(Node::new(Kind::File(text, 0), if runs { 0o755 } else { 0o644 }))
    }

    fn names(&self, start: &str, add: &mut dyn FnMut(&str)) {
        if start.starts_with("/proc/") {
            self.process_names(start, add);
            for path in self.kernel.paths().iter().filter(|path| path.starts_with(start)) {
                add(path);
            }
        }
        if self.set.image_context.image.shell {
            let files = below(&self.system.files, &start[1..]);
            files.for_each(|(rest, _)| add(&format!("{start}{rest}")));
            if matches!(start, "/bin/" | "/usr/bin/") {
                ["sh", "ls", "cat", "echo"].iter().for_each(|name| add(&format!("{start}{name}")));
            }
        }
        self.dirs()
            .filter(|dir| dir.starts_with(&start[1..]))
            .for_each(|dir| add(&format!("/{dir}")));
        let image_paths = self.set.image_context.files().iter().map(|(path, _)| path.as_str());
        let page = self.page.iter().map(|(path, _)| path.as_str());
        let system =
            matches!(start.get(..4), None | Some("/etc" | "/pro" | "/sys")).then_some(PROC);
        let system = system.into_iter().flat_map(|all| all.split(' '));
        image_paths.chain(page).chain(system).filter(|path| path.starts_with(start)).for_each(add);
    }

    fn open(&self) -> bool {
        self.serves || self.set.image_context.is_open
    }

    fn last_failure(&self) -> Option<&Cell<Option<Detail>>> {
        Some(&self.last_failure)
    }

    fn asked(&self, path: &str) -> Option<Str> {
        // A server looks for files that needn't exist, such as the one that a URL names.
        if self.serves {
            return None;
        }

        let text = self.set.image_context.file(path)?;
        self.has_invented.set(true);
        self.has_new_invention.set(true);
        Some(text)
    }

    fn take_invented(&self) -> bool {
        self.has_new_invention.take()
    }

    fn process_root(&self, path: &str) -> Option<ProcessRoot> {
        self.root_of(path)
    }

    fn is_derived(&self, key: &str) -> bool {
        crate::machine::is_derived(key)
    }

    fn is_privileged(&self) -> bool {
        self.set.is_privileged
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_system_has_users_and_a_prompt() {
        for system in systems() {
            let users = system.files.get("etc/passwd").and_then(Node::text).expect("users");
            assert!(users.starts_with("root:x:0:0:root:/root:") && !system.prompt.is_empty());
        }
        assert_eq!(systems().len(), 3);
    }
}
