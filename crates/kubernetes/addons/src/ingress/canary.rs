//! Canary Ingresses, which take some requests from the Ingress with the same host and path.

use base::Str;
use base::posix_regex::Regex;
use network::HttpRequest;

use super::annotations::Annotations;
use super::gateway::table::STRIDE;
use super::routes::Backend;

/// The backend of a canary Ingress, and the rules that select its requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Canary {
    /// The backend.
    pub backend: Backend,
    header: Option<Str>,
    header_value: Option<Str>,
    header_pattern: Option<Str>,
    cookie: Option<Str>,
    weight: usize,
    weight_total: usize,
}

impl Canary {
    /// Reads the `canary-*` annotations.
    pub fn new(annotations: Annotations<'_>, backend: Backend) -> Canary {
        Canary {
            backend,
            header: annotations.text("canary-by-header"),
            header_value: annotations.text("canary-by-header-value"),
            header_pattern: annotations.text("canary-by-header-pattern"),
            cookie: annotations.text("canary-by-cookie"),
            weight: annotations.number("canary-weight").unwrap_or(0),
            weight_total: annotations.number("canary-weight-total").unwrap_or(0).max(100),
        }
    }

    /// Returns whether request number `turn` goes to the canary: by header, else by cookie, else by
    /// weight.
    pub fn takes(&self, request: &HttpRequest, turn: usize) -> bool {
        let by_weight = turn as u64 * STRIDE as u64 % (self.weight_total as u64);
        let by_weight = by_weight < self.weight as u64;
        self.by_header(request).or_else(|| self.by_cookie(request)).unwrap_or(by_weight)
    }

    fn by_header(&self, request: &HttpRequest) -> Option<bool> {
        let header_value = request.header(self.header.as_ref()?)?;
        match (&self.header_value, &self.header_pattern) {
            (Some(value), _) => (value == header_value).then_some(true),
            (_, Some(pattern)) => {
                Regex::new(pattern, false).ok()?.is_match(header_value).then_some(true)
            }
            _ => always_or_never(header_value),
        }
    }

    fn by_cookie(&self, request: &HttpRequest) -> Option<bool> {
        let name = self.cookie.as_ref()?;
        let mut cookies = request.header("Cookie")?.split(';').filter_map(|it| it.split_once('='));
        always_or_never(cookies.find(|(cookie_name, _)| *name == cookie_name.trim())?.1)
    }
}

fn always_or_never(value: &str) -> Option<bool> {
    match value {
        "always" => Some(true),
        "never" => Some(false),
        _ => None,
    }
}
