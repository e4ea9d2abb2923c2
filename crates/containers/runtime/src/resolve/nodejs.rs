//! Decides whether a command line runs on the simulator's Node.js, or stays described or assumed.

use base::Str;
use base::path::base_name;
use nodejs::Installation;
use shell::files::join;
use software::invocation::{ProcessEnv, ProgramAction, Tree};

use super::context::ImageContext;
use crate::program::{Program, quoted};

/// The wrappers that stay PID 1 and forward signals.
const INITS: [&str; 2] = ["tini", "dumb-init"];

impl ImageContext {
    /// Returns whether the simulator runs a command line of `node`, a package manager or a launcher.
    /// `is_main` marks the container's main program.
    pub(crate) fn runs_nodejs(&self, words: &[String], is_main: bool, files: &dyn Tree) -> bool {
        let name = words.first().map_or("", |word| base_name(word));
        let is_known = nodejs::knows(name) || nodejs::is_launcher(words);
        if !is_known
            || !self.compat.has(compat::Change::RealPrograms)
            || !self.is_unknown_program(name)
        {
            return false;
        }

        let is_described = self.brings(name, words.get(1).map(String::as_str))
            || is_main
                && self
                    .description
                    .as_ref()
                    .is_some_and(|description| description.listens.is_some());
        // An unknown image's own program can have any name.
        let may_be_other_program = is_main && !self.image.language && words.len() == 1;
        // A description that names a command needn't list the files.
        let has_known_files = self.image.language && !self.is_open && !self.states_command();

        !is_described
            && !may_be_other_program
            && (has_known_files || self.missing_script(words, files).is_none())
    }

    /// Returns the path of the script that a command line names, if the simulator doesn't have it.
    pub(crate) fn missing_script(&self, words: &[String], files: &dyn Tree) -> Option<String> {
        let path = nodejs::script_path(words, &join("/", &self.folder))?;
        let exists = |ending: &&str| {
            // Listing the directory first keeps an unknown image from inventing the file.
            let path = shell::files::clean(&format!("{path}{ending}"));
            let (directory, name) = path.rsplit_once('/').unwrap_or_default();
            let is_listed = !files.is_from_image(&path)
                || files.list(directory).iter().any(|entry| entry == name);
            is_listed && files.read(&path).is_some_and(|text| !text.is_empty())
        };
        (!["", ".js", "/index.js", "/package.json"].iter().any(exists)).then_some(path)
    }

    /// Returns the main program for a command line that runs on Node.js, directly or through `#!`.
    ///
    /// `typed` still has the wrappers that `words` lacks.
    pub(super) fn nodejs_program(
        &self,
        words: &[String],
        typed: &[&[Str]],
        files: &dyn Tree,
    ) -> Option<Program> {
        let path = words
            .first()
            .filter(|first| first.contains('/'))
            .map(|first| join(&self.folder, first));
        let text = path
            .filter(|path| path.ends_with("js") || !files.is_from_image(path))
            .and_then(|path| files.read(&path));
        let has_shebang = self.compat.has(compat::Change::RealPrograms)
            && text.is_some_and(|text| images::is_javascript(&text));
        if !has_shebang && !self.runs_nodejs(words, true, files) {
            return None;
        }

        let init = typed
            .iter()
            .copied()
            .flatten()
            .map(|word| base_name(word))
            .find(|name| INITS.contains(name));
        let prefix = init.into_iter().chain(has_shebang.then_some("node")).map(String::from);
        let words: Vec<String> = prefix.chain(words.iter().cloned()).collect();
        Some(Program::Script(quoted(&words), Vec::new()))
    }

    /// Describes the image's Node.js, for a command line that starts with these wrappers.
    pub(crate) fn nodejs_installation(
        &self,
        wrappers: &[String],
        process_env: &ProcessEnv<'_>,
    ) -> Installation {
        let mut installation = Installation {
            has_unknown_files: self.image.open || self.is_repackaged() || self.states_command(),
            has_init: wrappers.iter().any(|word| INITS.contains(&base_name(word))),
            is_strict: crate::guesses::is_strict(self),
            image_id: self.image.built.as_ref().map(|built| built.id.clone()).unwrap_or_default(),
            ..Installation::default()
        };

        if self.brings("node", Some("-v"))
            && let Some(ProgramAction::Ends { prints, .. }) =
                self.command(&["node".into(), "-v".into()], None, false, process_env)
        {
            installation.version = prints.trim().trim_start_matches('v').into();
        }
        installation
    }

    fn states_command(&self) -> bool {
        match &self.image.built {
            // A build lists the programs that it has added, and knows their files too.
            Some(built) if self.description.is_none() => built.has_assumed_files,
            _ => !self.image.commands.is_empty(),
        }
    }
}
