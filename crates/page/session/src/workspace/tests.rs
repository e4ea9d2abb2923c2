//! Tests the file tree through the page's protocol.

use protocol::{
    Command, FileCommand, FolderFiles, LessonCommand, LinkCommand, ShownFile, Start, StoredFiles,
    TerminalCommand, TimeCommand,
};

use crate::tests::page::Page;

pub(super) const SCENARIO: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: x}\n\
    cluster: {nodes: 1}\nfiles: {note.txt: \"one\\n\", base/note.txt: \"two\\n\"}\n";
const TEAM: &str = "{apiVersion: v1, kind: Namespace, metadata: {name: team}}";
const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  priority: 0\n  \
    containers:\n  - name: web\n    image: nginx\n";

impl Page {
    pub(crate) fn with_files(start: Start, stored: StoredFiles) -> Page {
        let mut page = Page::open(start);
        page.restore(stored);
        page
    }

    fn restore(&mut self, stored: StoredFiles) {
        self.stored_files = stored.clone();
        self.file(FileCommand::Restore(self.host.boots, stored));
        self.pass(300.0);
    }

    /// Opens what the browser has stored in a new page.
    pub(crate) fn reloaded(&mut self) -> Page {
        self.send(Command::Time(TimeCommand::Keep));
        Page::with_files(Start::Share(self.fragment.clone()), self.stored_files.clone())
    }

    pub(crate) fn file(&mut self, command: FileCommand) {
        self.send(Command::Files(command));
    }

    pub(super) fn front(&self) -> ShownFile {
        self.files.file.clone().unwrap()
    }

    pub(super) fn shows(&mut self, path: &str) -> String {
        self.file(FileCommand::Open(path.into()));
        self.front().text
    }

    pub(crate) fn writes(&mut self, path: &str, text: &str) {
        let before = self.shows(path);
        self.file(FileCommand::Edit { path: path.into(), before, text: text.into(), number: 1 });
    }

    pub(crate) fn prints(&mut self, line: &str) -> &str {
        self.finish(line);
        self.pass(150.0);
        &self.terminal
    }

    pub(crate) fn drop_folder(&mut self, files: &[(&str, &str)]) {
        let files = files.iter().map(|(path, text)| (path.to_string(), text.to_string())).collect();
        self.file(FileCommand::OpenFolder(FolderFiles { name: "app".into(), files }));
    }

    fn has_logged(&self, text: &str) -> bool {
        cluster::write_log(self.host.run().unwrap().live().log()).contains(text)
    }
}

fn scenario() -> Page {
    Page::with_files(Start::File(SCENARIO.into()), StoredFiles::default())
}

fn lesson(name: &str) -> Page {
    Page::with_files(Start::Lesson(name.into()), StoredFiles::default())
}

#[test]
fn a_change_on_either_side_shows_on_the_other() {
    let mut page = scenario();
    assert!(page.prints("cd base; nano note.txt").contains("is open in the editor"));
    assert_eq!(page.front().text, "two\n");

    page.writes("base/note.txt", "three\n");
    assert_eq!(page.prints("cat *"), "three\n");
    page.file(FileCommand::Save("base/note.txt".into()));
    page.prints("echo four > note.txt");
    assert_eq!((page.front().text.as_str(), page.front().has_conflict), ("four\n", false));
}

#[test]
fn a_command_that_overwrites_a_draft_asks() {
    for line in
        ["echo theirs > base/note.txt", "cp note.txt base/", "rm base/note.txt", "rm -r base"]
    {
        let mut page = scenario();
        page.writes("base/note.txt", "mine\n");
        // Neither a rejected apply nor another command counts as saving.
        page.file(FileCommand::Apply("base/note.txt".into()));
        page.prints("ls");
        page.prints(line);
        assert!(page.front().has_conflict, "{line}");
        assert_ne!(page.prints("cat base/note.txt"), "mine\n");
        assert!(page.notice.contains("Choose a version"), "{}", page.notice);

        page.file(FileCommand::KeepDraft("base/note.txt".into()));
        assert_eq!(page.prints("cat base/note.txt"), "mine\n", "{line}");
    }
}

#[test]
fn a_keystroke_that_crosses_a_write_asks() {
    let mut page = scenario();
    let before = page.shows("note.txt");
    page.prints("echo theirs > note.txt");
    page.file(FileCommand::Edit {
        path: "note.txt".into(),
        before,
        text: "mine".into(),
        number: 1,
    });
    assert!(page.front().has_conflict);

    page.file(FileCommand::Discard("note.txt".into()));
    assert_eq!(page.front().text, "theirs\n");
}

#[test]
fn an_added_file_enters_links_only_when_a_command_may_use_it() {
    let mut page = scenario();
    page.file(FileCommand::Add { name: String::new(), text: TEAM.into() });
    page.prints("kubectl get namespaces | grep default");
    assert!(!page.has_logged("team"));

    let line = "kubectl apply -f te";
    let mut copy =
        page.host.state.workspace.for_completion(line, page.host.run().unwrap()).unwrap();
    assert_eq!(copy.complete(line).choices[0].0.trim(), "team.yaml");

    assert!(page.prints("ls").contains("team.yaml") && page.files.tabs[0].is_edited);
    page.prints("sh -c date");
    assert!(!page.has_logged(TEAM) && !page.front().has_conflict);

    assert_eq!(page.prints("kubectl apply -f ./team.yaml"), "namespace/team created\n");
    assert!(!page.files.tabs[0].is_edited);

    page.send(Command::Share { from_start: false });
    let mut other = Page::with_files(Start::Share(page.fragment), StoredFiles::default());
    assert_eq!(other.shows("team.yaml"), TEAM);
}

#[test]
fn tab_completes_paths_in_a_folder_that_no_command_has_used() {
    let mut page = scenario();
    page.drop_folder(&[("deploy.sh", ""), ("k8s/db.yaml", ""), ("k8s/web.yaml", "")]);

    for (line, expected) in [
        ("cd ap", "app/"),
        ("cat app/", "app/deploy.sh app/k8s/"),
        ("kubectl apply -f app/k8s/d", "app/k8s/db.yaml"),
        ("kubectl apply --filename=./app/k", "./app/k8s/"),
        ("./app/dep", "./app/deploy.sh"),
    ] {
        let mut copy =
            page.host.state.workspace.for_completion(line, page.host.run().unwrap()).unwrap();
        let choices: Vec<_> =
            copy.complete(line).choices.into_iter().map(|(text, _)| text).collect();
        assert_eq!(choices.join(" "), expected, "{line}");
    }
}

#[test]
fn added_and_migrated_files_replace_no_other() {
    let legacy_files = vec![("note.txt".into(), "old".into())];
    let stored = StoredFiles { legacy_files, ..StoredFiles::default() };
    let mut page = Page::with_files(Start::File(SCENARIO.into()), stored);
    page.file(FileCommand::Upload {
        name: "note.txt".into(),
        text: base::bytes::text(b"\xff\xfe!\0"),
    });
    assert_eq!(page.prints("cat note.txt note-2.txt note-3.txt"), "one\nold!");
}

#[test]
fn several_dropped_files_all_open_or_are_named() {
    let mut page = Page::with_files(Start::Default, StoredFiles::default());
    page.send(Command::Link(LinkCommand::Save));
    let files = [
        ("team.yaml", TEAM),
        ("run.txt", &page.saved),
        ("pod.yaml", POD),
        ("logo.png", &base::bytes::text(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0")),
        ("server.js", "listen(80);"),
    ];
    let files = files.map(|(name, text)| (name.to_owned(), text.to_owned()));
    page.file(FileCommand::UploadAll(files.to_vec()));

    assert_eq!(
        page.prints("ls").split_whitespace().collect::<Vec<_>>(),
        ["pod.yaml", "server.js", "team.yaml"]
    );
    assert_eq!(page.files.tabs.len(), 3);
    for part in ["run.txt. It's a saved run", "logo.png. It isn't a text file"] {
        assert!(page.notice.contains(part), "{}", page.notice);
    }
}

#[test]
fn drafts_are_restored_with_their_run_and_no_other() {
    let mut page = scenario();
    page.writes("web.yaml", TEAM);
    assert_eq!(page.reloaded().front().text, TEAM);

    let late_answer = FileCommand::Restore(page.host.boots, page.stored_files.clone());
    page.send(Command::Boot { start: Start::File(SCENARIO.into()) });
    page.file(late_answer);
    page.restore(StoredFiles::default());
    assert_eq!(page.files.tabs, []);
    assert!(page.prints("kubectl apply -f web.yaml").contains("does not exist"));
}

#[test]
fn a_run_file_has_the_drafts() {
    let mut page = scenario();
    page.writes("note.txt", "unsaved");
    page.send(Command::Link(LinkCommand::Save));
    assert!(page.saved.contains("unsaved") && !page.has_logged("unsaved"));
}

#[test]
fn a_download_of_a_stored_run_has_its_drafts_but_no_unread_file() {
    let mut page = scenario();
    page.drop_folder(&[(".gitignore", ".env"), (".env", "hunter2"), ("a.yaml", "red\n")]);
    page.prints("cat app/a.yaml");
    page.writes("app/a.yaml", "green\n");
    page.writes("app/.env", "hunter3");
    page.file(FileCommand::Add { name: "own.txt".into(), text: "hunter4".into() });
    page.writes("note.txt", "typed");
    page.send(Command::Time(TimeCommand::Keep));

    let files = Box::new(page.stored_files.clone());
    page.send(Command::Link(LinkCommand::Export(page.fragment.clone(), files)));
    assert!(page.notice.contains("run file") && page.notice.contains("app/.env, own.txt"));
    assert!(!page.saved.contains("hunter"));

    let mut reopened = Page::with_files(Start::File(page.saved), StoredFiles::default());
    assert_eq!(reopened.prints("cat app/a.yaml note.txt"), "green\ntyped");
    assert_eq!(reopened.repeated.unwrap().1, Some(true));
}

#[test]
fn files_and_drafts_rewind_and_stay_with_their_branch() {
    let mut page = scenario();
    let at = page.at;
    page.pass(500.0);
    page.prints("echo later > note.txt");
    page.writes("note.txt", "draft\n");

    page.send(Command::Time(TimeCommand::Go { branch: None, at }));
    page.until("the old text", |page| page.front().text == "one\n" && page.front().is_locked);
    assert_eq!(page.prints("cat note.txt"), "one\n");

    page.writes("team.yaml", TEAM);
    page.prints("kubectl apply -f team.yaml");
    assert_eq!((page.branches.0, page.shows("note.txt").as_str()), (1, "one\n"));

    let mut reloaded = page.reloaded();
    assert_eq!(reloaded.shows("note.txt"), "one\n");
    assert_eq!(reloaded.shows("note.txt.draft"), "draft\n");

    page.send(Command::Time(TimeCommand::Switch(0)));
    assert_eq!(page.shows("note.txt"), "draft\n");
    assert!(page.stored_files.editor.drafts.iter().all(|draft| draft.path != "note.txt.draft"));
}

#[test]
fn a_run_file_has_the_drafts_of_a_used_folder_and_names_what_it_lacks() {
    let mut page = scenario();
    page.drop_folder(&[(".gitignore", ".env"), (".env", "hunter2"), ("a.yaml", "red\n")]);
    page.send(Command::Link(LinkCommand::Save));
    assert!(page.notice.contains("app/a.yaml"), "{}", page.notice);

    page.prints("cat app/a.yaml");
    page.writes("app/a.yaml", "unsaved");
    page.writes("app/.env", "hunter3");
    page.send(Command::Link(LinkCommand::Save));
    assert!(page.saved.contains("unsaved") && !page.saved.contains("hunter"));
    assert!(page.notice.contains("run file") && page.notice.contains("app/.env"));
    assert!(!page.notice.contains("a.yaml"), "{}", page.notice);
}

#[test]
fn a_listed_file_has_its_contents_for_scripts_and_variables() {
    for (setup, line) in [
        ("echo 'for f in *.yaml; do cat $f; done' > all.sh", "sh all.sh"),
        ("f=team.yaml", "cat $f"),
        ("n=team", "cat $n.yaml"),
        ("alias all='cat *.yaml'", "all"),
        ("true", "sh -c 'cat t*'"),
        ("echo team.yaml > list", "cat \"$(cat list)\""),
        ("echo team.yaml > list", "cat list | xargs cat"),
        ("true", "f=team.yaml; cat $f"),
        ("true", "cat $(ls *.yaml)"),
        ("c=cat", "$c $(echo meat.yaml | sed s/meat/team/)"),
        ("ln -s team.yaml link", "cat link"),
        ("n=team", "cp $n.yaml copy; cat copy"),
        ("n=team", "tar cf a.tar $n.yaml; tar xf a.tar -C /tmp; cat /tmp/$n.yaml"),
        ("n=team", "sleep 1; cat < $n.yaml"),
    ] {
        let mut page = scenario();
        page.prints(setup);
        page.file(FileCommand::Add { name: String::new(), text: TEAM.into() });
        for unrelated in ["ls", "g=note.txt; cat $g", "echo $HOME | awk '{print $1}'"] {
            page.prints(unrelated);
            assert!(!page.has_logged(TEAM), "{unrelated}");
        }

        assert_eq!(page.prints(line), TEAM, "{line}");
    }
}

#[test]
fn only_the_private_files_that_a_line_reads_enter_links() {
    let mut page = scenario();
    page.file(FileCommand::Add { name: String::new(), text: TEAM.into() });
    page.file(FileCommand::Add { name: "key.txt".into(), text: "hunter2".into() });

    assert_eq!(page.prints("kubectl apply -f $(ls *.yaml)"), "namespace/team created\n");
    for line in ["kubectl apply -f .", "echo key.txt", "false && cat key.txt", "rm key.txt"] {
        page.prints(line);
        assert!(!page.has_logged("hunter2"), "{line}");
    }
    assert_eq!((page.front().text.as_str(), page.front().has_conflict), ("hunter2", true));
}

#[test]
fn a_private_file_can_be_read_after_a_command_has_waited_for_input() {
    for reader in ["cat $n.yaml", "cp $n.yaml copy", "kubectl apply -f $n.yaml"] {
        let mut page = scenario();
        page.file(FileCommand::Add { name: String::new(), text: TEAM.into() });
        page.run(&format!("read n; {reader}"));
        page.send(Command::Terminal(TerminalCommand::Input { id: 1, text: "team\n".into() }));
        page.until(reader, |page| page.code.is_some());

        assert!(page.code == Some(0) && page.has_logged(TEAM), "{reader}: {}", page.terminal);
    }
}

#[test]
fn undo_keeps_what_was_typed_since() {
    let mut page = scenario();
    page.prints("kubectl create namespace a");
    page.writes("note.txt", "draft\n");
    page.prints("ls");
    page.send(Command::Time(TimeCommand::Undo));
    page.until("the new branch", |page| page.branches.0 == 1);
    assert_eq!(page.prints("cat note.txt"), "draft\n");
}

#[test]
fn vi_writes_only_what_is_saved() {
    let mut page = scenario();
    page.run("vi note.txt && cat note.txt");
    page.pass(3_000.0);
    assert!(page.terminal.ends_with("note.txt is open in the editor.\n"), "{}", page.terminal);

    page.writes("note.txt", "two\n");
    page.file(FileCommand::Save("note.txt".into()));
    page.writes("note.txt", "three\n");
    page.file(FileCommand::Exit("note.txt".into()));
    assert!(page.terminal.ends_with("editor.\ntwo\n"), "{}", page.terminal);
}

#[test]
fn a_folder_is_part_of_the_tree_but_not_of_links_until_it_is_used() {
    let mut page = scenario();
    page.drop_folder(&[(".gitignore", ".env"), (".env", "hunter2"), ("a.yaml", "red\n")]);
    page.writes("app/.env", "hunter3");
    page.file(FileCommand::Save("app/.env".into()));
    page.writes("app/a.yaml", "green\n");
    assert!(page.prints("ls; kubectl get pods -l app=web").contains("app"));
    assert!(!page.has_logged("a.yaml"));

    page.prints("echo blue >> app/a.yaml; rm app/.gitignore");
    page.prints("ls app");
    page.send(Command::Link(LinkCommand::Save));
    assert!(!page.has_logged("hunter"));

    let mut page = page.reloaded();
    assert_eq!(page.front().text, "green\nblue\n");
    assert_eq!(page.prints("cat app/.env"), "hunter3");
}

#[test]
fn opening_a_folder_again_updates_it_unless_it_was_edited() {
    let mut page = scenario();
    for version in ["1", "2"] {
        page.drop_folder(&[("a.yaml", version)]);
        assert_eq!(page.prints("cat app/a.yaml"), version);
    }

    page.writes("app/a.yaml", "mine");
    page.drop_folder(&[("a.yaml", "3")]);
    assert!(page.notice.starts_with("The new files are in app-2."), "{}", page.notice);
    assert_eq!(page.prints("cat app/a.yaml app-2/a.yaml"), "mine3");
}

fn skip(page: &mut Page) {
    page.send(Command::Lesson(LessonCommand::Skip));
    page.pass(300.0);
}

fn tabs(page: &Page) -> Vec<&str> {
    page.files.tabs.iter().map(|tab| tab.path.as_str()).collect()
}

#[test]
fn a_step_opens_its_own_file_beside_the_last_one() {
    let mut page = lesson("self-heal");
    assert!(tabs(&page).is_empty());
    (0..3).for_each(|_| skip(&mut page));
    assert_eq!((tabs(&page), page.front().callouts.len()), (vec!["web.yaml"], 4));

    skip(&mut page);
    assert_eq!((tabs(&page), &*page.front().path), (vec!["web.yaml", "shop.yaml"], "shop.yaml"));
    skip(&mut page);
    assert_eq!(tabs(&page), ["shop.yaml"]);
}

#[test]
fn a_skipped_manifest_is_there_for_the_step_that_changes_it() {
    let mut page = lesson("service");
    (0..3).for_each(|_| skip(&mut page));
    assert_eq!(page.front().path, "storefront.yaml");
    assert!(page.front().text.contains("targetPort: 80"), "{}", page.front().text);
}

/// Only the steps matter here, so they open without being solved.
#[test]
fn in_every_lesson_step_the_learners_file_stays_open() {
    let mut page = scenario();
    for name in scenario::catalog::lesson_names() {
        let lesson = std::rc::Rc::new(scenario::catalog::lesson(name).unwrap());
        let mut session =
            scenario::LessonSession::start(lesson.clone(), base::Instant::START).unwrap();
        page.writes("mine.yaml", "a: 1");
        let mut workspace = page.host.state.workspace.clone();
        workspace.mark_edited("mine.yaml", false);

        for index in 0..lesson.steps.len() {
            let last = workspace.editor.front.clone();
            session.open(index, base::Instant::START);
            let state = session.state(base::Instant::START);
            workspace.follow_step(&state, page.host.run().unwrap());

            assert!(workspace.is_open(&last), "{name}/{} closes {last}", index + 1);
            assert_eq!(workspace.editor.front, state.file.unwrap_or(last), "{name}/{}", index + 1);
        }
    }
}

#[test]
fn reset_step_restores_the_file_on_both_sides() {
    let mut page = lesson("configmap");
    let original = page.shows("config.yaml");
    page.writes("config.yaml", "written");
    page.file(FileCommand::Add { name: "own.txt".into(), text: "mine".into() });
    page.prints("cat own.txt");
    page.writes("config.yaml", "typed");

    page.stored_files = StoredFiles::default();
    page.send(Command::Lesson(LessonCommand::Again));
    assert_eq!(page.prints("cat config.yaml"), original);
    assert_eq!(page.front().text, original);
    assert_eq!(page.reloaded().prints("cat own.txt config.yaml"), format!("mine{original}"));
}

#[test]
fn vim_stays_open_after_a_reload_until_it_exits() {
    let mut page = scenario();
    page.run("vim -c 'd' note.txt");
    page.until("Vim has opened", |page| page.front().program.is_some());
    page.writes("note.txt", "draft\n");

    let mut page = page.reloaded();
    let program = page.front().program.unwrap();
    assert_eq!((program.vim, program.commands.len()), (true, 0));
    assert_eq!(program.command, Some(page.attached[0].id));

    page.file(FileCommand::Save("note.txt".into()));
    page.file(FileCommand::Exit("note.txt".into()));
    assert_eq!(page.prints("cat note.txt"), "draft\n");
    assert_eq!(page.reloaded().front().program, None);
}

#[test]
fn a_lesson_has_vim_keys_only_on_request() {
    let mut page = lesson("configmap");
    for (line, vim) in [
        ("kubectl edit namespace default", false),
        ("vi config.yaml", true),
        ("KUBE_EDITOR=vim kubectl edit namespace default", true),
    ] {
        page.run(line);
        page.until(line, |page| page.front().program.is_some());
        assert_eq!(page.front().program.as_ref().unwrap().vim, vim, "{line}");
        page.file(FileCommand::Exit(page.front().path));
    }
}

#[test]
fn apply_explains_a_mistake_at_the_line_to_fix() {
    let mut page = scenario();
    for exists in [false, true] {
        for (right, wrong, line, advice) in [
            ("priority: 0", "priority:0", 6, "space after the colon"),
            ("  priority", "priority", 6, "Indent this line further"),
            ("- name", "  name", 7, "`containers` is a list"),
            ("kind: Pod", "kind: pod", 2, "Write `Pod`"),
            ("v1", "apps/v1", 1, "`apiVersion: v1`"),
            ("image", "imgae", 9, "Did you mean `image`?"),
            ("    image", "  image", 9, "inside `containers`"),
            ("nginx\n", "nginx\n    nodeName: a", 10, "next to `containers`"),
            ("priority: 0", "priority: '0'", 6, "whole number"),
            ("web\nspec", "web\n  labels:\n    v: 1\nspec", 6, "in quotes"),
            ("web\nspec", "web\n  labels:\n    v:a\nspec", 6, "space after the colon"),
            ("web\nspec", "Web\nspec", 4, "lowercase"),
            ("  name: web\nspec", "name: web\nspec", 4, "inside `metadata`"),
        ] {
            page.send(Command::Apply { yaml: POD.replace(right, wrong) });
            page.pass(100.0);

            let problem = &page.applied.1[0];
            assert!(
                problem.line == line && problem.advice.contains(advice),
                "{exists} {wrong}: {problem:?}"
            );
            assert!(!problem.message.is_empty());
        }
        page.send(Command::Apply { yaml: POD.into() });
    }
}

#[test]
fn a_build_gets_drafts_and_folders_but_no_file_that_it_ignores() {
    let mut page = scenario();
    for (name, text) in [
        ("Dockerfile", "FROM busybox\nCOPY . /app\n"),
        (".dockerignore", "key.txt"),
        ("main.js", "typed"),
        ("key.txt", "hunter2"),
    ] {
        page.file(FileCommand::Add { name: name.into(), text: text.into() });
    }
    page.prints("docker build -t drafts .");
    assert_eq!(page.prints("docker run drafts cat /app/main.js"), "typed");
    assert!(!page.has_logged("hunter2"));

    page.drop_folder(&[
        ("Dockerfile", "FROM busybox\nCOPY src /app\n"),
        ("src/a", "opened "),
        ("src/b", ""),
    ]);
    page.writes("app/src/b", "edited");
    page.prints("docker build -t folder app");
    assert_eq!(page.reloaded().prints("docker run folder cat /app/a /app/b"), "opened edited");
}

#[test]
fn an_object_has_one_file_that_follows_it_unless_edits_would_be_lost() {
    let path = "configmap-paint.yaml";
    let edit = |page: &mut Page| {
        page.file(FileCommand::OpenObject("configmap/default/paint".into()));
        assert_eq!(page.front().path, path);
        page.front().text
    };
    let mut page = scenario();
    page.prints("kubectl create configmap paint --from-literal=color=blue");
    edit(&mut page);

    page.prints("kubectl label configmap paint coat=first");
    let text = edit(&mut page).replace("blue", "green");
    assert!(text.contains("coat: first"), "{text}");

    page.writes(path, &text);
    assert_eq!(edit(&mut page), text);
    assert!(!page.notice.contains("differs"), "{}", page.notice);

    page.prints("kubectl label configmap paint coat=second --overwrite");
    assert_eq!(edit(&mut page), text);
    assert!(page.notice.contains("differs"), "{}", page.notice);

    page.prints("kubectl apply -f configmap-paint.yaml");
    page.prints("kubectl label configmap paint coat=third --overwrite");
    let text = edit(&mut page);
    assert!(text.contains("coat: third") && text.contains("green"), "{text}");
}

#[test]
fn a_rejected_kubectl_edit_reopens_at_its_errors() {
    let mut page = scenario();
    page.run("kubectl edit namespace default");
    page.until("the editor opens", |page| page.files.cursor.is_some());
    let first = page.files.cursor.unwrap();

    let (path, before) = (page.front().path.clone(), page.front().text.clone());
    let text = format!("{before}a: [\n");
    page.file(FileCommand::Edit { path: path.clone(), before, text, number: 1 });
    page.file(FileCommand::Save(path.clone()));
    page.file(FileCommand::Exit(path));
    page.until("it opens again", |page| page.files.cursor.is_some_and(|cursor| cursor != first));
    assert_eq!(page.files.cursor.unwrap().line, 1);
    assert!(page.front().text.contains("syntax error"), "{}", page.front().text);
    page.until("a notice says so", |page| page.notice.starts_with("Your change was rejected."));
}

/// Applies a file with one mistake, and checks the line to which an Edit of `key` moves the cursor.
fn check_cursor(mistake: [&str; 2], edit: fn(String) -> FileCommand, key: &str, expected: &str) {
    const SHOP: &str = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec:\n  \
        selector: {matchLabels: {app: shop}}\n  template:\n    metadata: {labels: {app: shop}}\n    \
        spec:\n      containers:\n      - name: shop\n        image: nginx\n---\n\
        apiVersion: v1\nkind: Service\nmetadata: {name: shop}\nspec:\n  selector: {app: shop}\n  \
        ports:\n  - port: 80\n    targetPort: 80\n";
    let mut page = scenario();
    let text = SHOP.replace(mistake[0], mistake[1]);
    page.file(FileCommand::Add { name: String::new(), text });
    page.prints("kubectl apply -f shop.yaml");
    page.until("a problem", |page| page.problems.total > 0);

    page.file(edit(key.into()));
    let line = page.files.cursor.unwrap().line as usize;
    assert_eq!(page.front().path, "shop.yaml");
    assert_eq!(page.front().text.lines().nth(line - 1).unwrap().trim(), expected);
}

#[test]
fn a_problems_edit_goes_to_the_field_and_an_objects_edit_to_the_object() {
    let (service, deployment) = ("service/default/shop", "deployment/default/shop");
    let port = ["targetPort: 80", "targetPort: 3000"];
    check_cursor(port, FileCommand::OpenProblem, service, "targetPort: 3000");
    check_cursor(port, FileCommand::OpenObject, service, "apiVersion: v1");
    check_cursor(["nginx", "ngnix"], FileCommand::OpenProblem, deployment, "image: ngnix");
}

#[test]
fn edit_returns_to_the_users_unapplied_edits_after_the_object_has_changed() {
    let edit = FileCommand::OpenObject("configmap/default/paint".into());
    let mut page = scenario();
    page.prints("kubectl create configmap paint --from-literal=color=blue --dry-run=client -o yaml > own.yaml");
    page.prints("kubectl apply -f own.yaml");
    page.file(edit.clone());
    let text = page.front().text.replace("blue", "green");
    page.writes("own.yaml", &text);

    page.prints("kubectl label configmap paint coat=first");
    page.file(edit);
    assert_eq!(page.front().text, text);
    assert!(page.notice.starts_with("own.yaml differs"), "{}", page.notice);
}

#[test]
fn typed_text_outlasts_a_scene_under_another_name() {
    let play = |page: &mut Page, scene| {
        let address = protocol::SceneAddress::start_of(scene);
        page.send(Command::Scene(protocol::SceneCommand::Play(address)));
        page.pass(1_000.0);
    };
    let mut page = Page::with_files(Start::Share("#scene/9".into()), StoredFiles::default());
    page.writes("team.yaml", TEAM);

    play(&mut page, 9);
    play(&mut page, 8);
    assert_eq!(page.shows("team.yaml.draft"), TEAM);
    assert_eq!(page.shows("team.yaml"), "");
}
