//! Computes the common hashes of the `crypto` module, which would be slow in the guest.

use base::bytes::{bytes, hex};
use sha2::Digest;

use super::message::{Answer, INVALID, Message};

pub fn answer(call: &Message) -> Answer {
    let data = call.data()?;
    let digest = match call.text("algorithm")? {
        "md5" => hex(&md5::Md5::digest(bytes(&data))),
        "sha1" => hex(&sha1::Sha1::digest(bytes(&data))),
        "sha256" => hex(&sha2::Sha256::digest(bytes(&data))),
        _ => return Err(INVALID),
    };
    Ok(Message::empty().with("hex", digest.as_str()))
}
