//! The `cat` command.

use base::Duration;

use super::{Cx, Step};

pub(super) fn cat(cx: &mut Cx<'_, '_>) -> Step {
    let mut paths = cx.plain();
    if paths.is_empty() {
        paths.push("-".into());
    }
    let is_stdin = |path: &String| path == "-" || path == "/dev/stdin";
    let is_plain = cx.options.flags.iter().all(|(letter, _)| *letter == 'u');
    if paths.iter().any(is_stdin) && !cx.running.ended {
        // Input is passed on as it arrives, unless other text comes first or lines are counted.
        if is_stdin(&paths[0]) && is_plain {
            cx.out = std::mem::take(&mut cx.running.input);
        }
        return Step::More;
    }
    for path in &paths {
        match cx.load(path) {
            _ if is_stdin(path) => cx.out.push_str(&std::mem::take(&mut cx.running.input)),
            Ok(text) if cx.out.len() + text.len() > crate::text::EXPANSION_BYTES_MAX => {
                return Step::Full;
            }
            Ok(text) => cx.out.push_str(&text),
            Err("Is a directory") => cx.err += "cat: read error: Is a directory\n",
            Err(why) => cx.err += &format!("cat: can't open '{path}': {why}\n"),
        }
        if matches!(path.as_str(), "/dev/zero" | "/dev/urandom") {
            return Step::Again(Duration::ZERO);
        }
    }
    if !is_plain {
        cx.out = formatted(cx, &cx.out);
    }
    cx.ended()
}

/// Numbers lines, squeezes blank ones and shows invisible characters, as the options ask.
fn formatted(cx: &Cx<'_, '_>, text: &str) -> String {
    let any = |letters: &str| letters.chars().any(|letter| cx.has(letter));
    let (shows_ends, shows_tabs, shows_controls) = (any("AEe"), any("ATt"), any("Avet"));
    let (mut out, mut number, mut after_blank) = (Vec::new(), 0, false);
    for line in text.split_inclusive('\n') {
        let is_blank = line == "\n";
        if std::mem::replace(&mut after_blank, is_blank) && is_blank && cx.has('s') {
            continue;
        }
        if if cx.has('b') { !is_blank } else { cx.has('n') } {
            number += 1;
            out.extend(format!("{number:>6}\t").bytes());
        }
        for byte in base::bytes::bytes(line) {
            match byte {
                b'\n' if shows_ends => out.extend(b"$\n"),
                b'\t' if shows_tabs => out.extend(b"^I"),
                _ if !shows_controls || matches!(byte, b'\n' | b'\t') => out.push(byte),
                _ => {
                    out.extend(if byte > 127 { &b"M-"[..] } else { b"" });
                    match byte & 127 {
                        low @ (0..32 | 127) => out.extend([b'^', low ^ 64]),
                        low => out.push(low),
                    }
                }
            }
        }
    }
    base::bytes::text(&out)
}
