//! Starts `node`, `npm`, `yarn` and the Node.js programs of descriptions for a container's shell.

use api::evidence::{Detail, FileError};
use nodejs::Installation;
use shell::report::ErrorReport;
use shell::{Ask, Basis, Files, ProgramAction};
use software::invocation::ProcessEnv;

use super::{ContainerHost, FileTree};
use crate::guesses;
use crate::resolve::{ImageContext, wrappers};

impl ContainerHost<'_> {
    /// Starts a command if it runs on the simulator's Node.js. `context` has the command's working directory.
    pub(super) fn start_nodejs(
        &mut self,
        ask: &Ask<'_>,
        context: &ImageContext,
        is_main: bool,
        files: &mut Files<'_>,
    ) -> Option<ProgramAction> {
        let (prefix, words) = ask.words.split_at(wrappers(ask.words));
        let tree = FileTree(files);
        if files.root.is_some() || !context.runs_nodejs(words, is_main, &tree) {
            return None;
        }

        // A program that the simulator didn't run may have written the script, or installed packages.
        let may_exist = |path: String| {
            let failure = Detail::File { path: path.into(), error: FileError::NotFound };
            matches!(
                guesses::judge(&failure, self.set, *self.has_skipped_program, files),
                Some(Basis::Guess(_))
            )
        };
        if context.missing_script(words, &tree).is_some_and(may_exist) {
            return None;
        }

        let mut installation = context
            .nodejs_installation(prefix, &ProcessEnv::new(&self.set.env, self.hostname, &tree));
        installation.has_unknown_files |= may_exist(format!("{}/node_modules", context.folder));
        installation.is_server = is_main && !context.runs_to_completion;
        installation.is_exec = ask.process.terminal != Some(0);

        let may_be_installed = installation.has_unknown_files;
        let is_watched = installation.is_exec || ask.open;
        let mut gap_notes = String::new();
        let result = nodejs::begin(
            &Ask { words, ..*ask },
            installation,
            files,
            self.launches,
            &mut gap_notes,
        );
        let container = &context.container;
        for note in gap_notes.lines() {
            self.streams.note_error(ErrorReport::gap_note(note));
            let note = note.trim_start_matches("orrery: ");
            self.assumed.push(format!("In container {container}, {note}").into());
        }

        let is_running = matches!(result, Ok(ProgramAction::Spawns | ProgramAction::Becomes(_)));
        if is_running && !may_be_installed {
            self.assume_launcher(words, ask, files);
        }

        match result {
            Ok(action) => Some(action),
            Err(feature) if is_watched => {
                Some(ProgramAction::not_simulated(nodejs::unsupported(&feature), 1))
            }
            Err(feature) => {
                self.log.print(self.now, &nodejs::unsupported(&feature));
                None
            }
        }
    }

    /// Records an assumption if a command is a launcher, such as nodemon, that the image lacks.
    fn assume_launcher(&mut self, words: &[String], ask: &Ask<'_>, files: &Files<'_>) {
        let env = ask.process.environment();
        if let Some(package) = nodejs::uninstalled_launcher(words, &ask.process.cwd, &env, files) {
            let container = &self.image_context.container;
            let statement = format!(
                "The simulator runs {package} in container {container}, although nothing has installed it. A \
                 real container wouldn't find the program."
            );
            self.assumed.push(statement.into());
        }
    }

    /// Starts the Node.js program that a description gives for a command.
    pub(super) fn start_described_code(
        &mut self,
        ask: &Ask<'_>,
        source: &str,
        files: &mut Files<'_>,
    ) -> ProgramAction {
        // The command's name takes the place of the script's path in `process.argv`.
        let code = source.replacen("#!", "//", 1);
        let mut words: Vec<String> = vec!["node".into(), "-e".into(), code, "--".into()];
        words.extend_from_slice(&ask.words[wrappers(ask.words)..]);

        let installation = Installation {
            // As for a main program, packages need no installation.
            has_unknown_files: true,
            is_exec: ask.process.terminal != Some(0),
            ..Installation::default()
        };
        nodejs::begin(
            &Ask { words: &words, ..*ask },
            installation,
            files,
            self.launches,
            &mut String::new(),
        )
        .unwrap_or_else(|feature| ProgramAction::not_simulated(nodejs::unsupported(&feature), 1))
    }
}
