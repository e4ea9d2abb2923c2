//! The embedded figure: one diagram above a bar with the clock, up to two actions and Reset.
//!
//! The `?embed` query parameter selects it, and `terminal` and `timeline` add those panels. With
//! `lesson`, the figure is the application's lesson screen, and a scene's address gives that scene's
//! player, or with `bare` only its diagram. `web/embed/frame.js` talks to the host page.

mod bare;
mod replay_button;

use i18n::t;
use protocol::{Action, Command, ROWS, SCENE, SCENES, SceneAddress, Stop, UserAction, View};
use yew::prelude::*;

use crate::activities::present::card;
use crate::activities::present::command::{CommandLine, SceneLine};
use crate::activities::present::scene_stage::scene_stage;
use crate::app::App;
use crate::app::crash::Crash;
use crate::app::full_app_link::{full_app_link, link_to};
use crate::connection::{use_bus, use_commands};
use crate::kit::display::moment;
use crate::kit::status_icon::Symbol;
use crate::page::{self, Bus, LayoutAction, Page, Phase};
use crate::places::diagram::canvas::Canvas;
use crate::places::files::Editor;
use crate::places::terminal::{self, Terminal};
use crate::places::timeline::{Timeline, play};
use crate::platform::window_events::use_window_event;
use crate::platform::{deferred, query};
use crate::runs::location;
use crate::runs::start::start_from_url;
use crate::widgets::buttons::action_button;
use crate::widgets::faults;
use crate::widgets::manifest::manifest_button;
use crate::widgets::toast::{toasts, use_notice_expiry};
use replay_button::ReplayButton;

/// Starts the page as a figure.
pub fn render() {
    if query::param("lesson").is_some() {
        yew::Renderer::<App>::new().render();
    } else {
        yew::Renderer::<Figure>::new().render();
    }
}

/// Renders a figure without a lesson.
#[component]
fn Figure() -> Html {
    let page = use_reducer(Page::default);
    let bus = use_bus(&page);
    use_commands(&page, &bus);
    use_notice_expiry(&page, &bus);
    let send = bus.send.clone();
    use_window_event("hashchange", move |_| send.emit(open_address()));
    let act = bus.act.clone();
    use_window_event("orrery-editor-closed", move |_| {
        act.emit(page::Action::Layout(LayoutAction::CloseEditor));
    });

    bare::use_article_commands(&bus);
    let container = bare::use_container();
    let is_bare = query::is_bare();
    let fragment = location::hash();
    let is_known =
        SceneAddress::parse(&fragment).is_some() || SceneAddress::parse_own(&fragment).is_some();
    let show = query::param("show").filter(|name| !name.is_empty() && View::named(name).is_none());
    let content = match (fragment.strip_prefix(SCENE), show) {
        (Some(name), _) if !is_known => unknown_scene(name),
        (None, Some(name)) => unknown_diagram(&name),
        _ if is_bare => bare::scene(&page, &bus, &container),
        _ if page.activity.scene().is_some() => scene(&page, &bus),
        _ => cluster(&page, &bus),
    };

    html! {
        <ContextProvider<Bus> context={bus.clone()}>
            <main class="embedded" ref={container.node.clone()} aria-label={is_bare.then_some(t!("web-diagram"))} data-view={page.view.row().name} hidden={matches!(page.simulator.phase, Phase::Crashed(_) | Phase::Lost(_))}>
                { content }
            </main>
            <Crash phase={page.simulator.phase.clone()} reports={page.simulator.reports.clone()} />
        </ContextProvider<Bus>>
    }
}

/// Returns the command that opens the figure's cluster, without the reader's changes.
fn open_address() -> Command {
    Command::Boot { start: start_from_url() }
}

/// Renders a scene of the lecture, which has its own command line and clock.
fn scene(page: &Page, bus: &Bus) -> Html {
    let slide = page.lecture().and_then(|lecture| lecture.slide());
    let controls = html! {
        <>{ manifest_button(page.manifest().as_ref(), bus) }{ link_to(scene_href(page)) }</>
    };

    html! {
        <>
            <h1 class="unseen">{ for slide.map(|slide| slide.title.as_str()) }</h1>
            { scene_stage(page, bus, controls) }
            { editor(page, page.present.shows_editor) }
        </>
    }
}

/// Returns the address of the open stage in the full application. A stage would discard the reader's
/// changes, so they lead to the playground, and `frame.js` updates that link to the current state.
fn scene_href(page: &Page) -> String {
    let lecture = &page.present.lecture;
    let Some(scene) = page.activity.scene() else { return "./".into() };
    if !scene.status.is_improvised {
        return format!("./{}", lecture.fragment_of(scene.address));
    }

    let link = lecture.own_link(scene.address.scene).unwrap_or_default();
    format!("./?show={}{}", page.view.row().name, scene.address.to_cluster_fragment(link))
}

/// Tells the article's author which scenes there are. Any cluster would pass for the one they meant.
fn unknown_scene(name: &str) -> Html {
    mistake(
        t!("web-figure-unknown-scene", name),
        t!("web-figure-scenes", count = SCENES.len(), names = SCENES.join(", ")),
        link_to(format!("./{}", SceneAddress::default())),
    )
}

/// Tells the article's author which diagrams there are.
fn unknown_diagram(name: &str) -> Html {
    let names: Vec<&str> = ROWS.iter().map(|row| row.name).collect();
    mistake(
        t!("web-figure-unknown-diagram", name),
        t!("web-figure-diagrams", names = names.join(", ")),
        full_app_link(""),
    )
}

fn mistake(problem: String, advice: String, link: Html) -> Html {
    html! { <div class="mistake"><h1>{ problem }</h1><p>{ advice }</p>{ link }</div> }
}

/// Renders a diagram, the optional panels and the bar.
fn cluster(page: &Page, bus: &Bus) -> Html {
    let has_terminal = query::param("terminal").is_some();
    let has_timeline = query::param("timeline").is_some();
    let (view, board) = (page.view, page.board(page.view));
    let answer = board.answer.clone();
    html! {
        <>
            <h1 class="headline"><Symbol mark={answer.mark} /><span>{ &answer.text }</span></h1>
            <Canvas {view} {board} selected={page.run.details.selected.clone()} playing={page.run.time.clock.playing} speed={page.run.time.clock.speed} stop={None::<Stop>}
                presenting=false spotlight=false whole=true namespace={page.terminal.place.1.clone()} waiting={page.waiting_text()}
                manifest={page.manifest()} />
            if has_terminal || page.layout.shows_manifest {
                { editor(page, page.layout.has_editor) }
            }
            if has_terminal {
                <section id="dock-terminal" aria-label={t!("web-terminal")}>
                    { deferred::panel(|| html! { <Terminal screen={page.terminal.clone()} elsewhere={terminal::elsewhere(page)} /> }) }
                </section>
            } else {
                if has_unseen_result(page) {
                    { card::card_area(page, bus, None) }
                }
                <div class="scene-stage bare last-output" hidden={!has_unseen_result(page)}>
                    <CommandLine terminal={page.terminal.clone()} scene={None::<SceneLine>} on_card={card::shown_id(page)}>{ Html::default() }</CommandLine>
                </div>
            }
            if has_timeline {
                { deferred::html(|| timeline(page)) }
            }
            <div class="plinth" role="group" aria-label={t!("web-figure-controls")}>
                if !has_timeline {
                    { play(page.run.time.clock.playing, page.simulator.phase != Phase::Running, bus) }
                    <output class="time" aria-label={t!("web-timeline-clock")}>{ moment(page.run.time.at) }</output>
                } else if !page.run.link_steps.is_empty() {
                    { deferred::html(|| html! { <ReplayButton steps={page.run.link_steps.clone()} now_s={page.run.time.at / 1_000_000} /> }) }
                }
                <span class={classes!("deeds", page.run.details.selected.is_none().then_some("help"))}>
                    { for actions(page).iter().map(|action| action_button(action, bus)) }
                </span>
                <span class="space"></span>
                <button type="button" class="button reset" onclick={bus.send.reform(|_| open_address())}>{ t!("present-reset-short") }</button>
                { manifest_button(page.manifest().as_ref(), bus) }
                { full_app_link(view.row().name) }
            </div>
            { toasts(page, bus) }
        </>
    }
}

/// Returns whether the last command has a result that the diagram doesn't show: it failed, or it
/// only printed something.
fn has_unseen_result(page: &Page) -> bool {
    let last = page.terminal.tab().entries.last().filter(|entry| !entry.is_note);
    last.is_some_and(|entry| entry.has_failed() || entry.code.is_some() && entry.follow.is_none())
}

/// Renders the editor, which covers the diagram while a file is open.
fn editor(page: &Page, is_open: bool) -> Html {
    html! {
        <section id="dock-editor" aria-label={t!("web-panel-editor")} hidden={!is_open}>
            if deferred::is_mounted(is_open) {
                { deferred::panel(|| html! { <Editor files={page.editor.files.clone()} run={page.editor.files_run} applied={page.run.applied.clone()} change={page.run.edited}
                    cursor={page.editor.cursor_request()} /> }) }
            }
        </section>
    }
}

fn timeline(page: &Page) -> Html {
    html! {
        <Timeline at={page.run.time.at} clock={page.run.time.clock} look={page.run.time.look().cloned()} track={page.run.time.track.clone()} filter={page.filter}
            selected={page.run.details.selected.clone()} enabled={page.simulator.phase == Phase::Running} story={None} />
    }
}

/// Returns the actions for the selected object, or the suggested fixes if nothing is selected.
/// Keeps at most two: the first (the most useful) and the last (the most destructive).
fn actions(page: &Page) -> Vec<Action> {
    let Some(key) = page.run.details.selected.as_deref() else {
        let help = page.board(page.view).answer.help.clone().into_iter().map(|help| Action {
            label: help.label,
            deed: UserAction::Run(help.line),
            expect: String::new(),
            undo: None,
            only_prints: help.only_prints,
        });
        return first_and_last(help.collect());
    };
    let seen = page.run.details.inspection.as_ref().filter(|seen| !seen.gone);
    let of_part = || page.item(key).map(|item| faults::of(&item)).unwrap_or_default();
    first_and_last(seen.map_or_else(of_part, |seen| seen.actions.clone()))
}

fn first_and_last(mut actions: Vec<Action>) -> Vec<Action> {
    // The two buttons are for changing the cluster, and a figure has no Browser tab.
    actions.retain(|action| !action.only_prints && !matches!(action.deed, UserAction::Open(_)));
    if actions.len() > 2 {
        actions.drain(1..actions.len() - 1);
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks which of the commands in `lines` get a button.
    fn check(lines: &[&str], want: &[&str]) {
        let action = |line: &&str| Action {
            label: (*line).into(),
            deed: UserAction::Run((*line).into()),
            expect: String::new(),
            undo: None,
            only_prints: line.contains("logs"),
        };
        let shown = first_and_last(lines.iter().map(action).collect());
        assert_eq!(shown.iter().map(|action| action.label.as_str()).collect::<Vec<_>>(), want);
    }

    #[test]
    fn read_only_commands_get_no_button() {
        check(&["kubectl logs web", "kubectl delete pod web"], &["kubectl delete pod web"]);
        check(&["kubectl logs web"], &[]);
    }
    #[test]
    fn keeps_the_first_and_last_action() {
        let scale = "kubectl scale deployment web --replicas=4";
        check(
            &[scale, "kubectl label pod web a=b", "kubectl delete pod web"],
            &[scale, "kubectl delete pod web"],
        );
    }
}
