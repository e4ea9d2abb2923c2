//! The programs of the browser's terminal that the shell doesn't have: Helm, curl, wget, git, yq
//! and `help`. This crate also dispatches to kubectl, and cleans up pasted commands.
//!
//! Every program runs as a [`Session`], and reaches the cluster and files through [`Server`].

pub mod download;
mod git;
mod helm;
pub mod hidden_files;
mod http;
pub mod paste;
mod unavailable;
mod yq;

use base::Instant;
use kubectl::commands::{self, Outcome};
use kubectl::cx::Cx;
use kubectl::failure::Result;
use kubectl::{Call, Completion, Home, Server, Session};

pub use paste::script;

/// Creates the session for a command. It doesn't run until [`Session::advance`].
pub fn start(call: Call) -> Session {
    Session::start_program(run, call)
}

fn run(cx: &mut Cx<'_>, call: &Call) -> Result<Outcome> {
    let Some((name, words)) = call.words.split_first() else { return Ok(Outcome::Done) };
    match name.as_str() {
        "kubectl" | "k" => commands::run(cx, call),
        "curl" | "wget" => http::run(cx, name, words, call.stdin.as_deref()),
        "git" => git::run(cx, words),
        "yq" => yq::run(cx, words, call.stdin.as_deref()),
        "helm" => helm::run(cx, words, call),
        "clear" | "cls" => {
            cx.clear();
            Ok(Outcome::Done)
        }
        "help" => help(cx),
        // Accept a kubectl subcommand without the leading `kubectl`.
        name if commands::exists(name) => commands::run(cx, call),
        name => unavailable::run(cx, name),
    }
}

/// Returns whether this crate implements a program, overriding any shell tool of that name.
pub fn knows(name: &str) -> bool {
    matches!(
        name,
        "kubectl" | "k" | "curl" | "wget" | "git" | "yq" | "helm" | "clear" | "cls" | "help"
    )
}

/// Returns whether this crate handles a command that the shell doesn't know. This includes a bare
/// `get`, and unavailable tools such as `kubeadm`.
pub fn answers(name: &str) -> bool {
    knows(name) || commands::exists(name) || unavailable::knows(name)
}

/// Returns whether a command needs the whole of stdin before it starts.
pub fn reads_input(words: &[String]) -> bool {
    let Some((name, args)) = words.split_first() else { return false };
    match name.as_str() {
        "curl" | "wget" => http::reads_input(name, args),
        "yq" => yq::reads_input(args),
        _ => commands::reads_input(words),
    }
}

/// Returns the completions for the last word of `line`.
pub fn complete(line: &str, now: Instant, server: &mut dyn Server, home: &Home) -> Completion {
    kubectl::complete(line, now, server, home, |words| match words {
        [] => {
            let programs = "kubectl helm docker curl cat grep ls watch help clear jq".split(' ');
            Some(programs.map(|name| (name.into(), String::new())).collect())
        }
        ["helm"] => Some(helm::subcommands()),
        _ => None,
    })
}

/// Prints the terminal's `help`.
fn help(cx: &mut Cx<'_>) -> Result<Outcome> {
    cx.print(
        "This terminal is connected to the simulated cluster. You can run:\n\n\
         \x20 kubectl COMMAND   manage the cluster (alias: `k`)\n\
         \x20 helm COMMAND      install and manage Helm charts\n\
         \x20 curl URL          send an HTTP request from outside the cluster, or from a Pod for cluster-internal hosts\n\
         \x20 git clone URL     get the files of a GitHub repository or an archive\n\
         \x20 node FILE         run a Node.js program (also `npm` and `yarn`)\n\
         \x20 docker COMMAND    build, push and run images (also `podman`)\n\
         \x20 minikube COMMAND  create and use a local cluster (also `kind` and `k3d`)\n\
         \x20 clear             clear the screen\n\
         \x20 cat, ls, grep, awk, sed, sort, jq, yq, openssl, watch, for, while, $( ), | and > as in any shell\n\n",
    );
    commands::overview(cx)
}
