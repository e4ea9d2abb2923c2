//! `kubectl cp`: copies files to and from a container, using the container's `tar`.
//!
//! As upstream, symlinks are copied in but not out, because one could point anywhere on the local
//! machine.

use archives::tar::{self, Member};
use shell::files::{Kind, Node, join};

use super::stream::{Input, Stream, StreamTarget};
use super::{Command, Follow, Outcome, Pause, exec, logs};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::JsonExt;

pub(crate) const COMMAND: Command = Command {
    name: "cp",
    brief: "Copy files and directories to and from containers",
    usage: "kubectl cp FILE [NAMESPACE/]POD:PATH [-c CONTAINER]\n\
            kubectl cp [NAMESPACE/]POD:PATH FILE [-c CONTAINER]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[text("container").short('c'), switch("no-preserve"), text("retries")];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let [source, destination] = args.words.as_slice() else {
        return fail("source and destination are required");
    };

    let copying = match (remote(source)?, remote(destination)?) {
        (Some(_), Some(_)) => return fail("one of src or dest must be a local file specification"),
        (None, None) => return fail("one of src or dest must be a remote file specification"),
        (None, Some(destination)) => start_upload(cx, args, source, destination)?,
        (Some(source), None) => start_download(cx, args, source, destination)?,
    };
    Ok(Outcome::Follow(Box::new(copying)))
}

/// Reads the local files, and asks the container whether the destination is a directory.
fn start_upload(
    cx: &mut Cx<'_>,
    args: &Args,
    source: &str,
    destination: RemotePath<'_>,
) -> Result<Copying> {
    let RemotePath { pod, path } = destination;
    let files = local(cx, source);
    if files.is_empty() {
        return fail(format!("{source} doesn't exist in local filesystem"));
    }
    let name = source.trim_end_matches('/').rsplit('/').next().unwrap_or(source).to_string();

    let target = stream_target(cx, args, pod)?;
    let command = ["test", "-d", path].map(String::from);
    let stream = Stream::open(cx, &target, &command)?;
    let phase = Phase::Probing { to: Box::new(target), files, name, path: path.into() };
    Ok(Copying { stream, phase })
}

/// Starts `tar` in the container, and keeps its output to unpack it.
fn start_download(
    cx: &mut Cx<'_>,
    args: &Args,
    source: RemotePath<'_>,
    destination: &str,
) -> Result<Copying> {
    let RemotePath { pod, path } = source;
    let target = stream_target(cx, args, pod)?;
    let command = ["tar", "cf", "-", path].map(String::from);
    let mut stream = Stream::open(cx, &target, &command)?;
    stream.kept = Some(Vec::new());

    let prefix = join("/", path).trim_start_matches('/').to_string();
    let (namespace, pod) = pod.split_once('/').unwrap_or(("", pod));
    let advice = format!(
        " (consider using \"kubectl exec -n {namespace:?} {pod:?} -- tar cf - {path:?} | tar xf -\")"
    );
    let phase = Phase::Downloading { prefix, file: destination.into(), advice };
    Ok(Copying { stream, phase })
}

/// A path in a container.
struct RemotePath<'a> {
    /// `POD` or `NAMESPACE/POD`.
    pod: &'a str,
    path: &'a str,
}

/// Splits a `POD:PATH` argument. Returns `None` for a local path.
fn remote(word: &str) -> Result<Option<RemotePath<'_>>> {
    let Some((pod, path)) = word.split_once(':') else { return Ok(None) };
    if path.is_empty() {
        return fail("filepath can not be empty");
    }
    if pod.is_empty() || pod.split('/').count() > 2 {
        return fail("filespec must match the canonical format: [[namespace/]pod:]file/path");
    }
    Ok(Some(RemotePath { pod, path }))
}

/// Collects the files, symlinks and empty directories under a local path, named relative to it.
fn local(cx: &mut Cx<'_>, path: &str) -> Vec<Member> {
    let Some(node) = cx.server.entry(path) else { return Vec::new() };
    let names = if node.is_dir() { cx.server.folder(path) } else { Vec::new() };
    if names.is_empty() {
        return vec![Member { name: String::new(), node }];
    }

    let mut members = Vec::new();
    for name in names {
        let children = local(cx, &format!("{}/{name}", path.trim_end_matches('/'))).into_iter();
        members.extend(
            children.map(|member| Member { name: format!("/{name}{}", member.name), ..member }),
        );
    }
    members
}

fn stream_target(cx: &mut Cx<'_>, args: &Args, pod: &str) -> Result<StreamTarget> {
    let pod = match pod.split_once('/') {
        Some((namespace, pod)) => {
            cx.place.namespace = namespace.into();
            pod
        }
        None => pod,
    };
    let pod = exec::pod(cx, pod)?;

    let container = logs::chosen(cx, &pod, args.text("container"), false)?;

    let text = |path: &str| pod.text(path).to_string();
    Ok(StreamTarget {
        namespace: text("metadata.namespace"),
        pod: text("metadata.name"),
        container,
        input: Input::Nothing,
        tty: false,
    })
}

/// The current phase of a copy.
#[derive(Clone, Debug)]
enum Phase {
    /// Testing whether the remote path is a directory to copy into.
    Probing { to: Box<StreamTarget>, files: Vec<Member>, name: String, path: String },
    /// Uploading files to the container.
    Uploading,
    /// Downloading files: the prefix to strip from their names, the local destination, and the hint
    /// to print at the first symlink.
    Downloading { prefix: String, file: String, advice: String },
}

#[derive(Clone, Debug)]
struct Copying {
    stream: Stream,
    phase: Phase,
}

impl Follow for Copying {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        let step = self.stream.step(cx);
        if let Phase::Probing { to, files, name, path } = &self.phase {
            let path = match step {
                Ok(None) => return Ok(Pause::Events),
                Ok(Some(0)) => format!("{}/{name}", path.trim_end_matches('/')),
                // If the container has no `test`, assume that the path is a file.
                _ => path.trim_end_matches('/').to_string(),
            };
            self.stream = upload(cx, to, files, &path)?;
            self.phase = Phase::Uploading;
            return Ok(Pause::Events);
        }

        match (step?, &self.phase) {
            (None, _) => Ok(Pause::Events),
            (Some(0), Phase::Downloading { prefix, file, advice }) => {
                let archive = self.stream.kept.take().unwrap_or_default();
                unpack(cx, &archive, prefix, file, advice)?;
                Ok(Pause::Over)
            }
            (Some(0), _) => Ok(Pause::Over),
            (Some(code), _) => {
                cx.print_remote_exit(code);
                Err(Failure::Code(code))
            }
        }
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        self.stream.close(cx);
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

/// Uploads files to a path in the container.
fn upload(cx: &mut Cx<'_>, to: &StreamTarget, files: &[Member], path: &str) -> Result<Stream> {
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    let member = |Member { name: rest, node }: &Member| {
        let node = Node { time: cx.now, ..node.clone() };
        Member { name: format!("{name}{rest}"), node }
    };
    let members: Vec<Member> = files.iter().map(member).collect();

    let mut command = vec!["tar", "-xmf", "-"];
    match folder {
        "" if path.starts_with('/') => command.extend(["-C", "/"]),
        "" => {}
        folder => command.extend(["-C", folder]),
    }
    let command: Vec<String> = command.into_iter().map(String::from).collect();
    let input = Input::Text(base::bytes::text(&tar::pack(&members)));
    Stream::open(cx, &StreamTarget { input, ..to.clone() }, &command)
}

/// Extracts a downloaded archive to a local path.
fn unpack(cx: &mut Cx<'_>, archive: &[u8], prefix: &str, to: &str, mut advice: &str) -> Result<()> {
    for Member { name, node } in tar::members(archive).0 {
        let Some(rest) = name.strip_prefix(prefix) else {
            return fail("tar contents corrupted");
        };
        let path = match rest.trim_start_matches('/') {
            "" => to.to_string(),
            rest => format!("{}/{rest}", to.trim_end_matches('/')),
        };
        if let Some((folder, _)) = path.rsplit_once('/') {
            cx.server.make_folder(folder);
        }

        match &node.kind {
            Kind::File(text, _) => {
                if let Err(error) = cx.server.write(&path, text) {
                    return fail(format!("open {path}: {}", error.to_lowercase()));
                }
            }
            Kind::Link(target) => {
                let target = target.as_str();
                let advice = std::mem::take(&mut advice);
                cx.eprint(&format!("warning: skipping symlink: {path:?} -> {target:?}{advice}\n"));
            }
            Kind::Dir => cx.server.make_folder(&path),
            Kind::Gone => {}
        }
    }
    Ok(())
}
