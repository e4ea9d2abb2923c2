//! Says what the simulator does with each field of Pods, workloads, Services, Ingresses and the
//! storage kinds. It has no upstream counterpart.
//!
//! `field_support/table.txt` has a row for every field, which a test enforces. So the binary needs
//! only the exceptions: any other field of these kinds is simulated.

#[cfg(test)]
mod tests;

use std::sync::LazyLock;

use api::codec::{Look, Shaped, Value};
use api::object::{KindInfo, Object};
use api::schema::{Schema, Ty};

/// What the simulator does with a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Support {
    /// A component acts on it or, in a status, sets it.
    Simulated,
    /// It is stored, and changes nothing visible.
    NoEffect,
    /// Setting it records an assumption.
    Assumption {
        /// The values, or a map's keys, that record none, separated by spaces.
        unless: &'static str,
    },
}

/// Returns the support for the field that a path of field names leads to, without list indexes.
/// Returns `None` if the table doesn't cover it.
pub fn of(kind: &KindInfo, names: &[&str]) -> Option<Support> {
    if !is_covered(kind) || names.is_empty() {
        return None;
    }

    let mut schema = kind.schema;
    for name in names {
        let field = schema.field(name).filter(|field| field.name != "metadata")?;
        if let Some(support) = exception(schema, name) {
            return Some(support);
        }
        let Some(inner) = struct_of(field.ty) else { break };
        schema = inner;
    }
    Some(Support::Simulated)
}

/// Returns the paths of an object's fields that are reported as an assumption, such as
/// `spec.volumes[0].iscsi`.
pub fn assumed_fields(object: &Object) -> Vec<String> {
    let mut paths = Vec::new();
    if !is_covered(object.info()) {
        return paths;
    }

    let schema = object.info().schema;
    for (index, field) in schema.fields.iter().enumerate() {
        if !matches!(field.name, "metadata" | "status") {
            collect_field(schema, field.name, object.resource().field(index), &mut paths);
        }
    }
    for path in &mut paths {
        path.remove(0);
    }
    paths
}

/// Returns whether a kind has a Pod template, so that its Pods report its fields.
fn is_workload(kind: &KindInfo) -> bool {
    matches!(
        (kind.group, kind.kind),
        ("", "ReplicationController")
            | ("apps", "DaemonSet" | "Deployment" | "ReplicaSet" | "StatefulSet")
            | ("batch", "CronJob" | "Job")
    )
}

/// Returns whether the objects of a kind report their own fields.
pub(crate) fn is_reporting(kind: &KindInfo) -> bool {
    matches!(
        (kind.group, kind.kind),
        ("", "PersistentVolume" | "PersistentVolumeClaim" | "Pod" | "Service")
            | ("networking.k8s.io", "Ingress")
            | ("storage.k8s.io", _)
    )
}

fn is_covered(kind: &KindInfo) -> bool {
    is_reporting(kind) || is_workload(kind)
}

fn struct_of(ty: Ty) -> Option<&'static Schema> {
    match ty {
        Ty::Struct(schema) => Some(schema),
        Ty::List(item) => struct_of(*item),
        _ => None,
    }
}

/// Adds the assumed fields in a value. Paths grow from the inside, so an ordinary spec allocates nothing.
fn collect(value: &dyn Shaped, paths: &mut Vec<String>) {
    match value.look() {
        Look::Set(inner) => collect(inner, paths),
        Look::List(list) => {
            for index in 0..list.count() {
                let start = paths.len();
                collect(list.item(index), paths);
                for path in &mut paths[start..] {
                    path.insert_str(0, &format!("[{index}]"));
                }
            }
        }
        Look::Record(record) => {
            let schema = record.schema();
            for (index, field) in schema.fields.iter().enumerate() {
                collect_field(schema, field.name, record.field(index), paths);
            }
        }
        _ => {}
    }
}

/// Adds a field if it's assumed, or else the assumed fields in it. Each path starts with a dot.
fn collect_field(schema: &Schema, name: &str, value: &dyn Shaped, paths: &mut Vec<String>) {
    if value.is_zero() {
        return;
    }

    let start = paths.len();
    match exception(schema, name) {
        None => collect(value, paths),
        Some(Support::Assumption { unless }) if !is_exempt(value, unless) => {
            paths.push(String::new());
        }
        Some(_) => {}
    }
    for path in &mut paths[start..] {
        path.insert_str(0, &format!(".{name}"));
    }
}

/// Returns whether a value is one of `unless`, or is empty, like the `seLinuxOptions: {}` of many charts.
fn is_exempt(value: &dyn Shaped, unless: &str) -> bool {
    let is_listed = |text: &str| unless.split(' ').any(|listed| listed == text);
    match value.look() {
        Look::Set(inner) => is_exempt(inner, unless),
        Look::Bool(is_on) => is_listed(if is_on { "true" } else { "false" }),
        Look::Str(text) => text.is_empty() || is_listed(text.as_str()),
        Look::Map(map) => (0..map.count()).all(|index| is_listed(map.entry(index).0)),
        _ => value.is_zero(),
    }
}

/// A line of the table.
struct Row {
    type_name: &'static str,
    field: &'static str,
    support: Support,
}

impl Row {
    /// Parses a line without its comment.
    fn parse(line: &'static str) -> Option<Row> {
        let (verdict, rest) = line.trim_ascii().split_once(' ')?;
        let (type_name, rest) = rest.trim_ascii().split_once('.')?;
        let (field, unless) = rest.split_once(" unless ").unwrap_or((rest, ""));
        let support = match verdict {
            "simulated" => Support::Simulated,
            "no-effect" => Support::NoEffect,
            "assumption" => Support::Assumption { unless },
            _ => return None,
        };
        Some(Row { type_name, field, support })
    }
}

const TABLE: &str = include_str!("field_support/table.txt");

/// Returns the support for a field, unless it's simulated.
fn exception(schema: &Schema, field: &str) -> Option<Support> {
    const LEN: usize = copy_exceptions(&mut []);
    static TEXT: [u8; LEN] = {
        let mut text = [0; LEN];
        copy_exceptions(&mut text);
        text
    };
    static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
        let text = std::str::from_utf8(&TEXT).expect("the table is text");
        text.lines().filter_map(Row::parse).collect()
    });

    let row = ROWS.iter().find(|row| row.field == field && row.type_name == schema.name())?;
    Some(row.support)
}

/// Copies the `assumption` and `no-effect` rows without their comments, as far as they fit, and
/// returns their full length. It runs at compile time, to keep the rest out of the first download.
const fn copy_exceptions(out: &mut [u8]) -> usize {
    let mut rest = TABLE.as_bytes();
    let mut len = 0;
    let mut is_copying = false;

    while let [byte, after @ ..] = rest {
        match *byte {
            b'\n' => is_copying = matches!(after, [b'a' | b'n', ..]),
            b'#' => is_copying = false,
            _ => {}
        }
        if is_copying {
            if len < out.len() {
                out[len] = *byte;
            }
            len += 1;
        }
        rest = after;
    }
    len
}
