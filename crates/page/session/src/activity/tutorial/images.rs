//! Passes a chapter's images to the page as `data:` URLs, so that showing them needs no request.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use i18n::t;
use protocol::{LinkTarget, TextNode, TutorialMessage};

use crate::workspace::CourseFiles;

/// The most images of one chapter that are downloaded.
const IMAGES_MAX: usize = 60;

/// The media type for each extension. An SVG in an `<img>` runs no script and loads nothing.
const MEDIA_TYPES: [(&str, &str); 7] = [
    ("png", "image/png"),
    ("jpg", "image/jpeg"),
    ("jpeg", "image/jpeg"),
    ("gif", "image/gif"),
    ("svg", "image/svg+xml"),
    ("webp", "image/webp"),
    ("avif", "image/avif"),
];

/// Returns the media type of an image file.
pub(super) fn media_type(path: &str) -> Option<&'static str> {
    let (_, extension) = path.rsplit_once('.')?;
    let known = MEDIA_TYPES.iter().find(|(known, _)| known.eq_ignore_ascii_case(extension));
    known.map(|(_, media_type)| *media_type)
}

/// Returns the course's image files that a chapter shows, in order.
pub(super) fn paths(nodes: &[TextNode]) -> Vec<String> {
    first_paths(nodes, IMAGES_MAX)
}

/// Returns a message if a chapter has more images than are shown.
pub(super) fn omission(nodes: &[TextNode]) -> Option<String> {
    let paths = first_paths(nodes, IMAGES_MAX + 1);
    paths.get(IMAGES_MAX).map(|path| t!("tutorial-too-many-images", path, max = IMAGES_MAX))
}

fn first_paths(nodes: &[TextNode], count: usize) -> Vec<String> {
    let mut paths = Vec::new();
    TextNode::visit(nodes, &mut |node| {
        if let TextNode::Image(LinkTarget::File(path), _) = node
            && media_type(path).is_some()
            && paths.len() < count
            && !paths.contains(path)
        {
            paths.push(path.clone());
        }
    });
    paths
}

/// Removes the images that have been downloaded from `missing`, and returns their messages.
pub(super) fn take_arrived(
    missing: &mut Vec<String>,
    files: &CourseFiles<'_>,
) -> Vec<TutorialMessage> {
    let mut messages = Vec::new();
    missing.retain(|path| {
        let Some(url) = data_url(path, files) else { return true };
        messages.push(TutorialMessage::Image(path.clone(), url));
        false
    });
    messages
}

/// Returns an image file as a URL, if it has been downloaded.
pub(super) fn data_url(path: &str, files: &CourseFiles<'_>) -> Option<String> {
    Some(format!("data:{};base64,{}", media_type(path)?, STANDARD.encode(files.bytes(path)?)))
}
