//! `cargo xtask COMMAND`: the development and CI tasks.

mod archive;
mod bench;
mod build;
mod cases;
mod charts;
mod codegen;
mod compiler;
mod conformance;
mod fuzz;
mod golden;
#[path = "../../../model/api/src/version.rs"]
mod kubernetes;
mod licenses;
mod lint;
mod native;
mod package;
mod pages;
mod play;
mod prerequisites;
mod process;
mod protobuf;
mod recordings;
mod screens;
mod serve_dist;
mod server;
mod size;
#[path = "../../../support/version/sources.rs"]
mod sources;
mod test;
mod tidy;
mod tools;
mod tour;
mod watch;
mod workspace;

use std::process::ExitCode;

use anyhow::{Result, anyhow, bail};
use lexopt::prelude::*;

struct Command {
    name: &'static str,
    options: &'static str,
    about: &'static str,
    /// The arguments and options for `--help`, each with its description.
    details: &'static [(&'static str, &'static str)],
    run: fn(lexopt::Parser) -> Result<()>,
}

const COMMANDS: &[Command] = &[
    Command {
        name: "play",
        options: "[--host [ADDRESS]] [--port N] [--watch] [--release] [--single-file FILE]",
        about: "build the page and serve it on 127.0.0.1:8080, or pack it into one HTML file",
        details: &[
            ("--host [ADDRESS]", "serve the page to the room, on all IP addresses or on this one"),
            ("--port N", "serve on this port"),
            ("--watch", "rebuild the page and reload it after each save"),
            ("--release", "serve the published build, which takes longer to compile"),
            ("--single-file FILE", "write the page to one HTML file instead of serving it"),
        ],
        run: play::run,
    },
    Command {
        name: "build",
        options: "[--quick]",
        about: "build the release page as static files in dist/",
        details: &[("--quick", "make an incremental build without size optimization")],
        run: build::run,
    },
    Command {
        name: "package",
        options: "[--quick]",
        about: "build the npm package in target/package",
        details: &[("--quick", "make an incremental build without size optimization")],
        run: package::run,
    },
    Command {
        name: "release",
        options: "DIR [--web | --musl]",
        about: "write this platform's binary to DIR",
        details: &[
            ("--web", "write the single HTML file and the npm package instead"),
            ("--musl", "on Linux, link musl instead of glibc"),
        ],
        run: package::release,
    },
    Command {
        name: "test",
        options: "[--quick | --rest | --full] [--changed[=COMMIT]] [--only STEP,…] [--skip STEP,…] [--fail-fast] [--recordings DIR]",
        about: "run the native tests, and a browser test of each main use",
        details: &[
            ("--quick", "run only the linters and the native tests, compiled incrementally"),
            ("--rest", "run the linters, the other browser tests and the remaining short steps"),
            ("--full", "run everything, with the release checks and the long sweeps"),
            (
                "--changed[=COMMIT]",
                "lint and test what has changed since COMMIT (default: the last pushed commit)",
            ),
            ("--only STEP,…", "run only these steps; docs/development/testing.md lists them"),
            ("--skip STEP,…", "leave out these steps"),
            ("--fail-fast", "stop after the first step that fails"),
            ("--recordings DIR", "the folder with the recordings of a real cluster"),
        ],
        run: test::run,
    },
    Command {
        name: "tidy",
        options: "",
        about: "check the crate layering and the source conventions",
        details: &[],
        run: tidy::run,
    },
    Command {
        name: "size",
        options: "",
        about: "check dist/ against the size budgets",
        details: &[],
        run: size::run,
    },
    Command {
        name: "bench",
        options: "[--browser | --native] [--nodes N] [--pods M] [--json] [--against COMMIT] [--page [NAME…]]",
        about: "benchmark starting M Pods on N nodes, natively or in Chromium, or compare with a commit",
        details: &[
            ("--browser, --native", "the platform to measure"),
            ("--nodes N, --pods M", "the size of the cluster"),
            ("--json", "print one line of JSON per result"),
            (
                "--against COMMIT",
                "compare with a commit; docs/development/benchmarks.md lists the further options",
            ),
            ("--page [NAME…]", "run the page's benchmarks on the existing dist/"),
        ],
        run: bench::run,
    },
    Command {
        name: "fuzz",
        options: "[TARGET…] [--seconds N] [--count N] [--seed N]",
        about: "fuzz the parsers, or run the cluster checks `commands` and `memory`",
        details: &[
            ("--seconds N", "the CPU time for each target"),
            ("--count N", "the most inputs or commands for each target"),
            ("--seed N", "the seed of the random inputs"),
        ],
        run: fuzz::run,
    },
    Command {
        name: "screens",
        options: "DIR",
        about: "take screenshots of each diagram, and of every screen in three themes and four sizes",
        details: &[],
        run: screens::run,
    },
    Command {
        name: "pictures",
        options: "",
        about: "update the screenshots in the docs from the built page",
        details: &[],
        run: screens::for_manual,
    },
    Command {
        name: "archive",
        options: "[COMMIT]",
        about: "archive the lessons of a release, so that its links keep their text",
        details: &[("COMMIT", "the release's commit (default: HEAD)")],
        run: archive::run,
    },
    Command {
        name: "cases",
        options: "[DIR] [--show N]",
        about: "check the simulator against results recorded from a real cluster",
        details: &[("--show N", "print at most N failures per file")],
        run: cases::run,
    },
    Command {
        name: "charts",
        options: "DIR [--helm FILE] [--orrery FILE] [--cache DIR]",
        about: "compare `orrery helm template` with the real Helm on a folder of charts",
        details: &[
            ("--helm FILE", "the real Helm"),
            ("--orrery FILE", "an existing binary, instead of building one"),
            ("--cache DIR", "keep the real Helm's output in DIR"),
        ],
        run: charts::run,
    },
    Command {
        name: "conformance",
        options: "--suite PATH [--only TEXT]… [--tests FILE] [--orrery FILE] [--groups N] [--minutes N] [--no-repeat] [--out DIR] [--update]",
        about: "run Kubernetes' conformance suite against `orrery serve`",
        details: &[
            ("--suite PATH", "the e2e.test of the simulated Kubernetes version"),
            ("--only TEXT", "run only the tests whose names contain TEXT; can be repeated"),
            (
                "--tests FILE",
                "run the tests that FILE names, one per line, with or without the label",
            ),
            ("--orrery FILE", "an existing binary, instead of building one"),
            ("--groups N", "the number of servers that run at once (default: 20)"),
            ("--minutes N", "the time limit for a batch of up to eight tests (default: 20)"),
            ("--no-repeat", "don't repeat a new failure alone"),
            ("--out DIR", "the folder for the logs (default: target/conformance)"),
            ("--update", "save the results as the expected ones"),
        ],
        run: conformance::run,
    },
    Command {
        name: "golden",
        options: "[DIR] [--show N] [--speed X] [--seed N] [--etcd N] [--kubectl FILE] [--server FILE]",
        about: "replay recorded runs of a real cluster against `orrery serve`",
        details: &[
            ("--show N", "print at most N differences"),
            ("--speed X", "the speed of the server's clock"),
            ("--seed N", "the server's seed"),
            ("--etcd N", "the number of etcd members"),
            ("--kubectl FILE", "the real kubectl"),
            ("--server FILE", "an existing binary, instead of building one"),
        ],
        run: golden::run,
    },
    Command {
        name: "pages",
        options: "[WORD] [--update]",
        about: "replay the Kubernetes docs pages in tests/k8s-docs",
        details: &[
            ("WORD", "run only the pages whose names contain WORD"),
            ("--update", "save the new output"),
        ],
        run: pages::run,
    },
    Command {
        name: "tour",
        options: "[FILE] [--show N] [--kubectl FILE] [--server FILE]",
        about: "compare the output of the real and the simulated kubectl",
        details: &[
            ("FILE", "the script to run (default: tests/tour.md)"),
            ("--show N", "print at most N differences"),
            ("--kubectl FILE", "the real kubectl"),
            ("--server FILE", "an existing binary, instead of building one"),
        ],
        run: tour::run,
    },
    Command {
        name: "serve-dist",
        options: "DIR [--port N] [--prefix /PATH] [--csp] [--compress]",
        about: "serve a directory of static files on localhost",
        details: &[
            ("--port N", "serve on this port"),
            ("--prefix /PATH", "serve the files under this path"),
            ("--csp", "send the Content-Security-Policy header"),
            ("--compress", "compress with Brotli and gzip"),
        ],
        run: serve_dist::run,
    },
    Command {
        name: "codegen",
        options: "[OPENAPI_JSON [--pin]] [--out DIR]",
        about: "generate the API types and schema tables from an OpenAPI v2 document",
        details: &[
            ("OPENAPI_JSON", "use this document instead of the pinned one"),
            ("--pin", "also replace the pinned document with an extract of this one"),
            ("--out DIR", "write to DIR instead of the `api` crate"),
        ],
        run: codegen::run,
    },
    Command {
        name: "protobuf",
        options: "OPENAPI_JSON K8S_PB_DIR",
        about: "generate the table of protobuf field numbers from the source of the k8s-pb crate",
        details: &[],
        run: protobuf::run,
    },
];

fn main() -> ExitCode {
    let args: Vec<_> = std::env::args_os().skip(1).collect();
    let result = match args.split_first() {
        Some((first, rest)) if compiler::is_compiler(first) => compiler::wrap(first, rest),
        _ => dispatch(lexopt::Parser::from_args(args)).map(|()| ExitCode::SUCCESS),
    };

    match result {
        Ok(code) => code,
        Err(error) => {
            let causes: Vec<String> = error.chain().map(ToString::to_string).collect();
            eprintln!("error: {}", causes.join(": "));
            ExitCode::FAILURE
        }
    }
}

fn dispatch(mut args: lexopt::Parser) -> Result<()> {
    let Some(arg) = args.next()? else {
        print!("{}", usage());
        return Ok(());
    };
    match arg {
        Long("help") | Short('h') => print!("{}", usage()),
        Value(name) => match COMMANDS.iter().find(|command| name == command.name) {
            Some(command) if asks_for_help(&mut args)? => print!("{}", command.help()),
            Some(command) => (command.run)(args).map_err(|error| command.explain(error))?,
            None => bail!("unknown command {}\n\n{}", name.display(), usage()),
        },
        other => return Err(other.unexpected().into()),
    }
    Ok(())
}

fn asks_for_help(args: &mut lexopt::Parser) -> Result<bool> {
    Ok(args.raw_args()?.as_slice().iter().any(|arg| arg == "--help" || arg == "-h"))
}

fn usage() -> String {
    let commands: Vec<_> = COMMANDS.iter().map(|command| (command.name, command.about)).collect();
    format!(
        "Usage: cargo xtask COMMAND\n\n{}\n`cargo xtask COMMAND --help` lists a command's options.\n",
        two_columns(&commands)
    )
}

impl Command {
    /// Adds the usage to an error in the arguments.
    fn explain(&self, error: anyhow::Error) -> anyhow::Error {
        if !error.is::<lexopt::Error>() {
            return error;
        }
        anyhow!("{error}\nUsage: cargo xtask {} {}", self.name, self.options)
    }

    fn help(&self) -> String {
        let Command { name, options, about, details, .. } = self;
        let usage = format!("Usage: cargo xtask {name} {options}");
        let mut text = format!("{name}: {about}\n\n{}\n", usage.trim_end());

        if !details.is_empty() {
            text += "\n";
            text += &two_columns(details);
        }
        text
    }
}

fn two_columns(rows: &[(&str, &str)]) -> String {
    let width = rows.iter().map(|(term, _)| term.chars().count()).max().unwrap_or(0);
    rows.iter().map(|(term, description)| format!("  {term:width$}  {description}\n")).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_command_answers_help_without_running() {
        for command in COMMANDS {
            let args = [command.name, "--unknown", "--help"];
            assert!(dispatch(lexopt::Parser::from_args(args)).is_ok(), "{}", command.name);
        }
    }

    #[test]
    fn the_commands_of_earlier_releases_remain() {
        let released = "play build package release test tidy size bench fuzz screens pictures archive \
                        cases charts conformance golden pages tour serve-dist codegen protobuf";
        for name in released.split(' ') {
            assert!(COMMANDS.iter().any(|command| command.name == name), "{name}");
        }
    }

    #[test]
    fn help_describes_exactly_the_options_of_the_usage_line() {
        let flags_in = |text: &'static str| {
            text.split(['[', ']', ' ', ',', '|']).filter(|word| word.starts_with("--"))
        };

        for Command { name, options, details, .. } in COMMANDS {
            let described =
                BTreeSet::from_iter(details.iter().flat_map(|(term, _)| flags_in(term)));
            assert_eq!(described, BTreeSet::from_iter(flags_in(options)), "{name}");
        }
    }
}
