//! Access to the API server.

use api::{KindInfo, Object};
use kubectl::secrets::SecretEntry;
use kubectl::{Headers, Response};

/// An HTTP request from the user's machine.
#[derive(Clone, Copy, Debug)]
pub struct ApiRequest<'a> {
    /// The HTTP method.
    pub method: &'a str,
    /// The path and the query.
    pub target: &'a str,
    /// The headers, besides `user-agent`.
    pub headers: Headers<'a>,
    /// The body.
    pub body: &'a [u8],
    /// The number of the log entry that its writes are attributed to.
    pub command: u32,
}

impl ApiRequest<'_> {
    /// Returns the path without the query.
    pub fn path(&self) -> &str {
        self.target.split_once('?').map_or(self.target, |(path, _)| path)
    }
}

/// The result of an API request: the ID of the stream that it has opened, or else its response.
pub type ApiResult = Result<u32, Response>;

/// Identifies an API request that waits for guest code, such as a webhook's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ParkedId(pub u64);

/// Identifies an open watch.
#[derive(Clone, Copy, Debug)]
pub struct WatchId(pub u64);

/// The API server: its HTTP interface, and direct reads for the programs that don't use kubectl's client.
pub trait ApiAccess {
    /// Returns whether the API server is running, with or without etcd.
    fn is_api_server_running(&self) -> bool;

    /// Returns whether the API server accepts connections, but serves nothing because etcd has stopped.
    fn is_api_server_without_etcd(&self) -> bool {
        false
    }

    /// Returns the API server's IP address.
    fn api_server_address(&self) -> &'static str;

    /// Reads an object.
    fn get_object(&self, kind: &'static KindInfo, namespace: &str, name: &str) -> Option<Object>;

    /// Lists the objects of a namespace, or of all for an empty one.
    fn list_objects(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object>;

    /// Returns whether a log entry has written a Deployment, StatefulSet or DaemonSet at this instant.
    fn has_just_written_workload(&self, command: u32) -> bool;

    /// Sends a request. Fails with an ID if the response has to wait for guest code.
    fn send_api_request(&mut self, request: &ApiRequest<'_>) -> Result<Response, ParkedId>;

    /// See [`kubectl::Server::note_secret`].
    fn note_secret(&mut self, entries: Vec<SecretEntry>);

    /// Records an assumption that a command has made about an object.
    fn note_assumption(&mut self, object: &Object, message: &str);

    /// Removes the result of a parked request, if it has arrived.
    fn take_api_result(&mut self, id: ParkedId) -> Option<ApiResult>;

    /// Aborts a parked request.
    fn cancel_api_request(&mut self, id: ParkedId);

    /// Lets a parked request finish, and discards its result.
    fn detach_api_request(&mut self, id: ParkedId);

    /// Opens a watch. The error is the response that the client gets instead.
    fn open_watch(&mut self, request: &ApiRequest<'_>) -> Result<WatchId, Response>;

    /// Drains a watch's events, each as one line of JSON.
    fn poll_watch(&mut self, id: WatchId) -> Vec<Vec<u8>>;

    /// Closes a watch.
    fn close_watch(&mut self, id: WatchId);

    /// Opens a stream to a container. Fails with an ID if that has to wait for guest code.
    fn connect_stream(&mut self, request: &ApiRequest<'_>) -> Result<ApiResult, ParkedId>;

    /// Returns a refusal to open a stream as kubectl receives it, which is a `Status` if it came
    /// from the kubelet.
    fn stream_error(&self, refusal: Response) -> Response;

    /// See [`kubectl::Server::feed`].
    fn write_to_stream(&mut self, stream: u32, channel: u8, bytes: &[u8]);

    /// See [`kubectl::Server::take`].
    fn drain_stream(&mut self, stream: u32) -> Vec<(u8, Vec<u8>)>;

    /// Closes a stream.
    fn disconnect_stream(&mut self, stream: u32);
}
