//! Plants credentials, and checks what the review of each export says.

mod secret_values;

use std::path::Path;

use cluster::Cluster;
use protocol::{
    AuthorCommand, Command, DraftSource, LinkCommand, Message, Start, StoredFiles, TerminalCommand,
    TimeCommand, TutorialCommand,
};
use scenario::{TimelineEvent, catalog};

use super::*;
use crate::tests::classroom::submit;
use crate::tests::page::Page;

const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";

impl Page {
    pub(crate) fn review(&mut self, export: Export) -> Review {
        self.review_with(export, LinkChoices::default())
    }

    fn review_with(&mut self, export: Export, choices: LinkChoices) -> Review {
        self.host.handle(
            Command::Link(LinkCommand::Review { id: 1, export, choices }),
            &|| 0.0,
            &|| 0.0,
        );
        let Some(Message::Review(review)) = self.host.take().pop() else { panic!("no review") };
        *review
    }

    pub(crate) fn link_export(&mut self) -> Export {
        self.send(Command::Share { from_start: false });
        Export::Link(self.fragment.clone())
    }

    pub(crate) fn with_folder(files: &[(&str, &str)]) -> Page {
        let mut page = Page::with_files(Start::Default, StoredFiles::default());
        page.drop_folder(files);
        page.pass(300.0);
        page
    }
}

fn recipient_of(link: String) -> Page {
    let mut page = Page::with_files(Start::Share(link), StoredFiles::default());
    page.until("the link has opened", |page| !page.host.is_opening());
    page.pass(300.0);
    page
}

/// Returns what a recipient can read of an export.
fn decoded(export: &Export) -> String {
    match export {
        Export::Link(link) => format!("{:?}", parse_fragment(link).unwrap()),
        Export::Submission(code) => {
            decoded(&Export::Link(Submission::read_all(code).remove(0).unwrap().link))
        }
        other => other.clone().into_payload(),
    }
}

fn picture(text: &str) -> Export {
    Export::Rendering { markup: format!("<text>{text}</text>"), text: text.into() }
}

/// Each planted credential, and the places of which a review has to name one.
const PLANTED: [(&str, &[&str]); 9] = [
    ("planted-env", &["app/.env", "ConfigMap cfg"]),
    ("planted-url", &["app/settings.ini"]),
    ("planted-plain", &["app/a.txt", "Secret plain"]),
    ("planted-literal", &["kubectl create secret generic gone --from-literal=x=…"]),
    ("planted-object", &["Pod api"]),
    ("planted-hidden", &["Input at a password prompt"]),
    ("planted-typed", &["export API_TOKEN=…"]),
    ("planted-question", &["Why not token=…"]),
    ("planted-unread", &[]),
];

fn with_planted_credentials() -> Page {
    let mut page = Page::with_files(Start::Lesson("configmap".into()), StoredFiles::default());
    page.drop_folder(&[
        (".env", "DB_PASS=planted-env\n"),
        ("settings.ini", "db = postgres://app:planted-url@db/shop\n"),
        ("a.txt", "planted-plain"),
        ("id_rsa", "planted-unread"),
    ]);
    page.prints("kubectl create configmap cfg --from-env-file=app/.env; wc app/settings.ini");
    page.prints("kubectl create secret generic plain --from-file=app/a.txt");
    page.prints("kubectl create secret generic gone --from-literal=x=planted-literal -n missing");

    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: api}\nspec:\n  containers:\n  \
        - {name: api, image: nginx, env: [{name: DB_PASSWORD, value: planted-object}]}\n";
    page.send(Command::Apply { yaml: pod.into() });

    page.run("bash");
    for line in ["read -s word\n", "planted-hidden\n", "export API_TOKEN=planted-typed\n", "exit\n"]
    {
        page.pass(200.0);
        page.send(Command::Terminal(TerminalCommand::Input { id: 1, text: line.into() }));
    }
    page.pass(200.0);
    page
}

/// Checks that an export has at least `count_min` planted credentials, and that each one is named.
#[track_caller]
fn check_named(page: &mut Page, export: Export, count_min: usize) {
    let readable = decoded(&export);
    let review = page.review(export);
    assert!(review.needs_consent() && !format!("{review:?}").contains("planted"), "{review:?}");

    let named = review.contents.unwrap().credentials;
    let present: Vec<_> = PLANTED.iter().filter(|(value, _)| readable.contains(value)).collect();
    assert!(present.len() >= count_min, "only {present:?}");
    for (value, places) in present {
        assert!(
            named.iter().any(|name| places.contains(&name.as_str())),
            "{value} isn't in {named:?}"
        );
    }
}

#[test]
fn no_export_has_a_credential_that_is_not_named() {
    let page = &mut with_planted_credentials();

    // QR codes, embed code, presentation links and a cluster's class link wrap this link.
    let link = page.link_export();
    assert_eq!(page.review(link.clone()).left_out, ["app/id_rsa"]);
    check_named(page, link, 7);

    page.send(Command::Link(LinkCommand::Ask {
        asks: "Why not token=planted-question".into(),
        about: None,
    }));
    let question = page.fragment.clone();
    check_named(page, Export::Link(question.clone()), 8);

    let mut colleague = recipient_of(question);
    colleague.send(Command::Link(LinkCommand::Answer { says: "No".into(), by: String::new() }));
    let answer = Export::Link(colleague.fragment.clone());
    check_named(&mut colleague, answer, 8);

    let code = submit(page, "Kim");
    check_named(page, Export::Submission(code), 7);

    page.send(Command::Time(TimeCommand::Keep));
    let stored = LinkCommand::Export(page.fragment.clone(), Box::new(page.stored_files.clone()));
    for command in [LinkCommand::Save, stored] {
        page.send(Command::Link(command));
        let file = Export::RunFile(std::mem::take(&mut page.saved));
        check_named(page, file, 7);
    }

    // After a crash, a worker without a cluster reviews the report.
    let report = page.record.report("dev", "a test").write();
    check_named(&mut Page::default(), Export::RunFile(report), 7);
    check_named(page, picture("planted-env"), 1);
    assert!(!page.review(picture("cfg")).needs_consent());

    page.send(Command::Lesson(protocol::LessonCommand::Leave));
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    page.records("kubectl create namespace lab");
    for export in
        [Export::Lesson(page.draft().yaml.clone()), Export::Link(page.draft().link.clone())]
    {
        check_named(page, export, 2);
    }
}

#[test]
fn a_short_credential_is_not_found_in_a_picture_by_chance() {
    let mut page = Page::with_folder(&[("a.yaml", "authToken: '-'\npassword: web\n")]);
    page.prints("wc app/a.yaml");

    let mut asks = |text| page.review(picture(text)).needs_consent();
    assert!(!asks("node-1 - webhook"));
    assert!(asks("PASSWORD=web"));
}

#[test]
fn a_run_file_names_the_credentials_of_other_branches_and_of_drafts() {
    let mut page = Page::with_folder(&[("a.txt", "")]);
    page.prints("kubectl create configmap a --from-literal=token=hunter2");
    page.send(Command::Time(TimeCommand::Undo));
    page.pass(500.0);
    page.writes("app/a.txt", "password: hunter3");

    let link = page.link_export();
    assert!(!page.review(link).needs_consent());

    page.send(Command::Link(LinkCommand::Save));
    let contents = page.review(Export::RunFile(page.saved.clone())).contents.unwrap();
    assert_eq!(
        contents.credentials,
        ["app/a.txt", "kubectl create configmap a --from-literal=token=…"]
    );
}

#[test]
fn a_download_is_listed_by_its_address() {
    let result = cluster::download::Downloaded::Bytes("a".into());
    let download = Input::Download { resource: "file 1 https://example.com/a.md".into(), result };
    check("", &[download], &["https://example.com/a.md"], &[]);
}

#[test]
fn a_choice_about_another_runs_file_leaves_a_link_as_it_is() {
    let mut page = Page::with_folder(&[("a.txt", "")]);
    let link = page.link_export();
    let choices = LinkChoices { removed: vec!["other/.env".into()], has_notes: false };
    assert_eq!(page.review_with(link, choices).changed_link, None);
}

#[test]
fn downloaded_output_names_the_credentials_of_other_branches_and_its_own() {
    let mut page = Page::with_folder(&[("a.txt", "")]);
    page.prints("kubectl create secret generic a --from-literal=x=hunter2");
    page.send(Command::Time(TimeCommand::Undo));
    page.pass(500.0);

    let mut asks = |output: &str| page.review(Export::Transcript(output.into())).needs_consent();
    assert!(asks("$ cat x\nhunter2\n"));
    assert!(asks("$ env\nAPI_TOKEN=hunter3\n"));
    assert!(!asks("$ ls\napp\n"));
}

#[test]
fn an_export_that_cannot_be_read_needs_consent() {
    for kind in [Export::Link, Export::RunFile, Export::Submission] {
        let export = kind("damaged".into());
        assert!(Page::default().review(export.clone()).needs_consent(), "{export:?}");
    }
}

#[test]
fn a_password_is_named_although_the_lesson_has_the_same_word() {
    assert!(catalog::text("configmap").unwrap().contains("metadata"));
    let mut page = Page::with_files(Start::Lesson("configmap".into()), StoredFiles::default());
    page.prints("export DB_PASSWORD=metadata");

    let link = page.link_export();
    assert_eq!(page.review(link).contents.unwrap().credentials, ["export DB_PASSWORD=…"]);
}

#[test]
fn hidden_input_is_named_even_if_it_is_an_example_password() {
    let mut page = Page::with_folder(&[("a.txt", "")]);
    page.run("read -s word");
    page.pass(200.0);
    page.send(Command::Terminal(TerminalCommand::Input { id: 1, text: "s3cret\n".into() }));
    page.pass(200.0);

    let link = page.link_export();
    assert_eq!(page.review(link).contents.unwrap().credentials, ["Input at a password prompt"]);
}

#[test]
fn built_in_content_needs_no_consent() {
    let mut found = Vec::new();
    for name in catalog::names().chain(catalog::task_names()) {
        let lesson = catalog::lesson(name).unwrap();
        let mut inventory = Inventory::default();
        inventory.add_origin(&Origin::File(catalog::text(name).unwrap().into()));
        for (path, text) in &lesson.files {
            inventory.add_file(path, text);
        }
        for event in lesson.steps.iter().flat_map(|step| &step.solution) {
            match event {
                TimelineEvent::Run(line) => inventory.add_input(&Input::Terminal(line.clone())),
                TimelineEvent::Apply(text) => inventory.add_input(&Input::Apply(text.clone())),
                _ => {}
            }
        }
        found.extend(inventory.finish().credentials.iter().map(|place| format!("{name}: {place}")));
    }

    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../content");
    for folder in ["examples", "lecture"] {
        for entry in std::fs::read_dir(content.join(folder)).unwrap() {
            let path = entry.unwrap().path();
            if path.extension().is_some_and(|extension| extension == "yaml") {
                let contents = lesson_contents(&std::fs::read_to_string(&path).unwrap(), None);
                found.extend(contents.credentials.iter().map(|place| format!("{path:?}: {place}")));
            }
        }
    }

    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    page.prints(&format!("kubectl apply -f {}config.yaml", viewmodel::EXAMPLES_URL));
    page.send(Command::Apply { yaml: assets::text("orbit-cafe.yaml").into() });
    let link = page.link_export();
    found.extend(page.review(link).contents.unwrap().credentials);
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_mounted_file_can_be_taken_out_of_a_link() {
    let mut page = Page::with_folder(&[(".env", "DB_PASS=hunter2\n"), ("index.html", "Shop")]);
    page.prints("docker run --rm -v $PWD/app:/w busybox ls /w");
    let link = page.link_export();
    assert!(page.review(link.clone()).needs_consent());

    let review =
        page.review_with(link, LinkChoices { removed: vec!["app/.env".into()], has_notes: false });
    assert!(!review.needs_consent());
    assert_eq!(review.removable, ["app/.env", "app/index.html"]);
    assert_eq!(review.left_out, ["app/.env"]);

    let link = review.changed_link.unwrap();
    assert!(!decoded(&Export::Link(link.clone())).contains("hunter2"));
    let mut recipient = recipient_of(link);
    assert!(recipient.differences.is_empty(), "{:?}", recipient.differences);
    assert_eq!(recipient.removed_files, ["app/.env"]);
    assert_eq!(recipient.prints("cat app/.env app/index.html"), format!("{REMOVED}Shop"));
}

#[test]
fn an_answer_opens_with_the_files_of_the_run_that_asked_and_of_no_other() {
    let mut page = Page::with_folder(&[("a.txt", "")]);
    page.prints("kubectl create configmap asked");
    page.writes("app/a.txt", "mine");
    page.send(Command::Link(LinkCommand::Ask { asks: "Why?".into(), about: None }));

    let mut colleague = recipient_of(page.fragment.clone());
    colleague.prints("kubectl create configmap answered");
    colleague.send(Command::Link(LinkCommand::Answer { says: "So".into(), by: String::new() }));

    let mut unrelated = Page::with_folder(&[("a.txt", "mine")]);
    for (page, has_file) in [(&mut page, true), (&mut unrelated, false)] {
        page.send(Command::Boot { start: Start::Share(colleague.fragment.clone()) });
        page.pass(2_000.0);
        let branch = page.question.clone().unwrap().answer.unwrap().branch.unwrap();
        page.send(Command::Time(TimeCommand::Switch(branch)));
        page.pass(500.0);
        assert_eq!(page.prints("cat app/a.txt") == "mine", has_file);
    }
}

#[test]
fn a_link_has_the_open_notes_on_request() {
    const PATH: &str = "lecture/lecture.md";
    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    page.send(Command::Tutorial(TutorialCommand::CopyLecture {
        lecture: 0,
        title: "Lecture".into(),
    }));
    page.writes(PATH, "# Mine\n\nEdited today.\n");

    for from_start in [false, true] {
        page.send(Command::Share { from_start });
        let link = Export::Link(page.fragment.clone());
        let review = page.review(link.clone());
        assert_eq!(review.notes.as_deref(), Some(PATH));
        assert_eq!(review.left_out, [PATH]);

        let review = page.review_with(link, LinkChoices { has_notes: true, ..Default::default() });
        assert_eq!(review.contents.unwrap().files, [PATH]);
        let recipient = recipient_of(review.changed_link.unwrap());
        assert!(recipient.differences.is_empty(), "{:?}", recipient.differences);
        assert!(format!("{:?}", recipient.tutorial).contains("Edited today."));
    }
}

#[test]
fn a_link_with_notes_has_the_scene_files_that_they_name() {
    let scene = include_str!("../../../../../../tests/compat/f14bd5c7/scenes/09-labels.yaml");
    let notes = "# Talk\n\n## Labels\n\n<!-- scene: my own.yaml/1-2 -->\n\nNot the scene n.yaml\n";
    let mut page =
        Page::with_folder(&[("Übung 1.md", notes), ("my own.yaml", scene), ("n.yaml", scene)]);

    let link = page.link_export();
    let review = page.review_with(link, LinkChoices { has_notes: true, ..Default::default() });
    assert_eq!(review.left_out, ["app/n.yaml"]);

    let recipient = recipient_of(review.changed_link.unwrap());
    let tutorial = format!("{:?}", recipient.tutorial);
    assert!(
        tutorial.contains("Labels and selectors") && !tutorial.contains("wasn't opened"),
        "{tutorial}"
    );
}

#[test]
fn a_link_with_a_deck_has_the_files_that_it_imports() {
    let scene = include_str!("../../../../../../tests/compat/f14bd5c7/scenes/09-labels.yaml");
    let mut page = Page::with_folder(&[
        ("slides.md", "# Talk\n\n---\nsrc: ./pages/more.md\n---\n"),
        ("pages/more.md", "# Imported\n\n<!-- scene: own.yaml -->\n\n<<< @/code.txt\n"),
        ("code.txt", "Quoted"),
        ("own.yaml", scene),
        ("unused.yaml", scene),
    ]);

    let link = page.link_export();
    let review = page.review_with(link, LinkChoices { has_notes: true, ..Default::default() });
    assert_eq!(review.notes.as_deref(), Some("app/slides.md"));
    assert_eq!(review.left_out, ["app/unused.yaml"]);

    let tutorial = format!("{:?}", recipient_of(review.changed_link.unwrap()).tutorial);
    for text in ["Imported", "Quoted", "Labels and selectors"] {
        assert!(tutorial.contains(text), "{text} is not in {tutorial}");
    }
}

/// Checks that the shared file of an edited deck has what its link lists, and of the marks only `expected`.
#[track_caller]
fn check_shared_file(from_start: bool, choices: LinkChoices, expected: &[&str]) -> String {
    const MARKS: [&str; 6] =
        ["mark-notes", "kind: Scenario", "mark-read", "mark-edited", "mark-draft", "mark-undone"];

    let scene = include_str!("../../../../../../tests/compat/f14bd5c7/scenes/09-labels.yaml");
    let notes = "# Talk\n\n## Labels\n\n<!-- scene: own.yaml -->\n";
    let mut page =
        Page::with_folder(&[("talk.md", notes), ("own.yaml", scene), ("a.txt", "mark-read")]);
    page.prints("cat app/a.txt");
    page.prints("kubectl create configmap mark-undone");
    page.send(Command::Time(TimeCommand::Undo));
    page.pass(300.0);
    page.writes("app/talk.md", &format!("{notes}\nmark-notes\n"));
    page.writes("app/a.txt", "mark-edited");
    page.writes("new.txt", "mark-draft");

    page.send(Command::Share { from_start });
    let file = page.shared_file.clone().unwrap();
    let of_link = page.review_with(Export::Link(page.fragment.clone()), choices.clone());
    let of_file = page.review_with(Export::SharedFile(file.clone()), choices);
    let file = of_file.changed_link.clone().unwrap_or(file);
    assert_eq!(Review { changed_link: None, ..of_file }, Review { changed_link: None, ..of_link });

    // The run's own scenario is in comments.
    let lines: String = file.lines().filter(|line| !line.starts_with("#|")).collect();
    assert_eq!(Vec::from_iter(MARKS.into_iter().filter(|mark| lines.contains(mark))), expected);

    page.send(Command::Link(LinkCommand::Save));
    for mark in ["mark-notes", "mark-edited", "mark-draft", "mark-undone"] {
        assert!(page.saved.contains(mark), "the backup lacks {mark}");
    }
    file
}

#[test]
fn a_shared_file_has_no_drafts_notes_or_other_branches() {
    let file = check_shared_file(false, LinkChoices::default(), &["mark-read"]);
    assert_eq!(recipient_of(file).repeated.unwrap().1, Some(true));
    check_shared_file(true, LinkChoices::default(), &[]);
}

#[test]
fn a_shared_file_follows_the_choices_for_the_link() {
    let choices = LinkChoices { removed: vec!["app/a.txt".into()], has_notes: true };
    for from_start in [false, true] {
        let expected = ["mark-notes", "kind: Scenario"];
        let recipient = recipient_of(check_shared_file(from_start, choices.clone(), &expected));
        let tutorial = format!("{:?}", recipient.tutorial);
        assert!(
            tutorial.contains("mark-notes") && !tutorial.contains("wasn't opened"),
            "{tutorial}"
        );
    }
}

/// Installs a chart whose ConfigMap has `value`, and checks which of its extra files a link has.
#[track_caller]
fn check_chart(value: &str, flags: &str, expected: &[&str]) {
    let template =
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  a: {value}\n");
    let mut page = Page::with_folder(&[
        ("Chart.yaml", "apiVersion: v2\nname: app\nversion: 1.0.0\n"),
        ("templates/a.yaml", &template),
        ("README.md", "# App"),
        ("files/a.txt", "hello"),
    ]);
    assert!(!page.prints(&format!("helm install app ./app {flags}")).contains("README"));

    let link = page.link_export();
    let mut files = page.review(link.clone()).contents.unwrap().files;
    files.retain(|path| !path.ends_with(".yaml"));
    assert_eq!(files, expected);

    let mut recipient = recipient_of(link.into_payload());
    assert_eq!(recipient.repeated.clone().unwrap().1, Some(true));
    assert_eq!(recipient.prints("kubectl get cm a -o jsonpath={.data.a}").trim(), "hello");
}

#[test]
fn a_link_has_only_the_files_that_rendering_a_chart_needs() {
    check_chart("hello", "", &[]);
    check_chart(r#"{{ .Files.Get "files/a.txt" }}"#, "", &["app/files/a.txt"]);
    check_chart(
        "{{ tpl .Values.a . }}",
        r#"--set-literal 'a={{ .Files.Get "files/a.txt" }}'"#,
        &["app/files/a.txt"],
    );
    check_chart(
        "{{ .Files.Get .Values.a }}",
        "--set a=files/a.txt",
        &["app/README.md", "app/files/a.txt"],
    );
}

#[track_caller]
fn check(scenario: &str, inputs: &[Input], files: &[&str], secrets: &[&str]) {
    let mut cluster = Cluster::new(cluster::Config::default());
    for input in inputs {
        cluster.command(input.clone());
        cluster.run_for(base::Duration::secs(1));
    }

    let mut inventory = Inventory::default();
    inventory.add_scenario(scenario);
    inventory.add_log(cluster.log());
    inventory.add_cluster(&cluster);
    let contents = inventory.finish();
    assert_eq!([contents.credentials, contents.files].concat(), files);
    assert_eq!(contents.secrets, secrets);
}

#[test]
fn an_ordinary_run_lists_nothing() {
    check("", &[Input::Terminal("kubectl get secrets".into())], &[], &[]);
}

#[test]
fn names_a_password_that_is_given_on_stdin() {
    for (line, name) in [
        ("echo -n Pear3 | docker login -u bob --password-stdin", "echo -n …"),
        ("docker login --password-stdin <<< Pear3", "docker login --password-stdin <<< …"),
        ("echo Pear3 > p; docker login --password-stdin < p", "echo …"),
    ] {
        check("", &[Input::Terminal(line.into())], &[name], &[]);
    }
}

#[test]
fn names_a_credential_file_that_a_command_writes() {
    for (line, name) in [
        ("echo Pear3 > api-token.txt", "api-token.txt"),
        ("mkdir k; printf '%s' Pear3 >> k/tls.key", "k/tls.key"),
        ("echo -n 'Pear 3' | base64 | tee ~/password.txt", "password.txt"),
        ("kubectl exec db -- sh -c 'echo Pear3 > /tmp/token'", "/tmp/token"),
        ("cat <<EOF > id_rsa\nPear3\nEOF", "id_rsa"),
        ("cat > id_rsa <<EOF\nPear3\nEOF", "id_rsa"),
    ] {
        check("", &[Input::Terminal(line.into())], &[name], &[]);
    }
}

#[test]
fn ignores_other_text_and_files_that_a_command_writes() {
    for line in [
        "echo Pear3 > notes.txt",
        "echo saving; kubectl create token default > token.txt",
        "echo saving || kubectl get secrets -o yaml > secrets.yaml",
    ] {
        check("", &[Input::Terminal(line.into())], &[], &[]);
    }
}

#[test]
fn a_long_command_is_named_by_its_start_and_by_the_flag_with_the_password() {
    let line =
        "kubectl exec db -- sh -c 'redis-cli -a $PASSWORD ping; date; redis-cli -a Pear3 ping'";
    let name = "kubectl exec db -- sh -c 'redi … WORD ping; date; redis-cli -a …";
    check("", &[Input::Terminal(line.into())], &[name], &[]);
}

#[test]
fn lists_what_the_scenario_has() {
    check(&format!("manifests: {SECRET:?}\nfiles: {{a.txt: a}}"), &[], &["a.txt"], &["db"]);
}

#[test]
fn lists_names_that_usually_hold_credentials_first() {
    check("files: {a.txt: a, z/key.pem: z}", &[], &["z/key.pem", "a.txt"], &[]);
}

#[test]
fn lists_files_and_secrets_of_here_documents() {
    let line = format!("cat > a.yaml <<'EOF'\n{SECRET}EOF");
    check("", &[Input::Terminal(line.into())], &["a.yaml"], &["db"]);
}

#[test]
fn lists_removed_files_and_rejected_secrets() {
    let file = Input::File { name: "a.yaml".into(), text: SECRET.into() };
    let line = "rm a.yaml; kubectl create secret generic api -n missing";
    check("", &[file, Input::Terminal(line.into())], &["a.yaml"], &["api", "db"]);
}

#[test]
fn lists_secrets_that_commands_generate_even_after_deletion() {
    let create = "for name in a b; do kubectl create secret generic $name; done";
    let inputs = [create, "kubectl delete secret a"].map(|line| Input::Terminal(line.into()));
    check("", &inputs, &[], &["a", "b"]);
}

#[test]
fn a_file_is_named_with_its_line_and_before_the_parts_of_a_chart() {
    let mut inventory = Inventory::default();
    inventory.add_file("app/charts/db/values.yaml", "url: db://app:hunter2@db");
    inventory.add_file("app/talk.md", "# An example\n\n<!-- SECRETNOTE: exam -->\n");
    inventory.add_typed("Is it token=hunter3");

    let contents = inventory.finish();
    assert_eq!(contents.credentials, ["app/talk.md", "Is it token=…", "app/charts/db/values.yaml"]);
    let positions: Vec<&str> = contents.positions.iter().map(|(_, it)| it.as_str()).collect();
    assert_eq!(positions, ["line 1", "line 3, after “SECRETNOTE”"]);
}

#[test]
fn a_file_that_counts_because_of_its_name_says_so() {
    let mut inventory = Inventory::default();
    inventory.add_file("tokens.txt", "Read chapter five before class.");

    let expected = ("tokens.txt".to_owned(), "because of its name".to_owned());
    assert_eq!(inventory.finish().positions, [expected]);
}

#[test]
fn the_placeholders_of_a_public_chart_are_no_credentials() {
    let values = "authKey: auth\nclientSecret: XXXXXXXX\n# password: password\n\
        # AWS_SECRET_ACCESS_KEY: <YOUR_ACCESS_KEY:>\n# redis://username:password@localhost\n";
    for (text, count) in [(values, 0), ("authKey: tskey-a1b2", 1), ("password: <a1>", 1)] {
        let mut inventory = Inventory::default();
        inventory.add_file("values.yaml", text);
        assert_eq!(inventory.finish().credentials.len(), count, "{text}");
    }
}
