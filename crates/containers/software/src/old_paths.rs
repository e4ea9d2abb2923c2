//! The earlier names of public items, for programs that were written against a release.

pub(crate) mod net {
    pub use crate::net::HttpClientCall as Invocation;
}
