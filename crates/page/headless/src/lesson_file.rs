//! Bindings for `web/package/lesson.js`, which checks lesson and scene files and makes their links.

use scenario::{InputKind, Kind, Origin, Scenario, Share};
use wasm_bindgen::prelude::wasm_bindgen;

/// The text of a lesson, scene or scenario file, or of manifests.
#[wasm_bindgen]
pub struct LessonFile(String);

/// The result of [`LessonFile::check`].
#[wasm_bindgen(getter_with_clone)]
pub struct LessonReport {
    /// What makes the file invalid.
    pub problems: Vec<String>,
    /// What its author should look at anyway.
    pub warnings: Vec<String>,
}

#[wasm_bindgen]
impl LessonFile {
    /// Decodes a file.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<LessonFile, String> {
        manifest::read_text(bytes).map(LessonFile).map_err(|error| error.to_string())
    }

    /// Returns the relative path in the file's `base` field.
    pub fn base(&self) -> Option<String> {
        lessons::join(&self.0, |path| Err(path.to_owned())).err()
    }

    /// Merges in the file that [`LessonFile::base`] names.
    pub fn inherit(&mut self, bytes: &[u8]) -> Result<(), String> {
        self.0 = lessons::join(&self.0, |_| LessonFile::new(bytes).map(|file| file.0))?;
        Ok(())
    }

    /// Returns whether the file is meant to be a lesson or a scene.
    #[wasm_bindgen(js_name = hasSteps)]
    pub fn has_steps(&self) -> bool {
        scenario::is_scene(&self.0) || matches!(scenario::classify(&self.0), InputKind::Lesson)
    }

    /// Plays a scene, or a lesson's solutions.
    pub fn check(&self) -> Result<LessonReport, String> {
        let (validation, warnings) = if scenario::is_scene(&self.0) {
            let check = session::check_scene(&self.0)?;
            (check.validation, check.warnings)
        } else if self.parse()?.kind == Kind::Lesson {
            (scenario::validate(&self.0).map_err(|error| error.to_string())?, Vec::new())
        } else {
            return Err(
                "this scenario has no \"scene\" section, so there is nothing to check".into()
            );
        };

        Ok(LessonReport {
            problems: validation.findings.iter().map(ToString::to_string).collect(),
            warnings: warnings.iter().map(ToString::to_string).collect(),
        })
    }

    /// Returns the URL fragment of a link that opens the file.
    pub fn link(&self) -> Result<String, String> {
        Share::new(self.origin()?).to_link().ok_or_else(|| {
            "the file is too long for a link; publish it and open it by address".into()
        })
    }

    /// Returns a warning that calls the file `path`, if its link has likely credentials.
    #[wasm_bindgen(js_name = linkWarning)]
    pub fn link_warning(&self, path: &str) -> Result<Option<String>, String> {
        Ok(session::link_warning(path, &self.origin()?))
    }

    fn origin(&self) -> Result<Origin, String> {
        match scenario::classify(&self.0) {
            InputKind::Manifests => Ok(Origin::of_manifests(&self.0)?),
            InputKind::Export => {
                Err("this is an export from a cluster, which can hold credentials; \
                                      drop it on the page to import it, and then choose Share"
                    .into())
            }
            _ => self.parse().map(|_| Origin::File(self.0.as_str().into())),
        }
    }

    fn parse(&self) -> Result<Scenario, String> {
        Scenario::parse(&self.0).map_err(|error| error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manifests_get_a_link_and_an_export_gets_advice() {
        let text = "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n---\n".repeat(2);
        let expected = Share::new(Origin::of_manifests(&text).unwrap()).to_fragment();
        assert_eq!(LessonFile(text.clone()).link(), Ok(expected));

        let export = LessonFile(text.replace("name: a", "name: a, uid: b"));
        assert!(export.link().unwrap_err().contains("can hold credentials"));
    }

    #[test]
    fn a_link_with_a_secret_gets_a_warning_without_the_value() {
        let text = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: Vq7xLm92Tz}\n";
        let warning = LessonFile(text.into()).link_warning("db.yaml").unwrap().unwrap();
        assert!(warning.contains("Secret db") && !warning.contains("Vq7x"), "{warning}");
    }
}
