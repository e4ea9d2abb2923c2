//! Finds out whether a chapter's commands apply the manifests that its text shows.

use api::Json;
use base::words::shell_quote;

use super::plan::{Action, Plan, Step};
use super::player::Player;
use crate::commands;

/// The objects of a chapter's manifests that the cluster hasn't had yet.
pub(super) struct Manifests {
    pending: Vec<ShownObject>,
}

/// One document of a manifest in the text.
pub(super) struct ShownObject {
    /// The step of its manifest.
    pub step: Step,
    pub kind: String,
    pub name: String,
    document: Json,
}

impl Manifests {
    /// Collects all of a chapter's manifests, because a text may show a file after applying it.
    pub fn new(plan: &Plan) -> Manifests {
        let mut pending = Vec::new();
        for step in &plan.steps {
            let Action::Expect(text) = &step.action else { continue };
            for document in manifest::parse(text).unwrap_or_default() {
                let document = document.value;
                let field = |path: &[&str]| {
                    document.at(path).and_then(Json::as_str).unwrap_or_default().to_owned()
                };
                let kind = field(&["kind"]);
                let name = field(&["metadata", "name"]);
                pending.push(ShownObject { step: step.clone(), kind, name, document });
            }
        }
        Manifests { pending }
    }

    /// Looks for the objects that a command's output names, before a later command can change them.
    pub fn observe(&mut self, command: &str, output: &str, player: &Player) {
        let calls = commands::invocations(command);
        let namespace = calls.iter().find_map(|call| call.flag("namespace"));
        self.pending.retain(|object| {
            !output.contains(&format!("/{} ", object.name)) || !object.is_live(namespace, player)
        });
    }

    /// Returns the objects that were never applied. A script may have applied one without any output.
    pub fn into_unapplied(mut self, player: &Player) -> Vec<ShownObject> {
        self.pending.retain(|object| !object.is_live(None, player));
        self.pending
    }
}

impl ShownObject {
    /// Returns whether the cluster has this object, so that applying it would change nothing.
    fn is_live(&self, namespace: Option<&str>, player: &Player) -> bool {
        let mut command =
            format!("echo {} | kubectl diff -f -", shell_quote(&self.document.to_string()));
        if let Some(namespace) = namespace {
            command += &format!(" --namespace {}", shell_quote(namespace));
        }
        player.would_succeed(&command)
    }
}
