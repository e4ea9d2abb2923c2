//! Opens the links and files that release f2b31c35 saved. See `tests/compat/README.md`.
//!
//! Those that need the network are in `downloads::links::compat_tests`.

use api::Json;
use protocol::{ClassLink, DraftField, Start};

use super::{check, find_link, whole};
use crate::tests::classroom::grade;
use crate::tests::page::Page;

macro_rules! fixture {
    ($name:literal) => {
        include_str!(concat!("../../../../../../tests/compat/f2b31c35/", $name))
    };
}

pub(crate) fn link(name: &str) -> String {
    find_link(fixture!("links.txt"), name)
}

/// Opens a link, and checks the output of each command.
fn check_link(name: &str, cases: &[(&str, &str)]) {
    let mut page = whole(Start::Share(link(name)));
    for (command, output) in cases {
        check(&mut page, command, output);
    }
}

#[test]
fn a_built_image_keeps_its_files_and_its_servers_state() {
    guest_native::install();
    for start in [Start::Share(link("image")), Start::File(fixture!("image-run.txt").into())] {
        let command = "kubectl exec deploy/client -- wget -qO- counter:3000";
        check(&mut whole(start), command, "3 passengers");
    }
}

#[test]
fn a_run_file_keeps_its_downloads() {
    let mut page = whole(Start::File(fixture!("download-run.txt").into()));
    check(&mut page, "kubectl get configmap berths -o jsonpath={.data.free}", "4");
    check(&mut page, "cat fares.txt", "Adults pay 3");
    let output = "orrery: the image is unknown, and is assumed to have printenv.\nDover";
    check(&mut page, "kubectl exec tides -- printenv PORT_NAME", output);
    assert_eq!(page.fetches, []);
}

#[test]
fn a_dropped_folder_keeps_the_files_that_no_command_read() {
    for start in [Start::Share(link("folder")), Start::File(fixture!("folder-run.txt").into())] {
        let mut page = whole(start);
        check(&mut page, "kubectl exec ferry -- curl -s localhost", "Ferries leave hourly");
        check(&mut page, "cat ferry/notes/todo.txt", "Repaint the gangway");
        check(&mut page, "cat ferry/.env", "TOKEN=example");
    }
}

#[test]
fn a_dropped_course_keeps_its_chapters_and_the_images_of_its_orrery_yaml() {
    for start in [Start::Share(link("course")), Start::File(fixture!("course-run.txt").into())] {
        let mut page = whole(start);
        check(&mut page, "kubectl exec tides -- wget -qO- localhost:8080", "High water in Dover");
        check(&mut page, "cat labs/expose.md", fixture!("course/labs/expose.md").trim());
        check(&mut page, "cat labs/notes.txt", fixture!("course/labs/notes.txt").trim());
    }
}

#[test]
fn image_descriptions_keep_their_behavior() {
    let file = Start::File(fixture!("image-description.yaml").into());
    for mut page in [whole(Start::Share(link("described"))), Page::open(file)] {
        page.pass(500.0);
        check(&mut page, "kubectl logs north | head -1", "lighthouse v1 is listening on port 8080");
        check(&mut page, "kubectl exec north -- wget -qO- localhost:8080", "flashing white");
        check(&mut page, "kubectl get pod south -o jsonpath={..exitCode}", "3");
        check(&mut page, "kubectl exec buoy -- wget -qO- localhost:9000", "ding");
    }
}

#[test]
fn a_class_link_keeps_the_files_of_a_teachers_lesson() {
    let ClassLink { lesson, .. } = ClassLink::parse(&link("own-class")).expect("a class link");
    let mut page = Page::open(Start::Student { lesson, name: "Student 1".into() });
    page.pass(500.0);

    check(&mut page, "cat timetable.txt", "Ferries leave hourly");
    check(&mut page, "cat extra/glossary.txt", "A berth is where a ferry docks");
    check(&mut page, "kubectl apply -f k8s/board.yaml", "pod/board created");
    let lesson = page.lesson.expect("it is a lesson");
    assert_eq!((&*lesson.card.title, lesson.count), ("Publish a timetable", 2));
}

#[test]
fn submissions_for_a_teachers_lesson_keep_their_grade() {
    for line in fixture!("lesson-submissions.txt").lines() {
        let fields: Vec<&str> = line.split(' ').collect();
        let graded = grade(fields[3]).all.remove(0);
        assert_eq!(format!("{}/{}", graded.done, graded.steps), fields[2], "{:?}", graded.notes);
    }
}

#[test]
fn a_lesson_draft_keeps_its_files_and_steps() {
    let storage = Json::parse(fixture!("storage.json").as_bytes()).expect("the fixture is JSON");
    let mut runs = storage.get("runs").expect("it has runs").items().iter();
    let text = |run: &Json, field| run.get(field).and_then(Json::as_str).map(str::to_owned);
    let run = runs.find(|run| text(run, "key").is_some_and(|key| key.starts_with("#own/lesson-")));

    let mut page = Page::open(Start::Share(text(run.expect("it has a draft"), "text").unwrap()));
    page.pass(500.0);
    let draft = page.draft.expect("the draft opens");
    assert_eq!(draft.field(DraftField::Title), Some("Publish a timetable"));

    let lesson = scenario::Scenario::parse(&draft.yaml).unwrap_or_else(|why| panic!("{why}"));
    let mut files: Vec<_> = lesson.files.iter().map(|(name, text)| (&**name, &**text)).collect();
    files.sort();
    let expected = [
        ("glossary.txt", "A berth is where a ferry docks\n"),
        ("timetable.txt", "Ferries leave hourly\n"),
    ];
    assert_eq!((&files[..], lesson.steps.len()), (&expected[..], 2));
    assert_eq!(authoring::validate(&draft.yaml), []);
}

#[test]
fn workloads_from_example_urls_keep_their_names_and_labels() {
    let deployment =
        "kubectl get deploy nginx-deployment -o jsonpath='{..readyReplicas} {..image}'";
    check_link(
        "examples-workloads",
        &[
            (deployment, "4 nginx:1.27"),
            ("kubectl get job pi -o jsonpath={.status.succeeded}", "1"),
            ("kubectl get pods -l tier=frontend -o name | wc -l", "2"),
        ],
    );
}

#[test]
fn volumes_from_example_urls_keep_what_was_written_to_them() {
    let databases = "kubectl exec deploy/mysql -- mysql -ppassword -Ne 'SHOW DATABASES' 2>&1";
    check_link(
        "examples-storage",
        &[
            ("kubectl exec web-0 -- curl -s web-1.nginx", "second berth"),
            ("kubectl exec task-pv-pod -- curl -s localhost", "stored on the node"),
            (&format!("{databases} | grep -c harbor"), "1"),
        ],
    );
}

#[test]
fn pods_from_example_urls_keep_their_containers_and_keys() {
    check_link(
        "examples-pods",
        &[
            ("kubectl exec shell-demo -- curl -s localhost", "written in a shell"),
            ("kubectl exec redis -- redis-cli GET tide", "high"),
            ("kubectl exec secret-test-pod -- ls /etc/secret-volume | xargs", "password username"),
            ("kubectl get pods -n quota-mem-cpu-example -o name", "pod/quota-mem-cpu-demo"),
        ],
    );
}

#[test]
fn services_from_example_urls_keep_their_endpoints() {
    let status = "kubectl exec deploy/my-nginx -- curl -s -o /dev/null -w '%{http_code}'";
    check_link(
        "examples-services",
        &[
            ("kubectl exec deploy/redis-leader -- redis-cli -h redis-leader GET ferry", "late"),
            (&format!("{status} frontend"), "200"),
            (&format!("{status} my-nginx"), "200"),
            ("kubectl get deploy php-apache -o jsonpath={.status.readyReplicas}", "2"),
        ],
    );
}

#[test]
fn a_chart_from_helm_create_keeps_its_edited_values_and_helpers() {
    let get = |kind: &str, path: &str| format!("kubectl get {kind} demo-shop -o jsonpath='{path}'");
    check_link(
        "helm-create",
        &[
            (&get("deploy", "{..readyReplicas} {..image} {..requests.cpu}"), "2 nginx:1.27 50m"),
            (&get("deploy", "{.spec.template.metadata.labels.team}"), "harbor"),
            (&get("service", "{.spec.type}"), "NodePort"),
            (&get("ingress", "{..host}"), "shop.example"),
            (&get("hpa", "{.spec.minReplicas}"), "2"),
            (&get("configmap", "{.data.chart} {.data.account}"), "shop-0.1.0 demo-shop"),
            ("kubectl get configmap bare -o jsonpath='{.data.image} {.data.port}'", "nginx 80"),
        ],
    );
}

#[test]
fn releases_of_the_built_in_charts_keep_their_values() {
    let ready =
        |object| format!("kubectl get {object} -o jsonpath='{{..readyReplicas}} {{..image}}'");
    check_link(
        "helm-charts",
        &[
            (&ready("deploy/site-nginx"), "2 nginx:1.27"),
            (&ready("deploy/pulled"), "1 nginx:1.28"),
            ("helm history site -o json | jq length", "3"),
            ("kubectl get secret cache-redis -o jsonpath={.data.password} | base64 -d", "example"),
            ("curl -s cafe.example | grep -o Ahoy | head -1", "Ahoy"),
        ],
    );
}
