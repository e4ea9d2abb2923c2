//! The handles that several diagrams share. Each diagram's module creates its own from these.

use api::core::v1::Node;
use api::object::Key;
use i18n::t;
use protocol::{Handle, HandleKind, Notch, Step};

/// Up to this number of replicas, the slider has a notch for each.
const EACH_UP_TO: usize = 8;

/// The object that a handle changes.
#[derive(Clone, Copy)]
pub struct Target<'a> {
    /// The resource, as kubectl takes it: `deployment`, `pvc`.
    pub resource: &'a str,
    /// The namespace and name.
    pub key: &'a Key,
}

/// Returns the slider of a Deployment or StatefulSet.
///
/// `settled` is its replicas outside a preview, so that the notches stay put during a drag.
pub fn replicas_slider(target: Target<'_>, replicas: usize, settled: usize) -> Handle {
    let mut counts: Vec<usize> = match settled {
        ..=EACH_UP_TO => (0..=EACH_UP_TO).collect(),
        _ => [0, 1, settled / 2, settled * 3 / 2, settled * 2].into(),
    };
    counts.extend([settled.saturating_sub(1), settled, settled + 1, replicas]);
    base::sort::naturally(&mut counts);
    counts.dedup();

    let notch = |count: &usize| Notch {
        value: count.to_string(),
        label: t!("controllers-count-replicas", count),
    };
    let flag = format!("--replicas={}", Handle::INPUT);
    let label = t!("controllers-handle-scale", name = target.key.name);
    let at = counts.partition_point(|count| *count < replicas);
    target
        .handle(HandleKind::Amount, label, &["scale", target.resource, &target.key.name, &flag])
        .sliding(counts.iter().map(notch).collect(), at)
}

/// Returns the handle that cordons a node, or uncordons it.
pub fn cordon(node: &Node) -> Handle {
    let name = &node.metadata.name;
    let (verb, label) = if node.spec.unschedulable {
        ("uncordon", t!("handle-uncordon", name))
    } else {
        ("cordon", t!("handle-cordon", name))
    };
    Handle::new(HandleKind::Cordon, label, "", &[verb, name])
}

impl Target<'_> {
    /// Returns `deployment/web`.
    pub fn path(self) -> String {
        format!("{}/{}", self.resource, self.key.name)
    }

    /// Creates a handle that runs kubectl with these arguments, in the object's namespace.
    pub fn handle(self, kind: HandleKind, label: String, words: &[&str]) -> Handle {
        Handle::new(kind, label, &self.key.namespace, words)
    }

    /// Creates a handle that sends a strategic merge patch. Quote the strings in `body` with
    /// [`protocol::json_string`].
    pub fn patch(self, kind: HandleKind, label: String, body: &str) -> Handle {
        self.handle(kind, label, &["patch", self.resource, &self.key.name, "-p", body])
    }

    /// Creates the two handles of a Replicas stepper.
    pub fn replicas(self, replicas: u32) -> [Handle; 2] {
        let name = &self.key.name;
        let scale = |step: Step, label: String, count: u32| {
            let flag = format!("--replicas={count}");
            self.handle(HandleKind::Replicas(step), label, &["scale", &self.path(), &flag])
        };

        let fewer =
            scale(Step::Down, t!("handle-remove-replica", name), replicas.saturating_sub(1));
        let more = scale(Step::Up, t!("handle-add-replica", name), replicas + 1);
        [fewer.unless((replicas == 0).then_some(t!("handle-no-replicas"))), more]
    }

    /// Creates a handle that sends a JSON patch, which can replace a map or one entry of a list.
    pub fn json_patch(self, kind: HandleKind, label: String, body: &str) -> Handle {
        let words = ["patch", self.resource, &self.key.name, "--type=json", "-p", body];
        self.handle(kind, label, &words)
    }

    /// Creates a handle that sets a label. `current` is its value now, if the object has the key.
    /// The handle's target is the key.
    pub fn add_label(self, key: &str, value: &str, current: Option<&str>) -> Handle {
        let pair = format!("{key}={value}");
        let mut words = vec!["label", self.resource, &self.key.name, &pair];
        if current.is_some() {
            words.push("--overwrite");
        }

        let label = t!("handle-add-label", label = pair, name = self.key.name);
        self.handle(HandleKind::AddLabel, label, &words).on(key)
    }

    /// Creates a handle that removes a label. The handle's target is the key.
    pub fn remove_label(self, key: &str) -> Handle {
        let label = t!("handle-remove-label", key, name = self.key.name);
        let words = ["label", self.resource, &self.key.name, &format!("{key}-")];
        self.handle(HandleKind::RemoveLabel, label, &words).on(key)
    }
}
