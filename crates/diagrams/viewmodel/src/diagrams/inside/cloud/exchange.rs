//! The four messages of one reconcile of the service controller: the watch event, the call to the
//! provider, its response, and the write to the Service.

use api::wire::{Subresource, Trigger};
use cluster::Cluster;
use cluster::decisions::{Action, CloudAnswer, CloudRequest, Reconciliation, WriteResult};
use i18n::t;
use protocol::model::inside::cloud::{Controller, Part, Progress, Role};
use protocol::{Answer, Fact, Item, StatusIcon};

use super::{call_failed, part_item, write_failed};
use crate::diagrams::inside::controllers::trigger::Change;
use crate::diagrams::says;
use crate::item::{fact, state, title};

/// The number of requests that a tooltip lists.
const ACTIONS_MAX: usize = 8;

/// One reconcile of the service controller.
pub struct Exchange<'a> {
    report: &'a Reconciliation,
    change: Change,
    /// The last call to the provider. Only a deletion has an earlier one, which is a lookup.
    call: Option<Call<'a>>,
    /// The write that followed the response.
    write: Option<&'a WriteResult>,
}

struct Call<'a> {
    request: &'a CloudRequest,
    response: Response<'a>,
    /// Whether the controller first added its finalizer, as it does for a new load balancer.
    is_first: bool,
}

enum Response<'a> {
    Answered(&'a CloudAnswer),
    /// The provider is still at work, and has said when to ask again.
    NotReady(&'a str),
    Failed(&'a str),
}

struct Message {
    word: &'static str,
    progress: Progress,
    facts: Vec<Fact>,
}

impl<'a> Exchange<'a> {
    pub fn of(cluster: &Cluster, report: &'a Reconciliation) -> Exchange<'a> {
        let mut call = None;
        let mut write = None;
        for action in &report.actions {
            match action {
                Action::Cloud(asked) => {
                    let response = match &asked.1 {
                        Ok(answer) => Response::Answered(answer),
                        Err(error) if error.retry_after.is_some() => {
                            Response::NotReady(&error.message)
                        }
                        Err(error) => Response::Failed(&error.message),
                    };
                    let is_first = write.take().is_some();
                    call = Some(Call { request: &asked.0, response, is_first });
                }
                // A deleted Service is gone once its finalizer is, so that its status can't be
                // written.
                Action::Write(later) if write.is_none() || later.result.is_ok() => {
                    write = Some(later);
                }
                Action::Write(_) => {}
            }
        }
        Exchange { report, change: Change::of(cluster, report.trigger), call, write }
    }

    /// Returns the provider's error message, if the call failed.
    pub fn error(&self) -> Option<&'a str> {
        match self.call.as_ref()?.response {
            Response::Failed(message) => Some(message),
            _ => None,
        }
    }

    /// Returns the summary, unless the controller only looked something up or wrote to the Service.
    pub fn summary(&self, provider: &str) -> Option<Answer> {
        if self.write.is_some_and(|write| write.result.is_err()) {
            return Some(write_failed());
        }

        let call = self.call.as_ref()?;
        Some(says(match (&call.response, call.request) {
            (Response::Failed(_), _) => return Some(call_failed(provider)),
            (Response::NotReady(_), _) => t!("summary-cloud-not-ready", provider),
            (Response::Answered(_), CloudRequest::EnsureBalancer(_)) => match self.write {
                _ if call.is_first => t!("summary-cloud-created", provider),
                Some(_) => t!("summary-cloud-address", provider),
                None => t!("summary-cloud-ensured", provider),
            },
            (Response::Answered(_), CloudRequest::UpdateBalancer { nodes, .. }) => {
                t!("summary-cloud-targets", provider, count = nodes.len())
            }
            (Response::Answered(_), CloudRequest::DeleteBalancer(_)) => {
                t!("summary-cloud-deleted", provider)
            }
            (Response::Answered(_), _) => return None,
        }))
    }

    fn messages(&self) -> [Option<Message>; 4] {
        let word = match self.report.trigger {
            Trigger::Start => t!("cloud-message-list"),
            Trigger::Timer => t!("cloud-message-retry"),
            _ => t!("cloud-message-watch"),
        };
        let watch = Message { word, progress: Progress::Done, facts: self.change.facts() };

        let call = self.call.as_ref();
        [Some(watch), call.map(Call::request), call.map(Call::response), self.write.map(written)]
    }
}

impl Call<'_> {
    fn request(&self) -> Message {
        let word = match self.request {
            CloudRequest::EnsureBalancer(_) if self.is_first => t!("cloud-message-create"),
            CloudRequest::EnsureBalancer(_) => t!("cloud-message-ensure"),
            CloudRequest::UpdateBalancer { .. } => t!("cloud-message-update"),
            CloudRequest::DeleteBalancer(_) => t!("cloud-message-delete"),
            _ => t!("cloud-message-find"),
        };
        let facts = vec![fact(t!("cloud-fact-call"), self.request.name())];
        Message { word, progress: Progress::Done, facts }
    }

    fn response(&self) -> Message {
        let (word, progress, detail) = match self.response {
            Response::Answered(CloudAnswer::Balancer(Some(address))) => {
                let address =
                    if address.hostname.is_empty() { &address.ip } else { &address.hostname };
                (t!("cloud-message-address"), Progress::Done, address.as_str())
            }
            Response::Answered(_) => (t!("cloud-message-done"), Progress::Done, "OK"),
            Response::NotReady(message) => (t!("cloud-message-wait"), Progress::Done, message),
            Response::Failed(message) => (t!("cloud-message-error"), Progress::Failed, message),
        };
        Message { word, progress, facts: vec![fact(t!("cloud-fact-response"), detail)] }
    }
}

fn written(write: &WriteResult) -> Message {
    let word = match write.subresource {
        Subresource::Status => t!("cloud-message-status"),
        _ => t!("cloud-message-finalizer"),
    };
    let progress = if write.result.is_ok() { Progress::Done } else { Progress::Failed };
    Message { word, progress, facts: vec![write_fact(write)] }
}

/// Returns the four messages. Those that weren't sent have their usual names.
pub fn message_items(exchange: Option<&Exchange<'_>>) -> Vec<Item> {
    let usual = [
        t!("cloud-message-watch"),
        t!("cloud-message-create"),
        t!("cloud-message-address"),
        t!("cloud-message-status"),
    ];
    let sent = exchange.map(Exchange::messages).unwrap_or_default();

    let item = |((message, word), number): ((Option<Message>, &'static str), u8)| {
        let idle = Message { word, progress: Progress::Idle, facts: Vec::new() };
        let Message { word, progress, facts } = message.unwrap_or(idle);
        let state = match progress {
            Progress::Idle => state(StatusIcon::Plain, t!("cloud-not-sent")),
            Progress::Done => state(StatusIcon::Succeeded, t!("cloud-sent")),
            Progress::Failed => state(StatusIcon::Failed, t!("cloud-failed")),
        };
        let item = part_item(&format!("message-{number}"), word, Part::Message(number, progress));
        Item { spoken: t!("cloud-message", number, word), state, facts, ..item }
    };
    sent.into_iter().zip(usual).zip(1..).map(item).collect()
}

/// Returns the service controller, with what it asked the provider for.
pub fn controller_item(exchange: Option<&Exchange<'_>>) -> Item {
    let request = exchange.and_then(|exchange| exchange.call.as_ref()).map(|call| call.request);
    let (word, ports, nodes) = match request {
        Some(CloudRequest::EnsureBalancer(spec)) => {
            let ports = spec.ports.first().map(|port| (port.port, port.node_port));
            (t!("cloud-asks-forward"), ports, Some(spec.nodes.len() as u32))
        }
        Some(CloudRequest::UpdateBalancer { nodes, .. }) => {
            (t!("cloud-asks-targets"), None, Some(nodes.len() as u32))
        }
        Some(_) => (t!("cloud-asks-cleanup"), None, None),
        None => ("", None, None),
    };

    let progress = if exchange.is_some() { Progress::Done } else { Progress::Idle };
    let part = Part::Controller(Controller { role: Role::Service, progress, ports, nodes });
    Item {
        state: state(StatusIcon::Plain, word),
        facts: exchange.map(|exchange| action_facts(exchange.report)).unwrap_or_default(),
        ..part_item("service", t!("cloud-service-controller"), part)
    }
}

/// Returns how a reconcile went.
pub fn progress_of(report: &Reconciliation) -> Progress {
    if report.has_failed() { Progress::Failed } else { Progress::Done }
}

/// Returns the first requests of a reconcile, with their results.
pub fn action_facts(report: &Reconciliation) -> Vec<Fact> {
    let describe = |action: &Action| match action {
        Action::Write(write) => write_fact(write),
        Action::Cloud(call) => {
            fact(call.0.name(), call.1.as_ref().err().map_or("OK", |error| &error.message))
        }
    };
    report.actions.iter().take(ACTIONS_MAX).map(describe).collect()
}

fn write_fact(write: &WriteResult) -> Fact {
    let request = format!("{} {}", write.verb, title(write.kind, &write.key));
    fact(&request, write.result.as_ref().err().map_or("OK", |status| &status.message))
}
