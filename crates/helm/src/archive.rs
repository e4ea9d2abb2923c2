//! Reads `.tgz`, `.tar` and `.zip` archives, and writes `.tgz`.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use shell::bytes;
use shell::commands::archive::{self as tar, Member};
use shell::files::{Kind, Node};

use crate::Files;

/// The most that a chart may contain, together with its subcharts.
pub const UNPACKED_BYTES_MAX: usize = 32 << 20;

const GZIP_HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3];
const DAMAGED: &str = "the archive is damaged or incomplete";
pub(crate) const TOO_LARGE: &str = "the archive expands to more than the limit of 32 MiB";

/// Returns the files of an archive. If they are all in one folder, paths are relative to it.
pub fn unpack(archive: &[u8]) -> Result<Files, String> {
    let entries = match archive {
        [b'P', b'K', ..] => zip_entries(archive).ok_or(DAMAGED)??,
        [0x1f, 0x8b, ..] => tar_entries(&gunzip(archive)?)?,
        _ if archive.get(257..262) == Some(b"ustar") => tar_entries(archive)?,
        _ => return Err("the file isn't a .tgz, .tar or .zip archive".into()),
    };
    let mut files = Files::new();
    for (name, content) in entries {
        let name = name.replace('\\', "/");
        if name.starts_with('/') || name.split('/').any(|part| part == "..") {
            return Err(format!("the archive contains a path outside its own folder: {name}"));
        }
        if !name.starts_with("__MACOSX/") && !name.contains("/._") && !name.starts_with("._") {
            files.insert(name.trim_start_matches("./").into(), content);
        }
    }
    let first = files.keys().next().and_then(|path| path.split_inclusive('/').next());
    Ok(match first.filter(|top| top.ends_with('/') && files.keys().all(|p| p.starts_with(top))) {
        Some(top) => below(&files, top),
        None => files,
    })
}

/// Returns the files whose path starts with `prefix`, without that prefix.
pub fn below(files: &Files, prefix: &str) -> Files {
    let inside = files.iter().filter_map(|(path, text)| Some((path.strip_prefix(prefix)?, text)));
    inside.map(|(path, text)| (path.into(), text.clone())).collect()
}

/// Builds a `.tgz` archive that has the files in `folder`.
pub fn pack(folder: &str, files: &Files) -> Vec<u8> {
    let member = |(path, text): (_, &base::Str)| Member {
        name: format!("{folder}/{path}"),
        node: Node::new(Kind::File(text.clone(), 0), 0o644),
    };
    gzip(&tar::pack(&files.iter().map(member).collect::<Vec<_>>()))
}

/// Compresses bytes in gzip format.
pub fn gzip(plain: &[u8]) -> Vec<u8> {
    let (sum, length) = (crc32fast::hash(plain).to_le_bytes(), (plain.len() as u32).to_le_bytes());
    [&GZIP_HEADER[..], &compress_to_vec(plain, 6), &sum, &length].concat()
}

/// Decompresses gzip data, whose header may have the extra field that Helm writes.
pub fn gunzip(packed: &[u8]) -> Result<Vec<u8>, &'static str> {
    let body = || {
        let (flags, mut rest) = (*packed.get(3)?, packed.get(GZIP_HEADER.len()..)?);
        if flags & 4 != 0 {
            rest = rest.get(2 + number(rest, 0, 2)?..)?;
        }
        // The file name and the comment end with a zero byte.
        for _ in 0..(flags & 0x18).count_ones() {
            rest = rest.splitn(2, |byte| *byte == 0).nth(1)?;
        }
        rest.get(usize::from(flags & 2)..)
    };
    inflate(body().ok_or(DAMAGED)?, UNPACKED_BYTES_MAX)
}

fn inflate(packed: &[u8], limit: usize) -> Result<Vec<u8>, &'static str> {
    decompress_to_vec_with_limit(packed, limit).map_err(|error| {
        if error.status == TINFLStatus::HasMoreOutput { TOO_LARGE } else { DAMAGED }
    })
}

type Entries = Result<Vec<(String, base::Str)>, &'static str>;

fn tar_entries(archive: &[u8]) -> Entries {
    let (members, true) = tar::members(archive) else { return Err(DAMAGED) };
    let file = |member: Member| match member.node.kind {
        Kind::File(text, _) => Some((member.name, text)),
        _ => None,
    };
    Ok(members.into_iter().filter_map(file).collect())
}

/// Reads a little-endian number.
fn number(data: &[u8], at: usize, length: usize) -> Option<usize> {
    let field = data.get(at..)?.get(..length)?;
    Some(field.iter().rev().fold(0, |sum, byte| sum << 8 | usize::from(*byte)))
}

/// Reads the files that a ZIP archive's central directory lists. Returns `None` if it is malformed.
fn zip_entries(archive: &[u8]) -> Option<Entries> {
    let end = archive.windows(4).rposition(|magic| magic == b"PK\x05\x06")?;
    let mut record = archive.get(number(archive, end + 16, 4)?..)?;
    let (mut entries, mut room) = (Vec::new(), UNPACKED_BYTES_MAX);
    while record.starts_with(b"PK\x01\x02") {
        let field = |at, length| number(record, at, length);
        let name = bytes::text(record.get(46..46 + field(28, 2)?)?);
        let local = archive.get(field(42, 4)?..)?;
        let data = local.get(30 + number(local, 26, 2)? + number(local, 28, 2)?..)?;
        let data = data.get(..field(20, 4)?)?;
        let content = match field(10, 2)? {
            0 if data.len() > room => Err(TOO_LARGE),
            0 => Ok(data.to_vec()),
            _ => inflate(data, room),
        };
        match content {
            Err(why) => return Some(Err(why)),
            Ok(_) if name.ends_with('/') => {}
            Ok(content) => {
                room -= content.len();
                entries.push((name, bytes::text(&content).into()));
            }
        }
        record = record.get(46 + field(28, 2)? + field(30, 2)? + field(32, 2)?..)?;
    }
    Some(Ok(entries))
}
