//! `kubectl explain`.
//!
//! Known deviations:
//! - The descriptions of kinds and fields are Orrery's, not upstream's.

use std::fmt::Write as _;

use api::Json;
use api::schema::{Schema, Ty};

use super::{Command, Outcome};
use crate::complete::inner;
use crate::custom;
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::resource;

pub(crate) const COMMAND: Command = Command {
    name: "explain",
    brief: "Get the fields of a resource",
    usage: "kubectl explain TYPE[.FIELD...] [--recursive]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[switch("recursive"), text("api-version"), text("output").short('o')];

/// A field's type, from a built-in schema or a CRD.
#[derive(Clone)]
enum Type {
    Own(Ty),
    /// An OpenAPI schema from a CRD.
    Custom(Json),
}

struct Field {
    name: String,
    ty: Type,
    required: bool,
    /// The field's description.
    text: String,
}

/// Looks up a description in `fields.txt`. An entry for `schema.name` wins over one for `name`
/// alone.
fn text_of(schema: &str, name: &str) -> String {
    let rows = || assets::text("fields.txt").lines().filter_map(|line| line.split_once(": "));
    let specific = rows().find(|(of, _)| of.split_once('.') == Some((schema, name)));
    specific.or_else(|| rows().find(|(of, _)| *of == name)).map_or("", |(_, text)| text).into()
}

/// Wraps text to fewer than 80 columns, indented by four spaces.
fn wrapped(text: &str) -> String {
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let last = lines.last_mut().expect("there is at least one line");
        if !last.is_empty() && last.len() + word.len() > 75 {
            lines.push(word.into());
            continue;
        }
        *last += if last.is_empty() { "" } else { " " };
        *last += word;
    }
    format!("    {}", lines.join("\n    "))
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let [word] = args.words.as_slice() else {
        return fail(
            "You must specify the type of resource to explain. Use \"kubectl api-resources\" for a complete list of supported resources.",
        );
    };
    let mut parts = word.split('.');
    let found = resource::kind_of(cx, parts.next().unwrap_or(""));
    // Unlike other commands, `explain` prints this error without a prefix.
    let mut kind = found.map_err(|failure| Failure::Raw(failure.message()))?;
    if let Some(version) = args.text("api-version") {
        let Some(found) = custom::of_object(cx, version, kind.kind) else {
            return fail(format!(
                "couldn't find resource for \"{version}, Resource={}\"",
                kind.plural
            ));
        };
        kind = found;
    }
    let mut text = String::new();
    if !kind.group.is_empty() {
        let _ = writeln!(text, "GROUP:      {}", kind.group);
    }
    let _ = writeln!(text, "KIND:       {}\nVERSION:    {}\n", kind.kind, kind.version);
    let root = match custom::is_custom(kind) {
        true => Type::Custom(custom::schema(cx, kind)),
        false => Type::Own(Ty::Struct(kind.schema)),
    };
    let (mut ty, mut last) = (root, None);
    let mut about = match &ty {
        Type::Custom(schema) => schema.text("description").into(),
        Type::Own(_) => text_of("", kind.kind),
    };
    for name in parts {
        let found = fields(&ty, last.is_none()).into_iter().find(|field| field.name == name);
        let Some(field) = found else {
            cx.print(&text);
            return fail(format!("field \"{name}\" does not exist"));
        };
        (ty, last, about) = (field.ty, Some(name), field.text);
    }
    if let Some(name) = last {
        let _ = writeln!(text, "FIELD: {name} <{}>\n\n", word_of(&ty));
    }
    let about = if about.is_empty() { "    <empty>".into() } else { wrapped(&about) + "\n    " };
    let _ = writeln!(text, "DESCRIPTION:\n{about}");
    let all = fields(&ty, last.is_none());
    if !all.is_empty() {
        text.push_str("FIELDS:\n");
        list(&all, args.is("recursive"), &mut Vec::new(), &mut text);
    }
    text.push('\n');
    cx.print(&text);
    Ok(Outcome::Done)
}

/// The maximum depth that `--recursive` shows.
const DEPTH_MAX: usize = 24;

fn list(fields_of: &[Field], recursive: bool, above: &mut Vec<String>, out: &mut String) {
    for field in fields_of {
        let required = if field.required { " -required-" } else { "" };
        let indent = "  ".repeat(above.len() + 1);
        let word = word_of(&field.ty);
        let _ = writeln!(out, "{indent}{}\t<{word}>{required}", field.name);
        if !recursive {
            let text = if field.text.is_empty() { "<no description>" } else { &field.text };
            let _ = writeln!(out, "{}\n", wrapped(text));
            continue;
        }
        let inner = fields(&field.ty, false);
        let repeats = matches!(field.ty, Type::Own(_)) && above.contains(&word);
        if !inner.is_empty() && !repeats && above.len() < DEPTH_MAX {
            above.push(word);
            list(&inner, true, above, out);
            above.pop();
        }
    }
}

/// Returns a type's fields, sorted by name. A top-level object also gets `apiVersion` and `kind`.
fn fields(ty: &Type, is_root: bool) -> Vec<Field> {
    let schema = match ty {
        Type::Own(ty) => inner(ty),
        Type::Custom(_) => None,
    };
    let of = schema.map_or("", Schema::name);
    let new_field = |name: &str, ty: Ty| Field {
        name: name.into(),
        ty: Type::Own(ty),
        required: false,
        text: text_of(of, name),
    };
    let mut all: Vec<Field> = match ty {
        Type::Own(_) => schema
            .map_or(&[][..], |schema| schema.fields)
            .iter()
            .filter(|field| !field.name.is_empty())
            .map(|field| Field { required: field.required, ..new_field(field.name, field.ty) })
            .collect(),
        Type::Custom(schema) => {
            let schema = within(schema);
            let required =
                |name: &str| schema.list("required").iter().any(|r| r.as_str() == Some(name));
            let field = |(name, ty): (&str, &Json)| Field {
                name: name.into(),
                ty: Type::Custom(ty.clone()),
                required: required(name),
                text: ty.text("description").into(),
            };
            schema.map("properties").into_iter().map(field).collect()
        }
    };
    if is_root {
        let names = ["apiVersion", "kind"].map(|name| new_field(name, Ty::Str));
        let missing =
            names.into_iter().filter(|new| !all.iter().any(|field| field.name == new.name));
        let missing: Vec<Field> = missing.collect();
        all.extend(missing);
        if matches!(ty, Type::Custom(_)) {
            all.retain(|field| field.name != "metadata");
            let meta = resource::known("pods").schema.field("metadata").map(|field| field.ty);
            all.extend(meta.map(|ty| new_field("metadata", ty)));
        }
        base::sort::by(&mut all, |a, b| a.name.cmp(&b.name));
    }
    all
}

/// Returns the schema of a list's items or a map's values, or else the schema itself.
fn within(schema: &Json) -> &Json {
    let inner = schema.get("items").or(schema.get("additionalProperties"));
    inner.filter(|inner| inner.is_object()).map_or(schema, within)
}

/// Returns a type's name as `explain` prints it.
fn word_of(ty: &Type) -> String {
    let ty = match ty {
        Type::Own(ty) => ty,
        Type::Custom(schema) => {
            let of = |key: &str| {
                word_of(&Type::Custom(schema.get(key).cloned().unwrap_or_else(|| object([]))))
            };
            return match schema.text("type") {
                _ if schema.is("x-kubernetes-int-or-string") => "IntOrString".into(),
                "array" => format!("[]{}", of("items")),
                "object" if schema.look("additionalProperties").is_object() => {
                    format!("map[string]{}", of("additionalProperties"))
                }
                "" | "object" => "Object".into(),
                plain => plain.into(),
            };
        }
    };
    match ty {
        Ty::Bool => "boolean".into(),
        Ty::Int32 | Ty::Int64 => "integer".into(),
        Ty::Float => "number".into(),
        Ty::Str | Ty::Bytes | Ty::Time | Ty::MicroTime => "string".into(),
        Ty::Quantity => "Quantity".into(),
        Ty::IntOrString => "IntOrString".into(),
        Ty::Any | Ty::Open => "Object".into(),
        Ty::Fields => "FieldsV1".into(),
        Ty::Struct(schema) => schema.name().into(),
        Ty::List(item) => format!("[]{}", word_of(&Type::Own(**item))),
        Ty::Map(item) => format!("map[string]{}", word_of(&Type::Own(**item))),
    }
}
