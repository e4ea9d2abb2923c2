//! Checks the Resources table against kubectl, on a running cluster.

use base::Duration;
use protocol::{Command, Listing, Message, ResourceQuery, TimeCommand};

use super::Page;
use super::problems::{apply, open};

fn list(page: &mut Page, kind: &str, [namespace, selector, filter]: [&str; 3]) {
    let [kind, namespace, selector, filter] = [kind, namespace, selector, filter].map(String::from);
    let listing = Listing { kind, namespace, selector, filter };
    page.send(Command::Resources(Some(ResourceQuery {
        listing,
        count: 100,
        ..Default::default()
    })));
}

fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_lowercase).collect()
}

/// Opens a cluster, at a time when kubectl prints ages in whole minutes.
fn settled() -> Page {
    let mut page = open("");
    page.until(Duration::secs(630));
    page
}

#[test]
fn tables_match_kubectl_get_for_built_in_and_custom_kinds() {
    let mut page = settled();
    let definition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com}, \
        spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, \
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}, \
        additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]}]}}";
    page.run(&apply(definition)).unwrap();
    page.run(&apply(
        "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {size: 7}}",
    ))
    .unwrap();
    for kind in ["Pod", "Deployment", "Service", "Node", "Widget"] {
        page.run(&format!("kubectl get {kind} -A")).unwrap();
        list(&mut page, kind, [""; 3]);
        let headings = page.table.columns.iter().map(|(name, _)| name.clone());
        let cells = page.table.rows.iter().flat_map(|row| row.cells.clone());
        assert_eq!(
            words(&headings.chain(cells).collect::<Vec<_>>().join(" ")),
            words(&page.printed)
        );
        assert!(page.table.kinds.contains(&(kind.into(), page.table.total)), "{kind}");
    }
    let inspect = Command::Inspect(Some(page.table.rows[0].key.clone()));
    page.host.handle(inspect, &|| page.wall, &|| 0.0);
    page.host.slice(&|| page.wall);
    let is_widget = |message: &Message| matches!(message, Message::Inspection(seen) if seen.yaml.contains("size: 7"));
    assert!(page.host.take().iter().any(is_widget));
}

#[test]
fn the_table_is_filtered_follows_changes_and_goes_back_in_time() {
    let mut page = open("");
    page.until(Duration::secs(20));
    list(&mut page, "Pod", ["default", "app in (web)", ""]);
    assert_eq!((page.table.total, page.table.columns[0].0.as_str()), (2, "Name"));
    page.run("kubectl scale deployment web --replicas=6").unwrap();
    page.until(Duration::secs(30));
    assert_eq!(page.table.total, 6);
    list(&mut page, "Pod", ["default", "", "node-1 RUNNING"]);
    assert_eq!(page.table.total, 3);
    list(&mut page, "Pod", ["default", "app in", ""]);
    assert!(page.table.error.starts_with("The label selector isn't valid"), "{}", page.table.error);
    list(&mut page, "Gizmo", [""; 3]);
    assert!(page.table.error.starts_with("The cluster has no kind Gizmo"), "{}", page.table.error);

    list(&mut page, "Pod", ["default", "", ""]);
    page.send(Command::Time(TimeCommand::Go { branch: None, at: 19_000_000 }));
    page.wall += 200.0;
    page.until(Duration::ZERO);
    assert_eq!(page.table.total, 2);
}

#[test]
fn a_node_name_does_not_match_the_pods_of_a_longer_one() {
    let mut page = super::problems::open_on("{nodes: 12}", "");
    page.run("kubectl scale deployment web --replicas=12").unwrap();
    page.until(Duration::secs(30));
    for node in ["node-1", "node-10"] {
        page.run(&format!("kubectl get pods -o name --field-selector spec.nodeName={node}"))
            .unwrap();
        list(&mut page, "Pod", ["default", "", node]);
        assert_eq!((page.table.total, page.printed.lines().count()), (1, 1), "{node}");
    }
}
