//! What only the parts of the cluster know and no object of its API says.

use std::ops::Range;

use api::core::v1::Pod;
use api::object::{Key, KindInfo};
use base::{BTreeMap, Instant};
use network::{Call, Certificate, IpAddr, SocketAddr, Trace};
use protocol::{Answer, Verdict};

use crate::inspect::Write;

/// What a pod uses just now.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// Thousandths of a core.
    pub cpu: u64,
    /// Bytes.
    pub memory: u64,
}

/// The cluster, asked for such facts. Whoever runs one implements it; each answer is cheap, for a
/// diagram that is open may ask some hundred times a frame.
pub trait Facts {
    /// What the scheduler says of a pod without a node, node by node.
    fn verdicts(&self, _pod: &Key) -> Vec<Verdict> {
        Vec::new()
    }

    /// Why an object is as it is, in the words of the inspector.
    fn why(&self, _kind: &'static KindInfo, _key: &Key) -> Option<Answer> {
        None
    }

    /// The packet rules of a node about a Service, without their comments.
    fn rules(&self, _service: &Key) -> &[String] {
        &[]
    }

    /// What would become of requests that were sent now; nothing of it happens. Without `egress` no policy looks at
    /// what leaves pods.
    fn tries(&self, _calls: &[Call], _egress: bool) -> Vec<Trace> {
        Vec::new()
    }

    /// Since when a node sends no packet for a Service's address to a pod any more; none while it does.
    fn let_go(&self, _node: &str, _service: SocketAddr, _pod: IpAddr) -> Option<Instant> {
        None
    }

    /// The write that made a revision, if it is remembered.
    fn write(&self, _revision: i64) -> Option<Write> {
        None
    }

    /// The last writes of some time, newest first, without events and leases.
    fn writes(&self, _within: &Range<Instant>, _most: usize) -> Vec<Write> {
        Vec::new()
    }

    /// The certificate in a Secret.
    fn certificate(&self, _secret: &Key) -> Option<Certificate> {
        None
    }

    /// How many bytes lie on a disk, by the name of its volume; none where nobody knows.
    fn stored(&self, _volume: &str) -> Option<u64> {
        None
    }

    /// Whether a pod runs and nothing in it listens at a port of TCP.
    fn is_closed(&self, _pod: &Pod, _port: u16) -> bool {
        false
    }

    /// What each pod that runs on a node uses.
    fn usage(&self, _node: &str) -> BTreeMap<Key, Usage> {
        BTreeMap::new()
    }
}

/// A cluster that tells nothing but its objects.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoFacts;

impl Facts for NoFacts {}
