//! Reads `orrery.yaml`: a scenario file whose header is optional, with an extra `course` section.

use api::Json;
use cluster::{Preset, Provider};
use i18n::t;
use manifest::Document;
use protocol::ChapterEntry;
use scenario::{Addon, Scenario};

use crate::files::{FileIndex, Files, describe_failure, join};
use crate::front_matter::{parse_yaml, scalar};
use crate::platform;

/// The names of the optional file that configures a course. The first that exists is read.
pub const SETTINGS_FILES: [&str; 2] = ["orrery.yaml", "orrery.yml"];
/// The most numbers and booleans whose spelling is looked up. Each lookup parses the file again.
const UNQUOTED_MAX: usize = 100;

/// Returns the text of the scenario file that starts a course's cluster.
///
/// The error lists the mistakes in `orrery.yaml`. Call this once [`crate::outline`] wants no more files.
pub fn scenario(files: &dyn Files) -> Result<String, String> {
    let mut file = scenario_fields(files)?;
    set_default(&mut file, "apiVersion", "orrery.dev/v1".into());
    set_default(&mut file, "kind", "Scenario".into());
    set_default(file.entry("metadata"), "name", "course".into());

    let text = manifest::to_yaml(&file);
    match Scenario::parse(&text) {
        Ok(scenario) if scenario.steps.is_empty() => Ok(text),
        Ok(_) => Err(describe(files, &[t!("course-settings-steps").into()])),
        Err(invalid) => {
            // The positions are those of the generated text, so they would mislead.
            let messages = invalid.0.into_iter().map(|problem| problem.message);
            Err(describe(files, &messages.collect::<Vec<_>>()))
        }
    }
}

/// Returns the fields of `orrery.yaml` other than `course`, with a cluster if it has none.
pub(crate) fn scenario_fields(files: &dyn Files) -> Result<Json, String> {
    if let Some(message) = describe_failure(files, file_name(files)) {
        return Err(message);
    }

    let index = FileIndex::new(files);
    let Settings { mut scenario, mistakes, .. } = Settings::read(&index);
    if !mistakes.is_empty() {
        return Err(describe(files, &mistakes));
    }

    if scenario.get("cluster").is_none()
        && let Some(guess) = platform::guess(&index, &crate::outline::contents(&index))
    {
        let cluster = scenario.entry("cluster");
        cluster.set("platform", guess.platform);
        if let Some(workers) = guess.workers {
            cluster.set("nodes", Json::Int(workers.into()));
        }

        // Any lab may need an add-on that the author's cluster had. A cloud has its own storage.
        let preset = Preset::named(guess.platform);
        let has_cloud = preset.is_some_and(|preset| preset.provider() != Provider::None);
        let has_ingress = platform::wants_ingress_controller(&index, guess.platform);
        let addons = Addon::ALL.iter().filter(|(_, addon)| match addon {
            Addon::Storage => !has_cloud,
            Addon::Ingress | Addon::Gateway => has_ingress,
            Addon::Dns | Addon::Metrics => true,
        });
        cluster.set("addons", Json::Array(addons.map(|(name, _)| Json::from(*name)).collect()));
    }

    // A course expects what the page's default cluster has, unless it has a platform.
    let cluster = scenario.entry("cluster");
    if cluster.get("platform").is_none() {
        let addons = Addon::ALL.iter().map(|(name, _)| Json::from(*name));
        set_default(cluster, "addons", Json::Array(addons.collect()));

        let control_plane_fields = ["provider", "etcd", "controlPlaneReplicas"];
        if control_plane_fields.iter().all(|field| cluster.get(field).is_none()) {
            set_default(cluster, "controlPlane", "node".into());
        }
    }
    Ok(scenario)
}

/// Sets a missing field. A value that isn't a mapping is left for the scenario parser to report.
fn set_default(mapping: &mut Json, key: &str, value: Json) {
    if (mapping.is_object() || mapping.is_null()) && mapping.get(key).is_none() {
        mapping.set(key, value);
    }
}

fn describe(files: &dyn Files, mistakes: &[String]) -> String {
    let name = file_name(files);
    let lines: Vec<String> = mistakes.iter().map(|mistake| format!("{name}: {mistake}")).collect();
    lines.join("\n")
}

/// Returns the name of the file that has the settings.
fn file_name(files: &dyn Files) -> &'static str {
    let [usual, other] = SETTINGS_FILES;
    if files.paths().iter().any(|path| path == other) && !has_both_files(files) {
        other
    } else {
        usual
    }
}

/// Returns whether a course has settings under both names, so that one file isn't read.
pub(crate) fn has_both_files(files: &dyn Files) -> bool {
    SETTINGS_FILES.iter().all(|name| files.paths().iter().any(|path| path == name))
}

/// Returns how the number or boolean at a field path is spelled, such as `1.30` or `007`.
fn spelling(document: &Document, text: &str, field: &str, value: &Json) -> Option<String> {
    let position = document.locate(field).filter(|located| located.exact)?.value;
    let line = text.lines().nth(position.line - 1)?;
    let rest: String = line.chars().skip(position.column - 1).collect();

    // An anchor or a tag may come first.
    let mut words = rest.split([' ', '\t', ',', ']', '}']);
    let word = words.find(|word| !word.is_empty() && !word.starts_with(['&', '!']))?;
    (parse_yaml(word).as_ref() == Some(value)).then(|| word.to_owned())
}

/// The contents of `orrery.yaml`. Whatever has a mistake is left out.
pub(crate) struct Settings {
    pub title: Option<String>,
    /// The chapters, whose titles may be empty.
    pub chapters: Vec<ChapterEntry>,
    pub variables: Vec<(String, String)>,
    scenario: Json,
    mistakes: Vec<String>,
}

impl Settings {
    pub fn read(index: &FileIndex<'_>) -> Settings {
        let mut settings = Settings {
            title: None,
            chapters: Vec::new(),
            variables: Vec::new(),
            scenario: Json::object(),
            mistakes: Vec::new(),
        };

        let name = SETTINGS_FILES.into_iter().find(|name| index.has_file(name));
        let text = name.and_then(|name| index.require(name)).unwrap_or_default();
        match manifest::parse(&text).as_deref() {
            Ok([]) => {}
            Ok([document]) if document.value.is_object() => {
                settings.scenario = document.value.clone();
                settings.restore_spellings(document, &text);
            }
            Ok(_) => settings.mistakes.push(t!("course-settings-not-mapping").into()),
            Err(error) => settings.mistakes.push(error.explained(&text)),
        }

        match settings.scenario.remove("course") {
            None | Some(Json::Null) => {}
            Some(Json::Object(fields)) => {
                for (name, value) in &fields {
                    settings.read_field(name, value, index);
                }
            }
            Some(_) => settings.mistakes.push(t!("course-settings-field", name = "course")),
        }
        settings
    }

    /// Replaces the variables and titles that YAML reads as numbers or booleans with their text.
    fn restore_spellings(&mut self, document: &Document, text: &str) {
        let Some(course) = self.scenario.get_mut("course") else { return };
        let mut count = 0;
        let mut restore = |field: String, value: &mut Json| {
            if value.as_str().is_some() || scalar(value).is_none() {
                return;
            }

            count += 1;
            let written = (count <= UNQUOTED_MAX).then(|| spelling(document, text, &field, value));
            match written.flatten() {
                Some(written) => *value = written.as_str().into(),
                None => self.mistakes.push(t!("course-settings-quote", name = field)),
            }
        };

        if let Some(title) = course.get_mut("title") {
            restore("course.title".into(), title);
        }
        if let Some(Json::Object(variables)) = course.get_mut("variables") {
            for (name, value) in variables.iter_mut().filter(|(name, _)| !name.is_empty()) {
                restore(format!("course.variables.{name}"), value);
            }
        }
        if let Some(Json::Array(chapters)) = course.get_mut("chapters") {
            for (position, chapter) in chapters.iter_mut().enumerate() {
                let field = format!("course.chapters[{position}]");
                if let Some(title) = chapter.get_mut("title") {
                    restore(format!("{field}.title"), title);
                }
                // A chapter's folder may be named `01`.
                match chapter.get_mut("path") {
                    Some(path) => restore(format!("{field}.path"), path),
                    None => restore(field, chapter),
                }
            }
        }
    }

    pub fn has_cluster(&self) -> bool {
        self.scenario.get("cluster").is_some()
    }

    fn read_field(&mut self, name: &str, value: &Json, index: &FileIndex<'_>) {
        match (name, value) {
            ("title" | "chapters" | "variables", Json::Null) => {}
            ("title", Json::Str(title)) => self.title = Some(title.to_string()),
            ("chapters", Json::Array(items)) => {
                for item in items {
                    self.read_chapter(item, index);
                }
            }
            ("variables", Json::Object(fields)) => {
                for (name, value) in fields {
                    match scalar(value).filter(|_| !name.is_empty()) {
                        Some(value) => self.variables.push((name.to_string(), value)),
                        None => self.mistakes.push(t!("course-settings-variable", name = &**name)),
                    }
                }
            }
            _ => self.mistakes.push(t!("course-settings-field", name = format!("course.{name}"))),
        }
    }

    fn read_chapter(&mut self, item: &Json, index: &FileIndex<'_>) {
        let written = item.get("path").unwrap_or(item);
        let title = item.get("title").and_then(scalar).unwrap_or_default();

        let path = written.as_str().and_then(|path| join("", path));
        let path = path.map(|path| index.index_of(&path).map_or(path, str::to_owned));
        match path.filter(|path| crate::may_be_markdown(path) && index.has_file(path)) {
            Some(path) => self.chapters.push(ChapterEntry { path, title }),
            None => self.mistakes.push(t!("course-settings-chapter", path = written.to_string())),
        }
    }
}
