//! `kubectl kustomize`: builds a kustomization and prints its objects.

use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::Result;
use crate::flags::Args;
use crate::kustomize;

pub(crate) const COMMAND: Command = Command {
    name: "kustomize",
    brief: "Build a kustomization target from a directory",
    usage: "kubectl kustomize [DIR]",
    flags: &[],
    run,
};

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    // Also accept the standalone tool's form, `kustomize build DIR`.
    let folder = match args.words.as_slice() {
        [] => ".",
        [build] if build == "build" && cx.server.folder(build).is_empty() => ".",
        [.., folder] => folder,
    };
    let texts: Vec<String> = kustomize::build(cx, folder)?.iter().map(manifest::to_yaml).collect();
    cx.print(&texts.join("---\n"));
    Ok(Outcome::Done)
}
