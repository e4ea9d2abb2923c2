//! The view model of the ConfigMap and Secret diagrams.

use serde::{Deserialize, Serialize};

use crate::{Key, Overflow};

/// The ConfigMap or Secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigSource {
    /// The command that edits it. Empty for a Secret.
    pub edit_command: String,
    /// The Pod whose variables and files are shown.
    pub featured: Option<Key>,
    /// What the suggested command achieves. May be empty.
    pub remedy: String,
    /// Its keys and the featured Pod's references that weren't sent.
    pub omitted_rows: Overflow,
    /// The Pods that use it and weren't sent.
    pub omitted_pods: Overflow,
}

/// One key of a ConfigMap or Secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigKey {
    /// The start of the value. Masked for a Secret.
    pub value: String,
    /// The command that prints a Secret's decoded value. Empty for a ConfigMap.
    pub read_command: String,
}

/// An environment variable or file through which a container reads a ConfigMap or Secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigReference {
    /// `env` or `volume`.
    pub source: String,
    /// The name of the key that it asks for, or `None` if it takes all keys.
    pub key: Option<String>,
    /// The value that the container sees, unless that is secret or missing.
    pub value: Option<String>,
}
