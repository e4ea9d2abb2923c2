//! Checks that only `api::version` spells out the simulated version of Kubernetes.
//!
//! Comments and tests may name a version, because they say where a fact or a recording is from.

use super::Problem;
use crate::kubernetes::{FULL, MINOR};

/// The files that can't read the constant, each with the text in which it has to repeat it.
const REPEATS: &[(&str, &str)] = &[
    (".github/workflows/test.yml", "release/v1.{minor}."),
    ("README.md", "Kubernetes v1.{minor} simulator"),
    ("content/exam/exam-fix-api-server.yaml", "apiserver:{full}"),
    ("content/lessons/troubleshoot-nodes.yaml", "kube-scheduler:{full}"),
    ("crates/model/api/Cargo.toml", "v1_{minor}"),
    ("crates/orrery/Cargo.toml", "v1_{minor}"),
    ("docs/guide/terminal.md", "kubectl follows v1.{minor}"),
    ("docs/reference/what-is-simulated.md", "behavior of Kubernetes v1.{minor}"),
    ("docs/teaching/curriculum.md", "Orrery simulates v1.{minor}"),
    ("index.html", "Kubernetes v1.{minor} simulator"),
    ("web/package/README.md", "Kubernetes v1.{minor} simulator"),
];

/// Checks one file.
pub fn check(path: &str, text: &str) -> Vec<Problem> {
    if let Some((_, pattern)) = REPEATS.iter().find(|(known, _)| *known == path) {
        let expected = pattern.replace("{full}", FULL).replace("{minor}", &MINOR.to_string());
        if text.contains(&expected) {
            return Vec::new();
        }
        let message = format!("must name the simulated version, as in `{expected}`");
        return vec![Problem { place: path.into(), message }];
    }
    if !is_product(path) {
        return Vec::new();
    }

    let number = format!("1.{MINOR}");
    let quoted_minor = format!("\"{MINOR}\"");
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or(text);

    let mut problems = Vec::new();
    for (line_number, line) in (1..).zip(code.lines()) {
        let has_minor = line.contains(&quoted_minor) && line.to_lowercase().contains("minor");
        if (has_minor || has_version(line, &number)) && !is_exempt(line) {
            let message = "spells out the Kubernetes version; use `api::version`".to_owned();
            problems.push(Problem { place: format!("{path}:{line_number}"), message });
        }
    }
    problems
}

/// Returns `true` for code and content, apart from tests, archived lessons and the pinned document.
fn is_product(path: &str) -> bool {
    let is_exempt = ["/tests/", "tests.rs", "content/archive/", "xtask/openapi/"]
        .iter()
        .any(|part| path.contains(part));
    !is_exempt && ["crates/", "content/", "web/"].iter().any(|folder| path.starts_with(folder))
}

/// Returns `true` if `number` is written as a version, rather than as a size or a factor.
fn has_version(line: &str, number: &str) -> bool {
    line.match_indices(number).any(|(at, _)| {
        let (before, after) = (&line[..at], &line[at + number.len()..]);
        before.ends_with(['v', '/', '"', '\'', '=', '-'])
            && !after.starts_with(|next: char| next.is_ascii_digit())
    })
}

/// A deprecation names a release that doesn't move, and BusyBox has similar version numbers.
fn is_exempt(line: &str) -> bool {
    let line = line.trim_start().to_lowercase();
    line.starts_with("//") || line.contains("deprecated") || line.contains("busybox")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(path: &str, text: &str, is_tidy: bool) {
        let text = text.replace("MINOR", &MINOR.to_string());
        assert_eq!(super::check(path, &text).is_empty(), is_tidy, "{path}: {text}");
    }

    #[test]
    fn finds_a_stray_version() {
        check("crates/a/b/src/lib.rs", r#"let version = "v1.MINOR.2";"#, false);
        check("crates/a/b/src/lib.rs", r#"header("kube-probe/1.MINOR")"#, false);
        check("crates/a/b/src/lib.rs", r#"("minor", "MINOR".into())"#, false);
        check("content/data/a.yaml", "image: registry.k8s.io/kube-proxy:v1.MINOR.0", false);
    }

    #[test]
    fn allows_comments_tests_and_other_numbers() {
        check("crates/a/b/src/lib.rs", "// The default since v1.MINOR.", true);
        check("crates/a/b/src/tests.rs", r#"check("v1.MINOR.2");"#, true);
        check("crates/a/b/src/lib.rs", "let pitch = size * 1.MINOR;", true);
        check("content/examples/a.yaml", "image: busybox:1.MINOR", true);
    }

    #[test]
    fn a_file_that_repeats_the_version_has_the_current_one() {
        check("README.md", "a Kubernetes v1.MINOR simulator", true);
        check("README.md", "a Kubernetes v1.20 simulator", false);
    }
}
