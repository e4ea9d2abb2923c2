//! Tools for binary data: `md5sum`, `sha1sum`, `sha256sum`, `od`, `hexdump`, `xxd` and `strings`.
//!
//! Known deviations:
//! - Repeated lines are always printed, as with `-v`.
//! - `od` only has single-byte formats, and `hexdump` only the `-C` format.

use std::fmt::Write as _;

use base::ToolError;
use base::bytes::{bytes, hex, text};
use sha2::Digest as _;

use super::{Done, TextToolCall, ended};

/// The number of bytes per output line.
const ROW: usize = 16;

pub(super) fn sum(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let digest = |content: &str| match invocation.name {
        "md5sum" => hex(&md5::Md5::digest(bytes(content))),
        "sha1sum" => hex(&sha1::Sha1::digest(bytes(content))),
        _ => hex(&sha2::Sha256::digest(bytes(content))),
    };
    let (texts, mut missing) = invocation.texts(0);
    if !invocation.has('c') {
        let rows = texts.iter().map(|(name, content)| format!("{}  {name}\n", digest(content)));
        return Ok(ended(rows.collect(), missing));
    }

    let mut out = String::new();
    let mut wrong = 0;
    let mut total = 0;
    for (sum, name) in texts.iter().flat_map(|(_, list)| list.lines()).filter_map(listed) {
        let is_correct = (invocation.read)(name).is_some_and(|content| digest(&content) == sum);
        wrong += usize::from(!is_correct);
        total += 1;
        out += &format!("{name}: {}\n", if is_correct { "OK" } else { "FAILED" });
    }

    if wrong > 0 {
        let name = invocation.name;
        missing +=
            &format!("{name}: WARNING: {wrong} of {total} computed checksums did NOT match\n");
    }
    Ok(ended(out, missing))
}

/// Parses a line of a checksum file into the digest and the file name.
fn listed(line: &str) -> Option<(&str, &str)> {
    line.split_once(' ').map(|(sum, name)| (sum, name.trim_start_matches([' ', '*'])))
}

/// Reads the input as bytes, up to the count in flag `most`. Also returns the errors for unreadable
/// files.
fn input(invocation: &TextToolCall<'_>, most: char) -> Result<(Vec<u8>, String), Done> {
    let (content, missing) = invocation.text(0);
    let mut data = bytes(&content);
    data.truncate(invocation.number(most)?.unwrap_or(usize::MAX));
    Ok((data, missing))
}

fn is_printable(byte: u8) -> bool {
    (b' '..=b'~').contains(&byte)
}

/// Shows bytes as ASCII, with a dot for each unprintable one.
fn letters(row: &[u8]) -> String {
    row.iter().map(|byte| if is_printable(*byte) { char::from(*byte) } else { '.' }).collect()
}

pub(super) fn od(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (data, missing) = input(invocation, 'N')?;
    let cell: fn(&u8) -> String = match invocation.value('t') {
        Some("x1") => |byte| format!(" {byte:02x}"),
        Some("u1") => |byte| format!("{byte:4}"),
        Some("c") => character,
        None if invocation.has('c') => character,
        None if invocation.has('b') => |byte| format!(" {byte:03o}"),
        _ => {
            return Err(invocation.fail_with(ToolError::not_simulated(
                "the simulator only supports single-byte formats: -c, -b, -t x1 or -t u1",
            )));
        }
    };

    let place = |at: usize| match invocation.value('A') {
        Some("n") => String::new(),
        Some("d") => format!("{at:07}"),
        Some("x") => format!("{at:06x}"),
        _ => format!("{at:07o}"),
    };
    let mut out = String::new();
    for (at, row) in data.chunks(ROW).enumerate() {
        let _ = writeln!(out, "{}{}", place(at * ROW), row.iter().map(cell).collect::<String>());
    }
    if invocation.value('A') != Some("n") {
        let _ = writeln!(out, "{}", place(data.len()));
    }
    Ok(ended(out, missing))
}

/// Formats a byte as `od -c` does.
fn character(byte: &u8) -> String {
    match *byte {
        0 => "  \\0".into(),
        7..=13 => format!("  \\{}", char::from(b"abtnvfr"[usize::from(byte - 7)])),
        byte if is_printable(byte) => format!("   {}", char::from(byte)),
        byte => format!(" {byte:03o}"),
    }
}

pub(super) fn hexdump(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (data, missing) = input(invocation, 'n')?;
    let mut out = String::new();
    for (at, row) in data.chunks(ROW).enumerate() {
        let half = |half: &[u8]| half.iter().map(|byte| format!("{byte:02x} ")).collect();
        let halves: Vec<String> = row.chunks(ROW / 2).map(half).collect();
        let _ = writeln!(out, "{:08x}  {:49} |{}|", at * ROW, halves.join(" "), letters(row));
    }
    if !data.is_empty() {
        let _ = writeln!(out, "{:08x}", data.len());
    }
    Ok(ended(out, missing))
}

pub(super) fn xxd(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    /// The number of bytes per line for `xxd -p`.
    const PLAIN: usize = 30;
    let (data, missing) = input(invocation, 'l')?;

    if invocation.has('r') {
        if !invocation.has('p') {
            return Err(invocation.fail_with(ToolError::not_simulated(
                "the simulator only supports -r together with -p",
            )));
        }
        let digits: Vec<u32> = data.iter().filter_map(|c| char::from(*c).to_digit(16)).collect();
        let read: Vec<u8> =
            digits.as_chunks().0.iter().map(|[high, low]| (high << 4 | low) as u8).collect();
        return Ok(ended(text(&read), missing));
    }

    let mut out = String::new();
    for (at, row) in data.chunks(if invocation.has('p') { PLAIN } else { ROW }).enumerate() {
        let _ = if invocation.has('p') {
            writeln!(out, "{}", hex(row))
        } else {
            let pairs: Vec<String> = row.chunks(2).map(hex).collect();
            writeln!(out, "{:08x}: {:39}  {}", at * ROW, pairs.join(" "), letters(row))
        };
    }
    Ok(ended(out, missing))
}

pub(super) fn strings(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let least = invocation.number('n')?.unwrap_or(4).max(1);
    let (content, missing) = invocation.text(0);
    let data = bytes(&content);
    let runs = data.split(|byte| !is_printable(*byte)).filter(|run| run.len() >= least);
    Ok(ended(runs.map(|run| letters(run) + "\n").collect(), missing))
}
