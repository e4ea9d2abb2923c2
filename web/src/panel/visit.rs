//! Somebody else's cluster in the place of the own one: a teacher looks at what a pupil has handed in. The own one stands
//! still meanwhile, with its worker and everything that the page knew of it, and one button leads back.

use std::rc::Rc;

use i18n::t;
use yew::prelude::*;

use crate::page::{Bus, Page};

/// Whose cluster is to be looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guest {
    /// The name.
    pub name: AttrValue,
    /// The link to the cluster.
    pub link: String,
}

/// A look at somebody else's cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Visit {
    /// Whose it is.
    pub name: AttrValue,
    /// The page as it was left.
    home: Rc<Page>,
}

/// The page for the cluster of somebody of this name, or without one that of the own cluster.
pub fn turn(page: Page, name: Option<AttrValue>) -> Page {
    let home = page.guest.as_ref().map(|visit| visit.home.clone());
    // The editor keeps what is written in it.
    let draft = page.draft.clone();
    match name {
        Some(name) => {
            let (version, lessons, folds) =
                (page.version.clone(), page.lessons.clone(), page.folds);
            // Whoever goes on to the next one comes back to the same place.
            let home = home.unwrap_or_else(|| Rc::new(page));
            let guest = Some(Visit { name, home });
            Page { version, lessons, folds, draft, guest, ..Page::default() }
        }
        None => Page { draft, ..home.map_or(page, Rc::unwrap_or_clone) },
    }
}

/// Properties of [`VisitBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct VisitProps {
    /// Whose cluster it is.
    pub name: AttrValue,
}

/// The row above the desk, with the way back.
#[component]
pub fn VisitBar(props: &VisitProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let back = Callback::from(move |_: MouseEvent| bus.visit.emit(None));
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
    fn whoever_looks_at_two_clusters_comes_back_to_the_own_one() {
        let own = Page { at: 7, dialog: Some(Dialog::Teach), ..Page::default() };
        let ben = turn(turn(own.clone(), Some("Anna".into())), Some("Ben".into()));
        assert_eq!((ben.at, ben.dialog), (0, None));
        assert_eq!(ben.guest.as_ref().map(|visit| &*visit.name), Some("Ben"));
        assert_eq!(turn(ben, None), own);
        assert_eq!(turn(own.clone(), None), own);
    }
}
