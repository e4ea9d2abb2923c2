//! Image references, such as `nginx:1.27`.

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

thread_local! {
    /// Every replica parses its image name several times, so the results are kept.
    static PARSED: RefCell<HashMap<Str, Reference>> = RefCell::default();
}

impl Reference {
    /// Parses an image reference. Error messages match containerd's reference parser.
    pub fn parse(text: &str) -> Result<Reference, String> {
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
        let invalid = || "invalid reference format".to_string();
        let (rest, digest) = text.split_once('@').unwrap_or((text, ""));
        let (path, tag) = match rest.rsplit_once(':') {
            Some((_, "")) => return Err(invalid()),
            Some((path, tag)) if !tag.contains('/') => (path, tag),
            _ => (rest, ""),
        };
        let (registry, repository) = match path.split_once('/') {
            Some((first, rest)) if first.contains(['.', ':']) || first == "localhost" => {
                (first, rest.to_string())
            }
            Some(_) => ("docker.io", path.to_string()),
            None => ("docker.io", format!("library/{path}")),
        };

        if repository.chars().any(|c| c.is_ascii_uppercase()) {
            return Err(format!("{}: repository name ({repository}) must be lowercase", invalid()));
        }
        let is_tag = tag.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
        if path.is_empty() || !repository.split('/').all(is_path_component) || !is_tag {
            return Err(invalid());
        }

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

/// Returns whether text is valid between two slashes of a repository name.
fn is_path_component(text: &str) -> bool {
    let is_alphanumeric = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    text.starts_with(is_alphanumeric)
        && text.ends_with(is_alphanumeric)
        && text.chars().all(|c| is_alphanumeric(c) || "._-".contains(c))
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
        check("nginx@sha256:abc", "docker.io/library/nginx@sha256:abc");
    }

    #[test]
    fn invalid_references_are_rejected() {
        check("nginx:", "invalid reference format");
        check("ngi nx", "invalid reference format");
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
