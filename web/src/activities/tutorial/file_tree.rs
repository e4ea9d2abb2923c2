//! The tutorial's Files tab. Only the open directories are rendered, so any repository fits.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::{FileCommand, TutorialContents};
use yew::prelude::*;

use super::ChapterLink;
use crate::page::Bus;
use crate::places::files::edit_file;

/// Properties of [`FileTree`].
#[derive(Clone, PartialEq, Properties)]
pub struct FileTreeProps {
    /// The course.
    pub contents: Rc<TutorialContents>,
    /// The directory that is open at first.
    pub directory: String,
    /// Called when a Markdown file is chosen.
    pub onnavigate: Callback<ChapterLink>,
    /// Called when another file opens in the editor.
    pub onopen: Callback<()>,
}

/// A visible row of the tree. A directory's path ends with a slash.
type Row<'a> = &'a str;

/// Renders the tree.
#[component]
pub fn FileTree(props: &FileTreeProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let open = use_state(|| {
        let directory = format!("{}/", props.directory);
        ancestors(&directory).map(String::from).collect::<BTreeSet<_>>()
    });

    let row = |path: Row<'_>| {
        let is_directory = path.ends_with('/');
        let onclick = if is_directory {
            let (open, path) = (open.clone(), path.to_owned());
            Callback::from(move |_| open.set(&*open ^ &BTreeSet::from([path.clone()])))
        } else if path.ends_with(".md") || props.contents.chapters.iter().any(|it| it.path == path)
        {
            let place = (path.to_owned(), String::new());
            props.onnavigate.reform(move |_| place.clone())
        } else {
            let file = format!("{}/{path}", props.contents.progress.folder);
            let (edit, onopen) = (edit_file(&bus, FileCommand::Open(file)), props.onopen.clone());
            Callback::from(move |event| {
                edit.emit(event);
                onopen.emit(());
            })
        };

        let trimmed = path.trim_end_matches('/');
        let name = trimmed.rsplit('/').next().unwrap_or(trimmed);
        html! {
            <li key={path} style={format!("--depth:{}", trimmed.matches('/').count())}>
                <button type="button" title={trimmed.to_owned()} aria-expanded={is_directory.then(|| open.contains(path).to_string())} {onclick}>
                    <span>{ name }</span>
                </button>
            </li>
        }
    };

    html! { <ul class="file-tree">{ for rows(&props.contents.files, &open).into_iter().map(row) }</ul> }
}

/// Returns the directories that contain a path, outermost first, each with its trailing slash.
fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(index, _)| &path[..=index])
}

/// Returns the visible rows for sorted paths.
fn rows<'a>(paths: &'a [String], open: &BTreeSet<String>) -> Vec<Row<'a>> {
    let mut rows = Vec::new();
    let mut listed = BTreeSet::new();

    for path in paths {
        for row in ancestors(path).chain([path.as_str()]) {
            if listed.insert(row) {
                rows.push(row);
            }
            if !open.contains(row) {
                break;
            }
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_the_entries_of_open_directories() {
        let paths =
            ["README.md", "a/b/c.yaml", "a/b/d.yaml", "a/e.yaml", "f/g.yaml"].map(String::from);
        let open = BTreeSet::from(["a/".to_owned()]);
        assert_eq!(rows(&paths, &open), ["README.md", "a/", "a/b/", "a/e.yaml", "f/"]);
    }
}
