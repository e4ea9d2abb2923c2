//! The PodSecurity admission plugin, which applies the Pod Security Standard named in a namespace's
//! labels.
//!
//! Supports the `privileged`, `baseline` and `restricted` levels in the `enforce` and `warn` modes.
//!
//! Known deviations:
//! - Every version label means the latest standard, and audit annotations are not recorded.
//! - The SELinux and Windows host process checks are missing.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::*;
use api::object::{Kind, Object};
use api::wire::WatchSpec;
use base::Str;

use crate::ApiServer;
use crate::errors::{self, Refusal};

const PREFIX: &str = "pod-security.kubernetes.io/";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    Privileged,
    Baseline,
    Restricted,
}

/// Rejects Pods that violate the `enforce` level. Returns the warnings for the `warn` level.
pub(super) fn validate(server: &ApiServer, object: &Object) -> Result<Vec<String>, Refusal> {
    let Some(namespace) = server.namespace(object.namespace()) else { return Ok(Vec::new()) };
    let labels = &namespace.metadata.labels;
    if !labels.iter().any(|(label, _)| label.starts_with(PREFIX)) {
        return Ok(Vec::new());
    }
    let asked = |mode: &str| {
        let version = labels.text(&format!("{PREFIX}{mode}-version")).unwrap_or("latest");
        let level = match labels.text(&format!("{PREFIX}{mode}")) {
            Some("restricted") => Level::Restricted,
            Some("baseline") => Level::Baseline,
            _ => Level::Privileged,
        };
        (level, version.to_string())
    };
    let (enforce, warn) = (asked("enforce"), asked("warn"));
    if enforce.0 == Level::Privileged && warn.0 == Level::Privileged {
        return Ok(Vec::new());
    }
    let Some(spec) = spec_of(object) else { return Ok(Vec::new()) };
    let text = |(level, version): &(Level, String)| -> Option<String> {
        let wrong = violations(spec, *level);
        let name = if *level == Level::Restricted { "restricted" } else { "baseline" };
        (!wrong.is_empty())
            .then(|| format!("violate PodSecurity \"{name}:{version}\": {}", wrong.join(", ")))
    };
    if object.get::<Pod>().is_some()
        && let Some(text) = text(&enforce)
    {
        let text = text.replacen("violate", "violates", 1);
        return Err(errors::forbidden(Pod::INFO, object.name(), &text));
    }
    // Pod templates are never rejected, so violations of the enforced level become warnings.
    Ok(text(&warn).map(|text| format!("would {text}")).into_iter().collect())
}

/// The limits on how many Pods in a namespace are checked and how many violations are reported.
const PODS_MAX: usize = 3_000;
const REASONS_MAX: usize = 10;

/// Returns warnings for existing Pods that violate a namespace's new level.
pub(super) fn of_namespace(server: &ApiServer, old: &Namespace, new: &Namespace) -> Vec<String> {
    let asked = |namespace: &Namespace, end: &str| {
        namespace.metadata.labels.text(&format!("{PREFIX}enforce{end}")).unwrap_or("").to_string()
    };
    let (name, version) = (asked(new, ""), asked(new, "-version"));
    let level = match name.as_str() {
        "restricted" => Level::Restricted,
        "baseline" => Level::Baseline,
        _ => return Vec::new(),
    };
    if (asked(old, ""), asked(old, "-version")) == (name.clone(), version.clone()) {
        return Vec::new();
    }
    let namespace = &new.metadata.name;
    let selected = WatchSpec { namespace: namespace.clone(), ..WatchSpec::all(Pod::INFO) };
    let pods = server.list(&selected).unwrap_or_default().items;
    let mut reasons: Vec<(String, Vec<Str>)> = Vec::new();
    for object in pods.iter().take(PODS_MAX) {
        let Some(pod) = object.get::<Pod>() else { continue };
        let wrong = violations(&pod.spec, level);
        if wrong.is_empty() {
            continue;
        }
        let short: Vec<&str> =
            wrong.iter().map(|text| text.split(" (").next().unwrap_or(text)).collect();
        let short = short.join(", ");
        match reasons.iter_mut().find(|(known, _)| *known == short) {
            Some((_, names)) => names.push(object.name().clone()),
            None => reasons.push((short, vec![object.name().clone()])),
        }
    }
    if reasons.is_empty() {
        return Vec::new();
    }
    let version = if version.is_empty() { "latest" } else { &version };
    let head = format!(
        "existing pods in namespace {:?} violate the new PodSecurity enforce level \"{name}:{version}\"",
        namespace.as_str()
    );
    let told = reasons.into_iter().take(REASONS_MAX).map(|(why, names)| match names.len() {
        1 => format!("{}: {why}", names[0]),
        2 => format!("{} (and 1 other pod): {why}", names[0]),
        many => format!("{} (and {} other pods): {why}", names[0], many - 1),
    });
    [head].into_iter().chain(told).collect()
}

/// Returns whether a Pod update is significant enough to check again, such as a new image.
pub(super) fn matters(old: &Object, new: &Object) -> bool {
    let (Some(old), Some(new)) = (old.get::<Pod>(), new.get::<Pod>()) else { return false };
    let images = |spec: &PodSpec| {
        let selected =
            spec.init_containers.iter().chain(&spec.containers).map(|one| one.image.clone());
        selected
            .chain(spec.ephemeral_containers.iter().map(|one| one.image.clone()))
            .collect::<Vec<_>>()
    };
    let is_shared = std::ptr::eq::<PodSpec>(&*old.spec, &*new.spec);
    !is_shared && images(&old.spec) != images(&new.spec)
}

fn spec_of(object: &Object) -> Option<&PodSpec> {
    if let Some(pod) = object.get::<Pod>() {
        return Some(&pod.spec);
    }
    let template = object
        .get::<Deployment>()
        .map(|o| &o.spec.template)
        .or_else(|| object.get::<ReplicaSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<StatefulSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<DaemonSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<Job>().map(|o| &o.spec.template))
        .or_else(|| object.get::<CronJob>().map(|o| &o.spec.job_template.spec.template))
        .or_else(|| object.get::<ReplicationController>().map(|o| &o.spec.template))?;
    Some(&template.spec)
}

/// The security settings of a regular, init or ephemeral container.
struct ContainerSecurity<'a> {
    name: &'a Str,
    context: Option<&'a SecurityContext>,
    ports: &'a [ContainerPort],
}

fn parts(spec: &PodSpec) -> Vec<ContainerSecurity<'_>> {
    let mut parts = Vec::new();
    for container in spec.init_containers.iter().chain(&spec.containers) {
        parts.push(ContainerSecurity {
            name: &container.name,
            context: container.security_context.as_deref(),
            ports: &container.ports,
        });
    }
    for container in &spec.ephemeral_containers {
        parts.push(ContainerSecurity {
            name: &container.name,
            context: container.security_context.as_deref(),
            ports: &container.ports,
        });
    }
    parts
}

/// Returns the violations, ordered by check name.
fn violations(spec: &PodSpec, level: Level) -> Vec<String> {
    if level == Level::Privileged {
        return Vec::new();
    }
    let parts = parts(spec);
    let restricted = level == Level::Restricted;
    let checks = [
        restricted.then(|| escalation(&parts)).flatten(),
        if restricted { capabilities_restricted(&parts) } else { capabilities(&parts) },
        host_namespaces(spec),
        (!restricted).then(|| host_paths(spec)).flatten(),
        host_ports(&parts),
        privileged(&parts),
        proc_mount(&parts),
        restricted.then(|| volumes(spec)).flatten(),
        restricted.then(|| non_root(spec, &parts)).flatten(),
        restricted.then(|| root_user(spec, &parts)).flatten(),
        if restricted { seccomp_restricted(spec, &parts) } else { seccomp(spec, &parts) },
        sysctls(spec),
    ];
    checks.into_iter().flatten().collect()
}

/// Formats the containers that match `bad` as `container "a"` or `containers "a", "b"`.
fn named(
    parts: &[ContainerSecurity<'_>],
    bad: impl Fn(&ContainerSecurity<'_>) -> bool,
) -> Option<String> {
    let names: Vec<String> = parts
        .iter()
        .filter(|part| bad(part))
        .map(|part| format!("{:?}", part.name.as_str()))
        .collect();
    match names.as_slice() {
        [] => None,
        [one] => Some(format!("container {one}")),
        many => Some(format!("containers {}", many.join(", "))),
    }
}

fn quoted(mut texts: Vec<String>) -> String {
    base::sort::naturally(&mut texts);
    texts.dedup();
    texts.iter().map(|text| format!("{text:?}")).collect::<Vec<_>>().join(", ")
}

fn escalation(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let bad = |part: &ContainerSecurity<'_>| {
        part.context.and_then(|context| context.allow_privilege_escalation) != Some(false)
    };
    let who = named(parts, bad)?;
    Some(format!(
        "allowPrivilegeEscalation != false ({who} must set securityContext.allowPrivilegeEscalation=false)"
    ))
}

fn added<'a>(part: &'a ContainerSecurity<'_>) -> impl Iterator<Item = &'a Str> {
    let capabilities = part.context.and_then(|context| context.capabilities.as_deref());
    capabilities.into_iter().flat_map(|capabilities| capabilities.add.iter())
}

fn capabilities_restricted(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let keeps = |part: &ContainerSecurity<'_>| {
        let capabilities = part.context.and_then(|context| context.capabilities.as_deref());
        !capabilities.is_some_and(|c| c.drop.iter().any(|name| name == "ALL"))
    };
    let adds = |part: &ContainerSecurity<'_>| added(part).any(|name| name != "NET_BIND_SERVICE");
    let mut texts = Vec::new();
    if let Some(who) = named(parts, keeps) {
        texts.push(format!("{who} must set securityContext.capabilities.drop=[\"ALL\"]"));
    }
    if let Some(who) = named(parts, adds) {
        let names = parts.iter().flat_map(added).filter(|name| *name != "NET_BIND_SERVICE");
        let names = quoted(names.map(Str::to_string).collect());
        texts.push(format!("{who} must not include {names} in securityContext.capabilities.add"));
    }
    (!texts.is_empty()).then(|| format!("unrestricted capabilities ({})", texts.join("; ")))
}

const DEFAULT_CAPABILITIES: &[&str] = &[
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];

fn capabilities(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let odd = |name: &&Str| !DEFAULT_CAPABILITIES.contains(&name.as_str());
    let who = named(parts, |part| added(part).any(|name| odd(&name)))?;
    let names = quoted(parts.iter().flat_map(added).filter(odd).map(Str::to_string).collect());
    Some(format!(
        "non-default capabilities ({who} must not include {names} in securityContext.capabilities.add)"
    ))
}

fn host_namespaces(spec: &PodSpec) -> Option<String> {
    let all = [
        (spec.host_network, "hostNetwork=true"),
        (spec.host_pid, "hostPID=true"),
        (spec.host_ipc, "hostIPC=true"),
    ];
    let texts: Vec<&str> = all.into_iter().filter(|(set, _)| *set).map(|(_, text)| text).collect();
    (!texts.is_empty()).then(|| format!("host namespaces ({})", texts.join(", ")))
}

fn host_paths(spec: &PodSpec) -> Option<String> {
    let names: Vec<String> = spec
        .volumes
        .iter()
        .filter(|volume| volume.host_path.is_some())
        .map(|volume| format!("{:?}", volume.name.as_str()))
        .collect();
    match names.as_slice() {
        [] => None,
        [one] => Some(format!("hostPath volumes (volume {one})")),
        many => Some(format!("hostPath volumes (volumes {})", many.join(", "))),
    }
}

fn host_ports(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let uses = |part: &ContainerSecurity<'_>| part.ports.iter().any(|port| port.host_port != 0);
    let who = named(parts, uses)?;
    let ports = parts.iter().flat_map(|part| part.ports).filter(|port| port.host_port != 0);
    let mut ports: Vec<String> = ports.map(|port| port.host_port.to_string()).collect();
    base::sort::naturally(&mut ports);
    ports.dedup();
    let verb = if who.starts_with("containers") { "use" } else { "uses" };
    let noun = if ports.len() == 1 { "hostPort" } else { "hostPorts" };
    Some(format!("hostPort ({who} {verb} {noun} {})", ports.join(", ")))
}

fn privileged(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let bad = |part: &ContainerSecurity<'_>| part.context.and_then(|c| c.privileged) == Some(true);
    let who = named(parts, bad)?;
    Some(format!("privileged ({who} must not set securityContext.privileged=true)"))
}

fn proc_mount(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let mount = |part: &ContainerSecurity<'_>| -> String {
        part.context.and_then(|c| c.proc_mount.as_deref()).unwrap_or("Default").to_string()
    };
    let who = named(parts, |part| mount(part) != "Default")?;
    let kinds = quoted(parts.iter().map(mount).filter(|kind| kind != "Default").collect());
    Some(format!("procMount ({who} must not set securityContext.procMount to {kinds})"))
}

fn volumes(spec: &PodSpec) -> Option<String> {
    let mut names = Vec::new();
    let mut types = Vec::new();
    for volume in &spec.volumes {
        let json = api::Value::to_json(volume);
        let source = json.fields().iter().find(|(key, _)| key != "name");
        let Some((source, _)) = source else { continue };
        let allowed = matches!(
            source.as_str(),
            "configMap"
                | "csi"
                | "downwardAPI"
                | "emptyDir"
                | "ephemeral"
                | "image"
                | "persistentVolumeClaim"
                | "projected"
                | "secret"
        );
        if !allowed {
            names.push(format!("{:?}", volume.name.as_str()));
            types.push(source.to_string());
        }
    }
    let (noun, verb) = if names.len() == 1 { ("volume", "uses") } else { ("volumes", "use") };
    let many = if types.len() == 1 { "type" } else { "types" };
    (!names.is_empty()).then(|| {
        format!(
            "restricted volume types ({noun} {} {verb} restricted volume {many} {})",
            names.join(", "),
            quoted(types)
        )
    })
}

fn non_root(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let whole = spec.security_context.as_deref().and_then(|context| context.run_as_non_root);
    let selected =
        |part: &ContainerSecurity<'_>| part.context.and_then(|context| context.run_as_non_root);
    let mut texts = Vec::new();
    if whole == Some(false) {
        texts.push("pod must not set securityContext.runAsNonRoot=false".to_string());
    }
    if let Some(who) = named(parts, |part| selected(part) == Some(false)) {
        texts.push(format!("{who} must not set securityContext.runAsNonRoot=false"));
    }
    if texts.is_empty()
        && whole.is_none()
        && let Some(who) = named(parts, |part| selected(part).is_none())
    {
        texts.push(format!("pod or {who} must set securityContext.runAsNonRoot=true"));
    }
    (!texts.is_empty()).then(|| format!("runAsNonRoot != true ({})", texts.join(" and ")))
}

fn root_user(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let mut texts = Vec::new();
    if spec.security_context.as_deref().and_then(|context| context.run_as_user) == Some(0) {
        texts.push("pod must not set runAsUser=0".to_string());
    }
    let bad = |part: &ContainerSecurity<'_>| {
        part.context.and_then(|context| context.run_as_user) == Some(0)
    };
    if let Some(who) = named(parts, bad) {
        texts.push(format!("{who} must not set runAsUser=0"));
    }
    (!texts.is_empty()).then(|| format!("runAsUser=0 ({})", texts.join(" and ")))
}

fn profile(profile: Option<&SeccompProfile>) -> Option<String> {
    profile.map(|profile| profile.type_.to_string())
}

fn seccomp_restricted(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let whole = spec.security_context.as_deref();
    let whole = profile(whole.and_then(|context| context.seccomp_profile.as_deref()));
    let selected = |part: &ContainerSecurity<'_>| {
        profile(part.context.and_then(|context| context.seccomp_profile.as_deref()))
    };
    let good = |kind: &str| matches!(kind, "RuntimeDefault" | "Localhost");
    let mut texts = Vec::new();
    if let Some(kind) = whole.as_deref().filter(|kind| !good(kind)) {
        texts.push(format!("pod must not set securityContext.seccompProfile.type to {kind:?}"));
    }
    if let Some(who) = named(parts, |part| selected(part).is_some_and(|kind| !good(&kind))) {
        let kinds = quoted(parts.iter().filter_map(selected).filter(|kind| !good(kind)).collect());
        texts.push(format!("{who} must not set securityContext.seccompProfile.type to {kinds}"));
    }
    if texts.is_empty()
        && whole.is_none()
        && let Some(who) = named(parts, |part| selected(part).is_none())
    {
        texts.push(format!(
            "pod or {who} must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\""
        ));
    }
    (!texts.is_empty()).then(|| format!("seccompProfile ({})", texts.join(" and ")))
}

fn seccomp(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let whole = spec.security_context.as_deref();
    let whole = profile(whole.and_then(|context| context.seccomp_profile.as_deref()));
    let selected = |part: &ContainerSecurity<'_>| {
        profile(part.context.and_then(|context| context.seccomp_profile.as_deref()))
    };
    let mut texts = Vec::new();
    if whole.as_deref() == Some("Unconfined") {
        let text = "pod must not set securityContext.seccompProfile.type to \"Unconfined\"";
        texts.push(text.to_string());
    }
    if let Some(who) = named(parts, |part| selected(part).as_deref() == Some("Unconfined")) {
        texts.push(format!(
            "{who} must not set securityContext.seccompProfile.type to \"Unconfined\""
        ));
    }
    (!texts.is_empty()).then(|| format!("seccompProfile ({})", texts.join(" and ")))
}

const SAFE_SYSCTLS: &[&str] = &[
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.ping_group_range",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.tcp_wmem",
];

fn sysctls(spec: &PodSpec) -> Option<String> {
    let context = spec.security_context.as_deref()?;
    let odd = context.sysctls.iter().filter(|sysctl| !SAFE_SYSCTLS.contains(&sysctl.name.as_str()));
    let names: Vec<&str> = odd.map(|sysctl| sysctl.name.as_str()).collect();
    (!names.is_empty()).then(|| format!("forbidden sysctls ({})", names.join(", ")))
}
