//! Divides a step's Markdown into the parts that the editor treats separately.

/// What follows the label of an embedded image in its link reference definition.
const IMAGE_DEFINITION: &str = "]: data:image/";

/// The text of a step.
#[derive(Default)]
pub(crate) struct StepText {
    /// The first line, if it's a main heading.
    pub heading: String,
    pub body: String,
    /// The definitions of the embedded images, which are too long to show.
    images: Vec<String>,
}

impl StepText {
    pub fn split(text: &str) -> StepText {
        let mut lines = text.lines().peekable();
        let heading = lines.next_if(|line| line.starts_with("# ")).map_or("", |line| &line[2..]);
        let (images, body): (Vec<_>, Vec<_>) = lines.partition(|line| image_label(line).is_some());

        StepText {
            heading: heading.into(),
            body: body.join("\n").trim_matches('\n').into(),
            images: images.into_iter().map(String::from).collect(),
        }
    }

    pub fn join(&self) -> String {
        let heading =
            if self.heading.is_empty() { String::new() } else { format!("# {}", self.heading) };
        let parts = [heading, self.body.trim_end().into(), self.images.join("\n")];
        let parts = parts.into_iter().filter(|part| !part.is_empty()).map(|part| part + "\n");
        parts.collect::<Vec<_>>().join("\n")
    }

    /// Embeds an image, and returns the Markdown that shows it.
    pub fn embed(&mut self, description: &str, url: &str) -> String {
        let mut number = self.images.len() + 1;
        while self.images.iter().any(|line| line.starts_with(&format!("[image-{number}]"))) {
            number += 1;
        }
        self.images.push(format!("[image-{number}]: {url}"));
        format!("![{}][image-{number}]", description.replace(['[', ']', '\\', '\n'], " "))
    }

    /// Removes the images that a text doesn't show. A draft keeps them, for cut and paste.
    pub fn without_unused_images(text: &str) -> String {
        let mut parts = StepText::split(text);
        let count = parts.images.len();
        parts
            .images
            .retain(|line| image_label(line).is_some_and(|label| parts.body.contains(label)));
        if parts.images.len() == count { text.into() } else { parts.join() }
    }
}

/// Returns the label, with its brackets, if a line defines an embedded image.
fn image_label(line: &str) -> Option<&str> {
    if !line.starts_with('[') {
        return None;
    }
    line.find(IMAGE_DEFINITION).map(|end| &line[..=end])
}
