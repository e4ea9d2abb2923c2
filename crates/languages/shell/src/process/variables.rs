//! Reads, assigns and declares a process's variables.

use std::sync::Arc;

use base::Str;

use super::{Env, Process, Value, Variable};
use crate::arithmetic::sum;
use crate::expand::ProcessVariables;

/// The maximum size of a variable, unless the host enforces a memory limit.
const VARIABLE_BYTES_MAX: usize = 1 << 20;

impl Process {
    /// Returns a variable's value as a string.
    pub fn get(&self, name: &str) -> Option<Str> {
        let is_bash = self.flags.bash;
        let is_assigned = || self.env.contains_key(name) || self.vars.contains_key(name);

        Some(match name {
            "?" => self.status.to_string().into(),
            "$" => self.pid.to_string().into(),
            "!" => self.job.to_string().into(),
            "#" => self.args.len().to_string().into(),
            "-" => self.flags.letters().into(),
            "0" => match &self.script_name {
                Some(name) => name.clone(),
                None => self.name.split(' ').next().unwrap_or("sh").into(),
            },
            "RANDOM" => (self.random >> 8 & 0x7fff).to_string().into(),
            "SECONDS" if is_bash => self.now.since(self.seconds_from).as_secs().to_string().into(),
            "UID" | "EUID" if is_bash && !is_assigned() => self.uid.to_string().into(),
            "BASH_SOURCE" if is_bash => self.script_name.clone()?,
            "PIPESTATUS" => self.statuses.first().unwrap_or(&self.status).to_string().into(),
            "PWD" => self.cwd.clone(),
            "IFS" if !self.vars.contains_key(name) => base::lit!(" \t\n"),
            "PPID" => self.parent.to_string().into(),
            _ => self.stored_value(name)?.clone(),
        })
    }

    /// Looks up a positional parameter, a shell variable or an environment variable.
    fn stored_value(&self, name: &str) -> Option<&Str> {
        if let Ok(position) = name.parse::<usize>() {
            return self.args.get(position.checked_sub(1)?);
        }

        match self.vars.get(name).map(|var| &var.value) {
            Some(Value::Text(text)) => Some(text),
            Some(Value::List(list)) => list.first().map(|(_, value)| value),
            Some(Value::Gone) => None,
            None => self.env.get(name),
        }
    }

    /// Sets a variable to a string.
    pub fn set(&mut self, name: &str, value: impl Into<Str>) {
        self.put(name, Value::Text(value.into()));
    }

    /// Assigns a value, subject to the variable's attributes and the size limit.
    pub(crate) fn put(&mut self, name: &str, mut value: Value) {
        match (self.vars.get(name), &value) {
            (Some(Variable { is_read_only: true, .. }), _) => {
                return self.fatal_error(name, "readonly variable");
            }
            (Some(Variable { is_integer: true, .. }), Value::Text(text)) => {
                value = Value::Text(sum(text, &mut ProcessVariables(self)).to_string().into());
            }
            (_, Value::Text(text)) if name == "SECONDS" => {
                let seconds = text.parse::<i32>().unwrap_or(0);
                self.seconds_from = self.now - base::Duration::secs(seconds.into());
            }
            _ => {}
        }

        if self.limits_variables && value.memory() > VARIABLE_BYTES_MAX {
            return self.fatal_error(name, "value too large (the limit is 1 MiB)");
        }

        let vars = Arc::make_mut(&mut self.vars);
        let Some(var) = vars.get_mut(name) else {
            let exported = self.flags.export_all || self.env.contains_key(name);
            vars.insert(name.into(), Variable { value, exported, ..Variable::default() });
            return;
        };

        var.exported |= self.flags.export_all;
        match (&mut var.value, value) {
            // Assigning a string to an array sets its first element.
            (Value::List(list), Value::Text(text)) if !list.is_empty() => list[0].1 = text,
            (old, value) => *old = value,
        }
    }

    pub(crate) fn export(&mut self, name: &str) {
        self.import(name);
        if let Some(var) = self.variable_mut(name) {
            var.exported = true;
        }
    }

    /// Creates a shell variable if there is none, with the environment's value if that has one.
    fn import(&mut self, name: &str) {
        if !self.vars.contains_key(name) {
            let value = self.env.get(name).cloned().map_or(Value::Gone, Value::Text);
            self.put(name, value);
        }
    }

    fn variable_mut(&mut self, name: &str) -> Option<&mut Variable> {
        Arc::make_mut(&mut self.vars).get_mut(name)
    }

    /// Makes a variable local, so that its old value is restored when the function returns. Returns
    /// whether it wasn't local before.
    pub(crate) fn localize(&mut self, name: &str) -> bool {
        let Some(frame) = self.frames.iter_mut().rfind(|frame| frame.function) else {
            return false;
        };
        if frame.locals.iter().any(|(known, _)| known == name) {
            return false;
        }

        frame.locals.push((name.into(), self.vars.get(name).cloned()));
        true
    }

    /// Declares a variable with a builtin such as `local` and its option letters. `assign` gives it its value.
    pub(crate) fn declare(
        &mut self,
        builtin: &str,
        letters: &str,
        name: &str,
        assign: impl FnOnce(&mut Process),
    ) {
        let has = |letter| letters.contains(letter);
        let is_global = matches!(builtin, "export" | "readonly") || has('g');
        if !is_global && self.localize(name) {
            let exported =
                self.vars.get(name).map_or(self.env.contains_key(name), |var| var.exported);
            let local = Variable { exported, ..Variable::default() };
            Arc::make_mut(&mut self.vars).insert(name.into(), local);
        } else {
            self.import(name);
        }

        // The type decides how the value is read, so it is set first.
        if let Some(var) = self.variable_mut(name) {
            var.map |= has('A');
            var.is_integer |= has('i');
            if (has('a') || has('A')) && var.value == Value::Gone {
                var.value = Value::List(Vec::new());
            }
        }

        assign(self);

        if let Some(var) = self.variable_mut(name) {
            var.exported = !has('n') && (var.exported || has('x') || builtin == "export");
            var.is_read_only |= has('r') || builtin == "readonly";
        }
    }

    pub(crate) fn is_map(&self, name: &str) -> bool {
        self.vars.get(name).is_some_and(|var| var.map)
    }

    /// Returns an array's keys and values. A string counts as an array of one element.
    pub(crate) fn elements(&self, name: &str) -> Vec<(Str, Str)> {
        match self.vars.get(name).map(|var| &var.value) {
            Some(Value::List(list)) => list.clone(),
            _ if name == "PIPESTATUS" && !self.statuses.is_empty() => {
                let text = |number: i32| Str::from(number.to_string());
                (0..).zip(&self.statuses).map(|(i, status)| (text(i), text(*status))).collect()
            }
            _ => self.get(name).map(|text| (base::lit!("0"), text)).into_iter().collect(),
        }
    }

    pub(crate) fn element(&self, name: &str, key: &str) -> Option<Str> {
        let list = self.elements(name);
        let key = match key.parse::<i64>() {
            // A negative index counts from the end.
            Ok(n) if n < 0 => (list.len() as i64 + n).to_string(),
            _ => key.to_string(),
        };
        list.into_iter().find(|(name, _)| *name == key.as_str()).map(|(_, value)| value)
    }

    pub(crate) fn set_element(&mut self, name: &str, key: &str, value: Str) {
        let mut list = match self.vars.get(name).map(|var| &var.value) {
            Some(Value::Gone) | None => Vec::new(),
            _ => self.elements(name),
        };

        match list.iter_mut().find(|(name, _)| *name == key) {
            Some((_, old)) => *old = value,
            None => {
                list.push((key.into(), value));
                if !self.is_map(name) {
                    base::sort::by_key(&mut list, |(key, _)| key.parse::<i64>().unwrap_or(0));
                }
            }
        }
        self.put(name, Value::List(list));
    }

    /// Returns the environment that a child process inherits.
    pub fn environment(&self) -> Env {
        let mut env = (*self.env).clone();
        for (name, var) in self.vars.iter() {
            match &var.value {
                Value::Text(text) if var.exported => drop(env.insert(name.clone(), text.clone())),
                Value::Gone => drop(env.remove(name)),
                _ => {}
            }
        }
        env
    }
}
