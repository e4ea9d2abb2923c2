//! The files of a static site.

use course::site::{Listing, OuterRules, Selection};

use crate::files;

#[test]
fn ignored_files_are_not_published() {
    let course = files(&[
        (".gitignore", "*.key\nprivate/\ncharts/\n"),
        (".git/config", ""),
        ("a.key", ""),
        ("a.md", ""),
        ("app/.gitignore", "!demo.key"),
        ("app/.helmignore", "notes.txt"),
        ("app/Chart.yaml", ""),
        ("app/charts/db.tgz", ""),
        ("app/demo.key", ""),
        ("app/notes.txt", ""),
        ("private/a.md", ""),
    ]);
    let selection = Selection::new(&course, &[]);
    assert_eq!(selection.notes(&[]), ["left out (ignored): .git/, a.key, app/notes.txt, private/"]);
    assert_eq!(
        selection.published.join(" "),
        ".gitignore a.md app/.gitignore app/.helmignore app/Chart.yaml app/charts/db.tgz app/demo.key"
    );
}

/// Checks what is published of a course, given the prefix and text of each ignore file above it.
#[track_caller]
fn check_outer(outer: &[(&str, &str)], expected: &str) {
    let course = files(&[(".env", ""), ("a.md", ""), ("lab/.env", ""), ("lab/b.md", "")]);
    let to_rules = |(prefix, text): &(&str, &str)| OuterRules {
        course_prefix: prefix.to_string(),
        text: text.to_string(),
    };
    let outer: Vec<_> = outer.iter().map(to_rules).collect();
    assert_eq!(Selection::new(&course, &outer).published.join(" "), expected);
}

#[test]
fn outer_patterns_are_relative_to_their_own_folder() {
    check_outer(&[("docs/course/", ".env")], "a.md lab/b.md");
    check_outer(&[("docs/course/", "/.env\n/lab\ncourse/a.md")], ".env a.md lab/.env lab/b.md");
    check_outer(&[("docs/course/", "/docs/course/.env\ndocs/**/lab/")], "a.md");
}

#[test]
fn the_nearest_outer_pattern_decides() {
    check_outer(&[("course/", "!course/.env"), ("docs/course/", ".env")], ".env a.md lab/b.md");
    check_outer(&[("course/", ".env"), ("docs/course/", "!.env")], "a.md lab/b.md");
    check_outer(&[("course/", "*\n!*/\n!*.md")], "a.md lab/b.md");
}

#[test]
fn a_course_in_an_ignored_folder_loses_only_what_patterns_name() {
    check_outer(&[("tmp/course/", "/tmp\n.env")], "a.md lab/b.md");
    check_outer(&[("tmp/course/", "*\n.env")], "a.md lab/b.md");
}

#[test]
fn a_hidden_file_gets_a_visible_copy_and_credentials_get_a_warning() {
    let mut listing = Listing::default();
    assert_eq!(listing.add("a.md", b""), ["course/a.md"]);
    assert_eq!(listing.add("app/.env", b""), ["course/app/.env", "course/app/dot-.env"]);

    let warnings = listing.warnings();
    assert!(matches!(&warnings[..], [only] if only.starts_with("warning: app/.env is published")));
}

#[test]
fn the_hash_depends_on_paths_and_contents() {
    let listing = |path: &str, content: &str| {
        let mut listing = Listing::default();
        listing.add(path, content.as_bytes());
        listing.site_files("<script type=\"module\">").unwrap().remove(0).1
    };

    assert!(listing("a.md", "é").ends_with("\"files\":[{\"path\":\"a.md\",\"size\":2}]}\n"));
    assert_eq!(listing("a.md", "x"), listing("a.md", "x"));
    assert_ne!(listing("a.md", "x"), listing("a.md", "y"));
}
