//! Checks that clicking a value on the page explains the object field that holds it.

use api::schema::Ty;
use protocol::{Clock, Command, Speed, Start, TimeCommand, Value};

use crate::observe::values::{Field, kinds_with, of_column, rows};
use crate::tests::page::Page;

/// Opens a file from `content/examples` and runs it for `seconds`.
pub(crate) fn example(name: &str, seconds: u64) -> Page {
    let file = format!("{}/../../../content/examples/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
    let mut page = Page::open(Start::File(std::fs::read_to_string(file).unwrap()));
    page.send(Command::Clock(Clock::Speed(Speed::Times(8.0))));
    page.until("it is time", |page| page.at >= seconds * 1_000_000);
    page
}

#[track_caller]
fn check(page: &mut Page, key: &str, value: Value, want: &str) {
    page.send(Command::Time(TimeCommand::Who { key: key.into(), value }));
    let actual = page.written.take().map_or_else(|| page.notice.clone(), |written| written.value);
    assert!(actual.starts_with(want), "{key}: {actual:?}, not {want:?}");
}

fn cell(kind: &str, column: &str) -> Value {
    Value::Field(of_column(kind, column).unwrap().link_text().into())
}

fn named(name: &str) -> Value {
    Value::Named(name.into())
}

#[test]
fn pod_status_maps_to_the_field_shown() {
    let (web, status) = ("pod/default/web", || cell("pod", "STATUS"));
    let mut page = example("pod", 60);
    page.until("it waits", |page| page.words(protocol::Kind::Pod, "web") == ["CrashLoopBackOff"]);
    let want = "containerStatuses[api].state.waiting.reason is CrashLoopBackOff";
    check(&mut page, web, status(), want);
    check(&mut page, web, cell("pod", "RESTARTS"), "containerStatuses[api].restartCount is ");
    page.finish("kubectl delete pod web --force");
    check(&mut page, web, status(), "web was deleted");
    check(&mut example("terminating", 20), web, status(), "phase is Running");
    let mut page = example("init", 20);
    check(&mut page, web, status(), "Initialized is False");
    check(&mut page, web, named("wait-for-db"), "initContainerStatuses[wait-for-db] as a whole");
    page.finish("kubectl delete pod web --wait=false");
    check(&mut page, web, status(), "deletionTimestamp is ");
}

#[test]
fn the_values_of_a_node_have_their_fields() {
    let (mut page, node) = (example("shelf", 20), "node/node-1");
    check(&mut page, node, cell("node", "STATUS"), "Ready is True");
    page.finish("kubectl cordon node-1; kubectl taint node node-1 gpu=yes:NoSchedule");
    check(&mut page, node, cell("node", "STATUS"), "unschedulable is true");
    check(&mut page, node, named("gpu"), "taints[gpu] as a whole");
    check(&mut page, node, named("InternalIP"), "addresses[InternalIP] as a whole");
    check(&mut page, node, named("pods"), "allocatable[pods] is 110");
    check(&mut page, node, named("1.4 of 2"), "containers[");
    check(&mut page, node, named("Power"), "This value isn't stored in a field");
}

#[test]
fn diagram_counts_map_to_fields() {
    for (name, key, want) in [
        ("job", "job/default/import", "succeeded is "),
        ("daemonset", "daemonset/default/fluent-bit", "currentNumberScheduled is "),
        ("statefulset", "statefulset/default/db", "readyReplicas is "),
        ("ingress", "service/default/api#1", "endpoints as a whole"),
    ] {
        let mut page = example(name, 40);
        ["Ready", "2 of 3"].into_iter().for_each(|text| check(&mut page, key, named(text), want));
    }
    let (mut page, quota) = (example("init", 10), "resourcequota/default/few");
    page.finish("kubectl create quota few --hard=pods=1,secrets=9,cpu=1500m,memory=1Gi");
    page.pass(500.0);
    check(&mut page, quota, named("Ready"), "used[pods] is 1");
    check(&mut page, quota, named("0 of 9"), "used[secrets] is 0");
    check(&mut page, quota, named("0 of 1.5"), "used[cpu] is 0");
    check(&mut page, quota, named("0 of 1 GiB"), "used[memory] is 0");
}

#[test]
fn every_printed_column_has_a_field_and_identifies_its_kind() {
    let mut page = example("statefulset", 20);
    // These kinds have no NAME column or aren't stored.
    let kinds = api::KINDS.iter().filter(|info| !matches!(info.kind, "Event" | "ComponentStatus"));
    let mut tables = 0;
    for info in kinds {
        let line = format!("kubectl get {} -A -o wide 2>&1 | head -n 1", info.plural);
        page.finish(&line);
        if !page.terminal.starts_with("NAME") {
            continue;
        }
        tables += 1;
        let head = || page.terminal.split("  ").map(str::trim).filter(|name| !name.is_empty());
        assert!(kinds_with(head()).contains(&info.singular), "{line}");
        for name in head().filter(|name| !["NAMESPACE", "NAME", "AGE"].contains(name)) {
            assert!(of_column(info.singular, name).is_some(), "{line}: {name}");
        }
    }
    assert!(tables >= 20, "{tables}");
    assert_eq!(kinds_with(["NAME", "READY", "AGE"].into_iter())[0], "statefulset");
    assert_eq!(kinds_with(["NAME", "TYPE", "DATA", "AGE"].into_iter()), ["secret"]);
}

#[test]
fn every_column_field_exists_in_the_schema() {
    let inner = |ty: Ty, step: &history::Step| match ty {
        Ty::Map(item) | Ty::List(item) => Some(*item),
        Ty::Struct(schema) if schema.is_open() => Some(Ty::Open),
        Ty::Struct(schema) => schema.field(step.name()).map(|field| field.ty),
        Ty::Open | Ty::Any => Some(ty),
        _ => None,
    };
    for row in rows().filter(|row| row.kind != "*") {
        let kind = row.kind;
        let info = api::KINDS.iter().rfind(|info| info.singular == kind).expect(kind);
        for column in row.columns() {
            let Field::Path(field) = column.field else { continue };
            // A capitalized name is the type of a condition.
            if !field.starts_with(char::is_lowercase) {
                continue;
            }

            let path: history::Path = field.parse().unwrap();
            let found = path.steps().iter().try_fold(Ty::Struct(info.schema), inner);
            assert!(found.is_some(), "{kind} has no {field}");
        }
    }
}
