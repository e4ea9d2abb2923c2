//! The PVCs, and the files that Pods ask to have shown.

use api::apps::v1::Deployment;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod, PodSpec};
use api::meta::v1::ObjectMeta;
use api::object::Key;
use base::Str;
use protocol::Item;
use protocol::model::shop::{File, Part};

use super::{Scope, part};
use crate::diagrams::DiagramContext;
use crate::diagrams::bounded::{dropped_item, listing, truncate};
use crate::item::{key_of, of_object};

/// The annotation with the path of the file to show.
const SHOW_FILE: &str = "orrery.dev/show-file";
/// The maximum number of PVCs, of a file's lines, and of a line's characters that are sent.
const CLAIMS_MAX: usize = 4;
const LINES_MAX: usize = 8;
const LINE_CHARS_MAX: usize = 80;

/// A file to show that is on a PVC.
struct ClaimedFile<'a> {
    claim: &'a Str,
    /// The path in the container.
    path: &'a str,
    /// The path from the top of the volume.
    inner_path: String,
    /// The Pod's node, or empty for a template.
    node: &'a str,
}

/// Returns the file that a Pod shows, unless that is on a PVC.
pub fn in_pod(cx: &DiagramContext<'_>, pod: &Pod) -> Option<File> {
    let path = pod.metadata.annotations.text(SHOW_FILE)?;
    if claimed_file(&pod.metadata, &pod.spec).is_some() {
        return None;
    }

    let names = pod.spec.containers.iter().map(|container| &container.name);
    let running: Vec<_> = names.filter_map(|name| cx.facts.container(pod, name)).collect();
    if running.is_empty() {
        return Some(File { path: path.into(), ..File::default() });
    }
    Some(file(path, running.iter().find_map(|container| container.file_text(path))))
}

/// Returns the keys of a Pod's PVCs.
pub fn claim_keys(pod: &Pod) -> Vec<protocol::Key> {
    let sources = pod.spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref());
    let keys = sources.map(|it| Key::new(pod.metadata.namespace.clone(), it.claim_name.clone()));
    keys.map(|key| key_of(<PersistentVolumeClaim as api::Kind>::INFO, &key)).collect()
}

/// Returns the namespace's PVCs, each with the file that is shown on it.
pub fn claims(cx: &DiagramContext<'_>, scope: &Scope<'_>) -> Vec<Item> {
    let namespace = &scope.key.namespace;
    let mut claims: Vec<_> = cx.world.within::<PersistentVolumeClaim>(namespace).collect();
    let dropped = truncate(&mut claims, CLAIMS_MAX, |_| false, |_| false);

    // The templates keep a file in view between one Pod and the next.
    let templates = cx.world.within::<Deployment>(namespace).map(|(_, it)| &it.spec.template);
    let of_pods = scope.pods.iter().filter_map(|pod| claimed_file(&pod.metadata, &pod.spec));
    let of_templates = templates.filter_map(|it| claimed_file(&it.metadata, &it.spec));
    let shown: Vec<ClaimedFile<'_>> = of_pods.chain(of_templates).collect();

    let mut items = Vec::new();
    for (key, claim) in claims {
        let file = shown.iter().find(|it| *it.claim == key.name).map(|it| read(cx, claim, it));
        let model = part(Part::Claim { file });
        items.push(Item { model, is_deletable: false, ..of_object(claim, key) });
    }
    items.extend(dropped_item(None, dropped, listing("PersistentVolumeClaim", namespace, "")));
    items
}

/// Reads a file from a PVC's volume.
fn read(cx: &DiagramContext<'_>, claim: &PersistentVolumeClaim, shown: &ClaimedFile<'_>) -> File {
    let volume = cx.world.get::<PersistentVolume>(&Key::new("", claim.spec.volume_name.clone()));
    let text_on = |node: &str| cx.facts.text_on(volume?, node, &shown.inner_path);

    // A directory of a host is on one of the nodes, even while no Pod is there.
    let text = if shown.node.is_empty() {
        cx.world.keys("Node").find_map(|node| text_on(&node.name))
    } else {
        text_on(shown.node)
    };
    file(shown.path, text)
}

/// Returns the file that a Pod or a template shows, if its innermost mount is that of a PVC.
fn claimed_file<'a>(meta: &'a ObjectMeta, spec: &'a PodSpec) -> Option<ClaimedFile<'a>> {
    let path = meta.annotations.text(SHOW_FILE)?;
    let mounts = spec.containers.iter().flat_map(|container| &container.volume_mounts);
    let containing = mounts.filter_map(|mount| {
        let rest = path.strip_prefix(mount.mount_path.trim_end_matches('/'))?;
        (rest.is_empty() || rest.starts_with('/')).then_some((mount, rest))
    });
    let (mount, rest) = containing.min_by_key(|(_, rest)| rest.len())?;

    let volume = spec.volumes.iter().find(|volume| volume.name == mount.name)?;
    let claim = &volume.persistent_volume_claim.as_ref()?.claim_name;
    let inner_path = format!("{}{rest}", mount.sub_path).trim_start_matches('/').to_owned();
    Some(ClaimedFile { claim, path, inner_path, node: &spec.node_name })
}

/// Returns a file with the last lines of a text. One that doesn't exist has none.
fn file(path: &str, text: Option<&Str>) -> File {
    let text = text.map_or("", Str::as_str);
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();

    let earlier = lines.len().saturating_sub(LINES_MAX);
    let last = lines[earlier..].iter().map(|line| line.chars().take(LINE_CHARS_MAX).collect());
    File { path: path.into(), lines: Some(last.collect()), earlier_lines: earlier as u32 }
}
