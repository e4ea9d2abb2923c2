//! Lets a teacher view a student's submitted cluster. The teacher's own worker and page state are
//! suspended until they return.

use std::rc::Rc;

use i18n::t;
use yew::prelude::*;

use crate::page::{Bus, LayoutState, Page};

/// A request to view another user's cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guest {
    /// The user's name. Empty for the current user's own graded exam task or previewed draft.
    pub name: AttrValue,
    /// The cluster's share link.
    pub link: String,
}

/// The state of viewing another user's cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Visit {
    /// The user's name.
    pub name: AttrValue,
    /// The page state to restore afterward.
    home: Rc<Page>,
}

impl Visit {
    /// Returns whether the user came from the lesson editor.
    pub fn is_from_editor(&self) -> bool {
        self.home.learn.author.is_some()
    }
}

/// Returns the page state for viewing the named user's cluster, or the original state for `None`.
pub fn turn(page: Page, name: Option<AttrValue>) -> Page {
    let home = page.guest.as_ref().map(|visit| visit.home.clone());
    let draft = page.editor.draft.clone();
    let mut next = match name {
        Some(name) => {
            let mut next = Page { layout: LayoutState::new(page.layout.panels), ..Page::default() };
            next.simulator.version = page.simulator.version.clone();
            next.learn.lessons = page.learn.lessons.clone();
            // When switching directly to another student, keep the teacher's saved page state.
            next.guest = Some(Visit { name, home: home.unwrap_or_else(|| Rc::new(page)) });
            next
        }
        None => home.map_or(page, Rc::unwrap_or_clone),
    };

    // The editor's content is preserved in both directions.
    next.editor.draft = draft;
    next
}

/// Properties of [`VisitBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct VisitProps {
    /// The name of the user whose cluster is shown.
    pub name: AttrValue,
    /// See [`Visit::is_from_editor`].
    pub is_from_editor: bool,
}

/// Renders the bar that names the user and has the button to return.
#[component]
pub fn VisitBar(props: &VisitProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let back = Callback::from(move |_: MouseEvent| bus.visit.emit(None));
    if props.name.is_empty() {
        let (label, note, back_label) = match props.is_from_editor {
            true => (t!("web-author-preview"), t!("web-author-previewing"), t!("web-author-back")),
            false => (
                t!("web-results-graded-cluster"),
                t!("web-results-graded-note"),
                t!("web-results-back"),
            ),
        };
        return html! {
            <section class="talk" aria-label={label}>
                <p>{ note }</p>
                <button type="button" class="button primary" onclick={back}>{ back_label }</button>
            </section>
        };
    }

    html! {
        <section class="talk" aria-label={t!("web-visit-label")}>
            <p>{ t!("web-visit-viewing") }{ " " }<strong>{ &props.name }</strong>{ ". " }
                <span class="quiet">{ t!("web-visit-paused") }</span></p>
            <button type="button" class="button primary" onclick={back}>{ t!("web-visit-back") }</button>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Dialog;

    #[test]
    fn restores_the_page_after_viewing_two_clusters() {
        let mut original = Page::default();
        original.run.time.at = 7;
        original.dialogs.open = Some(Dialog::Teach);
        let ben = turn(turn(original.clone(), Some("Anna".into())), Some("Ben".into()));
        assert_eq!((ben.run.time.at, ben.dialogs.open), (0, None));
        assert_eq!(ben.guest.as_ref().map(|visit| &*visit.name), Some("Ben"));
        assert_eq!(turn(ben, None), original);
        assert_eq!(turn(original.clone(), None), original);
    }
}
