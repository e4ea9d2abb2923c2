//! Describes containers.

use api::{Json, Quantity};

use super::sheet::{Describer, or, truth};
use crate::json_ext::{JsonExt, scalar};
use crate::text::human::rfc1123;

/// Describes a list of containers. Those in a template have no statuses and are indented by one
/// more space.
pub(super) fn list(
    label: &str,
    containers: &[Json],
    statuses: Option<&[Json]>,
    pod: &Json,
    indent: &str,
    sheet: &mut Describer,
) {
    if containers.is_empty() {
        sheet.block(&format!("{indent}{label}: <none>\n"));
        return;
    }

    sheet.block(&format!("{indent}{label}:\n"));
    let name_indent = if indent.is_empty() { "" } else { " " };
    for container in containers {
        let name = container.text("name");
        let status = statuses.unwrap_or_default().iter().find(|status| status.text("name") == name);
        sheet.line(1, format!("{name_indent}{name}:"));
        describe(container, status, pod, sheet);
    }
}

fn describe(container: &Json, status: Option<&Json>, pod: &Json, sheet: &mut Describer) {
    basics(container, status, sheet);
    words("Command", container.list("command"), sheet);
    words("Args", container.list("args"), sheet);

    if let Some(status) = status {
        state("State", status.look("state"), sheet);
        if status.has("lastState.terminated") {
            state("Last State", status.look("lastState"), sheet);
        }
        sheet.field(2, "Ready", truth(status.is("ready")));
        sheet.field(2, "Restart Count", status.int("restartCount").to_string());
    }

    resources(container.look("resources"), 2, sheet);
    for (title, key) in [
        ("Liveness", "livenessProbe"),
        ("Readiness", "readinessProbe"),
        ("Startup", "startupProbe"),
    ] {
        if container.has(key) {
            sheet.field(2, title, probe(container.look(key)));
        }
    }

    environment_sources(container, sheet);
    environment(container, pod, sheet);
    mounts(container, sheet);
}

fn basics(container: &Json, status: Option<&Json>, sheet: &mut Describer) {
    if let Some(status) = status {
        sheet.field(2, "Container ID", status.text("containerID"));
    }
    sheet.field(2, "Image", container.text("image"));
    if let Some(status) = status {
        sheet.field(2, "Image ID", status.text("imageID"));
    }

    for (title, key) in [("Port", "containerPort"), ("Host Port", "hostPort")] {
        let ports: Vec<String> = container
            .list("ports")
            .iter()
            .map(|port| {
                let name = port.text("name");
                let suffix = if name.is_empty() { String::new() } else { format!(" ({name})") };
                let protocol = or(port.text("protocol"), "TCP");
                format!("{}/{protocol}{suffix}", port.int(key))
            })
            .collect();
        let title = if ports.len() > 1 { format!("{title}s") } else { title.to_string() };
        let text = if ports.is_empty() { "<none>".to_string() } else { ports.join(", ") };
        sheet.field(2, &title, text);
    }

    let profile = container.look("securityContext.seccompProfile");
    if profile.has("type") {
        sheet.field(2, "SeccompProfile", profile.text("type"));
    }
}

fn words(title: &str, words: &[Json], sheet: &mut Describer) {
    if words.is_empty() {
        return;
    }
    sheet.line(2, format!("{title}:"));
    for word in words {
        for line in scalar(word).split('\n') {
            sheet.line(3, line);
        }
    }
}

fn state(title: &str, state: &Json, sheet: &mut Describer) {
    if state.has("running") {
        sheet.field(2, title, "Running");
        sheet.field(3, "Started", rfc1123(state.look("running.startedAt")));
    } else if let Some(terminated) = state.get("terminated").filter(|value| !value.is_null()) {
        sheet.field(2, title, "Terminated");
        sheet.field_if(3, "Reason", terminated.text("reason"));
        sheet.field_if(3, "Message", terminated.text("message"));
        sheet.field(3, "Exit Code", terminated.int("exitCode").to_string());
        if terminated.int("signal") > 0 {
            sheet.field(3, "Signal", terminated.int("signal").to_string());
        }
        sheet.field(3, "Started", rfc1123(terminated.look("startedAt")));
        sheet.field(3, "Finished", rfc1123(terminated.look("finishedAt")));
    } else {
        sheet.field(2, title, "Waiting");
        sheet.field_if(3, "Reason", state.text("waiting.reason"));
    }
}

/// Describes the limits and requests of a container or a whole Pod.
pub(super) fn resources(resources: &Json, level: usize, sheet: &mut Describer) {
    for (title, key) in [("Limits", "limits"), ("Requests", "requests")] {
        let amounts = resources.map(key);
        if amounts.is_empty() {
            continue;
        }
        sheet.line(level, format!("{title}:"));
        for (name, amount) in amounts {
            sheet.field(level + 1, name, scalar(amount));
        }
    }
}

fn probe(probe: &Json) -> String {
    let number = |key: &str, default: i64| match probe.int(key) {
        0 => default,
        value => value,
    };
    format!(
        "{} delay={}s timeout={}s period={}s #success={} #failure={}",
        probe_handler(probe),
        probe.int("initialDelaySeconds"),
        number("timeoutSeconds", 1),
        number("periodSeconds", 10),
        number("successThreshold", 1),
        number("failureThreshold", 3)
    )
}

/// Formats what a probe does, such as `http-get http://:80/healthz`.
fn probe_handler(probe: &Json) -> String {
    if probe.has("exec") {
        let command: Vec<String> = probe.list("exec.command").iter().map(scalar).collect();
        format!("exec [{}]", command.join(" "))
    } else if probe.has("httpGet") {
        format!("http-get {}", probe_url(probe.look("httpGet")))
    } else if probe.has("tcpSocket") {
        let host = probe.text("tcpSocket.host");
        format!("tcp-socket {host}:{}", scalar(probe.look("tcpSocket.port")))
    } else if probe.has("grpc") {
        format!("grpc <pod>:{} {}", probe.int("grpc.port"), probe.text("grpc.service"))
    } else {
        "unknown".into()
    }
}

fn probe_url(http_get: &Json) -> String {
    let scheme = or(http_get.text("scheme"), "HTTP").to_ascii_lowercase();
    let port = match scalar(http_get.look("port")) {
        port if port.is_empty() => String::new(),
        port => format!(":{port}"),
    };
    let path = http_get.text("path");
    let slash = if path.starts_with('/') || path.is_empty() { "" } else { "/" };
    format!("{scheme}://{}{port}{slash}{path}", http_get.text("host"))
}

fn environment_sources(container: &Json, sheet: &mut Describer) {
    let sources = container.list("envFrom");
    if sources.is_empty() {
        return;
    }

    sheet.line(2, "Environment Variables from:");
    for source in sources {
        let (kind, reference) = match source.has("configMapRef") {
            true => ("ConfigMap", source.look("configMapRef")),
            false => ("Secret", source.look("secretRef")),
        };
        let prefix = match source.text("prefix") {
            "" => String::new(),
            prefix => format!(" with prefix '{prefix}'"),
        };
        let name = reference.text("name");
        let optional = reference.is("optional");
        sheet.line(3, format!("{name}\t{kind}{prefix}\tOptional: {optional}"));
    }
}

fn environment(container: &Json, pod: &Json, sheet: &mut Describer) {
    let variables = container.list("env");
    if variables.is_empty() {
        sheet.field(2, "Environment", "<none>");
        return;
    }

    sheet.line(2, "Environment:");
    for variable in variables {
        let name = variable.text("name");
        if !variable.has("valueFrom") {
            for (index, line) in variable.text("value").split('\n').enumerate() {
                match index {
                    0 => sheet.field(3, name, line),
                    _ => sheet.line(3, format!("\t{line}")),
                }
            }
        } else if let Some(text) = value_source(variable.look("valueFrom"), container, pod) {
            sheet.field(3, name, text);
        }
    }
}

/// Formats a `valueFrom`, with the value if that doesn't take another object to resolve.
fn value_source(source: &Json, container: &Json, pod: &Json) -> Option<String> {
    if let Some(field) = source.get("fieldRef") {
        let path = field.text("fieldPath");
        let version = or(field.text("apiVersion"), "v1");
        return Some(format!("{} ({version}:{path})", field_value(pod, path)));
    }

    for (field, origin) in [("secretKeyRef", "in secret"), ("configMapKeyRef", "of config map")] {
        if let Some(reference) = source.get(field) {
            return Some(format!(
                "<set to the key '{}' {origin} '{}'>\tOptional: {}",
                reference.text("key"),
                reference.text("name"),
                reference.is("optional")
            ));
        }
    }

    let reference = source.get("resourceFieldRef")?;
    let resource = reference.text("resource");
    let is_limit = matches!(resource, "limits.cpu" | "limits.memory");
    Some(match resource_value(container, reference) {
        0 if is_limit => format!("node allocatable ({resource})"),
        value => format!("{value} ({resource})"),
    })
}

/// Resolves a `resourceFieldRef`: the quantity divided by its divisor, rounded up.
fn resource_value(container: &Json, reference: &Json) -> i64 {
    let resource = reference.text("resource");
    let read = |value: &Json| Quantity::parse(&scalar(value)).unwrap_or(Quantity::ZERO);
    let (list, name) = resource.split_once('.').unwrap_or((resource, ""));
    let amounts = container.look("resources").look(list);
    let amount = amounts.get(name).map(read).unwrap_or(Quantity::ZERO);
    let divisor = Some(read(reference.look("divisor"))).filter(|divisor| !divisor.is_zero());
    let divisor = divisor.unwrap_or(Quantity::units(1));
    let (amount, divisor) = match name {
        "cpu" => (amount.milli_value(), divisor.milli_value()),
        _ => (amount.value(), divisor.value()),
    };
    (amount + divisor - 1) / divisor.max(1)
}

/// Resolves a `fieldRef` against a Pod.
fn field_value(pod: &Json, path: &str) -> String {
    match path {
        "metadata.name" | "metadata.namespace" | "metadata.uid" => pod.text(path).to_string(),
        _ => String::new(),
    }
}

fn mounts(container: &Json, sheet: &mut Describer) {
    let mut mounts: Vec<&Json> = container.list("volumeMounts").iter().collect();
    base::sort::by_key(&mut mounts, |mount| mount.text("mountPath"));
    if mounts.is_empty() {
        sheet.field(2, "Mounts", "<none>");
    } else {
        sheet.line(2, "Mounts:");
    }
    for mount in mounts {
        let access = if mount.is("readOnly") { "ro" } else { "rw" };
        let sub_path = match mount.text("subPath") {
            "" => String::new(),
            path => format!(",path=\"{path}\""),
        };
        let text =
            format!("{} from {} ({access}{sub_path})", mount.text("mountPath"), mount.text("name"));
        sheet.line(3, text);
    }

    let devices = container.list("volumeDevices");
    if !devices.is_empty() {
        sheet.line(2, "Devices:");
        for device in devices {
            sheet.line(3, format!("{} from {}", device.text("devicePath"), device.text("name")));
        }
    }
}
