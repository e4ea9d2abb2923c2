//! What the build reads from a scene's file, so that the page knows it before that file is downloaded.

/// The summary of a built-in scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SceneCard<'a> {
    /// The title.
    pub title: &'a str,
    /// The title of its part of the lecture.
    pub group: &'a str,
    /// The number of stages of each step.
    pub stage_counts: Vec<usize>,
}

impl<'a> SceneCard<'a> {
    /// Reads a card from a file in `content/lecture`. The build has no YAML parser, so this relies
    /// on the indentation of those files. A test of `session` compares it with the parsed scenes.
    pub fn of_file(text: &'a str) -> Option<SceneCard<'a>> {
        let metadata = text.lines().find(|line| line.starts_with("metadata:"))?;
        let title = metadata.split_once("title: ")?.1.strip_suffix('}')?;
        let (_, section) = text.split_once("\nscene:\n")?;
        let group = section.lines().find_map(|line| line.strip_prefix("  group: "))?;

        let (_, steps) = section.split_once("\n  steps:\n")?;
        let steps = list_items(steps, "  ").into_iter();
        let stage_counts = steps.map(|step| match step.split_once("\n    stages:\n") {
            Some((_, stages)) => list_items(stages, "    ").len(),
            None => 1,
        });

        Some(SceneCard {
            title: title.trim_matches('"'),
            group,
            stage_counts: stage_counts.collect(),
        })
    }

    /// Writes the card as a line of tab-separated fields.
    pub fn to_line(&self) -> String {
        let counts: Vec<String> = self.stage_counts.iter().map(usize::to_string).collect();
        format!("{}\t{}\t{}\n", self.title, self.group, counts.join("\t"))
    }

    /// Reads such a line.
    pub fn parse(line: &'a str) -> Option<SceneCard<'a>> {
        let mut fields = line.split('\t');
        Some(SceneCard {
            title: fields.next()?,
            group: fields.next()?,
            stage_counts: fields.filter_map(|count| count.parse().ok()).collect(),
        })
    }
}

/// Returns the names of the diagrams in such a file, each with whether the first stage may show it.
/// Two futures count as the diagram `futures`.
pub fn scene_diagrams(text: &str) -> Vec<(&str, bool)> {
    let mut diagrams = Vec::new();
    let mut stage_count = 0;
    for line in text.lines() {
        stage_count += usize::from(line.trim_start().starts_with("- text:"));
        let name = match line.split_once("{diagram: ") {
            Some((_, rest)) => rest.split([',', '}']).next().unwrap_or_default(),
            None if line.trim() == "futures:" => "futures",
            None => continue,
        };
        diagrams.push((name, stage_count <= 1));
    }
    diagrams
}

/// Splits the block sequence at the start of `text` into its items.
fn list_items(text: &str, indent: &str) -> Vec<String> {
    let mut items: Vec<String> = Vec::new();
    for line in text.split_inclusive('\n') {
        match line.strip_prefix(indent).unwrap_or(line).chars().next() {
            Some('-') => items.push(String::new()),
            Some(first) if first.is_alphabetic() => break,
            _ => {}
        }
        if let Some(item) = items.last_mut() {
            item.push_str(line);
        }
    }
    items
}
