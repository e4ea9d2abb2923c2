//! `gzip`, `gunzip` and `zcat`.
//!
//! Known deviations:
//! - There is only one compression level, and decompressed data is limited to 16 MiB.

use archives::{Error, gzip};
use base::bytes;

use super::{Cx, Step};

const UNPACKED_BYTES_MAX: usize = 16 << 20;

/// Decompresses gzip data, and reports errors in BusyBox's words.
pub(super) fn gunzip(packed: &[u8]) -> Result<Vec<u8>, &'static str> {
    gzip::decompress(packed, UNPACKED_BYTES_MAX).map_err(|error| match error {
        Error::UnknownFormat => "invalid magic",
        Error::Truncated => "unexpected end of file",
        Error::TooLarge { .. } => "the data exceeds the simulator's limit of 16 MiB",
        _ => "corrupted data",
    })
}

pub(super) fn gzip(cx: &mut Cx<'_, '_>) -> Step {
    let (unpacks, prints) = (cx.name != "gzip" || cx.has('d'), cx.name == "zcat" || cx.has('c'));
    let turn = |text: &str| {
        let input = bytes::bytes(text);
        if unpacks && input.is_empty() {
            Ok(input)
        } else if unpacks {
            gunzip(&input)
        } else {
            Ok(gzip::compress(&input))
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
