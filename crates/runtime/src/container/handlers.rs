//! Connects a container's guest code to the node's sockets.

use network::Segment;

use super::{Container, Host};
use crate::sockets::Handler;

impl Container {
    /// Returns the guest code that listens on a TCP port, without running it.
    pub fn handler(&self, _port: u16) -> Option<Handler> {
        None
    }

    /// Returns whether the container has a live guest process.
    pub fn runs_code(&self) -> bool {
        false
    }

    /// Delivers a segment from the other end of one of the container's sockets.
    pub fn received(&mut self, _socket: u64, _segment: &Segment, _host: &mut Host<'_>) {}
}
