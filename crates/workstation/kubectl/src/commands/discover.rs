//! `kubectl api-resources`, `api-versions` and `cluster-info`.

mod dump;

use std::fmt::Write as _;

use api::Json;

use super::{Command, Outcome};
use crate::cx::Cx;
use crate::failure::{Result, fail};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, scalar};
use crate::resource;
use crate::text::tab::Tabs;

pub(crate) const RESOURCES: Command = Command {
    name: "api-resources",
    brief: "Print the supported API resources on the server",
    usage: "kubectl api-resources [--api-group=GROUP] [--namespaced=true|false] [--verbs=list,get] [-o name|wide]",
    flags: &[
        text("api-group"),
        switch("namespaced"),
        text("verbs"),
        text("categories"),
        text("sort-by"),
        switch("no-headers"),
        switch("cached"),
        text("output").short('o'),
    ],
    run: resources,
};

pub(crate) const VERSIONS: Command = Command {
    name: "api-versions",
    brief: "Print the supported API versions on the server",
    usage: "kubectl api-versions",
    flags: NO_FLAGS,
    run: versions,
};

pub(crate) const INFO: Command = Command {
    name: "cluster-info",
    brief: "Display cluster information",
    usage: "kubectl cluster-info",
    flags: dump::FLAGS,
    run: info,
};

const NO_FLAGS: &[Flag] = &[];

/// Returns the versions of each API group in discovery order, the core group first. A group's
/// preferred version comes before its others.
fn group_versions(cx: &mut Cx<'_>) -> Result<Vec<String>> {
    let mut group_versions = vec!["v1".to_string()];
    for group in cx.get("/apis")?.list("groups") {
        let preferred = group.text("preferredVersion.groupVersion");
        let versions = group.list("versions").iter().map(|version| version.text("groupVersion"));
        group_versions.push(preferred.into());
        group_versions.extend(versions.filter(|version| *version != preferred).map(String::from));
    }
    Ok(group_versions)
}

struct Row {
    group_version: String,
    resource: Json,
}

impl Row {
    fn group(&self) -> &str {
        group_of(&self.group_version)
    }

    fn name(&self) -> &str {
        self.resource.text("name")
    }

    /// Returns the row's line in `-o name`, such as `deployments.apps`.
    fn name_line(&self) -> String {
        match self.group() {
            "" => format!("{}\n", self.name()),
            group => format!("{}.{group}\n", self.name()),
        }
    }
}

fn group_of(group_version: &str) -> &str {
    group_version.split_once('/').map_or("", |(group, _)| group)
}

fn resources(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    let mut rows = discover(cx, args)?;

    match args.text("sort-by") {
        Some(field @ ("name" | "kind")) => {
            base::sort::by_cached_key(&mut rows, |row| row.resource.text(field).to_string());
        }
        None | Some("") => {
            base::sort::by_cached_key(&mut rows, |row| {
                (row.group().to_string(), row.name().to_string())
            });
        }
        Some(_) => return fail("--sort-by accepts only name or kind"),
    }

    let text = match args.text("output") {
        Some("name") => rows.iter().map(Row::name_line).collect(),
        None | Some("" | "wide") => table(&rows, args),
        Some(other) => return fail(format!("--output {other} is not available")),
    };
    cx.print(&text);
    Ok(Outcome::Done)
}

/// Fetches the resources that the flags select, each in the first version that serves it.
fn discover(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    let mut seen = base::BTreeSet::new();
    for group_version in group_versions(cx)? {
        let group = group_of(&group_version);
        if args.text("api-group").is_some_and(|wanted| wanted != group) {
            continue;
        }

        let path = match group {
            "" => format!("/api/{group_version}"),
            _ => format!("/apis/{group_version}"),
        };
        for resource in cx.get(&path)?.list("resources") {
            let is_new = seen.insert(format!("{}.{group}", resource.text("name")));
            if is_new && is_selected(args, resource) {
                rows.push(Row { group_version: group_version.clone(), resource: resource.clone() });
            }
        }
    }
    Ok(rows)
}

/// Returns whether a resource passes `--verbs`, `--categories` and `--namespaced`.
fn is_selected(args: &Args, resource: &Json) -> bool {
    let has_all = |field: &str| {
        let values: Vec<&str> = resource.list(field).iter().filter_map(Json::as_str).collect();
        args.text(field).is_none_or(|list| list.split(',').all(|word| values.contains(&word)))
    };
    let is_subresource = resource.text("name").contains('/');

    !is_subresource
        && !resource.list("verbs").is_empty()
        && has_all("verbs")
        && has_all("categories")
        && (!args.has("namespaced") || resource.is("namespaced") == args.is("namespaced"))
}

fn table(rows: &[Row], args: &Args) -> String {
    let wide = args.text("output") == Some("wide");
    let mut text = String::new();
    if !args.is("no-headers") {
        text.push_str("NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND");
        text.push_str(if wide { "\tVERBS\tCATEGORIES\n" } else { "\n" });
    }

    for Row { group_version, resource } in rows {
        let joined =
            |field: &str| resource.list(field).iter().map(scalar).collect::<Vec<_>>().join(",");
        let _ = write!(
            text,
            "{}\t{}\t{group_version}\t{}\t{}",
            resource.text("name"),
            joined("shortNames"),
            resource.is("namespaced"),
            resource.text("kind")
        );
        if wide {
            let _ = write!(text, "\t{}\t{}", joined("verbs"), joined("categories"));
        }
        text.push('\n');
    }
    Tabs::get().align(&text)
}

fn versions(cx: &mut Cx<'_>, _args: &Args) -> Result<Outcome> {
    let groups = cx.get("/apis")?;
    let mut versions: Vec<String> = groups
        .list("groups")
        .iter()
        .flat_map(|group| group.list("versions"))
        .map(|version| version.text("groupVersion").to_string())
        .collect();
    versions.push("v1".into());
    base::sort::naturally(&mut versions);
    cx.print(&(versions.join("\n") + "\n"));
    Ok(Outcome::Done)
}

fn info(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if args.words.first().is_some_and(|word| word == "dump") {
        return dump::run(cx, args);
    }

    let versions = cx.get("/api")?;
    let address = versions
        .list("serverAddressByClientCIDRs")
        .first()
        .map_or("", |entry| entry.text("serverAddress"));

    // The default kubeconfig's name for the server resolves only inside the cluster.
    let url = match cx.place.server_url() {
        crate::home::SERVER => format!("https://{address}"),
        url => url.to_owned(),
    };
    cx.print(&format!("Kubernetes control plane is running at {url}\n"));

    let services = resource::known("services");
    let query = [("labelSelector", "kubernetes.io/cluster-service=true")];
    for service in cx.list(&services, "kube-system", &query)? {
        let name = service.text("metadata.name");
        let labels = service.look("metadata.labels");
        let title = labels.get("kubernetes.io/name").and_then(Json::as_str).unwrap_or(name);
        let port = service.list("spec.ports").first();
        let port = match port.map_or("", |port| port.text("name")) {
            "" => String::new(),
            port => format!(":{port}"),
        };
        let path = resource::path(&services, "kube-system", name)?;
        cx.print(&format!("{title} is running at {url}{path}{port}/proxy\n"));
    }

    cx.print(
        "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n",
    );
    Ok(Outcome::Done)
}
