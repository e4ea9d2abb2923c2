//! Terminates a Pod under 1,000 requests per second, and checks that the Pod timeline, the traffic
//! panel and the clients all count the same failures.

use std::time::Instant as Wall;

use diagram::{Board, Size, layout, svg};
use protocol::{Command, Op, Start, StatusIcon, TimeCommand, View, ViewFrame};

use crate::tests::page::Page;

/// The number of clients, and of requests per client. Each request takes about 35 ms.
const CLIENTS: usize = 40;
const REQUESTS: usize = 100;

/// A scenario that replaces a Service's only Pod under load, while nodes update their iptables
/// rules 1.5 seconds late.
const RACE: &str = "
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: race, title: A thousand requests a second}
cluster: {nodes: 3, provider: none, addons: [dns], proxyDelay: 1500ms}
seed: 1
timeline:
- {at: 15s, run: kubectl rollout restart deployment web}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
        - {name: nginx, image: nginx, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: client}
  spec:
    replicas: CLIENTS
    selector: {matchLabels: {app: client}}
    template:
      metadata: {labels: {app: client}}
      spec:
        containers:
        - name: client
          image: busybox
          command: [sh, -c, 'sleep 6; for i in $(seq REQUESTS); do
            wget -q -T 1 -O /dev/null http://web/ || echo lost; done; sleep 10000']
";

/// Counts the failed-request markers in the Pod timeline.
fn failure_markers(page: &Page) -> usize {
    let items = page.items[&View::PodTimeline].values();
    let marks = items.filter(|item| item.key == "service/default/web").flat_map(|item| &item.spans);
    marks.filter(|span| span.mark == StatusIcon::Failed).count()
}

#[test]
fn diagram_panel_and_clients_count_the_same_failures() {
    let text = RACE.replace("CLIENTS", &CLIENTS.to_string());
    let mut page = Page::open(Start::File(text.replace("REQUESTS", &REQUESTS.to_string())));
    page.look_at(View::PodTimeline);
    page.until("the clients are done", |page| page.requests.all as usize == CLIENTS * REQUESTS);
    page.pass(1_500.0);
    page.run("kubectl logs -l app=client --tail=-1 --max-log-requests=50");
    page.pass(500.0);
    let counted = page.terminal.lines().filter(|line| *line == "lost").count();
    assert!(counted >= 500, "{counted} were lost");
    assert_eq!(page.requests.all as usize, CLIENTS * REQUESTS);
    assert_eq!((failure_markers(&page), page.requests.lost as usize), (counted, counted));

    // A selected time range, which is replayed in slices, gives the same count.
    let stretch = Some((page.at - 12_000_000, page.at));
    page.send(Command::Time(TimeCommand::TimeRange(stretch)));
    assert!(page.finish_seek_slowly() > 10);
    page.pass(200.0);
    assert_eq!(failure_markers(&page), counted, "in the stretch");

    let begun = Wall::now();
    let mut board = Board::default();
    let ops =
        page.items[&View::PodTimeline].values().map(|item| Op::Upsert(Box::new(item.clone())));
    let (view, ops) = (View::PodTimeline, ops.collect());
    let frame = ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops };
    board.apply(&frame);
    let scene = layout(View::PodTimeline, &board, Size { w: 994.0, h: 580.0 });
    let text = svg(&scene, &board.answer, "");
    let took = begun.elapsed().as_secs_f64() * 1e3;
    println!("{counted} lost requests are drawn in {took:.1} ms");
    assert!(text.contains("lost"));
}
