//! Tests that only the files that commands read, or that the author chose, leave the browser.

use base::Rng;
use protocol::{
    AuthorCommand, Clock, Command, DraftField, DraftSource, FileCommand, LinkCommand, LinkContents,
    Speed, Start, StoredFiles, TerminalCommand, TimeCommand, TutorialCommand,
};
use scenario::{Fragment, Origin, Scenario, parse_fragment};

use crate::tests::page::Page;

/// Every file that no test reads contains this word.
const UNREAD: &str = "hunter2";
const MANIFEST: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\n";
/// A project without a `.gitignore`.
const PROJECT: [(&str, &str); 10] = [
    ("k8s/app.yaml", MANIFEST),
    ("k8s/more.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more}\n"),
    ("k8s/notes.txt", "hunter2 in a note"),
    (".env", "DB_PASS=hunter2\n"),
    (".npmrc", "//registry.npmjs.org/:_authToken=hunter2\n"),
    ("terraform.tfstate", "{\"password\": \"hunter2\"}"),
    ("secrets/key.pem", "hunter2 key"),
    (".dockerignore", ".env\n.npmrc\nsecrets/\n*.tfstate\nk8s\n"),
    ("Dockerfile", "FROM busybox\nCOPY . /app\n"),
    ("index.html", "<h1>Shop</h1>"),
];

fn with_folder(files: &[(&str, &str)]) -> Page {
    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    page.drop_folder(files);
    page.pass(300.0);
    page
}

impl Page {
    /// Returns the text that a recipient can extract from the share link, and its list of files.
    fn shared(&mut self) -> (String, LinkContents) {
        self.send(Command::Share { from_start: false });
        let Ok(Fragment::Share(share)) = parse_fragment(&self.fragment) else { panic!("no link") };
        let contents = self.review(protocol::Export::Link(self.fragment.clone())).contents.unwrap();
        (format!("{:?}\n{}", share.origin, share.log), contents)
    }

    /// Returns the share link, the run file and the download from All clusters, as text.
    fn exports(&mut self) -> [String; 3] {
        let (link, _) = self.shared();
        self.send(Command::Link(LinkCommand::Save));
        let run_file = self.saved.clone();

        self.send(Command::Time(TimeCommand::Keep));
        let files = Box::new(self.stored_files.clone());
        self.send(Command::Link(LinkCommand::Export(self.fragment.clone(), files)));
        [link, run_file, self.saved.clone()]
    }

    fn lesson_files(&self) -> Vec<String> {
        let lesson = Scenario::parse(&self.draft().yaml).unwrap();
        lesson.files.iter().map(|(name, _)| name.to_string()).collect()
    }
}

/// Checks a line's output, and of which of the project's files a link then has the contents.
#[track_caller]
fn check(line: &str, output: &str, expected: &[&str]) {
    let mut page = with_folder(&PROJECT);
    assert!(page.prints(line).contains(output), "{line}: {}", page.terminal);

    let (_, contents) = page.shared();
    let expected: Vec<String> = expected.iter().map(|path| format!("app/{path}")).collect();
    let mut places = [contents.credentials, contents.files].concat();

    // The link's replay prints a password again, so the review names the output too.
    let output_place = places.iter().position(|place| place == "The terminal's output");
    assert_eq!(output_place.is_some(), output.contains("DB_PASS"), "{line}");
    places.retain(|place| place != "The terminal's output");
    assert_eq!(places, expected, "{line}");
}

#[test]
fn a_command_gets_the_files_that_it_reads() {
    check("kubectl apply -f app/k8s/app.yaml", "shop created", &["k8s/app.yaml"]);
    check("cd app/k8s && kubectl apply -f .", "more created", &["k8s/app.yaml", "k8s/more.yaml"]);
    check("cd app; cat *.html .env", "</h1>DB_PASS", &[".env", "index.html"]);
}

#[test]
fn listing_and_removing_need_no_contents() {
    check("ls -A app", "terraform.tfstate", &[]);
    check("find app -name '*.pem'", "app/secrets/key.pem", &[]);
    check("stat -c %s app/.env", "16\n", &[]);
    check("test -f app/.env && test -d app/secrets && echo both", "both", &[]);
    check("rm -r app/secrets; ls app/secrets", "No such file", &[]);
}

#[test]
fn no_export_has_a_file_that_was_not_read() {
    let mut page = with_folder(&PROJECT);
    page.file(FileCommand::Upload { name: "id_rsa".into(), text: UNREAD.into() });
    page.writes("app/.env", "DB_PASS=hunter2-edited\n");
    for line in ["ls -R", "kubectl apply -f app/k8s/app.yaml", "docker build -t shop app"] {
        page.prints(line);
        assert_eq!(page.code, Some(0), "{}", page.terminal);
    }

    for export in page.exports() {
        assert!(export.contains("<h1>Shop</h1>") && !export.contains(UNREAD), "{export}");
    }
    assert!(page.notice.contains("id_rsa") && page.notice.contains(" more"), "{}", page.notice);

    page.shared();
    let mut recipient = Page::with_files(Start::Share(page.fragment), StoredFiles::default());
    recipient.until("the link has opened", |page| page.repeated.is_some());
    assert_eq!(recipient.repeated.clone().unwrap().1, Some(true));
    assert_eq!(recipient.prints("docker run shop cat /app/index.html"), "<h1>Shop</h1>");
    assert!(recipient.prints("cat app/.env").contains(shell::files::WITHHELD));
}

#[test]
fn a_submission_has_no_file_that_was_not_read() {
    let mut page = Page::with_files(Start::Lesson("configmap".into()), StoredFiles::default());
    page.drop_folder(&PROJECT);
    page.prints("cd app; ls -A; kubectl apply -f k8s/app.yaml");
    let code = crate::tests::classroom::submit(&mut page, "a");

    let link = grading::Submission::read_all(&code).remove(0).unwrap().link;
    let Ok(Fragment::Share(share)) = parse_fragment(&link) else { panic!("no link") };
    let submission = share.log;
    assert!(submission.contains("name: shop") && !submission.contains(UNREAD), "{submission}");
}

#[test]
fn a_build_that_copies_credentials_says_so() {
    let mut page = with_folder(&[PROJECT[3], PROJECT[8]]);
    page.prints("docker build -t shop app");
    assert!(page.notice.contains("now contain them: app/.env."), "{}", page.notice);
    assert_eq!(page.shared().1.credentials, ["app/.env"]);
}

#[test]
fn the_template_of_a_secret_gets_no_notice_about_credentials() {
    let template = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\nstringData:\n  \
        password: {{ .Values.password | quote }}\n";
    let mut page = with_folder(&[
        ("Chart.yaml", "apiVersion: v2\nname: app\nversion: 1.0.0\n"),
        ("templates/secret.yaml", template),
    ]);

    assert!(page.prints("helm install db ./app --set password=a").contains("deployed"));
    assert!(!page.notice.contains("credentials"), "{}", page.notice);
}

#[test]
fn a_dropped_course_adds_little_to_a_link() {
    let mut rng = Rng::new(1);
    let mut files = Vec::new();
    for chapter in 1..=12 {
        for name in
            ["README.md", "a.yaml", "b.yaml", "c.yaml", "solution/a.yaml", "solution/b.yaml"]
        {
            let words: Vec<String> = (0..200).map(|_| rng.below(1 << 30).to_string()).collect();
            files.push((format!("{chapter:02}-lab/{name}"), format!("# {}", words.join(" "))));
        }
    }
    let files: Vec<_> = files.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();

    // The tutorial changes to its first chapter's directory.
    let mut page = with_folder(&files);
    page.prints("cd ~/app/01-lab");
    assert!(page.prints("kubectl get nodes").contains("Ready"));

    assert_eq!(page.shared().1, LinkContents::default());
    assert!(page.fragment.len() < 600, "{} characters", page.fragment.len());
}

#[test]
fn a_long_script_gets_each_file_in_time_and_replays() {
    let script = "for i in $(seq 60); do kubectl get ns >/dev/null; done\nsleep 200\n\
        kubectl apply -f k8s/app.yaml\nfalse && cat .env\n";
    let mut page = with_folder(&[PROJECT[0], PROJECT[3], ("setup.sh", script)]);
    page.send(Command::Clock(Clock::Speed(Speed::Times(100.0))));
    assert!(
        page.prints("cd app; sh setup.sh").contains("configmap/shop created"),
        "{}",
        page.terminal
    );

    assert_eq!(page.shared().1.files, ["app/k8s/app.yaml", "app/setup.sh"]);
    let mut recipient = Page::open(Start::Share(page.fragment));
    recipient.until("the link has opened", |page| page.repeated.is_some());
    assert_eq!(recipient.repeated.unwrap().1, Some(true));
}

#[test]
fn an_interactive_shell_gets_the_files_that_it_reads() {
    let mut page = with_folder(&PROJECT);
    page.run("bash");
    for line in ["cd app\n", "cat index.html\n", "exit\n"] {
        page.pass(200.0);
        page.send(Command::Terminal(TerminalCommand::Input { id: 1, text: line.into() }));
    }
    page.pass(200.0);

    assert!(page.terminal.contains("<h1>Shop</h1>"), "{}", page.terminal);
    assert_eq!(page.shared().1.files, ["app/index.html"]);
}

#[test]
fn a_listed_file_stays_usable() {
    let mut page = with_folder(&[("run.sh", "#!/bin/sh\necho ran\n"), ("a.txt", "old")]);
    page.prints("ls app; chmod +x app/run.sh");
    assert_eq!(page.shows("app/a.txt"), "old");

    page.drop_folder(&[("run.sh", "#!/bin/sh\necho ran\n"), ("a.txt", "newer")]);
    assert_eq!(page.reloaded().prints("app/run.sh; cat app/a.txt"), "ran\nnewer");
}

#[test]
fn a_recorded_lesson_has_the_files_that_its_author_used_or_chose() {
    let mut page = with_folder(&PROJECT);
    page.prints("ls -A app; kubectl apply -f app/k8s/app.yaml");
    page.prints("kubectl create secret generic db --from-file=app/.npmrc --dry-run=client");
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    assert_eq!(page.lesson_files(), ["app/k8s/app.yaml"]);

    // Looking at a file doesn't give it to students, but a later solution may need it.
    page.records("ls app/k8s");
    page.records("cat app/k8s/more.yaml");
    page.records("kubectl create namespace lab");
    page.records("cat app/k8s/notes.txt");
    assert_eq!(page.lesson_files(), ["app/k8s/app.yaml"]);
    page.author(AuthorCommand::AddStep);
    page.records("kubectl apply -f app/k8s/more.yaml");
    assert_eq!(
        page.draft().field(DraftField::Solution),
        Some("kubectl apply -f app/k8s/more.yaml")
    );

    page.author(AuthorCommand::IncludeFile("app/index.html".into(), true));
    page.author(AuthorCommand::IncludeFile("app/k8s/app.yaml".into(), false));
    assert_eq!(page.draft().contents.files, ["app/index.html", "app/k8s/more.yaml"]);
    assert_eq!(authoring::validate(&page.draft().yaml), []);

    let Ok(Fragment::Share(link)) = parse_fragment(&page.draft().link) else { panic!("no link") };
    assert_eq!(link.origin, Origin::File(page.draft().yaml.as_str().into()));
    assert!(!page.draft().yaml.contains(UNREAD) && !page.draft().yaml.contains("withheld"));

    page.author(AuthorCommand::IncludeFile("app/.env".into(), true));
    assert_eq!(page.draft().contents.credentials, ["app/.env"]);
}

#[test]
fn a_lesson_names_the_files_that_it_cannot_hold() {
    let large = "x".repeat(scenario::STARTER_BYTES_MAX + 1);
    let mut page = with_folder(&[("large.txt", &large), ("small.txt", "x")]);
    page.prints("wc -c app/*");
    page.author(AuthorCommand::Open(DraftSource::Cluster));

    assert_eq!(page.lesson_files(), ["app/small.txt"]);
    assert!(
        page.notice.contains("app/large.txt") && page.notice.contains("64 KiB"),
        "{}",
        page.notice
    );
}

#[test]
fn a_full_lesson_names_the_file_that_a_new_solution_reads() {
    let names: Vec<String> = (0..scenario::STARTER_FILES_MAX).map(|i| format!("{i}.txt")).collect();
    let mut files: Vec<(&str, &str)> = names.iter().map(|name| (name.as_str(), "x")).collect();
    files.push(("late.conf", "y"));

    let mut page = with_folder(&files);
    page.prints("cat app/*.txt");
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    assert_eq!(page.lesson_files().len(), scenario::STARTER_FILES_MAX);

    page.records("kubectl create configmap late --from-file=app/late.conf");
    assert!(page.notice.starts_with("The lesson leaves out app/late.conf"), "{}", page.notice);
}

#[test]
fn a_chapter_becomes_a_lesson_with_only_the_files_that_it_reads() {
    let chapter = "# Shop\n\n```sh\nkubectl apply -f k8s\ndocker build -t shop .\n```\n";
    let mut files = PROJECT.to_vec();
    files.extend([("README.md", chapter), (".gitignore", "local.js"), ("local.js", UNREAD)]);

    let mut page = with_folder(&files);
    page.send(Command::Tutorial(TutorialCommand::Open("app/README.md".into())));
    page.author(AuthorCommand::Open(DraftSource::Chapter));

    let expected = [
        ".dockerignore",
        ".gitignore",
        "Dockerfile",
        "index.html",
        "k8s/app.yaml",
        "k8s/more.yaml",
    ];
    assert_eq!(page.draft().contents.files, expected);
    assert!(!page.draft().yaml.contains(UNREAD), "{}", page.draft().yaml);
}
