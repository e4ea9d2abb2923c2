//! The `tar` command. `kubectl cp` uses it too.
//!
//! Known deviations:
//! - Only gzip compression works. With `-j` and `-J`, archives are written and read uncompressed.

use archives::gzip;
use archives::tar::{self, Member};
use base::{bytes, glob};

use super::disk::below;
use super::gzip::gunzip;
use super::listing::format_mode;
use super::{Cx, Step};
use crate::files::{Kind, MISSING, Node, join};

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
        let archive = bytes::text(&if packs { gzip::compress(&archive) } else { archive });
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
    let archive = if gzip::has_signature(&archive) { gunzip(&archive) } else { Ok(archive) };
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
    let mut members = Vec::new();
    let (mut has_warned, mut failed) = (false, false);
    for name in names {
        let full = join(base, name);
        let found = below(cx, &full);
        if found.is_empty() {
            cx.err += &format!("tar: {name}: {MISSING}\n");
            failed = true;
        }
        if name.starts_with('/') && !std::mem::replace(&mut has_warned, true) {
            cx.err += "tar: removing leading '/' from member names\n";
        }
        for (path, node) in found {
            let inner = &path[full.len().min(path.len())..];
            let member = format!("{}{inner}", name.trim_end_matches('/'));
            let member = member.trim_start_matches('/');
            if skips.iter().any(|pattern| glob::matches(pattern, member)) {
                continue;
            }
            if let Err(why) = cx.world.files.open(&node) {
                cx.fail(member, why);
                failed = true;
                continue;
            }
            if loud {
                cx.err += &format!("{member}\n");
            }
            members.push(Member { name: member.into(), node });
        }
    }
    (tar::pack(&members), failed)
}

fn read(cx: &mut Cx<'_, '_>, archive: &[u8], base: &str, lists: bool, loud: bool, strip: usize) {
    let (members, whole) = tar::members(archive);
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
