//! Tests what the field table claims about storage, with the cases in `tests/scenarios/storage-fields`.
//!
//! That folder's README describes a case. `SCENARIO=words` plays only those with the words in their title.

use std::collections::BTreeSet;
use std::path::Path;

use api::KindInfo;
use api::schema::{Schema, Ty};
use apiserver::field_support::{self, Support};
use scenario::Script;

/// The fields of other kinds that are about storage, with everything in them.
const STORAGE_FIELDS: [&str; 8] = [
    "volumes",
    "volumeMounts",
    "volumeDevices",
    "fsGroup",
    "fsGroupChangePolicy",
    "seLinuxChangePolicy",
    "volumeClaimTemplates",
    "persistentVolumeClaimRetentionPolicy",
];

/// A section of a file.
struct Case {
    title: String,
    /// The text below the title.
    body: String,
    /// The text that runs before each case.
    prelude: String,
}

#[test]
fn every_case_behaves_as_upstream() {
    let mut cases = cases();
    if let Ok(words) = std::env::var("SCENARIO") {
        cases.retain(|case| case.title.contains(&words));
    }

    let wrong: Vec<_> = sweep::in_parallel(cases, play).into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_claim_has_a_case_and_every_listed_row_is_a_claim() {
    let claims = claims();
    let tested: BTreeSet<String> = cases().iter().flat_map(Case::rows).collect();

    let untested: Vec<_> = claims.difference(&tested).collect();
    assert!(untested.is_empty(), "these rows have no case: {untested:?}");
    let unknown: Vec<_> = tested.difference(&claims).collect();
    assert!(unknown.is_empty(), "these are no storage rows, or are assumptions: {unknown:?}");
}

#[test]
fn every_case_names_its_source_and_uses_its_fields() {
    for case in cases() {
        let title = &case.title;
        assert!(case.body.contains("\nUpstream: "), "{title}: no source");

        let (_, code) = case.body.split_once("```").unwrap_or_default();
        let (_, console) = case.body.split_once("```console\n").unwrap_or_default();
        let has_output =
            console.lines().any(|line| !line.is_empty() && !line.starts_with(['$', '`']));
        assert!(has_output, "{title}: no expected output");

        let words: BTreeSet<&str> = code.split(|c: char| !c.is_alphanumeric()).collect();
        for row in case.rows() {
            let (_, field) = row.split_once('.').unwrap_or_default();
            assert!(words.contains(field), "{title}: {row} isn't used");
        }
    }
}

impl Case {
    /// Returns the rows that the case lists, such as `KeyToPath.mode`.
    fn rows(&self) -> Vec<String> {
        let (prose, _) = self.body.split_once("```").unwrap_or_default();
        let mut rows = Vec::new();
        for line in prose.lines().filter_map(|line| line.strip_prefix("- ")) {
            let (type_name, fields) = line.split_once(": ").expect("a type and its fields");
            rows.extend(fields.split(", ").map(|field| format!("{type_name}.{field}")));
        }
        rows
    }
}

/// Plays a case, and returns how its output differs from the expected one.
fn play(case: Case) -> Option<String> {
    let Case { title, body, prelude } = case;
    let text = format!("{prelude}{body}");
    let script = Script::parse("case", &text).unwrap_or_else(|why| panic!("{title}: {why}"));
    let played = script.play().unwrap_or_else(|why| panic!("{title}: {why}"));
    (played.text != text).then(|| format!("{title}: {}", super::difference(&text, &played.text)))
}

fn cases() -> Vec<Case> {
    guest_native::install();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let folder = root.join("tests/scenarios/storage-fields");
    let read = |path: &Path| std::fs::read_to_string(path).expect("a file that can be read");
    let prelude = read(&folder.join("README.md"));

    let files = std::fs::read_dir(&folder).expect("the folder of cases");
    let paths: BTreeSet<_> = files.map(|file| file.expect("a file").path()).collect();
    let mut cases = Vec::new();
    for path in paths {
        for section in read(&path).split("\n## ").skip(1) {
            let (title, body) = section.split_once('\n').expect("a title and a body");
            cases.push(Case { title: title.into(), body: body.into(), prelude: prelude.clone() });
        }
    }
    cases
}

/// Returns the storage rows that say `simulated` or `no-effect`. They are found in the schema, so a new
/// field or kind is one of them.
fn claims() -> BTreeSet<String> {
    let mut rows = BTreeSet::new();
    for kind in api::KINDS.iter().copied() {
        let is_storage =
            kind.group == "storage.k8s.io" || kind.kind.starts_with("PersistentVolume");
        add_claims(kind, kind.schema, &[], is_storage, &mut rows);
    }
    rows
}

/// Adds the claims about the fields of `schema`, which is at the path `above` in a kind.
fn add_claims(
    kind: &KindInfo,
    schema: &Schema,
    above: &[&str],
    is_in_storage: bool,
    rows: &mut BTreeSet<String>,
) {
    for field in schema.fields {
        let path = [above, &[field.name]].concat();
        let support = field_support::of(kind, &path);
        let is_storage = is_in_storage || STORAGE_FIELDS.contains(&field.name);
        if is_storage && matches!(support, Some(Support::Simulated | Support::NoEffect)) {
            rows.insert(format!("{}.{}", schema.name(), field.name));
        }

        let ty = if let Ty::List(item) = field.ty { *item } else { field.ty };
        if let (Some(Support::Simulated), Ty::Struct(inner)) = (support, ty) {
            add_claims(kind, inner, &path, is_storage, rows);
        }
    }
}
