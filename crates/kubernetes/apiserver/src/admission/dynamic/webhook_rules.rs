//! The annotation that describes in CEL what the webhooks of a configuration decide.
//!
//! Its value is YAML that maps a webhook's name to `variables`, `validations` and `mutations`, which
//! are written as in an admission policy.

use api::{Json, Object};

use super::config::{Logic, items, text};
use super::environment::Compiler;

pub(crate) const ANNOTATION: &str = "orrery.dev/webhook-rules";

/// Returns the message of the Event for a webhook that has no rules.
pub(super) fn assumption(webhook: &str) -> String {
    format!(
        "Webhook {webhook} is reachable, but the simulator doesn't run its program and assumes that it allows \
         every request unchanged. To describe its behavior in CEL, add the annotation {ANNOTATION} to this \
         configuration, such as '{webhook}: {{validations: [{{expression: \"has(object.metadata.labels)\"}}]}}'."
    )
}

fn parse(configuration: &Object) -> Option<Result<Json, String>> {
    let source = configuration.meta().annotations.text(ANNOTATION)?;
    let documents = manifest::parse(source).map_err(|why| why.to_string());
    Some(documents.map(|all| all.into_iter().next().map(|first| first.value).unwrap_or_default()))
}

/// Returns the rules of one webhook.
pub(super) fn of(configuration: &Object, webhook: &str) -> Option<Json> {
    parse(configuration)?.ok()?.get(webhook).cloned()
}

/// Returns what is wrong with the annotation of a webhook configuration.
pub(crate) fn problems(configuration: &Object) -> Vec<String> {
    let annotation = match parse(configuration) {
        None => return Vec::new(),
        Some(Ok(annotation)) if annotation.is_object() => annotation,
        Some(Ok(_)) => return vec!["must map webhook names to their rules".into()],
        Some(Err(why)) => return vec![format!("must be YAML: {why}")],
    };

    let is_mutating = configuration.info().kind.starts_with("Mutating");
    let allowed = &["variables", "validations", "mutations"][..2 + usize::from(is_mutating)];
    let json = configuration.to_json();
    let mut problems = Vec::new();
    for (name, rules) in annotation.fields() {
        let mut report = |why: &str| problems.push(format!("{name}: {why}"));
        if !items(&json, "webhooks").iter().any(|webhook| *name == text(webhook, "name")) {
            report("this configuration has no webhook with that name");
        }
        if !rules.is_object()
            || rules
                .fields()
                .iter()
                .any(|(key, list)| !allowed.contains(&key.as_str()) || list.as_array().is_none())
        {
            report(&format!("may contain only these lists: {}", allowed.join(", ")));
        }

        let logic = Logic::new(Compiler::new(false, is_mutating), rules);
        let validations = logic
            .validations
            .iter()
            .flat_map(|rule| [Some(&rule.expression), rule.message_expression.as_ref()]);
        let expressions =
            validations.flatten().chain(logic.mutations.iter().map(|(_, expression)| expression));
        let programs = logic
            .variables
            .iter()
            .map(|(_, program)| program)
            .chain(expressions.map(|expression| &expression.program));
        programs.filter_map(|program| program.as_ref().err()).for_each(|why| report(why));
    }
    problems
}
