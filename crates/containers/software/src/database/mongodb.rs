//! Simulates MongoDB collections. Documents are stored as text.
//!
//! Known deviations:
//! - Filters support only exact field equality, and a query operator is an error. Node.js drivers
//!   evaluate their own commands.
//! - Only those drivers have to log in. Other credentials of the shell are an assumption.
//! - Administrative commands succeed without an effect, which is an assumption too.

use base::Rng;
use network::{LoginError, Refusal};

use super::driver::Exchange;
use super::{BYTES_MAX, Question, Store, WORD};
use crate::server::RequestContext;

/// The file in the data directory that shows that a command has created a user.
const USERS_MARKER: &str = ".users";

const UNCHECKED_LOGIN: &str = "orrery: the simulated database doesn't check the credentials of \
    mongosh. A real one refuses a wrong password, and any access to data without a login.";
const SKIPPED_COMMAND: &str = "orrery: the simulated database has answered an administrative \
    command with ok, without running it. It has no replica sets, shards or roles.";
/// The commands with which probes ask whether the server is up. They need no login.
const HEALTH_CHECKS: [&str; 4] = ["ping", "hello", "isMaster", "ismaster"];

/// The fields of a document, each with its value as written.
type Document = Vec<(String, String)>;

pub fn answer(store: &Store, question: &Question, at: &mut RequestContext<'_>) -> String {
    if let Some(mut exchange) = Exchange::read(question, "mongodb", at) {
        answer_driver(store, question, &mut exchange, at);
        return exchange.reply.to_string();
    }

    let root = store.setting("user").find_map(|line| line.split_once(' '));
    let is_root = root.is_none_or(|root| root == (&question.user, &question.password));
    if !is_root && (!question.user.is_empty() || !is_health_check(&question.text)) {
        at.assume(UNCHECKED_LOGIN);
    }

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
            ["show", subject] => out += &list(subject, &database, &at.files.list(&store.folder)),
            ["db"] => out += &format!("{database}\n"),
            _ => match call(store, &database, line, at) {
                Ok(text) => out += &format!("{text}\n"),
                Err(why) => return format!("{out}{WORD}{why}\n"),
            },
        }
    }
    out
}

fn is_health_check(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphabetic()).any(|word| HEALTH_CHECKS.contains(&word))
}

/// Checks a driver's login, and reads or replaces the collection that its request names.
fn answer_driver(
    store: &Store,
    question: &Question,
    exchange: &mut Exchange,
    at: &mut RequestContext<'_>,
) {
    let root = store.setting("user").find_map(|line| line.split_once(' '));
    let is_root = root.is_none_or(|root| {
        question.database == "admin" && root == (question.user.as_str(), question.password.as_str())
    });
    let may_be_other_user = root.is_some_and(|(name, _)| name != question.user)
        && (at.files.node(&format!("{}/{USERS_MARKER}", store.folder)).is_some()
            || !at.files.list(super::INIT_SCRIPTS).is_empty());
    let refusal = if may_be_other_user { "unknown" } else { "denied" };
    exchange.reply.set("access", if is_root { "granted" } else { refusal });
    exchange.reply.set("isReplicaSet", store.setting("replSet").any(|name| !name.is_empty()));

    let is_login = exchange.request.get("isLogin").is_some();
    let needs_login = is_login || exchange.request.get("collection").is_some();
    let is_refused = needs_login && !is_root && !may_be_other_user;
    let error = root.filter(|_| is_refused).map(|(name, password)| {
        if name != question.user && !question.user.is_empty() {
            LoginError::UnknownUser { known: vec![name.into()] }
        } else if password != question.password {
            LoginError::of_password(&question.password)
        } else {
            LoginError::AuthSource(question.database.as_str().into())
        }
    });

    if is_login && let Some(error) = &error {
        log_rejection(error, question, at);
    }
    if let Some(error) = error {
        at.refusal = Some(Refusal::login(&question.user, error));
    }

    let name = exchange.text("collection").filter(|_| is_root && exchange.is_connected());
    let Some(name) = name.map(|name| name.replace('/', "_")) else { return };
    let paths = ["wt", "idx"].map(|extension| format!("{}/{name}.{extension}", store.folder));
    let [documents, indexes] = [0, 1].map(|index| at.files.read(&paths[index]).unwrap_or_default());
    let version = images::hex(&format!("{documents}\0{indexes}"));

    if exchange.text("version") != Some(version.as_str()) {
        exchange.reply.set("version", version);
        exchange.reply.set("documents", documents);
        exchange.reply.set("indexes", indexes);
        return;
    }

    for (field, path) in ["documents", "indexes"].into_iter().zip(&paths) {
        let text = exchange.text(field).unwrap_or_default();
        if text.len() > BYTES_MAX || at.files.write(path, text, false).is_err() {
            let problem =
                format!("a collection of more than {} KiB, or a full disk", BYTES_MAX >> 10);
            return exchange.reply.set("problem", problem);
        }
    }
    exchange.reply.set("isWritten", true);
}

/// Writes the record of a rejected login to the server's log.
fn log_rejection(error: &LoginError, question: &Question, at: &mut RequestContext<'_>) {
    let reason = match error {
        LoginError::NoPassword | LoginError::WrongPassword if question.database == "admin" => {
            r#","error":"AuthenticationFailed""#
        }
        _ => r#","error":"UserNotFound""#,
    };
    let line = format!(
        r#"{{"s":"I","c":"ACCESS","msg":"Failed to authenticate","attr":{{"client":"{}","user":{:?},"db":{:?}{reason}}}}}"#,
        at.client, question.user, question.database
    );
    at.log.line(at.now, line.into());
}

/// Runs `show dbs` or `show collections`, given the files in the data directory.
fn list(subject: &str, database: &str, files: &[String]) -> String {
    let stems =
        files.iter().filter(|file| file.ends_with(".wt")).map(|file| file.trim_end_matches(".wt"));
    let collections = stems.filter_map(|stem| stem.split_once('.'));
    let mut names: Vec<&str> = if subject.starts_with('d') {
        collections.map(|(owner, _)| owner).chain(["admin", "config", "local"]).collect()
    } else {
        collections.filter(|(owner, _)| *owner == database).map(|(_, name)| name).collect()
    };

    base::sort::naturally(&mut names);
    names.dedup();
    names.iter().map(|name| format!("{name}\n")).collect()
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
fn fields(document: &str) -> Document {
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

    match words[..] {
        ["rs", "status"] => Ok(format!(
            "{{ set: 'rs0', members: [ {{ name: '{}:27017', stateStr: 'PRIMARY' }} ], ok: 1 }}",
            at.hostname
        )),
        ["print"] => Ok(arguments.trim_matches(['"', '\'']).into()),
        ["db", "version"] => Ok("8.0.15".into()),
        ["db", "getName"] => Ok(database.into()),
        ["db", "createUser"] => {
            let _ = at.files.write(&format!("{}/{USERS_MARKER}", store.folder), "", false);
            Ok("{ ok: 1 }".into())
        }
        ["rs" | "sh" | "db", _] => {
            if !is_health_check(line) {
                at.assume(SKIPPED_COMMAND);
            }
            Ok("{ ok: 1 }".into())
        }
        ["db", collection, method] => {
            let file = format!("{}/{database}.{collection}.wt", store.folder);
            call_collection(collection, &file, method, arguments, at)
        }
        _ => Err(unknown()),
    }
}

/// Runs a method of the collection that is stored in `file`.
fn call_collection(
    collection: &str,
    file: &str,
    method: &str,
    arguments: &str,
    at: &mut RequestContext<'_>,
) -> Result<String, String> {
    let text = at.files.read(file).unwrap_or_default();
    let mut documents: Vec<Document> = text.lines().map(fields).collect();
    let count_before = documents.len();
    let filter = fields(cut(arguments, ',')[0]);
    let has_operator = filter.iter().any(|(name, value)| {
        name.starts_with('$') || value.starts_with('{') && value.contains('$')
    });
    if has_operator && !method.starts_with("insert") && at.compat.has(compat::Change::ProgramErrors)
    {
        return Err("orrery: the simulated mongosh has no query operators.".into());
    }
    let is_match = |document: &&Document| filter.iter().all(|field| document.contains(field));

    let answer = match method {
        "insertOne" | "insertMany" | "insert" | "save" => {
            insert(&mut documents, method, arguments, at.rng)
        }
        "find" => {
            let matches = documents.iter().filter(is_match);
            let lines: Vec<String> =
                matches.map(|document| format!("  {}", show(document))).collect();
            if lines.is_empty() { String::new() } else { format!("[\n{}\n]", lines.join(",\n")) }
        }
        "findOne" => {
            documents.iter().find(is_match).map_or("null".into(), |document| show(document))
        }
        "countDocuments" | "count" | "estimatedDocumentCount" => {
            documents.iter().filter(is_match).count().to_string()
        }
        "deleteMany" | "deleteOne" | "remove" => {
            let mut remaining = if method == "deleteOne" { 1 } else { usize::MAX };
            documents.retain(|document| {
                let is_deleted = remaining > 0 && is_match(&document);
                remaining -= usize::from(is_deleted);
                !is_deleted
            });
            format!("{{ acknowledged: true, deletedCount: {} }}", count_before - documents.len())
        }
        "drop" => {
            // Dropping a missing collection is not an error.
            let _ = at.files.remove(file);
            return Ok("true".into());
        }
        _ => return Err(format!("TypeError: db.{collection}.{method} is not a function")),
    };

    if documents.len() != count_before {
        let text: String =
            documents.iter().map(|document| show(document).replace('\n', " ") + "\n").collect();
        if text.len() > BYTES_MAX {
            return Err("MongoServerError: No space left on device".into());
        }
        at.files.write(file, &text, false).map_err(|why| format!("MongoServerError: {why}"))?;
    }
    Ok(answer)
}

/// Appends the document or the list of documents in `arguments`, and returns the acknowledgment.
fn insert(documents: &mut Vec<Document>, method: &str, arguments: &str, rng: &mut Rng) -> String {
    let list = arguments.trim().trim_start_matches('[').trim_end_matches(']');
    let texts = if arguments.trim().starts_with('[') { cut(list, ',') } else { vec![arguments] };

    let mut ids = Vec::new();
    for text in texts {
        let mut document = fields(text);
        if !document.iter().any(|(name, _)| name == "_id") {
            document.insert(0, ("_id".into(), format!("ObjectId('{:024x}')", rng.next_u64())));
        }
        ids.push(document[0].1.clone());
        documents.push(document);
    }

    if method != "insertMany" {
        return format!("{{ acknowledged: true, insertedId: {} }}", ids.join(", "));
    }
    let ids: Vec<String> =
        ids.iter().enumerate().map(|(index, id)| format!("'{index}': {id}")).collect();
    format!("{{ acknowledged: true, insertedIds: {{ {} }} }}", ids.join(", "))
}
