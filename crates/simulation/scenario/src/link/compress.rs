//! Deflate compression with a preset dictionary, which keeps links to small manifests short.
//!
//! `miniz_oxide` has no API for preset dictionaries. To compress, we feed it the dictionary first
//! and discard the output up to a sync flush. To decompress, we start the output buffer with the
//! dictionary, so that back-references can point into it.

use i18n::t;
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, TDEFLStatus, compress_to_output, create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

/// Text that is common in links. It is part of format version 1 and must never change.
const DICTIONARY: &[u8] = include_bytes!("dictionary.txt");

const LEVEL: i32 = 10;
/// Raw deflate, without a header.
const WINDOW_BITS: i32 = -15;

/// Compresses `data`.
pub(super) fn deflate(data: &[u8]) -> Vec<u8> {
    deflate_after("", data)
}

/// Compresses `data`, with the `known` text appended to the dictionary.
pub(super) fn deflate_after(known: &str, data: &[u8]) -> Vec<u8> {
    let dictionary = [DICTIONARY, known.as_bytes()].concat();
    let flags = create_comp_flags_from_zip_params(LEVEL, WINDOW_BITS, 0);
    let mut compressor = CompressorOxide::new(flags);
    let (status, _) = compress_to_output(&mut compressor, &dictionary, TDEFLFlush::Sync, |_| true);
    assert_eq!(status, TDEFLStatus::Okay, "the compressor must consume the whole dictionary");
    let mut out = Vec::new();
    let (status, _) = compress_to_output(&mut compressor, data, TDEFLFlush::Finish, |bytes| {
        out.extend_from_slice(bytes);
        true
    });
    assert_eq!(status, TDEFLStatus::Done, "the compressor must consume all input");
    out
}

/// Decompresses the output of [`deflate`]. Fails if the result exceeds `max` bytes.
pub(super) fn inflate(packed: &[u8], max: usize) -> Result<Vec<u8>, &'static str> {
    inflate_after("", packed, max)
}

/// Like [`inflate`], for the output of [`deflate_after`] with the same `known` text.
pub(super) fn inflate_after(
    known: &str,
    packed: &[u8],
    max: usize,
) -> Result<Vec<u8>, &'static str> {
    let mut out = [DICTIONARY, known.as_bytes()].concat();
    let start = out.len();
    let (mut read, mut written) = (0, start);
    let mut decompressor = DecompressorOxide::new();
    loop {
        let room = out.len().max(8 * 1024).min(start + max + 1 - out.len());
        out.resize(out.len() + room, 0);
        let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, took, gave) =
            decompress(&mut decompressor, &packed[read..], &mut out, written, flags);
        read += took;
        written += gave;
        if written - start > max {
            return Err(t!("link-reason-too-large"));
        }
        match status {
            TINFLStatus::Done if read == packed.len() => break,
            TINFLStatus::HasMoreOutput if written == out.len() => {}
            _ => return Err(t!("link-reason-compression")),
        }
    }
    out.truncate(written);
    Ok(out.split_off(start))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_dictionary_is_that_of_version_1() {
        let hash = base::fnv::fnv64a(DICTIONARY);
        assert_eq!(
            (DICTIONARY.len(), hash),
            (5_349, 17_024_495_360_906_608_286),
            "old links would no longer open"
        );
    }

    #[test]
    fn dictionary_text_compresses_to_a_few_bytes() {
        let part = &DICTIONARY[DICTIONARY.len() - 400..];
        assert!(deflate(part).len() < 20, "{}", deflate(part).len());
    }

    #[test]
    fn a_bomb_is_stopped_at_the_limit() {
        let packed = deflate(&vec![b'x'; 50_000_000]);
        assert!(packed.len() < 100_000);
        assert_eq!(inflate(&packed, 1 << 20), Err(t!("link-reason-too-large")));
    }

    #[test]
    fn exactly_the_limit_fits() {
        for size in [0, 1, 8 * 1024, 100_000] {
            let data: Vec<u8> = (0..size).map(|i| (i * i % 251) as u8).collect();
            assert_eq!(inflate(&deflate(&data), size).as_deref(), Ok(&data[..]));
        }
    }

    proptest! {
        #[test]
        fn compression_round_trips(data in prop::collection::vec(any::<u8>(), 0..5_000)) {
            prop_assert_eq!(inflate(&deflate(&data), 5_000), Ok(data));
        }

        #[test]
        fn no_bytes_make_it_panic(data in prop::collection::vec(any::<u8>(), 0..300)) {
            if let Ok(out) = inflate(&data, 10_000) {
                prop_assert!(out.len() <= 10_000);
            }
        }
    }
}
