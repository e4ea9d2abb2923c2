//! The gzip, tar and ZIP formats, for the shell's commands, `kubectl cp`, charts and opened folders.

pub mod gzip;
pub mod tar;
pub mod zip;

#[cfg(test)]
mod tests;

use std::fmt;

use miniz_oxide::inflate::stream::{self, InflateState};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};

/// The reason why an archive can't be read whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// The data doesn't start with a known signature.
    UnknownFormat,
    /// The data ends too early.
    Truncated,
    /// A checksum is wrong, or the compressed data is invalid.
    Damaged,
    /// The contents exceed the limit.
    TooLarge {
        /// The limit that the caller gave.
        bytes_max: usize,
    },
    /// A ZIP entry needs a password.
    Encrypted,
    /// A ZIP entry is compressed with another method than Deflate.
    UnsupportedMethod,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Error::UnknownFormat => "the file isn't a .tgz, .tar or .zip archive",
            Error::Truncated => "the archive is truncated; download or create it again",
            Error::Damaged => "the archive is damaged; download or create it again",
            Error::Encrypted => "the ZIP archive is encrypted; unpack it and open the folder",
            Error::UnsupportedMethod => {
                "the ZIP archive isn't compressed with Deflate; unpack it and open the folder"
            }
            Error::TooLarge { bytes_max } => {
                let mebibytes = bytes_max >> 20;
                return write!(f, "the archive expands to more than the limit of {mebibytes} MiB");
            }
        })
    }
}

/// Appends one Deflate stream to `output`, which may grow to `bytes_max`. Returns the input that
/// follows the stream.
fn inflate<'a>(
    mut input: &'a [u8],
    output: &mut Vec<u8>,
    bytes_max: usize,
) -> Result<&'a [u8], Error> {
    let mut state = InflateState::new_boxed(DataFormat::Raw);
    let mut buffer = vec![0; 32 << 10];

    loop {
        let progress = stream::inflate(&mut state, input, &mut buffer, MZFlush::None);
        input = &input[progress.bytes_consumed..];
        if output.len() + progress.bytes_written > bytes_max {
            return Err(Error::TooLarge { bytes_max });
        }
        output.extend_from_slice(&buffer[..progress.bytes_written]);

        match progress.status {
            Ok(MZStatus::StreamEnd) => return Ok(input),
            Ok(_) if progress.bytes_consumed + progress.bytes_written > 0 => {}
            Ok(_) | Err(MZError::Buf) => return Err(Error::Truncated),
            Err(_) => return Err(Error::Damaged),
        }
    }
}

/// Returns the data from `offset` on.
fn skip(data: &[u8], offset: usize) -> Result<&[u8], Error> {
    data.get(offset..).ok_or(Error::Truncated)
}

fn field(data: &[u8], offset: usize, length: usize) -> Result<&[u8], Error> {
    skip(data, offset)?.get(..length).ok_or(Error::Truncated)
}

/// Reads a little-endian number of up to eight bytes.
fn number(data: &[u8], offset: usize, length: usize) -> Result<usize, Error> {
    let mut bytes = [0; 8];
    bytes[..length].copy_from_slice(field(data, offset, length)?);
    usize::try_from(u64::from_le_bytes(bytes)).map_err(|_| Error::Truncated)
}

fn verify_crc(content: &[u8], expected: usize) -> Result<(), Error> {
    if crc32fast::hash(content) as usize == expected { Ok(()) } else { Err(Error::Damaged) }
}
