//! Divides a chapter into sections, and chooses the scene of each.

mod divide;
mod heading;
mod vocabulary;

use base::BTreeMap;
use i18n::t;
use protocol::{ChapterSection, SCENES, SceneAddress, TextNode};

use crate::chapter::notice;
use divide::divide;
use heading::{CLUSTER, Matcher, Parent, is_component};

/// What an author writes in place of a scene's name, to show none.
pub(crate) const NO_SCENE: &str = "none";

/// What the `<!-- scene: NAME -->` comments of a chapter say, by the anchor of their heading.
pub(crate) type SceneNames = BTreeMap<String, String>;

/// Returns the name in a comment that chooses a scene.
pub(crate) fn scene_comment(html: &str) -> Option<&str> {
    let (key, name) = html.trim().strip_prefix("<!--")?.strip_suffix("-->")?.split_once(':')?;
    (key.trim().eq_ignore_ascii_case("scene") && !name.contains("-->")).then(|| name.trim())
}

/// Returns the sections of a chapter, and adds a message to each that names an unknown scene.
pub(crate) fn sections(
    nodes: &mut Vec<TextNode>,
    title: &str,
    names: &SceneNames,
) -> Vec<ChapterSection> {
    report_unknown_scenes(nodes, names);

    let mut sections = divide(nodes, title);
    choose_scenes(&mut sections, names);
    sections
}

fn report_unknown_scenes(nodes: &mut Vec<TextNode>, names: &SceneNames) {
    let message = |anchor: &str| {
        let name = names.get(anchor).filter(|name| !name.eq_ignore_ascii_case(NO_SCENE))?;
        let text =
            t!("course-unknown-scene", name, count = SCENES.len(), names = SCENES.join(", "));
        SceneAddress::find(name).is_none().then(|| notice(&text))
    };

    let text = std::mem::take(nodes);
    nodes.extend(message(""));
    for node in text {
        let below = match &node {
            TextNode::Heading { anchor, .. } => message(anchor),
            _ => None,
        };
        nodes.push(node);
        nodes.extend(below);
    }
}

fn choose_scenes(sections: &mut [ChapterSection], names: &SceneNames) {
    let matcher = Matcher::new();

    let mut topics: Vec<Option<usize>> = Vec::new();
    for section in &*sections {
        let outer = std::iter::successors(section.parent, |index| sections[*index].parent);
        let parent = |index: usize| Parent { title: &sections[index].title, scene: topics[index] };
        let mut parents: Vec<Parent<'_>> = outer.map(parent).collect();
        parents.reverse();

        let topic = match names.get(&section.anchor) {
            Some(name) => SceneAddress::find(name),
            None => matcher.scene(&section.title, &parents),
        };
        topics.push(topic);

        // A component shows whose "Components" or "Architecture" its parent means.
        if let Some(index) = section.parent.filter(|_| topic.is_some_and(is_component))
            && !names.contains_key(&sections[index].anchor)
            && matcher.is_structure(&sections[index].title)
        {
            topics[index].get_or_insert(CLUSTER);
        }
    }

    for (section, topic) in sections.iter_mut().zip(topics) {
        section.scene = topic;
    }
}
