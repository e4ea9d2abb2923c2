//! Validates the CEL rules and the defaults in the schema of a CustomResourceDefinition.

use api::Json;

use super::check::{self, NO_PATH};
use super::rules::{self, Rule, VALIDATIONS};
use super::schema::{LIST_TYPE, Schema};
use super::{cel_types, embedded, prune};
use crate::errors::field_error;
use crate::go_quoted;
use crate::validation::FieldError;

/// The limits on the estimated cost of one expression, and of all expressions in a schema.
const EXPRESSION_COST_MAX: u64 = 10_000_000;
const SCHEMA_COST_MAX: u64 = 100_000_000;
/// The most expressions that are blamed for the total cost.
const CONTRIBUTORS_MAX: usize = 4;

/// Validates a structural schema, whose path is `at`.
pub(crate) fn validate(schema: &Json, at: &str) -> Vec<FieldError> {
    let mut walk = Walk::default();
    walk.visit(&Place {
        schema: Schema(schema),
        at,
        is_root: true,
        cardinality: Some(1),
        uncorrelatable: None,
    });
    let Walk { mut errors, mut costs } = walk;
    let total = costs.iter().map(|(_, cost)| *cost).fold(0, u64::saturating_add);
    if total > SCHEMA_COST_MAX {
        base::sort::by(&mut costs, |a, b| b.1.cmp(&a.1));
        for (path, _) in
            costs.iter().filter(|(_, cost)| *cost >= SCHEMA_COST_MAX / 100).take(CONTRIBUTORS_MAX)
        {
            let why = "Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema";
            errors.push(field_error("FieldValueForbidden", path, why));
        }
        let what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema";
        errors.push(too_costly(at, what, total, SCHEMA_COST_MAX));
    }
    errors
}

fn too_costly(at: &str, what: &str, cost: u64, limit: u64) -> FieldError {
    let factor = match cost as f64 / limit as f64 {
        factor if factor > 100.0 => "more than 100".into(),
        factor if factor < 1.5 => format!("{factor:.6}"),
        factor => format!("{factor:.1}"),
    };
    let message = format!(
        "Forbidden: {what} exceeds budget by factor of {factor}x (try simplifying the rule, or adding maxItems, \
         maxProperties, and maxLength where arrays, maps, and strings are declared)"
    );
    field_error("FieldValueForbidden", at, message)
}

#[derive(Clone, Copy)]
struct Place<'a> {
    schema: Schema<'a>,
    at: &'a str,
    is_root: bool,
    /// How many values an object can have here, if the lists and maps above have limits.
    cardinality: Option<u64>,
    /// The path of the outermost list above whose items can't be matched with their old states.
    uncorrelatable: Option<&'a str>,
}

#[derive(Default)]
struct Walk {
    errors: Vec<FieldError>,
    /// The path and estimated cost of each expression.
    costs: Vec<(String, u64)>,
}

impl Walk {
    fn invalid(&mut self, at: &str, value: &str, why: &str) {
        self.errors.push(field_error(
            "FieldValueInvalid",
            at,
            format!("Invalid value: {value}: {why}"),
        ));
    }

    fn visit(&mut self, place: &Place<'_>) {
        let (Place { schema, at, .. }, before) = (*place, self.errors.len());
        let below = Place { is_root: false, ..*place };
        for (name, schema) in schema.properties() {
            self.visit(&Place { schema, at: &format!("{at}.properties[{name}]"), ..below });
        }
        for (key, limit) in [("items", "maxItems"), ("additionalProperties", "maxProperties")] {
            let Some(inner) = schema.child(key) else { continue };
            let cardinality = place
                .cardinality
                .zip(schema.limit(limit))
                .map(|(outer, size_max)| outer.saturating_mul(size_max));
            let is_unkeyed = key == "items" && schema.text(LIST_TYPE) != "map";
            let uncorrelatable = place.uncorrelatable.or(is_unkeyed.then_some(at));
            self.visit(&Place {
                schema: inner,
                at: &format!("{at}.{key}"),
                cardinality,
                uncorrelatable,
                ..below
            });
        }
        for (i, rule) in rules::compile(schema, place.is_root).iter().enumerate() {
            self.check_rule(
                place,
                rule,
                Schema(&schema.list(VALIDATIONS)[i]),
                &format!("{at}.{VALIDATIONS}[{i}]"),
            );
        }
        if let Some(default) = schema.0.get("default").filter(|_| self.errors.len() == before) {
            self.check_default(schema, default, &format!("{at}.default"));
        }
    }

    fn check_rule(&mut self, place: &Place<'_>, rule: &Rule, json: Schema<'_>, at: &str) {
        let schema = place.schema;
        if rules::field_path(schema, json.text("fieldPath"), "").is_none() {
            return self.invalid(
                &format!("{at}.fieldPath"),
                &go_quoted(json.text("fieldPath")),
                "must be a valid path",
            );
        }
        let most = || cel_types::REQUEST_BYTES_MAX / (cel_types::min_serialized_size(schema) + 1);
        let expressions = [
            ("rule", Some(&rule.program), place.cardinality.unwrap_or_else(most)),
            ("messageExpression", rule.message.as_ref(), 1),
        ];
        for (key, program, times) in expressions {
            let at = format!("{at}.{key}");
            match program {
                Some(Ok(program)) => {
                    let cost = program
                        .estimated_cost(&|path| cel_types::max_size(schema, path))
                        .saturating_mul(times);
                    if cost > EXPRESSION_COST_MAX {
                        self.errors.push(too_costly(
                            &at,
                            &format!("estimated {key} cost"),
                            cost,
                            EXPRESSION_COST_MAX,
                        ));
                    }
                    self.costs.push((at, cost));
                }
                Some(Err(why)) => self.invalid(&at, &go_struct(json), why),
                None => {}
            }
        }
        let is_transition = rule.program.as_ref().is_ok_and(|program| program.uses("oldSelf"));
        if let Some(list) = place.uncorrelatable.filter(|_| is_transition) {
            let why = format!(
                "oldSelf cannot be used on the uncorrelatable portion of the schema within {list}"
            );
            self.invalid(&format!("{at}.rule"), &go_quoted(json.text("rule")), &why);
        }
        if let Some(flag) = json.0.get("optionalOldSelf").filter(|_| !is_transition) {
            self.invalid(
                &format!("{at}.optionalOldSelf"),
                &flag.to_string(),
                "may not be set if oldSelf is not used in rule",
            );
        }
    }

    fn check_default(&mut self, schema: Schema<'_>, default: &Json, at: &str) {
        let mut unknown = Vec::new();
        prune::prune(schema.0, &mut default.clone(), "default", &mut unknown);
        if !unknown.is_empty() && !at.contains(".properties[metadata]") {
            return self.invalid(at, &default.to_string(), "must not have unknown fields");
        }
        let embedded_errors = embedded::validate(schema, default, at);
        if !embedded_errors.is_empty() {
            return self.errors.extend(embedded_errors);
        }

        let mut errors = check::validate(schema, default, None);
        for error in &mut errors {
            error.field = if error.field == NO_PATH {
                at.into()
            } else {
                format!("{at}.{}", error.field).into()
            };
        }
        if let Some(node) = rules::Node::compile(schema, false).filter(|_| errors.is_empty()) {
            // A default must be valid both when it is first set and when an update keeps it.
            errors = node.validate(schema, default, None, at, &mut Vec::new());
            if errors.is_empty() {
                errors = node.validate(schema, default, Some(default), at, &mut Vec::new());
            }
        }
        self.errors.extend(errors);
    }
}

/// Formats a rule like upstream's internal struct, for error messages.
fn go_struct(rule: Schema<'_>) -> String {
    let text = |key| Json::from(rule.text(key));
    let pointer = |key| rule.0.get(key).cloned().unwrap_or_default();
    let mut json = Json::object();
    json.set("Rule", text("rule"));
    json.set("Message", text("message"));
    json.set("MessageExpression", text("messageExpression"));
    json.set("Reason", pointer("reason"));
    json.set("FieldPath", text("fieldPath"));
    json.set("OptionalOldSelf", pointer("optionalOldSelf"));
    json.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}
