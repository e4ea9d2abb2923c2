//! Runs the Redis commands that work on one value: a string, list, set, hash or sorted set.

use super::{Reply, Value};

/// A command's reply, or its error message.
type Done = Result<Reply, String>;

pub(super) fn text(name: &str, args: &[String], value: &mut Value, now: i64) -> Done {
    let old = value.items.first().cloned();
    let new = args.first().cloned().unwrap_or_default();
    let mut put = |text: String| value.items = vec![text];

    Ok(match name {
        "get" => Reply::Text(old),
        "getdel" => {
            value.items.clear();
            Reply::Text(old)
        }
        "getset" => {
            put(new);
            Reply::Text(old)
        }
        "strlen" => Reply::Number(old.map_or(0, |text| text.len() as i64)),
        "append" => {
            let text = old.unwrap_or_default() + &new;
            let length = text.len() as i64;
            put(text);
            Reply::Number(length)
        }
        "setnx" => {
            let is_free = old.is_none();
            if is_free {
                put(new);
            }
            Reply::Number(i64::from(is_free))
        }
        "set" => {
            let option = |name: &str| args.iter().position(|arg| arg.eq_ignore_ascii_case(name));
            if option("nx").is_some() && old.is_some() || option("xx").is_some() && old.is_none() {
                return Ok(Reply::Text(None));
            }
            let number = |name| args.get(option(name)? + 1)?.parse::<i64>().ok();
            let time = number("ex").or_else(|| Some(number("px")?.saturating_add(999) / 1_000));
            *value = Value {
                kind: 's',
                until: time.map_or(0, |time| now.saturating_add(time)),
                items: vec![new],
            };
            Reply::Status("OK")
        }
        _ => {
            let wrong = || "ERR value is not an integer or out of range".to_string();
            let by: i64 = if args.is_empty() { 1 } else { new.parse().map_err(|_| wrong())? };
            let by = if name.starts_with("decr") { by.wrapping_neg() } else { by };
            let old: i64 = old.as_deref().unwrap_or("0").parse().map_err(|_| wrong())?;
            let sum = old.checked_add(by).ok_or_else(wrong)?;
            put(sum.to_string());
            Reply::Number(sum)
        }
    })
}

/// Resolves a list index. Negative indexes count from the end.
fn place(text: &str, length: usize) -> i64 {
    let at = text.parse::<i64>().unwrap_or(0);
    if at < 0 { at + length as i64 } else { at }
}

fn part(items: &[String], from: &str, to: &str) -> Vec<String> {
    let (from, to) = (place(from, items.len()).max(0), place(to, items.len()));
    let keep = |at: usize| (from..=to).contains(&(at as i64));
    items.iter().enumerate().filter(|(at, _)| keep(*at)).map(|(_, item)| item.clone()).collect()
}

pub(super) fn list(name: &str, args: &[String], items: &mut Vec<String>) -> Done {
    Ok(match name {
        "lpush" | "rpush" => {
            for arg in args {
                let at = if name == "lpush" { 0 } else { items.len() };
                items.insert(at, arg.clone());
            }
            Reply::Number(items.len() as i64)
        }
        "lpop" | "blpop" => Reply::Text((!items.is_empty()).then(|| items.remove(0))),
        "rpop" | "brpop" | "rpoplpush" => Reply::Text(items.pop()),
        "llen" => Reply::Number(items.len() as i64),
        "lindex" => {
            let at = place(&args[0], items.len());
            Reply::Text(usize::try_from(at).ok().and_then(|at| items.get(at)).cloned())
        }
        "ltrim" => {
            *items = part(items, &args[0], &args[1]);
            Reply::Status("OK")
        }
        "lrem" => {
            let before = items.len();
            items.retain(|item| *item != args[1]);
            Reply::Number((before - items.len()) as i64)
        }
        _ => Reply::List(part(items, &args[0], &args[1])),
    })
}

pub(super) fn set(name: &str, args: &[String], items: &mut Vec<String>) -> Done {
    let before = items.len() as i64;
    Ok(match name {
        "sadd" => {
            items.extend(args.iter().cloned());
            base::sort::naturally(items);
            items.dedup();
            Reply::Number(items.len() as i64 - before)
        }
        "srem" => {
            items.retain(|item| !args.contains(item));
            Reply::Number(before - items.len() as i64)
        }
        "sismember" => Reply::Number(i64::from(items.contains(&args[0]))),
        "scard" => Reply::Number(before),
        "spop" => Reply::Text(items.pop()),
        _ => Reply::List(items.clone()),
    })
}

/// Runs a hash or sorted set command. Sorted sets store pairs of member and score.
pub(super) fn pairs(name: &str, args: &[String], items: &mut Vec<String>) -> Done {
    let find = |items: &[String], key: &str| items.iter().step_by(2).position(|k| k == key);
    let value = |items: &[String], key: &str| find(items, key).map(|at| items[at * 2 + 1].clone());
    let before = items.len() as i64 / 2;
    let put = |items: &mut Vec<String>, key: &str, value: String| match find(items, key) {
        Some(at) => items[at * 2 + 1] = value,
        None => items.extend([key.to_string(), value]),
    };

    Ok(match name {
        "hset" | "hmset" | "zadd" => {
            for [first, second] in args.as_chunks().0 {
                let (key, value) = if name == "zadd" { (second, first) } else { (first, second) };
                put(items, key, value.clone());
            }
            match name {
                "hmset" => Reply::Status("OK"),
                _ => Reply::Number(items.len() as i64 / 2 - before),
            }
        }
        "hincrby" | "zincrby" => {
            let (key, by) = if name == "zincrby" { (1, 0) } else { (0, 1) };
            let number = |text: &str| text.parse::<i64>().unwrap_or(0);
            let old = value(items, &args[key]).map_or(0, |old| number(&old));
            let sum = old.saturating_add(number(&args[by]));
            put(items, &args[key], sum.to_string());
            Reply::Number(sum)
        }
        "hget" | "zscore" => Reply::Text(value(items, &args[0])),
        "hmget" => Reply::Values(args.iter().map(|key| value(items, key)).collect()),
        "hexists" => Reply::Number(i64::from(find(items, &args[0]).is_some())),
        "hdel" | "zrem" => {
            for key in args {
                if let Some(at) = find(items, key) {
                    items.drain(at * 2..at * 2 + 2);
                }
            }
            Reply::Number(before - items.len() as i64 / 2)
        }
        "hlen" | "zcard" => Reply::Number(before),
        "hkeys" => Reply::List(items.iter().step_by(2).cloned().collect()),
        "hvals" => Reply::List(items.iter().skip(1).step_by(2).cloned().collect()),
        "zrange" => {
            let score = |pair: &[String; 2]| pair[1].parse::<f64>().unwrap_or(0.0);
            let mut members: Vec<&[String; 2]> = items.as_chunks().0.iter().collect();
            base::sort::by(&mut members, |a, b| {
                score(a).total_cmp(&score(b)).then(a[0].cmp(&b[0]))
            });
            let names: Vec<String> = members.iter().map(|pair| pair[0].clone()).collect();
            Reply::List(part(&names, &args[0], &args[1]))
        }
        _ => Reply::List(items.clone()),
    })
}
