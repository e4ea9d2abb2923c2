//! Tests of which dropped files enter the run.

use protocol::{Command, FileCommand, LinkCommand, Start};

use super::tests::{CHART, CONFIG_MAP, dropped};
use super::*;
use crate::tests::page::{Page, running};

const PRIVATE: [(&str, &str); 5] = [
    (".gitignore", ".env\nsecrets/\nmy *"),
    (".env", "A=hunter2"),
    ("my values.yaml", ""),
    ("secrets/a", ""),
    ("secrets/b", ""),
];

/// Checks which files the terminal doesn't get for a command line.
#[track_caller]
fn check(files: &[(&str, &str)], line: &str, expected: &[&str]) {
    let cluster = Cluster::new(cluster::Config::default());
    let folder = Folder::from(dropped(files));
    let ignored = folder.ignored(&folder.unused_files(&cluster), line, &cluster);
    let left_out = files.iter().filter(|(path, _)| ignored.contains(&folder.in_home(path)));
    assert_eq!(left_out.map(|(path, _)| *path).collect::<Vec<_>>(), expected, "{line}");
}

#[track_caller]
fn check_rules(rules: &[(&str, &str)], kept: &[&str], left_out: &[&str]) {
    let mut files = rules.to_vec();
    files.extend(kept.iter().chain(left_out).map(|path| (*path, "")));
    check(&files, "helm install a ./shop", left_out);
}

#[test]
fn patterns_follow_git() {
    let rules =
        "\u{feff}*.env\r\n# note\r\n!example.env\r\n/top\r\ntmp/\r\n!tmp/a\r\n**/keys/**/id\r\n";
    for name in [".gitignore", ".helmignore"] {
        let left_out = [".env", "a/b.env", "top", "tmp/a", "keys/id", "a/keys/b/id"];
        check_rules(&[(name, rules)], &["example.env", "a/top", "a/tmp", "monkeys/id"], &left_out);
    }
}

#[test]
fn the_nearest_ignore_file_of_each_kind_decides() {
    let rules =
        [(".gitignore", "*.key"), ("a/.gitignore", "!*.key\n/b"), ("a/.helmignore", "y.key")];
    check_rules(&rules, &["a/x.key", "b"], &["x.key", "a/b", "a/y.key"]);
}

#[test]
fn helm_gets_dependencies_that_only_git_ignores() {
    let rules = [CHART, (".gitignore", "charts/\n*.tgz\n.env"), (".helmignore", "old.tgz")];
    let left_out = ["backup.tgz", "charts/notes", "charts/db/.env", "charts/old.tgz"];
    check_rules(&rules, &["charts/redis.tgz", "charts/db/Chart.yaml"], &left_out);
}

#[test]
fn a_command_gets_only_the_ignored_files_that_it_names() {
    for line in [
        "cat shop/.env",
        "cat ~/shop/secrets/../.env|wc",
        "cd shop && source .env",
        "echo \"$(cat shop/.env)\"",
        "kubectl create secret generic a --from-env-file=shop/.env",
        "kubectl create secret generic a --from-file key=./shop/.env",
        "kubectl exec -i a -- cat <shop/.env",
    ] {
        check(&PRIVATE, line, &["my values.yaml", "secrets/a", "secrets/b"]);
    }
    check(
        &PRIVATE,
        "helm lint shop -f 'shop/my values.yaml',shop/secrets/a",
        &[".env", "secrets/b"],
    );
    check(&PRIVATE, "cd shop; kubectl apply -f secrets", &[".env", "my values.yaml"]);
}

#[test]
fn other_mentions_do_not_count() {
    for line in [
        "cat shop/* shop/.env.example .env other/shop/.env",
        "cd shop; kubectl get secrets",
        "cd shop/secrets; ls .",
        "kubectl exec a -- cat shop/.env",
        "cat a > shop/.env # not shop/secrets",
        "tar cf a.tar --exclude=shop/.env shop",
    ] {
        check(&PRIVATE, line, &[".env", "my values.yaml", "secrets/a", "secrets/b"]);
    }
}

#[test]
fn a_kustomization_names_files_only_when_it_is_built() {
    let files = [
        (".gitignore", ".env"),
        ("base/kustomization.yaml", "secretGenerator: [{name: a, envs: [.env]}]"),
        ("dev/kustomization.yaml", "resources: [../base]"),
        ("prod/kustomization.yaml", "secretGenerator: [{name: b, files: [key=.env]}]"),
        ("base/.env", "A=b"),
        ("prod/.env", "A=c"),
    ];
    check(&files, "kubectl apply -k shop/dev", &["prod/.env"]);
    check(&files, "cd shop/prod; kubectl kustomize", &["base/.env"]);
    check(&files, "grep -r a shop/dev", &["base/.env", "prod/.env"]);
}

#[test]
fn an_archive_follows_its_rules_and_opens_at_an_allowed_file() {
    let files = [(".gitignore", "a.yaml"), (".git/config", ""), ("a.yaml", ""), ("b.yaml", "")];
    let packed = base::bytes::text(&archive::pack("x", &Folder::from(dropped(&files)).files));
    let (folder, first) = Folder::open(dropped(&[("shop.tgz", &packed)])).unwrap();

    assert_eq!(first, "b.yaml");
    let files: Vec<_> = folder.files.iter().map(|(path, text)| (&**path, &**text)).collect();
    check(&files, "ls shop", &[".git/config", "a.yaml"]);
}

#[test]
fn the_editor_renders_an_ignored_manifest_only_while_it_is_open() {
    let manifests = [("templates/a.yaml", CONFIG_MAP), ("templates/local.yaml", CONFIG_MAP)];
    for marker in [CHART, ("README", "")] {
        let files = |rules| dropped(&[marker, manifests[0], manifests[1], (".gitignore", rules)]);
        let mut folder = Folder::from(files(""));
        folder.set_files(Folder::from(files("local.yaml")).files);

        for (path, is_rendered) in [("templates/a.yaml", false), ("templates/local.yaml", true)] {
            let EditorReply::Rendered { yaml, .. } =
                folder.render(path, crate::workspace::folder::Revision::First)
            else {
                panic!("not rendered")
            };
            assert_eq!(yaml.unwrap().contains("local.yaml"), is_rendered, "{path}");
        }
    }
}

#[test]
fn links_and_run_files_have_an_ignored_file_only_after_it_is_named() {
    let mut page = running();
    let folder = dropped(&[CHART, PRIVATE[0], PRIVATE[1]]);
    page.send(Command::Files(FileCommand::OpenFolder(folder)));
    page.send(Command::Files(FileCommand::Open("shop/.env".into())));

    page.finish("helm install a ./shop && cd shop");
    assert!(page.notice.contains("shop/.env"), "{}", page.notice);
    page.send(Command::Link(LinkCommand::Save));
    assert!(page.saved.contains("shop/Chart.yaml") && !page.saved.contains("hunter2"));

    // Ignore rules don't apply to what a link already has.
    page.finish("cat .env");
    page.send(Command::Share { from_start: false });
    let mut recipient = Page::open(Start::Share(page.fragment.clone()));
    recipient.until("the link has opened", |page| page.repeated.is_some());
    recipient.finish("cat ~/shop/.env");
    assert!(recipient.terminal.contains("hunter2"), "{}", recipient.terminal);
}
