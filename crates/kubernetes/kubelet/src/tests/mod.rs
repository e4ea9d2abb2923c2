//! Tests the kubelet against a fake API server in virtual time.

mod attach;
mod bench;
mod containers;
mod evidence;
mod lifecycle;
mod node;
mod pressure;
mod probing;
mod recorded;
mod tokens;
