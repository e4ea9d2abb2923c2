//! The JSON of events and host calls. A call comes from the user's program, so nothing in it is trusted.

use api::json::Json;
use base::Str;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::limits::MESSAGE_BYTES_MAX;

/// A Node.js error code, such as `ENOENT`.
pub type Code = &'static str;
/// The result of a host call.
pub type Answer = Result<Message, Code>;

/// The error for a malformed call.
pub const INVALID: Code = "EINVAL";
/// The maximum length of a path, name, header or certificate chain.
const TEXT_BYTES_MAX: usize = 64 << 10;

/// A JSON object.
#[derive(Clone, Debug)]
pub struct Message(pub Json);

impl Message {
    pub fn empty() -> Message {
        Message(Json::object())
    }

    pub fn event(kind: &str) -> Message {
        Message::empty().with("type", kind)
    }

    pub fn with(mut self, name: &str, value: impl Into<Json>) -> Message {
        self.0.set(name, value.into());
        self
    }

    /// Adds bytes that are encoded as by [`base::bytes::text`].
    pub fn with_data(self, text: &str) -> Message {
        if base::bytes::len(text) == text.len() {
            self.with("data", text)
        } else {
            self.with("base64", STANDARD.encode(base::bytes::bytes(text)))
        }
    }

    pub fn with_list(self, name: &str, items: &[String]) -> Message {
        self.with(name, items.iter().map(|item| Json::from(item.as_str())).collect::<Json>())
    }

    pub fn with_headers(self, headers: &[(Str, Str)]) -> Message {
        let texts = headers.iter().flat_map(|(name, value)| [name, value]);
        self.with("headers", texts.cloned().map(Json::from).collect::<Json>())
    }

    pub fn text(&self, name: &str) -> Result<&str, Code> {
        let text = self.0.get(name).and_then(Json::as_str);
        text.filter(|text| text.len() <= TEXT_BYTES_MAX).ok_or(INVALID)
    }

    pub fn integer(&self, name: &str) -> Result<i64, Code> {
        self.0.get(name).and_then(Json::as_i64).ok_or(INVALID)
    }

    pub fn port(&self) -> Result<u16, Code> {
        self.integer("port")?.try_into().map_err(|_| INVALID)
    }

    pub fn flag(&self, name: &str) -> bool {
        self.0.get(name).and_then(Json::as_bool) == Some(true)
    }

    pub fn list(&self, name: &str) -> &[Json] {
        self.0.get(name).map_or(&[], Json::items)
    }

    /// Returns the message's bytes, encoded as by [`base::bytes::text`].
    pub fn data(&self) -> Result<Str, Code> {
        let field = |name| self.0.get(name).and_then(Json::as_str);
        let bytes = match field("base64") {
            Some(encoded) => &STANDARD.decode(encoded).map_err(|_| INVALID)?,
            None => field("data").unwrap_or_default().as_bytes(),
        };
        if bytes.len() > MESSAGE_BYTES_MAX {
            return Err("EMSGSIZE");
        }
        Ok(base::bytes::text(bytes).into())
    }

    pub fn headers(&self) -> Result<Vec<(Str, Str)>, Code> {
        let mut size = 0;
        let mut headers = Vec::new();
        for pair in self.list("headers").chunks(2) {
            let [Json::Str(name), Json::Str(value)] = pair else { return Err(INVALID) };
            size += name.len() + value.len() + ": \r\n".len();
            if size > TEXT_BYTES_MAX {
                return Err(INVALID);
            }
            headers.push((name.clone(), value.clone()));
        }
        Ok(headers)
    }
}
