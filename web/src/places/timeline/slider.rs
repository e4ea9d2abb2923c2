//! The timeline's slider, with event markers and the newest other branch below it.

use std::ops::Range;
use std::rc::Rc;

use i18n::t;
use protocol::{Branch, Clock, Command, Key, Look, Micros, Sort, TimeCommand, View};
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use crate::kit::display::{minutes, moment};
use crate::page::{Action, Bus, DiagramAreaAction, Filter, Scale, Track};
use crate::platform::keys::plain_key;

/// The number of arrow key steps across the whole slider.
const STEPS: u64 = 140;
/// The number of steps for Page Up and Page Down.
const PAGE: i64 = 10;
/// The y position of the newest other branch, in pixels.
const BRANCH_Y: f64 = 31.0;
/// A click within this many pixels of that branch's line seeks on it.
const BRANCH_REACH: f64 = 3.0;
/// Where that branch's name takes the place of tick labels, as shares of the slider from the branch's end.
const BRANCH_NAME: Range<f64> = -0.03..0.18;
/// The height of the tick labels at the bottom. Dragging there selects a range without Shift, which
/// touch screens lack.
const TIMES: f64 = 14.0;
/// The tooltip shows an event within this fraction of the slider's width from the pointer.
const NEAR: f64 = 0.006;
/// The number of places for a milestone marker across the slider.
const SLOTS: f64 = 300.0;
/// The shortest range that can be zoomed to.
const ZOOM_MIN: Micros = 2_000_000;

/// Properties of [`Slider`].
#[derive(Clone, PartialEq, Properties)]
pub struct SliderProps {
    /// The simulated time being shown.
    pub at: Micros,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// Which events get a marker.
    pub filter: Filter,
    /// The selected object.
    pub selected: Option<Key>,
    /// Whether the clock is running.
    pub playing: bool,
    /// Whether the slider spans only a scene, which disables range selection.
    #[prop_or_default]
    pub is_scene: bool,
}

/// Renders the slider.
#[component]
pub fn Slider(props: &SliderProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let frame = use_node_ref();
    let zoom = use_state_eq(|| None::<Scale>);
    let chosen = use_state_eq(|| None::<(Micros, Micros)>);
    let hover = use_state_eq(|| None::<Micros>);
    let track = &props.track;
    let shown = props.look.as_ref().map_or(track.runs, |look| look.branch);
    let (at, now) = match &props.look {
        Some(look) if look.progress.is_some() => (look.at, look.now),
        Some(look) => (props.at, look.now),
        None => (props.at, props.at),
    };
    let ends =
        track.branches.iter().filter(|branch| branch.id != track.runs).map(|branch| branch.end);
    let latest = ends.max().unwrap_or(0).max(now);
    let first_action = track.branch(shown).and_then(|branch| branch.milestones.first());
    let scale = zoom.unwrap_or_else(|| {
        if props.is_scene {
            Scale::of_scene(first_action.map(|milestone| milestone.at), latest)
        } else {
            Scale::whole(latest)
        }
    });
    let end = if shown == track.runs {
        now
    } else {
        track.branch(shown).map_or(now, |branch| branch.end)
    };

    let time = bus.send.reform(Command::Time);
    let point = |begins: bool| {
        let (frame, time, track) = (frame.clone(), time.clone(), track.clone());
        let (chosen, hover) = (chosen.clone(), hover.setter());
        let has_ranges = !props.is_scene;
        Callback::from(move |event: PointerEvent| {
            let Some(element) = frame.cast::<Element>() else { return };
            let room = element.get_bounding_client_rect();
            let at = scale.at((f64::from(event.client_x()) - room.left()) / room.width());
            hover.set(Some(at));
            if begins {
                // Fails only if the pointer is already gone.
                let _ = element.set_pointer_capture(event.pointer_id());
            } else if event.buttons() & 1 == 0 {
                return;
            }
            let row = f64::from(event.client_y()) - room.top();
            let selects = if begins { row >= room.height() - TIMES } else { chosen.is_some() };
            if has_ranges && (event.shift_key() || selects) {
                let from = if begins { at } else { chosen.map_or(at, |(from, _)| from) };
                return chosen.set(Some((from, at)));
            }
            chosen.set(None);
            let is_on_branch = begins && (row - BRANCH_Y).abs() < BRANCH_REACH;
            let branch =
                if is_on_branch { other_branch(&track, shown).map(|it| it.id) } else { None };
            time.emit(TimeCommand::Go { branch, at });
        })
    };
    let onkeydown = {
        let (time, send, selected) = (time.clone(), bus.send.clone(), props.selected.clone());
        let (chosen, playing) = (chosen.clone(), props.playing);
        Callback::from(move |event: KeyboardEvent| {
            let Some(key) = plain_key(&event) else { return };
            let step = ((scale.to - scale.from) / STEPS) as i64;
            let by = match key.as_str() {
                "ArrowLeft" | "ArrowDown" => -step,
                "ArrowRight" | "ArrowUp" => step,
                "PageDown" => -step * PAGE,
                "PageUp" => step * PAGE,
                _ => 0,
            };
            let event_of = |back, about| time.emit(TimeCommand::Event { back, about });
            match key.as_str() {
                _ if by != 0 && event.shift_key() => {
                    let (from, to) = chosen.unwrap_or((at, at));
                    chosen.set(Some((from, to.saturating_add_signed(by).min(end))));
                }
                // Seek relative to the pending target, because key repeats arrive before a seek
                // finishes.
                _ if by != 0 => time.emit(TimeCommand::Walk(by)),
                "Home" => time.emit(TimeCommand::Go { branch: None, at: 0 }),
                "End" => time.emit(TimeCommand::Now),
                "Escape" if chosen.is_some() => chosen.set(None),
                "Escape" => time.emit(TimeCommand::Now),
                "o" | "O" if selected.is_some() => event_of(key == "O", selected.clone()),
                " " => send.emit(Command::Clock(if playing { Clock::Pause } else { Clock::Play })),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let leave = {
        let hover = hover.setter();
        Callback::from(move |_: PointerEvent| hover.set(None))
    };
    let percent = |at: Micros| format!("{:.2}%", scale.share(at).clamp(0.0, 1.0) * 100.0);
    let describe = |at: Micros| {
        let near =
            |line: &&Rc<protocol::LogLine>| (scale.share(line.at) - scale.share(at)).abs() < NEAR;
        let line = track.lines(shown).filter(near).min_by_key(|line| line.at.abs_diff(at));
        line.map_or_else(|| moment(at), |line| format!("{} {}", moment(line.at), line.text))
    };
    html! {
        <div class="track">
            <div class="slide" ref={frame.clone()} role="slider" tabindex="0" aria-label={t!("web-time")} aria-valuemin="0"
                aria-valuemax={(end / 1_000_000).to_string()} aria-valuenow={(at / 1_000_000).to_string()}
                aria-valuetext={describe(at)} {onkeydown} onpointerdown={point(true)} onpointermove={point(false)}
                onpointerleave={leave}>
                <Marks track={track.clone()} {shown} {scale} filter={props.filter} selected={props.selected.clone()} />
                if props.look.is_some() {
                    <i class="later" style={format!("left:{}", percent(at))}></i>
                    <i class="known" style={format!("width:{}", percent(end))}></i>
                }
                <i class="hours" title={t!("web-timeline-range-hint")}></i>
                <i class="gone" style={format!("width:{}", percent(at))}></i>
                if let Some((from, to)) = *chosen {
                    <i class="chosen" style={format!("left:{};right:calc(100% - {})", percent(from.min(to)), percent(from.max(to)))}></i>
                }
                if let Some(at) = *hover {
                    <b class="hint" style={format!("left:{0};translate:-{0} 0", percent(at))}>{ describe(at) }</b>
                }
            </div>
            if zoom.is_some() || chosen.is_some() {
                <TimeRange {chosen} {zoom} />
            }
        </div>
    }
}

/// Returns the branch that is drawn below the displayed one. The History tab lists all of them.
fn other_branch(track: &Track, shown: u32) -> Option<&Branch> {
    track.branches.iter().rfind(|branch| branch.id != shown)
}

#[derive(Clone, PartialEq, Properties)]
struct TimeRangeProps {
    chosen: UseStateHandle<Option<(Micros, Micros)>>,
    zoom: UseStateHandle<Option<Scale>>,
}

/// Renders the buttons for a selected time range, and the one that resets the zoom.
#[component]
fn TimeRange(props: &TimeRangeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let TimeRangeProps { chosen, zoom } = props;
    let lanes = |from: Micros, to: Micros| {
        let (bus, chosen) = (bus.clone(), chosen.setter());
        Callback::from(move |_: MouseEvent| {
            bus.act.emit(Action::DiagramArea(DiagramAreaAction::Show(View::PodTimeline)));
            bus.send.emit(Command::Time(TimeCommand::TimeRange(Some((from, to)))));
            chosen.set(None);
        })
    };
    let set = |to: Option<Scale>| {
        let (chosen, zoom) = (chosen.setter(), zoom.setter());
        Callback::from(move |_: MouseEvent| {
            zoom.set(to);
            chosen.set(None);
        })
    };
    html! {
        <div class="stretch">
            if let Some((anchor, other)) = **chosen {
                <button type="button" class="button" onclick={lanes(anchor.min(other), anchor.max(other))}>{ t!("web-timeline-range-pods") }</button>
                <button type="button" class="button"
                    onclick={set(Some(Scale { from: anchor.min(other), to: anchor.max(other).max(anchor.min(other) + ZOOM_MIN) }))}>
                    { t!("web-timeline-range-zoom") }
                </button>
            }
            if zoom.is_some() {
                <button type="button" class="button" onclick={set(None)}>{ t!("web-timeline-range-reset") }</button>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct MarksProps {
    track: Rc<Track>,
    shown: u32,
    scale: Scale,
    filter: Filter,
    selected: Option<Key>,
}

/// Renders the slider's static content: event markers, ticks, milestones and branches.
#[component]
fn Marks(props: &MarksProps) -> Html {
    let MarksProps { track, shown, scale, filter, selected } = props;
    let place = |at: Micros| format!("left:{:.2}%", scale.share(at) * 100.0);
    let has = |at: Micros| (0.0..=1.0).contains(&scale.share(at));
    // Pod events go above the line and others below. The selected object's markers are longer.
    let mut marks: [(String, f64); 3] = Default::default();
    for line in track.lines(*shown).filter(|line| has(line.at)) {
        if !filter.takes(line, selected.as_deref()) {
            continue;
        }
        let selected_event = line.about.is_some() && line.about == *selected;
        let pod = line.about.as_deref().is_some_and(|about| about.starts_with("pod/"));
        let (from, long) = match (selected_event, pod) {
            (true, _) => (14, 8),
            (_, true) => (19, 3),
            _ => (26, 3),
        };
        let (d, last) = &mut marks[if selected_event { 1 } else { 2 * usize::from(line.warning) }];
        let x = scale.share(line.at) * 1_000.0;
        // Skip markers that are too close to tell apart.
        if x - *last >= 1.0 || d.is_empty() {
            d.push_str(&format!("M{x:.1} {from}v{long}"));
            *last = x;
        }
    }
    let [quiet, selected_event, bad] = marks.map(|(d, _)| d);
    let milestones = track.branch(*shown).map_or(&[][..], |branch| &branch.milestones);
    let labels = scale.label_widths(milestones);
    // Draw one unlabeled marker per slot, so that a long history adds no more elements.
    let mut last = None;
    let milestones = milestones.iter().zip(labels).filter(|(milestone, label)| {
        let slot = Some(((scale.share(milestone.at) * SLOTS) as u32, milestone.sort));
        has(milestone.at) && (std::mem::replace(&mut last, slot) != slot || label.is_some())
    });
    let sort = |sort| match sort {
        Sort::UserAction => "deed",
        Sort::Fault => "deed fault",
        Sort::Step => "deed step",
    };
    let other = other_branch(track, *shown);
    let fork = other.map(|branch| {
        let x = |at| scale.share(at).clamp(0.0, 1.0) * 1_000.0;
        let (from, to) = (x(track.parted(*shown, branch.id)), x(branch.end));
        format!("M{from:.1} 24L{:.1} {BRANCH_Y}H{to:.1}", from + 4.0)
    });
    let is_covered = |at: Micros| {
        other.is_some_and(|branch| {
            BRANCH_NAME.contains(&(scale.share(at) - scale.share(branch.end)))
        })
    };

    html! {
        <>
            <svg viewBox="0 0 1000 48" preserveAspectRatio="none" aria-hidden="true">
                <path d={quiet} /><path class="own" d={selected_event} /><path class="bad" d={bad} />
                { for fork.map(|d| html! { <path class="fork" {d} /> }) }
            </svg>
            { for scale.times().map(|(_, at)| html! {
                <span class={classes!("hour", is_covered(at).then_some("covered"))} style={place(at)}>{ minutes(at) }</span>
            }) }
            if let Some(branch) = other.filter(|branch| has(branch.end)) {
                <span class="fork" style={place(branch.end)}>{ &branch.name }</span>
            }
            { for milestones.map(|(milestone, label)| html! {
                <span class={sort(milestone.sort)} style={place(milestone.at)}>
                    if let Some(width) = label {
                        { milestone_label(&milestone.text, width) }
                    }
                </span>
            }) }
        </>
    }
}

/// Renders as many whole words of a label as fit into `width`, a share of the slider.
fn milestone_label(text: &str, width: f64) -> Html {
    html! {
        <b style={format!("--room:{:.1}cqw", width * 100.0)}>
            { for text.split_inclusive(' ').map(|word| html! { <span>{ word }</span> }) }
        </b>
    }
}
