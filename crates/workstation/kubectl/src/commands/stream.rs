//! `exec` and `attach` streams, and attaching to a new Pod as soon as it runs.
//!
//! Known deviations:
//! - Ctrl-C ends a TTY session at a prompt, or when it's pressed twice. The page has no other way to
//!   stop a command. `run` and `attach` also end if Ctrl-C doesn't lead to a prompt, because simulated
//!   programs have no signal handlers, without which PID 1 ignores SIGINT.
//! - `run --rm` deletes a Pod that has ended at once, instead of waiting for the kubelet to report that.

use api::Json;
use base::{Duration, Instant};

use super::{Follow, Pause, logs};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::json_ext::{JsonExt, object};
use crate::resource;
use crate::session::CTRL_C;

/// The usual endings of the prompts of shells and database clients.
const PROMPT_ENDS: [&[u8]; 3] = [b"# ", b"$ ", b"> "];
/// How long a main process has to react to Ctrl-C.
const INTERRUPT_GRACE: Duration = Duration::secs(1);
/// The exit code after SIGINT.
const INTERRUPTED: i32 = 130;

// The channels of the Kubernetes remote command protocol. Any other one carries the final status.
const STDIN: u8 = 0;
const STDOUT: u8 = 1;
const STDERR: u8 = 2;
/// A message on this channel closes the channel that it names.
const CLOSE: u8 = 255;

/// Ends the input if there is no TTY to interpret it.
const CTRL_D: char = '\u{4}';

/// The source of a container process's stdin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Input {
    Nothing,
    /// This text, followed by EOF.
    Text(String),
    /// Input typed in the terminal.
    Terminal,
}

impl Input {
    /// Returns the input for `-i`: the command's piped stdin, or else the terminal.
    pub fn of(wanted: bool, stdin: Option<&String>) -> Input {
        match stdin {
            _ if !wanted => Input::Nothing,
            Some(text) => Input::Text(text.clone()),
            None => Input::Terminal,
        }
    }
}

/// The target container and stream options.
#[derive(Clone, Debug)]
pub(super) struct StreamTarget {
    pub namespace: String,
    pub pod: String,
    pub container: String,
    pub input: Input,
    pub tty: bool,
}

/// An open `exec` or `attach` stream.
#[derive(Clone, Debug)]
pub(super) struct Stream {
    id: u32,
    input: Input,
    tty: bool,
    /// Whether the output so far ends with a prompt.
    is_at_prompt: bool,
    /// When Ctrl-C was pressed, if it's the latest input.
    interrupted_at: Option<Instant>,
    /// Collects stdout instead of printing it, if set.
    pub kept: Option<Vec<u8>>,
}

impl Stream {
    /// Runs a command in a container, or attaches to its main process if `command` is empty.
    pub fn open(cx: &mut Cx<'_>, target: &StreamTarget, command: &[String]) -> Result<Stream> {
        let subresource = if command.is_empty() { "attach" } else { "exec" };
        let flag = |on: bool| if on { "true" } else { "" };
        let mut query: Vec<(&str, &str)> =
            command.iter().map(|word| ("command", word.as_str())).collect();
        query.extend([
            ("container", target.container.as_str()),
            ("stdin", flag(target.input != Input::Nothing)),
            ("stdout", "true"),
            ("stderr", flag(!target.tty)),
            ("tty", flag(target.tty)),
        ]);

        let path = resource::path(&resource::known("pods"), &target.namespace, &target.pod)?;
        let id = cx.open(&resource::with_query(&format!("{path}/{subresource}"), &query))?;
        if let Input::Text(text) = &target.input {
            cx.server.feed(id, STDIN, &base::bytes::bytes(text));
            cx.server.feed(id, CLOSE, &[STDIN]);
        }

        Ok(Stream {
            id,
            input: target.input.clone(),
            tty: target.tty,
            is_at_prompt: false,
            interrupted_at: None,
            kept: None,
        })
    }

    /// Returns whether Ctrl-C should go to the process.
    pub fn forwards_interrupt(&self) -> bool {
        self.tty
            && self.input == Input::Terminal
            && !self.is_at_prompt
            && self.interrupted_at.is_none()
    }

    /// Returns whether Ctrl-C has led to neither an exit nor a prompt.
    fn ignores_interrupt(&self, now: Instant) -> bool {
        !self.is_at_prompt && self.interrupted_at.is_some_and(|at| now >= at + INTERRUPT_GRACE)
    }

    /// Forwards input and output. Returns the exit code once the process has exited.
    pub fn step(&mut self, cx: &mut Cx<'_>) -> Result<Option<i32>> {
        if self.input == Input::Terminal {
            self.send_input(cx);
        }
        let Some(status) = self.receive_output(cx) else { return Ok(None) };

        cx.out.reads = false;
        if status.text("status") != "Failure" {
            return Ok(Some(0));
        }
        let causes = status.list("details.causes");
        match causes.iter().find(|cause| cause.text("reason") == "ExitCode") {
            Some(cause) => Ok(Some(cause.text("message").parse().unwrap_or(1))),
            None => fail(status.text("message")),
        }
    }

    /// Sends what was typed in the terminal since the last step.
    fn send_input(&mut self, cx: &mut Cx<'_>) {
        cx.out.reads = true;
        let typed = std::mem::take(&mut cx.out.typed);

        match typed.split_once(CTRL_D).filter(|_| !self.tty) {
            Some((last, _)) => {
                cx.server.feed(self.id, STDIN, last.as_bytes());
                cx.server.feed(self.id, CLOSE, &[STDIN]);
                self.input = Input::Nothing;
            }
            None if typed.is_empty() => {}
            None => {
                self.interrupted_at = typed.ends_with(CTRL_C).then_some(cx.now);
                cx.server.feed(self.id, STDIN, typed.as_bytes());
            }
        }
    }

    /// Prints or keeps the process's new output. Returns its `Status` if it has exited.
    fn receive_output(&mut self, cx: &mut Cx<'_>) -> Option<Json> {
        let mut status = None;
        for (channel, bytes) in cx.server.take(self.id) {
            if !bytes.is_empty() {
                self.is_at_prompt = PROMPT_ENDS.iter().any(|ending| bytes.ends_with(ending));
            }

            match channel {
                STDOUT => match &mut self.kept {
                    Some(kept) => kept.extend(&bytes),
                    None => cx.print(&String::from_utf8_lossy(&bytes)),
                },
                STDERR => cx.eprint(&String::from_utf8_lossy(&bytes)),
                _ => status = Some(Json::parse(&bytes).unwrap_or_default()),
            }
        }
        status
    }

    pub fn close(&self, cx: &mut Cx<'_>) {
        cx.server.close(self.id);
    }
}

/// How long to wait for a Pod to start running.
const START_MAX: Duration = Duration::secs(60);
const POLL_INTERVAL: Duration = Duration::millis(250);

/// The state of attaching to a container.
#[derive(Clone, Debug)]
enum State {
    /// Waiting for the container to start. The first step sets the deadline.
    Starting {
        deadline: Option<Instant>,
    },
    Open(Stream),
    /// Attaching isn't possible, so the log is shown instead.
    Log {
        printed_bytes: usize,
    },
    /// Waiting for the Pod to disappear.
    Deleting {
        deadline: Option<Instant>,
        exit_code: i32,
    },
}

/// Attaches to a container until it exits, then deletes its Pod if requested.
#[derive(Clone, Debug)]
pub(super) struct Attached {
    to: StreamTarget,
    removes: bool,
    /// Whether the command waits for the Pod to terminate and takes its exit code.
    whole: bool,
    /// How long to wait for the removed Pod to disappear. Zero means no limit, and `None` doesn't wait.
    pub deletion_timeout: Option<base::Duration>,
    /// How long to wait for the container to start.
    pub start_timeout: base::Duration,
    /// Whether to leave out kubectl's own notices.
    pub is_quiet: bool,
    state: State,
}

impl Attached {
    pub fn new(to: StreamTarget, removes: bool, whole: bool) -> Attached {
        Attached {
            to,
            removes,
            whole,
            deletion_timeout: None,
            start_timeout: START_MAX,
            is_quiet: false,
            state: State::Starting { deadline: None },
        }
    }

    fn pod(&self, cx: &mut Cx<'_>) -> Result<Json> {
        cx.object(&resource::known("pods"), &self.to.namespace, &self.to.pod)
    }

    /// Prints the log after its first `shown` bytes, and returns its total length.
    fn log(&self, cx: &mut Cx<'_>, shown: usize) -> usize {
        let Ok(path) = self.path() else { return shown };
        let path =
            resource::with_query(&format!("{path}/log"), &[("container", &self.to.container)]);
        let Ok(text) = cx.raw(&path) else { return shown };
        cx.print(text.get(shown..).unwrap_or(""));
        text.len().max(shown)
    }

    fn path(&self) -> Result<String> {
        resource::path(&resource::known("pods"), &self.to.namespace, &self.to.pod)
    }

    /// Deletes the Pod, for `--rm`.
    fn remove(&self, cx: &mut Cx<'_>, pod: &Json) -> Result<()> {
        let mut options = object([("propagationPolicy", "Background".into())]);
        // Upstream waits until the kubelet reports that the Pod has ended, and the API server removes such a Pod at
        // once. The only container's session is over, so this gives the same result without the wait.
        if pod.text("spec.restartPolicy") == "Never" && pod.list("spec.containers").len() == 1 {
            options.set("gracePeriodSeconds", 0_i64);
        }
        cx.delete(&self.path()?, &options)?;

        if !self.is_quiet {
            let StreamTarget { namespace, pod: name, .. } = &self.to;
            cx.print(&format!("pod \"{name}\" deleted from {namespace} namespace\n"));
        }
        Ok(())
    }

    fn end(&mut self, cx: &mut Cx<'_>, code: i32) -> Result<Pause> {
        let namespace = self.to.namespace.clone();
        let name = self.to.pod.clone();
        let pod = self.pod(cx).unwrap_or_default();
        let terminated = logs::status_of(&pod, &self.to.container).look("state.terminated").clone();

        if self.removes {
            self.remove(cx, &pod)?;
        } else if self.whole
            && !self.is_quiet
            && terminated.is_null()
            && self.to.input == Input::Terminal
        {
            cx.eprint(&format!(
                "Session ended, resume using 'kubectl attach {name} -c {} -i -t' command when the pod is running\n",
                self.to.container
            ));
        }

        let code = if self.whole && terminated.has("exitCode") {
            terminated.int("exitCode") as i32
        } else {
            code
        };
        if code != 0 && self.whole {
            cx.eprint(&format!(
                "pod {namespace}/{name} terminated ({})\n",
                terminated.text("reason")
            ));
        }

        let Some(timeout) = self.deletion_timeout.filter(|_| self.removes) else {
            return exit(code);
        };
        self.close(cx);
        let deadline = (timeout > Duration::ZERO).then(|| cx.now + timeout);
        self.state = State::Deleting { deadline, exit_code: code };
        self.step(cx)
    }

    /// Attaches if the container runs, and otherwise keeps waiting until the deadline.
    fn await_start(&mut self, cx: &mut Cx<'_>, deadline: Option<Instant>) -> Result<Pause> {
        let status = logs::status_of(&self.pod(cx)?, &self.to.container);
        if status.has("state.terminated") {
            self.log(cx, 0);
            return self.end(cx, status.int("state.terminated.exitCode") as i32);
        }

        if status.has("state.running") {
            // A stream carries only new output, so the log supplies what came before.
            let printed_bytes = self.log(cx, 0);
            self.state = match Stream::open(cx, &self.to, &[]) {
                Ok(stream) => State::Open(stream),
                Err(_) => State::Log { printed_bytes },
            };
            if self.to.tty && self.to.input == Input::Terminal && !self.is_quiet {
                cx.eprint("If you don't see a command prompt, try pressing enter.\n");
            }
            return Ok(Pause::Events);
        }

        let deadline = deadline.unwrap_or(cx.now + self.start_timeout);
        if cx.now >= deadline {
            return fail("timed out waiting for the condition");
        }
        self.state = State::Starting { deadline: Some(deadline) };
        Ok(Pause::Until(cx.now + POLL_INTERVAL))
    }

    fn follow_log(&mut self, cx: &mut Cx<'_>, printed_bytes: usize) -> Result<Pause> {
        let status = logs::status_of(&self.pod(cx)?, &self.to.container);
        self.state = State::Log { printed_bytes: self.log(cx, printed_bytes) };

        if status.has("state.terminated") {
            return self.end(cx, status.int("state.terminated.exitCode") as i32);
        }
        Ok(Pause::Until(cx.now + POLL_INTERVAL))
    }

    fn await_deletion(
        &self,
        cx: &mut Cx<'_>,
        deadline: Option<Instant>,
        exit_code: i32,
    ) -> Result<Pause> {
        match self.pod(cx) {
            Err(failure) if failure.is_not_found() => exit(exit_code),
            Err(failure) => Err(failure),
            Ok(_) if deadline.is_some_and(|deadline| cx.now >= deadline) => {
                fail("timed out waiting for the condition")
            }
            Ok(_) => Ok(Pause::Until(cx.now + POLL_INTERVAL)),
        }
    }
}

fn exit(code: i32) -> Result<Pause> {
    if code == 0 { Ok(Pause::Over) } else { Err(Failure::Code(code)) }
}

impl Follow for Attached {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        match self.state {
            State::Starting { deadline } => self.await_start(cx, deadline),
            State::Open(ref mut stream) => match stream.step(cx)? {
                Some(code) => self.end(cx, code),
                None if stream.ignores_interrupt(cx.now) => {
                    if self.removes {
                        let pod = self.pod(cx)?;
                        self.remove(cx, &pod)?;
                    }
                    exit(INTERRUPTED)
                }
                None => Ok(Pause::Events),
            },
            State::Log { printed_bytes } => self.follow_log(cx, printed_bytes),
            State::Deleting { deadline, exit_code } => self.await_deletion(cx, deadline, exit_code),
        }
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        if let State::Open(stream) = &self.state {
            stream.close(cx);
        }
    }

    fn forwards_interrupt(&self) -> bool {
        matches!(&self.state, State::Open(stream) if stream.forwards_interrupt())
    }

    fn interrupt(&mut self, cx: &mut Cx<'_>) {
        self.close(cx);

        // Without a TTY session, the signal kills the real kubectl before it can delete the Pod.
        if self.removes
            && self.to.tty
            && matches!(self.state, State::Open(_))
            && let Err(failure) = self.pod(cx).and_then(|pod| self.remove(cx, &pod))
        {
            cx.print_error(&failure);
        }
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
