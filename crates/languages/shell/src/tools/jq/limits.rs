//! Limits on the work, memory and stack that a jq program may use.
//!
//! jaq has no limits of its own, and a panic can't be caught in the browser. Instead, every value is charged to a
//! budget, and [`instrument`] adds checks to the syntax tree wherever a program can branch or recurse. Once a limit
//! is exceeded, all later checks fail too, so `try` can't keep the program running.

use std::cell::Cell;

use jaq_core::load::lex::{StrPart, Tok, Token};
use jaq_core::load::parse::{BinaryOp, Def, Pattern, Term};
use jaq_core::path::Part;

/// The budget of one run. Copying one JSON node or 32 bytes of a string costs 1.
const BUDGET: usize = 12_000_000;
/// The cost of one evaluation step.
pub(super) const STEP_COST: usize = 8;
/// The maximum size of one value, in budget units.
pub(super) const VALUE_SIZE_MAX: usize = 500_000;
/// The maximum nesting depth of a value.
pub(super) const VALUE_DEPTH_MAX: usize = 200;
/// The maximum depth of calls to user-defined functions.
const CALL_DEPTH_MAX: usize = 64;
/// A backstop for recursion inside jaq. Frame sizes depend on the target, so the exact cutoff does too.
const STACK_BYTES_MAX: usize = if cfg!(target_arch = "wasm32") { 160 << 10 } else { 1 << 20 };

const TOO_LONG: &str = "the program exceeded the simulator's limit on steps";
const TOO_DEEP: &str = "the program exceeded the simulator's limit on recursion depth";
pub(super) const TOO_LARGE: &str = "the program exceeded the simulator's limit on value size";

// jaq's arithmetic and indexing traits take no context argument, so this state is thread-local.
thread_local! {
    static REMAINING: Cell<usize> = const { Cell::new(0) };
    static CALL_DEPTH: Cell<usize> = const { Cell::new(0) };
    static STACK_START: Cell<usize> = const { Cell::new(0) };
    static EXCEEDED: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Starts a run with a full budget.
pub(super) fn reset() {
    REMAINING.set(BUDGET);
    CALL_DEPTH.set(0);
    STACK_START.set(stack_address());
    EXCEEDED.set(None);
}

/// Returns the message of the first limit that this run exceeded.
pub(super) fn exceeded() -> Option<&'static str> {
    EXCEEDED.get()
}

/// Records that a limit was exceeded.
pub(super) fn exceed(message: &'static str) {
    EXCEEDED.set(exceeded().or(Some(message)));
}

/// Charges `cost` to the budget and checks the stack. Returns whether the program may continue.
pub(super) fn spend(cost: usize) -> bool {
    base::meter::count(|usage| usage.steps += cost.min(REMAINING.get()) as u64);
    match REMAINING.get().checked_sub(cost) {
        Some(remaining) => REMAINING.set(remaining),
        None => exceed(TOO_LONG),
    }
    if STACK_START.get().abs_diff(stack_address()) > STACK_BYTES_MAX {
        exceed(TOO_DEEP);
    }
    exceeded().is_none()
}

fn stack_address() -> usize {
    let marker = 0_u8;
    std::ptr::from_ref(std::hint::black_box(&marker)).addr()
}

/// Creates and advances a function's output iterator one call level deeper.
pub(super) fn nested<I: Iterator>(create: impl FnOnce() -> I) -> impl Iterator<Item = I::Item> {
    fn deeper<T>(run: impl FnOnce() -> T) -> T {
        let depth = CALL_DEPTH.replace(CALL_DEPTH.get() + 1);
        if depth >= CALL_DEPTH_MAX {
            exceed(TOO_DEEP);
        }
        let result = run();
        CALL_DEPTH.set(depth);
        result
    }
    let mut outputs = deeper(create);
    std::iter::from_fn(move || deeper(|| outputs.next()))
}

/// Returns an upper bound on how deeply the parser recurses for these tokens.
pub(super) fn parse_depth(tokens: &[Token<&str>]) -> usize {
    let inner = |token: &Token<&str>| match &token.1 {
        Tok::Block(tokens) => 6 + parse_depth(tokens),
        Tok::Str(parts) => {
            let depth = |part: &StrPart<&str, Token<&str>>| match part {
                StrPart::Term(token) => parse_depth(std::slice::from_ref(token)),
                _ => 0,
            };
            parts.len() + parts.iter().map(depth).max().unwrap_or(0)
        }
        _ => 0,
    };
    tokens.len() + tokens.iter().map(inner).max().unwrap_or(0)
}

/// Adds a `!step` check to every comma, fold step and nested function.
///
/// With `count_calls`, function bodies also run inside `!nested`, which limits the call depth. Built-in loops such as
/// `until` go without it, so that they stay tail-recursive.
pub(super) fn instrument(term: &mut Term<&str>, count_calls: bool) {
    let visit = |term: &mut Term<&str>| instrument(term, count_calls);

    match term {
        Term::BinOp(left, op, right) => {
            visit(left);
            visit(right);
            match op {
                BinaryOp::Comma => add_step(right),
                BinaryOp::Pipe(Some(pattern)) => instrument_pattern(pattern, count_calls),
                _ => {}
            }
        }
        Term::Fold(_, source, pattern, args) => {
            visit(source);
            instrument_pattern(pattern, count_calls);
            args.iter_mut().for_each(visit);
            args.iter_mut().for_each(add_step);
        }
        Term::Def(defs, rest) => {
            defs.iter_mut().for_each(|def| instrument_definition(def, count_calls));
            visit(rest);
        }

        // The other terms only have to be searched.
        Term::Id | Term::Recurse | Term::Num(_) | Term::Break(_) | Term::Var(_) => {}
        Term::Str(_, parts) => parts.iter_mut().for_each(|part| {
            if let StrPart::Term(term) = part {
                visit(term);
            }
        }),
        Term::Arr(items) => items.as_deref_mut().into_iter().for_each(visit),
        Term::Obj(fields) => {
            fields
                .iter_mut()
                .flat_map(|(key, value)| [Some(key), value.as_mut()])
                .flatten()
                .for_each(visit);
        }
        Term::Neg(inner) | Term::Label(_, inner) => visit(inner),
        Term::TryCatch(body, handler) => {
            visit(body);
            handler.as_deref_mut().into_iter().for_each(visit);
        }
        Term::IfThenElse(branches, otherwise) => {
            let branches = branches.iter_mut().flat_map(|(test, then)| [test, then]);
            branches.chain(otherwise.as_deref_mut()).for_each(visit);
        }
        Term::Call(_, args) => args.iter_mut().for_each(visit),
        Term::Path(base, path) => {
            visit(base);
            for (part, _) in &mut path.0 {
                match part {
                    Part::Index(index) => visit(index),
                    Part::Range(from, to) => from.iter_mut().chain(to).for_each(visit),
                }
            }
        }
    }
}

fn instrument_definition(def: &mut Def<&str>, count_calls: bool) {
    instrument(&mut def.body, count_calls);
    add_step(&mut def.body);
    if count_calls {
        def.body = Term::Call("!nested", vec![std::mem::take(&mut def.body)]);
    }
}

fn instrument_pattern(pattern: &mut Pattern<&str>, count_calls: bool) {
    match pattern {
        Pattern::Var(_) => {}
        Pattern::Arr(items) => {
            items.iter_mut().for_each(|item| instrument_pattern(item, count_calls))
        }
        Pattern::Obj(fields) => {
            for (key, value) in fields {
                instrument(key, count_calls);
                instrument_pattern(value, count_calls);
            }
        }
    }
}

/// Rewrites `term` to `!step as $! | term`. A program can't spell these names, so it can't shadow them.
fn add_step(term: &mut Term<&str>) {
    let step = Box::new(Term::Call("!step", Vec::new()));
    *term =
        Term::BinOp(step, BinaryOp::Pipe(Some(Pattern::Var("$!"))), Box::new(std::mem::take(term)));
}
