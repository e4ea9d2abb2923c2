//! Tests the kubelet against a fake API server in virtual time.

mod attach;
mod bench;
mod life;
mod node;
mod pressure;
mod probing;
mod recorded;
mod tokens;
mod work;
