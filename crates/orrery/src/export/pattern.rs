//! Converts the pattern of a check into a jq condition.
//!
//! The condition uses the functions in `values.jq`, and the variables `$object`, `$pods` (those of
//! the namespace) and `$opened`. Unlike in the simulator, cron schedules, URL paths, quota names and
//! the ports of Ingress backends are compared as written.

use api::Json;
use scenario::equivalence::{default_value, is_file_path, is_quantity};

/// Returns a condition that is true if its input matches `pattern`.
pub fn condition(pattern: &Json, literal: bool) -> String {
    Field { parent: "", key: "", literal }.matches(pattern)
}

/// The field that a part of a pattern is about.
#[derive(Clone, Copy)]
struct Field<'a> {
    parent: &'a str,
    key: &'a str,
    literal: bool,
}

impl Field<'_> {
    fn matches(self, pattern: &Json) -> String {
        match pattern {
            Json::Object(fields) if fields.is_empty() && self.parent == "$volume" => {
                ". != null".into()
            }
            Json::Object(fields) => all(fields.iter().map(|(key, value)| self.entry(key, value))),
            Json::Array(items) if items.is_empty() => "type == \"array\"".into(),
            Json::Array(items) => {
                all(items.iter().map(|item| format!("any(.[]?; {})", self.matches(item))))
            }
            scalar => match self.normalizer().filter(|_| !scalar.is_null()) {
                Some(normalize) => format!("({normalize}) == ({scalar} | {normalize})"),
                None => format!(". == {scalar}"),
            },
        }
    }

    fn entry(self, key: &str, operand: &Json) -> String {
        let each = || operand.items().iter().map(|item| self.matches(item));
        match key {
            "$exactly" if operand.is_object() => {
                format!(
                    "{} and (. // {{}} | keys) - ({operand} | keys) == []",
                    self.matches(operand)
                )
            }
            "$exactly" => format!("{} and all(.[]?; {})", self.matches(operand), any(each())),
            "$anyOf" => any(each()),
            "$allOf" => all(each()),
            "$not" => format!("({} | not)", self.matches(operand)),
            "$every" => format!("all(.[]?; {})", self.matches(operand)),
            "$atLeast" => format!("amount >= ({operand} | amount)"),
            "$atMost" => format!("amount != null and amount <= ({operand} | amount)"),
            "$matches" => format!(". != null and (tostring | test({operand}))"),
            "$tolerates" => format!("tolerates({operand})"),
            _ => {
                let field = Field { parent: self.key, key, ..self };
                format!("({} | {})", field.getter(operand), field.matches(operand))
            }
        }
    }

    /// Returns the filter that reads this field from its mapping.
    fn getter(self, pattern: &Json) -> String {
        let plain = format!(".[{}]", Json::from(self.key));
        let filter = match self.key {
            "$volume" => "volume($object)",
            "$command" => "commandline",
            "$pods" => "selected($pods)",
            "$original" => "$object.metadata.creationTimestamp < $opened",
            _ if self.literal || pattern.is_null() => &plain,
            "stringData" => ".data // {} | map_values(@base64d)",
            "matchLabels" => "equalities",
            "requests" if self.parent == "resources" => ".limits + .requests",
            "command" | "args" if pattern.as_array().is_some() => {
                ".command + .args + (commandline / \" \")"
            }
            "namespace" if self.parent != "metadata" => ".namespace // $object.metadata.namespace",
            _ => match default_value(self.parent, self.key) {
                Some(default) => {
                    return format!("{plain} | if . == null then {default} else . end");
                }
                None => &plain,
            },
        };
        filter.to_owned()
    }

    /// Returns the filter that gives all spellings of this field's value one form.
    fn normalizer(self) -> Option<&'static str> {
        Some(match self.key {
            _ if self.literal => return None,
            key if is_quantity(self.parent, key) => "quantity",
            key if is_file_path(self.parent, key) => "filepath",
            "image" if self.parent.ends_with("ontainers") => "image",
            "port" => "port($object)",
            "targetPort" => "port($object.spec.selector | selected($pods))",
            "maxSurge" => "podcount($object.spec.replicas; ceil)",
            "maxUnavailable" if self.parent == "rollingUpdate" => {
                "podcount($object.spec.replicas; floor)"
            }
            "maxUnavailable" | "minAvailable" => "podcount($object.status.expectedPods; ceil)",
            _ => return None,
        })
    }
}

fn all(conditions: impl Iterator<Item = String>) -> String {
    conditions.reduce(|left, right| format!("{left} and {right}")).unwrap_or("true".into())
}

fn any(conditions: impl Iterator<Item = String>) -> String {
    conditions.reduce(|left, right| format!("({left} or {right})")).unwrap_or("false".into())
}
