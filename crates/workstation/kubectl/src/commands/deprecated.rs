//! The warnings about deprecated flags and values, which several commands share.

use crate::cx::Cx;
use crate::flags::Args;

/// Prints a warning for each deprecated flag or value of a command line.
pub(super) fn warn(cx: &mut Cx<'_>, args: &Args) {
    if args.is("record") {
        cx.eprint("Flag --record has been deprecated, --record will be removed in the future\n");
    }

    if let Some(value @ ("true" | "false")) = args.text("cascade") {
        let mode = if value == "true" { "background" } else { "orphan" };
        cx.eprint(&format!("warning: {}\n", about_boolean("cascade", value, mode)));
    }

    let warning = match args.text("dry-run") {
        Some("unchanged") => {
            "--dry-run is deprecated and can be replaced with --dry-run=client.".into()
        }
        Some("true") => about_boolean("dry-run", "true", "client"),
        Some("false") => about_boolean("dry-run", "false", "none"),
        _ => return,
    };
    cx.log_warning("helpers.go", &warning);
}

fn about_boolean(flag: &str, value: &str, replacement: &str) -> String {
    format!(
        "--{flag}={value} is deprecated (boolean value) and can be replaced with \
         --{flag}={replacement}."
    )
}
