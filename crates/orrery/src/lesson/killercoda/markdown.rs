//! Converts Killercoda's Markdown to lesson text, extracting hints and solutions from `<details>`
//! sections.

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// A converted Markdown file.
#[derive(Debug, Default, PartialEq)]
pub struct Prose {
    /// The lesson text.
    pub text: String,
    /// The contents of collapsed sections other than solutions, such as "Tip".
    pub hints: Vec<String>,
    /// The commands from collapsed sections whose summary contains "solution".
    pub solution: Vec<String>,
    /// Content that couldn't be converted.
    pub skipped: Vec<String>,
}

/// Converts one Markdown file.
pub fn read(text: &str) -> Prose {
    let mut prose = Prose::default();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("<details>") {
        prose.text.push_str(before);
        let (inside, after) = after.split_once("</details>").unwrap_or((after, ""));
        let (summary, folded) = inside.split_once("</summary>").unwrap_or(("", inside));
        if summary.to_lowercase().contains("solution") {
            prose.solution.extend(commands(folded));
        } else {
            prose.hints.push(converted(folded, &mut prose.skipped).trim().to_owned());
        }
        rest = after.trim_start_matches('\n');
    }
    prose.text.push_str(rest);
    prose.text = converted(&std::mem::take(&mut prose.text), &mut prose.skipped);
    prose
}

/// Moves Killercoda's action suffix from a closing fence to the next line, where CommonMark allows it.
fn normalize_fences(text: &str) -> String {
    let line = |line: &str| match line.trim_start().starts_with("```{{") {
        true => line.replacen("```", "```\n", 1) + "\n",
        false => format!("{line}\n"),
    };
    text.lines().map(line).collect()
}

/// Consumes the code block that just started, and returns its contents.
fn code_block<'a>(events: impl Iterator<Item = Event<'a>>) -> String {
    let text = |event| if let Event::Text(text) = event { Some(text.into_string()) } else { None };
    events.map_while(text).collect()
}

/// Returns the commands in the code blocks of `text`. Continued lines and blocks with a heredoc stay in one piece.
fn commands(text: &str) -> Vec<String> {
    let text = normalize_fences(text);
    let mut commands: Vec<String> = Vec::new();
    let mut events = Parser::new(&text);
    while events.any(|event| matches!(event, Event::Start(Tag::CodeBlock(_)))) {
        let code = code_block(&mut events);
        if code.contains("<<") {
            commands.push(code.trim().to_owned());
            continue;
        }
        let mut continues = false;
        for line in code.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#')) {
            match commands.last_mut().filter(|_| continues) {
                Some(last) => *last = format!("{last}\n{line}"),
                None => commands.push(line.to_owned()),
            }
            continues = line.ends_with('\\');
        }
    }
    commands
}

/// Splits a leading action such as `{{exec interrupt}}` from `text`. Returns its first word and the remaining text.
fn action(text: &str) -> Option<(&str, &str)> {
    let (action, rest) = text.strip_prefix("{{")?.split_once("}}")?;
    let name = action.split(' ').next().filter(|name| ["exec", "copy", ""].contains(name))?;
    Some((name, rest))
}

/// Converts Killercoda's code actions to the lesson syntax. Unsupported content stays as text and
/// is added to `skipped`.
fn converted(text: &str, skipped: &mut Vec<String>) -> String {
    let text = normalize_fences(text);
    let (mut out, mut copied) = (String::new(), 0);
    let mut events = Parser::new(&text).into_offset_iter();
    while let Some((event, range)) = events.next() {
        let after = &text[range.end..];
        let (replacement, rest) = match event {
            Event::Code(_) => {
                let Some((name, rest)) = action(after) else { continue };
                let suffix = match name {
                    "exec" => "{run}",
                    "copy" => "{copy}",
                    _ => "",
                };
                (format!("{}{suffix}", &text[range.clone()]), rest)
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => {
                let code = code_block(events.by_ref().map(|(event, _)| event));
                let Some((name, rest)) = after.strip_prefix('\n').and_then(action) else {
                    continue;
                };
                match name == "exec" && code.lines().count() == 1 && !code.contains('`') {
                    true => (format!("`{}`{{run}}", code.trim()), rest),
                    false => (text[range.clone()].to_owned(), rest),
                }
            }
            Event::Start(Tag::Image { .. }) => {
                skipped.push("an image".into());
                continue;
            }
            _ => continue,
        };
        if let Some(unchanged) = text.get(copied..range.start) {
            out.push_str(unchanged);
            out.push_str(&replacement);
            copied = text.len() - rest.len();
        }
    }
    if text.contains("{{TRAFFIC") {
        skipped.push("a link to a port of the VM".into());
    }
    out + &text[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_can_be_run_and_copied() {
        let text = "Run `ls`{{exec}} or `pwd`{{copy}}:\n```bash\nkubectl get pods\n```{{exec}}\n```\na\nb\n```\n";
        assert_eq!(
            read(text).text,
            "Run `ls`{run} or `pwd`{copy}:\n`kubectl get pods`{run}\n```\na\nb\n```\n"
        );
    }

    #[test]
    fn details_become_hints_and_a_solution() {
        let text = "Do it.\n<details><summary>Tip</summary>\nThink.\n</details>\n<details><summary>The Solution</summary>\n\n\
                    ```plain\n# first\nkubectl a \\\n  -b\nkubectl c\n```{{exec}}\n</details>\nThen go on.\n";
        let prose = read(text);
        assert_eq!(
            (&*prose.text, &prose.hints[..]),
            ("Do it.\nThen go on.\n", &["Think.".to_owned()][..])
        );
        assert_eq!(prose.solution, ["kubectl a \\\n  -b", "kubectl c"]);
    }

    #[test]
    fn code_is_not_mistaken_for_markup() {
        let text = "~~~yaml\na: \"![x](y) `ls`{{exec}}\"\n~~~\n";
        assert_eq!(read(text), Prose { text: text.into(), ..Prose::default() });
        assert_eq!(read("```sh\na\nb\n```{{exec interrupt}}\nc\n").text, "```sh\na\nb\n```\nc\n");
    }

    #[test]
    fn reports_unsupported_content() {
        assert_eq!(read("![x](x.png)\n{{TRAFFIC_HOST1_80}}\n").skipped.len(), 2);
        assert_eq!(read("<details>").hints, [""]);
    }
}
