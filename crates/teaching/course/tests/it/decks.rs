//! The slides and speaker notes of decks for Marp, reveal.js, remark and Slidev.

use protocol::{ChapterSection, SCENES, TextNode};

use crate::{files, render};

const MARP: &str = "---\nmarp: true\n---\n";
const SLIDEV: &str = "---\ntheme: default\nmdc: true\n---\n";

fn chapter(text: &str) -> course::Chapter {
    let more = "# X\n---\n# Y\n---\n# Z";
    course::chapter(
        "a.md",
        &files(&[("a.md", text), ("more.md", more), ("p.png", ""), ("p 2.png", "")]),
    )
}

fn words(nodes: &[TextNode]) -> String {
    let mut words = Vec::new();
    TextNode::visit(nodes, &mut |node| match node {
        TextNode::Text(text) | TextNode::Code(text) | TextNode::CodeBlock(text) => {
            words.extend(text.split_whitespace())
        }
        TextNode::Commands(_) => words.push("RUN"),
        TextNode::Image(..) => words.push("IMAGE"),
        _ => {}
    });
    words.join(" ")
}

/// Checks the words of each slide, with its notes in parentheses.
#[track_caller]
fn check(text: &str, expected: &str) {
    for text in [text.to_owned(), format!("\u{feff}{}", text.replace('\n', "\r\n"))] {
        let chapter = chapter(&text);
        let slide = |section: &ChapterSection| {
            format!("{} ({})", words(&chapter.nodes[section.text.clone()]), words(&section.notes))
        };
        let slides: Vec<String> = chapter.sections.iter().map(slide).collect();
        assert_eq!(slides.join(" | ").replace(" ()", ""), expected);
        assert!(course::is_deck(&text));
    }
}

#[test]
fn marp_has_notes_in_comments() {
    check(
        &format!("{MARP}<!-- _class: lead -->\n# <!-- fit --> A\n<!-- a\n---\nb -->\n***\nNote: c"),
        "A (a b) | Note: c",
    );
    check(
        &format!("{MARP}A\n---\n- a\n---\n<style>\n\nb {{}}\n</style>\n![bg fit](p.png)"),
        "A a | IMAGE",
    );
    check("<!-- headingDivider: 2 -->\n# A\n## B\n### C\n---\n## D", "A | B C | D");
    check("\n---\nmarp: true\nfooter: a: b\n---\n# A", "A");
}

#[test]
fn reveal_has_vertical_slides_and_two_kinds_of_notes() {
    check(
        "# A\nNote: a\n\nb\n\n---\n# B\n\n----\nc\n\nNotes:\n# d\n\n--\n# E",
        "A (a b) | B | c (d) | E",
    );
    check("# A\n<aside class='notes'>\n\n    a\n</aside>\nb\n\n---\nc", "A b (a) | c");
    check(
        "---\nseparator: <!--n-->\nnotesSeparator: '^Say:'\n---\na\nSay: b\n<!--n-->\nc",
        "a (b) | c",
    );
    check("# A\nNote: a\n\n\n\n# B\nNote: b\n\n\n\n# C", "A (a) | B (b) | C");
    check("# A\n---\n<!-- .slide: data-visibility=\"hidden\" -->\n# B\n---\n# C", "A | C");
}

#[test]
fn reveal_leaves_out_a_hidden_section_with_the_slides_inside_it() {
    let hidden = "<section data-visibility=\"hidden\"><section>b</section>\n<section>c</section>";
    check(&format!("<section>a</section>{hidden}</section>\n<section>d</section>"), "a | d");
}

#[test]
fn reveal_has_slides_in_script_templates() {
    let slide = |text| {
        format!(
            "<section data-markdown>\n<script type=\"text/template\">\n{text}\n</script>\n</section>\n"
        )
    };
    check(&(slide("# A\nNote: a") + &slide("b<script>c()</script>")), "A (a) | b");
}

#[test]
fn declared_separators_are_regular_expressions() {
    check(
        "---\nnotesSeparator: '^[Ss]peaker:'\n---\nNote: a\nSpeaker: b\n---\nc",
        "Note: a (b) | c",
    );
    check("---\nseparator: \"^\\\\n={3,}\\\\n\"\n---\na\n\n=====\nb\n\n---\nc", "a | b c");
    check("---\nverticalSeparator: ^--\n---\na\n\n---\nb\n--\nc", "a | b | c");
    check("---\nseparator: \\n\\n\\n\n---\na\n\nb\n\n\nc", "a b | c");
}

#[test]
fn reveal_md_has_a_file_of_settings() {
    let text = "---\nslides: true\n---\n# A\nSay: a\n\n---\n# B";
    let files = files(&[("talk/a.md", text), ("reveal-md.json", r#"{"notesSeparator": "^Say:"}"#)]);
    assert_eq!(words(&course::chapter("talk/a.md", &files).sections[0].notes), "a");
}

#[test]
fn slidev_hides_a_slide_for_any_value_that_javascript_takes_for_true() {
    let slides =
        ["disabled: True", "hide: yes", "hide: false"].map(|it| format!("---\n{it}\n---\nb\n"));
    check(&format!("{SLIDEV}a\n{}", slides.concat()), "a | b");
    check(
        "# A\n\n---\n\n```yaml\nhide: true\n```\nb\n\n---\n\n```yaml\nlayout: end\n```\nc",
        "A | c",
    );
}

/// Checks the setting that a deck's only warning names, above its first slide.
#[track_caller]
fn check_warning(text: &str, setting: &str) {
    let chapter = chapter(text);
    let [warning] = &chapter.omissions[..] else { panic!("{:?}", chapter.omissions) };
    assert!(warning.contains(setting), "{warning}");
    assert!(chapter.nodes[..chapter.sections[0].text.start].contains(&course::notice(warning)));
}

#[test]
fn a_setting_that_may_hide_something_but_has_no_effect_gets_a_warning() {
    check_warning("---\nnotesSeparator: '^(?=Say)'\n---\n# A", "notesSeparator");
    check_warning(
        "---\nslides: true\nplugin:\n  separator_notes: Say\n---\n# A",
        "separator_notes",
    );
    check_warning(&format!("{MARP}<!-- _hide: true -->\n# A"), "_hide");
    check_warning(&format!("{SLIDEV}# A\n---\nhidden: true\n---\n# B"), "hidden");
    check_warning(
        "<section data-markdown data-separator-notes=\"^Say\">a</section>",
        "data-separator",
    );
    assert!(chapter(&format!("{SLIDEV}# A\n---\nhideInToc: true\n---\n# B")).omissions.is_empty());
}

#[test]
fn remark_has_increments_templates_and_classes() {
    check(
        "class: center\n# A\n???\na\n--\nb .red[c [d]] `.e[0]`\n---\nexclude: true\nf",
        "A b c [d] .e[0] (a)",
    );
    check(
        "layout: true\n# T\n---\nname: n\na\n---\nlayout: false\nb\n---\ntemplate: n\nc",
        "T a | b | T a c",
    );
    check("---\nclass: center\n#A\n---\n.small[```go\nb\n```]\n???\nc", "A | b (c)");
}

#[test]
fn slidev_has_front_matter_slots_and_components() {
    check(
        "# A\n---\nlayout: two-cols\n---\na\n::right::\nb\n<!-- c -->\n---\nhide: true\n---\nd",
        "A | a b (c)",
    );
    check(
        &format!(
            "{SLIDEV}<div\n  @click=\"a > b\">\n  <v-clicks>\n\n    - **a** <pod> <mdi:up/>\n  </v-clicks>\n</div>"
        ),
        "a <pod>",
    );
    check(&format!("{SLIDEV}# A\n---\nsrc: ./more.md#2-3\n---\n\n---\n# B"), "A | Y | Z | B");
}

/// Checks what a slide of Slidev shows, and that the deck imports the file `s/a.yaml`.
#[track_caller]
fn check_snippet(slide: &str, expected: &str) {
    let text = format!("{SLIDEV}{slide}\n");
    let files = files(&[("a.md", text.as_str()), ("s/a.yaml", "a:\n  b: c\n")]);
    assert_eq!(render(&course::chapter("a.md", &files).nodes), expected);
    assert_eq!(course::import_paths("a.md", &files), ["s/a.yaml"]);
}

#[test]
fn slidev_imports_code_without_a_space_and_inside_magic_move() {
    check_snippet("<<< @/s/a.yaml", "Yaml()");
    check_snippet("<<<@/s/a.yaml yaml{all|2}{lines:true}", "Yaml()");
    check_snippet("````md magic-move\n<<< @/s/a.yaml yaml{1}\n<<<@/s/a.yaml\n````", "Yaml()Yaml()");
}

#[test]
fn the_title_of_a_snippet_names_its_file() {
    check_snippet("<<<@/s/a.yaml yaml[values.yaml]{all}", "Yaml(values.yaml)");
}

#[test]
fn slidev_finds_a_picture_in_the_public_folder() {
    for address in ["/p.png", "./p.png"] {
        let text = format!("---\ntheme: default\nmdc: true\nimage: {address}\n---\n# A");
        let chapter =
            course::chapter("a.md", &files(&[("a.md", text.as_str()), ("public/p.png", "")]));
        assert!(render(&chapter.nodes).contains("![](file public/p.png)"), "{address}");
    }
}

#[test]
fn code_has_no_separators_or_notes() {
    check(
        &format!("{MARP}```go\n---\n<!-- a -->\n```\n`<!--`\n\n---\nb"),
        "--- <!-- a --> <!-- | b",
    );
}

#[test]
fn what_a_slide_leaves_open_ends_with_it() {
    check(&format!("{MARP}<b>a\n<!-- b\n\n---\n```go\nc\n<!-- d -->\n---\ne"), "a (b) | c (d) | e");
}

#[test]
fn a_transcript_keeps_its_order() {
    let code = "$ ls\na\n$ pwd\n/b";
    let nodes = chapter(&format!("{MARP}```sh\n{code}\n```")).nodes;
    assert!(matches!(&nodes[..], [TextNode::Commands(block)] if block.source == code));
}

#[test]
fn lenient_markup_is_not_printed() {
    check(&format!("{MARP}- a {{% fragment %}}\n\n![](p 2.png)"), "a IMAGE");
}

#[test]
fn links_are_defined_for_all_slides() {
    check(&format!("{MARP}![][p]\n\n---\na\n\n[p]: p.png"), "IMAGE | a");
}

#[test]
fn commands_in_notes_are_no_steps() {
    let text = "# A\nNote:\n```sh\nkubectl get pods\n```\n---\n# B";
    check(text, "A (RUN) | B");

    let chapter = chapter(text);
    assert!(!chapter.sections[0].has_commands && chapter.sections[0].command_step.is_none());
    assert!(render(&chapter.nodes).contains("Details(Notes: Run("));
}

#[test]
fn a_scene_comment_belongs_to_its_slide() {
    let text = format!("{MARP}<!-- scene: job -->\n# A\n## B\n---\n<!-- scene: etcd -->\nc");
    check(&text, "A B | c");

    let scenes = chapter(&text).sections.into_iter().map(|it| SCENES[it.scene.unwrap()]);
    assert_eq!(scenes.collect::<Vec<_>>(), ["job", "etcd"]);
}

#[test]
fn long_slides_with_notes_are_a_deck() {
    let slide = format!("# A\n{}\nNote: private\n\n---\n", "- point\n".repeat(60));
    assert!(course::is_deck(&slide.repeat(3)));
}

#[test]
fn ordinary_notes_are_no_deck() {
    for text in [
        "# A\na\n## B\nNote: b\n\n---\n## C\nc\n## D\nd",
        "A\n---\na\n\nB\n---\nb\n\nC\n---\nc\n\nD\n---\nd",
        "---\nslides: false\n---\n# A\n---\n# B\n---\n# C\n---\n# D",
        &"## Step\n```sh\nls\n```\n\n---\n".repeat(6),
        &"apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n---\n".repeat(6),
    ] {
        assert!(!course::is_deck(text), "{text}");
    }
}

#[test]
fn a_deck_has_limits() {
    let slides = format!("{MARP}{}", "# A\n---\n".repeat(2_100));
    assert!(chapter(&slides).omissions[0].contains("several decks"));
    assert!(!chapter(&format!("{SLIDEV}# A\n---\nsrc: a.md\n---\n")).omissions.is_empty());
}

#[test]
fn an_image_keeps_its_size() {
    for (text, size) in [
        ("<img src=p.png width=\"106px\">", "Width(106)"),
        ("<img src=p.png style='border: 0; height: 2em'>", "Height(32)"),
        ("![w:300](p.png)", "Width(300)"),
        ("![:scale 50%](p.png)", "Percent(50)"),
    ] {
        assert_eq!(
            render(&chapter(text).nodes),
            format!("Paragraph(Sized({size})(![](file p.png)))")
        );
    }
}
