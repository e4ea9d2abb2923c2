//! Describes a draft for the page.

use std::rc::Rc;

use api::json::{Json, items_at, text_at};
use base::Instant;
use i18n::t;
use protocol::{DraftCheck, DraftField, DraftView};
use scenario::{Check, LessonSession, Origin, Scenario, Share, Variant};

use super::edit::{LESSON_CONTROLS, STEP_CONTROLS, parse_solution};
use super::{Draft, OFF, SOURCE, StepText, condition, is_empty};
use crate::{commands, is_among, nested, plain, problems, yaml};

impl Draft {
    /// Returns what the editor shows while a step, or the starting cluster, is selected.
    pub fn view(&self, selected: Option<usize>) -> DraftView {
        let exported = self.export();
        let yaml = yaml::write("", &exported);
        let lesson = Scenario::parse(&yaml).ok();
        let link = Share::new(Origin::File(yaml.as_str().into())).to_link();

        let mut view = DraftView {
            name: text_at(&exported, &["metadata", "name"]).into(),
            title: self.title().into(),
            outline: vec![(
                t!("draft-start").into(),
                lesson.as_ref().map(start_summary).unwrap_or_default(),
            )],
            problems: problems::without_playing(self, lesson.as_ref(), link.as_deref()),
            link: link.unwrap_or_default(),
            yaml,
            selected,
            ..DraftView::default()
        };
        view.outline.extend(self.steps().iter().enumerate().map(outline_entry));

        let Some((index, step)) =
            selected.and_then(|index| Some((index, self.steps().get(index)?)))
        else {
            let recap = text_at(&self.lesson, &["next"]);
            view.rendered = scenario::blocks(recap);
            view.fields = vec![
                (DraftField::Title, text_at(&self.lesson, &["metadata", "title"]).into()),
                (DraftField::Text, recap.into()),
                (DraftField::Other, other_fields("", &self.lesson, LESSON_CONTROLS)),
            ];
            return view;
        };

        view.fields = step_fields(step);
        view.solution = solution_summary(items_at(step, &["solution"]));
        view.answer = step.at(&["quiz", "answer"]).and_then(Json::as_i64).unwrap_or(0) as usize;
        for check in items_at(step, &["checks"]) {
            let source = text_at(check, &[SOURCE]).into();
            view.checks.push(DraftCheck {
                text: self.describe(check),
                source,
                is_on: check.get(OFF).is_none(),
            });
        }

        if let Some(mut session) =
            lesson.and_then(|lesson| LessonSession::start(Rc::new(lesson), Instant::START))
        {
            session.open(index, Instant::START);
            let mut state = session.state(Instant::START);
            view.rendered = state.steps.pop().map(|step| step.text).unwrap_or_default();
            view.show = state.show;
        }
        view
    }

    /// Returns a check's description in the first variant.
    pub(crate) fn describe(&self, check: &Json) -> String {
        let mut filled = nested(&["check"], check.clone());
        Variant::draw(&self.lesson, None).fill(&mut filled);
        let check = filled.entry("check");

        match (check.get("text"), Check::from_json(&condition(check))) {
            (Some(text), _) => plain(text),
            (None, Ok(parsed)) => parsed.describe(),
            (None, Err(_)) => condition(check).to_string(),
        }
    }
}

fn start_summary(lesson: &Scenario) -> String {
    let objects = manifest::parse(&lesson.manifests).unwrap_or_default().len();
    t!("draft-start-summary", nodes = lesson.cluster.nodes, objects)
}

fn outline_entry((index, step): (usize, &Json)) -> (String, String) {
    let titles =
        [StepText::split(text_at(step, &["text"])).heading, text_at(step, &["name"]).into()];
    let title = titles.into_iter().find(|title| !title.is_empty());

    let count = items_at(step, &["checks"]).iter().filter(|check| check.get(OFF).is_none()).count();
    let summary = match (count, step.get("quiz")) {
        (0, Some(_)) => t!("draft-quiz").into(),
        (_, Some(_)) => format!("{} · {}", t!("draft-checks", count), t!("draft-quiz")),
        (_, None) => t!("draft-checks", count),
    };
    (title.unwrap_or_else(|| t!("draft-step", number = index + 1)), summary)
}

fn step_fields(step: &Json) -> Vec<(DraftField, String)> {
    let text = StepText::split(text_at(step, &["text"]));
    let mut fields = vec![
        (DraftField::Title, text.heading),
        (DraftField::Text, text.body),
        (DraftField::Other, other_fields("steps", step, STEP_CONTROLS)),
        (DraftField::Solution, solution_text(items_at(step, &["solution"]))),
    ];
    let optional = |value: Option<&Json>| value.map(plain).unwrap_or_default();

    for (index, check) in items_at(step, &["checks"]).iter().enumerate() {
        fields.push((DraftField::Check(index), yaml::write("checks", &condition(check))));
        fields.push((DraftField::CheckText(index), optional(check.get("text"))));
    }
    for (index, hint) in items_at(step, &["hints"]).iter().enumerate() {
        fields.push((DraftField::Hint(index), optional(hint.get("text"))));
        fields.push((DraftField::HintDelay(index), optional(hint.get("after"))));
    }

    if let Some(quiz) = step.get("quiz") {
        fields.push((DraftField::Question, optional(quiz.get("ask"))));
        for (index, option) in items_at(quiz, &["options"]).iter().enumerate() {
            fields.push((DraftField::Option(index), plain(option)));
            fields.push((
                DraftField::Explanation(index),
                optional(items_at(quiz, &["explain"]).get(index)),
            ));
        }
    }
    fields
}

fn other_fields(key: &str, parent: &Json, controls: &str) -> String {
    let mut others = parent.clone();
    others
        .fields_mut()
        .retain(|(key, value)| !is_among(key, controls) && (key == "file" || !is_empty(value)));
    yaml::write(key, &others)
}

/// Returns a solution as a script, or as YAML if a script can't express it.
fn solution_text(actions: &[Json]) -> String {
    let script = actions.iter().map(plain).collect::<Vec<_>>().join("\n");
    if parse_solution(&script).is_ok_and(|parsed| parsed.items() == actions) {
        script
    } else {
        yaml::write("solution", &actions.to_vec().into())
    }
}

fn solution_summary(actions: &[Json]) -> String {
    let mut files: Vec<&str> =
        actions.iter().filter_map(|action| commands::written_file(action.as_str()?)).collect();
    let commands = t!("draft-commands", count = actions.len() - files.len());
    files.dedup();

    match (actions, &files[..]) {
        ([], _) => String::new(),
        (_, []) => commands,
        _ => t!("draft-files-and-commands", files = files.join(", "), commands),
    }
}
