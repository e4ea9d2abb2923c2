//! Warnings for the files of ConfigMap, Secret, downward API and projected volumes.
//!
//! Two files with one path overwrite each other, and a file can't also be another's directory.

use std::fmt;

use api::core::v1::{DownwardAPIVolumeFile, KeyToPath, Volume, VolumeProjection};
use api::selector::quote;

use super::WARNINGS_MAX;

/// A file of a volume.
struct File<'a> {
    path: &'a str,
    /// Where a projected volume gets it from. In other volumes, this is empty.
    source: String,
}

impl File<'_> {
    fn new<'a>(path: &'a str, source: &str) -> File<'a> {
        File { path: path.trim_end_matches('/'), source: source.into() }
    }

    /// Returns whether `other` has this path or one below it.
    fn covers(&self, other: &File<'_>) -> bool {
        let rest = other.path.strip_prefix(self.path);
        !self.path.is_empty() && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

impl fmt::Display for File<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.source.as_str() {
            "" => f.write_str(&quote(self.path)),
            source => write!(f, "{} ({source})", quote(self.path)),
        }
    }
}

/// Adds a warning for each pair of a volume's files that overlap.
pub fn overlaps(list: &mut Vec<String>, volume: &Volume) {
    let label = |kind: &str| format!("volume {} ({kind})", quote(&volume.name));

    if let Some(source) = &volume.config_map {
        let label = label(&format!("ConfigMap {}", quote(&source.name)));
        compare(list, &keys(&source.items, ""), 0, &label);
    } else if let Some(source) = &volume.secret {
        let label = label(&format!("Secret {}", quote(&source.secret_name)));
        compare(list, &keys(&source.items, ""), 0, &label);
    } else if let Some(source) = &volume.downward_api {
        compare(list, &fields(&source.items, ""), 0, &label("DownwardAPI"));
    } else if let Some(projected) = &volume.projected {
        let label = label("Projected");
        let mut files = Vec::new();
        for source in projected.sources.iter() {
            if *source == VolumeProjection::default() {
                list.push(format!("{label} has no sources provided"));
            }

            let first_new = files.len();
            files.extend(projected_files(source));
            compare(list, &files, first_new, &label);
        }
    }
}

/// Compares each file from the index `first` on with those before it.
fn compare(list: &mut Vec<String>, files: &[File<'_>], first: usize, volume: &str) {
    for (index, file) in files.iter().enumerate().skip(first) {
        if list.len() >= WARNINGS_MAX {
            return;
        }
        for earlier in &files[..index] {
            if file.covers(earlier) || earlier.covers(file) {
                list.push(format!("{volume}: overlapping paths: {file} with {earlier}"));
            }
        }
    }
}

fn projected_files(source: &VolumeProjection) -> Vec<File<'_>> {
    if let Some(config_map) = &source.config_map {
        keys(&config_map.items, &format!("ConfigMap {}", quote(&config_map.name)))
    } else if let Some(secret) = &source.secret {
        keys(&secret.items, &format!("Secret {}", quote(&secret.name)))
    } else if let Some(downward_api) = &source.downward_api {
        fields(&downward_api.items, "DownwardAPI")
    } else if let Some(token) = &source.service_account_token {
        vec![File::new(&token.path, "ServiceAccountToken")]
    } else {
        Vec::new()
    }
}

fn keys<'a>(items: &'a [KeyToPath], source: &str) -> Vec<File<'a>> {
    items.iter().map(|item| File::new(&item.path, source)).collect()
}

fn fields<'a>(items: &'a [DownwardAPIVolumeFile], source: &str) -> Vec<File<'a>> {
    items.iter().map(|item| File::new(&item.path, source)).collect()
}
