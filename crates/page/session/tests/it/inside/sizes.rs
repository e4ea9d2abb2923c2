//! Lays out every component's diagram, running and stopped, in clusters of several sizes.

use protocol::{Command, Fault, Subscription, View};

use super::assert_fits;
use crate::page::Page;

const PROXY: &[&str] = &["part/kube-proxy/node-1"];
/// Each diagram, with the components whose loss it shows.
const DIAGRAMS: [(View, &[&str]); 8] = [
    (View::Controllers, &["part/kube-controller-manager"]),
    (View::Scheduler, &["part/kube-scheduler"]),
    (View::Cloud, &["part/cloud-controller-manager"]),
    (View::Kubelet, &["part/kubelet/node-1"]),
    (View::KubeProxy, PROXY),
    (View::RequestPath, PROXY),
    (View::Etcd, &["part/etcd-1", "part/etcd-2"]),
    (View::ApiServer, &["part/kube-apiserver"]),
];

/// Starts a cluster in which a client on node-1 has called a load-balanced Deployment.
fn cluster(nodes: usize) -> Page {
    let mut page = Page::open(format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: sizes}}\n\
         cluster: {{nodes: {nodes}, provider: aws, etcd: 3, addons: [dns]}}\n"
    ));
    page.pass(10_000);

    for line in [
        "kubectl create deployment web --image=nginx:1.27 --replicas=3",
        "kubectl expose deployment web --port=80 --type=LoadBalancer",
        r#"kubectl run client --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'"#,
        "sleep 20",
        "kubectl exec client -- curl -s http://web",
    ] {
        let (code, output) = page.run(line);
        assert_eq!(code, 0, "{line}: {output}");
    }
    page
}

fn assert_all_fit(nodes: usize) {
    let mut page = cluster(nodes);
    let open = |page: &mut Page, view: View| {
        let focus = (view == View::Kubelet).then(|| "node/node-1".into());
        page.show(vec![Subscription::new(view, focus)]);

        let board = &page.boards[&view];
        assert_fits(view, board);
        board.answer.text.clone()
    };

    let running = DIAGRAMS.map(|(view, _)| open(&mut page, view));

    // Each component stays stopped, so the ones that the others depend on come last.
    for ((view, components), running) in DIAGRAMS.into_iter().zip(running) {
        for key in components {
            page.send(Command::Fault(Fault::Unplug((*key).into())));
        }
        page.pass(2_000);

        // The path is that of the same request.
        let stopped = open(&mut page, view);
        assert_eq!(stopped == running, view == View::RequestPath, "{view:?}: {stopped}");
    }
}

#[test]
fn every_component_fits_with_1_and_3_nodes() {
    assert_all_fit(1);
    assert_all_fit(3);
}

#[test]
fn every_component_fits_with_500_nodes() {
    assert_all_fit(500);
}
