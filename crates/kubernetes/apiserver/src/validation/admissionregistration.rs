//! Validation for `admissionregistration.k8s.io`: webhooks and admission policies.
//!
//! Follows `pkg/apis/admissionregistration/validation` of Kubernetes.

use api::Object;
use api::admissionregistration::v1::*;
use api::meta::v1::LabelSelector;
use api::names;
use base::{HashSet, Str};

use super::check::{Errors, Raw, json, json_list};
use super::path::Path;
use super::{selector, webhook};
use crate::admission::dynamic::environment::{Compiled, Compiler, Purpose};
use crate::admission::dynamic::webhook_rules;

const AUDIT_ANNOTATIONS_MAX: usize = 20;
const AUDIT_EXPRESSION_BYTES_MAX: usize = 5 * 1024;

/// Validates an object according to its kind, excluding its metadata.
pub fn validate(e: &mut Errors, object: &Object) {
    if let Some(config) = object.get::<ValidatingWebhookConfiguration>() {
        let hooks = config.webhooks.iter().map(Hook::of_validating);
        webhooks(e, object, hooks.collect());
    } else if let Some(config) = object.get::<MutatingWebhookConfiguration>() {
        let hooks = config.webhooks.iter().map(Hook::of_mutating);
        webhooks(e, object, hooks.collect());
    } else if let Some(policy) = object.get::<ValidatingAdmissionPolicy>() {
        validating_policy(e, &policy.metadata.name, &policy.spec);
    } else if let Some(policy) = object.get::<MutatingAdmissionPolicy>() {
        mutating_policy(e, &policy.spec);
    } else if let Some(binding) = object.get::<ValidatingAdmissionPolicyBinding>() {
        let spec = &binding.spec;
        self::binding(e, &spec.policy_name, spec.param_ref.as_deref());
        if let Some(resources) = &spec.match_resources {
            match_resources(e, resources, &Path::root("spec.matchResources"));
        }
        actions(e, &spec.validation_actions);
    } else if let Some(binding) = object.get::<MutatingAdmissionPolicyBinding>() {
        let spec = &binding.spec;
        self::binding(e, &spec.policy_name, spec.param_ref.as_deref());
        if let Some(resources) = &spec.match_resources {
            match_resources(e, resources, &Path::root("spec.matchResources"));
        }
    }
}

/// The fields common to mutating and validating webhooks.
struct Hook<'a> {
    name: &'a Str,
    versions: &'a [Str],
    rules: &'a [RuleWithOperations],
    failure_policy: Option<&'a Str>,
    match_policy: Option<&'a Str>,
    side_effects: Option<&'a Str>,
    timeout: Option<i32>,
    namespaces: Option<&'a LabelSelector>,
    objects: Option<&'a LabelSelector>,
    client: &'a WebhookClientConfig,
    reinvocation: Option<&'a Str>,
    conditions: &'a [MatchCondition],
}

impl Hook<'_> {
    fn of_validating(hook: &ValidatingWebhook) -> Hook<'_> {
        Hook {
            name: &hook.name,
            versions: &hook.admission_review_versions,
            rules: &hook.rules,
            failure_policy: hook.failure_policy.as_ref(),
            match_policy: hook.match_policy.as_ref(),
            side_effects: hook.side_effects.as_ref(),
            timeout: hook.timeout_seconds,
            namespaces: hook.namespace_selector.as_deref(),
            objects: hook.object_selector.as_deref(),
            client: &hook.client_config,
            reinvocation: None,
            conditions: &hook.match_conditions,
        }
    }

    fn of_mutating(hook: &MutatingWebhook) -> Hook<'_> {
        Hook {
            name: &hook.name,
            versions: &hook.admission_review_versions,
            rules: &hook.rules,
            failure_policy: hook.failure_policy.as_ref(),
            match_policy: hook.match_policy.as_ref(),
            side_effects: hook.side_effects.as_ref(),
            timeout: hook.timeout_seconds,
            namespaces: hook.namespace_selector.as_deref(),
            objects: hook.object_selector.as_deref(),
            client: &hook.client_config,
            reinvocation: hook.reinvocation_policy.as_ref(),
            conditions: &hook.match_conditions,
        }
    }
}

fn webhooks(e: &mut Errors, object: &Object, hooks: Vec<Hook<'_>>) {
    for problem in webhook_rules::problems(object) {
        e.forbidden(&Path::root("metadata.annotations").key(webhook_rules::ANNOTATION), &problem);
    }
    let list = Path::root("webhooks");
    for (i, hook) in hooks.iter().enumerate() {
        self::hook(e, hook, &list.index(i));
    }
    for (i, hook) in hooks.iter().enumerate() {
        versions(e, hook.versions, &list.index(i).child("admissionReviewVersions"));
    }
    let mut seen = HashSet::default();
    for (i, hook) in hooks.iter().enumerate() {
        if !hook.name.is_empty() && !seen.insert(hook.name) {
            e.duplicate(&list.index(i).child("name"), hook.name);
        }
    }
}

fn versions(e: &mut Errors, versions: &[Str], at: &Path) {
    if versions.is_empty() {
        e.required(at, "must specify one of v1, v1beta1");
    } else {
        webhook::review_versions(e, versions, at);
    }
}

fn hook(e: &mut Errors, hook: &Hook<'_>, at: &Path) {
    let name = at.child("name");
    qualified_domain(e, hook.name, &name);
    for (i, rule) in hook.rules.iter().enumerate() {
        let rules = at.child("rules");
        let parts = [&rule.operations, &rule.api_groups, &rule.api_versions, &rule.resources];
        self::rule(e, parts.map(|list| &list[..]), rule.scope.as_ref(), true, &rules.index(i));
    }
    e.one_of_if(&at.child("failurePolicy"), hook.failure_policy, &["Fail", "Ignore"]);
    e.one_of_if(&at.child("matchPolicy"), hook.match_policy, &["Equivalent", "Exact"]);
    let effects = ["None", "NoneOnDryRun"];
    if hook.side_effects.is_none() {
        e.required(&at.child("sideEffects"), "must specify one of None, NoneOnDryRun");
    }
    e.one_of_if(&at.child("sideEffects"), hook.side_effects, &effects);
    if let Some(seconds) = hook.timeout.filter(|seconds| !(1..=30).contains(seconds)) {
        let why = "the timeout value must be between 1 and 30 seconds";
        e.invalid(&at.child("timeoutSeconds"), &seconds, why);
    }
    selector::check_if(e, &at.child("namespaceSelector"), hook.namespaces);
    selector::check_if(e, &at.child("objectSelector"), hook.objects);
    let policies = ["IfNeeded", "Never"];
    e.one_of_if(&at.child("reinvocationPolicy"), hook.reinvocation, &policies);
    client(e, hook.client, &at.child("clientConfig"));
    conditions(e, &Compiler::new(false, false), hook.conditions, &at.child("matchConditions"));
}

fn qualified_domain(e: &mut Errors, name: &str, at: &Path) {
    if name.is_empty() {
        e.required(at, "");
        return;
    }
    e.subdomain(at, name);
    if name.split('.').count() < 3 {
        let why = "should be a domain with at least three segments separated by dots";
        e.invalid(at, name, why);
    }
}

fn client(e: &mut Errors, config: &WebhookClientConfig, at: &Path) {
    let service = config.service.as_ref().map(|service| webhook::Service {
        name: &service.name,
        namespace: &service.namespace,
        path: service.path.as_deref(),
        port: service.port,
    });
    webhook::client(e, config.url.as_deref(), service, at);
}

/// Validates a rule's operations, groups, versions and resources.
fn rule(e: &mut Errors, lists: [&[Str]; 4], scope: Option<&Str>, verbs: bool, at: &Path) {
    let [operations, groups, versions, resources] = lists;
    let alone = |list: &[Str]| list.len() > 1 && list.iter().any(|item| item == "*");
    let why = "if '*' is present, must not specify other ";
    let operations_at = at.child("operations");
    if verbs || !operations.is_empty() {
        if operations.is_empty() {
            e.required(&operations_at, "");
        }
        if alone(operations) {
            let why = format!("{why}operations");
            e.invalid(&operations_at, &json_list(operations), &why);
        }
        for (i, operation) in operations.iter().enumerate() {
            let known = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"];
            e.one_of_if(&operations_at.index(i), Some(operation), &known);
        }
    }
    let groups_at = at.child("apiGroups");
    if groups.is_empty() {
        e.required(&groups_at, "");
    }
    if alone(groups) {
        e.invalid(&groups_at, &json_list(groups), &format!("{why}API groups"));
    }
    let versions_at = at.child("apiVersions");
    if versions.is_empty() {
        e.required(&versions_at, "");
    }
    if alone(versions) {
        e.invalid(&versions_at, &json_list(versions), &format!("{why}API versions"));
    }
    for (i, _) in versions.iter().enumerate().filter(|(_, v)| v.is_empty()) {
        e.required(&versions_at.index(i), "");
    }
    self::resources(e, resources, &at.child("resources"));
    e.one_of_if(&at.child("scope"), scope, &["*", "Cluster", "Namespaced"]);
}

fn resources(e: &mut Errors, resources: &[Str], at: &Path) {
    if resources.is_empty() {
        e.required(at, "");
    }

    for (i, resource) in resources.iter().enumerate() {
        if resource.is_empty() {
            e.required(&at.index(i), "");
        }
        let Some((name, subresource)) = resource.split_once('/') else { continue };
        for wildcard in [format!("{name}/*"), format!("*/{subresource}")] {
            if resources[..i].iter().any(|earlier| **earlier == *wildcard) {
                let why = format!("if '{wildcard}' is present, must not specify {resource}");
                e.invalid(&at.index(i), resource, &why);
            }
        }
    }

    let has = |wildcard: &str| resources.iter().any(|resource| resource == wildcard);
    if has("*/*") && resources.len() > 1 {
        let why = "if '*/*' is present, must not specify other resources";
        e.invalid(at, &json_list(resources), why);
    }

    // Upstream looks only at the last entry without a subresource.
    let last_plain = resources.iter().rfind(|entry| !entry.is_empty() && !entry.contains('/'));
    if has("*") && last_plain.is_some_and(|resource| resource != "*") {
        let why = "if '*' is present, must not specify other resources without subresources";
        e.invalid(at, &json_list(resources), why);
    }
}

fn resource_names(e: &mut Errors, resource_names: &[Str], list: &Path) {
    for (i, name) in resource_names.iter().enumerate() {
        e.complaints(&list.index(i), name, names::path_segment(name, false));
        if resource_names[..i].contains(name) {
            e.duplicate(&list.index(i), name);
        }
    }
}

fn conditions(e: &mut Errors, compiler: &Compiler, conditions: &[MatchCondition], list: &Path) {
    if conditions.len() > 64 {
        e.too_many(list, conditions.len(), 64);
    }
    let mut seen = HashSet::default();
    for (i, condition) in conditions.iter().enumerate() {
        let at = list.index(i);
        if condition.expression.trim().is_empty() {
            e.required(&at.child("expression"), "");
        } else {
            expression(
                e,
                compiler,
                Purpose::MatchCondition,
                &condition.expression,
                &at.child("expression"),
            );
        }
        if condition.name.is_empty() {
            e.required(&at.child("name"), "");
        } else {
            e.qualified(&at.child("name"), &condition.name);
            if !seen.insert(&condition.name) {
                e.duplicate(&at.child("name"), &condition.name);
            }
        }
    }
}

fn match_resources(e: &mut Errors, of: &MatchResources, at: &Path) {
    e.one_of_if(&at.child("matchPolicy"), of.match_policy.as_ref(), &["Equivalent", "Exact"]);
    for (name, label_selector) in
        [("namespaceSelector", &of.namespace_selector), ("objectSelector", &of.object_selector)]
    {
        match label_selector {
            None => e.required(&at.child(name), ""),
            Some(label_selector) => selector::check(e, &at.child(name), label_selector),
        }
    }
    for (name, rules) in [
        ("resourceRules", &of.resource_rules),
        ("excludeResourceRules", &of.exclude_resource_rules),
    ] {
        for (i, rule) in rules.iter().enumerate() {
            let list = at.child(name);
            resource_names(e, &rule.resource_names, &list.index(i).child("resourceNames"));
            let parts = [&rule.operations, &rule.api_groups, &rule.api_versions, &rule.resources];
            let parts = parts.map(|list| &list[..]);
            self::rule(e, parts, rule.scope.as_ref(), true, &list.index(i));
        }
    }
}

fn common(
    e: &mut Errors,
    compiler: &mut Compiler,
    failure: Option<&Str>,
    kind: Option<&ParamKind>,
    constraints: Option<&MatchResources>,
    variables: &[Variable],
) {
    let at = Path::root("spec");
    match failure {
        None => e.required(&at.child("failurePolicy"), ""),
        policy => e.one_of_if(&at.child("failurePolicy"), policy, &["Fail", "Ignore"]),
    }
    if let Some(kind) = kind {
        param_kind(e, kind, &at.child("paramKind"));
    }
    match constraints {
        None => e.required(&at.child("matchConstraints"), ""),
        Some(match_constraints) => {
            let at = at.child("matchConstraints");
            match_resources(e, match_constraints, &at);
            if match_constraints.resource_rules.is_empty() {
                e.required(&at.child("resourceRules"), "");
            }
        }
    }
    let list = at.child("variables");
    for (i, variable) in variables.iter().enumerate() {
        let at = list.index(i);
        if variable.name.is_empty() || variable.name.trim().is_empty() {
            e.required(&at.child("name"), "name is not specified");
        } else if !names::c_identifier(&variable.name).is_empty()
            || cel::is_reserved(&variable.name)
        {
            e.invalid(&at.child("name"), &variable.name, "must be a valid CEL identifier");
        }
        if variable.expression.trim().is_empty() {
            e.required(&at.child("expression"), "expression is not specified");
        } else {
            let compiled = compiler.variable(&variable.name, &variable.expression);
            report(e, compiled, &variable.expression, &at.child("expression"));
        }
    }
}

fn param_kind(e: &mut Errors, kind: &ParamKind, at: &Path) {
    let api_version = &kind.api_version;
    let version_at = at.child("apiVersion");
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
    if api_version.is_empty() {
        e.required(&version_at, "");
    } else if version.contains('/') {
        let why = format!("unexpected GroupVersion string: {api_version}");
        e.invalid(&version_at, api_version, &why);
    } else {
        if !group.is_empty() {
            e.joined_complaints(&version_at, group, names::dns1123_subdomain(group));
        }
        if version.is_empty() {
            e.invalid(&version_at, api_version, "version must be specified");
        } else {
            e.joined_complaints(&version_at, version, names::dns1035_label(version));
        }
    }

    if kind.kind.is_empty() {
        e.required(&at.child("kind"), "");
    } else {
        e.kind_name(&at.child("kind"), &kind.kind);
    }
}

fn validating_policy(e: &mut Errors, name: &str, spec: &ValidatingAdmissionPolicySpec) {
    let kind = spec.param_kind.as_deref();
    let constraints = spec.match_constraints.as_deref();
    let compiler = &mut Compiler::new(kind.is_some(), false);
    common(e, compiler, spec.failure_policy.as_ref(), kind, constraints, &spec.variables);
    let at = Path::root("spec");
    conditions(e, compiler, &spec.match_conditions, &at.child("matchConditions"));
    if spec.validations.is_empty() && spec.audit_annotations.is_empty() {
        let why = "validations or auditAnnotations must contain at least one item";
        e.required(&at.child("validations"), why);
        e.required(&at.child("auditAnnotations"), why);
    }
    let list = at.child("validations");
    for (i, validation) in spec.validations.iter().enumerate() {
        let at = list.index(i);
        let message = validation.message.trim();
        if validation.expression.trim().is_empty() {
            e.required(&at.child("expression"), "expression is not specified");
        } else {
            expression(
                e,
                compiler,
                Purpose::Validation,
                &validation.expression,
                &at.child("expression"),
            );
        }
        if !validation.message_expression.trim().is_empty() {
            expression(
                e,
                compiler,
                Purpose::Message,
                &validation.message_expression,
                &at.child("messageExpression"),
            );
        } else if !validation.message_expression.is_empty() {
            let why = "must be non-empty if specified";
            e.invalid(&at.child("messageExpression"), &validation.message_expression, why);
        }
        if !validation.message.is_empty() && message.is_empty() {
            let why = "must be non-empty if specified";
            e.invalid(&at.child("message"), &validation.message, why);
        } else if message.contains(['\n', '\r']) {
            e.invalid(&at.child("message"), &validation.message, "must not contain line breaks");
        }
        let reasons = ["Forbidden", "Invalid", "RequestEntityTooLarge"];
        e.one_of_if(&at.child("reason"), validation.reason.as_ref(), &reasons);
    }
    audit_annotations(e, compiler, name, &spec.audit_annotations, &at.child("auditAnnotations"));
}

fn audit_annotations(
    e: &mut Errors,
    compiler: &Compiler,
    policy: &str,
    annotations: &[AuditAnnotation],
    list: &Path,
) {
    if annotations.len() > AUDIT_ANNOTATIONS_MAX {
        let show = |annotation: &AuditAnnotation| {
            let key = json(&annotation.key).0;
            let source = json(&annotation.value_expression).0;
            format!("{{\"Key\":{key},\"ValueExpression\":{source}}}")
        };
        let shown: Vec<String> = annotations.iter().map(show).collect();
        let why = format!("must not have more than {AUDIT_ANNOTATIONS_MAX} auditAnnotations");
        e.invalid(list, &Raw(format!("[{}]", shown.join(","))), &why);
    }

    let mut keys = HashSet::default();
    for (i, annotation) in annotations.iter().enumerate() {
        let at = list.index(i);
        e.qualified(&at.child("key"), &format!("{policy}/{}", annotation.key));

        let source = annotation.value_expression.trim();
        let source_at = at.child("valueExpression");
        if source.is_empty() {
            e.required(&source_at, "valueExpression is not specified");
        } else if source.len() > AUDIT_EXPRESSION_BYTES_MAX {
            let why = format!("must not exceed {AUDIT_EXPRESSION_BYTES_MAX} bytes in length");
            e.required(&source_at, &why);
        } else {
            expression(e, compiler, Purpose::AuditAnnotation, source, &source_at);
        }

        if !keys.insert(&annotation.key) {
            e.duplicate(&at.child("key"), &annotation.key);
        }
    }
}

fn mutating_policy(e: &mut Errors, spec: &MutatingAdmissionPolicySpec) {
    let kind = spec.param_kind.as_deref();
    let constraints = spec.match_constraints.as_deref();
    let compiler = &mut Compiler::new(kind.is_some(), true);
    common(e, compiler, spec.failure_policy.as_ref(), kind, constraints, &spec.variables);
    let at = Path::root("spec");
    conditions(e, compiler, &spec.match_conditions, &at.child("matchConditions"));

    let rules = constraints.into_iter().flat_map(|constraints| constraints.resource_rules.iter());
    for operation in rules.flat_map(|rule| rule.operations.iter()) {
        let at = at.child("matchConstraints.resourceRules.operations");
        e.one_of_if(&at, Some(operation), &["*", "CONNECT", "CREATE", "UPDATE"]);
    }

    let list = at.child("mutations");
    if spec.mutations.is_empty() {
        e.required(&list, "mutations must contain at least one item");
    }
    for (i, mutation) in spec.mutations.iter().enumerate() {
        self::mutation(e, compiler, mutation, &list.index(i));
    }
    let policies = ["IfNeeded", "Never"];
    e.one_of(&at.child("reinvocationPolicy"), &spec.reinvocation_policy, &policies);
}

fn mutation(e: &mut Errors, compiler: &Compiler, mutation: &Mutation, at: &Path) {
    let patch_type = &mutation.patch_type;
    let types = ["ApplyConfiguration", "JSONPatch"];
    if !types.contains(&patch_type.as_str()) {
        return e.one_of(&at.child("patchType"), patch_type, &types);
    }

    let configuration = mutation.apply_configuration.as_ref().map(|patch| &patch.expression);
    let json_patch = mutation.json_patch.as_ref().map(|patch| &patch.expression);
    for (field_type, field, purpose, source) in [
        (types[0], "applyConfiguration", Purpose::ApplyConfiguration, configuration),
        (types[1], "jsonPatch", Purpose::JsonPatch, json_patch),
    ] {
        let at = at.child(field);
        let condition = format!("be specified when patchType is {patch_type}");
        match (source, patch_type == field_type) {
            (None, false) => {}
            (None, true) => e.required(&at, &format!("must {condition}")),
            (Some(_), false) => {
                e.invalid(&at, format!("{{{field}}}").as_str(), &format!("must not {condition}"))
            }
            (Some(source), true) if source.trim().is_empty() => {
                e.required(&at.child("expression"), "")
            }
            (Some(source), true) => {
                expression(e, compiler, purpose, source, &at.child("expression"))
            }
        }
    }
}

fn binding(e: &mut Errors, policy: &str, parameter: Option<&ParamRef>) {
    let at = Path::root("spec");
    if policy.is_empty() {
        e.required(&at.child("policyName"), "");
    } else {
        e.subdomain(&at.child("policyName"), policy);
    }
    let Some(parameter) = parameter else { return };
    let at = at.child("paramRef");
    e.complaints(&at.child("name"), &parameter.name, names::path_segment(&parameter.name, false));
    match (parameter.name.is_empty(), &parameter.selector) {
        (true, None) => e.required(&at, "one of name or selector must be specified"),
        (false, Some(_)) => {
            let why = "name and selector are mutually exclusive";
            e.forbidden(&at.child("name"), why);
            e.forbidden(&at.child("selector"), why);
        }
        (_, selector) => selector::check_if(e, &at.child("selector"), selector.as_deref()),
    }
    match &parameter.parameter_not_found_action {
        None => e.required(&at.child("parameterNotFoundAction"), ""),
        action => {
            let actions = ["Allow", "Deny"];
            e.one_of_if(&at.child("parameterNotFoundAction"), action.as_ref(), &actions);
        }
    }
}

fn actions(e: &mut Errors, actions: &[Str]) {
    let at = Path::root("spec.validationActions");
    if actions.is_empty() {
        e.required(&at, "at least one validation action is required");
    }
    let mut seen = HashSet::default();
    for (i, action) in actions.iter().enumerate() {
        e.one_of_if(&at.index(i), Some(action), &["Audit", "Deny", "Warn"]);
        if !seen.insert(action) {
            e.duplicate(&at.index(i), action);
        }
    }
    let has = |name: &str| actions.iter().any(|action| action == name);
    if has("Deny") && has("Warn") {
        let why = "must not contain both Deny and Warn (repeating the same validation failure \
                   information in the API response and headers serves no purpose)";
        e.invalid(&at, &json_list(actions), why);
    }
}

/// Reports a CEL expression that doesn't compile or has the wrong type.
fn expression(e: &mut Errors, compiler: &Compiler, purpose: Purpose, source: &str, at: &Path) {
    report(e, compiler.compile(source, purpose), source, at);
}

fn report(e: &mut Errors, compiled: Compiled, source: &str, at: &Path) {
    match compiled.map(|program| program.check_constants()) {
        Ok(Ok(())) => {}
        Ok(Err(why)) => e.internal(at, &format!("program instantiation failed: {why}")),
        Err(why) => e.invalid(at, source.trim(), &why),
    }
}
