//! The DNS clients `dig`, `nslookup`, `host` and `getent`.
//!
//! Known deviations:
//! - The options for timeouts and retries are accepted, but a query always has the resolver's own.
//! - A server must be given as an IP address.
//! - `nslookup` always uses the search list, unlike that of current BusyBox. An assumption says so.

use network::dns::{self, Question, Type};
use network::resolver::ResolvConf;
use network::{IpAddr, Origin};
use shell::files::Files;

use super::{Tool, ToolStart, fails};

/// The output format of dig.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// The full output.
    #[default]
    Whole,
    /// Only the answer section (`+noall`).
    Answer,
    /// Only the record values (`+short`).
    Short,
}

/// A parsed command line.
#[derive(Default)]
struct Query<'a> {
    name: &'a str,
    kind: Option<Type>,
    server: Option<IpAddr>,
    form: Form,
    uses_search_list: bool,
}

fn record_type(name: &str) -> Result<Type, String> {
    Type::parse(name).ok_or_else(|| format!("the record type '{name}' isn't simulated"))
}

fn server(text: &str) -> Result<IpAddr, String> {
    text.parse().map_err(|_| format!("give the server '{text}' as an IP address in the simulator"))
}

fn parse<'a>(program: &str, args: &[&'a str]) -> Result<Query<'a>, String> {
    let mut query = Query { uses_search_list: program != "dig", ..Query::default() };
    let (mut args, mut operands) = (args.iter().copied(), Vec::new());
    while let Some(arg) = args.next() {
        let (option, value) = arg.split_once('=').unwrap_or((arg, ""));
        match (program, option) {
            ("nslookup", "-type" | "-querytype" | "-q" | "-query") => {
                query.kind = Some(record_type(value)?)
            }
            ("dig" | "host", "-t") => {
                query.kind = Some(record_type(args.next().unwrap_or_default())?)
            }
            ("dig", "+short") => query.form = Form::Short,
            ("dig", "+noall") => query.form = Form::Answer,
            ("dig", "+search") | ("nslookup", "-search") => query.uses_search_list = true,
            ("dig", "+nosearch") | ("nslookup", "-nosearch") => query.uses_search_list = false,
            // An IP address is always looked up in reverse, and the answer section is always shown.
            (
                "dig",
                "-x" | "+answer" | "-4" | "+notcp" | "+time" | "+timeout" | "+tries" | "+retry",
            )
            | ("nslookup", "-timeout" | "-retry")
            | ("host", "-4") => {}
            ("host", "-W") => drop(args.next()),
            _ if arg.starts_with(['+', '-']) => {
                return Err(format!("the option '{arg}' isn't simulated"));
            }
            ("dig", _) if arg.starts_with('@') => query.server = Some(server(&arg[1..])?),
            ("dig", _) if arg.eq_ignore_ascii_case("IN") => {}
            ("dig", _) if Type::parse(arg).is_some() => query.kind = Type::parse(arg),
            _ => operands.push(arg),
        }
    }
    match (program, operands.as_slice()) {
        (_, []) | ("getent", [_]) => return Err("missing name".into()),
        ("getent", [_, name]) | ("dig" | "nslookup" | "host", [name]) => query.name = name,
        ("nslookup" | "host", [name, at]) => (query.name, query.server) = (name, Some(server(at)?)),
        _ => return Err("the simulator looks up one name at a time".into()),
    }
    Ok(query)
}

/// Starts a lookup from the Pod with the given IP address.
pub fn begin(program: &str, args: &[&str], ip: IpAddr, files: &Files<'_>) -> ToolStart {
    let query = match parse(program, args) {
        Ok(query) => query,
        Err(why) => return fails(format!("{program}: {why}\n"), 1),
    };
    let (names, default_kind) = match query.name.parse::<IpAddr>() {
        Ok(address) => (vec![dns::reverse(address)], Type::Ptr),
        Err(_) if query.uses_search_list => {
            let conf = files.read("/etc/resolv.conf").unwrap_or_default();
            (ResolvConf::parse(&conf).candidates(query.name), Type::A)
        }
        Err(_) => (vec![format!("{}.", query.name.trim_end_matches('.'))], Type::A),
    };
    let kind = query.kind.unwrap_or(default_kind);
    let questions =
        names.iter().map(|name| Question { name: name.as_str().into(), kind }).collect();
    let call = dns::call(Origin::Pod(ip), query.server, questions);
    let asked = format!("{} {}", query.name, kind.name());
    ToolStart::Calls(Box::new(call), Tool::Lookup(program.into(), asked, query.form))
}
