//! Decides where `mongod` listens, from its flags, its configuration file and the image's entrypoint.
//!
//! Since 3.6, `mongod` listens on loopback by default. The official image's `docker-entrypoint.sh`
//! adds `--bind_ip_all` unless a flag or the configuration file sets an address.
//!
//! Known deviations:
//! - A configuration file that is missing, empty or not YAML is assumed to allow every address.
//!   It's reported as an unread input.

use api::json::Json;
use images::tags::version;
use network::Protocol;

use crate::invocation::Line;
use crate::server::Server;

/// Applies the port and the addresses to listen on. Flags override the configuration file.
pub fn configure(server: &mut Server, line: &Line<'_>) {
    let config = read_config(line);

    let port = config.as_ref().and_then(|config| net_setting(config, "port")?.as_i64());
    if let Some(port) = port.and_then(|port| u16::try_from(port).ok())
        && line.option("--port").is_none()
    {
        server.ports = vec![(port, Protocol::Tcp)];
    }

    if let Some(config) = &config {
        skip_other_settings(config, "", line);
    }
    if listens_on_loopback(line, config.as_ref()) {
        server.loopback = server.ports.iter().map(|(port, _)| *port).collect();
    }
}

/// Notes the settings in a section that don't say where to listen. `prefix` ends with a dot.
fn skip_other_settings(section: &Json, prefix: &str, line: &Line<'_>) {
    for (name, value) in section.fields() {
        let name = format!("{prefix}{name}");
        if value.is_object() {
            skip_other_settings(value, &format!("{name}."), line);
        } else if !matches!(name.as_str(), "net.port" | "net.bindIp" | "net.bindIpAll") {
            line.process_env.inputs.skip(name);
        }
    }
}

fn listens_on_loopback(line: &Line<'_>, config: Option<&Json>) -> bool {
    if line.has_flag("--bind_ip_all") {
        return false;
    }
    if let Some(addresses) = line.option("--bind_ip") {
        return line.binds_loopback("--bind_ip", addresses);
    }

    let Some(config) = config else { return false };
    if net_setting(config, "bindIpAll").and_then(Json::as_bool) == Some(true) {
        return false;
    }
    if let Some(addresses) = net_setting(config, "bindIp") {
        return addresses
            .as_str()
            .is_some_and(|addresses| line.binds_loopback("bindIp", addresses));
    }

    !line.uses_entrypoint && !predates_loopback_default(line.tag)
}

/// Returns the configuration, which is empty if no file is named, or `None` if it's unknown.
fn read_config(line: &Line<'_>) -> Option<Json> {
    let Some(path) = line.option("--config").or_else(|| line.option("-f")) else {
        return Some(Json::object());
    };

    let text = line.required_file(path)?;
    let document = manifest::parse(&text).ok().and_then(|documents| documents.into_iter().next());
    let config = document.map(|document| document.value).filter(Json::is_object);
    if config.is_none() {
        line.process_env.inputs.skip(format!("the file {path}, which has no YAML settings"));
    }
    config
}

/// Returns a setting of the `net` section, which can also be written as one dotted key.
fn net_setting<'a>(config: &'a Json, name: &str) -> Option<&'a Json> {
    config.at(&["net", name]).or_else(|| config.get(&format!("net.{name}")))
}

fn predates_loopback_default(tag: &str) -> bool {
    let numbers: Vec<u32> = version(tag).split('.').map_while(|part| part.parse().ok()).collect();
    matches!(numbers[..], [2, ..] | [3, 0..=5, ..])
}
