//! The handles of the Service diagram.

use protocol::{HandleKind, View};

use super::Demo;

const SLICES: &str = "endpointslices -l kubernetes.io/service-name=web";

fn web() -> Demo {
    let commands = [
        "kubectl run a --image=nginx --labels=app=web",
        "kubectl expose pod a --name=web --port=80",
    ];
    Demo::new(&commands, View::Service, Some("service/default/web"))
}

#[test]
fn a_pod_without_its_label_stays_in_the_diagram_and_can_rejoin() {
    let mut demo = web();
    assert_eq!(demo.press(HandleKind::RemoveLabel, "", ""), "kubectl label pod a app-");
    assert_eq!(demo.get(SLICES, ".items[*].endpoints[*].targetRef.name"), "");

    assert_eq!(demo.press(HandleKind::AddLabel, "", ""), "kubectl label pod a app=web");
    assert_eq!(demo.get(SLICES, ".items[*].endpoints[*].targetRef.name"), "a");
}

#[test]
fn the_selector_is_replaced_and_the_service_deleted() {
    let mut demo = web();
    let command = demo.press(HandleKind::Selector, "", "tier=front, team=shop");
    assert_eq!(command, "kubectl set selector service web tier=front,team=shop");
    assert_eq!(demo.get("service web", ".spec.selector"), r#"{"team":"shop","tier":"front"}"#);

    assert_eq!(demo.press(HandleKind::Delete, "service", ""), "kubectl delete service web");
    assert_eq!(demo.get("services", ".items[*].metadata.name"), "kubernetes");
}

#[test]
fn a_target_port_changes_only_its_own_port() {
    let mut demo = web();
    let command = demo.press(HandleKind::TargetPort, "", "8080");
    let patch = r#"{"spec":{"ports":[{"port":80,"targetPort":8080}]}}"#;
    assert_eq!(command, format!("kubectl patch service web -p '{patch}'"));
    assert_eq!(demo.get(SLICES, ".items[*].ports[*].port"), "8080");

    let ports = r#"[{"name":"udp","port":53,"protocol":"UDP"},{"name":"tcp","port":53}]"#;
    demo.run(&format!(
        r#"kubectl patch service web --type=merge -p '{{"spec":{{"ports":{ports}}}}}'"#
    ));
    demo.page.pass(1_000);
    demo.press(HandleKind::TargetPort, "", "dns");
    assert_eq!(demo.get("service web", ".spec.ports[*].targetPort"), "dns 53");
}
