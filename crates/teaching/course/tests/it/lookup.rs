//! The paths that a chapter's commands get for files in other folders.

use protocol::TextNode;

use crate::files;

const PATHS: [&str; 6] = [
    "one/v1/tea.yaml",
    "one/v2/tea.yaml",
    "two/cup.yaml",
    "two/my files/pot.yaml",
    "two/k8s/jar.yaml",
    "solutions/lid.yaml",
];

#[track_caller]
fn check(introduction: &str, script: &str, expected: &str) {
    let text = format!("{introduction}\n\n```sh\n{script}\n```");
    let mut entries = vec![("one/lab.md", text.as_str())];
    entries.extend(PATHS.map(|path| (path, "")));

    let nodes = course::chapter("one/lab.md", &files(&entries)).nodes;
    let Some(TextNode::Commands(block)) = nodes.last() else { panic!("{nodes:?}") };
    assert_eq!(block.commands.join("\n"), expected);
    assert_eq!(block.script, script);
    assert_eq!(block.found_files.is_empty(), script == expected);
}

#[test]
fn the_closest_link_decides() {
    check("[a](v1/tea.yaml)", "k apply -f tea.yaml", "k apply -f one/v1/tea.yaml");
    check("[a](v1/tea.yaml)\n\n`ls -l`\n\n[b](v2/tea.yaml)", "vi tea.yaml", "vi one/v2/tea.yaml");
}

#[test]
fn a_unique_name_needs_no_link() {
    check("", "k apply --filename=./cup.yaml", "k apply --filename=two/cup.yaml");
    check("", "cat pot.yaml | k apply -f -", "cat 'two/my files/pot.yaml' | k apply -f -");
}

#[test]
fn paths_follow_the_working_directory() {
    check("", "cd k8s && cat jar.yaml cup.yaml", "cd two/k8s && cat jar.yaml ../cup.yaml");
}

#[test]
fn doubtful_names_solutions_and_the_students_files_stay() {
    for script in [
        "k apply -f tea.yaml",
        "k apply -f lid.yaml",
        "echo 'a' > cup.yaml\nk apply -f cup.yaml",
        "vi cup.yaml\nk apply -f cup.yaml",
        "mkdir k8s\ncd k8s",
        "cd /tmp\ncat cup.yaml",
        "k logs -f k8s",
        "k exec web -- tail -f cup.yaml",
        "k exec -it web -- sh\ncat cup.yaml",
    ] {
        check("", script, script);
    }
}
