//! A subscribed diagram, and the object that it shows as the subject and the cluster change.

use api::apps::v1::Deployment;
use api::core::v1::Pod;
use base::Instant;
use protocol::{Answer, GridOptions, View};

use crate::absence::Absence;
use crate::canvas::Canvas;
use crate::diagrams::{Diagram, Entry, Subject, entry, is_system, settings_shown, system_rank};
use crate::examples;
use crate::item::key_of_subject;
use crate::subject::{self, Resolution, Showing};
use crate::world::{ChangedObject, World};

/// A namespace with fewer Pods doesn't replace the first one as the default.
const APPLICATION_PODS_MIN: usize = 8;
/// The most Pods of a namespace that are counted to choose that default.
const COUNTED_PODS_MAX: usize = 1_000;

/// A subscribed diagram.
pub(super) struct Open {
    pub entry: &'static Entry,
    pub diagram: Box<dyn Diagram>,
    pub canvas: Canvas,
    /// The focus that the page requested.
    pub focus: Option<Subject>,
    /// That focus, or the object that the page's subject has led to since.
    pub wanted: Option<Subject>,
    /// Whether the diagram has found its object for the subject, and keeps it while it exists.
    is_settled: bool,
    /// The result of [`subject::stand_ins`], until the subject or any object changes.
    stand_ins: Option<Vec<protocol::Key>>,
    pub grid_options: GridOptions,
    /// The object that is drawn. Its kind is empty if there is none.
    pub about: Subject,
    /// When `wanted` was last known to exist.
    wanted_seen: Option<Instant>,
    /// Set while `wanted` doesn't exist.
    pub absence: Option<Absence>,
    /// The summary that the page has.
    pub answer: Option<Answer>,
    /// Whether the next frame has to draw the diagram again.
    pub dirty: bool,
    /// Whether any object has changed since the last drawing, even one that triggers no redraw.
    pub is_behind: bool,
    /// The virtual time of the last drawing.
    pub drawn: Instant,
}

impl Open {
    pub fn new(view: View, wanted: Option<Subject>, grid_options: GridOptions) -> Open {
        let entry = entry(view);
        Open {
            entry,
            diagram: entry.draws.open(),
            canvas: Canvas::new(view, None),
            focus: wanted.clone(),
            wanted,
            is_settled: false,
            stand_ins: None,
            grid_options,
            about: Subject::default(),
            wanted_seen: None,
            absence: None,
            answer: None,
            dirty: true,
            is_behind: false,
            drawn: Instant::START,
        }
    }

    pub fn is_due(&self, now: Instant) -> bool {
        self.dirty || self.entry.ticks.is_some_and(|every| now.since(self.drawn) >= every)
    }

    /// Notes that an object has changed.
    pub fn touched(&mut self, touched: &ChangedObject) {
        self.diagram.touched(touched);
        self.is_behind = true;
        self.stand_ins = None;
    }

    /// Notes that the page has another subject. `object` is that subject, if it's an object.
    pub fn subject_changed(&mut self, world: &World, object: Option<&Subject>) {
        self.is_settled = false;
        self.stand_ins = None;
        self.dirty = true;
        self.canvas.mark_subject(None);

        let is_cleared = world.subject == protocol::Subject::default();
        if is_cleared || (self.focus.is_some() && self.focus.as_ref() == object) {
            self.return_to_focus();
        }
    }

    /// Points the diagram at the subject or a relative. Returns whether it has to choose again.
    pub fn follow_subject(&mut self, world: &World, lineage: &[Subject]) -> bool {
        let is_gone = self.wanted.as_ref().is_some_and(|wanted| !world.contains(wanted));
        if self.is_settled && !is_gone {
            return false;
        }

        let key = world.subject.key.as_deref().unwrap_or_default();
        let has_subject = !is_gone && self.canvas.item_of(key).is_some();
        let showing = Showing { entry: self.entry, object: self.object(), has_subject };
        match subject::resolve(world, lineage, &showing) {
            Resolution::Stay => {
                self.is_settled = true;
                false
            }
            Resolution::Show(object) => {
                let is_other = self.wanted.as_ref() != Some(&object);
                self.is_settled = !subject::follows_pods(self.entry.view);
                self.wanted = Some(object);
                is_other
            }
            // A relative that is gone leaves no placeholder, because nobody has asked for it.
            Resolution::Unrelated if is_gone && self.wanted != self.focus => {
                self.return_to_focus();
                true
            }
            Resolution::Unrelated => false,
        }
    }

    /// Marks the item of the subject `key`, or else that of a relative.
    pub fn mark_subject(&mut self, world: &World, key: &str, lineage: &[Subject]) {
        let canvas = &self.canvas;
        let mut item = canvas.item_of(key).or(canvas.subject()).cloned();
        if item.is_none() {
            let stand_ins = self
                .stand_ins
                .get_or_insert_with(|| subject::stand_ins(world, lineage, canvas.view()));
            item = stand_ins.iter().find_map(|relative| canvas.item_of(relative)).cloned();
        }
        self.canvas.mark_subject(item);
    }

    /// Returns the object that the diagram is about, or is asked to be.
    fn object(&self) -> Option<&Subject> {
        if self.about.kind.is_empty() { self.wanted.as_ref() } else { Some(&self.about) }
    }

    /// Forgets where the subject has led.
    pub fn return_to_focus(&mut self) {
        if self.wanted != self.focus {
            self.wanted.clone_from(&self.focus);
            self.wanted_seen = None;
        }
        self.is_settled = false;
        self.dirty = true;
    }

    /// Chooses the diagram's focus: the best fit for the requested object, else the current focus,
    /// else a default. No other object takes the place of a requested one that doesn't exist.
    pub fn choose(&mut self, world: &World, list: &[Subject], now: Instant) {
        let fitting = self.wanted.as_ref().and_then(|asked| self.entry.fitting(world, asked));
        if fitting.is_some() {
            self.wanted_seen = Some(now);
        }

        // An example that is on its way, or was undone, leaves the diagram to its offer.
        let mut absent = None;
        let mut absence = None;
        if fitting.is_none()
            && let Some(wanted) = &self.wanted
            && self.entry.about.contains(&wanted.kind)
            && !examples::is_example(self.entry.view, wanted)
        {
            // In the past, the object may not have been created yet.
            let was_seen = self.wanted_seen.is_some_and(|seen| seen <= now);
            absence = Some(if was_seen { Absence::Deleted } else { Absence::Missing });
            absent = Some(wanted.clone());
        }

        let about = fitting.or(absent).or_else(|| self.fallback(world, list)).unwrap_or_default();
        if about != self.about || absence != self.absence {
            let key = key_of_subject(&about);
            *self = Open {
                canvas: Canvas::new(self.entry.view, key),
                about,
                absence,
                focus: self.focus.take(),
                is_settled: self.is_settled,
                wanted_seen: self.wanted_seen,
                ..Open::new(self.entry.view, self.wanted.take(), self.grid_options)
            };
        }
    }

    /// Returns the object to show if none is requested. A system object gives way to the user's.
    fn fallback(&self, world: &World, list: &[Subject]) -> Option<Subject> {
        let has_users_object = system_rank(world, list.first()?) == 0;

        // Beside an application, CoreDNS's configuration would pass for that application's.
        if !has_users_object
            && matches!(self.entry.view, View::ConfigMap | View::Secret)
            && world.keys("Pod").any(|pod| !is_system(&pod.namespace))
        {
            return None;
        }

        if list.contains(&self.about) && (!has_users_object || system_rank(world, &self.about) == 0)
        {
            return Some(self.about.clone());
        }
        largest(world, list)
    }
}

/// Returns the default focus: a ConfigMap or Secret that Pods use, the largest Deployment, the
/// namespace of a sizable application, or the first object of another kind.
fn largest(world: &World, list: &[Subject]) -> Option<Subject> {
    if let Some(settings) = settings_shown(world, list) {
        return Some(settings.clone());
    }

    // Of equal maxima, `max_by_key` returns the last, so the list is reversed.
    let others = list.iter().filter(|subject| !subject.key.namespace.starts_with("kube-"));
    let best =
        others.rev().max_by_key(|subject| (system_rank(world, subject) == 0, size(world, subject)));
    best.or_else(|| list.first()).cloned()
}

/// Returns the Pods of a Deployment or of an application's namespace, and 0 for anything else.
fn size(world: &World, subject: &Subject) -> i32 {
    match subject.kind {
        "Namespace" if !subject.key.name.starts_with("kube-") => {
            let pods = world.within::<Pod>(&subject.key.name).take(COUNTED_PODS_MAX).count();
            if pods < APPLICATION_PODS_MIN { 0 } else { pods as i32 }
        }
        "Deployment" => {
            let deployment = world.get::<Deployment>(&subject.key);
            deployment.and_then(|deployment| deployment.spec.replicas).unwrap_or(0)
        }
        _ => 0,
    }
}
