//! Builds a container's environment variables.
//!
//! Upstream: `pkg/kubelet/kubelet_pods.go` and `pkg/kubelet/envvars/envvars.go`.
//!
//! Known deviations:
//! - Service variables are generated only if the command might read them, and for `exec` sessions,
//!   which get the Services that existed when the container started.

mod file;

use base::{BTreeSet, Instant, Str};

use api::core::v1::{ConfigMap, Container, EnvVar, Pod, ResourceFieldSelector, Secret, Service};
use api::expansion::expand;
use api::object::Key;
use api::{Map, Quantity};

use crate::refs::{Known, Name, References};
use crate::worker::container;
use shell::Env;

/// The data needed to resolve downward API and object references.
pub(crate) struct Source<'a> {
    pub pod: &'a Pod,
    pub refs: &'a References,
    pub pod_ip: Option<network::IpAddr>,
    /// The contents of the Pod's volumes, once it has a sandbox.
    pub volumes: &'a [std::sync::Arc<shell::files::Tree>],
    /// The node's host filesystem, if it has been initialized.
    pub host: Option<std::sync::Arc<shell::files::Tree>>,
    pub config: &'a crate::NodeConfig,
    /// The node's container runtime.
    pub machine: &'a runtime::machine::Machine,
}

/// Returns the objects that the environment variables of a Pod's containers refer to.
pub(crate) fn references(pod: &Pod) -> BTreeSet<Name> {
    let mut names = BTreeSet::new();
    let key = |name: &Str| Key::new(pod.metadata.namespace.clone(), name.clone());
    for spec in pod.spec.init_containers.iter().chain(&pod.spec.containers) {
        for from in &spec.env_from {
            names.extend(from.config_map_ref.as_ref().map(|r| Name::ConfigMap(key(&r.name))));
            names.extend(from.secret_ref.as_ref().map(|r| Name::Secret(key(&r.name))));
        }
        for source in spec.env.iter().filter_map(|var| var.value_from.as_deref()) {
            names.extend(source.config_map_key_ref.as_ref().map(|r| Name::ConfigMap(key(&r.name))));
            names.extend(source.secret_key_ref.as_ref().map(|r| Name::Secret(key(&r.name))));
        }
    }

    if wants_services(pod) {
        names.extend(service_references(pod));
    }
    names
}

/// Returns the lists of Services that a Pod gets environment variables for.
pub(crate) fn service_references(pod: &Pod) -> [Name; 2] {
    [pod.metadata.namespace.clone(), base::lit!("default")].map(Name::Services)
}

/// Returns whether any container might read Service environment variables.
fn wants_services(pod: &Pod) -> bool {
    let reads_services = |text: &Str| {
        text.contains("_SERVICE_")
            || text.contains("_PORT")
            || text
                .split(|c: char| !c.is_ascii_alphanumeric())
                .any(|word| matches!(word, "env" | "printenv" | "set"))
    };
    pod.spec.init_containers.iter().chain(&pod.spec.containers).any(|spec| {
        spec.command.iter().chain(&spec.args).any(reads_services)
            || spec.env.iter().any(|var| reads_services(&var.value))
    })
}

/// The part of a container's spec that sets a variable.
#[derive(Clone, Copy)]
pub(crate) enum Provider<'a> {
    /// An entry of `env`.
    Entry(&'a EnvVar),
    /// A key of the object in `envFrom[index]`. The key is empty if the object doesn't exist.
    Object { index: usize, object: &'a Name, key: &'a str },
}

/// Receives each variable's name, its value unless that is left out, and what provides it.
type Recorder<'a> = &'a mut dyn FnMut(&str, Option<&Str>, Provider<'_>);

/// Builds a container's environment, or returns the `CreateContainerConfigError` message.
pub(crate) fn environment(source: &Source<'_>, index: usize) -> Result<Env, String> {
    derive(source, index, &mut |_, _, _| {})
}

/// Like [`environment`], and reports the variables of the spec in the order in which they are set.
pub(crate) fn derive(
    source: &Source<'_>,
    index: usize,
    record: Recorder<'_>,
) -> Result<Env, String> {
    let spec = container(source.pod, index);
    let services = service_variables(source, None);
    let mut env = Env::new();
    add_env_from(source, spec, &mut env, record)?;

    // `env` overrides `envFrom`. Order matters, because `$(NAME)` sees only the variables before it
    // and those of Services.
    for var in &spec.env {
        let value = match &var.value_from {
            None => {
                let lookup = |name: &str| env.get(name).or(services.get(name)).map(Str::as_str);
                Some(Str::from(expand(&var.value, lookup)))
            }
            Some(_) => reference(source, spec, var)?,
        };
        record(&var.name, value.as_ref(), Provider::Entry(var));
        if let Some(value) = value {
            env.insert(var.name.clone(), value);
        }
    }

    // The rest are defaults, which never override the spec.
    for (name, value) in services {
        env.entry(name).or_insert(value);
    }
    let path = base::lit!("/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    env.entry(base::lit!("PATH")).or_insert(path);
    env.entry(base::lit!("HOME")).or_insert(base::lit!("/root"));
    if !spec.working_dir.is_empty() {
        env.entry(base::lit!("PWD")).or_insert(spec.working_dir.clone());
    }
    Ok(env)
}

/// Adds every key of the ConfigMaps and Secrets in a container's `envFrom`. Later sources win.
fn add_env_from(
    source: &Source<'_>,
    spec: &Container,
    env: &mut Env,
    record: Recorder<'_>,
) -> Result<(), String> {
    for (index, from) in spec.env_from.iter().enumerate() {
        let key = |name: &Str| Key::new(source.pod.metadata.namespace.clone(), name.clone());
        let mut add = |object: &Name, key: &str, value: Option<Str>| {
            let provider = Provider::Object { index, object, key };
            let Some(value) = value else { return record("", None, provider) };

            let name = Str::from(format!("{}{key}", from.prefix));
            record(&name, Some(&value), provider);
            env.insert(name, value);
        };

        if let Some(reference) = &from.config_map_ref {
            let name = Name::ConfigMap(key(&reference.name));
            match read::<ConfigMap>(source, &name, reference.optional)? {
                Some(map) => {
                    map.data.iter().for_each(|(key, it)| add(&name, key, Some(it.clone())))
                }
                None => add(&name, "", None),
            }
        }

        if let Some(reference) = &from.secret_ref {
            let name = Name::Secret(key(&reference.name));
            match read::<Secret>(source, &name, reference.optional)? {
                Some(secret) => {
                    secret.data.iter().for_each(|(key, it)| add(&name, key, Some(text(&it.0))));
                }
                None => add(&name, "", None),
            }
        }
    }
    Ok(())
}

/// Returns the names of the variables that `envFrom` takes from ConfigMaps, and from Secrets.
pub(crate) fn names_from_objects(
    source: &Source<'_>,
    spec: &Container,
) -> (BTreeSet<Str>, BTreeSet<Str>) {
    let key = |name: &Str| Key::new(source.pod.metadata.namespace.clone(), name.clone());
    let mut from_config_maps = BTreeSet::new();
    let mut from_secrets = BTreeSet::new();

    for from in &spec.env_from {
        let prefixed = |name: &Str| Str::from(format!("{}{name}", from.prefix));
        if let Some(reference) = &from.config_map_ref
            && let Ok(Some(map)) =
                read::<ConfigMap>(source, &Name::ConfigMap(key(&reference.name)), None)
        {
            from_config_maps.extend(map.data.iter().map(|(name, _)| prefixed(name)));
        }
        if let Some(reference) = &from.secret_ref
            && let Ok(Some(secret)) =
                read::<Secret>(source, &Name::Secret(key(&reference.name)), None)
        {
            from_secrets.extend(secret.data.iter().map(|(name, _)| prefixed(name)));
        }
    }
    (from_config_maps, from_secrets)
}

fn read<'a, K: api::Kind>(
    source: &'a Source<'_>,
    name: &Name,
    optional: Option<bool>,
) -> Result<Option<&'a K>, String> {
    match source.refs.get(name) {
        Some(Known::Found(objects)) => Ok(objects.first().and_then(|object| object.get())),
        _ if optional == Some(true) => Ok(None),
        Some(Known::Failed(message)) => Err(message.to_string()),
        _ => Err(name.not_found()),
    }
}

fn reference(source: &Source<'_>, spec: &Container, var: &EnvVar) -> Result<Option<Str>, String> {
    let Some(from) = var.value_from.as_deref() else { return Ok(None) };
    let namespace = &source.pod.metadata.namespace;

    if let Some(field) = &from.field_ref {
        return field_value(source, &field.field_path).map(Some);
    }
    if let Some(field) = &from.resource_field_ref {
        return resource_value(source, spec, field).map(Some);
    }
    if let Some(selector) = &from.file_key_ref
        && source.machine.compat.has(compat::Change::EnvFiles)
    {
        return file::value(source, selector);
    }

    if let Some(selector) = &from.config_map_key_ref {
        let name = Name::ConfigMap(Key::new(namespace.clone(), selector.name.clone()));
        let Some(map) = read::<ConfigMap>(source, &name, selector.optional)? else {
            return Ok(None);
        };
        return match map.data.get(&selector.key) {
            Some(value) => Ok(Some(value.clone())),
            None if selector.optional == Some(true) => Ok(None),
            None => Err(format!(
                "couldn't find key {} in ConfigMap {namespace}/{}",
                selector.key, selector.name
            )),
        };
    }

    if let Some(selector) = &from.secret_key_ref {
        let name = Name::Secret(Key::new(namespace.clone(), selector.name.clone()));
        let Some(secret) = read::<Secret>(source, &name, selector.optional)? else {
            return Ok(None);
        };
        return match secret.data.get(&selector.key) {
            Some(value) => Ok(Some(text(&value.0))),
            None if selector.optional == Some(true) => Ok(None),
            None => Err(format!(
                "couldn't find key {} in Secret {namespace}/{}",
                selector.key, selector.name
            )),
        };
    }
    Ok(Some(Str::new()))
}

/// Converts bytes to the shell's text representation.
pub(crate) fn text(bytes: &[u8]) -> Str {
    base::bytes::text(bytes).into()
}

/// Resolves a downward API `fieldRef`.
pub(crate) fn field_value(source: &Source<'_>, path: &str) -> Result<Str, String> {
    let pod = source.pod;
    let lookup = |map: &Map<Str>, subscript: &str| {
        map.get(subscript.trim_matches(['[', ']', '\'', '"'])).cloned().unwrap_or_default()
    };

    Ok(match path {
        "metadata.name" => pod.metadata.name.clone(),
        "metadata.namespace" => pod.metadata.namespace.clone(),
        "metadata.uid" => pod.metadata.uid.clone(),
        "metadata.labels" => lines(&pod.metadata.labels),
        "metadata.annotations" => lines(&pod.metadata.annotations),
        "spec.nodeName" => pod.spec.node_name.clone(),
        "spec.serviceAccountName" => pod.spec.service_account_name.clone(),
        "status.hostIP" | "status.hostIPs" => source.config.internal_ip.to_string().into(),
        "status.podIP" | "status.podIPs" => {
            source.pod_ip.map(|ip| ip.to_string()).unwrap_or_default().into()
        }
        path => {
            if let Some(subscript) = path.strip_prefix("metadata.labels") {
                lookup(&pod.metadata.labels, subscript)
            } else if let Some(subscript) = path.strip_prefix("metadata.annotations") {
                lookup(&pod.metadata.annotations, subscript)
            } else {
                return Err(format!("unsupported fieldPath: {path}"));
            }
        }
    })
}

fn lines(map: &Map<Str>) -> Str {
    let lines: Vec<String> = map.iter().map(|(name, value)| format!("{name}={value:?}")).collect();
    lines.join("\n").into()
}

/// Resolves a `resourceFieldRef`. A missing limit defaults to the Pod-level limit, and that to the
/// node's allocatable amount.
pub(crate) fn resource_value(
    source: &Source<'_>,
    current: &Container,
    field: &ResourceFieldSelector,
) -> Result<Str, String> {
    let mut containers = source.pod.spec.init_containers.iter().chain(&source.pod.spec.containers);
    let spec = match field.container_name.as_str() {
        "" => current,
        name => match containers.find(|spec| spec.name == name) {
            Some(spec) => spec,
            None => return Err(format!("container {name} not found")),
        },
    };

    let (kind, name) = field.resource.split_once('.').unwrap_or(("", &field.resource));
    let allocatable = source.config.allocatable();
    let amount = match kind {
        "limits" => {
            runtime::resources::limit(&source.pod.spec, spec, name).or(allocatable.get(name))
        }
        "requests" => spec.resources.requests.get(name),
        _ => return Err(format!("unsupported container resource : {}", field.resource)),
    };
    let amount = amount.cloned().unwrap_or_default();

    // The result is rounded up, so with the default divisor, 250m of CPU becomes 1.
    let in_millicores = name == "cpu";
    let units =
        |quantity: &Quantity| if in_millicores { quantity.milli_value() } else { quantity.value() };
    let divisor = match units(&field.divisor) {
        0 => units(&Quantity::units(1)),
        divisor => divisor,
    };
    Ok((units(&amount) + divisor - 1).div_euclid(divisor).to_string().into())
}

/// Returns the Service environment variables. If `by` is set, Services created after that time are
/// skipped.
pub(crate) fn service_variables(source: &Source<'_>, by: Option<Instant>) -> Env {
    let mut env = Env::new();
    let pod_namespace = &source.pod.metadata.namespace;
    let has_service_links = source.pod.spec.enable_service_links != Some(false);

    for namespace in ["default", pod_namespace.as_str()] {
        let Some(Known::Found(objects)) = source.refs.get(&Name::Services(namespace.into())) else {
            continue;
        };
        for service in objects.iter().filter_map(|object| object.get::<Service>()) {
            let created =
                service.metadata.creation_timestamp.map_or(Instant::START, |at| at.instant());
            if by.is_some_and(|by| created > by) {
                continue;
            }

            // Every Pod gets the variables of the `kubernetes` Service, which client libraries use
            // to find the API server.
            let is_api_service = namespace == "default" && service.metadata.name == "kubernetes";
            if is_api_service || has_service_links && namespace == pod_namespace {
                add_service_variables(service, &mut env);
            }
        }
    }
    env
}

/// Adds a Service's environment variables, such as `WEB_SERVICE_HOST`.
pub(crate) fn add_service_variables(service: &Service, out: &mut Env) {
    let ip = &service.spec.cluster_ip;
    if ip.is_empty() || ip == "None" {
        return;
    }

    let upper = |text: &str| text.to_uppercase().replace('-', "_");
    let name = upper(&service.metadata.name);
    let mut set = |suffix: String, value: String| {
        out.insert(format!("{name}_{suffix}").into(), value.into());
    };

    set("SERVICE_HOST".into(), ip.to_string());
    for (i, port) in service.spec.ports.iter().enumerate() {
        let number = port.port;
        let protocol = if port.protocol.is_empty() { "TCP" } else { port.protocol.as_str() };
        let url = format!("{}://{ip}:{number}", protocol.to_lowercase());
        if i == 0 {
            set("SERVICE_PORT".into(), number.to_string());
            set("PORT".into(), url.clone());
        }
        if !port.name.is_empty() {
            set(format!("SERVICE_PORT_{}", upper(&port.name)), number.to_string());
        }

        // These names follow the format of Docker's container links.
        let prefix = format!("PORT_{number}_{protocol}");
        set(prefix.clone(), url);
        set(format!("{prefix}_PROTO"), protocol.to_lowercase());
        set(format!("{prefix}_PORT"), number.to_string());
        set(format!("{prefix}_ADDR"), ip.to_string());
    }
}
