//! The page's modules, and the marker of their entry points. `wasm-split` and `xtask` compile this
//! file too, so it must have no dependencies.

// Each of the three crates uses only a part.
#![allow(dead_code)]

/// A function that contains this constant plus a module's index is an entry point to that module.
pub const ENTRY_MARKER: u32 = 0x4465_6672;

/// Each module's name and that of its parent, which comes before it. Code that two modules share goes
/// to their lowest common ancestor. A diagram's module has the name that scene files use for it.
pub const MODULES: [(&str, &str); 31] = [
    ("bg", "bg"),
    ("playground", "bg"),
    ("scene", "bg"),
    ("futures", "scene"),
    ("shelf", "scene"),
    ("pod", "scene"),
    ("labels", "scene"),
    ("service", "labels"),
    ("deployment", "scene"),
    ("daemonset", "scene"),
    ("autoscaler", "scene"),
    ("ingress", "scene"),
    ("reach", "scene"),
    ("storage", "scene"),
    ("statefulset", "storage"),
    ("configmap", "scene"),
    ("job", "scene"),
    ("workload-cards", "scene"),
    ("namespace", "workload-cards"),
    ("application", "workload-cards"),
    ("rights", "scene"),
    ("shop", "scene"),
    ("inside-apiserver", "scene"),
    ("inside-etcd", "scene"),
    ("inside-controllers", "scene"),
    ("inside-scheduler", "scene"),
    ("inside-cloud", "scene"),
    ("inside-kubelet", "scene"),
    ("inside-kube-proxy", "scene"),
    ("request-path", "scene"),
    ("rest", "bg"),
];

/// The last module, which has all other code.
pub const REST: usize = MODULES.len() - 1;

/// Returns the index of a module, which must exist.
pub const fn index(name: &str) -> usize {
    let mut module = 0;
    while !MODULES[module].0.as_bytes().eq_ignore_ascii_case(name.as_bytes()) {
        module += 1;
    }
    module
}

/// Returns the modules that must be linked before this one, in ascending order.
pub fn needs(module: usize) -> Vec<usize> {
    if module == 0 || module == REST {
        return (0..module).collect();
    }

    let parent = index(MODULES[module].1);
    [needs(parent), vec![parent]].concat()
}
