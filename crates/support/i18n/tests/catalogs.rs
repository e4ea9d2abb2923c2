//! Checks the catalogs in `content/locales` against each other and against the source code.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};

type Names = BTreeSet<String>;

/// What a message refers to.
#[derive(Clone, Default)]
struct References {
    variables: Names,
    messages: Names,
}

/// A use of `t!` or `msg!`.
struct Call {
    file: PathBuf,
    id: String,
    /// `None` for `msg!`, whose arguments are supplied elsewhere.
    args: Option<Names>,
}

#[test]
fn every_message_that_the_code_uses_exists_with_its_arguments() {
    let english = catalog("en");
    let mut problems = Vec::new();
    for Call { file, id, args } in calls() {
        let Some(message) = english.get(&id) else {
            problems.push(format!("{}: no message `{id}`", file.display()));
            continue;
        };
        let wanted = variables(message, &english);
        if let Some(args) = args.filter(|args| *args != wanted) {
            problems.push(format!("{}: `{id}` takes {wanted:?}, not {args:?}", file.display()));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_message_is_used() {
    let english = catalog("en");
    let mut used: Names = calls().into_iter().map(|call| call.id).collect();
    used.extend(english.values().flat_map(|message| message.messages.clone()));
    // Scripts name a message by its ID in quotes.
    let scripts: String = files(&root().join("web"), "js").iter().map(|file| read(file)).collect();
    let is_used = |id: &&String| used.contains(*id) || scripts.contains(&format!("\"{id}\""));
    let unused: Vec<_> = english.keys().filter(|id| !is_used(id)).collect();
    assert!(unused.is_empty(), "unused: {unused:#?}");
}

#[test]
fn german_has_the_same_messages_and_no_other_variables() {
    let (english, german) = (catalog("en"), catalog("de"));
    let mut problems = Vec::new();
    for (id, message) in &english {
        match german.get(id) {
            None => problems.push(format!("`{id}` is not translated")),
            Some(text) if !variables(text, &german).is_subset(&variables(message, &english)) => {
                problems.push(format!("`{id}` uses a variable that the English message lacks"));
            }
            Some(_) => {}
        }
    }
    let extra = german.keys().filter(|id| !english.contains_key(*id));
    problems.extend(extra.map(|id| format!("`{id}` exists only in German")));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn catalog(language: &str) -> BTreeMap<String, References> {
    let mut messages = BTreeMap::new();
    for file in files(&root().join("content/locales").join(language), "ftl") {
        let source = read(&file);
        let resource =
            fluent_syntax::parser::parse_runtime(source.as_str()).unwrap_or_else(|(_, errors)| {
                let line = source[..errors[0].pos.start].lines().count();
                panic!("{}:{line}: {}", file.display(), errors[0])
            });
        for entry in resource.body {
            let Entry::Message(message) = entry else {
                panic!("{}: terms are not supported", file.display())
            };
            let id = message.id.name;
            assert!(message.attributes.is_empty(), "`{id}`: attributes are not supported");
            let mut references = References::default();
            references.pattern(&message.value.expect("a message has a value"));
            assert!(
                messages.insert(id.to_owned(), references).is_none(),
                "`{id}` is defined twice"
            );
        }
    }
    messages
}

/// The variables of a message, including those of the messages that it refers to.
fn variables(message: &References, all: &BTreeMap<String, References>) -> Names {
    let referenced = message
        .messages
        .iter()
        .map(|id| all.get(id).unwrap_or_else(|| panic!("no message `{id}`")));
    referenced.flat_map(|other| variables(other, all)).chain(message.variables.clone()).collect()
}

impl References {
    fn pattern(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { .. } => {}
                PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                    self.inline(inline)
                }
                PatternElement::Placeable {
                    expression: Expression::Select { selector, variants },
                } => {
                    self.inline(selector);
                    variants.iter().for_each(|variant| self.pattern(&variant.value));
                }
            }
        }
    }

    fn inline(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::VariableReference { id } => {
                self.variables.extend([id.name.to_owned()])
            }
            InlineExpression::MessageReference { id, attribute: None } => {
                self.messages.extend([id.name.to_owned()])
            }
            InlineExpression::StringLiteral { .. } | InlineExpression::NumberLiteral { .. } => {}
            other => panic!("not supported: {other:?}"),
        }
    }
}

fn calls() -> Vec<Call> {
    let sources = ["crates", "web/src"].into_iter().flat_map(|dir| files(&root().join(dir), "rs"));
    let mut calls = Vec::new();
    for file in sources.filter(|file| !file.starts_with(root().join("crates/support/i18n"))) {
        let text = read(&file);
        for name in ["t!(", "msg!("] {
            for (at, _) in text.match_indices(name) {
                if text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '_') {
                    continue;
                }
                let rest = text[at + name.len()..].trim_start().strip_prefix('"');
                let Some((id, rest)) = rest.and_then(|rest| rest.split_once('"')) else { continue };
                let args = (name == "t!(").then(|| argument_names(rest));
                calls.push(Call { file: file.clone(), id: id.to_owned(), args });
            }
        }
    }
    calls
}

/// The identifier after each top-level comma, up to the parenthesis that closes the call.
fn argument_names(text: &str) -> Names {
    let (mut names, mut depth, mut in_string, mut escaped) = (Names::new(), 0, false, false);
    for (at, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            '"' => in_string = !in_string,
            _ if in_string => {}
            '(' | '[' | '{' => depth += 1,
            ')' if depth == 0 => break,
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                let name = text[at + 1..]
                    .trim_start()
                    .split(|c: char| !c.is_alphanumeric() && c != '_')
                    .next();
                names.extend(name.filter(|name| !name.is_empty()).map(str::to_owned));
            }
            _ => {}
        }
    }
    names
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

fn files(dir: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(dir).expect("the directory exists") {
        let path = entry.expect("the entry is readable").path();
        if path.is_dir() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|end| end == extension) {
            found.push(path);
        }
    }
    found
}
