//! Bindings for `web/package/course-check.js`, which reads the files for `course check`.

use course::{Check, MemoryFiles, disk, report};
use protocol::ChapterReport;
use wasm_bindgen::prelude::wasm_bindgen;

/// A course's files, and the results of playing them.
#[wasm_bindgen]
#[derive(Default)]
pub struct CourseCheck {
    files: MemoryFiles,
    reports: Vec<ChapterReport>,
}

#[wasm_bindgen]
impl CourseCheck {
    /// Creates a check without files.
    #[wasm_bindgen(constructor)]
    pub fn new() -> CourseCheck {
        CourseCheck::default()
    }

    /// Lists a file as unread if it's too large, and returns whether it is.
    #[wasm_bindgen(js_name = omitIfTooLarge)]
    pub fn omit_if_too_large(&mut self, path: &str, size_bytes: f64) -> bool {
        let Some(reason) = disk::size_error(path, size_bytes as u64) else { return false };
        self.files.add(path, Err(reason));
        true
    }

    /// Adds a file.
    pub fn add(&mut self, path: &str, content: &[u8]) {
        self.files.add(path, Ok(disk::decode(path, content)));
    }

    /// Plays every chapter, and returns the report.
    pub fn play(&mut self, is_json: bool) -> Result<String, String> {
        let mut check = Check::new(&self.files)?;
        while check.step() {}
        self.reports = check.reports().to_vec();

        if is_json {
            return Ok(report::json(&self.reports) + "\n");
        }
        let chapters: String = self.reports.iter().map(report::chapter).collect();
        Ok(chapters + &report::summary(&self.reports))
    }

    /// Returns whether the course has passed, by its verdicts or else by its commands.
    #[wasm_bindgen(js_name = hasPassed)]
    pub fn has_passed(&self, by_verdicts: bool) -> bool {
        if by_verdicts {
            report::verdicts_pass(&self.reports)
        } else {
            report::commands_pass(&self.reports)
        }
    }
}
