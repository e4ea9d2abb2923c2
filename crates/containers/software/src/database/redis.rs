//! Simulates Redis: strings, lists, sets and hashes, with expiration.
//!
//! Known deviations:
//! - There are no scripts, streams or subscriptions. Blocking commands return immediately, with an assumption.
//! - A replica keeps no data, and forwards commands to its primary, which doesn't know its replicas.
//! - A replica refuses writes only if it states `replica-read-only yes`, although that is the real default.
//! - A transaction must arrive in one message, and keys expire at whole seconds.

mod types;

use base::path::base_name;
use base::words::is_among;
use base::{BTreeMap, Str, glob};
use network::{LoginError, Refusal};

use super::{BYTES_MAX, Question, Store, WORD, escape, resp, unescape};
use crate::server::RequestContext;

/// A Redis value. `kind` is `s` (string), `l` (list), `t` (set), `h` (hash) or `z` (sorted set).
/// Hashes and sorted sets store their items in pairs.
#[derive(Clone, Debug, Default)]
struct Value {
    kind: char,
    /// The expiration time in Unix seconds, or 0 for none.
    until: i64,
    items: Vec<String>,
}

type Keys = BTreeMap<String, Value>;

enum Reply {
    Status(&'static str),
    Text(Option<String>),
    Number(i64),
    List(Vec<String>),
    /// A list in which missing values are null.
    Values(Vec<Option<String>>),
    Error(String),
}

/// The size of the replies to one message above which its other commands fail.
const REPLY_BYTES_MAX: usize = 1 << 20;

const WRONG: &str = "WRONGTYPE Operation against a key holding the wrong kind of value";

const FORWARDS: &str = "the simulated replica keeps no copy of the data, and forwards commands to \
    its primary. A real one refuses writes by default, and answers reads even while the primary is down.";
const NO_BLOCKING: &str = "the simulated server answers BLPOP and BRPOP at once. A real one waits while the list is empty.";
const NO_REPLICAS: &str =
    "the simulated server doesn't know its replicas, so INFO always reports connected_slaves:0.";
/// The comment that `redis-cli info` shows below the number of replicas.
const UNCOUNTED: &str = "# orrery: the simulated server doesn't count its replicas";

/// Common commands of Redis that the simulator lacks.
const UNSIMULATED: &str = "bitcount blmove brpoplpush copy eval evalsha expireat geoadd geodist \
    geosearch getbit getex getrange hincrbyfloat hscan hsetnx incrbyfloat linsert lmove lpos lset \
    pexpire pfadd pfcount psetex psubscribe pttl randomkey rename script sdiff setbit setrange sinter \
    smove sort srandmember sscan subscribe sunion xack xadd xgroup xlen xrange xread xreadgroup zcount \
    zpopmax zpopmin zrangebyscore zrank zremrangebyscore zrevrange zrevrangebyscore zrevrank zscan";
const UNSIMULATED_NOTE: &str = "(orrery: Redis has this command, but the simulator doesn't)";

/// The commands that change keys.
const WRITES: &str = "append blpop brpop decr decrby del expire flushall flushdb getdel getset hdel \
    hincrby hmset hset incr incrby lpop lpush lrem ltrim mset persist rpop rpoplpush rpush sadd set setex \
    setnx spop srem unlink zadd zincrby zrem";

pub fn answer(
    store: &Store,
    question: Option<Question>,
    text: &str,
    at: &mut RequestContext<'_>,
) -> Result<String, (Str, u16)> {
    let Some(question) = question else { return answer_wire(store, text, at) };
    let mut out = String::new();
    for line in question.text.lines().filter(|line| !line.trim().is_empty()) {
        let words = if question.apart {
            line.split(WORD).map(str::to_string).collect()
        } else {
            split(line)
        };
        let mut reply = execute(store, &words, &question.password, at)?;

        // Drivers send INFO whenever they connect, but only a user reads this part of it.
        if words.first().is_some_and(|name| name.eq_ignore_ascii_case("info"))
            && let Reply::Text(Some(text)) = &mut reply
        {
            at.assume(NO_REPLICAS);
            *text = text.replace("# Keyspace", &format!("{UNCOUNTED}\n# Keyspace"));
        }
        out += &reply.show(question.pretty);
    }
    Ok(out)
}

/// Returns the lines of `INFO` that identify the server. They agree with its `--version`.
fn identity(at: &RequestContext<'_>) -> String {
    let image = base_name(at.subject.image.split('@').next().unwrap_or_default());
    let (name, tag) = image.split_once(':').unwrap_or((image, ""));
    let mut version = images::tags::semver(tag);
    if version.is_empty() {
        version = "8.2.2".into();
    }

    match name {
        // Valkey also reports the version of Redis that it was forked from.
        "valkey" => {
            format!("redis_version:7.2.4\nserver_name:valkey\nvalkey_version:{version}")
        }
        "redis" => format!("redis_version:{version}"),
        _ => "redis_version:7.4.7".into(),
    }
}

/// Returns the error for a command that exceeds one of the simulator's limits, and records the gap.
fn over_limit(message: &'static str, at: &mut RequestContext<'_>) -> Reply {
    at.gap_note = Some(message);
    Reply::Error(message.into())
}

/// Answers commands in RESP, or inline ones as they are typed into `nc`.
fn answer_wire(
    store: &Store,
    text: &str,
    at: &mut RequestContext<'_>,
) -> Result<String, (Str, u16)> {
    let bytes = base::bytes::bytes(text);
    let mut rest = &bytes[..];
    let mut commands: Vec<_> = std::iter::from_fn(|| resp::take_command(&mut rest)).collect();
    commands.extend(base::bytes::text(rest).lines().map(split));

    let mut out = String::new();
    let mut password = "";
    let mut transaction: Option<Vec<String>> = None;
    let mut reply_bytes = 0;
    for words in commands.iter().filter(|words| !words.is_empty()) {
        let name = words[0].to_lowercase();
        if name == "auth" {
            password = words.last().map_or("", String::as_str);
        }
        if let Some(replies) = transaction.take_if(|_| name == "exec") {
            out += &format!("*{}\r\n{}", replies.len(), replies.concat());
            continue;
        }

        let reply = match name.as_str() {
            _ if reply_bytes > REPLY_BYTES_MAX => {
                over_limit("ERR the simulator answers at most 1 MiB at once", at)
            }
            "auth" if is_locked(store, password) => {
                at.refusal = Some(Refusal::login("default", LoginError::WrongPassword));
                Reply::Error("WRONGPASS invalid username-password pair or user is disabled.".into())
            }
            _ => execute(store, words, password, at)?,
        };
        let reply = match (name.as_str(), &reply) {
            ("scan", Reply::List(_)) => format!("*2\r\n$1\r\n0\r\n{}", reply.wire()),
            ("blpop" | "brpop", Reply::Text(Some(item))) => {
                Reply::List(vec![words[1].clone(), item.clone()]).wire()
            }
            _ => reply.wire(),
        };
        reply_bytes += reply.len();

        match &mut transaction {
            Some(replies) => {
                replies.push(reply);
                out += "+QUEUED\r\n";
            }
            None => {
                out += &reply;
                transaction = (name == "multi").then(Vec::new);
            }
        }
    }
    Ok(out)
}

fn is_locked(store: &Store, password: &str) -> bool {
    store.setting("requirepass").any(|word| !word.is_empty() && word != password)
}

/// Runs one command on the stored keys. A replica fails with the address of its primary.
fn execute(
    store: &Store,
    words: &[String],
    password: &str,
    at: &mut RequestContext<'_>,
) -> Result<Reply, (Str, u16)> {
    let name = words.first().map(|word| word.to_lowercase()).unwrap_or_default();
    let is_local = matches!(name.as_str(), "ping" | "config" | "info" | "role" | "auth" | "echo");
    let leader = store.setting("replicaof").chain(store.setting("slaveof")).next();
    let is_refused_write = leader.is_some()
        && store.setting("replica-read-only").next() == Some("yes")
        && is_among(&name, WRITES);
    if let Some((host, port)) = leader.and_then(|leader| leader.split_once(' '))
        && !is_local
        && !is_refused_write
    {
        at.assume(FORWARDS);
        return Err((host.into(), port.trim().parse().unwrap_or(6379)));
    }
    if is_locked(store, password) && name != "auth" {
        // A probe that sends PING without a password only asks whether the server is up.
        if name != "ping" || !password.is_empty() || !at.client.is_loopback() {
            at.refusal = Some(Refusal::login("default", LoginError::of_password(password)));
        }
        return Ok(Reply::Error("NOAUTH Authentication required.".into()));
    }
    if is_refused_write {
        return Ok(Reply::Error("READONLY You can't write against a read only replica.".into()));
    }

    let path = format!("{}/dump.rdb", store.folder);
    let now = at.now.unix_seconds();
    let keys = read(&at.files.read(&path).unwrap_or_default(), now);
    if matches!(name.as_str(), "mget" | "hmget") && words[1..].len() > 1_000 {
        return Ok(over_limit("ERR the simulator reads at most 1,000 keys at once", at));
    }

    let count_before = keys.len();
    let identity = if name == "info" { identity(at) } else { String::new() };
    let mut instance =
        Instance { store, keys, now, identity, is_replica: leader.is_some(), is_changed: false };
    let reply = instance.run(&name, words.get(1..).unwrap_or_default());
    if matches!((name.as_str(), &reply), ("blpop" | "brpop", Reply::Text(None))) {
        at.assume(NO_BLOCKING);
    }
    if !instance.is_changed && instance.keys.len() == count_before {
        return Ok(reply);
    }

    let text = write(&instance.keys);
    if text.len() > BYTES_MAX {
        return Ok(Reply::Error("OOM command not allowed when used memory > 'maxmemory'.".into()));
    }
    Ok(match at.files.write(&path, &text, false) {
        Ok(()) => reply,
        Err(why) => Reply::Error(format!("MISCONF Errors writing to the disk: {why}")),
    })
}

fn read(text: &str, now: i64) -> Keys {
    let line = |line: &str| {
        let mut fields = line.split('\t').map(unescape);
        let kind = fields.next()?.chars().next()?;
        let until = fields.next()?.parse().ok()?;
        let key = fields.next()?;
        let gone = until != 0 && until <= now;
        (!gone).then(|| (key, Value { kind, until, items: fields.collect() }))
    };
    text.lines().filter_map(line).collect()
}

fn write(keys: &Keys) -> String {
    let mut out = String::new();
    for (key, value) in keys {
        out += &format!("{}\t{}\t{}", value.kind, value.until, escape(key));
        value.items.iter().for_each(|item| out += &format!("\t{}", escape(item)));
        out.push('\n');
    }
    out
}

/// Splits a command line into words, honoring quotes.
fn split(line: &str) -> Vec<String> {
    let (mut words, mut word, mut quote, mut some) = (Vec::new(), String::new(), None, false);
    for c in line.trim().chars() {
        match quote {
            Some(open) if c == open => quote = None,
            None if c == '"' || c == '\'' => (quote, some) = (Some(c), true),
            None if c.is_whitespace() => {
                if some {
                    words.push(std::mem::take(&mut word));
                }
                some = false;
            }
            _ => {
                word.push(c);
                some = true;
            }
        }
    }
    if some {
        words.push(word);
    }
    words
}

/// A server's keys while it runs one command.
struct Instance<'a> {
    store: &'a Store,
    keys: Keys,
    /// The time in Unix seconds.
    now: i64,
    /// The server's name and version, if the command is `INFO`.
    identity: String,
    is_replica: bool,
    /// Whether the keys have to be saved, even if their number is the same.
    is_changed: bool,
}

impl Instance<'_> {
    /// Runs one command.
    fn run(&mut self, name: &str, args: &[String]) -> Reply {
        let arg = |index: usize| args.get(index).map(String::as_str).unwrap_or_default();
        let role = if self.is_replica { "slave" } else { "master" };
        let keys = &mut self.keys;

        match name {
            "ping" => arg_or(args, "PONG"),
            "echo" => Reply::Text(Some(arg(0).into())),
            "setex" if let [key, seconds, value] = args => {
                self.run("set", &[key.clone(), value.clone(), "ex".into(), seconds.clone()])
            }
            "config" if arg(0).eq_ignore_ascii_case("get") => config(self.store, arg(1)),
            "config" | "quit" | "auth" | "select" | "save" | "client" | "multi" | "wait"
            | "replicaof" | "slaveof" => Reply::Status("OK"),
            "bgsave" => Reply::Status("Background saving started"),
            "dbsize" => Reply::Number(keys.len() as i64),
            "publish" | "persist" => Reply::Number(0),
            "flushall" | "flushdb" => {
                keys.clear();
                self.is_changed = true;
                Reply::Status("OK")
            }
            "role" => Reply::List(vec![role.into()]),
            "info" => Reply::Text(Some(format!(
                "# Server\n{}\n# Replication\nrole:{role}\nconnected_slaves:0\n\
                 # Keyspace\ndb0:keys={},expires=0,avg_ttl=0",
                self.identity,
                keys.len()
            ))),
            "keys" | "scan" => {
                let pattern = match args.iter().position(|arg| arg.eq_ignore_ascii_case("match")) {
                    _ if name == "keys" => arg(0),
                    Some(index) => arg(index + 1),
                    None => "*",
                };
                Reply::List(
                    keys.keys().filter(|key| glob::matches(pattern, key)).cloned().collect(),
                )
            }
            "exists" | "del" | "unlink" => {
                let count = args.iter().filter(|key| keys.contains_key(*key)).count();
                if name != "exists" {
                    args.iter().for_each(|key| drop(keys.remove(key)));
                }
                Reply::Number(count as i64)
            }
            "mget" => {
                let text = |key: &String| keys.get(key)?.items.first().cloned();
                Reply::Values(args.iter().map(text).collect())
            }
            "mset" => {
                for [key, text] in args.as_chunks().0 {
                    let value = Value { kind: 's', until: 0, items: vec![text.clone()] };
                    keys.insert(key.clone(), value);
                }
                self.is_changed = true;
                Reply::Status("OK")
            }
            "type" | "ttl" | "expire" => self.run_on_any_type(name, args),
            _ => self.run_on_value(name, args),
        }
    }

    /// Runs `TYPE`, `TTL` or `EXPIRE`.
    fn run_on_any_type(&mut self, name: &str, args: &[String]) -> Reply {
        let Some(key) = args.first() else { return too_few_arguments(name) };
        match name {
            "type" => Reply::Status(match self.keys.get(key).map(|value| value.kind) {
                None => "none",
                Some('l') => "list",
                Some('t') => "set",
                Some('h') => "hash",
                Some('z') => "zset",
                Some(_) => "string",
            }),
            "ttl" => Reply::Number(match self.keys.get(key) {
                None => -2,
                Some(value) if value.until == 0 => -1,
                Some(value) => value.until - self.now,
            }),
            _ => {
                let seconds = args.get(1).and_then(|arg| arg.parse::<i64>().ok());
                let Some((value, seconds)) = self.keys.get_mut(key).zip(seconds) else {
                    return Reply::Number(0);
                };

                value.until = self.now.saturating_add(seconds);
                self.is_changed = true;
                Reply::Number(1)
            }
        }
    }

    /// Runs a command for one type of value, whose key is the first argument.
    fn run_on_value(&mut self, name: &str, args: &[String]) -> Reply {
        let Some((kind, args_min)) = shape(name) else {
            return unknown_command(name, args);
        };
        let Some((key, args)) = args.split_first().filter(|_| args.len() >= args_min) else {
            return too_few_arguments(name);
        };
        let old = self.keys.get(key);
        if old.is_some_and(|value| value.kind != kind) && name != "set" {
            return Reply::Error(WRONG.into());
        }

        let mut value = old.cloned().unwrap_or(Value { kind, until: 0, items: Vec::new() });
        let reply = match kind {
            's' => types::text(name, args, &mut value, self.now),
            'l' => types::list(name, args, &mut value.items),
            't' => types::set(name, args, &mut value.items),
            _ => types::pairs(name, args, &mut value.items),
        };

        let is_same = old.is_some_and(|old| old.items == value.items && old.until == value.until);
        if !is_same {
            self.is_changed = true;
            if value.items.is_empty() {
                self.keys.remove(key);
            } else {
                self.keys.insert(key.clone(), value);
            }
        }
        if let Ok(Reply::Text(Some(item))) = &reply
            && name == "rpoplpush"
        {
            let destination = self.keys.entry(args[0].clone()).or_default();
            destination.kind = 'l';
            destination.items.insert(0, item.clone());
        }
        reply.unwrap_or_else(Reply::Error)
    }
}

fn too_few_arguments(name: &str) -> Reply {
    Reply::Error(format!("ERR wrong number of arguments for '{name}' command"))
}

fn arg_or(args: &[String], other: &'static str) -> Reply {
    args.first().map_or(Reply::Status(other), |text| Reply::Text(Some(text.clone())))
}

/// Returns Redis's error for an unknown command, which clients test for, and says if Redis has the command.
fn unknown_command(name: &str, args: &[String]) -> Reply {
    let quoted: String = args.iter().map(|arg| format!("'{arg}' ")).collect();
    let note = if is_among(name, UNSIMULATED) { UNSIMULATED_NOTE } else { "" };
    Reply::Error(format!("ERR unknown command '{name}', with args beginning with: {quoted}{note}"))
}

/// Returns the value type that a command operates on and its minimum number of arguments.
fn shape(name: &str) -> Option<(char, usize)> {
    Some(match name {
        "get" | "getdel" | "strlen" | "incr" | "decr" => ('s', 1),
        "set" | "setnx" | "getset" | "append" | "incrby" | "decrby" => ('s', 2),
        "lpop" | "rpop" | "blpop" | "brpop" | "llen" => ('l', 1),
        "lpush" | "rpush" | "lindex" | "rpoplpush" => ('l', 2),
        "lrange" | "lrem" | "ltrim" => ('l', 3),
        "smembers" | "scard" | "spop" => ('t', 1),
        "sadd" | "srem" | "sismember" => ('t', 2),
        "hgetall" | "hkeys" | "hvals" | "hlen" => ('h', 1),
        "hget" | "hdel" | "hexists" | "hmget" => ('h', 2),
        "hset" | "hmset" | "hincrby" => ('h', 3),
        "zcard" => ('z', 1),
        "zscore" | "zrem" => ('z', 2),
        "zadd" | "zrange" | "zincrby" => ('z', 3),
        _ => return None,
    })
}

/// The default settings that `CONFIG GET` reports.
const USUAL: &[&str] = &[
    "appendonly no",
    "databases 16",
    "dir /data",
    "maxclients 10000",
    "maxmemory 0",
    "maxmemory-policy noeviction",
    "port 6379",
    "requirepass ",
    "save 3600 1 300 100 60 10000",
    "timeout 0",
];

fn config(store: &Store, pattern: &str) -> Reply {
    let pattern = pattern.to_lowercase();
    let mut all: BTreeMap<&str, String> = BTreeMap::new();
    for line in USUAL.iter().copied().chain(store.set.iter().map(Str::as_str)) {
        if let Some((name, value)) = line.split_once(' ') {
            all.insert(name, size(value.trim().trim_matches('"')));
        }
    }
    let found = all.into_iter().filter(|(name, _)| glob::matches(&pattern, name));
    Reply::List(found.flat_map(|(name, value)| [name.to_string(), value]).collect())
}

/// Converts a size such as `2mb` to bytes, as Redis reports it.
fn size(text: &str) -> String {
    let at = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let unit = match text[at..].to_lowercase().as_str() {
        "k" => 1_000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return text.into(),
    };
    text[..at].parse::<i64>().map_or(text.into(), |n| n.saturating_mul(unit).to_string())
}

impl Reply {
    /// Formats the reply like redis-cli, for a terminal (`pretty`) or a script.
    fn show(&self, pretty: bool) -> String {
        match self {
            Reply::Status(text) => format!("{text}\n"),
            Reply::Text(None) if pretty => "(nil)\n".into(),
            Reply::Text(text) if pretty && text.as_ref().is_some_and(|t| !t.contains('\n')) => {
                format!("{:?}\n", text.as_deref().unwrap_or_default())
            }
            Reply::Text(text) => format!("{}\n", text.as_deref().unwrap_or_default()),
            Reply::Number(number) if pretty => format!("(integer) {number}\n"),
            Reply::Number(number) => format!("{number}\n"),
            Reply::List(items) if pretty && items.is_empty() => "(empty array)\n".into(),
            Reply::List(items) if pretty => {
                let wide = items.len().to_string().len();
                let line = |(at, item)| format!("{:>wide$}) {item:?}\n", at + 1);
                items.iter().enumerate().map(line).collect()
            }
            Reply::List(items) if items.is_empty() => "\n".into(),
            Reply::List(items) => items.iter().map(|item| format!("{item}\n")).collect(),
            Reply::Values(items) => {
                Reply::List(items.iter().cloned().map(Option::unwrap_or_default).collect())
                    .show(pretty)
            }
            Reply::Error(why) if pretty => format!("(error) {why}\n"),
            Reply::Error(why) => format!("{why}\n\n"),
        }
    }

    /// Encodes the reply in the RESP wire format.
    fn wire(&self) -> String {
        let bulk = |text: &str| format!("${}\r\n{text}\r\n", base::bytes::len(text));
        match self {
            Reply::Status(text) => format!("+{text}\r\n"),
            Reply::Text(None) => "$-1\r\n".into(),
            Reply::Text(Some(text)) => bulk(text),
            Reply::Number(number) => format!(":{number}\r\n"),
            Reply::List(items) => {
                format!("*{}\r\n", items.len()) + &items.iter().map(|i| bulk(i)).collect::<String>()
            }
            Reply::Values(items) => {
                let values = items.iter().map(|item| Reply::Text(item.clone()).wire());
                format!("*{}\r\n", items.len()) + &values.collect::<String>()
            }
            Reply::Error(why) => format!("-{}\r\n", why.replace(['\r', '\n'], " ")),
        }
    }
}
