//! `etcdctl txn`, with the input format of `etcdctl/ctlv3/command/txn_command.go`.

use std::cmp::Ordering;

use api::Json;
use etcd::{Compare, LeaseId, Order, Target, Txn};

use super::request::Request;
use super::{BAD_ARGUMENTS, OPTIONS, Options, ToolOutput, ToolResult, failure, parse_int};
use crate::ClusterAccess;

/// etcdctl's exit status for wrong input on stdin.
const INVALID_INPUT: i32 = 3;

const PROMPTS: &str =
    "compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n";

/// Runs the transaction on stdin: comparisons, requests for success, and requests for failure.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    options: &Options<'_>,
    stdin: Option<&str>,
) -> ToolResult {
    if options.words.len() > 1 {
        return Err(failure("txn command does not accept argument", BAD_ARGUMENTS));
    }

    let mut lines = stdin.unwrap_or_default().lines();
    let compares = read_section(&mut lines, |line| parse_compare(cluster, line))?;
    let on_success = read_section(&mut lines, parse_request)?;
    let on_failure = read_section(&mut lines, parse_request)?;

    let ops = |requests: &[Request]| requests.iter().map(|request| request.op.clone()).collect();
    let txn = Txn { compares, success: ops(&on_success), failure: ops(&on_failure) };
    let response = cluster.user_keys_mut().commit(txn)?;

    let mut output = ToolOutput::of(if options.has("interactive") { PROMPTS } else { "" });
    output.out += if response.succeeded { "SUCCESS\n" } else { "FAILURE\n" };
    let requests = if response.succeeded { on_success } else { on_failure };
    for (request, response) in requests.iter().zip(&response.responses) {
        output.out.push('\n');
        request.print(cluster, response, &mut output);
    }
    Ok(output)
}

/// Parses the lines up to the next blank one, which even the last section needs.
fn read_section<T>(
    lines: &mut std::str::Lines<'_>,
    parse: impl Fn(&str) -> Result<T, ToolOutput>,
) -> Result<Vec<T>, ToolOutput> {
    let mut items = Vec::new();
    for line in lines.map(str::trim) {
        if line.is_empty() {
            return Ok(items);
        }
        items.push(parse(line)?);
    }
    Err(failure("EOF", INVALID_INPUT))
}

fn parse_request(line: &str) -> Result<Request, ToolOutput> {
    let invalid = || failure(format!("invalid txn request: {line}"), INVALID_INPUT);
    let words = split_words(line).ok_or_else(invalid)?;
    let words: Vec<&str> = words.iter().map(String::as_str).collect();

    let options = Options::parse("etcdctl", OPTIONS, &words)?;
    match options.words[..] {
        ["get" | "put" | "del", _, ..] => Request::parse(&options, None),
        _ => Err(invalid()),
    }
}

/// Parses a comparison such as `mod("key") > "0"`.
fn parse_compare(cluster: &dyn ClusterAccess, line: &str) -> Result<Compare, ToolOutput> {
    let malformed = || failure(format!("malformed comparison: {line}"), INVALID_INPUT);
    let (field, rest) = line.split_once('(').ok_or_else(malformed)?;
    let (key, rest) = take_quoted(rest).ok_or_else(malformed)?;
    let (operator, rest) = rest
        .strip_prefix(") ")
        .and_then(|rest| rest.trim_start().split_once(' '))
        .ok_or_else(malformed)?;
    let (operand, _) = take_quoted(rest.trim_start()).ok_or_else(malformed)?;

    let (order, accepts): (Order, fn(Ordering) -> bool) = match operator {
        "=" => (Order::Equal, Ordering::is_eq),
        "!=" => (Order::NotEqual, Ordering::is_ne),
        "<" => (Order::Less, Ordering::is_lt),
        ">" => (Order::Greater, Ordering::is_gt),
        _ => return Err(malformed()),
    };
    let number = |radix| {
        parse_int(&operand, radix).map_err(|error| {
            failure(format!("invalid txn compare request: {line} ({error})"), INVALID_INPUT)
        })
    };

    let object = cluster.registry_keys().get(&key);
    let target = match field {
        "ver" | "version" => Target::Version(number(10)?),
        "c" | "create" => Target::CreateRevision(number(10)?),
        "m" | "mod" => Target::ModRevision(number(10)?),
        "lease" => Target::Lease(LeaseId(number(16)?)),
        "val" | "value" => {
            let value = match object {
                Some(entry) => Some(entry.value.to_json().to_string()),
                None => cluster.user_keys().etcd.get(&key).map(|entry| entry.value.to_string()),
            };
            // In etcd, every comparison with the value of a missing key fails, even `!=`.
            return Ok(decided(&key, value.is_some_and(|value| accepts(value.cmp(&operand)))));
        }
        _ => return Err(malformed()),
    };

    let compare = Compare { key: key.as_str().into(), target, order };
    Ok(match object {
        Some(entry) => decided(&key, compare.holds(Some(&**entry))),
        None => compare,
    })
}

/// Returns a comparison with a fixed result, for what the store can't evaluate: values, and the API
/// server's keys. Nothing runs between this and the commit, so the transaction is still atomic.
fn decided(key: &str, holds: bool) -> Compare {
    let order = if holds { Order::NotEqual } else { Order::Equal };
    Compare { order, ..Compare::version(key, -1) }
}

/// Splits a request into words, each of which can be in single or double quotes.
fn split_words(mut line: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    while !line.is_empty() {
        let (word, rest) = if line.starts_with('"') {
            take_quoted(line)?
        } else {
            let (word, rest) = match line.strip_prefix('\'') {
                Some(quoted) => quoted.split_once('\'')?,
                None => line.split_once(char::is_whitespace).unwrap_or((line, "")),
            };
            (word.to_owned(), rest)
        };

        words.push(word);
        line = rest.trim_start();
    }
    Some(words)
}

/// Returns the double-quoted string at the start of `text`, and the text after it. Only the escapes
/// that Go shares with JSON are supported.
fn take_quoted(text: &str) -> Option<(String, &str)> {
    let mut chars = text.strip_prefix('"')?.chars();
    loop {
        match chars.next()? {
            '"' => break,
            '\\' => _ = chars.next(),
            _ => {}
        }
    }

    let (literal, rest) = text.split_at(text.len() - chars.as_str().len());
    let value = Json::parse(literal.as_bytes()).ok()?;
    Some((value.as_str()?.to_owned(), rest))
}
