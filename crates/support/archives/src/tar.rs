//! The ustar format, with the long names of GNU tar and PAX.

use std::ops::Range;

use base::inode::{Kind, Node};
use base::{Instant, bytes};

const BLOCK: usize = 512;
const RECORD: usize = 20 * BLOCK;

// The fields of a header.
const NAME: Range<usize> = 0..100;
const MODE: Range<usize> = 100..108;
const UID: Range<usize> = 108..116;
const GID: Range<usize> = 116..124;
const SIZE: Range<usize> = 124..136;
const MODIFIED: Range<usize> = 136..148;
const CHECKSUM: Range<usize> = 148..156;
const TYPE: usize = 156;
const LINK: Range<usize> = 157..257;
const MAGIC: Range<usize> = 257..265;
const USER: Range<usize> = 265..297;
const GROUP: Range<usize> = 297..329;
const PREFIX: Range<usize> = 345..500;

// The types of entries.
const FILE: u8 = b'0';
const HARD_LINK: u8 = b'1';
const SYMLINK: u8 = b'2';
const DIRECTORY: u8 = b'5';
const GNU_LONG_NAME: u8 = b'L';
const PAX_ATTRIBUTES: u8 = b'x';
const PAX_GLOBAL_ATTRIBUTES: u8 = b'g';

/// An entry of a tar archive.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    /// The path, without a leading slash.
    pub name: String,
    /// The file, directory or link.
    pub node: Node,
}

/// Returns whether the data starts with a ustar header.
pub fn has_signature(data: &[u8]) -> bool {
    data.get(MAGIC).is_some_and(|magic| magic.starts_with(b"ustar"))
}

/// Builds a tar archive.
pub fn pack(members: &[Member]) -> Vec<u8> {
    let mut archive = Vec::new();
    for Member { name, node } in members {
        let (entry_type, name, content) = match &node.kind {
            Kind::Dir => (DIRECTORY, format!("{}/", name.trim_end_matches('/')), Vec::new()),
            Kind::Link(_) => (SYMLINK, name.clone(), Vec::new()),
            Kind::File(text, _) => (FILE, name.clone(), bytes::bytes(text)),
            Kind::Gone => continue,
        };

        if name.len() >= NAME.len() {
            let long_name = format!("{name}\0");
            append(&mut archive, GNU_LONG_NAME, "././@LongLink", node, long_name.as_bytes());
        }
        append(&mut archive, entry_type, &name, node, &content);
    }

    // Two empty blocks mark the end.
    archive.resize((archive.len() + 2 * BLOCK).next_multiple_of(RECORD), 0);
    archive
}

/// Appends one entry: its header and its content, padded to whole blocks.
fn append(archive: &mut Vec<u8>, entry_type: u8, name: &str, node: &Node, content: &[u8]) {
    let mut header = [0u8; BLOCK];
    header[TYPE] = entry_type;
    put(&mut header[NAME], name);
    put(&mut header[MODE], &format!("{:07o}", node.mode));
    put(&mut header[UID], &format!("{:07o}", node.uid));
    put(&mut header[GID], &format!("{:07o}", node.gid));
    put(&mut header[SIZE], &format!("{:011o}", content.len()));
    put(&mut header[MODIFIED], &format!("{:011o}", node.modified().unix_seconds()));
    put(&mut header[MAGIC], "ustar\u{0}00");
    put(&mut header[USER], "root");
    put(&mut header[GROUP], "root");
    if let Kind::Link(target) = &node.kind {
        put(&mut header[LINK], target);
    }

    // The checksum counts its own field as spaces.
    header[CHECKSUM].fill(b' ');
    let checksum: u32 = header.iter().copied().map(u32::from).sum();
    put(&mut header[CHECKSUM], &format!("{checksum:06o}\0"));

    archive.extend_from_slice(&header);
    archive.extend_from_slice(content);
    archive.resize(archive.len().next_multiple_of(BLOCK), 0);
}

fn put(field: &mut [u8], text: &str) {
    let length = text.len().min(field.len());
    field[..length].copy_from_slice(&text.as_bytes()[..length]);
}

/// Returns an archive's entries, and whether the archive is complete.
pub fn members(archive: &[u8]) -> (Vec<Member>, bool) {
    let mut members = Vec::new();
    let mut rest = archive;
    let mut long_name = None;

    while let Some((header, body)) = rest.split_at_checked(BLOCK) {
        if header.iter().all(|byte| *byte == 0) {
            return (members, true);
        }

        let size = usize::try_from(octal(&header[SIZE])).unwrap_or(usize::MAX);
        let Some(content) = body.get(..size) else { break };
        rest = body.get(size.next_multiple_of(BLOCK)..).unwrap_or_default();

        match header[TYPE] {
            GNU_LONG_NAME => long_name = Some(text(content)),
            PAX_ATTRIBUTES => long_name = pax_path(content),
            PAX_GLOBAL_ATTRIBUTES => {}
            _ => {
                let name = long_name.take().unwrap_or_else(|| header_name(header));
                let node = read_node(header, content, &members);
                members.push(Member { name, node });
            }
        }
    }
    (members, archive.is_empty())
}

fn header_name(header: &[u8]) -> String {
    let name = text(&header[NAME]);
    let prefix = text(&header[PREFIX]);
    if prefix.is_empty() || !has_signature(header) { name } else { format!("{prefix}/{name}") }
}

fn pax_path(attributes: &[u8]) -> Option<String> {
    bytes::text(attributes).lines().find_map(|line| Some(line.split_once(" path=")?.1.to_owned()))
}

fn read_node(header: &[u8], content: &[u8], earlier: &[Member]) -> Node {
    let target = text(&header[LINK]);
    if header[TYPE] == HARD_LINK
        && let Some(original) = earlier.iter().rfind(|member| member.name == target)
    {
        return original.node.clone();
    }

    let kind = match header[TYPE] {
        DIRECTORY => Kind::Dir,
        SYMLINK => Kind::Link(target.into()),
        _ => Kind::File(bytes::text(content).into(), 0),
    };
    let mode = octal(&header[MODE]) as u16 & 0o7777;
    let time = Instant(octal(&header[MODIFIED]) as i64 * 1_000_000);
    Node { kind, mode, uid: 0, gid: 0, time }
}

/// Reads a field that ends at its first zero byte.
fn text(field: &[u8]) -> String {
    bytes::text(field.split(|byte| *byte == 0).next().unwrap_or_default())
}

fn octal(field: &[u8]) -> u64 {
    u64::from_str_radix(text(field).trim(), 8).unwrap_or(0)
}
