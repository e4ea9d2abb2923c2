//! Checks of literals that follow type checking, like cel-go's AST validators.

use crate::ast::{Expr, Issue, Node};
use crate::library::{format, time};
use crate::{Type, regex_syntax};

/// Rejects mixed list and map literals, and invalid constant arguments.
pub(crate) fn validate(root: &Expr) -> Result<(), Vec<Issue>> {
    let mut issues = Vec::new();
    visit(root, false, &mut issues);
    if issues.is_empty() { Ok(()) } else { Err(issues) }
}

fn visit(expr: &Expr, mut may_mix: bool, issues: &mut Vec<Issue>) {
    match &expr.node {
        Node::Call { name, .. } if name == "format" => {
            may_mix = true;
            issues.extend(format_call(expr));
        }
        Node::Call { name, is_method } => {
            issues.extend(argument(name, expr.args.get(usize::from(*is_method))))
        }
        Node::List if !may_mix => issues.extend(mixed(&expr.args, 1).into_iter().take(1)),
        Node::Map if !may_mix => issues.extend(mixed(&expr.args, 2)),
        _ => {}
    }
    expr.args.iter().for_each(|arg| visit(arg, may_mix, issues));
}

/// Reports the operands whose type differs from that of the first entry, which has `width` operands.
fn mixed(args: &[Expr], width: usize) -> Vec<Issue> {
    let pairs = args.iter().enumerate().map(|(i, arg)| (&args[i % width].ty, arg));
    let wrong = pairs.filter(|(expected, arg)| **expected != arg.ty);
    wrong
        .map(|(expected, arg)| {
            Issue::new(arg.at, format!("expected type '{expected}' but found '{}'", arg.ty))
        })
        .collect()
}

fn argument(function: &str, arg: Option<&Expr>) -> Option<Issue> {
    let text = arg?.string_literal()?;
    let is_valid = match function {
        "duration" => time::parse_duration(text).is_some(),
        "timestamp" => time::parse_timestamp(text).is_some(),
        "matches" => regex_syntax::check(text).is_ok(),
        _ => true,
    };
    (!is_valid)
        .then(|| Issue::new(arg.map_or(0, |arg| arg.at), format!("invalid {function} argument")))
}

/// Checks a constant format string against a list literal.
fn format_call(call: &Expr) -> Option<Issue> {
    let [target, Expr { node: Node::List, args, .. }] = &call.args[..] else { return None };
    let clauses = match format::parse(target.string_literal()?, args.len()) {
        Ok((clauses, _)) => clauses,
        Err(message) => return Some(Issue::new(call.at, message)),
    };
    for (clause, arg) in clauses.iter().zip(args) {
        let name = match &arg.ty {
            Type::Dyn => continue,
            Type::Named(name) | Type::Generic(name, _) => name.to_string(),
            other => other.to_string(),
        };
        if let Err(message) = clause.accepts(&name) {
            return Some(Issue::new(arg.at, message));
        }
    }
    let (used, supplied) = (clauses.len(), args.len());
    let message =
        format!("too many arguments supplied to string.format (expected {used}, got {supplied})");
    (supplied > used).then(|| Issue::new(call.at, message))
}
