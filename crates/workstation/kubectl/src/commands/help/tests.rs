//! Checks `kubectl-help.txt` against the commands and flags that the code accepts.

use super::page::{self, Page};
use crate::commands::{self, COMMANDS, Command, unsupported};
use crate::flags::{self, Args, GLOBAL};

fn pages() -> impl Iterator<Item = (&'static Command, Page)> {
    page::all().filter(|page| page.name != "shared").map(|page| {
        let first = page.name.split(' ').next().unwrap();
        (commands::find(first).unwrap_or_else(|| panic!("no command for {}", page.name)), page)
    })
}

/// Splits a command line at spaces outside single quotes.
fn words(line: &str) -> Vec<String> {
    let (mut words, mut quoted) = (vec![String::new()], false);
    for c in line.chars() {
        match c {
            '\'' => quoted = !quoted,
            ' ' if !quoted => words.push(String::new()),
            c => words.last_mut().unwrap().push(c),
        }
    }
    words
}

fn help(line: &str) -> String {
    let words = words(line);
    let command = commands::find(&words[0]).unwrap();
    page::find(command, &words[1..]).render(command)
}

#[test]
fn every_command_has_a_description_and_examples() {
    let subcommands = crate::complete::SUBCOMMANDS.iter().flat_map(|(parent, names)| {
        names.split_whitespace().map(move |name| format!("{parent} {name}"))
    });
    // Completion also offers the resource type of `taint`.
    let subcommands = subcommands.filter(|name| !name.starts_with("taint "));
    for name in COMMANDS.iter().map(|command| command.name.to_string()).chain(subcommands) {
        let words = words(&name);
        let page = page::find(commands::find(&words[0]).unwrap(), &words[1..]);
        assert_eq!(page.name.split(' ').count(), words.len(), "{name} has no page");
        assert!(page.paragraphs().count() > 0, "{name} has no description");
    }
    for (command, page) in pages() {
        assert!(page.paragraphs().count() > 0 && page.lines("$ ").count() > 0, "{}", page.name);
        assert_eq!(page.lines("# ").count(), page.lines("$ ").count(), "{}", page.name);
        assert_eq!(
            page.lines("> ").count() > 0,
            page.name != command.name,
            "usage of {}",
            page.name
        );
    }
}

#[test]
fn every_flag_is_described() {
    let mut missing = Vec::new();
    for command in COMMANDS {
        for flag in flags::specific(command.flags) {
            let shows = |(of, page): (&Command, Page)| {
                of.name == command.name
                    && page.flags(of).iter().any(|shown| shown.long == flag.long)
            };
            if !pages().any(shows) {
                missing.push(format!("{} --{}", command.name, flag.long));
            }
        }
    }
    for (command, page) in pages() {
        let flags =
            if page.name == "options" { GLOBAL.iter().collect() } else { page.flags(command) };
        let without_text = flags.iter().filter(|flag| page.flag_text(flag).is_none());
        missing.extend(without_text.map(|flag| format!("{} --{}", page.name, flag.long)));
        let listed = page.lines("flags:").flat_map(str::split_whitespace);
        for name in page.described().map(|(name, ..)| name).chain(listed) {
            assert!(flags.iter().any(|flag| flag.long == name), "{} has no --{name}", page.name);
        }
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn subcommands_accept_the_flags_that_their_help_shows() {
    for (command, page) in pages() {
        for flag in page.flags(command) {
            let mut line = words(page.name).split_off(1);
            line.push(format!("--{}=true", flag.long));
            let args = Args::parse(command.name, command.flags, &line).unwrap();
            assert!(commands::subcommands::check(&args).is_ok(), "{} --{}", page.name, flag.long);
        }
    }
}

#[test]
fn every_example_parses() {
    for (command, page) in pages() {
        for example in page.lines("$ ") {
            assert!(shell::compile(example).is_ok(), "{example}");
            assert!(example.starts_with(&format!("kubectl {}", page.name)), "{example}");
            let args = Args::parse(command.name, command.flags, &words(example)[2..]);
            let args = args.unwrap_or_else(|why| panic!("{example}: {}", why.message()));
            assert!(unsupported::check(&args).is_ok(), "{example}");
            let shown = page::find(command, &args.words).flags(command);
            for flag in flags::specific(command.flags).filter(|flag| args.has(flag.long)) {
                assert!(
                    shown.iter().any(|known| known.long == flag.long),
                    "{example}: --{}",
                    flag.long
                );
            }
        }
    }
}

#[test]
fn a_subcommand_shows_only_its_own_flags() {
    let text = help("create svc externalname db");
    assert!(text.starts_with(
        "Create a Service that is a DNS alias for another hostname.\n\nExamples:\n  # "
    ));
    assert!(
        text.contains("\n    --external-name='':\n") && text.contains("\n    -o, --output='':\n"),
        "{text}"
    );
    assert!(!text.contains("--image") && !text.contains("--namespace"), "{text}");
    assert!(help("rollout").contains("Available Commands:\n  history   List the revisions"));
    assert!(page::global_options().contains("\n    -n, --namespace='':\n        The namespace"));
}
