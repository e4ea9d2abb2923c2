//! Formats the output of network tools from the results of their calls.

use network::dns::{self, Type};

use super::*;
use crate::container::Settings;

impl Tool {
    /// Returns the tool's next call and the delay before it, if there is one.
    pub fn next(&mut self, trace: &Trace, files: &Files<'_>) -> Option<(Duration, Call)> {
        let (pause, mut call) = match self {
            Tool::Http(client, _) => client.next(trace)?,
            Tool::Ping(ping) => ping.next(trace)?,
            Tool::Follows(store, ip) => (Store::POLL_INTERVAL, store.poll_source(*ip, files)?),
            _ => return None,
        };
        apply_resolver_edits(&mut call, files);
        Some((pause, call))
    }

    /// Returns an assumption if the image's real tool would handle this call differently.
    pub(crate) fn assumption(&self, trace: &Trace, set: &Settings) -> Option<String> {
        let Tool::Lookup(program, asked, _) = self else { return None };
        let image = &set.image_context;
        if program != "nslookup" || !matches!(image.name.as_str(), "busybox" | "alpine") {
            return None;
        }

        let (name, _) = asked.rsplit_once(' ')?;
        let answers = trace.answers();
        let record = answers.iter().find_map(|answer| answer.answers.first())?;
        let is_full_name =
            record.name.trim_end_matches('.').eq_ignore_ascii_case(name.trim_end_matches('.'));
        (!is_full_name && record.kind() != Type::Ptr).then(|| {
            format!(
                "The simulator lets nslookup in container {} resolve a short name. On a real cluster, the nslookup \
                 of BusyBox 1.29 and later exits with 1 for it. Use the full name, or busybox:1.28.",
                image.container
            )
        })
    }

    /// Returns the URL if the tool took an invented page from the internet for a real file.
    pub(crate) fn invented_download(&self, trace: &Trace) -> Option<String> {
        let Tool::Http(client, _) = self else { return None };
        trace.http()?.header(crate::stand_in::HEADER)?;
        trace.place.as_ref().filter(|place| place.node.is_empty())?;

        // A home page that is only printed is a test of the connection.
        let url = client.url();
        let is_home_page = base::Url::parse(&url).path.len() <= 1;
        (!is_home_page || client.saves(trace)).then_some(url)
    }

    /// Returns the tool's stdout, stderr and exit code for a completed call.
    pub fn finish(&self, trace: &Trace, files: &mut Files<'_>) -> (String, String, i32) {
        let says = |out: String, status: i32| (out, String::new(), status);
        let fails = |err: String, status: i32| (String::new(), err, status);
        match self {
            Tool::Http(client, folder) => {
                let mut output =
                    client.finish(trace, &mut http_client::ContainerFiles { files, folder });
                if let Some(url) = self.invented_download(trace).filter(|_| client.saves(trace)) {
                    output.err += &format!(
                        "orrery: saved a placeholder for {url}, because Pods can't reach the real internet.\n"
                    );
                }
                (output.out, output.err, output.status)
            }
            Tool::Socket(_) if trace.connected() => says(String::new(), 0),
            Tool::Socket(path) => {
                let why = match &trace.outcome {
                    Outcome::Unresolved { .. } => "Name or service not known",
                    outcome => reason(outcome),
                };
                fails(format!("bash: connect: {why}\nbash: line 1: {path}: {why}\n"), 1)
            }
            Tool::Nc(host, port, verbose) => match &trace.outcome {
                Outcome::Answered(response) => {
                    let text = match response {
                        Response::Http(answer) => raw(answer, false),
                        Response::Text(text) => text.to_string(),
                        _ => String::new(),
                    };
                    let diagnostics = if *verbose {
                        format!("{host} ({host}:{port}) open\n")
                    } else {
                        String::new()
                    };
                    (text, diagnostics, 0)
                }
                _ if trace.connected() => says(String::new(), 0),
                Outcome::Unresolved { .. } => fails(format!("nc: bad address '{host}'\n"), 1),
                outcome => fails(format!("nc: {host} ({host}:{port}): {}\n", reason(outcome)), 1),
            },
            Tool::Lookup(program, asked, form) => looked_up(trace, program, asked, *form),
            Tool::Ping(ping) => ping.finish(trace),
            Tool::Tls(client) => client.finish(trace, files.now),
            Tool::Asks(question) => question.answered(trace),
            Tool::Requires(..) => says(String::new(), 0),
            Tool::Follows(store, _) => {
                store.follow(trace, files);
                says(String::new(), 0)
            }
        }
    }
}

/// Returns the address that the client connected to, before any Service DNAT.
pub(crate) fn called(trace: &Trace) -> Option<SocketAddr> {
    // Skip the hops of the DNS lookup.
    let names = trace.hops.iter().position(|hop| matches!(hop.what, HopKind::Resolve { .. }));
    let first = trace.hops.iter().skip(names.unwrap_or(0)).find_map(|hop| match &hop.what {
        HopKind::Tables { to, .. } => Some(*to),
        _ => None,
    });
    first.or(trace.place.as_ref().map(|place| place.at))
}

pub(super) fn reason(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Refused(_) => "Connection refused",
        Outcome::Unresolved { .. } => "bad address",
        _ => "Connection timed out",
    }
}

fn looked_up(trace: &Trace, program: &str, asked: &str, form: Form) -> (String, String, i32) {
    let (name, kind) = asked.rsplit_once(' ').unwrap_or((asked, "A"));
    let server = called(trace).map(|at| at.ip().to_string()).unwrap_or_default();
    let answers = trace.answers();
    if answers.is_empty() {
        return match program {
            "dig" => {
                (";; connection timed out; no servers could be reached\n".into(), String::new(), 9)
            }
            "getent" => (String::new(), String::new(), 2),
            _ => (
                ";; connection timed out; no servers could be reached\n\n".into(),
                String::new(),
                1,
            ),
        };
    }
    let answer = answers
        .iter()
        .find(|answer| !answer.answers.is_empty())
        .unwrap_or(&answers[answers.len() - 1]);
    let records = &answer.answers;
    let bare = |name: &str| name.trim_end_matches('.').to_string();
    // Returns the record data, which follows the type.
    let value = |record: &dns::Record| {
        record.to_string().splitn(5, ' ').nth(4).unwrap_or_default().to_string()
    };
    let row = |record: &dns::Record| format!("{}\n", record.to_string().replacen(' ', "\t", 4));
    let mut out = String::new();
    match program {
        "dig" if form == Form::Short => {
            records.iter().for_each(|record| out += &format!("{}\n", value(record)))
        }
        "dig" if form == Form::Answer => records.iter().for_each(|record| out += &row(record)),
        "dig" => {
            let code = answer.code.name();
            out = format!(
                "\n; <<>> DiG 9.20.11 <<>> {name}\n;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: {code}, id: 4711\n\
                 ;; flags: qr aa rd; QUERY: 1, ANSWER: {}, AUTHORITY: {}, ADDITIONAL: {}\n\n;; QUESTION SECTION:\n\
                 ;{}.\t\tIN\t{kind}\n\n",
                records.len(),
                answer.authority.len(),
                answer.extra.len(),
                bare(name)
            );
            let sections = [
                ("ANSWER", records),
                ("AUTHORITY", &answer.authority),
                ("ADDITIONAL", &answer.extra),
            ];
            for (title, records) in sections.into_iter().filter(|(_, records)| !records.is_empty())
            {
                out += &format!(";; {title} SECTION:\n");
                records.iter().for_each(|record| out += &row(record));
                out.push('\n');
            }
            let millis = trace.latency.as_millis();
            out += &format!(
                ";; Query time: {millis} msec\n;; SERVER: {server}#53({server}) (UDP)\n\n"
            );
        }
        "getent" => {
            for record in records {
                out += &format!("{:<15} {}\n", value(record), bare(&record.name));
            }
            return (out, String::new(), if records.is_empty() { 2 } else { 0 });
        }
        "host" => {
            for record in records {
                let what = match kind {
                    "A" => "has address",
                    "PTR" => "domain name pointer",
                    _ => "has record",
                };
                out += &format!("{} {what} {}\n", bare(&record.name), value(record));
            }
            if records.is_empty() {
                out = format!("Host {name} not found: 3({})\n", answer.code.name());
            }
        }
        _ => {
            out = format!("Server:\t\t{server}\nAddress:\t{server}:53\n\n");
            for record in records {
                let (name, value) = (bare(&record.name), value(record));
                out += &match record.kind() {
                    Type::A | Type::Aaaa => format!("Name:\t{name}\nAddress: {value}\n"),
                    Type::Srv => format!("{name}\tservice = {}\n", bare(&value)),
                    Type::Ptr => format!("{name}\tname = {}\n", bare(&value)),
                    Type::Cname => format!("{name}\tcanonical name = {}\n", bare(&value)),
                    other => format!("{name}\t{} = {value}\n", other.name().to_lowercase()),
                };
            }
            if records.is_empty() {
                let why = match answer.code {
                    dns::Code::Success => format!("*** Can't find {name}: No answer"),
                    code => format!("** server can't find {name}: {}", code.name()),
                };
                out += &format!("{why}\n");
            }
            out.push('\n');
        }
    }
    let fails = program != "dig" && records.is_empty();
    (out, String::new(), i32::from(fails))
}
