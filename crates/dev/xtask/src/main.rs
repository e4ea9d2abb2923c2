//! `cargo xtask COMMAND`: the development and CI tasks.

mod archive;
mod bench;
mod build;
mod cases;
mod charts;
mod codegen;
mod fuzz;
mod golden;
mod licenses;
mod lint;
mod native;
mod package;
mod pages;
mod play;
mod process;
mod protobuf;
mod recordings;
mod screens;
mod serve_dist;
mod server;
mod size;
mod test;
mod tidy;
mod tools;
mod tour;

use std::process::ExitCode;

use anyhow::{Result, bail};
use lexopt::prelude::*;

struct Command {
    name: &'static str,
    options: &'static str,
    about: &'static str,
    run: fn(lexopt::Parser) -> Result<()>,
}

const COMMANDS: &[Command] = &[
    Command {
        name: "play",
        options: "[--port N] [--release] [--single-file FILE]",
        about: "build the page and serve it on 127.0.0.1:8080, or pack it into one HTML file",
        run: play::run,
    },
    Command {
        name: "build",
        options: "[--quick]",
        about: "build the release page as static files in dist/ (--quick: a development build)",
        run: build::run,
    },
    Command {
        name: "package",
        options: "[--quick]",
        about: "build the npm package in target/package",
        run: package::run,
    },
    Command {
        name: "release",
        options: "DIR [--web]",
        about: "write this platform's binary to DIR (--web: the single HTML file and the npm package)",
        run: package::release,
    },
    Command {
        name: "test",
        options: "[--quick | --full] [--only STEP,…] [--skip STEP,…] [--fail-fast] [--recordings DIR]",
        about: "run the linters and the native and browser tests (--full: also the release checks and long sweeps)",
        run: test::run,
    },
    Command {
        name: "tidy",
        options: "",
        about: "check the crate layering and the source conventions",
        run: tidy::run,
    },
    Command {
        name: "size",
        options: "",
        about: "check dist/ against the size budgets",
        run: size::run,
    },
    Command {
        name: "bench",
        options: "[--browser] [--nodes N] [--pods M] [--json] [--against COMMIT] [--page [NAME…]]",
        about: "benchmark starting M Pods on N nodes, natively or in Chromium, or compare with a commit",
        run: bench::run,
    },
    Command {
        name: "fuzz",
        options: "[TARGET…] [--seconds N] [--count N] [--seed N]",
        about: "fuzz the parsers, or run the cluster checks `commands` and `memory`",
        run: fuzz::run,
    },
    Command {
        name: "screens",
        options: "DIR",
        about: "take screenshots of each diagram, and of every screen in three themes and four sizes",
        run: screens::run,
    },
    Command {
        name: "pictures",
        options: "",
        about: "update the screenshots in the docs from the built page",
        run: screens::for_manual,
    },
    Command {
        name: "archive",
        options: "[COMMIT]",
        about: "archive the edition in COMMIT (default: HEAD) of every lesson that you have changed",
        run: archive::run,
    },
    Command {
        name: "cases",
        options: "[DIR] [--show N]",
        about: "check the simulator against results recorded from a real cluster",
        run: cases::run,
    },
    Command {
        name: "charts",
        options: "DIR [--helm FILE] [--orrery FILE] [--cache DIR]",
        about: "compare `orrery helm template` with the real Helm on a folder of charts",
        run: charts::run,
    },
    Command {
        name: "golden",
        options: "[DIR] [--show N] [--speed X] [--seed N] [--etcd N] [--kubectl FILE] [--server FILE]",
        about: "replay recorded runs of a real cluster against `orrery serve`",
        run: golden::run,
    },
    Command {
        name: "pages",
        options: "[WORD] [--update]",
        about: "replay the Kubernetes docs pages in tests/k8s-docs (--update: save the new output)",
        run: pages::run,
    },
    Command {
        name: "tour",
        options: "[FILE] [--show N] [--kubectl FILE] [--server FILE]",
        about: "compare the output of the real and the simulated kubectl",
        run: tour::run,
    },
    Command {
        name: "serve-dist",
        options: "DIR [--port N] [--prefix /PATH] [--csp] [--compress]",
        about: "serve a directory of static files on localhost",
        run: serve_dist::run,
    },
    Command {
        name: "codegen",
        options: "OPENAPI_JSON [--out DIR]",
        about: "generate the API types and schema tables from an OpenAPI v2 document",
        run: run_codegen,
    },
    Command {
        name: "protobuf",
        options: "OPENAPI_JSON K8S_PB_DIR",
        about: "generate the table of protobuf field numbers from the source of the k8s-pb crate",
        run: protobuf::run,
    },
];

fn main() -> ExitCode {
    let args: Vec<_> = std::env::args_os().skip(1).collect();
    let result = match args.split_first() {
        Some((first, rest)) if native::is_compiler(first) => native::wrap_compiler(first, rest),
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
            Some(command) => (command.run)(args)?,
            None => bail!("unknown command {}\n\n{}", name.display(), usage()),
        },
        other => return Err(other.unexpected().into()),
    }
    Ok(())
}

fn usage() -> String {
    let mut text = String::from("cargo xtask COMMAND\n\n");
    for Command { name, options, about, .. } in COMMANDS {
        text += &format!("  {:62} {about}\n", format!("{name} {options}"));
    }
    text
}

fn run_codegen(mut args: lexopt::Parser) -> Result<()> {
    let mut document = None;
    let mut out = process::root().join("crates/kubernetes/api/src/generated");
    while let Some(arg) = args.next()? {
        match arg {
            Long("out") => out = args.value()?.into(),
            Value(path) if document.is_none() => document = Some(path),
            other => return Err(other.unexpected().into()),
        }
    }
    let Some(document) = document else {
        bail!("missing OPENAPI_JSON; get one with `kubectl get --raw /openapi/v2`")
    };
    codegen::run(document.as_ref(), &out)
}
