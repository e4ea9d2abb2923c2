//! Recognizes addresses that no other device can open, and explains why they get no QR code.

use i18n::t;
use yew::prelude::*;

/// Why an address works only on this computer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LocalAddress {
    /// The page was opened from a file.
    File,
    /// On a phone, the host would mean the phone itself.
    Loopback,
}

impl LocalAddress {
    /// Classifies a URL that the browser has normalized. Returns `None` if others may reach it.
    pub fn of(url: &str) -> Option<LocalAddress> {
        let Some(("http" | "https", rest)) = url.split_once("://") else {
            return Some(LocalAddress::File);
        };

        let end: &[char] = if rest.starts_with('[') { &[']'] } else { &[':', '/'] };
        let host = rest.split(end).next().unwrap_or_default().trim_matches(['[', '.']);
        let is_ipv4 = host.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        let is_loopback = matches!(host, "localhost" | "0.0.0.0" | "::" | "::1")
            || host.ends_with(".localhost")
            || host.starts_with("::ffff:7f")
            || (is_ipv4 && host.starts_with("127."));
        is_loopback.then_some(LocalAddress::Loopback)
    }

    /// Renders the cause, and the commands that serve the page to a room.
    pub fn explanation(self) -> Html {
        let cause = match self {
            LocalAddress::File => t!("web-share-no-qr-file"),
            LocalAddress::Loopback => t!("web-share-no-qr-loopback"),
        };

        html! {
            <div class="no-code-help">
                <p>{ cause }{ " " }{ t!("web-share-no-qr-fix") }</p>
                <code>{ "cargo xtask play --release --host" }</code>
                <code>{ "npx orrery-playground serve --host" }</code>
            </div>
        }
    }

    /// Renders a short hint that expands to the explanation.
    pub fn hint(self) -> Html {
        html! {
            <details class="no-code note">
                <summary class="quiet">{ t!("web-share-no-qr") }</summary>
                { self.explanation() }
            </details>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(hosts: &str, expected: Option<LocalAddress>) {
        for host in hosts.split(' ') {
            for url in [format!("http://{host}:8080/"), format!("https://{host}/a/#scene/9")] {
                assert_eq!(LocalAddress::of(&url), expected, "{url}");
            }
        }
    }

    #[test]
    fn loopback_hosts_are_local() {
        check("localhost localhost. app.localhost", Some(LocalAddress::Loopback));
        check(
            "127.0.0.1 127.8.0.2 0.0.0.0 [::1] [::] [::ffff:7f00:1]",
            Some(LocalAddress::Loopback),
        );
    }

    #[test]
    fn other_hosts_get_a_code() {
        check("192.0.2.127 [2001:db8::1] laptop.local localhost.example 127.example", None);
    }

    #[test]
    fn a_file_is_local_whichever_origin_the_browser_reports() {
        for url in ["file:///orrery.html", "null/orrery.html"] {
            assert_eq!(LocalAddress::of(url), Some(LocalAddress::File));
        }
    }
}
