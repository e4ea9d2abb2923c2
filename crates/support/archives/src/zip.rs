//! Reads the ZIP format, including Zip64. The offsets are those of PKWARE's APPNOTE.TXT, section 4.3.

use base::bytes;

use super::{Error, field, inflate, number, skip, verify_crc};

const DIRECTORY_RECORD: &[u8] = b"PK\x01\x02";
const DIRECTORY_END: &[u8] = b"PK\x05\x06";
const ZIP64_LOCATOR: &[u8] = b"PK\x06\x07";
const ZIP64_LOCATOR_BYTES: usize = 20;
const ZIP64_EXTRA_ID: usize = 1;

const STORED: usize = 0;
const DEFLATED: usize = 8;

/// A file in a ZIP archive.
#[derive(Debug, PartialEq)]
pub struct File {
    /// The path, as the archive spells it.
    pub name: String,
    /// The decompressed bytes.
    pub content: Vec<u8>,
}

/// Returns the files that the central directory lists, which together may have `bytes_max` bytes.
pub fn files(archive: &[u8], bytes_max: usize) -> Result<Vec<File>, Error> {
    let (mut record, count) = central_directory(archive)?;
    let mut files = Vec::new();
    let mut bytes_left = bytes_max;

    for _ in 0..count {
        if !record.starts_with(DIRECTORY_RECORD) {
            return Err(Error::Damaged);
        }
        let name = field(record, 46, number(record, 28, 2)?)?;
        let extra = field(record, 46 + name.len(), number(record, 30, 2)?)?;
        let comment_bytes = number(record, 32, 2)?;

        // Windows PowerShell writes backslashes.
        if !matches!(name.last(), Some(b'/' | b'\\')) {
            let location = Location::read(record, extra)?;
            bytes_left =
                bytes_left.checked_sub(location.size).ok_or(Error::TooLarge { bytes_max })?;
            let content = extract(archive, record, &location)?;
            files.push(File { name: bytes::text(name), content });
        }

        record = skip(record, 46 + name.len() + extra.len() + comment_bytes)?;
    }
    Ok(files)
}

/// Returns the directory's first record and the number of records.
fn central_directory(archive: &[u8]) -> Result<(&[u8], usize), Error> {
    let end = archive.windows(4).rposition(|signature| signature == DIRECTORY_END);
    let end = end.ok_or(Error::Truncated)?;

    let locator = &archive[end.saturating_sub(ZIP64_LOCATOR_BYTES)..];
    if locator.starts_with(ZIP64_LOCATOR) {
        let zip64_end = skip(archive, number(locator, 8, 8)?)?;
        return Ok((skip(archive, number(zip64_end, 48, 8)?)?, number(zip64_end, 32, 8)?));
    }
    Ok((skip(archive, number(archive, end + 16, 4)?)?, number(archive, end + 10, 2)?))
}

/// Where a file is in the archive.
struct Location {
    size: usize,
    compressed_size: usize,
    header_offset: usize,
}

impl Location {
    fn read(record: &[u8], mut extra: &[u8]) -> Result<Location, Error> {
        while number(extra, 0, 2).is_ok_and(|id| id != ZIP64_EXTRA_ID) {
            let length = number(extra, 2, 2).unwrap_or(0);
            extra = skip(extra, 4 + length).unwrap_or_default();
        }

        // The Zip64 field has, in this order, only the values that the record marks as too large.
        let mut zip64_values = skip(extra, 4).unwrap_or_default().chunks(8);
        let mut value_at = |offset| match number(record, offset, 4)? {
            0xffff_ffff => number(zip64_values.next().ok_or(Error::Damaged)?, 0, 8),
            value => Ok(value),
        };
        Ok(Location {
            size: value_at(24)?,
            compressed_size: value_at(20)?,
            header_offset: value_at(42)?,
        })
    }
}

fn extract(archive: &[u8], record: &[u8], location: &Location) -> Result<Vec<u8>, Error> {
    let flags = number(record, 8, 2)?;
    if flags & 1 != 0 {
        return Err(Error::Encrypted);
    }

    let header = skip(archive, location.header_offset)?;
    let header_bytes = 30 + number(header, 26, 2)? + number(header, 28, 2)?;
    let data = field(header, header_bytes, location.compressed_size)?;

    // The limit was checked against the declared size, so the content must not exceed it.
    let mut content = Vec::new();
    match number(record, 10, 2)? {
        STORED => content.extend_from_slice(field(data, 0, location.size)?),
        DEFLATED if data.is_empty() => {}
        DEFLATED => {
            inflate(data, &mut content, location.size).map_err(|_| Error::Damaged)?;
        }
        _ => return Err(Error::UnsupportedMethod),
    }

    verify_crc(&content, number(record, 16, 4)?)?;
    Ok(content)
}
