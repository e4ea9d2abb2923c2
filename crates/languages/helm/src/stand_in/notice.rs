//! Finds out how one rendering of a stand-in differs from the real chart's.
//!
//! No chart lists the values that it ignores. They are those that its templates didn't read.

use api::Json;
use base::{BTreeMap, Str};
use gotemplate::{Dict, Reads, Value};

use super::{StandIn, introduction};
use crate::{Chart, Error, Values, computed_values};

/// The template in which a stand-in states its differences, one per line. Helm renders a `NOTES.txt`
/// in a subfolder, but doesn't print it.
const DIFFERENCES: &str = "/templates/differences/NOTES.txt";

/// What the user has to know about a stand-in that was rendered.
#[derive(Clone, Debug)]
pub struct Notice {
    /// The start of the [source](crate::Manifest::source) of its manifests.
    pub source_prefix: String,
    /// The sentences that say that it's a stand-in.
    pub introduction: String,
    /// What the real chart does differently with these values, such as fail.
    pub differences: Vec<String>,
    /// The paths of the values that were set and had no effect.
    pub ignored_values: Vec<String>,
}

/// A stand-in that is being rendered.
pub(crate) struct Observation {
    stand_in: StandIn,
    introduction: String,
    chart_path: String,
    values: Dict,
    reads: Reads,
}

impl Observation {
    /// Returns `None` unless the chart is a stand-in.
    pub(crate) fn start(chart: &Chart, chart_path: &str, values: &Dict) -> Option<Observation> {
        Some(Observation {
            stand_in: StandIn::of(chart)?,
            introduction: introduction(chart)?,
            chart_path: chart_path.into(),
            values: values.clone(),
            reads: Reads::default(),
        })
    }

    /// Returns the values to give to its templates.
    pub(crate) fn observed_values(&self) -> Dict {
        self.values.observed(&self.reads)
    }

    /// Returns the result, given the output of every template by its path.
    pub(crate) fn notice(&self, outputs: &BTreeMap<Str, String>) -> Result<Notice, Error> {
        let source_prefix = format!("{}/", self.chart_path);
        let mut differences = Vec::new();
        for (path, output) in outputs.iter() {
            if path.starts_with(&source_prefix) && path.ends_with(DIFFERENCES) {
                let lines = output.lines().map(str::trim).filter(|line| !line.is_empty());
                differences.extend(lines.map(String::from));
            }
        }

        // The user may have edited the `values.yaml` of a copy, so the defaults are the original's.
        let original = Chart::load(&self.stand_in.files(None).unwrap_or_default())?;
        let defaults = computed_values(&original, &Values::default())?;
        let values = Value::Map(self.values.clone()).to_json()?;
        let mut changed = Vec::new();
        add_changes(&values, Some(&defaults), &[], &mut changed);
        changed.retain(|path| !self.reads.covers(path) && !self.is_for_helm(path));

        Ok(Notice {
            source_prefix,
            introduction: self.introduction.clone(),
            differences,
            ignored_values: changed.iter().map(|path| spell(path)).collect(),
        })
    }

    /// Returns whether a value is the condition of a dependency, or Helm's copy of a global one.
    fn is_for_helm(&self, path: &[Str]) -> bool {
        match path {
            [key] => *key == "enabled" && self.chart_path.contains('/'),
            [_, key, ..] => *key == "global",
            [] => false,
        }
    }
}

/// Adds the path of each scalar or list that differs from its default. One that has no default
/// counts only if it isn't empty.
fn add_changes(value: &Json, default: Option<&Json>, path: &[Str], changed: &mut Vec<Vec<Str>>) {
    let is_changed = match (value, default) {
        (Json::Object(fields), _) => {
            for (key, value) in fields {
                let default = default.and_then(|default| default.get(key));
                add_changes(value, default, &[path, std::slice::from_ref(key)].concat(), changed);
            }
            false
        }
        (_, Some(default)) => value != default,
        (Json::Null, None) => false,
        (Json::Str(text), None) => !text.is_empty(),
        (Json::Array(items), None) => !items.is_empty(),
        (_, None) => true,
    };
    if is_changed {
        changed.push(path.to_vec());
    }
}

/// Writes a path as `--set` takes it.
fn spell(path: &[Str]) -> String {
    let keys: Vec<String> = path.iter().map(|key| key.replace('.', "\\.")).collect();
    keys.join(".")
}
