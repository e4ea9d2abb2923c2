//! `minikube addons`, for the add-ons that Orrery has.

use api::Kind as _;
use api::apps::v1::Deployment;
use api::storage::v1::StorageClass;
use base::words::shell_quote;
use kubectl::failure::{Result, fail, not_simulated};
use kubectl::flags::Args;
use shell::ProgramAction;

use super::{ClusterToolCall, require_running};
use crate::ClusterAccess;
use crate::access::Addon;

const ADDONS: [(&str, Addon); 4] = [
    ("default-storageclass", Addon::Storage),
    ("ingress", Addon::Ingress),
    ("metrics-server", Addon::Metrics),
    ("storage-provisioner", Addon::Storage),
];

/// The note for each command that would install, remove or open the Dashboard.
pub(super) const NO_DASHBOARD: &str =
    "the Resources table of Orrery's web page stands in for the Kubernetes Dashboard";

impl Addon {
    /// Returns the namespace and name of its Deployment.
    fn deployment(self) -> Option<(&'static str, &'static str)> {
        match self {
            Addon::Ingress => Some(("ingress-nginx", "ingress-nginx-controller")),
            Addon::Metrics => Some(("kube-system", "metrics-server")),
            Addon::Storage => None,
        }
    }

    fn is_enabled(self, cluster: &dyn ClusterAccess) -> bool {
        let class = cluster.storage_class_name();
        let object = match self.deployment() {
            Some((namespace, name)) => cluster.get_object(Deployment::INFO, namespace, name),
            None => cluster.get_object(StorageClass::INFO, "", class),
        };
        object.is_some()
    }
}

/// Finds an add-on by minikube's name for it. Returns `None` for the Dashboard, which has no objects.
pub(super) fn find(name: &str) -> Result<Option<Addon>> {
    if name == "dashboard" {
        return Ok(None);
    }

    let Some((_, addon)) = ADDONS.iter().find(|(known, _)| *known == name) else {
        let names = ADDONS.map(|(name, _)| name).join(", ");
        return not_simulated(format!(
            "the add-on \"{name}\" is unknown or not simulated; Orrery has {names}"
        ));
    };
    Ok(Some(*addon))
}

pub(super) fn list(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    require_running(call, args)?;
    let profile = super::profile(call, args);

    let mut rows = String::from("ADDON NAME\tPROFILE\tSTATUS\n");
    for (name, addon) in ADDONS {
        let status = if addon.is_enabled(call.cluster) { "enabled" } else { "disabled" };
        rows += &format!("{name}\t{profile}\t{status}\n");
    }
    call.print_table(&rows)
}

pub(super) fn enable(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let (name, Some(addon)) = chosen(call, args)? else { return explain_dashboard(call) };

    let mut steps = Vec::new();
    if !addon.is_enabled(call.cluster) {
        let manifest = shell_quote(&call.cluster.addon_manifest(addon));
        steps.push(format!("printf %s {manifest} | kubectl apply -f - >/dev/null"));
    }
    if let Some((namespace, name)) = addon.deployment() {
        let status = format!("kubectl rollout status -n {namespace} deployment/{name}");
        steps.push(format!("{status} --timeout=3m >/dev/null"));
    }
    steps.push(format!("echo \"* The '{name}' addon is enabled\""));
    call.run_script(&steps.join(" && "))
}

pub(super) fn disable(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let (name, Some(addon)) = chosen(call, args)? else { return explain_dashboard(call) };
    let manifest = shell_quote(&call.cluster.addon_manifest(addon));
    call.run_script(&format!(
        "printf %s {manifest} | kubectl delete --ignore-not-found -f - >/dev/null && \
         echo \"* The '{name}' addon is disabled\""
    ))
}

fn explain_dashboard(call: &mut ClusterToolCall<'_, '_>) -> Result<ProgramAction> {
    call.note(&format!("{NO_DASHBOARD}, and needs no add-on"));
    call.print("")
}

fn chosen<'a>(call: &ClusterToolCall<'_, '_>, args: &'a Args) -> Result<(&'a str, Option<Addon>)> {
    require_running(call, args)?;
    let [name] = &args.words[..] else { return fail("specify one add-on") };
    Ok((name, find(name)?))
}
