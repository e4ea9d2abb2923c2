//! Tests of Follow: the steps of each kind of change, and how the clock behaves meanwhile.

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::WatchSpec;
use protocol::{
    Clock, Command, Fault, FollowCommand, FollowState, Frame, Message, Speed, Start, Stop,
    Subscription, TerminalCommand, Tone, View,
};

use crate::Host;

/// A headless page that records Follow messages.
struct Page {
    host: Host,
    wall: f64,
    story: Option<FollowState>,
    changed: Vec<u32>,
    frame: Option<Frame>,
    notice: String,
    trace: u32,
    asked: u32,
}

impl Page {
    fn open() -> Page {
        let mut page = Page {
            host: Host::default(),
            wall: 0.0,
            story: None,
            changed: Vec::new(),
            frame: None,
            notice: String::new(),
            trace: 0,
            asked: 0,
        };
        page.send(Command::Boot { start: Start::Default });
        page.send(Command::Subscribe(vec![Subscription::new(View::Cluster, None)]));
        page.pass(1_000.0);
        page
    }

    fn send(&mut self, command: Command) {
        self.host.handle(command, &|| self.wall, &|| 0.0);
        for message in self.host.take() {
            match message {
                Message::Follow(story) => self.story = story.map(|story| *story),
                Message::Changed { number, .. } => self.changed.push(number),
                Message::Notice { text } => self.notice = text,
                Message::Trace(trace) => self.trace = trace.id,
                Message::Asked { line: 1, number } => self.asked = number,
                Message::Frame(frame) => {
                    self.host.handle(Command::Ack { seq: frame.seq }, &|| self.wall, &|| 0.0);
                    self.frame = Some(*frame);
                }
                _ => {}
            }
        }
    }

    fn pass(&mut self, ms: f64) {
        let end = self.wall + ms;
        while self.wall < end {
            self.wall += 20.0;
            self.host.slice(&|| self.wall);
            // Send any command, to collect the queued messages.
            self.send(Command::Inspect(None));
        }
    }

    /// Returns the time that the page displays.
    fn at(&mut self) -> u64 {
        self.pass(0.5);
        self.frame.as_ref().map_or(0, |frame| frame.at)
    }

    fn run(&mut self, line: &str) {
        self.send(Command::Terminal(TerminalCommand::Run { id: 1, line: line.into() }));
    }

    fn follow(&mut self, command: FollowCommand) {
        self.send(Command::Follow(command));
    }
}

#[test]
fn the_cluster_is_at_the_time_of_each_step() {
    let mut page = Page::open();
    page.run("kubectl set image deployment/web nginx=nginx:1.28");
    page.follow(FollowCommand::Change(None));
    let stops = page.story.clone().expect("the change has steps").stops;
    for (at, stop) in stops.iter().enumerate().skip(1) {
        page.follow(FollowCommand::Go(at as u32));
        assert_eq!(page.at(), stop.at, "{}", stop.text);
    }
}

/// Follows `line`, and checks that the captions of its steps contain `want`, in order.
fn check(before: &[&str], line: &str, want: &[&str]) {
    let mut page = Page::open();
    before.iter().for_each(|line| page.run(line));
    page.pass(500.0);
    page.run(line);
    page.follow(FollowCommand::Change(None));
    let story = page.story.unwrap_or_else(|| panic!("{line}: {}", page.notice));
    let stop_texts: Vec<&str> = story.stops.iter().map(|stop| stop.text.as_str()).collect();
    let mut left = stop_texts.iter();
    for want in want {
        assert!(
            left.any(|text| text.contains(want)),
            "{line}: no {want:?} in\n{}",
            stop_texts.join("\n")
        );
    }
    assert!(story.stops.is_sorted_by_key(|stop| stop.at), "{line}");
    let (last, ways) = story.stops.split_last().unwrap();
    let is_drawn =
        |stop: &Stop| stop.inside.is_some() || (stop.path.len() == 2 && !stop.word.is_empty());
    assert!(ways.iter().all(is_drawn), "{line}: {ways:?}");
    assert!(last.path.is_empty() && ways.len() < 25, "{line}");
}

/// The caption of the step to etcd, which every change starts with.
const ASKED: &str = "The API server sends the change to etcd, and etcd stores it";

#[test]
fn follows_a_new_deployment_until_its_pods_are_ready() {
    check(
        &[],
        "kubectl create deployment shop --image=nginx --replicas=3",
        &[
            "kubectl asks the API server to create Deployment shop.",
            ASKED,
            "everything that watches Deployments. The Deployment controller reacts.",
            "creates ReplicaSet shop-",
            "The ReplicaSet controller creates Pod shop-…",
            "The scheduler sees an unscheduled Pod and binds shop-…",
            "The kubelet on node-",
            "is ready.",
            "Deployment shop: All 3 desired Pods are ready.",
        ],
    );
}

#[test]
fn follows_a_deleted_pod_and_its_replacement() {
    check(
        &[],
        "kubectl delete $(kubectl get pods -l app=web -o name | head -1) --wait=false",
        &[
            "kubectl asks the API server to delete Pod web-…",
            ASKED,
            "notifies everything that watches Pods.",
            "The ReplicaSet controller creates Pod web-…",
            "Service web, which now has 2 ready endpoints",
            "stops the containers of web-…",
            "is ready.",
            "Service web, which now has 3 ready endpoints",
            "All containers of web-…",
            "and is ready.",
        ],
    );
}

#[test]
fn scaling_follows_one_pod_and_counts_the_others() {
    check(
        &[],
        "kubectl scale deployment web --replicas=6",
        &[
            "to scale Deployment web to 6 replicas.",
            ASKED,
            "The Deployment controller scales ReplicaSet web-",
            "creates Pod web-…",
            "The scheduler",
            "is ready.",
            "All 6 desired Pods are ready.",
        ],
    );
    let mut page = Page::open();
    page.run("kubectl scale deployment web --replicas=6");
    page.follow(FollowCommand::Change(None));
    let stops = page.story.unwrap().stops;
    assert!(stops.iter().any(|stop| stop.text.ends_with("2 similar changes follow.")), "{stops:?}");
    assert_eq!(stops.iter().filter(|stop| stop.text.contains("The scheduler")).count(), 1);
}

#[test]
fn a_failing_change_ends_with_the_reason() {
    check(
        &[],
        "kubectl set image deployment web nginx=nginx:nonexistent",
        &[
            "The scheduler",
            "has the status ErrImagePull. The image nginx:nonexistent can't be pulled.",
            "3 old Pods are still ready",
        ],
    );
    let large = r#"{"spec":{"containers":[{"name":"a","image":"a","resources":{"requests":{"cpu":"99"}}}]}}"#;
    let line = format!("kubectl run big --image=nginx --overrides='{large}'");
    check(
        &[],
        &line,
        &[ASKED, "The scheduler finds no node for big.", "big: The Pod fits no node"],
    );
}

#[test]
fn a_stalled_change_names_the_missing_component() {
    let mut page = Page::open();
    page.send(Command::Fault(Fault::Unplug("part/kube-scheduler".into())));
    page.run("kubectl run alone --image=nginx");
    page.follow(FollowCommand::Change(None));
    let stops = page.story.unwrap().stops;
    assert_eq!(stops.len(), 4, "{stops:?}");
    assert!(stops[3].text.contains("scheduler"), "{stops:?}");
    assert_eq!(stops[3].tone, Tone::Failed);
}

#[test]
fn follows_a_request_from_dns_to_the_response() {
    let mut page = Page::open();
    let pods =
        page.host.run().unwrap().cluster().server().list(&WatchSpec::all(Pod::INFO)).unwrap();
    let client = pods.items.iter().find(|pod| pod.name().starts_with("client-")).unwrap();
    let from = format!("pod/default/{}", client.name());
    let mut follow = |url: &str, want: &[&str]| {
        page.send(Command::Request { from: from.clone(), url: url.into() });
        let before = page.at();
        page.follow(FollowCommand::Request(page.trace));
        let story = page.story.clone().unwrap();
        assert_eq!(story.stops.len(), want.len(), "{story:?}");
        for (stop, want) in story.stops.iter().zip(want) {
            assert!(stop.text.contains(want), "{:?} has no {want:?}", stop.text);
        }
        page.pass(500.0);
        assert_eq!(page.at(), before, "the clock holds");
        page.follow(FollowCommand::End);
        story
    };

    let expected = [
        "requests http://web/",
        "resolves web to ",
        "This time they pick",
        "accepts the connection from",
        "gets: 200 OK.",
    ];
    let story = follow("http://web/", &expected);
    assert_eq!(story.stops[2].path, [from.clone(), "service/default/web".into()]);
    assert!(story.stops[3].path[1].starts_with("pod/default/web-"));
    assert_eq!(story.stops[4].path[1], from);

    let story =
        follow("http://nobody/", &["requests", "has no address for nobody", "no such host"]);
    assert!(story.stops[1..].iter().all(|stop| stop.tone == Tone::Failed));
    follow(
        "http://web:81/",
        &["requests", "resolves web to ", "No host has the address", "i/o timeout"],
    );
}

#[test]
fn a_request_of_the_terminal_is_followed_like_one_of_the_page() {
    let mut page = Page::open();
    let mut follow = |line: &str, want: &[&str]| {
        page.run(line);
        page.pass(500.0);
        page.follow(FollowCommand::Request(page.asked));
        let stops = page.story.clone().unwrap_or_else(|| panic!("{line} is not followed")).stops;
        for (stop, want) in stops.iter().zip(want) {
            assert!(stop.text.contains(want), "{line}: {:?} has no {want:?}", stop.text);
        }
        page.follow(FollowCommand::End);
    };
    follow("curl http://172.18.0.11:9/", &["The terminal requests http://172.18.0.11:9/"]);
    // The name resolves only inside the cluster, so a Pod sent the request.
    let expected = [
        "client-",
        "resolves web to ",
        "This time they pick",
        "accepts the connection from",
        "200 OK",
    ];
    follow("wget -qO- http://web/", &expected);
}

#[test]
fn the_rule_of_a_host_port_is_the_network_plugins() {
    let mut page = Page::open();
    page.run(
        "echo '{apiVersion: v1, kind: Pod, metadata: {name: edge}, spec: {nodeName: node-1, containers: \
         [{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 8088}]}]}}' | kubectl create -f -",
    );
    page.pass(15_000.0);
    page.run("curl http://172.18.0.11:8088/");
    page.pass(500.0);
    page.follow(FollowCommand::Request(page.asked));

    let text: String = page.story.unwrap().stops.into_iter().map(|stop| stop.text).collect();
    assert!(text.contains("The network plugin wrote") && !text.contains("kube-proxy"), "{text}");
}

#[test]
fn the_clock_pauses_at_each_hop_and_resumes_without_losing_state() {
    let mut page = Page::open();
    page.send(Command::Clock(Clock::Speed(Speed::Times(4.0))));
    page.run("kubectl scale deployment web --replicas=4");
    page.pass(1_000.0);
    page.run("kubectl scale deployment client --replicas=2");
    page.pass(1_000.0);

    let (live, first) = (page.at(), page.changed[0]);
    page.follow(FollowCommand::Change(Some(first)));
    let stops = page.story.as_ref().unwrap().stops.clone();
    for (at, stop) in stops.iter().enumerate().chain([(2, &stops[2])]) {
        page.follow(FollowCommand::Go(at as u32));
        page.pass(300.0);
        let frame = page.frame.as_ref().unwrap();
        assert_eq!((frame.at, frame.clock.playing), (stop.at, false), "step {at}");
        assert!(frame.log.is_empty(), "what is repeated is not told again");
    }

    page.follow(FollowCommand::End);
    assert!(page.story.is_none());
    // Querying the displayed time runs one more time slice, so allow for a small advance.
    assert!((live..=live + 80_000).contains(&page.at()), "nothing of what came later is lost");
    page.pass(1_000.0);
    let frame = page.frame.as_ref().unwrap();
    assert!(frame.clock.playing && frame.clock.speed == Speed::Times(4.0));
    assert!((3_500_000..=4_400_000).contains(&(page.at() - live)), "{}", page.at() - live);

    let mut other = Page::open();
    let run = |page: &Page| page.host.run().unwrap().cluster().trace_hash();
    let log = page.host.run().unwrap().cluster().log().to_vec();
    let now = page.host.run().unwrap().cluster().now();
    let cluster = other.host.run.as_mut().unwrap().cluster_mut();
    for entry in log {
        cluster.run_until(entry.at);
        cluster.command(entry.command);
    }
    cluster.run_until(now);
    assert_eq!(run(&other), run(&page), "it is the run that it would have been");
}

#[test]
fn an_action_or_play_ends_following_and_the_step_button_advances_it() {
    let mut page = Page::open();
    page.follow(FollowCommand::Change(None));
    assert!(page.story.is_none() && page.notice.contains("no change to follow yet"));
    page.run("kubectl get pods");
    assert!(page.changed.is_empty(), "reading changes nothing");
    page.run("kubectl scale deployment web --replicas=4");
    page.follow(FollowCommand::Change(None));
    page.send(Command::Clock(Clock::Step));
    assert_eq!(page.story.as_ref().unwrap().at, 1);
    page.send(Command::Clock(Clock::Play));
    assert!(page.story.is_none());
    page.follow(FollowCommand::Change(None));
    page.run("kubectl scale deployment web --replicas=2");
    assert!(page.story.is_none());
    page.follow(FollowCommand::Change(None));
    page.follow(FollowCommand::Go(99));
    assert!(page.story.is_none(), "beyond the last step the clock goes on");
    for _ in 0..9 {
        page.run("kubectl rollout restart deployment client");
        page.pass(1_100.0);
    }
    page.follow(FollowCommand::Change(Some(page.changed[0])));
    let title = page.story.as_ref().map(|story| story.title.as_str());
    assert_eq!(
        title,
        Some("kubectl scale deployment web --replicas=4"),
        "old ones are not forgotten"
    );
}

#[test]
fn a_command_links_only_to_a_rejection_that_it_reports() {
    let mut page = crate::tests::page::running();
    page.finish("helm create shop && helm install shop ./shop --wait");
    page.finish("helm test shop");
    page.finish("kubectl delete pod nope --ignore-not-found");
    assert!(page.linked.is_none_or(|decision| decision.view != protocol::View::ApiServer));

    page.finish("kubectl delete pod nope || true");
    assert_eq!(page.linked.map(|decision| decision.view), Some(protocol::View::ApiServer));
}
