//! `docker inspect`, with the fields that the simulator knows.

use api::Json;
use api::time::Time;
use base::{Instant, Str};
use kubectl::json_ext::object;
use runtime::Image;
use runtime::registry::pushed::repository_name;

use super::{Args, Command, containers, format};
use crate::containers::LocalContainer;
use crate::store::{self, built, familiar};
use crate::{Error, Result};

pub fn any(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    inspect(command, args, args.text("type") != Some("image"))
}

pub fn images(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    inspect(command, args, false)
}

fn inspect(command: &mut Command<'_, '_>, args: &Args, has_containers: bool) -> Result<()> {
    let mut documents = Vec::new();
    for name in &args.operands {
        documents.push(match (containers::find(command, name), command.store.find(name)) {
            (Ok(container), _) if has_containers => of_container(command, &container),
            (_, Ok(image)) => of_image(command, &image),
            (Err(why), _) if containers::is_of_cluster(command, name) => return Err(why),
            _ => return Err(Error::missing_object(format!("Error: No such object: {name}"))),
        });
    }

    command.out = format::documents(documents, args)?;
    Ok(())
}

fn strings(words: &[Str]) -> Json {
    words.iter().cloned().map(Json::from).collect()
}

fn time(at: Instant) -> Json {
    Time::from(at).to_string().into()
}

/// Returns an image's `Config`.
pub fn config(image: &Image) -> Json {
    let built = built(image);
    let set = |keys: &[Str]| keys.iter().map(|key| (key.clone(), Json::object())).collect::<Json>();
    object([
        ("User", built.user.clone().into()),
        ("ExposedPorts", set(&built.exposed_ports)),
        (
            "Env",
            image.env.iter().map(|(name, value)| Json::from(format!("{name}={value}"))).collect(),
        ),
        ("Entrypoint", strings(&image.entrypoint)),
        ("Cmd", strings(&image.cmd)),
        ("WorkingDir", image.working_dir.clone().into()),
        ("Volumes", set(&built.volumes)),
        (
            "Labels",
            built
                .labels
                .iter()
                .map(|(name, value)| (name.clone(), Json::from(value.clone())))
                .collect(),
        ),
    ])
}

fn of_image(command: &Command<'_, '_>, image: &Image) -> Json {
    let built = built(image);
    let tags = command.store.tags_of(image);
    let references = tags.iter().filter_map(|tag| store::reference(tag).ok());
    let mut digests: Vec<Json> = references
        .filter(|name| super::images::is_in_registry(command, image, name))
        .map(|name| format!("{}@{}", familiar(&repository_name(&name)), built.digest()).into())
        .collect();
    digests.dedup();
    let layers = built.history.iter().filter(|layer| layer.bytes > 0);
    let layers = layers.map(|layer| Json::from(format!("sha256:{}", layer.id))).collect();

    object([
        ("Id", format!("sha256:{}", built.id).into()),
        ("RepoTags", tags.iter().map(|tag| Json::from(familiar(tag))).collect()),
        ("RepoDigests", digests.into()),
        ("Created", built.history.last().map(|layer| time(layer.created)).unwrap_or_default()),
        ("Config", config(image)),
        ("Architecture", "amd64".into()),
        ("Os", "linux".into()),
        ("Size", image.size.into()),
        ("RootFS", object([("Type", "layers".into()), ("Layers", layers)])),
    ])
}

fn of_container(command: &Command<'_, '_>, container: &LocalContainer) -> Json {
    let launch = &container.launch;
    let exit =
        command.containers.instance(&container.id).and_then(|instance| instance.exit.as_ref());
    let state = object([
        ("Status", containers::state(command, container).into()),
        ("Running", command.containers.is_running(&container.id).into()),
        ("OOMKilled", exit.is_some_and(|exit| exit.reason == "OOMKilled").into()),
        ("ExitCode", exit.map_or(0, |exit| exit.code).into()),
    ]);

    let mut config = config(launch.image());
    config.set("Hostname", launch.hostname.clone());
    config.set("Image", launch.image_name.clone());

    let ports = container.ports.iter().map(|port| {
        let binding =
            object([("HostIp", "0.0.0.0".into()), ("HostPort", port.host.to_string().into())]);
        (Str::from(format!("{}/tcp", port.container)), Json::from(vec![binding]))
    });
    let address = Json::from(
        command.containers.address_of(container).map(|ip| ip.to_string()).unwrap_or_default(),
    );
    let networks = object([("bridge", object([("IPAddress", address.clone())]))]);

    object([
        ("Id", container.id.clone().into()),
        ("Created", time(container.created)),
        ("State", state),
        ("Image", format!("sha256:{}", built(launch.image()).id).into()),
        ("Name", format!("/{}", container.name).into()),
        ("Config", config),
        (
            "NetworkSettings",
            object([("Ports", ports.collect()), ("IPAddress", address), ("Networks", networks)]),
        ),
    ])
}
