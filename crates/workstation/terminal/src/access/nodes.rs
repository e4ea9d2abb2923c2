//! Access to the nodes: their power, their files and their container runtime.

use std::sync::Arc;

use base::Str;
use network::IpAddr;
use runtime::log::Log;
use runtime::machine::{NodeProcess, NodeUsage, Signal};
use runtime::{Image, ImageRegistry, Machine, Reference};
use shell::files::Tree;

/// The nodes as machines, which don't depend on the API server or on their Node objects.
pub trait NodeAccess {
    /// Returns the names of the nodes, in alphabetical order.
    fn node_names(&self) -> Vec<Str>;

    /// Returns whether a node exists.
    fn has_node(&self, node: &str) -> bool;

    /// Returns the name of the control plane's host, which may not be a node.
    fn control_plane_host(&self) -> &Str;

    /// Returns whether the control plane runs as static Pods on that host.
    fn has_static_control_plane(&self) -> bool;

    /// Returns a node's internal IP address.
    fn node_ip(&self, node: &str) -> Option<IpAddr>;

    /// Returns the node that has an internal or external IP address.
    fn node_with_ip(&self, ip: IpAddr) -> Option<Str>;

    /// Returns whether a node is powered on.
    fn has_power(&self, node: &str) -> bool;

    /// Returns whether a node is partitioned from the network.
    fn is_partitioned(&self, node: &str) -> bool;

    /// Starts a node, and with the control plane node the API server.
    fn start_machine(&mut self, node: &Str);

    /// Stops a node, and with the control plane node the API server.
    fn stop_machine(&mut self, node: &Str);

    /// Returns the platform's name for the next worker node.
    fn next_node_name(&self) -> Str;

    /// Adds a worker node. No node may have the name yet.
    fn add_machine(&mut self, node: Str);

    /// Removes a node, but not its Node object.
    fn remove_machine(&mut self, node: &Str);

    /// Returns a node's filesystem.
    fn node_files(&self, node: &str) -> Option<Arc<Tree>>;

    /// Replaces a node's filesystem, and lets its kubelet react.
    fn set_node_files(&mut self, node: &str, files: Arc<Tree>);

    /// Adds the files that follow from a node's state to a copy of its filesystem.
    fn add_derived_files(&self, node: &str, files: &mut Arc<Tree>);

    /// Returns how many bytes a node's files can take, with the derived ones.
    fn node_disk_room(&self, node: &str) -> Option<u64>;

    /// Returns a node's capacity and usage, as its kubelet measures them.
    fn node_usage(&self, node: &str) -> Option<NodeUsage>;

    /// Returns the processes of a node's services and Pods, ordered by PID.
    fn node_processes(&self, node: &str) -> Vec<NodeProcess>;

    /// Sends a signal to one of those processes. Returns `false` if its effect isn't simulated.
    fn signal_process(&mut self, node: &Str, process: &NodeProcess, signal: Signal) -> bool;

    /// Brings a node's containers up to the present, which they fall behind while its kubelet is stopped.
    fn catch_up_containers(&mut self, node: &str);

    /// Returns a container's log with the lines of the component that it stands for, if any.
    fn complete_log(&self, log: &Log) -> Log;

    /// Returns the IPv4 rules in effect on a node, as `iptables-save` prints them.
    fn iptables_rules(&self, node: &str) -> Option<String>;

    /// Returns a node's container runtime.
    fn container_runtime(&self, node: &str) -> Option<&Machine>;

    /// Returns the version of that runtime, as a Node's status has it.
    fn container_runtime_version(&self, node: &str) -> Option<&str>;

    /// Ends a container with an exit code.
    fn stop_container(&mut self, node: &str, pod: &api::Key, container: &str, exit_code: i32);

    /// Puts an image on a node. Without `image`, the node assumes that it has one of that name.
    fn load_image(&mut self, node: &str, name: &Reference, image: Option<&Arc<Image>>);

    /// Removes an image from a node.
    fn remove_image(&mut self, node: &str, name: &Reference);

    /// Returns the images that the nodes can pull.
    fn image_registry(&self) -> &Arc<ImageRegistry>;

    /// Lets the nodes pull what the user's container engine has pushed.
    fn publish_images(&mut self, engine: &mut docker::Engine);
}
