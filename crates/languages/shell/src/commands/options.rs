//! Shell options: the command line of `sh` and `bash`, and the `set` and `shopt` builtins.

use std::sync::Arc;

use base::{Str, ToolError};

use super::{Cx, Step};
use crate::parse::{Script, Startup, compile};
use crate::process::Flags;

/// A compiled script and its positional parameters.
pub type Launch = (Arc<Script>, Vec<Str>);

/// The single-letter options of `set` and their long names.
const LETTERS: &[(char, &str)] = &[
    ('a', "allexport"),
    ('e', "errexit"),
    ('f', "noglob"),
    ('u', "nounset"),
    ('x', "xtrace"),
    ('b', "notify"),
    ('h', "hashall"),
    ('m', "monitor"),
    ('E', "errtrace"),
    ('H', "histexpand"),
];

/// Options for interactive use, or for behavior that this shell always has.
const WITHOUT_EFFECT: &str = "notify hashall monitor errtrace histexpand history vi emacs \
    expand_aliases checkwinsize histappend";

impl Flags {
    fn named(&mut self, name: &str) -> Option<&mut bool> {
        Some(match name {
            "allexport" => &mut self.export_all,
            "errexit" => &mut self.exit,
            "inherit_errexit" | "posix" => &mut self.inherit_exit,
            "noglob" => &mut self.no_glob,
            "nounset" => &mut self.unset,
            "nullglob" => &mut self.null_glob,
            "pipefail" => &mut self.pipefail,
            "xtrace" => &mut self.trace,
            _ => return None,
        })
    }

    /// Turns an option on or off by its long name.
    fn switch(&mut self, name: &str, on: bool) -> Result<(), ToolError> {
        match self.named(name) {
            Some(flag) => *flag = on,
            None if WITHOUT_EFFECT.split(' ').any(|known| known == name) => {}
            None => return Err(unsupported(name)),
        }
        Ok(())
    }

    /// Applies one letter of an option group. `-o` and `-O` take their name from `args`.
    fn switch_letter(
        &mut self,
        letter: char,
        on: bool,
        args: &mut &[&str],
    ) -> Result<(), ToolError> {
        let name = match letter {
            'o' | 'O' => args.split_off_first().copied().ok_or("-o requires an argument")?,
            _ => match LETTERS.iter().find(|(known, _)| *known == letter) {
                Some((_, name)) => name,
                None => return Err(unsupported(&format!("-{letter}"))),
            },
        };
        self.switch(name, on)
    }

    /// Returns the value of `$-`.
    pub(crate) fn letters(mut self) -> String {
        let on = LETTERS.iter().filter(|(_, name)| self.named(name).is_some_and(|flag| *flag));
        on.map(|(letter, _)| *letter).chain(['h', 's']).collect()
    }
}

fn unsupported(option: &str) -> ToolError {
    ToolError::not_simulated(format!("{option}: invalid option, or not supported in the simulator"))
}

/// Takes the next argument if it is an option group such as `-eu` or `+x`.
fn next_option<'a>(args: &mut &[&'a str]) -> Option<&'a str> {
    let option = args.first().copied().filter(|arg| arg.starts_with(['-', '+']))?;
    *args = &args[1..];
    Some(option)
}

/// The parsed command line of a shell.
#[derive(Default)]
struct CommandLine<'a> {
    flags: Flags,
    /// `-c`: the first operand is the script.
    inline: bool,
    /// `-s`: the script comes from stdin even if there are operands.
    from_stdin: bool,
    /// `-n`: only check the syntax.
    check_only: bool,
    operands: &'a [&'a str],
}

impl<'a> CommandLine<'a> {
    /// Parses the arguments of a shell. As POSIX requires, all options come before the first operand, in any order.
    fn parse(mut args: &'a [&'a str]) -> Result<CommandLine<'a>, ToolError> {
        let mut line = CommandLine::default();
        while let Some(option) = next_option(&mut args) {
            match option {
                "-" | "--" => break,
                // There is no profile to read or skip.
                "--login" | "--noprofile" => continue,
                "--norc" => line.flags.skips_bashrc = true,
                "--posix" => line.flags.inherit_exit = true,
                _ if option.starts_with("--") => return Err(unsupported(option)),
                _ => {
                    for letter in option.chars().skip(1) {
                        match letter {
                            'c' => line.inline = true,
                            's' => line.from_stdin = true,
                            'n' => line.check_only = true,
                            'i' | 'l' => {}
                            _ => line.flags.switch_letter(
                                letter,
                                option.starts_with('-'),
                                &mut args,
                            )?,
                        }
                    }
                }
            }
        }
        line.operands = args;
        Ok(line)
    }

    /// Compiles `text` to run with these options, with `name` as `$0`.
    fn launch(&self, text: &str, name: Option<&str>, args: &[&str]) -> Result<Launch, String> {
        let mut script = Arc::unwrap_or_clone(compile(text)?);
        if self.check_only {
            script.code.clear();
        }
        script.startup = Startup { name: name.map(Str::from), flags: self.flags };
        Ok((Arc::new(script), args.iter().map(|arg| Str::from(*arg)).collect()))
    }

    /// Compiles the operands of `-c`: the script, `$0` and the positional parameters.
    fn launch_inline(&self) -> Result<Launch, String> {
        match self.operands {
            [] => Err("sh: -c requires an argument".into()),
            [text] => self.launch(text, None, &[]),
            [text, name, args @ ..] => self.launch(text, Some(name), args),
        }
    }
}

/// Compiles the arguments of `sh -c SCRIPT`, in any spelling of the options. Returns `None` without `-c`.
///
/// The error is the shell's message for an invalid option or a syntax error.
pub fn inline_script(args: &[String]) -> Option<Result<Launch, String>> {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match CommandLine::parse(&args) {
        Ok(line) => line.inline.then(|| line.launch_inline()),
        Err(error) => Some(Err(format!("sh: {error}"))),
    }
}

/// Compiles an executable shell script, with `path` as `$0` and the options of its `#!` line.
pub fn script_file(path: &str, text: &str) -> Result<Arc<Script>, String> {
    let first = text.lines().next().and_then(|line| line.strip_prefix("#!")).unwrap_or_default();
    let words = first.split_whitespace().skip_while(|word| !word.ends_with("sh"));
    let args: Vec<&str> = words.skip(1).collect();
    let line = CommandLine::parse(&args).map_err(|error| format!("sh: {error}"))?;
    Ok(line.launch(text, Some(path), &[])?.0)
}

/// Implements `sh`, `sh -c TEXT` and `sh FILE`.
pub(super) fn shell(cx: &mut Cx<'_, '_>) -> Step {
    start(cx).unwrap_or_else(|error| {
        cx.err = format!("{error}\n");
        cx.report_if_gap(&error);
        Step::Done(2)
    })
}

fn start(cx: &Cx<'_, '_>) -> Result<Step, ToolError> {
    let line = CommandLine::parse(&cx.args).map_err(|error| error.with_prefix("sh"))?;
    let (script, args) = match line.operands {
        _ if line.inline => line.launch_inline()?,
        [path, args @ ..] if !line.from_stdin => {
            let text =
                cx.load(path).map_err(|error| format!("sh: can't open '{path}': {error}"))?;
            line.launch(&text, Some(path), args)?
        }
        _ if line.check_only => {
            return Err(ToolError::not_simulated("sh: -n needs a file or -c in the simulator"));
        }
        args => return Ok(Step::Reads(line.launch("", None, args)?)),
    };
    Ok(Step::Child(script, args, None))
}

/// Implements `set` with arguments.
pub(super) fn set(cx: &mut Cx<'_, '_>) -> Step {
    let mut flags = cx.process.flags;
    if cx.args == ["-o"] {
        for name in ["allexport", "errexit", "noglob", "nounset", "pipefail", "xtrace"] {
            let on = flags.named(name).is_some_and(|flag| *flag);
            cx.out += &format!("{name:15}\t{}\n", if on { "on" } else { "off" });
        }
        return Step::Done(0);
    }

    if cx.args == ["-o", "vi"] && cx.process.has_job_control() {
        cx.err =
            "set: vi mode has no effect here; the prompt keeps readline's default keys\n".into();
    }

    let mut args = cx.args.as_slice();
    let mut replaces = false;
    while !replaces && let Some(option) = next_option(&mut args) {
        replaces = option == "--";
        for letter in option.chars().skip(1).filter(|_| !replaces) {
            if let Err(error) = flags.switch_letter(letter, option.starts_with('-'), &mut args) {
                cx.err = format!("sh: set: {error}\n");
                cx.report_if_gap(&error);
                return Step::Done(2);
            }
        }
    }

    if replaces || !args.is_empty() {
        cx.process.args = args.iter().map(|arg| Str::from(*arg)).collect();
    }
    cx.process.flags = flags;
    Step::Done(0)
}

/// Implements `shopt -s` and `shopt -u`. Without either, tests whether the options are on.
pub(super) fn shopt(cx: &mut Cx<'_, '_>) -> Step {
    let mut all_on = true;
    for name in cx.plain() {
        if cx.has('s') || cx.has('u') {
            let on = cx.has('s');
            if let Err(error) = cx.process.flags.switch(&name, on) {
                cx.err += &format!("sh: shopt: {error}\n");
                cx.report_if_gap(&error);
            }
            continue;
        }
        let on = cx.process.flags.named(&name).is_some_and(|flag| *flag);
        all_on &= on;
        if !cx.has('q') {
            cx.out += &format!("{name:15}\t{}\n", if on { "on" } else { "off" });
        }
    }
    if all_on { cx.ended() } else { Step::Done(1) }
}
