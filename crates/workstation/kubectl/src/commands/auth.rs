//! `kubectl auth can-i` and `auth whoami`.

use api::Json;

use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, object, put, scalar};
use crate::resource;
use crate::text::output::{self, Format};
use crate::text::tab::Tabs;

pub(crate) const COMMAND: Command = Command {
    name: "auth",
    brief: "Inspect authorization",
    usage: "kubectl auth can-i VERB TYPE[/NAME] | NONRESOURCEURL [--as=USER]\nkubectl auth can-i --list\nkubectl auth whoami",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    switch("all-namespaces").short('A'),
    switch("quiet").short('q'),
    switch("list"),
    switch("no-headers"),
    text("subresource"),
    text("output").short('o'),
    text("template"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    match args.words.first().map(String::as_str) {
        Some("can-i") => can_i(cx, args),
        Some("whoami") => whoami(cx, &Format::of(args)?),
        None => super::help::of(cx, &COMMAND, &[]),
        Some(other) => fail(format!("unknown command \"{other}\" for \"kubectl auth\"")),
    }
}

/// The known verbs for resource requests.
pub(super) const VERBS: [&str; 16] = [
    "*",
    "approve",
    "attest",
    "bind",
    "create",
    "delete",
    "deletecollection",
    "escalate",
    "get",
    "impersonate",
    "list",
    "patch",
    "sign",
    "update",
    "use",
    "watch",
];

fn can_i(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.is("list") {
        return list(cx, args);
    }
    let [_, verb, subject, names @ ..] = args.words.as_slice() else {
        return fail(
            "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
        );
    };

    let mut review = object([
        ("apiVersion", "authorization.k8s.io/v1".into()),
        ("kind", "SelfSubjectAccessReview".into()),
    ]);
    if subject.starts_with('/') {
        put(&mut review, "spec.nonResourceAttributes.path", subject.as_str());
        put(&mut review, "spec.nonResourceAttributes.verb", verb.as_str());
    } else {
        let (resource, name) = subject.split_once('/').unwrap_or((subject, ""));
        let name = names.first().map_or(name, String::as_str);
        let attributes = resource_attributes(cx, args, verb, resource, name);
        put(&mut review, "spec.resourceAttributes", attributes);
    }

    let answer = cx.post("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", &review)?;
    let allowed = answer.is("status.allowed");

    if !args.is("quiet") {
        let mut text = if allowed { "yes" } else { "no" }.to_string();
        if !allowed && !answer.text("status.reason").is_empty() {
            text.push_str(&format!(" - {}", answer.text("status.reason")));
        }
        cx.print(&format!("{text}\n"));
    }
    if allowed { Ok(Outcome::Done) } else { Err(Failure::Code(1)) }
}

/// Builds the `resourceAttributes` of an access review. An unknown verb or resource is only a
/// warning, because an RBAC rule may name anything.
fn resource_attributes(cx: &mut Cx<'_>, args: &Args, verb: &str, word: &str, name: &str) -> Json {
    let mut attributes = object([("verb", verb.into())]);
    match resource::kind_of(cx, word) {
        Ok(kind) => {
            attributes.set("group", kind.group);
            attributes.set("resource", kind.plural);
            if !kind.namespaced {
                let group = match kind.group {
                    "" => String::new(),
                    group => format!(" in group '{group}'"),
                };
                warn(cx, &format!("resource '{}' is not namespace scoped{group}", kind.plural));
            }
        }
        Err(_) if word == "*" => attributes.set("resource", "*"),
        Err(_) => {
            let resource = match word.split_once('.') {
                Some((kind, group)) => format!("'{kind}' in group '{group}'"),
                None => format!("'{word}'"),
            };
            warn(cx, &format!("the server doesn't have a resource type {resource}"));
            attributes.set("resource", word);
        }
    }
    if !VERBS.contains(&verb) {
        warn(cx, &format!("verb '{verb}' is not a known verb"));
    }

    if !args.is("all-namespaces") {
        attributes.set("namespace", cx.place.namespace.clone());
    }
    if !name.is_empty() {
        attributes.set("name", name);
    }
    if let Some(subresource) = args.text("subresource") {
        attributes.set("subresource", subresource);
    }
    attributes
}

/// Prints a warning followed by an empty line, as `can-i` does upstream.
fn warn(cx: &mut Cx<'_>, text: &str) {
    cx.warn(text);
    cx.eprint("\n");
}

/// Implements `auth can-i --list`.
fn list(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let mut review = object([
        ("apiVersion", "authorization.k8s.io/v1".into()),
        ("kind", "SelfSubjectRulesReview".into()),
    ]);
    put(&mut review, "spec.namespace", cx.place.namespace.clone());
    let answer = cx.post("/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", &review)?;

    if answer.is("status.incomplete") {
        cx.warn("the list may be incomplete");
    }

    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str("Resources\tNon-Resource URLs\tResource Names\tVerbs\n");
    }

    let rules = [answer.list("status.resourceRules"), answer.list("status.nonResourceRules")];
    text.extend(crate::describe::rules(&rules.concat()).into_iter().map(|line| line + "\n"));
    cx.print(&Tabs::get().align(&text));
    Ok(Outcome::Done)
}

fn whoami(cx: &mut Cx<'_>, format: &Format) -> Result<Outcome> {
    let review = object([
        ("apiVersion", "authentication.k8s.io/v1".into()),
        ("kind", "SelfSubjectReview".into()),
        ("status", object([("userInfo", Json::object())])),
    ]);
    let answer = cx.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", &review)?;

    if !format.is_table() {
        cx.print(&output::changed(format, &answer, "")?);
        return Ok(Outcome::Done);
    }

    let user = answer.look("status.userInfo");
    let mut text = String::from("ATTRIBUTE\tVALUE\n");
    text.push_str(&format!("Username\t{}\n", user.text("username")));
    if user.has("uid") {
        text.push_str(&format!("UID\t{}\n", user.text("uid")));
    }
    let groups: Vec<String> = user.list("groups").iter().map(scalar).collect();
    if !groups.is_empty() {
        text.push_str(&format!("Groups\t[{}]\n", groups.join(" ")));
    }
    for (key, values) in user.look("extra").fields() {
        let values: Vec<String> = values.items().iter().map(scalar).collect();
        text.push_str(&format!("Extra: {key}\t[{}]\n", values.join(" ")));
    }

    cx.print(&Tabs::get().align(&text));
    Ok(Outcome::Done)
}
