//! The context of a running command: the time, the API client and the output buffer.

use api::{Json, KindInfo};
use base::{Instant, Str};

use crate::DownloadError;
use crate::custom;
use crate::failure::{Failure, Result};
use crate::home::{Home, SERVER};
use crate::json_ext::JsonExt;
use crate::load::DryRun;
use crate::report::{Change, ErrorKind, ErrorReport, ObjectReport, Report};
use crate::resource::{self, Kind};
use crate::secrets;
use crate::server::{Response, Server};
use crate::text::output::{self, Format};
use crate::text::verbose;

/// The page size for list requests.
pub(crate) const CHUNK: usize = 500;

/// The maximum number of full objects that a command holds in memory.
pub(crate) const OBJECTS_MAX: usize = 10_000;

/// The maximum output of a command, in bytes. The rest is dropped with a notice, and the command fails.
/// A table of 150,000 Pods fits.
pub(crate) const OUTPUT_BYTES_MAX: usize = 16 << 20;

/// The media type of JSON.
pub const JSON: &str = "application/json";
pub(crate) const STRATEGIC: &str = "application/strategic-merge-patch+json";
pub(crate) const MERGE: &str = "application/merge-patch+json";
pub(crate) const JSON_PATCH: &str = "application/json-patch+json";
/// The media type of a server-side apply.
pub const APPLY: &str = "application/apply-patch+yaml";
/// The `Accept` header that asks the server to render a table.
pub const TABLE: &str = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

/// A command's buffered output, and its other requests to the terminal.
#[derive(Clone, Debug, Default)]
pub(crate) struct Out {
    /// Output chunks, each with its stream: 1 is stdout, 2 is stderr.
    printed: Vec<(u8, String)>,
    total: usize,
    warned: Vec<String>,
    pub reports: Vec<Report>,
    pub clear: bool,
    /// A shell command to run as a child process.
    pub spawn: Option<String>,
    /// The child process's exit status, once it has exited.
    pub child_status: Option<i32>,
    /// Terminal input received since the last call.
    pub typed: String,
    /// Whether the command is reading from the terminal.
    pub reads: bool,
}

impl Out {
    pub fn push(&mut self, stream: u8, text: &str) {
        if self.is_full() || text.is_empty() {
            return;
        }

        let room = OUTPUT_BYTES_MAX - self.total;
        self.total += text.len();
        let cut = (0..=room.min(text.len())).rev().find(|at| text.is_char_boundary(*at));
        match self.printed.last_mut().filter(|(last, _)| *last == stream) {
            Some((_, printed)) => printed.push_str(&text[..cut.unwrap_or(0)]),
            None => self.printed.push((stream, text[..cut.unwrap_or(0)].to_string())),
        }

        if text.len() > room {
            let note = "… output truncated at the simulator's limit of 16 MiB";
            self.printed.push((2, format!("\n{note}\n")));
            self.reports.push(Report::Note(ErrorReport::gap_note(note)));
            self.total = usize::MAX;
        }
    }

    /// Returns whether output was dropped because of [`OUTPUT_BYTES_MAX`].
    pub fn is_full(&self) -> bool {
        self.total > OUTPUT_BYTES_MAX
    }

    pub fn take(&mut self) -> Vec<(u8, String)> {
        std::mem::take(&mut self.printed)
    }

    /// Discards the output, for commands that repeatedly redraw the screen.
    pub fn reset(&mut self) {
        self.clear = true;
        self.total = 0;
        self.printed.clear();
    }
}

/// The namespace, identity and global options that a command runs with.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The default namespace.
    pub namespace: Str,
    /// Authentication and impersonation headers.
    pub who: Vec<(Str, Str)>,
    /// The command line to store on changed objects, if `--record` is set.
    pub cause: Option<String>,
    /// The log level of `-v`.
    pub level: i64,
    /// The shell command that edits a file.
    pub editor: String,
    /// The error of every request, if the kubeconfig leads to no running cluster.
    pub connection_error: Option<String>,
    /// The API server's URL, if the kubeconfig has one.
    pub server: Option<Str>,
}

impl Scope {
    /// Returns the API server's URL as messages show it.
    pub(crate) fn server_url(&self) -> &str {
        self.server.as_deref().unwrap_or(SERVER)
    }
}

/// The context of a running command.
pub struct Cx<'a> {
    /// The current time.
    pub now: Instant,
    /// The API server, the network and the files.
    pub server: &'a mut dyn Server,
    pub(crate) out: &'a mut Out,
    /// The state that persists between commands.
    pub home: &'a mut Home,
    /// The namespace and identity of requests.
    pub place: Scope,
    customs: Option<Vec<Kind>>,
}

/// The annotation in which `--record` stores the command line.
const CAUSE: &str = "kubernetes.io/change-cause";

impl<'a> Cx<'a> {
    pub(crate) fn new(
        now: Instant,
        server: &'a mut dyn Server,
        out: &'a mut Out,
        home: &'a mut Home,
        place: Scope,
    ) -> Cx<'a> {
        Cx { now, server, out, home, place, customs: None }
    }

    /// Returns the custom kinds, fetching them at most once per step.
    pub fn customs(&mut self) -> &[Kind] {
        if self.customs.is_none() {
            let kinds = custom::fetch(self);
            self.customs = Some(kinds);
        }
        self.customs.as_deref().unwrap_or_default()
    }

    /// Writes to stdout.
    pub fn print(&mut self, text: &str) {
        self.out.push(1, text);
    }

    /// Clears the screen.
    pub fn clear(&mut self) {
        self.out.reset();
    }

    /// Writes to stderr.
    pub fn eprint(&mut self, text: &str) {
        self.out.push(2, text);
    }

    /// Prints `Warning: …`, unless this command has already printed the same warning.
    pub fn warn(&mut self, text: &str) {
        if !self.out.warned.iter().any(|seen| seen == text) {
            self.out.warned.push(text.to_string());

            let warning = format!("Warning: {text}\n");
            self.eprint(&warning);
            self.report(Report::Warning(warning));
        }
    }

    /// Prints a warning as klog does. `source` is the Go file that logs it upstream.
    pub(crate) fn log_warning(&mut self, source: &str, text: &str) {
        let warning = format!("{} {text}\n", verbose::klog_header('W', self.now, source));
        self.eprint(&warning);
        self.report(Report::Warning(warning));
    }

    /// Like [`Cx::warn`], for a gap in the simulator.
    pub(crate) fn warn_of_gap(&mut self, text: &str) {
        self.warn(text);
        self.report_gap_note(text);
    }

    /// Reports that a text is about a gap in the simulator. The caller prints it.
    pub fn report_gap_note(&mut self, text: &str) {
        self.report(Report::Note(ErrorReport::gap_note(text)));
    }

    /// Reports that a text is about a download that the command can't make. The caller prints it.
    pub(crate) fn report_download_note(&mut self, text: &str) {
        self.report(Report::Note(ErrorReport { kind: ErrorKind::DownloadNote, text: text.into() }));
    }

    /// Returns a file from the real network. A failure on one of the simulator's limits is reported,
    /// and so is a lack of internet access.
    pub fn download(&mut self, resource: &str) -> std::result::Result<Str, DownloadError> {
        let result = self.server.download(resource);
        match &result {
            Err(error @ (DownloadError::Address | DownloadError::TooLarge)) => {
                self.report_gap_note(&error.to_string());
            }
            Err(
                error @ (DownloadError::NoNetwork
                | DownloadError::NotRequested
                | DownloadError::ReleaseAsset),
            ) => {
                self.report_download_note(&error.to_string());
            }
            _ => {}
        }
        result
    }

    /// Prints and reports an error, unless it is only an exit code.
    pub fn print_error(&mut self, failure: &Failure) {
        let text = failure.text();
        if !text.is_empty() {
            self.eprint(&text);
            self.report(Report::Error(ErrorReport { kind: failure.kind(), text }));
        }
    }

    /// Prints and reports the exit code of a program that has failed in a container.
    pub(crate) fn print_remote_exit(&mut self, code: i32) {
        let text = format!("command terminated with exit code {code}\n");
        self.print_error(&Failure::Raw(text).with_kind(ErrorKind::RemoteExit));
    }

    /// Prints and reports what happened to an object.
    pub(crate) fn print_change(
        &mut self,
        format: &Format,
        object: &Json,
        change: Change,
        dry_run: DryRun,
    ) -> Result<()> {
        let text = output::changed(format, object, &dry_run.note(change.word()))?;
        self.print(&text);

        self.report(Report::Object(ObjectReport {
            api_version: object.text("apiVersion").into(),
            kind: object.text("kind").into(),
            namespace: object.text("metadata.namespace").into(),
            name: object.text("metadata.name").into(),
            change,
            is_dry_run: dry_run != DryRun::No,
            text,
        }));
        Ok(())
    }

    /// Records what the command did. Reports hold text too, so they end at the limit on output.
    pub(crate) fn report(&mut self, report: Report) {
        if !self.out.is_full() {
            self.out.reports.push(report);
        }
    }

    /// Records the values of a manifest that the command has read or built, if it's a Secret.
    pub fn note_manifest(&mut self, object: &Json) {
        self.server.note_secret(secrets::in_manifest(object));
    }

    /// Sends one request with the authentication headers.
    fn ask(&mut self, method: &str, path: &str, body: (&str, &[u8]), accept: &str) -> Response {
        self.server.note_secret(secrets::in_request(method, path, body.1));
        if let Some(error) = &self.place.connection_error {
            return Response { body: error.clone().into_bytes(), ..Response::default() };
        }

        let mut headers = headers(accept, &self.place.who);
        if !body.0.is_empty() {
            headers.push(("content-type", body.0));
        }

        let mut response = self.server.http(method, path, &headers, body.1);
        if self.place.level >= verbose::FROM {
            let server = self.place.server_url();
            let asked =
                verbose::LoggedRequest { server, method, path, headers: &headers, body: body.1 };
            self.out.push(2, &verbose::log_lines(self.place.level, self.now, &asked, &response));
        }
        if response.code == 0 && response.body.is_empty() {
            response.body = refusal(self.place.server_url()).into_bytes();
        }

        for (name, value) in &response.headers {
            if name.eq_ignore_ascii_case("warning") {
                self.warn(&warning_text(value));
            }
        }
        response
    }

    /// Opens a watch.
    pub fn watch(&mut self, path: &str, accept: &str) -> Result<u64> {
        if let Some(error) = &self.place.connection_error {
            return Err(Failure::Raw(error.clone()));
        }
        let opened = self.server.watch(path, &headers(accept, &self.place.who));
        opened.map_err(|response| of_response(&response).err().unwrap_or(Failure::Code(1)))
    }

    /// Opens an `exec` or `attach` stream.
    pub fn open(&mut self, path: &str) -> Result<u32> {
        let opened = self.server.open(path, &headers("*/*", &self.place.who));
        opened.map_err(|response| match Json::parse(&response.body) {
            // The kubelet can still reject a stream that the API server has accepted.
            Ok(end) if !end.has("kind") => Failure::Plain(end.text("message").into()),
            _ => of_response(&response).err().unwrap_or(Failure::Code(1)),
        })
    }

    /// Sends a request and parses the JSON response.
    pub fn request(
        &mut self,
        method: &str,
        path: &str,
        body: Option<(&str, &Json)>,
        accept: &str,
    ) -> Result<Json> {
        let body = body.map(|(kind, json)| (kind, self.recorded(path, json).to_string()));
        let body = body.as_ref().map_or(("", &[][..]), |(kind, text)| (*kind, text.as_bytes()));
        let response = self.ask(method, path, body, accept);

        // Only the timeout that client-go words itself names the request.
        of_response(&response).map_err(|failure| {
            if response.code == GATEWAY_TIMEOUT && status_of(&response).is_none() {
                failure.about(&resource::asked(method, path))
            } else {
                failure
            }
        })
    }

    /// Adds the change-cause annotation to a request body if `--record` is set.
    pub(crate) fn recorded(&self, path: &str, body: &Json) -> Json {
        let mut body = body.clone();
        let path = path.split('?').next().unwrap_or(path);
        let is_object =
            body.is_object() && !["/scale", "reviews"].iter().any(|end| path.ends_with(end));
        if let Some(cause) = self.place.cause.as_deref().filter(|_| is_object) {
            body.entry("metadata").entry("annotations").set(CAUSE, cause);
        }
        body
    }

    /// Adds the change-cause annotation in a request of its own, if `--record` is set and the object
    /// doesn't have it yet. Returns the object as it is afterwards.
    pub(crate) fn record_cause(&mut self, path: &str, object: Json) -> Json {
        if self.recorded(path, &object) == object {
            return object;
        }
        // The change itself has succeeded, so upstream ignores an error too.
        self.patch(path, MERGE, &Json::object()).unwrap_or(object)
    }

    /// Sends a request with a raw body.
    pub fn send(
        &mut self,
        method: &str,
        path: &str,
        content_type: &str,
        body: &[u8],
    ) -> Result<Json> {
        of_response(&self.ask(method, path, (content_type, body), JSON))
    }

    /// Sends a GET request and returns the response as plain text.
    pub fn raw(&mut self, path: &str) -> Result<String> {
        let response = self.ask("GET", path, ("", &[]), "*/*");
        if response.code >= 400 || response.code == 0 {
            return Err(of_response(&response).err().unwrap_or(Failure::Code(1)));
        }
        Ok(String::from_utf8_lossy(&response.body).into_owned())
    }

    /// Sends a GET request and parses the response.
    pub fn get(&mut self, path: &str) -> Result<Json> {
        self.request("GET", path, None, JSON)
    }

    /// Sends a POST request and parses the response.
    pub fn post(&mut self, path: &str, body: &Json) -> Result<Json> {
        self.request("POST", path, Some((JSON, body)), JSON)
    }

    /// Sends a PUT request and parses the response.
    pub fn put(&mut self, path: &str, body: &Json) -> Result<Json> {
        self.request("PUT", path, Some((JSON, body)), JSON)
    }

    /// Sends a PATCH request and parses the response.
    pub fn patch(&mut self, path: &str, content_type: &str, body: &Json) -> Result<Json> {
        self.request("PATCH", path, Some((content_type, body)), JSON)
    }

    /// Sends a DELETE request and parses the response.
    pub fn delete(&mut self, path: &str, options: &Json) -> Result<Json> {
        self.request("DELETE", path, Some((JSON, options)), JSON)
    }

    /// Gets one object.
    pub fn object(&mut self, kind: &KindInfo, namespace: &str, name: &str) -> Result<Json> {
        self.get(&resource::path(kind, namespace, name)?)
    }

    /// Lists at most `OBJECTS_MAX` objects of a kind. An empty namespace means all namespaces.
    pub fn list(
        &mut self,
        kind: &KindInfo,
        namespace: &str,
        query: &[(&str, &str)],
    ) -> Result<Vec<Json>> {
        let mut items = Vec::new();
        self.each(kind, namespace, query, |item| {
            items.push(item);
            items.len() < OBJECTS_MAX
        })?;
        if items.len() == OBJECTS_MAX {
            self.warn_of_truncated_list(kind);
        }
        Ok(items)
    }

    /// Warns that a list has been cut off after `OBJECTS_MAX` objects.
    pub(crate) fn warn_of_truncated_list(&mut self, kind: &KindInfo) {
        let plural = kind.plural;
        self.warn_of_gap(&format!("the simulator only processes the first {OBJECTS_MAX} {plural}"));
    }

    /// Lists the namespace and name of every object of a kind.
    pub fn names(
        &mut self,
        kind: &KindInfo,
        namespace: &str,
        query: &[(&str, &str)],
    ) -> Result<Vec<(String, String)>> {
        let mut names = Vec::new();
        self.each(kind, namespace, query, |item| {
            let meta = item.look("metadata");
            names.push((meta.text("namespace").to_string(), meta.text("name").to_string()));
            true
        })?;
        Ok(names)
    }

    /// Pages through a kind's objects, calling the callback for each until it returns false.
    fn each(
        &mut self,
        kind: &KindInfo,
        namespace: &str,
        query: &[(&str, &str)],
        mut take: impl FnMut(Json) -> bool,
    ) -> Result<()> {
        let path = resource::with_query(&resource::collection(kind, namespace), query);
        let (api_version, limit) = (kind.api_version(), CHUNK.to_string());
        let mut token = String::new();
        loop {
            let page = resource::with_query(&path, &[("limit", &limit), ("continue", &token)]);
            let mut list = self.get(&page).map_err(|failure| unable(failure, kind, &path))?;
            let next = list.text("metadata.continue").to_string();
            let items = list.entry("items").as_array_mut().map(std::mem::take).unwrap_or_default();
            for item in items {
                if !take(with_kind(item, &api_version, kind.kind)) {
                    return Ok(());
                }
            }
            if next.is_empty() || next == token {
                return Ok(());
            }
            token = next;
        }
    }
}

/// Combines the `Accept` header with the authentication headers.
fn headers<'a>(accept: &'a str, who: &'a [(Str, Str)]) -> Vec<(&'a str, &'a str)> {
    let who = who.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    [("accept", accept)].into_iter().chain(who).collect()
}

/// Adds the resource and selectors to the error of a failed list request.
pub(crate) fn unable(failure: Failure, kind: &KindInfo, path: &str) -> Failure {
    let Failure::Status(mut status) = failure else { return failure };
    if !matches!(status.text("reason"), "BadRequest" | "NotFound") {
        return Failure::Status(status);
    }
    let value = |name: &str| resource::query_value(path, name);
    let (labels, fields) = (value("labelSelector"), value("fieldSelector"));
    let what = format!("{}/{}, Resource={}", kind.group, kind.version, kind.plural);
    let message = match labels.is_empty() && fields.is_empty() {
        true => format!("Unable to list {what:?}: {}", status.text("message")),
        false => format!(
            "Unable to find {what:?} that match label selector {labels:?}, field selector \
             {fields:?}: {}",
            status.text("message")
        ),
    };
    status.set("message", message);
    Failure::Status(status)
}

/// Prepends `apiVersion` and `kind`, which list items lack.
fn with_kind(item: Json, api_version: &str, kind: &str) -> Json {
    if item.get("kind").is_some() {
        return item;
    }
    let mut full = Json::object();
    full.set("apiVersion", api_version);
    full.set("kind", kind);
    for (key, value) in item.fields() {
        full.set(key.clone(), value.clone());
    }
    full
}

/// Extracts the text from a `Warning` header such as `299 - "text"`.
fn warning_text(header: &str) -> String {
    let quoted = header.split_once('"').map_or(header, |(_, rest)| rest);
    let quoted = quoted.strip_suffix('"').unwrap_or(quoted);
    let mut text = String::new();
    let mut chars = quoted.chars();
    while let Some(c) = chars.next() {
        text.extend(if c == '\\' { chars.next() } else { Some(c) });
    }
    text
}

/// The status code of a request that timed out on the server.
const GATEWAY_TIMEOUT: u16 = 504;

/// Returns the error for an API server that isn't listening at this URL.
fn refusal(url: &str) -> String {
    let address = base::url::split_scheme(url).1;
    format!(
        "The connection to the server {address} was refused - did you specify the right host or port?\n"
    )
}

/// Parses a response as JSON, or converts it to an error.
pub(crate) fn of_response(response: &Response) -> Result<Json> {
    match response.code {
        0 if response.body.is_empty() => Err(Failure::Raw(refusal(SERVER))),
        0 => Err(Failure::Raw(String::from_utf8_lossy(&response.body).into())),
        1..400 => Json::parse(&response.body)
            .map_err(|_| Failure::Plain("the server's answer is not JSON".into())),
        _ => Err(match status_of(response) {
            Some(status) => Failure::Status(Box::new(status)),
            None => of_plain_error(response),
        }),
    }
}

/// Returns the body of a response if it is a `Status`.
fn status_of(response: &Response) -> Option<Json> {
    Json::parse(&response.body).ok().filter(|json| json.text("kind") == "Status")
}

/// Words an error response that has no `Status`, as client-go does.
fn of_plain_error(response: &Response) -> Failure {
    let body = String::from_utf8_lossy(&response.body);
    let body = body.trim();

    let (reason, message) = match response.code {
        // The kubelet's errors are plain text.
        400 => ("BadRequest", body.to_owned()),
        404 => ("NotFound", "the server could not find the requested resource".into()),
        503 => {
            ("ServiceUnavailable", "the server is currently unable to handle the request".into())
        }
        GATEWAY_TIMEOUT => (
            "Timeout",
            "the server was unable to return a response in the time allotted, but may still be \
             processing the request"
                .into(),
        ),
        _ => (
            "InternalError",
            format!("an error on the server ({body:?}) has prevented the request from succeeding"),
        ),
    };
    Failure::status(response.code.into(), reason, &message)
}
