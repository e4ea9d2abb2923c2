//! Submissions from other versions keep their grade, even if the cluster's timing has changed.

use base::{Duration, Instant};
use cluster::{Command, Entry, read_log, write_log};
use compat::Change;
use protocol::{Graded, Locks};
use scenario::{Fragment, LessonProgress, Origin, Share, parse_fragment};

use crate::{Grader, Submission};

const VERSION: &str = "1.0.0+test";
const OTHER_VERSION: &str = "0.9.0+other";

/// The submissions that a release saved, with its grades.
struct Fixtures {
    lines: &'static str,
    /// The lessons that are graded unless `ORRERY_FULL` is set.
    sample: &'static [&'static str],
}

const OF_6A373D20: Fixtures = Fixtures {
    lines: include_str!("../../../../tests/compat/6a373d20/submissions.txt"),
    sample: &["self-heal", "configmap", "does-not-start", "exam-rolling-update"],
};
const OF_F2B31C35: Fixtures = Fixtures {
    lines: include_str!("../../../../tests/compat/f2b31c35/submissions.txt"),
    sample: &["containerize", "helm", "kustomize", "exam-helm-upgrade", "exam-multi-stage"],
};
const OF_F14BD5C7: Fixtures = Fixtures {
    lines: include_str!("../../../../tests/compat/f14bd5c7/submissions.txt"),
    sample: &["scheduler", "connection-refused", "exam-etcd-restore"],
};
const OF_D3F79BE5: Fixtures = Fixtures {
    lines: include_str!("../../../../tests/compat/d3f79be5/submissions.txt"),
    sample: &["first-manifest", "expired-certificate", "exam-fix-dns"],
};

const ALL_OF_F14BD5C7: Fixtures = Fixtures {
    lines: include_str!("../../../../tests/compat/f14bd5c7/all-submissions.txt"),
    sample: &["pod-security", "storage", "exam-drain", "exam-static-volume"],
};

/// Submissions that depend on an earlier behavior. The second field of a line names its [`Change`].
const BEFORE_CHANGES: &[&str] = &[
    include_str!("../../../../tests/compat/6a373d20/change-submissions.txt"),
    include_str!("../../../../tests/compat/f14bd5c7/change-submissions.txt"),
    include_str!("../../../../tests/compat/d3f79be5/change-submissions.txt"),
    include_str!("../../../../tests/compat/d3f79be5/helm-submissions.txt"),
    include_str!("../../../../tests/compat/d3f79be5/problems-submission.txt"),
    include_str!("../../../../tests/compat/d3f79be5/volume-fields-submission.txt"),
    include_str!("../../../../tests/compat/d3f79be5/behavior-submissions.txt"),
    include_str!("../../../../tests/compat/d3f79be5/ingress-webhook-submission.txt"),
    include_str!("../../../../tests/compat/d3f79be5/validation-submission.txt"),
    include_str!("../../../../tests/compat/d3f79be5/image-names-submissions.txt"),
    include_str!("../../../../tests/compat/d3f79be5/terminal-packages-submission.txt"),
];

fn grade(code: &str) -> Graded {
    finish(Grader::new(code, VERSION))
}

fn finish(mut grader: Grader) -> Graded {
    while grader.work() {}
    grader.report().all.remove(0)
}

/// Checks that the fixtures get their release's grade, after `edit` has been applied to each code.
fn check_fixtures(Fixtures { lines, sample }: Fixtures, edit: fn(&str) -> String) {
    guest_native::install();
    let is_full = std::env::var_os("ORRERY_FULL").is_some();
    let mut lessons = Vec::new();
    let mut failures = Vec::new();

    for line in lines.lines() {
        let fields: Vec<&str> = line.split(' ').collect();
        let [lesson, moment, expected, code] = fields[..] else { panic!("{line}") };
        if !is_full && !sample.contains(&lesson) {
            continue;
        }

        let graded = grade(&edit(code));
        failures.extend(mismatch(&graded, expected).map(|why| format!("{lesson} {moment}: {why}")));
        lessons.push(lesson);
    }

    assert!(sample.iter().all(|lesson| lessons.contains(lesson)));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Says how a grade differs from the expected one, which is a percentage or a number of steps.
fn mismatch(
    Graded { done, steps, percent, missing, .. }: &Graded,
    expected: &str,
) -> Option<String> {
    let actual =
        if expected.ends_with('%') { format!("{percent}%") } else { format!("{done}/{steps}") };
    (actual != expected).then(|| format!("{actual}, not {expected}. {missing}"))
}

/// Halves every interval of a submission, as if its release had been twice as fast.
fn halve_intervals(code: &str) -> String {
    let mut submission = Submission::read_all(code).remove(0).expect("the code is valid");
    let Ok(Fragment::Share(mut share)) = parse_fragment(&submission.link) else { panic!("{code}") };
    let opens = share.scenario().expect("the lesson exists").opens;
    let halve = |time: Duration| Duration::micros((time + opens).as_micros() / 2);

    let mut log = read_log(&share.log).expect("the log is valid");
    for entry in &mut log {
        entry.at = Instant::START + halve(entry.at - Instant::START);
    }
    share.log = write_log(&log).into();
    share.opened = share.opened.map(halve);
    share.moment = share.moment.map(halve);

    submission.link = share.to_fragment();
    submission.to_code()
}

/// Submission codes from the release that called its build `dev`: an incident, and a lesson with a
/// quiz.
const SUBMISSIONS: &str = include_str!("../../../../tests/compat/submissions.txt");

#[test]
fn submissions_keep_their_grade() {
    let mut grader = Grader::new(SUBMISSIONS, VERSION);
    while grader.work() {}
    let report = grader.report();
    let grades: Vec<_> = report.all.iter().map(|row| (row.done, row.steps, row.deeds)).collect();
    assert_eq!(grades, [(1, 1, 6), (3, 3, 6)]);
}

#[test]
fn submissions_of_6a373d20_keep_their_grade() {
    check_fixtures(OF_6A373D20, str::to_owned);
}

#[test]
fn submissions_of_f2b31c35_keep_their_grade() {
    check_fixtures(OF_F2B31C35, str::to_owned);
}

#[test]
fn submissions_of_f14bd5c7_keep_their_grade() {
    check_fixtures(OF_F14BD5C7, str::to_owned);
}

#[test]
fn submissions_of_d3f79be5_keep_their_grade() {
    check_fixtures(OF_D3F79BE5, str::to_owned);
}

#[test]
fn every_lesson_of_f14bd5c7_keeps_its_grade() {
    check_fixtures(ALL_OF_F14BD5C7, str::to_owned);
}

/// Returns the submissions that depend on the behavior before a change, as lesson, grade and code.
fn fixtures_before(change: Change) -> Vec<[&'static str; 3]> {
    if change == Change::GradingRules {
        let mut lines = include_str!("../../../../tests/compat/8ddf9770/classes.txt").lines();
        let code = lines.find_map(|line| line.strip_prefix("deleted-answer ")).unwrap();
        return vec![["deleted-answer", "1/1", code]];
    }

    let mut fixtures = Vec::new();
    for line in BEFORE_CHANGES.iter().flat_map(|lines| lines.lines()) {
        let fields: Vec<&str> = line.split(' ').collect();
        let [lesson, name, expected, code] = fields[..] else { panic!("{line}") };
        if name == format!("{change:?}") {
            fixtures.push([lesson, expected, code]);
        }
    }
    fixtures
}

#[test]
fn each_change_would_cost_an_old_submission_its_grade() {
    guest_native::install();
    let fixtures_max = if std::env::var_os("ORRERY_FULL").is_some() { usize::MAX } else { 1 };
    let mut failures = Vec::new();

    for &change in Change::ALL {
        let fixtures = fixtures_before(change);
        if fixtures.is_empty() {
            failures.push(format!("{change:?} has no fixture"));
        }

        for [lesson, expected, code] in fixtures.into_iter().take(fixtures_max) {
            let kept = grade(code);
            failures.extend(mismatch(&kept, expected).map(|why| format!("{lesson}: {why}")));

            if finish(Grader::new(code, VERSION).with_change(change)).percent >= kept.percent {
                failures.push(format!("{lesson} loses nothing by {change:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn submissions_of_a_faster_release_keep_their_grade() {
    check_fixtures(OF_6A373D20, halve_intervals);
}

#[test]
fn a_submission_of_ce14ed4_passes_although_its_pod_now_starts_later() {
    let graded = grade(include_str!("../../../../tests/compat/ce14ed4/submission.txt"));
    assert_eq!((graded.done, graded.steps, &*graded.missing), (1, 1, ""));
}

/// The second step undoes the first, so waiting only at the end wouldn't help.
const LESSON: &str = "
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: timing, title: Timing}
opens: 20s
cluster: {nodes: 1, provider: none, addons: []}
steps:
- name: create
  text: Run a Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {phase: Running}}
    hold: 45s
- name: replace
  text: Replace it with a ConfigMap.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: done}}
    hold: 2s
";
const CREATE: &str = "kubectl run web --image=nginx:1.27";
const REPLACE: &str = "kubectl delete pod web --wait=false && kubectl create configmap done";

/// Grades commands that ran 100 ms apart and were submitted at once, in the second step of
/// [`LESSON`]. `checked` is what the submission says about that step.
fn grade_commands(version: &str, lines: &[&str], checked: Option<bool>) -> Graded {
    let mut time = Duration::secs(20);
    let mut log = Vec::new();
    for line in lines {
        time = time + Duration::millis(100);
        log.push(Entry { at: Instant::START + time, command: Command::Terminal((*line).into()) });
    }

    let share = Share {
        log: write_log(&log).into(),
        moment: Some(time),
        step: Some(2),
        opened: Some(time),
        standing: checked.map(|checked| LessonProgress { checked, ..LessonProgress::default() }),
        ..Share::new(Origin::File(LESSON.into()))
    };
    let submission = Submission {
        name: "Student 1".into(),
        locks: Locks::default(),
        build: version.into(),
        answer: None,
        link: share.to_fragment(),
        ..Submission::default()
    };

    let graded = grade(&submission.to_code());
    assert_eq!(graded.steps, 2, "{:?}", graded.notes);
    graded
}

/// Checks the grade of another version's submission that claims both steps.
fn check(lines: &[&str], steps_done: u32) {
    assert_eq!(grade_commands(OTHER_VERSION, lines, Some(true)).done, steps_done);
}

#[test]
fn a_middle_step_gets_time_before_the_next_command() {
    check(&[CREATE, REPLACE], 2);
}

#[test]
fn the_last_step_counts_if_a_later_command_undoes_it() {
    check(&[CREATE, REPLACE, "kubectl delete configmap done"], 2);
}

#[test]
fn a_command_gets_time_for_the_previous_one_to_take_effect() {
    let dependent = "kubectl exec cache -- true && kubectl create configmap done";
    check(&[CREATE, "kubectl run cache --image=redis:7", dependent], 2);
}

#[test]
fn wrong_or_absent_work_fails_whatever_it_claims() {
    check(&[], 0);
    check(&["kubectl run web --image=ngnix:1.27", REPLACE], 0);
    check(&[CREATE, "kubectl create configmap other"], 1);
}

#[test]
fn extra_time_does_not_complete_an_unfinished_step() {
    // The wait for the first step isn't enough here, so the second one gets the pauses too.
    let dependent = format!("kubectl exec cache -- true && {CREATE}");
    let lines = ["kubectl run cache --image=redis:7", &dependent, REPLACE, "kubectl get pods"];
    let graded = grade_commands(OTHER_VERSION, &lines, Some(false));

    assert_eq!(graded.done, 1);
    assert_eq!(graded.missing, "The step wasn't complete when the student submitted.");
}

#[test]
fn extra_time_is_not_reported_as_the_students() {
    let graded = grade_commands(OTHER_VERSION, &[CREATE, REPLACE], Some(true));
    assert_eq!(graded.took, 200_000);
}

#[test]
fn a_submission_without_recorded_progress_gets_extra_time() {
    assert_eq!(grade_commands("dev", &[CREATE, REPLACE], None).done, 2);
}

#[test]
fn a_submission_of_this_version_gets_no_extra_time() {
    assert_eq!(grade_commands(VERSION, &[CREATE, REPLACE], Some(true)).done, 0);
}

#[test]
fn kustomize_accepts_from_another_version_what_that_accepted() {
    const KUSTOMIZE: &str = "kubectl delete pod web --wait=false; mkdir overlay; \
        echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: done}}' > map.yaml; \
        echo '{apiVersion: kustomize.config.k8s.io/v1, resources: [../map.yaml, ../map.yaml], \
        patches: [{patch: \"{apiVersion: v2, kind: ConfigMap, metadata: {name: done}}\"}]}' \
        > overlay/kustomization.yaml; kubectl apply -k overlay";

    check(&[CREATE, KUSTOMIZE], 2);
    check(&[CREATE, "kubectl apply -k missing"], 1);
}

#[test]
fn a_program_that_another_version_only_guessed_still_succeeds() {
    guest_native::install();
    let broken = "kubectl delete pod web --wait=false; \
        kubectl run once --image=node:22 --restart=Never -- node -e 'throw 1'; \
        kubectl wait pod/once --for=jsonpath={.status.phase}=Succeeded && kubectl create configmap done";
    check(&[CREATE, broken], 2);
}
