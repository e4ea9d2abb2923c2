//! The timeline's slider, with event markers and the newest other branch below it.

use std::ops::Range;
use std::rc::Rc;

use i18n::t;
use protocol::{Branch, Command, Key, LogLine, Look, Micros, Sort, TimeCommand, View};
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use crate::kit::display::{SECOND, minutes, moment};
use crate::page::{Action, Bus, DiagramAreaAction, Filter, Scale, Track};
use crate::platform::keys::{Playback, plain_key};

/// The number of arrow key steps across the whole slider.
const STEPS: u64 = 140;
/// The number of steps for Page Up and Page Down.
const STEPS_PER_PAGE: i64 = 10;
/// The y position of the newest other branch, in pixels.
const BRANCH_Y: f64 = 31.0;
/// A click within this many pixels of that branch's line seeks on it.
const BRANCH_REACH: f64 = 3.0;
/// Where that branch's name takes the place of tick labels, as shares of the slider from the branch's end.
const BRANCH_NAME: Range<f64> = -0.03..0.18;
/// The height of the tick labels at the bottom. Dragging there selects a range without Shift, which
/// touch screens lack.
const TICK_LABELS_H: f64 = 14.0;
/// The tooltip shows an event within this fraction of the slider's width from the pointer.
const TOOLTIP_REACH: f64 = 0.006;
/// The number of places for a milestone marker across the slider.
const SLOTS: f64 = 300.0;
/// The width of the markers' drawing in its own units.
const VIEW_W: f64 = 1_000.0;
/// The shortest range that can be zoomed to.
const ZOOM_MIN: Micros = 2 * SECOND;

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
    let range = use_state_eq(|| None::<(Micros, Micros)>);
    let hover = use_state_eq(|| None::<Micros>);

    // While a seek is under way, the slider already shows its target.
    let track = &props.track;
    let shown = props.look.as_ref().map_or(track.running_branch, |look| look.branch);
    let (at, now) = match &props.look {
        Some(look) if look.progress.is_some() => (look.at, look.now),
        Some(look) => (props.at, look.now),
        None => (props.at, props.at),
    };

    let others = track.branches.iter().filter(|branch| branch.id != track.running_branch);
    let latest = others.map(|branch| branch.end).fold(now, Micros::max);
    let first_action = track.branch(shown).and_then(|branch| branch.milestones.first());
    let scale = zoom.unwrap_or_else(|| {
        if props.is_scene {
            Scale::of_scene(first_action.map(|milestone| milestone.at), latest)
        } else {
            Scale::whole(latest)
        }
    });
    let end = if shown == track.running_branch {
        now
    } else {
        track.branch(shown).map_or(now, |branch| branch.end)
    };

    let time = bus.send.reform(Command::Time);
    let on_pointer = |is_press: bool| {
        let frame = frame.clone();
        let time = time.clone();
        let track = track.clone();
        let range = range.clone();
        let hover = hover.setter();
        let has_ranges = !props.is_scene;
        Callback::from(move |event: PointerEvent| {
            let Some(element) = frame.cast::<Element>() else { return };
            let bounds = element.get_bounding_client_rect();
            let at = scale.at((f64::from(event.client_x()) - bounds.left()) / bounds.width());
            hover.set(Some(at));
            if is_press {
                // Fails only if the pointer is already gone.
                let _ = element.set_pointer_capture(event.pointer_id());
            } else if event.buttons() & 1 == 0 {
                return;
            }

            let y = f64::from(event.client_y()) - bounds.top();
            let selects =
                if is_press { y >= bounds.height() - TICK_LABELS_H } else { range.is_some() };
            if has_ranges && (event.shift_key() || selects) {
                let from = if is_press { at } else { range.map_or(at, |(from, _)| from) };
                return range.set(Some((from, at)));
            }

            range.set(None);
            let is_on_branch = is_press && (y - BRANCH_Y).abs() < BRANCH_REACH;
            let branch = if is_on_branch {
                other_branch(&track, shown).map(|branch| branch.id)
            } else {
                None
            };
            time.emit(TimeCommand::Go { branch, at });
        })
    };

    let onkeydown = {
        let time = time.clone();
        let send = bus.send.clone();
        let selected = props.selected.clone();
        let range = range.clone();
        let playing = props.playing;
        Callback::from(move |event: KeyboardEvent| {
            let Some(key) = plain_key(&event) else { return };
            let distance = seek_distance(&key, scale);

            let event_of = |back, about| time.emit(TimeCommand::Event { back, about });
            match key.as_str() {
                _ if distance != 0 && event.shift_key() => {
                    let (from, to) = range.unwrap_or((at, at));
                    range.set(Some((from, to.saturating_add_signed(distance).min(end))));
                }
                // Seek relative to the pending target, because key repeats arrive before a seek
                // finishes.
                _ if distance != 0 => time.emit(TimeCommand::Walk(distance)),
                "Home" => time.emit(TimeCommand::Go { branch: None, at: 0 }),
                "End" => time.emit(TimeCommand::Now),
                "Escape" if range.is_some() => range.set(None),
                "Escape" => time.emit(TimeCommand::Now),
                "o" | "O" if selected.is_some() => event_of(key == "O", selected.clone()),
                " " => send.emit(Playback::Toggle.command(playing)),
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
            |line: &&Rc<LogLine>| (scale.share(line.at) - scale.share(at)).abs() < TOOLTIP_REACH;
        let line = track.lines(shown).filter(near).min_by_key(|line| line.at.abs_diff(at));
        line.map_or_else(|| moment(at), |line| format!("{} {}", moment(line.at), line.text))
    };

    html! {
        <div class="track">
            <div class="slide" ref={frame.clone()} role="slider" tabindex="0" aria-label={t!("web-time")} aria-valuemin="0"
                aria-valuemax={(end / SECOND).to_string()} aria-valuenow={(at / SECOND).to_string()}
                aria-valuetext={describe(at)} {onkeydown} onpointerdown={on_pointer(true)} onpointermove={on_pointer(false)}
                onpointerleave={leave}>
                <Marks track={track.clone()} {shown} {scale} filter={props.filter} selected={props.selected.clone()} />
                if props.look.is_some() {
                    <i class="later" style={format!("left:{}", percent(at))}></i>
                    <i class="known" style={format!("width:{}", percent(end))}></i>
                }
                <i class="hours" title={t!("web-timeline-range-hint")}></i>
                <i class="gone" style={format!("width:{}", percent(at))}></i>
                if let Some((from, to)) = *range {
                    <i class="chosen" style={format!("left:{};right:calc(100% - {})", percent(from.min(to)), percent(from.max(to)))}></i>
                }
                if let Some(at) = *hover {
                    <b class="hint" style={format!("left:{0};translate:-{0} 0", percent(at))}>{ describe(at) }</b>
                }
            </div>
            if zoom.is_some() || range.is_some() {
                <TimeRange {range} {zoom} />
            }
        </div>
    }
}

/// Returns how far a key moves the slider, in microseconds. It's 0 for a key that doesn't.
fn seek_distance(key: &str, scale: Scale) -> i64 {
    let step = ((scale.to - scale.from) / STEPS) as i64;
    match key {
        "ArrowLeft" | "ArrowDown" => -step,
        "ArrowRight" | "ArrowUp" => step,
        "PageDown" => -step * STEPS_PER_PAGE,
        "PageUp" => step * STEPS_PER_PAGE,
        _ => 0,
    }
}

/// Returns the branch that is drawn below the displayed one. The History tab lists all of them.
fn other_branch(track: &Track, shown: u32) -> Option<&Branch> {
    track.branches.iter().rfind(|branch| branch.id != shown)
}

#[derive(Clone, PartialEq, Properties)]
struct TimeRangeProps {
    range: UseStateHandle<Option<(Micros, Micros)>>,
    zoom: UseStateHandle<Option<Scale>>,
}

/// Renders the buttons for a selected time range, and the one that resets the zoom.
#[component]
fn TimeRange(props: &TimeRangeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let TimeRangeProps { range, zoom } = props;
    let show_pods = |from: Micros, to: Micros| {
        let range = range.setter();
        bus.callback(move |bus, _: MouseEvent| {
            bus.act.emit(Action::DiagramArea(DiagramAreaAction::Show(View::PodTimeline)));
            bus.send.emit(Command::Time(TimeCommand::TimeRange(Some((from, to)))));
            range.set(None);
        })
    };

    let set_zoom = |to: Option<Scale>| {
        let range = range.setter();
        let zoom = zoom.setter();
        Callback::from(move |_: MouseEvent| {
            zoom.set(to);
            range.set(None);
        })
    };

    html! {
        <div class="stretch">
            if let Some((anchor, other)) = **range {
                <button type="button" class="button" onclick={show_pods(anchor.min(other), anchor.max(other))}>{ t!("web-timeline-range-pods") }</button>
                <button type="button" class="button"
                    onclick={set_zoom(Some(Scale { from: anchor.min(other), to: anchor.max(other).max(anchor.min(other) + ZOOM_MIN) }))}>
                    { t!("web-timeline-range-zoom") }
                </button>
            }
            if zoom.is_some() {
                <button type="button" class="button" onclick={set_zoom(None)}>{ t!("web-timeline-range-reset") }</button>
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
    let is_visible = |at: Micros| (0.0..=1.0).contains(&scale.share(at));

    let mut markers = EventMarkers::default();
    for line in track.lines(*shown) {
        if is_visible(line.at) && filter.matches(line, selected.as_deref()) {
            markers.add(line, scale.share(line.at) * VIEW_W, selected.as_ref());
        }
    }

    let milestones = track.branch(*shown).map_or(&[][..], |branch| &branch.milestones);
    let labels = scale.label_widths(milestones);

    // Draw one unlabeled marker per slot, so that a long history adds no more elements.
    let mut last = None;
    let milestones = milestones.iter().zip(labels).filter(|(milestone, label)| {
        let slot = Some(((scale.share(milestone.at) * SLOTS) as u32, milestone.sort));
        is_visible(milestone.at) && (std::mem::replace(&mut last, slot) != slot || label.is_some())
    });

    let other = other_branch(track, *shown);
    let fork = other.map(|branch| {
        let x = |at| scale.share(at).clamp(0.0, 1.0) * VIEW_W;
        let from = x(track.parted(*shown, branch.id));
        let to = x(branch.end);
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
                <path d={markers.normal.data} /><path class="own" d={markers.selected.data} /><path class="bad" d={markers.warnings.data} />
                { for fork.map(|d| html! { <path class="fork" {d} /> }) }
            </svg>
            { for scale.ticks().map(|at| html! {
                <span class={classes!("hour", is_covered(at).then_some("covered"))} style={place(at)}>{ minutes(at) }</span>
            }) }
            if let Some(branch) = other.filter(|branch| is_visible(branch.end)) {
                <span class="fork" style={place(branch.end)}>{ &branch.name }</span>
            }
            { for milestones.map(|(milestone, label)| html! {
                <span class={milestone_class(milestone.sort)} style={place(milestone.at)}>
                    if let Some(width) = label {
                        { milestone_label(&milestone.text, width) }
                    }
                </span>
            }) }
        </>
    }
}

/// The markers of events, with one path for each color.
#[derive(Default)]
struct EventMarkers {
    normal: MarkerPath,
    selected: MarkerPath,
    warnings: MarkerPath,
}

#[derive(Default)]
struct MarkerPath {
    data: String,
    last_x: f64,
}

impl EventMarkers {
    fn add(&mut self, line: &LogLine, x: f64, selected: Option<&Key>) {
        let is_selected = selected.is_some() && line.about.as_ref() == selected;
        let is_pod = line.about.as_deref().is_some_and(|about| about.starts_with("pod/"));

        // Pod events go above the line and others below. The selected object's markers are longer.
        let (top, length) = if is_selected {
            (14, 8)
        } else if is_pod {
            (19, 3)
        } else {
            (26, 3)
        };
        let path = if is_selected {
            &mut self.selected
        } else if line.warning {
            &mut self.warnings
        } else {
            &mut self.normal
        };

        // Skip markers that are too close to tell apart.
        if x - path.last_x >= 1.0 || path.data.is_empty() {
            path.data += &format!("M{x:.1} {top}v{length}");
            path.last_x = x;
        }
    }
}

fn milestone_class(sort: Sort) -> &'static str {
    match sort {
        Sort::UserAction => "deed",
        Sort::Fault => "deed fault",
        Sort::Step => "deed step",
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
