//! The page's state for the Application map: the positions of its cards and the chosen level.

use std::cell::RefCell;
use std::rc::Rc;

use diagram::diagrams::TOP;
use diagram::diagrams::application::{self, Level, MapMemory, MapOptions};
use diagram::{Scene, Size};
use gloo_timers::callback::Interval;
use yew::prelude::*;

use super::CanvasProps;
use super::map_guide::MapGuide;
use super::scale::is_projected;
use crate::platform::dom::{found, now_ms};

/// The least space that a map gets when it is enlarged for a projector.
const PROJECTED_SIZE: Size = Size { w: 920.0, h: 540.0 };

/// The maximum automatic scale.
const ZOOM_MAX: f64 = 1.75;

/// The interval at which a postponed layout is tried again.
const RETRY_MS: u32 = 500;

/// The state of the map.
#[derive(Clone)]
pub struct Map {
    /// The level that the user chose, or `None` for the richest that fits.
    pub level: UseStateHandle<Option<Level>>,
    /// Changes whenever the map must be drawn again.
    redraws: UseStateHandle<u32>,
    memory: Rc<RefCell<MapMemory>>,
    frame: NodeRef,
}

/// Keeps the state of the map that is drawn in `frame`.
#[hook]
pub fn use_map(frame: NodeRef) -> Map {
    let level = use_state(|| None);
    let redraws = use_state(|| 0);
    Map { level, redraws, memory: use_mut_ref(MapMemory::default), frame }
}

/// Draws the map again at intervals while its layout is postponed.
#[hook]
pub fn use_retry(map: &Map, is_shown: bool) {
    let redraws = map.redraws.setter();
    use_effect_with(is_shown && map.memory.borrow().is_due, move |is_due| {
        let timer = is_due.then(|| Interval::new(RETRY_MS, move || redraws.set(now_ms() as u32)));
        move || drop(timer)
    });
}

/// Returns whether a key is that of a namespace's panel, which opens the namespace's own map.
pub fn is_tray(key: &str) -> bool {
    key.starts_with("namespace/") && !key.contains('#')
}

impl Map {
    /// Returns the user's requests. The map must be drawn again when they change.
    pub fn request(&self) -> (Option<Level>, u32) {
        (*self.level, *self.redraws)
    }

    /// Returns whether cards slide to new positions. After a resize, they jump.
    pub fn slides(&self) -> bool {
        self.memory.borrow().is_same_room
    }

    /// Requests a full layout, which closes the gaps that deleted cards left.
    pub fn rearrange(&self) {
        self.memory.borrow_mut().clear();
        self.redraws.set(*self.redraws + 1);
    }

    /// Renders the guide to the problems of a map that is shown at `zoom` in a canvas of `size`.
    pub fn guide(&self, size: Size, zoom: f64) -> Html {
        let memory = self.memory.borrow();
        html! {
            <MapGuide frame={self.frame.clone()} {size} {zoom} layouts={memory.layouts}
                landmarks={memory.landmarks.clone()} />
        }
    }

    /// Returns the scale at which the map is laid out for a canvas of `size`.
    fn zoom(&self, props: &CanvasProps, size: Size) -> f64 {
        if self.level.is_none()
            && let Some(zoom) = application::detailed_scale(&props.board, size)
        {
            return zoom;
        }

        // Only a projected map is enlarged, in steps of a tenth.
        let zoom_max = if is_projected(props.presenting) { ZOOM_MAX } else { 1.0 };
        let fitting = (size.w / PROJECTED_SIZE.w).min(size.h / PROJECTED_SIZE.h);
        ((fitting * 10.0).floor() / 10.0).clamp(1.0, zoom_max)
    }

    /// Lays out the map, and returns the scene and its display scale.
    pub fn draw(&self, props: &CanvasProps, size: Size) -> (Rc<Scene>, f64) {
        let zoom = self.zoom(props, size);
        let room = Size { w: size.w / zoom, h: size.h / zoom + TOP };
        let options = MapOptions {
            level: *self.level,
            selected: props.selected.as_deref(),
            now_ms: now_ms(),
            is_pointed_at: found(".stage .figure:hover").is_some(),
        };
        let scene = application::map(&props.board, room, options, &mut self.memory.borrow_mut());

        let fits = (size.w / scene.w.max(1.0)).min(size.h / (scene.h - TOP).max(1.0));
        (Rc::new(scene), if props.whole { zoom.min(fits) } else { zoom })
    }
}
