//! Lists what a chapter tells the student to do.

use protocol::{TextNode, YamlToken};

use crate::chapter::leaves;
use crate::commands;
use crate::files::Files;
use crate::markdown::only_exercises;

/// One thing to do.
#[derive(PartialEq, Eq)]
pub(super) enum Action {
    BeginSection,
    /// A command from a block.
    Run(String),
    /// A `kubectl apply` in a sentence. It's only an example unless its file exists.
    Apply(String),
    Save {
        name: String,
        text: String,
    },
}

/// Returns a chapter's actions in order.
pub(super) fn of(nodes: &mut [TextNode]) -> Vec<Action> {
    let mut actions = Vec::new();
    for node in leaves(nodes) {
        match node {
            TextNode::Heading { .. } => actions.push(Action::BeginSection),
            TextNode::Commands(block) => {
                for command in commands::split(&block.script) {
                    // The sentence only announced this command.
                    actions.pop_if(|last| matches!(last, Action::Apply(line) if *line == command));
                    actions.push(Action::Run(command));
                }
            }
            TextNode::Code(code) if code.starts_with("kubectl apply ") => {
                actions.push(Action::Apply(code.clone()));
            }
            TextNode::Yaml { tokens, file_name: Some(name), .. } => {
                let code = tokens.iter().filter(|(token, _)| *token != YamlToken::Callout);
                let text = code.map(|(_, text)| text.as_str()).chain(["\n"]).collect();
                actions.push(Action::Save { name: name.clone(), text });
            }
            _ => {}
        }
    }
    actions
}

/// Returns a chapter of a slide deck without the commands outside its exercises.
pub(super) fn exercises(path: &str, files: &dyn Files) -> Vec<TextNode> {
    crate::chapter(path, &ExerciseFiles { files, path }).nodes
}

/// A course in which one chapter is reduced to its exercises.
struct ExerciseFiles<'a> {
    files: &'a dyn Files,
    path: &'a str,
}

impl Files for ExerciseFiles<'_> {
    fn paths(&self) -> &[String] {
        self.files.paths()
    }

    fn read(&self, path: &str) -> Option<String> {
        let text = self.files.read(path)?;
        Some(if path == self.path { only_exercises(&text) } else { text })
    }
}
