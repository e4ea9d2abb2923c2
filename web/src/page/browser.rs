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
