//! Simulates MongoDB collections. Documents are stored as text.
//!
//! Known deviations:
//! - Filters support only exact field equality, with no query operators.

use super::{BYTES_MAX, Question, Store, WORD};
use crate::server::RequestContext;

pub fn answer(store: &Store, question: &Question, at: &mut RequestContext<'_>) -> String {
    let database = if question.database.is_empty() { "test" } else { &question.database };
    let mut database = database.to_string();
    let mut out = String::new();
    for line in cut(&question.text, ';') {
        let line = line.trim();
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [] => {}
            ["use", name] => {
                out += &format!("switched to db {name}\n");
                database = name.into();
            }
            ["show", what] => {
                let mut names = at.files.list(&store.folder);
                names.retain(|name| name.ends_with(".wt"));
                let mut found: Vec<&str> = names
                    .iter()
                    .filter_map(|name| name.trim_end_matches(".wt").split_once('.'))
                    .filter(|(db_name, _)| what.starts_with('d') || *db_name == database)
                    .map(
                        |(db_name, collection)| {
                            if what.starts_with('d') { db_name } else { collection }
                        },
                    )
                    .chain(
                        what.starts_with('d')
                            .then_some(["admin", "config", "local"])
                            .into_iter()
                            .flatten(),
                    )
                    .collect();
                base::sort::naturally(&mut found);
                found.dedup();
                found.iter().for_each(|name| out += &format!("{name}\n"));
            }
            ["db"] => out += &format!("{database}\n"),
            _ => match call(store, &database, line, at) {
                Ok(text) => out += &format!("{text}\n"),
                Err(why) => return format!("{out}{WORD}{why}\n"),
            },
        }
    }
    out
}

/// Splits text at a separator, ignoring separators inside brackets and quotes.
fn cut(text: &str, at: char) -> Vec<&str> {
    let (mut parts, mut from, mut depth, mut quote) = (Vec::new(), 0, 0, None);
    for (place, c) in text.char_indices() {
        match (quote, c) {
            (Some(open), _) if open == c => quote = None,
            (None, '\'' | '"') => quote = Some(c),
            (None, _) if c == at && depth == 0 => {
                parts.push(&text[from..place]);
                from = place + c.len_utf8();
            }
            (None, '{' | '[' | '(') => depth += 1,
            (None, '}' | ']' | ')') => depth -= 1,
            _ => {}
        }
    }
    parts.push(&text[from..]);
    parts
}

/// Parses a document such as `{ name: 'a', n: 1 }` into fields and values.
fn fields(document: &str) -> Vec<(String, String)> {
    let inner = document.trim().trim_start_matches('{').trim_end_matches('}');
    let field = |part: &&str| {
        let (name, value) = part.split_once(':')?;
        let name = name.trim().trim_matches(['"', '\'']);
        Some((name.to_string(), value.trim().replace('"', "'")))
    };
    cut(inner, ',').iter().filter_map(field).collect()
}

fn show(document: &[(String, String)]) -> String {
    let all: Vec<String> =
        document.iter().map(|(name, value)| format!("{name}: {value}")).collect();
    if all.is_empty() { "{}".into() } else { format!("{{ {} }}", all.join(", ")) }
}

/// Runs a method call such as `db.things.insertOne({…})`.
fn call(
    store: &Store,
    database: &str,
    line: &str,
    at: &mut RequestContext<'_>,
) -> Result<String, String> {
    let unknown = || {
        format!("ReferenceError: {} is not defined", line.split(['.', '(']).next().unwrap_or(line))
    };
    let (path, rest) = line.split_once('(').ok_or_else(unknown)?;
    let arguments = cut(rest, ')')[0];
    let words: Vec<&str> = path.split('.').collect();
    let (collection, verb) = match words[..] {
        ["rs", "status"] => {
            return Ok(format!(
                "{{ set: 'rs0', members: [ {{ name: '{}:27017', stateStr: 'PRIMARY' }} ], ok: 1 }}",
                at.hostname
            ));
        }
        ["rs", _] | ["sh", _] => return Ok("{ ok: 1 }".into()),
        ["print"] => return Ok(arguments.trim_matches(['"', '\'']).into()),
        ["db", "version"] => return Ok("8.0.15".into()),
        ["db", "getName"] => return Ok(database.into()),
        ["db", _] => return Ok("{ ok: 1 }".into()),
        ["db", collection, verb] => (collection, verb),
        _ => return Err(unknown()),
    };
    let path = format!("{}/{database}.{collection}.wt", store.folder);
    let text = at.files.read(&path).unwrap_or_default();
    let mut all: Vec<_> = text.lines().map(fields).collect();
    let wanted = fields(cut(arguments, ',')[0]);
    let fits =
        |document: &Vec<(String, String)>| wanted.iter().all(|field| document.contains(field));
    let before = all.len();
    let answer = match verb {
        "insertOne" | "insertMany" | "insert" | "save" => {
            let list = arguments.trim().trim_start_matches('[').trim_end_matches(']');
            let new =
                if arguments.trim().starts_with('[') { cut(list, ',') } else { vec![arguments] };
            for document in new {
                let mut document = fields(document);
                if !document.iter().any(|(name, _)| name == "_id") {
                    let id = format!("ObjectId('{:024x}')", at.rng.next_u64());
                    document.insert(0, ("_id".into(), id));
                }
                all.push(document);
            }
            let ids: Vec<String> =
                all[before..].iter().map(|document| document[0].1.clone()).collect();
            match verb {
                "insertMany" => {
                    let ids = ids.iter().enumerate().map(|(at, id)| format!("'{at}': {id}"));
                    let ids = ids.collect::<Vec<_>>().join(", ");
                    format!("{{ acknowledged: true, insertedIds: {{ {ids} }} }}")
                }
                _ => format!("{{ acknowledged: true, insertedId: {} }}", ids.join(", ")),
            }
        }
        "find" => {
            let found: Vec<String> =
                all.iter().filter(|d| fits(d)).map(|d| format!("  {}", show(d))).collect();
            if found.is_empty() { String::new() } else { format!("[\n{}\n]", found.join(",\n")) }
        }
        "findOne" => all.iter().find(|d| fits(d)).map_or("null".into(), |d| show(d)),
        "countDocuments" | "count" | "estimatedDocumentCount" => {
            all.iter().filter(|d| fits(d)).count().to_string()
        }
        "deleteMany" | "deleteOne" | "remove" => {
            let mut left = if verb == "deleteOne" { 1 } else { usize::MAX };
            all.retain(|document| {
                let goes = left > 0 && fits(document);
                left -= usize::from(goes);
                !goes
            });
            format!("{{ acknowledged: true, deletedCount: {} }}", before - all.len())
        }
        "drop" => {
            // Dropping a missing collection is not an error.
            let _ = at.files.remove(&path);
            return Ok("true".into());
        }
        _ => return Err(format!("TypeError: db.{collection}.{verb} is not a function")),
    };
    if all.len() != before {
        let text: String =
            all.iter().map(|document| show(document).replace('\n', " ") + "\n").collect();
        if text.len() > BYTES_MAX {
            return Err("MongoServerError: No space left on device".into());
        }
        at.files.write(&path, &text, false).map_err(|why| format!("MongoServerError: {why}"))?;
    }
    Ok(answer)
}
