//! The controls of the Pod Security Standards, with upstream's messages.

use api::Json;
use api::core::v1::*;
use api::meta::v1::ObjectMeta;
use base::Str;

use super::Standard;

/// The security settings of a regular, init or ephemeral container.
struct ContainerSecurity<'a> {
    name: &'a Str,
    context: Option<&'a SecurityContext>,
    ports: &'a [ContainerPort],
    /// The hosts that probes and lifecycle hooks connect to.
    hosts: Vec<&'a Str>,
}

fn parts(spec: &PodSpec) -> Vec<ContainerSecurity<'_>> {
    let mut parts = Vec::new();
    for container in spec.init_containers.iter().chain(&spec.containers) {
        parts.push(ContainerSecurity {
            name: &container.name,
            context: container.security_context.as_deref(),
            ports: &container.ports,
            hosts: hosts(container),
        });
    }
    for container in &spec.ephemeral_containers {
        parts.push(ContainerSecurity {
            name: &container.name,
            context: container.security_context.as_deref(),
            ports: &container.ports,
            hosts: Vec::new(),
        });
    }
    parts
}

fn hosts(container: &Container) -> Vec<&Str> {
    let probes = [&container.liveness_probe, &container.readiness_probe, &container.startup_probe];
    let probes = probes.into_iter().flatten().map(|probe| (&probe.http_get, &probe.tcp_socket));
    let hooks =
        container.lifecycle.iter().flat_map(|hooks| [&hooks.post_start, &hooks.pre_stop]).flatten();
    let actions = probes.chain(hooks.map(|hook| (&hook.http_get, &hook.tcp_socket)));
    let hosts = actions.flat_map(|(http, tcp)| {
        http.iter().map(|get| &get.host).chain(tcp.iter().map(|socket| &socket.host))
    });
    hosts.filter(|host| !host.is_empty()).collect()
}

/// Returns the violations: those of the baseline level first, each level ordered by check name.
pub(super) fn violations(metadata: &ObjectMeta, spec: &PodSpec, standard: Standard) -> Vec<String> {
    if standard.level == 0 {
        return Vec::new();
    }
    let (parts, minor) = (&parts(spec), standard.minor);
    let restricted = |since: u32| standard.level == 2 && minor >= since;
    let is_linux = minor < 25 || spec.os.as_ref().is_none_or(|os| os.name != "windows");
    // Root in a user namespace isn't root on the node.
    let has_host_users = minor < 35 || spec.host_users != Some(false);
    let checks: [(bool, &dyn Fn() -> Option<String>); 18] = [
        (true, &|| app_armor(metadata, spec, parts)),
        (!restricted(22), &|| capabilities(parts)),
        (true, &|| host_namespaces(spec)),
        (!restricted(0), &|| host_paths(spec)),
        (true, &|| host_ports(parts)),
        (minor >= 34, &|| probe_hosts(parts)),
        (true, &|| privileged(parts)),
        (has_host_users || restricted(0), &|| proc_mount(parts)),
        (true, &|| se_linux(spec, parts, minor)),
        (!restricted(19) && minor >= 19, &|| seccomp(spec, parts, false)),
        (true, &|| sysctls(spec, minor)),
        (true, &|| host_process(spec, parts)),
        (restricted(8) && is_linux, &|| escalation(parts)),
        (restricted(22) && is_linux, &|| capabilities_restricted(parts)),
        (restricted(0), &|| volumes(spec)),
        (restricted(0) && has_host_users, &|| non_root(spec, parts)),
        (restricted(23) && has_host_users, &|| root_user(spec, parts)),
        (restricted(19) && is_linux, &|| seccomp(spec, parts, true)),
    ];
    checks.into_iter().filter(|(applies, _)| *applies).filter_map(|(_, check)| check()).collect()
}

/// Finds the forbidden values of a setting that both the Pod's and a container's `securityContext`
/// have. Returns who sets them, such as `pod` and `container "a"`, and the values.
fn setters(
    spec: &PodSpec,
    parts: &[ContainerSecurity<'_>],
    forbidden: &dyn Fn(&Json) -> Vec<String>,
) -> (Vec<String>, Vec<String>) {
    let of_part = |part: &ContainerSecurity<'_>| {
        part.context.map_or(Vec::new(), |context| forbidden(&api::Value::to_json(context)))
    };
    let mut values = spec
        .security_context
        .as_deref()
        .map_or(Vec::new(), |context| forbidden(&api::Value::to_json(context)));
    let pod = (!values.is_empty()).then(|| "pod".to_string());
    let who = pod.into_iter().chain(named(parts, |part| !of_part(part).is_empty())).collect();
    values.extend(parts.iter().flat_map(of_part));
    base::sort::naturally(&mut values);
    values.dedup();
    (who, values)
}

/// Returns the type of an AppArmor or seccomp profile, unless it is allowed.
fn unconfined(context: &Json, profile: &str) -> Vec<String> {
    let kind = context.at(&[profile, "type"]).and_then(Json::as_str);
    kind.filter(|kind| !matches!(*kind, "RuntimeDefault" | "Localhost"))
        .map(String::from)
        .into_iter()
        .collect()
}

fn app_armor(
    metadata: &ObjectMeta,
    spec: &PodSpec,
    parts: &[ContainerSecurity<'_>],
) -> Option<String> {
    let (mut who, mut values) =
        setters(spec, parts, &|context| unconfined(context, "appArmorProfile"));
    let annotations = metadata.annotations.iter().filter(|(key, value)| {
        let is_allowed =
            value.is_empty() || *value == "runtime/default" || value.starts_with("localhost/");
        key.starts_with("container.apparmor.security.beta.kubernetes.io/") && !is_allowed
    });
    let annotations: Vec<String> =
        annotations.map(|(key, value)| format!("{key}=\"{value}\"")).collect();
    let plural = |count: usize| if count == 1 { "" } else { "s" };
    who.extend(annotations.first().map(|_| format!("annotation{}", plural(annotations.len()))));
    values.extend(annotations);
    (!who.is_empty()).then(|| {
        let (ending, who, values) = (plural(values.len()), who.join(" and "), values.join("\", \""));
        format!("forbidden AppArmor profile{ending} ({who} must not set AppArmor profile type to \"{values}\")")
    })
}

fn se_linux(spec: &PodSpec, parts: &[ContainerSecurity<'_>], minor: u32) -> Option<String> {
    let types = [
        "",
        "container_t",
        "container_init_t",
        "container_kvm_t",
        if minor >= 31 { "container_engine_t" } else { "" },
    ];
    let option = |context: &Json, key| {
        context.at(&["seLinuxOptions", key]).and_then(Json::as_str).map(String::from)
    };
    let bad_type =
        |context: &Json| option(context, "type").filter(|kind| !types.contains(&kind.as_str()));
    let (who, _) = setters(spec, parts, &|context| {
        bad_type(context)
            .into_iter()
            .chain(option(context, "user"))
            .chain(option(context, "role"))
            .collect()
    });
    if who.is_empty() {
        return None;
    }
    let (_, bad_types) = setters(spec, parts, &|context| bad_type(context).into_iter().collect());
    let noun = if bad_types.len() == 1 { "type" } else { "types" };
    let mut details =
        Vec::from_iter((!bad_types.is_empty()).then(|| format!("{noun} {}", quoted(bad_types))));
    for key in ["user", "role"] {
        let (_, set) = setters(spec, parts, &|context| option(context, key).into_iter().collect());
        details.extend(set.first().map(|_| format!("{key} may not be set")));
    }
    Some(format!(
        "seLinuxOptions ({} set forbidden securityContext.seLinuxOptions: {})",
        who.join(" and "),
        details.join("; ")
    ))
}

fn host_process(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let is_set =
        |context: &Json| context.at(&["windowsOptions", "hostProcess"]) == Some(&Json::Bool(true));
    let (who, _) =
        setters(spec, parts, &|context| Vec::from_iter(is_set(context).then(String::new)));
    (!who.is_empty()).then(|| {
        format!(
            "hostProcess ({} must not set securityContext.windowsOptions.hostProcess=true)",
            who.join(" and ")
        )
    })
}

fn probe_hosts(parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let who = named(parts, |part| !part.hosts.is_empty())?;
    let hosts =
        quoted(parts.iter().flat_map(|part| &part.hosts).map(|host| host.to_string()).collect());
    let verb = if who.starts_with("containers") { "use" } else { "uses" };
    let noun = if hosts.contains(", ") { "hosts" } else { "host" };
    Some(format!("probe or lifecycle host ({who} {verb} probe or lifecycle {noun} {hosts})"))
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
        [name] => Some(format!("container {name}")),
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
        [name] => Some(format!("hostPath volumes (volume {name})")),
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
    let pod = (whole == Some(false)).then(|| "pod".to_string());
    let who: Vec<String> =
        pod.into_iter().chain(named(parts, |part| selected(part) == Some(false))).collect();
    if !who.is_empty() {
        return Some(format!(
            "runAsNonRoot != true ({} must not set securityContext.runAsNonRoot=false)",
            who.join(" and ")
        ));
    }
    let who = named(parts, |part| whole.or(selected(part)).is_none())?;
    Some(format!("runAsNonRoot != true (pod or {who} must set securityContext.runAsNonRoot=true)"))
}

fn root_user(spec: &PodSpec, parts: &[ContainerSecurity<'_>]) -> Option<String> {
    let is_root = |context: &Json| context.get("runAsUser") == Some(&Json::Int(0));
    let (who, _) =
        setters(spec, parts, &|context| Vec::from_iter(is_root(context).then(String::new)));
    (!who.is_empty())
        .then(|| format!("runAsUser=0 ({} must not set runAsUser=0)", who.join(" and ")))
}

fn seccomp(spec: &PodSpec, parts: &[ContainerSecurity<'_>], is_required: bool) -> Option<String> {
    let (who, kinds) = setters(spec, parts, &|context| unconfined(context, "seccompProfile"));
    if !who.is_empty() {
        let (who, kinds) = (who.join(" and "), quoted(kinds));
        return Some(format!(
            "seccompProfile ({who} must not set securityContext.seccompProfile.type to {kinds})"
        ));
    }
    if !is_required
        || spec.security_context.as_deref().is_some_and(|context| context.seccomp_profile.is_some())
    {
        return None;
    }
    let who =
        named(parts, |part| part.context.is_none_or(|context| context.seccomp_profile.is_none()))?;
    Some(format!(
        "seccompProfile (pod or {who} must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\")"
    ))
}

/// The allowed sysctls, each with the minor version that allowed it.
const SAFE_SYSCTLS: &[(&str, u32)] = &[
    ("kernel.shm_rmid_forced", 0),
    ("net.ipv4.ip_local_port_range", 0),
    ("net.ipv4.ip_local_reserved_ports", 27),
    ("net.ipv4.ip_unprivileged_port_start", 0),
    ("net.ipv4.ping_group_range", 0),
    ("net.ipv4.tcp_fin_timeout", 29),
    ("net.ipv4.tcp_keepalive_intvl", 29),
    ("net.ipv4.tcp_keepalive_probes", 29),
    ("net.ipv4.tcp_keepalive_time", 29),
    ("net.ipv4.tcp_rmem", 32),
    ("net.ipv4.tcp_syncookies", 0),
    ("net.ipv4.tcp_wmem", 32),
];

fn sysctls(spec: &PodSpec, minor: u32) -> Option<String> {
    let is_safe =
        |name: &str| SAFE_SYSCTLS.iter().any(|(safe, since)| *safe == name && minor >= *since);
    let names = spec.security_context.as_deref()?.sysctls.iter().map(|sysctl| sysctl.name.as_str());
    let names: Vec<&str> = names.filter(|name| !is_safe(name)).collect();
    (!names.is_empty()).then(|| format!("forbidden sysctls ({})", names.join(", ")))
}
