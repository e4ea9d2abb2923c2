//! Replaces placeholders with the names of the cluster's Pods, nodes and namespace.

use i18n::t;

use super::{Line, Student, replace_word};
use crate::check::player::Player;
use crate::commands::{self, Interaction};
use crate::files::is_among;

impl Student {
    /// Replaces a command's placeholders, if all of them stand for a Pod, a node or a namespace.
    pub fn fill_in(&mut self, command: &str, player: &mut Player) -> Option<Line> {
        let mut text = command.split(" # ").next().filter(|_| !command.contains('\n'))?.to_owned();
        for name in commands::named_placeholders(command) {
            text = text.replace(
                &format!("<{name}>"),
                &format!("<{}>", name.replace([' ', '/', ':'], "-")),
            );
        }

        // A real Pod's name looks like a placeholder too, so the interaction is that of a plain name.
        let written = text.clone();
        let mut plain = text.clone();
        let mut notes = Vec::new();
        let words = written.split([' ', '=', '/', ':', '"', '\'', '(', ')']);
        let mut blanks: Vec<&str> = words
            .filter(|word| commands::has_placeholder(&format!("kubectl get {word}")))
            .collect();

        // The namespace says where to look for a Pod.
        base::sort::by_key(&mut blanks, |blank| !is_namespace(blank));
        for blank in blanks {
            let value = value_for(blank, &text, player)?;
            text = replace_word(&text, blank, &value);
            plain = replace_word(&plain, blank, "a");
            notes.push(t!("course-check-filled-in", placeholder = blank, value));
        }

        let interaction = commands::interaction(&plain);
        if notes.is_empty() || interaction == Some(Interaction::Placeholder) {
            return None;
        }

        self.notes.extend(notes);
        Some(Line { text, interaction })
    }

    /// Replaces the placeholders for the student's own namespace in a command or a file.
    pub fn fill_in_namespace(&mut self, text: &str, player: &mut Player) -> String {
        let mut filled = text.to_owned();
        for name in commands::named_placeholders(text) {
            let placeholder = format!("<{name}>");
            if is_namespace(&placeholder) {
                let value = player.namespace();
                filled = filled.replace(&placeholder, &value);
                self.notes.push(t!("course-check-filled-in", placeholder, value));
            }
        }
        filled
    }

    /// Puts one of the cluster's nodes in the place of one of the author's.
    pub(super) fn replace_node(
        &mut self,
        command: &str,
        name: &str,
        player: &mut Player,
    ) -> Option<String> {
        let value = node_for(name, player).filter(|node| node != name && command.contains(name))?;
        self.notes.push(t!("course-check-filled-in", placeholder = name, value));
        Some(replace_word(command, name, &value))
    }
}

/// Returns whether an object's name is a placeholder that a manifest still has.
pub(in crate::check) fn is_blank(name: &str) -> bool {
    name.contains(['<', '$', '{'])
}

/// Returns what a student would write for a placeholder, if the cluster shows it.
fn value_for(blank: &str, command: &str, player: &mut Player) -> Option<String> {
    let lowercase = blank.to_lowercase();
    let parts: Vec<&str> = lowercase.split(|c: char| !c.is_alphabetic()).collect();
    let has = |list: &str| parts.iter().any(|part| is_among(part, list));

    if has("ip port nodeport address url label file container") {
        return None;
    } else if is_namespace(blank) {
        return Some(player.namespace());
    } else if has("node nodename worker") && !has("pod") && !blank.contains("-<") {
        return node_for(&lowercase, player);
    }

    let words = commands::words(command);
    let namespace = words.iter().skip_while(|word| !is_among(word, "-n --namespace")).nth(1);
    let scope = namespace.map(|name| format!("-n {name}")).unwrap_or_default();
    let mut pods = player.names(&format!("pods {scope} --sort-by=.metadata.creationTimestamp"));
    pods.retain(|pod| !command.contains(pod.as_str()));

    // `web-5d9c7-xxxxx` and `<web-pod>` both say which Pod they mean.
    let is_generated =
        |pod: &&String| pod.rsplit('-').next().is_some_and(commands::is_random_suffix);
    let shared_parts = |pod: &&String| pod.split('-').filter(|part| parts.contains(part)).count();
    let pod = pods.iter().max_by_key(|pod| (shared_parts(pod), is_generated(pod)))?;

    let is_meant = has("pod podname") || !blank.starts_with('<') && shared_parts(&pod) > 0;
    is_meant.then(|| pod.clone())
}

/// Returns the node that corresponds to a name such as `worker-2` or `master`.
fn node_for(name: &str, player: &mut Player) -> Option<String> {
    let has = |list: &str| list.split(' ').any(|word| name.contains(word));
    let is_control_plane = has("control master");
    if !is_control_plane && !has("node worker minikube") {
        return None;
    }

    let negation = if is_control_plane { "" } else { "!" };
    let mut nodes =
        player.names(&format!("nodes -l '{negation}node-role.kubernetes.io/control-plane'"));
    if nodes.is_empty() {
        nodes = player.names("nodes");
    }

    let number = name.chars().rev().find_map(|c| c.to_digit(10)).unwrap_or(1) as usize;
    nodes.get(number.saturating_sub(1)).or(nodes.last()).cloned()
}

fn is_namespace(blank: &str) -> bool {
    let blank = blank.to_lowercase();
    blank.contains("namespace") || blank == "<ns>"
}
