//! Allows for the startup scripts of a repackaged image, such as Bitnami's, which aren't simulated.
//!
//! Such an image behaves like the official one, except where its scripts may make a difference.

use api::evidence::{Detail, FileError};
use shell::Env;
use software::invocation::{ProcessEnv, ProgramAction};
use software::stand_in::GuessedPaths;

use super::context::ImageContext;
use super::unknown;

impl ImageContext {
    /// Returns whether the image has a known program, but scripts and files that nobody has described.
    pub fn is_repackaged(&self) -> bool {
        self.is_open && !self.image.open && self.description.is_none()
    }

    /// Returns whether the image's scripts may take the required password from another variable.
    pub(super) fn may_have_password(&self, env: &Env) -> bool {
        let is_password = |(name, value): (&base::Str, &base::Str)| {
            name.contains("PASSWORD") && !value.is_empty()
        };
        self.is_repackaged() && env.iter().any(is_password)
    }

    /// Replaces what a known program does if the image's scripts would have changed it.
    pub(super) fn allow_for_scripts(
        &self,
        act: ProgramAction,
        words: &[String],
        is_last: bool,
        process_env: &ProcessEnv<'_>,
    ) -> ProgramAction {
        match act {
            _ if !self.is_repackaged() => act,
            // The scripts generate configuration files.
            ProgramAction::Fails(_) if lacks_file(process_env) => {
                process_env.take_cause();
                unknown::act(self, words, is_last, process_env)
            }
            // They also deploy applications.
            ProgramAction::Serves(mut server) if server.answers_not_found() => {
                process_env.assume(format!(
                    "The simulator doesn't run the startup scripts of container {}, and assumes that they \
                     deploy an application that has every page.",
                    self.container
                ));
                server.guessed_paths.push(GuessedPaths::Pattern(base::lit!("/*")));
                ProgramAction::Serves(server)
            }
            act => act,
        }
    }
}

fn lacks_file(process_env: &ProcessEnv<'_>) -> bool {
    matches!(process_env.cause(), Some(Detail::File { error: FileError::NotFound, .. }))
}
