//! Splits a script that hasn't run into its simple commands and their words.
//!
//! Nothing is expanded, and the grammar isn't checked: `do` and `NAME=value` are ordinary words. The
//! text from an unfinished quote or substitution on is ignored.

use std::ops::Range;

use base::BTreeMap;

use super::{Lexer, Raw, Token, is_name};

/// The reserved words that a command can follow.
const LEADING_WORDS: [&str; 9] = ["if", "then", "elif", "else", "while", "until", "do", "!", "{"];

/// The text between two operators, such as `|`, `&&` or a line break.
#[derive(Clone, Debug, Default)]
pub struct SourceCommand {
    /// The words, without the redirections.
    pub words: Vec<SourceWord>,
    /// Each redirection's operator and target. For `<<`, the target's text is the here-document.
    pub redirects: Vec<(&'static str, SourceWord)>,
    /// The bodies of its here-documents, as they were written.
    pub here_documents: Vec<String>,
    /// Whether a pipe leads to it from the previous command.
    pub reads_pipe: bool,
    /// The scripts of its command and process substitutions.
    substitutions: Vec<String>,
}

/// A word of a [`SourceCommand`].
#[derive(Clone, Debug)]
pub struct SourceWord {
    /// The word without its quotes. An expansion appears as `$NAME` or `$(SCRIPT)`.
    pub text: String,
    /// The bytes that it occupies in the script, with its quotes.
    pub range: Range<usize>,
}

impl SourceCommand {
    /// Returns the program and its arguments, without the reserved words and assignments before them.
    pub fn arguments(&self) -> &[SourceWord] {
        let prefix = self.words.iter().take_while(|word| {
            LEADING_WORDS.contains(&word.text.as_str())
                || word.text.split_once('=').is_some_and(|(name, _)| is_name(name))
        });
        &self.words[prefix.count()..]
    }
}

/// Returns the commands of a script, without those in substitutions.
pub fn commands(script: &str) -> Vec<SourceCommand> {
    let mut commands = Vec::new();
    let mut command = SourceCommand::default();
    let mut redirect = None;
    let mut bodies = BTreeMap::new();
    for (index, (token, range)) in tokens(script, &mut bodies).into_iter().enumerate() {
        command.here_documents.extend(bodies.remove(&index));
        match token {
            // A pipeline can continue on the next line.
            Token::Op("\n") if command.words.is_empty() && command.redirects.is_empty() => {
                redirect = None;
            }
            Token::Op("|" | "|&") => {
                commands.push(std::mem::take(&mut command));
                command.reads_pipe = true;
                redirect = None;
            }
            Token::Op(_) | Token::Sum(_) => {
                commands.push(std::mem::take(&mut command));
                redirect = None;
            }
            Token::Redirect(_, operator) => redirect = Some(operator),
            Token::Word(pieces) => {
                let text = unquoted(&pieces, &mut command.substitutions);
                let word = SourceWord { text, range };
                match redirect.take() {
                    Some(operator) => command.redirects.push((operator, word)),
                    None => command.words.push(word),
                }
            }
        }
    }

    commands.push(command);
    commands.retain(|command| !command.words.is_empty() || !command.redirects.is_empty());
    commands
}

/// Like [`commands`], but each is followed by those in its substitutions. Their ranges refer to the
/// text of the substitution.
pub fn all_commands(script: &str) -> Vec<SourceCommand> {
    let mut all = Vec::new();
    for mut command in commands(script) {
        let substitutions = std::mem::take(&mut command.substitutions);
        all.push(command);
        all.extend(substitutions.iter().flat_map(|script| all_commands(script)));
    }
    all
}

/// Returns the tokens up to the first error, each with its bytes. Adds the here-documents to `bodies`,
/// by the index of their token.
fn tokens(script: &str, bodies: &mut BTreeMap<usize, String>) -> Vec<(Token, Range<usize>)> {
    let offsets: Vec<usize> = script.char_indices().map(|(offset, _)| offset).collect();
    let offset_of = |index: usize| offsets.get(index).copied().unwrap_or(script.len());

    let mut lexer = Lexer::new(script);
    let mut tokens = Vec::new();
    let mut ranges = Vec::new();
    loop {
        lexer.space();
        let start = lexer.at;
        let result = if lexer.eat("\n") {
            tokens.push(Token::Op("\n"));
            bodies.extend(pending_bodies(&mut lexer));
            lexer.read_here(&mut tokens)
        } else {
            lexer.token(&mut tokens, &mut Vec::new())
        };

        if result.is_err() || lexer.at == start {
            return tokens.into_iter().zip(ranges).collect();
        }
        ranges.resize(tokens.len(), offset_of(start)..offset_of(lexer.at));
    }
}

/// Returns the here-documents that the lexer reads next, each with the index of its token.
fn pending_bodies(lexer: &mut Lexer) -> Vec<(usize, String)> {
    let start = lexer.at;
    let documents = std::mem::take(&mut lexer.here);
    let bodies = documents.iter().map_while(|it| Some((it.token, lexer.here_body(it).ok()?)));
    let bodies = bodies.collect();

    lexer.at = start;
    lexer.here = documents;
    bodies
}

/// Returns the text of a word, and collects the scripts of its substitutions.
fn unquoted(pieces: &[Raw], substitutions: &mut Vec<String>) -> String {
    let mut text = String::new();
    for piece in pieces {
        match piece {
            Raw::Text(literal, _) => text += literal,
            Raw::Var(variable) => {
                text.extend(["$", &variable.name]);
                text += &unquoted(&variable.args.concat(), substitutions);
            }
            Raw::Command(script, _) | Raw::File(script) => {
                text.extend(["$(", script, ")"]);
                substitutions.push(script.clone());
            }
            Raw::Sum(pieces) => text.extend(["$((", &unquoted(pieces, substitutions), "))"]),
            Raw::List(words) => text += &unquoted(&words.concat(), substitutions),
        }
    }
    text
}
