//! Describes container images: the YAML format, the built-in catalog, references and pull errors.
//!
//! The catalog, a scenario's `images` and the Pod annotation all hold a [`Description`].
//! `docs/reference/image-format.md` documents its fields, and `software` turns it into behavior.

pub mod address;
pub mod annotation;
pub mod bases;
pub mod catalog;
mod client;
mod condition;
mod description;
pub mod fill;
pub mod names;
pub mod os_release;
mod program;
pub mod pull;
mod read;
mod reference;
mod root_step;
mod route;
pub mod tags;

pub use client::Client;
pub use condition::Condition;
pub use description::{Contents, Description, RequiredEnv, ScenarioImage};
pub use program::{
    DataDir, Database, Listener, Program, Sigterm, StaticFiles, Unmatched, built_in_script,
};
pub use read::Error;
pub use read::is_javascript;
pub use reference::{Reference, hex};
pub use root_step::RootStep;
pub use route::{Call, Response, Route, Trigger};
