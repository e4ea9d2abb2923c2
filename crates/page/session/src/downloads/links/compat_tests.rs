//! Opens the links of release f2b31c35 that name a GitHub repository. See `tests/compat/README.md`.

use protocol::{Command, FROM, Start, StoredFiles, TextNode, TutorialCommand, TutorialMessage};

use crate::downloads::mock::{Network, Student};
use crate::tests::compat::f2b31c35::link;

macro_rules! course_file {
    ($path:literal) => {
        ($path, include_str!(concat!("../../../../../../tests/compat/f2b31c35/course/", $path)))
    };
}

/// Returns a GitHub on which the course's branch has moved on since the links were made.
fn github() -> Network {
    let files = [
        course_file!("README.md"),
        course_file!("orrery.yaml"),
        course_file!("labs/deploy.md"),
        course_file!("labs/expose.md"),
        course_file!("labs/notes.txt"),
        course_file!("labs/tides.yaml"),
    ];
    let mut network = Network::default();
    network.push('a', &files);
    network.push('b', &[("README.md", "# Another course\n")]);
    network
}

fn open_link(name: &str, network: &mut Network) -> Student {
    let mut student = Student::start(Start::Share(link(name)), StoredFiles::default(), network);
    student.page.until("the run has been replayed", |page| page.repeated.is_some());
    assert_eq!(student.page.differences, [""; 0]);
    student
}

#[test]
fn a_class_link_opens_its_commit_with_the_settings_of_its_orrery_yaml() {
    let network = &mut github();
    let mut student = Student::open(link("github-class").trim_start_matches(FROM), network);
    student.page.send(Command::Tutorial(TutorialCommand::Show("labs/expose.md".into())));
    student.settle(network);

    let mut titles = Vec::new();
    let mut scripts = Vec::new();
    for message in &student.page.tutorial {
        match message {
            TutorialMessage::Contents(Some(contents)) => {
                titles = vec![contents.title.clone(), contents.chapters[0].title.clone()];
            }
            TutorialMessage::Chapter(chapter) => {
                TextNode::visit(chapter.nodes.as_deref().unwrap_or_default(), &mut |node| {
                    if let TextNode::Commands(block) = node {
                        scripts.push(block.script.trim().to_owned());
                    }
                })
            }
            _ => {}
        }
    }
    assert_eq!(titles, ["Tide tables on Kubernetes", "Deploy the server"]);
    assert_eq!(scripts.last().unwrap(), "kubectl create namespace harbor");

    student.run("sleep 20; kubectl apply -f labs/tides.yaml; sleep 15", network);
    assert_eq!(student.run("kubectl logs tides", network), "tides 1.0 is listening\n");
    assert_eq!(student.run("kubectl get nodes -o name", network), "node/node-1\nnode/node-2\n");
}

#[test]
fn a_students_link_gets_the_files_of_its_commit_again() {
    let network = &mut github();
    let mut student = open_link("github-run", network);

    assert_eq!(student.run("kubectl logs tides", network), "tides 1.0 is listening\n");
    assert_eq!(student.run("cat labs/notes.txt", network), course_file!("labs/notes.txt").1);
}

#[test]
fn a_link_keeps_its_downloads_and_its_clone() {
    let network = &mut github();
    let mut student = open_link("download", network);

    assert_eq!(student.run("kubectl get cm berths -o jsonpath={.data.free}", network), "4");
    assert_eq!(student.run("cat fares.txt", network), "Adults pay 3\n");
    assert_eq!(student.run("kubectl exec tides -- printenv PORT_NAME", network), "Dover\n");
    assert_eq!(network.count("berths") + network.count("fares"), 0);
}
