//! Requests over the cluster's network, from the page or from a line of the terminal, and the ways that they took.

use std::collections::VecDeque;

use base::Instant;
use cluster::Asked;
use network::Trace;
use protocol::{Key, Message, Story};

use crate::feed;
use crate::host::{Desk, sender};

/// Requests that can be followed: the last ones.
const KEPT_MAX: usize = 30;
/// Who asks where the terminal does.
const TERMINAL: &str = "client/kubectl";

/// The ways of the last requests, by the numbers of their traces.
#[derive(Default)]
pub struct Ways {
    kept: VecDeque<(u32, Story)>,
    sent: u32,
}

impl Ways {
    /// The way of a request, to be followed.
    pub fn find(&self, id: u32) -> Option<&Story> {
        self.kept.iter().find(|(kept, _)| *kept == id).map(|(_, story)| story)
    }

    /// Forgets them all. Their numbers are not given again.
    pub fn clear(&mut self) {
        self.kept.clear();
    }

    fn next(&mut self) -> u32 {
        self.sent += 1;
        self.sent
    }
}

impl Desk<'_> {
    /// Sends a request and tells its way.
    pub(crate) fn request(&mut self, from: Key, url: String) {
        let at = self.run.cluster.now();
        match self.run.cluster.ask(sender(&from), &url) {
            Ok(way) => {
                match sender(&from).split_once('/') {
                    Some((namespace, pod)) => {
                        self.run.views.request(at, &api::Key::new(namespace, pod), &way);
                    }
                    None if sender(&from).is_empty() => self.run.views.visit(at, &way),
                    None => {}
                }
                self.tell_way(at, from, url, &way);
            }
            Err(why) => self.out.push(Message::Trace(Box::new(protocol::Trace {
                id: self.requests.next(),
                at: feed::micros(at),
                from,
                url,
                ok: false,
                result: why,
                body: String::new(),
                took: 0,
                hops: Vec::new(),
            }))),
        }
    }

    /// Tells the way of a request that a line of the terminal has sent, and that it can be followed there.
    pub(crate) fn asked(&mut self, line: u32, asked: Asked) {
        let from =
            if asked.from.is_empty() { TERMINAL.into() } else { format!("pod/{}", asked.from) };
        let number = self.tell_way(asked.at, from, asked.url.to_string(), &asked.trace);
        self.out.push(Message::Asked { line, number });
    }

    /// Tells a way and keeps it. Returns its number.
    fn tell_way(&mut self, at: Instant, from: Key, url: String, way: &Trace) -> u32 {
        let service = self.run.views.service_asked(way).map(|key| format!("service/{key}"));
        let stops = viewmodel::of_request(at, &from, &url, service.as_ref(), way);
        let id = self.requests.next();
        if self.requests.kept.len() == KEPT_MAX {
            self.requests.kept.pop_front();
        }
        self.requests.kept.push_back((id, Story { title: url.clone(), stops, at: 0 }));
        self.out.push(Message::Trace(Box::new(viewmodel::trace(id, at, from, url, way))));
        id
    }
}

#[cfg(test)]
mod tests {
    use diagram::{Board, Size, layout, svg};
    use protocol::{Op, Start, View, ViewFrame};

    use crate::host_tests::Page;

    const SITUATION: &str = include_str!("../../../content/examples/service.yaml");

    /// Whether the diagram of a Service speaks of one connection when its clients ask with this command.
    fn check(command: &str, want: bool) {
        let text = SITUATION.replace("busybox:1.36", "curlimages/curl");
        let mut page =
            Page::open(Start::File(text.replace("wget -q -O /dev/null http://web/", command)));
        page.look_at(View::Service);
        page.until("the clients ask", |page| page.requests.all > 30);
        page.pass(500.0);
        let ops =
            page.items[&View::Service].values().map(|item| Op::Upsert(Box::new(item.clone())));
        let (mut board, view, ops) = (Board::default(), View::Service, ops.collect());
        board.apply(&ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops });
        let drawn = svg(&layout(view, &board, Size { w: 994.0, h: 580.0 }), &board.answer, "");
        assert_eq!(drawn.contains("all its requests to one pod"), want, "{command}");
    }

    #[test]
    fn the_diagram_tells_of_a_connection_with_several_requests() {
        check("curl -s --rate 5/s web/?[1-999]", true);
        check("curl -s web", false);
    }
}
