//! Tests of the table of programs.

use super::*;

fn names() -> Vec<&'static str> {
    PROGRAMS.iter().flat_map(|program| program.names).copied().collect()
}

fn candidates(words: &[&str]) -> Vec<String> {
    choices(words).unwrap_or_default().into_iter().map(|(text, _)| text).collect()
}

fn check_reads_input(line: &str, expected: bool) {
    let words: Vec<String> = line.split(' ').map(String::from).collect();
    assert_eq!(reads_input(&words), expected, "{line}");
}

#[test]
fn every_name_is_in_one_row() {
    let names = names();
    for name in &names {
        assert_eq!(names.iter().filter(|other| *other == name).count(), 1, "{name}");
    }
}

#[test]
fn the_node_tools_are_those_that_containers_can_call() {
    let tools = PROGRAMS.iter().filter(|program| matches!(program.entry, Entry::NodeTool(_)));
    let names: Vec<&str> = tools.flat_map(|program| program.names).copied().collect();
    let callable = [
        &software::net::ip::NAMES[..],
        &runtime::node_tools::NAMES,
        &node_programs::PROCESS_TOOLS,
        &node_programs::USAGE_TOOLS,
        &node_programs::SOCKET_TOOLS,
    ];
    assert_eq!(names, callable.concat());
}

#[test]
fn program_names_are_completed() {
    let candidates = candidates(&[]);
    for name in
        "kubectl helm git node minikube kind docker ssh etcdctl problems vim grep".split(' ')
    {
        assert!(candidates.iter().any(|candidate| candidate == name), "{name}");
    }
    assert!(!candidates.iter().any(|candidate| candidate == "su"), "only nodes have it");
}

#[test]
fn a_row_supplies_its_subcommands() {
    assert!(candidates(&["helm"]).iter().any(|candidate| candidate == "install"));
    assert_eq!(choices(&["helm", "install"]), None);
    assert_eq!(choices(&["kubectl"]), None, "kubectl completes its own arguments");
}

#[test]
fn a_row_decides_whether_stdin_comes_first() {
    check_reads_input("kubectl apply -f -", true);
    check_reads_input("apply -f -", true);
    check_reads_input("kubectl get pods", false);
    check_reads_input("yq .kind", true);
    check_reads_input("yq .kind pod.yaml", false);
    check_reads_input("curl -d @- web", true);
}

#[test]
fn local_programs_are_the_clients_and_the_cluster_tools() {
    let local: Vec<&str> = names().into_iter().filter(|name| is_local_only(name)).collect();
    assert_eq!(local.join(" "), "kubectl k helm git docker podman minikube kind k3d");
}

#[test]
fn help_lists_the_rows_that_have_a_line() {
    let expected = "This terminal is connected to the simulated cluster. You can run:

  kubectl COMMAND   manage the cluster (alias: `k`)
  helm COMMAND      install and manage Helm charts
  curl URL          send an HTTP request from outside the cluster, or from a Pod for cluster-internal hosts
  git clone URL     get the files of a GitHub repository or an archive
  node FILE         run a Node.js program (also `npm` and `yarn`)
  docker COMMAND    build, push and run images (also `podman`)
  minikube COMMAND  create and use a local cluster (also `kind` and `k3d`)
  problems          list what is failing in the cluster, and why
  clear             clear the screen
  cat, ls, grep, awk, sed, sort, jq, yq, openssl, watch, for, while, $( ), | and > as in any shell

";
    assert_eq!(builtins::help_text(), expected);
}
