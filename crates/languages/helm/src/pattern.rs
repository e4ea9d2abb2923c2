//! Go's regular expressions and Helm's globs, translated for the `regex-lite` crate.
//!
//! Known deviations:
//! - Unicode classes such as `\pL` match only ASCII characters.

use base::glob::{self, Dialect};
use regex_lite::Regex;

const COMPILED_BYTES_MAX: usize = 1 << 20;

/// Compiles a regular expression in Go's syntax.
pub fn regex(pattern: &str) -> Result<Regex, String> {
    base::go_regex::compile_within(pattern, "", COMPILED_BYTES_MAX)
}

/// Compiles a glob for whole paths. `*` and `?` stop at slashes, `**` doesn't, and `{a,b}` is a choice.
pub fn glob(pattern: &str) -> Result<Regex, String> {
    regex(&glob::to_regex(Dialect::Helm, pattern))
}

#[cfg(test)]
mod tests {
    use super::regex;

    #[test]
    fn rejects_a_pattern_whose_groups_need_too_much_memory() {
        assert!(regex(&"(a+)".repeat(100)).is_ok());
        assert!(regex(&"(a+)".repeat(3_000)).unwrap_err().contains("size limit"));
    }
}
