//! `git clone`, which creates a repository's files without their contents. Those are downloaded
//! when a command reads them.
//!
//! Known deviations:
//! - There is no other subcommand, no history and no `.git` directory.
//! - Of Git servers, only GitHub works. An archive, a static listing or a GitHub folder works too.
//! - Submodules and symlinks are left out, and only files that end in `.sh` or have no extension
//!   are executable.

use kubectl::Call;
use kubectl::commands::Outcome;
use kubectl::cx::Cx;
use kubectl::failure::{Failure, Result};
use kubectl::report::ErrorKind;

use crate::download::{Listing, Resource};

/// The options from `--depth` on can't change the result.
const CLONE_OPTIONS: &str = "b:=branch q=quiet --depth: --single-branch --no-tags --filter: \
    --recursive --recurse-submodules --progress v=verbose";
/// Git's exit code for a fatal error.
const FATAL: i32 = 128;

/// Runs `git`.
pub(super) fn run(cx: &mut Cx<'_>, call: &Call) -> Result<Outcome> {
    let words: Vec<&str> = call.words[1..].iter().map(String::as_str).collect();
    match words[..] {
        ["clone", ref arguments @ ..] => clone(cx, arguments)?,
        ["version" | "--version"] => cx.print("git version 2.47.3\n"),
        _ => {
            let text = format!(
                "git {} is not available in this terminal: only `git clone URL [DIRECTORY]` is, \
                 and it keeps no history\n",
                words.first().unwrap_or(&"help")
            );
            cx.print_error(&Failure::Raw(text).with_kind(ErrorKind::UnavailableProgram));
            return Err(Failure::Code(127));
        }
    }
    Ok(Outcome::Done)
}

fn clone(cx: &mut Cx<'_>, arguments: &[&str]) -> Result<()> {
    let options = shell::parse_options("git", CLONE_OPTIONS, arguments)
        .map_err(|usage| Failure::Raw(usage).with_kind(ErrorKind::NotSimulated))?;
    let values = |name: &'static str| {
        options.iter().filter(move |(option, _)| option == name).map(|(_, value)| value.as_str())
    };
    let (url, directory) = match values("").collect::<Vec<_>>()[..] {
        [] => return Err(fatal(cx, "You must specify a repository to clone.")),
        [url] => (url, None),
        [url, directory] => (url, Some(directory)),
        _ => return Err(fatal(cx, "Too many arguments.")),
    };

    let address = address(url, values("b").next_back());
    let resource = Resource::Listing(&address).to_string();
    let listing = cx.download(&resource).and_then(|text| Listing::parse(&text));
    let listing =
        listing.map_err(|error| fatal(cx, &format!("unable to access '{url}': {error}")))?;

    let directory = directory.unwrap_or(&listing.name);
    let is_file = cx.server.entry(directory).is_some_and(|node| !node.is_dir());
    if is_file || !cx.server.folder(directory).is_empty() {
        let problem = "already exists and is not an empty directory.";
        return Err(fatal(cx, &format!("destination path '{directory}' {problem}")));
    }

    if values("q").next().is_none() {
        cx.eprint(&format!("Cloning into '{directory}'...\n"));
    }
    cx.server
        .check_out(&resource, directory)
        .map_err(|why| fatal(cx, &format!("could not create work tree dir '{directory}': {why}")))
}

/// Returns the HTTPS address of a branch. A public repository needs no SSH key there.
fn address(url: &str, branch: Option<&str>) -> String {
    let prefixes =
        ["git@github.com:", "ssh://git@github.com/", "git://github.com/", "http://github.com/"];
    let address = match prefixes.iter().find_map(|prefix| url.strip_prefix(prefix)) {
        Some(path) => format!("https://github.com/{path}"),
        None => url.to_owned(),
    };

    match branch {
        Some(branch) => format!("{}/tree/{branch}", address.trim_end_matches('/')),
        None => address,
    }
}

fn fatal(cx: &mut Cx<'_>, message: &str) -> Failure {
    cx.eprint(&format!("fatal: {message}\n"));
    Failure::Code(FATAL)
}
