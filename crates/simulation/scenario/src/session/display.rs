//! Chooses the diagram and the file that each step shows, and what it keeps back.
//!
//! The choice depends only on the lesson file, so it never changes during a step, and it can be an
//! object that the learner has yet to create.

use protocol::model::namespace::EXTENSION_KINDS;
use protocol::{Key, StepTask, Subscription, View};

use super::mentions::{self, COMPONENT, Mention};
use super::{subject, task};
use crate::check::Check;
use crate::file::{Scenario, Step, TimelineEvent, ViewSpec};
use crate::markdown;

pub(super) const WORKLOADS: [&str; 5] =
    ["deployment", "statefulset", "daemonset", "job", "cronjob"];

/// What the page shows beside a step's text.
#[derive(Debug)]
pub(super) struct StepDisplay {
    pub diagram: Option<Subscription>,
    pub file: Option<String>,
    pub task: Option<StepTask>,
    pub has_handles: bool,
    /// The objects that a later diagnosis step is about, and this step isn't.
    pub later_faults: Vec<Key>,
}

/// Returns the display of every step.
pub(super) fn of_steps(lesson: &Scenario) -> Vec<StepDisplay> {
    let mut known = mentions::in_manifests(&lesson.manifests);
    known.extend(lesson.timeline.iter().flat_map(|event| mentions::in_action(&event.what, lesson)));

    let mut displays: Vec<StepDisplay> = Vec::new();
    let mut subjects = Vec::new();
    for step in &lesson.steps {
        let earlier = known.len();
        let targets = targets(lesson, step, &mut known);

        // The learner may choose another name for an object that only the solution names.
        let has_fixed_name = |object: &&Mention| {
            known.iter().take(earlier).chain(&targets[0]).any(|other| other.name == object.name)
                || step.text.contains(&format!("`{}`", object.name))
        };
        let fixed: Vec<_> = known.iter().filter(has_fixed_name).cloned().collect();
        let previous = displays.last().and_then(|display| display.diagram.as_ref());
        let continued = previous.filter(|previous| goes_on_with(previous, step)).cloned();
        let mut diagram = continued.or_else(|| diagram(lesson, step, &targets, &fixed));
        if let Some(diagram) = &mut diagram {
            subject::add(diagram, lesson, step, &targets.concat(), &fixed);
        }

        // Otherwise the editor would go on showing a file that this step has nothing to do with.
        let has_editor = displays.iter().any(|display| display.file.is_some());
        let replacement = || applied_file(lesson, step).filter(|_| has_editor);

        displays.push(StepDisplay {
            diagram,
            file: file(lesson, step).or_else(replacement),
            task: task::find(step, &markdown::blocks(&step.text)),
            has_handles: task::has_handles(lesson, step),
            later_faults: Vec::new(),
        });

        let [checked, solved, _] = targets;
        subjects.push([checked, solved].concat());
    }

    for (index, display) in displays.iter_mut().enumerate() {
        let later = lesson.steps.iter().zip(&subjects).skip(index + 1);
        let diagnosed = later.filter(|(step, _)| step.hide_diagnosis).flat_map(|(_, them)| them);
        display.later_faults = later_faults(diagnosed, &subjects[index], &known);
    }
    displays
}

/// Returns the keys of the `diagnosed` objects that the `current` step isn't about. A fault in a
/// workload can show in its Service and the reverse, so each brings the other along.
fn later_faults<'a>(
    diagnosed: impl Iterator<Item = &'a Mention>,
    current: &[Mention],
    known: &'a [Mention],
) -> Vec<Key> {
    let is_later = |object: &&Mention| current.iter().all(|other| other.key() != object.key());
    let serves = |service: &Mention, workload: &Mention| {
        service.kind == "service"
            && WORKLOADS.contains(&workload.kind.as_str())
            && service.is_linked_to(workload)
    };

    let mut keys = Vec::new();
    for object in diagnosed.filter(is_later) {
        let partners = known.iter().filter(|other| serves(object, other) || serves(other, object));
        for key in partners.chain([object]).filter(is_later).filter_map(Mention::key) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    keys
}

/// Returns what a step is about, in order of importance: the objects of its checks, of its solution
/// and of its invariants. Adds them to `known`.
fn targets(lesson: &Scenario, step: &Step, known: &mut Vec<Mention>) -> [Vec<Mention>; 3] {
    let actions = step.solution.iter();
    let solved: Vec<_> = actions.flat_map(|action| mentions::in_action(action, lesson)).collect();
    known.extend(solved.iter().cloned());

    let [mut checked, kept] = [false, true].map(|keep| {
        let checks = step.checks.iter().filter(|check| check.keep == keep);
        checks.flat_map(|check| mentions::in_goal(&check.goal, known)).collect::<Vec<_>>()
    });
    known.extend(checked.iter().chain(&kept).cloned());
    known.retain(|object| !object.name.is_empty());

    // A diagnosis is about the object whose symptom its commands show, not about side tasks.
    if step.hide_diagnosis {
        let commands = code_spans(step).flat_map(|code| mentions::in_script(code, known));
        let shown: Vec<_> = commands.filter_map(|object| object.key()).collect();
        base::sort::by_key(&mut checked, |object| {
            !object.key().is_some_and(|key| shown.contains(&key))
        });
    }

    let usual = lesson.view.as_ref().and_then(subscription).and_then(|view| view.focus);
    [checked, solved, kept].map(|group| {
        let owner_of = |target| owner(target, known, usual.as_ref()).unwrap_or(target).clone();
        group.iter().map(owner_of).collect()
    })
}

/// Returns the object whose diagram includes `target`, such as the workload of some Pods. If several
/// have the Pods' labels, the lesson's `usual` object wins.
fn owner<'a>(target: &Mention, known: &'a [Mention], usual: Option<&Key>) -> Option<&'a Mention> {
    let kinds: &[&str] = match (target.kind.as_str(), target.name.as_str()) {
        ("pod" | "replicaset" | "job", "") => &WORKLOADS,
        ("pod", name) => {
            let (set, _ordinal) = name.rsplit_once('-')?;
            let key = Mention::new("statefulset", &target.namespace, set).key();
            return known.iter().find(|object| object.key() == key);
        }
        ("endpointslice", _) => &["service"],
        ("httproute", _) => return known.iter().rfind(|object| object.kind == "gateway"),
        _ => return None,
    };

    let mut candidates = known.iter().filter(|object| {
        kinds.contains(&object.kind.as_str()) && object.namespace == target.namespace
    });
    let has_labels = |object: &&Mention| {
        !target.links.is_empty() && target.links.iter().all(|value| object.links.contains(value))
    };
    let by_name = candidates.clone().rfind(|object| target.links.contains(&object.name));
    let by_default =
        candidates.clone().filter(has_labels).find(|object| object.key().as_ref() == usual);
    by_name.or(by_default).or_else(|| candidates.rfind(has_labels))
}

/// Returns whether a step keeps the `previous` step's Labels diagram, which has all Pods, because it
/// checks nothing but Pods' labels.
fn goes_on_with(previous: &Subscription, step: &Step) -> bool {
    let is_about_pods = |check: &Check| {
        let objects = mentions::in_goal(&check.goal, &[]);
        !objects.is_empty() && objects.iter().all(|it| it.kind == "pod" && it.name.is_empty())
    };
    previous.view == View::Labels
        && step.view.is_none()
        && !step.checks.is_empty()
        && step.checks.iter().all(is_about_pods)
}

/// Chooses a step's diagram. The lesson's own kind of diagram is kept if it can show the object.
fn diagram(
    lesson: &Scenario,
    step: &Step,
    targets: &[Vec<Mention>],
    known: &[Mention],
) -> Option<Subscription> {
    let lesson_view = lesson.view.as_ref().and_then(subscription);
    let within = |view: View, group: &[Mention]| {
        let direct = group.iter().find_map(|target| show_in(view, target));
        direct.or_else(|| group.iter().find_map(|target| show_through_link(view, target, known)))
    };

    // The view of a lesson with one step, such as an incident, is that step's view. The Cluster
    // diagram is the general one, so it gives way if it has none of the step's objects.
    let is_step_view = |named: &Subscription| {
        let has_object = || targets.iter().any(|group| within(named.view, group).is_some());
        lesson.steps.len() == 1 && (named.view != View::Cluster || has_object())
    };
    let named = step.view.as_ref().and_then(subscription);
    if let Some(named) = named.or(lesson_view.clone().filter(is_step_view)) {
        let focused = targets.iter().find_map(|group| within(named.view, group));
        return Some(focused.filter(|_| named.focus.is_none()).unwrap_or(named));
    }

    // A request to another namespace doesn't move the learner there.
    if lesson_view.as_ref().is_some_and(|usual| usual.view == View::Namespace)
        && let Some(namespace) = mentions::exec_namespace(&step.solution)
    {
        return Some(Subscription::new(View::Namespace, Some(format!("namespace/{namespace}"))));
    }

    let chosen = targets.iter().find_map(|group| {
        let usual = lesson_view.as_ref().and_then(|usual| within(usual.view, group));
        usual.or_else(|| group.iter().find_map(own_diagram))
    });
    let extension =
        || targets.iter().flatten().find_map(|target| show_extension(step, target, known));
    chosen.or_else(extension).or(lesson_view)
}

/// Returns the Namespace diagram if `target` is a custom resource, or another kind that only that
/// diagram draws.
fn show_extension(step: &Step, target: &Mention, known: &[Mention]) -> Option<Subscription> {
    let definitions = known.iter().filter(|object| object.kind == "customresourcedefinition");
    let is_custom = definitions
        .flat_map(|definition| &definition.links)
        .any(|name| name.eq_ignore_ascii_case(&target.kind));
    if !is_custom && !EXTENSION_KINDS.iter().any(|kind| kind.eq_ignore_ascii_case(&target.kind)) {
        return None;
    }

    // A cluster-scoped object is drawn beside every namespace, so prefer one that the step names.
    let named = known.iter().find(|object| {
        object.kind == "namespace" && step.text.contains(&format!("`{}`", object.name))
    });
    let namespace = match target.namespace.as_str() {
        "" => named.map_or("default", |object| object.name.as_str()),
        namespace => namespace,
    };
    Some(Subscription::new(View::Namespace, Some(format!("namespace/{namespace}"))))
}

fn subscription(spec: &ViewSpec) -> Option<Subscription> {
    // A controller is no API object.
    if let Some(controller) = spec.focus.as_deref().filter(|key| key.starts_with("controller/")) {
        return Some(Subscription::new(View::named(&spec.diagram)?, Some(controller.into())));
    }

    let focus = spec.focus.as_deref().and_then(Mention::from_key).and_then(|object| object.key());
    Some(Subscription::new(View::named(&spec.diagram)?, focus))
}

/// Returns the diagram of the target's kind.
pub(crate) fn own_diagram(target: &Mention) -> Option<Subscription> {
    let view = match target.kind.as_str() {
        COMPONENT | "node" | "replicaset" => View::Cluster,
        kind => View::fitting(kind)?,
    };
    show_in(view, target)
}

/// Points `view` at `target`. Returns `None` if that diagram doesn't draw it.
fn show_in(view: View, target: &Mention) -> Option<Subscription> {
    let kind = target.kind.as_str();
    let has_pods = WORKLOADS.contains(&kind) || matches!(kind, "pod" | "replicaset");
    let is_own = View::fitting(kind) == Some(view);

    let focus = match (view, kind) {
        // Most of the time, a CronJob has no Pods.
        (View::Cluster | View::AllNodes, "cronjob") => return None,
        (View::Cluster, COMPONENT | "node" | "service")
        | (View::AllNodes, "node")
        | (View::Application, "service" | "ingress") => None,
        (View::Cluster | View::AllNodes | View::Application, _) if has_pods => None,
        (View::Storage | View::Rbac, _) if is_own => None,
        (View::Namespace | View::NetworkPolicies, _)
            if !target.namespace.is_empty()
                && (is_own || has_pods || matches!(kind, "service" | "ingress")) =>
        {
            Some(format!("namespace/{}", target.namespace))
        }
        (View::Labels, "deployment" | "service") | (View::PodTimeline, "service" | "pod") => {
            Some(target.key()?)
        }
        // These are drawn only as a part of another object.
        (_, "replicaset" | "endpointslice" | "httproute") => return None,
        _ if is_own => Some(target.key()?),
        _ => return None,
    };
    Some(Subscription::new(view, focus))
}

/// Points `view` at an object whose diagram includes `target`, such as a ConfigMap that it uses.
fn show_through_link(view: View, target: &Mention, known: &[Mention]) -> Option<Subscription> {
    use View::{Autoscaler, ConfigMap, Ingress, Secret, Service, Storage};
    if !matches!(view, Autoscaler | ConfigMap | Ingress | Secret | Service | Storage) {
        return None;
    }

    // A check names an object, but only its manifest says what it refers to.
    let versions = known.iter().filter(|object| object.key() == target.key()).chain([target]);
    let linked = known
        .iter()
        .rev()
        .filter(|object| versions.clone().any(|version| version.is_linked_to(object)));
    let namesakes = linked.clone().filter(|object| object.name == target.name);
    namesakes.chain(linked).find_map(|object| show_in(view, object))
}

/// Returns the step's `file`, or else the file that its text asks the learner to edit.
fn file(lesson: &Scenario, step: &Step) -> Option<String> {
    if let Some(name) = &step.file {
        return (!name.is_empty()).then(|| name.to_string());
    }

    let edited = code_spans(step).find_map(|code| match code.split_once(' ')? {
        // An absolute path is usually a file on a node.
        ("nano" | "vi" | "vim", name) if !name.contains(' ') && !name.starts_with('/') => {
            Some(name)
        }
        _ => None,
    });

    let needs_manifest =
        step.solution.iter().any(|action| matches!(action, TimelineEvent::Apply(_)));
    let is_starter = |word: &&str| lesson.files.iter().any(|(name, _)| name == word);
    let starter = match step.hide_diagnosis {
        // If the text names several files, finding the faulty one is part of the task.
        true => {
            let mut named = code_spans(step).flat_map(str::split_whitespace).filter(is_starter);
            named.next().filter(|first| named.all(|other| other == *first))
        }
        false => code_spans(step).find(is_starter),
    };
    edited.or(starter.filter(|_| needs_manifest)).map(str::to_owned)
}

/// Returns the starter file that a command in the text applies, unless the step has to hide it.
fn applied_file(lesson: &Scenario, step: &Step) -> Option<String> {
    let mut applied = code_spans(step).filter_map(|code| code.strip_prefix("kubectl apply -f "));
    let starter = applied.find(|path| lesson.files.iter().any(|(name, _)| name == path));
    starter.filter(|_| step.file.is_none() && !step.hide_diagnosis).map(str::to_owned)
}

/// Returns the parts of a step's text that are in backticks.
pub(super) fn code_spans(step: &Step) -> impl Iterator<Item = &str> {
    step.text.split('`').skip(1).step_by(2)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = "
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: x}
view: {diagram: configmap, focus: configmap/first}
files: {a.yaml: '', z.yaml: ''}
manifests: |
  {kind: ConfigMap, metadata: {name: settings}}
  ---
  {kind: Deployment, metadata: {name: web}, spec: {volumes: [{configMap: {name: settings}}]}}
  ---
  {kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {role: logs}}}}
  ---
  {kind: Service, metadata: {name: api, namespace: stock}}
steps:
- {name: a, text: A}
";

    fn display(fields: &str) -> StepDisplay {
        let lesson = Scenario::parse(&format!("{LESSON}- {{name: b, {fields}}}")).unwrap();
        of_steps(&lesson).pop().unwrap()
    }

    #[track_caller]
    fn check(fields: &str, view: View, focus: &str) {
        let diagram = display(&format!("text: B, {fields}")).diagram.unwrap();
        assert_eq!((diagram.view, &*diagram.focus.unwrap_or_default()), (view, focus));
    }

    #[test]
    fn shows_the_object_of_the_checks() {
        check("checks: [{expect: {kind: Job, metadata: {name: j}}}]", View::Job, "job/default/j");
        check("checks: [{script: kubectl -n a get sts/db}]", View::StatefulSet, "statefulset/a/db");
        check(
            "checks: [{request: {get: 'http://api.stock/'}}]",
            View::Service,
            "service/stock/api",
        );
        check(
            "checks: [{history: {event: Added, kind: Pod, selector: role=logs}}]",
            View::DaemonSet,
            "daemonset/default/agent",
        );
    }

    #[test]
    fn a_shared_label_leads_to_the_lessons_own_workload() {
        let displays = of_steps(&crate::catalog::lesson("labels").unwrap());
        let diagram = displays[1].diagram.clone().unwrap();
        assert_eq!(diagram.focus.as_deref(), Some("deployment/default/web"));
    }

    fn built_in(lesson: &str, step: usize) -> StepDisplay {
        of_steps(&crate::catalog::lesson(lesson).unwrap()).remove(step - 1)
    }

    #[test]
    fn a_step_shows_what_the_learner_works_on() {
        let focus = |lesson, step| built_in(lesson, step).diagram.unwrap().focus.unwrap();
        assert_eq!(focus("labels", 4), "service/default/web");
        assert_eq!(focus("service", 5), "service/default/web");
        assert_eq!(focus("namespace", 4), "namespace/shop-dev");
    }

    #[test]
    fn a_diagram_of_many_objects_gets_the_steps_own() {
        let subject = |lesson, step| built_in(lesson, step).diagram.unwrap().subject.key.unwrap();
        assert_eq!(subject("storage", 1), "persistentvolumeclaim/default/orders");
        assert_eq!(subject("storage", 3), "persistentvolumeclaim/default/uploads");
        assert_eq!(subject("network-policy", 2), "service/default/api");
    }

    #[test]
    fn the_subject_of_a_diagnosis_comes_only_from_its_text() {
        let subject = |fields: &str| {
            let step = "view: {diagram: cluster}, solution: [kubectl delete ds agent]";
            display(&format!("{step}, {fields}")).diagram.unwrap().subject.key.unwrap_or_default()
        };
        assert_eq!(subject("text: 'Fix `web`'"), "daemonset/default/agent");
        assert_eq!(subject("text: 'Fix `web`', hideDiagnosis: true"), "deployment/default/web");
        assert_eq!(subject("text: Fix it, hideDiagnosis: true"), "");
    }

    #[test]
    fn the_file_that_a_step_applies_replaces_an_earlier_one() {
        for (lesson, step) in [("deployment", 7), ("service", 9), ("configmap", 7)] {
            assert_eq!(built_in(lesson, step).file.as_deref(), Some("cafe.yaml"), "{lesson}");
        }
        assert_eq!(built_in("configmap", 3).file, None);
    }

    #[test]
    fn keeps_the_lessons_diagram_if_it_includes_the_object() {
        check(
            "checks: [{ran: kubectl get deploy web}]",
            View::ConfigMap,
            "configmap/default/settings",
        );
    }

    #[test]
    fn falls_back_to_the_solution_and_then_to_the_lesson() {
        check("solution: [kubectl create secret generic s]", View::Secret, "secret/default/s");
        check("checks: [{ran: ls}]", View::ConfigMap, "configmap/default/first");
    }

    #[test]
    fn a_request_is_about_its_service_and_not_its_client() {
        for script in
            ["-n stock deploy/web -- curl api", "deploy/web -- sh -c 'id; wget api.stock'"]
        {
            check(
                &format!("checks: [{{script: kubectl exec {script}}}]"),
                View::Service,
                "service/stock/api",
            );
        }
    }

    #[test]
    fn a_step_can_name_its_view() {
        check("view: {diagram: shelf, focus: node/node-1}", View::NodeResources, "node/node-1");
        check(
            "view: {diagram: labels}, checks: [{ran: kubectl get deploy web}]",
            View::Labels,
            "deployment/default/web",
        );

        let unknown =
            Scenario::parse(&format!("{LESSON}- {{name: b, text: B, view: {{diagram: x}}}}"));
        assert!(unknown.unwrap_err().to_string().contains("is not a diagram"));
    }

    #[test]
    fn opens_only_a_file_that_the_step_edits() {
        let file = |fields| display(fields).file.unwrap_or_default();
        assert_eq!(file("text: 'Run `nano b.yaml`{run}'"), "b.yaml");
        assert_eq!(file("text: 'Edit `a.yaml`', solution: [{apply: 'a: 1'}]"), "a.yaml");
        assert_eq!(file("text: 'Apply `a.yaml`'"), "");
        assert_eq!(file("text: 'Run `nano b.yaml`', file: c.yaml"), "c.yaml");
        assert_eq!(file("text: 'Run `nano b.yaml`', file: ''"), "");
    }

    #[test]
    fn a_diagnosis_opens_a_file_only_if_the_text_names_no_other() {
        let file = |text: &str| {
            display(&format!("text: '{text}', hideDiagnosis: true, solution: [{{apply: 'a: 1'}}]"))
                .file
        };
        assert_eq!(file("Run `kubectl apply -f a.yaml`{run}").as_deref(), Some("a.yaml"));
        assert_eq!(file("Apply `a.yaml` and `z.yaml`"), None);
    }
}
