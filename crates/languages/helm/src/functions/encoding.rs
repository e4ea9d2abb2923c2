//! Functions that convert to and from YAML, JSON, TOML, Base64 and Base32.

use api::Json;
use base::bytes;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use gotemplate::Value;

use super::{Args, Entry, Outcome, ok, toml};

const BASE32: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

pub const FUNCTIONS: &[Entry] = &[
    ("toYaml mustToYaml", 1, |a| ok(to_yaml(&a.value(0)?.to_json()?))),
    ("toYamlPretty", 1, |a| ok(indented_yaml(&a.value(0)?.to_json()?))),
    ("toJson mustToJson", 1, |a| ok(a.value(0)?.to_json()?.to_string())),
    ("toPrettyJson mustToPrettyJson", 1, |a| {
        let mut out = Vec::new();
        a.value(0)?.to_json()?.write_indented(&mut out);
        ok(bytes::text(&out).trim_end())
    }),
    ("toRawJson mustToRawJson", 1, |a| {
        let escaped = a.value(0)?.to_json()?.to_string();
        let raw = |part: &str| {
            part.replace("\\u003c", "<").replace("\\u003e", ">").replace("\\u0026", "&")
        };
        ok(escaped.split("\\\\").map(raw).collect::<Vec<_>>().join("\\\\"))
    }),
    ("toToml mustToToml", 1, |a| ok(toml::write(a.value(0)?)?)),
    ("fromYaml fromYamlArray", 1, |a| {
        let first = manifest::documents(a.text(0)?).next().transpose();
        let parsed = first.map(|first| first.map(|document| document.value).unwrap_or_default());
        decoded(a, parsed.map_err(|why| why.to_string()))
    }),
    ("fromJson fromJsonArray", 1, |a| decoded(a, json(a)?)),
    ("mustFromJson", 1, |a| Ok(Value::decoded(&json(a)??))),
    ("fromToml", 1, |a| {
        let parsed = toml::parse(a.text(0)?);
        Ok(parsed.map_or_else(|why| Value::map([("Error", why.into())]), |json| (&json).into()))
    }),
    ("b64enc", 1, |a| ok(base64(&a.bytes(0)?))),
    ("b64dec", 1, |a| ok(from_base64(a.text(0)?).map_or_else(|why| why, |b| bytes::text(&b)))),
    ("b32enc", 1, |a| {
        let digits = regroup(&a.bytes(0)?, 8, 5, true);
        let mut text: String = digits.iter().map(|d| char::from(BASE32[usize::from(*d)])).collect();
        text.extend((digits.len()..digits.len().next_multiple_of(8)).map(|_| '='));
        ok(text)
    }),
    ("b32dec", 1, |a| {
        let digit = |byte| BASE32.iter().position(|known| *known == byte).map(|at| at as u8);
        let digits: Option<Vec<u8>> = a.text(0)?.trim_end_matches('=').bytes().map(digit).collect();
        ok(digits.map_or("illegal base32 data".into(), |d| bytes::text(&regroup(&d, 5, 8, false))))
    }),
];

pub fn base64(data: &[u8]) -> String {
    STANDARD.encode(data)
}

pub fn from_base64(text: &str) -> Result<Vec<u8>, String> {
    STANDARD.decode(text.replace(['\r', '\n'], "")).map_err(|_| "illegal base64 data".into())
}

/// Writes YAML without the final newline.
pub fn to_yaml(json: &Json) -> String {
    let mut text = manifest::to_yaml(json);
    text.pop();
    text
}

/// Writes YAML in which lists are indented under their key.
fn indented_yaml(json: &Json) -> String {
    let is_nested = |json: &Json| !json.items().is_empty() || !json.fields().is_empty();
    let inner = |json: &Json| match is_nested(json) {
        true => indented_yaml(json).replace('\n', "\n  "),
        false => to_yaml(json),
    };
    let items = json.items().iter().map(|item| format!("- {}", inner(item)));
    let fields = json.fields().iter().map(|(key, value)| {
        let gap = if is_nested(value) { "\n  " } else { " " };
        format!("{}:{gap}{}", to_yaml(&key.clone().into()), inner(value))
    });
    if is_nested(json) { items.chain(fields).collect::<Vec<_>>().join("\n") } else { to_yaml(json) }
}

fn json(a: &Args<'_>) -> Result<Result<Json, String>, String> {
    Ok(Json::parse(a.text(0)?.as_bytes()).map_err(|why| why.to_string()))
}

/// Returns a parsed map or list. As in Helm, an error becomes its only entry.
fn decoded(a: &Args<'_>, parsed: Result<Json, String>) -> Outcome {
    let wants_list = a.name.ends_with("Array");
    let empty = if wants_list { Json::Array(Vec::new()) } else { Json::object() };
    let why = match parsed {
        Ok(Json::Null) => return ok(&empty),
        Ok(json) if json.type_name() == empty.type_name() => return Ok(Value::decoded(&json)),
        Ok(json) => format!(
            "{}json: cannot unmarshal {} into Go value of type {}",
            if a.name.contains("Yaml") {
                "error unmarshaling JSON: while decoding JSON: "
            } else {
                ""
            },
            json.type_name(),
            Value::from(&empty).type_name()
        ),
        Err(why) => why,
    };
    Ok(if wants_list { Value::list([why]) } else { Value::map([("Error", why.into())]) })
}

/// Converts digits of `from` bits to digits of `to` bits. `pads` keeps an incomplete last digit.
fn regroup(digits: &[u8], from: u32, to: u32, pads: bool) -> Vec<u8> {
    let (mut out, mut buffer, mut bits, mask) = (Vec::new(), 0u32, 0, (1 << to) - 1);
    for digit in digits {
        (buffer, bits) = (buffer << from | u32::from(*digit), bits + from);
        while bits >= to {
            bits -= to;
            out.push((buffer >> bits & mask) as u8);
        }
    }
    out.extend((pads && bits > 0).then(|| (buffer << (to - bits) & mask) as u8));
    out
}
