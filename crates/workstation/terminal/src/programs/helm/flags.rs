//! The flags of helm's subcommands. Subcommands that do similar things share a list.

#[cfg(test)]
mod tests;

use kubectl::flags::{Flag, Gaps, optional, switch, text};

/// The commands and flags that aren't implemented.
pub const GAPS: Gaps = Gaps(include_str!("flags/gaps.txt"));

/// Helm's names for the connection flags that it shares with kubectl.
const CONNECTION: [(&str, &str); 7] = [
    ("--kube-apiserver", "--server"),
    ("--kube-as-group", "--as-group"),
    ("--kube-as-user", "--as"),
    ("--kube-ca-file", "--certificate-authority"),
    ("--kube-context", "--context"),
    ("--kube-insecure-skip-tls-verify", "--insecure-skip-tls-verify"),
    ("--kube-token", "--token"),
];

/// Gives a connection flag its name in kubectl. Other words are unchanged.
pub fn with_kubectl_name(word: &str) -> String {
    let name = word.split('=').next().unwrap_or(word);
    match CONNECTION.iter().find(|(helm_name, _)| *helm_name == name) {
        Some((_, kubectl_name)) => word.replacen(name, kubectl_name, 1),
        None => word.into(),
    }
}

pub const NONE: &[Flag] = &[];

/// For `install`, `upgrade` and `template`.
pub const INSTALL: &[Flag] = &[
    text("api-versions").short('a'),
    switch("atomic"),
    switch("cleanup-on-fail"),
    switch("create-namespace"),
    switch("debug"),
    switch("dependency-update"),
    text("description"),
    switch("devel"),
    optional("dry-run", "client"),
    switch("force-conflicts"),
    switch("generate-name").short('g'),
    switch("hide-notes"),
    text("history-max"),
    switch("include-crds"),
    switch("install").short('i'),
    switch("is-upgrade"),
    text("kube-version"),
    switch("no-hooks"),
    text("output").short('o'),
    text("output-dir"),
    switch("replace"),
    text("repo"),
    switch("reset-then-reuse-values"),
    switch("reset-values"),
    switch("reuse-values"),
    switch("rollback-on-failure"),
    text("set"),
    text("set-file"),
    text("set-json"),
    text("set-literal"),
    text("set-string"),
    text("show-only").short('s'),
    switch("skip-crds"),
    switch("skip-schema-validation"),
    switch("skip-tests"),
    switch("take-ownership"),
    text("timeout"),
    text("values").short('f'),
    text("version"),
    optional("wait", "watcher"),
    switch("wait-for-jobs"),
];

/// For `rollback` and `uninstall`.
pub const CHANGE: &[Flag] = &[
    switch("cleanup-on-fail"),
    optional("dry-run", "client"),
    switch("force-conflicts"),
    text("history-max"),
    switch("ignore-not-found"),
    switch("keep-history"),
    switch("no-hooks"),
    text("timeout"),
    optional("wait", "watcher"),
    switch("wait-for-jobs"),
];

pub const TEST: &[Flag] = &[switch("logs"), text("timeout")];

pub const LINT: &[Flag] = &[
    text("kube-version"),
    switch("quiet"),
    text("set"),
    text("set-file"),
    text("set-json"),
    text("set-literal"),
    text("set-string"),
    switch("skip-schema-validation"),
    switch("strict"),
    text("values").short('f'),
];

pub const LIST: &[Flag] = &[
    switch("all-namespaces").short('A'),
    switch("date").short('d'),
    switch("deployed"),
    switch("failed"),
    text("filter").short('f'),
    text("max").short('m'),
    switch("no-headers"),
    text("offset"),
    text("output").short('o'),
    switch("pending"),
    switch("reverse").short('r'),
    text("selector").short('l'),
    switch("short").short('q'),
    switch("superseded"),
    switch("uninstalled"),
    switch("uninstalling"),
];

/// For `get` and `status`.
pub const GET: &[Flag] = &[switch("all").short('a'), text("output").short('o'), text("revision")];

pub const HISTORY: &[Flag] = &[text("max"), text("output").short('o')];

/// For `package`, `pull` and `show`.
pub const PACKAGE: &[Flag] = &[
    text("app-version"),
    switch("dependency-update").short('u'),
    text("destination").short('d'),
    switch("devel"),
    text("repo"),
    switch("untar"),
    text("untardir"),
    text("version"),
];

pub const REPO: &[Flag] = &[
    switch("force-update"),
    switch("json"),
    text("merge"),
    switch("no-headers"),
    text("output").short('o'),
    text("url"),
];

pub const SEARCH: &[Flag] =
    &[switch("devel"), text("output").short('o'), text("version"), switch("versions").short('l')];
