//! Opens links, and looks at their recipients' files.

use protocol::{Command, FileCommand, LinkCommand, Start, StoredFiles, TimeCommand};

use crate::tests::page::{Page, running};

fn config_map(name: &str, color: &str) -> String {
    format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{color: {color}}}\n"
    )
}

fn apply(page: &mut Page, yaml: String) {
    page.send(Command::Apply { yaml });
    page.pass(200.0);
}

fn opened(fragment: &str) -> Page {
    let mut page = Page::with_files(Start::Share(fragment.into()), StoredFiles::default());
    page.until("the files", |page| page.files.file.is_some());
    page
}

fn recipient(sender: &mut Page) -> Page {
    sender.send(Command::Share { from_start: false });
    opened(&sender.fragment)
}

fn tabs(page: &Page) -> Vec<&str> {
    page.files.tabs.iter().map(|tab| tab.path.as_str()).collect()
}

#[test]
fn the_recipient_gets_the_last_version_of_each_manifest() {
    let mut sender = running();
    for (name, color) in [("wall", "red"), ("door", "blue"), ("wall", "green")] {
        apply(&mut sender, config_map(name, color));
    }

    let mut page = recipient(&mut sender);
    assert_eq!(tabs(&page), ["door.yaml", "wall.yaml"]);
    assert_eq!(page.front().text, config_map("wall", "green"));
    assert!(page.files.tabs.iter().all(|tab| !tab.is_edited));
    assert_eq!(page.host.run().unwrap().live().log().len(), 3);

    assert!(page.prints("ls").contains("door.yaml"));
    page.writes("wall.yaml", &config_map("wall", "white"));
    assert_eq!(page.prints("kubectl apply -f wall.yaml"), "configmap/wall configured\n");
}

#[test]
fn a_reload_keeps_the_recipients_edits_and_adds_no_copy() {
    let mut sender = running();
    apply(&mut sender, config_map("wall", "red"));

    let mut page = recipient(&mut sender);
    page.writes("wall.yaml", &config_map("wall", "white"));
    page.pass(300.0);

    let page = page.reloaded();
    assert_eq!(tabs(&page), ["wall.yaml"]);
    assert_eq!(page.front().text, config_map("wall", "white"));
}

#[test]
fn the_manifests_are_stored_only_once_the_recipient_does_something() {
    let mut sender = running();
    apply(&mut sender, config_map("wall", "red"));

    let mut page = recipient(&mut sender);
    page.pass(1_000.0);
    assert_eq!(page.stored_files.editor.drafts.len(), 0);

    page.prints("kubectl get pods");
    page.pass(1_000.0);
    assert_eq!(page.stored_files.editor.drafts.len(), 1);
}

#[test]
fn a_figure_opens_no_manifest() {
    let mut sender = running();
    apply(&mut sender, config_map("wall", "red"));
    sender.send(Command::Share { from_start: false });

    let stored = StoredFiles { is_for_figure: true, ..StoredFiles::default() };
    let mut page = Page::with_files(Start::Share(sender.fragment), stored);
    page.until("the files", |page| page.files.file.is_some());
    assert!(page.files.tabs.is_empty());
}

/// Returns a page that has applied a file of its own, and the answer to its question.
fn asker_and_answer() -> (Page, String) {
    let mut asker = Page::with_files(Start::Default, StoredFiles::default());
    asker.until("a running cluster", Page::alive);
    asker.file(FileCommand::Add { name: "app.yaml".into(), text: config_map("wall", "red") });
    apply(&mut asker, config_map("wall", "red"));
    asker.send(Command::Link(LinkCommand::Ask { asks: "Why?".into(), about: None }));

    let mut colleague = opened(&asker.fragment);
    apply(&mut colleague, config_map("wall", "white"));
    colleague.send(Command::Link(LinkCommand::Answer { says: "So.".into(), by: String::new() }));

    (asker, colleague.fragment)
}

/// Chooses "Use this version", and checks that the fixed manifest is in front before and after.
#[track_caller]
fn accept_answer(page: &mut Page) {
    page.until("the comparison", |page| page.compared.is_some());
    page.pass(500.0);
    assert_eq!(page.front().text, config_map("wall", "white"));

    let branch = page.question.clone().and_then(|question| question.answer?.branch).unwrap();
    page.send(Command::Time(TimeCommand::Switch(branch)));
    page.send(Command::Link(LinkCommand::Close));
    page.pass(500.0);
    assert_eq!(page.front().text, config_map("wall", "white"));
}

#[test]
fn an_accepted_answer_has_the_fixed_manifest() {
    let mut page = opened(&asker_and_answer().1);
    accept_answer(&mut page);

    assert_eq!(tabs(&page), ["wall.yaml"]);
    assert_eq!(tabs(&page.reloaded()), ["wall.yaml"]);
}

#[test]
fn the_asker_gets_the_fixed_manifest_and_keeps_their_own_file() {
    let (mut asker, answer) = asker_and_answer();
    asker.send(Command::Boot { start: Start::Share(answer) });
    asker.file(FileCommand::Restore(asker.host.state.run_number, StoredFiles::default()));
    accept_answer(&mut asker);

    assert_eq!(tabs(&asker), ["app.yaml", "wall.yaml"]);
    assert_eq!(tabs(&asker.reloaded()), ["app.yaml", "wall.yaml"]);
    assert_eq!(asker.prints("cat app.yaml"), config_map("wall", "red"));
}

#[test]
fn a_scenarios_manifests_stay_hidden() {
    let scenario = format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: x}}\ncluster: {{nodes: 1}}\n\
         manifests: {:?}\ntimeline:\n- at: 1s\n  apply: {:?}\n",
        config_map("start", "red"),
        config_map("fault", "red"),
    );
    let mut sender = Page::with_files(Start::File(scenario), StoredFiles::default());
    let listed = sender.prints("sleep 2; kubectl get configmaps");
    assert!(listed.contains("start") && listed.contains("fault"), "{listed}");
    apply(&mut sender, config_map("wall", "red"));

    assert_eq!(tabs(&recipient(&mut sender)), ["wall.yaml"]);
}
