//! Tests the lesson editor through the page's protocol.

use protocol::{
    AuthorCommand, Command, DraftEdit, DraftField, DraftSource, DraftView, FileCommand, Start,
    StoredFiles, TextElement, TextNode, TimeCommand, TutorialCommand,
};

use crate::tests::page::{Page, crash, running};

impl Page {
    pub(crate) fn author(&mut self, command: AuthorCommand) {
        self.send(Command::Author(command));
        self.pass(200.0);
    }

    pub(crate) fn draft(&self) -> &DraftView {
        self.draft.as_ref().unwrap_or_else(|| panic!("no draft: {}", self.notice))
    }

    pub(crate) fn records(&mut self, line: &str) {
        self.finish(line);
        self.pass(200.0);
    }

    fn solution(&self) -> &str {
        self.draft().field(DraftField::Solution).unwrap()
    }
}

/// Returns a page that has recorded one step, and is recording the second.
fn recording() -> Page {
    let mut page = running();
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    page.records("kubectl create configmap a");
    page.author(AuthorCommand::AddStep);
    page.records("kubectl label configmap a b=c");
    page
}

#[test]
fn a_draft_survives_a_reload_and_a_crash() {
    let mut page = recording();
    page.author(AuthorCommand::Edit(Some(1), DraftEdit::ToggleCheck(0)));
    page.send(Command::Time(TimeCommand::Keep));

    for start in [Start::Share(page.fragment.clone()), Start::Report(crash(&mut page))] {
        let mut again = Page::open(start);
        again.pass(200.0);
        assert_eq!(DraftView { can_undo: false, ..again.draft().clone() }, *page.draft());
        assert!(again.draft().is_recording && !again.draft().checks[0].is_on);
    }
}

#[test]
fn a_recording_of_an_earlier_release_opens_in_the_editor() {
    let link = include_str!("../../../../../../tests/compat/left.txt").lines().nth(1).unwrap();
    let mut page = Page::open(Start::Share(link.into()));
    page.records("kubectl delete configmap a");

    assert_eq!(page.draft().selected, Some(1));
    assert!(page.draft().yaml.contains("kubectl create configmap a"));
    assert!(page.solution().ends_with("kubectl delete configmap a"));
}

#[test]
fn a_step_is_recorded_again_from_its_own_start() {
    let mut page = recording();
    page.author(AuthorCommand::Record);
    page.records("kubectl label configmap a b=d");
    assert_eq!(page.solution(), "kubectl label configmap a b=d");
    assert_eq!(authoring::validate(&page.draft().yaml), []);

    page.author(AuthorCommand::Undo);
    assert_eq!(page.solution(), "kubectl label configmap a b=c");

    page.author(AuthorCommand::Edit(Some(1), DraftEdit::MoveStep(0)));
    assert_eq!(authoring::validate(&page.draft().yaml)[0].step, Some(0));
    page.author(AuthorCommand::Edit(Some(0), DraftEdit::DeleteStep));
    assert_eq!(page.solution(), "kubectl create configmap a");
}

#[test]
fn the_starting_cluster_is_recorded_without_the_steps() {
    let mut page = recording();
    page.author(AuthorCommand::Select(None));
    page.author(AuthorCommand::Record);
    page.records("kubectl create namespace lab; kubectl delete service web; echo hi > notes.txt");
    page.author(AuthorCommand::Stop);

    let lesson = scenario::Scenario::parse(&page.draft().yaml).unwrap();
    let kinds = ["Namespace", "Deployment", "Service", "ConfigMap"]
        .map(|kind| lesson.manifests.contains(kind));
    assert_eq!(kinds, [true, true, false, false]);
    assert_eq!(lesson.files, [("notes.txt".into(), "hi\n".into())]);
}

#[test]
fn kubectl_edit_is_recorded_as_a_patch() {
    let mut page = running();
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    page.send(Command::Files(FileCommand::Restore(page.host.boots, StoredFiles::default())));
    page.run("kubectl edit deployment web");
    page.pass(500.0);

    let file = page.files.file.clone().unwrap();
    let text = file.text.replace("image: nginx:1.27", "image: nginx:1.28");
    page.send(Command::Files(FileCommand::Edit {
        path: file.path.clone(),
        before: file.text,
        text,
        number: 1,
    }));
    page.send(Command::Files(FileCommand::Save(file.path.clone())));
    page.send(Command::Files(FileCommand::Exit(file.path)));
    page.pass(500.0);

    let patch =
        r#"{"spec":{"template":{"spec":{"containers":[{"image":"nginx:1.28","name":"nginx"}]}}}}"#;
    assert_eq!(page.solution(), format!("kubectl patch deployment web -p '{patch}'"));
    assert!(page.draft().checks[0].text.contains("nginx:1.28"));
}

#[test]
fn an_interactive_shell_is_recorded_with_its_input() {
    let mut page = running();
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    page.records("kubectl expose deploy web --name=shop");
    page.run("kubectl exec -it deploy/client -- sh");
    for text in ["wget -qO- http://shop\n", "exit\n"] {
        page.pass(500.0);
        page.send(Command::Terminal(protocol::TerminalCommand::Input { id: 1, text: text.into() }));
    }
    page.pass(500.0);

    assert!(page.draft().yaml.contains("get: 'http://shop/'"), "{}", page.solution());
    assert_eq!(authoring::validate(&page.draft().yaml), []);
}

#[test]
fn a_rejected_file_costs_no_undo_entry() {
    let mut page = running();
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    let original = page.draft().yaml.clone();
    for _ in 0..super::UNDO_MAX {
        page.author(AuthorCommand::AddStep);
    }

    page.author(AuthorCommand::IncludeFile("missing.txt".into(), true));
    assert!(page.notice.contains("missing.txt"), "{}", page.notice);

    for _ in 0..super::UNDO_MAX {
        page.author(AuthorCommand::Undo);
    }
    assert_eq!(page.draft().yaml, original);
}

#[test]
fn answers_to_read_are_recorded_except_for_a_password() {
    let mut page = running();
    page.author(AuthorCommand::Open(DraftSource::Cluster));
    page.run("read -p 'Name: ' name; read -s word; kubectl create configmap $name");
    for text in ["berths\n", "hunter2\n"] {
        page.pass(500.0);
        page.send(Command::Terminal(protocol::TerminalCommand::Input { id: 1, text: text.into() }));
    }
    page.pass(500.0);

    let yaml = &page.draft().yaml;
    assert!(page.solution().contains("berths") && !yaml.contains("hunter2"), "{yaml}");
    assert!(yaml.contains("name: berths"), "{yaml}");
    assert_eq!(authoring::validate(yaml), []);
}

#[test]
fn rejected_yaml_stays_in_its_field() {
    let mut page = recording();
    let file = page.draft().yaml.clone();
    page.author(AuthorCommand::Edit(Some(1), DraftEdit::Set(DraftField::Other, "veiw: x".into())));

    assert_eq!(page.draft().yaml, file);
    assert_eq!(page.draft().field(DraftField::Other), Some("veiw: x"));
    assert!(page.draft().rejected.as_ref().unwrap().1.contains("veiw"));
}

#[test]
fn a_lesson_file_opens_in_any_encoding() {
    let mut page = recording();
    let file = page.draft().yaml.clone();
    let windows = format!("\u{feff}{}", file.replace('\n', "\r\n"));
    let utf16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    page.author(AuthorCommand::Open(DraftSource::File(utf16)));
    assert_eq!((&page.draft().yaml, page.draft().selected), (&file, Some(0)));

    page.author(AuthorCommand::Open(DraftSource::File(b"kind: Pod".to_vec())));
    assert!(page.notice.contains("isn't a lesson"), "{}", page.notice);
}

#[test]
fn a_chapter_becomes_a_lesson_with_its_files_tables_and_images() {
    let chapter = "# Colors\n\n![Plan](plan.svg)\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n\
        ```sh\nkubectl apply -f map.yaml\n```\n\n## Clean up\n\n```sh\nkubectl delete cm colors\n```\n\n## Recap\n\nDone.\n";
    let map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: colors}}";
    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    page.drop_folder(&[
        ("one/README.md", chapter),
        ("one/map.yaml", map),
        ("one/plan.svg", "<svg/>"),
        ("README.md", "# A"),
    ]);
    page.pass(300.0);
    page.send(Command::Tutorial(TutorialCommand::Open("app/one/README.md".into())));
    page.author(AuthorCommand::Open(DraftSource::Chapter));

    let draft = page.draft();
    assert_eq!(
        draft.outline[1..],
        ["Colors", "Clean up"].map(|title| (title.into(), "1 check".into()))
    );
    assert!(
        draft
            .rendered
            .iter()
            .any(|block| matches!(block, TextNode::Element(TextElement::Table, _))),
        "{}",
        draft.yaml
    );
    assert!(
        draft.yaml.contains("data:image/svg+xml") && draft.yaml.contains("next: |"),
        "{}",
        draft.yaml
    );
    assert_eq!(authoring::validate(&draft.yaml), []);
}

#[test]
fn a_running_lesson_follows_its_file_in_the_yaml_editor() {
    let file = recording().draft().yaml.clone();
    let mut page = Page::open(Start::File(file.clone()));

    page.author(AuthorCommand::Revise(file.replace("checks:", "chekcs:")));
    assert!(page.applied.1[0].message.contains("chekcs"), "{:?}", page.applied);
    page.author(AuthorCommand::Revise(file.replace("nodes: 3", "nodes: 2")));
    assert!(page.applied.0[0].ends_with("Apply it to start it."), "{:?}", page.applied);

    page.author(AuthorCommand::Revise(file.replace("text: ''", "text: '# New'")));
    let children = vec![TextNode::Text("New".into())];
    let heading = TextNode::Heading { level: 1, anchor: String::new(), children };
    assert_eq!(page.lesson.as_ref().unwrap().steps[0].text, [heading]);
}
