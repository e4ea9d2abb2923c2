//! Divides a chapter's nodes into sections.

use protocol::{ChapterSection, TextNode};

/// Returns a deck's slides, or else a section for each heading, nested by the levels of their titles.
pub(super) fn divide(
    nodes: &[TextNode],
    slides: Vec<ChapterSection>,
    chapter_title: &str,
) -> Vec<ChapterSection> {
    let mut sections = if slides.is_empty() { at_headings(nodes, chapter_title) } else { slides };
    for section in &mut sections {
        TextNode::visit(&nodes[section.text.clone()], &mut |node| {
            section.has_commands |= matches!(node, TextNode::Commands(_));
        });
    }

    let mut open: Vec<usize> = Vec::new();
    for index in 0..sections.len() {
        // A slide without a title continues the one before it.
        let level = sections[index].level;
        while level > 0 && open.pop_if(|outer| sections[*outer].level >= level).is_some() {}
        sections[index].parent = open.last().copied();
        open.extend((level > 0).then_some(index));
    }
    sections
}

/// Starts a section at each heading. Text before the first one is a section with the chapter's title.
fn at_headings(nodes: &[TextNode], chapter_title: &str) -> Vec<ChapterSection> {
    let mut sections =
        vec![ChapterSection { title: chapter_title.into(), ..ChapterSection::default() }];
    for (index, node) in nodes.iter().enumerate() {
        let end = index + 1;
        if let TextNode::Heading { level, anchor, children } = node {
            let title = TextNode::plain_text(children).trim().to_owned();
            let anchor = anchor.clone();
            sections.push(ChapterSection {
                title,
                anchor,
                level: *level,
                text: end..end,
                ..ChapterSection::default()
            });
        } else if let Some(section) = sections.last_mut() {
            section.text.end = end;
        }
    }

    // What precedes the title itself is a logo or a row of links.
    let is_above_title = sections.get(1).is_some_and(|first| first.title == chapter_title);
    if sections[0].text.is_empty() || is_above_title {
        sections.remove(0);
    }

    sections
}
