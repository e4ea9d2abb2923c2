//! Tests of the guide's text and order. Whole pages need stills, so the binary's tests check those.

use std::collections::BTreeSet;

use super::html::{blocks, sentence};
use super::*;

#[track_caller]
fn check(markdown: &str, expected: &str) {
    assert_eq!(blocks(markdown), format!("<p>{expected}</p>"));
}

#[test]
fn markup_stays_text() {
    check("a <b>b</b> `<i>`", "a &lt;b&gt;b&lt;/b&gt; <code>&lt;i&gt;</code>");
    assert_eq!(sentence("<a> `b<` *c* `"), "&lt;a&gt; <code>b&lt;</code> *c* `");
}

#[test]
fn links_lead_to_the_web_or_to_a_chapter() {
    check("[a](https://a.example/?\"b)", r#"<a href="https://a.example/?&quot;b">a</a>"#);
    check("[a](../api-server/)", r#"<a href="../api-server/">a</a>"#);
    for other in ["[a](javascript:b)", "[a](../../b/)", "[a](//b/)", "[a](#b)"] {
        check(other, other);
    }
}

#[test]
fn a_list_keeps_its_second_level() {
    assert_eq!(
        blocks("1. a\n   - b\n     - c\n2. d"),
        r#"<ol start="1"><li>a<ul><li>b</li><li>c</li></ul></li><li>d</li></ol>"#
    );
}

#[test]
fn a_heading_can_have_an_anchor() {
    assert_eq!(blocks("## The chart {#chart}"), r#"<h2 id="chart">The chart</h2>"#);
}

#[test]
fn a_part_keeps_its_color_and_its_formatting() {
    check("[`a` b](#part-2)", r#"<b class="part-2"><code>a</code> b</b>"#);
    check("**[a](#part-1)**", r#"<strong><b class="part-1">a</b></strong>"#);
}

#[test]
fn each_scene_has_one_chapter_on_the_path() {
    let scenes = Scene::lecture().unwrap();
    let entries = Guide::built_in(&scenes).entries;
    let indexes: BTreeSet<_> = entries.iter().map(|entry| entry.index).collect();
    assert_eq!((entries.len(), indexes.len()), (SCENES.len(), SCENES.len()));

    for Entry { scene, index, name, .. } in entries {
        assert_eq!(protocol::chapter_of_lesson(&scene.chapter.lesson), Some(index), "{name}");
        for link in scene.text.split("](../").skip(1) {
            assert!(SCENES.contains(&link.split('/').next().unwrap()), "{name}: {link:.30}");
        }
    }
}

#[test]
fn each_story_has_the_chapter_with_its_files_name_and_a_link() {
    let stories = lessons::stories();
    let mut scenes = Scene::lecture().unwrap();
    scenes.extend(stories.iter().map(|(_, text)| Scene::parse(text).unwrap()));
    let guide = Guide::built_in(&scenes);

    for (index, (name, text)) in (SCENES.len()..).zip(&stories) {
        let (path, _) = guide.story_link(index).expect(name);
        assert!(path.starts_with(&format!("guide/{name}/")), "{path}");
        for link in text.split("](../").skip(1) {
            let target = link.split('/').next().unwrap();
            assert!(guide.entries.iter().any(|entry| entry.name == target), "{name}: {link:.30}");
        }
    }
}

#[test]
fn a_scene_that_does_not_play_is_reported_once() {
    let files = crate::template::FILES.into_iter();
    let files: crate::MemoryFiles =
        files.map(|(path, text)| (path.to_owned(), text.to_owned())).collect();

    let guide = course_guide(&files, |_| Err("too slow".into()));
    assert!(guide.pages.is_empty());
    assert_eq!(guide.notes, ["warning: the guide leaves out a scene in lecture.md: too slow"]);
}

#[test]
fn a_command_in_a_task_can_be_run() {
    let scene = Scene::built_in(protocol::SceneAddress::find("containers").unwrap()).unwrap();
    let task = exercises::task(&scene, scene.chapter.task.as_ref().unwrap());
    assert!(task.contains("ls /app/cart.txt</pre><button"), "{task}");
}
