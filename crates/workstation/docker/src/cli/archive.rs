//! `docker save` and `docker load`.
//!
//! An archive has Docker's layout or that of OCI, with the configuration and the added files. It lacks the base
//! image, so only the run that wrote it can load it. A file counts the base image in its size, and stdout can't.

use std::sync::Arc;

use api::Json;
use archives::gzip;
use archives::tar::{self, Member};
use kubectl::json_ext::{JsonExt, object};
use runtime::registry::hex;
use runtime::{Image, Reference};
use shell::files::Node;

use super::{Args, Command, inspect};
use crate::build::IMAGE_BYTES_MAX;
use crate::store::{self, Store, built, familiar};
use crate::{Engine, Error, Result};

/// An image in an archive, with its names.
type Archived = (Arc<Image>, Vec<Reference>);

/// The annotation with an image's name in an OCI index.
const NAME_ANNOTATION: &str = "org.opencontainers.image.ref.name";

/// The layout of an archive.
#[derive(Clone, Copy)]
pub enum Format {
    Docker,
    Oci,
}

fn pack(members: &[Member]) -> String {
    base::bytes::text(&tar::pack(members))
}

pub fn save(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    if args.text("output").is_none() && command.call.ask.tty {
        return Err("cowardly refusing to save to a terminal. Use the -o flag or redirect".into());
    }
    let format = match args.text("format") {
        None | Some("docker-archive") => Format::Docker,
        Some("oci-archive") => Format::Oci,
        Some(other) => {
            return Err(Error::not_simulated(format!("--format {other} is not simulated")));
        }
    };

    let mut images = Vec::new();
    for name in &args.operands {
        let tag = command.store.find_tag(name).map(|tag| store::reference(&tag)).transpose()?;
        let mut names: Vec<Reference> = tag.into_iter().collect();
        if command.call.ask.words[0] == "podman" {
            names.extend(podman_name(command.store, names.first()));
        }
        images.push((command.store.find(name)?, names));
    }
    write(command, &images, format, args.text("output"))
}

/// Returns the name that Podman gives an image which the user has tagged without a registry.
fn podman_name(store: &Store, tag: Option<&Reference>) -> Option<Reference> {
    let tag = tag.filter(|tag| tag.registry == "docker.io")?.full();
    let is_own = store.registry.pushed.local_tags.contains(&tag);
    Reference::parse(&format!("localhost/{}", familiar(&tag))).ok().filter(|_| is_own)
}

/// Writes an archive to a file, or else to stdout.
pub fn write(
    command: &mut Command<'_, '_>,
    images: &[Archived],
    format: Format,
    path: Option<&str>,
) -> Result<()> {
    let mut members: Vec<Member> = Vec::new();
    let mut entries = Vec::new();
    let mut base_bytes = 0;
    for (image, names) in images {
        let id = &built(image).id;
        let layer = hex(&blob(id));
        if members.iter().all(|member| member.name != blob(id)) {
            let files = built(image).files.iter();
            let files: Vec<Member> = files
                .map(|(path, node)| Member { name: path.to_string(), node: node.clone() })
                .collect();
            members.push(file(&blob(id), object([("config", inspect::config(image))]).to_string()));
            members.push(file(&blob(&layer), pack(&files)));
            base_bytes +=
                (image.size as u64).saturating_sub(shell::files::size(&built(image).files));
        }

        match format {
            Format::Docker => entries.push(object([
                ("Config", blob(id).into()),
                ("RepoTags", names.iter().map(|name| Json::from(familiar(&name.full()))).collect()),
                ("Layers", vec![Json::from(blob(&layer))].into()),
            ])),
            Format::Oci => entries.extend(add_oci_manifest(id, &layer, names, &mut members)),
        }
        command.store.saved.insert(id.clone(), image.clone());
    }

    match format {
        Format::Docker => members.push(file("manifest.json", format!("{}\n", Json::from(entries)))),
        Format::Oci => {
            let index = object([("schemaVersion", Json::Int(2)), ("manifests", entries.into())]);
            members.push(file("index.json", index.to_string()));
            members.push(file("oci-layout", r#"{"imageLayoutVersion":"1.0.0"}"#.into()));
        }
    }

    let Some(path) = path else {
        command.out = pack(&members);
        return Ok(());
    };
    let path = command.path(path);
    let written = command.call.files.write_more(&path, &pack(&members), base_bytes, false);
    written.map_err(|why| format!("failed to save image: {path}: {why}").into())
}

/// Adds an image's manifest to an OCI archive, and returns its entries for the index.
fn add_oci_manifest(
    id: &str,
    layer: &str,
    names: &[Reference],
    members: &mut Vec<Member>,
) -> Vec<Json> {
    let descriptor = |kind: &str, digest: &str| {
        object([
            ("mediaType", format!("application/vnd.oci.image.{kind}").into()),
            ("digest", format!("sha256:{digest}").into()),
        ])
    };
    let manifest = object([
        ("schemaVersion", Json::Int(2)),
        ("config", descriptor("config.v1+json", id)),
        ("layers", vec![descriptor("layer.v1.tar", layer)].into()),
    ]);
    let digest = hex(layer);
    members.push(file(&blob(&digest), manifest.to_string()));

    let mut entries = vec![descriptor("manifest.v1+json", &digest); names.len().max(1)];
    for (entry, name) in entries.iter_mut().zip(names) {
        entry.entry("annotations").set(NAME_ANNOTATION, name.full().to_string());
    }
    entries
}

fn blob(digest: &str) -> String {
    format!("blobs/sha256/{}", digest.trim_start_matches("sha256:"))
}

fn file(name: &str, text: String) -> Member {
    Member { name: name.into(), node: Node::file(text) }
}

pub fn load(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let contents = match args.text("input") {
        Some(path) => command.read(path)?,
        None if command.awaits_stdin() => return Ok(()),
        None => {
            command.call.ask.stdin.ok_or("requested load from stdin, but stdin is empty")?.into()
        }
    };

    for (image, names) in read(command.store, &contents)? {
        command.store.add(&image, &names)?;
        match names.first() {
            Some(name) => command.print(&format!("Loaded image: {}", familiar(&name.full()))),
            None => command.print(&format!("Loaded image ID: sha256:{}", built(&image).id)),
        }
    }
    Ok(())
}

impl Engine {
    /// Returns the images in an archive of `docker save`, each with its names.
    pub fn read_archive(&self, contents: &str) -> Result<Vec<Archived>> {
        read(&self.store, contents)
    }
}

fn read(store: &Store, contents: &str) -> Result<Vec<Archived>> {
    let mut data = base::bytes::bytes(contents);
    if gzip::has_signature(&data) {
        data =
            gzip::decompress(&data, 2 * IMAGE_BYTES_MAX as usize).map_err(|why| why.to_string())?;
    }
    let (members, _) = tar::members(&data);
    let json = |name: &str| {
        let member = members.iter().find(|member| member.name == name)?;
        Json::parse(member.node.text()?.as_bytes()).ok()
    };

    let mut images = Vec::new();
    let mut add = |config: &str, names: Vec<&str>| -> Result<()> {
        let image = store.saved.get(base::path::base_name(config)).ok_or_else(|| {
            Error::not_simulated(
                "the simulator loads only archives that `docker save` wrote in this run",
            )
        })?;
        let names = names.into_iter().map(store::reference).collect::<Result<_>>()?;
        images.push((image.clone(), names));
        Ok(())
    };

    if let Some(manifest) = json("manifest.json") {
        for entry in manifest.items() {
            add(
                entry.text("Config"),
                entry.list("RepoTags").iter().filter_map(Json::as_str).collect(),
            )?;
        }
    } else {
        let index = json("index.json")
            .ok_or("the file isn't an image archive: it has no valid manifest.json")?;
        for entry in index.list("manifests") {
            let manifest = json(&blob(entry.text("digest"))).unwrap_or_default();
            let config = manifest.at(&["config", "digest"]).and_then(Json::as_str);
            let name = entry.at(&["annotations", NAME_ANNOTATION]).and_then(Json::as_str);
            add(&blob(config.unwrap_or_default()), name.into_iter().collect())?;
        }
    }
    Ok(images)
}
