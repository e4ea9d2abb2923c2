//! Approximates interpreted programs, given as one-liners or as mounted source files.
//!
//! Known deviations:
//! - Source code is not executed. Its port, response and output are guessed from its literals.

use base::Str;

use super::context::{Act, ImageContext, ProcessEnv, base_name, ends};
use super::file_server;

/// Simulates an interpreter that is started with a one-liner or without a program.
pub fn act(
    image_context: &ImageContext,
    name: &str,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> Option<Act> {
    const NAMES: &[&str] = &[
        "python", "python3", "perl", "node", "ruby", "php", "java", "go", "jshell", "irb", "deno",
    ];
    if !NAMES.contains(&name) || !(image_context.image.language || image_context.is_open) {
        return None;
    }
    let first = words.get(1).map(String::as_str);
    if let [_, module, server, rest @ ..] = words
        && module == "-m"
        && server == "http.server"
    {
        let port = rest.iter().find_map(|arg| arg.parse().ok()).unwrap_or(8000);
        return Some(Act::Serves(Box::new(file_server::python(
            port,
            &image_context.folder,
            words,
        ))));
    }
    let text = words[1..].join(" ");
    if name == "perl" && text.contains("bpi(") {
        let digits = text.split("bpi(").nth(1)?.split(')').next()?.trim().parse().unwrap_or(100);
        return Some(ends(5_000, format!("{}\n", pi(digits)), 0));
    }
    let short = matches!(
        first,
        None | Some(
            "-c" | "-e"
                | "-r"
                | "-wle"
                | "-le"
                | "-E"
                | "--version"
                | "-version"
                | "-V"
                | "-v"
                | "-a"
                | "-de0"
        )
    );
    if short && words.len() > 2 {
        process_env.assume(format!(
            "The simulator doesn't run {name} code, and guesses its output and exit code in container {} from \
             its literals. A shell script does run.",
            image_context.container
        ));
    }
    short.then(|| ends(200, printed(&text), code(&text)))
}

/// Extracts the exit code from a call such as `sys.exit(3)` or `process.exit(1)`.
fn code(text: &str) -> i32 {
    let rest = text.split("exit(").nth(1).and_then(|rest| rest.split(')').next());
    rest.and_then(|code| code.trim().parse().ok()).unwrap_or(0)
}

/// Returns the string literal that follows one of `words`.
fn quoted_after<'t>(text: &'t str, words: &[&str]) -> Option<&'t str> {
    let after = |word: &&str| text.find(word).map(|at| &text[at + word.len()..]);
    let rest = words.iter().find_map(after)?.trim_start_matches(['(', ' ', 'b', 'f']);
    let quote = rest.chars().next().filter(|c| matches!(c, '"' | '\'' | '`'))?;
    rest[1..].split(quote).next()
}

/// Guesses a program's output from the string literals in its print calls.
fn printed(text: &str) -> String {
    const WORDS: &[&str] =
        &["print(", "console.log(", "Println(", "println(", "puts ", "echo ", "print ", "say "];
    let lines = text.split(['\n', ';']).filter_map(|line| quoted_after(line, WORDS));
    lines.map(|text| format!("{text}\n")).collect()
}

/// Returns the mounted source file that a command line runs, if any.
pub fn source(
    image_context: &ImageContext,
    words: &[String],
    process_env: &ProcessEnv<'_>,
) -> Option<Str> {
    const ENDS: &[&str] = &[".js", ".mjs", ".ts", ".py", ".rb", ".php", ".go", ".java", ".pl"];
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
    source(image_context, words, process_env).map(|text| printed(&text))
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
pub fn answer(source: &str) -> Option<String> {
    const WORDS: &[&str] = &[
        ".end(",
        ".send(",
        "wfile.write(",
        "Fprint(w, ",
        "Fprintf(w, ",
        "Fprintln(w, ",
        "return ",
    ];
    quoted_after(source, WORDS).map(|text| text.replace("\\n", "\n"))
}

/// Computes the first digits of pi with the Rabinowitz-Wagon spigot algorithm.
fn pi(digits: usize) -> String {
    let digits = digits.clamp(2, 4_000);
    let len = digits * 10 / 3 + 2;
    let mut cells = vec![2i64; len];
    let mut out = String::new();
    let (mut nines, mut held) = (0, None::<i64>);
    let mut put = |digit: i64| out.push(char::from(b'0' + digit.rem_euclid(10) as u8));
    for _ in 0..=digits {
        let mut carry = 0;
        for i in (0..len).rev() {
            let value = cells[i] * 10 + carry * (i as i64 + 1);
            let base = if i == 0 { 10 } else { 2 * i as i64 + 1 };
            cells[i] = value % base;
            carry = value / base;
        }
        match carry {
            9 => nines += 1,
            10 => {
                put(held.unwrap_or(0) + 1);
                (0..nines).for_each(|_| put(0));
                (nines, held) = (0, Some(0));
            }
            digit => {
                if let Some(held) = held {
                    put(held);
                }
                (0..nines).for_each(|_| put(9));
                (nines, held) = (0, Some(digit));
            }
        }
    }
    if let Some(held) = held {
        put(held);
    }
    out.truncate(digits);
    out.insert(1, '.');
    out
}
