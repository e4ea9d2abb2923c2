//! `kubectl create` generators for Services and Ingresses.

use api::Json;

use super::{Generated, name_at, plain};
use crate::failure::{Result, fail};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object, put};

/// Generates the object for `create service TYPE NAME`.
pub(super) fn service(args: &Args, subtype: &str) -> Result<Generated> {
    let (service_type, error_prefix) = match subtype {
        "clusterip" => ("ClusterIP", "failed to create ClusterIP service:"),
        "nodeport" => ("NodePort", "failed to create NodePort service:"),
        "loadbalancer" => ("LoadBalancer", "failed to create LoadBalancer service:"),
        "externalname" => ("ExternalName", "failed to create ExternalName service:"),
        _ => {
            return fail(
                "must specify one of the service types: clusterip, externalname, loadbalancer, nodeport",
            );
        }
    };
    let name = name_at(args, 2)?;

    let mut ports = Vec::new();
    for text in args.all("tcp").iter().flat_map(|list| list.split(',')) {
        let node_port = args.int("node-port")?.filter(|_| service_type == "NodePort");
        ports.push(port(text, node_port)?);
    }
    let is_headless = args.text("clusterip") == Some("None");
    if ports.is_empty() && service_type != "ExternalName" && !is_headless {
        return fail("at least one tcp port specifier must be provided");
    }

    let mut service = plain("v1", "Service", name);
    let labels = object([("app", name.into())]);
    put(&mut service, "metadata.labels", labels.clone());
    if !ports.is_empty() {
        put(&mut service, "spec.ports", Json::Array(ports));
    }
    put(&mut service, "spec.selector", labels);
    put(&mut service, "spec.type", service_type);
    if let Some(ip) = args.text("clusterip") {
        put(&mut service, "spec.clusterIP", ip);
    }
    if service_type == "ExternalName" {
        let Some(host) = args.text("external-name") else {
            return fail("required flag(s) \"external-name\" not set");
        };
        put(&mut service, "spec.externalName", host);
    }
    Ok(Generated { manifest: service, error_prefix })
}

/// Parses `PORT[:TARGET]` into a Service port.
fn port(text: &str, node_port: Option<i64>) -> Result<Json> {
    let (port, target) = text.split_once(':').unwrap_or((text, text));
    let Ok(number) = port.parse::<i64>() else {
        return fail(format!("invalid port: {port}"));
    };
    let target = target.parse::<i64>().map_or_else(|_| Json::from(target), Json::from);

    let mut port = object([
        ("name", text.replace(':', "-").into()),
        ("port", number.into()),
        ("protocol", "TCP".into()),
        ("targetPort", target),
    ]);
    if let Some(number) = node_port.filter(|number| *number != 0) {
        port.set("nodePort", number);
    }
    Ok(port)
}

/// `create ingress NAME --rule=HOST/PATH[*]=SERVICE:PORT[,tls[=SECRET]]`
pub(super) fn ingress(args: &Args, name: &str) -> Result<Json> {
    let mut ingress = plain("networking.k8s.io/v1", "Ingress", name);
    for annotation in args.all("annotation") {
        let (key, value) = super::pair(annotation, "annotation")?;
        ingress.entry("metadata").entry("annotations").set(key, value);
    }
    if let Some(class) = args.text("class") {
        put(&mut ingress, "spec.ingressClassName", class);
    }
    if let Some(text) = args.text("default-backend") {
        put(&mut ingress, "spec.defaultBackend", backend(text)?);
    }

    let rules = args.all("rule");
    if rules.is_empty() && !args.has("default-backend") {
        return fail(
            "not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)",
        );
    }
    let rules = rules.into_iter().map(IngressRule::parse).collect::<Result<Vec<_>>>()?;

    let tls = tls_by_secret(&rules);
    if !tls.is_empty() {
        put(&mut ingress, "spec.tls", Json::Array(tls));
    }
    if !rules.is_empty() {
        put(&mut ingress, "spec.rules", rules_by_host(rules));
    }
    assert!(ingress.has("spec"));
    Ok(ingress)
}

/// One `--rule` of `create ingress`.
struct IngressRule<'a> {
    host: &'a str,
    /// The entry of `http.paths`.
    path: Json,
    /// Set if the rule asks for TLS. Empty for the default certificate.
    tls_secret: Option<&'a str>,
}

impl<'a> IngressRule<'a> {
    fn parse(text: &'a str) -> Result<Self> {
        let (rule, tls_secret) = match text.split_once(",tls") {
            Some((rule, tls)) => (rule, Some(tls.strip_prefix('=').unwrap_or(""))),
            None => (text, None),
        };
        let parts = rule.split_once('=').filter(|(_, target)| target.contains(':'));
        let Some((url, target)) = parts else {
            return fail(format!(
                "rule {rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
            ));
        };

        let (host, path) = url.split_once('/').unwrap_or((url, ""));
        let (path, path_type) = match path.strip_suffix('*') {
            Some(prefix) => (prefix, "Prefix"),
            None => (path, "Exact"),
        };
        let path = object([
            ("backend", backend(target)?),
            ("path", format!("/{path}").into()),
            ("pathType", path_type.into()),
        ]);
        Ok(IngressRule { host, path, tls_secret })
    }
}

/// Builds `spec.tls`, with one entry for all hosts of a Secret. A host's first rule with TLS counts.
fn tls_by_secret(rules: &[IngressRule<'_>]) -> Vec<Json> {
    let mut entries: Vec<Json> = Vec::new();
    let mut seen_hosts = Vec::new();
    for IngressRule { host, tls_secret, .. } in rules {
        let Some(secret) = *tls_secret else { continue };
        if seen_hosts.contains(host) {
            continue;
        }
        seen_hosts.push(host);

        if let Some(entry) = entries.iter_mut().find(|entry| entry.text("secretName") == secret) {
            let hosts = [entry.list("hosts"), &[Json::from(*host)]].concat();
            entry.set("hosts", Json::Array(hosts));
            continue;
        }

        let mut entry = Json::object();
        if !host.is_empty() {
            entry.set("hosts", Json::Array(vec![Json::from(*host)]));
        }
        if !secret.is_empty() {
            entry.set("secretName", secret);
        }
        if !entry.fields().is_empty() {
            entries.push(entry);
        }
    }
    entries
}

/// Builds `spec.rules`, with one rule for all paths of a host.
fn rules_by_host(rules: Vec<IngressRule<'_>>) -> Json {
    let mut hosts: Vec<(&str, Vec<Json>)> = Vec::new();
    for rule in rules {
        match hosts.iter_mut().find(|(host, _)| *host == rule.host) {
            Some((_, paths)) => paths.push(rule.path),
            None => hosts.push((rule.host, vec![rule.path])),
        }
    }

    let mut merged = Vec::new();
    for (host, paths) in hosts {
        let mut rule = Json::object();
        if !host.is_empty() {
            rule.set("host", host);
        }
        put(&mut rule, "http.paths", Json::Array(paths));
        merged.push(rule);
    }
    Json::Array(merged)
}

/// Parses `SERVICE:PORT` into an Ingress backend.
fn backend(text: &str) -> Result<Json> {
    let Some((service, port)) = text.split_once(':') else {
        return fail(format!("{text} is invalid and should be in format svcname:svcport"));
    };
    let port = match port.parse::<i64>() {
        Ok(number) => object([("number", number.into())]),
        Err(_) => object([("name", port.into())]),
    };
    Ok(object([("service", object([("name", service.into()), ("port", port)]))]))
}
