//! Approximates the interpreted programs that don't run, given as one-liners or as mounted source files.
//!
//! Known deviations:
//! - A program's port, response, output and exit code are guessed from its plain literals.
//! - JavaScript gets here only if it's described, or for an old submission (`Change::RealPrograms`).

use base::Str;
use base::path::base_name;
use software::file_server;
use software::invocation::{ProcessEnv, ProgramAction, ends, ends_with_note};

use super::context::ImageContext;

const NAMES: &[&str] =
    &["python", "python3", "perl", "node", "ruby", "php", "java", "go", "jshell", "irb", "deno"];

/// Simulates an interpreter that is started with a one-liner or without a program.
pub fn act(
    image_context: &ImageContext,
    name: &str,
    words: &[String],
    is_last: bool,
    process_env: &ProcessEnv<'_>,
) -> Option<ProgramAction> {
    if !NAMES.contains(&name) || !(image_context.image.language || image_context.is_open) {
        return None;
    }
    let first = words.get(1).map(String::as_str);
    if let [_, module, server, rest @ ..] = words
        && module == "-m"
        && server == "http.server"
    {
        let port = rest.iter().find_map(|arg| arg.parse().ok()).unwrap_or(8000);
        return Some(ProgramAction::Serves(Box::new(file_server::python(
            port,
            &image_context.folder,
            words,
        ))));
    }
    let Some(text) = inline_code(words) else {
        // An unknown image's own program can have any name, such as `/usr/local/bin/go`.
        if first.is_none() && is_last && !image_context.image.language {
            return None;
        }

        let asks = ["--version", "-version", "-V", "-v", "-a", "-de0"];
        return first.is_none_or(|first| asks.contains(&first)).then(|| ends(200, "", 0));
    };
    // A one-liner that doesn't end is treated like any other unknown server.
    if keeps_running(text) {
        return None;
    }
    process_env.assume(format!(
        "The simulator doesn't run {name} code, and guesses its output and exit code in container {} from \
         its literals. Shell scripts and Node.js programs do run.",
        image_context.container
    ));
    let note = if image_context.compat.has(compat::Change::RealPrograms) {
        format!(
            "orrery: {name} code isn't run. The output shows only the plain text that it prints.\n"
        )
    } else {
        String::new()
    };
    Some(ends_with_note(200, note.into(), printed(text, image_context), code(text)))
}

/// Returns the program of a one-liner, which follows `-c`, `-r`, `--eval` or a group of options such as `-wle`.
fn inline_code(words: &[String]) -> Option<&str> {
    let name = base_name(words.first()?);
    if !NAMES.contains(&name) {
        return None;
    }
    let options = words[1..].iter().take_while(|word| word.starts_with('-') && *word != "-m");
    let is_inline = |word: &String| match name {
        "python" | "python3" => word.len() <= 3 && word.ends_with('c'),
        "php" => word == "-r",
        "java" | "go" => false,
        _ => word == "--eval" || word.len() <= 5 && word.ends_with(['e', 'E']),
    };
    words.get({ options }.position(is_inline)? + 2).map(String::as_str)
}

/// Guesses whether source code serves requests or loops forever.
fn keeps_running(source: &str) -> bool {
    const ENDLESS: &[&str] = &[
        ".listen(",
        "serve_forever(",
        "setInterval(",
        "while True",
        "while (true)",
        "while(true)",
    ];
    const LEAVES: &[&str] = &["break", "clearInterval(", ".close("];
    let has = |signs: &[&str]| signs.iter().any(|sign| source.contains(sign));
    has(ENDLESS) && !has(LEAVES)
}

/// Extracts the exit code from a call such as `sys.exit(3)`, `SystemExit(2)` or `process.exit(1)`.
fn code(text: &str) -> i32 {
    let rest = text.split("xit(").nth(1).and_then(|rest| rest.split(')').next());
    rest.and_then(|code| code.trim().parse().ok()).unwrap_or(0)
}

/// Returns the string literal that follows one of `words`, if it's the whole value. With `is_lenient`,
/// it may be part of an expression.
fn quoted_after<'t>(text: &'t str, words: &[&str], is_lenient: bool) -> Option<&'t str> {
    let after = |word: &&str| text.find(word).map(|at| &text[at + word.len()..]);
    let value = words.iter().find_map(after)?;
    let quoted = value.trim_start_matches(['(', ' ', 'b', 'f']);
    let quote = quoted.chars().next().filter(|c| matches!(c, '"' | '\'' | '`'))?;
    let (literal, rest) = quoted[1..].split_once(quote).unwrap_or((&quoted[1..], "?"));

    let is_format = value[..value.len() - quoted.len()].contains('f') && literal.contains('{');
    let is_interpolated = is_format || literal.contains('$') || literal.contains("#{");
    let rest = rest.trim_start_matches(", flush=True").trim_start_matches(' ');
    let is_whole = rest.is_empty() || rest.starts_with([')', ';', '\r', '\n']);
    (is_lenient || is_whole && !is_interpolated).then_some(literal)
}

/// Guesses a program's output from the print statements that have no condition and a plain literal.
fn printed(text: &str, image_context: &ImageContext) -> String {
    const WORDS: &[&str] =
        &["print(", "console.log(", "Println(", "println(", "puts ", "echo ", "print ", "say "];
    if !image_context.compat.has(compat::Change::RealPrograms) {
        let literals = text.split(['\n', ';']).filter_map(|line| quoted_after(line, WORDS, true));
        return literals.map(|literal| format!("{literal}\n")).collect();
    }

    let top_level = text.lines().filter(|line| !line.starts_with([' ', '\t']));
    let statements = top_level.flat_map(|line| line.split(';')).map(str::trim);
    let prints =
        statements.filter(|statement| WORDS.iter().any(|word| statement.starts_with(word)));
    let literals = prints.filter_map(|statement| quoted_after(statement, WORDS, false));
    literals.map(|literal| literal.trim_end_matches("\\n").replace("\\n", "\n") + "\n").collect()
}

/// Returns the one-liner or mounted source file that a command line runs, if any.
pub fn source(
    image_context: &ImageContext,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> Option<Str> {
    const ENDS: &[&str] = &[".js", ".mjs", ".ts", ".py", ".rb", ".php", ".go", ".java", ".pl"];
    if let Some(code) = inline_code(words) {
        return Some(code.into());
    }
    let read = |name: &str| {
        let path = if name.starts_with('/') {
            name.into()
        } else {
            format!("{}/{name}", image_context.folder)
        };
        process_env.files.read(&path).filter(|text| !text.is_empty())
    };
    let file = |text: &str| -> Option<Str> {
        let mut names =
            text.split([' ', '"']).filter(|word| ENDS.iter().any(|end| word.ends_with(end)));
        names.find_map(read)
    };
    let starts =
        words.first().is_some_and(|word| matches!(base_name(word), "npm" | "yarn" | "pnpm"));
    file(&words.join(" ")).or_else(|| {
        let package = read("package.json").filter(|_| starts)?;
        file(package.split("\"start\"").nth(1)?)
    })
}

/// Guesses the output of the source file that a command line runs.
pub fn prints(
    image_context: &ImageContext,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> Option<String> {
    source(image_context, words, process_env).map(|text| printed(&text, image_context))
}

/// Returns the log line for a command that would interpret a source file, or an empty string for any other.
pub fn skipped_note(
    image_context: &ImageContext,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> String {
    let name = words.first().map_or("", |word| base_name(word));
    let is_interpreter = NAMES.contains(&name) && words.get(1).is_some_and(|word| word != "build");
    if !image_context.compat.has(compat::Change::RealPrograms)
        || !is_interpreter
        || source(image_context, words, process_env).is_none()
    {
        return String::new();
    }
    format!("orrery: {name} code isn't run.\n")
}

/// Guesses the listening port from source code.
pub fn port(source: &str) -> Option<u16> {
    const WORDS: &[&str] = &["listen(", "PORT ||", "port=", "port = ", "port: ", "\":", "', "];
    let number = |rest: &str| {
        let rest = rest.trim_start();
        let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
        rest[..end].parse().ok().filter(|port| *port > 0)
    };
    WORDS.iter().find_map(|word| source.split(word).skip(1).find_map(number))
}

/// Guesses the HTTP response body from source code: the first string literal that it sends.
pub fn answer(source: &str, image_context: &ImageContext) -> Option<String> {
    const WORDS: &[&str] = &[
        ".end(",
        ".send(",
        "wfile.write(",
        "Fprint(w, ",
        "Fprintf(w, ",
        "Fprintln(w, ",
        "return ",
    ];
    quoted_after(source, WORDS, !image_context.compat.has(compat::Change::RealPrograms))
        .map(|text| text.replace("\\n", "\n"))
}
