//! Parameter expansion: `$name`, whole arrays, and the operators of `${name…}`.

use base::Str;

use super::ProcessVariables;
use crate::arithmetic::sum;
use crate::parse::Var;
use crate::process::Process;
use crate::text::{Extent, Occurrence, replace, strip_prefix, strip_suffix};
use crate::vm::World;

impl Process {
    /// Expands a parameter. `$@` and `${array[@]}` give several values.
    pub(super) fn expand_parameter(&mut self, var: &Var, world: &mut World<'_>) -> Vec<String> {
        let index = match &var.index {
            Some(word) => Some(self.text(word, world)),
            None if matches!(var.name.as_str(), "@" | "*") => Some(var.name.clone()),
            None => None,
        };

        let value = match index.as_deref() {
            Some(selector @ ("@" | "*")) => return self.expand_array(var, selector, world),
            Some(index) => {
                let key = ProcessVariables(self).key(&var.name, index);
                self.element(&var.name, &key)
            }
            None => self.get(&var.name),
        };
        vec![self.apply_operator(var, value, world)]
    }

    /// Expands the positional parameters or a whole array. `selector` is `@` or `*`.
    fn expand_array(&mut self, var: &Var, selector: &str, world: &mut World<'_>) -> Vec<String> {
        let mut values: Vec<Str> = match (var.op, var.index.is_some()) {
            (_, false) => self.args.clone(),
            (Some('K'), true) => self.elements(&var.name).into_iter().map(|(key, _)| key).collect(),
            _ => self.elements(&var.name).into_iter().map(|(_, value)| value).collect(),
        };

        match var.op {
            Some('K') | None => {}
            Some('l') => return vec![values.len().to_string()],
            Some('s') => values = self.slice_array(var, values, world),
            Some('-') if !values.is_empty() => {}
            Some('-' | '+' | '=' | '?') => {
                let value = (!values.is_empty()).then(|| join_values(&values, " ").into());
                return vec![self.apply_operator(var, value, world)];
            }
            Some(_) => {
                for value in &mut values {
                    *value = self.apply_operator(var, Some(value.clone()), world).into();
                }
            }
        }

        if selector == "*" && var.quoted {
            let separator: String =
                self.get("IFS").map_or(" ".into(), |ifs| ifs.chars().take(1).collect());
            return vec![join_values(&values, &separator)];
        }
        values.iter().map(Str::to_string).collect()
    }

    /// Implements `${array[@]:offset:length}`.
    fn slice_array(&mut self, var: &Var, values: Vec<Str>, world: &mut World<'_>) -> Vec<Str> {
        let first = match self.numeric_argument(var, 0, world).unwrap_or(0) {
            offset if offset < 0 => offset + values.len() as i64,
            // Positional parameters are numbered from 1.
            offset => (offset - i64::from(var.index.is_none())).max(0),
        };
        let length = self.numeric_argument(var, 1, world).unwrap_or(i64::MAX).max(0);

        let rest = values.into_iter().skip(usize::try_from(first).unwrap_or(usize::MAX));
        rest.take(usize::try_from(length).unwrap_or(usize::MAX)).collect()
    }

    /// Applies the operator of a `${name…}` expansion to a value. [`Var::op`] lists the operators.
    fn apply_operator(&mut self, var: &Var, value: Option<Str>, world: &mut World<'_>) -> String {
        self.note_expansion(&var.name);

        let Some(op) = var.op else {
            self.causes.expand(&var.name, value.is_some());
            if value.is_none() && self.flags.unset && !"@*#".contains(&var.name) {
                self.missing_parameter(&var.name, "parameter not set");
            }
            return value.unwrap_or_default().to_string();
        };

        if matches!(op, '-' | '+' | '=' | '?') {
            self.apply_default(var, op, value, world)
        } else {
            self.transform(var, op, &value.unwrap_or_default(), world)
        }
    }

    /// Applies one of the operators that depend on whether the variable is set.
    fn apply_default(
        &mut self,
        var: &Var,
        op: char,
        value: Option<Str>,
        world: &mut World<'_>,
    ) -> String {
        // `${NAME:-}` is how a script tests a variable under `set -u`.
        if op == '-' && var.args.iter().all(Vec::is_empty) {
            self.causes.expand(&var.name, value.is_some());
        }

        match (op, value.filter(|value| !var.colon || !value.is_empty())) {
            ('+', None) => String::new(),
            ('+', Some(_)) | ('-', None) => self.argument(var, 0, world).unwrap_or_default(),
            (_, Some(value)) => value.to_string(),
            ('=', None) => {
                let default = self.argument(var, 0, world).unwrap_or_default();
                self.set(&var.name, default.clone());
                default
            }
            (_, None) => {
                let message = self.argument(var, 0, world).filter(|message| !message.is_empty());
                self.missing_parameter(
                    &var.name,
                    message.as_deref().unwrap_or("parameter not set or null"),
                );
                String::new()
            }
        }
    }

    /// Applies one of the operators that derive a new string from the value.
    fn transform(&mut self, var: &Var, op: char, value: &str, world: &mut World<'_>) -> String {
        match op {
            'l' => value.chars().count().to_string(),
            '!' => self.get(value).unwrap_or_default().to_string(),

            '#' | 'H' | '%' | 'P' => {
                let pattern = self.pattern(&var.args[0], world);
                let strip = if matches!(op, '#' | 'H') { strip_prefix } else { strip_suffix };
                let extent =
                    if matches!(op, '#' | '%') { Extent::Shortest } else { Extent::Longest };
                strip(value, &pattern, extent).into()
            }
            '/' => self.substitute(var, value, Occurrence::First, world),
            'G' => self.substitute(var, value, Occurrence::All, world),
            'B' => self.substitute(var, value, Occurrence::Prefix, world),
            'E' => self.substitute(var, value, Occurrence::Suffix, world),

            'U' => value.to_uppercase(),
            'L' => value.to_lowercase(),
            '^' | ',' => {
                let (first, rest) = value.split_at(value.chars().next().map_or(0, char::len_utf8));
                let first = if op == '^' { first.to_uppercase() } else { first.to_lowercase() };
                first + rest
            }

            's' => {
                let offset = self.argument(var, 0, world).unwrap_or_default();
                let length = self.argument(var, 1, world);
                let offset = sum(&offset, &mut ProcessVariables(self));
                let length = length.map(|length| sum(&length, &mut ProcessVariables(self)));
                substring(value, offset, length)
            }

            // `${name@letter}`
            _ => match self.argument(var, 0, world).as_deref() {
                Some("Q") => base::words::shell_quote(value),
                Some("U") => value.to_uppercase(),
                Some("L") => value.to_lowercase(),
                _ => {
                    self.fatal_error(&var.name, "bad substitution");
                    String::new()
                }
            },
        }
    }

    /// Implements `${name/pattern/replacement}` and its variants.
    fn substitute(
        &mut self,
        var: &Var,
        value: &str,
        occurrence: Occurrence,
        world: &mut World<'_>,
    ) -> String {
        let pattern = self.pattern(&var.args[0], world);
        let replacement = self.argument(var, 1, world).unwrap_or_default();

        let replaced = replace(value, &pattern, &replacement, occurrence);
        if self.is_too_large(replaced.len()) { String::new() } else { replaced }
    }

    /// Expands an argument of the operator, if it has that many.
    fn argument(&mut self, var: &Var, index: usize, world: &mut World<'_>) -> Option<String> {
        Some(self.text(var.args.get(index)?, world))
    }

    fn numeric_argument(&mut self, var: &Var, index: usize, world: &mut World<'_>) -> Option<i64> {
        let expression = self.argument(var, index, world)?;
        Some(sum(&expression, &mut ProcessVariables(self)))
    }

    /// Aborts the script because a required parameter isn't set.
    fn missing_parameter(&mut self, name: &str, message: &str) {
        if self.fault.is_none() {
            self.fatal_error(name, message);
            self.causes.require(name);
        }
    }
}

fn join_values(values: &[Str], separator: &str) -> String {
    values.iter().map(Str::as_str).collect::<Vec<_>>().join(separator)
}

/// Returns a substring, as in `${name:from:len}`. A negative offset counts from the end.
fn substring(text: &str, from: i64, len: Option<i64>) -> String {
    let chars: Vec<char> = text.chars().collect();
    let count = chars.len() as i64;
    let from = if from < 0 { count + from } else { from };
    let from = if (0..count).contains(&from) { from } else { count };
    let end = match len {
        Some(len) if len < 0 => (count + len).max(from),
        Some(len) => from.saturating_add(len).min(count),
        None => count,
    };
    chars[from as usize..end as usize].iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn substrings_count_from_either_end() {
        assert_eq!(substring("shop-web", 0, Some(4)), "shop");
        assert_eq!(substring("shop-web", -3, None), "web");
        assert_eq!(substring("shop", 9, Some(1)), "");
    }
}
