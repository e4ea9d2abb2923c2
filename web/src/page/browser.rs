//! The state of the Browser tab.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::{Requests, Trace, WebPage};
use yew::prelude::*;

use super::Page;

const TRACES_MAX: usize = 30;

/// The HTTP requests of a run. Components use [`Page::shown_traffic`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RequestsState {
    /// The Browser tab's state.
    pub browser: Rc<BrowserState>,
    /// Traced requests, newest first.
    pub traces: Rc<VecDeque<Rc<Trace>>>,
    /// Counts of the requests that Pods have sent since the start.
    pub requests: Requests,
}

impl RequestsState {
    pub(super) fn add_trace(&mut self, trace: Trace) {
        let traces = Rc::make_mut(&mut self.traces);
        traces.push_front(Rc::new(trace));
        traces.truncate(TRACES_MAX);
    }
}

impl Page {
    /// Returns the traced requests that the history on screen has, newest first.
    pub fn shown_traces(&self) -> Vec<Rc<Trace>> {
        let is_shown = |trace: &&Rc<Trace>| self.elsewhere(trace.branch, trace.at).is_none();
        self.shown_traffic().traces.iter().filter(is_shown).cloned().collect()
    }

    pub(super) fn show_web_page(&mut self, web_page: WebPage) {
        Rc::make_mut(&mut self.run.sent_requests.browser).page = Some(web_page);
    }
}

/// The Browser tab's part of the page state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BrowserState {
    /// The page being shown.
    pub page: Option<WebPage>,
    /// The address of a Service, which the tab offers until there is a page.
    pub suggested_url: Option<AttrValue>,
}

#[cfg(test)]
mod tests {
    use protocol::{Branch, Look, Micros};

    use super::*;
    use crate::page::time::Displayed;

    /// Checks the IDs of the requests on screen. Branch 1 leaves branch 0 at the time 20.
    #[track_caller]
    fn check(running_branch: u32, rewound_to: Option<Micros>, expected: &[u32]) {
        let mut page = Page::default();
        let branch = |id, from| Branch { id, name: "".into(), from, end: 50, milestones: vec![] };
        let branches = vec![branch(0, None), branch(1, Some((0, 20)))];
        Rc::make_mut(&mut page.run.time.track).set(running_branch, branches);

        for (id, branch, at) in [(1, 0, 10), (2, 0, 30), (3, 1, 20), (4, 1, 40)] {
            page.run.sent_requests.add_trace(Trace { id, branch, at, ..Trace::default() });
        }
        if let Some(at) = rewound_to {
            let look =
                Look { branch: running_branch, at, now: 50, progress: None, seconds_left: None };
            page.display(Displayed::Past(look));
            page.run.time.at = at;
        }
        assert_eq!(Vec::from_iter(page.shown_traces().iter().map(|trace| trace.id)), expected);
    }

    #[test]
    fn a_branch_has_its_own_requests_and_those_before_its_fork() {
        check(0, None, &[2, 1]);
        check(1, None, &[4, 3, 1]);
    }

    #[test]
    fn a_rewind_hides_later_requests() {
        check(1, Some(39), &[3, 1]);
        check(1, Some(40), &[4, 3, 1]);
    }
}
