//! The `cat` command.

use base::Duration;

use super::{Cx, Step};
use crate::process::Handle;

pub(super) fn cat(cx: &mut Cx<'_, '_>) -> Step {
    let paths = cx.operands_or("-");
    let is_stdin = |path: &String| path == "-" || path == "/dev/stdin";
    let is_plain = cx.options.flags.iter().all(|(letter, _)| *letter == 'u');

    if paths.iter().any(is_stdin) && !cx.running.ended {
        // Input is passed on as it arrives, unless other text comes first or lines are counted.
        if is_stdin(&paths[0]) && is_plain {
            cx.out = std::mem::take(&mut cx.running.input);
        }
        return Step::More;
    }

    if let [path] = &paths[..]
        && is_endless(path)
        && writes_to_sized_volume(cx)
    {
        return super::output::zeros(cx, u64::MAX);
    }

    for path in &paths {
        match cx.load(path) {
            _ if is_stdin(path) => cx.out.push_str(&std::mem::take(&mut cx.running.input)),
            Ok(text) if cx.out.len() + text.len() > crate::text::EXPANSION_BYTES_MAX => {
                return Step::Full;
            }
            Ok(text) => cx.out.push_str(&text),
            Err("Is a directory") => cx.err += "cat: read error: Is a directory\n",
            Err(error) => cx.err += &format!("cat: can't open '{path}': {error}\n"),
        }

        if is_endless(path) {
            return Step::Again(Duration::ZERO);
        }
    }

    if !is_plain {
        cx.out = formatted(cx, &cx.out);
    }
    cx.ended()
}

fn is_endless(path: &str) -> bool {
    matches!(path, "/dev/zero" | "/dev/urandom")
}

/// Returns whether the output goes to a volume that an endless input would soon fill.
fn writes_to_sized_volume(cx: &Cx<'_, '_>) -> bool {
    let Handle::File(path, None) = cx.process.stream(1) else { return false };
    cx.world.files.mounted(&path).is_some_and(|(mount, _)| mount.capacity.is_some())
}

/// Numbers lines, squeezes blank ones and shows invisible characters, as the options ask.
fn formatted(cx: &Cx<'_, '_>, text: &str) -> String {
    let has_any = |letters: &str| letters.chars().any(|letter| cx.has(letter));
    let shows_ends = has_any("AEe");
    let shows_tabs = has_any("ATt");
    let shows_controls = has_any("Avet");

    let mut out = Vec::new();
    let mut number = 0;
    let mut was_blank = false;
    for line in text.split_inclusive('\n') {
        let is_blank = line == "\n";
        if is_blank && was_blank && cx.has('s') {
            continue;
        }
        was_blank = is_blank;

        let is_numbered = if cx.has('b') { !is_blank } else { cx.has('n') };
        if is_numbered {
            number += 1;
            out.extend(format!("{number:>6}\t").bytes());
        }

        for byte in base::bytes::bytes(line) {
            match byte {
                b'\n' if shows_ends => out.extend(b"$\n"),
                b'\t' if shows_tabs => out.extend(b"^I"),
                _ if shows_controls && !matches!(byte, b'\n' | b'\t') => {
                    push_visible(&mut out, byte)
                }
                _ => out.push(byte),
            }
        }
    }

    base::bytes::text(&out)
}

/// Appends a byte in the notation of `cat -v`: `M-` for the high bit, and `^` for a control character.
fn push_visible(out: &mut Vec<u8>, byte: u8) {
    if !byte.is_ascii() {
        out.extend(b"M-");
    }
    match byte & 0x7f {
        ascii if ascii.is_ascii_control() => out.extend([b'^', ascii ^ 0x40]),
        ascii => out.push(ascii),
    }
}
