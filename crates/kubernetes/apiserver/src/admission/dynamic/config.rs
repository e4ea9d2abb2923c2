//! The stored policies, bindings and webhook configurations, with their expressions compiled.

use std::sync::Arc;

use api::{Json, KindInfo, Object};
use base::{BTreeMap, Str};

use super::environment::{Compiled, Compiler, Purpose};
use super::matching::Matcher;
use super::webhook_rules;

/// The configuration of dynamic admission. Each map is ordered by name, as upstream runs them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Config {
    pub(super) mutating: Phase,
    pub(super) validating: Phase,
    /// The resources that the webhooks' rules name, so that requests for others skip them cheaply.
    webhook_resources: Vec<Str>,
}

/// The configuration of the mutating or the validating phase.
#[derive(Clone, Debug, Default)]
pub(super) struct Phase {
    pub policies: BTreeMap<Str, Arc<Policy>>,
    pub bindings: BTreeMap<Str, Arc<Binding>>,
    pub webhooks: BTreeMap<Str, Arc<[Webhook]>>,
}

/// An expression with its source, which error messages quote.
#[derive(Debug)]
pub(super) struct Expression {
    pub source: Str,
    pub program: Compiled,
}

#[derive(Debug)]
pub(super) struct Policy {
    pub matcher: Matcher,
    /// The `apiVersion` and `kind` of the parameters.
    pub param_kind: Option<(Str, Str)>,
    /// Whether `failurePolicy` is `Fail`.
    pub fails_closed: bool,
    pub reinvokes: bool,
    pub conditions: Vec<Expression>,
    pub logic: Logic,
}

/// What a policy or a described webhook does with a request that it matches.
#[derive(Debug)]
pub(super) struct Logic {
    pub variables: Vec<(Str, Compiled)>,
    pub validations: Vec<Validation>,
    pub audit_annotations: Vec<Expression>,
    pub mutations: Vec<(Purpose, Expression)>,
}

#[derive(Debug)]
pub(super) struct Validation {
    pub expression: Expression,
    pub message: Str,
    pub message_expression: Option<Expression>,
    pub reason: Str,
}

#[derive(Debug)]
pub(super) struct Binding {
    pub policy: Str,
    pub matcher: Matcher,
    pub param_ref: Json,
    pub actions: Json,
}

#[derive(Debug)]
pub(super) struct Webhook {
    pub name: Str,
    /// The configuration that lists the webhook.
    pub owner: Object,
    pub matcher: Matcher,
    pub client: Json,
    pub is_mutating: bool,
    /// Whether the webhook prefers `admission.k8s.io/v1beta1` to `v1`.
    pub prefers_beta: bool,
    pub timeout_seconds: i64,
    pub fails_closed: bool,
    pub reinvokes: bool,
    pub conditions: Vec<Expression>,
    /// The behavior that the configuration's annotation describes.
    pub logic: Option<Logic>,
}

/// Returns a string field, or an empty string.
pub(super) fn text<'a>(json: &'a Json, key: &str) -> &'a str {
    json.get(key).and_then(Json::as_str).unwrap_or_default()
}

/// Returns the items of a list field, or none.
pub(super) fn items<'a>(json: &'a Json, key: &str) -> &'a [Json] {
    json.get(key).map_or(&[], Json::items)
}

fn field(json: &Json, key: &str) -> Json {
    json.get(key).cloned().unwrap_or_default()
}

impl Config {
    /// Returns whether a policy or a webhook might match a request for a kind.
    pub(crate) fn may_match(&self, kind: &KindInfo) -> bool {
        let has_policies =
            !self.mutating.bindings.is_empty() || !self.validating.bindings.is_empty();
        has_policies || self.may_call_webhook(kind)
    }

    /// Returns whether a webhook might match a request for a kind.
    pub(super) fn may_call_webhook(&self, kind: &KindInfo) -> bool {
        self.webhook_resources.iter().any(|resource| *resource == "*" || *resource == kind.plural)
    }

    /// Returns whether any mutating policy is bound or any mutating webhook is configured.
    pub(crate) fn mutates(&self) -> bool {
        !self.mutating.is_idle()
    }

    /// Records that an object of `admissionregistration.k8s.io` was written or deleted.
    pub(crate) fn update(&mut self, kind: &KindInfo, name: &Str, new: Option<&Object>) {
        let is_mutating = kind.kind.starts_with("Mutating");
        let phase = if is_mutating { &mut self.mutating } else { &mut self.validating };
        let json = new.map(Object::to_json).unwrap_or_default();
        let spec = json.get("spec").unwrap_or(&Json::Null);
        match (kind.kind.trim_start_matches("Mutating").trim_start_matches("Validating"), new) {
            ("AdmissionPolicy", None) => drop(phase.policies.remove(name)),
            ("AdmissionPolicy", _) => {
                drop(phase.policies.insert(name.clone(), Policy::new(spec, is_mutating).into()))
            }
            ("AdmissionPolicyBinding", None) => drop(phase.bindings.remove(name)),
            ("AdmissionPolicyBinding", _) => {
                drop(phase.bindings.insert(name.clone(), Binding::new(spec).into()))
            }
            (_, None) => drop(phase.webhooks.remove(name)),
            (_, Some(owner)) => {
                let webhooks = items(&json, "webhooks")
                    .iter()
                    .map(|hook| Webhook::new(hook, owner, is_mutating));
                phase.webhooks.insert(name.clone(), webhooks.collect());
            }
        }

        let configurations =
            self.mutating.webhooks.values().chain(self.validating.webhooks.values());
        let webhooks = configurations.flat_map(|webhooks| webhooks.iter());
        self.webhook_resources =
            webhooks.flat_map(|webhook| webhook.matcher.resources()).map(Str::from).collect();
    }
}

impl Phase {
    fn is_idle(&self) -> bool {
        self.bindings.is_empty() && self.webhooks.is_empty()
    }
}

impl Expression {
    fn new(compiler: &Compiler, source: &str, purpose: Purpose) -> Expression {
        Expression { source: source.into(), program: compiler.compile(source, purpose) }
    }

    fn conditions(compiler: &Compiler, spec: &Json) -> Vec<Expression> {
        let sources =
            items(spec, "matchConditions").iter().map(|condition| text(condition, "expression"));
        sources.map(|source| Expression::new(compiler, source, Purpose::MatchCondition)).collect()
    }
}

impl Policy {
    fn new(spec: &Json, is_mutating: bool) -> Policy {
        let param_kind = spec
            .get("paramKind")
            .map(|kind| (text(kind, "apiVersion").into(), text(kind, "kind").into()));
        let compiler = Compiler::new(param_kind.is_some(), is_mutating);
        Policy {
            matcher: Matcher::new(&field(spec, "matchConstraints"), "resourceRules"),
            param_kind,
            fails_closed: text(spec, "failurePolicy") != "Ignore",
            reinvokes: text(spec, "reinvocationPolicy") == "IfNeeded",
            conditions: Expression::conditions(&compiler, spec),
            logic: Logic::new(compiler, spec),
        }
    }
}

impl Logic {
    pub(super) fn new(mut compiler: Compiler, spec: &Json) -> Logic {
        let mut variables = Vec::new();
        for variable in items(spec, "variables") {
            let name = text(variable, "name");
            variables.push((name.into(), compiler.variable(name, text(variable, "expression"))));
        }

        let compile =
            |json: &Json, key, purpose| Expression::new(&compiler, text(json, key), purpose);
        let validation = |json: &Json| Validation {
            expression: compile(json, "expression", Purpose::Validation),
            message: text(json, "message").trim().into(),
            message_expression: json
                .get("messageExpression")
                .map(|_| compile(json, "messageExpression", Purpose::Message)),
            reason: text(json, "reason").into(),
        };
        let mutation = |json: &Json| {
            let (key, purpose) = match json.get("jsonPatch") {
                Some(_) => ("jsonPatch", Purpose::JsonPatch),
                None => ("applyConfiguration", Purpose::ApplyConfiguration),
            };
            (purpose, compile(&field(json, key), "expression", purpose))
        };
        let annotation = |json| compile(json, "valueExpression", Purpose::AuditAnnotation);

        Logic {
            variables,
            validations: items(spec, "validations").iter().map(validation).collect(),
            audit_annotations: items(spec, "auditAnnotations").iter().map(annotation).collect(),
            mutations: items(spec, "mutations").iter().map(mutation).collect(),
        }
    }
}

impl Binding {
    fn new(spec: &Json) -> Binding {
        Binding {
            policy: text(spec, "policyName").into(),
            matcher: Matcher::new(&field(spec, "matchResources"), "resourceRules")
                .or_any_resource(),
            param_ref: field(spec, "paramRef"),
            actions: field(spec, "validationActions"),
        }
    }

    pub(super) fn has_action(&self, action: &str) -> bool {
        self.actions.items().iter().any(|known| known.as_str() == Some(action))
    }
}

impl Webhook {
    fn new(json: &Json, owner: &Object, is_mutating: bool) -> Webhook {
        let name = text(json, "name");
        let mut versions = items(json, "admissionReviewVersions").iter().filter_map(Json::as_str);
        let version = versions.find(|version| matches!(*version, "v1" | "v1beta1"));
        Webhook {
            is_mutating,
            prefers_beta: version == Some("v1beta1"),
            name: name.into(),
            owner: owner.clone(),
            matcher: Matcher::new(json, "rules"),
            client: field(json, "clientConfig"),
            timeout_seconds: json.get("timeoutSeconds").and_then(Json::as_i64).unwrap_or(10),
            fails_closed: text(json, "failurePolicy") != "Ignore",
            reinvokes: text(json, "reinvocationPolicy") == "IfNeeded",
            conditions: Expression::conditions(&Compiler::new(false, false), json),
            logic: webhook_rules::of(owner, name)
                .map(|rules| Logic::new(Compiler::new(false, is_mutating), &rules)),
        }
    }
}
