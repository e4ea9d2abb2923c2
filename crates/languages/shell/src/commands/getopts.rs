//! The `getopts` builtin.

use base::Str;

use super::{Cx, Step};
use crate::process::Process;

/// The position of the next option letter, which `OPTIND` and `OPTPOS` hold between calls.
#[derive(Clone, Copy)]
struct Cursor {
    /// The argument, counted from 1.
    argument: usize,
    /// The character in that argument. The dash is number 0.
    letter: usize,
}

impl Cursor {
    fn load(process: &Process) -> Cursor {
        let number = |name| process.get(name).and_then(|text| text.parse().ok()).unwrap_or(1usize);
        Cursor { argument: number("OPTIND").max(1), letter: number("OPTPOS").max(1) }
    }

    fn store(self, process: &mut Process) {
        process.set("OPTIND", self.argument.to_string());
        process.set("OPTPOS", self.letter.to_string());
    }

    fn skip_arguments(self, count: usize) -> Cursor {
        Cursor { argument: self.argument + count, letter: 1 }
    }
}

pub(super) fn getopts(cx: &mut Cx<'_, '_>) -> Step {
    let [spec, variable, ref arguments @ ..] = cx.args[..] else { return Step::Done(2) };
    let arguments: Vec<Str> = match arguments {
        [] => cx.process.args.clone(),
        arguments => arguments.iter().map(|arg| Str::from(*arg)).collect(),
    };

    // The options end at the first operand, or after `--`.
    let cursor = Cursor::load(cx.process);
    let group =
        arguments.get(cursor.argument - 1).filter(|word| word.starts_with('-') && word.len() > 1);
    let mut letters = group.filter(|group| *group != "--").map_or("", Str::as_str).chars();
    let Some(letter) = letters.nth(cursor.letter) else {
        cx.process.set(variable, "?");
        cx.process.set("OPTIND", (cursor.argument + usize::from(group.is_some())).to_string());
        return Step::Done(1);
    };

    let is_known = letter != ':' && spec.contains(letter);
    let takes_value = is_known && spec.contains(&format!("{letter}:"));
    let (value, next) = match (letters.as_str(), arguments.get(cursor.argument)) {
        ("", Some(value)) if takes_value => (Some(value.as_str()), cursor.skip_arguments(2)),
        ("", _) => (None, cursor.skip_arguments(1)),
        (attached, _) if takes_value => (Some(attached), cursor.skip_arguments(1)),
        _ => (None, Cursor { letter: cursor.letter + 1, ..cursor }),
    };
    cx.process.set("OPTARG", value.unwrap_or_default());

    // With a leading colon in the specification, the script reports errors itself.
    let is_silent = spec.starts_with(':');
    let lacks_value = takes_value && value.is_none();
    let result = match (is_known, lacks_value) {
        (true, false) => letter,
        (_, true) if is_silent => ':',
        _ => '?',
    };
    if result != letter && is_silent {
        cx.process.set("OPTARG", letter.to_string());
    } else if result != letter {
        let problem = if lacks_value { "option requires an argument" } else { "illegal option" };
        cx.err = format!("sh: {problem} -{letter}\n");
    }

    cx.process.set(variable, result.to_string());
    next.store(cx.process);
    Step::Done(0)
}
