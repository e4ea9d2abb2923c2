//! The interface through which commands reach the API server, the network and files.

use base::Str;

use crate::DownloadError;
use crate::secrets::SecretEntry;

/// An HTTP response from the API server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// The status code, or 0 if the server is unreachable.
    pub code: u16,
    /// The response headers. Only `Warning` is used.
    pub headers: Vec<(Str, Str)>,
    /// The response body.
    pub body: Vec<u8>,
}

/// HTTP headers as names and values.
pub type Headers<'a> = &'a [(&'a str, &'a str)];

/// The host's side of a command: the API server's HTTP interface, the cluster network and the
/// terminal's files.
pub trait Server {
    /// Sends one HTTP request to the API server.
    fn http(
        &mut self,
        method: &str,
        path_and_query: &str,
        headers: Headers<'_>,
        body: &[u8],
    ) -> Response;

    /// Records what a command has put together for a Secret, which it may never send.
    fn note_secret(&mut self, _entries: Vec<SecretEntry>) {}

    /// Records an assumption that the command has made about an object, if that exists.
    fn assume(&mut self, _kind: &'static api::KindInfo, _key: &api::Key, _message: &str) {}

    /// Opens a watch and returns its ID. The query must include `watch=true`.
    fn watch(&mut self, path_and_query: &str, headers: Headers<'_>) -> Result<u64, Response>;

    /// Returns a watch's events since the last call, each as one line of JSON.
    fn poll_watch(&mut self, id: u64) -> Vec<Vec<u8>>;

    /// Closes a watch.
    fn close_watch(&mut self, id: u64);

    /// Opens a stream to a Pod's `exec` or `attach` subresource and returns its ID.
    fn open(&mut self, path_and_query: &str, _headers: Headers<'_>) -> Result<u32, Response> {
        let body = format!("there are no containers behind {path_and_query}").into_bytes();
        Err(Response { code: 501, headers: Vec::new(), body })
    }

    /// Writes to a stream. Channel 0 is stdin. Channel 255 closes the channel whose number is the
    /// payload.
    fn feed(&mut self, _stream: u32, _channel: u8, _bytes: &[u8]) {}

    /// Returns a stream's new data by channel: 1 is stdout, 2 is stderr, and 3 is the final
    /// `v1.Status`.
    fn take(&mut self, _stream: u32) -> Vec<(u8, Vec<u8>)> {
        Vec::new()
    }

    /// Closes a stream.
    fn close(&mut self, _stream: u32) {}

    /// Sends a request over the cluster network. `from` is `namespace/pod`, or empty for outside
    /// the cluster, and replaces the call's origin. `url` labels the request in diagrams.
    ///
    /// Returns `None` if the sender has no network.
    fn send(&mut self, _from: &str, _url: &str, _call: network::Call) -> Option<network::Trace> {
        None
    }

    /// Returns the address of a host that the terminal's machine knows without DNS, such as
    /// `localhost`, a node or a name in `/etc/hosts`.
    fn known_host(&mut self, name: &str) -> Option<network::IpAddr> {
        (name == "localhost").then_some(network::Ipv4Addr::LOCALHOST.into())
    }

    /// Returns the node that the command runs on, or `None` for the user's machine.
    fn node(&self) -> Option<Str> {
        None
    }

    /// Returns whether the command runs on a node, from where Pod and Service addresses are reachable.
    fn is_on_node(&self) -> bool {
        self.node().is_some()
    }

    /// Returns the URL at which the platform publishes the API server.
    fn published_url(&self) -> Option<Str> {
        None
    }

    /// Returns the changes that apply to the run's latest command.
    fn compat(&self) -> compat::Compat {
        compat::Compat::default()
    }

    /// Returns whether a call from outside the cluster is meant for the real internet.
    fn is_internet(&mut self, _call: &network::Call) -> bool {
        false
    }

    /// Returns what the host has downloaded from the real internet. `resource` is a URL, or another
    /// name that the `terminal` crate defines.
    fn download(&mut self, _resource: &str) -> Result<Str, DownloadError> {
        Err(DownloadError::NoNetwork)
    }

    /// Creates the files of a downloaded listing in a directory. The error is a message for the user.
    fn check_out(&mut self, _resource: &str, _directory: &str) -> Result<(), String> {
        Err("Read-only file system".into())
    }

    /// Reads a file.
    fn file(&mut self, _path: &str) -> Option<String> {
        None
    }

    /// Reads a file that the command can do without. This doesn't count as using it, so a private
    /// file stays out of the run's log, and is missing unless another command has used it.
    fn optional_file(&mut self, path: &str) -> Option<String> {
        self.file(path)
    }

    /// Returns the file, directory or symlink at a path, without following symlinks.
    fn entry(&mut self, path: &str) -> Option<shell::files::Node> {
        self.file(path).map(shell::files::Node::file)
    }

    /// Writes a file. The error is a message for the user.
    fn write(&mut self, _path: &str, _text: &str) -> Result<(), String> {
        Err("Read-only file system".into())
    }

    /// Removes a file, if it exists.
    fn remove(&mut self, _path: &str) {}

    /// Creates a directory and its parents, like `mkdir -p`.
    fn make_folder(&mut self, _path: &str) {}

    /// Lists the files in a directory. The result is empty if the directory doesn't exist.
    fn folder(&mut self, _path: &str) -> Vec<String> {
        Vec::new()
    }
}
