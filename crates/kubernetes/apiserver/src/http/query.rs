//! Query strings.

use base::Str;

use super::bad;
use crate::errors::Refusal;
use crate::http_request::percent_decode;

/// The parameters of a request, decoded, in their order.
#[derive(Clone, Debug, Default)]
pub(super) struct Query {
    pub pairs: Vec<(Str, Str)>,
}

impl Query {
    pub(super) fn parse(text: &str) -> Query {
        let pairs = text.split('&').filter(|part| !part.is_empty()).map(|part| {
            let (key, value) = part.split_once('=').unwrap_or((part, ""));
            (percent_decode(key, true).into(), percent_decode(value, true).into())
        });
        Query { pairs: pairs.collect() }
    }

    /// Returns a parameter's value, or an empty string if it is absent.
    pub(super) fn text(&self, name: &str) -> &str {
        self.pairs.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.pairs.iter().any(|(key, _)| key == name)
    }

    /// Returns whether a boolean parameter is present and true.
    pub(super) fn flag(&self, name: &str) -> bool {
        self.has(name) && !matches!(self.text(name), "false" | "0" | "False" | "FALSE" | "f" | "F")
    }

    pub(super) fn int(&self, name: &str) -> Result<i64, Refusal> {
        match self.text(name) {
            "" => Ok(0),
            text => text.parse().map_err(|_| {
                bad(format!("strconv.ParseInt: parsing {}: invalid syntax", crate::go_quoted(text)))
            }),
        }
    }
}
