//! The `when` of a program, a route or a trigger.

use base::Str;

use crate::read::{self, Result, Value};
use crate::tags::matches_wildcard;

/// A condition on how a program was started. In a pattern, a trailing `*` matches any suffix.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Condition {
    /// The patterns that must each match an argument.
    pub args: Vec<Str>,
    /// The variables and their patterns. Only the empty pattern matches an unset or empty variable.
    pub env: Vec<(Str, Str)>,
}

impl Condition {
    /// Returns whether nothing is stated, so that the condition always holds.
    pub fn is_empty(&self) -> bool {
        self.args.is_empty() && self.env.is_empty()
    }

    /// Returns whether it holds for a program's arguments and environment variables.
    pub fn holds<'a>(&self, args: &[String], variable: &dyn Fn(&str) -> Option<&'a str>) -> bool {
        let has_argument = |pattern: &Str| args.iter().any(|arg| matches_wildcard(pattern, arg));
        let has_value = |(name, pattern): &(Str, Str)| match variable(name).unwrap_or_default() {
            "" => pattern.is_empty(),
            value => matches_wildcard(pattern, value),
        };
        self.args.iter().all(has_argument) && self.env.iter().all(has_value)
    }
}

pub(crate) fn condition(value: &Value<'_>) -> Result<Condition> {
    let mut fields = value.fields()?;
    let args = fields.or_default("args", read::texts)?;
    let env = fields.or_default("env", |value| value.map(read::text))?;
    fields.finish(&[])?;

    let condition = Condition { args, env };
    if condition.is_empty() { value.fail("must have args or env") } else { Ok(condition) }
}
