//! `kubectl edit`: writes objects to a temporary file, runs an editor on it and patches the objects.
//!
//! Known deviations:
//! - Several objects are edited as separate YAML documents, not as a `List`.

use api::{Json, patch};

use super::{Command, Follow, Outcome, Pause, apply};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, text};
use crate::json_ext::JsonExt;
use crate::load::Loaded;
use crate::report::Report;
use crate::text::output;
use crate::{custom, resource};

pub(crate) const COMMAND: Command = Command {
    name: "edit",
    brief: "Edit a resource in an editor",
    usage: "kubectl edit TYPE/NAME",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("output").short('o'),
    text("filename").short('f'),
    text("field-manager"),
    text("subresource"),
];

const HEADER: &str = "\
# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
";

/// How often the editor is opened at most, in case it is a script that never gives up.
const ROUNDS_MAX: u32 = 50;

/// An edit that waits for its editor to exit.
#[derive(Clone, Debug)]
struct Edit {
    /// The objects as they were read, or as they were last saved.
    originals: Vec<Loaded>,
    file: String,
    /// The text that the editor was given, without the header.
    offered: String,
    /// How often the editor has been opened.
    rounds: u32,
    manager: String,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.words.is_empty() && !args.has_files() {
        return fail(super::delete::NO_RESOURCES_GIVEN);
    }
    let format = args.text("output").unwrap_or("yaml");
    if !matches!(format, "yaml" | "json") {
        return fail("the flag 'output' must be one of yaml|json");
    }

    let mut originals = Vec::new();
    let mut texts = Vec::new();
    for target in super::scale::named(cx, args)? {
        let kind = target.kind;
        let name = target.name.as_deref().unwrap_or_default().to_string();
        let namespace = cx.place.namespace.to_string();
        let mut object = cx.object(&kind, &namespace, &name)?;
        output::without_managed_fields(&mut object);
        texts.push(output::document(&object, format == "yaml"));
        originals.push(Loaded { kind, namespace, name, object, source: String::new() });
    }
    if originals.is_empty() {
        return fail("edit cancelled, no objects found");
    }

    let mut rng = base::Rng::stream(cx.now.0 as u64, &texts[0]);
    let mut edit = Edit {
        originals,
        file: format!("/tmp/kubectl-edit-{}.{format}", rng.below(1 << 32)),
        offered: texts.join("---\n"),
        rounds: 0,
        manager: args.text("field-manager").unwrap_or("kubectl-edit").into(),
    };
    edit.open(cx, "")?;
    Ok(Outcome::Follow(Box::new(edit)))
}

impl Follow for Edit {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        match cx.out.child_status.take() {
            None => return Ok(Pause::Until(cx.now + base::Duration::mins(60))),
            Some(0) => {}
            Some(_) => {
                return fail(format!("there was a problem with the editor {:?}", cx.place.editor));
            }
        }

        let saved = cx.server.file(&self.file).unwrap_or_default();
        let lines = saved.split_inclusive('\n').skip_while(|line| line.starts_with('#'));
        let edited: String = lines.collect();
        let is_unchanged = edited.trim_end() == self.offered.trim_end();
        if is_unchanged && self.rounds > 1 || self.rounds > ROUNDS_MAX {
            return self.keep_file(cx, "Edit cancelled, no valid changes were saved.");
        }

        if is_unchanged {
            cx.eprint("Edit cancelled, no changes made.\n");
        } else if edited.trim().is_empty() {
            cx.eprint("Edit cancelled, saved file was empty.\n");
        } else {
            let reasons = self.save(cx, &edited)?;
            if !reasons.is_empty() {
                self.offered = edited;
                self.open(cx, &reasons)?;
                cx.report(Report::EditReopened);
                return Ok(Pause::Events);
            }
        }
        cx.server.remove(&self.file);
        Ok(Pause::Over)
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

impl Edit {
    /// Writes the temporary file, with `reasons` as comments, and starts the editor.
    fn open(&mut self, cx: &mut Cx<'_>, reasons: &str) -> Result<()> {
        let mut text = String::new();
        if self.file.ends_with(".yaml") || !reasons.is_empty() {
            text.push_str(HEADER);
            text.extend(reasons.lines().map(|line| format!("# {line}\n")));
            text.push_str(if reasons.is_empty() { "" } else { "#\n" });
        }
        let written = cx.server.write(&self.file, &(text + &self.offered));
        written.map_err(|error| Failure::Plain(format!("open {}: {error}", self.file)))?;

        self.rounds += 1;
        cx.out.spawn = Some(format!("{} {}", cx.place.editor, self.file));
        Ok(())
    }

    /// Patches the edited objects. Returns the errors that another edit can fix, if any.
    fn save(&mut self, cx: &mut Cx<'_>, edited: &str) -> Result<String> {
        let documents = match manifest::parse(edited) {
            Ok(documents) => documents,
            Err(error) => {
                return Ok(format!(
                    "The edited file had a syntax error: {}",
                    error.in_file(&self.file)
                ));
            }
        };

        let mut reasons = String::new();
        for document in documents {
            let is_same_object = |original: &Loaded| {
                let fields = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];
                fields.iter().all(|field| original.object.text(field) == document.value.text(field))
            };
            let Some(index) = self.originals.iter().position(is_same_object) else {
                return self.keep_file(cx, "At least one of apiVersion, kind and name was changed");
            };

            let original = &self.originals[index];
            let plural = [original.kind.plural, original.kind.group].join(".");
            let subject = format!("{} {:?}", plural.trim_end_matches('.'), original.name);
            match self.patch(cx, original, &document.value) {
                Ok(()) => self.originals[index].object = document.value,
                Err(error) if error.is("Invalid") || error.is("BadRequest") => {
                    cx.eprint(&format!("error: {subject} is invalid\n"));
                    reasons += &format!("{subject} was not valid:\n{}", causes(&error));
                }
                Err(error) => {
                    return fail(format!(
                        "{subject} could not be patched: {}\n\
                         You can run `kubectl replace -f {}` to try this update again.",
                        error.message(),
                        self.file
                    ));
                }
            }
        }
        Ok(reasons)
    }

    /// Sends the difference between two versions of an object, and prints the result.
    fn patch(&self, cx: &mut Cx<'_>, original: &Loaded, edited: &Json) -> Result<()> {
        let patch = match custom::is_custom(original.kind) {
            true => patch::merge::diff(&original.object, edited),
            false => {
                patch::two_way(original.object.clone(), edited.clone(), original.kind.0.schema)
                    .map_err(|error| Failure::status(400, "BadRequest", &error.to_string()))?
            }
        };
        let name = original.kind.named(&original.name);
        if patch == Json::object() {
            cx.print(&format!("{name} skipped\n"));
            return Ok(());
        }

        let query = [("fieldManager", self.manager.as_str()), ("fieldValidation", "Strict")];
        let path = resource::with_query(&original.path()?, &query);
        cx.patch(&path, apply::patch_type(original), &patch)?;
        cx.print(&format!("{name} edited\n"));
        Ok(())
    }

    /// Fails, and says where the user's text is.
    fn keep_file<T>(&self, cx: &mut Cx<'_>, message: &str) -> Result<T> {
        cx.eprint(&format!("A copy of your changes has been stored to {:?}\n", self.file));
        fail(message)
    }
}

/// Lists the field errors of a rejected request, one per line.
fn causes(failure: &Failure) -> String {
    let causes = match failure {
        Failure::Status(status) => status.list("details.causes"),
        _ => &[],
    };
    if causes.is_empty() {
        return format!("* {}\n", failure.message());
    }
    let line = |cause: &Json| format!("* {}: {}\n", cause.text("field"), cause.text("message"));
    causes.iter().map(line).collect()
}
