//! `cargo xtask tour`: compares the simulated kubectl with the real kubectl running against `orrery
//! serve`.
//!
//! The commands are in `tests/tour.md`. Random names, times and addresses are masked on both sides.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Result, bail};
use lexopt::prelude::*;

use crate::golden::compare;
use crate::golden::server::{Server, Settings};
use crate::process;

/// A command with its output and exit code.
#[derive(Debug, Default, PartialEq)]
struct Turn {
    command: String,
    printed: String,
    code: i64,
}

/// Runs the script with both kubectls, and fails if their output differs.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut show, mut script) = (20, process::root().join("tests/tour.md"));
    let mut settings = Settings {
        binary: PathBuf::new(),
        kubectl: "kubectl".to_owned(),
        port: 7291,
        speed: 20.0,
        seed: 1,
        etcd: 1,
        // The same start time as `orrery run`, so that the real kubectl sees no timestamps in the
        // future.
        start_time: Some("2026-01-01T00:00:00Z"),
    };
    while let Some(arg) = args.next()? {
        match arg {
            Long("show") => show = args.value()?.parse()?,
            Long("kubectl") => settings.kubectl = args.value()?.string()?,
            Long("server") => settings.binary = args.value()?.into(),
            Value(path) => script = path.into(),
            other => return Err(other.unexpected().into()),
        }
    }
    if settings.binary.as_os_str().is_empty() {
        process::run(&mut process::cargo(["build", "-p", "orrery"]))?;
        settings.binary = process::target_dir().join("debug/orrery");
    }
    let ours = process::command(&settings.binary).arg("run").arg(&script).output()?;
    let ours = turns(&String::from_utf8_lossy(&ours.stdout));
    let server = Server::start(&settings, 3, "tour")?;
    files(&std::fs::read_to_string(&script)?, &server.dir)?;
    let (mut same, mut count) = (0, 0);
    for turn in &ours {
        if let Some(span) = turn.command.strip_prefix("run ") {
            let seconds: f64 = span.trim_end_matches('s').parse()?;
            std::thread::sleep(Duration::from_secs_f64(seconds / settings.speed));
            continue;
        }
        count += 1;
        let (code, out, err) = server.shell(&turn.command, &server.dir)?;
        // Ignore line order, as for `get`, because the terminal interleaves stdout and stderr.
        let any = format!(" get {}", turn.command);
        let mut differences = compare::output("", &any, &(out + &err), &turn.printed);
        if code != turn.code {
            differences.push(format!("exit code {code} → {}", turn.code));
        }
        if differences.is_empty() {
            same += 1;
        } else if count - same <= show {
            println!("$ {}\n  {}", turn.command, differences.join("\n  "));
        }
    }
    println!("{same} of {count} commands have the same output (- real, + simulated)");
    if same < count { bail!("{} commands differ", count - same) } else { Ok(()) }
}

/// Parses the commands and their results from the output of `orrery run`.
fn turns(text: &str) -> Vec<Turn> {
    let (mut turns, mut inside) = (Vec::<Turn>::new(), false);
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        if line.starts_with("```") {
            inside = line == "```console";
        } else if let Some(first) = line.strip_prefix("$ ").filter(|_| inside) {
            let mut command = first.to_owned();
            if let Some((_, end)) = first.replace("<<<", "").split_once("<<") {
                let end = end.split_whitespace().next().unwrap_or_default().trim_matches('\'');
                for line in lines.by_ref() {
                    command += &format!("\n{line}");
                    if line == end {
                        break;
                    }
                }
            }
            turns.push(Turn { command, ..Turn::default() });
        } else if let Some(turn) = turns.last_mut().filter(|_| inside) {
            match line.strip_prefix("(exit ").and_then(|rest| rest.strip_suffix(')')?.parse().ok())
            {
                Some(code) => turn.code = code,
                None => turn.printed += &format!("{line}\n"),
            }
        }
    }
    turns
}

/// Writes the files that a script defines into `folder`.
fn files(text: &str, folder: &Path) -> Result<()> {
    for part in text.split("```yaml ").skip(1) {
        if let Some((name, body)) = part.split_once('\n') {
            std::fs::write(folder.join(name), body.split("```").next().unwrap_or_default())?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_commands_output_and_exit_codes() {
        let text = "prose\n```console\n$ a\nx\ny\n$ b <<EOF\n1\nEOF\n(exit 3)\n```\n$ no\n";
        let turn = |command: &str, printed: &str, code| Turn {
            command: command.into(),
            printed: printed.into(),
            code,
        };
        assert_eq!(turns(text), [turn("a", "x\ny\n", 0), turn("b <<EOF\n1\nEOF", "", 3)]);
    }
}
