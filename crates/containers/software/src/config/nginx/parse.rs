//! Parses an nginx configuration and its included files into a tree of directives.

use base::Str;

use crate::invocation::ProcessEnv;

/// The maximum nesting of blocks and included files.
const DEPTH_MAX: usize = 12;
/// The maximum number of files read.
const FILES_MAX: usize = 200;
/// Files that the image has but whose contents change nothing.
const STOCK_INCLUDES: [&str; 5] =
    ["mime.types", "fastcgi_params", "fastcgi.conf", "uwsgi_params", "scgi_params"];
/// The main file of an unknown image.
const ASSUMED_CONFIG: &str = "events {} http { include conf.d/*.conf; }";
const MIME_TYPES: &str = "/etc/nginx/mime.types";
const CONF_D: &str = "/etc/nginx/conf.d";
const TEMPLATES: &str = "/etc/nginx/templates";

/// A directive, with its block if it has one.
#[derive(Debug, Default)]
pub struct Directive {
    /// The name and the arguments.
    pub words: Vec<String>,
    pub block: Option<Vec<Directive>>,
    pub file: Str,
    /// The line on which the directive ends, or its block begins.
    pub line: usize,
    /// Whether the directive comes unchanged from the image.
    pub is_stock: bool,
}

impl Directive {
    /// Formats an error at this directive.
    pub fn error(&self, what: &str) -> String {
        format!("nginx: [emerg] {what} in {}:{}", self.file, self.line)
    }

    /// Returns the directives in its block.
    pub fn children(&self) -> &[Directive] {
        self.block.as_deref().unwrap_or_default()
    }
}

#[derive(Debug, PartialEq)]
enum Token {
    Word(String),
    /// `;`, `{` or `}`.
    Mark(char),
}

/// Reads the configuration that starts at `path`.
pub fn parse(path: &str, process_env: &ProcessEnv<'_>) -> Result<Vec<Directive>, String> {
    let mut reader = Reader { process_env, files_read: 0 };
    let config = reader.file(path, 0);
    config.unwrap_or_else(|| Err(format!("nginx: [emerg] {}", reader.not_found(path))))
}

struct Reader<'a> {
    process_env: &'a ProcessEnv<'a>,
    files_read: usize,
}

impl Reader<'_> {
    /// Fails on a file that can't be read, and returns nginx's error.
    fn not_found(&self, path: &str) -> String {
        self.process_env.fail_on_file(path);
        format!("open() \"{path}\" failed (2: No such file or directory)")
    }

    /// Returns whether a folder is `/etc/nginx`, and a mount hides the image's files in it.
    fn is_hidden(&self, folder: &str) -> bool {
        let files = self.process_env.files;
        folder == "/etc/nginx"
            && files.read(MIME_TYPES).is_none()
            && !files.is_from_image(MIME_TYPES)
    }

    /// Returns a file in `conf.d` that the entrypoint generates from a template.
    fn generated(&self, path: &str) -> Option<Str> {
        let name = path.strip_prefix(CONF_D)?;
        let template = self.process_env.load(&format!("{TEMPLATES}{name}.template"));
        let template = template.filter(|text| !text.is_empty())?;
        let mut text = template.to_string();
        for (name, value) in self.process_env.env.iter().rev() {
            if text.contains(name.as_str()) {
                self.process_env.inputs.note_read(&format!("${name}"));
            }
            text = text.replace(&format!("${{{name}}}"), value).replace(&format!("${name}"), value);
        }
        Some(text.into())
    }

    /// Parses one file. Returns `None` if it doesn't exist.
    fn file(&mut self, path: &str, depth: usize) -> Option<Result<Vec<Directive>, String>> {
        let (files, generated) = (self.process_env.files, self.generated(path));
        let is_stock = generated.is_none() && files.is_from_image(path);
        let mut text = generated.or_else(|| self.process_env.load(path))?;
        if is_stock && depth == 0 && text.is_empty() {
            text = ASSUMED_CONFIG.into();
        }
        self.files_read += 1;
        let place = Directive {
            file: path.into(),
            line: text.matches('\n').count() + 1,
            is_stock,
            ..Directive::default()
        };
        Some(self.block(&mut tokens(&text).into_iter(), &place, depth, false))
    }

    /// Parses directives up to the end of a block, or of the file that `end` describes.
    fn block(
        &mut self,
        tokens: &mut std::vec::IntoIter<(usize, Token)>,
        end: &Directive,
        depth: usize,
        is_nested: bool,
    ) -> Result<Vec<Directive>, String> {
        let mut directives = Vec::new();
        let mut words = Vec::new();
        while let Some((line, token)) = tokens.next() {
            let mark = match token {
                Token::Word(word) => {
                    words.push(word);
                    continue;
                }
                Token::Mark(mark) => mark,
            };

            let words = std::mem::take(&mut words);
            let file = end.file.clone();
            let mut directive =
                Directive { words, block: None, file, line, is_stock: end.is_stock };
            match (mark, &directive.words[..]) {
                _ if depth > DEPTH_MAX || self.files_read > FILES_MAX => {
                    return Err(directive.error("the configuration is nested too deeply"));
                }
                ('}', []) if is_nested => return Ok(directives),
                ('}', _) | (_, []) => {
                    return Err(directive.error(&format!("unexpected \"{mark}\"")));
                }
                (';', [name, _]) if name == "include" => {
                    directives.extend(self.include(&directive, depth + 1)?)
                }
                (';', _) => directives.push(directive),
                (_, [name, ..]) => {
                    directive.block = Some(match name.ends_with("_lua_block") {
                        true => skip_block(tokens),
                        false => self.block(tokens, end, depth + 1, true)?,
                    });
                    directives.push(directive);
                }
            }
        }

        match (words.is_empty(), is_nested) {
            (true, false) => Ok(directives),
            (true, true) => Err(end.error("unexpected end of file, expecting \"}\"")),
            (false, _) => Err(end.error("unexpected end of file, expecting \";\" or \"}\"")),
        }
    }

    fn include(&mut self, directive: &Directive, depth: usize) -> Result<Vec<Directive>, String> {
        let path = shell::files::join("/etc/nginx", &directive.words[1]);
        let (folder, pattern) = path.rsplit_once('/').unwrap_or_default();
        let Some((start, end)) = pattern.split_once('*') else {
            return match self.file(&path, depth) {
                None if STOCK_INCLUDES.contains(&pattern) && !self.is_hidden(folder) => {
                    Ok(Vec::new())
                }
                found => found.unwrap_or_else(|| Err(directive.error(&self.not_found(&path)))),
            };
        };
        let mut names = self.process_env.files.list(folder);
        if folder == CONF_D {
            let templates = self.process_env.files.list(TEMPLATES);
            names.extend(
                templates
                    .iter()
                    .filter_map(|name| Some(name.strip_suffix(".template")?.to_string())),
            );
            base::sort::naturally(&mut names);
            names.dedup();
        }
        let mut directives = Vec::new();
        for name in names.iter().filter(|name| name.starts_with(start) && name.ends_with(end)) {
            directives.extend(
                self.file(&format!("{folder}/{name}"), depth).transpose()?.unwrap_or_default(),
            );
        }
        Ok(directives)
    }
}

/// Skips a block in another language.
fn skip_block(tokens: &mut std::vec::IntoIter<(usize, Token)>) -> Vec<Directive> {
    let mut depth = 1;
    while depth > 0
        && let Some((_, token)) = tokens.next()
    {
        depth += i32::from(token == Token::Mark('{')) - i32::from(token == Token::Mark('}'));
    }
    Vec::new()
}

/// Splits a file into tokens, each with its line number.
fn tokens(text: &str) -> Vec<(usize, Token)> {
    let (mut all, mut word, mut quote, mut line) = (Vec::new(), None::<String>, None, 1);
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let is_variable = c == '{' && word.as_ref().is_some_and(|word| word.ends_with('$'));
        match (quote, c) {
            (_, '\\') => {
                let word = word.get_or_insert_default();
                match chars.next() {
                    Some('n') => word.push('\n'),
                    Some(next @ ('"' | '\'' | '\\')) => word.push(next),
                    next => word.extend(['\\'].into_iter().chain(next)),
                }
            }
            (Some(open), _) if open == c => quote = None,
            (None, '\'' | '"') if word.is_none() => (quote, word) = (Some(c), Some(String::new())),
            (None, '#') if word.is_none() => while chars.next_if(|c| *c != '\n').is_some() {},
            (None, '}') if word.is_none() => all.push((line, Token::Mark(c))),
            (None, _) if c.is_whitespace() || matches!(c, ';' | '{') && !is_variable => {
                all.extend(word.take().map(|word| (line, Token::Word(word))));
                all.extend((!c.is_whitespace()).then_some((line, Token::Mark(c))));
            }
            _ => word.get_or_insert_default().push(c),
        }
        line += usize::from(c == '\n');
    }
    all.extend(word.map(|word| (line, Token::Word(word))));
    all
}

/// Converts the nginx variables in a response into template placeholders.
pub fn template(text: &str) -> Str {
    const VARIABLES: [(&str, &str); 13] = [
        ("hostname", "host"),
        ("request_uri", "path"),
        ("uri", "path"),
        ("host", "server_name"),
        ("http_host", "authority"),
        ("http_upgrade", "Upgrade"),
        ("http_user_agent", "agent"),
        ("proxy_add_x_forwarded_for", "client"),
        ("scheme", "scheme"),
        ("server_port", "server_port"),
        ("remote_addr", "client"),
        ("server_addr", "ip"),
        ("request_method", "method"),
    ];
    let mut text = text.to_string();
    for (variable, placeholder) in VARIABLES {
        text = text.replace(&format!("${variable}"), &format!("{{{{{placeholder}}}}}"));
    }
    text.into()
}
