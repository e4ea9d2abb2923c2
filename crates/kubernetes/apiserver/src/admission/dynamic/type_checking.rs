//! Fills in `status.typeChecking` of a ValidatingAdmissionPolicy.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go`.
//!
//! Known deviations:
//! - The status is written right after the policy. Upstream, kube-controller-manager writes it.

use api::admissionregistration::v1::ValidatingAdmissionPolicy;
use api::schema::Ty;
use api::wire::Subresource;
use api::{Json, Kind};
use cel::Type;

use super::config::{items, text};
use super::environment::{Compiler, Purpose};
use crate::errors::Refusal;
use crate::registry::{self, Row};
use crate::{ApiServer, Write, managed};

/// The most kinds that one policy is checked against.
const KINDS_MAX: usize = 10;

impl ApiServer {
    /// Checks a policy's validations against the schemas of the kinds that it names.
    pub(crate) fn type_check_policy(&mut self, write: &Write, name: &str) -> Result<(), Refusal> {
        let row = registry::of(ValidatingAdmissionPolicy::INFO).expect("registered");
        let Some(old) = self.stored(row, "", name).cloned() else { return Ok(()) };
        let mut json = old.to_json();
        let generation = old.meta().generation;
        if json.at(&["status", "observedGeneration"]).and_then(Json::as_i64) == Some(generation) {
            return Ok(());
        }

        let warnings = self.type_warnings(json.get("spec").unwrap_or(&Json::Null));
        let status = json.entry("status");
        status.set("observedGeneration", generation);
        status.set("typeChecking", Json::object());
        status.entry("typeChecking").set("expressionWarnings", warnings);
        let new = api::Object::decode(row.info, json, &mut api::Decode::new());
        let inner = Write { subresource: Subresource::Status, verb: "status", ..write.clone() };
        self.put(&inner, row, Some(&old), new).map(drop)
    }

    fn type_warnings(&self, spec: &Json) -> Vec<Json> {
        let rules = items(spec.get("matchConstraints").unwrap_or(&Json::Null), "resourceRules");
        let is_named = |row: &&Row| {
            let parts = [
                ("apiGroups", row.info.group),
                ("apiVersions", row.info.version),
                ("resources", row.info.plural),
            ];
            rules.iter().any(|rule| {
                parts.iter().all(|(key, name)| items(rule, key).contains(&Json::from(*name)))
            })
        };
        let mut rows: Vec<&Row> = self.all_rows().filter(is_named).collect();
        base::sort::by_key(&mut rows, |row| (row.info.group, row.info.version, row.info.kind));

        let compilers: Vec<(&Row, Compiler)> = rows
            .into_iter()
            .take(KINDS_MAX)
            .map(|row| (row, self.typed_compiler(spec, row)))
            .collect();

        let mut warnings = Vec::new();
        for (i, validation) in items(spec, "validations").iter().enumerate() {
            for key in ["expression", "messageExpression"]
                .into_iter()
                .filter(|key| validation.get(key).is_some())
            {
                let problems = compilers.iter().filter_map(|(row, compiler)| {
                    let why =
                        compiler.env(Purpose::Validation).compile(text(validation, key)).err()?;
                    Some(format!(
                        "{}: {why}\n",
                        managed::go_kind(&row.info.api_version(), row.info.kind)
                    ))
                });
                let problems: Vec<String> = problems.collect();
                if !problems.is_empty() {
                    let mut warning = Json::object();
                    warning.set("fieldRef", format!("spec.validations[{i}].{key}"));
                    warning.set("warning", problems.join("\n"));
                    warnings.push(warning);
                }
            }
        }
        warnings
    }

    fn typed_compiler(&self, spec: &Json, row: &Row) -> Compiler {
        let mut compiler = Compiler::new(false, false);
        compiler.object = type_of(row);
        compiler.params = spec.get("paramKind").map(|kind| {
            let is_param_kind = |row: &&Row| {
                row.info.kind == text(kind, "kind")
                    && row.info.api_version() == text(kind, "apiVersion")
            };
            self.all_rows().find(is_param_kind).map_or(Type::Dyn, type_of)
        });
        for variable in items(spec, "variables") {
            // Upstream reports nothing for variables. One that doesn't compile is `dyn`.
            let _ = compiler.variable(text(variable, "name"), text(variable, "expression"));
        }
        compiler
    }
}

fn type_of(row: &Row) -> Type {
    match row.custom {
        Some(custom) => crate::custom::cel_types::resource_type(&custom.schema),
        None => Type::of_api(Ty::Struct(row.info.schema)),
    }
}
