//! `kubectl expose`.

use api::Json;

use super::create::{plain, submit};
use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object, put, scalar, texts};
use crate::load::DryRun;
use crate::text::output::{self, Format};

pub(crate) const COMMAND: Command = Command {
    name: "expose",
    brief: "Take a workload, Service or Pod and expose it as a new Service",
    usage: "kubectl expose TYPE NAME [--port=P] [--target-port=P] [--name=NAME] [--type=ClusterIP|NodePort|LoadBalancer]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("port"),
    text("target-port"),
    text("name"),
    text("type"),
    text("protocol"),
    text("selector"),
    text("labels").short('l'),
    text("cluster-ip"),
    text("external-ip"),
    text("load-balancer-ip"),
    text("session-affinity"),
    text("filename").short('f'),
    text("field-manager"),
    text("overrides"),
    text("override-type"),
    switch("save-config"),
    text("output").short('o'),
    text("template"),
    optional("dry-run", "unchanged"),
];

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let format = Format::of(args)?;
    let dry_run = DryRun::of(args)?;
    let targets = super::scale::named(cx, args)?;
    if targets.is_empty() {
        return fail("You must provide one or more resources by argument or filename.");
    }

    for target in &targets {
        let name = target.name.as_deref().unwrap_or("");
        let namespace = cx.place.namespace.clone();
        let current = cx.object(&target.kind, &namespace, name)?;
        let service = service(cx, args, target.kind.kind, &current)?;
        let service = super::run::overridden(service, "services", args)?;
        let service = submit(cx, args, service, dry_run, "kubectl-expose")?;
        let text = output::changed(&format, &service, &dry_run.note("exposed"))?;
        cx.print(&text);
    }
    Ok(Outcome::Done)
}

fn service(cx: &Cx<'_>, args: &Args, kind: &str, source: &Json) -> Result<Json> {
    let name = args.text("name").unwrap_or(source.text("metadata.name"));
    let selector = selector(args, kind, source)?;
    let ports = service_ports(args, &declared_ports(kind, source))?;
    let may_lack_ports = args.text("cluster-ip") == Some("None")
        && cx.server.compat().has(compat::Change::KubectlRequests);
    if ports.is_empty() && !may_lack_ports {
        return fail("couldn't find port via --port flag or introspection");
    }

    let mut service = plain("v1", "Service", name);
    let labels = match args.text("labels") {
        Some(text) => pairs(text)?,
        None => source.look("metadata.labels").clone(),
    };
    if !labels.fields().is_empty() {
        put(&mut service, "metadata.labels", labels);
    }
    if !ports.is_empty() {
        put(&mut service, "spec.ports", Json::Array(ports));
    }
    put(&mut service, "spec.selector", selector);

    for (flag, field) in [
        ("type", "type"),
        ("cluster-ip", "clusterIP"),
        ("load-balancer-ip", "loadBalancerIP"),
        ("session-affinity", "sessionAffinity"),
    ] {
        if let Some(value) = args.text(flag) {
            service.entry("spec").set(field, value);
        }
    }
    if let Some(ip) = args.text("external-ip") {
        put(&mut service, "spec.externalIPs", texts([ip]));
    }
    Ok(service)
}

struct DeclaredPort<'a> {
    number: i64,
    protocol: &'a str,
}

/// Returns the ports of a Service, or of the containers of a Pod or workload.
fn declared_ports<'a>(kind: &str, source: &'a Json) -> Vec<DeclaredPort<'a>> {
    let port_owners = match kind {
        "Service" => std::slice::from_ref(source.look("spec")),
        "Pod" => source.list("spec.containers"),
        _ => source.list("spec.template.spec.containers"),
    };
    let ports = port_owners.iter().flat_map(|owner| owner.list("ports")).map(|port| DeclaredPort {
        // A container's port has the first field, and a Service's the second.
        number: port.int("containerPort").max(port.int("port")),
        protocol: port.look("protocol").as_str().unwrap_or("TCP"),
    });
    ports.collect()
}

/// Returns the numbers of `--port`, or else each declared one.
fn port_numbers(args: &Args, declared: &[DeclaredPort<'_>]) -> Result<Vec<i64>> {
    if let Some(list) = args.text("port") {
        let parse = |text: &str| {
            text.parse()
                .or_else(|_| fail(format!("strconv.Atoi: parsing \"{text}\": invalid syntax")))
        };
        return list.split(',').map(parse).collect();
    }

    let mut numbers = Vec::new();
    for port in declared {
        if !numbers.contains(&port.number) {
            numbers.push(port.number);
        }
    }
    Ok(numbers)
}

/// Builds `spec.ports`. Without `--protocol`, a number gets each protocol that it's declared with.
fn service_ports(args: &Args, declared: &[DeclaredPort<'_>]) -> Result<Vec<Json>> {
    let numbers = port_numbers(args, declared)?;
    let target_port = args
        .text("target-port")
        .map(|text| text.parse::<i64>().map_or_else(|_| Json::from(text), Json::from));

    let mut ports = Vec::new();
    for (index, &number) in numbers.iter().enumerate() {
        let matching = declared.iter().filter(|port| port.number == number);
        let mut protocols: Vec<&str> = matching.map(|port| port.protocol).collect();
        if protocols.is_empty() || args.has("protocol") {
            protocols = vec![args.text("protocol").unwrap_or("TCP")];
        }

        for &protocol in &protocols {
            let mut port = object([
                ("port", number.into()),
                ("protocol", protocol.into()),
                ("targetPort", target_port.clone().unwrap_or(Json::Int(number))),
            ]);
            // A Service with several ports must name them.
            if protocols.len() > 1 {
                port.set("name", format!("port-{}-{}", index + 1, protocol.to_ascii_lowercase()));
            } else if numbers.len() > 1 {
                port.set("name", format!("port-{}", index + 1));
            }
            ports.push(port);
        }
    }
    Ok(ports)
}

fn selector(args: &Args, kind: &str, source: &Json) -> Result<Json> {
    if let Some(text) = args.text("selector") {
        return pairs(text);
    }
    match kind {
        "Pod" if source.look("metadata.labels").fields().is_empty() => fail(
            "couldn't retrieve selectors via --selector flag or introspection: the pod has no labels and cannot be exposed",
        ),
        "Pod" => Ok(source.look("metadata.labels").clone()),
        "Service" | "ReplicationController" => Ok(source.look("spec.selector").clone()),
        "Deployment" | "ReplicaSet" => {
            if !source.list("spec.selector.matchExpressions").is_empty() {
                return fail(
                    "couldn't retrieve selectors via --selector flag or introspection: couldn't convert expressions",
                );
            }
            Ok(source.look("spec.selector.matchLabels").clone())
        }
        other => fail(format!("cannot expose a {}", scalar(&Json::from(other)))),
    }
}

/// Parses `a=b,c=d` into a JSON object.
pub(super) fn pairs(text: &str) -> Result<Json> {
    let mut pairs = Json::object();
    for part in text.split(',').filter(|part| !part.is_empty()) {
        match part.split_once('=') {
            Some((key, value)) => pairs.set(key, value),
            None => return fail(format!("unexpected label spec: {part}")),
        }
    }
    Ok(pairs)
}
