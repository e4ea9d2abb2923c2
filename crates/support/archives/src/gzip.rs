//! The gzip format of RFC 1952.

use miniz_oxide::deflate::compress_to_vec;

use super::{Error, inflate, number, skip, verify_crc};

/// A header with no file name or timestamp, and Unix as the OS.
const HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3];
const TRAILER_BYTES: usize = 8;
const LEVEL: u8 = 6;

const HAS_HEADER_CRC: usize = 2;
const HAS_EXTRA: usize = 4;
const HAS_NAME: usize = 8;
const HAS_COMMENT: usize = 16;

/// Compresses bytes.
pub fn compress(content: &[u8]) -> Vec<u8> {
    let crc = crc32fast::hash(content).to_le_bytes();
    let length = (content.len() as u32).to_le_bytes();
    [&HEADER[..], &compress_to_vec(content, LEVEL), &crc, &length].concat()
}

/// Returns whether the data starts with gzip's signature.
pub fn has_signature(data: &[u8]) -> bool {
    data.starts_with(&HEADER[..2])
}

/// Decompresses and joins all members of a file.
pub fn decompress(mut data: &[u8], bytes_max: usize) -> Result<Vec<u8>, Error> {
    if !has_signature(data) {
        return Err(Error::UnknownFormat);
    }

    // Like gzip, ignore padding after the last member.
    let mut content = Vec::new();
    while has_signature(data) {
        let start = content.len();
        let trailer = inflate(skip_header(data)?, &mut content, bytes_max)?;
        verify_crc(&content[start..], number(trailer, 0, 4)?)?;
        data = skip(trailer, TRAILER_BYTES)?;
    }
    Ok(content)
}

fn skip_header(member: &[u8]) -> Result<&[u8], Error> {
    let flags = number(member, 3, 1)?;
    let mut rest = skip(member, HEADER.len())?;

    // Helm writes this field into every chart that it packages.
    if flags & HAS_EXTRA != 0 {
        rest = skip(rest, 2 + number(rest, 0, 2)?)?;
    }
    for flag in [HAS_NAME, HAS_COMMENT] {
        if flags & flag != 0 {
            rest = rest.splitn(2, |byte| *byte == 0).nth(1).ok_or(Error::Truncated)?;
        }
    }
    if flags & HAS_HEADER_CRC != 0 {
        rest = skip(rest, 2)?;
    }
    Ok(rest)
}
