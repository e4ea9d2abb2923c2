//! Writes the ZIP format, as in section 4.3 of PKWARE's APPNOTE.TXT, without Zip64.
//!
//! The `zip` crate would add a second Deflate implementation to the worker.

use protocol::NamedBytes;

const VERSION: u16 = 20;
const UTF8_NAMES: u16 = 1 << 11;
const DEFLATED: u16 = 8;
/// January 1, 1980. A fixed date makes the output reproducible.
const DATE: u16 = (1 << 5) | 1;
/// Most of a published page is compressed already, so a higher level only takes longer.
const LEVEL: u8 = 1;

/// Creates an archive. Returns `None` if it would need Zip64.
pub(crate) fn write(files: &[NamedBytes]) -> Option<Vec<u8>> {
    let size = |length: usize| u32::try_from(length).ok().map(u32::to_le_bytes);
    let mut archive = Vec::new();
    let mut directory = Vec::new();

    for NamedBytes { name, bytes } in files {
        let packed = miniz_oxide::deflate::compress_to_vec(bytes, LEVEL);
        let mut header = [VERSION, UTF8_NAMES, DEFLATED, 0, DATE].map(u16::to_le_bytes).concat();
        header.extend(
            [crc32fast::hash(bytes).to_le_bytes(), size(packed.len())?, size(bytes.len())?]
                .concat(),
        );
        header.extend([u16::try_from(name.len()).ok()?, 0].map(u16::to_le_bytes).concat());

        // The zeros are the comment's length, the disk number and the attributes.
        let offset = size(archive.len())?;
        directory.extend(
            [
                &b"PK\x01\x02"[..],
                &VERSION.to_le_bytes(),
                &header,
                &[0; 10],
                &offset,
                name.as_bytes(),
            ]
            .concat(),
        );
        archive.extend([&b"PK\x03\x04"[..], &header, name.as_bytes(), &packed].concat());
    }

    let count = u16::try_from(files.len()).ok()?.to_le_bytes();
    let end = [
        &b"PK\x05\x06"[..],
        &[0; 4],
        &count,
        &count,
        &size(directory.len())?,
        &size(archive.len())?,
        &[0; 2],
    ]
    .concat();
    Some([archive, directory, end].concat())
}
