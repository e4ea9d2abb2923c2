//! The prompts of `openssl req` without `-subj`: a script that reads the answers from the terminal,
//! and then pipes them into the same command.

use std::sync::Arc;

use base::words::shell_quote;
use pki::openssl::{QUESTIONS, Question};
use shell::Script;
use shell::commands::OPEN_TERMINAL;

const INTRODUCTION: &str = "\
You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----";
const EXTRA_INTRODUCTION: &str = "
Please enter the following 'extra' attributes
to be sent with your certificate request";
const EXTRA_QUESTIONS: [&str; 2] = ["A challenge password", "An optional company name"];

/// Succeeds if the answer is a country code, the default or a dot.
const CHECK_COUNTRY: &str = "case $answer in
    '' | . | ??) ;;
    ?) echo 'String too short, must be at least 2 bytes long' >&9; false;;
    *) echo 'String too long, must be at most 2 bytes long' >&9; false;;
esac";

/// Returns the script that takes the place of the command with these words.
pub(super) fn script(words: &[String]) -> Result<Arc<Script>, String> {
    let quoted: Vec<String> = words.iter().map(|word| shell_quote(word)).collect();
    let command = quoted.join(" ");

    // If no user is there, the command fails for lack of answers.
    let mut lines = vec![format!("answers=; if {OPEN_TERMINAL}; then"), say(INTRODUCTION)];
    for Question { field, text, default } in QUESTIONS {
        let check = if field == "C" { CHECK_COUNTRY } else { "true" };
        lines.push(format!("until {}; {check}; do :; done", read(text, default)));
        lines.push("answers=\"$answers$answer\n\"".into());
    }

    if words.iter().all(|word| word != "-x509") {
        lines.push(say(EXTRA_INTRODUCTION));
        lines.extend(EXTRA_QUESTIONS.map(|text| read(text, "")));
    }
    lines.push(format!("fi; printf %s \"$answers\" | {command}"));
    shell::compile(&lines.join("\n")).map_err(String::from)
}

fn say(text: &str) -> String {
    format!("echo {} >&9", shell_quote(text))
}

fn read(question: &str, default: &str) -> String {
    let prompt = shell_quote(&format!("{question} [{default}]:"));
    let failure = say("Error making certificate request");
    format!("IFS= read -r -p {prompt} answer <&9 2>&9 || {{ {failure}; exit 1; }}")
}
