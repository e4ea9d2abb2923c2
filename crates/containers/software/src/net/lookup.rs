//! The DNS clients `dig`, `nslookup`, `host` and `getent`.
//!
//! Known deviations:
//! - The options for timeouts and retries are accepted, but a query always has the resolver's own.
//! - A server must be given as an IP address.
//! - `nslookup` always uses the search list, unlike that of current BusyBox. An assumption says so.

use network::dns::{self, Question, Type};
use network::resolver::ResolvConf;
use network::{IpAddr, Origin, Trace};
use shell::files::Files;

use super::{Tool, ToolStart, called, fails};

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
    let mut operands = Vec::new();

    let mut args = args.iter().copied();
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

/// Returns a client's stdout, stderr and exit code. `asked` is the name and the record type.
pub(super) fn finish(
    trace: &Trace,
    program: &str,
    asked: &str,
    form: Form,
) -> (String, String, i32) {
    let answers = trace.answers();
    let Some(answer) = answers.iter().find(|answer| !answer.answers.is_empty()).or(answers.last())
    else {
        let timeout = ";; connection timed out; no servers could be reached\n";
        return match program {
            "dig" => (timeout.into(), String::new(), 9),
            "getent" => (String::new(), String::new(), 2),
            _ => (format!("{timeout}\n"), String::new(), 1),
        };
    };

    let (name, kind) = asked.rsplit_once(' ').unwrap_or((asked, "A"));
    let server = called(trace).map(|at| at.ip().to_string()).unwrap_or_default();
    let lookup = Lookup { name, kind, server, answer };
    let (out, status_if_empty) = match program {
        "dig" => (lookup.dig(form, trace.latency.as_millis()), 0),
        "getent" => (lookup.getent(), 2),
        "host" => (lookup.host(), 1),
        _ => (lookup.nslookup(), 1),
    };
    (out, String::new(), if answer.answers.is_empty() { status_if_empty } else { 0 })
}

/// A completed lookup, which each client prints in its own format.
struct Lookup<'a> {
    name: &'a str,
    /// The record type.
    kind: &'a str,
    /// The IP address of the DNS server.
    server: String,
    answer: &'a dns::Answer,
}

impl Lookup<'_> {
    fn dig(&self, form: Form, millis: i64) -> String {
        let Lookup { name, kind, server, answer } = self;
        let records = &answer.answers;
        let row = |record: &dns::Record| format!("{}\n", record.to_string().replacen(' ', "\t", 4));
        match form {
            Form::Short => return records.iter().map(|record| data(record) + "\n").collect(),
            Form::Answer => return records.iter().map(row).collect(),
            Form::Whole => {}
        }

        let code = answer.code.name();
        let mut out = format!(
            "\n; <<>> DiG 9.20.11 <<>> {name}\n;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: {code}, id: 4711\n\
             ;; flags: qr aa rd; QUERY: 1, ANSWER: {}, AUTHORITY: {}, ADDITIONAL: {}\n\n;; QUESTION SECTION:\n\
             ;{}.\t\tIN\t{kind}\n\n",
            records.len(),
            answer.authority.len(),
            answer.extra.len(),
            without_root(name)
        );

        let sections =
            [("ANSWER", records), ("AUTHORITY", &answer.authority), ("ADDITIONAL", &answer.extra)];
        for (title, records) in sections.into_iter().filter(|(_, records)| !records.is_empty()) {
            out += &format!(";; {title} SECTION:\n");
            out.extend(records.iter().map(row));
            out.push('\n');
        }
        out + &format!(";; Query time: {millis} msec\n;; SERVER: {server}#53({server}) (UDP)\n\n")
    }

    fn getent(&self) -> String {
        let line =
            |record: &dns::Record| format!("{:<15} {}\n", data(record), without_root(&record.name));
        self.answer.answers.iter().map(line).collect()
    }

    fn host(&self) -> String {
        if self.answer.answers.is_empty() {
            return format!("Host {} not found: 3({})\n", self.name, self.answer.code.name());
        }

        let relation = match self.kind {
            "A" => "has address",
            "PTR" => "domain name pointer",
            _ => "has record",
        };
        let line = |record: &dns::Record| {
            format!("{} {relation} {}\n", without_root(&record.name), data(record))
        };
        self.answer.answers.iter().map(line).collect()
    }

    fn nslookup(&self) -> String {
        let Lookup { name, server, answer, .. } = self;
        let mut out = format!("Server:\t\t{server}\nAddress:\t{server}:53\n\n");

        for record in answer.answers.iter() {
            let name = without_root(&record.name);
            let value = data(record);
            out += &match record.kind() {
                Type::A | Type::Aaaa => format!("Name:\t{name}\nAddress: {value}\n"),
                Type::Srv => format!("{name}\tservice = {}\n", without_root(&value)),
                Type::Ptr => format!("{name}\tname = {}\n", without_root(&value)),
                Type::Cname => format!("{name}\tcanonical name = {}\n", without_root(&value)),
                other => format!("{name}\t{} = {value}\n", other.name().to_lowercase()),
            };
        }

        if answer.answers.is_empty() {
            out += &match answer.code {
                dns::Code::Success => format!("*** Can't find {name}: No answer\n"),
                code => format!("** server can't find {name}: {}\n", code.name()),
            };
        }
        out + "\n"
    }
}

/// Returns a record's data, which follows its type.
fn data(record: &dns::Record) -> String {
    record.to_string().splitn(5, ' ').nth(4).unwrap_or_default().to_string()
}

/// Removes the dot at the end of a fully qualified name.
fn without_root(name: &str) -> &str {
    name.trim_end_matches('.')
}
