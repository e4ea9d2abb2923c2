//! Reads a variable from an env file in an `emptyDir` volume, for `fileKeyRef`.
//!
//! Upstream: `pkg/kubelet/util/env/env_util.go`.
//!
//! Known deviations:
//! - Symbolic links aren't followed.

use api::core::v1::FileKeySelector;
use base::Str;
use shell::files::clean;

use super::Source;

const BLANKS: [char; 2] = [' ', '\t'];

/// Returns the value, `None` for an optional key without one, or the kubelet's error. The file must
/// exist even for an optional key.
#[cold]
pub(super) fn value(
    source: &Source<'_>,
    selector: &FileKeySelector,
) -> Result<Option<Str>, String> {
    let FileKeySelector { key, volume_name, .. } = selector;
    let path = clean(&format!("/{}", selector.path));
    let index = source.pod.spec.volumes.iter().position(|volume| volume.name == *volume_name);
    let text = index.and_then(|index| source.volumes.get(index)?.get(&path[1..])?.text());

    match text.and_then(|text| find(text, key)) {
        None => Err("couldn't parse env file".into()),
        Some("") if selector.optional == Some(true) => Ok(None),
        Some("") => {
            let volumes = format!("/var/lib/kubelet/pods/{}/volumes", source.pod.metadata.uid);
            let file = format!("{volumes}/kubernetes.io~empty-dir/{volume_name}{path}");
            Err(format!("environment variable key \"{key}\" not found in file \"{file}\""))
        }
        Some(value) => Ok(Some(value.into())),
    }
}

/// Returns a key's first value among entries of the form `KEY='value'`, which is empty if there is
/// none. Returns `None` if the text is malformed up to there.
fn find<'a>(mut text: &'a str, key: &str) -> Option<&'a str> {
    loop {
        text = text.trim_start();
        if text.is_empty() {
            return Some("");
        }
        if text.starts_with('#') {
            text = split_line(text).1;
            continue;
        }

        let (name, value, rest) = split_entry(text)?;
        if name == key {
            return Some(value);
        }
        text = rest;
    }
}

/// Returns the name and the value of the entry that a text starts with, and the lines after it.
fn split_entry(text: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = text.split_once('=')?;
    if name.is_empty() || name.contains('\n') || name.ends_with(BLANKS) {
        return None;
    }

    // As in a shell, a space after the equals sign assigns nothing.
    if rest.starts_with(BLANKS) {
        return Some((name, "", split_line(rest).1));
    }

    let (value, rest) = rest.strip_prefix('\'')?.split_once('\'')?;
    let (comment, rest) = split_line(rest);
    let comment = comment.trim();
    (comment.is_empty() || comment.starts_with('#')).then_some((name, value, rest))
}

fn split_line(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

#[cfg(test)]
mod tests {
    fn check(text: &str, want: Option<&str>) {
        assert_eq!(super::find(text, "A"), want, "{text}");
    }

    #[test]
    fn finds_the_first_value() {
        check("# A='0'\n\n  B='x\nA=y' # two lines\nA='$1'\nA='2'\nnonsense", Some("$1"));
    }

    #[test]
    fn a_missing_value_is_empty() {
        check("B='1'\n", Some(""));
        check("A= '1'", Some(""));
    }

    #[test]
    fn rejects_anything_but_single_quotes() {
        for text in ["A=1", "A=\"1\"", "A='1", "A='1'2", "A ='1'", "B\nA='1'", "='1'"] {
            check(text, None);
        }
    }
}
