//! Applies the editor's changes to a draft.

use api::json::{Json, items_at, text_at};
use i18n::t;
use protocol::{DraftEdit, DraftField};

use super::{Draft, OFF, StepText, list_mut, parse_yaml};
use crate::{is_among, nested, object};

/// The fields that [`DraftField::Other`] leaves out of a lesson and of a step.
pub(super) const LESSON_CONTROLS: &str = "apiVersion kind steps next";
pub(super) const STEP_CONTROLS: &str = "text checks solution quiz";

impl Draft {
    /// Changes a step, or the lesson itself. A change that would make the file unreadable is rejected
    /// with the reason.
    pub fn edit(&mut self, step: Option<usize>, edit: &DraftEdit) -> Result<(), String> {
        let mut edited = self.clone();
        let steps = list_mut(&mut edited.lesson, "steps");
        match (step, edit) {
            (Some(index), _) if index >= steps.len() => {}
            (Some(index), DraftEdit::DeleteStep) => drop(steps.remove(index)),
            (Some(index), DraftEdit::MoveStep(target)) => {
                let step = steps.remove(index);
                steps.insert(steps.len().min(*target), step);
            }
            (Some(index), _) => edit_step(&mut steps[index], edit)?,
            (None, _) => edit_lesson(&mut edited.lesson, edit)?,
        }

        // An opened file may have several errors, which can only be fixed one at a time.
        if let Err(reason) = edited.parse()
            && self.parse().is_ok()
        {
            return Err(reason);
        }
        *self = edited;
        Ok(())
    }
}

fn edit_lesson(lesson: &mut Json, edit: &DraftEdit) -> Result<(), String> {
    match edit {
        DraftEdit::Set(DraftField::Title, title) => {
            lesson.entry("metadata").set("title", title.as_str())
        }
        DraftEdit::Set(DraftField::Text, recap) => lesson.set("next", recap.as_str()),
        DraftEdit::Set(DraftField::Other, yaml) => replace_fields(lesson, LESSON_CONTROLS, yaml)?,
        _ => {}
    }
    Ok(())
}

fn edit_step(step: &mut Json, edit: &DraftEdit) -> Result<(), String> {
    match edit {
        DraftEdit::Set(field, text) => set(step, *field, text)?,
        DraftEdit::Delete(field) => delete(step, *field),
        DraftEdit::ToggleCheck(index) => {
            if let Some(check) = list_mut(step, "checks").get_mut(*index)
                && check.remove(OFF).is_none()
            {
                check.set(OFF, true);
            }
        }
        DraftEdit::SetAnswer(index) => quiz(step).set("answer", *index as i64),
        DraftEdit::AddImage(description, url) => {
            let mut text = StepText::split(text_at(step, &["text"]));
            let image = text.embed(description, url);
            text.body = format!("{}\n\n{image}", text.body).trim_start_matches('\n').into();
            step.set("text", text.join());
        }
        DraftEdit::MoveStep(_) | DraftEdit::DeleteStep => {}
    }
    Ok(())
}

fn set(step: &mut Json, field: DraftField, text: &str) -> Result<(), String> {
    match field {
        DraftField::Title | DraftField::Text => {
            let mut parts = StepText::split(text_at(step, &["text"]));
            if field == DraftField::Title {
                parts.heading = text.into();
            } else {
                // A heading that is typed into the text stays there. Lessons show all levels alike.
                let is_heading = parts.heading.is_empty() && text.starts_with("# ");
                parts.body = if is_heading { format!("#{text}") } else { text.into() };
            }
            step.set("text", parts.join());
        }
        DraftField::Other => replace_fields(step, STEP_CONTROLS, text)?,
        DraftField::Solution => step.set("solution", parse_solution(text)?),
        DraftField::Check(index) => {
            let check = item(step, "checks", index, Json::object());
            replace_fields(check, &format!("text {OFF}"), text)?;
        }
        DraftField::CheckText(index) => {
            set_optional(item(step, "checks", index, Json::object()), "text", text)
        }
        DraftField::Hint(index) => {
            let hint = item(
                step,
                "hints",
                index,
                nested(&["after"], format!("{}s", 60 * (index + 1)).into()),
            );
            let old = text_at(hint, &["text"]).to_owned();
            hint.set("text", text);

            for wrong in list_mut(step, "wrong") {
                if refers_to(wrong, &old) && !refers_to(wrong, text) {
                    wrong.set("hint", text);
                }
            }
        }
        DraftField::HintDelay(index) => {
            set_optional(item(step, "hints", index, Json::object()), "after", text)
        }
        DraftField::Question => quiz(step).set("ask", text),
        DraftField::Option(index) => {
            *item(quiz(step), "options", index, Json::Null) = text.into();
            // A new option needs an explanation.
            quiz(step);
        }
        DraftField::Explanation(index) => {
            *item(quiz(step), "explain", index, Json::Null) = text.into()
        }
    }
    Ok(())
}

fn delete(step: &mut Json, field: DraftField) {
    let remove = |parent: &mut Json, key: &str, index: usize| {
        let items = list_mut(parent, key);
        (index < items.len()).then(|| items.remove(index))
    };

    match field {
        DraftField::Check(index) => drop(remove(step, "checks", index)),
        DraftField::Hint(index) => {
            let hint = remove(step, "hints", index).unwrap_or(Json::Null);
            for wrong in list_mut(step, "wrong") {
                if refers_to(wrong, text_at(&hint, &["text"])) {
                    wrong.remove("hint");
                    wrong.set("rejected", true);
                }
            }
        }
        DraftField::Question => drop(step.remove("quiz")),
        DraftField::Option(index) => {
            let quiz = quiz(step);
            remove(quiz, "options", index);
            remove(quiz, "explain", index);

            let answer = quiz.get("answer").and_then(Json::as_i64).unwrap_or_default();
            quiz.set("answer", (answer - i64::from(answer >= index as i64)).max(0));
        }
        _ => {}
    }
}

/// Reads a solution that is written as a YAML list or as a shell script.
pub(super) fn parse_solution(text: &str) -> Result<Json, String> {
    if text.trim_start().starts_with("- ") {
        parse_yaml(text)
    } else {
        Ok(course::commands::split(text).into_iter().map(Json::from).collect())
    }
}

/// Returns whether a `wrong` entry names a hint, which it does by its first words.
fn refers_to(wrong: &Json, hint: &str) -> bool {
    wrong.get("hint").and_then(Json::as_str).is_some_and(|start| hint.starts_with(start))
}

/// Returns a step's quiz, which is created if necessary, with one explanation for each option.
fn quiz(step: &mut Json) -> &mut Json {
    if step.get("quiz").is_none() {
        let options = vec![Json::str(""); 2];
        step.set(
            "quiz",
            object(&[("ask", "".into()), ("options", options.into()), ("answer", 0.into())]),
        );
    }

    let quiz = step.entry("quiz");
    let count = items_at(quiz, &["options"]).len();
    list_mut(quiz, "explain").resize(count, "".into());
    quiz
}

/// Returns an item of a list, or adds `new` if the index is past the end.
fn item<'a>(parent: &'a mut Json, key: &str, index: usize, new: Json) -> &'a mut Json {
    let items = list_mut(parent, key);
    let index = index.min(items.len());
    if index == items.len() {
        items.push(new);
    }
    &mut items[index]
}

fn set_optional(parent: &mut Json, key: &str, text: &str) {
    match text.trim() {
        "" => drop(parent.remove(key)),
        text => parent.set(key, text),
    }
}

/// Replaces all fields but the space-separated `kept` ones with those of a YAML mapping.
fn replace_fields(parent: &mut Json, kept: &str, yaml: &str) -> Result<(), String> {
    let Json::Object(fields) = parse_yaml(yaml)? else {
        return Err(t!("draft-not-a-mapping").into());
    };
    parent.fields_mut().retain(|(key, _)| is_among(key, kept));
    for (key, value) in fields {
        parent.set(key, value);
    }
    Ok(())
}
