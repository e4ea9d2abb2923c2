//! Turns pasted text into a shell script. Handles prompts and copied output, typographic quotes and
//! dashes, and a manifest pasted below the command that reads it.

use base::shell_lines::LineScanner;

/// Converts pasted text to a shell script. The error explains why the text isn't one.
pub fn script(text: &str) -> Result<String, String> {
    let invisible = ['\u{feff}', '\u{200b}', '\u{200c}', '\u{200d}', '\u{2060}', '\r'];
    let text = text.replace(invisible, "").replace(['\u{a0}', '\u{202f}', '\u{2007}'], " ");
    let first = text.lines().find(|line| !is_remark(line)).unwrap_or("");
    if first.starts_with("apiVersion:") || first.starts_with("kind:") {
        return Err("sh: this is a manifest, not a command; paste it below `kubectl apply -f -` or into the editor".into());
    }

    let prompted = text.lines().any(|line| without_prompt(line).is_some());
    // `# kubectl …` is a comment, unless the text has no other command. Then `#` is a root prompt.
    let by_root = !prompted && !text.lines().any(is_command);

    let mut script = String::new();
    let mut open = Open::default();
    let mut lines = text.lines().peekable();
    while let Some(line) = lines.next() {
        if open.is_any() {
            let inner = continued_line(line, prompted, &open);
            open.take(&inner);
            push(&mut script, &inner);
            continue;
        }

        let command = match without_prompt(line) {
            Some(command) => command,
            None if by_root && line.starts_with('#') && is_command(&line[1..]) => {
                line[1..].trim_start()
            }
            // Lines between prompts are copied output.
            None if prompted && !is_command(line) => continue,
            None => line,
        };

        let command = ascii_punctuation(command);
        let has_text_below =
            lines.peek().is_some_and(|next| !is_command(next) && without_prompt(next).is_none());
        let is_piped = script.trim_end().ends_with('|');
        if has_text_below && !is_piped && reads_input(&command) {
            push(&mut script, &format!("{command} <<'{END}'"));
            lines.by_ref().for_each(|line| push(&mut script, line));
            push(&mut script, END);
            break;
        }

        open.take(&command);
        push(&mut script, &command);
    }
    Ok(script)
}

/// Returns a line that continues an open command, without the secondary prompt.
fn continued_line(line: &str, is_prompted: bool, open: &Open) -> String {
    let line = line.strip_prefix("> ").filter(|_| is_prompted).unwrap_or(line);
    let line = if line == ">" && is_prompted { "" } else { line };
    if open.document.is_some() { line.to_string() } else { ascii_punctuation(line) }
}

fn is_command(line: &str) -> bool {
    is_known(line.split_whitespace().next().unwrap_or(""))
}

/// The here-document delimiter for a manifest pasted below its command.
const END: &str = "END-OF-WHAT-WAS-PASTED";

fn push(script: &mut String, line: &str) {
    if !script.is_empty() {
        script.push('\n');
    }
    script.push_str(line);
}

fn is_remark(line: &str) -> bool {
    let line = line.trim();
    line.is_empty() || line.starts_with('#') || line == "---"
}

/// Words that mark a line as a command, in addition to the programs that this crate handles.
const WORDS: &[&str] = &[
    "alias",
    "awk",
    "cat",
    "cd",
    "chmod",
    "cp",
    "date",
    "echo",
    "env",
    "export",
    "for",
    "grep",
    "history",
    "if",
    "jq",
    "ls",
    "mkdir",
    "mv",
    "printf",
    "rm",
    "sed",
    "seq",
    "set",
    "sleep",
    "sort",
    "source",
    "tail",
    "time",
    "touch",
    "unset",
    "until",
    "watch",
    "while",
    "xargs",
    "orrery",
    "vi",
    "vim",
    "nvim",
    "nano",
    "emacs",
    "code",
    "notepad",
    "ssh",
    "scp",
    "systemctl",
    "service",
    "journalctl",
    "crictl",
];

/// Returns whether a word names a program that is often typed into the terminal.
pub fn is_known(word: &str) -> bool {
    WORDS.contains(&word) || crate::programs::is_recognized(word)
}

fn without_prompt(line: &str) -> Option<&str> {
    strip_prompt(line, is_known)
}

/// Strips a prompt such as `$ `, `user@host:~$ `, `[root@host ~]# `, `controlplane ~ ➜ `, `PS C:\>`
/// or `C:\>`. Returns `None` if there is none. A prompt with a host name counts only before a known program.
pub fn strip_prompt(line: &str, is_known: fn(&str) -> bool) -> Option<&str> {
    let line = line.trim_start();
    if let Some(command) =
        line.strip_prefix("$ ").or(line.strip_prefix("% ")).or(line.strip_prefix("❯ "))
    {
        return Some(command.trim_start());
    }
    if line.starts_with("PS ") || line.get(1..3) == Some(":\\") {
        return line.split_once('>').map(|(_, command)| command.trim_start());
    }
    if let Some(command) = after_themed_prompt(line, is_known) {
        return Some(command);
    }

    let (at, mark) = line
        .char_indices()
        .take(60)
        .find(|(_, c)| "$#➜❯".contains(*c))
        .filter(|(at, _)| *at > 0)?;
    let (place, command) = (&line[..at], line[at + mark.len_utf8()..].trim_start());
    let first = |text: &str| is_known(text.split_whitespace().next().unwrap_or(""));
    let is_place = !place.contains(['\'', '"', '=', '|'])
        && !first(place)
        && place.split_whitespace().count() < 4;
    (is_place && first(command)).then_some(command)
}

/// Strips the prompt of a shell theme: `➜  k8s git:(main) ✗ `, `me@mbp k8s % ` or `(⎈|kind:default) $ `.
fn after_themed_prompt(line: &str, is_known: fn(&str) -> bool) -> Option<&str> {
    const WORDS_MAX: usize = 6;

    let first = line.split(' ').next()?;
    let has_arrow = matches!(first, "➜" | "→" | "λ");
    let has_host = first.contains('@') && !first.contains(['=', '/', '"', '\'']);
    if !has_arrow && !has_host && !first.starts_with(['(', '~', '⎈']) {
        return None;
    }

    let mut after_directory = None;
    let mut rest = line;
    for position in 0..WORDS_MAX {
        let Some((word, after)) = rest.split_once(' ') else { break };
        rest = after.trim_start();
        if !is_known(rest.split(' ').next()?) {
            continue;
        }

        let is_status = has_arrow && word.ends_with(')');
        if is_status || word.ends_with(['$', '#', '%', '✗', '✔', '❯', '»']) {
            return Some(rest);
        }
        // Oh My Zsh has two spaces and the directory after its arrow, and may have nothing more.
        let has_directory = line[first.len()..].starts_with("  ");
        if has_arrow && (position == 0 || position == 1 && has_directory && word != "kubectl") {
            after_directory = Some(rest);
        }
    }
    after_directory
}

/// Returns whether a command reads a manifest from stdin but has no pipe or redirection for it.
fn reads_input(command: &str) -> bool {
    let mut words = command.split_whitespace().peekable();
    let from_input = |word: &str, next: Option<&&str>| {
        matches!(word, "-f-" | "-f=-" | "--filename=-")
            || matches!(word, "-f" | "--filename") && next == Some(&"-")
    };
    let mut reads = false;
    while let Some(word) = words.next() {
        reads |= from_input(word, words.peek());
    }
    reads && !command.contains(['|', '<', ';'])
}

/// The constructs that are still open at the end of a line.
#[derive(Default)]
pub struct Open {
    scanner: LineScanner,
    /// The delimiter of the open here-document.
    document: Option<String>,
}

impl Open {
    /// Returns whether a quote, a continuation or a here-document goes on in the next line.
    pub fn is_any(&self) -> bool {
        self.scanner.is_continued() || self.document.is_some()
    }

    /// Reads the next line.
    pub fn take(&mut self, line: &str) {
        if let Some(end) = &self.document {
            // If the command had more lines, they came before the document, and have ended too.
            if line.trim() == end {
                *self = Open::default();
            }
            return;
        }

        self.document = self.scanner.scan(line).pop();
        if let Some(delimiter) = &mut self.document
            && let Some(end) = delimiter.find(')')
        {
            delimiter.truncate(end);
        }
    }
}

/// Replaces typographic quotes and dashes with ASCII ones, except inside ASCII quotes.
fn ascii_punctuation(line: &str) -> String {
    if line.is_ascii() {
        return line.into();
    }

    let chars: Vec<char> = line.chars().collect();
    let mut out = String::new();
    let mut quote = None;
    for (at, &c) in chars.iter().enumerate() {
        let starts_word = at == 0 || " =(,:".contains(chars[at - 1]);
        let ends_word = chars.get(at + 1).is_none_or(|next| " ),:;|".contains(*next));
        let plain = match (quote, c) {
            (Some('"' | '\''), _) => c,
            (_, '“' | '”' | '„' | '«' | '»') => '"',
            // An apostrophe inside a word doesn't open a quote.
            (None, '‘' | '‚' | '’') if starts_word && chars[at + 1..].contains(&'’') => {
                '\''
            }
            (Some('‘'), '’') if ends_word => '\'',
            _ => c,
        };

        let next = chars.get(at + 1).copied().unwrap_or(' ');
        let is_flag = starts_word && quote.is_none() && next.is_ascii_alphabetic();
        let is_long = chars.get(at + 2).is_some_and(char::is_ascii_alphabetic);
        match c {
            '—' if is_flag => out.push_str("--"),
            '–' if is_flag && is_long => out.push_str("--"),
            '–' if is_flag => out.push('-'),
            _ => out.push(plain),
        }

        quote = match (quote, c, plain) {
            (None, '"' | '\'', _) => Some(c),
            (None, _, '"') => Some('“'),
            (None, _, '\'') => Some('‘'),
            (Some(open), c, _) if open == c && (c == '"' || c == '\'') => None,
            (Some('“'), _, '"') | (Some('‘'), _, '\'') => None,
            (quote, ..) => quote,
        };
    }
    out
}

/// Explains an em dash before a single letter, which `script` has as a long flag.
///
/// A note takes the place of a correction, because such a command has failed in saved runs.
pub(crate) fn dash_note(text: &str, script: &str) -> Option<String> {
    let is_replaced =
        |name: &str| script.split_whitespace().any(|word| word.strip_prefix("--") == Some(name));
    let mut names = text.split_whitespace().filter_map(|word| word.strip_prefix('—'));
    let name = names.find(|name| name.len() == 1 && is_replaced(name))?;
    Some(format!("The terminal read —{name} as --{name}. For the short flag, type -{name}.\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        assert_eq!(script(text).expect("a script"), want, "{text}");
    }

    #[test]
    fn strips_prompts_and_output() {
        check(
            "$ kubectl get pods\nNAME   READY\nweb    1/1\n$ kubectl get svc",
            "kubectl get pods\nkubectl get svc",
        );
        check("ann@host:~/shop$ kubectl get pods", "kubectl get pods");
        check("[root@host ~]# kubectl get pods", "kubectl get pods");
        check("controlplane ~ ➜  k get no", "k get no");
        check("PS C:\\Users\\ann> kubectl get pods", "kubectl get pods");
        check("C:\\>kubectl get pods", "kubectl get pods");
        check(
            "$ cat <<EOF | kubectl apply -f -\n> a: 1\n> EOF\nconfigmap/a created",
            "cat <<EOF | kubectl apply -f -\na: 1\nEOF",
        );
        check("$ kubectl get \\\n>   pods", "kubectl get \\\n  pods");
    }

    #[test]
    fn keeps_comments_next_to_commands() {
        check(
            "# kubectl lists them\nkubectl get pods # all",
            "# kubectl lists them\nkubectl get pods # all",
        );
        check("# kubectl get pods", "kubectl get pods");
        check("echo $HOME # kubectl", "echo $HOME # kubectl");
    }

    #[test]
    fn replaces_typographic_punctuation() {
        check(
            "kubectl get pods —all-namespaces -l “app=web”",
            "kubectl get pods --all-namespaces -l \"app=web\"",
        );
        check("kubectl get pods –n shop –o wide", "kubectl get pods -n shop -o wide");
        check("kubectl get po -o jsonpath=‘{.items}’", "kubectl get po -o jsonpath='{.items}'");
        check("echo it’s 'a “b”'", "echo it’s 'a “b”'");
    }

    #[test]
    fn a_here_document_ends_a_command_of_several_lines() {
        let command = "cat <<EOF | kubectl create \\\n  -f -\na: 1\nEOF";
        let script = script(&format!("$ {command}\n$ kubectl get pods")).unwrap();
        assert_eq!(script.trim_end(), format!("{command}\nkubectl get pods"));
    }

    #[test]
    fn explains_an_em_dash_before_a_single_letter() {
        let note = |text| dash_note(text, &script(text).unwrap());
        assert!(note("kubectl get pods —o wide").unwrap().ends_with("type -o.\n"));
        assert_eq!(note("kubectl get pods —all-namespaces –o wide"), None);
        assert_eq!(note("echo 'a —b c'"), None);
    }

    #[test]
    fn a_manifest_below_its_command_is_its_input() {
        let text = "kubectl apply -f -\napiVersion: v1\nkind: Pod";
        check(text, &format!("kubectl apply -f - <<'{END}'\napiVersion: v1\nkind: Pod\n{END}"));
        check(
            "kubectl apply -f a.yaml\nkubectl get pods",
            "kubectl apply -f a.yaml\nkubectl get pods",
        );
        assert!(script("apiVersion: v1\nkind: Pod").is_err());
    }

    #[test]
    fn a_pipe_on_the_line_above_is_the_input() {
        let text = "cat pod.yaml |\n  kubectl apply -f -\nNAME=web";
        check(text, text);
    }
}
