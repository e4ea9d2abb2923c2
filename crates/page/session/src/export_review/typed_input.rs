//! Finds text that is spelled out in a command line, and sent to a place that makes it a credential.

use cluster::Invocation;
use cluster::invocation::outline::{self, SourceCommand};

/// A text that a command line writes to a file.
pub(super) struct Write {
    pub path: String,
    pub text: String,
}

/// Returns what a line prints or redirects into a command with `--password-stdin`.
pub(super) fn piped_passwords(line: &str) -> Vec<String> {
    let commands = outline::commands(line);
    let is_login = |command: &SourceCommand| Invocation::of(command).has("password-stdin");
    let logins = pipelines(line, &commands).filter(|pipeline| pipeline.iter().any(is_login));

    // The previous command may also pass the password in a file or a variable.
    let previous = commands.windows(2).filter(|pair| is_login(&pair[1])).map(|pair| &pair[0]);
    logins.flatten().chain(previous).flat_map(spelled_out).collect()
}

/// Returns the texts that a line writes to files, with a redirection or with `tee`. This includes
/// the scripts that it passes to `sh -c`.
pub(super) fn writes(line: &str) -> Vec<Write> {
    let commands = outline::commands(line);
    let word_pairs = commands.iter().flat_map(|command| command.words.windows(2));
    let scripts = word_pairs.filter(|pair| pair[0].text == "-c").map(|pair| &pair[1].text);
    let mut writes: Vec<Write> = scripts.flat_map(|script| writes(script)).collect();

    for pipeline in pipelines(line, &commands) {
        for path in pipeline.iter().flat_map(output_files) {
            let path = path.trim_start_matches("~/");
            let texts = pipeline.iter().flat_map(spelled_out);
            writes.extend(texts.map(|text| Write { path: path.to_owned(), text }));
        }
    }
    writes
}

/// Groups the commands of a line that pipes connect.
fn pipelines<'a>(
    line: &'a str,
    commands: &'a [SourceCommand],
) -> impl Iterator<Item = &'a [SourceCommand]> {
    commands.chunk_by(|_, next| {
        let start = next.words.first().map_or(0, |word| word.range.start);
        let before = line[..start].trim_end_matches([' ', '\t', '\n', '\\']);
        before.ends_with('|') && !before.ends_with("||")
    })
}

/// Returns a command's here-documents, and the values that it prints if it's `echo` or `printf`.
fn spelled_out(command: &SourceCommand) -> Vec<String> {
    let inputs = command.redirects.iter().filter(|(operator, _)| operator.starts_with("<<"));
    let mut texts: Vec<String> = inputs.map(|(_, word)| word.text.trim().to_owned()).collect();

    let Invocation { program, mut operands, .. } = Invocation::of(command);
    // With further operands, the first is only a format.
    if program == "printf" && operands.len() > 1 {
        operands.remove(0);
    }
    if matches!(program.as_str(), "echo" | "printf") {
        texts.extend(operands);
    }
    texts
}

fn output_files(command: &SourceCommand) -> Vec<String> {
    let outputs = command.redirects.iter().filter(|(operator, _)| operator.contains('>'));
    let mut paths: Vec<String> = outputs.map(|(_, word)| word.text.clone()).collect();

    let invocation = Invocation::of(command);
    if invocation.program == "tee" {
        paths.extend(invocation.operands);
    }
    paths
}
