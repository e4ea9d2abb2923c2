//! Image references, such as `nginx:1.27`.
//!
//! The grammar and the errors are those of `github.com/distribution/reference`, which the kubelet,
//! containerd and Docker use.

use std::cell::RefCell;

use base::{HashMap, Rng, Str};

/// A parsed image reference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    /// `docker.io`, `registry.k8s.io`, …
    pub registry: Str,
    /// `library/nginx`, `pause`, …
    pub repository: Str,
    /// The tag. Defaults to `latest`, or to an empty string if a digest is given.
    pub tag: Str,
    /// `sha256:…`; empty if none is given.
    pub digest: Str,
    full: Str,
    id: Str,
}

/// The maximum number of parsed references that are remembered.
const PARSED_MAX: usize = 1_024;
const REPOSITORY_BYTES_MAX: usize = 255;
const TAG_BYTES_MAX: usize = 128;
/// The number of hexadecimal digits below which the grammar doesn't take text for a digest.
const DIGEST_DIGITS_MIN: usize = 32;

const HUB: &str = "docker.io";
const INVALID: &str = "invalid reference format";

thread_local! {
    /// Every replica parses its image name several times, so the results are kept.
    static PARSED: RefCell<HashMap<Str, Reference>> = RefCell::default();
}

impl Reference {
    /// Parses an image reference.
    pub fn parse(text: &str) -> Result<Reference, String> {
        let reference = Reference::parse_with_any_digest(text)?;
        if text.contains('@') {
            check_digest(&reference.digest)?;
        }
        Ok(reference)
    }

    /// Like [`Reference::parse`], but doesn't check the digest, as releases before 7 didn't.
    pub fn parse_with_any_digest(text: &str) -> Result<Reference, String> {
        PARSED.with_borrow_mut(|parsed| {
            if let Some(known) = parsed.get(text) {
                return Ok(known.clone());
            }
            let reference = Reference::parse_new(text)?;
            if parsed.len() >= PARSED_MAX {
                parsed.clear();
            }
            parsed.insert(text.into(), reference.clone());
            Ok(reference)
        })
    }

    fn parse_new(text: &str) -> Result<Reference, String> {
        if text.len() == 64 && is_lowercase_hex(text) {
            return Err(format!(
                "invalid repository name ({text}), cannot specify 64-byte hexadecimal strings"
            ));
        }

        let (name, digest) = text.split_once('@').unwrap_or((text, ""));
        let (registry, remainder) = split_registry(name);
        let (repository, tag) = match remainder.split_once(':') {
            Some((_, tag)) if !is_tag(tag) => return Err(INVALID.into()),
            Some(parts) => parts,
            None => (remainder.as_str(), ""),
        };
        check_repository(repository)?;
        check_registry(registry)?;

        let tag = if tag.is_empty() && digest.is_empty() { "latest" } else { tag };
        let full = match tag {
            "" => format!("{registry}/{repository}@{digest}"),
            tag => format!("{registry}/{repository}:{tag}"),
        };
        let id = match digest {
            "" => format!("{registry}/{repository}@sha256:{}", hex(&full)),
            digest => format!("{registry}/{repository}@{digest}"),
        };
        Ok(Reference {
            full: full.into(),
            id: id.into(),
            registry: registry.into(),
            repository: repository.into(),
            tag: tag.into(),
            digest: digest.into(),
        })
    }

    /// Returns the fully qualified name with its tag or digest.
    pub fn full(&self) -> Str {
        self.full.clone()
    }

    /// Returns the fully qualified name with its digest.
    pub fn id(&self) -> Str {
        self.id.clone()
    }

    /// Returns the repository without the `library/` prefix.
    pub fn short(&self) -> &str {
        self.repository.strip_prefix("library/").unwrap_or(&self.repository)
    }
}

/// Splits a name into its registry and the rest, and completes both for Docker Hub.
fn split_registry(name: &str) -> (&str, String) {
    let (registry, rest) = match name.split_once('/') {
        Some(("index.docker.io", rest)) => (HUB, rest),
        Some((first, rest))
            if first == "localhost" || first.contains(['.', ':']) || has_uppercase(first) =>
        {
            (first, rest)
        }
        _ => (HUB, name),
    };

    let is_official = registry == HUB && !rest.contains('/');
    (registry, if is_official { format!("library/{rest}") } else { rest.into() })
}

fn check_repository(repository: &str) -> Result<(), String> {
    if has_uppercase(repository) {
        return Err(format!("{INVALID}: repository name ({repository}) must be lowercase"));
    }
    if !repository.split('/').all(is_path_component) {
        return Err(INVALID.into());
    }
    if repository.len() > REPOSITORY_BYTES_MAX {
        return Err(format!(
            "repository name must not be more than {REPOSITORY_BYTES_MAX} characters"
        ));
    }
    Ok(())
}

fn check_registry(registry: &str) -> Result<(), String> {
    // The grammar takes what isn't a host for the first part of the path.
    if is_host_and_port(registry) || is_path_component(registry) {
        Ok(())
    } else if is_path_component(&registry.to_lowercase()) {
        Err("repository name must be lowercase".into())
    } else {
        Err(INVALID.into())
    }
}

fn check_digest(digest: &str) -> Result<(), &'static str> {
    let (algorithm, digits) = digest.split_once(':').ok_or(INVALID)?;
    let is_word = |word: &str| {
        word.starts_with(|c: char| c.is_ascii_alphabetic())
            && word.chars().all(|c| c.is_ascii_alphanumeric())
    };
    let is_hex = digits.len() >= DIGEST_DIGITS_MIN && digits.chars().all(|c| c.is_ascii_hexdigit());
    if !is_hex || !algorithm.split(['-', '_', '+', '.']).all(is_word) {
        return Err(INVALID);
    }

    let expected_digits = match algorithm {
        "sha256" => 64,
        "sha384" => 96,
        "sha512" => 128,
        _ if has_uppercase(algorithm) => return Err("invalid checksum digest format"),
        _ => return Err("unsupported digest algorithm"),
    };
    if digits.len() != expected_digits {
        return Err("invalid checksum digest length");
    }
    if !is_lowercase_hex(digits) {
        return Err("invalid checksum digest format");
    }
    Ok(())
}

fn is_host_and_port(text: &str) -> bool {
    let is_port = |port: &str| !port.is_empty() && port.chars().all(|c| c.is_ascii_digit());
    let host = match text.rsplit_once(':') {
        Some((host, port)) if is_port(port) => host,
        _ => text,
    };

    if let Some(address) = host.strip_circumfix('[', ']') {
        return !address.is_empty() && address.chars().all(|c| c.is_ascii_hexdigit() || c == ':');
    }
    host.split('.').all(|label| {
        !label.is_empty()
            && label.trim_matches('-') == label
            && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    })
}

/// Returns whether text is valid between two slashes of a repository name.
fn is_path_component(text: &str) -> bool {
    let is_alphanumeric = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_separator = |run: &str| matches!(run, "." | "_" | "__") || run.chars().all(|c| c == '-');
    text.starts_with(is_alphanumeric)
        && text.ends_with(is_alphanumeric)
        && text.split(is_alphanumeric).all(is_separator)
}

fn is_tag(text: &str) -> bool {
    (1..=TAG_BYTES_MAX).contains(&text.len())
        && !text.starts_with(['.', '-'])
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
}

fn has_uppercase(text: &str) -> bool {
    text.contains(char::is_uppercase)
}

fn is_lowercase_hex(text: &str) -> bool {
    text.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'))
}

/// Returns a deterministic, non-cryptographic hash of `text` as 64 hexadecimal digits.
pub fn hex(text: &str) -> String {
    Rng::stream(0, text).digest()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        let got = Reference::parse(text).map_or_else(|e| e, |r| r.full().to_string());
        assert_eq!(got, want, "{text}");
    }

    #[test]
    fn names_are_completed() {
        check("nginx", "docker.io/library/nginx:latest");
        check("nginx:1.27", "docker.io/library/nginx:1.27");
        check("hashicorp/http-echo:1.0", "docker.io/hashicorp/http-echo:1.0");
        check("registry.k8s.io/pause:3.10", "registry.k8s.io/pause:3.10");
        check("localhost:5000/a/b", "localhost:5000/a/b:latest");
        check("docker.io/nginx", "docker.io/library/nginx:latest");
        check("index.docker.io/jane/a__b--c", "docker.io/jane/a__b--c:latest");
        check("[::1]:5000/a:_1", "[::1]:5000/a:_1");
        check("Jane/shop", "Jane/shop:latest");
    }

    #[test]
    fn a_digest_has_the_length_of_its_algorithm() {
        let name =
            |algorithm: &str, digits: &str| format!("docker.io/library/nginx@{algorithm}:{digits}");
        for whole in [name("sha256", &"a".repeat(64)), name("sha512", &"0".repeat(128))] {
            check(&whole, &whole);
        }

        check("nginx@", INVALID);
        check(&name("sha256", "5ef79149e0ec"), INVALID);
        check(&name("sha256", &"g".repeat(64)), INVALID);
        check(&name("sha256", &"a".repeat(63)), "invalid checksum digest length");
        check(&name("sha256", &"A".repeat(64)), "invalid checksum digest format");
        check(&name("md5", &"a".repeat(32)), "unsupported digest algorithm");
    }

    #[test]
    fn invalid_references_are_rejected() {
        let malformed = [
            "",
            "nginx:",
            "ngi nx",
            "nginx:-1",
            "nginx:1:2",
            "a..b",
            "a_-b",
            "a___b",
            "https://example.com/app",
            "example.com:port/app",
            "-example.com/app",
            "<registry>/app",
        ];
        for text in malformed {
            check(text, INVALID);
        }

        check(&format!("nginx:{}", "1".repeat(129)), INVALID);
        check(&"a/b".repeat(86), "repository name must not be more than 255 characters");
        check("DOCKER_USER/app", "repository name must be lowercase");
        let id = "0".repeat(64);
        check(
            &id,
            &format!("invalid repository name ({id}), cannot specify 64-byte hexadecimal strings"),
        );
        check(
            "Nginx",
            "invalid reference format: repository name (library/Nginx) must be lowercase",
        );
    }

    #[test]
    fn a_digest_depends_on_the_name_only() {
        let id = |text: &str| Reference::parse(text).unwrap().id();
        assert_eq!(id("nginx"), id("docker.io/library/nginx:latest"));
        assert_ne!(id("nginx"), id("nginx:1.27"));
        assert_eq!(id("nginx").len(), "docker.io/library/nginx@sha256:".len() + 64);
    }
}
