//! `kubectl edit`: opens objects in the browser's YAML editor, from which the user applies them.

use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, text};
use crate::text::output;

pub(crate) const COMMAND: Command = Command {
    name: "edit",
    brief: "Open a resource in the editor",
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

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.words.is_empty() && !args.has_files() {
        return fail(super::delete::NO_RESOURCES_GIVEN);
    }
    let mut texts = Vec::new();
    let mut names = Vec::new();
    for target in super::scale::named(cx, args)? {
        let name = target.name.clone().unwrap_or_default();
        let namespace = cx.place.namespace.clone();
        let mut object = cx.object(&target.kind, &namespace, &name)?;
        output::without_managed_fields(&mut object);
        texts.push(output::document(&object, args.text("output") != Some("json")));
        names.push(target.kind.named(&name));
    }
    let name = names.join(", ");
    cx.eprint(&format!("{name} is open in the editor. Apply it there to save your changes.\n"));
    // The document isn't a file in the terminal, so it has no name.
    cx.out.edit = Some((String::new(), texts.join("---\n")));
    Ok(Outcome::Done)
}
