//! The `dd` command.

use base::Duration;

use super::disk::bytes;
use super::listing::human_size;
use super::output::zeros;
use super::{Cx, Step};
use crate::report::ErrorKind;

const BYTES_PER_SECOND: f64 = 1.2e9;
const OPERANDS: [&str; 5] = ["if", "of", "bs", "count", "status"];
/// The accepted flags of `conv`, `iflag` and `oflag`, which only affect caching.
const CACHE_FLAGS: [&str; 6] = ["fsync", "fdatasync", "direct", "dsync", "sync", "fullblock"];

pub(super) fn dd(cx: &mut Cx<'_, '_>) -> Step {
    let args = cx.args.clone();
    if let Some(arg) = args.iter().find(|arg| !is_supported(arg)) {
        cx.fail(arg, "invalid operand, or not supported in the simulator");
        cx.report(ErrorKind::NotSimulated);
        return Step::Done(1);
    }

    let operand = |prefix: &str| args.iter().find_map(|arg| arg.strip_prefix(prefix));
    let input = operand("if=");
    let output = operand("of=");
    let block_bytes = operand("bs=").and_then(bytes).unwrap_or(512).max(1);
    let count = operand("count=").and_then(|text| text.parse::<u64>().ok());

    // An endless device supplies only a size.
    let is_endless = matches!(input, Some("/dev/zero" | "/dev/urandom" | "/dev/random"));
    if is_endless && count.is_none() && output == Some("/dev/null") {
        return Step::Again(Duration::ZERO);
    }
    let text = match input {
        _ if is_endless => String::new(),
        Some(path) => match cx.load(path) {
            Ok(text) => text.to_string(),
            Err(error) => {
                cx.err = format!("dd: can't open '{path}': {error}\n");
                return Step::Done(1);
            }
        },
        None if !cx.running.ended => return Step::More,
        None => std::mem::take(&mut cx.running.input),
    };

    let bytes_max = count.map_or(u64::MAX, |count| count.saturating_mul(block_bytes));
    let mut total_bytes = if is_endless { bytes_max } else { bytes_max.min(text.len() as u64) };
    let copied = text.get(..total_bytes.min(text.len() as u64) as usize).unwrap_or(&text);

    let mut status = 0;
    match output {
        Some("/dev/null") => {}
        Some(path) => {
            let absolute = cx.path(path);
            let unstored_bytes = total_bytes - copied.len() as u64;
            let old = cx.world.files.node(&absolute);
            if let Err(error) = cx.world.files.write_more(&absolute, copied, unstored_bytes, false)
            {
                cx.err = format!("dd: error writing '{path}': {error}\n");
                status = 1;

                let written =
                    cx.world.files.node(&absolute).filter(|new| Some(new) != old.as_ref());
                total_bytes = written.map_or(0, |node| node.size());
            }
        }
        None if is_endless => match zeros(cx, total_bytes) {
            Step::Done(code) => status = code,
            unfinished => return unfinished,
        },
        None => cx.out = copied.into(),
    }

    let seconds = total_bytes as f64 / BYTES_PER_SECOND;
    if operand("status=") != Some("none") {
        cx.err += &statistics(total_bytes, block_bytes, seconds);
    }
    Step::Later(Duration::micros((seconds * 1e6) as i64), status)
}

fn is_supported(operand: &str) -> bool {
    match operand.split_once('=') {
        Some(("conv" | "iflag" | "oflag", flags)) => {
            flags.split(',').all(|flag| CACHE_FLAGS.contains(&flag))
        }
        Some((name, _)) => OPERANDS.contains(&name),
        None => false,
    }
}

/// Returns the lines that `dd` prints when it has finished.
fn statistics(total_bytes: u64, block_bytes: u64, seconds: f64) -> String {
    let whole = total_bytes / block_bytes;
    let partial = u64::from(!total_bytes.is_multiple_of(block_bytes));
    let size = human_size(total_bytes);
    let rate = human_size((total_bytes as f64 / seconds.max(1e-6)) as u64);

    format!(
        "{whole}+{partial} records in\n{whole}+{partial} records out\n\
         {total_bytes} bytes ({size}B) copied, {seconds:.6} seconds, {rate}B/s\n"
    )
}
