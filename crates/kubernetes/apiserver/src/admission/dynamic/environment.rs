//! The CEL declarations of admission expressions.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/admission/plugin/cel/compile.go`.

use base::Str;
use cel::{Env, Fields, Program, Type};

/// An expression's program, or the message for why it doesn't compile.
pub(crate) type Compiled = Result<Program, String>;

/// What an expression is for, which decides its declarations and its result type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    MatchCondition,
    Variable,
    Validation,
    Message,
    AuditAnnotation,
    ApplyConfiguration,
    JsonPatch,
}

/// Compiles the expressions of one policy or webhook.
#[derive(Clone)]
pub(crate) struct Compiler {
    pub object: Type,
    /// The type of `params`, if the policy has a `paramKind`.
    pub params: Option<Type>,
    is_mutating: bool,
    variables: Vec<(Str, Type)>,
}

impl Compiler {
    pub(crate) fn new(has_params: bool, is_mutating: bool) -> Compiler {
        Compiler {
            object: Type::Dyn,
            params: has_params.then_some(Type::Dyn),
            is_mutating,
            variables: Vec::new(),
        }
    }

    /// Compiles a variable and declares it for later expressions.
    pub(crate) fn variable(&mut self, name: &str, source: &str) -> Compiled {
        let compiled = self.compile(source, Purpose::Variable);
        let ty = compiled.as_ref().map_or(Type::Dyn, |program| declared(program.result_type()));
        self.variables.retain(|(earlier, _)| earlier != name);
        self.variables.push((name.into(), ty));
        compiled
    }

    pub(crate) fn compile(&self, source: &str, purpose: Purpose) -> Compiled {
        let program = self
            .env(purpose)
            .compile(source.trim())
            .map_err(|why| format!("compilation failed: {why}"))?;

        let found = program.result_type().to_string();
        let expected = match purpose {
            Purpose::MatchCondition | Purpose::Validation => "bool",
            Purpose::Message => "string",
            Purpose::AuditAnnotation if !matches!(found.as_str(), "string" | "null") => {
                "one of [string null_type]"
            }
            Purpose::Variable | Purpose::AuditAnnotation => return Ok(program),
            Purpose::ApplyConfiguration => "Object",
            Purpose::JsonPatch => "list(JSONPatch)",
        };
        if found == expected {
            Ok(program)
        } else {
            Err(format!("must evaluate to {expected} but got {found}"))
        }
    }

    pub(super) fn env(&self, purpose: Purpose) -> Env {
        let mut variables = vec![
            ("object", self.object.clone()),
            ("oldObject", self.object.clone()),
            ("request", request_type()),
            ("namespaceObject", namespace_type()),
        ];
        variables.extend(self.params.clone().map(|ty| ("params", ty)));
        if purpose != Purpose::Message {
            variables.extend([
                ("authorizer", Type::AUTHORIZER),
                ("authorizer.requestResource", Type::RESOURCE_CHECK),
            ]);
        }
        if purpose != Purpose::MatchCondition
            && (!self.variables.is_empty() || purpose == Purpose::Variable)
        {
            let fields = Fields::Declared(self.variables.iter().cloned().collect());
            variables.push(("variables", Type::Object("kubernetes.variables".into(), fields)));
        }
        Env { variables, mutations: self.is_mutating && purpose != Purpose::MatchCondition }
    }
}

/// Returns the type that a variable is declared with. Upstream keeps only primitives, lists and maps.
fn declared(ty: &Type) -> Type {
    match ty {
        Type::Named(name) if !name.contains('.') => ty.clone(),
        Type::Generic(name @ ("list" | "map"), inner) => {
            Type::Generic(name, inner.iter().map(declared).collect())
        }
        _ => Type::Dyn,
    }
}

/// Creates an object type from the space-separated names of its string fields, and its other fields.
fn object(name: &str, strings: &str, others: &[(&str, Type)]) -> Type {
    let fields =
        strings.split_whitespace().map(|field| (field, Type::STRING)).chain(others.iter().cloned());
    Type::object(&format!("kubernetes.{name}"), &fields.collect::<Vec<_>>())
}

fn request_type() -> Type {
    let kind = object("GroupVersionKind", "group version kind", &[]);
    let resource = object("GroupVersionResource", "group version resource", &[]);
    let strings = Type::list(Type::STRING);
    let user = object(
        "UserInfo",
        "username uid",
        &[("groups", strings.clone()), ("extra", Type::map(Type::STRING, strings))],
    );
    let others = [
        ("kind", kind.clone()),
        ("requestKind", kind),
        ("resource", resource.clone()),
        ("requestResource", resource),
        ("userInfo", user),
        ("dryRun", Type::BOOL),
        ("options", Type::Dyn),
    ];
    object("AdmissionRequest", "subResource requestSubResource name namespace operation", &others)
}

fn namespace_type() -> Type {
    let strings = Type::list(Type::STRING);
    let labels = Type::map(Type::STRING, Type::STRING);
    let others = [
        ("labels", labels.clone()),
        ("annotations", labels),
        ("creationTimestamp", Type::TIMESTAMP),
        ("deletionTimestamp", Type::TIMESTAMP),
        ("deletionGracePeriodSeconds", Type::INT),
        ("generation", Type::INT),
        ("finalizers", strings.clone()),
    ];
    let condition = object(
        "NamespaceCondition",
        "status type message reason",
        &[("lastTransitionTime", Type::TIMESTAMP)],
    );

    let parts = [
        (
            "metadata",
            object("NamespaceMetadata", "name generateName namespace UID resourceVersion", &others),
        ),
        ("spec", object("NamespaceSpec", "", &[("finalizers", strings)])),
        ("status", object("NamespaceStatus", "phase", &[("conditions", Type::list(condition))])),
    ];
    object("Namespace", "", &parts)
}
