//! Base64, as used in tokens and JSON.

use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};

/// The URL-safe alphabet without padding. Like Go, it accepts trailing bits.
const RAW_URL: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// Encodes bytes as unpadded URL-safe base64.
pub fn encode_url(bytes: &[u8]) -> String {
    RAW_URL.encode(bytes)
}

/// Decodes unpadded URL-safe base64.
pub fn decode_url(text: &str) -> Option<Vec<u8>> {
    RAW_URL.decode(text.trim_end_matches('=')).ok()
}

/// Decodes padded standard base64, as Go does for a byte slice in JSON.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    base64::engine::general_purpose::STANDARD.decode(text.replace(['\r', '\n'], "")).ok()
}
