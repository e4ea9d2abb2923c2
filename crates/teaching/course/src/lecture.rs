//! Writes a built-in lecture as a chapter that a lecturer can edit.

use i18n::t;
use protocol::{LECTURES, SCENES, SceneOutline};

use crate::sections::NO_SCENE;

/// Returns the lecture with this index as Markdown, with a section for each scene below a heading
/// for each group. `scenes` are those of all lectures.
pub fn lecture_markdown(title: &str, lecture: usize, scenes: &[SceneOutline]) -> String {
    let mut blocks = vec![heading("#", title, NO_SCENE)];
    blocks.push(format!("<!--\n{}\n-->", t!("course-lecture-help")));

    let range = &LECTURES[lecture];
    let mut group = "";
    for (scene, name) in scenes.iter().zip(SCENES).take(range.end).skip(range.start) {
        if scene.group != group {
            group = &scene.group;
            blocks.push(heading("##", group, NO_SCENE));
        }

        blocks.extend([
            heading("###", &scene.title, name),
            unwrapped(&scene.notes),
            format!("> **{}** {}", t!("course-lecture-question"), scene.question),
            format!(
                "<details><summary>{}</summary>\n\n{}\n\n</details>",
                t!("course-lecture-answer"),
                scene.answer
            ),
        ]);
    }
    blocks.join("\n\n") + "\n"
}

/// Returns whether a chapter began as such a copy, in any language or release. The text of its scenes
/// is speaker notes, even if the lecturer has removed the comment that says so.
pub(crate) fn is_copy(markdown: &str) -> bool {
    const HELP: [&str; 2] = [
        "names its scene, and the text is its speaker notes",
        "nennt ihre Szene, der Text sind die Vortragsnotizen",
    ];
    const QUESTIONS: [&str; 2] = ["> **Ask the room:**", "> **Frage ans Publikum:**"];

    let has = |text: &str| markdown.contains(text);
    HELP.into_iter().any(has)
        || QUESTIONS.into_iter().any(has) && has("<details><summary>") && has("<!-- scene:")
}

/// Puts each paragraph on one line, which the editor wraps at its own width.
fn unwrapped(text: &str) -> String {
    let paragraphs = text.trim().split("\n\n").map(|paragraph| paragraph.replace('\n', " "));
    paragraphs.collect::<Vec<_>>().join("\n\n")
}

fn heading(marker: &str, title: &str, scene: &str) -> String {
    format!("{marker} {title}\n<!-- scene: {scene} -->")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_is_recognized_by_the_help_or_the_question_of_each_language() {
        for catalog in [
            include_str!("../../../../content/locales/en/course.ftl"),
            include_str!("../../../../content/locales/de/course.ftl"),
        ] {
            assert!(is_copy(catalog));

            let question =
                catalog.lines().find_map(|line| line.strip_prefix("course-lecture-question = "));
            assert!(is_copy(&format!(
                "<!-- scene: 1 -->\n> **{}**\n<details><summary>",
                question.unwrap()
            )));
        }
    }
}
