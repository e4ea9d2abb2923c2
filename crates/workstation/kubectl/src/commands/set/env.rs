//! `kubectl set env`: sets environment variables individually or from a ConfigMap or Secret.
//!
//! Known deviations:
//! - `--resolve` doesn't resolve `resourceFieldRef`.

use api::{Json, names};

use super::{Wording, containers, each, fits, in_pod_spec};
use crate::commands::{Outcome, scale};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::home::decoded;
use crate::json_ext::{JsonExt, object, scalar};
use crate::resource;

pub(super) fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let is_change = |word: &str| word.find('=').is_some_and(|at| at > 0) || word.ends_with('-');
    let at = args.words.iter().position(|word| is_change(word)).unwrap_or(args.words.len());
    let (named, changes) = args.words.split_at(at);
    if !changes.iter().all(|word| is_change(word)) {
        return fail(format!(
            "all resources must be specified before environment changes: {}",
            args.words.join(" ")
        ));
    }
    if args.is("list") && args.has("output") {
        return fail("--list and --output may not be specified together");
    }
    if args.has("keys") && !args.has("from") {
        return fail("when specifying --keys, a configmap or secret must be provided with --from");
    }
    let changes = args.all("env").into_iter().chain(changes.iter().map(String::as_str));
    let (mut sets, removes) = read(args, changes)?;
    if let Some(from) = args.text("from").filter(|from| !from.is_empty()) {
        sets.extend(keys_of(cx, args, from)?);
    }
    let prefix = args.text("prefix").unwrap_or("");
    for variable in &mut sets {
        let name = format!("{prefix}{}", variable.text("name"));
        variable.set("name", name);
    }
    let args = args.with_words(named.to_vec());
    let words = Wording {
        done: "env updated",
        refused: "failed to patch env update to pod template:",
        always: false,
    };
    let pattern = args.text("containers").unwrap_or("*");
    each(cx, &args, &words, &|cx, kind, object, failures| {
        let whole = object.clone();
        in_pod_spec(kind, object, failures, |spec, _| {
            let found = containers(spec, pattern);
            let of = (kind.kind, whole.text("metadata.name"));
            if found.is_empty() {
                let (kind, name) = of;
                let text =
                    format!("{kind}/{name} does not have any containers matching {pattern:?}");
                cx.warn(&text);
            }
            for container in found {
                let changed = changed(container.list("env"), &sets, &removes);
                if args.is("list") {
                    let (kind, name) = of;
                    cx.print(&format!("# {kind} {name}, container {}\n", container.text("name")));
                    list(cx, &changed, args.is("resolve").then_some(&whole));
                } else if changed != container.list("env") {
                    container.set("env", Json::Array(changed));
                }
            }
        });
    })
}

/// Parses `KEY=VALUE` and `KEY-` into variables to set and remove. `-` reads them from stdin.
fn read<'a>(
    args: &Args,
    changes: impl Iterator<Item = &'a str>,
) -> Result<(Vec<Json>, Vec<&'a str>)> {
    let variable = |key: &str, value: &str| object([("name", key.into()), ("value", value.into())]);
    let (mut sets, mut removes) = (Vec::new(), Vec::new());
    for change in changes {
        match change.split_once('=') {
            _ if change == "-" => {
                let text = args.stdin.as_deref().unwrap_or("");
                let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
                let pairs = lines.filter_map(|line| line.split_once('='));
                sets.extend(pairs.map(|(key, value)| variable(key, value)));
            }
            Some((key, value)) => {
                let complaints = names::env_var_name(key);
                if !complaints.is_empty() {
                    let why = complaints.join(";");
                    return fail(format!("{key:?} is not a valid key name: {why}"));
                }
                sets.push(variable(key, value));
            }
            None => match change.strip_suffix('-') {
                Some(key) => removes.push(key),
                None => return fail(format!("unknown environment variable: {change}")),
            },
        }
    }
    if sets.iter().any(|set| removes.contains(&set.text("name"))) {
        return fail(
            "can not both modify and remove the same environment variable in the same command",
        );
    }
    Ok((sets, removes))
}

/// Returns a variable for each selected key of the `--from` ConfigMap or Secret.
fn keys_of(cx: &mut Cx<'_>, args: &Args, from: &str) -> Result<Vec<Json>> {
    let wanted: Vec<&str> = args.all("keys").iter().flat_map(|list| list.split(',')).collect();
    let only = args.with_words(vec![from.into()]);
    let mut variables = Vec::new();
    for target in scale::named(cx, &only)? {
        let field = match target.kind.kind {
            "Secret" => "secretKeyRef",
            "ConfigMap" => "configMapKeyRef",
            _ => return fail("unsupported resource specified in --from"),
        };
        let name = target.name.as_deref().unwrap_or("");
        let source = cx.get(&resource::path(&target.kind, &cx.place.namespace, name)?)?;
        for (key, _) in source.map("data") {
            if !wanted.is_empty() && !wanted.contains(&key) {
                continue;
            }
            let clean =
                |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_uppercase() } else { '_' };
            let variable: String = key.chars().map(clean).collect();
            if variable != key {
                cx.warn(&format!("key {key} transferred to {variable}"));
            }
            let reference = object([("key", key.into()), ("name", name.into())]);
            variables.push(object([
                ("name", variable.into()),
                ("valueFrom", object([(field, reference)])),
            ]));
        }
    }
    Ok(variables)
}

/// Returns a container's updated variables. Existing ones keep their position, and new ones are
/// appended.
fn changed(now: &[Json], sets: &[Json], removes: &[&str]) -> Vec<Json> {
    let mut all: Vec<Json> = Vec::new();
    let has = |all: &[Json], name: &str| all.iter().any(|existing| existing.text("name") == name);
    for existing in now.iter().filter(|existing| !removes.contains(&existing.text("name"))) {
        let new = sets.iter().find(|new| new.text("name") == existing.text("name"));
        if new.is_none() || !has(&all, existing.text("name")) {
            all.push(new.unwrap_or(existing).clone());
        }
    }
    for new in sets {
        if !has(&all, new.text("name")) {
            all.push(new.clone());
        }
    }
    all
}

/// Prints variables. If `of` gives the object that they belong to, references are resolved.
fn list(cx: &mut Cx<'_>, variables: &[Json], of: Option<&Json>) {
    let mut missing: Vec<(String, Vec<&str>)> = Vec::new();
    for variable in variables {
        let name = variable.text("name");
        let Some(from) = variable.get("valueFrom") else {
            cx.print(&format!("{name}={}\n", scalar(variable.look("value"))));
            continue;
        };
        match of.map(|of| value(cx, from, of)) {
            Some(Ok(value)) => cx.print(&format!("{name}={value}\n")),
            looked => {
                cx.print(&format!("# {name} from {}\n", source(from)));
                if let Some(Err(why)) = looked {
                    match missing.iter_mut().find(|(known, _)| *known == why) {
                        Some((_, names)) => names.push(name),
                        None => missing.push((why, vec![name])),
                    }
                }
            }
        }
    }
    base::sort::by(&mut missing, |a, b| a.1.cmp(&b.1));
    for (why, names) in missing {
        cx.eprint(&format!("error retrieving reference for {}: {why}\n", names.join(", ")));
    }
}

/// Resolves a `valueFrom` reference.
fn value(cx: &mut Cx<'_>, from: &Json, of: &Json) -> std::result::Result<String, String> {
    for (field, kind, words) in
        [("secretKeyRef", "secrets", "secret"), ("configMapKeyRef", "configmaps", "config map")]
    {
        let Some(from) = from.get(field) else { continue };
        let (name, key) = (from.text("name"), from.text("key"));
        let path = resource::path(&resource::known(kind), &cx.place.namespace, name);
        let source = path.and_then(|path| cx.get(&path)).map_err(|failure| failure.message())?;
        let text = source.look("data").get(key).and_then(Json::as_str);
        let text = text.ok_or_else(|| format!("key {key} not found in {words} {name}"))?;
        return Ok(if field == "secretKeyRef" { decoded(text) } else { text.into() });
    }
    let path = from.text("fieldRef.fieldPath");
    match path {
        "metadata.name" | "metadata.namespace" | "metadata.uid" => Ok(of.text(path).into()),
        _ => {
            let entry = path.strip_suffix("']").and_then(|path| path.split_once("['"));
            match entry.filter(|(map, _)| fits(map, "metadata.*")) {
                Some((map, key)) => Ok(of.look(map).get(key).map(scalar).unwrap_or_default()),
                None => Err(format!("unsupported fieldPath: {path}")),
            }
        }
    }
}

/// Describes a `valueFrom` reference.
fn source(from: &Json) -> String {
    let describe_key_ref = |kind: &str, what: &str| {
        let from = from.look(kind);
        format!("{what} {}, key {}", from.text("name"), from.text("key"))
    };
    let resource = from.look("resourceFieldRef");
    if from.has("fieldRef") {
        format!("field path {}", from.text("fieldRef.fieldPath"))
    } else if from.has("secretKeyRef") {
        describe_key_ref("secretKeyRef", "secret")
    } else if from.has("configMapKeyRef") {
        describe_key_ref("configMapKeyRef", "configmap")
    } else if resource.has("containerName") {
        format!("resource field {}/{}", resource.text("containerName"), resource.text("resource"))
    } else {
        format!("resource field {}", resource.text("resource"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(now: &str, sets: &str, removes: &str, want: &str) {
        let variables = |text: &str| -> Vec<Json> {
            let pairs = text.split_whitespace().filter_map(|pair| pair.split_once('='));
            pairs.map(|(k, v)| object([("name", k.into()), ("value", v.into())])).collect()
        };
        let removes: Vec<&str> = removes.split_whitespace().collect();
        let all = changed(&variables(now), &variables(sets), &removes);
        let all: Vec<String> = all
            .iter()
            .map(|variable| format!("{}={}", variable.text("name"), variable.text("value")))
            .collect();
        assert_eq!(all.join(" "), want, "{now} + {sets} - {removes:?}");
    }

    #[test]
    fn variables_keep_their_order() {
        check("A=1 B=2", "C=3", "", "A=1 B=2 C=3");
        check("A=1 B=2", "A=3 A=4", "", "A=3 B=2");
        check("A=1 B=2", "C=3", "A", "B=2 C=3");
    }
}
