//! What all cluster tools do: create, delete, stop and start clusters and nodes, and keep the
//! kubeconfig in step.

use base::words::shell_quote;
use base::{Duration, Str};
use kubectl::failure::{Result, fail};
use kubectl::kubeconfig::{Access, Source};
use shell::ProgramAction;
use shell::files::join;

use super::Invocation;
use crate::engine::Event;
use crate::{Config, boot};

/// How long a command waits for a cluster, which is enough for its nodes and DNS to become ready.
pub(super) const STARTUP: Duration = Duration::secs(15);
const NAME_LENGTH_MAX: usize = 40;
/// The most clusters that are remembered besides the running one.
const REPLACED_MAX: usize = 16;

/// One of a tool's clusters, as its listings show it.
pub(super) struct Listed {
    pub name: Str,
    pub is_running: bool,
    /// The number of nodes, including the control plane's.
    pub nodes: usize,
}

impl Invocation<'_, '_> {
    /// Returns the tool's clusters, oldest first.
    pub(super) fn clusters(&self) -> Vec<Listed> {
        let cluster = &*self.cluster;
        let replaced = cluster.replaced.iter().map(|config| (config, false, config.nodes + 1));
        let all = replaced.chain([(&cluster.config, cluster.server_running, cluster.nodes.len())]);
        let own = all.filter(|(config, ..)| config.platform.is(self.tool));
        own.map(|(config, is_running, nodes)| Listed {
            name: config.platform.name.clone(),
            is_running,
            nodes,
        })
        .collect()
    }

    /// Returns the configuration of one of the tool's clusters.
    pub(super) fn find(&self, name: &str) -> Result<&Config> {
        let mut all = self.cluster.replaced.iter().chain([&self.cluster.config]);
        let found = all.find(|config| is_named(config, self.tool, name));
        found.map_or_else(|| fail(format!("there is no cluster named \"{name}\"")), Ok)
    }

    /// Returns whether the cluster that Orrery simulates is the tool's cluster of this name.
    pub(super) fn is_current(&self, name: &str) -> bool {
        is_named(&self.cluster.config, self.tool, name)
    }

    /// Fails unless the named cluster is the simulated one.
    pub(super) fn require_current(&self, name: &str) -> Result<()> {
        self.find(name)?;
        if !self.is_current(name) {
            return fail(format!("the cluster \"{name}\" isn't running"));
        }
        Ok(())
    }

    /// Fails unless a command for the named cluster may use the simulated one. A tool that hasn't
    /// created or deleted any uses whichever runs, so that a course works without its setup.
    pub(super) fn require_addressed(&self, name: &str) -> Result<()> {
        let mut all = self.cluster.replaced.iter().chain([&self.cluster.config]);
        let has_created =
            all.any(|config| config.platform.is(self.tool) && config.platform.is_from_tool);
        if has_created || self.cluster.config.platform.follows_deletion {
            self.require_current(name)?;
        }
        Ok(())
    }

    /// Like [`Self::require_addressed`], but also fails if the cluster is stopped.
    pub(super) fn require_usable(&self, name: &str) -> Result<()> {
        self.require_addressed(name)?;
        if !self.cluster.server_running {
            return fail(format!("the cluster \"{name}\" is stopped"));
        }
        Ok(())
    }

    /// Returns the configuration of a new cluster with the tool's defaults.
    pub(super) fn new_config(&self, name: &str) -> Result<Config> {
        check_name(name)?;
        if self.find(name).is_ok_and(|config| config.platform.is_from_tool) {
            return fail(format!("a cluster with the name \"{name}\" already exists"));
        }
        Ok(self.cluster.config.for_preset(self.preset(), name))
    }

    /// Replaces the cluster, and selects the new one in the kubeconfig that `flag` or the
    /// environment names.
    pub(super) fn create(&mut self, config: Config, flag: Option<&str>) -> Result<()> {
        self.require_replaceable()?;
        self.select(&config.platform.access, flag)?;
        self.switch_to(config);
        Ok(())
    }

    /// Deletes a cluster. If that is the simulated one, the one before it comes back.
    fn delete(&mut self, name: &str, flag: Option<&str>) -> Result<()> {
        self.require_replaceable()?;
        let access = self.find(name)?.platform.access.clone();
        self.edit_kubeconfig(flag, |text| access.remove_from(text))?;

        if !self.is_current(name) {
            let tool = self.tool;
            self.cluster.replaced.retain(|config| !is_named(config, tool, name));
            return Ok(());
        }

        let previous = self.cluster.replaced.pop();
        let is_new = previous.is_none();
        let mut previous = previous.unwrap_or_else(|| self.cluster.config.for_next_cluster());
        previous.platform.follows_deletion = true;
        let access = previous.platform.access.clone();
        if is_new {
            self.edit_kubeconfig(flag, |text| access.add_to(text, false))?;
        }
        self.note(&format!(
            "Orrery now runs an empty cluster for the context {0}: `kubectl config use-context {0}`",
            access.context
        ));
        self.schedule(previous);
        Ok(())
    }

    /// Deletes clusters, and ignores names that none has. Returns the names of the deleted ones.
    pub(super) fn delete_all(&mut self, names: &[Str], flag: Option<&str>) -> Result<Vec<Str>> {
        // The simulated cluster goes last, so that no deleted one takes its place.
        let known = self.clusters().into_iter().map(|cluster| cluster.name);
        let deleted: Vec<Str> = known.filter(|name| names.contains(name)).collect();
        deleted.iter().try_for_each(|name| self.delete(name, flag))?;
        Ok(deleted)
    }

    /// Ends a command that has deleted clusters, once the one that takes their place is ready.
    pub(super) fn print_deleted(&mut self, text: String) -> Result<ProgramAction> {
        self.print_after(STARTUP, text)
    }

    /// Powers off a cluster's nodes. Its objects stay.
    pub(super) fn stop(&mut self, name: &str) -> Result<()> {
        self.find(name)?;
        if self.is_current(name) {
            self.nodes().iter().for_each(|node| self.set_power(node, false));
        }
        Ok(())
    }

    /// Starts a stopped cluster, or brings back one that was replaced.
    pub(super) fn start(&mut self, name: &str) -> Result<()> {
        let config = self.find(name)?.clone();
        if self.is_current(name) {
            self.nodes().iter().for_each(|node| self.set_power(node, true));
            return Ok(());
        }

        self.switch_to(config);
        Ok(())
    }

    /// Returns the simulated cluster's nodes, the control plane's first.
    pub(super) fn nodes(&self) -> Vec<Str> {
        let mut nodes: Vec<Str> = self.cluster.nodes.names().cloned().collect();
        base::sort::by_key(&mut nodes, |node| self.cluster.node_address(node));
        nodes
    }

    /// Returns a node of the simulated cluster, given its name.
    pub(super) fn node(&self, name: &str) -> Result<Str> {
        match self.cluster.nodes.contains(name) {
            true => Ok(name.into()),
            false => fail(format!("there is no node named \"{name}\"")),
        }
    }

    /// Stops or starts a node. The API server goes with the control plane node.
    pub(super) fn set_power(&mut self, node: &Str, is_on: bool) {
        self.cluster.with_stored_files(self.files, |cluster| {
            if node == cluster.control_plane() {
                cluster.server_running = is_on;
            }
            match is_on {
                true => cluster.power_on(node),
                false => cluster.power_off(node),
            }
        });
    }

    /// Adds a worker node with this name, or with the platform's next one.
    pub(super) fn add_node(&mut self, name: Option<Str>) -> Result<Str> {
        super::node_count(self.cluster.nodes.len() as i64 + 1, 1)?;
        let is_free =
            |number: &usize| self.cluster.fabric.node_at(boot::node_ip(*number)).is_none();
        let number = (1..).find(is_free).expect("an address is free");

        let name = name.unwrap_or_else(|| self.cluster.config.node_name(number));
        if self.cluster.nodes.contains(&name) {
            return fail(format!("a node named \"{name}\" already exists"));
        }
        self.cluster.start_node(number, name.clone(), Str::new());
        Ok(name)
    }

    /// Removes a worker node and its Node object, then prints `message`.
    pub(super) fn delete_node(&mut self, node: &Str, message: &str) -> Result<ProgramAction> {
        if node == self.cluster.control_plane() {
            return fail("the control plane node can't be deleted; delete the cluster instead");
        }

        self.cluster.with_stored_files(self.files, |cluster| cluster.machine_gone(node));
        let node = shell_quote(node);
        let message = shell_quote(message);
        self.run_script(&format!(
            "kubectl delete node {node} --ignore-not-found >/dev/null && echo {message}"
        ))
    }

    /// Adds a cluster's entries to the kubeconfig, and makes its context the current one.
    pub(super) fn select(&mut self, access: &Access, flag: Option<&str>) -> Result<()> {
        self.edit_kubeconfig(flag, |text| access.add_to(text, true))
    }

    /// Returns a kubeconfig for one cluster only.
    pub(super) fn kubeconfig_of(&self, name: &str) -> Result<String> {
        self.find(name)?.platform.access.add_to("", true).or_else(fail)
    }

    /// Returns the absolute path of the kubeconfig that `flag` or the environment names.
    pub(super) fn kubeconfig_path(&self, flag: Option<&str>) -> String {
        let source = Source::new(flag, self.variable("KUBECONFIG").as_deref());
        join(&self.ask.process.cwd, source.first())
    }

    fn edit_kubeconfig(
        &mut self,
        flag: Option<&str>,
        edit: impl FnOnce(&str) -> std::result::Result<String, String>,
    ) -> Result<()> {
        let path = self.kubeconfig_path(flag);
        let text = edit(&self.files.read(&path).unwrap_or_default());
        let written = text.and_then(|text| {
            for (end, _) in path.match_indices('/').skip(1) {
                // If a directory can't be created, writing the file reports that.
                let _ = self.files.make(&path[..end], shell::files::Kind::Dir, 0o755);
            }
            self.files.write(&path, &text, false).map_err(String::from)
        });
        written.or_else(|why| fail(format!("failed to update {path}: {why}")))
    }

    fn require_replaceable(&self) -> Result<()> {
        if self.cluster.config.is_fixed {
            return fail("this lesson has its own cluster, which can't be replaced or deleted");
        }
        if self.files.root.is_some() {
            return fail("this shell is on a node; run `exit` first");
        }
        Ok(())
    }

    /// Replaces the simulated cluster with one of the tool's, and remembers it unless it has the
    /// same name.
    fn switch_to(&mut self, config: Config) {
        let current = self.cluster.config.clone();
        self.note(&format!(
            "Orrery runs one cluster at a time, so this one replaces that of the context {}",
            current.platform.access.context
        ));

        let tool = self.tool;
        let replaced = &mut self.cluster.replaced;
        replaced.push(current);
        replaced.retain(|other| !is_named(other, tool, &config.platform.name));
        if replaced.len() > REPLACED_MAX {
            replaced.remove(0);
        }
        self.schedule(config);
    }

    /// Has the cluster replaced once the shells have blocked, since they use its nodes' files.
    fn schedule(&mut self, config: Config) {
        self.cluster.queue.schedule(self.cluster.now, Event::Replace(Box::new(config)));
    }
}

/// Checks that a name can be part of a node's.
pub(super) fn check_name(name: &str) -> Result<()> {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let is_valid = (1..=NAME_LENGTH_MAX).contains(&name.len())
        && name.chars().all(is_allowed)
        && name.trim_matches('-') == name;
    if !is_valid {
        return fail(format!(
            "invalid name \"{name}\"; use up to {NAME_LENGTH_MAX} lowercase letters, digits and dashes"
        ));
    }
    Ok(())
}

fn is_named(config: &Config, tool: &str, name: &str) -> bool {
    config.platform.is(tool) && config.platform.name == name
}
