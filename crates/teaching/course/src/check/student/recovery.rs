//! Removes the obvious cause of a command's error, such as an object that the text only described.

use cluster::report::ErrorKind;
use i18n::t;

use super::{Student, is_blank};
use crate::check::actions::Action;
use crate::check::command_kind::is_reading;
use crate::check::output;
use crate::check::player::Player;
use crate::check::result::Judgment;
use crate::check::wording::has_name;
use crate::commands;
use crate::files::{Files, is_among};

impl Student {
    /// Removes the obvious cause of a command's error. Returns the command to try next.
    pub fn recover(
        &mut self,
        command: &str,
        judgment: &Judgment,
        files: &dyn Files,
        player: &mut Player,
    ) -> Option<String> {
        let words = commands::words(command);
        if let ["ssh", host, ..] = words[..] {
            return self.replace_node(command, host, player);
        }

        // Git keeps a script executable, but the course's files have no modes.
        if let [script, ..] = words[..]
            && script.starts_with("./")
            && output::is_not_executable(&judgment.detail, script)
        {
            self.run_first(&format!("chmod +x {script}"), player);
            return Some(command.into());
        }

        match &judgment.kind {
            ErrorKind::UnknownProgram(name) => {
                self.define(name, command, player).then(|| command.into())
            }
            ErrorKind::MissingFile(path) => self.find_file(command, path, files, player),
            ErrorKind::Rejected(rejection) if rejection.reason == "NotFound" => {
                if rejection.kind == "nodes" {
                    return self.replace_node(command, &rejection.name, player);
                }

                let is_needless = words.contains(&"delete") || command.contains("--dry-run");
                if is_needless || is_blank(&rejection.name) {
                    return None;
                }

                if rejection.kind == "namespaces" && !is_reading(&words) {
                    if !command.contains('$') && !mentions_creating(&rejection.name, files) {
                        return None;
                    }
                    self.run_first(&format!("kubectl create namespace {}", rejection.name), player);
                    return Some(command.into());
                }

                self.create(&rejection.name, player).then(|| command.into())
            }
            _ => match words[..] {
                ["cd", folder] => self.find_file(command, folder, files, player),
                _ => {
                    let name = commands::applied_file(command)?;
                    self.use_solution(&name, files, player).then(|| command.into())
                }
            },
        }
    }

    /// Creates an object from a manifest or a sentence that the chapter has shown.
    fn create(&mut self, name: &str, player: &mut Player) -> bool {
        let creates = |action: &Action| match action {
            Action::Show(text) if commands::named_placeholders(text).is_empty() => {
                manifest::parse(text).unwrap_or_default().iter().any(|document| {
                    document.value.at(&["metadata", "name"]).and_then(|it| it.as_str())
                        == Some(name)
                })
            }
            Action::Mention(line) => {
                line.split(' ').nth(1).is_some_and(|verb| is_among(verb, "create run expose"))
                    && has_name(line, name)
                    && commands::interaction(line).is_none()
            }
            _ => false,
        };

        match self.unused.iter().rposition(creates).map(|index| self.unused.remove(index)) {
            Some(Action::Show(text)) => {
                player.begin_section();
                player.run(&format!("kubectl apply -f - <<'MANIFEST'\n{text}MANIFEST"), None);
                self.notes.push(t!("course-check-applied-manifest", name));
            }
            Some(Action::Mention(line)) => self.run_first(&line, player),
            _ => return false,
        }
        true
    }
}

/// Returns whether a sentence, a command or a manifest anywhere in the course creates a namespace.
fn mentions_creating(namespace: &str, files: &dyn Files) -> bool {
    let creates = |line: &str| {
        line.contains("creat")
            && has_name(line, namespace)
            && ["namespace", "ns", "--create-namespace"].iter().any(|word| has_name(line, word))
    };

    files.paths().iter().filter_map(|path| files.read(path)).any(|text| {
        text.contains("kind: Namespace") && text.contains(&format!("name: {namespace}"))
            || text.to_lowercase().lines().any(creates)
    })
}
