//! Tests opening, editing and exporting drafts.

use authoring::{Draft, validate};
use protocol::{DraftEdit, DraftField};
use scenario::{Scenario, catalog};

fn with_one_step() -> Draft {
    let mut draft = Draft::new("cluster: {nodes: 1}");
    draft.insert_step(0);
    draft
}

fn set(draft: &mut Draft, field: DraftField, text: &str) {
    draft.edit(Some(0), &DraftEdit::Set(field, text.into())).unwrap();
}

#[test]
fn every_built_in_lesson_is_exported_as_it_was_opened() {
    for name in catalog::names().chain(catalog::task_names()) {
        let file = catalog::text(name).unwrap();
        let exported = Draft::open(&file).unwrap().to_yaml();
        assert!(
            Scenario::parse_variant(&exported, 5) == Scenario::parse_variant(&file, 5),
            "{name}:\n{exported}"
        );
    }
}

#[test]
fn setting_a_field_to_its_own_text_changes_nothing() {
    let original = Draft::open(&catalog::text("self-heal").unwrap()).unwrap();
    let mut draft = original.clone();
    for step in [None, Some(0), Some(3)] {
        for (field, text) in original.view(step).fields {
            draft.edit(step, &DraftEdit::Set(field, text)).unwrap();
        }
    }
    assert_eq!(Scenario::parse(&draft.to_yaml()), Scenario::parse(&original.to_yaml()));
}

#[test]
fn the_file_has_the_documented_order() {
    let mut draft = with_one_step();
    set(&mut draft, DraftField::Option(2), "yes");
    set(&mut draft, DraftField::Solution, "kubectl get pods\n\nls");
    set(&mut draft, DraftField::Hint(0), "Use get.");
    set(&mut draft, DraftField::Check(0), "ran: kubectl get");
    set(&mut draft, DraftField::Text, "List them.");
    set(&mut draft, DraftField::Title, "Look around");
    draft.edit(Some(0), &DraftEdit::SetAnswer(2)).unwrap();
    draft.edit(Some(0), &DraftEdit::Delete(DraftField::Option(0))).unwrap();

    let expected = "\
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: my-lesson, title: My lesson}
cluster: {nodes: 1}
steps:
- name: look-around
  text: |
    # Look around

    List them.
  checks:
  - ran: kubectl get
  hints:
  - after: 60s
    text: Use get.
  solution:
  - kubectl get pods
  - ls
  quiz:
    ask: ''
    options: ['', 'yes']
    answer: 1
";
    assert_eq!(draft.to_yaml(), expected);
    assert!(!draft.view(None).problems[0].is_warning, "the quiz is incomplete");
}

#[test]
fn any_text_survives_the_export() {
    let long = "a: \t\"b\" ".repeat(30);
    for text in [
        " a\n b",
        "a\n\n",
        "\n",
        "a \n  \nb",
        "it's: #1",
        "a\r\nb",
        "---\n...",
        "null",
        "1e3",
        "🙂\n\u{2028}",
        "- a, [b]",
        &long,
    ] {
        let mut draft = with_one_step();
        set(&mut draft, DraftField::Question, text);
        set(&mut draft, DraftField::Option(0), text);

        let quiz = Scenario::parse(&draft.to_yaml()).unwrap().steps.remove(0).quiz.unwrap();
        assert_eq!([&*quiz.ask, &*quiz.options[0]], [text; 2]);
    }
}

#[test]
fn an_image_is_exported_only_while_the_text_shows_it() {
    let mut draft = with_one_step();
    draft
        .edit(Some(0), &DraftEdit::AddImage("plan".into(), "data:image/png;base64,AA".into()))
        .unwrap();
    assert_eq!(draft.view(Some(0)).field(DraftField::Text), Some("![plan][image-1]"));

    for (text, is_exported) in [("Gone.", false), ("Back: ![plan][image-1]", true)] {
        set(&mut draft, DraftField::Text, text);
        assert_eq!(draft.to_yaml().contains("base64,AA"), is_exported);
    }
}

#[test]
fn an_error_names_its_step() {
    let mut draft = with_one_step();
    set(&mut draft, DraftField::Solution, "ls");
    set(&mut draft, DraftField::Check(0), "ran: pwd");
    draft.insert_step(0);

    for (file, words) in
        [(draft.to_yaml(), "solution"), (draft.to_yaml().replace("checks:", "chekcs:"), "chekcs")]
    {
        let errors = validate(&Draft::open(&file).unwrap().to_yaml());
        assert!(errors[0].step == Some(1) && errors[0].text.contains(words), "{errors:?}");
    }
}
