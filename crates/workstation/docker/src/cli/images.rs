//! Lists, tags and removes local images.

use std::sync::Arc;

use runtime::Image;
use runtime::registry::pushed::repository_name;

use super::format::{self, Column, age, short_id};
use super::{Args, Command, containers};
use crate::build::source::Ignore;
use crate::containers::LocalContainer;
use crate::store::{self, built, familiar};
use crate::{Error, Result};

const NONE: &str = "<none>";

pub fn list(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    const COLUMNS: [Column; 6] = [
        ("Repository", "REPOSITORY"),
        ("Tag", "TAG"),
        ("Digest", "DIGEST"),
        ("ID", "IMAGE ID"),
        ("CreatedSince", "CREATED"),
        ("Size", "SIZE"),
    ];
    let mut patterns: Vec<&str> = args.operands.iter().map(|name| familiar(name)).collect();
    for filter in args.all("filter") {
        match filter.split_once('=') {
            Some(("reference", pattern)) => patterns.push(pattern),
            Some(("dangling", "true")) => patterns.push(NONE),
            _ => {
                return Err(Error::not_simulated(format!(
                    "the filter \"{filter}\" is invalid or not simulated"
                )));
            }
        }
    }
    let wanted = Ignore::parse(&patterns.join("\n"))?;

    let created =
        |image: &Image| built(image).history.last().map(|layer| layer.created).unwrap_or_default();
    let mut images: Vec<&Arc<Image>> = command.store.images.values().collect();
    base::sort::by_key(&mut images, |image| -created(image).0);

    let mut rows = Vec::new();
    for image in images {
        for [repository, tag, digest] in names(command, image) {
            if patterns.is_empty()
                || wanted.matches(&repository)
                || wanted.matches(&format!("{repository}:{tag}"))
            {
                let since = age(command.call.now - created(image)) + " ago";
                rows.push(vec![
                    repository,
                    tag,
                    digest,
                    short_id(&built(image).id, args),
                    since,
                    format::size(image.size as u64),
                ]);
            }
        }
    }
    command.out =
        format::table(&COLUMNS, rows, if args.is("digests") { "" } else { "Digest" }, args)?;
    Ok(())
}

/// Returns the repository, tag and digest for each row of an image.
fn names(command: &Command<'_, '_>, image: &Image) -> Vec<[String; 3]> {
    let tags = command.store.tags_of(image);
    if tags.is_empty() {
        return vec![[NONE; 3].map(String::from)];
    }

    let references = tags.iter().filter_map(|name| store::reference(name).ok());
    let cells = references.map(|reference| {
        let digest = if is_in_registry(command, image, &reference) {
            built(image).digest()
        } else {
            NONE.into()
        };
        let tag = if reference.tag.is_empty() { NONE } else { &reference.tag };
        [familiar(&repository_name(&reference)).into(), tag.into(), digest]
    });
    cells.collect()
}

/// Returns whether an image was pushed to a repository or pulled from it, which gives it a digest.
pub fn is_in_registry(command: &Command<'_, '_>, image: &Image, name: &runtime::Reference) -> bool {
    let pushed = &command.store.registry.pushed;
    let manifest = format!("{}@{}", repository_name(name), built(image).digest());
    pushed.manifests.contains_key(manifest.as_str()) || !pushed.local_tags.contains(&name.full())
}

pub fn history(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    const COLUMNS: [Column; 4] = [
        ("ID", "IMAGE"),
        ("CreatedSince", "CREATED"),
        ("CreatedBy", "CREATED BY"),
        ("Size", "SIZE"),
    ];
    let image = command.store.find(&args.operands[0])?;
    let width = if args.is("no-trunc") { usize::MAX } else { 45 };

    let rows = built(&image).history.iter().rev().map(|layer| {
        vec![
            if layer.id == built(&image).id {
                short_id(&layer.id, args)
            } else {
                "<missing>".into()
            },
            age(command.call.now - layer.created) + " ago",
            format::truncate(&layer.created_by, width),
            format::size(layer.bytes),
        ]
    });
    command.out = format::table(&COLUMNS, rows.collect(), "", args)?;
    Ok(())
}

pub fn tag(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let image = command.store.find(&args.operands[0])?;
    command.store.tag(&image, &[store::reference(&args.operands[1])?])
}

fn user_of<'a>(command: &'a Command<'_, '_>, image: &Image) -> Option<&'a LocalContainer> {
    command
        .containers
        .all
        .iter()
        .find(|container| built(container.launch.image()).id == built(image).id)
}

pub fn remove(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.for_each(args, &|command, name| {
        let image = command.store.find(name)?;
        let has_other_tags = command.store.tags_of(&image).len() > 1;
        if let Some(tag) = command.store.find_tag(name).filter(|_| has_other_tags) {
            untag(command, &tag);
            return Ok(());
        }

        let conflict = match user_of(command, &image) {
            Some(container) => Some(format!("container {} is using its referenced image", &container.id[..12])),
            None => has_other_tags.then(|| "image is referenced in multiple repositories".into()),
        };
        if let Some(why) = conflict.filter(|_| !args.is("force")) {
            return Err(format!("Error response from daemon: conflict: unable to delete {name} (must be forced) - {why}").into());
        }
        delete(command, &image);
        Ok(())
    })
}

fn untag(command: &mut Command<'_, '_>, tag: &str) {
    command.store.tags.remove(tag);
    command.print(&format!("Untagged: {}", familiar(tag)));
}

fn delete(command: &mut Command<'_, '_>, image: &Image) {
    command.store.tags_of(image).iter().for_each(|tag| untag(command, tag));
    command.store.images.remove(&built(image).id);
    command.print(&format!("Deleted: sha256:{}", built(image).id));
}

pub fn prune(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    for image in command.store.images.clone().values() {
        if user_of(command, image).is_none()
            && (args.is("all") || command.store.tags_of(image).is_empty())
        {
            delete(command, image);
        }
    }
    Ok(())
}

pub fn prune_cache(command: &mut Command<'_, '_>, _: &Args) -> Result<()> {
    let bytes_before = command.store.layer_bytes();
    command.store.cache.clear();
    let freed = format::size(bytes_before - command.store.layer_bytes());
    command.print(&format!("Total reclaimed space: {freed}"));
    Ok(())
}

pub fn prune_all(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    containers::prune(command, args)?;
    super::networks::prune(command);
    prune(command, args)?;
    prune_cache(command, args)
}
