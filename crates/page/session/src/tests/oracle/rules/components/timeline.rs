//! The Pod timeline's summaries, against etcd's revisions, the requests and the runtimes' reports.

use std::ops::Range;

use api::core::v1::{Pod, Service};
use api::{Key, Kind as _};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant};
use cluster::{Body, ComponentKind};
use kubelet::LifecycleEvent;
use network::{HopKind, IpAddr, Outcome};
use protocol::{Item, Kind, Model};

use super::names;
use crate::observe::feed::instant;
use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};

pub const RULES: &[Rule] = &[
    ("summary-timeline-start", start),
    ("summary-timeline-deleted", |claim| {
        let item = drawn_pod(claim)?;
        names(claim, "pod", &item.name)?;

        // A successor with the same name starts out without a deletion.
        let is_terminating = claim.api.get(&item.key).is_some_and(|pod| pod.is_terminating());
        let was_deleted =
            writes_of(claim, item).any(|write| write.verb != "create" && is_deletion(claim, write));
        match claim.argument("state") {
            "terminating" => ensure(is_terminating, "it isn't"),
            _ => ensure(was_deleted, "it wasn't"),
        }
    }),
    ("summary-timeline-idle", |claim| {
        let (subject, within) = (claim.subject()?, window(claim)?);
        let pods = match subject.kind {
            "pod" => vec![subject],
            _ => claim.api.pods_of(subject),
        };
        let is_recent =
            |time: Option<api::time::Time>| time.is_some_and(|time| time.instant() > within.start);
        let has_changed = pods.iter().map(|pod| pod.object.meta()).any(|meta| {
            is_recent(meta.creation_timestamp)
                && meta.annotations.text("kubernetes.io/config.mirror").is_none()
        });
        ensure(!has_changed, "one has just been created")
    }),
    ("summary-timeline-quiet", |claim| {
        let within = window(claim)?;
        is_about(claim, "length", within.end.since(within.start))?;
        ensure(writes_in(claim, &within).next().is_none(), "an object was written")
    }),
    ("summary-timeline-write", |claim| {
        let within = window(claim)?;
        let said = (claim.argument("verb"), claim.argument("kind"), claim.argument("name"));
        let write = writes_in(claim, &within)
            .find(|write| (write.verb, write.kind.kind, write.key.name.as_str()) == said);
        let actor = write.ok_or("there was no such write")?.cause.actor.replace('-', "");

        let word =
            claim.argument("actor").split(' ').find(|word| !word.eq_ignore_ascii_case("the"));
        ensure(actor.contains(&word.unwrap_or_default().to_lowercase()), format!("{actor} did"))?;
        let mut pods = writes_in(claim, &within).filter(|write| write.kind == Pod::INFO);
        ensure(!pods.any(|write| write.verb == "create"), "a Pod was created")
    }),
    ("summary-timeline-requests", |claim| {
        let (within, requests) = (window(claim)?, requests(claim)?);
        is_about(claim, "length", within.end.since(within.start))?;
        claim.equals("all", requests.len())?;
        claim.equals("lost", requests.iter().filter(|it| it.has_failed).count())
    }),
    ("summary-timeline-in-time", |claim| {
        ensure(requests(claim)?.iter().all(|it| !it.has_failed), "a request failed")?;
        let end = Termination::of(claim)?;
        ensure(end.last_update(claim).is_none_or(|at| at <= end.stopped), "a node was late")?;
        ensure(end.late_requests(claim)? == 0, "a node still routed to it")
    }),
    ("summary-timeline-luck", |claim| {
        ensure(requests(claim)?.iter().all(|it| !it.has_failed), "a request failed")?;
        let end = Termination::of(claim)?;
        ensure(end.last_update(claim).is_none_or(|at| at > end.stopped), "all nodes were in time")
    }),
    ("summary-timeline-stale", |claim| {
        claim.equals("lost", Termination::of(claim)?.late_requests(claim)?)
    }),
    ("summary-timeline-late", |claim| {
        let end = Termination::of(claim)?;
        claim.equals("lost", end.late_requests(claim)?)?;
        match end.last_update(claim) {
            Some(at) => is_about(claim, "seconds", at.since(end.stopped)),
            None => ensure(seconds(claim, "seconds")? > 0.0, "that is no delay"),
        }
    }),
];

/// A request from a Pod to the drawn Service.
struct Request {
    at: Instant,
    to: Option<IpAddr>,
    has_failed: bool,
}

/// The end of the drawn Pod.
struct Termination {
    ip: IpAddr,
    stopped: Instant,
}

impl Termination {
    fn of(claim: &Claim<'_>) -> Result<Termination, String> {
        let (item, within) = (drawn_pod(claim)?, window(claim)?);
        let stop = claim.api.pod_events.iter().find(|event| {
            event.at >= within.start
                && (event.pod.0.as_str(), event.pod.1.as_str()) == (&*item.namespace, &*item.name)
                && matches!(event.what, LifecycleEvent::Closed | LifecycleEvent::Gone)
        });

        let earlier =
            writes_of(claim, item).filter(|write| write.time <= within.start + Duration::secs(1));
        let mut versions = earlier.filter_map(|write| version(claim, write));
        let ip = versions.find_map(|pod| pod.status.pod_ip.parse().ok());
        Ok(Termination {
            ip: ip.ok_or("it had no IP")?,
            stopped: stop.ok_or("it hasn't stopped")?.at,
        })
    }

    /// Counts the failed requests that were routed to the Pod after it had stopped.
    fn late_requests(&self, claim: &Claim<'_>) -> Result<usize, String> {
        let is_late =
            |it: &&Request| it.has_failed && it.to == Some(self.ip) && it.at >= self.stopped;
        Ok(requests(claim)?.iter().filter(is_late).count())
    }

    /// Returns when the last drawn node stopped routing to the Pod, while kube-proxy remembers that.
    fn last_update(&self, claim: &Claim<'_>) -> Option<Instant> {
        let process = claim.cluster.process(ComponentKind::KubeProxy, "")?;
        let Body::Proxy(proxy) = &process.body else { return None };
        let spec = &drawn_service(claim)?.spec;
        let to = (spec.cluster_ip.parse::<IpAddr>().ok()?, spec.ports.first()?.port as u16).into();

        let nodes = claim.board.items().filter(|item| item.kind == Kind::KubeProxy);
        let times = nodes.map(|node| proxy.endpoint_removed_at(&node.name, to, self.ip));
        times.collect::<Option<Vec<_>>>()?.into_iter().max()
    }
}

fn start(claim: &Claim<'_>) -> Check {
    let (item, created) = (drawn_pod(claim)?, window(claim)?.start);
    names(claim, "pod", &item.name)?;

    // The page first sees an add-on's Pod a few milliseconds after its creation.
    let earliest = created - Duration::millis(20);
    let mut writes: Vec<_> = writes_of(claim, item).filter(|it| it.time >= earliest).collect();
    writes.reverse();
    let creation = writes.iter().rposition(|it| it.verb == "create" && it.time <= created);
    let writes = &writes[creation.ok_or("it wasn't created then")?..];

    // The start ends with the first version that is ready, has finished or is deleted.
    let mut versions = Vec::new();
    let mut end = ("starting", claim.cluster.now());
    for write in writes {
        let state = match version(claim, write) {
            None if !is_deletion(claim, write) => continue,
            None => "ended",
            Some(pod) => {
                let state = start_state(&pod);
                versions.push(pod);
                state
            }
        };
        if state != "starting" {
            end = (state, write.time);
            break;
        }
    }

    let (cause, waited) = (claim.argument("cause"), seconds(claim, "waited")?);
    ensure(waited <= seconds(claim, "took")?, "it waited longer than it took")?;
    // Once its first version is compacted, etcd no longer tells the Pod's story.
    if version(claim, writes[0]).is_none() {
        return ensure(!claim.argument("state").is_empty(), "it has no state");
    }

    claim.equals("state", end.0)?;
    is_about(claim, "took", end.1.since(created))?;
    ensure(versions.iter().any(|pod| may_wait_for(pod, cause)), "it never waited for that")
}

fn start_state(pod: &Pod) -> &'static str {
    let is_ready =
        pod.status.conditions.iter().any(|it| it.type_ == "Ready" && it.status == "True");
    if is_ready || pod.status.phase == "Succeeded" {
        "started"
    } else if pod.status.phase == "Failed" || pod.metadata.deletion_timestamp.is_some() {
        "ended"
    } else {
        "starting"
    }
}

/// Returns whether a version of a Pod can be waiting for something.
fn may_wait_for(pod: &Pod, cause: &str) -> bool {
    let (spec, status) = (&pod.spec, &pod.status);
    let is_bound = !spec.node_name.is_empty();
    let containers = || spec.init_containers.iter().chain(&spec.containers);
    let states = || {
        let statuses = status.init_container_statuses.iter().chain(&status.container_statuses);
        statuses.map(|it| &it.state)
    };
    let waits_with =
        |word| states().any(|it| it.waiting.as_ref().is_some_and(|it| it.reason.contains(word)));

    match cause {
        "none" => true,
        "scheduler" => !is_bound,
        "gate" => !spec.scheduling_gates.is_empty(),
        "node" => status.conditions.iter().any(|it| it.reason == "Unschedulable"),
        "pvc" => spec.volumes.iter().any(|it| it.persistent_volume_claim.is_some()),
        "kubelet" | "image" | "container" => is_bound,
        "mount" => is_bound && !spec.volumes.is_empty(),
        "missing-image" => waits_with("Image"),
        "config" => waits_with("CreateContainerConfigError"),
        "init" => is_bound && !spec.init_containers.is_empty(),
        "crash" => waits_with("CrashLoopBackOff") || states().any(|it| it.terminated.is_some()),
        "startup-probe" => is_bound && containers().any(|it| it.startup_probe.is_some()),
        "readiness-probe" => is_bound && containers().any(|it| it.readiness_probe.is_some()),
        "readiness-gate" => !spec.readiness_gates.is_empty(),
        _ => false,
    }
}

fn window(claim: &Claim<'_>) -> Result<Range<Instant>, String> {
    let window = claim.board.items().find_map(|item| match &item.model {
        Model::Timeline(timeline) => Some(&timeline.window),
        _ => None,
    });
    let window = window.ok_or("there is no time axis")?;
    Ok(instant(window.from)..instant(window.to))
}

fn drawn_pod<'a>(claim: &Claim<'a>) -> Result<&'a Item, String> {
    Ok(claim.board.items().find(|item| item.kind == Kind::Pod).ok_or("no Pod is drawn")?)
}

fn drawn_service<'a>(claim: &Claim<'a>) -> Option<&'a Service> {
    claim.board.items().find_map(|item| claim.api.get(&item.key)?.object.get())
}

/// Returns the writes to the Pods with an item's name, newest first.
fn writes_of<'a>(claim: &Claim<'a>, pod: &Item) -> impl Iterator<Item = &'a WriteRecord> + use<'a> {
    let key = Key::new(pod.namespace.as_str(), pod.name.as_str());
    claim.cluster.server().writes().filter(move |it| it.kind == Pod::INFO && it.key == key)
}

fn writes_in<'a>(
    claim: &Claim<'a>,
    within: &Range<Instant>,
) -> impl Iterator<Item = &'a WriteRecord> + use<'a> {
    let within = within.clone();
    let writes = claim.cluster.server().writes().filter(move |write| within.contains(&write.time));
    writes.filter(|write| !matches!(write.kind.kind, "Event" | "Lease"))
}

/// Returns the Pod that a write stored, unless it removed the Pod or has been compacted.
fn version(claim: &Claim<'_>, write: &WriteRecord) -> Option<std::sync::Arc<Pod>> {
    let WriteRecord { kind, key, revision, .. } = write;
    claim.cluster.server().get_at(kind, &key.namespace, &key.name, *revision).ok()??.arc()
}

fn is_deletion(claim: &Claim<'_>, write: &WriteRecord) -> bool {
    let WriteRecord { kind, key, revision, verb, .. } = write;
    let stored = claim.cluster.server().get_at(kind, &key.namespace, &key.name, *revision);
    *verb == "delete" || matches!(stored, Ok(None))
}

/// Returns the requests within the time axis.
fn requests(claim: &Claim<'_>) -> Result<Vec<Request>, String> {
    let within = window(claim)?;
    let cluster_ip = &drawn_service(claim).ok_or("no Service is drawn")?.spec.cluster_ip;

    let mut requests = Vec::new();
    for record in
        claim.api.requests.iter().filter(|it| it.from.is_some() && within.contains(&it.at))
    {
        let passage = record.trace.hops.iter().find_map(|hop| match &hop.what {
            HopKind::Tables { to, passage, .. } if *cluster_ip == *to.ip().to_string() => {
                Some(passage)
            }
            _ => None,
        });
        requests.extend(passage.map(|passage| Request {
            at: record.at,
            to: passage.translated.then(|| passage.destination.ip()),
            has_failed: !matches!(record.trace.outcome, Outcome::Answered(_)),
        }));
    }
    Ok(requests)
}

fn seconds(claim: &Claim<'_>, name: &str) -> Result<f64, String> {
    claim.argument(name).parse().map_err(|_| format!("${name} is no number"))
}

/// Checks a rounded number of seconds.
fn is_about(claim: &Claim<'_>, name: &str, truth: Duration) -> Check {
    let (said, truth) = (seconds(claim, name)?, truth.as_secs_f64());
    let tolerance = if said < 10.0 { 0.11 } else { 0.6 };
    ensure((said - truth).abs() <= tolerance, format_args!("${name} should be {truth}"))
}
