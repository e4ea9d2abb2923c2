//! Rejects what the real kubectl accepts but the simulator doesn't implement, where ignoring it would
//! change a command's result.

#[cfg(test)]
mod coverage_tests;

use crate::failure::{Result, fail_with};
use crate::flags::{Args, Gaps};
use crate::report::ErrorKind;

/// The commands and flags that aren't implemented.
pub(super) const GAPS: Gaps = Gaps(include_str!("unsupported/gaps.txt"));

/// Fails if a command line uses an unsupported flag.
pub(super) fn check(args: &Args) -> Result<()> {
    GAPS.check_flags(args, super::find(&args.command).map_or(&[], |command| command.flags))?;
    if args.is("prune") && args.is("wait") {
        return fail_with(
            ErrorKind::NotSimulated,
            "--wait is not supported with --prune in the simulator",
        );
    }
    if args.command != "config" && (args.has("client-certificate") || args.has("client-key")) {
        return fail_with(
            ErrorKind::NotSimulated,
            "the simulator takes client certificates only from the kubeconfig; \
             use `kubectl config set-credentials`, then --user",
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(command: &str, flag: &str) -> Option<String> {
        let flags = crate::commands::find(command).unwrap().flags;
        check(&Args::parse(command, flags, &[flag.into()]).unwrap()).err().map(|why| why.message())
    }

    #[test]
    fn rejects_flags_that_would_be_ignored() {
        assert_eq!(
            error("delete", "-i").unwrap(),
            "--interactive is not supported in the simulator"
        );
        assert!(error("apply", "--overwrite=false").is_some());
        assert!(error("get", "--client-key=ann.key").is_some());
    }

    #[test]
    fn accepts_defaults() {
        assert_eq!(error("delete", "--interactive=false"), None);
        assert_eq!(error("apply", "--overwrite"), None);
        assert_eq!(error("label", "--overwrite=false"), None);
        assert_eq!(error("config", "--client-key=ann.key"), None);
    }
}
