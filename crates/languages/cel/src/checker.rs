//! The type checker. Follows cel-go's `checker` package.

use base::Str;

use crate::ast::{Expr, Issue, Macro, Node};
use crate::types::{self, Fields};
use crate::{Env, Type, Value, overloads};

/// The most nodes in an inferred type. Anything beyond becomes `dyn`, because nested macros can
/// double the size of a type at each step.
const TYPE_SIZE_MAX: usize = 128;

struct Checker<'a> {
    env: &'a Env,
    locals: Vec<(Str, Type)>,
    /// What each type variable has been inferred to be.
    bindings: Vec<Option<Type>>,
    /// Earlier states of `bindings`, for undoing an overload that doesn't match.
    trail: Vec<(usize, Option<Type>)>,
    issues: Vec<Issue>,
}

/// Sets the type of every node, and resolves qualified names.
pub(crate) fn check(env: &Env, root: &mut Expr) -> Result<(), Vec<Issue>> {
    let mut checker = Checker {
        env,
        locals: Vec::new(),
        bindings: Vec::new(),
        trail: Vec::new(),
        issues: Vec::new(),
    };
    checker.check(root);
    checker.finish(root);
    if checker.issues.is_empty() { Ok(()) } else { Err(checker.issues) }
}

/// Returns the type that an identifier such as `int` denotes.
fn type_named(name: &str) -> Option<Type> {
    const PLAIN: [&str; 6] = ["bool", "int", "uint", "double", "string", "bytes"];
    Some(match name {
        "list" => Type::list(Type::Dyn),
        "map" => Type::map(Type::Dyn, Type::Dyn),
        "null_type" => Type::NULL,
        "type" | "optional_type" | "net.IP" | "net.CIDR" => Type::Dyn,
        "google.protobuf.Duration" => Type::DURATION,
        "google.protobuf.Timestamp" => Type::TIMESTAMP,
        _ => Type::Named(PLAIN.into_iter().find(|plain| *plain == name)?),
    })
}

/// Returns the less specific of two compatible types.
fn most_general(a: Type, b: Type) -> Type {
    fn is_as_general(a: &Type, b: &Type) -> bool {
        match (a, b) {
            (Type::Dyn | Type::Variable(_), _) => true,
            (Type::Generic(_, a), Type::Generic(_, b)) => {
                a.iter().zip(b.iter()).all(|(a, b)| is_as_general(a, b))
            }
            _ => a == b,
        }
    }
    if is_as_general(&a, &b) { a } else { b }
}

/// Renumbers the type parameters of a signature, starting at `first`.
fn instantiate(ty: &Type, first: usize) -> Type {
    match ty {
        Type::Variable(index) => Type::Variable(first + index),
        Type::Generic(name, inner) => {
            Type::Generic(name, inner.iter().map(|ty| instantiate(ty, first)).collect())
        }
        other => other.clone(),
    }
}

fn mentions(ty: &Type, variable: usize) -> bool {
    match ty {
        Type::Generic(_, inner) => inner.iter().any(|ty| mentions(ty, variable)),
        other => *other == Type::Variable(variable),
    }
}

impl Checker<'_> {
    #[inline(never)]
    fn fail(&mut self, at: usize, message: String) -> Type {
        self.issues.push(Issue::new(at, message));
        Type::Error
    }

    #[inline(never)]
    fn undeclared(&mut self, at: usize, name: &str) -> Type {
        self.fail(at, format!("undeclared reference to '{name}' (in container '')"))
    }

    fn fresh(&mut self) -> Type {
        self.bindings.push(None);
        Type::Variable(self.bindings.len() - 1)
    }

    /// Replaces type variables by their bindings, and if `is_final`, the others by `dyn`.
    fn substitute(&self, ty: &Type, is_final: bool, budget: &mut usize) -> Type {
        let Some(left) = budget.checked_sub(1) else { return Type::Dyn };
        *budget = left;
        match ty {
            Type::Variable(index) => match &self.bindings[*index] {
                Some(bound) => self.substitute(bound, is_final, budget),
                None if is_final => Type::Dyn,
                None => ty.clone(),
            },
            Type::Generic(name, inner) => Type::Generic(
                name,
                inner.iter().map(|ty| self.substitute(ty, is_final, budget)).collect(),
            ),
            other => other.clone(),
        }
    }

    #[inline(never)]
    fn resolve(&self, ty: &Type) -> Type {
        self.substitute(ty, false, &mut { TYPE_SIZE_MAX })
    }

    fn finish(&self, expr: &mut Expr) {
        expr.ty = self.substitute(&expr.ty, true, &mut { TYPE_SIZE_MAX });
        expr.args.iter_mut().for_each(|arg| self.finish(arg));
    }

    /// Returns whether two types are compatible, and binds type variables to make them so.
    fn unify(&mut self, a: &Type, b: &Type) -> bool {
        match (a, b) {
            (other, Type::Variable(index)) | (Type::Variable(index), other) => {
                self.bind(*index, other)
            }
            _ if a.is_dyn() || b.is_dyn() => true,
            (Type::Named("null"), other) | (other, Type::Named("null")) => other.is_nullable(),
            (Type::Generic("type", _), Type::Generic("type", _)) => true,
            (Type::Generic(name, a), Type::Generic(other, b)) => {
                name == other && a.iter().zip(b.iter()).all(|(a, b)| self.unify(a, b))
            }
            _ => a == b,
        }
    }

    fn bind(&mut self, index: usize, ty: &Type) -> bool {
        let (mut ty, bound) = (self.resolve(ty), self.resolve(&Type::Variable(index)));
        if ty == bound {
            return true;
        }
        if self.bindings[index].is_some() {
            if !self.unify(&ty, &bound) {
                return false;
            }
            ty = most_general(self.resolve(&ty), self.resolve(&bound));
        }
        if mentions(&ty, index) {
            return false;
        }
        self.trail.push((index, self.bindings[index].replace(ty)));
        true
    }

    /// Unifies types pairwise, and leaves no bindings behind if any pair is incompatible.
    fn unify_all(&mut self, actual: &[Type], expected: &[Type]) -> bool {
        self.trail.clear();
        let fits = actual.iter().zip(expected).all(|(a, b)| self.unify(a, b));
        while !fits && let Some((index, old)) = self.trail.pop() {
            self.bindings[index] = old;
        }
        fits
    }

    #[inline(never)]
    fn expect(&mut self, expr: &Expr, expected: Type) {
        if !self.unify_all(std::slice::from_ref(&expr.ty), std::slice::from_ref(&expected)) {
            let expected = self.resolve(&expected);
            self.fail(expr.at, format!("expected type '{expected}' but found '{}'", expr.ty));
        }
    }

    fn variable(&self, name: &str) -> Option<Type> {
        let local = self.locals.iter().rev().find(|local| local.0 == name).map(|local| &local.1);
        local
            .or_else(|| {
                self.env.variables.iter().find(|global| global.0 == name).map(|global| &global.1)
            })
            .cloned()
    }

    /// Resolves a name with or without dots as a variable or a type.
    #[inline(never)]
    fn name(&mut self, expr: &mut Expr) -> Option<Type> {
        let name = Str::from(expr.qualified_name()?);
        let (node, ty) = match self.variable(&name) {
            Some(ty) => (Node::Ident(name), ty),
            None => {
                let ty = Type::Generic("type", [type_named(&name)?].into());
                (Node::Literal(Value::Type(name)), ty)
            }
        };
        (expr.node, expr.args) = (node, Vec::new());
        Some(ty)
    }

    fn check(&mut self, expr: &mut Expr) -> Type {
        let ty = self.name(expr).unwrap_or_else(|| self.infer(expr));
        expr.ty = self.resolve(&ty);
        expr.ty.clone()
    }

    fn infer(&mut self, expr: &mut Expr) -> Type {
        let (at, args) = (expr.at, &mut expr.args);
        match &mut expr.node {
            Node::Literal(Value::Null) => Type::NULL,
            Node::Literal(value) => Type::Named(value.type_name()),
            Node::Ident(name) => self.undeclared(at, name),
            Node::Select(field) => self.select(&mut args[0], field, false, at),
            Node::OptionalSelect(field) => self.select(&mut args[0], field, true, at),
            Node::Has(field) => {
                self.select(&mut args[0], field, false, at);
                Type::BOOL
            }
            Node::Call { name, is_method } => self.call(name, is_method, args, at),
            Node::List => Type::list(self.join(args, 0, 1)),
            Node::Map => Type::map(self.join(args, 0, 2), self.join(args, 1, 2)),
            Node::Object(name) => self.object(name, args, at),
            Node::IfPresent => {
                self.check(&mut args[0]);
                self.unwrap_optional(&args[0])
            }
            Node::Comprehension { kind, variables } => {
                self.comprehension(*kind, variables, args, at)
            }
        }
    }

    #[inline(never)]
    fn unwrap_optional(&mut self, expr: &Expr) -> Type {
        if expr.ty.is_dyn() {
            return expr.ty.clone();
        }
        let inner = self.fresh();
        self.expect(expr, Type::optional(inner.clone()));
        inner
    }

    /// Returns the common type of every `step`th operand.
    #[inline(never)]
    fn join(&mut self, args: &mut [Expr], first: usize, step: usize) -> Type {
        let mut joined = None;
        for arg in args.iter_mut().skip(first).step_by(step) {
            let ty = self.check(arg);
            joined = Some(match joined {
                None => ty,
                Some(old)
                    if self.unify_all(std::slice::from_ref(&old), std::slice::from_ref(&ty)) =>
                {
                    most_general(old, ty)
                }
                Some(_) => Type::Dyn,
            });
        }
        joined.unwrap_or_else(|| self.fresh())
    }

    #[inline(never)]
    fn select(
        &mut self,
        operand: &mut Expr,
        field: &mut Str,
        is_optional: bool,
        at: usize,
    ) -> Type {
        let outer = self.check(operand);
        let inner = outer.parameters("optional_type").map(|inner| &inner[0]);
        let ty = match inner.unwrap_or(&outer) {
            Type::Generic("map", entry) => entry[1].clone(),
            Type::Object(_, fields) => {
                if fields.get(field).is_none() && crate::is_reserved(field) {
                    let escaped = format!("__{field}__");
                    if fields.get(&escaped).is_some() {
                        *field = escaped.into();
                    }
                }
                fields
                    .get(field)
                    .unwrap_or_else(|| self.fail(at, format!("undefined field '{field}'")))
            }
            Type::Dyn | Type::Error | Type::Variable(_) => Type::Dyn,
            other => {
                self.fail(at, format!("type '{other}' does not support field selection"));
                Type::Dyn
            }
        };
        if is_optional || inner.is_some() { Type::optional(ty) } else { ty }
    }

    fn call(
        &mut self,
        name: &mut Str,
        is_method: &mut bool,
        args: &mut Vec<Expr>,
        at: usize,
    ) -> Type {
        if *is_method && let Node::Ident(namespace) = &args[0].node {
            let qualified = format!("{namespace}.{name}");
            if !overloads::of(&qualified).is_empty() {
                (*name, *is_method) = (qualified.into(), false);
                args.remove(0);
            }
        }
        let arg_types: Vec<Type> = args.iter_mut().map(|arg| self.check(arg)).collect();
        if matches!(name.as_str(), "_&&_" | "_||_") {
            args.iter().for_each(|arg| self.expect(arg, Type::BOOL));
            return Type::BOOL;
        }
        self.overload(name, *is_method, &arg_types, at)
    }

    /// Returns the result type of the overloads that accept the given arguments.
    #[inline(never)]
    fn overload(&mut self, name: &str, is_method: bool, arg_types: &[Type], at: usize) -> Type {
        let overloads = overloads::of(name);
        if overloads.is_empty() {
            return self.undeclared(at, name);
        }
        let mut result = None;
        for overload in
            overloads.iter().filter(|o| o.is_method == is_method && o.args.len() == arg_types.len())
        {
            let first = self.bindings.len();
            self.bindings.extend([None, None]);
            let expected: Vec<Type> =
                overload.args.iter().map(|ty| instantiate(ty, first)).collect();
            if self.unify_all(arg_types, &expected) {
                let ty = self.resolve(&instantiate(&overload.result, first));
                result = Some(if result.is_none_or(|other| other == ty) { ty } else { Type::Dyn });
            } else {
                self.bindings.truncate(first);
            }
        }
        result.unwrap_or_else(|| {
            let signature = match is_method {
                true => format!("{}.({})", arg_types[0], types::join(&arg_types[1..])),
                false => format!("({})", types::join(arg_types)),
            };
            self.fail(
                at,
                format!("found no matching overload for '{name}' applied to '{signature}'"),
            )
        })
    }

    #[inline(never)]
    fn object(&mut self, name: &Str, args: &mut [Expr], at: usize) -> Type {
        let ty = match name.split('.').next() {
            Some("Object") if self.env.mutations => Type::Object(name.clone(), Fields::Open),
            _ if self.env.mutations && name == "JSONPatch" => {
                let text = |name| (name, Type::STRING);
                Type::object(name, &[text("op"), text("path"), text("from"), ("value", Type::Dyn)])
            }
            _ => return self.undeclared(at, name),
        };
        let Type::Object(_, fields) = &ty else { return ty };
        for entry in args.chunks_mut(2) {
            let actual = self.check(&mut entry[1]);
            let (field, at) = (entry[0].string_literal().unwrap_or_default(), entry[0].at);
            let message = match fields.get(field) {
                None => format!("undefined field '{field}'"),
                Some(expected) if self.unify(&actual, &expected) => continue,
                Some(expected) => {
                    format!(
                        "expected type of field '{field}' is '{expected}' but provided type is '{actual}'"
                    )
                }
            };
            self.fail(at, message);
        }
        ty
    }

    /// Returns the types of a range's keys or indices, and of its values.
    #[inline(never)]
    fn range(&mut self, kind: Macro, range: &mut Expr) -> [Type; 2] {
        match self.check(range) {
            _ if matches!(kind, Macro::OptMap | Macro::OptFlatMap) => {
                [Type::Dyn, self.unwrap_optional(range)]
            }
            Type::Generic("list", item) => [Type::INT, item[0].clone()],
            Type::Generic("map", entry) => [entry[0].clone(), entry[1].clone()],
            Type::Dyn | Type::Error | Type::Variable(_) => [Type::Dyn, Type::Dyn],
            other => {
                let why = "cannot be range of a comprehension (must be list, map, or dynamic)";
                [self.fail(range.at, format!("expression of type '{other}' {why}")), Type::Error]
            }
        }
    }

    fn comprehension(
        &mut self,
        kind: Macro,
        variables: &[Str],
        args: &mut [Expr],
        at: usize,
    ) -> Type {
        let [range, filter @ .., body] = args else { return Type::Error };
        let [key, value] = self.range(kind, range);
        let binds_key = variables.len() == 2 || range.ty.parameters("map").is_some();
        let item = if binds_key { key.clone() } else { value.clone() };
        self.locals.extend(variables.iter().cloned().zip([item.clone(), value]));
        for filter in filter {
            let condition = self.check(filter);
            self.overload(
                "_?_:_",
                false,
                &[condition, Type::list(Type::Dyn), Type::list(Type::Dyn)],
                at,
            );
        }
        let result = self.check(body);
        self.locals.truncate(self.locals.len() - variables.len());
        match kind {
            Macro::All | Macro::Exists => {
                self.expect(body, Type::BOOL);
                Type::BOOL
            }
            Macro::ExistsOne => {
                self.overload("_?_:_", false, &[result, Type::INT, Type::INT], at);
                Type::BOOL
            }
            Macro::Filter => self.overload(
                "_?_:_",
                false,
                &[result, Type::list(item.clone()), Type::list(item)],
                at,
            ),
            Macro::Map => Type::list(result),
            Macro::SortBy => Type::list(item),
            Macro::TransformMap => Type::map(key, result),
            Macro::TransformMapEntry => {
                let entries = Type::map(self.fresh(), self.fresh());
                self.expect(body, entries.clone());
                entries
            }
            Macro::OptMap => Type::optional(result),
            Macro::OptFlatMap => Type::optional(self.unwrap_optional(body)),
        }
    }
}
