//! `test`, `[` and the comparisons of `[[ … ]]`.

use super::{Cx, Step, load};
use crate::files::{EXECUTE, Kind, MISSING, READ, WRITE, join};
use crate::process::{Handle, Process};
use crate::vm::World;

/// The maximum length of an expression, which is evaluated recursively.
const ARGUMENTS_MAX: usize = 500;

/// The builtins that every shell has.
pub(super) const BUILTINS: &[&str] = &[
    "cd", "echo", "eval", "exec", "exit", "export", "printf", "pwd", "read", "set", "shift",
    "test", "trap", "type", "unset", "wait", "true", "false", "kill", ":", ".", "[", "alias",
    "local", "jobs", "fg", "history", "source", "unalias",
];

pub(super) fn is_builtin(name: &str) -> bool {
    BUILTINS.contains(&name)
}

pub(super) fn test(cx: &mut Cx<'_, '_>) -> Step {
    let mut args = std::mem::take(&mut cx.args);
    if cx.name == "[" && args.pop() != Some("]") {
        cx.err = "sh: [: missing ]\n".into();
        return Step::Done(2);
    }
    if args.len() > ARGUMENTS_MAX {
        cx.err = "sh: test: too many arguments\n".into();
        return Step::Done(2);
    }

    match holds(&args, cx.process, cx.world) {
        Ok(holds) => Step::Done(i32::from(!holds)),
        Err(error) => {
            cx.err = format!("sh: {error}\n");
            Step::Done(2)
        }
    }
}

fn holds(args: &[&str], process: &Process, world: &World<'_>) -> Result<bool, String> {
    let number = |text: &str| text.trim().parse::<i64>().map_err(|_| format!("{text}: bad number"));
    // With three arguments, a binary operator takes precedence over any other reading.
    if let [a, op, b] = *args
        && (is_binary(op) || matches!(op, "=" | "==" | "!="))
    {
        return match op {
            "=" | "==" => Ok(a == b),
            "!=" => Ok(a != b),
            "-nt" | "-ot" | "-ef" | "<" | ">" => Ok(binary(a, op, b, process, world)),
            _ => number(a).and(number(b)).map(|_| binary(a, op, b, process, world)),
        };
    }

    if let Some(at) = args.iter().position(|arg| *arg == "-o").filter(|at| *at > 0) {
        return Ok(holds(&args[..at], process, world)? || holds(&args[at + 1..], process, world)?);
    }
    if let Some(at) = args.iter().position(|arg| *arg == "-a").filter(|at| *at > 0) {
        return Ok(holds(&args[..at], process, world)? && holds(&args[at + 1..], process, world)?);
    }

    match *args {
        [] => Ok(false),
        ["(", ref inner @ .., ")"] => holds(inner, process, world),
        ["!", ref rest @ ..] => Ok(!holds(rest, process, world)?),
        [text] => Ok(!text.is_empty()),
        [op, text] if op.starts_with('-') && op.len() == 2 => Ok(unary(op, text, process, world)),
        [_, other, ..] => Err(format!("{other}: unknown operand")),
    }
}

fn is_binary(op: &str) -> bool {
    const OPS: &[&str] = &["-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef", "<", ">"];
    OPS.contains(&op)
}

/// Evaluates a unary test such as `-f path` or `-z text`.
pub(crate) fn unary(op: &str, text: &str, process: &Process, world: &World<'_>) -> bool {
    match op {
        "-z" => text.is_empty(),
        "-n" => !text.is_empty(),
        "-v" => process.get(text).is_some(),
        "-t" => {
            let stream = process.stream(text.parse().unwrap_or(0));
            matches!(stream, Handle::Terminal(..)) && process.flags.tty
        }
        _ => file_test(op, &join(&process.cwd, text), process, world),
    }
}

fn file_test(op: &str, path: &str, process: &Process, world: &World<'_>) -> bool {
    if matches!(op, "-L" | "-h") {
        return matches!(world.files.link(path), Some(node) if matches!(node.kind, Kind::Link(_)));
    }
    if path.starts_with("/dev/") && matches!(op, "-e" | "-c" | "-w" | "-r") {
        return true;
    }

    let Some(node) = world.files.node(path) else {
        // Some files have no node, and are generated when they are read.
        if matches!(op, "-f" | "-e" | "-r" | "-x") {
            return load(path, process, world).is_ok();
        }
        world.files.fail(path, MISSING);
        return false;
    };

    let user = world.files.user;
    match op {
        "-e" => true,
        "-b" => crate::files::is_block_device(&node),
        "-f" => !node.is_dir() && !crate::files::is_block_device(&node),
        "-d" => node.is_dir(),
        "-s" => node.size() > 0,
        "-r" => user.may(&node, READ),
        "-w" => user.may(&node, WRITE),
        "-x" => user.may(&node, EXECUTE),
        "-O" => node.uid == user.uid,
        "-G" => node.gid == user.gid,
        _ => false,
    }
}

/// Evaluates a binary test on numbers, strings or files.
pub(crate) fn binary(a: &str, op: &str, b: &str, process: &Process, world: &World<'_>) -> bool {
    let number = |text: &str| text.trim().parse::<i64>().unwrap_or(0);
    let time = |path: &str| world.files.node(&join(&process.cwd, path)).map(|node| node.time);
    match op {
        "-eq" => number(a) == number(b),
        "-ne" => number(a) != number(b),
        "-lt" => number(a) < number(b),
        "-le" => number(a) <= number(b),
        "-gt" => number(a) > number(b),
        "-ge" => number(a) >= number(b),
        "<" => a < b,
        ">" => a > b,
        "-nt" => time(a) > time(b),
        "-ot" => time(a) < time(b),
        "-ef" => join(&process.cwd, a) == join(&process.cwd, b),
        _ => false,
    }
}
