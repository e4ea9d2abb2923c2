//! HTTPRoute filters: header changes, redirects and rewrites.

use api::json::Json;
use base::Str;
use network::HttpRequest;

use super::text;

/// A filter of a rule.
#[derive(Clone, Debug)]
pub enum Filter {
    /// RequestHeaderModifier: sets, adds and removes headers.
    Headers {
        /// Headers that replace any with the same name.
        set: Vec<(Str, Str)>,
        /// Headers to append.
        add: Vec<(Str, Str)>,
        /// The names of the headers to remove.
        remove: Vec<Str>,
    },
    /// RequestRedirect: responds with a redirect.
    Redirect {
        /// `http` or `https`; empty for that of the request.
        scheme: Str,
        /// The new hostname. Empty keeps the request's.
        host: Str,
        /// The port, overriding the scheme's default.
        port: Option<i64>,
        /// The new path.
        path: Option<NewPath>,
        /// The HTTP status code.
        status: u16,
    },
    /// URLRewrite: the backend sees another host or path.
    Rewrite {
        /// The new hostname. Empty keeps the request's.
        host: Str,
        /// The new path.
        path: Option<NewPath>,
    },
}

/// A path modifier.
#[derive(Clone, Debug)]
pub enum NewPath {
    /// Replaces the whole path.
    Full(Str),
    /// Replaces the matched prefix.
    Prefix(Str),
}

impl Filter {
    /// Parses a filter. Returns `None` for unsupported types.
    pub fn new(filter: &Json) -> Option<Filter> {
        match &*text(filter, "type") {
            "RequestHeaderModifier" => {
                let modifier = filter.get("requestHeaderModifier")?;
                let list = |name: &str| modifier.get(name).into_iter().flat_map(Json::items);
                let pairs = |name: &str| {
                    list(name).map(|header| (text(header, "name"), text(header, "value"))).collect()
                };
                let remove = list("remove").filter_map(Json::as_str).map(Str::from).collect();
                Some(Filter::Headers { set: pairs("set"), add: pairs("add"), remove })
            }
            "RequestRedirect" => {
                let redirect = filter.get("requestRedirect")?;
                let status = redirect.get("statusCode").and_then(Json::as_i64);
                Some(Filter::Redirect {
                    scheme: text(redirect, "scheme"),
                    host: text(redirect, "hostname"),
                    port: redirect.get("port").and_then(Json::as_i64),
                    path: redirect.get("path").and_then(NewPath::new),
                    status: status.and_then(|status| status.try_into().ok()).unwrap_or(302),
                })
            }
            "URLRewrite" => {
                let rewrite = filter.get("urlRewrite")?;
                let path = rewrite.get("path").and_then(NewPath::new);
                Some(Filter::Rewrite { host: text(rewrite, "hostname"), path })
            }
            _ => None,
        }
    }
}

impl NewPath {
    fn new(modifier: &Json) -> Option<NewPath> {
        match &*text(modifier, "type") {
            "ReplaceFullPath" => Some(NewPath::Full(text(modifier, "replaceFullPath"))),
            "ReplacePrefixMatch" => Some(NewPath::Prefix(text(modifier, "replacePrefixMatch"))),
            _ => None,
        }
    }

    /// The new path with the old query.
    fn of(&self, path: &str, prefix: &str) -> String {
        let end = path.find('?').unwrap_or(path.len());
        let (bare, query) = path.split_at(end);
        let bare = match self {
            NewPath::Full(new) => new.to_string(),
            NewPath::Prefix(new) => {
                let rest = bare.strip_prefix(prefix.trim_end_matches('/')).unwrap_or(bare);
                let rest = rest.trim_start_matches('/');
                match (new.trim_end_matches('/'), rest) {
                    (new, "") => new.to_owned(),
                    (new, rest) => format!("{new}/{rest}"),
                }
            }
        };
        let slash = if bare.starts_with('/') { "" } else { "/" };
        format!("{slash}{bare}{query}")
    }
}

/// Returns the status code and location if one of the filters redirects.
pub fn redirect(filters: &[Filter], request: &HttpRequest, prefix: &str) -> Option<(u16, String)> {
    filters.iter().find_map(|filter| {
        let Filter::Redirect { scheme, host, port, path, status } = filter else { return None };
        let request_scheme = if request.tls { "https" } else { "http" };
        let scheme = if scheme.is_empty() { request_scheme } else { scheme };
        let host = if host.is_empty() { request.hostname() } else { host };
        let usual = if scheme == "https" { 443 } else { 80 };
        let port = port.filter(|port| *port != usual).map(|port| format!(":{port}"));
        let path =
            path.as_ref().map_or(request.path.to_string(), |path| path.of(&request.path, prefix));
        Some((*status, format!("{scheme}://{host}{}{path}", port.unwrap_or_default())))
    })
}

/// The request as the backend sees it.
pub fn changed(filters: &[Filter], request: &HttpRequest, prefix: &str) -> HttpRequest {
    let mut next = request.clone();
    for filter in filters {
        match filter {
            Filter::Headers { set, add, remove } => {
                let is = |name: &str, other: &str| name.eq_ignore_ascii_case(other);
                next.headers.retain(|(name, _)| {
                    !remove.iter().any(|gone| is(name, gone))
                        && !set.iter().any(|(new, _)| is(name, new))
                });
                next.headers.extend(set.iter().chain(add).cloned());
            }
            Filter::Rewrite { host, path } => {
                if !host.is_empty() {
                    next.host = host.clone();
                }
                if let Some(path) = path {
                    next.path = path.of(&next.path, prefix).into();
                }
            }
            Filter::Redirect { .. } => {}
        }
    }
    next
}
