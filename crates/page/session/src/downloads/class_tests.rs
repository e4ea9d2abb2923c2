//! Tests what a class downloads from GitHub, whose limits it shares.

use protocol::{
    Command, FROM, FileCommand, FolderFiles, Start, StoredFiles, TextNode, TutorialCommand,
};

use super::testing::{API, Network, RAW, RAW_REQUESTS_MAX, REPOSITORY, Student};
use super::tests::assert_contains;

const STUDENTS: usize = 30;
const CHAPTERS: usize = 100;
const CONFIG_MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: lab}}";
const CHAPTER_OUTPUT: &str = "Cloning into 'course'...\nconfigmap/lab created\n";
const HUGO: (&str, &str) = ("hugo.toml", "title = 'Shop'");
const README: (&str, &str) = ("README.md", "# Shop\n");

/// Publishes 100 chapters beside `others`. Each starts with `git clone`, and their weights are in
/// another order than their names. Only their code tells that they are for minikube.
fn publish(others: &[(&str, &str)]) -> Network {
    let chapter = |number: usize| {
        let weight = (number * 37 + 5) % CHAPTERS;
        let text = format!(
            "---\nweight: {weight}\n---\n# Lab {number}\n\n```sh\ngit clone {REPOSITORY}.git\n\
             kubectl apply -f course/labs/lab.yaml\n```\n\n```sh\nminikube ip\n```\n"
        );
        (format!("content/lab-{number:02}.md"), text)
    };
    let chapters: Vec<(String, String)> = (0..CHAPTERS).map(chapter).collect();

    let mut files = vec![("labs/lab.yaml", CONFIG_MAP), ("labs/other.yaml", CONFIG_MAP)];
    files.extend(chapters.iter().map(|(path, text)| (path.as_str(), text.as_str())));
    files.extend(others);

    let mut network = Network::default();
    network.push('a', &files);
    network
}

/// Returns the number of requests to the API and for raw files, and resets both limits.
fn take_counts(network: &mut Network) -> (usize, usize) {
    let counts = (network.count(API), network.count(RAW));
    network.requests.clear();
    counts
}

impl Student {
    fn class_address(&self) -> String {
        self.page.contents().unwrap().address.clone()
    }

    fn chapter_paths(&self) -> Vec<String> {
        let chapters = &self.page.contents().unwrap().chapters;
        chapters.iter().map(|entry| entry.path.clone()).collect()
    }

    fn scenario(&self) -> String {
        self.page.host.run().unwrap().origin().file()
    }

    fn show(&mut self, chapter: &str, network: &mut Network) {
        self.page.send(Command::Tutorial(TutorialCommand::Show(chapter.into())));
        self.settle(network);
    }

    /// Runs the first block of the chapter on screen, and returns its output.
    fn run_chapter(&mut self, network: &mut Network) -> String {
        let mut blocks = Vec::new();
        TextNode::visit(self.page.chapter().nodes.as_deref().unwrap(), &mut |node| {
            if let TextNode::Commands(block) = node {
                blocks.push(block.commands.clone());
            }
        });
        blocks[0].iter().map(|line| self.run(line, network)).collect()
    }
}

#[test]
fn thirty_students_open_a_class_link_and_run_a_chapter_that_clones() {
    let mut network = publish(&[HUGO]);
    let mut teacher = Student::open(REPOSITORY, &mut network);
    let address = teacher.class_address();
    assert_eq!(teacher.link(true), format!("{FROM}{address}"));
    assert!(address.len() < 450, "{address}");
    assert_eq!(teacher.chapter_paths()[..2], ["content/lab-35.md", "content/lab-08.md"]);
    assert_contains(&teacher.scenario(), "platform: minikube");
    assert_eq!(take_counts(&mut network), (2, 1 + CHAPTERS));

    for _ in 0..STUDENTS {
        let mut student = Student::open(&address, &mut network);
        assert_eq!(student.chapter_paths(), teacher.chapter_paths());
        assert_eq!(student.scenario(), teacher.scenario());
        assert_eq!(student.run_chapter(&mut network), CHAPTER_OUTPUT);
        assert_eq!(student.class_address(), address);
    }

    // Each gets the tree, the site's configuration, the chapter and its manifest.
    assert_eq!(take_counts(&mut network), (STUDENTS, STUDENTS * 3));
}

#[test]
fn an_address_without_inferences_opens_the_same_course_with_more_requests() {
    let mut network = publish(&[README]);
    let teacher = Student::open(REPOSITORY, &mut network);
    let address = teacher.class_address();
    let (pinned, query) = address.split_once('?').unwrap();
    assert_eq!(query, "chapters=0-100&platform=minikube");
    network.requests.clear();

    for (address, counts) in [
        (address.as_str(), (1, 3)),
        (REPOSITORY, (2, 25)),
        (pinned, (1, 25)),
        (&format!("{pinned}?chapters=0-10"), (1, 25)),
        // The branch may have moved since.
        (&format!("{REPOSITORY}/tree/main?chapters=3&platform=kind"), (2, 25)),
    ] {
        let mut student = Student::open(address, &mut network);
        student.show("content/lab-00.md", &mut network);
        assert_eq!(student.run_chapter(&mut network), CHAPTER_OUTPUT);

        assert_eq!(student.chapter_paths(), teacher.chapter_paths());
        assert_eq!(student.scenario(), teacher.scenario());
        assert_eq!(student.class_address(), teacher.class_address());
        assert_eq!(take_counts(&mut network), counts, "{address}");
    }
}

#[test]
fn a_plain_address_stops_downloading_once_the_course_is_decided() {
    let check = |others: &[(&str, &str)], raw_requests| {
        let mut network = publish(others);
        let student = Student::open(REPOSITORY, &mut network);
        assert_contains(&student.scenario(), "platform: kind");
        assert_eq!(take_counts(&mut network), (2, raw_requests));
    };

    let settings = "cluster: {platform: kind}\ncourse: {chapters: [content/lab-07.md]}";
    check(&[HUGO, ("orrery.yaml", settings)], 3);
    check(&[README, ("content/a.md", "# Your kind cluster")], 4);
}

#[test]
fn a_dropped_course_gets_the_cluster_that_its_address_would() {
    let files = [("1.md", "# Your kind cluster"), ("2-nodes.md", "`kubectl drain kind-worker2`")];
    let mut network = Network::default();
    network.push('a', &files);
    let by_address = Student::open(REPOSITORY, &mut network);

    let mut by_drop = Student::start(Start::Default, StoredFiles::default(), &mut network);
    let files = files.iter().map(|(path, text)| (path.to_string(), text.to_string())).collect();
    let folder = FolderFiles { name: "course".into(), files };
    by_drop.page.send(Command::Files(FileCommand::OpenFolder(folder)));

    assert_contains(&by_drop.scenario(), "platform: kind");
    assert_eq!(by_drop.scenario(), by_address.scenario());
    assert_contains(&by_address.class_address(), "nodes=2&platform=kind");
}

#[test]
fn a_built_site_has_the_inferences_in_its_listing() {
    let site = "https://a.example/course";
    let files = [
        HUGO,
        ("content/a.md", "---\nweight: 2\n---\n# Your kind cluster"),
        ("content/b.md", "---\nweight: 1\n---\n# Welcome"),
    ];
    let mut network = Network::default();
    let mut listing = course::site::Listing::default();
    for (path, text) in files {
        listing.add(path, text.as_bytes());
        network.serve(&format!("{site}/{path}"), text);
    }
    let address = format!("{site}/orrery-files.json");
    network.serve(&address, listing.site_files("<script type=\"module\">").unwrap().remove(0).1);

    let student = Student::open(&address, &mut network);
    assert_eq!(student.chapter_paths(), ["content/b.md", "content/a.md"]);
    assert_contains(&student.scenario(), "platform: kind");
    assert_eq!((network.count("b.md"), network.count("a.md")), (1, 0));
}

#[test]
fn reloads_and_share_links_do_not_download_the_course() {
    let mut network = publish(&[HUGO]);
    let teacher = Student::open(REPOSITORY, &mut network);
    let mut student = Student::open(&teacher.class_address(), &mut network);
    network.requests.clear();

    let mut student = student.reloaded(&mut network);
    assert_eq!(student.run_chapter(&mut network), CHAPTER_OUTPUT);
    assert_eq!(take_counts(&mut network), (0, 1));

    let link = Start::Share(student.link(false));
    let reader = Student::start(link, StoredFiles::default(), &mut network);
    assert_eq!(reader.chapter_paths(), teacher.chapter_paths());
    assert_eq!(take_counts(&mut network), (1, 3));
}

#[test]
fn a_clone_of_the_open_repository_has_the_open_commit() {
    let mut network = Network::default();
    network.push('a', &[README, ("labs/edition", "first")]);
    let mut student = Student::open(REPOSITORY, &mut network);
    let mut in_folder = Student::open(&format!("{REPOSITORY}/tree/main/labs"), &mut network);
    network.push('b', &[("labs/edition", "later")]);
    network.requests.clear();

    let clone = |arguments| format!("rm -rf c; git clone -q {arguments} c; cat c/labs/edition");
    for url in [REPOSITORY, "git@github.com:Acme/Course.git", "http://github.com/acme/course/"] {
        assert_eq!(student.run(&clone(url), &mut network), "first");
    }
    assert_eq!(take_counts(&mut network), (0, 1));

    assert_eq!(in_folder.run(&clone(REPOSITORY), &mut network), "first");
    assert_eq!(network.count(API), 0);
    assert_eq!(student.run(&clone("-b main git@github.com:acme/course"), &mut network), "later");
}

#[test]
fn a_limit_is_named_with_its_time_and_is_not_remembered() {
    let mut network = publish(&[README]);
    let mut student = Student::open(REPOSITORY, &mut network);
    network.requests.extend(vec![API.to_owned(); 60]);
    network.requests.extend(vec![RAW.to_owned(); RAW_REQUESTS_MAX]);

    let late = Student::open(REPOSITORY, &mut network);
    assert_contains(&late.page.refused, "used them up. Try again in 42 minutes.");
    student.show("content/lab-50.md", &mut network);
    assert_contains(
        student.page.chapter().error.as_ref().unwrap(),
        "raw.githubusercontent.com is limiting requests from your network. Try again later.",
    );

    // Only the requests that are already under way reach the host.
    let before = network.count(RAW);
    student.run("cat content/*", &mut network);
    assert_contains(&student.page.notice, "is limiting requests");
    assert_eq!(network.count(RAW) - before, super::IN_FLIGHT_MAX);

    network.requests.clear();
    student.show("content/lab-50.md", &mut network);
    assert_eq!(student.run_chapter(&mut network), CHAPTER_OUTPUT);
}
