//! Describes Ingresses and IngressClasses.

use api::Json;

use super::service;
use super::sheet::{Describer, or};
use crate::cx::Cx;
use crate::json_ext::{JsonExt, scalar};
use crate::resource;

pub(super) fn describe(cx: &mut Cx<'_>, object: &Json, sheet: &mut Describer) {
    let spec = object.look("spec");
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.labels(object);
    sheet.field(0, "Namespace", object.text("metadata.namespace"));
    let addresses: Vec<&str> = object
        .list("status.loadBalancer.ingress")
        .iter()
        .map(|point| or(point.text("ip"), point.text("hostname")))
        .collect();
    sheet.field(0, "Address", addresses.join(","));
    sheet.field(0, "Ingress Class", or(spec.text("ingressClassName"), "<none>"));

    let namespace = object.text("metadata.namespace").to_string();
    let default = spec.look("defaultBackend");
    let default_backend = match default.is_null() {
        true => "<default>".to_string(),
        false => backend(cx, &namespace, default),
    };
    sheet.field(0, "Default backend", &default_backend);
    tls(spec.list("tls"), sheet);

    sheet.line(0, "Rules:");
    sheet.line(1, "Host\tPath\tBackends");
    sheet.line(1, "----\t----\t--------");
    let mut has_paths = false;
    for rule in spec.list("rules").iter().filter(|rule| !rule.list("http.paths").is_empty()) {
        has_paths = true;
        sheet.line(1, format!("{}\t", or(rule.text("host"), "*")));
        for path in rule.list("http.paths") {
            let target = backend(cx, &namespace, path.look("backend"));
            sheet.line(2, format!("\t{} \t{target}", path.text("path")));
        }
    }
    if !has_paths {
        sheet.line(1, format!("*\t*\t{default_backend}"));
    }

    sheet.annotations(object);
}

fn tls(entries: &[Json], sheet: &mut Describer) {
    if entries.is_empty() {
        return;
    }

    sheet.line(0, "TLS:");
    for entry in entries {
        let hosts: Vec<String> = entry.list("hosts").iter().map(scalar).collect();
        match entry.text("secretName") {
            "" => sheet.line(1, format!("SNI routes {}", hosts.join(","))),
            secret => sheet.line(1, format!("{secret} terminates {}", hosts.join(","))),
        }
    }
}

/// Formats a backend with its endpoints, such as `web:80 (10.0.0.1:80)`.
fn backend(cx: &mut Cx<'_>, namespace: &str, backend: &Json) -> String {
    if backend.has("resource") {
        let resource = backend.look("resource");
        let group = match resource.text("apiGroup") {
            "" => "<none>",
            group => group,
        };
        return format!(
            "APIGroup: {group}, Kind: {}, Name: {}",
            resource.text("kind"),
            resource.text("name")
        );
    }

    let name = backend.text("service.name");
    let port = match backend.int("service.port.number") {
        0 => backend.text("service.port.name").to_string(),
        number => number.to_string(),
    };
    let Ok(service) = cx.object(&resource::known("services"), namespace, name) else {
        return format!("{name}:{port} (<error: services \"{name}\" not found>)");
    };

    let service_port = service
        .list("spec.ports")
        .iter()
        .find(|entry| scalar(entry.look("port")) == port || entry.text("name") == port);
    let slices = service::slices(cx, &service).unwrap_or_default();
    let endpoints =
        service_port.map_or(String::new(), |entry| service::endpoints(&slices, entry.text("name")));
    format!("{name}:{port} ({endpoints})")
}

pub(super) fn class(object: &Json, sheet: &mut Describer) {
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.labels(object);
    sheet.annotations(object);
    sheet.field(0, "Controller", object.text("spec.controller"));
    if let Some(parameters) = object.look("spec").get("parameters") {
        sheet.line(0, "Parameters:");
        sheet.field_if(1, "APIGroup", parameters.text("apiGroup"));
        sheet.field(1, "Kind", parameters.text("kind"));
        sheet.field(1, "Name", parameters.text("name"));
    }
}
