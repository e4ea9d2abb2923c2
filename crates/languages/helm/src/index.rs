//! Builds a repository's `index.yaml`. Follows `IndexFile` in Helm's `repo` package.

use api::Json;
use api::time::Time;
use base::{BTreeMap, Instant, bytes};
use sha2::{Digest as _, Sha256};

use crate::semver::Version;
use crate::{Chart, archive, text};

/// The entry of each version of each chart, by the chart's name.
#[derive(Debug, Default)]
pub struct Index(BTreeMap<String, Vec<Json>>);

impl Index {
    /// Adds the chart archive that is published at `url`. Skips a file that isn't one, as Helm does.
    pub fn add_archive(&mut self, packed: &[u8], url: &str, now: Instant) {
        let Ok(files) = archive::unpack(packed) else { return };
        let Ok(chart) = Chart::load(&files) else { return };

        let mut entry = chart.metadata.clone();
        entry.set("urls", vec![Json::from(url)]);
        entry.set("created", Time::from(now).to_string());
        entry.set("digest", bytes::hex(&Sha256::digest(packed)));
        self.0.entry(chart.name().into()).or_default().push(entry);
    }

    /// Adds the versions of another index that this one lacks.
    pub fn merge(&mut self, yaml: &str) -> Result<(), String> {
        let documents = manifest::parse(yaml).map_err(|error| error.to_string())?;
        let other = &documents.first().ok_or("empty index.yaml file")?.value;
        if text(other, "apiVersion").is_empty() {
            return Err("no API version specified".into());
        }

        for (name, entries) in other.get("entries").and_then(Json::as_object).into_iter().flatten()
        {
            let known = self.0.entry(name.to_string()).or_default();
            for entry in entries.items() {
                if !known.iter().any(|other| other.get("version") == entry.get("version")) {
                    known.push(entry.clone());
                }
            }
        }
        Ok(())
    }

    /// Returns the document, in which each chart has its newest version first.
    pub fn to_json(&self, now: Instant) -> Json {
        let version = |entry: &Json| Version::parse(text(entry, "version")).unwrap_or_default();
        let mut charts = Json::object();
        for (name, entries) in self.0.iter() {
            let mut entries = entries.clone();
            base::sort::by(&mut entries, |a, b| version(b).compare(&version(a)));
            charts.set(name, entries);
        }

        let mut document = Json::object();
        document.set("apiVersion", "v1");
        document.set("generated", Time::from(now).to_string());
        document.set("entries", charts);
        document
    }
}
