//! Reads the ingress-nginx annotations of an Ingress.

use api::meta::v1::ObjectMeta;
use base::{Duration, Str};
use network::Cidr;

pub(super) const PREFIX: &str = "nginx.ingress.kubernetes.io/";
/// The annotations that have an effect, without their prefix.
const SUPPORTED: &str = "allowlist-source-range app-root auth-realm auth-secret auth-secret-type \
    auth-type backend-protocol canary canary-by-cookie canary-by-header canary-by-header-pattern \
    canary-by-header-value canary-weight canary-weight-total force-ssl-redirect permanent-redirect \
    permanent-redirect-code proxy-body-size proxy-next-upstream proxy-next-upstream-tries \
    rewrite-target ssl-redirect temporal-redirect use-regex whitelist-source-range";
/// The default of `proxy-body-size`, in bytes.
const BODY_BYTES_MAX: u64 = 1 << 20;
/// The most attempts per request, also where the annotation sets no limit.
const TRIES_MAX: usize = 32;

/// The annotations of one Ingress, by their names without the prefix.
#[derive(Clone, Copy, Debug)]
pub struct Annotations<'a>(pub &'a ObjectMeta);

/// When a request goes to another endpoint after a failed connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextUpstream {
    /// After a refused connection.
    pub on_error: bool,
    /// After a connect timeout.
    pub on_timeout: bool,
    /// The maximum number of attempts, including the first.
    pub tries: usize,
}

impl NextUpstream {
    /// ingress-nginx's default.
    pub const DEFAULT: NextUpstream = NextUpstream { on_error: true, on_timeout: true, tries: 3 };
}

/// Returns the path of an annotation in its Ingress.
pub fn field(name: &str) -> Str {
    format!("metadata.annotations[{PREFIX}{name}]").into()
}

/// Parses an item of a list of source ranges: a CIDR, or a single address.
pub(super) fn parse_range(text: &str) -> Option<Cidr> {
    let text = text.trim();
    text.parse().ok().or_else(|| text.parse().ok().map(Cidr::host))
}

impl<'a> Annotations<'a> {
    /// Lists the names and values.
    pub fn all(self) -> impl Iterator<Item = (&'a str, &'a Str)> {
        let annotations = self.0.annotations.iter();
        annotations.filter_map(|(name, value)| Some((name.strip_prefix(PREFIX)?, value)))
    }

    /// Parses a boolean as Go does.
    pub(super) fn parse_flag(text: &str) -> Option<bool> {
        match text {
            "1" | "t" | "T" | "true" | "True" | "TRUE" => Some(true),
            "0" | "f" | "F" | "false" | "False" | "FALSE" => Some(false),
            _ => None,
        }
    }

    /// Returns the value of an annotation.
    pub fn text(self, name: &str) -> Option<Str> {
        self.0.annotations.get(&format!("{PREFIX}{name}")).cloned()
    }

    /// Returns the value of a boolean annotation. An invalid one leaves the default.
    pub fn flag(self, name: &str) -> Option<bool> {
        Annotations::parse_flag(&self.text(name)?)
    }

    /// Returns the value of a numeric annotation.
    pub fn number(self, name: &str) -> Option<usize> {
        self.text(name)?.parse::<u32>().ok().map(|number| number as usize)
    }

    /// Returns the size limit of a request body. An invalid value leaves the default.
    pub fn body_bytes_max(self) -> u64 {
        let size = self.text("proxy-body-size").and_then(|size| {
            let size = size.to_ascii_lowercase();
            let mut units = [('k', 10), ('m', 20), ('g', 30)].into_iter();
            let scaled = units.find_map(|(unit, shift)| Some((size.strip_suffix(unit)?, shift)));
            let (digits, shift) = scaled.unwrap_or((&size, 0));
            Some(digits.parse::<u64>().ok()?.saturating_mul(1 << shift))
        });
        match size {
            Some(0) => u64::MAX,
            size => size.unwrap_or(BODY_BYTES_MAX),
        }
    }

    /// Returns how long to wait for a response. It applies only to backends whose code runs.
    pub fn read_timeout(self) -> Option<Duration> {
        let seconds = self.number("proxy-read-timeout").filter(|seconds| *seconds > 0)?;
        Some(Duration::secs(seconds as i64))
    }

    /// Returns the retry policy.
    pub fn next_upstream(self) -> NextUpstream {
        let cases = self.text("proxy-next-upstream");
        let on = |case| cases.as_ref().is_none_or(|all| all.split(' ').any(|it| it == case));
        let tries = match self.number("proxy-next-upstream-tries") {
            Some(0) => TRIES_MAX,
            tries => tries.unwrap_or(NextUpstream::DEFAULT.tries).min(TRIES_MAX),
        };
        NextUpstream { on_error: on("error"), on_timeout: on("timeout"), tries }
    }

    /// Returns the full names of the ingress-nginx annotations that have no effect in the simulator.
    pub fn unread(self) -> Vec<String> {
        let unread = |(full_name, value): (&Str, &Str)| match full_name.strip_prefix(PREFIX)? {
            "proxy-read-timeout" => Some(format!("{full_name} (except for Node.js backends)")),
            "backend-protocol" if !matches!(value.to_uppercase().as_str(), "HTTP" | "HTTPS") => {
                Some(format!("{full_name}: {value}"))
            }
            name if SUPPORTED.split(' ').any(|known| known == name) => None,
            _ => Some(full_name.to_string()),
        };
        self.0.annotations.iter().filter_map(unread).collect()
    }
}
