//! Tells where a container's network tools are BusyBox's, which have fewer options than the simulated ones.

use shell::Files;

use super::ContainerHost;

/// The options that the simulator accepts and BusyBox doesn't, by tool.
const MISSING_OPTIONS: [(&str, &[&str]); 2] = [
    ("ip", &["-br", "-brief", "-c", "-color", "-d", "-details"]),
    (
        "nc",
        &["-C", "-N", "-d", "-q", "--exec", "--listen", "--recv-only", "--send-only", "--sh-exec"],
    ),
];

impl ContainerHost<'_> {
    /// Returns whether the image's base system gets its tools from BusyBox.
    pub(super) fn has_busybox(&self) -> bool {
        images::bases::NAMES[self.set.system] != "debian"
    }

    /// Records an assumption if a command has an option that the image's real tool would reject.
    pub(super) fn assume_busybox_options(
        &mut self,
        name: &str,
        words: &[String],
        files: &Files<'_>,
    ) {
        let Some((_, options)) = MISSING_OPTIONS.iter().find(|(tool, _)| *tool == name) else {
            return;
        };
        let is_given = |option: &&&str| {
            // A value can follow a short option directly, as in `-q1`.
            words.iter().any(|word| word.trim_end_matches(|c: char| c.is_ascii_digit()) == **option)
        };
        let Some(option) = options.iter().find(is_given) else { return };

        // Other images may have installed the full tool.
        let is_stock = matches!(self.image_context.name.as_str(), "alpine" | "busybox");
        if is_stock && !files.own.contains_key(format!("usr/bin/{name}").as_str()) {
            let container = &self.image_context.container;
            let statement = format!(
                "The simulator accepts {name} {option} in container {container}. On a real cluster, BusyBox's \
                 {name} rejects that option."
            );
            self.assumed.push(statement.into());
        }
    }
}
