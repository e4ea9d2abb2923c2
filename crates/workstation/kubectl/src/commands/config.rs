//! `kubectl config`: views and edits the terminal's kubeconfig.
//!
//! Known deviations:
//! - A cluster entry connects to the running cluster, whatever its `server` is.

use api::Json;

use super::create::config::encoded;
use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, put};
use crate::text::output::{Format, document, templated};
use crate::text::tab::Tabs;

pub(crate) const COMMAND: Command = Command {
    name: "config",
    brief: "Modify kubeconfig files",
    usage: "kubectl config get-contexts|current-context|view|get-users|get-clusters\n\
            kubectl config set-context --current --namespace=NAMESPACE\n\
            kubectl config set-context NAME --user=USER [--namespace=NAMESPACE]\n\
            kubectl config use-context NAME\n\
            kubectl config set-credentials USER --token=TOKEN\n\
            kubectl config set|unset PATH [VALUE]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    switch("current"),
    switch("minify"),
    switch("raw"),
    switch("flatten"),
    switch("merge"),
    switch("no-headers"),
    switch("embed-certs"),
    switch("set-raw-bytes"),
    text("username"),
    text("password"),
    text("output").short('o'),
    text("template"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let Some((sub, names)) = args.words.split_first() else {
        return super::help::of(cx, &COMMAND, &[]);
    };
    let name = names.first().map(String::as_str);
    let file = cx.home.path().to_owned();
    let message = match sub.as_str() {
        "current-context" if cx.home.context().is_empty() => {
            return fail("current-context is not set");
        }
        "current-context" => format!("{}\n", cx.home.context()),
        "get-contexts" => contexts(cx, args, names)?,
        "get-clusters" | "get-users" => {
            let list = cx.home.config.list(&sub["get-".len()..]);
            let names = list.iter().map(|entry| format!("{}\n", entry.text("name")));
            ["NAME\n".to_string()].into_iter().chain(names).collect()
        }
        "view" => view(cx, args)?,
        "use-context" | "use" => {
            let Some(name) = name else { return fail("exactly one context name is required") };
            if cx.home.named("contexts", name).is_none() {
                return fail(format!("no context exists with the name: \"{name}\""));
            }
            cx.home.config.set("current-context", name);
            format!("Switched to context \"{name}\".\n")
        }
        "set-context" => {
            let current = cx.home.context().to_string();
            let name = match (name, args.is("current")) {
                (Some(name), false) => name.to_string(),
                (None, true) => current,
                _ => return fail("Unexpected args: specify a context name or --current"),
            };
            let fields = ["cluster", "user", "namespace"].map(|flag| (flag, flag));
            let word = if change(cx, args, "contexts", "context", &name, &fields) {
                "modified"
            } else {
                "created"
            };
            format!("Context \"{name}\" {word}.\n")
        }
        "set-credentials" | "set-cluster" => {
            let Some(name) = name else { return fail("you must specify a name") };
            let (list, key, word, fields): (_, _, _, &[(&str, &str)]) = match sub.as_str() {
                "set-cluster" => ("clusters", "cluster", "Cluster", CLUSTER_FIELDS),
                _ => ("users", "user", "User", USER_FIELDS),
            };
            change(cx, args, list, key, name, fields);
            if key == "cluster" && args.has("insecure-skip-tls-verify") {
                let cluster = cx.home.named_mut(list, key, name).0.entry(key);
                cluster.set("insecure-skip-tls-verify", args.is("insecure-skip-tls-verify"));
            }
            if args.is("embed-certs") {
                embed(cx, list, key, name)?;
            }
            format!("{word} \"{name}\" set.\n")
        }
        "delete-context" | "delete-user" | "delete-cluster" => {
            let what = &sub["delete-".len()..];
            let name = name.unwrap_or("");
            let list = cx.home.config.entry(&format!("{what}s")).as_array_mut();
            let Some(entries) =
                list.filter(|list| list.iter().any(|entry| entry.text("name") == name))
            else {
                return fail(format!("cannot delete {what} {name}, not in {file}"));
            };
            entries.retain(|entry| entry.text("name") != name);
            if what == "context" && cx.home.context() == name {
                cx.eprint(
                    "warning: this removed your active context, use \"kubectl config use-context\" to \
                     select a different one\n",
                );
            }
            format!("deleted {what} {name} from {file}\n")
        }
        "rename-context" => rename(cx, names)?,
        "set" | "unset" => property(cx, args, sub, names)?,
        other => return fail(format!("unknown command \"{other}\" for \"kubectl config\"")),
    };
    cx.home.save(cx.server)?;
    cx.print(&message);
    Ok(Outcome::Done)
}

const CLUSTER_FIELDS: &[(&str, &str)] =
    &[("server", "server"), ("certificate-authority", "certificate-authority")];

const USER_FIELDS: &[(&str, &str)] = &[
    ("token", "token"),
    ("username", "username"),
    ("password", "password"),
    ("client-certificate", "client-certificate"),
    ("client-key", "client-key"),
];

/// Updates a kubeconfig entry from flags. Returns whether the entry already existed.
fn change(
    cx: &mut Cx<'_>,
    args: &Args,
    list: &str,
    key: &str,
    name: &str,
    fields: &[(&str, &str)],
) -> bool {
    let (entry, was_there) = cx.home.named_mut(list, key, name);
    for (flag, field) in fields {
        match args.text(flag) {
            Some("") => drop(entry.entry(key).remove(field)),
            Some(value) => entry.entry(key).set(*field, value),
            None => {}
        }
    }
    was_there
}

/// Embeds the certificate and key files of a user or cluster in the kubeconfig.
fn embed(cx: &mut Cx<'_>, list: &str, key: &str, name: &str) -> Result<()> {
    for field in ["client-certificate", "client-key", "certificate-authority"] {
        let path = cx.home.named_mut(list, key, name).0.look(key).text(field).to_string();
        if path.is_empty() {
            continue;
        }
        let Some(text) = cx.server.file(&path) else {
            return fail(format!(
                "could not read {field} data from {path}: no such file or directory"
            ));
        };
        let entry = cx.home.named_mut(list, key, name).0.entry(key);
        entry.remove(field);
        entry.set(format!("{field}-data"), encoded(&text));
    }
    Ok(())
}

fn contexts(cx: &Cx<'_>, args: &Args, names: &[String]) -> Result<String> {
    if let Some(name) = names.iter().find(|name| cx.home.named("contexts", name).is_none()) {
        return fail(format!("context {name} not found"));
    }
    let wanted =
        |entry: &&Json| names.is_empty() || names.iter().any(|name| name == entry.text("name"));
    let entries = cx.home.config.list("contexts").iter().filter(wanted);
    if args.text("output") == Some("name") {
        return Ok(entries.map(|entry| format!("{}\n", entry.text("name"))).collect());
    }
    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str("CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n");
    }
    for entry in entries {
        let name = entry.text("name");
        let cells = ["cluster", "user", "namespace"].map(|key| entry.look("context").text(key));
        let mark = if name == cx.home.context() { "*" } else { "" };
        text.push_str(&format!("{mark}\t{name}\t{}\n", cells.join("\t")));
    }
    Ok(Tabs::get().align(&text))
}

fn view(cx: &Cx<'_>, args: &Args) -> Result<String> {
    let mut config = cx.home.shown(args.is("raw") || args.is("flatten"));
    if args.is("minify") {
        let current = cx.home.context().to_string();
        let context = cx.home.named("contexts", &current).cloned().unwrap_or_default();
        for (list, name) in [
            ("contexts", current.as_str()),
            ("clusters", context.text("context.cluster")),
            ("users", context.text("context.user")),
        ] {
            let entries = config.entry(list).as_array_mut();
            entries
                .into_iter()
                .for_each(|entries| entries.retain(|entry| entry.text("name") == name));
        }
    }
    match Format::of(args)? {
        Format::Json => Ok(document(&config, false)),
        Format::JsonPath(template) => match template.print(&config) {
            Ok(text) => Ok(text),
            Err(why) => fail(format!("error executing jsonpath: {why}")),
        },
        Format::GoTemplate(template) => templated(&template, &config),
        _ => Ok(document(&config, true)),
    }
}

fn rename(cx: &mut Cx<'_>, names: &[String]) -> Result<String> {
    let file = cx.home.path();
    let [old, new] = names else {
        return fail("two arguments are required: the old and the new name");
    };
    if cx.home.named("contexts", old).is_none() {
        return fail(format!("cannot rename the context \"{old}\", it's not in {file}"));
    }
    if cx.home.named("contexts", new).is_some() {
        return fail(format!(
            "cannot rename the context \"{old}\", the context \"{new}\" already exists in {file}"
        ));
    }
    cx.home.named_mut("contexts", "context", old).0.set("name", new.as_str());
    if cx.home.context() == old {
        cx.home.config.set("current-context", new.as_str());
    }
    Ok(format!("Context \"{old}\" renamed to \"{new}\".\n"))
}

/// Implements `config set` and `config unset` for a path such as `contexts.NAME.namespace`.
fn property(cx: &mut Cx<'_>, args: &Args, sub: &str, names: &[String]) -> Result<String> {
    let (path, value) = match names {
        [path, value] if sub == "set" => (path, Some(value)),
        [path] if sub == "unset" => (path, None),
        _ => return fail("Unexpected args: a property, and a value to set"),
    };
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    let key = match first {
        "contexts" => "context",
        "users" => "user",
        "clusters" => "cluster",
        _ if rest.is_empty() => {
            cx.home.config.set(first, value.map_or("", String::as_str));
            return Ok(format!("Property \"{path}\" {sub}.\n"));
        }
        _ => return fail(format!("unable to parse path \"{path}\" at \"{first}\"")),
    };
    // An entry's name may contain dots, but the field after it can't.
    let (name, field) = match (cx.home.named(first, rest), rest.rsplit_once('.')) {
        (None, Some((name, field))) => (name, field),
        _ => (rest, ""),
    };
    match (value, field) {
        (Some(value), field) if !field.is_empty() => {
            let is_raw = args.is("set-raw-bytes") && field.ends_with("-data");
            let value = if is_raw { encoded(value) } else { value.as_str().into() };
            put(cx.home.named_mut(first, key, name).0, &format!("{key}.{field}"), value);
        }
        (None, "") => {
            let entries = cx.home.config.entry(first).as_array_mut();
            entries
                .into_iter()
                .for_each(|entries| entries.retain(|entry| entry.text("name") != name));
        }
        (None, field) => drop(cx.home.named_mut(first, key, name).0.entry(key).remove(field)),
        _ => return fail(format!("unable to set \"{path}\" as a whole")),
    }
    Ok(format!("Property \"{path}\" {sub}.\n"))
}
