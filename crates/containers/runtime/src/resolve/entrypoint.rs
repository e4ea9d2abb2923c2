//! Runs an image's entrypoint script when a command or another script calls it.

use base::path::base_name;
use software::invocation::Tree;

use super::context::{ImageContext, wrappers};
use crate::registry::is_for_default_program;

/// The entrypoint script of the official images.
const OFFICIAL: &str = "docker-entrypoint.sh";
/// The scripts with which a repackaged image starts its server.
const REPACKAGED: [&str; 3] = ["run.sh", "entrypoint.sh", "app-entrypoint.sh"];

impl ImageContext {
    /// Returns the command that a call of the image's entrypoint turns into, if that differs.
    pub fn entrypoint_command(&self, words: &[String], files: &dyn Tree) -> Option<Vec<String>> {
        let (script, args) = words.split_first()?;
        let name = base_name(script);

        // A wrapper such as `tini` can also start one of the shell's tools.
        let wrapped = &words[wrappers(words)..];
        let is_shell_tool =
            |name| shell::commands::knows(name) || crate::packages::MANAGERS.contains(&name);
        if wrapped.len() < words.len() && is_shell_tool(base_name(&wrapped[0])) {
            return Some(wrapped.to_vec());
        }

        let is_stated = self.image.entrypoint.first().is_some_and(|entry| base_name(entry) == name);
        let is_entrypoint = is_stated && name.ends_with(".sh")
            || self.is_repackaged() && REPACKAGED.contains(&name);
        let is_replaced = script.starts_with('/') && !files.is_from_image(script);
        if !is_entrypoint || is_replaced {
            return None;
        }

        let program = match args.first() {
            None => &self.image.cmd[..],
            Some(arg) if is_for_default_program(arg) => self.image.cmd.get(..1)?,
            // The image's own program has to see that the script started it.
            Some(arg) if name == OFFICIAL && self.has(arg) => return None,
            Some(_) => return Some(args.to_vec()),
        };
        let program = program.iter().map(|word| word.to_string());
        let command: Vec<String> = program.chain(args.iter().cloned()).collect();
        (!command.is_empty()).then(|| [vec![OFFICIAL.into()], command].concat())
    }
}
