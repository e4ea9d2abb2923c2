//! Opens the links of earlier releases that name a repository or a site. See `tests/compat/README.md`.

use protocol::{Command, FROM, Start, StoredFiles, TextNode, TutorialCommand, TutorialMessage};

use crate::downloads::testing::{Network, Student};
use crate::tests::compat::f2b31c35::link;
use crate::tests::compat::f14bd5c7;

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
    assert_eq!(
        student.run("kubectl exec tides -- printenv PORT_NAME", network),
        "orrery: the image is unknown, and is assumed to have printenv.\nDover\n"
    );
    assert_eq!(network.count("berths") + network.count("fares"), 0);
}

/// The chapters of f14bd5c7's course. Only their weights give this order.
const CHAPTERS: [&str; 3] = ["content/welcome.md", "content/berths.md", "content/repairs.md"];

fn file_of_f14bd5c7(path: &str) -> String {
    std::fs::read_to_string(format!("../../../tests/compat/f14bd5c7/{path}")).expect(path)
}

/// Checks that f14bd5c7's course gets its order and platform without downloading later chapters.
fn check_course_of_f14bd5c7(address: &str, network: &mut Network) {
    let mut student = Student::open(address, network);
    let chapters = &student.page.contents().expect("the course opens").chapters;
    assert_eq!(chapters.iter().map(|chapter| &*chapter.path).collect::<Vec<_>>(), CHAPTERS);
    assert_eq!(CHAPTERS.map(|path| network.count(path)), [1, 0, 0]);

    let scenario = student.page.host.run().unwrap().origin().file();
    assert!(scenario.contains("platform: kind"), "{scenario}");
    assert_eq!(student.run("cat ~/course/.config/.berths", network), "free=4\n");
}

#[test]
fn a_class_link_of_f14bd5c7_keeps_its_chapter_order_and_platform() {
    let paths = [".config/.berths", "hugo.toml"].into_iter().chain(CHAPTERS);
    let texts: Vec<_> =
        paths.map(|path| (path, file_of_f14bd5c7(&format!("course/{path}")))).collect();
    let files: Vec<_> = texts.iter().map(|(path, text)| (*path, text.as_str())).collect();
    let mut network = Network::default();
    network.push('a', &files);

    check_course_of_f14bd5c7(f14bd5c7::link("github-class").trim_start_matches(FROM), &mut network);
}

#[test]
fn a_site_of_f14bd5c7_opens_on_a_host_that_drops_hidden_files() {
    let site = "https://harbor.example/course";
    let mut network = Network::default();
    for path in
        ["orrery-files.json", "dot-.config/dot-.berths", "hugo.toml"].into_iter().chain(CHAPTERS)
    {
        network.serve(&format!("{site}/{path}"), file_of_f14bd5c7(&format!("site/course/{path}")));
    }

    check_course_of_f14bd5c7(&format!("{site}/orrery-files.json"), &mut network);
}
