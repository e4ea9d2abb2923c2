//! Resolves a request's hostname, by sending DNS queries over the network.

use super::*;
use crate::dns::{Answer, Code};

impl Journey {
    pub(super) fn config(&self, world: &World<'_>) -> Option<ResolvConf> {
        match &self.call.resolver {
            Some(custom) => Some(ResolvConf::clone(custom)),
            None => world.site.config(&self.call),
        }
    }

    /// Resolves a name, querying DNS over the network.
    pub(super) fn resolve(
        &mut self,
        world: &mut World<'_>,
        from: &Origin,
        name: &Str,
    ) -> Result<IpAddr, FailedLookup> {
        let none = |run: &mut Self, nameserver, tried, why| {
            let is_own_choice = run.call.resolver.is_some();
            let client = from.clone();
            let lookup =
                FailedLookup { name: name.clone(), client, nameserver, is_own_choice, why };

            let (server, found) = (lookup.server(), Vec::new());
            run.hop(Duration::ZERO, HopKind::Resolve { name: name.clone(), server, tried, found });
            Err(lookup)
        };
        if let Some(found) = world.site.hosts(&self.call, name) {
            let ip = preferred(from, &found);
            let (name, tried) = (name.clone(), Vec::new());
            self.hop(Duration::ZERO, HopKind::Resolve { name, server: None, tried, found });
            return Ok(ip);
        }
        let Some(conf) = self.config(world).filter(|conf| !conf.servers.is_empty()) else {
            return none(self, Nameserver::None, Vec::new(), NoAddress::NoSuchHost);
        };
        let mut failed = (Nameserver::None, NoAddress::Timeout);
        for server in &conf.servers {
            let server = SocketAddr::new(*server, 53);
            let begun = self.spent;
            let arrival = match self.deliver(world, from, None, server, Protocol::Udp) {
                Ok(arrival) => arrival,
                Err(failure) => {
                    let refused = matches!(failure, Failure::Refused);
                    let wait = if refused { Duration::ZERO } else { QUERY_TIMEOUT };
                    self.spent = self.spent + wait;
                    let why = if refused { NoAddress::Refused } else { NoAddress::Timeout };
                    failed = (Nameserver::Unreachable(server), why);
                    continue;
                }
            };
            let mut tried = Vec::new();
            let (found, why) = self.ask(world, &conf, name, &arrival, &mut tried);
            let Some(found) = found else {
                failed = match why {
                    NoAddress::Refused => (Nameserver::Unreachable(server), why),
                    _ => (nameserver_at(&arrival.place, server), why),
                };
                if why == NoAddress::NoSuchHost {
                    return none(self, failed.0, tried, why);
                }
                continue;
            };
            let ip = preferred(from, &found);
            let took = self.spent - begun;
            let name = name.clone();
            self.hop(took, HopKind::Resolve { name, server: Some(server), tried, found });
            return Ok(ip);
        }
        none(self, failed.0, Vec::new(), failed.1)
    }

    /// Keeps the record of a failed lookup, and returns what the client sees of it.
    #[cold]
    pub(super) fn fail_lookup(&mut self, lookup: FailedLookup) -> Outcome {
        let outcome = lookup.outcome();
        self.refusal = Some(Arc::new(Refusal::Lookup(lookup)));
        outcome
    }

    /// Sends the call's questions to the DNS server at `to`. Other servers don't respond to them.
    pub(super) fn look_up(
        &mut self,
        world: &mut World<'_>,
        place: &Place,
        to: SocketAddr,
    ) -> Reply {
        let questions = self.call.questions.iter();
        let answers: Option<Vec<_>> = questions.map(|q| world.site.look_up(place, q)).collect();
        let Some(answers) = answers else { return Reply::NotListening };

        let name = crate::dns::common_name(&self.call.questions);
        if let Some(why) = error_of(&answers) {
            self.refusal = Some(Arc::new(Refusal::Lookup(FailedLookup {
                name: name.clone(),
                client: self.call.from.clone(),
                nameserver: nameserver_at(place, to),
                is_own_choice: self.call.to != To::Resolver || self.call.resolver.is_some(),
                why,
            })));
        }
        self.hop(DNS_WORK, HopKind::LookedUp(answers, name));
        Reply::Respond { after: DNS_WORK, response: Response::Connected }
    }

    /// Queries each candidate name from the search list that isn't in `tried` yet.
    pub(super) fn ask(
        &mut self,
        world: &mut World<'_>,
        conf: &ResolvConf,
        name: &str,
        at: &Arrival,
        tried: &mut Vec<(Str, bool)>,
    ) -> (Option<Vec<IpAddr>>, NoAddress) {
        while let Some(full) = conf.candidate(name, tried.len()) {
            self.spent = self.spent + at.delay * 2 + DNS_WORK;
            match world.site.query(&at.place, &full) {
                None => return (None, NoAddress::Refused),
                Some(DnsReply::ServerFailure) => return (None, NoAddress::ServerFailure),
                Some(DnsReply::NoSuchName) => tried.push((full.into(), false)),
                Some(DnsReply::Addresses(found)) => {
                    tried.push((full.into(), true));
                    if !found.is_empty() {
                        return (Some(found), NoAddress::NoSuchHost);
                    }
                }
            }
        }
        (None, NoAddress::NoSuchHost)
    }
}

/// Describes the DNS server that answered at `place`, for a query to `address`.
fn nameserver_at(place: &Place, address: SocketAddr) -> Nameserver {
    if place.node.is_empty() { Nameserver::External(address) } else { Nameserver::Cluster(address) }
}

/// Returns the error of a DNS tool's query, if every answer is one.
fn error_of(answers: &[Answer]) -> Option<NoAddress> {
    if answers.iter().any(|answer| answer.code == Code::Success) {
        return None;
    }
    let is_absent = answers.iter().all(|answer| answer.code == Code::NameError);
    Some(if is_absent { NoAddress::NoSuchHost } else { NoAddress::ServerFailure })
}
