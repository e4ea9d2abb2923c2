//! Decides what each slide plays, so that a lecture shows every step once.

use base::{BTreeMap, BTreeSet};
use protocol::ChapterSection;

use super::SceneNames;
use super::request::all_steps;

/// Gives each step to the first of the headings that name it most narrowly, unless the author has asked
/// for it before. What an author asks for always plays, and a slide's commands replace a guessed scene.
pub(super) fn assign_steps(sections: &mut [ChapterSection], requests: &SceneNames) {
    // The index of the section that plays each step of each scene.
    let mut owners: BTreeMap<(usize, usize), usize> = BTreeMap::new();
    let mut requested: BTreeSet<(usize, usize)> = BTreeSet::new();

    for (index, section) in sections.iter().enumerate() {
        let Some(scene) = section.scene else { continue };
        if requests.contains_key(&section.anchor) {
            requested.extend(section.steps.iter().map(|step| (scene, *step)));
            continue;
        }
        if section.command_step.is_some() || only_announces_next(sections, index) {
            continue;
        }

        for &step in section.steps.iter().filter(|step| !requested.contains(&(scene, **step))) {
            let owner = owners.entry((scene, step)).or_insert(index);
            let earlier = &sections[*owner].steps;
            // A heading about the whole scene keeps the step that introduces it.
            let is_introduction = step == 0 && *earlier == all_steps(scene);
            if section.steps.len() < earlier.len() && !is_introduction {
                *owner = index;
            }
        }
    }

    for (index, section) in sections.iter_mut().enumerate() {
        let Some(scene) = section.scene else { continue };
        let is_own = |step: &usize| owners.get(&(scene, *step)) == Some(&index);
        if requests.contains_key(&section.anchor) {
            section.plays_scene = true;
        } else if section.steps.iter().any(is_own) {
            section.steps.retain(is_own);
            section.plays_scene = true;
        }
    }
}

/// Returns whether a section is a title or a bare heading whose first subsection explains the same scene.
fn only_announces_next(sections: &[ChapterSection], index: usize) -> bool {
    let [section, next, ..] = &sections[index..] else { return false };
    (index == 0 || section.text.is_empty())
        && next.parent == Some(index)
        && !next.text.is_empty()
        && next.command_step.is_none()
        && (next.scene, &next.steps) == (section.scene, &section.steps)
}
