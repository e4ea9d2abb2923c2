//! The CoreDNS plugin chain: `rewrite`, `hosts`, `kubernetes` and `forward`, in that order.
//!
//! Known deviations:
//! - `rewrite` changes only names, and always restores the original name in the answer.
//! - `hosts` reads only the entries in its block, and has no PTR records.
//! - `forward` reaches the nodes' resolver, public resolvers and a scenario's external hosts, which
//!   all know the same names. A query to any other address fails at once instead of timing out.
//! - The ConfigMap reports the rules and options that rely on the first two as unread inputs.

use base::Str;
use base::posix_regex::Regex;
use network::IpAddr;
use network::corefile::{Corefile, Plugin, ServerBlock, in_zone, upstream};
use network::dns::{Answer, Code, Question, Record, Type};

use super::name::normal;
use super::{Dns, Zone};

/// The default TTL of the `hosts` plugin, in seconds.
const HOSTS_TTL: u32 = 3_600;
/// The default TTL of the `kubernetes` plugin, in seconds.
const KUBERNETES_TTL: u32 = 5;
/// The maximum number of ExternalName Services that one query follows through the chain.
const ALIASES_MAX: u8 = 8;

/// One CoreDNS process, answering one query.
#[derive(Clone, Copy)]
pub(super) struct Chain<'a> {
    pub dns: &'a Dns,
    pub corefile: &'a Corefile,
    /// The number of aliases that led to this query.
    pub depth: u8,
}

impl Chain<'_> {
    /// Answers a query for a lowercase name with a trailing dot.
    pub fn query(self, asked: &str, kind: Type) -> Answer {
        let Some(server) = self.corefile.server_for(asked) else {
            return Answer::of(Code::Refused);
        };
        let name = rewrite(server, asked);

        let answer = server.all("hosts").find_map(|plugin| hosts(plugin, &name, kind));
        let kubernetes = |plugin| self.kubernetes(server, plugin, &name, kind);
        let answer = answer.or_else(|| server.all("kubernetes").find_map(kubernetes));
        let forward = |plugin| self.forward(plugin, &name, kind);
        let answer = answer.or_else(|| server.all("forward").find_map(forward));
        let mut answer = answer.unwrap_or(Answer::of(Code::ServerFailure));

        for record in
            answer.answers.iter_mut().filter(|record| name != asked && *record.name == name)
        {
            record.name = asked.into();
        }
        answer
    }

    fn kubernetes(
        self,
        server: &ServerBlock,
        plugin: &Plugin,
        name: &str,
        kind: Type,
    ) -> Option<Answer> {
        let zones = match plugin.args.is_empty() {
            true => std::slice::from_ref(&server.zone),
            false => &plugin.args,
        };
        let matched =
            zones.iter().filter(|zone| in_zone(name, zone)).max_by_key(|zone| zone.len())?;
        if !self.dns.is_ready() {
            return Some(Answer::of(Code::ServerFailure));
        }

        // A reverse query is answered with names in the first forward zone.
        let is_reverse = |zone: &str| in_zone(zone, "arpa");
        let domain = [matched].into_iter().chain(zones).find(|zone| !is_reverse(zone))?;
        let mode = plugin.option("pods").and_then(<[Str]>::first);
        let exposed = plugin.option("namespaces").map(|names| names.iter().cloned().collect());
        let zone = Zone {
            domain: normal(domain).into(),
            ttl: ttl(plugin).unwrap_or(KUBERNETES_TTL),
            exposed: exposed.map(std::sync::Arc::new),
            pod_records: mode.is_some_and(|mode| *mode != "disabled"),
            ..self.dns.zone.clone()
        };

        let follow = |alias: &str, kind| match self.depth < ALIASES_MAX {
            true => Chain { depth: self.depth + 1, ..self }.query(alias, kind),
            false => Answer::of(Code::ServerFailure),
        };
        let answer = zone.query(name, kind, &follow).unwrap_or(Answer::of(Code::NameError));
        (answer.code != Code::NameError || !falls_through(plugin, name)).then_some(answer)
    }

    fn forward(self, plugin: &Plugin, name: &str, kind: Type) -> Option<Answer> {
        let (from, targets) = plugin.args.split_first()?;
        let except = plugin.option("except").unwrap_or_default();
        if !in_zone(name, from) || except.iter().any(|zone| in_zone(name, zone)) {
            return None;
        }

        let outside = &self.dns.outside;
        let answers =
            |target: &Str| upstream(target).is_none_or(|address| outside.resolves(address.ip()));
        Some(match targets.iter().any(answers) {
            true => outside.answer(&Question { name: name.into(), kind }, self.dns.zone.ttl),
            false => Answer::of(Code::ServerFailure),
        })
    }
}

fn hosts(plugin: &Plugin, name: &str, kind: Type) -> Option<Answer> {
    let zones = plugin.args.get(1..).unwrap_or_default();
    if !zones.is_empty() && !zones.iter().any(|zone| in_zone(name, zone)) {
        return None;
    }

    let entries = plugin.options.iter().filter_map(|words| words.split_first());
    let entries = entries.filter(|(_, names)| names.iter().any(|known| normal(known) == name));
    let ips: Vec<IpAddr> = entries.filter_map(|(ip, _)| ip.parse().ok()).collect();
    if ips.is_empty() {
        // The plugin has no SOA record for an NXDOMAIN response.
        return (!falls_through(plugin, name)).then(|| Answer::of(Code::ServerFailure));
    }

    let ttl = ttl(plugin).unwrap_or(HOSTS_TTL);
    let records = ips.into_iter().filter(|ip| kind.fits(*ip));
    let answers = records.map(|ip| Record::address(name, ttl, ip)).collect();
    Some(Answer { answers, ..Answer::of(Code::Success) })
}

/// Applies the server's `rewrite` rules, up to the first match that doesn't say `continue`.
fn rewrite(server: &ServerBlock, name: &str) -> String {
    let mut name = name.to_owned();
    for plugin in server.all("rewrite") {
        let words = plugin.args.iter().chain(plugin.options.iter().flatten());
        let words: Vec<&str> = words.map(Str::as_str).collect();
        let rule = &words[usize::from(matches!(words.first(), Some(&("stop" | "continue"))))..];
        if let Some(new) = rewritten(rule, &name) {
            name = normal(&new);
            if words.first() != Some(&"continue") {
                break;
            }
        }
    }
    name
}

fn rewritten(rule: &[&str], name: &str) -> Option<String> {
    match *rule {
        ["name", "prefix", from, to, ..] => Some(format!("{to}{}", name.strip_prefix(from)?)),
        ["name", "suffix", from, to, ..] => {
            Some(format!("{}{to}", name.strip_suffix(&normal(from))?))
        }
        ["name", "substring", from, to, ..] => name.contains(from).then(|| name.replace(from, to)),
        ["name", "regex", from, to, ..] => {
            let groups = Regex::new(from, false).ok()?.find(name)?;
            let fill = |new: String, (number, group): (usize, Option<(usize, usize)>)| {
                let text = group.map_or("", |(start, end)| &name[start..end]);
                new.replace(&format!("{{{number}}}"), text)
            };
            Some(groups.into_iter().enumerate().fold(to.to_owned(), fill))
        }
        ["name", "exact", from, to, ..] | ["name", from, to, ..] => {
            (normal(from) == name).then(|| to.to_owned())
        }
        _ => None,
    }
}

/// Returns whether a name that the plugin doesn't know goes to the next plugin.
fn falls_through(plugin: &Plugin, name: &str) -> bool {
    let zones = plugin.option("fallthrough");
    zones.is_some_and(|zones| zones.is_empty() || zones.iter().any(|zone| in_zone(name, zone)))
}

fn ttl(plugin: &Plugin) -> Option<u32> {
    plugin.option("ttl")?.first()?.parse().ok()
}
