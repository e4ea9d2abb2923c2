//! Cleans up pasted text into a manifest that can be applied.
//!
//! Removes curly quotes and unusual spaces, shell prompts and commands, Windows line endings and
//! server-managed fields. Everything else is kept, including comments.

use api::Json;

use crate::structure::{self, Level};

/// The server-managed fields of `metadata`.
const SERVER_MANAGED: &[&str] = &[
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "uid",
];
/// The annotation in which `kubectl apply` stores the last applied manifest.
pub const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Returns the cleaned-up text. JSON is converted to YAML.
pub fn clean(text: &str) -> String {
    let text = characters(text);
    let ends_a_line = text.ends_with('\n');
    let text = without_shell(&text);
    if let Some(objects) = json(&text) {
        let yaml =
            objects.into_iter().map(|object| manifest::to_yaml(&without_server_fields(object)));
        return yaml.collect::<Vec<_>>().join("---\n");
    }
    let mut out = without_cluster(&indented(&text));
    // Don't add a final newline, so the cursor ends up where a normal paste would leave it.
    if !ends_a_line && out.ends_with('\n') {
        out.pop();
    }
    out
}

/// Normalizes quotes, spaces and line endings.
fn characters(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    let mut before = '\n';
    while let Some(c) = chars.next() {
        let is_edge = |c: char| c.is_whitespace() || "[]{},:='\"".contains(c);
        // Inside a word, a curly quote is an apostrophe and is kept.
        let at_edge = is_edge(before) || chars.peek().is_none_or(|next| is_edge(*next));
        let plain = match c {
            '“' | '”' | '„' | '″' if at_edge => '"',
            '‘' | '’' | '‚' | '′' if at_edge => '\'',
            '\u{a0}' | '\u{2002}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => ' ',
            '\0' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => continue,
            other => other,
        };
        out.push(plain);
        before = plain;
    }
    out
}

/// Extracts the manifest from a heredoc, and drops shell command lines and Markdown code block markers.
fn without_shell(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let end_of = |line: &str| {
        let word = line.split_once("<<")?.1.trim_start_matches(['-', ' ']);
        let word = word.split([' ', '|', '>', ';']).next()?.trim_matches(['"', '\'', '\\']);
        (!word.is_empty()).then(|| word.to_owned())
    };
    let mut out: Vec<&str> = Vec::new();
    let mut end: Option<String> = None;
    for line in lines {
        // A shell prefixes continuation lines with `> `.
        let bare = if end.is_some() { line.strip_prefix("> ").unwrap_or(line) } else { line };
        if end.as_deref() == Some(bare.trim()) {
            end = None;
        } else if end.is_none() && is_shell(line) {
            end = end_of(line);
            if end.is_some() && out.iter().any(|line| !line.trim().is_empty()) {
                out.push("---");
            }
        } else {
            out.push(bare);
        }
    }
    let mut text = out.join("\n");
    text.push('\n');
    text
}

/// Returns whether `line` is a shell command, with or without a prompt, or a Markdown code block marker.
fn is_shell(line: &str) -> bool {
    let line = line.trim();
    let prompt = ["$ ", "% ", "❯ ", "PS> "].iter().any(|prompt| line.starts_with(prompt))
        || line.split_once("$ ").is_some_and(|(host, _)| host.contains('@') && !host.contains(' '));
    let commands = ["kubectl ", "k ", "cat <<", "cat >", "cat ", "oc "];
    let command = commands.iter().any(|command| line.starts_with(command)) && !line.contains(": ");
    prompt || command || line.starts_with("```")
}

/// Parses concatenated JSON objects, arrays or Lists. Returns `None` if `text` isn't JSON.
fn json(text: &str) -> Option<Vec<Json>> {
    let mut rest = text.trim();
    if !rest.starts_with(['{', '[']) {
        return None;
    }
    let mut objects = Vec::new();
    while !rest.is_empty() {
        let end = end_of_json(rest)?;
        match Json::parse(&rest.as_bytes()[..end]).ok()? {
            Json::Array(items) => objects.extend(items),
            list if list.get("kind").and_then(Json::as_str) == Some("List") => {
                objects.extend(list.get("items")?.items().iter().cloned());
            }
            one => objects.push(one),
        }
        rest = rest[end..].trim_start_matches(|c: char| c.is_whitespace() || c == ',' || c == '-');
    }
    Some(objects)
}

/// Returns the byte offset after the first JSON object or array in `text`.
fn end_of_json(text: &str) -> Option<usize> {
    let (mut depth, mut in_text, mut escaped) = (0_usize, false, false);
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = in_text,
            b'"' => in_text = !in_text,
            b'{' | b'[' if !in_text => depth += 1,
            b'}' | b']' if !in_text => depth = depth.checked_sub(1)?,
            _ => {}
        }
        if depth == 0 {
            return Some(at + 1);
        }
    }
    None
}

/// Removes the server-managed fields from an object.
pub fn without_server_fields(mut object: Json) -> Json {
    if is_live(
        object.get("metadata").into_iter().flat_map(|meta| meta.fields()).map(|(key, _)| &**key),
    ) {
        object.remove("status");
    }
    if let Some(meta) = object.get_mut("metadata") {
        for key in SERVER_MANAGED {
            meta.remove(key);
        }
        if let Some(annotations) = meta.get_mut("annotations") {
            annotations.remove(LAST_APPLIED);
            if annotations.fields().is_empty() {
                meta.remove("annotations");
            }
        }
    }
    object
}

/// Returns whether these `metadata` keys show that the object was exported from a cluster.
fn is_live<'a>(mut keys: impl Iterator<Item = &'a str>) -> bool {
    keys.any(|key| ["uid", "resourceVersion", "creationTimestamp"].contains(&key))
}

/// Replaces leading tabs with spaces, and removes the indentation common to all lines.
fn indented(text: &str) -> String {
    let spaced = text.lines().map(|line| {
        let inner = line.trim_start_matches([' ', '\t']);
        let tabs = line[..line.len() - inner.len()].replace('\t', "  ");
        if inner.is_empty() { String::new() } else { tabs + inner }
    });
    let lines: Vec<String> = spaced.collect();
    let depth = |line: &String| line.len() - line.trim_start().len();
    let all = lines.iter().filter(|line| !line.is_empty()).map(depth).min().unwrap_or(0);
    let out: String =
        lines.iter().map(|line| format!("{}\n", line.get(all..).unwrap_or(""))).collect();
    out.trim_start_matches('\n').to_owned()
}

/// Removes server-managed fields from `kubectl get -o yaml` output. Other text is unchanged.
fn without_cluster(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    fn first<'a>(line: &&'a str) -> Option<Level<'a>> {
        structure::levels(line).first().copied()
    }
    if !is_live(lines.iter().filter_map(first).filter_map(|level| level.key)) {
        return text.to_owned();
    }
    let mut out = String::new();
    let mut at = 0;
    while at < lines.len() {
        let level = first(&lines[at]).filter(|level| level.key.is_some());
        let end = match level {
            Some(level) if is_server_managed(&lines, at, level) => {
                end_of_value(&lines, at, level.indent)
            }
            _ => at,
        };
        if end == at {
            out.push_str(lines[at]);
            out.push('\n');
        }
        at = end.max(at + 1);
    }
    out
}

/// Returns whether the key on line `at` is server-managed, in a top-level object or in a List's
/// `items`.
fn is_server_managed(lines: &[&str], at: usize, level: Level) -> bool {
    let Some(key) = level.key else { return false };
    let path = structure::above(lines, at, level.indent);
    let path = path.strip_prefix(&["items"]).unwrap_or(&path);
    match path {
        [] => key == "status",
        ["metadata"] if key == "annotations" => {
            let value = &lines[at + 1..end_of_value(lines, at, level.indent)];
            let keys = value.iter().filter_map(|line| structure::levels(line).first().copied());
            let indent = keys.clone().map(|level| level.indent).min();
            let mut keys = keys.filter(|level| Some(level.indent) == indent);
            indent.is_some() && keys.all(|level| level.key == Some(LAST_APPLIED))
        }
        ["metadata"] => SERVER_MANAGED.contains(&key),
        ["metadata", "annotations"] => key == LAST_APPLIED,
        _ => false,
    }
}

/// Returns the index of the first line after the value of the key at line `at` and column `indent`.
fn end_of_value(lines: &[&str], at: usize, indent: usize) -> usize {
    let inner = |line: &&&str| {
        let depth = line.len() - line.trim_start().len();
        line.trim().is_empty()
            || depth > indent
            || (depth == indent && line.trim_start().starts_with("- "))
    };
    at + 1 + lines[at + 1..].iter().take_while(inner).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        assert_eq!(clean(text), want, "{text}");
    }

    const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n";

    #[test]
    fn clean_manifests_are_unchanged() {
        let text = "# don’t touch\nkind: ConfigMap\ndata:\n  a: \"it's\" # b\n";
        check(text, text);
        check(POD, POD);
    }
    #[test]
    fn no_final_newline_is_added() {
        check(POD.trim_end(), POD.trim_end());
        check("$ cat a.yaml\na: 1", "a: 1");
    }
    #[test]
    fn curly_quotes_and_odd_spaces_become_plain() {
        check("\u{feff}a: “b”\r\nc:\u{a0}‘d’\r\n", "a: \"b\"\nc: 'd'\n");
    }
    #[test]
    fn removes_tabs_and_common_indentation() {
        check("    a:\n    \tb: 1\n", "a:\n  b: 1\n");
    }
    #[test]
    fn removes_prompts_commands_and_markdown() {
        check(&format!("$ cat pod.yaml\n{POD}"), POD);
        check(&format!("```yaml\n{POD}```\n"), POD);
        check(&format!("me@host:~$ kubectl get pod web -o yaml\n{POD}"), POD);
    }
    #[test]
    fn extracts_heredoc_contents() {
        check(&format!("kubectl apply -f - <<EOF\n{POD}EOF\n"), POD);
        let shown = POD.lines().map(|line| format!("> {line}\n")).collect::<String>();
        check(
            &format!("$ cat <<'END' | kubectl apply -f -\n{shown}> END\n$ kubectl get pods\n"),
            POD,
        );
    }
    #[test]
    fn removes_server_managed_fields() {
        let live = "apiVersion: v1\nkind: Pod\nmetadata:\n  creationTimestamp: \"2026-01-01T00:00:00Z\"\n  \
            managedFields:\n  - manager: kubectl\n    operation: Update\n  name: web\n  uid: 1-2\nspec:\n  \
            nodeName: node-1\nstatus:\n  phase: Running\n";
        check(live, &format!("{POD}spec:\n  nodeName: node-1\n"));
    }
    #[test]
    fn removes_the_last_applied_annotation() {
        let live = |annotations: &str| {
            format!("metadata:\n  annotations:\n{annotations}  name: web\n  uid: x\n")
        };
        let last =
            "    kubectl.kubernetes.io/last-applied-configuration: |\n      {\"a\": \"b\"}\n";
        check(&live(last), "metadata:\n  name: web\n");
        let custom = "    own: x\n";
        check(
            &live(&format!("{last}{custom}")),
            &format!("metadata:\n  annotations:\n{custom}  name: web\n"),
        );
    }
    #[test]
    fn cleans_each_item_of_a_list() {
        let item = "- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: a\n    uid: x\n  status:\n    phase: Running\n";
        let want = "- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: a\n";
        check(
            &format!("apiVersion: v1\nitems:\n{item}{item}kind: List\n"),
            &format!("apiVersion: v1\nitems:\n{want}{want}kind: List\n"),
        );
    }
    #[test]
    fn objects_in_json_become_documents() {
        let one =
            r#"{"kind": "Pod", "metadata": {"name": "a", "uid": "x"}, "status": {"phase": "}"}}"#;
        let want = "kind: Pod\nmetadata:\n  name: a\n";
        check(one, want);
        check(&format!("{one}\n{one}"), &format!("{want}---\n{want}"));
        check(&format!(r#"{{"kind": "List", "items": [{one}]}}"#), want);
    }
}
