//! Tests the tutorial reader through the page's protocol.

use protocol::{
    ChapterText, Command, CommandResult, CourseCheck, FileCommand, Start, StoredFiles, TextNode,
    TutorialCommand, TutorialContents, TutorialMessage,
};

use crate::tests::page::Page;

const SCENARIO: &str =
    "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: x}\ncluster: {nodes: 1}\n";
const CONFIG_MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: colors}}";
const COURSE: [(&str, &str); 5] = [
    ("README.md", "# Bookshop\n\n```sh\nkubectl get nodes\n```\n"),
    (
        "1-config/README.md",
        "# Config\n\n![Plan](plan.svg)\n\n```sh\nkubectl apply -f map.yaml\n```\n",
    ),
    ("1-config/map.yaml", CONFIG_MAP),
    ("1-config/plan.svg", "<svg/>"),
    ("2-pods/README.md", "# Pods\n\n```sh\nkubectl get pod missing\n```\n"),
];

fn open(files: &[(&str, &str)]) -> Page {
    let mut page = Page::with_files(Start::File(SCENARIO.into()), StoredFiles::default());
    page.drop_folder(files);
    page.pass(300.0);
    page
}

impl Page {
    fn read(&mut self, command: TutorialCommand) {
        self.send(Command::Tutorial(command));
        self.pass(20.0);
    }

    fn latest<'a, T>(&'a self, pick: impl Fn(&'a TutorialMessage) -> Option<T>) -> Option<T> {
        self.tutorial.iter().rev().find_map(pick)
    }

    pub(crate) fn contents(&self) -> Option<&TutorialContents> {
        self.latest(|message| match message {
            TutorialMessage::Contents(contents) => Some(contents.as_deref()),
            _ => None,
        })?
    }

    pub(crate) fn chapter(&self) -> &ChapterText {
        let chapter = self.latest(|message| match message {
            TutorialMessage::Chapter(text) => Some(text),
            _ => None,
        });
        chapter.expect("a chapter was sent")
    }

    pub(crate) fn course_check(&self) -> Option<&CourseCheck> {
        self.latest(|message| match message {
            TutorialMessage::Check(check) => Some(check.as_deref()),
            _ => None,
        })?
    }

    /// Runs the last `cd` that the reader asked for, as the page does.
    fn follow_chapter(&mut self) {
        let line = self.latest(|message| match message {
            TutorialMessage::ChangeDirectory(line) => Some(line.clone()),
            _ => None,
        });
        self.prints(&line.expect("a cd was requested"));
    }
}

#[test]
fn a_dropped_course_opens_at_its_first_chapter_without_an_editor() {
    let page = open(&COURSE);

    let contents = page.contents().unwrap();
    let titles: Vec<_> = contents.chapters.iter().map(|entry| entry.title.as_str()).collect();
    assert_eq!(titles, ["Bookshop", "Config", "Pods"]);
    assert_eq!(page.chapter().path, "README.md");
    assert_eq!(page.files.tabs, []);
}

#[test]
fn a_course_that_is_dropped_during_a_lesson_says_how_to_read_it() {
    let mut page = Page::with_files(Start::Lesson("labels".into()), StoredFiles::default());
    page.drop_folder(&COURSE);
    page.pass(300.0);

    assert_eq!(page.contents(), None);
    assert!(page.notice.contains("Read as a tutorial"), "{}", page.notice);

    page.read(TutorialCommand::Open("app/README.md".into()));
    assert_eq!(page.contents().unwrap().title, "Bookshop");
}

#[test]
fn revised_notes_keep_the_cluster_and_other_notes_get_a_new_one() {
    let mut page = Page::with_files(Start::File(SCENARIO.into()), StoredFiles::default());
    let mut check = |name: &str, word: &str, is_new_cluster: bool| {
        page.prints(&format!("kubectl create configmap before-{word}"));
        page.send(Command::Import {
            name: name.into(),
            bytes: format!("# Notes\n\n{word}\n").into(),
        });
        page.pass(300.0);

        let text = TextNode::plain_text(page.chapter().nodes.as_ref().unwrap());
        assert!(text.contains(word), "{text}");
        assert_eq!(!page.prints("kubectl get configmaps").contains(word), is_new_cluster, "{word}");
    };

    check("notes.md", "first", true);
    check("notes.md", "revised", false);
    check("week-2.md", "other", true);
}

#[test]
fn an_application_with_a_readme_opens_as_a_tutorial_only_on_request() {
    let mut page = open(&[COURSE[0], ("map.yaml", CONFIG_MAP)]);
    assert_eq!(page.contents(), None);

    page.read(TutorialCommand::Open("app/README.md".into()));
    assert_eq!(page.contents().unwrap().title, "Bookshop");
}

#[test]
fn a_chapters_commands_run_in_its_directory() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::Finish);
    page.follow_chapter();

    let mut scripts = Vec::new();
    TextNode::visit(page.chapter().nodes.as_ref().unwrap(), &mut |node| {
        if let TextNode::Commands(block) = node {
            scripts.push(block.script.clone());
        }
    });
    assert_eq!(page.prints(&scripts[0]), "configmap/colors created\n");
}

#[test]
fn the_editor_shows_a_courses_file_without_its_folder() {
    let mut page = open(&COURSE);
    page.file(FileCommand::Open("app/1-config/map.yaml".into()));
    assert_eq!(page.files.file.as_ref().unwrap().folder, None);

    page.read(TutorialCommand::Leave);
    assert_eq!(page.files.file.as_ref().unwrap().folder.as_deref(), Some("app"));
}

#[test]
fn an_image_reaches_the_page_as_data() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::Show("1-config/README.md".into()));

    let url = "data:image/svg+xml;base64,PHN2Zy8+";
    let image = TutorialMessage::Image("1-config/plan.svg".into(), url.into());
    assert!(page.tutorial.ends_with(&[image, TutorialMessage::Loaded]));
}

#[test]
fn the_file_list_follows_the_terminal() {
    let mut page = open(&COURSE);
    page.prints("cd app/1-config; rm map.yaml; echo > new.txt");

    let files = &page.contents().unwrap().files;
    assert!(files.contains(&"1-config/new.txt".into()), "{files:?}");
    assert!(!files.contains(&"1-config/map.yaml".into()), "{files:?}");
}

#[test]
fn progress_survives_a_reload_which_leaves_the_terminal_alone() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::Ran(0));
    page.read(TutorialCommand::Finish);

    let reloaded = page.reloaded();
    let progress = &reloaded.contents().unwrap().progress;
    assert_eq!(progress.chapter, "1-config/README.md");
    assert_eq!(progress.finished, ["README.md"]);
    assert_eq!(progress.ran, [("README.md".into(), 0)]);

    let is_cd = |message: &TutorialMessage| matches!(message, TutorialMessage::ChangeDirectory(_));
    assert!(!reloaded.tutorial.iter().any(is_cd));
}

#[test]
fn the_section_survives_a_reload_but_not_a_change_of_chapter() {
    let read = || TutorialCommand::Read { chapter: "README.md".into(), anchor: "setup".into() };
    let mut page = open(&COURSE);
    page.read(read());

    let mut page = page.reloaded();
    assert_eq!(page.contents().unwrap().progress.anchor, "setup");

    page.read(TutorialCommand::Finish);
    page.read(read());
    assert_eq!(page.contents().unwrap().progress.anchor, "");
}

#[test]
fn a_closed_tutorial_stays_closed_and_keeps_its_progress() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::Finish);
    page.read(TutorialCommand::Leave);

    let mut page = page.reloaded();
    assert_eq!(page.contents(), None);

    page.read(TutorialCommand::Open("app/2-pods/README.md".into()));
    assert_eq!(page.contents().unwrap().progress.finished, ["README.md"]);
}

#[test]
fn removing_the_folder_closes_the_tutorial() {
    let mut page = open(&COURSE);
    page.file(FileCommand::RemoveFolder("app".into()));
    page.pass(300.0);
    assert_eq!(page.contents(), None);
}

#[test]
fn a_missing_chapter_is_named() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::Show("gone.md".into()));
    assert_eq!(page.chapter().error.as_deref(), Some("This course has no file named gone.md."));
}

#[test]
fn the_check_plays_the_course_on_another_cluster() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::StartCheck);
    page.until("the check", |page| {
        page.course_check().is_some_and(|check| check.starter.is_some())
    });

    let reports = &page.course_check().unwrap().reports;
    let commands = reports.iter().flat_map(|report| &report.commands);
    let results: Vec<_> = commands.map(|command| command.result).collect();
    assert_eq!(results, [CommandResult::Ran, CommandResult::Ran, CommandResult::Failed]);
    assert!(page.prints("kubectl get configmap colors").contains("NotFound"));
}

#[test]
fn a_course_with_orrery_yml_opens_on_its_own_cluster() {
    let mut page = open(&[COURSE[0], ("orrery.yml", "cluster: {nodes: 0}\ncourse: {title: Shop}")]);
    assert_eq!(page.contents().unwrap().title, "Shop");
    assert!(page.prints("kubectl get nodes -o name").contains("control-plane"));
}

#[test]
fn the_last_chapter_names_the_chapters_and_images_past_the_limits() {
    let text: String = (1..=61).map(|number| format!("![]({number}.svg)\n")).collect();
    let mut names: Vec<String> = (1..=301).map(|number| format!("{number}.md")).collect();
    names.extend((1..=61).map(|number| format!("{number}.svg")));
    let files: Vec<_> = names.iter().map(|name| (name.as_str(), text.as_str())).collect();

    let mut page = open(&files);
    page.read(TutorialCommand::Show("300.md".into()));
    let shown = format!("{:?}", page.chapter().nodes);
    assert!(shown.contains("at most 60 images, so those from 61.svg on"), "{shown}");
    assert!(shown.contains("the limit is 300, so those from 301.md on"), "{shown}");
}

/// Returns the title and the scene of each section that makes a slide.
fn slides(page: &Page) -> Vec<(&str, Option<usize>)> {
    let sections = page.chapter().sections.iter().filter(|section| section.has_content());
    sections.map(|section| (section.title.as_str(), section.scene)).collect()
}

#[test]
fn a_copy_of_the_lecture_keeps_its_scenes_through_edits_and_a_reload() {
    let mut page = open(&COURSE);
    page.prints("kubectl create configmap mine");
    page.read(TutorialCommand::CopyLecture { lecture: 0, title: "Ours".into() });

    let scenes = crate::activity::scene::outlines().unwrap();
    let titles = scenes.iter().map(|scene| scene.title.as_str());
    let mut expected: Vec<_> = titles.zip((0..20).map(Some)).collect();
    assert_eq!(slides(&page), expected);
    assert!(page.chapter().sections.iter().all(|section| !section.has_commands));

    let file = page.files.file.clone().unwrap();
    assert!(scenes[..20].iter().all(|it| file.text.contains(&it.question)));
    let text = file.text.replace("### DaemonSet", "### Our agents").replace("# Ours", "# Week 1");
    page.file(FileCommand::Edit { path: file.path, before: file.text, text, number: 1 });
    page.pass(300.0);

    expected[11].0 = "Our agents";
    assert_eq!(slides(&page), expected);
    assert_eq!(page.contents().unwrap().title, "Week 1");
    assert_eq!(slides(&page.reloaded()), expected);

    assert_eq!(page.prints("kubectl get configmap mine -o name"), "configmap/mine\n");
    assert_eq!(page.prints("cat ~/app/1-config/map.yaml").trim(), CONFIG_MAP);
}

#[test]
fn a_copy_of_the_second_lecture_leaves_that_of_the_first() {
    let mut page = open(&COURSE);
    page.read(TutorialCommand::CopyLecture { lecture: 0, title: "First".into() });
    page.read(TutorialCommand::CopyLecture { lecture: 1, title: "Second".into() });

    let scenes: Vec<_> = slides(&page).into_iter().filter_map(|(_, scene)| scene).collect();
    assert_eq!(scenes, Vec::from_iter(20..28));
    assert!(page.prints("cat ~/lecture/lecture.md").starts_with("# First"));
}

#[test]
fn a_chapters_file_replaces_its_namesake_where_the_terminal_is() {
    let mut page = open(&COURSE);
    page.prints("mkdir work && cd work && echo mine > map.yaml");
    page.file(FileCommand::Replace { name: "map.yaml".into(), text: CONFIG_MAP.into() });

    assert!(page.notice.contains("work/map.yaml.bak"), "{}", page.notice);
    assert!(page.prints("kubectl apply -f map.yaml").contains("configmap/colors created"));
    assert!(page.prints("tr a-z A-Z < map.yaml.bak").contains("MINE"));
}

#[test]
fn a_chapter_names_the_commands_that_the_student_stops() {
    let page = open(&[("a.md", "```sh\nkubectl get pods -w\nsleep 9\n```")]);
    assert_eq!(page.chapter().watches, ["kubectl get pods -w"]);
}

#[test]
fn run_saves_the_file_above_its_block_but_keeps_the_students_version() {
    let text =
        format!("Save as `map.yaml`:\n```yaml\n{CONFIG_MAP}\n```\n`kubectl apply -f map.yaml`");
    let mut page = open(&[("a.md", &text)]);
    page.follow_chapter();

    page.read(TutorialCommand::Ran(0));
    assert!(page.notice.contains("map.yaml"), "{}", page.notice);
    assert!(page.prints("kubectl apply -f map.yaml").contains("configmap/colors created"));

    page.prints("echo mine > map.yaml");
    page.read(TutorialCommand::Ran(0));
    assert!(page.prints("tr a-z A-Z < map.yaml").contains("MINE"));
}
