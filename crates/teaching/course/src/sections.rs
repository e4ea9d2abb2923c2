//! Divides a chapter into sections, and chooses the scene of each.

mod divide;
mod heading;
mod playlist;
mod request;
mod vocabulary;

use base::BTreeMap;
use protocol::{ChapterScene, ChapterSection, FIRST_OWN_SCENE, TextNode};

use crate::chapter::notice;
use crate::files::FileIndex;
use crate::lecture;
use crate::presses::{DeckCommands, has_commands, has_own_manifest};
use divide::divide;
use heading::{CLUSTER, Matcher, Parent, is_component};
pub(crate) use request::SceneRequest;
use request::{Resolver, all_steps};

/// What an author writes in place of a scene's name, to show none.
pub(crate) const NO_SCENE: &str = "none";

/// What the scene comments and fences of a chapter ask for, by the anchor of their section.
pub(crate) type SceneNames = BTreeMap<String, SceneRequest>;

/// A chapter's file.
pub(crate) struct Source<'a> {
    pub path: &'a str,
    /// The Markdown, as it was written.
    pub text: &'a str,
    pub index: &'a FileIndex<'a>,
}

/// Returns the name in a comment that chooses a scene.
pub(crate) fn scene_comment(html: &str) -> Option<&str> {
    let (key, name) = html.trim().strip_circumfix("<!--", "-->")?.split_once(':')?;
    (key.trim().eq_ignore_ascii_case("scene") && !name.contains("-->")).then(|| name.trim())
}

/// The scenes that a chapter asks for.
pub(crate) struct RequestedScenes {
    /// Those that aren't built in.
    pub own: Vec<ChapterScene>,
    /// Why some can't be played.
    pub errors: Vec<String>,
}

/// Returns the sections of a chapter and its scenes. A section whose scene can't be played gets a
/// message that says why.
pub(crate) fn sections(
    nodes: &mut Vec<TextNode>,
    slides: Vec<ChapterSection>,
    title: &str,
    requests: &SceneNames,
    source: &Source<'_>,
) -> (Vec<ChapterSection>, RequestedScenes) {
    let mut sections = divide(nodes, slides, title);
    keep_opening_request(&mut sections, title, requests);
    let scenes = answer_requests(&mut sections, nodes, requests, source);

    let matcher = Matcher::new();
    match_headings(&mut sections, &matcher, requests, lecture::is_copy(source.text));

    assign_command_steps(&mut sections, nodes, requests);
    playlist::assign_steps(&mut sections, requests);
    inherit_scenes(&mut sections, &matcher, title, requests);
    (sections, scenes)
}

/// Numbers the sections that have a step in the scene of the chapter's commands, whose step 0 is its own.
fn assign_command_steps(
    sections: &mut [ChapterSection],
    nodes: &[TextNode],
    requests: &SceneNames,
) {
    let deck = DeckCommands::read(nodes, sections);
    let mut step = 0;
    for (index, section) in sections.iter_mut().enumerate() {
        let request = requests.get(&section.anchor);
        if section.is_text_private || request.is_some_and(SceneRequest::is_none) {
            continue;
        }

        let text = &nodes[section.text.clone()];
        let plays_manifests = section.is_slide && request.is_none();
        if has_commands(text) || plays_manifests && has_own_manifest(text, index, &deck) {
            step += 1;
            section.command_step = Some(step);
        }
    }
}

/// Adds a section for a scene that is asked for above the first heading, without any text.
fn keep_opening_request(sections: &mut Vec<ChapterSection>, title: &str, requests: &SceneNames) {
    let has_section = sections.iter().any(|section| section.anchor.is_empty());
    if has_section || requests.get("").is_none_or(SceneRequest::is_none) {
        return;
    }

    for parent in sections.iter_mut().filter_map(|section| section.parent.as_mut()) {
        *parent += 1;
    }
    let opening = ChapterSection { title: title.into(), ..ChapterSection::default() };
    sections.insert(0, opening);
}

/// Gives the sections the scenes that they ask for.
fn answer_requests(
    sections: &mut [ChapterSection],
    nodes: &mut Vec<TextNode>,
    requests: &SceneNames,
    source: &Source<'_>,
) -> RequestedScenes {
    let mut resolver = Resolver::new(source);
    let mut errors = Vec::new();
    for section in sections {
        let added = errors.len();
        section.text = section.text.start + added..section.text.end + added;
        let Some(request) = requests.get(&section.anchor).filter(|it| !it.is_none()) else {
            continue;
        };

        match resolver.resolve(request) {
            Ok(selection) => {
                section.scene = Some(selection.scene);
                section.steps = selection.steps;
            }
            Err(problems) => {
                for problem in problems.lines() {
                    nodes.insert(section.text.end, notice(problem));
                    section.text.end += 1;
                    errors.push(problem.to_owned());
                }
            }
        }
    }
    RequestedScenes { own: resolver.scenes, errors }
}

/// Gives the other sections the scenes and steps that their headings name.
fn match_headings(
    sections: &mut [ChapterSection],
    matcher: &Matcher,
    requests: &SceneNames,
    is_lecture_copy: bool,
) {
    for (index, topic) in topics(sections, matcher, requests).into_iter().enumerate() {
        let (earlier, later) = sections.split_at_mut(index);
        let section = &mut later[0];
        if let Some(request) = requests.get(&section.anchor) {
            section.is_text_private = is_lecture_copy && !request.is_none();
            continue;
        }
        let Some(scene) = topic else { continue };
        section.is_text_private = is_lecture_copy;

        // "How it works" below "CronJob" is about the same steps.
        let parent = section.parent.map(|parent| &earlier[parent]);
        let continued =
            parent.filter(|it| it.scene == Some(scene) && matcher.has_no_topic(&section.title));
        let steps =
            matcher.steps(&section.title, scene).or_else(|| continued.map(|it| it.steps.clone()));
        section.steps = steps.unwrap_or_else(|| all_steps(scene));
        section.scene = Some(scene);
    }
}

/// Returns each section's built-in scene.
fn topics(
    sections: &[ChapterSection],
    matcher: &Matcher,
    requests: &SceneNames,
) -> Vec<Option<usize>> {
    let mut topics: Vec<Option<usize>> = Vec::new();
    for section in sections {
        let outer = std::iter::successors(section.parent, |index| sections[*index].parent);
        let parent = |index: usize| Parent { title: &sections[index].title, scene: topics[index] };
        let mut parents: Vec<Parent<'_>> = outer.map(parent).collect();
        // A deck's title slide says whose "Architecture" a later slide means, whatever their levels.
        if section.is_slide && !topics.is_empty() && matcher.is_structure(&section.title) {
            parents.push(Parent { title: &sections[0].title, scene: None });
        }
        parents.reverse();

        let topic = if requests.contains_key(&section.anchor) {
            section.scene.filter(|scene| *scene < FIRST_OWN_SCENE)
        } else {
            matcher.scene(&section.title, &parents)
        };
        topics.push(topic);

        // A component shows whose "Components" or "Architecture" its parent means.
        if let Some(index) = section.parent
            && topic.is_some_and(is_component)
            && !requests.contains_key(&sections[index].anchor)
            && matcher.is_structure(&sections[index].title)
        {
            topics[index].get_or_insert(CLUSTER);
        }
    }
    topics
}

/// Gives each text without a topic the scene of the nearest heading above it that has a topic.
fn inherit_scenes(
    sections: &mut [ChapterSection],
    matcher: &Matcher,
    title: &str,
    requests: &SceneNames,
) {
    // A title from the file's name has no section, so the first that inherits its scene plays it.
    let has_title = sections.iter().any(|section| section.level > 0 && section.title == title);
    let chapter_scene =
        if has_title || requests.contains_key("") { None } else { matcher.scene(title, &[]) };
    let mut is_played = sections.iter().any(|section| section.scene == chapter_scene);

    let has_topic = |section: &ChapterSection| {
        section.scene.is_some()
            || requests.contains_key(&section.anchor)
            || !matcher.has_no_topic(&section.title)
    };
    for index in 0..sections.len() {
        let (earlier, later) = sections.split_at_mut(index);
        let section = &mut later[0];
        let has_commands = section.has_commands || section.command_step.is_some();
        if section.text.is_empty() || has_commands || has_topic(section) {
            continue;
        }

        let outer = std::iter::successors(section.parent, |index| earlier[*index].parent);
        if let Some(parent) = outer.map(|index| &earlier[index]).find(|parent| has_topic(parent)) {
            section.scene = parent.scene;
            section.steps.clone_from(&parent.steps);
        } else if let Some(scene) = chapter_scene {
            section.scene = Some(scene);
            section.steps = matcher.steps(title, scene).unwrap_or_else(|| all_steps(scene));
            section.plays_scene = !std::mem::replace(&mut is_played, true);
        }
    }
}
