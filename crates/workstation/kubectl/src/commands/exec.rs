//! `kubectl exec` and `kubectl attach`.

use api::Json;
use api::predicates::is_finished_phase;

use super::stream::{Input, Stream, StreamTarget};
use super::{Command, Follow, Outcome, Pause, logs};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;
use crate::load;
use crate::resource::{self, Target};

pub(crate) const COMMAND: Command = Command {
    name: "exec",
    brief: "Execute a command in a container",
    usage: "kubectl exec [-it] POD|TYPE/NAME [-c CONTAINER] -- COMMAND [ARGS...]",
    flags: FLAGS,
    run: exec,
};

pub(crate) const ATTACH: Command = Command {
    name: "attach",
    brief: "Attach to a running container",
    usage: "kubectl attach [-it] POD|TYPE/NAME [-c CONTAINER]",
    flags: FLAGS,
    run: attach,
};

const FLAGS: &[Flag] = &[
    text("container").short('c'),
    switch("stdin").short('i'),
    switch("tty").short('t'),
    switch("quiet").short('q'),
    text("filename").short('f'),
    text("pod-running-timeout"),
];

fn exec(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let word = match args.words.first() {
        Some(word) => word.clone(),
        None if args.has_files() => named_by_file(cx, args)?,
        None => return fail("pod, type/name or --filename must be specified"),
    };
    if args.after_dashes.is_none() && args.words.len() > 1 {
        return fail(
            "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\n\
             See 'kubectl exec -h' for help and examples",
        );
    }
    let command = args.after_dashes.clone().unwrap_or_default();
    if command.is_empty() {
        return fail("you must specify at least one command for the container");
    }

    let target = stream_target(cx, args, &word, "exec into")?;
    follow(cx, &target, &command)
}

/// Returns the first object of the `-f` manifest as `TYPE/NAME`, and switches to its namespace.
fn named_by_file(cx: &mut Cx<'_>, args: &Args) -> Result<String> {
    let (objects, failures) = load::load(cx, args)?;
    match (objects.first(), failures.into_iter().next()) {
        (Some(first), _) => {
            if first.kind.namespaced {
                cx.place.namespace = first.namespace.as_str().into();
            }
            Ok(format!("{}/{}", first.kind.plural, first.name))
        }
        (None, Some(failure)) => Err(failure),
        (None, None) => fail("pod, type/name or --filename must be specified"),
    }
}

fn attach(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let Some(word) = args.words.first() else {
        return fail("at least 1 argument is required for attach");
    };

    let target = stream_target(cx, args, word, "attach")?;
    if target.tty && target.input == Input::Terminal && !args.is("quiet") {
        cx.eprint("If you don't see a command prompt, try pressing enter.\n");
    }
    follow(cx, &target, &[])
}

fn follow(cx: &mut Cx<'_>, target: &StreamTarget, command: &[String]) -> Result<Outcome> {
    let stream = Stream::open(cx, target, command)?;
    Ok(Outcome::Follow(Box::new(Running { stream, executes: !command.is_empty() })))
}

/// Resolves the Pod and container that the command line refers to.
fn stream_target(cx: &mut Cx<'_>, args: &Args, word: &str, action: &str) -> Result<StreamTarget> {
    let pod = pod(cx, word)?;
    let phase = pod.text("status.phase");
    if is_finished_phase(phase) {
        return fail(format!(
            "cannot {action} a container in a completed pod; current phase is {phase}"
        ));
    }

    let container = logs::chosen(cx, &pod, args.text("container"), args.is("quiet"))?;
    let input = Input::of(args.is("stdin"), args.stdin.as_ref());
    let mut tty = args.is("tty");
    if tty && input != Input::Terminal {
        if args.is("stdin") {
            cx.eprint("Unable to use a TTY - input is not a terminal or the right kind of file\n");
        }
        tty = false;
    }

    let text = |path: &str| pod.text(path).to_string();
    Ok(StreamTarget {
        namespace: text("metadata.namespace"),
        pod: text("metadata.name"),
        container,
        input,
        tty,
    })
}

/// Returns the named Pod, or the first Pod that the named workload or Service selects.
pub(super) fn pod(cx: &mut Cx<'_>, word: &str) -> Result<Json> {
    let namespace = cx.place.namespace.clone();
    if !word.contains('/') {
        return cx.object(&resource::known("pods"), &namespace, word);
    }

    let target: Target = resource::targets(cx, &[word.to_string()])?.remove(0);
    let name = target.name.clone().unwrap_or_default();
    let object = cx.object(&target.kind, &namespace, &name)?;
    if target.kind.kind == "Pod" {
        return Ok(object);
    }
    match logs::pods_of(cx, &target, &object, "attach to")?.into_iter().next() {
        Some(pod) => Ok(pod),
        None => fail(format!(
            "unable to find any pods for {}: timed out waiting for the condition",
            target.kind.named(&name)
        )),
    }
}

/// A running `exec` or `attach`.
#[derive(Clone, Debug)]
struct Running {
    stream: Stream,
    executes: bool,
}

impl Follow for Running {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        match self.stream.step(cx)? {
            None => Ok(Pause::Events),
            Some(0) => Ok(Pause::Over),
            Some(code) => {
                if self.executes {
                    cx.print_remote_exit(code);
                }
                Err(Failure::Code(code))
            }
        }
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        self.stream.close(cx);
    }

    fn forwards_interrupt(&self) -> bool {
        self.stream.forwards_interrupt()
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
