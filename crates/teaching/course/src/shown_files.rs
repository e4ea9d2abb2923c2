//! The files that a chapter shows under a name, and that **Run** saves before it enters a block.

use protocol::{TextNode, YamlToken};

use crate::commands;

/// A chapter's named files, without those that the student has to complete.
#[derive(Clone, Default)]
pub struct ShownFiles(Vec<ShownFile>);

#[derive(Clone)]
struct ShownFile {
    name: String,
    text: String,
    /// The index of the first command block below it.
    block: u32,
}

impl ShownFiles {
    /// Collects the files of a chapter's text.
    pub fn new(nodes: &[TextNode]) -> ShownFiles {
        let mut files = Vec::new();
        let mut block = 0;
        TextNode::visit(nodes, &mut |node| match node {
            TextNode::Commands(commands) => block = commands.index + 1,
            TextNode::Yaml { tokens, file_name: Some(name), .. } => {
                files.push(ShownFile {
                    name: name.clone(),
                    text: YamlToken::file_text(tokens),
                    block,
                });
            }
            _ => {}
        });

        files.retain(|file| commands::named_placeholders(&file.text).is_empty());
        ShownFiles(files)
    }

    /// Returns the names and contents of the files between a block and the one before it.
    pub fn above(&self, block: u32) -> Vec<(&str, &str)> {
        let files = self.0.iter().filter(|file| file.block == block);
        files.map(|file| (file.name.as_str(), file.text.as_str())).collect()
    }

    /// Returns whether a file's current contents aren't the student's: it's empty, or as the text shows it.
    pub fn may_replace(&self, name: &str, current: &str) -> bool {
        let current = current.trim();
        current.is_empty()
            || self.0.iter().any(|file| file.name == name && file.text.trim() == current)
    }
}
