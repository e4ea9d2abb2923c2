//! `tar`, in the ustar format. `kubectl cp` uses it too.
//!
//! Known deviations:
//! - Only gzip compression works. With `-j` and `-J`, archives are written and read uncompressed.

use base::Instant;

use super::disk::below;
use super::listing::format_mode;
use super::{Cx, Step, gzip, shown};
use crate::bytes;
use crate::files::{Kind, MISSING, Node, join};

const BLOCK: usize = 512;

/// An entry of a tar archive.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    /// The path, without a leading slash.
    pub name: String,
    /// The file, directory or link.
    pub node: Node,
}

/// Builds a tar archive.
pub fn pack(members: &[Member]) -> Vec<u8> {
    let mut out = Vec::new();
    members.iter().for_each(|member| entry(&mut out, &member.name, &member.node));
    end(&mut out);
    out
}

fn end(out: &mut Vec<u8>) {
    out.resize(out.len() + 2 * BLOCK, 0);
    out.resize(out.len().div_ceil(20 * BLOCK) * 20 * BLOCK, 0);
}

/// The options of `tar`. Owners and permissions are always preserved as far as the user is allowed to.
const OPTIONS: &str = "c=create x=extract t=list v=verbose z=gzip j=bzip2 J=xz f:=file C:=directory m=touch \
    p=preserve-permissions o=no-same-owner --same-owner --no-same-permissions --numeric-owner --overwrite \
    --no-overwrite-dir --strip-components: --exclude: --warning:";

pub(super) fn tar(cx: &mut Cx<'_, '_>) -> Step {
    // In the old style, the first argument holds the letters and their values follow in order.
    if let Some((letters, rest)) =
        cx.args.split_first().filter(|(first, _)| !first.starts_with('-'))
    {
        let (mut words, mut rest) =
            (vec!["tar".to_string()], rest.iter().map(|word| word.to_string()));
        for letter in letters.chars() {
            words.push(format!("-{letter}"));
            words.extend("fC".contains(letter).then(|| rest.next()).flatten());
        }
        return Step::Becomes(words.into_iter().chain(rest).collect());
    }
    cx.with_options(OPTIONS, run)
}

fn run(cx: &mut Cx<'_, '_>) -> Step {
    let Some(mode) = ['c', 'x', 't'].into_iter().find(|letter| cx.has(*letter)) else {
        cx.err = "tar: You must specify one of the '-c', '-x' or '-t' options\n".into();
        return Step::Done(2);
    };
    let (file, dir, names) = (cx.value('f'), cx.value('C'), cx.plain());
    let (loud, packs) = (cx.has('v'), cx.has('z'));
    let strip =
        cx.options.long("strip-components").last().and_then(crate::text::count).unwrap_or(0);
    let skips: Vec<String> = cx.options.long("exclude").map(String::from).collect();
    let base = dir.map_or(cx.process.cwd.to_string(), |dir| cx.path(&dir));
    if !cx.world.files.is_dir(&base) {
        cx.err = format!("tar: can't change directory to '{base}': {MISSING}\n");
        return Step::Done(1);
    }
    let file = file.filter(|name| name != "-");
    if mode == 'c' {
        let (archive, failed) = write(cx, &base, &names, &skips, loud && file.is_none());
        if loud && file.is_some() {
            read(cx, &archive, &base, true, false, 0);
        }
        let archive = bytes::text(&if packs { gzip::pack(&archive) } else { archive });
        let Some(name) = file else {
            cx.out = archive;
            return Step::Done(i32::from(failed));
        };
        let path = cx.path(&name);
        if let Err(why) = cx.world.files.write(&path, &archive, false) {
            cx.err += &format!("tar: can't open '{name}': {why}\n");
            return Step::Done(1);
        }
        return Step::Done(i32::from(failed));
    }
    let archive = match file {
        Some(name) => match cx.load(&name) {
            Ok(text) => bytes::bytes(&text),
            Err(why) => {
                cx.err = format!("tar: can't open '{name}': {why}\n");
                return Step::Done(1);
            }
        },
        None if !cx.running.ended => return Step::More,
        None => bytes::bytes(&std::mem::take(&mut cx.running.input)),
    };
    let archive = if gzip::is_packed(&archive) { gzip::unpack(&archive) } else { Ok(archive) };
    match archive {
        Ok(archive) => read(cx, &archive, &base, mode == 't', loud, strip),
        Err(why) => cx.err = format!("tar: {why}\n"),
    }
    cx.ended()
}

/// Archives these paths. Also returns whether any was missing.
fn write(
    cx: &mut Cx<'_, '_>,
    base: &str,
    names: &[String],
    skips: &[String],
    loud: bool,
) -> (Vec<u8>, bool) {
    let mut out = Vec::new();
    let (mut told, mut failed) = (false, false);
    for name in names {
        let full = join(base, name);
        let found = below(cx, &full);
        if found.is_empty() {
            cx.err += &format!("tar: {name}: {MISSING}\n");
            failed = true;
        }
        if name.starts_with('/') && !std::mem::replace(&mut told, true) {
            cx.err += "tar: removing leading '/' from member names\n";
        }
        for (path, node) in found {
            let inner = &path[full.len().min(path.len())..];
            let member = format!("{}{inner}", name.trim_end_matches('/'));
            let member = member.trim_start_matches('/');
            if skips.iter().any(|pattern| crate::text::fits(pattern, member)) {
                continue;
            }
            if loud {
                cx.err += &format!("{member}\n");
            }
            entry(&mut out, member, &node);
        }
    }
    end(&mut out);
    (out, failed)
}

/// Appends one entry: its header and its contents, padded to whole blocks.
fn entry(out: &mut Vec<u8>, name: &str, node: &Node) {
    let (kind, content, link) = match &node.kind {
        Kind::Dir => (b'5', Vec::new(), ""),
        Kind::Link(to) => (b'2', Vec::new(), to.as_str()),
        Kind::File(text, _) => (b'0', bytes::bytes(text), ""),
        Kind::Gone => return,
    };
    let name =
        if kind == b'5' { format!("{}/", name.trim_end_matches('/')) } else { name.to_string() };
    let (prefix, short) = match name.len() {
        0..100 => ("", name.as_str()),
        len => {
            let cut = name[len - 99..].find('/').map_or(len - 99, |at| len - 99 + at);
            (&name[..cut], name[cut..].trim_start_matches('/'))
        }
    };
    let mut head = [0u8; BLOCK];
    let mut put = |at: usize, text: &str, len: usize| {
        let text = text.as_bytes();
        let len = text.len().min(len);
        head[at..at + len].copy_from_slice(&text[..len]);
    };
    put(0, short, 100);
    put(100, &format!("{:07o}", node.mode), 8);
    put(108, &format!("{:07o}", node.uid), 8);
    put(116, &format!("{:07o}", node.gid), 8);
    put(124, &format!("{:011o}", content.len()), 12);
    put(136, &format!("{:011o}", shown(node.time).unix_seconds()), 12);
    put(148, "        ", 8);
    put(157, link, 100);
    put(257, "ustar\u{0}00", 8);
    put(265, "root", 32);
    put(297, "root", 32);
    put(345, prefix, 155);
    head[156] = kind;
    let sum: u32 = head.iter().map(|byte| u32::from(*byte)).sum();
    head[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    out.extend_from_slice(&head);
    out.extend_from_slice(&content);
    out.resize(out.len().div_ceil(BLOCK) * BLOCK, 0);
}

/// Returns an archive's entries, and whether the archive is complete.
pub fn members(archive: &[u8]) -> (Vec<Member>, bool) {
    let mut members = Vec::new();
    let mut at = 0;
    let mut long: Option<String> = None;
    while let Some(head) = archive.get(at..at + BLOCK) {
        if head.iter().all(|byte| *byte == 0) {
            break;
        }
        let text = |from: usize, len: usize| {
            let field = &head[from..from + len];
            let end = field.iter().position(|byte| *byte == 0).unwrap_or(len);
            bytes::text(&field[..end])
        };
        let number =
            |from: usize, len: usize| u64::from_str_radix(text(from, len).trim(), 8).unwrap_or(0);
        let size = number(124, 12) as usize;
        let Some(content) = archive.get(at + BLOCK..at + BLOCK + size) else {
            return (members, false);
        };
        at += BLOCK + size.div_ceil(BLOCK) * BLOCK;
        let prefix = text(345, 155);
        let name = match long.take() {
            Some(name) => name,
            None if prefix.is_empty() || text(257, 5) != "ustar" => text(0, 100),
            None => format!("{prefix}/{}", text(0, 100)),
        };
        match head[156] {
            // A long name for the next entry, in GNU or PAX format.
            b'L' => {
                long = Some(bytes::text(content).trim_end_matches('\0').to_string());
                continue;
            }
            b'x' => {
                let text = bytes::text(content);
                long =
                    text.lines().find_map(|line| line.split_once(" path=")).map(|(_, p)| p.into());
                continue;
            }
            b'g' => continue,
            _ => {}
        }
        let kind = match head[156] {
            b'5' => Kind::Dir,
            b'2' => Kind::Link(text(157, 100).into()),
            _ => Kind::File(bytes::text(content).into(), 0),
        };
        let mode = number(100, 8) as u16 & 0o7777;
        let time = Instant(number(136, 12) as i64 * 1_000_000);
        members.push(Member { name, node: Node { kind, mode, uid: 0, gid: 0, time } });
    }
    (members, true)
}

fn read(cx: &mut Cx<'_, '_>, archive: &[u8], base: &str, lists: bool, loud: bool, strip: usize) {
    let (members, whole) = members(archive);
    for Member { name, node } in members {
        if lists {
            let line = if loud {
                format!("{} root/root {:>9} {name}\n", format_mode(&node), node.size())
            } else {
                format!("{name}\n")
            };
            cx.out += &line;
            continue;
        }
        let parts: Vec<&str> =
            name.split('/').filter(|part| !part.is_empty()).skip(strip).collect();
        if parts.is_empty() || parts.contains(&"..") {
            continue;
        }
        if loud {
            cx.out += &format!("{name}\n");
        }
        let path = join(base, &parts.join("/"));
        if let Err(why) = unpack(cx, &path, &node) {
            cx.err += &format!("tar: can't open '{name}': {why}\n");
        }
    }
    if !whole {
        cx.err += "tar: short read\n";
    }
}

fn unpack(cx: &mut Cx<'_, '_>, path: &str, node: &Node) -> Result<(), &'static str> {
    let files = &mut cx.world.files;
    for (end, _) in path.match_indices('/').skip(1) {
        if files.node(&path[..end]).is_none() {
            files.make(&path[..end], Kind::Dir, 0o755)?;
        }
    }
    match &node.kind {
        Kind::File(text, _) => files.write(path, text, false)?,
        Kind::Dir if files.is_dir(path) => return Ok(()),
        kind => return files.make(path, kind.clone(), node.mode),
    }
    files.change(path, |new| new.mode = node.mode)
}
