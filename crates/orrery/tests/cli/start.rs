//! Tests that every command accepts every kind of start, and reaches the same cluster.

use std::path::{Path, PathBuf};
use std::process::Command;

use base::Duration;
use cluster::Cluster;
use scenario::{Origin, Report, Scenario, Share};

const HEAD: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\n\
                    cluster: {nodes: 1, addons: []}\n";
/// Every start creates the Service `shop`, with this manifest or with this command.
const SERVICE: &str = "{apiVersion: v1, kind: Service, metadata: {name: shop}, \
                       spec: {clusterIP: 10.96.7.7, selector: {app: shop}, ports: [{port: 80}]}}";
const CREATE: &str = "kubectl create service clusterip shop --tcp=80 --clusterip=10.96.7.7";

/// The commands, with `@` for the start. Each is followed by what shows that it found the Service.
const COMMANDS: [(&str, &str); 6] = [
    ("run @ --until 70s -o json", "10.96.7.7"),
    ("run --replay @ --until 70s -o json", "10.96.7.7"),
    ("why @ service/shop spec.ports", "service/default/shop spec.ports"),
    ("problems @ --after 2m --json", "service/default/shop"),
    ("trace @ tcp://10.96.7.7:80 --from node/node-1", "refuses packets"),
    ("export @ out", "10.96.7.7"),
];

/// A folder with the files of one test.
struct Folder(PathBuf);

impl Folder {
    fn new(test: &str) -> Folder {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("start").join(test);
        let _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir_all(&path).unwrap();
        Folder(path)
    }

    /// Writes a file, and returns the first part of its path.
    fn write(&self, name: &str, text: &str) -> String {
        let path = self.0.join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
        name.split('/').next().unwrap().into()
    }

    /// Runs a command. Returns its exit code, its output with the files that it exported, and its errors.
    fn run(&self, line: &str, start: &str) -> (i32, String, String) {
        let _ = std::fs::remove_dir_all(self.0.join("out"));
        let words = line.split(' ').map(|word| if word == "@" { start } else { word });
        let mut orrery = Command::new(env!("CARGO_BIN_EXE_orrery"));
        let output = orrery.args(words).current_dir(&self.0).output().unwrap();

        let mut text = String::from_utf8(output.stdout).unwrap();
        for name in ["out/manifests.yaml", "out/timeline.sh"] {
            text += &std::fs::read_to_string(self.0.join(name)).unwrap_or_default();
        }
        (output.status.code().unwrap(), text, String::from_utf8(output.stderr).unwrap())
    }
}

fn scene(steps: &[&str]) -> String {
    let steps: Vec<String> = steps.iter().map(|line| format!("{{text: A, run: {line}}}")).collect();
    format!("{HEAD}scene: {{steps: [{}]}}\n", steps.join(", "))
}

fn link_to(file: &str) -> String {
    Share::new(Origin::File(file.into())).to_fragment()
}

/// Records a run that creates the Service.
fn recording(origin: Origin) -> Share {
    let scenario: Scenario = Share::new(origin.clone()).scenario().unwrap();
    let mut cluster = Cluster::new(scenario.config());
    cluster.apply_start(&scenario.manifests).unwrap();
    cluster.run_for(Duration::secs(45));
    cluster.command(cluster::Command::Terminal(CREATE.into()));
    cluster.run_for(Duration::secs(5));
    Share::of_run(origin, &cluster)
}

#[test]
fn every_command_accepts_every_start() {
    let folder = Folder::new("every");
    let scenario = format!("{HEAD}manifests: '{SERVICE}'\n");
    let steps = "steps: [{name: a, text: A, checks: [{ran: ls}]}]";
    let scene = scene(&["ls", CREATE]);
    let scene_link = link_to(&scene);
    let checks = "[{expect: {kind: Service, metadata: {name: shop}}}]";
    let goal = format!("{{text: G, checks: {checks}, solution: {CREATE}}}");
    let story = format!("{HEAD}scene: {{steps: [{{text: A, goal: {goal}}}]}}\n");
    let moment = recording(Origin::File(HEAD.into()));
    let saved = Report::of(&moment, "dev").unwrap();
    let crashed = Report { message: "boo".into(), ..saved.clone() };
    let lesson_run = Report::of(&recording(Origin::Lesson("self-heal".into())), "dev").unwrap();
    let script = format!("```console\n$ {CREATE}\nservice/shop created\n$ run 5s\n```\n");

    folder.write("chart/Chart.yaml", "{apiVersion: v2, name: a, version: 1.0.0}");
    folder.write("overlay/kustomization.yaml", "resources: [web.yaml]");
    folder.write("folder/a.json", r#"{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"}}"#);
    // An import gets a new cluster IP, so the usual address has to be in another field.
    let objects = SERVICE
        .replace("name: shop", "name: shop, namespace: default, uid: a")
        .replace("clusterIP: 10.96.7.7", "externalIPs: [10.96.7.7]");
    let starts = [
        folder.write("manifests.yaml", SERVICE),
        folder.write("objects.yaml", &objects),
        folder.write("folder/more/web.yaml", SERVICE),
        folder.write("chart/templates/web.yaml", SERVICE),
        folder.write("overlay/web.yaml", SERVICE),
        folder.write("scenario.yaml", &scenario),
        folder.write("timeline.yaml", &format!("{HEAD}timeline: [{{at: 1s, run: {CREATE}}}]")),
        folder.write("lesson.yaml", &(scenario.replace("Scenario", "Lesson") + steps)),
        folder.write("scene.yaml", &scene),
        folder.write("story.yaml", &story),
        folder.write("script.md", &script),
        folder.write("run.txt", &saved.write()),
        folder.write("lesson-run.txt", &lesson_run.write()),
        folder.write("crash.txt", &crashed.write()),
        folder.write("link.txt", &format!("https://a.example/{}\n", moment.to_fragment())),
        folder.write("scene-link.txt", &scene_link),
        link_to(&scenario),
        scene_link.replace('#', "https://a.example/#present/scene/"),
        scene_link.replace('#', "#cluster/") + "/2",
        link_to(&scenario).replace('#', "#class/no-hints/"),
    ];

    let (_, table, _) = folder.run("run @ --until 30s -o table", "objects.yaml");
    let row = table.lines().find(|line| line.contains("service/shop")).unwrap();
    let imported_ip = row.split_whitespace().nth(3).unwrap();

    let mut failures = Vec::new();
    for start in &starts {
        for (line, expected) in COMMANDS {
            let ip = if start == "objects.yaml" { imported_ip } else { "10.96.7.7" };
            let (code, text, errors) = folder.run(&line.replace("10.96.7.7", ip), start);
            if code != 0 || !text.contains(expected) {
                failures.push(format!("{line} with {start}: {code}\n{text}{errors}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_command_says_what_it_cannot_use() {
    let folder = Folder::new("unusable");
    folder.write("mixed/web.yaml", SERVICE);
    let starts = [
        (folder.write("bare.log", "5 terminal \"ls\"\n"), "pass the scenario file"),
        (folder.write("course.yaml", "{apiVersion: orrery.dev/v1, kind: Course}"), "is a course"),
        (folder.write("notes/a.md", "# A"), "no Kubernetes manifests"),
        (folder.write("mixed/scenario.yaml", HEAD), "one of Orrery's own files"),
        (folder.write("flood.yaml", &scene(&["ls", "'yes'"])), "step 2 exceeds a scene's limit"),
        (folder.write("typo/a.yaml", &SERVICE.replace("Service", "Servce")), "a.yaml:1: "),
        ("#from/https://a.example/a.yaml".into(), "download that file"),
        ("#class/course".into(), "several lessons"),
        ("#scene/999".into(), "no built-in scene"),
        (link_to(HEAD)[..20].into(), "the link: "),
    ];

    for (start, expected) in &starts {
        for (line, _) in COMMANDS {
            let (code, _, errors) = folder.run(line, start);
            assert!(code == 2 && errors.contains(expected), "{line} with {start}: {errors}");
        }
    }
}

#[test]
fn a_link_to_a_step_runs_the_steps_up_to_it() {
    let folder = Folder::new("step");
    let link = link_to(&scene(&["ls", CREATE, "kubectl delete service shop"]));
    let ask = |start: &str| folder.run("run @ -o table", start);

    assert!(!ask(&link).1.contains("10.96.7.7"));
    let (_, table, errors) = ask(&(link.replace('#', "#scene/") + "/2"));
    assert!(table.contains("10.96.7.7") && errors.contains("stage 2 of 3"), "{table}{errors}");

    for start in ["#lesson/self-heal/3", "#scene/1"] {
        let (code, text, errors) = folder.run("export @ out", start);
        assert!(code == 0 && text.contains("\nkubectl "), "{start}: {text}{errors}");
    }
}

#[test]
fn only_run_repeats_a_crash() {
    let folder = Folder::new("crash");
    let saved = Report::of(&recording(Origin::File(HEAD.into())), "dev").unwrap();
    let report = Report { message: "boo".into(), ..saved }.write() + "60000000 panic \"boo\"\n";
    let start = folder.write("crash.txt", &report);

    for (line, expected) in COMMANDS {
        let (code, text, errors) = folder.run(line, &start);
        if line.starts_with("run") {
            assert_eq!(code, 101, "{line}: {errors}");
        } else {
            assert!(
                text.contains(expected) && errors.contains("stops before command 2"),
                "{errors}"
            );
        }
    }
}

#[test]
fn an_exported_watch_does_not_block_its_script() {
    let folder = Folder::new("watch");
    let start = folder.write("scene.yaml", &scene(&["kubectl get pods -w", "ls"]));
    let (_, text, errors) = folder.run("export @ out", &start);
    assert!(text.contains("\ntimeout 10 bash -c 'kubectl get pods -w' &\n"), "{text}{errors}");
}
