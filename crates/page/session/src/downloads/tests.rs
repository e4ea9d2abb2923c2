//! Tests downloads through the page's protocol, against a mock of the network.

use cluster::download::{DownloadError, Resolver, Resource, Unresolved};
use kubectl::kubeconfig::HOME;
use protocol::{
    Command, FileCommand, FolderFiles, LinkCommand, Start, StoredFiles, TerminalCommand,
};

use super::testing::{API, Network, RAW, REPOSITORY, Student};
use crate::workspace::Fetched;

const CONFIG_MAP: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: lab}\ndata: {edition: first}\n";
const FILES: [(&str, &str); 5] = [
    ("README.md", "# Course\n\nWelcome.\n"),
    ("labs/lab.yaml", CONFIG_MAP),
    ("labs/kustomization.yaml", "resources: [lab.yaml]\n"),
    ("labs/my notes.txt", "notes\n"),
    ("picture.png", "not read by commands"),
];
const EDITION: &str = "kubectl get configmap lab -o jsonpath={.data.edition}";

fn github() -> (Network, String) {
    let mut network = Network::default();
    let commit = network.push('a', &FILES);
    (network, commit)
}

fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let files = files.iter().map(|(path, text)| ((*path).into(), (*text).into())).collect();
    helm::archive::pack("top", &files)
}

/// Lists an address as a new browser tab would.
fn list(address: &str, network: &mut Network) -> Result<String, DownloadError> {
    let mut resolver = Resolver::default();
    loop {
        match resolver.resolve(&Resource::Listing(address).to_string()) {
            Ok(text) => return Ok(text.to_string()),
            Err(Unresolved::Failed(error)) => return Err(error),
            Err(Unresolved::Needs(request)) => {
                let body = network.get(&request.url).map_err(DownloadError::from_code);
                resolver.receive(request, body);
            }
        }
    }
}

#[track_caller]
pub(super) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{text}");
}

#[test]
fn a_repository_opens_with_its_names_and_gets_files_as_commands_read_them() {
    let (mut network, commit) = github();
    let mut student = Student::open(REPOSITORY, &mut network);
    assert_eq!(
        student.run("pwd; ls | cat", &mut network),
        format!("{HOME}/course\nREADME.md\nlabs\npicture.png\n")
    );
    assert_contains(&student.run("ls -l picture.png", &mut network), " 20 ");
    assert_eq!(network.count("labs/"), 0);

    assert_eq!(student.run("kubectl apply -k labs", &mut network), "configmap/lab created\n");
    assert_eq!(student.run("mv labs/my* a; cat a", &mut network), "notes\n");
    assert_eq!(network.count("picture.png"), 0);
    assert_eq!(student.link(true), format!("#from/{REPOSITORY}/tree/{commit}"));
}

#[test]
fn a_command_that_stops_at_its_first_error_gets_all_of_its_files() {
    let paths: Vec<String> = (0..100).map(|number| format!("many/{number}")).collect();
    let files: Vec<(&str, &str)> = paths.iter().map(|path| (path.as_str(), "line\n")).collect();
    let mut network = Network::default();
    network.push('a', &files);

    let mut student = Student::open(REPOSITORY, &mut network);
    assert_eq!(student.run("cp -r many ~/copy; cat ~/copy/* | uniq", &mut network), "line\n");
    assert_eq!(network.count("many/"), 100);
}

#[test]
fn a_line_can_clone_a_repository_and_use_it() {
    let (mut network, _) = github();
    let mut student = Student::new(&mut network);
    let line = "git clone -b main git@github.com:acme/course.git && cd course && kubectl apply -f labs/lab.yaml";
    assert_eq!(
        student.run(line, &mut network),
        "Cloning into 'course'...\nconfigmap/lab created\n"
    );

    let source = student.page.host.state.workspace.folder_source("course").unwrap();
    assert_eq!(source.label, "github.com/acme/course · main at aaaaaaa");
    assert_contains(
        &student.run(&format!("cd; git clone {REPOSITORY}"), &mut network),
        "already exists",
    );
    assert_contains(&student.run("git push", &mut network), "only `git clone");
}

#[test]
fn an_address_can_name_a_folder_or_a_chapter() {
    let (mut network, commit) = github();
    let folder = list(&format!("{REPOSITORY}/tree/main/labs"), &mut network).unwrap();
    assert!(folder.starts_with("labs\n") && folder.ends_with("\n6 my notes.txt\n"), "{folder}");

    network.serve(
        &format!("{API}/commits?per_page=1&sha=a%2Fb"),
        format!(r#"[{{"sha": "{commit}"}}]"#),
    );
    let student = Student::open(&format!("{REPOSITORY}/blob/a/b/README.md"), &mut network);
    let workspace = &student.page.host.state.workspace;
    assert_eq!(workspace.folder_names(), ["course"]);
    assert_eq!(workspace.folder_paths("course").len(), FILES.len());
    assert_eq!(workspace.folder_source("course").unwrap().start.as_deref(), Some("README.md"));
}

#[test]
fn archives_listings_and_markdown_files_open_as_folders() {
    let mut network = Network::default();
    network.serve("https://a.example/kit.tar.gz", archive(&FILES));
    network.serve("https://a.example/site/labs/my%20notes.txt", "notes\n");
    network.serve("https://a.example/notes.md", "notes\n");
    let listing =
        r#"{"commit": "0123456789", "files": [{"path": "labs/my notes.txt", "size": 6}]}"#;
    network.serve("https://a.example/site/orrery-files.json", listing);

    for (address, name) in [("kit.tar.gz", "kit"), ("site/orrery-files.json", "site")] {
        let mut student = Student::open(&format!("https://a.example/{address}"), &mut network);
        assert_eq!(
            student.run("pwd; cat labs/my*", &mut network),
            format!("{HOME}/{name}\nnotes\n")
        );
    }
    let mut student = Student::open("https://a.example/notes.md", &mut network);
    assert_eq!(student.run("cat notes.md", &mut network), "notes\n");
    assert_eq!(network.count("kit.tar.gz"), 1);
}

#[test]
fn a_bare_status_from_github_is_named_as_a_limit() {
    let error = |url: &str, status| {
        let mut resolver = Resolver::default();
        let Err(Unresolved::Needs(request)) = resolver.resolve(url) else { panic!() };
        resolver.receive(request, Err(DownloadError::Status(status)));
        let Err(Unresolved::Failed(error)) = resolver.resolve(url) else { panic!() };
        error
    };

    for status in [403, 429] {
        assert_eq!(error(API, status), DownloadError::RateLimited { minutes: None });
        assert_eq!(error(RAW, status), DownloadError::Throttled { minutes: None });
    }
    assert_eq!(error("https://acme.dev", 403), DownloadError::Status(403));
}

#[test]
fn a_saved_run_keeps_the_minutes_of_a_limit() {
    for (code, text) in [
        ("limited", "is used up; try again later, or download"),
        ("limited-1", "is used up; try again in 1 minute, or download"),
        ("throttled-12", "limiting requests from your network; try again in 12 minutes"),
    ] {
        let error = DownloadError::from_code(code);
        assert_eq!(error.code(), code);
        assert_contains(&error.to_string(), text);
    }
}

#[test]
fn a_tree_over_the_download_limit_counts_as_truncated() {
    let (mut network, commit) = github();
    network.serve(&format!("{API}/git/trees/{commit}?recursive=1"), vec![b' '; 11 << 20]);
    network.serve_tree(&format!("{commit}:labs"), &[("a.md", "")], false);

    assert_eq!(list(REPOSITORY, &mut network), Err(DownloadError::TooManyFiles));
    for path in ["tree/main/labs", "blob/main/labs/a.md"] {
        let listing = list(&format!("{REPOSITORY}/{path}"), &mut network).unwrap();
        assert!(listing.starts_with("labs\n") && listing.ends_with("\n0 a.md\n"), "{listing}");
    }
}

#[test]
fn a_truncated_listing_is_never_used() {
    let (mut network, commit) = github();
    network.serve_tree(&commit, &FILES[..2], true);
    assert_contains(&Student::open(REPOSITORY, &mut network).page.refused, "one of its folders");

    network.serve_tree(&format!("{commit}:labs"), &[("lab.yaml", CONFIG_MAP), ("z", "")], false);
    let mut student = Student::open(&format!("{REPOSITORY}/tree/main/labs"), &mut network);
    assert_eq!(student.run("ls z; kubectl apply -f .", &mut network), "z\nconfigmap/lab created\n");
}

#[test]
fn links_and_saved_runs_keep_their_files_when_the_branch_moves() {
    let (mut network, _) = github();
    let mut student = Student::new(&mut network);
    student.run(
        &format!("git clone {REPOSITORY}; kubectl apply -f course/labs/lab.yaml"),
        &mut network,
    );
    let link = student.link(false);
    student.page.send(Command::Link(LinkCommand::Save));

    let Ok(scenario::Fragment::Share(share)) = scenario::parse_fragment(&link) else { panic!() };
    assert!(!share.log.contains("edition") && !share.log.contains("picture"), "{}", share.log);

    network.push('b', &[("labs/lab.yaml", &CONFIG_MAP.replace("first", "later"))]);
    network.requests.clear();
    let mut reader = Student::start(Start::Share(link), StoredFiles::default(), &mut network);
    assert_eq!(reader.page.repeated.as_ref().unwrap().1, Some(true));
    assert_eq!(reader.run(EDITION, &mut network), "first");
    assert_eq!(network.count(API), 1);

    let mut offline = Network::default();
    let file = Start::File(student.page.saved.clone());
    let from_file = Student::start(file, StoredFiles::default(), &mut offline);
    for mut student in [from_file, student.reloaded(&mut offline), reader.reloaded(&mut offline)] {
        assert_eq!(student.run("cat course/labs/lab.yaml", &mut offline), CONFIG_MAP);
    }
    assert_eq!(offline.requests, [""; 0]);
}

#[test]
fn a_link_refuses_a_file_that_has_changed() {
    let mut network = Network::default();
    network.serve("https://a.example/kit.tgz", archive(&FILES));
    let mut student = Student::open("https://a.example/kit.tgz", &mut network);
    student.run("kubectl apply -f labs/lab.yaml", &mut network);

    let changed = CONFIG_MAP.replace("first", "later");
    let mut files = FILES;
    files[1].1 = &changed;
    network.serve("https://a.example/kit.tgz", archive(&files));
    let link = Start::Share(student.link(false));
    let reader = Student::start(link, StoredFiles::default(), &mut network);
    assert_contains(&reader.page.refused, "lab.yaml. Its contents have changed");
    assert!(reader.page.host.run().is_some());
}

#[test]
fn a_missing_cors_header_is_explained() {
    let mut network = Network::default();
    let mut student = Student::open("https://a.example/kit.zip", &mut network);
    assert_contains(&student.page.refused, "Access-Control-Allow-Origin");

    for line in [
        "kubectl apply -f https://a.example/a.yaml",
        "curl -sO https://acme.dev/a.yaml",
        "wget https://acme.dev/a.yaml",
        "git clone https://a.example/kit.zip",
        "helm repo add a https://a.example",
    ] {
        assert_contains(&student.run(line, &mut network), "Access-Control-Allow-Origin");
        assert_ne!(student.page.code, Some(0), "{line}");
    }
    assert_eq!(student.run("ls", &mut network), "");
}

#[test]
fn paths_that_leave_the_folder_are_refused() {
    for path in ["../a", "a/../../b", "/etc/hosts", "..\\a"] {
        let mut network = Network::default();
        network.push('a', &[(path, "")]);
        let listing = format!(r#"{{"files": [{{"path": {path:?}, "size": 0}}]}}"#);
        network.serve("https://a.example/orrery-files.json", listing);

        for address in [REPOSITORY, "https://a.example/orrery-files.json"] {
            assert_eq!(list(address, &mut network), Err(DownloadError::UnsafePath), "{path}");
        }
    }

    let mut network = Network::default();
    network.serve("https://a.example/kit.tgz", archive(&[("../../a", "")]));
    let student = Student::open("https://a.example/kit.tgz", &mut network);
    assert_contains(&student.page.refused, "leaves its folder");
}

#[test]
fn oversized_files_are_refused() {
    let large = "#".repeat(3_000_001);
    let mut network = Network::default();
    network.push('a', &[("video.mp4", &large)]);
    network.serve("https://acme.dev/large", large);

    let mut student = Student::open(REPOSITORY, &mut network);
    assert_contains(&student.run("cat video.mp4", &mut network), "hasn't been downloaded");
    assert_contains(&student.page.notice, "limit of 3 MB");
    assert_eq!(network.count("video.mp4"), 0);
    assert_contains(&student.run("curl -O https://acme.dev/large", &mut network), "limit of 3 MB");
}

#[test]
fn reading_stays_out_of_the_log_and_survives_an_offline_reload() {
    let (mut network, _) = github();
    let mut student = Student::open(REPOSITORY, &mut network);
    let peek = |student: &Student| student.page.host.state.workspace.peek("course", "picture.png");
    let request = |student: &mut Student, network: &mut Network| {
        let revision = student.page.host.state.workspace.folders_revision();
        student.page.host.state.workspace.request("course", &["picture.png".into()]);
        student.settle(network);
        assert_ne!(student.page.host.state.workspace.folders_revision(), revision);
    };
    assert_eq!(peek(&student), Fetched::Pending);
    assert_eq!(student.page.host.state.workspace.peek("course", "none"), Fetched::Missing);

    let mut offline = Network::default();
    request(&mut student, &mut offline);
    assert!(matches!(peek(&student), Fetched::Failed(message) if message.contains("unreachable")));
    request(&mut student, &mut network);

    let reloaded = student.reloaded(&mut offline);
    assert_eq!(peek(&reloaded), Fetched::Text(FILES[4].1.into()));
    assert!(
        !cluster::write_log(reloaded.page.host.run().unwrap().live().log()).contains(FILES[4].1)
    );
}

#[test]
fn the_editor_downloads_its_file_and_commands_see_its_draft() {
    let (mut network, _) = github();
    let mut student = Student::open(REPOSITORY, &mut network);
    let path = String::from("course/labs/lab.yaml");
    student.page.send(Command::Files(FileCommand::Open(path.clone())));
    assert!(student.page.files.file.as_ref().unwrap().is_locked);

    student.settle(&mut network);
    let file = student.page.files.file.clone().unwrap();
    assert_eq!((file.text.as_str(), file.is_locked), (CONFIG_MAP, false));

    let text = CONFIG_MAP.replace("first", "mine");
    student.page.send(Command::Files(FileCommand::Edit {
        path,
        before: file.text,
        text,
        number: 1,
    }));
    student.run("kubectl apply -k labs", &mut network);
    assert_eq!(student.run(EDITION, &mut network), "mine");
}

#[test]
fn terminal_commands_download_what_is_at_a_url_now() {
    let mut network = Network::default();
    network.serve("https://acme.dev/version", "v1");
    network.serve("https://acme.dev/v1/lab.yaml", CONFIG_MAP);
    let mut student = Student::new(&mut network);

    let line =
        "curl -fsSLO https://acme.dev/$(curl -s https://acme.dev/version)/lab.yaml; cat lab.yaml";
    assert_eq!(student.run(line, &mut network), CONFIG_MAP);
    assert_eq!(network.requests.len(), 2);

    network.serve("https://acme.dev/v1/lab.yaml", CONFIG_MAP.replace("first", "later"));
    student.run("kubectl apply -f https://acme.dev/v1/lab.yaml", &mut network);
    assert_eq!(student.run(EDITION, &mut network), "later");
    assert_contains(&student.run("curl -f https://acme.dev/none", &mut network), "error: 404");

    let mut offline = Network::default();
    assert_eq!(student.reloaded(&mut offline).run(EDITION, &mut offline), "later");
    assert_eq!(offline.requests, [""; 0]);
}

#[test]
fn pods_credentials_and_built_in_manifests_cause_no_request() {
    let mut network = Network::default();
    let mut student = Student::new(&mut network);
    for (line, expected) in [
        ("kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml", "created"),
        ("kubectl run a -i --restart=Never --image=busybox -- wget -qO- http://acme.dev", "<h1>"),
        ("curl -u me:secret https://acme.dev", "only GET requests"),
        ("curl -d a=b https://acme.dev", "only GET requests"),
    ] {
        assert_contains(&student.run(line, &mut network), expected);
    }
    assert_eq!(network.requests, [""; 0]);
}

#[test]
fn helm_installs_from_an_added_repository() {
    let mut network = Network::default();
    let index = "entries:\n  lab:\n  - {version: 1.0.0, urls: [old.tgz]}\n  \
        - {version: 2.0.0-rc.1, urls: [next.tgz]}\n  - {version: 1.10.0, description: A lab chart, urls: [lab.tgz]}\n";
    let chart = [("Chart.yaml", "name: lab\nversion: 1.10.0"), ("templates/a.yaml", CONFIG_MAP)];
    network.serve("https://acme.dev/charts/index.yaml", index);
    network.serve("https://acme.dev/charts/lab.tgz", archive(&chart));

    let mut student = Student::new(&mut network);
    let line = "helm repo add acme https://acme.dev/charts/ && helm install a acme/lab";
    assert_contains(&student.run(line, &mut network), "STATUS: deployed");
    assert_contains(&student.run("helm search repo lab chart", &mut network), "acme/lab\t1.10.0");
    assert_eq!(student.run(EDITION, &mut network), "first");
}

#[test]
fn a_waiting_command_can_be_interrupted_and_keeps_its_place() {
    let mut network = Network::default();
    let mut student = Student::new(&mut network);
    student.page.run("curl https://acme.dev");
    student.page.send(Command::Terminal(TerminalCommand::Run { id: 2, line: "echo next".into() }));
    assert_eq!(student.page.terminal, "");

    student.page.send(Command::Terminal(TerminalCommand::Interrupt { id: 1 }));
    student.settle(&mut network);
    assert_eq!((student.page.terminal.as_str(), &student.page.ended[..]), ("next\n", &[1][..]));
}

#[test]
fn a_dropped_markdown_file_becomes_a_folder() {
    let mut network = Network::default();
    let mut student = Student::new(&mut network);
    let text = format!("# Lab\n\n```yaml\n---\n{CONFIG_MAP}```\n");
    student.page.send(Command::Import { name: "Lab.md".into(), bytes: text.clone().into() });
    student.settle(&mut network);
    assert_eq!(student.page.host.state.workspace.peek("lab", "Lab.md"), Fetched::Text(text));
}

#[test]
fn a_course_gets_the_cluster_that_it_describes() {
    let settings =
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\ncluster: {nodes: 5}\n";
    let mut network = Network::default();
    network.push('a', &[("orrery.yaml", settings), FILES[0]]);
    let by_address = Student::open(REPOSITORY, &mut network);

    let mut by_drop = Student::new(&mut network);
    let files = vec![("orrery.yaml".into(), settings.into())];
    by_drop
        .page
        .send(Command::Files(FileCommand::OpenFolder(FolderFiles { name: "a".into(), files })));

    for student in [by_address, by_drop] {
        assert_contains(&student.page.host.run().unwrap().origin().file(), "nodes: 5");
        assert_eq!(student.page.host.state.workspace.folder_names().len(), 1);
    }
}

#[test]
fn a_check_names_a_needed_file_that_is_too_large_to_download() {
    let large = "#".repeat(3_000_001);
    let chapter = "# Course\n\n```sh\nkubectl apply -f big.yaml\n```\n";
    let mut network = Network::default();
    network.push('a', &[("README.md", chapter), ("big.yaml", &large), ("unused.txt", &large)]);

    let mut student = Student::open(REPOSITORY, &mut network);
    student.page.send(Command::Tutorial(protocol::TutorialCommand::StartCheck));
    student.settle(&mut network);
    student.page.until("the check", |page| {
        page.course_check().is_some_and(|check| check.starter.is_some())
    });

    let omissions = &student.page.course_check().unwrap().reports[0].omissions;
    let [omission] = &omissions[..] else { panic!("{omissions:?}") };
    assert_contains(omission, "big.yaml wasn't read.");
    assert_contains(omission, "3 MB");
}

#[test]
fn a_link_carries_a_diagrams_example_and_nothing_is_requested() {
    let mut network = Network::default();
    let mut student = Student::new(&mut network);
    let printed = student.run("kubectl apply -f https://orrery.example/job.yaml", &mut network);
    assert!(printed.contains("job.batch/report created"), "{printed}");
    assert_eq!(network.count("orrery.example"), 0);

    let link = student.link(false);
    let Ok(scenario::Fragment::Share(share)) = scenario::parse_fragment(&link) else {
        panic!("no link: {link}")
    };
    assert_eq!(share.log.matches("completions: 6").count(), 1, "{}", share.log);

    let mut reader = Student::start(Start::Share(link), Default::default(), &mut network);
    assert!(reader.run("kubectl get jobs -A", &mut network).contains("report"));
}
