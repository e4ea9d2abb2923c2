//! Runs a scenario headless from start to end.

use api::json::Json;
use api::wire::WatchSpec;
use base::{Duration, Instant};
use cluster::{ApplyError, Cluster, Entry};

use crate::check::Progress;
use crate::{CheckContext, History, Replayer, Scenario, Verification, format_span};

/// The result of a headless run.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// All objects except Events and Leases, as the API serves them, ordered by kind, namespace and
    /// name.
    pub objects: Vec<Json>,
    /// The output of `kubectl get all -A`.
    pub table: String,
    /// The trace hash, which is equal for runs that made the same writes at the same times.
    pub trace: u64,
    /// The virtual time at which the run ended, formatted as a duration.
    pub at: String,
    /// The scenario's checks that failed at the end, each with its reason.
    pub failed: Vec<String>,
    /// What the simulator guessed or ignored, each after the object that it is about.
    pub assumptions: Vec<String>,
    /// How the run compares with the recorded one, if it ended at the recorded time.
    pub verification: Verification,
}

/// The interval between check evaluations.
const LOOK_EVERY: Duration = Duration::millis(200);
/// Kinds that change constantly, even in an idle cluster.
const HIGH_CHURN: &[&str] = &["Event", "Lease"];

/// Returns whether objects of `kind` change constantly, even in an idle cluster.
pub fn is_high_churn(kind: &str) -> bool {
    HIGH_CHURN.contains(&kind)
}

/// Runs a scenario for `until` of virtual time, replaying the commands in `log`.
///
/// Fails if the manifests are rejected.
pub fn run(scenario: &Scenario, log: &[Entry], until: Duration) -> Result<Outcome, ApplyError> {
    replay(scenario, log, Replayer::default(), until)
}

/// Like [`run`], for recorded commands that may come from another version.
pub fn replay(
    scenario: &Scenario,
    log: &[Entry],
    mut replayer: Replayer,
    until: Duration,
) -> Result<Outcome, ApplyError> {
    let (mut cluster, mut recorder) = HistoryRecorder::start(scenario)?;
    let end = Instant::START + until;
    let mut progress = vec![Progress::default(); scenario.checks.len()];
    let mut log = log.iter().peekable();

    while cluster.now() < end {
        let next = (cluster.now() + LOOK_EVERY).min(end);
        while let Some(entry) = log.next_if(|entry| entry.at <= next) {
            replayer.issue(entry.clone(), &mut cluster);
        }
        cluster.run_until(next);
        recorder.follow(&mut cluster);

        let world = CheckContext { cluster: &cluster, history: &recorder.history };
        for (progress, check) in progress.iter_mut().zip(&scenario.checks) {
            progress.look(check, &world, Instant::START);
        }
    }

    let unmet = progress.iter().zip(&scenario.checks).filter(|(progress, _)| !progress.done);
    let failed = unmet.map(|(progress, check)| format!("{}: {}", check.describe(), progress.why));
    Ok(Outcome {
        failed: failed.collect(),
        verification: replayer.verify(&cluster),
        assumptions: assumptions(&cluster),
        objects: objects(&cluster),
        trace: cluster.trace_hash(),
        at: format_span(cluster.since_start()),
        table: table(&mut cluster),
    })
}

/// Returns the cluster's assumptions, each as `Kind namespace/name: message`.
pub fn assumptions(cluster: &Cluster) -> Vec<String> {
    let all = cluster.server().assumptions().into_iter();
    all.map(|rejection| format!("{} {}: {}", rejection.kind.kind, rejection.key, rejection.message))
        .collect()
}

/// Watches every kind except Events and Leases, to build the [`History`] that checks read.
#[derive(Clone, Debug)]
pub struct HistoryRecorder {
    watches: Vec<apiserver::WatchId>,
    /// The changes recorded so far.
    pub history: History,
}

impl HistoryRecorder {
    /// Starts a scenario's cluster and begins watching it. Fails if the manifests are rejected.
    pub fn start(scenario: &Scenario) -> Result<(Cluster, HistoryRecorder), ApplyError> {
        let mut cluster = Cluster::new(scenario.config());
        cluster.apply_start(&scenario.manifests)?;
        let recorder = HistoryRecorder::new(&mut cluster);
        Ok((cluster, recorder))
    }

    /// Starts watching. Existing objects are recorded as added.
    pub fn new(cluster: &mut Cluster) -> HistoryRecorder {
        let kinds = api::KINDS.iter().filter(|kind| !is_high_churn(kind.kind));
        let watches = kinds.filter_map(|kind| cluster.watch(WatchSpec::all(kind))).collect();
        HistoryRecorder { watches, history: History::default() }
    }

    /// Records the changes since the last call.
    pub fn follow(&mut self, cluster: &mut Cluster) {
        let now = cluster.now();
        let mut events = Vec::new();
        for watch in &self.watches {
            events.extend(cluster.take_watched(*watch));
        }
        base::sort::by_key(&mut events, |event| event.revision);
        for event in events {
            self.history.note(now, &event);
        }
    }
}

/// Lists all objects except Events and Leases.
pub(crate) fn objects(cluster: &Cluster) -> Vec<Json> {
    let mut objects = Vec::new();
    for kind in api::KINDS.iter().filter(|kind| !is_high_churn(kind.kind)) {
        // List a kind that has several versions only in its storage version.
        if apiserver::registry::of(kind).is_none_or(|row| row.stored.is_some()) {
            continue;
        }
        let list = cluster.server().list(&WatchSpec::all(kind)).map(|list| list.items);
        objects.extend(list.unwrap_or_default().iter().map(|object| object.to_json().sorted()));
    }
    objects
}

fn table(cluster: &mut Cluster) -> String {
    let number = cluster.sessions();
    cluster.command(cluster::Command::Terminal("kubectl get all -A".into()));
    let mut table = String::new();
    loop {
        let mut ended = false;
        for output in cluster.take_printed() {
            table.push_str(&output.text);
            ended |= output.session == number && output.done.is_some();
        }
        // The command blocks while etcd has no leader.
        if ended || !cluster.step_before(Instant(i64::MAX)) {
            return table;
        }
    }
}
