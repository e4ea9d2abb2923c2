//! `docker build`.

use base::Str;
use runtime::Reference;
use shell::files::Tree;
use shell::{Env, Files};

use super::archive::{self, Format};
use super::flags::field;
use super::{Args, Command, format, registry};
use crate::build::source::{Ignore, Source};
use crate::build::{Builder, Options, Report};
use crate::store::{self, built};
use crate::{Error, Result, dockerfile};

pub const FLAGS: &str = "t,tag= f,file= build-arg= target= label= secret= no-cache q,quiet progress= push load pull rm \
    o,output= network= force-rm layers ~platform= ~cache-from= ~cache-to= ~provenance= ~sbom= ~builder= ~ssh= ~format=";

pub fn build(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    solve(command, args).map_err(|why| why.with_prefix("ERROR: failed to build"))
}

fn solve(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let tags: Vec<Reference> =
        args.all("tag").into_iter().map(store::reference).collect::<Result<_>>()?;
    let context = args.operands[0].as_str();
    let path = dockerfile_path(command, args);
    if path == "-" && command.awaits_stdin() {
        return Ok(());
    }
    let is_missing = path != "-" && !exists(command, &path);
    if command.call.assumes_every_build || command.call.may_assume_build && is_missing {
        return assume(command, &tags, &path);
    }
    if context.contains("://") {
        return Err(Error::not_simulated(
            "a URL as the build context is not simulated; use `git clone` first",
        ));
    }
    if context != "-" && !command.call.files.is_dir(&command.path(context)) {
        let message = format!("unable to prepare context: path \"{context}\" not found");
        return Err(Error::missing_input(context.trim_matches('/'), message));
    }

    let text = match path.as_str() {
        "-" => Str::from(command.call.ask.stdin.unwrap_or_default()),
        path => command.read(path).map_err(|why| {
            Error::missing_input(path, format!("failed to read dockerfile: {why}"))
        })?,
    };
    let dockerfile = dockerfile::parse(&text)?;
    let ignore = ignore_rules(command, context, &path)?;
    let options = options(command, args)?;
    let output = Output::parse(args)?;

    let mut nothing = Tree::new();
    let no_files = Files::of(&mut nothing, command.call.now);
    let source = match context {
        "-" => Source::whole(&no_files),
        _ => Source { root: command.path(context), files: command.call.files, ignore },
    };
    let mut builder = Builder {
        store: command.store,
        dockerfile: &dockerfile,
        context: source,
        internet: command.call.internet,
        options,
        now: command.call.now,
        report: Report::default(),
        globals: Env::new(),
        stages: Vec::new(),
    };
    let result = builder.build();
    let mut report = builder.report;

    if let Ok(image) = &result {
        if output.archive.is_none() {
            command.store.tag(image, &tags)?;
        }
        report.progress +=
            &format!(" => exporting to image\n => => writing image sha256:{}\n", built(image).id);
        report.progress.extend(tags.iter().map(|tag| format!(" => => naming to {}\n", tag.full())));
        if args.is("quiet") {
            report.progress.clear();
            command.print(&format!("sha256:{}", built(image).id));
        }
    }
    print_report(command, &report, &path);

    let image = result.map_err(|why| why.with_prefix("failed to solve"))?;
    if let Some((path, format)) = output.archive {
        return archive::write(command, &[(image, tags)], format, Some(path));
    }
    for tag in tags.iter().filter(|_| output.pushes) {
        let progress = registry::upload(command, &image, tag)?;
        command.err += &progress;
    }
    Ok(())
}

/// Where a built image goes.
struct Output<'a> {
    /// The archive that takes the place of the local image store.
    archive: Option<(&'a str, Format)>,
    pushes: bool,
}

impl<'a> Output<'a> {
    fn parse(args: &'a Args) -> Result<Output<'a>> {
        let text = args.text("output").unwrap_or("type=docker");
        let field = |name: &str| field(text, &[name]);
        let archive = match (field("type"), field("dest").filter(|path| *path != "-")) {
            (Some("docker"), Some(path)) => Some((path, Format::Docker)),
            (Some("oci"), Some(path)) => Some((path, Format::Oci)),
            (Some("docker" | "image" | "registry"), _) if field("dest").is_none() => None,
            _ => return Err(Error::not_simulated(format!("--output {text} is not simulated"))),
        };

        let pushes =
            args.is("push") || field("type") == Some("registry") || field("push") == Some("true");
        Ok(Output { archive, pushes })
    }
}

fn exists(command: &Command<'_, '_>, path: &str) -> bool {
    command.call.files.node(&command.path(path)).is_some()
}

fn dockerfile_path(command: &Command<'_, '_>, args: &Args) -> String {
    let context = args.operands[0].trim_end_matches('/');
    let in_context = |name: &str| format!("{context}/{name}").trim_start_matches("./").to_owned();
    let is_docker = command.call.ask.words[0] == "docker";

    let candidates = match args.text("file") {
        _ if context == "-" => vec!["-".into()],
        Some(file) if is_docker => vec![file.into()],
        Some(file) => vec![file.into(), in_context(file)],
        None if is_docker => vec![in_context("Dockerfile"), in_context("dockerfile")],
        None => vec![in_context("Dockerfile"), in_context("Containerfile")],
    };
    candidates.iter().find(|path| exists(command, path)).unwrap_or(&candidates[0]).clone()
}

/// Takes the command's word for images whose sources are only on the user's real machine.
fn assume(command: &mut Command<'_, '_>, tags: &[Reference], path: &str) -> Result<()> {
    command.note(&format!("Orrery can't read {path}, so it builds nothing and assumes that the image exists and works. An assumed image has no contents, so `docker images` doesn't list it."));
    for tag in tags {
        command.store.tags.remove(&tag.full());
        command.store.tagged.push(tag.full());
        command.print(&format!("Successfully tagged {}", store::familiar(&tag.full())));
    }
    Ok(())
}

fn ignore_rules(command: &Command<'_, '_>, context: &str, dockerfile: &str) -> Result<Ignore> {
    let candidates = [
        format!("{dockerfile}.dockerignore"),
        format!("{context}/.dockerignore"),
        format!("{context}/.containerignore"),
    ];
    match candidates.iter().find(|path| exists(command, path)) {
        Some(path) => Ignore::parse(&dockerfile::decode(&command.read(path)?)?),
        None => Ok(Ignore::default()),
    }
}

fn options(command: &Command<'_, '_>, args: &Args) -> Result<Options> {
    let mut secrets = Env::new();
    for secret in args.all("secret") {
        let id = field(secret, &["id"]).ok_or("--secret needs an id")?;
        let value = match field(secret, &["src", "source"]) {
            Some(path) => command.read(path)?,
            None => command.variable(field(secret, &["env"]).unwrap_or(id)).unwrap_or_default(),
        };
        secrets.insert(id.into(), value);
    }

    let label = |text: &str| if text.contains('=') { text.into() } else { format!("{text}=") };
    Ok(Options {
        arguments: command.assignments(&args.all("build-arg")),
        secrets,
        target: args.text("target").map(String::from),
        labels: args.all("label").into_iter().map(label).collect(),
        has_network: args.text("network") != Some("none"),
        uses_cache: !args.is("no-cache"),
        is_verbose: args.text("progress") == Some("plain") || command.call.ask.words[0] == "podman",
        logins: registry::logins(command),
    })
}

fn print_report(command: &mut Command<'_, '_>, report: &Report, path: &str) {
    command.duration = report.duration;
    if !report.progress.is_empty() {
        command.err +=
            &format!("[+] Building {:.1}s\n{}", report.duration.as_secs_f64(), report.progress);
    }
    command.err += &report.failed_output;
    command.err.extend(report.warnings.iter().map(|warning| format!("WARN: {warning}\n")));
    report.notes.iter().for_each(|note| command.note(note));

    if let Some((line, text)) = &report.failed {
        let rule = "-".repeat(20);
        command.err += &format!(
            "{path}:{line}\n{rule}\n{line:4} | >>> {}\n{rule}\n",
            format::truncate(text, 200)
        );
    }
}
