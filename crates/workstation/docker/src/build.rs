//! Builds the stages of a Dockerfile that its target needs, with the layer cache.
//!
//! Upstream: BuildKit's `frontend/dockerfile/dockerfile2llb`.

mod copy;
mod metadata;
mod run;
pub mod source;
pub mod users;

use std::sync::Arc;

use base::{Duration, Instant, Str};
use runtime::Image;
use runtime::registry::{Layer, hex};
use shell::Env;
use shell::commands::INSTALLED;

use crate::dockerfile::words::Scope;
use crate::dockerfile::{Dockerfile, Instruction};
use crate::store::{self, CachedStep, Store, built, built_mut};
use crate::{Error, Result};
use source::Source;

/// The most that a build adds to its base image.
pub const IMAGE_BYTES_MAX: u64 = 32 << 20;
pub const IMAGE_FILES_MAX: usize = 10_000;
/// The most that all builds of a run keep, locally and in registries.
const STORE_BYTES_MAX: u64 = 256 << 20;
const STAGES_MAX: usize = 30;
/// A cache with more steps starts again empty.
const CACHED_STEPS_MAX: usize = 2_000;
/// The virtual time of a step without a command.
const STEP_TIME: Duration = Duration::millis(100);

/// The choices on the command line.
pub struct Options {
    pub arguments: Env,
    /// The contents of the secrets, by ID.
    pub secrets: Env,
    pub target: Option<String>,
    pub labels: Vec<String>,
    pub uses_cache: bool,
    /// Whether `RUN` reaches the simulated internet by default.
    pub has_network: bool,
    /// Whether the output of successful commands is shown.
    pub is_verbose: bool,
    /// The registries that the user is logged in to.
    pub logins: Vec<String>,
}

/// What a build prints.
#[derive(Default)]
pub struct Report {
    pub progress: String,
    pub warnings: Vec<String>,
    /// What the simulator has assumed.
    pub notes: Vec<String>,
    pub duration: Duration,
    /// The line and the text of the instruction that failed.
    pub failed: Option<(usize, String)>,
    /// The output of the command that failed.
    pub failed_output: String,
    /// How often the commands were resumed, and their CPU time. These bound the real time of a build.
    wakeups: usize,
    cpu: Duration,
}

/// A build in progress.
pub struct Builder<'a, 'f> {
    pub store: &'a mut Store,
    pub dockerfile: &'a Dockerfile,
    pub context: Source<'a, 'f>,
    pub internet: &'a network::Outside,
    pub options: Options,
    pub now: Instant,
    pub report: Report,
    /// The arguments that are declared before the first stage.
    pub globals: Env,
    pub stages: Vec<Stage<'a>>,
}

/// A `FROM` and the instructions up to the next.
#[derive(Clone)]
pub struct Stage<'a> {
    name: String,
    base: String,
    instructions: &'a [Instruction],
    result: Option<State>,
}

/// A stage between two instructions.
#[derive(Clone)]
struct State {
    index: usize,
    image: Arc<Image>,
    arguments: Env,
    /// Whether this stage has a `CMD` of its own, which a later `ENTRYPOINT` keeps.
    has_command: bool,
}

/// An instruction whose inputs have been read.
enum Step {
    Copy(copy::Copy),
    Run(run::Run),
    /// A change of metadata, with its expanded arguments.
    Configure(Vec<String>),
}

impl Builder<'_, '_> {
    /// Builds the target stage.
    pub fn build(&mut self) -> Result<Arc<Image>> {
        self.find_stages()?;
        let index = match &self.options.target {
            Some(name) => self
                .stage_named(name, self.stages.len())
                .ok_or(format!("target stage \"{name}\" could not be found"))?,
            None => {
                self.stages.len().checked_sub(1).ok_or("the Dockerfile has no FROM instruction")?
            }
        };

        let mut state = self.build_stage(index)?;
        for label in self.options.labels.clone() {
            let instruction = Instruction::parse(0, &format!("LABEL {label}"))?;
            self.apply(&instruction, &Step::Configure(vec![label]), &mut state)?;
        }
        Ok(state.image)
    }

    fn find_stages(&mut self) -> Result<()> {
        for machine in ["BUILD", "TARGET"] {
            for (name, value) in [("PLATFORM", "linux/amd64"), ("OS", "linux"), ("ARCH", "amd64")] {
                self.globals.insert(format!("{machine}{name}").into(), value.into());
            }
        }

        let dockerfile = self.dockerfile;
        for instructions in dockerfile.instructions.chunk_by(|_, next| next.keyword != "FROM") {
            if instructions[0].keyword != "FROM" {
                self.declare_globals(instructions)?;
                continue;
            }
            if self.stages.len() == STAGES_MAX {
                return Err(Error::not_simulated(format!(
                    "the simulator's limit is {STAGES_MAX} stages"
                )));
            }

            let from = &instructions[0];
            let (base, name) = match &self.global_scope().expand_words(&from.arguments)?[..] {
                [base] => (base.clone(), format!("stage-{}", self.stages.len())),
                [base, keyword, name] if keyword.eq_ignore_ascii_case("as") => {
                    (base.clone(), name.to_lowercase())
                }
                _ => {
                    return Err(
                        self.fail(from, "FROM requires either one or three arguments".into())
                    );
                }
            };
            self.stages.push(Stage { name, base, instructions, result: None });
        }
        Ok(())
    }

    fn declare_globals(&mut self, instructions: &[Instruction]) -> Result<()> {
        for instruction in instructions {
            if instruction.keyword != "ARG" {
                return Err(self.fail(instruction, "no build stage in current context".into()));
            }
            let declared = self.declare(instruction, &self.global_scope())?;
            self.globals.extend(declared);
        }
        Ok(())
    }

    fn global_scope(&self) -> Scope {
        Scope { variables: self.globals.clone(), escape: self.dockerfile.escape }
    }

    /// Returns the values of the arguments that an `ARG` declares.
    fn declare(&self, instruction: &Instruction, scope: &Scope) -> Result<Env> {
        let mut declared = Env::new();
        for word in scope.expand_words(&instruction.arguments)? {
            let (name, default) = match word.split_once('=') {
                Some((name, value)) => (name, Some(value.into())),
                None => (word.as_str(), self.globals.get(word.as_str()).cloned()),
            };
            if let Some(value) = self.options.arguments.get(name).cloned().or(default) {
                declared.insert(name.into(), value);
            }
        }
        Ok(declared)
    }

    fn stage_named(&self, name: &str, before: usize) -> Option<usize> {
        self.stages[..before].iter().rposition(|stage| stage.name.eq_ignore_ascii_case(name))
    }

    /// Returns the earlier stage or the image that `FROM` or `--from` names in stage `index`.
    fn resolve(&mut self, name: &str, index: usize) -> Result<State> {
        let numbered = name.parse().ok().filter(|number| *number < index);
        if let Some(earlier) = self.stage_named(name, index).or(numbered) {
            return Ok(State { index, has_command: false, ..self.build_stage(earlier)? });
        }

        let image = if name == "scratch" {
            crate::base_image::scratch()
        } else if let Ok(image) = self.store.find(name) {
            image
        } else {
            let reference = store::reference(name)?;
            let is_logged_in = self.options.logins.contains(&reference.registry.to_string());
            let fetched = self.store.fetch(&reference, is_logged_in);
            fetched.map_err(|why| {
                let full = reference.full();
                why.with_prefix(&format!("{name}: failed to resolve source metadata for {full}"))
            })?
        };
        if image.is_unknown() {
            self.report.notes.push(format!("The simulator doesn't know {name}, and assumes that it has the files and programs that you use."));
        }
        Ok(State { index, image, arguments: Env::new(), has_command: false })
    }

    fn build_stage(&mut self, index: usize) -> Result<State> {
        let Stage { name, base, instructions, result } = self.stages[index].clone();
        if let Some(state) = result {
            return Ok(state);
        }
        let from = &instructions[0];
        let mut state = self.resolve(&base, index).map_err(|why| self.fail(from, why))?;

        let triggers = std::mem::take(&mut built_mut(Arc::make_mut(&mut state.image)).triggers);
        let triggers: Vec<Instruction> = triggers
            .iter()
            .map(|text| Instruction::parse(from.line, text))
            .collect::<Result<_>>()?;
        let instructions = triggers.iter().chain(&instructions[1..]);

        let prefix = if self.stages.len() > 1 { name + " " } else { String::new() };
        let count = 1 + instructions.clone().filter(|instruction| instruction.is_step()).count();
        let mut number = 1;
        self.report.progress += &format!(" => [{prefix}1/{count}] FROM {base}\n");

        for instruction in instructions {
            let outcome = self.execute(instruction, &mut state);
            if instruction.is_step() && self.report.failed.is_none() {
                number += 1;
                let (mark, output) = match &outcome {
                    Ok(None) => ("CACHED ", ""),
                    Ok(Some(output)) => {
                        ("", if self.options.is_verbose { output.as_str() } else { "" })
                    }
                    Err(_) => ("ERROR ", ""),
                };
                let text = crate::cli::format::truncate(&instruction.text, 100);
                self.report.progress +=
                    &format!(" => {mark}[{prefix}{number}/{count}] {text}\n{output}");
            }
            outcome.map_err(|why| self.fail(instruction, why))?;
        }

        self.stages[index].result = Some(state.clone());
        Ok(state)
    }

    /// Records the innermost instruction that failed, and returns the error.
    fn fail(&mut self, instruction: &Instruction, why: Error) -> Error {
        self.report.failed.get_or_insert((instruction.line, instruction.text.clone()));
        why
    }

    /// Executes an instruction. Returns its output, or `None` if the cache had its result.
    fn execute(&mut self, instruction: &Instruction, state: &mut State) -> Result<Option<String>> {
        let mut scope =
            Scope { variables: state.arguments.clone(), escape: self.dockerfile.escape };
        scope.variables.extend(state.image.env.iter().cloned());

        let step = match instruction.keyword {
            "ARG" => {
                state.arguments.extend(self.declare(instruction, &scope)?);
                return Ok(None);
            }
            "COPY" | "ADD" => Step::Copy(self.prepare_copy(instruction, &scope, state)?),
            "RUN" => Step::Run(self.prepare_run(instruction, scope, state)?),
            _ => Step::Configure(metadata::arguments(instruction, &scope, &state.image)?),
        };

        self.report.warnings.extend(metadata::warning(instruction, &state.image));
        state.has_command |= instruction.keyword == "CMD";
        self.apply(instruction, &step, state)
    }

    fn apply(
        &mut self,
        instruction: &Instruction,
        step: &Step,
        state: &mut State,
    ) -> Result<Option<String>> {
        let inputs = match step {
            Step::Copy(copy) => copy.fingerprint(),
            Step::Run(run) => run.fingerprint(),
            Step::Configure(words) => format!("{words:?} {}", state.has_command),
        };
        let key =
            Str::from(hex(&format!("{} {} {inputs}", built(&state.image).id, instruction.text)));
        if let Some(cached) = self.store.cache.get(&key).filter(|_| self.options.uses_cache) {
            state.image = cached.image.clone();
            self.report.notes.extend(cached.notes.iter().cloned());
            return Ok(None);
        }

        let first_note = self.report.notes.len();
        let mut image = Image::clone(&state.image);
        let mut output = String::new();
        match step {
            Step::Copy(copy) => copy.write(&mut image, &mut self.report.notes)?,
            Step::Run(run) => output = self.run(run, &mut image)?,
            Step::Configure(words) => metadata::apply(
                instruction.keyword,
                words,
                state.has_command,
                &mut image,
                &mut self.report.notes,
            )?,
        }
        if instruction.is_step() {
            self.report.duration = self.report.duration + STEP_TIME;
        }

        self.store.executed += 1;
        let layer = Layer {
            id: hex(&format!("{key} {}", self.store.executed)).into(),
            created: self.now,
            created_by: instruction.text.as_str().into(),
            bytes: register_files(&mut image, &state.image),
        };
        self.check_limits(&image, &layer)?;
        image.size += layer.bytes as i64;
        built_mut(&mut image).id = layer.id.clone();
        built_mut(&mut image).history.push(layer);

        if self.store.cache.len() >= CACHED_STEPS_MAX {
            self.store.cache.clear();
        }
        state.image = Arc::new(image);
        let notes = self.report.notes[first_note..].to_vec();
        self.store.cache.insert(key, CachedStep { image: state.image.clone(), notes });
        Ok(Some(output))
    }

    fn check_limits(&self, image: &Image, layer: &Layer) -> Result<()> {
        let files = &built(image).files;
        check_size(files.len(), shell::files::size(files))?;
        if layer.bytes > 0 && self.store.layer_bytes() + layer.bytes > STORE_BYTES_MAX {
            return Err(Error::not_simulated(format!(
                "no space left on device: the simulator keeps at most {} MiB of layers; free some with `docker system prune -a`",
                STORE_BYTES_MAX >> 20
            )));
        }
        Ok(())
    }
}

fn check_size(files: usize, bytes: u64) -> Result<()> {
    if files > IMAGE_FILES_MAX || bytes > IMAGE_BYTES_MAX {
        return Err(Error::not_simulated(format!(
            "the simulator adds at most {} MiB in {IMAGE_FILES_MAX} files to an image; list what you don't need in .dockerignore",
            IMAGE_BYTES_MAX >> 20
        )));
    }
    Ok(())
}

/// Makes the programs among an image's new files known to the runtime. Returns the size of all new files.
fn register_files(image: &mut Image, parent: &Image) -> u64 {
    let mut bytes = 0;
    for (path, node) in &image.built_files() {
        let is_new = built(parent).files.get(path) != Some(node);
        let Some(text) = node.text().filter(|_| is_new) else { continue };
        bytes += node.size();
        if text != INSTALLED && !text.starts_with("\x7fELF") {
            continue;
        }

        let name = base::path::base_name(path);
        if runtime::resolve::tools::is_simulated_tool(name) {
            image.tools.insert(0, (name.into(), true));
        } else {
            image.commands.push(name.into());
            // Which other files and programs its package has isn't known.
            built_mut(image).has_assumed_files |= path.starts_with("usr/bin/");
        }
    }

    // The runtime assumes that any program exists in a language's image.
    image.language |= image.has_assumed_files();
    bytes
}
