//! Describes volumes.

use api::Json;

use super::sheet::{Describer, or};
use crate::json_ext::{JsonExt, scalar};

/// Describes the volumes of a Pod or template.
pub(super) fn list(volumes: &[Json], indent: &str, sheet: &mut Describer) {
    if volumes.is_empty() {
        sheet.block(&format!("{indent}Volumes:\t<none>\n"));
        return;
    }
    sheet.block(&format!("{indent}Volumes:\n"));
    for volume in volumes {
        let name_indent = if indent.is_empty() { "" } else { " " };
        sheet.line(1, format!("{name_indent}{}:", volume.text("name")));
        source(volume, sheet);
    }
}

/// Describes the source of a Pod volume or PersistentVolume.
pub(super) fn source(volume: &Json, sheet: &mut Describer) {
    let source = volume.fields().iter().find(|(key, value)| key != "name" && value.is_object());
    let typed = source.and_then(|(field, source)| Some((field, source, type_of(field)?)));
    let Some((field, source, volume_type)) = typed else {
        sheet.line(2, "<unknown>");
        return;
    };

    sheet.field(2, "Type", volume_type);
    details(field, source, sheet);
}

/// Returns the description of the volume type that has this field.
fn type_of(field: &str) -> Option<&'static str> {
    Some(match field {
        "hostPath" => "HostPath (bare host directory volume)",
        "emptyDir" => "EmptyDir (a temporary directory that shares a pod's lifetime)",
        "secret" => "Secret (a volume populated by a Secret)",
        "configMap" => "ConfigMap (a volume populated by a ConfigMap)",
        "persistentVolumeClaim" => {
            "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)"
        }
        "projected" => "Projected (a volume that contains injected data from multiple sources)",
        "downwardAPI" => "DownwardAPI (a volume populated by information about the pod)",
        "nfs" => "NFS (an NFS mount that lasts the lifetime of a pod)",
        "csi" => "CSI (a Container Storage Interface (CSI) volume source)",
        "image" => "Image (a container image or OCI artifact)",
        "ephemeral" => {
            "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)"
        }
        "local" => "LocalVolume (a persistent volume backed by local storage on a node)",
        _ => return None,
    })
}

/// Describes the settings of a volume source.
fn details(field: &str, source: &Json, sheet: &mut Describer) {
    let flag = |key: &str| source.is(key).to_string();

    match field {
        "hostPath" => {
            sheet.field(2, "Path", source.text("path"));
            sheet.field(2, "HostPathType", source.text("type"));
        }
        "emptyDir" => {
            sheet.field(2, "Medium", source.text("medium"));
            sheet.field(2, "SizeLimit", or(&scalar(source.look("sizeLimit")), "<unset>"));
        }
        "secret" => {
            sheet.field(2, "SecretName", source.text("secretName"));
            sheet.field(2, "Optional", flag("optional"));
        }
        "configMap" => {
            sheet.field(2, "Name", source.text("name"));
            sheet.field(2, "Optional", flag("optional"));
        }
        "persistentVolumeClaim" => {
            sheet.field(2, "ClaimName", source.text("claimName"));
            sheet.field(2, "ReadOnly", flag("readOnly"));
        }
        "projected" => projected(source, sheet),
        "downwardAPI" => downward_api(source, sheet),
        "nfs" => {
            sheet.field(2, "Server", source.text("server"));
            sheet.field(2, "Path", source.text("path"));
            sheet.field(2, "ReadOnly", flag("readOnly"));
        }
        "csi" => csi(source, sheet),
        "image" => {
            sheet.field(2, "Reference", source.text("reference"));
            sheet.field(2, "PullPolicy", source.text("pullPolicy"));
        }
        "ephemeral" => {
            let claim = source.look("volumeClaimTemplate");
            sheet.field(2, "StorageClass", claim.text("spec.storageClassName"));
            super::storage::claim_spec(claim, 2, None, sheet);
        }
        "local" => sheet.field(2, "Path", source.text("path")),
        _ => {}
    }
}

fn downward_api(source: &Json, sheet: &mut Describer) {
    sheet.line(2, "Items:");
    for item in source.list("items") {
        let origin = or(item.text("fieldRef.fieldPath"), item.text("resourceFieldRef.resource"));
        sheet.line(3, format!("{origin} -> {}", item.text("path")));
    }
}

fn csi(source: &Json, sheet: &mut Describer) {
    sheet.field(2, "Driver", source.text("driver"));
    sheet.field(2, "FSType", source.text("fsType"));
    sheet.field_if(2, "VolumeHandle", source.text("volumeHandle"));
    sheet.field(2, "ReadOnly", source.is("readOnly").to_string());

    let attributes = source.map("volumeAttributes");
    if attributes.is_empty() {
        sheet.field(2, "VolumeAttributes", "<none>");
    }
    for (index, (key, value)) in attributes.into_iter().enumerate() {
        // Each attribute line is indented separately.
        let head = if index == 0 { "VolumeAttributes:" } else { "    " };
        sheet.line(2, format!("{head}\t    {key}={}", scalar(value)));
    }
}

fn projected(source: &Json, sheet: &mut Describer) {
    for part in source.list("sources") {
        if let Some(secret) = part.get("secret") {
            sheet.field(2, "SecretName", secret.text("name"));
            sheet.field(2, "Optional", secret.is("optional").to_string());
        } else if part.has("downwardAPI") {
            sheet.field(2, "DownwardAPI", "true");
        } else if let Some(map) = part.get("configMap") {
            sheet.field(2, "ConfigMapName", map.text("name"));
            sheet.field(2, "Optional", map.is("optional").to_string());
        } else if let Some(token) = part.get("serviceAccountToken") {
            let seconds = token.int("expirationSeconds").to_string();
            sheet.field(2, "TokenExpirationSeconds", seconds);
        }
    }
}
