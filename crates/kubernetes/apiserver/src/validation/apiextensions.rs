//! Validation for `apiextensions.k8s.io`: CustomResourceDefinitions.
//!
//! Follows `ValidateCustomResourceDefinition` of Kubernetes.
//!
//! Known deviations:
//! - Rules and defaults are checked only if the rest of their schema is valid.
//! - An error that quotes a whole schema shows its JSON, not upstream's internal struct.
//! - The `caBundle` of a conversion webhook isn't checked.

mod schema;
mod selectable_fields;
mod structural;

pub(super) use schema::sub_schema;

use api::apiextensions::v1::*;
use api::{Object, names};
use base::{HashSet, Str};

use super::check::{ErrorValue, Errors, Raw, json_list};
use super::path::Path;
use super::webhook;

const DEPRECATION_WARNING_BYTES_MAX: usize = 256;

/// Validates an object according to its kind, excluding its metadata.
pub fn validate(e: &mut Errors, object: &Object) {
    let Some(definition) = object.get::<CustomResourceDefinition>() else { return };
    let (spec, at) = (&definition.spec, Path::root("spec"));
    let name = format!("{}.{}", spec.names.plural, spec.group);
    if definition.metadata.name != name && !definition.metadata.name.is_empty() {
        let why = "must be spec.names.plural+\".\"+spec.group";
        e.invalid(&Path::root("metadata.name"), &definition.metadata.name, why);
    }
    self::spec(e, spec, &at);
    let stored = &definition.status.stored_versions;
    if stored.is_empty() {
        let at = Path::root("status.storedVersions");
        e.invalid(&at, &json_list(stored), "must have at least one stored version");
    } else {
        stored_versions(e, spec, stored);
    }
    approval(e, definition);
}

fn stored_versions(e: &mut Errors, spec: &CustomResourceDefinitionSpec, stored: &[Str]) {
    let at = Path::root("status.storedVersions");
    for version in
        spec.versions.iter().filter(|version| version.storage && !stored.contains(&version.name))
    {
        e.invalid(
            &at,
            &json_list(stored),
            &format!("must have the storage version {}", version.name),
        );
    }
    for (i, name) in stored.iter().enumerate() {
        if !spec.versions.iter().any(|version| version.name == *name) {
            let why = format!(
                "missing from spec.versions; {name} was previously a storage version, and must remain in \
                 spec.versions until a storage migration ensures no data remains persisted in {name} and removes \
                 {name} from status.storedVersions"
            );
            e.invalid(&at.index(i), name, &why);
        }
    }
}

/// Checks that a CRD in one of Kubernetes' own groups says who approved it.
fn approval(e: &mut Errors, definition: &CustomResourceDefinition) {
    const KEY: &str = "api-approved.kubernetes.io";
    const SEE: &str = "see https://github.com/kubernetes/enhancements/pull/1111";
    let group = format!(".{}", definition.spec.group);
    if !group.ends_with(".k8s.io") && !group.ends_with(".kubernetes.io") {
        return;
    }
    let annotations = Path::root("metadata.annotations");
    let why = format!("protected groups must have approval annotation \"{KEY}\"");
    match definition.metadata.annotations.text(KEY).unwrap_or_default() {
        "" => e.required(&annotations.key(KEY), &format!("{why}, {SEE}")),
        value if value.starts_with("unapproved") || value.contains("://") => {}
        value => {
            let why =
                format!("{why} with either a URL or a reason starting with \"unapproved\", {SEE}");
            e.invalid(&annotations.key(KEY), value, &why);
        }
    }
}

fn spec(e: &mut Errors, spec: &CustomResourceDefinitionSpec, at: &Path) {
    let group = at.child("group");
    if spec.group.is_empty() {
        e.required(&group, "");
    } else if let complaints @ [_, ..] = &names::dns1123_subdomain(&spec.group)[..] {
        e.joined_complaints(&group, &spec.group, complaints.to_vec());
    } else if !spec.group.contains('.') {
        e.invalid(&group, &spec.group, "should be a domain with at least one dot");
    }
    e.one_of(&at.child("scope"), &spec.scope, &["Cluster", "Namespaced"]);
    versions(e, spec, at);
    let plural = at.child("names");
    for (name, value) in [
        ("plural", &spec.names.plural),
        ("singular", &spec.names.singular),
        ("kind", &spec.names.kind),
        ("listKind", &spec.names.list_kind),
    ] {
        if value.is_empty() {
            e.required(&plural.child(name), "");
        }
    }
    self::names(e, &spec.names, &plural);
    columns(e, spec, at);
    if spec.preserve_unknown_fields {
        e.invalid(&at.child("preserveUnknownFields"), &true, "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead");
    }
    conversion(e, spec.conversion.as_deref(), &at.child("conversion"));
}

/// Validates the versions. What they all share is reported at its path in upstream's internal type.
fn versions(e: &mut Errors, spec: &CustomResourceDefinitionSpec, at: &Path) {
    let list = at.child("versions");
    let versions = &spec.versions;
    let shares_schema = versions.windows(2).all(|pair| pair[0].schema == pair[1].schema);
    let shares_subresources =
        versions.windows(2).all(|pair| pair[0].subresources == pair[1].subresources);
    let shares_selectable_fields =
        versions.windows(2).all(|pair| pair[0].selectable_fields == pair[1].selectable_fields);

    for (i, version) in versions.iter().enumerate() {
        let version_at = list.index(i);
        let complaints = names::dns1035_label(&version.name);
        e.joined_complaints(&version_at.child("name"), &version.name, complaints);
        deprecation_warning(e, version, &version_at.child("deprecationWarning"));

        let scale = version.subresources.as_ref().and_then(|parts| parts.scale.as_ref());
        if let Some(scale) = scale.filter(|_| i == 0 || !shares_subresources) {
            let owner = if shares_subresources { at } else { &version_at };
            self::scale(e, scale, &owner.child("subresources.scale"));
        }

        let schema_at = version_at.child("schema.openAPIV3Schema");
        let Some(root) =
            version.schema.as_ref().and_then(|schema| schema.open_apiv3_schema.as_ref())
        else {
            e.required(&schema_at, "");
            continue;
        };
        if !shares_schema {
            schema::validate(e, root, has_status(version), &schema_at);
        } else if i == 0 {
            let has_status = versions.iter().any(has_status);
            schema::validate(e, root, has_status, &at.child("validation.openAPIV3Schema"));
        }

        let is_shared = shares_schema && shares_selectable_fields;
        if i == 0 || !is_shared {
            let owner = if is_shared { at } else { &version_at };
            let fields = &version.selectable_fields;
            selectable_fields::validate(e, fields, root, &owner.child("selectableFields"));
        }
    }

    let mut seen = HashSet::default();
    if !versions.iter().all(|version| seen.insert(&version.name)) {
        e.invalid(&list, &shown_versions(spec), "must contain unique version names");
    }
    if versions.iter().filter(|version| version.storage).count() != 1 {
        let why = "must have exactly one version marked as storage version";
        e.invalid(&list, &shown_versions(spec), why);
    }

    // The internal type repeats the first version's name.
    if let Some(first) = versions.first().filter(|first| !first.name.is_empty()) {
        e.joined_complaints(&at.child("version"), &first.name, names::dns1035_label(&first.name));
    }
}

fn has_status(version: &CustomResourceDefinitionVersion) -> bool {
    version.subresources.as_ref().is_some_and(|parts| !parts.status.is_null())
}

fn deprecation_warning(e: &mut Errors, version: &CustomResourceDefinitionVersion, at: &Path) {
    let Some(warning) = &version.deprecation_warning else { return };
    if !version.deprecated {
        return e.invalid(at, warning, "can only be set for deprecated versions");
    }

    if warning.len() > DEPRECATION_WARNING_BYTES_MAX {
        let why = format!("must be <= {DEPRECATION_WARNING_BYTES_MAX} characters long");
        e.invalid(at, warning, &why);
    }
    if warning.is_empty() {
        e.invalid(at, warning, "must not be an empty string");
    }
    if let Some(index) = warning.find(|c: char| c.is_control() || c.is_whitespace() && c != ' ') {
        let why = format!(
            "must only contain printable UTF-8 characters; non-printable character found at index {index}"
        );
        e.invalid(at, warning, &why);
    }
}

/// Formats the versions like upstream's internal structs, for error messages.
fn shown_versions(spec: &CustomResourceDefinitionSpec) -> Raw {
    if spec.versions.is_empty() {
        return Raw("null".into());
    }
    let show_version = |version: &CustomResourceDefinitionVersion| {
        let warning = version.deprecation_warning.as_ref().map_or("null".into(), ErrorValue::show);
        format!(
            "{{\"Name\":{},\"Served\":{},\"Storage\":{},\"Deprecated\":{},\
             \"DeprecationWarning\":{warning},\"Schema\":null,\"Subresources\":null,\
             \"AdditionalPrinterColumns\":null,\"SelectableFields\":null}}",
            version.name.show(),
            version.served,
            version.storage,
            version.deprecated
        )
    };
    let list: Vec<String> = spec.versions.iter().map(show_version).collect();
    Raw(format!("[{}]", list.join(",")))
}

fn names(e: &mut Errors, crd_names: &CustomResourceDefinitionNames, at: &Path) {
    for (field, name) in [("plural", &crd_names.plural), ("singular", &crd_names.singular)] {
        if !name.is_empty() {
            e.joined_complaints(&at.child(field), name, names::dns1035_label(name));
        }
    }
    for (field, kind) in [("kind", &crd_names.kind), ("listKind", &crd_names.list_kind)] {
        if !kind.is_empty() {
            e.kind_name(&at.child(field), kind);
        }
    }
    for (i, short) in crd_names.short_names.iter().enumerate() {
        let complaints = names::dns1035_label(short);
        if !complaints.is_empty() {
            e.invalid(&at.child("shortNames").index(i), short, &complaints.join(","));
        }
    }
    if !crd_names.kind.is_empty() && crd_names.kind == crd_names.list_kind {
        let why = "kind and listKind may not be the same";
        e.invalid(&at.child("listKind"), &crd_names.list_kind, why);
    }
    for (i, category) in crd_names.categories.iter().enumerate() {
        let complaints = names::dns1035_label(category);
        if !complaints.is_empty() {
            e.invalid(&at.child("categories").index(i), category, &complaints.join(","));
        }
    }
}

/// Validates printer columns. Columns shared by all versions are reported at their path in the
/// internal type.
fn columns(e: &mut Errors, spec: &CustomResourceDefinitionSpec, at: &Path) {
    let of = |version: &CustomResourceDefinitionVersion| version.additional_printer_columns.clone();
    let Some(first) = spec.versions.first() else { return };
    if spec.versions.iter().all(|version| of(version) == of(first)) {
        let list = at.child("additionalPrinterColumns");
        for (i, printer_column) in of(first).iter().enumerate() {
            column(e, printer_column, &list.index(i));
        }
        return;
    }
    for (i, version) in spec.versions.iter().enumerate() {
        let versions = at.child("versions");
        let version_at = versions.index(i);
        let list = version_at.child("additionalPrinterColumns");
        for (j, printer_column) in version.additional_printer_columns.iter().enumerate() {
            column(e, printer_column, &list.index(j));
        }
    }
}

fn column(e: &mut Errors, column: &CustomResourceColumnDefinition, at: &Path) {
    if column.name.is_empty() {
        e.required(&at.child("name"), "");
    }
    let types = ["boolean", "date", "integer", "number", "string"];
    let why = format!("must be one of {}", types.join(","));
    if column.type_.is_empty() {
        e.required(&at.child("type"), &why);
    } else if !types.contains(&column.type_.as_str()) {
        e.invalid(&at.child("type"), &column.type_, &why);
    }
    let formats = ["byte", "date", "date-time", "double", "float", "int32", "int64", "password"];
    if !column.format.is_empty() && !formats.contains(&column.format.as_str()) {
        let why = format!("must be one of {}", formats.join(","));
        e.invalid(&at.child("format"), &column.format, &why);
    }
    let path = at.child("JSONPath");
    if column.json_path.is_empty() {
        e.required(&path, "");
    } else if !column.json_path.starts_with('.') {
        let why = "must be a simple json path starting with .";
        e.invalid(&path, &column.json_path, why);
    }
}

fn scale(e: &mut Errors, scale: &CustomResourceSubresourceScale, at: &Path) {
    for (name, path, parent) in [
        ("specReplicasPath", &scale.spec_replicas_path, ".spec"),
        ("statusReplicasPath", &scale.status_replicas_path, ".status"),
    ] {
        if path.is_empty() {
            e.required(&at.child(name), "");
        } else {
            scale_path(e, path, &[parent], &at.child(name));
        }
    }

    if let Some(path) = scale.label_selector_path.as_ref().filter(|path| !path.is_empty()) {
        scale_path(e, path, &[".spec", ".status"], &at.child("labelSelectorPath"));
    }
}

/// Checks that a path leads to a field below one of `parents`.
fn scale_path(e: &mut Errors, path: &str, parents: &[&str], at: &Path) {
    if !path.starts_with('.') {
        e.invalid(at, path, "must be a simple json path starting with .");
    } else if !parents.iter().any(|parent| path.starts_with(&format!("{parent}."))) {
        let either = if parents.len() > 1 { "either " } else { "" };
        e.invalid(
            at,
            path,
            &format!("should be a json path under {either}{}", parents.join(" or ")),
        );
    }
}

fn conversion(e: &mut Errors, conversion: Option<&CustomResourceConversion>, at: &Path) {
    let Some(conversion) = conversion else { return };
    e.one_of(&at.child("strategy"), &conversion.strategy, &["None", "Webhook"]);

    let settings = conversion.webhook.as_ref();
    let config = settings.and_then(|settings| settings.client_config.as_ref());
    let config_at = at.child("webhookClientConfig");
    let versions = settings.map_or(&[][..], |settings| &settings.conversion_review_versions);
    let versions_at = at.child("conversionReviewVersions");

    if conversion.strategy != "Webhook" {
        let why = "should not be set when strategy is not set to Webhook";
        if config.is_some() {
            e.forbidden(&config_at, why);
        }
        if !versions.is_empty() {
            e.forbidden(&versions_at, why);
        }
        return;
    }

    if let Some(config) = config {
        let service = config.service.as_ref().map(|service| webhook::Service {
            name: &service.name,
            namespace: &service.namespace,
            path: service.path.as_deref(),
            port: service.port,
        });
        webhook::client(e, config.url.as_deref(), service, &config_at);
    } else {
        e.required(&config_at, "required when strategy is set to Webhook");
    }

    if versions.is_empty() {
        e.required(&versions_at, "");
    } else {
        webhook::review_versions(e, versions, &versions_at);
    }
}
