//! Opens files at every entry point of the page. `orrery`'s tests do the same for the binary.

use protocol::{Command, FileCommand, LinkCommand, StoredFiles, TutorialCommand};

use super::*;
use crate::tests::page::{Page, running};

const EMPTY: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: a}\n\
                     cluster: {nodes: 0, addons: []}\nopens: 1s\n";
const LESSON: &str = "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: a, title: Grüße}\n\
                      cluster: {nodes: 0, addons: []}\nsteps: [{name: a, text: b, checks: [{ran: ls}]}]\n";
const CONFIG_MAP: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  uid: Grüße\n";
const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: []}\n";

fn dropped(bytes: &[u8]) -> Command {
    Command::Import { name: "app.yaml".into(), bytes: bytes.into() }
}

fn pasted(bytes: &[u8]) -> Command {
    Command::Import { name: String::new(), bytes: bytes.into() }
}

fn downloaded(bytes: &[u8]) -> Command {
    let url = "https://a.example/app.yaml".to_owned();
    Command::Open(RemoteFile { address: url.clone(), url, bytes: bytes.into() })
}

fn empty_page() -> Page {
    let mut page = Page::open(Start::File(EMPTY.into()));
    page.pass(10.0);
    page
}

fn ways_to_save(text: &str) -> [Vec<u8>; 6] {
    let windows = text.replace('\n', "\r\n");
    let marked = format!("\u{feff}{windows}");
    [
        text.into(),
        text.replace('\n', "\r").into(),
        windows.chars().map(|c| c as u8).collect(),
        windows.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.into(),
    ]
}

#[test]
fn lessons_and_runs_open_however_they_were_saved_and_wherever_they_enter() {
    let json = manifest::parse(LESSON).unwrap()[0].value.pretty();
    let share = scenario::Share::new(Origin::File(LESSON.into()));
    let fenced_run = format!("```\n{}```\n", Report::of(&share, "dev").unwrap().write());

    let mut page = empty_page();
    for bytes in [LESSON, &json, &fenced_run].into_iter().flat_map(ways_to_save) {
        for entry in [dropped, pasted, downloaded] {
            page.send(entry(&bytes));
            assert_eq!(page.lesson.take().expect(&page.refused).card.title, "Grüße");
        }
    }
}

#[test]
fn every_entry_point_names_the_cause_of_a_refusal() {
    let fenced = format!("```yaml\n{LESSON}```\n");
    let cases: [(&[u8], &str); 6] = [
        (fenced.as_bytes(), "Markdown code fence"),
        (b"\x89PNG\r\n\x1a\n\0\0", "binary data"),
        (b"\xff\xfea\0p", "truncated"),
        (b"# A run of Orrery. Open", "truncated"),
        (b"apiVersion: v1\nitems:\n- metadata: {uid: a}\n", "truncated"),
        (br#"{"apiVersion": "orrery.dev/v1", "metadata": {"name": "a","#, "truncated"),
    ];

    let mut page = empty_page();
    for (bytes, cause) in cases {
        for entry in [dropped, pasted, downloaded] {
            page.refused.clear();
            page.send(entry(bytes));
            assert!(page.refused.contains(cause), "{cause}: {}", page.refused);
        }
    }
    assert_eq!(page.host.boots, 1);
}

#[test]
fn a_handwritten_manifest_opens_in_the_editor() {
    let mut page = running();
    for bytes in ways_to_save(CONFIG_MAP) {
        page.edited.clear();
        page.send(dropped(&bytes));
        assert_eq!((&*page.edited, page.host.boots), (CONFIG_MAP, 1));
    }
}

#[test]
fn an_application_replaces_the_sample_but_never_the_users_work() {
    let mut page = running();
    page.send(dropped(POD.as_bytes()));
    assert!(page.notice.starts_with("The sample application was removed"));
    page.finish("kubectl get deployments -o name");
    assert_eq!((&*page.edited, &*page.terminal), (POD, ""));

    let mut page = running();
    page.finish("kubectl create configmap mine");
    page.send(dropped(POD.as_bytes()));
    assert_eq!((&*page.edited, page.host.boots), (POD, 1));
}

#[test]
fn downloaded_manifests_are_applied_to_an_empty_cluster() {
    let mut page = running();
    page.send(downloaded(CONFIG_MAP.as_bytes()));
    page.pass(100.0);
    assert_eq!((&*page.edited, &*page.applied.0[0]), (CONFIG_MAP, "configmap/a created"));

    page.finish("kubectl get deployments -o name");
    assert_eq!(page.terminal, "");
}

#[test]
fn any_other_local_text_file_opens_in_the_editor() {
    let mut page = running();
    page.send(Command::Import { name: "server.js".into(), bytes: b"listen(80);".to_vec() });
    assert_eq!((page.edited.as_str(), page.refused.as_str()), ("listen(80);", ""));
}

#[test]
fn an_empty_file_gets_a_message() {
    let mut page = empty_page();
    page.send(dropped(b"\xef\xbb\xbf\r\n"));
    assert!(page.refused.starts_with("app.yaml is empty."), "{}", page.refused);
}

#[test]
fn other_downloads_are_refused_and_other_pasted_text_is_ignored() {
    let mut page = running();
    page.send(pasted(b"# A README"));
    assert_eq!(page.refused, "");

    page.send(downloaded(b"# A README"));
    assert!(page.refused.contains("isn't a scenario") && page.alive(), "{}", page.refused);
}

#[test]
fn a_saved_run_opens_even_if_it_is_larger_than_any_manifest() {
    let text = "\0\r\n\u{10ffff}".to_owned() + &"x".repeat(manifest::TEXT_BYTES_MAX);
    let file = cluster::Command::File { name: "large".into(), text: text.into() };
    let mut page = empty_page();
    page.host.run.as_mut().unwrap().cluster_mut().command(file.clone());
    page.send(Command::Link(LinkCommand::Save));

    page.send(dropped(page.saved.as_bytes()));
    page.until("the replay", |page| page.repeated.is_some());
    assert!(page.host.run().unwrap().cluster().log()[0].command == file);
}

const NOTES: &str = "# Grüße\n\nApply this.\n\n```yaml\napiVersion: v1\nkind: Pod\n```\n";

fn page_after(command: Command) -> Page {
    let mut page = Page::with_files(Start::File(EMPTY.into()), StoredFiles::default());
    page.send(command);
    page.pass(300.0);
    page
}

/// Chooses "Read as a tutorial" in the editor.
fn read_as_tutorial(page: &mut Page) {
    assert_eq!(page.contents(), None);
    let path = page.files.file.clone().unwrap().tutorial.expect("the editor offers it");
    page.send(Command::Tutorial(TutorialCommand::Open(path)));
    page.pass(300.0);
}

#[test]
fn markdown_opens_as_a_tutorial_under_a_plain_name_wherever_it_enters() {
    let [utf8, _, windows, _, utf16, _] = ways_to_save(NOTES);
    let url = "https://a.example/raw/?id=7".to_owned();
    let files = vec![("a.txt".into(), base::bytes::text(&utf16)), ("b.yaml".into(), EMPTY.into())];

    for command in [
        pasted(&utf8),
        Command::Import { name: "notes.txt".into(), bytes: windows },
        Command::Open(RemoteFile { address: url.clone(), url, bytes: utf16 }),
        Command::Files(FileCommand::UploadAll(files)),
    ] {
        assert_eq!(page_after(command).contents().unwrap().title, "Grüße");
    }
}

#[test]
fn a_lesson_opens_under_any_name() {
    for name in ["a.md", "a.txt", "a"] {
        let bytes = format!("# My lesson\n{LESSON}").into_bytes();
        assert!(
            page_after(Command::Import { name: name.into(), bytes }).lesson.is_some(),
            "{name}"
        );
    }
}

#[test]
fn unclear_text_in_the_editor_can_be_read_as_a_tutorial() {
    let file = FileCommand::Upload { name: "a.txt".into(), text: "# Fruit\n- apple\n".into() };
    let mut page = page_after(Command::Files(file));
    read_as_tutorial(&mut page);
    assert_eq!(page.contents().unwrap().title, "Fruit");
}

#[test]
fn a_small_course_switches_to_its_manifests_and_back() {
    let files = vec![("lab.txt".into(), NOTES.into()), ("map.yaml".into(), CONFIG_MAP.into())];
    let mut page = page_after(Command::Files(FileCommand::UploadAll(files)));

    page.send(Command::Tutorial(TutorialCommand::OpenInEditor));
    page.pass(300.0);
    assert_eq!(page.files.file.as_ref().unwrap().path, "app/map.yaml");

    read_as_tutorial(&mut page);
    assert_eq!(page.contents().unwrap().progress.chapter, "lab.txt");
}
