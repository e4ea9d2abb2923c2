//! The release of Alpine, Debian or Ubuntu that an image's tag names, and the files that show it.
//!
//! Known deviations:
//! - A tag without a patch number gets patch 0 of Alpine, and a fixed point release of Debian.

use crate::tags::version;

/// The files that can depend on the tag.
pub const PATHS: [&str; 3] = ["/etc/os-release", "/etc/alpine-release", "/etc/debian_version"];

/// Debian's releases, each with its code name and a point release.
const DEBIAN: [(&str, &str); 6] = [
    ("jessie", "8.11"),
    ("stretch", "9.13"),
    ("buster", "10.13"),
    ("bullseye", "11.11"),
    ("bookworm", "12.12"),
    ("trixie", "13.2"),
];
/// Ubuntu's releases, each with its code name.
const UBUNTU: [(&str, &str); 10] = [
    ("trusty", "14.04"),
    ("xenial", "16.04"),
    ("bionic", "18.04"),
    ("focal", "20.04"),
    ("jammy", "22.04"),
    ("noble", "24.04"),
    ("oracular", "24.10"),
    ("plucky", "25.04"),
    ("questing", "25.10"),
    ("resolute", "26.04"),
];

/// A release of a Linux distribution.
enum Release<'a> {
    Alpine { version: &'a str },
    Debian { code_name: &'a str, version: &'a str },
    Ubuntu { code_name: Option<&'a str>, version: &'a str },
}

/// Returns one of [`PATHS`], if the tag names a release that has it, as `alpine:3.20` and
/// `python:3.12-bookworm` do. `image` is the last segment of the image's name.
pub fn file(image: &str, tag: &str, path: &str) -> Option<String> {
    if !PATHS.contains(&path) {
        return None;
    }

    let release =
        of_own_tag(image, version(tag)).or_else(|| tag.split('-').find_map(of_variant))?;
    match (path, release) {
        ("/etc/os-release", release) => Some(release.description()),
        ("/etc/alpine-release", Release::Alpine { version }) => Some(with_patch(version) + "\n"),
        ("/etc/debian_version", Release::Debian { version, .. }) => Some(format!("{version}\n")),
        _ => None,
    }
}

/// Returns the release of a distribution's own image, from the version in its tag.
fn of_own_tag<'a>(image: &str, version: &'a str) -> Option<Release<'a>> {
    let has_minor = version.contains('.');
    match image {
        "alpine" if has_minor => Some(Release::Alpine { version }),
        "debian" => {
            let (code_name, point) = DEBIAN.iter().find(|row| major(row.1) == major(version))?;
            Some(Release::Debian { code_name, version: if has_minor { version } else { point } })
        }
        "ubuntu" if has_minor => {
            let code_name = UBUNTU.iter().find(|row| row.1 == version).map(|row| row.0);
            Some(Release::Ubuntu { code_name, version })
        }
        _ => None,
    }
}

/// Returns the release that a part of a tag names, such as `alpine3.20` or `jammy`.
fn of_variant(variant: &str) -> Option<Release<'_>> {
    if let Some(version) = variant.strip_prefix("alpine").map(version) {
        return version.contains('.').then_some(Release::Alpine { version });
    }
    if let Some((code_name, version)) = DEBIAN.iter().find(|row| row.0 == variant) {
        return Some(Release::Debian { code_name, version });
    }

    let (code_name, version) = UBUNTU.iter().find(|row| row.0 == variant)?;
    Some(Release::Ubuntu { code_name: Some(code_name), version })
}

impl Release<'_> {
    /// Returns the text of `/etc/os-release`.
    fn description(&self) -> String {
        match *self {
            Release::Alpine { version } => {
                let full = with_patch(version);
                let (branch, _) = full.rsplit_once('.').unwrap_or_default();
                format!(
                    "NAME=\"Alpine Linux\"\nID=alpine\nVERSION_ID={full}\n\
                     PRETTY_NAME=\"Alpine Linux v{branch}\"\nHOME_URL=\"https://alpinelinux.org/\"\n"
                )
            }
            Release::Debian { code_name, version } => {
                let major = major(version);
                format!(
                    "PRETTY_NAME=\"Debian GNU/Linux {major} ({code_name})\"\nNAME=\"Debian GNU/Linux\"\n\
                     VERSION_ID=\"{major}\"\nVERSION=\"{major} ({code_name})\"\n\
                     VERSION_CODENAME={code_name}\nID=debian\nHOME_URL=\"https://www.debian.org/\"\n"
                )
            }
            Release::Ubuntu { code_name, version } => {
                let is_even_year = major(version).ends_with(['0', '2', '4', '6', '8']);
                let support = if is_even_year && version.ends_with(".04") { " LTS" } else { "" };
                let mut text = format!(
                    "PRETTY_NAME=\"Ubuntu {version}{support}\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"{version}\"\n"
                );
                if let Some(code_name) = code_name {
                    text += &format!("VERSION_CODENAME={code_name}\n");
                }
                text + "ID=ubuntu\nID_LIKE=debian\n"
            }
        }
    }
}

fn major(version: &str) -> &str {
    version.split('.').next().unwrap_or_default()
}

fn with_patch(version: &str) -> String {
    if version.matches('.').count() > 1 { version.into() } else { format!("{version}.0") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(reference: &str, want: Option<&str>) {
        let (image, tag) = reference.split_once(':').unwrap();
        let text = file(image, tag, "/etc/os-release");
        let name = text.as_deref().and_then(|text| text.split("PRETTY_NAME=\"").nth(1));
        assert_eq!(name.and_then(|rest| rest.split('"').next()), want, "{reference}");
    }

    #[test]
    fn a_distributions_tag_is_its_release() {
        check("alpine:3.20", Some("Alpine Linux v3.20"));
        check("alpine:3.19.1", Some("Alpine Linux v3.19"));
        check("debian:11-slim", Some("Debian GNU/Linux 11 (bullseye)"));
        check("ubuntu:22.04", Some("Ubuntu 22.04 LTS"));
        check("ubuntu:25.04", Some("Ubuntu 25.04"));
    }

    #[test]
    fn a_variant_names_the_release_of_any_image() {
        check("nginx:1.27-alpine3.21", Some("Alpine Linux v3.21"));
        check("python:3.12-slim-bookworm", Some("Debian GNU/Linux 12 (bookworm)"));
        check("mongo:7-jammy", Some("Ubuntu 22.04 LTS"));
    }

    #[test]
    fn other_tags_name_no_release() {
        for reference in
            ["alpine:3", "alpine:latest", "debian:stable", "python:3.12", "node:22-alpine"]
        {
            check(reference, None);
        }
    }
}
