//! Finds the chart values that make a suggested fix, by changing likely ones and rendering again.

use api::Json;
use base::BTreeMap;
use base::words::shell_quote;
use drill::{Check, FieldChange, Finding, Options, Report, Severity, Source, Test, Verdict};
use helm::{Chart, Values};

use crate::manifests;

/// The maximum number of renderings for one part of a fix.
const CANDIDATES_MAX: usize = 40;
/// Words in the names of the switches that make a chart add an object or a field.
const SWITCHES: [(&str, &[&str]); 3] = [
    ("PodDisruptionBudget", &["pdb", "disruption"]),
    ("PersistentVolumeClaim", &["persist"]),
    ("volumeClaimTemplates", &["persist"]),
];

/// Rendered objects by kind and name, such as `Deployment/web`.
type Objects = BTreeMap<String, Json>;

/// One value to set.
#[derive(Clone, PartialEq)]
struct Setting {
    keys: Vec<String>,
    value: Json,
}

/// Adds Helm flags to each fix for which the drill passes with them.
pub fn suggest(report: &mut Report, chart: &Chart, values: &Values, options: &Options) {
    let Ok(computed) = helm::computed_values(chart, values) else { return };
    let mut known = Vec::new();
    flatten(&computed, &mut Vec::new(), &mut known);

    let fixes = report.findings.iter().filter_map(|finding| finding.fix.as_ref());
    let suggested: Vec<FieldChange> = fixes.flat_map(|fix| fix.rendered_changes.clone()).collect();

    for at in 0..report.findings.len() {
        let finding = &report.findings[at];
        let Some(fix) = &finding.fix else { continue };
        // A checksum that is set as a value would never change.
        if finding.class == drill::Class::StaleConfig {
            continue;
        }

        let settings = search(chart, values, &known, &fix.rendered_changes, &suggested);
        if settings.is_empty() {
            continue;
        }

        let sources = render(chart, values, &settings);
        if sources.is_some_and(|sources| is_fixed(report, finding, sources, options))
            && let Some(fix) = &mut report.findings[at].fix
        {
            fix.values = settings.iter().map(Setting::flag).collect();
        }
    }
}

/// Lists every value and every table of values.
fn flatten(table: &Json, keys: &mut Vec<String>, all: &mut Vec<Setting>) {
    for (key, value) in table.fields() {
        keys.push(key.to_string());
        all.push(Setting { keys: keys.clone(), value: value.clone() });
        flatten(value, keys, all);
        keys.pop();
    }
}

/// Returns a setting for each change that the chart has a value for. `suggested` has the changes
/// of all fixes in the report.
fn search(
    chart: &Chart,
    values: &Values,
    known: &[Setting],
    changes: &[FieldChange],
    suggested: &[FieldChange],
) -> Vec<Setting> {
    let objects = |settings: &[Setting]| render(chart, values, settings).map(|it| parse(&it));
    let Some(original) = objects(&[]) else { return Vec::new() };

    // A value such as `global.replicas` would also reach workloads that the fix isn't safe for.
    let needs_same_change = |object: &str| {
        suggested.iter().filter(|other| other.object == object).any(|other| {
            changes
                .iter()
                .any(|change| (&change.path, &change.value) == (&other.path, &other.value))
        })
    };
    let spares_others = |rendered: &Objects| {
        let shape = |object: &Json| {
            ["replicas", "strategy", "updateStrategy"].map(|it| object.at(&["spec", it]).cloned())
        };
        original.iter().all(|(name, old)| {
            needs_same_change(name)
                || rendered.get(name).is_some_and(|new| shape(new) == shape(old))
        })
    };

    let mut settings: Vec<Setting> = Vec::new();
    let mut current = original.clone();
    for change in changes {
        // One switch often makes several changes, such as a claim and its mount.
        if !change.path.is_empty() && makes(change, &original, &current) {
            continue;
        }

        let candidates = known.iter().filter_map(|setting| candidate(setting, change));
        for candidate in candidates.take(CANDIDATES_MAX) {
            settings.push(candidate);
            match objects(&settings) {
                Some(rendered)
                    if makes(change, &current, &rendered) && spares_others(&rendered) =>
                {
                    current = rendered;
                    break;
                }
                _ => drop(settings.pop()),
            }
        }
    }
    settings
}

/// Returns what to set a value to, if its name suggests that it makes the change.
fn candidate(known: &Setting, change: &FieldChange) -> Option<Setting> {
    let name = known.keys.last()?.to_lowercase();
    let setting = |value| Some(Setting { keys: known.keys.clone(), value });

    let subject = change.path.last().map_or(kind(&change.object), String::as_str);
    if let Some((_, words)) = SWITCHES.iter().find(|(added, _)| *added == subject) {
        let path = known.keys.join(".").to_lowercase();
        let is_switch =
            known.value == Json::Bool(false) && words.iter().any(|it| path.contains(it));
        return setting(Json::Bool(true)).filter(|_| is_switch);
    }

    // The value may stand for the field itself, or for one of its parents.
    let mut value = change.value.clone();
    for field in change.path.iter().rev().take_while(|it| it.parse::<usize>().is_err()) {
        if name.contains(field.to_lowercase().trim_end_matches('s')) {
            return setting(value);
        }
        value = Json::Object(vec![(field.as_str().into(), value)]);
    }
    None
}

/// Returns whether the second rendering has the change, and the first doesn't.
fn makes(change: &FieldChange, before: &Objects, after: &Objects) -> bool {
    if change.path.is_empty() {
        let count =
            |all: &Objects| all.keys().filter(|it| kind(it) == kind(&change.object)).count();
        return count(after) > count(before);
    }

    let field = |all: &Objects| {
        let object = all.get(&change.object)?;
        let found =
            change.path.iter().try_fold(object, |parent, step| match step.parse::<usize>() {
                Ok(index) => parent.items().get(index),
                Err(_) => parent.get(step),
            });
        found.cloned()
    };
    field(before) != field(after)
}

fn kind(object: &str) -> &str {
    object.split('/').next().unwrap_or_default()
}

fn render(chart: &Chart, values: &Values, settings: &[Setting]) -> Option<Vec<Source>> {
    let mut values = values.clone();
    for Setting { keys, value } in settings {
        let nest = |inner, key: &String| Json::Object(vec![(key.as_str().into(), inner)]);
        values.merge(keys.iter().rev().fold(value.clone(), nest));
    }
    manifests::render(chart, &values).ok()
}

fn parse(sources: &[Source]) -> Objects {
    let documents = sources.iter().flat_map(|it| manifest::parse(&it.text).unwrap_or_default());
    let named = documents.filter_map(|document| {
        let kind = document.value.get("kind")?.as_str()?;
        let name = document.value.at(&["metadata", "name"])?.as_str()?;
        Some((format!("{kind}/{name}"), document.value))
    });
    named.collect()
}

/// Runs the finding's drill on the new rendering. It has to pass, and to find nothing new.
fn is_fixed(old: &Report, finding: &Finding, sources: Vec<Source>, options: &Options) -> bool {
    use drill::Class::{DrainBlocked, NeverReady, RolloutDeadlock, VolumeBlocksRollout};

    let mut options = options.clone();
    options.classes.retain(|class| {
        [finding.class, RolloutDeadlock, VolumeBlocksRollout, DrainBlocked].contains(class)
    });
    options.classes.push(NeverReady);
    let test = Test::new(sources, options).map(Test::without_fixes);
    let Ok(new) = test.and_then(|test| super::run(test, &|_, _| {}).report()) else { return false };

    // A workload that was only assumed to be ready still is, so it can't do better than that.
    let is_as_before = |check: &Check| {
        let mut starts = old.checks.iter().filter(|start| start.class == NeverReady);
        matches!(check.verdict, Verdict::NotTested(_))
            && starts.any(|start| start.verdict == check.verdict)
    };
    let has_passed = |object: &str| {
        let mut checks = new.checks.iter().filter(|check| check.object == object);
        checks.all(|check| {
            ![finding.class, NeverReady].contains(&check.class)
                || check.verdict == Verdict::Passed
                || is_as_before(check)
        })
    };
    let is_known = |found: &Finding| {
        found.subjects.iter().all(|subject| {
            let same_class = old.findings.iter().filter(|known| known.class == found.class);
            same_class.flat_map(|known| &known.subjects).any(|it| it.object == subject.object)
        })
    };

    new.errors.len() <= old.errors.len()
        && finding.subjects.iter().all(|subject| has_passed(&subject.object))
        && new.findings.iter().all(|found| found.severity == Severity::Info || is_known(found))
}

impl Setting {
    fn flag(&self) -> String {
        let keys: Vec<String> = self.keys.iter().map(|key| key.replace('.', "\\.")).collect();
        let is_plain = matches!(self.value, Json::Int(_) | Json::Bool(_) | Json::Null);
        let flag = if is_plain { "--set" } else { "--set-json" };
        format!("{flag} {}", shell_quote(&format!("{}={}", keys.join("."), self.value)))
    }
}
