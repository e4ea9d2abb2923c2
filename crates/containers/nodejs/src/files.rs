//! The host calls for files, which act on the simulated file system as the process's user.

use api::evidence::FileError;
use shell::files::{Files, Kind, Tree, Why, clean, file_error};

use super::limits::STORED_BYTES_MAX;
use super::message::{Answer, Code, INVALID, Message};

const PATH_BYTES_MAX: usize = 1_024;
/// The fuel for each file that a call has to look at.
const FUEL_PER_FILE: u64 = 10;

/// Answers a call, and adds its cost to `fuel`.
pub fn answer(operation: &str, call: &Message, files: &mut Files<'_>, fuel: &mut u64) -> Answer {
    let path = &path(call, "path")?;
    let result = Message::empty();
    // Listing and removing take time in proportion to the number of files.
    let file_count = tree_of(path, files).len() as u64;
    *fuel += file_count * FUEL_PER_FILE;

    match operation {
        "readFile" if path == "/dev/null" => Ok(result),
        "readFile" => {
            // Reading a missing file of an unknown image would invent it.
            files.node(path).ok_or("ENOENT")?;
            Ok(result.with_data(&files.contents(path).map_err(code)?))
        }
        "readdir" => match files.node(path).ok_or("ENOENT")? {
            node if !node.is_dir() => Err("ENOTDIR"),
            node if !files.user.may(&node, 4) => Err("EACCES"),
            _ => Ok(result.with_list("names", &files.list(&files.real_path(path)))),
        },
        "stat" => stat(path, call.flag("link"), files),
        "access" => {
            let node = files.node(path).ok_or("ENOENT")?;
            let mode = call.integer("mode").unwrap_or(0) as u16;
            let is_read_only =
                files.mounted(path).map_or(files.read_only, |(mount, _)| mount.read_only);
            if mode & 2 != 0 && is_read_only {
                return Err("EROFS");
            }

            let is_allowed = |bit: u16| mode & bit == 0 || files.user.may(&node, bit);
            [1, 2, 4].into_iter().all(is_allowed).then_some(result).ok_or("EACCES")
        }
        "readlink" => match files.link(path).ok_or("ENOENT")?.kind {
            Kind::Link(target) => Ok(result.with("path", target)),
            _ => Err(INVALID),
        },
        "realpath" => {
            files.node(path).ok_or("ENOENT")?;
            Ok(result.with("path", files.real_path(path)))
        }
        _ => change(operation, path, call, files, fuel).map(|()| result),
    }
}

fn change(
    operation: &str,
    path: &str,
    call: &Message,
    files: &mut Files<'_>,
    fuel: &mut u64,
) -> Result<(), Code> {
    match operation {
        "writeFile" => write_file(path, call, files, fuel),
        "mkdir" if call.flag("recursive") => make_directories(path, files).map_err(code),
        "mkdir" => files.make(path, Kind::Dir, 0o755).map_err(code),
        "symlink" => {
            let target = call.text("target").ok().filter(|target| target.len() <= PATH_BYTES_MAX);
            files.make(path, Kind::Link(target.ok_or(INVALID)?.into()), 0o777).map_err(code)
        }
        "chmod" => {
            let mode = (call.integer("mode")? & 0o7777) as u16;
            files.change(path, |node| node.mode = mode).map_err(code)
        }
        "remove" | "rename" if path == "/" => Err("EBUSY"),
        "remove" if !call.flag("recursive") && has_entries(path, files) => Err("ENOTEMPTY"),
        "remove" => files.remove(path).map_err(code),
        "rename" => rename(path, &self::path(call, "to")?, files, fuel),
        _ => Err(INVALID),
    }
}

fn write_file(
    path: &str,
    call: &Message,
    files: &mut Files<'_>,
    fuel: &mut u64,
) -> Result<(), Code> {
    let data = call.data().map_err(|error| if error == INVALID { error } else { "EFBIG" })?;
    check_space(path, files)?;

    // An append copies the file.
    let existing = files.node(path).map_or(0, |node| node.text().map_or(0, |text| text.len()));
    *fuel += existing as u64 / 64;
    files.write(path, &data, call.flag("append")).map_err(code)
}

/// Creates a directory and its parents, like `mkdir -p`.
pub fn make_directories(path: &str, files: &mut Files<'_>) -> Result<(), Why> {
    let ends = path.match_indices('/').skip(1).map(|(end, _)| end).chain([path.len()]);
    for end in ends {
        if !files.is_dir(&path[..end]) {
            files.make(&path[..end], Kind::Dir, 0o755)?;
        }
    }
    Ok(())
}

fn path(call: &Message, field: &str) -> Result<String, Code> {
    match call.text(field)? {
        path if path.len() > PATH_BYTES_MAX => Err("ENAMETOOLONG"),
        path if !path.starts_with('/') || path.contains('\0') => Err(INVALID),
        path => Ok(clean(path)),
    }
}

fn stat(path: &str, of_link: bool, files: &Files<'_>) -> Answer {
    let node = if of_link { files.link(path) } else { files.node(path) }.ok_or("ENOENT")?;
    let kind = match node.kind {
        Kind::Dir => "dir",
        Kind::Link(_) => "link",
        _ => "file",
    };
    Ok(Message::empty()
        .with("kind", kind)
        .with("size", node.size() as i64)
        .with("mode", i64::from(node.mode))
        .with("uid", i64::from(node.uid))
        .with("gid", i64::from(node.gid))
        .with("mtimeMs", node.time.unix_micros() / 1_000))
}

fn rename(from: &str, to: &str, files: &mut Files<'_>, fuel: &mut u64) -> Result<(), Code> {
    let resolve_parent = |path: &str| {
        let (parent, name) = path.rsplit_once('/').unwrap_or_default();
        clean(&format!("{}/{name}", files.real_path(&format!("{parent}/"))))
    };
    let from = &resolve_parent(from);
    let to = &resolve_parent(to);
    let source = files.link(from).ok_or("ENOENT")?;
    let mount_path = |path| files.mounted(path).map(|(mount, _)| &mount.path);

    match files.link(to) {
        _ if from == to => return Ok(()),
        _ if mount_path(from) != mount_path(to) => return Err("EXDEV"),
        _ if to.starts_with(&format!("{from}/")) => return Err(INVALID),
        Some(target) if target.is_dir() && !source.is_dir() => return Err("EISDIR"),
        Some(target) if !target.is_dir() && source.is_dir() => return Err("ENOTDIR"),
        Some(_) if has_entries(to, files) => return Err("ENOTEMPTY"),
        _ => files.refuses(to).map_or(Ok(()), |why| Err(code(why)))?,
    }

    let mut moved = Vec::new();
    let mut pending = vec![from.clone()];
    while let Some(path) = pending.pop() {
        let Some(node) = files.link(&path) else { continue };
        let new_path = format!("{to}{}", &path[from.len()..]);
        if new_path.len() > PATH_BYTES_MAX {
            return Err("ENAMETOOLONG");
        }
        if node.is_dir() {
            pending.extend(files.list(&path).iter().map(|name| format!("{path}/{name}")));
        }
        *fuel += 20 * FUEL_PER_FILE;
        moved.push((new_path, node));
    }

    files.remove(from).map_err(code)?;
    moved.into_iter().try_for_each(|(path, node)| files.put(&path, node).map_err(code))
}

fn has_entries(path: &str, files: &Files<'_>) -> bool {
    files.link(path).is_some_and(|node| node.is_dir())
        && !files.list(&files.real_path(path)).is_empty()
}

/// Returns the writable layer or the volume that holds a path.
fn tree_of<'a>(path: &str, files: &'a Files<'_>) -> &'a Tree {
    let mount = files.mounted(&files.real_path(path));
    mount.and_then(|(mount, _)| files.volumes.get(mount.volume)).map_or(&*files.own, |tree| tree)
}

fn check_space(path: &str, files: &Files<'_>) -> Result<(), Code> {
    let texts = tree_of(path, files).values().filter_map(|node| node.text());
    let stored: usize = texts.map(|text| text.len()).sum();
    if stored < STORED_BYTES_MAX { Ok(()) } else { Err("EDQUOT") }
}

/// Returns the error code for a message of `strerror`.
pub fn code(why: Why) -> Code {
    match (why, file_error(why)) {
        ("Operation not permitted", _) => "EPERM",
        ("File exists", _) => "EEXIST",
        ("File too large", _) => "EFBIG",
        ("Resource busy", _) => "EBUSY",
        (_, error) => {
            CODES.iter().find(|(_, known)| Some(*known) == error).map_or("EIO", |(code, _)| code)
        }
    }
}

/// The error codes that evidence has a type for.
pub const CODES: [(Code, FileError); 6] = [
    ("ENOENT", FileError::NotFound),
    ("EACCES", FileError::PermissionDenied),
    ("EROFS", FileError::ReadOnly),
    ("ENOSPC", FileError::NoSpace),
    ("EISDIR", FileError::IsDirectory),
    ("ENOTDIR", FileError::NotADirectory),
];
