//! The selection, order and titles of chapters.

use course::{Files, MemoryFiles};

use crate::files;

/// Checks the chapters, written as `path=title`.
#[track_caller]
fn check(entries: &[(&str, &str)], expected: &[&str]) {
    let outline = course::outline(&files(entries));
    let chapters = outline.chapters.iter().map(|entry| format!("{}={}", entry.path, entry.title));
    assert_eq!(chapters.collect::<Vec<_>>(), expected);
    assert_eq!(outline.wanted, [""; 0]);
}

#[test]
fn files_are_in_natural_order_without_housekeeping() {
    let paths = [
        "lab10.md",
        "lab2/notes.md",
        "lab2/README.md",
        "README.md",
        "security.md",
        "security.de.md",
        "LICENSE.md",
        "SECURITY.md",
        "CHANGELOG.md",
        "lab-template.md",
        ".github/a.md",
    ];
    check(
        &paths.map(|path| (path, "")),
        &[
            "README.md=Overview",
            "lab2/README.md=Lab2",
            "lab2/notes.md=Notes",
            "lab10.md=Lab10",
            "security.md=Security",
        ],
    );
}

#[test]
fn a_title_is_the_main_heading() {
    check(
        &[("LICENSE.md", "```\n# no\n```\n# 1. The `web` *Pod*")],
        &["LICENSE.md=1. The web Pod"],
    );
    check(&[("02-my_lab.md", "## A\n## B")], &["02-my_lab.md=My lab"]);
}

#[test]
fn the_settings_come_first() {
    let settings = "course: {title: Shop, chapters: [b, {path: a.md, title: Mine}]}";
    let entries =
        [("orrery.yaml", settings), ("a.md", "# A"), ("b/README.md", "# B"), ("c.md", "")];
    check(&entries, &["b/README.md=B", "a.md=Mine"]);
    assert_eq!(course::outline(&files(&entries)).title, "Shop");
}

#[test]
fn a_table_of_contents_selects_and_orders() {
    let with = |name, text| [(name, text), ("docs/a.md", ""), ("docs/b.md", ""), ("docs/c.md", "")];
    let expected = ["docs/b.md=Two", "docs/a.md=One"];
    let steps = r#"{"details": {"steps": [{"title": "Two", "text": "docs/b.md"}, {"title": "One", "text": "docs/a.md"}]}}"#;

    for name in ["SUMMARY.md", "SUMMARY.MD"] {
        check(&with(name, "- [Two](docs/b.md)\n- [One](docs/a.md)"), &expected);
    }
    check(
        &with("mkdocs.yml", "x: !!python/name:a.b\nnav: [{Part: [{Two: b.md}]}, {One: a.md}]"),
        &expected,
    );
    check(&with("index.json", steps), &expected);
    check(
        &with("_data/menu.yml", "[{title: Two, url: /docs/b/}, {title: One, url: a.html}]"),
        &expected,
    );
}

#[test]
fn titles_come_from_the_table_of_contents() {
    let with = |name, text| [(name, text), ("1.md", "# Tea school"), ("2.md", "# Tea shop")];
    check(
        &with("SUMMARY.md", "* [Day 1: Pods](1.md)\n* [Day 2: Services](2.md#top)"),
        &["1.md=Day 1: Pods", "2.md=Day 2: Services"],
    );

    let own_titles = ["README.md=Overview", "1.md=Tea school", "2.md=Tea shop"];
    check(&with("README.md", "- [Slides](1.md)\n- [Slides](2.md)"), &own_titles);
    check(&with("README.md", "Read [this one](1.md) and then [the other](2.md)."), &own_titles);
}

#[test]
fn the_readme_is_a_table_of_contents_if_it_links_to_most_pages() {
    let with = |readme| [("README.md", readme), ("a.md", ""), ("b/README.md", ""), ("c.md", "")];
    check(
        &with("See [C](c.md).\n- [B](b/)\n- [A](./a.md#top)"),
        &["README.md=Overview", "b/README.md=B", "a.md=A", "c.md=C"],
    );
    check(&with("[Last](c.md)"), &["README.md=Overview", "a.md=A", "b/README.md=B", "c.md=C"]);
}

#[test]
fn weights_order_each_folder() {
    check(
        &[
            ("hugo.toml", ""),
            ("README.md", ""),
            ("content/a/_index.md", "---\nweight: 2\n---\nx"),
            ("content/a/a.md", "---\nweight: 10\n---\nx"),
            ("content/a/b.md", "---\nweight: 1\n---\nx"),
            ("content/b.md", "+++\nweight = 1\n+++\nx"),
            ("content/c.md", "---\ndraft: true\n---\nx"),
        ],
        &["content/b.md=B", "content/a/_index.md=A", "content/a/b.md=B", "content/a/a.md=A"],
    );
}

fn many_pages(count: usize, list: &str) -> MemoryFiles {
    let pages = (0..count).map(|number| (format!("slides/p{number}.md"), String::new()));
    pages.chain([("slides/deck.yml".to_owned(), list.to_owned())]).collect()
}

#[test]
fn a_large_course_uses_a_yaml_list_or_is_cut_off() {
    let list = "content: [p9.md, [p8.md, p7.md, p6.md, p5.md, p4.md, p3.md, p2.md]]";
    let chapters = course::outline(&many_pages(50, list)).chapters;
    assert_eq!((chapters.len(), chapters[0].path.as_str()), (8, "slides/p9.md"));
    assert_eq!(course::outline(&many_pages(400, "")).chapters.len(), 300);
}

/// A course of which only some files have been downloaded.
struct Partial(MemoryFiles, Vec<String>);

impl Files for Partial {
    fn paths(&self) -> &[String] {
        self.0.paths()
    }

    fn read(&self, path: &str) -> Option<String> {
        self.0.read(path).filter(|_| self.1.iter().any(|downloaded| downloaded == path))
    }
}

#[test]
fn only_the_files_that_decide_the_outline_are_wanted() {
    let readme = "Install k3d, and run k3d.\n- [Start](setup.md)\n- [Pods](b.md)";
    let all = files(&[
        ("README.md", readme),
        ("b.md", "{{< include \"c.txt\" >}}"),
        ("c.txt", ""),
        ("setup.md", ""),
    ]);
    let mut course = Partial(all, Vec::new());

    assert_eq!(course::outline(&course).wanted, ["README.md", "setup.md"]);
    course.1 = vec!["README.md".into(), "setup.md".into()];
    let outline = course::outline(&course);
    assert_eq!((outline.wanted.len(), outline.chapters[2].title.as_str()), (0, "Pods"));

    course.1.push("b.md".into());
    assert_eq!(course::chapter("b.md", &course).wanted, ["c.txt"]);
}

#[test]
fn a_file_that_a_deck_imports_is_not_a_chapter() {
    let importing = |title: &str, file: &str| format!("# {title}\n\n---\nsrc: {file}\n---\n");
    let deck = importing("Talk", "./pages/a.md");
    let part = importing("A", "b.md");
    let entries = [
        ("lab.md", "# Lab"),
        ("pages/a.md", &*part),
        ("pages/b.md", "```sh\nkubectl get pods\n```"),
        ("slides.md", &*deck),
    ];
    check(&entries, &["lab.md=Lab", "slides.md=Talk"]);
    assert_eq!(course::Outline::unlisted(&files(&entries)), [""; 0]);

    let wanted = course::outline(&Partial(files(&entries), Vec::new())).wanted;
    assert!(wanted.contains(&"slides.md".to_owned()), "{wanted:?}");

    check(&[("a.md", &*part), ("b.md", &*importing("B", "a.md"))], &["a.md=A"]);
}

#[test]
fn chapters_are_wanted_if_nothing_else_decides_the_cluster() {
    let wanted = |settings| {
        let all = files(&[("README.md", ""), ("a.md", ""), ("orrery.yaml", settings)]);
        course::outline(&Partial(all, vec!["README.md".into(), "orrery.yaml".into()])).wanted
    };
    assert_eq!(wanted(""), ["a.md"]);
    assert_eq!(wanted("cluster: {nodes: 1}"), [""; 0]);
}

#[test]
fn a_site_may_be_in_the_subfolder_that_has_most_pages() {
    check(
        &[
            ("README.md", ""),
            ("www/config.toml", ""),
            ("www/content/a.md", "---\nweight: 2\n---\nx"),
            ("www/content/b.md", "---\nweight: 1\n---\nx"),
        ],
        &["www/content/b.md=B", "www/content/a.md=A"],
    );

    let paths = ["app/README.md", "docs/_config.yml", "docs/_docs/a.md", "docs/_posts/b.md"];
    check(&paths.map(|path| (path, "")), &["docs/_docs/a.md=A"]);
}

/// Checks the order of the chapters. Every path in `expected` is an empty file, unless `entries` has it.
#[track_caller]
fn check_order(entries: &[(&str, &str)], expected: &str) {
    let mut all: Vec<(&str, &str)> = expected.split(' ').map(|path| (path, "")).collect();
    all.retain(|(path, _)| entries.iter().all(|(other, _)| other != path));
    all.extend(entries);

    let chapters = course::outline(&files(&all)).chapters;
    let paths: Vec<&str> = chapters.iter().map(|entry| entry.path.as_str()).collect();
    assert_eq!(paths.join(" "), expected);
}

#[test]
fn numbers_sort_however_they_are_written() {
    check_order(&[], "Day01/a.md day-2/a.md Day_10/a.md");
    check_order(&[], "1-pods.md 1.2-labels.md 1.10-probes.md 2-jobs.md 2a-cron.md");
    check_order(&[], "part-i.md part-iv.md part-v.md part-ix.md");
    check_order(&[], "one-pods.md two-jobs.md three-helm.md four-rbac.md");
    check_order(&[], "a.pods.md h.helm.md i.crd.md j.jobs.md");
}

#[test]
fn unnumbered_pages_sort_by_their_titles_or_their_stage() {
    let titled = [("pods.md", "# Lab 1: Pods"), ("jobs.md", "# Lab 2"), ("helm.md", "# Lab 10")];
    check_order(&titled, "setup.md pods.md jobs.md helm.md faq.md");
    check_order(&[], "setup/a.md labs/1.md advanced/1.md cleanup.md");
}

#[test]
fn a_readme_does_not_reorder_or_hide_numbered_labs() {
    let readme = "- [4](x/04-d/)\n- [1](x/01-a/)\n- [Notes](notes.md)\n- [3](x/03-c/)";
    check_order(
        &[("README.md", readme)],
        "README.md x/README.md x/01-a/README.md x/02-b/README.md x/03-c/README.md x/04-d/README.md notes.md",
    );

    let readme = "- [P](k8s-pods.md)\n- <a href='k8s-jobs.md'>J</a>\n- [H](helm)";
    check_order(
        &[("README.md", readme)],
        "README.md k8s-pods.md k8s-jobs.md helm/text.md extra.md",
    );
}

#[test]
fn a_folder_is_ordered_by_its_own_page() {
    let list = ("labs/README.md", "1. [P](pods.md)\n2. [J](jobs.md)\n3. [H](helm.md)");
    check_order(
        &[list],
        "README.md labs/README.md labs/pods.md labs/jobs.md labs/helm.md labs/a.md",
    );
}

#[test]
fn the_navigation_of_a_site_does_not_hide_labs() {
    let site = ("mkdocs.yml", "nav: [index.md, lab3.md, lab1.md]");
    let solution = ("labs/pods.solution.md", "```\nkubectl get pods\n```");
    let draft = ("docs/draft.md", "```\n$ kubectl get pods\n```");
    check_order(
        &[site, solution, draft],
        "docs/index.md docs/lab3.md docs/lab1.md docs/lab2.md labs/pods.md",
    );

    let messages =
        course::Outline::unlisted(&files(&[site, solution, draft, ("docs/index.md", "")]));
    assert!(messages[0].contains("table of contents doesn't have them: docs/draft.md."));
    assert!(messages[1].contains("solutions or hints: labs/pods.solution.md."));
}

#[test]
fn docusaurus_has_sidebars_and_categories() {
    let site = ("docusaurus.config.js", "");
    let sidebar = ("sidebars.js", "const sidebars = {main: ['pods', {items: ['more/jobs']}]};");
    check_order(&[site, sidebar], "docs/pods.md docs/01-more/jobs.md");

    let categories =
        [("docs/a/_category_.json", "{\"position\": 2}"), ("docs/b/_category_.yml", "position: 1")];
    let pages = [("docs/a/x.md", "x"), ("docs/b/x.md", "x")];
    check_order(&[&[site][..], &categories, &pages].concat(), "docs/b/x.md docs/a/x.md");
}

#[test]
fn a_built_site_knows_the_titles_of_unopened_chapters() {
    let entries = [
        ("README.md", "- [1](a.md)\n- [2](b.md)"),
        ("a.md", "# Pods & 100% | more"),
        ("b.md", "# Jobs"),
    ];
    let mut listing = course::site::Listing::default();
    for (path, text) in entries {
        listing.add(path, text.as_bytes());
    }
    let json = listing.site_files("<script type=\"module\">").unwrap().remove(0).1;
    let json = manifest::parse(&json).unwrap().remove(0).value;

    let name = course::Outline::INFERENCES_FILE;
    let mut all = files(&entries);
    all.add(name, Ok(json.get("inferences").unwrap().as_str().unwrap().into()));
    let chapters = course::outline(&Partial(all, vec!["README.md".into(), name.into()])).chapters;
    assert_eq!([&chapters[1].title, &chapters[2].title], ["Pods & 100% | more", "Jobs"]);
}

#[test]
fn unnumbered_siblings_follow_a_directory_tree() {
    let tree = "```\n└── labs/\n    ├── pods/   # first\n    ├── jobs/\n    └── helm.md\n```";
    check_order(&[("README.md", tree)], "README.md labs/pods/a.md labs/jobs/a.md labs/helm.md");

    let sorted = "```\n├── advanced\n├── pods\n└── setup\n```";
    check_order(&[("README.md", sorted)], "README.md setup/a.md pods/a.md advanced/a.md");
}

#[test]
fn unnumbered_siblings_follow_their_pointers_to_the_next() {
    let pages = [
        ("pods/README.md", "Proceed to the `jobs/` lab."),
        ("jobs/README.md", "[Back](../pods/)\n## Next\n\n[Charts](../helm/README.md)"),
    ];
    check_order(&pages, "pods/README.md jobs/README.md helm/README.md");

    let circle = [("a.md", "Next: c.md"), ("c.md", "Next: b.md"), ("b.md", "Next: c.md")];
    check_order(&circle, "a.md c.md b.md");
}

#[test]
fn an_entry_of_a_list_beats_an_earlier_link_in_a_sentence() {
    let readme = "1. We end with [charts](helm.md).\n\n# Labs\n- [P](pods.md)\n- [J](jobs.md)\n- [H](helm.md)";
    check_order(&[("README.md", readme)], "README.md pods.md jobs.md helm.md");
}
