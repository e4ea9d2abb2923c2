//! Records demos, and plays their files on another host.

use api::wire::WatchSpec;
use api::{Json, KindInfo};
use protocol::{
    Clock, Command, FIRST_OWN_SCENE, Fault, FileCommand, SceneAddress, SceneBookmark, SceneCommand,
    Start, TerminalCommand, TimeCommand, View,
};
use scenario::Scene;

use crate::observe::feed::micros;
use crate::tests::page::{Page, running};

/// A page, its bookmarks, and what the cluster had at each.
struct Teacher {
    page: Page,
    bookmarks: Vec<SceneBookmark>,
    states: Vec<Vec<String>>,
}

impl Teacher {
    fn on(page: Page) -> Teacher {
        Teacher { page, bookmarks: Vec::new(), states: Vec::new() }
    }

    fn wait(&mut self, seconds: u32) {
        for _ in 0..seconds * 10 {
            self.page.tick(100.037);
        }
    }

    fn bookmark(&mut self, name: &str) {
        let run = self.page.host.run().unwrap();
        self.bookmarks.push(SceneBookmark {
            branch: run.past().live().0,
            at: micros(run.now()),
            view: View::Deployment,
            focus: Some("deployment/default/web".into()),
            name: name.into(),
        });
        self.states.push(state(&self.page));
    }

    /// Types a command slowly, waits for its effects, and bookmarks them.
    fn show(&mut self, line: &str) {
        self.wait(20);
        self.page.finish(line);
        self.wait(15);
        self.bookmark("A step");
    }

    fn save(&mut self) -> String {
        self.page.send(Command::Files(FileCommand::RecordScene(self.bookmarks.clone())));
        println!("{}\n{}", self.page.notice, self.page.edited);
        self.page.edited.clone()
    }

    /// Checks that each step ends in its bookmark's state within 25 real seconds. Returns the file.
    fn check(&mut self, note_count: usize) -> String {
        let text = self.save();
        assert_eq!(text.lines().take_while(|line| line.starts_with('#')).count(), note_count);
        let reports = Scene::parse(&text).unwrap().verify().unwrap();
        assert_eq!(reports.len(), self.states.len());
        assert!(reports.iter().all(|report| report.problems.is_empty()), "{reports:?}");

        let mut room = Page::open(Start::File(text.clone()));
        for (step, expected) in self.states.iter().enumerate() {
            let address = SceneAddress { scene: FIRST_OWN_SCENE, step, stage: 0 };
            room.send(Command::Scene(SceneCommand::Play(address)));
            room.pass(25_000.0);
            assert!(room.scene.is_finished, "step {step}");
            assert_eq!(&state(&room), expected, "step {step}");
        }
        text
    }
}

fn state(page: &Page) -> Vec<String> {
    const FIELDS: [&str; 6] = [
        "metadata.labels",
        "spec.nodeName",
        "spec.replicas",
        "status.phase",
        "status.readyReplicas",
        "data",
    ];
    let server = page.host.run().unwrap().cluster().server();
    let mut lines = Vec::new();

    for (version, kind) in [("v1", "Pod"), ("v1", "ConfigMap"), ("apps/v1", "Deployment")] {
        let list = server.list(&WatchSpec::all(KindInfo::find(version, kind).unwrap())).unwrap();
        for object in list.items {
            let json = object.to_json();
            let values = FIELDS.iter().filter_map(|path| json.at(&Vec::from_iter(path.split('.'))));
            lines.push(format!("{kind} {}", values.cloned().collect::<Json>()));
        }
    }
    lines.sort();
    lines
}

fn config_map(color: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata: {{color: {color}}}\n")
}

#[test]
fn a_demo_keeps_generated_names_and_failures_and_loses_its_pauses() {
    let mut teacher = Teacher::on(running());
    teacher.bookmark("a[0](b): #1");
    let old = teacher.page.pods();
    teacher.show("kubectl scale deployment web --replicas=4");
    let new = teacher.page.pods().into_iter().find(|pod| !old.contains(pod)).unwrap();
    teacher.show(&format!("kubectl label pod {} app-", new.rsplit('/').next().unwrap()));
    teacher.show("kubectl get pod missing");

    let text = teacher.check(0);
    assert_eq!(text.matches("fails: true").count(), 1);
    assert!(text.contains("view: {diagram: deployment, focus: deployment/default/web}"));
    assert!(!text.contains("skip:"));
}

#[test]
fn a_pause_stays_if_a_timer_needs_it() {
    let mut teacher = Teacher::on(running());
    teacher.page.send(Command::Fault(Fault::NodeOff("node/node-1".into())));
    for name in ["Still Ready", "NotReady"] {
        teacher.wait(32);
        teacher.bookmark(name);
    }
    assert!(teacher.check(0).contains("skip:"));
}

#[test]
fn a_paused_clock_gives_a_step_before_any_controller_reacts() {
    let mut teacher = Teacher::on(running());
    teacher.page.send(Command::Clock(Clock::Pause));
    teacher.page.run("kubectl scale deployment web --replicas=5");
    teacher.page.send(Command::Apply { yaml: config_map("red") });
    teacher.bookmark("");
    teacher.page.send(Command::Clock(Clock::Play));
    teacher.wait(15);
    teacher.bookmark("Five Pods");
    teacher.check(0);
}

#[test]
fn undone_actions_and_their_bookmarks_stay_out() {
    let mut teacher = Teacher::on(running());
    teacher.show("kubectl scale deployment web --replicas=4");
    teacher.show("kubectl delete deployment web");
    teacher.page.send(Command::Time(TimeCommand::Undo));
    teacher.states.pop();
    teacher.page.send(Command::Clock(Clock::Play));
    teacher.show("kubectl scale deployment web --replicas=2");

    let text = teacher.check(1);
    assert!(text.contains("another branch") && !text.contains("kubectl delete"));
}

#[test]
fn a_command_that_branches_off_at_a_bookmark_belongs_to_the_next_step() {
    let mut teacher = Teacher::on(running());
    teacher.show("kubectl get pods");
    teacher.wait(5);
    let at = teacher.bookmarks[0].at;
    teacher.page.send(Command::Time(TimeCommand::Go { branch: None, at }));
    teacher.wait(1);
    teacher.page.finish("kubectl scale deployment web --replicas=1");
    teacher.page.send(Command::Clock(Clock::Play));
    teacher.wait(15);
    teacher.bookmark("One Pod");
    teacher.check(0);
}

#[test]
fn a_demo_can_start_from_an_example_with_a_timeline() {
    let example = include_str!("../../../../../../../content/examples/deployment.yaml");
    let mut teacher = Teacher::on(Page::open(Start::File(example.into())));
    teacher.show("kubectl get pods");
    teacher.show(&format!("kubectl apply -f {}job.yaml", viewmodel::EXAMPLES_URL));
    teacher.check(0);
}

#[test]
fn only_the_files_that_commands_read_are_recorded() {
    let mut teacher = Teacher::on(running());
    for (name, text) in [("diary.txt", "unread words".into()), ("a.yaml", config_map("red"))] {
        teacher.page.send(Command::Files(FileCommand::Add { name: name.into(), text }));
    }
    teacher.show("ls; kubectl apply -f a.yaml");
    let (before, text) = (config_map("red"), config_map("blue"));
    let edit = FileCommand::Edit { path: "a.yaml".into(), before, text, number: 1 };
    teacher.page.send(Command::Files(edit));
    teacher.show("kubectl apply -f a.yaml");

    assert!(!teacher.check(0).contains("unread words"));
}

#[test]
fn kubectl_edit_becomes_a_patch() {
    let mut teacher = Teacher::on(Page::with_files(Start::Default, Default::default()));
    teacher.page.run("kubectl edit deployment web");
    teacher.wait(5);
    let path = teacher.page.files.file.clone().unwrap().path;
    let before = teacher.page.edited.clone();
    let text = before.replacen("replicas: 3", "replicas: 2", 1);
    let edit = FileCommand::Edit { path: path.clone(), before, text, number: 1 };
    for command in [edit, FileCommand::Save(path.clone()), FileCommand::Exit(path)] {
        teacher.page.send(Command::Files(command));
    }
    teacher.show("kubectl get pods");

    assert!(teacher.check(0).contains("kubectl patch deployment web"));
}

#[test]
fn input_and_ctrl_c_are_repeated_but_a_password_is_not() {
    let mut teacher = Teacher::on(running());
    let answer = |text: &str| TerminalCommand::Input { id: 1, text: text.into() };
    for (line, input) in [
        ("read COLOR", answer("green\n")),
        ("read -s WORD", answer("swordfish\n")),
        ("kubectl get pods -w", TerminalCommand::Interrupt { id: 1 }),
    ] {
        teacher.page.run(line);
        teacher.wait(3);
        teacher.page.send(Command::Terminal(input));
        teacher.wait(1);
    }
    teacher.show("kubectl create configmap a --from-literal=color=$COLOR");
    assert!(teacher.check(1).contains("timeout 3 kubectl get pods -w"));

    teacher.show("kubectl create configmap b --from-literal=word=$WORD");
    let text = teacher.save();
    assert!(text.contains("ConfigMap b") && !text.contains("swordfish"));
}
