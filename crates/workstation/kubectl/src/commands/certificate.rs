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

/// What `approve` or `deny` records in a request.
struct Decision {
    /// The type of the condition.
    condition: &'static str,
    reason: &'static str,
    verb: &'static str,
    past_tense: &'static str,
}

const APPROVE: Decision = Decision {
    condition: "Approved",
    reason: "KubectlApprove",
    verb: "approve",
    past_tense: "approved",
};

const DENY: Decision =
    Decision { condition: "Denied", reason: "KubectlDeny", verb: "deny", past_tense: "denied" };

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let Some((subcommand, names)) = args.words.split_first() else {
        return super::help::of(cx, &COMMAND, &[]);
    };
    let decision = match subcommand.as_str() {
        "approve" => APPROVE,
        "deny" => DENY,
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
        match decide(cx, args, &resource::path(&kind, "", name)?, &decision) {
            Ok(request) => {
                let text = output::changed(&format, &request, decision.past_tense)?;
                cx.print(&text);
            }
            Err(failure) => failures.push(failure),
        }
    }
    get::end(cx, failures)
}

/// Adds the Approved or Denied condition to a request, unless it already has it.
fn decide(cx: &mut Cx<'_>, args: &Args, path: &str, decision: &Decision) -> Result<Json> {
    let mut request = cx.get(path)?;
    let conditions = request.list("status.conditions");
    let is_decided =
        conditions.iter().any(|condition| condition.text("type") == decision.condition);
    if is_decided && !args.is("force") {
        return Ok(request);
    }

    let message =
        format!("This CSR was {} by kubectl certificate {}.", decision.past_tense, decision.verb);
    let condition = object([
        ("type", decision.condition.into()),
        ("status", "True".into()),
        ("reason", decision.reason.into()),
        ("message", message.into()),
    ]);

    let conditions = request.entry("status").entry("conditions");
    match conditions.as_array_mut() {
        Some(conditions) => conditions.push(condition),
        None => *conditions = Json::Array(vec![condition]),
    }
    cx.put(&format!("{path}/approval"), &request)
}
