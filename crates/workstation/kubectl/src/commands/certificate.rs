//! `kubectl certificate`: approves or denies CertificateSigningRequests.

use api::Json;
use api::time::Time;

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
    /// The type of the condition that rules this decision out.
    opposite: &'static str,
    reason: &'static str,
    verb: &'static str,
    past_tense: &'static str,
}

const APPROVE: Decision = Decision {
    condition: "Approved",
    opposite: "Denied",
    reason: "KubectlApprove",
    verb: "approve",
    past_tense: "approved",
};

const DENY: Decision = Decision {
    condition: "Denied",
    opposite: "Approved",
    reason: "KubectlDeny",
    verb: "deny",
    past_tense: "denied",
};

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
    let mut conditions = request.list("status.conditions").to_vec();
    let has = |wanted: &str| conditions.iter().any(|condition| condition.text("type") == wanted);
    if has(decision.opposite) && cx.server.compat().has(compat::Change::KubectlRequests) {
        let name = request.text("metadata.name");
        return fail(format!(
            "certificate signing request {name:?} is already {}",
            decision.opposite
        ));
    }

    if !has(decision.condition) {
        let Decision { past_tense, verb, .. } = decision;
        conditions.push(object([
            ("type", decision.condition.into()),
            ("status", "True".into()),
            ("reason", decision.reason.into()),
            ("message", format!("This CSR was {past_tense} by kubectl certificate {verb}.").into()),
            ("lastUpdateTime", Time::from(cx.now).to_string().into()),
        ]));
        request.entry("status").set("conditions", Json::Array(conditions));
    } else if !args.is("force") {
        return Ok(request);
    }
    cx.put(&format!("{path}/approval"), &request)
}
