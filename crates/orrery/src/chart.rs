//! `orrery helm template`: renders a Helm chart from a folder or an archive.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, ensure};
use helm::archive::{self, UNPACKED_BYTES_MAX};
use helm::{Chart, Files, Ignore, Options, SetKind, Values};

/// Arguments of `orrery helm`.
#[derive(clap::Args)]
pub struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(clap::Subcommand)]
enum Command {
    /// Render a chart and print its manifests, like `helm template`.
    Template(Template),
}

#[derive(clap::Args)]
#[command(allow_missing_positional = true)]
struct Template {
    /// Name of the release.
    #[arg(default_value = "release-name")]
    name: String,
    /// Chart folder, or a .tgz archive.
    chart: PathBuf,
    #[command(flatten)]
    values: ValueArgs,
    /// Namespace of the release.
    #[arg(short, long, default_value = "default")]
    namespace: String,
    /// Kubernetes version for .Capabilities.KubeVersion.
    #[arg(long, value_name = "VERSION")]
    kube_version: Option<String>,
    /// More entries for .Capabilities.APIVersions.
    #[arg(short, long, value_name = "VERSION", value_delimiter = ',')]
    api_versions: Vec<String>,
    /// Print only the manifests of this template.
    #[arg(short, long, value_name = "TEMPLATE")]
    show_only: Vec<String>,
    /// Also print the files in crds/.
    #[arg(long)]
    include_crds: bool,
    /// Leave out hooks.
    #[arg(long)]
    no_hooks: bool,
    /// Leave out tests.
    #[arg(long)]
    skip_tests: bool,
    /// Set .Release.IsUpgrade instead of .Release.IsInstall.
    #[arg(long)]
    is_upgrade: bool,
    /// Don't check the values against values.schema.json.
    #[arg(long)]
    skip_schema_validation: bool,
    /// Seed for random values. Generated passwords and keys follow from it, so they aren't secret.
    #[arg(long, default_value_t = 0)]
    seed: u64,
}

/// Helm's flags for setting values.
#[derive(clap::Args)]
pub struct ValueArgs {
    /// Values file, or - for standard input.
    #[arg(short = 'f', long = "values", value_name = "FILE", value_delimiter = ',')]
    files: Vec<PathBuf>,
    /// Set values, as in replicas=3,image.tag=v2.
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// Set values as strings.
    #[arg(long, value_name = "KEY=VALUE")]
    set_string: Vec<String>,
    /// Set values from JSON.
    #[arg(long, value_name = "KEY=JSON")]
    set_json: Vec<String>,
    /// Set a value to the contents of a file.
    #[arg(long, value_name = "KEY=FILE", value_delimiter = ',')]
    set_file: Vec<String>,
    /// Set one value to a string that may contain commas.
    #[arg(long, value_name = "KEY=VALUE")]
    set_literal: Vec<String>,
}

impl ValueArgs {
    /// Reads the files and applies the flags, in Helm's order of precedence.
    pub fn read(&self) -> Result<Values> {
        let mut values = Values::default();
        for file in &self.files {
            let text = crate::files::read(file)?;
            values.merge_file(&file.to_string_lossy(), &text)?;
        }
        let inline = |assignment: &String| {
            let (key, file) = assignment.split_once('=').context("--set-file takes KEY=FILE")?;
            let content = crate::files::read_bytes(file.as_ref())?;
            Ok(format!("{key}={}", base::bytes::text(&content)))
        };
        let from_files = self.set_file.iter().map(inline).collect::<Result<_>>()?;
        for (kind, assignments) in [
            (SetKind::Json, &self.set_json),
            (SetKind::Typed, &self.set),
            (SetKind::String, &self.set_string),
            (SetKind::Literal, &from_files),
            (SetKind::Literal, &self.set_literal),
        ] {
            assignments.iter().try_for_each(|assignment| values.set(kind, assignment))?;
        }
        Ok(values)
    }
}

/// Runs `orrery helm`.
pub fn main(Args { command: Command::Template(args) }: &Args) -> Result<ExitCode> {
    let mut options = Options {
        namespace: &args.namespace,
        is_upgrade: args.is_upgrade,
        validates_schema: !args.skip_schema_validation,
        seed: args.seed,
        ..Options::new(&args.name)
    };
    if let Some(version) = &args.kube_version {
        options.capabilities.set_kube_version(version).map_err(|why| anyhow!(why))?;
    }
    options.capabilities.api_versions.extend(args.api_versions.iter().map(Into::into));
    let mut rendered = helm::render(&load(&args.chart)?, &args.values.read()?, &options)?;
    rendered.hooks.retain(|hook| !(args.no_hooks || args.skip_tests && hook.runs_at("test")));
    let chosen: Vec<&str> = args.show_only.iter().map(String::as_str).collect();
    match chosen.is_empty() {
        true => print!("{}", rendered.template_output(args.include_crds)),
        false => print!("{}", rendered.show_only(&chosen).map_err(|why| anyhow!(why))?),
    }
    Ok(ExitCode::SUCCESS)
}

/// Loads a chart from a folder or an archive.
pub fn load(path: &Path) -> Result<Chart> {
    let mut files = Files::new();
    if path.is_dir() {
        ensure!(path.join("Chart.yaml").exists(), "{} has no Chart.yaml", path.display());
        let ignore_file = path.join(".helmignore");
        let rules = ignore_file.exists().then(|| crate::files::read(&ignore_file)).transpose()?;
        let ignore = Ignore::parse(&rules.unwrap_or_default());
        read_folder(path, "", &ignore, &mut files, &mut { UNPACKED_BYTES_MAX })?;
    } else {
        let bytes = fs::read(path).with_context(|| format!("reading {}", path.display()))?;
        files = archive::unpack(&bytes).map_err(|why| anyhow!("{}: {why}", path.display()))?;
    }
    Ok(Chart::load(&files)?)
}

/// Adds a folder's files under `prefix`. `room` is the number of bytes that may still be read.
fn read_folder(
    folder: &Path,
    prefix: &str,
    ignore: &Ignore,
    files: &mut Files,
    room: &mut usize,
) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        let name = format!("{prefix}{}", name.to_string_lossy());
        if ignore.matches(&name, path.is_dir()) {
            continue;
        }
        let about = path.metadata().with_context(|| format!("reading {}", path.display()))?;
        *room =
            room.checked_sub(about.len() as usize).context("the chart is larger than 32 MiB")?;
        if about.is_dir() {
            read_folder(&path, &format!("{name}/"), ignore, files, room)?;
        } else if about.is_file() {
            let bytes = fs::read(&path).with_context(|| format!("reading {}", path.display()))?;
            files.insert(name.into(), base::bytes::text(&bytes).into());
        }
    }
    Ok(())
}
