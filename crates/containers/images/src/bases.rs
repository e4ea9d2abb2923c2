//! The base systems of images, from `content/data/images/bases.yaml`.

use std::sync::OnceLock;

use base::Str;

use crate::read::{self, Result, Value};

/// The names of the base systems, in file order. The last is the default.
pub const NAMES: [&str; 3] = ["busybox", "alpine", "debian"];

/// The operating system that an image is built on.
#[derive(Debug, PartialEq)]
pub struct Base {
    /// The last path segments of the images that use it, unless their description says otherwise.
    images: Vec<Str>,
    /// A part of the tag that selects it for other images.
    tag_contains: Option<Str>,
    /// The directories.
    pub directories: Vec<Str>,
    /// The files, by absolute path.
    pub files: Vec<(Str, Str)>,
    missing_tools: Vec<Str>,
    /// The only images that `missing_tools` applies to, because others may have installed them.
    missing_only_in: Option<Vec<Str>>,
    /// The prompt of `sh`.
    pub prompt: Str,
    /// The prompt of bash, if it differs.
    pub bash_prompt: Option<Str>,
}

/// Returns the base systems, in the order of [`NAMES`].
pub fn all() -> &'static [Base] {
    static BASES: OnceLock<Vec<Base>> = OnceLock::new();
    BASES.get_or_init(|| {
        let bases = read::built_in(assets::text("images/bases.yaml"), |value| value.map(base));
        assert!(bases.iter().map(|(name, _)| name.as_str()).eq(NAMES));
        bases.into_iter().map(|(_, base)| base).collect()
    })
}

/// Returns the position of the base system that an image's last path segment selects, if any.
pub fn of_name(image: &str) -> Option<usize> {
    all().iter().position(|base| base.images.iter().any(|name| name == image))
}

/// Returns the position of the base system that a tag selects, or else of the default one.
pub fn of_tag(tag: &str) -> usize {
    let is_selected =
        |base: &Base| base.tag_contains.as_deref().is_some_and(|part| tag.contains(part));
    all().iter().position(is_selected).unwrap_or(NAMES.len() - 1)
}

impl Base {
    /// Returns whether an image, given by its last path segment, doesn't get a tool from this system.
    pub fn lacks(&self, image: &str, tool: &str) -> bool {
        self.missing_tools.iter().any(|name| name == tool)
            && self
                .missing_only_in
                .as_ref()
                .is_none_or(|names| names.iter().any(|name| name == image))
    }
}

fn base(value: &Value<'_>) -> Result<Base> {
    let mut fields = value.fields()?;
    let base = Base {
        images: fields.or_default("images", read::texts)?,
        tag_contains: fields.get("tagContains", read::text)?,
        directories: fields.or_default("directories", |value| value.list(read::absolute_path))?,
        files: fields.or_default("files", read::files)?,
        missing_tools: fields.or_default("missingTools", read::texts)?,
        missing_only_in: fields.get("missingOnlyIn", read::texts)?,
        prompt: fields.or_default("prompt", read::text)?,
        bash_prompt: fields.get("bashPrompt", read::text)?,
    };
    fields.finish(&["prompt"])?;
    Ok(base)
}
