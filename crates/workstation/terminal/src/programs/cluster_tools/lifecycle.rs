//! What all cluster tools do: create, delete, stop and start clusters and nodes, and keep the
//! kubeconfig in step.

use base::words::shell_quote;
use base::{Duration, Str};
use kubectl::failure::{Result, fail};
use kubectl::kubeconfig::{Access, Source};
use shell::ProgramAction;
use shell::files::join;

use super::ClusterToolCall;
use crate::access::{ClusterInfo, ClusterSpec};
use crate::workstation::node_mounts::with_stored_files;

/// How long a command waits for a cluster, which is enough for its nodes and DNS to become ready.
pub(super) const STARTUP: Duration = Duration::secs(15);
const NAME_LENGTH_MAX: usize = 40;

/// One of a tool's clusters, as its listings show it.
pub(super) struct Listed {
    pub name: Str,
    pub is_running: bool,
    /// The number of nodes, including the control plane's.
    pub nodes: usize,
}

impl ClusterToolCall<'_, '_> {
    /// Returns the tool's clusters, oldest first.
    pub(super) fn clusters(&self) -> Vec<Listed> {
        let mut clusters = Vec::new();
        for replaced in
            self.cluster.replaced_clusters().into_iter().filter(|other| other.is(self.tool))
        {
            clusters.push(Listed {
                name: replaced.name,
                is_running: false,
                nodes: replaced.workers + 1,
            });
        }

        let current = self.cluster.current_cluster();
        if current.is(self.tool) {
            let is_running = self.cluster.is_api_server_running();
            let nodes = self.cluster.node_names().len();
            clusters.push(Listed { name: current.name, is_running, nodes });
        }
        clusters
    }

    /// Finds one of the tool's clusters.
    pub(super) fn find(&self, name: &str) -> Result<ClusterInfo> {
        let found = self.own_clusters().into_iter().find(|cluster| cluster.name == name);
        found.map_or_else(|| fail(format!("there is no cluster named \"{name}\"")), Ok)
    }

    fn own_clusters(&self) -> Vec<ClusterInfo> {
        let mut clusters = self.cluster.replaced_clusters();
        clusters.push(self.cluster.current_cluster());
        clusters.retain(|cluster| cluster.is(self.tool));
        clusters
    }

    /// Returns whether the cluster that Orrery simulates is the tool's cluster of this name.
    pub(super) fn is_current(&self, name: &str) -> bool {
        let current = self.cluster.current_cluster();
        current.is(self.tool) && current.name == name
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
        let has_created = self.own_clusters().iter().any(|cluster| cluster.is_from_tool);
        if has_created || self.cluster.current_cluster().follows_deletion {
            self.require_current(name)?;
        }
        Ok(())
    }

    /// Like [`Self::require_addressed`], but also fails if the cluster is stopped.
    pub(super) fn require_usable(&self, name: &str) -> Result<()> {
        self.require_addressed(name)?;
        if !self.cluster.is_api_server_running() {
            return fail(format!("the cluster \"{name}\" is stopped"));
        }
        Ok(())
    }

    /// Returns the configuration of a new cluster with the tool's defaults.
    pub(super) fn new_spec(&self, name: &str) -> Result<ClusterSpec> {
        check_name(name)?;
        if self.find(name).is_ok_and(|cluster| cluster.is_from_tool) {
            return fail(format!("a cluster with the name \"{name}\" already exists"));
        }
        Ok(self.cluster.default_cluster_spec(self.tool, name))
    }

    /// Replaces the cluster, and selects the new one in the kubeconfig that `flag` or the
    /// environment names.
    pub(super) fn create(&mut self, spec: ClusterSpec, flag: Option<&str>) -> Result<()> {
        self.require_replaceable()?;
        self.select(&spec.access, flag)?;
        self.note_replacement();
        self.remove_node_containers();
        self.cluster.create_cluster(spec);
        Ok(())
    }

    /// Deletes a cluster. If that is the simulated one, the one before it comes back.
    fn delete(&mut self, name: &str, flag: Option<&str>) -> Result<()> {
        self.require_replaceable()?;
        let access = self.find(name)?.access;
        self.edit_kubeconfig(flag, |text| access.remove_from(text))?;

        if !self.is_current(name) {
            self.cluster.forget_cluster(self.tool, name);
            return Ok(());
        }

        let access = match self.cluster.replaced_clusters().pop() {
            Some(previous) => previous.access,
            None => {
                let access = Access::default();
                self.edit_kubeconfig(flag, |text| access.add_to(text, false))?;
                access
            }
        };
        self.note(&format!(
            "Orrery now runs an empty cluster for the context {0}: `kubectl config use-context {0}`",
            access.context
        ));
        self.remove_node_containers();
        self.cluster.delete_current_cluster();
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
        self.find(name)?;
        if self.is_current(name) {
            self.nodes().iter().for_each(|node| self.set_power(node, true));
            return Ok(());
        }

        self.note_replacement();
        self.remove_node_containers();
        self.cluster.restore_cluster(self.tool, name);
        Ok(())
    }

    /// Returns the simulated cluster's nodes, the control plane's first.
    pub(super) fn nodes(&self) -> Vec<Str> {
        let mut nodes = self.cluster.node_names();
        base::sort::by_key(&mut nodes, |node| self.cluster.node_ip(node));
        nodes
    }

    /// Returns a node of the simulated cluster, given its name.
    pub(super) fn node(&self, name: &str) -> Result<Str> {
        match self.cluster.has_node(name) {
            true => Ok(name.into()),
            false => fail(format!("there is no node named \"{name}\"")),
        }
    }

    /// Stops or starts a node. The API server goes with the control plane node.
    pub(super) fn set_power(&mut self, node: &Str, is_on: bool) {
        with_stored_files(self.cluster, self.files, |cluster| match is_on {
            true => cluster.start_machine(node),
            false => cluster.stop_machine(node),
        });
    }

    /// Adds a worker node with this name, or with the platform's next one.
    pub(super) fn add_node(&mut self, name: Option<Str>) -> Result<Str> {
        super::node_count(self.cluster.node_names().len() as i64 + 1, 1)?;

        let name = name.unwrap_or_else(|| self.cluster.next_node_name());
        if self.cluster.has_node(&name) {
            return fail(format!("a node named \"{name}\" already exists"));
        }
        self.cluster.add_machine(name.clone());
        Ok(name)
    }

    /// Removes a worker node and its Node object, then prints `message`.
    pub(super) fn delete_node(&mut self, node: &Str, message: &str) -> Result<ProgramAction> {
        if node == self.cluster.control_plane_host() {
            return fail("the control plane node can't be deleted; delete the cluster instead");
        }

        with_stored_files(self.cluster, self.files, |cluster| cluster.remove_machine(node));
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
        self.find(name)?.access.add_to("", true).or_else(fail)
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
        if self.cluster.is_cluster_fixed() {
            return fail("this lesson has its own cluster, which can't be replaced or deleted");
        }
        if self.files.root.is_some() {
            return fail("this shell is on a node; run `exit` first");
        }
        Ok(())
    }

    /// Removes what `docker run` has started on the nodes, before they are replaced.
    fn remove_node_containers(&mut self) {
        let now = self.cluster.now();
        if let Some(engine) = &mut self.cluster.workstation_mut().docker {
            engine.containers.remove_from_nodes(now);
        }
    }

    fn note_replacement(&mut self) {
        let context = self.cluster.current_cluster().access.context;
        self.note(&format!(
            "Orrery runs one cluster at a time, so the new one replaces the cluster \"{context}\""
        ));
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
