//! HTTP URLs, as typed into an address bar or found in a link.

use std::fmt;

/// The maximum length of a URL in bytes.
pub const CHARS_MAX: usize = 2_000;

/// An HTTP or HTTPS URL without a fragment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Url {
    pub tls: bool,
    /// The hostname or IP address, in lowercase.
    pub host: String,
    pub port: Option<u16>,
    /// The path and query. Starts with `/`.
    pub path: String,
}

impl Url {
    /// Parses the text of the address bar, where the scheme is optional. Text that starts with `/`,
    /// `.` or `?` is relative to `base`.
    pub fn parse(text: &str, base: Option<&Url>) -> Option<Url> {
        let text = text.trim().split('#').next().filter(|text| text.len() <= CHARS_MAX)?;
        if text.starts_with(['/', '.', '?']) {
            return base?.join(text);
        }

        let parts = base::Url::parse(text);
        if parts.userinfo.is_some() {
            return None;
        }
        let tls = match &*parts.scheme.unwrap_or("http").to_ascii_lowercase() {
            "http" => false,
            "https" => true,
            _ => return None,
        };
        let port = parts.port.map(str::parse).transpose().ok()?;
        let path = parts.request_target().replace(' ', "%20");
        let host =
            if parts.host.contains(':') { format!("[{}]", parts.host) } else { parts.host.into() };

        let is_valid = |c: char| c.is_ascii_alphanumeric() || "-._[]:".contains(c);
        let url = Url { tls, host: host.to_ascii_lowercase(), port, path };
        (!host.is_empty() && host.chars().all(is_valid)).then_some(url)
    }

    /// Resolves the target of a link or redirect.
    pub fn join(&self, target: &str) -> Option<Url> {
        let scheme = if self.tls { "https:" } else { "http:" };
        if target.starts_with("//") {
            return Url::parse(&format!("{scheme}{target}"), None);
        }
        if target.split(['/', '?']).next()?.contains(':') {
            return Url::parse(target, None);
        }

        let (path, query) = target.split_at(target.find('?').unwrap_or(target.len()));
        let current = self.path.split('?').next()?;
        let joined = if path.is_empty() {
            current.to_owned()
        } else if path.starts_with('/') {
            path.to_owned()
        } else {
            format!("{}/{path}", current.rsplit_once('/')?.0)
        };

        // Remove the dot segments, as in section 5.2.4 of RFC 3986.
        let mut segments = Vec::new();
        for segment in joined.split('/').skip(1) {
            match segment {
                "." => {}
                ".." => {
                    segments.pop();
                }
                _ => segments.push(segment),
            }
        }
        Some(Url { path: format!("/{}{query}", segments.join("/")), ..self.clone() })
    }
}

impl fmt::Display for Url {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", if self.tls { "https" } else { "http" }, self.host)?;
        if let Some(port) = self.port {
            write!(f, ":{port}")?;
        }
        f.write_str(&self.path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: Option<&str>) {
        let base = Url::parse("https://shop:8443/a/b?c=/d", None);
        let url = Url::parse(text, base.as_ref()).map(|url| url.to_string());
        assert_eq!(url.as_deref(), want, "{text}");
    }

    #[test]
    fn the_scheme_and_path_are_optional() {
        check(" Web ", Some("http://web/"));
        check("web:8080?a=b#top", Some("http://web:8080/?a=b"));
        check("HTTPS://[fd00::1]/x y", Some("https://[fd00::1]/x%20y"));
    }

    #[test]
    fn links_are_relative_to_the_current_page() {
        check("./e", Some("https://shop:8443/a/e"));
        check("./../../e/", Some("https://shop:8443/e/"));
        check("?q=1", Some("https://shop:8443/a/b?q=1"));
        check("//cdn/x", Some("https://cdn/x"));
    }

    #[test]
    fn other_schemes_are_rejected() {
        for text in ["", "javascript:alert(1)", "file:///etc/passwd", "web:99999", "a b", "http://"]
        {
            check(text, None);
        }
    }
}
