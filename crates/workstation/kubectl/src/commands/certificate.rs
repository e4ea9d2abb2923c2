//! `kubectl certificate`: approves or denies CertificateSigningRequests.

use api::Json;

use super::{Command, Outcome, get};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::resource;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "certificate",
    brief: "Modify certificate resources",
    usage: "kubectl certificate approve|deny NAME...",
    flags: &[
        text("filename").short('f'),
        text("output").short('o'),
        text("template"),
        switch("force"),
    ],
    run,
};

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let Some((sub, names)) = args.words.split_first() else {
        return super::help::of(cx, &COMMAND, &[]);
    };
    let (condition, reason, done) = match sub.as_str() {
        "approve" => ("Approved", "KubectlApprove", "approved"),
        "deny" => ("Denied", "KubectlDeny", "denied"),
        other => return fail(format!("unknown command \"{other}\" for \"kubectl certificate\"")),
    };
    let format = Format::of(args)?;
    let mut names: Vec<String> =
        names.iter().map(|name| name.rsplit('/').next().unwrap_or(name).to_string()).collect();
    if args.has_files() {
        let (loaded, failures) = crate::load::load(cx, args)?;
        if let Some(failure) = failures.into_iter().next() {
            return Err(failure);
        }
        names.extend(loaded.into_iter().map(|manifest| manifest.name));
    }
    if names.is_empty() {
        return fail("one or more CSRs must be specified as <name> or -f <filename>");
    }
    let kind = resource::known("certificatesigningrequests");
    let mut failures = Vec::new();
    for name in &names {
        match decide(cx, args, &resource::path(&kind, "", name)?, (condition, reason)) {
            Ok(request) => {
                let text = output::changed(&format, &request, done)?;
                cx.print(&text);
            }
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// Adds the Approved or Denied condition to a request, unless it already has it.
fn decide(cx: &mut Cx<'_>, args: &Args, path: &str, what: (&str, &str)) -> Result<Json> {
    let (condition, reason) = what;
    let mut request = cx.get(path)?;
    let known = request.list("status.conditions").iter();
    if { known }.any(|known| known.text("type") == condition) && !args.is("force") {
        return Ok(request);
    }
    let verb = if condition == "Approved" { "approve" } else { "deny" };
    let new = object([
        ("type", condition.into()),
        ("status", "True".into()),
        ("reason", reason.into()),
        (
            "message",
            format!("This CSR was {} by kubectl certificate {verb}.", condition.to_lowercase())
                .into(),
        ),
    ]);
    let conditions = request.entry("status").entry("conditions");
    match conditions.as_array_mut() {
        Some(all) => all.push(new),
        None => *conditions = Json::Array(vec![new]),
    }
    cx.put(&format!("{path}/approval"), &request)
}
