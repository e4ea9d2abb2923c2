//! Splits URLs and addresses such as `web:8080` into their components.
//!
//! Nothing is validated, decoded or normalized, because each simulated program has its own rules
//! and error messages.

/// The components of `scheme://userinfo@host:port/path?query#fragment`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Url<'a> {
    /// The scheme, without `://`.
    pub scheme: Option<&'a str>,
    /// The user, with the password after a colon.
    pub userinfo: Option<&'a str>,
    /// The host and port as written, which is the value of the `Host` header.
    pub address: &'a str,
    /// The host, without the brackets of an IPv6 address.
    pub host: &'a str,
    /// The port, which may not be a number.
    pub port: Option<&'a str>,
    /// The path, which is empty or starts with a slash.
    pub path: &'a str,
    /// The query, without `?`.
    pub query: Option<&'a str>,
    /// The fragment, without `#`.
    pub fragment: Option<&'a str>,
}

impl<'a> Url<'a> {
    /// Splits a URL. Text without a scheme starts with the host, as it does for curl.
    pub fn parse(text: &'a str) -> Url<'a> {
        let (scheme, rest) = split_scheme(text);
        let (rest, fragment) = split_suffix(rest, '#');
        let (rest, query) = split_suffix(rest, '?');
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (userinfo, address) = split_userinfo(authority);

        let (host, port) = match address.rsplit_once(':') {
            Some((host, port)) if !host.contains(':') || host.ends_with(']') => (host, Some(port)),
            _ => (address, None),
        };
        let host = host.strip_circumfix('[', ']').unwrap_or(host);

        Url { scheme, userinfo, address, host, port, path, query, fragment }
    }

    /// Splits a database URL, whose password may contain an unescaped `/`, `?` or `#`.
    pub fn parse_connection_string(text: &'a str) -> Url<'a> {
        let (scheme, rest) = split_scheme(text);
        let (userinfo, rest) = split_userinfo(rest);
        Url { scheme, userinfo, ..Url::parse(rest) }
    }

    /// Returns the port, or `default` if the URL has none. Returns `None` if the port is invalid.
    pub fn port_or(&self, default: u16) -> Option<u16> {
        self.port.map_or(Some(default), |port| port.parse().ok())
    }

    /// Returns the path and query for an HTTP request line.
    pub fn request_target(&self) -> String {
        let path = if self.path.is_empty() { "/" } else { self.path };
        match self.query {
            Some(query) => format!("{path}?{query}"),
            None => path.to_string(),
        }
    }

    /// Resolves a link or redirect against this URL. Segments such as `..` are kept.
    pub fn join(&self, reference: &str) -> String {
        if split_scheme(reference).0.is_some() {
            return reference.to_string();
        }

        let scheme = self.scheme.unwrap_or("http");
        let address = self.address;
        match reference.as_bytes() {
            [b'/', b'/', ..] => format!("{scheme}:{reference}"),
            [b'/', ..] => format!("{scheme}://{address}{reference}"),
            [b'?', ..] => format!("{scheme}://{address}{}{reference}", self.path),
            _ => {
                let folder = self.path.rsplit_once('/').map_or("", |(folder, _)| folder);
                format!("{scheme}://{address}{folder}/{reference}")
            }
        }
    }
}

/// Returns the name of the environment variable that has the port for a host variable, such as
/// `DB_PORT` for `DB_HOST`. `HOST` itself has none, because a server listens on `PORT`.
pub fn port_variable(host_variable: &str) -> Option<String> {
    let prefix = host_variable.strip_suffix("HOST").filter(|prefix| !prefix.is_empty())?;
    Some(format!("{prefix}PORT"))
}

/// Splits off the scheme. A `://` in the path or query, as in `web/?next=http://a`, doesn't count.
pub fn split_scheme(text: &str) -> (Option<&str>, &str) {
    match text.split_once("://") {
        Some((scheme, rest)) if !scheme.contains(['/', '?', '#']) => (Some(scheme), rest),
        _ => (None, text),
    }
}

/// Returns whether the text starts with `http://` or `https://`.
///
/// Only such a URL is safe to link to. Other schemes could run a script or open a local file.
pub fn is_web_url(text: &str) -> bool {
    matches!(split_scheme(text), (Some("http" | "https"), _))
}

/// Percent-encodes every byte except the unreserved characters of RFC 3986.
pub fn percent_encode(bytes: &[u8]) -> String {
    let mut encoded = String::new();
    for byte in bytes {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(byte) {
            encoded.push(char::from(*byte));
        } else {
            encoded += &format!("%{byte:02X}");
        }
    }
    encoded
}

/// Percent-decodes `text`. With `plus`, `+` becomes a space, as in query strings.
pub fn percent_decode(text: &str, plus: bool) -> String {
    let bytes = text.as_bytes();
    let mut out = Vec::with_capacity(bytes.len());
    let mut at = 0;
    while at < bytes.len() {
        let hex = |i: usize| bytes.get(i).and_then(|b| (*b as char).to_digit(16));
        match bytes[at] {
            b'%' => match (hex(at + 1), hex(at + 2)) {
                (Some(high), Some(low)) => {
                    out.push((high * 16 + low) as u8);
                    at += 2;
                }
                _ => out.push(b'%'),
            },
            b'+' if plus => out.push(b' '),
            byte => out.push(byte),
        }
        at += 1;
    }
    String::from_utf8_lossy(&out).into_owned()
}

fn split_userinfo(text: &str) -> (Option<&str>, &str) {
    text.rsplit_once('@').map_or((None, text), |(userinfo, rest)| (Some(userinfo), rest))
}

fn split_suffix(text: &str, separator: char) -> (&str, Option<&str>) {
    text.split_once(separator).map_or((text, None), |(rest, suffix)| (rest, Some(suffix)))
}

#[cfg(test)]
mod tests {
    use super::Url;

    fn check(text: &str, host: &str, port: Option<u16>, target: &str) {
        let url = Url::parse(text);
        assert_eq!((url.host, url.port_or(80), &*url.request_target()), (host, port, target));
    }

    #[test]
    fn finds_the_host_port_and_target() {
        check("web", "web", Some(80), "/");
        check("https://me:p@ss@web:8443/a@b?c=/d#e", "web", Some(8443), "/a@b?c=/d");
        check("web?next=http://other/", "web", Some(80), "/?next=http://other/");
        check("http://[fd00::1]:81/", "fd00::1", Some(81), "/");
        check("[::1]", "::1", Some(80), "/");
        check("web:99999", "web", None, "/");
        check("http://", "", Some(80), "/");
    }

    #[test]
    fn a_database_password_may_contain_delimiters() {
        let url = Url::parse_connection_string("postgres://app:a/b#c@db:5432/shop?ssl=off");
        assert_eq!((url.userinfo, url.address, url.path), (Some("app:a/b#c"), "db:5432", "/shop"));
    }
}
