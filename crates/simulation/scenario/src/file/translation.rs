//! Lesson translations: files of `kind: Texts` that replace a lesson's text, matching steps by
//! name.

use base::Str;

use crate::read::{Fields, Invalid, Reader};

use super::lesson::explanations;
use super::{Quiz, Scenario, Step, paste, single};

impl Scenario {
    /// Applies a translation file. Text that it omits stays unchanged, and on error nothing
    /// changes.
    pub fn say(&mut self, texts: &str) -> Result<(), Invalid> {
        let mut document = single(texts, "a translation file")?;
        self.variant.fill(&mut document.value);
        let reader = Reader::new(&document);
        let mut translated = self.clone();
        lesson(reader.root(), &mut translated);
        *self =
            reader.finish(Some(translated)).map_err(|invalid| paste::explain(texts, invalid))?;
        Ok(())
    }
}

fn lesson(root: Fields<'_>, lesson: &mut Scenario) {
    root.required_word("apiVersion", &[("orrery.dev/v1", ())]);
    root.required_word("kind", &[("Texts", ())]);
    if let Some(metadata) = root.required_object("metadata") {
        let name = metadata.required_text("name");
        if name.is_some_and(|name| name != lesson.name) {
            let message = format!("the name must match the lesson's name, {}", lesson.name);
            metadata.report_error("name", message);
        }
        metadata.required_text("language");
        put(&metadata, "title", &mut lesson.title);
        metadata.finish();
    }

    put(&root, "next", &mut lesson.next);
    for (term, definition) in root.text_map("glossary") {
        lesson.glossary.retain(|(known, _)| !known.eq_ignore_ascii_case(&term));
        lesson.glossary.push((term, definition));
    }

    for fields in root.objects("steps") {
        let name = fields.required_text("name").unwrap_or_default();
        match lesson.steps.iter_mut().find(|step| step.name == name) {
            Some(original) => step(&fields, original),
            None => {
                fields.report_error("name", format!("{} has no step {:?}", lesson.name, &*name))
            }
        }
        fields.finish();
    }
    root.finish();
}

fn step(fields: &Fields<'_>, step: &mut Step) {
    put(fields, "text", &mut step.text);

    let checks = fields.objects("checks");
    if same(fields, "checks", checks.len(), step.checks.len()) {
        for (fields, check) in checks.into_iter().zip(&mut step.checks) {
            check.text = fields.text("text").or(check.text.take());
            check.why = fields.text("why").or(check.why.take());
            fields.finish();
        }
    }

    let hints = fields.texts("hints");
    if same(fields, "hints", hints.len(), step.hints.len()) {
        hints.into_iter().zip(&mut step.hints).for_each(|(text, hint)| hint.text = text);
    }

    if let Some(predict) = &mut step.predict {
        put(fields, "predict", &mut predict.ask);
    }
    if let Some(failed) = &mut step.failed {
        put(fields, "failed", &mut failed.text);
    }
    if let Some((fields, quiz)) = fields.object("quiz").zip(step.quiz.as_mut()) {
        translate_quiz(&fields, quiz);
        fields.finish();
    }
}

fn translate_quiz(fields: &Fields<'_>, quiz: &mut Quiz) {
    put(fields, "ask", &mut quiz.ask);

    let options = fields.texts("options");
    if same(fields, "options", options.len(), quiz.options.len()) {
        quiz.options = options;
    }

    let explain = explanations(fields, quiz.options.len());
    if !explain.is_empty() {
        quiz.explain = explain;
    }
}

fn put(fields: &Fields<'_>, key: &'static str, place: &mut Str) {
    if let Some(text) = fields.text(key) {
        *place = text;
    }
}

/// Returns whether the list `key` is present and as long as the lesson's. Reports an error if the
/// lengths differ.
fn same(fields: &Fields<'_>, key: &str, count: usize, original: usize) -> bool {
    if fields.has(key) && count != original {
        fields.report_error(key, format!("expected {original} to match the lesson, found {count}"));
    }
    fields.has(key) && count == original
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = "\
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: x, title: One}
variants: {app: [web]}
glossary: {pod: A group.}
steps:
- name: kill
  text: Delete it.
  checks: [{ran: kubectl delete, why: Not yet.}]
  hints: [{after: 5s, text: Do it.}]
  quiz: {ask: Who?, options: [a, b], answer: 1}
";
    const HEAD: &str =
        "apiVersion: orrery.dev/v1\nkind: Texts\nmetadata: {name: x, language: de, title: Eins}\n";

    fn translated(steps: &str) -> Result<Scenario, String> {
        let mut lesson = Scenario::parse(LESSON).expect("the test's own lesson");
        let before = lesson.clone();
        let result = lesson.say(&format!("{HEAD}{steps}"));
        if result.is_err() {
            assert_eq!(lesson, before);
        }
        result.map(|()| lesson).map_err(|error| error.to_string())
    }

    #[test]
    fn a_translation_replaces_the_text() {
        let lesson = translated(
            "steps:\n- name: kill\n  text: Lösche {app}.\n  checks: [{why: Noch nicht.}]\n  hints: [Tu es.]\n  \
             quiz: {ask: Wer?, options: [c, d]}\n",
        );
        let lesson = lesson.expect("a matching translation");
        let step = &lesson.steps[0];
        assert_eq!(
            (&*lesson.title, &*step.text, &*step.hints[0].text),
            ("Eins", "Lösche web.", "Tu es.")
        );
        assert_eq!(step.checks[0].why.as_deref(), Some("Noch nicht."));
        assert_eq!(step.quiz.as_ref().map(|quiz| (&*quiz.options[0], quiz.answer)), Some(("c", 1)));
    }

    #[test]
    fn translates_explanations_and_the_glossary() {
        let lesson = translated(
            "glossary: {Pod: Eine Gruppe.}\nsteps: [{name: kill, quiz: {explain: [Nein., \"Ja, {app}.\"]}}]\n",
        );
        let lesson = lesson.expect("a matching translation");
        assert_eq!(lesson.glossary, [("Pod".into(), "Eine Gruppe.".into())]);
        assert_eq!(lesson.steps[0].quiz.as_ref().expect("a quiz").explain[1], "Ja, web.");
        let error = translated("steps: [{name: kill, quiz: {explain: [Nein.]}}]\n");
        assert!(error.is_err_and(|error| error.ends_with("expected 2, found 1")));
    }

    #[test]
    fn reports_a_mismatched_translation() {
        let error_for = |steps: &str| translated(steps).expect_err("a mismatched translation");
        assert_eq!(error_for("steps: [{name: heal}]\n"), "4:10: x has no step \"heal\"");
        assert_eq!(
            error_for("steps: [{name: kill, hints: []}]\n"),
            "4:22: expected 1 to match the lesson, found 0"
        );
        assert_eq!(
            error_for("steps: [{name: kill, solution: [x]}]\n"),
            "4:22: unknown field \"steps[0].solution\"; expected one of name, text, checks, hints, quiz"
        );
    }
}
