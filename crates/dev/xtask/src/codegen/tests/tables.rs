//! Compares each table of API fields with an OpenAPI document.
//!
//! The tables are read as text, so that all of them can be checked before `api` is compiled again.

use std::collections::{BTreeMap, BTreeSet};

use sha2::{Digest as _, Sha256};

use crate::codegen::{Definitions, facts, kind_definitions, pin, place, special, target};
use crate::process;

const THIS_FILE: &str = "crates/dev/xtask/src/codegen/tests/tables.rs";
const DESCRIPTIONS: &str = "content/data/fields.txt";
const FACTS: &str = "crates/dev/xtask/src/codegen/facts.rs";
const NUMBERS: &str = "crates/orrery/src/protobuf/fields.txt";
const SHAPES: &str = "crates/model/api/src/hash/shapes.rs";
const SUPPORT: &str = "crates/kubernetes/apiserver/src/field_support/table.txt";

/// The files that cover only some fields, each with the fields that it needs. The document doesn't
/// say which those are, so only Kubernetes' source can.
const PARTIAL: [(&str, &str); 5] = [
    (FACTS, "are optional strings behind a pointer, or other optional values without one"),
    ("crates/model/api/src/go_types.rs", "have a named string type, or are in an embedded struct"),
    ("content/data/values.txt", "have a fixed set of values, or name another object"),
    ("crates/kubernetes/apiserver/src/defaults/", "have a default"),
    ("crates/kubernetes/apiserver/src/validation/", "are validated, or cause a warning"),
];

/// The checksum of the fields for which the [`PARTIAL`] files were last revised.
const REVISED_FOR: &str = "a6d3233f7ae7344e";

/// The fields that are newer than the `k8s-pb` crate, which has the protobuf numbers.
const UNNUMBERED: &[&str] = &[
    "CSIDriverSpec.preventPodSchedulingIfMissing",
    "Device.nodeAllocatableResourceMappings",
    "DeviceAttribute.bools",
    "DeviceAttribute.ints",
    "DeviceAttribute.strings",
    "DeviceAttribute.versions",
    "PodSpec.schedulingGroup",
    "PodStatus.nodeAllocatableResourceClaimStatuses",
    "ResourceHealth.message",
    "VolumeMountStatus.volumeStatus",
];

/// The fields that a table has, by the name of their type.
type Table<'a> = BTreeMap<&'a str, Vec<Member<'a>>>;

enum Member<'a> {
    Field(String),
    /// A type whose fields count as those of the type that embeds it.
    Embedded(&'a str),
}

/// Returns a line for each edit that a file needs, which starts with the file's path.
pub fn edits(definitions: &Definitions) -> Vec<String> {
    let kinds = kind_definitions(definitions).unwrap();
    let mut edits = Vec::new();
    descriptions(&mut edits, definitions, &kinds);
    support(&mut edits, definitions, &kinds);
    shapes(&mut edits, definitions);
    numbers(&mut edits, definitions, &kinds);
    stale_facts(&mut edits, definitions);
    partial(&mut edits, definitions);
    edits
}

fn descriptions(edits: &mut Vec<String>, definitions: &Definitions, kinds: &[String]) {
    let text = read(DESCRIPTIONS);
    let keys: BTreeSet<&str> = text.lines().filter_map(|line| line.split(": ").next()).collect();

    for definition in structs(definitions, kinds) {
        let type_name = place(&definition).1;
        if kinds.contains(&definition) && !keys.contains(&*type_name) {
            edits.push(format!("{DESCRIPTIONS}: describe {type_name}"));
        }
        for field in fields(definitions, &definition) {
            let name = format!("{type_name}.{field}");
            if !keys.contains(field) && !keys.contains(&*name) {
                edits.push(format!("{DESCRIPTIONS}: describe {name}"));
            }
        }
    }
}

/// The table covers the kinds whose spec it has, and everything below a `simulated` field.
fn support(edits: &mut Vec<String>, definitions: &Definitions, kinds: &[String]) {
    let text = read(SUPPORT);
    let mut answers = BTreeMap::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split_whitespace();
        if let (Some(answer), Some(name)) = (words.next(), words.next()) {
            answers.insert(name, answer);
        }
    }

    let mut pending = kinds.to_vec();
    pending.retain(|kind| answers.contains_key(&*format!("{}.spec", place(kind).1)));
    let mut seen = BTreeSet::new();
    while let Some(definition) = pending.pop() {
        if special(&definition).is_some() || !seen.insert(definition.clone()) {
            continue;
        }

        for field in fields(definitions, &definition).into_iter().filter(|it| *it != "metadata") {
            let name = format!("{}.{field}", place(&definition).1);
            let property = &definitions[&definition]["properties"][field];
            match answers.get(&*name) {
                None => edits.push(format!("{SUPPORT}: add a row for {name}")),
                Some(&"simulated") => pending.extend(target(property)),
                Some(_) => {}
            }
        }
    }
}

/// The table covers everything in a Pod template, because that is what upstream hashes.
fn shapes(edits: &mut Vec<String>, definitions: &Definitions) {
    let text = read(SHAPES);
    let mut table = Table::new();
    for line in text.lines() {
        let row = line.strip_prefix("v1.").and_then(|row| row.split_once(": "));
        if let Some((type_name, members)) = row {
            table.insert(type_name, members.split(", ").map(shape_member).collect());
        }
    }

    for definition in structs(definitions, &["io.k8s.api.core.v1.PodTemplateSpec".into()]) {
        let type_name = place(&definition).1;
        // A template has no managed fields.
        if type_name == "ManagedFieldsEntry" {
            continue;
        }

        let (listed, actual) = (listed(&table, &type_name), fields(definitions, &definition));
        for field in actual.difference(&listed) {
            edits.push(format!("{SHAPES}: add {type_name}.{field}, in the order of Go's struct"));
        }
        for field in listed.difference(&actual) {
            edits.push(format!("{SHAPES}: remove {type_name}.{field}"));
        }
    }
}

/// Parses `NAME TYPE`, `NAME=JSON TYPE`, or `NAME= TYPE` for an embedded struct.
fn shape_member(text: &str) -> Member<'_> {
    let name = text.split(' ').next().unwrap();
    match name.split_once('=') {
        Some((type_name, "")) => Member::Embedded(type_name),
        Some((_, json)) => Member::Field(json.into()),
        None => Member::Field(name[..1].to_lowercase() + &name[1..]),
    }
}

fn numbers(edits: &mut Vec<String>, definitions: &Definitions, kinds: &[String]) {
    let text = read(NUMBERS);
    let mut table = Table::new();
    let mut message = "";
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        let member = match line.split_whitespace().collect::<Vec<_>>()[..] {
            [_, "-", inner] => Member::Embedded(inner),
            [_, json, _] => Member::Field(json.into()),
            _ => {
                message = line;
                continue;
            }
        };
        table.entry(message).or_default().push(member);
    }

    let mut unnumbered = BTreeSet::new();
    let mut pending = kinds.to_vec();
    let mut seen = BTreeSet::new();
    while let Some(definition) = pending.pop() {
        if special(&definition).is_some() || !seen.insert(definition.clone()) {
            continue;
        }

        let ((group, version), type_name) = place(&definition);
        let mut numbered = listed(&table, &format!("{group}.{version}.{type_name}"));
        if numbered.is_empty() {
            // A kind that has just become stable has the messages of its beta.
            numbered = listed(&table, &format!("{group}.v1beta1.{type_name}"));
        }
        for field in fields(definitions, &definition) {
            if numbered.contains(field) {
                pending.extend(target(&definitions[&definition]["properties"][field]));
            } else {
                unnumbered.insert(format!("{type_name}.{field}"));
            }
        }
    }

    for name in unnumbered.iter().filter(|name| !UNNUMBERED.contains(&name.as_str())) {
        edits.push(format!("{NUMBERS}: {name} has no number; run `cargo xtask protobuf`"));
    }
    for name in UNNUMBERED.iter().filter(|name| !unnumbered.contains(**name)) {
        edits.push(format!("{THIS_FILE}: remove {name} from UNNUMBERED"));
    }
}

fn stale_facts(edits: &mut Vec<String>, definitions: &Definitions) {
    let mut unused =
        [facts::EMITTED, facts::PLAIN_SCALARS, facts::POINTER_SCALARS, facts::POINTER_STRINGS]
            .concat();
    for definition in definitions.keys() {
        let ((group, _), type_name) = place(definition);
        for field in fields(definitions, definition) {
            unused.retain(|fact| !facts::holds(&[fact], &type_name, field, &group));
        }
    }
    edits.extend(unused.iter().map(|fact| format!("{FACTS}: remove {fact}, which is no field")));
}

fn partial(edits: &mut Vec<String>, definitions: &Definitions) {
    let mut hasher = Sha256::new();
    for definition in definitions.keys().collect::<BTreeSet<_>>() {
        for field in fields(definitions, definition) {
            hasher.update(format!("{definition}.{field}\n"));
        }
    }

    let checksum = &base::bytes::hex(&hasher.finalize())[..16];
    if checksum != REVISED_FOR {
        for (path, which) in PARTIAL {
            edits.push(format!("{path}: add the new fields that {which}"));
        }
        edits.push(format!("{THIS_FILE}: after that, set REVISED_FOR to \"{checksum}\""));
    }
}

/// Returns the generated structs among `roots` and below them.
fn structs(definitions: &Definitions, roots: &[String]) -> BTreeSet<String> {
    let mut names = pin::reachable(definitions, roots.to_vec());
    names.retain(|name| special(name).is_none());
    names
}

/// Returns a definition's fields, without the two that only name an object's kind.
fn fields<'a>(definitions: &'a Definitions, name: &str) -> BTreeSet<&'a str> {
    let definition = &definitions[name];
    let properties = definition["properties"].as_object().into_iter().flatten();
    let mut fields: BTreeSet<&str> = properties.map(|(field, _)| field.as_str()).collect();
    if definition.get("x-kubernetes-group-version-kind").is_some() {
        fields.retain(|field| !matches!(*field, "apiVersion" | "kind"));
    }
    fields
}

/// Returns the fields that a table has for a type, with those of the types that it embeds.
fn listed<'a>(table: &'a Table<'_>, type_name: &str) -> BTreeSet<&'a str> {
    let mut fields = BTreeSet::new();
    for member in table.get(type_name).into_iter().flatten() {
        match member {
            Member::Field(name) => fields.extend([name.as_str()]),
            Member::Embedded(inner) => fields.extend(listed(table, inner)),
        }
    }
    fields
}

fn read(path: &str) -> String {
    std::fs::read_to_string(process::root().join(path)).unwrap()
}
