//! SPDY header block compression.
//!
//! All header blocks of a connection form one zlib stream, split at frame boundaries. Outgoing
//! headers use stored (uncompressed) deflate blocks, which every decoder accepts.

use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};

use super::{Broken, dictionary};

/// Header names, in lowercase, and their values.
pub type Headers = Vec<(String, String)>;

/// The size of the deflate window.
const WINDOW: usize = 32 * 1024;
/// Maximum size of a decompressed header block.
const BLOCK_MAX: usize = 64 * 1024;
/// The FDICT flag in the zlib header, which means that a dictionary checksum follows.
const HAS_DICTIONARY: u8 = 0x20;

/// Decompresses incoming header blocks.
pub struct Reader {
    inflate: Box<DecompressorOxide>,
    /// The most recent output, which begins with the dictionary.
    window: Vec<u8>,
    at: usize,
    /// Whether the zlib header has been read.
    begun: bool,
}

impl Reader {
    pub fn new() -> Reader {
        let window = vec![0; WINDOW];
        let mut reader = Reader { inflate: Box::default(), window, at: 0, begun: false };

        // `miniz_oxide` has no preset dictionaries, and rejects references to data that it hasn't decoded.
        reader.unpack(&stored_block(&dictionary::bytes())).expect("a stored block is valid");
        reader
    }

    /// Decodes the header block of one frame.
    pub fn read(&mut self, mut block: &[u8]) -> Result<Headers, Broken> {
        if !self.begun {
            let flags = *block.get(1).ok_or(Broken("a header block without a beginning"))?;
            let skipped = if flags & HAS_DICTIONARY == 0 { 2 } else { 6 };
            block = block.get(skipped..).ok_or(Broken("a header block without a beginning"))?;
            self.begun = true;
        }
        parse(&self.unpack(block)?).ok_or(Broken("a header block that is cut off"))
    }

    fn unpack(&mut self, mut block: &[u8]) -> Result<Vec<u8>, Broken> {
        let mut bytes = Vec::new();
        loop {
            let more = inflate_flags::TINFL_FLAG_HAS_MORE_INPUT;
            let (status, read, wrote) =
                decompress(&mut self.inflate, block, &mut self.window, self.at, more);
            bytes.extend_from_slice(&self.window[self.at..self.at + wrote]);
            self.at = (self.at + wrote) % WINDOW;
            block = &block[read..];
            if bytes.len() > BLOCK_MAX {
                return Err(Broken("a header block that is too long"));
            }
            match status {
                TINFLStatus::HasMoreOutput => {}
                TINFLStatus::NeedsMoreInput => return Ok(bytes),
                _ => return Err(Broken("a header block that cannot be unpacked")),
            }
        }
    }
}

fn parse(mut bytes: &[u8]) -> Option<Headers> {
    let count = number(&mut bytes)?;
    (0..count)
        .map(|_| {
            let name = text(&mut bytes)?.to_ascii_lowercase();
            Some((name, text(&mut bytes)?))
        })
        .collect()
}

fn number(bytes: &mut &[u8]) -> Option<usize> {
    let (first, rest) = bytes.split_first_chunk::<4>()?;
    *bytes = rest;
    usize::try_from(u32::from_be_bytes(*first)).ok()
}

fn text(bytes: &mut &[u8]) -> Option<String> {
    let length = number(bytes)?;
    let (text, rest) = bytes.split_at_checked(length)?;
    *bytes = rest;
    Some(String::from_utf8_lossy(text).into_owned())
}

/// Encodes outgoing header blocks.
#[derive(Default)]
pub struct Writer {
    begun: bool,
}

impl Writer {
    /// Encodes the header block of one frame. Blocks are small, because replies carry no headers.
    pub fn write(&mut self, headers: &[(&str, &str)]) -> Vec<u8> {
        let mut plain = (headers.len() as u32).to_be_bytes().to_vec();
        for text in headers.iter().flat_map(|(name, value)| [name, value]) {
            plain.extend_from_slice(&(text.len() as u32).to_be_bytes());
            plain.extend_from_slice(text.as_bytes());
        }
        let mut block = Vec::with_capacity(plain.len() + 7);
        if !std::mem::replace(&mut self.begun, true) {
            block.extend_from_slice(&[0x78, 0x01]);
        }
        // End with an empty block, because decoders only flush their output there.
        for part in plain.chunks(usize::from(u16::MAX)).chain([&[][..]]) {
            block.extend(stored_block(part));
        }
        block
    }
}

/// Wraps up to 65,535 bytes in a deflate block that isn't compressed, and isn't the last.
fn stored_block(bytes: &[u8]) -> Vec<u8> {
    let length = bytes.len() as u16;
    [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes(), bytes].concat()
}
