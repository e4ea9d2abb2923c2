//! Checks which of the user's files a link or a run file is said to leave out.

use protocol::{
    Command, EditorReply, Export, FileCommand, LinkCommand, LinkContents, Start, StoredFiles,
    TimeCommand,
};

use crate::tests::page::Page;
use crate::workspace::folder::Revision;

const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";

/// Returns the notices about left-out files, for the open run's file and for the stored run's.
fn notices_of_saving(page: &mut Page) -> [String; 2] {
    page.send(Command::Time(TimeCommand::Keep));
    let stored = LinkCommand::Export(page.fragment.clone(), Box::new(page.stored_files.clone()));
    [LinkCommand::Save, stored].map(|command| {
        page.send(Command::Link(command));
        std::mem::take(&mut page.notice)
    })
}

#[test]
fn a_run_file_is_never_said_to_lack_a_file_of_another_branch() {
    let mut page =
        Page::with_folder(&[("read.txt", "hunter2"), (".env", "A=1"), ("unread.txt", "")]);
    let at = page.at;
    page.pass(1_000.0);
    page.prints("kubectl create configmap a --from-file=app/read.txt --from-file=e=app/.env");

    page.send(Command::Time(TimeCommand::Go { branch: None, at }));
    page.pass(500.0);
    page.prints("kubectl create configmap b");
    page.writes("app/.env", "A=2");

    for notice in notices_of_saving(&mut page) {
        assert!(page.saved.contains("hunter2") && !notice.contains("app/read.txt"), "{notice}");
        assert!(notice.contains("than the editor: app/.env."), "{notice}");
        assert!(notice.contains("no command has read them: app/unread.txt."), "{notice}");
    }
}

#[test]
fn a_file_that_was_applied_in_the_editor_is_not_called_left_out() {
    let mut page = Page::with_folder(&[("secret.yaml", SECRET), ("unread.txt", "")]);
    page.send(Command::Apply { yaml: SECRET.into() });

    let link = page.link_export();
    let review = page.review(link);
    assert_eq!(review.left_out, ["app/unread.txt"]);
    assert_eq!(review.contents.unwrap().files, ["app/secret.yaml"]);

    for notice in notices_of_saving(&mut page) {
        assert!(notice.contains("read them: app/unread.txt."), "{notice}");
    }
}

fn config_map(name: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\ndata:\n  note: plan\n")
}

/// Checks that links and run files call only the `expected` files left out.
#[track_caller]
fn check_left_out(page: &mut Page, expected: &[&str]) {
    page.pass(300.0);
    let own = page.host.state.workspace.own_paths();
    let link = page.link_export();
    let notices = notices_of_saving(page);

    for export in [link, Export::RunFile(page.saved.clone())] {
        let is_link = matches!(export, Export::Link(_));
        let review = page.review(export);
        let LinkContents { files, credentials, .. } = review.contents.unwrap();
        assert!(review.left_out.iter().all(|path| expected.contains(&path.as_str())));
        assert!(!is_link || review.left_out == expected, "{:?}", review.left_out);
        for path in own.iter().filter(|path| !expected.contains(&path.as_str())) {
            assert!(files.contains(path) || credentials.contains(path), "{path}: {files:?}");
        }
    }
    for notice in notices {
        let absent = notice.split_once("lacks these files").map_or("", |(_, rest)| rest);
        let mut named = own.iter().filter(|path| absent.contains(path.as_str()));
        assert!(named.all(|path| expected.contains(&path.as_str())), "{notice}");
    }
}

/// Applies a folder in the editor, with its file `open` in front.
fn with_applied_folder(files: &[(&str, &str)], open: &str) -> Page {
    let mut page = Page::with_folder(files);
    let rendered = page.host.state.workspace.render_folder(open, Revision::First, page.host.run());
    let EditorReply::Rendered { yaml: Some(yaml), .. } = rendered else { panic!("{rendered:?}") };
    page.send(Command::Apply { yaml });
    page.until("the folder is applied", |page| {
        !page.host.run().unwrap().cluster().has_running_commands()
    });
    assert!(page.prints("kubectl get cm -o yaml").contains("plan"));

    let link = page.link_export();
    assert!(!page.review(link).has_untraced_text);
    page
}

#[test]
fn an_applied_folder_is_not_called_left_out_even_after_an_edit() {
    let (a, b) = (config_map("a"), config_map("b"));
    let files = [("a.yaml", a.as_str()), ("b.yaml", &b), ("unread.txt", "")];
    let mut page = with_applied_folder(&files, "app/a.yaml");
    check_left_out(&mut page, &["app/unread.txt"]);

    page.writes("app/b.yaml", "# Nothing\n");
    check_left_out(&mut page, &["app/unread.txt"]);
}

#[test]
fn the_inputs_of_an_applied_chart_are_not_called_left_out() {
    let template = config_map("a").replace("plan", "{{ .Values.note }}");
    let files = [
        ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
        ("templates/a.yaml", &template),
        ("values.yaml", "note: none"),
        ("values-dev.yaml", "note: dev"),
        ("values-prod.yaml", "note: plan"),
    ];
    let mut page = with_applied_folder(&files, "app/values-prod.yaml");
    check_left_out(&mut page, &["app/values-dev.yaml"]);
}

#[test]
fn the_inputs_of_an_applied_kustomization_are_not_called_left_out() {
    let component = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n\
        secretGenerator: [{name: db, envs: [db.txt]}]";
    let files = [
        ("kustomization.yaml", "resources: [a.yaml]\ncomponents: [db]\nnamePrefix: x-"),
        ("a.yaml", &config_map("a")),
        ("db/kustomization.yaml", component),
        ("db/db.txt", "A=hunter2"),
        ("unread.txt", ""),
    ];
    let mut page = with_applied_folder(&files, "app/kustomization.yaml");
    check_left_out(&mut page, &["app/unread.txt"]);
}

#[test]
fn a_pasted_file_and_one_that_was_edited_after_apply_are_not_called_left_out() {
    let mut page = Page::with_folder(&[("pasted.yaml", &config_map("a")), ("unread.txt", "")]);
    page.prints(&format!("kubectl apply -f - <<EOF\n{}EOF", config_map("a")));
    page.file(FileCommand::Add { name: "b.yaml".into(), text: config_map("b") });
    page.send(Command::Apply { yaml: config_map("b") });
    page.writes("b.yaml", &config_map("b").replace("plan", "none"));
    check_left_out(&mut page, &["app/unread.txt"]);
}

/// Checks that the review and the notices don't rule out that a link or run file has `path`.
#[track_caller]
fn check_left_out_unless_applied(page: &mut Page, path: &str) {
    page.pass(300.0);
    let link = page.link_export();
    let review = page.review(link);
    assert!(review.has_untraced_text && review.left_out.contains(&path.into()), "{review:?}");

    for notice in notices_of_saving(page) {
        let (_, paths) = notice.split_once("unless you applied them").expect(&notice);
        assert!(paths.contains(path), "{notice}");
    }
}

#[test]
fn a_file_that_was_edited_beyond_recognition_may_have_been_applied() {
    // A run file would have the draft if its name didn't suggest credentials.
    let mut page = Page::with_folder(&[(".env", &config_map("a"))]);
    page.send(Command::Apply { yaml: config_map("a") });
    page.writes("app/.env", "# Nothing\n");
    check_left_out_unless_applied(&mut page, "app/.env");
}

#[test]
fn the_values_of_a_chart_that_an_earlier_release_rendered_may_have_been_applied() {
    let template = config_map("a").replace("plan", "{{ .Values.note }}");
    for root in ["", "shop/"] {
        let [chart, templates, values] =
            ["Chart.yaml", "templates/a.yaml", "values.yaml"].map(|path| format!("{root}{path}"));
        let mut page = Page::with_folder(&[
            (&chart, "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
            (&templates, &template),
            (&values, "{note: plan}"),
        ]);
        let yaml = format!("---\n# Source: shop/templates/a.yaml\n{}", config_map("a"));
        page.send(Command::Apply { yaml });
        check_left_out_unless_applied(&mut page, &format!("app/{values}"));
    }
}

#[test]
fn the_scenario_that_a_run_starts_with_is_not_called_left_out() {
    let text = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: lab}\nseed: 1\n";
    let mut page = Page::with_files(Start::File(text.into()), StoredFiles::default());
    page.file(FileCommand::Add {
        name: "lab.yaml".into(),
        text: text.replace("seed: 1", "seed: 2"),
    });
    check_left_out(&mut page, &[]);
}
