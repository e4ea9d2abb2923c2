//! Tests of the learning path. The catalog's tests check that every lesson file is on it.

use std::collections::BTreeSet;

use protocol::{Place, SCENES, STORY};

use super::*;

/// Returns the places that a learner visits who starts at the story and follows only Next.
fn walk() -> Vec<Place<'static>> {
    std::iter::successors(path().chapter(STORY), |place| path().after(place.stop).next()).collect()
}

#[test]
fn next_leads_from_the_story_through_the_core() {
    let core = walk().into_iter().take_while(|place| place.section.is_core());
    let visited: Vec<String> = core.map(|place| place.stop.key()).collect();

    assert_eq!(
        visited.join(" "),
        "guide/story/ \
         guide/pod/ self-heal does-not-start \
         guide/manifests/ first-manifest vanished \
         guide/deployment/ deployment half-rolled-out \
         guide/service/ service nobody-answers \
         guide/configmap/ configmap old-greeting \
         guide/storage/ storage uploads-waits \
         guide/containers/ containerize connection-refused \
         guide/debugging/ debugging runs-without-visitors"
    );
}

#[test]
fn next_visits_everything_once_and_leaves_the_exam_for_last() {
    let visited = walk();
    assert_eq!(visited, Vec::from_iter(path().places()));

    let keys: BTreeSet<String> = visited.iter().map(|place| place.stop.key()).collect();
    let numbers: BTreeSet<u32> = visited.iter().map(|place| place.stop.number).collect();
    assert_eq!((keys.len(), numbers.len()), (visited.len(), visited.len()));

    // Only a lesson's Next can open the exam, which has no address that a chapter could link to.
    assert!(visited.last().is_some_and(|place| !place.stop.is_chapter()));
}

#[test]
fn the_chapters_are_the_stories_and_the_lectures_scenes() {
    let stories = lessons::stories().into_iter().map(|(name, _)| name);
    let pages: BTreeSet<String> = stories.chain(SCENES.iter().map(ToString::to_string)).collect();

    let chapters = path().places().filter(|place| place.stop.is_chapter());
    assert_eq!(BTreeSet::from_iter(chapters.map(|place| place.stop.name.clone())), pages);
}

#[test]
fn a_place_says_where_the_learner_is() {
    let check = |place: Option<Place<'_>>, label: &str, phases: &str| {
        let place = place.unwrap();
        let keys: Vec<String> = place.phases().into_iter().map(PathStop::key).collect();
        assert_eq!((place.label().as_str(), keys.join(" ").as_str()), (label, phases));
    };

    check(path().chapter(STORY), "The story · Before unit 1 of 8", "");
    check(
        path().chapter("deployment"),
        "Unit 3 of 8 · Deployments",
        "guide/deployment/ deployment half-rolled-out",
    );
    check(
        path().lesson("cronjob"),
        "Workloads, unit 9 of 9 · Jobs and CronJobs",
        "guide/job/ cronjob no-backup",
    );
}

#[test]
fn only_the_last_stop_of_the_core_closes_it() {
    let closing = path().places().filter(|place| place.closing_note().is_some());
    assert_eq!(Vec::from_iter(closing.map(|place| place.stop.key())), ["runs-without-visitors"]);
}

#[test]
fn published_ids_never_change() {
    let check = |names_by_id: &str, incident: bool| {
        for (id, name) in (0..).zip(names_by_id.split(' ')) {
            let number = path().lesson(name).map(|place| place.stop.number);
            assert_eq!(number, Some(id * 2 + u32::from(incident)), "{name}");
        }
    };
    check(
        "self-heal cluster api-server etcd controller-manager scheduler \
         cloud-controller-manager kubelet kube-proxy labels pods deployment daemonset \
         statefulset job cronjob service ingress configmap secret storage namespace \
         etcd-members digitalocean first-manifest probes resources rollout-strategies \
         autoscaling dns gateway-api network-policy kustomize custom-resources rbac \
         pod-security affinity node-maintenance troubleshoot-nodes crd-validation \
         admission-policies helm resilience containerize new-version graceful-shutdown \
         write-controller write-webhook",
        false,
    );
    check(
        "training-waits crashes-again nothing-new-starts error-page one-too-many \
         uploads-waits connection-refused old-greeting no-such-host forbidden-in-prod \
         half-rolled-out nobody-answers vanished killed-again moved-client never-done \
         created-but-empty dark-node does-not-scale no-backup runs-without-visitors \
         fourth-pod where-is-the-data does-not-start will-not-go never-the-same \
         restart-storm drain-stuck preempted jobs-pile-up release-empties-service \
         replicas-reset one-zone policy-too-wide quota-blocks-pods expired-certificate \
         webhook-outage",
        true,
    );
}

#[test]
fn a_track_that_a_class_link_assigns_keeps_its_lessons() {
    let check = |track: &str, names: &str| {
        let lessons = entries().iter().filter(|entry| !entry.incident && entry.track == track);
        let lessons: BTreeSet<&str> = lessons.map(|entry| entry.name.as_str()).collect();
        assert_eq!(lessons, names.split(' ').collect(), "{track}");
    };

    check(
        "fundamentals",
        "self-heal first-manifest pods labels deployment service configmap namespace",
    );
    check("storage", "storage secret kustomize helm custom-resources crd-validation");
}

#[test]
fn every_section_unit_and_track_has_its_texts_in_both_languages() {
    let check = |catalogs: [&str; 2], name: &str, count: usize| {
        let variant = format!("[{name}]");
        let counts = catalogs.map(|catalog| catalog.matches(&variant).count());
        assert_eq!(counts, [count, count], "{variant}");
    };
    let titles = [
        include_str!("../../../../../../content/locales/en/path.ftl"),
        include_str!("../../../../../../content/locales/de/path.ftl"),
    ];
    let tracks = [
        include_str!("../../../../../../content/locales/en/web-learn.ftl"),
        include_str!("../../../../../../content/locales/de/web-learn.ftl"),
    ];

    for section in &path().sections {
        check(titles, &section.name, 2);
        for unit in &section.units {
            check(titles, &unit.name, 1);
        }
    }
    for entry in entries() {
        check(tracks, &entry.track, 1);
    }
}

#[test]
fn rejects_a_malformed_course() {
    let course =
        |stops| format!("sections: [{{section: a, track: a, units: [{{unit: a, {stops}}}]}}]");
    assert!(parse(&course("lessons: {b: 1}, incidents: {c: {id: 1, level: 3}}")).is_some());
    for stops in ["lessons: [b]", "lessons: {b: one}", "chapter: {b: -1}", "incidents: {b: 1}"] {
        assert!(parse(&course(stops)).is_none(), "{stops}");
    }
}
