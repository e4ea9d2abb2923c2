//! Checks the examples that empty diagrams offer: each fills its diagram, and all work together.

use std::collections::BTreeMap;

use base::Duration;
use protocol::{Command, Example, ROWS, StatusIcon, Subscription, TimeCommand, View};

use super::Page;
use crate::tests::true_pictures::{self, Tally};

/// A user's application whose names and labels are those of the examples.
const APPLICATION: &str = "kubectl create namespace shop \
    && kubectl config set-context --current --namespace=shop \
    && kubectl create deployment db --image=redis:7 && kubectl expose deployment db --port=6379 \
    && kubectl create deployment shop --image=nginx && kubectl expose deployment shop --port=80";
/// Prints what an example could change about the user's application.
const SNAPSHOT: &str = "kubectl get deployments,services,endpointslices,pods -n shop -o yaml";

fn open(scenario: &str) -> Page {
    let mut page = Page::open(&format!("{scenario}\nview: {{diagram: cluster}}\n"));
    page.until(Duration::secs(30));
    page
}

fn empty_cluster(addons: &str) -> Page {
    open(&format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: empty}}\n\
         cluster: {{nodes: 3, addons: [{addons}]}}"
    ))
}

impl Page {
    fn switch_to(&mut self, view: View, focus: &str) {
        let focus = (!focus.is_empty()).then(|| focus.to_owned());
        self.send(Command::Subscribe(Vec::new()));
        self.view = view;
        self.board = Default::default();
        self.send(Command::Subscribe(vec![Subscription::new(view, focus)]));
        self.until(self.at + Duration::millis(500));
    }

    fn offer(&mut self, view: View) -> Option<Example> {
        self.switch_to(view, "");
        self.answer().example.as_deref().cloned()
    }

    /// Returns the number of successful requests from each workload over the next seconds.
    fn requests(&self) -> BTreeMap<String, u32> {
        let mut cluster = self.host.run().unwrap().cluster().clone();
        cluster.run_for(Duration::secs(5));

        let mut counts = BTreeMap::new();
        for record in cluster.take_request_records() {
            let (_, pod) = record.from.unwrap();
            let status = record.trace.http().map(|response| response.status);
            assert_eq!(status, Some(200), "{pod}: {}", record.trace.outcome);
            *counts.entry(pod.split('-').next().unwrap().to_owned()).or_default() += 1;
        }
        counts
    }
}

/// Returns what each diagram offers on an empty cluster. A component's diagram has handles instead.
fn all_examples() -> Vec<(View, Example)> {
    let mut page = empty_cluster("dns");
    let offer = |row: &protocol::Row| (row.view, page.offer(row.view).expect(row.name));
    ROWS.iter().filter(|row| !row.view.is_inside()).map(offer).collect()
}

/// Adds the examples in order, and checks each diagram afterward.
fn check_together(page: &mut Page, examples: &[(View, Example)]) {
    for (view, example) in examples {
        // The offer leaves out the add-ons that this cluster has.
        let example = page.offer(*view).unwrap_or_else(|| example.clone());
        page.run(&example.command).unwrap();
    }
    page.until(page.at + Duration::secs(75));

    let mut tally = Tally::default();
    for (view, example) in examples {
        page.switch_to(*view, &example.focus);
        let answer = page.answer();
        println!("{view:?}: {:?} {}", answer.mark, answer.text);

        let is_failing = matches!(
            answer.mark,
            StatusIcon::Failed | StatusIcon::CrashLoop | StatusIcon::NotReady | StatusIcon::Off
        );
        assert!(!is_failing && answer.example.is_none(), "{view:?}: {answer:?}");
        assert!(!page.board.is_empty(), "{view:?}");
        let focus = page.board.focus.as_deref().filter(|_| !example.focus.is_empty());
        assert!(focus.is_none_or(|key| key.contains("/orrery-")), "{view:?}: {focus:?}");

        let cluster = page.host.run().unwrap().cluster();
        tally.add("example", true_pictures::check_board(cluster, *view, &page.board));
    }

    assert_eq!(page.problems.problems, []);
    assert_eq!(page.problems.assumptions, []);
    let requests = page.requests();
    for client in ["shopper", "browser", "frontend", "load"] {
        assert!(requests.contains_key(client), "{client}: {requests:?}");
    }

    let examples = "-n orrery-examples";
    page.run(&format!("kubectl exec deployment/notes {examples} -- cat /notes/tuesday.txt"))
        .unwrap();
    page.run(&format!("kubectl get pods -l app=search {examples} -o name")).unwrap();
    assert!(page.printed.lines().count() > 1, "the HPA hasn't scaled: {}", page.printed);
    page.run(&format!("kubectl get pods -l app=agent {examples} -o name")).unwrap();
    assert!(page.printed.starts_with("pod/agent-"), "{}", page.printed);
    tally.assert_true();
}

#[test]
fn all_examples_work_together_on_an_empty_cluster() {
    check_together(&mut empty_cluster("dns"), &all_examples());
}

#[test]
fn all_examples_work_in_reverse_beside_the_users_application() {
    let mut page = open(crate::run::DEFAULT);
    page.run(APPLICATION).unwrap();
    page.until(page.at + Duration::secs(30));
    page.run(SNAPSHOT).unwrap();
    let before = page.printed.clone();

    let mut examples = all_examples();
    examples.reverse();
    check_together(&mut page, &examples);

    page.run(SNAPSHOT).unwrap();
    assert_eq!(page.printed, before);
}

#[test]
fn only_diagrams_without_the_users_objects_offer_an_example() {
    let mut page = open(crate::run::DEFAULT);
    let offering = ROWS.iter().filter(|row| page.offer(row.view).is_some());
    let mut names: Vec<&str> = offering.map(|row| row.name).collect();
    names.sort_unstable();

    let expected = "autoscaler configmap cronjob daemonset ingress job reach rights secret statefulset storage";
    assert_eq!(names.join(" "), expected);
}

#[test]
fn examples_work_without_any_add_on_and_say_what_is_missing() {
    let mut page = empty_cluster("");
    let ingress = page.offer(View::Ingress).unwrap();
    assert!(ingress.description.contains("no DNS") && ingress.description.contains("installs"));

    let service = page.offer(View::Service).unwrap();
    page.run(&format!("{} && {}", ingress.command, service.command)).unwrap();
    page.until(page.at + Duration::secs(40));

    page.switch_to(View::Ingress, &ingress.focus);
    assert_eq!((page.answer().mark, page.problems.total), (StatusIcon::Ready, 0));
    assert!(page.requests().contains_key("shopper"));
}

#[test]
fn undo_brings_the_offer_back() {
    let mut page = empty_cluster("dns");
    let example = page.offer(View::Job).unwrap();
    page.run(&example.command).unwrap();
    page.switch_to(View::Job, &example.focus);
    assert!(!page.board.is_empty());

    page.send(Command::Time(TimeCommand::Undo));
    assert!(page.waits(Duration::secs(2), |page| page.board.is_empty()), "{:?}", page.answer());
    assert_eq!(page.answer().example.as_deref(), Some(&example));
}
