//! The Details tab: the cluster's problems, or one page about the selected object.

mod actions;
mod assumptions;
mod component;
mod events;
mod explanation;
mod facts;
mod heading;
mod manifest;
mod object;
mod problems;
mod sections;
mod tour;
mod undrawn;

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Key, View};
use yew::prelude::*;

use crate::kit::display::{KindName, SECOND};
use crate::page::{Bus, DetailsState, Page, ShownManifest, Tab};
use crate::platform::dom::found;
use crate::platform::focus::DETAILS;
use crate::widgets::manifest::is_reading_manifest;
use events::{Events, Log};
use heading::Heading;
use manifest::ManifestSection;
use object::ObjectStatus;
use sections::Section;
use tour::{Tour, TourProps};

/// Properties of [`Details`].
#[derive(Clone, PartialEq, Properties)]
pub struct DetailsProps {
    /// The selection and the cluster's problems.
    details: DetailsState,
    /// The selected item of the diagram.
    item: Option<Rc<Item>>,
    /// Whether another diagram shows the selection better.
    has_own_diagram: bool,
    /// The key and the title of the diagram's subject, while nothing is selected.
    subject: Option<(Key, String)>,
    manifest: Option<ShownManifest>,
    /// The run's events, while they are on screen.
    log: Option<Log>,
    /// The tour's next task, while the tour is open.
    tour: Option<TourProps>,
    /// The simulated time being shown, in seconds.
    now_s: u64,
}

impl DetailsProps {
    /// Collects the state of Details.
    pub fn of(page: &Page) -> DetailsProps {
        let details = page.shown_details();
        let selected = details.selected.as_ref();

        let has_own_diagram = match (&details.inspection, selected) {
            (Some(inspection), _) => !inspection.gone && page.can_open_selected_diagram(),
            (None, Some(key)) => page.opened_by_click(key).is_some(),
            (None, None) => false,
        };
        let shows_events =
            if selected.is_some() { details.inspection.is_some() } else { details.shows_events };

        DetailsProps {
            item: selected.and_then(|key| page.item(key)),
            has_own_diagram,
            subject: if selected.is_none() { subject(page) } else { None },
            manifest: page.manifest(),
            log: (shows_events && page.shows(Tab::Details)).then(|| Log::of(page)),
            tour: TourProps::of(page),
            now_s: page.run.time.at / SECOND,
            details,
        }
    }
}

/// Returns the key and the title of the object that the diagram is about.
fn subject(page: &Page) -> Option<(Key, String)> {
    let board = page.board(page.view);
    let key = board.focus.as_ref().or(page.run.diagram_area.subject.key.as_ref())?;
    View::fitting(key)?;

    let item = board.item(key)?;
    Some((key.clone(), format!("{} {}", KindName::of(item).singular, item.label)))
}

/// Renders the heading, and the page that scrolls below it.
#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let details = &props.details;
    use_start_of_page(details);

    let (heading, top) = match (&details.selected, &details.inspection) {
        (None, _) => overview(props, &bus),
        (Some(_), Some(inspection)) => (
            Heading::of_object(inspection),
            html! {
                <ObjectStatus inspection={inspection.clone()} written={details.written.clone()}
                    has_own_diagram={props.has_own_diagram} />
            },
        ),
        (Some(key), None) => component::describe(key, props, &bus),
    };
    let is_overview = details.selected.is_none();
    let has_objects = (is_overview && props.tour.is_none()) || details.inspection.is_some();

    html! {
        <div class="details">
            { heading.render(!is_overview, &bus) }
            <div id="details-page" tabindex="0" role="group" aria-label={t!("web-details")}>
                <div class="status">{ top }</div>
                if has_objects {
                    <ManifestSection state={props.manifest.clone()} inspection={details.inspection.clone()}
                        is_open={details.shows_manifest} />
                    if let Some(log) = props.log.clone() {
                        <Events {log} inspection={details.inspection.clone()} />
                    }
                    { for details.inspection.as_deref().map(object::logs) }
                }
            </div>
        </div>
    }
}

/// Returns the heading and the top of the page while nothing is selected.
fn overview(props: &DetailsProps, bus: &Bus) -> (Heading, Html) {
    if let Some(tour) = props.tour.clone() {
        return (Heading::plain(t!("guide-label")), html! { <Tour ..tour /> });
    }

    let list = &props.details.problems;
    let links = html! {
        <div class="section-links">
            if let Some((key, title)) = &props.subject {
                <span class="subject-link">{ facts::link(title, Some(key), bus) }</span>
            }
            if props.manifest.is_some() {
                { Section::Manifest.link(bus) }
            }
            { Section::Events.link(bus) }
        </div>
    };
    let heading = Heading { links, ..problems::heading(list, bus.diagnosis) };
    (heading, problems::list(list, props.now_s, bus))
}

/// Starts each selection at the top of its page, or at its manifest if the user was reading one.
#[hook]
fn use_start_of_page(details: &DetailsState) {
    // During the first render of a selection, the document still has the previous page.
    let was_reading = *use_memo(details.selected.clone(), |_| is_reading_manifest());
    let stays_in_manifest = was_reading && details.shows_manifest;

    use_effect_with((details.selected.clone(), details.inspection.is_some()), move |_| {
        if let Some(page) = found(DETAILS) {
            page.set_scroll_top(0);
        }
        if stays_in_manifest {
            Section::Manifest.scroll_to();
        }
    });
}
