//! The parts of a course's static site that the binary and the npm package both need: which files are
//! published, their listing, and a start page that opens it.

mod selection;

use api::Json;
use scenario::credentials::counts_by_name;
use sha2::{Digest as _, Sha256};
use terminal::hidden_files::visible_copy;

use crate::files::{Files, MemoryFiles, has_extension};
use crate::outline::{is_sidebar, site_inferences};
pub use selection::{OuterRules, Selection};

/// The site's folder for the course's files.
pub const COURSE_FOLDER: &str = "course";
/// The name of the listing in that folder.
pub const LISTING_FILE: &str = "orrery-files.json";
/// The folders that are never part of a course.
pub const SKIPPED_FOLDERS: [&str; 2] = [".git", "node_modules"];

/// The script is a file, because the page's Content-Security-Policy forbids inline ones.
const SCRIPT_TAG: &str = "<script src=\"./open-course.js\"></script>\n";
const SCRIPT: &str = "// Opens this site's course, unless the address names something else.\n\
    if (!location.hash) history.replaceState(null, \"\", \"#from/\" + new URL(\"course/orrery-files.json\", location.href));\n";
/// Tells the page which course to show the link to the site's own guide in.
const GUIDE_SCRIPT: &str = "globalThis.orreryCourseWithGuide = new URL(\"course/orrery-files.json\", location.href).href;\n";
/// The tag in `index.html` before which the script is inserted.
const PAGE_SCRIPT: &str = "<script type=\"module\"";
/// The length of a Git commit's hash, which the content hash stands in for.
const HASH_BYTES: usize = 20;

/// Checks that a course has chapters, and that its `orrery.yaml` has no mistakes. Returns warnings
/// about the files that the page doesn't list.
pub fn validate(files: &dyn Files) -> Result<Option<String>, String> {
    let outline = crate::outline(files);
    if outline.chapters.is_empty() {
        return Err(i18n::t!("course-no-chapters").into());
    }
    crate::scenario(files)?;

    let messages = outline.omission.into_iter().chain(crate::Outline::unlisted(files));
    let warnings: Vec<String> = messages.map(|message| format!("warning: {message}")).collect();
    Ok((!warnings.is_empty()).then(|| warnings.join("\n")))
}

/// The list of a site's course files, which the page reads in place of a repository's.
#[derive(Default)]
pub struct Listing {
    /// Whether the site has a [guide](crate::guide::course_guide) to the course's scenes.
    pub has_guide: bool,
    files: Vec<Json>,
    hash: Sha256,
    /// The course for its outline, which reads only pages and configuration. Other files are empty.
    texts: MemoryFiles,
}

impl Listing {
    /// Adds a file, and returns the paths in the site to write it to. The order counts for the hash.
    pub fn add(&mut self, path: &str, content: &[u8]) -> Vec<String> {
        self.hash.update(format!("{path}\0{}\0", content.len()));
        self.hash.update(content);

        let mut file = Json::object();
        file.set("path", path);
        file.set("size", Json::Int(content.len() as i64));
        self.files.push(file);

        let is_read = crate::may_be_markdown(path)
            || has_extension(path, &["yaml", "yml", "toml", "json"])
            || is_sidebar(path);
        self.texts.add(path, Ok(if is_read { manifest::decode(content) } else { String::new() }));

        // The pages of earlier releases ask only for the hidden name.
        let copies = [path.to_owned()].into_iter().chain(visible_copy(path));
        copies.map(|copy| format!("{COURSE_FOLDER}/{copy}")).collect()
    }

    /// Returns the course's pages and configuration, which include its scenes.
    pub fn texts(&self) -> &MemoryFiles {
        &self.texts
    }

    /// Returns a line for the command line about each file whose name suggests credentials, unless
    /// it has only manifests.
    pub fn warnings(&self) -> Vec<String> {
        let paths = self.files.iter().filter_map(|file| file.get("path")?.as_str());
        let warn = |path: &str| {
            format!(
                "warning: {path} is published, and such files often hold credentials; \
                 to leave it out, add it to .gitignore"
            )
        };
        let text = |path: &str| self.texts.read(path).unwrap_or_default();
        paths.filter(|path| counts_by_name(path, &text(path))).map(warn).collect()
    }

    /// Returns the paths and texts of the files to add to the built page, whose `index.html` is `page`.
    /// Returns `None` if that isn't a built page.
    pub fn site_files(&self, page: &str) -> Option<Vec<(String, String)>> {
        let page = page.replace(SCRIPT_TAG, "");
        let (head, rest) = page.split_at(page.find(PAGE_SCRIPT)?);

        let mut listing = Json::object();
        listing.set("commit", base::bytes::hex(&self.hash.clone().finalize()[..HASH_BYTES]));
        listing.set("files", Json::Array(self.files.clone()));
        if let Some(inferences) = site_inferences(&self.texts) {
            listing.set("inferences", inferences.as_str());
        }

        Some(vec![
            (format!("{COURSE_FOLDER}/{LISTING_FILE}"), format!("{listing}\n")),
            ("index.html".into(), format!("{head}{SCRIPT_TAG}{rest}")),
            (
                "open-course.js".into(),
                [SCRIPT, if self.has_guide { GUIDE_SCRIPT } else { "" }].concat(),
            ),
            // Without this file, GitHub Pages converts Markdown and hides names that start with `_`.
            (".nojekyll".into(), String::new()),
        ])
    }
}
