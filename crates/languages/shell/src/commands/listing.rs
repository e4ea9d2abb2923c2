//! Commands that list files, their metadata and disk usage.

use base::Duration;

use super::date::format_time;
use super::disk::{Follow, walk};
use super::{Cx, Step};
use crate::files::{EXECUTE, Files, Kind, MISSING, Node, READ, WRITE, is_block_device, size};
use crate::process::Handle;
use crate::report::ErrorKind;

const BLOCK_BYTES: u64 = 4_096;
const TERMINAL_COLUMNS: usize = 80;
/// The age from which `ls -l` shows a file's year instead of its time of day.
const RECENT_AGE_MAX: Duration = Duration::mins(60 * 24 * 180);
/// The disk space that `df` reports as used besides the container's own files.
const DISK_USED_BYTES: u64 = 12 << 30;
const STAT_FORMAT: &str = "  File: %n\n  Size: %s\t\tBlocks: %b\t%F\n\
    Access: (%04a/%A)  Uid: (%u/%U)   Gid: (%g/%G)\nModify: %y";

/// Formats a node's type and mode, as in `drwxr-xr-x`.
pub(super) fn format_mode(node: &Node) -> String {
    let mut text = String::from(match node.kind {
        Kind::Dir => 'd',
        Kind::Link(_) => 'l',
        _ if is_block_device(node) => 'b',
        _ => '-',
    });

    // The setuid, setgid and sticky bits each share a column with an `x`.
    for (shift, special_bit, special) in [(6, 0o4000, 's'), (3, 0o2000, 's'), (0, 0o1000, 't')] {
        let has = |permission: u16| (node.mode >> shift) & permission != 0;
        text.push(if has(READ) { 'r' } else { '-' });
        text.push(if has(WRITE) { 'w' } else { '-' });
        text.push(match (node.mode & special_bit != 0, has(EXECUTE)) {
            (true, true) => special,
            (true, false) => special.to_ascii_uppercase(),
            (false, true) => 'x',
            (false, false) => '-',
        });
    }
    text
}

/// Formats a size as the option `-h` does, such as `4.0K`.
pub(super) fn human_size(bytes: u64) -> String {
    if bytes < 1_024 {
        return bytes.to_string();
    }

    let mut value = bytes as f64;
    let mut power = 0;
    while value >= 1_024.0 {
        value /= 1_024.0;
        power += 1;
    }

    let unit = ["", "K", "M", "G", "T", "P"][power.min(5)];
    if value < 10.0 { format!("{value:.1}{unit}") } else { format!("{value:.0}{unit}") }
}

/// Returns the disk space that a node takes, which is whole blocks.
fn allocated_bytes(node: &Node) -> u64 {
    node.size().div_ceil(BLOCK_BYTES) * BLOCK_BYTES
}

/// A directory whose contents `ls` lists.
struct Directory {
    /// The path as it is printed.
    title: String,
    absolute: String,
}

pub(super) fn ls(cx: &mut Cx<'_, '_>) -> Step {
    let paths = cx.operands_or(".");
    let shows_titles = paths.len() > 1 || cx.has('R');

    let mut files = Vec::new();
    let mut directories = Vec::new();
    for path in paths {
        let absolute = cx.path(&path);
        match cx.world.files.node(&absolute).or(cx.world.files.link(&absolute)) {
            None => cx.err += &format!("ls: {path}: {}\n", cx.world.files.fail(&absolute, MISSING)),
            Some(node) if node.is_dir() && !cx.has('d') => {
                directories.extend(directories_to_list(cx, path, absolute));
            }
            Some(node) if cx.has('L') => files.push((path, node)),
            Some(node) => files.push((path, cx.world.files.link(&absolute).unwrap_or(node))),
        }
    }

    let has_files = !files.is_empty();
    print_entries(cx, files);

    for (index, directory) in directories.iter().enumerate() {
        if shows_titles {
            let gap = if has_files || index > 0 { "\n" } else { "" };
            cx.out += &format!("{gap}{}:\n", directory.title);
        }

        let entries = read_directory(cx, &directory.absolute);
        if cx.has('l') {
            let kibibytes: u64 =
                entries.iter().map(|(_, node)| node.size().div_ceil(BLOCK_BYTES) * 4).sum();
            cx.out += &format!("total {kibibytes}\n");
        }
        print_entries(cx, entries);
    }
    cx.ended()
}

/// Returns a directory, and with `-R` also those below it.
fn directories_to_list(cx: &Cx<'_, '_>, path: String, absolute: String) -> Vec<Directory> {
    if !cx.has('R') {
        return vec![Directory { title: path, absolute }];
    }

    let below = walk(cx, &absolute, Follow::Start).into_iter().filter(|(_, node)| node.is_dir());
    let directory = |(found, _): (String, Node)| Directory {
        title: format!("{path}{}", &found[absolute.len()..]),
        absolute: found,
    };
    below.map(directory).collect()
}

/// Returns the entries of a directory that the options select.
fn read_directory(cx: &Cx<'_, '_>, directory: &str) -> Vec<(String, Node)> {
    let files = &cx.world.files;
    let mut names = files.list(&files.real_path(directory));
    if cx.has('a') {
        names.splice(0..0, [".".to_string(), "..".to_string()]);
    } else if !cx.has('A') {
        names.retain(|name| !name.starts_with('.'));
    }

    let mut entries = Vec::new();
    for name in names {
        let path = cx.path(&format!("{directory}/{name}"));
        let target = cx.has('L').then(|| files.node(&path)).flatten();
        let node = target.or_else(|| files.link(&path)).unwrap_or(Node::new(Kind::Dir, 0o755));
        entries.push((name, node));
    }
    entries
}

fn print_entries(cx: &mut Cx<'_, '_>, mut entries: Vec<(String, Node)>) {
    if cx.has('t') {
        base::sort::by_key(&mut entries, |(_, node)| -node.time.0);
    } else if cx.has('S') {
        base::sort::by_key(&mut entries, |(_, node)| u64::MAX - node.size());
    }
    if cx.has('r') {
        entries.reverse();
    }

    cx.out += &if cx.has('l') || cx.has('n') {
        entries.iter().map(|(name, node)| long_line(cx, name, node)).collect()
    } else {
        in_columns(cx, &entries)
    };
}

/// Returns the character that `-F` or `-p` appends to a name.
fn indicator(cx: &Cx<'_, '_>, node: &Node) -> &'static str {
    match node.kind {
        Kind::Dir if cx.has('F') || cx.has('p') => "/",
        Kind::Link(_) if cx.has('F') => "@",
        Kind::File(..) if cx.has('F') && node.mode & 0o111 != 0 => "*",
        _ => "",
    }
}

/// Formats an entry for `ls -l`.
fn long_line(cx: &Cx<'_, '_>, name: &str, node: &Node) -> String {
    let owner = |file, id: u32| if cx.has('n') { id.to_string() } else { cx.name_of(file, id) };
    let user = owner("/etc/passwd", node.uid);
    let group = owner("/etc/group", node.gid);

    let mode = format_mode(node);
    let links = if node.is_dir() { 2 } else { 1 };
    let size = if cx.has('h') { human_size(node.size()) } else { node.size().to_string() };

    let is_old = cx.world.now.since(node.modified()) > RECENT_AGE_MAX;
    let time = format_time(node.modified(), if is_old { "%b %e  %Y" } else { "%b %e %H:%M" });

    let suffix = match &node.kind {
        Kind::Link(target) => format!(" -> {target}"),
        _ => indicator(cx, node).to_string(),
    };
    format!("{mode} {links:>4} {user:<8} {group:<8} {size:>9} {time} {name}{suffix}\n")
}

/// Formats names in as many columns as fit a terminal, and otherwise one per line.
fn in_columns(cx: &Cx<'_, '_>, entries: &[(String, Node)]) -> String {
    let names: Vec<String> =
        entries.iter().map(|(name, node)| format!("{name}{}", indicator(cx, node))).collect();
    let width = names.iter().map(|name| name.chars().count()).max().unwrap_or(0) + 2;

    let is_tty = cx.process.flags.tty && matches!(cx.process.stream(1), Handle::Terminal(..));
    let has_columns = (is_tty || cx.has('C')) && !cx.has('1');
    let columns = if has_columns { (TERMINAL_COLUMNS / width).max(1) } else { 1 };
    let rows = names.len().div_ceil(columns);

    let mut out = String::new();
    for row in 0..rows {
        let line: String =
            names.iter().skip(row).step_by(rows).map(|name| format!("{name:<width$}")).collect();
        out.extend([line.trim_end(), "\n"]);
    }
    out
}

pub(super) fn stat(cx: &mut Cx<'_, '_>) -> Step {
    if cx.has('f') && cx.options.value('c') != Some("%T") {
        cx.err = "stat: in the simulator, -f supports only -c %T\n".into();
        cx.report(ErrorKind::NotSimulated);
        return Step::Done(1);
    }

    for path in cx.plain() {
        let files = &cx.world.files;
        let absolute = cx.path(&path);
        let node = if cx.has('L') { files.node(&absolute) } else { files.link(&absolute) };

        match node {
            Some(_) if cx.has('f') => {
                cx.out += &format!("{}\n", file_system_type(files, &absolute));
            }
            Some(node) => cx.out += &format!("{}\n", format_status(cx, &path, &node)),
            None => {
                cx.err +=
                    &format!("stat: can't stat '{path}': {}\n", files.fail(&absolute, MISSING))
            }
        }
    }
    cx.ended()
}

/// Expands the format of `stat -c` for one file.
fn format_status(cx: &Cx<'_, '_>, path: &str, node: &Node) -> String {
    let kind = match node.kind {
        Kind::Dir => "directory",
        Kind::Link(_) => "symbolic link",
        _ if is_block_device(node) => "block special file",
        _ => "regular file",
    };

    let format = cx.options.value('c').unwrap_or(STAT_FORMAT);
    format
        .replace("%04a", &format!("{:04o}", node.mode & 0o7777))
        .replace("%a", &format!("{:o}", node.mode & 0o7777))
        .replace("%A", &format_mode(node))
        .replace("%n", path)
        .replace("%s", &node.size().to_string())
        .replace("%b", &node.size().div_ceil(512).to_string())
        .replace("%F", kind)
        .replace("%u", &node.uid.to_string())
        .replace("%g", &node.gid.to_string())
        .replace("%U", &cx.name_of("/etc/passwd", node.uid))
        .replace("%G", &cx.name_of("/etc/group", node.gid))
        .replace("%Y", &node.modified().unix_seconds().to_string())
        .replace("%y", &format_time(node.modified(), "%Y-%m-%d %H:%M:%S.%N +0000"))
}

pub(super) fn du(cx: &mut Cx<'_, '_>) -> Step {
    let mut total_bytes = 0;
    for path in cx.operands_or(".") {
        total_bytes += print_usage(cx, &path);
    }

    if cx.has('c') {
        cx.out += &format!("{}\ttotal\n", format_usage(cx, total_bytes));
    }
    cx.ended()
}

/// Prints the lines of `du` for one operand, and returns its size in bytes.
fn print_usage(cx: &mut Cx<'_, '_>, path: &str) -> u64 {
    let depth = cx.options.value('d').and_then(crate::text::count);
    let depth_max = if cx.has('s') { 0 } else { depth.unwrap_or(usize::MAX) };
    let size_of: fn(&Node) -> u64 = if cx.has('b') { Node::size } else { allocated_bytes };

    let absolute = cx.path(path);
    let entries = walk(cx, &absolute, Follow::Never);
    if entries.is_empty() {
        cx.fail(path, MISSING);
    }

    for (index, (entry_path, node)) in entries.iter().enumerate().rev() {
        let is_operand = index == 0;
        let inner =
            if is_operand { "" } else { &entry_path[absolute.trim_end_matches('/').len()..] };
        let is_listed = is_operand || node.is_dir() || cx.has('a');
        if !is_listed || inner.matches('/').count() > depth_max {
            continue;
        }

        // A directory's contents follow it directly.
        let prefix = format!("{}/", entry_path.trim_end_matches('/'));
        let contents =
            entries[index + 1..].iter().take_while(|(path, _)| path.starts_with(&prefix));
        let bytes = size_of(node) + contents.map(|(_, node)| size_of(node)).sum::<u64>();

        let start = if is_operand { path } else { path.trim_end_matches('/') };
        cx.out += &format!("{}\t{start}{inner}\n", format_usage(cx, bytes));
    }

    entries.iter().map(|(_, node)| size_of(node)).sum()
}

/// Formats a size in the unit that the options of `du` select.
fn format_usage(cx: &Cx<'_, '_>, bytes: u64) -> String {
    if cx.has('h') {
        human_size(bytes)
    } else if cx.has('b') {
        bytes.to_string()
    } else {
        bytes.div_ceil(if cx.has('m') { 1 << 20 } else { 1 << 10 }).to_string()
    }
}

/// A mounted file system, as `df` lists it. Sizes are in bytes.
struct FileSystem<'a> {
    device: &'a str,
    used: u64,
    free: u64,
    mount_point: String,
}

pub(super) fn df(cx: &mut Cx<'_, '_>) -> Step {
    let mut rows = file_systems(&cx.world.files);
    if let Some(path) = cx.options.words.first() {
        let mounted = cx.world.files.mounted(&cx.path(path));
        let mount_point = mounted.map_or("/".to_string(), |(mount, _)| mount.path.to_string());
        rows.retain(|row| row.mount_point == mount_point);
    }

    let is_human = cx.has('h');
    let (unit, shift) = if cx.has('m') { ("1M-blocks", 20) } else { ("1K-blocks", 10) };
    let cell = |bytes: u64| if is_human { human_size(bytes) } else { (bytes >> shift).to_string() };

    let title = if is_human { "Size" } else { unit };
    cx.out = format!(
        "{:<20} {title:>9} {:>9} {:>9} Use% Mounted on\n",
        "Filesystem", "Used", "Available"
    );
    for FileSystem { device, used, free, mount_point } in rows {
        let percent = used * 100 / (used + free).max(1);
        cx.out += &format!(
            "{device:<20} {:>9} {:>9} {:>9} {percent:>3}% {mount_point}\n",
            cell(used + free),
            cell(used),
            cell(free)
        );
    }
    Step::Done(0)
}

fn file_systems<'a>(files: &'a Files<'_>) -> Vec<FileSystem<'a>> {
    let has_own_size =
        |index| files.mounts.iter().any(|mount| mount.volume == index && mount.capacity.is_some());
    let on_disk = files.volumes.iter().enumerate().filter(|(index, _)| !has_own_size(*index));
    let volume_bytes: u64 = on_disk.map(|(_, tree)| size(tree)).sum();
    let other_bytes = if files.below.has_own_disk() { 0 } else { volume_bytes + DISK_USED_BYTES };
    let used = size(files.own) + other_bytes;
    let mut rows = vec![
        FileSystem { device: "overlay", used, free: files.free, mount_point: "/".into() },
        FileSystem { device: "tmpfs", used: 0, free: 64 << 20, mount_point: "/dev".into() },
    ];

    // The mounts below `/proc` are those of other processes.
    for mount in files.mounts.iter().filter(|mount| !mount.path.starts_with("/proc/")) {
        let Some((device, _)) = mount.file_system() else { continue };
        let mut row =
            FileSystem { device, used, free: files.free, mount_point: mount.path.to_string() };
        if let Some(disk) = mount.device.as_ref().and_then(|device| device.shared) {
            let entries = files.volumes[mount.volume].iter();
            let stored =
                entries.filter(|(key, node)| !node.is_dir() && !files.below.is_derived(key));
            let stored_bytes: u64 = stored.map(|(_, node)| node.size()).sum();
            row.used = disk.total_bytes.min(disk.other_bytes + stored_bytes);
            row.free = disk.total_bytes - row.used;
        } else if let Some((capacity, free)) = mount.capacity.zip(files.volume_free(mount)) {
            row.used = capacity - free;
            row.free = free;
        } else if mount.memory {
            row.used = files.volumes.get(mount.volume).map_or(0, |tree| size(tree));
            row.free = memory_total(files).saturating_sub(row.used);
        }
        rows.push(row);
    }
    rows
}

/// Returns the machine's memory in bytes, which is the size of a tmpfs without a limit.
fn memory_total(files: &Files<'_>) -> u64 {
    let info = files.read("/proc/meminfo").unwrap_or_default();
    let kib = info.split_whitespace().nth(1).and_then(|word| word.parse::<u64>().ok());
    kib.unwrap_or(0) << 10
}

/// Implements `mount`, which only lists: all file systems, or with `-t` those of some types.
pub(super) fn mount(cx: &mut Cx<'_, '_>) -> Step {
    let types = match cx.args[..] {
        [] | ["-l"] => None,
        ["-t" | "--types", types] | ["-l", "-t", types] => Some(types),
        _ => {
            cx.err = "mount: permission denied (are you root?)\n".into();
            return Step::Done(1);
        }
    };

    for line in cx.world.files.read("/proc/mounts").unwrap_or_default().lines() {
        let fields: Vec<&str> = line.split(' ').collect();
        if let [device, mount_point, kind, flags, ..] = fields[..]
            && types.is_none_or(|types| types.split(',').any(|wanted| wanted == kind))
        {
            cx.out += &format!("{device} on {mount_point} type {kind} ({flags})\n");
        }
    }
    Step::Done(0)
}

/// Returns the type of the file system that contains a path, as `stat -f` names it.
fn file_system_type(files: &Files<'_>, path: &str) -> String {
    let path = files.real_path(path) + "/";
    let table = files.read("/proc/mounts").unwrap_or_default();
    let mounts = table.lines().filter_map(|line| {
        let mut fields = line.split(' ').skip(1);
        let directory = format!("{}/", fields.next()?.trim_end_matches('/'));
        path.starts_with(&directory).then_some((directory.len(), fields.next()?))
    });

    match mounts.max().map_or("UNKNOWN", |(_, kind)| kind) {
        "ext4" => "ext2/ext3".into(),
        kind @ ("cgroup2" | "overlay") => format!("{kind}fs"),
        kind => kind.into(),
    }
}
