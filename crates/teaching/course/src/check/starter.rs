//! Writes a starter `orrery.yaml` from what a check found.

use std::sync::Arc;

use api::Json;
use base::{BTreeMap, BTreeSet};
use runtime::{ImageRegistry, Reference};

use super::Check;
use crate::files::{FileIndex, is_among};
use crate::settings::{Settings, scenario_fields};

const HEADER: &str = "# yaml-language-server: $schema=https://orrery.example/course.schema.json\n\
    # Settings for Orrery. Save this file as orrery.yaml in the course's folder.\n\
    # For completion in your editor, replace orrery.example with the address of your Orrery site.\n";
const VARIABLES_COMMENT: &str =
    "  # Give a placeholder a value if it's the same for every student.\n";
const IMAGES_COMMENT: &str = "# Orrery guesses what these images do. To replace a guess, uncomment the entry and complete it.\n\
    # Only the listed tags can be pulled, so remove any that the course means to fail.\n";
const ROUTE: &str = r#"{path: /, body: "Hello from {{host}}, version {{tag}}"}"#;

/// Returns the file. It keeps the course's current settings, and changes nothing until it's edited.
pub(super) fn write(check: &Check) -> String {
    let settings = Settings::read(&FileIndex::new(&check.files));
    let mut fields = scenario_fields(&check.files).unwrap_or(Json::object());
    let described_images = fields.remove("images").filter(|images| !images.items().is_empty());

    let mut text = format!("{HEADER}{}\ncourse:\n", manifest::to_yaml(&fields));
    text += &format!("  title: {}\n  chapters:\n", quote(&check.title));
    for chapter in &check.chapters {
        let configured = settings.chapters.iter().find(|entry| entry.path == chapter.path);
        let path = quote(&chapter.path);
        text += &match configured.filter(|entry| !entry.title.is_empty()) {
            Some(entry) => format!("  - {{path: {path}, title: {}}}\n", quote(&entry.title)),
            None => format!("  - {path}\n"),
        };
    }

    if !settings.variables.is_empty() || !check.placeholders.is_empty() {
        text += &format!("{VARIABLES_COMMENT}  variables:\n");
    }
    for (name, value) in &settings.variables {
        text += &format!("    {}: {}\n", quote(name), quote(value));
    }
    let mut placeholders: Vec<(&String, &usize)> = check.placeholders.iter().collect();
    base::sort::by_key(&mut placeholders, |(_, count)| usize::MAX - **count);
    for (name, _) in placeholders {
        text += &format!("    # {}: \"\"\n", quote(name));
    }

    let unknown_images = unknown_images(check);
    if described_images.is_some() || !unknown_images.is_empty() {
        text += "\nimages:\n";
        text += &described_images.as_ref().map(manifest::to_yaml).unwrap_or_default();
    }
    if !unknown_images.is_empty() {
        text += IMAGES_COMMENT;
    }
    text + &unknown_images
}

/// How a course uses the images of one repository.
#[derive(Clone, Default)]
struct Usage {
    tags: BTreeSet<String>,
    ports: BTreeSet<i32>,
}

/// Returns a commented entry for each repository that neither the catalog nor the course describes.
fn unknown_images(check: &Check) -> String {
    let mut registry = ImageRegistry::default();
    registry.add(&check.player.cluster().config().images);

    let mut repositories: BTreeMap<&str, Usage> = BTreeMap::new();
    for (name, ports) in &check.player.images {
        let Ok(reference) = Reference::parse(name) else { continue };
        if Arc::ptr_eq(registry.find(&reference), &registry.unknown()) {
            let tagged = name.split('@').next().unwrap_or_default();
            let repository = tagged.strip_suffix(&format!(":{}", reference.tag)).unwrap_or(tagged);

            let usage = repositories.entry(repository).or_default();
            usage.tags.extend((!reference.tag.is_empty()).then(|| reference.tag.to_string()));
            usage.ports.extend(ports.iter().copied());
        }
    }
    repositories.iter().map(|(repository, usage)| image_entry(repository, usage)).collect()
}

fn image_entry(repository: &str, usage: &Usage) -> String {
    let tags: Vec<String> = usage.tags.iter().map(|tag| quote(tag)).collect();
    let ports: Vec<String> = usage.ports.iter().map(i32::to_string).collect();

    let mut entry = format!("# - name: {}\n#   complete: false\n", quote(repository));
    if !tags.is_empty() {
        entry += &format!("#   tags: [{}]\n", tags.join(", "));
    }

    // Without a declared port, the image may not be a server.
    if ports.is_empty() {
        entry + &format!("#   # listens: [8080]\n#   # routes: [{ROUTE}]\n")
    } else {
        entry + &format!("#   listens: [{}]\n#   routes:\n#   - {ROUTE}\n", ports.join(", "))
    }
}

/// Quotes a string unless it's plainly a name or a path.
fn quote(text: &str) -> String {
    let is_plain = text.starts_with(char::is_alphabetic)
        && !is_among(&text.to_lowercase(), "y n yes no on off true false null")
        && text.chars().all(|c| c.is_alphanumeric() || "/.-_".contains(c));
    if is_plain { text.to_owned() } else { Json::from(text).to_string() }
}
