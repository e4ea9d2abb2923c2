//! Integration tests of `etcd`, in one binary so that they link once.

mod behaviour;
mod model;
