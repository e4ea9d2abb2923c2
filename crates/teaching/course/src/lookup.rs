//! Finds the files that a chapter's commands name, if the course has them in another folder.
//!
//! The paths go into the chapter's commands, so the Run buttons, slides and the check enter the same
//! lines, and a replay needs no lookup. A name that could mean two files stays as it's written.

use base::BTreeSet;
use base::path::base_name;
use protocol::{LinkTarget, TextNode, shell_word};

use crate::chapter::leaves;
use crate::commands;
use crate::files::{FileIndex, ancestors, is_among, join, parent};

const SOLUTION_FOLDERS: &str = "done solution solutions solved answer answers final complete";
const FILE_OPTIONS: &str = "-f --filename -k --kustomize --values --from-file --from-env-file \
    --patch-file --cert --key --config";
/// The programs for which those options name a file on the student's machine.
const CLUSTER_TOOLS: &str = "kubectl k helm kind k3d";
/// Programs whose operands must exist already.
const READING_PROGRAMS: &str = "cd cat less more diff sh bash source chmod";

/// Follows a chapter's commands in reading order.
pub(crate) struct Lookup<'a> {
    index: &'a FileIndex<'a>,
    chapter: &'a str,
    /// The files that the text links to, each with the number of command blocks above its link.
    links: Vec<(u32, String)>,
    /// The index of the current block.
    block: u32,
    /// The working directory. `None` once it has left the course's folders.
    directory: Option<String>,
    /// The names of the files and folders that the student may have created by now.
    created: BTreeSet<String>,
    /// Whether commands go to a shell in a container or on a node.
    is_in_shell: bool,
}

impl<'a> Lookup<'a> {
    /// Starts in `folder`, at the top of a chapter.
    pub fn new(
        index: &'a FileIndex<'a>,
        chapter: &'a str,
        folder: &str,
        nodes: &[TextNode],
    ) -> Lookup<'a> {
        let mut links = Vec::new();
        let mut block_count = 0;
        TextNode::visit(nodes, &mut |node| match node {
            TextNode::Commands(_) => block_count += 1,
            TextNode::Link(LinkTarget::File(path), _) if !is_spoiler(path, chapter) => {
                links.push((block_count, path.clone()));
            }
            _ => {}
        });

        let directory = Some(folder.to_owned());
        Lookup {
            index,
            chapter,
            links,
            block: 0,
            directory,
            created: BTreeSet::new(),
            is_in_shell: false,
        }
    }

    /// Returns whether the chapter links to a file of this name.
    pub fn is_linked(&self, name: &str) -> bool {
        self.links.iter().any(|(_, path)| location(name, path).is_some())
    }

    /// Puts the paths into the commands of the chapter's blocks, and lists them in each block.
    pub fn complete(mut self, nodes: &mut [TextNode]) {
        for node in leaves(nodes) {
            match node {
                TextNode::Yaml { file_name: Some(name), .. } => self.note_created(name),
                TextNode::Commands(block) => {
                    self.block = block.index;
                    for command in &mut block.commands {
                        *command = self.complete_line(command, &mut block.found_files);
                    }
                }
                _ => {}
            }
        }
    }

    fn complete_line(&mut self, line: &str, found: &mut Vec<(String, String)>) -> String {
        // Quoted text, here-documents, subshells and comments have other rules, and stay as they are.
        let end = line.find(['\'', '"', '`', '(', '<', '#']).unwrap_or(line.len());
        let (plain, rest) = line.split_at(end);

        let mut completed = String::new();
        for part in plain.split_inclusive(['|', '&', ';']) {
            let command = part.trim_end_matches(['|', '&', ';']);
            completed += &self.complete_command(command, found);
            completed += &part[command.len()..];
        }

        for redirection in line.split('>').skip(1).chain(line.split("tee ").skip(1)) {
            self.note_created(redirection.split_whitespace().next().unwrap_or_default());
        }
        if rest.contains(" cd ") {
            self.directory = None;
        }
        self.is_in_shell |= commands::opens_shell(line);
        completed + rest
    }

    fn complete_command(&mut self, command: &str, found: &mut Vec<(String, String)>) -> String {
        let words = commands::words(command);
        let program = words.first().copied().unwrap_or_default();
        self.is_in_shell &= program != "exit" && !is_among(program, CLUSTER_TOOLS);
        if self.is_in_shell {
            return command.into();
        }

        let edits_link = commands::edited_file(command).is_some_and(|name| self.is_linked(&name));
        let is_reader = edits_link || is_among(program, READING_PROGRAMS);
        let is_tool = is_among(program, CLUSTER_TOOLS) && !words.contains(&"logs");
        let may_create = !is_reader && !is_among(program, "kubectl k helm ls")
            || matches!(words[..], ["helm", "create" | "pull" | "fetch", ..]);

        let mut completed = String::new();
        let mut previous = "";
        let mut last_operand = None;
        let mut has_ended = false;
        for piece in command.split_inclusive(char::is_whitespace) {
            let word = piece.trim_end();
            if word.is_empty() || word == "\\" {
                completed += piece;
                continue;
            }

            has_ended |= word == "--" || word.contains('>');
            let option = word.split_once('=').map_or("", |(option, _)| option);
            let name = word.rsplit('=').next().unwrap_or(word);
            let is_option_value =
                is_among(previous, FILE_OPTIONS) || is_among(option, FILE_OPTIONS);
            let is_operand =
                !has_ended && (is_tool && is_option_value || is_reader && word != program);
            previous = word;

            let path = if is_operand { self.find(name, program == "cd") } else { None };
            if let Some(path) = &path {
                let start = &word[..word.len() - name.len()];
                completed.extend([start, quoted(path).as_str(), &piece[word.len()..]]);
                let entry = (name.to_owned(), path.clone());
                if !found.contains(&entry) {
                    found.push(entry);
                }
            } else {
                completed += piece;
            }

            if is_operand {
                last_operand = Some(path.unwrap_or_else(|| name.to_owned()));
            } else if may_create {
                self.note_created(name);
            }
        }

        if is_among(program, "cd pushd popd") {
            let target = last_operand.and_then(|operand| self.resolve(&operand));
            self.directory = target.filter(|folder| self.index.has_folder(folder));
        }
        completed
    }

    fn note_created(&mut self, path: &str) {
        let path = trimmed(path.trim_matches(['"', '\'', ';'])).trim_end_matches(".git");
        let top = path.split('/').next().unwrap_or_default();
        self.created.extend([top.to_owned(), base_name(path).to_owned()]);
    }

    /// Returns what a relative path means in the course, whether or not that exists.
    fn resolve(&self, name: &str) -> Option<String> {
        if name.starts_with(['/', '~', '-']) {
            return None;
        }
        join(self.directory.as_ref()?, name)
    }

    /// Returns the path from the working directory to a file that isn't where the command says.
    fn find(&self, name: &str, is_folder: bool) -> Option<String> {
        let directory = self.directory.as_ref()?;
        let exists = |path: String| self.index.has_file(&path) || self.index.has_folder(&path);
        if name.starts_with(['/', '~', '-'])
            || self.resolve(name).is_some_and(exists)
            || trimmed(name).split('/').any(|part| self.created.contains(part))
        {
            return None;
        }

        let mut path = self.linked(name).or_else(|| self.nearest(name));
        if path.is_none() && is_folder {
            // The path may start with the folder that the author has cloned the course to.
            path = trimmed(name).split_once('/').map(|(_, inside)| inside);
        }

        let path = path?;
        let is_usable =
            !path.contains(char::is_control) && (!is_folder || self.index.has_folder(path));
        is_usable.then(|| relative(directory, path))
    }

    /// Returns the file of the closest links above the block, or else the only one that a link has.
    fn linked(&self, name: &str) -> Option<&str> {
        let matches =
            || self.links.iter().filter_map(|(block, path)| Some((*block, location(name, path)?)));
        let closest = matches().map(|(block, _)| block).filter(|block| *block <= self.block).max();
        let candidates = matches().filter(|(block, _)| closest.is_none_or(|it| it == *block));
        only(candidates.map(|(_, path)| path))
    }

    /// Returns the only match below the working directory, or below a folder around the chapter.
    fn nearest(&self, name: &str) -> Option<&str> {
        self.directory.as_deref().into_iter().chain(ancestors(self.chapter)).find_map(|folder| {
            let paths = self.index.below(folder).iter().copied();
            let matches = paths.filter_map(|path| location(name, path));
            only(matches.filter(|path| !is_spoiler(path, self.chapter)))
        })
    }
}

/// Returns the file at `path`, or a folder around it, if its path ends with `name`.
pub(crate) fn location<'a>(name: &str, path: &'a str) -> Option<&'a str> {
    let wanted = trimmed(name);
    if name.starts_with('/') || wanted.is_empty() || !path.contains(wanted) {
        return None;
    }

    let start = format!("/{path}/").find(&format!("/{wanted}/"))?;
    Some(&path[..start + wanted.len()])
}

/// Returns a path without its leading `./`, `../` or `~/` and its trailing slash.
pub(crate) fn trimmed(path: &str) -> &str {
    let path = path.trim_start_matches("~/").trim_start_matches("./").trim_start_matches("../");
    path.trim_matches('/')
}

pub(crate) fn is_in_solution(path: &str) -> bool {
    path.split('/').any(|part| is_among(part, SOLUTION_FOLDERS))
}

/// Returns whether a file would do the work that a chapter leaves to the student.
fn is_spoiler(path: &str, chapter: &str) -> bool {
    is_in_solution(path) && !is_in_solution(chapter)
}

/// Returns the first path, unless another one differs from it.
fn only<'a>(mut paths: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let first = paths.next()?;
    paths.all(|path| path == first).then_some(first)
}

/// Returns the way from one of the course's folders to one of its paths.
fn relative(mut folder: &str, path: &str) -> String {
    let mut way = String::new();
    while !folder.is_empty() {
        if let Some(inside) = path.strip_prefix(&format!("{folder}/")) {
            return way + inside;
        }
        way += "../";
        folder = parent(folder);
    }
    way + path
}

/// Returns a relative path as a shell word that can't be taken for an option.
fn quoted(path: &str) -> String {
    if path.starts_with('-') { shell_word(&format!("./{path}")) } else { shell_word(path) }
}
