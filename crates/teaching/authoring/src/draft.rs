//! A lesson that is being written.

mod edit;
mod files;
mod text;
mod view;

use std::rc::Rc;

use api::json::{Json, items_at, text_at};
use base::Duration;
use cluster::Cluster;
use i18n::t;
use scenario::{Rehearsal, Scenario, TimelineEvent};

use crate::suggest::{Suggestion, suggest};
use crate::{is_among, nested, object, start, yaml};
pub(crate) use text::StepText;

/// The editor's own fields in a check, which never reach the lesson file: whether it's turned off,
/// and what it was suggested for.
pub(crate) const OFF: &str = "$off";
const SOURCE: &str = "$source";
/// How long the cluster runs between the previous step's solution and a recording.
const SETTLE: Duration = Duration::secs(10);
const NAME_CHARS_MAX: usize = 40;

/// A lesson file, with the checks that are turned off. Names that it lacks follow from the titles.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    pub(crate) lesson: Json,
}

impl Draft {
    /// Creates a lesson without steps that starts like a scenario or lesson `file`.
    pub fn new(file: &str) -> Draft {
        let document = manifest::parse(file).ok().and_then(|mut documents| documents.pop());
        Draft::from_json(start::of_file(&document.map_or_else(Json::object, |first| first.value)))
    }

    /// Opens a lesson file, which doesn't have to be valid as long as it's a YAML mapping.
    pub fn open(file: &str) -> Result<Draft, String> {
        let lesson = parse_yaml(file)?;
        let is_lesson = text_at(&lesson, &["apiVersion"]).starts_with("orrery.dev/")
            && is_among(text_at(&lesson, &["kind"]), "Lesson Scenario");
        if !is_lesson {
            return Err(t!("draft-not-a-lesson").into());
        }
        Ok(Draft::from_json(lesson))
    }

    /// Restores a draft from [`Draft::as_json`].
    pub fn from_json(mut lesson: Json) -> Draft {
        lesson.set("apiVersion", "orrery.dev/v1");
        lesson.set("kind", "Lesson");
        list_mut(&mut lesson, "steps");
        Draft { lesson }
    }

    /// Returns the form in which a draft is stored.
    pub fn as_json(&self) -> &Json {
        &self.lesson
    }

    /// Returns the title, or a default one.
    pub fn title(&self) -> &str {
        let titles = ["title", "name"].map(|key| text_at(&self.lesson, &["metadata", key]).trim());
        titles.into_iter().find(|title| !title.is_empty()).unwrap_or(t!("draft-default-title"))
    }

    /// Returns the steps.
    pub fn steps(&self) -> &[Json] {
        items_at(&self.lesson, &["steps"])
    }

    /// Returns the lesson file.
    pub fn to_yaml(&self) -> String {
        yaml::write("", &self.export())
    }

    fn export(&self) -> Json {
        let mut lesson = self.lesson.clone();
        lesson.fields_mut().retain(|(key, value)| key == "steps" || !is_empty(value));
        if lesson.at(&["metadata", "name"]).is_none() {
            lesson.entry("metadata").set("name", slug(self.title(), "my-lesson"));
            lesson.entry("metadata").set("title", self.title());
        }

        let mut names: Vec<String> =
            self.steps().iter().map(|step| text_at(step, &["name"]).into()).collect();
        for (index, step) in list_mut(&mut lesson, "steps").iter_mut().enumerate() {
            if names[index].is_empty() {
                let heading = StepText::split(text_at(step, &["text"])).heading;
                let mut name = slug(&heading, &format!("step-{}", index + 1));
                while names.contains(&name) {
                    name += &format!("-{}", index + 1);
                }
                step.set("name", name.as_str());
                names[index] = name;
            }
            export_step(step);
        }
        lesson
    }

    /// Returns a file that starts the lesson's cluster, and has no steps.
    pub fn start_file(&self) -> String {
        Draft::from_json(start::of_file(&self.lesson)).to_yaml()
    }

    /// Makes the lesson start in the state of a cluster that came from [`Draft::start_file`].
    /// Returns the files that a lesson can't hold.
    pub fn start_from(&mut self, cluster: &Cluster) -> Vec<String> {
        start::capture(&mut self.lesson, cluster);
        self.capture_files(cluster)
    }

    /// Returns the manifests of the starting cluster.
    pub fn manifests(&self) -> &str {
        text_at(&self.lesson, &["manifests"])
    }

    /// Returns a hash of everything that determines the cluster in which a step opens.
    pub fn fingerprint(&self, step: usize) -> u64 {
        let earlier = self.steps().iter().take(step).flat_map(|step| items_at(step, &["solution"]));
        let inputs: Json = earlier.cloned().chain([start::of_file(&self.lesson)]).collect();
        base::fnv::extend(base::fnv::OFFSET_64, inputs.to_string().as_bytes())
    }

    /// Plays the solutions of the steps before `step` on a new cluster.
    pub fn cluster_at(&self, step: usize) -> Result<Cluster, String> {
        let mut earlier = self.clone();
        list_mut(&mut earlier.lesson, "steps").truncate(step);
        earlier.insert_step(step);
        let mut lesson = earlier.parse()?;

        // A wrong check in an earlier step must not keep the author from working on this one.
        let rehearsal = Rehearsal::from_solutions(&Rc::new(lesson.clone()), step).or_else(|| {
            for step in &mut lesson.steps {
                step.checks.clear();
            }
            Rehearsal::from_solutions(&Rc::new(lesson), step)
        });
        let mut cluster = rehearsal.ok_or(t!("draft-does-not-start"))?.cluster().clone();
        if step > 0 {
            cluster.run_for(SETTLE);
        }
        Ok(cluster)
    }

    /// Parses the lesson. The error has no positions, because the author doesn't see the file.
    fn parse(&self) -> Result<Scenario, String> {
        Scenario::parse(&self.to_yaml()).map_err(|invalid| {
            invalid.0.into_iter().map(|problem| problem.message).collect::<Vec<_>>().join("; ")
        })
    }

    /// Inserts an empty step.
    pub fn insert_step(&mut self, index: usize) {
        let steps = list_mut(&mut self.lesson, "steps");
        steps.insert(index.min(steps.len()), nested(&["text"], "".into()));
    }

    /// Replaces a step's solution. Returns whether it changed.
    pub fn set_solution(&mut self, step: usize, solution: &[TimelineEvent]) -> bool {
        let Some(step) = list_mut(&mut self.lesson, "steps").get_mut(step) else { return false };
        let solution: Vec<Json> = solution.iter().map(TimelineEvent::to_json).collect();
        std::mem::replace(list_mut(step, "solution"), solution.clone()) != solution
    }

    /// Returns whether a step's checks should follow its solution. Those of an opened file don't.
    pub fn follows_solution(&self, step: usize) -> bool {
        let checks = self.steps().get(step).map_or(&[][..], |step| items_at(step, &["checks"]));
        checks.is_empty() || checks.iter().any(|check| check.get(SOURCE).is_some())
    }

    /// Plays a step's solution on the cluster in which it opens, and replaces the suggested checks.
    /// The author's own checks, switches and descriptions stay.
    pub fn suggest_checks(&mut self, step: usize, cluster: &mut Cluster) -> Result<(), String> {
        let lesson = self.parse()?;
        let Some(parsed) = lesson.steps.get(step) else { return Ok(()) };
        let checks = list_mut(&mut list_mut(&mut self.lesson, "steps")[step], "checks");
        let previous = checks.clone();
        checks.retain(|check| check.get(SOURCE).is_none());

        for Suggestion { mut check, source, is_on } in suggest(cluster, &parsed.solution) {
            match previous.iter().find(|known| condition(known) == condition(&check)) {
                Some(known) => checks.extend(known.get(SOURCE).map(|_| known.clone())),
                None => {
                    check.set(SOURCE, source);
                    if !is_on {
                        check.set(OFF, true);
                    }
                    checks.push(check);
                }
            }
        }
        Ok(())
    }
}

fn export_step(step: &mut Json) {
    let text = StepText::without_unused_images(text_at(step, &["text"]));
    step.set("text", text);

    let checks = list_mut(step, "checks");
    checks.retain(|check| check.get(OFF).is_none());
    for check in checks.iter_mut() {
        check.remove(SOURCE);
    }
    if !checks.is_empty() {
        step.remove("unchecked");
    } else if items_at(step, &["solution"]).is_empty() || step.get("quiz").is_some() {
        step.set("unchecked", true);
    }

    if let Some(quiz) = step.get_mut("quiz")
        && items_at(quiz, &["explain"]).iter().all(is_empty)
    {
        quiz.remove("explain");
    }
    step.fields_mut()
        .retain(|(key, value)| !is_among(key, "checks hints solution wrong") || !is_empty(value));
}

/// Returns a check without its description and the editor's fields.
pub(crate) fn condition(check: &Json) -> Json {
    let fields =
        check.fields().iter().filter(|(key, _)| !["text", OFF, SOURCE].contains(&key.as_str()));
    fields.cloned().collect()
}

fn is_empty(value: &Json) -> bool {
    [Json::str(""), object(&[]), Json::Array(Vec::new())].contains(value)
}

/// Returns the list under `key`. Any other value becomes its only item.
pub(crate) fn list_mut<'a>(parent: &'a mut Json, key: &str) -> &'a mut Vec<Json> {
    if parent.get(key).and_then(Json::as_array).is_none() {
        let single = parent.remove(key).filter(|value| !value.is_null());
        parent.set(key, single.into_iter().collect::<Json>());
    }
    parent.entry(key).as_array_mut().expect("the value was made a list")
}

fn parse_yaml(text: &str) -> Result<Json, String> {
    let mut documents = manifest::parse(text).map_err(|error| error.to_string())?;
    match documents.len() {
        0 | 1 => Ok(documents.pop().map_or_else(Json::object, |document| document.value)),
        _ => Err(t!("draft-several-documents").into()),
    }
}

/// Derives a name for links and files from a title.
fn slug(title: &str, fallback: &str) -> String {
    let lower = title.to_ascii_lowercase();
    let words = lower.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut name = words.collect::<Vec<_>>().join("-");
    name.truncate(NAME_CHARS_MAX);
    if name.is_empty() { fallback.into() } else { name.trim_end_matches('-').into() }
}
