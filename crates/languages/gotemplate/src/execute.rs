//! Executes parsed templates.

use std::fmt::Write as _;

use base::{Str, ToolError};

use crate::lex::Literal;
use crate::parse::{self, Body, Node, Operand, Pipeline, Term};
use crate::{Error, Templates, Value, builtins};

/// The longest output of a template, and the longest string that a function may return.
pub const OUTPUT_BYTES_MAX: usize = 16 << 20;
/// The work that one executor may do. A command costs one step, plus a share of its result's length.
const STEPS_MAX: usize = 20_000_000;
const ELEMENTS_PER_STEP: usize = 32;
/// The deepest nesting of calls, blocks and parentheses, which is limited by the stack in wasm.
const DEPTH_MAX: usize = 400;

/// The functions and methods that a host adds.
pub trait Library {
    /// Returns whether there is a function with this name.
    fn has(&self, name: &str) -> bool;

    /// Calls a function for which [`Self::has`] is true. It can run other templates on `executor`.
    fn call(
        &self,
        executor: &mut Executor<'_>,
        name: &str,
        arguments: &[Value],
    ) -> Result<Value, Error>;

    /// Calls a method. Returns `None` if the receiver has no such method.
    fn method(
        &self,
        _receiver: &Value,
        _name: &str,
        _arguments: &[Value],
    ) -> Option<Result<Value, ToolError>> {
        None
    }
}

/// Runs templates, within one budget for all of them.
pub struct Executor<'a> {
    templates: Templates,
    library: &'a dyn Library,
    /// Whether a field of a missing key is an error, as with Go's `missingkey=zero`.
    missing_is_nil: bool,
    steps: usize,
    depth: usize,
}

/// The state of one template call.
struct Frame {
    out: String,
    variables: Vec<(Str, Value)>,
    /// The line of the current action.
    line: u32,
}

/// How control left a list of nodes.
#[derive(PartialEq)]
enum Flow {
    Next,
    Break,
    Continue,
}

impl<'a> Executor<'a> {
    /// Creates an executor for which a field of a missing key is also missing.
    pub fn new(templates: Templates, library: &'a dyn Library) -> Executor<'a> {
        Executor { templates, library, missing_is_nil: false, steps: 0, depth: 0 }
    }

    /// Makes a field of a missing key an error, like Go's `missingkey=zero`.
    pub fn missing_key_zero(self) -> Executor<'a> {
        Executor { missing_is_nil: true, ..self }
    }

    /// Runs a template and returns its output.
    pub fn render(&mut self, name: &str, data: &Value) -> Result<String, Error> {
        let Some(body) = self.templates.bodies.get(name).cloned() else {
            return Err(format!("no template \"{name}\" is defined").into());
        };
        self.run(&body, data)
    }

    fn run(&mut self, body: &Body, data: &Value) -> Result<String, Error> {
        let mut frame =
            Frame { out: String::new(), variables: vec![(base::lit!("$"), data.clone())], line: 1 };
        match self.nodes(&mut frame, &body.nodes, data) {
            Ok(_) => Ok(frame.out),
            Err(error) if error.file.is_empty() => {
                Err(Error { file: body.file.clone(), line: frame.line, ..error })
            }
            Err(error) => Err(error),
        }
    }

    /// Parses and runs a text that can call the other templates. Its own definitions end with it.
    pub fn render_text(&mut self, text: &str, data: &Value) -> Result<String, Error> {
        const NAME: &str = "gotpl";
        const LOCATION: &str = "the text passed to tpl";

        if !text.contains("{{") {
            return Ok(text.into());
        }
        self.spend(text.len() / 4)?;
        let library = self.library;
        let rendered = parse::file(NAME, text, &|name| library.has(name)).and_then(|mut bodies| {
            // The text's own template comes last.
            let Some((_, body)) = bodies.pop() else { return Ok(String::new()) };
            let outer = (!bodies.is_empty()).then(|| self.templates.clone());
            self.templates.add(bodies);
            let rendered = self.run(&body, data);
            if let Some(outer) = outer {
                self.templates = outer;
            }
            rendered
        });
        rendered.map_err(|error| match &*error.file {
            // A loop of calls would repeat the location hundreds of times.
            NAME if error.message.matches(LOCATION).count() >= 2 => {
                Error::from(ToolError::from(error))
            }
            NAME => {
                let location = format!("in line {} of {LOCATION}", error.line);
                Error::from(ToolError::from(error).with_prefix(&location))
            }
            _ => error,
        })
    }

    fn spend(&mut self, steps: usize) -> Result<(), Error> {
        self.steps += steps;
        base::meter::count(|usage| usage.steps += steps as u64);
        if self.steps > STEPS_MAX || base::meter::must_stop() {
            return Err(ToolError::not_simulated(
                "the template exceeded the simulator's limit on steps",
            )
            .into());
        }
        Ok(())
    }

    fn nested<T>(&mut self, run: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        if self.depth == DEPTH_MAX {
            return Err(
                String::from("templates are nested too deeply; does one include itself?").into()
            );
        }
        self.depth += 1;
        let result = self.spend(1).and_then(|()| run(self));
        self.depth -= 1;
        result
    }

    fn nodes(&mut self, frame: &mut Frame, nodes: &[Node], dot: &Value) -> Result<Flow, Error> {
        self.nested(|executor| {
            for node in nodes {
                let flow = executor.node(frame, node, dot)?;
                if frame.out.len() > OUTPUT_BYTES_MAX {
                    return Err(ToolError::not_simulated(
                        "the output exceeded the simulator's limit of 16 MiB",
                    )
                    .into());
                }
                if flow != Flow::Next {
                    return Ok(flow);
                }
            }
            Ok(Flow::Next)
        })
    }

    fn node(&mut self, frame: &mut Frame, node: &Node, dot: &Value) -> Result<Flow, Error> {
        // Variables that a control action declares end with it. Those of a plain action stay.
        let scope = frame.variables.len();
        let flow = match node {
            Node::Text(text) => {
                frame.out.push_str(text);
                return self.spend(text.len() / ELEMENTS_PER_STEP).map(|()| Flow::Next);
            }
            Node::Print(pipeline) => {
                let before = frame.out.len();
                match self.assign(frame, pipeline, dot)? {
                    _ if !pipeline.variables.is_empty() => {}
                    Value::Nil => frame.out.push_str("<no value>"),
                    value => drop(write!(frame.out, "{value}")),
                }
                let printed = frame.out.len() - before;
                return self.spend(printed / ELEMENTS_PER_STEP).map(|()| Flow::Next);
            }
            Node::Choose { sets_dot, branches, otherwise } => 'chosen: {
                for (condition, body) in branches {
                    let value = self.assign(frame, condition, dot)?;
                    if value.is_true() {
                        let dot = if *sets_dot { &value } else { dot };
                        break 'chosen self.nodes(frame, body, dot)?;
                    }
                }
                self.nodes(frame, otherwise, dot)?
            }
            Node::Range { over, body, otherwise } => match self.range(frame, over, body, dot)? {
                0 => self.nodes(frame, otherwise, dot)?,
                _ => Flow::Next,
            },
            Node::Template(name, data) => {
                let data = self.pipeline(frame, data, dot)?;
                frame.out.push_str(&self.render(name, &data)?);
                Flow::Next
            }
            Node::Break => Flow::Break,
            Node::Continue => Flow::Continue,
        };

        frame.variables.truncate(scope);
        Ok(flow)
    }

    /// Runs a loop, and returns the number of elements that it was over.
    fn range(
        &mut self,
        frame: &mut Frame,
        over: &Pipeline,
        body: &[Node],
        dot: &Value,
    ) -> Result<usize, Error> {
        let collection = self.pipeline(frame, over, dot)?;
        let entries =
            if let Value::Map(dict) = collection.plain() { dict.entries() } else { Vec::new() };
        let count = match collection.plain() {
            Value::Nil => 0,
            Value::Int(count) => (*count).clamp(0, STEPS_MAX as i64) as usize,
            Value::List(_) | Value::Map(_) => collection.length().unwrap_or(0),
            other => return Err(format!("range can't iterate over {other}").into()),
        };

        let scope = frame.variables.len();
        for index in 0..count {
            let position = Value::Int(index as i64);
            let (key, element) = match (collection.as_list(), entries.get(index)) {
                (Some(items), _) => (position, items[index].clone()),
                (_, Some((key, value))) => (key.clone().into(), value.clone()),
                _ => (position.clone(), position),
            };

            // A single variable gets the element. With two, the first gets the key.
            for (name, value) in over.variables.iter().rev().zip([element.clone(), key]) {
                frame.set(name, value, over.declares)?;
            }

            let flow = self.nodes(frame, body, &element)?;
            frame.variables.truncate(scope);
            if flow == Flow::Break {
                break;
            }
        }
        Ok(count)
    }

    /// Evaluates a pipeline and sets its variables.
    fn assign(
        &mut self,
        frame: &mut Frame,
        pipeline: &Pipeline,
        dot: &Value,
    ) -> Result<Value, Error> {
        let value = self.pipeline(frame, pipeline, dot)?;
        for name in &pipeline.variables {
            frame.set(name, value.clone(), pipeline.declares)?;
        }
        Ok(value)
    }

    fn pipeline(
        &mut self,
        frame: &mut Frame,
        pipeline: &Pipeline,
        dot: &Value,
    ) -> Result<Value, Error> {
        frame.line = pipeline.line;
        let mut result = None;
        for command in &pipeline.commands {
            result = Some(self.command(frame, &command[0], &command[1..], result, dot)?);
        }
        Ok(result.unwrap_or_default())
    }

    /// Evaluates an operand with its arguments. `piped` is the previous command's result.
    fn command(
        &mut self,
        frame: &mut Frame,
        first: &Operand,
        rest: &[Operand],
        piped: Option<Value>,
        dot: &Value,
    ) -> Result<Value, Error> {
        self.spend(1)?;
        let function = match &first.term {
            Term::Function(name) if first.fields.is_empty() => Some(name.as_str()),
            _ => None,
        };

        let mut arguments = Vec::with_capacity(rest.len() + usize::from(piped.is_some()));
        for operand in rest {
            let value = self.command(frame, operand, &[], None, dot)?;
            // `and` and `or` stop at the first argument that decides the result.
            if function == Some(if value.is_true() { "or" } else { "and" }) {
                return Ok(value);
            }
            arguments.push(value);
        }
        arguments.extend(piped);

        if let Some(name) = function {
            return self.call(name, &arguments);
        }

        let receiver = match &first.term {
            Term::Dot => dot.clone(),
            Term::Variable(name) => frame.variable(name)?.clone(),
            Term::Function(name) => self.call(name, &[])?,
            Term::Group(inner) => self.nested(|executor| executor.assign(frame, inner, dot))?,
            Term::Literal(Literal::Nil) => Value::Nil,
            Term::Literal(Literal::Bool(flag)) => Value::Bool(*flag),
            Term::Literal(Literal::Int(number)) => Value::Int(*number),
            Term::Literal(Literal::Float(number)) => Value::Float(*number),
            Term::Literal(Literal::Str(text)) => Value::Str(text.clone()),
        };
        self.fields(receiver, &first.fields, &arguments).map_err(|error| {
            let start = if let Term::Variable(name) = &first.term { name.as_str() } else { "" };
            error.with_prefix(&format!("at <{start}.{}>", first.fields.join("."))).into()
        })
    }

    fn call(&mut self, name: &str, arguments: &[Value]) -> Result<Value, Error> {
        let library = self.library;
        let result = match builtins::call(name, arguments) {
            Some(result) => result.map_err(|message| format!("error calling {name}: {message}"))?,
            None => library.call(self, name, arguments)?,
        };

        let length = result.length().unwrap_or(0);
        if length > OUTPUT_BYTES_MAX {
            return Err(ToolError::not_simulated(format!(
                "the result of {name} exceeded the simulator's limit of 16 MiB"
            ))
            .into());
        }
        let is_text = matches!(result, Value::Str(_));
        self.spend(if is_text { length / ELEMENTS_PER_STEP } else { length / 4 })?;
        Ok(result)
    }

    /// Follows a chain of fields and methods. The last one receives the arguments.
    fn fields(
        &self,
        mut value: Value,
        names: &[Str],
        arguments: &[Value],
    ) -> Result<Value, ToolError> {
        if names.is_empty() && !arguments.is_empty() {
            return Err("can't give argument to non-function".into());
        }

        for (index, name) in names.iter().enumerate() {
            let arguments = if index + 1 == names.len() { arguments } else { &[] };
            let entry = if let Value::Map(dict) = &value { dict.get(name) } else { None };
            value = match (entry, &value) {
                (Some(_), _) if !arguments.is_empty() => {
                    return Err(format!("{name} is not a method but has arguments").into());
                }
                (Some(entry), _) => entry,
                // The value that the chain starts from may be missing, but not one along the way.
                (_, Value::Nil) if index == 0 => return Ok(Value::Nil),
                (_, Value::Nil) => {
                    return Err(format!("nil pointer evaluating interface {{}}.{name}").into());
                }
                _ => match (self.library.method(&value, name, arguments), &value) {
                    (Some(result), _) => result?,
                    (None, Value::Map(_)) if self.missing_is_nil => Value::Nil,
                    (None, Value::Map(_)) => return Ok(Value::Nil),
                    (None, other) => {
                        let is_direct = index == 0 || matches!(other, Value::Typed(..));
                        let kind = if is_direct { other.type_name() } else { "interface {}" };
                        return Err(format!("can't evaluate field {name} in type {kind}").into());
                    }
                },
            };
        }
        Ok(value)
    }
}

impl Frame {
    fn variable(&mut self, name: &str) -> Result<&mut Value, String> {
        let found = self.variables.iter_mut().rev().find(|(known, _)| known == name);
        found.map(|(_, value)| value).ok_or_else(|| format!("undefined variable: {name}"))
    }

    fn set(&mut self, name: &Str, value: Value, declares: bool) -> Result<(), String> {
        if declares {
            self.variables.push((name.clone(), value));
        } else {
            *self.variable(name)? = value;
        }
        Ok(())
    }
}
