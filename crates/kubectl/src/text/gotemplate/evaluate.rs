//! Executes a parsed Go template.

use std::cmp::Ordering;

use api::Json;

use super::{Base, Node, Pipe, Term};

/// The maximum number of nodes that a template may evaluate.
const WORK_MAX: usize = 1_000_000;
const TEXT_MAX: usize = 4 << 20;

/// A template value. `None` for a missing field.
type Value = Option<Json>;

/// How control left a list of nodes.
#[derive(PartialEq)]
enum Flow {
    On,
    Break,
    Continue,
}

struct Run {
    out: String,
    variables: Vec<(String, Value)>,
    work: usize,
}

pub(super) fn print(nodes: &[Node], document: &Json) -> Result<String, String> {
    let root = Some(document.clone());
    let mut run = Run { out: String::new(), variables: vec![("$".into(), root.clone())], work: 0 };
    run.nodes(nodes, &root)?;
    Ok(run.out)
}

impl Run {
    fn nodes(&mut self, nodes: &[Node], dot: &Value) -> Result<Flow, String> {
        let known = self.variables.len();
        let mut flow = Flow::On;
        for node in nodes {
            flow = self.node(node, dot)?;
            if flow != Flow::On {
                break;
            }
        }
        self.variables.truncate(known);
        Ok(flow)
    }

    fn node(&mut self, node: &Node, dot: &Value) -> Result<Flow, String> {
        self.work += 1;
        if self.work > WORK_MAX || self.out.len() > TEXT_MAX {
            return Err("the template exceeded the simulator's limit on steps".into());
        }
        match node {
            Node::Text(text) => self.out.push_str(text),
            Node::Print(pipe) => {
                let value = self.pipe(pipe, dot)?;
                if pipe.sets.is_empty() {
                    self.out.push_str(&shown(&value));
                }
            }
            Node::Break => return Ok(Flow::Break),
            Node::Continue => return Ok(Flow::Continue),
            Node::If(arms, other) => {
                let known = self.variables.len();
                let mut chosen = other;
                for (test, body) in arms {
                    if truth(&self.pipe(test, dot)?) {
                        chosen = body;
                        break;
                    }
                }
                let flow = self.nodes(chosen, dot);
                self.variables.truncate(known);
                return flow;
            }
            Node::With(pipe, body, other) => {
                let known = self.variables.len();
                let value = self.pipe(pipe, dot)?;
                let flow =
                    if truth(&value) { self.nodes(body, &value) } else { self.nodes(other, dot) };
                self.variables.truncate(known);
                return flow;
            }
            Node::Range(pipe, body, other) => return self.range(pipe, body, other, dot),
        }
        Ok(Flow::On)
    }

    fn range(
        &mut self,
        pipe: &Pipe,
        body: &[Node],
        other: &[Node],
        dot: &Value,
    ) -> Result<Flow, String> {
        let over = self.pipe(&Pipe { sets: Vec::new(), ..pipe.clone() }, dot)?;
        let items: Vec<(Json, Json)> = match over {
            None | Some(Json::Null) => Vec::new(),
            Some(Json::Array(items)) => {
                items.into_iter().enumerate().map(|(i, item)| ((i as i64).into(), item)).collect()
            }
            Some(Json::Object(_)) => {
                let fields = over.unwrap_or_default().sorted();
                fields.fields().iter().map(|(k, v)| (Json::str(k.clone()), v.clone())).collect()
            }
            over => return Err(format!("range can't iterate over {}", shown(&over))),
        };
        if items.is_empty() {
            return self.nodes(other, dot);
        }
        let known = self.variables.len();
        for (key, item) in items {
            let item = Some(item);
            match pipe.sets.as_slice() {
                [] => {}
                [value] => self.set(value, item.clone(), pipe.declares)?,
                [first, second, ..] => {
                    self.set(first, Some(key), pipe.declares)?;
                    self.set(second, item.clone(), pipe.declares)?;
                }
            }
            let flow = self.nodes(body, &item)?;
            self.variables.truncate(known);
            if flow == Flow::Break {
                break;
            }
        }
        Ok(Flow::On)
    }

    fn set(&mut self, name: &str, value: Value, declares: bool) -> Result<(), String> {
        if declares {
            self.variables.push((name.into(), value));
            return Ok(());
        }
        let known = self.variables.iter_mut().rev().find(|(known, _)| known == name);
        known.ok_or_else(|| format!("undefined variable {name:?}"))?.1 = value;
        Ok(())
    }

    fn pipe(&mut self, pipe: &Pipe, dot: &Value) -> Result<Value, String> {
        let mut last: Option<Value> = None;
        for command in &pipe.commands {
            last = Some(self.command(command, dot, last)?);
        }
        let value = last.flatten();
        for name in &pipe.sets {
            self.set(name, value.clone(), pipe.declares)?;
        }
        Ok(value)
    }

    fn command(
        &mut self,
        words: &[Term],
        dot: &Value,
        last: Option<Value>,
    ) -> Result<Value, String> {
        self.work += words.len();
        let (first, rest) = words.split_first().ok_or("missing value for command")?;
        let Base::Function(name) = &first.base else {
            if !rest.is_empty() || last.is_some() {
                return Err("can't give argument to non-function".into());
            }
            return self.term(first, dot);
        };
        let mut args = Vec::new();
        for word in rest {
            args.push(self.term(word, dot)?);
            // `and` and `or` short-circuit.
            let known = args.last().is_some_and(truth);
            if name == "and" && !known || name == "or" && known {
                return Ok(args.pop().flatten());
            }
        }
        args.extend(last);
        call(name, &args).map_err(|why| format!("error calling {name}: {why}"))
    }

    fn term(&mut self, term: &Term, dot: &Value) -> Result<Value, String> {
        let mut value = match &term.base {
            Base::Dot => dot.clone(),
            Base::Value(value) => Some(value.clone()),
            Base::Variable(name) => {
                let known = self.variables.iter().rev().find(|(known, _)| known == name);
                known.ok_or_else(|| format!("undefined variable {name:?}"))?.1.clone()
            }
            Base::Group(pipe) => self.pipe(pipe, dot)?,
            Base::Function(_) => {
                return self.command(std::slice::from_ref(term), dot, None);
            }
        };
        for field in &term.fields {
            value = match &value {
                None => None,
                Some(Json::Null) => {
                    return Err(format!("nil pointer evaluating interface {{}}.{field}"));
                }
                Some(object) if object.is_object() => object.get(field).cloned(),
                Some(_) => {
                    return Err(format!("can't evaluate field {field} in type interface {{}}"));
                }
            };
        }
        Ok(value)
    }
}

fn truth(value: &Value) -> bool {
    match value {
        None | Some(Json::Null) => false,
        Some(Json::Bool(on)) => *on,
        Some(Json::Str(text)) => !text.is_empty(),
        Some(Json::Array(items)) => !items.is_empty(),
        Some(Json::Object(fields)) => !fields.is_empty(),
        Some(number) => number.as_f64() != Some(0.0),
    }
}

/// Formats a value as Go's `%v` does.
fn shown(value: &Value) -> String {
    let all = |items: Vec<String>| items.join(" ");
    match value {
        None => "<no value>".into(),
        Some(Json::Null) => "<nil>".into(),
        Some(Json::Str(text)) => text.to_string(),
        Some(Json::Array(items)) => {
            format!("[{}]", all(items.iter().map(|item| shown(&Some(item.clone()))).collect()))
        }
        Some(object @ Json::Object(_)) => {
            let sorted = object.clone().sorted();
            let fields = sorted.fields().iter();
            let fields =
                fields.map(|(key, value)| format!("{key}:{}", shown(&Some(value.clone()))));
            format!("map[{}]", all(fields.collect()))
        }
        Some(other) => match other.as_f64() {
            // Go decodes JSON numbers as floats, so large ones print with an exponent.
            Some(number) if number.abs() >= 1e6 => {
                let text = format!("{number:e}");
                let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
                format!("{digits}e+{power:0>2}")
            }
            Some(number) => number.to_string(),
            None => other.to_string(),
        },
    }
}

fn call(name: &str, args: &[Value]) -> Result<Value, String> {
    let first = args.first().ok_or("wrong number of args: want at least 1 got 0")?;
    let text = |value: &Value| shown(value);
    Ok(Some(match name {
        "and" | "or" => return Ok(args.last().cloned().flatten()),
        "not" => (!truth(first)).into(),
        "len" => match first {
            Some(Json::Str(text)) => text.len() as i64,
            Some(Json::Array(items)) => items.len() as i64,
            Some(Json::Object(fields)) => fields.len() as i64,
            _ => return Err(format!("len of type {}", text(first))),
        }
        .into(),
        "index" => {
            let mut value = first.clone();
            for key in &args[1..] {
                value = item(&value, key)?;
            }
            return Ok(value);
        }
        "slice" => {
            let number = |at: usize| args.get(at).and_then(|n| n.as_ref()?.as_i64());
            let cut = |long: usize| {
                let from = number(1).unwrap_or(0);
                let to = number(2).unwrap_or(long as i64);
                let fits = 0 <= from && from <= to && to <= long as i64;
                fits.then_some(from as usize..to as usize).ok_or("index out of range".to_string())
            };
            match first {
                Some(Json::Str(text)) => {
                    let part = text.get(cut(text.len())?);
                    part.ok_or("the cut is within a character")?.into()
                }
                Some(Json::Array(items)) => Json::Array(items[cut(items.len())?].to_vec()),
                _ => return Err(format!("can't slice item of type {}", text(first))),
            }
        }
        "exists" => {
            let mut value = first.clone();
            for key in &args[1..] {
                value = item(&value, key).unwrap_or(None);
            }
            (args.len() > 1 && value.is_some()).into()
        }
        "base64decode" => crate::home::decoded(&text(first)).into(),
        "html" => text(first)
            .replace('&', "&amp;")
            .replace('<', "&lt;")
            .replace('>', "&gt;")
            .replace('"', "&#34;")
            .replace('\'', "&#39;")
            .into(),
        "println" => (args.iter().map(text).collect::<Vec<_>>().join(" ") + "\n").into(),
        "print" => {
            // `print` adds a space between two operands if neither is a string.
            let is_text = |value: &Value| matches!(value, Some(Json::Str(_)));
            let mut out = text(first);
            for pair in args.windows(2) {
                if is_text(&pair[0]) == is_text(&pair[1]) {
                    out.push(' ');
                }
                out += &text(&pair[1]);
            }
            out.into()
        }
        "printf" => {
            let mut rest = args[1..].iter();
            let format = text(first).replace("%v", "%s").replace("%t", "%s");
            let quotes = format.replace("%q", "%s");
            let mut quoted =
                format.match_indices('%').map(|(at, _)| format[at..].starts_with("%q"));
            shell::tools::printf(&quotes, || {
                let value = text(rest.next()?);
                Some(if quoted.next() == Some(true) { format!("{value:?}") } else { value })
            })
            .into()
        }
        "eq" => args[1..].iter().any(|other| compare(first, other) == Some(Ordering::Equal)).into(),
        _ => {
            let order = compare(first, args.get(1).ok_or("missing argument for comparison")?);
            let order = order.ok_or("incompatible types for comparison")?;
            match name {
                "ne" => order.is_ne(),
                "lt" => order.is_lt(),
                "le" => order.is_le(),
                "gt" => order.is_gt(),
                _ => order.is_ge(),
            }
            .into()
        }
    }))
}

fn item(value: &Value, key: &Value) -> Result<Value, String> {
    match (value, key) {
        (Some(Json::Array(items)), Some(key)) => {
            let at = key.as_i64().ok_or("cannot index slice/array with type string")?;
            let found = usize::try_from(at).ok().and_then(|at| items.get(at));
            Ok(Some(found.ok_or_else(|| format!("index out of range: {at}"))?.clone()))
        }
        (Some(object @ Json::Object(_)), Some(Json::Str(key))) => Ok(object.get(key).cloned()),
        (None | Some(Json::Null), _) => Err("index of untyped nil".into()),
        _ => Err(format!("can't index item of type {}", shown(value))),
    }
}

fn compare(a: &Value, b: &Value) -> Option<Ordering> {
    match (a, b) {
        (Some(Json::Str(a)), Some(Json::Str(b))) => Some(a.as_str().cmp(b.as_str())),
        (Some(Json::Bool(a)), Some(Json::Bool(b))) => Some(a.cmp(b)),
        (None | Some(Json::Null), None | Some(Json::Null)) => Some(Ordering::Equal),
        (Some(a), Some(b)) => a.as_f64()?.partial_cmp(&b.as_f64()?),
        _ => None,
    }
}
