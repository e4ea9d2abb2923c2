//! `kubectl create` generators for ResourceQuotas, PodDisruptionBudgets, PriorityClasses, RBAC
//! objects and tokens.

use api::Json;
use api::selector::{Operator, Selector};

use super::super::auth::VERBS;
use super::{Outcome, pair, plain};
use crate::cx::Cx;
use crate::failure::{Result, fail, unknown_flag};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object, put, texts};
use crate::resource;
use crate::text::output::{self, Format};

/// `create quota NAME --hard=K=V,…`
pub(super) fn quota(args: &Args, name: &str) -> Result<Json> {
    let mut quota = plain("v1", "ResourceQuota", name);
    let mut hard = Json::object();
    for text in args.text("hard").unwrap_or("").split(',').filter(|text| !text.is_empty()) {
        let (key, value) = pair(text, "hard")?;
        hard.set(key, value);
    }
    put(&mut quota, "spec.hard", hard);
    if let Some(scopes) = args.text("scopes") {
        put(&mut quota, "spec.scopes", texts(scopes.split(',')));
    }
    Ok(quota)
}

/// `create poddisruptionbudget NAME --selector=… --min-available=…`
pub(super) fn disruption_budget(cx: &Cx<'_>, args: &Args, name: &str) -> Result<Json> {
    let (field, value) = match (args.text("min-available"), args.text("max-unavailable")) {
        (Some(min), None) => ("minAvailable", min),
        (None, Some(max)) => ("maxUnavailable", max),
        (None, None) => return fail("one of min-available or max-unavailable must be specified"),
        _ => return fail("min-available and max-unavailable cannot be both specified"),
    };

    let Some(selector) = args.text("selector").filter(|text| !text.is_empty()) else {
        return fail("a selector must be specified");
    };
    if !cx.server.compat().has(compat::Change::SetSelectors) {
        for text in selector.split(',') {
            pair(text, "selector")?;
        }
    }

    let mut budget = plain("policy/v1", "PodDisruptionBudget", name);
    let value = value.parse::<i64>().map_or_else(|_| Json::from(value), Json::from);
    put(&mut budget, &format!("spec.{field}"), value);
    put(&mut budget, "spec.selector", label_selector(selector)?);
    for counter in ["currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods"] {
        budget.entry("status").set(counter, 0_i64);
    }
    Ok(budget)
}

/// Converts selector text to a `LabelSelector`, as `ParseToLabelSelector` does upstream.
fn label_selector(text: &str) -> Result<Json> {
    let parsed = Selector::parse(text)
        .or_else(|error| fail(format!("couldn't parse the selector string {text:?}: {error}")))?;

    let mut selector = Json::object();
    let mut expressions = Vec::new();
    for requirement in parsed.requirements() {
        let (key, values) = (requirement.key().as_str(), requirement.values());
        let name = requirement.operator().name();
        let operator = match requirement.operator() {
            Operator::Equals | Operator::DoubleEquals => {
                selector.entry("matchLabels").set(key, values[0].as_str());
                continue;
            }
            Operator::In => "In",
            Operator::NotIn => "NotIn",
            Operator::Exists => "Exists",
            Operator::DoesNotExist => "DoesNotExist",
            Operator::NotEquals => {
                return fail(format!("{name:?} is not a valid label selector operator"));
            }
            Operator::Gt | Operator::Lt => {
                return fail(format!("{name:?} isn't supported in label selectors"));
            }
        };

        let mut expression = object([("key", key.into()), ("operator", operator.into())]);
        if !values.is_empty() {
            expression.set("values", texts(values.iter().map(|value| value.as_str())));
        }
        expressions.push(expression);
    }

    if !expressions.is_empty() {
        selector.set("matchExpressions", Json::Array(expressions.into_iter().collect()));
    }
    Ok(selector)
}

/// `create priorityclass NAME --value=N`
pub(super) fn priority_class(args: &Args, name: &str) -> Result<Json> {
    let mut class = plain("scheduling.k8s.io/v1", "PriorityClass", name);
    class.set("value", args.int("value")?.unwrap_or(0));
    if args.is("global-default") {
        class.set("globalDefault", true);
    }
    if let Some(text) = args.text("description") {
        class.set("description", text);
    }
    class.set("preemptionPolicy", args.text("preemption-policy").unwrap_or("PreemptLowerPriority"));
    Ok(class)
}

/// Returns the comma-separated values of a flag, without repetitions.
fn listed<'a>(args: &'a Args, flag: &str) -> Vec<&'a str> {
    let mut values = Vec::new();
    for value in args.all(flag).iter().flat_map(|list| list.split(',')) {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

/// `create clusterrole NAME --aggregation-rule=…`
fn aggregated(rule: &str, name: &str) -> Result<Json> {
    let mut labels = Json::object();
    for text in rule.split(',') {
        let (key, value) = pair(text, "aggregation-rule")?;
        labels.set(key, value);
    }

    let mut role = plain("rbac.authorization.k8s.io/v1", "ClusterRole", name);
    let selector = object([("matchLabels", labels)]);
    put(&mut role, "aggregationRule.clusterRoleSelectors", Json::Array(vec![selector]));
    role.set("rules", Json::Array(Vec::new()));
    Ok(role)
}

/// `create role NAME --verb=… --resource=…`
pub(super) fn role(cx: &mut Cx<'_>, args: &Args, name: &str, kind: &str) -> Result<Json> {
    if let Some(rule) = args.text("aggregation-rule").filter(|_| kind == "ClusterRole") {
        if ["verb", "resource", "non-resource-url"].iter().any(|flag| args.has(flag)) {
            return fail(
                "aggregation rule must be specified without nonResourceURLs, resources or verbs",
            );
        }
        return aggregated(rule, name);
    }

    let mut verbs = listed(args, "verb");
    if verbs.contains(&"*") {
        verbs = vec!["*"];
    }
    if verbs.is_empty() {
        return fail("at least one verb must be specified");
    }
    let urls = listed(args, "non-resource-url");
    let resources = listed(args, "resource");
    if resources.is_empty() && urls.is_empty() {
        return fail("at least one resource must be specified");
    }

    for verb in verbs.iter().filter(|verb| !resources.is_empty() && !VERBS.contains(verb)) {
        cx.warn(&format!("'{verb}' is not a standard resource verb"));
    }

    let names = listed(args, "resource-name");
    let mut rules = Vec::new();
    for GroupResources { group, resources } in by_group(cx, &resources)? {
        let mut rule = object([
            ("apiGroups", texts([group.as_str()])),
            ("resources", texts(resources.iter().map(String::as_str))),
        ]);
        if !names.is_empty() {
            rule.set("resourceNames", texts(names.iter().copied()));
        }
        rule.set("verbs", texts(verbs.iter().copied()));
        rules.push(rule);
    }
    if !urls.is_empty() {
        rules.push(object([
            ("nonResourceURLs", texts(urls)),
            ("verbs", texts(verbs.iter().copied())),
        ]));
    }

    let mut role = plain("rbac.authorization.k8s.io/v1", kind, name);
    role.set("rules", Json::Array(rules));
    Ok(role)
}

/// The resources of one API group, which share a rule.
struct GroupResources {
    group: String,
    resources: Vec<String>,
}

/// Resolves `RESOURCE[.GROUP][/SUBRESOURCE]` arguments and sorts them by group.
///
/// A bare `*` replaces all others, but covers only the core group. `*.*` covers every group.
fn by_group(cx: &mut Cx<'_>, words: &[&str]) -> Result<Vec<GroupResources>> {
    let words: &[&str] = if words.contains(&"*") { &["*"] } else { words };

    let mut groups: Vec<GroupResources> = Vec::new();
    for word in words {
        let (word, subresource) = word.split_once('/').unwrap_or((word, ""));
        let (group, plural) = match word.split_once('.').unwrap_or((word, "")) {
            ("*", group) => (group, "*"),
            _ => {
                // Upstream prints this without the `error:` prefix.
                let kind = resource::kind_of(cx, word)
                    .map_err(|failure| failure.reworded(failure.message()))?;
                (kind.group, kind.plural)
            }
        };
        let resource = match subresource {
            "" => plural.to_string(),
            subresource => format!("{plural}/{subresource}"),
        };

        match groups.iter_mut().find(|entry| entry.group == group) {
            Some(entry) if entry.resources.contains(&resource) => {}
            Some(entry) => entry.resources.push(resource),
            None => groups.push(GroupResources { group: group.into(), resources: vec![resource] }),
        }
    }

    base::sort::by(&mut groups, |a, b| a.group.cmp(&b.group));
    Ok(groups)
}

/// Returns the RBAC subjects from `--user`, `--group` and `--serviceaccount`.
pub(crate) fn subjects(args: &Args) -> Result<Vec<Json>> {
    let mut subjects = Vec::new();
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
        for name in args.all(flag) {
            subjects.push(object([
                ("apiGroup", "rbac.authorization.k8s.io".into()),
                ("kind", kind.into()),
                ("name", name.into()),
            ]));
        }
    }
    for account in args.all("serviceaccount") {
        let Some((namespace, name)) = account.split_once(':') else {
            return fail("serviceaccount must be <namespace>:<name>");
        };
        subjects.push(object([
            ("kind", "ServiceAccount".into()),
            ("name", name.into()),
            ("namespace", namespace.into()),
        ]));
    }
    Ok(subjects)
}

/// `create rolebinding NAME --clusterrole=… --user=… --serviceaccount=NS:NAME`
pub(super) fn binding(args: &Args, name: &str, kind: &str) -> Result<Json> {
    let (role_kind, role) = match (args.text("clusterrole"), args.text("role")) {
        (Some(role), None) => ("ClusterRole", role),
        (None, Some(role)) if kind == "RoleBinding" => ("Role", role),
        _ => return fail("exactly one of clusterrole or role must be specified"),
    };
    let subjects = subjects(args)?;

    let mut binding = plain("rbac.authorization.k8s.io/v1", kind, name);
    let role = object([
        ("apiGroup", "rbac.authorization.k8s.io".into()),
        ("kind", role_kind.into()),
        ("name", role.into()),
    ]);
    binding.set("roleRef", role);
    if !subjects.is_empty() {
        binding.set("subjects", Json::Array(subjects));
    }
    Ok(binding)
}

/// `create token SERVICEACCOUNT`
pub(super) fn token(cx: &mut Cx<'_>, args: &Args, name: &str) -> Result<Outcome> {
    if args.has("dry-run") {
        return Err(unknown_flag("create token", "dry-run"));
    }
    let format = Format::of(args)?;
    let namespace = cx.place.namespace.clone();
    let path = resource::path(&resource::known("sa"), &namespace, name)? + "/token";

    let mut request = object([
        ("apiVersion", "authentication.k8s.io/v1".into()),
        ("kind", "TokenRequest".into()),
        ("spec", Json::object()),
    ]);
    if let Some(span) = args.duration("duration")? {
        put(&mut request, "spec.expirationSeconds", span.as_secs());
    }
    let audiences = args.all("audience");
    if !audiences.is_empty() {
        put(&mut request, "spec.audiences", texts(audiences));
    }

    let answer = cx
        .post(&path, &request)
        .map_err(|failure| failure.with_prefix("failed to create token"))?;
    cx.print(&match format.is_table() {
        true => format!("{}\n", answer.text("status.token")),
        false => output::changed(&format, &answer, "")?,
    });
    Ok(Outcome::Done)
}
