//! Bindings for `web/package/course.js`, which does the file operations of `course build`.

use course::MemoryFiles;
use course::site::{Listing, OuterRules, Selection};
use wasm_bindgen::prelude::wasm_bindgen;

/// The files of a directory that belong to its course.
#[wasm_bindgen]
pub struct CourseSelection(Selection);

#[wasm_bindgen]
impl CourseSelection {
    /// Applies the ignore files. `texts` has an entry for each path, which may be empty unless it's an
    /// ignore file. The other two lists have the fields of each [`OuterRules`].
    #[wasm_bindgen(constructor)]
    pub fn new(
        paths: Vec<String>,
        texts: Vec<String>,
        outer_prefixes: Vec<String>,
        outer_texts: Vec<String>,
    ) -> CourseSelection {
        let files: MemoryFiles = paths.into_iter().zip(texts).collect();
        let outer = outer_prefixes.into_iter().zip(outer_texts);
        let outer: Vec<_> =
            outer.map(|(course_prefix, text)| OuterRules { course_prefix, text }).collect();
        CourseSelection(Selection::new(&files, &outer))
    }

    /// Returns the paths that aren't ignored.
    pub fn published(&self) -> Vec<String> {
        self.0.published.clone()
    }

    /// Returns lines that say what was left out.
    pub fn notes(&self, irregular: Vec<String>) -> Vec<String> {
        self.0.notes(&irregular)
    }
}

/// Throws if a course has no chapters, or mistakes in its `orrery.yaml`. May return a warning.
#[wasm_bindgen(js_name = validateCourse)]
pub fn validate(paths: Vec<String>, texts: Vec<String>) -> Result<Option<String>, String> {
    course::site::validate(&paths.into_iter().zip(texts).collect::<MemoryFiles>())
}

/// Returns the files of a new course, as alternating paths and texts.
#[wasm_bindgen(js_name = courseTemplate)]
pub fn template() -> Vec<String> {
    let files = course::template::FILES.into_iter();
    files.flat_map(|(path, text)| [path.to_owned(), text.to_owned()]).collect()
}

/// The guide to a course's scenes.
#[wasm_bindgen(getter_with_clone)]
pub struct CourseGuide {
    /// The pages, as alternating paths and texts.
    pub pages: Vec<String>,
    /// Lines for the command line.
    pub notes: Vec<String>,
}

/// The listing of a course's files.
#[wasm_bindgen]
#[derive(Default)]
pub struct CourseListing(Listing);

#[wasm_bindgen]
impl CourseListing {
    /// Creates an empty listing.
    #[wasm_bindgen(constructor)]
    pub fn new() -> CourseListing {
        CourseListing::default()
    }

    /// Adds a file, and returns the paths in the site to write it to.
    pub fn add(&mut self, path: &str, content: &[u8]) -> Vec<String> {
        self.0.add(path, content)
    }

    /// Returns a warning about each file or scene that has likely credentials.
    pub fn warnings(&self) -> Vec<String> {
        session::course_warnings(&self.0)
    }

    /// Plays the course's scenes, and writes their guide.
    pub fn guide(&mut self) -> CourseGuide {
        let guide = course::guide::course_guide(self.0.texts(), session::still::stages);
        self.0.has_guide = !guide.pages.is_empty();
        let pages = guide.pages.into_iter().flat_map(|(path, text)| [path, text]).collect();
        CourseGuide { pages, notes: guide.notes }
    }

    /// Returns the files to add to the built page, as alternating paths and texts.
    #[wasm_bindgen(js_name = siteFiles)]
    pub fn site_files(&self, page: &str) -> Result<Vec<String>, String> {
        let files =
            self.0.site_files(page).ok_or("the package's index.html has no module script")?;
        Ok(files.into_iter().flat_map(|(path, text)| [path, text]).collect())
    }
}
