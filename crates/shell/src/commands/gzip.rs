//! `gzip`, `gunzip` and `zcat`.
//!
//! Known deviations:
//! - There is only one compression level, and decompressed data is limited to 16 MiB.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use super::{Cx, Step};
use crate::bytes;

/// A gzip header with no file name or timestamp, and Unix as the OS.
const HEAD: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3];
const LEVEL: u8 = 6;
const UNPACKED_MAX: usize = 16 << 20;

/// Compresses bytes in gzip format.
pub(super) fn pack(plain: &[u8]) -> Vec<u8> {
    let (sum, length) = (crc32fast::hash(plain).to_le_bytes(), (plain.len() as u32).to_le_bytes());
    [&HEAD[..], &compress_to_vec(plain, LEVEL), &sum, &length].concat()
}

/// Returns whether the bytes start with the gzip magic number.
pub(super) fn is_packed(bytes: &[u8]) -> bool {
    bytes.len() > HEAD.len() && bytes.starts_with(&HEAD[..3])
}

/// Decompresses gzip data.
pub(super) fn unpack(packed: &[u8]) -> Result<Vec<u8>, &'static str> {
    if !is_packed(packed) {
        return Err("invalid magic");
    }
    let mut rest = &packed[HEAD.len()..];
    // Skip the optional NUL-terminated file name and comment.
    for _ in 0..(packed[3] & 0x18).count_ones() {
        rest = rest.splitn(2, |byte| *byte == 0).nth(1).unwrap_or_default();
    }
    decompress_to_vec_with_limit(rest, UNPACKED_MAX).map_err(|_| "corrupted data")
}

pub(super) fn gzip(cx: &mut Cx<'_, '_>) -> Step {
    let (unpacks, prints) = (cx.name != "gzip" || cx.has('d'), cx.name == "zcat" || cx.has('c'));
    let turn = |text: &str| {
        let given = bytes::bytes(text);
        if unpacks && given.is_empty() {
            Ok(given)
        } else if unpacks {
            unpack(&given)
        } else {
            Ok(pack(&given))
        }
        .map(|made| bytes::text(&made))
    };
    let mut names = cx.plain();
    names.retain(|name| name != "-");
    if names.is_empty() {
        if !cx.running.ended {
            return Step::More;
        }
        match turn(&cx.running.input) {
            Ok(text) => cx.out = text,
            Err(why) => cx.err = format!("{}: {why}\n", cx.name),
        }
    }
    for name in names {
        let done = cx.load(&name).and_then(|text| turn(&text)).and_then(|text| match prints {
            true => {
                cx.out += &text;
                Ok(())
            }
            false => replace(cx, &name, &text, unpacks),
        });
        if let Err(why) = done {
            cx.fail(&name, why);
        }
    }
    cx.ended()
}

/// Writes the compressed or decompressed file next to the original, and removes the original unless
/// `-k` is given.
fn replace(cx: &mut Cx<'_, '_>, name: &str, text: &str, unpacks: bool) -> Result<(), &'static str> {
    let path = cx.path(name);
    let other = match (path.strip_suffix(".gz"), path.strip_suffix(".tgz")) {
        _ if !unpacks => format!("{path}.gz"),
        (Some(stem), _) => stem.into(),
        (_, Some(stem)) => format!("{stem}.tar"),
        _ => return Err("unknown suffix - ignored"),
    };
    cx.world.files.write(&other, text, false)?;
    if cx.has('k') { Ok(()) } else { cx.world.files.remove(&path) }
}
