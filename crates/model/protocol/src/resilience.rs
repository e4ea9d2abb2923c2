//! Messages of the Resilience test view. The worker renders the view as HTML, and the page sends
//! back its form whenever a button is pressed.

use serde::{Deserialize, Serialize};

use crate::Export;

/// A button press in the Resilience test view.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResilienceCommand {
    /// The button's `value`. Empty when the view opens.
    pub action: String,
    /// The names and values of the view's inputs.
    pub fields: Vec<(String, String)>,
}

/// A message for the Resilience test view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResilienceMessage {
    /// The view's HTML: header, progress, results and details. All user text in it is escaped.
    View(Vec<String>),
    /// Opens a file in the editor, with the cursor on the fix.
    Edit {
        /// The file's name.
        name: String,
        /// Its text, with the fix.
        text: String,
        /// The first line that the fix changes, counted from 1.
        line: u32,
    },
    /// Downloads an [`Export::ResilienceReport`].
    Download(Export),
}
