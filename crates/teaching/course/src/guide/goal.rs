//! Renders a goal's replies, for a story's stage and for a chapter's task alike.

use base::xml::escape;
use scenario::{Reply, ReplyRole, Scene, SceneGoal};

use super::html::blocks;

/// Renders each reply as a template, and the element in which `web/guide/replies.js` shows one.
/// `stage` is an index in [`Scene::steps`].
pub(super) fn replies(scene: &Scene, stage: usize, goal: &SceneGoal) -> String {
    let mut templates = String::new();
    for each in &goal.replies {
        let role = match each.role {
            ReplyRole::Hint => "hint",
            ReplyRole::Failure => "failure",
            ReplyRole::Success => "success",
        };
        let html = reply(scene, stage, each, &[]);
        templates += &format!(r#"<template data-role="{role}">{html}</template>"#);
    }
    format!(r#"<div class="reply"></div>{templates}"#)
}

/// Renders a reply. Each placeholder becomes a span, which has its text if that is among `values`.
pub(super) fn reply(
    scene: &Scene,
    stage: usize,
    reply: &Reply,
    values: &[(String, String)],
) -> String {
    let placeholders = scene.values.placeholders(&reply.text);
    let span = |name: &str| {
        let placeholder = placeholders.iter().find(|placeholder| escape(placeholder) == name)?;
        let value = values.iter().find(|(known, _)| known == placeholder);
        let text = value.map(|(_, text)| escape(text)).unwrap_or_default();
        Some(format!(r#"<span data-value="{name}">{text}</span>"#))
    };

    // All text is escaped, so each `>` ends a tag. A link's address must not get a span.
    let mut html = String::new();
    for piece in blocks(&scene.markdown(stage, &reply.text)).split_inclusive('>') {
        let (text, tag) = piece.split_at(piece.find('<').unwrap_or(piece.len()));
        html += &replace_placeholders(text, span);
        html += tag;
    }
    html
}

/// Replaces each `{name}` for which `replacement` has a result.
fn replace_placeholders(text: &str, replacement: impl Fn(&str) -> Option<String>) -> String {
    let mut pieces = text.split('{');
    let mut replaced = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        if let Some((name, rest)) = piece.split_once('}')
            && let Some(html) = replacement(name)
        {
            replaced.extend([html.as_str(), rest]);
        } else {
            replaced.extend(["{", piece]);
        }
    }
    replaced
}
