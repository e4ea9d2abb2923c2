//! `kubectl set env`: sets environment variables individually or from a ConfigMap or Secret.
//!
//! Known deviations:
//! - `--resolve` doesn't resolve `resourceFieldRef`.

use api::{Json, names};

use super::{Wording, containers, each, in_pod_spec, matches_pattern};
use crate::commands::{Outcome, scale};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::home::decoded;
use crate::json_ext::{JsonExt, object, scalar};
use crate::resource;

pub(super) fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let is_change =
        |word: &str| word.find('=').is_some_and(|index| index > 0) || word.ends_with('-');
    let index = args.words.iter().position(|word| is_change(word)).unwrap_or(args.words.len());
    let (resources, changes) = args.words.split_at(index);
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
    let mut changes = EnvChanges::parse(args, changes)?;
    if let Some(from) = args.text("from").filter(|from| !from.is_empty()) {
        changes.sets.extend(keys_of(cx, args, from)?);
    }
    let prefix = args.text("prefix").unwrap_or("");
    for variable in &mut changes.sets {
        let name = format!("{prefix}{}", variable.text("name"));
        variable.set("name", name);
    }

    let args = args.with_words(resources.to_vec());
    let wording = Wording {
        done: "env updated",
        refused: "failed to patch env update to pod template:",
        always: false,
    };
    each(cx, &args, &wording, &|cx, kind, object, failures| {
        let owner = object.clone();
        in_pod_spec(kind, object, failures, |spec, _| {
            changes.apply(cx, &args, kind.kind, &owner, spec);
        });
    })
}

/// The variables to set and the names of those to remove.
#[derive(Default)]
struct EnvChanges<'a> {
    sets: Vec<Json>,
    removes: Vec<&'a str>,
}

impl<'a> EnvChanges<'a> {
    /// Parses `KEY=VALUE` and `KEY-` arguments. `-` reads `KEY=VALUE` lines from stdin.
    fn parse(args: &Args, words: impl Iterator<Item = &'a str>) -> Result<Self> {
        let variable =
            |key: &str, value: &str| object([("name", key.into()), ("value", value.into())]);
        let mut changes = EnvChanges::default();
        for word in words {
            if word == "-" {
                let text = args.stdin.as_deref().unwrap_or("");
                let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
                let pairs = lines.filter_map(|line| line.split_once('='));
                changes.sets.extend(pairs.map(|(key, value)| variable(key, value)));
            } else if let Some((key, value)) = word.split_once('=') {
                let errors = names::env_var_name(key);
                if !errors.is_empty() {
                    return fail(format!("{key:?} is not a valid key name: {}", errors.join(";")));
                }
                changes.sets.push(variable(key, value));
            } else if let Some(key) = word.strip_suffix('-') {
                changes.removes.push(key);
            } else {
                return fail(format!("unknown environment variable: {word}"));
            }
        }

        if changes.sets.iter().any(|set| changes.removes.contains(&set.text("name"))) {
            return fail(
                "can not both modify and remove the same environment variable in the same command",
            );
        }
        Ok(changes)
    }

    /// Updates the selected containers in `owner`'s Pod spec. With `--list`, only prints the result.
    fn apply(&self, cx: &mut Cx<'_>, args: &Args, kind: &str, owner: &Json, spec: &mut Json) {
        let name = owner.text("metadata.name");
        let pattern = args.text("containers").unwrap_or("*");
        let matching = containers(spec, pattern);
        if matching.is_empty() {
            cx.warn(&format!("{kind}/{name} does not have any containers matching {pattern:?}"));
        }

        for container in matching {
            let variables = changed(container.list("env"), &self.sets, &self.removes);
            if args.is("list") {
                cx.print(&format!("# {kind} {name}, container {}\n", container.text("name")));
                list(cx, &variables, args.is("resolve").then_some(owner));
            } else if variables != container.list("env") {
                container.set("env", Json::Array(variables));
            }
        }
    }
}

/// Returns a variable for each selected key of the `--from` ConfigMap or Secret.
fn keys_of(cx: &mut Cx<'_>, args: &Args, from: &str) -> Result<Vec<Json>> {
    let wanted: Vec<&str> = args.all("keys").iter().flat_map(|list| list.split(',')).collect();
    let source_args = args.with_words(vec![from.into()]);

    let mut variables = Vec::new();
    for target in scale::named(cx, &source_args)? {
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

            let to_variable_char =
                |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_uppercase() } else { '_' };
            let variable: String = key.chars().map(to_variable_char).collect();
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
fn changed(current: &[Json], sets: &[Json], removes: &[&str]) -> Vec<Json> {
    let mut variables: Vec<Json> = Vec::new();
    let has = |variables: &[Json], name: &str| {
        variables.iter().any(|existing| existing.text("name") == name)
    };
    for existing in current.iter().filter(|existing| !removes.contains(&existing.text("name"))) {
        let update = sets.iter().find(|update| update.text("name") == existing.text("name"));
        if update.is_none() || !has(&variables, existing.text("name")) {
            variables.push(update.unwrap_or(existing).clone());
        }
    }

    for update in sets {
        if !has(&variables, update.text("name")) {
            variables.push(update.clone());
        }
    }
    variables
}

/// Prints variables. If `owner` gives the object that they belong to, references are resolved.
fn list(cx: &mut Cx<'_>, variables: &[Json], owner: Option<&Json>) {
    let mut missing: Vec<(String, Vec<&str>)> = Vec::new();
    for variable in variables {
        let name = variable.text("name");
        let Some(from) = variable.get("valueFrom") else {
            cx.print(&format!("{name}={}\n", scalar(variable.look("value"))));
            continue;
        };
        match owner.map(|owner| value(cx, from, owner)) {
            Some(Ok(value)) => cx.print(&format!("{name}={value}\n")),
            lookup => {
                cx.print(&format!("# {name} from {}\n", source(from)));
                if let Some(Err(error)) = lookup {
                    match missing.iter_mut().find(|(known, _)| *known == error) {
                        Some((_, names)) => names.push(name),
                        None => missing.push((error, vec![name])),
                    }
                }
            }
        }
    }

    base::sort::by(&mut missing, |a, b| a.1.cmp(&b.1));
    for (error, names) in missing {
        cx.eprint(&format!("error retrieving reference for {}: {error}\n", names.join(", ")));
    }
}

/// Resolves a `valueFrom` reference.
fn value(cx: &mut Cx<'_>, from: &Json, owner: &Json) -> std::result::Result<String, String> {
    for (field, kind, noun) in
        [("secretKeyRef", "secrets", "secret"), ("configMapKeyRef", "configmaps", "config map")]
    {
        let Some(from) = from.get(field) else { continue };
        let name = from.text("name");
        let key = from.text("key");
        let path = resource::path(&resource::known(kind), &cx.place.namespace, name);
        let source = path.and_then(|path| cx.get(&path)).map_err(|failure| failure.message())?;
        let text = source.look("data").get(key).and_then(Json::as_str);
        let text = text.ok_or_else(|| format!("key {key} not found in {noun} {name}"))?;
        return Ok(if field == "secretKeyRef" { decoded(text) } else { text.into() });
    }

    let path = from.text("fieldRef.fieldPath");
    match path {
        "metadata.name" | "metadata.namespace" | "metadata.uid" => Ok(owner.text(path).into()),
        _ => {
            let entry = path.strip_suffix("']").and_then(|path| path.split_once("['"));
            match entry.filter(|(map, _)| matches_pattern(map, "metadata.*")) {
                Some((map, key)) => Ok(owner.look(map).get(key).map(scalar).unwrap_or_default()),
                None => Err(format!("unsupported fieldPath: {path}")),
            }
        }
    }
}

/// Describes a `valueFrom` reference.
fn source(from: &Json) -> String {
    let describe_key_ref = |kind: &str, noun: &str| {
        let from = from.look(kind);
        format!("{noun} {}, key {}", from.text("name"), from.text("key"))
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
