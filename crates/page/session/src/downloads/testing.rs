//! A mock of GitHub and other hosts, and a page that downloads from it.

use api::Json;
use base::BTreeMap;
use kubectl::json_ext::object;
use protocol::{Command, FetchResult, FileCommand, RemoteFile, Start, StoredFiles, TimeCommand};

use crate::Host;
use crate::tests::page::Page;

pub(super) const REPOSITORY: &str = "https://github.com/acme/course";
pub(super) const API: &str = "https://api.github.com/repos/acme/course";
pub(super) const RAW: &str = "https://raw.githubusercontent.com/acme/course";
/// GitHub's limit for one IP address and hour.
const API_REQUESTS_MAX: usize = 60;
/// GitHub publishes no limit for raw files. This one gives each of 30 students five.
pub(super) const RAW_REQUESTS_MAX: usize = 150;

/// The internet, as seen from one IP address. A host that it lacks sends no CORS header.
#[derive(Default)]
pub(super) struct Network {
    responses: BTreeMap<String, Vec<u8>>,
    /// The URLs of all requests so far.
    pub requests: Vec<String>,
}

impl Network {
    pub fn serve(&mut self, url: &str, body: impl Into<Vec<u8>>) {
        self.responses.insert(url.into(), body.into());
    }

    /// Adds a commit whose hash repeats `digit`, and moves `main` to it. Returns the hash.
    pub fn push(&mut self, digit: char, files: &[(&str, &str)]) -> String {
        let commit = digit.to_string().repeat(40);
        for query in ["", "&sha=main"] {
            let commits = format!(r#"[{{"sha": "{commit}"}}]"#);
            self.serve(&format!("{API}/commits?per_page=1{query}"), commits);
        }

        self.serve_tree(&commit, files, false);
        for (path, text) in files {
            self.serve(&format!("{RAW}/{commit}/{}", path.replace(' ', "%20")), *text);
        }
        commit
    }

    pub fn serve_tree(&mut self, name: &str, files: &[(&str, &str)], is_truncated: bool) {
        let entry = |(path, text): &(&str, &str)| {
            let size = text.len() as i64;
            object([("path", (*path).into()), ("mode", "100644".into()), ("size", size.into())])
        };
        let entries: Json = files.iter().map(entry).collect();
        let tree = object([("tree", entries), ("truncated", is_truncated.into())]);
        self.serve(&format!("{API}/git/trees/{name}?recursive=1"), tree.to_string());
    }

    pub fn count(&self, part: &str) -> usize {
        self.requests.iter().filter(|url| url.contains(part)).count()
    }

    pub fn get(&mut self, url: &str) -> Result<Vec<u8>, &'static str> {
        self.requests.push(url.into());

        // These are the page's answers once it has stopped retrying.
        if url.starts_with(API) && self.count(API) > API_REQUESTS_MAX {
            return Err("limited-42");
        }
        if url.starts_with(RAW) && self.count(RAW) > RAW_REQUESTS_MAX {
            return Err("throttled");
        }

        let host = base::Url::parse(url).join("/");
        let has_host = self.responses.keys().any(|known| known.starts_with(&host));
        self.responses.get(url).cloned().ok_or(if has_host { "404" } else { "cors" })
    }
}

/// A page whose host may download.
pub(super) struct Student {
    /// Boxed, because a test has several and each holds two clusters.
    pub page: Box<Page>,
    /// The number of the last run that has got its stored files.
    restored: u32,
}

impl Student {
    pub fn start(start: Start, stored: StoredFiles, network: &mut Network) -> Student {
        let mut page = Page::open_on(Host::new("test").with_downloads(), start);
        page.stored_files = stored;

        let mut student = Student { page: Box::new(page), restored: 0 };
        student.settle(network);
        student
    }

    pub fn new(network: &mut Network) -> Student {
        let scenario =
            "{apiVersion: orrery.dev/v1, kind: Scenario, metadata: {name: x}, cluster: {nodes: 1}}";
        Student::start(Start::File(scenario.into()), StoredFiles::default(), network)
    }

    /// Opens `#from/ADDRESS`.
    pub fn open(address: &str, network: &mut Network) -> Student {
        let mut student = Student::new(network);
        let file = RemoteFile { address: address.into(), url: address.into(), bytes: Vec::new() };
        student.page.send(Command::Open(file));
        student.settle(network);
        student
    }

    /// Answers the host's requests until it has no more.
    pub fn settle(&mut self, network: &mut Network) {
        loop {
            if self.restored != self.page.host.boots {
                self.restored = self.page.host.boots;
                let stored = self.page.stored_files.clone();
                self.page.send(Command::Files(FileCommand::Restore(self.restored, stored)));
            }
            self.page.pass(150.0);

            let requests = std::mem::take(&mut self.page.fetches);
            if requests.is_empty() {
                return;
            }
            for request in requests {
                let result = network.get(&request.url);
                let error = result.as_ref().err().map(ToString::to_string);
                let bytes = result.unwrap_or_default();
                self.page.send(Command::Fetched(FetchResult { url: request.url, error, bytes }));
            }
        }
    }

    /// Runs a line, and returns its output.
    pub fn run(&mut self, line: &str, network: &mut Network) -> String {
        self.page.run(line);
        self.settle(network);
        self.page.until(line, |page| page.code.is_some());
        self.page.terminal.clone()
    }

    pub fn link(&mut self, from_start: bool) -> String {
        self.page.send(Command::Share { from_start });
        self.page.fragment.clone()
    }

    /// Opens what the browser has stored in a new page.
    pub fn reloaded(&mut self, network: &mut Network) -> Student {
        self.page.send(Command::Time(TimeCommand::Keep));
        let start = Start::Share(self.page.fragment.clone());
        Student::start(start, self.page.stored_files.clone(), network)
    }
}
