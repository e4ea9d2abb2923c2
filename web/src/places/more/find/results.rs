//! The results of Find: the current diagram's objects, then objects, components, commands and lessons.

use std::rc::Rc;

use i18n::t;
use protocol::{Choice, Found, Item, LessonCard, StatusIcon, View};

use super::commands::{self, Available, CommandEntry};
use super::target::Target;
use crate::kit::about;
use crate::kit::display::{kind, status};
use crate::page::{Action, Destination, DiagramAreaAction, Page};
use crate::platform::query;
use crate::runs::location;

/// The maximum number of components, and of lessons.
const PER_KIND_MAX: usize = 3;
/// The start of a component's key.
const COMPONENT_PREFIX: &str = "part/";

/// What Find searches besides the objects.
#[derive(Clone, Default, PartialEq)]
pub struct Scope {
    /// Whether a page, such as the lesson list, covers the cluster.
    pub(super) is_covered: bool,
    /// Which of the page's commands and places are available.
    commands: commands::Available,
    /// The current diagram.
    view: Option<View>,
    /// The objects that it can be about.
    choices: Vec<Choice>,
    /// The cluster's components, which have no API object.
    components: Vec<Rc<Item>>,
    /// The lessons that the user may open.
    lessons: Rc<Vec<LessonCard>>,
}

/// A row of the list.
pub struct SearchResult {
    /// The status icon.
    pub mark: StatusIcon,
    /// The name or title.
    pub name: String,
    /// What it is, and its status.
    pub note: String,
    /// What choosing it opens.
    pub target: Target,
}

impl Scope {
    /// Collects what the page knows.
    pub fn of(page: &Page) -> Scope {
        let view = Destination::of(page).view();
        let cluster = page.board(View::Cluster);
        let is_component = |item: &&Rc<Item>| {
            item.key.starts_with(COMPONENT_PREFIX) && !about::description(item.kind).is_empty()
        };

        // An exam, an assignment or an embedded lesson doesn't lead to other lessons.
        let is_confined =
            !page.allowed().other_lessons || location::class_link().is_some() || query::is_figure();

        Scope {
            is_covered: page.screen().covers_cluster(),
            commands: Available::of(page),
            view,
            choices: view.map(|view| page.board(view).choices.to_vec()).unwrap_or_default(),
            components: cluster.items().filter(is_component).cloned().collect(),
            lessons: if is_confined { Rc::default() } else { page.learn.lessons.clone() },
        }
    }

    /// Returns all results for the query that `found` answers.
    pub fn search(&self, found: &Found) -> Vec<SearchResult> {
        let objects = found.hits.iter().map(|hit| SearchResult {
            mark: hit.state.mark,
            name: hit.name.clone(),
            note: format!("{}, {}", hit.place, status(&hit.state)).trim_end_matches(", ").into(),
            target: Target::Action(Action::Select(Some(hit.key.clone()))),
        });

        let query = found.text.trim().to_lowercase();
        if query.is_empty() {
            return self.subjects().chain(objects).chain(self.commands(&query)).collect();
        }
        objects
            .chain(self.components(&query).take(PER_KIND_MAX))
            .chain(self.commands(&query))
            .chain(self.lessons(&query).take(PER_KIND_MAX))
            .collect()
    }

    fn subjects(&self) -> impl Iterator<Item = SearchResult> {
        self.choices.iter().filter_map(|choice| {
            let view = self.view?;
            Some(SearchResult {
                mark: StatusIcon::Plain,
                name: choice.label.clone(),
                note: t!("web-find-show-in", title = view.row().title.text()),
                target: Target::Action(Action::DiagramArea(DiagramAreaAction::Focus(
                    view,
                    choice.key.clone(),
                ))),
            })
        })
    }

    fn components(&self, query: &str) -> impl Iterator<Item = SearchResult> {
        let found = self
            .components
            .iter()
            .filter(|item| matches(query, &[component_path(item), kind(item)]));
        found.map(|item| SearchResult {
            mark: item.state.mark,
            name: component_path(item).replace('/', ", "),
            note: t!("web-details-component").into(),
            target: Target::Component(item.key.clone()),
        })
    }

    fn commands(&self, query: &str) -> impl Iterator<Item = SearchResult> {
        let mut entries = self.commands.entries();
        entries.retain(|entry| matches(query, &[&entry.name, entry.keywords, entry.group]));
        // "Present" comes before "Present lecture 1", and both before what only mentions the word.
        entries.sort_by_key(|entry| {
            let name = entry.name.to_lowercase();
            (name != query, !name.starts_with(query))
        });

        entries.into_iter().map(|CommandEntry { name, group, target, .. }| SearchResult {
            mark: StatusIcon::Plain,
            name,
            note: group.into(),
            target,
        })
    }

    fn lessons(&self, query: &str) -> impl Iterator<Item = SearchResult> {
        let found = self.lessons.iter().filter(|card| {
            // An incident's concepts would give away its cause.
            let concepts = if card.incident { String::new() } else { card.concepts.join(" ") };
            matches(query, &[&card.title, &concepts])
        });
        found.map(|card| SearchResult {
            mark: StatusIcon::Plain,
            name: card.title.clone(),
            note: if card.incident { t!("web-find-incident") } else { t!("web-find-lesson") }
                .into(),
            target: Target::Lesson(card.name.clone()),
        })
    }
}

/// Returns a component's name, and its node if it has one: `kubelet/node-1`.
fn component_path(item: &Item) -> &str {
    &item.key[COMPONENT_PREFIX.len()..]
}

/// Returns whether every word of a lowercase query is in one of the texts.
fn matches(query: &str, texts: &[&str]) -> bool {
    let text = texts.join(" ").to_lowercase();
    query.split([' ', '-']).all(|word| text.contains(word))
}

#[cfg(test)]
mod tests {
    use diagram::sample::item;
    use protocol::Kind;

    use super::*;
    use crate::places::more::find::commands::Available;

    fn check(query: &str, expected: &[&str]) {
        let lesson = |title: &str, incident| LessonCard {
            title: title.into(),
            concepts: vec!["cloud-controller-manager".into()],
            incident,
            name: String::new(),
            minutes: 5,
            track: String::new(),
            level: 0,
            number: 0,
            languages: Vec::new(),
        };
        let scope = Scope {
            view: Some(View::Deployment),
            choices: vec![Choice { key: "deployment/shop/web".into(), label: "shop/web".into() }],
            components: vec![Rc::new(item("part/kubelet/node-1", Kind::Kubelet, None))],
            lessons: Rc::new(vec![lesson("Load balancers", false), lesson("No address", true)]),
            ..Scope::default()
        };

        let results = scope.search(&Found { text: query.into(), ..Found::default() });
        let names: Vec<_> = results.iter().map(|result| &result.name).collect();
        assert_eq!(names, expected);
    }

    #[test]
    fn an_empty_query_lists_the_objects_of_the_diagram_and_then_every_command() {
        let commands = Available::default().entries();
        let names = commands.iter().map(|entry| entry.name.as_str());
        check(" ", &["shop/web"].into_iter().chain(names).collect::<Vec<_>>());
    }

    #[test]
    fn finds_a_command_by_its_name_or_by_what_it_holds() {
        check("previous event", &["Previous event"]);
        check("manifest", &["Files", "Details"]);
    }

    #[test]
    fn finds_a_component() {
        check("Kubelet node", &["kubelet, node-1"]);
    }

    #[test]
    fn finds_a_diagram_by_its_tab() {
        check("rollout", &["Deployment"]);
    }

    #[test]
    fn a_concept_finds_a_diagram_and_a_lesson_but_no_incident() {
        check("cloud controller", &["Cloud controller manager", "Load balancers"]);
    }
}
